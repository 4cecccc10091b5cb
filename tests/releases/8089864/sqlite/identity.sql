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
    expiry_mailed_at timestamptz, former_email varchar(254) NOT NULL DEFAULT '', dispute_ends_at timestamptz, time_zone varchar(64) NOT NULL DEFAULT '', signed_up_with uuid, signed_up_at timestamptz, confirmed_phone varchar(16) NOT NULL DEFAULT '', first_factor_at timestamptz, wrong_codes integer NOT NULL DEFAULT 0, codes_paused_until timestamptz, reset_requester_id uuid, reset_requested_at timestamptz, reset_due_at timestamptz, directory_id uuid REFERENCES directories (id) ON DELETE SET NULL, directory_subject varchar(255) NOT NULL DEFAULT '', has_password boolean NOT NULL DEFAULT true, first_password_at timestamptz, last_sign_in_at timestamptz, unlocks integer NOT NULL DEFAULT 0, directory_name text NOT NULL DEFAULT '', is_email_unverified boolean NOT NULL DEFAULT false, provisioned_by uuid REFERENCES directories (id) ON DELETE SET NULL, suspension_causes integer NOT NULL DEFAULT 0, leaver_external_id_hash bytea,
    -- An active user has a password.
    CHECK (status <> 'active' OR password_hash IS NOT NULL)
);
CREATE TABLE former_users (
    id uuid NOT NULL PRIMARY KEY,
    created_at timestamptz NOT NULL,
    removed_at timestamptz NOT NULL
);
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
);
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
, has_amr_claim boolean, trial_failure text NOT NULL DEFAULT '');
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
    resource_id uuid NOT NULL,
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
    updated_at timestamptz NOT NULL,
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
INSERT INTO users VALUES (X'01A2C559886A7585A522562BC6FA2EBA', 'owner@example.com', '', 'Platform owner', 'active', '$argon2id$v=19$m=19456,t=2,p=1$UWB45/o8aLcFYjGtBGn+uA$sNMKv2ioKKUp83b0g+8UkaSEnQQDM3CTl/OYuPCnAyc', '2026-12-30T05:08:28.906571+00:00', 0, '', '', 1, '2026-12-30T05:08:28.906571+00:00', '2026-12-30T05:08:28.906571+00:00', '2026-12-30T05:08:28.906571+00:00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', 1, NULL, '2026-12-30T05:08:29.925208+00:00', 0, '', 0, NULL, 0, NULL);
INSERT INTO users VALUES (X'45DFEC16C70E42CCB287E3EACE6B1FC3', 'dean@example.com', '', 'Ada Lovelace', 'active', '$argon2id$v=19$m=19456,t=2,p=1$fXBv1uD8SuZfv4ydql5wiA$tcdYOXLU3gdc1xr4J2CirGvcXiAZfxMm2g3ZnFj3DRk', '2026-12-30T05:08:30.371629+00:00', 0, 'en', '', 0, '2026-12-30T05:08:30.082627+00:00', '2026-12-30T05:08:30.371629+00:00', '2026-12-30T05:08:30.082627+00:00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', 1, NULL, '2026-12-30T05:08:30.570447+00:00', 0, '', 0, NULL, 0, NULL);
INSERT INTO users VALUES (X'7DF5BB7DB812448187D9154C328A7FEE', 'ada@example.com', '', 'Ada Lovelace', 'active', '$argon2id$v=19$m=19456,t=2,p=1$0TDfIJBxod73Boiq7fcZDw$3XSdHa6zcY8yWv/+5UXeuv/YRQo+2OQpxBCxWKsFZew', '2026-12-30T05:08:30.818970+00:00', 0, 'en', '', 0, '2026-12-30T05:08:30.590503+00:00', '2026-12-30T05:08:30.818970+00:00', '2026-12-30T05:08:30.590503+00:00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', 1, NULL, '2026-12-30T05:08:32.050507+00:00', 0, '', 0, NULL, 0, NULL);
INSERT INTO users VALUES (X'6C61A56EB9ED476DB6E859A3516AF0A0', 'heidi@example.com', '', '', 'invited', NULL, NULL, 0, '', '', 0, '2026-12-30T05:08:31.534031+00:00', '2026-12-30T05:08:31.534031+00:00', '2026-12-30T05:08:31.534031+00:00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', 1, NULL, NULL, 0, '', 0, NULL, 0, NULL);
INSERT INTO users VALUES (X'662A7E3469DB4EB4ADD6A9E71D4D51A3', 'judy@example.com', '', 'Ada Lovelace', 'active', '$argon2id$v=19$m=19456,t=2,p=1$eLXkYqqE5ty2ID8m7ndXHg$tpB/L9u5ozoy6ISP0IdV+92tPIsGW/k0ADsUCdUUvZM', '2026-12-30T05:08:32.295307+00:00', 0, 'en', '', 0, '2026-12-30T05:08:32.091319+00:00', '2026-12-30T05:08:32.604791+00:00', '2026-12-30T05:08:32.091319+00:00', NULL, '', NULL, '', NULL, NULL, '', '2026-12-30T05:08:32.580536+00:00', 0, NULL, NULL, NULL, NULL, NULL, '', 1, NULL, '2026-12-30T05:08:32.428455+00:00', 0, '', 0, NULL, 0, NULL);
INSERT INTO users VALUES (X'05C0269E93E5457991D53CF8D0E83348', 'ken@staff.example', '', 'Ken Thompson', 'active', '$argon2id$v=19$m=19456,t=2,p=1$UWg1D/ficrdGT1igfB+0gA$Ny2nINXcY8TAuAf17Pwa1wXXmpU11+ImdZYcFff9xkU', '2026-12-30T05:08:33.159762+00:00', 0, '', '', 0, '2026-12-30T05:08:32.963745+00:00', '2026-12-30T05:08:33.159762+00:00', '2026-12-30T05:08:32.963745+00:00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, X'01A2C559980977608D9A2A4B1A2C910F', 'ken', 0, NULL, '2026-12-30T05:08:33.170428+00:00', 0, 'Ken Thompson', 0, NULL, 0, NULL);
INSERT INTO users VALUES (X'67B25AA270BE4E0783B137A250863BA9', 'lena@example.com', '', '', 'invited', NULL, NULL, 0, '', '', 0, '2026-12-30T05:08:33.250487+00:00', '2026-12-30T05:08:33.250487+00:00', '2026-12-30T05:08:33.250487+00:00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', 1, NULL, NULL, 0, '', 0, NULL, 0, NULL);
INSERT INTO users VALUES (X'9C66273D2BE14DFA82D9A6F7C4D0085C', 'rita@example.com', '', '', 'invited', NULL, NULL, 0, '', '', 0, '2026-12-30T05:08:34.505158+00:00', '2026-12-30T05:08:34.505158+00:00', '2026-12-30T05:08:34.505158+00:00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', 1, NULL, NULL, 0, '', 0, NULL, 0, NULL);
INSERT INTO users VALUES (X'789AC35F2A1A4DC7A09159AA5138E5CC', 'mia@example.com', '', 'mia', 'active', 'imported:pbkdf2_sha256$1000$saltsaltsaltsaltsalt22$1lzbdliaGmBShRZ9+6mrpIIV5DBN+osJdaeJUUESH3E=', '2026-12-30T05:08:34.755634+00:00', 0, '', '', 0, '2026-12-30T05:08:34.755634+00:00', '2026-12-30T05:08:34.755634+00:00', '2026-12-30T05:08:34.755634+00:00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', 1, '2026-12-30T05:08:34.755634+00:00', NULL, 0, '', 0, NULL, 0, NULL);
INSERT INTO users VALUES (X'D52C455996944AC791BE87DBF0461A14', 'noah@example.com', '', 'noah', 'active', 'imported:pbkdf2_sha256$1000$saltsaltsaltsaltsalt22$1lzbdliaGmBShRZ9+6mrpIIV5DBN+osJdaeJUUESH3E=', '2026-12-30T05:08:34.755634+00:00', 0, '', '', 0, '2026-12-30T05:08:34.755634+00:00', '2026-12-30T05:08:34.755634+00:00', '2026-12-30T05:08:34.755634+00:00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', 1, '2026-12-30T05:08:34.755634+00:00', NULL, 0, '', 1, NULL, 0, NULL);
INSERT INTO users VALUES (X'3ED76B0006764AF3A9C4624E58E5DF51', 'olga@staff.example', '', 'Olga Taussky', 'active', '$argon2id$v=19$m=19456,t=2,p=1$pLwH5ux4ZxJbMV8vA0YbkQ$sZ+LKj/yDTVry1mNWXCQnczXdvqSJ87zEV1yhO5VEV4', NULL, 0, '', '', 0, '2026-12-30T05:08:35.528716+00:00', '2026-12-30T05:08:35.532658+00:00', '2026-12-30T05:08:35.528716+00:00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', 0, NULL, NULL, 0, 'Olga Taussky', 0, X'01A2C559980977608D9A2A4B1A2C910F', 0, NULL);
INSERT INTO users VALUES (X'57D6FCB6AD934F7E9AB62D0877043A24', 'paul@staff.example', '', 'Paul Baran', 'suspended', '$argon2id$v=19$m=19456,t=2,p=1$vyvSJoXP08Qpd8RxzpGrHA$KwLwThSJQhcsYwysJkQqXPBf9+84bq31assoDW23bIM', NULL, 0, '', '', 0, '2026-12-30T05:08:35.567049+00:00', '2026-12-30T05:08:35.618773+00:00', '2026-12-30T05:08:35.567049+00:00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', 0, NULL, NULL, 0, 'Paul Baran', 0, X'01A2C559980977608D9A2A4B1A2C910F', 2, NULL);
INSERT INTO users VALUES (X'E21F8BE3BC07440CAF75F887B5F5675E', 'eve@example.com', '', '', 'invited', NULL, NULL, 0, '', '', 0, '2026-12-30T05:08:36.913502+00:00', '2026-12-30T05:08:36.913502+00:00', '2026-12-30T05:08:36.913502+00:00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', 1, NULL, NULL, 0, '', 0, NULL, 0, NULL);
INSERT INTO users VALUES (X'282727E8F9524388995608A5967DA95E', 'frank@example.com', '', '', 'invited', NULL, NULL, 0, '', '', 0, '2026-12-30T05:08:37.041444+00:00', '2026-12-30T05:08:37.041444+00:00', '2026-12-30T05:08:37.041444+00:00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', 1, NULL, NULL, 0, '', 0, NULL, 0, NULL);
INSERT INTO users VALUES (X'6097FC7645134018A01071E4A970BC61', 'grace@example.com', '', '', 'invited', NULL, NULL, 0, '', '', 0, '2026-12-30T05:08:38.452833+00:00', '2026-12-30T05:08:38.452833+00:00', '2026-12-30T05:08:38.452833+00:00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', 1, NULL, NULL, 0, '', 0, NULL, 0, NULL);
INSERT INTO user_words VALUES (X'706C6174666F726D', X'01A2C559886A7585A522562BC6FA2EBA', 0);
INSERT INTO user_words VALUES (X'6F776E6572', X'01A2C559886A7585A522562BC6FA2EBA', 0);
INSERT INTO user_words VALUES (X'616461', X'45DFEC16C70E42CCB287E3EACE6B1FC3', 0);
INSERT INTO user_words VALUES (X'6C6F76656C616365', X'45DFEC16C70E42CCB287E3EACE6B1FC3', 0);
INSERT INTO user_words VALUES (X'616461', X'7DF5BB7DB812448187D9154C328A7FEE', 0);
INSERT INTO user_words VALUES (X'6C6F76656C616365', X'7DF5BB7DB812448187D9154C328A7FEE', 0);
INSERT INTO user_words VALUES (X'616461', X'662A7E3469DB4EB4ADD6A9E71D4D51A3', 0);
INSERT INTO user_words VALUES (X'6C6F76656C616365', X'662A7E3469DB4EB4ADD6A9E71D4D51A3', 0);
INSERT INTO user_words VALUES (X'6B656E', X'05C0269E93E5457991D53CF8D0E83348', 0);
INSERT INTO user_words VALUES (X'74686F6D70736F6E', X'05C0269E93E5457991D53CF8D0E83348', 0);
INSERT INTO user_words VALUES (X'6D6961', X'789AC35F2A1A4DC7A09159AA5138E5CC', 0);
INSERT INTO user_words VALUES (X'6E6F6168', X'D52C455996944AC791BE87DBF0461A14', 0);
INSERT INTO user_words VALUES (X'6F6C6761', X'3ED76B0006764AF3A9C4624E58E5DF51', 0);
INSERT INTO user_words VALUES (X'74617573736B79', X'3ED76B0006764AF3A9C4624E58E5DF51', 0);
INSERT INTO user_words VALUES (X'7061756C', X'57D6FCB6AD934F7E9AB62D0877043A24', 0);
INSERT INTO user_words VALUES (X'626172616E', X'57D6FCB6AD934F7E9AB62D0877043A24', 0);
INSERT INTO sessions VALUES (X'01A2C5598C60760A9F62C9F3D0D32A68', X'01A2C559886A7585A522562BC6FA2EBA', 1, '', '2026-12-30T05:08:29.920243+00:00', '2026-12-30T05:08:29.920243+00:00', '2027-01-13T05:08:29.920243+00:00', NULL, 'password', '2026-12-30T05:08:29.920112+00:00', NULL, NULL);
INSERT INTO sessions VALUES (X'01A2C5598E25758A89473608A1500D04', X'45DFEC16C70E42CCB287E3EACE6B1FC3', 0, '', '2026-12-30T05:08:30.373809+00:00', '2026-12-30T05:08:30.373809+00:00', '2026-12-30T17:08:30.373809+00:00', NULL, 'password', '2026-12-30T05:08:30.371527+00:00', NULL, NULL);
INSERT INTO sessions VALUES (X'01A2C5598EE577DDBE5795B5D79B75D7', X'45DFEC16C70E42CCB287E3EACE6B1FC3', 1, '', '2026-12-30T05:08:30.565246+00:00', '2026-12-30T05:08:30.565246+00:00', '2027-01-13T05:08:30.565246+00:00', NULL, 'password', '2026-12-30T05:08:30.565134+00:00', NULL, NULL);
INSERT INTO sessions VALUES (X'01A2C5598FE574B89BB830EC5772AE92', X'7DF5BB7DB812448187D9154C328A7FEE', 0, '', '2026-12-30T05:08:30.821032+00:00', '2026-12-30T05:08:30.821032+00:00', '2026-12-30T17:08:30.821032+00:00', NULL, 'password', '2026-12-30T05:08:30.818861+00:00', NULL, NULL);
INSERT INTO sessions VALUES (X'01A2C559909B738997E5418ABB4D7A80', X'7DF5BB7DB812448187D9154C328A7FEE', 1, '', '2026-12-30T05:08:31.003309+00:00', '2026-12-30T05:08:31.003309+00:00', '2027-01-13T05:08:31.003309+00:00', NULL, 'password', '2026-12-30T05:08:31.003210+00:00', NULL, NULL);
INSERT INTO sessions VALUES (X'01A2C55991A0728B8761A47AC4A47903', X'7DF5BB7DB812448187D9154C328A7FEE', 0, '', '2026-12-30T05:08:31.264892+00:00', '2026-12-30T05:08:31.264892+00:00', '2026-12-30T17:08:31.264892+00:00', NULL, 'password', '2026-12-30T05:08:31.264799+00:00', NULL, NULL);
INSERT INTO sessions VALUES (X'01A2C55994AE7031AD16B38DC2439011', X'7DF5BB7DB812448187D9154C328A7FEE', 1, '', '2026-12-30T05:08:32.046566+00:00', '2026-12-30T05:08:32.046566+00:00', '2027-01-13T05:08:32.046566+00:00', NULL, 'password', '2026-12-30T05:08:32.046463+00:00', NULL, NULL);
INSERT INTO sessions VALUES (X'01A2C55995A877A4A0DABB651DB6BD91', X'662A7E3469DB4EB4ADD6A9E71D4D51A3', 0, '', '2026-12-30T05:08:32.296356+00:00', '2026-12-30T05:08:32.296356+00:00', '2026-12-30T17:08:32.296356+00:00', '2026-12-30T05:08:32.610535+00:00', 'password', '2026-12-30T05:08:32.295182+00:00', NULL, NULL);
INSERT INTO sessions VALUES (X'01A2C559962B746A900AF0A835A4F4D1', X'662A7E3469DB4EB4ADD6A9E71D4D51A3', 1, '', '2026-12-30T05:08:32.427125+00:00', '2026-12-30T05:08:32.427125+00:00', '2027-01-13T05:08:32.427125+00:00', NULL, 'password mail app passkey', '2026-12-30T05:08:32.695771+00:00', NULL, NULL);
INSERT INTO sessions VALUES (X'01A2C559990F73F6A605EB071B40AA98', X'05C0269E93E5457991D53CF8D0E83348', 1, '', '2026-12-30T05:08:33.167582+00:00', '2026-12-30T05:08:33.167582+00:00', '2026-12-30T17:08:33.150685+00:00', NULL, 'directory', '2026-12-30T05:08:33+00:00', '2026-12-30T05:08:33+00:00', '2026-12-30T17:08:33.150685+00:00');
INSERT INTO sessions VALUES (X'01A2C5599B78778C8556E682A7A198FB', X'01A2C5599B7777BEB284F5238785E782', -1, '', '2026-12-30T05:08:33.784989+00:00', '2026-12-30T05:08:33.784989+00:00', '2126-12-06T05:08:33.784989+00:00', NULL, '', NULL, NULL, NULL);
INSERT INTO sessions VALUES (X'01A2C559A6CE754DA536A0BE6741BF17', X'01A2C559A6CC735F994E59798DA10FC5', -1, '', '2026-12-30T05:08:36.686416+00:00', '2026-12-30T05:08:36.686416+00:00', '2126-12-06T05:08:36.686416+00:00', NULL, '', NULL, NULL, NULL);
INSERT INTO challenges VALUES (X'01A2C55996387434B400A8343338D42F', X'662A7E3469DB4EB4ADD6A9E71D4D51A3', 'second_factor', '', '', '', '', NULL, NULL, '', '', NULL, 0, '2026-12-30T05:08:32.440374+00:00', '2026-12-30T05:38:32.440374+00:00', '2026-12-30T05:08:32.604557+00:00', '', '{"goal":"AddFactor","rules":{"strength":"Password","requires_phone":false},"methods":["Password","Mail","App"],"is_by_reset_link":false,"proved_at":"2026-12-30T05:08:32.580173Z","codes":[],"ceremony":null,"phone":null,"is_phone_confirmed":false,"invited_phone":"","new_factors":[{"id":"01a2c559-96c4-7291-b6e6-202145a6190d","user_id":"662a7e34-69db-4eb4-add6-a9e71d4d51a3","kind":"App","display_name":"","data":[22,197,115,84,12,19,64,127,236,202,6,239,84,241,13,247,63,131,238,138,42,161,130,104,206,183,40,114,166,202,211,180,130,98,236,190,59,198,114,99,144,90,134,72,177,57,131,17],"last_step":59953577,"created_at":"2026-12-30T05:08:32.580536Z","last_used_at":null},{"id":"01a2c559-96c4-7291-b6e6-2022e9a37a35","user_id":"662a7e34-69db-4eb4-add6-a9e71d4d51a3","kind":"RecoveryCode","display_name":"","data":[80,133,220,108,57,175,115,91,172,106,43,186,126,12,217,56,46,44,81,182,162,115,50,98,35,88,253,69,100,206,245,232],"last_step":0,"created_at":"2026-12-30T05:08:32.580703Z","last_used_at":null},{"id":"01a2c559-96c4-7291-b6e6-2023e57fa4ab","user_id":"662a7e34-69db-4eb4-add6-a9e71d4d51a3","kind":"RecoveryCode","display_name":"","data":[180,199,227,51,199,157,51,181,93,177,14,214,75,94,217,106,160,151,251,141,140,28,174,75,168,142,45,28,110,59,134,80],"last_step":0,"created_at":"2026-12-30T05:08:32.580708Z","last_used_at":null},{"id":"01a2c559-96c4-7291-b6e6-2024b0ce72b6","user_id":"662a7e34-69db-4eb4-add6-a9e71d4d51a3","kind":"RecoveryCode","display_name":"","data":[82,239,90,199,146,4,236,63,51,125,193,6,35,236,134,182,83,22,172,247,124,174,181,83,241,54,141,13,106,109,81,251],"last_step":0,"created_at":"2026-12-30T05:08:32.580712Z","last_used_at":null},{"id":"01a2c559-96c4-7291-b6e6-202537a21eb6","user_id":"662a7e34-69db-4eb4-add6-a9e71d4d51a3","kind":"RecoveryCode","display_name":"","data":[10,96,140,69,199,213,11,139,18,91,38,28,144,222,132,79,108,136,80,182,128,132,64,233,46,67,111,246,50,42,101,129],"last_step":0,"created_at":"2026-12-30T05:08:32.580716Z","last_used_at":null},{"id":"01a2c559-96c4-7291-b6e6-20267a6281c0","user_id":"662a7e34-69db-4eb4-add6-a9e71d4d51a3","kind":"RecoveryCode","display_name":"","data":[234,32,167,118,84,124,205,147,85,142,92,28,116,113,97,176,60,112,147,179,27,154,188,168,62,206,110,45,77,193,164,242],"last_step":0,"created_at":"2026-12-30T05:08:32.580719Z","last_used_at":null},{"id":"01a2c559-96c4-7291-b6e6-2027c331caac","user_id":"662a7e34-69db-4eb4-add6-a9e71d4d51a3","kind":"RecoveryCode","display_name":"","data":[98,154,90,167,27,27,186,244,154,57,79,210,121,217,214,57,251,184,218,140,53,166,3,231,179,163,228,232,242,229,181,128],"last_step":0,"created_at":"2026-12-30T05:08:32.580723Z","last_used_at":null},{"id":"01a2c559-96c4-7291-b6e6-2028b544d041","user_id":"662a7e34-69db-4eb4-add6-a9e71d4d51a3","kind":"RecoveryCode","display_name":"","data":[243,69,130,37,147,59,134,2,168,182,112,21,247,169,107,216,126,49,244,191,255,234,200,81,181,57,139,212,120,98,130,18],"last_step":0,"created_at":"2026-12-30T05:08:32.580726Z","last_used_at":null},{"id":"01a2c559-96c4-7291-b6e6-20297631e9ba","user_id":"662a7e34-69db-4eb4-add6-a9e71d4d51a3","kind":"RecoveryCode","display_name":"","data":[73,49,250,239,217,15,230,246,206,236,121,75,190,231,107,41,47,73,45,28,4,86,94,223,234,208,127,155,56,89,15,227],"last_step":0,"created_at":"2026-12-30T05:08:32.580730Z","last_used_at":null},{"id":"01a2c559-96c4-7291-b6e6-202ad16a1387","user_id":"662a7e34-69db-4eb4-add6-a9e71d4d51a3","kind":"RecoveryCode","display_name":"","data":[163,193,50,185,17,34,66,167,246,170,114,17,169,153,211,123,180,236,240,97,139,6,33,4,170,195,15,130,68,188,231,17],"last_step":0,"created_at":"2026-12-30T05:08:32.580733Z","last_used_at":null},{"id":"01a2c559-96c4-7291-b6e6-202b96506c65","user_id":"662a7e34-69db-4eb4-add6-a9e71d4d51a3","kind":"RecoveryCode","display_name":"","data":[110,191,128,152,99,68,205,174,53,145,29,219,156,17,29,8,247,245,89,171,157,101,172,59,145,134,107,155,95,47,4,204],"last_step":0,"created_at":"2026-12-30T05:08:32.580737Z","last_used_at":null}],"arrival":null}', X'01A2C559962B746A900AF0A835A4F4D1');
INSERT INTO challenges VALUES (X'01A2C559966477D7A23FA26699BE6ACC', X'662A7E3469DB4EB4ADD6A9E71D4D51A3', 'sign_in_code', 'judy@example.com', '', '', '', NULL, NULL, '', '', NULL, 0, '2026-12-30T05:08:32.476268+00:00', '2026-12-30T05:18:32.476268+00:00', '2026-12-30T05:08:32.547640+00:00', '', '', NULL);
INSERT INTO challenges VALUES (X'01A2C55996DE72049CA0ABDF7736CFCF', X'662A7E3469DB4EB4ADD6A9E71D4D51A3', 'factor_notice', 'judy@example.com', '', 'en', '', NULL, NULL, '', '', NULL, 0, '2026-12-30T05:08:32.606254+00:00', '2026-12-31T05:08:32.606254+00:00', NULL, '', 'added', NULL);
INSERT INTO challenges VALUES (X'01A2C5599703761BA73135150B67E350', X'662A7E3469DB4EB4ADD6A9E71D4D51A3', 'second_factor', '', '', '', '', NULL, NULL, '', '', NULL, 0, '2026-12-30T05:08:32.643170+00:00', '2026-12-30T05:38:32.643170+00:00', '2026-12-30T05:08:32.735865+00:00', '', '{"goal":"AddFactor","rules":{"strength":"Password","requires_phone":false},"methods":["Password","Mail","App","Passkey"],"is_by_reset_link":false,"proved_at":"2026-12-30T05:08:32.695771Z","codes":[],"ceremony":null,"phone":null,"is_phone_confirmed":false,"invited_phone":"","new_factors":[{"id":"01a2c559-973b-76ee-8a22-7ea5998318a8","user_id":"662a7e34-69db-4eb4-add6-a9e71d4d51a3","kind":"Passkey","display_name":"","data":[123,34,99,114,101,100,34,58,123,34,97,116,116,101,115,116,97,116,105,111,110,34,58,123,34,100,97,116,97,34,58,34,78,111,110,101,34,44,34,109,101,116,97,100,97,116,97,34,58,34,78,111,110,101,34,125,44,34,97,116,116,101,115,116,97,116,105,111,110,95,102,111,114,109,97,116,34,58,34,110,111,110,101,34,44,34,98,97,99,107,117,112,95,101,108,105,103,105,98,108,101,34,58,102,97,108,115,101,44,34,98,97,99,107,117,112,95,115,116,97,116,101,34,58,102,97,108,115,101,44,34,99,111,117,110,116,101,114,34,58,48,44,34,99,114,101,100,34,58,123,34,107,101,121,34,58,123,34,69,67,95,69,67,50,34,58,123,34,99,117,114,118,101,34,58,34,83,69,67,80,50,53,54,82,49,34,44,34,120,34,58,34,57,107,75,74,121,55,77,69,56,66,119,52,56,72,68,98,104,112,90,116,116,98,86,53,122,50,45,98,54,67,109,95,111,115,111,69,110,52,54,45,51,66,99,34,44,34,121,34,58,34,56,87,116,90,73,89,45,108,77,101,67,110,84,75,87,79,98,102,119,68,99,115,73,108,101,98,112,70,114,113,57,82,113,117,57,105,88,110,83,80,74,54,99,34,125,125,44,34,116,121,112,101,95,34,58,34,69,83,50,53,54,34,125,44,34,99,114,101,100,95,105,100,34,58,34,101,95,78,48,53,115,115,80,90,106,76,83,86,98,72,88,82,102,97,53,97,45,49,121,117,104,55,87,107,116,118,76,83,81,90,109,100,104,77,68,110,110,115,34,44,34,101,120,116,101,110,115,105,111,110,115,34,58,123,34,97,112,112,105,100,34,58,34,78,111,116,82,101,113,117,101,115,116,101,100,34,44,34,99,114,101,100,95,112,114,111,112,115,34,58,34,73,103,110,111,114,101,100,34,44,34,99,114,101,100,95,112,114,111,116,101,99,116,34,58,34,73,103,110,111,114,101,100,34,44,34,104,109,97,99,95,99,114,101,97,116,101,95,115,101,99,114,101,116,34,58,34,78,111,116,82,101,113,117,101,115,116,101,100,34,125,44,34,114,101,103,105,115,116,114,97,116,105,111,110,95,112,111,108,105,99,121,34,58,34,114,101,113,117,105,114,101,100,34,44,34,116,114,97,110,115,112,111,114,116,115,34,58,110,117,108,108,44,34,117,115,101,114,95,118,101,114,105,102,105,101,100,34,58,116,114,117,101,125,125],"last_step":0,"created_at":"2026-12-30T05:08:32.699355Z","last_used_at":null}],"arrival":null}', X'01A2C559962B746A900AF0A835A4F4D1');
INSERT INTO challenges VALUES (X'01A2C5599761723C999D24838AFD0D11', X'662A7E3469DB4EB4ADD6A9E71D4D51A3', 'factor_notice', 'judy@example.com', '', 'en', '', NULL, NULL, '', '', NULL, 0, '2026-12-30T05:08:32.737865+00:00', '2026-12-31T05:08:32.737865+00:00', NULL, '', 'added', NULL);
INSERT INTO service_accounts VALUES (X'01A2C55987EB757EA6D7D64A4F211D95', 'organisation', X'259B3CF6C79427155F10133017C78610657589AB7BB54C0D8FA22467AA8E41B1', NULL, NULL, 'users.invite users.read deliveries.read names.propose', NULL, 0, NULL, '2026-12-30T05:08:28.780113+00:00');
INSERT INTO service_accounts VALUES (X'01A2C55987FB71558D709A07EEE78A98', 'notification', X'738067A0152BC79FEF2748D7283C39B46868545765806F245130B5453CB19168', NULL, NULL, 'permissions.check invitations.mail', NULL, 0, NULL, '2026-12-30T05:08:28.795951+00:00');
INSERT INTO service_accounts VALUES (X'01A2C55987FE753BB6B5FE524FA0126D', 'mailer', X'352240AF126555563AF070962D1D44B51B9601CCCA2CA00F682F5434305DD3B8', NULL, NULL, 'invitations.mail access_requests.mail members.mail accounts.mail users.read deliveries.write', NULL, 0, NULL, '2026-12-30T05:08:28.798429+00:00');
INSERT INTO service_accounts VALUES (X'01A2C5598801714CB47FF03C51BFBB89', 'gateway', X'3B9CEC294B55FB679C6C3867240933449FEEFFC838B78725A23A179A60B4185A', NULL, NULL, 'users.read sessions.forward', NULL, 0, NULL, '2026-12-30T05:08:28.801023+00:00');
INSERT INTO service_accounts VALUES (X'01A2C5599B7777BEB284F5238785E782', 'billing', X'52E531CD242FB766369ACE4D43B70B014AEB0608A4199E4C7695D0CFA30DA4FF', NULL, NULL, '', NULL, 0, X'01A2C5599B78778C8556E682A7A198FB', '2026-12-30T05:08:33.785143+00:00');
INSERT INTO service_accounts VALUES (X'01A2C559A6CC735F994E59798DA10FC5', 'portal', X'B342367098B2858DDD5BA934A31E0FC920D67FFD966F2D5A86CB7E380F6D07D9', NULL, NULL, 'deliveries.read operations.manage templates.read', NULL, 0, X'01A2C559A6CE754DA536A0BE6741BF17', '2026-12-30T05:08:36.687161+00:00');
INSERT INTO client_sessions VALUES (X'01A2C55991F5727889B7EE91B910F11B', X'01A2C55991A0728B8761A47AC4A47903', X'01A2C55991A0728B8761A47AC4A47903', X'7DF5BB7DB812448187D9154C328A7FEE', X'01A2C55990DA7189AAAF07CF6258C60E', 'Payroll', NULL, 'openid', '', '', 'https://payroll.example/signed-in', '', '2026-12-30T05:08:31.264892+00:00', '2026-12-30T05:08:31.349467+00:00', 1, '2026-12-30T05:08:31.470708+00:00', '2027-01-29T05:08:31.264892+00:00', NULL, NULL, '', NULL, 'password', NULL, '');
INSERT INTO id_token_keys VALUES (X'01A2C559926B752882D7F813B071958E', 'RS256', X'39521AF459E25D6622F5BD8155C268251401940E4CAAD4D57BC6ADAAE9D149FC32604AA2C5829E4D22D1EFB2BF768563A658CC63D84E4186E0602AEE36EB492B4BF316BB9A063CD6A37E690CD5E8EF275F654CBA4A47FE3CC0D00FF38CD9969BE1FD16BC4C23F3C9B928587F8DBA7E48D1F718DE47D4E4AD17CCFEA6AC90F555284C07655BAAFCC3B7F1D87646E91052DC1529502961D8C827E8CCCD83825048C04A3187D0F22A3CC3BB582B73EE12403EE74BF9E32EB614AE0304F084876F03F66BDAE3BE74FBF1D7557401C89D13585F696F368BB27AE154D782AFB00CA62BCB0434555C9E3C1CFE0C7CD43F79629F4AF50334C27DF8F493E8FEC8C1B3132ED6D701D653569CF99575AF7CA96D8324AFAD0315181DFA8C971175DBC7CBDA953FC6650BB06B14A90D1C376B044CDBB416A4732EAF088317D8105FA8BCDE2BE42D1C4FE7EB30DF7CBE76D9931DB37D709960628E8F2123D497916B975BCB85AA4AB2D340BF708C85CF2AC471322060A559FAF2458439CFA0308FD94CE84BC742D667B214F4125B716B7EE653466E4F9754D1956C963D7DD42E7F44C0CC548D0E3F629E4CC2985D47579D76292740AD92361A49F763549917D2918D7A834E7C2B10B6D35BC62625DDE6B5A7440A538DD851269B8F8D26F3CB8C11C4A26DCDB5B878E5B4192DD9FDF54956BC6A749E001452A14D0CD24BD508DC8008EB46CC5A52FCF891112B61FF34D14DB5F946BD92AC85D2CE449A8EB87DC4880AC5D7C377C1B1B52FE212A5F88A67AAAC4B1BB58E72245C69EA261DD3C42AC059ACC3C6E1BD2A1BC1DBBC23DE611FB3D89AA14DA814DC59D1E1B4C92D561654F945C03CC7AEFF10EDA6C01FCE14464CDE40EDBF5C73C30EE4D835835953623C5053B86BFE5AE7458F2E22875CD750B0E74983114F8A607C61FC065C73697F9D1D87BE41E60B714CB86441649DF9FDA50EAB3E45863C048D4E712AFBEC56EC29B3D6DCCE05242C46F2B2859EADD056B542A44FAF05C9593797AC547A74DA2EF8A50339B2B8657221DA5674BD95CDC33390D58BCB056B9372F36B834EA11FFC0E7CF5711064D0F4625D8D201A51BDCAC3B49C708D4E364EDD714CBBBC0D7A6E5312762FFC2CEC6C3A74B93D64A6CADEF8F7B66080D5766136C362336178A10E729958A2406B4BB24170E53994FA229FE9D925818D774C537326EFE834F94881A6DAB701787F530C232999B56C694FD46366C52A049301C6C49BB9DF9E9648405E2635552E98DE6DD69D3DF10328BEF0691ECA4F51A1D8A19F157AF213C26EDE1DF9A83BF356AE85AE03CE08A5DFF95514D3DD2C7D38FC526295A6BA78EABEF7DF93A05023966C198D23116EF0052BA95A95E64A49FA47C8B048EDC992C14AE5E971302DF8814D4EB139572ED55E40A08AD6A7F8D490AD7C47622D63951E6D990F5CED7050EED16D715420E0E1C1604874A376041E3C11E97ABB9D61C43334E6F93F0C8D21ECFC6F426F6627D4BB551E1A5C7F0B7FDFA444D1934E3213E2885B347758792AC1DDB2B55E70BBEC29182F5AC856696AF3BCB146A053C05456C07E4A3BA26E8DA9985A3784FAF4C6312DF803AD4FA20C6151349DEC688AF6F8285B7C23436DE4734AA1F06306EA7F4315CAB72D3D68233DADF9EE2DB8C24AD69F01D6B5D77BEA6480CB47D46F9FA427A6A6CC3F1C7E76B8E7B67946FDC18B0A30B56F8B56DA81477BC47633DF38485B9DD60480F8603613C39A4EABB1ACC0E622A492587A962AAB', '2026-12-30T05:08:31.467695+00:00');
INSERT INTO migrations VALUES (replace('-- Events on their way to the bus.\nCREATE TABLE outbox (\n    id uuid NOT NULL PRIMARY KEY,\n    routing_key text NOT NULL,\n    subject uuid NOT NULL,\n    payload bytea NOT NULL,\n    traceparent text,\n    created_at timestamptz NOT NULL,\n    available_at timestamptz NOT NULL,\n    attempts integer NOT NULL,\n    dead text,\n    must_arrive boolean NOT NULL,\n    queue text,\n    source text,\n    last_error text NOT NULL\n);\nCREATE INDEX outbox_due ON outbox (available_at, id) WHERE dead IS NULL;\n-- Since when the oldest waits.\nCREATE INDEX outbox_oldest ON outbox (created_at) WHERE dead IS NULL;\n\n-- Events that a consumer has handled.\nCREATE TABLE inbox (\n    consumer text NOT NULL,\n    event_id uuid NOT NULL,\n    handled_at timestamptz NOT NULL,\n    PRIMARY KEY (consumer, event_id)\n);\nCREATE INDEX inbox_handled_at ON inbox (handled_at);\n\n-- How often a consumer has tried an event.\nCREATE TABLE attempts (\n    consumer text NOT NULL,\n    event_id uuid NOT NULL,\n    attempts integer NOT NULL,\n    is_given_up boolean NOT NULL,\n    last_error text NOT NULL,\n    created_at timestamptz NOT NULL,\n    updated_at timestamptz NOT NULL,\n    PRIMARY KEY (consumer, event_id)\n);\nCREATE INDEX attempts_updated_at ON attempts (updated_at);\n\n-- Requests and their answers, for whoever repeats one.\nCREATE TABLE requests (\n    caller uuid NOT NULL,\n    request_id uuid NOT NULL,\n    method text NOT NULL,\n    fingerprint bytea NOT NULL,\n    answer bytea,\n    created_at timestamptz NOT NULL,\n    PRIMARY KEY (caller, request_id)\n);\nCREATE INDEX requests_created_at ON requests (created_at);\n\nCREATE INDEX outbox_ahead ON outbox (subject) WHERE dead IS NULL AND attempts = 0;\n\nCREATE TABLE users (\n    id uuid NOT NULL PRIMARY KEY,\n    email varchar(254) NOT NULL UNIQUE,\n    -- A second confirmed address; empty if there is none.\n    recovery_email varchar(254) NOT NULL DEFAULT '''',\n    display_name varchar(200) NOT NULL,\n    status varchar(16) NOT NULL,\n    password_hash text,\n    password_changed_at timestamptz,\n    must_change_password boolean NOT NULL DEFAULT false,\n    -- BCP 47; empty if it is not known.\n    locale varchar(35) NOT NULL DEFAULT '''',\n    -- E.164; empty if there is none.\n    phone varchar(16) NOT NULL DEFAULT '''',\n    is_platform_owner boolean NOT NULL DEFAULT false,\n    created_at timestamptz NOT NULL,\n    updated_at timestamptz NOT NULL,\n    -- The newest invitation of a user who has not enrolled.\n    invited_at timestamptz NOT NULL,\n    -- The time at which Usher asked for the mail that the registration has expired.\n    expiry_mailed_at timestamptz,\n    -- An active user has a password.\n    CHECK (status <> ''active'' OR password_hash IS NOT NULL)\n);\n-- Several instances may start for the first time together: there is one platform owner.\nCREATE UNIQUE INDEX users_one_platform_owner ON users (is_platform_owner) WHERE is_platform_owner;\nCREATE UNIQUE INDEX users_recovery_email ON users (recovery_email) WHERE recovery_email <> '''';\n-- Every hour, Usher looks for accounts that were never used.\nCREATE INDEX users_invited ON users (id) WHERE status = ''invited'';\n\n-- The accounts that were removed. They have no address, so that nothing matches them.\nCREATE TABLE former_users (\n    id uuid NOT NULL PRIMARY KEY,\n    created_at timestamptz NOT NULL,\n    removed_at timestamptz NOT NULL\n);\n\n-- The words of their names, to search by.\nCREATE TABLE user_words (\n    word bytea NOT NULL,\n    user_id uuid NOT NULL REFERENCES users (id) ON DELETE CASCADE,\n    PRIMARY KEY (word, user_id)\n);\nCREATE INDEX user_words_user ON user_words (user_id);\n\nCREATE TABLE sessions (\n    id uuid NOT NULL PRIMARY KEY,\n    -- A user, who may have been removed since, or a service account.\n    user_id uuid NOT NULL,\n    generation integer NOT NULL,\n    device_name varchar(200) NOT NULL,\n    created_at timestamptz NOT NULL,\n    last_used_at timestamptz NOT NULL,\n    expires_at timestamptz NOT NULL,\n    revoked_at timestamptz\n);\nCREATE INDEX sessions_user ON sessions (user_id);\n-- Expired rows are deleted every hour.\nCREATE INDEX sessions_expires_at ON sessions (expires_at);\n-- Every second, the cache learns which sessions were ended.\nCREATE INDEX sessions_revoked_at ON sessions (revoked_at) WHERE revoked_at IS NOT NULL;\n\n-- A sign-in that a program has begun, and that a person approves in a browser.\nCREATE TABLE device_logins (\n    id uuid NOT NULL PRIMARY KEY,\n    -- The keyed hash of the code that the person enters.\n    code_hash bytea NOT NULL UNIQUE,\n    device_name varchar(200) NOT NULL,\n    ip_address varchar(39) NOT NULL,\n    -- The session in which the person has decided. It may have been removed since.\n    session_id uuid,\n    is_approved boolean NOT NULL DEFAULT false,\n    created_at timestamptz NOT NULL,\n    polled_at timestamptz,\n    used_at timestamptz,\n    expires_at timestamptz NOT NULL\n);\n-- Expired rows are deleted every hour.\nCREATE INDEX device_logins_expires_at ON device_logins (expires_at);\n\n-- A link or a code that was sent to one address for one purpose.\nCREATE TABLE challenges (\n    id uuid NOT NULL PRIMARY KEY,\n    -- Missing if there is no account. If somebody has forgotten the password of an unknown address, no mail is sent.\n    user_id uuid REFERENCES users (id) ON DELETE CASCADE,\n    purpose varchar(16) NOT NULL,\n    -- The mail address or the phone number.\n    address varchar(254) NOT NULL,\n    display_name varchar(200) NOT NULL DEFAULT '''',\n    locale varchar(35) NOT NULL,\n    -- A page of the gateway, or a URL of the application.\n    return_to varchar(8000) NOT NULL DEFAULT '''',\n    -- The service account that wants to verify the address, and the application for which it does that.\n    requester_id uuid,\n    application_id uuid,\n    application_name varchar(200) NOT NULL DEFAULT '''',\n    organisation_name varchar(200) NOT NULL DEFAULT '''',\n    organisation_id uuid,\n    wrong_codes integer NOT NULL DEFAULT 0,\n    created_at timestamptz NOT NULL,\n    expires_at timestamptz NOT NULL,\n    used_at timestamptz\n);\nCREATE INDEX challenges_user ON challenges (user_id);\nCREATE INDEX challenges_requester ON challenges (requester_id, address) WHERE requester_id IS NOT NULL;\n-- Expired rows are deleted every hour.\nCREATE INDEX challenges_expires_at ON challenges (expires_at);\n\nCREATE TABLE service_accounts (\n    id uuid NOT NULL PRIMARY KEY,\n    name varchar(64) NOT NULL UNIQUE,\n    secret_hash bytea NOT NULL,\n    -- Valid beside the new secret until the time of its end.\n    earlier_secret_hash bytea,\n    earlier_secret_expires_at timestamptz,\n    scopes text NOT NULL,\n    organisation_id uuid,\n    is_disabled boolean NOT NULL DEFAULT false,\n    -- The session that its tokens belong to. Ending it makes them invalid. Missing for Usher''s own services.\n    session_id uuid REFERENCES sessions (id),\n    created_at timestamptz NOT NULL\n);\n\n-- One sign-in of a person to an application, from the code to the last refresh token.\nCREATE TABLE client_sessions (\n    id uuid NOT NULL PRIMARY KEY,\n    -- The session and the user may have been removed since.\n    session_id uuid NOT NULL,\n    -- The session as the application knows it. It stays the same if the person signs in again.\n    sid uuid NOT NULL,\n    user_id uuid NOT NULL,\n    application_id uuid NOT NULL,\n    application_name varchar(200) NOT NULL,\n    organisation_id uuid,\n    scope varchar(200) NOT NULL,\n    claims varchar(200) NOT NULL,\n    nonce varchar(500) NOT NULL,\n    redirect_url varchar(2000) NOT NULL,\n    code_challenge varchar(43) NOT NULL,\n    signed_in_at timestamptz NOT NULL,\n    created_at timestamptz NOT NULL,\n    -- 0 until the code is used.\n    generation integer NOT NULL,\n    refreshed_at timestamptz,\n    expires_at timestamptz NOT NULL,\n    revoked_at timestamptz,\n    logout_confirmed_at timestamptz\n);\nCREATE INDEX client_sessions_user ON client_sessions (user_id);\n-- When a session ends, the applications learn it.\nCREATE INDEX client_sessions_session ON client_sessions (session_id);\nCREATE INDEX client_sessions_sid ON client_sessions (sid);\n-- Expired and revoked rows are deleted every hour, if their session has been deleted.\nCREATE INDEX client_sessions_expires_at ON client_sessions (expires_at);\nCREATE INDEX client_sessions_revoked ON client_sessions (id) WHERE revoked_at IS NOT NULL;\n\n-- The private keys that sign ID tokens, encrypted.\nCREATE TABLE id_token_keys (\n    id uuid NOT NULL PRIMARY KEY,\n    algorithm varchar(8) NOT NULL,\n    private_key bytea NOT NULL,\n    created_at timestamptz NOT NULL\n);\n', '\n', char(10)));
INSERT INTO factors VALUES (X'01A2C55996C47291B6E6202145A6190D', X'662A7E3469DB4EB4ADD6A9E71D4D51A3', 'app', '', X'16C573540C13407FECCA06EF54F10DF73F83EE8A2AA18268CEB72872A6CAD3B48262ECBE3BC67263905A8648B1398311', 59953577, '2026-12-30T05:08:32.580536+00:00', NULL);
INSERT INTO factors VALUES (X'01A2C55996C47291B6E62022E9A37A35', X'662A7E3469DB4EB4ADD6A9E71D4D51A3', 'recovery_code', '', X'5085DC6C39AF735BAC6A2BBA7E0CD9382E2C51B6A27332622358FD4564CEF5E8', 0, '2026-12-30T05:08:32.580703+00:00', NULL);
INSERT INTO factors VALUES (X'01A2C55996C47291B6E62023E57FA4AB', X'662A7E3469DB4EB4ADD6A9E71D4D51A3', 'recovery_code', '', X'B4C7E333C79D33B55DB10ED64B5ED96AA097FB8D8C1CAE4BA88E2D1C6E3B8650', 0, '2026-12-30T05:08:32.580708+00:00', NULL);
INSERT INTO factors VALUES (X'01A2C55996C47291B6E62024B0CE72B6', X'662A7E3469DB4EB4ADD6A9E71D4D51A3', 'recovery_code', '', X'52EF5AC79204EC3F337DC10623EC86B65316ACF77CAEB553F1368D0D6A6D51FB', 0, '2026-12-30T05:08:32.580712+00:00', NULL);
INSERT INTO factors VALUES (X'01A2C55996C47291B6E6202537A21EB6', X'662A7E3469DB4EB4ADD6A9E71D4D51A3', 'recovery_code', '', X'0A608C45C7D50B8B125B261C90DE844F6C8850B6808440E92E436FF6322A6581', 0, '2026-12-30T05:08:32.580716+00:00', NULL);
INSERT INTO factors VALUES (X'01A2C55996C47291B6E620267A6281C0', X'662A7E3469DB4EB4ADD6A9E71D4D51A3', 'recovery_code', '', X'EA20A776547CCD93558E5C1C747161B03C7093B31B9ABCA83ECE6E2D4DC1A4F2', 0, '2026-12-30T05:08:32.580719+00:00', NULL);
INSERT INTO factors VALUES (X'01A2C55996C47291B6E62027C331CAAC', X'662A7E3469DB4EB4ADD6A9E71D4D51A3', 'recovery_code', '', X'629A5AA71B1BBAF49A394FD279D9D639FBB8DA8C35A603E7B3A3E4E8F2E5B580', 0, '2026-12-30T05:08:32.580723+00:00', NULL);
INSERT INTO factors VALUES (X'01A2C55996C47291B6E62028B544D041', X'662A7E3469DB4EB4ADD6A9E71D4D51A3', 'recovery_code', '', X'F3458225933B8602A8B67015F7A96BD87E31F4BFFFEAC851B5398BD478628212', 0, '2026-12-30T05:08:32.580726+00:00', NULL);
INSERT INTO factors VALUES (X'01A2C55996C47291B6E620297631E9BA', X'662A7E3469DB4EB4ADD6A9E71D4D51A3', 'recovery_code', '', X'4931FAEFD90FE6F6CEEC794BBEE76B292F492D1C04565EDFEAD07F9B38590FE3', 0, '2026-12-30T05:08:32.580730+00:00', NULL);
INSERT INTO factors VALUES (X'01A2C55996C47291B6E6202AD16A1387', X'662A7E3469DB4EB4ADD6A9E71D4D51A3', 'recovery_code', '', X'A3C132B9112242A7F6AA7211A999D37BB4ECF0618B062104AAC30F8244BCE711', 0, '2026-12-30T05:08:32.580733+00:00', NULL);
INSERT INTO factors VALUES (X'01A2C55996C47291B6E6202B96506C65', X'662A7E3469DB4EB4ADD6A9E71D4D51A3', 'recovery_code', '', X'6EBF80986344CDAE35911DDB9C111D08F7F559AB9D65AC3B91866B9B5F2F04CC', 0, '2026-12-30T05:08:32.580737+00:00', NULL);
INSERT INTO factors VALUES (X'01A2C559973B76EE8A227EA5998318A8', X'662A7E3469DB4EB4ADD6A9E71D4D51A3', 'passkey', '', X'7B2263726564223A7B226174746573746174696F6E223A7B2264617461223A224E6F6E65222C226D65746164617461223A224E6F6E65227D2C226174746573746174696F6E5F666F726D6174223A226E6F6E65222C226261636B75705F656C696769626C65223A66616C73652C226261636B75705F7374617465223A66616C73652C22636F756E746572223A302C2263726564223A7B226B6579223A7B2245435F454332223A7B226375727665223A22534543503235365231222C2278223A22396B4B4A79374D45384277343848446268705A74746256357A322D6236436D5F6F736F456E34362D334263222C2279223A223857745A49592D6C4D65436E544B574F626677446373496C656270467271395271753969586E53504A3663227D7D2C22747970655F223A224553323536227D2C22637265645F6964223A22655F4E30357373505A6A4C535662485852666135612D3179756837576B74764C53515A6D64684D446E6E73222C22657874656E73696F6E73223A7B226170706964223A224E6F74526571756573746564222C22637265645F70726F7073223A2249676E6F726564222C22637265645F70726F74656374223A2249676E6F726564222C22686D61635F6372656174655F736563726574223A224E6F74526571756573746564227D2C22726567697374726174696F6E5F706F6C696379223A227265717569726564222C227472616E73706F727473223A6E756C6C2C22757365725F7665726966696564223A747275657D7D', 0, '2026-12-30T05:08:32.699355+00:00', NULL);
INSERT INTO directories VALUES (X'01A2C559980977608D9A2A4B1A2C910F', 3, 'Entra', 'http://127.0.0.1:36483/0b0a8f0e-6a52-4c1d-9a57-3f1c0d7e2b11/v2.0', 'usher-client', X'0F9E4D4811DFB854786650AE3DDB9B3413B78D61DD20E751C069805E2E90F8634CF30493DD928BE43FD29B', 0, '', '', X'', '', '', '', '', 1, '', NULL, '2026-12-30T05:08:32.905272+00:00', 0, '');
INSERT INTO directory_domains VALUES ('staff.example', X'01A2C559980977608D9A2A4B1A2C910F');
INSERT INTO formats VALUES (2, replace('-- Each column has a constant default or none, so no row is rewritten. The table is locked for a moment, and then for\n-- the time in which the empty index is made.\n\n-- An earlier address whose reader wants the account back; empty if there is no dispute.\nALTER TABLE users ADD COLUMN former_email varchar(254) NOT NULL DEFAULT '''';\n-- The time at which that address gets the account. Missing if an administrator must decide.\nALTER TABLE users ADD COLUMN dispute_ends_at timestamptz;\n-- Every second, Usher looks for disputes that end.\nCREATE INDEX users_dispute_ends_at ON users (dispute_ends_at) WHERE dispute_ends_at IS NOT NULL;\n\n-- The time zone of the pages; empty if the person has not chosen one.\nALTER TABLE users ADD COLUMN time_zone varchar(64) NOT NULL DEFAULT '''';\n\n-- The address that the account gets when this link expires unused; empty for other links.\nALTER TABLE challenges ADD COLUMN replacement varchar(254) NOT NULL DEFAULT '''';\n-- Every second, Usher looks for addresses to replace.\nCREATE INDEX challenges_replacements ON challenges (expires_at) WHERE replacement <> '''' AND used_at IS NULL;\n\n-- The claims that an application has asked for by name, for its ID tokens.\nALTER TABLE client_sessions ADD COLUMN id_token_claims varchar(200) NOT NULL DEFAULT '''';\n-- The time at which Usher found that the person had lost their access to the application.\nALTER TABLE client_sessions ADD COLUMN access_lost_at timestamptz;\n-- When an application changes, Usher looks at its sign-ins. Building the index locks the table for writing: about a\n-- second for a million sign-ins.\nCREATE INDEX client_sessions_application ON client_sessions (application_id, id);\n\n-- The application for which a person has created their own account, and when. Null for invited people.\nALTER TABLE users ADD COLUMN signed_up_with uuid;\nALTER TABLE users ADD COLUMN signed_up_at timestamptz;\n\n-- The number to which a code was sent that the person has entered. It counts while it is equal to `phone`.\nALTER TABLE users ADD COLUMN confirmed_phone varchar(16) NOT NULL DEFAULT '''';\n-- The time since which the person has had a passkey or an authenticator app. Null while they have none.\nALTER TABLE users ADD COLUMN first_factor_at timestamptz;\n-- The wrong codes since the last right one, and the end of the pause that they have caused.\nALTER TABLE users ADD COLUMN wrong_codes integer NOT NULL DEFAULT 0;\nALTER TABLE users ADD COLUMN codes_paused_until timestamptz;\n-- The first administrator who wants to remove all factors, and the time of the removal once a second one agrees.\nALTER TABLE users ADD COLUMN reset_requester_id uuid;\nALTER TABLE users ADD COLUMN reset_requested_at timestamptz;\nALTER TABLE users ADD COLUMN reset_due_at timestamptz;\n-- Every second, Usher looks for factors to remove.\nCREATE INDEX users_reset_due_at ON users (reset_due_at) WHERE reset_due_at IS NOT NULL;\n\n-- The ways in which the person has proved who they are, separated by spaces, and when they last did.\nALTER TABLE sessions ADD COLUMN methods varchar(100) NOT NULL DEFAULT ''password'';\nALTER TABLE sessions ADD COLUMN proved_at timestamptz;\nALTER TABLE client_sessions ADD COLUMN methods varchar(100) NOT NULL DEFAULT ''password'';\n\n-- The progress of a challenge for a second factor, as JSON, and the session that it strengthens.\nALTER TABLE challenges ADD COLUMN state text NOT NULL DEFAULT '''';\nALTER TABLE challenges ADD COLUMN session_id uuid;\n\n-- Passkeys, authenticator apps and recovery codes.\nCREATE TABLE factors (\n    id uuid NOT NULL PRIMARY KEY,\n    user_id uuid NOT NULL REFERENCES users (id) ON DELETE CASCADE,\n    kind varchar(16) NOT NULL,\n    display_name varchar(200) NOT NULL,\n    -- The public key of a passkey, the encrypted secret of an app, or the hash of a recovery code.\n    data bytea NOT NULL,\n    -- The time step of the last code of an app.\n    last_step bigint NOT NULL,\n    created_at timestamptz NOT NULL,\n    last_used_at timestamptz\n);\nCREATE INDEX factors_user ON factors (user_id);\n\n-- The browsers in which a password is enough, because the person has proved a second factor there.\nCREATE TABLE remembered_browsers (\n    id uuid NOT NULL PRIMARY KEY,\n    user_id uuid NOT NULL REFERENCES users (id) ON DELETE CASCADE,\n    is_strong boolean NOT NULL,\n    created_at timestamptz NOT NULL\n);\nCREATE INDEX remembered_browsers_user ON remembered_browsers (user_id);\n-- Old rows are deleted every hour.\nCREATE INDEX remembered_browsers_created_at ON remembered_browsers (created_at);\n\n-- The providers of OpenID Connect at which people sign in, each perhaps with an LDAP server that finds them.\nCREATE TABLE directories (\n    id uuid NOT NULL PRIMARY KEY,\n    version integer NOT NULL,\n    display_name varchar(200) NOT NULL,\n    issuer varchar(500) NOT NULL UNIQUE,\n    client_id varchar(500) NOT NULL,\n    -- This and `ldap_password` are encrypted.\n    client_secret bytea NOT NULL,\n    trusts_mfa boolean NOT NULL,\n    ldap_url varchar(500) NOT NULL,\n    ldap_bind_name varchar(500) NOT NULL,\n    ldap_password bytea NOT NULL,\n    ldap_base varchar(500) NOT NULL,\n    ldap_filter text NOT NULL,\n    authorities text NOT NULL,\n    -- Identifiers, separated by spaces.\n    search_organisations text NOT NULL,\n    -- Whether the last token had the claim that vouches for an address. Null before the first sign-in.\n    has_address_claim boolean,\n    last_failure varchar(500) NOT NULL,\n    last_failure_at timestamptz,\n    created_at timestamptz NOT NULL\n);\n\nCREATE TABLE directory_domains (\n    domain varchar(254) NOT NULL PRIMARY KEY,\n    directory_id uuid NOT NULL REFERENCES directories (id) ON DELETE CASCADE\n);\n\n-- The person''s identity in a directory. The subject counts only while the directory is set.\nALTER TABLE users ADD COLUMN directory_id uuid REFERENCES directories (id) ON DELETE SET NULL;\nALTER TABLE users ADD COLUMN directory_subject varchar(255) NOT NULL DEFAULT '''';\nCREATE UNIQUE INDEX users_directory ON users (directory_id, directory_subject) WHERE directory_id IS NOT NULL;\n-- False if `password_hash` is random, because a directory has replaced the password.\nALTER TABLE users ADD COLUMN has_password boolean NOT NULL DEFAULT true;\n\n-- For a sign-in at a directory: its time there, and the latest end of the session and its tokens.\nALTER TABLE sessions ADD COLUMN authenticated_at timestamptz;\nALTER TABLE sessions ADD COLUMN ends_at timestamptz;\nALTER TABLE client_sessions ADD COLUMN ends_at timestamptz;\n', '\n', char(10)), '0.3.0+8089864', 1);
INSERT INTO formats VALUES (3, replace('-- Each column has a constant default or none, so adding it rewrites no row.\n\n-- The time of the first password, once the person has changed it. Until then, `password_changed_at` is that time.\nALTER TABLE users ADD COLUMN first_password_at timestamptz;\n\n-- For the list of users. Changes of users wait while the index is built.\nCREATE INDEX users_created_at ON users (created_at, id);\n\nALTER TABLE users ADD COLUMN last_sign_in_at timestamptz;\n-- Open sessions are all that is known of earlier sign-ins.\nUPDATE users SET last_sign_in_at = (SELECT max(created_at) FROM sessions WHERE sessions.user_id = users.id)\n    WHERE id IN (SELECT user_id FROM sessions);\n\n-- The number of times that the account''s lockouts were lifted.\nALTER TABLE users ADD COLUMN unlocks integer NOT NULL DEFAULT 0;\n\n-- For the count of MFA lockouts. Changes of users wait while the index is built.\nCREATE INDEX users_codes_paused_until ON users (codes_paused_until) WHERE codes_paused_until IS NOT NULL;\n\nCREATE TABLE sign_ins (\n    id uuid NOT NULL PRIMARY KEY,\n    user_id uuid NOT NULL REFERENCES users (id) ON DELETE CASCADE,\n    attempted_at timestamptz NOT NULL,\n    attempts integer NOT NULL,\n    outcome integer NOT NULL,\n    methods text NOT NULL,\n    application_id uuid,\n    application_name text NOT NULL,\n    device_name text NOT NULL,\n    device_number integer,\n    network text NOT NULL\n);\nCREATE INDEX sign_ins_of_user ON sign_ins (user_id, attempted_at, id);\n\n-- The name as SSO last set it. Names from earlier versions have none, and so count as edited.\nALTER TABLE users ADD COLUMN directory_name text NOT NULL DEFAULT '''';\n\nALTER TABLE directories ADD COLUMN has_amr_claim boolean;\nALTER TABLE directories ADD COLUMN trial_failure text NOT NULL DEFAULT '''';\n\n-- True for the words of earlier releases, which a timer replaces.\n-- Altered tables stay locked while the index is built: about a second for a million users.\nALTER TABLE user_words ADD COLUMN is_stale boolean NOT NULL DEFAULT true;\nCREATE INDEX user_words_stale ON user_words (user_id) WHERE is_stale;\n\n-- The keys by which `usher apply` finds what it has created or adopted.\nCREATE TABLE resource_keys (\n    kind text NOT NULL,\n    key text NOT NULL,\n    resource_id uuid NOT NULL,\n    PRIMARY KEY (kind, key)\n);\nCREATE UNIQUE INDEX resource_keys_resource ON resource_keys (resource_id);\n\n-- True for an imported account whose person has not confirmed their address.\nALTER TABLE users ADD COLUMN is_email_unverified boolean NOT NULL DEFAULT false;\n-- For the count of imported password hashes.\nCREATE INDEX users_imported_hashes ON users (id) WHERE substr(password_hash, 1, 9) = ''imported:'';\n\n-- The people whom an import has handled. A row outlives its user, so that a second run does not bring them back.\nCREATE TABLE imported_people (\n    subject_hash bytea NOT NULL PRIMARY KEY,\n    source text NOT NULL,\n    user_id uuid NOT NULL,\n    email_hash bytea NOT NULL,\n    account_hash bytea NOT NULL,\n    written_at timestamptz\n);\nCREATE UNIQUE INDEX imported_people_user ON imported_people (user_id, source);\n\n-- The encrypted key of those hashes, and a row that proves the secret key.\nCREATE TABLE import_keys (\n    id uuid NOT NULL PRIMARY KEY,\n    key bytea NOT NULL\n);\n\n-- The `sub` by which the application knows the person. Empty if it is their identifier.\nALTER TABLE client_sessions ADD COLUMN former_subject text NOT NULL DEFAULT '''';\n\n-- The directory that has provisioned or adopted the account with SCIM.\nALTER TABLE users ADD COLUMN provisioned_by uuid REFERENCES directories (id) ON DELETE SET NULL;\nCREATE INDEX users_provisioned_by ON users (provisioned_by) WHERE provisioned_by IS NOT NULL;\n-- Bits: 1 for an administrator, 2 for the directory. They count only while the status is `suspended`.\nALTER TABLE users ADD COLUMN suspension_causes integer NOT NULL DEFAULT 0;\n-- The hash of the `externalId` that the SCIM user had when `provisioned_by` last deactivated them.\nALTER TABLE users ADD COLUMN leaver_external_id_hash bytea;\n\n-- At most two of a directory are valid. A few revoked ones stay, so that their use is noticed.\nCREATE TABLE scim_tokens (\n    secret_hash bytea NOT NULL PRIMARY KEY,\n    directory_id uuid NOT NULL REFERENCES directories (id) ON DELETE CASCADE,\n    created_at timestamptz NOT NULL,\n    expires_at timestamptz,\n    last_used_at timestamptz\n);\n\n-- The users as their directories have sent them. Filters compare hashes, so that any text fits into an index.\nCREATE TABLE scim_users (\n    user_id uuid NOT NULL REFERENCES users (id) ON DELETE CASCADE,\n    directory_id uuid NOT NULL REFERENCES directories (id) ON DELETE CASCADE,\n    sort_key uuid NOT NULL,\n    user_name_hash bytea NOT NULL,\n    external_id_hash bytea,\n    email_hash bytea,\n    is_active boolean NOT NULL,\n    record text NOT NULL,\n    created_at timestamptz NOT NULL,\n    updated_at timestamptz NOT NULL,\n    PRIMARY KEY (user_id, directory_id)\n);\nCREATE UNIQUE INDEX scim_users_user_name ON scim_users (user_name_hash, directory_id);\nCREATE INDEX scim_users_external_id ON scim_users (external_id_hash, directory_id, sort_key);\nCREATE INDEX scim_users_email ON scim_users (email_hash, directory_id, sort_key);\nCREATE INDEX scim_users_of_directory ON scim_users (directory_id, sort_key);\n\n-- The last successful and the last failed SCIM requests of each directory.\nCREATE TABLE scim_requests (\n    id uuid NOT NULL PRIMARY KEY,\n    directory_id uuid NOT NULL REFERENCES directories (id) ON DELETE CASCADE,\n    is_failure boolean NOT NULL,\n    requested_at timestamptz NOT NULL,\n    method text NOT NULL,\n    endpoint text NOT NULL,\n    resource_id uuid,\n    status integer NOT NULL,\n    detail text NOT NULL,\n    conflict_id uuid\n);\nCREATE INDEX scim_requests_of_directory ON scim_requests (directory_id, is_failure, id);\n', '\n', char(10)), '0.3.0+8089864', 3);
INSERT INTO sign_ins VALUES (X'01A2C551C4807C16CB2379CD7C92CF44', X'45DFEC16C70E42CCB287E3EACE6B1FC3', '2026-12-30T05:08:30.570447+00:00', 2, 1, 'password', NULL, '', '', NULL, '127.0.0.1');
INSERT INTO sign_ins VALUES (X'01A2C551C48081EFE6964775CB3E41FD', X'01A2C559886A7585A522562BC6FA2EBA', '2026-12-30T05:08:29.925208+00:00', 1, 1, 'password', NULL, '', '', NULL, '127.0.0.1');
INSERT INTO sign_ins VALUES (X'01A2C551C480C5FCAF7C3B25DE1CFF7C', X'7DF5BB7DB812448187D9154C328A7FEE', '2026-12-30T05:08:31.354767+00:00', 1, 1, 'password', X'01A2C55990DA7189AAAF07CF6258C60E', 'Payroll', '', NULL, '');
INSERT INTO sign_ins VALUES (X'01A2C551C480CBA31AB9FFB9CD6B82BC', X'7DF5BB7DB812448187D9154C328A7FEE', '2026-12-30T05:08:32.050507+00:00', 4, 1, 'password', NULL, '', '', NULL, '127.0.0.1');
INSERT INTO sign_ins VALUES (X'01A2C551C48035DFCCC1E98C572690FA', X'662A7E3469DB4EB4ADD6A9E71D4D51A3', '2026-12-30T05:08:32.428455+00:00', 2, 1, 'password', NULL, '', '', NULL, '127.0.0.1');
INSERT INTO sign_ins VALUES (X'01A2C551C480EFB66759247A445039DD', X'7DF5BB7DB812448187D9154C328A7FEE', '2026-12-30T05:08:31.773967+00:00', 1, 2, 'password', NULL, '', '', NULL, '127.0.0.1');
INSERT INTO sign_ins VALUES (X'01A2C551C480D4F9CB9FFE0AAEDBC352', X'05C0269E93E5457991D53CF8D0E83348', '2026-12-30T05:08:33.170428+00:00', 1, 1, 'directory', NULL, '', '', NULL, '127.0.0.1');
INSERT INTO resource_keys VALUES ('directory', 'staff', X'01A2C559980977608D9A2A4B1A2C910F');
INSERT INTO resource_keys VALUES ('service_account', 'billing', X'01A2C5599B7777BEB284F5238785E782');
INSERT INTO imported_people VALUES (X'052619FAEBF36732CD7950991F9BC4DB4DFBAD5B450E87D528B98E45AEAD0E2C', 'old', X'789AC35F2A1A4DC7A09159AA5138E5CC', X'C530849C48D20FFCDB9D966D69EDB61A8A079F415331088ACF61227198BDFA93', X'DCDF77DAB12C48704285746DE48853B082B23CFC5AB8AC3F73907C6146EB3DB1', '2026-12-30T05:08:34.755634+00:00');
INSERT INTO imported_people VALUES (X'ED24B15C31533859278264394FD174169609DB750BE6259788CBB1BD78D300D4', 'old', X'D52C455996944AC791BE87DBF0461A14', X'AAEEB798B883929EE4CE92135C6C8B64F0D0A9A8DA234351A1FBB59AACF3C25B', X'6F81D66143E86B3FAA06CD9B31FA37460317DD57F1EED90EB447B3D0B4DFFA1D', '2026-12-30T05:08:34.755634+00:00');
INSERT INTO import_keys VALUES (X'00000000000000000000000000000001', X'2D8B3CFB14E9F462FEE064A8818AAD3A974B529C71F04A00F21402A623E699081C0A6C3E128A5FEDCF361BD67DEC7AF1B9CEB05C337D29AD9FCF6BC6');
INSERT INTO import_keys VALUES (X'00000000000000000000000000000002', X'AC84F1C89D360935188680EA2F246D81BA9AEAE9089388EB344BE501E61B0EEA83B30548BF6F6E0E9DC3846970E0BDEC5F669E082478DDDCB88CC4E6');
INSERT INTO scim_tokens VALUES (X'9C88477454D2D0270BED25FFFE5E8EA0BDB425FF6C4A35C67053F42666C12F04', X'01A2C559980977608D9A2A4B1A2C910F', '2026-12-30T05:08:35.507543+00:00', NULL, '2026-12-30T05:08:35.537772+00:00');
INSERT INTO scim_users VALUES (X'3ED76B0006764AF3A9C4624E58E5DF51', X'01A2C559980977608D9A2A4B1A2C910F', X'01A2C559A249776BB7FE643F3FFFDAB7', X'553570FC82E971F4A8BDAFFDA3BEC5B62CFBE8852F0B231B17DFEE0A9904A7B7', NULL, NULL, 1, '{"user_name":"olga@staff.example","external_id":null,"active":true,"is_active_unassigned":false,"display_name":"Olga Taussky","name":{},"emails":[],"phone_numbers":[]}', '2026-12-30T05:08:35.529948+00:00', '2026-12-30T05:08:35.529948+00:00');
INSERT INTO scim_users VALUES (X'57D6FCB6AD934F7E9AB62D0877043A24', X'01A2C559980977608D9A2A4B1A2C910F', X'01A2C559A27A7557BB2C3534F8DB453D', X'FF1A4A986D131902A9B86852F4620D75A5403CD4DFD9940FEF9F4C325A873310', NULL, NULL, 0, '{"user_name":"paul@staff.example","external_id":null,"active":false,"is_active_unassigned":false,"display_name":"Paul Baran","name":{},"emails":[],"phone_numbers":[]}', '2026-12-30T05:08:35.578447+00:00', '2026-12-30T05:08:35.620625+00:00');
INSERT INTO scim_requests VALUES (X'01A2C559A25171B5A6E96027CCF5C8D0', X'01A2C559980977608D9A2A4B1A2C910F', 0, '2026-12-30T05:08:35.537772+00:00', 'POST', 'Users', X'3ED76B0006764AF3A9C4624E58E5DF51', 201, '', NULL);
INSERT INTO scim_requests VALUES (X'01A2C559A2817164905508B16A0B4223', X'01A2C559980977608D9A2A4B1A2C910F', 0, '2026-12-30T05:08:35.585532+00:00', 'POST', 'Users', X'57D6FCB6AD934F7E9AB62D0877043A24', 201, '', NULL);
INSERT INTO scim_requests VALUES (X'01A2C559A2A87319BA988CF39C178162', X'01A2C559980977608D9A2A4B1A2C910F', 0, '2026-12-30T05:08:35.624390+00:00', 'PATCH', 'Users', X'57D6FCB6AD934F7E9AB62D0877043A24', 200, 'The account was deactivated.', NULL);
INSERT INTO scim_requests VALUES (X'01A2C559A2F674C093E4825A3C8CF23C', X'01A2C559980977608D9A2A4B1A2C910F', 0, '2026-12-30T05:08:35.702604+00:00', 'POST', 'Groups', X'01A2C559A2C97314B0F6C368ABB2A0AE', 201, '', NULL);
