mod denied;
mod sources;
mod status;

use std::time::Duration;

use api::organisation::v1::ErrorReason;
use db::DbErr;
use kernel::{Fields, Uuid};
use tonic::{
    Code::{self, *},
    Status,
};

use self::denied::of_denied;
use crate::{
    domain::{permission::Permission, rights::Denied},
    entity::invitation::{PendingInvitation, State},
};

/// The error of a use case.
///
/// `proto/usher/organisation/v1/errors.proto` documents the reasons that callers get.
#[derive(Debug)]
pub(crate) enum Error {
    Invalid(Fields),
    /// The request was carried out before. This is its first answer, and no refusal.
    Repeated(Vec<u8>),
    RequestIdReused,
    UpgradeInProgress,
    Denied(Denied),
    ScopeMissing(&'static str),
    /// Either the scope or the permission would do.
    ScopeOrPermissionMissing(&'static str, Permission),
    /// A service account lacks a right, and also the scope that would do instead.
    DeniedWithoutScope(Denied, &'static str),
    CursorExpired,
    TooManyStreams {
        retry_after: Duration,
    },
    RootHasOwner,
    ResourceKeyTaken,
    ResourceProtected,
    ArchivedRootRequired,
    DeletionScheduled,
    DeletionStarted,
    DeletionNotFound,
    DirectoryNotFound,
    GroupNotFound,
    GroupNameTaken,
    /// The text says which limit is reached.
    GroupLimitReached(&'static str),
    GroupMappingNotFound,
    GroupMappingExists,
    RecentSignInRequired,
    OrganisationNotFound,
    DepthExceeded {
        max_depth: i32,
    },
    MovePointless,
    RoleLeftBehind {
        role: String,
    },
    ExternalIdExists {
        external_id: String,
        /// The organisation that has it, if the caller may see that.
        organisation: Option<Uuid>,
    },
    EtagMismatch,
    MembershipNotFound,
    UserNotFound,
    AlreadyMember {
        /// The member, if the caller may know them.
        user: Option<Uuid>,
    },
    MembershipSuspended,
    ApprovalRequired,
    ApiCredentialsDisabled,
    InvitationRequired,
    LastOwner,
    LastOwnerOf {
        organisation: String,
    },
    ServiceAccountBound,
    RoleNotFound,
    RoleExists {
        id: Option<Uuid>,
    },
    RoleHeld,
    RoleBuiltIn,
    InvitationNotFound,
    InvitationPending(PendingInvitation),
    HiddenInvitationPending,
    NotPending(State),
    InviterLostRight,
    ApplicationUnavailable,
    SelfInvitation,
    PrivilegedOrphan,
    PersonRequired,
    InviteeRequired,
    LinkRequired,
    SignInPolicyLooser {
        field: &'static str,
    },
    LinkInvalid,
    LinkReplaced {
        help_text: String,
    },
    AccountUnusable,
    AccountExists,
    DomainNotAllowed {
        domain: String,
    },
    PasswordAccountsRefused {
        domain: String,
    },
    DirectoryRequired,
    TooManyInvitations {
        limit: &'static str,
        retry_after: Duration,
    },
    TooManyPhoneRequests {
        retry_after: Duration,
    },
    TooManyResetRequests(Duration),
    TooManyTestCallbacks(Duration),
    TooManyNameProposals {
        retry_after: Duration,
    },
    ImportNotFound,
    ImportNotReady {
        state: &'static str,
    },
    ImportFileUnusable {
        problem: &'static str,
    },
    TooManyImports,
    JoinLinkNotFound,
    JoinLinkEnded,
    JoinLinkFull,
    JoinLinkPaused,
    JoinLinkUnrestricted,
    JoinLinkFieldsRequired,
    JoinLinkRoleAdministrative,
    JoinLinksDisabled,
    TooManyJoinLinks,
    ApplicationNotFound,
    AccessNotFound,
    ApplicationWithoutRedirect,
    ApplicationPublic,
    ApiReserved,
    RegistrationReserved,
    SubjectSourceReserved,
    CallbackNotRegistered,
    AddressForbidden {
        host: String,
        why: &'static str,
    },
    AccessRequestNotFound,
    AccessRequestPending {
        id: Uuid,
    },
    AccessRequestSettled {
        state: &'static str,
    },
    OwnRequest,
    AccessReviewNotFound,
    AccessReviewNotOpen,
    TooManyAccessReviews,
    SelfReview,
    TooManyReminders {
        retry_after: Duration,
    },
    AlreadyGranted,
    MemberRequired,
    RequesterRequired,
    NothingToUndo,
    InvitationSuperseded,
    AddressSuppressed,
    LogoNotFound,
    Database(DbErr),
    Peer(Box<Status>),
    /// A status that the caller gets unchanged, and that stays out of the audit log.
    Unaudited(Box<Status>),
    Internal(String),
}

const DOMAIN: &str = "organisation.usher";

/// A refusal as callers get it.
struct Refusal {
    code: Code,
    reason: ErrorReason,
    message: &'static str,
    metadata: Vec<(&'static str, String)>,
    retry_after: Option<Duration>,
}

fn plain(code: Code, reason: ErrorReason, message: &'static str) -> Option<Refusal> {
    Some(Refusal { code, reason, message, metadata: Vec::new(), retry_after: None })
}

fn with(
    code: Code,
    reason: ErrorReason,
    message: &'static str,
    key: &'static str,
    value: impl ToString,
) -> Option<Refusal> {
    let metadata = vec![(key, value.to_string())];
    Some(Refusal { code, reason, message, metadata, retry_after: None })
}

impl Refusal {
    /// Adds metadata, if there is a value.
    fn and(mut self, key: &'static str, value: Option<impl ToString>) -> Option<Self> {
        self.metadata.extend(value.map(|value| (key, value.to_string())));
        Some(self)
    }
}

impl Error {
    /// The reason of a refusal. `None` for malformed input and for internal failures.
    pub(crate) fn reason(&self) -> Option<ErrorReason> {
        self.refusal().map(|refusal| refusal.reason)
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
        let refusal = self.refusal().filter(|it| matches!(it.code, PermissionDenied | NotFound))?;
        Some(refusal.reason)
    }

    /// The reason of a refusal, and a message that includes its metadata and how long to wait.
    ///
    /// An import uses it, where each row has its own result. `None` for malformed input and for internal
    /// failures.
    pub(crate) fn reason_and_message(&self) -> Option<(ErrorReason, String)> {
        let Refusal { code: _, reason, message, metadata, retry_after } = self.refusal()?;
        let about = metadata.iter().map(|(name, value)| format!("{name}={value}"));
        let wait = retry_after.map(|wait| format!("in {} s", wait.as_secs().max(1)));
        let more: Vec<_> = about.chain(wait).collect();
        let more = if more.is_empty() { String::new() } else { format!(" ({})", more.join(", ")) };
        Some((reason, format!("{message}{more}")))
    }

    /// The table of all refusals: code, reason, message and metadata.
    #[rustfmt::skip]
    fn refusal(&self) -> Option<Refusal> {
        match self {
            Self::Invalid(_) | Self::Repeated(_) | Self::Database(_) | Self::Peer(_) | Self::Unaudited(_) | Self::Internal(_) => None,
            Self::Denied(denied) => of_denied(denied),
            Self::NotPending(state) => of_state(*state),
            Self::RequestIdReused => plain(AlreadyExists, ErrorReason::RequestIdReused, "this request_id was already used for a different request; choose a new one"),
            Self::UpgradeInProgress => plain(FailedPrecondition, ErrorReason::UpgradeInProgress, "a running process of an older release would mishandle this; finish the upgrade first"),
            Self::ScopeMissing(scope) => with(PermissionDenied, ErrorReason::ScopeMissing, "the access token lacks a required scope", "required", scope),
            Self::ScopeOrPermissionMissing(scope, permission) => with(PermissionDenied, ErrorReason::ScopeMissing, "you may not ask about others at this organisation", "required", scope)?.and("permission", Some(permission.as_str())),
            Self::DeniedWithoutScope(denied, scope) => of_denied(denied)?.and("scope", Some(scope)),
            Self::CursorExpired => plain(FailedPrecondition, ErrorReason::CursorExpired, "the changes after this cursor are no longer kept; get a new cursor, and list everything again"),
            Self::TooManyStreams { retry_after } => Some(Refusal {
                retry_after: Some(*retry_after),
                ..plain(ResourceExhausted, ErrorReason::TooManyStreams, "too many streams were opened; try again later")?
            }),
            Self::ResourceKeyTaken => plain(AlreadyExists, ErrorReason::ResourceKeyTaken, "another resource has this key, or this resource has another one"),
            Self::ResourceProtected => plain(PermissionDenied, ErrorReason::ResourceProtected, "this, or something below it, is protected; ask an administrator of the platform"),
            Self::ArchivedRootRequired => plain(FailedPrecondition, ErrorReason::ArchivedRootRequired, "only an archived root can be deleted"),
            Self::DeletionScheduled => plain(FailedPrecondition, ErrorReason::DeletionScheduled, "the root is being deleted; the platform owner can cancel that until it starts"),
            Self::DeletionStarted => plain(FailedPrecondition, ErrorReason::DeletionStarted, "the deletion has started, and can no longer be cancelled"),
            Self::DeletionNotFound => plain(NotFound, ErrorReason::DeletionNotFound, "no deletion is scheduled for this organisation"),
            Self::DirectoryNotFound => plain(NotFound, ErrorReason::DirectoryNotFound, "there is no such directory"),
            Self::GroupNotFound => plain(NotFound, ErrorReason::GroupNotFound, "the directory has no such group"),
            Self::GroupNameTaken => plain(AlreadyExists, ErrorReason::GroupNameTaken, "another group of the directory has this name"),
            Self::GroupLimitReached(limit) => plain(FailedPrecondition, ErrorReason::GroupLimitReached, limit),
            Self::GroupMappingNotFound => plain(NotFound, ErrorReason::GroupMappingNotFound, "there is no such group mapping, or its change can no longer be undone"),
            Self::GroupMappingExists => plain(AlreadyExists, ErrorReason::GroupMappingExists, "this group already has a mapping to this organisation"),
            Self::RootHasOwner => plain(FailedPrecondition, ErrorReason::RootHasOwner, "the onboarding is over: this root has had an owner, or staff have revoked its invitation"),
            Self::RecentSignInRequired => plain(FailedPrecondition, ErrorReason::RecentSignInRequired, "sign in again, and repeat this within five minutes"),
            Self::OrganisationNotFound => plain(NotFound, ErrorReason::OrganisationNotFound, "there is no such organisation"),
            Self::DepthExceeded { max_depth } => with(FailedPrecondition, ErrorReason::DepthExceeded, "the tree of organisations would become deeper than the limit", "max_depth", max_depth),
            Self::MovePointless => plain(FailedPrecondition, ErrorReason::MovePointless, "an organisation cannot be moved below itself or to the parent that it already has"),
            Self::RoleLeftBehind { role } => with(FailedPrecondition, ErrorReason::RoleLeftBehind, "the organisation uses a role that the new root does not have; replace the role first", "role", role),
            Self::ExternalIdExists { external_id, organisation } => with(AlreadyExists, ErrorReason::ExternalIdExists, "another organisation of the same root has this external identifier", "external_id", external_id)?.and("organisation_id", *organisation),
            Self::EtagMismatch => plain(Aborted, ErrorReason::EtagMismatch, "this has changed since you read it; read it again"),
            Self::MembershipNotFound => plain(NotFound, ErrorReason::MembershipNotFound, "there is no such membership"),
            Self::UserNotFound => plain(NotFound, ErrorReason::UserNotFound, "there is no such user or service account"),
            Self::AlreadyMember { user } => plain(AlreadyExists, ErrorReason::AlreadyMember, "this person is already a member")?.and("user_id", *user),
            Self::MembershipSuspended => plain(FailedPrecondition, ErrorReason::MembershipSuspended, "this person's membership is suspended"),
            Self::ApiCredentialsDisabled => plain(FailedPrecondition, ErrorReason::ApiCredentialsDisabled, "the platform has not turned on API credentials; its operator can set api_credentials_per_root"),
            Self::ApprovalRequired => plain(FailedPrecondition, ErrorReason::ApprovalRequired, "this organisation requires an approval for new members and additional rights; invite the person, or let them request access"),
            Self::InvitationRequired => plain(FailedPrecondition, ErrorReason::InvitationRequired, "this person must agree to the membership; invite them instead"),
            Self::LastOwner => plain(FailedPrecondition, ErrorReason::LastOwner, "a root organisation needs an active owner whose membership does not end; make another person owner first"),
            Self::LastOwnerOf { organisation } => with(FailedPrecondition, ErrorReason::LastOwner, "this person is the last owner of an organisation; make another person owner first", "organisation", organisation),
            Self::ServiceAccountBound => plain(FailedPrecondition, ErrorReason::ServiceAccountBound, "this service account was made for another organisation"),
            Self::RoleNotFound => plain(NotFound, ErrorReason::RoleNotFound, "there is no such role"),
            Self::RoleExists { id } => plain(AlreadyExists, ErrorReason::RoleExists, "a role with this key already exists")?.and("role_id", *id),
            Self::RoleHeld => plain(FailedPrecondition, ErrorReason::RoleHeld, "the role is in use; name a role that replaces it"),
            Self::RoleBuiltIn => plain(FailedPrecondition, ErrorReason::RoleBuiltIn, "built-in roles cannot be changed or deleted"),
            Self::InvitationNotFound => plain(NotFound, ErrorReason::InvitationNotFound, "there is no such invitation"),
            Self::InvitationPending(PendingInvitation { id, .. }) => with(AlreadyExists, ErrorReason::InvitationPending, "this address already has a pending invitation to this organisation; reissue that one", "invitation_id", id),
            Self::HiddenInvitationPending => plain(AlreadyExists, ErrorReason::InvitationPending, "this address already has a pending invitation to this organisation, which this application cannot change; wait until it is accepted, or revoke it in Usher's console"),
            Self::InviterLostRight => plain(FailedPrecondition, ErrorReason::InviterLostRight, "the inviter may no longer offer these roles; ask for a new invitation"),
            Self::ApplicationUnavailable => plain(FailedPrecondition, ErrorReason::InviterLostRight, "the organisation can no longer use the offered application; ask for a new invitation"),
            Self::SelfInvitation => plain(FailedPrecondition, ErrorReason::InviterLostRight, "the inviter has invited themselves, and may not offer this; revoke the invitation, and invite them again"),
            Self::PrivilegedOrphan => with(FailedPrecondition, ErrorReason::InviterLostRight, "the inviter may no longer offer these roles; check the address, then take the invitation over, or name each of its roles, application roles and attributes in the update", "cause", "PRIVILEGED_ORPHAN"),
            Self::PersonRequired => plain(PermissionDenied, ErrorReason::PersonRequired, "only a person can do this"),
            Self::InviteeRequired => plain(PermissionDenied, ErrorReason::InviteeRequired, "only the invitee can do this"),
            Self::LinkRequired => plain(PermissionDenied, ErrorReason::InviteeRequired, "this invitation went to an address that may no longer be yours; use the link in its email, or ask for a new invitation"),
            Self::SignInPolicyLooser { field } => with(PermissionDenied, ErrorReason::SignInPolicyLooser, "only a manager of the organisation above can set a policy that is looser than the inherited one, or than one that was set from above", "field", field),
            Self::LinkInvalid => plain(NotFound, ErrorReason::LinkInvalid, "this link is not valid"),
            Self::LinkReplaced { help_text } => with(NotFound, ErrorReason::LinkInvalid, "this link is not valid", "help_text", help_text),
            Self::AccountUnusable => plain(FailedPrecondition, ErrorReason::AccountUnusable, "this account cannot sign in"),
            Self::AccountExists => plain(AlreadyExists, ErrorReason::AccountExists, "this address already has an account"),
            Self::DomainNotAllowed { domain } => with(FailedPrecondition, ErrorReason::DomainNotAllowed, "this organisation does not allow addresses of this email domain", "domain", domain),
            Self::PasswordAccountsRefused { domain } => with(FailedPrecondition, ErrorReason::PasswordAccountsRefused, "this organisation takes only SSO users, and no identity provider has this email domain", "domain", domain),
            Self::DirectoryRequired => plain(FailedPrecondition, ErrorReason::DirectoryRequired, "this organisation refuses password accounts; link your account to your identity provider, then accept again"),
            Self::TooManyInvitations { limit, retry_after } => Some(Refusal {
                retry_after: Some(*retry_after),
                ..with(ResourceExhausted, ErrorReason::TooManyInvitations, "too many invitations; try again later", "limit", limit)?
            }),
            Self::TooManyPhoneRequests { retry_after } => Some(Refusal {
                retry_after: Some(*retry_after),
                ..plain(ResourceExhausted, ErrorReason::TooManyPhoneRequests, "too many phone numbers were requested; try again later")?
            }),
            Self::TooManyResetRequests(retry_after) => Some(Refusal {
                retry_after: Some(*retry_after),
                ..plain(ResourceExhausted, ErrorReason::TooManyResetRequests, "too many MFA resets were requested; try again later")?
            }),
            Self::TooManyTestCallbacks(retry_after) => Some(Refusal {
                retry_after: Some(*retry_after),
                ..plain(ResourceExhausted, ErrorReason::TooManyTestCallbacks, "too many test webhooks were sent; try again in a minute")?
            }),
            Self::TooManyNameProposals { retry_after } => Some(Refusal {
                retry_after: Some(*retry_after),
                ..plain(ResourceExhausted, ErrorReason::TooManyNameProposals, "too many names were proposed; try again later")?
            }),
            Self::ImportNotFound => plain(NotFound, ErrorReason::InvitationImportNotFound, "there is no such import"),
            Self::ImportNotReady { state } => with(FailedPrecondition, ErrorReason::InvitationImportNotReady, "the import cannot be started or stopped now", "state", state),
            Self::ImportFileUnusable { problem } => with(FailedPrecondition, ErrorReason::ImportFileUnusable, "the file cannot be imported", "problem", problem),
            Self::TooManyImports => plain(ResourceExhausted, ErrorReason::TooManyImports, "the organisation has 50 imports; delete one first"),
            Self::JoinLinkNotFound => plain(NotFound, ErrorReason::JoinLinkNotFound, "there is no such join link"),
            Self::JoinLinkEnded => plain(FailedPrecondition, ErrorReason::JoinLinkEnded, "the join link has ended; use a new link, or a personal invitation"),
            Self::JoinLinkFull => plain(FailedPrecondition, ErrorReason::JoinLinkFull, "the join link has no uses left; use a new link, or a personal invitation"),
            Self::JoinLinkPaused => plain(FailedPrecondition, ErrorReason::JoinLinkPaused, "the join link does not work at the moment; ask its creator"),
            Self::JoinLinkUnrestricted => plain(FailedPrecondition, ErrorReason::JoinLinkUnrestricted, "a join link needs allowed email domains, unless the organisation requires approval"),
            Self::JoinLinkFieldsRequired => plain(FailedPrecondition, ErrorReason::JoinLinkFieldsRequired, "the organisation requires a name or an institution, so join links do not work there"),
            Self::JoinLinkRoleAdministrative => plain(FailedPrecondition, ErrorReason::JoinLinkRoleAdministrative, "a join link cannot lead to an administrative role; invite the person instead"),
            Self::JoinLinksDisabled => plain(FailedPrecondition, ErrorReason::JoinLinksDisabled, "the platform has turned join links off; its operator can set join_links"),
            Self::TooManyJoinLinks => plain(ResourceExhausted, ErrorReason::TooManyJoinLinks, "the organisation has 100 active join links; revoke one first"),
            Self::ApplicationNotFound => plain(NotFound, ErrorReason::ApplicationNotFound, "there is no such application"),
            Self::AccessNotFound => plain(NotFound, ErrorReason::AccessNotFound, "this person has no access to the application"),
            Self::ApplicationWithoutRedirect => plain(FailedPrecondition, ErrorReason::ApplicationWithoutRedirect, "the application has no redirect URL"),
            Self::ApplicationPublic => plain(FailedPrecondition, ErrorReason::ApplicationPublic, "a public application has no client secret"),
            Self::ApiReserved => plain(PermissionDenied, ErrorReason::ApiReserved, "only somebody who manages the applications of the whole platform can allow the scopes api and api.manage"),
            Self::RegistrationReserved => plain(PermissionDenied, ErrorReason::RegistrationReserved, "letting everybody create an account needs the permission applications.manage at the platform"),
            Self::SubjectSourceReserved => plain(PermissionDenied, ErrorReason::SubjectSourceReserved, "changing subject_source needs the permission applications.manage at the platform"),
            Self::CallbackNotRegistered => plain(PermissionDenied, ErrorReason::CallbackNotRegistered, "the application has not registered the callback's host"),
            Self::AddressForbidden { host, why } => with(FailedPrecondition, ErrorReason::AddressForbidden, why, "host", host),
            Self::AccessRequestNotFound => plain(NotFound, ErrorReason::AccessRequestNotFound, "there is no such access request"),
            Self::AccessRequestPending { id } => with(AlreadyExists, ErrorReason::AccessRequestPending, "there is already a pending request for this", "access_request_id", id),
            Self::AccessRequestSettled { state } => with(FailedPrecondition, ErrorReason::AccessRequestSettled, "the request is no longer pending", "state", state),
            Self::OwnRequest => plain(PermissionDenied, ErrorReason::OwnRequest, "you cannot decide a request that you made or proposed, or the request of a person whom you invited"),
            Self::AccessReviewNotFound => plain(NotFound, ErrorReason::AccessReviewNotFound, "there is no such access review"),
            Self::AccessReviewNotOpen => plain(FailedPrecondition, ErrorReason::AccessReviewNotOpen, "the review is closed, or is still being filled"),
            Self::TooManyAccessReviews => plain(ResourceExhausted, ErrorReason::TooManyAccessReviews, "the organisation has 10 reviews that are open, repeat, or began within a day"),
            Self::SelfReview => plain(PermissionDenied, ErrorReason::SelfReview, "you cannot review your own access"),
            Self::TooManyReminders { retry_after } => Some(Refusal {
                retry_after: Some(*retry_after),
                ..plain(ResourceExhausted, ErrorReason::TooManyReminders, "the reviewers were reminded less than a day ago")?
            }),
            Self::AlreadyGranted => plain(AlreadyExists, ErrorReason::AlreadyGranted, "the requester already has this"),
            Self::MemberRequired => plain(FailedPrecondition, ErrorReason::MemberRequired, "only an active member of the organisation can request or get this"),
            Self::NothingToUndo => plain(FailedPrecondition, ErrorReason::NothingToUndo, "there was no such removal or rejection within the last day, or the person has left or lost their access since; invite them instead"),
            Self::InvitationSuperseded => plain(FailedPrecondition, ErrorReason::InvitationSuperseded, "this invitation no longer applies; ask for a new one"),
            Self::AddressSuppressed => plain(FailedPrecondition, ErrorReason::AddressSuppressed, "the address is on the suppression list, so nothing was sent; lift the suppression, or correct the address"),
            Self::LogoNotFound => plain(NotFound, ErrorReason::LogoNotFound, "there is no such logo"),
            Self::RequesterRequired => plain(PermissionDenied, ErrorReason::RequesterRequired, "only the requester, or the person who proposed it, can withdraw the request"),
        }
    }
}

fn of_state(state: State) -> Option<Refusal> {
    let (reason, message) = match state {
        State::Accepted => (ErrorReason::InvitationAccepted, "the invitation was already accepted"),
        State::Revoked => (ErrorReason::InvitationRevoked, "the invitation was revoked"),
        State::Declined => (ErrorReason::InvitationDeclined, "the invitation was declined"),
        State::Expired => (ErrorReason::InvitationExpired, "the invitation has expired"),
        // A pending invitation gets here only if another call changed it in the meantime.
        State::Pending => return None,
    };
    plain(FailedPrecondition, reason, message)
}
