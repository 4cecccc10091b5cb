//! The table of the names of all operations. Generated clients name their methods after them.
//!
//! A released name never changes. So no name is derived from a handler or a summary, which may change.

use utoipa::openapi::HttpMethod::{self, Delete, Get, Patch, Post, Put};

/// Returns the `operationId` of a route. A test fails if a route has none.
pub(super) fn of(method: &HttpMethod, path: &str) -> Option<&'static str> {
    Some(match (method, path) {
        (Get, "/api/openapi.json") => "getOpenApiDocument",
        (Get, "/.well-known/openid-configuration") => "getOpenIdConfiguration",
        (Get, "/.well-known/jwks.json") => "getKeySet",
        (Get, "/api/mailbox") => "listMails",

        (Post, "/api/sessions") => "createSession",
        (Post, "/api/sessions/refresh") => "refreshSession",
        (Delete, "/api/sessions/current") => "endCurrentSession",
        (Post, "/api/forgotten-password") => "requestPasswordReset",

        (Get, "/api/me") => "getOwnUser",
        (Patch, "/api/me") => "updateOwnUser",
        (Post, "/api/me/password") => "changeOwnPassword",
        (Post, "/api/me/email") => "changeOwnEmail",
        (Post, "/api/me/erase") => "eraseOwnUser",
        (Get, "/api/me/sessions") => "listOwnSessions",
        (Delete, "/api/me/sessions") => "endOtherOwnSessions",
        (Delete, "/api/me/sessions/{id}") => "endOwnSession",
        (Get, "/api/me/memberships") => "listOwnMemberships",
        (Get, "/api/me/invitations") => "listOwnInvitations",
        (Get, "/api/me/access-requests") => "listOwnAccessRequests",
        (Get, "/api/applications/{application_id}/access/{user_id}") => "getPersonAccess",
        (Get, "/api/me/applications") => "listOwnApplications",

        (Post, "/api/factor-challenges") => "beginFactorChallenge",
        (Post, "/api/factor-challenges/read") => "getFactorChallenge",
        (Post, "/api/factor-challenges/send-code") => "sendFactorCode",
        (Post, "/api/factor-challenges/answer") => "answerFactorChallenge",
        (Post, "/api/factor-challenges/complete") => "completeFactorChallenge",
        (Get, "/api/me/factors") => "listOwnFactors",
        (Delete, "/api/me/factors/{id}") => "removeOwnFactor",
        (Post, "/api/me/recovery-codes") => "renewOwnRecoveryCodes",
        (Get, "/api/users/{id}/factors") => "listUserFactors",
        (Post, "/api/users/{id}/factor-reset") => "requestFactorReset",
        (Delete, "/api/users/{id}/factor-reset") => "cancelFactorReset",

        (Post, "/api/directories") => "createDirectory",
        (Get, "/api/directories") => "listDirectories",
        (Get, "/api/directories/{id}") => "getDirectory",
        (Patch, "/api/directories/{id}") => "updateDirectory",
        (Delete, "/api/directories/{id}") => "deleteDirectory",
        (Get, "/api/directories/{id}/findings") => "checkDirectory",
        (Delete, "/api/users/{id}/directory") => "removeDirectoryIdentity",
        (Get, "/api/organisations/{id}/directory-people") => "searchDirectories",

        (Post, "/api/verification-codes") => "sendVerificationCode",
        (Post, "/api/verification-codes/check") => "checkVerificationCode",
        (Post, "/api/registrations") => "createRegistration",
        (Get, "/api/registrations/{id}") => "getRegistration",

        (Get, "/api/users") => "listUsers",
        (Get, "/api/users/{id}") => "getUser",
        (Patch, "/api/users/{id}") => "updateUser",
        (Delete, "/api/users/{id}") => "eraseUser",
        (Delete, "/api/users/{id}/sessions") => "endUserSessions",
        (Post, "/api/users/dispose-unused") => "disposeUnusedUsers",

        (Post, "/api/service-accounts") => "createServiceAccount",
        (Get, "/api/service-accounts") => "listServiceAccounts",
        (Get, "/api/service-accounts/{id}") => "getServiceAccount",
        (Patch, "/api/service-accounts/{id}") => "updateServiceAccount",
        (Delete, "/api/service-accounts/{id}") => "deleteServiceAccount",
        (Post, "/api/service-accounts/{id}/secret") => "rotateServiceAccountSecret",
        (Post, "/api/service-accounts/token") => "issueServiceToken",

        (Post, "/api/organisations") => "createOrganisation",
        (Get, "/api/organisations") => "listOrganisations",
        (Get, "/api/organisations/{id}") => "getOrganisation",
        (Patch, "/api/organisations/{id}") => "updateOrganisation",
        (Get, "/api/organisations/{id}/move-preview") => "previewOrganisationMove",
        (Post, "/api/organisations/{id}/move") => "moveOrganisation",

        (Post, "/api/organisations/{id}/members") => "addMember",
        (Get, "/api/organisations/{id}/members") => "listMembers",
        (Get, "/api/organisations/{id}/members/{user_id}") => "getMember",
        (Patch, "/api/organisations/{id}/members/{user_id}") => "updateMember",
        (Delete, "/api/organisations/{id}/members/{user_id}") => "removeMember",

        (Post, "/api/organisations/{id}/roles") => "createOrganisationRole",
        (Get, "/api/organisations/{id}/roles") => "listOrganisationRoles",
        (Post, "/api/applications/{id}/roles") => "createApplicationRole",
        (Get, "/api/applications/{id}/roles") => "listApplicationRoles",
        (Get, "/api/roles/{id}") => "getRole",
        (Patch, "/api/roles/{id}") => "updateRole",
        (Delete, "/api/roles/{id}") => "deleteRole",

        (Get, "/api/permissions") => "listPermissions",
        (Post, "/api/permission-checks") => "checkPermissions",
        (Get, "/api/permission-explanation") => "explainPermission",
        (Get, "/api/permitted-organisations") => "listPermittedOrganisations",
        (Get, "/api/subject-permissions") => "listSubjectPermissions",

        (Post, "/api/organisation-invitations") => "createInvitation",
        (Get, "/api/organisation-invitations") => "listInvitations",
        (Get, "/api/organisation-invitations/{id}") => "getInvitation",
        (Patch, "/api/organisation-invitations/{id}") => "updateInvitation",
        (Post, "/api/organisation-invitations/{id}/reissue") => "reissueInvitation",
        (Post, "/api/organisation-invitations/take-over") => "takeOverInvitations",

        (Post, "/api/organisations/{id}/invitation-imports") => "createInvitationImport",
        (Get, "/api/organisations/{id}/invitation-imports") => "listInvitationImports",
        (Get, "/api/invitation-imports/{id}") => "getInvitationImport",
        (Delete, "/api/invitation-imports/{id}") => "deleteInvitationImport",
        (Get, "/api/invitation-imports/{id}/rows") => "listInvitationImportRows",
        (Post, "/api/invitation-imports/{id}/start") => "startInvitationImport",
        (Post, "/api/invitation-imports/{id}/stop") => "stopInvitationImport",

        (Post, "/api/access-requests") => "createAccessRequest",
        (Get, "/api/access-requests") => "listAccessRequests",
        (Get, "/api/access-requests/{id}") => "getAccessRequest",
        (Patch, "/api/access-requests/{id}") => "updateAccessRequest",

        (Post, "/api/organisations/{id}/applications") => "createApplication",
        (Get, "/api/organisations/{id}/applications") => "listApplications",
        (Get, "/api/applications/{id}") => "getApplication",
        (Patch, "/api/applications/{id}") => "updateApplication",
        (Delete, "/api/applications/{id}") => "removeApplication",
        (Post, "/api/applications/{id}/callback-secret") => "rotateCallbackSecret",
        (Post, "/api/applications/{id}/client-secret") => "rotateClientSecret",
        (Get, "/api/organisations/{id}/applications/{application_id}/access") => {
            "listApplicationAccess"
        }
        (Put, "/api/organisations/{id}/applications/{application_id}/access/{user_id}") => {
            "giveApplicationAccess"
        }
        (Delete, "/api/organisations/{id}/applications/{application_id}/access/{user_id}") => {
            "removeApplicationAccess"
        }

        (Get, "/api/audit-records") => "listAuditRecords",
        (Get, "/api/organisations/{id}/audit-records") => "listOrganisationAuditRecords",

        (Get, "/api/organisations/{id}/mail-templates") => "listMailTemplates",
        (Get, "/api/organisations/{id}/mail-templates/{template}") => "getMailTemplate",
        (Put, "/api/organisations/{id}/mail-templates/{template}") => "updateMailTemplate",
        (Delete, "/api/organisations/{id}/mail-templates/{template}") => "deleteMailTemplate",
        (Post, "/api/organisations/{id}/mail-templates/{template}/preview") => {
            "previewMailTemplate"
        }
        (Get, "/api/organisations/{id}/mail-templates/{template}/versions") => {
            "listMailTemplateVersions"
        }

        (Get, "/api/organisations/{id}/mail-sender") => "getMailSender",
        (Put, "/api/organisations/{id}/mail-sender") => "updateMailSender",
        (Delete, "/api/organisations/{id}/mail-sender") => "deleteMailSender",

        _ => return None,
    })
}
