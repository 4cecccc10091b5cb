use std::sync::Arc;

use api::identity::v1::*;
use kernel::Duration;
use prost_types::FieldMask;
use sea_orm::EntityTrait;
use serde_json::json;
use testkit::{Bench, Issuer, Signature};
use tonic::Status;

use crate::{
    Identity,
    entity::{challenge, directory, user},
    testing::{OWNER, STAFF, Stage, reason, staff, violations},
};

testkit::on_both_databases!(
    one_answer_names_every_wrong_field_of_a_directory,
    a_domain_and_an_issuer_have_one_directory,
    another_ldap_server_needs_its_password_again,
    joining_ends_the_sessions_and_removes_the_password,
    the_platform_owner_keeps_their_password,
    t27_an_answer_works_once_in_its_browser_and_for_its_directory,
    t36_of_two_simultaneous_subjects_one_gets_the_account,
    a_session_and_its_program_end_after_twelve_hours,
    a_person_without_a_password_erases_only_after_a_new_sign_in,
    deleting_a_directory_signs_its_people_out,
    a_new_key_of_the_directory_works_at_once,
    the_secrets_are_encrypted_anew_after_a_change_of_the_key,
);

async fn create(stage: &Stage, directory: Directory) -> Result<Directory, Status> {
    let created = stage
        .owner()
        .await
        .directories()
        .create_directory(CreateDirectoryRequest { directory: Some(directory) })
        .await;
    Ok(created?.into_inner().directory.unwrap())
}

async fn update(stage: &Stage, directory: Directory, paths: &[&str]) -> Result<Directory, Status> {
    let update_mask = Some(FieldMask { paths: paths.iter().map(|it| (*it).to_owned()).collect() });
    let updated = stage
        .owner()
        .await
        .directories()
        .update_directory(UpdateDirectoryRequest { directory: Some(directory), update_mask })
        .await;
    Ok(updated?.into_inner().directory.unwrap())
}

async fn refresh(stage: &Stage, tokens: &SessionTokens) -> Result<SessionTokens, Status> {
    let request = RefreshSessionRequest { refresh_token: tokens.refresh_token.clone() };
    Ok(stage.sessions().refresh_session(request).await?.into_inner().tokens.unwrap())
}

async fn one_answer_names_every_wrong_field_of_a_directory(bench: Bench) {
    let stage = Stage::set(bench).await;
    let wrong = Directory {
        issuer: "https://login.microsoftonline.com/common/v2.0".to_owned(),
        domains: vec!["staff.example".to_owned(), "not a domain".to_owned()],
        ldap_url: "ldaps://dc.staff.example".to_owned(),
        ldap_filter: "(cn=a))(".to_owned(),
        authorities: testkit::certificates::FIRST.key.to_owned(),
        ..Default::default()
    };
    let named = violations(create(&stage, wrong).await);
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
            create(&stage, Directory { issuer: issuer.to_owned(), ..Default::default() }).await,
        );
        assert_eq!(named[0], "directory.issuer", "{issuer}");
    }
}

async fn a_domain_and_an_issuer_have_one_directory(bench: Bench) {
    let stage = Stage::set(bench).await;
    let (_, first) = stage.with_directory(false).await;
    assert_eq!(first.client_secret, "");
    let same = Directory { client_secret: "secret".to_owned(), ..first.clone() };
    assert_eq!(reason(create(&stage, same.clone()).await), "DIRECTORY_EXISTS");
    let other = Directory { issuer: "https://id.example".to_owned(), ..same };
    assert_eq!(reason(create(&stage, other.clone()).await), "DIRECTORY_DOMAIN_TAKEN");
    let second = create(&stage, Directory { domains: vec!["Other.Example".to_owned()], ..other })
        .await
        .unwrap();
    let greedy = Directory { domains: first.domains.clone(), ..second };
    assert_eq!(
        reason(update(&stage, greedy.clone(), &["domains"]).await),
        "DIRECTORY_DOMAIN_TAKEN"
    );
    assert_eq!(violations(update(&stage, greedy, &["issuer"]).await), ["update_mask"]);
    let listed = stage
        .owner()
        .await
        .directories()
        .list_directories(ListDirectoriesRequest {})
        .await
        .unwrap()
        .into_inner();
    assert_eq!(
        Vec::from_iter(listed.directories.into_iter().map(|it| it.domains)),
        [["staff.example"], ["other.example"]]
    );
}

async fn another_ldap_server_needs_its_password_again(bench: Bench) {
    let stage = Stage::set(bench).await;
    let (_, stored) = stage.with_directory(false).await;
    let text = str::to_owned;
    let search = Directory {
        ldap_url: text("ldaps://dc.example"),
        ldap_bind_name: text("cn=a"),
        ldap_password: text("secret"),
        ldap_base: text("dc=a"),
        etag: String::new(),
        ..stored
    };
    update(&stage, search.clone(), &["ldap_url", "ldap_bind_name", "ldap_password", "ldap_base"])
        .await
        .unwrap();
    assert_eq!(update(&stage, search.clone(), &["ldap_url"]).await.unwrap().ldap_password, "");
    let moved = Directory {
        ldap_url: text("ldaps://thief.example"),
        ldap_password: String::new(),
        ..search
    };
    for path in ["ldap_url", "ldap_password"] {
        assert_eq!(
            violations(update(&stage, moved.clone(), &[path]).await),
            ["directory.ldap_password"]
        );
    }
}

async fn joining_ends_the_sessions_and_removes_the_password(bench: Bench) {
    let stage = Stage::set(bench).await;
    let (issuer, directory) = stage.with_directory(false).await;
    let earlier = stage.sign_in(STAFF).await.unwrap();
    let user = stage.sign_in_at(&issuer, staff()).await.user.unwrap();
    assert_eq!(user.id, earlier.user.unwrap().id);
    assert_eq!((&user.directory_id, user.has_password), (&directory.id, Some(false)));
    assert_eq!(reason(refresh(&stage, &earlier.tokens.unwrap()).await), "REFRESH_TOKEN_INVALID");
    assert_eq!(reason(stage.sign_in(STAFF).await), "CREDENTIALS_INVALID");

    // Later sign-ins need only the subject, and leave other sessions alone.
    let first = stage.sign_in_at(&issuer, json!({"sub": "ada"})).await;
    assert_eq!(stage.sign_in_at(&issuer, staff()).await.user.unwrap().id, user.id);
    refresh(&stage, &first.tokens.unwrap()).await.unwrap();
    let update_mask = Some(FieldMask { paths: vec!["must_change_password".to_owned()] });
    let request = UpdateUserRequest {
        user: Some(User { must_change_password: true, ..user }),
        update_mask,
        password: String::new(),
    };
    assert_eq!(reason(stage.manager().users().update_user(request).await), "DIRECTORY_REQUIRED");
}

async fn the_platform_owner_keeps_their_password(bench: Bench) {
    let stage = Stage::set(bench).await;
    let (issuer, stored) = stage.with_directory(false).await;
    let domains = vec!["staff.example".to_owned(), "example.com".to_owned()];
    update(&stage, Directory { domains, ..stored }, &["domains"]).await.unwrap();
    let owner = stage
        .sign_in_at(&issuer, json!({"email": OWNER.0, "email_verified": true}))
        .await
        .user
        .unwrap();
    assert!(owner.is_platform_owner && !owner.directory_id.is_empty());
    issuer.go_away();
    stage.sign_in(OWNER).await.unwrap();
    let request = RemoveDirectoryIdentityRequest { user_id: owner.id };
    assert_eq!(
        reason(stage.manager().directories().remove_directory_identity(request).await),
        "PLATFORM_OWNER"
    );
    // An operator gets the account back from a stranger at the directory.
    crate::recover(&stage.bench.infra, OWNER.0).await.unwrap();
    assert_eq!(stage.sign_in(OWNER).await.unwrap().user.unwrap().directory_id, "");
}

async fn t27_an_answer_works_once_in_its_browser_and_for_its_directory(bench: Bench) {
    let stage = Stage::set(bench).await;
    let (issuer, _) = stage.with_directory(false).await;
    issuer.answer_with(staff(), Signature::Genuine);
    let answer = stage.visit(&issuer).await;
    for browser_token in [String::new(), stage.visit(&issuer).await.browser_token] {
        assert_eq!(
            reason(
                stage
                    .come_back(FinishDirectorySignInRequest { browser_token, ..answer.clone() })
                    .await
            ),
            "CHALLENGE_INVALID"
        );
    }
    let outcomes =
        futures::future::join_all((0..10).map(|_| stage.come_back(answer.clone()))).await;
    assert_eq!(outcomes.into_iter().flatten().filter(|it| it.tokens.is_some()).count(), 1);

    let mixed_up = [
        FinishDirectorySignInRequest {
            iss: "https://other.example".to_owned(),
            ..stage.visit(&issuer).await
        },
        FinishDirectorySignInRequest {
            directory_id: stage.new_id().to_string(),
            ..stage.visit(&issuer).await
        },
        FinishDirectorySignInRequest { code: answer.code, ..stage.visit(&issuer).await },
    ];
    for request in mixed_up {
        assert_eq!(
            stage.come_back(request).await.unwrap().failure(),
            DirectoryFailure::AnswerInvalid
        );
    }
    let late = stage.visit(&issuer).await;
    let stored = challenge::Entity::find().all(stage.database.read()).await.unwrap();
    assert!(stored.iter().all(|it| !it.state.contains("link_token")) && !stored.is_empty());
    stage.pass(Duration::minutes(15));
    assert_eq!(reason(stage.come_back(late).await), "CHALLENGE_INVALID");
}

async fn t36_of_two_simultaneous_subjects_one_gets_the_account(bench: Bench) {
    let stage = Stage::set(bench).await;
    let (issuer, _) = stage.with_directory(false).await;
    let mut answers = Vec::new();
    for number in 0..8 {
        issuer.answer_with(
            json!({"sub": number.to_string(), "email": STAFF.0, "email_verified": true}),
            Signature::Genuine,
        );
        answers.push(stage.visit(&issuer).await);
    }
    let outcomes =
        futures::future::join_all(answers.into_iter().map(|it| stage.come_back(it))).await;
    let failures = Vec::from_iter(
        outcomes
            .into_iter()
            .map(Result::unwrap)
            .filter(|it| it.tokens.is_none())
            .map(|it| it.failure()),
    );
    assert_eq!(failures, [DirectoryFailure::AddressReused; 7]);
}

async fn a_session_and_its_program_end_after_twelve_hours(bench: Bench) {
    let stage = Stage::set(bench).await;
    let (issuer, _) = stage.with_directory(false).await;
    let mut browser = stage.sign_in_at(&issuer, staff()).await.tokens.unwrap();
    stage.pass(Duration::minutes(6));
    let login = stage
        .device_logins()
        .start_device_login(StartDeviceLoginRequest::default())
        .await
        .unwrap()
        .into_inner();
    let approval = ApproveDeviceLoginRequest { user_code: login.user_code };
    stage
        .caller(&browser.access_token)
        .device_logins()
        .approve_device_login(approval)
        .await
        .unwrap();
    let finished = stage
        .device_logins()
        .finish_device_login(FinishDeviceLoginRequest { device_code: login.device_code })
        .await;
    let mut program = finished.unwrap().into_inner().tokens.unwrap();
    for minutes in [356, 356] {
        stage.pass(Duration::minutes(minutes));
        browser = refresh(&stage, &browser).await.unwrap();
        program = refresh(&stage, &program).await.unwrap();
    }
    stage.pass(Duration::minutes(3));
    for tokens in [browser, program] {
        assert_eq!(tokens.expires_in.unwrap().seconds, 120);
        assert_eq!(reason(refresh(&stage, &tokens).await), "REFRESH_TOKEN_INVALID");
        let own = stage
            .caller(&tokens.access_token)
            .users()
            .get_current_user(GetCurrentUserRequest {})
            .await;
        assert_eq!(reason(own), "TOKEN_INVALID");
    }
}

async fn a_person_without_a_password_erases_only_after_a_new_sign_in(bench: Bench) {
    let stage = Stage::set(bench).await;
    let (issuer, _) = stage.with_directory(false).await;
    let erase = async |tokens: Option<SessionTokens>| {
        reason(
            stage
                .caller(&tokens.unwrap().access_token)
                .users()
                .erase_user(EraseUserRequest::default())
                .await,
        )
    };
    assert_eq!(erase(stage.sign_in(STAFF).await.unwrap().tokens).await, "InvalidArgument");
    let old = stage.sign_in_at(&issuer, staff()).await.tokens;
    stage.pass(Duration::minutes(5));
    assert_eq!(erase(old).await, "RECENT_SIGN_IN_REQUIRED");
    let silent =
        json!({"sub": "ada", "auth_time": stage.bench.infra.clock.now().timestamp() - 300});
    assert_eq!(
        erase(stage.sign_in_at(&issuer, silent).await.tokens).await,
        "RECENT_SIGN_IN_REQUIRED"
    );
    assert_eq!(erase(stage.sign_in_at(&issuer, staff()).await.tokens).await, "OK");
}

async fn deleting_a_directory_signs_its_people_out(bench: Bench) {
    let stage = Stage::set(bench).await;
    let (issuer, directory) = stage.with_directory(false).await;
    let tokens = stage.sign_in_at(&issuer, staff()).await.tokens.unwrap();
    let waiting = stage.visit(&issuer).await;
    let owner = stage.owner().await;
    for _ in 0..2 {
        owner
            .directories()
            .delete_directory(DeleteDirectoryRequest { id: directory.id.clone() })
            .await
            .unwrap();
    }
    assert_eq!(reason(refresh(&stage, &tokens).await), "REFRESH_TOKEN_INVALID");
    assert_eq!(reason(stage.come_back(waiting).await), "CHALLENGE_INVALID");
    assert!(
        user::Entity::find()
            .all(stage.database.read())
            .await
            .unwrap()
            .iter()
            .all(|it| it.directory_subject.is_empty())
    );
}

async fn a_new_key_of_the_directory_works_at_once(bench: Bench) {
    let stage = Stage::set(bench).await;
    let (issuer, _) = stage.with_directory(false).await;
    assert!(stage.sign_in_at(&issuer, staff()).await.tokens.is_some());
    issuer.rotate_key();
    assert!(stage.sign_in_at(&issuer, staff()).await.tokens.is_some());
}

async fn the_secrets_are_encrypted_anew_after_a_change_of_the_key(bench: Bench) {
    let mut stage = Stage::without_chores(bench).await;
    stage.with_directory(false).await;
    let settings = Arc::make_mut(&mut stage.bench.infra.settings);
    settings.earlier_secret_keys = vec![std::mem::replace(
        &mut settings.secret_key,
        "another secret key of more than 32 bytes".into(),
    )];
    super::secrets::encrypt_anew(
        &Identity::open(&stage.bench.infra, stage.database.clone()).unwrap(),
    )
    .await
    .unwrap();

    Arc::make_mut(&mut stage.bench.infra.settings).earlier_secret_keys.clear();
    let identity = Identity::open(&stage.bench.infra, stage.database.clone()).unwrap();
    let row = directory::all(stage.database.read()).await.unwrap().remove(0);
    assert!(!String::from_utf8_lossy(&row.client_secret).contains(Issuer::CLIENT_SECRET));
    assert!(super::findings::examine(&identity, &row).await.iter().all(|it| it.ok));
}
