use api::organisation::v1::{AuditPerson, FindAuditPeopleRequest, FindAuditPeopleResponse};
use kernel::{EmailAddress, Fields, Malformed, fold, parse_id, search_terms, sort_key};
use sea_orm::{
    ExprTrait as _, QueryOrder as _, QuerySelect as _, QueryTrait as _, entity::prelude::*,
    sea_query::Expr,
};

use super::{
    names::DECLINE,
    write::{ACCESS, INVITEE, OFFERED},
};
use crate::{
    Organisations,
    domain::permission::Permission,
    entity::{
        ancestor,
        audit_record::{self, Column},
        invitation, invitation_word, membership, person,
    },
    error::Error,
    foundation::call::Call,
};

/// People that one search of the audit log returns.
const MAX_PEOPLE: u64 = 20;

/// Finds people in the audit log of an organisation and below it, also if they have left.
///
/// Refused calls do not count: a stranger's attempt must not tell their name. Needs `audit.read` and
/// `members.read` at the organisation. With `invitations.read`, it finds invitees too, as their invitations name
/// them.
pub(crate) async fn find_people(
    service: &Organisations,
    call: &Call,
    request: FindAuditPeopleRequest,
) -> Result<FindAuditPeopleResponse, Error> {
    let FindAuditPeopleRequest { organisation_id, query } = request;
    let mut fields = Fields::default();
    let organisation = fields.read("organisation_id", parse_id(&organisation_id));
    let query = Some(query).filter(|it| it.chars().count() <= 254 && !search_terms(it).is_empty());
    let query = fields.read("query", query.ok_or(Malformed("a name or an address")));
    let (Some(organisation), Some(query)) = (organisation, query) else {
        return Err(Error::Invalid(fields));
    };
    let rights = service.rights(call, service.database.read(), organisation).await?;
    rights.require(Permission::AuditRead)?;
    rights.require(Permission::MembersRead)?;

    let database = service.database.read_with_custom_plans();
    let is_in = |records: Select<audit_record::Entity>, column: Column| {
        let records = records
            .select_only()
            .column(Column::Id)
            .filter(
                Expr::col(column.as_column_ref()).equals(person::Column::UserId.as_column_ref()),
            )
            .filter(ancestor::is_within(Column::OrganisationId, organisation))
            .filter(Column::Refusal.eq(""))
            .filter(Column::Action.ne(DECLINE));
        Expr::exists(records.into_query())
    };
    // A mere invitee has not shared the name of their account. Their invitation is found below.
    let is_offered =
        Column::TargetKind.eq(ACCESS).and(Column::Details.contains(OFFERED.to_string()));
    let about_others =
        audit_record::Entity::find().filter(Column::TargetKind.eq(INVITEE).or(is_offered).not());
    let is_target = is_in(about_others, Column::TargetId);
    let is_actor = is_in(audit_record::Entity::find(), Column::ActorId);
    let mut found = person::Entity::find()
        .filter(person::Column::UserId.in_subquery(person::named(&query)))
        .filter(is_target.or(is_actor))
        .order_by_asc(person::Column::DisplayName)
        .limit(MAX_PEOPLE)
        .all(database)
        .await?;
    found.sort_by_cached_key(|it| sort_key(&it.display_name));
    let members = membership::Entity::find()
        .filter(membership::Column::SubjectId.is_in(found.iter().map(|it| it.user_id)))
        .filter(ancestor::is_within(membership::Column::OrganisationId, organisation))
        .all(database)
        .await?;
    let is_member =
        |person: &person::Model| members.iter().any(|it| it.subject_id == person.user_id);
    // The addresses of non-members are hidden. A search by prefix would let the caller guess them letter by letter.
    let normal = EmailAddress::parse(&query).map_or_else(|_| query.clone(), String::from);
    let address = Some(fold(&normal)).filter(|it| it.contains('@'));
    let is_shown = |person: &person::Model| {
        is_member(person) || address.as_ref().is_none_or(|it| it.as_bytes() == person.search_email)
    };
    let to_proto = |person: person::Model| AuditPerson {
        id: person.user_id.to_string(),
        email: if is_member(&person) { person.email } else { String::new() },
        display_name: person.display_name,
    };
    let mut people: Vec<_> = found.into_iter().filter(is_shown).map(to_proto).collect();
    if rights.allow(Permission::InvitationsRead) {
        for it in find_invitations(database, organisation, &query).await? {
            let id = it.invitee_id.to_string();
            if people.len() < MAX_PEOPLE as usize && people.iter().all(|known| known.id != id) {
                people.push(AuditPerson { id, display_name: it.display_name, email: it.email });
            }
        }
    }
    Ok(FindAuditPeopleResponse { people })
}

/// Finds the newest invitations whose name or address fits a query, like the search of the list of invitations.
async fn find_invitations(
    connection: &db::Connection,
    organisation: Uuid,
    query: &str,
) -> Result<Vec<invitation::Model>, DbErr> {
    let mut found = invitation::Entity::find();
    for term in invitation_word::terms(query) {
        let here = ancestor::is_within(invitation_word::Column::OrganisationId, organisation);
        let with_word = invitation_word::invitations_with(&term, here);
        found = found.filter(invitation::Column::Id.in_subquery(with_word));
    }
    // One person can have several invitations.
    found.order_by_desc(invitation::Column::Id).limit(5 * MAX_PEOPLE).all(connection).await
}
