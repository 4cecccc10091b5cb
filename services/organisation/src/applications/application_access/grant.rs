use api::organisation::v1::{GrantApplicationAccessRequest, GrantApplicationAccessResponse};
use kernel::{Fields, parse_id};
use sea_orm::EntityTrait as _;

use super::{invited, requested_roles::find_roles};
use crate::{
    Organisations,
    domain::{permission::Permission, role::RoleKey},
    entity::{application, application_access, former_subject, person},
    error::Error,
    foundation::{
        call::Call,
        grants::{Holding, Member},
    },
    invitations::edit,
    shared_rules::{access, consequences::settlement},
};

/// Gives a member access to an application, or replaces their roles in it. Without roles they get the default
/// role.
///
/// Needs `applications.grant` at the organisation of the membership, which must be able to use the application.
/// [`access::set_roles`] has the rules for the roles.
///
/// For a person who is only invited, it changes the invitation ([`edit::apply`]), unless that is for another
/// application.
///
/// The membership need not be active now: the access is active when the membership is. Event:
/// `organisation.application_access.granted.v1`.
pub(crate) async fn grant(
    service: &Organisations,
    call: &Call,
    request: GrantApplicationAccessRequest,
) -> Result<GrantApplicationAccessResponse, Error> {
    let GrantApplicationAccessRequest {
        application_id,
        organisation_id,
        user_id,
        roles,
        request_id: _,
        etag,
    } = request;
    let mut fields = Fields::default();
    let application = fields.read("application_id", parse_id(&application_id));
    let organisation = fields.read("organisation_id", parse_id(&organisation_id));
    let subject = fields.read("user_id", parse_id(&user_id));
    let keys = RoleKey::read_all(&mut fields, "roles", &roles);
    let (Some(application), Some(organisation), Some(subject), Some(keys)) =
        (application, organisation, subject, keys)
    else {
        return Err(Error::Invalid(fields));
    };

    let change = service.begin(call).await?;
    let rights = service.rights(call, &change, organisation).await?;
    rights.require(Permission::ApplicationsGrant)?;
    call.require_no_other_application(Some(application))?;
    let offered = settlement::lock_offered_below(&change, subject, organisation).await?;
    // A replay only takes roles away. Those that are stored without a booking would return with the next one.
    let found = match call.is_usher() {
        true => application::find_at_or_above(&change, application, organisation).await?,
        false => application::find_usable(&change, application, organisation).await?,
    };
    let found = found.ok_or(Error::ApplicationNotFound)?;
    let roles = find_roles(&change, &found.application, &keys).await?;
    let offer = offered.pending(change.now);
    // Nobody changes the access of this member before the transaction ends.
    let member = Member::lock(&change, subject, organisation).await?;
    // Only in development does the provisioning account have this scope. There it also gives test users their access.
    if member.is_none() || !call.has_scope("invitations.mail") {
        call.require_to_provision(
            member.as_ref().is_some_and(|member| member.row().is_service_account),
        )?;
    }
    let held = member.as_ref().and_then(|it| it.holding().access.get(&application));
    if !application_access::etag_matches(&etag, held.map(|held| &held.roles)) {
        return Err(Error::EtagMismatch);
    }
    // The member with an unverified address may not be the person who is invited there.
    let is_only_invited = member.is_none()
        || offer.is_some_and(|it| held.is_none() && it.application_id == Some(application))
            && person::is_unverified(&change, subject).await?;
    if let Some(offer) =
        offer.filter(|it| is_only_invited && it.application_id.is_none_or(|id| id == application))
    {
        let wanted = invited::offering(application, roles.keys());
        let changed = edit::apply(service, &change, call, &rights, offer, wanted).await?;
        let access = Some(invited::to_access(changed, change.now));
        return change.commit(GrantApplicationAccessResponse { access }).await;
    }
    let Some(member) = &member else {
        call.grantor(&rights, subject).require(&Holding::default().with_access(&found, roles))?;
        return Err(Error::MemberRequired);
    };
    access::set_roles(&change, call, &rights, member, &found, &roles, offered).await?;

    let since = held.and_then(|held| held.since).unwrap_or(change.now);
    let person = person::Entity::find_by_id(subject).one(change.connection()).await?;
    let key = (subject, organisation, application);
    let source = &found.application.subject_source;
    let sub = former_subject::subject_of(&change, subject, source).await?;
    let access = application_access::to_proto(key, person, sub, roles.keys(), since);
    change.commit(GrantApplicationAccessResponse { access: Some(access) }).await
}
