use std::slice::from_ref;

use api::organisation::v1::{
    ApplicationAccess, DiagnosisReason, ListApplicationAccessRequest, ListApplicationAccessResponse,
};
use db::PageRequest;
use kernel::{Fields, Malformed, Time, Uuid, parse_id};
use sea_orm::{
    ExprTrait as _, QuerySelect as _, QueryTrait as _,
    entity::prelude::*,
    sea_query::{Expr, SelectStatement},
};

use super::{entries::build_protos, inherited::Inherited, invited, places};
use crate::{
    Organisations,
    applications::{bookings::is_known_as_limited, is_removed},
    directory_groups::groups::origins,
    domain::{
        permission::Permission,
        role::{Role, RoleKey},
    },
    entity::{
        ancestor, application,
        application_access::{self, AccessKey, Column as Access},
        applies_below,
        invitation::{self, Column as Invitation},
        invitation_word,
        membership::{self, Column as Membership},
        organisation, people_count, person, reach, role,
    },
    error::Error,
    foundation::call::Call,
    invitations::{answers::acceptance, diagnosis::mark_suppressed},
};

/// Lists the members of an organisation who have access to an application, by name or as they joined.
/// Filters: one user, a role, and words of a name or the beginning of an address. The list can include invited people,
/// those of the organisations below, and those who inherit access from above.
///
/// Without an application, it lists the access of one user to all applications that the organisation can use.
///
/// Needs `members.read` at the organisation, except for the caller's own access.
pub(crate) async fn list(
    service: &Organisations,
    call: &Call,
    request: ListApplicationAccessRequest,
) -> Result<ListApplicationAccessResponse, Error> {
    let ListApplicationAccessRequest {
        application_id,
        organisation_id,
        page_size,
        page_token,
        user_id,
        query,
        include_invited,
        recursive,
        role,
        order_by,
        show_total,
        include_inherited,
    } = request;
    let mut fields = Fields::default();
    let application = fields.read_optional("application_id", &application_id, parse_id);
    let organisation = fields.read("organisation_id", parse_id(&organisation_id));
    let keys = &["display_name"];
    let page = PageRequest::parse_ordered(&mut fields, page_size, &page_token, &order_by, keys);
    let key = fields.read_optional("role", &role, RoleKey::parse).flatten();
    let has_options = include_invited
        || include_inherited
        || recursive
        || show_total
        || !role.is_empty()
        || !order_by.is_empty();
    let user = fields.read_optional("user_id", &user_id, parse_id);
    if application_id.is_empty() && user_id.is_empty() {
        fields.reject("application_id", Malformed("an application, unless there is a user_id"));
    } else if application_id.is_empty() && has_options {
        fields.reject("application_id", Malformed("an application, for the options of its list"));
    }
    let (Some(application), Some(organisation), Some(page), Some(user), true) =
        (application, organisation, page, user, fields.violations().is_empty())
    else {
        return Err(Error::Invalid(fields));
    };

    let database = service.database.read();
    let rights = service.rights(call, database, organisation).await?;
    rights.require(match user == Some(call.subject) {
        true => Permission::OrganisationsRead,
        false => Permission::MembersRead,
    })?;
    call.require_no_other_application(application)?;
    let Some(application) = application.or(call.managing_application()) else {
        return applications_of(database, user.unwrap_or(call.subject), organisation, page).await;
    };
    let usable = application::find_usable(database, application, organisation).await?;
    let found = match &usable {
        Some(usable) => Some(usable.application.clone()),
        None if recursive => {
            let is_below = ancestor::is_within(application::Column::OrganisationId, organisation);
            application::Entity::find_by_id(application).filter(is_below).one(database).await?
        }
        None => None,
    };
    let Some(application) = found else {
        let has_nobody = is_removed(database, call, application, service.clock.now()).await?
            || is_known_as_limited(database, &rights, application).await?;
        return match has_nobody {
            true => Ok(ListApplicationAccessResponse::default()),
            false => Err(Error::ApplicationNotFound),
        };
    };
    let mut role = None;
    if let Some(key) = key {
        let found = role::find_one(database, role::of_application(application.id), &key).await?;
        let found = fields.read("role", found.ok_or(Malformed("a role of the application")));
        role = Some(found.ok_or(Error::Invalid(fields))?);
    }
    let may_diagnose = rights.allow(Permission::InvitationsRead);
    let mut inherited = None;
    if include_inherited && usable.is_some() {
        let is_own = user.is_some_and(|user| call.is_about_caller(user));
        let tiers = if is_own { i32::MAX } else { rights.reads_members_up_to() };
        inherited = Some(Inherited::read(database, &application, organisation, tiers).await?);
    }
    let people = People {
        call,
        application,
        organisation,
        recursive,
        inherited,
        user,
        role,
        query,
        may_diagnose,
    };
    let mut answer = people.page(service, page, include_invited, service.clock.now()).await?;
    if call.is_person() {
        origins::add_to_access(database, &mut answer.access).await?;
    }
    if let Some(inherited) = &people.inherited {
        answer.access.iter_mut().for_each(|access| inherited.mark(access));
    }
    if let Some(usable) = &usable {
        answer.may_have_access_from_above =
            applies_below::could_pass_down(database, usable).await?;
    }
    if show_total {
        let invited = include_invited.then(|| people.invited());
        (answer.total_size, answer.people) = people_count::of(
            database,
            Some(people.members()),
            invited,
            recursive || include_inherited,
        )
        .await?;
    }
    if recursive {
        places::describe(database, &mut answer.access).await?;
    } else if rights.suspended {
        answer.access.iter_mut().for_each(places::mark_suspended);
    }
    Ok(answer)
}

/// The people of one application.
struct People<'a> {
    call: &'a Call,
    application: application::Model,
    organisation: Uuid,
    recursive: bool,
    inherited: Option<Inherited>,
    user: Option<Uuid>,
    role: Option<Role>,
    query: String,
    may_diagnose: bool,
}

/// An entry of the list.
enum Row<'a> {
    Member(AccessKey, &'a membership::Model),
    Invited(Box<invitation::Model>),
}

impl People<'_> {
    async fn page(
        &self,
        service: &Organisations,
        page: PageRequest,
        include_invited: bool,
        now: Time,
    ) -> Result<ListApplicationAccessResponse, DbErr> {
        let connection = service.database.read();
        let by_name = page.key().map(|_| Membership::SearchName);
        let members = match by_name.is_some() && !self.query.trim().is_empty() {
            true => db::filter_first(connection, self.members()),
            false => self.members(),
        };
        let members = page.apply(members, by_name, Membership::Id).all(connection).await?;
        let place = |name: &[u8], id: Uuid| (page.key().map_or(Vec::new(), |_| name.to_vec()), id);
        let rows = members.iter().map(|it| {
            let key = (it.subject_id, it.organisation_id, self.application.id);
            (place(&it.search_name, it.id), Row::Member(key, it))
        });
        let mut rows = Vec::from_iter(rows);
        if include_invited {
            let by_name = page.key().map(|_| Invitation::SearchName);
            let offers =
                page.apply(self.invited(), by_name, Invitation::Id).all(connection).await?;
            for it in offers {
                rows.push((place(&it.search_name, it.id), Row::Invited(Box::new(it))));
            }
            rows.sort_by_cached_key(|(place, _)| place.clone());
            if page.descending() {
                rows.reverse();
            }
        }
        let page = page.cut_ordered(rows, |(place, _)| place.clone());
        let places = page.rows.iter().filter_map(|(_, row)| match row {
            Row::Member(place, _) => Some(*place),
            Row::Invited(_) => None,
        });
        let places = Vec::from_iter(places);
        let mut held = build_protos(connection, from_ref(&self.application), &places).await?;
        let offers = page.rows.iter().filter_map(|(_, row)| match row {
            Row::Invited(offer) if self.may_diagnose => Some((**offer).clone()),
            _ => None,
        });
        let offers = Vec::from_iter(offers);
        let mut evaluated = match offers.is_empty() {
            true => Vec::new(),
            false => {
                acceptance::build_protos(service, connection, offers, Some(self.call), now).await?
            }
        };
        mark_suppressed(service, self.call, &mut evaluated).await;
        let mut evaluated = evaluated.into_iter();
        let access = page.rows.into_iter().filter_map(|(_, row)| match row {
            Row::Member(place, member) => {
                let (reason, time) = match member.is_account_suspended {
                    true => (DiagnosisReason::AccountSuspended, None),
                    false => member.diagnose(now),
                };
                Some(ApplicationAccess {
                    membership_diagnosis: reason.into(),
                    membership_diagnosis_time: time.map(api::timestamp),
                    ..held.remove(&place)?
                })
            }
            Row::Invited(offer) => {
                let invitation = evaluated.next().unwrap_or_default();
                Some(ApplicationAccess {
                    invitation_diagnosis: invitation.diagnosis,
                    may_reissue: invitation.may_reissue,
                    ..invited::to_access(*offer, now)
                })
            }
        });
        Ok(ListApplicationAccessResponse {
            access: access.collect(),
            next_page_token: page.next_page_token,
            ..Default::default()
        })
    }

    /// Returns the condition that a column names an organisation whose people are listed.
    fn is_listed(&self, column: impl ColumnTrait) -> Expr {
        if !self.recursive {
            return column.eq(self.organisation);
        }
        let open = match self.organisation == organisation::PLATFORM {
            true => reach::open_organisations(),
            false => organisation::open_subtree(self.organisation),
        };
        column.in_subquery(open).and(application_access::can_use(column, Some(&self.application)))
    }

    /// Selects the access of the person and at the organisation that two columns name.
    fn access_of(
        &self,
        subject: impl ColumnTrait,
        organisation: impl ColumnTrait,
    ) -> SelectStatement {
        application_access::Entity::find()
            .filter(Access::ApplicationId.eq(self.application.id))
            .filter(Access::SubjectId.into_expr().eq(subject.into_expr()))
            .filter(Access::OrganisationId.into_expr().eq(organisation.into_expr()))
            .into_query()
    }

    fn members(&self) -> Select<membership::Entity> {
        let mut is_access_listed = self.is_listed(Access::OrganisationId);
        let mut is_member_listed = self.is_listed(Membership::OrganisationId);
        if let Some(inherited) = &self.inherited {
            is_access_listed = is_access_listed.or(inherited.passes_down());
            is_member_listed =
                is_member_listed.or(Membership::OrganisationId.is_in(inherited.places.clone()));
        }
        let with_access = application_access::Entity::find()
            .select_only()
            .columns([Access::SubjectId, Access::OrganisationId])
            .filter(Access::ApplicationId.eq(self.application.id))
            .filter(is_access_listed)
            .apply_if(self.role.as_ref(), |rows, role| rows.filter(Access::RoleId.eq(role.id)));
        let key = [Membership::SubjectId, Membership::OrganisationId].map(Membership::into_expr);
        let query = Some(&self.query).filter(|it| !it.trim().is_empty());
        membership::Entity::find()
            .filter(is_member_listed)
            .filter(self.call.acts_at(Membership::OrganisationId))
            .filter(Expr::tuple(key).in_subquery(with_access.into_query()))
            .apply_if(self.user, |rows, user| rows.filter(Membership::SubjectId.eq(user)))
            .apply_if(query, |rows, query| {
                rows.filter(
                    Membership::SubjectId.in_subquery(person::named_for_applications(query)),
                )
            })
    }

    /// Selects the pending and expired invitations of people without access. An expired one counts only until the
    /// person gets another invitation there.
    fn invited(&self) -> Select<invitation::Entity> {
        let is_expired =
            Invitation::State.eq(invitation::State::Expired).and(invitation::is_latest());
        let rows = invitation::Entity::find()
            .filter(Invitation::ApplicationId.eq(self.application.id))
            .filter(self.is_listed(Invitation::OrganisationId))
            .filter(self.call.sees_invitation())
            .filter(Invitation::State.eq(invitation::State::Pending).or(is_expired))
            // The person's account was erased.
            .filter(Invitation::Email.ne(""))
            .filter(
                Expr::exists(self.access_of(Invitation::InviteeId, Invitation::OrganisationId))
                    .not(),
            )
            .apply_if(self.user, |rows, user| rows.filter(Invitation::InviteeId.eq(user)))
            .apply_if(self.role.as_ref(), |rows, role| {
                let is_named = invitation::offers_role(Invitation::ApplicationRoles, &role.key);
                rows.filter(is_named.add(Invitation::DefaultApplicationRole.eq(&role.key)))
            });
        invitation_word::terms(&self.query).iter().fold(rows, |rows, term| {
            let here = self.is_listed(invitation_word::Column::OrganisationId);
            rows.filter(Invitation::Id.in_subquery(invitation_word::invitations_with(term, here)))
        })
    }
}

/// Returns a page of the applications to which a member has access.
async fn applications_of(
    connection: &db::Connection,
    user: Uuid,
    organisation: Uuid,
    page: PageRequest,
) -> Result<ListApplicationAccessResponse, Error> {
    let held = application_access::Entity::find()
        .select_only()
        .column(Access::ApplicationId)
        .filter(Access::SubjectId.eq(user))
        .filter(Access::OrganisationId.eq(organisation))
        .into_query();
    let rows =
        application::usable_at(organisation).filter(application::Column::Id.in_subquery(held));
    let rows = page.apply(rows, None::<application::Column>, application::Column::Id);
    let page = page.cut(rows.all(connection).await?, |row| row.id);
    let places: Vec<_> = page.rows.iter().map(|row| (user, organisation, row.id)).collect();
    let mut held = build_protos(connection, &page.rows, &places).await?;
    let access = places.iter().filter_map(|place| held.remove(place)).collect();
    Ok(ListApplicationAccessResponse {
        access,
        next_page_token: page.next_page_token,
        ..Default::default()
    })
}
