use api::organisation::v1::{
    CheckPermissionRequest, ExplainPermissionRequest, ExplainPermissionResponse, Grounds,
    MembershipState, Missing,
};
use db::DbErr;
use kernel::{Fields, Time, Uuid};

use super::{
    held_roles::{Row, at_or_above, below, deciding_role, visible_tiers},
    question::{AnyPermission, Question},
};
use crate::{Organisations, call::Call, domain::permission::Permission, error::Error};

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
    let AnyPermission::Usher(permission) = permission else {
        let expected =
            "expected a permission of the catalogue; those of applications can only be checked";
        return Err(Fields::rejected("permission", expected).into());
    };
    let (database, now) = (service.database.read(), service.clock.now());
    let sees = visible_tiers(service, call, subject, organisation).await?;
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
