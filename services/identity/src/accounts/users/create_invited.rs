use std::collections::{BTreeMap, HashMap};

use api::identity::v1::{
    BatchCreateInvitedUsersRequest, BatchCreateInvitedUsersResponse, CreateInvitedUserRequest,
    CreateInvitedUserResponse, User,
};
use kernel::{DisplayName, Duration, EmailAddress, Fields, Time, parse_id};
use rand::distr::{Alphanumeric, SampleString as _};
use sea_orm::{
    ActiveValue::Set,
    ColumnTrait as _, DbErr, EntityTrait as _, QueryFilter as _, QueryTrait as _,
    sea_query::{Expr, OnConflict},
};
use secrecy::SecretString;
use service::{Caller, RequestKey, batch};

use super::activation::new_row;
use crate::{
    Identity,
    entity::user,
    error::Error,
    foundation::{device::network::ClientNetwork, idempotency::request_key},
};

/// One parsed request for an account.
struct AccountRequest {
    email: EmailAddress,
    display_name: String,
    random_password: bool,
}

/// Returns the account of an email address. An address without an account gets one with status `invited`.
///
/// Of an existing account, only the time of its newest invitation changes. Needs the scope `users.invite`.
///
/// Some organisations want a new account to have a random password from the start. With `random_password`, a password
/// is generated, and only its hash is kept. Nobody can sign in with it, because an `invited` account cannot sign in.
/// Enrolment replaces it with the person's own password.
pub(crate) async fn create_invited(
    identity: &Identity,
    caller: &Caller,
    request: CreateInvitedUserRequest,
) -> Result<CreateInvitedUserResponse, Error> {
    let mut fields = Fields::default();
    let key = request_key(identity, caller, &request, &request.request_id, &mut fields);
    let wanted = read(&mut fields, "", request).into_iter().collect();
    require_valid_and_allowed(caller, fields)?;
    let accounts = replay_or_create(identity, key, wanted).await?;
    Ok(CreateInvitedUserResponse { user: accounts.into_iter().next().map(User::from) })
}

/// Returns the accounts of up to 100 addresses, and creates missing ones like [`create_invited`].
///
/// The number of queries does not depend on the number of addresses, because an import can have thousands of
/// invitations.
pub(crate) async fn create_many(
    identity: &Identity,
    caller: &Caller,
    request: BatchCreateInvitedUsersRequest,
) -> Result<BatchCreateInvitedUsersResponse, Error> {
    let mut fields = Fields::default();
    let key = request_key(identity, caller, &request, &request.request_id, &mut fields);
    let BatchCreateInvitedUsersRequest { requests, request_id: _ } = request;
    batch::require_at_most(&requests, batch::MAX_REQUESTS)?;
    let read = |(index, request)| read(&mut fields, &format!("requests[{index}]."), request);
    let wanted = requests.into_iter().enumerate().filter_map(read).collect();
    require_valid_and_allowed(caller, fields)?;
    let accounts = replay_or_create(identity, key, wanted).await?;
    Ok(BatchCreateInvitedUsersResponse { users: accounts.into_iter().map(User::from).collect() })
}

/// Finds or creates the accounts. A retry with the same idempotency key gets the same accounts.
///
/// Only the accounts' ids are stored with the key, and a retry loads the accounts by those ids. A stored response would
/// keep personal data after an account is erased.
async fn replay_or_create(
    identity: &Identity,
    key: RequestKey,
    wanted: Vec<AccountRequest>,
) -> Result<Vec<user::Model>, Error> {
    if let Some(BatchCreateInvitedUsersResponse { users }) =
        key.replay(&identity.database, identity.clock.now()).await?
    {
        let ids = Vec::from_iter(users.iter().filter_map(|it| parse_id(&it.id).ok()));
        let found = user::Entity::find().filter(user::Column::Id.is_in(ids.iter().copied()));
        let found = found.all(identity.database.read()).await?;
        let account = |id| found.iter().find(|it| it.id == id).cloned().ok_or(Error::UserNotFound);
        return ids.into_iter().map(account).collect();
    }
    let accounts = find_or_create(identity, wanted).await?;
    let users = accounts.iter().map(|it| User { id: it.id.to_string(), ..Default::default() });
    let stored = BatchCreateInvitedUsersResponse { users: users.collect() };
    // The key is stored in a separate transaction. After a crash in between, a retry just finds the accounts again.
    if key.get().is_some() {
        let tx = identity.database.begin().await?;
        if key.claim_encoded(&tx, identity.clock.now()).await?.is_none() {
            key.commit(tx, stored).await?;
        }
    }
    Ok(accounts)
}

/// Parses one request. Adds an error to `fields` for each invalid field, whose name then begins with `prefix`.
fn read(
    fields: &mut Fields,
    prefix: &str,
    request: CreateInvitedUserRequest,
) -> Option<AccountRequest> {
    let CreateInvitedUserRequest { email, display_name, random_password, request_id: _ } = request;
    let email = fields.read(format!("{prefix}email"), EmailAddress::parse(&email));
    let name = format!("{prefix}display_name");
    let name = fields.read(name, DisplayName::parse_optional(&display_name))?;
    let display_name = name.map(String::from).unwrap_or_default();
    Some(AccountRequest { email: email?, display_name, random_password })
}

fn require_valid_and_allowed(caller: &Caller, fields: Fields) -> Result<(), Error> {
    if !fields.violations().is_empty() {
        return Err(Error::Invalid(fields));
    }
    caller.require_scope("users.invite").map_err(Error::ScopeMissing)?;
    Ok(())
}

async fn find_or_create(
    identity: &Identity,
    wanted: Vec<AccountRequest>,
) -> Result<Vec<user::Model>, Error> {
    let mut known = of_emails(identity.database.read(), &wanted).await?;
    if renew_invitations(identity, &known).await? {
        known = of_emails(identity.database.read(), &wanted).await?;
    }
    // The map sorts the new accounts by address, so that two calls with the same addresses cannot deadlock. If an
    // address occurs twice, the first request wins: `rev` makes it the last to be inserted into the map.
    let new: BTreeMap<_, _> = wanted
        .iter()
        .rev()
        .filter(|request| !known.contains_key(request.email.as_str()))
        .map(|request| (request.email.as_str(), request))
        .collect();
    if !new.is_empty() {
        let mut rows = Vec::with_capacity(new.len());
        let mut names = HashMap::new();
        for wanted in new.values() {
            let row = row(identity, wanted).await?;
            names.insert(*row.id.as_ref(), wanted.display_name.clone());
            rows.push(row);
        }
        let taken = OnConflict::column(user::Column::Email).do_nothing().to_owned();
        let insert = user::Entity::insert_many(rows).on_conflict(taken).into_query();
        // Insert the users, and add their names to the search index (`WORDS`). Returns the users that were inserted.
        let created = user::WORDS
            .insert_with_owners::<user::Entity>(&identity.database, insert, names)
            .await?;
        // A concurrent call has created some of the accounts first, so read those.
        if created.len() < new.len() {
            known = of_emails(identity.database.read(), &wanted).await?;
        }
        known.extend(created.into_iter().map(|user| (user.email.clone(), user)));
    }
    let account =
        |it: &AccountRequest| known.get(it.email.as_str()).cloned().ok_or(Error::UserNotFound);
    wanted.iter().map(account).collect()
}

/// The minimum time between two updates of an account's `invited_at`. This saves a write for repeated invitations.
///
/// It must stay well below the hour for which [`super::removal::unused_accounts`] keeps an account after `invited_at`.
const RENEWAL_INTERVAL: Duration = Duration::minutes(10);

/// Sets `invited_at` to now for the accounts that have not enrolled, so that they are not removed as unused.
///
/// Returns true if one of the accounts has been removed since it was read. The caller must then create it again.
async fn renew_invitations(
    identity: &Identity,
    known: &HashMap<String, user::Model>,
) -> Result<bool, DbErr> {
    let now = identity.clock.now();
    // `expiry_mailed_at` is set if the removal has already begun, with an email to the person. Resetting it stops that.
    let is_old = |user: &&user::Model| {
        user.status == user::Status::Invited
            && (user.invited_at < now - RENEWAL_INTERVAL || user.expiry_mailed_at.is_some())
    };
    let old: Vec<_> = known.values().filter(is_old).map(|user| user.id).collect();
    if old.is_empty() {
        return Ok(false);
    }
    let renewed = user::Entity::update_many()
        .col_expr(user::Column::InvitedAt, Expr::value(now))
        .col_expr(user::Column::ExpiryMailedAt, Expr::value(None::<Time>))
        .filter(user::Column::Id.is_in(old.iter().copied()))
        .exec(identity.database.write())
        .await?;
    Ok(renewed.rows_affected < old.len() as u64)
}

async fn of_emails(
    connection: &db::Connection,
    wanted: &[AccountRequest],
) -> Result<HashMap<String, user::Model>, DbErr> {
    let emails = wanted.iter().map(|it| it.email.as_str());
    let found = db::by_keys::<user::Entity, _>(connection, &[user::Column::Email], emails);
    let found = found.all(connection).await?;
    Ok(found.into_iter().map(|user| (user.email.clone(), user)).collect())
}

async fn row(identity: &Identity, wanted: &AccountRequest) -> Result<user::ActiveModel, Error> {
    let password_hash = match wanted.random_password {
        true => Some(identity.hashing.hash(ClientNetwork::PLATFORM, new_password()).await?),
        false => None,
    };
    Ok(user::ActiveModel {
        display_name: Set(wanted.display_name.clone()),
        password_hash: Set(password_hash),
        ..new_row(wanted.email.as_str(), identity.clock.now())
    })
}

/// Returns a password of 32 letters and digits (190 bits).
fn new_password() -> SecretString {
    Alphanumeric.sample_string(&mut rand::rng(), 32).into()
}

#[cfg(test)]
mod tests {
    use api::identity::v1::{CreateSessionRequest, User, UserStatus};
    use sea_orm::sea_query::Expr;
    use secrecy::ExposeSecret as _;
    use testkit::TestInfra;

    use super::*;
    use crate::testing::{TestService, reason, violations};

    testkit::on_both_databases!(
        #[long_on_postgres]
        a_random_password_is_hashed_and_never_returned,
        #[long_on_postgres]
        an_account_has_no_password_unless_one_is_requested,
        #[long_on_postgres]
        an_existing_account_stays_unchanged,
        #[long_on_postgres]
        a_batch_is_answered_in_order_and_creates_each_account_once,
        simultaneous_batches_return_the_same_accounts,
        #[long_on_postgres]
        one_invalid_request_refuses_the_whole_batch,
        t18_sign_in_answers_alike_for_invited_and_unknown_accounts,
        #[long_on_postgres]
        inviting_needs_the_scope,
    );

    fn wanted(email: &str, random_password: bool) -> CreateInvitedUserRequest {
        CreateInvitedUserRequest { email: email.to_owned(), random_password, ..Default::default() }
    }

    async fn invite(fixture: &TestService, request: CreateInvitedUserRequest) -> User {
        let mut organisation = fixture.account("users.invite").users();
        organisation.create_invited_user(request).await.unwrap().into_inner().user.unwrap()
    }

    async fn row(fixture: &TestService, email: &str) -> user::Model {
        let email = EmailAddress::parse(email).unwrap();
        user::of_email(&email).one(fixture.database.read()).await.unwrap().unwrap()
    }

    async fn a_random_password_is_hashed_and_never_returned(test_infra: TestInfra) {
        testkit::use_real_hashes();
        let fixture = TestService::set(test_infra).await;
        let mut hashes = Vec::new();
        for email in ["ada@example.com", "zoe@example.com"] {
            let user = invite(&fixture, wanted(email, true)).await;
            assert_eq!(user.status(), UserStatus::Invited);
            hashes.extend(row(&fixture, email).await.password_hash);
        }
        assert_eq!(hashes.len(), 2);
        assert_ne!(hashes[0], hashes[1]);
        for hash in hashes {
            assert!(hash.starts_with("$argon2id$v=19$m=19456,t=2,p=1$"), "{hash}");
        }
        let one = new_password();
        let other = new_password();
        assert_eq!(one.expose_secret().len(), 32);
        assert_ne!(one.expose_secret(), other.expose_secret());
    }

    async fn an_account_has_no_password_unless_one_is_requested(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        invite(&fixture, wanted("ada@example.com", false)).await;
        assert_eq!(row(&fixture, "ada@example.com").await.password_hash, None);
    }

    async fn an_existing_account_stays_unchanged(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let new = invite(&fixture, wanted("eve@example.com", false)).await;
        // The identifier is random. A creation time in it would tell the inviter that the account is old.
        assert_eq!(kernel::parse_id(&new.id).unwrap().get_version_num(), 4);
        invite(&fixture, wanted("ada@example.com", false)).await;
        for email in ["ada@example.com", "owner@example.com"] {
            let before = row(&fixture, email).await;
            let user = invite(&fixture, wanted(email, true)).await;
            assert_eq!(user, before.clone().into());
            assert_eq!(row(&fixture, email).await, before);
        }
    }

    async fn invite_all(
        fixture: &TestService,
        requests: Vec<CreateInvitedUserRequest>,
    ) -> Result<Vec<User>, tonic::Status> {
        let mut organisation = fixture.account("users.invite").users();
        let request = BatchCreateInvitedUsersRequest { requests, ..Default::default() };
        Ok(organisation.batch_create_invited_users(request).await?.into_inner().users)
    }

    async fn a_batch_is_answered_in_order_and_creates_each_account_once(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let ada = invite(&fixture, wanted("ada@example.com", false)).await;
        let requests = vec![
            wanted("zoe@example.com", true),
            wanted("Ada@Example.com", true),
            wanted("owner@example.com", false),
            wanted("zoe@example.com", false),
            wanted("bob@example.com", false),
        ];
        let users = invite_all(&fixture, requests.clone()).await.unwrap();
        let emails: Vec<_> = users.iter().map(|user| user.email.as_str()).collect();
        let expected = ["zoe", "ada", "owner", "zoe", "bob"].map(|it| format!("{it}@example.com"));
        assert_eq!(emails, expected);
        assert_eq!((&users[1], users[2].status()), (&ada, UserStatus::Active));
        assert_eq!(users[0], users[3]);
        assert_eq!(invite_all(&fixture, requests).await.unwrap(), users);
        for (email, has_one) in
            [("zoe@example.com", true), ("ada@example.com", false), ("bob@example.com", false)]
        {
            assert_eq!(row(&fixture, email).await.password_hash.is_some(), has_one, "{email}");
        }
        assert_eq!(invite_all(&fixture, Vec::new()).await.unwrap(), []);
    }

    /// Each call has the same hundred addresses in another order. None may wait for another for ever.
    async fn simultaneous_batches_return_the_same_accounts(test_infra: TestInfra) {
        let fixture = std::sync::Arc::new(TestService::set(test_infra).await);
        for round in 0..fixture.test_infra.rounds() / 10 {
            let answers = testkit::race(20, |number| {
                let fixture = fixture.clone();
                let address = move |it| wanted(&format!("{}@{round}.example.com", it % 100), false);
                let mut requests: Vec<_> = (number..number + 100).map(address).collect();
                if number % 2 == 0 {
                    requests.reverse();
                }
                async move { invite_all(&fixture, requests).await.unwrap() }
            });
            let mut ids = HashMap::new();
            for user in answers.await.into_iter().flatten() {
                assert_eq!(ids.entry(user.email.clone()).or_insert(user.id.clone()), &user.id);
            }
            assert_eq!(ids.len(), 100);
        }
    }

    async fn one_invalid_request_refuses_the_whole_batch(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        let wrong =
            CreateInvitedUserRequest { display_name: "a\nb".to_owned(), ..wanted("nobody", false) };
        let refused = invite_all(&fixture, vec![wanted("ada@example.com", false), wrong]).await;
        assert_eq!(violations(refused), ["requests[1].email", "requests[1].display_name"]);
        let many = (0..101).map(|it| wanted(&format!("{it}@example.com"), false)).collect();
        assert_eq!(violations(invite_all(&fixture, many).await), ["requests"]);
        let email = EmailAddress::parse("ada@example.com").unwrap();
        assert_eq!(user::of_email(&email).one(fixture.database.read()).await.unwrap(), None);
    }

    async fn t18_sign_in_answers_alike_for_invited_and_unknown_accounts(test_infra: TestInfra) {
        testkit::use_real_hashes();
        const PASSWORD: &str = "Zm9vYmFyMTIzNDU2Nzg5MGFiY2RlZmdo";
        let fixture = TestService::set(test_infra).await;
        invite(&fixture, wanted("ada@example.com", true)).await;
        // Nobody knows the password, so the test replaces it with one that it knows.
        let hash = crate::authentication::passwords::hashing::Hashing::new(1)
            .hash(ClientNetwork::PLATFORM, SecretString::from(PASSWORD))
            .await;
        let set_status = async |status: user::Status| {
            user::Entity::update_many()
                .col_expr(user::Column::PasswordHash, Expr::value(hash.as_ref().unwrap().as_str()))
                .col_expr(user::Column::Status, Expr::value(status))
                .filter(user::Column::Email.eq("ada@example.com"))
                .exec(fixture.database.write())
                .await
                .unwrap();
        };
        let sign_in = async |email: &str, password: &str| {
            let email = email.to_owned();
            let password = password.to_owned();
            fixture
                .sessions()
                .create_session(CreateSessionRequest { email, password, ..Default::default() })
                .await
        };
        set_status(user::Status::Invited).await;
        let unknown = sign_in("nobody@example.com", PASSWORD).await.unwrap_err();
        assert_eq!(reason::<()>(Err(unknown.clone())), "CREDENTIALS_INVALID");
        for password in [PASSWORD, "another password"] {
            let invited = sign_in("ada@example.com", password).await.unwrap_err();
            assert_eq!(
                (invited.code(), invited.message(), invited.details()),
                (unknown.code(), unknown.message(), unknown.details()),
            );
        }
        // The password is right: only the status was in the way.
        set_status(user::Status::Active).await;
        assert_eq!(reason(sign_in("ada@example.com", PASSWORD).await), "OK");
    }

    async fn inviting_needs_the_scope(test_infra: TestInfra) {
        let fixture = TestService::set(test_infra).await;
        for caller in [fixture.account("users.read"), fixture.person()] {
            let answer = caller.users().create_invited_user(wanted("ada@example.com", true)).await;
            assert_eq!(reason(answer), "SCOPE_MISSING");
            let requests = vec![wanted("ada@example.com", true)];
            let request = BatchCreateInvitedUsersRequest { requests, ..Default::default() };
            let answer = caller.users().batch_create_invited_users(request).await;
            assert_eq!(reason(answer), "SCOPE_MISSING");
        }
    }
}
