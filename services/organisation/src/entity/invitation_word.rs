use kernel::{Uuid, fold, words};
use sea_orm::{
    ActiveValue::Set,
    QuerySelect as _, QueryTrait as _,
    entity::prelude::*,
    sea_query::{OnConflict, SelectStatement},
};

use super::invitation;

/// A folded word of an invitee's name, or the folded address, as UTF-8. A search finds it by its beginning.
///
/// The words of the address count as those of the name if there is no name.
#[derive(Clone, Debug, PartialEq, Eq, DeriveEntityModel)]
#[sea_orm(table_name = "invitation_words")]
pub(crate) struct Model {
    #[sea_orm(primary_key, auto_increment = false)]
    pub organisation_id: Uuid,
    #[sea_orm(primary_key, auto_increment = false)]
    pub word: Vec<u8>,
    #[sea_orm(primary_key, auto_increment = false)]
    pub invitation_id: Uuid,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

/// Replaces the words of invitations.
pub(crate) async fn write(
    tx: &db::Connection,
    invitations: &[&invitation::Model],
) -> Result<(), DbErr> {
    let ids = invitations.iter().map(|it| it.id);
    Entity::delete_many().filter(Column::InvitationId.is_in(ids)).exec(tx).await?;
    insert(tx, invitations).await
}

/// Adds the words of new invitations.
pub(crate) async fn insert(
    tx: &db::Connection,
    invitations: &[&invitation::Model],
) -> Result<(), DbErr> {
    let mut rows = Vec::new();
    for invitation in invitations {
        let invitation::Model { id, organisation_id, email, display_name, .. } = invitation;
        let name = words(if display_name.is_empty() { email } else { display_name });
        rows.extend(name.into_iter().chain([fold(email)]).map(|word| ActiveModel {
            organisation_id: Set(*organisation_id),
            word: Set(word.into_bytes()),
            invitation_id: Set(*id),
        }));
    }
    let known = OnConflict::new().do_nothing().to_owned();
    Entity::insert_many(rows).on_conflict(known).exec_without_returning(tx).await.map(|_| ())
}

/// Returns the beginnings of words that a search looks for: a beginning of the address if the text contains
/// `@`, or else of words of the name.
pub(crate) fn beginnings(query: &str) -> Vec<String> {
    let folded = fold(query);
    if folded.contains('@') { vec![folded] } else { words(query) }
}

/// Selects the invitations that have a word with this beginning, in organisations that meet a condition.
pub(crate) fn invitations_with(beginning: &str, organisations: impl Into<Expr>) -> SelectStatement {
    Entity::find()
        .select_only()
        .column(Column::InvitationId)
        .filter(organisations.into())
        .filter(db::begins(Column::Word, beginning))
        .into_query()
}
