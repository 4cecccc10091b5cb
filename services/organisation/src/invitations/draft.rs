use std::collections::{HashMap, HashSet, hash_map::Entry};

use api::{
    identity::v1::{BatchCreateInvitedUsersRequest, CreateInvitedUserRequest, User},
    organisation::v1::Invitation,
};
use db::DbErr;
use kernel::{DisplayName, Duration, EmailAddress, Fields, Malformed, Time, Uuid, parse_id};
use service::CallerKind;

use super::{
    invitee::{identity_client, peer_error},
    offer::Offer,
    platform_callback,
};
use crate::{
    Organisations,
    domain::{
        invitation_lifetime::parse_lifetime,
        invitation_policy::InvitationPolicy,
        permission::Permission,
        rights::{GrantorKind, Rights},
        role::{BuiltIn, RoleKey, Roles},
    },
    entity::{
        application,
        invitation::{self, DeliveryState, State},
        membership, organisation,
    },
    error::Error,
    foundation::{
        call::Call,
        grants::{Grantor, ResolvedOffer},
    },
    shared_rules::offers,
};

/// An invitation that was checked and may be created.
///
/// Two steps remain: create the invitee's account, and store the invitation.
pub(crate) struct Draft {
    pub organisation: Uuid,
    pub root: Uuid,
    /// True for a row of an import.
    pub is_bulk: bool,
    pub email: EmailAddress,
    display_name: String,
    pub offer: Offer,
    pub roles: Roles,
    /// The roles in the application that the offer names.
    pub application_roles: Roles,
    /// True if the application is the organisation's default, which the request has not named.
    pub has_default_application: bool,
    /// True if the offer names an application, but does not let the invitee in.
    pub gives_no_access: bool,
    /// True if the organisation refuses invitees who already have an account.
    pub refuses_accounts: bool,
    /// True if the caller may learn which member has the address.
    pub may_read_members: bool,
    pub life: Duration,
    pub join_link: Option<Uuid>,
    /// See [`invitation::Model::needs_approval`].
    pub needs_approval: bool,
    inviter: (Uuid, GrantorKind),
}

/// The parsed fields of an invitation. A field that is wrong is `None`, with a violation in `fields`.
struct ParsedInvitation {
    fields: Fields,
    organisation: Option<Uuid>,
    email: Option<EmailAddress>,
    display_name: Option<String>,
    offer: Offer,
    /// `None` if the request names no time, or a wrong one.
    life: Option<Duration>,
}

/// Identifies an offer by its organisation role keys, its application and its application role keys.
type OfferKey = (Vec<RoleKey>, Option<Uuid>, Vec<RoleKey>);

/// The caller's rights at an organisation, and its invitation policy.
struct Destination {
    rights: Rights,
    policy: InvitationPolicy,
    /// The policy's default application, if the organisation can use it and it has `assign_on_invite`.
    default_application: Option<Uuid>,
    /// A cache of the valid offers that were resolved for this organisation. Resolving adds a key from the offer's
    /// `roles` to its `application_roles` if only the application has that role. Each value therefore includes the
    /// resulting application role keys, so that a cache hit can update the offer in the same way.
    offers: HashMap<OfferKey, (ResolvedOffer, Vec<RoleKey>)>,
    /// The email domains that the policy has allowed.
    domains: HashSet<String>,
}

/// The organisations that one caller, or one batch of an import, invites people into. Each is loaded once.
#[derive(Default)]
pub(crate) struct Destinations(HashMap<Uuid, Destination>);

impl Destinations {
    /// Returns the caller's rights and the invitation policy at an organisation. Loads them at the first use.
    async fn of(
        &mut self,
        service: &Organisations,
        call: &Call,
        organisation: Uuid,
    ) -> Result<&mut Destination, DbErr> {
        call.set_organisation(organisation);
        match self.0.entry(organisation) {
            Entry::Occupied(known) => Ok(known.into_mut()),
            Entry::Vacant(new) => {
                let database = service.database.read();
                let now = service.clock.now();
                let (held, chain) =
                    membership::rights_and_chain(database, call.subject, organisation, now).await?;
                let rights = match call.is_operator() {
                    true => call.rights(database, organisation, now).await?,
                    false => call.usable(database, held, organisation).await?,
                };
                let policy = organisation::invitation_policy_of(chain);
                let default = match policy.default_application() {
                    Some(id) => application::find_usable(database, id, organisation).await?,
                    None => None,
                };
                let default = default.filter(|usable| usable.application.assign_on_invite);
                Ok(new.insert(Destination {
                    rights,
                    policy,
                    default_application: default.map(|usable| usable.application.id),
                    offers: HashMap::new(),
                    domains: HashSet::new(),
                }))
            }
        }
    }
}

impl Draft {
    /// Parses and checks an invitation and the time for which its link works.
    ///
    /// The caller needs `invitations.create`, and cannot offer more permissions than they have, or offer them for
    /// longer (the grant ceiling). A service account may offer only roles that are marked as invitable. If the request
    /// names no role, these rules apply to the default role that the invitee would get.
    ///
    /// A caller who may invite gets all field violations in one error. `place` is the prefix of the field names in
    /// those violations, such as `invitation.`.
    pub(crate) async fn read(
        service: &Organisations,
        call: &Call,
        destinations: &mut Destinations,
        invitation: &Invitation,
        life: Option<prost_types::Duration>,
        place: &str,
    ) -> Result<Self, Error> {
        let ParsedInvitation { mut fields, organisation, email, display_name, mut offer, life } =
            parse_invitation(service, invitation, life, place);
        let Some(organisation) = organisation else { return Err(Error::Invalid(fields)) };
        let Destination { rights, policy, offers, domains, .. } =
            destinations.of(service, call, organisation).await?;
        rights.require(Permission::InvitationsCreate)?;
        call.require_no_other_application(offer.application)?;
        offer.require(policy.required_fields(), &mut fields, place);
        let offer_key = (offer.roles.clone(), offer.application, offer.application_roles.clone());
        let resolved = match offers.get(&offer_key) {
            Some((known, application_roles)) => {
                offer.application_roles.clone_from(application_roles);
                known.clone()
            }
            None => {
                offer.resolve(service.database.read(), organisation, &mut fields, place).await?
            }
        };
        platform_callback::check(&mut offer, &resolved, rights, &mut fields, place);
        let life = life.or(policy.life()).unwrap_or(service.link_lifetime);
        let (Some(email), Some(display_name), true) =
            (email, display_name, fields.violations().is_empty())
        else {
            return Err(Error::Invalid(fields));
        };
        offers
            .entry(offer_key)
            .or_insert_with(|| (resolved.clone(), offer.application_roles.clone()));
        let grantor =
            Grantor { kind: call.grantor_kind(), rights, to_self: is_to_self(call, &email) };
        let roles = resolved.clone().authorise(&grantor, offer.validity.expires_at)?.roles;
        grantor.require_to_offer_attributes(&offer.attributes)?;
        offer.require_registered_urls(&resolved)?;
        if !domains.contains(email.domain()) {
            offers::require_address(service.database.read(), policy, email.as_str()).await?;
            domains.insert(email.domain().to_owned());
        }
        let inviter = (call.subject, call.grantor_kind());
        let refuses_accounts = policy.refuses_accounts();
        Ok(Self {
            application_roles: offer.named_access(&resolved),
            has_default_application: false,
            join_link: None,
            needs_approval: false,
            gives_no_access: offer.application.is_some() && !resolved.gives_access(),
            organisation,
            root: policy.root(),
            is_bulk: false,
            email,
            display_name,
            offer,
            roles,
            refuses_accounts,
            may_read_members: rights.allow(Permission::MembersRead),
            life,
            inviter,
        })
    }

    /// Reads a new invitation as [`Self::read`] does. If it names no application, it gets the organisation's default.
    ///
    /// The default never causes a refusal: if the caller cannot offer it, it is left out.
    pub(crate) async fn read_with_default(
        service: &Organisations,
        call: &Call,
        destinations: &mut Destinations,
        invitation: &Invitation,
        life: Option<prost_types::Duration>,
        place: &str,
    ) -> Result<Self, Error> {
        let draft = Self::read(service, call, destinations, invitation, life, place).await?;
        let wants_default =
            draft.offer.application.is_none() && !invitation.skip_default_application;
        let destination = destinations.of(service, call, draft.organisation).await?;
        let Some(default) = destination.default_application.filter(|_| wants_default) else {
            return Ok(draft);
        };
        let named =
            Box::new(Invitation { application_id: default.to_string(), ..invitation.clone() });
        match Self::read(service, call, destinations, &named, life, place).await {
            Ok(with_default) => Ok(Self { has_default_application: true, ..with_default }),
            Err(error @ Error::Database(_)) => Err(error),
            Err(_) => Ok(draft),
        }
    }

    /// Parses the invitation of a root's first owner, which needs no rights. `fields` has earlier violations.
    pub(crate) fn of_first_owner(
        service: &Organisations,
        call: &Call,
        invitation: &Invitation,
        place: &str,
        mut fields: Fields,
    ) -> Result<Self, Error> {
        let parsed = parse_invitation(service, invitation, None, place);
        fields.append(parsed.fields);
        let (Some(organisation), Some(email), Some(display_name), []) =
            (parsed.organisation, parsed.email, parsed.display_name, fields.violations())
        else {
            return Err(Error::Invalid(fields));
        };
        Ok(Self {
            organisation,
            root: organisation,
            is_bulk: false,
            email,
            display_name,
            offer: parsed.offer,
            roles: BuiltIn::Owner.into(),
            application_roles: Roles::default(),
            has_default_application: false,
            join_link: None,
            needs_approval: false,
            gives_no_access: false,
            refuses_accounts: false,
            may_read_members: false,
            life: service.link_lifetime,
            inviter: (call.subject, call.grantor_kind()),
        })
    }

    /// Counts the invitation against the limits on inviting.
    pub(crate) async fn count(&self, service: &Organisations, call: &Call) -> Result<(), Error> {
        service.count_invitation(call, self.organisation, self.email.as_str()).await
    }

    /// Returns the invitee's account from the identity service, which creates a missing one.
    ///
    /// The call is idempotent, so it can run before the transaction. If the transaction then fails, the unused account
    /// does no harm.
    pub(crate) async fn create_account(&self, service: &Organisations) -> Result<User, Error> {
        let answer =
            identity_client(service).await?.create_invited_user(self.account_request()).await;
        let user = answer.map_err(peer_error)?.into_inner().user;
        user.ok_or_else(|| Error::Internal("the identity service returned no user".to_owned()))
    }

    /// Returns the accounts of many invitees, in the order of the drafts. Missing accounts are created.
    pub(crate) async fn create_accounts(
        service: &Organisations,
        all: impl ExactSizeIterator<Item = &Self>,
    ) -> Result<Vec<User>, Error> {
        let expected = all.len();
        let requests = all.map(Self::account_request).collect();
        let request = BatchCreateInvitedUsersRequest { requests, ..Default::default() };
        let answer = identity_client(service).await?.batch_create_invited_users(request).await;
        let users = answer.map_err(peer_error)?.into_inner().users;
        if users.len() != expected {
            return Err(Error::Internal(
                "the identity service returned the wrong number of users".to_owned(),
            ));
        }
        Ok(users)
    }

    fn account_request(&self) -> CreateInvitedUserRequest {
        CreateInvitedUserRequest {
            email: self.email.to_string(),
            display_name: self.display_name.clone(),
            // Organisations that refuse existing accounts create new ones with a random password.
            random_password: self.refuses_accounts,
            request_id: String::new(),
        }
    }

    /// Builds the database row of the invitation.
    pub(crate) fn row(
        self,
        service: &Organisations,
        invitee: Uuid,
        now: Time,
    ) -> invitation::Model {
        let expires_at = now + self.life;
        self.offer.apply_to(invitation::Model {
            id: service.clock.new_id(),
            organisation_id: self.organisation,
            email: self.email.into(),
            // Use the name from the request. The account's name would tell the inviter who owns a guessed
            // address.
            display_name: self.display_name,
            roles: self.roles.to_string(),
            application_roles: self.application_roles.to_string(),
            state: State::Pending,
            inviter_id: self.inviter.0,
            inviter_kind: self.inviter.1.into(),
            invitee_id: invitee,
            issue: 1,
            expires_at,
            remind_at: service.remind_at(self.join_link, now, expires_at),
            join_link_id: self.join_link,
            needs_approval: self.needs_approval,
            version: 1,
            created_at: now,
            updated_at: now,
            delivery_state: Some(DeliveryState::Queued),
            mail_event_id: Some(service.clock.new_id()),
            mail_event_issue: 1,
            ..Default::default()
        })
    }
}

/// Returns true if the caller invites their own address.
fn is_to_self(call: &Call, invited: &EmailAddress) -> bool {
    matches!(&call.kind, CallerKind::Person { email, .. } if email == invited)
}

fn parse_invitation(
    service: &Organisations,
    invitation: &Invitation,
    life: Option<prost_types::Duration>,
    place: &str,
) -> ParsedInvitation {
    let mut fields = Fields::default();
    let at = |field: &str| format!("{place}{field}");
    let organisation = fields.read(at("organisation_id"), parse_id(&invitation.organisation_id));
    let email = fields.read(at("email"), EmailAddress::parse(&invitation.email));
    let mut offer = Offer::default();
    for field in Offer::FIELDS {
        offer.read_field(field, invitation, service.clock.now(), &mut fields, place);
    }
    offer.check(&mut fields, place);
    let full_name = offer.full_name();
    let name = match invitation.display_name.as_str() {
        "" => &full_name,
        name => name,
    };
    let name = fields.read(at("display_name"), DisplayName::parse_optional(name));
    let display_name = name.map(|name| name.map(String::from).unwrap_or_default());
    let life = life.and_then(|life| fields.read("life", read_link_lifetime(life)));
    ParsedInvitation { fields, organisation, email, display_name, offer, life }
}

/// Reads the lifetime of a link from a request, as [`parse_lifetime`] does.
pub(crate) fn read_link_lifetime(life: prost_types::Duration) -> Result<Duration, Malformed> {
    let nanos = u32::try_from(life.nanos).ok();
    let life = nanos.and_then(|nanos| Duration::new(life.seconds, nanos / 1_000 * 1_000));
    parse_lifetime(life.unwrap_or_default())
}
