//! `usher invitations`: invites people, one by one or from a file, and manages their invitations.

mod create;
mod import;
mod key;
mod list;
mod print;
mod take_over;

use api::organisation::v1::{
    BatchCheckPermissionsRequest, CheckPermissionRequest, CorrectInvitationEmailRequest,
    GetInvitationRequest, ReissueInvitationRequest, ResendInvitationRequest,
    RevokeInvitationRequest, invitation_service_client::InvitationServiceClient,
    permission_service_client::PermissionServiceClient,
};
use clap::{Args, Subcommand, ValueEnum};
use kernel::Permission;

use self::key::InvitationKey;
use super::{
    Options,
    attributes::AttributeChanges,
    output::Out,
    paging::Limit,
    refusal::{response, to_error},
    session::Session,
};

#[derive(Subcommand, Debug)]
pub enum InvitationsCommand {
    /// Invite all people in a CSV or .xlsx file, and show the outcome of each row.
    ///
    /// The file can come from a spreadsheet or from another system. Titles, footers and empty rows are skipped.
    ///
    /// A header row names the columns. Only `email` is required. The others are `first_name`, `middle_name`,
    /// `last_name_prefix`, `last_name`, `second_last_name`, `display_name`, `role`, `institution`, `phone`, `locale`,
    /// `application_id`, `application_roles`, `personal_message`, `source_id`, `callback_url`,
    /// `membership_valid_from`, `membership_expires_at` and
    /// `life_hours`. Common names for them in other languages work too, such as `Vorname`. With
    /// `--column organisation=HEADER`, each row can name a sub-organisation by its ID, `external_id` or name.
    /// `--column attributes.KEY=HEADER` reads a column as an attribute.
    ///
    /// Separate multiple roles with commas. Without a role, the organisation's default role applies. Times look like
    /// 2026-01-31 or 2026-01-31T12:00:00Z. `life_hours` is the lifetime of the link, from 1 to 2160 hours. A day without
    /// a time is in the time zone of the row's organisation.
    ///
    /// The command first prints how many people get each role. Invalid rows are refused, and the others are still
    /// invited.
    ///
    /// The import is idempotent. A row is `exists` if the person is already invited with these roles, or is a member
    /// who has them. It is `differs` if the person already has a different invitation. The command exits with 1 if a
    /// row was refused or differs.
    Import(import::ImportArguments),
    /// Invite one person.
    Create(Box<Invitee>),
    /// List the invitations of an organisation, oldest first.
    List {
        /// Organisation whose invitations are listed.
        #[arg(long, value_name = "NAME_OR_ID")]
        organisation: String,
        /// Include the invitations of all sub-organisations.
        #[arg(long)]
        recursive: bool,
        /// Only invitations in this state.
        #[arg(long, value_enum)]
        state: Option<State>,
        /// Only invitations whose invitee's name contains these words. A query with an `@` matches the start of the
        /// email address.
        #[arg(long, value_name = "TEXT", default_value = "")]
        query: String,
        /// Only invitations whose latest email is in this state.
        #[arg(long, value_enum)]
        delivery_state: Option<DeliveryState>,
        #[command(flatten)]
        limit: Limit,
    },
    /// Revoke a pending or expired invitation. Its link stops working.
    Revoke {
        #[command(flatten)]
        invitation: InvitationKey,
    },
    /// Revoke an invitation to a wrong address, and invite the correct one with the same offer.
    CorrectEmail {
        #[command(flatten)]
        invitation: InvitationKey,
        /// The correct email address.
        #[arg(value_name = "ADDRESS")]
        invitee: String,
    },
    /// Resend an invitation with a new link. The previous link stops working.
    #[command(visible_alias = "resend")]
    Reissue {
        #[command(flatten)]
        invitation: InvitationKey,
    },
    /// Become the inviter of the pending invitations whose inviter has lost their rights.
    ///
    /// Their links work again, and no email is sent. Those that offer more than default roles are only listed, because
    /// they could be for the inviter's private address. The command exits with 1 if some offer more than you may grant,
    /// or were sent by the inviter to themselves.
    TakeOver(take_over::TakeOver),
}

/// The state of an invitation.
#[derive(Clone, Copy, Debug, ValueEnum)]
pub enum State {
    Pending,
    Accepted,
    Declined,
    Revoked,
    Expired,
}

/// The state of the newest email about an invitation.
#[derive(Clone, Copy, Debug, ValueEnum)]
pub enum DeliveryState {
    /// The email is queued or being sent.
    Queued,
    /// The mail server accepted the email.
    Sent,
    /// The email could not be sent, and will not be retried.
    Failed,
    /// The email bounced after it was sent.
    Bounced,
    /// The email was not sent: its address is on the suppression list, or it is no longer needed.
    Suppressed,
}

/// The person to invite, and the offer.
#[derive(Args, Debug)]
pub struct Invitee {
    /// Organisation into which the person is invited.
    #[arg(long, value_name = "NAME_OR_ID")]
    organisation: String,
    /// Email address of the person.
    #[arg(value_name = "ADDRESS")]
    invitee: String,
    /// Role of the organisation, or else of the application. Repeatable. Without a role of the organisation, its
    /// default role is offered.
    #[arg(long)]
    role: Vec<String>,
    /// First name of the person.
    #[arg(long, default_value = "")]
    first_name: String,
    /// Last name of the person.
    #[arg(long, default_value = "")]
    last_name: String,
    /// Institution of the person, such as a school.
    #[arg(long, default_value = "")]
    institution: String,
    #[command(flatten)]
    attributes: AttributeChanges,
    /// Phone number with its country code, such as +442079460000. The person can correct it at enrolment.
    #[arg(long, default_value = "")]
    phone: String,
    /// Language of the email, such as `en`.
    #[arg(long, default_value = "")]
    locale: String,
    /// Application for which the person is invited. Without one, the organisation's default application is offered.
    #[arg(long, value_name = "NAME_OR_ID", default_value = "")]
    application: String,
    /// Leave out the organisation's default application.
    #[arg(long, conflicts_with = "application")]
    skip_default_application: bool,
    /// Role in that application, granted on acceptance. Repeatable. Without one, the invitation gives access only if
    /// the application is `open` or has `assign_on_invite`.
    #[arg(long, value_name = "KEY")]
    application_role: Vec<String>,
    /// Personal message in the email.
    #[arg(long, default_value = "")]
    message: String,
}

impl InvitationsCommand {
    pub(crate) async fn run(self, options: &Options, out: Out<'_>) -> anyhow::Result<()> {
        if let Self::Import(arguments) = self {
            return arguments.run(options, out).await;
        }
        let mut session = Session::of(options)?;
        let outcome = self.call(&mut session, options, out).await;
        session.sign_out().await;
        outcome
    }

    async fn call(
        self,
        session: &mut Session,
        options: &Options,
        out: Out<'_>,
    ) -> anyhow::Result<()> {
        let output = options.output;
        let mut client = InvitationServiceClient::new(session.organisation().await?);
        let found = match self {
            Self::Import(_) => return Ok(()),
            Self::List { organisation, recursive, state, query, delivery_state, limit } => {
                let filter =
                    list::Filter { organisation, recursive, state, query, delivery_state, limit };
                return list::list(session, filter, output, out).await;
            }
            Self::TakeOver(command) => return command.run(session, output, out).await,
            Self::Create(invitee) => create::create(session, *invitee).await?,
            Self::Revoke { invitation } => {
                let id = invitation.id(session).await?;
                let request = RevokeInvitationRequest { id, ..Default::default() };
                let answer = client.revoke_invitation(request).await.map_err(|it| to_error(&it))?;
                answer.into_inner().invitation
            }
            Self::CorrectEmail { invitation, invitee } => {
                let id = invitation.id(session).await?;
                let request =
                    CorrectInvitationEmailRequest { id, email: invitee, ..Default::default() };
                let answer = client.correct_invitation_email(request).await;
                answer.map_err(|it| to_error(&it))?.into_inner().invitation
            }
            Self::Reissue { invitation } => {
                let id = invitation.id(session).await?;
                if acts_as_help_desk(session, &id).await? {
                    let request = ResendInvitationRequest { id, ..Default::default() };
                    response(client.resend_invitation(request).await)?.invitation
                } else {
                    let request = ReissueInvitationRequest { id, ..Default::default() };
                    response(client.reissue_invitation(request).await)?.invitation
                }
            }
        };
        let invitation = found.unwrap_or_default();
        if invitation.gives_no_access {
            eprintln!(
                "warning: this invitation gives no access to the application. To give access, revoke it and invite \
                 the person with --application-role"
            );
        }
        print::one(invitation, output, out)
    }
}

/// Returns true if the caller may not become the inviter, but may resend in the inviter's name.
///
/// It asks instead of trying, because the audit log records a refused call.
async fn acts_as_help_desk(session: &mut Session, invitation: &str) -> anyhow::Result<bool> {
    let permissions = [Permission::UsersSupport, Permission::InvitationsCreate];
    let checks = permissions.map(|permission| CheckPermissionRequest {
        organisation_id: kernel::Uuid::nil().to_string(),
        permission: permission.as_str().to_owned(),
        ..Default::default()
    });
    let request = BatchCheckPermissionsRequest { checks: checks.into() };
    let mut client = PermissionServiceClient::new(session.organisation().await?);
    // After an error, the caller tries an ordinary resend, which reports what is wrong.
    let answer = client.batch_check_permissions(request).await;
    if !answer.is_ok_and(|it| it.into_inner().allowed == [true, false]) {
        return Ok(false);
    }
    let mut client = InvitationServiceClient::new(session.organisation().await?);
    let answer = client.get_invitation(GetInvitationRequest { id: invitation.to_owned() }).await;
    Ok(answer.ok().and_then(|it| it.into_inner().invitation).is_none_or(|it| !it.may_reissue))
}
