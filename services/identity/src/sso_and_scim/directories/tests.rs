use std::sync::Arc;

use api::identity::v1::*;
use kernel::Duration;
use prost_types::FieldMask;
use sea_orm::EntityTrait;
use serde_json::json;
use testkit::{Issuer, Signature, TestInfra};
use tonic::Status;

use crate::{
    Identity,
    entity::{directory, ticket, user},
    testing::{OWNER, STAFF, TestService, metadata, reason, staff, violations},
};

mod drafts;
mod many;
mod providers;
mod secret_health;
mod secret_versions;

testkit::on_both_databases!(
    #[long_on_postgres]
    the_help_desk_sees_that_a_domain_was_removed,
    #[long_on_postgres]
    one_answer_names_every_wrong_field_of_a_directory,
    a_domain_and_an_issuer_have_one_directory,
    #[long_on_postgres]
    a_retry_gets_the_directory_that_was_created,
    #[long_on_postgres]
    another_ldap_server_needs_its_password_again,
    #[long_on_postgres]
    joining_ends_the_sessions_and_removes_the_password,
    #[long_on_postgres]
    the_platform_owner_keeps_their_password,
    t27_an_answer_works_once_in_its_browser_and_for_its_directory,
    #[long_on_postgres]
    a_late_answer_tells_only_the_way_to_an_application,
    t36_of_two_simultaneous_subjects_one_gets_the_account,
    #[long_on_postgres]
    a_session_and_its_program_end_after_twelve_hours,
    #[long_on_postgres]
    a_person_without_a_password_erases_only_after_a_new_sign_in,
    deleting_a_directory_signs_its_people_out,
    #[long_on_postgres]
    a_new_key_of_the_directory_works_at_once,
    the_secrets_are_reencrypted_after_a_change_of_the_key,
);

async fn create(fixture: &TestService, directory: Directory) -> Result<Directory, Status> {
    let created = fixture
        .owner()
        .await
        .directories()
        .create_directory(CreateDirectoryRequest {
            directory: Some(directory),
            ..Default::default()
        })
        .await;
    Ok(created?.into_inner().directory.unwrap())
}

async fn update(
    fixture: &TestService,
    directory: Directory,
    paths: &[&str],
) -> Result<Directory, Status> {
    let update_mask = Some(FieldMask { paths: paths.iter().map(|it| (*it).to_owned()).collect() });
    let updated = fixture
        .owner()
        .await
        .directories()
        .update_directory(UpdateDirectoryRequest {
            directory: Some(directory),
            update_mask,
            ..Default::default()
        })
        .await;
    Ok(updated?.into_inner().directory.unwrap())
}

async fn refresh(fixture: &TestService, tokens: &SessionTokens) -> Result<SessionTokens, Status> {
    let request = RefreshSessionRequest { refresh_token: tokens.refresh_token.clone() };
    Ok(fixture.sessions().refresh_session(request).await?.into_inner().tokens.unwrap())
}

async fn one_answer_names_every_wrong_field_of_a_directory(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let wrong = Directory {
        issuer: "https://login.microsoftonline.com/common/v2.0".to_owned(),
        domains: vec!["staff.example".to_owned(), "not a domain".to_owned()],
        ldap_url: "ldaps://dc.staff.example".to_owned(),
        ldap_filter: "(cn=a))(".to_owned(),
        authorities: testkit::certificates::FIRST.key.to_owned(),
        ..Default::default()
    };
    let named = violations(create(&fixture, wrong).await);
    let expected = [
        "issuer",
        "display_name",
        "client_id",
        "ldap_filter",
        "authorities",
        "client_secret",
        "domains[1]",
        "ldap_bind_name",
        "ldap_password",
        "ldap_base",
    ];
    assert_eq!(named, expected.map(|it| format!("directory.{it}")));
    for issuer in [
        "http://id.example",
        "https://a:b@id.example",
        "https://id.example/?a",
        "https://id.example/.well-known/openid-configuration",
    ] {
        let named = violations(
            create(&fixture, Directory { issuer: issuer.to_owned(), ..Default::default() }).await,
        );
        assert_eq!(named[0], "directory.issuer", "{issuer}");
    }
}

async fn a_retry_gets_the_directory_that_was_created(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let owner = fixture.owner().await;
    let request_id = fixture.new_id().to_string();
    let create = async |secret: &str| {
        let directory = Some(Directory {
            display_name: "Staff".to_owned(),
            issuer: "https://id.staff.example".to_owned(),
            client_id: "usher".to_owned(),
            client_secret: secret.to_owned(),
            domains: vec!["staff.example".to_owned()],
            ..Default::default()
        });
        let request = CreateDirectoryRequest {
            directory,
            request_id: request_id.clone(),
            ..Default::default()
        };
        owner.directories().create_directory(request).await.map(tonic::Response::into_inner)
    };
    let first = create("a secret").await.unwrap();
    assert_eq!(create("a secret").await.unwrap(), first);
    assert_eq!(reason(create("another secret").await), "REQUEST_ID_REUSED");
}

async fn a_domain_and_an_issuer_have_one_directory(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (_, first) = fixture.with_directory(false).await;
    assert_eq!(first.client_secret, "");
    let same = Directory { client_secret: "secret".to_owned(), ..first.clone() };
    assert_eq!(reason(create(&fixture, same.clone()).await), "DIRECTORY_EXISTS");
    let other = Directory { issuer: "https://id.example".to_owned(), ..same.clone() };
    assert_eq!(reason(create(&fixture, other.clone()).await), "DIRECTORY_DOMAIN_TAKEN");
    for taken in [same, other.clone()] {
        assert_eq!(metadata(create(&fixture, taken).await, "directory_id").unwrap(), first.id);
    }
    let second = create(&fixture, Directory { domains: vec!["Other.Example".to_owned()], ..other })
        .await
        .unwrap();
    let greedy = Directory { domains: first.domains.clone(), ..second };
    assert_eq!(
        reason(update(&fixture, greedy.clone(), &["domains"]).await),
        "DIRECTORY_DOMAIN_TAKEN"
    );
    assert_eq!(violations(update(&fixture, greedy, &["issuer"]).await), ["update_mask"]);
    let listed = fixture
        .owner()
        .await
        .directories()
        .list_directories(ListDirectoriesRequest::default())
        .await
        .unwrap()
        .into_inner();
    assert_eq!(
        Vec::from_iter(listed.directories.into_iter().map(|it| it.domains)),
        [["staff.example"], ["other.example"]]
    );
}

async fn another_ldap_server_needs_its_password_again(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (_, stored) = fixture.with_directory(false).await;
    let text = str::to_owned;
    let search = Directory {
        ldap_url: text("ldaps://dc.example"),
        ldap_bind_name: text("cn=a"),
        ldap_password: text("secret"),
        ldap_base: text("dc=a"),
        etag: String::new(),
        ..stored
    };
    update(&fixture, search.clone(), &["ldap_url", "ldap_bind_name", "ldap_password", "ldap_base"])
        .await
        .unwrap();
    assert_eq!(update(&fixture, search.clone(), &["ldap_url"]).await.unwrap().ldap_password, "");
    let moved = Directory {
        ldap_url: text("ldaps://thief.example"),
        ldap_password: String::new(),
        ..search
    };
    for path in ["ldap_url", "ldap_password"] {
        assert_eq!(
            violations(update(&fixture, moved.clone(), &[path]).await),
            ["directory.ldap_password"]
        );
    }
}

async fn joining_ends_the_sessions_and_removes_the_password(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (issuer, directory) = fixture.with_directory(false).await;
    let earlier = fixture.sign_in(STAFF).await.unwrap();
    let user = fixture.sign_in_at(&issuer, staff()).await.user.unwrap();
    assert_eq!(user.id, earlier.user.unwrap().id);
    assert_eq!((&user.directory_id, user.has_password), (&directory.id, Some(false)));
    assert_eq!(reason(refresh(&fixture, &earlier.tokens.unwrap()).await), "REFRESH_TOKEN_INVALID");
    assert_eq!(reason(fixture.sign_in(STAFF).await), "CREDENTIALS_INVALID");

    // Later sign-ins need only the subject, and leave other sessions alone.
    let first = fixture.sign_in_at(&issuer, json!({"sub": "ada"})).await;
    assert_eq!(fixture.sign_in_at(&issuer, staff()).await.user.unwrap().id, user.id);
    refresh(&fixture, &first.tokens.unwrap()).await.unwrap();
    let update_mask = Some(FieldMask { paths: vec!["must_change_password".to_owned()] });
    let request = UpdateUserRequest {
        user: Some(User { must_change_password: true, ..user }),
        update_mask,
        password: String::new(),
        etag: String::new(),
    };
    assert_eq!(reason(fixture.manager().users().update_user(request).await), "DIRECTORY_REQUIRED");
}

async fn the_platform_owner_keeps_their_password(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (issuer, stored) = fixture.with_directory(false).await;
    let domains = vec!["staff.example".to_owned(), "example.com".to_owned()];
    update(&fixture, Directory { domains, ..stored }, &["domains"]).await.unwrap();
    let owner = fixture
        .sign_in_at(&issuer, json!({"email": OWNER.0, "email_verified": true}))
        .await
        .user
        .unwrap();
    assert!(owner.is_platform_owner && !owner.directory_id.is_empty());
    issuer.go_away();
    fixture.sign_in(OWNER).await.unwrap();
    let request = RemoveDirectoryIdentityRequest { user_id: owner.id };
    assert_eq!(
        reason(fixture.manager().directories().remove_directory_identity(request).await),
        "PLATFORM_OWNER"
    );
    // An operator gets the account back from a stranger at the directory.
    crate::recover(&fixture.test_infra.infra, OWNER.0).await.unwrap();
    assert_eq!(fixture.sign_in(OWNER).await.unwrap().user.unwrap().directory_id, "");
}

async fn t27_an_answer_works_once_in_its_browser_and_for_its_directory(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (issuer, _) = fixture.with_directory(false).await;
    fixture.sign_in_at(&issuer, staff()).await;
    let answer = fixture.sso_callback(&issuer).await;
    for browser_token in [String::new(), fixture.sso_callback(&issuer).await.browser_token] {
        assert_eq!(
            reason(
                fixture
                    .come_back(FinishDirectorySignInRequest { browser_token, ..answer.clone() })
                    .await
            ),
            "CHALLENGE_INVALID"
        );
    }
    let outcomes =
        futures::future::join_all((0..10).map(|_| fixture.come_back(answer.clone()))).await;
    assert_eq!(outcomes.into_iter().flatten().filter(|it| it.tokens.is_some()).count(), 1);

    let mixed_up = [
        FinishDirectorySignInRequest {
            iss: "https://other.example".to_owned(),
            ..fixture.sso_callback(&issuer).await
        },
        FinishDirectorySignInRequest {
            directory_id: fixture.new_id().to_string(),
            ..fixture.sso_callback(&issuer).await
        },
        FinishDirectorySignInRequest { code: answer.code, ..fixture.sso_callback(&issuer).await },
    ];
    for request in mixed_up {
        assert_eq!(
            fixture.come_back(request).await.unwrap().failure(),
            DirectoryFailure::AnswerInvalid
        );
    }
    let late = fixture.sso_callback(&issuer).await;
    let stored = ticket::Entity::find().all(fixture.database.read()).await.unwrap();
    assert!(stored.iter().all(|it| !it.state.contains("link_token")) && !stored.is_empty());
    fixture.pass(Duration::minutes(15));
    assert_eq!(reason(fixture.come_back(late).await), "CHALLENGE_INVALID");
}

async fn a_late_answer_tells_only_the_way_to_an_application(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (issuer, _) = fixture.with_directory(false).await;
    issuer.answer_with(staff(), Signature::Genuine);
    for (application_id, is_told) in [(fixture.new_id().to_string(), true), (String::new(), false)]
    {
        let request = BeginDirectorySignInRequest {
            person: Some(begin_directory_sign_in_request::Person::Email(STAFF.0.to_owned())),
            application_id,
            return_state: "the-way-back".to_owned(),
            ..Default::default()
        };
        let begun = fixture.person().directories().begin_directory_sign_in(request).await;
        let (code, state) = issuer.visit(&begun.unwrap().into_inner().url);
        let request = FinishDirectorySignInRequest { code, state, ..Default::default() };
        for (hours, is_kept) in [(0, true), (2, is_told), (23, false)] {
            fixture.pass(Duration::hours(hours));
            ticket::prune(&fixture.database, fixture.test_infra.infra.clock.now()).await.unwrap();
            let tickets = ticket::Entity::find().all(fixture.database.read()).await.unwrap();
            assert_eq!(tickets.iter().any(|it| it.purpose == ticket::Purpose::Directory), is_kept);
            let refusal = fixture.come_back(request.clone()).await.unwrap_err();
            let has_way = String::from_utf8_lossy(refusal.details()).contains("the-way-back");
            assert_eq!(has_way, is_told && is_kept, "after {hours} hours");
        }
    }
}

async fn t36_of_two_simultaneous_subjects_one_gets_the_account(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (issuer, _) = fixture.with_directory(false).await;
    let email = "bob@staff.example";
    let invite = CreateInvitedUserRequest { email: email.to_owned(), ..Default::default() };
    fixture.account("users.invite").users().create_invited_user(invite).await.unwrap();
    let mut answers = Vec::new();
    for number in 0..8 {
        issuer.answer_with(
            json!({"sub": number.to_string(), "email": email, "email_verified": true}),
            Signature::Genuine,
        );
        answers.push(fixture.sso_callback(&issuer).await);
    }
    let outcomes =
        futures::future::join_all(answers.into_iter().map(|it| fixture.come_back(it))).await;
    assert_eq!(outcomes.into_iter().flatten().filter(|answer| answer.tokens.is_some()).count(), 1);
}

async fn a_session_and_its_program_end_after_twelve_hours(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (issuer, _) = fixture.with_directory(false).await;
    let mut browser = fixture.sign_in_at(&issuer, staff()).await.tokens.unwrap();
    fixture.pass(Duration::minutes(6));
    let login = fixture
        .device_logins()
        .start_device_login(StartDeviceLoginRequest::default())
        .await
        .unwrap()
        .into_inner();
    let approval = ApproveDeviceLoginRequest { user_code: login.user_code };
    fixture
        .caller(&browser.access_token)
        .device_logins()
        .approve_device_login(approval)
        .await
        .unwrap();
    let finished = fixture
        .device_logins()
        .finish_device_login(FinishDeviceLoginRequest { device_code: login.device_code })
        .await;
    let mut program = finished.unwrap().into_inner().tokens.unwrap();
    for minutes in [356, 356] {
        fixture.pass(Duration::minutes(minutes));
        browser = refresh(&fixture, &browser).await.unwrap();
        program = refresh(&fixture, &program).await.unwrap();
    }
    fixture.pass(Duration::minutes(3));
    for tokens in [browser, program] {
        assert_eq!(tokens.expires_in.unwrap().seconds, 120);
        assert_eq!(reason(refresh(&fixture, &tokens).await), "REFRESH_TOKEN_INVALID");
        let own = fixture
            .caller(&tokens.access_token)
            .users()
            .get_current_user(GetCurrentUserRequest {})
            .await;
        assert_eq!(reason(own), "TOKEN_INVALID");
    }
}

async fn a_person_without_a_password_erases_only_after_a_new_sign_in(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (issuer, _) = fixture.with_directory(false).await;
    let erase = async |tokens: Option<SessionTokens>| {
        reason(
            fixture
                .caller(&tokens.unwrap().access_token)
                .users()
                .erase_user(EraseUserRequest::default())
                .await,
        )
    };
    assert_eq!(erase(fixture.sign_in(STAFF).await.unwrap().tokens).await, "INVALID_ARGUMENT");
    let old = fixture.sign_in_at(&issuer, staff()).await.tokens;
    fixture.pass(Duration::minutes(5));
    assert_eq!(erase(old).await, "RECENT_SIGN_IN_REQUIRED");
    let silent =
        json!({"sub": "ada", "auth_time": fixture.test_infra.infra.clock.now().timestamp() - 300});
    assert_eq!(
        erase(fixture.sign_in_at(&issuer, silent).await.tokens).await,
        "RECENT_SIGN_IN_REQUIRED"
    );
    assert_eq!(erase(fixture.sign_in_at(&issuer, staff()).await.tokens).await, "OK");
}

async fn deleting_a_directory_signs_its_people_out(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (issuer, directory) = fixture.with_directory(false).await;
    let tokens = fixture.sign_in_at(&issuer, staff()).await.tokens.unwrap();
    let waiting = fixture.sso_callback(&issuer).await;
    let owner = fixture.owner().await;
    for _ in 0..2 {
        owner
            .directories()
            .delete_directory(DeleteDirectoryRequest { id: directory.id.clone() })
            .await
            .unwrap();
    }
    assert_eq!(reason(refresh(&fixture, &tokens).await), "REFRESH_TOKEN_INVALID");
    assert_eq!(reason(fixture.come_back(waiting).await), "CHALLENGE_INVALID");
    assert!(
        user::Entity::find()
            .all(fixture.database.read())
            .await
            .unwrap()
            .iter()
            .all(|it| it.directory_subject.is_empty())
    );
}

async fn a_new_key_of_the_directory_works_at_once(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (issuer, _) = fixture.with_directory(false).await;
    assert!(fixture.sign_in_at(&issuer, staff()).await.tokens.is_some());
    issuer.rotate_key();
    assert!(fixture.sign_in_at(&issuer, staff()).await.tokens.is_some());
}

async fn the_secrets_are_reencrypted_after_a_change_of_the_key(test_infra: TestInfra) {
    let mut fixture = TestService::without_jobs(test_infra).await;
    fixture.with_directory(false).await;
    let settings = Arc::make_mut(&mut fixture.test_infra.infra.settings);
    settings.earlier_secret_keys = vec![std::mem::replace(
        &mut settings.secret_key,
        "another secret key of more than 32 bytes".into(),
    )];
    super::secrets::reencrypt(
        &Identity::open(&fixture.test_infra.infra, fixture.database.clone()).unwrap(),
    )
    .await
    .unwrap();

    Arc::make_mut(&mut fixture.test_infra.infra.settings).earlier_secret_keys.clear();
    let identity = Identity::open(&fixture.test_infra.infra, fixture.database.clone()).unwrap();
    let row = directory::all(fixture.database.read()).await.unwrap().remove(0);
    assert!(!String::from_utf8_lossy(&row.client_secret).contains(Issuer::CLIENT_SECRET));
    assert!(super::findings::examine(&identity, &row).await.iter().all(|it| it.ok));
}

async fn the_help_desk_sees_that_a_domain_was_removed(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (issuer, directory) = fixture.with_directory(false).await;
    let id = fixture.sign_in_at(&issuer, staff()).await.user.unwrap().id;
    assert_eq!(fixture.sign_ins(&id, 1).await[0].methods, ["password", "directory"]);
    let status = fixture.sign_in_status(&id).await;
    assert_eq!(status.directory_display_name, directory.display_name);
    assert!(!status.is_domain_removed);
    let request = SendPasswordResetRequest { id: id.clone(), ..Default::default() };
    let answer = fixture.helpdesk().users().send_password_reset(request).await;
    assert_eq!(reason(answer), "DIRECTORY_REQUIRED");

    let moved = Directory { domains: vec!["other.example".to_owned()], ..directory };
    update(&fixture, moved, &["domains"]).await.unwrap();
    assert!(fixture.sign_in_status(&id).await.is_domain_removed);
}
