"""Runs the manual's Python examples: a job gets a token with Authlib, and an API validates it.

The arguments are the issuer, the ID and the secret of a service account, and the IDs of two applications. The API is
the first of them. It prints the API's answers to a token for each.
"""

import json
import pathlib
import re
import sys

*settings, other_application = sys.argv[1:]
example = dict(zip(["ISSUER", "ACCOUNT_ID", "ACCOUNT_SECRET", "PAYROLL_ID"], settings), __name__="example")
manual = pathlib.Path(__file__).resolve().parents[3] / "docs/integrate/openid-connect.md"
for block in re.findall(r"```python\n(.*?)```", manual.read_text(), re.DOTALL):
    exec(block, example)


def call(token):
    headers = {"authorization": f"Bearer {token['access_token']}"}
    return example["app"].test_client().get("/payslips", headers=headers)


answer = call(example["token"])
other = call(example["session"].fetch_token(f"{example['ISSUER']}/oauth2/token", audience=other_application))
print(json.dumps({"status": answer.status_code, "caller": answer.json.get("caller"), "other_audience": other.status_code}))
