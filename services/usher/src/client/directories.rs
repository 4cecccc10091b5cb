//! `usher directories`: the steps that connect a SAML provider. Only the trial sign-in needs a browser.

use std::path::PathBuf;

use anyhow::{Context as _, ensure};
use api::identity::v1::{
    ActivateDirectoryRequest, CheckDirectoryRequest, CreateDirectoryDraftRequest, Directory,
    DirectoryFinding, DirectoryProtocol, ListDirectoriesRequest, UpdateDirectoryRequest,
    directory_service_client::DirectoryServiceClient,
};
use clap::{ArgGroup, Args, Subcommand};
use prost_types::FieldMask;

use super::{
    Options,
    output::{Out, Output, Table, json_list, print_one},
    paging::Limit,
    refusal::response,
    session::Session,
};

#[derive(Subcommand, Debug)]
pub enum DirectoriesCommand {
    /// Create the draft of a SAML directory, and print the entity ID and the reply URL for its provider.
    CreateSaml {
        /// Name that people see on buttons.
        name: String,
        /// Email domain of the provider's people. Repeatable.
        #[arg(long = "domain", value_name = "DOMAIN", required = true)]
        domains: Vec<String>,
    },
    /// Give a SAML directory its provider's metadata. A draft then needs a trial sign-in on its page.
    SetMetadata(Metadata),
    /// Activate a draft whose trial sign-in has passed.
    Activate {
        /// ID of the directory.
        id: String,
    },
    /// Test a directory. The command fails if a test does.
    Check {
        /// ID of the directory.
        id: String,
    },
    /// List the directories, oldest first.
    List {
        #[command(flatten)]
        limit: Limit,
    },
}

/// The metadata of a SAML provider.
#[derive(Args, Debug)]
#[command(group(ArgGroup::new("source").required(true)))]
pub struct Metadata {
    /// ID of the directory.
    id: String,
    /// Metadata URL, which Usher reads daily.
    #[arg(long, value_name = "URL", group = "source")]
    metadata_url: Option<String>,
    /// Metadata file, for a provider without such a URL.
    #[arg(long, value_name = "PATH", group = "source")]
    metadata_file: Option<PathBuf>,
    /// Attribute with each person's lasting ID, such as `user.id`. A new draft takes the persistent NameID.
    #[arg(long, value_name = "NAME")]
    subject_attribute: Option<String>,
}

impl DirectoriesCommand {
    pub(crate) async fn run(self, options: &Options, out: Out<'_>) -> anyhow::Result<()> {
        let mut session = Session::of(options)?;
        let outcome = self.call(&mut session, options.output, out).await;
        session.sign_out().await;
        outcome
    }

    async fn call(self, session: &mut Session, output: Output, out: Out<'_>) -> anyhow::Result<()> {
        let mut client = DirectoryServiceClient::new(session.identity().await?);
        let directory = match self {
            Self::CreateSaml { name, domains } => {
                let protocol = DirectoryProtocol::Saml.into();
                let draft =
                    Directory { display_name: name, domains, protocol, ..Default::default() };
                let request =
                    CreateDirectoryDraftRequest { directory: Some(draft), ..Default::default() };
                response(client.create_directory_draft(request).await)?.directory
            }
            Self::SetMetadata(metadata) => {
                response(client.update_directory(metadata.into_request()?).await)?.directory
            }
            Self::Activate { id } => {
                response(
                    client
                        .activate_directory(ActivateDirectoryRequest {
                            id,
                            replaced_directory_id: String::new(),
                        })
                        .await,
                )?
                .directory
            }
            Self::Check { id } => {
                let checked = response(client.check_directory(CheckDirectoryRequest { id }).await)?;
                print_findings(&checked.findings, output, out)?;
                ensure!(checked.findings.iter().all(|finding| finding.ok), "a test has failed");
                return Ok(());
            }
            Self::List { limit } => {
                let listing = limit.read(async |page_size, page_token| {
                    let request =
                        ListDirectoriesRequest { page_size, page_token, ..Default::default() };
                    let page = response(client.list_directories(request).await)?;
                    Ok((page.directories, page.next_page_token))
                });
                return listing.await?.print(print, output, out);
            }
        };
        print_one(directory.unwrap_or_default(), print, output, out)
    }
}

impl Metadata {
    fn into_request(self) -> anyhow::Result<UpdateDirectoryRequest> {
        let read = |path: PathBuf| {
            files::read_to_string(&path).with_context(|| path.display().to_string())
        };
        let mut paths = vec!["saml_metadata_url".to_owned(), "saml_metadata".to_owned()];
        paths.extend(self.subject_attribute.is_some().then(|| "saml_subject_attribute".to_owned()));
        let directory = Directory {
            id: self.id,
            saml_metadata_url: self.metadata_url.unwrap_or_default(),
            saml_metadata: self.metadata_file.map(read).transpose()?.unwrap_or_default(),
            saml_subject_attribute: self.subject_attribute.unwrap_or_default(),
            ..Default::default()
        };
        Ok(UpdateDirectoryRequest {
            directory: Some(directory),
            update_mask: Some(FieldMask { paths }),
            validate_only: false,
        })
    }
}

fn print(directories: Vec<Directory>, output: Output, out: Out<'_>) -> anyhow::Result<()> {
    if output == Output::Json {
        return Ok(json_list(out, &directories)?);
    }
    let mut table = Table::new(["ID", "NAME", "STATE", "DOMAINS", "ENTITY ID", "REPLY URL"]);
    for directory in &directories {
        let state = match directory {
            Directory { is_draft: false, .. } => "active",
            Directory { has_passed_trial: true, .. } => "needs activation",
            Directory { issuer, .. } if issuer.is_empty() => "needs metadata",
            _ => "needs a trial",
        };
        table.row([
            &directory.id,
            &directory.display_name,
            state,
            &directory.domains.join(" "),
            &directory.saml_audience,
            &directory.redirect_url,
        ]);
    }
    Ok(table.print(out)?)
}

fn print_findings(
    findings: &[DirectoryFinding],
    output: Output,
    out: Out<'_>,
) -> anyhow::Result<()> {
    if output == Output::Json {
        return Ok(json_list(out, findings)?);
    }
    let mut table = Table::new(["CHECK", "OK", "MESSAGE", "HINT"]);
    for DirectoryFinding { check, ok, message, hint } in findings {
        table.row([check, if *ok { "yes" } else { "no" }, message, hint]);
    }
    Ok(table.print(out)?)
}
