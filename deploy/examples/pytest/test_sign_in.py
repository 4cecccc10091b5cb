import json
from base64 import urlsafe_b64decode


def claims_of(jwt):
    """Reads a token without verifying it, which only a test may do."""
    return json.loads(urlsafe_b64decode(jwt.split(".")[1] + "=="))


def test_the_id_token_has_the_address_and_the_roles(usher):
    shop = usher.ids["applications.shop"]

    tokens = usher.tokens("grace@example.com", "a brass difference engine",
                          shop, "http://localhost:3000/callback", scope="openid email")

    claims = claims_of(tokens["id_token"])
    assert (claims["iss"], claims["aud"]) == (usher.url, shop)
    assert claims["email"] == "grace@example.com"
    assert "buyer" in claims["roles"]
