use api::organisation::v1::{AllowedMembershipChanges, Membership};

/// What the signed-in person may do with a role of a member.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Offer {
    /// The member has the role, and the person may not remove it.
    Held,
    Take,
    Give,
    /// The role needs an approval, and the person may ask for it.
    Ask,
    /// Somebody has asked for the role. Contains the identifier of the access request.
    Waiting(String),
    /// The member does not have the role, and the person may not grant it.
    Nothing,
}

impl Offer {
    /// Returns the offer for the role with this key. `waiting` is the access request for it, if there is one.
    pub fn of(
        key: &String,
        member: &Membership,
        allowed: &AllowedMembershipChanges,
        waiting: Option<&String>,
    ) -> Self {
        match waiting {
            _ if allowed.roles_to_take.contains(key) => Self::Take,
            _ if member.roles.contains(key) => Self::Held,
            Some(request) => Self::Waiting(request.clone()),
            None if allowed.roles_to_give.contains(key) => Self::Give,
            None if allowed.roles_to_propose.contains(key) => Self::Ask,
            None => Self::Nothing,
        }
    }
}
