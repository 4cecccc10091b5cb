// better-auth with its organisation plugin. With the argument `migrate`, it first creates its tables.

import { createServer } from "node:http";
import { betterAuth } from "better-auth";
import { getMigrations } from "better-auth/db/migration";
import { toNodeHandler } from "better-auth/node";
import { organization } from "better-auth/plugins/organization";
import { createTransport } from "nodemailer";
import { Pool } from "pg";

const url = new URL(process.env.BETTER_AUTH_URL);
// Usher's mailer has as many connections.
const smtp = createTransport(`${process.env.SMTP_URL}?pool=true&maxConnections=48&maxMessages=1000000`);

// The answer does not wait for the email, as in Usher.
function sendInvitationEmail(invitation) {
  const link = new URL(`/invitations/${invitation.id}`, url);
  smtp.sendMail({
    from: "no-reply@example.com",
    to: invitation.email,
    subject: `Join ${invitation.organization.name}`,
    text: link.href,
    html: `<a href="${link}">Accept the invitation</a>`,
  });
}

const options = {
  database: new Pool({ connectionString: process.env.DATABASE_URL, max: 16, idleTimeoutMillis: 0 }),
  emailAndPassword: { enabled: true },
  plugins: [organization({ invitationLimit: 1_000_000, sendInvitationEmail })],
  rateLimit: { enabled: false },
  telemetry: { enabled: false },
};
if (process.argv.includes("migrate")) {
  await (await getMigrations(options)).runMigrations();
}
createServer(toNodeHandler(betterAuth(options))).listen(url.port, url.hostname);
