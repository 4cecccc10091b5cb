use api::identity::v1::Directory;
use db::{Database, Transaction};
use kernel::{EmailAddress, Time};
use sea_orm::{
    Condition, QueryOrder, QuerySelect, QueryTrait, entity::prelude::*, sea_query::LockType,
};

use crate::{
    domain::issuer::{IssuerKind, is_okta},
    entity::directory_domain,
};

/// A provider of OpenID Connect or SAML at which people sign in. `Directory` in the proto describes the fields.
#[derive(Clone, Debug, Default, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "directories")]
pub(crate) struct Model {
    #[sea_orm(primary_key, auto_increment = false)]
    pub id: Uuid,
    pub version: i32,
    pub display_name: String,
    /// Read it with [`Model::issuer`]. A directory that has no issuer here has its own identifier instead.
    #[sea_orm(column_name = "issuer")]
    pub unique_issuer: String,
    /// The issuer of a root's own directory, which others may have too.
    pub shared_issuer: String,
    /// The root that manages the directory itself. `None` for one of the platform.
    pub root_id: Option<Uuid>,
    pub is_off: bool,
    /// The directory that has replaced this deleted one.
    pub successor_id: Option<Uuid>,
    pub client_id: String,
    /// The encrypted client secret.
    pub client_secret: Vec<u8>,
    pub trusts_mfa: bool,
    pub ldap_url: String,
    pub ldap_bind_name: String,
    /// The encrypted password for the LDAP server. Empty if the directory has no search.
    pub ldap_password: Vec<u8>,
    pub ldap_base: String,
    pub ldap_filter: String,
    pub authorities: String,
    /// The identifiers of the organisations that may search, separated by spaces.
    pub search_organisations: String,
    /// True if the last token had the claim that vouches for an address. `None` before the first sign-in.
    pub has_address_claim: Option<bool>,
    /// True if the last token had `amr`. `None` before the first sign-in.
    pub has_amr_claim: Option<bool>,
    /// The reason why a trial sign-in failed, until a valid token arrives. Visitors cannot cause it.
    pub trial_failure: String,
    pub last_failure: String,
    pub last_failure_at: Option<DateTimeUtc>,
    pub created_at: DateTimeUtc,
    /// The domains of a draft, separated by spaces. Empty for an active directory.
    pub draft_domains: String,
    pub has_passed_trial: bool,
    /// The version whose words are in `directory_words`.
    pub indexed_version: i32,
    /// The expiry date as `YYYY-MM-DD`, which sorts by time, or an empty text. With SAML, that of uploaded certificates.
    pub client_secret_expires_on: String,
    pub is_secret_refused: bool,
    pub scope: String,
    pub uses_form_post: bool,
    /// The last account that was checked since a domain was removed. `None` once all of its people are signed out.
    pub sign_out_after_id: Option<Uuid>,
    /// Read it with [`Model::requires_equal_ids`].
    pub requires_equal_ids: Option<bool>,
    /// False for a directory from 0.6.0 or earlier, at which people may sign in under their address.
    pub refuses_address_subjects: bool,
    /// True from the deletion until the clean-up removes the row. Meanwhile it is a draft that nobody can see.
    pub is_deleted: bool,
    /// Set while the clean-up after a deletion is not finished.
    pub clean_up_after: Option<Uuid>,
    pub is_saml: bool,
    pub saml_metadata_url: String,
    pub saml_metadata: String,
    pub saml_subject_attribute: String,
    /// From the provider's metadata. Empty until a draft has that.
    pub saml_sign_in_url: String,
    /// From the provider's metadata: certificates in Base64, separated by spaces.
    pub saml_certificates: String,
    pub saml_metadata_failure: String,
    /// The last attempt to read `saml_metadata_url`. `None` without such a URL.
    pub saml_read_at: Option<DateTimeUtc>,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

impl Model {
    pub(crate) fn is_draft(&self) -> bool {
        !self.draft_domains.is_empty()
    }

    /// Returns the issuer. It is empty for a draft whose provider is not known yet.
    pub(crate) fn issuer(&self) -> &str {
        let is_shared = Uuid::try_parse(&self.unique_issuer) == Ok(self.id);
        if is_shared { &self.shared_issuer } else { &self.unique_issuer }
    }

    pub(crate) fn set_issuer(&mut self, issuer: String) {
        if self.root_id.is_some() || issuer.is_empty() {
            self.unique_issuer = self.id.to_string();
            self.shared_issuer = issuer;
        } else {
            self.unique_issuer = issuer;
        }
    }

    /// Returns true if two different stable identifiers in SSO and SCIM mean two people.
    pub(crate) fn requires_equal_ids(&self) -> bool {
        let known_subjects = [Directory::ENTRA_SUBJECT, Directory::OKTA_SUBJECT];
        self.requires_equal_ids.unwrap_or_else(|| match self.is_saml {
            true => known_subjects.contains(&self.saml_subject_attribute.as_str()),
            false => {
                IssuerKind::of(self.issuer()) == Ok(IssuerKind::Entra) || is_okta(self.issuer())
            }
        })
    }

    /// Returns true for a SAML draft whose provider is not known yet.
    pub(crate) fn lacks_metadata(&self) -> bool {
        self.is_saml && self.saml_sign_in_url.is_empty()
    }

    /// Returns the domains, also of a draft.
    pub(crate) async fn domains(&self, connection: &db::Connection) -> Result<Vec<String>, DbErr> {
        match self.is_draft() {
            true => Ok(self.draft_domains.split(' ').map(str::to_owned).collect()),
            false => directory_domain::of(connection, self.id).await,
        }
    }
}

/// Selects a directory, unless it is deleted.
pub(crate) fn by_id(id: Uuid) -> Select<Entity> {
    Entity::find_by_id(id).filter(Column::IsDeleted.eq(false))
}

/// Selects the directories that are no drafts.
pub(crate) fn active() -> Select<Entity> {
    Entity::find().filter(Column::DraftDomains.eq("")).order_by_asc(Column::Id)
}

/// Selects the platform's active directories. A root's own are that root's to watch, so they alert no operator.
pub(crate) fn watched() -> Select<Entity> {
    active().filter(is_watched())
}

/// Returns the condition of [`watched`].
pub(crate) fn is_watched() -> Condition {
    let is_active = Condition::all().add(Column::DraftDomains.eq(""));
    is_active.add(Column::RootId.is_null()).add(Column::IsOff.eq(false))
}

/// Selects the directories and drafts that a root manages itself.
pub(crate) fn of_root(root: Uuid) -> Select<Entity> {
    Entity::find().filter(Column::RootId.eq(root)).filter(Column::IsDeleted.eq(false))
}

/// Selects the identifiers of all directories that a root manages itself.
pub(crate) fn of_roots() -> Select<Entity> {
    Entity::find().select_only().column(Column::Id).filter(Column::RootId.is_not_null())
}

/// Returns the directory that has a domain, and the root that manages it.
pub(crate) async fn owner_of_domain(
    connection: &db::Connection,
    domain: &str,
) -> Result<Option<(Uuid, Option<Uuid>)>, DbErr> {
    let owner = with_domain(domain).select_only().columns([Column::Id, Column::RootId]);
    owner.into_tuple().one(connection).await
}

/// Returns true if a domain has a directory that staff have not switched off.
pub(crate) async fn is_on_at(connection: &db::Connection, domain: &str) -> Result<bool, DbErr> {
    with_domain(domain).filter(Column::IsOff.eq(false)).exists(connection).await
}

/// Notes that a trial sign-in has passed, unless the draft has changed since it was read.
pub(crate) async fn pass_trial(database: &Database, draft: &Model) -> Result<(), DbErr> {
    let update = Entity::update_many().col_expr(Column::HasPassedTrial, Expr::value(true));
    let update = update.filter(Column::Id.eq(draft.id)).filter(Column::Version.eq(draft.version));
    update.exec(database.write()).await.map(drop)
}

/// Marks the drafts as active that 0.3.0 has given domains after a rollback. People sign in at them already.
pub(crate) async fn end_drafts_in_use(database: &Database) -> Result<(), DbErr> {
    let in_use = directory_domain::Entity::find()
        .select_only()
        .column(directory_domain::Column::DirectoryId);
    let update = Entity::update_many()
        .col_expr(Column::DraftDomains, Expr::value(""))
        .filter(Column::DraftDomains.ne(""))
        .filter(Column::Id.in_subquery(in_use.into_query()));
    update.exec(database.write()).await.map(drop)
}

/// Returns all directories, in the order of their creation.
#[cfg(test)]
pub(crate) async fn all(connection: &db::Connection) -> Result<Vec<Model>, DbErr> {
    Entity::find().order_by_asc(Column::Id).all(connection).await
}

/// Returns the directory that has the domain of an address.
pub(crate) async fn of_address(
    connection: &db::Connection,
    email: &EmailAddress,
) -> Result<Option<Model>, DbErr> {
    with_domain(email.domain()).one(connection).await
}

fn with_domain(domain: &str) -> Select<Entity> {
    let owner = directory_domain::Entity::find_by_id(domain)
        .select_only()
        .column(directory_domain::Column::DirectoryId);
    Entity::find().filter(Column::Id.in_subquery(owner.into_query()))
}

/// Returns a directory, and locks it. Until the end of the transaction, no account is linked to it.
pub(crate) async fn lock(tx: &Transaction, id: Uuid) -> Result<Option<Model>, DbErr> {
    by_id(id).lock(LockType::Update).one(&**tx).await
}

/// Stores the reason of a failed sign-in, for the operator.
pub(crate) async fn set_failure(
    database: &Database,
    id: Uuid,
    reason: &str,
    now: Time,
) -> Result<(), DbErr> {
    let update = Entity::update_many()
        .col_expr(Column::LastFailure, Expr::value(reason))
        .col_expr(Column::LastFailureAt, Expr::value(now));
    update.filter(Column::Id.eq(id)).exec(database.write()).await.map(drop)
}

pub(crate) async fn set_trial_failure(
    database: &Database,
    id: Uuid,
    reason: &str,
) -> Result<(), DbErr> {
    let update = Entity::update_many().col_expr(Column::TrialFailure, Expr::value(reason));
    update.filter(Column::Id.eq(id)).exec(database.write()).await.map(drop)
}

/// Stores which claims a valid token had, if that is news.
pub(crate) async fn record_token(
    database: &Database,
    row: &Model,
    has_address_claim: bool,
    has_amr_claim: bool,
) -> Result<(), DbErr> {
    if row.has_address_claim == Some(has_address_claim)
        && row.has_amr_claim == Some(has_amr_claim)
        && row.trial_failure.is_empty()
    {
        return Ok(());
    }
    let update = Entity::update_many()
        .col_expr(Column::HasAddressClaim, Expr::value(has_address_claim))
        .col_expr(Column::HasAmrClaim, Expr::value(has_amr_claim))
        .col_expr(Column::TrialFailure, Expr::value(""));
    update.filter(Column::Id.eq(row.id)).exec(database.write()).await.map(drop)
}
