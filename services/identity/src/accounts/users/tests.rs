use api::{
    identity::v1::*,
    organisation::v1::{Invitation, InvitationState},
};
use kernel::{Duration, Uuid};
use prost_types::FieldMask;
use sea_orm::{ConnectionTrait as _, EntityTrait as _};
use testkit::TestInfra;
use tonic::Status;

use crate::{
    entity::{ticket, user},
    testing::{Caller, OWNER, TestService, names, reason, violations},
};

testkit::on_both_databases!(
    a_person_changes_their_own_account,
    an_outdated_etag_changes_no_user,
    a_retry_reads_the_invited_user_again,
    #[long_on_postgres]
    another_phone_number_needs_the_password,
    #[long_on_postgres]
    a_new_password_ends_the_other_sessions,
    #[long_on_postgres]
    t16_a_suspended_user_is_signed_out_and_resuming_revives_no_session,
    managers_find_users_by_address_and_by_name,
    #[long_on_postgres]
    a_scope_finds_a_user_only_by_the_exact_address,
    users_are_listed_in_the_order_of_creation,
    #[long_on_postgres]
    accounts_of_others_need_the_permission,
    #[long_on_postgres]
    an_erased_account_leaves_only_its_identifier,
    a_person_can_be_asked_for_a_new_password,
    an_old_hash_is_renewed_at_sign_in,
    a_stored_number_stays_confirmed_when_a_client_sends_it_back,
    users_of_an_earlier_release_are_indexed_again,
    name_parts_change_with_the_mask,
    #[long_on_postgres]
    enrolment_takes_only_confirmed_name_parts,
    #[long_on_postgres]
    an_invitee_enrols_only_once_the_root_is_resumed,
);

async fn invite(fixture: &TestService, email: &str, display_name: &str) -> User {
    let request = CreateInvitedUserRequest {
        email: email.to_owned(),
        display_name: display_name.to_owned(),
        ..Default::default()
    };
    let mut users = fixture.account("users.invite").users();
    users.create_invited_user(request).await.unwrap().into_inner().user.unwrap()
}

async fn update(who: &Caller, user: User, paths: &[&str], password: &str) -> Result<User, Status> {
    let paths = paths.iter().map(|path| (*path).to_owned()).collect();
    let request = UpdateUserRequest {
        user: Some(user),
        update_mask: Some(FieldMask { paths }),
        password: password.to_owned(),
        etag: String::new(),
    };
    Ok(who.users().update_user(request).await?.into_inner().user.unwrap())
}

/// Signs the platform owner in.
async fn owner(fixture: &TestService) -> (Caller, SessionTokens) {
    let tokens = fixture.sign_in(OWNER).await.unwrap().tokens.unwrap();
    (fixture.caller(&tokens.access_token), tokens)
}

async fn refresh(fixture: &TestService, tokens: &SessionTokens) -> String {
    let request = RefreshSessionRequest { refresh_token: tokens.refresh_token.clone() };
    reason(fixture.sessions().refresh_session(request).await)
}

async fn changes(fixture: &TestService) -> usize {
    let events = db::outbox::Entity::find().all(fixture.database.read()).await.unwrap();
    events.iter().filter(|event| event.routing_key == "identity.user.changed.v1").count()
}

async fn a_retry_reads_the_invited_user_again(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let mut users = fixture.account("users.invite").users();
    let one = CreateInvitedUserRequest {
        email: "ada@example.com".to_owned(),
        request_id: fixture.new_id().to_string(),
        ..Default::default()
    };
    let many = BatchCreateInvitedUsersRequest {
        requests: vec![one.clone()],
        request_id: fixture.new_id().to_string(),
    };
    for name in ["", "Ada"] {
        let created = users.create_invited_user(one.clone()).await.unwrap();
        let user = created.into_inner().user.unwrap();
        let batch = users.batch_create_invited_users(many.clone()).await.unwrap().into_inner();
        assert_eq!([&user.display_name, &batch.users[0].display_name], [name, name]);
        let rename = RenameInvitedUserRequest { id: user.id, display_name: "Ada".to_owned() };
        users.rename_invited_user(rename).await.unwrap();
    }
    let requests = db::idempotency::Entity::find().all(fixture.database.read()).await.unwrap();
    // During an upgrade, a retry can reach another release. It must find the same key.
    let stored = requests.iter().find(|it| it.method == "CreateInvitedUserRequest").unwrap();
    let hash = kernel::sha256(&prost::Message::encode_to_vec(&one));
    let seed = kernel::Sealed { id: kernel::Uuid::from_slice(&hash[..16]).unwrap(), generation: 0 };
    let secret = fixture.test_infra.infra.seal_key("request-fingerprint");
    assert_eq!(stored.fingerprint, secret.secret(seed));
    for stored in requests {
        assert!(!stored.answer.unwrap().contains(&b'@'));
    }
    let id = fixture.id_of("ada@example.com").await;
    let erase = EraseUserRequest { id, ..Default::default() };
    fixture.manager().users().erase_user(erase).await.unwrap();
    assert_eq!(reason(users.create_invited_user(one.clone()).await), "USER_NOT_FOUND");
    let other = CreateInvitedUserRequest { email: "eve@example.com".to_owned(), ..one };
    assert_eq!(reason(users.create_invited_user(other).await), "REQUEST_ID_REUSED");
}

async fn an_outdated_etag_changes_no_user(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (person, _) = owner(&fixture).await;
    let read = person.users().get_current_user(GetCurrentUserRequest {}).await.unwrap();
    let read = read.into_inner().user.unwrap();
    let rename = async |user: &User, name: &str| {
        let request = UpdateUserRequest {
            user: Some(User { display_name: name.to_owned(), ..Default::default() }),
            update_mask: Some(FieldMask { paths: vec!["display_name".to_owned()] }),
            etag: user.etag.clone(),
            ..Default::default()
        };
        person.users().update_user(request).await.map(|it| it.into_inner().user.unwrap())
    };
    fixture.pass(Duration::seconds(1));
    fixture.sign_in(OWNER).await.unwrap();
    let renamed = rename(&read, "Grace").await.unwrap();
    assert_eq!(reason(rename(&read, "Ada").await), "ETAG_MISMATCH");
    let renamed = rename(&renamed, "Ada").await.unwrap();

    // The etag follows the content, whichever statement changes it.
    let change = "UPDATE users SET locale = 'fr'";
    fixture.database.write().execute_unprepared(change).await.unwrap();
    assert_eq!(reason(rename(&renamed, "Eve").await), "ETAG_MISMATCH");
    // The user's own etag is no precondition.
    assert_eq!(reason(update(&person, renamed, &["display_name"], "").await), "OK");
}

async fn a_person_changes_their_own_account(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, _) = owner(&fixture).await;
    let wanted = User {
        display_name: " Grace Hopper ".to_owned(),
        locale: "de-AT".to_owned(),
        phone: "x".to_owned(),
        ..Default::default()
    };
    for _ in 0..2 {
        let after = update(&owner, wanted.clone(), &["display_name", "locale"], "").await.unwrap();
        assert_eq!((&*after.display_name, &*after.locale), ("Grace Hopper", "de-AT"));
    }
    assert_eq!(changes(&fixture).await, 1, "a repetition changes nothing");

    let wrong = User { locale: "german".to_owned(), ..wanted };
    let answer = update(&owner, wrong, &["email", "locale", "phone", "display_name"], "").await;
    assert_eq!(violations(answer), ["update_mask[0]", "user.locale", "user.phone"]);
    assert_eq!(violations(update(&owner, User::default(), &[], "").await), ["update_mask"]);
}

async fn another_phone_number_needs_the_password(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, _) = owner(&fixture).await;
    let wanted = User { phone: "+44 20 7946 0000".to_owned(), ..Default::default() };
    assert_eq!(violations(update(&owner, wanted.clone(), &["phone"], "").await), ["password"]);
    let refused = update(&owner, wanted.clone(), &["phone"], "a wrong password").await;
    assert_eq!(reason(refused), "CREDENTIALS_INVALID");
    let after = update(&owner, wanted, &["phone"], OWNER.1).await.unwrap();
    assert_eq!(after.phone, "+442079460000");
}

async fn a_new_password_ends_the_other_sessions(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let ((owner, here), (_, there)) = (owner(&fixture).await, owner(&fixture).await);
    let change = async |current: &str, new: &str| {
        let request = ChangePasswordRequest {
            current_password: current.to_owned(),
            new_password: new.to_owned(),
        };
        owner.users().change_password(request).await
    };
    assert_eq!(violations(change("", "short").await), ["current_password", "new_password"]);
    assert_eq!(violations(change(OWNER.1, OWNER.1).await), ["new_password"]);
    assert_eq!(reason(change("a wrong password", "an old grey mare").await), "CREDENTIALS_INVALID");
    assert_eq!(refresh(&fixture, &there).await, "OK");
    change(OWNER.1, "an old grey mare").await.unwrap();
    assert_eq!(refresh(&fixture, &here).await, "OK");
    assert_eq!(refresh(&fixture, &there).await, "REFRESH_TOKEN_INVALID");
    fixture.sign_in((OWNER.0, "an old grey mare")).await.unwrap();
}

async fn t16_a_suspended_user_is_signed_out_and_resuming_revives_no_session(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, tokens) = owner(&fixture).await;
    let manager = fixture.manager();
    let id = user::Entity::find().one(fixture.database.read()).await.unwrap().unwrap().id;
    let suspend = async || {
        let request = SuspendUserRequest { id: id.to_string() };
        manager.users().suspend_user(request).await
    };
    assert_eq!(reason(suspend().await), "PLATFORM_OWNER");
    let plain = user::ActiveModel {
        id: sea_orm::ActiveValue::Unchanged(id),
        is_platform_owner: sea_orm::ActiveValue::Set(false),
        ..Default::default()
    };
    user::Entity::update(plain).exec(fixture.database.write()).await.unwrap();
    for _ in 0..2 {
        let user = suspend().await.unwrap().into_inner().user.unwrap();
        assert_eq!(user.status(), UserStatus::Suspended);
    }
    assert_eq!(refresh(&fixture, &tokens).await, "REFRESH_TOKEN_INVALID");
    let current = owner.users().get_current_user(GetCurrentUserRequest {}).await;
    assert_eq!(reason(current), "TOKEN_INVALID");
    assert_eq!(reason(fixture.sign_in(OWNER).await), "CREDENTIALS_INVALID");

    let request = ResumeUserRequest { id: id.to_string() };
    manager.users().resume_user(request).await.unwrap();
    assert_eq!(refresh(&fixture, &tokens).await, "REFRESH_TOKEN_INVALID");
    fixture.sign_in(OWNER).await.unwrap();
    assert_eq!(changes(&fixture).await, 2);
}

async fn managers_find_users_by_address_and_by_name(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    invite(&fixture, "ada@example.com", "Ada Lovelace").await;
    fixture.pass(Duration::seconds(1));
    invite(&fixture, "zoe@example.com", "Zo\u{eb} Love").await;
    let manager = fixture.manager();
    let find = async |query: &str, status: UserStatus| {
        let request = ListUsersRequest {
            query: query.to_owned(),
            status: status.into(),
            ..Default::default()
        };
        let users = manager.users().list_users(request).await.unwrap().into_inner().users;
        let mut found: Vec<_> = users.into_iter().map(|user| user.email).collect();
        found.sort_unstable();
        found
    };
    let any = UserStatus::Unspecified;
    assert_eq!(find("Ada@Example.com", any).await, ["ada@example.com"]);
    assert_eq!(find("ada@", any).await, [""; 0]);
    assert_eq!(find("zoe lo", any).await, ["zoe@example.com"]);
    assert_eq!(find("lov", any).await, ["ada@example.com", "zoe@example.com"]);
    assert_eq!(find("", UserStatus::Active).await, [OWNER.0]);
    let newest = ListUsersRequest {
        query: "lov".to_owned(),
        page_size: 1,
        order_by: "created_at desc".to_owned(),
        show_total: true,
        ..Default::default()
    };
    let found = manager.users().list_users(newest).await.unwrap().into_inner();
    assert_eq!((found.users[0].email.as_str(), found.total_size), ("zoe@example.com", 2));
}

async fn a_scope_finds_a_user_only_by_the_exact_address(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    invite(&fixture, "ada@example.com", "Ada Lovelace").await;
    let find = |query: &str| ListUsersRequest { query: query.to_owned(), ..Default::default() };
    for scope in ["users.read", "users.suspend"] {
        let mut users = fixture.account(scope).users();
        for (query, count) in [("Ada@Example.com", 1), ("ada@", 0), ("@example.com", 0)] {
            let found = users.list_users(find(query)).await.unwrap().into_inner();
            assert_eq!(found.users.len(), count, "{scope}: {query}");
        }
        assert_eq!(reason(users.list_users(find("Ada")).await), "PERMISSION_MISSING");
    }
}

async fn users_are_listed_in_the_order_of_creation(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let mut created = Vec::new();
    for number in 0..12 {
        // Two users share each time, and pages end between them.
        fixture.pass(Duration::milliseconds(500 * ((number + 1) % 2)));
        let user = invite(&fixture, &format!("{number}@example.com"), "").await;
        created.push((number / 2, user.id));
    }
    created.sort_unstable();
    let mut expected: Vec<_> = created.into_iter().map(|(_, id)| id).collect();
    for order_by in ["", "created_at desc"] {
        let mut request = ListUsersRequest {
            status: UserStatus::Invited.into(),
            page_size: 3,
            order_by: order_by.to_owned(),
            ..Default::default()
        };
        let mut listed = Vec::new();
        for _ in 0..4 {
            let page = fixture.manager().users().list_users(request.clone()).await.unwrap();
            let page = page.into_inner();
            listed.extend(page.users.into_iter().map(|user| user.id));
            request.page_token = page.next_page_token;
        }
        assert_eq!((&listed, request.page_token.as_str()), (&expected, ""), "{order_by}");
        expected.reverse();
    }
}

async fn accounts_of_others_need_the_permission(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let ada = invite(&fixture, "ada@example.com", "Ada").await;
    let (owner, _) = owner(&fixture).await;
    let (id, missing) = (ada.id.clone(), "PERMISSION_MISSING");
    for who in [&owner, &fixture.account("users.read")] {
        let mut users = who.users();
        assert_eq!(reason(users.list_users(ListUsersRequest::default()).await), missing);
        assert_eq!(
            reason(users.suspend_user(SuspendUserRequest { id: id.clone() }).await),
            missing
        );
        assert_eq!(reason(users.resume_user(ResumeUserRequest { id: id.clone() }).await), missing);
        assert_eq!(reason(update(who, ada.clone(), &["display_name"], "").await), missing);
    }
    let manager = fixture.manager();
    let renamed = User { display_name: "Ada L".to_owned(), ..ada };
    let after = update(&manager, renamed, &["display_name"], "").await.unwrap();
    assert_eq!(after.display_name, "Ada L");
    let answer = manager.users().suspend_user(SuspendUserRequest { id }).await;
    assert_eq!(reason(answer), "USER_NOT_ENROLLED");
    let unknown = SuspendUserRequest { id: Uuid::from_u128(7).to_string() };
    assert_eq!(reason(manager.users().suspend_user(unknown).await), "USER_NOT_FOUND");
}

/// Makes the platform owner an ordinary user. Returns the identifier.
async fn plain_user(fixture: &TestService) -> Uuid {
    let id = user::Entity::find().one(fixture.database.read()).await.unwrap().unwrap().id;
    let plain = user::ActiveModel {
        id: sea_orm::ActiveValue::Unchanged(id),
        is_platform_owner: sea_orm::ActiveValue::Set(false),
        ..Default::default()
    };
    user::Entity::update(plain).exec(fixture.database.write()).await.unwrap();
    id
}

async fn an_erased_account_leaves_only_its_identifier(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, tokens) = owner(&fixture).await;
    let erase = async |who: &Caller, id: &str, password: &str| {
        let request = EraseUserRequest { id: id.to_owned(), password: password.to_owned() };
        who.users().erase_user(request).await
    };
    assert_eq!(reason(erase(&owner, "", OWNER.1).await), "PLATFORM_OWNER");
    let id = plain_user(&fixture).await.to_string();
    assert_eq!(violations(erase(&owner, "", "").await), ["password"]);
    assert_eq!(reason(erase(&fixture.person(), &id, "").await), "PERMISSION_MISSING");
    fixture.organisations().last_owner_of = "ABC".to_owned();
    let refused = erase(&owner, &id, OWNER.1).await;
    let about = tonic_types::StatusExt::get_details_error_info(refused.as_ref().unwrap_err());
    assert_eq!(about.unwrap().metadata["organisation"], "ABC");
    assert_eq!(reason(refused), "LAST_OWNER");
    assert_eq!(refresh(&fixture, &tokens).await, "OK");

    fixture.organisations().last_owner_of.clear();
    erase(&owner, "", OWNER.1).await.unwrap();
    assert_eq!(fixture.organisations().removed, [&*id]);
    assert_eq!(refresh(&fixture, &tokens).await, "REFRESH_TOKEN_INVALID");
    assert_eq!(reason(fixture.sign_in(OWNER).await), "CREDENTIALS_INVALID");
    let request = GetUserRequest { id: id.clone(), ..Default::default() };
    let former = fixture.account("users.read").users().get_user(request).await.unwrap();
    let former = former.into_inner().user.unwrap();
    erase(&fixture.manager(), &id, "").await.unwrap();
    let left = User {
        id,
        status: UserStatus::Disposed.into(),
        created_at: former.created_at,
        updated_at: former.updated_at,
        erased: true,
        ..Default::default()
    };
    assert_eq!(former, left);
}

async fn a_person_can_be_asked_for_a_new_password(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let id = plain_user(&fixture).await.to_string();
    let wanted = User { id, must_change_password: true, ..Default::default() };
    let (owner, tokens) = owner(&fixture).await;
    let refused = update(&owner, wanted.clone(), &["must_change_password"], "").await;
    assert_eq!(reason(refused), "PERMISSION_MISSING");
    update(&fixture.manager(), wanted, &["must_change_password"], "").await.unwrap();
    assert_eq!(refresh(&fixture, &tokens).await, "REFRESH_TOKEN_INVALID");
    assert_eq!(reason(fixture.sign_in(OWNER).await), "PASSWORD_CHANGE_REQUIRED");
    let wrong = fixture.sign_in((OWNER.0, "a wrong password")).await;
    assert_eq!(reason(wrong), "CREDENTIALS_INVALID", "only the password reveals it");
    // The sign-in with the right password has caused an email with a link.
    let link = ticket::Entity::find().one(fixture.database.read()).await.unwrap().unwrap();
    let request = GetAccountMailRequest {
        mail: AccountMail::PasswordReset.into(),
        subject_id: link.id.to_string(),
    };
    let mail = fixture.account("accounts.mail").users().get_account_mail(request).await.unwrap();
    let mut request = ResetPasswordRequest {
        challenge_token: String::new(),
        link_token: mail.into_inner().variables["link"].rsplit('/').next().unwrap().to_owned(),
        password: OWNER.1.to_owned(),
        device: None,
    };
    let unchanged = fixture.links().reset_password(request.clone()).await;
    assert_eq!(violations(unchanged), ["password"], "somebody else may know it");
    request.password = "an old grey mare".to_owned();
    fixture.links().reset_password(request).await.unwrap();
    fixture.sign_in((OWNER.0, "an old grey mare")).await.unwrap();
}

async fn an_old_hash_is_renewed_at_sign_in(test_infra: TestInfra) {
    use argon2::{Algorithm, Argon2, Params, Version, password_hash::PasswordHasher as _};
    testkit::use_real_hashes();
    let fixture = TestService::set(test_infra).await;
    let weaker = Params::new(8 * 1_024, 1, 1, None).unwrap();
    let weaker = Argon2::new(Algorithm::Argon2id, Version::V0x13, weaker);
    let old = weaker.hash_password(OWNER.1.as_bytes()).unwrap().to_string();
    let before = user::Entity::find().one(fixture.database.read()).await.unwrap().unwrap();
    assert!(!crate::authentication::passwords::hashing::is_outdated(
        before.password_hash.as_ref().unwrap()
    ));
    assert!(crate::authentication::passwords::hashing::is_outdated(&old));
    let weak = user::ActiveModel {
        id: sea_orm::ActiveValue::Unchanged(before.id),
        password_hash: sea_orm::ActiveValue::Set(Some(old)),
        ..Default::default()
    };
    user::Entity::update(weak).exec(fixture.database.write()).await.unwrap();
    for _ in 0..2 {
        fixture.sign_in(OWNER).await.unwrap();
        let after = user::Entity::find().one(fixture.database.read()).await.unwrap().unwrap();
        assert!(!crate::authentication::passwords::hashing::is_outdated(
            after.password_hash.as_ref().unwrap()
        ));
        assert_eq!(after.password_changed_at, before.password_changed_at);
    }
}

async fn a_stored_number_stays_confirmed_when_a_client_sends_it_back(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let manager = fixture.manager();
    let ada = invite(&fixture, "ada@example.com", "Ada").await;
    let set = async |phone: &str| {
        let wanted = User { phone: phone.to_owned(), ..ada.clone() };
        update(&manager, wanted, &["display_name", "phone"], "").await
    };
    assert_eq!(violations(set("+9991234567").await), ["user.phone"]);
    assert_eq!(set("+4407700900123").await.unwrap().phone, "+447700900123");
    for stored in ["+4407700900123", "+9991234567"] {
        let sql = format!("UPDATE users SET phone = '{stored}', confirmed_phone = '{stored}'");
        fixture.database.write().execute_unprepared(&sql).await.unwrap();
        let after = set(stored).await.unwrap();
        assert_eq!((&*after.phone, after.phone_confirmed), (stored, true));
    }
}

async fn users_of_an_earlier_release_are_indexed_again(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let manager = fixture.manager();
    let id = invite(&fixture, "b@example.com", "Bjørn Müller").await.id.parse().unwrap();
    let database = &fixture.database;
    assert!(!super::reindex::reindex(database.clone()).await.unwrap());
    user::WORDS.replace(database.write(), id, "").await.unwrap();
    user::WORDS
        .insert_in_format_1(database.write(), vec![(id, "muller".to_owned())])
        .await
        .unwrap();
    let found = testkit::eventually("the user is found", async || {
        super::reindex::reindex(database.clone()).await.unwrap();
        let request = ListUsersRequest { query: "bjorn mueller".to_owned(), ..Default::default() };
        manager.users().list_users(request).await.unwrap().into_inner().users.pop()
    });
    assert_eq!(found.await.email, "b@example.com");
}

async fn name_parts_change_with_the_mask(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (person, _) = owner(&fixture).await;
    let send = async |paths: &[&str], name: [&str; 3]| {
        let [display_name, given_name, family_name] = name.map(str::to_owned);
        let user = User { display_name, given_name, family_name, ..Default::default() };
        update(&person, user, paths, "").await?;
        let stored = person.users().get_current_user(GetCurrentUserRequest {}).await;
        stored.map(|it| it.into_inner().user.unwrap())
    };
    let all = ["display_name", "given_name", "family_name"];
    assert_eq!(names(&send(&all, ["", "Ada", "King"]).await.unwrap()), ["Ada King", "Ada", "King"]);
    let titled = send(&["display_name"], ["Lady Ada King", "", ""]).await.unwrap();
    assert_eq!(names(&titled), ["Lady Ada King", "Ada", "King"]);
    let corrected = send(&["given_name"], ["", "Augusta", ""]).await.unwrap();
    assert_eq!(names(&corrected), ["Lady Ada King", "Augusta", "King"]);
    assert_ne!(corrected.etag, titled.etag, "even if the clock has not advanced");

    assert_eq!(violations(send(&["display_name"], [""; 3]).await), ["user.display_name"]);
    assert_eq!(violations(send(&all, [""; 3]).await), ["user.display_name"]);
    assert_eq!(violations(send(&all, ["Ada", "", "a\nb"]).await), ["user.family_name"]);
    assert_eq!(names(&send(&["display_name"], ["Eve", "", ""]).await.unwrap()), ["Eve", "", ""]);
}

async fn enrolment_takes_only_confirmed_name_parts(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    for (email, name) in
        [("a@example.com", ["Ada de King", "", ""]), ("b@example.com", ["Ada", "Ada", "de King"])]
    {
        fixture.organisations().invitation = Some(Invitation {
            invitee_id: invite(&fixture, email, "Ada de King").await.id,
            email: email.to_owned(),
            first_name: "Ada de".to_owned(),
            last_name: "King".to_owned(),
            state: InvitationState::Pending.into(),
            ..Default::default()
        });
        let [display_name, given_name, family_name] = name.map(str::to_owned);
        let request = EnrolUserRequest {
            link_token: "link".to_owned(),
            display_name,
            given_name,
            family_name,
            password: "an old grey mare".to_owned(),
            ..Default::default()
        };
        let enrolled = fixture.person().users().enrol_user(request).await.unwrap().into_inner();
        assert_eq!(names(&enrolled.user.unwrap()), name);
    }
}

async fn an_invitee_enrols_only_once_the_root_is_resumed(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let invitee = invite(&fixture, "ada@example.com", "Ada").await;
    for (obstacle, expected) in [("ORGANISATION_SUSPENDED", "ORGANISATION_SUSPENDED"), ("", "OK")] {
        fixture.organisations().invitation = Some(Invitation {
            invitee_id: invitee.id.clone(),
            email: "ada@example.com".to_owned(),
            state: InvitationState::Pending.into(),
            obstacle: obstacle.to_owned(),
            ..Default::default()
        });
        let request = EnrolUserRequest {
            link_token: "link".to_owned(),
            display_name: "Ada".to_owned(),
            password: "an old grey mare".to_owned(),
            ..Default::default()
        };
        assert_eq!(reason(fixture.person().users().enrol_user(request).await), expected);
    }
}
