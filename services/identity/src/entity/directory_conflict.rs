use api::identity::v1::DirectoryConflictKind as Kind;
use db::{Database, Transaction};
use kernel::{Clock, Duration, Time};
use sea_orm::{
    ExprTrait as _, IntoActiveModel as _, QueryOrder as _, QuerySelect as _, QueryTrait as _,
    entity::prelude::*, sea_query::OnConflict,
};

use crate::{
    domain::{
        account_matching::{Doubt, Identifier},
        identifiers::Identifiers,
    },
    entity::{
        directory, directory_binding, domain_claim,
        scim_user::{
            contests, exact_hash, given_up_addresses::is_address_given_up, main_addresses,
        },
        user::{self, Cause, Status},
    },
};

/// Retention of a conflict about an account, after the directory's or the person's last attempt.
pub(crate) const CONFLICT_RETENTION: Duration = Duration::days(90);
/// Open conflicts about one account. Older ones give way.
const MAX_CONFLICTS: u64 = 10;

/// A person of a directory who may or may not own an account. `DirectoryConflict` in the proto describes the fields.
#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "directory_conflicts")]
pub(crate) struct Model {
    #[sea_orm(primary_key, auto_increment = false)]
    pub id: Uuid,
    pub directory_id: Uuid,
    pub account_id: Uuid,
    /// See [`Claimant::hash`].
    pub claimant_hash: Vec<u8>,
    /// The number of a `DirectoryConflictKind`.
    pub kind: i32,
    pub is_sso: bool,
    pub claimant_name: String,
    pub claimant_email: String,
    pub claimant_id: String,
    pub is_claimant_active: bool,
    /// The account's address at the last attempt.
    pub account_email: String,
    pub own_account_id: Option<Uuid>,
    /// The decision, which the claimant's next attempt follows. `None` while the conflict is open.
    pub is_same_person: Option<bool>,
    pub attempted_at: DateTimeUtc,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

/// A person as their directory describes them.
#[derive(Clone)]
pub(crate) struct Claimant {
    pub directory: Uuid,
    /// The subject, or the `externalId`.
    pub id: String,
    /// The SCIM `userName`. `None` for an SSO sign-in.
    pub user_name: Option<String>,
    pub name: String,
    pub email: String,
    /// False if SCIM has deactivated the person.
    pub is_active: bool,
}

impl Claimant {
    pub(crate) fn of_record(directory: Uuid, domains: &[String], record: &scim::User) -> Self {
        Self {
            directory,
            id: record.external_id.clone().unwrap_or_default(),
            user_name: Some(record.user_name.clone()),
            name: record.name().unwrap_or_else(|| record.user_name.clone()),
            email: main_addresses(record, domains).into_iter().next().unwrap_or_default(),
            is_active: record.active,
        }
    }

    pub(crate) fn of_sign_in(directory: Uuid, subject: &str, name: &str, email: &str) -> Self {
        Self {
            directory,
            id: subject.to_owned(),
            user_name: None,
            name: name.to_owned(),
            email: email.to_owned(),
            is_active: true,
        }
    }

    /// Returns the hash by which the next attempt of the same person is recognised.
    pub(crate) fn hash(&self) -> Vec<u8> {
        hash(&self.id, self.user_name.as_deref())
    }

    /// Returns a new conflict. `own` is another account that is the person's.
    pub(crate) fn conflict(
        &self,
        clock: &Clock,
        doubt: Doubt,
        account: &user::Model,
        own: Option<Uuid>,
    ) -> Model {
        let kind = match doubt {
            Doubt::Successor => Kind::Successor,
            Doubt::FormerAddress => Kind::FormerAddress,
            Doubt::Renamed => Kind::Renamed,
            Doubt::Alias => Kind::Alias,
            Doubt::Unverified => Kind::Unverified,
            Doubt::Disputed => Kind::Disputed,
            Doubt::Twins => Kind::Twins,
            Doubt::Duplicate => Kind::Duplicate,
        };
        Model {
            id: clock.new_id(),
            directory_id: self.directory,
            account_id: account.id,
            claimant_hash: self.hash(),
            kind: kind.into(),
            is_sso: self.user_name.is_none(),
            claimant_name: self.name.clone(),
            claimant_email: self.email.clone(),
            claimant_id: self.id.clone(),
            is_claimant_active: self.is_active,
            account_email: account.email.clone(),
            own_account_id: own,
            is_same_person: None,
            attempted_at: clock.now(),
        }
    }
}

/// See [`Claimant::hash`].
pub(crate) fn hash(id: &str, user_name: Option<&str>) -> Vec<u8> {
    match user_name {
        Some(name) => exact_hash(&format!("scim {} {id} {}", id.len(), name.to_lowercase())),
        None => exact_hash(&format!("sso {id}")),
    }
}

impl Model {
    /// Returns the conflict about a SCIM `DELETE` that was not applied to the account of `record`.
    pub(crate) fn late_delete(
        clock: &Clock,
        directory: Uuid,
        account: &user::Model,
        record: &scim::User,
    ) -> Self {
        Self {
            id: clock.new_id(),
            directory_id: directory,
            account_id: account.id,
            // No person has this hash, so account matching neither reads nor settles the conflict.
            claimant_hash: exact_hash("late delete"),
            kind: Kind::LateDelete.into(),
            is_sso: false,
            claimant_name: record.name().unwrap_or_else(|| record.user_name.clone()),
            claimant_email: account.email.clone(),
            claimant_id: record.external_id.clone().unwrap_or_default(),
            is_claimant_active: false,
            account_email: account.email.clone(),
            own_account_id: None,
            is_same_person: None,
            attempted_at: clock.now(),
        }
    }

    pub(crate) fn kind(&self) -> Kind {
        Kind::try_from(self.kind).unwrap_or_default()
    }

    /// Returns false if the conflict is decided, or its cause has gone with a change of the account.
    pub(crate) async fn is_open(
        &self,
        connection: &db::Connection,
        account: &user::Model,
    ) -> Result<bool, DbErr> {
        let has_cause = match self.kind() {
            Kind::Successor => {
                account.status == Status::Suspended
                    || account.was_known_otherwise(Some(self.directory_id), &self.claimant_name)
                    || self.is_other_than(&self.read_identifiers(connection, account).await?)
            }
            Kind::FormerAddress => {
                account.has_cause(Cause::Directory)
                    || is_address_given_up(connection, account).await?
            }
            Kind::Renamed => {
                let subject = self.read_identifiers(connection, account).await?.subject;
                subject.is_none_or(|subject| subject.is_outdated)
            }
            Kind::Unverified => account.is_email_unverified,
            Kind::Disputed => account.is_disputed(),
            Kind::LateDelete => {
                account.provisioned_by == Some(self.directory_id)
                    && !account.has_cause(Cause::Directory)
            }
            _ => true,
        };
        let is_freed = account.email != self.account_email && self.kind() != Kind::LateDelete;
        Ok(has_cause
            && self.is_same_person.is_none()
            && !is_freed
            && !self.has_changed_hands(connection, account).await?)
    }

    /// Reads the identifiers that the account has at the conflict's directory.
    pub(crate) async fn read_identifiers(
        &self,
        connection: &db::Connection,
        account: &user::Model,
    ) -> Result<Identifiers, DbErr> {
        match directory::by_id(self.directory_id).one(connection).await? {
            Some(directory) => {
                directory_binding::read_identifiers(connection, &directory, account).await
            }
            None => Ok(Identifiers::default()),
        }
    }

    /// Returns true if these identifiers are known not to be the person's.
    pub(crate) fn is_other_than(&self, known: &Identifiers) -> bool {
        let compare = if self.is_sso {
            Identifiers::compare_subject
        } else {
            Identifiers::compare_external_id
        };
        compare(known, &self.claimant_id) == Identifier::Other
    }

    /// Returns true if the account is another directory's by now, so that no decision here may move or suspend it.
    async fn has_changed_hands(
        &self,
        connection: &db::Connection,
        account: &user::Model,
    ) -> Result<bool, DbErr> {
        // A leaver's record still holds its `userName`, and a late delete still ends group roles.
        let has_left = account.is_leaver() || self.kind() == Kind::LateDelete;
        if has_left && account.provisioned_by == Some(self.directory_id) {
            return Ok(false);
        }
        let last = domain_claim::last_directory(connection, account).await?;
        Ok(last.is_some_and(|last| last != self.directory_id))
    }

    /// Returns true if the person is inactive and the account is no leaver's. The account then keeps the address.
    pub(crate) fn is_predecessor(&self, account: &user::Model) -> bool {
        self.kind() == Kind::Successor && !self.is_claimant_active && !account.is_leaver()
    }
}

/// Selects the conflicts of a person, and the decisions about them.
pub(crate) fn of(directory: Uuid, claimant_hash: Vec<u8>) -> Select<Entity> {
    Entity::find()
        .filter(Column::DirectoryId.eq(directory))
        .filter(Column::ClaimantHash.eq(claimant_hash))
}

/// Returns the undecided conflicts in which SCIM has last sent the user of the account `own` as active.
pub(crate) async fn of_active_user(
    tx: &Transaction,
    directory: Uuid,
    own: Uuid,
) -> Result<Vec<Model>, DbErr> {
    let mut conflicts = Entity::find().filter(Column::OwnAccountId.eq(own)).all(&**tx).await?;
    conflicts.retain(|conflict| conflict.directory_id == directory && !conflict.is_sso);
    conflicts.retain(|conflict| conflict.is_claimant_active && conflict.is_same_person.is_none());
    Ok(conflicts)
}

/// Stores a conflict, or a further attempt in it. A conflict that returns after its decision is open again.
pub(crate) async fn store(tx: &Transaction, row: Model) -> Result<(), DbErr> {
    // A decision, too, locks the account before its conflict.
    contests::begin(tx, &row).await?;
    let is_open = Column::AccountId.eq(row.account_id).and(Column::IsSamePerson.is_null());
    let mut again =
        OnConflict::columns([Column::DirectoryId, Column::ClaimantHash, Column::AccountId]);
    again.update_columns([
        Column::Kind,
        Column::ClaimantName,
        Column::ClaimantEmail,
        Column::ClaimantId,
        Column::IsClaimantActive,
        Column::AccountEmail,
        Column::OwnAccountId,
        Column::IsSamePerson,
        Column::AttemptedAt,
    ]);
    Entity::insert(row.into_active_model())
        .on_conflict(again)
        .exec_without_returning(&**tx)
        .await?;
    let newest = Entity::find().select_only().column(Column::Id).filter(is_open.clone());
    let newest = newest.order_by_desc(Column::AttemptedAt).limit(MAX_CONFLICTS);
    let older =
        is_open.and(is_about_matching()).and(Column::Id.not_in_subquery(newest.into_query()));
    Entity::delete_many().filter(older).exec(&**tx).await.map(drop)
}

/// Returns true if the platform owner has said that an account is the person's, and false for the opposite.
pub(crate) fn decision(of_person: &[Model], account: Uuid) -> Option<bool> {
    of_person.iter().find(|conflict| conflict.account_id == account)?.is_same_person
}

/// Deletes and returns the conflicts of a person who has got their account, except the one about `except`.
///
/// The decision that an account is somebody else's stays.
pub(crate) async fn settle(
    tx: &Transaction,
    directory: Uuid,
    claimant_hash: Vec<u8>,
    except: Option<Uuid>,
) -> Result<Vec<Model>, DbErr> {
    let settled = Entity::delete_many()
        .filter(Column::DirectoryId.eq(directory))
        .filter(Column::ClaimantHash.eq(claimant_hash))
        .filter(Column::AccountId.ne(except.unwrap_or_default()))
        .filter(is_temporary())
        .exec_with_returning(&**tx)
        .await?;
    contests::withdraw(tx, &settled).await.map(|()| settled)
}

/// Deletes the open SCIM conflicts that the person of `own` has met under another `userName` or `externalId`.
pub(crate) async fn settle_earlier(
    tx: &Transaction,
    own: Uuid,
    present: &Claimant,
) -> Result<(), DbErr> {
    let earlier = Column::OwnAccountId.eq(own).and(Column::ClaimantHash.ne(present.hash()));
    delete_open(tx, earlier.and(Column::DirectoryId.eq(present.directory))).await
}

/// Deletes the SCIM conflicts about a leaver who has returned. Otherwise the next deactivation would revive them.
pub(crate) async fn settle_returned(tx: &Transaction, account: Uuid) -> Result<(), DbErr> {
    let kinds = [Kind::Successor, Kind::LateDelete].map(i32::from);
    let about = Column::AccountId.eq(account).and(Column::Kind.is_in(kinds));
    delete_open(tx, about).await
}

async fn delete_open(tx: &Transaction, property: Expr) -> Result<(), DbErr> {
    let is_open = Column::IsSso.eq(false).and(Column::IsSamePerson.is_null());
    let delete = Entity::delete_many().filter(property.and(is_open));
    contests::withdraw(tx, &delete.exec_with_returning(&**tx).await?).await
}

/// Deletes the conflicts that nobody has met for a long time, and those whose cause has gone.
pub(crate) async fn prune(database: &Database, now: Time) -> Result<(), DbErr> {
    let old = Entity::find().filter(Column::AttemptedAt.lt(now - CONFLICT_RETENTION));
    db::prune(database, old.filter(is_temporary()).filter(is_about_matching())).await?;
    prune_stale(database).await
}

/// Deletes the undecided conflicts whose cause has gone, so that lists need not step over them.
async fn prune_stale(database: &Database) -> Result<(), DbErr> {
    let undecided = Entity::find().filter(Column::IsSamePerson.is_null()).order_by_asc(Column::Id);
    let mut after = Uuid::nil();
    loop {
        let batch = undecided.clone().filter(Column::Id.gt(after)).limit(100);
        let rows = batch.all(database.read()).await?;
        let Some(last) = rows.last() else { return Ok(()) };
        after = last.id;
        let accounts = user::Column::Id.is_in(rows.iter().map(|it| it.account_id));
        let accounts = user::Entity::find().filter(accounts).all(database.read()).await?;
        for row in rows {
            if let Some(account) = accounts.iter().find(|it| it.id == row.account_id)
                && !row.is_open(database.read(), account).await?
            {
                // A decision or a further attempt may have come since.
                let is_unchanged =
                    Column::IsSamePerson.is_null().and(Column::AttemptedAt.eq(row.attempted_at));
                let delete = Entity::delete_many().filter(Column::Id.eq(row.id).and(is_unchanged));
                delete.exec(database.write()).await?;
            }
        }
    }
}

/// Leaves out late deletes. They lock nobody out, and no further attempt would list them again.
pub(crate) fn is_about_matching() -> Expr {
    Column::Kind.ne(i32::from(Kind::LateDelete))
}

fn is_temporary() -> Expr {
    Column::IsSamePerson.is_null().or(Column::IsSamePerson.eq(true))
}
