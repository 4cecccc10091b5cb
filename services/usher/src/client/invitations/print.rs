use api::{
    Reason,
    organisation::v1::{DiagnosisReason, Invitation, InvitationDeliveryState, InvitationState},
};
use chrono::SecondsFormat;
use serde_json::{Value, json};

use crate::client::output::{Out, Output, Table, json};

/// Prints one invitation.
pub(super) fn one(invitation: Invitation, output: Output, out: Out<'_>) -> anyhow::Result<()> {
    match output {
        Output::Json => Ok(json(out, &value(&invitation))?),
        Output::Table => many(vec![invitation], output, out),
    }
}

/// Prints invitations.
pub(super) fn many(
    invitations: Vec<Invitation>,
    output: Output,
    out: Out<'_>,
) -> anyhow::Result<()> {
    if output == Output::Json {
        return Ok(json(out, &invitations.iter().map(value).collect::<Vec<_>>())?);
    }
    let mut table = Table::new(["ID", "EMAIL", "NAME", "ROLES", "STATE", "DELIVERY", "EXPIRES"]);
    for it in &invitations {
        let name = match it.display_name.as_str() {
            "" => kernel::full_name(&it.first_name, &it.last_name),
            name => name.to_owned(),
        };
        let mut roles = it.roles.join(" ");
        if !it.application_roles.is_empty() {
            roles = format!("{roles} (application: {})", it.application_roles.join(" "));
        }
        let expires = format_time(it.expires_at.as_ref());
        table.row([&it.id, &it.email, &name, &roles, state(it), delivery_state(it), &expires]);
    }
    table.print(out)?;
    let orphaned = invitations
        .iter()
        .filter(|it| Reason::named(&it.obstacle) == Reason::InviterLostRight)
        .filter(|it| it.diagnosis() != DiagnosisReason::ApplicationUnavailable)
        .count();
    if orphaned > 0 {
        eprintln!(
            "warning: {orphaned} of these cannot be accepted, because the inviter has lost their rights. Use \
             `usher invitations take-over`"
        );
    }
    Ok(())
}

/// Returns an invitation as JSON.
fn value(it: &Invitation) -> Value {
    json!({
        "id": it.id,
        "organisation_id": it.organisation_id,
        "email": it.email,
        "display_name": it.display_name,
        "first_name": it.first_name,
        "last_name": it.last_name,
        "institution": it.institution,
        "attributes": it.attributes,
        "phone": it.phone,
        "roles": it.roles,
        "state": state(it),
        "locale": it.locale,
        "application_id": it.application_id,
        "application_roles": it.application_roles,
        "gives_no_access": it.gives_no_access,
        "source_id": it.source_id,
        "inviter_id": it.inviter_id,
        "join_link_id": it.join_link_id,
        "invitee_id": it.invitee_id,
        "issue": it.issue,
        "delivery_state": delivery_state(it),
        "delivery_reason": it.delivery_reason,
        "created_at": format_time(it.created_at.as_ref()),
        "expires_at": format_time(it.expires_at.as_ref()),
    })
}

fn state(invitation: &Invitation) -> &'static str {
    match invitation.state() {
        InvitationState::Unspecified => "",
        InvitationState::Pending => "pending",
        InvitationState::Accepted => "accepted",
        InvitationState::Declined => "declined",
        InvitationState::Revoked => "revoked",
        InvitationState::Expired => "expired",
    }
}

/// Returns the state of the newest email. It is empty for old invitations, for which no state was stored.
fn delivery_state(invitation: &Invitation) -> &'static str {
    match invitation.delivery_state() {
        InvitationDeliveryState::Unspecified => "",
        InvitationDeliveryState::Queued => "queued",
        InvitationDeliveryState::Sent => "sent",
        InvitationDeliveryState::Failed => "failed",
        InvitationDeliveryState::Bounced => "bounced",
        InvitationDeliveryState::Suppressed => "suppressed",
    }
}

fn format_time(at: Option<&prost_types::Timestamp>) -> String {
    let at = at.and_then(api::time);
    at.map(|at| at.to_rfc3339_opts(SecondsFormat::AutoSi, true)).unwrap_or_default()
}
