CREATE SCHEMA identity;
CREATE TABLE identity.attempts (
    consumer text NOT NULL,
    event_id uuid NOT NULL,
    attempts integer NOT NULL,
    is_given_up boolean NOT NULL,
    last_error text NOT NULL,
    created_at timestamp with time zone NOT NULL,
    updated_at timestamp with time zone NOT NULL
);
CREATE TABLE identity.challenges (
    id uuid NOT NULL,
    user_id uuid,
    purpose character varying(16) NOT NULL,
    address character varying(254) NOT NULL,
    display_name character varying(200) DEFAULT ''::character varying NOT NULL,
    locale character varying(35) NOT NULL,
    return_to character varying(8000) DEFAULT ''::character varying NOT NULL,
    requester_id uuid,
    application_id uuid,
    application_name character varying(200) DEFAULT ''::character varying NOT NULL,
    organisation_name character varying(200) DEFAULT ''::character varying NOT NULL,
    organisation_id uuid,
    wrong_codes integer DEFAULT 0 NOT NULL,
    created_at timestamp with time zone NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    used_at timestamp with time zone,
    replacement character varying(254) DEFAULT ''::character varying NOT NULL,
    state text DEFAULT ''::text NOT NULL,
    session_id uuid
);
CREATE TABLE identity.client_sessions (
    id uuid NOT NULL,
    session_id uuid NOT NULL,
    sid uuid NOT NULL,
    user_id uuid NOT NULL,
    application_id uuid NOT NULL,
    application_name character varying(200) NOT NULL,
    organisation_id uuid,
    scope character varying(200) NOT NULL,
    claims character varying(200) NOT NULL,
    nonce character varying(500) NOT NULL,
    redirect_url character varying(2000) NOT NULL,
    code_challenge character varying(43) NOT NULL,
    signed_in_at timestamp with time zone NOT NULL,
    created_at timestamp with time zone NOT NULL,
    generation integer NOT NULL,
    refreshed_at timestamp with time zone,
    expires_at timestamp with time zone NOT NULL,
    revoked_at timestamp with time zone,
    logout_confirmed_at timestamp with time zone,
    id_token_claims character varying(200) DEFAULT ''::character varying NOT NULL,
    access_lost_at timestamp with time zone,
    methods character varying(100) DEFAULT 'password'::character varying NOT NULL,
    ends_at timestamp with time zone
);
CREATE TABLE identity.device_logins (
    id uuid NOT NULL,
    code_hash bytea NOT NULL,
    device_name character varying(200) NOT NULL,
    ip_address character varying(39) NOT NULL,
    session_id uuid,
    is_approved boolean DEFAULT false NOT NULL,
    created_at timestamp with time zone NOT NULL,
    polled_at timestamp with time zone,
    used_at timestamp with time zone,
    expires_at timestamp with time zone NOT NULL
);
CREATE TABLE identity.directories (
    id uuid NOT NULL,
    version integer NOT NULL,
    display_name character varying(200) NOT NULL,
    issuer character varying(500) NOT NULL,
    client_id character varying(500) NOT NULL,
    client_secret bytea NOT NULL,
    trusts_mfa boolean NOT NULL,
    ldap_url character varying(500) NOT NULL,
    ldap_bind_name character varying(500) NOT NULL,
    ldap_password bytea NOT NULL,
    ldap_base character varying(500) NOT NULL,
    ldap_filter text NOT NULL,
    authorities text NOT NULL,
    search_organisations text NOT NULL,
    has_address_claim boolean,
    last_failure character varying(500) NOT NULL,
    last_failure_at timestamp with time zone,
    created_at timestamp with time zone NOT NULL
);
CREATE TABLE identity.directory_domains (
    domain character varying(254) NOT NULL,
    directory_id uuid NOT NULL
);
CREATE TABLE identity.factors (
    id uuid NOT NULL,
    user_id uuid NOT NULL,
    kind character varying(16) NOT NULL,
    display_name character varying(200) NOT NULL,
    data bytea NOT NULL,
    last_step bigint NOT NULL,
    created_at timestamp with time zone NOT NULL,
    last_used_at timestamp with time zone
);
CREATE TABLE identity.formats (
    format integer NOT NULL,
    sql text NOT NULL,
    version text NOT NULL,
    oldest_reader integer NOT NULL
);
CREATE TABLE identity.former_users (
    id uuid NOT NULL,
    created_at timestamp with time zone NOT NULL,
    removed_at timestamp with time zone NOT NULL
);
CREATE TABLE identity.id_token_keys (
    id uuid NOT NULL,
    algorithm character varying(8) NOT NULL,
    private_key bytea NOT NULL,
    created_at timestamp with time zone NOT NULL
);
CREATE TABLE identity.inbox (
    consumer text NOT NULL,
    event_id uuid NOT NULL,
    handled_at timestamp with time zone NOT NULL
);
CREATE TABLE identity.migrations (
    sql text NOT NULL
);
CREATE TABLE identity.outbox (
    id uuid NOT NULL,
    routing_key text NOT NULL,
    subject uuid NOT NULL,
    payload bytea NOT NULL,
    traceparent text,
    created_at timestamp with time zone NOT NULL,
    available_at timestamp with time zone NOT NULL,
    attempts integer NOT NULL,
    dead text,
    must_arrive boolean NOT NULL,
    queue text,
    source text,
    last_error text NOT NULL,
    "position" bigint NOT NULL
)
WITH (fillfactor='50', autovacuum_vacuum_scale_factor='0', autovacuum_vacuum_threshold='1000', autovacuum_vacuum_cost_delay='0');
ALTER TABLE identity.outbox ALTER COLUMN "position" ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME identity.outbox_position_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE identity.remembered_browsers (
    id uuid NOT NULL,
    user_id uuid NOT NULL,
    is_strong boolean NOT NULL,
    created_at timestamp with time zone NOT NULL
);
CREATE TABLE identity.requests (
    caller uuid NOT NULL,
    request_id uuid NOT NULL,
    method text NOT NULL,
    fingerprint bytea NOT NULL,
    answer bytea,
    created_at timestamp with time zone NOT NULL
);
CREATE TABLE identity.service_accounts (
    id uuid NOT NULL,
    name character varying(64) NOT NULL,
    secret_hash bytea NOT NULL,
    earlier_secret_hash bytea,
    earlier_secret_expires_at timestamp with time zone,
    scopes text NOT NULL,
    organisation_id uuid,
    is_disabled boolean DEFAULT false NOT NULL,
    session_id uuid,
    created_at timestamp with time zone NOT NULL
);
CREATE TABLE identity.sessions (
    id uuid NOT NULL,
    user_id uuid NOT NULL,
    generation integer NOT NULL,
    device_name character varying(200) NOT NULL,
    created_at timestamp with time zone NOT NULL,
    last_used_at timestamp with time zone NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    revoked_at timestamp with time zone,
    methods character varying(100) DEFAULT 'password'::character varying NOT NULL,
    proved_at timestamp with time zone,
    authenticated_at timestamp with time zone,
    ends_at timestamp with time zone
);
CREATE TABLE identity.user_words (
    word bytea NOT NULL,
    user_id uuid NOT NULL
);
CREATE TABLE identity.users (
    id uuid NOT NULL,
    email character varying(254) NOT NULL,
    recovery_email character varying(254) DEFAULT ''::character varying NOT NULL,
    display_name character varying(200) NOT NULL,
    status character varying(16) NOT NULL,
    password_hash text,
    password_changed_at timestamp with time zone,
    must_change_password boolean DEFAULT false NOT NULL,
    locale character varying(35) DEFAULT ''::character varying NOT NULL,
    phone character varying(16) DEFAULT ''::character varying NOT NULL,
    is_platform_owner boolean DEFAULT false NOT NULL,
    created_at timestamp with time zone NOT NULL,
    updated_at timestamp with time zone NOT NULL,
    invited_at timestamp with time zone NOT NULL,
    expiry_mailed_at timestamp with time zone,
    former_email character varying(254) DEFAULT ''::character varying NOT NULL,
    dispute_ends_at timestamp with time zone,
    time_zone character varying(64) DEFAULT ''::character varying NOT NULL,
    signed_up_with uuid,
    signed_up_at timestamp with time zone,
    confirmed_phone character varying(16) DEFAULT ''::character varying NOT NULL,
    first_factor_at timestamp with time zone,
    wrong_codes integer DEFAULT 0 NOT NULL,
    codes_paused_until timestamp with time zone,
    reset_requester_id uuid,
    reset_requested_at timestamp with time zone,
    reset_due_at timestamp with time zone,
    directory_id uuid,
    directory_subject character varying(255) DEFAULT ''::character varying NOT NULL,
    has_password boolean DEFAULT true NOT NULL,
    CONSTRAINT users_check CHECK ((((status)::text <> 'active'::text) OR (password_hash IS NOT NULL)))
);
INSERT INTO identity.challenges VALUES ('01a2b5fe-fcad-77f7-b282-b7d54ca0777e', 'bf24c7b0-3b3e-49b9-b0ca-5328877d55be', 'second_factor', '', '', '', '', NULL, NULL, '', '', NULL, 0, '2026-12-27 05:35:16.653743+00', '2026-12-27 06:05:16.653743+00', '2026-12-27 05:35:16.703297+00', '', '{"goal":"AddFactor","rules":{"strength":"Password","requires_phone":false},"methods":["Password","Mail","App","Passkey"],"proved_at":"2026-12-27T05:35:16.687610Z","codes":[],"ceremony":null,"phone":null,"is_phone_confirmed":false,"invited_phone":"","new_factors":[{"id":"01a2b5fe-fcd0-735b-a0d2-efc7c12543b6","user_id":"bf24c7b0-3b3e-49b9-b0ca-5328877d55be","kind":"Passkey","display_name":"","data":[123,34,99,114,101,100,34,58,123,34,97,116,116,101,115,116,97,116,105,111,110,34,58,123,34,100,97,116,97,34,58,34,78,111,110,101,34,44,34,109,101,116,97,100,97,116,97,34,58,34,78,111,110,101,34,125,44,34,97,116,116,101,115,116,97,116,105,111,110,95,102,111,114,109,97,116,34,58,34,110,111,110,101,34,44,34,98,97,99,107,117,112,95,101,108,105,103,105,98,108,101,34,58,102,97,108,115,101,44,34,98,97,99,107,117,112,95,115,116,97,116,101,34,58,102,97,108,115,101,44,34,99,111,117,110,116,101,114,34,58,48,44,34,99,114,101,100,34,58,123,34,107,101,121,34,58,123,34,69,67,95,69,67,50,34,58,123,34,99,117,114,118,101,34,58,34,83,69,67,80,50,53,54,82,49,34,44,34,120,34,58,34,97,105,56,65,122,52,56,113,50,53,120,66,69,79,108,105,88,87,113,52,74,108,69,77,110,109,79,68,71,77,76,90,106,95,75,70,51,119,104,57,122,116,85,34,44,34,121,34,58,34,120,49,71,121,69,56,101,106,82,73,70,73,82,76,67,103,90,67,45,103,83,68,103,109,107,106,83,99,72,102,76,80,108,97,122,55,118,118,119,87,99,99,111,34,125,125,44,34,116,121,112,101,95,34,58,34,69,83,50,53,54,34,125,44,34,99,114,101,100,95,105,100,34,58,34,52,114,106,74,51,121,66,90,95,69,117,115,82,67,111,71,56,76,84,74,74,105,116,112,103,75,51,88,87,53,117,76,53,97,82,86,71,79,45,81,68,90,56,34,44,34,101,120,116,101,110,115,105,111,110,115,34,58,123,34,97,112,112,105,100,34,58,34,78,111,116,82,101,113,117,101,115,116,101,100,34,44,34,99,114,101,100,95,112,114,111,112,115,34,58,34,73,103,110,111,114,101,100,34,44,34,99,114,101,100,95,112,114,111,116,101,99,116,34,58,34,73,103,110,111,114,101,100,34,44,34,104,109,97,99,95,99,114,101,97,116,101,95,115,101,99,114,101,116,34,58,34,78,111,116,82,101,113,117,101,115,116,101,100,34,125,44,34,114,101,103,105,115,116,114,97,116,105,111,110,95,112,111,108,105,99,121,34,58,34,114,101,113,117,105,114,101,100,34,44,34,116,114,97,110,115,112,111,114,116,115,34,58,110,117,108,108,44,34,117,115,101,114,95,118,101,114,105,102,105,101,100,34,58,116,114,117,101,125,125],"last_step":0,"created_at":"2026-12-27T05:35:16.688155Z","last_used_at":null}],"arrival":null}', '01a2b5fe-fc0d-772a-a560-7dec0a00f894');
INSERT INTO identity.challenges VALUES ('01a2b5fe-fc38-757d-b42f-adf7a101d60c', 'bf24c7b0-3b3e-49b9-b0ca-5328877d55be', 'sign_in_code', 'judy@example.com', '', '', '', NULL, NULL, '', '', NULL, 0, '2026-12-27 05:35:16.530287+00', '2026-12-27 05:45:16.530287+00', '2026-12-27 05:35:16.578068+00', '', '', NULL);
INSERT INTO identity.challenges VALUES ('01a2b5fe-fce2-7776-93ba-824f2d22097b', 'bf24c7b0-3b3e-49b9-b0ca-5328877d55be', 'factor_notice', 'judy@example.com', '', 'en', '', NULL, NULL, '', '', NULL, 0, '2026-12-27 05:35:16.706637+00', '2026-12-28 05:35:16.706637+00', NULL, '', 'added', NULL);
INSERT INTO identity.challenges VALUES ('01a2b5fe-fc1f-74fa-846a-13fef333e2f4', 'bf24c7b0-3b3e-49b9-b0ca-5328877d55be', 'second_factor', '', '', '', '', NULL, NULL, '', '', NULL, 0, '2026-12-27 05:35:16.511714+00', '2026-12-27 06:05:16.511714+00', '2026-12-27 05:35:16.614103+00', '', '{"goal":"AddFactor","rules":{"strength":"Password","requires_phone":false},"methods":["Password","Mail","App"],"proved_at":"2026-12-27T05:35:16.597127Z","codes":[],"ceremony":null,"phone":null,"is_phone_confirmed":false,"invited_phone":"","new_factors":[{"id":"01a2b5fe-fc75-74cf-98a5-27ecc88270ca","user_id":"bf24c7b0-3b3e-49b9-b0ca-5328877d55be","kind":"App","display_name":"","data":[170,167,93,171,62,235,193,225,8,245,30,60,145,72,86,121,246,216,110,96,240,165,83,201,155,55,173,141,37,138,134,182,221,137,163,126,35,40,31,251,177,254,218,221,205,28,245,14],"last_step":59944990,"created_at":"2026-12-27T05:35:16.597270Z","last_used_at":null},{"id":"01a2b5fe-fc75-74cf-98a5-27ed4f7d06f6","user_id":"bf24c7b0-3b3e-49b9-b0ca-5328877d55be","kind":"RecoveryCode","display_name":"","data":[251,217,43,215,238,177,201,184,56,198,8,179,58,57,219,44,216,180,239,158,143,104,248,202,185,77,193,238,157,151,101,217],"last_step":0,"created_at":"2026-12-27T05:35:16.597417Z","last_used_at":null},{"id":"01a2b5fe-fc75-74cf-98a5-27ee72b9e4d0","user_id":"bf24c7b0-3b3e-49b9-b0ca-5328877d55be","kind":"RecoveryCode","display_name":"","data":[147,114,208,162,125,245,204,203,148,117,140,185,179,113,155,17,237,5,64,193,210,100,33,194,164,203,234,18,61,40,90,174],"last_step":0,"created_at":"2026-12-27T05:35:16.597437Z","last_used_at":null},{"id":"01a2b5fe-fc75-74cf-98a5-27ef3d3ce12c","user_id":"bf24c7b0-3b3e-49b9-b0ca-5328877d55be","kind":"RecoveryCode","display_name":"","data":[227,242,129,98,130,79,73,133,182,79,141,207,80,123,138,175,95,44,90,198,232,191,6,144,198,37,101,246,103,109,171,221],"last_step":0,"created_at":"2026-12-27T05:35:16.597449Z","last_used_at":null},{"id":"01a2b5fe-fc75-74cf-98a5-27f04d520bc3","user_id":"bf24c7b0-3b3e-49b9-b0ca-5328877d55be","kind":"RecoveryCode","display_name":"","data":[129,147,34,232,229,153,27,218,217,125,186,98,135,32,93,62,181,89,62,24,104,81,220,70,131,210,180,39,165,234,72,16],"last_step":0,"created_at":"2026-12-27T05:35:16.597462Z","last_used_at":null},{"id":"01a2b5fe-fc75-74cf-98a5-27f10f8884c7","user_id":"bf24c7b0-3b3e-49b9-b0ca-5328877d55be","kind":"RecoveryCode","display_name":"","data":[182,239,95,81,208,186,136,132,58,61,45,23,102,106,73,129,170,120,3,234,193,127,113,31,21,227,190,56,189,135,23,219],"last_step":0,"created_at":"2026-12-27T05:35:16.597469Z","last_used_at":null},{"id":"01a2b5fe-fc75-74cf-98a5-27f2bc6ed8d6","user_id":"bf24c7b0-3b3e-49b9-b0ca-5328877d55be","kind":"RecoveryCode","display_name":"","data":[142,85,133,179,143,174,127,173,120,112,83,249,195,1,17,81,112,219,178,215,214,118,41,212,111,244,112,162,217,22,201,189],"last_step":0,"created_at":"2026-12-27T05:35:16.597474Z","last_used_at":null},{"id":"01a2b5fe-fc75-74cf-98a5-27f30ae01260","user_id":"bf24c7b0-3b3e-49b9-b0ca-5328877d55be","kind":"RecoveryCode","display_name":"","data":[73,3,132,221,40,50,18,69,2,52,32,251,158,47,175,182,28,126,216,132,110,219,56,117,208,198,109,37,197,243,26,87],"last_step":0,"created_at":"2026-12-27T05:35:16.597479Z","last_used_at":null},{"id":"01a2b5fe-fc75-74cf-98a5-27f465c08c83","user_id":"bf24c7b0-3b3e-49b9-b0ca-5328877d55be","kind":"RecoveryCode","display_name":"","data":[224,243,178,106,187,200,243,252,189,53,86,244,61,78,87,217,115,217,255,44,98,91,100,105,118,4,63,38,116,184,253,192],"last_step":0,"created_at":"2026-12-27T05:35:16.597484Z","last_used_at":null},{"id":"01a2b5fe-fc75-74cf-98a5-27f5a9773207","user_id":"bf24c7b0-3b3e-49b9-b0ca-5328877d55be","kind":"RecoveryCode","display_name":"","data":[1,165,65,242,61,83,225,135,50,107,46,9,216,200,117,113,143,200,172,193,118,164,31,194,199,117,144,82,88,133,133,252],"last_step":0,"created_at":"2026-12-27T05:35:16.597488Z","last_used_at":null},{"id":"01a2b5fe-fc75-74cf-98a5-27f682e8a98f","user_id":"bf24c7b0-3b3e-49b9-b0ca-5328877d55be","kind":"RecoveryCode","display_name":"","data":[149,57,35,211,119,12,28,61,14,17,145,193,23,236,24,69,102,207,167,155,58,8,33,90,71,100,211,191,180,88,47,120],"last_step":0,"created_at":"2026-12-27T05:35:16.597493Z","last_used_at":null}],"arrival":null}', '01a2b5fe-fc0d-772a-a560-7dec0a00f894');
INSERT INTO identity.challenges VALUES ('01a2b5fe-fc8c-7739-891e-455056bd17f6', 'bf24c7b0-3b3e-49b9-b0ca-5328877d55be', 'factor_notice', 'judy@example.com', '', 'en', '', NULL, NULL, '', '', NULL, 0, '2026-12-27 05:35:16.620146+00', '2026-12-28 05:35:16.620146+00', NULL, '', 'added', NULL);
INSERT INTO identity.client_sessions VALUES ('01a2b5fe-f992-7099-954c-4f03e251fd20', '01a2b5fe-f954-700f-9f4e-b85743f2625b', '01a2b5fe-f954-700f-9f4e-b85743f2625b', 'c5598f34-b866-460c-85b4-316c8025aaff', '01a2b5fe-f8b5-7785-9e46-8398f63ee656', 'Payroll', NULL, 'openid', '', '', 'https://payroll.example/signed-in', '', '2026-12-27 05:35:15.796421+00', '2026-12-27 05:35:15.858042+00', 1, '2026-12-27 05:35:15.94151+00', '2027-01-26 05:35:15.796421+00', NULL, NULL, '', NULL, 'password', NULL);
INSERT INTO identity.directories VALUES ('01a2b5fe-fd3c-7756-b9d6-233041064ba1', 1, 'Entra', 'http://127.0.0.1:38019/0b0a8f0e-6a52-4c1d-9a57-3f1c0d7e2b11/v2.0', 'usher-client', '\x19269bd326db9379f3462b7ac12581a6cf8fd87938ff837dab2616d64da3381940967a8e1addde0ea4887f', false, '', '', '\x', '', '', '', '', true, '', NULL, '2026-12-27 05:35:16.796833+00');
INSERT INTO identity.directory_domains VALUES ('staff.example', '01a2b5fe-fd3c-7756-b9d6-233041064ba1');
INSERT INTO identity.factors VALUES ('01a2b5fe-fc75-74cf-98a5-27ecc88270ca', 'bf24c7b0-3b3e-49b9-b0ca-5328877d55be', 'app', '', '\xaaa75dab3eebc1e108f51e3c91485679f6d86e60f0a553c99b37ad8d258a86b6dd89a37e23281ffbb1fedaddcd1cf50e', 59944990, '2026-12-27 05:35:16.59727+00', NULL);
INSERT INTO identity.factors VALUES ('01a2b5fe-fc75-74cf-98a5-27ed4f7d06f6', 'bf24c7b0-3b3e-49b9-b0ca-5328877d55be', 'recovery_code', '', '\xfbd92bd7eeb1c9b838c608b33a39db2cd8b4ef9e8f68f8cab94dc1ee9d9765d9', 0, '2026-12-27 05:35:16.597417+00', NULL);
INSERT INTO identity.factors VALUES ('01a2b5fe-fc75-74cf-98a5-27ee72b9e4d0', 'bf24c7b0-3b3e-49b9-b0ca-5328877d55be', 'recovery_code', '', '\x9372d0a27df5cccb94758cb9b3719b11ed0540c1d26421c2a4cbea123d285aae', 0, '2026-12-27 05:35:16.597437+00', NULL);
INSERT INTO identity.factors VALUES ('01a2b5fe-fc75-74cf-98a5-27ef3d3ce12c', 'bf24c7b0-3b3e-49b9-b0ca-5328877d55be', 'recovery_code', '', '\xe3f28162824f4985b64f8dcf507b8aaf5f2c5ac6e8bf0690c62565f6676dabdd', 0, '2026-12-27 05:35:16.597449+00', NULL);
INSERT INTO identity.factors VALUES ('01a2b5fe-fc75-74cf-98a5-27f04d520bc3', 'bf24c7b0-3b3e-49b9-b0ca-5328877d55be', 'recovery_code', '', '\x819322e8e5991bdad97dba6287205d3eb5593e186851dc4683d2b427a5ea4810', 0, '2026-12-27 05:35:16.597462+00', NULL);
INSERT INTO identity.factors VALUES ('01a2b5fe-fc75-74cf-98a5-27f10f8884c7', 'bf24c7b0-3b3e-49b9-b0ca-5328877d55be', 'recovery_code', '', '\xb6ef5f51d0ba88843a3d2d17666a4981aa7803eac17f711f15e3be38bd8717db', 0, '2026-12-27 05:35:16.597469+00', NULL);
INSERT INTO identity.factors VALUES ('01a2b5fe-fc75-74cf-98a5-27f2bc6ed8d6', 'bf24c7b0-3b3e-49b9-b0ca-5328877d55be', 'recovery_code', '', '\x8e5585b38fae7fad787053f9c301115170dbb2d7d67629d46ff470a2d916c9bd', 0, '2026-12-27 05:35:16.597474+00', NULL);
INSERT INTO identity.factors VALUES ('01a2b5fe-fc75-74cf-98a5-27f30ae01260', 'bf24c7b0-3b3e-49b9-b0ca-5328877d55be', 'recovery_code', '', '\x490384dd28321245023420fb9e2fafb61c7ed8846edb3875d0c66d25c5f31a57', 0, '2026-12-27 05:35:16.597479+00', NULL);
INSERT INTO identity.factors VALUES ('01a2b5fe-fc75-74cf-98a5-27f465c08c83', 'bf24c7b0-3b3e-49b9-b0ca-5328877d55be', 'recovery_code', '', '\xe0f3b26abbc8f3fcbd3556f43d4e57d973d9ff2c625b646976043f2674b8fdc0', 0, '2026-12-27 05:35:16.597484+00', NULL);
INSERT INTO identity.factors VALUES ('01a2b5fe-fc75-74cf-98a5-27f5a9773207', 'bf24c7b0-3b3e-49b9-b0ca-5328877d55be', 'recovery_code', '', '\x01a541f23d53e187326b2e09d8c875718fc8acc176a41fc2c7759052588585fc', 0, '2026-12-27 05:35:16.597488+00', NULL);
INSERT INTO identity.factors VALUES ('01a2b5fe-fc75-74cf-98a5-27f682e8a98f', 'bf24c7b0-3b3e-49b9-b0ca-5328877d55be', 'recovery_code', '', '\x953923d3770c1c3d0e1191c117ec184566cfa79b3a08215a4764d3bfb4582f78', 0, '2026-12-27 05:35:16.597493+00', NULL);
INSERT INTO identity.factors VALUES ('01a2b5fe-fcd0-735b-a0d2-efc7c12543b6', 'bf24c7b0-3b3e-49b9-b0ca-5328877d55be', 'passkey', '', '\x7b2263726564223a7b226174746573746174696f6e223a7b2264617461223a224e6f6e65222c226d65746164617461223a224e6f6e65227d2c226174746573746174696f6e5f666f726d6174223a226e6f6e65222c226261636b75705f656c696769626c65223a66616c73652c226261636b75705f7374617465223a66616c73652c22636f756e746572223a302c2263726564223a7b226b6579223a7b2245435f454332223a7b226375727665223a22534543503235365231222c2278223a22616938417a34387132357842454f6c69585771344a6c454d6e6d4f44474d4c5a6a5f4b46337768397a7455222c2279223a22783147794538656a52494649524c43675a432d675344676d6b6a536348664c506c617a377676775763636f227d7d2c22747970655f223a224553323536227d2c22637265645f6964223a2234726a4a3379425a5f45757352436f47384c544a4a697470674b33585735754c35615256474f2d51445a38222c22657874656e73696f6e73223a7b226170706964223a224e6f74526571756573746564222c22637265645f70726f7073223a2249676e6f726564222c22637265645f70726f74656374223a2249676e6f726564222c22686d61635f6372656174655f736563726574223a224e6f74526571756573746564227d2c22726567697374726174696f6e5f706f6c696379223a227265717569726564222c227472616e73706f727473223a6e756c6c2c22757365725f7665726966696564223a747275657d7d', 0, '2026-12-27 05:35:16.688155+00', NULL);
INSERT INTO identity.formats VALUES (2, '-- Each column has a constant default or none, so no row is rewritten. The table is locked for a moment, and then for' || chr(10) || '-- the time in which the empty index is made.' || chr(10) || '' || chr(10) || '-- An earlier address whose reader wants the account back; empty if there is no dispute.' || chr(10) || 'ALTER TABLE users ADD COLUMN former_email varchar(254) NOT NULL DEFAULT '''';' || chr(10) || '-- The time at which that address gets the account. Missing if an administrator must decide.' || chr(10) || 'ALTER TABLE users ADD COLUMN dispute_ends_at timestamptz;' || chr(10) || '-- Every second, Usher looks for disputes that end.' || chr(10) || 'CREATE INDEX users_dispute_ends_at ON users (dispute_ends_at) WHERE dispute_ends_at IS NOT NULL;' || chr(10) || '' || chr(10) || '-- The time zone of the pages; empty if the person has not chosen one.' || chr(10) || 'ALTER TABLE users ADD COLUMN time_zone varchar(64) NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- The address that the account gets when this link expires unused; empty for other links.' || chr(10) || 'ALTER TABLE challenges ADD COLUMN replacement varchar(254) NOT NULL DEFAULT '''';' || chr(10) || '-- Every second, Usher looks for addresses to replace.' || chr(10) || 'CREATE INDEX challenges_replacements ON challenges (expires_at) WHERE replacement <> '''' AND used_at IS NULL;' || chr(10) || '' || chr(10) || '-- The claims that an application has asked for by name, for its ID tokens.' || chr(10) || 'ALTER TABLE client_sessions ADD COLUMN id_token_claims varchar(200) NOT NULL DEFAULT '''';' || chr(10) || '-- The time at which Usher found that the person had lost their access to the application.' || chr(10) || 'ALTER TABLE client_sessions ADD COLUMN access_lost_at timestamptz;' || chr(10) || '-- When an application changes, Usher looks at its sign-ins. Building the index locks the table for writing: about a' || chr(10) || '-- second for a million sign-ins.' || chr(10) || 'CREATE INDEX client_sessions_application ON client_sessions (application_id, id);' || chr(10) || '' || chr(10) || '-- The application for which a person has created their own account, and when. Null for invited people.' || chr(10) || 'ALTER TABLE users ADD COLUMN signed_up_with uuid;' || chr(10) || 'ALTER TABLE users ADD COLUMN signed_up_at timestamptz;' || chr(10) || '' || chr(10) || '-- The number to which a code was sent that the person has entered. It counts while it is equal to `phone`.' || chr(10) || 'ALTER TABLE users ADD COLUMN confirmed_phone varchar(16) NOT NULL DEFAULT '''';' || chr(10) || '-- The time since which the person has had a passkey or an authenticator app. Null while they have none.' || chr(10) || 'ALTER TABLE users ADD COLUMN first_factor_at timestamptz;' || chr(10) || '-- The wrong codes since the last right one, and the end of the pause that they have caused.' || chr(10) || 'ALTER TABLE users ADD COLUMN wrong_codes integer NOT NULL DEFAULT 0;' || chr(10) || 'ALTER TABLE users ADD COLUMN codes_paused_until timestamptz;' || chr(10) || '-- The first administrator who wants to remove all factors, and the time of the removal once a second one agrees.' || chr(10) || 'ALTER TABLE users ADD COLUMN reset_requester_id uuid;' || chr(10) || 'ALTER TABLE users ADD COLUMN reset_requested_at timestamptz;' || chr(10) || 'ALTER TABLE users ADD COLUMN reset_due_at timestamptz;' || chr(10) || '-- Every second, Usher looks for factors to remove.' || chr(10) || 'CREATE INDEX users_reset_due_at ON users (reset_due_at) WHERE reset_due_at IS NOT NULL;' || chr(10) || '' || chr(10) || '-- The ways in which the person has proved who they are, separated by spaces, and when they last did.' || chr(10) || 'ALTER TABLE sessions ADD COLUMN methods varchar(100) NOT NULL DEFAULT ''password'';' || chr(10) || 'ALTER TABLE sessions ADD COLUMN proved_at timestamptz;' || chr(10) || 'ALTER TABLE client_sessions ADD COLUMN methods varchar(100) NOT NULL DEFAULT ''password'';' || chr(10) || '' || chr(10) || '-- The progress of a challenge for a second factor, as JSON, and the session that it strengthens.' || chr(10) || 'ALTER TABLE challenges ADD COLUMN state text NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE challenges ADD COLUMN session_id uuid;' || chr(10) || '' || chr(10) || '-- Passkeys, authenticator apps and recovery codes.' || chr(10) || 'CREATE TABLE factors (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    user_id uuid NOT NULL REFERENCES users (id) ON DELETE CASCADE,' || chr(10) || '    kind varchar(16) NOT NULL,' || chr(10) || '    display_name varchar(200) NOT NULL,' || chr(10) || '    -- The public key of a passkey, the encrypted secret of an app, or the hash of a recovery code.' || chr(10) || '    data bytea NOT NULL,' || chr(10) || '    -- The time step of the last code of an app.' || chr(10) || '    last_step bigint NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    last_used_at timestamptz' || chr(10) || ');' || chr(10) || 'CREATE INDEX factors_user ON factors (user_id);' || chr(10) || '' || chr(10) || '-- The browsers in which a password is enough, because the person has proved a second factor there.' || chr(10) || 'CREATE TABLE remembered_browsers (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    user_id uuid NOT NULL REFERENCES users (id) ON DELETE CASCADE,' || chr(10) || '    is_strong boolean NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX remembered_browsers_user ON remembered_browsers (user_id);' || chr(10) || '-- Old rows are deleted every hour.' || chr(10) || 'CREATE INDEX remembered_browsers_created_at ON remembered_browsers (created_at);' || chr(10) || '' || chr(10) || '-- The providers of OpenID Connect at which people sign in, each perhaps with an LDAP server that finds them.' || chr(10) || 'CREATE TABLE directories (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    version integer NOT NULL,' || chr(10) || '    display_name varchar(200) NOT NULL,' || chr(10) || '    issuer varchar(500) NOT NULL UNIQUE,' || chr(10) || '    client_id varchar(500) NOT NULL,' || chr(10) || '    -- This and `ldap_password` are encrypted.' || chr(10) || '    client_secret bytea NOT NULL,' || chr(10) || '    trusts_mfa boolean NOT NULL,' || chr(10) || '    ldap_url varchar(500) NOT NULL,' || chr(10) || '    ldap_bind_name varchar(500) NOT NULL,' || chr(10) || '    ldap_password bytea NOT NULL,' || chr(10) || '    ldap_base varchar(500) NOT NULL,' || chr(10) || '    ldap_filter text NOT NULL,' || chr(10) || '    authorities text NOT NULL,' || chr(10) || '    -- Identifiers, separated by spaces.' || chr(10) || '    search_organisations text NOT NULL,' || chr(10) || '    -- Whether the last token had the claim that vouches for an address. Null before the first sign-in.' || chr(10) || '    has_address_claim boolean,' || chr(10) || '    last_failure varchar(500) NOT NULL,' || chr(10) || '    last_failure_at timestamptz,' || chr(10) || '    created_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || 'CREATE TABLE directory_domains (' || chr(10) || '    domain varchar(254) NOT NULL PRIMARY KEY,' || chr(10) || '    directory_id uuid NOT NULL REFERENCES directories (id) ON DELETE CASCADE' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- The person''s identity in a directory. The subject counts only while the directory is set.' || chr(10) || 'ALTER TABLE users ADD COLUMN directory_id uuid REFERENCES directories (id) ON DELETE SET NULL;' || chr(10) || 'ALTER TABLE users ADD COLUMN directory_subject varchar(255) NOT NULL DEFAULT '''';' || chr(10) || 'CREATE UNIQUE INDEX users_directory ON users (directory_id, directory_subject) WHERE directory_id IS NOT NULL;' || chr(10) || '-- False if `password_hash` is random, because a directory has replaced the password.' || chr(10) || 'ALTER TABLE users ADD COLUMN has_password boolean NOT NULL DEFAULT true;' || chr(10) || '' || chr(10) || '-- For a sign-in at a directory: its time there, and the latest end of the session and its tokens.' || chr(10) || 'ALTER TABLE sessions ADD COLUMN authenticated_at timestamptz;' || chr(10) || 'ALTER TABLE sessions ADD COLUMN ends_at timestamptz;' || chr(10) || 'ALTER TABLE client_sessions ADD COLUMN ends_at timestamptz;' || chr(10) || '', '0.2.0+afe81f5', 1);
INSERT INTO identity.id_token_keys VALUES ('01a2b5fe-f9e2-7578-a5de-b4077ef573c0', 'RS256', '\x3c88e85e2dd9f4d4f3a025af301a07ac8272b7c20091f01228cd8cf2233f6f60cf7021f84d12b98d656c7967a5699673296cdf8edcbc0e091ecd05ddae858ee0bbcb3d36a43073fab3f407a55004fb551ed99c710d14d034c87332c8b65f04e1224031d3c5312ff8c57fc2cfb62eded7175e9ded9c36c33c475b99fe71d5d25a076a5a79fcd49517a11096dc3748763ae236333e89d6e7b51293c4666e722770bf9d414ba3c18fb780f03f2adcce5a9b001471e400397b3877b689671c8612d045231441152939b736adc88fdfe32b5b0a7c3955b8857c6c5b045d218e4be237f3ff968a4601c6beb69fdde9fd1a86413bf4cdc4b4e9fe7e5b0ebc9bb0e051b9ed3ed814e49d46678f28e1f94cf8c63cf0f7b18439331e41f4cd0a6d82ea95cc84d3422ba2b3e1bb07680095a15fdbdfa9d1cbe6ff7f43f6c4ae134bda74be7a8d928434ce8c2aa544c8c38e96ac84a9121e2b553e58fd30935e1e177799b5f0dac341191b13ef54429aab770734b6b49df02effcdffde2c9fdf1919fffd45cc070d4b5fb6fb7c7317d77184a73f7ad44322100eec2d88d9dfbe6c41152239ede63f268b08a471d61ba5c271e0e001f7fdc3c458864f463dab265ca23ebd406e8cdf563bc6c2b028eee0b060ccd4f912549aeccab30c85d39df68cb07434d10f396249152223a3fbf5d005560bde10af59e08bfe91de2b04653c5bb85cca2f4dbf1a6f26a0e313f72326ade0433c67be4d3e1dd8063a87d1cdf2d957be41f3c792f2e353bfc74e6dfe89a6614b757aea78764a95fdb5b49abfd121b6cc5ed2a8b990f31d93197fc8c007536c41654f3850f3a603912acb51d06f66197728853557db0747d0f245211d2102b17228891befc60a682708d27095c7172979c354756701dc91e0ac6a50f84d55deccbfc2b9103db8c902e9e12f3cb535c9336203a0e6f6af21ca6264f58bd41d2b1d30d3b9c10fe7659a44fea2ebf914eb6bf108377388c62fe1f9291017a1c0c1ad3166a963f623c471e0c7eea29c8e49b21458a45edf7348ce00a563dd5cc189af435f8cd933126e63aa762abb31a07683e7dfa805e976a4cea63f7a60d221786c40b76ff9a318196cccf87ca1550fd209df1dde9d3f8872f7f8f91e5acba31fdfef40c8077f3746f61f424e41a66a3209ac8f71b3bd1cd123c9117ea44f0738f73b149bf5fcda0a5683c5f66b14600242d2a4fd74debbd9ba523f2f90bea6be578c0742fc6535babbb4c67d603dfc2c7cd7be2cb7aba7f7ed2215fd12521ca6626898ce98436776f81e1422db56a6841c48ec8f1f6f656fcf514133ab28296495b5a7d890d9f79fac5df57dcd057b5dbbb354ffa168a47a7d8eca1058c563ea6a75d426a608161d84818d7d57bf32eb4563252a06aedbb92a95086136ca7ac569c13673bc5507d59923adbb657e1e84fc7f33b983bb85809ac81dfeb89c5b112288870f74bc047b7a2c380f311ed6b4c322c227be797fcfcd3ccbff150526e117437b821f4bdca4bdc2afc67aa8f509f433174c89181fd902ca92752769f4d391c976c9bcd8c7b4eb11441852c328039e7cb36246108ffa93f15238695d5db3b407a3b6479cd4bdea257d76c924cce77cf131eca2b3aad69116a97a402416c64aefeaa6224d3841ae296bceacb03560d26f8b7d0619053fd22a0c279a9e15171fc7564f8d645f928b3700bd5bce49cf11bb3999a5c85bcd2cd9e68f1f940e7fcf5e493d8c0b53c41773db9d3d8cbd3bef', '2026-12-27 05:35:15.938911+00');
INSERT INTO identity.migrations VALUES ('-- Events on their way to the bus.' || chr(10) || 'CREATE TABLE outbox (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    routing_key text NOT NULL,' || chr(10) || '    subject uuid NOT NULL,' || chr(10) || '    payload bytea NOT NULL,' || chr(10) || '    traceparent text,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    available_at timestamptz NOT NULL,' || chr(10) || '    attempts integer NOT NULL,' || chr(10) || '    dead text,' || chr(10) || '    must_arrive boolean NOT NULL,' || chr(10) || '    queue text,' || chr(10) || '    source text,' || chr(10) || '    last_error text NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX outbox_due ON outbox (available_at, id) WHERE dead IS NULL;' || chr(10) || '-- Since when the oldest waits.' || chr(10) || 'CREATE INDEX outbox_oldest ON outbox (created_at) WHERE dead IS NULL;' || chr(10) || '' || chr(10) || '-- Events that a consumer has handled.' || chr(10) || 'CREATE TABLE inbox (' || chr(10) || '    consumer text NOT NULL,' || chr(10) || '    event_id uuid NOT NULL,' || chr(10) || '    handled_at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (consumer, event_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX inbox_handled_at ON inbox (handled_at);' || chr(10) || '' || chr(10) || '-- How often a consumer has tried an event.' || chr(10) || 'CREATE TABLE attempts (' || chr(10) || '    consumer text NOT NULL,' || chr(10) || '    event_id uuid NOT NULL,' || chr(10) || '    attempts integer NOT NULL,' || chr(10) || '    is_given_up boolean NOT NULL,' || chr(10) || '    last_error text NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    updated_at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (consumer, event_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX attempts_updated_at ON attempts (updated_at);' || chr(10) || '' || chr(10) || '-- Requests and their answers, for whoever repeats one.' || chr(10) || 'CREATE TABLE requests (' || chr(10) || '    caller uuid NOT NULL,' || chr(10) || '    request_id uuid NOT NULL,' || chr(10) || '    method text NOT NULL,' || chr(10) || '    fingerprint bytea NOT NULL,' || chr(10) || '    answer bytea,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (caller, request_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX requests_created_at ON requests (created_at);' || chr(10) || '' || chr(10) || '-- The order of writing, which SQLite has in its rowid.' || chr(10) || 'ALTER TABLE outbox ADD COLUMN position bigint GENERATED BY DEFAULT AS IDENTITY;' || chr(10) || 'CREATE INDEX outbox_ahead ON outbox (subject, position) WHERE dead IS NULL AND attempts = 0;' || chr(10) || '' || chr(10) || '-- Finished rows are removed at once, so the table is small and its rows are short-lived: it is swept by' || chr(10) || '-- the number of dead rows instead of their share, and without pauses.' || chr(10) || 'ALTER TABLE outbox SET (' || chr(10) || '    fillfactor = 50,' || chr(10) || '    autovacuum_vacuum_scale_factor = 0,' || chr(10) || '    autovacuum_vacuum_threshold = 1000,' || chr(10) || '    autovacuum_vacuum_cost_delay = 0' || chr(10) || ');' || chr(10) || '' || chr(10) || 'CREATE TABLE users (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    email varchar(254) NOT NULL UNIQUE,' || chr(10) || '    -- A second confirmed address; empty if there is none.' || chr(10) || '    recovery_email varchar(254) NOT NULL DEFAULT '''',' || chr(10) || '    display_name varchar(200) NOT NULL,' || chr(10) || '    status varchar(16) NOT NULL,' || chr(10) || '    password_hash text,' || chr(10) || '    password_changed_at timestamptz,' || chr(10) || '    must_change_password boolean NOT NULL DEFAULT false,' || chr(10) || '    -- BCP 47; empty if it is not known.' || chr(10) || '    locale varchar(35) NOT NULL DEFAULT '''',' || chr(10) || '    -- E.164; empty if there is none.' || chr(10) || '    phone varchar(16) NOT NULL DEFAULT '''',' || chr(10) || '    is_platform_owner boolean NOT NULL DEFAULT false,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    updated_at timestamptz NOT NULL,' || chr(10) || '    -- The newest invitation of a user who has not enrolled.' || chr(10) || '    invited_at timestamptz NOT NULL,' || chr(10) || '    -- The time at which Usher asked for the mail that the registration has expired.' || chr(10) || '    expiry_mailed_at timestamptz,' || chr(10) || '    -- An active user has a password.' || chr(10) || '    CHECK (status <> ''active'' OR password_hash IS NOT NULL)' || chr(10) || ');' || chr(10) || '-- Several instances may start for the first time together: there is one platform owner.' || chr(10) || 'CREATE UNIQUE INDEX users_one_platform_owner ON users (is_platform_owner) WHERE is_platform_owner;' || chr(10) || 'CREATE UNIQUE INDEX users_recovery_email ON users (recovery_email) WHERE recovery_email <> '''';' || chr(10) || '-- Every hour, Usher looks for accounts that were never used.' || chr(10) || 'CREATE INDEX users_invited ON users (id) WHERE status = ''invited'';' || chr(10) || '' || chr(10) || '-- The accounts that were removed. They have no address, so that nothing matches them.' || chr(10) || 'CREATE TABLE former_users (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    removed_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- The words of their names, to search by.' || chr(10) || 'CREATE TABLE user_words (' || chr(10) || '    word bytea NOT NULL,' || chr(10) || '    user_id uuid NOT NULL REFERENCES users (id) ON DELETE CASCADE,' || chr(10) || '    PRIMARY KEY (word, user_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX user_words_user ON user_words (user_id);' || chr(10) || '' || chr(10) || 'CREATE TABLE sessions (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    -- A user, who may have been removed since, or a service account.' || chr(10) || '    user_id uuid NOT NULL,' || chr(10) || '    generation integer NOT NULL,' || chr(10) || '    device_name varchar(200) NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    last_used_at timestamptz NOT NULL,' || chr(10) || '    expires_at timestamptz NOT NULL,' || chr(10) || '    revoked_at timestamptz' || chr(10) || ');' || chr(10) || 'CREATE INDEX sessions_user ON sessions (user_id);' || chr(10) || '-- Expired rows are deleted every hour.' || chr(10) || 'CREATE INDEX sessions_expires_at ON sessions (expires_at);' || chr(10) || '-- Every second, the cache learns which sessions were ended.' || chr(10) || 'CREATE INDEX sessions_revoked_at ON sessions (revoked_at) WHERE revoked_at IS NOT NULL;' || chr(10) || '' || chr(10) || '-- A sign-in that a program has begun, and that a person approves in a browser.' || chr(10) || 'CREATE TABLE device_logins (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    -- The keyed hash of the code that the person enters.' || chr(10) || '    code_hash bytea NOT NULL UNIQUE,' || chr(10) || '    device_name varchar(200) NOT NULL,' || chr(10) || '    ip_address varchar(39) NOT NULL,' || chr(10) || '    -- The session in which the person has decided. It may have been removed since.' || chr(10) || '    session_id uuid,' || chr(10) || '    is_approved boolean NOT NULL DEFAULT false,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    polled_at timestamptz,' || chr(10) || '    used_at timestamptz,' || chr(10) || '    expires_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || '-- Expired rows are deleted every hour.' || chr(10) || 'CREATE INDEX device_logins_expires_at ON device_logins (expires_at);' || chr(10) || '' || chr(10) || '-- A link or a code that was sent to one address for one purpose.' || chr(10) || 'CREATE TABLE challenges (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    -- Missing if there is no account. If somebody has forgotten the password of an unknown address, no mail is sent.' || chr(10) || '    user_id uuid REFERENCES users (id) ON DELETE CASCADE,' || chr(10) || '    purpose varchar(16) NOT NULL,' || chr(10) || '    -- The mail address or the phone number.' || chr(10) || '    address varchar(254) NOT NULL,' || chr(10) || '    display_name varchar(200) NOT NULL DEFAULT '''',' || chr(10) || '    locale varchar(35) NOT NULL,' || chr(10) || '    -- A page of the gateway, or a URL of the application.' || chr(10) || '    return_to varchar(8000) NOT NULL DEFAULT '''',' || chr(10) || '    -- The service account that wants to verify the address, and the application for which it does that.' || chr(10) || '    requester_id uuid,' || chr(10) || '    application_id uuid,' || chr(10) || '    application_name varchar(200) NOT NULL DEFAULT '''',' || chr(10) || '    organisation_name varchar(200) NOT NULL DEFAULT '''',' || chr(10) || '    organisation_id uuid,' || chr(10) || '    wrong_codes integer NOT NULL DEFAULT 0,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    expires_at timestamptz NOT NULL,' || chr(10) || '    used_at timestamptz' || chr(10) || ');' || chr(10) || 'CREATE INDEX challenges_user ON challenges (user_id);' || chr(10) || 'CREATE INDEX challenges_requester ON challenges (requester_id, address) WHERE requester_id IS NOT NULL;' || chr(10) || '-- Expired rows are deleted every hour.' || chr(10) || 'CREATE INDEX challenges_expires_at ON challenges (expires_at);' || chr(10) || '' || chr(10) || 'CREATE TABLE service_accounts (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    name varchar(64) NOT NULL UNIQUE,' || chr(10) || '    secret_hash bytea NOT NULL,' || chr(10) || '    -- Valid beside the new secret until the time of its end.' || chr(10) || '    earlier_secret_hash bytea,' || chr(10) || '    earlier_secret_expires_at timestamptz,' || chr(10) || '    scopes text NOT NULL,' || chr(10) || '    organisation_id uuid,' || chr(10) || '    is_disabled boolean NOT NULL DEFAULT false,' || chr(10) || '    -- The session that its tokens belong to. Ending it makes them invalid. Missing for Usher''s own services.' || chr(10) || '    session_id uuid REFERENCES sessions (id),' || chr(10) || '    created_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- One sign-in of a person to an application, from the code to the last refresh token.' || chr(10) || 'CREATE TABLE client_sessions (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    -- The session and the user may have been removed since.' || chr(10) || '    session_id uuid NOT NULL,' || chr(10) || '    -- The session as the application knows it. It stays the same if the person signs in again.' || chr(10) || '    sid uuid NOT NULL,' || chr(10) || '    user_id uuid NOT NULL,' || chr(10) || '    application_id uuid NOT NULL,' || chr(10) || '    application_name varchar(200) NOT NULL,' || chr(10) || '    organisation_id uuid,' || chr(10) || '    scope varchar(200) NOT NULL,' || chr(10) || '    claims varchar(200) NOT NULL,' || chr(10) || '    nonce varchar(500) NOT NULL,' || chr(10) || '    redirect_url varchar(2000) NOT NULL,' || chr(10) || '    code_challenge varchar(43) NOT NULL,' || chr(10) || '    signed_in_at timestamptz NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    -- 0 until the code is used.' || chr(10) || '    generation integer NOT NULL,' || chr(10) || '    refreshed_at timestamptz,' || chr(10) || '    expires_at timestamptz NOT NULL,' || chr(10) || '    revoked_at timestamptz,' || chr(10) || '    logout_confirmed_at timestamptz' || chr(10) || ');' || chr(10) || 'CREATE INDEX client_sessions_user ON client_sessions (user_id);' || chr(10) || '-- When a session ends, the applications learn it.' || chr(10) || 'CREATE INDEX client_sessions_session ON client_sessions (session_id);' || chr(10) || 'CREATE INDEX client_sessions_sid ON client_sessions (sid);' || chr(10) || '-- Expired and revoked rows are deleted every hour, if their session has been deleted.' || chr(10) || 'CREATE INDEX client_sessions_expires_at ON client_sessions (expires_at);' || chr(10) || 'CREATE INDEX client_sessions_revoked ON client_sessions (id) WHERE revoked_at IS NOT NULL;' || chr(10) || '' || chr(10) || '-- The private keys that sign ID tokens, encrypted.' || chr(10) || 'CREATE TABLE id_token_keys (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    algorithm varchar(8) NOT NULL,' || chr(10) || '    private_key bytea NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || '');
INSERT INTO identity.service_accounts VALUES ('01a2b5fe-fe64-77f5-805f-07741b57c334', 'portal', '\x7746eedf62eb62105c650588f7e2032baa1543bcad1ef60396d3868456cf87ec', NULL, NULL, 'deliveries.read operations.manage templates.read', NULL, false, '01a2b5fe-fe65-71fe-8be1-3011e5abe74f', '2026-12-27 05:35:17.097076+00');
INSERT INTO identity.service_accounts VALUES ('01a2b5fe-ee51-71e7-af7d-c323964aeeb8', 'organisation', '\xaf149d60b75ae602e4a53cc9d5f52095d69866e9d950733133b8dff420b7515f', NULL, NULL, 'users.invite users.read', NULL, false, NULL, '2026-12-27 05:35:12.977143+00');
INSERT INTO identity.service_accounts VALUES ('01a2b5fe-ee54-7579-aa3b-20ecccf99463', 'notification', '\x89eac51df54a84142d692da355f30fd571032dbe2ebb0d1b60bc09d4ad38b7ba', NULL, NULL, 'permissions.check invitations.mail', NULL, false, NULL, '2026-12-27 05:35:12.980383+00');
INSERT INTO identity.service_accounts VALUES ('01a2b5fe-ee56-734b-a537-1bc400d3fa6f', 'mailer', '\xe688d95dbdc10039ae48967bca4679c72506950518bd387b779b4527fa39ee8c', NULL, NULL, 'invitations.mail access_requests.mail members.mail accounts.mail users.read deliveries.write', NULL, false, NULL, '2026-12-27 05:35:12.98301+00');
INSERT INTO identity.service_accounts VALUES ('01a2b5fe-ee58-73fb-b0f8-909634689ee5', 'gateway', '\x9fa8b48474726dbe2967be63c012afed9945595a279dc9d068d9f06cf9e3e83c', NULL, NULL, 'users.read sessions.forward', NULL, false, NULL, '2026-12-27 05:35:12.984174+00');
INSERT INTO identity.sessions VALUES ('01a2b5fe-f43a-76a3-bed1-da4ae30fa38b', '01a2b5fe-eeb7-762a-b738-53a8423f1cdf', 1, '', '2026-12-27 05:35:14.490178+00', '2026-12-27 05:35:14.490178+00', '2027-01-10 05:35:14.490178+00', NULL, 'password', '2026-12-27 05:35:14.490054+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2b5fe-f602-77f2-8506-e2abc71782a4', '0ef1f3fc-7c87-4eea-8403-b8976624dfb0', 0, '', '2026-12-27 05:35:14.946455+00', '2026-12-27 05:35:14.946455+00', '2026-12-27 17:35:14.946455+00', NULL, 'password', '2026-12-27 05:35:14.938646+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2b5fe-f6ba-7703-9880-29595ce7cd63', '0ef1f3fc-7c87-4eea-8403-b8976624dfb0', 1, '', '2026-12-27 05:35:15.130264+00', '2026-12-27 05:35:15.130264+00', '2027-01-10 05:35:15.130264+00', NULL, 'password', '2026-12-27 05:35:15.130162+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2b5fe-f7c8-7142-8b5a-4bda3dee440e', 'c5598f34-b866-460c-85b4-316c8025aaff', 0, '', '2026-12-27 05:35:15.400887+00', '2026-12-27 05:35:15.400887+00', '2026-12-27 17:35:15.400887+00', NULL, 'password', '2026-12-27 05:35:15.395058+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2b5fe-f86c-7681-89b0-f27e31075a52', 'c5598f34-b866-460c-85b4-316c8025aaff', 1, '', '2026-12-27 05:35:15.564492+00', '2026-12-27 05:35:15.564492+00', '2027-01-10 05:35:15.564492+00', NULL, 'password', '2026-12-27 05:35:15.564371+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2b5fe-f954-700f-9f4e-b85743f2625b', 'c5598f34-b866-460c-85b4-316c8025aaff', 0, '', '2026-12-27 05:35:15.796421+00', '2026-12-27 05:35:15.796421+00', '2026-12-27 17:35:15.796421+00', NULL, 'password', '2026-12-27 05:35:15.79632+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2b5fe-fab3-73fa-a59e-ff9de9b4fcc1', 'c5598f34-b866-460c-85b4-316c8025aaff', 1, '', '2026-12-27 05:35:16.147384+00', '2026-12-27 05:35:16.147384+00', '2027-01-10 05:35:16.147384+00', NULL, 'password', '2026-12-27 05:35:16.147294+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2b5fe-fb9a-7523-8997-5bd5e8c17acf', 'bf24c7b0-3b3e-49b9-b0ca-5328877d55be', 0, '', '2026-12-27 05:35:16.37815+00', '2026-12-27 05:35:16.37815+00', '2026-12-27 17:35:16.37815+00', '2026-12-27 05:35:16.622083+00', 'password', '2026-12-27 05:35:16.373491+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2b5fe-fc0d-772a-a560-7dec0a00f894', 'bf24c7b0-3b3e-49b9-b0ca-5328877d55be', 1, '', '2026-12-27 05:35:16.493787+00', '2026-12-27 05:35:16.493787+00', '2027-01-10 05:35:16.493787+00', NULL, 'password mail app passkey', '2026-12-27 05:35:16.68761+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2b5fe-fdea-7609-bebf-8c62f8b63e73', 'bf8e5909-5e2c-4e9b-8715-f8e903a43036', 1, '', '2026-12-27 05:35:16.970035+00', '2026-12-27 05:35:16.970035+00', '2026-12-27 17:35:16.958739+00', NULL, 'directory', '2026-12-27 05:35:16+00', '2026-12-27 05:35:16+00', '2026-12-27 17:35:16.958739+00');
INSERT INTO identity.sessions VALUES ('01a2b5fe-fe65-71fe-8be1-3011e5abe74f', '01a2b5fe-fe64-77f5-805f-07741b57c334', -1, '', '2026-12-27 05:35:17.093471+00', '2026-12-27 05:35:17.093471+00', '2126-12-03 05:35:17.093471+00', NULL, '', NULL, NULL, NULL);
INSERT INTO identity.user_words VALUES ('\x706c6174666f726d', '01a2b5fe-eeb7-762a-b738-53a8423f1cdf');
INSERT INTO identity.user_words VALUES ('\x6f776e6572', '01a2b5fe-eeb7-762a-b738-53a8423f1cdf');
INSERT INTO identity.user_words VALUES ('\x616461', '0ef1f3fc-7c87-4eea-8403-b8976624dfb0');
INSERT INTO identity.user_words VALUES ('\x6c6f76656c616365', '0ef1f3fc-7c87-4eea-8403-b8976624dfb0');
INSERT INTO identity.user_words VALUES ('\x616461', 'c5598f34-b866-460c-85b4-316c8025aaff');
INSERT INTO identity.user_words VALUES ('\x6c6f76656c616365', 'c5598f34-b866-460c-85b4-316c8025aaff');
INSERT INTO identity.user_words VALUES ('\x616461', 'bf24c7b0-3b3e-49b9-b0ca-5328877d55be');
INSERT INTO identity.user_words VALUES ('\x6c6f76656c616365', 'bf24c7b0-3b3e-49b9-b0ca-5328877d55be');
INSERT INTO identity.user_words VALUES ('\x6b656e', 'bf8e5909-5e2c-4e9b-8715-f8e903a43036');
INSERT INTO identity.user_words VALUES ('\x74686f6d70736f6e', 'bf8e5909-5e2c-4e9b-8715-f8e903a43036');
INSERT INTO identity.users VALUES ('01a2b5fe-eeb7-762a-b738-53a8423f1cdf', 'owner@example.com', '', 'Platform owner', 'active', '$argon2id$v=19$m=19456,t=2,p=1$QNeJtIsVmFY9dGdNhyiwoA$PWKqEIlaHzUXzZImCBq4R62nEPYQPJsckiKLtWoLcCs', '2026-12-27 05:35:13.079102+00', false, '', '', true, '2026-12-27 05:35:13.079102+00', '2026-12-27 05:35:13.079102+00', '2026-12-27 05:35:13.079102+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true);
INSERT INTO identity.users VALUES ('0ef1f3fc-7c87-4eea-8403-b8976624dfb0', 'dean@example.com', '', 'Ada Lovelace', 'active', '$argon2id$v=19$m=19456,t=2,p=1$GXbr+5SAcDbb9IUg/0403A$6IFILbH9kJ05LpMNrHLi+UnQm6qc/bCh3utFpfjUtzc', '2026-12-27 05:35:14.938758+00', false, 'en', '', false, '2026-12-27 05:35:14.639943+00', '2026-12-27 05:35:14.938758+00', '2026-12-27 05:35:14.639943+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true);
INSERT INTO identity.users VALUES ('c5598f34-b866-460c-85b4-316c8025aaff', 'ada@example.com', '', 'Ada Lovelace', 'active', '$argon2id$v=19$m=19456,t=2,p=1$2qCU+dZ+D/a26uj9kG8dKQ$NYYLEDcHVNCZ5JxgtEBEFtfZZkDcl2ipuRK4UYeiFYA', '2026-12-27 05:35:15.395161+00', false, 'en', '', false, '2026-12-27 05:35:15.161775+00', '2026-12-27 05:35:15.395161+00', '2026-12-27 05:35:15.161775+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true);
INSERT INTO identity.users VALUES ('44ebdc04-5cef-4001-a09e-130b57818f1e', 'heidi@example.com', '', '', 'invited', NULL, NULL, false, '', '', false, '2026-12-27 05:35:15.984599+00', '2026-12-27 05:35:15.984599+00', '2026-12-27 05:35:15.984599+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true);
INSERT INTO identity.users VALUES ('bf24c7b0-3b3e-49b9-b0ca-5328877d55be', 'judy@example.com', '', 'Ada Lovelace', 'active', '$argon2id$v=19$m=19456,t=2,p=1$oLPnY83YpF5zqslpMT/uqg$5tSS+am7m6wFe2CborSP1lasmeulj1as6Nga1oL5Vjk', '2026-12-27 05:35:16.373581+00', false, 'en', '', false, '2026-12-27 05:35:16.190568+00', '2026-12-27 05:35:16.614936+00', '2026-12-27 05:35:16.190568+00', NULL, '', NULL, '', NULL, NULL, '', '2026-12-27 05:35:16.59727+00', 0, NULL, NULL, NULL, NULL, NULL, '', true);
INSERT INTO identity.users VALUES ('bf8e5909-5e2c-4e9b-8715-f8e903a43036', 'ken@staff.example', '', 'Ken Thompson', 'active', '$argon2id$v=19$m=19456,t=2,p=1$l799n/fA5Eut6YZblkbUNQ$fJySbg1QN0sOVTjvplmoM61RTMYO75fF8yXm6ykgW6M', '2026-12-27 05:35:16.962126+00', false, '', '', false, '2026-12-27 05:35:16.83105+00', '2026-12-27 05:35:16.962126+00', '2026-12-27 05:35:16.83105+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, '01a2b5fe-fd3c-7756-b9d6-233041064ba1', 'ken', false);
INSERT INTO identity.users VALUES ('b4362b0b-748e-4ea7-8587-095ed2d54a98', 'lena@example.com', '', '', 'invited', NULL, NULL, false, '', '', false, '2026-12-27 05:35:17.015272+00', '2026-12-27 05:35:17.015272+00', '2026-12-27 05:35:17.015272+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true);
INSERT INTO identity.users VALUES ('7b7df9eb-6629-438c-826a-7dc46f27aa3a', 'eve@example.com', '', '', 'invited', NULL, NULL, false, '', '', false, '2026-12-27 05:35:17.247238+00', '2026-12-27 05:35:17.247238+00', '2026-12-27 05:35:17.247238+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true);
INSERT INTO identity.users VALUES ('af8b0670-3529-4fbd-99cc-957149bf9523', 'frank@example.com', '', '', 'invited', NULL, NULL, false, '', '', false, '2026-12-27 05:35:17.345053+00', '2026-12-27 05:35:17.345053+00', '2026-12-27 05:35:17.345053+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true);
INSERT INTO identity.users VALUES ('f72f1227-f998-4672-9eb5-dfad5cfb3330', 'grace@example.com', '', '', 'invited', NULL, NULL, false, '', '', false, '2026-12-27 05:35:18.500492+00', '2026-12-27 05:35:18.500492+00', '2026-12-27 05:35:18.500492+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true);
SELECT pg_catalog.setval('identity.outbox_position_seq', 10, true);
ALTER TABLE ONLY identity.attempts
    ADD CONSTRAINT attempts_pkey PRIMARY KEY (consumer, event_id);
ALTER TABLE ONLY identity.challenges
    ADD CONSTRAINT challenges_pkey PRIMARY KEY (id);
ALTER TABLE ONLY identity.client_sessions
    ADD CONSTRAINT client_sessions_pkey PRIMARY KEY (id);
ALTER TABLE ONLY identity.device_logins
    ADD CONSTRAINT device_logins_code_hash_key UNIQUE (code_hash);
ALTER TABLE ONLY identity.device_logins
    ADD CONSTRAINT device_logins_pkey PRIMARY KEY (id);
ALTER TABLE ONLY identity.directories
    ADD CONSTRAINT directories_issuer_key UNIQUE (issuer);
ALTER TABLE ONLY identity.directories
    ADD CONSTRAINT directories_pkey PRIMARY KEY (id);
ALTER TABLE ONLY identity.directory_domains
    ADD CONSTRAINT directory_domains_pkey PRIMARY KEY (domain);
ALTER TABLE ONLY identity.factors
    ADD CONSTRAINT factors_pkey PRIMARY KEY (id);
ALTER TABLE ONLY identity.formats
    ADD CONSTRAINT formats_pkey PRIMARY KEY (format);
ALTER TABLE ONLY identity.former_users
    ADD CONSTRAINT former_users_pkey PRIMARY KEY (id);
ALTER TABLE ONLY identity.id_token_keys
    ADD CONSTRAINT id_token_keys_pkey PRIMARY KEY (id);
ALTER TABLE ONLY identity.inbox
    ADD CONSTRAINT inbox_pkey PRIMARY KEY (consumer, event_id);
ALTER TABLE ONLY identity.outbox
    ADD CONSTRAINT outbox_pkey PRIMARY KEY (id);
ALTER TABLE ONLY identity.remembered_browsers
    ADD CONSTRAINT remembered_browsers_pkey PRIMARY KEY (id);
ALTER TABLE ONLY identity.requests
    ADD CONSTRAINT requests_pkey PRIMARY KEY (caller, request_id);
ALTER TABLE ONLY identity.service_accounts
    ADD CONSTRAINT service_accounts_name_key UNIQUE (name);
ALTER TABLE ONLY identity.service_accounts
    ADD CONSTRAINT service_accounts_pkey PRIMARY KEY (id);
ALTER TABLE ONLY identity.sessions
    ADD CONSTRAINT sessions_pkey PRIMARY KEY (id);
ALTER TABLE ONLY identity.user_words
    ADD CONSTRAINT user_words_pkey PRIMARY KEY (word, user_id);
ALTER TABLE ONLY identity.users
    ADD CONSTRAINT users_email_key UNIQUE (email);
ALTER TABLE ONLY identity.users
    ADD CONSTRAINT users_pkey PRIMARY KEY (id);
CREATE INDEX attempts_updated_at ON identity.attempts USING btree (updated_at);
CREATE INDEX challenges_expires_at ON identity.challenges USING btree (expires_at);
CREATE INDEX challenges_replacements ON identity.challenges USING btree (expires_at) WHERE (((replacement)::text <> ''::text) AND (used_at IS NULL));
CREATE INDEX challenges_requester ON identity.challenges USING btree (requester_id, address) WHERE (requester_id IS NOT NULL);
CREATE INDEX challenges_user ON identity.challenges USING btree (user_id);
CREATE INDEX client_sessions_application ON identity.client_sessions USING btree (application_id, id);
CREATE INDEX client_sessions_expires_at ON identity.client_sessions USING btree (expires_at);
CREATE INDEX client_sessions_revoked ON identity.client_sessions USING btree (id) WHERE (revoked_at IS NOT NULL);
CREATE INDEX client_sessions_session ON identity.client_sessions USING btree (session_id);
CREATE INDEX client_sessions_sid ON identity.client_sessions USING btree (sid);
CREATE INDEX client_sessions_user ON identity.client_sessions USING btree (user_id);
CREATE INDEX device_logins_expires_at ON identity.device_logins USING btree (expires_at);
CREATE INDEX factors_user ON identity.factors USING btree (user_id);
CREATE INDEX inbox_handled_at ON identity.inbox USING btree (handled_at);
CREATE INDEX outbox_ahead ON identity.outbox USING btree (subject, "position") WHERE ((dead IS NULL) AND (attempts = 0));
CREATE INDEX outbox_due ON identity.outbox USING btree (available_at, id) WHERE (dead IS NULL);
CREATE INDEX outbox_oldest ON identity.outbox USING btree (created_at) WHERE (dead IS NULL);
CREATE INDEX remembered_browsers_created_at ON identity.remembered_browsers USING btree (created_at);
CREATE INDEX remembered_browsers_user ON identity.remembered_browsers USING btree (user_id);
CREATE INDEX requests_created_at ON identity.requests USING btree (created_at);
CREATE INDEX sessions_expires_at ON identity.sessions USING btree (expires_at);
CREATE INDEX sessions_revoked_at ON identity.sessions USING btree (revoked_at) WHERE (revoked_at IS NOT NULL);
CREATE INDEX sessions_user ON identity.sessions USING btree (user_id);
CREATE INDEX user_words_user ON identity.user_words USING btree (user_id);
CREATE UNIQUE INDEX users_directory ON identity.users USING btree (directory_id, directory_subject) WHERE (directory_id IS NOT NULL);
CREATE INDEX users_dispute_ends_at ON identity.users USING btree (dispute_ends_at) WHERE (dispute_ends_at IS NOT NULL);
CREATE INDEX users_invited ON identity.users USING btree (id) WHERE ((status)::text = 'invited'::text);
CREATE UNIQUE INDEX users_one_platform_owner ON identity.users USING btree (is_platform_owner) WHERE is_platform_owner;
CREATE UNIQUE INDEX users_recovery_email ON identity.users USING btree (recovery_email) WHERE ((recovery_email)::text <> ''::text);
CREATE INDEX users_reset_due_at ON identity.users USING btree (reset_due_at) WHERE (reset_due_at IS NOT NULL);
ALTER TABLE ONLY identity.challenges
    ADD CONSTRAINT challenges_user_id_fkey FOREIGN KEY (user_id) REFERENCES identity.users(id) ON DELETE CASCADE;
ALTER TABLE ONLY identity.directory_domains
    ADD CONSTRAINT directory_domains_directory_id_fkey FOREIGN KEY (directory_id) REFERENCES identity.directories(id) ON DELETE CASCADE;
ALTER TABLE ONLY identity.factors
    ADD CONSTRAINT factors_user_id_fkey FOREIGN KEY (user_id) REFERENCES identity.users(id) ON DELETE CASCADE;
ALTER TABLE ONLY identity.remembered_browsers
    ADD CONSTRAINT remembered_browsers_user_id_fkey FOREIGN KEY (user_id) REFERENCES identity.users(id) ON DELETE CASCADE;
ALTER TABLE ONLY identity.service_accounts
    ADD CONSTRAINT service_accounts_session_id_fkey FOREIGN KEY (session_id) REFERENCES identity.sessions(id);
ALTER TABLE ONLY identity.user_words
    ADD CONSTRAINT user_words_user_id_fkey FOREIGN KEY (user_id) REFERENCES identity.users(id) ON DELETE CASCADE;
ALTER TABLE ONLY identity.users
    ADD CONSTRAINT users_directory_id_fkey FOREIGN KEY (directory_id) REFERENCES identity.directories(id) ON DELETE SET NULL;
