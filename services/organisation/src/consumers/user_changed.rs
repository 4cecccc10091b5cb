mod root_leaver;

use api::identity::v1::{UserChange, UserChanged};
use bus::Queue;
use kernel::{AuditAction, AuditDetail, Uuid, parse_id};
use prost::Message as _;
use service::{Consumer, HandlerError, Message};

use crate::{
    Organisations,
    data_care::copies::users::{self, Trigger, UserEvent},
    entity::organisation::PLATFORM,
    foundation::audit::write::{ActorKind, RemoteAction},
};

const QUEUE: Queue =
    Queue { name: "organisation.users", bindings: &[api::events::USER_CHANGED], concurrency: 4 };

/// Returns the consumer that follows changes of accounts.
///
/// It updates the copy of the name, the address and the MFA status, and deletes them with the account. The
/// memberships of a suspended user give no rights, until the account is resumed. A provisioned person gets or loses
/// the roles of their groups. The change is written into the audit log of the platform.
pub(crate) fn consumer(service: Organisations) -> Consumer {
    Consumer::new(QUEUE, move |message| {
        let service = service.clone();
        async move { handle(&service, message).await }
    })
}

pub(crate) async fn handle(service: &Organisations, message: Message) -> Result<(), HandlerError> {
    let event = UserChanged::decode(message.payload.as_slice());
    let event = event.map_err(|_| HandlerError::unreadable())?;
    let (id, record) = decode(&event, &message).ok_or_else(HandlerError::unreadable)?;
    // The account has not changed.
    if is_root_leaver(&event) {
        let is_unused = event.fields == [api::UNUSED_ROOT_LEAVER];
        let stopped = root_leaver::stop(service, &message, record.actor.0, id, is_unused).await;
        return stopped.map_err(|error| HandlerError::Retry(error.to_string()));
    }
    let replaced_by = parse_id(&event.replaced_by_id).ok();
    let was_address_foreign = record.action == AuditAction::UsersCorrectEmail
        || event.fields.iter().any(|it| it == "reassigned_email");
    let event =
        UserEvent { queue: QUEUE.name, id: message.id, record, replaced_by, was_address_foreign };
    let followed = users::follow(service, id, Trigger::Event(&event)).await.map(drop);
    followed.map_err(|error| HandlerError::Retry(error.to_string()))
}

/// Returns true for an event that ends or restores rights. It must not wait behind a directory's first sync.
pub(crate) fn is_urgent(message: &Message) -> bool {
    UserChanged::decode(message.payload.as_slice()).is_ok_and(|event| {
        matches!(event.change(), UserChange::Suspended | UserChange::Resumed | UserChange::Erased)
            || is_root_leaver(&event)
    })
}

fn is_root_leaver(event: &UserChanged) -> bool {
    event.fields == [api::ROOT_LEAVER] || event.fields == [api::UNUSED_ROOT_LEAVER]
}

/// Returns the user, and the record for the audit log.
fn decode(event: &UserChanged, message: &Message) -> Option<(Uuid, RemoteAction)> {
    let user = parse_id(&event.user_id).ok()?;
    let action = match event.change() {
        UserChange::Unspecified => return None,
        UserChange::Updated if event.fields == ["lockout"] => AuditAction::UsersUnlock,
        UserChange::Updated if event.fields == ["password_reset"] => {
            AuditAction::UsersSendPasswordReset
        }
        UserChange::Updated if event.fields == ["email_verified"] => AuditAction::UsersVerifyEmail,
        // A directory has provisioned, adopted or released the account.
        UserChange::Updated if event.fields == ["provisioned_by_id"] => AuditAction::UsersProvision,
        UserChange::Updated => AuditAction::UsersUpdate,
        UserChange::Password => AuditAction::UsersChangePassword,
        // An administrator has suspended the account, or a directory has deactivated it.
        UserChange::Suspended => AuditAction::UsersSuspend,
        UserChange::Resumed => AuditAction::UsersResume,
        UserChange::Email if !event.replaced_by_id.is_empty() => AuditAction::UsersReleaseEmail,
        UserChange::Email if event.fields.iter().any(|it| it == "unverified_email") => {
            AuditAction::UsersCorrectEmail
        }
        UserChange::Email => AuditAction::UsersChangeEmail,
        UserChange::Erased => AuditAction::UsersErase,
        UserChange::Disposed => AuditAction::UsersDispose,
        UserChange::SignedOut => AuditAction::UsersSignOut,
    };
    let kind = if event.by_service_account { ActorKind::ServiceAccount } else { ActorKind::Person };
    let (actor, kind) = match event.actor_id.as_str() {
        "" if event.change() == UserChange::Disposed => (Uuid::nil(), ActorKind::Usher),
        // The reader of the mailbox has not proved that they are this user.
        "" if !event.replaced_by_id.is_empty() => (Uuid::nil(), ActorKind::Usher),
        // Two addresses want the account, or a waiting time has ended. So nobody knows if this was the user.
        "" if event
            .fields
            .iter()
            .any(|it| ["email_dispute", "email_replacement", "all_factors"].contains(&&**it)) =>
        {
            (Uuid::nil(), ActorKind::Usher)
        }
        // The removal follows from another change, which has its own record.
        "" if event.fields == ["identity_unlinked"] => (Uuid::nil(), ActorKind::Usher),
        // A person with an emailed link was not signed in, but is the user.
        "" => (user, kind),
        actor => (parse_id(actor).ok()?, kind),
    };
    let fields = event.fields.iter().take(10).cloned().map(AuditDetail::Field);
    let successor = parse_id(&event.replaced_by_id).ok().map(AuditDetail::ReplacedBy);
    let code = parse_id(&event.recovery_code_id).ok().map(AuditDetail::RecoveryCode);
    let link = parse_id(&event.linked_identity_id).ok().map(AuditDetail::LinkedIdentity);
    let record = RemoteAction {
        actor: (actor, kind),
        action,
        at: message.time,
        organisation: PLATFORM,
        target: ("user", Some(user)),
        details: fields.chain(successor).chain(code).chain(link).collect(),
    };
    Some((user, record))
}

#[cfg(test)]
mod tests {
    mod unverified;

    use api::{
        identity::v1::UserStatus,
        organisation::v1::{
            AcceptInvitationRequest, ChangesRecorded, CreateApplicationRequest,
            GetInvitationRequest, GetMembershipRequest, GrantApplicationAccessRequest,
            MembershipState, ReissueInvitationRequest,
        },
    };
    use kernel::Duration;
    use sea_orm::EntityTrait as _;
    use testkit::{HttpSink, TestInfra, eventually};

    use super::*;
    use crate::{
        entity::{audit_record, invitation_word},
        invitations::tests::{get, revoke},
        shared_rules::people,
        testing::{Account, Replica, TestService, reason},
    };

    testkit::on_both_databases!(
        #[long_on_postgres]
        a_suspended_account_has_no_rights_anywhere,
        #[long_on_postgres]
        each_change_of_an_account_reaches_the_feed_and_the_bus,
        #[long_on_postgres]
        an_older_event_changes_nothing,
        #[long_on_postgres]
        the_help_of_staff_has_its_own_actions_in_the_audit_log,
        #[long_on_postgres]
        the_record_of_a_removed_identity_names_it_for_a_restore,
        #[long_on_postgres]
        the_mfa_status_follows_the_account_and_is_erased_with_it,
        #[long_on_postgres]
        a_suspension_calls_the_applications_of_the_person,
        a_removed_account_leaves_no_name_and_no_membership,
        #[long_on_postgres]
        invitations_go_to_the_user_who_has_taken_the_address,
        #[long_on_postgres]
        a_settled_invitation_does_not_follow_its_address,
    );

    /// The identity service reports a change of an account.
    async fn report(fixture: &TestService, event: UserChanged) {
        let message = Message {
            id: fixture.service.clock.new_id(),
            routing_key: QUEUE.bindings[0].to_owned(),
            source: "usher/identity".to_owned(),
            subject: event.user_id.parse().unwrap(),
            time: fixture.now(),
            payload: event.encode_to_vec(),
            traceparent: None,
            attempt: 1,
            must_arrive: true,
            queue: None,
            redelivered: false,
            has_priority: false,
        };
        for _ in 0..2 {
            handle(&fixture.service, message.clone()).await.unwrap();
        }
    }

    async fn set_status(
        fixture: &TestService,
        who: &Account,
        status: UserStatus,
        change: UserChange,
    ) {
        fixture.set_account_status(who, status);
        let user_id = who.id.to_string();
        report(fixture, UserChanged { user_id, change: change.into(), ..Default::default() }).await;
    }

    async fn each_change_of_an_account_reaches_the_feed_and_the_bus(test_infra: TestInfra) {
        const KEY: &str = "organisation.change.membership.v1";
        let fixture = TestService::set(test_infra).await;
        let received = fixture.listen();
        let (owner, root) = fixture.root("Trust").await;
        let invitation = fixture.invite(&owner, &root, "ada@example.com").await;
        let ada = fixture.person("ada@example.com");
        let request = AcceptInvitationRequest { id: invitation, ..Default::default() };
        ada.invitations().accept_invitation(request).await.unwrap();
        let request = GrantApplicationAccessRequest {
            application_id: crate::applications::tests::create(&owner, &root).await.id,
            organisation_id: root.clone(),
            user_id: ada.id.to_string(),
            ..Default::default()
        };
        owner.applications().grant_application_access(request).await.unwrap();
        fixture.seal_feed().await;
        let mut replica = Replica::new(owner.clone(), &root).await;

        for (status, change, name) in [
            (UserStatus::Suspended, UserChange::Suspended, "ada"),
            (UserStatus::Active, UserChange::Resumed, "ada"),
            (UserStatus::Active, UserChange::Updated, "Ada King"),
            (UserStatus::Disposed, UserChange::Erased, ""),
        ] {
            fixture.pass(Duration::seconds(1));
            fixture.change_account(&ada, |user| user.display_name = name.to_owned());
            set_status(&fixture, &ada, status, change).await;
            fixture.seal_feed().await;

            assert_eq!(replica.differences().await.unwrap(), [""; 0], "{change:?}");
            let published = eventually("the event arrives", async || {
                let events = received.events(KEY, &PLATFORM.to_string());
                let decode = |it: Vec<u8>| ChangesRecorded::decode(&*it).unwrap().changes;
                let now = Some(api::timestamp(fixture.now()));
                events.into_iter().flat_map(decode).find(|it| it.at == now)
            });
            let published = published.await;
            assert_eq!(published.user_id, ada.id.to_string());
            assert_eq!(published.is_gone, change == UserChange::Erased);
        }
    }

    async fn the_help_of_staff_has_its_own_actions_in_the_audit_log(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let user_id = fixture.person("ada@example.com").id.to_string();
        for (field, action) in
            [("lockout", "users.unlock"), ("password_reset", "users.send_password_reset")]
        {
            let event = UserChanged {
                user_id: user_id.clone(),
                change: UserChange::Updated.into(),
                fields: vec![field.to_owned()],
                ..Default::default()
            };
            report(&fixture, event).await;
            assert_eq!(fixture.history(action, &user_id).await, 1, "{action}");
        }
        assert_eq!(fixture.history("users.update", &user_id).await, 0);
    }

    async fn the_record_of_a_removed_identity_names_it_for_a_restore(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let user_id = fixture.person("ada@example.com").id.to_string();
        let link = Uuid::from_u128(9);
        let event = UserChanged {
            user_id,
            change: UserChange::Updated.into(),
            fields: vec!["identity_unlinked".to_owned()],
            linked_identity_id: link.to_string(),
            ..Default::default()
        };
        report(&fixture, event).await;
        let records = audit_record::Entity::find().all(fixture.service.database.read()).await;
        let record = records.unwrap().into_iter().find(|it| it.action == "users.update").unwrap();
        assert_eq!(record.details, format!("field=identity_unlinked\nlinked_identity={link}"));
        assert_eq!(record.actor_kind, audit_record::ActorKind::Usher);
    }

    async fn a_suspended_account_has_no_rights_anywhere(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let (owner, root) = fixture.root("ABC").await;
        let ada = fixture.member("ada@example.com", &root, &["admin"]).await;
        set_status(&fixture, &ada, UserStatus::Suspended, UserChange::Suspended).await;
        assert!(!fixture.allows(&ada, &root, "members.read").await);
        let request = GetMembershipRequest {
            organisation_id: root.clone(),
            user_id: ada.id.to_string(),
            show_allowed_changes: false,
        };
        let shown = owner.memberships().get_membership(request).await.unwrap().into_inner();
        assert_eq!(shown.membership.unwrap().state(), MembershipState::Suspended);
        // A membership that begins now gives no rights either.
        let school = fixture.organisation(&owner, "School", &root).await;
        fixture.grant(&ada, school.parse().unwrap(), &["admin"]).await;
        assert!(!fixture.allows(&ada, &school, "members.read").await);
        assert_eq!(fixture.history("users.suspend", &ada.id.to_string()).await, 1);

        fixture.pass(Duration::seconds(1));
        set_status(&fixture, &ada, UserStatus::Active, UserChange::Resumed).await;
        for organisation in [&root, &school] {
            assert!(fixture.allows(&ada, organisation, "members.read").await);
        }
    }

    async fn a_suspension_calls_the_applications_of_the_person(mut test_infra: TestInfra) {
        let (sink, access_url) = HttpSink::start(&[]).await;
        std::sync::Arc::make_mut(&mut test_infra.infra.settings).callback_private_networks = true;
        let fixture = TestService::set(test_infra).await;
        let (owner, organisation_id) = fixture.root("ABC").await;
        let ada = fixture.member("ada@example.com", &organisation_id, &["user"]).await;
        let request = CreateApplicationRequest {
            organisation_id: organisation_id.clone(),
            display_name: "Timetable".to_owned(),
            callback_hosts: vec![access_url.split('/').nth(2).unwrap().to_owned()],
            access_url,
            ..Default::default()
        };
        let created = owner.applications().create_application(request).await.unwrap();
        let application_id = created.into_inner().application.unwrap().id;
        let request = GrantApplicationAccessRequest {
            application_id,
            organisation_id,
            user_id: ada.id.to_string(),
            ..Default::default()
        };
        owner.applications().grant_application_access(request).await.unwrap();
        set_status(&fixture, &ada, UserStatus::Suspended, UserChange::Suspended).await;
        let second = eventually("the second call", async || sink.got().into_iter().nth(1)).await;
        assert!(second.body.contains(&ada.id.to_string()));
    }

    async fn the_mfa_status_follows_the_account_and_is_erased_with_it(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let (_, root) = fixture.root("ABC").await;
        let ada = fixture.member("ada@example.com", &root, &["user"]).await;
        let copy = async || {
            let known = crate::entity::person::of(fixture.service.database.read(), &[ada.id]).await;
            let known = known.unwrap().remove(&ada.id).unwrap();
            (known.has_mfa, known.last_sign_in_on.is_some())
        };
        for has_mfa in [true, false] {
            fixture.change_account(&ada, |user| {
                user.has_mfa = Some(has_mfa);
                user.last_sign_in_at = Some(api::timestamp(fixture.now()));
            });
            set_status(&fixture, &ada, UserStatus::Active, UserChange::Updated).await;
            assert_eq!(copy().await, (Some(has_mfa), true));
        }
        set_status(&fixture, &ada, UserStatus::Disposed, UserChange::Erased).await;
        assert_eq!(copy().await, (None, false));
    }

    async fn an_older_event_changes_nothing(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let (_, root) = fixture.root("ABC").await;
        let ada = fixture.member("ada@example.com", &root, &["admin"]).await;
        let database = fixture.service.database.write();
        let now = fixture.now();
        let hour = Duration::hours(1);
        let _ = people::suspend(database, ada.id, true, now + hour, now + hour).await.unwrap();
        let _ = people::suspend(database, ada.id, false, now, now).await.unwrap();
        assert!(!fixture.allows(&ada, &root, "members.read").await);
        // A token says nothing about the suspension, however new it is.
        let later = now + hour * 3;
        fixture.remember(ada.id, "ada@example.com", "Ada L", later).await;
        let _ =
            people::suspend(database, ada.id, false, now + hour * 2, now + hour * 2).await.unwrap();
        assert!(fixture.allows(&ada, &root, "members.read").await);
    }

    async fn a_removed_account_leaves_no_name_and_no_membership(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let (owner, root) = fixture.root("ABC").await;
        let expired = fixture.invite(&owner, &root, "ada@example.com").await;
        fixture.pass(Duration::hours(49));
        let owner = fixture.person(&owner.email);
        let ada = fixture.person("ada@example.com");
        let id = fixture.invite(&owner, &root, "ada@example.com").await;
        let request = AcceptInvitationRequest { id: id.clone(), ..Default::default() };
        ada.invitations().accept_invitation(request).await.unwrap();
        fixture.add_former_subject(&ada, "auth0", "auth0|1").await;
        fixture.add_former_subject(&owner, "auth0", "auth0|2").await;
        fixture.delete_account(&ada);
        set_status(&fixture, &ada, UserStatus::Disposed, UserChange::Erased).await;
        assert_eq!(fixture.former_subjects_after(34).await, ["auth0|1", "auth0|2"]);
        assert_eq!(fixture.former_subjects_after(36).await, ["auth0|2"]);
        assert!(!fixture.allows(&ada, &root, "members.read").await);
        let known =
            crate::entity::person::of(fixture.service.database.read(), &[ada.id]).await.unwrap();
        assert_eq!((&*known[&ada.id].email, &*known[&ada.id].display_name), ("", ""));
        let request = GetInvitationRequest { id };
        let left = owner.invitations().get_invitation(request).await.unwrap().into_inner();
        assert_eq!(left.invitation.unwrap().email, "");
        let words = invitation_word::Entity::find().all(fixture.service.database.read()).await;
        assert_eq!(words.unwrap(), []);
        let request = ReissueInvitationRequest { id: expired, ..Default::default() };
        let refused = owner.invitations().reissue_invitation(request).await;
        assert_eq!(reason(refused), "INVITATION_REVOKED", "nobody knows the address any more");
    }

    async fn invitations_go_to_the_user_who_has_taken_the_address(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let (owner, root) = fixture.root("ABC").await;
        let id = fixture.invite(&owner, &root, "new@example.com").await;
        let ada = fixture.person("ada@example.com");
        let accept = async || {
            let request = AcceptInvitationRequest { id: id.clone(), ..Default::default() };
            ada.invitations().accept_invitation(request).await
        };
        assert_eq!(reason(accept().await), "INVITATION_NOT_FOUND");
        let invited = fixture.person("new@example.com");
        let event = UserChanged {
            user_id: invited.id.to_string(),
            change: UserChange::Disposed.into(),
            replaced_by_id: ada.id.to_string(),
            ..Default::default()
        };
        fixture.change_address(&ada, "new@example.com");
        report(&fixture, event).await;
        accept().await.unwrap();
    }

    async fn a_settled_invitation_does_not_follow_its_address(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let (owner, root) = fixture.root("ABC").await;
        let id = fixture.invite(&owner, &root, "new@example.com").await;
        let invitee = revoke(&owner, &id).await.unwrap().invitee_id;
        let event = UserChanged {
            user_id: fixture.person("new@example.com").id.to_string(),
            change: UserChange::Disposed.into(),
            replaced_by_id: fixture.person("ada@example.com").id.to_string(),
            ..Default::default()
        };
        report(&fixture, event).await;
        assert_eq!(get(&owner, &id).await.invitee_id, invitee);
    }
}
