use api::organisation::v1::*;
use kernel::{Duration, fold};
use testkit::TestInfra;

use super::*;
use crate::testing::{TestService, reason, violations};

testkit::on_both_databases!(
    members_and_invited_people_are_listed_in_one_order,
    a_list_is_filtered_by_state_role_and_search_text,
    people_are_found_by_every_word_of_their_name,
    everybody_lists_their_own_memberships,
);

/// Starts a fixture with the members Cid, Ada and Bea, and the invited people Bob and Abe.
async fn set(test_infra: TestInfra) -> (TestService, Account, String) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC").await;
    let child = fixture.organisation(&owner, "Child", &root).await;
    for (name, roles) in [("cid", &["user"][..]), ("ada", &["admin", "user"]), ("bea", &["user"])] {
        fixture.pass(Duration::milliseconds(5));
        fixture.member(&format!("{name}@example.com"), &child, roles).await;
        if name == "ada" {
            invite(&owner, &child, "Bob").await;
        }
    }
    invite(&owner, &child, "Abe").await;
    // A member with a pending invitation is listed once, as a member.
    invite(&owner, &child, "Cid").await;
    (fixture, owner, child)
}

async fn invite(by: &Account, organisation: &str, name: &str) {
    let role = if name == "Cid" { "admin" } else { "user" };
    let request = CreateInvitationRequest {
        invitation: Some(Invitation {
            organisation_id: organisation.to_owned(),
            email: format!("{}@example.com", fold(name)),
            display_name: name.to_owned(),
            roles: keys(&[role]),
            ..Default::default()
        }),
        ..Default::default()
    };
    by.invitations().create_invitation(request).await.unwrap();
}

/// Returns the first letters of all addresses, read in pages of this size.
pub(super) async fn pages(
    by: &Account,
    size: i32,
    request: &ListMembershipsRequest,
) -> Vec<String> {
    let mut names = Vec::new();
    let mut request = ListMembershipsRequest { page_size: size, ..request.clone() };
    loop {
        let answer = by.memberships().list_memberships(request.clone()).await.unwrap().into_inner();
        assert!(answer.memberships.len() <= usize::try_from(size).unwrap());
        names.extend(answer.memberships.iter().map(|it| it.email[..3].to_owned()));
        request.page_token = answer.next_page_token;
        if request.page_token.is_empty() {
            return names;
        }
    }
}

async fn members_and_invited_people_are_listed_in_one_order(test_infra: TestInfra) {
    let (_stage, owner, child) = set(test_infra).await;
    for (order_by, expected) in [
        ("", ["cid", "ada", "bob", "bea", "abe"]),
        ("created_at desc", ["abe", "bea", "bob", "ada", "cid"]),
        ("display_name", ["abe", "ada", "bea", "bob", "cid"]),
        ("display_name desc", ["cid", "bob", "bea", "ada", "abe"]),
    ] {
        let request = ListMembershipsRequest {
            organisation_id: child.clone(),
            order_by: order_by.to_owned(),
            ..Default::default()
        };
        for size in [1, 2, 5, 100] {
            assert_eq!(pages(&owner, size, &request).await, expected, "{order_by} by {size}");
        }
    }
}

async fn people_are_found_by_every_word_of_their_name(test_infra: TestInfra) {
    let (fixture, owner, child) = set(test_infra).await;
    let ada = fixture.person("ada@example.com");
    let name = "Augusta Ada King-Noël, Countess of Lovelace";
    fixture.remember(ada.id, &ada.email, name, fixture.now()).await;
    let request = CreateInvitationRequest {
        invitation: Some(Invitation {
            organisation_id: child.clone(),
            email: "cho@example.com".to_owned(),
            display_name: "Cho-Hee King".to_owned(),
            ..Default::default()
        }),
        ..Default::default()
    };
    owner.invitations().create_invitation(request).await.unwrap();
    for (query, expected) in [
        ("lovelace", &["ada"][..]),
        ("noel ADA", &["ada"]),
        ("kin", &["ada", "cho"]),
        ("hee", &["cho"]),
        ("ing", &[]),
        ("lovelace cho", &[]),
    ] {
        let request = ListMembershipsRequest {
            organisation_id: child.clone(),
            query: query.to_owned(),
            ..Default::default()
        };
        assert_eq!(pages(&owner, 1, &request).await, expected, "{query}");
    }
}

async fn a_list_is_filtered_by_state_role_and_search_text(test_infra: TestInfra) {
    use MembershipState::{Active, Expired, Invited, NotYetValid, Suspended, Unspecified};
    let (fixture, owner, child) = set(test_infra).await;
    let bea = fixture.person("bea@example.com");
    suspend(&owner, &child, &bea).await.unwrap();
    let dan = fixture.member("dan@example.com", &child, &["approver"]).await;
    let begins = Some(api::timestamp(fixture.now() + Duration::days(1)));
    let later = Membership { valid_from: begins, ..Default::default() };
    update(&owner, &child, &dan, later, &["valid_from"]).await.unwrap();
    for (state, role, query, expected) in [
        (Active, "", "", &["ada", "cid"][..]),
        (Suspended, "", "", &["bea"]),
        (NotYetValid, "", "", &["dan"]),
        (Expired, "", "", &[]),
        (Invited, "", "", &["abe", "bob"]),
        (Unspecified, "USER", "", &["abe", "ada", "bea", "bob", "cid"]),
        (Unspecified, "admin", "", &["ada"]),
        (Invited, "admin", "", &[]),
        (Unspecified, "user", " B", &["bea", "bob"]),
        (Suspended, "user", "b", &["bea"]),
        (Unspecified, "", "Bob@", &["bob"]),
        (Unspecified, "", "BEA@example", &["bea"]),
        (Unspecified, "", "%@", &[]),
    ] {
        for order_by in ["display_name", ""] {
            let request = ListMembershipsRequest {
                organisation_id: child.clone(),
                state: state.into(),
                role: role.to_owned(),
                query: query.to_owned(),
                order_by: order_by.to_owned(),
                ..Default::default()
            };
            let mut names = pages(&owner, 2, &request).await;
            names.sort();
            assert_eq!(names, expected, "{state:?} {role} {query} {order_by}");
            let request = ListMembershipsRequest { page_size: 1, show_total: true, ..request };
            let counted = owner.memberships().list_memberships(request).await.unwrap();
            let total = usize::try_from(counted.into_inner().total_size).unwrap();
            assert_eq!(total, expected.len(), "{state:?} {role} {query}");
        }
    }
    // An expired invitation is not listed.
    fixture.pass(Duration::days(3));
    let owner = fixture.person(&owner.email);
    let request = ListMembershipsRequest {
        organisation_id: child.clone(),
        state: Invited.into(),
        ..Default::default()
    };
    assert!(pages(&owner, 5, &request).await.is_empty());
    let request = ListMembershipsRequest {
        organisation_id: child.clone(),
        state: 99,
        role: "unheard-of".to_owned(),
        order_by: "email".to_owned(),
        ..Default::default()
    };
    let answer = owner.memberships().list_memberships(request).await;
    assert_eq!(violations(answer), ["order_by", "state", "role"]);
}

async fn everybody_lists_their_own_memberships(test_infra: TestInfra) {
    let (fixture, owner, child) = set(test_infra).await;
    let ada = fixture.person("ada@example.com");
    let (_, other) = fixture.root("XYZ").await;
    fixture.member("ada@example.com", &other, &["user"]).await;
    suspend(&owner, &child, &ada).await.unwrap();
    let own = async |by: &Account, of: &str, token: &str| {
        let request = ListSubjectMembershipsRequest {
            user_id: of.to_owned(),
            page_size: 1,
            page_token: token.to_owned(),
            ..Default::default()
        };
        Ok::<_, Status>(by.memberships().list_subject_memberships(request).await?.into_inner())
    };
    let first = own(&ada, "", "").await.unwrap();
    assert_eq!(first.memberships[0].organisation_id, child);
    assert_eq!(first.memberships[0].roles, ["admin", "user"]);
    let second = own(&ada, "", &first.next_page_token).await.unwrap();
    assert_eq!(second.memberships[0].organisation_id, other);
    assert_eq!(second.next_page_token, "");
    let id = ada.id.to_string();
    assert_eq!(reason(own(&owner, &id, "").await), "PERMISSION_MISSING");
    let checker = fixture.account("checker", "permissions.check");
    assert_eq!(own(&checker, &id, "").await.unwrap(), first);
}
