// An Express site that signs people in with the defaults of Auth.js, and shows their profile.
//
// Its settings are environment variables: `PORT`, `ISSUER`, `CLIENT_ID`, `CLIENT_SECRET`, and `NODE_MODULES` with the
// folder of the libraries.

import { randomUUID } from 'node:crypto';

const { PORT, ISSUER, CLIENT_ID, CLIENT_SECRET, NODE_MODULES } = process.env;
const { ExpressAuth, getSession } = await import(`${NODE_MODULES}/@auth/express/index.js`);
const { default: express } = await import(`${NODE_MODULES}/express/index.js`);

const usher = {
  id: 'usher',
  name: 'Usher',
  type: 'oidc',
  issuer: ISSUER,
  clientId: CLIENT_ID,
  clientSecret: CLIENT_SECRET,
  // The sign-in page would load a logo from the internet.
  style: { logo: 'data:,' },
};
const config = { providers: [usher], secret: randomUUID() };

const app = express();
app.use('/auth', ExpressAuth(config));
app.get('/', async (request, response) => {
  const user = (await getSession(request, config))?.user;
  response.type('text').send(user ? `Signed in as ${user.name} <${user.email}>` : 'Nobody is signed in.');
});
app.listen(PORT, '127.0.0.1', (error) => {
  if (error) throw error;
  console.log(`http://localhost:${PORT}/`);
});
