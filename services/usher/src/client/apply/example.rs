//! The data of `usher up --example`. Without a name, it is a trust with three schools, an application, and people in
//! every state.

mod named;

use std::{collections::BTreeMap, path::Path};

use anyhow::{Context as _, ensure};
use api::{
    identity::v1::{UpdateUserRequest, User},
    notification::v1::CreateSuppressionRequest,
    organisation::v1::{
        CreateAccessReviewRequest, CreateInvitationRequest, DeclineInvitationLinkRequest,
        Invitation, Membership, RevokeInvitationRequest, SuspendMembershipRequest,
        UpdateMembershipRequest,
    },
};
use kernel::{Clock, Duration, SealKey, Sealed, Uuid};
use prost_types::FieldMask;
use secrecy::{ExposeSecret as _, SecretString};
use service::{RawSettings, Settings};

pub(crate) use self::named::NamedExample;
use super::{
    Applier,
    kind::Kind,
    message::text,
    remote::{Remote, describe},
};
use crate::client::credentials::Credentials;

const FILE: &str = include_str!("example.toml");

/// The password of all people in the files.
const PASSWORD: &str = "a brass difference engine";

/// The person who owns the trust.
const TRUST_OWNER: &str = "grace@northfield.example";

/// The platform owner, as whom the manual's commands sign in.
const PLATFORM_OWNER: &str = "owner@example.com";
const PLATFORM_OWNER_PASSWORD: &str = "an owner called Grace";

/// The people whom the start banner offers, by their keys in the file.
const PEOPLE: [(&str, &str); 5] = [
    ("grace", "owns Northfield Trust"),
    ("alan", "administers Hillside School"),
    ("mary", "teaches there, and uses Timetable"),
    ("joan", "approves the trust's access requests"),
    ("tim", "works at the help desk"),
];

/// Sets the example's platform owner, and returns true, unless the settings say something about the owner.
///
/// A generated password would protect little: every visitor on this machine can read a reset link in the mailbox.
pub(crate) fn default_to_example_owner(raw: &mut RawSettings) -> bool {
    let is_unset = raw.text("owner_email").is_empty() && raw.text("owner_password").is_empty();
    if is_unset {
        raw.set("owner_email", PLATFORM_OWNER);
        raw.set("owner_password", PLATFORM_OWNER_PASSWORD);
    }
    is_unset
}

/// Writes the example's file, so that people can read and change it. One that exists stays as it is.
///
/// Errors: the existing file is that of another example.
pub(crate) fn write_example(path: &Path, example: Option<NamedExample>) -> anyhow::Result<()> {
    let file = example.map_or(FILE, NamedExample::file);
    if !path.exists() {
        return std::fs::write(path, file).with_context(|| path.display().to_string());
    }
    let existing = files::read_to_string(path).with_context(|| path.display().to_string())?;
    ensure!(
        named::name_in(&existing) == named::name_in(file),
        "this data folder has another example, as the first line of {} says: choose another --data-dir",
        path.display()
    );
    Ok(())
}

/// Applies the example's file, and prints whom to sign in as. Returns the identifiers of its resources by name.
pub(crate) async fn apply_example(
    applier: &mut Applier,
    path: &Path,
    settings: &Settings,
    owner_email: &str,
) -> anyhow::Result<BTreeMap<String, String>> {
    let public_url = &settings.public_url;
    // It is the same at each start, so that one can finish what an interrupted one has begun.
    let key = SealKey::derive(settings.secret_key.expose_secret().as_bytes(), "example");
    let secret = key.seal(Sealed { id: Uuid::nil(), generation: 1 });
    let back_office_secret = key.seal(Sealed { id: Uuid::max(), generation: 1 });
    let variables = |name: &str| match name {
        "USHER_PUBLIC_URL" => Some(public_url.to_owned()),
        "OPERATIONS_SECRET" => Some(secret.clone()),
        "BACK_OFFICE_SECRET" => Some(back_office_secret.clone()),
        name => std::env::var(name).ok(),
    };
    let ids = applier.apply(path, &variables, false, &mut std::io::sink()).await?;
    let owner_password = settings.owner_password.as_ref().filter(|_| owner_email == PLATFORM_OWNER);
    let file = files::read_to_string(path).with_context(|| path.display().to_string())?;

    service::print_line(format!("The example is described in {}.", path.display()));
    if named::name_in(&file).is_some() {
        service::print_line(format!(
            "Open Usher at {public_url}, and the application at {public_url}/example\n"
        ));
        named::print_guide(&file);
        service::print_line(format!("\n  Their password is          {PASSWORD}\n"));
        if file.contains("BACK_OFFICE_SECRET") {
            service::print_line(format!("  BACK_OFFICE_SECRET={back_office_secret}\n"));
        }
    } else {
        act(&mut applier.0, secret.clone(), owner_password).await.map_err(describe)?;
        service::print_line(format!("Open {public_url} in your browser, and sign in as\n"));
        // An edited file, or that of an earlier release, has fewer people.
        let people = PEOPLE.iter().filter(|(key, _)| ids.contains_key(&format!("people.{key}")));
        for (key, about) in people {
            service::print_line(format!("  {:27}{about}", format!("{key}@northfield.example")));
        }
        service::print_line(format!("  with the password          {PASSWORD}\n"));
    }
    if owner_password.is_some_and(|it| it.expose_secret() == PLATFORM_OWNER_PASSWORD) {
        service::print_line(format!("  {PLATFORM_OWNER:27}owns the whole platform"));
        service::print_line(format!("  with the password          {PLATFORM_OWNER_PASSWORD}"));
        service::print_line(
            "                             (unless you have set another; see `usher accounts recover`)\n",
        );
    }
    Ok(ids)
}

/// Brings about the states that a file cannot say, because they are what people do. It does so once.
///
/// `owner_password` is `None` if the platform owner is not the example's.
async fn act(
    remote: &mut Remote,
    secret: String,
    owner_password: Option<&SecretString>,
) -> anyhow::Result<()> {
    let id =
        |key: &str| remote.id(Kind::Invitation, key).context(format!("the example has no {key}"));
    let [suspended, revoked, declined, undelivered] =
        [id("charles")?, id("edsger")?, id("barbara")?, id("niklaus")?];
    // The last steps replace this invitation.
    if remote.link_token(undelivered.clone(), 1).await?.is_empty() {
        return Ok(());
    }
    if let Some(password) = owner_password.cloned() {
        let credentials = Credentials::Person { email: PLATFORM_OWNER.to_owned(), password };
        let mut owner = Remote::new(remote.session.with(credentials));
        let request = UpdateUserRequest {
            user: Some(User {
                given_name: "Grace".to_owned(),
                family_name: "Young".to_owned(),
                ..Default::default()
            }),
            update_mask: Some(FieldMask {
                paths: ["display_name", "given_name", "family_name"].map(str::to_owned).into(),
            }),
            ..Default::default()
        };
        // An interrupted start may have set another password. The example works without the name.
        if let Err(error) = owner.send(request).await {
            service::eprint_line(format!(
                "usher: the platform owner was not renamed: {:#}",
                describe(error)
            ));
        }
        owner.session.sign_out().await;
    }
    let owner = Credentials::Person { email: TRUST_OWNER.to_owned(), password: PASSWORD.into() };
    let mut owner = Remote::new(remote.session.with(owner));
    let account = Credentials::Account { name: "operations".to_owned(), secret: secret.into() };
    let mut account = Remote::new(remote.session.with(account));

    // The file of 0.3.0 has no approver.
    if let Some(approver) = remote.id(Kind::Invitation, "joan") {
        let roles = vec!["approver".to_owned()];
        let request = UpdateMembershipRequest {
            membership: Some(Membership { roles, ..membership(remote, approver).await? }),
            update_mask: Some(FieldMask { paths: vec!["roles".to_owned()] }),
            ..Default::default()
        };
        owner.send(request).await?;
    }
    let Membership { organisation_id, user_id, .. } = membership(remote, suspended).await?;
    owner.send(SuspendMembershipRequest { organisation_id, user_id, ..Default::default() }).await?;
    owner.send(RevokeInvitationRequest { id: revoked, ..Default::default() }).await?;
    let link_token = remote.link_token(declined, 1).await?;
    if !link_token.is_empty() {
        remote.send(DeclineInvitationLinkRequest { link_token }).await?;
    }
    let email = "niklaus@northfield.example".to_owned();
    account.send(CreateSuppressionRequest { email: email.clone(), ..Default::default() }).await?;
    // A resend to a suppressed address is refused, so only a new invitation can show as not delivered.
    let first =
        remote.get(Kind::Invitation, undelivered.clone()).await?.context("no invitation")?;
    let invitation = Some(Invitation {
        email,
        organisation_id: text(&first, "organisation_id"),
        first_name: text(&first, "first_name"),
        last_name: text(&first, "last_name"),
        ..Default::default()
    });
    owner.send(RevokeInvitationRequest { id: undelivered, ..Default::default() }).await?;
    owner.send(CreateInvitationRequest { invitation, ..Default::default() }).await?;
    let review = CreateAccessReviewRequest {
        organisation_id: remote.id(Kind::Organisation, "northfield").context("no trust")?,
        recursive: true,
        due_at: Some(api::timestamp(Clock::System.now() + Duration::days(14))),
        ..Default::default()
    };
    owner.send(review).await?;
    owner.session.sign_out().await;
    Ok(())
}

/// Returns the identifiers of the membership that an invitation has led to.
async fn membership(remote: &mut Remote, invitation_id: String) -> anyhow::Result<Membership> {
    let invitation = remote.get(Kind::Invitation, invitation_id).await?.context("no invitation")?;
    Ok(Membership {
        organisation_id: text(&invitation, "organisation_id"),
        user_id: text(&invitation, "invitee_id"),
        ..Default::default()
    })
}
