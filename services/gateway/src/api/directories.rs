//! Directories: SSO identity providers and LDAP servers. The platform's owners manage them, and a root its own.

use api::{Reason::*, identity::v1::*};
use serde_json::json;

use super::{
    call::Call,
    openapi::{Endpoint, Field, Operation},
    provisioning::of_directory,
};

pub(super) fn endpoints() -> Vec<Endpoint> {
    vec![
        Operation::get("/api/directories", 200)
            .named("listDirectories", "List directories (SSO identity providers and LDAP servers)")
            .query(Field::all::<ListDirectoriesRequest>(&[]))
            .answers::<ListDirectoriesResponse>()
            .refuses(&[ScopeMissing])
            .forward::<ListDirectoriesRequest>(),
        creation("/api/directories")
            .named("createDirectory", "Create a directory (SSO or LDAP)")
            .body(Field::all::<CreateDirectoryRequest>(&["directory"]))
            .forward::<CreateDirectoryRequest>(),
        creation("/api/directory-drafts")
            .named(
                "createDirectoryDraft",
                "Create a draft of a directory, which affects nobody yet",
            )
            .body(Field::some::<Directory>(&["root_id"]))
            .body(Field::all::<CreateDirectoryDraftRequest>(&["directory"]))
            .forward::<CreateDirectoryDraftRequest>(),
        Operation::get("/api/directories/{id}", 200)
            .named("getDirectory", "Read a directory (SSO or LDAP)")
            .answers::<Directory>()
            .with_etag()
            .refuses(&[ScopeMissing, DirectoryNotFound])
            .forward::<GetDirectoryRequest>(),
        Operation::patch("/api/directories/{id}", 200)
            .named("updateDirectory", "Change a directory (SSO or LDAP)")
            .conditional()
            .body(changeable())
            .body(Field::some::<Directory>(&["is_off"]))
            .body([Field::etag()])
            .body_example(json!({"trusts_mfa": true}))
            .answers::<Directory>()
            .with_etag()
            .refuses(&[ScopeMissing, DirectoryNotFound, DirectoryDomainTaken, DirectoryExists])
            .refuses(&[DomainNotProved, DirectoryOff])
            .handle(|mut call: Call| {
                // The service refuses the mask if it names the issuer of an active directory.
                call.renames.push(("update_mask".to_owned(), "issuer".to_owned()));
                call.forward::<UpdateDirectoryRequest>()
            }),
        Operation::post("/api/directories/{id}/domains/{domain}/verify", 200)
            .named("verifyDirectoryDomain", "Prove a domain of a root's own directory")
            .query(Field::some::<VerifyDirectoryDomainRequest>(&["confirm"]))
            .answers::<Directory>()
            .with_etag()
            .refuses(&[ScopeMissing, DirectoryNotFound, DomainNotProved, DirectoryDomainTaken])
            .refuses(&[DirectoryOff, TooManyAttempts])
            .forward::<VerifyDirectoryDomainRequest>(),
        Operation::post("/api/directories/{id}/activate", 200)
            .named("activateDirectory", "Activate a draft of a directory after a trial sign-in")
            .query(Field::some::<ActivateDirectoryRequest>(&["replaced_directory_id"]))
            .answers::<Directory>()
            .with_etag()
            .refuses(&[DirectoryNotFound, TrialRequired, DomainNotProved, DirectoryDomainTaken])
            .refuses(&[DirectoryOff])
            .forward::<ActivateDirectoryRequest>(),
        Operation::get("/api/directories/{id}/conflicts", 200)
            .named("listDirectoryConflicts", "List the open account conflicts of a directory")
            .query(Field::all::<ListDirectoryConflictsRequest>(&["directory_id", "id"]))
            .answers::<ListDirectoryConflictsResponse>()
            .refuses(&[DirectoryNotFound])
            .handle(|call: Call| of_directory(call).forward::<ListDirectoryConflictsRequest>()),
        Operation::post("/api/directory-conflicts/{id}/resolve", 204)
            .named(
                "resolveDirectoryConflict",
                "Decide if an account belongs to a directory's person",
            )
            .body(Field::all::<ResolveDirectoryConflictRequest>(&["id"]))
            .required(&["decision"])
            .body_example(json!({"decision": "different_person"}))
            .refuses(&[ConflictNotFound, ConflictNotResolved])
            .forward::<ResolveDirectoryConflictRequest>(),
        Operation::get("/api/directories/{id}/vouchable-accounts", 200)
            .named("listVouchableAccounts", "List the accounts for which a manager can vouch")
            .query(Field::all::<ListVouchableAccountsRequest>(&["directory_id"]))
            .answers::<ListVouchableAccountsResponse>()
            .refuses(&[DirectoryNotFound])
            .handle(|call: Call| of_directory(call).forward::<ListVouchableAccountsRequest>()),
        Operation::post("/api/directories/{id}/vouches", 200)
            .named("vouchForAccounts", "Say that accounts belong to a directory's people")
            .body(Field::all::<VouchForAccountsRequest>(&["directory_id"]))
            .required(&["vouches", "user_id", "etag"])
            .answers::<VouchForAccountsResponse>()
            .refuses(&[DirectoryNotFound])
            .handle(|call: Call| of_directory(call).forward::<VouchForAccountsRequest>()),
        Operation::get("/api/work-domains", 200)
            .named("listWorkDomains", "List the work domains that no directory has any more")
            .query(Field::all::<ListWorkDomainsRequest>(&[]))
            .answers::<ListWorkDomainsResponse>()
            .refuses(&[PermissionMissing])
            .forward::<ListWorkDomainsRequest>(),
        Operation::delete("/api/work-domains/{domain}", 204)
            .named(
                "releaseWorkDomain",
                "Release a work domain, whose mailboxes then reset passwords",
            )
            .refuses(&[PermissionMissing, DirectoryDomainTaken])
            .forward::<ReleaseWorkDomainRequest>(),
        Operation::delete("/api/directories/{id}", 204)
            .named("deleteDirectory", "Delete a directory (SSO or LDAP)")
            .refuses(&[ScopeMissing])
            .forward::<DeleteDirectoryRequest>(),
        Operation::get("/api/directories/{id}/findings", 200)
            .named("checkDirectory", "Test the connection to a directory (SSO or LDAP)")
            .answers::<CheckDirectoryResponse>()
            .refuses(&[ScopeMissing, DirectoryNotFound])
            .forward::<CheckDirectoryRequest>(),
        Operation::delete("/api/users/{id}/directory", 204)
            .named("removeDirectoryIdentity", "Unlink an account from its SSO identity provider")
            .refuses(&[PermissionMissing, UserNotFound, PlatformOwner])
            .forward::<RemoveDirectoryIdentityRequest>(),
        Operation::get("/api/organisations/{id}/directory-people", 200)
            .named("searchDirectories", "Search directories for people to invite")
            .query(Field::all::<SearchDirectoriesRequest>(&["organisation_id"]))
            .answers::<SearchDirectoriesResponse>()
            .refuses(&[DirectorySearchOff, DirectoryUnavailable, TooManyAttempts])
            .forward::<SearchDirectoriesRequest>(),
    ]
}

fn creation(path: &'static str) -> Operation {
    Operation::post(path, 201)
        .idempotent()
        .body(changeable())
        .body(Field::some::<Directory>(&["protocol"]))
        .required(&["display_name", "domains"])
        .body_example(json!({
            "display_name": "Staff",
            "issuer": "https://id.example.com/realms/staff",
            "client_id": "usher",
            "client_secret": "SECRET",
            "domains": ["example.com"]
        }))
        .answers::<Directory>()
        .with_location("/api/directories/{id}")
        .with_etag()
        .refuses(&[
            ScopeMissing,
            DirectoryExists,
            DirectoryDomainTaken,
            TooManyDirectories,
            UpgradeInProgress,
        ])
}

fn changeable() -> Vec<Field> {
    Field::some::<Directory>(&[&["issuer"][..], &Directory::CHANGEABLE].concat())
}
