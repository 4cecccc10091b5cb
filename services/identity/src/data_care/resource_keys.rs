//! The keys by which `usher apply` finds service accounts, directories and social providers. They are the operator's.

use api::{
    identity::v1::ServiceAccountChange,
    operations::v1::{
        AdoptResourceRequest, AdoptResourceResponse, ListResourceKeysRequest,
        ListResourceKeysResponse, RotateResourceSecretsRequest, RotateResourceSecretsResponse,
    },
};
use cache::RateLimited;
use db::{PageRequest, resource_keys::raise_secret_version};
use kernel::{Fields, Uuid, parse_chosen_secret};
use secrecy::ExposeSecret as _;
use service::Caller;

use crate::{
    Identity,
    clients::service_accounts,
    entity::{
        directory,
        resource_key::{DIRECTORY, SERVICE_ACCOUNT, SOCIAL_PROVIDER, claim},
        social_provider,
    },
    error::Error,
    foundation::{
        directory_changes, permissions::require_operator, rate_limits::SECRET_COMPARISONS,
    },
    sso_and_scim::{directories, social_providers},
};

/// Lists the keys.
pub(crate) async fn list(
    identity: &Identity,
    caller: &Caller,
    request: ListResourceKeysRequest,
) -> Result<ListResourceKeysResponse, Error> {
    let ListResourceKeysRequest { page_size, page_token } = request;
    let mut fields = Fields::default();
    let page = PageRequest::parse(&mut fields, page_size, &page_token).ok_or(fields)?;
    require_operator(identity, caller).await?;
    Ok(service::list_resource_keys(identity.database.read(), &page).await?)
}

/// Gives an existing resource a key.
///
/// Event: `identity.service_account.changed.v1`, or that of a changed directory or social provider.
pub(crate) async fn adopt(
    identity: &Identity,
    caller: &Caller,
    request: AdoptResourceRequest,
) -> Result<AdoptResourceResponse, Error> {
    let (kind, key, id) =
        service::parse_adoption(request, &[SERVICE_ACCOUNT, DIRECTORY, SOCIAL_PROVIDER])?;
    require_operator(identity, caller).await?;

    let tx = identity.database.begin().await?;
    if kind == SERVICE_ACCOUNT {
        let found = service_accounts::lock(&tx, id).await?;
        let (account, _) = found.ok_or(Error::ServiceAccountNotFound)?;
        if claim(&tx, kind, Some(&key), id).await? {
            let change = ServiceAccountChange::Adopted;
            service_accounts::publish_change(identity, &tx, &account, change, caller).await?;
        }
    } else if kind == SOCIAL_PROVIDER {
        let mut row = social_provider::lock(&tx, id).await?.ok_or(Error::SocialProviderNotFound)?;
        if claim(&tx, kind, Some(&key), id).await? {
            social_providers::save_change(identity, &tx, caller, &mut row, &["resource_key"])
                .await?;
        }
    } else {
        let row = directory::lock(&tx, id).await?.ok_or(Error::DirectoryNotFound)?;
        if claim(&tx, kind, Some(&key), id).await? {
            directory_changes::save_change(identity, &tx, caller, row, "resource_key").await?;
        }
    }
    tx.commit().await?;
    Ok(AdoptResourceResponse {})
}

/// Compares the secrets of a file with the current ones. With a higher version, a service account rotates to its secret.
///
/// Event: `identity.service_account.changed.v1`, or that of a changed directory or social provider.
pub(crate) async fn rotate_secrets(
    identity: &Identity,
    caller: &Caller,
    request: RotateResourceSecretsRequest,
) -> Result<RotateResourceSecretsResponse, Error> {
    let (kind, id, overlap) =
        service::parse_rotation(&request, &[SERVICE_ACCOUNT, DIRECTORY, SOCIAL_PROVIDER])?;
    require_operator(identity, caller).await?;
    if kind != SERVICE_ACCOUNT {
        return confirm_provider_secrets(identity, caller, id, &request).await;
    }

    let tx = identity.database.begin().await?;
    let (account, _) =
        service_accounts::lock(&tx, id).await?.ok_or(Error::ServiceAccountNotFound)?;
    let differs = !request.secret.is_empty()
        && account.secret_hash != service_accounts::hash(&request.secret);
    let previous_version = raise_secret_version(&tx, id, request.secret_version).await?;
    if differs && request.secret_version > previous_version {
        let secret = Fields::only("secret", parse_chosen_secret(&request.secret))?;
        if !request.validate_only {
            service_accounts::commit_secret(identity, tx, account, &secret, overlap, caller)
                .await?;
        }
    } else if !request.validate_only {
        tx.commit().await?;
    }
    let differing_secrets = Vec::from_iter(differs.then(|| "secret".to_owned()));
    Ok(RotateResourceSecretsResponse { previous_version, differing_secrets })
}

/// The locked row whose secrets are compared.
enum Provider {
    Directory(Box<directory::Model>),
    Social(Box<social_provider::Model>),
}

/// Compares the secrets of a directory or a social provider. It stores a higher version only if they are in force.
async fn confirm_provider_secrets(
    identity: &Identity,
    caller: &Caller,
    id: Uuid,
    request: &RotateResourceSecretsRequest,
) -> Result<RotateResourceSecretsResponse, Error> {
    // These secrets belong to other systems, and may be short enough to guess.
    if let Err(RateLimited::Exceeded(retry_after)) =
        SECRET_COMPARISONS.check(&identity.cache, id).await
    {
        return Err(Error::TooManyAttempts { retry_after });
    }
    let tx = identity.database.begin().await?;
    let provider = if request.kind == DIRECTORY {
        let row = directory::lock(&tx, id).await?.ok_or(Error::DirectoryNotFound)?;
        Provider::Directory(Box::new(row))
    } else {
        let row = social_provider::lock(&tx, id).await?.ok_or(Error::SocialProviderNotFound)?;
        Provider::Social(Box::new(row))
    };
    let client_secret = request.client_secret.trim();
    let secrets = match &provider {
        Provider::Directory(row) => {
            let password = if row.ldap_url.is_empty() { "" } else { &request.ldap_password };
            vec![
                ("client_secret", client_secret, &row.client_secret),
                ("ldap_password", password, &row.ldap_password),
            ]
        }
        Provider::Social(row) => vec![("client_secret", client_secret, &row.client_secret)],
    };
    let mut differing_secrets = Vec::new();
    for (name, given, stored) in secrets {
        let stored = directories::secrets::decrypt(identity, id, stored);
        let is_same = stored.is_ok_and(|it| it.expose_secret() == given);
        differing_secrets.extend((!given.is_empty() && !is_same).then(|| name.to_owned()));
    }
    let previous_version = raise_secret_version(&tx, id, request.secret_version).await?;
    if request.secret_version > previous_version && !request.validate_only {
        if !differing_secrets.is_empty() {
            return Err(Error::EtagMismatch);
        }
        // The new etag stops a concurrent run that is about to write the secrets of a lower version.
        match provider {
            Provider::Directory(row) => {
                directory_changes::save_change(identity, &tx, caller, *row, "secret_version")
                    .await?;
            }
            Provider::Social(mut row) => {
                social_providers::save_change(identity, &tx, caller, &mut row, &["secret_version"])
                    .await?;
            }
        }
        tx.commit().await?;
    }
    Ok(RotateResourceSecretsResponse { previous_version, differing_secrets })
}
