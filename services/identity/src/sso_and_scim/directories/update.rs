use api::identity::v1::{Directory, UpdateDirectoryRequest, UpdateDirectoryResponse};
use kernel::{Fields, Malformed, Mask, parse_id};
use sea_orm::{ActiveModelTrait, IntoActiveModel};
use service::Caller;

use super::{
    describe, find_by_id, index,
    provider::Client,
    publish_change, removed_domains,
    saml_provider::metadata::Metadata,
    secret_health,
    settings::{Settings, parse_issuer},
};
use crate::{
    Identity,
    entity::{directory, directory_domain},
    error::Error,
    foundation::permissions::require_operator,
};

/// Changes the fields of a directory that the mask names. Only the operator may do this.
///
/// Only a draft can change its issuer or the source of SAML subjects, because the links of accounts rest on both.
///
/// Events: `identity.directory.changed.v1`, `identity.session.logout.v1`.
pub(crate) async fn update(
    identity: &Identity,
    caller: &Caller,
    request: UpdateDirectoryRequest,
) -> Result<UpdateDirectoryResponse, Error> {
    let UpdateDirectoryRequest { directory, update_mask, validate_only } = request;
    let wanted = directory.unwrap_or_default();
    let mut fields = Fields::default();
    let id = fields.read("directory.id", parse_id(&wanted.id));
    let changeable = [Directory::CHANGEABLE.as_slice(), &["issuer"]].concat();
    let mask = Mask::read(&mut fields, update_mask.unwrap_or_default().paths, &changeable);
    let Some(id) = id else { return Err(Error::Invalid(fields)) };
    require_operator(identity, caller).await?;
    let metadata =
        Metadata::of_request(identity, &find_by_id(identity, id).await?, &wanted, &mask).await?;

    let tx = identity.database.begin().await?;
    let row = directory::lock(&tx, id).await?.ok_or(Error::DirectoryNotFound)?;
    if !db::etag_matches(&wanted.etag, row.version) {
        return Err(Error::EtagMismatch);
    }
    let before = row.clone();
    let mut settings = Settings { domains: row.domains(&tx).await?, row };
    settings.apply(identity, &wanted, &mask, &mut fields)?;
    let row = &mut settings.row;
    if let Some(metadata) = metadata {
        let field = metadata.field();
        metadata.apply_to(row, identity.clock.now());
        if !row.is_draft() && row.issuer != before.issuer {
            let why = format!(
                "the metadata has another entity ID than {}: create a new directory",
                before.issuer
            );
            fields.reject(field, why);
        }
    }
    if !row.is_draft() && row.saml_subject_attribute != before.saml_subject_attribute {
        fields.reject("directory.saml_subject_attribute", "only a draft can change it");
    }
    if mask.has("issuer") && row.is_saml {
        fields.reject(
            "update_mask",
            Malformed("fields other than issuer, which SAML metadata names"),
        );
    } else if mask.has("issuer") && row.is_draft() {
        let issuer = parse_issuer(identity, wanted.issuer.trim());
        row.issuer = fields.read("directory.issuer", issuer).unwrap_or_default();
    } else if mask.has("issuer") {
        let others = Malformed("fields other than issuer, which only a draft can change");
        fields.reject("update_mask", others);
    }
    if !fields.violations().is_empty() {
        return Err(Error::Invalid(fields));
    }
    if row.is_draft() {
        row.draft_domains = settings.domains.join(" ");
        row.has_passed_trial &= tried_settings(row) == tried_settings(&before)
            && Client::from(&*row).has_request_of(Client::from(&before));
    }
    // Otherwise a thief of the owner's session could send the stored secret to a server of their own.
    if !row.is_saml && origin(&row.issuer) != origin(&before.issuer) && !mask.has("client_secret") {
        let again = Malformed("the secret again, because the issuer's host has changed");
        return Err(Fields::rejected("directory.client_secret", again).into());
    }
    // A dry run must not compare secrets, or its caller could guess the stored one without a limit.
    if !validate_only {
        row.is_secret_refused =
            secret_health::stays_refused(identity, Client::from(&before), Client::from(&*row));
    }
    row.version += 1;
    let saved = row.clone().into_active_model().reset_all().update(&*tx).await;
    if saved.as_ref().is_err_and(db::is_unique_violation) {
        return Err(Error::DirectoryExists(None));
    }
    saved?;
    index::store(&tx, &settings.row, &settings.domains).await?;
    let former_domains = directory_domain::of(&tx, id).await?;
    settings.save_domains(&tx).await?;
    let mut ended = Vec::new();
    // This step reads the directory's people and refuses nothing, so a dry run skips it.
    if !validate_only {
        ended =
            removed_domains::begin(identity, &tx, settings.row.clone(), &former_domains).await?;
    }
    let named = Directory::CHANGEABLE
        .into_iter()
        .filter(|name| mask.has(name))
        .map(str::to_owned)
        .collect();
    publish_change(identity, &tx, caller, &settings.row, &settings.domains, named).await?;
    if !validate_only {
        tx.commit().await?;
        identity.mark_ended(&ended).await;
    }
    Ok(UpdateDirectoryResponse {
        directory: Some(describe(identity, settings.row, settings.domains)),
    })
}

/// Returns the settings on which the outcome of a trial sign-in depends.
fn tried_settings(row: &directory::Model) -> ([&str; 4], [&str; 3], &[u8]) {
    let general = [&row.issuer, &row.client_id, &row.authorities, &row.draft_domains];
    let saml = [&row.saml_sign_in_url, &row.saml_certificates, &row.saml_subject_attribute];
    (general.map(String::as_str), saml.map(String::as_str), &row.client_secret)
}

fn origin(issuer: &str) -> Option<&str> {
    issuer.split('/').nth(2)
}
