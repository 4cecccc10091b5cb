# For `oauth2-proxy --alpha-config`, from 7.15. docs/integrate/edge.md has the other flags.
server:
  bindAddress: 127.0.0.1:4180
providers:
  - id: usher
    provider: oidc
    clientID: ${CLIENT_ID}
    clientSecret: ${CLIENT_SECRET}
    scope: openid profile email
    code_challenge_method: S256
    additionalClaims: [organisation_id]
    oidcConfig:
      issuerURL: ${USHER_URL}
      emailClaim: email
      groupsClaim: roles
      userIDClaim: email
      audienceClaims: [aud]
    # Lets /oauth2/start?organisation=ID switch the organisation.
    loginURLParameters:
      - name: organisation
        allow: [pattern: "^[0-9a-f-]{36}$"]
upstreamConfig:
  upstreams:
    - id: application
      path: /
      uri: http://127.0.0.1:3000
# The proxy removes each of these headers from the browser's request before it adds its own.
injectRequestHeaders: &identity
  - name: X-User-Id
    values: [claimSource: { claim: user }]
  - name: X-Organisation-Id
    values: [claimSource: { claim: organisation_id }]
  - name: X-Roles
    values: [claimSource: { claim: groups }]
# Only for nginx's auth_request.
injectResponseHeaders: *identity
