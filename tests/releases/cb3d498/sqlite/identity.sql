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
, planned_at timestamptz);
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
    expiry_mailed_at timestamptz, former_email varchar(254) NOT NULL DEFAULT '', dispute_ends_at timestamptz, time_zone varchar(64) NOT NULL DEFAULT '', signed_up_with uuid, signed_up_at timestamptz, confirmed_phone varchar(16) NOT NULL DEFAULT '', first_factor_at timestamptz, wrong_codes integer NOT NULL DEFAULT 0, codes_paused_until timestamptz, reset_requester_id uuid, reset_requested_at timestamptz, reset_due_at timestamptz, directory_id uuid REFERENCES directories (id) ON DELETE SET NULL, directory_subject varchar(255) NOT NULL DEFAULT '', has_password boolean NOT NULL DEFAULT true, first_password_at timestamptz, last_sign_in_at timestamptz, unlocks integer NOT NULL DEFAULT 0, directory_name text NOT NULL DEFAULT '', is_email_unverified boolean NOT NULL DEFAULT false, provisioned_by uuid REFERENCES directories (id) ON DELETE SET NULL, suspension_causes integer NOT NULL DEFAULT 0, leaver_external_id_hash bytea, deactivated_at timestamptz, suspended_at timestamptz, given_up_email text, given_name text NOT NULL DEFAULT '', family_name text NOT NULL DEFAULT '', name_version bigint NOT NULL DEFAULT 0, passwordless_since timestamptz, password_version bigint NOT NULL DEFAULT 0,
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
, replacement varchar(254) NOT NULL DEFAULT '', state text NOT NULL DEFAULT '', session_id uuid, given_name text NOT NULL DEFAULT '', family_name text NOT NULL DEFAULT '');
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
, workload_issuer text NOT NULL DEFAULT '', workload_subject text NOT NULL DEFAULT '', label text NOT NULL DEFAULT '', creator_id uuid, last_used_at timestamptz);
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
, id_token_claims varchar(200) NOT NULL DEFAULT '', access_lost_at timestamptz, methods varchar(100) NOT NULL DEFAULT 'password', ends_at timestamptz, former_subject text NOT NULL DEFAULT '', has_manage_consent boolean NOT NULL DEFAULT false, api_id uuid, refresh_history text NOT NULL DEFAULT '');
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
, has_amr_claim boolean, trial_failure text NOT NULL DEFAULT '', draft_domains text NOT NULL DEFAULT '', has_passed_trial boolean NOT NULL DEFAULT false, twins_searched_at timestamptz, indexed_version integer NOT NULL DEFAULT 0, client_secret_expires_on text NOT NULL DEFAULT '', is_secret_refused boolean NOT NULL DEFAULT false, sign_out_after_id uuid);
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
    attempts integer NOT NULL, last_error text NOT NULL DEFAULT '',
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
CREATE TABLE used_applications (
    id uuid NOT NULL PRIMARY KEY
);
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
CREATE TABLE linked_identities (
    id uuid NOT NULL PRIMARY KEY,
    user_id uuid NOT NULL REFERENCES users (id) ON DELETE CASCADE,
    provider_id uuid NOT NULL REFERENCES social_providers (id) ON DELETE CASCADE,
    issuer text NOT NULL,
    subject text NOT NULL,
    email text NOT NULL,
    created_at timestamptz NOT NULL
);
CREATE TABLE unlink_notices (
    id uuid NOT NULL PRIMARY KEY,
    user_id uuid NOT NULL,
    provider_name text NOT NULL,
    created_at timestamptz NOT NULL
);
CREATE TRIGGER clear_outdated_name_parts AFTER UPDATE OF display_name ON users FOR EACH ROW
WHEN NEW.display_name <> OLD.display_name AND NEW.name_version = OLD.name_version
BEGIN
    UPDATE users SET given_name = '', family_name = '', name_version = 0 WHERE id = NEW.id;
END;
CREATE TRIGGER end_outdated_sign_in_methods AFTER UPDATE OF password_changed_at, suspension_causes ON users FOR EACH ROW
WHEN (NEW.password_changed_at <> OLD.password_changed_at AND NEW.password_version = OLD.password_version)
    OR ((OLD.suspension_causes & 2) > (NEW.suspension_causes & 2)
        AND NEW.provisioned_by = OLD.provisioned_by AND NEW.directory_id IS NOT NEW.provisioned_by)
BEGIN
    DELETE FROM linked_identities WHERE user_id = NEW.id;
    UPDATE users SET passwordless_since = NULL WHERE id = NEW.id AND NOT has_password;
END;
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
CREATE INDEX users_name_parts_due ON users (id) WHERE name_version = 0 AND provisioned_by IS NOT NULL;
CREATE INDEX directories_secret_expiry ON directories (client_secret_expires_on) WHERE client_secret_expires_on <> '';
CREATE INDEX directories_secret_refused ON directories (id) WHERE is_secret_refused;
CREATE INDEX directories_signing_out ON directories (sign_out_after_id) WHERE sign_out_after_id IS NOT NULL;
CREATE INDEX users_of_directory ON users (directory_id, id) WHERE directory_id IS NOT NULL;
CREATE UNIQUE INDEX linked_identities_subject ON linked_identities (provider_id, issuer, subject);
CREATE UNIQUE INDEX linked_identities_user ON linked_identities (user_id, provider_id);
INSERT INTO inbox VALUES ('identity.access', X'01A2D664CBD0769D9A5992FD3353892F', '2027-01-02T12:34:19.759934+00:00');
INSERT INTO inbox VALUES ('identity.access', X'01A2DB8B355A7755B2ACD0509C35700F', '2027-01-03T12:34:23.226016+00:00');
INSERT INTO inbox VALUES ('identity.access', X'01A2DB8B494571D081765C3DA6850C8A', '2027-01-03T12:34:28.311092+00:00');
INSERT INTO inbox VALUES ('identity.access', X'01A2DB8B4F0573478675983F37A92292', '2027-01-03T12:34:29.801243+00:00');
INSERT INTO inbox VALUES ('identity.access', X'01A2DB8B518E71F1A8A9D5A4BEB1C93B', '2027-01-03T12:34:30.444272+00:00');
INSERT INTO inbox VALUES ('identity.access', X'01A2DB8B582870D096586A6EB9671963', '2027-01-03T12:34:32.130344+00:00');
INSERT INTO users VALUES (X'01A0D88F298F754FBAF83AAABD4BFDB3', 'owner@example.com', '', 'Platform owner', 'active', '$argon2id$v=19$m=19456,t=2,p=1$u6VsOPXissWk8wLElA0e7A$6pw5XpFZMSMW256ZdhFj3IK0lBNSNhBFB3rDzDdxPlI', '2026-09-25T12:34:16.079258+00:00', 0, '', '', 1, '2026-09-25T12:34:16.079258+00:00', '2026-09-25T12:34:16.079258+00:00', '2026-09-25T12:34:16.079258+00:00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', 1, NULL, '2027-01-03T12:34:21.262927+00:00', 0, '', 0, NULL, 0, NULL, NULL, NULL, NULL, '', '', 0, NULL, 0);
INSERT INTO users VALUES (X'9722F38DD42F4DDDA96A6FB7BEE1EF54', 'vera@example.com', '', 'Ada Lovelace', 'active', '$argon2id$v=19$m=19456,t=2,p=1$Trh7bf7USEqmbLYFrdy4kg$zXmtrfwYYFJ43KBhs4aBWNZRijN1WKQyyeuTCp1uLno', '2026-09-25T12:34:17.226463+00:00', 0, 'en', '', 0, '2026-09-25T12:34:16.970882+00:00', '2026-09-25T12:34:17.226463+00:00', '2026-09-25T12:34:16.970882+00:00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', 1, NULL, '2026-09-25T12:34:17.416427+00:00', 0, '', 0, NULL, 0, NULL, NULL, NULL, NULL, '', '', 1, NULL, 1);
INSERT INTO users VALUES (X'06BA0DC7781F4FA88884483C61644C82', 'wim@example.com', '', '', 'invited', NULL, NULL, 0, '', '', 0, '2027-01-02T12:34:19.751719+00:00', '2027-01-02T12:34:19.751719+00:00', '2027-01-02T12:34:19.751719+00:00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', 1, NULL, NULL, 0, '', 0, NULL, 0, NULL, NULL, NULL, NULL, '', '', 0, NULL, 0);
INSERT INTO users VALUES (X'DF99B9D2CA4B4942BCE228FD110DDE97', 'dean@example.com', '', 'Ada Lovelace', 'active', '$argon2id$v=19$m=19456,t=2,p=1$P0Perihk5saI5BD6Io+G8Q$mCxIux7SDovPaRauf68cPwTdFXla/9m9v7noKw6ZQqw', '2027-01-03T12:34:21.701677+00:00', 0, 'en', '', 0, '2027-01-03T12:34:21.428161+00:00', '2027-01-03T12:34:21.701677+00:00', '2027-01-03T12:34:21.428161+00:00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', 1, NULL, '2027-01-03T12:34:22.132466+00:00', 0, '', 0, NULL, 0, NULL, NULL, NULL, NULL, '', '', 1, NULL, 1);
INSERT INTO users VALUES (X'B5BF169938A7493F873998B50EC512AD', 'ada@example.com', '', 'Ada Lovelace', 'active', '$argon2id$v=19$m=19456,t=2,p=1$f2I3Mq6Ed6mai9lcRNKe9Q$2jj0FG1QDRBtQkdquDS3Erj6uBYyq834YXCSp7ynr+Q', '2027-01-03T12:34:22.361187+00:00', 0, 'en', '', 0, '2027-01-03T12:34:22.158230+00:00', '2027-01-03T12:34:22.361187+00:00', '2027-01-03T12:34:22.158230+00:00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', 1, NULL, '2027-01-03T12:34:24.119476+00:00', 0, '', 0, NULL, 0, NULL, NULL, NULL, NULL, '', '', 1, NULL, 1);
INSERT INTO users VALUES (X'21A8BFABA8964C8BB88CA790B3190782', 'heidi@example.com', '', '', 'invited', NULL, NULL, 0, '', '', 0, '2027-01-03T12:34:23.249394+00:00', '2027-01-03T12:34:23.249394+00:00', '2027-01-03T12:34:23.249394+00:00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', 1, NULL, NULL, 0, '', 0, NULL, 0, NULL, NULL, NULL, NULL, '', '', 0, NULL, 0);
INSERT INTO users VALUES (X'B8638748697D42FD88AA9D0AE82CF8A1', 'judy@example.com', '', 'Ada Lovelace', 'active', '$argon2id$v=19$m=19456,t=2,p=1$qvcX1tn+kbq4/oZuGGrqHg$BSr+2VYM7jw9IvmGRXjPgkClvQkLBDCqKqr02RkOkqI', '2027-01-03T12:34:24.430473+00:00', 0, 'en', '', 0, '2027-01-03T12:34:24.191307+00:00', '2027-01-03T12:34:24.791195+00:00', '2027-01-03T12:34:24.191307+00:00', NULL, '', NULL, '', NULL, NULL, '', '2027-01-03T12:34:24.758646+00:00', 0, NULL, NULL, NULL, NULL, NULL, '', 1, NULL, '2027-01-03T12:34:24.604665+00:00', 0, '', 0, NULL, 0, NULL, NULL, NULL, NULL, '', '', 1, NULL, 1);
INSERT INTO users VALUES (X'24287ADE8E8F4CBCB98ADE9A5B75F9AF', 'ken@staff.example', '', 'Ken Thompson', 'active', '$argon2id$v=19$m=19456,t=2,p=1$LxRnF4hlIyPh9ZhpXnHRgw$HZwiEALIOV1z+hrQkxbInlav62yqFk/y52C4E03U1gY', '2027-01-03T12:34:25.476638+00:00', 0, '', '', 0, '2027-01-03T12:34:25.243610+00:00', '2027-01-03T12:34:25.476638+00:00', '2027-01-03T12:34:25.243610+00:00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, X'01A2DB8B3D0173C6AEC25B0A927493DC', 'ken', 0, NULL, '2027-01-03T12:34:25.492413+00:00', 0, 'Ken Thompson', 0, NULL, 0, NULL, NULL, NULL, NULL, '', '', 1, NULL, 1);
INSERT INTO users VALUES (X'B0F9FBD30A80412382862040FAADE96B', 'lena@example.com', '', '', 'invited', NULL, NULL, 0, '', '', 0, '2027-01-03T12:34:25.568377+00:00', '2027-01-03T12:34:25.568377+00:00', '2027-01-03T12:34:25.568377+00:00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', 1, NULL, NULL, 0, '', 0, NULL, 0, NULL, NULL, NULL, NULL, '', '', 0, NULL, 0);
INSERT INTO users VALUES (X'35F969045940434193890A45C0ABA867', 'rita@example.com', '', '', 'invited', NULL, NULL, 0, '', '', 0, '2027-01-03T12:34:26.712163+00:00', '2027-01-03T12:34:26.712163+00:00', '2027-01-03T12:34:26.712163+00:00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', 1, NULL, NULL, 0, '', 0, NULL, 0, NULL, NULL, NULL, NULL, '', '', 0, NULL, 0);
INSERT INTO users VALUES (X'2E28AA8687A7414298DC83EB5968388B', 'mia@example.com', '', 'mia', 'active', 'imported:pbkdf2_sha256$1000$saltsaltsaltsaltsalt22$1lzbdliaGmBShRZ9+6mrpIIV5DBN+osJdaeJUUESH3E=', '2027-01-03T12:34:26.937134+00:00', 0, '', '', 0, '2027-01-03T12:34:26.937134+00:00', '2027-01-03T12:34:26.937134+00:00', '2027-01-03T12:34:26.937134+00:00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', 1, '2027-01-03T12:34:26.937134+00:00', NULL, 0, '', 0, NULL, 0, NULL, NULL, NULL, NULL, '', '', 1, NULL, 0);
INSERT INTO users VALUES (X'BCDAE118D29C4EB2BBAC4C18F6D32A4C', 'noah@example.com', '', 'noah', 'active', 'imported:pbkdf2_sha256$1000$saltsaltsaltsaltsalt22$1lzbdliaGmBShRZ9+6mrpIIV5DBN+osJdaeJUUESH3E=', '2027-01-03T12:34:26.937134+00:00', 0, '', '', 0, '2027-01-03T12:34:26.937134+00:00', '2027-01-03T12:34:26.937134+00:00', '2027-01-03T12:34:26.937134+00:00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', 1, '2027-01-03T12:34:26.937134+00:00', NULL, 0, '', 1, NULL, 0, NULL, NULL, NULL, NULL, '', '', 1, NULL, 0);
INSERT INTO users VALUES (X'FEB585782D6B4D96B8C67AFCEFA2F47C', 'olga@staff.example', '', 'Olga Taussky', 'active', '$argon2id$v=19$m=19456,t=2,p=1$y25UPf36ee6IMwOSOghBqA$NNIzeKg6k/mX6xYDRqCsDnGx9RaQWWpbXlxDLOO2O9M', NULL, 0, '', '', 0, '2027-01-03T12:34:27.282516+00:00', '2027-01-03T12:34:27.286501+00:00', '2027-01-03T12:34:27.282516+00:00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', 0, NULL, NULL, 0, 'Olga Taussky', 0, X'01A2DB8B3D0173C6AEC25B0A927493DC', 0, NULL, NULL, NULL, NULL, '', '', 1, NULL, 0);
INSERT INTO users VALUES (X'46B0ACA873ED47BF9336F737DB469F8B', 'paul@staff.example', '', 'Paul Baran', 'suspended', '$argon2id$v=19$m=19456,t=2,p=1$zU6cv+WzMnlXVZrdkgVdIA$P0jzdEtK1sqZAoN6V7+NZJdWyM392ZVFSlAHvECGerw', NULL, 0, '', '', 0, '2027-01-03T12:34:27.323981+00:00', '2027-01-03T12:34:27.389383+00:00', '2027-01-03T12:34:27.323981+00:00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', 0, NULL, NULL, 0, 'Paul Baran', 0, X'01A2DB8B3D0173C6AEC25B0A927493DC', 2, NULL, '2027-01-03T12:34:27.389383+00:00', '2027-01-03T12:34:27.389383+00:00', NULL, '', '', 1, NULL, 0);
INSERT INTO users VALUES (X'3DF2FD786E134EA2AF6D84BA39CFD785', 'uma@example.com', '', 'Ada Lovelace', 'active', '$argon2id$v=19$m=19456,t=2,p=1$TxaDbCuPRuwJIgd/Ohpnrg$5/7QAU4GOTN53OkcC2eXoJFrrxXOKSXh+//t2IiNLKo', '2027-01-03T12:34:28.731636+00:00', 0, 'en', '', 0, '2027-01-03T12:34:28.479705+00:00', '2027-01-03T12:34:28.731636+00:00', '2027-01-03T12:34:28.479705+00:00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', 1, NULL, '2027-01-03T12:34:28.963388+00:00', 0, '', 0, NULL, 0, NULL, NULL, NULL, NULL, '', '', 1, NULL, 1);
INSERT INTO users VALUES (X'9D8AAD1E56584666B92E2A3D2ACCA4A4', 'xena@staff.example', '', 'xena', 'suspended', '$argon2id$v=19$m=19456,t=2,p=1$2SVppC+C0mFXb8xpg7Cjqg$71SjaFQE3llRuNgqvZH51kFRZNiAGT2X5DG8xlxtDnM', NULL, 0, '', '', 0, '2027-01-03T12:34:29.491029+00:00', '2027-01-03T12:34:29.538251+00:00', '2027-01-03T12:34:29.491029+00:00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', 0, NULL, NULL, 0, 'xena', 0, X'01A2DB8B3D0173C6AEC25B0A927493DC', 2, X'45880775A68E90B88274C55ED96032DD5FC83384EC001B743DFE2063C5311126', '2027-01-03T12:34:29.538251+00:00', '2027-01-03T12:34:29.538251+00:00', NULL, '', '', 1, NULL, 0);
INSERT INTO users VALUES (X'FED50C5159364FBCB1CE986BD303ACD6', 'yara@example.com', '', 'Ada Lovelace', 'active', '$argon2id$v=19$m=19456,t=2,p=1$TjFGZSEhdNMYIVLe/UlbCw$omOKluqF6AQVnQVjytHqvX/MuVLBY9Qctcknhn2b70E', '2027-01-03T12:34:30.181374+00:00', 0, 'en', '', 0, '2027-01-03T12:34:29.969678+00:00', '2027-01-03T12:34:30.181374+00:00', '2027-01-03T12:34:29.969678+00:00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', 1, NULL, '2027-01-03T12:34:31.011732+00:00', 0, '', 0, NULL, 0, NULL, NULL, NULL, NULL, '', '', 1, NULL, 1);
INSERT INTO users VALUES (X'CA14B019C97647E3ABC265EACE1B43EE', 'zoe@example.com', '', 'Zoë Ölund', 'active', '$argon2id$v=19$m=19456,t=2,p=1$Ij4pJLtEy44iwphEhIxibA$L2I8dqwLh6GmnGDeQeNdkzj+sntLPn0N2W/W8s0E0iY', '2027-01-03T12:34:31.296590+00:00', 0, '', '', 0, '2027-01-03T12:34:31.121896+00:00', '2027-01-03T12:34:31.296590+00:00', '2027-01-03T12:34:31.121896+00:00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', 0, NULL, '2027-01-03T12:34:31.312370+00:00', 0, '', 0, NULL, 0, NULL, NULL, NULL, NULL, '', '', 1, '2027-01-03T12:34:31.296590+00:00', 1);
INSERT INTO users VALUES (X'D86216D86738489590C1970CCB4FEF4E', 'quinn@example.com', '', 'Quinn Norton', 'active', '$argon2id$v=19$m=19456,t=2,p=1$p+hHtwPup3Fp3Nk4iZuHJg$G7hvsLtJz1xO8HTekdS7OxKigj3yXqr7YZ/E7RlaaPk', '2027-01-03T12:34:31.561145+00:00', 0, '', '', 0, '2027-01-03T12:34:31.343096+00:00', '2027-01-03T12:34:31.561145+00:00', '2027-01-03T12:34:31.343096+00:00', NULL, '', NULL, '', NULL, NULL, '', '2027-01-03T12:34:31.510208+00:00', 0, NULL, NULL, NULL, NULL, NULL, '', 0, NULL, '2027-01-03T12:34:31.565035+00:00', 0, '', 0, NULL, 0, NULL, NULL, NULL, NULL, '', '', 1, '2027-01-03T12:34:31.561145+00:00', 1);
INSERT INTO users VALUES (X'91261C82ADC74E1DAE1DA1DB33CFB7B9', 'sam@example.com', '', 'Ada Lovelace', 'active', '$argon2id$v=19$m=19456,t=2,p=1$Kkqz8743e6ove44pdAbpWg$dFpd+BE+ELhZ16fgUAV1nKvm1xaY69kBU0NkmITXbTE', '2027-01-03T12:34:31.826955+00:00', 0, 'en', '', 0, '2027-01-03T12:34:31.620989+00:00', '2027-01-03T12:34:31.826955+00:00', '2027-01-03T12:34:31.620989+00:00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', 1, NULL, '2027-01-03T12:34:32.076329+00:00', 0, '', 0, NULL, 0, NULL, NULL, NULL, NULL, '', '', 1, NULL, 1);
INSERT INTO users VALUES (X'E7C0A48364C5449FAE6C8DBE77151790', 'eve@example.com', '', '', 'invited', NULL, NULL, 0, '', '', 0, '2027-01-03T12:34:32.371829+00:00', '2027-01-03T12:34:32.371829+00:00', '2027-01-03T12:34:32.371829+00:00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', 1, NULL, NULL, 0, '', 0, NULL, 0, NULL, NULL, NULL, NULL, '', '', 0, NULL, 0);
INSERT INTO users VALUES (X'CF1176DECFDE4C41A7CB7EF80DAB75D1', 'frank@example.com', '', '', 'invited', NULL, NULL, 0, '', '', 0, '2027-01-03T12:34:32.463140+00:00', '2027-01-03T12:34:32.463140+00:00', '2027-01-03T12:34:32.463140+00:00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', 1, NULL, NULL, 0, '', 0, NULL, 0, NULL, NULL, NULL, NULL, '', '', 0, NULL, 0);
INSERT INTO users VALUES (X'58161AFFE0B74B1E966C267C6E6540A8', 'grace@example.com', '', '', 'invited', NULL, NULL, 0, '', '', 0, '2027-01-03T12:34:34.704307+00:00', '2027-01-03T12:34:34.704307+00:00', '2027-01-03T12:34:34.704307+00:00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', 1, NULL, NULL, 0, '', 0, NULL, 0, NULL, NULL, NULL, NULL, '', '', 0, NULL, 0);
INSERT INTO user_words VALUES (X'706C6174666F726D', X'01A0D88F298F754FBAF83AAABD4BFDB3', 0);
INSERT INTO user_words VALUES (X'6F776E6572', X'01A0D88F298F754FBAF83AAABD4BFDB3', 0);
INSERT INTO user_words VALUES (X'616461', X'9722F38DD42F4DDDA96A6FB7BEE1EF54', 0);
INSERT INTO user_words VALUES (X'6C6F76656C616365', X'9722F38DD42F4DDDA96A6FB7BEE1EF54', 0);
INSERT INTO user_words VALUES (X'616461', X'DF99B9D2CA4B4942BCE228FD110DDE97', 0);
INSERT INTO user_words VALUES (X'6C6F76656C616365', X'DF99B9D2CA4B4942BCE228FD110DDE97', 0);
INSERT INTO user_words VALUES (X'616461', X'B5BF169938A7493F873998B50EC512AD', 0);
INSERT INTO user_words VALUES (X'6C6F76656C616365', X'B5BF169938A7493F873998B50EC512AD', 0);
INSERT INTO user_words VALUES (X'616461', X'B8638748697D42FD88AA9D0AE82CF8A1', 0);
INSERT INTO user_words VALUES (X'6C6F76656C616365', X'B8638748697D42FD88AA9D0AE82CF8A1', 0);
INSERT INTO user_words VALUES (X'6B656E', X'24287ADE8E8F4CBCB98ADE9A5B75F9AF', 0);
INSERT INTO user_words VALUES (X'74686F6D70736F6E', X'24287ADE8E8F4CBCB98ADE9A5B75F9AF', 0);
INSERT INTO user_words VALUES (X'6D6961', X'2E28AA8687A7414298DC83EB5968388B', 0);
INSERT INTO user_words VALUES (X'6E6F6168', X'BCDAE118D29C4EB2BBAC4C18F6D32A4C', 0);
INSERT INTO user_words VALUES (X'6F6C6761', X'FEB585782D6B4D96B8C67AFCEFA2F47C', 0);
INSERT INTO user_words VALUES (X'74617573736B79', X'FEB585782D6B4D96B8C67AFCEFA2F47C', 0);
INSERT INTO user_words VALUES (X'7061756C', X'46B0ACA873ED47BF9336F737DB469F8B', 0);
INSERT INTO user_words VALUES (X'626172616E', X'46B0ACA873ED47BF9336F737DB469F8B', 0);
INSERT INTO user_words VALUES (X'616461', X'3DF2FD786E134EA2AF6D84BA39CFD785', 0);
INSERT INTO user_words VALUES (X'6C6F76656C616365', X'3DF2FD786E134EA2AF6D84BA39CFD785', 0);
INSERT INTO user_words VALUES (X'78656E61', X'9D8AAD1E56584666B92E2A3D2ACCA4A4', 0);
INSERT INTO user_words VALUES (X'616461', X'FED50C5159364FBCB1CE986BD303ACD6', 0);
INSERT INTO user_words VALUES (X'6C6F76656C616365', X'FED50C5159364FBCB1CE986BD303ACD6', 0);
INSERT INTO user_words VALUES (X'7A6F65', X'CA14B019C97647E3ABC265EACE1B43EE', 0);
INSERT INTO user_words VALUES (X'6F6C756E64', X'CA14B019C97647E3ABC265EACE1B43EE', 0);
INSERT INTO user_words VALUES (X'6F656C756E64', X'CA14B019C97647E3ABC265EACE1B43EE', 0);
INSERT INTO user_words VALUES (X'7175696E6E', X'D86216D86738489590C1970CCB4FEF4E', 0);
INSERT INTO user_words VALUES (X'6E6F72746F6E', X'D86216D86738489590C1970CCB4FEF4E', 0);
INSERT INTO user_words VALUES (X'616461', X'91261C82ADC74E1DAE1DA1DB33CFB7B9', 0);
INSERT INTO user_words VALUES (X'6C6F76656C616365', X'91261C82ADC74E1DAE1DA1DB33CFB7B9', 0);
INSERT INTO sessions VALUES (X'01A2D664CB7772B3981347258F96B6D7', X'01A0D88F298F754FBAF83AAABD4BFDB3', 1, '', '2027-01-02T12:34:19.639622+00:00', '2027-01-02T12:34:19.639622+00:00', '2027-01-16T12:34:19.639622+00:00', '2027-01-03T12:34:20.205121+00:00', 'password', '2027-01-02T12:34:19.639520+00:00', NULL, NULL);
INSERT INTO sessions VALUES (X'01A2DB8B2DCD747494CA63918D056392', X'01A0D88F298F754FBAF83AAABD4BFDB3', 1, '', '2027-01-03T12:34:21.261369+00:00', '2027-01-03T12:34:21.261369+00:00', '2027-01-17T12:34:21.261369+00:00', NULL, 'password', '2027-01-03T12:34:21.261264+00:00', NULL, NULL);
INSERT INTO sessions VALUES (X'01A2DB8B2F8A731CBA6148F651FC113E', X'DF99B9D2CA4B4942BCE228FD110DDE97', 0, '', '2027-01-03T12:34:21.706292+00:00', '2027-01-03T12:34:21.706292+00:00', '2027-01-04T00:34:21.706292+00:00', NULL, 'password', '2027-01-03T12:34:21.701560+00:00', NULL, NULL);
INSERT INTO sessions VALUES (X'01A2DB8B312D74608C4FB1CC91C0DB83', X'DF99B9D2CA4B4942BCE228FD110DDE97', 1, '', '2027-01-03T12:34:22.125441+00:00', '2027-01-03T12:34:22.125441+00:00', '2027-01-17T12:34:22.125441+00:00', NULL, 'password', '2027-01-03T12:34:22.125315+00:00', NULL, NULL);
INSERT INTO sessions VALUES (X'01A2DB8B321C7023A1DB988C74766351', X'B5BF169938A7493F873998B50EC512AD', 0, '', '2027-01-03T12:34:22.364868+00:00', '2027-01-03T12:34:22.364868+00:00', '2027-01-04T00:34:22.364868+00:00', NULL, 'password', '2027-01-03T12:34:22.361080+00:00', NULL, NULL);
INSERT INTO sessions VALUES (X'01A2DB8B330D72E4A9A0E851A3DFAED0', X'B5BF169938A7493F873998B50EC512AD', 1, '', '2027-01-03T12:34:22.605517+00:00', '2027-01-03T12:34:22.605517+00:00', '2027-01-17T12:34:22.605517+00:00', NULL, 'password', '2027-01-03T12:34:22.605411+00:00', NULL, NULL);
INSERT INTO sessions VALUES (X'01A2DB8B344B70F083E494960FBD086F', X'B5BF169938A7493F873998B50EC512AD', 0, '', '2027-01-03T12:34:22.923551+00:00', '2027-01-03T12:34:22.923551+00:00', '2027-01-04T00:34:22.923551+00:00', NULL, 'password', '2027-01-03T12:34:22.923425+00:00', NULL, NULL);
INSERT INTO sessions VALUES (X'01A2DB8B38F57425B57942CC7D05AED8', X'B5BF169938A7493F873998B50EC512AD', 1, '', '2027-01-03T12:34:24.117959+00:00', '2027-01-03T12:34:24.117959+00:00', '2027-01-17T12:34:24.117959+00:00', NULL, 'password', '2027-01-03T12:34:24.117855+00:00', NULL, NULL);
INSERT INTO sessions VALUES (X'01A2DB8B3A3473559BCDC2EA56CB57CD', X'B8638748697D42FD88AA9D0AE82CF8A1', 0, '', '2027-01-03T12:34:24.436215+00:00', '2027-01-03T12:34:24.436215+00:00', '2027-01-04T00:34:24.436215+00:00', '2027-01-03T12:34:24.797265+00:00', 'password', '2027-01-03T12:34:24.430364+00:00', NULL, NULL);
INSERT INTO sessions VALUES (X'01A2DB8B3ADB76A5AFB474BD9050299F', X'B8638748697D42FD88AA9D0AE82CF8A1', 1, '', '2027-01-03T12:34:24.603551+00:00', '2027-01-03T12:34:24.603551+00:00', '2027-01-17T12:34:24.603551+00:00', NULL, 'password mail app passkey', '2027-01-03T12:34:24.894925+00:00', NULL, NULL);
INSERT INTO sessions VALUES (X'01A2DB8B3E51711A8268DFB368B04B6A', X'24287ADE8E8F4CBCB98ADE9A5B75F9AF', 1, '', '2027-01-03T12:34:25.489388+00:00', '2027-01-03T12:34:25.489388+00:00', '2027-01-04T00:34:25.464014+00:00', NULL, 'directory', '2027-01-03T12:34:25+00:00', '2027-01-03T12:34:25+00:00', '2027-01-04T00:34:25.464014+00:00');
INSERT INTO sessions VALUES (X'01A2DB8B424477C7A5FA9E22B9BDC4EC', X'01A2DB8B423E74F7A508F65CFA732F28', -1, '', '2027-01-03T12:34:26.500539+00:00', '2027-01-03T12:34:26.500539+00:00', '2126-12-10T12:34:26.500539+00:00', NULL, '', NULL, NULL, NULL);
INSERT INTO sessions VALUES (X'01A2DB8B4B01721DA03911F7D65B9BD1', X'3DF2FD786E134EA2AF6D84BA39CFD785', 0, '', '2027-01-03T12:34:28.737754+00:00', '2027-01-03T12:34:28.737754+00:00', '2027-01-04T00:34:28.737754+00:00', NULL, 'password', '2027-01-03T12:34:28.731497+00:00', NULL, NULL);
INSERT INTO sessions VALUES (X'01A2DB8B4BDF738D8A51FA7A649B9EBB', X'3DF2FD786E134EA2AF6D84BA39CFD785', 1, '', '2027-01-03T12:34:28.959632+00:00', '2027-01-03T12:34:28.959632+00:00', '2027-01-17T12:34:28.959632+00:00', NULL, 'password', '2027-01-03T12:34:28.959540+00:00', NULL, NULL);
INSERT INTO sessions VALUES (X'01A2DB8B4E9D756FB3731CED2A7CA739', X'01A2DB8B4E9C731F94CA6136A7FC4173', -1, '', '2027-01-03T12:34:29.661188+00:00', '2027-01-03T12:34:29.661188+00:00', '2126-12-10T12:34:29.661188+00:00', NULL, '', NULL, NULL, NULL);
INSERT INTO sessions VALUES (X'01A2DB8B50AB7619959F240DDDDBFCD1', X'FED50C5159364FBCB1CE986BD303ACD6', 0, '', '2027-01-03T12:34:30.187065+00:00', '2027-01-03T12:34:30.187065+00:00', '2027-01-04T00:34:30.187065+00:00', NULL, 'password', '2027-01-03T12:34:30.181277+00:00', NULL, NULL);
INSERT INTO sessions VALUES (X'01A2DB8B516274419B8F73C7DFCF6D63', X'FED50C5159364FBCB1CE986BD303ACD6', 1, '', '2027-01-03T12:34:30.370705+00:00', '2027-01-03T12:34:30.370705+00:00', '2027-01-17T12:34:30.370705+00:00', NULL, 'password', '2027-01-03T12:34:30.370599+00:00', NULL, NULL);
INSERT INTO sessions VALUES (X'01A2DB8B527D75D285B1E71B8523B4DE', X'01A2DB8B527C76D7B93E2CD92531D011', -1, '', '2027-01-03T12:34:30.653690+00:00', '2027-01-03T12:34:30.653690+00:00', '2126-12-10T12:34:30.653690+00:00', NULL, '', NULL, NULL, NULL);
INSERT INTO sessions VALUES (X'01A2DB8B53A57650AF9ECA6BBF1E6B92', X'FED50C5159364FBCB1CE986BD303ACD6', 0, '', '2027-01-03T12:34:30.949427+00:00', '2027-01-03T12:34:30.949427+00:00', '2027-01-04T00:34:30.949427+00:00', NULL, 'password', '2027-01-03T12:34:30.949322+00:00', NULL, NULL);
INSERT INTO sessions VALUES (X'01A2DB8B550971269CAFAF0929092DC0', X'CA14B019C97647E3ABC265EACE1B43EE', 1, '', '2027-01-03T12:34:31.305456+00:00', '2027-01-03T12:34:31.305456+00:00', '2027-01-17T12:34:31.305456+00:00', NULL, 'social', '2027-01-03T12:34:31.296479+00:00', '2027-01-03T12:34:31+00:00', NULL);
INSERT INTO sessions VALUES (X'01A2DB8B560B71619DB66C247F8C51D0', X'D86216D86738489590C1970CCB4FEF4E', 1, '', '2027-01-03T12:34:31.563267+00:00', '2027-01-03T12:34:31.563267+00:00', '2027-01-17T12:34:31.563267+00:00', NULL, 'mail passkey', '2027-01-03T12:34:31.509828+00:00', NULL, NULL);
INSERT INTO sessions VALUES (X'01A2DB8B5719769C971C4C5F77095F37', X'91261C82ADC74E1DAE1DA1DB33CFB7B9', 0, '', '2027-01-03T12:34:31.833040+00:00', '2027-01-03T12:34:31.833040+00:00', '2027-01-04T00:34:31.833040+00:00', NULL, 'password', '2027-01-03T12:34:31.826841+00:00', NULL, NULL);
INSERT INTO sessions VALUES (X'01A2DB8B58087785B23A22C9F5613465', X'91261C82ADC74E1DAE1DA1DB33CFB7B9', 1, '', '2027-01-03T12:34:32.072558+00:00', '2027-01-03T12:34:32.072558+00:00', '2027-01-17T12:34:32.072558+00:00', NULL, 'password', '2027-01-03T12:34:32.072441+00:00', NULL, NULL);
INSERT INTO sessions VALUES (X'01A2DB8B584A7302854AE567FD1EA14F', X'01A2DB8B584477A88D3EC4EA4797BC17', -1, '', '2027-01-03T12:34:32.138711+00:00', '2027-01-03T12:34:32.138711+00:00', '2126-12-10T12:34:32.138711+00:00', NULL, '', NULL, NULL, NULL);
INSERT INTO challenges VALUES (X'01A2DB8B3AED73C099F03B9CE8FA02B8', X'B8638748697D42FD88AA9D0AE82CF8A1', 'second_factor', '', '', '', '', NULL, NULL, '', '', NULL, 0, '2027-01-03T12:34:24.621748+00:00', '2027-01-03T13:04:24.621748+00:00', '2027-01-03T12:34:24.790873+00:00', '', '{"goal":"AddFactor","rules":{"strength":"Password","requires_phone":false},"methods":["Password","Mail","App"],"is_by_reset_link":false,"proved_at":"2027-01-03T12:34:24.758399Z","codes":[],"ceremony":null,"phone":null,"is_phone_confirmed":false,"invited_phone":"","new_factors":[{"id":"01a2db8b-3b76-7487-aaad-8f57cbe67d4e","user_id":"b8638748-697d-42fd-88aa-9d0ae82cf8a1","kind":"App","display_name":"","data":[143,126,206,195,61,103,217,15,120,33,192,8,58,255,88,233,154,151,20,129,109,68,56,96,102,219,90,82,151,191,57,111,6,115,178,60,67,112,211,23,17,234,26,31,174,20,214,153],"last_step":59965988,"created_at":"2027-01-03T12:34:24.758646Z","last_used_at":null},{"id":"01a2db8b-3b76-7487-aaad-8f58fe8b8aea","user_id":"b8638748-697d-42fd-88aa-9d0ae82cf8a1","kind":"RecoveryCode","display_name":"","data":[34,0,191,7,157,159,1,145,109,144,46,200,237,93,70,14,214,201,51,201,137,125,108,107,100,122,57,66,86,245,1,103],"last_step":0,"created_at":"2027-01-03T12:34:24.758919Z","last_used_at":null},{"id":"01a2db8b-3b76-7487-aaad-8f597da0a86e","user_id":"b8638748-697d-42fd-88aa-9d0ae82cf8a1","kind":"RecoveryCode","display_name":"","data":[226,25,138,111,165,135,38,172,35,45,2,161,108,155,155,213,8,147,22,58,229,255,31,47,167,245,57,133,135,139,112,120],"last_step":0,"created_at":"2027-01-03T12:34:24.758947Z","last_used_at":null},{"id":"01a2db8b-3b76-7487-aaad-8f5a4da1d5c8","user_id":"b8638748-697d-42fd-88aa-9d0ae82cf8a1","kind":"RecoveryCode","display_name":"","data":[84,166,13,243,82,86,21,42,165,246,252,15,248,179,139,199,35,45,248,110,155,36,138,205,146,189,250,182,148,198,229,161],"last_step":0,"created_at":"2027-01-03T12:34:24.758991Z","last_used_at":null},{"id":"01a2db8b-3b77-7456-b057-cae8c75aea08","user_id":"b8638748-697d-42fd-88aa-9d0ae82cf8a1","kind":"RecoveryCode","display_name":"","data":[248,132,146,174,165,14,168,3,219,150,122,74,23,49,251,63,121,1,133,174,158,91,0,90,204,162,89,184,198,198,118,48],"last_step":0,"created_at":"2027-01-03T12:34:24.759019Z","last_used_at":null},{"id":"01a2db8b-3b77-7456-b057-cae91fee3af9","user_id":"b8638748-697d-42fd-88aa-9d0ae82cf8a1","kind":"RecoveryCode","display_name":"","data":[68,221,110,22,251,204,191,190,255,63,136,133,138,35,87,202,8,203,171,62,102,72,155,82,212,55,51,3,130,79,82,232],"last_step":0,"created_at":"2027-01-03T12:34:24.759043Z","last_used_at":null},{"id":"01a2db8b-3b77-7456-b057-caea47a27e1c","user_id":"b8638748-697d-42fd-88aa-9d0ae82cf8a1","kind":"RecoveryCode","display_name":"","data":[163,255,35,178,105,218,222,120,24,33,56,181,6,123,199,125,138,38,184,105,64,12,1,75,5,189,11,214,226,238,81,202],"last_step":0,"created_at":"2027-01-03T12:34:24.759069Z","last_used_at":null},{"id":"01a2db8b-3b77-7456-b057-caebc29106a2","user_id":"b8638748-697d-42fd-88aa-9d0ae82cf8a1","kind":"RecoveryCode","display_name":"","data":[132,130,21,85,46,200,102,68,237,73,127,27,121,70,42,114,11,67,161,108,242,199,45,129,207,248,242,137,1,12,96,176],"last_step":0,"created_at":"2027-01-03T12:34:24.759093Z","last_used_at":null},{"id":"01a2db8b-3b77-7456-b057-caec2b3ab908","user_id":"b8638748-697d-42fd-88aa-9d0ae82cf8a1","kind":"RecoveryCode","display_name":"","data":[167,178,150,190,221,18,78,77,21,223,61,230,145,63,100,85,222,145,242,209,165,199,47,101,30,249,43,195,83,110,185,216],"last_step":0,"created_at":"2027-01-03T12:34:24.759118Z","last_used_at":null},{"id":"01a2db8b-3b77-7456-b057-caed7697fa32","user_id":"b8638748-697d-42fd-88aa-9d0ae82cf8a1","kind":"RecoveryCode","display_name":"","data":[223,130,211,118,236,15,255,218,255,83,213,36,98,58,222,190,112,117,131,62,204,37,164,45,126,224,206,137,8,248,120,204],"last_step":0,"created_at":"2027-01-03T12:34:24.759142Z","last_used_at":null},{"id":"01a2db8b-3b77-7456-b057-caee0c7606b6","user_id":"b8638748-697d-42fd-88aa-9d0ae82cf8a1","kind":"RecoveryCode","display_name":"","data":[114,202,121,114,28,196,90,173,82,124,250,246,1,39,99,9,17,249,124,0,50,33,49,196,235,101,33,142,44,163,22,167],"last_step":0,"created_at":"2027-01-03T12:34:24.759167Z","last_used_at":null}],"arrival":null}', X'01A2DB8B3ADB76A5AFB474BD9050299F', '', '');
INSERT INTO challenges VALUES (X'01A2DB8B3B0A734BA0C52D4544AEEF43', X'B8638748697D42FD88AA9D0AE82CF8A1', 'sign_in_code', 'judy@example.com', '', '', '', NULL, NULL, '', '', NULL, 0, '2027-01-03T12:34:24.645348+00:00', '2027-01-03T12:44:24.645348+00:00', '2027-01-03T12:34:24.722755+00:00', '', '', NULL, '', '');
INSERT INTO challenges VALUES (X'01A2DB8B3B9C730390772B4D21DC6A1B', X'B8638748697D42FD88AA9D0AE82CF8A1', 'factor_notice', 'judy@example.com', '', 'en', '', NULL, NULL, '', '', NULL, 0, '2027-01-03T12:34:24.796555+00:00', '2027-01-04T12:34:24.796592+00:00', NULL, '', 'added', NULL, '', '');
INSERT INTO challenges VALUES (X'01A2DB8B3BBB76CE915A14A40EEC16F6', X'B8638748697D42FD88AA9D0AE82CF8A1', 'second_factor', '', '', '', '', NULL, NULL, '', '', NULL, 0, '2027-01-03T12:34:24.827499+00:00', '2027-01-03T13:04:24.827499+00:00', '2027-01-03T12:34:24.932523+00:00', '', '{"goal":"AddFactor","rules":{"strength":"Password","requires_phone":false},"methods":["Password","Mail","App","Passkey"],"is_by_reset_link":false,"proved_at":"2027-01-03T12:34:24.894925Z","codes":[],"ceremony":null,"phone":null,"is_phone_confirmed":false,"invited_phone":"","new_factors":[{"id":"01a2db8b-3bff-72d8-b171-edf142d16614","user_id":"b8638748-697d-42fd-88aa-9d0ae82cf8a1","kind":"Passkey","display_name":"","data":[123,34,99,114,101,100,34,58,123,34,97,116,116,101,115,116,97,116,105,111,110,34,58,123,34,100,97,116,97,34,58,34,78,111,110,101,34,44,34,109,101,116,97,100,97,116,97,34,58,34,78,111,110,101,34,125,44,34,97,116,116,101,115,116,97,116,105,111,110,95,102,111,114,109,97,116,34,58,34,110,111,110,101,34,44,34,98,97,99,107,117,112,95,101,108,105,103,105,98,108,101,34,58,102,97,108,115,101,44,34,98,97,99,107,117,112,95,115,116,97,116,101,34,58,102,97,108,115,101,44,34,99,111,117,110,116,101,114,34,58,48,44,34,99,114,101,100,34,58,123,34,107,101,121,34,58,123,34,69,67,95,69,67,50,34,58,123,34,99,117,114,118,101,34,58,34,83,69,67,80,50,53,54,82,49,34,44,34,120,34,58,34,90,116,80,75,100,89,72,68,77,104,67,83,108,106,105,117,52,52,68,107,82,77,90,86,111,45,107,113,90,45,115,79,95,105,74,107,106,49,78,103,65,79,56,34,44,34,121,34,58,34,50,53,119,72,115,90,77,84,99,75,79,103,66,114,84,55,86,56,69,115,95,48,121,115,50,77,95,55,88,108,50,50,118,88,66,87,82,97,45,122,122,79,48,34,125,125,44,34,116,121,112,101,95,34,58,34,69,83,50,53,54,34,125,44,34,99,114,101,100,95,105,100,34,58,34,76,51,98,112,52,90,78,53,118,114,109,106,53,78,50,89,102,120,73,89,110,101,88,83,83,111,65,119,113,80,69,69,54,81,70,106,49,72,76,97,77,55,99,34,44,34,101,120,116,101,110,115,105,111,110,115,34,58,123,34,97,112,112,105,100,34,58,34,78,111,116,82,101,113,117,101,115,116,101,100,34,44,34,99,114,101,100,95,112,114,111,112,115,34,58,34,73,103,110,111,114,101,100,34,44,34,99,114,101,100,95,112,114,111,116,101,99,116,34,58,34,73,103,110,111,114,101,100,34,44,34,104,109,97,99,95,99,114,101,97,116,101,95,115,101,99,114,101,116,34,58,34,78,111,116,82,101,113,117,101,115,116,101,100,34,125,44,34,114,101,103,105,115,116,114,97,116,105,111,110,95,112,111,108,105,99,121,34,58,34,114,101,113,117,105,114,101,100,34,44,34,116,114,97,110,115,112,111,114,116,115,34,58,110,117,108,108,44,34,117,115,101,114,95,118,101,114,105,102,105,101,100,34,58,116,114,117,101,125,125],"last_step":0,"created_at":"2027-01-03T12:34:24.895357Z","last_used_at":null}],"arrival":null}', X'01A2DB8B3ADB76A5AFB474BD9050299F', '', '');
INSERT INTO challenges VALUES (X'01A2DB8B3C2577E39E6690B9665EBFEA', X'B8638748697D42FD88AA9D0AE82CF8A1', 'factor_notice', 'judy@example.com', '', 'en', '', NULL, NULL, '', '', NULL, 0, '2027-01-03T12:34:24.933561+00:00', '2027-01-04T12:34:24.933582+00:00', NULL, '', 'added', NULL, '', '');
INSERT INTO challenges VALUES (X'01A2DB8B55B370CBA3592A6C5EAD229A', X'D86216D86738489590C1970CCB4FEF4E', 'second_factor', '', '', '', '', NULL, NULL, '', '', NULL, 0, '2027-01-03T12:34:31.475253+00:00', '2027-01-03T13:04:31.475253+00:00', '2027-01-03T12:34:31.551547+00:00', '', '{"goal":"UseLink","rules":{"strength":"Password","requires_phone":false},"methods":["Mail","Passkey"],"is_by_reset_link":false,"proved_at":"2027-01-03T12:34:31.509828Z","codes":[],"ceremony":null,"phone":null,"is_phone_confirmed":false,"invited_phone":"","new_factors":[{"id":"01a2db8b-55d6-7226-8001-7a04c4051a5f","user_id":"d86216d8-6738-4895-90c1-970ccb4fef4e","kind":"Passkey","display_name":"","data":[123,34,99,114,101,100,34,58,123,34,97,116,116,101,115,116,97,116,105,111,110,34,58,123,34,100,97,116,97,34,58,34,78,111,110,101,34,44,34,109,101,116,97,100,97,116,97,34,58,34,78,111,110,101,34,125,44,34,97,116,116,101,115,116,97,116,105,111,110,95,102,111,114,109,97,116,34,58,34,110,111,110,101,34,44,34,98,97,99,107,117,112,95,101,108,105,103,105,98,108,101,34,58,102,97,108,115,101,44,34,98,97,99,107,117,112,95,115,116,97,116,101,34,58,102,97,108,115,101,44,34,99,111,117,110,116,101,114,34,58,48,44,34,99,114,101,100,34,58,123,34,107,101,121,34,58,123,34,69,67,95,69,67,50,34,58,123,34,99,117,114,118,101,34,58,34,83,69,67,80,50,53,54,82,49,34,44,34,120,34,58,34,50,98,121,48,81,98,109,99,101,66,109,90,56,105,97,104,81,95,55,101,115,106,118,99,49,119,82,80,118,52,87,120,67,106,101,110,113,113,65,120,55,116,119,34,44,34,121,34,58,34,120,72,83,77,74,84,112,73,87,97,117,69,48,100,86,80,52,117,71,51,95,65,87,120,45,115,52,77,71,112,52,73,50,99,111,84,54,116,104,69,75,87,69,34,125,125,44,34,116,121,112,101,95,34,58,34,69,83,50,53,54,34,125,44,34,99,114,101,100,95,105,100,34,58,34,67,110,113,100,89,80,65,78,116,73,114,84,72,56,97,56,52,65,110,82,53,45,117,73,67,80,99,110,85,120,99,56,115,48,110,67,98,65,84,73,68,112,65,34,44,34,101,120,116,101,110,115,105,111,110,115,34,58,123,34,97,112,112,105,100,34,58,34,78,111,116,82,101,113,117,101,115,116,101,100,34,44,34,99,114,101,100,95,112,114,111,112,115,34,58,34,73,103,110,111,114,101,100,34,44,34,99,114,101,100,95,112,114,111,116,101,99,116,34,58,34,73,103,110,111,114,101,100,34,44,34,104,109,97,99,95,99,114,101,97,116,101,95,115,101,99,114,101,116,34,58,34,78,111,116,82,101,113,117,101,115,116,101,100,34,125,44,34,114,101,103,105,115,116,114,97,116,105,111,110,95,112,111,108,105,99,121,34,58,34,114,101,113,117,105,114,101,100,34,44,34,116,114,97,110,115,112,111,114,116,115,34,58,110,117,108,108,44,34,117,115,101,114,95,118,101,114,105,102,105,101,100,34,58,116,114,117,101,125,125],"last_step":0,"created_at":"2027-01-03T12:34:31.510208Z","last_used_at":null},{"id":"01a2db8b-55d6-7226-8001-7a054cbd97b1","user_id":"d86216d8-6738-4895-90c1-970ccb4fef4e","kind":"RecoveryCode","display_name":"","data":[132,185,105,252,2,201,164,100,98,171,13,233,137,220,234,66,1,53,75,145,3,157,184,188,3,59,69,7,69,197,15,8],"last_step":0,"created_at":"2027-01-03T12:34:31.510892Z","last_used_at":null},{"id":"01a2db8b-55d6-7226-8001-7a069b1d7a2c","user_id":"d86216d8-6738-4895-90c1-970ccb4fef4e","kind":"RecoveryCode","display_name":"","data":[84,45,214,74,23,47,227,33,68,141,240,28,58,173,13,82,118,112,68,234,115,57,183,53,249,246,124,149,108,48,3,244],"last_step":0,"created_at":"2027-01-03T12:34:31.510905Z","last_used_at":null},{"id":"01a2db8b-55d6-7226-8001-7a071613fc68","user_id":"d86216d8-6738-4895-90c1-970ccb4fef4e","kind":"RecoveryCode","display_name":"","data":[186,39,162,90,128,10,74,178,183,208,114,234,40,121,176,191,150,53,184,73,23,113,115,158,181,116,26,177,226,235,91,180],"last_step":0,"created_at":"2027-01-03T12:34:31.510915Z","last_used_at":null},{"id":"01a2db8b-55d6-7226-8001-7a087a15d17f","user_id":"d86216d8-6738-4895-90c1-970ccb4fef4e","kind":"RecoveryCode","display_name":"","data":[144,167,204,196,160,146,106,151,139,246,3,44,149,61,114,234,34,165,200,135,28,176,216,52,139,27,149,253,91,163,206,95],"last_step":0,"created_at":"2027-01-03T12:34:31.510926Z","last_used_at":null},{"id":"01a2db8b-55d6-7226-8001-7a09a509b0fa","user_id":"d86216d8-6738-4895-90c1-970ccb4fef4e","kind":"RecoveryCode","display_name":"","data":[61,237,160,50,22,165,8,38,59,218,231,187,22,111,189,185,255,156,15,67,109,176,38,169,92,247,21,189,145,136,5,23],"last_step":0,"created_at":"2027-01-03T12:34:31.510937Z","last_used_at":null},{"id":"01a2db8b-55d6-7226-8001-7a0afb712d18","user_id":"d86216d8-6738-4895-90c1-970ccb4fef4e","kind":"RecoveryCode","display_name":"","data":[72,69,47,126,111,158,225,103,219,33,102,44,65,9,198,186,158,79,176,65,137,119,220,10,189,181,105,124,117,171,243,136],"last_step":0,"created_at":"2027-01-03T12:34:31.510948Z","last_used_at":null},{"id":"01a2db8b-55d6-7226-8001-7a0b8b875670","user_id":"d86216d8-6738-4895-90c1-970ccb4fef4e","kind":"RecoveryCode","display_name":"","data":[174,55,79,220,23,226,94,179,148,148,167,142,169,219,238,17,124,214,39,68,129,221,40,86,185,161,198,176,57,27,119,34],"last_step":0,"created_at":"2027-01-03T12:34:31.510958Z","last_used_at":null},{"id":"01a2db8b-55d6-7226-8001-7a0c77321a75","user_id":"d86216d8-6738-4895-90c1-970ccb4fef4e","kind":"RecoveryCode","display_name":"","data":[79,203,45,192,18,44,140,202,190,28,137,247,93,113,17,64,227,60,242,6,224,216,3,32,251,160,113,201,181,139,23,190],"last_step":0,"created_at":"2027-01-03T12:34:31.510968Z","last_used_at":null},{"id":"01a2db8b-55d6-7226-8001-7a0d3253e1bc","user_id":"d86216d8-6738-4895-90c1-970ccb4fef4e","kind":"RecoveryCode","display_name":"","data":[217,70,102,162,213,194,43,241,172,77,45,96,153,251,99,71,40,23,232,149,109,31,248,118,150,147,17,151,0,222,82,85],"last_step":0,"created_at":"2027-01-03T12:34:31.510979Z","last_used_at":null},{"id":"01a2db8b-55d6-7226-8001-7a0e72704865","user_id":"d86216d8-6738-4895-90c1-970ccb4fef4e","kind":"RecoveryCode","display_name":"","data":[87,53,38,88,132,141,209,116,249,98,188,232,161,244,217,160,127,195,213,150,231,215,88,146,139,63,236,89,161,42,145,72],"last_step":0,"created_at":"2027-01-03T12:34:31.510989Z","last_used_at":null}],"is_passwordless":true,"arrival":null}', NULL, '', '');
INSERT INTO service_accounts VALUES (X'01A0D88F291E7429ADCBCCD571591564', 'organisation', X'E9E6F77D7CF3EC122B175E7FB83843C58E0D6464ABF595B8D094E3B8D03CF59D', NULL, NULL, 'users.invite users.read deliveries.read names.propose', NULL, 0, NULL, '2026-09-25T12:34:15.966576+00:00', '', '', '', NULL, NULL);
INSERT INTO service_accounts VALUES (X'01A0D88F292A746A892DAAD977F9E49B', 'notification', X'83B37935A4CB81670AECC1D0A115AA8790595F3C988107804EF523D6629FFB3D', NULL, NULL, 'permissions.check invitations.mail', NULL, 0, NULL, '2026-09-25T12:34:15.978655+00:00', '', '', '', NULL, NULL);
INSERT INTO service_accounts VALUES (X'01A0D88F292C73F7B7D1AB6447FEAE1C', 'mailer', X'FC381838ED599F02339708E8767D1F78A29E84A43121B8590BDFFDA3C5BC9107', NULL, NULL, 'invitations.mail access_requests.mail members.mail accounts.mail users.read deliveries.write', NULL, 0, NULL, '2026-09-25T12:34:15.980529+00:00', '', '', '', NULL, NULL);
INSERT INTO service_accounts VALUES (X'01A0D88F292E7278963D6BA4884BECED', 'gateway', X'BE3AE7D2FD0CD263E659F456F88479EB81178F44548E04D562D224F767BA31F1', NULL, NULL, 'users.read sessions.forward', NULL, 0, NULL, '2026-09-25T12:34:15.982990+00:00', '', '', '', NULL, NULL);
INSERT INTO service_accounts VALUES (X'01A2DB8B423E74F7A508F65CFA732F28', 'billing', X'52E531CD242FB766369ACE4D43B70B014AEB0608A4199E4C7695D0CFA30DA4FF', NULL, NULL, '', NULL, 0, X'01A2DB8B424477C7A5FA9E22B9BDC4EC', '2027-01-03T12:34:26.504694+00:00', '', '', '', NULL, NULL);
INSERT INTO service_accounts VALUES (X'01A2DB8B4E9C731F94CA6136A7FC4173', 'shop', X'98C6CFBFA0781D47992D44ECF1895DE925102A3E58187629A710B2CF08D64C4A', NULL, NULL, 'permissions.check', NULL, 0, X'01A2DB8B4E9D756FB3731CED2A7CA739', '2027-01-03T12:34:29.661375+00:00', 'kubernetes', 'system:serviceaccount:shop:billing', '', NULL, NULL);
INSERT INTO service_accounts VALUES (X'01A2DB8B527C76D7B93E2CD92531D011', 'api-01a2db8b527c76d7b93e2cd92531d011', X'E5652D73AAEF1E4A59558CACA21F454428E3D0120C594FE203102D42232C08CA', NULL, NULL, '', X'01A2DB8B4F7E75019953B6508236BC3E', 0, X'01A2DB8B527D75D285B1E71B8523B4DE', '2027-01-03T12:34:30.653926+00:00', '', '', 'Export', X'FED50C5159364FBCB1CE986BD303ACD6', NULL);
INSERT INTO service_accounts VALUES (X'01A2DB8B584477A88D3EC4EA4797BC17', 'portal', X'31CAC7F2BCA2BAAB008178EB46380B31098BFC01FEC969FAD8110384CF2EE1A3', NULL, NULL, 'deliveries.read operations.manage templates.read', NULL, 0, X'01A2DB8B584A7302854AE567FD1EA14F', '2027-01-03T12:34:32.138914+00:00', '', '', '', NULL, NULL);
INSERT INTO client_sessions VALUES (X'01A2DB8B348D74FB821088B344C72460', X'01A2DB8B344B70F083E494960FBD086F', X'01A2DB8B344B70F083E494960FBD086F', X'B5BF169938A7493F873998B50EC512AD', X'01A2DB8B334676FDB7A0E4E1A4D6133F', 'Payroll', NULL, 'openid', '', '', 'https://payroll.example/signed-in', '', '2027-01-03T12:34:22.923551+00:00', '2027-01-03T12:34:22.989499+00:00', 1, '2027-01-03T12:34:23.153542+00:00', '2027-02-02T12:34:22.923551+00:00', NULL, NULL, '', NULL, 'password', NULL, '', 0, NULL, '{"last":null,"recent":[]}');
INSERT INTO client_sessions VALUES (X'01A2DB8B53E176EF8B6CCD97A96B9569', X'01A2DB8B53A57650AF9ECA6BBF1E6B92', X'01A2DB8B53A57650AF9ECA6BBF1E6B92', X'FED50C5159364FBCB1CE986BD303ACD6', X'01A2DB8B52EA70128B4F7AA35D67DE30', 'Desk', NULL, 'openid', '', '', 'https://payroll.example/signed-in', '', '2027-01-03T12:34:30.949427+00:00', '2027-01-03T12:34:31.009875+00:00', 1, '2027-01-03T12:34:31.046320+00:00', '2027-02-02T12:34:30.949427+00:00', NULL, NULL, '', NULL, 'password', NULL, '', 0, NULL, '{"last":null,"recent":[]}');
INSERT INTO id_token_keys VALUES (X'01A2DB8B352D762797B9920B3AA52304', 'RS256', X'1916C9B75E2A5628A4F70E903221A74949F4D8E0301C4DDC02E5BF2930323284E0D6FCF6531FC3517A18ABD9A9A3057A1D4D955475AC056A2A72B1C9DB4EBAB834390A7D60B6D6DF9936E2B370913DB0E20094C1EC19CB00563D2FBA9662629F29FB49B31AA0FE05AD0A35A4CC0F0B842A8BC87F4DCD34C27F4F74546FF4669120A1618F5D5947B2E12C98C03070F81512BF43462F0236F1C41D6AADB033C3FBE57686478639E4739F1546AADD0A5167FFBD8530F967FC5D98C297C873AD52F5371D4B986B8B1FF4DB8D57960C0BD294C83668F280341DFCA65F946518BA17CB7303F29ADF62AFAE255931E467732FD7DFE09324260B4E0D73430F16B15778F4A7C239DA4CFE49DC09069561EA2E367033190E76BC33CB65CE277CB223571FB9191EBF4CD37BC2737239CE8DAEC764AB0122A8AD4855482C3CE1D998F5ED846CF71A606AEB470EFE2EFFF0D22A07241C6FF827BCA259D9839AB5A132D736AFBA1D280627702638C6D689BC555AF0A19FF004B93EF7376C57E3A7D767D68DC41BBB5EC6E4B31CD2B325E0F4D32178199E3DA6672AB64E1E57209D427857B9170F817BF851E889E4CE85357D4BC925B865F95AEB32A3E7169F514DD0576EF1E267C6E08A2B5853597B489D53CE2EBEFC6DDB533ADC87BF081E06138E111AB8B43D457036150CB76EF2F3A5CDF39A9835C323F3EAAFF502958420DB6F388A523E75D7181F4539EBEC88D26F098FDCD4EB9273D1BFCAE3F07FA59B7F0BC8DC57C766ECFEDF479D8566219AEC556C7C891490CD96044EC766371FC4D1CD1C8800C306E9CD0BC5742B9EBE950E1EF25D56E485EFB59D289DAEC51348F2BABAF3AE347D8F05A20467396B30CFD903499D257A74091A85A16D7C2EA4C97382F2A8A5960A2BF453C4D56A83B88D52733B41E2013CAA3389AFFF6B21E3689F2C83B446628D45FB34E3A5572F2C637AAEE5BC5C8B1FA166CAE619CEA1BC3D100C14CD68785B898C143BD74D8BA0CEA3C4BE293E732D4598337E5A88E282E4E39B63F56022C0AD2EFE0BD3235DA289349BBD163425B2079920180C4AE482F571B27953E373AE8B6B22B2014B5549C2E36BA66FFF9EA5AC019E62609528DC9AF47093ACF38246527D4033515A05C6E3BDBC4499C8A7C34F28022F6395D3AC862E27894C0EB362045345C9EECEE1E218740D1A43CEB2A1ACB5DA899D1159189270B2DCBE88F6CEA55DD027D0FCF283D9BD571C79E385E9702DA07DD2B34AC5BEF28D9C30CB79E8EB544316E726015655696D9A066B9228DB496070E215BBE94F25D18D293554651E9DC1573C76519F5A6FBFDDB607A93024756942DDC356C6D9BA08494DFC1BF529ECDCDE0AA865E8ABCD30B83A5D2541F438335BB2ABCCF3EE5556973FB339BF7F21840DB544BFC6974F4E7AA1163D8D505DF629C2817C07EA167DF1629D263CEB7D095D07D1989ACC3712EE543943B0DFE2EC05F069A5B57343D59E424A0C9C6A2C28459F2B06969E2007A69852AC14A206C18D3970782218B763A2F20505350CF1A4E17CBA2F6A5B4E223CF4322E7D3D119D2C20D6B092B85D0CE12B841F99EA6234392A577110C8A3989AAD7B188B3E732A8C1D68165B1B8E6D6B70BB5ADAE3B281BCF6324D25E4D429B3E8704D0C510675A005ED6492587CE30DABEDAC34307F5CC84975E408A80DDD952359E41808C4B993CEB2A3695C27FC5C3C7D6DFC19309B0DF9288891EF70E51BCA47B1D8576DBC6BA66D0B5DE3BE59EA2EEC', '2027-01-03T12:34:23.149173+00:00');
INSERT INTO migrations VALUES (replace('-- Events on their way to the bus.\nCREATE TABLE outbox (\n    id uuid NOT NULL PRIMARY KEY,\n    routing_key text NOT NULL,\n    subject uuid NOT NULL,\n    payload bytea NOT NULL,\n    traceparent text,\n    created_at timestamptz NOT NULL,\n    available_at timestamptz NOT NULL,\n    attempts integer NOT NULL,\n    dead text,\n    must_arrive boolean NOT NULL,\n    queue text,\n    source text,\n    last_error text NOT NULL\n);\nCREATE INDEX outbox_due ON outbox (available_at, id) WHERE dead IS NULL;\n-- Since when the oldest waits.\nCREATE INDEX outbox_oldest ON outbox (created_at) WHERE dead IS NULL;\n\n-- Events that a consumer has handled.\nCREATE TABLE inbox (\n    consumer text NOT NULL,\n    event_id uuid NOT NULL,\n    handled_at timestamptz NOT NULL,\n    PRIMARY KEY (consumer, event_id)\n);\nCREATE INDEX inbox_handled_at ON inbox (handled_at);\n\n-- How often a consumer has tried an event.\nCREATE TABLE attempts (\n    consumer text NOT NULL,\n    event_id uuid NOT NULL,\n    attempts integer NOT NULL,\n    is_given_up boolean NOT NULL,\n    last_error text NOT NULL,\n    created_at timestamptz NOT NULL,\n    updated_at timestamptz NOT NULL,\n    PRIMARY KEY (consumer, event_id)\n);\nCREATE INDEX attempts_updated_at ON attempts (updated_at);\n\n-- Requests and their answers, for whoever repeats one.\nCREATE TABLE requests (\n    caller uuid NOT NULL,\n    request_id uuid NOT NULL,\n    method text NOT NULL,\n    fingerprint bytea NOT NULL,\n    answer bytea,\n    created_at timestamptz NOT NULL,\n    PRIMARY KEY (caller, request_id)\n);\nCREATE INDEX requests_created_at ON requests (created_at);\n\nCREATE INDEX outbox_ahead ON outbox (subject) WHERE dead IS NULL AND attempts = 0;\n\nCREATE TABLE users (\n    id uuid NOT NULL PRIMARY KEY,\n    email varchar(254) NOT NULL UNIQUE,\n    -- A second confirmed address; empty if there is none.\n    recovery_email varchar(254) NOT NULL DEFAULT '''',\n    display_name varchar(200) NOT NULL,\n    status varchar(16) NOT NULL,\n    password_hash text,\n    password_changed_at timestamptz,\n    must_change_password boolean NOT NULL DEFAULT false,\n    -- BCP 47; empty if it is not known.\n    locale varchar(35) NOT NULL DEFAULT '''',\n    -- E.164; empty if there is none.\n    phone varchar(16) NOT NULL DEFAULT '''',\n    is_platform_owner boolean NOT NULL DEFAULT false,\n    created_at timestamptz NOT NULL,\n    updated_at timestamptz NOT NULL,\n    -- The newest invitation of a user who has not enrolled.\n    invited_at timestamptz NOT NULL,\n    -- The time at which Usher asked for the mail that the registration has expired.\n    expiry_mailed_at timestamptz,\n    -- An active user has a password.\n    CHECK (status <> ''active'' OR password_hash IS NOT NULL)\n);\n-- Several instances may start for the first time together: there is one platform owner.\nCREATE UNIQUE INDEX users_one_platform_owner ON users (is_platform_owner) WHERE is_platform_owner;\nCREATE UNIQUE INDEX users_recovery_email ON users (recovery_email) WHERE recovery_email <> '''';\n-- Every hour, Usher looks for accounts that were never used.\nCREATE INDEX users_invited ON users (id) WHERE status = ''invited'';\n\n-- The accounts that were removed. They have no address, so that nothing matches them.\nCREATE TABLE former_users (\n    id uuid NOT NULL PRIMARY KEY,\n    created_at timestamptz NOT NULL,\n    removed_at timestamptz NOT NULL\n);\n\n-- The words of their names, to search by.\nCREATE TABLE user_words (\n    word bytea NOT NULL,\n    user_id uuid NOT NULL REFERENCES users (id) ON DELETE CASCADE,\n    PRIMARY KEY (word, user_id)\n);\nCREATE INDEX user_words_user ON user_words (user_id);\n\nCREATE TABLE sessions (\n    id uuid NOT NULL PRIMARY KEY,\n    -- A user, who may have been removed since, or a service account.\n    user_id uuid NOT NULL,\n    generation integer NOT NULL,\n    device_name varchar(200) NOT NULL,\n    created_at timestamptz NOT NULL,\n    last_used_at timestamptz NOT NULL,\n    expires_at timestamptz NOT NULL,\n    revoked_at timestamptz\n);\nCREATE INDEX sessions_user ON sessions (user_id);\n-- Expired rows are deleted every hour.\nCREATE INDEX sessions_expires_at ON sessions (expires_at);\n-- Every second, the cache learns which sessions were ended.\nCREATE INDEX sessions_revoked_at ON sessions (revoked_at) WHERE revoked_at IS NOT NULL;\n\n-- A sign-in that a program has begun, and that a person approves in a browser.\nCREATE TABLE device_logins (\n    id uuid NOT NULL PRIMARY KEY,\n    -- The keyed hash of the code that the person enters.\n    code_hash bytea NOT NULL UNIQUE,\n    device_name varchar(200) NOT NULL,\n    ip_address varchar(39) NOT NULL,\n    -- The session in which the person has decided. It may have been removed since.\n    session_id uuid,\n    is_approved boolean NOT NULL DEFAULT false,\n    created_at timestamptz NOT NULL,\n    polled_at timestamptz,\n    used_at timestamptz,\n    expires_at timestamptz NOT NULL\n);\n-- Expired rows are deleted every hour.\nCREATE INDEX device_logins_expires_at ON device_logins (expires_at);\n\n-- A link or a code that was sent to one address for one purpose.\nCREATE TABLE challenges (\n    id uuid NOT NULL PRIMARY KEY,\n    -- Missing if there is no account. If somebody has forgotten the password of an unknown address, no mail is sent.\n    user_id uuid REFERENCES users (id) ON DELETE CASCADE,\n    purpose varchar(16) NOT NULL,\n    -- The mail address or the phone number.\n    address varchar(254) NOT NULL,\n    display_name varchar(200) NOT NULL DEFAULT '''',\n    locale varchar(35) NOT NULL,\n    -- A page of the gateway, or a URL of the application.\n    return_to varchar(8000) NOT NULL DEFAULT '''',\n    -- The service account that wants to verify the address, and the application for which it does that.\n    requester_id uuid,\n    application_id uuid,\n    application_name varchar(200) NOT NULL DEFAULT '''',\n    organisation_name varchar(200) NOT NULL DEFAULT '''',\n    organisation_id uuid,\n    wrong_codes integer NOT NULL DEFAULT 0,\n    created_at timestamptz NOT NULL,\n    expires_at timestamptz NOT NULL,\n    used_at timestamptz\n);\nCREATE INDEX challenges_user ON challenges (user_id);\nCREATE INDEX challenges_requester ON challenges (requester_id, address) WHERE requester_id IS NOT NULL;\n-- Expired rows are deleted every hour.\nCREATE INDEX challenges_expires_at ON challenges (expires_at);\n\nCREATE TABLE service_accounts (\n    id uuid NOT NULL PRIMARY KEY,\n    name varchar(64) NOT NULL UNIQUE,\n    secret_hash bytea NOT NULL,\n    -- Valid beside the new secret until the time of its end.\n    earlier_secret_hash bytea,\n    earlier_secret_expires_at timestamptz,\n    scopes text NOT NULL,\n    organisation_id uuid,\n    is_disabled boolean NOT NULL DEFAULT false,\n    -- The session that its tokens belong to. Ending it makes them invalid. Missing for Usher''s own services.\n    session_id uuid REFERENCES sessions (id),\n    created_at timestamptz NOT NULL\n);\n\n-- One sign-in of a person to an application, from the code to the last refresh token.\nCREATE TABLE client_sessions (\n    id uuid NOT NULL PRIMARY KEY,\n    -- The session and the user may have been removed since.\n    session_id uuid NOT NULL,\n    -- The session as the application knows it. It stays the same if the person signs in again.\n    sid uuid NOT NULL,\n    user_id uuid NOT NULL,\n    application_id uuid NOT NULL,\n    application_name varchar(200) NOT NULL,\n    organisation_id uuid,\n    scope varchar(200) NOT NULL,\n    claims varchar(200) NOT NULL,\n    nonce varchar(500) NOT NULL,\n    redirect_url varchar(2000) NOT NULL,\n    code_challenge varchar(43) NOT NULL,\n    signed_in_at timestamptz NOT NULL,\n    created_at timestamptz NOT NULL,\n    -- 0 until the code is used.\n    generation integer NOT NULL,\n    refreshed_at timestamptz,\n    expires_at timestamptz NOT NULL,\n    revoked_at timestamptz,\n    logout_confirmed_at timestamptz\n);\nCREATE INDEX client_sessions_user ON client_sessions (user_id);\n-- When a session ends, the applications learn it.\nCREATE INDEX client_sessions_session ON client_sessions (session_id);\nCREATE INDEX client_sessions_sid ON client_sessions (sid);\n-- Expired and revoked rows are deleted every hour, if their session has been deleted.\nCREATE INDEX client_sessions_expires_at ON client_sessions (expires_at);\nCREATE INDEX client_sessions_revoked ON client_sessions (id) WHERE revoked_at IS NOT NULL;\n\n-- The private keys that sign ID tokens, encrypted.\nCREATE TABLE id_token_keys (\n    id uuid NOT NULL PRIMARY KEY,\n    algorithm varchar(8) NOT NULL,\n    private_key bytea NOT NULL,\n    created_at timestamptz NOT NULL\n);\n', '\n', char(10)));
INSERT INTO factors VALUES (X'01A2DB8B3B767487AAAD8F57CBE67D4E', X'B8638748697D42FD88AA9D0AE82CF8A1', 'app', '', X'8F7ECEC33D67D90F7821C0083AFF58E99A9714816D44386066DB5A5297BF396F0673B23C4370D31711EA1A1FAE14D699', 59965988, '2027-01-03T12:34:24.758646+00:00', NULL);
INSERT INTO factors VALUES (X'01A2DB8B3B767487AAAD8F58FE8B8AEA', X'B8638748697D42FD88AA9D0AE82CF8A1', 'recovery_code', '', X'2200BF079D9F01916D902EC8ED5D460ED6C933C9897D6C6B647A394256F50167', 0, '2027-01-03T12:34:24.758919+00:00', NULL);
INSERT INTO factors VALUES (X'01A2DB8B3B767487AAAD8F597DA0A86E', X'B8638748697D42FD88AA9D0AE82CF8A1', 'recovery_code', '', X'E2198A6FA58726AC232D02A16C9B9BD50893163AE5FF1F2FA7F53985878B7078', 0, '2027-01-03T12:34:24.758947+00:00', NULL);
INSERT INTO factors VALUES (X'01A2DB8B3B767487AAAD8F5A4DA1D5C8', X'B8638748697D42FD88AA9D0AE82CF8A1', 'recovery_code', '', X'54A60DF35256152AA5F6FC0FF8B38BC7232DF86E9B248ACD92BDFAB694C6E5A1', 0, '2027-01-03T12:34:24.758991+00:00', NULL);
INSERT INTO factors VALUES (X'01A2DB8B3B777456B057CAE8C75AEA08', X'B8638748697D42FD88AA9D0AE82CF8A1', 'recovery_code', '', X'F88492AEA50EA803DB967A4A1731FB3F790185AE9E5B005ACCA259B8C6C67630', 0, '2027-01-03T12:34:24.759019+00:00', NULL);
INSERT INTO factors VALUES (X'01A2DB8B3B777456B057CAE91FEE3AF9', X'B8638748697D42FD88AA9D0AE82CF8A1', 'recovery_code', '', X'44DD6E16FBCCBFBEFF3F88858A2357CA08CBAB3E66489B52D4373303824F52E8', 0, '2027-01-03T12:34:24.759043+00:00', NULL);
INSERT INTO factors VALUES (X'01A2DB8B3B777456B057CAEA47A27E1C', X'B8638748697D42FD88AA9D0AE82CF8A1', 'recovery_code', '', X'A3FF23B269DADE78182138B5067BC77D8A26B869400C014B05BD0BD6E2EE51CA', 0, '2027-01-03T12:34:24.759069+00:00', NULL);
INSERT INTO factors VALUES (X'01A2DB8B3B777456B057CAEBC29106A2', X'B8638748697D42FD88AA9D0AE82CF8A1', 'recovery_code', '', X'848215552EC86644ED497F1B79462A720B43A16CF2C72D81CFF8F289010C60B0', 0, '2027-01-03T12:34:24.759093+00:00', NULL);
INSERT INTO factors VALUES (X'01A2DB8B3B777456B057CAEC2B3AB908', X'B8638748697D42FD88AA9D0AE82CF8A1', 'recovery_code', '', X'A7B296BEDD124E4D15DF3DE6913F6455DE91F2D1A5C72F651EF92BC3536EB9D8', 0, '2027-01-03T12:34:24.759118+00:00', NULL);
INSERT INTO factors VALUES (X'01A2DB8B3B777456B057CAED7697FA32', X'B8638748697D42FD88AA9D0AE82CF8A1', 'recovery_code', '', X'DF82D376EC0FFFDAFF53D524623ADEBE7075833ECC25A42D7EE0CE8908F878CC', 0, '2027-01-03T12:34:24.759142+00:00', NULL);
INSERT INTO factors VALUES (X'01A2DB8B3B777456B057CAEE0C7606B6', X'B8638748697D42FD88AA9D0AE82CF8A1', 'recovery_code', '', X'72CA79721CC45AAD527CFAF60127630911F97C00322131C4EB65218E2CA316A7', 0, '2027-01-03T12:34:24.759167+00:00', NULL);
INSERT INTO factors VALUES (X'01A2DB8B3BFF72D8B171EDF142D16614', X'B8638748697D42FD88AA9D0AE82CF8A1', 'passkey', '', X'7B2263726564223A7B226174746573746174696F6E223A7B2264617461223A224E6F6E65222C226D65746164617461223A224E6F6E65227D2C226174746573746174696F6E5F666F726D6174223A226E6F6E65222C226261636B75705F656C696769626C65223A66616C73652C226261636B75705F7374617465223A66616C73652C22636F756E746572223A302C2263726564223A7B226B6579223A7B2245435F454332223A7B226375727665223A22534543503235365231222C2278223A225A74504B645948444D6843536C6A69753434446B524D5A566F2D6B715A2D734F5F694A6B6A314E67414F38222C2279223A2232357748735A4D54634B4F6742725437563845735F307973324D5F37586C32327658425752612D7A7A4F30227D7D2C22747970655F223A224553323536227D2C22637265645F6964223A224C336270345A4E3576726D6A354E3259667849596E655853536F4177715045453651466A31484C614D3763222C22657874656E73696F6E73223A7B226170706964223A224E6F74526571756573746564222C22637265645F70726F7073223A2249676E6F726564222C22637265645F70726F74656374223A2249676E6F726564222C22686D61635F6372656174655F736563726574223A224E6F74526571756573746564227D2C22726567697374726174696F6E5F706F6C696379223A227265717569726564222C227472616E73706F727473223A6E756C6C2C22757365725F7665726966696564223A747275657D7D', 0, '2027-01-03T12:34:24.895357+00:00', NULL);
INSERT INTO factors VALUES (X'01A2DB8B55D6722680017A04C4051A5F', X'D86216D86738489590C1970CCB4FEF4E', 'passkey', '', X'7B2263726564223A7B226174746573746174696F6E223A7B2264617461223A224E6F6E65222C226D65746164617461223A224E6F6E65227D2C226174746573746174696F6E5F666F726D6174223A226E6F6E65222C226261636B75705F656C696769626C65223A66616C73652C226261636B75705F7374617465223A66616C73652C22636F756E746572223A302C2263726564223A7B226B6579223A7B2245435F454332223A7B226375727665223A22534543503235365231222C2278223A223262793051626D6365426D5A38696168515F3765736A76633177525076345778436A656E71714178377477222C2279223A227848534D4A5470495761754530645650347547335F4157782D73344D4770344932636F54367468454B5745227D7D2C22747970655F223A224553323536227D2C22637265645F6964223A22436E71645950414E744972544838613834416E52352D75494350636E5578633873306E4362415449447041222C22657874656E73696F6E73223A7B226170706964223A224E6F74526571756573746564222C22637265645F70726F7073223A2249676E6F726564222C22637265645F70726F74656374223A2249676E6F726564222C22686D61635F6372656174655F736563726574223A224E6F74526571756573746564227D2C22726567697374726174696F6E5F706F6C696379223A227265717569726564222C227472616E73706F727473223A6E756C6C2C22757365725F7665726966696564223A747275657D7D', 0, '2027-01-03T12:34:31.510208+00:00', NULL);
INSERT INTO factors VALUES (X'01A2DB8B55D6722680017A054CBD97B1', X'D86216D86738489590C1970CCB4FEF4E', 'recovery_code', '', X'84B969FC02C9A46462AB0DE989DCEA4201354B91039DB8BC033B450745C50F08', 0, '2027-01-03T12:34:31.510892+00:00', NULL);
INSERT INTO factors VALUES (X'01A2DB8B55D6722680017A069B1D7A2C', X'D86216D86738489590C1970CCB4FEF4E', 'recovery_code', '', X'542DD64A172FE321448DF01C3AAD0D52767044EA7339B735F9F67C956C3003F4', 0, '2027-01-03T12:34:31.510905+00:00', NULL);
INSERT INTO factors VALUES (X'01A2DB8B55D6722680017A071613FC68', X'D86216D86738489590C1970CCB4FEF4E', 'recovery_code', '', X'BA27A25A800A4AB2B7D072EA2879B0BF9635B8491771739EB5741AB1E2EB5BB4', 0, '2027-01-03T12:34:31.510915+00:00', NULL);
INSERT INTO factors VALUES (X'01A2DB8B55D6722680017A087A15D17F', X'D86216D86738489590C1970CCB4FEF4E', 'recovery_code', '', X'90A7CCC4A0926A978BF6032C953D72EA22A5C8871CB0D8348B1B95FD5BA3CE5F', 0, '2027-01-03T12:34:31.510926+00:00', NULL);
INSERT INTO factors VALUES (X'01A2DB8B55D6722680017A09A509B0FA', X'D86216D86738489590C1970CCB4FEF4E', 'recovery_code', '', X'3DEDA03216A508263BDAE7BB166FBDB9FF9C0F436DB026A95CF715BD91880517', 0, '2027-01-03T12:34:31.510937+00:00', NULL);
INSERT INTO factors VALUES (X'01A2DB8B55D6722680017A0AFB712D18', X'D86216D86738489590C1970CCB4FEF4E', 'recovery_code', '', X'48452F7E6F9EE167DB21662C4109C6BA9E4FB0418977DC0ABDB5697C75ABF388', 0, '2027-01-03T12:34:31.510948+00:00', NULL);
INSERT INTO factors VALUES (X'01A2DB8B55D6722680017A0B8B875670', X'D86216D86738489590C1970CCB4FEF4E', 'recovery_code', '', X'AE374FDC17E25EB39494A78EA9DBEE117CD6274481DD2856B9A1C6B0391B7722', 0, '2027-01-03T12:34:31.510958+00:00', NULL);
INSERT INTO factors VALUES (X'01A2DB8B55D6722680017A0C77321A75', X'D86216D86738489590C1970CCB4FEF4E', 'recovery_code', '', X'4FCB2DC0122C8CCABE1C89F75D711140E33CF206E0D80320FBA071C9B58B17BE', 0, '2027-01-03T12:34:31.510968+00:00', NULL);
INSERT INTO factors VALUES (X'01A2DB8B55D6722680017A0D3253E1BC', X'D86216D86738489590C1970CCB4FEF4E', 'recovery_code', '', X'D94666A2D5C22BF1AC4D2D6099FB63472817E8956D1FF8769693119700DE5255', 0, '2027-01-03T12:34:31.510979+00:00', NULL);
INSERT INTO factors VALUES (X'01A2DB8B55D6722680017A0E72704865', X'D86216D86738489590C1970CCB4FEF4E', 'recovery_code', '', X'57352658848DD174F962BCE8A1F4D9A07FC3D596E7D758928B3FEC59A12A9148', 0, '2027-01-03T12:34:31.510989+00:00', NULL);
INSERT INTO directories VALUES (X'01A2DB8B3D0173C6AEC25B0A927493DC', 3, 'Entra', 'http://127.0.0.1:39179/0b0a8f0e-6a52-4c1d-9a57-3f1c0d7e2b11/v2.0', 'usher-client', X'82F2ADBDCD2C2C603DE3E89AE7FF75030F5D3BE164FFC6C47999AA15C36F327F1D9BA4DBDCF3E991A94ED7', 0, '', '', X'', '', '', '', '', 1, '', NULL, '2027-01-03T12:34:25.154077+00:00', 0, '', '', 0, '2027-01-03T12:34:34.612485+00:00', 3, '', 0, NULL);
INSERT INTO directories VALUES (X'01A2DB8B4E87725AAE8EE5A8CB933E34', 1, 'Globex staff', 'http://127.0.0.1:42525/0b0a8f0e-6a52-4c1d-9a57-3f1c0d7e2b11/v2.0', 'usher-client', X'72E46222AE0EE2F5A04245C263C62298386C8B1DEF7FE6B9368F9894CBB2ACD914752BF5B08F3F00C2D01C', 0, '', '', X'', '', '', '', '', NULL, '', NULL, '2027-01-03T12:34:29.639794+00:00', NULL, '', 'globex.example', 0, '2027-01-03T12:34:34.696674+00:00', 1, '', 0, NULL);
INSERT INTO directory_domains VALUES ('staff.example', X'01A2DB8B3D0173C6AEC25B0A927493DC');
INSERT INTO formats VALUES (2, replace('-- Each column has a constant default or none, so no row is rewritten. The table is locked for a moment, and then for\n-- the time in which the empty index is made.\n\n-- An earlier address whose reader wants the account back; empty if there is no dispute.\nALTER TABLE users ADD COLUMN former_email varchar(254) NOT NULL DEFAULT '''';\n-- The time at which that address gets the account. Missing if an administrator must decide.\nALTER TABLE users ADD COLUMN dispute_ends_at timestamptz;\n-- Every second, Usher looks for disputes that end.\nCREATE INDEX users_dispute_ends_at ON users (dispute_ends_at) WHERE dispute_ends_at IS NOT NULL;\n\n-- The time zone of the pages; empty if the person has not chosen one.\nALTER TABLE users ADD COLUMN time_zone varchar(64) NOT NULL DEFAULT '''';\n\n-- The address that the account gets when this link expires unused; empty for other links.\nALTER TABLE challenges ADD COLUMN replacement varchar(254) NOT NULL DEFAULT '''';\n-- Every second, Usher looks for addresses to replace.\nCREATE INDEX challenges_replacements ON challenges (expires_at) WHERE replacement <> '''' AND used_at IS NULL;\n\n-- The claims that an application has asked for by name, for its ID tokens.\nALTER TABLE client_sessions ADD COLUMN id_token_claims varchar(200) NOT NULL DEFAULT '''';\n-- The time at which Usher found that the person had lost their access to the application.\nALTER TABLE client_sessions ADD COLUMN access_lost_at timestamptz;\n-- When an application changes, Usher looks at its sign-ins. Building the index locks the table for writing: about a\n-- second for a million sign-ins.\nCREATE INDEX client_sessions_application ON client_sessions (application_id, id);\n\n-- The application for which a person has created their own account, and when. Null for invited people.\nALTER TABLE users ADD COLUMN signed_up_with uuid;\nALTER TABLE users ADD COLUMN signed_up_at timestamptz;\n\n-- The number to which a code was sent that the person has entered. It counts while it is equal to `phone`.\nALTER TABLE users ADD COLUMN confirmed_phone varchar(16) NOT NULL DEFAULT '''';\n-- The time since which the person has had a passkey or an authenticator app. Null while they have none.\nALTER TABLE users ADD COLUMN first_factor_at timestamptz;\n-- The wrong codes since the last right one, and the end of the pause that they have caused.\nALTER TABLE users ADD COLUMN wrong_codes integer NOT NULL DEFAULT 0;\nALTER TABLE users ADD COLUMN codes_paused_until timestamptz;\n-- The first administrator who wants to remove all factors, and the time of the removal once a second one agrees.\nALTER TABLE users ADD COLUMN reset_requester_id uuid;\nALTER TABLE users ADD COLUMN reset_requested_at timestamptz;\nALTER TABLE users ADD COLUMN reset_due_at timestamptz;\n-- Every second, Usher looks for factors to remove.\nCREATE INDEX users_reset_due_at ON users (reset_due_at) WHERE reset_due_at IS NOT NULL;\n\n-- The ways in which the person has proved who they are, separated by spaces, and when they last did.\nALTER TABLE sessions ADD COLUMN methods varchar(100) NOT NULL DEFAULT ''password'';\nALTER TABLE sessions ADD COLUMN proved_at timestamptz;\nALTER TABLE client_sessions ADD COLUMN methods varchar(100) NOT NULL DEFAULT ''password'';\n\n-- The progress of a challenge for a second factor, as JSON, and the session that it strengthens.\nALTER TABLE challenges ADD COLUMN state text NOT NULL DEFAULT '''';\nALTER TABLE challenges ADD COLUMN session_id uuid;\n\n-- Passkeys, authenticator apps and recovery codes.\nCREATE TABLE factors (\n    id uuid NOT NULL PRIMARY KEY,\n    user_id uuid NOT NULL REFERENCES users (id) ON DELETE CASCADE,\n    kind varchar(16) NOT NULL,\n    display_name varchar(200) NOT NULL,\n    -- The public key of a passkey, the encrypted secret of an app, or the hash of a recovery code.\n    data bytea NOT NULL,\n    -- The time step of the last code of an app.\n    last_step bigint NOT NULL,\n    created_at timestamptz NOT NULL,\n    last_used_at timestamptz\n);\nCREATE INDEX factors_user ON factors (user_id);\n\n-- The browsers in which a password is enough, because the person has proved a second factor there.\nCREATE TABLE remembered_browsers (\n    id uuid NOT NULL PRIMARY KEY,\n    user_id uuid NOT NULL REFERENCES users (id) ON DELETE CASCADE,\n    is_strong boolean NOT NULL,\n    created_at timestamptz NOT NULL\n);\nCREATE INDEX remembered_browsers_user ON remembered_browsers (user_id);\n-- Old rows are deleted every hour.\nCREATE INDEX remembered_browsers_created_at ON remembered_browsers (created_at);\n\n-- The providers of OpenID Connect at which people sign in, each perhaps with an LDAP server that finds them.\nCREATE TABLE directories (\n    id uuid NOT NULL PRIMARY KEY,\n    version integer NOT NULL,\n    display_name varchar(200) NOT NULL,\n    issuer varchar(500) NOT NULL UNIQUE,\n    client_id varchar(500) NOT NULL,\n    -- This and `ldap_password` are encrypted.\n    client_secret bytea NOT NULL,\n    trusts_mfa boolean NOT NULL,\n    ldap_url varchar(500) NOT NULL,\n    ldap_bind_name varchar(500) NOT NULL,\n    ldap_password bytea NOT NULL,\n    ldap_base varchar(500) NOT NULL,\n    ldap_filter text NOT NULL,\n    authorities text NOT NULL,\n    -- Identifiers, separated by spaces.\n    search_organisations text NOT NULL,\n    -- Whether the last token had the claim that vouches for an address. Null before the first sign-in.\n    has_address_claim boolean,\n    last_failure varchar(500) NOT NULL,\n    last_failure_at timestamptz,\n    created_at timestamptz NOT NULL\n);\n\nCREATE TABLE directory_domains (\n    domain varchar(254) NOT NULL PRIMARY KEY,\n    directory_id uuid NOT NULL REFERENCES directories (id) ON DELETE CASCADE\n);\n\n-- The person''s identity in a directory. The subject counts only while the directory is set.\nALTER TABLE users ADD COLUMN directory_id uuid REFERENCES directories (id) ON DELETE SET NULL;\nALTER TABLE users ADD COLUMN directory_subject varchar(255) NOT NULL DEFAULT '''';\nCREATE UNIQUE INDEX users_directory ON users (directory_id, directory_subject) WHERE directory_id IS NOT NULL;\n-- False if `password_hash` is random, because a directory has replaced the password.\nALTER TABLE users ADD COLUMN has_password boolean NOT NULL DEFAULT true;\n\n-- For a sign-in at a directory: its time there, and the latest end of the session and its tokens.\nALTER TABLE sessions ADD COLUMN authenticated_at timestamptz;\nALTER TABLE sessions ADD COLUMN ends_at timestamptz;\nALTER TABLE client_sessions ADD COLUMN ends_at timestamptz;\n', '\n', char(10)), '0.5.0+cb3d498', 1);
INSERT INTO formats VALUES (3, replace('-- Each column has a constant default or none, so adding it rewrites no row.\n\n-- The time of the first password, once the person has changed it. Until then, `password_changed_at` is that time.\nALTER TABLE users ADD COLUMN first_password_at timestamptz;\n\n-- For the list of users. Changes of users wait while the index is built.\nCREATE INDEX users_created_at ON users (created_at, id);\n\nALTER TABLE users ADD COLUMN last_sign_in_at timestamptz;\n-- Open sessions are all that is known of earlier sign-ins.\nUPDATE users SET last_sign_in_at = (SELECT max(created_at) FROM sessions WHERE sessions.user_id = users.id)\n    WHERE id IN (SELECT user_id FROM sessions);\n\n-- The number of times that the account''s lockouts were lifted.\nALTER TABLE users ADD COLUMN unlocks integer NOT NULL DEFAULT 0;\n\n-- For the count of MFA lockouts. Changes of users wait while the index is built.\nCREATE INDEX users_codes_paused_until ON users (codes_paused_until) WHERE codes_paused_until IS NOT NULL;\n\nCREATE TABLE sign_ins (\n    id uuid NOT NULL PRIMARY KEY,\n    user_id uuid NOT NULL REFERENCES users (id) ON DELETE CASCADE,\n    attempted_at timestamptz NOT NULL,\n    attempts integer NOT NULL,\n    outcome integer NOT NULL,\n    methods text NOT NULL,\n    application_id uuid,\n    application_name text NOT NULL,\n    device_name text NOT NULL,\n    device_number integer,\n    network text NOT NULL\n);\nCREATE INDEX sign_ins_of_user ON sign_ins (user_id, attempted_at, id);\n\n-- The name as SSO last set it. Names from earlier versions have none, and so count as edited.\nALTER TABLE users ADD COLUMN directory_name text NOT NULL DEFAULT '''';\n\nALTER TABLE directories ADD COLUMN has_amr_claim boolean;\nALTER TABLE directories ADD COLUMN trial_failure text NOT NULL DEFAULT '''';\n\n-- True for the words of earlier releases, which a timer replaces.\n-- Altered tables stay locked while the index is built: about a second for a million users.\nALTER TABLE user_words ADD COLUMN is_stale boolean NOT NULL DEFAULT true;\nCREATE INDEX user_words_stale ON user_words (user_id) WHERE is_stale;\n\n-- The keys by which `usher apply` finds what it has created or adopted.\nCREATE TABLE resource_keys (\n    kind text NOT NULL,\n    key text NOT NULL,\n    resource_id uuid NOT NULL,\n    PRIMARY KEY (kind, key)\n);\nCREATE UNIQUE INDEX resource_keys_resource ON resource_keys (resource_id);\n\n-- True for an imported account whose person has not confirmed their address.\nALTER TABLE users ADD COLUMN is_email_unverified boolean NOT NULL DEFAULT false;\n-- For the count of imported password hashes.\nCREATE INDEX users_imported_hashes ON users (id) WHERE substr(password_hash, 1, 9) = ''imported:'';\n\n-- The people whom an import has handled. A row outlives its user, so that a second run does not bring them back.\nCREATE TABLE imported_people (\n    subject_hash bytea NOT NULL PRIMARY KEY,\n    source text NOT NULL,\n    user_id uuid NOT NULL,\n    email_hash bytea NOT NULL,\n    account_hash bytea NOT NULL,\n    written_at timestamptz\n);\nCREATE UNIQUE INDEX imported_people_user ON imported_people (user_id, source);\n\n-- The encrypted key of those hashes, and a row that proves the secret key.\nCREATE TABLE import_keys (\n    id uuid NOT NULL PRIMARY KEY,\n    key bytea NOT NULL\n);\n\n-- The `sub` by which the application knows the person. Empty if it is their identifier.\nALTER TABLE client_sessions ADD COLUMN former_subject text NOT NULL DEFAULT '''';\n\n-- The directory that has provisioned or adopted the account with SCIM.\nALTER TABLE users ADD COLUMN provisioned_by uuid REFERENCES directories (id) ON DELETE SET NULL;\nCREATE INDEX users_provisioned_by ON users (provisioned_by) WHERE provisioned_by IS NOT NULL;\n-- Bits: 1 for an administrator, 2 for the directory. They count only while the status is `suspended`.\nALTER TABLE users ADD COLUMN suspension_causes integer NOT NULL DEFAULT 0;\n-- The hash of the `externalId` that the SCIM user had when `provisioned_by` last deactivated them.\nALTER TABLE users ADD COLUMN leaver_external_id_hash bytea;\n\n-- At most two of a directory are valid. A few revoked ones stay, so that their use is noticed.\nCREATE TABLE scim_tokens (\n    secret_hash bytea NOT NULL PRIMARY KEY,\n    directory_id uuid NOT NULL REFERENCES directories (id) ON DELETE CASCADE,\n    created_at timestamptz NOT NULL,\n    expires_at timestamptz,\n    last_used_at timestamptz\n);\n\n-- The users as their directories have sent them. Filters compare hashes, so that any text fits into an index.\nCREATE TABLE scim_users (\n    user_id uuid NOT NULL REFERENCES users (id) ON DELETE CASCADE,\n    directory_id uuid NOT NULL REFERENCES directories (id) ON DELETE CASCADE,\n    sort_key uuid NOT NULL,\n    user_name_hash bytea NOT NULL,\n    external_id_hash bytea,\n    email_hash bytea,\n    is_active boolean NOT NULL,\n    record text NOT NULL,\n    created_at timestamptz NOT NULL,\n    updated_at timestamptz NOT NULL,\n    PRIMARY KEY (user_id, directory_id)\n);\nCREATE UNIQUE INDEX scim_users_user_name ON scim_users (user_name_hash, directory_id);\nCREATE INDEX scim_users_external_id ON scim_users (external_id_hash, directory_id, sort_key);\nCREATE INDEX scim_users_email ON scim_users (email_hash, directory_id, sort_key);\nCREATE INDEX scim_users_of_directory ON scim_users (directory_id, sort_key);\n\n-- The last successful and the last failed SCIM requests of each directory.\nCREATE TABLE scim_requests (\n    id uuid NOT NULL PRIMARY KEY,\n    directory_id uuid NOT NULL REFERENCES directories (id) ON DELETE CASCADE,\n    is_failure boolean NOT NULL,\n    requested_at timestamptz NOT NULL,\n    method text NOT NULL,\n    endpoint text NOT NULL,\n    resource_id uuid,\n    status integer NOT NULL,\n    detail text NOT NULL,\n    conflict_id uuid\n);\nCREATE INDEX scim_requests_of_directory ON scim_requests (directory_id, is_failure, id);\n', '\n', char(10)), '0.5.0+cb3d498', 3);
INSERT INTO formats VALUES (4, replace('-- The runs of `usher after-restore`.\nCREATE TABLE restores (\n    id uuid PRIMARY KEY,\n    created_at timestamptz NOT NULL\n);\n\n-- What a copy needs if an event is late or lost. Each column has a constant default or none, so no row is rewritten.\nALTER TABLE users ADD COLUMN deactivated_at timestamptz;\nALTER TABLE users ADD COLUMN suspended_at timestamptz;\nALTER TABLE users ADD COLUMN given_up_email text;\nALTER TABLE former_users ADD COLUMN is_erased boolean NOT NULL DEFAULT false;\nALTER TABLE former_users ADD COLUMN replaced_by uuid;\n\n-- A draft has no rows in `directory_domains`, so no release sends anybody to it.\nALTER TABLE directories ADD COLUMN draft_domains text NOT NULL DEFAULT '''';\nALTER TABLE directories ADD COLUMN has_passed_trial boolean NOT NULL DEFAULT false;\nALTER TABLE scim_requests ADD COLUMN resource_name text NOT NULL DEFAULT '''';\n\n-- For thousands of directories. Earlier releases have at most 100, so these indexes are built at once.\nALTER TABLE directories ADD COLUMN twins_searched_at timestamptz;\nCREATE INDEX directories_searchable ON directories (id) WHERE search_organisations <> '''';\nCREATE INDEX directory_domains_of_directory ON directory_domains (directory_id, domain);\nCREATE INDEX scim_tokens_of_directory ON scim_tokens (directory_id);\n\n-- The words of their names and domains, to search by.\nALTER TABLE directories ADD COLUMN indexed_version integer NOT NULL DEFAULT 0;\nCREATE TABLE directory_words (\n    word bytea NOT NULL,\n    directory_id uuid NOT NULL REFERENCES directories (id) ON DELETE CASCADE,\n    is_stale boolean NOT NULL,\n    PRIMARY KEY (word, directory_id)\n);\nCREATE INDEX directory_words_of_directory ON directory_words (directory_id);\n\n-- Finds a leaver who returns. Building it reads the table of users once.\nCREATE INDEX users_leavers ON users (leaver_external_id_hash) WHERE leaver_external_id_hash IS NOT NULL;\n\n-- The people of directories who may or may not own an account.\nCREATE TABLE directory_conflicts (\n    id uuid NOT NULL PRIMARY KEY,\n    directory_id uuid NOT NULL REFERENCES directories (id) ON DELETE CASCADE,\n    account_id uuid NOT NULL REFERENCES users (id) ON DELETE CASCADE,\n    claimant_hash bytea NOT NULL,\n    kind integer NOT NULL,\n    is_sso boolean NOT NULL,\n    claimant_name text NOT NULL,\n    claimant_email text NOT NULL,\n    claimant_id text NOT NULL,\n    is_claimant_active boolean NOT NULL,\n    account_email text NOT NULL,\n    own_account_id uuid REFERENCES users (id) ON DELETE CASCADE,\n    is_same_person boolean,\n    attempted_at timestamptz NOT NULL\n);\nCREATE UNIQUE INDEX directory_conflicts_claimant ON directory_conflicts (directory_id, claimant_hash, account_id);\nCREATE INDEX directory_conflicts_of_directory ON directory_conflicts (directory_id, id);\nCREATE INDEX directory_conflicts_account ON directory_conflicts (account_id);\nCREATE INDEX directory_conflicts_own_account ON directory_conflicts (own_account_id);\nCREATE INDEX directory_conflicts_email ON directory_conflicts (claimant_email);\n\nALTER TABLE scim_users ADD COLUMN replaces_soft_deleted boolean NOT NULL DEFAULT false;\n\n-- The list of suspended users. Writes to the table wait while it is read once.\nCREATE INDEX users_suspended ON users (created_at, id) WHERE status = ''suspended'';\n\n-- The workload that signs in without the secret. The defaults are constant, so no row is rewritten.\nALTER TABLE service_accounts ADD COLUMN workload_issuer text NOT NULL DEFAULT '''';\nALTER TABLE service_accounts ADD COLUMN workload_subject text NOT NULL DEFAULT '''';\n\n-- The settings that a file of `usher apply` keeps with a key. No row is rewritten.\nALTER TABLE resource_keys ADD COLUMN secret_version integer NOT NULL DEFAULT 0;\nALTER TABLE resource_keys ADD COLUMN is_protected boolean NOT NULL DEFAULT false;\n\n-- For the deletion of a root. Writes to each table wait while it is read once: about a second for a million rows.\nCREATE INDEX service_accounts_organisation ON service_accounts (organisation_id);\nCREATE INDEX client_sessions_organisation ON client_sessions (organisation_id) WHERE organisation_id IS NOT NULL;\nCREATE INDEX challenges_organisation ON challenges (organisation_id) WHERE organisation_id IS NOT NULL;\nCREATE INDEX sign_ins_application ON sign_ins (application_id) WHERE application_id IS NOT NULL;\nCREATE INDEX users_signed_up_with ON users (signed_up_with) WHERE signed_up_with IS NOT NULL;\n\n-- The queue of erasures. By the default, every account that an earlier release removes is looked at.\n-- Writes to each table wait while it is read once: about a second for a million rows.\nALTER TABLE former_users ADD COLUMN erased_at timestamptz;\nALTER TABLE former_users ADD COLUMN clear_at timestamptz DEFAULT ''1970-01-01T00:00:00+00:00'';\nCREATE INDEX former_users_due ON former_users (clear_at) WHERE clear_at IS NOT NULL;\nCREATE INDEX former_users_replaced_by ON former_users (replaced_by) WHERE replaced_by IS NOT NULL;\nCREATE INDEX challenges_address ON challenges (address) WHERE user_id IS NULL;\nCREATE INDEX device_logins_session ON device_logins (session_id);\n\n-- The addresses that accounts have given up. A row outlives its user until the erasure is complete.\nCREATE TABLE former_addresses (\n    user_id uuid NOT NULL,\n    held_until timestamptz NOT NULL,\n    email text NOT NULL,\n    PRIMARY KEY (user_id, held_until, email)\n);\nCREATE INDEX former_addresses_email ON former_addresses (email, held_until);\n\n-- Keeps the client IDs of applications and the names of service accounts apart.\nCREATE TABLE client_ids (\n    id uuid PRIMARY KEY,\n    is_reserved boolean NOT NULL\n);\n\n-- Only new tables, so this file locks nothing that is in use.\n\n-- Recent events that Usher''s own consumers depend on. Each gets its number and nonce after its commit.\nCREATE TABLE event_log (\n    id uuid NOT NULL PRIMARY KEY,\n    number bigint UNIQUE,\n    nonce bigint,\n    routing_key text NOT NULL,\n    subject uuid NOT NULL,\n    payload bytea NOT NULL,\n    traceparent text,\n    created_at timestamptz NOT NULL\n);\nCREATE INDEX event_log_unnumbered ON event_log (id) WHERE number IS NULL;\n\n-- One row: the last event that was numbered, and the last that was pruned.\nCREATE TABLE event_log_bounds (\n    id integer NOT NULL PRIMARY KEY,\n    last_number bigint NOT NULL,\n    pruned_number bigint NOT NULL,\n    pruned_nonce bigint NOT NULL\n);\nINSERT INTO event_log_bounds VALUES (1, 0, 0, 0);\n\n-- Events that the broker has confirmed, until their consumer is done with them.\nCREATE TABLE sent_events (\n    id uuid NOT NULL PRIMARY KEY,\n    queue text NOT NULL,\n    routing_key text NOT NULL,\n    subject uuid NOT NULL,\n    payload bytea NOT NULL,\n    created_at timestamptz NOT NULL,\n    due_at timestamptz NOT NULL,\n    overdue_at timestamptz NOT NULL\n);\nCREATE INDEX sent_events_overdue ON sent_events (queue, overdue_at);\n\n-- How far this service has read the logs of the others.\nCREATE TABLE event_cursors (\n    source text NOT NULL PRIMARY KEY,\n    number bigint NOT NULL,\n    nonce bigint NOT NULL,\n    epoch bigint NOT NULL,\n    gaps bigint NOT NULL\n);\n\n-- Events that a cursor has passed before their consumer had handled them.\nCREATE TABLE missed_events (\n    consumer text NOT NULL,\n    event_id uuid NOT NULL,\n    source text NOT NULL,\n    event bytea NOT NULL,\n    created_at timestamptz NOT NULL,\n    is_urgent boolean NOT NULL,\n    available_at timestamptz NOT NULL,\n    attempts integer NOT NULL,\n    PRIMARY KEY (consumer, event_id)\n);\nCREATE INDEX missed_events_oldest ON missed_events (consumer, created_at);\nCREATE INDEX missed_events_due ON missed_events (consumer, is_urgent DESC, available_at);\n\n-- One row: the schedule of the comparison with another service''s originals.\nCREATE TABLE full_sync (\n    id integer NOT NULL PRIMARY KEY,\n    due_at timestamptz,\n    gaps bigint NOT NULL,\n    has_older_process boolean NOT NULL,\n    run bigint NOT NULL,\n    restore_run bigint NOT NULL,\n    after_id uuid\n);\nINSERT INTO full_sync VALUES (1, NULL, 0, false, 0, -1, NULL);\n\n-- At most one row: the broker that has last accepted a login.\nCREATE TABLE known_broker (\n    id integer NOT NULL PRIMARY KEY,\n    fingerprint bytea NOT NULL\n);\n', '\n', char(10)), '0.5.0+cb3d498', 1);
INSERT INTO formats VALUES (5, replace('-- The given and family name, of an account and in a proposed correction. No table is rewritten.\nALTER TABLE users ADD COLUMN given_name text NOT NULL DEFAULT '''';\nALTER TABLE users ADD COLUMN family_name text NOT NULL DEFAULT '''';\nALTER TABLE users ADD COLUMN name_version bigint NOT NULL DEFAULT 0;\nALTER TABLE challenges ADD COLUMN given_name text NOT NULL DEFAULT '''';\nALTER TABLE challenges ADD COLUMN family_name text NOT NULL DEFAULT '''';\n-- The accounts that may still get these parts from their SCIM record. Sign-ins wait for one scan of the table.\nCREATE INDEX users_name_parts_due ON users (id) WHERE name_version = 0 AND provisioned_by IS NOT NULL;\n-- The time since which a passkey or a linked identity stands for the password. No table is rewritten.\nALTER TABLE users ADD COLUMN passwordless_since timestamptz;\n-- It tells this release''s changes of a password from those of older ones. No table is rewritten.\nALTER TABLE users ADD COLUMN password_version bigint NOT NULL DEFAULT 0;\n-- The applications to which somebody has signed in.\nCREATE TABLE used_applications (\n    id uuid NOT NULL PRIMARY KEY\n);\n-- True if the person has consented to the scope `api.manage`. No table is rewritten.\nALTER TABLE client_sessions ADD COLUMN has_manage_consent boolean NOT NULL DEFAULT false;\n-- The listed API that a sign-in has named. No table is rewritten.\nALTER TABLE client_sessions ADD COLUMN api_id uuid;\n-- The used refresh tokens that may come again. No table is rewritten.\nALTER TABLE client_sessions ADD COLUMN refresh_history text NOT NULL DEFAULT '''';\n-- The expiry date of a directory''s client secret, and its refusal by the provider. No table is rewritten.\nALTER TABLE directories ADD COLUMN client_secret_expires_on text NOT NULL DEFAULT '''';\nALTER TABLE directories ADD COLUMN is_secret_refused boolean NOT NULL DEFAULT false;\nCREATE INDEX directories_secret_expiry ON directories (client_secret_expires_on) WHERE client_secret_expires_on <> '''';\nCREATE INDEX directories_secret_refused ON directories (id) WHERE is_secret_refused;\n-- The progress of signing out the people of a removed domain. Sign-ins wait for one scan of `users`.\nALTER TABLE directories ADD COLUMN sign_out_after_id uuid;\nCREATE INDEX directories_signing_out ON directories (sign_out_after_id) WHERE sign_out_after_id IS NOT NULL;\nCREATE INDEX users_of_directory ON users (directory_id, id) WHERE directory_id IS NOT NULL;\n-- API credentials: the service accounts that a root''s owners make. No table is rewritten.\nALTER TABLE service_accounts ADD COLUMN label text NOT NULL DEFAULT '''';\nALTER TABLE service_accounts ADD COLUMN creator_id uuid;\nALTER TABLE service_accounts ADD COLUMN last_used_at timestamptz;\n-- The providers of social sign-in.\nCREATE TABLE social_providers (\n    id uuid NOT NULL PRIMARY KEY,\n    version integer NOT NULL,\n    preset integer NOT NULL,\n    display_name text NOT NULL,\n    issuer text NOT NULL UNIQUE,\n    client_id text NOT NULL,\n    client_secret bytea NOT NULL,\n    client_secret_expires_on text NOT NULL,\n    is_secret_refused boolean NOT NULL,\n    authorities text NOT NULL,\n    is_draft boolean NOT NULL,\n    has_sent_token boolean NOT NULL,\n    last_failure text NOT NULL,\n    last_failure_at timestamptz,\n    created_at timestamptz NOT NULL\n);\n-- The identities at social providers with which people sign in.\nCREATE TABLE linked_identities (\n    id uuid NOT NULL PRIMARY KEY,\n    user_id uuid NOT NULL REFERENCES users (id) ON DELETE CASCADE,\n    provider_id uuid NOT NULL REFERENCES social_providers (id) ON DELETE CASCADE,\n    issuer text NOT NULL,\n    subject text NOT NULL,\n    email text NOT NULL,\n    created_at timestamptz NOT NULL\n);\nCREATE UNIQUE INDEX linked_identities_subject ON linked_identities (provider_id, issuer, subject);\nCREATE UNIQUE INDEX linked_identities_user ON linked_identities (user_id, provider_id);\n-- The emails that the people of a deleted social provider are still to get. That of an erased user is dropped.\nCREATE TABLE unlink_notices (\n    id uuid NOT NULL PRIMARY KEY,\n    user_id uuid NOT NULL,\n    provider_name text NOT NULL,\n    created_at timestamptz NOT NULL\n);\n\n-- Releases up to 0.4.0 rename an account without raising `name_version`. That outdates the parts of its name.\nCREATE TRIGGER clear_outdated_name_parts AFTER UPDATE OF display_name ON users FOR EACH ROW\nWHEN NEW.display_name <> OLD.display_name AND NEW.name_version = OLD.name_version\nBEGIN\n    UPDATE users SET given_name = '''', family_name = '''', name_version = 0 WHERE id = NEW.id;\nEND;\n-- Releases up to 0.4.0 keep linked identities, and a passkey as an own way in. So these end here when such a release\n-- replaces or removes the password, or when SCIM reactivates a leaver (bit 2) who is not linked to its directory.\nCREATE TRIGGER end_outdated_sign_in_methods AFTER UPDATE OF password_changed_at, suspension_causes ON users FOR EACH ROW\nWHEN (NEW.password_changed_at <> OLD.password_changed_at AND NEW.password_version = OLD.password_version)\n    OR ((OLD.suspension_causes & 2) > (NEW.suspension_causes & 2)\n        AND NEW.provisioned_by = OLD.provisioned_by AND NEW.directory_id IS NOT NEW.provisioned_by)\nBEGIN\n    DELETE FROM linked_identities WHERE user_id = NEW.id;\n    UPDATE users SET passwordless_since = NULL WHERE id = NEW.id AND NOT has_password;\nEND;\n\n-- The error with which a missed event last failed. No table is rewritten.\nALTER TABLE missed_events ADD COLUMN last_error text NOT NULL DEFAULT '''';\n\n-- The time of an event''s next attempt, which a claim leaves unchanged. No table is rewritten, but the outbox is locked\n-- until the commit.\nALTER TABLE outbox ADD COLUMN planned_at timestamptz;\n', '\n', char(10)), '0.5.0+cb3d498', 1);
INSERT INTO sign_ins VALUES (X'01A2DB8731403293E465BBCE65E1E57B', X'DF99B9D2CA4B4942BCE228FD110DDE97', '2027-01-03T12:34:22.132466+00:00', 2, 1, 'password', NULL, '', '', NULL, '127.0.0.1');
INSERT INTO sign_ins VALUES (X'01A2DB8731406909D132925DFF3628A0', X'01A0D88F298F754FBAF83AAABD4BFDB3', '2027-01-03T12:34:21.262927+00:00', 1, 1, 'password', NULL, '', '', NULL, '127.0.0.1');
INSERT INTO sign_ins VALUES (X'01A2DB873140FE01DC26567A7FBCE071', X'B5BF169938A7493F873998B50EC512AD', '2027-01-03T12:34:24.119476+00:00', 4, 1, 'password', NULL, '', '', NULL, '127.0.0.1');
INSERT INTO sign_ins VALUES (X'01A2DB87314068DE60AF1AD7EE94A6FF', X'B5BF169938A7493F873998B50EC512AD', '2027-01-03T12:34:22.994979+00:00', 1, 1, 'password', X'01A2DB8B334676FDB7A0E4E1A4D6133F', 'Payroll', '', NULL, '');
INSERT INTO sign_ins VALUES (X'01A2DB873140F6BAA06B258A516CB92E', X'B5BF169938A7493F873998B50EC512AD', '2027-01-03T12:34:23.502764+00:00', 1, 2, 'password', NULL, '', '', NULL, '127.0.0.1');
INSERT INTO sign_ins VALUES (X'01A2DB873140778C7F90B7D8646B4F3E', X'B8638748697D42FD88AA9D0AE82CF8A1', '2027-01-03T12:34:24.604665+00:00', 2, 1, 'password', NULL, '', '', NULL, '127.0.0.1');
INSERT INTO sign_ins VALUES (X'01A2DB873140621AB8E1210EE6455E83', X'24287ADE8E8F4CBCB98ADE9A5B75F9AF', '2027-01-03T12:34:25.492413+00:00', 1, 1, 'directory', NULL, '', '', NULL, '127.0.0.1');
INSERT INTO sign_ins VALUES (X'01A2DB87314028570C028E7DDC8AA448', X'3DF2FD786E134EA2AF6D84BA39CFD785', '2027-01-03T12:34:28.963388+00:00', 2, 1, 'password', NULL, '', '', NULL, '127.0.0.1');
INSERT INTO sign_ins VALUES (X'01A2DB873140F7FD60C5BFC9180B6619', X'FED50C5159364FBCB1CE986BD303ACD6', '2027-01-03T12:34:30.953316+00:00', 3, 1, 'password', NULL, '', '', NULL, '127.0.0.1');
INSERT INTO sign_ins VALUES (X'01A2DB87314032A03956838AECC5B0A8', X'CA14B019C97647E3ABC265EACE1B43EE', '2027-01-03T12:34:31.312370+00:00', 1, 1, 'social', NULL, '', '', NULL, '127.0.0.1');
INSERT INTO sign_ins VALUES (X'01A2DB87314040828F286B56EFA411EC', X'91261C82ADC74E1DAE1DA1DB33CFB7B9', '2027-01-03T12:34:32.076329+00:00', 2, 1, 'password', NULL, '', '', NULL, '127.0.0.1');
INSERT INTO sign_ins VALUES (X'01A2DB87314040FBD40828B901CB7E68', X'FED50C5159364FBCB1CE986BD303ACD6', '2027-01-03T12:34:31.011732+00:00', 1, 1, 'password', X'01A2DB8B52EA70128B4F7AA35D67DE30', 'Desk', '', NULL, '');
INSERT INTO sign_ins VALUES (X'01A2DB87314067F3082C16C118413357', X'D86216D86738489590C1970CCB4FEF4E', '2027-01-03T12:34:31.565035+00:00', 1, 1, 'mail passkey', NULL, '', '', NULL, '127.0.0.1');
INSERT INTO resource_keys VALUES ('directory', 'staff', X'01A2DB8B3D0173C6AEC25B0A927493DC', 0, 0);
INSERT INTO resource_keys VALUES ('service_account', 'billing', X'01A2DB8B423E74F7A508F65CFA732F28', 0, 0);
INSERT INTO imported_people VALUES (X'AB3D3473977C9DD701959A71E2C7EFEC88BF94F29E4F755DF1488F4B507186B7', 'old', X'2E28AA8687A7414298DC83EB5968388B', X'C490A08A9AB9499EB821409D856A812D831C6EFAA93C20AB2605C664CDBC3AD0', X'17AFA3B6CA4CD94C8C2C6E9D78F438BEB06E943C6F9706EB036AF1974ACFD2F6', '2027-01-03T12:34:26.937134+00:00');
INSERT INTO imported_people VALUES (X'35DC2799E63E4388317CB9D9484FD81BB666423B8D84561F86BB10AA42E36212', 'old', X'BCDAE118D29C4EB2BBAC4C18F6D32A4C', X'4F0D68FB43E4FC586B509C84DE2149664BEB693E987D718CC825E7DB872D6E61', X'130FFA4BA854E959B0D2C1843F525A3656ED29D996011B5C32D4128001B67ACC', '2027-01-03T12:34:26.937134+00:00');
INSERT INTO import_keys VALUES (X'00000000000000000000000000000001', X'5D902C42ECABED93D0A3B30ADF5E20781B1037990C27B8E82F99150E87C312C3FBCF8D49F8ECAD6127D8D97934B202BFAE642CE8AF3CF749197F7C2B');
INSERT INTO import_keys VALUES (X'00000000000000000000000000000002', X'BE0ED1EA1538B8BBC6DD379ACBEED242079E2721151416297265484ED27A60B3DEC0608027BE43A4D84B74C64B69554E30B756DBB14601E21413B416');
INSERT INTO scim_tokens VALUES (X'81C4C9537FB0F91CE286D58B83081F4A7C5110F8C48F3ABA659E0A0BB5571EE9', X'01A2DB8B3D0173C6AEC25B0A927493DC', '2027-01-03T12:34:27.261566+00:00', NULL, '2027-01-03T12:34:27.296478+00:00');
INSERT INTO scim_users VALUES (X'FEB585782D6B4D96B8C67AFCEFA2F47C', X'01A2DB8B3D0173C6AEC25B0A927493DC', X'01A2DB8B4554740385EA1B7DFEFAF42B', X'553570FC82E971F4A8BDAFFDA3BEC5B62CFBE8852F0B231B17DFEE0A9904A7B7', NULL, NULL, 1, '{"user_name":"olga@staff.example","external_id":null,"active":true,"is_active_unassigned":false,"display_name":"Olga Taussky","name":{},"emails":[],"phone_numbers":[],"preferred_language":null,"locale":null,"timezone":null}', '2027-01-03T12:34:27.284263+00:00', '2027-01-03T12:34:27.284263+00:00', 0);
INSERT INTO scim_users VALUES (X'46B0ACA873ED47BF9336F737DB469F8B', X'01A2DB8B3D0173C6AEC25B0A927493DC', X'01A2DB8B457C7420A2EC93DC67212F3F', X'FF1A4A986D131902A9B86852F4620D75A5403CD4DFD9940FEF9F4C325A873310', NULL, NULL, 0, '{"user_name":"paul@staff.example","external_id":null,"active":false,"is_active_unassigned":false,"display_name":"Paul Baran","name":{},"emails":[],"phone_numbers":[],"preferred_language":null,"locale":null,"timezone":null}', '2027-01-03T12:34:27.324823+00:00', '2027-01-03T12:34:27.391106+00:00', 0);
INSERT INTO scim_requests VALUES (X'01A2DB8B4560740A89B915B53A9C8D42', X'01A2DB8B3D0173C6AEC25B0A927493DC', 0, '2027-01-03T12:34:27.296478+00:00', 'POST', 'Users', X'FEB585782D6B4D96B8C67AFCEFA2F47C', 201, '', NULL, '');
INSERT INTO scim_requests VALUES (X'01A2DB8B458C72BA99360FD7BBB6A554', X'01A2DB8B3D0173C6AEC25B0A927493DC', 0, '2027-01-03T12:34:27.340724+00:00', 'POST', 'Users', X'46B0ACA873ED47BF9336F737DB469F8B', 201, '', NULL, '');
INSERT INTO scim_requests VALUES (X'01A2DB8B45C97096956171047CF98C06', X'01A2DB8B3D0173C6AEC25B0A927493DC', 0, '2027-01-03T12:34:27.400999+00:00', 'PATCH', 'Users', X'46B0ACA873ED47BF9336F737DB469F8B', 200, 'The account was deactivated.', NULL, '');
INSERT INTO scim_requests VALUES (X'01A2DB8B461F779AA6F1315A02D9EC05', X'01A2DB8B3D0173C6AEC25B0A927493DC', 0, '2027-01-03T12:34:27.487479+00:00', 'POST', 'Groups', X'01A2DB8B45F1747293DB2D0D5FA49A64', 201, '', NULL, '');
INSERT INTO scim_requests VALUES (X'01A2DB8B4DFF77C59B15B75BE293C694', X'01A2DB8B3D0173C6AEC25B0A927493DC', 0, '2027-01-03T12:34:29.503940+00:00', 'POST', 'Users', X'9D8AAD1E56584666B92E2A3D2ACCA4A4', 201, '', NULL, '');
INSERT INTO scim_requests VALUES (X'01A2DB8B4E52749CB554A389B84D3985', X'01A2DB8B3D0173C6AEC25B0A927493DC', 0, '2027-01-03T12:34:29.586070+00:00', 'DELETE', 'Users', X'9D8AAD1E56584666B92E2A3D2ACCA4A4', 204, 'The account is deactivated, and has no password.', NULL, '');
INSERT INTO scim_requests VALUES (X'01A2DB8B4E737415890806A86BD4761D', X'01A2DB8B3D0173C6AEC25B0A927493DC', 1, '2027-01-03T12:34:29.619213+00:00', 'POST', 'Users', NULL, 409, 'An account in Usher may belong to this user, or to somebody else. The platform owner can resolve the conflict on the directory''s page in Usher.', X'9D8AAD1E56584666B92E2A3D2ACCA4A4', 'xena@staff.example');
INSERT INTO restores VALUES (X'01A2DB8B29BF718A88B9F33FDB7FC5F3', '2027-01-03T12:34:20.223146+00:00');
INSERT INTO directory_words VALUES (X'676C6F626578', X'01A2DB8B4E87725AAE8EE5A8CB933E34', 0);
INSERT INTO directory_words VALUES (X'7374616666', X'01A2DB8B4E87725AAE8EE5A8CB933E34', 0);
INSERT INTO directory_words VALUES (X'6578616D706C65', X'01A2DB8B4E87725AAE8EE5A8CB933E34', 0);
INSERT INTO directory_words VALUES (X'656E747261', X'01A2DB8B3D0173C6AEC25B0A927493DC', 0);
INSERT INTO directory_words VALUES (X'7374616666', X'01A2DB8B3D0173C6AEC25B0A927493DC', 0);
INSERT INTO directory_words VALUES (X'6578616D706C65', X'01A2DB8B3D0173C6AEC25B0A927493DC', 0);
INSERT INTO directory_conflicts VALUES (X'01A2DB8B4E6B705FAA223920C84DE3A4', X'01A2DB8B3D0173C6AEC25B0A927493DC', X'9D8AAD1E56584666B92E2A3D2ACCA4A4', X'6250D82A97B3807E915E0D4A56FDB30CE1B2E6F1CA8C9EAD36F2529D16707E38', 1, 0, 'xena@staff.example', 'xena@staff.example', '5b0e4c1a-7d52-4f0b-9a63-2c8e1f6d7a02', 1, 'xena@staff.example', NULL, NULL, '2027-01-03T12:34:29.611105+00:00');
INSERT INTO client_ids VALUES (X'1059D4F85E3687D6A1DADBDB90C15833', 1);
INSERT INTO client_ids VALUES (X'CFAC2F7F99438B8F8098326A6811AB55', 0);
INSERT INTO client_ids VALUES (X'E7D1BCA368538FB6A72532FD033C2FDC', 0);
INSERT INTO client_ids VALUES (X'01A2DB8B4F7E75019953B6508236BC3E', 0);
INSERT INTO client_ids VALUES (X'7A53C934D33D8D68AB8CF4DB64A14612', 0);
INSERT INTO event_log VALUES (X'01A2DB8B3B997259813E806681573244', 2, -5397592736665042810, 'identity.user.changed.v1', X'B8638748697D42FD88AA9D0AE82CF8A1', X'0A2462383633383734382D363937642D343266642D383861612D39643061653832636638613110013207666163746F7273', '00-9f582ac2781fe6d072fb951178008223-e66f775df175afbb-01', '2027-01-03T12:34:24.793454+00:00');
INSERT INTO event_log VALUES (X'01A2DB8B3C2577E39E6690B85D546766', 3, 7157098759771324795, 'identity.user.changed.v1', X'B8638748697D42FD88AA9D0AE82CF8A1', X'0A2462383633383734382D363937642D343266642D383861612D39643061653832636638613110013207666163746F7273', '00-639ee0ac01b61d0bc8c0e72f66b6c3be-af6b2a84c65de445-01', '2027-01-03T12:34:24.933287+00:00');
INSERT INTO event_log VALUES (X'01A2DB8B3D1877A3AB06E80EA97B1608', 4, 1721922964663916053, 'identity.directory.changed.v1', X'01A2DB8B3D0173C6AEC25B0A927493DC', X'0A2430316132646238622D336430312D373363362D616563322D35623061393237343933646310011A0D73746166662E6578616D706C65222430316130643838662D323938662D373534662D626166382D3361616162643462666462333205456E747261', '00-341fb16960a3d41568fee03ecc573c5d-814baf35661b648a-01', '2027-01-03T12:34:25.176509+00:00');
INSERT INTO event_log VALUES (X'01A2DB8B3E5077DA8B3E75985D0BD6B2', 5, -8700791076117822332, 'identity.user.changed.v1', X'24287ADE8E8F4CBCB98ADE9A5B75F9AF', X'0A2432343238376164652D386538662D346362632D623938612D6465396135623735663961661001320C6469726563746F72795F6964', '00-5c899a8ce3bd80adba80a48867811fe1-4ce3598c95649012-01', '2027-01-03T12:34:25.488421+00:00');
INSERT INTO event_log VALUES (X'01A2DB8B40F171F98D53622F7160DE87', 6, 6060418872767470580, 'identity.directory.changed.v1', X'01A2DB8B3D0173C6AEC25B0A927493DC', X'0A2430316132646238622D336430312D373363362D616563322D35623061393237343933646310021A0D73746166662E6578616D706C65222430316130643838662D323938662D373534662D626166382D3361616162643462666462332A0C7265736F757263655F6B65793205456E747261', '00-e5243eb9948e3a038d8a762b7553cedc-9ed2e5fed6a0d2e8-01', '2027-01-03T12:34:26.161919+00:00');
INSERT INTO event_log VALUES (X'01A2DB8B424970B8851F1F3538058B4A', 7, 7276628637740664085, 'identity.service_account.changed.v1', X'01A2DB8B423E74F7A508F65CFA732F28', X'0A2430316132646238622D343233652D373466372D613530382D66363563666137333266323810011A2430316130643838662D323938662D373534662D626166382D336161616264346266646233', '00-1bbabf8f4659e623e48bc9d2e63240a5-23f7309535761da7-01', '2027-01-03T12:34:26.505356+00:00');
INSERT INTO event_log VALUES (X'01A2DB8B45407270852B97D63D33614A', 8, 6191360955446050205, 'identity.directory.changed.v1', X'01A2DB8B3D0173C6AEC25B0A927493DC', X'0A2430316132646238622D336430312D373363362D616563322D35623061393237343933646310031A0D73746166662E6578616D706C65222430316130643838662D323938662D373534662D626166382D3361616162643462666462332A0A7363696D5F746F6B656E3205456E747261', '00-8088b7fcba7fa2602c18e9326201e2a5-58f0199aecb051f5-01', '2027-01-03T12:34:27.264902+00:00');
INSERT INTO event_log VALUES (X'01A2DB8B45597217965CF7219BDCC108', 9, 4179101423882819255, 'identity.user.changed.v1', X'FEB585782D6B4D96B8C67AFCEFA2F47C', X'0A2466656235383537382D326436622D346439362D623863362D37616663656661326634376310011A2430316132646238622D336430312D373363362D616563322D3562306139323734393364632001321170726F766973696F6E65645F62795F6964', '00-ecc86a275ffc7d58731aecaafa942f67-2132e4fa68536edb-01', '2027-01-03T12:34:27.289197+00:00');
INSERT INTO event_log VALUES (X'01A2DB8B458475FDB315BA1BE5A23B15', 10, 8193641651780440198, 'identity.user.changed.v1', X'46B0ACA873ED47BF9336F737DB469F8B', X'0A2434366230616361382D373365642D343762662D393333362D66373337646234363966386210011A2430316132646238622D336430312D373363362D616563322D3562306139323734393364632001321170726F766973696F6E65645F62795F6964', '00-f3ae1b4af0dfbd9b9ed94adc0dfd6406-b187fba9c1fd32bf-01', '2027-01-03T12:34:27.332042+00:00');
INSERT INTO event_log VALUES (X'01A2DB8B45BE75639493193C5DCBD622', 11, -1772739694500788879, 'identity.user.changed.v1', X'46B0ACA873ED47BF9336F737DB469F8B', X'0A2434366230616361382D373365642D343762662D393333362D66373337646234363966386210031A2430316132646238622D336430312D373363362D616563322D3562306139323734393364632001', '00-b686eb10cc9e964f6ec1312defe06331-6c7b70d85624fd94-01', '2027-01-03T12:34:27.390692+00:00');
INSERT INTO event_log VALUES (X'01A2DB8B4DFA7045B3C3528CCC5117EE', 12, -461403239350270256, 'identity.user.changed.v1', X'9D8AAD1E56584666B92E2A3D2ACCA4A4', X'0A2439643861616431652D353635382D343636362D623932652D32613364326163636134613410011A2430316132646238622D336430312D373363362D616563322D3562306139323734393364632001321170726F766973696F6E65645F62795F6964', '00-47ae4769ca3f8ca1a4f3a7357d61fae9-944a3e820efba1a5-01', '2027-01-03T12:34:29.498853+00:00');
INSERT INTO event_log VALUES (X'01A2DB8B4E25736A82667970A64A0741', 13, -2791243698232486912, 'identity.user.changed.v1', X'9D8AAD1E56584666B92E2A3D2ACCA4A4', X'0A2439643861616431652D353635382D343636362D623932652D32613364326163636134613410031A2430316132646238622D336430312D373363362D616563322D3562306139323734393364632001', '00-25ada1a9c6fd05371d3f61eef787b06a-7ef64e32eb1c0fdf-01', '2027-01-03T12:34:29.541887+00:00');
INSERT INTO event_log VALUES (X'01A2DB8B4E9D756FB3731CEE25D90DA1', 14, 1847006358768246602, 'identity.service_account.changed.v1', X'01A2DB8B4E9C731F94CA6136A7FC4173', X'0A2430316132646238622D346539632D373331662D393463612D36313336613766633431373310011A2430316130643838662D323938662D373534662D626166382D3361616162643462666462332A117065726D697373696F6E732E636865636B3A0A6B756265726E65746573422273797374656D3A736572766963656163636F756E743A73686F703A62696C6C696E67', '00-6989a12baad1c22ebc1619451e0f24d7-b73f5c60f5876e8d-01', '2027-01-03T12:34:29.661705+00:00');
INSERT INTO event_log VALUES (X'01A2DB8B527E729D88428D91387A2E5A', 15, 2922249839546316637, 'identity.service_account.changed.v1', X'01A2DB8B527C76D7B93E2CD92531D011', X'0A2430316132646238622D353237632D373664372D623933652D32636439323533316430313110011A2466656435306335312D353933362D346662632D623163652D393836626433303361636436222430316132646238622D346637652D373530312D393935332D623635303832333662633365', '00-c6aacb1faf074305bd2baf5471c58fbd-1f789eb859333b76-01', '2027-01-03T12:34:30.654271+00:00');
INSERT INTO event_log VALUES (X'01A2DB8B542C770895FCB978FA1B664A', 16, -8387096103893874040, 'identity.social_provider.changed.v1', X'01A2DB8B54267276809CD83DB127B748', X'0A2430316132646238622D353432362D373237362D383039632D643833646231323762373438122430316130643838662D323938662D373534662D626166382D336161616264346266646233', '00-3535ed091d7e03a0f373bd822e954f56-8ea1e62c4d457190-01', '2027-01-03T12:34:31.084274+00:00');
INSERT INTO event_log VALUES (X'01A2DB8B550775AD8592C24DCF6886E9', 17, 8044606145305534770, 'identity.user.changed.v1', X'CA14B019C97647E3ABC265EACE1B43EE', X'0A2463613134623031392D633937362D343765332D616263322D3635656163653162343365651001320F6964656E746974795F6C696E6B6564422430316132646238622D353466392D373632382D626436392D363332316635316232366132', '00-753ed89e5eb65c599450896ca97dba6f-ab66c6c1d6755219-01', '2027-01-03T12:34:31.303857+00:00');
INSERT INTO event_log VALUES (X'01A2DB8B584B74F9A1AB59EBBB5E9C36', 18, 6353112745896122219, 'identity.service_account.changed.v1', X'01A2DB8B584477A88D3EC4EA4797BC17', X'0A2430316132646238622D353834342D373761382D386433652D63346561343739376263313710011A2430316130643838662D323938662D373534662D626166382D3361616162643462666462332A0F64656C697665726965732E726561642A116F7065726174696F6E732E6D616E6167652A0E74656D706C617465732E72656164', '00-42096eeb7cd051fb0ccc9a4726764bd1-840f1e705c917044-01', '2027-01-03T12:34:32.139172+00:00');
INSERT INTO event_log_bounds VALUES (1, 18, 1, -5600765121963810068);
INSERT INTO event_cursors VALUES ('organisation', 6, -7000387841286874478, 0, 0);
INSERT INTO full_sync VALUES (1, '2027-01-10T12:34:34.493734+00:00', 0, 0, 5, -1, NULL);
INSERT INTO social_providers VALUES (X'01A2DB8B54267276809CD83DB127B748', 1, 0, 'Private', 'http://127.0.0.1:39743', 'usher-client', X'E97F117904F29462F8DD7303A02EABACE27AFA9ED2ACB295F760DA995FB000A58AB9113F5D7212BF5457B7', '', 0, '', 0, 1, '', NULL, '2027-01-03T12:34:31.078737+00:00');
INSERT INTO linked_identities VALUES (X'01A2DB8B54F97628BD696321F51B26A2', X'CA14B019C97647E3ABC265EACE1B43EE', X'01A2DB8B54267276809CD83DB127B748', 'http://127.0.0.1:39743', 'zoe', 'zoe@example.com', '2027-01-03T12:34:31.303374+00:00');
