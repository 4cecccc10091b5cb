-- The runs of `usher after-restore`.
CREATE TABLE restores (
    id uuid PRIMARY KEY,
    created_at timestamptz NOT NULL
);

-- What a copy needs if an event is late or lost. Each column has a constant default or none, so no row is rewritten.
ALTER TABLE users ADD COLUMN deactivated_at timestamptz;
ALTER TABLE users ADD COLUMN suspended_at timestamptz;
ALTER TABLE users ADD COLUMN given_up_email text;
ALTER TABLE former_users ADD COLUMN is_erased boolean NOT NULL DEFAULT false;
ALTER TABLE former_users ADD COLUMN replaced_by uuid;

-- A draft has no rows in `directory_domains`, so no release sends anybody to it.
ALTER TABLE directories ADD COLUMN draft_domains text NOT NULL DEFAULT '';
ALTER TABLE directories ADD COLUMN has_passed_trial boolean NOT NULL DEFAULT false;
ALTER TABLE scim_requests ADD COLUMN resource_name text NOT NULL DEFAULT '';

-- For thousands of directories. Earlier releases have at most 100, so these indexes are built at once.
ALTER TABLE directories ADD COLUMN twins_searched_at timestamptz;
CREATE INDEX directories_searchable ON directories (id) WHERE search_organisations <> '';
CREATE INDEX directory_domains_of_directory ON directory_domains (directory_id, domain);
CREATE INDEX scim_tokens_of_directory ON scim_tokens (directory_id);

-- The words of their names and domains, to search by.
ALTER TABLE directories ADD COLUMN indexed_version integer NOT NULL DEFAULT 0;
CREATE TABLE directory_words (
    word bytea NOT NULL,
    directory_id uuid NOT NULL REFERENCES directories (id) ON DELETE CASCADE,
    is_stale boolean NOT NULL,
    PRIMARY KEY (word, directory_id)
);
CREATE INDEX directory_words_of_directory ON directory_words (directory_id);

-- Finds a leaver who returns. Building it reads the table of users once.
CREATE INDEX users_leavers ON users (leaver_external_id_hash) WHERE leaver_external_id_hash IS NOT NULL;

-- The people of directories who may or may not own an account.
CREATE TABLE directory_conflicts (
    id uuid NOT NULL PRIMARY KEY,
    directory_id uuid NOT NULL REFERENCES directories (id) ON DELETE CASCADE,
    account_id uuid NOT NULL REFERENCES users (id) ON DELETE CASCADE,
    claimant_hash bytea NOT NULL,
    kind integer NOT NULL,
    is_sso boolean NOT NULL,
    claimant_name text NOT NULL,
    claimant_email text NOT NULL,
    claimant_id text NOT NULL,
    is_claimant_active boolean NOT NULL,
    account_email text NOT NULL,
    own_account_id uuid REFERENCES users (id) ON DELETE CASCADE,
    is_same_person boolean,
    attempted_at timestamptz NOT NULL
);
CREATE UNIQUE INDEX directory_conflicts_claimant ON directory_conflicts (directory_id, claimant_hash, account_id);
CREATE INDEX directory_conflicts_of_directory ON directory_conflicts (directory_id, id);
CREATE INDEX directory_conflicts_account ON directory_conflicts (account_id);
CREATE INDEX directory_conflicts_own_account ON directory_conflicts (own_account_id);
CREATE INDEX directory_conflicts_email ON directory_conflicts (claimant_email);

ALTER TABLE scim_users ADD COLUMN replaces_soft_deleted boolean NOT NULL DEFAULT false;

-- The list of suspended users. Writes to the table wait while it is read once.
CREATE INDEX users_suspended ON users (created_at, id) WHERE status = 'suspended';

-- The workload that signs in without the secret. The defaults are constant, so no row is rewritten.
ALTER TABLE service_accounts ADD COLUMN workload_issuer text NOT NULL DEFAULT '';
ALTER TABLE service_accounts ADD COLUMN workload_subject text NOT NULL DEFAULT '';

-- The settings that a file of `usher apply` keeps with a key. No row is rewritten.
ALTER TABLE resource_keys ADD COLUMN secret_version integer NOT NULL DEFAULT 0;
ALTER TABLE resource_keys ADD COLUMN is_protected boolean NOT NULL DEFAULT false;

-- For the deletion of a root. Writes to each table wait while it is read once: about a second for a million rows.
CREATE INDEX service_accounts_organisation ON service_accounts (organisation_id);
CREATE INDEX client_sessions_organisation ON client_sessions (organisation_id) WHERE organisation_id IS NOT NULL;
CREATE INDEX challenges_organisation ON challenges (organisation_id) WHERE organisation_id IS NOT NULL;
CREATE INDEX sign_ins_application ON sign_ins (application_id) WHERE application_id IS NOT NULL;
CREATE INDEX users_signed_up_with ON users (signed_up_with) WHERE signed_up_with IS NOT NULL;

-- The queue of erasures. By the default, every account that an earlier release removes is looked at.
-- Writes to each table wait while it is read once: about a second for a million rows.
ALTER TABLE former_users ADD COLUMN erased_at timestamptz;
ALTER TABLE former_users ADD COLUMN clear_at timestamptz DEFAULT '1970-01-01T00:00:00+00:00';
CREATE INDEX former_users_due ON former_users (clear_at) WHERE clear_at IS NOT NULL;
CREATE INDEX former_users_replaced_by ON former_users (replaced_by) WHERE replaced_by IS NOT NULL;
CREATE INDEX challenges_address ON challenges (address) WHERE user_id IS NULL;
CREATE INDEX device_logins_session ON device_logins (session_id);

-- The addresses that accounts have given up. A row outlives its user until the erasure is complete.
CREATE TABLE former_addresses (
    user_id uuid NOT NULL,
    held_until timestamptz NOT NULL,
    email text NOT NULL,
    PRIMARY KEY (user_id, held_until, email)
);
CREATE INDEX former_addresses_email ON former_addresses (email, held_until);

-- Keeps the client IDs of applications and the names of service accounts apart.
CREATE TABLE client_ids (
    id uuid PRIMARY KEY,
    is_reserved boolean NOT NULL
);
