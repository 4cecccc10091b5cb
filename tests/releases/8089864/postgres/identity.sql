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
    ends_at timestamp with time zone,
    former_subject text DEFAULT ''::text NOT NULL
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
    created_at timestamp with time zone NOT NULL,
    has_amr_claim boolean,
    trial_failure text DEFAULT ''::text NOT NULL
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
CREATE TABLE identity.import_keys (
    id uuid NOT NULL,
    key bytea NOT NULL
);
CREATE TABLE identity.imported_people (
    subject_hash bytea NOT NULL,
    source text NOT NULL,
    user_id uuid NOT NULL,
    email_hash bytea NOT NULL,
    account_hash bytea NOT NULL,
    written_at timestamp with time zone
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
CREATE TABLE identity.resource_keys (
    kind text NOT NULL,
    key text NOT NULL,
    resource_id uuid NOT NULL
);
CREATE TABLE identity.scim_requests (
    id uuid NOT NULL,
    directory_id uuid NOT NULL,
    is_failure boolean NOT NULL,
    requested_at timestamp with time zone NOT NULL,
    method text NOT NULL,
    endpoint text NOT NULL,
    resource_id uuid,
    status integer NOT NULL,
    detail text NOT NULL,
    conflict_id uuid
);
CREATE TABLE identity.scim_tokens (
    secret_hash bytea NOT NULL,
    directory_id uuid NOT NULL,
    created_at timestamp with time zone NOT NULL,
    expires_at timestamp with time zone,
    last_used_at timestamp with time zone
);
CREATE TABLE identity.scim_users (
    user_id uuid NOT NULL,
    directory_id uuid NOT NULL,
    sort_key uuid NOT NULL,
    user_name_hash bytea NOT NULL,
    external_id_hash bytea,
    email_hash bytea,
    is_active boolean NOT NULL,
    record text NOT NULL,
    created_at timestamp with time zone NOT NULL,
    updated_at timestamp with time zone NOT NULL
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
CREATE TABLE identity.sign_ins (
    id uuid NOT NULL,
    user_id uuid NOT NULL,
    attempted_at timestamp with time zone NOT NULL,
    attempts integer NOT NULL,
    outcome integer NOT NULL,
    methods text NOT NULL,
    application_id uuid,
    application_name text NOT NULL,
    device_name text NOT NULL,
    device_number integer,
    network text NOT NULL
);
CREATE TABLE identity.user_words (
    word bytea NOT NULL,
    user_id uuid NOT NULL,
    is_stale boolean DEFAULT true NOT NULL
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
    first_password_at timestamp with time zone,
    last_sign_in_at timestamp with time zone,
    unlocks integer DEFAULT 0 NOT NULL,
    directory_name text DEFAULT ''::text NOT NULL,
    is_email_unverified boolean DEFAULT false NOT NULL,
    provisioned_by uuid,
    suspension_causes integer DEFAULT 0 NOT NULL,
    leaver_external_id_hash bytea,
    CONSTRAINT users_check CHECK ((((status)::text <> 'active'::text) OR (password_hash IS NOT NULL)))
);
INSERT INTO identity.challenges VALUES ('01a2c559-cc86-77cd-9379-09fed97efbe9', 'b9429fce-c430-4a43-96a4-61fe514dd390', 'second_factor', '', '', '', '', NULL, NULL, '', '', NULL, 0, '2026-12-30 05:08:46.342578+00', '2026-12-30 05:38:46.342578+00', '2026-12-30 05:08:46.42433+00', '', '{"goal":"AddFactor","rules":{"strength":"Password","requires_phone":false},"methods":["Password","Mail","App","Passkey"],"is_by_reset_link":false,"proved_at":"2026-12-30T05:08:46.403870Z","codes":[],"ceremony":null,"phone":null,"is_phone_confirmed":false,"invited_phone":"","new_factors":[{"id":"01a2c559-ccc4-7652-b39b-3a840412601b","user_id":"b9429fce-c430-4a43-96a4-61fe514dd390","kind":"Passkey","display_name":"","data":[123,34,99,114,101,100,34,58,123,34,97,116,116,101,115,116,97,116,105,111,110,34,58,123,34,100,97,116,97,34,58,34,78,111,110,101,34,44,34,109,101,116,97,100,97,116,97,34,58,34,78,111,110,101,34,125,44,34,97,116,116,101,115,116,97,116,105,111,110,95,102,111,114,109,97,116,34,58,34,110,111,110,101,34,44,34,98,97,99,107,117,112,95,101,108,105,103,105,98,108,101,34,58,102,97,108,115,101,44,34,98,97,99,107,117,112,95,115,116,97,116,101,34,58,102,97,108,115,101,44,34,99,111,117,110,116,101,114,34,58,48,44,34,99,114,101,100,34,58,123,34,107,101,121,34,58,123,34,69,67,95,69,67,50,34,58,123,34,99,117,114,118,101,34,58,34,83,69,67,80,50,53,54,82,49,34,44,34,120,34,58,34,49,82,99,120,82,65,85,77,70,75,48,53,87,78,109,76,71,67,65,86,83,120,86,89,70,122,70,115,98,95,68,86,74,74,112,113,89,76,98,71,100,74,65,34,44,34,121,34,58,34,97,121,114,119,83,68,65,89,55,81,56,107,79,102,114,66,79,99,66,90,70,75,65,97,67,68,106,73,49,90,105,75,103,117,112,48,97,75,66,88,78,56,77,34,125,125,44,34,116,121,112,101,95,34,58,34,69,83,50,53,54,34,125,44,34,99,114,101,100,95,105,100,34,58,34,122,98,116,72,81,120,117,104,100,97,95,113,113,81,52,108,54,121,50,51,87,70,108,45,70,52,77,115,83,116,76,105,79,115,114,119,80,72,84,106,80,68,73,34,44,34,101,120,116,101,110,115,105,111,110,115,34,58,123,34,97,112,112,105,100,34,58,34,78,111,116,82,101,113,117,101,115,116,101,100,34,44,34,99,114,101,100,95,112,114,111,112,115,34,58,34,73,103,110,111,114,101,100,34,44,34,99,114,101,100,95,112,114,111,116,101,99,116,34,58,34,73,103,110,111,114,101,100,34,44,34,104,109,97,99,95,99,114,101,97,116,101,95,115,101,99,114,101,116,34,58,34,78,111,116,82,101,113,117,101,115,116,101,100,34,125,44,34,114,101,103,105,115,116,114,97,116,105,111,110,95,112,111,108,105,99,121,34,58,34,114,101,113,117,105,114,101,100,34,44,34,116,114,97,110,115,112,111,114,116,115,34,58,110,117,108,108,44,34,117,115,101,114,95,118,101,114,105,102,105,101,100,34,58,116,114,117,101,125,125],"last_step":0,"created_at":"2026-12-30T05:08:46.404461Z","last_used_at":null}],"arrival":null}', '01a2c559-cb94-7151-b43c-6483cacb95b6');
INSERT INTO identity.challenges VALUES ('01a2c559-cbba-702b-8183-851df4ed1539', 'b9429fce-c430-4a43-96a4-61fe514dd390', 'sign_in_code', 'judy@example.com', '', '', '', NULL, NULL, '', '', NULL, 0, '2026-12-30 05:08:46.134521+00', '2026-12-30 05:18:46.134521+00', '2026-12-30 05:08:46.219613+00', '', '', NULL);
INSERT INTO identity.challenges VALUES ('01a2c559-cce0-7475-846c-2a2c4f8c708d', 'b9429fce-c430-4a43-96a4-61fe514dd390', 'factor_notice', 'judy@example.com', '', 'en', '', NULL, NULL, '', '', NULL, 0, '2026-12-30 05:08:46.432988+00', '2026-12-31 05:08:46.432988+00', NULL, '', 'added', NULL);
INSERT INTO identity.challenges VALUES ('01a2c559-cba4-73fb-a4e1-ab1687f754de', 'b9429fce-c430-4a43-96a4-61fe514dd390', 'second_factor', '', '', '', '', NULL, NULL, '', '', NULL, 0, '2026-12-30 05:08:46.116179+00', '2026-12-30 05:38:46.116179+00', '2026-12-30 05:08:46.267403+00', '', '{"goal":"AddFactor","rules":{"strength":"Password","requires_phone":false},"methods":["Password","Mail","App"],"is_by_reset_link":false,"proved_at":"2026-12-30T05:08:46.248782Z","codes":[],"ceremony":null,"phone":null,"is_phone_confirmed":false,"invited_phone":"","new_factors":[{"id":"01a2c559-cc28-75d1-ada3-c7b501472b8d","user_id":"b9429fce-c430-4a43-96a4-61fe514dd390","kind":"App","display_name":"","data":[61,156,162,7,148,157,181,158,6,201,93,45,202,74,9,49,157,86,241,63,131,75,129,230,80,131,178,175,162,251,12,86,159,100,9,131,179,254,60,18,21,156,81,6,9,228,12,100],"last_step":59953577,"created_at":"2026-12-30T05:08:46.248925Z","last_used_at":null},{"id":"01a2c559-cc29-718d-9245-04ea73dcfa14","user_id":"b9429fce-c430-4a43-96a4-61fe514dd390","kind":"RecoveryCode","display_name":"","data":[37,154,115,148,152,4,177,189,133,105,120,190,17,107,208,184,220,20,102,216,145,89,20,144,140,157,18,6,28,187,127,72],"last_step":0,"created_at":"2026-12-30T05:08:46.249088Z","last_used_at":null},{"id":"01a2c559-cc29-718d-9245-04eba4afc80d","user_id":"b9429fce-c430-4a43-96a4-61fe514dd390","kind":"RecoveryCode","display_name":"","data":[240,26,65,165,33,212,211,216,131,214,128,32,245,143,46,220,232,249,48,33,247,26,101,202,86,185,140,253,121,132,139,214],"last_step":0,"created_at":"2026-12-30T05:08:46.249096Z","last_used_at":null},{"id":"01a2c559-cc29-718d-9245-04ecc2875517","user_id":"b9429fce-c430-4a43-96a4-61fe514dd390","kind":"RecoveryCode","display_name":"","data":[92,102,68,176,71,220,90,175,233,65,21,83,166,157,123,38,204,231,143,221,245,249,165,101,26,150,250,96,95,100,143,207],"last_step":0,"created_at":"2026-12-30T05:08:46.249101Z","last_used_at":null},{"id":"01a2c559-cc29-718d-9245-04ed5736fa20","user_id":"b9429fce-c430-4a43-96a4-61fe514dd390","kind":"RecoveryCode","display_name":"","data":[129,235,60,242,78,22,166,30,178,7,137,163,37,80,26,75,217,40,126,225,175,29,74,12,248,144,85,9,146,40,1,198],"last_step":0,"created_at":"2026-12-30T05:08:46.249106Z","last_used_at":null},{"id":"01a2c559-cc29-718d-9245-04ee28dfc731","user_id":"b9429fce-c430-4a43-96a4-61fe514dd390","kind":"RecoveryCode","display_name":"","data":[152,73,103,4,120,167,97,141,81,58,7,89,122,90,71,138,104,212,91,247,152,235,69,33,218,246,138,132,125,138,78,149],"last_step":0,"created_at":"2026-12-30T05:08:46.249112Z","last_used_at":null},{"id":"01a2c559-cc29-718d-9245-04eff81275ec","user_id":"b9429fce-c430-4a43-96a4-61fe514dd390","kind":"RecoveryCode","display_name":"","data":[130,213,252,123,172,52,172,112,156,239,110,51,75,28,43,14,188,47,170,35,128,68,192,52,184,16,250,91,63,153,171,249],"last_step":0,"created_at":"2026-12-30T05:08:46.249116Z","last_used_at":null},{"id":"01a2c559-cc29-718d-9245-04f0aa3623c6","user_id":"b9429fce-c430-4a43-96a4-61fe514dd390","kind":"RecoveryCode","display_name":"","data":[28,113,166,23,255,230,100,233,139,130,194,184,54,184,152,112,25,188,109,49,86,97,75,237,152,214,122,125,3,46,151,3],"last_step":0,"created_at":"2026-12-30T05:08:46.249122Z","last_used_at":null},{"id":"01a2c559-cc29-718d-9245-04f13abcd589","user_id":"b9429fce-c430-4a43-96a4-61fe514dd390","kind":"RecoveryCode","display_name":"","data":[128,78,206,254,180,146,184,149,121,94,150,162,26,86,215,5,146,237,72,133,158,227,200,243,250,224,240,166,171,60,85,165],"last_step":0,"created_at":"2026-12-30T05:08:46.249126Z","last_used_at":null},{"id":"01a2c559-cc29-718d-9245-04f2c5566782","user_id":"b9429fce-c430-4a43-96a4-61fe514dd390","kind":"RecoveryCode","display_name":"","data":[23,93,128,149,31,100,137,241,223,161,28,138,211,160,141,133,39,190,63,101,203,250,131,48,68,125,47,88,106,119,9,82],"last_step":0,"created_at":"2026-12-30T05:08:46.249131Z","last_used_at":null},{"id":"01a2c559-cc29-718d-9245-04f336f1c272","user_id":"b9429fce-c430-4a43-96a4-61fe514dd390","kind":"RecoveryCode","display_name":"","data":[120,19,158,92,48,164,121,7,111,213,142,126,192,62,32,63,252,184,148,107,102,90,30,14,142,100,187,60,51,187,89,154],"last_step":0,"created_at":"2026-12-30T05:08:46.249136Z","last_used_at":null}],"arrival":null}', '01a2c559-cb94-7151-b43c-6483cacb95b6');
INSERT INTO identity.challenges VALUES ('01a2c559-cc46-713c-ba65-259d1b2e8b9f', 'b9429fce-c430-4a43-96a4-61fe514dd390', 'factor_notice', 'judy@example.com', '', 'en', '', NULL, NULL, '', '', NULL, 0, '2026-12-30 05:08:46.278028+00', '2026-12-31 05:08:46.278028+00', NULL, '', 'added', NULL);
INSERT INTO identity.client_sessions VALUES ('01a2c559-c5a3-7519-a7be-6b0deb5a413a', '01a2c559-c56c-7731-a2f0-a5bf9d9216af', '01a2c559-c56c-7731-a2f0-a5bf9d9216af', '0e67b297-c000-4c45-9ae4-44c816197d3a', '01a2c559-c466-765f-b788-58b5b9423b2f', 'Payroll', NULL, 'openid', '', '', 'https://payroll.example/signed-in', '', '2026-12-30 05:08:44.524187+00', '2026-12-30 05:08:44.579323+00', 1, '2026-12-30 05:08:45.163064+00', '2027-01-29 05:08:44.524187+00', NULL, NULL, '', NULL, 'password', NULL, '');
INSERT INTO identity.directories VALUES ('01a2c559-cd66-71b0-a07a-6b69df12ad29', 3, 'Entra', 'http://127.0.0.1:40257/0b0a8f0e-6a52-4c1d-9a57-3f1c0d7e2b11/v2.0', 'usher-client', '\xc31a46fa396f5efad141e3d1725c6c3e5395f2ad7a9f9cb8d744752225b28f827c412707639ecc2fffb716', false, '', '', '\x', '', '', '', '', true, '', NULL, '2026-12-30 05:08:46.566726+00', false, '');
INSERT INTO identity.directory_domains VALUES ('staff.example', '01a2c559-cd66-71b0-a07a-6b69df12ad29');
INSERT INTO identity.factors VALUES ('01a2c559-cc28-75d1-ada3-c7b501472b8d', 'b9429fce-c430-4a43-96a4-61fe514dd390', 'app', '', '\x3d9ca207949db59e06c95d2dca4a09319d56f13f834b81e65083b2afa2fb0c569f640983b3fe3c12159c510609e40c64', 59953577, '2026-12-30 05:08:46.248925+00', NULL);
INSERT INTO identity.factors VALUES ('01a2c559-cc29-718d-9245-04ea73dcfa14', 'b9429fce-c430-4a43-96a4-61fe514dd390', 'recovery_code', '', '\x259a73949804b1bd856978be116bd0b8dc1466d8915914908c9d12061cbb7f48', 0, '2026-12-30 05:08:46.249088+00', NULL);
INSERT INTO identity.factors VALUES ('01a2c559-cc29-718d-9245-04eba4afc80d', 'b9429fce-c430-4a43-96a4-61fe514dd390', 'recovery_code', '', '\xf01a41a521d4d3d883d68020f58f2edce8f93021f71a65ca56b98cfd79848bd6', 0, '2026-12-30 05:08:46.249096+00', NULL);
INSERT INTO identity.factors VALUES ('01a2c559-cc29-718d-9245-04ecc2875517', 'b9429fce-c430-4a43-96a4-61fe514dd390', 'recovery_code', '', '\x5c6644b047dc5aafe9411553a69d7b26cce78fddf5f9a5651a96fa605f648fcf', 0, '2026-12-30 05:08:46.249101+00', NULL);
INSERT INTO identity.factors VALUES ('01a2c559-cc29-718d-9245-04ed5736fa20', 'b9429fce-c430-4a43-96a4-61fe514dd390', 'recovery_code', '', '\x81eb3cf24e16a61eb20789a325501a4bd9287ee1af1d4a0cf8905509922801c6', 0, '2026-12-30 05:08:46.249106+00', NULL);
INSERT INTO identity.factors VALUES ('01a2c559-cc29-718d-9245-04ee28dfc731', 'b9429fce-c430-4a43-96a4-61fe514dd390', 'recovery_code', '', '\x9849670478a7618d513a07597a5a478a68d45bf798eb4521daf68a847d8a4e95', 0, '2026-12-30 05:08:46.249112+00', NULL);
INSERT INTO identity.factors VALUES ('01a2c559-cc29-718d-9245-04eff81275ec', 'b9429fce-c430-4a43-96a4-61fe514dd390', 'recovery_code', '', '\x82d5fc7bac34ac709cef6e334b1c2b0ebc2faa238044c034b810fa5b3f99abf9', 0, '2026-12-30 05:08:46.249116+00', NULL);
INSERT INTO identity.factors VALUES ('01a2c559-cc29-718d-9245-04f0aa3623c6', 'b9429fce-c430-4a43-96a4-61fe514dd390', 'recovery_code', '', '\x1c71a617ffe664e98b82c2b836b8987019bc6d3156614bed98d67a7d032e9703', 0, '2026-12-30 05:08:46.249122+00', NULL);
INSERT INTO identity.factors VALUES ('01a2c559-cc29-718d-9245-04f13abcd589', 'b9429fce-c430-4a43-96a4-61fe514dd390', 'recovery_code', '', '\x804ecefeb492b895795e96a21a56d70592ed48859ee3c8f3fae0f0a6ab3c55a5', 0, '2026-12-30 05:08:46.249126+00', NULL);
INSERT INTO identity.factors VALUES ('01a2c559-cc29-718d-9245-04f2c5566782', 'b9429fce-c430-4a43-96a4-61fe514dd390', 'recovery_code', '', '\x175d80951f6489f1dfa11c8ad3a08d8527be3f65cbfa8330447d2f586a770952', 0, '2026-12-30 05:08:46.249131+00', NULL);
INSERT INTO identity.factors VALUES ('01a2c559-cc29-718d-9245-04f336f1c272', 'b9429fce-c430-4a43-96a4-61fe514dd390', 'recovery_code', '', '\x78139e5c30a479076fd58e7ec03e203ffcb8946b665a1e0e8e64bb3c33bb599a', 0, '2026-12-30 05:08:46.249136+00', NULL);
INSERT INTO identity.factors VALUES ('01a2c559-ccc4-7652-b39b-3a840412601b', 'b9429fce-c430-4a43-96a4-61fe514dd390', 'passkey', '', '\x7b2263726564223a7b226174746573746174696f6e223a7b2264617461223a224e6f6e65222c226d65746164617461223a224e6f6e65227d2c226174746573746174696f6e5f666f726d6174223a226e6f6e65222c226261636b75705f656c696769626c65223a66616c73652c226261636b75705f7374617465223a66616c73652c22636f756e746572223a302c2263726564223a7b226b6579223a7b2245435f454332223a7b226375727665223a22534543503235365231222c2278223a22315263785241554d464b3035574e6d4c4743415653785659467a4673625f44564a4a7071594c6247644a41222c2279223a2261797277534441593751386b4f6672424f63425a464b416143446a49315a694b67757030614b42584e384d227d7d2c22747970655f223a224553323536227d2c22637265645f6964223a227a6274485178756864615f717151346c3679323357466c2d46344d7353744c694f7372775048546a504449222c22657874656e73696f6e73223a7b226170706964223a224e6f74526571756573746564222c22637265645f70726f7073223a2249676e6f726564222c22637265645f70726f74656374223a2249676e6f726564222c22686d61635f6372656174655f736563726574223a224e6f74526571756573746564227d2c22726567697374726174696f6e5f706f6c696379223a227265717569726564222c227472616e73706f727473223a6e756c6c2c22757365725f7665726966696564223a747275657d7d', 0, '2026-12-30 05:08:46.404461+00', NULL);
INSERT INTO identity.formats VALUES (2, '-- Each column has a constant default or none, so no row is rewritten. The table is locked for a moment, and then for' || chr(10) || '-- the time in which the empty index is made.' || chr(10) || '' || chr(10) || '-- An earlier address whose reader wants the account back; empty if there is no dispute.' || chr(10) || 'ALTER TABLE users ADD COLUMN former_email varchar(254) NOT NULL DEFAULT '''';' || chr(10) || '-- The time at which that address gets the account. Missing if an administrator must decide.' || chr(10) || 'ALTER TABLE users ADD COLUMN dispute_ends_at timestamptz;' || chr(10) || '-- Every second, Usher looks for disputes that end.' || chr(10) || 'CREATE INDEX users_dispute_ends_at ON users (dispute_ends_at) WHERE dispute_ends_at IS NOT NULL;' || chr(10) || '' || chr(10) || '-- The time zone of the pages; empty if the person has not chosen one.' || chr(10) || 'ALTER TABLE users ADD COLUMN time_zone varchar(64) NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- The address that the account gets when this link expires unused; empty for other links.' || chr(10) || 'ALTER TABLE challenges ADD COLUMN replacement varchar(254) NOT NULL DEFAULT '''';' || chr(10) || '-- Every second, Usher looks for addresses to replace.' || chr(10) || 'CREATE INDEX challenges_replacements ON challenges (expires_at) WHERE replacement <> '''' AND used_at IS NULL;' || chr(10) || '' || chr(10) || '-- The claims that an application has asked for by name, for its ID tokens.' || chr(10) || 'ALTER TABLE client_sessions ADD COLUMN id_token_claims varchar(200) NOT NULL DEFAULT '''';' || chr(10) || '-- The time at which Usher found that the person had lost their access to the application.' || chr(10) || 'ALTER TABLE client_sessions ADD COLUMN access_lost_at timestamptz;' || chr(10) || '-- When an application changes, Usher looks at its sign-ins. Building the index locks the table for writing: about a' || chr(10) || '-- second for a million sign-ins.' || chr(10) || 'CREATE INDEX client_sessions_application ON client_sessions (application_id, id);' || chr(10) || '' || chr(10) || '-- The application for which a person has created their own account, and when. Null for invited people.' || chr(10) || 'ALTER TABLE users ADD COLUMN signed_up_with uuid;' || chr(10) || 'ALTER TABLE users ADD COLUMN signed_up_at timestamptz;' || chr(10) || '' || chr(10) || '-- The number to which a code was sent that the person has entered. It counts while it is equal to `phone`.' || chr(10) || 'ALTER TABLE users ADD COLUMN confirmed_phone varchar(16) NOT NULL DEFAULT '''';' || chr(10) || '-- The time since which the person has had a passkey or an authenticator app. Null while they have none.' || chr(10) || 'ALTER TABLE users ADD COLUMN first_factor_at timestamptz;' || chr(10) || '-- The wrong codes since the last right one, and the end of the pause that they have caused.' || chr(10) || 'ALTER TABLE users ADD COLUMN wrong_codes integer NOT NULL DEFAULT 0;' || chr(10) || 'ALTER TABLE users ADD COLUMN codes_paused_until timestamptz;' || chr(10) || '-- The first administrator who wants to remove all factors, and the time of the removal once a second one agrees.' || chr(10) || 'ALTER TABLE users ADD COLUMN reset_requester_id uuid;' || chr(10) || 'ALTER TABLE users ADD COLUMN reset_requested_at timestamptz;' || chr(10) || 'ALTER TABLE users ADD COLUMN reset_due_at timestamptz;' || chr(10) || '-- Every second, Usher looks for factors to remove.' || chr(10) || 'CREATE INDEX users_reset_due_at ON users (reset_due_at) WHERE reset_due_at IS NOT NULL;' || chr(10) || '' || chr(10) || '-- The ways in which the person has proved who they are, separated by spaces, and when they last did.' || chr(10) || 'ALTER TABLE sessions ADD COLUMN methods varchar(100) NOT NULL DEFAULT ''password'';' || chr(10) || 'ALTER TABLE sessions ADD COLUMN proved_at timestamptz;' || chr(10) || 'ALTER TABLE client_sessions ADD COLUMN methods varchar(100) NOT NULL DEFAULT ''password'';' || chr(10) || '' || chr(10) || '-- The progress of a challenge for a second factor, as JSON, and the session that it strengthens.' || chr(10) || 'ALTER TABLE challenges ADD COLUMN state text NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE challenges ADD COLUMN session_id uuid;' || chr(10) || '' || chr(10) || '-- Passkeys, authenticator apps and recovery codes.' || chr(10) || 'CREATE TABLE factors (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    user_id uuid NOT NULL REFERENCES users (id) ON DELETE CASCADE,' || chr(10) || '    kind varchar(16) NOT NULL,' || chr(10) || '    display_name varchar(200) NOT NULL,' || chr(10) || '    -- The public key of a passkey, the encrypted secret of an app, or the hash of a recovery code.' || chr(10) || '    data bytea NOT NULL,' || chr(10) || '    -- The time step of the last code of an app.' || chr(10) || '    last_step bigint NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    last_used_at timestamptz' || chr(10) || ');' || chr(10) || 'CREATE INDEX factors_user ON factors (user_id);' || chr(10) || '' || chr(10) || '-- The browsers in which a password is enough, because the person has proved a second factor there.' || chr(10) || 'CREATE TABLE remembered_browsers (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    user_id uuid NOT NULL REFERENCES users (id) ON DELETE CASCADE,' || chr(10) || '    is_strong boolean NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX remembered_browsers_user ON remembered_browsers (user_id);' || chr(10) || '-- Old rows are deleted every hour.' || chr(10) || 'CREATE INDEX remembered_browsers_created_at ON remembered_browsers (created_at);' || chr(10) || '' || chr(10) || '-- The providers of OpenID Connect at which people sign in, each perhaps with an LDAP server that finds them.' || chr(10) || 'CREATE TABLE directories (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    version integer NOT NULL,' || chr(10) || '    display_name varchar(200) NOT NULL,' || chr(10) || '    issuer varchar(500) NOT NULL UNIQUE,' || chr(10) || '    client_id varchar(500) NOT NULL,' || chr(10) || '    -- This and `ldap_password` are encrypted.' || chr(10) || '    client_secret bytea NOT NULL,' || chr(10) || '    trusts_mfa boolean NOT NULL,' || chr(10) || '    ldap_url varchar(500) NOT NULL,' || chr(10) || '    ldap_bind_name varchar(500) NOT NULL,' || chr(10) || '    ldap_password bytea NOT NULL,' || chr(10) || '    ldap_base varchar(500) NOT NULL,' || chr(10) || '    ldap_filter text NOT NULL,' || chr(10) || '    authorities text NOT NULL,' || chr(10) || '    -- Identifiers, separated by spaces.' || chr(10) || '    search_organisations text NOT NULL,' || chr(10) || '    -- Whether the last token had the claim that vouches for an address. Null before the first sign-in.' || chr(10) || '    has_address_claim boolean,' || chr(10) || '    last_failure varchar(500) NOT NULL,' || chr(10) || '    last_failure_at timestamptz,' || chr(10) || '    created_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || 'CREATE TABLE directory_domains (' || chr(10) || '    domain varchar(254) NOT NULL PRIMARY KEY,' || chr(10) || '    directory_id uuid NOT NULL REFERENCES directories (id) ON DELETE CASCADE' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- The person''s identity in a directory. The subject counts only while the directory is set.' || chr(10) || 'ALTER TABLE users ADD COLUMN directory_id uuid REFERENCES directories (id) ON DELETE SET NULL;' || chr(10) || 'ALTER TABLE users ADD COLUMN directory_subject varchar(255) NOT NULL DEFAULT '''';' || chr(10) || 'CREATE UNIQUE INDEX users_directory ON users (directory_id, directory_subject) WHERE directory_id IS NOT NULL;' || chr(10) || '-- False if `password_hash` is random, because a directory has replaced the password.' || chr(10) || 'ALTER TABLE users ADD COLUMN has_password boolean NOT NULL DEFAULT true;' || chr(10) || '' || chr(10) || '-- For a sign-in at a directory: its time there, and the latest end of the session and its tokens.' || chr(10) || 'ALTER TABLE sessions ADD COLUMN authenticated_at timestamptz;' || chr(10) || 'ALTER TABLE sessions ADD COLUMN ends_at timestamptz;' || chr(10) || 'ALTER TABLE client_sessions ADD COLUMN ends_at timestamptz;' || chr(10) || '', '0.3.0+8089864', 1);
INSERT INTO identity.formats VALUES (3, '-- Each column has a constant default or none, so adding it rewrites no row.' || chr(10) || '' || chr(10) || '-- The time of the first password, once the person has changed it. Until then, `password_changed_at` is that time.' || chr(10) || 'ALTER TABLE users ADD COLUMN first_password_at timestamptz;' || chr(10) || '' || chr(10) || '-- For the list of users. Changes of users wait while the index is built.' || chr(10) || 'CREATE INDEX users_created_at ON users (created_at, id);' || chr(10) || '' || chr(10) || 'ALTER TABLE users ADD COLUMN last_sign_in_at timestamptz;' || chr(10) || '-- Open sessions are all that is known of earlier sign-ins.' || chr(10) || 'UPDATE users SET last_sign_in_at = (SELECT max(created_at) FROM sessions WHERE sessions.user_id = users.id)' || chr(10) || '    WHERE id IN (SELECT user_id FROM sessions);' || chr(10) || '' || chr(10) || '-- The number of times that the account''s lockouts were lifted.' || chr(10) || 'ALTER TABLE users ADD COLUMN unlocks integer NOT NULL DEFAULT 0;' || chr(10) || '' || chr(10) || '-- For the count of MFA lockouts. Changes of users wait while the index is built.' || chr(10) || 'CREATE INDEX users_codes_paused_until ON users (codes_paused_until) WHERE codes_paused_until IS NOT NULL;' || chr(10) || '' || chr(10) || 'CREATE TABLE sign_ins (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    user_id uuid NOT NULL REFERENCES users (id) ON DELETE CASCADE,' || chr(10) || '    attempted_at timestamptz NOT NULL,' || chr(10) || '    attempts integer NOT NULL,' || chr(10) || '    outcome integer NOT NULL,' || chr(10) || '    methods text NOT NULL,' || chr(10) || '    application_id uuid,' || chr(10) || '    application_name text NOT NULL,' || chr(10) || '    device_name text NOT NULL,' || chr(10) || '    device_number integer,' || chr(10) || '    network text NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX sign_ins_of_user ON sign_ins (user_id, attempted_at, id);' || chr(10) || '' || chr(10) || '-- The name as SSO last set it. Names from earlier versions have none, and so count as edited.' || chr(10) || 'ALTER TABLE users ADD COLUMN directory_name text NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || 'ALTER TABLE directories ADD COLUMN has_amr_claim boolean;' || chr(10) || 'ALTER TABLE directories ADD COLUMN trial_failure text NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- True for the words of earlier releases, which a timer replaces.' || chr(10) || '-- Altered tables stay locked while the index is built: about a second for a million users.' || chr(10) || 'ALTER TABLE user_words ADD COLUMN is_stale boolean NOT NULL DEFAULT true;' || chr(10) || 'CREATE INDEX user_words_stale ON user_words (user_id) WHERE is_stale;' || chr(10) || '' || chr(10) || '-- The keys by which `usher apply` finds what it has created or adopted.' || chr(10) || 'CREATE TABLE resource_keys (' || chr(10) || '    kind text NOT NULL,' || chr(10) || '    key text NOT NULL,' || chr(10) || '    resource_id uuid NOT NULL,' || chr(10) || '    PRIMARY KEY (kind, key)' || chr(10) || ');' || chr(10) || 'CREATE UNIQUE INDEX resource_keys_resource ON resource_keys (resource_id);' || chr(10) || '' || chr(10) || '-- True for an imported account whose person has not confirmed their address.' || chr(10) || 'ALTER TABLE users ADD COLUMN is_email_unverified boolean NOT NULL DEFAULT false;' || chr(10) || '-- For the count of imported password hashes.' || chr(10) || 'CREATE INDEX users_imported_hashes ON users (id) WHERE substr(password_hash, 1, 9) = ''imported:'';' || chr(10) || '' || chr(10) || '-- The people whom an import has handled. A row outlives its user, so that a second run does not bring them back.' || chr(10) || 'CREATE TABLE imported_people (' || chr(10) || '    subject_hash bytea NOT NULL PRIMARY KEY,' || chr(10) || '    source text NOT NULL,' || chr(10) || '    user_id uuid NOT NULL,' || chr(10) || '    email_hash bytea NOT NULL,' || chr(10) || '    account_hash bytea NOT NULL,' || chr(10) || '    written_at timestamptz' || chr(10) || ');' || chr(10) || 'CREATE UNIQUE INDEX imported_people_user ON imported_people (user_id, source);' || chr(10) || '' || chr(10) || '-- The encrypted key of those hashes, and a row that proves the secret key.' || chr(10) || 'CREATE TABLE import_keys (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    key bytea NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- The `sub` by which the application knows the person. Empty if it is their identifier.' || chr(10) || 'ALTER TABLE client_sessions ADD COLUMN former_subject text NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- The directory that has provisioned or adopted the account with SCIM.' || chr(10) || 'ALTER TABLE users ADD COLUMN provisioned_by uuid REFERENCES directories (id) ON DELETE SET NULL;' || chr(10) || 'CREATE INDEX users_provisioned_by ON users (provisioned_by) WHERE provisioned_by IS NOT NULL;' || chr(10) || '-- Bits: 1 for an administrator, 2 for the directory. They count only while the status is `suspended`.' || chr(10) || 'ALTER TABLE users ADD COLUMN suspension_causes integer NOT NULL DEFAULT 0;' || chr(10) || '-- The hash of the `externalId` that the SCIM user had when `provisioned_by` last deactivated them.' || chr(10) || 'ALTER TABLE users ADD COLUMN leaver_external_id_hash bytea;' || chr(10) || '' || chr(10) || '-- At most two of a directory are valid. A few revoked ones stay, so that their use is noticed.' || chr(10) || 'CREATE TABLE scim_tokens (' || chr(10) || '    secret_hash bytea NOT NULL PRIMARY KEY,' || chr(10) || '    directory_id uuid NOT NULL REFERENCES directories (id) ON DELETE CASCADE,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    expires_at timestamptz,' || chr(10) || '    last_used_at timestamptz' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- The users as their directories have sent them. Filters compare hashes, so that any text fits into an index.' || chr(10) || 'CREATE TABLE scim_users (' || chr(10) || '    user_id uuid NOT NULL REFERENCES users (id) ON DELETE CASCADE,' || chr(10) || '    directory_id uuid NOT NULL REFERENCES directories (id) ON DELETE CASCADE,' || chr(10) || '    sort_key uuid NOT NULL,' || chr(10) || '    user_name_hash bytea NOT NULL,' || chr(10) || '    external_id_hash bytea,' || chr(10) || '    email_hash bytea,' || chr(10) || '    is_active boolean NOT NULL,' || chr(10) || '    record text NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    updated_at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (user_id, directory_id)' || chr(10) || ');' || chr(10) || 'CREATE UNIQUE INDEX scim_users_user_name ON scim_users (user_name_hash, directory_id);' || chr(10) || 'CREATE INDEX scim_users_external_id ON scim_users (external_id_hash, directory_id, sort_key);' || chr(10) || 'CREATE INDEX scim_users_email ON scim_users (email_hash, directory_id, sort_key);' || chr(10) || 'CREATE INDEX scim_users_of_directory ON scim_users (directory_id, sort_key);' || chr(10) || '' || chr(10) || '-- The last successful and the last failed SCIM requests of each directory.' || chr(10) || 'CREATE TABLE scim_requests (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    directory_id uuid NOT NULL REFERENCES directories (id) ON DELETE CASCADE,' || chr(10) || '    is_failure boolean NOT NULL,' || chr(10) || '    requested_at timestamptz NOT NULL,' || chr(10) || '    method text NOT NULL,' || chr(10) || '    endpoint text NOT NULL,' || chr(10) || '    resource_id uuid,' || chr(10) || '    status integer NOT NULL,' || chr(10) || '    detail text NOT NULL,' || chr(10) || '    conflict_id uuid' || chr(10) || ');' || chr(10) || 'CREATE INDEX scim_requests_of_directory ON scim_requests (directory_id, is_failure, id);' || chr(10) || '', '0.3.0+8089864', 3);
INSERT INTO identity.id_token_keys VALUES ('01a2c559-c7e3-7714-aee2-b98ebf593c98', 'RS256', '\xd70d74377245a62473990618db07c7debfe6ec682db433c3ea40259eb6820888e3b4a6881ae189222b46c1d2fe11d91d83a047cdab83b57f7f8b1f160de970fe454f359cbc545904202d60264b83269b26663df728f6b58441e568779ce1f40f1a2f6f86f1c33c00ee02d35ec6da9cda07df292d056b9a8bca806ffa24c9d8fca2a4b2b04afca81aa7ee868c0dbe17d7c9d94f029f2d5404904764193ee16ecf9b20049cd8023fe006034bbf8a82aafad3da8caeb02f569fd70d264a3e3494ec21137d4a859eff00729e64bc4ff8ab512ef7b5a608d8809fa913ddfed4eb4c0f1e05a28c9f95c91c06aac01de4b6d3d379d8e7ccc164175d3dc5b5bef5cfa29187059f0babcf1341d7900df52f888752f14654b416191ff00a6b10cc8a0b0104e795fed5f23fe7a61ca4eb4ec909ee44ec640ce299ff319540a1d903143c83d1d7ec5716c0738446854bcb300653fce183ce1d0a829d20ee50cfb3a23924f44ca856bb4e9a7b3cfdc1c7419939bd9cbf63007128d1199ce0fb3d5ac824f31ad34bb95bf95536e70f4ccdbe9086cc180c19e1e27b5a325637eb06872248e6b67e60423b5ee46e0426d35f8a4645e4a0894f15235a04c61c55d548857602501414717ca3900117786e2bda61a2a48589cd3affaa412d4f483c80f94c7acc23732304b67ec71b7dfc40d47a804c2dbaed50984b62dc538d3b82b2558b03f55e6ca7465fc67307349e143ed6b9f4d8eb21ebecbd5a994173161837b809f6ae456d5b8e2a774fc9ab863124258240071ec0d851b9893bb45a4bbb8c907601a5f56d54ba68bc0ff9b92408e48cad511e45d66d2bc7b86e3c6137dbb95eab82959c1d839e873a1347a0659ad5d759a98d3295e7870cd8f8f7105b99f18a953c72966eba6e3b75dd1630eab43f3e917da436960cbb9d3490521bc5a5477df830b8f77fa45ff973b9408fd1674c9b959ca73fe6c5a157969615f0f9080c602f15eb5e8f0c0c134b8ddbedf2414cff9b7747e6278090446b656452c7a4c677f7b868a4234124f08e28e487f37f1e2e7cbdbec3c0724886603f80dba17abef4f5b9bf2b933bd275fe81e75e8f6d4cce36e4ddcb17eeca0cc35701a56a4de62c482af28b28e5dadd47b459e7a47bfa85603e24f3c4e6f6823b0dfc6f6eae71cdfff3c7fd47d2514d9aa5bd9bb58777619247661c2a5aad4b5202ad56ce7a569fa84fffc6277cbb85346c65f2804cf37fd612606a955646e4aaade1ed7a7b2636b00dc9c576b922f1b0f2d7fce66535233608a1dd6670950cbe05e2af969cc0ea02b2c38e0b0d2a49dbfebe00e1fd43cc3edd4c1e1d79fc66da919a9355be20293b879285ca6c61824bfaecbf4e5960eea1f44298e8626d9d3205dfb2139f813040d059854f3c73358d606b03c957eb245f8477e845953dc32d7a7a5ca8f6a05b0555b2a986eff19648386e656797188e73f056484b5b030677c1bd203d52d306debee0d7686cd55b369e44eb8b0a3eeb6f8e6a651848ed8a37de97e43f2eaf2ed68cf2b6c789c75f48cc96b4cf6ee3126000b9364f0dd5ab238ed3e659ce45df91315e09cedfe39f138e07f522f34212c6220f45605209ed3a43feab963268440addbd5a6e5edb10f7f981beff451110648f3707bddd5d49c4f3cc018b0b554fc0fec31567274e840173cfb1eed32ee0c318ba5ce7c380f319b66f5f53a118f8998ce789bd63b3ae88cab2b5cf1495d5d3020574b1e340394053f5e353c67e2a73844fe7', '2026-12-30 05:08:45.15575+00');
INSERT INTO identity.import_keys VALUES ('00000000-0000-0000-0000-000000000001', '\xfd044221513bc1d9a00a44912e0dd99f7ffca0ce33102f4557ebe0569b953066014f77bdb86081d10a2372ecb758a69c2da6141c8d6d2667e3430416');
INSERT INTO identity.import_keys VALUES ('00000000-0000-0000-0000-000000000002', '\x42ff92843333ce74820b02abb3084ea214528ca43a40fdae2d5250188766cebcb68ab581bca68ce69db9fe4478307b72fa2b3c9ff9948b3b29762d53');
INSERT INTO identity.imported_people VALUES ('\x5dc0928b1d4b7c137c5a9a5942bf6aa4e6362efeb0718ba67d88fcf0976bad69', 'old', 'f501e7b7-f122-4107-8986-19003a105e03', '\x2f5470a44c47297b840518acfc9357f85f1328bef18106033492572964dd3ea4', '\x379d6f81b6da3efaba01ff7dc6135913318805f065a00632624ffd1ce024db31', '2026-12-30 05:08:47.85036+00');
INSERT INTO identity.imported_people VALUES ('\x5888cfa8dc91baf2b1497ab57df5169e38a5c832d9f1981cb7e4c741a4d4f75c', 'old', 'fa9f6e15-7b05-4740-9559-137c57f4dac9', '\x35a2d642e5d036fdc8fcc9ef550d1a316746bc91d33608aa10b02477f53117bc', '\x3b8966a3e8a58ae7b40635fb0c21a981bd2ccbd2ef81583af8c71fbbab8dc0e3', '2026-12-30 05:08:47.85036+00');
INSERT INTO identity.migrations VALUES ('-- Events on their way to the bus.' || chr(10) || 'CREATE TABLE outbox (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    routing_key text NOT NULL,' || chr(10) || '    subject uuid NOT NULL,' || chr(10) || '    payload bytea NOT NULL,' || chr(10) || '    traceparent text,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    available_at timestamptz NOT NULL,' || chr(10) || '    attempts integer NOT NULL,' || chr(10) || '    dead text,' || chr(10) || '    must_arrive boolean NOT NULL,' || chr(10) || '    queue text,' || chr(10) || '    source text,' || chr(10) || '    last_error text NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX outbox_due ON outbox (available_at, id) WHERE dead IS NULL;' || chr(10) || '-- Since when the oldest waits.' || chr(10) || 'CREATE INDEX outbox_oldest ON outbox (created_at) WHERE dead IS NULL;' || chr(10) || '' || chr(10) || '-- Events that a consumer has handled.' || chr(10) || 'CREATE TABLE inbox (' || chr(10) || '    consumer text NOT NULL,' || chr(10) || '    event_id uuid NOT NULL,' || chr(10) || '    handled_at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (consumer, event_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX inbox_handled_at ON inbox (handled_at);' || chr(10) || '' || chr(10) || '-- How often a consumer has tried an event.' || chr(10) || 'CREATE TABLE attempts (' || chr(10) || '    consumer text NOT NULL,' || chr(10) || '    event_id uuid NOT NULL,' || chr(10) || '    attempts integer NOT NULL,' || chr(10) || '    is_given_up boolean NOT NULL,' || chr(10) || '    last_error text NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    updated_at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (consumer, event_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX attempts_updated_at ON attempts (updated_at);' || chr(10) || '' || chr(10) || '-- Requests and their answers, for whoever repeats one.' || chr(10) || 'CREATE TABLE requests (' || chr(10) || '    caller uuid NOT NULL,' || chr(10) || '    request_id uuid NOT NULL,' || chr(10) || '    method text NOT NULL,' || chr(10) || '    fingerprint bytea NOT NULL,' || chr(10) || '    answer bytea,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (caller, request_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX requests_created_at ON requests (created_at);' || chr(10) || '' || chr(10) || '-- The order of writing, which SQLite has in its rowid.' || chr(10) || 'ALTER TABLE outbox ADD COLUMN position bigint GENERATED BY DEFAULT AS IDENTITY;' || chr(10) || 'CREATE INDEX outbox_ahead ON outbox (subject, position) WHERE dead IS NULL AND attempts = 0;' || chr(10) || '' || chr(10) || '-- Finished rows are removed at once, so the table is small and its rows are short-lived: it is swept by' || chr(10) || '-- the number of dead rows instead of their share, and without pauses.' || chr(10) || 'ALTER TABLE outbox SET (' || chr(10) || '    fillfactor = 50,' || chr(10) || '    autovacuum_vacuum_scale_factor = 0,' || chr(10) || '    autovacuum_vacuum_threshold = 1000,' || chr(10) || '    autovacuum_vacuum_cost_delay = 0' || chr(10) || ');' || chr(10) || '' || chr(10) || 'CREATE TABLE users (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    email varchar(254) NOT NULL UNIQUE,' || chr(10) || '    -- A second confirmed address; empty if there is none.' || chr(10) || '    recovery_email varchar(254) NOT NULL DEFAULT '''',' || chr(10) || '    display_name varchar(200) NOT NULL,' || chr(10) || '    status varchar(16) NOT NULL,' || chr(10) || '    password_hash text,' || chr(10) || '    password_changed_at timestamptz,' || chr(10) || '    must_change_password boolean NOT NULL DEFAULT false,' || chr(10) || '    -- BCP 47; empty if it is not known.' || chr(10) || '    locale varchar(35) NOT NULL DEFAULT '''',' || chr(10) || '    -- E.164; empty if there is none.' || chr(10) || '    phone varchar(16) NOT NULL DEFAULT '''',' || chr(10) || '    is_platform_owner boolean NOT NULL DEFAULT false,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    updated_at timestamptz NOT NULL,' || chr(10) || '    -- The newest invitation of a user who has not enrolled.' || chr(10) || '    invited_at timestamptz NOT NULL,' || chr(10) || '    -- The time at which Usher asked for the mail that the registration has expired.' || chr(10) || '    expiry_mailed_at timestamptz,' || chr(10) || '    -- An active user has a password.' || chr(10) || '    CHECK (status <> ''active'' OR password_hash IS NOT NULL)' || chr(10) || ');' || chr(10) || '-- Several instances may start for the first time together: there is one platform owner.' || chr(10) || 'CREATE UNIQUE INDEX users_one_platform_owner ON users (is_platform_owner) WHERE is_platform_owner;' || chr(10) || 'CREATE UNIQUE INDEX users_recovery_email ON users (recovery_email) WHERE recovery_email <> '''';' || chr(10) || '-- Every hour, Usher looks for accounts that were never used.' || chr(10) || 'CREATE INDEX users_invited ON users (id) WHERE status = ''invited'';' || chr(10) || '' || chr(10) || '-- The accounts that were removed. They have no address, so that nothing matches them.' || chr(10) || 'CREATE TABLE former_users (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    removed_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- The words of their names, to search by.' || chr(10) || 'CREATE TABLE user_words (' || chr(10) || '    word bytea NOT NULL,' || chr(10) || '    user_id uuid NOT NULL REFERENCES users (id) ON DELETE CASCADE,' || chr(10) || '    PRIMARY KEY (word, user_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX user_words_user ON user_words (user_id);' || chr(10) || '' || chr(10) || 'CREATE TABLE sessions (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    -- A user, who may have been removed since, or a service account.' || chr(10) || '    user_id uuid NOT NULL,' || chr(10) || '    generation integer NOT NULL,' || chr(10) || '    device_name varchar(200) NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    last_used_at timestamptz NOT NULL,' || chr(10) || '    expires_at timestamptz NOT NULL,' || chr(10) || '    revoked_at timestamptz' || chr(10) || ');' || chr(10) || 'CREATE INDEX sessions_user ON sessions (user_id);' || chr(10) || '-- Expired rows are deleted every hour.' || chr(10) || 'CREATE INDEX sessions_expires_at ON sessions (expires_at);' || chr(10) || '-- Every second, the cache learns which sessions were ended.' || chr(10) || 'CREATE INDEX sessions_revoked_at ON sessions (revoked_at) WHERE revoked_at IS NOT NULL;' || chr(10) || '' || chr(10) || '-- A sign-in that a program has begun, and that a person approves in a browser.' || chr(10) || 'CREATE TABLE device_logins (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    -- The keyed hash of the code that the person enters.' || chr(10) || '    code_hash bytea NOT NULL UNIQUE,' || chr(10) || '    device_name varchar(200) NOT NULL,' || chr(10) || '    ip_address varchar(39) NOT NULL,' || chr(10) || '    -- The session in which the person has decided. It may have been removed since.' || chr(10) || '    session_id uuid,' || chr(10) || '    is_approved boolean NOT NULL DEFAULT false,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    polled_at timestamptz,' || chr(10) || '    used_at timestamptz,' || chr(10) || '    expires_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || '-- Expired rows are deleted every hour.' || chr(10) || 'CREATE INDEX device_logins_expires_at ON device_logins (expires_at);' || chr(10) || '' || chr(10) || '-- A link or a code that was sent to one address for one purpose.' || chr(10) || 'CREATE TABLE challenges (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    -- Missing if there is no account. If somebody has forgotten the password of an unknown address, no mail is sent.' || chr(10) || '    user_id uuid REFERENCES users (id) ON DELETE CASCADE,' || chr(10) || '    purpose varchar(16) NOT NULL,' || chr(10) || '    -- The mail address or the phone number.' || chr(10) || '    address varchar(254) NOT NULL,' || chr(10) || '    display_name varchar(200) NOT NULL DEFAULT '''',' || chr(10) || '    locale varchar(35) NOT NULL,' || chr(10) || '    -- A page of the gateway, or a URL of the application.' || chr(10) || '    return_to varchar(8000) NOT NULL DEFAULT '''',' || chr(10) || '    -- The service account that wants to verify the address, and the application for which it does that.' || chr(10) || '    requester_id uuid,' || chr(10) || '    application_id uuid,' || chr(10) || '    application_name varchar(200) NOT NULL DEFAULT '''',' || chr(10) || '    organisation_name varchar(200) NOT NULL DEFAULT '''',' || chr(10) || '    organisation_id uuid,' || chr(10) || '    wrong_codes integer NOT NULL DEFAULT 0,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    expires_at timestamptz NOT NULL,' || chr(10) || '    used_at timestamptz' || chr(10) || ');' || chr(10) || 'CREATE INDEX challenges_user ON challenges (user_id);' || chr(10) || 'CREATE INDEX challenges_requester ON challenges (requester_id, address) WHERE requester_id IS NOT NULL;' || chr(10) || '-- Expired rows are deleted every hour.' || chr(10) || 'CREATE INDEX challenges_expires_at ON challenges (expires_at);' || chr(10) || '' || chr(10) || 'CREATE TABLE service_accounts (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    name varchar(64) NOT NULL UNIQUE,' || chr(10) || '    secret_hash bytea NOT NULL,' || chr(10) || '    -- Valid beside the new secret until the time of its end.' || chr(10) || '    earlier_secret_hash bytea,' || chr(10) || '    earlier_secret_expires_at timestamptz,' || chr(10) || '    scopes text NOT NULL,' || chr(10) || '    organisation_id uuid,' || chr(10) || '    is_disabled boolean NOT NULL DEFAULT false,' || chr(10) || '    -- The session that its tokens belong to. Ending it makes them invalid. Missing for Usher''s own services.' || chr(10) || '    session_id uuid REFERENCES sessions (id),' || chr(10) || '    created_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- One sign-in of a person to an application, from the code to the last refresh token.' || chr(10) || 'CREATE TABLE client_sessions (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    -- The session and the user may have been removed since.' || chr(10) || '    session_id uuid NOT NULL,' || chr(10) || '    -- The session as the application knows it. It stays the same if the person signs in again.' || chr(10) || '    sid uuid NOT NULL,' || chr(10) || '    user_id uuid NOT NULL,' || chr(10) || '    application_id uuid NOT NULL,' || chr(10) || '    application_name varchar(200) NOT NULL,' || chr(10) || '    organisation_id uuid,' || chr(10) || '    scope varchar(200) NOT NULL,' || chr(10) || '    claims varchar(200) NOT NULL,' || chr(10) || '    nonce varchar(500) NOT NULL,' || chr(10) || '    redirect_url varchar(2000) NOT NULL,' || chr(10) || '    code_challenge varchar(43) NOT NULL,' || chr(10) || '    signed_in_at timestamptz NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    -- 0 until the code is used.' || chr(10) || '    generation integer NOT NULL,' || chr(10) || '    refreshed_at timestamptz,' || chr(10) || '    expires_at timestamptz NOT NULL,' || chr(10) || '    revoked_at timestamptz,' || chr(10) || '    logout_confirmed_at timestamptz' || chr(10) || ');' || chr(10) || 'CREATE INDEX client_sessions_user ON client_sessions (user_id);' || chr(10) || '-- When a session ends, the applications learn it.' || chr(10) || 'CREATE INDEX client_sessions_session ON client_sessions (session_id);' || chr(10) || 'CREATE INDEX client_sessions_sid ON client_sessions (sid);' || chr(10) || '-- Expired and revoked rows are deleted every hour, if their session has been deleted.' || chr(10) || 'CREATE INDEX client_sessions_expires_at ON client_sessions (expires_at);' || chr(10) || 'CREATE INDEX client_sessions_revoked ON client_sessions (id) WHERE revoked_at IS NOT NULL;' || chr(10) || '' || chr(10) || '-- The private keys that sign ID tokens, encrypted.' || chr(10) || 'CREATE TABLE id_token_keys (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    algorithm varchar(8) NOT NULL,' || chr(10) || '    private_key bytea NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || '');
INSERT INTO identity.resource_keys VALUES ('directory', 'staff', '01a2c559-cd66-71b0-a07a-6b69df12ad29');
INSERT INTO identity.resource_keys VALUES ('service_account', 'billing', '01a2c559-d114-774e-88fe-ebcda56fd0d4');
INSERT INTO identity.scim_requests VALUES ('01a2c559-d35a-7741-9a5c-be7486ee6755', '01a2c559-cd66-71b0-a07a-6b69df12ad29', false, '2026-12-30 05:08:48.090647+00', 'POST', 'Users', 'd7614194-76ae-4e7d-bfa8-a25bb2bdbeea', 201, '', NULL);
INSERT INTO identity.scim_requests VALUES ('01a2c559-d396-7754-acd5-1011178da3cb', '01a2c559-cd66-71b0-a07a-6b69df12ad29', false, '2026-12-30 05:08:48.150764+00', 'POST', 'Users', '423dc422-331a-494f-8693-5b4f187bb5eb', 201, '', NULL);
INSERT INTO identity.scim_requests VALUES ('01a2c559-d3c2-76e6-ba01-51faba11e11a', '01a2c559-cd66-71b0-a07a-6b69df12ad29', false, '2026-12-30 05:08:48.194723+00', 'PATCH', 'Users', '423dc422-331a-494f-8693-5b4f187bb5eb', 200, 'The account was deactivated.', NULL);
INSERT INTO identity.scim_requests VALUES ('01a2c559-d428-76b9-b393-271c680a9357', '01a2c559-cd66-71b0-a07a-6b69df12ad29', false, '2026-12-30 05:08:48.296226+00', 'POST', 'Groups', '01a2c559-d401-70f2-ab13-7265acb7fbde', 201, '', NULL);
INSERT INTO identity.scim_tokens VALUES ('\xf8a2dd2235ffc92c3799e50d5f43b161143cb30eb15396434165206d44a92023', '01a2c559-cd66-71b0-a07a-6b69df12ad29', '2026-12-30 05:08:48.047972+00', NULL, '2026-12-30 05:08:48.090647+00');
INSERT INTO identity.scim_users VALUES ('d7614194-76ae-4e7d-bfa8-a25bb2bdbeea', '01a2c559-cd66-71b0-a07a-6b69df12ad29', '01a2c559-d34e-75c8-bce2-b4c6a4b000f0', '\x553570fc82e971f4a8bdaffda3bec5b62cfbe8852f0b231b17dfee0a9904a7b7', NULL, NULL, true, '{"user_name":"olga@staff.example","external_id":null,"active":true,"is_active_unassigned":false,"display_name":"Olga Taussky","name":{},"emails":[],"phone_numbers":[]}', '2026-12-30 05:08:48.078978+00', '2026-12-30 05:08:48.078978+00');
INSERT INTO identity.scim_users VALUES ('423dc422-331a-494f-8693-5b4f187bb5eb', '01a2c559-cd66-71b0-a07a-6b69df12ad29', '01a2c559-d37b-7441-b248-0e01f99fbcff', '\xff1a4a986d131902a9b86852f4620d75a5403cd4dfd9940fef9f4c325a873310', NULL, NULL, false, '{"user_name":"paul@staff.example","external_id":null,"active":false,"is_active_unassigned":false,"display_name":"Paul Baran","name":{},"emails":[],"phone_numbers":[]}', '2026-12-30 05:08:48.12315+00', '2026-12-30 05:08:48.190084+00');
INSERT INTO identity.service_accounts VALUES ('01a2c559-d114-774e-88fe-ebcda56fd0d4', 'billing', '\x52e531cd242fb766369ace4d43b70b014aeb0608a4199e4c7695d0cfa30da4ff', NULL, NULL, '', NULL, false, '01a2c559-d115-7378-8fcd-f585b958784e', '2026-12-30 05:08:47.509523+00');
INSERT INTO identity.service_accounts VALUES ('01a2c559-d7be-728f-991a-022cf9fbebd8', 'portal', '\xf48aa0564de78ae35e14a9ef048e83aefa63e3abc771dfd50fdded5de28ece4d', NULL, NULL, 'deliveries.read operations.manage templates.read', NULL, false, '01a2c559-d7be-728f-991a-022d4f89d38a', '2026-12-30 05:08:49.215167+00');
INSERT INTO identity.service_accounts VALUES ('01a2c559-b919-74fb-8736-906f0641ab4b', 'organisation', '\x140db5f0dafe320caac276560b7123783e4fb86108c9d7e9bd693ba0bd3f50b9', NULL, NULL, 'users.invite users.read deliveries.read names.propose', NULL, false, NULL, '2026-12-30 05:08:41.369137+00');
INSERT INTO identity.service_accounts VALUES ('01a2c559-b926-7616-9772-de642bf1563d', 'notification', '\x9b6ef8be4348c30b82e67a88c4c8f1b8512587ad7ab1596fbb3b703a21957cf9', NULL, NULL, 'permissions.check invitations.mail', NULL, false, NULL, '2026-12-30 05:08:41.382555+00');
INSERT INTO identity.service_accounts VALUES ('01a2c559-b92a-7110-83c0-c11a63a50e70', 'mailer', '\x03e7cf3669f23264935235798b28ad129c5a1d69fc73adfedfea9ba36c5453e9', NULL, NULL, 'invitations.mail access_requests.mail members.mail accounts.mail users.read deliveries.write', NULL, false, NULL, '2026-12-30 05:08:41.386557+00');
INSERT INTO identity.service_accounts VALUES ('01a2c559-b92e-75d1-a8ac-a7b722bab6d2', 'gateway', '\x65d4dd43942a7f979848d20069c7cce34e9c66504ea81125db67a900ca151a7a', NULL, NULL, 'users.read sessions.forward', NULL, false, NULL, '2026-12-30 05:08:41.390521+00');
INSERT INTO identity.sessions VALUES ('01a2c559-bf58-7034-95eb-1fdee4d0cc67', '01a2c559-b9a3-775a-b397-9dc56ef68b49', 1, '', '2026-12-30 05:08:42.968243+00', '2026-12-30 05:08:42.968243+00', '2027-01-13 05:08:42.968243+00', NULL, 'password', '2026-12-30 05:08:42.968089+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2c559-c157-7567-ba2e-c9732c0bff47', '8485c6be-88e2-48fe-a086-47be6886afd7', 0, '', '2026-12-30 05:08:43.479136+00', '2026-12-30 05:08:43.479136+00', '2026-12-30 17:08:43.479136+00', NULL, 'password', '2026-12-30 05:08:43.474872+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2c559-c272-760b-98ed-63d2865993cc', '8485c6be-88e2-48fe-a086-47be6886afd7', 1, '', '2026-12-30 05:08:43.762187+00', '2026-12-30 05:08:43.762187+00', '2027-01-13 05:08:43.762187+00', NULL, 'password', '2026-12-30 05:08:43.762087+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2c559-c372-73fa-a8d1-4badf6948985', '0e67b297-c000-4c45-9ae4-44c816197d3a', 0, '', '2026-12-30 05:08:44.018163+00', '2026-12-30 05:08:44.018163+00', '2026-12-30 17:08:44.018163+00', NULL, 'password', '2026-12-30 05:08:44.013696+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2c559-c41b-731b-b46f-2e16fd4a964c', '0e67b297-c000-4c45-9ae4-44c816197d3a', 1, '', '2026-12-30 05:08:44.187451+00', '2026-12-30 05:08:44.187451+00', '2027-01-13 05:08:44.187451+00', NULL, 'password', '2026-12-30 05:08:44.187372+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2c559-c56c-7731-a2f0-a5bf9d9216af', '0e67b297-c000-4c45-9ae4-44c816197d3a', 0, '', '2026-12-30 05:08:44.524187+00', '2026-12-30 05:08:44.524187+00', '2026-12-30 17:08:44.524187+00', NULL, 'password', '2026-12-30 05:08:44.524098+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2c559-c9b7-7689-83cb-a1cc423dbb9e', '0e67b297-c000-4c45-9ae4-44c816197d3a', 1, '', '2026-12-30 05:08:45.623724+00', '2026-12-30 05:08:45.623724+00', '2027-01-13 05:08:45.623724+00', NULL, 'password', '2026-12-30 05:08:45.623614+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2c559-cad8-7542-9213-93faebfb83f4', 'b9429fce-c430-4a43-96a4-61fe514dd390', 0, '', '2026-12-30 05:08:45.912763+00', '2026-12-30 05:08:45.912763+00', '2026-12-30 17:08:45.912763+00', '2026-12-30 05:08:46.281504+00', 'password', '2026-12-30 05:08:45.909154+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2c559-cb94-7151-b43c-6483cacb95b6', 'b9429fce-c430-4a43-96a4-61fe514dd390', 1, '', '2026-12-30 05:08:46.100684+00', '2026-12-30 05:08:46.100684+00', '2027-01-13 05:08:46.100684+00', NULL, 'password mail app passkey', '2026-12-30 05:08:46.40387+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2c559-cec9-77e6-907f-fdf27e9abf7b', '5d35d406-9647-4c95-b227-1d8eb43d7909', 1, '', '2026-12-30 05:08:46.921869+00', '2026-12-30 05:08:46.921869+00', '2026-12-30 17:08:46.903048+00', NULL, 'directory', '2026-12-30 05:08:46+00', '2026-12-30 05:08:46+00', '2026-12-30 17:08:46.903048+00');
INSERT INTO identity.sessions VALUES ('01a2c559-d115-7378-8fcd-f585b958784e', '01a2c559-d114-774e-88fe-ebcda56fd0d4', -1, '', '2026-12-30 05:08:47.509114+00', '2026-12-30 05:08:47.509114+00', '2126-12-06 05:08:47.509114+00', NULL, '', NULL, NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2c559-d7be-728f-991a-022d4f89d38a', '01a2c559-d7be-728f-991a-022cf9fbebd8', -1, '', '2026-12-30 05:08:49.214759+00', '2026-12-30 05:08:49.214759+00', '2126-12-06 05:08:49.214759+00', NULL, '', NULL, NULL, NULL);
INSERT INTO identity.sign_ins VALUES ('01a2c551-c480-8e9d-9443-c5f983e242f2', '01a2c559-b9a3-775a-b397-9dc56ef68b49', '2026-12-30 05:08:42.970188+00', 1, 1, 'password', NULL, '', '', NULL, '127.0.0.1');
INSERT INTO identity.sign_ins VALUES ('01a2c551-c480-373a-e5e9-ca74ace3e239', '0e67b297-c000-4c45-9ae4-44c816197d3a', '2026-12-30 05:08:44.587789+00', 1, 1, 'password', '01a2c559-c466-765f-b788-58b5b9423b2f', 'Payroll', '', NULL, '');
INSERT INTO identity.sign_ins VALUES ('01a2c551-c480-88b9-19de-ca755a32100c', '8485c6be-88e2-48fe-a086-47be6886afd7', '2026-12-30 05:08:43.766572+00', 2, 1, 'password', NULL, '', '', NULL, '127.0.0.1');
INSERT INTO identity.sign_ins VALUES ('01a2c551-c480-4c02-13aa-9e5584a8bfe0', '0e67b297-c000-4c45-9ae4-44c816197d3a', '2026-12-30 05:08:45.543077+00', 1, 2, 'password', NULL, '', '', NULL, '127.0.0.1');
INSERT INTO identity.sign_ins VALUES ('01a2c551-c480-be1c-9866-619cd5dc4ef4', '0e67b297-c000-4c45-9ae4-44c816197d3a', '2026-12-30 05:08:45.626537+00', 4, 1, 'password', NULL, '', '', NULL, '127.0.0.1');
INSERT INTO identity.sign_ins VALUES ('01a2c551-c480-8f59-7a2c-a874548eda11', 'b9429fce-c430-4a43-96a4-61fe514dd390', '2026-12-30 05:08:46.10375+00', 2, 1, 'password', NULL, '', '', NULL, '127.0.0.1');
INSERT INTO identity.sign_ins VALUES ('01a2c551-c480-a9d4-807a-a592215e9828', '5d35d406-9647-4c95-b227-1d8eb43d7909', '2026-12-30 05:08:46.923432+00', 1, 1, 'directory', NULL, '', '', NULL, '127.0.0.1');
INSERT INTO identity.user_words VALUES ('\x706c6174666f726d', '01a2c559-b9a3-775a-b397-9dc56ef68b49', false);
INSERT INTO identity.user_words VALUES ('\x6f776e6572', '01a2c559-b9a3-775a-b397-9dc56ef68b49', false);
INSERT INTO identity.user_words VALUES ('\x616461', '8485c6be-88e2-48fe-a086-47be6886afd7', false);
INSERT INTO identity.user_words VALUES ('\x6c6f76656c616365', '8485c6be-88e2-48fe-a086-47be6886afd7', false);
INSERT INTO identity.user_words VALUES ('\x616461', '0e67b297-c000-4c45-9ae4-44c816197d3a', false);
INSERT INTO identity.user_words VALUES ('\x6c6f76656c616365', '0e67b297-c000-4c45-9ae4-44c816197d3a', false);
INSERT INTO identity.user_words VALUES ('\x616461', 'b9429fce-c430-4a43-96a4-61fe514dd390', false);
INSERT INTO identity.user_words VALUES ('\x6c6f76656c616365', 'b9429fce-c430-4a43-96a4-61fe514dd390', false);
INSERT INTO identity.user_words VALUES ('\x6b656e', '5d35d406-9647-4c95-b227-1d8eb43d7909', false);
INSERT INTO identity.user_words VALUES ('\x74686f6d70736f6e', '5d35d406-9647-4c95-b227-1d8eb43d7909', false);
INSERT INTO identity.user_words VALUES ('\x6d6961', 'f501e7b7-f122-4107-8986-19003a105e03', false);
INSERT INTO identity.user_words VALUES ('\x6e6f6168', 'fa9f6e15-7b05-4740-9559-137c57f4dac9', false);
INSERT INTO identity.user_words VALUES ('\x6f6c6761', 'd7614194-76ae-4e7d-bfa8-a25bb2bdbeea', false);
INSERT INTO identity.user_words VALUES ('\x74617573736b79', 'd7614194-76ae-4e7d-bfa8-a25bb2bdbeea', false);
INSERT INTO identity.user_words VALUES ('\x7061756c', '423dc422-331a-494f-8693-5b4f187bb5eb', false);
INSERT INTO identity.user_words VALUES ('\x626172616e', '423dc422-331a-494f-8693-5b4f187bb5eb', false);
INSERT INTO identity.users VALUES ('01a2c559-b9a3-775a-b397-9dc56ef68b49', 'owner@example.com', '', 'Platform owner', 'active', '$argon2id$v=19$m=19456,t=2,p=1$CVt/fyBqk9etBKzWPkXUvQ$jsAkGg6OidKdC6LebY9mavK9+ezJFTIUTS50VvXvvmk', '2026-12-30 05:08:41.50779+00', false, '', '', true, '2026-12-30 05:08:41.50779+00', '2026-12-30 05:08:41.50779+00', '2026-12-30 05:08:41.50779+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true, NULL, '2026-12-30 05:08:42.970188+00', 0, '', false, NULL, 0, NULL);
INSERT INTO identity.users VALUES ('8485c6be-88e2-48fe-a086-47be6886afd7', 'dean@example.com', '', 'Ada Lovelace', 'active', '$argon2id$v=19$m=19456,t=2,p=1$7UiL3kMsjSe0ATgMI/Y78A$eWS0/5P267tHTML83dyWQ9LHUGxWe4fO9KiLmwq4cjU', '2026-12-30 05:08:43.474971+00', false, 'en', '', false, '2026-12-30 05:08:43.116453+00', '2026-12-30 05:08:43.474971+00', '2026-12-30 05:08:43.116453+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true, NULL, '2026-12-30 05:08:43.766572+00', 0, '', false, NULL, 0, NULL);
INSERT INTO identity.users VALUES ('6084a256-75e1-4ce7-89bd-f0432bca155b', 'heidi@example.com', '', '', 'invited', NULL, NULL, false, '', '', false, '2026-12-30 05:08:45.240278+00', '2026-12-30 05:08:45.240278+00', '2026-12-30 05:08:45.240278+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true, NULL, NULL, 0, '', false, NULL, 0, NULL);
INSERT INTO identity.users VALUES ('0e67b297-c000-4c45-9ae4-44c816197d3a', 'ada@example.com', '', 'Ada Lovelace', 'active', '$argon2id$v=19$m=19456,t=2,p=1$N3n3ea30i3hQA+DvofOeZg$UlpnQrPrkjA7/8l5XuNU5QBZi2eA/2R8XU24nH41KXI', '2026-12-30 05:08:44.013787+00', false, 'en', '', false, '2026-12-30 05:08:43.799849+00', '2026-12-30 05:08:44.013787+00', '2026-12-30 05:08:43.799849+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true, NULL, '2026-12-30 05:08:45.626537+00', 0, '', false, NULL, 0, NULL);
INSERT INTO identity.users VALUES ('b9429fce-c430-4a43-96a4-61fe514dd390', 'judy@example.com', '', 'Ada Lovelace', 'active', '$argon2id$v=19$m=19456,t=2,p=1$VXjXolaPjZwqtwEjwJtmLA$LzhmRljXWAr7aSf6z7QOESYSbVRBDUj4ZSAmtGbyKxA', '2026-12-30 05:08:45.909254+00', false, 'en', '', false, '2026-12-30 05:08:45.690127+00', '2026-12-30 05:08:46.26819+00', '2026-12-30 05:08:45.690127+00', NULL, '', NULL, '', NULL, NULL, '', '2026-12-30 05:08:46.248925+00', 0, NULL, NULL, NULL, NULL, NULL, '', true, NULL, '2026-12-30 05:08:46.10375+00', 0, '', false, NULL, 0, NULL);
INSERT INTO identity.users VALUES ('693b77f1-adfa-464e-a49f-47e5bb494f39', 'lena@example.com', '', '', 'invited', NULL, NULL, false, '', '', false, '2026-12-30 05:08:46.996854+00', '2026-12-30 05:08:46.996854+00', '2026-12-30 05:08:46.996854+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true, NULL, NULL, 0, '', false, NULL, 0, NULL);
INSERT INTO identity.users VALUES ('3a9d7458-cab9-485d-8ea6-c102fdb533ea', 'rita@example.com', '', '', 'invited', NULL, NULL, false, '', '', false, '2026-12-30 05:08:47.625325+00', '2026-12-30 05:08:47.625325+00', '2026-12-30 05:08:47.625325+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true, NULL, NULL, 0, '', false, NULL, 0, NULL);
INSERT INTO identity.users VALUES ('5d35d406-9647-4c95-b227-1d8eb43d7909', 'ken@staff.example', '', 'Ken Thompson', 'active', '$argon2id$v=19$m=19456,t=2,p=1$LR3FNpgK5XsmQtxNWYMDPA$JxBFwcaoGSvM6WlDVWl/CokjPBh9JTVU0AjIX/cSobM', '2026-12-30 05:08:46.911252+00', false, '', '', false, '2026-12-30 05:08:46.619547+00', '2026-12-30 05:08:46.911252+00', '2026-12-30 05:08:46.619547+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, '01a2c559-cd66-71b0-a07a-6b69df12ad29', 'ken', false, NULL, '2026-12-30 05:08:46.923432+00', 0, 'Ken Thompson', false, NULL, 0, NULL);
INSERT INTO identity.users VALUES ('f501e7b7-f122-4107-8986-19003a105e03', 'mia@example.com', '', 'mia', 'active', 'imported:pbkdf2_sha256$1000$saltsaltsaltsaltsalt22$1lzbdliaGmBShRZ9+6mrpIIV5DBN+osJdaeJUUESH3E=', '2026-12-30 05:08:47.85036+00', false, '', '', false, '2026-12-30 05:08:47.85036+00', '2026-12-30 05:08:47.85036+00', '2026-12-30 05:08:47.85036+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true, '2026-12-30 05:08:47.85036+00', NULL, 0, '', false, NULL, 0, NULL);
INSERT INTO identity.users VALUES ('fa9f6e15-7b05-4740-9559-137c57f4dac9', 'noah@example.com', '', 'noah', 'active', 'imported:pbkdf2_sha256$1000$saltsaltsaltsaltsalt22$1lzbdliaGmBShRZ9+6mrpIIV5DBN+osJdaeJUUESH3E=', '2026-12-30 05:08:47.85036+00', false, '', '', false, '2026-12-30 05:08:47.85036+00', '2026-12-30 05:08:47.85036+00', '2026-12-30 05:08:47.85036+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true, '2026-12-30 05:08:47.85036+00', NULL, 0, '', true, NULL, 0, NULL);
INSERT INTO identity.users VALUES ('d7614194-76ae-4e7d-bfa8-a25bb2bdbeea', 'olga@staff.example', '', 'Olga Taussky', 'active', '$argon2id$v=19$m=19456,t=2,p=1$nU6Gb7JISkgpo8IkK95TJQ$lrq0Qg/LZzL/YsFwKIrBI6r1RyHtuyWzlS/KbxegwxQ', NULL, false, '', '', false, '2026-12-30 05:08:48.074593+00', '2026-12-30 05:08:48.085361+00', '2026-12-30 05:08:48.074593+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', false, NULL, NULL, 0, 'Olga Taussky', false, '01a2c559-cd66-71b0-a07a-6b69df12ad29', 0, NULL);
INSERT INTO identity.users VALUES ('423dc422-331a-494f-8693-5b4f187bb5eb', 'paul@staff.example', '', 'Paul Baran', 'suspended', '$argon2id$v=19$m=19456,t=2,p=1$Evu/Gj1+PURELZd/eq5obA$u8dSDfZj8dIYDTHKDwJWB/a4Ma6R/gzVmzQPEZF7/as', NULL, false, '', '', false, '2026-12-30 05:08:48.11952+00', '2026-12-30 05:08:48.182881+00', '2026-12-30 05:08:48.11952+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', false, NULL, NULL, 0, 'Paul Baran', false, '01a2c559-cd66-71b0-a07a-6b69df12ad29', 2, NULL);
INSERT INTO identity.users VALUES ('d9ffe76a-4a1d-4b87-977f-56be3092da80', 'eve@example.com', '', '', 'invited', NULL, NULL, false, '', '', false, '2026-12-30 05:08:49.415443+00', '2026-12-30 05:08:49.415443+00', '2026-12-30 05:08:49.415443+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true, NULL, NULL, 0, '', false, NULL, 0, NULL);
INSERT INTO identity.users VALUES ('3f07bd5d-aa63-4bc0-bad8-7e3b7598accd', 'frank@example.com', '', '', 'invited', NULL, NULL, false, '', '', false, '2026-12-30 05:08:49.519262+00', '2026-12-30 05:08:49.519262+00', '2026-12-30 05:08:49.519262+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true, NULL, NULL, 0, '', false, NULL, 0, NULL);
INSERT INTO identity.users VALUES ('d83a161f-5c0c-4088-bee4-f8b5bec3840c', 'grace@example.com', '', '', 'invited', NULL, NULL, false, '', '', false, '2026-12-30 05:08:51.814543+00', '2026-12-30 05:08:51.814543+00', '2026-12-30 05:08:51.814543+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true, NULL, NULL, 0, '', false, NULL, 0, NULL);
SELECT pg_catalog.setval('identity.outbox_position_seq', 21, true);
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
ALTER TABLE ONLY identity.import_keys
    ADD CONSTRAINT import_keys_pkey PRIMARY KEY (id);
ALTER TABLE ONLY identity.imported_people
    ADD CONSTRAINT imported_people_pkey PRIMARY KEY (subject_hash);
ALTER TABLE ONLY identity.inbox
    ADD CONSTRAINT inbox_pkey PRIMARY KEY (consumer, event_id);
ALTER TABLE ONLY identity.outbox
    ADD CONSTRAINT outbox_pkey PRIMARY KEY (id);
ALTER TABLE ONLY identity.remembered_browsers
    ADD CONSTRAINT remembered_browsers_pkey PRIMARY KEY (id);
ALTER TABLE ONLY identity.requests
    ADD CONSTRAINT requests_pkey PRIMARY KEY (caller, request_id);
ALTER TABLE ONLY identity.resource_keys
    ADD CONSTRAINT resource_keys_pkey PRIMARY KEY (kind, key);
ALTER TABLE ONLY identity.scim_requests
    ADD CONSTRAINT scim_requests_pkey PRIMARY KEY (id);
ALTER TABLE ONLY identity.scim_tokens
    ADD CONSTRAINT scim_tokens_pkey PRIMARY KEY (secret_hash);
ALTER TABLE ONLY identity.scim_users
    ADD CONSTRAINT scim_users_pkey PRIMARY KEY (user_id, directory_id);
ALTER TABLE ONLY identity.service_accounts
    ADD CONSTRAINT service_accounts_name_key UNIQUE (name);
ALTER TABLE ONLY identity.service_accounts
    ADD CONSTRAINT service_accounts_pkey PRIMARY KEY (id);
ALTER TABLE ONLY identity.sessions
    ADD CONSTRAINT sessions_pkey PRIMARY KEY (id);
ALTER TABLE ONLY identity.sign_ins
    ADD CONSTRAINT sign_ins_pkey PRIMARY KEY (id);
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
CREATE UNIQUE INDEX imported_people_user ON identity.imported_people USING btree (user_id, source);
CREATE INDEX inbox_handled_at ON identity.inbox USING btree (handled_at);
CREATE INDEX outbox_ahead ON identity.outbox USING btree (subject, "position") WHERE ((dead IS NULL) AND (attempts = 0));
CREATE INDEX outbox_due ON identity.outbox USING btree (available_at, id) WHERE (dead IS NULL);
CREATE INDEX outbox_oldest ON identity.outbox USING btree (created_at) WHERE (dead IS NULL);
CREATE INDEX remembered_browsers_created_at ON identity.remembered_browsers USING btree (created_at);
CREATE INDEX remembered_browsers_user ON identity.remembered_browsers USING btree (user_id);
CREATE INDEX requests_created_at ON identity.requests USING btree (created_at);
CREATE UNIQUE INDEX resource_keys_resource ON identity.resource_keys USING btree (resource_id);
CREATE INDEX scim_requests_of_directory ON identity.scim_requests USING btree (directory_id, is_failure, id);
CREATE INDEX scim_users_email ON identity.scim_users USING btree (email_hash, directory_id, sort_key);
CREATE INDEX scim_users_external_id ON identity.scim_users USING btree (external_id_hash, directory_id, sort_key);
CREATE INDEX scim_users_of_directory ON identity.scim_users USING btree (directory_id, sort_key);
CREATE UNIQUE INDEX scim_users_user_name ON identity.scim_users USING btree (user_name_hash, directory_id);
CREATE INDEX sessions_expires_at ON identity.sessions USING btree (expires_at);
CREATE INDEX sessions_revoked_at ON identity.sessions USING btree (revoked_at) WHERE (revoked_at IS NOT NULL);
CREATE INDEX sessions_user ON identity.sessions USING btree (user_id);
CREATE INDEX sign_ins_of_user ON identity.sign_ins USING btree (user_id, attempted_at, id);
CREATE INDEX user_words_stale ON identity.user_words USING btree (user_id) WHERE is_stale;
CREATE INDEX user_words_user ON identity.user_words USING btree (user_id);
CREATE INDEX users_codes_paused_until ON identity.users USING btree (codes_paused_until) WHERE (codes_paused_until IS NOT NULL);
CREATE INDEX users_created_at ON identity.users USING btree (created_at, id);
CREATE UNIQUE INDEX users_directory ON identity.users USING btree (directory_id, directory_subject) WHERE (directory_id IS NOT NULL);
CREATE INDEX users_dispute_ends_at ON identity.users USING btree (dispute_ends_at) WHERE (dispute_ends_at IS NOT NULL);
CREATE INDEX users_imported_hashes ON identity.users USING btree (id) WHERE (substr(password_hash, 1, 9) = 'imported:'::text);
CREATE INDEX users_invited ON identity.users USING btree (id) WHERE ((status)::text = 'invited'::text);
CREATE UNIQUE INDEX users_one_platform_owner ON identity.users USING btree (is_platform_owner) WHERE is_platform_owner;
CREATE INDEX users_provisioned_by ON identity.users USING btree (provisioned_by) WHERE (provisioned_by IS NOT NULL);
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
ALTER TABLE ONLY identity.scim_requests
    ADD CONSTRAINT scim_requests_directory_id_fkey FOREIGN KEY (directory_id) REFERENCES identity.directories(id) ON DELETE CASCADE;
ALTER TABLE ONLY identity.scim_tokens
    ADD CONSTRAINT scim_tokens_directory_id_fkey FOREIGN KEY (directory_id) REFERENCES identity.directories(id) ON DELETE CASCADE;
ALTER TABLE ONLY identity.scim_users
    ADD CONSTRAINT scim_users_directory_id_fkey FOREIGN KEY (directory_id) REFERENCES identity.directories(id) ON DELETE CASCADE;
ALTER TABLE ONLY identity.scim_users
    ADD CONSTRAINT scim_users_user_id_fkey FOREIGN KEY (user_id) REFERENCES identity.users(id) ON DELETE CASCADE;
ALTER TABLE ONLY identity.service_accounts
    ADD CONSTRAINT service_accounts_session_id_fkey FOREIGN KEY (session_id) REFERENCES identity.sessions(id);
ALTER TABLE ONLY identity.sign_ins
    ADD CONSTRAINT sign_ins_user_id_fkey FOREIGN KEY (user_id) REFERENCES identity.users(id) ON DELETE CASCADE;
ALTER TABLE ONLY identity.user_words
    ADD CONSTRAINT user_words_user_id_fkey FOREIGN KEY (user_id) REFERENCES identity.users(id) ON DELETE CASCADE;
ALTER TABLE ONLY identity.users
    ADD CONSTRAINT users_directory_id_fkey FOREIGN KEY (directory_id) REFERENCES identity.directories(id) ON DELETE SET NULL;
ALTER TABLE ONLY identity.users
    ADD CONSTRAINT users_provisioned_by_fkey FOREIGN KEY (provisioned_by) REFERENCES identity.directories(id) ON DELETE SET NULL;
