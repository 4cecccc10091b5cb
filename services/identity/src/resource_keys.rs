//! The keys by which `usher apply` finds service accounts and directories. Only the operator may use them.

use api::{
    identity::v1::ServiceAccountChange,
    operations::v1::{
        AdoptResourceRequest, AdoptResourceResponse, ListResourceKeysRequest,
        ListResourceKeysResponse,
    },
};
use db::PageRequest;
use kernel::Fields;
use sea_orm::{ActiveModelTrait as _, IntoActiveModel as _};
use service::Caller;

use crate::{
    Identity, directories,
    entity::{
        directory, directory_domain,
        resource_key::{DIRECTORY, SERVICE_ACCOUNT, claim},
    },
    error::Error,
    permissions::require_operator,
    service_accounts,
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

/// Gives an existing service account or directory a key.
///
/// Event: `identity.service_account.changed.v1` or `identity.directory.changed.v1`.
pub(crate) async fn adopt(
    identity: &Identity,
    caller: &Caller,
    request: AdoptResourceRequest,
) -> Result<AdoptResourceResponse, Error> {
    let (kind, key, id) = service::parse_adoption(request, &[SERVICE_ACCOUNT, DIRECTORY])?;
    require_operator(identity, caller).await?;

    let tx = identity.database.begin().await?;
    if kind == SERVICE_ACCOUNT {
        let found = service_accounts::lock(&tx, id).await?;
        let (account, _) = found.ok_or(Error::ServiceAccountNotFound)?;
        if claim(&tx, kind, Some(&key), id).await? {
            let change = ServiceAccountChange::Adopted;
            service_accounts::publish_change(identity, &tx, &account, change, caller).await?;
        }
    } else {
        let mut row = directory::lock(&tx, id).await?.ok_or(Error::DirectoryNotFound)?;
        if claim(&tx, kind, Some(&key), id).await? {
            row.version += 1;
            row.clone().into_active_model().reset_all().update(&*tx).await?;
            let domains = directory_domain::of(&tx, id).await?;
            let fields = vec!["resource_key".to_owned()];
            directories::publish_change(identity, &tx, caller, &row, &domains, fields).await?;
        }
    }
    tx.commit().await?;
    Ok(AdoptResourceResponse {})
}
