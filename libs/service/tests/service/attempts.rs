//! The database of a consumer counts its attempts. The number in the message does not matter.

use std::sync::{Arc, Mutex};

use bus::{FailureReason, HandlerError, Message, PublishError, Queue};
use db::Database;
use kernel::{Duration, Uuid};
use service::{Consumer, Module};
use testkit::{Served, TestInfra, eventually};

testkit::on_both_databases!(
    a_message_gets_no_more_attempts_when_the_bus_loses_its_count,
    a_replayed_message_gets_all_attempts_again,
    a_rejected_message_gets_all_attempts_when_it_is_replayed,
    old_attempts_are_deleted,
);

const QUEUE: Queue = Queue { name: "test.created", bindings: &["test.created.v1"], concurrency: 8 };
/// The first attempt and seven retries.
const ATTEMPTS: usize = 8;

struct Scene {
    test_infra: TestInfra,
    database: Database,
    answer: Arc<Mutex<Result<(), HandlerError>>>,
    _served: Served,
}

impl Scene {
    async fn set(test_infra: TestInfra) -> Self {
        let database = test_infra.tables("").await;
        let answer = Arc::new(Mutex::new(Err(HandlerError::Retry("not\nyet".to_owned()))));
        let current = answer.clone();
        let consumer = Consumer::new(QUEUE, move |_| {
            let answer = current.lock().unwrap().clone();
            async move { answer }
        });
        let module = Module {
            consumers: vec![consumer],
            database: Some(database.clone()),
            ..Module::new("test")
        };
        let served = test_infra.serve(module).await;
        let scene = Self { test_infra, database, answer, _served: served };
        let first = scene.message();
        eventually("the queue is bound", async || {
            let unbound = Err(PublishError::Unroutable("test.created.v1".to_owned()));
            (scene.deliver(&first).await != unbound).then_some(())
        })
        .await;
        scene
    }

    fn message(&self) -> Message {
        Message {
            id: self.test_infra.infra.clock.new_id(),
            routing_key: "test.created.v1".to_owned(),
            source: "usher/test".to_owned(),
            subject: Uuid::nil(),
            time: self.test_infra.infra.clock.now(),
            payload: Vec::new(),
            traceparent: None,
            // The bus in these tests always reports the first attempt.
            attempt: 1,
            queue: None,
            redelivered: false,
            must_arrive: true,
            has_priority: false,
        }
    }

    async fn deliver(&self, message: &Message) -> Result<(), PublishError> {
        self.test_infra.infra.bus.publish(vec![message.clone()]).await.remove(0)
    }

    /// Delivers a message until it becomes a dead letter, and returns the number of attempts and the reason.
    async fn exhaust(&self, message: &Message) -> (usize, FailureReason) {
        for attempt in 1..=20 {
            let before = self.test_infra.dead_letters.all().len();
            let answer = self.deliver(message).await;
            if self.test_infra.dead_letters.all().len() > before {
                assert_eq!(answer, Ok(()));
                let dead = self.test_infra.dead_letters.all().pop().unwrap();
                let given_up = dead.message.unwrap();
                assert_eq!((given_up.id, dead.queue.as_str()), (message.id, QUEUE.name));
                assert_eq!(
                    usize::try_from(given_up.attempt).unwrap(),
                    attempt,
                    "the dead letter has the true number"
                );
                return (attempt, dead.reason);
            }
            assert!(matches!(answer, Err(PublishError::Refused(_, why)) if why == "not\nyet"));
        }
        panic!("the message never becomes a dead letter");
    }
}

async fn a_message_gets_no_more_attempts_when_the_bus_loses_its_count(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let (one, other) = (scene.message(), scene.message());
    for _ in 0..3 {
        scene.deliver(&other).await.unwrap_err();
    }
    assert_eq!(scene.exhaust(&one).await, (ATTEMPTS, FailureReason::Exhausted));
    // A late copy of the message gets one more attempt. The other message still has its remaining ones.
    scene.deliver(&one).await.unwrap();
    assert_eq!(scene.test_infra.dead_letters.all().len(), 2);
    for _ in 4..ATTEMPTS {
        scene.deliver(&other).await.unwrap_err();
    }
    scene.deliver(&other).await.unwrap();
    assert_eq!(scene.test_infra.dead_letters.all().len(), 3);
}

async fn a_replayed_message_gets_all_attempts_again(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let message = scene.message();
    scene.exhaust(&message).await;
    let replayed = Message { queue: Some(QUEUE.name.to_owned()), ..message };
    for _ in 0..2 {
        assert_eq!(scene.exhaust(&replayed).await, (ATTEMPTS, FailureReason::Exhausted));
    }
    *scene.answer.lock().unwrap() = Ok(());
    scene.deliver(&replayed).await.unwrap();
    assert_eq!(scene.test_infra.dead_letters.all().len(), 3);
}

async fn a_rejected_message_gets_all_attempts_when_it_is_replayed(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let message = scene.message();
    scene.deliver(&message).await.unwrap_err();
    *scene.answer.lock().unwrap() = Err(HandlerError::Reject("never".to_owned()));
    scene.deliver(&message).await.unwrap();
    assert_eq!(scene.test_infra.dead_letters.all().pop().unwrap().reason, FailureReason::Rejected);
    *scene.answer.lock().unwrap() = Err(HandlerError::Retry("not\nyet".to_owned()));
    let replayed = Message { queue: Some(QUEUE.name.to_owned()), ..message };
    assert_eq!(scene.exhaust(&replayed).await, (ATTEMPTS, FailureReason::Exhausted));
}

async fn old_attempts_are_deleted(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let message = scene.message();
    for _ in 1..ATTEMPTS {
        scene.deliver(&message).await.unwrap_err();
    }
    let refused_at = scene.test_infra.infra.clock.now();
    db::attempts::prune(&scene.database, refused_at).await.unwrap();
    scene.deliver(&message).await.expect("the last attempt");
    db::attempts::prune(&scene.database, refused_at + Duration::seconds(1)).await.unwrap();
    scene.deliver(&message).await.expect_err("the count starts again");
}
