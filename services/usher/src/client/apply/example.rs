//! The data of `usher up --example`: a trust with three schools, an application, and people in every state.

use std::{collections::BTreeMap, path::Path};

use anyhow::Context as _;
use api::{
    notification::v1::CreateSuppressionRequest,
    organisation::v1::{
        DeclineInvitationLinkRequest, ReissueInvitationRequest, RevokeInvitationRequest,
        SuspendMembershipRequest,
    },
};
use kernel::{SealKey, Sealed, Uuid};
use secrecy::ExposeSecret as _;
use service::Settings;

use super::{
    Applier,
    kind::Kind,
    message::text,
    remote::{Remote, describe},
};
use crate::client::credentials::Credentials;

const FILE: &str = include_str!("example.toml");

/// The password of all people in the file.
const PASSWORD: &str = "a brass difference engine";

/// The person who owns the trust.
const TRUST_OWNER: &str = "grace@northfield.example";

/// The people whom the start banner offers.
const PEOPLE: [(&str, &str); 3] = [
    (TRUST_OWNER, "owns Northfield Trust"),
    ("alan@northfield.example", "administers Hillside School"),
    ("mary@northfield.example", "teaches there, and uses the example application"),
];

/// Writes the example's file, so that people can read and change it. One that exists stays as it is.
pub(crate) fn write_example(path: &Path) -> anyhow::Result<()> {
    if path.exists() {
        return Ok(());
    }
    std::fs::write(path, FILE).with_context(|| path.display().to_string())
}

/// Applies the example's file, and prints whom to sign in as. Returns the identifiers of its resources by name.
pub(crate) async fn apply_example(
    applier: &mut Applier,
    path: &Path,
    settings: &Settings,
) -> anyhow::Result<BTreeMap<String, String>> {
    let public_url = &settings.public_url;
    // It is the same at each start, so that one can finish what an interrupted one has begun.
    let key = SealKey::derive(settings.secret_key.expose_secret().as_bytes(), "example");
    let secret = key.seal(Sealed { id: Uuid::nil(), generation: 1 });
    let variables = |name: &str| match name {
        "USHER_PUBLIC_URL" => Some(public_url.to_owned()),
        "OPERATIONS_SECRET" => Some(secret.clone()),
        name => std::env::var(name).ok(),
    };
    let ids = applier.apply(path, &variables, &mut std::io::sink()).await?;
    act(&mut applier.0, secret.clone()).await.map_err(describe)?;
    let people = PEOPLE.map(|(email, about)| format!("  {email:27}{about}\n")).concat();
    let client_id = ids.get("applications.timetable").map_or("", String::as_str);
    println!(
        "The example is described in {}. Sign in as\n\n{people}  with the password          {PASSWORD}\n  \
         or at the application      {public_url}/example?client_id={client_id}\n",
        path.display()
    );
    Ok(ids)
}

/// Brings about the states that a file cannot say, because they are what people do. It does so once.
async fn act(remote: &mut Remote, secret: String) -> anyhow::Result<()> {
    let id =
        |key: &str| remote.id(Kind::Invitation, key).context(format!("the example has no {key}"));
    let [suspended, revoked, declined, undelivered] =
        [id("charles")?, id("edsger")?, id("barbara")?, id("niklaus")?];
    // The last step replaces this link.
    if remote.link_token(undelivered.clone(), 1).await?.is_empty() {
        return Ok(());
    }
    let owner = Credentials::Person { email: TRUST_OWNER.to_owned(), password: PASSWORD.into() };
    let mut owner = Remote::new(remote.session.with(owner));
    let account = Credentials::Account { name: "operations".to_owned(), secret: secret.into() };
    let mut account = Remote::new(remote.session.with(account));

    let invitation = remote.get(Kind::Invitation, suspended).await?.context("no invitation")?;
    let organisation_id = text(&invitation, "organisation_id");
    let user_id = text(&invitation, "invitee_id");
    owner.send(SuspendMembershipRequest { organisation_id, user_id, ..Default::default() }).await?;
    owner.send(RevokeInvitationRequest { id: revoked, ..Default::default() }).await?;
    let link_token = remote.link_token(declined, 1).await?;
    if !link_token.is_empty() {
        remote.send(DeclineInvitationLinkRequest { link_token }).await?;
    }
    let email = "niklaus@northfield.example".to_owned();
    account.send(CreateSuppressionRequest { email, ..Default::default() }).await?;
    owner.send(ReissueInvitationRequest { id: undelivered, ..Default::default() }).await?;
    owner.session.sign_out().await;
    Ok(())
}
