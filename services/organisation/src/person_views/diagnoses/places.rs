//! The organisations' part of a diagnosis: memberships, access requests, invitations and application access.

use std::{
    cmp::Reverse,
    collections::{HashMap, HashSet},
};

use api::organisation::v1::{Diagnosis, DiagnosisReason as Reason, InvitationState};
use kernel::{Duration, Time, parse_id};
use sea_orm::{
    Condition, ExprTrait as _, QueryOrder as _, QuerySelect as _, QueryTrait as _,
    entity::prelude::*,
};

use super::{Reader, View, account::Account, blocking};
use crate::{
    Organisations,
    domain::permission::Permission,
    entity::{
        access_request, ancestor, application, application_access, invitation, membership,
        organisation,
    },
    invitations::answers::acceptance,
    members::memberships::history,
};

/// Memberships, invitations, access requests and applications that a diagnosis looks at, of each.
pub(super) const MAX_DIAGNOSED: u64 = 100;
/// For this long, a way in that has ended is a diagnosis although the person has another.
const RECENT: Duration = Duration::days(30);

/// A question about one person's ways in.
pub(super) struct Places<'a> {
    pub service: &'a Organisations,
    pub database: &'a db::Connection,
    pub view: &'a View,
    pub account: &'a Account,
    pub application_id: Option<Uuid>,
    /// The application with that identifier, if it exists.
    pub application: Option<&'a application::Model>,
    /// The visible memberships above the view's subtree whose roles reach into it.
    pub memberships_above: Vec<membership::Model>,
    /// The applications to which the person inherits access in the whole subtree.
    pub inherited: Vec<Uuid>,
    pub now: Time,
}

#[derive(Default)]
struct Findings {
    /// The memberships, and the pending invitations and requests.
    open: Vec<Diagnosis>,
    /// The ways in that have ended.
    past: Vec<Diagnosis>,
}

impl Places<'_> {
    /// Returns what is wrong with each way in. All of it blocks, unless one way works.
    pub(super) async fn diagnose(&self) -> Result<Vec<Diagnosis>, DbErr> {
        let mut findings = Findings::default();
        self.add_memberships(&mut findings).await?;
        if self.view.may(Permission::RequestsRead) {
            self.add_requests(&mut findings).await?;
        }
        if self.view.may(Permission::InvitationsRead) {
            self.add_invitations(&mut findings).await?;
        }
        let Findings { mut open, mut past } = findings;
        let (can_enter, mut missing) = self.check_applications().await?;
        missing.retain(|it| open.iter().all(|asked| asked.application_id != it.application_id));
        open.extend(missing);

        // Only the last event at an organisation tells how things stand there.
        let mut seen: HashSet<_> = open.iter().map(|it| it.organisation_id.clone()).collect();
        let has_no_way = seen.is_empty() && !can_enter;
        let time = |it: &Diagnosis| it.time.as_ref().and_then(api::time);
        past.sort_by_key(|it| Reverse(time(it)));
        past.retain(|it| {
            seen.insert(it.organisation_id.clone())
                && (has_no_way || time(it) > Some(self.now - RECENT))
        });
        let mut diagnoses = self.locate([open, past].concat()).await?;

        // A suspension takes all rights away, so their absence says nothing more.
        let suspensions = [Reason::AccountSuspended, Reason::AccountDeactivated];
        if !self.account.diagnoses.iter().any(|it| suspensions.contains(&it.reason())) {
            let directory_id = self.account.directory_id.clone();
            if has_no_way && !directory_id.is_empty() {
                diagnoses.insert(0, Diagnosis { directory_id, ..blocking(Reason::NoMappedGroup) });
            } else if !can_enter && diagnoses.is_empty() {
                diagnoses.push(blocking(Reason::NoMembership));
            }
        }
        diagnoses.iter_mut().for_each(|it| it.is_blocking = !can_enter);
        Ok(diagnoses)
    }

    /// Returns the condition that the reader sees the organisation in a column, and that it can use the application.
    fn counts(&self, column: impl ColumnTrait) -> Condition {
        let users =
            self.application_id.map(|_| application_access::can_use(column, self.application));
        self.view.covers(column).add_option(users)
    }

    pub(super) fn memberships(&self) -> Select<membership::Entity> {
        membership::Entity::find()
            .filter(membership::Column::SubjectId.eq(self.account.id))
            .filter(self.counts(membership::Column::OrganisationId))
    }

    async fn add_memberships(&self, findings: &mut Findings) -> Result<(), DbErr> {
        let mut members = self.memberships().limit(MAX_DIAGNOSED).all(self.database).await?;
        members.extend_from_slice(&self.memberships_above);
        if let Some(top) = self.view.subtree.filter(|_| !self.memberships_above.is_empty()) {
            // A role from above gives nothing here if this organisation is archived or suspended.
            findings.open.push(at(top, Reason::Unspecified, None));
        }
        let is_member = !members.is_empty();
        for member in members {
            // `locate` drops an unspecified reason, unless the organisation is archived or suspended.
            let (reason, time) = member.diagnose(self.now);
            findings.open.push(at(member.organisation_id, reason, time));
        }
        if self.view.may(Permission::AuditRead) {
            let scope = self.counts(history::ORGANISATION);
            for ended in history::ended(self.database, self.account.id, scope).await? {
                // A move explains something only if it has left no membership that counts.
                if ended.is_move && is_member {
                    continue;
                }
                findings.past.push(Diagnosis {
                    organisation_id: ended.membership.organisation_id,
                    time: ended.membership.expires_at,
                    ..blocking(Reason::MembershipEnded)
                });
            }
        }
        Ok(())
    }

    async fn add_requests(&self, findings: &mut Findings) -> Result<(), DbErr> {
        use access_request::{Column, Entity, State};
        let own = Entity::find()
            .filter(Column::RequesterId.eq(self.account.id))
            .filter(self.counts(Column::OrganisationId));
        for row in own.order_by_desc(Column::Id).limit(MAX_DIAGNOSED).all(self.database).await? {
            let wanted = row.requested_application();
            let is_to_join = row.invitation_id.is_some();
            let is_for_access =
                wanted.is_some_and(|id| self.application.is_none_or(|it| it.id == id));
            let (list, reason) = match row.state_at(self.now) {
                State::Pending if is_to_join || is_for_access => {
                    (&mut findings.open, Reason::AwaitingApproval)
                }
                State::Rejected | State::Withdrawn | State::Expired if is_to_join => {
                    (&mut findings.past, Reason::NotApproved)
                }
                _ => continue,
            };
            list.push(Diagnosis {
                access_request_id: row.id.to_string(),
                application_id: wanted.map(|id| id.to_string()).unwrap_or_default(),
                ..at(row.organisation_id, reason, row.decided_at.or(Some(row.expires_at)))
            });
        }
        Ok(())
    }

    async fn add_invitations(&self, findings: &mut Findings) -> Result<(), DbErr> {
        use invitation::{Column, Entity};
        let own = Entity::find()
            .filter(Column::InviteeId.eq(self.account.id))
            .filter(self.counts(Column::OrganisationId));
        let rows = own.order_by_desc(Column::Id).limit(MAX_DIAGNOSED).all(self.database).await?;
        for invitation in
            acceptance::build_protos(self.service, self.database, rows, None, self.now).await?
        {
            let list = match invitation.state() {
                InvitationState::Accepted => continue,
                _ if invitation.diagnosis() == Reason::MembershipSuspended => continue,
                InvitationState::Pending => &mut findings.open,
                _ => &mut findings.past,
            };
            list.push(Diagnosis {
                reason: invitation.diagnosis,
                organisation_id: invitation.organisation_id,
                invitation_id: invitation.id,
                delivery_reason: invitation.delivery_reason,
                time: invitation.deleted_at.or(invitation.expires_at),
                ..Default::default()
            });
        }
        Ok(())
    }

    /// Returns true if the person has a way in, and the applications of their organisations that they lack.
    async fn check_applications(&self) -> Result<(bool, Vec<Diagnosis>), DbErr> {
        use application::Column as Application;
        use application_access::Column as Access;
        use organisation::Column as Organisation;
        let Self { database, view, account, now, .. } = *self;
        let accessible = organisation::Entity::find().filter(organisation::gives_access());
        let active = self.memberships().filter(membership::is_active(now));
        let active = active.select_only().column(membership::Column::OrganisationId).into_query();
        let places = accessible.clone().filter(Organisation::Id.in_subquery(active));
        let place_ids = places.clone().select_only().column(Organisation::Id).into_query();
        let usable = application::usable()
            .filter(db::among(database, ancestor::Column::OrganisationId, place_ids))
            .apply_if(self.application, |rows, it| {
                let mut apis = application::ApiList::parse(&it.apis).0;
                apis.retain(|_, has_client_permissions| !*has_client_permissions);
                rows.filter(Application::Id.is_in(apis.into_keys().chain([it.id])))
            });
        let held = application_access::active(now)
            .filter(Access::SubjectId.eq(account.id))
            .filter(view.covers(Access::OrganisationId))
            .select_only()
            .column(Access::ApplicationId);
        let admits = Condition::any()
            .add(Application::IsOpen.eq(true))
            .add(db::among(database, Application::Id, held.clone().into_query()))
            .add(Application::Id.is_in(self.inherited.clone()));
        // A client with `access_from_api` needs no grant. A person who is refused at one has named no API, and needs it.
        let counts_api_access = !matches!(view.reader, Reader::Oneself);
        // Nobody signs in to an application without a redirect URL or the device grant, unless the reader asks about just that one.
        let mut lacked: Vec<(Uuid, Uuid)> = usable
            .clone()
            .filter(admits.clone().not())
            .apply_if(
                counts_api_access.then(|| Application::HasAccessFromApi.eq(false)),
                QueryFilter::filter,
            )
            .filter(Condition::all().add_option(self.application.is_none().then(|| {
                Application::RedirectUrls.ne("").or(Application::HasDeviceGrant.eq(true))
            })))
            .select_only()
            .column(Application::Id)
            .column(ancestor::Column::OrganisationId)
            .order_by_asc(Application::Id)
            .limit(MAX_DIAGNOSED)
            .into_tuple()
            .all(database)
            .await?;
        lacked.dedup_by_key(|(application, _)| *application);

        let can_enter = match self.application {
            Some(it) if it.is_open || it.has_access_from_api && counts_api_access => {
                let owner = accessible.filter(Organisation::Id.eq(it.organisation_id));
                account.is_enrolled && owner.one(database).await?.is_some()
            }
            Some(it) if self.inherited.contains(&it.id) => true,
            Some(it) => {
                let held = held.filter(Access::ApplicationId.eq(it.id));
                held.into_tuple::<Uuid>().one(database).await?.is_some()
            }
            None if account.has_signed_up || !self.inherited.is_empty() => true,
            None if lacked.is_empty() => places.one(database).await?.is_some(),
            None => usable.filter(admits).one(database).await?.is_some(),
        };
        // An application's APIs matter only to a person who gets into it.
        lacked.retain(|(id, _)| can_enter || self.application.is_none_or(|it| it.id == *id));
        let missing = lacked.into_iter().map(|(application, organisation)| Diagnosis {
            application_id: application.to_string(),
            ..at(organisation, Reason::NoApplicationAccess, None)
        });
        Ok((can_enter, missing.collect()))
    }

    /// Adds the names, and drops what the reader may not see.
    ///
    /// An archived or suspended organisation gets one reason for all.
    async fn locate(&self, mut diagnoses: Vec<Diagnosis>) -> Result<Vec<Diagnosis>, DbErr> {
        use organisation::{Column, Entity};
        let ids =
            Vec::from_iter(diagnoses.iter().filter_map(|it| parse_id(&it.organisation_id).ok()));
        let is_above = Column::Id.is_in(self.memberships_above.iter().map(|it| it.organisation_id));
        let is_visible = Condition::any().add(self.counts(Column::Id)).add(is_above);
        let rows = Entity::find().filter(Column::Id.is_in(ids)).filter(is_visible);
        let rows = rows.all(self.database).await?;
        let places: HashMap<_, _> = rows.into_iter().map(|it| (it.id.to_string(), it)).collect();
        let ids =
            Vec::from_iter(diagnoses.iter().filter_map(|it| parse_id(&it.application_id).ok()));
        let names = application::names(self.database, &ids).await?;
        let mut closed = HashSet::new();
        diagnoses.retain_mut(|it| {
            let Some(place) = places.get(&it.organisation_id) else { return false };
            if place.archived_by.is_some() || place.is_suspended {
                if !closed.insert(place.id) {
                    return false;
                }
                let reason = match place.is_suspended {
                    true => Reason::OrganisationSuspended,
                    false => Reason::OrganisationArchived,
                };
                *it = at(place.id, reason, None);
            }
            let name = parse_id(&it.application_id).ok().and_then(|id| names.get(&id));
            it.application_display_name = name.cloned().unwrap_or_default();
            it.organisation_display_name.clone_from(&place.display_name);
            it.reason() != Reason::Unspecified
        });
        let fields = diagnoses
            .iter_mut()
            .filter(|it| it.time.is_some())
            .map(|it| (&it.organisation_id, &mut it.time_zone))
            .collect();
        organisation::fill_time_zones(self.database, fields).await?;
        Ok(diagnoses)
    }
}

fn at(organisation: Uuid, reason: Reason, time: Option<Time>) -> Diagnosis {
    let organisation_id = organisation.to_string();
    Diagnosis { organisation_id, time: time.map(api::timestamp), ..blocking(reason) }
}
