//! The columns of a membership that no grantor decides: the copy of the account, the timer, and the consent.
//! Also the times at which its application roles were granted.

use kernel::{PersonName, Time, Uuid, fold, sort_key};
use sea_orm::{ExprTrait as _, QuerySelect as _, UpdateMany, entity::prelude::*, sea_query::Expr};

use super::{Difference, Effect, MemberKey};
use crate::entity::{
    application_access, feed_queue,
    lapsed_membership::GrantTimes,
    last_name,
    membership::{self, Column, Entity, Model, State},
    person,
};

/// Copies the suspension of an account to its memberships. Returns false if none changes.
pub(crate) async fn copy_suspension(
    tx: &db::Connection,
    user: Uuid,
    is_suspended: bool,
    now: Time,
) -> Result<bool, DbErr> {
    let copy = Entity::update_many()
        .col_expr(Column::IsAccountSuspended, Expr::value(is_suspended))
        .col_expr(Column::UpdatedAt, Expr::value(now))
        .filter(Column::SubjectId.eq(user))
        .filter(Column::IsAccountSuspended.ne(is_suspended));
    if copy.exec(tx).await?.rows_affected == 0 {
        return Ok(false);
    }
    feed_queue::add_members(tx, Column::SubjectId.eq(user), None).await?;
    Ok(true)
}

/// Copies the name of an account to its memberships, because lists of members are ordered by it.
pub(crate) async fn copy_name(
    tx: &db::Connection,
    subject: Uuid,
    name: &PersonName,
    now: Time,
) -> Result<(), DbErr> {
    let search_name = sort_key(&name.display_name).into_bytes();
    // The keys of an earlier release stay until `rebuild_sort_keys` replaces both.
    let is_folded = Column::SearchName.eq(fold(&name.display_name).into_bytes());
    let is_same = is_folded.or(Column::SearchName.eq(search_name.clone()));
    let key: Expr = match &*name.family_name {
        "" => Expr::case(is_same.clone(), Expr::col(Column::LastNameKey))
            .finally(Expr::value(Vec::<u8>::new()))
            .into(),
        family => Expr::value(last_name::key(family, &search_name)),
    };
    let name_key =
        Expr::case(is_same, Expr::col(Column::SearchName)).finally(Expr::value(search_name));
    let copy = Entity::update_many()
        .col_expr(Column::SearchName, name_key.into())
        .col_expr(Column::LastNameKey, key)
        .col_expr(Column::UpdatedAt, Expr::value(now))
        .filter(Column::SubjectId.eq(subject));
    if copy.exec(tx).await?.rows_affected == 0 {
        return Ok(());
    }
    feed_queue::add_members(tx, Column::SubjectId.eq(subject), None).await?;
    if !name.family_name.is_empty() {
        return Ok(());
    }
    // A person can have thousands of memberships. The timer sets the keys of the rest.
    let first = Entity::find().filter(Column::SubjectId.eq(subject)).limit(20).all(tx).await?;
    for member in first {
        set_last_name_key(tx, &member, None).await?;
    }
    Ok(())
}

/// Brings the keys that sort memberships by last name up to date.
pub(crate) async fn set_last_name_keys(
    tx: &db::Connection,
    members: Vec<Model>,
) -> Result<(), DbErr> {
    let people = person::of(tx, &Vec::from_iter(members.iter().map(|it| it.subject_id))).await?;
    for member in members {
        set_last_name_key(tx, &member, people.get(&member.subject_id)).await?;
    }
    Ok(())
}

/// Replaces the sort keys that an earlier release has given these locked memberships.
pub(crate) async fn rebuild_sort_keys(
    tx: &db::Connection,
    members: Vec<Model>,
) -> Result<(), DbErr> {
    let people = person::of(tx, &Vec::from_iter(members.iter().map(|it| it.subject_id))).await?;
    for mut member in members {
        let person = people.get(&member.subject_id);
        let name = person.map_or("", |it| &it.display_name);
        member.search_name = sort_key(name).into_bytes();
        // Once the invitation is pruned, only the old key knows the last name.
        let known = last_name::in_folded_key(&member.last_name_key, name);
        member.last_name_key = last_name::key(&known, &member.search_name);
        let key = last_name::key_of_member(tx, &member, person).await?;
        let set = Entity::update_many()
            .filter(is_row(&member))
            .col_expr(Column::SearchName, Expr::value(member.search_name))
            .col_expr(Column::LastNameKey, Expr::value(key));
        set.exec(tx).await?;
    }
    Ok(())
}

async fn set_last_name_key(
    tx: &db::Connection,
    member: &Model,
    person: Option<&person::Model>,
) -> Result<(), DbErr> {
    let key = last_name::key_of_member(tx, member, person).await?;
    let set = Entity::update_many().col_expr(Column::LastNameKey, Expr::value(key));
    set.filter(is_row(member)).exec(tx).await.map(drop)
}

/// Clears the keys that sort these people by last name, so that the timer sets them again.
pub(crate) async fn clear_last_name_keys(
    tx: &db::Connection,
    subjects: Vec<Uuid>,
) -> Result<(), DbErr> {
    let clear = Entity::update_many()
        .col_expr(Column::LastNameKey, Expr::value(Vec::<u8>::new()))
        .filter(Column::SubjectId.is_in(subjects))
        .filter(last_name::is_stale().not());
    clear.exec(tx).await.map(drop)
}

/// Sets the timer of a membership that has begun to its end. A suspended one begins without an effect.
pub(crate) async fn schedule_end(
    tx: &db::Connection,
    member: &Model,
    now: Time,
) -> Result<Difference, DbErr> {
    let scheduled =
        update(member, now).col_expr(Column::NextChangeAt, Expr::value(member.expires_at));
    scheduled.exec(tx).await?;
    feed_queue::add_members(tx, is_row(member), None).await?;
    let is_active = member.state == State::Active && !member.is_account_suspended;
    Ok(if is_active { Difference::of(member, Effect::Begun) } else { Difference::default() })
}

/// Notes that a member has agreed to their membership. See [`Model::lacks_consent`].
pub(crate) async fn note_consent(tx: &db::Connection, member: &Model) -> Result<(), DbErr> {
    let agreed = Entity::update_many()
        .col_expr(Column::LacksConsent, Expr::value(false))
        .filter(is_row(member));
    agreed.exec(tx).await.map(drop)
}

/// Gives application roles that have returned with a membership the times of their original grants.
pub(crate) async fn restore_grant_times(
    tx: &db::Connection,
    (subject, organisation): MemberKey,
    roles: GrantTimes,
) -> Result<(), DbErr> {
    use application_access::Column as Access;
    for (role, granted_at) in roles {
        let restore = application_access::Entity::update_many()
            .col_expr(Access::GrantedAt, Expr::value(granted_at))
            .filter(Access::SubjectId.eq(subject))
            .filter(Access::OrganisationId.eq(organisation))
            .filter(Access::RoleId.eq(role));
        restore.exec(tx).await?;
    }
    Ok(())
}

/// Builds an update that increases the version. It applies only if the membership is still as it was read.
pub(super) fn update(member: &Model, now: Time) -> UpdateMany<Entity> {
    Entity::update_many()
        .col_expr(Column::Version, Expr::col(Column::Version).add(1))
        .col_expr(Column::UpdatedAt, Expr::value(now))
        .filter(is_row(member))
        .filter(Column::Version.eq(member.version))
}

pub(super) fn is_row(member: &Model) -> Expr {
    membership::has_key(member.subject_id, member.organisation_id)
}
