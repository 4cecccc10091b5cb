use db::Words;
use kernel::{MailDomain, SearchTerm, Uuid, address_term, fold, search_terms, words};
use sea_orm::{
    ActiveValue::{self, NotSet, Set},
    QueryTrait as _,
    entity::prelude::*,
    sea_query::{OnConflict, SelectStatement},
};

use crate::entity::invitation;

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
    /// True if an earlier release has written the word.
    pub is_stale: bool,
}

#[derive(Copy, Clone, Debug, EnumIter, DeriveRelation)]
pub(crate) enum Relation {}

impl ActiveModelBehavior for ActiveModel {}

/// The table, for reading. Only this module can write it, because its rows have an organisation.
pub(crate) const WORDS: Words = Words { table: "invitation_words", owner: "invitation_id" };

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
    insert_rows(tx, invitations, Set(false)).await
}

/// Adds words to the table of format 1, which lacks `is_stale`.
pub(crate) async fn insert_in_format_1(
    tx: &db::Connection,
    invitations: &[&invitation::Model],
) -> Result<(), DbErr> {
    insert_rows(tx, invitations, NotSet).await
}

async fn insert_rows(
    tx: &db::Connection,
    invitations: &[&invitation::Model],
    is_stale: ActiveValue<bool>,
) -> Result<(), DbErr> {
    let mut rows = Vec::new();
    // An erased invitation has no address, and no words.
    for invitation in invitations.iter().filter(|it| !it.email.is_empty()) {
        let invitation::Model { id, organisation_id, email, display_name, .. } = invitation;
        let name = if display_name.is_empty() { address_words(email) } else { words(display_name) };
        rows.extend(name.into_iter().chain([fold(email)]).map(|word| ActiveModel {
            organisation_id: Set(*organisation_id),
            word: Set(word.into_bytes()),
            invitation_id: Set(*id),
            is_stale: is_stale.clone(),
        }));
    }
    for rows in rows.chunks(Words::PER_INSERT) {
        let known = OnConflict::new().do_nothing().to_owned();
        let insert = Entity::insert_many(rows.to_vec()).on_conflict(known).into_query();
        tx.defer(Entity.table_name(), insert).await?;
        // Together with the other inserts of a batch, the statement would have too many forms to keep prepared.
        if invitations.len() > 1 {
            tx.flush().await?;
        }
    }
    Ok(())
}

/// Returns the words of an address as people write it.
fn address_words(email: &str) -> Vec<String> {
    let (local, domain) = email.rsplit_once('@').unwrap_or((email, ""));
    let domain = MailDomain::parse(domain).map(|it| it.to_unicode()).unwrap_or_default();
    words(&format!("{local}@{domain}"))
}

/// Returns the terms of a search: a beginning of the address if the text contains `@`, or else of words of the name.
pub(crate) fn terms(query: &str) -> Vec<SearchTerm> {
    address_term(query).map_or_else(|| search_terms(query), |address| vec![address])
}

/// Selects the invitations that match a term, in organisations that meet a condition.
pub(crate) fn invitations_with(
    term: &SearchTerm,
    organisations: impl Into<Expr>,
) -> SelectStatement {
    WORDS.owners_with(term).cond_where(organisations.into()).take()
}
