//! Removes a member, says what they leave behind, and undoes a removal.

use api::organisation::v1::{
    CountOrphanedInvitationsRequest, ListMembershipsRequest, ListRemovedMembershipsRequest,
    Membership, MembershipState, RemoveMembershipRequest, RemoveMembershipResponse,
    RestoreMembershipRequest, invitation_service_client::InvitationServiceClient,
    membership_service_client::MembershipServiceClient,
};

use super::Member;
use crate::client::{
    lookup,
    output::{Out, Output, Table, json_message},
    refusal::response,
    session::Session,
};

pub(super) async fn remove(
    session: &mut Session,
    member: &Member,
    recursive: bool,
    output: Output,
    out: Out<'_>,
) -> anyhow::Result<()> {
    let (organisation_id, user_id) = member.ids(session).await?;
    let request = RemoveMembershipRequest {
        organisation_id: organisation_id.clone(),
        user_id: user_id.clone(),
        recursive,
        ..Default::default()
    };
    let mut client = MembershipServiceClient::new(session.organisation().await?);
    let removal = response(client.remove_membership(request).await)?;
    match output {
        Output::Json => json_message(out, &removal)?,
        Output::Table => table(&member.organisation, &removal).print(out)?,
    }
    warn_of_invitations(session, organisation_id.clone(), user_id.clone()).await;
    // The invitation of a person who is no member can stay, for example if the caller may not revoke it.
    if removal.was_no_member {
        let commands =
            revoke_commands(session, member, organisation_id, &user_id, recursive).await?;
        anyhow::ensure!(
            commands.is_empty(),
            "the person is still invited. To stop them from joining, run:\n  {}",
            commands.join("\n  ")
        );
    }
    let stays_below = removal.memberships_below.iter().any(|it| !it.is_removed);
    if recursive {
        anyhow::ensure!(!removal.has_more, "more memberships are left; run the command again");
        anyhow::ensure!(!stays_below, "some memberships could not be removed");
    }
    if stays_below || !removal.other_organisations.is_empty() {
        eprintln!(
            "warning: the person is still a member elsewhere. To remove a leaver, name the topmost organisation, \
             and add --recursive"
        );
    }
    Ok(())
}

/// Returns the commands that revoke the pending invitations of a person who is named by their address.
pub(super) async fn revoke_commands(
    session: &mut Session,
    member: &Member,
    organisation_id: String,
    user_id: &str,
    recursive: bool,
) -> anyhow::Result<Vec<String>> {
    let Some(query) = lookup::address(&member.person)? else { return Ok(Vec::new()) };
    let state = MembershipState::Invited.into();
    let request =
        ListMembershipsRequest { organisation_id, recursive, query, state, ..Default::default() };
    let mut client = MembershipServiceClient::new(session.organisation().await?);
    let invited = match client.list_memberships(request).await {
        Err(status) if status.code() == tonic::Code::PermissionDenied => Vec::new(),
        answer => response(answer)?.memberships,
    };
    let theirs = invited.iter().filter(|it| it.user_id == user_id);
    Ok(theirs.map(|it| format!("usher invitations revoke {}", it.invitation_id)).collect())
}

fn table(organisation: &str, removal: &RemoveMembershipResponse) -> Table<3> {
    let mut table = Table::new(["ORGANISATION", "RESULT", "REASON"]);
    table.row([organisation, if removal.was_no_member { "not a member" } else { "removed" }, ""]);
    for (count, words) in [
        (removal.revoked_invitation_count, "invitations revoked"),
        (removal.withdrawn_request_count, "requests withdrawn"),
    ] {
        if count > 0 {
            table.row([organisation, &format!("{words}: {count}"), ""]);
        }
    }
    for it in &removal.memberships_below {
        let result = if it.is_removed { "removed" } else { "still a member" };
        table.row([&it.organisation_display_name, result, &it.reason]);
    }
    for it in &removal.other_organisations {
        table.row([&it.display_name, "still a member", ""]);
    }
    table
}

/// Warns if a member's invitations can no longer be accepted. Errors are ignored, because the change is made.
pub(super) async fn warn_of_invitations(
    session: &mut Session,
    organisation_id: String,
    user_id: String,
) {
    let Ok(connection) = session.organisation().await else { return };
    let request = CountOrphanedInvitationsRequest {
        organisation_id: organisation_id.clone(),
        recursive: true,
        inviter_ids: vec![user_id],
    };
    let answer = InvitationServiceClient::new(connection).count_orphaned_invitations(request).await;
    if let Ok(count @ 1..) = answer.map(|it| it.into_inner().count) {
        eprintln!(
            "warning: invitations by this person that can no longer be accepted: {count}. To keep their links \
             working, run `usher invitations take-over --organisation {organisation_id} --recursive`"
        );
    }
}

pub(super) async fn restore(
    session: &mut Session,
    member: &Member,
) -> anyhow::Result<Option<Membership>> {
    let organisation_id = lookup::organisation(session, &member.organisation).await?;
    let mut client = MembershipServiceClient::new(session.organisation().await?);
    let mut user_id = member.person.clone();
    if let Some(email) = lookup::address(&member.person)? {
        let removed = lookup::read_all(async |page_size, page_token| {
            let organisation_id = organisation_id.clone();
            let request = ListRemovedMembershipsRequest {
                organisation_id,
                page_size,
                page_token,
                ..Default::default()
            };
            let page = response(client.list_removed_memberships(request).await)?;
            Ok((page.memberships, page.next_page_token))
        });
        let mut removed = removed.await?;
        removed.retain(|it| it.email == email);
        user_id = lookup::only("recently removed member", &email, lookup::people(removed))?;
    }
    let request = RestoreMembershipRequest { organisation_id, user_id, ..Default::default() };
    Ok(response(client.restore_membership(request).await)?.membership)
}
