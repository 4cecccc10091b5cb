// docs/integrate/organisation-menu.md shows how to run this application.
import NextAuth from 'next-auth';

export const { handlers, auth, signIn } = NextAuth({
  providers: [{
    id: 'usher',
    name: 'Usher',
    type: 'oidc',
    issuer: process.env.USHER_URL,
    clientId: 'invoices',
    client: { token_endpoint_auth_method: 'none' }, // In production, use `clientSecret` instead.
    authorization: { params: { scope: 'openid profile email organisations available_organisations' } },
    idToken: false, // The profile then comes from userinfo, which has the organisations.
  }],
  callbacks: {
    jwt({ token, account, profile }) {
      if (account) {
        const [organisation] = profile.organisations;
        return { ...token, organisation, menu: profile.available_organisations, until: account.expires_at };
      }
      // The session ends with Usher's token, so a leaver keeps their roles for at most ten minutes.
      return Date.now() < token.until * 1000 ? token : null;
    },
    session: ({ session, token }) => ({ ...session, organisation: token.organisation, menu: token.menu }),
  },
});
