use crate::{Identity, foundation::appearance::appearance};

/// Returns the host on which a code is entered: that of the application that asked for it, or else this site's.
pub(super) async fn find(identity: &Identity, application: &str) -> String {
    let host = |url: &str| Some(url::Url::parse(url).ok()?.host_str()?.to_owned());
    let own = match application {
        "" => None,
        id => host(&appearance(identity, id).await.application_url),
    };
    own.or_else(|| host(&identity.public_url)).unwrap_or_default()
}
