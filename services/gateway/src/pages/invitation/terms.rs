use api::organisation::v1::Invitation;
use kernel::Time;

use crate::{http::timestamp::moment, translate, translate_with, web::language};

/// Says what applies to the offered membership besides its roles: an approval, its beginning and its end.
pub(in crate::pages) fn terms(invitation: &Invitation, now: Time) -> Vec<String> {
    let approval = invitation.approval_required.then(|| translate("term-approval"));
    let from = moment(invitation.membership_valid_from).filter(|from| *from > now);
    let from = from.map(|from| translate_with("term-from", "date", &language::date(&from)));
    let until = moment(invitation.membership_expires_at);
    let until = until.map(|until| translate_with("term-until", "date", &language::date(&until)));
    [approval, from, until].into_iter().flatten().collect()
}
