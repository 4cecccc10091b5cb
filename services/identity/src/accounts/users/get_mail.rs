mod factor_resets;
mod proposals;
mod ways_in;

use api::identity::v1::{
    AccountMail, ChallengeState, GetAccountMailRequest, GetAccountMailResponse,
};
use kernel::{Fields, Malformed, Time, Uuid, in_language, parse_id};
use sea_orm::EntityTrait as _;
use service::Caller;

use super::{code_host, organisation_path, removal::unused_accounts};
use crate::{
    Identity,
    entity::{
        session,
        ticket::{self, Purpose},
        user::{self, Status},
    },
    error::Error,
    foundation::{
        appearance::appearance,
        email_addresses::is_placeholder,
        links::{
            self,
            codes::{code_of, is_phone},
        },
    },
};

/// Returns the contents of an email about an account: recipient, template and variables.
///
/// No email is needed any more if its link no longer works, or if the account cannot sign in. Needs the scope
/// `accounts.mail`, because the link is secret.
pub(crate) async fn get_mail(
    identity: &Identity,
    caller: &Caller,
    request: GetAccountMailRequest,
) -> Result<GetAccountMailResponse, Error> {
    let mail = request.mail();
    let GetAccountMailRequest { mail: _, subject_id } = request;
    caller.require_scope("accounts.mail").map_err(Error::ScopeMissing)?;
    let subject = Fields::only("subject_id", parse_id(&subject_id))?;
    let contents = match mail {
        AccountMail::PasswordReset => ways_in::password_reset(identity, subject).await?,
        AccountMail::PasswordChanged => password_changed(identity, subject).await?,
        AccountMail::NewDevice => new_device(identity, subject).await?,
        AccountMail::EmailConfirmation => email_confirmation(identity, subject).await?,
        AccountMail::EmailChanged => ways_in::email_changed(identity, subject).await?,
        AccountMail::EmailReplaced => ways_in::email_replaced(identity, subject).await?,
        AccountMail::EmailReclaimed => email_reclaimed(identity, subject).await?,
        AccountMail::EmailDisputed => email_disputed(identity, subject).await?,
        AccountMail::VerificationCode => verification_code(identity, subject).await?,
        AccountMail::Registration => registration(identity, subject).await?,
        AccountMail::SignUp => sign_up(identity, subject).await?,
        AccountMail::RegistrationExpired => registration_expired(identity, subject).await?,
        AccountMail::SignInCode => sign_in_code(identity, subject).await?,
        AccountMail::FactorsChanged => factor_notice(identity, subject, "factors-changed").await?,
        AccountMail::CodeLockout => factor_notice(identity, subject, "code-lockout").await?,
        AccountMail::FactorReset => factor_resets::contents(identity, subject).await?,
        AccountMail::DirectoryJoined => directory_joined(identity, subject).await?,
        AccountMail::NameProposed => proposals::contents(identity, subject).await?,
        AccountMail::Unspecified => {
            return Err(Fields::rejected("mail", Malformed("a kind of email")).into());
        }
    };
    let superseded = GetAccountMailResponse { superseded: true, ..Default::default() };
    let contents = contents.filter(|it| !is_placeholder(&it.recipient_email));
    let mut contents = contents.unwrap_or(superseded);
    if contents.variables.contains_key("link") && identity.wrong_keys.contains(crate::state::NAME) {
        return Err(Error::SecretKeyWrong);
    }
    if !contents.recipient_phone.is_empty() {
        contents.code_host = code_host::find(identity, &contents.application_id).await;
    }
    Ok(contents)
}

type Contents = Result<Option<GetAccountMailResponse>, Error>;

async fn email_confirmation(identity: &Identity, id: Uuid) -> Contents {
    let Some((link, user)) = of_account(identity, id).await? else { return Ok(None) };
    let variables = link_variables(identity, &link, "confirm-address");
    let contents = to_address(link, user, "address-confirmation", variables);
    // The address is not confirmed yet, and may be a stranger's.
    Ok(Some(GetAccountMailResponse { account_email: String::new(), ..contents }))
}

/// The email goes to the present address, which can object.
async fn email_reclaimed(identity: &Identity, id: Uuid) -> Contents {
    let Some((link, user)) = of_account(identity, id).await? else { return Ok(None) };
    if !user.is_disputed() || user.email != link.address {
        return Ok(None);
    }
    let mut variables = link_variables(identity, &link, "undo-address");
    variables.push(("other_address", user.former_email.clone()));
    Ok(Some(to_own_address(link, user, "address-reclaimed", variables)))
}

/// The email goes to one of the two addresses, and says how the dispute stands now.
async fn email_disputed(identity: &Identity, id: Uuid) -> Contents {
    let found = ticket::Entity::find_by_id(id).one(identity.database.read()).await?;
    let Some(told) = found else { return Ok(None) };
    let Some(user) = active_user(identity, told.user_id).await? else { return Ok(None) };
    let variables = match user.is_disputed() {
        true if told.address == user.email => vec![("other_address", user.former_email.clone())],
        true => vec![("other_address", user.email.clone())],
        // It has got the account, and a password reset link.
        false if told.address == user.email => return Ok(None),
        false => {
            vec![("other_address", user.email.clone()), ("settled_at", stamp(told.created_at))]
        }
    };
    Ok(Some(to_own_address(told, user, "address-disputed", variables)))
}

async fn password_changed(identity: &Identity, id: Uuid) -> Contents {
    let Some(user) = active_user(identity, Some(id)).await? else { return Ok(None) };
    let Some(changed_at) = user.password_changed_at else { return Ok(None) };
    let variables = vec![
        ("changed_at", stamp(changed_at)),
        ("link", page_link(identity, "forgotten-password", &user)),
    ];
    Ok(Some(to_user(user, "password-changed", variables)))
}

async fn new_device(identity: &Identity, id: Uuid) -> Contents {
    let found = session::Entity::find_by_id(id).one(identity.database.read()).await?;
    let Some(session) = found else { return Ok(None) };
    let Some(user) = active_user(identity, Some(session.user_id)).await? else { return Ok(None) };
    let variables = vec![
        ("device", session.device_name),
        ("signed_in_at", stamp(session.created_at)),
        ("link", page_link(identity, "account", &user)),
    ];
    Ok(Some(to_user(user, "new-device", variables)))
}

async fn directory_joined(identity: &Identity, id: Uuid) -> Contents {
    let Some(user) = active_user(identity, Some(id)).await? else { return Ok(None) };
    let variables = vec![
        ("changed_at", stamp(user.updated_at)),
        ("link", page_link(identity, "account", &user)),
    ];
    Ok(Some(to_user(user, "directory-joined", variables)))
}

async fn verification_code(identity: &Identity, id: Uuid) -> Contents {
    let Some(code) = pending(identity, id).await? else { return Ok(None) };
    let variables =
        vec![("code", code_of(identity, code.id)), ("expires_at", stamp(code.expires_at))];
    of_application(identity, code, "verification-code", variables).await
}

/// The user may not have enrolled yet, and the code may go to a phone.
async fn sign_in_code(identity: &Identity, id: Uuid) -> Contents {
    let Some(code) = pending(identity, id).await? else { return Ok(None) };
    let user = user::Entity::find_by_id(code.user_id.unwrap_or_default())
        .one(identity.database.read())
        .await?;
    let Some(user) = user else { return Ok(None) };
    let mut variables =
        vec![("code", code_of(identity, code.id)), ("expires_at", stamp(code.expires_at))];
    if user.is_email_unverified && code.address == user.email {
        variables.push(("confirms_address", "yes".to_owned()));
    }
    let mut contents = to_address(code, user, "sign-in-code", variables);
    if is_phone(&contents.recipient_email) {
        contents.recipient_phone = std::mem::take(&mut contents.recipient_email);
    }
    Ok(Some(contents))
}

/// A new password ends the notice like every ticket, but its email must still go out.
async fn factor_notice(identity: &Identity, id: Uuid, template: &str) -> Contents {
    let found = ticket::Entity::find_by_id(id).one(identity.database.read()).await?;
    let Some(notice) = found else { return Ok(None) };
    let Some(user) = active_user(identity, notice.user_id).await? else { return Ok(None) };
    let variables = vec![
        ("changed_at", stamp(notice.created_at)),
        ("link", page_link(identity, "account", &user)),
    ];
    let flag = notice.state.clone();
    let factor_name = notice.display_name.clone();
    let mut contents = to_address(notice, user, template, variables);
    if !flag.is_empty() {
        contents
            .variables
            .extend([(flag, "yes".to_owned()), ("factor_name".to_owned(), factor_name)]);
    }
    Ok(Some(contents))
}

async fn registration(identity: &Identity, id: Uuid) -> Contents {
    let Some(link) = pending(identity, id).await? else { return Ok(None) };
    let variables = link_variables(identity, &link, "registrations");
    of_application(identity, link, "anonymous-registration", variables).await
}

/// A person who has an account gets no link that creates one.
async fn sign_up(identity: &Identity, id: Uuid) -> Contents {
    let Some(link) = pending(identity, id).await? else { return Ok(None) };
    if link.user_id.is_none() {
        let variables = link_variables(identity, &link, "new-account");
        return of_application(identity, link, "account-creation", variables).await;
    }
    let page = in_language(format!("{}/forgotten-password", identity.public_url), &link.locale);
    of_application(identity, link, "account-exists", vec![("link", page)]).await
}

/// The organisation service says again that the account is unused, because the person may have been invited
/// since.
async fn registration_expired(identity: &Identity, id: Uuid) -> Contents {
    let found = user::Entity::find_by_id(id).one(identity.database.read()).await?;
    let Some(user) = found.filter(|user| user.expiry_mailed_at.is_some()) else { return Ok(None) };
    let mut unused = unused_accounts::find_unused(identity, [id]).await?;
    let Some(unused) = unused.remove(&id) else { return Ok(None) };
    let organisation = match unused.organisation_display_name {
        name if name.is_empty() => appearance(identity, "").await.platform_name,
        name => name,
    };
    let organisation = if organisation.is_empty() { "Usher".to_owned() } else { organisation };
    let organisation_path = match parse_id(&unused.organisation_id) {
        Ok(organisation) => organisation_path(identity, organisation).await?.ids,
        Err(_) => Vec::new(),
    };
    let contents = to_user(user, "registration-expired", vec![("organisation_name", organisation)]);
    Ok(Some(GetAccountMailResponse { organisation_path, account_email: String::new(), ..contents }))
}

/// Returns a ticket that still works, with its active user.
async fn of_account(
    identity: &Identity,
    id: Uuid,
) -> Result<Option<(ticket::Model, user::Model)>, Error> {
    let Some(ticket) = pending(identity, id).await? else { return Ok(None) };
    let user = active_user(identity, ticket.user_id).await?;
    Ok(user.map(|user| (ticket, user)))
}

async fn pending(identity: &Identity, id: Uuid) -> Result<Option<ticket::Model>, Error> {
    let found = ticket::Entity::find_by_id(id).one(identity.database.read()).await?;
    let now = identity.clock.now();
    Ok(found.filter(|it| it.state_at(now) == ChallengeState::Pending))
}

async fn active_user(identity: &Identity, id: Option<Uuid>) -> Result<Option<user::Model>, Error> {
    let Some(id) = id else { return Ok(None) };
    let user = user::Entity::find_by_id(id).one(identity.database.read()).await?;
    Ok(user.filter(|user| user.status == Status::Active))
}

type Variables = Vec<(&'static str, String)>;

/// Returns the link of a ticket to a page of the gateway, and its expiry.
fn link_variables(identity: &Identity, link: &ticket::Model, page: &str) -> Variables {
    let token = links::link_token(identity, link.id);
    vec![
        ("link", format!("{}/{page}/{token}", identity.public_url)),
        ("expires_at", stamp(link.expires_at)),
    ]
}

/// Returns the link to a page of the gateway, in the language of the user's emails.
fn page_link(identity: &Identity, page: &str, user: &user::Model) -> String {
    in_language(format!("{}/{page}", identity.public_url), &user.locale)
}

fn stamp(time: Time) -> String {
    api::timestamp(time).to_string()
}

fn to_user(user: user::Model, template: &str, variables: Variables) -> GetAccountMailResponse {
    let variables = variables.into_iter().map(|(name, text)| (name.to_owned(), text));
    GetAccountMailResponse {
        user_id: user.id.to_string(),
        account_email: user.email.clone(),
        recipient_email: user.email,
        recipient_display_name: user.display_name,
        locale: user.locale,
        template: template.to_owned(),
        variables: variables.collect(),
        ..Default::default()
    }
}

/// Like [`to_user`], but to the address and in the language of a ticket.
fn to_address(
    ticket: ticket::Model,
    user: user::Model,
    template: &str,
    variables: Variables,
) -> GetAccountMailResponse {
    let locale = match ticket.locale {
        locale if locale.is_empty() => user.locale.clone(),
        locale => locale,
    };
    let recipient_email = ticket.address;
    GetAccountMailResponse { recipient_email, locale, ..to_user(user, template, variables) }
}

/// Like [`to_address`], for an address that the account has or had. Its reader knows the account by that address.
fn to_own_address(
    ticket: ticket::Model,
    user: user::Model,
    template: &str,
    variables: Variables,
) -> GetAccountMailResponse {
    let account_email = ticket.address.clone();
    GetAccountMailResponse { account_email, ..to_address(ticket, user, template, variables) }
}

/// Returns a message that an application has asked for, to a person who may have no account.
async fn of_application(
    identity: &Identity,
    ticket: ticket::Model,
    template: &str,
    mut variables: Variables,
) -> Contents {
    assert!(matches!(ticket.purpose, Purpose::Code | Purpose::Registration | Purpose::SignUp));
    let organisation_path = match ticket.organisation_id {
        Some(organisation) => organisation_path(identity, organisation).await?.ids,
        None => Vec::new(),
    };
    variables.push(("application_name", ticket.application_name));
    variables.push(("organisation_name", ticket.organisation_name));
    variables.retain(|(_, text)| !text.is_empty());
    let variables = variables.into_iter().map(|(name, text)| (name.to_owned(), text));
    let (email, phone) = match ticket.address {
        phone if is_phone(&phone) => (String::new(), phone),
        email => (email, String::new()),
    };
    Ok(Some(GetAccountMailResponse {
        superseded: false,
        user_id: ticket.id.to_string(),
        recipient_email: email,
        recipient_phone: phone,
        recipient_display_name: ticket.display_name,
        locale: ticket.locale,
        template: template.to_owned(),
        variables: variables.collect(),
        application_id: ticket.application_id.map(|id| id.to_string()).unwrap_or_default(),
        organisation_path,
        ..Default::default()
    }))
}
