# The `http_filters` of a connection manager. The cluster `usher` leads to people.example.com.
- name: envoy.filters.http.header_mutation
  typed_config:
    "@type": type.googleapis.com/envoy.extensions.filters.http.header_mutation.v3.HeaderMutation
    # A token without one of the claims must not let the caller's own header through.
    mutations:
      request_mutations:
        - remove: x-user-id
        - remove: x-organisation-id
- name: envoy.filters.http.jwt_authn
  typed_config:
    "@type": type.googleapis.com/envoy.extensions.filters.http.jwt_authn.v3.JwtAuthentication
    providers:
      usher:
        issuer: https://people.example.com
        audiences: [invoices-api]
        forward: true
        remote_jwks:
          http_uri: { uri: "https://people.example.com/oauth2/keys", cluster: usher, timeout: 5s }
          cache_duration: 300s
        claim_to_headers:
          - { claim_name: sub, header_name: x-user-id }
          - { claim_name: organisation_id, header_name: x-organisation-id }
    rules:
      - match: { prefix: / }
        requires: { provider_name: usher }
- name: envoy.filters.http.router
  typed_config:
    "@type": type.googleapis.com/envoy.extensions.filters.http.router.v3.Router
