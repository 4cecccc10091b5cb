use api::organisation::v1::{
    ListSubjectMembershipsRequest, ListSubjectMembershipsResponse, MembershipState,
};
use db::PageRequest;
use kernel::{Fields, parse_id};
use sea_orm::entity::prelude::*;

use super::view;
use crate::{
    Organisations,
    call::Call,
    domain::permission::Permission,
    entity::{
        application, audit_record,
        membership::{self, Column},
        organisation::{self, PLATFORM},
    },
    error::Error,
};

/// Lists the memberships of a subject in any state, ordered by when the organisations were created.
///
/// Everybody can list their own memberships. Those of others need `users.manage` at the platform, or the
/// scope `permissions.check`. The primary key serves each page in its order.
pub(crate) async fn list_own(
    service: &Organisations,
    call: &Call,
    request: ListSubjectMembershipsRequest,
) -> Result<ListSubjectMembershipsResponse, Error> {
    let ListSubjectMembershipsRequest { user_id, page_size, page_token, application_id } = request;
    let mut fields = Fields::default();
    let subject = fields.read_optional("user_id", &user_id, parse_id);
    let page = PageRequest::parse(&mut fields, page_size, &page_token);
    let application = fields.read_optional("application_id", &application_id, parse_id);
    let (Some(subject), Some(page), Some(application)) = (subject, page, application) else {
        return Err(Error::Invalid(fields));
    };
    let subject = subject.unwrap_or(call.subject);
    let database = service.database.read();
    let is_own = subject == call.subject;
    if !is_own && !call.has_scope("permissions.check") {
        let rights = service.rights(call, database, PLATFORM).await?;
        rights.require_at_known(Permission::UsersManage)?;
    }
    let own = membership::Entity::find().filter(Column::SubjectId.eq(subject));
    let rows = page.apply(own, None::<Column>, Column::OrganisationId).all(database).await?;
    let mut page = page.cut(rows, |row| row.organisation_id);
    if let Some(application) = application {
        let places: Vec<_> =
            page.rows.iter().map(|row| (row.organisation_id, application)).collect();
        let usable = application::find_usable_at_each(database, &places).await?;
        page.rows.retain(|row| usable.contains_key(&(row.organisation_id, application)));
    }
    let organisations: Vec<_> = page.rows.iter().map(|row| row.organisation_id).collect();
    let names = organisation::names(database, &organisations).await?;
    let mut memberships = view::build_protos(database, page.rows, service.clock.now()).await?;
    for (membership, organisation) in memberships.iter_mut().zip(organisations) {
        membership.organisation_display_name =
            names.get(&organisation).cloned().unwrap_or_default();
        if membership.state() == MembershipState::Suspended {
            let at =
                audit_record::last_time(database, "members.suspend", subject, organisation).await?;
            membership.suspended_at = at.map(api::timestamp);
        }
    }
    Ok(ListSubjectMembershipsResponse { memberships, next_page_token: page.next_page_token })
}
