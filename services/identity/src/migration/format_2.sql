-- Each column has a constant default or none, so no row is rewritten. The table is locked for a moment, and then for
-- the time in which the empty index is made.

-- An earlier address whose reader wants the account back; empty if there is no dispute.
ALTER TABLE users ADD COLUMN former_email varchar(254) NOT NULL DEFAULT '';
-- The time at which that address gets the account. Missing if an administrator must decide.
ALTER TABLE users ADD COLUMN dispute_ends_at timestamptz;
-- Every second, Usher looks for disputes that end.
CREATE INDEX users_dispute_ends_at ON users (dispute_ends_at) WHERE dispute_ends_at IS NOT NULL;

-- The time zone of the pages; empty if the person has not chosen one.
ALTER TABLE users ADD COLUMN time_zone varchar(64) NOT NULL DEFAULT '';

-- The address that the account gets when this link expires unused; empty for other links.
ALTER TABLE challenges ADD COLUMN replacement varchar(254) NOT NULL DEFAULT '';
-- Every second, Usher looks for addresses to replace.
CREATE INDEX challenges_replacements ON challenges (expires_at) WHERE replacement <> '' AND used_at IS NULL;

-- The claims that an application has asked for by name, for its ID tokens.
ALTER TABLE client_sessions ADD COLUMN id_token_claims varchar(200) NOT NULL DEFAULT '';
-- The time at which Usher found that the person had lost their access to the application.
ALTER TABLE client_sessions ADD COLUMN access_lost_at timestamptz;
-- When an application changes, Usher looks at its sign-ins. Building the index locks the table for writing: about a
-- second for a million sign-ins.
CREATE INDEX client_sessions_application ON client_sessions (application_id, id);

-- The application for which a person has created their own account, and when. Null for invited people.
ALTER TABLE users ADD COLUMN signed_up_with uuid;
ALTER TABLE users ADD COLUMN signed_up_at timestamptz;

-- The number to which a code was sent that the person has entered. It counts while it is equal to `phone`.
ALTER TABLE users ADD COLUMN confirmed_phone varchar(16) NOT NULL DEFAULT '';
-- The time since which the person has had a passkey or an authenticator app. Null while they have none.
ALTER TABLE users ADD COLUMN first_factor_at timestamptz;
-- The wrong codes since the last right one, and the end of the pause that they have caused.
ALTER TABLE users ADD COLUMN wrong_codes integer NOT NULL DEFAULT 0;
ALTER TABLE users ADD COLUMN codes_paused_until timestamptz;
-- The first administrator who wants to remove all factors, and the time of the removal once a second one agrees.
ALTER TABLE users ADD COLUMN reset_requester_id uuid;
ALTER TABLE users ADD COLUMN reset_requested_at timestamptz;
ALTER TABLE users ADD COLUMN reset_due_at timestamptz;
-- Every second, Usher looks for factors to remove.
CREATE INDEX users_reset_due_at ON users (reset_due_at) WHERE reset_due_at IS NOT NULL;

-- The ways in which the person has proved who they are, separated by spaces, and when they last did.
ALTER TABLE sessions ADD COLUMN methods varchar(100) NOT NULL DEFAULT 'password';
ALTER TABLE sessions ADD COLUMN proved_at timestamptz;
ALTER TABLE client_sessions ADD COLUMN methods varchar(100) NOT NULL DEFAULT 'password';

-- The progress of a challenge for a second factor, as JSON, and the session that it strengthens.
ALTER TABLE challenges ADD COLUMN state text NOT NULL DEFAULT '';
ALTER TABLE challenges ADD COLUMN session_id uuid;

-- Passkeys, authenticator apps and recovery codes.
CREATE TABLE factors (
    id uuid NOT NULL PRIMARY KEY,
    user_id uuid NOT NULL REFERENCES users (id) ON DELETE CASCADE,
    kind varchar(16) NOT NULL,
    display_name varchar(200) NOT NULL,
    -- The public key of a passkey, the encrypted secret of an app, or the hash of a recovery code.
    data bytea NOT NULL,
    -- The time step of the last code of an app.
    last_step bigint NOT NULL,
    created_at timestamptz NOT NULL,
    last_used_at timestamptz
);
CREATE INDEX factors_user ON factors (user_id);

-- The browsers in which a password is enough, because the person has proved a second factor there.
CREATE TABLE remembered_browsers (
    id uuid NOT NULL PRIMARY KEY,
    user_id uuid NOT NULL REFERENCES users (id) ON DELETE CASCADE,
    is_strong boolean NOT NULL,
    created_at timestamptz NOT NULL
);
CREATE INDEX remembered_browsers_user ON remembered_browsers (user_id);
-- Old rows are deleted every hour.
CREATE INDEX remembered_browsers_created_at ON remembered_browsers (created_at);

-- The providers of OpenID Connect at which people sign in, each perhaps with an LDAP server that finds them.
CREATE TABLE directories (
    id uuid NOT NULL PRIMARY KEY,
    version integer NOT NULL,
    display_name varchar(200) NOT NULL,
    issuer varchar(500) NOT NULL UNIQUE,
    client_id varchar(500) NOT NULL,
    -- This and `ldap_password` are encrypted.
    client_secret bytea NOT NULL,
    trusts_mfa boolean NOT NULL,
    ldap_url varchar(500) NOT NULL,
    ldap_bind_name varchar(500) NOT NULL,
    ldap_password bytea NOT NULL,
    ldap_base varchar(500) NOT NULL,
    ldap_filter text NOT NULL,
    authorities text NOT NULL,
    -- Identifiers, separated by spaces.
    search_organisations text NOT NULL,
    -- Whether the last token had the claim that vouches for an address. Null before the first sign-in.
    has_address_claim boolean,
    last_failure varchar(500) NOT NULL,
    last_failure_at timestamptz,
    created_at timestamptz NOT NULL
);

CREATE TABLE directory_domains (
    domain varchar(254) NOT NULL PRIMARY KEY,
    directory_id uuid NOT NULL REFERENCES directories (id) ON DELETE CASCADE
);

-- The person's identity in a directory. The subject counts only while the directory is set.
ALTER TABLE users ADD COLUMN directory_id uuid REFERENCES directories (id) ON DELETE SET NULL;
ALTER TABLE users ADD COLUMN directory_subject varchar(255) NOT NULL DEFAULT '';
CREATE UNIQUE INDEX users_directory ON users (directory_id, directory_subject) WHERE directory_id IS NOT NULL;
-- False if `password_hash` is random, because a directory has replaced the password.
ALTER TABLE users ADD COLUMN has_password boolean NOT NULL DEFAULT true;

-- For a sign-in at a directory: its time there, and the latest end of the session and its tokens.
ALTER TABLE sessions ADD COLUMN authenticated_at timestamptz;
ALTER TABLE sessions ADD COLUMN ends_at timestamptz;
ALTER TABLE client_sessions ADD COLUMN ends_at timestamptz;
