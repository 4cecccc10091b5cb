//! Chooses the message for a record. A record that this release does not foresee has none.

use api::organisation::v1::{ActorKind, AuditRecord};
use kernel::{
    AuditAction::{self, *},
    AuditReason, DetailKind, Uuid,
};

use super::names::{application, detail, keys};

/// Returns the identifier of the message that says what was done.
pub(super) fn done(action: AuditAction, record: &AuditRecord) -> Option<String> {
    let plain = || is_own_target(action, &record.target_kind).then(|| named("history", action));
    special(action, record).map(str::to_owned).or_else(plain)
}

/// Returns the identifier of the message that says what was refused.
pub(super) fn tried(action: AuditAction) -> String {
    named("history-try", action)
}

fn named(prefix: &str, action: AuditAction) -> String {
    format!("{prefix}-{}", action.as_str().replace(['.', '_'], "-"))
}

/// Returns true if the message that is named after an action is about this kind of target.
///
/// The match has no wildcard, so that a new action needs a decision.
#[rustfmt::skip]
fn is_own_target(action: AuditAction, kind: &str) -> bool {
    match action {
        AccessRequestsApprove | AccessRequestsCreate | AccessRequestsReject | AccessRequestsRemindAndExpire
        | AccessRequestsReopen | AccessRequestsWithdraw => kind == "access_request",
        AccessReviewsClose | AccessReviewsCreate | AccessReviewsRemind | AccessReviewsUpdate => kind == "organisation",
        AccessReviewsDecide => kind == "membership",
        ApplicationsBook | ApplicationsCancelBooking => kind == "application",
        ApplicationsCreate | ApplicationsRemove | ApplicationsResendFailedCallbacks
        | ApplicationsRotateCallbackSecret | ApplicationsRotateClientSecret | ApplicationsSendTestCallback
        | ApplicationsUpdate => kind == "application",
        ApplicationsGrantAccess | ApplicationsWithdrawAccess => kind == "application_access",
        AuditPrune => kind == "organisation",
        DeliveriesDrop | DeliveriesRelease | DeliveriesResend | DeliveriesResendFailed => kind == "delivery",
        DirectoriesCreate | DirectoriesDelete | DirectoriesUpdate => kind == "directory",
        SocialProvidersCreate | SocialProvidersDelete | SocialProvidersUpdate => kind == "social_provider",
        GroupsCreate | GroupsDelete | GroupsUpdate => kind == "group",
        GroupMappingsCreate | GroupMappingsDelete | GroupMappingsUndo
        | GroupMappingsUpdate => kind == "group_mapping",
        InvitationsCorrectEmail | InvitationsCreate | InvitationsDecline | InvitationsExpire | InvitationsImport
        | InvitationsReissue | InvitationsRemind | InvitationsRenew | InvitationsReplaceOwner | InvitationsResend
        | InvitationsRevoke | InvitationsTakeOver | InvitationsUpdate => kind == "invitation",
        InvitationImportsCreate | InvitationImportsDelete | InvitationImportsStart
        | InvitationImportsStop => kind == "invitation_import",
        JoinLinksCreate | JoinLinksRevoke => kind == "join_link",
        InvitationsAccept | MembersCreate | MembersEnd | MembersProposeName | MembersRemove | MembersRestore
        | MembersRequestFactorReset | MembersRequestPhone | MembersResume | MembersSuspend
        | MembersUpdate => kind == "membership",
        OrganisationsArchive | OrganisationsCreate | OrganisationsLoseLastOwner | OrganisationsMove
        | OrganisationsCancelDeletion | OrganisationsDelete | OrganisationsScheduleDeletion
        | OrganisationsResume | OrganisationsSuspend
        | OrganisationsRestore | OrganisationsUpdate | PlatformRestore | UsersExport => kind == "organisation",
        RolesCreate | RolesDelete | RolesUpdate => kind == "role",
        SendersDelete | SendersUpdate => kind == "sender",
        ServiceAccountsCreate | ServiceAccountsDelete | ServiceAccountsDisable | ServiceAccountsEnable
        | ServiceAccountsRotateSecret | ServiceAccountsSetScopes | ServiceAccountsSetWorkload => kind == "service_account",
        SuppressionsCreate | SuppressionsLift => kind == "suppression",
        TemplatesDelete | TemplatesUpdate => kind == "template",
        UsersChangeEmail | UsersChangePassword | UsersCorrectEmail | UsersDispose | UsersErase | UsersImport
        | UsersProvision | UsersReleaseEmail | UsersResume | UsersSendPasswordReset | UsersSignOut | UsersSuspend
        | UsersUnlock | UsersUpdate | UsersVerifyEmail => kind == "user",
        ResourceKeysAdopt => true,
        // These are recorded only if they are refused.
        AccessRequestsGet | AccessRequestsGetMail | AccessRequestsList | AccessRequestsListOwn | AccessReviewsRead
        | ApiCredentialsCheck
        | ApplicationsFindLostAccess | ApplicationsGet | ApplicationsGetClient | ApplicationsGetPersonAccess
        | ApplicationsList | ApplicationsListAccess | ApplicationsListFailedCallbacks | ApplicationsListOwn
        | ApplicationsListBookings
        | AuditExport | AuditList | ChangesList | DirectoriesGetNotices | GroupMappingsGet | GroupMappingsList
        | GroupsFind | GroupsRemoveMember | InvitationImportsGet | InvitationImportsList | InvitationImportsListRows
        | InvitationsGet | InvitationsGetMail | InvitationsList | InvitationsListOwn | MembersCountManagers
        | JoinLinksRead | JoinLinksUse
        | MembersGet | MembersGetMail | MembersList | MembersListOwn | MembersSignInPolicy | OrganisationsGet
        | OrganisationsGetPath | OrganisationsList | OrganisationsPreviewDeletion | OrganisationsPreviewMove
        | PermissionsBatchCheck | PermissionsCheck | PermissionsExplain | PermissionsListPermitted | PermissionsListSubject
        | ResourceKeysList | RolesGet | RolesList | RolesListPermissions | UsersFindUnused => false,
    }
}

/// Returns the message for a side effect or a special case of an action.
///
/// One call can have several effects, each with its own record. For example, a removal also revokes invitations.
fn special(action: AuditAction, record: &AuditRecord) -> Option<&'static str> {
    use AuditReason::*;

    let state = detail(record, DetailKind::State);
    let has_reason = !detail(record, DetailKind::Reason).is_empty();
    let is_own = record.target_id == record.actor_id;
    Some(match (record.target_kind.as_str(), action, AuditReason::find(&record.details)) {
        ("membership", MembersCreate, Some(MemberMoved)) => "history-moved-in",
        ("membership", MembersRemove, Some(MemberMoved)) => "history-moved-out",
        ("membership", MembersCreate, _) if is_own => "history-joined",
        ("membership", MembersUpdate, _) => return membership_update(record),
        ("membership", MembersRemove, Some(AccountDeleted)) if is_own => "history-erased",
        ("membership", MembersRemove, Some(OrganisationMoved)) => "history-binding-left",
        ("membership", MembersRemove, _) if is_own => "history-left",
        ("former_member" | "invitee", MembersRemove, _) => "history-excluded",
        ("membership", AccessReviewsDecide, _)
            if detail(record, DetailKind::Decision) == "keep" =>
        {
            "history-access-reviews-keep"
        }
        ("membership", AccessRequestsApprove, _) => "history-approved",
        ("membership", RolesDelete, _) => "history-holder",
        ("application_access", RolesDelete, _) => "history-holder-in-application",
        ("role", RolesDelete, _)
            if !detail(record, DetailKind::Replacement).is_empty()
                && !detail(record, DetailKind::RoleName).is_empty() =>
        {
            "history-role-replaced"
        }
        ("application_access", ApplicationsGrantAccess, _) if is_first_access(record) => {
            "history-access-gave"
        }
        ("application_access", OrganisationsMove, _) => "history-access-moved",
        ("membership", UsersErase | UsersDispose | ServiceAccountsDelete, _) => "history-erased",
        (
            "application_access",
            InvitationsAccept | AccessRequestsApprove | MembersCreate | MembersRestore,
            _,
        ) => "history-access",

        ("suppression", SuppressionsCreate, _)
            if detail(record, DetailKind::SuppressionReason) == "unsubscribed" =>
        {
            "history-unsubscribed"
        }

        // After a deactivation, Usher uses these actions so that the organisation does not learn the reason.
        ("invitation", InvitationsRevoke, _) | ("access_request", AccessRequestsWithdraw, _) => {
            return None;
        }
        ("invitation", MembersSuspend, Some(MembershipEnded)) => "history-invitation-suspended",
        ("invitation", _, Some(MembershipEnded)) => "history-invitation-ended",
        ("invitation", _, Some(AccessWithdrawn)) => "history-invitation-access-withdrawn",
        ("invitation", _, Some(RoleLost)) => "history-invitation-role-lost",
        ("invitation", _, Some(JoinLinkRevoked)) => "history-invitations-revoke",
        ("invitation", InvitationsCreate, _)
            if !detail(record, DetailKind::JoinLink).is_empty() =>
        {
            "history-invited-by-link"
        }
        ("invitation", _, Some(Joined)) => "history-invitation-joined",
        ("invitation", _, Some(AddressReplaced)) => "history-invitation-misdirected",
        ("invitation", _, _) if !has_reason && state == "accepted" => "history-needless",
        ("invitation", InvitationsCorrectEmail, _) if state == "revoked" => {
            "history-invitations-revoke"
        }
        ("invitation", ApplicationsGrantAccess | RolesDelete, _) if state.is_empty() => {
            "history-invitations-update"
        }

        ("access_request", MembersSuspend, Some(MembershipEnded)) => "history-request-suspended",
        ("access_request", _, Some(MembershipEnded)) => "history-request-ended",
        ("access_request", _, Some(AccessWithdrawn)) => "history-request-access-withdrawn",
        ("access_request", _, Some(RoleLost)) => "history-request-role-lost",
        ("access_request", _, Some(Granted)) => "history-request-granted",
        ("access_request", _, Some(RoleDeleted | ApplicationRemoved | OrganisationMoved)) => {
            "history-request-gone"
        }
        // Early releases recorded no reason.
        ("access_request", MembersRemove | MembersEnd, _) if !has_reason => "history-request-ended",
        ("access_request", RolesDelete | ApplicationsRemove | OrganisationsMove, _)
            if !has_reason =>
        {
            "history-request-gone"
        }
        ("access_request", InvitationsAccept, _) if state.is_empty() => "history-waits",
        // Only a request that proposes a role for another member names that member.
        ("access_request", AccessRequestsCreate, _)
            if !detail(record, DetailKind::Member).is_empty() =>
        {
            "history-proposed"
        }
        ("access_request", AccessRequestsCreate, _) if application(record).is_some() => {
            "history-asked-application"
        }
        ("access_request", ..) if DetailKind::Overdue.find(&record.details).is_some() => {
            "history-overdue"
        }

        ("directory", DirectoriesUpdate, _)
            if detail(record, DetailKind::Field) == "released_domain" =>
        {
            "history-domain-released"
        }
        ("directory", DirectoriesUpdate, _)
            if detail(record, DetailKind::Field) == "confirmed_domain" =>
        {
            "history-domain-confirmed"
        }
        ("user", UsersUpdate, _) => return account_update(record),
        ("group_mapping", GroupMappingsUpdate, _) => match state {
            "disabled" => "history-mapping-disabled",
            "confirmed" => "history-mapping-confirmed",
            _ if !detail(record, DetailKind::TakenOver).is_empty() => "history-mapping-took-over",
            _ => return None,
        },
        ("group", GroupsUpdate, _) if record.actor_kind() == ActorKind::Usher => {
            "history-group-erased"
        }
        ("organisation", UsersExport, _) if detail(record, DetailKind::Scope) == "root" => {
            "history-root-exported"
        }
        ("organisation", InvitationsImport, _) => "history-accounts-told",
        ("organisation", OrganisationsMove, _)
            if detail(record, DetailKind::To) == Uuid::nil().to_string() =>
        {
            "history-became-root"
        }
        _ => return None,
    })
}

/// Returns the message for an update of an account that is more than a changed field.
pub(super) fn account_update(record: &AuditRecord) -> Option<&'static str> {
    match detail(record, DetailKind::Field) {
        "directory_conflict" => Some("history-conflict-resolved"),
        "identity_linked" => Some("history-identity-linked"),
        "identity_unlinked" => Some("history-identity-unlinked"),
        _ => (!detail(record, DetailKind::RecoveryCode).is_empty())
            .then_some("history-recovery-code"),
    }
}

/// Returns true if all roles of a grant are new, and none is lost. Records of earlier releases do not tell.
fn is_first_access(record: &AuditRecord) -> bool {
    let added = keys(record, DetailKind::AddedRoles);
    !added.is_empty()
        && added == keys(record, DetailKind::Roles)
        && keys(record, DetailKind::RemovedRoles).is_empty()
}

fn membership_update(record: &AuditRecord) -> Option<&'static str> {
    let is_date = |field| matches!(field, "valid_from" | "expires_at");
    match (given(record).is_empty(), taken(record).is_empty()) {
        (false, false) => Some("history-changed"),
        (false, true) => Some("history-gave"),
        (true, false) => Some("history-took"),
        (true, true) => match detail(record, DetailKind::Changed) {
            "attributes" => Some("history-attributes"),
            fields => fields.split(' ').any(is_date).then_some("history-dates"),
        },
    }
}

/// Returns the keys of the roles that a member has gained.
pub(super) fn given(record: &AuditRecord) -> Vec<&str> {
    missing(detail(record, DetailKind::Roles), detail(record, DetailKind::Before))
}

/// Returns the keys of the roles that a member has lost.
pub(super) fn taken(record: &AuditRecord) -> Vec<&str> {
    missing(detail(record, DetailKind::Before), detail(record, DetailKind::Roles))
}

/// Returns the words of `all` that `some` does not have.
fn missing<'a>(all: &'a str, some: &str) -> Vec<&'a str> {
    all.split_whitespace().filter(|word| !some.split_whitespace().any(|it| it == *word)).collect()
}

#[cfg(test)]
mod tests {
    use gateway_web::language::find_message;

    use super::*;

    #[test]
    fn every_action_has_its_sentence() {
        let kinds = "access_request application application_access directory group group_mapping invitation \
                     invitation_import join_link membership organisation role sender service_account template \
                     user delivery suppression social_provider";
        // Timers, events and commands have these actions, and no RPC does.
        let never_refused = "access_requests.remind_and_expire audit.prune directories.create directories.delete \
                             directories.update invitations.expire invitations.remind invitations.renew members.end \
                             organisations.delete deliveries. suppressions. social_providers. \
                             organisations.lose_last_owner platform. senders. service_accounts. templates. users.";
        for &action in AuditAction::ALL {
            let is_change = kinds.split(' ').any(|kind| is_own_target(action, kind));
            assert_eq!(find_message(&named("history", action)).is_some(), is_change, "{action:?}");
            let is_exempt = never_refused.split(' ').any(|it| action.as_str().starts_with(it))
                && action != UsersFindUnused;
            assert!(is_exempt || find_message(&tried(action)).is_some(), "add {}", tried(action));
        }
    }
}
