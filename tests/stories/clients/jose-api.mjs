// An API that checks access tokens with jose, as RFC 9068 says. It asks Usher only for its keys. People with
// the role `reader` get the claims of their token, and all others get the reason of the refusal.
//
// Its settings are environment variables: `PORT`, `ISSUER` and `CLIENT_ID`. `JOSE` is the path of the module.

import { createServer } from 'node:http';

const { PORT, ISSUER, CLIENT_ID, JOSE } = process.env;
const jose = await import(JOSE);

const metadata = await (await fetch(`${ISSUER}/.well-known/openid-configuration`)).json();
const keys = jose.createRemoteJWKSet(new URL(metadata.jwks_uri));
const expected = {
    issuer: ISSUER,
    audience: CLIENT_ID,
    typ: 'at+jwt',
    requiredClaims: ['exp', 'iat', 'sub', 'client_id', 'jti'],
};

const server = createServer(async (request, response) => {
    // The page that calls this API has another origin.
    response.setHeader('access-control-allow-origin', '*');
    response.setHeader('access-control-allow-headers', 'authorization');
    if (request.method === 'OPTIONS') return response.writeHead(204).end();
    const answer = (status, body) =>
        response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body));
    try {
        const token = request.headers.authorization?.replace(/^Bearer /, '');
        const { payload } = await jose.jwtVerify(token, keys, expected);
        if (payload.roles.includes('reader')) answer(200, payload);
        else answer(403, { refused: 'roles' });
    } catch (error) {
        answer(401, { refused: error.claim ?? error.message });
    }
});
server.listen(PORT, '127.0.0.1', () => console.log(`http://localhost:${PORT}/`));
