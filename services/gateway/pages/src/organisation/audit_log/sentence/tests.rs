use std::collections::HashMap;

use api::organisation::v1::ActorKind;
use gateway_web::language::{Reader, follow_mail};

use super::*;

/// Tells what Grace did to Ada, from the action, the kind of target and the details.
fn tell(words: &str) -> String {
    let mut words = words.split(' ').map(str::to_owned);
    let record = AuditRecord {
        actor_id: "g".to_owned(),
        action: words.next().unwrap(),
        target_kind: words.next().unwrap(),
        target_id: "a".to_owned(),
        details: words.collect(),
        ..Default::default()
    };
    let names = [("g", "Grace"), ("a", "Ada")].map(|(id, name)| (id.into(), name.into())).into();
    text(&Names { names, ..Names::default() }.sentence(&record))
}

#[test]
fn an_unforeseen_record_gets_a_neutral_sentence() {
    let refusal = AuditRecord {
        action: "members.transfer".to_owned(),
        refusal: "PERMISSION_MISSING".to_owned(),
        ..Default::default()
    };
    let refused = text(&Names::default().sentence(&refusal));
    assert_eq!(refused, "Somebody tried to do something, but was refused.");
    for record in [
        "reviews.close membership",
        "reviews.close invitation state=accepted",
        "reviews.update review field=name",
        "organisations.move membership",
        "members.remove application_access",
        "members.remove device",
        "members.list membership",
        "organisations.archive invitation state=revoked reason=archived",
        "invitations.accept invitation state=revoked",
        "invitations.accept access_request state=withdrawn",
        "organisations.archive access_request state=withdrawn reason=archived",
    ] {
        assert_eq!(tell(record), "Grace changed something.", "{record}");
        Reader::current().scope(|| {
            follow_mail("de");
            assert_eq!(tell(record), "Grace hat etwas geändert.", "{record}");
        });
    }
}

#[test]
fn a_side_effect_is_told_with_its_cause() {
    for (record, expected) in [
        ("users.erase membership", "because the account was deleted"),
        ("users.suspend user reason=full_sync field=status", "A full sync found this"),
        ("users.dispose membership", "because the account was deleted"),
        ("service_accounts.delete membership", "because the account was deleted"),
        ("invitations.accept membership roles=user", "an invitation as Member"),
        ("members.update membership changed=expires_at", "begins or ends"),
        ("members.update membership changed=roles", "updated the membership"),
        ("members.create membership roles=user reason=member_moved", "moved Ada from"),
        ("members.remove membership roles=user reason=member_moved", "moved Ada to"),
        ("members.restore application_access", "Ada got access"),
        ("invitations.accept application_access", "Ada got access"),
        ("access_requests.approve application_access", "Ada got access"),
        ("resource_keys.adopt invitation", "under the control of usher apply"),
        ("members.suspend invitation reason=membership_ended", "was suspended"),
        ("users.suspend invitation reason=membership_ended", "or the account"),
        ("invitations.revoke invitation reason=membership_ended", "Grace revoked"),
        ("invitations.replace_owner invitation reason=replaced", "Grace replaced"),
        ("users.correct_email invitation reason=address_replaced", "another address"),
        ("members.resume invitation state=revoked reason=joined", "no longer needed"),
        ("applications.grant_access invitation state=accepted", "already had its roles"),
        ("users.import invitation state=accepted", "already had its roles"),
        ("invitations.accept access_request", "is waiting for approval"),
        ("members.suspend access_request reason=membership_ended", "was suspended"),
        ("members.end access_request reason=membership_ended", "a membership ended"),
        ("access_requests.withdraw access_request reason=membership_ended", "withdrew"),
        ("members.update invitation reason=role_lost", "was taken away"),
        ("applications.grant_access access_request reason=role_lost", "was taken away"),
        ("applications.withdraw_access invitation reason=access_withdrawn", "was removed"),
        ("applications.withdraw_access access_request reason=access_withdrawn", "was removed"),
        ("roles.delete access_request reason=role_deleted", "no longer available"),
        ("access_requests.remind_and_expire access_request overdue", "became overdue"),
        ("access_requests.keep_time access_request overdue", "became overdue"),
        ("members.remove access_request state=withdrawn", "a membership ended"),
        ("roles.delete access_request state=withdrawn", "no longer available"),
    ] {
        assert!(tell(record).contains(expected), "{record}: {}", tell(record));
    }
}

#[test]
fn conflicts_recovery_codes_and_mapping_states_have_own_sentences() {
    for (record, ending) in [
        ("users.update user field=directory_conflict", "Ada belongs to a directory’s person."),
        (
            "directories.update directory field=released_domain field=old.example",
            "released a work domain. Changed: old.example.",
        ),
        ("users.update user field=factors recovery_code=c1", "Ada used a recovery code."),
        ("users.update user field=identity_linked", "Ada connected a social provider."),
        ("users.update user field=identity_unlinked", "provider from the account of Ada."),
        ("users.update user field=factors", "Changed: factors."),
        ("members.remove membership reason=organisation_moved", "service account is bound to."),
        (
            "group_mappings.update group_mapping group=Staff state=disabled",
            "another top-level organisation.",
        ),
        ("group_mappings.update group_mapping roles=user state=confirmed", "Member again."),
        ("group_mappings.update group_mapping roles=user taken_over=2", "direct roles: Member."),
    ] {
        assert!(tell(record).ends_with(ending), "{record}: {}", tell(record));
    }
}

fn text(parts: &[Part]) -> String {
    parts.iter().map(|part| part.text.as_str()).collect()
}

#[test]
fn records_are_told_in_words() {
    let named = |pairs: &[(&str, &str)]| {
        pairs.iter().map(|(id, name)| ((*id).to_owned(), (*name).to_owned())).collect()
    };
    let names = Names {
        names: named(&[
            ("g", "Grace Hopper"),
            ("h", "Grace Hopper"),
            ("a", "Ada Lovelace"),
            ("i", "eve@example.com"),
            ("q", "Ada Lovelace"),
            ("p", "Portal"),
            ("o", "Office"),
            ("o/head", "Head of year"),
            ("p/head", "Head teacher"),
        ]),
        members: named(&[("a", "o")]),
    };
    let tell = |action: &str, target: (&str, &str), details: &[&str]| {
        let record = AuditRecord {
            actor_id: "g".to_owned(),
            actor_kind: ActorKind::Person.into(),
            organisation_id: "o".to_owned(),
            action: action.to_owned(),
            target_kind: target.0.to_owned(),
            target_id: target.1.to_owned(),
            details: details.iter().map(|it| (*it).to_owned()).collect(),
            ..Default::default()
        };
        names.sentence(&record)
    };
    let ada = ("membership", "a");
    let invitation = ("invitation", "i");
    let roles = |before, after| [format!("before={before}"), format!("roles={after}")];
    for (before, after, expected) in [
        ("user", "admin user", "Grace Hopper gave Ada Lovelace the role Administrator."),
        (
            "user",
            "admin head user",
            "Grace Hopper gave Ada Lovelace the roles Administrator, Head of year.",
        ),
        ("admin user", "user", "Grace Hopper took the role Administrator away from Ada Lovelace."),
        (
            "approver",
            "user",
            "Grace Hopper changed the roles of Ada Lovelace: Member instead of Approver.",
        ),
        ("user", "user", "Grace Hopper updated the membership of Ada Lovelace."),
    ] {
        let [before, after] = &roles(before, after);
        assert_eq!(text(&tell("members.update", ada, &[before, after])), expected);
    }
    for (action, target, details, expected) in [
        (
            "invitations.create",
            invitation,
            &["roles=user"][..],
            "Grace Hopper invited eve@example.com as Member.",
        ),
        (
            "invitations.import",
            ("organisation", "o"),
            &["accounts_told=7"],
            "Grace Hopper checked which people on a list have an account.",
        ),
        (
            "invitations.correct_email",
            invitation,
            &["state=revoked"],
            "Grace Hopper revoked the invitation of eve@example.com.",
        ),
        ("members.remove", ("membership", "g"), &[], "Grace Hopper left the organisation."),
        (
            "members.remove",
            ("membership", "g"),
            &["reason=account_deleted"],
            "The membership of Grace Hopper ended, because the account was deleted.",
        ),
        // Another person can have the same name.
        ("members.remove", ("membership", "h"), &[], "Grace Hopper removed Grace Hopper."),
        (
            "members.remove",
            invitation,
            &["state=revoked", "reason=membership_ended"],
            "The invitation of eve@example.com ended together with a membership or the account.",
        ),
        (
            "access_requests.create",
            ("access_request", "q"),
            &["role:head", "roles=head", "member=a"],
            "Grace Hopper proposed the role Head of year for Ada Lovelace.",
        ),
        (
            "access_requests.create",
            ("access_request", "unknown"),
            &["application:p", "roles=head"],
            "Grace Hopper asked for access to Portal as Head teacher.",
        ),
        (
            "access_requests.reject",
            ("access_request", "q"),
            &["application:p", "roles=head", "state=rejected"],
            "Grace Hopper rejected the request of Ada Lovelace. Requested: Head teacher (Portal).",
        ),
        (
            "access_requests.reject",
            ("access_request", "q"),
            &["state=rejected"],
            "Grace Hopper rejected the request of Ada Lovelace.",
        ),
        (
            "members.update",
            ("access_request", "q"),
            &["role:head", "roles=head", "state=approved", "reason=granted"],
            "The request of Ada Lovelace was closed, because the role was granted in another way. \
             Requested: Head of year.",
        ),
        (
            "organisations.update",
            ("organisation", "o"),
            &["help_text colour", "settings=help_text sign_in_factor minimum_factor"],
            "Grace Hopper changed the settings of Office. Changed: help text, two-step verification.",
        ),
        (
            "templates.update",
            ("template", ""),
            &["template=invitation-reminder", "language=en", "application=p"],
            "Grace Hopper changed an email template. Template: Reminder of an invitation, English (Portal).",
        ),
        (
            "access_requests.approve",
            ada,
            &["roles=admin"],
            "Grace Hopper approved the role Administrator for Ada Lovelace.",
        ),
        (
            "applications.grant_access",
            ("application_access", "a"),
            &["application=p", "roles=head"],
            "Grace Hopper set the roles of Ada Lovelace in Portal to Head teacher.",
        ),
        (
            "organisations.move",
            ("organisation", "o"),
            &["to=x"],
            "Grace Hopper moved Office below another organisation.",
        ),
        (
            "invitations.resend",
            invitation,
            &["issue=2"],
            "Grace Hopper resent the invitation of eve@example.com in the name of its inviter.",
        ),
        (
            "users.unlock",
            ("user", "a"),
            &["field=lockout"],
            "Grace Hopper lifted the lockout of Ada Lovelace.",
        ),
        (
            "users.send_password_reset",
            ("user", "a"),
            &["field=password_reset"],
            "Grace Hopper sent Ada Lovelace a password reset link.",
        ),
        (
            "group_mappings.create",
            ("group_mapping", "m"),
            &["group=Year 7: roles=owner", "roles=head"],
            "Grace Hopper mapped the group Year 7: roles=owner to Head of year.",
        ),
        (
            "group_mappings.delete",
            ("group_mapping", "m"),
            &["group=\u{5e6}\u{5d5}\u{5d5}\u{5ea}", "roles=head"],
            "Grace Hopper deleted the mapping of the group \u{2068}\u{5e6}\u{5d5}\u{5d5}\u{5ea}\u{2069} \
             to Head of year.",
        ),
        (
            "directories.update",
            ("directory", "d"),
            &["field=scim_token"],
            "Grace Hopper changed a directory. Changed: new SCIM token.",
        ),
        ("members.create", ("membership", "g"), &["roles=owner"], "Grace Hopper joined as Owner."),
        ("roles.delete", ("role", "r"), &["key=old"], "Grace Hopper deleted the role old."),
        ("members.remove", ("membership", "gone"), &[], "Grace Hopper removed somebody."),
        ("x.y", ("z", "a"), &[], "Grace Hopper changed something."),
    ] {
        assert_eq!(text(&tell(action, target, details)), expected);
    }
    // The person is linked only if they are still a member.
    let links = |parts: Vec<Part>| parts.into_iter().filter_map(|it| it.link).collect::<Vec<_>>();
    assert_eq!(links(tell("members.suspend", ada, &[])), ["/organisations/o/members/a"]);
    assert_eq!(
        links(tell("invitations.revoke", invitation, &[])),
        ["/organisations/o/invitations/i"]
    );
}

#[test]
fn the_author_is_named_as_well_as_possible() {
    let names = HashMap::from([
        ("g".to_owned(), "Grace".to_owned()),
        ("p".to_owned(), "Portal".to_owned()),
    ]);
    let names = Names { names, ..Names::default() };
    let tell = |actor: &str, kind: ActorKind, on_behalf_of: &str| {
        let record = AuditRecord {
            actor_id: actor.to_owned(),
            actor_kind: kind.into(),
            on_behalf_of_id: on_behalf_of.to_owned(),
            action: "invitations.list".to_owned(),
            refusal: "PERMISSION_MISSING".to_owned(),
            ..Default::default()
        };
        text(&names.sentence(&record))
    };
    let by_application = AuditRecord {
        actor_id: "g".to_owned(),
        actor_kind: ActorKind::Person.into(),
        action: "invitations.list".to_owned(),
        refusal: "PERMISSION_MISSING".to_owned(),
        details: vec!["by_application=p".to_owned()],
        ..Default::default()
    };
    let rest = " tried to see the invitations, but was refused.";
    let told = text(&names.sentence(&by_application));
    assert_eq!(told, format!("Portal on behalf of Grace{rest}"));
    for (actor, kind, on_behalf_of, expected) in [
        ("g", ActorKind::Person, "", "Grace"),
        ("x", ActorKind::Person, "", "Somebody"),
        ("p", ActorKind::ServiceAccount, "g", "Portal on behalf of Grace"),
        ("x", ActorKind::ServiceAccount, "x", "A service account"),
        ("", ActorKind::Usher, "", "Usher"),
    ] {
        assert_eq!(tell(actor, kind, on_behalf_of), format!("{expected}{rest}"));
    }
}
