use api::identity::v1::{Directory, UpdateDirectoryRequest, UpdateDirectoryResponse};
use db::migration::{Feature, is_blocked};
use kernel::{Fields, Malformed, Mask, parse_id};
use sea_orm::{ActiveModelTrait, IntoActiveModel};
use service::Caller;

use super::{
    index,
    provider::Client,
    publish_change, removed_domains,
    saml_provider::metadata::Metadata,
    secret_health,
    settings::{Settings, parse_own_issuer, reject_staff_fields},
    show,
};
use crate::{
    Identity,
    entity::{directory, directory_domain, scim_token},
    error::Error,
    foundation::directory_managers::{Manager, find_managed_or_provisioned},
    sso_and_scim::domain_proofs,
};

/// Changes the fields of a directory that the mask names. Needs a manager.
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
    let changeable = [Directory::CHANGEABLE.as_slice(), &["issuer", "is_off"]].concat();
    let mask = Mask::read(&mut fields, update_mask.unwrap_or_default().paths, &changeable);
    let Some(id) = id else { return Err(Error::Invalid(fields)) };
    let (read, manager) = find_managed_or_provisioned(identity, caller, id).await?;
    manager.take_step(identity, &read).await?;
    let metadata = Metadata::of_request(identity, &read, &wanted, &mask).await?;
    if let (Manager::Customer, false, Some(metadata)) = (manager, read.is_draft(), &metadata) {
        metadata.require_proof(identity, &read).await?;
    }

    let tx = identity.database.begin().await?;
    let row = directory::lock(&tx, id).await?.ok_or(Error::DirectoryNotFound)?;
    // The checks above hold only for that version: an activation in between would let any metadata in.
    let has_changed = manager == Manager::Customer && row.version != read.version;
    if has_changed || !db::etag_matches(&wanted.etag, row.version) {
        return Err(Error::EtagMismatch);
    }
    let before = row.clone();
    let mut settings = Settings { domains: domain_proofs::wanted(&tx, &row).await?, row };
    settings.apply(identity, &wanted, &mask, &mut fields)?;
    let row = &mut settings.row;
    if manager == Manager::Customer {
        reject_staff_fields(&before, row, &mut fields);
    }
    if let Some(metadata) = metadata {
        let field = metadata.field();
        metadata.apply_to(row, identity.clock.now());
        if !row.is_draft() && row.issuer() != before.issuer() {
            let why = format!(
                "the metadata has another entity ID than {}: create a new directory",
                before.issuer()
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
        let issuer = parse_own_issuer(identity, row, wanted.issuer.trim());
        row.set_issuer(fields.read("directory.issuer", issuer).unwrap_or_default());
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
    if !row.is_saml && origin(row.issuer()) != origin(before.issuer()) && !mask.has("client_secret")
    {
        let again = Malformed("the secret again, because the issuer's host has changed");
        return Err(Fields::rejected("directory.client_secret", again).into());
    }
    // A dry run must not compare secrets, or its caller could guess the stored one without a limit.
    if !validate_only {
        row.is_secret_refused =
            secret_health::stays_refused(identity, Client::from(&before), Client::from(&*row));
    }
    if row.is_off && !before.is_off {
        if is_blocked(&tx, Feature::CustomerSso).await? {
            return Err(Error::UpgradeInProgress);
        }
        scim_token::revoke_all(&tx, id).await?;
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
        .chain(["is_off"])
        .filter(|name| mask.has(name))
        .map(str::to_owned)
        .collect();
    let domains = settings.row.domains(&tx).await?;
    publish_change(identity, &tx, caller, &settings.row, &domains, named).await?;
    let directory = Some(show(identity, &tx, settings.row).await?);
    if !validate_only {
        tx.commit().await?;
        identity.mark_ended(&ended).await;
    }
    Ok(UpdateDirectoryResponse { directory })
}

/// Returns the settings on which the outcome of a trial sign-in depends.
fn tried_settings(row: &directory::Model) -> ([&str; 4], [&str; 3], &[u8]) {
    let general = [row.issuer(), &row.client_id, &row.authorities, &row.draft_domains];
    let saml = [&row.saml_sign_in_url, &row.saml_certificates, &row.saml_subject_attribute];
    (general, saml.map(String::as_str), &row.client_secret)
}

fn origin(issuer: &str) -> Option<&str> {
    issuer.split('/').nth(2)
}
