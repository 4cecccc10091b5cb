use std::{
    net::{IpAddr, SocketAddr},
    sync::Arc,
};

use api::Reason;
use axum::{
    RequestExt as _,
    extract::{ConnectInfo, Request, State},
    http::{HeaderMap, StatusCode, Uri, Version, header::HOST, uri::Authority},
    middleware::Next,
    response::{IntoResponse as _, Response},
};
use gateway_web::{
    http::{bearer::Bearer, clients::Gateway, problem::Problem},
    session::{Session, redirect_to_sign_in},
};
use kernel::{Permission, is_loopback};
use service::MailboxAccess;
use url::Url;

/// The permission to read the mailbox where it needs a sign-in.
const OPERATE: Permission = Permission::OperationsManage;

const REFUSAL: &str = "Only operators of the platform can read the mailbox here. Send an \
                       operator's access token. For tests, USHER_OPEN_MAILBOX=true opens it to \
                       everybody, except in production.";

/// Refuses a request whose host name is not one of ours.
///
/// The emails contain links that let people in, and reading them may need no sign-in. So pages of other sites
/// must not reach the mailbox through a browser on this machine. They could if their host name resolved to
/// this machine (DNS rebinding).
///
/// Such a request names the host of that page. Our names are IP addresses, `localhost` and the host of
/// `public_url`.
pub(crate) async fn require_own_host(
    State(public_url): State<Arc<str>>,
    request: Request,
    next: Next,
) -> Response {
    if is_own(request.headers(), request.uri(), &public_url) {
        return next.run(request).await;
    }
    let detail = "The mailbox cannot be opened under this host name. Use localhost, the IP \
                  address or the public URL.";
    Problem::new(StatusCode::MISDIRECTED_REQUEST, Reason::HostUnknown, detail).into_response()
}

/// Refuses a request that needs an operator's sign-in, and has none.
///
/// A browser without a session is redirected to the sign-in page. A client must send its token.
pub(crate) async fn require_access(
    State((access, gateway)): State<(MailboxAccess, Gateway)>,
    mut request: Request,
    next: Next,
) -> Response {
    let outcome = match access {
        MailboxAccess::Open => Ok(()),
        MailboxAccess::Local if is_local(&request) => Ok(()),
        MailboxAccess::Local | MailboxAccess::Operators => {
            require_operator(&gateway, &mut request).await
        }
    };
    match outcome {
        Ok(()) => next.run(request).await,
        Err(problem) if problem.status != StatusCode::UNAUTHORIZED => problem.into_response(),
        Err(_) if is_page(&request) => redirect_to_sign_in("/mailbox"),
        Err(problem) => Problem { detail: REFUSAL.into(), ..problem }.into_response(),
    }
}

/// Refuses callers who do not hold `operations.manage` at the platform.
async fn require_operator(gateway: &Gateway, request: &mut Request) -> Result<(), Problem> {
    let caller = match request.extract_parts_with_state::<Bearer, _>(gateway).await {
        Ok(token) => token.into(),
        Err(_) if is_page(request) => {
            let Session(session) = request.extract_parts_with_state(gateway).await?;
            session.ok_or_else(Problem::token_invalid)?
        }
        Err(problem) => return Err(problem),
    };
    if gateway.allows_at_platform(caller, OPERATE).await? {
        return Ok(());
    }
    let mut problem = Problem::new(StatusCode::FORBIDDEN, Reason::PermissionMissing, REFUSAL);
    problem.metadata.insert("permission".to_owned(), OPERATE.as_str().to_owned());
    Err(problem)
}

fn is_page(request: &Request) -> bool {
    request.uri().path().starts_with("/mailbox")
}

/// Returns true if a request comes from this machine, and shows no sign of a proxy.
fn is_local(request: &Request) -> bool {
    let peer = request.extensions().get::<ConnectInfo<SocketAddr>>();
    let url = authority(request.headers(), request.uri())
        .and_then(|authority| Url::parse(&format!("http://{authority}")).ok());
    // Proxies have many names for these headers, such as `X-Forwarded-Proto` and `X-Real-IP`.
    let is_forwarding =
        |name: &str| name.contains("forwarded") || name.ends_with("-ip") || name == "via";
    peer.is_some_and(|peer| peer.ip().to_canonical().is_loopback())
        && url.as_ref().and_then(Url::host).is_some_and(|host| is_loopback(&host))
        && !request.headers().keys().any(|name| is_forwarding(name.as_str()))
        // A bare `proxy_pass` of nginx replaces the host and adds no header, but most versions use HTTP/1.0.
        && request.version() != Version::HTTP_10
}

/// Returns the host and port that a request names.
fn authority(headers: &HeaderMap, uri: &Uri) -> Option<Authority> {
    let named = headers.get(HOST).and_then(|host| host.to_str().ok());
    // HTTP/2 has the host in the request target instead.
    named.or_else(|| uri.authority().map(Authority::as_str))?.parse().ok()
}

fn is_own(headers: &HeaderMap, uri: &Uri, public_url: &str) -> bool {
    let Some(authority) = authority(headers, uri) else { return false };
    let host = authority.host().trim_matches(['[', ']']);
    let public = public_url.parse::<Uri>();
    host == "localhost"
        || host.parse::<IpAddr>().is_ok()
        || public.is_ok_and(|public| public.host() == Some(authority.host()))
}

#[cfg(test)]
mod tests {
    use axum::http::HeaderValue;

    use super::*;

    #[test]
    fn a_foreign_host_name_is_refused() {
        let own = |host: &'static str| {
            let headers = HeaderMap::from_iter([(HOST, HeaderValue::from_static(host))]);
            is_own(&headers, &Uri::from_static("/mailbox"), "http://usher.example:8080")
        };
        for ours in ["localhost:8080", "127.0.0.1:8080", "[::1]:8080", "usher.example:8080"] {
            assert!(own(ours), "{ours}");
        }
        for other in ["evil.example:8080", "localhost.evil.example", "127.0.0.1.evil.example", ""] {
            assert!(!own(other), "{other}");
        }
        assert!(!is_own(&HeaderMap::new(), &Uri::from_static("/mailbox"), "http://usher.example"));
    }
}
