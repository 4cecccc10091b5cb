//! The RPCs and SQL statements of one invitation with its email, counted in its trace.

use opentelemetry_proto::tonic::trace::v1::span::SpanKind;
use stories::Platform;
use testkit::eventually;

use crate::telemetry::{Exported, collector};

/// Each RPC with its statements, without `BEGIN` and `COMMIT`.
const COSTS: [&str; 7] = [
    "ClaimDelivery: 1",
    "CreateInvitation: 6",
    "CreateInvitedUser: 2",
    "GetInvitationMail: 3",
    "GetUser: 1",
    "RecordAttempt: 3",
    "RenderMail: 1",
];

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL: cargo xtask test"]
async fn a_lone_invitation_makes_no_more_calls_than_before() {
    let (endpoint, exported) = collector().await;
    let server = testkit::servers::postgres().await;
    let url = server.url();
    let settings = [
        ("USHER_DATABASE_URL", &*url),
        ("USHER_OTLP_ENDPOINT", &*endpoint),
        ("OTEL_BSP_SCHEDULE_DELAY", "50"),
    ];
    let platform = Platform::up(&settings).await;
    let owner = platform.owner().await;
    let root = owner.create_organisation("ABC Holdings", None).await;
    // The first invitation also fetches the services' tokens.
    owner.invite(&root, "first@example.com", "user").await;
    eventually("the first trace", async || costs(&exported, 0)).await;
    owner.invite(&root, "second@example.com", "user").await;
    assert_eq!(eventually("the second trace", async || costs(&exported, 1)).await, COSTS);
}

/// Returns the costs of an invitation, once its email is recorded.
fn costs(exported: &Exported, index: usize) -> Option<Vec<String>> {
    let exported = exported.lock().expect("the exports");
    let resources = exported.iter().flat_map(|request| &request.resource_spans);
    let spans: Vec<_> = resources.flat_map(|it| &it.scope_spans).flat_map(|it| &it.spans).collect();
    let calls = spans.iter().filter(|it| it.kind() == SpanKind::Server);
    let first = calls.clone().filter(|it| it.name.ends_with("/CreateInvitation")).nth(index)?;
    let mut costs = Vec::new();
    for call in calls.filter(|it| it.trace_id == first.trace_id) {
        let Some((_, method)) = call.name.split_once("Service/") else { continue };
        let children = spans.iter().filter(|it| it.parent_span_id == call.span_id);
        let texts = children.flat_map(|it| &it.attributes).filter(|it| it.key == "db.query.text");
        // The branding is read once for many emails.
        if method != "GetAppearance" {
            costs.push(format!("{method}: {}", texts.count()));
        }
    }
    costs.sort();
    costs.iter().any(|it| it.starts_with("RecordAttempt")).then_some(costs)
}
