//! An application gets only the attributes that it names, and only where the person has access.

use std::collections::{BTreeMap, HashMap};

use api::organisation::v1::ClientAccess;
use kernel::{Attributes, Time, parse_id};
use sea_orm::{
    ExprTrait as _, QuerySelect as _, QueryTrait as _, entity::prelude::*, sea_query::Query,
};

use crate::{
    entity::{
        membership::{self, Column},
        organisation::{self, Column as Organisation},
    },
    foundation::grants::MemberKey,
};

/// One person's access at one organisation, with the keys that the application names.
pub(super) struct Entry<'a> {
    member: MemberKey,
    keys: &'a [String],
    access: &'a mut ClientAccess,
}

/// A member's key, and the stored attributes of the member, the organisation and its root.
type Row = (Uuid, Uuid, Option<String>, String, String);

/// Returns the entries of a person's access. An application without keys has none.
pub(super) fn entries<'a>(
    user: Uuid,
    keys: &'a [String],
    access: &'a mut [ClientAccess],
) -> Vec<Entry<'a>> {
    if keys.is_empty() {
        return Vec::new();
    }
    let entry = |access: &'a mut ClientAccess| {
        let organisation = parse_id(&access.organisation_id).ok()?;
        Some(Entry { member: (user, organisation), keys, access })
    };
    access.iter_mut().filter_map(entry).collect()
}

/// Adds the attributes to the entries, with one query if there are any.
///
/// An inherited entry has attributes of a member only if the person is an active member at its own organisation.
pub(super) async fn fill(
    connection: &db::Connection,
    entries: Vec<Entry<'_>>,
    now: Time,
) -> Result<(), DbErr> {
    if entries.is_empty() {
        return Ok(());
    }
    let places = Vec::from_iter(entries.iter().map(|it| (it.member.1, it.member.0)));
    let own = || Expr::col(("keys", "column1"));
    let subject = || Expr::col(("keys", "column2"));
    let root = column_of(Organisation::RootId, own());
    let of_member = membership::Entity::find()
        .select_only()
        .column(Column::Attributes)
        .filter(Column::SubjectId.into_expr().eq(subject()))
        .filter(Column::OrganisationId.into_expr().eq(own()))
        .filter(membership::is_active(now));
    let rows = db::by_keys::<organisation::Entity, _>(connection, &[Organisation::Id], places)
        .select_only()
        .expr(subject())
        .column(Organisation::Id)
        .expr_as(Expr::from(of_member.into_query()), "member_attributes")
        .column(Organisation::Attributes)
        .expr_as(column_of(Organisation::Attributes, root), "root_attributes");
    let rows: Vec<Row> = rows.into_tuple().all(connection).await?;
    let rows: HashMap<MemberKey, Row> = rows.into_iter().map(|it| ((it.0, it.1), it)).collect();
    for Entry { member, keys, access } in entries {
        let Some((_, _, of_member, of_organisation, of_root)) = rows.get(&member) else { continue };
        let named = |stored: &str| {
            Attributes::from_stored(stored).filter(|key| keys.iter().any(|it| it == key))
        };
        access.member_attributes = named(of_member.as_deref().unwrap_or_default()).into();
        access.organisation_attributes = named(of_organisation).of_tenant().into();
        access.organisation_attributes.extend(BTreeMap::from(named(of_root).of_platform()));
    }
    Ok(())
}

/// Selects a column of the organisation with this identifier.
fn column_of(column: Organisation, id: Expr) -> Expr {
    let has_id = Organisation::Id.into_expr().eq(id);
    Query::select().column(column).from(organisation::Entity).and_where(has_id).take().into()
}
