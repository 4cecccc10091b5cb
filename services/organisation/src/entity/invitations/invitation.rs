mod already_granted;
mod attributes;
mod delivery;
mod details;
mod filters;
mod lookup;

use api::organisation::v1 as proto;
use kernel::{Time, Uuid, sort_key};
use sea_orm::{
    ExprTrait as _, QueryOrder as _, QuerySelect as _,
    entity::prelude::*,
    sea_query::{LockBehavior, LockType},
};

use crate::{
    domain::{rights::GrantorKind, validity::Validity},
    entity::{pruned_locale, queued_mail, role},
};

pub(crate) use already_granted::{Cover, find_covered, has_offered_roles};
pub(crate) use attributes::with_institution;
pub(crate) use delivery::{DeliveryState, DeliveryUpdate, delayed, paced, queued_except, unsent};
pub(crate) use details::InvitationDetails;
pub(crate) use filters::{
    in_delivery_states, in_state, is_in_state, is_latest, is_left_expired, is_undelivered,
    is_unexpired, of_source, offers_role,
};
pub(crate) use lookup::{PendingInvitation, find_all_pending, find_pending, of_recipients};

/// The events that ask for the email with a new link.
pub(crate) const MAIL_EVENTS: [&str; 2] =
    [api::events::INVITATION_CREATED, api::events::INVITATION_REISSUED];

/// An invitation: it offers roles in an organisation to an email address.
#[derive(Clone, Debug, Default, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "invitations")]
pub(crate) struct Model {
    #[sea_orm(primary_key, auto_increment = false)]
    pub id: Uuid,
    pub organisation_id: Uuid,
    /// The normalised email address.
    pub email: String,
    pub display_name: String,
    pub first_name: String,
    pub last_name: String,
    /// True if a release up to 0.4.0 has stored the first and last name. Its form split names at the last word.
    pub may_have_split_name: bool,
    pub institution: String,
    /// The text of [`kernel::Attributes::to_stored`].
    pub attributes: String,
    /// The phone number in the form of E.164. May be empty.
    pub phone: String,
    /// The keys of the offered roles, separated by spaces.
    pub roles: String,
    pub application_id: Option<Uuid>,
    /// The keys of the offered roles in that application, separated by spaces.
    pub application_roles: String,
    /// The key of the role that the application assigned when it was offered without `application_roles`, or empty.
    /// It goes only to an invitee without access. `None` if the invitation had ended before format 7.
    pub default_application_role: Option<String>,
    pub personal_message: String,
    pub membership_valid_from: Option<DateTimeUtc>,
    pub membership_expires_at: Option<DateTimeUtc>,
    pub source_id: String,
    /// The URL that gets the outcome. Empty if the inviter named no URL.
    pub callback_url: String,
    /// The [`callback_hash`] if the platform has set the callback for its application. Tenants must not read that callback.
    pub platform_callback_hash: Option<Vec<u8>>,
    pub state: State,
    /// The access request whose approval the acceptance waits for.
    pub access_request_id: Option<Uuid>,
    /// The join link with which the invitee has asked for the invitation. It may have been deleted since.
    pub join_link_id: Option<Uuid>,
    /// The time until which one use of that link is reserved, because the invitee is enrolling.
    pub use_reserved_until: Option<DateTimeUtc>,
    /// True if that link was open to every domain. Then the approval stays required, even if the policy changes.
    pub needs_approval: bool,
    pub locale: String,
    pub inviter_id: Uuid,
    pub inviter_kind: InviterKind,
    pub invitee_id: Uuid,
    /// The number of the current link, from 1. Links with a lower number no longer work.
    pub issue: i32,
    pub expires_at: DateTimeUtc,
    /// When to remind the invitee. `None` after the reminder, and for invitations without a reminder.
    pub remind_at: Option<DateTimeUtc>,
    /// The [`sort_key`] of the display name, or of the address if there is no name. Lists are ordered by it.
    pub search_name: Vec<u8>,
    /// The key of the order by last name; see [`crate::entity::last_name`].
    pub last_name_key: Vec<u8>,
    pub version: i32,
    pub created_at: DateTimeUtc,
    pub updated_at: DateTimeUtc,
    pub deleted_at: Option<DateTimeUtc>,
    /// The invitation that has replaced this one, because the address was wrong.
    pub correction_id: Option<Uuid>,
    /// The state of the newest email for the current issue. A new issue begins with `Queued`.
    pub delivery_state: Option<DeliveryState>,
    pub delivery_reason: String,
    /// The time of the latest delivery update. `None` before the first.
    pub delivery_changed_at: Option<DateTimeUtc>,
    /// The version of the latest delivery update.
    pub delivery_version: i32,
    /// The event that asked for the email with the link.
    pub mail_event_id: Option<Uuid>,
    /// The issue of that event. Usher 0.2.0 reissued without storing its event, so it can be an earlier one.
    pub mail_event_issue: i32,
    /// The next time to reconcile an email that is still queued. `None` before the first time.
    pub reconcile_at: Option<DateTimeUtc>,
}

/// The state of an invitation: `pending → accepted | declined | revoked | expired`.
///
/// A reissue makes an expired invitation pending again.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, EnumIter, DeriveActiveEnum)]
#[sea_orm(rs_type = "String", db_type = "String(StringLen::N(16))", rename_all = "snake_case")]
pub(crate) enum State {
    #[default]
    Pending,
    Accepted,
    Declined,
    Revoked,
    Expired,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, EnumIter, DeriveActiveEnum)]
#[sea_orm(rs_type = "String", db_type = "String(StringLen::N(16))", rename_all = "snake_case")]
pub(crate) enum InviterKind {
    #[default]
    Person,
    ServiceAccount,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {
    #[sea_orm(
        belongs_to = "crate::entity::organisation::Entity",
        from = "Column::OrganisationId",
        to = "crate::entity::organisation::Column::Id"
    )]
    Organisation,
}

impl Related<crate::entity::organisation::Entity> for Entity {
    fn to() -> RelationDef {
        Relation::Organisation.def()
    }
}

impl ActiveModelBehavior for ActiveModel {}

/// Returns the condition that an invitation offers an application. An expired one can become pending again.
pub(crate) fn offers_application(id: Uuid) -> Expr {
    Column::ApplicationId.eq(id).and(Column::State.is_in([State::Pending, State::Expired]))
}

/// Returns the hash by which a later change of a callback is noticed.
pub(crate) fn callback_hash(application: Uuid, url: &str, source_id: &str) -> Vec<u8> {
    kernel::sha256(format!("{application}\n{url}\n{source_id}").as_bytes()).to_vec()
}

impl Model {
    /// Returns true if the invitee has a name, and it is this one.
    pub(crate) fn has_name(&self, display_name: &str) -> bool {
        !display_name.is_empty() && self.display_name == display_name
    }

    /// Returns true if the inviter has invited themselves. Such an offer must not outlast their rights.
    pub(crate) fn is_to_inviter(&self) -> bool {
        self.inviter_id == self.invitee_id
    }

    /// Returns true if this caller does not become the inviter by an edit or a reissue.
    pub(crate) fn keeps_inviter(&self, caller: Uuid) -> bool {
        self.is_to_inviter() && self.inviter_id != caller
    }

    /// The state at a given time.
    pub(crate) fn state_at(&self, now: Time) -> State {
        self.state.at(now, self.expires_at)
    }

    /// Returns the keys of the roles in the application: the named ones, or else the default role.
    pub(crate) fn offered_application_roles(&self) -> &str {
        match self.application_roles.as_str() {
            "" => self.default_role(),
            named => named,
        }
    }

    /// Returns the key in [`Self::default_application_role`], which may be empty.
    pub(crate) fn default_role(&self) -> &str {
        self.default_application_role.as_deref().unwrap_or_default()
    }

    /// The validity period of the offered membership.
    pub(crate) fn validity(&self) -> Validity {
        Validity { valid_from: self.membership_valid_from, expires_at: self.membership_expires_at }
    }

    /// Returns the invitation for an answer to a caller who may read its callback, or has just set it.
    pub(crate) fn showing_callback(self) -> Self {
        Self { platform_callback_hash: None, ..self }
    }

    /// Returns true if the callback is as the platform has set it. Release 0.3.0 let tenants set and change it.
    pub(crate) fn has_platform_callback(&self, application: Uuid) -> bool {
        self.platform_callback_hash
            == Some(callback_hash(application, &self.callback_url, &self.source_id))
    }

    /// Converts the invitation to its protobuf form, with its state at a given time, and without a hidden callback.
    pub(crate) fn into_proto(mut self, now: Time) -> proto::Invitation {
        if self.platform_callback_hash.is_some() {
            self.source_id.clear();
            self.callback_url.clear();
        }
        let state = match self.state_at(now) {
            State::Pending => proto::InvitationState::Pending,
            State::Accepted => proto::InvitationState::Accepted,
            State::Declined => proto::InvitationState::Declined,
            State::Revoked => proto::InvitationState::Revoked,
            State::Expired => proto::InvitationState::Expired,
        };
        proto::Invitation {
            attributes: self.attributes().into(),
            id: self.id.to_string(),
            organisation_id: self.organisation_id.to_string(),
            email: self.email,
            display_name: self.display_name,
            roles: self.roles.split_whitespace().map(str::to_owned).collect(),
            state: state.into(),
            is_locale_unset: self.locale.is_empty(),
            locale: match self.locale.as_str() {
                "" => "en".to_owned(),
                _ => self.locale,
            },
            inviter_id: self.inviter_id.to_string(),
            invitee_id: self.invitee_id.to_string(),
            expires_at: Some(api::timestamp(self.expires_at)),
            created_at: Some(api::timestamp(self.created_at)),
            updated_at: Some(api::timestamp(self.updated_at)),
            deleted_at: self.deleted_at.map(api::timestamp),
            first_name: self.first_name,
            last_name: self.last_name,
            institution: self.institution,
            phone: self.phone,
            application_id: api::optional_id(self.application_id),
            skip_default_application: false,
            personal_message: self.personal_message,
            membership_valid_from: self.membership_valid_from.map(api::timestamp),
            membership_expires_at: self.membership_expires_at.map(api::timestamp),
            source_id: self.source_id,
            callback_url: self.callback_url,
            access_request_id: api::optional_id(self.access_request_id),
            join_link_id: api::optional_id(self.join_link_id),
            etag: db::etag(self.version),
            issue: self.issue,
            delivery_state: DeliveryState::to_proto(self.delivery_state).into(),
            delivery_reason: self.delivery_reason,
            gives_no_access: false,
            may_reissue: false,
            may_update: false,
            may_revoke: false,
            is_reissue_suppressed: false,
            may_remind: false,
            acceptable: state == proto::InvitationState::Pending,
            obstacle: String::new(),
            diagnosis: proto::DiagnosisReason::Unspecified.into(),
            inviter_display_name: String::new(),
            application_display_name: String::new(),
            organisation_display_name: String::new(),
            approval_required: false,
            role_display_names: Vec::new(),
            application_roles: self
                .application_roles
                .split_whitespace()
                .map(str::to_owned)
                .collect(),
            application_role_display_names: Vec::new(),
            assigned_role_display_name: String::new(),
            applies_below: false,
        }
    }
}

/// Finds the offered roles of many invitations, with one query.
pub(crate) async fn find_roles(
    connection: &db::Connection,
    rows: &[Model],
) -> Result<role::ByPlace, DbErr> {
    let places = rows.iter().map(|row| role::RoleSource::Organisation(row.organisation_id));
    let keys = rows.iter().flat_map(|row| row.roles.split_whitespace());
    role::find_at_each(connection, places, keys).await
}

/// Finds the roles in applications that many invitations offer, with one query if there are any.
pub(crate) async fn find_application_roles(
    connection: &db::Connection,
    rows: &[Model],
) -> Result<role::ByPlace, DbErr> {
    let offering = rows.iter().filter(|row| !row.offered_application_roles().is_empty());
    let places = offering.filter_map(|row| row.application_id).map(role::RoleSource::Application);
    let keys = rows.iter().flat_map(|row| row.offered_application_roles().split_whitespace());
    role::find_at_each(connection, places, keys).await
}

/// Returns the text that invitations are ordered by: the invitee's name or, without a name, the address.
pub(crate) fn search_name(display_name: &str, email: &str) -> Vec<u8> {
    sort_key(if display_name.is_empty() { email } else { display_name }).into_bytes()
}

/// Returns a person's language: the one of the newest accepted invitation that names a language.
pub(crate) async fn language_of(
    connection: &db::Connection,
    invitee: Uuid,
) -> Result<Option<String>, DbErr> {
    let accepted = Entity::find()
        .select_only()
        .column(Column::Locale)
        .filter(Column::InviteeId.eq(invitee))
        .filter(Column::State.eq(State::Accepted))
        .filter(Column::Locale.ne(""))
        .order_by_desc(Column::Id);
    if let Some(locale) = accepted.into_tuple::<String>().one(connection).await? {
        return Ok(Some(locale));
    }
    Ok(pruned_locale::Entity::find_by_id(invitee).one(connection).await?.map(|it| it.locale))
}

/// How many invitations a timer handles in one transaction.
pub(crate) const BATCH: usize = 200;

/// Selects the pending invitations whose time in a column has come.
pub(crate) fn due(moment: Column, now: Time) -> Select<Entity> {
    Entity::find().filter(is_due(moment, now))
}

/// Returns the condition of [`due`]. A link in the mail queue is never due: after downtime, its extension is only late.
pub(crate) fn is_due(moment: Column, now: Time) -> Expr {
    let is_own = queued_mail::Column::InvitationId.into_expr().eq(Column::Id.into_expr());
    let waiting = queued_mail::invitations_of(queued_mail::Entity::find().filter(is_own));
    Column::State.eq(State::Pending).and(moment.lte(now)).and(Expr::exists(waiting).not())
}

/// Locks a batch of due invitations until the transaction ends, the most overdue first.
///
/// It skips rows that another transaction has locked.
pub(crate) async fn lock_due(
    tx: &db::Transaction,
    moment: Column,
    now: Time,
) -> Result<Vec<Model>, DbErr> {
    due(moment, now)
        .order_by_asc(moment)
        .limit(BATCH as u64)
        .lock_with_behavior(LockType::Update, LockBehavior::SkipLocked)
        .all(&**tx)
        .await
}

impl State {
    /// The state at a given time. A pending invitation past its end has expired, even if its row still says
    /// `pending`.
    pub(crate) fn at(self, now: Time, expires_at: Time) -> Self {
        if self == Self::Pending && expires_at <= now { Self::Expired } else { self }
    }

    /// The state's name in events and callbacks.
    pub(crate) fn as_str(self) -> &'static str {
        match self {
            Self::Pending => "pending",
            Self::Accepted => "accepted",
            Self::Declined => "declined",
            Self::Revoked => "revoked",
            Self::Expired => "expired",
        }
    }
}

impl From<InviterKind> for GrantorKind {
    fn from(grantor_kind: InviterKind) -> Self {
        match grantor_kind {
            InviterKind::Person => Self::Person,
            InviterKind::ServiceAccount => Self::ServiceAccount,
        }
    }
}

impl From<GrantorKind> for InviterKind {
    fn from(grantor_kind: GrantorKind) -> Self {
        match grantor_kind {
            GrantorKind::Person | GrantorKind::Application(_) => Self::Person,
            GrantorKind::ServiceAccount | GrantorKind::BackOffice | GrantorKind::Provisioning => {
                Self::ServiceAccount
            }
        }
    }
}
