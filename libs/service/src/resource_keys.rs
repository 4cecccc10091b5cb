//! The parts of `ResourceKeyService` that the identity and the organisation service share.

use api::operations::v1::{
    AdoptResourceRequest, ListResourceKeysResponse, ResourceKey, RotateResourceSecretsRequest,
};
use db::{Connection, DbErr, PageRequest};
use kernel::{Duration, Fields, Malformed, Uuid, parse_id, parse_key};

/// Time for which the previous secret of an application or a service account stays valid after a rotation.
const MAX_OVERLAP: Duration = Duration::days(30);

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
        protected: row.is_protected,
    });
    Ok(ListResourceKeysResponse {
        resource_keys: keys.collect(),
        next_page_token: page.next_page_token,
    })
}

/// Parses an adoption: the kind, which must be one of `kinds`, the key and the resource.
pub fn parse_adoption(
    request: AdoptResourceRequest,
    kinds: &[&'static str],
) -> Result<(&'static str, String, Uuid), Fields> {
    let AdoptResourceRequest { kind, key, resource_id } = request;
    let mut fields = Fields::default();
    let kind = fields.read("kind", parse_resource_kind(&kind, kinds));
    let key = fields.read("key", parse_key(&key));
    let id = fields.read("resource_id", parse_id(&resource_id));
    let (Some(kind), Some(key), Some(id)) = (kind, key, id) else { return Err(fields) };
    Ok((kind, key, id))
}

/// Parses a rotation: the kind, which must be one of `kinds`, the resource and the overlap.
///
/// The secrets are parsed only when they are set, so that a dry run works with placeholders.
pub fn parse_rotation(
    request: &RotateResourceSecretsRequest,
    kinds: &[&'static str],
) -> Result<(&'static str, Uuid, Duration), Fields> {
    let mut fields = Fields::default();
    let kind = fields.read("kind", parse_resource_kind(&request.kind, kinds));
    let id = fields.read("resource_id", parse_id(&request.resource_id));
    let version = u32::try_from(request.secret_version).map_err(|_| Malformed("0 or more"));
    let version = fields.read("secret_version", version);
    let seconds = request.secret_overlap.unwrap_or_default().seconds;
    let overlap = fields.read("secret_overlap", parse_overlap(seconds));
    let (Some(kind), Some(id), Some(_), Some(overlap)) = (kind, id, version, overlap) else {
        return Err(fields);
    };
    Ok((kind, id, overlap))
}

/// Parses the kind of a resource, which must be one of `kinds`.
pub fn parse_resource_kind(text: &str, kinds: &[&'static str]) -> Result<&'static str, String> {
    let kind = kinds.iter().copied().find(|it| *it == text);
    kind.ok_or(format!("expected one of {}", kinds.join(", ")))
}

/// Parses the time for which a previous secret stays valid.
pub fn parse_overlap(seconds: i64) -> Result<Duration, Malformed> {
    match (0..=MAX_OVERLAP.num_seconds()).contains(&seconds) {
        true => Ok(Duration::seconds(seconds)),
        false => Err(Malformed("0 to 30 days")),
    }
}
