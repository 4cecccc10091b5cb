use api::organisation::v1::*;
use prost_types::FieldMask;
use testkit::TestInfra;

use super::{as_listed, create_role, get};
use crate::testing::{Account, TestService, reason, violations};

testkit::on_both_databases!(
    #[long_on_postgres]
    every_wrong_field_of_a_new_organisation_is_named_at_once,
    #[long_on_postgres]
    a_caller_who_may_not_read_the_parent_learns_nothing_about_its_roles,
    a_policy_is_stored_normalised_and_changed_field_by_field,
    the_effective_policy_is_what_invitations_follow,
    a_renamed_organisation_is_found_only_by_its_new_name,
    #[long_on_postgres]
    an_update_needs_a_valid_mask_and_the_current_etag,
    #[long_on_postgres]
    the_tree_can_be_as_deep_as_the_setting_allows,
);

fn policy(domains: &[&str], default_role: &str) -> InvitationPolicy {
    InvitationPolicy {
        allowed_domains: domains.iter().map(|it| (*it).to_owned()).collect(),
        default_role: default_role.to_owned(),
        ..Default::default()
    }
}

async fn create(
    who: &Account,
    parent: &str,
    name: &str,
    policy: InvitationPolicy,
) -> Result<Organisation, tonic::Status> {
    let request = CreateOrganisationRequest {
        display_name: name.to_owned(),
        parent_id: parent.to_owned(),
        invitation_policy: Some(policy),
        ..Default::default()
    };
    Ok(who.organisations().create_organisation(request).await?.into_inner().organisation.unwrap())
}

async fn update(
    who: &Account,
    organisation: Organisation,
    paths: &[&str],
) -> Result<Organisation, tonic::Status> {
    let paths = paths.iter().map(|it| (*it).to_owned()).collect();
    let request = UpdateOrganisationRequest {
        organisation: Some(organisation),
        update_mask: Some(FieldMask { paths }),
        ..Default::default()
    };
    Ok(who.organisations().update_organisation(request).await?.into_inner().organisation.unwrap())
}

async fn every_wrong_field_of_a_new_organisation_is_named_at_once(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC Holdings").await;
    let mut wrong = policy(&["example.com", "no domain"], "nobody-knows-it");
    wrong.existing_account = 7;
    let named = violations(create(&owner, &root, "", wrong).await);
    assert_eq!(
        named,
        [
            "display_name",
            "invitation_policy.allowed_domains[1]",
            "invitation_policy.existing_account",
            "invitation_policy.default_role",
        ]
    );
    let many: Vec<_> = (0..51).map(|n| format!("d{n}.example")).collect();
    let many: Vec<_> = many.iter().map(String::as_str).collect();
    let named = violations(create(&owner, &root, "Child", policy(&many, "")).await);
    assert_eq!(named, ["invitation_policy.allowed_domains"]);
    // The role `support` can be granted only at the platform.
    let platform = fixture.platform_owner().await;
    let named = violations(create(&platform, "", "Root", policy(&[], "support")).await);
    assert_eq!(named, ["invitation_policy.default_role"]);
}

async fn a_caller_who_may_not_read_the_parent_learns_nothing_about_its_roles(
    test_infra: TestInfra,
) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC Holdings").await;
    create_role(&owner, &root, "team", &[]).await;
    let stranger = fixture.person("eve@example.com");
    for role in ["team", "nobody-knows-it"] {
        let named = violations(create(&stranger, &root, "", policy(&[], role)).await);
        assert_eq!(named, ["display_name"], "{role}");
        let refused = create(&stranger, &root, "Child", policy(&[], role)).await;
        assert_eq!(reason(refused), "ORGANISATION_NOT_FOUND", "{role}");
    }
}

async fn a_policy_is_stored_normalised_and_changed_field_by_field(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC Holdings").await;
    create_role(&owner, &root, "Team", &[]).await;
    let domains = ["EXAMPLE.com", "b\u{fc}cher.example", "example.com"];
    let child = create(&owner, &root, "Child", policy(&domains, "TEAM")).await.unwrap();
    let kept = child.invitation_policy.clone().unwrap();
    assert_eq!(kept.allowed_domains, ["example.com", "xn--bcher-kva.example"]);
    assert_eq!(kept.default_role, "Team");

    let mut wanted = child.clone();
    wanted.invitation_policy = Some(InvitationPolicy {
        required_fields: Vec::new(),
        reply_to_inviter: false,
        default_application_id: String::new(),
        life_hours: 0,
        approval_required: true,
        existing_account: ExistingAccountPolicy::Refuse.into(),
        // The mask does not name these two fields, so they are ignored.
        default_role: "not a key".to_owned(),
        allowed_domains: vec!["no domain".to_owned()],
    });
    let paths = ["invitation_policy.approval_required", "invitation_policy.existing_account"];
    let changed = update(&owner, wanted, &paths).await.unwrap();
    let expected = InvitationPolicy {
        approval_required: true,
        existing_account: ExistingAccountPolicy::Refuse.into(),
        ..kept
    };
    assert_eq!(changed.invitation_policy, Some(expected));
    assert_eq!(changed.display_name, "Child");

    let cleared = Organisation { invitation_policy: None, ..changed };
    let cleared = update(&owner, cleared, &["invitation_policy"]).await.unwrap();
    assert_eq!(cleared.invitation_policy, Some(InvitationPolicy::default()));
    assert_eq!(as_listed(get(&owner, &cleared.id).await.unwrap()), cleared);
}

async fn the_effective_policy_is_what_invitations_follow(test_infra: TestInfra) {
    let fixture = TestService::of_depth(test_infra, 3).await;
    let (owner, root) = fixture.root("ABC Holdings").await;
    create_role(&owner, &root, "team", &[]).await;
    let effective =
        async |id: &str| get(&owner, id).await.unwrap().effective_invitation_policy.unwrap();
    let associate = ExistingAccountPolicy::Associate.into();
    let expected =
        InvitationPolicy { existing_account: associate, life_hours: 48, ..policy(&[], "user") };
    assert_eq!(effective(&root).await, expected);

    let above = InvitationPolicy {
        approval_required: true,
        existing_account: ExistingAccountPolicy::Refuse.into(),
        life_hours: 72,
        ..policy(&["a.example", "b.example"], "team")
    };
    let middle = create(&owner, &root, "Middle", above).await.unwrap().id;
    let bottom = create(&owner, &middle, "Bottom", policy(&["b.example", "c.example"], "")).await;
    let bottom = bottom.unwrap();
    let expected = InvitationPolicy {
        approval_required: true,
        existing_account: ExistingAccountPolicy::Refuse.into(),
        life_hours: 72,
        ..policy(&["b.example"], "team")
    };
    assert_eq!(effective(&bottom.id).await, expected);
    assert_eq!(effective(&root).await.allowed_domains, [""; 0]);
    let invite = async |email: &str| {
        let invitation = Invitation {
            organisation_id: bottom.id.clone(),
            email: email.to_owned(),
            ..Default::default()
        };
        let request =
            CreateInvitationRequest { invitation: Some(invitation), ..Default::default() };
        owner.invitations().create_invitation(request).await
    };
    assert_eq!(reason(invite("ada@a.example").await), "DOMAIN_NOT_ALLOWED");
    let invited = invite("ada@b.example").await.unwrap().into_inner().invitation.unwrap();
    assert_eq!(invited.roles, ["team"]);

    // Without a common domain, nobody can be invited. An empty list would say the opposite.
    let other =
        Organisation { invitation_policy: Some(policy(&["c.example"], "")), ..bottom.clone() };
    let changed = update(&owner, other, &["invitation_policy.allowed_domains"]).await.unwrap();
    assert_eq!(effective(&changed.id).await.allowed_domains, ["invalid"]);
    assert_eq!(reason(invite("ada@c.example").await), "DOMAIN_NOT_ALLOWED");
}

async fn a_renamed_organisation_is_found_only_by_its_new_name(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC Holdings").await;
    let renamed = Organisation {
        display_name: "Z\u{fc}rich Trust".to_owned(),
        ..get(&owner, &root).await.unwrap()
    };
    update(&owner, renamed, &["display_name"]).await.unwrap();
    for (query, found) in [
        ("zur", true),
        ("TRUST zuer", true),
        ("trust bern", false),
        ("tru zurich", true),
        ("abc", false),
    ] {
        let request = ListOrganisationsRequest { query: query.to_owned(), ..Default::default() };
        assert_eq!(!super::names(&owner, request).await.is_empty(), found, "{query}");
    }
}

async fn an_update_needs_a_valid_mask_and_the_current_etag(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC Holdings").await;
    let read = get(&owner, &root).await.unwrap();
    for paths in [&[][..], &["parent_id"], &["display_name", "archived"], &["*"]] {
        let named = violations(update(&owner, read.clone(), paths).await);
        assert_eq!(named, ["update_mask"], "{paths:?}");
    }
    update(&owner, read.clone(), &["display_name"]).await.unwrap();
    assert_eq!(reason(update(&owner, read.clone(), &["display_name"]).await), "ETAG_MISMATCH");
    let blind = Organisation { etag: String::new(), ..read.clone() };
    update(&owner, blind, &["display_name"]).await.unwrap();
    let user = fixture.member("user@example.com", &root, &["user"]).await;
    assert_eq!(reason(update(&user, read.clone(), &["display_name"]).await), "PERMISSION_MISSING");
    // A caller who can read the organisation gets the unknown role among the wrong fields.
    let wrong = Organisation {
        display_name: String::new(),
        invitation_policy: Some(policy(&[], "nobody-knows-it")),
        ..read
    };
    let named = violations(update(&user, wrong, &["display_name", "invitation_policy"]).await);
    assert_eq!(named, ["organisation.display_name", "organisation.invitation_policy.default_role"]);
}

async fn the_tree_can_be_as_deep_as_the_setting_allows(test_infra: TestInfra) {
    let fixture = TestService::of_depth(test_infra, 8).await;
    let (owner, root) = fixture.root("Tier 1").await;
    let mut lowest = root;
    for tier in 2..=8 {
        lowest = fixture.organisation(&owner, &format!("Tier {tier}"), &lowest).await;
    }
    let request = CreateOrganisationRequest {
        display_name: "Tier 9".to_owned(),
        parent_id: lowest.clone(),
        ..Default::default()
    };
    let refused = owner.organisations().create_organisation(request).await;
    assert_eq!(reason(refused), "DEPTH_EXCEEDED");
    // Rights at the root apply at the lowest tier.
    assert!(fixture.allows(&owner, &lowest, "owners.manage").await);
}
