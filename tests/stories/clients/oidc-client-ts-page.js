// The script of the page that `oidc-client-ts.mjs` serves. It shows the person's claims and tokens, and the
// answer of the API, as JSON.

const users = new oidc.UserManager({
    authority: settings.issuer,
    client_id: settings.clientId,
    redirect_uri: `${settings.home}callback`,
    post_logout_redirect_uri: settings.home,
    scope: 'openid profile email',
    loadUserInfo: true,
});

const steps = {
    async '/'() {
        const user = await users.getUser();
        if (!user) return show('Nobody is signed in.');
        const { profile, access_token, id_token } = user;
        const answer = await fetch(settings.api, { headers: { authorization: `Bearer ${access_token}` } });
        const api = { status: answer.status, body: await answer.json() };
        show(JSON.stringify({ userinfo: profile, tokens: { access_token, id_token }, api }, null, 2));
    },
    '/sign-in': () => users.signinRedirect(),
    '/callback': () => users.signinCallback().then(goHome),
    '/refresh': () => users.signinSilent().then(goHome),
    '/sign-out': () => users.signoutRedirect(),
};

function goHome() {
    location.replace(settings.home);
}

function show(text) {
    document.querySelector('pre').textContent = text;
}

steps[location.pathname]().catch(error => show(`${error.error ?? error.name}: ${error.message}`));
