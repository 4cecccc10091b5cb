use api::organisation::v1::{
    FormerSubject, ListSubjectMembershipsRequest, ListSubjectMembershipsResponse, MembershipState,
};
use db::PageRequest;
use kernel::{Fields, Uuid, parse_id};
use sea_orm::{Condition, QueryOrder as _, entity::prelude::*};

use super::{
    history::{ended, suspended_at},
    view,
};
use crate::{
    Organisations,
    domain::permission::Permission,
    entity::{
        application, former_subject,
        membership::{self, Column},
        organisation::{self, PLATFORM},
    },
    error::Error,
    foundation::call::Call,
};

/// Lists the memberships of a subject in any state, ordered by when the organisations were created.
///
/// Everybody can list their own memberships. Those of others need `users.support` at the platform, or the
/// scope `permissions.check`, which shows no applications and no ended memberships. The primary key serves each page in
/// its order. Former subjects always need `users.support`.
pub(crate) async fn list_own(
    service: &Organisations,
    call: &Call,
    request: ListSubjectMembershipsRequest,
) -> Result<ListSubjectMembershipsResponse, Error> {
    let ListSubjectMembershipsRequest {
        user_id,
        page_size,
        page_token,
        application_id,
        show_applications,
        show_ended,
        show_former_subjects,
    } = request;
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
    let is_check = call.has_scope("permissions.check") && !show_applications && !show_ended;
    if !is_own && !is_check || show_former_subjects {
        let rights = service.rights(call, database, PLATFORM).await?;
        rights.require_at_known(Permission::UsersSupport)?;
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
    let applications = match show_applications {
        true => view::applications_of(database, &page.rows).await?,
        false => Vec::new(),
    };
    let mut memberships = view::build_protos(database, page.rows, service.clock.now()).await?;
    view::add_time_zones(database, &mut memberships).await?;
    for (membership, applications) in memberships.iter_mut().zip(applications) {
        membership.applications = applications;
    }
    for (membership, organisation) in memberships.iter_mut().zip(organisations) {
        membership.organisation_display_name =
            names.get(&organisation).cloned().unwrap_or_default();
        if !is_own {
            // The scope `permissions.check` is no right to read members.
            (membership.last_sign_in_date, membership.has_mfa) = (String::new(), None);
            membership.attributes.clear();
        }
        if membership.state() == MembershipState::Suspended {
            let at = suspended_at(database, subject, organisation).await?;
            membership.suspended_at = at.map(api::timestamp);
        }
    }
    let former_subjects = match show_former_subjects {
        true => former_subjects(database, subject).await?,
        false => Vec::new(),
    };
    Ok(ListSubjectMembershipsResponse {
        former_subjects,
        memberships,
        next_page_token: page.next_page_token,
        ended_memberships: if show_ended {
            let endings = ended(database, subject, Condition::all()).await?;
            Vec::from_iter(endings.into_iter().map(|it| it.membership))
        } else {
            Vec::new()
        },
    })
}

async fn former_subjects(
    connection: &db::Connection,
    user: Uuid,
) -> Result<Vec<FormerSubject>, DbErr> {
    use former_subject::{Column, Entity};
    let own = Entity::find().filter(Column::UserId.eq(user)).filter(Column::ErasedAt.is_null());
    let rows = own.order_by_asc(Column::Source).all(connection).await?;
    Ok(rows
        .into_iter()
        .map(|it| FormerSubject { source: it.source, subject: it.subject })
        .collect())
}
