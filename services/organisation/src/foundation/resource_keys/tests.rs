mod settings;

use std::sync::Arc;

use api::{operations::v1::*, organisation::v1::*};
use base64::{Engine as _, engine::general_purpose::STANDARD};
use prost_types::FieldMask;
use sea_orm::EntityTrait as _;
use testkit::{HttpRequest, HttpSink, TestInfra, eventually};
use tonic::Status;

use crate::{
    entity::{application, organisation::PLATFORM},
    outbound::webhooks::signed_delivery::sign,
    testing::{Account, TestService, reason, violations},
};

testkit::on_both_databases!(
    #[long_on_postgres]
    t06_only_the_operator_chooses_keys_client_ids_and_secrets,
    #[long_on_postgres]
    a_client_id_is_never_used_twice,
    a_key_names_one_resource_and_a_resource_has_one_key,
    #[long_on_postgres]
    a_keyed_invitation_is_made_once_whatever_became_of_it,
    #[long_on_postgres]
    t06_the_provisioning_account_invites_anybody_but_an_approver,
    #[long_on_postgres]
    t06_the_provisioning_account_changes_no_rights_of_people,
    #[long_on_postgres]
    t06_the_provisioning_account_makes_no_owner_of_the_platform,
    #[long_on_postgres]
    only_the_first_owner_that_it_invites_needs_no_approval,
    a_chosen_webhook_secret_signs_until_it_is_rotated,
    #[long_on_postgres]
    an_update_that_is_only_validated_changes_nothing,
);

const CLIENT_ID: &str = "7d1f3c9e-52b4-4c8a-9e06-3a5b8f21d470";

fn shop(root: &str) -> CreateApplicationRequest {
    let organisation_id = root.to_owned();
    CreateApplicationRequest {
        organisation_id,
        display_name: "Shop".to_owned(),
        ..Default::default()
    }
}

async fn create(by: &Account, request: CreateApplicationRequest) -> Result<String, Status> {
    Ok(by.applications().create_application(request).await?.into_inner().application.unwrap().id)
}

async fn invite(by: &Account, root: &str, role: &str, key: &str) -> Result<String, Status> {
    let invitation = Invitation {
        organisation_id: root.to_owned(),
        email: "ada@example.com".to_owned(),
        roles: vec![role.to_owned()],
        ..Default::default()
    };
    let request = CreateInvitationRequest {
        invitation: Some(invitation),
        resource_key: key.to_owned(),
        ..Default::default()
    };
    Ok(by.invitations().create_invitation(request).await?.into_inner().invitation.unwrap().id)
}

async fn adopt(by: &Account, key: &str, id: &str) -> String {
    let request = AdoptResourceRequest {
        kind: "organisation".to_owned(),
        key: key.to_owned(),
        resource_id: id.to_owned(),
    };
    reason(by.resource_keys().adopt_resource(request).await)
}

async fn keys(by: &Account) -> Result<Vec<String>, Status> {
    let answer = by.resource_keys().list_resource_keys(ListResourceKeysRequest::default()).await?;
    Ok(answer.into_inner().resource_keys.into_iter().map(|it| it.key).collect())
}

async fn t06_only_the_operator_chooses_keys_client_ids_and_secrets(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (tenant, root) = fixture.root("Acme").await;
    let staff = fixture.member("staff@example.com", &PLATFORM.to_string(), &["admin"]).await;
    let robot = fixture.account("robot", "");
    fixture.grant(&robot, PLATFORM, &["owner"]).await;
    let callback_secret = format!("whsec_{}", STANDARD.encode([7; 32]));
    let requests = [
        CreateApplicationRequest { resource_key: "shop".to_owned(), ..shop(&root) },
        CreateApplicationRequest { client_id: CLIENT_ID.to_owned(), ..shop(&root) },
        CreateApplicationRequest { client_secret: "s".repeat(32), ..shop(&root) },
        CreateApplicationRequest { callback_secret, ..shop(&root) },
    ];

    for who in [&tenant, &staff, &robot] {
        for request in requests.clone() {
            assert_eq!(reason(create(who, request).await), "SCOPE_MISSING");
        }
        let request = CreateOrganisationRequest {
            display_name: "Office".to_owned(),
            parent_id: root.clone(),
            resource_key: "office".to_owned(),
            ..Default::default()
        };
        assert_eq!(reason(who.organisations().create_organisation(request).await), "SCOPE_MISSING");
        assert_eq!(reason(invite(who, &root, "user", "ada").await), "SCOPE_MISSING");
        assert_eq!(adopt(who, "acme", &root).await, "SCOPE_MISSING");
        assert_eq!(reason(keys(who).await), "SCOPE_MISSING");
    }
    let owner = fixture.platform_owner().await;
    for request in requests {
        create(&owner, request).await.unwrap();
    }
    assert_eq!(keys(&owner).await.unwrap(), ["shop"]);
    let short = CreateApplicationRequest { client_secret: "s".repeat(31), ..shop(&root) };
    assert_eq!(violations(create(&owner, short).await), ["client_secret"]);
}

async fn a_client_id_is_never_used_twice(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (tenant, root) = fixture.root("Acme").await;
    let pipeline = fixture.provisioning();
    let with = |id: &str| CreateApplicationRequest {
        client_id: id.to_owned(),
        resource_key: "shop".to_owned(),
        ..shop(&root)
    };
    assert_eq!(create(&pipeline, with(CLIENT_ID)).await.unwrap(), CLIENT_ID);
    let removal = RemoveApplicationRequest { id: CLIENT_ID.to_owned(), ..Default::default() };
    tenant.applications().remove_application(removal).await.unwrap();

    for id in [CLIENT_ID, &root, &tenant.id.to_string(), &kernel::PROVISIONING_ID.to_string()] {
        assert_eq!(violations(create(&pipeline, with(id)).await), ["client_id"], "{id}");
    }
    // The key went with the application.
    create(&pipeline, with("")).await.unwrap();
}

async fn a_key_names_one_resource_and_a_resource_has_one_key(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (_, root) = fixture.root("Acme").await;
    let pipeline = fixture.provisioning();
    let request = CreateOrganisationRequest {
        display_name: "Acme".to_owned(),
        resource_key: "new".to_owned(),
        ..Default::default()
    };
    let [mut first, mut second] = [pipeline.organisations(), pipeline.organisations()];

    let both = tokio::join!(
        first.create_organisation(request.clone()),
        second.create_organisation(request)
    );

    assert_ne!(both.0.is_ok(), both.1.is_ok());
    assert_eq!(reason(both.0.and(both.1)), "RESOURCE_KEY_TAKEN");
    assert_eq!(adopt(&pipeline, "new", &root).await, "RESOURCE_KEY_TAKEN");
    let adopted = adopt(&pipeline, "old", &root).await;
    assert_eq!(adopt(&pipeline, "old", &root).await, adopted);
    assert_eq!(adopt(&pipeline, "other", &root).await, "RESOURCE_KEY_TAKEN");
    assert_eq!(adopt(&pipeline, "none", CLIENT_ID).await, "ORGANISATION_NOT_FOUND");
    assert_eq!(keys(&pipeline).await.unwrap(), ["old", "new"]);
    assert_eq!(fixture.history("resource_keys.adopt", &root).await, 1);
}

async fn a_keyed_invitation_is_made_once_whatever_became_of_it(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (tenant, root) = fixture.root("Acme").await;
    let pipeline = fixture.provisioning();
    let id = invite(&pipeline, &root, "user", "ada").await.unwrap();
    let revocation = RevokeInvitationRequest { id, ..Default::default() };
    tenant.invitations().revoke_invitation(revocation).await.unwrap();

    assert_eq!(reason(invite(&pipeline, &root, "user", "ada").await), "RESOURCE_KEY_TAKEN");

    let request = ListInvitationsRequest { organisation_id: root, ..Default::default() };
    let listed = tenant.invitations().list_invitations(request).await.unwrap();
    assert_eq!(listed.into_inner().invitations.len(), 1);
}

async fn t06_the_provisioning_account_invites_anybody_but_an_approver(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (tenant, root) = fixture.root("Acme").await;
    let pipeline = fixture.provisioning();
    assert_eq!(reason(invite(&pipeline, &root, "Approver", "").await), "PROVISIONING_REFUSED");
    let invitation_policy =
        Some(InvitationPolicy { default_role: "approver".to_owned(), ..Default::default() });
    let request = UpdateOrganisationRequest {
        organisation: Some(Organisation {
            id: root.clone(),
            invitation_policy,
            ..Default::default()
        }),
        update_mask: Some(FieldMask { paths: vec!["invitation_policy".to_owned()] }),
        ..Default::default()
    };
    tenant.organisations().update_organisation(request).await.unwrap();
    let invitation = Invitation {
        organisation_id: root.clone(),
        email: "ada@example.com".to_owned(),
        ..Default::default()
    };
    let by_default = CreateInvitationRequest { invitation: Some(invitation), ..Default::default() };
    assert_eq!(
        reason(pipeline.invitations().create_invitation(by_default).await),
        "PROVISIONING_REFUSED"
    );

    let id = invite(&pipeline, &root, "owner", "").await.unwrap();

    let request =
        GetInvitationMailRequest { invitation_id: id.clone(), issue: 1, ..Default::default() };
    let mail = fixture
        .account("mailer", "invitations.mail")
        .invitations()
        .get_invitation_mail(request)
        .await;
    assert_eq!(mail.unwrap().into_inner().inviter_display_name, "");
    let ada = fixture.person("ada@example.com");
    ada.invitations()
        .accept_invitation(AcceptInvitationRequest { id, ..Default::default() })
        .await
        .unwrap();
    assert!(fixture.allows(&ada, &root, "organisations.move").await);
}

async fn t06_the_provisioning_account_changes_no_rights_of_people(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (tenant, root) = fixture.root("Acme").await;
    let office = fixture.organisation(&tenant, "Office", &root).await;
    let ada = fixture.member("ada@example.com", &root, &["user"]).await;
    let pipeline = fixture.provisioning();
    let application_id = create(&pipeline, shop(&root)).await.unwrap();
    let user_id = ada.id.to_string();
    let roles = vec!["admin".to_owned()];

    let addition = CreateMembershipRequest {
        organisation_id: office,
        user_id: user_id.clone(),
        roles: roles.clone(),
        ..Default::default()
    };
    let membership = Membership {
        organisation_id: root.clone(),
        user_id: user_id.clone(),
        roles,
        ..Default::default()
    };
    let promotion = UpdateMembershipRequest {
        membership: Some(membership),
        update_mask: Some(FieldMask { paths: vec!["roles".to_owned()] }),
        ..Default::default()
    };
    let access = GrantApplicationAccessRequest {
        application_id,
        organisation_id: root,
        user_id,
        ..Default::default()
    };

    let refusals = [
        reason(pipeline.memberships().create_membership(addition).await),
        reason(pipeline.memberships().update_membership(promotion).await),
        reason(pipeline.applications().grant_application_access(access).await),
    ];
    assert_eq!(refusals, ["PROVISIONING_REFUSED"; 3]);
}

async fn t06_the_provisioning_account_makes_no_owner_of_the_platform(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    fixture.platform_owner().await;
    let pipeline = fixture.provisioning();
    let platform = PLATFORM.to_string();
    let add = |role: &str| CreateMembershipRequest {
        organisation_id: platform.clone(),
        user_id: fixture.account("robot", "").id.to_string(),
        roles: vec![role.to_owned()],
        is_service_account: true,
        ..Default::default()
    };

    assert_eq!(reason(invite(&pipeline, &platform, "owner", "").await), "PROVISIONING_REFUSED");
    assert_eq!(
        reason(pipeline.memberships().create_membership(add("owner")).await),
        "PROVISIONING_REFUSED"
    );
    pipeline.memberships().create_membership(add("admin")).await.unwrap();
}

async fn only_the_first_owner_that_it_invites_needs_no_approval(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    fixture.platform_owner().await;
    let pipeline = fixture.provisioning();
    let request = CreateOrganisationRequest {
        display_name: "Acme".to_owned(),
        invitation_policy: Some(InvitationPolicy { approval_required: true, ..Default::default() }),
        ..Default::default()
    };
    let root = pipeline.organisations().create_organisation(request).await.unwrap();
    let root = root.into_inner().organisation.unwrap().id;

    for (email, joins) in [("ada@example.com", true), ("bob@example.com", false)] {
        let roles = vec!["owner".to_owned()];
        let invitation = Invitation {
            organisation_id: root.clone(),
            email: email.to_owned(),
            roles,
            ..Default::default()
        };
        let request =
            CreateInvitationRequest { invitation: Some(invitation), ..Default::default() };
        let invited = pipeline.invitations().create_invitation(request).await.unwrap();
        let id = invited.into_inner().invitation.unwrap().id;
        let person = fixture.person(email);
        person
            .invitations()
            .accept_invitation(AcceptInvitationRequest { id, ..Default::default() })
            .await
            .unwrap();
        assert_eq!(fixture.allows(&person, &root, "organisations.read").await, joins, "{email}");
    }
}

async fn a_chosen_webhook_secret_signs_until_it_is_rotated(mut test_infra: TestInfra) {
    let (sink, access_url) = HttpSink::start(&[]).await;
    Arc::make_mut(&mut test_infra.infra.settings).callback_private_networks = true;
    let fixture = TestService::set(test_infra).await;
    let (tenant, root) = fixture.root("Acme").await;
    let request = CreateApplicationRequest {
        callback_hosts: vec![access_url.split('/').nth(2).unwrap().to_owned()],
        access_url,
        callback_secret: format!("whsec_{}", STANDARD.encode([7; 32])),
        ..shop(&root)
    };
    let is_signed_with = async |number: usize, key: &[u8]| {
        let got: HttpRequest =
            eventually("a webhook", async || sink.got().into_iter().nth(number)).await;
        let signed = format!(
            "{}.{}.{}",
            got.header("webhook-id"),
            got.header("webhook-timestamp"),
            got.body
        );
        got.header("webhook-signature") == sign(key, &signed)
    };
    let remove = async |id: String| {
        let request = RemoveApplicationRequest { id, ..Default::default() };
        tenant.applications().remove_application(request).await.unwrap();
    };

    remove(create(&fixture.provisioning(), request.clone()).await.unwrap()).await;
    assert!(is_signed_with(0, &[7; 32]).await);

    let id = create(&fixture.provisioning(), request).await.unwrap();
    let rotation = RotateCallbackSecretRequest { id: id.clone(), ..Default::default() };
    let rotated =
        tenant.applications().rotate_callback_secret(rotation).await.unwrap().into_inner();
    let stored = application::Entity::find_by_id(kernel::parse_id(&id).unwrap());
    let seed = stored.one(fixture.service.database.read()).await.unwrap().unwrap().callback_seed();
    let derived = fixture.service.callback_key.secret(seed);
    assert_eq!(rotated.callback_secret, format!("whsec_{}", STANDARD.encode(derived)));
    remove(id).await;
    assert!(is_signed_with(1, &derived).await);
}

async fn an_update_that_is_only_validated_changes_nothing(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (tenant, root) = fixture.root("Acme").await;
    let request = UpdateOrganisationRequest {
        organisation: Some(Organisation {
            id: root.clone(),
            display_name: " New ".to_owned(),
            ..Default::default()
        }),
        update_mask: Some(FieldMask { paths: vec!["display_name".to_owned()] }),
        validate_only: true,
        ..Default::default()
    };

    let tried = tenant.organisations().update_organisation(request).await.unwrap().into_inner();

    assert_eq!(tried.organisation.unwrap().display_name, "New");
    let stored =
        tenant.organisations().get_organisation(GetOrganisationRequest { id: root.clone() }).await;
    assert_eq!(stored.unwrap().into_inner().organisation.unwrap().display_name, "Acme");
    assert_eq!(fixture.history("organisations.update", &root).await, 0);
}
