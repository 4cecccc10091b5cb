use kernel::{SealKey, Sealed, Time};
use sea_orm::{ExprTrait as _, QuerySelect as _, QueryTrait as _, entity::prelude::*};

use crate::entity::{application, removed_application};

/// The start of 2020 in Unix time. The seconds since then fit a generation until 2088.
const GENERATION_EPOCH: i64 = 1_577_836_800;

/// An application's last rotation to a callback secret that the operator has chosen.
///
/// It counts only while the application has this generation. So every other rotation ends both secrets.
#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "callback_rotations")]
pub(crate) struct Model {
    #[sea_orm(primary_key, auto_increment = false)]
    pub application_id: Uuid,
    pub generation: i32,
    /// As in [`CallbackSecret::chosen`], like `earlier_secret`.
    pub secret: Vec<u8>,
    pub earlier_generation: i32,
    pub earlier_secret: Vec<u8>,
    /// `None` if there was no overlap.
    pub earlier_expires_at: Option<DateTimeUtc>,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

/// A callback secret as it is stored.
pub(crate) struct CallbackSecret {
    pub seed: Sealed,
    /// The chosen secret, with the derived one as its one-time pad. Empty if the derived one signs.
    pub chosen: Vec<u8>,
}

impl CallbackSecret {
    /// Returns one signing key for each of the service's keys. The application knows the one that was newest then.
    pub(crate) fn keys(&self, key: &SealKey) -> Vec<[u8; 32]> {
        key.secrets(self.seed).map(|pad| xor(pad, &self.chosen)).collect()
    }
}

/// Returns an application's callback secret, and the earlier one during an overlap.
///
/// `first` is the secret that was chosen when the application was created.
pub(crate) async fn secrets(
    connection: &db::Connection,
    seed: Sealed,
    first: Option<&[u8]>,
    now: Time,
) -> Result<(CallbackSecret, Option<CallbackSecret>), DbErr> {
    if seed.generation == 1 {
        return Ok((CallbackSecret { seed, chosen: first.unwrap_or_default().to_vec() }, None));
    }
    let found = Entity::find_by_id(seed.id).filter(Column::Generation.eq(seed.generation));
    let Some(row) = found.one(connection).await? else {
        return Ok((CallbackSecret { seed, chosen: Vec::new() }, None));
    };
    let overlaps = row.earlier_expires_at.is_some_and(|end| end > now);
    let earlier = CallbackSecret {
        seed: Sealed { id: seed.id, generation: row.earlier_generation },
        chosen: row.earlier_secret,
    };
    Ok((CallbackSecret { seed, chosen: row.secret }, overlaps.then_some(earlier)))
}

/// Encrypts or decrypts a chosen callback secret. No client ID or generation is used twice, and so no pad.
pub(crate) fn xor(mut pad: [u8; 32], secret: &[u8]) -> [u8; 32] {
    pad.iter_mut().zip(secret).for_each(|(byte, other)| *byte ^= other);
    pad
}

/// Returns the `secret_generation` of an application after a rotation.
///
/// A restore turns a counter back, which would then repeat earlier secrets. So the generation follows the clock.
pub(crate) fn next_generation(now: Time) -> Expr {
    let column = application::Column::SecretGeneration;
    let seconds = i32::try_from(now.timestamp() - GENERATION_EPOCH).unwrap_or_default();
    Expr::case(column.lt(seconds), Expr::value(seconds)).finally(Expr::col(column).add(1)).into()
}

/// Deletes the rows of applications that get no more callbacks.
pub(crate) async fn prune(database: &db::Database) -> Result<(), DbErr> {
    let present = application::Entity::find().select_only().column(application::Column::Id);
    let removed =
        removed_application::Entity::find().select_only().column(removed_application::Column::Id);
    let unused = Entity::find()
        .filter(Column::ApplicationId.not_in_subquery(present.into_query()))
        .filter(Column::ApplicationId.not_in_subquery(removed.into_query()));
    db::prune(database, unused).await
}
