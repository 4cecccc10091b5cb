use api::organisation::v1::{
    CheckPermissionRequest, ExplainPermissionRequest, ExplainPermissionResponse, Grounds,
    MembershipState, Missing,
};
use db::DbErr;
use kernel::{Time, Uuid};
use sea_orm::{EntityTrait as _, QueryFilter as _};

use super::{
    application_roles,
    held_roles::{Row, at_or_above, below, deciding_role, visible_tiers},
    question::{AnyPermission, Question},
    unknown,
};
use crate::{
    Organisations,
    domain::permission::Permission,
    entity::{
        application_access::{self, AccessKey},
        applies_below, membership,
    },
    error::Error,
    foundation::call::Call,
};

/// Explains the answer of a permission check.
///
/// If the subject has the permission, the answer names the role that gives it. Otherwise it names the role
/// that comes closest, and what is missing.
///
/// Everybody can ask about themselves. A service account with the scope `permissions.check` can ask about
/// others. Other callers need `members.read` at the organisation. If they may not read the members of an
/// organisation above it, the answer does not name roles from there.
pub(crate) async fn explain(
    service: &Organisations,
    call: &Call,
    request: ExplainPermissionRequest,
) -> Result<ExplainPermissionResponse, Error> {
    let ExplainPermissionRequest { subject_id, organisation_id, permission } = request;
    let request = CheckPermissionRequest { subject_id, organisation_id, permission };
    let Question { subject, organisation, permission } = Question::parse(call, &request)?;
    let (database, now) = (service.database.read(), service.clock.now());
    let sees = visible_tiers(service, call, subject, organisation).await?;
    let permission = match permission {
        AnyPermission::Usher(permission) => permission,
        AnyPermission::Application(application, key) => {
            let access = (subject, organisation, application);
            let (grounds, missing) = application_role(database, access, &key, sees, now).await?;
            let allowed = missing == Missing::Unspecified;
            let denied = (!allowed).then_some((application, key.as_str()));
            let is_unknown = !unknown::among(database, call, denied, now).await?.is_empty();
            let missing = missing.into();
            return Ok(ExplainPermissionResponse { allowed, grounds, missing, is_unknown });
        }
    };
    let rows = at_or_above(database, subject, organisation).await?;
    if let Some(row) = deciding_role(&rows, permission, now) {
        let grounds = if row.distance <= sees { row.grounds() } else { Grounds::default() };
        return Ok(ExplainPermissionResponse {
            allowed: true,
            grounds: Some(grounds),
            ..Default::default()
        });
    }
    let visible: Vec<_> = rows.iter().filter(|row| row.distance <= sees).collect();
    let (grounds, missing) = match blocked_role(&visible, permission, now) {
        Some((row, missing)) => (Some(row.grounds()), missing),
        None => {
            role_without_permission(database, &visible, subject, organisation, permission, now)
                .await?
        }
    };
    Ok(ExplainPermissionResponse {
        allowed: false,
        grounds,
        missing: missing.into(),
        is_unknown: false,
    })
}

/// Returns the role of an application that gives one of its permissions, or comes closest, and what is missing.
///
/// It names no role from more than `sees` tiers above. An unknown application is one without access.
async fn application_role(
    connection: &db::Connection,
    access: AccessKey,
    key: &str,
    sees: i32,
    now: Time,
) -> Result<(Option<Grounds>, Missing), DbErr> {
    let (subject, organisation, application) = access;
    let whose = application_access::is_of(subject, application);
    let roles = application_roles::read(connection, access).await?;
    if let Some(role) = roles.iter().find(|it| it.missing(key, now) == Missing::Unspecified) {
        let grounds = if role.distance <= sees { role.grounds() } else { Grounds::default() };
        return Ok((Some(grounds), Missing::Unspecified));
    }
    let visible = roles.iter().filter(|it| it.distance <= sees);
    if let Some(closest) = visible.min_by_key(|it| it.missing(key, now) == Missing::Permission) {
        return Ok((Some(closest.grounds()), closest.missing(key, now)));
    }
    let member = membership::Entity::find_by_id((subject, organisation)).one(connection).await?;
    // A role from above is kept while its application is not booked.
    let from_above = applies_below::sources_above(organisation, sees).filter(whose);
    let is_member = member.is_some() || from_above.one(connection).await?.is_some();
    Ok((None, if is_member { Missing::Access } else { Missing::Membership }))
}

/// Returns a role that has the permission, and the reason why it does not give it.
fn blocked_role<'a>(
    rows: &[&'a Row],
    permission: Permission,
    now: Time,
) -> Option<(&'a Row, Missing)> {
    let in_state = |state| {
        let found = rows
            .iter()
            .find(|row| row.permissions().contains(permission) && row.state_at(now) == state);
        found.copied()
    };
    let is_archived = rows.iter().any(|row| row.archived_by.is_some());
    let of_organisation =
        if is_archived { Missing::Archived } else { Missing::OrganisationSuspended };
    [
        (MembershipState::Suspended, Missing::Suspended),
        (MembershipState::NotYetValid, Missing::NotYetValid),
        (MembershipState::Expired, Missing::Expired),
        // The membership is active, so only the organisation can be the reason.
        (MembershipState::Active, of_organisation),
    ]
    .into_iter()
    .find_map(|(state, missing)| Some((in_state(state)?, missing)))
}

/// Explains the answer if no role at the organisation or above has the permission.
///
/// It returns a role below the organisation that has it, or the nearest role that lacks it.
async fn role_without_permission(
    connection: &db::Connection,
    visible: &[&Row],
    subject: Uuid,
    organisation: Uuid,
    permission: Permission,
    now: Time,
) -> Result<(Option<Grounds>, Missing), DbErr> {
    let counts = |row: &&Row| row.state_at(now) == MembershipState::Active;
    let below = below(connection, subject, organisation).await?;
    let has = |row: &&Row| counts(row) && row.permissions().contains(permission);
    if let Some(row) = below.iter().find(has) {
        let grounds = Grounds { distance: -row.distance, ..row.grounds() };
        return Ok((Some(grounds), Missing::Below));
    }
    let nearest = visible.iter().copied().find(counts).or(visible.first().copied());
    Ok(match nearest {
        Some(row) => (Some(row.grounds()), Missing::Permission),
        None => (None, Missing::Membership),
    })
}
