//! The parameters of a token request, with one variant for each grant.

use api::identity::v1::{IssueTokensRequest, TokenTarget};
use kernel::{DEVICE_GRANT, Fields, Malformed, TOKEN_EXCHANGE_GRANT};

pub(super) struct TokenRequest {
    pub client_id: String,
    pub client_secret: String,
    pub target: TokenTarget,
    pub grant: GrantType,
}

pub(super) enum GrantType {
    SignIn(Proof),
    ClientCredentials { assertion: String },
    TokenExchange { subject_token: String, scope: String },
}

/// What an application presents to get the tokens of a person's sign-in.
pub(super) enum Proof {
    Code { code: String, redirect_url: String, verifier: String },
    RefreshToken { token: String, scope: String },
    DeviceCode(String),
}

impl TokenRequest {
    pub(super) fn parse(request: IssueTokensRequest) -> Result<Self, Fields> {
        let IssueTokensRequest {
            client_id,
            client_secret,
            grant_type,
            code,
            redirect_uri,
            code_verifier,
            refresh_token,
            scope,
            target,
            client_assertion,
            subject_token,
            device_code,
        } = request;
        let grant = match &*grant_type {
            "authorization_code" => GrantType::SignIn(Proof::Code {
                code,
                redirect_url: redirect_uri,
                verifier: code_verifier,
            }),
            "refresh_token" => {
                GrantType::SignIn(Proof::RefreshToken { token: refresh_token, scope })
            }
            DEVICE_GRANT => GrantType::SignIn(Proof::DeviceCode(device_code)),
            "client_credentials" => GrantType::ClientCredentials { assertion: client_assertion },
            TOKEN_EXCHANGE_GRANT => GrantType::TokenExchange { subject_token, scope },
            _ => {
                let expected = Malformed(
                    "authorization_code, refresh_token, client_credentials, or the URN of token exchange or of the device grant",
                );
                return Err(Fields::rejected("grant_type", expected));
            }
        };
        Ok(Self { client_id, client_secret, target: target.unwrap_or_default(), grant })
    }
}
