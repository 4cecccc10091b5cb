use api::organisation::v1::{
    CountOrphanedInvitationsRequest, Invitation, TakeOverInvitationsRequest,
    invitation_service_client::InvitationServiceClient,
};
use clap::Args;

use crate::client::{
    lookup,
    output::{Out, Output, Table, json_message},
    refusal::response,
    session::Session,
};

#[derive(Args, Debug)]
pub struct TakeOver {
    /// Organisation of the invitations.
    #[arg(long, value_name = "NAME_OR_ID")]
    organisation: String,
    /// Include the invitations of all sub-organisations.
    #[arg(long)]
    recursive: bool,
    // Serves 0.6: scripts that follow its manual pass this option, which has no effect.
    #[arg(long, hide = true)]
    skip_privileged: bool,
    /// Also take over this invitation, which offers more than default roles. Can be repeated.
    #[arg(long, value_name = "ID")]
    include: Vec<String>,
}

impl TakeOver {
    pub(super) async fn run(
        self,
        session: &mut Session,
        output: Output,
        out: Out<'_>,
    ) -> anyhow::Result<()> {
        let Self { organisation, recursive, skip_privileged: _, include } = self;
        let organisation_id = lookup::organisation(session, &organisation).await?;
        let mut client = InvitationServiceClient::new(session.organisation().await?);
        let request = TakeOverInvitationsRequest {
            organisation_id: organisation_id.clone(),
            recursive,
            // Serves 0.6: without this, its service takes over all privileged invitations.
            skip_privileged: true,
            privileged_ids: include,
            ..Default::default()
        };
        let answer = response(client.take_over_invitations(request).await)?;
        match output {
            Output::Json => json_message(out, &answer)?,
            Output::Table => writeln!(out, "Invitations taken over: {}", answer.taken_over)?,
        }
        if answer.skipped > 0 {
            eprintln!(
                "warning: skipped for more than default roles: {}. Check each address, and add --include ID",
                answer.skipped
            );
            let request = CountOrphanedInvitationsRequest {
                organisation_id,
                recursive,
                ..Default::default()
            };
            // The list needs `invitations.read`, which a take-over does not.
            if let Ok(counted) = client.count_orphaned_invitations(request).await {
                list(&counted.into_inner().privileged)?;
            }
        }
        anyhow::ensure!(
            answer.left == 0,
            "invitations that offer more than you may grant, or that the inviter sent to themselves: {}. \
             Revoke those that are not needed",
            answer.left
        );
        Ok(())
    }
}

/// Prints the invitations that a warning is about.
fn list(invitations: &[Invitation]) -> anyhow::Result<()> {
    let mut table = Table::new([
        "ID",
        "EMAIL",
        "ORGANISATION",
        "ROLES",
        "APPLICATION",
        "APPLICATION ROLES",
        "ATTRIBUTES",
    ]);
    for it in invitations {
        table.row([
            it.id.as_str(),
            &it.email,
            &it.organisation_display_name,
            &it.roles.join(" "),
            &it.application_display_name,
            &match it.application_roles.is_empty() {
                true => it.assigned_role_display_name.clone(),
                false => it.application_roles.join(" "),
            },
            &Vec::from_iter(it.attributes.keys().cloned()).join(" "),
        ]);
    }
    Ok(table.print(&mut std::io::stderr())?)
}
