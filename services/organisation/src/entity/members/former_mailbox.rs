use std::collections::BTreeSet;

use kernel::{SealKey, Sealed, fold};
use sea_orm::{Condition, IntoActiveModel as _, QuerySelect as _, entity::prelude::*};

use crate::entity::{organisation, person};

/// A mailbox that an account has given up, has joined with, or has had an invitation revoked at. Join links look for it.
///
/// A mailbox is an address without its `+` part. The row lasts as long as an organisation that has known the account.
#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "former_mailboxes")]
pub(crate) struct Model {
    /// The keyed hash of the mailbox.
    #[sea_orm(primary_key, auto_increment = false)]
    pub hash: Vec<u8>,
    #[sea_orm(primary_key, auto_increment = false)]
    pub subject_id: Uuid,
    #[sea_orm(primary_key, auto_increment = false)]
    pub organisation_id: Uuid,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

/// Stores that an account has had an address, for those of the organisations that still exist.
pub(crate) async fn remember(
    tx: &db::Connection,
    key: &SealKey,
    email: &str,
    subject_id: Uuid,
    organisations: impl IntoIterator<Item = Uuid>,
) -> Result<(), DbErr> {
    let Some(mailbox) = Mailbox::of(email) else { return Ok(()) };
    let hash = mailbox.hash(key);
    let id = organisation::Column::Id;
    let existing = db::by_keys::<organisation::Entity, _>(tx, &[id], organisations);
    let existing: Vec<Uuid> = existing.select_only().column(id).into_tuple().all(tx).await?;
    let row = |organisation_id| Model { hash: hash.clone(), subject_id, organisation_id };
    let rows = existing.into_iter().map(|id| row(id).into_active_model());
    db::insert_all(tx, rows.collect()).await.map(drop)
}

/// Returns the known accounts that have the mailbox of an address, or have had it.
pub(crate) async fn find_accounts(
    connection: &db::Connection,
    key: &SealKey,
    email: &str,
) -> Result<BTreeSet<Uuid>, DbErr> {
    let Some(mailbox) = Mailbox::of(email) else { return Ok(BTreeSet::new()) };
    let Mailbox { name, domain } = mailbox;
    let may_have_it = Condition::any()
        .add(person::Column::Email.eq(format!("{name}@{domain}")))
        .add(db::begins(person::Column::SearchEmail, &fold(&format!("{name}+"))));
    let mut present = person::Entity::find().filter(may_have_it).all(connection).await?;
    present.retain(|person| Mailbox::of(&person.email) == Some(mailbox));

    let former = Entity::find().filter(Column::Hash.eq(mailbox.hash(key)));
    let former = former.all(connection).await?.into_iter().map(|row| row.subject_id);
    Ok(present.iter().map(|person| person.user_id).chain(former).collect())
}

#[derive(Clone, Copy, PartialEq, Eq)]
struct Mailbox<'a> {
    name: &'a str,
    domain: &'a str,
}

impl<'a> Mailbox<'a> {
    /// Returns the mailbox of a normalised address. `None` for an erased, empty one.
    fn of(email: &'a str) -> Option<Self> {
        let (local, domain) = email.rsplit_once('@')?;
        let name = local.split('+').next().filter(|name| !name.is_empty()).unwrap_or(local);
        Some(Self { name, domain })
    }

    fn hash(self, key: &SealKey) -> Vec<u8> {
        // The key hashes only identifiers, so the mailbox becomes one first.
        let digest = kernel::sha256(format!("{}@{}", self.name, self.domain).as_bytes());
        let id = Uuid::from_bytes(std::array::from_fn(|index| digest[index]));
        key.secret(Sealed { id, generation: 1 }).to_vec()
    }
}
