//! The parts of `ResourceKeyService` that the identity and the organisation service share.

use api::operations::v1::{AdoptResourceRequest, ListResourceKeysResponse, ResourceKey};
use db::{Connection, DbErr, PageRequest};
use kernel::{Fields, Uuid, parse_id, parse_key};

/// Returns a page of a service's resource keys.
pub async fn list_resource_keys(
    connection: &Connection,
    page: &PageRequest,
) -> Result<ListResourceKeysResponse, DbErr> {
    let page = db::resource_keys::list(connection, page).await?;
    let keys = page.rows.into_iter().map(|row| ResourceKey {
        kind: row.kind,
        key: row.key,
        resource_id: row.resource_id.to_string(),
    });
    let next_page_token = page.next_page_token;
    Ok(ListResourceKeysResponse { resource_keys: keys.collect(), next_page_token })
}

/// Parses an adoption: the kind, which must be one of `kinds`, the key and the resource.
pub fn parse_adoption(
    request: AdoptResourceRequest,
    kinds: &[&'static str],
) -> Result<(&'static str, String, Uuid), Fields> {
    let AdoptResourceRequest { kind, key, resource_id } = request;
    let mut fields = Fields::default();
    let kind = kinds.iter().copied().find(|it| *it == kind);
    let kind = fields.read("kind", kind.ok_or(format!("expected one of {}", kinds.join(", "))));
    let key = fields.read("key", parse_key(&key));
    let id = fields.read("resource_id", parse_id(&resource_id));
    let (Some(kind), Some(key), Some(id)) = (kind, key, id) else { return Err(fields) };
    Ok((kind, key, id))
}
