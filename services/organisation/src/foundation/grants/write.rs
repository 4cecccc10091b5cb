use std::collections::{BTreeSet, HashMap};

use kernel::{Time, Uuid, sort_key};
use sea_orm::{
    ExprTrait as _, IntoActiveModel as _, QuerySelect as _,
    entity::prelude::*,
    sea_query::{Expr, LockType},
};

use super::{
    Difference, Effect, Grant, Holding, Member, MemberKey, NewMember, bookkeeping::update,
    demotion, proofs::Target,
};
use crate::{
    domain::role::{BuiltIn, Roles},
    entity::{
        application_access, feed_queue, group_queue, last_name,
        membership::{self, Column, State},
        membership_role, onboarding, person,
    },
    error::Error,
};

impl Grant {
    /// Writes the change.
    ///
    /// If another call has created or changed the membership, it writes nothing, and fails with
    /// [`Error::AlreadyMember`] or [`Error::EtagMismatch`].
    pub(crate) async fn write(
        &self,
        tx: &db::Transaction,
        directory: Option<Uuid>,
        now: Time,
    ) -> Result<Difference, Error> {
        let after = self.holding();
        let (key, before) = self.key_and_before();
        // Access to applications is no part of the membership's etag.
        let changes_membership = before.is_none_or(|before| {
            before.roles != after.roles
                || before.validity != after.validity
                || before.is_suspended != after.is_suspended
                || before.attributes != after.attributes
        });
        let nothing = Holding::default();
        let before = before.unwrap_or(&nothing);
        match self.target() {
            Target::New(new) => insert(tx, new, after, now).await?,
            Target::Existing(it) if changes_membership => save(tx, it, after, now).await?,
            Target::Existing(_) => {}
        }
        let lost = before.without(after);
        let added = after.without(before);
        add_access_to_feed(tx, key, &lost, directory).await?;
        delete_roles(tx, key, &lost).await?;
        insert_roles(tx, &[(key, &added)], now).await?;
        // A mapping that is saved at this moment may count on the direct grant.
        if !lost.role_ids().is_subset(&before.from_groups) {
            group_queue::add_if_provisioned(tx, key.0, now).await?;
        }
        let is_member = membership::has_key(key.0, key.1);
        match changes_membership {
            true => feed_queue::add_members(tx, is_member, directory).await?,
            false => add_access_to_feed(tx, key, &added, directory).await?,
        }
        Ok(self.difference())
    }

    /// Writes many grants: those of new memberships with a few statements. The rows of the `people` must be locked.
    pub(crate) async fn write_all(
        tx: &db::Transaction,
        grants: &[Self],
        people: &HashMap<Uuid, person::Model>,
        now: Time,
    ) -> Result<Difference, Error> {
        let mut effects = Vec::new();
        let mut members = Vec::new();
        let mut holdings = Vec::new();
        let mut feed = Vec::new();
        for grant in grants {
            let Target::New(new) = grant.target() else {
                effects.extend(grant.write(tx, None, now).await?.0);
                continue;
            };
            let holding = grant.holding();
            let person = people.get(&new.subject);
            let mut row = new_row(new, holding, person, now)?;
            row.last_name_key =
                last_name::key(person.map_or("", |it| &it.family_name), &row.search_name);
            members.push(row.into_active_model());
            holdings.push(((new.subject, new.organisation), holding));
            feed.push((new.subject, new.organisation, holding.access.keys().copied().collect()));
            effects.extend(grant.difference().0);
        }
        if !db::insert_all(tx, members).await? {
            return Err(Error::EtagMismatch);
        }
        insert_roles(tx, &holdings, now).await?;
        feed_queue::add_new_members(tx, feed).await?;
        Ok(Difference(effects))
    }

    fn difference(&self) -> Difference {
        let after = self.holding();
        let (key, before) = self.key_and_before();
        let updated = |before: &Holding, roles: &Roles| {
            let earlier_end =
                after.validity.expires_at.filter(|end| before.validity.lasts_beyond(*end));
            Some(Effect::Updated {
                before: before.roles.clone(),
                roles: roles.clone(),
                after: after.roles.clone(),
                validity_before: before.validity,
                validity: after.validity,
                earlier_end,
            })
        };
        let mut effects = Vec::from_iter(match before {
            None => Some(Effect::Created {
                roles: after.roles.clone(),
                validity: after.validity,
                is_suspended: after.is_suspended,
                has_attributes: !after.attributes.is_empty(),
            }),
            Some(it) if !self.named.roles.is_empty() => updated(it, &self.named.roles),
            Some(it) if it.roles != after.roles || it.validity != after.validity => {
                updated(it, &after.roles)
            }
            Some(it) => (it.is_suspended && !after.is_suspended).then_some(Effect::Resumed),
        });
        let lost = before.map(|it| it.without(after)).unwrap_or_default();
        let added = before.map_or_else(|| after.clone(), |before| after.without(before));
        let holdings = before.into_iter().chain([after]);
        for id in BTreeSet::from_iter(holdings.flat_map(|it| it.access.keys().copied())) {
            let roles_in = |holding: &Holding| holding.access.get(&id).map(|it| it.roles.clone());
            effects.push(match (roles_in(&self.named), roles_in(after)) {
                (None, roles) if roles == before.and_then(roles_in) => continue,
                (Some(roles), _) | (None, Some(roles)) => {
                    let added = roles_in(&added).unwrap_or_default();
                    let lost = roles_in(&lost).unwrap_or_default();
                    let is_demotion =
                        before.is_some_and(|before| demotion::is_in(id, before, after));
                    Effect::AccessGranted { application: id, roles, added, lost, is_demotion }
                }
                (None, None) => Effect::AccessWithdrawn(id, roles_in(&lost).unwrap_or_default()),
            });
        }
        Difference(effects.into_iter().map(|effect| (key, effect)).collect())
    }

    fn key_and_before(&self) -> (MemberKey, Option<&Holding>) {
        match self.target() {
            Target::New(new) => ((new.subject, new.organisation), None),
            Target::Existing(member) => {
                ((member.row().subject_id, member.row().organisation_id), Some(member.holding()))
            }
        }
    }
}

async fn add_access_to_feed(
    tx: &db::Transaction,
    (subject, organisation): MemberKey,
    changed: &Holding,
    directory: Option<Uuid>,
) -> Result<(), DbErr> {
    use application_access::Column::{ApplicationId, OrganisationId, SubjectId};
    if changed.access.is_empty() {
        return Ok(());
    }
    let of_member = SubjectId.eq(subject).and(OrganisationId.eq(organisation));
    let is_changed = of_member.and(ApplicationId.is_in(changed.access.keys().copied()));
    feed_queue::add_access(tx, is_changed, directory).await
}

async fn insert(
    tx: &db::Transaction,
    new: &NewMember,
    holding: &Holding,
    now: Time,
) -> Result<(), Error> {
    // The lock waits for a change of the account, and makes the next one wait.
    let person = person::Entity::find_by_id(new.subject).lock(LockType::Share).one(&**tx).await?;
    let mut row = new_row(new, holding, person.as_ref(), now)?;
    row.last_name_key = last_name::key_of_member(tx, &row, person.as_ref()).await?;
    let is_new = db::insert_all(tx, vec![row.into_active_model()]).await?;
    if is_new { Ok(()) } else { Err(Error::AlreadyMember { user: Some(new.subject) }) }
}

/// Returns the row of a new membership, without the key of its last name.
fn new_row(
    new: &NewMember,
    holding: &Holding,
    person: Option<&person::Model>,
    now: Time,
) -> Result<membership::Model, DbErr> {
    person::require_not_erasing(person.and_then(|it| it.erasing_until), now)?;
    Ok(membership::Model {
        subject_id: new.subject,
        organisation_id: new.organisation,
        id: new.id,
        state: state_of(holding),
        is_account_suspended: person.is_some_and(|person| person.is_suspended),
        is_service_account: new.is_service_account,
        lacks_consent: new.lacks_consent,
        attributes: holding.attributes.to_stored(),
        valid_from: holding.validity.valid_from,
        expires_at: holding.validity.expires_at,
        next_change_at: holding.validity.next_change(now),
        search_name: person.map(|it| sort_key(&it.display_name)).unwrap_or_default().into_bytes(),
        last_name_key: Vec::new(),
        version: 1,
        created_at: new.joined_at,
        updated_at: Some(now),
    })
}

async fn save(
    tx: &db::Transaction,
    member: &Member,
    after: &Holding,
    now: Time,
) -> Result<(), Error> {
    let mut update = update(member.row(), now)
        .col_expr(Column::State, state_of(after).into())
        .col_expr(Column::Attributes, Expr::value(after.attributes.to_stored()));
    if after.validity != member.holding().validity {
        update = update
            .col_expr(Column::ValidFrom, Expr::value(after.validity.valid_from))
            .col_expr(Column::ExpiresAt, Expr::value(after.validity.expires_at))
            .col_expr(Column::NextChangeAt, Expr::value(after.validity.next_change(now)));
    }
    if update.exec(&**tx).await?.rows_affected == 1 { Ok(()) } else { Err(Error::EtagMismatch) }
}

async fn delete_roles(
    tx: &db::Transaction,
    (subject, organisation): MemberKey,
    lost: &Holding,
) -> Result<(), DbErr> {
    if !lost.roles.is_empty() {
        membership_role::Entity::delete_many()
            .filter(membership_role::Column::SubjectId.eq(subject))
            .filter(membership_role::Column::OrganisationId.eq(organisation))
            .filter(membership_role::Column::RoleId.is_in(lost.roles.iter().map(|role| role.id)))
            .exec(&**tx)
            .await?;
    }
    if !lost.access.is_empty() {
        let roles = lost.access.values().flat_map(|access| access.roles.iter());
        application_access::Entity::delete_many()
            .filter(application_access::Column::SubjectId.eq(subject))
            .filter(application_access::Column::OrganisationId.eq(organisation))
            .filter(application_access::Column::RoleId.is_in(roles.map(|role| role.id)))
            .exec(&**tx)
            .await?;
    }
    Ok(())
}

/// Inserts the roles and the access of these memberships.
async fn insert_roles(
    tx: &db::Transaction,
    holdings: &[(MemberKey, &Holding)],
    now: Time,
) -> Result<(), DbErr> {
    let mut role_rows = Vec::new();
    let mut access_rows = Vec::new();
    let mut with_owner = BTreeSet::new();
    for &((subject_id, organisation_id), added) in holdings {
        role_rows.extend(added.roles.iter().map(|role| {
            let is_from_group = added.from_groups.contains(&role.id);
            membership_role::Model { subject_id, organisation_id, role_id: role.id, is_from_group }
                .into_active_model()
        }));
        for (application_id, access) in &added.access {
            access_rows.extend(access.roles.iter().map(|role| {
                let row = application_access::Model {
                    subject_id,
                    organisation_id,
                    application_id: *application_id,
                    role_id: role.id,
                    created_at: access.since.unwrap_or(now),
                    granted_at: Some(now),
                    is_from_group: added.from_groups.contains(&role.id),
                };
                row.into_active_model()
            }));
        }
        with_owner.extend(added.roles.contains(BuiltIn::Owner.id()).then_some(organisation_id));
    }
    db::insert_all(tx, role_rows).await?;
    db::insert_all(tx, access_rows).await?;
    for organisation in with_owner {
        onboarding::note_owner(tx, organisation).await?;
    }
    Ok(())
}

fn state_of(holding: &Holding) -> State {
    if holding.is_suspended { State::Suspended } else { State::Active }
}
