//! Draws steps that are likely to succeed, and makes their calls.

use api::organisation::v1::*;
use kernel::{Duration, Uuid};
use prost_types::{FieldMask, Timestamp};

use super::{World, adoption, credentials, snapshot::Snapshot};
use crate::{
    applications::tests::grant,
    domain::{MAX_UNDO_TIME, permission::Permission},
    entity::{access_request, application, invitation, organisation::PLATFORM},
    invitations::tests::{accept, invite_with, reissue, renew},
    testing::{Account, reason},
    tree::organisations::tests::sign_in::set_policy,
};

/// The [`Step::id`], the subject and the organisation of a step.
pub(super) type Target = (Uuid, Uuid, Uuid);

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Kind {
    Add,
    SetRoles,
    /// Gives a role and access to an application at once, as the invitation form does for a member.
    Promote,
    SetValidity,
    Suspend,
    Resume,
    Remove,
    RemoveFromAll,
    Restore,
    GrantAccess,
    WithdrawAccess,
    Invite,
    Edit,
    TakeOver,
    Reissue,
    Renew,
    Accept,
    Upload,
    StartImport,
    CreateLink,
    UseLink,
    RevokeLink,
    Request,
    Approve,
    Review,
    SetSignInPolicy,
    SetApprovals,
    ChangeRole,
    ReplaceRole,
    SetDefault,
    SetDefaultRole,
    Rotate,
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
const WEIGHTS: [(Kind, usize); 44] = [
    (Kind::Add, 8),
    (Kind::SetRoles, 7),
    (Kind::Promote, 2),
    (Kind::SetValidity, 6),
    (Kind::Suspend, 2),
    (Kind::Resume, 4),
    (Kind::Remove, 3),
    (Kind::RemoveFromAll, 2),
    (Kind::Restore, 3),
    (Kind::GrantAccess, 4),
    (Kind::WithdrawAccess, 4),
    (Kind::Invite, 10),
    (Kind::Edit, 2),
    (Kind::TakeOver, 1),
    (Kind::Reissue, 2),
    (Kind::Renew, 7),
    (Kind::Accept, 4),
    (Kind::Upload, 2),
    (Kind::StartImport, 1),
    (Kind::CreateLink, 2),
    (Kind::UseLink, 4),
    (Kind::RevokeLink, 1),
    (Kind::Request, 5),
    (Kind::Approve, 5),
    (Kind::Review, 5),
    (Kind::SetSignInPolicy, 6),
    (Kind::SetApprovals, 2),
    (Kind::ChangeRole, 1),
    (Kind::ReplaceRole, 1),
    (Kind::SetDefault, 1),
    (Kind::SetDefaultRole, 1),
    (Kind::Rotate, 1),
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
        let (planned, target) = self.tries.pop_front().unzip();
        let mut kind = planned.unwrap_or_else(|| *self.dice.pick(&kinds));
        if matches!(kind, Kind::Accept | Kind::Edit | Kind::Reissue | Kind::Renew)
            && planned.is_none()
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
            place.root_id == root && (place.depth > 1) != kind.is_redefinition()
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
                Kind::Add | Kind::Invite | Kind::Upload => {
                    held.is_none() && now.memberships.keys().any(in_root)
                }
                _ => held.is_some(),
            }
        });
        let number = self.dice.roll(60_usize.pow(4));
        let mut step = Step { kind, actor: subject, subject, at, other, id: Uuid::nil(), number };
        if let Some(target) = target.or_else(|| self.draw_target(kind, now)) {
            (step.id, step.subject, step.at) = target;
        }
        step.actor = match kind {
            Kind::Accept | Kind::Request => self.mostly(&accounts, |id| id == step.subject),
            // The keeper must be refused, and the owner gets furthest with all else.
            _ if planned.is_some() => {
                let name = if kind == Kind::Rotate { "keeper" } else { "north-owner" };
                *accounts.iter().find(|id| self.accounts[id].0 == name).unwrap()
            }
            _ => self.mostly(&accounts, |id| now.has(id, step.at, kind.permission())),
        };
        if kind.is_of_directory() && planned.is_none() {
            accounts.retain(|id| self.is_person(*id));
            self.aim_at_directory(&mut step, &accounts);
        }
        step
    }

    /// Draws the row, the subject and the organisation for a step that needs an earlier one.
    fn draw_target(&mut self, kind: Kind, now: &Snapshot) -> Option<Target> {
        let targets: Vec<_> = match kind {
            Kind::Accept | Kind::Edit | Kind::Reissue | Kind::Renew => {
                let fitting = now.invitations.iter().filter(|it| match it.state_at(now.now) {
                    invitation::State::Pending => kind != Kind::Renew,
                    invitation::State::Expired => matches!(kind, Kind::Reissue | Kind::Renew),
                    _ => false,
                });
                // Later decisions have superseded most older links.
                let newest = fitting.rev().take(if kind == Kind::Renew { 2 } else { usize::MAX });
                newest.map(|it| (it.id, it.invitee_id, it.organisation_id)).collect()
            }
            // Most invitations offer more to those who have something to lose.
            Kind::Invite => match self.dice.roll(3) {
                0 => now.access().collect(),
                1 => now.above_user().filter(|(_, subject, _)| self.is_person(*subject)).collect(),
                _ => Vec::new(),
            },
            // Many last days are set for members who are invited again.
            Kind::SetValidity if self.dice.roll(2) == 0 => {
                let invitees =
                    now.open_invitations().map(|offer| (offer.invitee_id, offer.organisation_id));
                let members = invitees.filter(|key| now.memberships.contains_key(key));
                members.map(|(subject, at)| (Uuid::nil(), subject, at)).collect()
            }
            // Most reductions hit those for whom something waits, or on whose rights it rests.
            Kind::SetRoles | Kind::GrantAccess if self.dice.roll(4) > 0 => {
                let is_involved = |subject| {
                    now.open_invitations().any(|offer| {
                        offer.invitee_id == subject
                            || kind == Kind::SetRoles && offer.inviter_id == subject
                    })
                };
                let held: Vec<_> = match kind {
                    Kind::SetRoles => now.above_user().collect(),
                    _ => now.access().collect(),
                };
                held.into_iter().filter(|(_, subject, _)| is_involved(*subject)).collect()
            }
            Kind::WithdrawAccess if self.dice.roll(4) > 0 => {
                let offered = now.open_invitations().filter_map(|offer| {
                    Some((offer.application_id?, offer.invitee_id, offer.organisation_id))
                });
                let lapsed = self
                    .directory
                    .lapses
                    .iter()
                    .flat_map(|(key, (_, roles))| roles.iter().map(|id| (*id, key.0, key.1)));
                let removed = now.removals.iter().flat_map(|removal| {
                    let ids = removal.application_roles.split_whitespace();
                    ids.map(|id| (id.parse().unwrap(), removal.subject_id, removal.organisation_id))
                });
                let stored = lapsed
                    .chain(removed)
                    .map(|(id, subject, at)| (now.roles[&id].owner_id, subject, at));
                offered.chain(stored).collect()
            }
            Kind::UseLink | Kind::RevokeLink => {
                let mut people =
                    Vec::from_iter(self.accounts.keys().copied().filter(|id| self.is_person(*id)));
                people.sort_by_key(|id| &self.accounts[id].0);
                let visitor = *self.dice.pick(&people);
                self.links.organisations().map(|at| (Uuid::nil(), visitor, at)).collect()
            }
            Kind::StartImport => self.uploads.clone(),
            // Most such removals are at the root, of people for whom something waits.
            Kind::RemoveFromAll if self.dice.roll(4) > 0 => {
                let root_of =
                    |offer: &invitation::Model| now.organisations[&offer.organisation_id].root_id;
                let invitees = now.open_invitations();
                invitees.map(|offer| (Uuid::nil(), offer.invitee_id, root_of(offer))).collect()
            }
            // Some people are added while an invitation waits for them.
            Kind::Add if self.dice.roll(4) == 0 => {
                let invitees = now.open_invitations();
                invitees
                    .map(|offer| (Uuid::nil(), offer.invitee_id, offer.organisation_id))
                    .collect()
            }
            Kind::Remove if self.dice.roll(3) > 0 => Vec::new(),
            Kind::Remove | Kind::Rotate => {
                vec![(Uuid::nil(), self.credential.0, self.credential.1)]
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
            | Kind::RemoveFromAll
            | Kind::Restore => self.change_membership(by, step).await,
            Kind::GrantAccess | Kind::WithdrawAccess | Kind::Invite | Kind::Request => {
                let application = step.application(now);
                self.offer(by, step, application.unwrap_or(&now.applications[0]).id.to_string())
                    .await
            }
            Kind::Promote => super::shown::promote(by, step, now).await,
            Kind::Upload | Kind::StartImport => self.call_import(by, step, now).await,
            Kind::Edit | Kind::TakeOver => adoption::call(by, step).await,
            Kind::CreateLink | Kind::UseLink | Kind::RevokeLink => {
                self.call_link(by, step, now).await
            }
            Kind::Rotate => credentials::rotate(by, &step.at.to_string(), step.subject).await,
            kind if kind.is_redefinition() => self.redefine(by, step, now).await,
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
            Kind::Remove | Kind::RemoveFromAll => reason(
                client
                    .remove_membership(RemoveMembershipRequest {
                        organisation_id,
                        user_id,
                        request_id,
                        recursive: step.kind == Kind::RemoveFromAll,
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
                        if step.number % 23 > 5 {
                            it.application_roles = vec![step.application_role().to_owned()];
                        }
                    }
                    if step.number % 19 < 4 {
                        it.attributes.insert("grade".to_owned(), "9".to_owned());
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
        Kind::SetApprovals | Kind::SetDefaultRole => {
            let policy = InvitationPolicy {
                approval_required: !place.approval_required,
                default_role: step.choose(0, &["user", "approver", "admin"]).to_owned(),
                ..Default::default()
            };
            let organisation =
                Some(Organisation { id, invitation_policy: Some(policy), ..Default::default() });
            let update_mask = match step.kind {
                Kind::SetApprovals => mask(&["invitation_policy.approval_required"]),
                _ => mask(&["invitation_policy.default_role"]),
            };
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

    pub(super) fn is_redefinition(self) -> bool {
        matches!(self, Self::ChangeRole | Self::ReplaceRole | Self::SetDefault)
    }

    /// A permission that most actors of this step have.
    fn permission(self) -> Permission {
        match self {
            Self::Approve | Self::GrantAccess | Self::Remove => Permission::ApplicationsGrant,
            Self::Review | Self::RemoveFromAll => Permission::MembersRemove,
            Self::Move => Permission::OrganisationsMove,
            Self::Rotate => Permission::OwnersManage,
            Self::Edit | Self::TakeOver => Permission::InvitationsUpdate,
            Self::ChangeRole | Self::ReplaceRole | Self::SetDefault => Permission::RolesManage,
            _ => Permission::MembersUpdate,
        }
    }
}

pub(super) fn mask(paths: &[&str]) -> Option<FieldMask> {
    Some(FieldMask { paths: paths.iter().map(|&path| path.to_owned()).collect() })
}
