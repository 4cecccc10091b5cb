//! Was this right shown to the person who granted it?
//!
//! An offer shows the roles that it names, or else the defaults of that moment. The model notes them when the offer is
//! made. It does not read the default that the service has stored.

use std::collections::{BTreeMap, BTreeSet};

use api::organisation::v1::{MemberApplication, Membership, UpdateMembershipRequest};
use kernel::Uuid;

use super::{
    World,
    invariants::{Outcome, require},
    snapshot::Snapshot,
    steps::{Kind, Step, mask},
};
use crate::{
    entity::invitation,
    testing::{Account, reason},
};

/// The roles of an offer: their application, if they have one, and their key.
type Roles = BTreeSet<(Option<Uuid>, String)>;

/// What each invitation, join link and import has shown.
#[derive(Default)]
pub(super) struct Shown(BTreeMap<Uuid, Roles>);

/// Returns what an offer with these keys shows now.
fn roles_of(now: &Snapshot, roles: &str, application: Option<Uuid>, access: &str) -> Roles {
    let assigning =
        now.applications.iter().find(|one| Some(one.id) == application && one.assign_on_invite);
    let access = match assigning {
        Some(found) if access.is_empty() => &now.roles[&found.default_role_id].key,
        _ => access,
    };
    let access = access.split_whitespace().map(|key| (application, key.to_owned()));
    roles.split_whitespace().map(|key| (None, key.to_owned())).chain(access).collect()
}

fn roles_of_invitation(now: &Snapshot, offer: &invitation::Model) -> Roles {
    roles_of(now, &offer.roles, offer.application_id, &offer.application_roles)
}

impl Shown {
    /// Notes the invitations with which a world begins.
    pub(super) fn note_first(&mut self, now: &Snapshot) {
        self.0.extend(
            now.invitations.iter().map(|offer| (offer.id, roles_of_invitation(now, offer))),
        );
    }

    /// Notes an import whose row names an application, but no role.
    pub(super) fn note_upload(&mut self, id: Uuid, now: &Snapshot, at: Uuid, application: Uuid) {
        let mut defaults = now.path(at).into_iter().map(|id| &*now.organisations[&id].default_role);
        let role = defaults.find(|key| !key.is_empty()).unwrap_or("user");
        self.0.insert(id, roles_of(now, role, Some(application), ""));
    }

    /// (m) An acceptance or its approval gives only roles that the offer has shown.
    pub(super) fn nobody_got_more(
        &self,
        step: &Step,
        before: &Snapshot,
        after: &Snapshot,
    ) -> Outcome {
        let request = before.requests.iter().find(|request| request.id == step.id);
        let id = request.and_then(|request| request.invitation_id).unwrap_or(step.id);
        let shown = self.0.get(&id).filter(|_| matches!(step.kind, Kind::Accept | Kind::Approve));
        let Some(shown) = shown else { return Ok(()) };
        let roles_in = |now: &Snapshot| {
            now.memberships
                .get(&(step.subject, step.at))
                .map(|held| held.direct())
                .unwrap_or_default()
        };
        for id in &roles_in(after) - &roles_in(before) {
            let role = &after.roles[&id];
            let gained = (role.is_application_role.then_some(role.owner_id), role.key.clone());
            require(shown.contains(&gained), || format!("{} was not shown: {shown:?}", role.key))?;
        }
        Ok(())
    }
}

impl World {
    /// Notes what a successful step has shown. After an offer of a default role, it often plans a change of that.
    pub(super) fn note_shown(&mut self, step: &Step, before: &Snapshot, after: &Snapshot) {
        let shown = &mut self.shown.0;
        if let (Kind::CreateLink, Some(link)) = (step.kind, self.links.all.last()) {
            let access = link.application_roles.join(" ");
            let roles =
                roles_of(before, &link.roles.join(" "), link.application_id.parse().ok(), &access);
            shown.insert(link.id.parse().unwrap(), roles);
        }
        // The caller who replaces a role has chosen the new one for all its offers.
        if step.kind == Kind::ReplaceRole {
            let helper = (None, "helper".to_owned());
            for roles in shown.values_mut().filter(|roles| roles.contains(&helper)) {
                roles.insert((None, step.replacement().to_owned()));
            }
        }
        for (earlier, offer) in before.invitations.iter().zip(&after.invitations) {
            // An edit of this model names all that it adds.
            if matches!(step.kind, Kind::Edit | Kind::GrantAccess)
                && earlier.version != offer.version
            {
                let application =
                    offer.application_id.filter(|_| !offer.application_roles.is_empty());
                let named = roles_of(after, &offer.roles, application, &offer.application_roles);
                shown.entry(offer.id).or_default().extend(named);
            }
        }
        for offer in after.invitations.iter().skip(before.invitations.len()) {
            let source = offer.join_link_id.or((step.kind == Kind::StartImport).then_some(step.id));
            let roles =
                source.map_or_else(|| roles_of_invitation(before, offer), |id| shown[&id].clone());
            shown.insert(offer.id, roles);
            let accept = (Kind::Accept, (offer.id, offer.invitee_id, offer.organisation_id));
            if let Some(application) =
                offer.application_id.filter(|_| offer.application_roles.is_empty())
            {
                let root = after.organisations[&offer.organisation_id].root_id;
                self.tries
                    .extend([(Kind::SetDefault, (application, offer.invitee_id, root)), accept]);
            }
        }
    }
}

/// Adds a role and a role in an application to a member with one call. Either part may be refused.
pub(super) async fn promote(by: &Account, step: &Step, now: &Snapshot) -> String {
    let held =
        now.memberships.get(&(step.subject, step.at)).into_iter().flat_map(|held| &held.roles);
    let held = held.map(|id| &now.roles[id]).filter(|role| !role.is_application_role);
    let roles = BTreeSet::from_iter(held.map(|role| role.key.clone()).chain([step.role()]));
    let access = MemberApplication {
        id: step.application(now).unwrap_or(&now.applications[0]).id.to_string(),
        roles: vec![step.choose(1, &["user", "chief", "unknown"]).to_owned()],
        ..Default::default()
    };
    let membership = Membership {
        organisation_id: step.at.to_string(),
        user_id: step.subject.to_string(),
        roles: roles.into_iter().collect(),
        applications: vec![access],
        ..Default::default()
    };
    let request = UpdateMembershipRequest {
        membership: Some(membership),
        update_mask: mask(&["roles", "applications"]),
        ..Default::default()
    };
    reason(by.memberships().update_membership(request).await)
}
