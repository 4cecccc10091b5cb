use api::organisation::v1::{ListOrganisationsRequest, ListOrganisationsResponse};
use db::PageRequest;
use kernel::{Fields, Malformed, SearchTerm, Time, Uuid, parse_id, search_terms};
use sea_orm::{Condition, ExprTrait as _, JoinType, QuerySelect as _, entity::prelude::*};

use super::view::build_protos;
use crate::{
    Organisations,
    domain::{
        permission::Permission,
        rights::{Rights, archived_read_only::WHEN_ARCHIVED, suspended_root},
    },
    entity::{
        ancestor, membership,
        organisation::{self, Column, PLATFORM},
        reach,
    },
    error::Error,
    foundation::call::Call,
};

/// The organisations that a list contains. The caller must be able to see them.
#[derive(Clone, Copy)]
enum Selection {
    /// The children of an organisation.
    Children(Uuid),
    /// All organisations below an organisation.
    Subtree(Uuid),
    /// The organisations that the caller is a member of.
    Own,
    /// All organisations that the caller may see.
    Visible,
}

/// Lists organisations.
///
/// - With a parent: its children, or with `recursive` all organisations below it.
/// - Without a parent: the organisations that the caller is a member of, or with `recursive` all that they
///   may see. A caller who can read the platform gets all roots, or with `recursive` all organisations.
///   An application gets the chosen organisation, and with `recursive` also those below it.
///
/// With a query, every word of the query must be the beginning of a word in the name or in the external
/// identifier. With a permission, the caller must have it at the organisation. An external identifier must be equal,
/// and is looked for in all tiers.
///
/// Needs `organisations.read` at the parent. Only active memberships let a caller see organisations. Archived
/// organisations are listed only on request, and only for callers who could restore them.
pub(crate) async fn list(
    service: &Organisations,
    call: &Call,
    request: ListOrganisationsRequest,
) -> Result<ListOrganisationsResponse, Error> {
    let ListOrganisationsRequest {
        parent_id,
        page_size,
        page_token,
        recursive,
        query,
        order_by,
        show_archived,
        permission,
        external_id,
    } = request;
    let mut fields = Fields::default();
    let parent = fields.read_optional("parent_id", &parent_id, parse_id);
    let keys = &["display_name"];
    let page = PageRequest::parse_ordered(&mut fields, page_size, &page_token, &order_by, keys);
    let query = fields.read("query", read_query(&query));
    let permission = fields.read_optional("permission", &permission, Permission::parse);
    let external_id = fields.read("external_id", super::external_id::parse(&external_id));
    let (Some(parent), Some(page), Some(query), Some(permission), Some(external_id)) =
        (parent, page, query, permission, external_id)
    else {
        return Err(Error::Invalid(fields));
    };
    if parent == Some(PLATFORM) {
        return Err(Error::OrganisationNotFound);
    }
    let database = service.database.read();
    let now = service.clock.now();
    let top = parent.unwrap_or(PLATFORM);
    let rights = service.rights(call, database, top).await?;
    if parent.is_some() {
        rights.require(Permission::OrganisationsRead)?;
    }
    let recursive = recursive || !external_id.is_empty();
    let selection = match (rights.allow(Permission::OrganisationsRead), recursive) {
        (true, false) => Selection::Children(top),
        (true, true) => Selection::Subtree(top),
        (false, false) if !call.manages => Selection::Own,
        (false, _) => Selection::Visible,
    };
    let mut rows = select(database, selection, call.subject, now, &page)
        .filter(call.sees_organisation(Column::Id));
    if let Some(chosen) = call.acts_only_in
        && parent.is_none()
        && !recursive
    {
        rows = rows.filter(Column::Id.eq(chosen));
    }
    if !show_archived {
        rows = rows.filter(Column::ArchivedBy.is_null());
    } else if !rights.allow(Permission::OrganisationsArchive) {
        let may = reach::row(database, call.subject, Permission::OrganisationsArchive, now);
        rows = rows.filter(Column::ArchivedBy.is_null().or(may));
    }
    if let Some(permission) = permission {
        rows = rows
            .filter(allowing(database, permission, &rights, call.subject, now))
            .filter(call.acts_at(Column::Id));
    }
    if !external_id.is_empty() {
        rows = rows.filter(organisation::has_external_id(&external_id));
    }
    // A common word needs another plan than a rare one.
    let planned =
        if query.is_empty() { database } else { service.database.read_with_custom_plans() };
    for term in query {
        rows = rows.filter(Column::Id.in_subquery(organisation::WORDS.owners_with(&term)));
    }
    let rows = rows.all(planned).await?;
    let page = page.cut_ordered(rows, |row| (row.search_name.clone(), row.id));
    Ok(ListOrganisationsResponse {
        organisations: build_protos(database, page.rows, call, now).await?,
        next_page_token: page.next_page_token,
    })
}

/// Characters in a search for organisations.
const MAX_QUERY_LENGTH: usize = 200;

fn read_query(text: &str) -> Result<Vec<SearchTerm>, Malformed> {
    if text.chars().count() > MAX_QUERY_LENGTH {
        return Err(Malformed("at most 200 characters"));
    }
    Ok(search_terms(text))
}

/// Selects the rows of a page in its order. These indexes serve it:
///
/// | | in order of creation | by name |
/// |---|---|---|
/// | children | `organisations_parent` | `organisations_name` |
/// | subtree | `organisation_ancestors_ancestor` | `organisations_by_name`, or a sort of a small subtree |
/// | all, below the platform | the primary key | `organisations_by_name` |
/// | own | the primary key of `memberships` | a sort of the caller's organisations |
/// | visible | `organisation_ancestors_ancestor`, and a sort of the visible organisations | the same |
///
/// With a query, the planner may start with `organisation_words` instead and sort the matches.
fn select(
    connection: &db::Connection,
    selection: Selection,
    subject: Uuid,
    now: Time,
    page: &PageRequest,
) -> Select<organisation::Entity> {
    let by_name = page.key().map(|_| Column::SearchName);
    let all = organisation::Entity::find();
    let reads = Permission::OrganisationsRead;
    let rows = match selection {
        Selection::Children(parent) => all.filter(Column::ParentId.eq(parent)),
        Selection::Subtree(PLATFORM) => all.filter(Column::Id.ne(PLATFORM)),
        Selection::Subtree(top) => {
            let to_top = organisation::Entity::belongs_to(ancestor::Entity)
                .from(Column::Id)
                .to(ancestor::Column::OrganisationId);
            let below = all
                .join(JoinType::InnerJoin, to_top.into())
                .filter(ancestor::Column::AncestorId.eq(top))
                .filter(Column::Id.ne(top));
            if by_name.is_none() {
                // Order by the column of the closure table, because its index has this order.
                return page.apply(below, by_name, ancestor::Column::OrganisationId);
            }
            below
        }
        Selection::Own => {
            let to_membership = organisation::Entity::belongs_to(membership::Entity)
                .from(Column::Id)
                .to(membership::Column::OrganisationId);
            let own = all
                .join(JoinType::InnerJoin, to_membership.into())
                .filter(membership::Column::SubjectId.eq(subject))
                .filter(membership::Column::OrganisationId.ne(PLATFORM))
                .filter(membership::is_active(now))
                .filter(reach::row(connection, subject, reads, now));
            if by_name.is_none() {
                // Order by the column of `memberships`, because its primary key has this order.
                return page.apply(own, by_name, membership::Column::OrganisationId);
            }
            own
        }
        Selection::Visible => all
            .filter(Column::Id.ne(PLATFORM))
            .filter(Column::Id.in_subquery(reach::of_all(connection, subject, reads, now))),
    };
    page.apply(rows, by_name, Column::Id)
}

/// Returns the condition that the caller has a permission at an organisation.
///
/// `rights` are those at the top of the list. A permission there holds for all organisations below.
fn allowing(
    connection: &db::Connection,
    permission: Permission,
    rights: &Rights,
    subject: Uuid,
    now: Time,
) -> Condition {
    if Permission::AT_PLATFORM.contains(&permission) && !rights.pass_check(permission) {
        return Condition::all().add(Expr::value(false));
    }
    let mut allowing = Condition::all();
    if !rights.allow(permission) {
        let permitted = reach::of_all(connection, subject, permission, now);
        allowing = allowing.add(Column::Id.in_subquery(permitted));
    }
    if !WHEN_ARCHIVED.contains(permission) {
        allowing = allowing.add(Column::ArchivedBy.is_null());
    }
    if !suspended_root::keeps(permission, rights.allow_from(rights.depth, permission)) {
        allowing = allowing.add(Column::IsSuspended.eq(false));
    }
    allowing
}
