//! The meaning of each audit record after a restore.

use std::collections::BTreeSet;

use api::organisation::v1::AuditRecord;
use kernel::{AuditAction, AuditReason, DetailKind, Uuid, parse_id};

use super::loss::{Loss, Task};
use crate::{
    domain::role::BuiltIn,
    entity::organisation::PLATFORM,
    foundation::audit::write::{FORMER_MEMBER, INVITEE},
};

/// The effect of a record on a [`Loss`].
pub(super) enum Effect {
    Make,
    Undo,
    /// The membership ends.
    End,
    /// These are now all keys of roles or permissions. The identifier is that of the roles' application.
    Set(Option<Uuid>, BTreeSet<String>),
    /// These roles are granted, and others stay.
    Add(Option<Uuid>, BTreeSet<String>),
}

/// Returns the effects of a record that is no refusal. `None` if this release cannot interpret it.
///
/// `directory` is the actor, if that is a directory.
pub(super) fn effects(
    record: &AuditRecord,
    directory: Option<Uuid>,
) -> Option<Vec<(Loss, Effect)>> {
    use AuditAction::*;
    use Effect::{Add, End, Make, Set, Undo};

    let action = AuditAction::parse(&record.action)?;
    let id = parse_id(&record.target_id).unwrap_or_default();
    let organisation = parse_id(&record.organisation_id).unwrap_or_default();
    let details = &record.details;
    let application = DetailKind::Application.words(details).find_map(|it| parse_id(it).ok());
    let keys = |kind: DetailKind| BTreeSet::from_iter(kind.words(details).map(str::to_owned));
    let set = |kind: DetailKind| kind.find(details).map(|_| Set(None, keys(kind)));
    let has = |kind: DetailKind, any: &[&str]| kind.words(details).any(|it| any.contains(&it));
    let has_field = |any: &[&str]| has(DetailKind::Field, any);
    let rights = Loss::Rights { member: id, organisation };
    let task = |task| Loss::Task(task, id);
    let make = |loss| vec![(loss, Make)];
    let make_if = |losses: &[(bool, Loss)]| {
        Vec::from_iter(losses.iter().filter(|it| it.0).map(|it| (it.1.clone(), Make)))
    };
    let suspension = match directory {
        Some(directory) => Loss::Deactivation { user: id, directory },
        None => Loss::Suspension(id),
    };
    let is_repair = AuditReason::find(details) == Some(AuditReason::FullSync);
    let is_invitation = record.target_kind == "invitation";
    let is_revoked = is_invitation && has(DetailKind::State, &["revoked"]);
    let is_request = record.target_kind == "access_request";

    Some(match action {
        AccessRequestsReject | AccessRequestsWithdraw if is_request => {
            make(task(Task::AccessRequest))
        }
        AccessRequestsReopen if is_request => vec![(task(Task::AccessRequest), Undo)],
        InvitationsCorrectEmail | InvitationsReplaceOwner if is_revoked => {
            vec![(Loss::Revocation(id), Make), (task(Task::Replacement), Make)]
        }

        // The consequences of a change are recorded under its action.
        _ if is_request => Vec::new(),
        _ if is_revoked => make(Loss::Revocation(id)),
        _ if is_invitation && has(DetailKind::State, &["accepted"]) => make(Loss::Acceptance(id)),
        MembersRemove if [FORMER_MEMBER, INVITEE].contains(&record.target_kind.as_str()) => {
            make(Loss::Exclusion { member: id, organisation })
        }
        UsersDispose | UsersErase | ServiceAccountsDelete if record.target_kind == "membership" => {
            vec![(rights, End)]
        }

        // An account that cannot be erased is at least suspended.
        UsersErase => vec![(Loss::Erasure(id), Make), (suspension, Make)],
        UsersSuspend => make(suspension),
        UsersResume => vec![(suspension, Undo)],
        UsersChangePassword => make(Loss::Password(id)),
        UsersUpdate if DetailKind::RecoveryCode.find(details).is_some() => {
            let code = parse_id(DetailKind::RecoveryCode.find(details)?).ok()?;
            make(Loss::RecoveryCode { user: id, id: code })
        }
        UsersUpdate if has_field(&["identity_unlinked"]) => {
            let link = parse_id(DetailKind::LinkedIdentity.find(details)?).ok()?;
            make(Loss::LinkedIdentity { user: id, id: link })
        }
        UsersUpdate | UsersChangeEmail | UsersCorrectEmail | UsersReleaseEmail => {
            let is_address = has_field(&["recovery_email", "email_dispute", "email_replacement"]);
            // An address that staff replace takes its password with it.
            let is_replaced = action != UsersUpdate && has_field(&["email_replacement"]);
            let is_password = has_field(&["must_change_password"]);
            // A link to a directory removes the password, and the end of a link does not bring it back.
            let is_removed = has_field(&["has_password", "directory_id"]);
            make_if(&[
                (is_removed, Loss::PasswordRemoval(id)),
                (is_password || is_replaced, Loss::Password(id)),
                (is_address || action != UsersUpdate, task(Task::Address)),
                (has_field(&FACTOR_FIELDS), task(Task::Factors)),
                (has_field(&["directory_id", "provisioned_by_id"]), task(Task::DirectoryLink)),
            ])
        }

        ServiceAccountsDelete => make(Loss::ServiceAccountDeletion(id)),
        // A full sync has missed the account, or found it again. That does not tell whether it was disabled.
        ServiceAccountsDisable | ServiceAccountsEnable if is_repair => {
            let effect = if action == ServiceAccountsDisable { Make } else { Undo };
            vec![(task(Task::Settings("service account")), effect)]
        }
        ServiceAccountsDisable => make(Loss::Disabling(id)),
        ServiceAccountsEnable => vec![(Loss::Disabling(id), Undo)],
        ServiceAccountsRotateSecret => make(task(Task::Secret("secret of service account"))),
        ServiceAccountsSetWorkload => make(task(Task::Settings("the workload of service account"))),
        ServiceAccountsSetScopes => {
            let scopes = |kind| keys(kind).into_iter().map(|scope| Loss::Scope(id, scope));
            let added = scopes(DetailKind::AddedScopes).map(|it| (it, Undo));
            scopes(DetailKind::RemovedScopes).map(|it| (it, Make)).chain(added).collect()
        }

        DirectoriesCreate => make(task(Task::NewDirectory)),
        DirectoriesDelete => {
            vec![(Loss::DirectoryDeletion(id), Make), (task(Task::NewDirectory), Undo)]
        }
        // After a restore, the domain is a work domain again, or unconfirmed, which opens nothing.
        DirectoriesUpdate if has_field(&["released_domain", "confirmed_domain"]) => Vec::new(),
        DirectoriesUpdate if has_field(&["scim_tokens_revoked"]) => make(Loss::ScimTokens(id)),
        DirectoriesUpdate if has_field(&["scim_token"]) => {
            make(task(Task::Secret("SCIM token of directory")))
        }
        DirectoriesUpdate => make(task(Task::Settings("directory"))),
        SocialProvidersCreate => make(task(Task::NewSocialProvider)),
        SocialProvidersDelete => {
            vec![(Loss::SocialProviderDeletion(id), Make), (task(Task::NewSocialProvider), Undo)]
        }
        SocialProvidersUpdate => make(task(Task::Settings("social provider"))),
        GroupsDelete => make(Loss::GroupDeletion(id)),
        GroupsUpdate | GroupsRemoveMember => {
            let users = |kind: DetailKind| kind.words(details).filter_map(|it| parse_id(it).ok());
            let members = |kind| users(kind).map(|user| Loss::GroupMember { group: id, user });
            let added = members(DetailKind::AddedIds).map(|it| (it, Undo));
            members(DetailKind::RemovedIds).map(|it| (it, Make)).chain(added).collect()
        }
        GroupMappingsDelete => make(Loss::MappingDeletion(id)),
        GroupMappingsUpdate | GroupMappingsUndo => {
            vec![(Loss::MappingDeletion(id), Undo), (task(Task::Settings("group mapping")), Make)]
        }

        InvitationsRevoke => make(Loss::Revocation(id)),
        InvitationsDecline => make(Loss::Decline(id)),
        InvitationsReissue | InvitationsRenew | InvitationsResend => {
            vec![(task(Task::Secret("link of invitation")), Make), (Loss::Decline(id), Undo)]
        }
        InvitationsUpdate | InvitationsTakeOver => make(task(Task::Settings("invitation"))),
        ApplicationsGrantAccess if is_invitation => make(task(Task::Settings("invitation"))),
        InvitationImportsDelete => make(Loss::ImportDeletion(id)),
        InvitationImportsStop => make(Loss::ImportStop(id)),
        InvitationImportsStart => vec![(Loss::ImportStop(id), Undo)],

        MembersCreate | MembersRestore | InvitationsAccept | AccessRequestsApprove => {
            let accepted = parse_id(&record.invitation_id).map(|it| (Loss::Acceptance(it), Make));
            let added = (rights, Add(application, keys(DetailKind::Roles)));
            // A directory repeats its own additions when it sends everything again.
            let is_direct = record.target_kind == "membership" && directory.is_none();
            let addition = make_if(&[(is_direct, Loss::Addition { member: id, organisation })]);
            accepted.into_iter().chain([added]).chain(addition).collect()
        }
        MembersUpdate => {
            let is_timed = has(DetailKind::Changed, &["valid_from", "expires_at"]);
            let has_attributes = has(DetailKind::Changed, &["attributes"]);
            let mut effects = make_if(&[
                (is_timed, Loss::Validity { member: id, organisation }),
                (has_attributes, task(Task::Settings("the attributes of member"))),
            ]);
            effects.extend(set(DetailKind::Roles).map(|set| (rights, set)));
            effects
        }
        MembersRemove | MembersEnd => vec![(rights, End)],
        MembersSuspend => make(Loss::MemberSuspension { member: id, organisation }),
        MembersResume => vec![(Loss::MemberSuspension { member: id, organisation }, Undo)],
        ApplicationsGrantAccess | ApplicationsWithdrawAccess => {
            vec![(rights, Set(Some(application?), keys(DetailKind::Roles)))]
        }

        ApplicationsBook | ApplicationsCancelBooking => {
            let effect = if action == ApplicationsBook { Undo } else { Make };
            vec![(Loss::Booking { application: id, root: organisation }, effect)]
        }
        ApplicationsRemove => make(Loss::ApplicationRemoval(id)),
        ApplicationsRotateClientSecret => make(task(Task::Secret("client secret of application"))),
        ApplicationsRotateCallbackSecret => {
            make(task(Task::Secret("webhook secret of application")))
        }
        ApplicationsUpdate => make(task(Task::Settings("application"))),
        OrganisationsArchive => make(Loss::Archiving(id)),
        OrganisationsRestore => vec![(Loss::Archiving(id), Undo)],
        OrganisationsSuspend => {
            vec![(task(Task::RootResumption), Undo), (Loss::RootSuspension(id), Make)]
        }
        OrganisationsResume => {
            vec![(Loss::RootSuspension(id), Undo), (task(Task::RootResumption), Make)]
        }
        OrganisationsScheduleDeletion => make(task(Task::RootDeletion)),
        OrganisationsCancelDeletion => {
            vec![(task(Task::RootDeletion), Undo), (Loss::DeletionCancellation(id), Make)]
        }
        // The repeated move takes this access again.
        OrganisationsMove if record.target_kind == "application_access" => Vec::new(),
        OrganisationsMove => make(task(Task::Move)),
        OrganisationsUpdate => make(task(Task::Settings("organisation"))),
        // A role that takes the place of a built-in one may have fewer permissions.
        RolesCreate => {
            let replaces = |key: &str| BuiltIn::replaced_by(&key.to_lowercase()).is_some();
            let roles = Loss::Task(Task::Settings("the roles of organisation"), organisation);
            make_if(&[(DetailKind::Key.words(details).any(replaces), roles)])
        }
        RolesUpdate => {
            let is_narrowed = has(DetailKind::Invitable, &["false"])
                || has(DetailKind::AppliesBelow, &["false"])
                || has(DetailKind::GivenBelow, &["false", "default"]);
            let mut effects = make_if(&[(is_narrowed, task(Task::Settings("role")))]);
            effects.extend(set(DetailKind::Permissions).map(|set| (Loss::Permissions(id), set)));
            effects
        }
        // A deletion that has ended between its batches has only the records of some holders.
        RolesDelete => match DetailKind::Role.find(details) {
            Some(role) => make(Loss::Task(Task::RoleReplacement, parse_id(role).ok()?)),
            None => vec![(Loss::RoleDeletion(id), Make), (task(Task::RoleReplacement), Undo)],
        },

        AccessReviewsClose | AccessReviewsDecide | AccessReviewsUpdate => {
            let reviews = DetailKind::Review.words(details).filter_map(|it| parse_id(it).ok());
            reviews.map(|review| (Loss::Task(Task::Review, review), Make)).collect()
        }
        SendersDelete | SendersUpdate | TemplatesDelete | TemplatesUpdate => {
            make(Loss::Task(Task::Emails, organisation))
        }
        SuppressionsCreate => make(suppression(id, details)),
        SuppressionsLift => {
            let lifted = Loss::Task(Task::LiftedSuppressions, PLATFORM);
            vec![(lifted, Make), (suppression(id, details), Undo)]
        }

        // Timers repeat these, and all sessions end after a restore.
        AccessRequestsRemindAndExpire
        | InvitationsExpire
        | InvitationsRemind
        | OrganisationsDelete
        | UsersDispose
        | UsersSignOut => Vec::new(),
        // All join links end after a restore.
        JoinLinksCreate | JoinLinksRevoke | JoinLinksUse => Vec::new(),
        // These take no right away, or only by a consequence that has its own record.
        AccessRequestsCreate
        | AccessRequestsReject
        | AccessRequestsReopen
        | AccessRequestsWithdraw
        | AccessReviewsCreate
        | AccessReviewsRemind
        | ApplicationsCreate
        | ApplicationsResendFailedCallbacks
        | ApplicationsSendTestCallback
        | DeliveriesDrop
        | DeliveriesRelease
        | DeliveriesResend
        | DeliveriesResendFailed
        | GroupMappingsCreate
        | GroupsCreate
        | InvitationImportsCreate
        | InvitationsCorrectEmail
        | InvitationsCreate
        | AuditPrune
        | InvitationsImport
        | InvitationsReplaceOwner
        | MembersProposeName
        | MembersRequestFactorReset
        | MembersRequestPhone
        | OrganisationsCreate
        | OrganisationsLoseLastOwner
        | PlatformRestore
        | ResourceKeysAdopt
        | ServiceAccountsCreate
        | UsersImport
        | UsersProvision
        | UsersSendPasswordReset
        | UsersUnlock
        | UsersVerifyEmail => Vec::new(),
        // These only read.
        AccessRequestsGet
        | AccessRequestsGetMail
        | AccessRequestsList
        | AccessRequestsListOwn
        | AccessReviewsRead
        | ApiCredentialsCheck
        | ApplicationsFindLostAccess
        | ApplicationsGet
        | ApplicationsGetClient
        | ApplicationsGetPersonAccess
        | ApplicationsList
        | ApplicationsListAccess
        | ApplicationsListBookings
        | ApplicationsListFailedCallbacks
        | ApplicationsListOwn
        | AuditExport
        | AuditList
        | ChangesList
        | DirectoriesGetNotices
        | GroupMappingsGet
        | GroupMappingsList
        | GroupsFind
        | InvitationImportsGet
        | InvitationImportsList
        | InvitationImportsListRows
        | InvitationsGet
        | InvitationsGetMail
        | InvitationsList
        | InvitationsListOwn
        | JoinLinksRead
        | MembersCountManagers
        | MembersGet
        | MembersGetMail
        | MembersList
        | MembersListOwn
        | MembersSignInPolicy
        | OrganisationsGet
        | OrganisationsGetPath
        | OrganisationsList
        | OrganisationsPreviewDeletion
        | OrganisationsPreviewMove
        | PermissionsBatchCheck
        | PermissionsCheck
        | PermissionsExplain
        | PermissionsListPermitted
        | PermissionsListSubject
        | ResourceKeysList
        | RolesGet
        | RolesList
        | RolesListPermissions
        | UsersExport
        | UsersFindUnused => Vec::new(),
    })
}

/// Returns the task for one reason of a suppression. Its delivery leads to the address, which no record has.
fn suppression(id: Uuid, details: &[String]) -> Loss {
    let task = match DetailKind::SuppressionReason.find(details) {
        Some("bounced") => Task::Recipient("bounce"),
        Some("complained") => Task::Recipient("spam complaint"),
        Some("unsubscribed") => Task::Unsubscribe,
        _ => return Loss::Task(Task::Suppression, id),
    };
    let delivery = DetailKind::Delivery.find(details).and_then(|it| parse_id(it).ok());
    Loss::Task(task, delivery.unwrap_or_default())
}

/// The fields of a user's record that concern MFA.
const FACTOR_FIELDS: [&str; 4] = ["factors", "all_factors", "factor_reset", "phone"];
