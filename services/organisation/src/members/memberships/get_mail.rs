use api::organisation::v1::{GetMembershipMailRequest, GetMembershipMailResponse, MembershipState};
use kernel::{Fields, in_language, parse_id};
use sea_orm::EntityTrait as _;

use super::view;
use crate::{
    Organisations,
    entity::{invitation, organisation, person},
    error::Error,
    foundation::call::Call,
    shared_rules::offers::target_application::find_target_application,
};

/// Returns the content of the email to a person who was added to an organisation, or whose accepted invitation was
/// sent again.
///
/// If the membership has ended or is suspended, or the address is unverified, the answer is `superseded`, and the
/// mailer sends no email. The language is the one of the newest accepted invitation that names a language.
///
/// Needs the scope `members.mail`.
pub(crate) async fn get_mail(
    service: &Organisations,
    call: &Call,
    request: GetMembershipMailRequest,
) -> Result<GetMembershipMailResponse, Error> {
    let GetMembershipMailRequest { organisation_id, user_id, added_by_id, invitation_id } = request;
    let mut fields = Fields::default();
    let at = fields.read("organisation_id", parse_id(&organisation_id));
    let member = fields.read("user_id", parse_id(&user_id));
    let added_by = fields.read("added_by_id", parse_id(&added_by_id));
    let reissued = fields.read_optional("invitation_id", &invitation_id, parse_id);
    let (Some(at), Some(member), Some(added_by), Some(reissued)) = (at, member, added_by, reissued)
    else {
        return Err(Error::Invalid(fields));
    };
    call.require_scope("members.mail").map_err(Error::ScopeMissing)?;
    let (database, now) = (service.database.read(), service.clock.now());
    let organisation = organisation::Entity::find_by_id(at).one(database).await?;
    let membership = view::find_proto(database, member, at, now)
        .await?
        .filter(|it| !it.email_unverified)
        .filter(|it| matches!(it.state(), MembershipState::Active | MembershipState::NotYetValid));
    let (Some(organisation), Some(mut membership)) = (organisation, membership) else {
        return Ok(GetMembershipMailResponse { superseded: true, ..Default::default() });
    };
    // No email has them.
    membership.attributes.clear();
    let grantor_kind = person::Entity::find_by_id(added_by).one(database).await?;
    let locale = invitation::language_of(database, member).await?.unwrap_or_default();
    let mail = GetMembershipMailResponse {
        superseded: false,
        membership: Some(membership),
        organisation_display_name: organisation.display_name,
        added_by_display_name: grantor_kind.map(|it| it.display_name).unwrap_or_default(),
        link: in_language(format!("{}/", service.public_url), &locale),
        locale,
        organisation_path: organisation::path(database, at).await?,
        ..Default::default()
    };
    let Some(id) = reissued else { return Ok(mail) };
    let application = match invitation::Entity::find_by_id(id).one(database).await? {
        Some(accepted) => find_target_application(database, &accepted, now).await?,
        None => None,
    };
    let Some(application) = application else {
        return Ok(GetMembershipMailResponse { superseded: true, ..Default::default() });
    };
    Ok(GetMembershipMailResponse {
        link: application.entrance_url(&service.public_url).unwrap_or(mail.link),
        application_id: application.id.to_string(),
        application_display_name: application.display_name,
        ..mail
    })
}
