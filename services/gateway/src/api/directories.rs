//! Directories: SSO identity providers and LDAP servers. Only the platform owner manages them.

use api::identity::v1::{directory_service_client::DirectoryServiceClient, *};
use serde_json::json;
use service::Peer;

use super::{
    call::{Call, Reply},
    openapi::{Field, Operation, Routes},
};
use crate::http::clients::Gateway;

pub(super) fn routes() -> Routes<Gateway> {
    Routes::new()
        .get("/api/directories", list, about_list())
        .post("/api/directories", create, about_create())
        .get("/api/directories/{id}", get, about_get())
        .patch("/api/directories/{id}", update, about_update())
        .delete("/api/directories/{id}", delete, about_delete())
        .get("/api/directories/{id}/findings", check, about_check())
        .delete("/api/users/{id}/directory", remove_identity, about_remove_identity())
        .get("/api/organisations/{id}/directory-people", search, about_search())
        .tagged("directories")
}

/// `GET /api/directories`: lists the directories in the order of their creation.
async fn list(mut call: Call) -> Reply {
    let response = service(&call).list_directories(call.request()?).await;
    call.answer(response)
}

fn about_list() -> Operation {
    Operation::new(
        "listDirectories",
        "List directories (SSO identity providers and LDAP servers)",
        200,
    )
    .query(Field::all::<ListDirectoriesRequest>(&[]))
    .answers::<ListDirectoriesResponse>()
    .refuses(403, &["SCOPE_MISSING"])
}

/// `POST /api/directories`: creates a directory.
async fn create(mut call: Call) -> Reply {
    let response = service(&call).create_directory(call.request()?).await;
    call.answer(response)
}

fn about_create() -> Operation {
    Operation::new("createDirectory", "Create a directory (SSO or LDAP)", 201)
        .idempotent()
        .body(Field::some::<Directory>(&["issuer"]))
        .body(Field::all::<CreateDirectoryRequest>(&["directory"]))
        .body(changeable())
        .required(&["display_name", "issuer", "client_id", "client_secret", "domains"])
        .body_example(json!({"display_name": "Staff", "issuer": "https://id.example.com/realms/staff", "client_id": "usher", "client_secret": "SECRET", "domains": ["example.com"]}))
        .answers::<Directory>()
        .with_location("/api/directories/{id}").with_etag()
        .refuses(403, &["SCOPE_MISSING"])
        .refuses(409, &["DIRECTORY_EXISTS", "DIRECTORY_DOMAIN_TAKEN", "TOO_MANY_DIRECTORIES"])
}

/// `GET /api/directories/{id}`: returns a directory, without its secrets.
async fn get(mut call: Call) -> Reply {
    let response = service(&call).get_directory(call.request()?).await;
    call.answer(response)
}

fn about_get() -> Operation {
    Operation::new("getDirectory", "Read a directory (SSO or LDAP)", 200)
        .answers::<Directory>()
        .with_etag()
        .refuses(403, &["SCOPE_MISSING"])
        .refuses(404, &["DIRECTORY_NOT_FOUND"])
}

/// `PATCH /api/directories/{id}`: changes the fields that the body has.
async fn update(mut call: Call) -> Reply {
    let response = service(&call).update_directory(call.request()?).await;
    call.answer(response)
}

fn about_update() -> Operation {
    Operation::new("updateDirectory", "Change a directory (SSO or LDAP)", 200)
        .conditional()
        .body(changeable())
        .body([Field::etag()])
        .body_example(json!({"trusts_mfa": true}))
        .answers::<Directory>()
        .with_etag()
        .refuses(403, &["SCOPE_MISSING"])
        .refuses(404, &["DIRECTORY_NOT_FOUND"])
        .refuses(409, &["DIRECTORY_DOMAIN_TAKEN"])
}

/// `DELETE /api/directories/{id}`: deletes a directory, and signs its people out.
async fn delete(mut call: Call) -> Reply {
    let response = service(&call).delete_directory(call.request()?).await;
    call.answer(response)
}

fn about_delete() -> Operation {
    Operation::new("deleteDirectory", "Delete a directory (SSO or LDAP)", 204)
        .refuses(403, &["SCOPE_MISSING"])
}

/// `GET /api/directories/{id}/findings`: tests a directory.
async fn check(mut call: Call) -> Reply {
    let response = service(&call).check_directory(call.request()?).await;
    call.answer(response)
}

fn about_check() -> Operation {
    Operation::new("checkDirectory", "Test the connection to a directory (SSO or LDAP)", 200)
        .answers::<CheckDirectoryResponse>()
        .refuses(403, &["SCOPE_MISSING"])
        .refuses(404, &["DIRECTORY_NOT_FOUND"])
}

/// `DELETE /api/users/{id}/directory`: unlinks an account from its identity provider.
async fn remove_identity(mut call: Call) -> Reply {
    let response = service(&call).remove_directory_identity(call.request()?).await;
    call.answer(response)
}

fn about_remove_identity() -> Operation {
    Operation::new(
        "removeDirectoryIdentity",
        "Unlink an account from its SSO identity provider",
        204,
    )
    .refuses(403, &["PERMISSION_MISSING"])
    .refuses(404, &["USER_NOT_FOUND"])
    .refuses(409, &["PLATFORM_OWNER"])
}

/// `GET /api/organisations/{id}/directory-people?query=`: finds people to invite.
async fn search(mut call: Call) -> Reply {
    let response = service(&call).search_directories(call.request()?).await;
    call.answer(response)
}

fn about_search() -> Operation {
    Operation::new("searchDirectories", "Search directories for people to invite", 200)
        .query(Field::all::<SearchDirectoriesRequest>(&["organisation_id"]))
        .answers::<SearchDirectoriesResponse>()
        .refuses(403, &["DIRECTORY_SEARCH_OFF"])
        .refuses(409, &["DIRECTORY_UNAVAILABLE"])
        .refuses(429, &["TOO_MANY_ATTEMPTS"])
}

fn service(call: &Call) -> DirectoryServiceClient<Peer> {
    call.gateway.directories(call.auth.clone())
}

fn changeable() -> Vec<Field> {
    Field::some::<Directory>(&[
        "display_name",
        "client_id",
        "client_secret",
        "domains",
        "trusts_mfa",
        "ldap_url",
        "ldap_bind_name",
        "ldap_password",
        "ldap_base",
        "ldap_filter",
        "authorities",
        "search_organisation_ids",
    ])
}
