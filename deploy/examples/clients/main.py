# Checks a permission, and lists the platform's staff. docs/integrate/clients.md shows how to run it.
from os import environ
from uuid import UUID

from authlib.integrations.httpx_client import OAuth2Client
from usher_client import AuthenticatedClient
from usher_client.api.members import list_members
from usher_client.api.permissions import check_permissions
from usher_client.models import CheckPermissionsBody, CheckPermissionsBodyChecksItem

url = environ["USHER_URL"]
oauth = OAuth2Client(environ["CLIENT_ID"], environ["CLIENT_SECRET"], grant_type="client_credentials",
                     access_token_params={"audience": "usher"}, token_endpoint=f"{url}/oauth2/token", base_url=url)
client = AuthenticatedClient(url, token="").set_httpx_client(oauth)

platform = "00000000-0000-0000-0000-000000000000"
check = CheckPermissionsBodyChecksItem(organisation_id=UUID(platform), permission="members.read")
results = check_permissions.sync(client=client, body=CheckPermissionsBody(checks=[check]))
print("allowed:", str(results.allowed[0]).lower())
for member in list_members.sync(platform, client=client).members:
    print("member:", member.email)
