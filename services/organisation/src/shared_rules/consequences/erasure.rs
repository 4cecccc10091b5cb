//! Clears the texts about an erased person. Every step can be repeated.

use std::ops::RangeInclusive;

use api::operations::v1::HeldAddress;
use db::Transaction;
use kernel::{Duration, EmailAddress, Time};
use sea_orm::{
    ExprTrait as _, QueryOrder as _, QuerySelect as _, QueryTrait as _,
    entity::prelude::*,
    sea_query::{Func, LockType},
};

use crate::{
    entity::{
        access_request,
        invitation::{Column, Entity, Model, State},
        invitation_import, invitation_import_row as import_row, invitation_word, join_link,
        lapsed_membership, person, removal,
    },
    foundation::{
        facts,
        writers::{Update, invitations::set_correction},
    },
};

/// Internal: time after its end in which an erased person's invitation keeps what its webhook needs. The second pass of
/// the erasure comes later.
const ERASED_CALLBACK_RETENTION: Duration = Duration::hours(1);
/// The refused rows of uploaded files that one query reads.
const ROWS_PER_READ: u64 = 1_000;

/// Clears a user's settled invitations, their rows in uploaded files, and the reasons of their access requests.
///
/// The invitations include those of [`find_corrected`]. It also clears the attributes of their ended memberships,
/// and deletes their join links.
pub(crate) async fn erase_user(tx: &Transaction, user: Uuid, now: Time) -> Result<(), DbErr> {
    let corrected = find_corrected(tx, user).await?;
    // A later pass cannot compare the names any more.
    for (wrong, correction) in corrected.iter().filter_map(|it| Some((it.id, it.correction_id?))) {
        set_correction(tx, wrong, correction).await?;
    }
    let is_theirs =
        Column::InviteeId.eq(user).or(Column::Id.is_in(corrected.iter().map(|it| it.id)));
    let is_settled = || is_theirs.clone().and(Column::State.ne(State::Pending));
    let is_named = || is_settled().and(Column::Email.ne(""));
    let named = Entity::find().filter(is_named()).order_by_asc(Column::Id);
    // The lock also keeps the timer from indexing the words again.
    for invitation in named.lock(LockType::NoKeyUpdate).all(&**tx).await? {
        let is_linked = import_row::Column::InvitationId.eq(invitation.id);
        // A wrong address may be another person's, with rows of their own.
        if invitation.invitee_id == user {
            let files =
                import_row::Entity::find().select_only().column(import_row::Column::ImportId);
            let files = files.filter(is_linked.clone()).into_query();
            let is_in_same_file = import_row::Column::ImportId.in_subquery(files);
            erase_unlinked(tx, &invitation.email, is_in_same_file).await?;
            // Only its invitations tell the address of an account that was removed as unused.
            erase_address(tx, &invitation.email, invitation.created_at..=invitation.updated_at)
                .await?;
        }
        erase_rows(tx, is_linked).await?;
        let words = invitation_word::Column::InvitationId.eq(invitation.id);
        invitation_word::Entity::delete_many().filter(words).exec(&**tx).await?;
    }
    Update::keeping_etag(Entity, is_named())
        .set(Column::Email, "")
        .set(Column::DisplayName, "")
        .set(Column::FirstName, "")
        .set(Column::LastName, "")
        .set(Column::Institution, "")
        .set(Column::Attributes, "")
        .set(Column::Phone, "")
        .set(Column::PersonalMessage, "")
        .set(Column::SearchName, Vec::<u8>::new())
        .set(Column::LastNameKey, Vec::<u8>::new())
        .exec(tx)
        .await?;

    let is_old = Column::UpdatedAt.lte(now - ERASED_CALLBACK_RETENTION);
    Update::keeping_etag(Entity, is_settled())
        .set(Column::SourceId, "")
        .set(Column::CallbackUrl, "")
        .set(Column::PlatformCallbackHash, None::<Vec<u8>>)
        .filter(Column::SourceId.ne("").or(Column::CallbackUrl.ne("")))
        .filter(Column::CallbackUrl.eq("").or(is_old))
        .exec(tx)
        .await?;

    join_link::Entity::delete_many()
        .filter(join_link::Column::CreatorId.eq(user))
        .exec(&**tx)
        .await?;
    removal::Entity::update_many()
        .col_expr(removal::Column::Attributes, Expr::value(""))
        .filter(removal::Column::SubjectId.eq(user))
        .exec(&**tx)
        .await?;
    lapsed_membership::clear_attributes(tx, lapsed_membership::Column::SubjectId.eq(user)).await?;

    access_request::Entity::update_many()
        .col_expr(access_request::Column::Reason, Expr::value(""))
        .col_expr(access_request::Column::DecisionReason, Expr::value(""))
        .filter(access_request::Column::RequesterId.eq(user))
        .exec(&**tx)
        .await
        .map(drop)
}

/// Returns the invitations that were meant for a user, but had a wrong address and therefore another invitee.
///
/// In every release, a correction revokes one invitation and creates the next at the same microsecond. So does the
/// replacement of a first owner, which is a correction if the name stays. Releases up to 0.4.0 store no
/// `correction_id`, so it is filled in where the names or the audit log prove it.
pub(crate) async fn find_corrected(
    connection: &db::Connection,
    user: Uuid,
) -> Result<Vec<Model>, DbErr> {
    let mut corrected = Vec::<Model>::new();
    let mut unchecked = Entity::find().filter(Column::InviteeId.eq(user)).all(connection).await?;
    while let Some(next) = unchecked.pop() {
        let revoked = Entity::find()
            .filter(Column::OrganisationId.eq(next.organisation_id))
            .filter(Column::State.eq(State::Revoked))
            .filter(Column::DeletedAt.eq(next.created_at))
            .filter(Column::InviteeId.ne(user))
            .filter(Column::Id.is_not_in(corrected.iter().map(|it| it.id)));
        for wrong in revoked.all(connection).await? {
            if is_correction(connection, &wrong, &next).await? {
                unchecked.push(wrong.clone());
                corrected.push(Model { correction_id: Some(next.id), ..wrong });
            }
        }
    }
    Ok(corrected)
}

/// Returns true only with evidence that `next` has corrected `wrong`, which may otherwise be another person's.
async fn is_correction(
    connection: &db::Connection,
    wrong: &Model,
    next: &Model,
) -> Result<bool, DbErr> {
    if let Some(id) = wrong.correction_id {
        return Ok(id == next.id);
    }
    if wrong.has_name(&next.display_name) {
        return Ok(true);
    }
    Ok(facts::was_corrected(connection, wrong.id, next.created_at).await?
        && facts::was_corrected(connection, next.id, next.created_at).await?)
}

/// Moves the start of each period in which a user held an address past the last evidence that another person held it.
///
/// The identity service has no record of addresses given up under 0.3.0 or earlier. Another account's invitation is
/// evidence if it was accepted, or that account now has another address. It counts until their next address change.
pub(crate) async fn exclude_earlier_holders(
    connection: &db::Connection,
    user: Uuid,
    addresses: &mut [HeldAddress],
) -> Result<(), DbErr> {
    for held in addresses {
        let (since, until) = held.period().into_inner();
        let moved = person::Entity::find()
            .filter(person::Column::UserId.into_expr().eq(Column::InviteeId.into_expr()))
            .filter(person::Column::Email.is_not_in(["", held.email.as_str()]));
        // The correction of an address that was never the account's revokes its invitations.
        let has_moved = Column::State.ne(State::Revoked).and(Expr::exists(moved.into_query()));
        let proofs = Entity::find()
            .filter(Column::Email.eq(&held.email))
            .filter(Column::InviteeId.ne(user))
            .filter(Column::CreatedAt.gte(since))
            // A later reissue can have given the invitation to the next holder.
            .filter(Column::UpdatedAt.lte(until))
            .filter(Column::State.eq(State::Accepted).or(has_moved))
            .order_by_desc(Column::CreatedAt);
        let Some(proof) = proofs.one(connection).await? else { continue };
        let changed_at =
            facts::email_changed_at(connection, proof.invitee_id, proof.created_at..=until).await?;
        held.since = Some(api::timestamp(changed_at.unwrap_or(proof.created_at)));
    }
    Ok(())
}

/// Clears the rows with an address in the files that were uploaded in a period.
pub(crate) async fn erase_address(
    connection: &db::Connection,
    email: &str,
    period: RangeInclusive<Time>,
) -> Result<(), DbErr> {
    use invitation_import::Column::{CreatedAt, Id};
    let file = invitation_import::Entity::find()
        .select_only()
        .column(Id)
        .filter(Expr::col(Id.as_column_ref()).equals(import_row::Column::ImportId.as_column_ref()))
        .filter(CreatedAt.between(*period.start(), *period.end()));
    erase_unlinked(connection, email, Expr::exists(file.into_query())).await
}

/// Clears the rows with an address in some files. A row that has an invitation belongs to its invitee instead.
async fn erase_unlinked(
    connection: &db::Connection,
    email: &str,
    is_in_files: Expr,
) -> Result<(), DbErr> {
    use import_row::Column as Row;
    let is_unlinked = Row::InvitationId.is_null().and(is_in_files);
    let cell = || Func::lower(Expr::col(Row::Email));
    erase_rows(connection, cell().is_in([email]).and(is_unlinked.clone())).await?;

    // A refused row has its whole cell, such as `Ada <ada@example.com>`. SQL can normalise only ASCII.
    let is_not_ascii = Expr::cust("octet_length(email) > length(email)");
    let files = invitation_import::Entity::find()
        .select_only()
        .column(invitation_import::Column::Id)
        .filter(invitation_import::Column::RefusedRows.gt(0));
    let refused = import_row::Entity::find()
        .select_only()
        .columns([Row::Id, Row::Email])
        .filter(Row::ImportId.in_subquery(files.into_query()))
        .filter(Row::State.eq(import_row::State::Refused))
        .filter(cell().like(format!("%{email}%")).or(is_not_ascii))
        .filter(is_unlinked)
        .order_by_asc(Row::Id)
        .limit(ROWS_PER_READ);
    let mut after = Uuid::nil();
    loop {
        let page = refused.clone().filter(Row::Id.gt(after));
        let page: Vec<(Uuid, String)> = page.into_tuple().all(connection).await?;
        let Some((last, _)) = page.last() else { return Ok(()) };
        after = *last;
        let theirs = page.iter().filter(|(_, text)| names_address(text, email));
        erase_rows(connection, Row::Id.is_in(Vec::from_iter(theirs.map(|(id, _)| *id)))).await?;
    }
}

/// Returns true if a word of the text is this normalised address.
fn names_address(text: &str, email: &str) -> bool {
    text.split(|c: char| c.is_whitespace() || "<>()[],;:\"".contains(c))
        .flat_map(|word| [word, word.trim_matches(['\'', '.'])])
        .any(|word| EmailAddress::parse(word).is_ok_and(|it| it.as_str() == email))
}

/// Clears rows of uploaded files. A row that waits is refused later, because it has no address any more.
async fn erase_rows(connection: &db::Connection, which: Expr) -> Result<(), DbErr> {
    use import_row::Column::{Content, DisplayName, Email, Message};
    import_row::Entity::update_many()
        .col_expr(Email, Expr::value(""))
        .col_expr(DisplayName, Expr::value(""))
        // The message of a wrong row can quote its cells.
        .col_expr(Message, Expr::value(""))
        .col_expr(Content, Expr::value(Vec::<u8>::new()))
        .filter(which)
        .exec(connection)
        .await
        .map(drop)
}
