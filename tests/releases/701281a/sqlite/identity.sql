PRAGMA defer_foreign_keys = on;
CREATE TABLE outbox (
    id uuid NOT NULL PRIMARY KEY,
    routing_key text NOT NULL,
    subject uuid NOT NULL,
    payload bytea NOT NULL,
    traceparent text,
    created_at timestamptz NOT NULL,
    available_at timestamptz NOT NULL,
    attempts integer NOT NULL,
    dead text,
    must_arrive boolean NOT NULL,
    queue text,
    source text,
    last_error text NOT NULL
);
CREATE TABLE inbox (
    consumer text NOT NULL,
    event_id uuid NOT NULL,
    handled_at timestamptz NOT NULL,
    PRIMARY KEY (consumer, event_id)
);
CREATE TABLE attempts (
    consumer text NOT NULL,
    event_id uuid NOT NULL,
    attempts integer NOT NULL,
    is_given_up boolean NOT NULL,
    last_error text NOT NULL,
    created_at timestamptz NOT NULL,
    updated_at timestamptz NOT NULL,
    PRIMARY KEY (consumer, event_id)
);
CREATE TABLE requests (
    caller uuid NOT NULL,
    request_id uuid NOT NULL,
    method text NOT NULL,
    fingerprint bytea NOT NULL,
    answer bytea,
    created_at timestamptz NOT NULL,
    PRIMARY KEY (caller, request_id)
);
CREATE TABLE users (
    id uuid NOT NULL PRIMARY KEY,
    email varchar(254) NOT NULL UNIQUE,
    -- A second confirmed address; empty if there is none.
    recovery_email varchar(254) NOT NULL DEFAULT '',
    display_name varchar(200) NOT NULL,
    status varchar(16) NOT NULL,
    password_hash text,
    password_changed_at timestamptz,
    must_change_password boolean NOT NULL DEFAULT false,
    -- BCP 47; empty if it is not known.
    locale varchar(35) NOT NULL DEFAULT '',
    -- E.164; empty if there is none.
    phone varchar(16) NOT NULL DEFAULT '',
    is_platform_owner boolean NOT NULL DEFAULT false,
    created_at timestamptz NOT NULL,
    updated_at timestamptz NOT NULL,
    -- The newest invitation of a user who has not enrolled.
    invited_at timestamptz NOT NULL,
    -- The time at which Usher asked for the mail that the registration has expired.
    expiry_mailed_at timestamptz, former_email varchar(254) NOT NULL DEFAULT '', dispute_ends_at timestamptz, time_zone varchar(64) NOT NULL DEFAULT '', signed_up_with uuid, signed_up_at timestamptz, confirmed_phone varchar(16) NOT NULL DEFAULT '', first_factor_at timestamptz, wrong_codes integer NOT NULL DEFAULT 0, codes_paused_until timestamptz, reset_requester_id uuid, reset_requested_at timestamptz, reset_due_at timestamptz, directory_id uuid REFERENCES directories (id) ON DELETE SET NULL, directory_subject varchar(255) NOT NULL DEFAULT '', has_password boolean NOT NULL DEFAULT true, first_password_at timestamptz, last_sign_in_at timestamptz, unlocks integer NOT NULL DEFAULT 0, directory_name text NOT NULL DEFAULT '', is_email_unverified boolean NOT NULL DEFAULT false, provisioned_by uuid REFERENCES directories (id) ON DELETE SET NULL, suspension_causes integer NOT NULL DEFAULT 0, leaver_external_id_hash bytea, deactivated_at timestamptz, suspended_at timestamptz, given_up_email text,
    -- An active user has a password.
    CHECK (status <> 'active' OR password_hash IS NOT NULL)
);
CREATE TABLE former_users (
    id uuid NOT NULL PRIMARY KEY,
    created_at timestamptz NOT NULL,
    removed_at timestamptz NOT NULL
, is_erased boolean NOT NULL DEFAULT false, replaced_by uuid, erased_at timestamptz, clear_at timestamptz DEFAULT '1970-01-01T00:00:00+00:00');
CREATE TABLE user_words (
    word bytea NOT NULL,
    user_id uuid NOT NULL REFERENCES users (id) ON DELETE CASCADE, is_stale boolean NOT NULL DEFAULT true,
    PRIMARY KEY (word, user_id)
);
CREATE TABLE sessions (
    id uuid NOT NULL PRIMARY KEY,
    -- A user, who may have been removed since, or a service account.
    user_id uuid NOT NULL,
    generation integer NOT NULL,
    device_name varchar(200) NOT NULL,
    created_at timestamptz NOT NULL,
    last_used_at timestamptz NOT NULL,
    expires_at timestamptz NOT NULL,
    revoked_at timestamptz
, methods varchar(100) NOT NULL DEFAULT 'password', proved_at timestamptz, authenticated_at timestamptz, ends_at timestamptz);
CREATE TABLE device_logins (
    id uuid NOT NULL PRIMARY KEY,
    -- The keyed hash of the code that the person enters.
    code_hash bytea NOT NULL UNIQUE,
    device_name varchar(200) NOT NULL,
    ip_address varchar(39) NOT NULL,
    -- The session in which the person has decided. It may have been removed since.
    session_id uuid,
    is_approved boolean NOT NULL DEFAULT false,
    created_at timestamptz NOT NULL,
    polled_at timestamptz,
    used_at timestamptz,
    expires_at timestamptz NOT NULL
);
CREATE TABLE challenges (
    id uuid NOT NULL PRIMARY KEY,
    -- Missing if there is no account. If somebody has forgotten the password of an unknown address, no mail is sent.
    user_id uuid REFERENCES users (id) ON DELETE CASCADE,
    purpose varchar(16) NOT NULL,
    -- The mail address or the phone number.
    address varchar(254) NOT NULL,
    display_name varchar(200) NOT NULL DEFAULT '',
    locale varchar(35) NOT NULL,
    -- A page of the gateway, or a URL of the application.
    return_to varchar(8000) NOT NULL DEFAULT '',
    -- The service account that wants to verify the address, and the application for which it does that.
    requester_id uuid,
    application_id uuid,
    application_name varchar(200) NOT NULL DEFAULT '',
    organisation_name varchar(200) NOT NULL DEFAULT '',
    organisation_id uuid,
    wrong_codes integer NOT NULL DEFAULT 0,
    created_at timestamptz NOT NULL,
    expires_at timestamptz NOT NULL,
    used_at timestamptz
, replacement varchar(254) NOT NULL DEFAULT '', state text NOT NULL DEFAULT '', session_id uuid);
CREATE TABLE service_accounts (
    id uuid NOT NULL PRIMARY KEY,
    name varchar(64) NOT NULL UNIQUE,
    secret_hash bytea NOT NULL,
    -- Valid beside the new secret until the time of its end.
    earlier_secret_hash bytea,
    earlier_secret_expires_at timestamptz,
    scopes text NOT NULL,
    organisation_id uuid,
    is_disabled boolean NOT NULL DEFAULT false,
    -- The session that its tokens belong to. Ending it makes them invalid. Missing for Usher's own services.
    session_id uuid REFERENCES sessions (id),
    created_at timestamptz NOT NULL
, workload_issuer text NOT NULL DEFAULT '', workload_subject text NOT NULL DEFAULT '');
CREATE TABLE client_sessions (
    id uuid NOT NULL PRIMARY KEY,
    -- The session and the user may have been removed since.
    session_id uuid NOT NULL,
    -- The session as the application knows it. It stays the same if the person signs in again.
    sid uuid NOT NULL,
    user_id uuid NOT NULL,
    application_id uuid NOT NULL,
    application_name varchar(200) NOT NULL,
    organisation_id uuid,
    scope varchar(200) NOT NULL,
    claims varchar(200) NOT NULL,
    nonce varchar(500) NOT NULL,
    redirect_url varchar(2000) NOT NULL,
    code_challenge varchar(43) NOT NULL,
    signed_in_at timestamptz NOT NULL,
    created_at timestamptz NOT NULL,
    -- 0 until the code is used.
    generation integer NOT NULL,
    refreshed_at timestamptz,
    expires_at timestamptz NOT NULL,
    revoked_at timestamptz,
    logout_confirmed_at timestamptz
, id_token_claims varchar(200) NOT NULL DEFAULT '', access_lost_at timestamptz, methods varchar(100) NOT NULL DEFAULT 'password', ends_at timestamptz, former_subject text NOT NULL DEFAULT '');
CREATE TABLE id_token_keys (
    id uuid NOT NULL PRIMARY KEY,
    algorithm varchar(8) NOT NULL,
    private_key bytea NOT NULL,
    created_at timestamptz NOT NULL
);
CREATE TABLE migrations (sql text NOT NULL);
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
CREATE TABLE remembered_browsers (
    id uuid NOT NULL PRIMARY KEY,
    user_id uuid NOT NULL REFERENCES users (id) ON DELETE CASCADE,
    is_strong boolean NOT NULL,
    created_at timestamptz NOT NULL
);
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
, has_amr_claim boolean, trial_failure text NOT NULL DEFAULT '', draft_domains text NOT NULL DEFAULT '', has_passed_trial boolean NOT NULL DEFAULT false, twins_searched_at timestamptz, indexed_version integer NOT NULL DEFAULT 0);
CREATE TABLE directory_domains (
    domain varchar(254) NOT NULL PRIMARY KEY,
    directory_id uuid NOT NULL REFERENCES directories (id) ON DELETE CASCADE
);
CREATE TABLE formats (
        format integer NOT NULL PRIMARY KEY,
        sql text NOT NULL,
        version text NOT NULL,
        oldest_reader integer NOT NULL
    );
CREATE TABLE sign_ins (
    id uuid NOT NULL PRIMARY KEY,
    user_id uuid NOT NULL REFERENCES users (id) ON DELETE CASCADE,
    attempted_at timestamptz NOT NULL,
    attempts integer NOT NULL,
    outcome integer NOT NULL,
    methods text NOT NULL,
    application_id uuid,
    application_name text NOT NULL,
    device_name text NOT NULL,
    device_number integer,
    network text NOT NULL
);
CREATE TABLE resource_keys (
    kind text NOT NULL,
    key text NOT NULL,
    resource_id uuid NOT NULL, secret_version integer NOT NULL DEFAULT 0, is_protected boolean NOT NULL DEFAULT false,
    PRIMARY KEY (kind, key)
);
CREATE TABLE imported_people (
    subject_hash bytea NOT NULL PRIMARY KEY,
    source text NOT NULL,
    user_id uuid NOT NULL,
    email_hash bytea NOT NULL,
    account_hash bytea NOT NULL,
    written_at timestamptz
);
CREATE TABLE import_keys (
    id uuid NOT NULL PRIMARY KEY,
    key bytea NOT NULL
);
CREATE TABLE scim_tokens (
    secret_hash bytea NOT NULL PRIMARY KEY,
    directory_id uuid NOT NULL REFERENCES directories (id) ON DELETE CASCADE,
    created_at timestamptz NOT NULL,
    expires_at timestamptz,
    last_used_at timestamptz
);
CREATE TABLE scim_users (
    user_id uuid NOT NULL REFERENCES users (id) ON DELETE CASCADE,
    directory_id uuid NOT NULL REFERENCES directories (id) ON DELETE CASCADE,
    sort_key uuid NOT NULL,
    user_name_hash bytea NOT NULL,
    external_id_hash bytea,
    email_hash bytea,
    is_active boolean NOT NULL,
    record text NOT NULL,
    created_at timestamptz NOT NULL,
    updated_at timestamptz NOT NULL, replaces_soft_deleted boolean NOT NULL DEFAULT false,
    PRIMARY KEY (user_id, directory_id)
);
CREATE TABLE scim_requests (
    id uuid NOT NULL PRIMARY KEY,
    directory_id uuid NOT NULL REFERENCES directories (id) ON DELETE CASCADE,
    is_failure boolean NOT NULL,
    requested_at timestamptz NOT NULL,
    method text NOT NULL,
    endpoint text NOT NULL,
    resource_id uuid,
    status integer NOT NULL,
    detail text NOT NULL,
    conflict_id uuid
, resource_name text NOT NULL DEFAULT '');
CREATE TABLE restores (
    id uuid PRIMARY KEY,
    created_at timestamptz NOT NULL
);
CREATE TABLE directory_words (
    word bytea NOT NULL,
    directory_id uuid NOT NULL REFERENCES directories (id) ON DELETE CASCADE,
    is_stale boolean NOT NULL,
    PRIMARY KEY (word, directory_id)
);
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
CREATE TABLE former_addresses (
    user_id uuid NOT NULL,
    held_until timestamptz NOT NULL,
    email text NOT NULL,
    PRIMARY KEY (user_id, held_until, email)
);
CREATE TABLE client_ids (
    id uuid PRIMARY KEY,
    is_reserved boolean NOT NULL
);
CREATE TABLE event_log (
    id uuid NOT NULL PRIMARY KEY,
    number bigint UNIQUE,
    nonce bigint,
    routing_key text NOT NULL,
    subject uuid NOT NULL,
    payload bytea NOT NULL,
    traceparent text,
    created_at timestamptz NOT NULL
);
CREATE TABLE event_log_bounds (
    id integer NOT NULL PRIMARY KEY,
    last_number bigint NOT NULL,
    pruned_number bigint NOT NULL,
    pruned_nonce bigint NOT NULL
);
CREATE TABLE sent_events (
    id uuid NOT NULL PRIMARY KEY,
    queue text NOT NULL,
    routing_key text NOT NULL,
    subject uuid NOT NULL,
    payload bytea NOT NULL,
    created_at timestamptz NOT NULL,
    due_at timestamptz NOT NULL,
    overdue_at timestamptz NOT NULL
);
CREATE TABLE event_cursors (
    source text NOT NULL PRIMARY KEY,
    number bigint NOT NULL,
    nonce bigint NOT NULL,
    epoch bigint NOT NULL,
    gaps bigint NOT NULL
);
CREATE TABLE missed_events (
    consumer text NOT NULL,
    event_id uuid NOT NULL,
    source text NOT NULL,
    event bytea NOT NULL,
    created_at timestamptz NOT NULL,
    is_urgent boolean NOT NULL,
    available_at timestamptz NOT NULL,
    attempts integer NOT NULL,
    PRIMARY KEY (consumer, event_id)
);
CREATE TABLE full_sync (
    id integer NOT NULL PRIMARY KEY,
    due_at timestamptz,
    gaps bigint NOT NULL,
    has_older_process boolean NOT NULL,
    run bigint NOT NULL,
    restore_run bigint NOT NULL,
    after_id uuid
);
CREATE TABLE known_broker (
    id integer NOT NULL PRIMARY KEY,
    fingerprint bytea NOT NULL
);
CREATE INDEX outbox_due ON outbox (available_at, id) WHERE dead IS NULL;
CREATE INDEX outbox_oldest ON outbox (created_at) WHERE dead IS NULL;
CREATE INDEX inbox_handled_at ON inbox (handled_at);
CREATE INDEX attempts_updated_at ON attempts (updated_at);
CREATE INDEX requests_created_at ON requests (created_at);
CREATE INDEX outbox_ahead ON outbox (subject) WHERE dead IS NULL AND attempts = 0;
CREATE UNIQUE INDEX users_one_platform_owner ON users (is_platform_owner) WHERE is_platform_owner;
CREATE UNIQUE INDEX users_recovery_email ON users (recovery_email) WHERE recovery_email <> '';
CREATE INDEX users_invited ON users (id) WHERE status = 'invited';
CREATE INDEX user_words_user ON user_words (user_id);
CREATE INDEX sessions_user ON sessions (user_id);
CREATE INDEX sessions_expires_at ON sessions (expires_at);
CREATE INDEX sessions_revoked_at ON sessions (revoked_at) WHERE revoked_at IS NOT NULL;
CREATE INDEX device_logins_expires_at ON device_logins (expires_at);
CREATE INDEX challenges_user ON challenges (user_id);
CREATE INDEX challenges_requester ON challenges (requester_id, address) WHERE requester_id IS NOT NULL;
CREATE INDEX challenges_expires_at ON challenges (expires_at);
CREATE INDEX client_sessions_user ON client_sessions (user_id);
CREATE INDEX client_sessions_session ON client_sessions (session_id);
CREATE INDEX client_sessions_sid ON client_sessions (sid);
CREATE INDEX client_sessions_expires_at ON client_sessions (expires_at);
CREATE INDEX client_sessions_revoked ON client_sessions (id) WHERE revoked_at IS NOT NULL;
CREATE INDEX users_dispute_ends_at ON users (dispute_ends_at) WHERE dispute_ends_at IS NOT NULL;
CREATE INDEX challenges_replacements ON challenges (expires_at) WHERE replacement <> '' AND used_at IS NULL;
CREATE INDEX client_sessions_application ON client_sessions (application_id, id);
CREATE INDEX users_reset_due_at ON users (reset_due_at) WHERE reset_due_at IS NOT NULL;
CREATE INDEX factors_user ON factors (user_id);
CREATE INDEX remembered_browsers_user ON remembered_browsers (user_id);
CREATE INDEX remembered_browsers_created_at ON remembered_browsers (created_at);
CREATE UNIQUE INDEX users_directory ON users (directory_id, directory_subject) WHERE directory_id IS NOT NULL;
CREATE INDEX users_created_at ON users (created_at, id);
CREATE INDEX users_codes_paused_until ON users (codes_paused_until) WHERE codes_paused_until IS NOT NULL;
CREATE INDEX sign_ins_of_user ON sign_ins (user_id, attempted_at, id);
CREATE INDEX user_words_stale ON user_words (user_id) WHERE is_stale;
CREATE UNIQUE INDEX resource_keys_resource ON resource_keys (resource_id);
CREATE INDEX users_imported_hashes ON users (id) WHERE substr(password_hash, 1, 9) = 'imported:';
CREATE UNIQUE INDEX imported_people_user ON imported_people (user_id, source);
CREATE INDEX users_provisioned_by ON users (provisioned_by) WHERE provisioned_by IS NOT NULL;
CREATE UNIQUE INDEX scim_users_user_name ON scim_users (user_name_hash, directory_id);
CREATE INDEX scim_users_external_id ON scim_users (external_id_hash, directory_id, sort_key);
CREATE INDEX scim_users_email ON scim_users (email_hash, directory_id, sort_key);
CREATE INDEX scim_users_of_directory ON scim_users (directory_id, sort_key);
CREATE INDEX scim_requests_of_directory ON scim_requests (directory_id, is_failure, id);
CREATE INDEX directories_searchable ON directories (id) WHERE search_organisations <> '';
CREATE INDEX directory_domains_of_directory ON directory_domains (directory_id, domain);
CREATE INDEX scim_tokens_of_directory ON scim_tokens (directory_id);
CREATE INDEX directory_words_of_directory ON directory_words (directory_id);
CREATE INDEX users_leavers ON users (leaver_external_id_hash) WHERE leaver_external_id_hash IS NOT NULL;
CREATE UNIQUE INDEX directory_conflicts_claimant ON directory_conflicts (directory_id, claimant_hash, account_id);
CREATE INDEX directory_conflicts_of_directory ON directory_conflicts (directory_id, id);
CREATE INDEX directory_conflicts_account ON directory_conflicts (account_id);
CREATE INDEX directory_conflicts_own_account ON directory_conflicts (own_account_id);
CREATE INDEX directory_conflicts_email ON directory_conflicts (claimant_email);
CREATE INDEX users_suspended ON users (created_at, id) WHERE status = 'suspended';
CREATE INDEX service_accounts_organisation ON service_accounts (organisation_id);
CREATE INDEX client_sessions_organisation ON client_sessions (organisation_id) WHERE organisation_id IS NOT NULL;
CREATE INDEX challenges_organisation ON challenges (organisation_id) WHERE organisation_id IS NOT NULL;
CREATE INDEX sign_ins_application ON sign_ins (application_id) WHERE application_id IS NOT NULL;
CREATE INDEX users_signed_up_with ON users (signed_up_with) WHERE signed_up_with IS NOT NULL;
CREATE INDEX former_users_due ON former_users (clear_at) WHERE clear_at IS NOT NULL;
CREATE INDEX former_users_replaced_by ON former_users (replaced_by) WHERE replaced_by IS NOT NULL;
CREATE INDEX challenges_address ON challenges (address) WHERE user_id IS NULL;
CREATE INDEX device_logins_session ON device_logins (session_id);
CREATE INDEX former_addresses_email ON former_addresses (email, held_until);
CREATE INDEX event_log_unnumbered ON event_log (id) WHERE number IS NULL;
CREATE INDEX sent_events_overdue ON sent_events (queue, overdue_at);
CREATE INDEX missed_events_oldest ON missed_events (consumer, created_at);
CREATE INDEX missed_events_due ON missed_events (consumer, is_urgent DESC, available_at);
INSERT INTO inbox VALUES ('identity.access', X'01A2CAF2CE3B7482B0BCCF665F26C87C', '2026-12-31T07:13:59.930706+00:00');
INSERT INTO inbox VALUES ('identity.access', X'01A2D019402C71559AC7ECE8DBD49F93', '2027-01-01T07:14:05.551443+00:00');
INSERT INTO inbox VALUES ('identity.access', X'01A2D0195E8D76919260613CDEC9C1FB', '2027-01-01T07:14:13.281189+00:00');
INSERT INTO inbox VALUES ('identity.access', X'01A2D019658B766F954C7A60976ACB6E', '2027-01-01T07:14:15.093166+00:00');
INSERT INTO users VALUES (X'01A0CD1D20F27134973821F99A930122', 'owner@example.com', '', 'Platform owner', 'active', '$argon2id$v=19$m=19456,t=2,p=1$gy7T0eGzbDnS/BFrzzRvig$ei4VocrIlrW8eOUtTCzIGadB+IW4q4MaLoDmyvvtdps', '2026-09-23T07:13:53.394238+00:00', 0, '', '', 1, '2026-09-23T07:13:53.394238+00:00', '2026-09-23T07:13:53.394238+00:00', '2026-09-23T07:13:53.394238+00:00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', 1, NULL, '2027-01-01T07:14:02.179841+00:00', 0, '', 0, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO users VALUES (X'6F86C8704FF0455BBFCA295DE07463E7', 'vera@example.com', '', 'Ada Lovelace', 'active', '$argon2id$v=19$m=19456,t=2,p=1$mnZnFsf0obI3KqNgF89OLQ$yiXoSQy1qGHnSW25N0OhD2s3MPxE1RBs4adn3gBoTNI', '2026-09-23T07:13:55.534390+00:00', 0, 'en', '', 0, '2026-09-23T07:13:55.089077+00:00', '2026-09-23T07:13:55.534390+00:00', '2026-09-23T07:13:55.089077+00:00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', 1, NULL, NULL, 0, '', 0, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO users VALUES (X'65C5D170D199428B89BB17FA9F6954DB', 'wim@example.com', '', '', 'invited', NULL, NULL, 0, '', '', 0, '2026-12-31T07:13:59.949417+00:00', '2026-12-31T07:13:59.949417+00:00', '2026-12-31T07:13:59.949417+00:00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', 1, NULL, NULL, 0, '', 0, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO users VALUES (X'8FBFC04F01974528842552C854D69918', 'dean@example.com', '', 'Ada Lovelace', 'active', '$argon2id$v=19$m=19456,t=2,p=1$xoSB4THpDqAHOk7MdDnCFQ$GVbyXYQpEK5M3BIE4vfA7zRagHugwlEPX1M/JtO3yx8', '2027-01-01T07:14:02.900690+00:00', 0, 'en', '', 0, '2027-01-01T07:14:02.522202+00:00', '2027-01-01T07:14:02.900690+00:00', '2027-01-01T07:14:02.522202+00:00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', 1, NULL, '2027-01-01T07:14:03.202802+00:00', 0, '', 0, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO users VALUES (X'A1533E00378440A29BBD7D09A30CB5EB', 'ada@example.com', '', 'Ada Lovelace', 'active', '$argon2id$v=19$m=19456,t=2,p=1$K0s9OiHnJMzVzKlyFwoN6w$176nXxdFrps9NsJaj7dx8q2THVkpU671ImQIDxnZ83o', '2027-01-01T07:14:03.575521+00:00', 0, 'en', '', 0, '2027-01-01T07:14:03.238040+00:00', '2027-01-01T07:14:03.575521+00:00', '2027-01-01T07:14:03.238040+00:00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', 1, NULL, '2027-01-01T07:14:06.823340+00:00', 0, '', 0, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO users VALUES (X'D9A78DA4558B4440B7CE6B8981F4D7A7', 'heidi@example.com', '', '', 'invited', NULL, NULL, 0, '', '', 0, '2027-01-01T07:14:05.589018+00:00', '2027-01-01T07:14:05.589018+00:00', '2027-01-01T07:14:05.589018+00:00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', 1, NULL, NULL, 0, '', 0, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO users VALUES (X'4DDB2E7B12B94BF38BBA3080957B55C5', 'judy@example.com', '', 'Ada Lovelace', 'active', '$argon2id$v=19$m=19456,t=2,p=1$VoERPDyKAdHtJINnlvEskQ$C4K/QU3NLxViHbIvadAkMfGrCJAgpDFHCxcWp/ie9w0', '2027-01-01T07:14:07.463933+00:00', 0, 'en', '', 0, '2027-01-01T07:14:07.042851+00:00', '2027-01-01T07:14:08.492710+00:00', '2027-01-01T07:14:07.042851+00:00', NULL, '', NULL, '', NULL, NULL, '', '2027-01-01T07:14:08.457826+00:00', 0, NULL, NULL, NULL, NULL, NULL, '', 1, NULL, '2027-01-01T07:14:08.134888+00:00', 0, '', 0, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO users VALUES (X'5D86C7CF372043F2BD6BD35F7381379F', 'ken@staff.example', '', 'Ken Thompson', 'active', '$argon2id$v=19$m=19456,t=2,p=1$fa/iiLQmpSdARthPWqLAsg$2qVIZ7jybzTA4NzkRkMX9/NyWqFryAQ7D9SkHSC+ebg', '2027-01-01T07:14:09.508605+00:00', 0, '', '', 0, '2027-01-01T07:14:09.243185+00:00', '2027-01-01T07:14:09.508605+00:00', '2027-01-01T07:14:09.243185+00:00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, X'01A2D0194E7C76A483DFE1B10659DC3F', 'ken', 0, NULL, '2027-01-01T07:14:09.516121+00:00', 0, 'Ken Thompson', 0, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO users VALUES (X'9496F106F8A54F89AF75799F9A7091E2', 'lena@example.com', '', '', 'invited', NULL, NULL, 0, '', '', 0, '2027-01-01T07:14:09.624512+00:00', '2027-01-01T07:14:09.624512+00:00', '2027-01-01T07:14:09.624512+00:00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', 1, NULL, NULL, 0, '', 0, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO users VALUES (X'77CE8A59401A4C60AAFA615E0D399BC0', 'rita@example.com', '', '', 'invited', NULL, NULL, 0, '', '', 0, '2027-01-01T07:14:11.170396+00:00', '2027-01-01T07:14:11.170396+00:00', '2027-01-01T07:14:11.170396+00:00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', 1, NULL, NULL, 0, '', 0, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO users VALUES (X'92082F33E7804E3B99547D4C35340EFF', 'mia@example.com', '', 'mia', 'active', 'imported:pbkdf2_sha256$1000$saltsaltsaltsaltsalt22$1lzbdliaGmBShRZ9+6mrpIIV5DBN+osJdaeJUUESH3E=', '2027-01-01T07:14:11.427848+00:00', 0, '', '', 0, '2027-01-01T07:14:11.427848+00:00', '2027-01-01T07:14:11.427848+00:00', '2027-01-01T07:14:11.427848+00:00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', 1, '2027-01-01T07:14:11.427848+00:00', NULL, 0, '', 0, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO users VALUES (X'B13F3D4609A54663AFBFD2FDC0C33BB6', 'noah@example.com', '', 'noah', 'active', 'imported:pbkdf2_sha256$1000$saltsaltsaltsaltsalt22$1lzbdliaGmBShRZ9+6mrpIIV5DBN+osJdaeJUUESH3E=', '2027-01-01T07:14:11.427848+00:00', 0, '', '', 0, '2027-01-01T07:14:11.427848+00:00', '2027-01-01T07:14:11.427848+00:00', '2027-01-01T07:14:11.427848+00:00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', 1, '2027-01-01T07:14:11.427848+00:00', NULL, 0, '', 1, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO users VALUES (X'36A5D95275F24626A90C16153DBF18CE', 'olga@staff.example', '', 'Olga Taussky', 'active', '$argon2id$v=19$m=19456,t=2,p=1$POGC/CP56e9zGPXHMw9BIQ$NB3qo2n5Qe6IwJ1VHaOI6yJCNq69iXqJ9xNps64KGIo', NULL, 0, '', '', 0, '2027-01-01T07:14:12.339371+00:00', '2027-01-01T07:14:12.347852+00:00', '2027-01-01T07:14:12.339371+00:00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', 0, NULL, NULL, 0, 'Olga Taussky', 0, X'01A2D0194E7C76A483DFE1B10659DC3F', 0, NULL, NULL, NULL, NULL);
INSERT INTO users VALUES (X'2E7D41C6837440D69A154B9831D76D2E', 'paul@staff.example', '', 'Paul Baran', 'suspended', '$argon2id$v=19$m=19456,t=2,p=1$ZsgTUawdFcSzDLtx/xn09g$ut19c2obsaclEbFlHIv5I/vvvd/9Q7BYYqwK0SFLZ6c', NULL, 0, '', '', 0, '2027-01-01T07:14:12.416203+00:00', '2027-01-01T07:14:12.503588+00:00', '2027-01-01T07:14:12.416203+00:00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', 0, NULL, NULL, 0, 'Paul Baran', 0, X'01A2D0194E7C76A483DFE1B10659DC3F', 2, NULL, '2027-01-01T07:14:12.503588+00:00', '2027-01-01T07:14:12.503588+00:00', NULL);
INSERT INTO users VALUES (X'594812E1A4A64B758DB01548EF2103B5', 'uma@example.com', '', 'Ada Lovelace', 'active', '$argon2id$v=19$m=19456,t=2,p=1$BxzG1k1H9Lcr9LQ9+f5Yag$S3pOMKqYyizwTD34oOkFYT07t7MqE0zrpS79/fE3yCg', '2027-01-01T07:14:13.779067+00:00', 0, 'en', '', 0, '2027-01-01T07:14:13.495134+00:00', '2027-01-01T07:14:13.779067+00:00', '2027-01-01T07:14:13.495134+00:00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', 1, NULL, '2027-01-01T07:14:14.044350+00:00', 0, '', 0, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO users VALUES (X'ABF9064302C74AB7A7638D811FBD6331', 'xena@staff.example', '', 'xena', 'suspended', '$argon2id$v=19$m=19456,t=2,p=1$QObKc5oy3NXq01DsrNqpSA$VGquDRw5hXfmxxBvXMiSTIgoZBbPBLVwE0GdH5Tz1Qc', NULL, 0, '', '', 0, '2027-01-01T07:14:14.686679+00:00', '2027-01-01T07:14:14.765463+00:00', '2027-01-01T07:14:14.686679+00:00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', 0, NULL, NULL, 0, 'xena', 0, X'01A2D0194E7C76A483DFE1B10659DC3F', 2, X'45880775A68E90B88274C55ED96032DD5FC83384EC001B743DFE2063C5311126', '2027-01-01T07:14:14.765463+00:00', '2027-01-01T07:14:14.765463+00:00', NULL);
INSERT INTO users VALUES (X'A32219121FB6433E9BCE3789554EB954', 'eve@example.com', '', '', 'invited', NULL, NULL, 0, '', '', 0, '2027-01-01T07:14:15.765847+00:00', '2027-01-01T07:14:15.765847+00:00', '2027-01-01T07:14:15.765847+00:00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', 1, NULL, NULL, 0, '', 0, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO users VALUES (X'4C79D7D5AEE24B3BB9B2A464C908A4DC', 'frank@example.com', '', '', 'invited', NULL, NULL, 0, '', '', 0, '2027-01-01T07:14:15.966702+00:00', '2027-01-01T07:14:15.966702+00:00', '2027-01-01T07:14:15.966702+00:00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', 1, NULL, NULL, 0, '', 0, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO users VALUES (X'42D15CA61AA04A8E982D60DDAE066366', 'grace@example.com', '', '', 'invited', NULL, NULL, 0, '', '', 0, '2027-01-01T07:14:19.201673+00:00', '2027-01-01T07:14:19.201673+00:00', '2027-01-01T07:14:19.201673+00:00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', 1, NULL, NULL, 0, '', 0, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO user_words VALUES (X'706C6174666F726D', X'01A0CD1D20F27134973821F99A930122', 0);
INSERT INTO user_words VALUES (X'6F776E6572', X'01A0CD1D20F27134973821F99A930122', 0);
INSERT INTO user_words VALUES (X'616461', X'6F86C8704FF0455BBFCA295DE07463E7', 0);
INSERT INTO user_words VALUES (X'6C6F76656C616365', X'6F86C8704FF0455BBFCA295DE07463E7', 0);
INSERT INTO user_words VALUES (X'616461', X'8FBFC04F01974528842552C854D69918', 0);
INSERT INTO user_words VALUES (X'6C6F76656C616365', X'8FBFC04F01974528842552C854D69918', 0);
INSERT INTO user_words VALUES (X'616461', X'A1533E00378440A29BBD7D09A30CB5EB', 0);
INSERT INTO user_words VALUES (X'6C6F76656C616365', X'A1533E00378440A29BBD7D09A30CB5EB', 0);
INSERT INTO user_words VALUES (X'616461', X'4DDB2E7B12B94BF38BBA3080957B55C5', 0);
INSERT INTO user_words VALUES (X'6C6F76656C616365', X'4DDB2E7B12B94BF38BBA3080957B55C5', 0);
INSERT INTO user_words VALUES (X'6B656E', X'5D86C7CF372043F2BD6BD35F7381379F', 0);
INSERT INTO user_words VALUES (X'74686F6D70736F6E', X'5D86C7CF372043F2BD6BD35F7381379F', 0);
INSERT INTO user_words VALUES (X'6D6961', X'92082F33E7804E3B99547D4C35340EFF', 0);
INSERT INTO user_words VALUES (X'6E6F6168', X'B13F3D4609A54663AFBFD2FDC0C33BB6', 0);
INSERT INTO user_words VALUES (X'6F6C6761', X'36A5D95275F24626A90C16153DBF18CE', 0);
INSERT INTO user_words VALUES (X'74617573736B79', X'36A5D95275F24626A90C16153DBF18CE', 0);
INSERT INTO user_words VALUES (X'7061756C', X'2E7D41C6837440D69A154B9831D76D2E', 0);
INSERT INTO user_words VALUES (X'626172616E', X'2E7D41C6837440D69A154B9831D76D2E', 0);
INSERT INTO user_words VALUES (X'616461', X'594812E1A4A64B758DB01548EF2103B5', 0);
INSERT INTO user_words VALUES (X'6C6F76656C616365', X'594812E1A4A64B758DB01548EF2103B5', 0);
INSERT INTO user_words VALUES (X'78656E61', X'ABF9064302C74AB7A7638D811FBD6331', 0);
INSERT INTO sessions VALUES (X'01A2CAF2CD91704C8B44A5A6A1404774', X'01A0CD1D20F27134973821F99A930122', 1, '', '2026-12-31T07:13:59.697444+00:00', '2026-12-31T07:13:59.697444+00:00', '2027-01-14T07:13:59.697444+00:00', '2027-01-01T07:14:00.664428+00:00', 'password', '2026-12-31T07:13:59.697301+00:00', NULL, NULL);
INSERT INTO sessions VALUES (X'01A2D019333D74D09BABEF4B2F902790', X'01A0CD1D20F27134973821F99A930122', 1, '', '2027-01-01T07:14:02.173385+00:00', '2027-01-01T07:14:02.173385+00:00', '2027-01-15T07:14:02.173385+00:00', NULL, 'password', '2027-01-01T07:14:02.169890+00:00', NULL, NULL);
INSERT INTO sessions VALUES (X'01A2D0193618726F80211ABAF996EDBA', X'8FBFC04F01974528842552C854D69918', 0, '', '2027-01-01T07:14:02.904402+00:00', '2027-01-01T07:14:02.904402+00:00', '2027-01-01T19:14:02.904402+00:00', NULL, 'password', '2027-01-01T07:14:02.900561+00:00', NULL, NULL);
INSERT INTO sessions VALUES (X'01A2D019374174FC9F2874125DC45A63', X'8FBFC04F01974528842552C854D69918', 1, '', '2027-01-01T07:14:03.201122+00:00', '2027-01-01T07:14:03.201122+00:00', '2027-01-15T07:14:03.201122+00:00', NULL, 'password', '2027-01-01T07:14:03.201001+00:00', NULL, NULL);
INSERT INTO sessions VALUES (X'01A2D01938B976FFA05775C50A96E8C2', X'A1533E00378440A29BBD7D09A30CB5EB', 0, '', '2027-01-01T07:14:03.577081+00:00', '2027-01-01T07:14:03.577081+00:00', '2027-01-01T19:14:03.577081+00:00', NULL, 'password', '2027-01-01T07:14:03.575406+00:00', NULL, NULL);
INSERT INTO sessions VALUES (X'01A2D0193A47760BBD7B84725965B77E', X'A1533E00378440A29BBD7D09A30CB5EB', 1, '', '2027-01-01T07:14:03.975223+00:00', '2027-01-01T07:14:03.975223+00:00', '2027-01-15T07:14:03.975223+00:00', NULL, 'password', '2027-01-01T07:14:03.975101+00:00', NULL, NULL);
INSERT INTO sessions VALUES (X'01A2D0193C2373948BF1C6173330E09E', X'A1533E00378440A29BBD7D09A30CB5EB', 0, '', '2027-01-01T07:14:04.451992+00:00', '2027-01-01T07:14:04.451992+00:00', '2027-01-01T19:14:04.451992+00:00', NULL, 'password', '2027-01-01T07:14:04.451875+00:00', NULL, NULL);
INSERT INTO sessions VALUES (X'01A2D01944E6732D849D535910FD53DE', X'A1533E00378440A29BBD7D09A30CB5EB', 1, '', '2027-01-01T07:14:06.694928+00:00', '2027-01-01T07:14:06.694928+00:00', '2027-01-15T07:14:06.694928+00:00', NULL, 'password', '2027-01-01T07:14:06.694807+00:00', NULL, NULL);
INSERT INTO sessions VALUES (X'01A2D01947EE70F9834955E83B682FAD', X'4DDB2E7B12B94BF38BBA3080957B55C5', 0, '', '2027-01-01T07:14:07.470321+00:00', '2027-01-01T07:14:07.470321+00:00', '2027-01-01T19:14:07.470321+00:00', '2027-01-01T07:14:08.497114+00:00', 'password', '2027-01-01T07:14:07.463755+00:00', NULL, NULL);
INSERT INTO sessions VALUES (X'01A2D0194A8274F9A7348EFB78E99CE4', X'4DDB2E7B12B94BF38BBA3080957B55C5', 1, '', '2027-01-01T07:14:08.130520+00:00', '2027-01-01T07:14:08.130520+00:00', '2027-01-15T07:14:08.130520+00:00', NULL, 'password mail app passkey', '2027-01-01T07:14:08.690964+00:00', NULL, NULL);
INSERT INTO sessions VALUES (X'01A2D0194FE87190B436EDED6D8629B8', X'5D86C7CF372043F2BD6BD35F7381379F', 1, '', '2027-01-01T07:14:09.512527+00:00', '2027-01-01T07:14:09.512527+00:00', '2027-01-01T19:14:09.499811+00:00', NULL, 'directory', '2027-01-01T07:14:09+00:00', '2027-01-01T07:14:09+00:00', '2027-01-01T19:14:09.499811+00:00');
INSERT INTO sessions VALUES (X'01A2D019554B775EAA6C64C989C15D86', X'01A2D01955487192B7EE99C6A8E47473', -1, '', '2027-01-01T07:14:10.891725+00:00', '2027-01-01T07:14:10.891725+00:00', '2126-12-08T07:14:10.891725+00:00', NULL, '', NULL, NULL, NULL);
INSERT INTO sessions VALUES (X'01A2D019609A73E19EAE498D8E47B5E4', X'594812E1A4A64B758DB01548EF2103B5', 0, '', '2027-01-01T07:14:13.786255+00:00', '2027-01-01T07:14:13.786255+00:00', '2027-01-01T19:14:13.786255+00:00', NULL, 'password', '2027-01-01T07:14:13.778958+00:00', NULL, NULL);
INSERT INTO sessions VALUES (X'01A2D0196199719A867D9D0D31E077CD', X'594812E1A4A64B758DB01548EF2103B5', 1, '', '2027-01-01T07:14:14.041430+00:00', '2027-01-01T07:14:14.041430+00:00', '2027-01-15T07:14:14.041430+00:00', NULL, 'password', '2027-01-01T07:14:14.041306+00:00', NULL, NULL);
INSERT INTO sessions VALUES (X'01A2D0196518770082B1260FB3F274D5', X'01A2D019651473D39FD0E1F207A4160C', -1, '', '2027-01-01T07:14:14.936155+00:00', '2027-01-01T07:14:14.936155+00:00', '2126-12-08T07:14:14.936155+00:00', NULL, '', NULL, NULL, NULL);
INSERT INTO sessions VALUES (X'01A2D0196668740284589B48F374C18D', X'01A2D019666273EF99351231A9D45F33', -1, '', '2027-01-01T07:14:15.272688+00:00', '2027-01-01T07:14:15.272688+00:00', '2126-12-08T07:14:15.272688+00:00', NULL, '', NULL, NULL, NULL);
INSERT INTO challenges VALUES (X'01A2D0194AB170E188C12BB981D624F6', X'4DDB2E7B12B94BF38BBA3080957B55C5', 'second_factor', '', '', '', '', NULL, NULL, '', '', NULL, 0, '2027-01-01T07:14:08.177801+00:00', '2027-01-01T07:44:08.177801+00:00', '2027-01-01T07:14:08.492284+00:00', '', '{"goal":"AddFactor","rules":{"strength":"Password","requires_phone":false},"methods":["Password","Mail","App"],"is_by_reset_link":false,"proved_at":"2027-01-01T07:14:08.457584Z","codes":[],"ceremony":null,"phone":null,"is_phone_confirmed":false,"invited_phone":"","new_factors":[{"id":"01a2d019-4bc9-7166-a648-dc1bc4a71beb","user_id":"4ddb2e7b-12b9-4bf3-8bba-3080957b55c5","kind":"App","display_name":"","data":[254,237,40,72,108,174,169,80,115,145,9,9,168,111,120,47,64,223,31,189,59,153,66,202,254,227,22,190,88,180,172,189,117,70,134,88,42,2,238,159,19,213,136,162,102,141,167,70],"last_step":59959588,"created_at":"2027-01-01T07:14:08.457826Z","last_used_at":null},{"id":"01a2d019-4bce-75e5-be91-da519b867732","user_id":"4ddb2e7b-12b9-4bf3-8bba-3080957b55c5","kind":"RecoveryCode","display_name":"","data":[200,204,249,35,28,48,205,182,212,51,225,229,182,40,180,205,138,226,168,135,229,84,83,122,189,250,56,106,37,95,148,83],"last_step":0,"created_at":"2027-01-01T07:14:08.462912Z","last_used_at":null},{"id":"01a2d019-4bce-75e5-be91-da52e4082c24","user_id":"4ddb2e7b-12b9-4bf3-8bba-3080957b55c5","kind":"RecoveryCode","display_name":"","data":[134,191,253,133,109,230,186,172,209,216,45,211,4,5,41,128,180,53,187,81,122,4,172,113,225,135,26,122,227,67,76,22],"last_step":0,"created_at":"2027-01-01T07:14:08.462936Z","last_used_at":null},{"id":"01a2d019-4bce-75e5-be91-da53cbe96ad3","user_id":"4ddb2e7b-12b9-4bf3-8bba-3080957b55c5","kind":"RecoveryCode","display_name":"","data":[17,163,75,174,252,92,196,15,12,91,235,180,47,1,26,50,140,161,75,191,156,251,221,129,22,233,43,159,88,51,221,227],"last_step":0,"created_at":"2027-01-01T07:14:08.462954Z","last_used_at":null},{"id":"01a2d019-4bce-75e5-be91-da54742a239f","user_id":"4ddb2e7b-12b9-4bf3-8bba-3080957b55c5","kind":"RecoveryCode","display_name":"","data":[213,32,224,42,50,125,153,134,250,150,70,2,123,95,101,114,126,97,137,205,0,181,94,145,161,172,232,223,205,130,228,44],"last_step":0,"created_at":"2027-01-01T07:14:08.462971Z","last_used_at":null},{"id":"01a2d019-4bce-75e5-be91-da55d3de5350","user_id":"4ddb2e7b-12b9-4bf3-8bba-3080957b55c5","kind":"RecoveryCode","display_name":"","data":[188,5,219,192,158,244,215,139,217,176,243,237,112,95,138,232,84,116,30,167,40,248,212,244,214,215,198,214,203,16,214,55],"last_step":0,"created_at":"2027-01-01T07:14:08.462987Z","last_used_at":null},{"id":"01a2d019-4bce-75e5-be91-da56963f337b","user_id":"4ddb2e7b-12b9-4bf3-8bba-3080957b55c5","kind":"RecoveryCode","display_name":"","data":[109,157,104,84,62,246,131,145,119,125,191,94,173,247,205,38,41,33,214,92,122,129,203,203,227,22,121,61,194,188,58,170],"last_step":0,"created_at":"2027-01-01T07:14:08.463003Z","last_used_at":null},{"id":"01a2d019-4bcf-7498-b936-af2d5e4a57ad","user_id":"4ddb2e7b-12b9-4bf3-8bba-3080957b55c5","kind":"RecoveryCode","display_name":"","data":[22,183,30,159,239,41,179,184,58,85,204,135,199,9,122,125,243,175,178,16,114,64,62,158,38,189,83,91,141,90,54,209],"last_step":0,"created_at":"2027-01-01T07:14:08.463022Z","last_used_at":null},{"id":"01a2d019-4bcf-7498-b936-af2edb2e1e88","user_id":"4ddb2e7b-12b9-4bf3-8bba-3080957b55c5","kind":"RecoveryCode","display_name":"","data":[92,135,142,135,207,213,206,85,23,3,176,9,43,207,118,83,140,132,100,107,148,179,155,168,14,116,173,147,53,133,220,241],"last_step":0,"created_at":"2027-01-01T07:14:08.463038Z","last_used_at":null},{"id":"01a2d019-4bcf-7498-b936-af2f20da7db5","user_id":"4ddb2e7b-12b9-4bf3-8bba-3080957b55c5","kind":"RecoveryCode","display_name":"","data":[164,247,1,93,85,141,249,79,193,64,229,7,139,136,183,38,147,75,169,5,36,71,166,243,177,237,101,57,79,49,115,37],"last_step":0,"created_at":"2027-01-01T07:14:08.463054Z","last_used_at":null},{"id":"01a2d019-4bcf-7498-b936-af302d4b2b93","user_id":"4ddb2e7b-12b9-4bf3-8bba-3080957b55c5","kind":"RecoveryCode","display_name":"","data":[254,40,179,239,192,119,4,207,223,83,39,128,25,173,123,249,198,37,205,195,202,111,187,132,71,194,179,154,162,180,18,100],"last_step":0,"created_at":"2027-01-01T07:14:08.463070Z","last_used_at":null}],"arrival":null}', X'01A2D0194A8274F9A7348EFB78E99CE4');
INSERT INTO challenges VALUES (X'01A2D0194AEB72B3BAD06E23BDB21D08', X'4DDB2E7B12B94BF38BBA3080957B55C5', 'sign_in_code', 'judy@example.com', '', '', '', NULL, NULL, '', '', NULL, 0, '2027-01-01T07:14:08.221518+00:00', '2027-01-01T07:24:08.221518+00:00', '2027-01-01T07:14:08.400494+00:00', '', '', NULL);
INSERT INTO challenges VALUES (X'01A2D0194BF07525BE33717C40085DDA', X'4DDB2E7B12B94BF38BBA3080957B55C5', 'factor_notice', 'judy@example.com', '', 'en', '', NULL, NULL, '', '', NULL, 0, '2027-01-01T07:14:08.496174+00:00', '2027-01-02T07:14:08.496174+00:00', NULL, '', 'added', NULL);
INSERT INTO challenges VALUES (X'01A2D0194C4A7276A3B9F4502DE77E14', X'4DDB2E7B12B94BF38BBA3080957B55C5', 'second_factor', '', '', '', '', NULL, NULL, '', '', NULL, 0, '2027-01-01T07:14:08.586630+00:00', '2027-01-01T07:44:08.586630+00:00', '2027-01-01T07:14:08.754987+00:00', '', '{"goal":"AddFactor","rules":{"strength":"Password","requires_phone":false},"methods":["Password","Mail","App","Passkey"],"is_by_reset_link":false,"proved_at":"2027-01-01T07:14:08.690964Z","codes":[],"ceremony":null,"phone":null,"is_phone_confirmed":false,"invited_phone":"","new_factors":[{"id":"01a2d019-4cb6-7329-ad38-9fd13e92688b","user_id":"4ddb2e7b-12b9-4bf3-8bba-3080957b55c5","kind":"Passkey","display_name":"","data":[123,34,99,114,101,100,34,58,123,34,97,116,116,101,115,116,97,116,105,111,110,34,58,123,34,100,97,116,97,34,58,34,78,111,110,101,34,44,34,109,101,116,97,100,97,116,97,34,58,34,78,111,110,101,34,125,44,34,97,116,116,101,115,116,97,116,105,111,110,95,102,111,114,109,97,116,34,58,34,110,111,110,101,34,44,34,98,97,99,107,117,112,95,101,108,105,103,105,98,108,101,34,58,102,97,108,115,101,44,34,98,97,99,107,117,112,95,115,116,97,116,101,34,58,102,97,108,115,101,44,34,99,111,117,110,116,101,114,34,58,48,44,34,99,114,101,100,34,58,123,34,107,101,121,34,58,123,34,69,67,95,69,67,50,34,58,123,34,99,117,114,118,101,34,58,34,83,69,67,80,50,53,54,82,49,34,44,34,120,34,58,34,116,56,95,87,86,55,90,72,120,49,89,89,72,104,105,87,102,118,53,55,97,100,55,102,98,107,111,113,49,117,85,108,50,122,72,75,103,80,121,57,105,113,73,34,44,34,121,34,58,34,69,56,118,74,45,79,53,57,48,67,104,68,82,77,71,81,97,65,89,70,81,113,50,48,122,71,51,78,100,103,72,110,119,85,76,56,76,86,111,86,75,71,119,34,125,125,44,34,116,121,112,101,95,34,58,34,69,83,50,53,54,34,125,44,34,99,114,101,100,95,105,100,34,58,34,99,87,99,88,100,103,78,80,99,70,100,122,119,106,90,119,67,53,72,76,85,66,81,116,70,88,102,57,118,105,52,70,90,78,120,110,87,70,50,80,71,84,48,34,44,34,101,120,116,101,110,115,105,111,110,115,34,58,123,34,97,112,112,105,100,34,58,34,78,111,116,82,101,113,117,101,115,116,101,100,34,44,34,99,114,101,100,95,112,114,111,112,115,34,58,34,73,103,110,111,114,101,100,34,44,34,99,114,101,100,95,112,114,111,116,101,99,116,34,58,34,73,103,110,111,114,101,100,34,44,34,104,109,97,99,95,99,114,101,97,116,101,95,115,101,99,114,101,116,34,58,34,78,111,116,82,101,113,117,101,115,116,101,100,34,125,44,34,114,101,103,105,115,116,114,97,116,105,111,110,95,112,111,108,105,99,121,34,58,34,114,101,113,117,105,114,101,100,34,44,34,116,114,97,110,115,112,111,114,116,115,34,58,110,117,108,108,44,34,117,115,101,114,95,118,101,114,105,102,105,101,100,34,58,116,114,117,101,125,125],"last_step":0,"created_at":"2027-01-01T07:14:08.694644Z","last_used_at":null}],"arrival":null}', X'01A2D0194A8274F9A7348EFB78E99CE4');
INSERT INTO challenges VALUES (X'01A2D0194CF5771189D1F934CCBF541D', X'4DDB2E7B12B94BF38BBA3080957B55C5', 'factor_notice', 'judy@example.com', '', 'en', '', NULL, NULL, '', '', NULL, 0, '2027-01-01T07:14:08.757504+00:00', '2027-01-02T07:14:08.757504+00:00', NULL, '', 'added', NULL);
INSERT INTO service_accounts VALUES (X'01A0CD1D1FD873D9B66D17D52DAB86A8', 'organisation', X'C30A752FEE22CEC88FB18863EACC9F9CCA5A512D6CE9449B786111F60552EB94', NULL, NULL, 'users.invite users.read deliveries.read names.propose', NULL, 0, NULL, '2026-09-23T07:13:53.115567+00:00', '', '');
INSERT INTO service_accounts VALUES (X'01A0CD1D1FFC7183B8175D9FC9606D27', 'notification', X'05D3812D469C821CDC5A38A23DEECFD2731913BE55EC20AA5271B908E496D189', NULL, NULL, 'permissions.check invitations.mail', NULL, 0, NULL, '2026-09-23T07:13:53.148903+00:00', '', '');
INSERT INTO service_accounts VALUES (X'01A0CD1D1FFF70FE978689CB5C4161CA', 'mailer', X'055C1C6ED851965B88CDAD67E4A642956D568066C5D94B073CBBFB4A9E32A21A', NULL, NULL, 'invitations.mail access_requests.mail members.mail accounts.mail users.read deliveries.write', NULL, 0, NULL, '2026-09-23T07:13:53.151708+00:00', '', '');
INSERT INTO service_accounts VALUES (X'01A0CD1D200271DB9971350AACBFB648', 'gateway', X'0A4C0EC27008C23466ED00AAFBA90042272AE4BC17E0A461DBDDC8F79BF45BEF', NULL, NULL, 'users.read sessions.forward', NULL, 0, NULL, '2026-09-23T07:13:53.154223+00:00', '', '');
INSERT INTO service_accounts VALUES (X'01A2D01955487192B7EE99C6A8E47473', 'billing', X'52E531CD242FB766369ACE4D43B70B014AEB0608A4199E4C7695D0CFA30DA4FF', NULL, NULL, '', NULL, 0, X'01A2D019554B775EAA6C64C989C15D86', '2027-01-01T07:14:10.892253+00:00', '', '');
INSERT INTO service_accounts VALUES (X'01A2D019651473D39FD0E1F207A4160C', 'shop', X'485F5F354D583ED1A94442FE011A7D76FA7CEE5C6D3EAA61FF7EAEDABB674CB2', NULL, NULL, 'permissions.check', NULL, 0, X'01A2D0196518770082B1260FB3F274D5', '2027-01-01T07:14:14.936504+00:00', 'kubernetes', 'system:serviceaccount:shop:billing');
INSERT INTO service_accounts VALUES (X'01A2D019666273EF99351231A9D45F33', 'portal', X'7C5643505A5FE3339E009624988F47868B5F8B638B2B037DFCE86F3F188A1408', NULL, NULL, 'deliveries.read operations.manage templates.read', NULL, 0, X'01A2D0196668740284589B48F374C18D', '2027-01-01T07:14:15.273904+00:00', '', '');
INSERT INTO client_sessions VALUES (X'01A2D0193C8B751183D798AD5011A553', X'01A2D0193C2373948BF1C6173330E09E', X'01A2D0193C2373948BF1C6173330E09E', X'A1533E00378440A29BBD7D09A30CB5EB', X'01A2D0193ABE73F7A4418E92DD2F40D4', 'Payroll', NULL, 'openid', '', '', 'https://payroll.example/signed-in', '', '2027-01-01T07:14:04.451992+00:00', '2027-01-01T07:14:04.555359+00:00', 1, '2027-01-01T07:14:05.414815+00:00', '2027-01-31T07:14:04.451992+00:00', NULL, NULL, '', NULL, 'password', NULL, '');
INSERT INTO id_token_keys VALUES (X'01A2D0193FE277DF85F5ABF5F5B22E73', 'RS256', X'7FDDE5E25B924EFE5AFC5C5E8E8E4CA654B4C295D101691B74604538186E3A3795CB1733D044F179D8E703BB402E5AD3CC1A09769900227C45F00F4CFA8859B03201770C2E4BFD06B7527505EAB53E1C120B3A12DCF0AF8698DEA2DF8469025B909E7F776B35C13AEC04B449C7CA5BE3FBC10F55306A94D7DE98ADB51AA7CB211CCEBEFC3ED0669BFCD943FAA28E7326F57C50666094A0688592D01A0E4D703B6BA93FBACD11C7DC7B036982CEF5617C6907DB321B23AB59A2E832C65029684CC421A387ACC0BAD760478C8F20CDAE3C92702A32FE9FC38D1BDDCCBAA4277C415BB863168510D717C619CE5FFE5548643E37C2B49F4AD4F8F74BCFD019A6347EB2995C51952703C659E7D7437F78553C2592F8FA2CB6CA45003C57D85BAF3704569B7A83BA57180A1650D29200842CDA22421E0186B27DF6E429523A903E009DF87C381E467361B4E4521C446FF9FF0E87AD23D922ABAB3323F9E6A169B0F74577E160804CACCEA35EF904A2A0E6D6B291ED4D5E8C86B91D5268CDF41B925300A782B7AEE716E4467B9E611B00015CCFEBBC551D671C554BFD239BD8CA62A464D867C4383DF39F2F23BECB2C5C53B1DE8F444376CDA33871B9B5B71344A1713BBD9D53CD857F9DA7A17ABF5EDE934A5DEEFFB09A5041D6DF726326AF6A7C315F732F441CE49FFD649E67C0AF5792FCF07E6444A8D8249E526CA29D5F6554BFA4906345B816B547A14BA85900EF44210DA2452A53E9F87814768D4B75C365FD454B30558A24F0C6A874624D43B03D097C7B5F3D344A59D8BE29298DA2FFE098C7130FCCE53C3A7620529583FFC88D12C4445D8A06583CAF6561E5B75D8C8572440CE8CF4C12184D6FB53E484AF51A7286F3B159D7EB6BAB8392C31830AB8048A4BD12DD93B6B318BF75EA1D7F419667043DEA0BB9DBD5277E06D7D674ECAEB983A2A446684C8E5EC2DC1052457B4C43F9C37DF9E78A616716739FC5DEEC0F5EB7A8742B1A56ED11AB0646E8AE027CEEC7FDFD2B90128B4E0866792D94B7CBC62F5090F05C05C2ED71A84EB947CF6C22CC83A2579F61BCF17860EF857797164F91BDC03EDB3D7A43CE08C6F5011522C076AADCEEA6286D5C7E1090C5B3B15DB8A5C5CD0C31C8BBAC4E031637A151240CD4332F45C8AF806761EDF48A08322C07A88BDB8CA652B15B34EF24339805833E4B369DE26BCA934C0DEAC3F98D3CFD21555974ABAFD4C3E86DC3D54646303C14338467DD4BA0EF2D11031394B6A230ABA5B9EC954AE5DA7B65574DA0B59C796F8B6D46911D399A97AD122E08EE62518CAE5E3F46A694E587FFC9EFD218EB7B02C1101F16E0BED5B293B4050204E0414C405BA2812F02CE6F0B2121954426BCE09D5636DDA0D678E70E9FCD892F01B4A9C89E08E4714E413628BA17C88B99E8F8A3955EF78D9B0FDABD75C726420C6F6C1F2431657B8E01B4FF80F311B2BF1F5E5551DACDD618CBCC01509424396729ACD0206322FD161A5B3AD7F94CAB3913D528BDAD04680BF1CE250C9F37D2A6BF5AAE345D5F1C26365108DB126B06DDA387A83353496766BC92B8C9AF1F749370708CB496B20B71FD3116FB0D95675BF2D31B8EE52EED8A537855E11CE84B453D8DF1B896ACC0FA7F7597968A007D4C724B98CC9F8B289E51DDB3306B6244BB856BFFD20C6D2FF1FF1B9DD629BF14D24460091138030A06F3CD414373416335BEC4D93AA98671925057CE9B067CC5BE6A32AC1CD439EF15CB7D2A9BC8BFD41C', '2027-01-01T07:14:05.410217+00:00');
INSERT INTO migrations VALUES (replace('-- Events on their way to the bus.\nCREATE TABLE outbox (\n    id uuid NOT NULL PRIMARY KEY,\n    routing_key text NOT NULL,\n    subject uuid NOT NULL,\n    payload bytea NOT NULL,\n    traceparent text,\n    created_at timestamptz NOT NULL,\n    available_at timestamptz NOT NULL,\n    attempts integer NOT NULL,\n    dead text,\n    must_arrive boolean NOT NULL,\n    queue text,\n    source text,\n    last_error text NOT NULL\n);\nCREATE INDEX outbox_due ON outbox (available_at, id) WHERE dead IS NULL;\n-- Since when the oldest waits.\nCREATE INDEX outbox_oldest ON outbox (created_at) WHERE dead IS NULL;\n\n-- Events that a consumer has handled.\nCREATE TABLE inbox (\n    consumer text NOT NULL,\n    event_id uuid NOT NULL,\n    handled_at timestamptz NOT NULL,\n    PRIMARY KEY (consumer, event_id)\n);\nCREATE INDEX inbox_handled_at ON inbox (handled_at);\n\n-- How often a consumer has tried an event.\nCREATE TABLE attempts (\n    consumer text NOT NULL,\n    event_id uuid NOT NULL,\n    attempts integer NOT NULL,\n    is_given_up boolean NOT NULL,\n    last_error text NOT NULL,\n    created_at timestamptz NOT NULL,\n    updated_at timestamptz NOT NULL,\n    PRIMARY KEY (consumer, event_id)\n);\nCREATE INDEX attempts_updated_at ON attempts (updated_at);\n\n-- Requests and their answers, for whoever repeats one.\nCREATE TABLE requests (\n    caller uuid NOT NULL,\n    request_id uuid NOT NULL,\n    method text NOT NULL,\n    fingerprint bytea NOT NULL,\n    answer bytea,\n    created_at timestamptz NOT NULL,\n    PRIMARY KEY (caller, request_id)\n);\nCREATE INDEX requests_created_at ON requests (created_at);\n\nCREATE INDEX outbox_ahead ON outbox (subject) WHERE dead IS NULL AND attempts = 0;\n\nCREATE TABLE users (\n    id uuid NOT NULL PRIMARY KEY,\n    email varchar(254) NOT NULL UNIQUE,\n    -- A second confirmed address; empty if there is none.\n    recovery_email varchar(254) NOT NULL DEFAULT '''',\n    display_name varchar(200) NOT NULL,\n    status varchar(16) NOT NULL,\n    password_hash text,\n    password_changed_at timestamptz,\n    must_change_password boolean NOT NULL DEFAULT false,\n    -- BCP 47; empty if it is not known.\n    locale varchar(35) NOT NULL DEFAULT '''',\n    -- E.164; empty if there is none.\n    phone varchar(16) NOT NULL DEFAULT '''',\n    is_platform_owner boolean NOT NULL DEFAULT false,\n    created_at timestamptz NOT NULL,\n    updated_at timestamptz NOT NULL,\n    -- The newest invitation of a user who has not enrolled.\n    invited_at timestamptz NOT NULL,\n    -- The time at which Usher asked for the mail that the registration has expired.\n    expiry_mailed_at timestamptz,\n    -- An active user has a password.\n    CHECK (status <> ''active'' OR password_hash IS NOT NULL)\n);\n-- Several instances may start for the first time together: there is one platform owner.\nCREATE UNIQUE INDEX users_one_platform_owner ON users (is_platform_owner) WHERE is_platform_owner;\nCREATE UNIQUE INDEX users_recovery_email ON users (recovery_email) WHERE recovery_email <> '''';\n-- Every hour, Usher looks for accounts that were never used.\nCREATE INDEX users_invited ON users (id) WHERE status = ''invited'';\n\n-- The accounts that were removed. They have no address, so that nothing matches them.\nCREATE TABLE former_users (\n    id uuid NOT NULL PRIMARY KEY,\n    created_at timestamptz NOT NULL,\n    removed_at timestamptz NOT NULL\n);\n\n-- The words of their names, to search by.\nCREATE TABLE user_words (\n    word bytea NOT NULL,\n    user_id uuid NOT NULL REFERENCES users (id) ON DELETE CASCADE,\n    PRIMARY KEY (word, user_id)\n);\nCREATE INDEX user_words_user ON user_words (user_id);\n\nCREATE TABLE sessions (\n    id uuid NOT NULL PRIMARY KEY,\n    -- A user, who may have been removed since, or a service account.\n    user_id uuid NOT NULL,\n    generation integer NOT NULL,\n    device_name varchar(200) NOT NULL,\n    created_at timestamptz NOT NULL,\n    last_used_at timestamptz NOT NULL,\n    expires_at timestamptz NOT NULL,\n    revoked_at timestamptz\n);\nCREATE INDEX sessions_user ON sessions (user_id);\n-- Expired rows are deleted every hour.\nCREATE INDEX sessions_expires_at ON sessions (expires_at);\n-- Every second, the cache learns which sessions were ended.\nCREATE INDEX sessions_revoked_at ON sessions (revoked_at) WHERE revoked_at IS NOT NULL;\n\n-- A sign-in that a program has begun, and that a person approves in a browser.\nCREATE TABLE device_logins (\n    id uuid NOT NULL PRIMARY KEY,\n    -- The keyed hash of the code that the person enters.\n    code_hash bytea NOT NULL UNIQUE,\n    device_name varchar(200) NOT NULL,\n    ip_address varchar(39) NOT NULL,\n    -- The session in which the person has decided. It may have been removed since.\n    session_id uuid,\n    is_approved boolean NOT NULL DEFAULT false,\n    created_at timestamptz NOT NULL,\n    polled_at timestamptz,\n    used_at timestamptz,\n    expires_at timestamptz NOT NULL\n);\n-- Expired rows are deleted every hour.\nCREATE INDEX device_logins_expires_at ON device_logins (expires_at);\n\n-- A link or a code that was sent to one address for one purpose.\nCREATE TABLE challenges (\n    id uuid NOT NULL PRIMARY KEY,\n    -- Missing if there is no account. If somebody has forgotten the password of an unknown address, no mail is sent.\n    user_id uuid REFERENCES users (id) ON DELETE CASCADE,\n    purpose varchar(16) NOT NULL,\n    -- The mail address or the phone number.\n    address varchar(254) NOT NULL,\n    display_name varchar(200) NOT NULL DEFAULT '''',\n    locale varchar(35) NOT NULL,\n    -- A page of the gateway, or a URL of the application.\n    return_to varchar(8000) NOT NULL DEFAULT '''',\n    -- The service account that wants to verify the address, and the application for which it does that.\n    requester_id uuid,\n    application_id uuid,\n    application_name varchar(200) NOT NULL DEFAULT '''',\n    organisation_name varchar(200) NOT NULL DEFAULT '''',\n    organisation_id uuid,\n    wrong_codes integer NOT NULL DEFAULT 0,\n    created_at timestamptz NOT NULL,\n    expires_at timestamptz NOT NULL,\n    used_at timestamptz\n);\nCREATE INDEX challenges_user ON challenges (user_id);\nCREATE INDEX challenges_requester ON challenges (requester_id, address) WHERE requester_id IS NOT NULL;\n-- Expired rows are deleted every hour.\nCREATE INDEX challenges_expires_at ON challenges (expires_at);\n\nCREATE TABLE service_accounts (\n    id uuid NOT NULL PRIMARY KEY,\n    name varchar(64) NOT NULL UNIQUE,\n    secret_hash bytea NOT NULL,\n    -- Valid beside the new secret until the time of its end.\n    earlier_secret_hash bytea,\n    earlier_secret_expires_at timestamptz,\n    scopes text NOT NULL,\n    organisation_id uuid,\n    is_disabled boolean NOT NULL DEFAULT false,\n    -- The session that its tokens belong to. Ending it makes them invalid. Missing for Usher''s own services.\n    session_id uuid REFERENCES sessions (id),\n    created_at timestamptz NOT NULL\n);\n\n-- One sign-in of a person to an application, from the code to the last refresh token.\nCREATE TABLE client_sessions (\n    id uuid NOT NULL PRIMARY KEY,\n    -- The session and the user may have been removed since.\n    session_id uuid NOT NULL,\n    -- The session as the application knows it. It stays the same if the person signs in again.\n    sid uuid NOT NULL,\n    user_id uuid NOT NULL,\n    application_id uuid NOT NULL,\n    application_name varchar(200) NOT NULL,\n    organisation_id uuid,\n    scope varchar(200) NOT NULL,\n    claims varchar(200) NOT NULL,\n    nonce varchar(500) NOT NULL,\n    redirect_url varchar(2000) NOT NULL,\n    code_challenge varchar(43) NOT NULL,\n    signed_in_at timestamptz NOT NULL,\n    created_at timestamptz NOT NULL,\n    -- 0 until the code is used.\n    generation integer NOT NULL,\n    refreshed_at timestamptz,\n    expires_at timestamptz NOT NULL,\n    revoked_at timestamptz,\n    logout_confirmed_at timestamptz\n);\nCREATE INDEX client_sessions_user ON client_sessions (user_id);\n-- When a session ends, the applications learn it.\nCREATE INDEX client_sessions_session ON client_sessions (session_id);\nCREATE INDEX client_sessions_sid ON client_sessions (sid);\n-- Expired and revoked rows are deleted every hour, if their session has been deleted.\nCREATE INDEX client_sessions_expires_at ON client_sessions (expires_at);\nCREATE INDEX client_sessions_revoked ON client_sessions (id) WHERE revoked_at IS NOT NULL;\n\n-- The private keys that sign ID tokens, encrypted.\nCREATE TABLE id_token_keys (\n    id uuid NOT NULL PRIMARY KEY,\n    algorithm varchar(8) NOT NULL,\n    private_key bytea NOT NULL,\n    created_at timestamptz NOT NULL\n);\n', '\n', char(10)));
INSERT INTO factors VALUES (X'01A2D0194BC97166A648DC1BC4A71BEB', X'4DDB2E7B12B94BF38BBA3080957B55C5', 'app', '', X'FEED28486CAEA95073910909A86F782F40DF1FBD3B9942CAFEE316BE58B4ACBD754686582A02EE9F13D588A2668DA746', 59959588, '2027-01-01T07:14:08.457826+00:00', NULL);
INSERT INTO factors VALUES (X'01A2D0194BCE75E5BE91DA519B867732', X'4DDB2E7B12B94BF38BBA3080957B55C5', 'recovery_code', '', X'C8CCF9231C30CDB6D433E1E5B628B4CD8AE2A887E554537ABDFA386A255F9453', 0, '2027-01-01T07:14:08.462912+00:00', NULL);
INSERT INTO factors VALUES (X'01A2D0194BCE75E5BE91DA52E4082C24', X'4DDB2E7B12B94BF38BBA3080957B55C5', 'recovery_code', '', X'86BFFD856DE6BAACD1D82DD304052980B435BB517A04AC71E1871A7AE3434C16', 0, '2027-01-01T07:14:08.462936+00:00', NULL);
INSERT INTO factors VALUES (X'01A2D0194BCE75E5BE91DA53CBE96AD3', X'4DDB2E7B12B94BF38BBA3080957B55C5', 'recovery_code', '', X'11A34BAEFC5CC40F0C5BEBB42F011A328CA14BBF9CFBDD8116E92B9F5833DDE3', 0, '2027-01-01T07:14:08.462954+00:00', NULL);
INSERT INTO factors VALUES (X'01A2D0194BCE75E5BE91DA54742A239F', X'4DDB2E7B12B94BF38BBA3080957B55C5', 'recovery_code', '', X'D520E02A327D9986FA9646027B5F65727E6189CD00B55E91A1ACE8DFCD82E42C', 0, '2027-01-01T07:14:08.462971+00:00', NULL);
INSERT INTO factors VALUES (X'01A2D0194BCE75E5BE91DA55D3DE5350', X'4DDB2E7B12B94BF38BBA3080957B55C5', 'recovery_code', '', X'BC05DBC09EF4D78BD9B0F3ED705F8AE854741EA728F8D4F4D6D7C6D6CB10D637', 0, '2027-01-01T07:14:08.462987+00:00', NULL);
INSERT INTO factors VALUES (X'01A2D0194BCE75E5BE91DA56963F337B', X'4DDB2E7B12B94BF38BBA3080957B55C5', 'recovery_code', '', X'6D9D68543EF68391777DBF5EADF7CD262921D65C7A81CBCBE316793DC2BC3AAA', 0, '2027-01-01T07:14:08.463003+00:00', NULL);
INSERT INTO factors VALUES (X'01A2D0194BCF7498B936AF2D5E4A57AD', X'4DDB2E7B12B94BF38BBA3080957B55C5', 'recovery_code', '', X'16B71E9FEF29B3B83A55CC87C7097A7DF3AFB21072403E9E26BD535B8D5A36D1', 0, '2027-01-01T07:14:08.463022+00:00', NULL);
INSERT INTO factors VALUES (X'01A2D0194BCF7498B936AF2EDB2E1E88', X'4DDB2E7B12B94BF38BBA3080957B55C5', 'recovery_code', '', X'5C878E87CFD5CE551703B0092BCF76538C84646B94B39BA80E74AD933585DCF1', 0, '2027-01-01T07:14:08.463038+00:00', NULL);
INSERT INTO factors VALUES (X'01A2D0194BCF7498B936AF2F20DA7DB5', X'4DDB2E7B12B94BF38BBA3080957B55C5', 'recovery_code', '', X'A4F7015D558DF94FC140E5078B88B726934BA9052447A6F3B1ED65394F317325', 0, '2027-01-01T07:14:08.463054+00:00', NULL);
INSERT INTO factors VALUES (X'01A2D0194BCF7498B936AF302D4B2B93', X'4DDB2E7B12B94BF38BBA3080957B55C5', 'recovery_code', '', X'FE28B3EFC07704CFDF53278019AD7BF9C625CDC3CA6FBB8447C2B39AA2B41264', 0, '2027-01-01T07:14:08.463070+00:00', NULL);
INSERT INTO factors VALUES (X'01A2D0194CB67329AD389FD13E92688B', X'4DDB2E7B12B94BF38BBA3080957B55C5', 'passkey', '', X'7B2263726564223A7B226174746573746174696F6E223A7B2264617461223A224E6F6E65222C226D65746164617461223A224E6F6E65227D2C226174746573746174696F6E5F666F726D6174223A226E6F6E65222C226261636B75705F656C696769626C65223A66616C73652C226261636B75705F7374617465223A66616C73652C22636F756E746572223A302C2263726564223A7B226B6579223A7B2245435F454332223A7B226375727665223A22534543503235365231222C2278223A2274385F5756375A4878315959486869576676353761643766626B6F713175556C327A484B67507939697149222C2279223A224538764A2D4F353930436844524D475161415946517132307A47334E6467486E77554C384C566F564B4777227D7D2C22747970655F223A224553323536227D2C22637265645F6964223A226357635864674E506346647A776A5A774335484C5542517446586639766934465A4E786E57463250475430222C22657874656E73696F6E73223A7B226170706964223A224E6F74526571756573746564222C22637265645F70726F7073223A2249676E6F726564222C22637265645F70726F74656374223A2249676E6F726564222C22686D61635F6372656174655F736563726574223A224E6F74526571756573746564227D2C22726567697374726174696F6E5F706F6C696379223A227265717569726564222C227472616E73706F727473223A6E756C6C2C22757365725F7665726966696564223A747275657D7D', 0, '2027-01-01T07:14:08.694644+00:00', NULL);
INSERT INTO directories VALUES (X'01A2D0194E7C76A483DFE1B10659DC3F', 3, 'Entra', 'http://127.0.0.1:37001/0b0a8f0e-6a52-4c1d-9a57-3f1c0d7e2b11/v2.0', 'usher-client', X'63566E38A6F8080E4EAE2D685F0BBF646ECC80AAFEC45FF872BF2E20C6D9DBDD0032620C69A2EBCF05EE5F', 0, '', '', X'', '', '', '', '', 1, '', NULL, '2027-01-01T07:14:09.148184+00:00', 0, '', '', 0, '2027-01-01T07:14:19.000809+00:00', 3);
INSERT INTO directories VALUES (X'01A2D01964F171C681291FF93C8A1E6B', 1, 'Globex staff', 'http://127.0.0.1:39891/0b0a8f0e-6a52-4c1d-9a57-3f1c0d7e2b11/v2.0', 'usher-client', X'CFD05359A1B91078F802B69E4159C23B563F3E6200952B1ECDB29090F4266B2D70B0C3CA1E296EC566784E', 0, '', '', X'', '', '', '', '', NULL, '', NULL, '2027-01-01T07:14:14.897620+00:00', NULL, '', 'globex.example', 0, '2027-01-01T07:14:19.030947+00:00', 1);
INSERT INTO directory_domains VALUES ('staff.example', X'01A2D0194E7C76A483DFE1B10659DC3F');
INSERT INTO formats VALUES (2, replace('-- Each column has a constant default or none, so no row is rewritten. The table is locked for a moment, and then for\n-- the time in which the empty index is made.\n\n-- An earlier address whose reader wants the account back; empty if there is no dispute.\nALTER TABLE users ADD COLUMN former_email varchar(254) NOT NULL DEFAULT '''';\n-- The time at which that address gets the account. Missing if an administrator must decide.\nALTER TABLE users ADD COLUMN dispute_ends_at timestamptz;\n-- Every second, Usher looks for disputes that end.\nCREATE INDEX users_dispute_ends_at ON users (dispute_ends_at) WHERE dispute_ends_at IS NOT NULL;\n\n-- The time zone of the pages; empty if the person has not chosen one.\nALTER TABLE users ADD COLUMN time_zone varchar(64) NOT NULL DEFAULT '''';\n\n-- The address that the account gets when this link expires unused; empty for other links.\nALTER TABLE challenges ADD COLUMN replacement varchar(254) NOT NULL DEFAULT '''';\n-- Every second, Usher looks for addresses to replace.\nCREATE INDEX challenges_replacements ON challenges (expires_at) WHERE replacement <> '''' AND used_at IS NULL;\n\n-- The claims that an application has asked for by name, for its ID tokens.\nALTER TABLE client_sessions ADD COLUMN id_token_claims varchar(200) NOT NULL DEFAULT '''';\n-- The time at which Usher found that the person had lost their access to the application.\nALTER TABLE client_sessions ADD COLUMN access_lost_at timestamptz;\n-- When an application changes, Usher looks at its sign-ins. Building the index locks the table for writing: about a\n-- second for a million sign-ins.\nCREATE INDEX client_sessions_application ON client_sessions (application_id, id);\n\n-- The application for which a person has created their own account, and when. Null for invited people.\nALTER TABLE users ADD COLUMN signed_up_with uuid;\nALTER TABLE users ADD COLUMN signed_up_at timestamptz;\n\n-- The number to which a code was sent that the person has entered. It counts while it is equal to `phone`.\nALTER TABLE users ADD COLUMN confirmed_phone varchar(16) NOT NULL DEFAULT '''';\n-- The time since which the person has had a passkey or an authenticator app. Null while they have none.\nALTER TABLE users ADD COLUMN first_factor_at timestamptz;\n-- The wrong codes since the last right one, and the end of the pause that they have caused.\nALTER TABLE users ADD COLUMN wrong_codes integer NOT NULL DEFAULT 0;\nALTER TABLE users ADD COLUMN codes_paused_until timestamptz;\n-- The first administrator who wants to remove all factors, and the time of the removal once a second one agrees.\nALTER TABLE users ADD COLUMN reset_requester_id uuid;\nALTER TABLE users ADD COLUMN reset_requested_at timestamptz;\nALTER TABLE users ADD COLUMN reset_due_at timestamptz;\n-- Every second, Usher looks for factors to remove.\nCREATE INDEX users_reset_due_at ON users (reset_due_at) WHERE reset_due_at IS NOT NULL;\n\n-- The ways in which the person has proved who they are, separated by spaces, and when they last did.\nALTER TABLE sessions ADD COLUMN methods varchar(100) NOT NULL DEFAULT ''password'';\nALTER TABLE sessions ADD COLUMN proved_at timestamptz;\nALTER TABLE client_sessions ADD COLUMN methods varchar(100) NOT NULL DEFAULT ''password'';\n\n-- The progress of a challenge for a second factor, as JSON, and the session that it strengthens.\nALTER TABLE challenges ADD COLUMN state text NOT NULL DEFAULT '''';\nALTER TABLE challenges ADD COLUMN session_id uuid;\n\n-- Passkeys, authenticator apps and recovery codes.\nCREATE TABLE factors (\n    id uuid NOT NULL PRIMARY KEY,\n    user_id uuid NOT NULL REFERENCES users (id) ON DELETE CASCADE,\n    kind varchar(16) NOT NULL,\n    display_name varchar(200) NOT NULL,\n    -- The public key of a passkey, the encrypted secret of an app, or the hash of a recovery code.\n    data bytea NOT NULL,\n    -- The time step of the last code of an app.\n    last_step bigint NOT NULL,\n    created_at timestamptz NOT NULL,\n    last_used_at timestamptz\n);\nCREATE INDEX factors_user ON factors (user_id);\n\n-- The browsers in which a password is enough, because the person has proved a second factor there.\nCREATE TABLE remembered_browsers (\n    id uuid NOT NULL PRIMARY KEY,\n    user_id uuid NOT NULL REFERENCES users (id) ON DELETE CASCADE,\n    is_strong boolean NOT NULL,\n    created_at timestamptz NOT NULL\n);\nCREATE INDEX remembered_browsers_user ON remembered_browsers (user_id);\n-- Old rows are deleted every hour.\nCREATE INDEX remembered_browsers_created_at ON remembered_browsers (created_at);\n\n-- The providers of OpenID Connect at which people sign in, each perhaps with an LDAP server that finds them.\nCREATE TABLE directories (\n    id uuid NOT NULL PRIMARY KEY,\n    version integer NOT NULL,\n    display_name varchar(200) NOT NULL,\n    issuer varchar(500) NOT NULL UNIQUE,\n    client_id varchar(500) NOT NULL,\n    -- This and `ldap_password` are encrypted.\n    client_secret bytea NOT NULL,\n    trusts_mfa boolean NOT NULL,\n    ldap_url varchar(500) NOT NULL,\n    ldap_bind_name varchar(500) NOT NULL,\n    ldap_password bytea NOT NULL,\n    ldap_base varchar(500) NOT NULL,\n    ldap_filter text NOT NULL,\n    authorities text NOT NULL,\n    -- Identifiers, separated by spaces.\n    search_organisations text NOT NULL,\n    -- Whether the last token had the claim that vouches for an address. Null before the first sign-in.\n    has_address_claim boolean,\n    last_failure varchar(500) NOT NULL,\n    last_failure_at timestamptz,\n    created_at timestamptz NOT NULL\n);\n\nCREATE TABLE directory_domains (\n    domain varchar(254) NOT NULL PRIMARY KEY,\n    directory_id uuid NOT NULL REFERENCES directories (id) ON DELETE CASCADE\n);\n\n-- The person''s identity in a directory. The subject counts only while the directory is set.\nALTER TABLE users ADD COLUMN directory_id uuid REFERENCES directories (id) ON DELETE SET NULL;\nALTER TABLE users ADD COLUMN directory_subject varchar(255) NOT NULL DEFAULT '''';\nCREATE UNIQUE INDEX users_directory ON users (directory_id, directory_subject) WHERE directory_id IS NOT NULL;\n-- False if `password_hash` is random, because a directory has replaced the password.\nALTER TABLE users ADD COLUMN has_password boolean NOT NULL DEFAULT true;\n\n-- For a sign-in at a directory: its time there, and the latest end of the session and its tokens.\nALTER TABLE sessions ADD COLUMN authenticated_at timestamptz;\nALTER TABLE sessions ADD COLUMN ends_at timestamptz;\nALTER TABLE client_sessions ADD COLUMN ends_at timestamptz;\n', '\n', char(10)), '0.4.0+701281a', 1);
INSERT INTO formats VALUES (3, replace('-- Each column has a constant default or none, so adding it rewrites no row.\n\n-- The time of the first password, once the person has changed it. Until then, `password_changed_at` is that time.\nALTER TABLE users ADD COLUMN first_password_at timestamptz;\n\n-- For the list of users. Changes of users wait while the index is built.\nCREATE INDEX users_created_at ON users (created_at, id);\n\nALTER TABLE users ADD COLUMN last_sign_in_at timestamptz;\n-- Open sessions are all that is known of earlier sign-ins.\nUPDATE users SET last_sign_in_at = (SELECT max(created_at) FROM sessions WHERE sessions.user_id = users.id)\n    WHERE id IN (SELECT user_id FROM sessions);\n\n-- The number of times that the account''s lockouts were lifted.\nALTER TABLE users ADD COLUMN unlocks integer NOT NULL DEFAULT 0;\n\n-- For the count of MFA lockouts. Changes of users wait while the index is built.\nCREATE INDEX users_codes_paused_until ON users (codes_paused_until) WHERE codes_paused_until IS NOT NULL;\n\nCREATE TABLE sign_ins (\n    id uuid NOT NULL PRIMARY KEY,\n    user_id uuid NOT NULL REFERENCES users (id) ON DELETE CASCADE,\n    attempted_at timestamptz NOT NULL,\n    attempts integer NOT NULL,\n    outcome integer NOT NULL,\n    methods text NOT NULL,\n    application_id uuid,\n    application_name text NOT NULL,\n    device_name text NOT NULL,\n    device_number integer,\n    network text NOT NULL\n);\nCREATE INDEX sign_ins_of_user ON sign_ins (user_id, attempted_at, id);\n\n-- The name as SSO last set it. Names from earlier versions have none, and so count as edited.\nALTER TABLE users ADD COLUMN directory_name text NOT NULL DEFAULT '''';\n\nALTER TABLE directories ADD COLUMN has_amr_claim boolean;\nALTER TABLE directories ADD COLUMN trial_failure text NOT NULL DEFAULT '''';\n\n-- True for the words of earlier releases, which a timer replaces.\n-- Altered tables stay locked while the index is built: about a second for a million users.\nALTER TABLE user_words ADD COLUMN is_stale boolean NOT NULL DEFAULT true;\nCREATE INDEX user_words_stale ON user_words (user_id) WHERE is_stale;\n\n-- The keys by which `usher apply` finds what it has created or adopted.\nCREATE TABLE resource_keys (\n    kind text NOT NULL,\n    key text NOT NULL,\n    resource_id uuid NOT NULL,\n    PRIMARY KEY (kind, key)\n);\nCREATE UNIQUE INDEX resource_keys_resource ON resource_keys (resource_id);\n\n-- True for an imported account whose person has not confirmed their address.\nALTER TABLE users ADD COLUMN is_email_unverified boolean NOT NULL DEFAULT false;\n-- For the count of imported password hashes.\nCREATE INDEX users_imported_hashes ON users (id) WHERE substr(password_hash, 1, 9) = ''imported:'';\n\n-- The people whom an import has handled. A row outlives its user, so that a second run does not bring them back.\nCREATE TABLE imported_people (\n    subject_hash bytea NOT NULL PRIMARY KEY,\n    source text NOT NULL,\n    user_id uuid NOT NULL,\n    email_hash bytea NOT NULL,\n    account_hash bytea NOT NULL,\n    written_at timestamptz\n);\nCREATE UNIQUE INDEX imported_people_user ON imported_people (user_id, source);\n\n-- The encrypted key of those hashes, and a row that proves the secret key.\nCREATE TABLE import_keys (\n    id uuid NOT NULL PRIMARY KEY,\n    key bytea NOT NULL\n);\n\n-- The `sub` by which the application knows the person. Empty if it is their identifier.\nALTER TABLE client_sessions ADD COLUMN former_subject text NOT NULL DEFAULT '''';\n\n-- The directory that has provisioned or adopted the account with SCIM.\nALTER TABLE users ADD COLUMN provisioned_by uuid REFERENCES directories (id) ON DELETE SET NULL;\nCREATE INDEX users_provisioned_by ON users (provisioned_by) WHERE provisioned_by IS NOT NULL;\n-- Bits: 1 for an administrator, 2 for the directory. They count only while the status is `suspended`.\nALTER TABLE users ADD COLUMN suspension_causes integer NOT NULL DEFAULT 0;\n-- The hash of the `externalId` that the SCIM user had when `provisioned_by` last deactivated them.\nALTER TABLE users ADD COLUMN leaver_external_id_hash bytea;\n\n-- At most two of a directory are valid. A few revoked ones stay, so that their use is noticed.\nCREATE TABLE scim_tokens (\n    secret_hash bytea NOT NULL PRIMARY KEY,\n    directory_id uuid NOT NULL REFERENCES directories (id) ON DELETE CASCADE,\n    created_at timestamptz NOT NULL,\n    expires_at timestamptz,\n    last_used_at timestamptz\n);\n\n-- The users as their directories have sent them. Filters compare hashes, so that any text fits into an index.\nCREATE TABLE scim_users (\n    user_id uuid NOT NULL REFERENCES users (id) ON DELETE CASCADE,\n    directory_id uuid NOT NULL REFERENCES directories (id) ON DELETE CASCADE,\n    sort_key uuid NOT NULL,\n    user_name_hash bytea NOT NULL,\n    external_id_hash bytea,\n    email_hash bytea,\n    is_active boolean NOT NULL,\n    record text NOT NULL,\n    created_at timestamptz NOT NULL,\n    updated_at timestamptz NOT NULL,\n    PRIMARY KEY (user_id, directory_id)\n);\nCREATE UNIQUE INDEX scim_users_user_name ON scim_users (user_name_hash, directory_id);\nCREATE INDEX scim_users_external_id ON scim_users (external_id_hash, directory_id, sort_key);\nCREATE INDEX scim_users_email ON scim_users (email_hash, directory_id, sort_key);\nCREATE INDEX scim_users_of_directory ON scim_users (directory_id, sort_key);\n\n-- The last successful and the last failed SCIM requests of each directory.\nCREATE TABLE scim_requests (\n    id uuid NOT NULL PRIMARY KEY,\n    directory_id uuid NOT NULL REFERENCES directories (id) ON DELETE CASCADE,\n    is_failure boolean NOT NULL,\n    requested_at timestamptz NOT NULL,\n    method text NOT NULL,\n    endpoint text NOT NULL,\n    resource_id uuid,\n    status integer NOT NULL,\n    detail text NOT NULL,\n    conflict_id uuid\n);\nCREATE INDEX scim_requests_of_directory ON scim_requests (directory_id, is_failure, id);\n', '\n', char(10)), '0.4.0+701281a', 3);
INSERT INTO formats VALUES (4, replace('-- The runs of `usher after-restore`.\nCREATE TABLE restores (\n    id uuid PRIMARY KEY,\n    created_at timestamptz NOT NULL\n);\n\n-- What a copy needs if an event is late or lost. Each column has a constant default or none, so no row is rewritten.\nALTER TABLE users ADD COLUMN deactivated_at timestamptz;\nALTER TABLE users ADD COLUMN suspended_at timestamptz;\nALTER TABLE users ADD COLUMN given_up_email text;\nALTER TABLE former_users ADD COLUMN is_erased boolean NOT NULL DEFAULT false;\nALTER TABLE former_users ADD COLUMN replaced_by uuid;\n\n-- A draft has no rows in `directory_domains`, so no release sends anybody to it.\nALTER TABLE directories ADD COLUMN draft_domains text NOT NULL DEFAULT '''';\nALTER TABLE directories ADD COLUMN has_passed_trial boolean NOT NULL DEFAULT false;\nALTER TABLE scim_requests ADD COLUMN resource_name text NOT NULL DEFAULT '''';\n\n-- For thousands of directories. Earlier releases have at most 100, so these indexes are built at once.\nALTER TABLE directories ADD COLUMN twins_searched_at timestamptz;\nCREATE INDEX directories_searchable ON directories (id) WHERE search_organisations <> '''';\nCREATE INDEX directory_domains_of_directory ON directory_domains (directory_id, domain);\nCREATE INDEX scim_tokens_of_directory ON scim_tokens (directory_id);\n\n-- The words of their names and domains, to search by.\nALTER TABLE directories ADD COLUMN indexed_version integer NOT NULL DEFAULT 0;\nCREATE TABLE directory_words (\n    word bytea NOT NULL,\n    directory_id uuid NOT NULL REFERENCES directories (id) ON DELETE CASCADE,\n    is_stale boolean NOT NULL,\n    PRIMARY KEY (word, directory_id)\n);\nCREATE INDEX directory_words_of_directory ON directory_words (directory_id);\n\n-- Finds a leaver who returns. Building it reads the table of users once.\nCREATE INDEX users_leavers ON users (leaver_external_id_hash) WHERE leaver_external_id_hash IS NOT NULL;\n\n-- The people of directories who may or may not own an account.\nCREATE TABLE directory_conflicts (\n    id uuid NOT NULL PRIMARY KEY,\n    directory_id uuid NOT NULL REFERENCES directories (id) ON DELETE CASCADE,\n    account_id uuid NOT NULL REFERENCES users (id) ON DELETE CASCADE,\n    claimant_hash bytea NOT NULL,\n    kind integer NOT NULL,\n    is_sso boolean NOT NULL,\n    claimant_name text NOT NULL,\n    claimant_email text NOT NULL,\n    claimant_id text NOT NULL,\n    is_claimant_active boolean NOT NULL,\n    account_email text NOT NULL,\n    own_account_id uuid REFERENCES users (id) ON DELETE CASCADE,\n    is_same_person boolean,\n    attempted_at timestamptz NOT NULL\n);\nCREATE UNIQUE INDEX directory_conflicts_claimant ON directory_conflicts (directory_id, claimant_hash, account_id);\nCREATE INDEX directory_conflicts_of_directory ON directory_conflicts (directory_id, id);\nCREATE INDEX directory_conflicts_account ON directory_conflicts (account_id);\nCREATE INDEX directory_conflicts_own_account ON directory_conflicts (own_account_id);\nCREATE INDEX directory_conflicts_email ON directory_conflicts (claimant_email);\n\nALTER TABLE scim_users ADD COLUMN replaces_soft_deleted boolean NOT NULL DEFAULT false;\n\n-- The list of suspended users. Writes to the table wait while it is read once.\nCREATE INDEX users_suspended ON users (created_at, id) WHERE status = ''suspended'';\n\n-- The workload that signs in without the secret. The defaults are constant, so no row is rewritten.\nALTER TABLE service_accounts ADD COLUMN workload_issuer text NOT NULL DEFAULT '''';\nALTER TABLE service_accounts ADD COLUMN workload_subject text NOT NULL DEFAULT '''';\n\n-- The settings that a file of `usher apply` keeps with a key. No row is rewritten.\nALTER TABLE resource_keys ADD COLUMN secret_version integer NOT NULL DEFAULT 0;\nALTER TABLE resource_keys ADD COLUMN is_protected boolean NOT NULL DEFAULT false;\n\n-- For the deletion of a root. Writes to each table wait while it is read once: about a second for a million rows.\nCREATE INDEX service_accounts_organisation ON service_accounts (organisation_id);\nCREATE INDEX client_sessions_organisation ON client_sessions (organisation_id) WHERE organisation_id IS NOT NULL;\nCREATE INDEX challenges_organisation ON challenges (organisation_id) WHERE organisation_id IS NOT NULL;\nCREATE INDEX sign_ins_application ON sign_ins (application_id) WHERE application_id IS NOT NULL;\nCREATE INDEX users_signed_up_with ON users (signed_up_with) WHERE signed_up_with IS NOT NULL;\n\n-- The queue of erasures. By the default, every account that an earlier release removes is looked at.\n-- Writes to each table wait while it is read once: about a second for a million rows.\nALTER TABLE former_users ADD COLUMN erased_at timestamptz;\nALTER TABLE former_users ADD COLUMN clear_at timestamptz DEFAULT ''1970-01-01T00:00:00+00:00'';\nCREATE INDEX former_users_due ON former_users (clear_at) WHERE clear_at IS NOT NULL;\nCREATE INDEX former_users_replaced_by ON former_users (replaced_by) WHERE replaced_by IS NOT NULL;\nCREATE INDEX challenges_address ON challenges (address) WHERE user_id IS NULL;\nCREATE INDEX device_logins_session ON device_logins (session_id);\n\n-- The addresses that accounts have given up. A row outlives its user until the erasure is complete.\nCREATE TABLE former_addresses (\n    user_id uuid NOT NULL,\n    held_until timestamptz NOT NULL,\n    email text NOT NULL,\n    PRIMARY KEY (user_id, held_until, email)\n);\nCREATE INDEX former_addresses_email ON former_addresses (email, held_until);\n\n-- Keeps the client IDs of applications and the names of service accounts apart.\nCREATE TABLE client_ids (\n    id uuid PRIMARY KEY,\n    is_reserved boolean NOT NULL\n);\n\n-- Only new tables, so this file locks nothing that is in use.\n\n-- Recent events that Usher''s own consumers depend on. Each gets its number and nonce after its commit.\nCREATE TABLE event_log (\n    id uuid NOT NULL PRIMARY KEY,\n    number bigint UNIQUE,\n    nonce bigint,\n    routing_key text NOT NULL,\n    subject uuid NOT NULL,\n    payload bytea NOT NULL,\n    traceparent text,\n    created_at timestamptz NOT NULL\n);\nCREATE INDEX event_log_unnumbered ON event_log (id) WHERE number IS NULL;\n\n-- One row: the last event that was numbered, and the last that was pruned.\nCREATE TABLE event_log_bounds (\n    id integer NOT NULL PRIMARY KEY,\n    last_number bigint NOT NULL,\n    pruned_number bigint NOT NULL,\n    pruned_nonce bigint NOT NULL\n);\nINSERT INTO event_log_bounds VALUES (1, 0, 0, 0);\n\n-- Events that the broker has confirmed, until their consumer is done with them.\nCREATE TABLE sent_events (\n    id uuid NOT NULL PRIMARY KEY,\n    queue text NOT NULL,\n    routing_key text NOT NULL,\n    subject uuid NOT NULL,\n    payload bytea NOT NULL,\n    created_at timestamptz NOT NULL,\n    due_at timestamptz NOT NULL,\n    overdue_at timestamptz NOT NULL\n);\nCREATE INDEX sent_events_overdue ON sent_events (queue, overdue_at);\n\n-- How far this service has read the logs of the others.\nCREATE TABLE event_cursors (\n    source text NOT NULL PRIMARY KEY,\n    number bigint NOT NULL,\n    nonce bigint NOT NULL,\n    epoch bigint NOT NULL,\n    gaps bigint NOT NULL\n);\n\n-- Events that a cursor has passed before their consumer had handled them.\nCREATE TABLE missed_events (\n    consumer text NOT NULL,\n    event_id uuid NOT NULL,\n    source text NOT NULL,\n    event bytea NOT NULL,\n    created_at timestamptz NOT NULL,\n    is_urgent boolean NOT NULL,\n    available_at timestamptz NOT NULL,\n    attempts integer NOT NULL,\n    PRIMARY KEY (consumer, event_id)\n);\nCREATE INDEX missed_events_oldest ON missed_events (consumer, created_at);\nCREATE INDEX missed_events_due ON missed_events (consumer, is_urgent DESC, available_at);\n\n-- One row: the schedule of the comparison with another service''s originals.\nCREATE TABLE full_sync (\n    id integer NOT NULL PRIMARY KEY,\n    due_at timestamptz,\n    gaps bigint NOT NULL,\n    has_older_process boolean NOT NULL,\n    run bigint NOT NULL,\n    restore_run bigint NOT NULL,\n    after_id uuid\n);\nINSERT INTO full_sync VALUES (1, NULL, 0, false, 0, -1, NULL);\n\n-- At most one row: the broker that has last accepted a login.\nCREATE TABLE known_broker (\n    id integer NOT NULL PRIMARY KEY,\n    fingerprint bytea NOT NULL\n);\n', '\n', char(10)), '0.4.0+701281a', 1);
INSERT INTO sign_ins VALUES (X'01A2CAE5FD80ADE1785D836F01456645', X'01A0CD1D20F27134973821F99A930122', '2026-12-31T07:13:59.718041+00:00', 1, 1, 'password', NULL, '', '', NULL, '127.0.0.1');
INSERT INTO sign_ins VALUES (X'01A2D00C5980ADE1785D836F01456645', X'01A0CD1D20F27134973821F99A930122', '2027-01-01T07:14:02.179841+00:00', 1, 1, 'password', NULL, '', '', NULL, '127.0.0.1');
INSERT INTO sign_ins VALUES (X'01A2D00C59808A4F57F836A13B0576FE', X'8FBFC04F01974528842552C854D69918', '2027-01-01T07:14:03.202802+00:00', 2, 1, 'password', NULL, '', '', NULL, '127.0.0.1');
INSERT INTO sign_ins VALUES (X'01A2D00C5980FA6D36360F651DDFE1DD', X'A1533E00378440A29BBD7D09A30CB5EB', '2027-01-01T07:14:06.823340+00:00', 4, 1, 'password', NULL, '', '', NULL, '127.0.0.1');
INSERT INTO sign_ins VALUES (X'01A2D00C59802E313627B367B6E9862C', X'A1533E00378440A29BBD7D09A30CB5EB', '2027-01-01T07:14:04.560854+00:00', 1, 1, 'password', X'01A2D0193ABE73F7A4418E92DD2F40D4', 'Payroll', '', NULL, '');
INSERT INTO sign_ins VALUES (X'01A2D00C5980C41A24E6ED6809B1C199', X'A1533E00378440A29BBD7D09A30CB5EB', '2027-01-01T07:14:05.964064+00:00', 1, 2, 'password', NULL, '', '', NULL, '127.0.0.1');
INSERT INTO sign_ins VALUES (X'01A2D00C5980462F670DA1D68EBA3BED', X'4DDB2E7B12B94BF38BBA3080957B55C5', '2027-01-01T07:14:08.134888+00:00', 2, 1, 'password', NULL, '', '', NULL, '127.0.0.1');
INSERT INTO sign_ins VALUES (X'01A2D00C598077D81AF8B0015AD3A9F2', X'5D86C7CF372043F2BD6BD35F7381379F', '2027-01-01T07:14:09.516121+00:00', 1, 1, 'directory', NULL, '', '', NULL, '127.0.0.1');
INSERT INTO sign_ins VALUES (X'01A2D00C598001D7B699C6AD839BF44B', X'594812E1A4A64B758DB01548EF2103B5', '2027-01-01T07:14:14.044350+00:00', 2, 1, 'password', NULL, '', '', NULL, '127.0.0.1');
INSERT INTO resource_keys VALUES ('directory', 'staff', X'01A2D0194E7C76A483DFE1B10659DC3F', 0, 0);
INSERT INTO resource_keys VALUES ('service_account', 'billing', X'01A2D01955487192B7EE99C6A8E47473', 0, 0);
INSERT INTO imported_people VALUES (X'251A15D2B3B1DC278D5FD22C3C6B7BD2FC7B2E0898760ADCC8C0E5C1FB63D6B9', 'old', X'92082F33E7804E3B99547D4C35340EFF', X'0DCFA0FE77996930497BDBA8C958C2D16B47DFD6FDFA1114E50F7E3129A7CFFD', X'B49A83D2369694C11B252C926298EB99078203606DE95376DC472DA048E3472A', '2027-01-01T07:14:11.427848+00:00');
INSERT INTO imported_people VALUES (X'B782164B0B7A545DCB7355A363817F98B0358355BFF731B642CE995F6A3D3023', 'old', X'B13F3D4609A54663AFBFD2FDC0C33BB6', X'BF33731CFBB1C2D0A32ABE99540C0FA92CD8153D966032738F80E5AC79DA86B7', X'E0E9F0AD5A1F8E509097EA28AB1DB6CD25D7731E8D2AE2C3D63CBE72F4FD684B', '2027-01-01T07:14:11.427848+00:00');
INSERT INTO import_keys VALUES (X'00000000000000000000000000000001', X'CF9ED5B2D57EDFD93FCCBCA463C26F9E2B68777EDA1AB1E1FEF9B584FB19A0A8F7EAFE9F41B3EFC09BE3E017F0EE95F865B7B348A956020F2499CA96');
INSERT INTO import_keys VALUES (X'00000000000000000000000000000002', X'3ACFAC45C387B0FD1AB92F8363AFDD0408743EEEC179B9D4FC19D4F5CAD57FF47B1FAE6C10BE617BE5F9347C7782273EAE2080C490E41A572AEDFE3A');
INSERT INTO scim_tokens VALUES (X'836CBE491B9970D0E427B0C04CAAB8033BC0AA4F8FEDCD45991F42A37010D2B8', X'01A2D0194E7C76A483DFE1B10659DC3F', '2027-01-01T07:14:12.283991+00:00', NULL, '2027-01-01T07:14:12.362313+00:00');
INSERT INTO scim_users VALUES (X'36A5D95275F24626A90C16153DBF18CE', X'01A2D0194E7C76A483DFE1B10659DC3F', X'01A2D0195AF8703F94DC3D0CF6E293EA', X'553570FC82E971F4A8BDAFFDA3BEC5B62CFBE8852F0B231B17DFEE0A9904A7B7', NULL, NULL, 1, '{"user_name":"olga@staff.example","external_id":null,"active":true,"is_active_unassigned":false,"display_name":"Olga Taussky","name":{},"emails":[],"phone_numbers":[],"preferred_language":null,"locale":null,"timezone":null}', '2027-01-01T07:14:12.344253+00:00', '2027-01-01T07:14:12.344253+00:00', 0);
INSERT INTO scim_users VALUES (X'2E7D41C6837440D69A154B9831D76D2E', X'01A2D0194E7C76A483DFE1B10659DC3F', X'01A2D0195B44714CB9CDAE47D9691827', X'FF1A4A986D131902A9B86852F4620D75A5403CD4DFD9940FEF9F4C325A873310', NULL, NULL, 0, '{"user_name":"paul@staff.example","external_id":null,"active":false,"is_active_unassigned":false,"display_name":"Paul Baran","name":{},"emails":[],"phone_numbers":[],"preferred_language":null,"locale":null,"timezone":null}', '2027-01-01T07:14:12.420352+00:00', '2027-01-01T07:14:12.514128+00:00', 0);
INSERT INTO scim_requests VALUES (X'01A2D0195B0A7413886335C9A85E6274', X'01A2D0194E7C76A483DFE1B10659DC3F', 0, '2027-01-01T07:14:12.362313+00:00', 'POST', 'Users', X'36A5D95275F24626A90C16153DBF18CE', 201, '', NULL, '');
INSERT INTO scim_requests VALUES (X'01A2D0195B557032A09306F0EE89C081', X'01A2D0194E7C76A483DFE1B10659DC3F', 0, '2027-01-01T07:14:12.437469+00:00', 'POST', 'Users', X'2E7D41C6837440D69A154B9831D76D2E', 201, '', NULL, '');
INSERT INTO scim_requests VALUES (X'01A2D0195BA775A4BE11DC845CBA0138', X'01A2D0194E7C76A483DFE1B10659DC3F', 0, '2027-01-01T07:14:12.519696+00:00', 'PATCH', 'Users', X'2E7D41C6837440D69A154B9831D76D2E', 200, 'The account was deactivated.', NULL, '');
INSERT INTO scim_requests VALUES (X'01A2D0195C1F7797AE80BE51B1E5C888', X'01A2D0194E7C76A483DFE1B10659DC3F', 0, '2027-01-01T07:14:12.639352+00:00', 'POST', 'Groups', X'01A2D0195BDA76E69C33C5846370F582', 201, '', NULL, '');
INSERT INTO scim_requests VALUES (X'01A2D01964387034B2C10D76EA2FE9EF', X'01A2D0194E7C76A483DFE1B10659DC3F', 0, '2027-01-01T07:14:14.711991+00:00', 'POST', 'Users', X'ABF9064302C74AB7A7638D811FBD6331', 201, '', NULL, '');
INSERT INTO scim_requests VALUES (X'01A2D019649C7108BAF2D15F9AAAD255', X'01A2D0194E7C76A483DFE1B10659DC3F', 0, '2027-01-01T07:14:14.812306+00:00', 'DELETE', 'Users', X'ABF9064302C74AB7A7638D811FBD6331', 204, 'The account is deactivated, and has no password.', NULL, '');
INSERT INTO scim_requests VALUES (X'01A2D01964CA755A86B9B62D044709F3', X'01A2D0194E7C76A483DFE1B10659DC3F', 1, '2027-01-01T07:14:14.858444+00:00', 'POST', 'Users', NULL, 409, 'An account in Usher may belong to this user, or to somebody else. The platform owner can resolve the conflict on the directory''s page in Usher.', X'ABF9064302C74AB7A7638D811FBD6331', 'xena@staff.example');
INSERT INTO restores VALUES (X'01A2D0192D767143B90C5A6C0DA45A89', '2027-01-01T07:14:00.694942+00:00');
INSERT INTO directory_words VALUES (X'676C6F626578', X'01A2D01964F171C681291FF93C8A1E6B', 0);
INSERT INTO directory_words VALUES (X'7374616666', X'01A2D01964F171C681291FF93C8A1E6B', 0);
INSERT INTO directory_words VALUES (X'6578616D706C65', X'01A2D01964F171C681291FF93C8A1E6B', 0);
INSERT INTO directory_words VALUES (X'656E747261', X'01A2D0194E7C76A483DFE1B10659DC3F', 0);
INSERT INTO directory_words VALUES (X'7374616666', X'01A2D0194E7C76A483DFE1B10659DC3F', 0);
INSERT INTO directory_words VALUES (X'6578616D706C65', X'01A2D0194E7C76A483DFE1B10659DC3F', 0);
INSERT INTO directory_conflicts VALUES (X'01A2D01964BE7120B6C09210F8431F51', X'01A2D0194E7C76A483DFE1B10659DC3F', X'ABF9064302C74AB7A7638D811FBD6331', X'6250D82A97B3807E915E0D4A56FDB30CE1B2E6F1CA8C9EAD36F2529D16707E38', 1, 0, 'xena@staff.example', 'xena@staff.example', '5b0e4c1a-7d52-4f0b-9a63-2c8e1f6d7a02', 1, 'xena@staff.example', NULL, NULL, '2027-01-01T07:14:14.846848+00:00');
INSERT INTO client_ids VALUES (X'1059D4F85E3687D6A1DADBDB90C15833', 1);
INSERT INTO client_ids VALUES (X'CFAC2F7F99438B8F8098326A6811AB55', 0);
INSERT INTO client_ids VALUES (X'E7D1BCA368538FB6A72532FD033C2FDC', 0);
INSERT INTO client_ids VALUES (X'7A53C934D33D8D68AB8CF4DB64A14612', 0);
INSERT INTO event_log VALUES (X'01A2D0194BEF7431B17217581ACD5E9F', 2, -3787589059400295407, 'identity.user.changed.v1', X'4DDB2E7B12B94BF38BBA3080957B55C5', X'0A2434646462326537622D313262392D346266332D386262612D33303830393537623535633510013207666163746F7273', '00-00c6876820c5a04d1a88e5fa45cc0152-1210855622e554b4-01', '2027-01-01T07:14:08.495226+00:00');
INSERT INTO event_log VALUES (X'01A2D0194CF4777E889DF6A8A3133CDE', 3, 4891481203082273706, 'identity.user.changed.v1', X'4DDB2E7B12B94BF38BBA3080957B55C5', X'0A2434646462326537622D313262392D346266332D386262612D33303830393537623535633510013207666163746F7273', '00-e97d09a046bb7359f8947005d31b96a6-2763bef264f3f4fb-01', '2027-01-01T07:14:08.756806+00:00');
INSERT INTO event_log VALUES (X'01A2D0194E957545A3244E75575572A7', 4, 1351590749166093963, 'identity.directory.changed.v1', X'01A2D0194E7C76A483DFE1B10659DC3F', X'0A2430316132643031392D346537632D373661342D383364662D65316231303635396463336610011A0D73746166662E6578616D706C65222430316130636431642D323066322D373133342D393733382D3231663939613933303132323205456E747261', '00-8155b54be64bf6210190ff8304abcdb8-0ac318bf8d331089-01', '2027-01-01T07:14:09.173535+00:00');
INSERT INTO event_log VALUES (X'01A2D0194FE772C785BFB57F7A547D32', 5, 754214236860864908, 'identity.user.changed.v1', X'5D86C7CF372043F2BD6BD35F7381379F', X'0A2435643836633763662D333732302D343366322D626436622D6433356637333831333739661001320C6469726563746F72795F6964', '00-f2df752b18780628690f7839b7ebcd92-3edc4c9c526a570c-01', '2027-01-01T07:14:09.511480+00:00');
INSERT INTO event_log VALUES (X'01A2D019532C7785A0892FEFFE4D1A3B', 6, 1852754368583472823, 'identity.directory.changed.v1', X'01A2D0194E7C76A483DFE1B10659DC3F', X'0A2430316132643031392D346537632D373661342D383364662D65316231303635396463336610021A0D73746166662E6578616D706C65222430316130636431642D323066322D373133342D393733382D3231663939613933303132322A0C7265736F757263655F6B65793205456E747261', '00-f3af02e618db40788cbc09775fccfbbd-2fbb25c09866bf66-01', '2027-01-01T07:14:10.348430+00:00');
INSERT INTO event_log VALUES (X'01A2D019554D751BB6D024D64FB4C96E', 7, 486318275477818383, 'identity.service_account.changed.v1', X'01A2D01955487192B7EE99C6A8E47473', X'0A2430316132643031392D353534382D373139322D623765652D39396336613865343734373310011A2430316130636431642D323066322D373133342D393733382D323166393961393330313232', '00-80d3262c62ee05c037958e2a9319f55b-e5b47826c4046212-01', '2027-01-01T07:14:10.893881+00:00');
INSERT INTO event_log VALUES (X'01A2D0195ACA70F283CCC7913D140B09', 8, -1516879225520743398, 'identity.directory.changed.v1', X'01A2D0194E7C76A483DFE1B10659DC3F', X'0A2430316132643031392D346537632D373661342D383364662D65316231303635396463336610031A0D73746166662E6578616D706C65222430316130636431642D323066322D373133342D393733382D3231663939613933303132322A0A7363696D5F746F6B656E3205456E747261', '00-821ed5adc1d6d2118645b1232be470ac-73dab6bb67fb0c33-01', '2027-01-01T07:14:12.298253+00:00');
INSERT INTO event_log VALUES (X'01A2D0195B037001B26FADFE762A1BE8', 9, -5142827092441660910, 'identity.user.changed.v1', X'36A5D95275F24626A90C16153DBF18CE', X'0A2433366135643935322D373566322D343632362D613930632D31363135336462663138636510011A2430316132643031392D346537632D373661342D383364662D6531623130363539646333662001321170726F766973696F6E65645F62795F6964', '00-07dcd589af5f3f01cbeb8960b646cc21-62ce01a60026eff4-01', '2027-01-01T07:14:12.355614+00:00');
INSERT INTO event_log VALUES (X'01A2D0195B4E707E9271159BF7531DBB', 10, 5464246055931319851, 'identity.user.changed.v1', X'2E7D41C6837440D69A154B9831D76D2E', X'0A2432653764343163362D383337342D343064362D396131352D34623938333164373664326510011A2430316132643031392D346537632D373661342D383364662D6531623130363539646333662001321170726F766973696F6E65645F62795F6964', '00-b1bcf430fcb90990f9ff57e4893ff3f9-8cefa00790cb7ac8-01', '2027-01-01T07:14:12.430401+00:00');
INSERT INTO event_log VALUES (X'01A2D0195B9F75D8B881E8FDF19819F3', 11, 8275720306769091051, 'identity.user.changed.v1', X'2E7D41C6837440D69A154B9831D76D2E', X'0A2432653764343163362D383337342D343064362D396131352D34623938333164373664326510031A2430316132643031392D346537632D373661342D383364662D6531623130363539646333662001', '00-d595155eb4bf83eef6e3b5f5989db68c-22c38f4f7dc26505-01', '2027-01-01T07:14:12.511689+00:00');
INSERT INTO event_log VALUES (X'01A2D01964327414B0040D3E365BAE28', 12, 8608351995873324725, 'identity.user.changed.v1', X'ABF9064302C74AB7A7638D811FBD6331', X'0A2461626639303634332D303263372D346162372D613736332D38643831316662643633333110011A2430316132643031392D346537632D373661342D383364662D6531623130363539646333662001321170726F766973696F6E65645F62795F6964', '00-eafd71a6ed946802fecd554252c03a64-387d96b25e10aea5-01', '2027-01-01T07:14:14.706409+00:00');
INSERT INTO event_log VALUES (X'01A2D019647674C0B0C5466ECE5FABA0', 13, 2209240073476998504, 'identity.user.changed.v1', X'ABF9064302C74AB7A7638D811FBD6331', X'0A2461626639303634332D303263372D346162372D613736332D38643831316662643633333110031A2430316132643031392D346537632D373661342D383364662D6531623130363539646333662001', '00-039782e7442f52a2f4c8c2fc77fafb3b-1e19f2d9fc9bd5e2-01', '2027-01-01T07:14:14.774560+00:00');
INSERT INTO event_log VALUES (X'01A2D0196518770082B12610A5EC06FB', 14, -4894695128188026244, 'identity.service_account.changed.v1', X'01A2D019651473D39FD0E1F207A4160C', X'0A2430316132643031392D363531342D373364332D396664302D65316632303761343136306310011A2430316130636431642D323066322D373133342D393733382D3231663939613933303132322A117065726D697373696F6E732E636865636B3A0A6B756265726E65746573422273797374656D3A736572766963656163636F756E743A73686F703A62696C6C696E67', '00-879efdca696f0f995fe655785861ab4b-420c5d0b93773fe3-01', '2027-01-01T07:14:14.936947+00:00');
INSERT INTO event_log VALUES (X'01A2D019666A738E8F7B3C6D21E2D59F', 15, 756424542167326853, 'identity.service_account.changed.v1', X'01A2D019666273EF99351231A9D45F33', X'0A2430316132643031392D363636322D373365662D393933352D31323331613964343566333310011A2430316130636431642D323066322D373133342D393733382D3231663939613933303132322A0F64656C697665726965732E726561642A116F7065726174696F6E732E6D616E6167652A0E74656D706C617465732E72656164', '00-d7cc8b73492ee9b7b2ac870d780bd830-6a9b8a3b7c854576-01', '2027-01-01T07:14:15.274859+00:00');
INSERT INTO event_log_bounds VALUES (1, 15, 1, 4486531347766239951);
INSERT INTO event_cursors VALUES ('organisation', 4, 7253531416108431666, 0, 0);
INSERT INTO full_sync VALUES (1, '2027-01-08T07:14:18.886370+00:00', 0, 0, 5, -1, NULL);
