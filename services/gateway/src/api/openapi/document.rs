use axum::body::Bytes;
use gateway_web::http::problem::Document;
use serde_json::Value;
use utoipa::{
    PartialSchema as _, ToSchema as _,
    openapi::{
        ComponentsBuilder, InfoBuilder, LicenseBuilder, OpenApiBuilder, Paths,
        security::{HttpAuthScheme, HttpBuilder, SecurityScheme},
    },
};

use super::{Operation, example};

/// Builds the OpenAPI 3.1 document as JSON.
pub(super) fn to_json(operations: Vec<Operation>) -> Bytes {
    let mut paths = Paths::new();
    let token = SecurityScheme::Http(
        HttpBuilder::new()
            .scheme(HttpAuthScheme::Bearer)
            .bearer_format("JWT")
            .description(Some("The `access_token` of `POST /api/sessions`, or that of an application with the scope \
                 `api` or `api.manage`. With `api.manage`, any call at a sub-organisation with a stricter \
                 MFA policy can fail with 409 `SECOND_FACTOR_REQUIRED`."))
            .build(),
    );
    let mut schemas = vec![(Document::name().into_owned(), Document::schema())];
    Document::schemas(&mut schemas);
    for operation in operations {
        let path = operation.path;
        let (_, method) = operation.method.spellings();
        paths.add_path_operation(path, vec![method], operation.into_openapi(&mut schemas));
    }
    let components =
        ComponentsBuilder::new().security_scheme("access_token", token).schemas_from_iter(schemas);
    let licence = env!("CARGO_PKG_LICENSE");
    let info = InfoBuilder::new()
        .title("Usher")
        .version(env!("CARGO_PKG_VERSION"))
        .description(Some(
            "Users, organisations, invitations and RBAC. Errors are RFC 9457 problems; the \
             meaning of a `reason` never changes.",
        ))
        .license(Some(LicenseBuilder::new().name(licence).identifier(Some(licence)).build()))
        .build();
    let document =
        OpenApiBuilder::new().info(info).paths(paths).components(Some(components.build())).build();
    let mut document = serde_json::to_value(document).unwrap_or_default();
    require_nullable_fields(&mut document);
    allow_further_fields(&mut document);
    example::complete(&mut document);
    document.to_string().into()
}

/// Marks nullable fields as required, because responses always contain them, with `null` if they have no
/// value.
fn require_nullable_fields(document: &mut Value) {
    let schemas = document["components"]["schemas"].as_object_mut();
    for schema in schemas.into_iter().flat_map(serde_json::Map::values_mut) {
        let Some(properties) = schema["properties"].as_object() else { continue };
        let nullable: Vec<_> = properties
            .iter()
            .filter(|(_, of)| of.to_string().contains("\"null\""))
            .map(|(name, _)| Value::from(name.clone()))
            .collect();
        let mut required = schema["required"].as_array().cloned().unwrap_or_default();
        required.retain(|name| !nullable.contains(name));
        schema["required"] = [required, nullable].concat().into();
    }
}

/// Says that responses may get more fields. It is the default, but generated Java and Go clients assume the
/// opposite, and would refuse the responses of a later version.
fn allow_further_fields(document: &mut Value) {
    let schemas = document["components"]["schemas"].as_object_mut();
    for schema in schemas.into_iter().flat_map(serde_json::Map::values_mut) {
        if schema["properties"].is_object() {
            schema["additionalProperties"] = true.into();
        }
    }
}
