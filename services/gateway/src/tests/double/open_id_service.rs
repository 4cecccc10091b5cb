//! The part of the identity service that signs people in to applications.

use api::identity::v1::{open_id_service_server::OpenIdService, *};
use prost_types::{Duration, Timestamp};
use tonic::{Request, Response, Status};

use super::{FakeServices, answering};

answering!(OpenIdService as services {
    authorise(AuthoriseRequest) -> AuthoriseResponse =
        services.0.lock().unwrap().authorisation.clone();
    find_device_authorisation(FindDeviceAuthorisationRequest) -> FindDeviceAuthorisationResponse =
        FindDeviceAuthorisationResponse::default();
    issue_tokens(IssueTokensRequest) -> IssueTokensResponse =
        IssueTokensResponse {
            access_token: "access".to_owned(),
            expires_in: Some(Duration { seconds: 600, nanos: 0 }),
            id_token: "a.b.c".to_owned(),
            scope: "openid".to_owned(),
            ..Default::default()
        };
    get_user_info(GetUserInfoRequest) -> GetUserInfoResponse =
        GetUserInfoResponse {
            sub: "u1".to_owned(),
            email: "ada@example.com".to_owned(),
            phone_number: "+442079460018".to_owned(),
            updated_at: Some(Timestamp { seconds: 1_779_984_720, nanos: 0 }),
            has_organisations: true,
            ..Default::default()
        };
    preview_sign_in(PreviewSignInRequest) -> PreviewSignInResponse =
        PreviewSignInResponse {
            user_info: Some(GetUserInfoResponse { email: "ada@example.com".to_owned(), ..Default::default() }),
            ..Default::default()
        };
    exchange_access_token(ExchangeAccessTokenRequest) -> ExchangeAccessTokenResponse =
        ExchangeAccessTokenResponse { access_token: "a.b.c".to_owned() };
    introspect_token(IntrospectTokenRequest) -> IntrospectTokenResponse =
        IntrospectTokenResponse::default();
    batch_get_user_info(BatchGetUserInfoRequest) -> BatchGetUserInfoResponse = {
        let answer = |index| (index, GetUserInfoResponse { sub: format!("#{index}"), ..Default::default() });
        BatchGetUserInfoResponse { responses: [0, 2].map(answer).into() }
    };
    batch_introspect_tokens(BatchIntrospectTokensRequest) -> BatchIntrospectTokensResponse = {
        let active = IntrospectTokenResponse { active: true, ..Default::default() };
        BatchIntrospectTokensResponse { responses: [(1, active)].into() }
    };
    revoke_token(RevokeTokenRequest) -> RevokeTokenResponse = RevokeTokenResponse {};
    check_logout(CheckLogoutRequest) -> CheckLogoutResponse =
        services.0.lock().unwrap().logout.clone();
    list_id_token_keys(ListIdTokenKeysRequest) -> ListIdTokenKeysResponse =
        ListIdTokenKeysResponse { keys: vec![IdTokenKey { n: vec![1], ..Default::default() }] };
});
