use std::error::Error as _;

use api::Reason;
use tonic::{Code, Response, Status};
use tonic_types::StatusExt as _;

use super::output::plain;

/// Returns the message of a response, or its refusal as an error for the operator.
pub(super) fn response<T>(answer: Result<Response<T>, Status>) -> anyhow::Result<T> {
    answer.map(Response::into_inner).map_err(|it| to_error(&it))
}

/// Turns a gRPC status into an error with the documented reason, the message and the wrong fields.
pub(super) fn to_error(status: &Status) -> anyhow::Error {
    anyhow::anyhow!(describe(status))
}

/// Describes a gRPC status for the operator.
pub(crate) fn describe(status: &Status) -> String {
    if status.code() == Code::Unavailable
        && let Some(mut cause) = status.source()
    {
        // The innermost cause says what happened, such as a certificate from an unknown CA.
        while let Some(within) = cause.source() {
            cause = within;
        }
        return format!(
            "the service cannot be reached: check that it is running, and its address in --identity, \
             --server or --notification ({cause})"
        );
    }
    let message = plain(status.message());
    let says = |parts: &[&str]| parts.iter().any(|part| message.contains(part));
    // These are tonic's messages for a response that is not gRPC.
    if says(&["grpc-status header missing", "compression flag", "h2 protocol error"]) {
        return "the response is not gRPC: check the ports in --identity, --server and --notification, and \
                whether they need https"
            .to_owned();
    }
    if matches!(status.code(), Code::Cancelled | Code::Unknown)
        && says(&["operation was canceled", "transport error"])
    {
        return "the service closed the connection: it may require a client certificate (--tls-certificate-file), \
                or it is restarting"
            .to_owned();
    }
    if status.code() == Code::Unimplemented && message.is_empty() {
        return "the service does not know this call: upgrade it, or check the ports in --identity, --server and \
                --notification"
            .to_owned();
    }
    let info = status.get_details_error_info();
    if let Some(info) = info.filter(|it| Reason::named(&it.reason) != Reason::InvalidArgument) {
        // The token of the challenge is a secret, and no command can answer it.
        if info.metadata.contains_key("challenge") {
            return format!(
                "{}: your account requires MFA; run `usher login`",
                plain(&info.reason)
            );
        }
        let mut about: Vec<_> =
            info.metadata.iter().map(|(key, value)| format!("{key}={value}")).collect();
        about.sort_unstable();
        let about =
            if about.is_empty() { String::new() } else { format!(" ({})", about.join(", ")) };
        return format!("{}: {message}{}", plain(&info.reason), plain(&about));
    }
    if let Some(fields) = status.get_details_bad_request() {
        let fields = fields.field_violations.iter();
        let fields =
            fields.map(|it| format!("\n  {}: {}", plain(&it.field), plain(&it.description)));
        return format!("invalid request{}", fields.collect::<String>());
    }
    format!("{:?}: {message}", status.code())
}

#[cfg(test)]
mod tests {
    use kernel::Fields;

    use super::*;

    #[test]
    fn a_refusal_is_described_with_its_reason() {
        let metadata = [("permission", "audit.read".to_owned())];
        let refused = service::refusal(
            "organisation.usher",
            Code::PermissionDenied,
            "PERMISSION_MISSING",
            "you lack a permission at this organisation",
            &metadata,
            None,
        );
        let expected = "PERMISSION_MISSING: you lack a permission at this organisation \
                        (permission=audit.read)";
        assert_eq!(describe(&refused), expected);
    }

    #[test]
    fn a_challenge_is_not_printed_but_the_next_step_is() {
        let metadata = [("challenge", "a secret".to_owned())];
        let reason = "SECOND_FACTOR_REQUIRED";
        let refused = service::refusal(
            "identity.usher",
            Code::FailedPrecondition,
            reason,
            "no",
            &metadata,
            None,
        );
        assert_eq!(
            describe(&refused),
            format!("{reason}: your account requires MFA; run `usher login`")
        );
    }

    #[test]
    fn every_wrong_field_is_listed() {
        let mut fields = Fields::default();
        fields.reject("filter.actor_id", "expected a UUID");
        fields.reject("filter.until", "expected a moment");
        let expected = "invalid request\n  filter.actor_id: expected a UUID\n  filter.until: \
                        expected a moment";
        assert_eq!(describe(&service::invalid(&fields)), expected);
    }

    #[tokio::test]
    async fn a_wrong_port_is_described_as_such() {
        let routes = axum::Router::new().route("/{*path}", axum::routing::post("a page"));
        for routes in [routes, axum::Router::new()] {
            let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
            let url = format!("http://{}", listener.local_addr().unwrap());
            tokio::spawn(async { axum::serve(listener, routes).await });
            let channel = tonic::transport::Endpoint::from_shared(url).unwrap().connect_lazy();
            let mut keys = api::identity::v1::key_service_client::KeyServiceClient::new(channel);
            let refused = keys.get_key_set(api::identity::v1::GetKeySetRequest {}).await;
            let refused = refused.unwrap_err();
            assert!(describe(&refused).contains("check the ports"), "{refused:?}");
        }
    }

    #[tokio::test]
    async fn an_unreachable_service_is_described_as_such() {
        let channel = tonic::transport::Endpoint::from_static("http://127.0.0.1:1").connect_lazy();
        let mut keys = api::identity::v1::key_service_client::KeyServiceClient::new(channel);
        let refused = keys.get_key_set(api::identity::v1::GetKeySetRequest {}).await.unwrap_err();
        assert!(describe(&refused).contains("cannot be reached"), "{refused:?}");
    }
}
