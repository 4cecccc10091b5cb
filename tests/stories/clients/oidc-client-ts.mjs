// Serves an application that runs in the browser. It signs people in with oidc-client-ts, and calls an API.
//
// Its settings are environment variables: `PORT`, `ISSUER`, `CLIENT_ID` and `API_URL`. `OIDC_CLIENT_TS` is the
// path of the library's script for browsers.

import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';

const { PORT, ISSUER, CLIENT_ID, API_URL, OIDC_CLIENT_TS } = process.env;

const home = `http://localhost:${PORT}/`;
const settings = JSON.stringify({ issuer: ISSUER, clientId: CLIENT_ID, home, api: API_URL });
const files = {
    '/library.js': readFileSync(OIDC_CLIENT_TS),
    '/page.js': readFileSync(new URL('oidc-client-ts-page.js', import.meta.url)),
};
const page = `<!doctype html><title>Application</title><pre></pre>
    <a href="/sign-in">Sign in</a> <a href="/refresh">Refresh</a> <a href="/sign-out">Sign out</a>
    <script>const settings = ${settings}</script>
    <script src="/library.js"></script><script type="module" src="/page.js"></script>`;

const server = createServer((request, response) => {
    const file = files[request.url];
    response.setHeader('content-type', `${file ? 'text/javascript' : 'text/html'}; charset=utf-8`);
    response.end(file ?? page);
});
server.listen(PORT, '127.0.0.1', () => console.log(home));
