//! `usher members`: lists the members of an organisation, and changes their memberships.

mod remove;

use api::organisation::v1::{
    CreateMembershipRequest, GetOrganisationRequest, ListMembershipsRequest, Membership,
    MembershipState, MoveMembershipRequest, RequestMemberFactorResetRequest,
    ResumeMembershipRequest, SuspendMembershipRequest, UpdateMembershipRequest,
    membership_service_client::MembershipServiceClient,
    organisation_service_client::OrganisationServiceClient,
};
use clap::{Args, Subcommand};
use kernel::Time;
use prost_types::FieldMask;

use super::{
    Options, UsageError,
    attributes::AttributeChanges,
    lookup,
    output::{Out, Output, Table, format_time, json_list, print_one, word},
    paging::Limit,
    refusal::response,
    session::Session,
};

#[derive(Subcommand, Debug)]
pub enum MembersCommand {
    /// List members and invited people, by name. A person has one row for each organisation.
    List(Filter),
    /// Add a person who already belongs to the same root, without an invitation.
    Add {
        #[command(flatten)]
        member: Member,
        #[command(flatten)]
        terms: Terms,
    },
    /// Change a member's roles, dates or attributes. Those that you omit are left unchanged.
    Update {
        #[command(flatten)]
        member: Member,
        #[command(flatten)]
        terms: Terms,
        /// Make the membership permanent.
        #[arg(long, conflicts_with = "expires_at")]
        no_expiry: bool,
    },
    /// Suspend a membership. It grants nothing until it is resumed.
    Suspend(Member),
    /// Resume a suspended membership.
    Resume(Member),
    /// Move a member to another organisation. It is checked as an addition and a removal.
    Move {
        #[command(flatten)]
        member: Member,
        /// Organisation to which the member moves.
        #[arg(long, value_name = "NAME_OR_ID")]
        to: String,
    },
    /// Remove a member, and show where else they stay one. Their account is kept.
    ///
    /// With --recursive, the command exits with 1 if a membership in a sub-organisation could not be removed.
    Remove {
        #[command(flatten)]
        member: Member,
        /// Also remove the person from all sub-organisations.
        #[arg(long)]
        recursive: bool,
    },
    /// Undo a removal within a day.
    Restore(Member),
    /// Ask the platform to reset the MFA of a member who has lost their phone or passkey.
    ///
    /// Its administrators get an email, and can agree within seven days. The member then has 24 hours to object.
    RequestFactorReset(Member),
}

/// Selects memberships.
#[derive(Args, Debug)]
pub struct Filter {
    /// Organisation whose members are listed. Without it, --query searches wherever you may read the members.
    #[arg(long, value_name = "NAME_OR_ID", required_unless_present = "query")]
    organisation: Option<String>,
    /// Include the members of all sub-organisations.
    #[arg(long)]
    recursive: bool,
    /// Only people whose name contains these words. A query with an `@` matches the start of the email address.
    #[arg(long, value_name = "TEXT")]
    query: Option<String>,
    /// Only memberships in this state.
    #[arg(long, value_parser = ["active", "suspended", "not_yet_valid", "invited"])]
    state: Option<String>,
    /// Only people with this role.
    #[arg(long, value_name = "KEY", requires = "organisation")]
    role: Option<String>,
    #[command(flatten)]
    limit: Limit,
}

/// A person in an organisation.
#[derive(Args, Debug)]
pub struct Member {
    /// Email address or ID of the person.
    #[arg(value_name = "ADDRESS")]
    person: String,
    /// Organisation of the membership.
    #[arg(long, value_name = "NAME_OR_ID")]
    organisation: String,
}

/// The roles, dates and attributes of a membership.
#[derive(Args, Debug)]
pub struct Terms {
    /// Role of the member. Repeatable, and replaces all their roles. A new member defaults to the default role.
    #[arg(long, value_name = "KEY")]
    role: Vec<String>,
    /// Start of the membership, such as 2026-09-01T00:00:00+01:00.
    #[arg(long, value_name = "TIME")]
    valid_from: Option<Time>,
    /// End of the membership.
    #[arg(long, value_name = "TIME")]
    expires_at: Option<Time>,
    #[command(flatten)]
    attributes: AttributeChanges,
}

impl MembersCommand {
    pub(crate) async fn run(self, options: &Options, out: Out<'_>) -> anyhow::Result<()> {
        let mut session = Session::of(options)?;
        let outcome = self.call(&mut session, options.output, out).await;
        session.sign_out().await;
        outcome
    }

    async fn call(self, session: &mut Session, output: Output, out: Out<'_>) -> anyhow::Result<()> {
        let mut client = MembershipServiceClient::new(session.organisation().await?);
        let request_id = String::new();
        let mut former_organisation = None;
        let membership = match self {
            Self::List(filter) => return filter.list(session, output, out).await,
            Self::Add { member, terms } => {
                let (organisation_id, user_id) = member.ids(session).await?;
                let request = CreateMembershipRequest {
                    organisation_id,
                    user_id,
                    roles: terms.role,
                    valid_from: terms.valid_from.map(api::timestamp),
                    expires_at: terms.expires_at.map(api::timestamp),
                    attributes: terms.attributes.into_map(),
                    ..Default::default()
                };
                response(client.create_membership(request).await)?.membership
            }
            Self::Update { member, terms, no_expiry } => {
                let update_mask = Some(terms.update_mask(no_expiry)?);
                let (organisation_id, user_id) = member.ids(session).await?;
                let membership = Some(Membership {
                    organisation_id,
                    user_id,
                    roles: terms.role,
                    valid_from: terms.valid_from.map(api::timestamp),
                    expires_at: terms.expires_at.map(api::timestamp),
                    attributes: terms.attributes.into_map(),
                    ..Default::default()
                });
                let request = UpdateMembershipRequest { membership, update_mask, request_id };
                response(client.update_membership(request).await)?.membership
            }
            Self::Suspend(member) => {
                let (organisation_id, user_id) = member.ids(session).await?;
                let request = SuspendMembershipRequest { organisation_id, user_id, request_id };
                response(client.suspend_membership(request).await)?.membership
            }
            Self::Resume(member) => {
                let (organisation_id, user_id) = member.ids(session).await?;
                let request = ResumeMembershipRequest { organisation_id, user_id, request_id };
                response(client.resume_membership(request).await)?.membership
            }
            Self::Move { member, to } => {
                let (organisation_id, user_id) = member.ids(session).await?;
                let new_organisation_id = lookup::organisation(session, &to).await?;
                former_organisation = Some(organisation_id.clone());
                let request = MoveMembershipRequest {
                    organisation_id,
                    user_id,
                    new_organisation_id,
                    request_id,
                };
                let answer = client.move_membership(request.clone()).await;
                if answer.as_ref().is_err_and(|it| it.code() == tonic::Code::NotFound) {
                    let commands = remove::revoke_commands(
                        session,
                        &member,
                        request.organisation_id,
                        &request.user_id,
                        false,
                    )
                    .await?;
                    anyhow::ensure!(
                        commands.is_empty(),
                        "the person is only invited. Invite them to the other organisation with \
                         `usher invitations create`, then run:\n  {}",
                        commands.join("\n  ")
                    );
                }
                response(answer)?.membership
            }
            Self::Remove { member, recursive } => {
                return remove::remove(session, &member, recursive, output, out).await;
            }
            Self::Restore(member) => remove::restore(session, &member).await?,
            Self::RequestFactorReset(member) => {
                let (organisation_id, user_id) = member.ids(session).await?;
                let request =
                    RequestMemberFactorResetRequest { organisation_id, user_id, request_id };
                response(client.request_member_factor_reset(request).await)?;
                let text = if output == Output::Json { "{}" } else { "The reset is requested." };
                return Ok(writeln!(out, "{text}")?);
            }
        };
        let mut membership = membership.unwrap_or_default();
        name_organisation(session, std::slice::from_mut(&mut membership), output).await;
        print_one(membership.clone(), print, output, out)?;
        let organisation_id = former_organisation.unwrap_or(membership.organisation_id);
        remove::warn_of_invitations(session, organisation_id, membership.user_id).await;
        Ok(())
    }
}

impl Filter {
    async fn list(self, session: &mut Session, output: Output, out: Out<'_>) -> anyhow::Result<()> {
        let state = format!("MEMBERSHIP_STATE_{}", self.state.unwrap_or_default().to_uppercase());
        let organisation = self.organisation.unwrap_or_default();
        let filter = ListMembershipsRequest {
            organisation_id: lookup::organisation(session, &organisation).await?,
            recursive: self.recursive,
            query: self.query.unwrap_or_default(),
            state: MembershipState::from_str_name(&state).unwrap_or_default().into(),
            role: self.role.unwrap_or_default(),
            order_by: "display_name".to_owned(),
            ..Default::default()
        };
        let found = self.limit.read(async |page_size, page_token| {
            let request = ListMembershipsRequest { page_size, page_token, ..filter.clone() };
            let mut client = MembershipServiceClient::new(session.organisation().await?);
            let mut page = response(client.list_memberships(request).await)?;
            name_organisation(session, &mut page.memberships, output).await;
            Ok((page.memberships, page.next_page_token))
        });
        found.await?.print(print, output, out)
    }
}

impl Member {
    /// Returns the IDs of the organisation and of the person.
    async fn ids(&self, session: &mut Session) -> anyhow::Result<(String, String)> {
        let organisation_id = lookup::organisation(session, &self.organisation).await?;
        Ok((organisation_id, lookup::person(session, &self.person).await?))
    }
}

impl Terms {
    fn update_mask(&self, no_expiry: bool) -> Result<FieldMask, UsageError> {
        let mut paths = Vec::new();
        paths.extend((!self.role.is_empty()).then(|| "roles".to_owned()));
        paths.extend(self.valid_from.is_some().then(|| "valid_from".to_owned()));
        paths.extend((no_expiry || self.expires_at.is_some()).then(|| "expires_at".to_owned()));
        paths.extend(self.attributes.path());
        if paths.is_empty() {
            return Err(UsageError::new("name at least one change, such as --role"));
        }
        Ok(FieldMask { paths })
    }
}

/// Adds the name that answers about a single organisation omit. If it cannot be read, the table shows the ID.
async fn name_organisation(session: &mut Session, members: &mut [Membership], output: Output) {
    let unnamed = members.iter().find(|it| it.organisation_display_name.is_empty());
    let Some(unnamed) = unnamed.filter(|_| output == Output::Table) else { return };
    let request = GetOrganisationRequest { id: unnamed.organisation_id.clone() };
    let Ok(connection) = session.organisation().await else { return };
    let answer = OrganisationServiceClient::new(connection).get_organisation(request).await;
    let Some(found) = answer.ok().and_then(|it| it.into_inner().organisation) else { return };
    for member in members.iter_mut().filter(|it| it.organisation_id == found.id) {
        member.organisation_display_name.clone_from(&found.display_name);
    }
}

fn print(found: Vec<Membership>, output: Output, out: Out<'_>) -> anyhow::Result<()> {
    if output == Output::Json {
        return Ok(json_list(out, &found)?);
    }
    let mut table = Table::new(["MEMBER", "NAME", "ROLES", "STATE", "EXPIRES", "ORGANISATION"]);
    for it in &found {
        // A service account has no address.
        let member = if it.email.is_empty() { &it.user_id } else { &it.email };
        let roles = it.roles.join(" ");
        let state = word(it.state().as_str_name(), "MEMBERSHIP_STATE_");
        let name = &it.organisation_display_name;
        let place = if name.is_empty() { &it.organisation_id } else { name };
        table.row([member, &it.display_name, &roles, &state, &format_time(it.expires_at), place]);
    }
    Ok(table.print(out)?)
}
