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

/// An invitation that has passed the checks. The next steps are to create the invitee's account, and to store it.
pub(crate) struct Draft {
    pub organisation: Uuid,
    pub root: Uuid,
    /// True if the invitation is part of a bulk import.
    pub is_bulk: bool,
    pub email: EmailAddress,
    display_name: String,
    pub offer: Offer,
    pub roles: Roles,
    /// The offered roles in the application.
    pub application_roles: Roles,
    /// True if the request named no application, and the organisation's default application was added.
    pub has_default_application: bool,
    /// True if the offer names an application, but accepting it would not let the invitee sign in to that application.
    /// This happens if the invitee gets no role in the application, and the application is not open.
    pub gives_no_access: bool,
    /// True if the organisation refuses invitees who already have an account.
    pub refuses_accounts: bool,
    /// True if the caller may read the members. Only then does the error "already a member" name the member.
    pub may_read_members: bool,
    pub life: Duration,
    pub join_link: Option<Uuid>,
    /// See [`invitation::Model::needs_approval`].
    pub needs_approval: bool,
    inviter: (Uuid, GrantorKind),
}

/// The parsed fields of an invitation. An invalid field is `None`, and `fields` has its error (a "violation").
struct ParsedInvitation {
    fields: Fields,
    organisation: Option<Uuid>,
    email: Option<EmailAddress>,
    display_name: Option<String>,
    offer: Offer,
    /// The lifetime of the link. `None` if the request has none, or an invalid one.
    life: Option<Duration>,
}

/// The cache key of an offer: its roles at the organisation, its application, and its roles in that application.
type OfferKey = (Vec<RoleKey>, Option<Uuid>, Vec<RoleKey>);

/// An organisation that people are invited into: the caller's rights there, and the organisation's invitation policy.
struct Destination {
    rights: Rights,
    policy: InvitationPolicy,
    /// The policy's default application, if the organisation can use it and it grants a default role to invitees.
    default_application: Option<Uuid>,
    /// Caches the results of `Offer::resolve`, which looks up an offer's roles and application in the database.
    ///
    /// `resolve` can also change the offer's `application_roles`. So each value includes that list as it was after the
    /// change, and a cache hit copies the list into the offer.
    offers: HashMap<OfferKey, (ResolvedOffer, Vec<RoleKey>)>,
    /// The email domains that have already passed the policy's check.
    domains: HashSet<String>,
}

/// A cache of [`Destination`]s by organisation id, for the invitations of one caller.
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
                    // Usher itself and the provisioning account have rights without a membership.
                    true => call.rights(database, organisation, now).await?,
                    // An application that acts for a person can use only some of the rights that the person holds.
                    false => call.usable(database, held, organisation).await?,
                };
                let policy = organisation::invitation_policy_of(chain);
                let default = match policy.default_application() {
                    Some(id) => application::find_usable(database, id, organisation).await?,
                    None => None,
                };
                let default = default.filter(|found| found.application.assign_on_invite);
                Ok(new.insert(Destination {
                    rights,
                    policy,
                    default_application: default.map(|found| found.application.id),
                    offers: HashMap::new(),
                    domains: HashSet::new(),
                }))
            }
        }
    }
}

impl Draft {
    /// Parses an invitation, and checks that the caller may make its offer. `life` is the lifetime of the link.
    ///
    /// The caller needs `invitations.create`. They cannot offer more permissions than they have, or for longer (the
    /// grant ceiling). A service account may offer only roles that are marked as invitable. If the request names no
    /// role, the invitee gets a default role, and the same rules apply to that role.
    ///
    /// All invalid fields are reported in one error. Their names begin with `prefix`, such as `invitation.`.
    pub(crate) async fn read(
        service: &Organisations,
        call: &Call,
        destinations: &mut Destinations,
        invitation: &Invitation,
        life: Option<prost_types::Duration>,
        prefix: &str,
    ) -> Result<Self, Error> {
        let ParsedInvitation { mut fields, organisation, email, display_name, mut offer, life } =
            parse_invitation(service, invitation, life, prefix);
        let Some(organisation) = organisation else { return Err(Error::Invalid(fields)) };
        let Destination { rights, policy, offers, domains, .. } =
            destinations.of(service, call, organisation).await?;
        rights.require(Permission::InvitationsCreate)?;
        call.require_no_other_application(offer.application)?;
        offer.require(policy.required_fields(), &mut fields, prefix);
        let offer_key = (offer.roles.clone(), offer.application, offer.application_roles.clone());
        let resolved = match offers.get(&offer_key) {
            Some((known, application_roles)) => {
                offer.application_roles.clone_from(application_roles);
                known.clone()
            }
            None => {
                offer.resolve(service.database.read(), organisation, &mut fields, prefix).await?
            }
        };
        platform_callback::check(&mut offer, &resolved, rights, &mut fields, prefix);
        let life = life.or(policy.life()).unwrap_or(service.link_lifetime);
        let Some(email) = email else { return Err(Error::Invalid(fields)) };
        let Some(display_name) = display_name else { return Err(Error::Invalid(fields)) };
        if !fields.violations().is_empty() {
            return Err(Error::Invalid(fields));
        }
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

    /// Like [`Self::read`], but adds the organisation's default application if the invitation names no application.
    ///
    /// If the caller may not offer the default application, the invitation goes ahead without it.
    pub(crate) async fn read_with_default(
        service: &Organisations,
        call: &Call,
        destinations: &mut Destinations,
        invitation: &Invitation,
        life: Option<prost_types::Duration>,
        prefix: &str,
    ) -> Result<Self, Error> {
        let draft = Self::read(service, call, destinations, invitation, life, prefix).await?;
        let wants_default =
            draft.offer.application.is_none() && !invitation.skip_default_application;
        let destination = destinations.of(service, call, draft.organisation).await?;
        let Some(default) = destination.default_application.filter(|_| wants_default) else {
            return Ok(draft);
        };
        let named =
            Box::new(Invitation { application_id: default.to_string(), ..invitation.clone() });
        match Self::read(service, call, destinations, &named, life, prefix).await {
            Ok(with_default) => Ok(Self { has_default_application: true, ..with_default }),
            Err(error @ Error::Database(_)) => Err(error),
            Err(_) => Ok(draft),
        }
    }

    /// Parses the invitation of a new root's first owner, without checking the caller's rights. `fields` holds the
    /// violations that the caller has already found, so that one error reports all of them.
    pub(crate) fn of_first_owner(
        service: &Organisations,
        call: &Call,
        invitation: &Invitation,
        prefix: &str,
        mut fields: Fields,
    ) -> Result<Self, Error> {
        let parsed = parse_invitation(service, invitation, None, prefix);
        fields.append(parsed.fields);
        let Some(organisation) = parsed.organisation else { return Err(Error::Invalid(fields)) };
        let Some(email) = parsed.email else { return Err(Error::Invalid(fields)) };
        let Some(display_name) = parsed.display_name else { return Err(Error::Invalid(fields)) };
        if !fields.violations().is_empty() {
            return Err(Error::Invalid(fields));
        }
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

    /// Counts the invitation against the rate limits. Fails if one of them is exceeded.
    pub(crate) async fn count(&self, service: &Organisations, call: &Call) -> Result<(), Error> {
        service.count_invitation(call, self.organisation, self.email.as_str()).await
    }

    /// Gets the invitee's account from the identity service, which creates the account if it does not exist.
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
            // One policy setting switches on both rules: refuse existing accounts, and give new ones a random password.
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
            // Use the name from the request. The account's name would tell the inviter who owns a guessed address.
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
    prefix: &str,
) -> ParsedInvitation {
    let mut fields = Fields::default();
    let at = |field: &str| format!("{prefix}{field}");
    let organisation = fields.read(at("organisation_id"), parse_id(&invitation.organisation_id));
    let email = fields.read(at("email"), EmailAddress::parse(&invitation.email));
    let mut offer = Offer::default();
    for field in Invitation::OFFER {
        offer.read_field(field, invitation, service.clock.now(), &mut fields, prefix);
    }
    offer.check(&mut fields, prefix);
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

/// Converts a link's lifetime from its protobuf form, and checks its range with [`parse_lifetime`].
pub(crate) fn read_link_lifetime(life: prost_types::Duration) -> Result<Duration, Malformed> {
    let nanos = u32::try_from(life.nanos).ok();
    // Round down to whole microseconds, because PostgreSQL stores no smaller unit.
    let life = nanos.and_then(|nanos| Duration::new(life.seconds, nanos / 1_000 * 1_000));
    // A malformed duration becomes zero, which `parse_lifetime` refuses as too short.
    parse_lifetime(life.unwrap_or_default())
}
