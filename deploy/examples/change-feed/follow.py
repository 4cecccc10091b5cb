"""Keeps the members of a subtree in `copy.json`, without archived organisations. Each run catches up.

USHER_API is a URL such as http://127.0.0.1:8080/api, and ORGANISATION is the ID of the subtree's top. USHER_TOKEN is
the access token of an account with `organisations.read` and `members.read` there.
"""

import json, os, pathlib, sys, urllib.error, urllib.parse, urllib.request

API, TOP, FILE = os.environ["USHER_API"], os.environ["ORGANISATION"], pathlib.Path("copy.json")

def get(path, **query):  # None if it is gone, or if the cursor has expired
    url = f"{API}/{path}?{urllib.parse.urlencode({key: it for key, it in query.items() if it})}"
    request = urllib.request.Request(url, headers={"authorization": "Bearer " + os.environ["USHER_TOKEN"]})
    try:
        return json.load(urllib.request.urlopen(request, timeout=30))
    except urllib.error.HTTPError as error:
        if error.code != 404 and json.load(error).get("reason") != "CURSOR_EXPIRED":
            raise

def every(path, field, token="", **query):
    while page := get(path, page_size=100, page_token=token, **query):
        yield from page[field]
        if not (token := page["next_page_token"]):
            break

def members(at):
    return {it["user_id"]: it for it in every(f"organisations/{at}/members", "members") if it["status"] != "invited"}

feed = lambda after="": get("changes", organisation_id=TOP, kind="membership", after=after)
cursor, copy = json.loads(FILE.read_text()) if FILE.exists() else ("", {})
page = {"has_more": True}
while page and page["has_more"]:
    if not (page := cursor and feed(cursor)) and (page := feed()):  # The cursor first, then the lists.
        below = every("organisations", "organisations", parent_id=TOP if TOP.strip("0-") else "", recursive="true")
        copy = {at: members(at) for at in [TOP, *(it["id"] for it in below)]}
    for change in page["changes"] if page else []:
        at, user = change["organisation_id"], change["user_id"]
        if not user and (change["is_gone"] or (get(f"organisations/{at}") or {}).get("archived", True)):
            copy.pop(at, None)
        elif not user and (change["needs_listing"] or at not in copy):
            copy[at] = members(at)
        elif user and at in copy:
            copy[at].pop(user, None)
            if member := get(f"organisations/{at}/members/{user}"):
                copy[at][user] = member
    cursor, copy = (page["cursor"], copy) if page and feed() else ("", {})  # Without rights, all looked gone.
    FILE.with_suffix(".new").write_text(json.dumps([cursor, copy]))
    FILE.with_suffix(".new").replace(FILE)
sys.exit(0 if cursor else "The organisation is not visible, so the copy is empty.")
