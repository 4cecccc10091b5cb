use api::identity::v1::DirectoryConflictKind as Kind;
use db::{Connection, Database, Transaction};
use kernel::{Clock, Duration, Time};
use sea_orm::{
    ExprTrait as _, IntoActiveModel as _, QueryOrder as _, QuerySelect as _, QueryTrait as _,
    entity::prelude::*, sea_query::OnConflict,
};

use crate::entity::{
    domain_claim,
    scim_user::exact_hash,
    user::{self, Status},
};

mod claimant;
pub(crate) mod vouches;

pub(crate) use claimant::Claimant;

/// Retention of a conflict about an account, after the directory's or the person's last attempt.
pub(crate) const CONFLICT_RETENTION: Duration = Duration::days(90);
/// Open conflicts about one account. Older ones give way.
const MAX_CONFLICTS: u64 = 10;
/// The stored kind with which releases up to 0.6.0 ask about a further address of a person.
const ALIAS: i32 = 4;

/// A question about an account, or one of the [`vouches`]. `DirectoryConflict` in the proto describes the fields.
#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "directory_conflicts")]
pub(crate) struct Model {
    #[sea_orm(primary_key, auto_increment = false)]
    pub id: Uuid,
    pub directory_id: Uuid,
    pub account_id: Uuid,
    /// See [`Claimant::hash`].
    pub claimant_hash: Vec<u8>,
    /// Read it with [`Model::kind`].
    pub kind: i32,
    pub is_sso: bool,
    pub claimant_name: String,
    pub claimant_email: String,
    pub claimant_id: String,
    pub is_claimant_active: bool,
    /// The account's address at the last attempt.
    pub account_email: String,
    /// The claimant's own account, or the stand-in of their waiting SCIM user.
    pub own_account_id: Option<Uuid>,
    /// `None` for a conflict, and true for a vouch.
    pub is_same_person: Option<bool>,
    pub attempted_at: DateTimeUtc,
    /// True for a vouch by the directory's root, and not by staff.
    pub is_by_customer: bool,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

impl Model {
    /// Returns the conflict in which a person wants an account.
    pub(crate) fn new(
        clock: &Clock,
        claimant: &Claimant,
        account: &user::Model,
        own_account_id: Option<Uuid>,
    ) -> Self {
        Self {
            id: clock.new_id(),
            directory_id: claimant.directory,
            account_id: account.id,
            claimant_hash: claimant.hash(),
            kind: Kind::Successor.into(),
            is_sso: claimant.is_sso(),
            claimant_name: claimant.name.clone(),
            claimant_email: claimant.email.clone(),
            claimant_id: claimant.id.clone(),
            is_claimant_active: claimant.is_active,
            account_email: account.email.clone(),
            own_account_id,
            is_same_person: None,
            attempted_at: clock.now(),
            is_by_customer: false,
        }
    }

    /// Returns the conflict that asks whether the holder of an account has left.
    pub(crate) fn of_leaver(
        clock: &Clock,
        kind: Kind,
        claimant: &Claimant,
        account: &user::Model,
    ) -> Self {
        Self {
            // No person has this hash, so no binding settles the conflict.
            claimant_hash: exact_hash(kind.as_str_name()),
            kind: kind.into(),
            is_claimant_active: claimant.is_sso(),
            ..Self::new(clock, claimant, account, None)
        }
    }

    /// Returns the kind. Releases up to 0.6.0 have stored eight kinds in which a person wants an account.
    pub(crate) fn kind(&self) -> Kind {
        Kind::try_from(self.kind).unwrap_or(Kind::Successor)
    }

    /// Returns false for a vouch, and for a conflict whose cause has gone with a change of the account.
    pub(crate) async fn is_open(
        &self,
        connection: &Connection,
        account: &user::Model,
    ) -> Result<bool, DbErr> {
        let directory = self.directory_id;
        let has_cause = match self.kind() {
            // A late delete still ends group roles, so it stays when the domain changes hands.
            Kind::LateDelete => {
                return Ok(self.is_same_person.is_none() && account.is_active_at(directory));
            }
            Kind::Deactivation if account.is_in_use() => {
                account.status == Status::Suspended && !account.is_deactivated_by(directory)
            }
            Kind::Deactivation => account.is_held,
            Kind::Successor | Kind::Unspecified => account.email == self.account_email,
        };
        let last = domain_claim::last_directory(connection, account).await?;
        Ok(has_cause
            && self.is_same_person.is_none()
            && last.is_none_or(|last| last == directory)
            && !domain_claim::is_dropped_by_root(connection, account.domain()).await?)
    }

    /// Returns true if the person does not need the account's address.
    pub(crate) fn is_predecessor(&self) -> bool {
        let has_moved_on =
            self.own_account_id.is_some() && self.claimant_email != self.account_email;
        self.kind() == Kind::Successor
            && (!self.is_claimant_active || has_moved_on || self.kind == ALIAS)
    }
}

/// Returns true if an open conflict names an account.
pub(crate) async fn names(connection: &Connection, account: &user::Model) -> Result<bool, DbErr> {
    Ok(!open_kinds(connection, account).await?.is_empty())
}

/// Returns the kind of each open conflict about an account.
pub(crate) async fn open_kinds(
    connection: &Connection,
    account: &user::Model,
) -> Result<Vec<Kind>, DbErr> {
    let about = Entity::find().filter(Column::AccountId.eq(account.id));
    let mut kinds = Vec::new();
    for conflict in about.filter(Column::IsSamePerson.is_null()).all(connection).await? {
        if conflict.is_open(connection, account).await? {
            kinds.push(conflict.kind());
        }
    }
    Ok(kinds)
}

/// Returns true if a directory has reported that the holder of an account may have left, and nobody has answered.
pub(crate) async fn has_deactivation(
    connection: &Connection,
    account: Uuid,
) -> Result<bool, DbErr> {
    let asked = Entity::find().filter(Column::Kind.eq(i32::from(Kind::Deactivation)));
    Ok(asked.filter(Column::AccountId.eq(account)).one(connection).await?.is_some())
}

/// Stores a conflict, or a further attempt in it.
pub(crate) async fn store(tx: &Transaction, row: Model) -> Result<(), DbErr> {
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
        Column::IsByCustomer,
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

/// Deletes the conflicts of a person, and uses up the vouches for them. `open` takes the place of those conflicts.
pub(crate) async fn settle(
    tx: &Transaction,
    claimant: &Claimant,
    open: Option<Model>,
) -> Result<(), DbErr> {
    let stays = open.as_ref().map(|conflict| conflict.account_id).unwrap_or_default();
    Entity::delete_many()
        .filter(Column::DirectoryId.eq(claimant.directory))
        .filter(Column::ClaimantHash.is_in(vouches::hashes(claimant)))
        .filter(Column::AccountId.ne(stays))
        .exec(&**tx)
        .await?;
    match open {
        Some(conflict) => store(tx, conflict).await,
        None => Ok(()),
    }
}

/// Deletes the vouches for a deactivated account, and the questions whether its holder has left.
pub(crate) async fn settle_leaver(tx: &Transaction, account: Uuid) -> Result<(), DbErr> {
    let is_settled = Column::IsSamePerson.is_not_null().or(is_about_matching().not());
    let delete = Entity::delete_many().filter(Column::AccountId.eq(account).and(is_settled));
    delete.exec(&**tx).await.map(drop)
}

/// Deletes old vouches, the conflicts that nobody has met for a long time, and those whose cause has gone.
pub(crate) async fn prune(database: &Database, now: Time) -> Result<(), DbErr> {
    let old = Entity::find().filter(Column::AttemptedAt.lt(now - CONFLICT_RETENTION));
    // A SCIM user that waits makes no further attempt.
    let old = old.filter(Column::IsSso.eq(true).or(Column::OwnAccountId.is_null()));
    db::prune(database, old.filter(is_about_matching().or(Column::IsSamePerson.is_not_null())))
        .await?;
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

/// Leaves out the questions whether somebody has left. No further attempt would list them again.
pub(crate) fn is_about_matching() -> Expr {
    Column::Kind.is_not_in([Kind::LateDelete, Kind::Deactivation].map(i32::from))
}
