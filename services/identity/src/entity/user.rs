mod changes;
pub(crate) mod directory_binding;
mod name;
mod sso_only_accounts;

use api::identity::v1 as proto;
use db::{Transaction, Words};
use kernel::{Duration, EmailAddress, Time};
use sea_orm::{
    ExprTrait as _, QuerySelect as _,
    entity::prelude::*,
    sea_query::{Expr, LockType},
};

pub(crate) use self::changes::{changed_fields, save, update};

/// One account for one person.
#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "users")]
pub(crate) struct Model {
    #[sea_orm(primary_key, auto_increment = false)]
    pub id: Uuid,
    /// Normalised, unique.
    pub email: String,
    /// A second confirmed email address, which also gets the password reset link. May be empty.
    pub recovery_email: String,
    pub display_name: String,
    /// The parts of the name. Either may be empty.
    pub given_name: String,
    pub family_name: String,
    /// Raised with each change of the name. After a rename without that, a trigger clears the parts and sets it to 0.
    pub name_version: i64,
    pub status: Status,
    /// A PHC string. Before enrolment it is missing, or it is the hash of a password that nobody knows.
    pub password_hash: Option<String>,
    /// `None` until the person has chosen a password.
    pub password_changed_at: Option<DateTimeUtc>,
    /// Raised with each later change of `password_changed_at`. Without that, a trigger removes the linked identities.
    pub password_version: i64,
    /// The time of the first password, once the person has changed it. See [`Model::password_since`].
    pub first_password_at: Option<DateTimeUtc>,
    /// True if the person can sign in only after choosing a new password.
    pub must_change_password: bool,
    /// The language of emails about the account (BCP 47). Empty if it is not known.
    pub locale: String,
    /// The time zone of the pages. Empty if the person has not chosen one.
    pub time_zone: String,
    /// The phone number in the form of E.164. May be empty.
    pub phone: String,
    pub is_platform_owner: bool,
    pub created_at: DateTimeUtc,
    pub updated_at: DateTimeUtc,
    /// The newest invitation of a user who has not enrolled.
    pub invited_at: DateTimeUtc,
    /// The time at which Usher asked for the email that the registration has expired.
    pub expiry_mailed_at: Option<DateTimeUtc>,
    /// An earlier address whose reader wants the account back. Empty if there is no dispute
    /// ([`crate::accounts::email_changes::disputes`]).
    pub former_email: String,
    /// The time at which that address gets the account. `None` if an administrator must decide.
    pub dispute_ends_at: Option<DateTimeUtc>,
    /// The application for which the person has created their own account. `None` if they were invited.
    pub signed_up_with: Option<Uuid>,
    pub signed_up_at: Option<DateTimeUtc>,
    /// The number to which a code was sent that the person has entered. See [`Model::is_phone_confirmed`].
    pub confirmed_phone: String,
    /// The time since which the person has had a passkey or an authenticator app.
    pub first_factor_at: Option<DateTimeUtc>,
    /// The wrong codes since the last right one, from all networks.
    pub wrong_codes: i32,
    pub codes_paused_until: Option<DateTimeUtc>,
    /// The first administrator who wants to remove all factors, and the time of that request.
    pub reset_requester_id: Option<Uuid>,
    pub reset_requested_at: Option<DateTimeUtc>,
    /// The time at which all factors go. `None` until a second administrator agrees.
    pub reset_due_at: Option<DateTimeUtc>,
    /// The directory at which the person signs in.
    pub directory_id: Option<Uuid>,
    /// The person's identifier there. Read it with [`Model::subject`].
    pub directory_subject: String,
    /// The name as SSO last set it. While `display_name` equals it, the name is unedited and follows the directory.
    pub directory_name: String,
    /// False if `password_hash` is random, because the person has none or a directory has replaced it.
    pub has_password: bool,
    /// The time since which a passkey or a linked identity stands for the password. See [`Model::has_own_way_in`].
    pub passwordless_since: Option<DateTimeUtc>,
    pub last_sign_in_at: Option<DateTimeUtc>,
    /// The number of times that the lockouts were lifted. Each time resets the counts of wrong passwords.
    pub unlocks: i32,
    /// True for an imported account until a challenge has proved its mailbox. Until then it has no session.
    pub is_email_unverified: bool,
    /// The directory that has provisioned or adopted the account with SCIM.
    pub provisioned_by: Option<Uuid>,
    /// The bits of each [`Cause`]. Read them with [`Model::causes`].
    pub suspension_causes: i32,
    /// The hash of the `externalId` with which `provisioned_by` last deactivated the user.
    pub leaver_external_id_hash: Option<Vec<u8>>,
    /// The `updated_at` of the last deactivation by a directory.
    pub deactivated_at: Option<DateTimeUtc>,
    /// The `updated_at` at which a cause of suspension was last added.
    pub suspended_at: Option<DateTimeUtc>,
    /// The `suspended_at` of a deactivation that has left an unused account without direct rights.
    pub vacated_at: Option<DateTimeUtc>,
    /// True if SCIM has deactivated a user at the address of this unused account. Then nobody can take it.
    pub is_held: bool,
    /// The last SSO sign-in whose verified address was the account's.
    pub email_verified_at: Option<DateTimeUtc>,
}

/// A reason why an account is suspended. Its value is its bit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Cause {
    Administrator = 1,
    /// The directory that provisions the account has deactivated it.
    Directory = 2,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, EnumIter, DeriveActiveEnum)]
#[sea_orm(rs_type = "String", db_type = "String(StringLen::N(16))", rename_all = "snake_case")]
pub(crate) enum Status {
    Invited,
    Active,
    Suspended,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

/// The words of the users' names.
pub(crate) const WORDS: Words = Words { table: "user_words", owner: "user_id" };

impl Model {
    /// Returns true if two addresses want this account. Then nobody can sign in, or choose a new password.
    pub(crate) fn is_disputed(&self) -> bool {
        !self.former_email.is_empty()
    }

    /// Returns true if the person has entered a code that was sent to their present number.
    pub(crate) fn is_phone_confirmed(&self) -> bool {
        crate::entity::profile::is_confirmed(&self.phone, &self.confirmed_phone)
    }

    /// Returns true if the person has a passkey or an authenticator app. Then every session needs one.
    pub(crate) fn has_strong_factor(&self) -> bool {
        self.first_factor_at.is_some()
    }

    /// Returns true if the person has neither enrolled nor signed in with SSO: they were only invited or provisioned.
    pub(crate) fn is_new(&self) -> bool {
        self.status == Status::Invited
            || self.is_provisioned_for_sso() && self.password_changed_at.is_none()
    }

    /// Returns true if SCIM keeps the name and the address up to date, so that SSO must leave them alone.
    pub(crate) fn follows_scim(&self) -> bool {
        self.provisioned_by.is_some_and(|by| self.directory_id.is_none_or(|linked| linked == by))
    }

    pub(crate) fn domain(&self) -> &str {
        self.email.rsplit('@').next().unwrap_or_default()
    }

    /// Returns true if the account's address is at one of these domains.
    pub(crate) fn is_at(&self, domains: &[String]) -> bool {
        has_domain(&self.email, domains)
    }

    /// Returns the bits of the causes of the suspension: none if the account is not suspended.
    ///
    /// Releases up to 0.2.0 and imports store no cause, so theirs is an administrator. The same holds for the
    /// deactivation by a directory that no longer provisions the account, because nobody else could lift it.
    pub(crate) fn causes(&self) -> i32 {
        match self.status {
            Status::Invited | Status::Active => 0,
            Status::Suspended if self.suspension_causes == 0 || self.provisioned_by.is_none() => {
                Cause::Administrator as i32
            }
            Status::Suspended => self.suspension_causes,
        }
    }

    pub(crate) fn has_cause(&self, cause: Cause) -> bool {
        self.causes() & cause as i32 != 0
    }

    /// Returns true if a directory has deactivated the account, even one that was deleted since.
    pub(crate) fn is_leaver(&self) -> bool {
        self.status == Status::Suspended && self.suspension_causes & Cause::Directory as i32 != 0
    }

    /// Returns `updated_at` for a change. It advances even if this machine's clock is behind, because the organisation
    /// service ignores a state that is older than its copy.
    pub(crate) fn next_update(&self, now: Time) -> Time {
        std::cmp::max(now, self.updated_at + Duration::microseconds(1))
    }

    /// Returns the time since which the person has had an own way in. `None` if they have none.
    fn password_since(&self) -> Option<Time> {
        let since = self.first_password_at.or(self.password_changed_at).unwrap_or(self.created_at);
        let since = self.passwordless_since.unwrap_or(since);
        (self.has_own_way_in() && self.status != Status::Invited).then_some(since)
    }

    /// Returns the dispute about the account for the API.
    pub(crate) fn dispute(&self) -> Option<proto::EmailDispute> {
        self.is_disputed().then(|| proto::EmailDispute {
            former_email: self.former_email.clone(),
            ends_at: self.dispute_ends_at.map(api::timestamp),
        })
    }
}

/// Returns `updated_at` for an update. It never goes back, see [`Model::next_update`].
pub(crate) fn updated_at(now: Time) -> Expr {
    Expr::case(Column::UpdatedAt.gt(now), Expr::col(Column::UpdatedAt)).finally(now).into()
}

/// Returns true if a normalised address is at one of these domains.
pub(crate) fn has_domain(email: &str, domains: &[String]) -> bool {
    email.rsplit_once('@').is_some_and(|(_, domain)| domains.iter().any(|it| it == domain))
}

/// Returns a user, and locks the row until the end of the transaction, so that only one call at a time
/// changes how the person signs in.
pub(crate) async fn lock(tx: &Transaction, id: Uuid) -> Result<Option<Model>, DbErr> {
    Entity::find_by_id(id).lock(LockType::NoKeyUpdate).one(&**tx).await
}

/// Sets a new password. The user's row must be locked ([`lock`]).
pub(crate) async fn set_password(
    tx: &Transaction,
    user: &Model,
    hash: String,
    now: Time,
) -> Result<(), DbErr> {
    Entity::update_many()
        .col_expr(Column::PasswordHash, Expr::value(hash))
        .col_expr(Column::PasswordChangedAt, Expr::value(now))
        .col_expr(Column::PasswordVersion, Expr::value(user.password_version + 1))
        .col_expr(Column::FirstPasswordAt, Expr::value(user.password_since().unwrap_or(now)))
        .col_expr(Column::HasPassword, Expr::value(true))
        .col_expr(Column::PasswordlessSince, Expr::value(None::<Time>))
        .col_expr(Column::MustChangePassword, Expr::value(false))
        .col_expr(Column::UpdatedAt, updated_at(now))
        .filter(Column::Id.eq(user.id))
        .exec(&**tx)
        .await?;
    Ok(())
}

/// Selects the account that has this identity in a directory.
pub(crate) fn of_subject(directory: Uuid, subject: &str) -> Select<Entity> {
    Entity::find()
        .filter(Column::DirectoryId.eq(directory))
        .filter(Column::DirectorySubject.eq(subject))
}

/// Selects the account that has this email address.
pub(crate) fn of_email(email: &EmailAddress) -> Select<Entity> {
    Entity::find().filter(Column::Email.eq(email.as_str()))
}

/// Selects the accounts that have this address as their email address or as their recovery address.
pub(crate) fn of_any_email(email: &EmailAddress) -> Select<Entity> {
    let email = email.as_str();
    Entity::find().filter(Column::Email.eq(email).or(Column::RecoveryEmail.eq(email)))
}

impl From<Model> for proto::User {
    fn from(user: Model) -> Self {
        let status = match user.status {
            Status::Invited => proto::UserStatus::Invited,
            Status::Active => proto::UserStatus::Active,
            Status::Suspended => proto::UserStatus::Suspended,
        };
        let causes = [
            (Cause::Administrator, proto::SuspensionCause::Administrator),
            (Cause::Directory, proto::SuspensionCause::Directory),
        ];
        let causes = causes.into_iter().filter(|(cause, _)| user.has_cause(*cause));
        Self {
            suspension_causes: causes.map(|(_, cause)| cause.into()).collect(),
            provisioned_by_id: user.provisioned_by.map(|id| id.to_string()).unwrap_or_default(),
            etag: user.etag(),
            email_dispute: user.dispute(),
            password_since: user.password_since().map(api::timestamp),
            phone_confirmed: user.is_phone_confirmed(),
            last_sign_in_at: user.last_sign_in_at.map(api::timestamp),
            has_mfa: Some(user.has_strong_factor()),
            sign_up: user.signed_up_with.map(|id| proto::SignUp {
                application_id: id.to_string(),
                created_at: user.signed_up_at.map(api::timestamp),
            }),
            id: user.id.to_string(),
            directory_id: user.directory_id.map(|id| id.to_string()).unwrap_or_default(),
            has_password: Some(user.has_password && user.status != Status::Invited),
            email: user.email,
            display_name: user.display_name,
            given_name: user.given_name,
            family_name: user.family_name,
            status: status.into(),
            created_at: Some(api::timestamp(user.created_at)),
            updated_at: Some(api::timestamp(user.updated_at)),
            locale: user.locale,
            time_zone: user.time_zone,
            phone: user.phone,
            recovery_email: user.recovery_email,
            must_change_password: user.must_change_password,
            is_platform_owner: user.is_platform_owner,
            email_unverified: user.is_email_unverified,
            deactivated_at: user.deactivated_at.map(api::timestamp),
            suspended_at: user.suspended_at.map(api::timestamp),
            email_given_up: false,
            erased: false,
            replaced_by_id: String::new(),
        }
    }
}
