//! Social providers, such as Google and Microsoft. Only the platform owner manages them.

use api::{Reason::*, identity::v1::*};
use serde_json::json;

use super::openapi::{Endpoint, Field, Operation};

pub(super) fn endpoints() -> Vec<Endpoint> {
    vec![
        Operation::get("/api/social-providers", 200)
            .named("listSocialProviders", "List social providers")
            .query(Field::all::<ListSocialProvidersRequest>(&[]))
            .answers::<ListSocialProvidersResponse>()
            .refuses(&[ScopeMissing])
            .forward::<ListSocialProvidersRequest>(),
        Operation::post("/api/social-providers", 201)
            .named("createSocialProvider", "Create a social provider")
            .idempotent()
            .body(Field::some::<SocialProvider>(&["preset", "issuer"]))
            .body(Field::some::<SocialProvider>(&SocialProvider::CHANGEABLE))
            .body(Field::all::<CreateSocialProviderRequest>(&["social_provider"]))
            .required(&["client_id", "client_secret"])
            .body_example(json!({
                "display_name": "Campus ID",
                "issuer": "https://id.example.com/realms/campus",
                "client_id": "usher",
                "client_secret": "SECRET"
            }))
            .answers::<SocialProvider>()
            .with_location("/api/social-providers/{id}")
            .with_etag()
            .refuses(&[ScopeMissing, SocialProviderExists, TooManySocialProviders])
            .forward::<CreateSocialProviderRequest>(),
        Operation::get("/api/social-providers/{id}", 200)
            .named("getSocialProvider", "Read a social provider")
            .answers::<SocialProvider>()
            .with_etag()
            .refuses(&[ScopeMissing, SocialProviderNotFound])
            .forward::<GetSocialProviderRequest>(),
        Operation::patch("/api/social-providers/{id}", 200)
            .named("updateSocialProvider", "Change a social provider")
            .conditional()
            .body(Field::some::<SocialProvider>(&SocialProvider::CHANGEABLE))
            .body([Field::etag()])
            .body_example(json!({"client_secret": "SECRET"}))
            .answers::<SocialProvider>()
            .with_etag()
            .refuses(&[ScopeMissing, SocialProviderNotFound])
            .forward::<UpdateSocialProviderRequest>(),
        Operation::post("/api/social-providers/{id}/activate", 200)
            .named("activateSocialProvider", "Activate a social provider after a trial sign-in")
            .answers::<SocialProvider>()
            .with_etag()
            .refuses(&[ScopeMissing, SocialProviderNotFound, TrialRequired])
            .forward::<ActivateSocialProviderRequest>(),
        Operation::delete("/api/social-providers/{id}", 204)
            .named("deleteSocialProvider", "Delete a social provider with its linked identities")
            .refuses(&[ScopeMissing])
            .forward::<DeleteSocialProviderRequest>(),
        Operation::get("/api/social-providers/{id}/findings", 200)
            .named("checkSocialProvider", "Test the connection to a social provider")
            .answers::<CheckSocialProviderResponse>()
            .refuses(&[ScopeMissing, SocialProviderNotFound])
            .forward::<CheckSocialProviderRequest>(),
    ]
}
