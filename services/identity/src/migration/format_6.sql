-- Each column has a constant default or none, so no table is rewritten.

-- Whether the directory's subjects and `externalId`s are comparable. A timer scans those that earlier releases create.
ALTER TABLE directories ADD COLUMN identifier_relation integer NOT NULL DEFAULT 0;
CREATE INDEX directories_unscanned ON directories (id) WHERE identifier_relation = 0;

-- The first stable `externalId`. While it is null, that of the record counts. SCIM waits for one scan of the table.
ALTER TABLE scim_users ADD COLUMN bound_external_id text;
CREATE INDEX scim_users_bound ON scim_users (bound_external_id, directory_id) WHERE bound_external_id IS NOT NULL;

-- An identifier from an earlier generation than its directory's may be replaced.
ALTER TABLE directories ADD COLUMN subject_generation integer NOT NULL DEFAULT 0;
ALTER TABLE directories ADD COLUMN external_id_generation integer NOT NULL DEFAULT 0;
ALTER TABLE users ADD COLUMN subject_generation integer NOT NULL DEFAULT 0;
ALTER TABLE scim_users ADD COLUMN external_id_generation integer NOT NULL DEFAULT 0;

-- The hash of the account's address, if its last SSO sign-in had another one.
ALTER TABLE users ADD COLUMN doubted_email_hash bytea;
-- The hash of the account's address, if SCIM has sent another person for the account or at that address.
ALTER TABLE users ADD COLUMN contested_email_hash bytea;
-- Whether a directory's link to the account, or its provisioning, has ended.
ALTER TABLE users ADD COLUMN had_directory boolean NOT NULL DEFAULT false;

-- The last directory that has claimed each domain. A row outlives its directory.
CREATE TABLE domain_claims (
    domain text NOT NULL PRIMARY KEY,
    directory_id uuid NOT NULL
);
INSERT INTO domain_claims SELECT domain, directory_id FROM directory_domains;

-- The progress of the clean-up after a removed domain, or a deletion.
ALTER TABLE directories ADD COLUMN is_deleted boolean NOT NULL DEFAULT false;
ALTER TABLE directories ADD COLUMN removed_domains text NOT NULL DEFAULT '';
ALTER TABLE directories ADD COLUMN clean_up_after uuid;
CREATE INDEX directories_cleaning_up ON directories (clean_up_after) WHERE clean_up_after IS NOT NULL;

-- The APIs to which a public client's user has consented.
ALTER TABLE client_sessions ADD COLUMN consented_api_ids text;

-- The scopes and the response mode of a request to an identity provider.
ALTER TABLE directories ADD COLUMN scope text NOT NULL DEFAULT '';
ALTER TABLE directories ADD COLUMN uses_form_post boolean NOT NULL DEFAULT false;
ALTER TABLE social_providers ADD COLUMN scope text NOT NULL DEFAULT '';
ALTER TABLE social_providers ADD COLUMN uses_form_post boolean NOT NULL DEFAULT false;

-- The listed API whose access counts for a sign-in. For the index, sign-ins wait for one scan of the table.
ALTER TABLE client_sessions ADD COLUMN access_api_id uuid;
CREATE INDEX client_sessions_access_api ON client_sessions (access_api_id) WHERE access_api_id IS NOT NULL;

-- The request of an application that uses the device grant.
ALTER TABLE device_logins ADD COLUMN authorisation bytea;
