//! The commands of `usher users` that call the running identity service.

use api::identity::v1::{
    EraseInviteeRequest, EraseUserRequest, GetUserRequest, ListUsersRequest, ResumeUserRequest,
    SuspendUserRequest, UnlockUserRequest, User, UserStatus,
    user_service_client::UserServiceClient,
};
use clap::{Args, Subcommand};

use super::{
    Options, lookup,
    output::{Out, Output, Table, format_time, json_list, print_one, word},
    paging::Limit,
    refusal::response,
    session::Session,
};

#[derive(Subcommand, Debug)]
pub enum SupportCommand {
    /// Find accounts on the whole platform, oldest first.
    #[command(visible_alias = "list")]
    Find {
        /// A complete email address, or words of the name. Without it, all accounts match.
        query: Option<String>,
        /// Only accounts in this state.
        #[arg(long, value_parser = ["invited", "active", "suspended"])]
        state: Option<String>,
        #[command(flatten)]
        limit: Limit,
        #[command(flatten)]
        options: Options,
    },
    /// Suspend an account, and sign the person out everywhere.
    Suspend(UserKey),
    /// Resume a suspended account.
    ///
    /// The command exits with 1 if the account stays suspended, because its directory has deactivated it.
    Resume(UserKey),
    /// Lift the lockouts of an account, after wrong passwords or MFA codes.
    Unlock(UserKey),
    /// Erase a person's account and data in all organisations.
    ///
    /// An address erases a person who was only invited. An account that was used needs its ID.
    Erase {
        /// Confirm the erasure, which cannot be undone.
        #[arg(long)]
        yes: bool,
        #[command(flatten)]
        user: UserKey,
    },
}

/// Names one account.
#[derive(Args, Debug)]
pub struct UserKey {
    /// Email address or ID of the person.
    #[arg(value_name = "ADDRESS")]
    person: String,
    #[command(flatten)]
    options: Options,
}

impl SupportCommand {
    pub(crate) async fn run(&self, out: Out<'_>) -> anyhow::Result<()> {
        let options = match self {
            Self::Find { options, .. } => options,
            Self::Suspend(user)
            | Self::Resume(user)
            | Self::Unlock(user)
            | Self::Erase { user, .. } => &user.options,
        };
        let mut session = Session::of(options)?;
        let outcome = self.call(&mut session, options.output, out).await;
        session.sign_out().await;
        outcome
    }

    async fn call(
        &self,
        session: &mut Session,
        output: Output,
        out: Out<'_>,
    ) -> anyhow::Result<()> {
        let mut client = UserServiceClient::new(session.identity().await?);
        let user = match self {
            Self::Find { query, state, limit, options: _ } => {
                let state = state.as_deref().unwrap_or_default().to_uppercase();
                let status = UserStatus::from_str_name(&format!("USER_STATUS_{state}"));
                let found = limit.read(async |page_size, page_token| {
                    let request = ListUsersRequest {
                        query: query.clone().unwrap_or_default(),
                        status: status.unwrap_or_default().into(),
                        page_size,
                        page_token,
                        ..Default::default()
                    };
                    let mut client = UserServiceClient::new(session.identity().await?);
                    let page = response(client.list_users(request).await)?;
                    Ok((page.users, page.next_page_token))
                });
                return found.await?.print(print, output, out);
            }
            Self::Suspend(user) => {
                let id = user.id(session).await?;
                response(client.suspend_user(SuspendUserRequest { id }).await)?.user
            }
            Self::Resume(user) => {
                let id = user.id(session).await?;
                let user = response(client.resume_user(ResumeUserRequest { id }).await)?.user;
                anyhow::ensure!(
                    user.as_ref().is_none_or(|it| it.status() != UserStatus::Suspended),
                    "the account stays suspended until its directory reactivates it"
                );
                user
            }
            Self::Erase { yes, user } => {
                anyhow::ensure!(*yes, "an erasure cannot be undone; add --yes to confirm it");
                let text = if let Some(email) = lookup::address(&user.person)? {
                    response(client.erase_invitee(EraseInviteeRequest { email }).await)?;
                    "Any data under this address is erased. An unknown address is no error, so check its spelling."
                } else {
                    let request =
                        EraseUserRequest { id: user.person.clone(), ..Default::default() };
                    response(client.erase_user(request).await)?;
                    "The person is erased."
                };
                let text = if output == Output::Json { "{}" } else { text };
                return Ok(writeln!(out, "{text}")?);
            }
            Self::Unlock(user) => {
                let id = user.id(session).await?;
                response(client.unlock_user(UnlockUserRequest { id: id.clone() }).await)?;
                response(client.get_user(GetUserRequest { id, ..Default::default() }).await)?.user
            }
        };
        print_one(user.unwrap_or_default(), print, output, out)
    }
}

impl UserKey {
    /// Asks only the identity service, so that an account can be suspended with the scope `users.suspend` alone.
    async fn id(&self, session: &mut Session) -> anyhow::Result<String> {
        let Some(query) = lookup::address(&self.person)? else { return Ok(self.person.clone()) };
        let mut client = UserServiceClient::new(session.identity().await?);
        let request = ListUsersRequest { query, ..Default::default() };
        let found = response(client.list_users(request).await)?.users.into_iter();
        lookup::only("account", &self.person, found.map(|it| (it.id, it.display_name)).collect())
    }
}

fn print(found: Vec<User>, output: Output, out: Out<'_>) -> anyhow::Result<()> {
    if output == Output::Json {
        return Ok(json_list(out, &found)?);
    }
    let mut table = Table::new(["ID", "EMAIL", "NAME", "STATE", "LAST SIGN-IN"]);
    for it in &found {
        let state = word(it.status().as_str_name(), "USER_STATUS_");
        table.row([&it.id, &it.email, &it.display_name, &state, &format_time(it.last_sign_in_at)]);
    }
    Ok(table.print(out)?)
}
