use api::organisation::v1::{Application, ApplicationRegistration, UpdateApplicationRequest};
use gateway_web::Form;
use prost_types::FieldMask;

use crate::organisation::applications::{ApplicationForm, apis, lines, start_url};

/// Returns the request that saves all settings of the form, if nobody else has changed them since.
pub(super) fn update(
    stored: &Application,
    typed: &ApplicationForm,
    form: &Form,
) -> UpdateApplicationRequest {
    // Serves 0.6: the form also sends `shows_grants`, `shows_organisations_claim` and `shown_attribute_keys`, without
    // which that gateway would not save those fields.
    let mut fields = vec![
        "display_name",
        "redirect_urls",
        "callback_hosts",
        "default_role",
        "assign_on_invite",
        "open",
        "organisation_needed",
        "logout_urls",
        "initiate_login_url",
        "backchannel_logout_url",
        "scopes",
        "access_url",
        "id_token_claims",
        "jwt_access_tokens",
        "api_application_id",
        "organisations_claim",
        "access_from_api",
        "device_grant",
        "attribute_keys",
    ];
    if typed.for_organisations_below.is_some() {
        fields.push("for_organisations_below");
    }
    if typed.subject_source.is_some() {
        fields.push("subject_source");
    }
    if typed.registration != ApplicationRegistration::Unspecified {
        fields.push("registration");
    }
    // The mask names these fields only after a change, so that a form without them clears nothing.
    if typed.changes_url != form.text("shown_changes_url") {
        fields.push("changes_url");
    }
    if typed.apis != apis::read(form, "shown_apis") {
        fields.push("apis");
    }
    let paths = fields.into_iter().map(str::to_owned).collect();
    UpdateApplicationRequest {
        application: Some(Application {
            id: stored.id.clone(),
            display_name: typed.display_name.clone(),
            redirect_urls: lines(&typed.redirect_urls),
            callback_hosts: lines(&typed.callback_hosts),
            default_role: form.text("default_role").to_owned(),
            assign_on_invite: typed.assign_on_invite,
            open: typed.open,
            organisation_needed: typed.organisation_needed,
            for_organisations_below: typed.for_organisations_below,
            logout_urls: lines(&typed.logout_urls),
            initiate_login_url: start_url::after_change(typed, stored),
            backchannel_logout_url: typed.backchannel_logout_url.clone(),
            access_url: typed.access_url.clone(),
            changes_url: typed.changes_url.clone(),
            id_token_claims: typed.id_token_claims,
            jwt_access_tokens: typed.jwt_access_tokens,
            organisations_claim: typed.organisations_claim,
            access_from_api: typed.access_from_api,
            device_grant: typed.device_grant,
            api_application_id: typed.api_application_id.clone(),
            subject_source: typed.subject_source().to_owned(),
            attribute_keys: lines(&typed.attribute_keys),
            registration: typed.registration().into(),
            apis: typed.apis.clone(),
            scopes: typed.scopes.clone(),
            etag: form.text("etag").to_owned(),
            ..Default::default()
        }),
        update_mask: Some(FieldMask { paths }),
        ..Default::default()
    }
}

/// Returns the request of a button that takes access away, which also works in a suspended root.
pub(super) fn turn_off(id: &str, action: &str) -> UpdateApplicationRequest {
    let field = if action == "close" { "open" } else { "for_organisations_below" };
    UpdateApplicationRequest {
        application: Some(Application {
            id: id.to_owned(),
            open: false,
            for_organisations_below: Some(false),
            ..Default::default()
        }),
        update_mask: Some(FieldMask { paths: vec![field.to_owned()] }),
        ..Default::default()
    }
}
