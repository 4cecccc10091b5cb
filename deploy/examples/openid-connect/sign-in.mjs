// Signs users in through Usher, with openid-client 6 for Node.js. Replace the two URLs with your own.
import * as openid from 'openid-client';

const { CLIENT_ID, CLIENT_SECRET } = process.env;

// For an http: issuer, append: undefined, { execute: [openid.allowInsecureRequests] }
const usher = await openid.discovery(new URL('https://people.example.com'), CLIENT_ID, CLIENT_SECRET);

// Store `checks` in the session, and redirect to `url`.
export async function begin() {
    const checks = {
        expectedState: openid.randomState(),
        pkceCodeVerifier: openid.randomPKCECodeVerifier(),
    };
    const url = openid.buildAuthorizationUrl(usher, {
        redirect_uri: 'https://payroll.example.com/callback',
        scope: 'openid profile email organisations',
        state: checks.expectedState,
        code_challenge: await openid.calculatePKCECodeChallenge(checks.pkceCodeVerifier),
        code_challenge_method: 'S256',
    });
    return { checks, url };
}

// `url` is the redirect URL with its query.
export async function finish(url, checks) {
    const tokens = await openid.authorizationCodeGrant(usher, url, checks);
    return openid.fetchUserInfo(usher, tokens.access_token, tokens.claims().sub);
}
