image: { repository: registry.example.com/usher, tag: "1", pullSecrets: [registry] }
settings:
  public_url: https://people.example.com
  trusted_proxies: 10.0.0.0/8
  mail_from: no-reply@example.com
  owner_email: owner@example.com
tls: { enabled: true, issuer: { kind: ClusterIssuer, name: internal } }
networkPolicy:
  enabled: true
  visitors: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: ingress } } }]
  callers: [{ podSelector: { matchLabels: { app: school-portal } } }]
apply:
  file: |
    [applications.shop]
    organisation = "acme"
    display_name = "Shop"
    client_secret = { env = "SHOP_SECRET" }
    redirect_urls = ["${SHOP_URL}/callback"]
    id_token_claims = true

    [organisations.acme]
    display_name = "Acme"
services:
  apply:
    extraEnv: [{ name: SHOP_URL, value: "https://shop.example.com" }]
    extraEnvFrom: [{ secretRef: { name: shop } }]
