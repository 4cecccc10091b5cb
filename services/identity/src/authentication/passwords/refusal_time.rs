//! Makes the refusals of wrong passwords take equally long, so that their time reveals no imported account.
//!
//! A timer measures the slowest imported hash, and each refusal waits for the rest of that time. The wait takes neither
//! a core nor a permit. Without imported hashes, nothing waits.

use std::{collections::HashMap, time::Duration};

use kernel::{Time, Uuid};
use sea_orm::{QueryOrder as _, QuerySelect as _, entity::prelude::*};
use secrecy::SecretString;
use service::Timer;
use tokio::sync::RwLock;

use super::{
    hashing::forms,
    imported::ImportedHash,
    metrics::{IS_IMPORTED, imported_hashes},
};
use crate::{Identity, entity::user, error::Error, foundation::device::network::ClientNetwork};

/// The factor by which a hash may be slower than when it was measured.
const MARGIN: f64 = 1.5;
/// The hashes that one query reads.
const PAGE: u64 = 5_000;
/// The password of the measurement. Its quote and its superscript make WordPress's and better-auth's hashes run twice.
const PROBE: &str = "nobody's password²";

pub(crate) struct RefusalTime {
    measurement: RwLock<Measurement>,
    /// Half of a call's time limit, so that no refusal becomes a timeout.
    limit: Duration,
    /// The number of refusals that have begun to wait.
    #[cfg(test)]
    waits: std::sync::atomic::AtomicUsize,
}

#[derive(Clone, Copy, Default)]
struct Measurement {
    /// The time for a wrong password against the slowest imported hash.
    slowest: Duration,
    at: Time,
    /// The number of imported hashes at the timer's last run.
    count: u64,
}

impl RefusalTime {
    pub(crate) fn new(rpc_timeout: Duration) -> Self {
        Self {
            measurement: RwLock::default(),
            limit: rpc_timeout / 2,
            #[cfg(test)]
            waits: Default::default(),
        }
    }

    /// Waits until the refusal of a password, whose check has taken this long, is as slow as any other.
    pub(crate) async fn wait(&self, password: SecretString, taken: Duration) {
        let rest = self.rest(password, taken).await;
        if !rest.is_zero() {
            #[cfg(test)]
            self.waits.fetch_add(1, std::sync::atomic::Ordering::Relaxed);
            tokio::time::sleep(rest).await;
        }
    }

    async fn rest(&self, password: SecretString, taken: Duration) -> Duration {
        let forms = forms(password).len() as u32;
        let Measurement { slowest, at, .. } = &mut *self.measurement.write().await;
        let total = (slowest.mul_f64(MARGIN) * forms).min(self.limit);
        if taken > total && !slowest.is_zero() {
            // The machine is busier than when it was measured. This refusal is too slow, so the next ones follow it
            // until the timer's next run, which measures again.
            *slowest = (taken / forms).max(*slowest);
            *at = Time::default();
        }
        total.saturating_sub(taken)
    }
}

/// Returns the timer that measures the slowest hash: at the start, after an import, and hourly while one is left.
pub(crate) fn timer(identity: Identity) -> Timer {
    let timer = Timer::polling("identity.refusal-time", identity, |identity| {
        Box::pin(async { measure(identity).await.map(|()| false).map_err(Error::into_db_error) })
    });
    timer.every(Duration::from_secs(10)).tolerating_skew()
}

async fn measure(identity: &Identity) -> Result<(), Error> {
    let now = identity.clock.now();
    let last = *identity.refusal_time.measurement.read().await;
    let count = imported_hashes(&identity.database).await?;
    if count <= last.count && count > 0 && now - last.at < kernel::Duration::hours(1) {
        identity.refusal_time.measurement.write().await.count = count;
        return Ok(());
    }
    let mut slowest = Duration::ZERO;
    for hash in slowest_of_each_function(identity.database.read()).await? {
        let check =
            identity.hashing.verify_timed(ClientNetwork::PLATFORM, PROBE.into(), Some(hash));
        slowest = slowest.max(check.await?.1);
    }
    *identity.refusal_time.measurement.write().await = Measurement { slowest, at: now, count };
    Ok(())
}

/// Returns the imported hash with the most work, for each hash function.
async fn slowest_of_each_function(connection: &db::Connection) -> Result<Vec<String>, DbErr> {
    let mut slowest = HashMap::<&str, (u64, String)>::new();
    let mut after = Uuid::nil();
    loop {
        let page = user::Entity::find()
            .select_only()
            .columns([user::Column::Id, user::Column::PasswordHash])
            .filter(Expr::cust(IS_IMPORTED))
            .filter(user::Column::Id.gt(after))
            .order_by_asc(user::Column::Id);
        let page: Vec<(Uuid, String)> = page.limit(PAGE).into_tuple().all(connection).await?;
        if page.is_empty() {
            return Ok(slowest.into_values().map(|(_, stored)| stored).collect());
        }
        for (id, stored) in page {
            after = id;
            let Some(hash) = ImportedHash::from_stored(&stored) else { continue };
            let (function, work) = hash.work();
            if slowest.get(function).is_none_or(|(most, _)| work > *most) {
                slowest.insert(function, (work, stored));
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use std::sync::atomic::Ordering;

    use api::identity::v1::{CreateInvitedUserRequest, CreateSessionRequest};
    use testkit::{TestInfra, eventually};

    use super::*;
    use crate::{
        authentication::sign_in::create_session::create_session,
        foundation::device::Device,
        testing::{OWNER, TestService},
    };

    testkit::on_both_databases!(
        the_slowest_imported_hash_is_measured_until_none_is_left,
        a_refusal_waits_without_a_permit_and_a_right_password_does_not
    );

    #[tokio::test]
    async fn a_check_and_its_wait_always_add_up_to_the_same_time() {
        let ms = Duration::from_millis;
        let refusal_time = RefusalTime::new(Duration::from_secs(10));
        for (slowest, password, taken, rest) in [
            (0, "a mare", 20, 0),
            (250, "a mare", 20, 355),
            (250, "a mare", 250, 125),
            (250, "a mare", 400, 0),
            // This password is hashed in two forms.
            (250, "a\u{a0}mare", 40, 710),
            (60_000, "a mare", 20, 4_980),
        ] {
            refusal_time.measurement.write().await.slowest = ms(slowest);
            assert_eq!(refusal_time.rest(password.into(), ms(taken)).await, ms(rest));
        }
    }

    #[tokio::test]
    async fn only_a_check_that_has_outlasted_the_wait_prolongs_it() {
        let ms = Duration::from_millis;
        let refusal_time = RefusalTime::new(Duration::from_secs(10));
        for (slowest, taken, next_total) in [(0, 400, 0), (250, 370, 375), (250, 400, 600)] {
            refusal_time.measurement.write().await.slowest = ms(slowest);
            refusal_time.rest("a mare".into(), ms(taken)).await;
            assert_eq!(refusal_time.rest("a mare".into(), ms(0)).await, ms(next_total));
        }
    }

    async fn import(fixture: &TestService, email: &str, hash: &str) {
        let invited = CreateInvitedUserRequest { email: email.to_owned(), ..Default::default() };
        fixture.account("users.invite").users().create_invited_user(invited).await.unwrap();
        let update = user::Entity::update_many()
            .col_expr(user::Column::PasswordHash, Expr::value(hash))
            .col_expr(user::Column::Status, Expr::value(user::Status::Active))
            .filter(user::Column::Email.eq(email));
        update.exec(fixture.database.write()).await.unwrap();
    }

    fn phc(function: &str) -> String {
        format!("imported:${function}$c29tZXNhbHQ${}", "A".repeat(43))
    }

    async fn the_slowest_imported_hash_is_measured_until_none_is_left(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let identity = Identity::open(&fixture.test_infra.infra, fixture.database.clone()).unwrap();
        let bcrypt = |start: &str| format!("imported:{start}${}", ".".repeat(53));
        let mut slower = Vec::new();
        for (number, [fast, slow]) in [
            [bcrypt("$2b$04"), bcrypt("$wp$2y$04")],
            [phc("argon2id$v=19$m=16,t=1,p=1"), phc("argon2i$v=19$m=8,t=3,p=1")],
            [phc("pbkdf2$i=1"), phc("pbkdf2$i=2")],
            [phc("pbkdf2-sha512$i=3"), phc("pbkdf2-sha512$i=4")],
            [phc("scrypt$ln=2,r=8,p=1"), phc("scrypt$ln=1,r=8,p=3")],
        ]
        .into_iter()
        .enumerate()
        {
            import(&fixture, &format!("fast{number}@x.org"), &fast).await;
            import(&fixture, &format!("slow{number}@x.org"), &slow).await;
            slower.push(slow);
        }
        let mut found = slowest_of_each_function(fixture.database.read()).await.unwrap();
        found.sort();
        slower.sort();
        assert_eq!(found, slower);

        let run = async || {
            measure(&identity).await.unwrap();
            let slowest = identity.refusal_time.measurement.read().await.slowest;
            (identity.hashing.hashed.swap(0, Ordering::Relaxed), !slowest.is_zero())
        };
        assert_eq!(run().await, (5, true));
        assert_eq!(run().await, (0, true));
        import(&fixture, "later@x.org", &phc("pbkdf2-sha256$i=1")).await;
        assert_eq!(run().await, (6, true));
        let renew = user::Entity::update_many()
            .col_expr(user::Column::PasswordHash, Expr::value("renewed"));
        renew.exec(fixture.database.write()).await.unwrap();
        assert_eq!(run().await, (0, false));
    }

    async fn a_refusal_waits_without_a_permit_and_a_right_password_does_not(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let identity = Identity::open(&fixture.test_infra.infra, fixture.database.clone()).unwrap();
        import(&fixture, "imported@x.org", &phc("pbkdf2$i=1")).await;
        identity.refusal_time.measurement.write().await.slowest = Duration::from_secs(60);
        let sign_in = |email: &str, password: &str| {
            let device = Device {
                remembered_token: String::new(),
                from: ClientNetwork::PLATFORM,
                ip: None,
                token: String::new(),
                name: String::new(),
                is_browser: true,
            };
            let request = CreateSessionRequest {
                email: email.to_owned(),
                password: password.to_owned(),
                device: None,
            };
            Box::pin(create_session(&identity, device, request))
        };
        let waits = || identity.refusal_time.waits.swap(0, Ordering::Relaxed);
        for email in [OWNER.0, "imported@x.org", "nobody@x.org"] {
            let mut refusal = sign_in(email, "a wrong password");
            tokio::select! {
                answer = &mut refusal => panic!("{email} is answered at once: {answer:?}"),
                () = eventually("the refusal waits", async || (waits() == 1).then_some(())) => {}
            }
            assert_eq!(identity.hashing.waiting(), 0);
            assert_eq!(identity.hashing.hashed.swap(0, Ordering::Relaxed), 1);
        }
        sign_in(OWNER.0, OWNER.1).await.unwrap();
        assert_eq!(waits(), 0);
    }
}
