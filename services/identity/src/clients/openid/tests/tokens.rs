use std::sync::{
    Arc,
    atomic::{AtomicUsize, Ordering},
};

use kernel::Duration;
use sea_orm::{EntityTrait as _, IntoActiveModel as _, sea_query::Expr};
use testkit::race;

use super::*;
use crate::{
    clients::openid::{get_user_info::get_user_info, issue_tokens::issue_tokens},
    entity::{client_session, user},
    testing::violations,
};

testkit::on_both_databases!(
    #[long_on_postgres]
    an_application_learns_what_the_person_allows,
    #[long_on_postgres]
    t16_a_suspended_or_erased_person_gets_no_more_tokens,
    #[long_on_postgres]
    a_new_password_ends_what_applications_got_elsewhere,
    #[long_on_postgres]
    tokens_end_with_the_session_unless_offline_access_was_granted,
    a_new_sign_in_of_the_same_person_ends_no_tokens,
    t17_of_fifty_exchanges_of_one_code_one_succeeds,
    #[long_on_postgres]
    t19_a_code_needs_its_verifier,
    #[long_on_postgres]
    t26_a_code_that_is_used_twice_ends_the_tokens_of_the_first_use,
    #[long_on_postgres]
    t28_a_token_is_worth_nothing_to_another_application,
    #[long_on_postgres]
    an_application_that_is_used_keeps_the_person_signed_in,
    #[long_on_postgres]
    a_person_who_has_lost_access_gets_no_more_tokens,
    #[long_on_postgres]
    a_revoked_token_takes_all_others_with_it,
    #[long_on_postgres]
    an_application_can_ask_for_single_claims,
    name_parts_are_claims_of_the_profile,
    an_access_token_with_the_scope_api_opens_one_organisation,
    tokens_take_two_statements_and_one_call,
    what_is_over_is_deleted,
    #[long_on_postgres]
    t12_no_token_is_active_after_a_stricter_policy_or_without_access,
    #[long_on_postgres]
    userinfo_names_no_organisation_whose_policy_the_sign_in_lacks,
);

const OFFLINE: &str = "openid offline_access";

pub(super) async fn introspect(
    scene: &Scene,
    client: &str,
    token: &str,
) -> IntrospectTokenResponse {
    let request = IntrospectTokenRequest {
        client_id: client.to_owned(),
        client_secret: format!("the secret of {client}"),
        token: token.to_owned(),
        organisation_id: String::new(),
    };
    scene.fixture.open_id().introspect_token(request).await.unwrap().into_inner()
}

async fn revoke(scene: &Scene, client: &str, token: &str) {
    let request = RevokeTokenRequest {
        client_id: client.to_owned(),
        client_secret: format!("the secret of {client}"),
        token: token.to_owned(),
    };
    scene.fixture.open_id().revoke_token(request).await.unwrap();
}

async fn an_application_learns_what_the_person_allows(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let person = user::Entity::find().one(scene.fixture.database.read()).await.unwrap().unwrap();
    let sub = person.id.to_string();
    let wanted = AuthoriseRequest { nonce: "a nonce".to_owned(), ..request() };
    let first = scene.issue(exchange(&scene.code(wanted).await)).await.unwrap();
    let claims = scene.verify(&first.id_token).await;
    let now = scene.fixture.test_infra.infra.clock.now().timestamp();
    assert_eq!((&claims["sub"], &claims["aud"]), (&sub.as_str().into(), &PORTAL.into()));
    assert_eq!(claims["iss"], scene.identity.public_url);
    assert_eq!((&claims["iat"], &claims["exp"]), (&now.into(), &(now + 600).into()));
    assert_eq!((&claims["auth_time"], &claims["nonce"]), (&now.into(), &"a nonce".into()));
    assert_eq!(claims["email"], Value::Null);

    // A later ID token is about the same sign-in.
    scene.change(|it| it.application.id_token_algorithm = "ES256".to_owned());
    scene.fixture.pass(Duration::minutes(9));
    let second = scene.issue(refresh(&first.refresh_token)).await.unwrap();
    let later = scene.verify(&second.id_token).await;
    for name in ["iss", "sub", "aud", "auth_time", "sid"] {
        assert_eq!(later[name], claims[name], "{name}");
    }
    assert_eq!((&later["iat"], &later["nonce"]), (&(now + 540).into(), &Value::Null));

    let only_sub = GetUserInfoResponse { sub: sub.clone(), ..Default::default() };
    assert_eq!(scene.user_info(&first.access_token).await.unwrap(), only_sub);
    scene.fixture.pass(Duration::minutes(1));
    assert_eq!(reason(scene.user_info(&first.access_token).await), "TOKEN_INVALID");
    scene.user_info(&second.access_token).await.unwrap();

    let all = scene.sign_in("openid profile email phone organisations").await;
    let known = scene.user_info(&all.access_token).await.unwrap();
    assert_eq!((&*known.name, &*known.email), ("Platform owner", OWNER.0));
    assert_eq!(known.updated_at, Some(api::timestamp(person.updated_at)));
    assert!(known.has_organisations);
    let school = &known.organisations[0];
    assert_eq!((&*school.display_name, &*school.external_id), ("School 1", "URN-1"));
    assert_eq!(school.roles, ["user"]);
    assert_eq!(school.permissions, ["people.read"]);
}

async fn name_parts_are_claims_of_the_profile(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    scene.change(|it| it.application.id_token_claims = true);
    let update = user::Entity::update_many()
        .col_expr(user::Column::GivenName, Expr::value("Ada"))
        .col_expr(user::Column::FamilyName, Expr::value("de King"));
    update.exec(scene.fixture.database.write()).await.unwrap();
    for (scope, parts) in
        [("openid profile", [Some("Ada"), Some("de King")]), ("openid email", [None; 2])]
    {
        let tokens = scene.sign_in(scope).await;
        let claims = scene.verify(&tokens.id_token).await;
        assert_eq!([claims["given_name"].as_str(), claims["family_name"].as_str()], parts);
        let known = scene.user_info(&tokens.access_token).await.unwrap();
        assert_eq!([known.given_name, known.family_name], parts.map(Option::unwrap_or_default));
    }
}

async fn an_application_can_ask_for_single_claims(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let asking = |claims: &str| AuthoriseRequest { claims: claims.to_owned(), ..request() };
    let named = r#"{"userinfo": {"name": {"essential": true}, "gender": null}}"#;
    let tokens = scene.issue(exchange(&scene.code(asking(named)).await)).await.unwrap();
    let known = scene.user_info(&tokens.access_token).await.unwrap();
    assert_eq!((&*known.name, &*known.email, known.updated_at), ("Platform owner", "", None));
    // The application must no longer ask for the scope that this claim belongs to.
    scene.change(|it| it.application.scopes.clear());
    assert_eq!(reason(scene.issue(refresh(&tokens.refresh_token)).await), "GRANT_INVALID");
    let tokens = scene.issue(exchange(&scene.code(asking(named)).await)).await.unwrap();
    assert_eq!(scene.user_info(&tokens.access_token).await.unwrap().name, "");

    let Next::Error(refusal) = scene.next(asking("name")).await else { panic!("no error") };
    assert_eq!(refusal.error, "invalid_request");
    let other = r#"{"id_token": {"sub": {"value": "another person"}}}"#;
    assert_eq!(
        scene.next(asking(other)).await,
        Next::SignIn(SignInNeeded { again: true, max_age: None })
    );
    let this = other.replace("another person", &known.sub);
    scene.code(asking(&this)).await;
}

async fn an_access_token_with_the_scope_api_opens_one_organisation(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let gateway = scene.fixture.account("sessions.forward");
    let swap = async |caller: &Caller, token: &str| {
        let request = ExchangeAccessTokenRequest { access_token: token.to_owned() };
        let answer = caller.open_id().exchange_access_token(request).await;
        answer.map(|answer| answer.into_inner().access_token)
    };
    // The platform's owner has not allowed the scope yet.
    let tokens = scene.sign_in("openid api").await;
    assert_eq!(tokens.scope, "openid");
    assert_eq!(reason(swap(&gateway, &tokens.access_token).await), "SCOPE_MISSING");

    scene.change(|it| it.application.scopes.push("api".to_owned()));
    let api = AuthoriseRequest { scope: "openid api".to_owned(), ..request() };
    let agreement = confirmation("openid api");
    assert_eq!(scene.next(api.clone()).await, agreement);
    let tokens = scene.sign_in("openid api").await;
    assert_eq!(tokens.scope, "openid api");
    let exchanged = swap(&gateway, &tokens.access_token).await.unwrap();
    let claims = decode(exchanged.split('.').nth(1).unwrap());
    assert_eq!(claims["organisation"], access(1).organisation_id);
    assert_eq!(claims["kind"], "application");
    let stranger = scene.fixture.account("users.read");
    assert_eq!(reason(swap(&stranger, &tokens.access_token).await), "SCOPE_MISSING");
    assert_eq!(reason(swap(&gateway, &tokens.refresh_token).await), "TOKEN_INVALID");
    // It is no token of the person.
    let application = scene.fixture.caller(&exchanged);
    let refused = application.users().get_current_user(GetCurrentUserRequest {}).await;
    assert_eq!(reason(refused), "APPLICATION_REFUSED");

    // The person has agreed. At a public application, they agree each time.
    scene.code(api.clone()).await;
    scene.change(|it| it.application.public = true);
    assert_eq!(scene.next(api.clone()).await, agreement);
    scene.change(|it| it.application.public = false);

    // People with access at two organisations choose one, and without any there is nothing to open.
    scene.change(|it| it.access.push(access(2)));
    assert!(matches!(scene.next(api.clone()).await, Next::Organisation(_)));
    scene.change(|it| (it.application.open, it.access) = (true, Vec::new()));
    let code = scene.code(AuthoriseRequest { confirmed: true, ..api }).await;
    assert_eq!(scene.issue(exchange(&code)).await.unwrap().scope, "openid");

    // When the scope is taken away, the tokens with it stop working at once.
    scene.change(|it| it.access = vec![access(1)]);
    let tokens = scene.issue(refresh(&tokens.refresh_token)).await.unwrap();
    swap(&gateway, &tokens.access_token).await.unwrap();
    scene.change(|it| it.application.scopes.retain(|scope| scope != "api"));
    assert_eq!(reason(swap(&gateway, &tokens.access_token).await), "TOKEN_INVALID");
    let next = scene.issue(refresh(&tokens.refresh_token)).await;
    assert_eq!(reason(next), "GRANT_INVALID");
}

async fn t16_a_suspended_or_erased_person_gets_no_more_tokens(test_infra: TestInfra) {
    let mut scene = Scene::set(test_infra).await;
    let database = scene.fixture.database.clone();
    let plain = user::Entity::update_many()
        .col_expr(user::Column::IsPlatformOwner, Expr::value(false))
        .exec(database.write());
    plain.await.unwrap();
    let id = user::Entity::find().one(database.read()).await.unwrap().unwrap().id.to_string();
    let mut managed = scene.fixture.manager().users();
    let invalid = ["TOKEN_INVALID", "GRANT_INVALID"];

    let tokens = [scene.sign_in("openid").await, scene.sign_in(OFFLINE).await];
    let code = scene.code(request()).await;
    managed.suspend_user(SuspendUserRequest { id: id.clone() }).await.unwrap();
    for _ in 0..2 {
        for tokens in &tokens {
            assert_eq!(scene.use_both(tokens).await, invalid);
            assert!(!introspect(&scene, PORTAL, &tokens.access_token).await.active);
        }
        assert_eq!(reason(scene.issue(exchange(&code)).await), "GRANT_INVALID");
        // Resuming the account revives none of them.
        managed.resume_user(ResumeUserRequest { id: id.clone() }).await.unwrap();
    }

    scene.browser = scene.fixture.sign_in(OWNER).await.unwrap().tokens.unwrap();
    let tokens = scene.sign_in(OFFLINE).await;
    managed.erase_user(EraseUserRequest { id, password: String::new() }).await.unwrap();
    assert_eq!(scene.use_both(&tokens).await, invalid);
}

async fn a_new_password_ends_what_applications_got_elsewhere(test_infra: TestInfra) {
    let mut scene = Scene::set(test_infra).await;
    let elsewhere = scene.sign_in(OFFLINE).await;
    scene.browser = scene.fixture.sign_in(OWNER).await.unwrap().tokens.unwrap();
    let here = scene.sign_in(OFFLINE).await;
    let request = ChangePasswordRequest {
        current_password: OWNER.1.to_owned(),
        new_password: "an old grey mare".to_owned(),
    };
    scene.person().await.users().change_password(request).await.unwrap();
    assert_eq!(scene.use_both(&elsewhere).await, ["TOKEN_INVALID", "GRANT_INVALID"]);
    assert_eq!(scene.use_both(&here).await, ["OK", "OK"]);
}

async fn tokens_end_with_the_session_unless_offline_access_was_granted(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let online = scene.sign_in("openid").await;
    let offline = scene.sign_in(OFFLINE).await;
    let code = scene.code(AuthoriseRequest { scope: OFFLINE.to_owned(), ..request() }).await;
    let sign_out = RevokeCurrentSessionRequest::default();
    scene.person().await.sessions().revoke_current_session(sign_out).await.unwrap();
    assert_eq!(scene.use_both(&online).await, ["TOKEN_INVALID", "GRANT_INVALID"]);
    assert_eq!(reason(scene.issue(exchange(&code)).await), "GRANT_INVALID");
    scene.user_info(&offline.access_token).await.unwrap();

    let mut offline = offline;
    for _ in 0..3 {
        scene.fixture.pass(Duration::days(89));
        offline = scene.issue(refresh(&offline.refresh_token)).await.unwrap();
    }
    scene.fixture.pass(Duration::days(90));
    assert_eq!(reason(scene.issue(refresh(&offline.refresh_token)).await), "GRANT_INVALID");
}

/// Replaces the session of the browser, as the gateway does after a sign-in.
async fn replace_session(scene: &mut Scene, successor: SessionTokens) {
    let successor_refresh_token = successor.refresh_token.clone();
    let request = RevokeCurrentSessionRequest { successor_refresh_token };
    scene.person().await.sessions().revoke_current_session(request).await.unwrap();
    let refresh_token = std::mem::replace(&mut scene.browser, successor).refresh_token;
    let request = RefreshSessionRequest { refresh_token };
    let earlier = scene.fixture.sessions().refresh_session(request).await;
    assert_eq!(reason(earlier), "REFRESH_TOKEN_INVALID");
}

async fn a_new_sign_in_of_the_same_person_ends_no_tokens(test_infra: TestInfra) {
    let mut scene = Scene::set(test_infra).await;
    let mut tokens = scene.sign_in("openid").await;
    let sid = scene.verify(&tokens.id_token).await["sid"].clone();
    for _ in 0..2 {
        let successor = scene.fixture.sign_in(OWNER).await.unwrap().tokens.unwrap();
        replace_session(&mut scene, successor).await;
        tokens = scene.issue(refresh(&tokens.refresh_token)).await.unwrap();
        // The application knows the person by the session in which they came first.
        assert_eq!(scene.verify(&tokens.id_token).await["sid"], sid);
        let id_token_hint = tokens.id_token.clone();
        let request = CheckLogoutRequest { id_token_hint, ..Default::default() };
        let logout = scene.person().await.open_id().check_logout(request).await.unwrap();
        assert!(!logout.into_inner().confirmation_needed);
    }
    let stranger = scene.sign_in_stranger().await;
    replace_session(&mut scene, stranger).await;
    assert_eq!(scene.use_both(&tokens).await, ["TOKEN_INVALID", "GRANT_INVALID"]);
}

async fn t17_of_fifty_exchanges_of_one_code_one_succeeds(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let open_id = scene.fixture.open_id();
    let request = exchange(&scene.code(request()).await);
    let outcomes = race(50, |_| {
        let mut open_id = open_id.clone();
        let request = request.clone();
        async move { reason(open_id.issue_tokens(request).await) }
    });
    let outcomes = outcomes.await;
    let of = |reason: &str| outcomes.iter().filter(|outcome| *outcome == reason).count();
    assert_eq!((of("OK"), of("GRANT_INVALID")), (1, 49), "{outcomes:?}");
}

async fn t19_a_code_needs_its_verifier(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let code = scene.code(request()).await;
    let challenge = challenge();
    for verifier in ["", "wrong", &VERIFIER[1..], &challenge] {
        let request = IssueTokensRequest { code_verifier: verifier.to_owned(), ..exchange(&code) };
        assert_eq!(reason(scene.issue(request).await), "GRANT_INVALID", "{verifier:?}");
    }
    let elsewhere = IssueTokensRequest {
        redirect_uri: "https://portal.example/".to_owned(),
        ..exchange(&code)
    };
    assert_eq!(reason(scene.issue(elsewhere).await), "GRANT_INVALID");
    scene.issue(exchange(&code)).await.unwrap();

    // Somebody may have removed the challenge on the way.
    let without = AuthoriseRequest {
        code_challenge: String::new(),
        code_challenge_method: String::new(),
        ..request()
    };
    let code = scene.code(without).await;
    assert_eq!(reason(scene.issue(exchange(&code)).await), "GRANT_INVALID");
    let bare = IssueTokensRequest { code_verifier: String::new(), ..exchange(&code) };
    scene.issue(bare).await.unwrap();

    let late = scene.code(request()).await;
    scene.fixture.pass(Duration::minutes(1));
    assert_eq!(reason(scene.issue(exchange(&late)).await), "GRANT_INVALID");
}

async fn t26_a_code_that_is_used_twice_ends_the_tokens_of_the_first_use(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    for pause in [0, 3_600] {
        let code = scene.code(request()).await;
        let tokens = scene.issue(exchange(&code)).await.unwrap();
        scene.fixture.pass(Duration::seconds(pause));
        let current = scene.issue(refresh(&tokens.refresh_token)).await.unwrap();
        assert_eq!(reason(scene.issue(exchange(&code)).await), "GRANT_INVALID");
        assert_eq!(scene.use_both(&current).await, ["TOKEN_INVALID", "GRANT_INVALID"]);
    }
}

async fn t28_a_token_is_worth_nothing_to_another_application(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let tokens = scene.sign_in("openid").await;
    let code = scene.code(request()).await;
    let of_shop = |request: IssueTokensRequest| IssueTokensRequest {
        client_id: SHOP.to_owned(),
        client_secret: format!("the secret of {SHOP}"),
        ..request
    };
    for request in [refresh(&tokens.refresh_token), exchange(&code)] {
        let stolen = IssueTokensRequest { client_id: SHOP.to_owned(), ..request.clone() };
        assert_eq!(reason(scene.issue(stolen).await), "CLIENT_INVALID");
        assert_eq!(reason(scene.issue(of_shop(request)).await), "GRANT_INVALID");
    }
    for token in [&tokens.access_token, &tokens.refresh_token, &code] {
        let nothing = IntrospectTokenResponse::default();
        assert_eq!(introspect(&scene, SHOP, token).await, nothing);
        revoke(&scene, SHOP, token).await;
    }
    // The tokens of applications are none of Usher's own.
    let mut users = scene.fixture.caller(&tokens.access_token).users();
    assert_eq!(reason(users.get_current_user(GetCurrentUserRequest {}).await), "TOKEN_INVALID");
    let own = scene.browser.access_token.as_str();
    assert_eq!(reason(scene.user_info(own).await), "TOKEN_INVALID");
    // Each works only for its own purpose.
    assert_eq!(reason(scene.issue(refresh(&tokens.access_token)).await), "GRANT_INVALID");
    assert_eq!(reason(scene.user_info(&tokens.refresh_token).await), "TOKEN_INVALID");

    let known = introspect(&scene, PORTAL, &tokens.refresh_token).await;
    assert!(known.active && known.is_refresh_token);
    let known = introspect(&scene, PORTAL, &tokens.access_token).await;
    assert!(known.active && !known.is_refresh_token);
    assert_eq!(scene.use_both(&tokens).await, ["OK", "OK"]);
    scene.issue(exchange(&code)).await.unwrap();

    let unknown = IssueTokensRequest { grant_type: "password".to_owned(), ..exchange(&code) };
    assert_eq!(violations(scene.issue(unknown).await), ["grant_type"]);
}

async fn an_application_that_is_used_keeps_the_person_signed_in(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let mut tokens = scene.sign_in("openid").await;
    for _ in 0..3 {
        // Without use, the session ends after 12 hours.
        scene.fixture.pass(Duration::hours(8));
        tokens = scene.issue(refresh(&tokens.refresh_token)).await.unwrap();
    }
    scene.code(request()).await;
}

async fn a_person_who_has_lost_access_gets_no_more_tokens(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let tokens = scene.sign_in(OFFLINE).await;
    let access =
        std::mem::take(&mut scene.fixture.organisations().clients.get_mut(PORTAL).unwrap().access);
    assert_eq!(reason(scene.issue(refresh(&tokens.refresh_token)).await), "GRANT_INVALID");
    scene.change(|it| it.access = access);
    assert_eq!(scene.use_both(&tokens).await, ["TOKEN_INVALID", "GRANT_INVALID"]);
}

async fn a_revoked_token_takes_all_others_with_it(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    for number in 0..2 {
        let tokens = scene.sign_in(OFFLINE).await;
        let other = scene.sign_in("openid").await;
        let revoked = [&tokens.access_token, &tokens.refresh_token][number];
        revoke(&scene, PORTAL, revoked).await;
        revoke(&scene, PORTAL, "nonsense").await;
        assert_eq!(scene.use_both(&tokens).await, ["TOKEN_INVALID", "GRANT_INVALID"]);
        assert_eq!(scene.use_both(&other).await, ["OK", "OK"]);
    }
}

async fn tokens_take_two_statements_and_one_call(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let statements = Arc::new(AtomicUsize::new(0));
    let counted = statements.clone();
    let database = scene.fixture.database.clone().observed(move |_| {
        counted.fetch_add(1, Ordering::Relaxed);
    });
    let identity = Identity::open(&scene.fixture.test_infra.infra, database).unwrap();
    crate::clients::openid::keys::signing(&identity, Algorithm::Rs256).await.unwrap();
    let code = scene.code(request()).await;
    let costs = || {
        let calls = std::mem::take(&mut scene.fixture.organisations().client_lookups);
        (statements.swap(0, Ordering::Relaxed), calls)
    };
    costs();
    let tokens = issue_tokens(&identity, Default::default(), exchange(&code)).await.unwrap();
    assert_eq!(costs(), (2, 1), "a code");
    issue_tokens(&identity, Default::default(), refresh(&tokens.refresh_token)).await.unwrap();
    assert_eq!(costs(), (2, 1), "a refresh token");
    let request = GetUserInfoRequest { access_token: tokens.access_token };
    get_user_info(&identity, request).await.unwrap();
    assert_eq!(costs(), (1, 0), "an access token");
}

async fn what_is_over_is_deleted(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let database = &scene.fixture.database;
    let over = scene.sign_in("openid").await;
    let current = scene.sign_in("openid").await;
    revoke(&scene, PORTAL, &over.refresh_token).await;
    let found = client_session::Entity::find().one(database.read()).await.unwrap().unwrap();
    let deleted = scene.fixture.new_id();
    let expired = (0..2_500).map(|number| {
        let id = scene.fixture.new_id();
        let expires_at = found.created_at - Duration::seconds(1);
        // Of the open session, only a code that nobody has used.
        let (session_id, generation) =
            if number == 0 { (found.session_id, 0) } else { (deleted, 1) };
        let row = client_session::Model { id, session_id, generation, expires_at, ..found.clone() };
        row.into_active_model()
    });
    let expired: Vec<_> = expired.collect();
    for batch in expired.chunks(500) {
        let insert = client_session::Entity::insert_many(batch.to_vec());
        insert.exec_without_returning(database.write()).await.unwrap();
    }
    client_session::prune(database, scene.fixture.test_infra.infra.clock.now()).await.unwrap();
    let left = client_session::Entity::find().all(database.read()).await.unwrap();
    assert_eq!(left.len(), 2, "an open session knows the applications that it has reached");
    assert_eq!(scene.use_both(&current).await, ["OK", "OK"]);
}

async fn t12_no_token_is_active_after_a_stricter_policy_or_without_access(test_infra: TestInfra) {
    use api::organisation::v1::SignInFactor;
    let scene = Scene::set(test_infra).await;
    let opaque = scene.sign_in("openid").await;
    scene.change(|it| it.application.jwt_access_tokens = true);
    let jwt = scene.sign_in("openid").await.access_token;
    let all_are = async |is_active: bool| {
        for token in [&opaque.access_token, &opaque.refresh_token, &jwt] {
            let lookups = scene.fixture.organisations().client_lookups;
            assert_eq!(introspect(&scene, PORTAL, token).await.active, is_active, "{token}");
            assert_eq!(scene.fixture.organisations().client_lookups, lookups + 1);
        }
    };
    scene.fixture.organisations().sign_in_policy.set_sign_in_factor(SignInFactor::Code);
    all_are(false).await;
    scene.fixture.organisations().sign_in_policy.set_sign_in_factor(SignInFactor::None);
    all_are(true).await;
    scene.change(|it| it.access.clear());
    all_are(false).await;
}

async fn userinfo_names_no_organisation_whose_policy_the_sign_in_lacks(test_infra: TestInfra) {
    let scene = Scene::set(test_infra).await;
    let sign_in_factor = api::organisation::v1::SignInFactor::Code.into();
    scene.change(|it| it.access.push(ClientAccess { sign_in_factor, ..access(2) }));
    let tokens = scene.sign_in("openid organisations").await;
    let known = scene.user_info(&tokens.access_token).await.unwrap().organisations;
    assert_eq!(Vec::from_iter(known.iter().map(|it| &*it.display_name)), ["School 1"]);
    scene.fixture.organisations().sign_in_policy.sign_in_factor = sign_in_factor;
    assert_eq!(scene.user_info(&tokens.access_token).await.unwrap().organisations, []);
}
