//! The status page while parts of Usher do not answer. The test double has neither counts nor dead letters.

use api::notification::v1::{
    dead_letter_service_server::{DeadLetterService, DeadLetterServiceServer},
    *,
};
use axum::routing::get;
use tokio::net::TcpListener;
use tonic::transport::{Server, server::TcpIncoming};

use super::{
    double::Double,
    invite::{browse_signed_in, submit_signed_in},
    *,
};

const PATH: &str = "/platform/status";

/// Returns a gateway whose only status target serves these metrics.
async fn gateway_with(double: &Double, metrics: &'static str) -> Router {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let target = listener.local_addr().unwrap().to_string();
    let routes = Router::new().route("/metrics", get(async move || metrics));
    tokio::spawn(axum::serve(listener, routes).into_future());
    let services =
        ["identity_url", "organisation_url", "notification_url"].map(|it| (it, &*double.url));
    gateway(&[&services[..], &[("status_targets", &target)]].concat())
}

#[tokio::test]
async fn only_operators_see_the_status_and_missing_parts_leave_the_rest() {
    let double = Double::start().await;
    let metrics = r#"
usher_connected{service="identity",to="cache"} 1
usher_dependency_latency_seconds{service="identity",to="cache"} 0.0412
usher_connected{service="identity",to="broker"} 0
usher_deliveries_failed_in_a_row 7
usher_timer_failing{service="organisation",timer="organisation.audit-seal"} 1
usher_timer_failing{service="organisation",timer="organisation.<b>"} 1
usher_directories{kind="ldap",state="up"} 2
usher_directories{kind="ldap",state="down"} 1
"#;
    let gateway = gateway_with(&double, metrics).await;
    assert_eq!(browse(&gateway, PATH).await.status, StatusCode::SEE_OTHER);
    double.permissions_are(&["organisations.read", "users.support", "deliveries.read"]);
    browse_signed_in(&gateway, PATH).await.is_page(StatusCode::FORBIDDEN);

    double.permissions_are(&["organisations.read", "operations.manage"]);
    let page = browse_signed_in(&gateway, PATH).await;
    page.is_page(StatusCode::OK);
    page.says("Invitations are not going out");
    page.says("The mailer service is not responding");
    page.says("Broker: unavailable to identity");
    page.says("The last 7 emails failed");
    page.says("organisation.audit-seal. Search the service’s log");
    page.does_not_say("organisation.<b>");
    page.says("42 ms");
    page.says("Failing: LDAP.");
    page.says("Servers down: 1 of 3. Run <code>usher doctor identity</code>");
    page.does_not_say("status-");
    assert_eq!(page.text.matches("The service that has this data is not responding").count(), 3);
}

#[tokio::test]
async fn a_backlog_is_shown_with_its_rate_and_its_expected_end() {
    let double = Double::start().await;
    double.permissions_are(&["organisations.read", "operations.manage"]);
    let metrics = r#"
usher_connected{service="identity",to="cache"} 1
usher_connected{service="organisation",to="cache"} 1
usher_connected{service="notification",to="cache"} 1
usher_connected{service="mailer",to="cache"} 1
usher_connected{service="gateway",to="cache"} 1
usher_mail_backlog 200
usher_mail_rate_per_hour 1800
"#;
    let page = browse_signed_in(&gateway_with(&double, metrics).await, PATH).await;
    page.says("Invitations are going out");
    page.says("200 emails are waiting to be sent. The send rate is 30/min. The last email should");
}

#[tokio::test]
async fn without_metrics_the_status_is_unknown_and_names_its_setting() {
    let double = Double::start().await;
    double.permissions_are(&["organisations.read", "operations.manage"]);
    let page = browse_signed_in(&gateway_with(&double, "another_program 1").await, PATH).await;
    page.is_page(StatusCode::OK);
    page.says("The state of the services is unknown");
    page.says("status_targets");
}

#[tokio::test]
async fn a_permission_that_cannot_be_checked_leads_to_the_command() {
    let double = Double::start().await;
    let silent = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let silent_url = format!("http://{}", silent.local_addr().unwrap());
    let identity = ("identity_url", &*double.url);
    for services in [&[][..], &[identity], &[identity, ("organisation_url", &silent_url)]] {
        let page = browse_signed_in(&gateway(services), PATH).await;
        page.is_page(StatusCode::SERVICE_UNAVAILABLE);
        page.says("usher status");
    }
}

#[tokio::test]
async fn a_malformed_form_decides_about_no_dead_letter() {
    let double = Double::start().await;
    let id = "01900000-0000-7000-8000-000000000001";
    for ids in [[id; 21].join("+"), format!("{id}+junk"), format!("{id}&discard={id}")] {
        // Any call would end in a server error.
        let answer = submit_signed_in(&double.gateway, PATH, &format!("replay={ids}")).await;
        answer.is_page(StatusCode::BAD_REQUEST);
    }
}

/// A notification service with one dead letter, of an invitation without a delivery.
struct OneDeadLetter;

impl DeadLetterService for OneDeadLetter {
    async fn list_dead_letters(
        &self,
        _: tonic::Request<ListDeadLettersRequest>,
    ) -> tonic::Result<tonic::Response<ListDeadLettersResponse>> {
        let letter = DeadLetter {
            queue: "mailer.invitations".to_owned(),
            error: "<b>No</b>".to_owned(),
            ..Default::default()
        };
        Ok(ListDeadLettersResponse { dead_letters: vec![letter], ..Default::default() }.into())
    }
}

#[tokio::test]
async fn the_invitee_of_a_dead_letter_needs_the_permission_to_read_deliveries() {
    let double = Double::start().await;
    double.change(|invitation| invitation.email = "invitee@example.com".to_owned());
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("http://{}", listener.local_addr().unwrap());
    let server = Server::builder().add_service(DeadLetterServiceServer::new(OneDeadLetter));
    tokio::spawn(server.serve_with_incoming(TcpIncoming::from(listener)));
    let gateway = gateway(&[
        ("identity_url", &double.url),
        ("organisation_url", &double.url),
        ("notification_url", &url),
    ]);
    for (permission, is_shown) in [("invitations.read", false), ("deliveries.read", true)] {
        double.permissions_are(&["operations.manage", permission]);
        let page = browse_signed_in(&gateway, PATH).await;
        page.says("Email about an invitation");
        page.does_not_say("<b>No");
        assert_eq!(page.text.contains("invitee@example.com"), is_shown);
    }
}
