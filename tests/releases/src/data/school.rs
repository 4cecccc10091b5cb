//! People use branding, sign-in policies, SSO and application roles in an invitation.

use anyhow::Context as _;
use api::{
    identity::v1::{
        BeginDirectorySignInRequest, FinishDirectorySignInRequest, FinishDirectorySignInResponse,
        begin_directory_sign_in_request::Person, directory_service_client::DirectoryServiceClient,
    },
    organisation::v1::{UpdateLogoRequest, organisation_service_client::OrganisationServiceClient},
};
use kernel::Clock;
use serde_json::json;
use stories::{Client, Platform};
use testkit::{Issuer, Signature, with_token};

use super::{JUDY, School, factors, text};

/// The person who signs in at a directory.
pub const KEN: &str = "ken@staff.example";
/// The person whose pending invitation offers a role of the application.
pub const LENA: &str = "lena@example.com";
/// The logo of the school.
pub const LOGO: &[u8] = include_bytes!("../../../stories/tests/browser/logo.png");

/// Creates a school below the root, with Judy as its member. Ken and Lena are invited into its `sibling`.
pub(super) async fn create(
    platform: &Platform,
    owner: &Client,
    root: &str,
    sibling: &str,
    application: &str,
) -> anyhow::Result<School> {
    let id = owner.create_organisation("North School", Some(root)).await;
    let judy = platform.member(owner, &id, JUDY, "user").await;
    let factors = factors::add_all(platform, &judy).await?;
    let settings = json!({
        "appearance": { "colour": "#0b5d4b", "time_zone": "Asia/Tokyo" },
        "sign_in_policy": { "sign_in_factor": "strong", "password_accounts": "refused" },
    });
    owner.patch(&format!("/api/organisations/{id}"), &settings).await.expect(200);
    let logo = UpdateLogoRequest { id: id.clone(), png: LOGO.to_vec(), ..Default::default() };
    let mut organisations = OrganisationServiceClient::new(platform.organisation());
    organisations.update_logo(with_token(owner.token(), logo)).await?;

    let issuer = Issuer::start(Issuer::ENTRA, Clock::System).await;
    let directory = json!({
        "display_name": "Entra",
        "issuer": issuer.url,
        "client_id": Issuer::CLIENT_ID,
        "client_secret": Issuer::CLIENT_SECRET,
        "domains": ["staff.example"],
    });
    let directory = text(&owner.post("/api/directories", &directory).await.expect(201)["id"]);
    owner.invite(sibling, KEN, "user").await;
    platform.link_mailed_to(KEN).await;
    let claims = json!({ "oid": "ken", "email": KEN, "xms_edov": true, "name": "Ken Thompson" });
    issuer.answer_with(claims, Signature::Genuine);
    let ken = sign_in_at_directory(platform, &issuer, &directory, KEN).await?;
    let ken = ken.user.with_context(|| format!("Ken was refused: {:?}", ken.failure))?.id;

    let roles = format!("/api/applications/{application}/roles");
    owner.post(&roles, &json!({ "key": "auditor" })).await.expect(201);
    let lena = json!({
        "organisation_id": sibling,
        "email": LENA,
        "role": "user",
        "application_id": application,
        "application_roles": ["auditor"],
    });
    owner.post("/api/organisation-invitations", &lena).await.expect(201);
    let invitation_link = platform.link_mailed_to(LENA).await.replace(&platform.http, "");
    Ok(School { id, factors, directory, issuer: issuer.url, ken, invitation_link })
}

/// Signs a person in at a directory, which answers with the claims that the caller has chosen.
pub async fn sign_in_at_directory(
    platform: &Platform,
    issuer: &Issuer,
    directory: &str,
    email: &str,
) -> anyhow::Result<FinishDirectorySignInResponse> {
    let mut directories = DirectoryServiceClient::new(platform.identity());
    let person = Some(Person::Email(email.to_owned()));
    let request = BeginDirectorySignInRequest { person, ..Default::default() };
    let begun = directories.begin_directory_sign_in(request).await?.into_inner();
    let (code, state) = issuer.visit(&begun.url);
    let request = FinishDirectorySignInRequest {
        directory_id: directory.to_owned(),
        browser_token: begun.browser_token,
        code,
        state,
        ..Default::default()
    };
    Ok(directories.finish_directory_sign_in(request).await?.into_inner())
}
