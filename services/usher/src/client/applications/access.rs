use api::organisation::v1::{
    ApplicationAccess, ApplicationAccessState, GrantApplicationAccessRequest,
    ListApplicationAccessRequest, ListMembershipsRequest, WithdrawApplicationAccessRequest,
    application_service_client::ApplicationServiceClient,
    membership_service_client::MembershipServiceClient,
};
use clap::{Args, Subcommand};

use crate::client::{
    lookup,
    output::{Out, Output, Table, format_time, json_list},
    paging::{Limit, Listing},
    refusal::to_error,
    session::Session,
};

#[derive(Subcommand, Debug)]
pub enum AccessCommand {
    /// List the members of an organisation who have access to an application.
    Access {
        /// Name or client ID of the application.
        id: String,
        /// Organisation whose members are listed.
        #[arg(long, value_name = "NAME_OR_ID")]
        organisation: String,
        /// Include the members of all sub-organisations.
        #[arg(long)]
        recursive: bool,
        /// Include people with a pending or expired invitation.
        #[arg(long)]
        include_invited: bool,
        #[command(flatten)]
        limit: Limit,
    },
    /// Grant a member access to an application, or replace their roles in it.
    Grant {
        #[command(flatten)]
        member: Member,
        /// Application role to grant. Repeatable. Defaults to the application's default role.
        #[arg(long, value_name = "KEY")]
        role: Vec<String>,
    },
    /// Remove a member's access to an application.
    Withdraw {
        #[command(flatten)]
        member: Member,
    },
}

/// A member of an organisation, and an application.
#[derive(Args, Debug)]
pub struct Member {
    /// Name or client ID of the application.
    #[arg(long, value_name = "NAME_OR_ID")]
    application: String,
    /// Organisation of which the person is a member.
    #[arg(long, value_name = "NAME_OR_ID")]
    organisation: String,
    /// Email address or ID of the person.
    #[arg(long, value_name = "ADDRESS_OR_ID")]
    user: String,
}

impl AccessCommand {
    /// Replaces the names in the arguments by IDs.
    pub(super) async fn resolve(&mut self, session: &mut Session) -> anyhow::Result<()> {
        match self {
            Self::Access { id, organisation, .. } => {
                *organisation = lookup::organisation(session, organisation).await?;
                *id = lookup::application_in_subtree(session, id, organisation).await?;
            }
            Self::Grant { member, .. } | Self::Withdraw { member } => {
                let Member { application, organisation, user } = member;
                *organisation = lookup::organisation(session, organisation).await?;
                *application = lookup::application(session, application, organisation).await?;
                *user = lookup::person(session, user).await?;
            }
        }
        Ok(())
    }

    pub(super) async fn call(
        self,
        session: &mut Session,
        output: Output,
        out: Out<'_>,
    ) -> anyhow::Result<()> {
        let mut client = ApplicationServiceClient::new(session.organisation().await?);
        match self {
            Self::Access { id, organisation, recursive, include_invited, limit } => {
                let filter = ListApplicationAccessRequest {
                    application_id: id,
                    organisation_id: organisation,
                    recursive,
                    include_invited,
                    ..Default::default()
                };
                let found = list(session, &filter, limit).await?;
                found.print(print, output, out)
            }
            Self::Grant { member: Member { application, organisation, user }, role } => {
                let request = GrantApplicationAccessRequest {
                    application_id: application,
                    organisation_id: organisation,
                    user_id: user,
                    roles: role,
                    ..Default::default()
                };
                let answer = client.grant_application_access(request).await;
                let answer = answer.map_err(|it| to_error(&it))?.into_inner();
                // The grant has succeeded, so an error only costs the note.
                if let Some(access) = &answer.access
                    && let Ok(keys) = roles_applying_below(session, access).await
                {
                    for key in keys {
                        eprintln!("usher: the role {key} also applies in all sub-organisations");
                    }
                }
                print(Vec::from_iter(answer.access), output, out)
            }
            Self::Withdraw { member: Member { application, organisation, user } } => {
                let request = WithdrawApplicationAccessRequest {
                    application_id: application,
                    organisation_id: organisation,
                    user_id: user,
                    ..Default::default()
                };
                let answer = client.withdraw_application_access(request).await;
                answer.map(|_| ()).map_err(|it| to_error(&it))
            }
        }
    }
}

async fn list(
    session: &mut Session,
    filter: &ListApplicationAccessRequest,
    limit: Limit,
) -> anyhow::Result<Listing<ApplicationAccess>> {
    let mut may_have_access_from_above = false;
    let found = limit
        .read(async |page_size, page_token| {
            let request = ListApplicationAccessRequest { page_size, page_token, ..filter.clone() };
            let mut client = ApplicationServiceClient::new(session.organisation().await?);
            let page = client.list_application_access(request).await;
            let page = page.map_err(|it| to_error(&it))?.into_inner();
            may_have_access_from_above |= page.may_have_access_from_above;
            Ok((page.access, page.next_page_token))
        })
        .await?;
    if may_have_access_from_above {
        eprintln!("usher: people of the organisations above may also have access here");
    }
    Ok(found)
}

/// Returns the granted roles that also apply in sub-organisations.
async fn roles_applying_below(
    session: &mut Session,
    access: &ApplicationAccess,
) -> anyhow::Result<Vec<String>> {
    let request = ListMembershipsRequest {
        organisation_id: access.organisation_id.clone(),
        user_id: access.user_id.clone(),
        show_applications: true,
        ..Default::default()
    };
    let mut client = MembershipServiceClient::new(session.organisation().await?);
    let members = client.list_memberships(request).await?.into_inner().memberships;
    let held = members
        .into_iter()
        .flat_map(|it| it.applications)
        .find(|it| it.id == access.application_id);
    Ok(held.unwrap_or_default().roles_applying_below)
}

fn print(access: Vec<ApplicationAccess>, output: Output, out: Out<'_>) -> anyhow::Result<()> {
    if output == Output::Json {
        return Ok(json_list(out, &access)?);
    }
    let mut table =
        Table::new(["USER", "EMAIL", "NAME", "ROLES", "SINCE", "STATE", "ORGANISATION"]);
    for it in &access {
        let state = match it.state() {
            ApplicationAccessState::Invited => "invited",
            ApplicationAccessState::Expired => "expired",
            ApplicationAccessState::Granted | ApplicationAccessState::Unspecified => "granted",
        };
        table.row([
            &it.user_id,
            &it.email,
            &it.display_name,
            &it.roles.join(" "),
            &format_time(it.created_at),
            state,
            &it.organisation_id,
        ]);
    }
    Ok(table.print(out)?)
}
