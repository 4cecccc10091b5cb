//! Calls every RPC of the descriptor set without a token, and with a token that has no rights at the target.
//!
//! All of them must refuse, except those in the documented lists.

mod billing;
mod conventions;
mod help_desk;
mod managing;
mod provisioning;

use std::{cell::RefCell, collections::HashMap};

use api::identity::v1::{ExchangeAccessTokenRequest, open_id_service_client::OpenIdServiceClient};
use bytes::Bytes;
use prost_reflect::{DescriptorPool, MethodDescriptor};
use serde_json::{Value, json};
use stories::{Client, PASSWORD, Platform};
use testkit::eventually;
use tonic::{
    Code, Request, Status,
    client::Grpc,
    codec::{Codec, DecodeBuf, Decoder, EncodeBuf, Encoder},
    transport::Channel,
};
use tonic_types::StatusExt as _;

/// RPCs that need no token: the credential is in the request.
pub const PUBLIC: &[&str] = &[
    "usher.identity.v1.ChallengeService/CompleteSignUp",
    "usher.identity.v1.ChallengeService/ConfirmName",
    "usher.identity.v1.ChallengeService/InspectChallengeLink",
    "usher.identity.v1.ChallengeService/RequestPasswordReset",
    "usher.identity.v1.ChallengeService/RequestSignUp",
    "usher.identity.v1.ChallengeService/ResetPassword",
    "usher.identity.v1.ChallengeService/UndoEmailChange",
    "usher.identity.v1.DeviceLoginService/FinishDeviceLogin",
    "usher.identity.v1.DeviceLoginService/StartDeviceLogin",
    "usher.identity.v1.OpenIdService/StartDeviceAuthorisation",
    "usher.identity.v1.DirectoryService/BeginDirectorySignIn",
    "usher.identity.v1.DirectoryService/FindDirectory",
    "usher.identity.v1.DirectoryService/FinishDirectorySignIn",
    "usher.identity.v1.DirectoryService/ReceiveSamlResponse",
    "usher.identity.v1.FactorService/AnswerFactorChallenge",
    "usher.identity.v1.FactorService/BeginLinkChallenge",
    "usher.identity.v1.FactorService/CancelFactorReset",
    "usher.identity.v1.FactorService/CompleteFactorChallenge",
    "usher.identity.v1.FactorService/GetFactorChallenge",
    "usher.identity.v1.FactorService/PreparePasskey",
    "usher.identity.v1.FactorService/SendFactorCode",
    "usher.identity.v1.KeyService/GetKeySet",
    "usher.identity.v1.LinkedIdentityService/BeginSocialSignIn",
    "usher.identity.v1.LinkedIdentityService/ConfirmSocialSignIn",
    "usher.identity.v1.LinkedIdentityService/FinishSocialSignIn",
    "usher.identity.v1.OpenIdService/Authorise",
    "usher.identity.v1.OpenIdService/CheckLogout",
    "usher.identity.v1.OpenIdService/GetUserInfo",
    "usher.identity.v1.OpenIdService/IntrospectToken",
    "usher.identity.v1.OpenIdService/IssueTokens",
    "usher.identity.v1.OpenIdService/ListIdTokenKeys",
    "usher.identity.v1.OpenIdService/RevokeToken",
    "usher.identity.v1.ScimService/AnswerScimRequest",
    "usher.identity.v1.ScimService/CheckScimToken",
    "usher.identity.v1.ServiceAccountService/IssueServiceToken",
    "usher.identity.v1.SessionService/CreateSession",
    "usher.identity.v1.SessionService/RefreshSession",
    "usher.identity.v1.SessionService/RevokeRefreshToken",
    "usher.identity.v1.UserService/EnrolUser",
    "usher.identity.v1.VerificationService/ConfirmRegistration",
    "usher.notification.v1.DeliveryService/ReceiveBounceWebhook",
    "usher.notification.v1.SuppressionService/Unsubscribe",
    "usher.organisation.v1.InvitationService/DeclineInvitationLink",
    "usher.organisation.v1.InvitationService/InspectInvitationLink",
    "usher.organisation.v1.InvitationService/RenewInvitationLink",
    "usher.organisation.v1.JoinLinkService/InspectJoinLink",
    "usher.organisation.v1.JoinLinkService/ReserveJoinLinkUse",
    "usher.organisation.v1.OrganisationService/GetAppearance",
    "usher.organisation.v1.OrganisationService/GetLogo",
];

/// RPCs that every caller with a token may use. They return only what concerns the caller, or the fixed list
/// of permissions.
const ANY_TOKEN: &[&str] = &[
    "usher.identity.v1.ChallengeService/RequestEmailChange",
    "usher.identity.v1.ChallengeService/ResendEmailChange",
    "usher.identity.v1.DeviceLoginService/ApproveDeviceLogin",
    "usher.identity.v1.DeviceLoginService/DenyDeviceLogin",
    "usher.identity.v1.DeviceLoginService/GetDeviceLogin",
    "usher.identity.v1.OpenIdService/DenyDeviceAuthorisation",
    "usher.identity.v1.OpenIdService/FindDeviceAuthorisation",
    "usher.identity.v1.FactorService/BeginFactorChallenge",
    "usher.identity.v1.FactorService/RemoveFactor",
    "usher.identity.v1.FactorService/RenewRecoveryCodes",
    "usher.identity.v1.LinkedIdentityService/RemoveLinkedIdentity",
    "usher.identity.v1.SessionService/CheckRecentSignIn",
    "usher.identity.v1.SessionService/CheckSession",
    "usher.identity.v1.SessionService/ListSessions",
    "usher.identity.v1.SessionService/ListSignIns",
    "usher.identity.v1.SessionService/RevokeCurrentSession",
    "usher.identity.v1.SessionService/RevokeOtherSessions",
    "usher.identity.v1.SessionService/RevokeSession",
    "usher.identity.v1.UserService/ChangePassword",
    "usher.identity.v1.UserService/GetCurrentUser",
    "usher.notification.v1.DeliveryService/ListOwnDeliveries",
    "usher.organisation.v1.AccessRequestService/ListOwnAccessRequests",
    "usher.organisation.v1.ApplicationService/ListOwnApplications",
    "usher.organisation.v1.AuditService/GetOwnData",
    "usher.organisation.v1.AuditService/ListOwnAuditRecords",
    "usher.organisation.v1.InvitationService/ListOwnInvitations",
    "usher.organisation.v1.OrganisationService/GetOwnTasks",
    "usher.organisation.v1.OrganisationService/ListOrganisations",
    "usher.organisation.v1.PermissionService/CheckPermission",
    "usher.organisation.v1.RoleService/ListPermissions",
];

/// RPCs that an application can call for the person who is signed in to it (the scope `api`).
const FOR_APPLICATIONS: &[&str] = &[
    "usher.organisation.v1.InvitationService/CountInvitations",
    "usher.organisation.v1.InvitationService/CreateInvitation",
    "usher.organisation.v1.InvitationService/GetInvitation",
    "usher.organisation.v1.InvitationService/ListInvitations",
    "usher.organisation.v1.InvitationService/ReissueInvitation",
    "usher.organisation.v1.InvitationService/RevokeInvitation",
    "usher.organisation.v1.InvitationService/UpdateInvitation",
    "usher.organisation.v1.MembershipService/CreateMembership",
    "usher.organisation.v1.MembershipService/GetMembership",
    "usher.organisation.v1.MembershipService/ListMemberships",
    "usher.organisation.v1.MembershipService/ListRemovedMemberships",
    // Needs a right at the platform, which no application has.
    "usher.organisation.v1.MembershipService/RemoveAllMemberships",
    "usher.organisation.v1.MembershipService/RemoveMembership",
    "usher.organisation.v1.MembershipService/ResumeMembership",
    "usher.organisation.v1.MembershipService/SuspendMembership",
    "usher.organisation.v1.MembershipService/UpdateMembership",
    "usher.organisation.v1.OrganisationService/GetOrganisation",
    "usher.organisation.v1.PermissionService/BatchCheckPermissions",
    "usher.organisation.v1.PermissionService/CheckPermission",
    "usher.organisation.v1.RoleService/ListRoles",
];

/// The compiler does not notice a missing RPC (`libs/api/build.rs`), so this test does.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn every_rpc_is_implemented() {
    let platform = Platform::on_sqlite().await;
    let service = platform.service_token("powerless", &[]).await;
    for method in methods() {
        let answer = call(&platform, &method, Bytes::new(), Some(&service)).await;
        let code = answer.as_ref().err().map(Status::code);
        assert_ne!(code, Some(Code::Unimplemented), "{}: {answer:?}", name(&method));
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn without_a_token_only_the_public_rpcs_answer() {
    let platform = Platform::on_sqlite().await;
    for method in methods() {
        let (name, refused) = (name(&method), call(&platform, &method, Bytes::new(), None).await);
        let code = refused.as_ref().err().map(Status::code);
        if PUBLIC.contains(&name.as_str()) {
            assert_ne!(code, Some(Code::Internal), "{name}: {refused:?}");
            assert_ne!(code, Some(Code::Unknown), "{name}: {refused:?}");
            let info = refused.as_ref().err().and_then(Status::get_details_error_info);
            // This RPC refuses the token in its request, which is empty here.
            let is_about_request = name.ends_with("OpenIdService/GetUserInfo");
            let wants_token = info.is_some_and(|info| info.reason == "TOKEN_INVALID");
            assert!(is_about_request || !wants_token, "{name} is public");
        } else {
            assert_eq!(code, Some(Code::Unauthenticated), "{name}: {refused:?}");
            // The message of a caller without a token is not even decoded.
            let rubbish = Bytes::from_static(b"\xff\xff\xff\xff");
            let refused = call(&platform, &method, rubbish, None).await.expect_err(&name);
            assert_eq!(refused.code(), Code::Unauthenticated, "{name}: {refused:?}");
        }
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn t10_without_rights_at_the_target_every_other_rpc_refuses() {
    let platform = Platform::on_sqlite().await;
    let owner = platform.owner().await;
    let root = owner.create_organisation("ABC Holdings", None).await;
    let other = owner.create_organisation("XYZ", None).await;
    let ada = platform.member(&owner, &other, "ada@example.com", "user").await;
    // Bob has all rights, but at another organisation.
    let bob = platform.member(&owner, &other, "bob@example.com", "owner").await;
    let invitation = owner.invite(&root, "eve@example.com", "user").await;
    let service = platform.service_token("powerless", &[]).await;
    for method in methods() {
        let name = name(&method);
        if PUBLIC.contains(&name.as_str()) || ANY_TOKEN.contains(&name.as_str()) {
            continue;
        }
        let request = plausible_request(&method, &root, &invitation);
        for token in [ada.token(), bob.token(), &service] {
            let answer = call(&platform, &method, request.clone(), Some(token)).await;
            let refused = answer.expect_err(&name);
            let expected = [Code::PermissionDenied, Code::NotFound];
            assert!(expected.contains(&refused.code()), "{name}: {refused:?}");
        }
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_application_acts_for_a_person_in_one_organisation_alone() {
    let platform = Platform::on_sqlite().await;
    let owner = platform.owner().await;
    let root = owner.create_organisation("ABC Holdings", None).await;
    let below = owner.create_organisation("Office", Some(&root)).await;
    let invitation = owner.invite(&below, "eve@example.com", "user").await;
    // Ada has all rights at both, and is signed in for the first one.
    platform.member(&owner, &root, "ada@example.com", "owner").await;
    let token = application_token(&platform, &owner, &root, "ada@example.com", "api").await;
    for method in methods() {
        let name = name(&method);
        if PUBLIC.contains(&name.as_str()) {
            continue;
        }
        let request = plausible_request(&method, &below, &invitation);
        let answer = call(&platform, &method, request, Some(&token)).await;
        let refused = answer.expect_err(&name);
        let reason = refused.get_details_error_info().map(|info| info.reason).unwrap_or_default();
        let is_refused = reason == "APPLICATION_REFUSED";
        assert_eq!(is_refused, !FOR_APPLICATIONS.contains(&name.as_str()), "{name}: {refused:?}");
        let expected = [Code::PermissionDenied, Code::NotFound];
        assert!(expected.contains(&refused.code()), "{name}: {refused:?}");
    }
}

/// Signs a person in to a new application, for one organisation. Returns the token that the gateway sends to
/// the services for this application.
async fn application_token(
    platform: &Platform,
    owner: &Client,
    organisation: &str,
    email: &str,
    scope: &str,
) -> String {
    const URL: &str = "https://shop.example/back";
    let shop = json!({ "display_name": "Shop", "redirect_urls": [URL], "scopes": [scope] });
    let path = format!("/api/organisations/{organisation}/applications");
    let shop = owner.post(&path, &shop).await.expect(201);
    let (id, secret) = (&shop["application"]["id"], &shop["client_secret"]);
    let (id, secret) = (id.as_str().expect("an id"), secret.as_str().expect("a secret"));
    let person = platform.anonymous().sign_in(email, PASSWORD).await;
    let person_id = person.get("/api/me").await.expect(200)["id"].clone();
    let access = format!("{path}/{id}/access/{}", person_id.as_str().expect("an id"));
    owner.put(&access, &json!({})).await.expect(200);

    let cookie = person.sign_in_at_the_page(email, PASSWORD).await;
    let scopes = format!("openid {scope}");
    let request = [
        ("response_type", "code"),
        ("response_mode", "form_post"),
        ("scope", scopes.as_str()),
        ("client_id", id),
        ("redirect_uri", URL),
        ("confirmed", "yes"),
    ];
    let url = person.url("/oauth2/authorize");
    let page = person.submit_with_cookie(&url, &request, &cookie).await.page;
    let code = page.split("name=\"code\" value=\"").nth(1).and_then(|it| it.split('"').next());
    let exchange = [
        ("grant_type", "authorization_code"),
        ("client_id", id),
        ("client_secret", secret),
        ("redirect_uri", URL),
        ("code", code.expect("a code")),
    ];
    let (_, tokens) = person.submit(&person.url("/oauth2/token"), &exchange).await;
    let tokens: Value = serde_json::from_str(&tokens).expect("tokens");
    let access_token = tokens["access_token"].as_str().expect("an access token").to_owned();

    let application = person.with_token(&access_token);
    application.get(&format!("/api/organisations/{organisation}")).await.expect(200);
    assert_eq!(application.get("/api/me").await.reason(), "APPLICATION_REFUSED");
    let gateway = platform.service_token("forwarder", &["sessions.forward"]).await;
    let request = testkit::with_token(&gateway, ExchangeAccessTokenRequest { access_token });
    let mut identity = OpenIdServiceClient::new(platform.identity());
    identity.exchange_access_token(request).await.expect("a token").into_inner().access_token
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn malformed_frames_and_ids_cause_typed_errors() {
    let platform = Platform::on_sqlite().await;
    let owner = platform.owner().await;
    // This RPC has no request fields, and it would sign the caller out.
    let methods = || methods().into_iter().filter(|it| it.name() != "RevokeCurrentSession");
    for method in methods() {
        let name = name(&method);
        for body in [Bytes::from_static(b"\xff\xff\xff\xff"), malformed_request(&method)] {
            let answer = call(&platform, &method, body, Some(owner.token())).await;
            if let Err(refused) = answer {
                let internal = [Code::Internal, Code::Unknown].contains(&refused.code());
                assert!(!internal, "{name}: {refused:?}");
                let has_reason = refused.get_details_error_info().is_some();
                assert!(has_reason || refused.code() != Code::InvalidArgument, "{name}: no reason");
            }
        }
    }
    // Larger than the largest requests: a SCIM body, and elsewhere a file with people to invite.
    let huge = Bytes::from(vec![0; 5 * 1024 * 1024]);
    for method in methods() {
        let mebibytes = if method.parent_service().name() == "ScimService" { 5 } else { 4 };
        let body = huge.slice(..mebibytes * 1024 * 1024);
        let refused = call(&platform, &method, body, Some(owner.token())).await;
        let code = refused.expect_err(&name(&method)).code();
        assert_eq!(code, Code::OutOfRange, "{}", name(&method));
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn every_service_reports_its_health_and_its_schema() {
    use tonic_health::pb::{
        HealthCheckRequest, health_check_response::ServingStatus, health_client::HealthClient,
    };
    use tonic_reflection::pb::v1::{
        ServerReflectionRequest, server_reflection_client::ServerReflectionClient,
        server_reflection_request::MessageRequest,
    };
    use tonic_reflection::pb::v1alpha;
    let platform = Platform::on_sqlite().await;
    let keys = api::identity::v1::key_service_client::KeyServiceClient::new(platform.identity());
    let mut keys = keys.send_compressed(tonic::codec::CompressionEncoding::Gzip);
    keys.get_key_set(api::identity::v1::GetKeySetRequest {}).await.expect("gzip is accepted");
    for channel in [platform.identity(), platform.organisation(), platform.notification()] {
        // The health status follows the readiness within a second.
        eventually("it is serving", async || {
            let asking = HealthCheckRequest { service: String::new() };
            let health = HealthClient::new(channel.clone()).check(asking).await;
            let status = health.expect("an answer").into_inner().status();
            (status == ServingStatus::Serving).then_some(())
        })
        .await;

        let asking = ServerReflectionRequest {
            host: String::new(),
            message_request: Some(MessageRequest::ListServices(String::new())),
        };
        let mut client = ServerReflectionClient::new(channel.clone());
        let answers = client.server_reflection_info(tokio_stream::iter([asking])).await;
        let answer = answers.expect("an answer").into_inner().message().await.expect("an answer");
        let answer = format!("{answer:?}");
        assert!(answer.contains("usher.organisation.v1.InvitationService"), "{answer}");
        assert!(answer.contains("grpc.health.v1.Health") && !answer.contains("OpenId"), "{answer}");

        let list = v1alpha::server_reflection_request::MessageRequest::ListServices(String::new());
        let asking =
            v1alpha::ServerReflectionRequest { host: String::new(), message_request: Some(list) };
        let mut client = v1alpha::server_reflection_client::ServerReflectionClient::new(channel);
        let answers = client.server_reflection_info(tokio_stream::iter([asking])).await;
        let answer = answers.expect("v1alpha").into_inner().message().await.expect("v1alpha");
        assert!(format!("{answer:?}").contains("usher.organisation.v1.InvitationService"));
    }
}

fn methods() -> Vec<MethodDescriptor> {
    let pool = DescriptorPool::decode(api::DESCRIPTORS).expect("the descriptor set");
    let methods: Vec<_> = pool
        .services()
        .filter(|service| service.full_name().starts_with("usher."))
        .flat_map(|service| service.methods().collect::<Vec<_>>())
        .collect();
    assert!(methods.len() > 20, "the descriptor set holds {} RPCs", methods.len());
    methods
}

fn name(method: &MethodDescriptor) -> String {
    format!("{}/{}", method.parent_service().full_name(), method.name())
}

/// Returns a request with well-formed fields that name existing things, so that only missing rights can cause
/// a refusal.
fn plausible_request(method: &MethodDescriptor, organisation: &str, invitation: &str) -> Bytes {
    let id_is_invitation = method.input().full_name().contains("Invitation");
    fill(method, |field| match field {
        "organisation_id" | "parent_id" => organisation,
        "id" if !id_is_invitation => organisation,
        // A delivery is about one thing only.
        "access_request_id" | "user_id" if method.name() == "ClaimDelivery" => "",
        // Callers ask for themselves.
        "member_id" if method.name() == "CreateAccessRequest" => "",
        // A role belongs either to an organisation or to an application.
        "application_id" if ["CreateRole", "ListRoles"].contains(&method.name()) => "",
        // A key that one call has used would refuse all others, whatever the caller's rights.
        "request_id" | "after" => "",
        // Only the operator may choose these.
        "resource_key" | "secret" | "callback_secret" => "",
        "client_id" | "client_secret" if method.name() == "CreateApplication" => "",
        "kind" if method.name() == "AdoptResource" => "organisation",
        "kind" if method.parent_service().name() == "ResourceKeyService" => "application",
        field if field == "id" || field.ends_with("_id") => invitation,
        // A code goes either to a mail address or to a phone.
        "phone" if method.name().ends_with("VerificationCode") => "",
        "phone" => "+442079460000",
        "email" if method.name() == "ExplainAccess" => "",
        "email" | "recipient" => "eve@example.com",
        "name" | "key" | "replacement" => "another",
        "code" => "123456",
        "domain" => "example.com",
        "colour" => "#1f4f8f",
        "time_zone" => "UTC",
        "template" => "invitation-new-user",
        "locale" | "language" => "en",
        "reply_to" => "eve@example.com",
        // Only addresses in the platform's mail domains are accepted.
        "from_address" => "",
        "enhanced_status" => "5.1.1",
        "role" | "default_role" => "user",
        "permission" => "organisations.read",
        "action" => "invitations.create",
        "order_by" => "created_at",
        "paths" if method.name() == "UpdateServiceAccount" => "disabled",
        "paths" if method.name() == "UpdateGroupMapping" => "group_name",
        "paths" => "display_name",
        "access_url" | "changes_url" | "subject_source" => "",
        // A person is named either by identifier or by subject.
        "subject" if method.name() == "GetPersonAccess" => "",
        "initiate_login_url" | "backchannel_logout_url" => "https://shop.example/login",
        "workload_issuer" | "workload_subject" => "",
        "id_token_algorithm" => "RS256",
        _ => "A plausible text",
    })
}

fn malformed_request(method: &MethodDescriptor) -> Bytes {
    fill(method, |field| match field {
        // A valid mask lets the service look at the other fields.
        "paths" => "display_name",
        _ => "\u{0}\r\nnot anything\u{202e}",
    })
}

fn fill<'a>(method: &MethodDescriptor, text: impl Fn(&str) -> &'a str + Copy) -> Bytes {
    use prost::Message as _;
    Bytes::from(message(method.input(), text).encode_to_vec())
}

fn message<'a>(
    descriptor: prost_reflect::MessageDescriptor,
    text: impl Fn(&str) -> &'a str + Copy,
) -> prost_reflect::DynamicMessage {
    use prost_reflect::{DynamicMessage, Kind, Value};
    let mut filled = DynamicMessage::new(descriptor.clone());
    for field in descriptor.fields() {
        let value = match field.kind() {
            _ if field.name() == "newer_variables" => continue,
            _ if field.is_map() => variables(),
            Kind::String if field.name() == "paths" => {
                Value::List(vec![Value::String(text("paths").to_owned())])
            }
            Kind::String if field.full_name().ends_with(".GroupMapping.roles") => {
                Value::List(vec![Value::String(text("role").to_owned())])
            }
            // No plausible text is a valid scope or role, so leave the defaults.
            Kind::String if field.is_list() => continue,
            Kind::String if field.name() == "page_token" && text("email").contains('@') => continue,
            Kind::String if field.name() == "etag" => continue,
            Kind::String => Value::String(text(field.name()).to_owned()),
            Kind::Bytes => Value::Bytes(Bytes::from_static(b"an event")),
            Kind::Enum(_) => Value::EnumNumber(1),
            Kind::Int32 if field.name() == "reply_code" => Value::I32(550),
            Kind::Int32 => Value::I32(1),
            // Other moments are optional, and one could contradict another.
            Kind::Message(inner)
                if field.name() == "event_time"
                    || field.full_name().ends_with("DeliveriesRequest.since")
                    || !inner.full_name().ends_with("Timestamp") =>
            {
                let one = Value::Message(message(inner, text));
                if field.is_list() { Value::List(vec![one]) } else { one }
            }
            _ => continue,
        };
        filled.set_field(&field, value);
    }
    filled
}

/// Returns values for the variables of the mail templates.
fn variables() -> prost_reflect::Value {
    use prost_reflect::{MapKey, Value};
    let known = [
        ("recipient_name", "Eve"),
        ("organisation_name", "ABC Holdings"),
        ("inviter_name", "Ada"),
        ("roles", "user"),
        ("link", "https://usher.example/invitations/x"),
        ("expires_at", "2026-01-31T12:00:00Z"),
    ];
    let known = known.map(|(key, value)| (MapKey::String(key.into()), Value::String(value.into())));
    Value::Map(known.into_iter().collect())
}

async fn call(
    platform: &Platform,
    method: &MethodDescriptor,
    body: Bytes,
    token: Option<&str>,
) -> Result<Bytes, Status> {
    let package = method.parent_service().package_name().to_owned();
    let [identity, organisation] = platform.identity_and_organisation_urls();
    let (url, connect): (_, fn(&Platform) -> Channel) = match package.as_str() {
        "usher.identity.v1" => (identity, Platform::identity),
        "usher.organisation.v1" => (organisation, Platform::organisation),
        _ if method.name() == "PurgeAccount" => (identity, Platform::identity),
        _ if method.parent_service().name() == "ResourceKeyService" => {
            (organisation, Platform::organisation)
        }
        _ => (platform.notification_url().to_owned(), Platform::notification),
    };
    thread_local! {
        /// A test makes thousands of calls, and a new connection costs as much as a call.
        static CHANNELS: RefCell<HashMap<String, Channel>> = RefCell::default();
    }
    let channel =
        CHANNELS.with_borrow_mut(|it| it.entry(url).or_insert_with(|| connect(platform)).clone());
    let request = match token {
        Some(token) => testkit::with_token(token, body),
        None => Request::new(body),
    };
    let path = format!("/{}", name(method)).parse().expect("a path");
    let mut client = Grpc::new(channel);
    client.ready().await.expect("a connection");
    if method.is_server_streaming() && !method.is_client_streaming() {
        // A stream may never end, so its first message is the answer.
        let mut stream = client.server_streaming(request, path, Raw).await?.into_inner();
        return Ok(stream.message().await?.unwrap_or_default());
    }
    Ok(client.unary(request, path, Raw).await?.into_inner())
}

/// A codec that passes bytes through unchanged.
struct Raw;

impl Codec for Raw {
    type Encode = Bytes;
    type Decode = Bytes;
    type Encoder = Self;
    type Decoder = Self;

    fn encoder(&mut self) -> Self {
        Self
    }

    fn decoder(&mut self) -> Self {
        Self
    }
}

impl Encoder for Raw {
    type Item = Bytes;
    type Error = Status;

    fn encode(&mut self, item: Bytes, to: &mut EncodeBuf<'_>) -> Result<(), Status> {
        bytes::BufMut::put(to, item);
        Ok(())
    }
}

impl Decoder for Raw {
    type Item = Bytes;
    type Error = Status;

    fn decode(&mut self, from: &mut DecodeBuf<'_>) -> Result<Option<Bytes>, Status> {
        let length = bytes::Buf::remaining(from);
        Ok(Some(bytes::Buf::copy_to_bytes(from, length)))
    }
}
