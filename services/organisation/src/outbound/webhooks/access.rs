//! Decides which applications get an access webhook. The events are part of the change that causes them.

use api::organisation::v1::AccessChanged;
use kernel::{Attributes, Uuid};
use sea_orm::{
    Condition, ExprTrait as _, IntoActiveModel as _, QuerySelect as _, QueryTrait as _,
    entity::prelude::*,
    sea_query::{Expr, SelectStatement, UnionType},
};
use service::{Event, current_traceparent};

use crate::{
    entity::{
        ancestor,
        application::{self, Column},
        application_access::{self, Column as Access},
        applies_below,
        organisation::{self, PLATFORM},
        removed_application,
    },
    foundation::{
        change::Change,
        facts::{self, Fact, Kind},
    },
};

/// The `type` in the body of a call.
pub(crate) const TYPE: &str = "access.changed";

/// Calls an application about one person. Their next sign-in waits for the answer.
pub(crate) async fn about_access(
    change: &Change<'_>,
    subject: Uuid,
    organisation: Uuid,
    application: &application::Model,
) -> Result<(), DbErr> {
    if application.access_url.is_empty() {
        return Ok(());
    }
    let customer = application.is_of_platform().then_some(organisation);
    let kind = Kind::AccessWebhook(application.id);
    let fact = Fact { kind, subject, organisation, at: change.service.clock.now() };
    let id = facts::write_one(change, fact).await?;
    let event = event(application.id, Some(subject), customer);
    change.publish([event.stored_as(id, current_traceparent())]).await
}

/// Calls the applications to which a member has access at an organisation. Call it before the access is deleted.
pub(crate) async fn about_member(
    change: &Change<'_>,
    subject: Uuid,
    organisation: Uuid,
) -> Result<(), DbErr> {
    let held = Access::SubjectId.eq(subject).and(Access::OrganisationId.eq(organisation));
    let mut used = applications_of(held);
    used.union(UnionType::All, inherited_with_attributes(subject, organisation));
    publish(change, Column::Id.in_subquery(used), Some(subject), Some(organisation)).await
}

/// Calls the applications that get a new member's attributes because of a role from above.
pub(crate) async fn about_new_attributes(
    change: &Change<'_>,
    subject: Uuid,
    organisation: Uuid,
) -> Result<(), DbErr> {
    let inherited = inherited_with_attributes(subject, organisation);
    publish(change, Column::Id.in_subquery(inherited), Some(subject), Some(organisation)).await
}

/// Calls all applications to which a person has access.
pub(crate) async fn about_person(change: &Change<'_>, subject: Uuid) -> Result<(), DbErr> {
    let used = applications_of(Access::SubjectId.eq(subject));
    publish(change, Column::Id.in_subquery(used), Some(subject), None).await
}

/// Tells an application to compare everybody.
pub(crate) async fn about_application(change: &Change<'_>, application: Uuid) -> Result<(), DbErr> {
    publish(change, Column::Id.eq(application), None, None).await
}

/// Tells an application that it is being removed, so that nobody has access. Its URL and secret are kept for this call.
pub(crate) async fn about_removal(
    change: &Change<'_>,
    application: &application::Model,
) -> Result<(), DbErr> {
    if application.access_url.is_empty() {
        return Ok(());
    }
    let id = application.id;
    let row = removed_application::Model {
        id,
        organisation_id: application.organisation_id,
        access_url: application.access_url.clone(),
        subject_source: application.subject_source.clone(),
        secret_generation: application.secret_generation,
        chosen_callback_secret: application.chosen_callback_secret.clone(),
        removed_at: change.now,
    };
    removed_application::Entity::insert(row.into_active_model())
        .exec_without_returning(change.connection())
        .await?;
    let event =
        AccessChanged { application_id: id.to_string(), is_removed: true, ..Default::default() };
    change.publish([Event::required(api::events::APPLICATION_CALLBACK, id, &event)]).await
}

/// Tells the applications that people use at an organisation to compare everybody.
pub(crate) async fn about_organisation(
    change: &Change<'_>,
    organisation: Uuid,
) -> Result<(), DbErr> {
    about_place(change, organisation, Access::OrganisationId.eq(organisation), None).await
}

/// Tells the applications that people use at an organisation, or below it, to compare everybody.
pub(crate) async fn about_subtree(change: &Change<'_>, organisation: Uuid) -> Result<(), DbErr> {
    let inside = Access::OrganisationId.in_subquery(ancestor::subtree(organisation));
    about_place(change, organisation, inside, None).await
}

/// Tells an application to compare everybody in one root.
pub(crate) async fn about_root(
    change: &Change<'_>,
    application: Uuid,
    root: Uuid,
) -> Result<(), DbErr> {
    publish(change, Column::Id.eq(application), None, Some(root)).await
}

/// Tells the applications that get one of these attributes of an organisation to compare everybody.
pub(crate) async fn about_attributes(
    change: &Change<'_>,
    organisation: Uuid,
    keys: &[String],
) -> Result<(), DbErr> {
    let place = match keys.iter().any(|key| Attributes::is_platform_key(key)) {
        true => Access::OrganisationId.in_subquery(ancestor::subtree(organisation)),
        false => Access::OrganisationId.eq(organisation),
    };
    // An `_` matches any character, which at worst causes a needless call.
    let names = |key| Expr::cust("(' ' || attribute_keys || ' ')").like(format!("% {key} %"));
    let Some(names_any) = keys.iter().map(names).reduce(Expr::or) else { return Ok(()) };
    about_place(change, organisation, place, Some(names_any)).await
}

/// Tells the platform's applications for customers that a root was deleted.
pub(crate) async fn about_deletion(change: &Change<'_>, root: Uuid) -> Result<(), DbErr> {
    let called = application::Entity::find()
        .filter(Column::OrganisationId.eq(PLATFORM))
        .filter(Column::ForOrganisationsBelow.eq(true))
        .filter(Column::AccessUrl.ne(""));
    for application in called.all(change.connection()).await? {
        let data = AccessChanged {
            application_id: application.id.to_string(),
            organisation_id: root.to_string(),
            is_organisation_deleted: true,
            ..Default::default()
        };
        change.publish([Event::required(api::events::APPLICATION_CALLBACK, root, &data)]).await?;
    }
    Ok(())
}

/// Calls the applications with access that is `held` in an organisation, or inherited there. `only` narrows them.
async fn about_place(
    change: &Change<'_>,
    place: Uuid,
    held: Expr,
    only: Option<Expr>,
) -> Result<(), DbErr> {
    let inherited = applies_below::applications_inherited_at(place).into_query();
    let mut used = applications_of(held);
    used.union(UnionType::All, inherited.clone());
    let called = application::Entity::find()
        .select_only()
        .columns([Column::Id, Column::OrganisationId])
        .column_as(Column::Id.in_subquery(inherited), "is_inherited")
        .filter(Condition::all().add(Column::Id.in_subquery(used)).add_option(only))
        .filter(Column::AccessUrl.ne(""));
    let called: Vec<(Uuid, Uuid, bool)> = called.into_tuple().all(change.connection()).await?;
    for (id, owner, is_inherited) in called {
        let customer = match is_inherited {
            _ if owner != PLATFORM => None,
            // A list of the organisation's own people would miss those above it.
            true => Some(organisation::root(change, place).await?),
            false => Some(place),
        };
        change.publish([event(id, None, customer)]).await?;
    }
    Ok(())
}

fn applications_of(access: Expr) -> SelectStatement {
    let held = application_access::Entity::find().select_only().column(Access::ApplicationId);
    held.filter(access).into_query()
}

/// Selects the applications that name attributes, and in which a person inherits a role at an organisation.
///
/// Only the attributes of an inherited entry depend on a membership at its own organisation.
fn inherited_with_attributes(subject: Uuid, organisation: Uuid) -> SelectStatement {
    applies_below::sources()
        .select_only()
        .column(Access::ApplicationId)
        .filter(Access::SubjectId.eq(subject))
        .filter(Access::OrganisationId.in_subquery(ancestor::chain(organisation)))
        .filter(Access::OrganisationId.ne(organisation))
        .filter(Column::AttributeKeys.ne(""))
        .into_query()
}

/// Publishes an event for each of these applications that has an access URL.
async fn publish(
    change: &Change<'_>,
    applications: Expr,
    subject: Option<Uuid>,
    organisation: Option<Uuid>,
) -> Result<(), DbErr> {
    let called = application::Entity::find()
        .select_only()
        .columns([Column::Id, Column::OrganisationId])
        .filter(applications)
        .filter(Column::AccessUrl.ne(""));
    for (id, owner) in called.into_tuple::<(Uuid, Uuid)>().all(change.connection()).await? {
        let customer = match (organisation, subject) {
            _ if owner != PLATFORM => None,
            // A tenant's directory can change thousands of accounts, so these count for a customer too.
            (None, Some(subject)) => {
                let held = Access::SubjectId.eq(subject).and(Access::ApplicationId.eq(id));
                let access = application_access::Entity::find().filter(held);
                access.one(change.connection()).await?.map(|it| it.organisation_id)
            }
            _ => organisation,
        };
        change.publish([event(id, subject, customer)]).await?;
    }
    Ok(())
}

fn event(application: Uuid, user: Option<Uuid>, customer: Option<Uuid>) -> Event {
    let data = AccessChanged {
        application_id: application.to_string(),
        user_id: user.map(|id| id.to_string()).unwrap_or_default(),
        is_removed: false,
        is_organisation_deleted: false,
        organisation_id: customer.map(|id| id.to_string()).unwrap_or_default(),
    };
    // The outbox sends the events of one subject one at a time, so each customer gets its own. Under the customer's
    // identifier, a slow endpoint could hold up the events of its memberships.
    let subject = Uuid::from_u128(application.as_u128() ^ customer.map_or(0, |id| id.as_u128()));
    Event::required(api::events::APPLICATION_CALLBACK, subject, &data)
}
