"""Runs scim2-tester against a SCIM server, and prints one line for each check.

    pip install 'scim2-tester[httpx2]==0.6.5'
    SCIM_TOKEN=usher_scim_... python3 scim_conformance.py http://127.0.0.1:8080/scim/v2 --domain staff.example

The tester invents user names and mail domains, which a directory's token cannot reach. `--domain` moves them to a
domain of the directory, and changes no check. The run leaves deactivated accounts behind, so use a test installation
with fewer than 100 users.

Without `--domain`, Usher refuses 27 checks with 400 `invalidValue`: the 17 of `User` that create a user, and the 10 of
`Group` that create one as a member. The checks of `/.search` at the root are skipped.
`cargo xtask test -- scim::conformance` runs the tester both ways.
"""

import argparse
import collections
import os
import sys

import httpx2
from scim2_client.engines.httpx2 import SyncSCIMClient
from scim2_tester import Outcome, filling, iter_check_server
from scim2_tester.checkers import patch_add, patch_replace


def move_addresses_to(domain):
    invent = filling.generate_random_value

    def move(value, is_user_name):
        if isinstance(value, list):
            return [move(it, is_user_name) for it in value]
        if isinstance(value, str) and (is_user_name or "@" in value):
            return f"{value.partition('@')[0]}@{domain}"
        return value

    def invent_at_domain(context, path, **options):
        return move(invent(context, path, **options), str(path) == "userName")

    # Each of these modules has its own reference to the function.
    for module in (filling, patch_add, patch_replace):
        module.generate_random_value = invent_at_domain


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("url", help="the SCIM URL")
    parser.add_argument("--domain", help="a domain of the directory; without it, the tester runs as it is")
    parser.add_argument("--seed", type=int, help="repeats the values of an earlier run")
    arguments = parser.parse_args()
    token = os.environ.get("SCIM_TOKEN") or parser.error("set SCIM_TOKEN")
    if arguments.domain:
        move_addresses_to(arguments.domain)

    http = httpx2.Client(base_url=arguments.url, headers={"Authorization": f"Bearer {token}"}, timeout=60)
    counts = collections.Counter()
    for result in iter_check_server(SyncSCIMClient(http), seed=arguments.seed):
        outcome = result.status.outcome
        counts[outcome] += 1
        reason = " ".join((result.reason or "").split())
        if isinstance(result.data, dict) and "scimType" in result.data:
            reason = f"{result.data.get('status')} {result.data['scimType']}: {reason}"
        print(outcome.name.lower(), result.id, reason, sep="\t")
    print(", ".join(f"{counts[it]} {it.name.lower()}" for it in Outcome), file=sys.stderr)
    return 1 if counts[Outcome.FAILED] or counts[Outcome.WARNING] else 0


if __name__ == "__main__":
    sys.exit(main())
