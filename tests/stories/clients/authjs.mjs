// An Express site that signs people in with Usher's snippet for Auth.js, and shows their profile.
//
// Its settings are environment variables: `PORT`, `SNIPPET`, `CLIENT_SECRET`, and `NODE_MODULES` with the
// folder of the libraries.

import { randomUUID } from 'node:crypto';

const { PORT, SNIPPET, NODE_MODULES } = process.env;
const { ExpressAuth, getSession } = await import(`${NODE_MODULES}/@auth/express/index.js`);
const { default: express } = await import(`${NODE_MODULES}/express/index.js`);
const { usher } = await import(`data:text/javascript,${encodeURIComponent(SNIPPET)}`);

// The sign-in page would load a logo from the internet.
const config = { providers: [{ ...usher, style: { logo: 'data:,' } }], secret: randomUUID() };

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
