// A command-line tool that signs in with the device grant. A small site shows what it would print.
//
// It runs after the code of docs/integrate/device-grant.md, in the same module, and with the same replacement of URLs.

import express from 'express';
import { once } from 'node:events';

const home = new URL('https://shop.example.com');
const usher = await openid.discovery(new URL('https://people.example.com'), 'reports', undefined, undefined, {
    execute: [openid.allowInsecureRequests],
});
let signingIn;

const site = express();
site.get('/', (request, response) => {
    signingIn = signIn(usher, line => response.json({ result: line }));
});
site.get('/refresh', async (request, response) => {
    const tokens = await openid.refreshTokenGrant(usher, (await signingIn).refresh_token);
    response.json({ result: await openid.fetchUserInfo(usher, tokens.access_token, tokens.claims().sub) });
});

await once(site.listen(home.port, '127.0.0.1'), 'listening');
console.log('ready');
