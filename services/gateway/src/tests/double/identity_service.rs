//! The identity service of the test double.

use api::identity::v1::{
    self as identity, SessionTokens, challenge_service_server::ChallengeService,
    service_account_service_server::ServiceAccountService, session_service_server::SessionService,
    user_service_server::UserService, verification_service_server::VerificationService,
};
use tonic::{Request, Response, Status};

use super::{Answer, FakeServices};

fn tokens() -> Option<SessionTokens> {
    Some(SessionTokens {
        access_token: "invitee".to_owned(),
        expires_in: Some(prost_types::Duration { seconds: 600, nanos: 0 }),
        refresh_token: "r".to_owned(),
    })
}

impl UserService for FakeServices {
    async fn get_user(
        &self,
        request: Request<identity::GetUserRequest>,
    ) -> Answer<identity::GetUserResponse> {
        self.note("GetUser", &request.get_ref().id, &request)?;
        let user = self.person().user.or(self.user());
        let is_email_in_doubt =
            request.get_ref().show_email_doubt.then(|| self.person().has_work_address);
        Ok(Response::new(identity::GetUserResponse {
            user,
            is_email_in_doubt,
            ..Default::default()
        }))
    }

    async fn get_current_user(
        &self,
        request: Request<identity::GetCurrentUserRequest>,
    ) -> Answer<identity::GetCurrentUserResponse> {
        self.note("GetCurrentUser", "", &request)?;
        Ok(Response::new(identity::GetCurrentUserResponse { user: self.user() }))
    }

    async fn enrol_user(
        &self,
        request: Request<identity::EnrolUserRequest>,
    ) -> Answer<identity::EnrolUserResponse> {
        let identity::EnrolUserRequest { link_token, display_name, .. } = request.get_ref();
        self.note("EnrolUser", &format!("{link_token} {display_name}"), &request)?;
        Ok(Response::new(identity::EnrolUserResponse {
            user: self.user(),
            tokens: tokens(),
            device_token: "device".to_owned(),
        }))
    }

    async fn list_users(
        &self,
        request: Request<identity::ListUsersRequest>,
    ) -> Answer<identity::ListUsersResponse> {
        self.keep("ListUsers", request)?;
        Ok(Response::new(identity::ListUsersResponse {
            users: self.user().into_iter().collect(),
            next_page_token: "next".to_owned(),
            total_size: 12,
        }))
    }

    async fn update_user(
        &self,
        request: Request<identity::UpdateUserRequest>,
    ) -> Answer<identity::UpdateUserResponse> {
        // A refused request is kept too, because the gateway repeats it with fewer fields.
        self.remember(request.get_ref().clone());
        self.note("UpdateUser", "", &request)?;
        Ok(Response::new(identity::UpdateUserResponse { user: self.user() }))
    }

    async fn suspend_user(
        &self,
        request: Request<identity::SuspendUserRequest>,
    ) -> Answer<identity::SuspendUserResponse> {
        self.keep("SuspendUser", request)?;
        Ok(Response::new(identity::SuspendUserResponse { user: self.user() }))
    }

    async fn get_sign_in_status(
        &self,
        request: Request<identity::GetSignInStatusRequest>,
    ) -> Answer<identity::GetSignInStatusResponse> {
        self.keep("GetSignInStatus", request)?;
        let sign_in_status = Some(self.person().sign_in);
        Ok(Response::new(identity::GetSignInStatusResponse { sign_in_status }))
    }

    async fn unlock_user(
        &self,
        request: Request<identity::UnlockUserRequest>,
    ) -> Answer<identity::UnlockUserResponse> {
        self.keep("UnlockUser", request)?;
        Ok(Response::new(identity::UnlockUserResponse {}))
    }

    async fn send_password_reset(
        &self,
        request: Request<identity::SendPasswordResetRequest>,
    ) -> Answer<identity::SendPasswordResetResponse> {
        self.keep("SendPasswordReset", request)?;
        Ok(Response::new(identity::SendPasswordResetResponse {}))
    }

    async fn resume_user(
        &self,
        request: Request<identity::ResumeUserRequest>,
    ) -> Answer<identity::ResumeUserResponse> {
        self.keep("ResumeUser", request)?;
        Ok(Response::new(identity::ResumeUserResponse { user: self.user() }))
    }

    async fn change_password(
        &self,
        request: Request<identity::ChangePasswordRequest>,
    ) -> Answer<identity::ChangePasswordResponse> {
        self.keep("ChangePassword", request)?;
        Ok(Response::new(identity::ChangePasswordResponse {}))
    }
    async fn erase_invitee(
        &self,
        request: Request<identity::EraseInviteeRequest>,
    ) -> Answer<identity::EraseInviteeResponse> {
        self.keep("EraseInvitee", request)?;
        Ok(Response::new(identity::EraseInviteeResponse::default()))
    }

    async fn erase_user(
        &self,
        request: Request<identity::EraseUserRequest>,
    ) -> Answer<identity::EraseUserResponse> {
        self.keep("EraseUser", request)?;
        Ok(Response::new(identity::EraseUserResponse::default()))
    }

    async fn decide_email_dispute(
        &self,
        request: Request<identity::DecideEmailDisputeRequest>,
    ) -> Answer<identity::DecideEmailDisputeResponse> {
        self.keep("DecideEmailDispute", request)?;
        Ok(Response::new(identity::DecideEmailDisputeResponse { user: self.user() }))
    }

    async fn dispose_unused_users(
        &self,
        request: Request<identity::DisposeUnusedUsersRequest>,
    ) -> Answer<identity::DisposeUnusedUsersResponse> {
        self.keep("DisposeUnusedUsers", request)?;
        Ok(Response::new(identity::DisposeUnusedUsersResponse::default()))
    }
}

impl SessionService for FakeServices {
    async fn create_session(
        &self,
        request: Request<identity::CreateSessionRequest>,
    ) -> Answer<identity::CreateSessionResponse> {
        self.note("CreateSession", &request.get_ref().email, &request)?;
        Ok(Response::new(identity::CreateSessionResponse {
            tokens: tokens(),
            user: self.user(),
            device_token: "device".to_owned(),
        }))
    }

    /// The access token is the refresh token, so that calls show whose cookie was sent.
    async fn refresh_session(
        &self,
        request: Request<identity::RefreshSessionRequest>,
    ) -> Answer<identity::RefreshSessionResponse> {
        let token = request.into_inner().refresh_token;
        if token == "ended" {
            return Err(Status::unauthenticated("the session has ended"));
        }
        let tokens = tokens().map(|tokens| SessionTokens { access_token: token, ..tokens });
        Ok(Response::new(identity::RefreshSessionResponse { tokens, user: self.user() }))
    }

    async fn revoke_current_session(
        &self,
        request: Request<identity::RevokeCurrentSessionRequest>,
    ) -> Answer<identity::RevokeCurrentSessionResponse> {
        self.keep("RevokeCurrentSession", request)?;
        Ok(Response::new(identity::RevokeCurrentSessionResponse {}))
    }

    async fn list_sign_ins(
        &self,
        request: Request<identity::ListSignInsRequest>,
    ) -> Answer<identity::ListSignInsResponse> {
        self.keep("ListSignIns", request)?;
        let sign_in =
            |outcome: identity::SignInOutcome, attempts, application: &str| identity::SignIn {
                attempted_at: Some(prost_types::Timestamp { seconds: 1_700_000_000, nanos: 0 }),
                attempts,
                outcome: outcome.into(),
                methods: vec!["password".to_owned()],
                application_display_name: application.to_owned(),
                device_name: "Firefox, Linux".to_owned(),
                network: "192.0.2.7".to_owned(),
                ..Default::default()
            };
        let sign_ins = vec![
            sign_in(identity::SignInOutcome::WrongPassword, 10, ""),
            sign_in(identity::SignInOutcome::Succeeded, 1, "<Gradebook>"),
            sign_in(identity::SignInOutcome::Succeeded, 1, ""),
        ];
        let next_page_token = "older".to_owned();
        Ok(Response::new(identity::ListSignInsResponse { sign_ins, next_page_token }))
    }

    async fn check_recent_sign_in(
        &self,
        request: Request<identity::CheckRecentSignInRequest>,
    ) -> Answer<identity::CheckRecentSignInResponse> {
        self.keep("CheckRecentSignIn", request)?;
        let user = Some(self.0.lock().unwrap().user.clone());
        let record = identity::ScimRecord { user_name: "ada".to_owned(), ..Default::default() };
        Ok(Response::new(identity::CheckRecentSignInResponse {
            user,
            scim_records: vec![record],
            ..Default::default()
        }))
    }

    async fn list_sessions(
        &self,
        request: Request<identity::ListSessionsRequest>,
    ) -> Answer<identity::ListSessionsResponse> {
        self.keep("ListSessions", request)?;
        Ok(Response::new(identity::ListSessionsResponse {
            sessions: vec![
                identity::Session {
                    id: "s1".to_owned(),
                    device_name: "Firefox, Linux".to_owned(),
                    is_current: true,
                    applications: vec![identity::SessionApplication {
                        application_id: "a1".to_owned(),
                        display_name: "Timetable".to_owned(),
                        logout_confirmed_at: None,
                    }],
                    ..Default::default()
                },
                identity::Session { id: "s2".to_owned(), ..Default::default() },
            ],
            next_page_token: String::new(),
        }))
    }

    async fn revoke_session(
        &self,
        request: Request<identity::RevokeSessionRequest>,
    ) -> Answer<identity::RevokeSessionResponse> {
        self.keep("RevokeSession", request)?;
        Ok(Response::new(identity::RevokeSessionResponse {}))
    }

    async fn revoke_other_sessions(
        &self,
        request: Request<identity::RevokeOtherSessionsRequest>,
    ) -> Answer<identity::RevokeOtherSessionsResponse> {
        self.keep("RevokeOtherSessions", request)?;
        Ok(Response::new(identity::RevokeOtherSessionsResponse {}))
    }

    async fn revoke_user_sessions(
        &self,
        request: Request<identity::RevokeUserSessionsRequest>,
    ) -> Answer<identity::RevokeUserSessionsResponse> {
        self.keep("RevokeUserSessions", request)?;
        Ok(Response::new(identity::RevokeUserSessionsResponse {}))
    }
}

impl ChallengeService for FakeServices {
    async fn request_password_reset(
        &self,
        request: Request<identity::RequestPasswordResetRequest>,
    ) -> Answer<identity::RequestPasswordResetResponse> {
        let identity::RequestPasswordResetRequest { email, locale, return_path, .. } =
            request.get_ref();
        let what = format!("{email} {locale} {return_path}");
        self.note("RequestPasswordReset", &what, &request)?;
        Ok(Response::new(identity::RequestPasswordResetResponse {}))
    }

    async fn inspect_challenge_link(
        &self,
        request: Request<identity::InspectChallengeLinkRequest>,
    ) -> Answer<identity::InspectChallengeLinkResponse> {
        let state = match request.get_ref().link_token.as_str() {
            "c1" => identity::ChallengeState::Pending,
            "old" => identity::ChallengeState::Expired,
            "used" => identity::ChallengeState::Used,
            "email" | "undo" | "registration" | "reclaimed" | "undecided" => {
                identity::ChallengeState::Pending
            }
            _ => {
                let (code, reason) = (tonic::Code::NotFound, "LINK_INVALID");
                return Err(service::refusal("identity.usher", code, reason, "No.", &[], None));
            }
        };
        let purpose = match request.get_ref().link_token.as_str() {
            "email" => identity::ChallengePurpose::Email,
            "undo" | "reclaimed" | "undecided" => identity::ChallengePurpose::UndoEmail,
            "registration" => identity::ChallengePurpose::Registration,
            _ => identity::ChallengePurpose::Password,
        };
        let ends_at = match request.get_ref().link_token.as_str() {
            "reclaimed" => Some(Some(prost_types::Timestamp::default())),
            "undecided" => Some(None),
            _ => None,
        };
        let former_email = "ada@old.example".to_owned();
        let challenge = identity::Challenge {
            email_dispute: ends_at.map(|ends_at| identity::EmailDispute { former_email, ends_at }),
            purpose: purpose.into(),
            state: state.into(),
            user_id: "u1".to_owned(),
            email: "ada@example.com".to_owned(),
            locale: "de-AT".to_owned(),
            return_path: "/invite".to_owned(),
            ..Default::default()
        };
        Ok(Response::new(identity::InspectChallengeLinkResponse { challenge: Some(challenge) }))
    }

    async fn reset_password(
        &self,
        request: Request<identity::ResetPasswordRequest>,
    ) -> Answer<identity::ResetPasswordResponse> {
        self.note("ResetPassword", &request.get_ref().link_token, &request)?;
        Ok(Response::new(identity::ResetPasswordResponse {
            user: self.user(),
            tokens: tokens(),
            device_token: "device".to_owned(),
        }))
    }
    async fn request_email_change(
        &self,
        request: Request<identity::RequestEmailChangeRequest>,
    ) -> Answer<identity::RequestEmailChangeResponse> {
        self.keep("RequestEmailChange", request)?;
        Ok(Response::new(identity::RequestEmailChangeResponse::default()))
    }

    async fn confirm_email(
        &self,
        request: Request<identity::ConfirmEmailRequest>,
    ) -> Answer<identity::ConfirmEmailResponse> {
        self.keep("ConfirmEmail", request)?;
        Ok(Response::new(identity::ConfirmEmailResponse::default()))
    }

    async fn undo_email_change(
        &self,
        request: Request<identity::UndoEmailChangeRequest>,
    ) -> Answer<identity::UndoEmailChangeResponse> {
        self.keep("UndoEmailChange", request)?;
        Ok(Response::new(identity::UndoEmailChangeResponse::default()))
    }
}

impl ServiceAccountService for FakeServices {
    async fn issue_service_token(
        &self,
        _: Request<identity::IssueServiceTokenRequest>,
    ) -> Answer<identity::IssueServiceTokenResponse> {
        Ok(Response::new(identity::IssueServiceTokenResponse {
            access_token: "own".to_owned(),
            expires_in: Some(prost_types::Duration { seconds: 600, nanos: 0 }),
        }))
    }
    async fn create_service_account(
        &self,
        request: Request<identity::CreateServiceAccountRequest>,
    ) -> Answer<identity::CreateServiceAccountResponse> {
        self.keep("CreateServiceAccount", request)?;
        Ok(Response::new(identity::CreateServiceAccountResponse {
            service_account: service_account(),
            secret: "x9".to_owned(),
        }))
    }

    async fn get_service_account(
        &self,
        request: Request<identity::GetServiceAccountRequest>,
    ) -> Answer<identity::GetServiceAccountResponse> {
        self.keep("GetServiceAccount", request)?;
        Ok(Response::new(identity::GetServiceAccountResponse {
            service_account: service_account(),
        }))
    }

    async fn list_service_accounts(
        &self,
        request: Request<identity::ListServiceAccountsRequest>,
    ) -> Answer<identity::ListServiceAccountsResponse> {
        self.keep("ListServiceAccounts", request)?;
        Ok(Response::new(identity::ListServiceAccountsResponse {
            service_accounts: service_account().into_iter().collect(),
            ..Default::default()
        }))
    }

    async fn rotate_service_account_secret(
        &self,
        request: Request<identity::RotateServiceAccountSecretRequest>,
    ) -> Answer<identity::RotateServiceAccountSecretResponse> {
        self.keep("RotateServiceAccountSecret", request)?;
        Ok(Response::new(identity::RotateServiceAccountSecretResponse {
            service_account: service_account(),
            ..Default::default()
        }))
    }

    async fn update_service_account(
        &self,
        request: Request<identity::UpdateServiceAccountRequest>,
    ) -> Answer<identity::UpdateServiceAccountResponse> {
        self.keep("UpdateServiceAccount", request)?;
        Ok(Response::new(identity::UpdateServiceAccountResponse {
            service_account: service_account(),
        }))
    }

    async fn set_service_account_scopes(
        &self,
        request: Request<identity::SetServiceAccountScopesRequest>,
    ) -> Answer<identity::SetServiceAccountScopesResponse> {
        self.keep("SetServiceAccountScopes", request)?;
        Ok(Response::new(identity::SetServiceAccountScopesResponse {
            service_account: service_account(),
        }))
    }

    async fn set_service_account_workload(
        &self,
        request: Request<identity::SetServiceAccountWorkloadRequest>,
    ) -> Answer<identity::SetServiceAccountWorkloadResponse> {
        self.keep("SetServiceAccountWorkload", request)?;
        Ok(Response::new(identity::SetServiceAccountWorkloadResponse {
            service_account: service_account(),
        }))
    }

    async fn delete_service_account(
        &self,
        request: Request<identity::DeleteServiceAccountRequest>,
    ) -> Answer<identity::DeleteServiceAccountResponse> {
        self.keep("DeleteServiceAccount", request)?;
        Ok(Response::new(identity::DeleteServiceAccountResponse::default()))
    }
}

fn service_account() -> Option<identity::ServiceAccount> {
    Some(identity::ServiceAccount { id: "s1".to_owned(), ..Default::default() })
}

impl VerificationService for FakeServices {
    async fn send_verification_code(
        &self,
        request: Request<identity::SendVerificationCodeRequest>,
    ) -> Answer<identity::SendVerificationCodeResponse> {
        self.keep("SendVerificationCode", request)?;
        Ok(Response::new(identity::SendVerificationCodeResponse::default()))
    }

    async fn check_verification_code(
        &self,
        request: Request<identity::CheckVerificationCodeRequest>,
    ) -> Answer<identity::CheckVerificationCodeResponse> {
        self.keep("CheckVerificationCode", request)?;
        Ok(Response::new(identity::CheckVerificationCodeResponse {}))
    }

    async fn create_registration(
        &self,
        request: Request<identity::CreateRegistrationRequest>,
    ) -> Answer<identity::CreateRegistrationResponse> {
        self.keep("CreateRegistration", request)?;
        Ok(Response::new(identity::CreateRegistrationResponse {
            registration: Some(identity::Registration {
                id: "r1".to_owned(),
                ..Default::default()
            }),
        }))
    }

    async fn get_registration(
        &self,
        request: Request<identity::GetRegistrationRequest>,
    ) -> Answer<identity::GetRegistrationResponse> {
        self.keep("GetRegistration", request)?;
        Ok(Response::new(identity::GetRegistrationResponse {
            registration: Some(identity::Registration {
                id: "r1".to_owned(),
                ..Default::default()
            }),
        }))
    }

    async fn confirm_registration(
        &self,
        request: Request<identity::ConfirmRegistrationRequest>,
    ) -> Answer<identity::ConfirmRegistrationResponse> {
        self.keep("ConfirmRegistration", request)?;
        Ok(Response::new(identity::ConfirmRegistrationResponse {
            redirect_url: "https://portal.example/?registration=r1".to_owned(),
        }))
    }
}
