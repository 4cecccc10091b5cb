//! The whole of a large group fits into one request.

use kernel::Uuid;
use reqwest::Method;
use tokio::{
    io::{AsyncReadExt as _, AsyncWriteExt as _},
    net::TcpStream,
};

use super::*;

const MEBIBYTE: usize = 1024 * 1024;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn a_body_can_have_four_mebibytes_and_no_more() {
    let platform = Platform::on_postgres().await;
    let scim = Provisioning::at(&platform).await.scim;
    let grace = scim.create_user(GRACE, "Grace Hopper").await;
    let id = scim.create_group("Everybody", &[]).await;
    let path = format!("/Groups/{id}");

    // Unknown members are skipped. The only known one comes last.
    let ids = (1..10_000).map(|number| Uuid::from_u128(number).to_string()).chain([grace.clone()]);
    let display = "somebody.whose.name.is.longer.than.most.names.are@staff.example";
    let members = Vec::from_iter(ids.map(|id| json!({ "value": id, "display": display })));
    let group = json!({ "schemas": [ScimClient::GROUP], "displayName": "All", "members": members });
    let mut body = group.to_string();
    assert!(body.len() > MEBIBYTE);
    body.push_str(&" ".repeat(4 * MEBIBYTE - body.len()));

    scim.send(Method::PUT, &path, body).await.0.expect(200);
    assert_members(&scim, &id, &[&grace]).await;

    // The refusal comes before the body, so a client that went on sending could miss it.
    let host = platform.http.strip_prefix("http://").unwrap();
    let head = format!(
        "PUT /scim/v2{path} HTTP/1.1\r\nhost: {host}\r\nauthorization: Bearer {}\r\n\
         content-length: {}\r\nconnection: close\r\n\r\n",
        scim.token,
        4 * MEBIBYTE + 1,
    );
    let mut connection = TcpStream::connect(host).await.unwrap();
    connection.write_all(head.as_bytes()).await.unwrap();
    let mut answer = String::new();
    connection.read_to_string(&mut answer).await.unwrap();
    assert!(answer.starts_with("HTTP/1.1 413") && answer.contains("2.0:Error"), "{answer}");
}
