//! What callers get besides the message of an error: its reason, its metadata, and the time to wait.

use std::time::Duration;

use api::organisation::v1::ErrorReason::{self, *};
use tonic::Code;

use super::{Error, denied};
use crate::entity::invitation::State;

pub(super) type Metadata = Vec<(&'static str, String)>;

impl Error {
    /// The reason of a refusal. `None` for malformed input and for internal failures.
    pub(crate) fn reason(&self) -> Option<ErrorReason> {
        Some(match self {
            Self::Invalid(_)
            | Self::Repeated(_)
            | Self::Database(_)
            | Self::Peer(_)
            | Self::SecretKeyWrong
            | Self::Unaudited(_)
            | Self::Internal(_) => return None,
            Self::Denied(cause) | Self::DeniedWithoutScope(cause, _) => denied::reason(cause),
            // A pending invitation gets here only if another call changed it in the meantime.
            Self::NotPending(State::Pending) => return None,
            Self::NotPending(State::Accepted) => InvitationAccepted,
            Self::NotPending(State::Revoked) => InvitationRevoked,
            Self::NotPending(State::Declined) => InvitationDeclined,
            Self::NotPending(State::Expired) => InvitationExpired,
            Self::RequestIdReused => RequestIdReused,
            Self::ScopeMissing(..) | Self::ScopeOrPermissionMissing(..) => ScopeMissing,
            Self::CursorExpired => CursorExpired,
            Self::TooManyStreams { .. } => TooManyStreams,
            Self::ResourceKeyTaken => ResourceKeyTaken,
            Self::ResourceProtected => ResourceProtected,
            Self::ArchivedRootRequired => ArchivedRootRequired,
            Self::DeletionScheduled => DeletionScheduled,
            Self::DeletionStarted => DeletionStarted,
            Self::DeletionNotFound => DeletionNotFound,
            Self::DirectoryNotFound => DirectoryNotFound,
            Self::GroupNotFound => GroupNotFound,
            Self::GroupNameTaken => GroupNameTaken,
            Self::GroupLimitReached(..) => GroupLimitReached,
            Self::GroupMappingNotFound => GroupMappingNotFound,
            Self::GroupMappingExists => GroupMappingExists,
            Self::RootHasOwner => RootHasOwner,
            Self::RecentSignInRequired => RecentSignInRequired,
            Self::OrganisationNotFound => OrganisationNotFound,
            Self::DepthExceeded { .. } => DepthExceeded,
            Self::MovePointless => MovePointless,
            Self::RootHasSso => RootHasSso,
            Self::DirectoryOff => DirectoryOff,
            Self::UpgradeInProgress => UpgradeInProgress,
            Self::AccountManagedByRoot => AccountManagedByRoot,
            Self::RoleLeftBehind { .. } => RoleLeftBehind,
            Self::ExternalIdExists { .. } => ExternalIdExists,
            Self::EtagMismatch => EtagMismatch,
            Self::MembershipNotFound => MembershipNotFound,
            Self::UserNotFound => UserNotFound,
            Self::AlreadyMember { .. } => AlreadyMember,
            Self::MembershipSuspended => MembershipSuspended,
            Self::ApiCredentialsDisabled => ApiCredentialsDisabled,
            Self::ApprovalRequired => ApprovalRequired,
            Self::InvitationRequired => InvitationRequired,
            Self::LastOwner | Self::LastOwnerOf { .. } => LastOwner,
            Self::ServiceAccountBound => ServiceAccountBound,
            Self::RoleNotFound => RoleNotFound,
            Self::RoleExists { .. } => RoleExists,
            Self::RoleHeld => RoleHeld,
            Self::RoleBuiltIn => RoleBuiltIn,
            Self::InvitationNotFound => InvitationNotFound,
            Self::InvitationPending(..) | Self::HiddenInvitationPending => InvitationPending,
            Self::InviterLostRight
            | Self::ApplicationUnavailable
            | Self::SelfInvitation
            | Self::PrivilegedOrphan => InviterLostRight,
            Self::PersonRequired => PersonRequired,
            Self::InviteeRequired | Self::LinkRequired => InviteeRequired,
            Self::SignInPolicyLooser { .. } => SignInPolicyLooser,
            Self::LinkInvalid | Self::LinkReplaced { .. } => LinkInvalid,
            Self::AccountUnusable => AccountUnusable,
            Self::AccountExists => AccountExists,
            Self::DomainNotAllowed { .. } => DomainNotAllowed,
            Self::PasswordAccountsRefused { .. } => PasswordAccountsRefused,
            Self::DirectoryRequired => DirectoryRequired,
            Self::TooManyInvitations { .. } => TooManyInvitations,
            Self::TooManyPhoneRequests { .. } => TooManyPhoneRequests,
            Self::TooManyResetRequests(..) => TooManyResetRequests,
            Self::TooManyTestCallbacks(..) => TooManyTestCallbacks,
            Self::TooManyNameProposals { .. } => TooManyNameProposals,
            Self::ImportNotFound => InvitationImportNotFound,
            Self::ImportNotReady { .. } => InvitationImportNotReady,
            Self::ImportFileUnusable { .. } => ImportFileUnusable,
            Self::TooManyImports => TooManyImports,
            Self::OrganisationMoved => OrganisationMoved,
            Self::JoinLinkNotFound => JoinLinkNotFound,
            Self::JoinLinkEnded => JoinLinkEnded,
            Self::JoinLinkFull => JoinLinkFull,
            Self::JoinLinkPaused => JoinLinkPaused,
            Self::JoinLinkUnrestricted => JoinLinkUnrestricted,
            Self::JoinLinkFieldsRequired => JoinLinkFieldsRequired,
            Self::JoinLinkRoleAdministrative => JoinLinkRoleAdministrative,
            Self::JoinLinksDisabled => JoinLinksDisabled,
            Self::TooManyJoinLinks => TooManyJoinLinks,
            Self::ApplicationNotFound => ApplicationNotFound,
            Self::AccessNotFound => AccessNotFound,
            Self::ApplicationWithoutRedirect => ApplicationWithoutRedirect,
            Self::ApplicationPublic => ApplicationPublic,
            Self::ApiReserved => ApiReserved,
            Self::RegistrationReserved => RegistrationReserved,
            Self::SubjectSourceReserved => SubjectSourceReserved,
            Self::CallbackNotRegistered => CallbackNotRegistered,
            Self::AddressForbidden { .. } => AddressForbidden,
            Self::AccessRequestNotFound => AccessRequestNotFound,
            Self::AccessRequestPending { .. } => AccessRequestPending,
            Self::AccessRequestSettled { .. } => AccessRequestSettled,
            Self::OwnRequest => OwnRequest,
            Self::AccessReviewNotFound => AccessReviewNotFound,
            Self::AccessReviewNotOpen => AccessReviewNotOpen,
            Self::TooManyAccessReviews => TooManyAccessReviews,
            Self::SelfReview => SelfReview,
            Self::TooManyReminders { .. } => TooManyReminders,
            Self::AlreadyGranted => AlreadyGranted,
            Self::MemberRequired => MemberRequired,
            Self::NothingToUndo => NothingToUndo,
            Self::InvitationSuperseded => InvitationSuperseded,
            Self::AddressSuppressed => AddressSuppressed,
            Self::LogoNotFound => LogoNotFound,
            Self::RequesterRequired => RequesterRequired,
        })
    }

    pub(super) fn metadata(&self) -> Metadata {
        let one = |key, value: &dyn ToString| vec![(key, value.to_string())];
        let optional =
            |key, id: &Option<kernel::Uuid>| Vec::from_iter(id.map(|id| (key, id.to_string())));
        match self {
            Self::Denied(cause) => denied::metadata(cause),
            Self::DeniedWithoutScope(cause, scope) => {
                [denied::metadata(cause), one("scope", scope)].concat()
            }
            Self::ScopeMissing(scope) => one("required", scope),
            Self::ScopeOrPermissionMissing(scope, permission) => {
                [one("required", scope), one("permission", &permission.as_str())].concat()
            }
            Self::DepthExceeded { max_depth } => one("max_depth", max_depth),
            Self::RoleLeftBehind { role } => one("role", role),
            Self::ExternalIdExists { external_id, organisation } => {
                [one("external_id", external_id), optional("organisation_id", organisation)]
                    .concat()
            }
            Self::AlreadyMember { user } => optional("user_id", user),
            Self::LastOwnerOf { organisation } => one("organisation", organisation),
            Self::RoleExists { id } => optional("role_id", id),
            Self::InvitationPending(pending) => one("invitation_id", &pending.id),
            Self::PrivilegedOrphan => one("cause", &"PRIVILEGED_ORPHAN"),
            Self::SignInPolicyLooser { field } => one("field", field),
            Self::LinkReplaced { help_text } => one("help_text", help_text),
            Self::DomainNotAllowed { domain } | Self::PasswordAccountsRefused { domain } => {
                one("domain", domain)
            }
            Self::TooManyInvitations { limit, .. } => one("limit", limit),
            Self::ImportNotReady { state } | Self::AccessRequestSettled { state } => {
                one("state", state)
            }
            Self::ImportFileUnusable { problem } => one("problem", problem),
            Self::AddressForbidden { host, .. } => one("host", host),
            Self::AccessRequestPending { id } => one("access_request_id", id),
            _ => Vec::new(),
        }
    }

    pub(super) fn retry_after(&self) -> Option<Duration> {
        match self {
            Self::TooManyStreams { retry_after }
            | Self::TooManyInvitations { retry_after, .. }
            | Self::TooManyPhoneRequests { retry_after }
            | Self::TooManyResetRequests(retry_after)
            | Self::TooManyTestCallbacks(retry_after)
            | Self::TooManyNameProposals { retry_after }
            | Self::TooManyReminders { retry_after } => Some(*retry_after),
            _ => None,
        }
    }

    /// The reason of a refusal, if the caller lacks a right. Only these refusals belong in the audit log.
    ///
    /// What callers may not see answers as if it did not exist, so "not found" counts too. A membership, an
    /// access and a user are missing only for callers who may see them, and a link only if it was copied wrongly.
    pub(crate) fn missing_right(&self) -> Option<ErrorReason> {
        if matches!(
            self,
            Self::MembershipNotFound
                | Self::AccessNotFound
                | Self::UserNotFound
                | Self::DeletionNotFound
                | Self::DirectoryNotFound
                | Self::GroupNotFound
                | Self::GroupMappingNotFound
                | Self::LinkInvalid
                | Self::LinkReplaced { .. }
        ) {
            return None;
        }
        self.reason()
            .filter(|reason| matches!(reason.code(), Code::PermissionDenied | Code::NotFound))
    }

    /// The reason of a refusal, and a message that includes its metadata and how long to wait.
    ///
    /// An import uses it, where each row has its own result. `None` for malformed input and for internal
    /// failures.
    pub(crate) fn reason_and_message(&self) -> Option<(ErrorReason, String)> {
        let reason = self.reason()?;
        let about = self.metadata().into_iter().map(|(name, value)| format!("{name}={value}"));
        let wait = self.retry_after().map(|wait| format!("in {} s", wait.as_secs().max(1)));
        let more: Vec<_> = about.chain(wait).collect();
        let more = if more.is_empty() { String::new() } else { format!(" ({})", more.join(", ")) };
        Some((reason, format!("{self}{more}")))
    }
}

pub(super) fn settled_message(state: &State) -> &'static str {
    match state {
        State::Accepted => "the invitation was already accepted",
        State::Revoked => "the invitation was revoked",
        State::Declined => "the invitation was declined",
        State::Expired => "the invitation has expired",
        State::Pending => "another call changed the invitation at the same time",
    }
}
