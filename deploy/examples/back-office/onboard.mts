// Creates a customer, invites its owner, and appoints an administrator. docs/integrate/onboarding.md shows how to run it.
import { randomUUID } from 'node:crypto';
import { promisify } from 'node:util';
import grpc from '@grpc/grpc-js';
import { loadSync } from '@grpc/proto-loader';

const [customer, ownerEmail, administratorEmail] = process.argv.slice(2);
const {
  BACK_OFFICE_SECRET = '',
  USHER_PROTOS = 'proto',
  USHER_URL = 'http://127.0.0.1:8080',
  USHER_ORGANISATION_ADDRESS = '127.0.0.1:50052',
} = process.env;

const form = { grant_type: 'client_credentials', audience: 'usher', client_id: 'back-office', client_secret: BACK_OFFICE_SECRET };
const answer = await fetch(`${USHER_URL}/oauth2/token`, { method: 'POST', body: new URLSearchParams(form) });
if (!answer.ok) throw new Error(await answer.text());
const metadata = new grpc.Metadata();
metadata.set('authorization', `Bearer ${(await answer.json()).access_token}`);

const files = ['onboarding', 'invitation', 'application'].map(name => `usher/organisation/v1/${name}_service.proto`);
const definitions = loadSync(files, { includeDirs: [USHER_PROTOS] });

async function call(service: string, method: string, request: object) {
  const Client = grpc.makeClientConstructor(definitions[`usher.organisation.v1.${service}`] as grpc.ServiceDefinition, service);
  const gzip = { 'grpc.default_compression_algorithm': grpc.compressionAlgorithms.gzip };
  // Use TLS once the token crosses a network.
  const client = new Client(USHER_ORGANISATION_ADDRESS, grpc.credentials.createInsecure(), gzip);
  try {
    return await promisify(client[method]).call(client, request, metadata, { deadline: Date.now() + 10_000 });
  } finally {
    client.close();
  }
}

const platform = '00000000-0000-0000-0000-000000000000';
const { applications } = await call('ApplicationService', 'ListApplications', { organisationId: platform });
const applicationId = applications.find((application: { clientId: string }) => application.clientId === 'invoices').id;

const { organisation } = await call('OnboardingService', 'OnboardOrganisation', {
  displayName: customer,
  owner: { email: ownerEmail, applicationId, applicationRoles: ['manager'] },
  requestId: randomUUID(), // Store it with your order, and send the same one when you retry.
});
await call('InvitationService', 'CreateInvitation', {
  invitation: { organisationId: organisation.id, email: administratorEmail, roles: ['admin'], applicationId },
});
console.log(organisation.id);
