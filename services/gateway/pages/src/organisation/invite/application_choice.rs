//! The applications of the invitation form, each with the roles that the person may grant in it.
//!
//! The form has the roles of every application, and the style sheet shows those of the chosen one. So it needs neither
//! a script nor a second load.

use api::organisation::v1::{Application, ListRolesRequest, Role};
use futures::{StreamExt as _, TryStreamExt as _, stream};
use gateway_web::{Form, http::clients::Gateway};
use kernel::Permission;
use service::Auth;
use tonic::Status;

use super::{TypedInvitation, offers::Offers};
use crate::{answers::CONCURRENT_CALLS, rights::list_roles, tabs::Tabs};

/// Follows an application's id in the form, and stands for the roles that are ticked below it. It is no role's key.
pub(super) const TICKED_ROLES: &str = "*";

pub(super) struct ApplicationChoice {
    pub application: Application,
    pub roles: Vec<Role>,
}

impl ApplicationChoice {
    /// Reads the applications that people sign in to, and the one that the form names.
    pub(super) async fn read_all(
        gateway: &Gateway,
        person: &Auth,
        tabs: &Tabs,
        offers: &Offers,
        typed: &TypedInvitation,
    ) -> Result<Vec<Self>, Status> {
        let mut applications = offers.applications.clone();
        applications.retain(|application| {
            application.id == typed.application
                || !typed.is_for_application && application.takes_invitees()
        });
        let calls = applications.into_iter().map(|application| async move {
            let offer = offers.access_to(&application.id);
            let may_grant = tabs.may(Permission::ApplicationsGrant)
                || offer.is_some_and(|offer| offer.may_grant_default_role);
            let request = ListRolesRequest {
                organisation_id: tabs.organisation.id.clone(),
                application_id: application.id.clone(),
                grantable: true,
                ..Default::default()
            };
            let roles =
                if may_grant { list_roles(gateway, person, request).await? } else { Vec::new() };
            Ok(Self { application, roles })
        });
        stream::iter(calls).buffered(CONCURRENT_CALLS).try_collect().await
    }

    /// Returns true if the role is ticked: as it was typed, or else because it is the default.
    pub(super) fn is_ticked(&self, role: &Role, typed: &TypedInvitation) -> bool {
        let Application { id, default_role, assign_on_invite, .. } = &self.application;
        let stands_for_default = typed.application_roles.is_empty() && *assign_on_invite;
        if *id == typed.application && !stands_for_default {
            return typed.application_roles.contains(&role.key);
        }
        role.key == *default_role
    }
}

/// The ticks below one application of a submitted form.
pub(super) struct Ticks<'a> {
    keys: Vec<&'a str>,
    /// The role that the application assigns to an invitee without roles. Empty if it assigns none.
    assigned: &'a str,
}

impl<'a> Ticks<'a> {
    pub(super) fn read(form: &'a Form, application: &str) -> Self {
        Self {
            keys: form.texts(&format!("roles-{application}")).collect(),
            assigned: form.text(&format!("assigned-{application}")),
        }
    }

    /// Returns true if nothing is ticked, although the invitee would get a role.
    pub(super) fn would_mislead(&self) -> bool {
        self.keys.is_empty() && !self.assigned.is_empty()
    }

    pub(super) fn into_roles(self) -> Vec<String> {
        self.keys.into_iter().map(str::to_owned).collect()
    }
}
