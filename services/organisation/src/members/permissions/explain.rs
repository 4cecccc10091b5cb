use api::organisation::v1::{
    CheckPermissionRequest, ExplainPermissionRequest, ExplainPermissionResponse, Grounds,
    MembershipState, Missing,
};
use db::DbErr;
use kernel::{Time, Uuid};
use sea_orm::{ColumnTrait as _, EntityTrait as _, QueryFilter as _, QueryOrder as _};

use super::{
    held_roles::{Row, at_or_above, below, deciding_role, visible_tiers},
    question::{AnyPermission, Question},
};
use crate::{
    Organisations,
    domain::permission::Permission,
    entity::{
        application,
        application_access::{self, AccessKey},
        membership, organisation, role,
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
            let (grounds, missing) = application_role(database, access, &key, now).await?;
            let allowed = missing == Missing::Unspecified;
            return Ok(ExplainPermissionResponse { allowed, grounds, missing: missing.into() });
        }
    };
    let rows = at_or_above(database, subject, organisation).await?;
    if let Some(row) = deciding_role(&rows, permission, now) {
        let grounds = if row.distance <= sees { row.grounds() } else { Grounds::default() };
        return Ok(ExplainPermissionResponse {
            allowed: true,
            grounds: Some(grounds),
            missing: Missing::Unspecified.into(),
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
    Ok(ExplainPermissionResponse { allowed: false, grounds, missing: missing.into() })
}

/// Returns the role of an application that gives one of its permissions, or comes closest, and what is missing.
///
/// Only the access at exactly this organisation counts. An unknown application is one without access.
async fn application_role(
    connection: &db::Connection,
    access: AccessKey,
    key: &str,
    now: Time,
) -> Result<(Option<Grounds>, Missing), DbErr> {
    let (subject, organisation, application) = access;
    let member = membership::Entity::find_by_id((subject, organisation)).one(connection).await?;
    let Some(member) = member else { return Ok((None, Missing::Membership)) };
    let usable =
        application::usable_at(organisation).filter(application::Column::Id.eq(application));
    let is_usable = usable.one(connection).await?.is_some();
    let held = application_access::of(subject, organisation, application)
        .find_also_related(role::Entity)
        .order_by_asc(role::Column::FoldedKey)
        .all(connection)
        .await?;
    let roles: Vec<_> = held.into_iter().filter_map(|(_, role)| role).collect();
    let granting = roles
        .iter()
        .find(|role| role.application_permissions.split_whitespace().any(|it| it == key));
    let Some(closest) = granting.or(roles.first()).filter(|_| is_usable) else {
        return Ok((None, Missing::Access));
    };
    let place = organisation::Entity::find_by_id(organisation).one(connection).await?;
    let is_archived = place.is_none_or(|it| it.archived_by.is_some());
    let missing = match member.state_at(now) {
        _ if granting.is_none() => Missing::Permission,
        MembershipState::Active if is_archived => Missing::Archived,
        MembershipState::Active => Missing::Unspecified,
        MembershipState::NotYetValid => Missing::NotYetValid,
        MembershipState::Expired => Missing::Expired,
        _ => Missing::Suspended,
    };
    let organisation_id = organisation.to_string();
    Ok((Some(Grounds { organisation_id, distance: 0, role: closest.key.clone() }), missing))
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
    [
        (MembershipState::Suspended, Missing::Suspended),
        (MembershipState::NotYetValid, Missing::NotYetValid),
        (MembershipState::Expired, Missing::Expired),
        // The membership is active, so only an archived organisation can be the reason.
        (MembershipState::Active, Missing::Archived),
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
