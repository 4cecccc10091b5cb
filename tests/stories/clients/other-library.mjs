// A site that gives Usher's snippet for any other library to openid-client, and shows the person's claims.
//
// Its settings are environment variables: `PORT`, `SNIPPET`, `CLIENT_SECRET`, and `OPENID_CLIENT` with the library's
// file. It signs in one person at a time.

import { createServer } from 'node:http';

const { PORT, SNIPPET, CLIENT_SECRET, OPENID_CLIENT } = process.env;
const openid = await import(OPENID_CLIENT);
const { issuer, client_id, token_endpoint_auth_method, ...parameters } = JSON.parse(SNIPPET);

const method = { client_secret_post: openid.ClientSecretPost, none: openid.None }[token_endpoint_auth_method];
const options = { execute: [openid.allowInsecureRequests] };
const usher = await openid.discovery(new URL(issuer), client_id, undefined, method(CLIENT_SECRET), options);
let pkceCodeVerifier;

createServer(async (request, response) => {
  const url = new URL(request.url, `http://localhost:${PORT}`);
  if (url.pathname === '/sign-in') {
    pkceCodeVerifier = openid.randomPKCECodeVerifier();
    const code_challenge = await openid.calculatePKCECodeChallenge(pkceCodeVerifier);
    const location = openid.buildAuthorizationUrl(usher, { ...parameters, code_challenge }).href;
    response.writeHead(303, { location }).end();
  } else if (url.pathname === '/callback') {
    const tokens = await openid.authorizationCodeGrant(usher, url, { pkceCodeVerifier });
    const userinfo = await openid.fetchUserInfo(usher, tokens.access_token, tokens.claims().sub);
    response.writeHead(200, { 'content-type': 'text/plain; charset=utf-8' }).end(JSON.stringify({ userinfo }));
  } else {
    response.writeHead(404).end();
  }
}).listen(PORT, '127.0.0.1', () => console.log(`http://localhost:${PORT}/`));
