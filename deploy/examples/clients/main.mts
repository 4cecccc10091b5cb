// Checks a permission, and lists the platform's staff. docs/integrate/clients.md shows how to run it.
import { OAuth2Client, OAuth2Fetch } from '@badgateway/oauth2-client';
import { Configuration, MembersApi, PermissionsApi } from './usher/index.js';

const basePath = process.env.USHER_URL;
const client = new OAuth2Client({
  tokenEndpoint: `${basePath}/oauth2/token`, clientId: process.env.CLIENT_ID!, clientSecret: process.env.CLIENT_SECRET,
});
const getNewToken = () => client.clientCredentials({ extraParams: { audience: 'usher' } });
const oauth = new OAuth2Fetch({ client, getNewToken });
const configuration = new Configuration({ basePath, fetchApi: (url, init) => oauth.fetch(new Request(url, init)) });

const platform = '00000000-0000-0000-0000-000000000000';
const checks = [{ organisationId: platform, permission: 'members.read' }];
const results = await new PermissionsApi(configuration).checkPermissions({ checkPermissionsRequest: { checks } });
console.log(`allowed: ${results.allowed[0]}`);
for (const member of (await new MembersApi(configuration).listMembers({ id: platform })).members) {
  console.log(`member: ${member.email}`);
}
