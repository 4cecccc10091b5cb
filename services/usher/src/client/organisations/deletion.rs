//! The commands that delete a root.

use api::organisation::v1::{
    CancelRootDeletionRequest, CreateRootDeletionRequest, GetRootDeletionRequest,
    PreviewRootDeletionRequest, PreviewRootDeletionResponse,
    root_deletion_service_client::RootDeletionServiceClient,
};
use clap::Subcommand;

use crate::client::{
    lookup,
    output::{Out, Output, Table, format_time, json_message, plain, word},
    paging::{MAX_LISTED_ROWS, read_pages},
    refusal::response,
    session::Session,
};

#[derive(Subcommand, Debug)]
pub enum DeletionCommand {
    /// Preview the deletion of an archived root. With --confirm, delete it in seven days. Only for the platform owner.
    Delete {
        /// Name, external ID or ID of the root.
        organisation: String,
        /// The root's exact name, as a confirmation.
        #[arg(long, value_name = "NAME")]
        confirm: Option<String>,
        /// Also erase the accounts that belong only to this root, and those of invitees who never enrolled.
        #[arg(long, requires = "confirm")]
        erase_accounts: bool,
    },
    /// Show whether the deletion of a root is scheduled, running or done.
    ShowDeletion {
        /// Name, external ID or ID of the root. After its deletion, only the ID works.
        organisation: String,
    },
    /// Cancel the deletion of a root before it starts. The root stays archived.
    CancelDeletion {
        /// Name, external ID or ID of the root.
        organisation: String,
    },
}

impl DeletionCommand {
    pub(super) async fn call(
        self,
        session: &mut Session,
        output: Output,
        out: Out<'_>,
    ) -> anyhow::Result<()> {
        let (Self::Delete { organisation, .. }
        | Self::ShowDeletion { organisation }
        | Self::CancelDeletion { organisation }) = &self;
        let organisation_id = lookup::organisation(session, organisation).await?;
        let mut client = RootDeletionServiceClient::new(session.organisation().await?);
        let deletion = match self {
            Self::Delete { confirm, erase_accounts, .. } => {
                let request = PreviewRootDeletionRequest { organisation_id, ..Default::default() };
                let mut preview = response(client.preview_root_deletion(request.clone()).await)?;
                let Some(display_name) = confirm else {
                    let accounts = read_pages(MAX_LISTED_ROWS, async |page_size, page_token| {
                        let request =
                            PreviewRootDeletionRequest { page_size, page_token, ..request.clone() };
                        let mut client =
                            RootDeletionServiceClient::new(session.organisation().await?);
                        let page = response(client.preview_root_deletion(request).await)?;
                        Ok((page.accounts, page.next_page_token))
                    });
                    preview.accounts = accounts.await?;
                    preview.next_page_token.clear();
                    return print_preview(&preview, output, out);
                };
                let request = CreateRootDeletionRequest {
                    organisation_id: request.organisation_id,
                    display_name,
                    etag: preview.etag,
                    erase_accounts,
                    request_id: String::new(),
                };
                response(client.create_root_deletion(request).await)?.root_deletion
            }
            Self::ShowDeletion { .. } => {
                let request = GetRootDeletionRequest { organisation_id };
                response(client.get_root_deletion(request).await)?.root_deletion
            }
            Self::CancelDeletion { .. } => {
                let request = CancelRootDeletionRequest { organisation_id, ..Default::default() };
                response(client.cancel_root_deletion(request).await)?;
                eprintln!("The deletion is cancelled. The root stays archived.");
                return Ok(());
            }
        };
        let deletion = deletion.unwrap_or_default();
        if output == Output::Json {
            return Ok(json_message(out, &deletion)?);
        }
        let state = word(deletion.state().as_str_name(), "ROOT_DELETION_STATE_");
        let accounts = if deletion.erase_accounts { "erase" } else { "keep" };
        let mut table = Table::new(["ID", "STATE", "DUE", "ACCOUNTS"]);
        table.row([&deletion.organisation_id, &state, &format_time(deletion.due_at), accounts]);
        Ok(table.print(out)?)
    }
}

fn print_preview(
    preview: &PreviewRootDeletionResponse,
    output: Output,
    out: Out<'_>,
) -> anyhow::Result<()> {
    if output == Output::Json {
        return Ok(json_message(out, preview)?);
    }
    writeln!(out, "name: {}", plain(&preview.display_name))?;
    writeln!(out, "organisations: {}", preview.organisation_count)?;
    writeln!(out, "memberships: {}", preview.membership_count)?;
    writeln!(out, "invitations: {}", preview.invitation_count)?;
    writeln!(out, "applications: {}", preview.application_count)?;
    writeln!(out, "accounts that belong only to this root: {}", preview.account_count)?;
    for account in &preview.accounts {
        writeln!(out, "  {}", plain(&account.email))?;
    }
    writeln!(out, "accounts of invitees who never enrolled: {}", preview.invitee_count)?;
    writeln!(out, "directories that still provision its people: {}", preview.directories.len())?;
    for directory in &preview.directories {
        writeln!(out, "  {}", plain(&directory.display_name))?;
    }
    if !preview.directories.is_empty() {
        writeln!(
            out,
            "A directory's people keep their accounts unless it has group mappings, all to this root.\n\
            To include them, first delete the directories that only this customer uses."
        )?;
    }
    if preview.protected {
        writeln!(out, "warning: protected resources would be deleted too")?;
    }
    Ok(writeln!(out, "This is a preview. To schedule the deletion, add --confirm with the name.")?)
}
