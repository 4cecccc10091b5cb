import json
import os
import secrets
import subprocess
import time
from base64 import urlsafe_b64encode
from hashlib import sha256
from pathlib import Path
from urllib.parse import parse_qsl, urlencode, urlsplit
from urllib.request import HTTPCookieProcessor, HTTPErrorProcessor, Request, build_opener, urlopen

import pytest


def wait_for(find):
    deadline = time.monotonic() + 90
    while not (found := find()):
        assert time.monotonic() < deadline, "timed out"
        time.sleep(0.1)
    return found


class KeepResponse(HTTPErrorProcessor):
    """Returns redirects and errors as they are."""

    def http_response(self, request, response):
        return response


class Usher:
    def __init__(self, ready):
        self.url, self.ids = ready["url"], ready["ids"]

    def call(self, path, body=None, token=None):
        """Sends a GET, or with a body a POST."""
        headers = {"content-type": "application/json"}
        if token:
            headers["authorization"] = f"Bearer {token}"
        data = None if body is None else json.dumps(body).encode()
        with urlopen(Request(f"{self.url}/api{path}", data, headers), timeout=30) as response:
            return json.load(response)

    def tokens(self, email, password, client_id, redirect_uri, client_secret=None, scope="openid", **parameters):
        """Signs a user in to an application, and returns `access_token`, `id_token` and `refresh_token`."""
        opener = build_opener(HTTPCookieProcessor, KeepResponse)

        def post(path, status, **form):
            with opener.open(self.url + path, urlencode(form).encode(), timeout=30) as response:
                body = response.read().decode()
            assert response.status == status, f"{path} answered {response.status}: {body}"
            return response.headers["location"] or json.loads(body)

        client = {"client_id": client_id, "redirect_uri": redirect_uri}
        verifier = secrets.token_urlsafe()
        challenge = urlsafe_b64encode(sha256(verifier.encode()).digest()).rstrip(b"=")
        post("/sign-in", 303, email=email, password=password)
        # `confirmed` gives the user's consent, where Usher would ask for it.
        back = post("/oauth2/authorize", 303, response_type="code", scope=scope, confirmed="yes",
                    code_challenge=challenge, code_challenge_method="S256", **client, **parameters)
        code = dict(parse_qsl(urlsplit(back).query)).get("code")
        assert code, f"no code in {back}"
        if client_secret:
            client["client_secret"] = client_secret
        return post("/oauth2/token", 200, grant_type="authorization_code", code=code, code_verifier=verifier, **client)

    def email_to(self, address):
        """Waits for the newest email, with `id`, `to`, `from`, `subject`, `text`, `html` and `received_at`."""
        return wait_for(lambda: self.call(f"/mailbox?to={address}"))[0]


@pytest.fixture(scope="session")
def usher(tmp_path_factory):
    folder = tmp_path_factory.mktemp("usher")
    ready = folder / "ready.json"
    process = subprocess.Popen(
        ["usher", "up", "--data-dir", folder / "data", "--ready-file", ready,
         "--http", "127.0.0.1:0", "--grpc-port", "0", "--management", "127.0.0.1:0",
         "--apply", Path(__file__).with_name("fixtures.toml")],
        # Your shell's settings could name a real database or mail server.
        env={name: value for name, value in os.environ.items() if not name.startswith("USHER_")},
    )
    try:
        wait_for(lambda: ready.exists() or process.poll() is not None)
        assert ready.exists(), "Usher did not start: see its output"
        yield Usher(json.loads(ready.read_text()))
    finally:
        process.terminate()
        process.wait()
