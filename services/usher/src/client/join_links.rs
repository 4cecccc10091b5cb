//! `usher join-links`: the links with which people ask for their own invitations.

use api::{
    Reason,
    organisation::v1::{
        CreateJoinLinkRequest, JoinLink, ListJoinLinksRequest, RevokeJoinLinkRequest,
        join_link_service_client::JoinLinkServiceClient,
    },
};
use clap::{Args, Subcommand};

use super::{
    Options, lookup,
    output::{Out, Output, Table, format_time, json_list, print_one, word},
    paging::{Limit, Listing},
    refusal::response,
    session::Session,
};

#[derive(Subcommand, Debug)]
pub enum JoinLinksCommand {
    /// Create a link, and print it. Each visitor types an email address, and gets an invitation in your name.
    Create(NewJoinLink),
    /// List the links of an organisation with their uses, newest first.
    List {
        /// Organisation whose links are listed.
        #[arg(long, value_name = "NAME_OR_ID")]
        organisation: String,
        #[command(flatten)]
        limit: Limit,
    },
    /// End a link for good, with its invitations that are pending or wait for approval.
    Revoke {
        /// ID of the link.
        id: String,
        /// Keep those invitations, so that they can still be accepted and approved.
        #[arg(long)]
        keep_invitations: bool,
        // Serves 0.6: scripts that follow its manual pass this option, which has no effect.
        #[arg(long, hide = true, conflicts_with = "keep_invitations")]
        revoke_invitations: bool,
    },
}

/// The offer of a new link, and its limits.
#[derive(Args, Debug)]
pub struct NewJoinLink {
    /// Organisation that people join.
    #[arg(long, value_name = "NAME_OR_ID")]
    organisation: String,
    /// Email domain that can use the link. Repeatable. Required unless the organisation has allowed domains, or
    /// requires approval.
    #[arg(long = "domain", value_name = "DOMAIN")]
    domains: Vec<String>,
    /// Role of the organisation, or else of the application. Repeatable. Without a role of the organisation, its
    /// default role is offered.
    #[arg(long = "role", value_name = "KEY")]
    roles: Vec<String>,
    /// Application for which people are invited.
    #[arg(long, value_name = "NAME_OR_ID", default_value = "")]
    application: String,
    /// Role in that application. Repeatable. Without one, the link gives access only if the application is `open` or
    /// has `assign_on_invite`.
    #[arg(long = "application-role", value_name = "KEY")]
    application_roles: Vec<String>,
    /// Number of people who can join, at most 500. The default is 50.
    #[arg(long, value_name = "NUMBER", value_parser = clap::value_parser!(i32).range(1..=500))]
    max_uses: Option<i32>,
    /// Lifetime of the link, from 1h to 90d. The default is 7d.
    #[arg(long, value_name = "SPAN", value_parser = parse_life)]
    life: Option<prost_types::Duration>,
}

impl JoinLinksCommand {
    pub(crate) async fn run(self, options: &Options, out: Out<'_>) -> anyhow::Result<()> {
        let mut session = Session::of(options)?;
        let outcome = self.call(&mut session, options.output, out).await;
        session.sign_out().await;
        outcome
    }

    async fn call(self, session: &mut Session, output: Output, out: Out<'_>) -> anyhow::Result<()> {
        let link = match self {
            Self::List { organisation, limit } => {
                return list(session, &organisation, limit).await?.print(print, output, out);
            }
            Self::Create(new) => create(session, new).await?,
            Self::Revoke { id, keep_invitations, revoke_invitations: _ } => {
                let revoke_invitations = Some(!keep_invitations);
                let request =
                    RevokeJoinLinkRequest { id, revoke_invitations, ..Default::default() };
                let mut client = JoinLinkServiceClient::new(session.organisation().await?);
                response(client.revoke_join_link(request).await)?.join_link.unwrap_or_default()
            }
        };
        print_one(link, print, output, out)
    }
}

async fn create(session: &mut Session, new: NewJoinLink) -> anyhow::Result<JoinLink> {
    let organisation_id = lookup::organisation(session, &new.organisation).await?;
    let request = CreateJoinLinkRequest {
        application_id: lookup::application(session, &new.application, &organisation_id).await?,
        organisation_id,
        roles: new.roles,
        application_roles: new.application_roles,
        allowed_domains: new.domains,
        max_uses: new.max_uses.unwrap_or_default(),
        life: new.life,
        request_id: String::new(),
    };
    let mut client = JoinLinkServiceClient::new(session.organisation().await?);
    let link = response(client.create_join_link(request).await)?.join_link.unwrap_or_default();
    if link.gives_no_access {
        eprintln!(
            "warning: this link gives no access to the application. To give access, revoke it and create one with \
             --application-role"
        );
    }
    Ok(link)
}

async fn list(
    session: &mut Session,
    organisation: &str,
    limit: Limit,
) -> anyhow::Result<Listing<JoinLink>> {
    let organisation_id = lookup::organisation(session, organisation).await?;
    limit
        .read(async |page_size, page_token| {
            let organisation_id = organisation_id.clone();
            let request = ListJoinLinksRequest { organisation_id, page_size, page_token };
            let mut client = JoinLinkServiceClient::new(session.organisation().await?);
            let page = response(client.list_join_links(request).await)?;
            Ok((page.join_links, page.next_page_token))
        })
        .await
}

fn print(links: Vec<JoinLink>, output: Output, out: Out<'_>) -> anyhow::Result<()> {
    if output == Output::Json {
        return Ok(json_list(out, &links)?);
    }
    let mut table = Table::new([
        "ID",
        "STATE",
        "DOMAINS",
        "APPLICATION",
        "ACCEPTED",
        "PENDING",
        "EXPIRES",
        "URL",
    ]);
    for link in &links {
        let state = match link.obstacle.as_str() {
            "" => word(link.state().as_str_name(), "JOIN_LINK_STATE_"),
            obstacle if Reason::named(obstacle) == Reason::JoinLinkFull => "full".to_owned(),
            obstacle => format!("on hold: {obstacle}"),
        };
        let accepted = format!("{} of {}", link.accepted_count, link.max_uses);
        let pending = match link.reserved_count {
            0 => link.pending_count.to_string(),
            reserved => format!("{} ({reserved} reserved)", link.pending_count),
        };
        table.row([
            &link.id,
            &state,
            &link.allowed_domains.join(" "),
            &link.application_display_name,
            &accepted,
            &pending,
            &format_time(link.expires_at),
            &link.url,
        ]);
    }
    Ok(table.print(out)?)
}

fn parse_life(text: &str) -> Result<prost_types::Duration, &'static str> {
    let life = kernel::parse_duration(text).ok_or("expected a duration such as 12h or 7d")?;
    Ok(prost_types::Duration { seconds: life.num_seconds(), nanos: 0 })
}
