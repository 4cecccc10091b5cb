"""Runs the manual's Python examples: a job gets a token with Authlib, and an API validates it.

The arguments are the issuer, the ID and the secret of a service account, the IDs of two applications, the ID of an
organisation and a person's token. The API is the first application. It prints the API's answers.
"""

import json
import pathlib
import re
import sys
import warnings

from authlib.deprecate import AuthlibDeprecationWarning

warnings.simplefilter("error", AuthlibDeprecationWarning)

*settings, other_application, organisation, person_token = sys.argv[1:]
example = dict(zip(["ISSUER", "ACCOUNT_ID", "ACCOUNT_SECRET", "PAYROLL_ID"], settings), __name__="example")
manual = pathlib.Path(__file__).resolve().parents[3] / "docs/integrate/protect-an-api.md"
for block in re.findall(r"```python\n(.*?)```", manual.read_text(), re.DOTALL):
    exec(block, example)


def call(token, at=organisation):
    headers = {"authorization": f"Bearer {token}"}
    answer = example["app"].test_client().get(f"/organisations/{at}/payslips", headers=headers)
    return answer.json["caller"] if answer.status_code == 200 else answer.status_code


tokens = [example["token"]["access_token"], person_token]
other = example["session"].fetch_token(audience=other_application)["access_token"]
print(json.dumps({
    "here": [call(token) for token in tokens],
    "elsewhere": [call(token, "another") for token in tokens],
    "other_audience": call(other),
}))
