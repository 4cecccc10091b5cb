//! `usher api-credentials`: the service accounts that a root's owners make.

use api::identity::v1::{
    ApiCredential, CreateApiCredentialRequest, DeleteApiCredentialRequest,
    ListApiCredentialsRequest, RotateApiCredentialSecretRequest,
    api_credential_service_client::ApiCredentialServiceClient,
};
use clap::Subcommand;

use super::{
    Options,
    applications::parse_overlap,
    lookup,
    output::{Out, Output, Table, format_time, json_list, json_message},
    paging::{Limit, Listing},
    refusal::to_error,
    session::Session,
};

#[derive(Subcommand, Debug)]
pub enum ApiCredentialsCommand {
    /// List a root's credentials, with their creators and their last use.
    List {
        /// Root organisation.
        #[arg(long, value_name = "NAME_OR_ID")]
        organisation: String,
        #[command(flatten)]
        limit: Limit,
    },
    /// Create a credential, and print its client ID and its secret. The secret is shown only once.
    Create {
        /// What the credential is for.
        label: String,
        /// Root organisation.
        #[arg(long, value_name = "NAME_OR_ID")]
        organisation: String,
        /// Application whose API it calls.
        #[arg(long, value_name = "NAME_OR_ID")]
        application: String,
        /// Role in the application, instead of its default role. Repeatable.
        #[arg(long = "role", value_name = "KEY")]
        roles: Vec<String>,
    },
    /// Rotate a credential's secret, and print the new one.
    ///
    /// Without --overlap, the old secret stops working immediately.
    Rotate {
        /// ID of the credential.
        id: String,
        /// Root organisation.
        #[arg(long, value_name = "NAME_OR_ID")]
        organisation: String,
        /// Grace period in which the old secret still works, such as 12h or 7d. At most 30 days.
        #[arg(long, value_name = "SPAN", value_parser = parse_overlap)]
        overlap: Option<kernel::Duration>,
    },
    /// Delete a credential permanently.
    Delete {
        /// ID of the credential.
        id: String,
        /// Root organisation.
        #[arg(long, value_name = "NAME_OR_ID")]
        organisation: String,
    },
}

impl ApiCredentialsCommand {
    pub(crate) async fn run(self, options: &Options, out: Out<'_>) -> anyhow::Result<()> {
        let mut session = Session::of(options)?;
        let outcome = self.call(&mut session, options.output, out).await;
        session.sign_out().await;
        out.flush()?;
        outcome
    }

    async fn call(self, session: &mut Session, output: Output, out: Out<'_>) -> anyhow::Result<()> {
        let (Self::List { organisation, .. }
        | Self::Create { organisation, .. }
        | Self::Rotate { organisation, .. }
        | Self::Delete { organisation, .. }) = &self;
        let organisation_id = lookup::organisation(session, organisation).await?;
        let mut client = ApiCredentialServiceClient::new(session.identity().await?);
        match self {
            Self::List { limit, .. } => {
                list(session, organisation_id, limit).await?.print(print, output, out)
            }
            Self::Create { label, application, roles, .. } => {
                let application_id =
                    lookup::application(session, &application, &organisation_id).await?;
                let request = CreateApiCredentialRequest {
                    organisation_id,
                    label,
                    application_id,
                    roles,
                    request_id: String::new(),
                };
                let answer = client.create_api_credential(request).await;
                let answer = answer.map_err(|it| to_error(&it))?.into_inner();
                if output == Output::Json {
                    return Ok(json_message(out, &answer)?);
                }
                print_secret(&answer.api_credential.unwrap_or_default(), &answer.secret, out)
            }
            Self::Rotate { id, overlap, .. } => {
                let overlap =
                    overlap.map(|it| prost_types::Duration { seconds: it.num_seconds(), nanos: 0 });
                let request = RotateApiCredentialSecretRequest {
                    organisation_id,
                    credential_id: id,
                    overlap,
                };
                let answer = client.rotate_api_credential_secret(request).await;
                let answer = answer.map_err(|it| to_error(&it))?.into_inner();
                if output == Output::Json {
                    return Ok(json_message(out, &answer)?);
                }
                print_secret(&answer.api_credential.unwrap_or_default(), &answer.secret, out)
            }
            Self::Delete { id, .. } => {
                let request = DeleteApiCredentialRequest { organisation_id, credential_id: id };
                client.delete_api_credential(request).await.map(drop).map_err(|it| to_error(&it))
            }
        }
    }
}

async fn list(
    session: &mut Session,
    organisation_id: String,
    limit: Limit,
) -> anyhow::Result<Listing<ApiCredential>> {
    limit
        .read(async |page_size, page_token| {
            let organisation_id = organisation_id.clone();
            let request = ListApiCredentialsRequest { organisation_id, page_size, page_token };
            let mut client = ApiCredentialServiceClient::new(session.identity().await?);
            let page = client.list_api_credentials(request).await;
            let page = page.map_err(|it| to_error(&it))?.into_inner();
            Ok((page.api_credentials, page.next_page_token))
        })
        .await
}

fn print(found: Vec<ApiCredential>, output: Output, out: Out<'_>) -> anyhow::Result<()> {
    if output == Output::Json {
        return Ok(json_list(out, &found)?);
    }
    let mut table = Table::new(["ID", "LABEL", "CREATED BY", "LAST USED"]);
    for it in &found {
        table.row([&it.id, &it.label, &it.creator_display_name, &format_time(it.last_used_at)]);
    }
    Ok(table.print(out)?)
}

fn print_secret(credential: &ApiCredential, secret: &str, out: Out<'_>) -> anyhow::Result<()> {
    let mut table = Table::new(["ID", "CLIENT ID", "SECRET"]);
    table.row([&credential.id, &credential.name, secret]);
    Ok(table.print(out)?)
}
