use std::collections::HashSet;

use api::organisation::v1::{
    ListPermittedOrganisationsRequest, ListPermittedOrganisationsResponse,
};
use db::{DbErr, PageRequest};
use kernel::{Fields, Time, Uuid, parse_id};
use sea_orm::{
    Condition, ExprTrait as _, FromQueryResult, JoinType, QuerySelect as _,
    entity::prelude::*,
    sea_query::{Alias, Expr, Query},
};

use super::{held_roles::effective_permissions, question::AnyPermission, unknown};
use crate::{
    Organisations,
    domain::{
        permission::Permission,
        rights::{archived_read_only::WHEN_ARCHIVED, suspended_root},
        role::BuiltIn,
    },
    entity::{
        ancestor::{self, Column},
        application_access::{self, Column as Access},
        applies_below, membership, membership_role,
        organisation::{self, PLATFORM},
        role,
    },
    error::Error,
    foundation::call::Call,
};

/// Lists the organisations where a subject has a permission now, in order of creation.
///
/// These are exactly the organisations where a check would answer true, except the platform, which is listed only
/// for an application's permission. Everybody can ask about themselves. A service account with the scope
/// `permissions.check` can ask about others.
///
/// It needs four queries: the subject's rights at the platform, their roles, the ancestors of the organisations where
/// these were given, and the page. If one of these organisations is below another, it is left out, so that none is
/// listed twice.
///
/// Most subjects with very many organisations have their role at a single one above them. Then the database
/// reads a page as one range of the index `organisation_ancestors_ancestor`. If several organisations remain,
/// it sorts all organisations below them that come after the previous page.
pub(crate) async fn list_permitted(
    service: &Organisations,
    call: &Call,
    request: ListPermittedOrganisationsRequest,
) -> Result<ListPermittedOrganisationsResponse, Error> {
    let ListPermittedOrganisationsRequest { subject_id, permission, page_size, page_token } =
        request;
    let mut fields = Fields::default();
    let subject = fields.read_optional("subject_id", &subject_id, parse_id);
    let permission = fields.read("permission", AnyPermission::parse(&permission));
    let page = PageRequest::parse_large(&mut fields, page_size, &page_token);
    let (Some(subject), Some(permission), Some(page)) = (subject, permission, page) else {
        return Err(Error::Invalid(fields));
    };
    let subject = subject.unwrap_or(call.subject);
    if subject != call.subject && !call.has_scope("permissions.check") {
        return Err(Error::ScopeMissing("permissions.check"));
    }
    let (database, now) = (service.database.read(), service.clock.now());
    let permission = match permission {
        AnyPermission::Usher(permission) => permission,
        AnyPermission::Application(application, key) => {
            let ids = with_access(database, subject, application, &key, &page, now).await?;
            let denied = ids.is_empty().then_some((application, key.as_str()));
            let is_unknown = !unknown::among(database, call, denied, now).await?.is_empty();
            return Ok(ListPermittedOrganisationsResponse { is_unknown, ..respond(&page, ids) });
        }
    };
    let given = given(database, subject, permission, now).await?;
    let above = ancestry(database, given.iter().map(|given| given.organisation_id)).await?;
    let nodes = highest(&given, &above, permission);
    if nodes.is_empty() {
        return Ok(ListPermittedOrganisationsResponse::default());
    }
    let archivers = match WHEN_ARCHIVED.contains(permission) {
        true => highest(&given, &above, Permission::OrganisationsArchive),
        false => Vec::new(),
    };
    let mut open = Condition::all().add(open(&nodes, archivers, &above));
    if !suspended_root::keeps(permission, nodes.contains(&PLATFORM)) {
        open = open.add(organisation::Column::IsSuspended.eq(false));
    }
    let mut rows = below(nodes).filter(open);
    if let Some(after) = page.after {
        // With this condition on both tables, the join starts at the page's position in both.
        rows = rows.filter(organisation::Column::Id.gt(after));
    }
    let rows = page.apply(rows, None::<Column>, Column::OrganisationId);
    Ok(respond(&page, rows.into_tuple::<Uuid>().all(database).await?))
}

fn respond(page: &PageRequest, ids: Vec<Uuid>) -> ListPermittedOrganisationsResponse {
    let page = page.cut(ids, |id| *id);
    ListPermittedOrganisationsResponse {
        organisation_ids: page.rows.iter().map(Uuid::to_string).collect(),
        next_page_token: page.next_page_token,
        is_unknown: false,
    }
}

/// Reads a page of the organisations at which a subject's access to an application includes one of its permissions.
async fn with_access(
    connection: &db::Connection,
    subject: Uuid,
    application: Uuid,
    key: &str,
    page: &PageRequest,
    now: Time,
) -> Result<Vec<Uuid>, DbErr> {
    let mut roles = role::of_application(application).all(connection).await?;
    roles.retain(|role| role.application_permissions.split_whitespace().any(|it| it == key));
    let whose = application_access::is_of(subject, application)
        .and(Access::RoleId.is_in(roles.iter().map(|role| role.id)));
    if roles.iter().any(|role| role.applies_below) {
        let id = organisation::Column::Id;
        let places = applies_below::organisations(connection, whose, now).select_only().column(id);
        return page.apply(places, None::<Column>, id).into_tuple().all(connection).await;
    }
    // This reads only the page's part of the subject's access.
    let places = application_access::held_at(whose, now).distinct();
    page.apply(places, None::<Column>, Access::OrganisationId).into_tuple().all(connection).await
}

/// A role from an active membership, and the organisation where it was given.
#[derive(FromQueryResult)]
struct GivenRole {
    organisation_id: Uuid,
    role_id: Uuid,
    permissions: i64,
    /// The permissions of the own role `user` of the organisation's root.
    user_permissions: Option<i64>,
}

async fn given(
    connection: &db::Connection,
    subject: Uuid,
    permission: Permission,
    now: Time,
) -> Result<Vec<GivenRole>, DbErr> {
    let to_organisation = membership_role::Entity::belongs_to(organisation::Entity)
        .from(membership_role::Column::OrganisationId)
        .to(organisation::Column::Id);
    let mut held = membership_role::Entity::find()
        .select_only()
        .column(membership_role::Column::OrganisationId)
        .column(membership_role::Column::RoleId)
        .column(role::Column::Permissions)
        .expr_as(role::user_bits(), "user_permissions")
        .join(JoinType::InnerJoin, membership_role::Relation::Role.def())
        .join(JoinType::InnerJoin, to_organisation.into())
        .filter(membership_role::Column::SubjectId.eq(subject))
        .filter(membership::is_active(now));
    // The creator of thousands of roots has a role in each. They add nothing to such rights at the platform.
    let at_platform = membership::rights(connection, subject, PLATFORM, now).await?;
    if at_platform.allow(permission) && at_platform.allow(Permission::OrganisationsArchive) {
        held = held.filter(membership_role::Column::OrganisationId.eq(PLATFORM));
    }
    let held = membership::join_membership(connection, held);
    let mut given: Vec<GivenRole> = held.into_model().all(connection).await?;
    if given.iter().any(|given| given.role_id == BuiltIn::Support.id()) {
        given.extend(of_support(connection, permission).await?);
    }
    Ok(given)
}

/// Returns the roots' own roles `user` with this permission, or with the one to restore organisations. The
/// platform's support has their permissions there.
async fn of_support(
    connection: &db::Connection,
    permission: Permission,
) -> Result<Vec<GivenRole>, DbErr> {
    let bits = permission.stored_bits() | Permission::OrganisationsArchive.bit();
    let bits = bits & !BuiltIn::Support.permissions().bits();
    if bits == 0 {
        return Ok(Vec::new());
    }
    let own = role::Entity::find()
        .filter(role::Column::FoldedKey.eq(BuiltIn::User.key()))
        .filter(role::Column::IsApplicationRole.eq(false))
        .filter(role::Column::OwnerId.ne(PLATFORM))
        .filter(Expr::col(role::Column::Permissions).bit_and(bits).ne(0));
    let own = own.all(connection).await?.into_iter().map(|own| GivenRole {
        organisation_id: own.owner_id,
        role_id: own.id,
        permissions: own.permissions,
        user_permissions: None,
    });
    Ok(own.collect())
}

/// Returns the rows that connect these organisations to all organisations above them.
async fn ancestry(
    connection: &db::Connection,
    nodes: impl Iterator<Item = Uuid>,
) -> Result<Vec<ancestor::Model>, DbErr> {
    let nodes: HashSet<_> = nodes.collect();
    let above = ancestor::Entity::find().filter(Column::OrganisationId.is_in(nodes));
    above.filter(Column::Distance.gt(0)).all(connection).await
}

/// Returns the organisations where a role with this permission was given, without those below another of
/// them.
fn highest(given: &[GivenRole], above: &[ancestor::Model], permission: Permission) -> Vec<Uuid> {
    let has = |given: &&GivenRole| {
        let GivenRole { organisation_id, role_id, permissions, user_permissions } = **given;
        effective_permissions(organisation_id, role_id, permissions, user_permissions)
            .contains(permission)
    };
    let mut nodes: HashSet<_> =
        given.iter().filter(has).map(|given| given.organisation_id).collect();
    let lower: Vec<_> = above
        .iter()
        .filter(|row| nodes.contains(&row.ancestor_id))
        .map(|row| row.organisation_id)
        .collect();
    lower.iter().for_each(|node| {
        nodes.remove(node);
    });
    nodes.into_iter().collect()
}

/// Returns the condition that an organisation is not archived, or that the subject could restore it.
///
/// The planner estimates a high cost for the subquery about restoring. The condition therefore contains it
/// only if the subject can restore some of the organisations but not all.
fn open(nodes: &[Uuid], archivers: Vec<Uuid>, above: &[ancestor::Model]) -> Condition {
    let can: HashSet<_> = archivers.iter().collect();
    let below = above.iter().filter(|row| can.contains(&row.ancestor_id));
    let below: HashSet<_> = below.map(|row| row.organisation_id).collect();
    if nodes.iter().all(|node| can.contains(node) || below.contains(node)) {
        return Condition::all();
    }
    let open = Condition::any().add(organisation::Column::ArchivedBy.is_null());
    if archivers.is_empty() { open } else { open.add(is_below(archivers)) }
}

/// Selects these organisations and all below them, without the platform.
fn below(nodes: Vec<Uuid>) -> Select<ancestor::Entity> {
    ancestor::Entity::find()
        .select_only()
        .column(Column::OrganisationId)
        .join(JoinType::InnerJoin, organisation::of_ancestor_row())
        .filter(Column::AncestorId.is_in(nodes))
        .filter(Column::OrganisationId.ne(PLATFORM))
}

/// Returns the condition that an organisation is one of these or below one of them.
fn is_below(nodes: Vec<Uuid>) -> Expr {
    let above = Alias::new("above");
    let place = Expr::col((above.clone(), Column::OrganisationId));
    let found = Query::select()
        .expr(Expr::value(1))
        .from_as(ancestor::Entity, above.clone())
        .and_where(place.equals((ancestor::Entity, Column::OrganisationId)))
        .and_where(Expr::col((above, Column::AncestorId)).is_in(nodes))
        .to_owned();
    Expr::exists(found)
}
