use proptest::{collection::vec, prelude::*, sample::select, test_runner::RngSeed};

use super::{AuditDetail::*, *};

const ID: Uuid = Uuid::from_u128(7);
const AT: Time = Time::UNIX_EPOCH;

#[test]
fn details_keep_their_released_spelling() {
    let cases = [
        (Access(ID, "a b".into()), "access=ID:a b"),
        (AccountsTold(2), "accounts_told=2"),
        (Added(2), "added=2"),
        (AddedAccess(ID, "a b".into()), "added_access=ID:a b"),
        (AddedIds(vec![ID, ID]), "added_ids=ID ID"),
        (AddedPermissions("a b".into()), "added_permissions=a b"),
        (AddedRoles("a b".into()), "added_roles=a b"),
        (AddedScopes(vec!["a".into(), "b".into()]), "added_scopes=a b"),
        (Application(ID), "application=ID"),
        (ApplicationAccessWithdrawn(2), "application_access_withdrawn=2"),
        (ApplicationRoles("admin user".into()), "application_roles=admin user"),
        (AppliesBelow(true), "applies_below=true"),
        (Before("admin user".into()), "before=admin user"),
        (ByApplication(ID), "by_application=ID"),
        (ByLink, "by=link"),
        (Changed(Mask::of(&["roles", "expires_at"])), "changed=roles expires_at"),
        (Count(2), "count=2"),
        (Credentials(true), "credentials=true"),
        (Decision("keep".into()), "decision=keep"),
        (Delivery(ID), "delivery=ID"),
        (DisplayName, "display_name"),
        (DueAt(AT), "due_at=1970-01-01T00:00:00+00:00"),
        (EraseAccounts(true), "erase_accounts=true"),
        (ExpiresAt(Some(AT)), "expires_at=1970-01-01T00:00:00+00:00"),
        (ExpiresAt(None), "expires_at="),
        (ExpiresAtBefore(None), "expires_at_before="),
        (Export("2:ab".into()), "export=2:ab"),
        (Field("phone".into()), "field=phone"),
        (From(ID), "from=ID"),
        (Gaining(3), "gaining=3"),
        (GivenBelow(Some(false)), "given_below=false"),
        (GivenBelow(None), "given_below=default"),
        (Group("a\u{202e}b".into()), "group=a\u{fffd}b"),
        (Invitable(true), "invitable=true"),
        (InviterBefore(ID), "inviter_before=ID"),
        (Issue(2), "issue=2"),
        (JoinLink(ID), "join_link=ID"),
        (Key("admin".into()), "key=admin"),
        (Language("de".into()), "language=de"),
        (LastRemoved("2:ab".into()), "last_removed=2:ab"),
        (LinkedIdentity(ID), "linked_identity=ID"),
        (Logo, "logo"),
        (Losing(3), "losing=3"),
        (Member(ID), "member=ID"),
        (Organisations(2), "organisations=2"),
        (Overdue, "overdue"),
        (PasswordAccounts("inherit"), "password_accounts=inherit"),
        (PasswordAccountsBefore("inherit"), "password_accounts_before=inherit"),
        (Permissions("a b".into()), "permissions=a b"),
        (PhoneNumber("inherit"), "phone_number=inherit"),
        (PhoneNumberBefore("inherit"), "phone_number_before=inherit"),
        (Protected(true), "protected=true"),
        (RecoveryCode(ID), "recovery_code=ID"),
        (Removed(2), "removed=2"),
        (RemovedAccess(ID, "a b".into()), "removed_access=ID:a b"),
        (RemovedIds(vec![ID, ID]), "removed_ids=ID ID"),
        (RemovedPermissions("a b".into()), "removed_permissions=a b"),
        (RemovedRoles("a b".into()), "removed_roles=a b"),
        (RemovedScopes(vec!["a".into(), "b".into()]), "removed_scopes=a b"),
        (RepeatMonths(3), "repeat_months=3"),
        (ReplacedBy(ID), "replaced_by=ID"),
        (Replacement("admin".into()), "replacement=admin"),
        (RequestedApplication(ID), "application:ID"),
        (RequestedInvitation(ID), "invitation:ID"),
        (RequestedRole("admin".into()), "role:admin"),
        (Review(ID), "review=ID"),
        (Role(ID), "role=ID"),
        (RoleName("a\u{202e}b".into()), "role_name=a\u{fffd}b"),
        (Roles("admin user".into()), "roles=admin user"),
        (Scope("root"), "scope=root"),
        (Settings(vec!["a", "b"]), "settings=a b"),
        (SignInFactor("inherit"), "sign_in_factor=inherit"),
        (SignInFactorBefore("inherit"), "sign_in_factor_before=inherit"),
        (Source("keycloak".into()), "source=keycloak"),
        (State("revoked"), "state=revoked"),
        (StopReason("PERMISSION_MISSING"), "reason=PERMISSION_MISSING"),
        (SuppressionReason("complained".into()), "suppression_reason=complained"),
        (TakenOver(3), "taken_over=3"),
        (Template("invitation".into()), "template=invitation"),
        (To(ID), "to=ID"),
        (UpdateMask(Mask::of(&["a", "b.c"])), "a b.c"),
        (ValidFrom(Some(AT)), "valid_from=1970-01-01T00:00:00+00:00"),
        (ValidFrom(None), "valid_from="),
        (ValidFromBefore(None), "valid_from_before="),
        (Version(2), "version=2"),
        (Webhooks(2), "webhooks=2"),
        (WorkloadIssuer("cluster".into()), "workload_issuer=cluster"),
        (WorkloadSubject("system:a".into()), "workload_subject=system:a"),
    ];
    for (detail, line) in &cases {
        assert_eq!(detail.to_string(), line.replace("ID", &ID.to_string()));
    }
    for kind in DetailKind::ALL.iter().filter(|it| **it != DetailKind::UpdateMask) {
        assert!(kind.find(cases.iter().map(|it| it.1)).is_some(), "{kind:?} has no case");
    }
}

#[test]
fn reasons_keep_their_released_spelling() {
    for (reason, line) in [
        (AuditReason::AccessWithdrawn, "reason=access_withdrawn"),
        (AuditReason::AccountDeleted, "reason=account_deleted"),
        (AuditReason::AddressReplaced, "reason=address_replaced"),
        (AuditReason::ApplicationRemoved, "reason=application_removed"),
        (AuditReason::FullSync, "reason=full_sync"),
        (AuditReason::Granted, "reason=granted"),
        (AuditReason::Joined, "reason=joined"),
        (AuditReason::MemberMoved, "reason=member_moved"),
        (AuditReason::MembershipEnded, "reason=membership_ended"),
        (AuditReason::OrganisationMoved, "reason=organisation_moved"),
        (AuditReason::Replaced, "reason=replaced"),
        (AuditReason::RoleDeleted, "reason=role_deleted"),
        (AuditReason::RoleLost, "reason=role_lost"),
    ] {
        assert_eq!(Reason(reason).to_string(), line);
        assert_eq!(AuditReason::find(["roles=a", line]), Some(reason));
    }
}

#[test]
fn unknown_lines_are_skipped() {
    let lines = ["", "overdue_by=2", "application_roles=a", "reason=new", "application:x"];
    assert_eq!(DetailKind::Overdue.find(lines), None);
    assert_eq!(DetailKind::Roles.find(lines), None);
    assert_eq!(AuditReason::find(lines), None);
    assert_eq!(AuditDetail::find_application(lines), Some("x"));
}

#[test]
fn an_identifier_is_found_beside_each_separator() {
    for detail in [ByApplication(ID), RequestedInvitation(ID), Access(ID, "a".to_owned())] {
        assert!(AuditDetail::has_id_value(&detail.to_string()), "{detail}");
    }
    assert!(!AuditDetail::has_id_value("roles=admin user"));
}

#[test]
fn a_name_mentions_nobody() {
    let count = |detail: AuditDetail| AuditDetail::mentioned_ids(&detail.to_string()).count();
    assert_eq!(count(Group(ID.to_string())), 0);
    assert_eq!(count(RoleName(ID.to_string())), 0);
    assert_eq!(count(RequestedInvitation(ID)), 1);
    assert_eq!(count(AddedIds(vec![ID, ID])), 2);
}

proptest! {
    #![proptest_config(ProptestConfig {
        failure_persistence: None,
        rng_seed: RngSeed::Fixed(1),
        ..ProptestConfig::default()
    })]

    #[test]
    fn a_value_never_becomes_another_detail(value in "(\n|roles=|[a-c =:ä]){0,8}") {
        let text = format!("{}\n{}", Field(value.clone()), Roles("user".into()));
        let expected = value.replace('\n', "\u{fffd}");
        prop_assert_eq!(DetailKind::Field.find(text.lines()), Some(expected.as_str()));
        prop_assert_eq!(DetailKind::Roles.find(text.lines()), Some("user"));
    }

    #[test]
    fn only_the_whole_name_matches(
        kind in select(vec![DetailKind::Added, DetailKind::AddedIds]),
        lines in vec("x?added(_ids)?[=:]?[a-c =ä]{0,5}", 0..8),
    ) {
        let pairs = lines.iter().filter_map(|line| line.split_once('='));
        let values = Vec::from_iter(pairs.filter(|it| it.0 == kind.name()).map(|it| it.1));
        prop_assert_eq!(kind.find(&lines), values.first().copied());
        prop_assert!(kind.words(&lines).eq(values.join(" ").split_whitespace()));
    }
}
