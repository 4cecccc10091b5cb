-- The given and family name, of an account and in a proposed correction. No table is rewritten.
ALTER TABLE users ADD COLUMN given_name text NOT NULL DEFAULT '';
ALTER TABLE users ADD COLUMN family_name text NOT NULL DEFAULT '';
ALTER TABLE users ADD COLUMN name_version bigint NOT NULL DEFAULT 0;
ALTER TABLE challenges ADD COLUMN given_name text NOT NULL DEFAULT '';
ALTER TABLE challenges ADD COLUMN family_name text NOT NULL DEFAULT '';
-- The accounts that may still get these parts from their SCIM record. Sign-ins wait for one scan of the table.
CREATE INDEX users_name_parts_due ON users (id) WHERE name_version = 0 AND provisioned_by IS NOT NULL;
-- The time since which a passkey or a linked identity stands for the password. No table is rewritten.
ALTER TABLE users ADD COLUMN passwordless_since timestamptz;
-- It tells this release's changes of a password from those of older ones. No table is rewritten.
ALTER TABLE users ADD COLUMN password_version bigint NOT NULL DEFAULT 0;
-- The applications to which somebody has signed in.
CREATE TABLE used_applications (
    id uuid NOT NULL PRIMARY KEY
);
-- True if the person has consented to the scope `api.manage`. No table is rewritten.
ALTER TABLE client_sessions ADD COLUMN has_manage_consent boolean NOT NULL DEFAULT false;
-- The listed API that a sign-in has named. No table is rewritten.
ALTER TABLE client_sessions ADD COLUMN api_id uuid;
-- The used refresh tokens that may come again. No table is rewritten.
ALTER TABLE client_sessions ADD COLUMN refresh_history text NOT NULL DEFAULT '';
-- The expiry date of a directory's client secret, and its refusal by the provider. No table is rewritten.
ALTER TABLE directories ADD COLUMN client_secret_expires_on text NOT NULL DEFAULT '';
ALTER TABLE directories ADD COLUMN is_secret_refused boolean NOT NULL DEFAULT false;
CREATE INDEX directories_secret_expiry ON directories (client_secret_expires_on) WHERE client_secret_expires_on <> '';
CREATE INDEX directories_secret_refused ON directories (id) WHERE is_secret_refused;
-- The progress of signing out the people of a removed domain. Sign-ins wait for one scan of `users`.
ALTER TABLE directories ADD COLUMN sign_out_after_id uuid;
CREATE INDEX directories_signing_out ON directories (sign_out_after_id) WHERE sign_out_after_id IS NOT NULL;
CREATE INDEX users_of_directory ON users (directory_id, id) WHERE directory_id IS NOT NULL;
-- API credentials: the service accounts that a root's owners make. No table is rewritten.
ALTER TABLE service_accounts ADD COLUMN label text NOT NULL DEFAULT '';
ALTER TABLE service_accounts ADD COLUMN creator_id uuid;
ALTER TABLE service_accounts ADD COLUMN last_used_at timestamptz;
-- The providers of social sign-in.
CREATE TABLE social_providers (
    id uuid NOT NULL PRIMARY KEY,
    version integer NOT NULL,
    preset integer NOT NULL,
    display_name text NOT NULL,
    issuer text NOT NULL UNIQUE,
    client_id text NOT NULL,
    client_secret bytea NOT NULL,
    client_secret_expires_on text NOT NULL,
    is_secret_refused boolean NOT NULL,
    authorities text NOT NULL,
    is_draft boolean NOT NULL,
    has_sent_token boolean NOT NULL,
    last_failure text NOT NULL,
    last_failure_at timestamptz,
    created_at timestamptz NOT NULL
);
-- The identities at social providers with which people sign in.
CREATE TABLE linked_identities (
    id uuid NOT NULL PRIMARY KEY,
    user_id uuid NOT NULL REFERENCES users (id) ON DELETE CASCADE,
    provider_id uuid NOT NULL REFERENCES social_providers (id) ON DELETE CASCADE,
    issuer text NOT NULL,
    subject text NOT NULL,
    email text NOT NULL,
    created_at timestamptz NOT NULL
);
CREATE UNIQUE INDEX linked_identities_subject ON linked_identities (provider_id, issuer, subject);
CREATE UNIQUE INDEX linked_identities_user ON linked_identities (user_id, provider_id);
-- The emails that the people of a deleted social provider are still to get. That of an erased user is dropped.
CREATE TABLE unlink_notices (
    id uuid NOT NULL PRIMARY KEY,
    user_id uuid NOT NULL,
    provider_name text NOT NULL,
    created_at timestamptz NOT NULL
);
