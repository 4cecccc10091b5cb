//! A consumer catches up from a running source, whose bus drops every event.

use std::{mem, net::Ipv4Addr};

use api::{
    events::USER_CHANGED,
    operations::v1::{ReadEventLogRequest, event_log_service_client::EventLogServiceClient},
};
use bus::{Handler, HandlerError};
use db::{Database, attempts, catch_up, inbox};
use kernel::Uuid;
use prost::Message as _;
use testkit::{TestInfra, eventually};
use tokio_util::sync::{CancellationToken, DropGuard};
use tonic::{Code, service::Routes};

use super::*;
use crate::{
    Auth, Claims, Consumer, Event, Listeners, Management, ProcessKind, RawSettings, Settings,
    events::event_log::EVENT_LOG_RETENTION,
};

testkit::on_both_databases!(
    only_missed_events_are_pulled_and_only_once,
    bad_events_hold_up_no_others_and_leave_a_gap,
    only_a_failing_event_is_listed_and_discarded,
    an_urgent_event_overtakes_a_backlog,
    a_gap_is_counted_once_and_the_rest_is_handled,
);

const QUEUE: Queue = Queue { name: "test.users", bindings: &[USER_CHANGED], concurrency: 4 };
const MINUTE: Duration = Duration::from_secs(60);

struct Scene {
    test_infra: TestInfra,
    infra: Infra,
    database: Database,
    /// The messages that the handler has begun.
    calls: Arc<Mutex<Vec<Message>>>,
    _source: DropGuard,
}

/// One process of the consumer's service.
struct Replica {
    reader: Reader,
    worker: Worker,
    deliver: Handler,
}

/// The payload tells the handler what to do.
fn word(message: &Message) -> String {
    String::decode(message.payload.as_slice()).unwrap()
}

fn rewind(stopwatch: &Stopwatch) {
    *stopwatch.0.lock().unwrap() -= MINUTE;
}

impl Scene {
    async fn set(test_infra: TestInfra, has_log: bool) -> Self {
        let database = test_infra.tables("").await;
        let listen = async || Listeners::bind((Ipv4Addr::LOCALHOST, 0).into()).await.unwrap();
        let listener = listen().await;
        let mut raw = RawSettings::default();
        for name in ["identity_url", "organisation_url", "notification_url"] {
            raw.set(name, format!("http://{}", listener.local_addr().unwrap()));
        }
        let secret = "a secret for tests of more than 32 characters";
        raw.set("environment", "development");
        raw.set("database_url", format!("sqlite:{}", test_infra.folder().display()));
        raw.set("smtp_url", format!("mailbox:{}/mailbox", test_infra.folder().display()));
        raw.set("bus_url", "memory:");
        raw.set("cache_url", "memory:");
        raw.set("secret_key", secret);
        raw.set("service_secrets", format!("mailer={secret}"));
        raw.set("owner_email", "owner@example.com");
        raw.set("owner_password", secret);
        let settings = Settings::parse(&raw, ProcessKind::AllInOne).unwrap();
        let infra = Infra::open(settings, test_infra.infra.clock.clone(), "test").unwrap();
        let source = Module {
            grpc: Some(Routes::default()),
            database: has_log.then(|| database.clone()),
            has_ended: Some(Arc::new(|_| Box::pin(async { Ok(false) }))),
            ..Module::new("identity")
        };
        let management = Management::start(listen().await, Default::default());
        let listeners = Listeners { modules: vec![("identity", listener)], management };
        let stop = CancellationToken::new();
        tokio::spawn(crate::run(infra.clone(), vec![source], listeners, stop.clone()));
        Self { test_infra, infra, database, calls: Arc::default(), _source: stop.drop_guard() }
    }

    fn replica(&self) -> Replica {
        let state = (self.database.clone(), self.calls.clone());
        let consumer = Consumer::new(QUEUE, move |message| {
            let (database, calls) = state.clone();
            async move {
                calls.lock().unwrap().push(message.clone());
                let tx = database.begin().await.unwrap();
                inbox::claim(&tx, QUEUE.name, message.id, message.time).await.unwrap();
                tx.commit().await.unwrap();
                match word(&message).as_str() {
                    "fail" => Err(HandlerError::unreadable()),
                    "panic" => panic!("a bug"),
                    "hang" => std::future::pending().await,
                    _ => Ok(()),
                }
            }
        });
        let auth = Auth::Bearer(self.test_infra.service_token("").into());
        let mut module = Module {
            consumers: vec![consumer.with_catch_up(|it| word(it) == "urgent")],
            database: Some(self.database.clone()),
            own_auth: Some(Arc::new(move || Some(auth.clone()))),
            ..Module::new("test")
        };
        let (mut readers, mut workers) = build(&self.infra, &mut module).unwrap();
        rewind(&workers[0].since_late_delivery);
        let deliver = module.consumers.remove(0).handler;
        Replica { reader: readers.remove(0), worker: workers.remove(0), deliver }
    }

    /// Publishes an event, and returns it as the bus would have delivered it.
    async fn publish(&self, word: &str) -> Message {
        let clock = &self.infra.clock;
        let message = Message {
            id: clock.new_id(),
            routing_key: USER_CHANGED.to_owned(),
            source: "usher/identity".to_owned(),
            subject: Uuid::nil(),
            time: clock.now(),
            payload: word.to_owned().encode_to_vec(),
            traceparent: None,
            attempt: 1,
            queue: None,
            redelivered: false,
            must_arrive: true,
            has_priority: false,
        };
        let event = Event::optional(USER_CHANGED, message.subject, &word.to_owned());
        let tx = self.database.begin().await.unwrap();
        crate::publish(&tx, clock, [event.stored_as(message.id, None)]).await.unwrap();
        tx.commit().await.unwrap();
        message
    }

    fn pass(&self, seconds: i64) {
        self.test_infra.clock.advance(kernel::Duration::seconds(seconds));
    }

    /// Runs a worker until it is idle, and returns the handler's calls.
    async fn work(&self, replica: &Replica) -> Vec<Message> {
        self.calls.lock().unwrap().clear();
        while replica.worker.run().await.unwrap() {}
        mem::take(&mut self.calls.lock().unwrap())
    }

    async fn oldest(&self) -> Option<kernel::Time> {
        catch_up::oldest(&self.database, QUEUE.name).await.unwrap()
    }

    async fn gaps(&self) -> i64 {
        catch_up::gaps(self.database.read(), "identity").await.unwrap()
    }
}

impl Replica {
    async fn read(&self) {
        while self.reader.read().await.unwrap() {}
    }
}

async fn only_missed_events_are_pulled_and_only_once(test_infra: TestInfra) {
    let scene = Scene::set(test_infra, true).await;
    let one = scene.replica();
    let other = scene.replica();
    (one.deliver)(scene.publish("prompt").await).await.unwrap();
    one.read().await;
    assert_eq!(scene.oldest().await, None);

    let slow = scene.publish("slow").await;
    let lost = scene.publish("lost").await;
    tokio::join!(one.read(), other.read());
    assert_eq!(scene.work(&one).await, [], "the bus still has time");
    (one.deliver)(slow).await.unwrap();
    scene.pass(2);
    // Both share the list of calls, so it is cleared only before either starts.
    scene.calls.lock().unwrap().clear();
    let run = async |replica: &Replica| while replica.worker.run().await.unwrap() {};
    tokio::join!(run(&one), run(&other));
    assert_eq!(*scene.calls.lock().unwrap(), [lost]);
    assert_eq!((scene.oldest().await, scene.gaps().await), (None, 0));
}

async fn bad_events_hold_up_no_others_and_leave_a_gap(test_infra: TestInfra) {
    let scene = Scene::set(test_infra, true).await;
    let replica = scene.replica();
    let failing = scene.publish("fail").await;
    let panicking = scene.publish("panic").await;
    scene.publish("good").await;
    replica.read().await;
    scene.pass(2);
    assert_eq!(scene.work(&replica).await.len(), 3);
    scene.pass(60);
    assert_eq!(scene.work(&replica).await.len(), 2);
    assert!(replica.worker.lag(scene.oldest().await) > MINUTE);

    let dead_letter = attempts::FailedAttempt {
        consumer: QUEUE.name,
        event_id: failing.id,
        is_permanent: true,
        is_replayed: false,
        why: "unreadable",
    };
    attempts::count(&scene.database, dead_letter, 1, failing.time).await.unwrap();
    scene.pass(5);
    assert_eq!((scene.work(&replica).await, scene.gaps().await), (vec![panicking], 1));
    scene.pass(EVENT_LOG_RETENTION.num_seconds());
    assert_eq!((scene.work(&replica).await, scene.gaps().await), (vec![], 2));
    assert_eq!(scene.oldest().await, None);
}

async fn only_a_failing_event_is_listed_and_discarded(test_infra: TestInfra) {
    let scene = Scene::set(test_infra, true).await;
    let replica = scene.replica();
    let poison = scene.publish("fail").await;
    scene.pass(2);
    let waiting = scene.publish("good").await;
    replica.read().await;
    scene.work(&replica).await;
    let page = db::PageRequest::parse(&mut Default::default(), 0, "").unwrap();
    let listed = catch_up::failing(&scene.database, &page).await.unwrap().rows;
    let listed = Vec::from_iter(listed.iter().map(|it| (it.event_id, it.last_error.as_str())));
    assert_eq!(listed, [(poison.id, "rejected: the event cannot be read")]);

    for (id, is_discarded) in [(waiting.id, false), (poison.id, true), (poison.id, false)] {
        assert_eq!(catch_up::discard(&scene.database, id).await.unwrap(), is_discarded);
    }
    scene.pass(60);
    assert_eq!(scene.work(&replica).await, [waiting]);
    assert_eq!((scene.oldest().await, scene.gaps().await), (None, 1));
}

async fn an_urgent_event_overtakes_a_backlog(test_infra: TestInfra) {
    let scene = Scene::set(test_infra, true).await;
    let replica = scene.replica();
    for _ in 0..40 {
        scene.publish("import").await;
    }
    scene.pass(1);
    let urgent = scene.publish("urgent").await;
    replica.read().await;
    scene.pass(2);
    let claim = catch_up::Claim {
        consumer: QUEUE.name,
        except: Vec::new(),
        only_urgent: false,
        since: kernel::Time::UNIX_EPOCH,
        limit: 1,
    };
    let first = catch_up::claim(&scene.database, claim, scene.infra.clock.now()).await.unwrap();
    assert_eq!(first[0].event_id, urgent.id);

    // That claim expires. The bus delivers late, and goes on doing so.
    let late = scene.publish("import").await;
    scene.pass(5);
    (replica.deliver)(late).await.unwrap();
    *replica.worker.since_late_delivery.0.lock().unwrap() += MINUTE / 2;
    assert_eq!(scene.work(&replica).await, [urgent]);
    rewind(&replica.worker.since_late_delivery);
    assert_eq!(scene.work(&replica).await.len(), 40);
}

async fn a_gap_is_counted_once_and_the_rest_is_handled(test_infra: TestInfra) {
    let scene = Scene::set(test_infra, true).await;
    let replica = scene.replica();
    scene.publish("pruned").await;
    scene.pass(1);
    let kept = scene.publish("kept").await;
    db::event_log::prune(&scene.database, kept.time).await.unwrap();
    replica.read().await;
    // A slower process has got the same answer.
    let stale = Default::default();
    catch_up::advance(&scene.database, "identity", stale, stale, true, Vec::new()).await.unwrap();
    scene.pass(2);
    assert_eq!((scene.work(&replica).await, scene.gaps().await), (vec![kept], 1));
}

#[tokio::test]
async fn a_hanging_handler_holds_up_no_others_and_runs_once() {
    let scene = Scene::set(TestInfra::sqlite().await, true).await;
    let replica = scene.replica();
    for (count, word) in [(1, "hang"), (2, "good")] {
        scene.publish(word).await;
        replica.read().await;
        scene.pass(60);
        eventually("the handler is called", async || {
            replica.worker.run().await.unwrap();
            (scene.calls.lock().unwrap().len() >= count).then_some(())
        })
        .await;
    }
    assert_eq!(Vec::from_iter(scene.calls.lock().unwrap().iter().map(word)), ["hang", "good"]);
}

#[tokio::test]
async fn a_peer_that_does_not_serve_the_log_causes_lag() {
    for has_log in [true, false] {
        let scene = Scene::set(TestInfra::sqlite().await, has_log).await;
        let replica = scene.replica();
        rewind(&replica.reader.since_complete);
        replica.read().await;
        assert_eq!(replica.worker.lag(None) >= MINUTE, !has_log);
    }
}

#[tokio::test]
async fn only_ushers_own_services_read_the_log() {
    let scene = Scene::set(TestInfra::sqlite().await, true).await;
    let Infra { clock, .. } = &scene.infra;
    let id = clock.new_id();
    let account = |subject, session| {
        Claims::service(subject, "robot".to_owned(), "operations.manage".to_owned(), session, id)
    };
    let person = Claims::person(id, id, "ada@example.com".to_owned(), "Ada".to_owned(), id);
    for claims in [person, account(id, Some(id)), account(kernel::PROVISIONING_ID, None)] {
        let token = scene.infra.signer().sign(claims, clock.now()).unwrap();
        let peer = scene.infra.peers("test").unwrap().identity(Auth::Bearer(token.into()));
        let mut client = EventLogServiceClient::new(peer);
        let refused = client.read_event_log(ReadEventLogRequest::default()).await.unwrap_err();
        assert_eq!(refused.code(), Code::PermissionDenied);
    }
}
