"""An application that signs people in with idpyoidc, and shows their claims as JSON.

Its settings are environment variables: `PORT`, `ISSUER`, `CLIENT_ID` and `CLIENT_SECRET`.
"""

import html
import json
import logging
import os
import re
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import parse_qsl, urlsplit

from cryptojwt import KeyJar
from idpyoidc.client.defaults import DEFAULT_OIDC_SERVICES
from idpyoidc.client.rp_handler import RPHandler

# The library logs every refusal, and the page shows it.
logging.disable()
PORT, ISSUER = int(os.environ["PORT"]), os.environ["ISSUER"]
HOME = f"http://localhost:{PORT}/"

CLIENT = {
    "issuer": ISSUER,
    "client_id": os.environ["CLIENT_ID"],
    "client_secret": os.environ["CLIENT_SECRET"],
    "client_type": "oidc",
    "client_authn_methods": ["client_secret_basic"],
    "redirect_uris": [f"{HOME}callback"],
    "response_types_supported": ["code"],
    "scopes_supported": ["openid", "profile", "email", "organisations"],
    "add_ons": {
        "pkce": {
            "function": "idpyoidc.client.oauth2.add_on.pkce.add_support",
            "kwargs": {"code_challenge_length": 64, "code_challenge_method": "S256"},
        }
    },
}
SIGN_OUT = {"end_session": {"class": "idpyoidc.client.oidc.end_session.EndSession"}}
handler = RPHandler(
    base_url=HOME,
    client_configs={ISSUER: CLIENT},
    keyjar=KeyJar(),
    services=DEFAULT_OIDC_SERVICES | SIGN_OUT,
)

# The claims of the people who have signed in, by the `state` of their sign-in. The cookie has it, too.
claims = {}


class Application(BaseHTTPRequestHandler):
    def do_GET(self):
        url = urlsplit(self.path)
        cookie = re.search(r"idpyoidc=([\w-]+)", self.headers.get("Cookie", ""))
        try:
            self.step(url.path, dict(parse_qsl(url.query)), cookie and cookie[1])
        except Exception as error:
            self.show(repr(error))

    def step(self, path, query, state):
        if path == "/sign-in":
            # Usher sends people here, too, after they have accepted an invitation.
            if query.get("iss", ISSUER) != ISSUER:
                raise ValueError("unknown issuer")
            url = handler.begin(ISSUER, req_args={"acr_values": query.get("acr_values", "1")})
            state = dict(parse_qsl(urlsplit(url).query))["state"]
            self.go(url, f"idpyoidc={state}; HttpOnly; SameSite=Lax")
        elif path == "/callback":
            if query.get("state") != state:
                raise ValueError("the sign-in began in another browser")
            answer = handler.finalize(ISSUER, query)
            if "error" in answer:
                raise ValueError(answer["error"])
            self.keep(state, answer["id_token"], answer["userinfo"])
        elif path == "/refresh":
            tokens = handler.refresh_access_token(state)
            self.keep(state, tokens["__verified_id_token"], handler.get_user_info(state))
        elif path == "/sign-out":
            del claims[state]
            self.go(handler.logout(state, post_logout_redirect_uri=HOME)["url"])
        elif state in claims:
            self.show(json.dumps(claims[state], indent=2))
        else:
            self.show("Nobody is signed in.")

    def keep(self, state, id_token, userinfo):
        claims[state] = {"id_token": id_token.to_dict(), "userinfo": userinfo.to_dict()}
        self.go(HOME)

    def go(self, url, cookie=None):
        self.send_response(303)
        self.send_header("Location", url)
        if cookie:
            self.send_header("Set-Cookie", cookie)
        self.end_headers()

    def show(self, text):
        self.send_response(200)
        self.send_header("Content-Type", "text/html; charset=utf-8")
        self.end_headers()
        page = f"""<!doctype html><title>Application</title><pre>{html.escape(text)}</pre>
            <a href="/sign-in">Sign in</a> <a href="/refresh">Refresh</a> <a href="/sign-out">Sign out</a>"""
        self.wfile.write(page.encode())

    def log_message(self, *_):
        pass


server = ThreadingHTTPServer(("127.0.0.1", PORT), Application)
print(HOME, flush=True)
server.serve_forever()
