use api::identity::v1::{BeginLinkChallengeRequest, BeginLinkChallengeResponse};
use kernel::{Fields, Locale, Malformed, parse_phone};

use super::{Policy, invitee, passkey_enrolment, reset_link, view::describe};
use crate::{
    Identity,
    domain::required_factors::Step,
    entity::ticket::Purpose,
    error::Error,
    foundation::links::{parse_token, single_use::find_by_token},
};

/// Begins the challenge that comes before an enrolment or a new password. The link is not used up, and no code is sent.
///
/// If nothing is wanted, nothing is stored.
pub(crate) async fn begin_link_challenge(
    identity: &Identity,
    request: BeginLinkChallengeRequest,
) -> Result<BeginLinkChallengeResponse, Error> {
    let BeginLinkChallengeRequest { link_token, phone, locale, passwordless } = request;
    let mut fields = Fields::default();
    let token = fields.read("link_token", parse_token(link_token));
    let phone = fields.read_optional("phone", &phone, parse_phone);
    let language = fields.read("locale", Locale::parse(&locale));
    let (Some(token), Some(phone), Some(_)) = (token, phone, language) else {
        return Err(Error::Invalid(fields));
    };

    let tx;
    let mut challenge;
    if identity.link_key.open(&token).is_some() {
        if passwordless {
            let expected = Malformed("false with a password reset link");
            return Err(Fields::rejected("passwordless", expected).into());
        }
        let link = find_by_token(identity, &token, &[Purpose::Password]).await?;
        let policy = Policy::fetch(identity, link.user_id.ok_or(Error::LinkInvalid)?, None).await?;
        tx = identity.database.begin().await?;
        challenge = reset_link::lock(identity, &tx, &link, policy).await?;
    } else {
        let invitee = invitee::find(identity, token).await?;
        let address = invitee.email.clone();
        tx = identity.database.begin().await?;
        challenge = invitee.lock(identity, &tx, phone).await?;
        challenge.row.locale = locale;
        if passwordless {
            passkey_enrolment::begin(identity, &mut challenge, &address)?;
        }
    }
    if challenge.step(identity) != Step::Done || challenge.progress.phone.is_some() {
        challenge.save(&tx).await?;
    }
    tx.commit().await?;
    Ok(BeginLinkChallengeResponse { challenge: Some(describe(identity, &challenge).await?) })
}
