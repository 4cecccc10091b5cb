//! Draws steps that are likely to succeed, and makes their calls.

use api::organisation::v1::*;
use kernel::{Duration, Uuid};
use prost_types::{FieldMask, Timestamp};

use super::{World, snapshot::Snapshot};
use crate::{
    applications::tests::grant,
    domain::{MAX_UNDO_TIME, permission::Permission},
    entity::{access_request, application, invitation, organisation::PLATFORM},
    invitations::tests::{accept, invite_with, reissue, renew},
    testing::{Account, reason},
    tree::organisations::tests::sign_in::set_policy,
};

/// The permissions of each root's own role at the beginning.
pub(super) const HELPER: [&str; 4] =
    ["organisations.read", "members.create", "members.update", "members.suspend"];

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Kind {
    Add,
    SetRoles,
    SetValidity,
    Suspend,
    Resume,
    Remove,
    Restore,
    GrantAccess,
    WithdrawAccess,
    Invite,
    Reissue,
    Renew,
    Accept,
    Request,
    Approve,
    Review,
    SetSignInPolicy,
    SetApprovals,
    ChangeRole,
    Archive,
    Move,
    PassTime,
    // The steps of a directory.
    Provision,
    Deactivate,
    Reactivate,
    JoinGroup,
    LeaveGroup,
    // The steps of its mappings.
    Map,
    Remap,
    Unmap,
    Undo,
}

/// Each kind of step, and how often it is drawn.
const WEIGHTS: [(Kind, usize); 31] = [
    (Kind::Add, 8),
    (Kind::SetRoles, 4),
    (Kind::SetValidity, 6),
    (Kind::Suspend, 2),
    (Kind::Resume, 4),
    (Kind::Remove, 2),
    (Kind::Restore, 3),
    (Kind::GrantAccess, 4),
    (Kind::WithdrawAccess, 4),
    (Kind::Invite, 7),
    (Kind::Reissue, 2),
    (Kind::Renew, 5),
    (Kind::Accept, 4),
    (Kind::Request, 5),
    (Kind::Approve, 5),
    (Kind::Review, 5),
    (Kind::SetSignInPolicy, 6),
    (Kind::SetApprovals, 2),
    (Kind::ChangeRole, 2),
    (Kind::Archive, 2),
    (Kind::Move, 2),
    (Kind::PassTime, 4),
    (Kind::Provision, 2),
    (Kind::Deactivate, 2),
    (Kind::Reactivate, 2),
    (Kind::JoinGroup, 3),
    (Kind::LeaveGroup, 2),
    (Kind::Map, 3),
    (Kind::Remap, 2),
    (Kind::Unmap, 2),
    (Kind::Undo, 3),
];

pub(super) fn kinds() -> impl Iterator<Item = Kind> {
    WEIGHTS.into_iter().map(|(kind, _)| kind)
}

#[derive(Clone, Copy)]
pub(super) struct Step {
    pub kind: Kind,
    pub actor: Uuid,
    pub subject: Uuid,
    pub at: Uuid,
    /// Another organisation of the same root, or the same one.
    pub other: Uuid,
    /// The invitation, the access request, the application, the group, the mapping or its change.
    pub id: Uuid,
    /// Chooses the roles, the times and the values of the call.
    pub number: usize,
}

impl Step {
    /// Returns true if `actor` makes the call. Now and then, they try what only the operator may do.
    pub(super) fn is_by_tenant(&self) -> bool {
        let tries =
            self.kind.is_of_mapping() && self.choose(3, &[true, false, false, false, false]);
        tries || !self.kind.is_of_directory()
    }

    pub(super) fn choose<T: Copy>(&self, digit: u32, among: &[T]) -> T {
        among[self.number / 60_usize.pow(digit) % among.len()]
    }

    pub(super) fn role(&self) -> String {
        self.choose(0, &["user", "user", "helper", "approver", "admin", "owner"]).to_owned()
    }

    /// Returns the application that the step aims at, or else that of the platform or of the root.
    pub(super) fn application<'a>(&self, now: &'a Snapshot) -> Option<&'a application::Model> {
        if let Some(target) = now.applications.iter().find(|it| it.id == self.id) {
            return Some(target);
        }
        // Seven shares no factor with the base of the digits, so this is independent of the other choices.
        let owner =
            if self.number % 7 < 3 { PLATFORM } else { now.organisations[&self.at].root_id };
        now.applications.iter().find(|it| it.organisation_id == owner)
    }

    pub(super) fn application_role(&self) -> &'static str {
        self.choose(1, &["user", "chief"])
    }
}

impl World {
    /// Draws from the fitting ones, and now and then from all. Both are in the order of their names.
    pub(super) fn mostly(&mut self, all: &[Uuid], fits: impl Fn(Uuid) -> bool) -> Uuid {
        let fitting = Vec::from_iter(all.iter().copied().filter(|id| fits(*id)));
        let is_any = fitting.is_empty() || self.dice.roll(8) == 0;
        *self.dice.pick(if is_any { all } else { &fitting })
    }

    pub(super) fn draw(&mut self, now: &Snapshot) -> Step {
        // Steps that need earlier ones rarely succeed. They are drawn more often until they have.
        let weigh = |(kind, times): &(Kind, usize)| {
            [*kind].repeat(if self.succeeded.contains(kind) { *times } else { 3 * times })
        };
        let kinds = Vec::from_iter(WEIGHTS.iter().flat_map(weigh));
        let mut kind = *self.dice.pick(&kinds);
        if matches!(kind, Kind::Accept | Kind::Reissue | Kind::Renew)
            && self.draw_target(kind, now).is_none()
        {
            kind = Kind::Invite;
        }
        let mut places = Vec::from_iter(self.organisations.keys().copied());
        places.sort_by_key(|id| &self.organisations[id]);
        let mut accounts = Vec::from_iter(self.accounts.keys().copied());
        accounts.sort_by_key(|id| &self.accounts[id].0);
        // Most steps are in one root, so that they meet.
        let root = now.organisations[&places[0]].root_id;
        let at = self.mostly(&places, |id| {
            let place = &now.organisations[&id];
            place.root_id == root && (place.depth > 1) != (kind == Kind::ChangeRole)
        });
        let root = now.organisations[&at].root_id;
        let other = self.mostly(&places, |id| {
            let is_new_parent = id != at && now.organisations[&at].parent_id != Some(id);
            now.organisations[&id].root_id == root && (is_new_parent || kind != Kind::Move)
        });
        let subject = self.mostly(&accounts, |id| {
            let held = now.memberships.get(&(id, at));
            let in_root = |(subject, at): &(Uuid, Uuid)| {
                *subject == id && now.organisations[at].root_id == root
            };
            match kind {
                Kind::Add | Kind::Invite => held.is_none() && now.memberships.keys().any(in_root),
                _ => held.is_some(),
            }
        });
        let number = self.dice.roll(60_usize.pow(4));
        let mut step = Step { kind, actor: subject, subject, at, other, id: Uuid::nil(), number };
        if let Some(target) = self.draw_target(kind, now) {
            (step.id, step.subject, step.at) = target;
        }
        step.actor = match kind {
            Kind::Accept | Kind::Request => self.mostly(&accounts, |id| id == step.subject),
            _ => self.mostly(&accounts, |id| now.has(id, step.at, kind.permission())),
        };
        if kind.is_of_directory() {
            accounts.retain(|id| self.is_person(*id));
            self.aim_at_directory(&mut step, &accounts);
        }
        step
    }

    /// Draws the row, the subject and the organisation for a step that needs an earlier one.
    fn draw_target(&mut self, kind: Kind, now: &Snapshot) -> Option<(Uuid, Uuid, Uuid)> {
        let targets: Vec<_> = match kind {
            Kind::Accept | Kind::Reissue | Kind::Renew => {
                let fitting = now.invitations.iter().filter(|it| match it.state_at(now.now) {
                    invitation::State::Pending => kind != Kind::Renew,
                    invitation::State::Expired => kind != Kind::Accept,
                    _ => kind == Kind::Renew && self.overruled.contains(&it.id),
                });
                fitting.map(|it| (it.id, it.invitee_id, it.organisation_id)).collect()
            }
            // Half of the invitations offer more to members who have access already.
            Kind::Invite if self.dice.roll(2) == 0 => now.access().collect(),
            Kind::WithdrawAccess if self.dice.roll(4) > 0 => {
                let is_invited =
                    |subject| now.invitations.iter().any(|it| it.invitee_id == subject);
                now.access().filter(|(_, subject, _)| is_invited(*subject)).collect()
            }
            Kind::Approve => {
                let pending = now
                    .requests
                    .iter()
                    .filter(|it| it.state_at(now.now) == access_request::State::Pending);
                pending.map(|it| (it.id, it.requester_id, it.organisation_id)).collect()
            }
            Kind::Resume => {
                let suspended = now.memberships.iter().filter(|(_, held)| held.is_suspended);
                suspended.map(|((subject, at), _)| (Uuid::nil(), *subject, *at)).collect()
            }
            Kind::Restore => now
                .removals
                .iter()
                .filter(|it| now.now < it.removed_at + MAX_UNDO_TIME)
                .map(|it| (Uuid::nil(), it.subject_id, it.organisation_id))
                .collect(),
            _ => Vec::new(),
        };
        (!targets.is_empty()).then(|| *self.dice.pick(&targets))
    }

    pub(super) fn describe(&self, step: &Step) -> String {
        let Step { kind, actor, subject, at, number, .. } = step;
        let [actor, subject] = [actor, subject].map(|id| &self.accounts[id].0);
        let actor = if step.is_by_tenant() { actor.as_str() } else { "the platform" };
        format!("{actor}: {kind:?} {subject} at {} ({number})", self.organisations[at])
    }

    /// Makes the call of a step, and returns the reason of the answer.
    pub(super) async fn call(&mut self, step: &Step, now: &Snapshot) -> String {
        self.call_as(&self.account(step.actor), step, now).await
    }

    /// Makes the call of a step with this token of its actor.
    pub(super) async fn call_as(&mut self, by: &Account, step: &Step, now: &Snapshot) -> String {
        match step.kind {
            Kind::Add
            | Kind::SetRoles
            | Kind::SetValidity
            | Kind::Suspend
            | Kind::Resume
            | Kind::Remove
            | Kind::Restore => self.change_membership(by, step).await,
            Kind::GrantAccess | Kind::WithdrawAccess | Kind::Invite | Kind::Request => {
                let application = step.application(now);
                self.offer(by, step, application.unwrap_or(&now.applications[0]).id.to_string())
                    .await
            }
            Kind::Reissue => reason(reissue(by, &step.id.to_string()).await),
            Kind::Renew => {
                let offer = now.invitations.iter().find(|it| it.id == step.id).unwrap();
                reason(renew(&self.fixture, &offer.clone().into_proto(now.now)).await)
            }
            Kind::Accept => reason(accept(by, &step.id.to_string()).await),
            Kind::Approve => {
                let request =
                    ApproveAccessRequestRequest { id: step.id.to_string(), ..Default::default() };
                reason(by.access_requests().approve_access_request(request).await)
            }
            Kind::Review => self.decide(by, step).await,
            Kind::PassTime => {
                self.fixture.pass(Duration::hours(step.choose(0, &[1, 1, 1, 24])));
                self.fixture.sweep_memberships().await;
                "OK".to_owned()
            }
            kind if kind.is_of_directory() => self.call_directory(step, now).await,
            _ => change_organisation(by, step, now).await,
        }
    }

    /// Returns no time, or one that is some days ahead.
    fn time(&self, step: &Step, digit: u32, days: &[i64]) -> Option<Timestamp> {
        let days = Some(step.choose(digit, days)).filter(|days| *days > 0)?;
        Some(api::timestamp(self.fixture.now() + Duration::days(days) + Duration::hours(12)))
    }

    async fn change_membership(&self, by: &Account, step: &Step) -> String {
        let organisation_id = step.at.to_string();
        let user_id = step.subject.to_string();
        let request_id = String::new();
        let valid_from = self.time(step, 2, &[0, 0, 0, 0, 0, 1]);
        let expires_at = self.time(step, 3, &[0, 0, 0, 2, 9]);
        let mut client = by.memberships();
        match step.kind {
            Kind::Add => {
                let request = CreateMembershipRequest {
                    organisation_id,
                    user_id,
                    roles: vec![step.role()],
                    valid_from,
                    expires_at,
                    is_service_account: !self.is_person(step.subject),
                    request_id,
                    attributes: Default::default(),
                };
                reason(client.create_membership(request).await)
            }
            Kind::Suspend => reason(
                client
                    .suspend_membership(SuspendMembershipRequest {
                        organisation_id,
                        user_id,
                        request_id,
                    })
                    .await,
            ),
            Kind::Resume => reason(
                client
                    .resume_membership(ResumeMembershipRequest {
                        organisation_id,
                        user_id,
                        request_id,
                    })
                    .await,
            ),
            Kind::Remove => reason(
                client
                    .remove_membership(RemoveMembershipRequest {
                        organisation_id,
                        user_id,
                        request_id,
                        recursive: false,
                    })
                    .await,
            ),
            Kind::Restore => reason(
                client
                    .restore_membership(RestoreMembershipRequest {
                        organisation_id,
                        user_id,
                        request_id,
                    })
                    .await,
            ),
            _ => {
                let roles = vec![step.role()];
                let membership = Membership {
                    organisation_id,
                    user_id,
                    roles,
                    valid_from,
                    expires_at,
                    ..Default::default()
                };
                let paths: &[_] = if step.kind == Kind::SetRoles {
                    &["roles"]
                } else {
                    &["valid_from", "expires_at"]
                };
                let request = UpdateMembershipRequest {
                    membership: Some(membership),
                    update_mask: mask(paths),
                    request_id,
                };
                reason(client.update_membership(request).await)
            }
        }
    }

    /// Makes a call that can name an application.
    async fn offer(&self, by: &Account, step: &Step, application_id: String) -> String {
        let organisation_id = step.at.to_string();
        let subject = &self.accounts[&step.subject].1;
        let has_application = !step.id.is_nil() || step.choose(2, &[true, false]);
        match step.kind {
            Kind::GrantAccess => {
                let request =
                    grant(&application_id, &organisation_id, subject, &[step.application_role()]);
                reason(by.applications().grant_application_access(request).await)
            }
            Kind::WithdrawAccess => {
                let user_id = subject.id.to_string();
                let request = WithdrawApplicationAccessRequest {
                    application_id,
                    organisation_id,
                    user_id,
                    ..Default::default()
                };
                reason(by.applications().withdraw_application_access(request).await)
            }
            Kind::Invite => {
                let offer = |it: &mut Invitation| {
                    it.roles = vec![step.role()];
                    it.membership_expires_at = self.time(step, 3, &[0, 0, 9]);
                    if has_application {
                        it.application_id = application_id;
                        it.application_roles = vec![step.application_role().to_owned()];
                    }
                };
                reason(invite_with(by, &organisation_id, &subject.email, offer).await)
            }
            _ => {
                let (application_id, role) = match has_application {
                    true => (application_id, step.application_role().to_owned()),
                    false => (String::new(), step.role()),
                };
                let request = CreateAccessRequestRequest {
                    organisation_id,
                    application_id,
                    role,
                    ..Default::default()
                };
                reason(by.access_requests().create_access_request(request).await)
            }
        }
    }
}

async fn change_organisation(by: &Account, step: &Step, now: &Snapshot) -> String {
    let id = step.at.to_string();
    let request_id = String::new();
    let place = &now.organisations[&step.at];
    let mut client = by.organisations();
    match step.kind {
        Kind::SetSignInPolicy => {
            let sign_in_factor = step.choose(0, &[1, 2, 3, 4]);
            let phone_number = step.choose(1, &[0, 0, 1, 3]);
            set_policy(by, &id, SignInPolicy { sign_in_factor, phone_number, password_accounts: 0 })
                .await
        }
        Kind::SetApprovals => {
            let policy = InvitationPolicy {
                approval_required: !place.approval_required,
                ..Default::default()
            };
            let organisation =
                Some(Organisation { id, invitation_policy: Some(policy), ..Default::default() });
            let update_mask = mask(&["invitation_policy.approval_required"]);
            reason(
                client
                    .update_organisation(UpdateOrganisationRequest {
                        organisation,
                        update_mask,
                        request_id,
                        ..Default::default()
                    })
                    .await,
            )
        }
        Kind::ChangeRole => {
            let helper = now.roles.values().find(|it| it.owner_id == place.root_id).unwrap();
            let more = step.choose(
                0,
                &["applications.grant", "roles.manage", "owners.manage", "organisations.update"],
            );
            let permissions = HELPER.into_iter().chain([more]).map(str::to_owned).collect();
            let role = Some(Role { id: helper.id.to_string(), permissions, ..Default::default() });
            let request = UpdateRoleRequest {
                role,
                update_mask: mask(&["permissions"]),
                request_id,
                ..Default::default()
            };
            reason(by.roles().update_role(request).await)
        }
        // An archived organisation refuses most calls. So it is restored with the next step of this kind.
        Kind::Archive => {
            match now.organisations.values().find(|it| it.archived_by == Some(it.id)) {
                Some(archived) => {
                    let id = archived.id.to_string();
                    reason(
                        client
                            .restore_organisation(RestoreOrganisationRequest { id, request_id })
                            .await,
                    )
                }
                None => reason(
                    client
                        .archive_organisation(ArchiveOrganisationRequest { id, request_id })
                        .await,
                ),
            }
        }
        _ => {
            let new_parent_id = step.other.to_string();
            let request = PreviewOrganisationMoveRequest {
                id: id.clone(),
                new_parent_id: new_parent_id.clone(),
                ..Default::default()
            };
            let preview = client.preview_organisation_move(request).await;
            let etag = preview.map(|it| it.into_inner().etag).unwrap_or_default();
            reason(
                client
                    .move_organisation(MoveOrganisationRequest {
                        id,
                        new_parent_id,
                        etag,
                        request_id,
                    })
                    .await,
            )
        }
    }
}

impl Kind {
    pub(super) fn is_of_directory(self) -> bool {
        self >= Self::Provision
    }

    pub(super) fn is_of_mapping(self) -> bool {
        self >= Self::Map
    }

    /// A permission that most actors of this step have.
    fn permission(self) -> Permission {
        match self {
            Self::Approve | Self::GrantAccess | Self::Remove => Permission::ApplicationsGrant,
            Self::Review => Permission::MembersRemove,
            Self::Move => Permission::OrganisationsMove,
            _ => Permission::MembersUpdate,
        }
    }
}

fn mask(paths: &[&str]) -> Option<FieldMask> {
    Some(FieldMask { paths: paths.iter().map(|&path| path.to_owned()).collect() })
}
