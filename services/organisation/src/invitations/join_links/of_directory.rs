//! The people of a directory join by a link that has no token. Their SSO sign-in is its use.
//!
//! The link must outlast the person who has set it, so the provisioning account is its creator. That account may grant
//! anything, so each use checks the ceiling of the directory itself.

use api::organisation::v1::{
    DirectoryJoining, GetDirectoryJoiningRequest, GetDirectoryJoiningResponse, Invitation,
    OfferDirectoryJoiningRequest, OfferDirectoryJoiningResponse, SetDirectoryJoiningRequest,
    SetDirectoryJoiningResponse,
};
use db::migration::{Feature, is_blocked};
use kernel::{
    AuditAction, Duration, EmailAddress, Fields, Locale, PROVISIONING_ID, Sealed, Time, parse_id,
};
use sea_orm::{QuerySelect as _, QueryTrait as _, entity::prelude::*};

use super::{conditions::Conditions, offer, open_offers::end_invitations, visit};
use crate::{
    Organisations,
    directory_groups::managers::{require_manager, require_to_change, rights_to_grant},
    domain::rights::Rights,
    entity::{
        ancestor, directory,
        invitation::{self, State},
        join_link::{self, Column, Model},
        membership, organisation, person,
    },
    error::Error,
    foundation::{audit::write::Record, call::Call},
    invitations::{answers::acceptance::inviter_recheck::resolve_all, with_offer},
    shared_rules::offers::join_links::require_to_offer,
};

/// Internal: lifetime of a directory's link, which stands for no end.
const NO_END: Duration = Duration::days(36_500);

/// Returns what the people of a directory join as. Needs a manager.
pub(crate) async fn get(
    service: &Organisations,
    call: &Call,
    request: GetDirectoryJoiningRequest,
) -> Result<GetDirectoryJoiningResponse, Error> {
    let GetDirectoryJoiningRequest { directory_id } = request;
    let directory = Fields::only("directory_id", parse_id(&directory_id))?;
    let database = service.database.read();
    require_manager(database, call, directory, service.clock.now()).await?;
    Ok(GetDirectoryJoiningResponse { joining: Some(describe(service, database, directory).await?) })
}

/// Replaces the link of a directory, or ends it. Needs a manager, within the grant ceiling of its group mappings.
pub(crate) async fn set(
    service: &Organisations,
    call: &Call,
    request: SetDirectoryJoiningRequest,
) -> Result<SetDirectoryJoiningResponse, Error> {
    let SetDirectoryJoiningRequest { directory_id, joining } = request;
    let DirectoryJoining {
        organisation_id, roles, application_id, application_roles, etag, ..
    } = joining.unwrap_or_default();
    let mut fields = Fields::default();
    let directory = fields.read("directory_id", parse_id(&directory_id));
    let place = fields.read_optional("joining.organisation_id", &organisation_id, parse_id);
    let requested = Invitation { roles, application_id, application_roles, ..Default::default() };
    let mut offer = offer::read(service, &requested, &mut fields, "joining.");
    let (Some(directory), Some(place)) = (directory, place) else {
        return Err(Error::Invalid(fields));
    };

    let change = service.begin(call).await?;
    require_to_change(&change, call, directory).await?;
    if !directory::lock(&change, directory).await? {
        return Err(Error::DirectoryNotFound);
    }
    let mut wanted = None;
    if let Some(place) = place {
        organisation::require_not_platform(place)?;
        if is_blocked(&change, Feature::CustomerSso).await? {
            return Err(Error::UpgradeInProgress);
        }
        // An archiving or a move either finds the link and ends it, or comes before the check of the rights.
        organisation::lock_trees_shared(&change, &[place]).await?;
        let rights = rights_to_grant(&change, call, directory, place, change.now).await?;
        rights.require(kernel::Permission::InvitationsCreate)?;
        let conditions = Conditions::read(service, &change, place).await?;
        let (link, resolved) =
            offer::resolve(&change, &conditions, place, &mut offer, &mut fields, "joining.")
                .await?;
        if !fields.violations().is_empty() {
            return Err(Error::Invalid(fields));
        }
        require_to_offer(&resolved, call.grantor_kind(), &rights)?;
        let link = Model {
            creator_id: PROVISIONING_ID,
            directory_id: Some(directory),
            max_uses: i32::MAX,
            expires_at: change.now + NO_END,
            ..link
        };
        wanted = Some(link);
    }
    let stored = find(&change, directory, change.now).await?;
    if !etag.is_empty() && etag != etag_of(stored.as_ref()) {
        return Err(Error::EtagMismatch);
    }
    // An unchanged offer keeps its link. A new link would let those join again who have used the old one.
    if stored.as_ref().map(Model::offer) != wanted.as_ref().map(Model::offer) {
        if let Some(link) = stored {
            let end = join_link::Entity::update_many().filter(Column::Id.eq(link.id));
            let end = end.col_expr(Column::RevokedAt, Expr::value(change.now));
            end.col_expr(Column::ExpiresAt, Expr::value(change.now))
                .exec(change.connection())
                .await?;
            let record = Record::of("join_link", link.id, link.organisation_id);
            change
                .record(with_offer(record.action(AuditAction::JoinLinksRevoke), &link.offer()))
                .await?;
            end_invitations(&change, link.id, |_| true).await?;
        }
        if let Some(link) = &wanted {
            offer::store(&change, link).await?;
        }
    }
    if let Some(link) = find(&change, directory, change.now).await? {
        require_working(service, &change, &link).await?;
    }
    let joining = Some(describe(service, &change, directory).await?);
    change.commit(SetDirectoryJoiningResponse { joining }).await
}

/// Invites a person who is no member in the root, or returns their pending invitation. Needs the scope `clients.read`.
///
/// A sign-in waits for this, and must go on if the person cannot join. So only a failure is an error.
pub(crate) async fn offer(
    service: &Organisations,
    call: &Call,
    request: OfferDirectoryJoiningRequest,
) -> Result<OfferDirectoryJoiningResponse, Error> {
    let OfferDirectoryJoiningRequest { directory_id, email, locale } = request;
    let directory = Fields::only("directory_id", parse_id(&directory_id))?;
    call.require_scope("clients.read").map_err(Error::ScopeMissing)?;
    let Ok(email) = EmailAddress::parse(&email) else { return Ok(Default::default()) };
    let invitation = match invite(
        service,
        directory,
        &email,
        Locale::parse(&locale).unwrap_or_default(),
    )
    .await
    {
        Err(refusal) if refusal.reason().is_some() || matches!(refusal, Error::Invalid(_)) => None,
        outcome => outcome?,
    };
    let answer = invitation.map(|invitation| OfferDirectoryJoiningResponse {
        invitation_id: invitation.id.to_string(),
        organisation_id: invitation.organisation_id.to_string(),
        link_token: service
            .link_key
            .seal(Sealed { id: invitation.id, generation: invitation.issue }),
    });
    Ok(answer.unwrap_or_default())
}

async fn invite(
    service: &Organisations,
    directory: Uuid,
    email: &EmailAddress,
    locale: Locale,
) -> Result<Option<invitation::Model>, Error> {
    let database = service.database.read();
    let now = service.clock.now();
    let Some(link) = find(database, directory, now).await? else { return Ok(None) };
    let root = organisation::root(database, link.organisation_id).await?;
    let people = person::Entity::find().select_only().column(person::Column::UserId);
    let people = people.filter(person::Column::Email.eq(email.as_str())).into_query();
    let memberships = membership::Entity::find()
        .filter(membership::Column::SubjectId.in_subquery(people))
        .filter(ancestor::is_within(membership::Column::OrganisationId, root));
    let is_at_domain = link.allowed_domains.split(' ').any(|domain| domain == email.domain());
    if !is_at_domain || memberships.exists(database).await? {
        return Ok(None);
    }
    require_working(service, database, &link).await?;
    let pending = invitation::of_recipients(database, &[(link.organisation_id, email.as_str())])
        .filter(invitation::Column::JoinLinkId.eq(link.id))
        .filter(invitation::Column::State.eq(State::Pending))
        .filter(invitation::Column::ExpiresAt.gt(now));
    match pending.one(database).await? {
        Some(pending) => Ok(Some(pending)),
        None => visit::invite(service, &link, root, email, locale, false).await,
    }
}

/// Returns the link of a directory that still exists, with the domains that it has now.
async fn find(
    connection: &db::Connection,
    directory: Uuid,
    now: Time,
) -> Result<Option<Model>, DbErr> {
    let link =
        join_link::active(now).filter(Column::DirectoryId.eq(directory)).one(connection).await?;
    let Some(link) = link else { return Ok(None) };
    let copy = directory::Entity::find_by_id(directory).one(connection).await?;
    let domains = copy.map(|copy| copy.domains).filter(|domains| !domains.is_empty());
    Ok(domains.map(|allowed_domains| Model { allowed_domains, ..link }))
}

/// Requires that a link works now, and offers no more than an owner of its root could.
async fn require_working(
    service: &Organisations,
    connection: &db::Connection,
    link: &Model,
) -> Result<(), Error> {
    let offer =
        resolve_all(connection, &[link.offer()], service.clock.now()).await?.pop().flatten();
    let offer = offer.ok_or(Error::RoleNotFound)?;
    let place = organisation::Entity::find_by_id(link.organisation_id).one(connection).await?;
    let place = place.ok_or(Error::OrganisationNotFound)?;
    let mut rights = Rights::of_provisioning(place.depth, place.archived_by.is_some());
    if directory::root_of(connection, link.directory_id.unwrap_or_default()).await?.is_some() {
        rights.held.iter_mut().for_each(|held| held.distance -= 1);
    }
    rights.reserved = organisation::reserved_roles::at(connection, place.id).await?;
    Conditions::read(service, connection, place.id).await?.require(link, &offer, &rights)
}

async fn describe(
    service: &Organisations,
    connection: &db::Connection,
    directory: Uuid,
) -> Result<DirectoryJoining, Error> {
    let Some(link) = find(connection, directory, service.clock.now()).await? else {
        return Ok(DirectoryJoining { etag: etag_of(None), ..Default::default() });
    };
    let obstacle = match require_working(service, connection, &link).await {
        Ok(()) => String::new(),
        Err(error) => error.reason().ok_or(error)?.to_string(),
    };
    let mut names = organisation::names(connection, &[link.organisation_id]).await?;
    let words = |text: &str| text.split_whitespace().map(str::to_owned).collect();
    Ok(DirectoryJoining {
        organisation_id: link.organisation_id.to_string(),
        organisation_display_name: names.remove(&link.organisation_id).unwrap_or_default(),
        roles: words(&link.roles),
        application_id: api::optional_id(link.application_id),
        application_roles: words(link.offer().offered_application_roles()),
        obstacle,
        etag: etag_of(Some(&link)),
    })
}

/// Each change makes a new link, so its identifier is the version.
fn etag_of(link: Option<&Model>) -> String {
    link.map(|link| link.id).unwrap_or_default().simple().to_string()
}
