// An assistant that calls an MCP server with the official SDK. It knows only its own URLs and the server's.
//
// It runs after the code of docs/integrate/mcp.md, in the same module, and with the same replacement of URLs.

import { Client, StreamableHTTPClientTransport, UnauthorizedError } from '@modelcontextprotocol/client';
import express from 'express';
import { once } from 'node:events';

const invoicesOf = organisationId => `Invoices of ${organisationId}`;

const home = new URL('https://assistant.example.com');
const redirectUrl = `${home}callback`;
const saved = {};
const authProvider = {
    redirectUrl,
    clientMetadata: { redirect_uris: [redirectUrl], grant_types: ['authorization_code', 'refresh_token'] },
    clientMetadataUrl: 'https://assistant.example/client.json',
    clientInformation: () => saved.client,
    saveClientInformation: client => (saved.client = client),
    tokens: () => saved.tokens,
    saveTokens: tokens => (saved.tokens = tokens),
    codeVerifier: () => saved.verifier,
    saveCodeVerifier: verifier => (saved.verifier = verifier),
    discoveryState: () => saved.discovery,
    saveDiscoveryState: discovery => (saved.discovery = discovery),
    redirectToAuthorization: url => (saved.signInUrl = url),
};
const transport = () => new StreamableHTTPClientTransport(resource, { authProvider });

const site = express();
site.get('/', async (request, response) => {
    const client = new Client({ name: 'assistant', version: '1.0.0' });
    try {
        await client.connect(transport());
        const { content } = await client.callTool({ name: 'list_invoices' });
        response.json({ result: { text: content[0].text, tokens: saved.tokens } });
    } catch (error) {
        if (error instanceof UnauthorizedError) response.redirect(saved.signInUrl.href);
        else response.json({ result: { error: error.message } });
    } finally {
        await client.close();
    }
});
site.get('/callback', async (request, response) => {
    await transport().finishAuth(new URL(request.url, home).searchParams);
    response.redirect('/');
});
// The SDK refreshes when the server refuses its token.
site.get('/refresh', (request, response) => {
    saved.tokens.access_token = 'expired';
    response.redirect('/');
});

await once(app.listen(resource.port, '127.0.0.1'), 'listening');
await once(site.listen(home.port, '127.0.0.1'), 'listening');
console.log('ready');
