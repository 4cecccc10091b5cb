use api::{
    identity::v1::{
        DirectoryChanged, ServiceAccountChange, ServiceAccountChanged, SocialProviderChanged,
    },
    notification::v1::{SenderChanged, TemplateChanged},
};
use bus::Queue;
use kernel::{AuditAction, AuditDetail, Malformed, Uuid, parse_id};
use prost::Message as _;
use sea_orm::DbErr;
use service::{Consumer, HandlerError, Message, batch::Batched};

use crate::{
    Organisations,
    data_care::copies::directories,
    directory_groups::groups::cleanup,
    entity::{directory, organisation::PLATFORM},
    foundation::{
        audit::write::{ActorKind, RemoteAction, record_remote_action},
        facts::{self, Fact, Kind},
    },
    shared_rules::consequences::endings,
};

const QUEUE: Queue = Queue {
    name: "organisation.history",
    bindings: &[
        api::events::TEMPLATE_UPDATED,
        api::events::TEMPLATE_DELETED,
        api::events::SENDER_UPDATED,
        api::events::SENDER_DELETED,
        api::events::SERVICE_ACCOUNT_CHANGED,
        api::events::DIRECTORY_CHANGED,
        api::events::SOCIAL_PROVIDER_CHANGED,
    ],
    concurrency: 32,
};

/// Returns the consumer that writes changes at other services into the audit log: of email templates, of
/// senders, of service accounts, of directories and of social providers.
///
/// Those services have no audit log of their own. The record has the time of the event.
pub(crate) fn consumer(service: Organisations) -> Consumer {
    Consumer::new(QUEUE, move |message| {
        let service = service.clone();
        async move { handle(&service, message).await }
    })
}

pub(crate) async fn handle(service: &Organisations, message: Message) -> Result<(), HandlerError> {
    let mut event = decode(&message).ok_or_else(HandlerError::unreadable)?;
    let retry = |error: DbErr| HandlerError::Retry(error.to_string());
    if let Some(deleted) = event.directory.take_if(|it| it.domains.is_empty()) {
        // A restore may have brought it back.
        let exists = directories::exists(service, deleted.id).await.map_err(retry)?;
        event.directory = (!exists).then(|| deleted.with_unchecked_people());
    }
    service.remote_events.run(event, service).await.map_err(retry)
}

/// An event about a change at another service. Events that wait together share a transaction.
#[derive(Clone)]
pub(crate) struct RemoteEvent {
    id: Uuid,
    action: RemoteAction,
    /// The new state of the directory that was changed.
    directory: Option<directory::Model>,
}

impl Batched for RemoteEvent {
    type Context = Organisations;
    type Answer = Result<(), DbErr>;

    async fn run_one(self, service: &Organisations) -> Self::Answer {
        record(service, vec![self]).await
    }

    async fn run_batch(
        events: Vec<Self>,
        service: &Organisations,
    ) -> anyhow::Result<Vec<Option<Self::Answer>>> {
        // A deletion locks memberships, so it goes alone.
        let is_shared = |event: &Self| {
            ![AuditAction::ServiceAccountsDelete, AuditAction::DirectoriesDelete]
                .contains(&event.action.action)
        };
        let answers = events.iter().map(|event| is_shared(event).then_some(Ok(()))).collect();
        record(service, events.into_iter().filter(is_shared).collect()).await?;
        Ok(answers)
    }
}

/// Writes the audit records, once for each event. A deleted service account also leaves all organisations.
/// The domains of a directory are copied.
async fn record(service: &Organisations, events: Vec<RemoteEvent>) -> Result<(), DbErr> {
    // Only the end of memberships is recorded under this action. Each event has its own.
    let change = service.begin_as_usher(AuditAction::ServiceAccountsDelete).await?;
    let ids = events.iter().map(|event| event.id).collect();
    let mut new = db::inbox::claim_all(&change, QUEUE.name, ids, change.now).await?;
    let mut is_overtaken = false;
    let mut account_facts = Vec::new();
    for RemoteEvent { action, directory, .. } in
        events.into_iter().filter(|event| new.remove(&event.id))
    {
        if action.action == AuditAction::ServiceAccountsDelete
            && let Some(account) = action.target.1
        {
            endings::end_all(&change, account).await?;
        }
        if let Some(copy) = directory {
            let deleted = copy.domains.is_empty().then_some(copy.id);
            is_overtaken |= !directory::remember(&change, copy).await?;
            if let Some(id) = deleted {
                cleanup::after_directory(&change, id).await?;
            }
        }
        account_facts.extend(account_fact(&action));
        account_facts.extend(appointing_fact(&action));
        record_remote_action(service, &change, action).await?;
    }
    // Either events have changed places, or a restored identity service uses versions again. Only it can tell.
    if is_overtaken {
        db::full_sync::request(&change).await?;
    }
    facts::write_unlocked(&change, &account_facts).await?;
    change.commit_as_usher().await
}

fn account_fact(action: &RemoteAction) -> Option<Fact<'static>> {
    let ("service_account", Some(account)) = action.target else { return None };
    let kind = match action.action {
        AuditAction::ServiceAccountsDelete | AuditAction::ServiceAccountsDisable => {
            Kind::AccountStopped
        }
        AuditAction::ServiceAccountsEnable => Kind::AccountEnabled,
        _ => Kind::IdUsed,
    };
    Some(kind.about(account, action.at))
}

fn appointing_fact(action: &RemoteAction) -> Option<Fact<'static>> {
    let appoints = |scopes: &[String]| scopes.iter().any(|scope| scope == kernel::APPOINT_SCOPE);
    let kind = action.details.iter().find_map(|detail| match detail {
        AuditDetail::AddedScopes(scopes) if appoints(scopes) => Some(Kind::AppointingGained),
        AuditDetail::RemovedScopes(scopes) if appoints(scopes) => Some(Kind::AppointingLost),
        _ => None,
    })?;
    Some(kind.about(action.target.1?, action.at))
}

fn decode(message: &Message) -> Option<RemoteEvent> {
    let action = match message.routing_key.as_str() {
        api::events::TEMPLATE_UPDATED => template_action(AuditAction::TemplatesUpdate, message),
        api::events::TEMPLATE_DELETED => template_action(AuditAction::TemplatesDelete, message),
        api::events::SENDER_UPDATED => sender_action(AuditAction::SendersUpdate, message),
        api::events::SENDER_DELETED => sender_action(AuditAction::SendersDelete, message),
        api::events::SERVICE_ACCOUNT_CHANGED => service_account_action(message),
        api::events::DIRECTORY_CHANGED => return directory_event(message),
        api::events::SOCIAL_PROVIDER_CHANGED => social_provider_action(message),
        _ => None,
    };
    Some(RemoteEvent { id: message.id, action: action?, directory: None })
}

fn directory_event(message: &Message) -> Option<RemoteEvent> {
    let DirectoryChanged {
        directory_id,
        version,
        domains,
        actor_id,
        fields,
        display_name,
        root_id,
        is_off,
    } = DirectoryChanged::decode(message.payload.as_slice()).ok()?;
    // A released or confirmed domain has no directory that is known here, so its record names the domain.
    let is_domain = directory_id.is_empty()
        && (fields == ["released_domain"] || fields == ["confirmed_domain"]);
    let id = if is_domain { None } else { Some(parse_id(&directory_id).ok()?) };
    let root_id = parse_id(&root_id).ok();
    let fields = if is_domain { [fields, domains.clone()].concat() } else { fields };
    let actor = parse_id(&actor_id).ok()?;
    let action = RemoteAction {
        actor: (actor, actor_kind(actor == kernel::PROVISIONING_ID)),
        action: if domains.is_empty() {
            AuditAction::DirectoriesDelete
        } else if fields.is_empty() {
            AuditAction::DirectoriesCreate
        } else {
            AuditAction::DirectoriesUpdate
        },
        at: message.time,
        organisation: root_id.unwrap_or(PLATFORM),
        target: ("directory", id),
        details: fields.into_iter().take(20).map(AuditDetail::Field).collect(),
    };
    Some(RemoteEvent {
        id: message.id,
        action,
        directory: id.map(|id| directory::Model {
            id,
            version,
            domains: domains.join(" "),
            display_name,
            root_id,
            is_off,
            ..Default::default()
        }),
    })
}

fn social_provider_action(message: &Message) -> Option<RemoteAction> {
    let SocialProviderChanged { social_provider_id, actor_id, fields, is_deleted } =
        SocialProviderChanged::decode(message.payload.as_slice()).ok()?;
    let (id, actor) = parse_ids(&social_provider_id, &actor_id).ok()?;
    Some(RemoteAction {
        actor: (actor, actor_kind(actor == kernel::PROVISIONING_ID)),
        action: if is_deleted {
            AuditAction::SocialProvidersDelete
        } else if fields.is_empty() {
            AuditAction::SocialProvidersCreate
        } else {
            AuditAction::SocialProvidersUpdate
        },
        at: message.time,
        organisation: PLATFORM,
        target: ("social_provider", Some(id)),
        details: fields.into_iter().take(20).map(AuditDetail::Field).collect(),
    })
}

fn template_action(action: AuditAction, message: &Message) -> Option<RemoteAction> {
    let TemplateChanged {
        organisation_id,
        application_id,
        template,
        language,
        version,
        actor_id,
        by_service_account,
    } = TemplateChanged::decode(message.payload.as_slice()).ok()?;
    if !is_word(&template) || !is_word(&language) {
        return None;
    }
    let mut details = vec![
        AuditDetail::Template(template),
        AuditDetail::Language(language),
        AuditDetail::Version(version),
    ];
    if !application_id.is_empty() {
        details.push(AuditDetail::Application(parse_id(&application_id).ok()?));
    }
    let (organisation, actor) = parse_ids(&organisation_id, &actor_id).ok()?;
    let (actor, at) = ((actor, actor_kind(by_service_account)), message.time);
    Some(RemoteAction { actor, action, at, organisation, target: ("template", None), details })
}

fn sender_action(action: AuditAction, message: &Message) -> Option<RemoteAction> {
    let SenderChanged { organisation_id, version, actor_id, by_service_account } =
        SenderChanged::decode(message.payload.as_slice()).ok()?;
    let details = vec![AuditDetail::Version(version)];
    let (organisation, actor) = parse_ids(&organisation_id, &actor_id).ok()?;
    let (actor, at) = ((actor, actor_kind(by_service_account)), message.time);
    Some(RemoteAction { actor, action, at, organisation, target: ("sender", None), details })
}

/// The record belongs to the organisation that the account is bound to, or else to the platform.
fn service_account_action(message: &Message) -> Option<RemoteAction> {
    let event = ServiceAccountChanged::decode(message.payload.as_slice()).ok()?;
    let action = match event.change() {
        ServiceAccountChange::Unspecified => return None,
        ServiceAccountChange::Created => AuditAction::ServiceAccountsCreate,
        ServiceAccountChange::SecretRotated => AuditAction::ServiceAccountsRotateSecret,
        ServiceAccountChange::Disabled => AuditAction::ServiceAccountsDisable,
        ServiceAccountChange::Enabled => AuditAction::ServiceAccountsEnable,
        ServiceAccountChange::Scopes => AuditAction::ServiceAccountsSetScopes,
        ServiceAccountChange::Workload => AuditAction::ServiceAccountsSetWorkload,
        ServiceAccountChange::Adopted => AuditAction::ResourceKeysAdopt,
        ServiceAccountChange::Deleted => AuditAction::ServiceAccountsDelete,
    };
    let details = [
        Some(event.added_scopes).filter(|it| !it.is_empty()).map(AuditDetail::AddedScopes),
        Some(event.removed_scopes).filter(|it| !it.is_empty()).map(AuditDetail::RemovedScopes),
        Some(event.workload_issuer).filter(|it| !it.is_empty()).map(AuditDetail::WorkloadIssuer),
        Some(event.workload_subject).filter(|it| !it.is_empty()).map(AuditDetail::WorkloadSubject),
    ];
    let organisation = match event.organisation_id.as_str() {
        "" => PLATFORM,
        id => parse_id(id).ok()?,
    };
    let (account, actor) = parse_ids(&event.service_account_id, &event.actor_id).ok()?;
    Some(RemoteAction {
        actor: (actor, actor_kind(actor == kernel::PROVISIONING_ID)),
        action,
        at: message.time,
        organisation,
        target: ("service_account", Some(account)),
        details: details.into_iter().flatten().collect(),
    })
}

fn parse_ids(target: &str, actor: &str) -> Result<(Uuid, Uuid), Malformed> {
    Ok((parse_id(target)?, parse_id(actor)?))
}

pub(super) fn actor_kind(by_service_account: bool) -> ActorKind {
    if by_service_account { ActorKind::ServiceAccount } else { ActorKind::Person }
}

/// Returns true for 1 to 64 ASCII letters, digits and hyphens. Template keys and language tags have this
/// form.
pub(super) fn is_word(text: &str) -> bool {
    let is_fine = |byte: u8| byte.is_ascii_alphanumeric() || byte == b'-';
    (1..=64).contains(&text.len()) && text.bytes().all(is_fine)
}

#[cfg(test)]
mod tests {
    use api::{
        notification::v1::MailActionTaken,
        organisation::v1::{AuditFilter, AuditRecord, ListAuditRecordsRequest},
    };
    use kernel::Duration;
    use testkit::TestInfra;

    use super::*;
    use crate::{
        consumers::mail_action_taken,
        testing::{Account, TestService},
    };

    testkit::on_both_databases!(
        #[long_on_postgres]
        the_audit_history_shows_once_who_changed_a_mail_template,
        #[long_on_postgres]
        the_audit_history_shows_who_changed_a_service_account,
        #[long_on_postgres]
        a_deleted_service_account_leaves_all_organisations,
        #[long_on_postgres]
        a_mail_action_is_recorded_once_and_no_other_action,
        #[long_on_postgres]
        a_malformed_event_is_rejected,
        a_late_event_does_not_bring_the_domains_of_a_directory_back,
        each_event_of_a_batch_is_recorded_once,
        a_released_domain_is_recorded_and_copied_to_no_directory,
    );

    fn message(fixture: &TestService, key: &str, payload: Vec<u8>) -> Message {
        Message {
            id: fixture.service.clock.new_id(),
            routing_key: key.to_owned(),
            source: "usher/notification".to_owned(),
            subject: Uuid::nil(),
            time: fixture.now() - Duration::minutes(1),
            payload,
            traceparent: None,
            must_arrive: true,
            attempt: 1,
            queue: None,
            redelivered: false,
            has_priority: false,
        }
    }

    async fn history(who: &Account, organisation: &str, action: &str) -> Vec<AuditRecord> {
        let filter = AuditFilter {
            organisation_id: organisation.to_owned(),
            action: action.to_owned(),
            ..Default::default()
        };
        let request = ListAuditRecordsRequest { filter: Some(filter), ..Default::default() };
        who.audit().list_audit_records(request).await.unwrap().into_inner().records
    }

    async fn the_audit_history_shows_who_changed_a_service_account(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let (owner, root) = fixture.root("ABC").await;
        let account = Uuid::from_u128(9).to_string();
        let event = ServiceAccountChanged {
            service_account_id: account.clone(),
            change: ServiceAccountChange::Scopes.into(),
            actor_id: owner.id.to_string(),
            organisation_id: root.clone(),
            added_scopes: Vec::new(),
            removed_scopes: vec!["verifications.create".to_owned()],
            ..Default::default()
        };
        let message =
            message(&fixture, "identity.service_account.changed.v1", event.encode_to_vec());
        handle(&fixture.service, message).await.unwrap();
        let found = history(&owner, &root, "service_accounts.set_scopes").await.remove(0);
        assert_eq!(found.details, ["removed_scopes=verifications.create"]);
        assert_eq!((found.target_id, found.actor_id), (account, owner.id.to_string()));
    }

    async fn a_released_domain_is_recorded_and_copied_to_no_directory(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let owner = fixture.platform_owner().await;
        let event = DirectoryChanged {
            domains: vec!["a.example".to_owned()],
            actor_id: owner.id.to_string(),
            fields: vec!["released_domain".to_owned()],
            ..Default::default()
        };
        let message = message(&fixture, "identity.directory.changed.v1", event.encode_to_vec());
        handle(&fixture.service, message).await.unwrap();
        let found = history(&owner, &PLATFORM.to_string(), "directories.update").await.remove(0);
        assert_eq!(found.details, ["field=released_domain", "field=a.example"]);
        let database = fixture.service.database.read();
        assert!(!directory::has_domain(database, "a.example").await.unwrap());
    }

    async fn a_late_event_does_not_bring_the_domains_of_a_directory_back(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let id = Uuid::from_u128(9).to_string();
        // The first version was a draft.
        for (version, field, domains, stored) in [
            (2, None, "a.example c.example", "a.example c.example"),
            (4, None, "", ""),
            (3, Some("domains"), "b.example", ""),
        ] {
            let domains = domains.split_whitespace().map(str::to_owned).collect();
            let event = DirectoryChanged {
                directory_id: id.clone(),
                display_name: "Staff".to_owned(),
                version,
                domains,
                actor_id: id.clone(),
                fields: Vec::from_iter(field.map(str::to_owned)),
                ..Default::default()
            };
            handle(
                &fixture.service,
                message(&fixture, "identity.directory.changed.v1", event.encode_to_vec()),
            )
            .await
            .unwrap();
            for domain in ["a.example", "b.example", "c.example", "example", "a.ex"] {
                let is_known = directory::has_domain(fixture.service.database.read(), domain).await;
                assert_eq!(is_known.unwrap(), stored.split(' ').any(|it| it == domain), "{domain}");
            }
        }
        for action in ["directories.create", "directories.update", "directories.delete"] {
            assert_eq!(fixture.history(action, &id).await, 1, "{action}");
        }
    }

    async fn each_event_of_a_batch_is_recorded_once(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let (owner, root) = fixture.root("ABC").await;
        let event = |id, action| RemoteEvent {
            directory: None,
            id: Uuid::from_u128(id),
            action: RemoteAction {
                actor: (owner.id, ActorKind::Person),
                action,
                at: fixture.now(),
                organisation: root.parse().unwrap(),
                target: ("sender", None),
                details: Vec::new(),
            },
        };
        let updated = AuditAction::SendersUpdate;
        let events = vec![
            event(1, updated),
            event(2, AuditAction::ServiceAccountsDelete),
            event(1, updated),
            event(3, updated),
        ];
        let answers = RemoteEvent::run_batch(events, &fixture.service).await.unwrap();
        assert_eq!(answers, [Some(Ok(())), None, Some(Ok(())), Some(Ok(()))]);
        assert_eq!(history(&owner, &root, "senders.update").await.len(), 2);
        assert_eq!(history(&owner, &root, "service_accounts.delete").await, []);
    }

    async fn a_deleted_service_account_leaves_all_organisations(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let (owner, root) = fixture.root("ABC").await;
        let portal = fixture.account("portal", "");
        fixture.grant(&portal, root.parse().unwrap(), &["admin"]).await;
        assert!(fixture.allows(&portal, &root, "members.read").await);
        let event = ServiceAccountChanged {
            service_account_id: portal.id.to_string(),
            change: ServiceAccountChange::Deleted.into(),
            actor_id: owner.id.to_string(),
            organisation_id: String::new(),
            ..Default::default()
        };
        let message =
            message(&fixture, "identity.service_account.changed.v1", event.encode_to_vec());
        handle(&fixture.service, message).await.unwrap();
        assert!(!fixture.allows(&portal, &root, "members.read").await);
    }

    async fn the_audit_history_shows_once_who_changed_a_mail_template(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let (owner, root) = fixture.root("ABC").await;
        let (actor, application) = (Uuid::from_u128(7), Uuid::from_u128(8));
        let template = TemplateChanged {
            organisation_id: root.clone(),
            application_id: application.to_string(),
            template: "invitation-new-user".to_owned(),
            language: "de-at".to_owned(),
            version: 3,
            actor_id: actor.to_string(),
            by_service_account: false,
        };
        let sender = SenderChanged {
            organisation_id: root.clone(),
            version: 2,
            actor_id: actor.to_string(),
            by_service_account: true,
        };
        for (key, action, kind) in [
            ("notification.template.updated.v1", "templates.update", "template"),
            ("notification.template.deleted.v1", "templates.delete", "template"),
            ("notification.sender.updated.v1", "senders.update", "sender"),
            ("notification.sender.deleted.v1", "senders.delete", "sender"),
        ] {
            let payload =
                if kind == "sender" { sender.encode_to_vec() } else { template.encode_to_vec() };
            let message = message(&fixture, key, payload);
            for _ in 0..2 {
                handle(&fixture.service, message.clone()).await.unwrap();
            }
            let found = history(&owner, &root, action).await;
            assert_eq!(found.len(), 1, "{key}");
            let record = &found[0];
            assert_eq!(record.at, Some(api::timestamp(message.time)));
            assert_eq!(
                (record.actor_id.as_str(), record.target_kind.as_str()),
                (actor.to_string().as_str(), kind,)
            );
            let expected = match kind {
                "sender" => vec!["version=2".to_owned()],
                _ => vec![
                    "template=invitation-new-user".to_owned(),
                    "language=de-at".to_owned(),
                    "version=3".to_owned(),
                    format!("application={application}"),
                ],
            };
            assert_eq!(record.details, expected);
            let is_account =
                record.actor_kind() == api::organisation::v1::ActorKind::ServiceAccount;
            assert_eq!(is_account, kind == "sender");
        }
    }

    async fn a_mail_action_is_recorded_once_and_no_other_action(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let (owner, root) = fixture.root("ABC").await;
        let delivery = Uuid::from_u128(9);
        let event = |action: &str, actor: Uuid| {
            let event = MailActionTaken {
                action: action.to_owned(),
                organisation_id: root.clone(),
                actor_id: actor.to_string(),
                by_service_account: false,
                count: 1,
                delivery_id: delivery.to_string(),
                suppression_id: Uuid::from_u128(8).to_string(),
                suppression_reason: "complained".to_owned(),
            };
            message(&fixture, api::events::MAIL_ACTION_TAKEN, event.encode_to_vec())
        };
        for (action, kind, actor, shown) in [
            ("suppressions.lift", "suppression", owner.id, owner.id.to_string()),
            ("deliveries.drop", "delivery", Uuid::nil(), String::new()),
        ] {
            let doubled = event(action, actor);
            for _ in 0..2 {
                mail_action_taken::handle(&fixture.service, doubled.clone()).await.unwrap();
            }
            let found = history(&owner, &root, action).await;
            assert_eq!(found.len(), 1, "{action}");
            assert_eq!((&found[0].actor_id, &*found[0].target_kind), (&shown, kind));
            let is_email = kind == "delivery";
            assert_eq!(found[0].target_id.is_empty(), is_email);
            let detail = if is_email { "count=1" } else { "suppression_reason=complained" };
            assert_eq!(found[0].details, [detail.to_owned(), format!("delivery={delivery}")]);
        }
        let other =
            mail_action_taken::handle(&fixture.service, event("members.remove", owner.id)).await;
        assert!(matches!(other, Err(HandlerError::Reject(_))));
    }

    async fn a_malformed_event_is_rejected(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let (_owner, root) = fixture.root("ABC").await;
        let fine = TemplateChanged {
            organisation_id: root,
            template: "invitation-new-user".to_owned(),
            language: "en".to_owned(),
            actor_id: Uuid::from_u128(7).to_string(),
            ..Default::default()
        };
        handle(
            &fixture.service,
            message(&fixture, "notification.template.updated.v1", fine.encode_to_vec()),
        )
        .await
        .unwrap();
        let broken = [
            TemplateChanged { organisation_id: "7".to_owned(), ..fine.clone() },
            TemplateChanged { actor_id: String::new(), ..fine.clone() },
            TemplateChanged { application_id: "7".to_owned(), ..fine.clone() },
            TemplateChanged { template: "line\nbreak".to_owned(), ..fine.clone() },
            TemplateChanged { language: "x".repeat(65), ..fine },
        ];
        let broken = broken.iter().map(|event| event.encode_to_vec());
        for payload in broken.chain([b"\xff\xff".to_vec()]) {
            let message = message(&fixture, "notification.template.updated.v1", payload);
            let refusal = handle(&fixture.service, message).await.unwrap_err();
            assert!(matches!(refusal, HandlerError::Reject(_)));
        }
    }
}
