//! Finds the organisation that keeps an account from being erased.

use api::organisation::v1::{GetMembershipRequest, Membership};
use gateway_web::http::clients::Gateway;
use service::Auth;

/// The ownerships that a page asks about. The erasure itself checks all.
const CHECKED_OWNERSHIPS: usize = 5;

/// Returns the name of an organisation whose last owner has one of these memberships. An error counts as none.
pub(crate) async fn find_organisation(
    gateway: &Gateway,
    person: &Auth,
    memberships: &[Membership],
) -> Option<String> {
    let owned = memberships.iter().filter(|it| it.roles.iter().any(|key| key == "owner"));
    let owned = Vec::from_iter(owned.take(CHECKED_OWNERSHIPS));
    for member in owned {
        let request = GetMembershipRequest {
            organisation_id: member.organisation_id.clone(),
            user_id: member.user_id.clone(),
            show_allowed_changes: true,
        };
        let found = gateway.memberships(person.clone()).get_membership(request).await;
        let allowed = found.ok().and_then(|it| it.into_inner().allowed_changes);
        if allowed.is_some_and(|it| it.is_last_owner) {
            return Some(member.organisation_display_name.clone());
        }
    }
    None
}
