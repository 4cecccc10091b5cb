import json
import os
import subprocess
import time
from pathlib import Path
from urllib.request import Request, urlopen

import pytest


def wait_for(find):
    deadline = time.monotonic() + 90
    while not (found := find()):
        assert time.monotonic() < deadline, "timed out"
        time.sleep(0.1)
    return found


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
