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
    expiry_mailed_at timestamptz, former_email varchar(254) NOT NULL DEFAULT '', dispute_ends_at timestamptz, time_zone varchar(64) NOT NULL DEFAULT '', signed_up_with uuid, signed_up_at timestamptz, confirmed_phone varchar(16) NOT NULL DEFAULT '', first_factor_at timestamptz, wrong_codes integer NOT NULL DEFAULT 0, codes_paused_until timestamptz, reset_requester_id uuid, reset_requested_at timestamptz, reset_due_at timestamptz, directory_id uuid REFERENCES directories (id) ON DELETE SET NULL, directory_subject varchar(255) NOT NULL DEFAULT '', has_password boolean NOT NULL DEFAULT true,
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
    user_id uuid NOT NULL REFERENCES users (id) ON DELETE CASCADE,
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
, id_token_claims varchar(200) NOT NULL DEFAULT '', access_lost_at timestamptz, methods varchar(100) NOT NULL DEFAULT 'password', ends_at timestamptz);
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
);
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
INSERT INTO users VALUES (X'01A2B5FEDDEC747BA1DF42306D1C5AF8', 'owner@example.com', '', 'Platform owner', 'active', '$argon2id$v=19$m=19456,t=2,p=1$VycpAKl9j1nO5ZzyBosIQA$kEkwhSbYrm6uGOn92rYR0rlU3+PtVDq4ZZlWQfzoe0k', '2026-12-27T05:35:08.780972+00:00', 0, '', '', 1, '2026-12-27T05:35:08.780972+00:00', '2026-12-27T05:35:08.780972+00:00', '2026-12-27T05:35:08.780972+00:00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', 1);
INSERT INTO users VALUES (X'58424337E66843F893DDD1C5370F6B75', 'dean@example.com', '', 'Ada Lovelace', 'active', '$argon2id$v=19$m=19456,t=2,p=1$4GMcM1T+Wu1d1WrUkx/Pqw$iNtNxT43GatFSjXt4uaRBUY5RiG0x7aey9KrGHRj99Y', '2026-12-27T05:35:09.667510+00:00', 0, 'en', '', 0, '2026-12-27T05:35:09.475138+00:00', '2026-12-27T05:35:09.667510+00:00', '2026-12-27T05:35:09.475138+00:00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', 1);
INSERT INTO users VALUES (X'839ACC671F8F477B843F74BE64098F2E', 'ada@example.com', '', 'Ada Lovelace', 'active', '$argon2id$v=19$m=19456,t=2,p=1$PVVoF9lcDPzr4SmSjAJOIA$c/TJQh+H9N4qcRCFrZxLXQhIAwz7mZBcuu8LrQi2ais', '2026-12-27T05:35:09.935203+00:00', 0, 'en', '', 0, '2026-12-27T05:35:09.801346+00:00', '2026-12-27T05:35:09.935203+00:00', '2026-12-27T05:35:09.801346+00:00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', 1);
INSERT INTO users VALUES (X'DF6F0BCA040F4C7395537F9721396705', 'heidi@example.com', '', '', 'invited', NULL, NULL, 0, '', '', 0, '2026-12-27T05:35:10.450490+00:00', '2026-12-27T05:35:10.450490+00:00', '2026-12-27T05:35:10.450490+00:00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', 1);
INSERT INTO users VALUES (X'433576E064254873BC54363B96E63196', 'judy@example.com', '', 'Ada Lovelace', 'active', '$argon2id$v=19$m=19456,t=2,p=1$L74MgLpEOiynus/8HpW0Jw$34jNDGU1gn7G9dckIG2TC0O23m/6PU7EZU3LjJ0Lg6w', '2026-12-27T05:35:10.751772+00:00', 0, 'en', '', 0, '2026-12-27T05:35:10.611326+00:00', '2026-12-27T05:35:10.946173+00:00', '2026-12-27T05:35:10.611326+00:00', NULL, '', NULL, '', NULL, NULL, '', '2026-12-27T05:35:10.931896+00:00', 0, NULL, NULL, NULL, NULL, NULL, '', 1);
INSERT INTO users VALUES (X'013C1B40E56E458195792B63E81DCCCB', 'ken@staff.example', '', 'Ken Thompson', 'active', '$argon2id$v=19$m=19456,t=2,p=1$GpyIuAf6vVQiBFwU4zTimA$t0V1Ic4zI+CO72vhcPNnYikJa3TJk/4h1h1bEh4nZcM', '2026-12-27T05:35:11.187699+00:00', 0, '', '', 0, '2026-12-27T05:35:11.086791+00:00', '2026-12-27T05:35:11.187699+00:00', '2026-12-27T05:35:11.086791+00:00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, X'01A2B5FEE6D976D0B81D4E93EBDCA6FD', 'ken', 0);
INSERT INTO users VALUES (X'955D3DA52A93453B94A5C75947BE49B4', 'lena@example.com', '', '', 'invited', NULL, NULL, 0, '', '', 0, '2026-12-27T05:35:11.224942+00:00', '2026-12-27T05:35:11.224942+00:00', '2026-12-27T05:35:11.224942+00:00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', 1);
INSERT INTO users VALUES (X'D61A0FEFA16145E99567C3E53A46B0D5', 'eve@example.com', '', '', 'invited', NULL, NULL, 0, '', '', 0, '2026-12-27T05:35:11.405874+00:00', '2026-12-27T05:35:11.405874+00:00', '2026-12-27T05:35:11.405874+00:00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', 1);
INSERT INTO users VALUES (X'CFDE8A75021D4E99A5D5080468BEE04B', 'frank@example.com', '', '', 'invited', NULL, NULL, 0, '', '', 0, '2026-12-27T05:35:11.465641+00:00', '2026-12-27T05:35:11.465641+00:00', '2026-12-27T05:35:11.465641+00:00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', 1);
INSERT INTO users VALUES (X'CBE1C87653454BDF98DB8D811E743DB2', 'grace@example.com', '', '', 'invited', NULL, NULL, 0, '', '', 0, '2026-12-27T05:35:12.300910+00:00', '2026-12-27T05:35:12.300910+00:00', '2026-12-27T05:35:12.300910+00:00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', 1);
INSERT INTO user_words VALUES (X'706C6174666F726D', X'01A2B5FEDDEC747BA1DF42306D1C5AF8');
INSERT INTO user_words VALUES (X'6F776E6572', X'01A2B5FEDDEC747BA1DF42306D1C5AF8');
INSERT INTO user_words VALUES (X'616461', X'58424337E66843F893DDD1C5370F6B75');
INSERT INTO user_words VALUES (X'6C6F76656C616365', X'58424337E66843F893DDD1C5370F6B75');
INSERT INTO user_words VALUES (X'616461', X'839ACC671F8F477B843F74BE64098F2E');
INSERT INTO user_words VALUES (X'6C6F76656C616365', X'839ACC671F8F477B843F74BE64098F2E');
INSERT INTO user_words VALUES (X'616461', X'433576E064254873BC54363B96E63196');
INSERT INTO user_words VALUES (X'6C6F76656C616365', X'433576E064254873BC54363B96E63196');
INSERT INTO user_words VALUES (X'6B656E', X'013C1B40E56E458195792B63E81DCCCB');
INSERT INTO user_words VALUES (X'74686F6D70736F6E', X'013C1B40E56E458195792B63E81DCCCB');
INSERT INTO sessions VALUES (X'01A2B5FEE052761F87E24F27258A6FAF', X'01A2B5FEDDEC747BA1DF42306D1C5AF8', 1, '', '2026-12-27T05:35:09.394895+00:00', '2026-12-27T05:35:09.394895+00:00', '2027-01-10T05:35:09.394895+00:00', NULL, 'password', '2026-12-27T05:35:09.394759+00:00', NULL, NULL);
INSERT INTO sessions VALUES (X'01A2B5FEE1667247AD31A906CF253CD8', X'58424337E66843F893DDD1C5370F6B75', 0, '', '2026-12-27T05:35:09.670612+00:00', '2026-12-27T05:35:09.670612+00:00', '2026-12-27T17:35:09.670612+00:00', NULL, 'password', '2026-12-27T05:35:09.667413+00:00', NULL, NULL);
INSERT INTO sessions VALUES (X'01A2B5FEE1D9743CA7EAB6338C1D91E7', X'58424337E66843F893DDD1C5370F6B75', 1, '', '2026-12-27T05:35:09.785843+00:00', '2026-12-27T05:35:09.785843+00:00', '2027-01-10T05:35:09.785843+00:00', NULL, 'password', '2026-12-27T05:35:09.785754+00:00', NULL, NULL);
INSERT INTO sessions VALUES (X'01A2B5FEE27175C1B593173D98C8D6AE', X'839ACC671F8F477B843F74BE64098F2E', 0, '', '2026-12-27T05:35:09.937074+00:00', '2026-12-27T05:35:09.937074+00:00', '2026-12-27T17:35:09.937074+00:00', NULL, 'password', '2026-12-27T05:35:09.935101+00:00', NULL, NULL);
INSERT INTO sessions VALUES (X'01A2B5FEE2DA74849A6B26B4EA823477', X'839ACC671F8F477B843F74BE64098F2E', 1, '', '2026-12-27T05:35:10.042828+00:00', '2026-12-27T05:35:10.042828+00:00', '2027-01-10T05:35:10.042828+00:00', NULL, 'password', '2026-12-27T05:35:10.042739+00:00', NULL, NULL);
INSERT INTO sessions VALUES (X'01A2B5FEE37D766E9E8CD7C61758F3A7', X'839ACC671F8F477B843F74BE64098F2E', 0, '', '2026-12-27T05:35:10.205950+00:00', '2026-12-27T05:35:10.205950+00:00', '2026-12-27T17:35:10.205950+00:00', NULL, 'password', '2026-12-27T05:35:10.205854+00:00', NULL, NULL);
INSERT INTO sessions VALUES (X'01A2B5FEE4F477D2ABD4B1C978EB2EE4', X'839ACC671F8F477B843F74BE64098F2E', 1, '', '2026-12-27T05:35:10.580964+00:00', '2026-12-27T05:35:10.580964+00:00', '2027-01-10T05:35:10.580964+00:00', NULL, 'password', '2026-12-27T05:35:10.580871+00:00', NULL, NULL);
INSERT INTO sessions VALUES (X'01A2B5FEE5A1711098DBF2B86447B5D5', X'433576E064254873BC54363B96E63196', 0, '', '2026-12-27T05:35:10.753245+00:00', '2026-12-27T05:35:10.753245+00:00', '2026-12-27T17:35:10.753245+00:00', '2026-12-27T05:35:10.949063+00:00', 'password', '2026-12-27T05:35:10.751682+00:00', NULL, NULL);
INSERT INTO sessions VALUES (X'01A2B5FEE5FF71B5886B5B7C5EF3E43D', X'433576E064254873BC54363B96E63196', 1, '', '2026-12-27T05:35:10.847338+00:00', '2026-12-27T05:35:10.847338+00:00', '2027-01-10T05:35:10.847338+00:00', NULL, 'password mail app passkey', '2026-12-27T05:35:10.993438+00:00', NULL, NULL);
INSERT INTO sessions VALUES (X'01A2B5FEE75877F3877E836B007BECA0', X'013C1B40E56E458195792B63E81DCCCB', 1, '', '2026-12-27T05:35:11.192728+00:00', '2026-12-27T05:35:11.192728+00:00', '2026-12-27T17:35:11.184430+00:00', NULL, 'directory', '2026-12-27T05:35:11+00:00', '2026-12-27T05:35:11+00:00', '2026-12-27T17:35:11.184430+00:00');
INSERT INTO sessions VALUES (X'01A2B5FEE7A973B1875806DFEC03D50D', X'01A2B5FEE7A973B1875806DE53153BF0', -1, '', '2026-12-27T05:35:11.273929+00:00', '2026-12-27T05:35:11.273929+00:00', '2126-12-03T05:35:11.273929+00:00', NULL, '', NULL, NULL, NULL);
INSERT INTO challenges VALUES (X'01A2B5FEE60E7254B5CF4B5EC8B6F68C', X'433576E064254873BC54363B96E63196', 'second_factor', '', '', '', '', NULL, NULL, '', '', NULL, 0, '2026-12-27T05:35:10.862470+00:00', '2026-12-27T06:05:10.862470+00:00', '2026-12-27T05:35:10.945828+00:00', '', '{"goal":"AddFactor","rules":{"strength":"Password","requires_phone":false},"methods":["Password","Mail","App"],"proved_at":"2026-12-27T05:35:10.931769Z","codes":[],"ceremony":null,"phone":null,"is_phone_confirmed":false,"invited_phone":"","new_factors":[{"id":"01a2b5fe-e653-72ad-93a0-0796d6478c49","user_id":"433576e0-6425-4873-bc54-363b96e63196","kind":"App","display_name":"","data":[202,152,251,157,142,112,203,194,97,141,103,71,106,204,54,210,174,89,121,232,237,138,81,51,197,236,148,45,70,94,85,187,11,162,44,242,166,240,108,203,80,139,245,143,143,157,7,13],"last_step":59944990,"created_at":"2026-12-27T05:35:10.931896Z","last_used_at":null},{"id":"01a2b5fe-e654-7456-b75b-4b873a45ae35","user_id":"433576e0-6425-4873-bc54-363b96e63196","kind":"RecoveryCode","display_name":"","data":[125,11,107,205,82,68,186,164,8,61,53,185,163,228,57,175,118,58,174,213,242,240,72,157,206,83,80,234,55,103,27,30],"last_step":0,"created_at":"2026-12-27T05:35:10.932027Z","last_used_at":null},{"id":"01a2b5fe-e654-7456-b75b-4b88f64d466d","user_id":"433576e0-6425-4873-bc54-363b96e63196","kind":"RecoveryCode","display_name":"","data":[94,234,39,50,82,158,140,151,121,64,32,228,84,16,189,95,170,209,210,63,123,222,117,164,143,242,111,150,160,157,199,59],"last_step":0,"created_at":"2026-12-27T05:35:10.932034Z","last_used_at":null},{"id":"01a2b5fe-e654-7456-b75b-4b89a6b2971b","user_id":"433576e0-6425-4873-bc54-363b96e63196","kind":"RecoveryCode","display_name":"","data":[197,84,219,3,236,151,203,219,40,205,157,250,174,6,120,80,29,182,65,55,178,197,186,120,225,81,63,53,86,13,100,167],"last_step":0,"created_at":"2026-12-27T05:35:10.932039Z","last_used_at":null},{"id":"01a2b5fe-e654-7456-b75b-4b8adf82fec6","user_id":"433576e0-6425-4873-bc54-363b96e63196","kind":"RecoveryCode","display_name":"","data":[121,151,141,141,65,27,118,119,164,182,139,156,149,57,98,86,176,125,52,140,87,250,57,7,40,246,183,247,8,109,2,158],"last_step":0,"created_at":"2026-12-27T05:35:10.932044Z","last_used_at":null},{"id":"01a2b5fe-e654-7456-b75b-4b8b2d55c871","user_id":"433576e0-6425-4873-bc54-363b96e63196","kind":"RecoveryCode","display_name":"","data":[106,18,241,183,96,158,31,53,250,176,9,155,229,95,52,93,206,80,90,53,49,198,121,131,104,101,189,206,243,174,103,172],"last_step":0,"created_at":"2026-12-27T05:35:10.932049Z","last_used_at":null},{"id":"01a2b5fe-e654-7456-b75b-4b8c4a071a72","user_id":"433576e0-6425-4873-bc54-363b96e63196","kind":"RecoveryCode","display_name":"","data":[55,67,4,221,58,156,241,16,194,196,124,118,43,61,82,239,98,214,42,189,218,162,13,197,174,98,83,151,75,154,61,103],"last_step":0,"created_at":"2026-12-27T05:35:10.932053Z","last_used_at":null},{"id":"01a2b5fe-e654-7456-b75b-4b8d6068f82a","user_id":"433576e0-6425-4873-bc54-363b96e63196","kind":"RecoveryCode","display_name":"","data":[167,240,112,228,45,192,158,114,46,246,15,139,138,65,150,127,134,99,78,63,251,108,126,155,106,241,240,189,218,136,222,135],"last_step":0,"created_at":"2026-12-27T05:35:10.932058Z","last_used_at":null},{"id":"01a2b5fe-e654-7456-b75b-4b8efdf8620d","user_id":"433576e0-6425-4873-bc54-363b96e63196","kind":"RecoveryCode","display_name":"","data":[15,79,165,124,152,179,252,238,8,215,169,106,41,228,185,233,112,100,122,203,99,223,193,75,22,188,216,183,174,118,50,142],"last_step":0,"created_at":"2026-12-27T05:35:10.932064Z","last_used_at":null},{"id":"01a2b5fe-e654-7456-b75b-4b8ff47d9b6f","user_id":"433576e0-6425-4873-bc54-363b96e63196","kind":"RecoveryCode","display_name":"","data":[116,41,5,255,202,216,255,77,81,98,102,139,122,154,248,115,74,59,206,56,119,153,79,244,75,127,9,75,63,224,237,171],"last_step":0,"created_at":"2026-12-27T05:35:10.932068Z","last_used_at":null},{"id":"01a2b5fe-e654-7456-b75b-4b906c98c942","user_id":"433576e0-6425-4873-bc54-363b96e63196","kind":"RecoveryCode","display_name":"","data":[70,132,141,184,54,8,247,222,183,164,24,163,139,127,149,158,150,122,226,120,13,78,69,231,26,233,118,218,58,80,14,215],"last_step":0,"created_at":"2026-12-27T05:35:10.932072Z","last_used_at":null}],"arrival":null}', X'01A2B5FEE5FF71B5886B5B7C5EF3E43D');
INSERT INTO challenges VALUES (X'01A2B5FEE61E7325B4742CF5EE15A8DD', X'433576E064254873BC54363B96E63196', 'sign_in_code', 'judy@example.com', '', '', '', NULL, NULL, '', '', NULL, 0, '2026-12-27T05:35:10.875443+00:00', '2026-12-27T05:45:10.875443+00:00', '2026-12-27T05:35:10.918430+00:00', '', '', NULL);
INSERT INTO challenges VALUES (X'01A2B5FEE6647282A86128D1CE9D82EC', X'433576E064254873BC54363B96E63196', 'factor_notice', 'judy@example.com', '', 'en', '', NULL, NULL, '', '', NULL, 0, '2026-12-27T05:35:10.948369+00:00', '2026-12-28T05:35:10.948369+00:00', NULL, '', 'added', NULL);
INSERT INTO challenges VALUES (X'01A2B5FEE67976DFB90CC07178A38D11', X'433576E064254873BC54363B96E63196', 'second_factor', '', '', '', '', NULL, NULL, '', '', NULL, 0, '2026-12-27T05:35:10.969340+00:00', '2026-12-27T06:05:10.969340+00:00', '2026-12-27T05:35:11.009360+00:00', '', '{"goal":"AddFactor","rules":{"strength":"Password","requires_phone":false},"methods":["Password","Mail","App","Passkey"],"proved_at":"2026-12-27T05:35:10.993438Z","codes":[],"ceremony":null,"phone":null,"is_phone_confirmed":false,"invited_phone":"","new_factors":[{"id":"01a2b5fe-e692-71c6-98f8-05a7420228eb","user_id":"433576e0-6425-4873-bc54-363b96e63196","kind":"Passkey","display_name":"","data":[123,34,99,114,101,100,34,58,123,34,97,116,116,101,115,116,97,116,105,111,110,34,58,123,34,100,97,116,97,34,58,34,78,111,110,101,34,44,34,109,101,116,97,100,97,116,97,34,58,34,78,111,110,101,34,125,44,34,97,116,116,101,115,116,97,116,105,111,110,95,102,111,114,109,97,116,34,58,34,110,111,110,101,34,44,34,98,97,99,107,117,112,95,101,108,105,103,105,98,108,101,34,58,102,97,108,115,101,44,34,98,97,99,107,117,112,95,115,116,97,116,101,34,58,102,97,108,115,101,44,34,99,111,117,110,116,101,114,34,58,48,44,34,99,114,101,100,34,58,123,34,107,101,121,34,58,123,34,69,67,95,69,67,50,34,58,123,34,99,117,114,118,101,34,58,34,83,69,67,80,50,53,54,82,49,34,44,34,120,34,58,34,100,77,104,97,111,76,106,102,109,112,103,110,103,87,87,98,111,112,50,95,85,45,90,105,87,116,120,53,57,51,104,80,88,104,74,114,66,52,98,83,66,122,89,34,44,34,121,34,58,34,120,50,78,57,99,120,103,52,99,56,48,79,49,122,80,70,120,56,100,73,87,120,105,116,107,110,56,121,116,116,49,53,52,80,52,86,73,95,90,89,100,88,103,34,125,125,44,34,116,121,112,101,95,34,58,34,69,83,50,53,54,34,125,44,34,99,114,101,100,95,105,100,34,58,34,81,45,45,119,80,85,55,90,77,119,80,100,102,98,112,57,49,70,80,118,48,53,82,95,109,50,121,72,108,111,85,65,51,90,85,109,65,65,122,114,78,111,81,34,44,34,101,120,116,101,110,115,105,111,110,115,34,58,123,34,97,112,112,105,100,34,58,34,78,111,116,82,101,113,117,101,115,116,101,100,34,44,34,99,114,101,100,95,112,114,111,112,115,34,58,34,73,103,110,111,114,101,100,34,44,34,99,114,101,100,95,112,114,111,116,101,99,116,34,58,34,73,103,110,111,114,101,100,34,44,34,104,109,97,99,95,99,114,101,97,116,101,95,115,101,99,114,101,116,34,58,34,78,111,116,82,101,113,117,101,115,116,101,100,34,125,44,34,114,101,103,105,115,116,114,97,116,105,111,110,95,112,111,108,105,99,121,34,58,34,114,101,113,117,105,114,101,100,34,44,34,116,114,97,110,115,112,111,114,116,115,34,58,110,117,108,108,44,34,117,115,101,114,95,118,101,114,105,102,105,101,100,34,58,116,114,117,101,125,125],"last_step":0,"created_at":"2026-12-27T05:35:10.994642Z","last_used_at":null}],"arrival":null}', X'01A2B5FEE5FF71B5886B5B7C5EF3E43D');
INSERT INTO challenges VALUES (X'01A2B5FEE6A274EEA78649A349FE04FC', X'433576E064254873BC54363B96E63196', 'factor_notice', 'judy@example.com', '', 'en', '', NULL, NULL, '', '', NULL, 0, '2026-12-27T05:35:11.010819+00:00', '2026-12-28T05:35:11.010819+00:00', NULL, '', 'added', NULL);
INSERT INTO service_accounts VALUES (X'01A2B5FEDD9271848541AE78CBD2AE4C', 'organisation', X'CB01784C7767F46E786FF687B962BACA28A31DA80CEA50A0BD1D23EE562BE61E', NULL, NULL, 'users.invite users.read', NULL, 0, NULL, '2026-12-27T05:35:08.690924+00:00');
INSERT INTO service_accounts VALUES (X'01A2B5FEDD947270A15C161EB1DD0298', 'notification', X'CF94D34CB0EBDF0E2E806110BAA25A945D6B1C2C60E4074888F92B8E52C7C269', NULL, NULL, 'permissions.check invitations.mail', NULL, 0, NULL, '2026-12-27T05:35:08.692483+00:00');
INSERT INTO service_accounts VALUES (X'01A2B5FEDD9572EFB6156DA9055A4742', 'mailer', X'0EC5445A019556A82046482AC28FF40FE945FD31CE9CDE15340EC131EF3B1A0B', NULL, NULL, 'invitations.mail access_requests.mail members.mail accounts.mail users.read deliveries.write', NULL, 0, NULL, '2026-12-27T05:35:08.693705+00:00');
INSERT INTO service_accounts VALUES (X'01A2B5FEDD96720E8750FC3ECB9E3FC4', 'gateway', X'026D59EC5A8BD9B1FA413BD6C73673EF37555ABA096D14181EA5A9CD1C34EFED', NULL, NULL, 'users.read sessions.forward', NULL, 0, NULL, '2026-12-27T05:35:08.694488+00:00');
INSERT INTO service_accounts VALUES (X'01A2B5FEE7A973B1875806DE53153BF0', 'portal', X'9ADB98BE65899486098506F8152EE2EAECE4EF1E72C675309C094EDF353AC7F1', NULL, NULL, 'deliveries.read operations.manage templates.read', NULL, 0, X'01A2B5FEE7A973B1875806DFEC03D50D', '2026-12-27T05:35:11.274167+00:00');
INSERT INTO client_sessions VALUES (X'01A2B5FEE3A473BB8656F82792556D24', X'01A2B5FEE37D766E9E8CD7C61758F3A7', X'01A2B5FEE37D766E9E8CD7C61758F3A7', X'839ACC671F8F477B843F74BE64098F2E', X'01A2B5FEE305742BAE1772903692B5F3', 'Payroll', NULL, 'openid', '', '', 'https://payroll.example/signed-in', '', '2026-12-27T05:35:10.205950+00:00', '2026-12-27T05:35:10.244877+00:00', 1, '2026-12-27T05:35:10.413707+00:00', '2027-01-26T05:35:10.205950+00:00', NULL, NULL, '', NULL, 'password', NULL);
INSERT INTO id_token_keys VALUES (X'01A2B5FEE44B73A98FDE0BE60F5658B0', 'RS256', X'A89546B808EEF7C0AD4F3E2B1A4F1A50C03C50807C3BD932ABC39BACFD90D7AF1E8D363B238A005C8ED09CBFF1DCD68CF5136C8249A7226ED451DDF50118DAE404FDCB5095D331B221DABB9583B17F2373F66C4A011576546F45C55FA444478AAF4E39BBC172E44E13CDF23C40BB360AC530AF13A2153F950C3B8DBE8B2DFBF7562374C2573D0F31828BEFD9AAE998BE4F39F3684FF1428E6C51CB0B71A9377E49F77A5076BC9187706BC48955531696D5BE900199D81F8ECF28DFBDE25867723FBB69428691E8496465BDEBEC801C96491D8246CA26E5C9808E48EAFFA385CF32294BAC6430A48375CD8C238B91B640391E37F99593D3B99832808700931209C30D5B62E7D77B9AF118BFC3DFCF7FA14FCA55D150C4DB799FC972EC55F6D8A6EF99998B1AC8418931BCC13D0B020F35E6EC275BE16BC9B27F6041CA0067A85575FB32A800CB65F7E0C53C6D8F77BAF2B2B9096EE1110680DA8DCCBCE4448282D49D9A0E670808F8D1123B9213752EDA84CB6371AEAA3D41589A53F0D4B17773DD27BE01E6D2206A5A37B8287C665126C678C74E27AD939E3BD723F6292AF1329231F9E3731B8757D005DF37B40C6BC5ECB1599A3841622BF804087236DA42FF944B1F05B27B12596CF919BF6A6FA8BD26A9F1AEE53F809E4A53F38B6A92FD6A57F6B918F7554FE68C604921AA2DB0150652172EA948C67A058E4718E193284868E5421EA4198159F057714FF753C339373EA9E35822EED585D059DAE8409968D60283764BFC67B77B5C8E6DAD613C99E5BB8386BE4E6B281CE5EF5A74F25850FCF8760F8F2ACDD4FA7185E0531B267FEA5A284B7C16D2B3861440FCA6E85D50DE0C099C24B37240B34F0B99913B15C25638DD3C0268D1FE390DF06854E384D084670D1DF6EFBEA38085DD23D53CCD6D93D7657F471FF9A756AE8C6A968CD4E9300B4910D1C6CA33B6014782F588CDD4394D47E8A985D88999C7AAF13D1F271669250D16ED13073BEFB989FDC5A35A749EC48E5DBA91803CBC1795A48605B4B80C56BD2DDDF9C97C4BE79C3D4171FD777806AA72E280A42A6265BB95C4EA77DA5947B95E83848A69A96FC9C9A32BBC9CE96BAEFC21904CDDF697D4E1724E310E333768BB1C2717610ECD684E05F60161ABD6F90A1872A122B8EF363C1935A8475BB16F8562283D235BEAEAAC9DB68BB025FA74FF957298A6FE33B91EAC49A682F7BD344191975D5187153CED370ADE4A29704C9BD2B4AC72DF88DDE46E0C9AF18773EB961823B97FBB62303119FB58F6799540C878021A4BF25BE952D500C2D72897AAB5F9673714B42FFC10B8C622D88ECB2549AFAD1789F42C229E64E34F51BDC90B5DBA91CA1EA98CC98890E1CD7FA86ADBFA9CDEFDE5E94DC9135B6DD888BFBE6E95E6BAE2A7AFB644609D9093CBC7589B986EFA46C4002362E2915AEE5CC327E2D1E1F8095B8533AF37630163C66328E2AD63DB9B31EEF83F5FA9E862E7C945435562D18E1F8CD9FB4B53974399AD4F4E60D74955C5525D41992487FB74C5B563B2B8F181B2FA93B972E9BAEB62E2D21CB51137F1A23854D25495B7A20064537FD4256DD846AFC76BA4DC2FAF6A3813A102C7195E46AA6D0552680195B4F5983A7180C65B9FE0AA9EDCEE3BEFAD74D9EA5A76A830C8FBE63A3FA6AE18D17034B1F319996B23CDA9069719E6E3B2358B1407CE88CB6C6EAF6421F92440090F82B21ED8745BA73F2BEBCD1C082C8BE3072133E0E6EC656332BFAF61', '2026-12-27T05:35:10.412046+00:00');
INSERT INTO migrations VALUES (replace('-- Events on their way to the bus.\nCREATE TABLE outbox (\n    id uuid NOT NULL PRIMARY KEY,\n    routing_key text NOT NULL,\n    subject uuid NOT NULL,\n    payload bytea NOT NULL,\n    traceparent text,\n    created_at timestamptz NOT NULL,\n    available_at timestamptz NOT NULL,\n    attempts integer NOT NULL,\n    dead text,\n    must_arrive boolean NOT NULL,\n    queue text,\n    source text,\n    last_error text NOT NULL\n);\nCREATE INDEX outbox_due ON outbox (available_at, id) WHERE dead IS NULL;\n-- Since when the oldest waits.\nCREATE INDEX outbox_oldest ON outbox (created_at) WHERE dead IS NULL;\n\n-- Events that a consumer has handled.\nCREATE TABLE inbox (\n    consumer text NOT NULL,\n    event_id uuid NOT NULL,\n    handled_at timestamptz NOT NULL,\n    PRIMARY KEY (consumer, event_id)\n);\nCREATE INDEX inbox_handled_at ON inbox (handled_at);\n\n-- How often a consumer has tried an event.\nCREATE TABLE attempts (\n    consumer text NOT NULL,\n    event_id uuid NOT NULL,\n    attempts integer NOT NULL,\n    is_given_up boolean NOT NULL,\n    last_error text NOT NULL,\n    created_at timestamptz NOT NULL,\n    updated_at timestamptz NOT NULL,\n    PRIMARY KEY (consumer, event_id)\n);\nCREATE INDEX attempts_updated_at ON attempts (updated_at);\n\n-- Requests and their answers, for whoever repeats one.\nCREATE TABLE requests (\n    caller uuid NOT NULL,\n    request_id uuid NOT NULL,\n    method text NOT NULL,\n    fingerprint bytea NOT NULL,\n    answer bytea,\n    created_at timestamptz NOT NULL,\n    PRIMARY KEY (caller, request_id)\n);\nCREATE INDEX requests_created_at ON requests (created_at);\n\nCREATE INDEX outbox_ahead ON outbox (subject) WHERE dead IS NULL AND attempts = 0;\n\nCREATE TABLE users (\n    id uuid NOT NULL PRIMARY KEY,\n    email varchar(254) NOT NULL UNIQUE,\n    -- A second confirmed address; empty if there is none.\n    recovery_email varchar(254) NOT NULL DEFAULT '''',\n    display_name varchar(200) NOT NULL,\n    status varchar(16) NOT NULL,\n    password_hash text,\n    password_changed_at timestamptz,\n    must_change_password boolean NOT NULL DEFAULT false,\n    -- BCP 47; empty if it is not known.\n    locale varchar(35) NOT NULL DEFAULT '''',\n    -- E.164; empty if there is none.\n    phone varchar(16) NOT NULL DEFAULT '''',\n    is_platform_owner boolean NOT NULL DEFAULT false,\n    created_at timestamptz NOT NULL,\n    updated_at timestamptz NOT NULL,\n    -- The newest invitation of a user who has not enrolled.\n    invited_at timestamptz NOT NULL,\n    -- The time at which Usher asked for the mail that the registration has expired.\n    expiry_mailed_at timestamptz,\n    -- An active user has a password.\n    CHECK (status <> ''active'' OR password_hash IS NOT NULL)\n);\n-- Several instances may start for the first time together: there is one platform owner.\nCREATE UNIQUE INDEX users_one_platform_owner ON users (is_platform_owner) WHERE is_platform_owner;\nCREATE UNIQUE INDEX users_recovery_email ON users (recovery_email) WHERE recovery_email <> '''';\n-- Every hour, Usher looks for accounts that were never used.\nCREATE INDEX users_invited ON users (id) WHERE status = ''invited'';\n\n-- The accounts that were removed. They have no address, so that nothing matches them.\nCREATE TABLE former_users (\n    id uuid NOT NULL PRIMARY KEY,\n    created_at timestamptz NOT NULL,\n    removed_at timestamptz NOT NULL\n);\n\n-- The words of their names, to search by.\nCREATE TABLE user_words (\n    word bytea NOT NULL,\n    user_id uuid NOT NULL REFERENCES users (id) ON DELETE CASCADE,\n    PRIMARY KEY (word, user_id)\n);\nCREATE INDEX user_words_user ON user_words (user_id);\n\nCREATE TABLE sessions (\n    id uuid NOT NULL PRIMARY KEY,\n    -- A user, who may have been removed since, or a service account.\n    user_id uuid NOT NULL,\n    generation integer NOT NULL,\n    device_name varchar(200) NOT NULL,\n    created_at timestamptz NOT NULL,\n    last_used_at timestamptz NOT NULL,\n    expires_at timestamptz NOT NULL,\n    revoked_at timestamptz\n);\nCREATE INDEX sessions_user ON sessions (user_id);\n-- Expired rows are deleted every hour.\nCREATE INDEX sessions_expires_at ON sessions (expires_at);\n-- Every second, the cache learns which sessions were ended.\nCREATE INDEX sessions_revoked_at ON sessions (revoked_at) WHERE revoked_at IS NOT NULL;\n\n-- A sign-in that a program has begun, and that a person approves in a browser.\nCREATE TABLE device_logins (\n    id uuid NOT NULL PRIMARY KEY,\n    -- The keyed hash of the code that the person enters.\n    code_hash bytea NOT NULL UNIQUE,\n    device_name varchar(200) NOT NULL,\n    ip_address varchar(39) NOT NULL,\n    -- The session in which the person has decided. It may have been removed since.\n    session_id uuid,\n    is_approved boolean NOT NULL DEFAULT false,\n    created_at timestamptz NOT NULL,\n    polled_at timestamptz,\n    used_at timestamptz,\n    expires_at timestamptz NOT NULL\n);\n-- Expired rows are deleted every hour.\nCREATE INDEX device_logins_expires_at ON device_logins (expires_at);\n\n-- A link or a code that was sent to one address for one purpose.\nCREATE TABLE challenges (\n    id uuid NOT NULL PRIMARY KEY,\n    -- Missing if there is no account. If somebody has forgotten the password of an unknown address, no mail is sent.\n    user_id uuid REFERENCES users (id) ON DELETE CASCADE,\n    purpose varchar(16) NOT NULL,\n    -- The mail address or the phone number.\n    address varchar(254) NOT NULL,\n    display_name varchar(200) NOT NULL DEFAULT '''',\n    locale varchar(35) NOT NULL,\n    -- A page of the gateway, or a URL of the application.\n    return_to varchar(8000) NOT NULL DEFAULT '''',\n    -- The service account that wants to verify the address, and the application for which it does that.\n    requester_id uuid,\n    application_id uuid,\n    application_name varchar(200) NOT NULL DEFAULT '''',\n    organisation_name varchar(200) NOT NULL DEFAULT '''',\n    organisation_id uuid,\n    wrong_codes integer NOT NULL DEFAULT 0,\n    created_at timestamptz NOT NULL,\n    expires_at timestamptz NOT NULL,\n    used_at timestamptz\n);\nCREATE INDEX challenges_user ON challenges (user_id);\nCREATE INDEX challenges_requester ON challenges (requester_id, address) WHERE requester_id IS NOT NULL;\n-- Expired rows are deleted every hour.\nCREATE INDEX challenges_expires_at ON challenges (expires_at);\n\nCREATE TABLE service_accounts (\n    id uuid NOT NULL PRIMARY KEY,\n    name varchar(64) NOT NULL UNIQUE,\n    secret_hash bytea NOT NULL,\n    -- Valid beside the new secret until the time of its end.\n    earlier_secret_hash bytea,\n    earlier_secret_expires_at timestamptz,\n    scopes text NOT NULL,\n    organisation_id uuid,\n    is_disabled boolean NOT NULL DEFAULT false,\n    -- The session that its tokens belong to. Ending it makes them invalid. Missing for Usher''s own services.\n    session_id uuid REFERENCES sessions (id),\n    created_at timestamptz NOT NULL\n);\n\n-- One sign-in of a person to an application, from the code to the last refresh token.\nCREATE TABLE client_sessions (\n    id uuid NOT NULL PRIMARY KEY,\n    -- The session and the user may have been removed since.\n    session_id uuid NOT NULL,\n    -- The session as the application knows it. It stays the same if the person signs in again.\n    sid uuid NOT NULL,\n    user_id uuid NOT NULL,\n    application_id uuid NOT NULL,\n    application_name varchar(200) NOT NULL,\n    organisation_id uuid,\n    scope varchar(200) NOT NULL,\n    claims varchar(200) NOT NULL,\n    nonce varchar(500) NOT NULL,\n    redirect_url varchar(2000) NOT NULL,\n    code_challenge varchar(43) NOT NULL,\n    signed_in_at timestamptz NOT NULL,\n    created_at timestamptz NOT NULL,\n    -- 0 until the code is used.\n    generation integer NOT NULL,\n    refreshed_at timestamptz,\n    expires_at timestamptz NOT NULL,\n    revoked_at timestamptz,\n    logout_confirmed_at timestamptz\n);\nCREATE INDEX client_sessions_user ON client_sessions (user_id);\n-- When a session ends, the applications learn it.\nCREATE INDEX client_sessions_session ON client_sessions (session_id);\nCREATE INDEX client_sessions_sid ON client_sessions (sid);\n-- Expired and revoked rows are deleted every hour, if their session has been deleted.\nCREATE INDEX client_sessions_expires_at ON client_sessions (expires_at);\nCREATE INDEX client_sessions_revoked ON client_sessions (id) WHERE revoked_at IS NOT NULL;\n\n-- The private keys that sign ID tokens, encrypted.\nCREATE TABLE id_token_keys (\n    id uuid NOT NULL PRIMARY KEY,\n    algorithm varchar(8) NOT NULL,\n    private_key bytea NOT NULL,\n    created_at timestamptz NOT NULL\n);\n', '\n', char(10)));
INSERT INTO factors VALUES (X'01A2B5FEE65372AD93A00796D6478C49', X'433576E064254873BC54363B96E63196', 'app', '', X'CA98FB9D8E70CBC2618D67476ACC36D2AE5979E8ED8A5133C5EC942D465E55BB0BA22CF2A6F06CCB508BF58F8F9D070D', 59944990, '2026-12-27T05:35:10.931896+00:00', NULL);
INSERT INTO factors VALUES (X'01A2B5FEE6547456B75B4B873A45AE35', X'433576E064254873BC54363B96E63196', 'recovery_code', '', X'7D0B6BCD5244BAA4083D35B9A3E439AF763AAED5F2F0489DCE5350EA37671B1E', 0, '2026-12-27T05:35:10.932027+00:00', NULL);
INSERT INTO factors VALUES (X'01A2B5FEE6547456B75B4B88F64D466D', X'433576E064254873BC54363B96E63196', 'recovery_code', '', X'5EEA2732529E8C97794020E45410BD5FAAD1D23F7BDE75A48FF26F96A09DC73B', 0, '2026-12-27T05:35:10.932034+00:00', NULL);
INSERT INTO factors VALUES (X'01A2B5FEE6547456B75B4B89A6B2971B', X'433576E064254873BC54363B96E63196', 'recovery_code', '', X'C554DB03EC97CBDB28CD9DFAAE0678501DB64137B2C5BA78E1513F35560D64A7', 0, '2026-12-27T05:35:10.932039+00:00', NULL);
INSERT INTO factors VALUES (X'01A2B5FEE6547456B75B4B8ADF82FEC6', X'433576E064254873BC54363B96E63196', 'recovery_code', '', X'79978D8D411B7677A4B68B9C95396256B07D348C57FA390728F6B7F7086D029E', 0, '2026-12-27T05:35:10.932044+00:00', NULL);
INSERT INTO factors VALUES (X'01A2B5FEE6547456B75B4B8B2D55C871', X'433576E064254873BC54363B96E63196', 'recovery_code', '', X'6A12F1B7609E1F35FAB0099BE55F345DCE505A3531C679836865BDCEF3AE67AC', 0, '2026-12-27T05:35:10.932049+00:00', NULL);
INSERT INTO factors VALUES (X'01A2B5FEE6547456B75B4B8C4A071A72', X'433576E064254873BC54363B96E63196', 'recovery_code', '', X'374304DD3A9CF110C2C47C762B3D52EF62D62ABDDAA20DC5AE6253974B9A3D67', 0, '2026-12-27T05:35:10.932053+00:00', NULL);
INSERT INTO factors VALUES (X'01A2B5FEE6547456B75B4B8D6068F82A', X'433576E064254873BC54363B96E63196', 'recovery_code', '', X'A7F070E42DC09E722EF60F8B8A41967F86634E3FFB6C7E9B6AF1F0BDDA88DE87', 0, '2026-12-27T05:35:10.932058+00:00', NULL);
INSERT INTO factors VALUES (X'01A2B5FEE6547456B75B4B8EFDF8620D', X'433576E064254873BC54363B96E63196', 'recovery_code', '', X'0F4FA57C98B3FCEE08D7A96A29E4B9E970647ACB63DFC14B16BCD8B7AE76328E', 0, '2026-12-27T05:35:10.932064+00:00', NULL);
INSERT INTO factors VALUES (X'01A2B5FEE6547456B75B4B8FF47D9B6F', X'433576E064254873BC54363B96E63196', 'recovery_code', '', X'742905FFCAD8FF4D5162668B7A9AF8734A3BCE3877994FF44B7F094B3FE0EDAB', 0, '2026-12-27T05:35:10.932068+00:00', NULL);
INSERT INTO factors VALUES (X'01A2B5FEE6547456B75B4B906C98C942', X'433576E064254873BC54363B96E63196', 'recovery_code', '', X'46848DB83608F7DEB7A418A38B7F959E967AE2780D4E45E71AE976DA3A500ED7', 0, '2026-12-27T05:35:10.932072+00:00', NULL);
INSERT INTO factors VALUES (X'01A2B5FEE69271C698F805A7420228EB', X'433576E064254873BC54363B96E63196', 'passkey', '', X'7B2263726564223A7B226174746573746174696F6E223A7B2264617461223A224E6F6E65222C226D65746164617461223A224E6F6E65227D2C226174746573746174696F6E5F666F726D6174223A226E6F6E65222C226261636B75705F656C696769626C65223A66616C73652C226261636B75705F7374617465223A66616C73652C22636F756E746572223A302C2263726564223A7B226B6579223A7B2245435F454332223A7B226375727665223A22534543503235365231222C2278223A22644D68616F4C6A666D70676E675757626F70325F552D5A69577478353933685058684A7242346253427A59222C2279223A2278324E39637867346338304F317A504678386449577869746B6E38797474313534503456495F5A59645867227D7D2C22747970655F223A224553323536227D2C22637265645F6964223A22512D2D775055375A4D77506466627039314650763035525F6D3279486C6F5541335A556D41417A724E6F51222C22657874656E73696F6E73223A7B226170706964223A224E6F74526571756573746564222C22637265645F70726F7073223A2249676E6F726564222C22637265645F70726F74656374223A2249676E6F726564222C22686D61635F6372656174655F736563726574223A224E6F74526571756573746564227D2C22726567697374726174696F6E5F706F6C696379223A227265717569726564222C227472616E73706F727473223A6E756C6C2C22757365725F7665726966696564223A747275657D7D', 0, '2026-12-27T05:35:10.994642+00:00', NULL);
INSERT INTO directories VALUES (X'01A2B5FEE6D976D0B81D4E93EBDCA6FD', 1, 'Entra', 'http://127.0.0.1:40681/0b0a8f0e-6a52-4c1d-9a57-3f1c0d7e2b11/v2.0', 'usher-client', X'23D0CEA6542C7220D909465DFF1767EB3F7F9F7FA8E46B3783465A05BBCF1F7B9D07EF98C55FBA2F2000CE', 0, '', '', X'', '', '', '', '', 1, '', NULL, '2026-12-27T05:35:11.065169+00:00');
INSERT INTO directory_domains VALUES ('staff.example', X'01A2B5FEE6D976D0B81D4E93EBDCA6FD');
INSERT INTO formats VALUES (2, replace('-- Each column has a constant default or none, so no row is rewritten. The table is locked for a moment, and then for\n-- the time in which the empty index is made.\n\n-- An earlier address whose reader wants the account back; empty if there is no dispute.\nALTER TABLE users ADD COLUMN former_email varchar(254) NOT NULL DEFAULT '''';\n-- The time at which that address gets the account. Missing if an administrator must decide.\nALTER TABLE users ADD COLUMN dispute_ends_at timestamptz;\n-- Every second, Usher looks for disputes that end.\nCREATE INDEX users_dispute_ends_at ON users (dispute_ends_at) WHERE dispute_ends_at IS NOT NULL;\n\n-- The time zone of the pages; empty if the person has not chosen one.\nALTER TABLE users ADD COLUMN time_zone varchar(64) NOT NULL DEFAULT '''';\n\n-- The address that the account gets when this link expires unused; empty for other links.\nALTER TABLE challenges ADD COLUMN replacement varchar(254) NOT NULL DEFAULT '''';\n-- Every second, Usher looks for addresses to replace.\nCREATE INDEX challenges_replacements ON challenges (expires_at) WHERE replacement <> '''' AND used_at IS NULL;\n\n-- The claims that an application has asked for by name, for its ID tokens.\nALTER TABLE client_sessions ADD COLUMN id_token_claims varchar(200) NOT NULL DEFAULT '''';\n-- The time at which Usher found that the person had lost their access to the application.\nALTER TABLE client_sessions ADD COLUMN access_lost_at timestamptz;\n-- When an application changes, Usher looks at its sign-ins. Building the index locks the table for writing: about a\n-- second for a million sign-ins.\nCREATE INDEX client_sessions_application ON client_sessions (application_id, id);\n\n-- The application for which a person has created their own account, and when. Null for invited people.\nALTER TABLE users ADD COLUMN signed_up_with uuid;\nALTER TABLE users ADD COLUMN signed_up_at timestamptz;\n\n-- The number to which a code was sent that the person has entered. It counts while it is equal to `phone`.\nALTER TABLE users ADD COLUMN confirmed_phone varchar(16) NOT NULL DEFAULT '''';\n-- The time since which the person has had a passkey or an authenticator app. Null while they have none.\nALTER TABLE users ADD COLUMN first_factor_at timestamptz;\n-- The wrong codes since the last right one, and the end of the pause that they have caused.\nALTER TABLE users ADD COLUMN wrong_codes integer NOT NULL DEFAULT 0;\nALTER TABLE users ADD COLUMN codes_paused_until timestamptz;\n-- The first administrator who wants to remove all factors, and the time of the removal once a second one agrees.\nALTER TABLE users ADD COLUMN reset_requester_id uuid;\nALTER TABLE users ADD COLUMN reset_requested_at timestamptz;\nALTER TABLE users ADD COLUMN reset_due_at timestamptz;\n-- Every second, Usher looks for factors to remove.\nCREATE INDEX users_reset_due_at ON users (reset_due_at) WHERE reset_due_at IS NOT NULL;\n\n-- The ways in which the person has proved who they are, separated by spaces, and when they last did.\nALTER TABLE sessions ADD COLUMN methods varchar(100) NOT NULL DEFAULT ''password'';\nALTER TABLE sessions ADD COLUMN proved_at timestamptz;\nALTER TABLE client_sessions ADD COLUMN methods varchar(100) NOT NULL DEFAULT ''password'';\n\n-- The progress of a challenge for a second factor, as JSON, and the session that it strengthens.\nALTER TABLE challenges ADD COLUMN state text NOT NULL DEFAULT '''';\nALTER TABLE challenges ADD COLUMN session_id uuid;\n\n-- Passkeys, authenticator apps and recovery codes.\nCREATE TABLE factors (\n    id uuid NOT NULL PRIMARY KEY,\n    user_id uuid NOT NULL REFERENCES users (id) ON DELETE CASCADE,\n    kind varchar(16) NOT NULL,\n    display_name varchar(200) NOT NULL,\n    -- The public key of a passkey, the encrypted secret of an app, or the hash of a recovery code.\n    data bytea NOT NULL,\n    -- The time step of the last code of an app.\n    last_step bigint NOT NULL,\n    created_at timestamptz NOT NULL,\n    last_used_at timestamptz\n);\nCREATE INDEX factors_user ON factors (user_id);\n\n-- The browsers in which a password is enough, because the person has proved a second factor there.\nCREATE TABLE remembered_browsers (\n    id uuid NOT NULL PRIMARY KEY,\n    user_id uuid NOT NULL REFERENCES users (id) ON DELETE CASCADE,\n    is_strong boolean NOT NULL,\n    created_at timestamptz NOT NULL\n);\nCREATE INDEX remembered_browsers_user ON remembered_browsers (user_id);\n-- Old rows are deleted every hour.\nCREATE INDEX remembered_browsers_created_at ON remembered_browsers (created_at);\n\n-- The providers of OpenID Connect at which people sign in, each perhaps with an LDAP server that finds them.\nCREATE TABLE directories (\n    id uuid NOT NULL PRIMARY KEY,\n    version integer NOT NULL,\n    display_name varchar(200) NOT NULL,\n    issuer varchar(500) NOT NULL UNIQUE,\n    client_id varchar(500) NOT NULL,\n    -- This and `ldap_password` are encrypted.\n    client_secret bytea NOT NULL,\n    trusts_mfa boolean NOT NULL,\n    ldap_url varchar(500) NOT NULL,\n    ldap_bind_name varchar(500) NOT NULL,\n    ldap_password bytea NOT NULL,\n    ldap_base varchar(500) NOT NULL,\n    ldap_filter text NOT NULL,\n    authorities text NOT NULL,\n    -- Identifiers, separated by spaces.\n    search_organisations text NOT NULL,\n    -- Whether the last token had the claim that vouches for an address. Null before the first sign-in.\n    has_address_claim boolean,\n    last_failure varchar(500) NOT NULL,\n    last_failure_at timestamptz,\n    created_at timestamptz NOT NULL\n);\n\nCREATE TABLE directory_domains (\n    domain varchar(254) NOT NULL PRIMARY KEY,\n    directory_id uuid NOT NULL REFERENCES directories (id) ON DELETE CASCADE\n);\n\n-- The person''s identity in a directory. The subject counts only while the directory is set.\nALTER TABLE users ADD COLUMN directory_id uuid REFERENCES directories (id) ON DELETE SET NULL;\nALTER TABLE users ADD COLUMN directory_subject varchar(255) NOT NULL DEFAULT '''';\nCREATE UNIQUE INDEX users_directory ON users (directory_id, directory_subject) WHERE directory_id IS NOT NULL;\n-- False if `password_hash` is random, because a directory has replaced the password.\nALTER TABLE users ADD COLUMN has_password boolean NOT NULL DEFAULT true;\n\n-- For a sign-in at a directory: its time there, and the latest end of the session and its tokens.\nALTER TABLE sessions ADD COLUMN authenticated_at timestamptz;\nALTER TABLE sessions ADD COLUMN ends_at timestamptz;\nALTER TABLE client_sessions ADD COLUMN ends_at timestamptz;\n', '\n', char(10)), '0.2.0+afe81f5', 1);
