use api::organisation::v1::{InvitationDeliveryState, InvitationState};
use gateway_web::translate;

/// A group of invitations. The undelivered ones are also waiting.
pub(super) struct Group {
    /// The value of the parameter `state`.
    pub word: &'static str,
    pub states: &'static [InvitationState],
    pub delivery_states: &'static [InvitationDeliveryState],
}

pub(super) const GROUPS: [Group; 4] = {
    use InvitationDeliveryState::{Bounced, Failed, Suppressed};
    use InvitationState::{Accepted, Declined, Expired, Pending, Revoked};
    [
        Group { word: "waiting", states: &[Pending], delivery_states: &[] },
        Group {
            word: "undelivered",
            states: &[Pending],
            delivery_states: &[Failed, Bounced, Suppressed],
        },
        Group { word: "expired", states: &[Expired], delivery_states: &[] },
        Group { word: "settled", states: &[Accepted, Declined, Revoked], delivery_states: &[] },
    ]
};

impl Group {
    pub fn name(&self) -> String {
        translate(match self.word {
            "waiting" => "invitations-waiting",
            "undelivered" => "invitations-undelivered",
            "expired" => "invitations-expired",
            _ => "invitations-settled",
        })
    }
}
