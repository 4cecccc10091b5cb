mod denied;
mod refusal;
mod sources;
mod status;

use std::time::Duration;

use db::DbErr;
use kernel::{Fields, Uuid};
use tonic::Status;

use crate::{
    domain::{permission::Permission, rights::Denied},
    entity::invitation::{PendingInvitation, State},
};

/// The error of a use case, with the message that its caller gets.
///
/// `proto/usher/organisation/v1/errors.proto` documents the reasons that callers get.
#[derive(Debug, thiserror::Error)]
pub(crate) enum Error {
    #[error("{0}")]
    Invalid(Fields),
    /// The request was carried out before. This is its first answer, and no refusal.
    #[error("the request was carried out before")]
    Repeated(Vec<u8>),
    #[error("this request_id was already used for a different request; choose a new one")]
    RequestIdReused,
    #[error("{}", denied::message(.0))]
    Denied(Denied),
    #[error("the access token lacks a required scope")]
    ScopeMissing(&'static str),
    /// Either the scope or the permission would do.
    #[error("you may not ask about others at this organisation")]
    ScopeOrPermissionMissing(&'static str, Permission),
    /// A service account lacks a right, and also the scope that would do instead.
    #[error("{}", denied::message(.0))]
    DeniedWithoutScope(Denied, &'static str),
    #[error(
        "the changes after this cursor are no longer kept; get a new cursor, and list \
         everything again"
    )]
    CursorExpired,
    #[error("too many streams were opened; try again later")]
    TooManyStreams { retry_after: Duration },
    #[error(
        "the onboarding is over: this root has had an owner, or staff have revoked its invitation"
    )]
    RootHasOwner,
    #[error("another resource has this key, or this resource has another one")]
    ResourceKeyTaken,
    #[error("this, or something below it, is protected; ask an administrator of the platform")]
    ResourceProtected,
    #[error("only an archived root can be deleted")]
    ArchivedRootRequired,
    #[error("the root is being deleted; the platform owner can cancel that until it starts")]
    DeletionScheduled,
    #[error("the deletion has started, and can no longer be cancelled")]
    DeletionStarted,
    #[error("no deletion is scheduled for this organisation")]
    DeletionNotFound,
    #[error("there is no such directory")]
    DirectoryNotFound,
    #[error("the directory has no such group")]
    GroupNotFound,
    #[error("another group of the directory has this name")]
    GroupNameTaken,
    /// The text says which limit is reached.
    #[error("{0}")]
    GroupLimitReached(&'static str),
    #[error("there is no such group mapping, or its change can no longer be undone")]
    GroupMappingNotFound,
    #[error("this group already has a mapping to this organisation")]
    GroupMappingExists,
    #[error("sign in again, and repeat this within five minutes")]
    RecentSignInRequired,
    #[error("there is no such organisation")]
    OrganisationNotFound,
    #[error("the tree of organisations would become deeper than the limit")]
    DepthExceeded { max_depth: i32 },
    #[error("an organisation cannot be moved below itself or to the parent that it already has")]
    MovePointless,
    #[error(
        "nothing can leave a root with its own directory, and a root with allows_own_sso cannot be moved"
    )]
    RootHasSso,
    #[error("the platform has switched the directory off")]
    DirectoryOff,
    #[error("a process of the previous release still runs; finish the upgrade first")]
    UpgradeInProgress,
    #[error(
        "a customer's own SSO manages this account, so it gets no role at the platform; use another address"
    )]
    AccountManagedByRoot,
    #[error("the organisation uses a role that the new root does not have; replace the role first")]
    RoleLeftBehind { role: String },
    #[error("another organisation of the same root has this external identifier")]
    ExternalIdExists {
        external_id: String,
        /// The organisation that has it, if the caller may see that.
        organisation: Option<Uuid>,
    },
    #[error("this has changed since you read it; read it again")]
    EtagMismatch,
    #[error("there is no such membership")]
    MembershipNotFound,
    #[error("there is no such user or service account")]
    UserNotFound,
    #[error("this person is already a member")]
    AlreadyMember {
        /// The member, if the caller may know them.
        user: Option<Uuid>,
    },
    #[error("this person's membership is suspended")]
    MembershipSuspended,
    #[error(
        "this organisation requires an approval for new members and additional rights; invite \
         the person, or let them request access"
    )]
    ApprovalRequired,
    #[error(
        "the platform has not turned on API credentials; its operator can set \
         api_credentials_per_root"
    )]
    ApiCredentialsDisabled,
    #[error("this person must agree to the membership; invite them instead")]
    InvitationRequired,
    #[error(
        "a root organisation needs an active owner whose membership does not end; make \
         another person owner first"
    )]
    LastOwner,
    #[error("this person is the last owner of an organisation; make another person owner first")]
    LastOwnerOf { organisation: String },
    #[error("this service account was made for another organisation")]
    ServiceAccountBound,
    #[error("there is no such role")]
    RoleNotFound,
    #[error("a role with this key already exists")]
    RoleExists { id: Option<Uuid> },
    #[error("the role is in use; name a role that replaces it")]
    RoleHeld,
    #[error("built-in roles cannot be changed or deleted")]
    RoleBuiltIn,
    #[error("there is no such invitation")]
    InvitationNotFound,
    #[error("this address already has a pending invitation to this organisation; reissue that one")]
    InvitationPending(PendingInvitation),
    #[error(
        "this address already has a pending invitation to this organisation, which this \
         application cannot change; wait until it is accepted, or revoke it in Usher's \
         console"
    )]
    HiddenInvitationPending,
    #[error("{}", refusal::settled_message(.0))]
    NotPending(State),
    #[error("the inviter may no longer offer these roles; ask for a new invitation")]
    InviterLostRight,
    #[error("the organisation can no longer use the offered application; ask for a new invitation")]
    ApplicationUnavailable,
    #[error(
        "the inviter has invited themselves, and may not offer this; revoke the invitation, \
         and invite them again"
    )]
    SelfInvitation,
    #[error(
        "the inviter may no longer offer these roles; check the address, then take the \
         invitation over, or name each of its roles, application roles and attributes in the \
         update"
    )]
    PrivilegedOrphan,
    #[error("only a person can do this")]
    PersonRequired,
    #[error("only the invitee can do this")]
    InviteeRequired,
    #[error(
        "this invitation went to an address that may no longer be yours; use the link in its \
         email, or sign in with SSO again"
    )]
    LinkRequired,
    #[error(
        "only a manager of the organisation above can set a policy that is looser than the \
         inherited one, or than one that was set from above"
    )]
    SignInPolicyLooser { field: &'static str },
    #[error("this link is not valid")]
    LinkInvalid,
    #[error("this link is not valid")]
    LinkReplaced { help_text: String },
    #[error("this account cannot sign in")]
    AccountUnusable,
    #[error("this address already has an account")]
    AccountExists,
    #[error("this organisation does not allow addresses of this email domain")]
    DomainNotAllowed { domain: String },
    #[error(
        "this organisation takes only SSO users, and no identity provider has this email domain"
    )]
    PasswordAccountsRefused { domain: String },
    #[error(
        "this organisation refuses password accounts; link your account to your identity \
         provider, then accept again"
    )]
    DirectoryRequired,
    #[error("too many invitations; try again later")]
    TooManyInvitations { limit: &'static str, retry_after: Duration },
    #[error("too many phone numbers were requested; try again later")]
    TooManyPhoneRequests { retry_after: Duration },
    #[error("too many MFA resets were requested; try again later")]
    TooManyResetRequests(Duration),
    #[error("too many test webhooks were sent; try again in a minute")]
    TooManyTestCallbacks(Duration),
    #[error("too many names were proposed; try again later")]
    TooManyNameProposals { retry_after: Duration },
    #[error("there is no such import")]
    ImportNotFound,
    #[error("the import cannot be started or stopped now")]
    ImportNotReady { state: &'static str },
    #[error("the file cannot be imported")]
    ImportFileUnusable { problem: &'static str },
    #[error("the organisation has 50 imports; delete one first")]
    TooManyImports,
    #[error("the organisation was moved after the upload; upload the file again")]
    OrganisationMoved,
    #[error("there is no such join link")]
    JoinLinkNotFound,
    #[error("the join link has ended; use a new link, or a personal invitation")]
    JoinLinkEnded,
    #[error("the join link has no uses left; use a new link, or a personal invitation")]
    JoinLinkFull,
    #[error("the join link does not work at the moment; ask its creator")]
    JoinLinkPaused,
    #[error("a join link needs allowed email domains, unless the organisation requires approval")]
    JoinLinkUnrestricted,
    #[error("the organisation requires a name or an institution, so join links do not work there")]
    JoinLinkFieldsRequired,
    #[error("a join link cannot lead to an administrative role; invite the person instead")]
    JoinLinkRoleAdministrative,
    #[error("the platform has turned join links off; its operator can set join_links")]
    JoinLinksDisabled,
    #[error("the organisation has 100 active join links; revoke one first")]
    TooManyJoinLinks,
    #[error("there is no such application")]
    ApplicationNotFound,
    #[error("this person has no access to the application")]
    AccessNotFound,
    #[error(
        "the application has no redirect URL, no device grant, and no client with access_from_api"
    )]
    ApplicationWithoutRedirect,
    #[error("a public application has no client secret")]
    ApplicationPublic,
    #[error(
        "only somebody who manages the applications of the whole platform can allow the \
         scopes api and api.manage"
    )]
    ApiReserved,
    #[error(
        "letting everybody create an account needs the permission applications.manage at the \
         platform"
    )]
    RegistrationReserved,
    #[error("changing subject_source needs the permission applications.manage at the platform")]
    SubjectSourceReserved,
    #[error("the application has not registered the callback's host")]
    CallbackNotRegistered,
    #[error("{why}")]
    AddressForbidden { host: String, why: &'static str },
    #[error("there is no such access request")]
    AccessRequestNotFound,
    #[error("there is already a pending request for this")]
    AccessRequestPending { id: Uuid },
    #[error("the request is no longer pending")]
    AccessRequestSettled { state: &'static str },
    #[error(
        "you cannot decide a request that you made or proposed, or the request of a person \
         whom you invited"
    )]
    OwnRequest,
    #[error("there is no such access review")]
    AccessReviewNotFound,
    #[error("the review is closed, or is still being filled")]
    AccessReviewNotOpen,
    #[error("the organisation has 10 reviews that are open, repeat, or began within a day")]
    TooManyAccessReviews,
    #[error("you cannot review your own access")]
    SelfReview,
    #[error("the reviewers were reminded less than a day ago")]
    TooManyReminders { retry_after: Duration },
    #[error("the requester already has this")]
    AlreadyGranted,
    #[error("only an active member of the organisation can request or get this")]
    MemberRequired,
    #[error("only the requester, or the person who proposed it, can withdraw the request")]
    RequesterRequired,
    #[error(
        "there was no such removal or rejection within the last day, or the person has left \
         or lost their access since; invite them instead"
    )]
    NothingToUndo,
    #[error("this invitation no longer applies; ask for a new one")]
    InvitationSuperseded,
    #[error(
        "the address is on the suppression list, so nothing was sent; lift the suppression, \
         or correct the address"
    )]
    AddressSuppressed,
    #[error("there is no such logo")]
    LogoNotFound,
    #[error("{0}")]
    Database(DbErr),
    #[error("another service has failed")]
    Peer(Box<Status>),
    #[error("the secret key is wrong")]
    SecretKeyWrong,
    /// A status that the caller gets unchanged, and that stays out of the audit log.
    #[error("the call was refused")]
    Unaudited(Box<Status>),
    #[error("{0}")]
    Internal(String),
}
