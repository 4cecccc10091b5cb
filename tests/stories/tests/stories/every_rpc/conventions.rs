//! The conventions of the API hold for every RPC, except for a closed list of released ones.

use std::{collections::BTreeSet, fs, path::Path};

use prost_reflect::{DescriptorPool, FieldDescriptor, MessageDescriptor, MethodDescriptor};

/// The verbs of RPCs that create something. They also count after `Batch`.
const CREATING: [&str; 13] = [
    "Add", "Book", "Create", "Grant", "Import", "Invite", "Onboard", "Register", "Reissue",
    "Replace", "Request", "Resend", "Send",
];
/// The verbs of RPCs that change a resource.
const UPDATING: [&str; 2] = ["Set", "Update"];
/// The verbs of RPCs that return a list.
const LISTING: [&str; 2] = ["List", "Search"];
/// The verbs that have no convention. A verb that is in no list fails the test.
const OTHER: &str = "Accept Activate Adopt Allow Answer Approve Archive Authorise Begin Cancel Change Check \
    Claim Close Complete Confirm Correct Count Decide Decline Delete Deny Discard Dispose Enrol Erase \
    Exchange Explain Export Extend Find Finish Get Inspect Introspect Issue Leave Lift Move Offer Prepare Preview \
    Propose Protect Purge Read Receive Record Refresh Reject Release Remind Remove Rename Render Renew Reopen Repeat Replay Report \
    Reserve Reset Resolve Restore Resume Retry Revoke Rotate Start Stop Suspend Take Undo Unlock \
    Unsubscribe Use Verify Vouch Watch Withdraw";

/// The released RPCs that break a convention. No other RPC can be added.
const EXCEPTIONS: &[&str] = &[
    // These lists have a small upper bound.
    "identity.ListEmailChanges: pages",
    "identity.ListFactors: pages",
    "identity.ListIdTokenKeys: pages",
    "notification.ListTemplates: pages",
    "organisation.ListPermissions: pages",
    "organisation.ListSubjectPermissions: pages",
    // It returns only the best matches.
    "identity.SearchDirectories: pages",
    // Each row of the stream has its own result, and a repeated row invites nobody twice.
    "organisation.ImportInvitations: request_id",
    // A retry sends another email, and creates nothing else.
    "identity.ResendEmailChange: request_id",
    // A retry sends another link or code, within a rate limit.
    "identity.ReplaceEmail: request_id",
    "identity.RequestEmailChange: request_id",
    // A retry sends another link or code. These calls need no token, so no caller could own an idempotency key.
    "identity.RequestPasswordReset: request_id",
    "identity.RequestSignUp: request_id",
    "identity.SendFactorCode: request_id",
    // A user has one reset, and a second call by the same person does not confirm it.
    "identity.RequestFactorReset: request_id",
    // The whole image is replaced.
    "organisation.UpdateLogo: etag",
];

#[test]
fn new_rpcs_follow_the_conventions() {
    let present = violations(api::DESCRIPTORS);
    let exceptions: BTreeSet<_> = EXCEPTIONS.iter().map(|it| (*it).to_owned()).collect();
    let broken = Vec::from_iter(present.difference(&exceptions));
    assert!(broken.is_empty(), "see \"Add an RPC\" in docs/contributing.md: {broken:#?}");
    let needless = Vec::from_iter(exceptions.difference(&present));
    assert!(needless.is_empty(), "these exceptions are no longer needed: {needless:#?}");

    let releases = fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("../releases"));
    let files = releases.unwrap().map(|folder| folder.unwrap().path().join("proto.binpb"));
    let released = files.filter(|it| it.exists()).flat_map(|it| violations(&fs::read(it).unwrap()));
    let released = released.collect();
    let unreleased = Vec::from_iter(exceptions.difference(&released));
    assert!(unreleased.is_empty(), "no release has these exceptions: {unreleased:#?}");
}

/// Returns what the RPCs of a descriptor set lack, such as `identity.ListDirectories: pages`.
fn violations(descriptors: &[u8]) -> BTreeSet<String> {
    let pool = DescriptorPool::decode(descriptors).expect("a descriptor set");
    let mut found = BTreeSet::new();
    for service in pool.services() {
        let package = service.package_name().split('.').nth(1).expect("usher.NAME.v1");
        for method in service.methods() {
            found.extend(lack(&method).map(|it| format!("{package}.{}: {it}", method.name())));
        }
    }
    found
}

/// Returns the convention that an RPC breaks.
fn lack(method: &MethodDescriptor) -> Option<&'static str> {
    let name = method.name().trim_start_matches("Batch");
    let end = name.match_indices(char::is_uppercase).nth(1).map_or(name.len(), |(at, _)| at);
    let verb = &name[..end];
    let request = method.input();
    let response = method.output();
    let has = |message: &MessageDescriptor, fields: &[&str]| {
        fields.iter().all(|name| message.get_field_by_name(name).is_some())
    };
    if CREATING.contains(&verb) {
        // The response to a retry is stored, and a secret must not be. The URL of a join link is one.
        let is_secret = |name: &str| {
            name == "join_link" || matches!(name.rsplit('_').next(), Some("secret" | "tokens"))
        };
        let has_secret = response.fields().any(|it| is_secret(it.name()));
        (!has(&request, &["request_id"]) && !has_secret).then_some("request_id")
    } else if UPDATING.contains(&verb) {
        let has_etag = |message: &MessageDescriptor| {
            let is_resource =
                |it: FieldDescriptor| it.kind().as_message().is_some_and(|it| has(it, &["etag"]));
            has(message, &["etag"]) || message.fields().any(is_resource)
        };
        (!has_etag(&request) || !has_etag(&response)).then_some("etag")
    } else if LISTING.contains(&verb) {
        // A feed has no last page, so it has a cursor instead of a token.
        let forms = [("page_token", "next_page_token"), ("after", "cursor")];
        let has_pages = forms
            .into_iter()
            .any(|(place, next)| has(&request, &["page_size", place]) && has(&response, &[next]));
        (!has_pages).then_some("pages")
    } else {
        (!OTHER.split(' ').any(|it| it == verb)).then_some("a known verb")
    }
}
