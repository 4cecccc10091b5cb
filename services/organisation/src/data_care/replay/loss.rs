//! The kinds of change that a restore must not undo.

use std::fmt;

use kernel::Uuid;

/// A change that a restore has undone. Changes are repeated in the order of the variants.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Loss {
    Erasure(Uuid),
    Suspension(Uuid),
    Deactivation {
        user: Uuid,
        directory: Uuid,
    },
    /// A password that SSO or a directory has removed.
    PasswordRemoval(Uuid),
    Password(Uuid),
    /// A recovery code that was used.
    RecoveryCode {
        user: Uuid,
        id: Uuid,
    },
    /// A linked identity that was removed.
    LinkedIdentity {
        user: Uuid,
        id: Uuid,
    },
    SocialProviderDeletion(Uuid),
    ServiceAccountDeletion(Uuid),
    Disabling(Uuid),
    Scope(Uuid, String),
    DirectoryDeletion(Uuid),
    ScimTokens(Uuid),
    Revocation(Uuid),
    /// An accepted invitation is open again. Its link must not bring back what the person has lost since.
    Acceptance(Uuid),
    Decline(Uuid),
    ImportDeletion(Uuid),
    ImportStop(Uuid),
    ApplicationRemoval(Uuid),
    MappingDeletion(Uuid),
    GroupDeletion(Uuid),
    GroupMember {
        group: Uuid,
        user: Uuid,
    },
    MemberSuspension {
        member: Uuid,
        organisation: Uuid,
    },
    /// A membership, or some of its roles or of its access to applications.
    Rights {
        member: Uuid,
        organisation: Uuid,
    },
    /// The removal of a person who had no membership there.
    Exclusion {
        member: Uuid,
        organisation: Uuid,
    },
    Permissions(Uuid),
    RoleDeletion(Uuid),
    /// A booking that was cancelled.
    Booking {
        application: Uuid,
        root: Uuid,
    },
    DeletionCancellation(Uuid),
    Archiving(Uuid),
    /// The audit log lacks the platform's message, so the root is suspended without one.
    RootSuspension(Uuid),
    /// The start or the end of a membership. An accepted offer can move them too, so the operator decides.
    Validity {
        member: Uuid,
        organisation: Uuid,
    },
    /// The new membership of a member who loses another one. The replay repeats only the removal of such a move.
    Addition {
        member: Uuid,
        organisation: Uuid,
    },
    Task(Task, Uuid),
    /// The action of records that this release cannot interpret.
    Unknown(String),
}

/// A change that only a person can repeat, because its record lacks the new value, or because it may grant rights.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Task {
    /// The secret with this name.
    Secret(&'static str),
    Provisioning,
    Factors,
    Address,
    DirectoryLink,
    /// The settings of this kind of resource.
    Settings(&'static str),
    Move,
    /// The restored tree may contain organisations that were moved out before its deletion.
    RootDeletion,
    RootResumption,
    /// Without its directory, a domain has no SSO.
    NewDirectory,
    NewSocialProvider,
    /// The invitation is revoked again, but the one that has replaced it is lost.
    Replacement,
    /// Some holders of a role had got another one, in a deletion that did not finish.
    RoleReplacement,
    /// A rejected or withdrawn request could be approved.
    AccessRequest,
    Review,
    Emails,
    /// An operator has suppressed an address.
    Suppression,
    /// A bounce or a complaint has suppressed the recipient of a delivery.
    Recipient(&'static str),
    /// Only the recipient can repeat this, because an operator's suppression would stop all their emails.
    Unsubscribe,
    /// One task stands for all entries, because one call can lift thousands.
    LiftedSuppressions,
}

impl Loss {
    /// Returns true if only the operator can repeat this change.
    pub fn is_task(&self) -> bool {
        matches!(
            self,
            Self::Validity { .. } | Self::Addition { .. } | Self::Task(..) | Self::Unknown(_)
        )
    }
}

impl fmt::Display for Loss {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Erasure(id) => write!(f, "erase user {id}"),
            Self::Suspension(id) => write!(f, "suspend user {id}"),
            Self::Deactivation { user, .. } => write!(f, "deactivate user {user}"),
            Self::PasswordRemoval(id) => write!(f, "remove the password of user {id}"),
            Self::Password(id) => write!(f, "force a password reset for user {id}"),
            Self::RecoveryCode { user, .. } => {
                write!(f, "remove a used recovery code of user {user}")
            }
            Self::LinkedIdentity { user, .. } => {
                write!(f, "remove a linked identity of user {user}")
            }
            Self::SocialProviderDeletion(id) => write!(f, "delete social provider {id}"),
            Self::ServiceAccountDeletion(id) => write!(f, "delete service account {id}"),
            Self::Disabling(id) => write!(f, "disable service account {id}"),
            Self::Scope(id, scope) => write!(f, "remove scope {scope:?} of service account {id}"),
            Self::DirectoryDeletion(id) => write!(f, "delete directory {id}"),
            Self::ScimTokens(id) => write!(f, "revoke the SCIM tokens of directory {id}"),
            Self::Revocation(id) | Self::Acceptance(id) => write!(f, "revoke invitation {id}"),
            Self::Decline(id) => write!(f, "decline invitation {id}"),
            Self::ImportDeletion(id) => write!(f, "delete import {id}"),
            Self::ImportStop(id) => write!(f, "stop import {id}"),
            Self::ApplicationRemoval(id) => write!(f, "remove application {id}"),
            Self::Booking { application, root } => {
                write!(f, "cancel the booking of application {application} for root {root}")
            }
            Self::MappingDeletion(id) => write!(f, "delete group mapping {id}"),
            Self::GroupDeletion(id) => write!(f, "delete group {id}"),
            Self::GroupMember { group, user } => write!(f, "remove user {user} from group {group}"),
            Self::MemberSuspension { member, organisation } => {
                write!(f, "suspend member {member} of {organisation}")
            }
            Self::Rights { member, organisation } => {
                write!(f, "remove rights of member {member} of {organisation}")
            }
            Self::Exclusion { member, organisation } => {
                write!(f, "end all that waits for user {member} at {organisation} and below")
            }
            Self::Permissions(id) => write!(f, "remove permissions of role {id}"),
            Self::RoleDeletion(id) => write!(f, "delete role {id}"),
            Self::DeletionCancellation(id) => write!(f, "cancel the deletion of root {id}"),
            Self::Archiving(id) => write!(f, "archive organisation {id}"),
            Self::RootSuspension(id) => write!(f, "suspend root {id}"),
            Self::Validity { member, organisation } => {
                write!(f, "check the start and end of member {member} of {organisation}")
            }
            Self::Addition { member, organisation } => write!(
                f,
                "move member {member} to {organisation} again, with any suspension or end date: \
                 undo their removal first, within a day, or else invite them"
            ),
            Self::Task(task, id) => match task {
                Task::Secret(name) => write!(f, "rotate the {name} {id} again"),
                Task::Provisioning => write!(f, "have directory {id} send everything again"),
                Task::Factors => write!(f, "check the MFA factors and phone number of user {id}"),
                Task::Address => write!(f, "check the email addresses of user {id}"),
                Task::DirectoryLink => write!(f, "check the directory of user {id}"),
                Task::Settings(kind) => write!(f, "check the settings of {kind} {id}"),
                Task::Move => write!(f, "move organisation {id} again"),
                Task::RootDeletion => write!(f, "delete root {id} again"),
                Task::RootResumption => write!(f, "resume root {id} again"),
                Task::NewDirectory => write!(f, "create directory {id} again"),
                Task::NewSocialProvider => write!(f, "create social provider {id} again"),
                Task::Replacement => write!(f, "send the replacement of invitation {id} again"),
                Task::RoleReplacement => write!(f, "delete role {id} again, with a replacement"),
                Task::AccessRequest => write!(f, "reject or withdraw access request {id} again"),
                Task::Review => write!(f, "check the decisions and dates of access review {id}"),
                Task::Emails => {
                    write!(f, "check the email templates and sender of organisation {id}")
                }
                Task::Suppression => {
                    write!(f, "add suppression {id} again with `usher suppressions add ADDRESS`")
                }
                Task::Recipient(cause) => {
                    write!(f, "suppress the recipient of delivery {id} again, after a {cause}")
                }
                Task::Unsubscribe => {
                    write!(f, "tell the recipient of delivery {id} to unsubscribe again")
                }
                Task::LiftedSuppressions => {
                    write!(f, "check `usher suppressions list` for entries that were lifted")
                }
            },
            Self::Unknown(action) => write!(f, "read the records with unknown action {action:?}"),
        }
    }
}
