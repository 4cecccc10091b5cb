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
    /// Only list the invitations that offer more than default roles. They could be for the inviter's private address.
    #[arg(long)]
    skip_privileged: bool,
    /// Take over this privileged invitation anyway. Can be repeated.
    #[arg(long, value_name = "ID", requires = "skip_privileged")]
    include: Vec<String>,
}

impl TakeOver {
    pub(super) async fn run(
        self,
        session: &mut Session,
        output: Output,
        out: Out<'_>,
    ) -> anyhow::Result<()> {
        let Self { organisation, recursive, skip_privileged, include } = self;
        let organisation_id = lookup::organisation(session, &organisation).await?;
        let mut client = InvitationServiceClient::new(session.organisation().await?);
        let request = CountOrphanedInvitationsRequest {
            organisation_id: organisation_id.clone(),
            recursive,
            ..Default::default()
        };
        let counted = response(client.count_orphaned_invitations(request).await);
        // A plain take-over does not need the permission to count.
        let mut counted = if skip_privileged { counted? } else { counted.unwrap_or_default() };
        // The command line can be newer than the server, and no migration notices that.
        anyhow::ensure!(
            !skip_privileged || counted.takeable == 0 || counted.can_skip_privileged,
            "the server is older than Usher 0.5.0, and would ignore --skip-privileged: upgrade it first"
        );
        counted.privileged.retain(|it| !include.contains(&it.id));

        let request = TakeOverInvitationsRequest {
            organisation_id,
            recursive,
            skip_privileged,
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
            list(&counted.privileged)?;
        } else if !skip_privileged && counted.privileged_count > 0 {
            eprintln!(
                "warning: taken over with more than default roles: {}. Revoke any that you do not trust",
                counted.privileged_count
            );
            list(&counted.privileged)?;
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
