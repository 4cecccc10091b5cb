//! The removals that the reader cannot undo.

use std::collections::HashMap;

use api::{
    Reason,
    organisation::v1::{ListRemovedMembershipsRequest, ListRemovedMembershipsResponse},
};
use gateway_web::{http::clients::Gateway, translate};
use kernel::Permission;
use service::Auth;

use super::key_of;
use crate::{answers::FormResults, tabs::Tabs};

/// The reason of each refusal, by the key of its row.
pub(crate) type UndoObstacles = HashMap<String, Reason>;

pub(super) fn obstacles(
    listed: &ListRemovedMembershipsResponse,
    organisation: &str,
) -> UndoObstacles {
    let rows = listed.memberships.iter().zip(&listed.obstacles);
    rows.filter(|(_, reason)| !reason.is_empty())
        .map(|(member, reason)| (key_of(member, organisation), Reason::named(reason)))
        .collect()
}

/// Returns the obstacles of the latest removals at an organisation and below it.
///
/// It never fails, because an error page would hide what is done.
pub(crate) async fn latest_obstacles(
    gateway: &Gateway,
    person: &Auth,
    tabs: &Tabs,
) -> UndoObstacles {
    if !tabs.may(Permission::MembersCreate) || !tabs.may(Permission::MembersRead) {
        return UndoObstacles::new();
    }
    let request = ListRemovedMembershipsRequest {
        organisation_id: tabs.organisation.id.clone(),
        recursive: true,
        show_obstacles: true,
        ..Default::default()
    };
    let listed = gateway.memberships(person.clone()).list_removed_memberships(request).await;
    listed.map(|it| obstacles(it.get_ref(), &tabs.organisation.id)).unwrap_or_default()
}

/// Returns the obstacles of the removals that were just done, and corrects the answers that promise an undo.
pub(super) async fn note_obstacles(
    gateway: &Gateway,
    person: &Auth,
    tabs: &Tabs,
    done: &mut FormResults,
) -> UndoObstacles {
    if !done.is_removal {
        return UndoObstacles::new();
    }
    let mut found = latest_obstacles(gateway, person, tabs).await;
    let without_place = done.answers.iter().filter(|answer| answer.key.ends_with(' '));
    found.extend(without_place.map(|answer| (answer.key.clone(), Reason::NothingToUndo)));
    let promise = translate("answer-removed");
    for answer in done.answers.iter_mut().filter(|it| it.words == promise) {
        answer.words = translate(match found.get(&answer.key) {
            Some(Reason::AccountUnusable) => "answer-removed-suspended",
            Some(_) => "answer-removed-final",
            None if !tabs.is_active() => "answer-removed-final",
            None => continue,
        });
    }
    found
}

/// Says in a few words why a row has no *Undo*.
pub(super) fn mark(obstacle: Reason) -> String {
    translate(match obstacle {
        Reason::AccountUnusable => "members-account-suspended",
        Reason::ApprovalRequired => "members-undo-approval",
        Reason::GrantCeilingExceeded | Reason::PermissionMissing => "members-undo-rights",
        _ => "members-undo-refused",
    })
}
