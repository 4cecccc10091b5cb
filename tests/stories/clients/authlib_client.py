"""An application that signs people in with Authlib and Flask, and shows their claims as JSON.

Its settings are environment variables: `PORT`, `ISSUER`, `CLIENT_ID` and `CLIENT_SECRET`.
"""

import html
import json
import logging
import os
import secrets

from authlib.integrations.flask_client import OAuth
from authlib.integrations.requests_client import OAuth2Session
from flask import Flask, redirect, session
from werkzeug.serving import make_server

# Flask logs every request.
logging.disable()
PORT, ISSUER = int(os.environ["PORT"]), os.environ["ISSUER"]
CLIENT_ID, CLIENT_SECRET = os.environ["CLIENT_ID"], os.environ["CLIENT_SECRET"]
HOME = f"http://localhost:{PORT}/"

app = Flask(__name__)
app.secret_key = secrets.token_bytes()
usher = OAuth(app).register(
    "usher",
    client_id=CLIENT_ID,
    client_secret=CLIENT_SECRET,
    server_metadata_url=f"{ISSUER}/.well-known/openid-configuration",
    client_kwargs={"scope": "openid profile email", "code_challenge_method": "S256"},
)
endpoints = usher.load_server_metadata()
# The client for Flask has no methods for introspection and revocation.
client = OAuth2Session(CLIENT_ID, CLIENT_SECRET)

# The tokens and claims of the people who have signed in, by a key that the cookie has.
people = {}


@app.get("/")
def home():
    person = people.get(session.get("key"))
    if not person:
        return page("Nobody is signed in.")
    introspection = {}
    for kind in ["access_token", "refresh_token"]:
        answer = client.introspect_token(endpoints["introspection_endpoint"], person["tokens"][kind], kind)
        answer.raise_for_status()
        introspection[kind] = answer.json()
    claims = {"id_token": person["id_token"], "userinfo": person["userinfo"], "introspection": introspection}
    return page(json.dumps(claims, indent=2))


@app.get("/sign-in")
def sign_in():
    return usher.authorize_redirect(f"{HOME}callback")


@app.get("/callback")
def callback():
    # This checks the ID token, too. Authlib calls its claims `userinfo`.
    tokens = usher.authorize_access_token()
    session["key"] = secrets.token_urlsafe()
    people[session["key"]] = {
        "tokens": tokens,
        "id_token": tokens["userinfo"],
        "userinfo": usher.userinfo(token=tokens),
    }
    return redirect(HOME)


@app.get("/refresh")
def refresh():
    person = people[session["key"]]
    tokens = client.refresh_token(endpoints["token_endpoint"], person["tokens"]["refresh_token"])
    # The new ID token must agree with the first one.
    if not usher.parse_refreshed_id_token(tokens, person["id_token"]):
        raise ValueError("the answer has no ID token")
    person.update(tokens=tokens, userinfo=usher.userinfo(token=tokens))
    return redirect(HOME)


@app.get("/revoke")
def revoke():
    token = people[session["key"]]["tokens"]["refresh_token"]
    client.revoke_token(endpoints["revocation_endpoint"], token, "refresh_token").raise_for_status()
    return redirect(HOME)


@app.get("/sign-out")
def sign_out():
    person = people.pop(session.pop("key"))
    return usher.logout_redirect(f"{HOME}signed-out", person["tokens"]["id_token"])


@app.get("/signed-out")
def signed_out():
    usher.validate_logout_response()
    return redirect(HOME)


@app.errorhandler(Exception)
def show_error(error):
    return page(repr(error))


def page(text):
    return f"""<!doctype html><title>Application</title><pre>{html.escape(text)}</pre>
        <a href="/sign-in">Sign in</a> <a href="/refresh">Refresh</a> <a href="/revoke">Revoke</a>
        <a href="/sign-out">Sign out</a>"""


server = make_server("127.0.0.1", PORT, app, threaded=True)
print(HOME, flush=True)
server.serve_forever()
