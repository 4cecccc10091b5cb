//! Which override of a template applies: by language, then application, then the nearest organisation.

use sea_orm::{
    Condition, QueryOrder as _, QuerySelect as _, QueryTrait as _, Select,
    entity::prelude::*,
    sea_query::{Expr, Query, SelectStatement, UnionType},
};

use super::{Column, Entity, Model, Override, OverrideKey, in_force};
use crate::{
    domain::{
        place::Place,
        template::{Language, Template},
    },
    entity::{rank, sender},
};

/// Returns the override that applies, if there is one.
///
/// The first language that has any override decides. Among the overrides in this language, those for the
/// application come first, and then those of the nearest organisation.
pub(crate) async fn find_applying(
    connection: &db::Connection,
    place: &Place,
    template: Template,
    languages: &[Language],
) -> Result<Option<Model>, DbErr> {
    nearest(place, template, languages).one(connection).await
}

/// Returns the override that would apply without the one that has this key.
pub(crate) async fn find_inherited(
    connection: &db::Connection,
    place: &Place,
    key: &OverrideKey,
    languages: &[Language],
) -> Result<Option<Model>, DbErr> {
    let itself = Condition::all()
        .add(Column::OrganisationId.eq(key.organisation_id))
        .add(Column::ApplicationId.eq(key.application_id))
        .add(Column::Language.eq(key.language.tag()));
    nearest(place, key.template, languages).filter(itself.not()).one(connection).await
}

fn nearest(place: &Place, template: Template, languages: &[Language]) -> Select<Entity> {
    let tags: Vec<_> = languages.iter().map(Language::tag).collect();
    in_force(place)
        .filter(Column::Template.eq(template.key()))
        .filter(Column::Language.is_in(tags.iter().copied()))
        .order_by_asc(rank(Column::Language, &tags))
        .order_by_asc(rank(Column::ApplicationId, &place.applications()))
        .order_by_asc(rank(Column::OrganisationId, place.organisations()))
        .limit(1)
}

/// Returns the override and the sender that apply to an email. One query reads both, because every email needs
/// them.
pub(crate) async fn find_applying_with_sender(
    connection: &db::Connection,
    place: &Place,
    template: Template,
    languages: &[Language],
) -> Result<(Option<Override>, Option<sender::SenderSettings>), DbErr> {
    // SQLite needs a subquery around a limit within a union.
    let wrapped = |query: SelectStatement, name: &'static str| {
        Query::select().expr(Expr::cust("*")).from_subquery(query, name).to_owned()
    };
    let template = nearest(place, template, languages)
        .select_only()
        .expr_as(Expr::value(0_i32), "kind")
        .column_as(Column::OrganisationId, "organisation_id")
        .column_as(Column::Version, "version")
        .column_as(Column::Language, "first")
        .column_as(Column::Source, "second")
        .expr_as(Expr::value(""), "third")
        .into_query();
    let sender = sender::nearest(place)
        .select_only()
        .expr_as(Expr::value(1_i32), "kind")
        .column_as(sender::Column::OrganisationId, "organisation_id")
        .column_as(sender::Column::Version, "version")
        .column_as(sender::Column::DisplayName, "first")
        .column_as(sender::Column::ReplyTo, "second")
        .column_as(sender::Column::FromAddress, "third")
        .into_query();
    let both =
        wrapped(template, "template").union(UnionType::All, wrapped(sender, "sender")).to_owned();
    let (mut found, mut settings) = (None, None);
    for row in connection.query_all(&both).await? {
        let text = |name: &str| row.try_get::<String>("", name);
        if row.try_get::<i32>("", "kind")? == 0 {
            found = Some(Override {
                organisation_id: row.try_get("", "organisation_id")?,
                version: row.try_get("", "version")?,
                language: text("first")?,
                source: text("second")?,
            });
        } else {
            settings = Some(sender::SenderSettings {
                display_name: text("first")?,
                reply_to: text("second")?,
                from_address: text("third")?,
            });
        }
    }
    Ok((found, settings))
}
