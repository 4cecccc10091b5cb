use std::{net::IpAddr, sync::Arc};

use axum::{
    extract::{Request, State},
    http::{HeaderMap, StatusCode, Uri, header::HOST, uri::Authority},
    middleware::Next,
    response::{IntoResponse as _, Response},
};
use kernel::Permission;
use tonic::Code;

use crate::{
    http::{bearer::Bearer, clients::Gateway, problem::Problem},
    web::session::{Session, redirect_to_sign_in},
};

/// The permission to read the mailbox of a platform in production.
const OPERATE: Permission = Permission::OperationsManage;

/// Refuses a request whose host name is not one of ours.
///
/// The emails contain links that let people in, and reading them needs no sign-in. So pages of other sites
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
    Problem::new(StatusCode::MISDIRECTED_REQUEST, "HOST_UNKNOWN", detail).into_response()
}

/// Refuses callers who do not hold `operations.manage` at the platform.
///
/// A browser without a session is redirected to the sign-in page. A client must send its token.
pub(crate) async fn require_operator(
    State(gateway): State<Gateway>,
    Session(session): Session,
    token: Result<Bearer, Problem>,
    request: Request,
    next: Next,
) -> Response {
    let is_page = request.uri().path().starts_with("/mailbox");
    let caller = match (token, session) {
        (Ok(token), _) => token.into(),
        (Err(_), Some(session)) if is_page => session,
        (Err(_), None) if is_page => return redirect_to_sign_in("/mailbox"),
        (Err(problem), _) => return problem.into_response(),
    };
    match gateway.allows_at_platform(caller, OPERATE).await {
        Ok(true) => next.run(request).await,
        Ok(false) => {
            let detail = "Only operators of the platform can read the mailbox.";
            let mut problem = Problem::new(StatusCode::FORBIDDEN, "PERMISSION_MISSING", detail);
            problem.metadata.insert("permission".to_owned(), OPERATE.as_str().to_owned());
            problem.into_response()
        }
        Err(status) if is_page && status.code() == Code::Unauthenticated => {
            redirect_to_sign_in("/mailbox")
        }
        Err(status) => Problem::from(status).into_response(),
    }
}

fn is_own(headers: &HeaderMap, uri: &Uri, public_url: &str) -> bool {
    let named = headers.get(HOST).and_then(|host| host.to_str().ok());
    // HTTP/2 has the host in the request target instead.
    let named = named.or_else(|| uri.authority().map(Authority::as_str));
    let Some(Ok(authority)) = named.map(str::parse::<Authority>) else { return false };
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
