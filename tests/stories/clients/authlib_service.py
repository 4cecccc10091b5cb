"""Runs the manual's Python examples: a job gets a token with Authlib, and an API validates it.

The arguments are the issuer, the ID and the secret of a service account, those of the API, the ID of another
application, a person's token, and the IDs of organisations. It prints the API's answers.
"""

import json
import pathlib
import re
import sys
import warnings

from authlib.deprecate import AuthlibDeprecationWarning

warnings.simplefilter("error", AuthlibDeprecationWarning)

settings = ["ISSUER", "ACCOUNT_ID", "ACCOUNT_SECRET", "PAYROLL_ID", "PAYROLL_SECRET"]
other_application, person_token, *organisations = sys.argv[1 + len(settings):]
example = dict(zip(settings, sys.argv[1:]), __name__="example")
manual = pathlib.Path(__file__).resolve().parents[3] / "docs/integrate/protect-an-api.md"
for block in re.findall(r"```python\n(.*?)```", manual.read_text(), re.DOTALL):
    exec(block, example)


def call(token, at=organisations[0]):
    headers = {"authorization": f"Bearer {token}"}
    answer = example["app"].test_client().get(f"/organisations/{at}/payslips", headers=headers)
    return answer.json["caller"] if answer.status_code == 200 else answer.status_code


tokens = [example["token"]["access_token"], person_token]
other = example["session"].fetch_token(audience=other_application)["access_token"]
print(json.dumps({
    "here": [call(token) for token in tokens],
    "below": [sum(isinstance(call(token, at), str) for at in organisations[1:]) for token in tokens],
    "elsewhere": [call(token, "another") for token in tokens],
    "other_audience": call(other),
}))
