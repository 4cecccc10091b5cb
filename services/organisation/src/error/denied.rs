//! The refusals for missing rights.

use api::organisation::v1::{ErrorReason, ReservedRole};
use kernel::Strength;

use super::{Error, refusal::Metadata};
use crate::domain::rights::Denied;

impl Error {
    /// The role that only its application's organisation or the platform's staff can grant, if that is the cause.
    pub(crate) fn reserved_role(&self) -> Option<ReservedRole> {
        match self {
            Self::Denied(Denied::NotGivenBelow { name, reserved_for, .. }) => {
                (!reserved_for.is_empty()).then(|| ReservedRole {
                    display_name: name.clone(),
                    organisation_display_name: reserved_for.clone(),
                })
            }
            Self::Denied(Denied::ReservedForStaff { name, .. }) => {
                Some(ReservedRole { display_name: name.clone(), ..Default::default() })
            }
            _ => None,
        }
    }
}

pub(super) fn reason(denied: &Denied) -> ErrorReason {
    match denied {
        Denied::Hidden => ErrorReason::OrganisationNotFound,
        Denied::Missing(_) => ErrorReason::PermissionMissing,
        Denied::Provisioning(_) => ErrorReason::ProvisioningRefused,
        Denied::SecondFactor(_) => ErrorReason::SecondFactorRequired,
        Denied::NeedsConfirmation(_) => ErrorReason::ConfirmationRequired,
        Denied::OwnerProtected => ErrorReason::OwnerProtected,
        Denied::OwnAttributes => ErrorReason::OwnAttributes,
        Denied::PlatformAttributes => ErrorReason::PlatformAttributesReserved,
        Denied::ReservedForStaff { .. }
        | Denied::AboveCeiling(_)
        | Denied::TooLong(_)
        | Denied::OwnThroughGroup(_)
        | Denied::NotGivenBelow { .. } => ErrorReason::GrantCeilingExceeded,
        Denied::Reservation(_) => ErrorReason::RolesReserved,
        Denied::FromGroup | Denied::LaterThanGroup => ErrorReason::RoleFromGroup,
        Denied::OutlastsOffer => ErrorReason::MembershipOutlastsOffer,
        Denied::Archived => ErrorReason::OrganisationArchived,
        Denied::Suspended => ErrorReason::OrganisationSuspended,
        Denied::NotInvitable(_) | Denied::ApplicationRoleNotInvitable { .. } => {
            ErrorReason::RoleNotInvitable
        }
    }
}

pub(super) fn message(denied: &Denied) -> &'static str {
    match denied {
        Denied::Hidden => "there is no such organisation",
        Denied::Missing(_) => "you lack a permission at this organisation",
        Denied::Provisioning(why) => why,
        Denied::SecondFactor(_) => {
            "this organisation requires MFA; verify a second factor, then try again"
        }
        Denied::NeedsConfirmation(Some(_)) => {
            "an application grants only its own roles and invitable ones; send the person to \
             Usher to confirm this one"
        }
        Denied::NeedsConfirmation(None) => {
            "this would also give access to another application; send the person to Usher to \
             confirm it"
        }
        Denied::OwnerProtected => {
            "an application cannot remove, suspend or demote an owner, or shorten their \
             membership; the person can do it in Usher"
        }
        Denied::OwnAttributes => "you cannot set your own attributes; ask another administrator",
        Denied::PlatformAttributes => {
            "changing an attribute that begins with `platform.` needs the permission \
             organisations.update at the platform"
        }
        Denied::ReservedForStaff { .. } => {
            "only the platform's staff can grant this role; ask them with an access request"
        }
        Denied::Reservation(why) => why,
        Denied::FromGroup => {
            "a directory's group gives this role; change the group at the identity provider \
             or its mapping, or suspend the membership"
        }
        Denied::LaterThanGroup => {
            "this offer begins later, and a directory's group gives a membership already; \
             accept or approve it from its start"
        }
        Denied::OutlastsOffer => {
            "the person is a member for longer than this invitation offers; accept or approve it \
             from its start, or change its dates or those of the membership"
        }
        Denied::Archived => "the organisation is archived; it must be restored first",
        Denied::Suspended => {
            "the platform has suspended the organisation; until it is resumed, you can only \
             read and take rights away"
        }
        Denied::AboveCeiling(_) => {
            "you cannot grant, change or remove permissions that you do not have at this \
             organisation, or raise your own rights"
        }
        Denied::TooLong(_) => {
            "your own rights at this organisation are limited in time; you cannot grant \
             rights for longer than you have them"
        }
        Denied::OwnThroughGroup(_) => {
            "your rights here come from a directory's group, so you cannot give yourself a \
             role; ask another administrator"
        }
        Denied::NotGivenBelow { .. } => {
            "only somebody who can grant access at the organisation that runs the \
             application, or above it, can grant this role"
        }
        Denied::NotInvitable(_) => {
            "a service account can grant only roles that a person has marked as invitable; with \
             the scope administrators.appoint, it also grants a customer's other roles below owner"
        }
        Denied::ApplicationRoleNotInvitable { .. } => {
            "this is a role of an application, and a service account can grant it only if it \
             is invitable; ask a person who manages the application to mark it so, on its \
             page Roles or with UpdateRole"
        }
    }
}

pub(super) fn metadata(denied: &Denied) -> Metadata {
    let pair = |key, value: &dyn ToString| (key, value.to_string());
    match denied {
        Denied::Missing(permission) => vec![pair("permission", &permission.as_str())],
        Denied::SecondFactor(Strength::Strong) => vec![pair("factor", &"strong")],
        Denied::SecondFactor(_) => vec![pair("factor", &"code")],
        Denied::NeedsConfirmation(Some(role))
        | Denied::AboveCeiling(role)
        | Denied::TooLong(role)
        | Denied::NotInvitable(role) => vec![pair("role", role)],
        Denied::ReservedForStaff { key, .. } => vec![pair("role", key), pair("basis", &"reserved")],
        Denied::OwnThroughGroup(role) => vec![pair("role", role), pair("basis", &"group")],
        Denied::NotGivenBelow { key, name, reserved_for } => {
            vec![
                pair("role", key),
                pair("role_display_name", name),
                pair("reserved_for", reserved_for),
            ]
        }
        Denied::ApplicationRoleNotInvitable { key, application } => {
            vec![pair("role", key), pair("application_id", application)]
        }
        _ => Vec::new(),
    }
}
