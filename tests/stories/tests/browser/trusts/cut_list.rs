//! A caller with more trusts than userinfo lists. A mock of userinfo saves creating 1,000 trusts.

use aws_lc_rs::hmac;
use axum::{Json, Router, routing::get};
use base64::{Engine as _, engine::general_purpose::URL_SAFE_NO_PAD};
use sea_orm::DatabaseConnection;
use serde_json::json;
use stories::CLIENT_SECRET;
use tokio::net::TcpListener;

async fn serve(routes: Router) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").await.expect("a port");
    let url = format!("http://{}", listener.local_addr().expect("a port"));
    tokio::spawn(axum::serve(listener, routes).into_future());
    url
}

#[tokio::test]
async fn a_cut_list_is_refused_unless_the_root_has_all_its_permissions() {
    let http = testkit::http::builder().build().expect("a client");
    let key = hmac::Key::new(hmac::HMAC_SHA256, CLIENT_SECRET.as_bytes());
    let cookie = format!("token={}.abc", URL_SAFE_NO_PAD.encode(hmac::sign(&key, b"abc")));
    for (is_cut, at_root, inherited_from, status) in [
        (false, "posts.read", None, 200_u16),
        (true, "people.read", Some("root"), 200),
        (true, "people.read", None, 500),
        (true, "posts.read", Some("region"), 500),
    ] {
        let organisations = json!([
            { "id": "root", "permissions": [at_root] },
            { "id": "trust", "permissions": ["people.read"], "inherited_from": inherited_from },
        ]);
        let claims =
            json!({ "name": "Tess", "organisations": organisations, "more_organisations": is_cut });
        let userinfo = get(move || std::future::ready(Json(claims.clone())));
        let settings = trusts::Settings {
            usher: serve(Router::new().route("/oauth2/userinfo", userinfo)).await,
            url: String::new(),
            client_id: String::new(),
            client_secret: CLIENT_SECRET.to_owned(),
            root: "root".to_owned(),
        };
        let url = serve(trusts::routes(settings, DatabaseConnection::default())).await;
        let answer = http.get(url).header("cookie", &cookie).send().await.expect("an answer");
        assert_eq!(answer.status(), status, "{organisations}");
    }
}
