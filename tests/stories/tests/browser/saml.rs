//! SAML with real providers: from the platform owner's first click to a rollover of the certificate.

mod simple_saml_php;

use stories::{OWNER, Platform};
use testkit::saml;

use crate::{
    browser::Browser,
    directory::{GRACE, go_on},
};

/// A provider at which Grace Hopper has an account.
pub trait SamlProvider {
    fn metadata_url(&self) -> String;

    /// The URL of Usher's tile in the provider's portal.
    fn tile_url(&self, entity_id: &str) -> String;

    /// Registers Usher, and leaves the NameID as it is by default.
    async fn register(&self, entity_id: &str, reply_url: &str);

    /// Words of the step that a trial suggests for that default.
    fn advice(&self) -> &str;

    async fn send_persistent_name(&self);

    /// Signs with a new key from now on.
    async fn roll_over(&self);

    /// Signs Grace in on the provider's page.
    async fn sign_in(&self, browser: &Browser);
}

/// SAML's POST binding submits its forms with a script.
async fn start_browser() -> Browser {
    let browser = Browser::start("en").await;
    browser.allow_scripts(true).await;
    browser
}

/// The check of a page has turned scripts off.
async fn start_trial(owner: &Browser) {
    owner.allow_scripts(true).await;
    owner.press("Start a trial sign-in").await;
}

/// Follows `docs/admin/saml.md`. Returns Usher's entity ID.
async fn connect(platform: &Platform, provider: &impl SamlProvider) -> String {
    let owner = start_browser().await;
    owner.open(&platform.anonymous().url("/platform/directories")).await;
    owner.sign_in(OWNER).await;
    owner.press("Connect a directory").await;
    owner.press("Connect a SAML provider instead").await;
    owner.fill("display_name", "NICS").await;
    owner.fill("domains", "staff.example").await;
    owner.check("saml-new").await;
    owner.press("Create").await;
    let value = async |id: &str| {
        let value = owner.value(&format!("document.querySelector('#{id}').value")).await;
        value.as_str().expect("a URL").to_owned()
    };
    let entity_id = value("audience").await;
    provider.register(&entity_id, &value("redirect_url").await).await;
    let file = platform.folder().join("other.xml");
    std::fs::write(&file, saml::metadata(&[saml::FIRST])).expect("a file");
    owner.attach("file", &file).await;
    owner.choose_option("User ID of Okta").await;
    owner.press("Save the metadata").await;
    owner.sees(saml::ISSUER).await;
    assert_eq!(
        owner.value("document.querySelector('[name=subject]:checked').value").await,
        "user.id"
    );

    // She has connected the wrong provider, and then copies the wrong URL.
    owner.choose_option("Persistent NameID").await;
    owner.fill("metadata_url", &entity_id).await;
    owner.press("Save the metadata").await;
    owner.sees("exactly one identity provider").await;
    owner.check("saml-draft").await;
    owner.fill("metadata_url", &provider.metadata_url()).await;
    owner.press("Save the metadata").await;

    start_trial(&owner).await;
    provider.sign_in(&owner).await;
    owner.sees("the assertion has no persistent NameID").await;
    owner.sees(provider.advice()).await;
    owner.sees("Hopper").await;
    owner.check("saml-trial").await;
    provider.send_persistent_name().await;
    owner.press("Back to the settings").await;
    start_trial(&owner).await;
    provider.sign_in(&owner).await;
    owner.sees("grace@staff.example is verified").await;
    owner.press("Back to the settings").await;
    owner.press("Activate").await;
    owner.press("Test the directory").await;
    owner.sees("publishes its metadata").await;
    owner.check("saml-directory").await;
    entity_id
}

/// Connects a provider. Grace then accepts an invitation there, and returns after a rollover, and by its tile.
pub async fn connect_and_join(platform: &Platform, provider: &impl SamlProvider) {
    let entity_id = connect(platform, provider).await;
    let api = platform.owner().await;
    let invitation =
        api.invite(&api.create_organisation("Larkfield", None).await, GRACE, "user").await;
    let grace = start_browser().await;
    grace.open(&platform.link_mailed_to(GRACE).await).await;
    grace.press("Sign in with NICS and accept").await;
    provider.sign_in(&grace).await;
    grace.sees("Welcome").await;
    assert_eq!(api.state_of(&invitation).await, "accepted");

    provider.roll_over().await;
    grace.open(&api.url("/account")).await;
    grace.press("Sign out").await;
    grace.open(&api.url("/sign-in")).await;
    go_on(&grace, GRACE, "Continue").await;
    grace.sees("Grace Hopper").await;

    let from_portal = start_browser().await;
    from_portal.open(&provider.tile_url(&entity_id)).await;
    provider.sign_in(&from_portal).await;
    from_portal.sees("Larkfield").await;
}
