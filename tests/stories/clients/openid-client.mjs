// An application that signs people in with openid-client, and shows their claims as JSON.
//
// Its settings are environment variables: `PORT`, `ISSUER`, `CLIENT_ID` and `CLIENT_SECRET`, which is empty
// for a public application. `OPENID_CLIENT` is the path of the module.

import { randomUUID } from 'node:crypto';
import { createServer } from 'node:http';
import { inspect } from 'node:util';

const { PORT, ISSUER, CLIENT_ID, CLIENT_SECRET, OPENID_CLIENT } = process.env;
const openid = await import(OPENID_CLIENT);

const home = `http://localhost:${PORT}/`;
const secret = CLIENT_SECRET || undefined;
const config = await openid.discovery(new URL(ISSUER), CLIENT_ID, secret, undefined, {
    // By default, the module demands https, and then does not check the signature of the ID token.
    execute: [openid.allowInsecureRequests, openid.enableNonRepudiationChecks],
});

// What each browser needs to finish its sign-in, and its tokens and claims after that.
const sessions = new Map();

// Each step returns the URL to which the browser goes next.
const steps = {
    // Usher sends people here, too, after they have accepted an invitation.
    async '/sign-in'(session, url) {
        if (![null, ISSUER].includes(url.searchParams.get('iss'))) throw Error('unknown issuer');
        session.checks = {
            expectedNonce: openid.randomNonce(),
            expectedState: openid.randomState(),
            pkceCodeVerifier: openid.randomPKCECodeVerifier(),
        };
        return openid.buildAuthorizationUrl(config, {
            redirect_uri: `${home}callback`,
            scope: 'openid profile email organisations api',
            nonce: session.checks.expectedNonce,
            state: session.checks.expectedState,
            code_challenge: await openid.calculatePKCECodeChallenge(session.checks.pkceCodeVerifier),
            code_challenge_method: 'S256',
            acr_values: url.searchParams.get('acr_values') ?? '1',
        });
    },
    async '/callback'(session, url) {
        await keep(session, await openid.authorizationCodeGrant(config, url, session.checks));
        return home;
    },
    async '/refresh'(session) {
        await keep(session, await openid.refreshTokenGrant(config, session.tokens.refresh_token));
        return home;
    },
    // Invites a person into the chosen organisation, with the rights of the person who is signed in.
    async '/invite'(session, url) {
        const invitation = {
            organisation_id: session.claims.id_token.organisation_id,
            email: url.searchParams.get('email'),
            role: url.searchParams.get('role') ?? undefined,
        };
        const answer = await openid.fetchProtectedResource(
            config,
            session.tokens.access_token,
            new URL('/api/organisation-invitations', ISSUER),
            'POST',
            JSON.stringify(invitation),
            new Headers({ 'content-type': 'application/json' }),
        );
        session.claims.invitation = await answer.json();
        return home;
    },
    async '/sign-out'(session) {
        const id_token_hint = session.tokens.id_token;
        delete session.claims;
        return openid.buildEndSessionUrl(config, { id_token_hint, post_logout_redirect_uri: home });
    },
};

async function keep(session, tokens) {
    const id_token = tokens.claims();
    const userinfo = await openid.fetchUserInfo(config, tokens.access_token, id_token.sub);
    Object.assign(session, { tokens, claims: { id_token, userinfo } });
}

const server = createServer(async (request, response) => {
    const id = /openid-client=([\w-]+)/.exec(request.headers.cookie)?.[1] ?? randomUUID();
    const session = sessions.get(id) ?? {};
    sessions.set(id, session);
    response.setHeader('set-cookie', `openid-client=${id}; HttpOnly; SameSite=Lax`);
    const url = new URL(request.url, home);
    let text;
    try {
        const next = await steps[url.pathname]?.(session, url);
        if (next) return response.writeHead(303, { location: next }).end();
        text = session.claims ? JSON.stringify(session.claims, null, 2) : 'Nobody is signed in.';
    } catch (error) {
        text = inspect(error);
    }
    response.setHeader('content-type', 'text/html; charset=utf-8');
    response.end(`<!doctype html><title>Application</title><pre>${text.replaceAll('<', '&lt;')}</pre>
        <a href="/sign-in">Sign in</a> <a href="/refresh">Refresh</a> <a href="/sign-out">Sign out</a>`);
});
server.listen(PORT, '127.0.0.1', () => console.log(home));
