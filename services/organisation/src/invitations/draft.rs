mod destinations;
mod one_pending_per_address;

use api::{
    identity::v1::{BatchCreateInvitedUsersRequest, CreateInvitedUserRequest, User},
    organisation::v1::Invitation,
};
use kernel::{DisplayName, Duration, EmailAddress, Fields, Malformed, Time, Uuid, parse_id};
use service::CallerKind;

use self::destinations::Destination;
pub(crate) use self::destinations::Destinations;
use super::{
    invitee::{identity_client, peer_error},
    offer::Offer,
    platform_callback,
};
use crate::{
    Organisations,
    domain::{
        invitation_lifetime::parse_lifetime,
        permission::Permission,
        rights::GrantorKind,
        role::{BuiltIn, Roles},
    },
    entity::invitation::{self, DeliveryState, State},
    error::Error,
    foundation::{call::Call, grants::Grantor},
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
    /// The roles in the application that the request names.
    pub application_roles: Roles,
    /// The application's default role, if that is offered instead.
    pub default_role: Roles,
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
    /// The directory at which the invitee is signing in. It counts as the author, and no email is needed.
    pub directory: Option<Uuid>,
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
        let parsed = parse_invitation(service, invitation, life, prefix);
        Self::authorise(service, call, destinations, parsed, prefix).await
    }

    /// Like [`Self::read`], for an offer that was made earlier. `default_role` is the key of the role that its
    /// application assigned then, or empty.
    pub(crate) async fn read_earlier(
        service: &Organisations,
        call: &Call,
        destinations: &mut Destinations,
        invitation: &Invitation,
        life: Option<prost_types::Duration>,
        default_role: &str,
    ) -> Result<Self, Error> {
        let mut parsed = parse_invitation(service, invitation, life, "");
        parsed.offer.default_role = Some(default_role.to_owned());
        Self::authorise(service, call, destinations, parsed, "").await
    }

    async fn authorise(
        service: &Organisations,
        call: &Call,
        destinations: &mut Destinations,
        parsed: ParsedInvitation,
        prefix: &str,
    ) -> Result<Self, Error> {
        let ParsedInvitation { mut fields, organisation, email, display_name, mut offer, life } =
            parsed;
        let Some(organisation) = organisation else { return Err(Error::Invalid(fields)) };
        let Destination { rights, policy, offers, domains, .. } =
            destinations.of(service, call, organisation).await?;
        rights.require(Permission::InvitationsCreate)?;
        call.require_no_other_application(offer.application)?;
        offer.require(policy.required_fields(), &mut fields, prefix);
        let offer_key = (
            offer.roles.clone(),
            offer.application,
            offer.application_roles.clone(),
            offer.default_role.clone(),
        );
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
            default_role: offer.default_access(&resolved),
            has_default_application: false,
            join_link: None,
            directory: None,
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
            default_role: Roles::default(),
            has_default_application: false,
            join_link: None,
            directory: None,
            needs_approval: false,
            gives_no_access: false,
            refuses_accounts: false,
            may_read_members: false,
            life: service.link_lifetime,
            inviter: (call.subject, call.grantor_kind()),
        })
    }

    /// Takes the organisation's default application out of the offer again.
    pub(super) fn drop_default_application(&mut self) {
        self.offer.application = None;
        self.default_role = Roles::default();
        self.has_default_application = false;
    }

    /// Gives an offer without a last day this one, unless it begins later.
    pub(super) fn take_last_day(&mut self, end: Option<Time>) {
        let validity = &mut self.offer.validity;
        validity.expires_at = validity.expires_at.or(end.filter(|_| end > validity.valid_from));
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
            default_application_role: Some(self.default_role.to_string()),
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
