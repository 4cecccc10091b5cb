CREATE SCHEMA identity;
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
CREATE FUNCTION identity.claim_events(due_at timestamp with time zone, lease_end timestamp with time zone, max_events bigint) RETURNS SETOF identity.outbox
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_sort TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$ BEGIN
    -- An array is filled once. A subquery might run again, and lock further rows.
    RETURN QUERY UPDATE outbox SET available_at = lease_end WHERE id = ANY(ARRAY(
        SELECT id FROM outbox WHERE dead IS NULL AND available_at <= due_at AND (
            -- Only outbox_ahead has this order. With EXISTS, an empty table makes any index look as good.
            SELECT ahead.position FROM outbox AS ahead
            WHERE ahead.subject = outbox.subject AND ahead.dead IS NULL AND ahead.attempts = 0
                AND ahead.position < outbox.position
            ORDER BY ahead.position DESC LIMIT 1
        ) IS NULL ORDER BY available_at, id LIMIT max_events FOR UPDATE SKIP LOCKED
    )) RETURNING *;
END $$;
CREATE FUNCTION identity.note_older_process() RETURNS trigger
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$ BEGIN
    PERFORM setval(
        format('%I.older_process_seen_at', TG_TABLE_SCHEMA)::regclass, extract(epoch FROM clock_timestamp())::bigint
    );
    RETURN NULL;
END $$;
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
CREATE TABLE identity.client_ids (
    id uuid NOT NULL,
    is_reserved boolean NOT NULL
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
    trial_failure text DEFAULT ''::text NOT NULL,
    draft_domains text DEFAULT ''::text NOT NULL,
    has_passed_trial boolean DEFAULT false NOT NULL,
    twins_searched_at timestamp with time zone,
    indexed_version integer DEFAULT 0 NOT NULL
);
CREATE TABLE identity.directory_conflicts (
    id uuid NOT NULL,
    directory_id uuid NOT NULL,
    account_id uuid NOT NULL,
    claimant_hash bytea NOT NULL,
    kind integer NOT NULL,
    is_sso boolean NOT NULL,
    claimant_name text NOT NULL,
    claimant_email text NOT NULL,
    claimant_id text NOT NULL,
    is_claimant_active boolean NOT NULL,
    account_email text NOT NULL,
    own_account_id uuid,
    is_same_person boolean,
    attempted_at timestamp with time zone NOT NULL
);
CREATE TABLE identity.directory_domains (
    domain character varying(254) NOT NULL,
    directory_id uuid NOT NULL
);
CREATE TABLE identity.directory_words (
    word bytea NOT NULL,
    directory_id uuid NOT NULL,
    is_stale boolean NOT NULL
);
CREATE TABLE identity.event_cursors (
    source text NOT NULL,
    number bigint NOT NULL,
    nonce bigint NOT NULL,
    epoch bigint NOT NULL,
    gaps bigint NOT NULL
);
CREATE TABLE identity.event_log (
    id uuid NOT NULL,
    number bigint,
    nonce bigint,
    routing_key text NOT NULL,
    subject uuid NOT NULL,
    payload bytea NOT NULL,
    traceparent text,
    created_at timestamp with time zone NOT NULL
);
CREATE TABLE identity.event_log_bounds (
    id integer NOT NULL,
    last_number bigint NOT NULL,
    pruned_number bigint NOT NULL,
    pruned_nonce bigint NOT NULL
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
CREATE TABLE identity.former_addresses (
    user_id uuid NOT NULL,
    held_until timestamp with time zone NOT NULL,
    email text NOT NULL
);
CREATE TABLE identity.former_users (
    id uuid NOT NULL,
    created_at timestamp with time zone NOT NULL,
    removed_at timestamp with time zone NOT NULL,
    is_erased boolean DEFAULT false NOT NULL,
    replaced_by uuid,
    erased_at timestamp with time zone,
    clear_at timestamp with time zone DEFAULT '1970-01-01 00:00:00+00'::timestamp with time zone
);
CREATE TABLE identity.full_sync (
    id integer NOT NULL,
    due_at timestamp with time zone,
    gaps bigint NOT NULL,
    has_older_process boolean NOT NULL,
    run bigint NOT NULL,
    restore_run bigint NOT NULL,
    after_id uuid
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
CREATE TABLE identity.known_broker (
    id integer NOT NULL,
    fingerprint bytea NOT NULL
);
CREATE TABLE identity.migrations (
    sql text NOT NULL
);
CREATE TABLE identity.missed_events (
    consumer text NOT NULL,
    event_id uuid NOT NULL,
    source text NOT NULL,
    event bytea NOT NULL,
    created_at timestamp with time zone NOT NULL,
    is_urgent boolean NOT NULL,
    available_at timestamp with time zone NOT NULL,
    attempts integer NOT NULL
);
CREATE SEQUENCE identity.older_process_seen_at
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;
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
    resource_id uuid NOT NULL,
    secret_version integer DEFAULT 0 NOT NULL,
    is_protected boolean DEFAULT false NOT NULL
);
CREATE TABLE identity.restores (
    id uuid NOT NULL,
    created_at timestamp with time zone NOT NULL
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
    conflict_id uuid,
    resource_name text DEFAULT ''::text NOT NULL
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
    updated_at timestamp with time zone NOT NULL,
    replaces_soft_deleted boolean DEFAULT false NOT NULL
);
CREATE TABLE identity.sent_events (
    id uuid NOT NULL,
    queue text NOT NULL,
    routing_key text NOT NULL,
    subject uuid NOT NULL,
    payload bytea NOT NULL,
    created_at timestamp with time zone NOT NULL,
    due_at timestamp with time zone NOT NULL,
    overdue_at timestamp with time zone NOT NULL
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
    created_at timestamp with time zone NOT NULL,
    workload_issuer text DEFAULT ''::text NOT NULL,
    workload_subject text DEFAULT ''::text NOT NULL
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
    deactivated_at timestamp with time zone,
    suspended_at timestamp with time zone,
    given_up_email text,
    CONSTRAINT users_check CHECK ((((status)::text <> 'active'::text) OR (password_hash IS NOT NULL)))
);
INSERT INTO identity.challenges VALUES ('01a2d019-b1b6-748d-a121-b02cce02e103', 'dc7d0ae7-fc62-4662-b1c0-e84c4b6c2314', 'second_factor', '', '', '', '', NULL, NULL, '', '', NULL, 0, '2027-01-01 07:14:34.550049+00', '2027-01-01 07:44:34.550049+00', '2027-01-01 07:14:34.716945+00', '', '{"goal":"AddFactor","rules":{"strength":"Password","requires_phone":false},"methods":["Password","Mail","App","Passkey"],"is_by_reset_link":false,"proved_at":"2027-01-01T07:14:34.670342Z","codes":[],"ceremony":null,"phone":null,"is_phone_confirmed":false,"invited_phone":"","new_factors":[{"id":"01a2d019-b22e-76de-984b-d994538b6294","user_id":"dc7d0ae7-fc62-4662-b1c0-e84c4b6c2314","kind":"Passkey","display_name":"","data":[123,34,99,114,101,100,34,58,123,34,97,116,116,101,115,116,97,116,105,111,110,34,58,123,34,100,97,116,97,34,58,34,78,111,110,101,34,44,34,109,101,116,97,100,97,116,97,34,58,34,78,111,110,101,34,125,44,34,97,116,116,101,115,116,97,116,105,111,110,95,102,111,114,109,97,116,34,58,34,110,111,110,101,34,44,34,98,97,99,107,117,112,95,101,108,105,103,105,98,108,101,34,58,102,97,108,115,101,44,34,98,97,99,107,117,112,95,115,116,97,116,101,34,58,102,97,108,115,101,44,34,99,111,117,110,116,101,114,34,58,48,44,34,99,114,101,100,34,58,123,34,107,101,121,34,58,123,34,69,67,95,69,67,50,34,58,123,34,99,117,114,118,101,34,58,34,83,69,67,80,50,53,54,82,49,34,44,34,120,34,58,34,57,68,102,97,118,78,97,53,53,85,48,53,102,89,45,68,81,48,83,49,89,79,105,88,71,76,111,90,103,116,72,67,52,122,70,50,71,79,66,70,54,77,89,34,44,34,121,34,58,34,83,102,68,110,50,103,52,67,68,103,100,115,49,114,67,69,110,102,83,70,51,71,112,81,113,121,99,99,68,102,105,107,115,54,45,114,67,121,54,50,108,83,69,34,125,125,44,34,116,121,112,101,95,34,58,34,69,83,50,53,54,34,125,44,34,99,114,101,100,95,105,100,34,58,34,65,69,50,120,83,101,122,98,106,110,97,112,118,122,68,83,103,80,67,95,70,87,51,98,121,78,83,122,66,77,86,104,100,104,120,113,81,118,55,80,45,108,99,34,44,34,101,120,116,101,110,115,105,111,110,115,34,58,123,34,97,112,112,105,100,34,58,34,78,111,116,82,101,113,117,101,115,116,101,100,34,44,34,99,114,101,100,95,112,114,111,112,115,34,58,34,73,103,110,111,114,101,100,34,44,34,99,114,101,100,95,112,114,111,116,101,99,116,34,58,34,73,103,110,111,114,101,100,34,44,34,104,109,97,99,95,99,114,101,97,116,101,95,115,101,99,114,101,116,34,58,34,78,111,116,82,101,113,117,101,115,116,101,100,34,125,44,34,114,101,103,105,115,116,114,97,116,105,111,110,95,112,111,108,105,99,121,34,58,34,114,101,113,117,105,114,101,100,34,44,34,116,114,97,110,115,112,111,114,116,115,34,58,110,117,108,108,44,34,117,115,101,114,95,118,101,114,105,102,105,101,100,34,58,116,114,117,101,125,125],"last_step":0,"created_at":"2027-01-01T07:14:34.670898Z","last_used_at":null}],"arrival":null}', '01a2d019-afcf-7261-b0f1-56950cdaed17');
INSERT INTO identity.challenges VALUES ('01a2d019-b04d-72dd-a486-9a09f5e166fc', 'dc7d0ae7-fc62-4662-b1c0-e84c4b6c2314', 'sign_in_code', 'judy@example.com', '', '', '', NULL, NULL, '', '', NULL, 0, '2027-01-01 07:14:34.176159+00', '2027-01-01 07:24:34.176159+00', '2027-01-01 07:14:34.318676+00', '', '', NULL);
INSERT INTO identity.challenges VALUES ('01a2d019-b26e-77e3-84fb-6f850d169abc', 'dc7d0ae7-fc62-4662-b1c0-e84c4b6c2314', 'factor_notice', 'judy@example.com', '', 'en', '', NULL, NULL, '', '', NULL, 0, '2027-01-01 07:14:34.734951+00', '2027-01-02 07:14:34.734951+00', NULL, '', 'added', NULL);
INSERT INTO identity.challenges VALUES ('01a2d019-affe-741b-a88c-7fcb45e1334a', 'dc7d0ae7-fc62-4662-b1c0-e84c4b6c2314', 'second_factor', '', '', '', '', NULL, NULL, '', '', NULL, 0, '2027-01-01 07:14:34.110706+00', '2027-01-01 07:44:34.110706+00', '2027-01-01 07:14:34.438739+00', '', '{"goal":"AddFactor","rules":{"strength":"Password","requires_phone":false},"methods":["Password","Mail","App"],"is_by_reset_link":false,"proved_at":"2027-01-01T07:14:34.390351Z","codes":[],"ceremony":null,"phone":null,"is_phone_confirmed":false,"invited_phone":"","new_factors":[{"id":"01a2d019-b116-7334-860e-53a18ff172f5","user_id":"dc7d0ae7-fc62-4662-b1c0-e84c4b6c2314","kind":"App","display_name":"","data":[94,253,228,31,228,68,144,8,204,213,84,240,180,98,145,91,183,95,127,127,144,239,154,168,198,79,210,173,63,104,96,48,86,58,132,94,21,57,5,10,137,149,112,124,24,50,109,148],"last_step":59959589,"created_at":"2027-01-01T07:14:34.390508Z","last_used_at":null},{"id":"01a2d019-b116-7334-860e-53a2a821fe15","user_id":"dc7d0ae7-fc62-4662-b1c0-e84c4b6c2314","kind":"RecoveryCode","display_name":"","data":[89,26,248,228,88,61,252,82,229,235,51,163,5,237,142,143,105,5,212,108,170,153,104,48,151,17,151,59,42,211,80,157],"last_step":0,"created_at":"2027-01-01T07:14:34.390668Z","last_used_at":null},{"id":"01a2d019-b116-7334-860e-53a38ffc14f8","user_id":"dc7d0ae7-fc62-4662-b1c0-e84c4b6c2314","kind":"RecoveryCode","display_name":"","data":[192,149,212,119,56,141,183,121,189,114,112,55,14,253,166,150,220,215,79,49,42,203,84,246,211,26,126,191,222,8,56,134],"last_step":0,"created_at":"2027-01-01T07:14:34.390680Z","last_used_at":null},{"id":"01a2d019-b116-7334-860e-53a432b1bdb3","user_id":"dc7d0ae7-fc62-4662-b1c0-e84c4b6c2314","kind":"RecoveryCode","display_name":"","data":[203,108,233,179,136,2,96,172,181,22,194,163,31,122,212,153,7,99,96,110,232,7,157,157,182,68,22,106,186,55,93,183],"last_step":0,"created_at":"2027-01-01T07:14:34.390690Z","last_used_at":null},{"id":"01a2d019-b116-7334-860e-53a527b44d92","user_id":"dc7d0ae7-fc62-4662-b1c0-e84c4b6c2314","kind":"RecoveryCode","display_name":"","data":[100,16,253,17,235,118,218,16,148,53,130,41,199,94,239,215,185,193,241,174,161,103,61,229,106,103,95,187,5,100,44,69],"last_step":0,"created_at":"2027-01-01T07:14:34.390700Z","last_used_at":null},{"id":"01a2d019-b116-7334-860e-53a61a6161c7","user_id":"dc7d0ae7-fc62-4662-b1c0-e84c4b6c2314","kind":"RecoveryCode","display_name":"","data":[12,143,188,208,228,62,191,247,27,36,18,253,6,161,18,6,170,124,252,168,207,243,177,223,214,136,90,61,46,126,172,196],"last_step":0,"created_at":"2027-01-01T07:14:34.390710Z","last_used_at":null},{"id":"01a2d019-b116-7334-860e-53a7dd34e719","user_id":"dc7d0ae7-fc62-4662-b1c0-e84c4b6c2314","kind":"RecoveryCode","display_name":"","data":[138,155,160,252,42,50,221,200,151,9,127,99,138,109,14,165,63,206,38,37,156,131,126,214,150,60,130,177,107,18,211,83],"last_step":0,"created_at":"2027-01-01T07:14:34.390720Z","last_used_at":null},{"id":"01a2d019-b116-7334-860e-53a86bf93f6e","user_id":"dc7d0ae7-fc62-4662-b1c0-e84c4b6c2314","kind":"RecoveryCode","display_name":"","data":[206,96,128,72,36,140,68,221,10,84,163,133,64,103,22,29,237,58,111,138,176,248,244,165,104,28,17,181,11,111,91,8],"last_step":0,"created_at":"2027-01-01T07:14:34.390730Z","last_used_at":null},{"id":"01a2d019-b116-7334-860e-53a9bdbc5292","user_id":"dc7d0ae7-fc62-4662-b1c0-e84c4b6c2314","kind":"RecoveryCode","display_name":"","data":[166,155,96,175,66,25,13,59,121,134,0,19,41,201,167,238,195,218,118,57,203,58,118,77,197,129,214,227,23,171,123,47],"last_step":0,"created_at":"2027-01-01T07:14:34.390743Z","last_used_at":null},{"id":"01a2d019-b116-7334-860e-53aa7ab9369f","user_id":"dc7d0ae7-fc62-4662-b1c0-e84c4b6c2314","kind":"RecoveryCode","display_name":"","data":[105,49,182,234,180,188,234,92,253,196,118,247,2,135,76,208,223,60,45,133,164,7,173,228,116,18,220,191,229,232,65,58],"last_step":0,"created_at":"2027-01-01T07:14:34.390762Z","last_used_at":null},{"id":"01a2d019-b116-7334-860e-53ab22779e88","user_id":"dc7d0ae7-fc62-4662-b1c0-e84c4b6c2314","kind":"RecoveryCode","display_name":"","data":[151,49,241,118,203,211,154,20,229,167,112,53,193,158,217,128,119,198,184,239,30,204,26,144,104,40,10,45,191,206,81,67],"last_step":0,"created_at":"2027-01-01T07:14:34.390781Z","last_used_at":null}],"arrival":null}', '01a2d019-afcf-7261-b0f1-56950cdaed17');
INSERT INTO identity.challenges VALUES ('01a2d019-b15b-753e-8ae1-eacb1c80fc67', 'dc7d0ae7-fc62-4662-b1c0-e84c4b6c2314', 'factor_notice', 'judy@example.com', '', 'en', '', NULL, NULL, '', '', NULL, 0, '2027-01-01 07:14:34.459695+00', '2027-01-02 07:14:34.459695+00', NULL, '', 'added', NULL);
INSERT INTO identity.client_ids VALUES ('1059d4f8-5e36-87d6-a1da-dbdb90c15833', true);
INSERT INTO identity.client_ids VALUES ('cfac2f7f-9943-8b8f-8098-326a6811ab55', false);
INSERT INTO identity.client_ids VALUES ('e7d1bca3-6853-8fb6-a725-32fd033c2fdc', false);
INSERT INTO identity.client_ids VALUES ('7a53c934-d33d-8d68-ab8c-f4db64a14612', false);
INSERT INTO identity.client_sessions VALUES ('01a2d019-a85b-7172-8487-b081af7a2230', '01a2d019-a7e5-7319-ab0d-34d470f736b2', '01a2d019-a7e5-7319-ab0d-34d470f736b2', '31200119-a30a-49ef-b341-b0e8baef9295', '01a2d019-a5c7-72f6-bc70-5a355dea5e36', 'Payroll', NULL, 'openid', '', '', 'https://payroll.example/signed-in', '', '2027-01-01 07:14:32.037059+00', '2027-01-01 07:14:32.155462+00', 1, '2027-01-01 07:14:32.47065+00', '2027-01-31 07:14:32.037059+00', NULL, NULL, '', NULL, 'password', NULL, '');
INSERT INTO identity.directories VALUES ('01a2d019-ce52-704a-82f3-cac2716553a2', 1, 'Globex staff', 'http://127.0.0.1:38085/0b0a8f0e-6a52-4c1d-9a57-3f1c0d7e2b11/v2.0', 'usher-client', '\xd4bda98ed3502623f6f417ced33048e27c140414eb8eb7b8762f220acb78bdff6b25c3074eab1b7dd7d4fa', false, '', '', '\x', '', '', '', '', NULL, '', NULL, '2027-01-01 07:14:41.874761+00', NULL, '', 'globex.example', false, NULL, 1);
INSERT INTO identity.directories VALUES ('01a2d019-b325-7100-b30f-eb1b01e4a063', 3, 'Entra', 'http://127.0.0.1:44279/0b0a8f0e-6a52-4c1d-9a57-3f1c0d7e2b11/v2.0', 'usher-client', '\xe9aa75ee119ff628a91a33a4b543a451c41eebe64a3c1cb172673d2658c013c80fe077820aa014808b1225', false, '', '', '\x', '', '', '', '', true, '', NULL, '2027-01-01 07:14:34.917552+00', false, '', '', false, NULL, 3);
INSERT INTO identity.directory_conflicts VALUES ('01a2d019-ce20-7756-a69c-453da44df2ca', '01a2d019-b325-7100-b30f-eb1b01e4a063', '002c59e9-9ffe-48c3-acfb-952649320af2', '\x6250d82a97b3807e915e0d4a56fdb30ce1b2e6f1ca8c9ead36f2529d16707e38', 1, false, 'xena@staff.example', 'xena@staff.example', '5b0e4c1a-7d52-4f0b-9a63-2c8e1f6d7a02', true, 'xena@staff.example', NULL, NULL, '2027-01-01 07:14:41.824374+00');
INSERT INTO identity.directory_domains VALUES ('staff.example', '01a2d019-b325-7100-b30f-eb1b01e4a063');
INSERT INTO identity.directory_words VALUES ('\x676c6f626578', '01a2d019-ce52-704a-82f3-cac2716553a2', false);
INSERT INTO identity.directory_words VALUES ('\x7374616666', '01a2d019-ce52-704a-82f3-cac2716553a2', false);
INSERT INTO identity.directory_words VALUES ('\x6578616d706c65', '01a2d019-ce52-704a-82f3-cac2716553a2', false);
INSERT INTO identity.directory_words VALUES ('\x656e747261', '01a2d019-b325-7100-b30f-eb1b01e4a063', false);
INSERT INTO identity.directory_words VALUES ('\x7374616666', '01a2d019-b325-7100-b30f-eb1b01e4a063', false);
INSERT INTO identity.directory_words VALUES ('\x6578616d706c65', '01a2d019-b325-7100-b30f-eb1b01e4a063', false);
INSERT INTO identity.event_cursors VALUES ('organisation', 4, 74827277991787792, 1798786696541398, 0);
INSERT INTO identity.event_log VALUES ('01a2d019-b15b-753e-8ae1-eaca06125131', 2, 2077404594372816640, 'identity.user.changed.v1', 'dc7d0ae7-fc62-4662-b1c0-e84c4b6c2314', '\x0a2464633764306165372d666336322d343636322d623163302d65383463346236633233313410013207666163746f7273', '00-19ff5b620f09bf35e686b04305d5f347-cae9800406a892c7-01', '2027-01-01 07:14:34.45944+00');
INSERT INTO identity.event_log VALUES ('01a2d019-b26e-77e3-84fb-6f8434c76182', 3, 237459325015906272, 'identity.user.changed.v1', 'dc7d0ae7-fc62-4662-b1c0-e84c4b6c2314', '\x0a2464633764306165372d666336322d343636322d623163302d65383463346236633233313410013207666163746f7273', '00-572061f715f4c8d24ac32555d45297d7-01aca86f5eda5559-01', '2027-01-01 07:14:34.734736+00');
INSERT INTO identity.event_log VALUES ('01a2d019-b356-719f-85e5-c56729670c6d', 4, 7858911714515288064, 'identity.directory.changed.v1', '01a2d019-b325-7100-b30f-eb1b01e4a063', '\x0a2430316132643031392d623332352d373130302d623330662d65623162303165346130363310011a0d73746166662e6578616d706c65222430316130636431642d386233662d373438362d623338652d3438303436333636363261303205456e747261', '00-b522af80a725a75b43353751e13aab20-bb87034faa5623bd-01', '2027-01-01 07:14:34.966972+00');
INSERT INTO identity.event_log VALUES ('01a2d019-b47a-740e-8d00-cbbe7fce0d1c', 5, 5214431879831496704, 'identity.user.changed.v1', 'dabec36b-a1fb-495c-b5f4-8aeb5629d4c8', '\x0a2464616265633336622d613166622d343935632d623566342d3861656235363239643463381001320c6469726563746f72795f6964', '00-ca67c00b0051731213830b5394bb1c9a-a5eaffd28de08111-01', '2027-01-01 07:14:35.258309+00');
INSERT INTO identity.event_log VALUES ('01a2d019-b8b4-702e-ba1e-3485de4591b6', 6, 1012736973718546560, 'identity.directory.changed.v1', '01a2d019-b325-7100-b30f-eb1b01e4a063', '\x0a2430316132643031392d623332352d373130302d623330662d65623162303165346130363310021a0d73746166662e6578616d706c65222430316130636431642d386233662d373438362d623338652d3438303436333636363261302a0c7265736f757263655f6b65793205456e747261', '00-b0806864b3de13048cec384feb3f21e4-8dc0b5e4ee9e213a-01', '2027-01-01 07:14:36.34021+00');
INSERT INTO identity.event_log VALUES ('01a2d019-bb3c-7513-85c6-53e02d39b751', 7, 6152952661451172864, 'identity.service_account.changed.v1', '01a2d019-bb2b-7252-825f-0a325242a979', '\x0a2430316132643031392d626232622d373235322d383235662d30613332353234326139373910011a2430316130636431642d386233662d373438362d623338652d343830343633363636326130', '00-0e5e3ce9defce0212d75738d236d2f3d-39a7b1a31c4908f9-01', '2027-01-01 07:14:36.988166+00');
INSERT INTO identity.event_log VALUES ('01a2d019-bfcf-741e-864a-51a05e67fe10', 8, 1722876215746883072, 'identity.directory.changed.v1', '01a2d019-b325-7100-b30f-eb1b01e4a063', '\x0a2430316132643031392d623332352d373130302d623330662d65623162303165346130363310031a0d73746166662e6578616d706c65222430316130636431642d386233662d373438362d623338652d3438303436333636363261302a0a7363696d5f746f6b656e3205456e747261', '00-31e6dd25a43940f02e181bfaf8f0c146-386d863b4ab968ec-01', '2027-01-01 07:14:38.159063+00');
INSERT INTO identity.event_log VALUES ('01a2d019-c008-71e4-9184-475fccfaacc1', 9, 5835306205461277696, 'identity.user.changed.v1', 'e2e0818a-fce8-4cf7-9fbb-4a93079e1192', '\x0a2465326530383138612d666365382d346366372d396662622d34613933303739653131393210011a2430316132643031392d623332352d373130302d623330662d6562316230316534613036332001321170726f766973696f6e65645f62795f6964', '00-92f128e29e6eb9b4ff959ee05288aab0-47e66e1ec2090918-01', '2027-01-01 07:14:38.216424+00');
INSERT INTO identity.event_log VALUES ('01a2d019-c042-7090-8e36-e0edcbd799e0', 10, 6138496588999506944, 'identity.user.changed.v1', 'd3280ec7-0f04-4a63-8b2f-5cb9105b3885', '\x0a2464333238306563372d306630342d346136332d386232662d35636239313035623338383510011a2430316132643031392d623332352d373130302d623330662d6562316230316534613036332001321170726f766973696f6e65645f62795f6964', '00-ee8725484fe6d9a2124f5de31a1e29e1-23a8f18e8a06ff83-01', '2027-01-01 07:14:38.27502+00');
INSERT INTO identity.event_log VALUES ('01a2d019-c09f-7614-9f66-2eaa01ea873f', 11, 1054932707572306944, 'identity.user.changed.v1', 'd3280ec7-0f04-4a63-8b2f-5cb9105b3885', '\x0a2464333238306563372d306630342d346136332d386232662d35636239313035623338383510031a2430316132643031392d623332352d373130302d623330662d6562316230316534613036332001', '00-cdce210b6911d8034ac7313497c25375-ae0b124b29650196-01', '2027-01-01 07:14:38.367047+00');
INSERT INTO identity.event_log VALUES ('01a2d019-cd34-77d8-aac4-f8211ed3d2de', 12, 5171481073867883520, 'identity.user.changed.v1', '002c59e9-9ffe-48c3-acfb-952649320af2', '\x0a2430303263353965392d396666652d343863332d616366622d39353236343933323061663210011a2430316132643031392d623332352d373130302d623330662d6562316230316534613036332001321170726f766973696f6e65645f62795f6964', '00-10ef1450d49d40f0cdfdf93d9ea4f757-a2f06378fe9d7bc5-01', '2027-01-01 07:14:41.5883+00');
INSERT INTO identity.event_log VALUES ('01a2d019-cda4-7513-9cf0-33421c363fc3', 13, 7370962288128507904, 'identity.user.changed.v1', '002c59e9-9ffe-48c3-acfb-952649320af2', '\x0a2430303263353965392d396666652d343863332d616366622d39353236343933323061663210031a2430316132643031392d623332352d373130302d623330662d6562316230316534613036332001', '00-432c398f878a5160b620bdb1d5c10990-40a40109384902e1-01', '2027-01-01 07:14:41.700829+00');
INSERT INTO identity.event_log VALUES ('01a2d019-ce9a-735a-9f7b-2278c93315a6', 14, 1414710117394449664, 'identity.service_account.changed.v1', '01a2d019-ce87-7740-8ff6-2b9c2caec2f2', '\x0a2430316132643031392d636538372d373734302d386666362d32623963326361656332663210011a2430316130636431642d386233662d373438362d623338652d3438303436333636363261302a117065726d697373696f6e732e636865636b3a0a6b756265726e65746573422273797374656d3a736572766963656163636f756e743a73686f703a62696c6c696e67', '00-037a3dda804be893bb4f467bceecd809-8e1fe9e0b58b4c3a-01', '2027-01-01 07:14:41.946502+00');
INSERT INTO identity.event_log VALUES ('01a2d019-d083-7374-b019-fc30a3245247', 15, 2071826773102468608, 'identity.service_account.changed.v1', '01a2d019-d07f-74d7-b680-299d12039253', '\x0a2430316132643031392d643037662d373464372d623638302d32393964313230333932353310011a2430316130636431642d386233662d373438362d623338652d3438303436333636363261302a0f64656c697665726965732e726561642a116f7065726174696f6e732e6d616e6167652a0e74656d706c617465732e72656164', '00-3ee1882f181644be4311bfdc08133f88-6e7d256a6dce5ccc-01', '2027-01-01 07:14:42.435589+00');
INSERT INTO identity.event_log_bounds VALUES (1, 15, 1, 2565667552014857216);
INSERT INTO identity.factors VALUES ('01a2d019-b116-7334-860e-53a18ff172f5', 'dc7d0ae7-fc62-4662-b1c0-e84c4b6c2314', 'app', '', '\x5efde41fe4449008ccd554f0b462915bb75f7f7f90ef9aa8c64fd2ad3f686030563a845e1539050a8995707c18326d94', 59959589, '2027-01-01 07:14:34.390508+00', NULL);
INSERT INTO identity.factors VALUES ('01a2d019-b116-7334-860e-53a2a821fe15', 'dc7d0ae7-fc62-4662-b1c0-e84c4b6c2314', 'recovery_code', '', '\x591af8e4583dfc52e5eb33a305ed8e8f6905d46caa9968309711973b2ad3509d', 0, '2027-01-01 07:14:34.390668+00', NULL);
INSERT INTO identity.factors VALUES ('01a2d019-b116-7334-860e-53a38ffc14f8', 'dc7d0ae7-fc62-4662-b1c0-e84c4b6c2314', 'recovery_code', '', '\xc095d477388db779bd7270370efda696dcd74f312acb54f6d31a7ebfde083886', 0, '2027-01-01 07:14:34.39068+00', NULL);
INSERT INTO identity.factors VALUES ('01a2d019-b116-7334-860e-53a432b1bdb3', 'dc7d0ae7-fc62-4662-b1c0-e84c4b6c2314', 'recovery_code', '', '\xcb6ce9b3880260acb516c2a31f7ad4990763606ee8079d9db644166aba375db7', 0, '2027-01-01 07:14:34.39069+00', NULL);
INSERT INTO identity.factors VALUES ('01a2d019-b116-7334-860e-53a527b44d92', 'dc7d0ae7-fc62-4662-b1c0-e84c4b6c2314', 'recovery_code', '', '\x6410fd11eb76da1094358229c75eefd7b9c1f1aea1673de56a675fbb05642c45', 0, '2027-01-01 07:14:34.3907+00', NULL);
INSERT INTO identity.factors VALUES ('01a2d019-b116-7334-860e-53a61a6161c7', 'dc7d0ae7-fc62-4662-b1c0-e84c4b6c2314', 'recovery_code', '', '\x0c8fbcd0e43ebff71b2412fd06a11206aa7cfca8cff3b1dfd6885a3d2e7eacc4', 0, '2027-01-01 07:14:34.39071+00', NULL);
INSERT INTO identity.factors VALUES ('01a2d019-b116-7334-860e-53a7dd34e719', 'dc7d0ae7-fc62-4662-b1c0-e84c4b6c2314', 'recovery_code', '', '\x8a9ba0fc2a32ddc897097f638a6d0ea53fce26259c837ed6963c82b16b12d353', 0, '2027-01-01 07:14:34.39072+00', NULL);
INSERT INTO identity.factors VALUES ('01a2d019-b116-7334-860e-53a86bf93f6e', 'dc7d0ae7-fc62-4662-b1c0-e84c4b6c2314', 'recovery_code', '', '\xce608048248c44dd0a54a3854067161ded3a6f8ab0f8f4a5681c11b50b6f5b08', 0, '2027-01-01 07:14:34.39073+00', NULL);
INSERT INTO identity.factors VALUES ('01a2d019-b116-7334-860e-53a9bdbc5292', 'dc7d0ae7-fc62-4662-b1c0-e84c4b6c2314', 'recovery_code', '', '\xa69b60af42190d3b7986001329c9a7eec3da7639cb3a764dc581d6e317ab7b2f', 0, '2027-01-01 07:14:34.390743+00', NULL);
INSERT INTO identity.factors VALUES ('01a2d019-b116-7334-860e-53aa7ab9369f', 'dc7d0ae7-fc62-4662-b1c0-e84c4b6c2314', 'recovery_code', '', '\x6931b6eab4bcea5cfdc476f702874cd0df3c2d85a407ade47412dcbfe5e8413a', 0, '2027-01-01 07:14:34.390762+00', NULL);
INSERT INTO identity.factors VALUES ('01a2d019-b116-7334-860e-53ab22779e88', 'dc7d0ae7-fc62-4662-b1c0-e84c4b6c2314', 'recovery_code', '', '\x9731f176cbd39a14e5a77035c19ed98077c6b8ef1ecc1a9068280a2dbfce5143', 0, '2027-01-01 07:14:34.390781+00', NULL);
INSERT INTO identity.factors VALUES ('01a2d019-b22e-76de-984b-d994538b6294', 'dc7d0ae7-fc62-4662-b1c0-e84c4b6c2314', 'passkey', '', '\x7b2263726564223a7b226174746573746174696f6e223a7b2264617461223a224e6f6e65222c226d65746164617461223a224e6f6e65227d2c226174746573746174696f6e5f666f726d6174223a226e6f6e65222c226261636b75705f656c696769626c65223a66616c73652c226261636b75705f7374617465223a66616c73652c22636f756e746572223a302c2263726564223a7b226b6579223a7b2245435f454332223a7b226375727665223a22534543503235365231222c2278223a2239446661764e61353555303566592d4451305331594f6958474c6f5a67744843347a4632474f4246364d59222c2279223a225366446e3267344344676473317243456e66534633477051717963634466696b73362d72437936326c5345227d7d2c22747970655f223a224553323536227d2c22637265645f6964223a224145327853657a626a6e6170767a44536750435f46573362794e537a424d566864687871517637502d6c63222c22657874656e73696f6e73223a7b226170706964223a224e6f74526571756573746564222c22637265645f70726f7073223a2249676e6f726564222c22637265645f70726f74656374223a2249676e6f726564222c22686d61635f6372656174655f736563726574223a224e6f74526571756573746564227d2c22726567697374726174696f6e5f706f6c696379223a227265717569726564222c227472616e73706f727473223a6e756c6c2c22757365725f7665726966696564223a747275657d7d', 0, '2027-01-01 07:14:34.670898+00', NULL);
INSERT INTO identity.formats VALUES (2, '-- Each column has a constant default or none, so no row is rewritten. The table is locked for a moment, and then for' || chr(10) || '-- the time in which the empty index is made.' || chr(10) || '' || chr(10) || '-- An earlier address whose reader wants the account back; empty if there is no dispute.' || chr(10) || 'ALTER TABLE users ADD COLUMN former_email varchar(254) NOT NULL DEFAULT '''';' || chr(10) || '-- The time at which that address gets the account. Missing if an administrator must decide.' || chr(10) || 'ALTER TABLE users ADD COLUMN dispute_ends_at timestamptz;' || chr(10) || '-- Every second, Usher looks for disputes that end.' || chr(10) || 'CREATE INDEX users_dispute_ends_at ON users (dispute_ends_at) WHERE dispute_ends_at IS NOT NULL;' || chr(10) || '' || chr(10) || '-- The time zone of the pages; empty if the person has not chosen one.' || chr(10) || 'ALTER TABLE users ADD COLUMN time_zone varchar(64) NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- The address that the account gets when this link expires unused; empty for other links.' || chr(10) || 'ALTER TABLE challenges ADD COLUMN replacement varchar(254) NOT NULL DEFAULT '''';' || chr(10) || '-- Every second, Usher looks for addresses to replace.' || chr(10) || 'CREATE INDEX challenges_replacements ON challenges (expires_at) WHERE replacement <> '''' AND used_at IS NULL;' || chr(10) || '' || chr(10) || '-- The claims that an application has asked for by name, for its ID tokens.' || chr(10) || 'ALTER TABLE client_sessions ADD COLUMN id_token_claims varchar(200) NOT NULL DEFAULT '''';' || chr(10) || '-- The time at which Usher found that the person had lost their access to the application.' || chr(10) || 'ALTER TABLE client_sessions ADD COLUMN access_lost_at timestamptz;' || chr(10) || '-- When an application changes, Usher looks at its sign-ins. Building the index locks the table for writing: about a' || chr(10) || '-- second for a million sign-ins.' || chr(10) || 'CREATE INDEX client_sessions_application ON client_sessions (application_id, id);' || chr(10) || '' || chr(10) || '-- The application for which a person has created their own account, and when. Null for invited people.' || chr(10) || 'ALTER TABLE users ADD COLUMN signed_up_with uuid;' || chr(10) || 'ALTER TABLE users ADD COLUMN signed_up_at timestamptz;' || chr(10) || '' || chr(10) || '-- The number to which a code was sent that the person has entered. It counts while it is equal to `phone`.' || chr(10) || 'ALTER TABLE users ADD COLUMN confirmed_phone varchar(16) NOT NULL DEFAULT '''';' || chr(10) || '-- The time since which the person has had a passkey or an authenticator app. Null while they have none.' || chr(10) || 'ALTER TABLE users ADD COLUMN first_factor_at timestamptz;' || chr(10) || '-- The wrong codes since the last right one, and the end of the pause that they have caused.' || chr(10) || 'ALTER TABLE users ADD COLUMN wrong_codes integer NOT NULL DEFAULT 0;' || chr(10) || 'ALTER TABLE users ADD COLUMN codes_paused_until timestamptz;' || chr(10) || '-- The first administrator who wants to remove all factors, and the time of the removal once a second one agrees.' || chr(10) || 'ALTER TABLE users ADD COLUMN reset_requester_id uuid;' || chr(10) || 'ALTER TABLE users ADD COLUMN reset_requested_at timestamptz;' || chr(10) || 'ALTER TABLE users ADD COLUMN reset_due_at timestamptz;' || chr(10) || '-- Every second, Usher looks for factors to remove.' || chr(10) || 'CREATE INDEX users_reset_due_at ON users (reset_due_at) WHERE reset_due_at IS NOT NULL;' || chr(10) || '' || chr(10) || '-- The ways in which the person has proved who they are, separated by spaces, and when they last did.' || chr(10) || 'ALTER TABLE sessions ADD COLUMN methods varchar(100) NOT NULL DEFAULT ''password'';' || chr(10) || 'ALTER TABLE sessions ADD COLUMN proved_at timestamptz;' || chr(10) || 'ALTER TABLE client_sessions ADD COLUMN methods varchar(100) NOT NULL DEFAULT ''password'';' || chr(10) || '' || chr(10) || '-- The progress of a challenge for a second factor, as JSON, and the session that it strengthens.' || chr(10) || 'ALTER TABLE challenges ADD COLUMN state text NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE challenges ADD COLUMN session_id uuid;' || chr(10) || '' || chr(10) || '-- Passkeys, authenticator apps and recovery codes.' || chr(10) || 'CREATE TABLE factors (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    user_id uuid NOT NULL REFERENCES users (id) ON DELETE CASCADE,' || chr(10) || '    kind varchar(16) NOT NULL,' || chr(10) || '    display_name varchar(200) NOT NULL,' || chr(10) || '    -- The public key of a passkey, the encrypted secret of an app, or the hash of a recovery code.' || chr(10) || '    data bytea NOT NULL,' || chr(10) || '    -- The time step of the last code of an app.' || chr(10) || '    last_step bigint NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    last_used_at timestamptz' || chr(10) || ');' || chr(10) || 'CREATE INDEX factors_user ON factors (user_id);' || chr(10) || '' || chr(10) || '-- The browsers in which a password is enough, because the person has proved a second factor there.' || chr(10) || 'CREATE TABLE remembered_browsers (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    user_id uuid NOT NULL REFERENCES users (id) ON DELETE CASCADE,' || chr(10) || '    is_strong boolean NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX remembered_browsers_user ON remembered_browsers (user_id);' || chr(10) || '-- Old rows are deleted every hour.' || chr(10) || 'CREATE INDEX remembered_browsers_created_at ON remembered_browsers (created_at);' || chr(10) || '' || chr(10) || '-- The providers of OpenID Connect at which people sign in, each perhaps with an LDAP server that finds them.' || chr(10) || 'CREATE TABLE directories (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    version integer NOT NULL,' || chr(10) || '    display_name varchar(200) NOT NULL,' || chr(10) || '    issuer varchar(500) NOT NULL UNIQUE,' || chr(10) || '    client_id varchar(500) NOT NULL,' || chr(10) || '    -- This and `ldap_password` are encrypted.' || chr(10) || '    client_secret bytea NOT NULL,' || chr(10) || '    trusts_mfa boolean NOT NULL,' || chr(10) || '    ldap_url varchar(500) NOT NULL,' || chr(10) || '    ldap_bind_name varchar(500) NOT NULL,' || chr(10) || '    ldap_password bytea NOT NULL,' || chr(10) || '    ldap_base varchar(500) NOT NULL,' || chr(10) || '    ldap_filter text NOT NULL,' || chr(10) || '    authorities text NOT NULL,' || chr(10) || '    -- Identifiers, separated by spaces.' || chr(10) || '    search_organisations text NOT NULL,' || chr(10) || '    -- Whether the last token had the claim that vouches for an address. Null before the first sign-in.' || chr(10) || '    has_address_claim boolean,' || chr(10) || '    last_failure varchar(500) NOT NULL,' || chr(10) || '    last_failure_at timestamptz,' || chr(10) || '    created_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || 'CREATE TABLE directory_domains (' || chr(10) || '    domain varchar(254) NOT NULL PRIMARY KEY,' || chr(10) || '    directory_id uuid NOT NULL REFERENCES directories (id) ON DELETE CASCADE' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- The person''s identity in a directory. The subject counts only while the directory is set.' || chr(10) || 'ALTER TABLE users ADD COLUMN directory_id uuid REFERENCES directories (id) ON DELETE SET NULL;' || chr(10) || 'ALTER TABLE users ADD COLUMN directory_subject varchar(255) NOT NULL DEFAULT '''';' || chr(10) || 'CREATE UNIQUE INDEX users_directory ON users (directory_id, directory_subject) WHERE directory_id IS NOT NULL;' || chr(10) || '-- False if `password_hash` is random, because a directory has replaced the password.' || chr(10) || 'ALTER TABLE users ADD COLUMN has_password boolean NOT NULL DEFAULT true;' || chr(10) || '' || chr(10) || '-- For a sign-in at a directory: its time there, and the latest end of the session and its tokens.' || chr(10) || 'ALTER TABLE sessions ADD COLUMN authenticated_at timestamptz;' || chr(10) || 'ALTER TABLE sessions ADD COLUMN ends_at timestamptz;' || chr(10) || 'ALTER TABLE client_sessions ADD COLUMN ends_at timestamptz;' || chr(10) || '', '0.4.0+701281a', 1);
INSERT INTO identity.formats VALUES (4, '-- The runs of `usher after-restore`.' || chr(10) || 'CREATE TABLE restores (' || chr(10) || '    id uuid PRIMARY KEY,' || chr(10) || '    created_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- What a copy needs if an event is late or lost. Each column has a constant default or none, so no row is rewritten.' || chr(10) || 'ALTER TABLE users ADD COLUMN deactivated_at timestamptz;' || chr(10) || 'ALTER TABLE users ADD COLUMN suspended_at timestamptz;' || chr(10) || 'ALTER TABLE users ADD COLUMN given_up_email text;' || chr(10) || 'ALTER TABLE former_users ADD COLUMN is_erased boolean NOT NULL DEFAULT false;' || chr(10) || 'ALTER TABLE former_users ADD COLUMN replaced_by uuid;' || chr(10) || '' || chr(10) || '-- A draft has no rows in `directory_domains`, so no release sends anybody to it.' || chr(10) || 'ALTER TABLE directories ADD COLUMN draft_domains text NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE directories ADD COLUMN has_passed_trial boolean NOT NULL DEFAULT false;' || chr(10) || 'ALTER TABLE scim_requests ADD COLUMN resource_name text NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- For thousands of directories. Earlier releases have at most 100, so these indexes are built at once.' || chr(10) || 'ALTER TABLE directories ADD COLUMN twins_searched_at timestamptz;' || chr(10) || 'CREATE INDEX directories_searchable ON directories (id) WHERE search_organisations <> '''';' || chr(10) || 'CREATE INDEX directory_domains_of_directory ON directory_domains (directory_id, domain);' || chr(10) || 'CREATE INDEX scim_tokens_of_directory ON scim_tokens (directory_id);' || chr(10) || '' || chr(10) || '-- The words of their names and domains, to search by.' || chr(10) || 'ALTER TABLE directories ADD COLUMN indexed_version integer NOT NULL DEFAULT 0;' || chr(10) || 'CREATE TABLE directory_words (' || chr(10) || '    word bytea NOT NULL,' || chr(10) || '    directory_id uuid NOT NULL REFERENCES directories (id) ON DELETE CASCADE,' || chr(10) || '    is_stale boolean NOT NULL,' || chr(10) || '    PRIMARY KEY (word, directory_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX directory_words_of_directory ON directory_words (directory_id);' || chr(10) || '' || chr(10) || '-- Finds a leaver who returns. Building it reads the table of users once.' || chr(10) || 'CREATE INDEX users_leavers ON users (leaver_external_id_hash) WHERE leaver_external_id_hash IS NOT NULL;' || chr(10) || '' || chr(10) || '-- The people of directories who may or may not own an account.' || chr(10) || 'CREATE TABLE directory_conflicts (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    directory_id uuid NOT NULL REFERENCES directories (id) ON DELETE CASCADE,' || chr(10) || '    account_id uuid NOT NULL REFERENCES users (id) ON DELETE CASCADE,' || chr(10) || '    claimant_hash bytea NOT NULL,' || chr(10) || '    kind integer NOT NULL,' || chr(10) || '    is_sso boolean NOT NULL,' || chr(10) || '    claimant_name text NOT NULL,' || chr(10) || '    claimant_email text NOT NULL,' || chr(10) || '    claimant_id text NOT NULL,' || chr(10) || '    is_claimant_active boolean NOT NULL,' || chr(10) || '    account_email text NOT NULL,' || chr(10) || '    own_account_id uuid REFERENCES users (id) ON DELETE CASCADE,' || chr(10) || '    is_same_person boolean,' || chr(10) || '    attempted_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE UNIQUE INDEX directory_conflicts_claimant ON directory_conflicts (directory_id, claimant_hash, account_id);' || chr(10) || 'CREATE INDEX directory_conflicts_of_directory ON directory_conflicts (directory_id, id);' || chr(10) || 'CREATE INDEX directory_conflicts_account ON directory_conflicts (account_id);' || chr(10) || 'CREATE INDEX directory_conflicts_own_account ON directory_conflicts (own_account_id);' || chr(10) || 'CREATE INDEX directory_conflicts_email ON directory_conflicts (claimant_email);' || chr(10) || '' || chr(10) || 'ALTER TABLE scim_users ADD COLUMN replaces_soft_deleted boolean NOT NULL DEFAULT false;' || chr(10) || '' || chr(10) || '-- The list of suspended users. Writes to the table wait while it is read once.' || chr(10) || 'CREATE INDEX users_suspended ON users (created_at, id) WHERE status = ''suspended'';' || chr(10) || '' || chr(10) || '-- The workload that signs in without the secret. The defaults are constant, so no row is rewritten.' || chr(10) || 'ALTER TABLE service_accounts ADD COLUMN workload_issuer text NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE service_accounts ADD COLUMN workload_subject text NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- The settings that a file of `usher apply` keeps with a key. No row is rewritten.' || chr(10) || 'ALTER TABLE resource_keys ADD COLUMN secret_version integer NOT NULL DEFAULT 0;' || chr(10) || 'ALTER TABLE resource_keys ADD COLUMN is_protected boolean NOT NULL DEFAULT false;' || chr(10) || '' || chr(10) || '-- For the deletion of a root. Writes to each table wait while it is read once: about a second for a million rows.' || chr(10) || 'CREATE INDEX service_accounts_organisation ON service_accounts (organisation_id);' || chr(10) || 'CREATE INDEX client_sessions_organisation ON client_sessions (organisation_id) WHERE organisation_id IS NOT NULL;' || chr(10) || 'CREATE INDEX challenges_organisation ON challenges (organisation_id) WHERE organisation_id IS NOT NULL;' || chr(10) || 'CREATE INDEX sign_ins_application ON sign_ins (application_id) WHERE application_id IS NOT NULL;' || chr(10) || 'CREATE INDEX users_signed_up_with ON users (signed_up_with) WHERE signed_up_with IS NOT NULL;' || chr(10) || '' || chr(10) || '-- The queue of erasures. By the default, every account that an earlier release removes is looked at.' || chr(10) || '-- Writes to each table wait while it is read once: about a second for a million rows.' || chr(10) || 'ALTER TABLE former_users ADD COLUMN erased_at timestamptz;' || chr(10) || 'ALTER TABLE former_users ADD COLUMN clear_at timestamptz DEFAULT ''1970-01-01T00:00:00+00:00'';' || chr(10) || 'CREATE INDEX former_users_due ON former_users (clear_at) WHERE clear_at IS NOT NULL;' || chr(10) || 'CREATE INDEX former_users_replaced_by ON former_users (replaced_by) WHERE replaced_by IS NOT NULL;' || chr(10) || 'CREATE INDEX challenges_address ON challenges (address) WHERE user_id IS NULL;' || chr(10) || 'CREATE INDEX device_logins_session ON device_logins (session_id);' || chr(10) || '' || chr(10) || '-- The addresses that accounts have given up. A row outlives its user until the erasure is complete.' || chr(10) || 'CREATE TABLE former_addresses (' || chr(10) || '    user_id uuid NOT NULL,' || chr(10) || '    held_until timestamptz NOT NULL,' || chr(10) || '    email text NOT NULL,' || chr(10) || '    PRIMARY KEY (user_id, held_until, email)' || chr(10) || ');' || chr(10) || 'CREATE INDEX former_addresses_email ON former_addresses (email, held_until);' || chr(10) || '' || chr(10) || '-- Keeps the client IDs of applications and the names of service accounts apart.' || chr(10) || 'CREATE TABLE client_ids (' || chr(10) || '    id uuid PRIMARY KEY,' || chr(10) || '    is_reserved boolean NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- Only new tables, so this file locks nothing that is in use.' || chr(10) || '' || chr(10) || '-- Recent events that Usher''s own consumers depend on. Each gets its number and nonce after its commit.' || chr(10) || 'CREATE TABLE event_log (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    number bigint UNIQUE,' || chr(10) || '    nonce bigint,' || chr(10) || '    routing_key text NOT NULL,' || chr(10) || '    subject uuid NOT NULL,' || chr(10) || '    payload bytea NOT NULL,' || chr(10) || '    traceparent text,' || chr(10) || '    created_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX event_log_unnumbered ON event_log (id) WHERE number IS NULL;' || chr(10) || '' || chr(10) || '-- One row: the last event that was numbered, and the last that was pruned.' || chr(10) || 'CREATE TABLE event_log_bounds (' || chr(10) || '    id integer NOT NULL PRIMARY KEY,' || chr(10) || '    last_number bigint NOT NULL,' || chr(10) || '    pruned_number bigint NOT NULL,' || chr(10) || '    pruned_nonce bigint NOT NULL' || chr(10) || ');' || chr(10) || 'INSERT INTO event_log_bounds VALUES (1, 0, 0, 0);' || chr(10) || '' || chr(10) || '-- Events that the broker has confirmed, until their consumer is done with them.' || chr(10) || 'CREATE TABLE sent_events (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    queue text NOT NULL,' || chr(10) || '    routing_key text NOT NULL,' || chr(10) || '    subject uuid NOT NULL,' || chr(10) || '    payload bytea NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    due_at timestamptz NOT NULL,' || chr(10) || '    overdue_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX sent_events_overdue ON sent_events (queue, overdue_at);' || chr(10) || '' || chr(10) || '-- How far this service has read the logs of the others.' || chr(10) || 'CREATE TABLE event_cursors (' || chr(10) || '    source text NOT NULL PRIMARY KEY,' || chr(10) || '    number bigint NOT NULL,' || chr(10) || '    nonce bigint NOT NULL,' || chr(10) || '    epoch bigint NOT NULL,' || chr(10) || '    gaps bigint NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- Events that a cursor has passed before their consumer had handled them.' || chr(10) || 'CREATE TABLE missed_events (' || chr(10) || '    consumer text NOT NULL,' || chr(10) || '    event_id uuid NOT NULL,' || chr(10) || '    source text NOT NULL,' || chr(10) || '    event bytea NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    is_urgent boolean NOT NULL,' || chr(10) || '    available_at timestamptz NOT NULL,' || chr(10) || '    attempts integer NOT NULL,' || chr(10) || '    PRIMARY KEY (consumer, event_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX missed_events_oldest ON missed_events (consumer, created_at);' || chr(10) || 'CREATE INDEX missed_events_due ON missed_events (consumer, is_urgent DESC, available_at);' || chr(10) || '' || chr(10) || '-- One row: the schedule of the comparison with another service''s originals.' || chr(10) || 'CREATE TABLE full_sync (' || chr(10) || '    id integer NOT NULL PRIMARY KEY,' || chr(10) || '    due_at timestamptz,' || chr(10) || '    gaps bigint NOT NULL,' || chr(10) || '    has_older_process boolean NOT NULL,' || chr(10) || '    run bigint NOT NULL,' || chr(10) || '    restore_run bigint NOT NULL,' || chr(10) || '    after_id uuid' || chr(10) || ');' || chr(10) || 'INSERT INTO full_sync VALUES (1, NULL, 0, false, 0, -1, NULL);' || chr(10) || '' || chr(10) || '-- At most one row: the broker that has last accepted a login.' || chr(10) || 'CREATE TABLE known_broker (' || chr(10) || '    id integer NOT NULL PRIMARY KEY,' || chr(10) || '    fingerprint bytea NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- Leases the events that `outbox::due` selects. A function keeps its plan, also behind PgBouncer.' || chr(10) || '--' || chr(10) || '-- With these settings, PostgreSQL reads outbox_due until it has enough events, and looks up each in outbox_ahead.' || chr(10) || '-- Otherwise it plans for a table that is mostly empty, and reads the whole backlog again for each event.' || chr(10) || 'CREATE FUNCTION claim_events(due_at timestamptz, lease_end timestamptz, max_events bigint) RETURNS SETOF outbox' || chr(10) || 'LANGUAGE plpgsql' || chr(10) || 'SET enable_seqscan = off SET enable_bitmapscan = off SET enable_sort = off SET plan_cache_mode = force_generic_plan' || chr(10) || 'AS $$ BEGIN' || chr(10) || '    -- An array is filled once. A subquery might run again, and lock further rows.' || chr(10) || '    RETURN QUERY UPDATE outbox SET available_at = lease_end WHERE id = ANY(ARRAY(' || chr(10) || '        SELECT id FROM outbox WHERE dead IS NULL AND available_at <= due_at AND (' || chr(10) || '            -- Only outbox_ahead has this order. With EXISTS, an empty table makes any index look as good.' || chr(10) || '            SELECT ahead.position FROM outbox AS ahead' || chr(10) || '            WHERE ahead.subject = outbox.subject AND ahead.dead IS NULL AND ahead.attempts = 0' || chr(10) || '                AND ahead.position < outbox.position' || chr(10) || '            ORDER BY ahead.position DESC LIMIT 1' || chr(10) || '        ) IS NULL ORDER BY available_at, id LIMIT max_events FOR UPDATE SKIP LOCKED' || chr(10) || '    )) RETURNING *;' || chr(10) || 'END $$;' || chr(10) || '' || chr(10) || '-- When a process of 0.3.0 or earlier last used the outbox, in Unix seconds. It polls every second, and PgBouncer passes' || chr(10) || '-- on its name meanwhile. Unlike a row, a sequence makes nobody wait. Each service reads those of all services.' || chr(10) || 'CREATE SEQUENCE older_process_seen_at;' || chr(10) || 'GRANT SELECT ON SEQUENCE older_process_seen_at TO PUBLIC;' || chr(10) || 'CREATE FUNCTION note_older_process() RETURNS trigger' || chr(10) || 'LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp' || chr(10) || 'AS $$ BEGIN' || chr(10) || '    PERFORM setval(' || chr(10) || '        format(''%I.older_process_seen_at'', TG_TABLE_SCHEMA)::regclass, extract(epoch FROM clock_timestamp())::bigint' || chr(10) || '    );' || chr(10) || '    RETURN NULL;' || chr(10) || 'END $$;' || chr(10) || '-- This blocks writes to the outbox until the commit, so it comes last.' || chr(10) || 'CREATE TRIGGER note_older_process BEFORE INSERT OR UPDATE ON outbox FOR EACH STATEMENT' || chr(10) || 'WHEN (current_setting(''application_name'') ~ ''^usher-(identity|organisation|notification)( 0[.]3[.].*)?$'')' || chr(10) || 'EXECUTE FUNCTION note_older_process();' || chr(10) || '', '0.4.0+701281a', 1);
INSERT INTO identity.formats VALUES (3, '-- Each column has a constant default or none, so adding it rewrites no row.' || chr(10) || '' || chr(10) || '-- The time of the first password, once the person has changed it. Until then, `password_changed_at` is that time.' || chr(10) || 'ALTER TABLE users ADD COLUMN first_password_at timestamptz;' || chr(10) || '' || chr(10) || '-- For the list of users. Changes of users wait while the index is built.' || chr(10) || 'CREATE INDEX users_created_at ON users (created_at, id);' || chr(10) || '' || chr(10) || 'ALTER TABLE users ADD COLUMN last_sign_in_at timestamptz;' || chr(10) || '-- Open sessions are all that is known of earlier sign-ins.' || chr(10) || 'UPDATE users SET last_sign_in_at = (SELECT max(created_at) FROM sessions WHERE sessions.user_id = users.id)' || chr(10) || '    WHERE id IN (SELECT user_id FROM sessions);' || chr(10) || '' || chr(10) || '-- The number of times that the account''s lockouts were lifted.' || chr(10) || 'ALTER TABLE users ADD COLUMN unlocks integer NOT NULL DEFAULT 0;' || chr(10) || '' || chr(10) || '-- For the count of MFA lockouts. Changes of users wait while the index is built.' || chr(10) || 'CREATE INDEX users_codes_paused_until ON users (codes_paused_until) WHERE codes_paused_until IS NOT NULL;' || chr(10) || '' || chr(10) || 'CREATE TABLE sign_ins (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    user_id uuid NOT NULL REFERENCES users (id) ON DELETE CASCADE,' || chr(10) || '    attempted_at timestamptz NOT NULL,' || chr(10) || '    attempts integer NOT NULL,' || chr(10) || '    outcome integer NOT NULL,' || chr(10) || '    methods text NOT NULL,' || chr(10) || '    application_id uuid,' || chr(10) || '    application_name text NOT NULL,' || chr(10) || '    device_name text NOT NULL,' || chr(10) || '    device_number integer,' || chr(10) || '    network text NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX sign_ins_of_user ON sign_ins (user_id, attempted_at, id);' || chr(10) || '' || chr(10) || '-- The name as SSO last set it. Names from earlier versions have none, and so count as edited.' || chr(10) || 'ALTER TABLE users ADD COLUMN directory_name text NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || 'ALTER TABLE directories ADD COLUMN has_amr_claim boolean;' || chr(10) || 'ALTER TABLE directories ADD COLUMN trial_failure text NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- True for the words of earlier releases, which a timer replaces.' || chr(10) || '-- Altered tables stay locked while the index is built: about a second for a million users.' || chr(10) || 'ALTER TABLE user_words ADD COLUMN is_stale boolean NOT NULL DEFAULT true;' || chr(10) || 'CREATE INDEX user_words_stale ON user_words (user_id) WHERE is_stale;' || chr(10) || '' || chr(10) || '-- The keys by which `usher apply` finds what it has created or adopted.' || chr(10) || 'CREATE TABLE resource_keys (' || chr(10) || '    kind text NOT NULL,' || chr(10) || '    key text NOT NULL,' || chr(10) || '    resource_id uuid NOT NULL,' || chr(10) || '    PRIMARY KEY (kind, key)' || chr(10) || ');' || chr(10) || 'CREATE UNIQUE INDEX resource_keys_resource ON resource_keys (resource_id);' || chr(10) || '' || chr(10) || '-- True for an imported account whose person has not confirmed their address.' || chr(10) || 'ALTER TABLE users ADD COLUMN is_email_unverified boolean NOT NULL DEFAULT false;' || chr(10) || '-- For the count of imported password hashes.' || chr(10) || 'CREATE INDEX users_imported_hashes ON users (id) WHERE substr(password_hash, 1, 9) = ''imported:'';' || chr(10) || '' || chr(10) || '-- The people whom an import has handled. A row outlives its user, so that a second run does not bring them back.' || chr(10) || 'CREATE TABLE imported_people (' || chr(10) || '    subject_hash bytea NOT NULL PRIMARY KEY,' || chr(10) || '    source text NOT NULL,' || chr(10) || '    user_id uuid NOT NULL,' || chr(10) || '    email_hash bytea NOT NULL,' || chr(10) || '    account_hash bytea NOT NULL,' || chr(10) || '    written_at timestamptz' || chr(10) || ');' || chr(10) || 'CREATE UNIQUE INDEX imported_people_user ON imported_people (user_id, source);' || chr(10) || '' || chr(10) || '-- The encrypted key of those hashes, and a row that proves the secret key.' || chr(10) || 'CREATE TABLE import_keys (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    key bytea NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- The `sub` by which the application knows the person. Empty if it is their identifier.' || chr(10) || 'ALTER TABLE client_sessions ADD COLUMN former_subject text NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- The directory that has provisioned or adopted the account with SCIM.' || chr(10) || 'ALTER TABLE users ADD COLUMN provisioned_by uuid REFERENCES directories (id) ON DELETE SET NULL;' || chr(10) || 'CREATE INDEX users_provisioned_by ON users (provisioned_by) WHERE provisioned_by IS NOT NULL;' || chr(10) || '-- Bits: 1 for an administrator, 2 for the directory. They count only while the status is `suspended`.' || chr(10) || 'ALTER TABLE users ADD COLUMN suspension_causes integer NOT NULL DEFAULT 0;' || chr(10) || '-- The hash of the `externalId` that the SCIM user had when `provisioned_by` last deactivated them.' || chr(10) || 'ALTER TABLE users ADD COLUMN leaver_external_id_hash bytea;' || chr(10) || '' || chr(10) || '-- At most two of a directory are valid. A few revoked ones stay, so that their use is noticed.' || chr(10) || 'CREATE TABLE scim_tokens (' || chr(10) || '    secret_hash bytea NOT NULL PRIMARY KEY,' || chr(10) || '    directory_id uuid NOT NULL REFERENCES directories (id) ON DELETE CASCADE,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    expires_at timestamptz,' || chr(10) || '    last_used_at timestamptz' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- The users as their directories have sent them. Filters compare hashes, so that any text fits into an index.' || chr(10) || 'CREATE TABLE scim_users (' || chr(10) || '    user_id uuid NOT NULL REFERENCES users (id) ON DELETE CASCADE,' || chr(10) || '    directory_id uuid NOT NULL REFERENCES directories (id) ON DELETE CASCADE,' || chr(10) || '    sort_key uuid NOT NULL,' || chr(10) || '    user_name_hash bytea NOT NULL,' || chr(10) || '    external_id_hash bytea,' || chr(10) || '    email_hash bytea,' || chr(10) || '    is_active boolean NOT NULL,' || chr(10) || '    record text NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    updated_at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (user_id, directory_id)' || chr(10) || ');' || chr(10) || 'CREATE UNIQUE INDEX scim_users_user_name ON scim_users (user_name_hash, directory_id);' || chr(10) || 'CREATE INDEX scim_users_external_id ON scim_users (external_id_hash, directory_id, sort_key);' || chr(10) || 'CREATE INDEX scim_users_email ON scim_users (email_hash, directory_id, sort_key);' || chr(10) || 'CREATE INDEX scim_users_of_directory ON scim_users (directory_id, sort_key);' || chr(10) || '' || chr(10) || '-- The last successful and the last failed SCIM requests of each directory.' || chr(10) || 'CREATE TABLE scim_requests (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    directory_id uuid NOT NULL REFERENCES directories (id) ON DELETE CASCADE,' || chr(10) || '    is_failure boolean NOT NULL,' || chr(10) || '    requested_at timestamptz NOT NULL,' || chr(10) || '    method text NOT NULL,' || chr(10) || '    endpoint text NOT NULL,' || chr(10) || '    resource_id uuid,' || chr(10) || '    status integer NOT NULL,' || chr(10) || '    detail text NOT NULL,' || chr(10) || '    conflict_id uuid' || chr(10) || ');' || chr(10) || 'CREATE INDEX scim_requests_of_directory ON scim_requests (directory_id, is_failure, id);' || chr(10) || '', '0.4.0+701281a', 3);
INSERT INTO identity.full_sync VALUES (1, '2027-01-08 07:14:45.989262+00', 0, false, 5, -1, NULL);
INSERT INTO identity.id_token_keys VALUES ('01a2d019-a98e-7662-9954-627e26d2989d', 'RS256', '\x66e59bdc93cc7152fa1bc0485fb8e12c7f6be6aedcc2603ef388ded6a83851f39331307c94710c6fec347a1689bd3fd39e51d73ae37300d6873a0dede94175753612822f651310719b1bdfd56e9b29c0ec8ba7af3d12ff4ba89698aff987264a627b7156e1b9f1eb16f2423934db8b80681cb8ad221ae7e28d169693a6dcb5eb8d684d776206bd71e99d72e63cfd385b7351cc748850986c0a8dd64ca61da2ba478e906d8bf65e12d24c3ce22df9049567044271e0e5021046d1990d353b5d621d61ce13ca8ee0e80620f57a5bfff051144a8cc37ba9c4206622cd38d3b58f75b1fdf8303d748a1cecfc63d7b2e24758e0ea798e1d88b634b587fb15686ed7e9e35eae09f04712be123b3ae93df0fc25011156160461a6b8bbae82b71dff403100b5f9119801b93cbca116f00a9172c777777d5cdd5e889afc7d7822b9e43fcef19b4e2d5571c938a9993efc7dc29d5898c9e9fcc3cdc1d8a00904fea1bfb75577f7dd3870798e2ee76352c6ff27b32153b82ce9a4f21ca71512f1e4f2a9a9db45189c10a911b1237fe18dbb4fe4c3e4e112eaadd59597982881c644738c70bb58a09a4b4c85444ac17dea89becc0323e3cc791d002b784b075d6363d9f80bbf3228808bd5767fa917af09d46eae5be439c78277187752539c442ac02698550db132713e8535a4c1a75bc7f5c921b132a5d5864193cedbe86c3596a4626cd89a10f9ed2ac77d3d7869748fb50624d7bf37098fa98fbe304764fba549e47bc6d1fefdafed9222c0c8e2b2740ebb3973bd76966e431471043ad1d8b827b93db1aeaa878e3ee917b64e40d2788e40f7551f90bf00bcef30ec3d7f8e883f50a0607f017160c746e4172c8f1c6fd0c8a5c8b1dfef805ae97b1bc33e5a3890ba810c6102119f6bb8a332a805a10b6bfdeb7d84a4b488510e3ad0d6279bd5c0744b645a28c3aebe68076f6067c6c373c4c52770cb029b5ee3d3bf7b1e9cfa9791d6246805b0ec33e7575b42250acbb52d6087c0867e55ae80ac616c6222495ac1e6d402c10dc28a3e8f4547d62d1db44d881fb59ceca77177c25a0b405811a7f4469bc9bbe9de28db27d0a44b2e84f982af86a882b463d352b42a43be40e52a1c907211fd2ddbb41026fc423b4126d2437f370481a6749eb270e2ca7bd641e0d52c2c0d75d49209fb7678d8c795d51599e70314999ef899591210e164e4dd25bac63ddd3979fc496fe426859c639c6750b57a1ac40da47c1194d4ca8c50d2e31882e944a010b96eacc581a9e6b772249233db0a20573425105708564fba48be72ea353f151748ee16f8f5fabeae68d822c787a354c5cb2cfa73e6540b7dc32d01ca75d00a53a0483087e3b55c2e54de45f8bc3e422d4a17a160b44af17cb2220834fea5da626df4b6539001f5a90f2c9a8cd45cbf3e856f44b3145e69669fe6da52a3f3b8e04edb4b6e14fa202e4213d757f801314b3937ae1f35e8894aab77335550b8be6205e0a974519e429787ca8c7b1473f6adc0dca9dc0db1db5a0f4e16e3f5cb80d98987bb9066da17773e524aedd80d7cae4945ba2e3b8ca8e69c8ce197b00281815355353e87c3563141757c9ca412af5beec0f09c7878e6cd3b1c2774275b88afbf72d494ac3b9ded034206293f3976e79981edf09bc74a73444e45a3cdf89f95d8fb0546ed08372e4e9fc9ecc6cd5b7f18805eb58baf8bc4c53059a55ff70e6936be2963c5238d7d17709bbfeec602c23f53f8a7ecb858b27ea9', '2027-01-01 07:14:32.463055+00');
INSERT INTO identity.import_keys VALUES ('00000000-0000-0000-0000-000000000001', '\x44ae41f9cc351b55aa05e9558e217062b67041055640a6fb8cfc7f525b027b801e9ad66c4731f0ab618c41b4e21dc607e1791edb72e68de689fbf60f');
INSERT INTO identity.import_keys VALUES ('00000000-0000-0000-0000-000000000002', '\x3273bb85908a56a633cdaadc5dfdd3f3c602b36eadde52fd0073b26de54566171ff536ca72d5f7b37ca33cb83ae0475a4d0acc362c6b8dd4730c9b1b');
INSERT INTO identity.imported_people VALUES ('\xa4aedc7620cc5b87bdcd944d5dfb2614618e3344174a70db5b30730d440800e2', 'old', 'b89ca968-2925-4205-9d7d-6bd84ed77ded', '\x39e77cd0fbdfa6aa4a980f0ff9369e55a761afcae9e487339165a9718b08cfa4', '\xc91d15173e14965ef91cb054b08c1b1953d904f722f070c5717c4eb08a86d6fb', '2027-01-01 07:14:37.571457+00');
INSERT INTO identity.imported_people VALUES ('\x93c617a0d97780e58b55f39414c22bd2ead3b72d4d3586d0fadfb3af44b3dab5', 'old', 'e526286f-6daa-4357-a92b-01b658c2a884', '\x0edb84d1c8e535dff367004f7dff2b6250ae38d4a0c425f1b35d4e90626e38a2', '\x2a3f00324b8acc4c87bb9c81ecb47adbc13dfbea9f8f7eb0d24f5c094f311fb1', '2027-01-01 07:14:37.571457+00');
INSERT INTO identity.inbox VALUES ('identity.access', '01a2caf3-3692-7669-b06e-68973fc1a7e3', '2026-12-31 07:14:26.594972+00');
INSERT INTO identity.inbox VALUES ('identity.access', '01a2d019-a9d0-70e6-9e87-604bb97ccfb3', '2027-01-01 07:14:32.58169+00');
INSERT INTO identity.inbox VALUES ('identity.access', '01a2d019-c3d9-7618-84dd-0caaf1cd7ace', '2027-01-01 07:14:39.22308+00');
INSERT INTO identity.inbox VALUES ('identity.access', '01a2d019-cf6d-76d1-a964-5c2fbb77edc0', '2027-01-01 07:14:42.219321+00');
INSERT INTO identity.migrations VALUES ('-- Events on their way to the bus.' || chr(10) || 'CREATE TABLE outbox (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    routing_key text NOT NULL,' || chr(10) || '    subject uuid NOT NULL,' || chr(10) || '    payload bytea NOT NULL,' || chr(10) || '    traceparent text,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    available_at timestamptz NOT NULL,' || chr(10) || '    attempts integer NOT NULL,' || chr(10) || '    dead text,' || chr(10) || '    must_arrive boolean NOT NULL,' || chr(10) || '    queue text,' || chr(10) || '    source text,' || chr(10) || '    last_error text NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX outbox_due ON outbox (available_at, id) WHERE dead IS NULL;' || chr(10) || '-- Since when the oldest waits.' || chr(10) || 'CREATE INDEX outbox_oldest ON outbox (created_at) WHERE dead IS NULL;' || chr(10) || '' || chr(10) || '-- Events that a consumer has handled.' || chr(10) || 'CREATE TABLE inbox (' || chr(10) || '    consumer text NOT NULL,' || chr(10) || '    event_id uuid NOT NULL,' || chr(10) || '    handled_at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (consumer, event_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX inbox_handled_at ON inbox (handled_at);' || chr(10) || '' || chr(10) || '-- How often a consumer has tried an event.' || chr(10) || 'CREATE TABLE attempts (' || chr(10) || '    consumer text NOT NULL,' || chr(10) || '    event_id uuid NOT NULL,' || chr(10) || '    attempts integer NOT NULL,' || chr(10) || '    is_given_up boolean NOT NULL,' || chr(10) || '    last_error text NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    updated_at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (consumer, event_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX attempts_updated_at ON attempts (updated_at);' || chr(10) || '' || chr(10) || '-- Requests and their answers, for whoever repeats one.' || chr(10) || 'CREATE TABLE requests (' || chr(10) || '    caller uuid NOT NULL,' || chr(10) || '    request_id uuid NOT NULL,' || chr(10) || '    method text NOT NULL,' || chr(10) || '    fingerprint bytea NOT NULL,' || chr(10) || '    answer bytea,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (caller, request_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX requests_created_at ON requests (created_at);' || chr(10) || '' || chr(10) || '-- The order of writing, which SQLite has in its rowid.' || chr(10) || 'ALTER TABLE outbox ADD COLUMN position bigint GENERATED BY DEFAULT AS IDENTITY;' || chr(10) || 'CREATE INDEX outbox_ahead ON outbox (subject, position) WHERE dead IS NULL AND attempts = 0;' || chr(10) || '' || chr(10) || '-- Finished rows are removed at once, so the table is small and its rows are short-lived: it is swept by' || chr(10) || '-- the number of dead rows instead of their share, and without pauses.' || chr(10) || 'ALTER TABLE outbox SET (' || chr(10) || '    fillfactor = 50,' || chr(10) || '    autovacuum_vacuum_scale_factor = 0,' || chr(10) || '    autovacuum_vacuum_threshold = 1000,' || chr(10) || '    autovacuum_vacuum_cost_delay = 0' || chr(10) || ');' || chr(10) || '' || chr(10) || 'CREATE TABLE users (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    email varchar(254) NOT NULL UNIQUE,' || chr(10) || '    -- A second confirmed address; empty if there is none.' || chr(10) || '    recovery_email varchar(254) NOT NULL DEFAULT '''',' || chr(10) || '    display_name varchar(200) NOT NULL,' || chr(10) || '    status varchar(16) NOT NULL,' || chr(10) || '    password_hash text,' || chr(10) || '    password_changed_at timestamptz,' || chr(10) || '    must_change_password boolean NOT NULL DEFAULT false,' || chr(10) || '    -- BCP 47; empty if it is not known.' || chr(10) || '    locale varchar(35) NOT NULL DEFAULT '''',' || chr(10) || '    -- E.164; empty if there is none.' || chr(10) || '    phone varchar(16) NOT NULL DEFAULT '''',' || chr(10) || '    is_platform_owner boolean NOT NULL DEFAULT false,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    updated_at timestamptz NOT NULL,' || chr(10) || '    -- The newest invitation of a user who has not enrolled.' || chr(10) || '    invited_at timestamptz NOT NULL,' || chr(10) || '    -- The time at which Usher asked for the mail that the registration has expired.' || chr(10) || '    expiry_mailed_at timestamptz,' || chr(10) || '    -- An active user has a password.' || chr(10) || '    CHECK (status <> ''active'' OR password_hash IS NOT NULL)' || chr(10) || ');' || chr(10) || '-- Several instances may start for the first time together: there is one platform owner.' || chr(10) || 'CREATE UNIQUE INDEX users_one_platform_owner ON users (is_platform_owner) WHERE is_platform_owner;' || chr(10) || 'CREATE UNIQUE INDEX users_recovery_email ON users (recovery_email) WHERE recovery_email <> '''';' || chr(10) || '-- Every hour, Usher looks for accounts that were never used.' || chr(10) || 'CREATE INDEX users_invited ON users (id) WHERE status = ''invited'';' || chr(10) || '' || chr(10) || '-- The accounts that were removed. They have no address, so that nothing matches them.' || chr(10) || 'CREATE TABLE former_users (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    removed_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- The words of their names, to search by.' || chr(10) || 'CREATE TABLE user_words (' || chr(10) || '    word bytea NOT NULL,' || chr(10) || '    user_id uuid NOT NULL REFERENCES users (id) ON DELETE CASCADE,' || chr(10) || '    PRIMARY KEY (word, user_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX user_words_user ON user_words (user_id);' || chr(10) || '' || chr(10) || 'CREATE TABLE sessions (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    -- A user, who may have been removed since, or a service account.' || chr(10) || '    user_id uuid NOT NULL,' || chr(10) || '    generation integer NOT NULL,' || chr(10) || '    device_name varchar(200) NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    last_used_at timestamptz NOT NULL,' || chr(10) || '    expires_at timestamptz NOT NULL,' || chr(10) || '    revoked_at timestamptz' || chr(10) || ');' || chr(10) || 'CREATE INDEX sessions_user ON sessions (user_id);' || chr(10) || '-- Expired rows are deleted every hour.' || chr(10) || 'CREATE INDEX sessions_expires_at ON sessions (expires_at);' || chr(10) || '-- Every second, the cache learns which sessions were ended.' || chr(10) || 'CREATE INDEX sessions_revoked_at ON sessions (revoked_at) WHERE revoked_at IS NOT NULL;' || chr(10) || '' || chr(10) || '-- A sign-in that a program has begun, and that a person approves in a browser.' || chr(10) || 'CREATE TABLE device_logins (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    -- The keyed hash of the code that the person enters.' || chr(10) || '    code_hash bytea NOT NULL UNIQUE,' || chr(10) || '    device_name varchar(200) NOT NULL,' || chr(10) || '    ip_address varchar(39) NOT NULL,' || chr(10) || '    -- The session in which the person has decided. It may have been removed since.' || chr(10) || '    session_id uuid,' || chr(10) || '    is_approved boolean NOT NULL DEFAULT false,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    polled_at timestamptz,' || chr(10) || '    used_at timestamptz,' || chr(10) || '    expires_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || '-- Expired rows are deleted every hour.' || chr(10) || 'CREATE INDEX device_logins_expires_at ON device_logins (expires_at);' || chr(10) || '' || chr(10) || '-- A link or a code that was sent to one address for one purpose.' || chr(10) || 'CREATE TABLE challenges (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    -- Missing if there is no account. If somebody has forgotten the password of an unknown address, no mail is sent.' || chr(10) || '    user_id uuid REFERENCES users (id) ON DELETE CASCADE,' || chr(10) || '    purpose varchar(16) NOT NULL,' || chr(10) || '    -- The mail address or the phone number.' || chr(10) || '    address varchar(254) NOT NULL,' || chr(10) || '    display_name varchar(200) NOT NULL DEFAULT '''',' || chr(10) || '    locale varchar(35) NOT NULL,' || chr(10) || '    -- A page of the gateway, or a URL of the application.' || chr(10) || '    return_to varchar(8000) NOT NULL DEFAULT '''',' || chr(10) || '    -- The service account that wants to verify the address, and the application for which it does that.' || chr(10) || '    requester_id uuid,' || chr(10) || '    application_id uuid,' || chr(10) || '    application_name varchar(200) NOT NULL DEFAULT '''',' || chr(10) || '    organisation_name varchar(200) NOT NULL DEFAULT '''',' || chr(10) || '    organisation_id uuid,' || chr(10) || '    wrong_codes integer NOT NULL DEFAULT 0,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    expires_at timestamptz NOT NULL,' || chr(10) || '    used_at timestamptz' || chr(10) || ');' || chr(10) || 'CREATE INDEX challenges_user ON challenges (user_id);' || chr(10) || 'CREATE INDEX challenges_requester ON challenges (requester_id, address) WHERE requester_id IS NOT NULL;' || chr(10) || '-- Expired rows are deleted every hour.' || chr(10) || 'CREATE INDEX challenges_expires_at ON challenges (expires_at);' || chr(10) || '' || chr(10) || 'CREATE TABLE service_accounts (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    name varchar(64) NOT NULL UNIQUE,' || chr(10) || '    secret_hash bytea NOT NULL,' || chr(10) || '    -- Valid beside the new secret until the time of its end.' || chr(10) || '    earlier_secret_hash bytea,' || chr(10) || '    earlier_secret_expires_at timestamptz,' || chr(10) || '    scopes text NOT NULL,' || chr(10) || '    organisation_id uuid,' || chr(10) || '    is_disabled boolean NOT NULL DEFAULT false,' || chr(10) || '    -- The session that its tokens belong to. Ending it makes them invalid. Missing for Usher''s own services.' || chr(10) || '    session_id uuid REFERENCES sessions (id),' || chr(10) || '    created_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- One sign-in of a person to an application, from the code to the last refresh token.' || chr(10) || 'CREATE TABLE client_sessions (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    -- The session and the user may have been removed since.' || chr(10) || '    session_id uuid NOT NULL,' || chr(10) || '    -- The session as the application knows it. It stays the same if the person signs in again.' || chr(10) || '    sid uuid NOT NULL,' || chr(10) || '    user_id uuid NOT NULL,' || chr(10) || '    application_id uuid NOT NULL,' || chr(10) || '    application_name varchar(200) NOT NULL,' || chr(10) || '    organisation_id uuid,' || chr(10) || '    scope varchar(200) NOT NULL,' || chr(10) || '    claims varchar(200) NOT NULL,' || chr(10) || '    nonce varchar(500) NOT NULL,' || chr(10) || '    redirect_url varchar(2000) NOT NULL,' || chr(10) || '    code_challenge varchar(43) NOT NULL,' || chr(10) || '    signed_in_at timestamptz NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    -- 0 until the code is used.' || chr(10) || '    generation integer NOT NULL,' || chr(10) || '    refreshed_at timestamptz,' || chr(10) || '    expires_at timestamptz NOT NULL,' || chr(10) || '    revoked_at timestamptz,' || chr(10) || '    logout_confirmed_at timestamptz' || chr(10) || ');' || chr(10) || 'CREATE INDEX client_sessions_user ON client_sessions (user_id);' || chr(10) || '-- When a session ends, the applications learn it.' || chr(10) || 'CREATE INDEX client_sessions_session ON client_sessions (session_id);' || chr(10) || 'CREATE INDEX client_sessions_sid ON client_sessions (sid);' || chr(10) || '-- Expired and revoked rows are deleted every hour, if their session has been deleted.' || chr(10) || 'CREATE INDEX client_sessions_expires_at ON client_sessions (expires_at);' || chr(10) || 'CREATE INDEX client_sessions_revoked ON client_sessions (id) WHERE revoked_at IS NOT NULL;' || chr(10) || '' || chr(10) || '-- The private keys that sign ID tokens, encrypted.' || chr(10) || 'CREATE TABLE id_token_keys (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    algorithm varchar(8) NOT NULL,' || chr(10) || '    private_key bytea NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || '');
INSERT INTO identity.resource_keys VALUES ('directory', 'staff', '01a2d019-b325-7100-b30f-eb1b01e4a063', 0, false);
INSERT INTO identity.resource_keys VALUES ('service_account', 'billing', '01a2d019-bb2b-7252-825f-0a325242a979', 0, false);
INSERT INTO identity.restores VALUES ('01a2d019-95a8-725d-b599-0ca00ccdb17a', '2027-01-01 07:14:27.368876+00');
INSERT INTO identity.scim_requests VALUES ('01a2d019-c00a-7351-a330-14e741005202', '01a2d019-b325-7100-b30f-eb1b01e4a063', false, '2027-01-01 07:14:38.218225+00', 'POST', 'Users', 'e2e0818a-fce8-4cf7-9fbb-4a93079e1192', 201, '', NULL, '');
INSERT INTO identity.scim_requests VALUES ('01a2d019-c044-762c-9817-be852602ea33', '01a2d019-b325-7100-b30f-eb1b01e4a063', false, '2027-01-01 07:14:38.27679+00', 'POST', 'Users', 'd3280ec7-0f04-4a63-8b2f-5cb9105b3885', 201, '', NULL, '');
INSERT INTO identity.scim_requests VALUES ('01a2d019-c0a9-7153-9f7f-d4bbd9bd3aa9', '01a2d019-b325-7100-b30f-eb1b01e4a063', false, '2027-01-01 07:14:38.377581+00', 'PATCH', 'Users', 'd3280ec7-0f04-4a63-8b2f-5cb9105b3885', 200, 'The account was deactivated.', NULL, '');
INSERT INTO identity.scim_requests VALUES ('01a2d019-c235-77fc-87a0-f24bf095610e', '01a2d019-b325-7100-b30f-eb1b01e4a063', false, '2027-01-01 07:14:38.773016+00', 'POST', 'Groups', '01a2d019-c14f-7123-869b-ae659b92389e', 201, '', NULL, '');
INSERT INTO identity.scim_requests VALUES ('01a2d019-cd39-7487-9fcf-fe9c142290d4', '01a2d019-b325-7100-b30f-eb1b01e4a063', false, '2027-01-01 07:14:41.593398+00', 'POST', 'Users', '002c59e9-9ffe-48c3-acfb-952649320af2', 201, '', NULL, '');
INSERT INTO identity.scim_requests VALUES ('01a2d019-cde8-723d-abf2-93deffe0f561', '01a2d019-b325-7100-b30f-eb1b01e4a063', false, '2027-01-01 07:14:41.768096+00', 'DELETE', 'Users', '002c59e9-9ffe-48c3-acfb-952649320af2', 204, 'The account is deactivated, and has no password.', NULL, '');
INSERT INTO identity.scim_requests VALUES ('01a2d019-ce2e-75a1-8216-fe16398c7866', '01a2d019-b325-7100-b30f-eb1b01e4a063', true, '2027-01-01 07:14:41.838337+00', 'POST', 'Users', NULL, 409, 'An account in Usher may belong to this user, or to somebody else. The platform owner can resolve the conflict on the directory''s page in Usher.', '002c59e9-9ffe-48c3-acfb-952649320af2', 'xena@staff.example');
INSERT INTO identity.scim_tokens VALUES ('\x3c75e2aa44c28547ac8dc49b22a6f4e1ef13e9d91eda275de2e813b05b359b4d', '01a2d019-b325-7100-b30f-eb1b01e4a063', '2027-01-01 07:14:38.147684+00', NULL, '2027-01-01 07:14:38.218225+00');
INSERT INTO identity.scim_users VALUES ('e2e0818a-fce8-4cf7-9fbb-4a93079e1192', '01a2d019-b325-7100-b30f-eb1b01e4a063', '01a2d019-bffd-777b-8dda-e19c4bff8d53', '\x553570fc82e971f4a8bdaffda3bec5b62cfbe8852f0b231b17dfee0a9904a7b7', NULL, NULL, true, '{"user_name":"olga@staff.example","external_id":null,"active":true,"is_active_unassigned":false,"display_name":"Olga Taussky","name":{},"emails":[],"phone_numbers":[],"preferred_language":null,"locale":null,"timezone":null}', '2027-01-01 07:14:38.205454+00', '2027-01-01 07:14:38.205454+00', false);
INSERT INTO identity.scim_users VALUES ('d3280ec7-0f04-4a63-8b2f-5cb9105b3885', '01a2d019-b325-7100-b30f-eb1b01e4a063', '01a2d019-c036-75bf-a1c4-c72278660ca4', '\xff1a4a986d131902a9b86852f4620d75a5403cd4dfd9940fef9f4c325a873310', NULL, NULL, false, '{"user_name":"paul@staff.example","external_id":null,"active":false,"is_active_unassigned":false,"display_name":"Paul Baran","name":{},"emails":[],"phone_numbers":[],"preferred_language":null,"locale":null,"timezone":null}', '2027-01-01 07:14:38.262473+00', '2027-01-01 07:14:38.367244+00', false);
INSERT INTO identity.service_accounts VALUES ('01a2d019-bb2b-7252-825f-0a325242a979', 'billing', '\x52e531cd242fb766369ace4d43b70b014aeb0608a4199e4c7695d0cfa30da4ff', NULL, NULL, '', NULL, false, '01a2d019-bb36-7792-94cc-79421aa7b5f7', '2027-01-01 07:14:36.984951+00', '', '');
INSERT INTO identity.service_accounts VALUES ('01a2d019-ce87-7740-8ff6-2b9c2caec2f2', 'shop', '\xe3c6e47b89d14dd9d1bf9440839e987b5369d585b128e8690902a911c5627337', NULL, NULL, 'permissions.check', NULL, false, '01a2d019-ce90-738f-b233-e266b51ed9b6', '2027-01-01 07:14:41.938184+00', 'kubernetes', 'system:serviceaccount:shop:billing');
INSERT INTO identity.service_accounts VALUES ('01a2d019-d07f-74d7-b680-299d12039253', 'portal', '\x59d1e665d073843d5910ed0b3b50b2c74340e2190d61cdf8684554b42f82bd34', NULL, NULL, 'deliveries.read operations.manage templates.read', NULL, false, '01a2d019-d080-70ff-92b3-3b733947bf7c', '2027-01-01 07:14:42.433307+00', '', '');
INSERT INTO identity.service_accounts VALUES ('01a0cd1d-8ae6-7636-9f38-50e24fe8d5ed', 'organisation', '\x67693d21d737e5f28844bc7cfeeb7ac6a393b165188cd373dc9412ebdf776cf4', NULL, NULL, 'users.invite users.read deliveries.read names.propose', NULL, false, NULL, '2026-09-23 07:14:20.518794+00', '', '');
INSERT INTO identity.service_accounts VALUES ('01a0cd1d-8ae8-71b1-9799-fb5620378046', 'notification', '\xc2572c82d473b625e12eca34cf930b1a2d2a5361505484065dd0a065c47c022c', NULL, NULL, 'permissions.check invitations.mail', NULL, false, NULL, '2026-09-23 07:14:20.520652+00', '', '');
INSERT INTO identity.service_accounts VALUES ('01a0cd1d-8ae9-76a8-808a-73d9fe229a91', 'mailer', '\xbf80a67a58ec5948e2705cac551cc4af1720e138d6303bb3d58ef409d608d354', NULL, NULL, 'invitations.mail access_requests.mail members.mail accounts.mail users.read deliveries.write', NULL, false, NULL, '2026-09-23 07:14:20.521179+00', '', '');
INSERT INTO identity.service_accounts VALUES ('01a0cd1d-8ae9-76a8-808a-73da75934c6f', 'gateway', '\xf7082311fdb9676bf1c9889e17c6b28042a82d021ace8e700b3c29ad9dd7f43b', NULL, NULL, 'users.read sessions.forward', NULL, false, NULL, '2026-09-23 07:14:20.521597+00', '', '');
INSERT INTO identity.sessions VALUES ('01a2caf3-363e-7429-a094-c88c9ddcacda', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 1, '', '2026-12-31 07:14:26.494582+00', '2026-12-31 07:14:26.494582+00', '2027-01-14 07:14:26.494582+00', '2027-01-01 07:14:27.349128+00', 'password', '2026-12-31 07:14:26.494413+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2d019-9caa-72f4-a895-5df6c1b12028', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 1, '', '2027-01-01 07:14:29.162459+00', '2027-01-01 07:14:29.162459+00', '2027-01-15 07:14:29.162459+00', NULL, 'password', '2027-01-01 07:14:29.162334+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2d019-a00b-77f9-8b14-a4f217694aee', '58d75d5b-3881-475d-9d2f-998ff5d91e9c', 0, '', '2027-01-01 07:14:30.027154+00', '2027-01-01 07:14:30.027154+00', '2027-01-01 19:14:30.027154+00', NULL, 'password', '2027-01-01 07:14:30.01624+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2d019-a18d-744a-9206-c822ce617f8c', '58d75d5b-3881-475d-9d2f-998ff5d91e9c', 1, '', '2027-01-01 07:14:30.413414+00', '2027-01-01 07:14:30.413414+00', '2027-01-15 07:14:30.413414+00', NULL, 'password', '2027-01-01 07:14:30.413295+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2d019-a3a9-74d5-94f4-58370aad56bb', '31200119-a30a-49ef-b341-b0e8baef9295', 0, '', '2027-01-01 07:14:30.953117+00', '2027-01-01 07:14:30.953117+00', '2027-01-01 19:14:30.953117+00', NULL, 'password', '2027-01-01 07:14:30.933242+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2d019-a528-7642-bf95-1edcb21a9e9d', '31200119-a30a-49ef-b341-b0e8baef9295', 1, '', '2027-01-01 07:14:31.336349+00', '2027-01-01 07:14:31.336349+00', '2027-01-15 07:14:31.336349+00', NULL, 'password', '2027-01-01 07:14:31.336225+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2d019-a7e5-7319-ab0d-34d470f736b2', '31200119-a30a-49ef-b341-b0e8baef9295', 0, '', '2027-01-01 07:14:32.037059+00', '2027-01-01 07:14:32.037059+00', '2027-01-01 19:14:32.037059+00', NULL, 'password', '2027-01-01 07:14:32.036921+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2d019-ac5f-750a-9527-cef1b3b5c4cc', '31200119-a30a-49ef-b341-b0e8baef9295', 1, '', '2027-01-01 07:14:33.183142+00', '2027-01-01 07:14:33.183142+00', '2027-01-15 07:14:33.183142+00', NULL, 'password', '2027-01-01 07:14:33.182997+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2d019-ae39-73d1-942b-06a426b84be3', 'dc7d0ae7-fc62-4662-b1c0-e84c4b6c2314', 0, '', '2027-01-01 07:14:33.657706+00', '2027-01-01 07:14:33.657706+00', '2027-01-01 19:14:33.657706+00', '2027-01-01 07:14:34.466259+00', 'password', '2027-01-01 07:14:33.650965+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2d019-afcf-7261-b0f1-56950cdaed17', 'dc7d0ae7-fc62-4662-b1c0-e84c4b6c2314', 1, '', '2027-01-01 07:14:34.063909+00', '2027-01-01 07:14:34.063909+00', '2027-01-15 07:14:34.063909+00', NULL, 'password mail app passkey', '2027-01-01 07:14:34.670342+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2d019-b486-711f-8e1b-9e83e11b2950', 'dabec36b-a1fb-495c-b5f4-8aeb5629d4c8', 1, '', '2027-01-01 07:14:35.270514+00', '2027-01-01 07:14:35.270514+00', '2027-01-01 19:14:35.231442+00', NULL, 'directory', '2027-01-01 07:14:35+00', '2027-01-01 07:14:35+00', '2027-01-01 19:14:35.231442+00');
INSERT INTO identity.sessions VALUES ('01a2d019-bb36-7792-94cc-79421aa7b5f7', '01a2d019-bb2b-7252-825f-0a325242a979', -1, '', '2027-01-01 07:14:36.982912+00', '2027-01-01 07:14:36.982912+00', '2126-12-08 07:14:36.982912+00', NULL, '', NULL, NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2d019-c6fb-72b8-96ef-ef40cc73beae', 'bf69b1b1-b3fd-4710-a7e3-f048af4e951c', 0, '', '2027-01-01 07:14:39.995937+00', '2027-01-01 07:14:39.995937+00', '2027-01-01 19:14:39.995937+00', NULL, 'password', '2027-01-01 07:14:39.989385+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2d019-c8db-775e-b5ff-1e7c3f1b2633', 'bf69b1b1-b3fd-4710-a7e3-f048af4e951c', 1, '', '2027-01-01 07:14:40.475695+00', '2027-01-01 07:14:40.475695+00', '2027-01-15 07:14:40.475695+00', NULL, 'password', '2027-01-01 07:14:40.475522+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2d019-ce90-738f-b233-e266b51ed9b6', '01a2d019-ce87-7740-8ff6-2b9c2caec2f2', -1, '', '2027-01-01 07:14:41.936672+00', '2027-01-01 07:14:41.936672+00', '2126-12-08 07:14:41.936672+00', NULL, '', NULL, NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2d019-d080-70ff-92b3-3b733947bf7c', '01a2d019-d07f-74d7-b680-299d12039253', -1, '', '2027-01-01 07:14:42.432843+00', '2027-01-01 07:14:42.432843+00', '2126-12-08 07:14:42.432843+00', NULL, '', NULL, NULL, NULL);
INSERT INTO identity.sign_ins VALUES ('01a2cae5-fd80-4238-2114-12aa46ab3da1', '01a0cd1d-8b3f-7486-b38e-4804636662a0', '2026-12-31 07:14:26.501424+00', 1, 1, 'password', NULL, '', '', NULL, '127.0.0.1');
INSERT INTO identity.sign_ins VALUES ('01a2d00c-5980-4238-2114-12aa46ab3da1', '01a0cd1d-8b3f-7486-b38e-4804636662a0', '2027-01-01 07:14:29.172886+00', 1, 1, 'password', NULL, '', '', NULL, '127.0.0.1');
INSERT INTO identity.sign_ins VALUES ('01a2d00c-5980-95d6-d093-6a0e2c0735b7', '58d75d5b-3881-475d-9d2f-998ff5d91e9c', '2027-01-01 07:14:30.415208+00', 2, 1, 'password', NULL, '', '', NULL, '127.0.0.1');
INSERT INTO identity.sign_ins VALUES ('01a2d00c-5980-580e-bd78-611c88860571', '31200119-a30a-49ef-b341-b0e8baef9295', '2027-01-01 07:14:33.011026+00', 1, 2, 'password', NULL, '', '', NULL, '127.0.0.1');
INSERT INTO identity.sign_ins VALUES ('01a2d00c-5980-7c13-fce6-ae0385570ce8', '31200119-a30a-49ef-b341-b0e8baef9295', '2027-01-01 07:14:32.17113+00', 1, 1, 'password', '01a2d019-a5c7-72f6-bc70-5a355dea5e36', 'Payroll', '', NULL, '');
INSERT INTO identity.sign_ins VALUES ('01a2d00c-5980-8bf8-6dc4-8bb4cc2d6b92', '31200119-a30a-49ef-b341-b0e8baef9295', '2027-01-01 07:14:33.185124+00', 4, 1, 'password', NULL, '', '', NULL, '127.0.0.1');
INSERT INTO identity.sign_ins VALUES ('01a2d00c-5980-b9ff-480d-7b2825034a5c', 'dc7d0ae7-fc62-4662-b1c0-e84c4b6c2314', '2027-01-01 07:14:34.066495+00', 2, 1, 'password', NULL, '', '', NULL, '127.0.0.1');
INSERT INTO identity.sign_ins VALUES ('01a2d00c-5980-f07f-d8cd-f4c2f99d448e', 'dabec36b-a1fb-495c-b5f4-8aeb5629d4c8', '2027-01-01 07:14:35.274292+00', 1, 1, 'directory', NULL, '', '', NULL, '127.0.0.1');
INSERT INTO identity.sign_ins VALUES ('01a2d00c-5980-ef4c-14d5-06d12c646a36', 'bf69b1b1-b3fd-4710-a7e3-f048af4e951c', '2027-01-01 07:14:40.476908+00', 2, 1, 'password', NULL, '', '', NULL, '127.0.0.1');
INSERT INTO identity.user_words VALUES ('\x706c6174666f726d', '01a0cd1d-8b3f-7486-b38e-4804636662a0', false);
INSERT INTO identity.user_words VALUES ('\x6f776e6572', '01a0cd1d-8b3f-7486-b38e-4804636662a0', false);
INSERT INTO identity.user_words VALUES ('\x616461', '3ed980f8-96ca-416d-9888-f72e24e809d4', false);
INSERT INTO identity.user_words VALUES ('\x6c6f76656c616365', '3ed980f8-96ca-416d-9888-f72e24e809d4', false);
INSERT INTO identity.user_words VALUES ('\x616461', '58d75d5b-3881-475d-9d2f-998ff5d91e9c', false);
INSERT INTO identity.user_words VALUES ('\x6c6f76656c616365', '58d75d5b-3881-475d-9d2f-998ff5d91e9c', false);
INSERT INTO identity.user_words VALUES ('\x616461', '31200119-a30a-49ef-b341-b0e8baef9295', false);
INSERT INTO identity.user_words VALUES ('\x6c6f76656c616365', '31200119-a30a-49ef-b341-b0e8baef9295', false);
INSERT INTO identity.user_words VALUES ('\x616461', 'dc7d0ae7-fc62-4662-b1c0-e84c4b6c2314', false);
INSERT INTO identity.user_words VALUES ('\x6c6f76656c616365', 'dc7d0ae7-fc62-4662-b1c0-e84c4b6c2314', false);
INSERT INTO identity.user_words VALUES ('\x6b656e', 'dabec36b-a1fb-495c-b5f4-8aeb5629d4c8', false);
INSERT INTO identity.user_words VALUES ('\x74686f6d70736f6e', 'dabec36b-a1fb-495c-b5f4-8aeb5629d4c8', false);
INSERT INTO identity.user_words VALUES ('\x6d6961', 'b89ca968-2925-4205-9d7d-6bd84ed77ded', false);
INSERT INTO identity.user_words VALUES ('\x6e6f6168', 'e526286f-6daa-4357-a92b-01b658c2a884', false);
INSERT INTO identity.user_words VALUES ('\x6f6c6761', 'e2e0818a-fce8-4cf7-9fbb-4a93079e1192', false);
INSERT INTO identity.user_words VALUES ('\x74617573736b79', 'e2e0818a-fce8-4cf7-9fbb-4a93079e1192', false);
INSERT INTO identity.user_words VALUES ('\x7061756c', 'd3280ec7-0f04-4a63-8b2f-5cb9105b3885', false);
INSERT INTO identity.user_words VALUES ('\x626172616e', 'd3280ec7-0f04-4a63-8b2f-5cb9105b3885', false);
INSERT INTO identity.user_words VALUES ('\x616461', 'bf69b1b1-b3fd-4710-a7e3-f048af4e951c', false);
INSERT INTO identity.user_words VALUES ('\x6c6f76656c616365', 'bf69b1b1-b3fd-4710-a7e3-f048af4e951c', false);
INSERT INTO identity.user_words VALUES ('\x78656e61', '002c59e9-9ffe-48c3-acfb-952649320af2', false);
INSERT INTO identity.users VALUES ('3ed980f8-96ca-416d-9888-f72e24e809d4', 'vera@example.com', '', 'Ada Lovelace', 'active', '$argon2id$v=19$m=19456,t=2,p=1$2iGKRK/2MqhzEVnNV/Op+g$J6a5G9zgbcEzyeAgbB/5mU3kMOgM9SKtpb8EqRnG7oU', '2026-09-23 07:14:22.656381+00', false, 'en', '', false, '2026-09-23 07:14:21.80886+00', '2026-09-23 07:14:22.656381+00', '2026-09-23 07:14:21.80886+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true, NULL, '2026-09-23 07:14:22.671526+00', 0, '', false, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO identity.users VALUES ('24ed3eed-eaf5-46f7-b9e2-7f184654397e', 'wim@example.com', '', '', 'invited', NULL, NULL, false, '', '', false, '2026-12-31 07:14:26.613223+00', '2026-12-31 07:14:26.613223+00', '2026-12-31 07:14:26.613223+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true, NULL, NULL, 0, '', false, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO identity.users VALUES ('d3280ec7-0f04-4a63-8b2f-5cb9105b3885', 'paul@staff.example', '', 'Paul Baran', 'suspended', '$argon2id$v=19$m=19456,t=2,p=1$AzqvLvf8dzCmocOVXuMEsg$P6GCahYsh7Vnx8GFNWqUYTwev+oRgiuQG3tIdR8fQ94', NULL, false, '', '', false, '2027-01-01 07:14:38.258818+00', '2027-01-01 07:14:38.346914+00', '2027-01-01 07:14:38.258818+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', false, NULL, NULL, 0, 'Paul Baran', false, '01a2d019-b325-7100-b30f-eb1b01e4a063', 2, NULL, '2027-01-01 07:14:38.346914+00', '2027-01-01 07:14:38.346914+00', NULL);
INSERT INTO identity.users VALUES ('01a0cd1d-8b3f-7486-b38e-4804636662a0', 'owner@example.com', '', 'Platform owner', 'active', '$argon2id$v=19$m=19456,t=2,p=1$iCMMhHVHjN45gN53M6Ei/A$veryRrbo1R3R7rd4ITTvaF4/QxkoJHmASmxSHCYBkEA', '2026-09-23 07:14:20.60749+00', false, '', '', true, '2026-09-23 07:14:20.60749+00', '2026-09-23 07:14:20.60749+00', '2026-09-23 07:14:20.60749+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true, NULL, '2027-01-01 07:14:29.172886+00', 0, '', false, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO identity.users VALUES ('58d75d5b-3881-475d-9d2f-998ff5d91e9c', 'dean@example.com', '', 'Ada Lovelace', 'active', '$argon2id$v=19$m=19456,t=2,p=1$ewEzjNNo1iM8hNTbxgdNWQ$1jHLSq9uJtkxv8DeXYABFPx+HTyc4TFGEkrpS29ZaqQ', '2027-01-01 07:14:30.016358+00', false, 'en', '', false, '2027-01-01 07:14:29.700427+00', '2027-01-01 07:14:30.016358+00', '2027-01-01 07:14:29.700427+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true, NULL, '2027-01-01 07:14:30.415208+00', 0, '', false, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO identity.users VALUES ('a99aee39-2d68-4881-9905-6a1763cccb11', 'heidi@example.com', '', '', 'invited', NULL, NULL, false, '', '', false, '2027-01-01 07:14:32.621082+00', '2027-01-01 07:14:32.621082+00', '2027-01-01 07:14:32.621082+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true, NULL, NULL, 0, '', false, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO identity.users VALUES ('31200119-a30a-49ef-b341-b0e8baef9295', 'ada@example.com', '', 'Ada Lovelace', 'active', '$argon2id$v=19$m=19456,t=2,p=1$YPYZfVN9pHJ2YAQu4Xl+Hw$3CH1rrkbLBP0T7FCcUoCUMEqC7yZML1esn4/PazNhy0', '2027-01-01 07:14:30.933367+00', false, 'en', '', false, '2027-01-01 07:14:30.466867+00', '2027-01-01 07:14:30.933367+00', '2027-01-01 07:14:30.466867+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true, NULL, '2027-01-01 07:14:33.185124+00', 0, '', false, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO identity.users VALUES ('bf69b1b1-b3fd-4710-a7e3-f048af4e951c', 'uma@example.com', '', 'Ada Lovelace', 'active', '$argon2id$v=19$m=19456,t=2,p=1$9MqpeKSFpvk48Zk/Coctgw$B931H6SG/boHzjgY+G8oDTkKugdRu16RLnH3NEBieLg', '2027-01-01 07:14:39.989541+00', false, 'en', '', false, '2027-01-01 07:14:39.554868+00', '2027-01-01 07:14:39.989541+00', '2027-01-01 07:14:39.554868+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true, NULL, '2027-01-01 07:14:40.476908+00', 0, '', false, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO identity.users VALUES ('dc7d0ae7-fc62-4662-b1c0-e84c4b6c2314', 'judy@example.com', '', 'Ada Lovelace', 'active', '$argon2id$v=19$m=19456,t=2,p=1$joZSa5FAWdXGBro5+zmFjQ$ONQdGk9jnDNDiAqrgD1PJplG9M0dEDPvaHkgNpvs7l4', '2027-01-01 07:14:33.651081+00', false, 'en', '', false, '2027-01-01 07:14:33.323759+00', '2027-01-01 07:14:34.440238+00', '2027-01-01 07:14:33.323759+00', NULL, '', NULL, '', NULL, NULL, '', '2027-01-01 07:14:34.390508+00', 0, NULL, NULL, NULL, NULL, NULL, '', true, NULL, '2027-01-01 07:14:34.066495+00', 0, '', false, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO identity.users VALUES ('5eedd861-d231-4fda-a450-620064acf863', 'lena@example.com', '', '', 'invited', NULL, NULL, false, '', '', false, '2027-01-01 07:14:35.424471+00', '2027-01-01 07:14:35.424471+00', '2027-01-01 07:14:35.424471+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true, NULL, NULL, 0, '', false, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO identity.users VALUES ('dabec36b-a1fb-495c-b5f4-8aeb5629d4c8', 'ken@staff.example', '', 'Ken Thompson', 'active', '$argon2id$v=19$m=19456,t=2,p=1$thNgF3gdo/Gwk9I6FluHeg$m4NHe1RaLPBpycaPfcQ3nndYf1QxlvCZou94MOtCm4I', '2027-01-01 07:14:35.237246+00', false, '', '', false, '2027-01-01 07:14:35.022335+00', '2027-01-01 07:14:35.237246+00', '2027-01-01 07:14:35.022335+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, '01a2d019-b325-7100-b30f-eb1b01e4a063', 'ken', false, NULL, '2027-01-01 07:14:35.274292+00', 0, 'Ken Thompson', false, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO identity.users VALUES ('f1b91ef1-c897-4fc1-9d59-dee5d495fb30', 'rita@example.com', '', '', 'invited', NULL, NULL, false, '', '', false, '2027-01-01 07:14:37.245694+00', '2027-01-01 07:14:37.245694+00', '2027-01-01 07:14:37.245694+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true, NULL, NULL, 0, '', false, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO identity.users VALUES ('b89ca968-2925-4205-9d7d-6bd84ed77ded', 'mia@example.com', '', 'mia', 'active', 'imported:pbkdf2_sha256$1000$saltsaltsaltsaltsalt22$1lzbdliaGmBShRZ9+6mrpIIV5DBN+osJdaeJUUESH3E=', '2027-01-01 07:14:37.571457+00', false, '', '', false, '2027-01-01 07:14:37.571457+00', '2027-01-01 07:14:37.571457+00', '2027-01-01 07:14:37.571457+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true, '2027-01-01 07:14:37.571457+00', NULL, 0, '', false, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO identity.users VALUES ('e526286f-6daa-4357-a92b-01b658c2a884', 'noah@example.com', '', 'noah', 'active', 'imported:pbkdf2_sha256$1000$saltsaltsaltsaltsalt22$1lzbdliaGmBShRZ9+6mrpIIV5DBN+osJdaeJUUESH3E=', '2027-01-01 07:14:37.571457+00', false, '', '', false, '2027-01-01 07:14:37.571457+00', '2027-01-01 07:14:37.571457+00', '2027-01-01 07:14:37.571457+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true, '2027-01-01 07:14:37.571457+00', NULL, 0, '', true, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO identity.users VALUES ('e2e0818a-fce8-4cf7-9fbb-4a93079e1192', 'olga@staff.example', '', 'Olga Taussky', 'active', '$argon2id$v=19$m=19456,t=2,p=1$23f/bQ/849Y+lEQ4+enjZA$O712DbJHe5h4ORUIihnHU7KOKm6iOBR3L2FgHS1thvE', NULL, false, '', '', false, '2027-01-01 07:14:38.203062+00', '2027-01-01 07:14:38.213703+00', '2027-01-01 07:14:38.203062+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', false, NULL, NULL, 0, 'Olga Taussky', false, '01a2d019-b325-7100-b30f-eb1b01e4a063', 0, NULL, NULL, NULL, NULL);
INSERT INTO identity.users VALUES ('002c59e9-9ffe-48c3-acfb-952649320af2', 'xena@staff.example', '', 'xena', 'suspended', '$argon2id$v=19$m=19456,t=2,p=1$QDXR3tkoj+PInV/Tg+SwnQ$71WtBFEaE8CvSLXAQV/bEaaQd8OazfMW0YpJan7WdtA', NULL, false, '', '', false, '2027-01-01 07:14:41.559127+00', '2027-01-01 07:14:41.676313+00', '2027-01-01 07:14:41.559127+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', false, NULL, NULL, 0, 'xena', false, '01a2d019-b325-7100-b30f-eb1b01e4a063', 2, '\x45880775a68e90b88274c55ed96032dd5fc83384ec001b743dfe2063c5311126', '2027-01-01 07:14:41.676313+00', '2027-01-01 07:14:41.676313+00', NULL);
INSERT INTO identity.users VALUES ('0bd4ddf4-d576-4c81-b8b4-188737fa4e21', 'eve@example.com', '', '', 'invited', NULL, NULL, false, '', '', false, '2027-01-01 07:14:42.862496+00', '2027-01-01 07:14:42.862496+00', '2027-01-01 07:14:42.862496+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true, NULL, NULL, 0, '', false, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO identity.users VALUES ('754ed8c2-d394-4a25-b48f-a542093ef30c', 'frank@example.com', '', '', 'invited', NULL, NULL, false, '', '', false, '2027-01-01 07:14:43.005806+00', '2027-01-01 07:14:43.005806+00', '2027-01-01 07:14:43.005806+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true, NULL, NULL, 0, '', false, NULL, 0, NULL, NULL, NULL, NULL);
INSERT INTO identity.users VALUES ('14f4196c-a1d1-4df1-b03e-d06472767641', 'grace@example.com', '', '', 'invited', NULL, NULL, false, '', '', false, '2027-01-01 07:14:46.789527+00', '2027-01-01 07:14:46.789527+00', '2027-01-01 07:14:46.789527+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true, NULL, NULL, 0, '', false, NULL, 0, NULL, NULL, NULL, NULL);
SELECT pg_catalog.setval('identity.older_process_seen_at', 1, false);
SELECT pg_catalog.setval('identity.outbox_position_seq', 28, true);
ALTER TABLE ONLY identity.attempts
    ADD CONSTRAINT attempts_pkey PRIMARY KEY (consumer, event_id);
ALTER TABLE ONLY identity.challenges
    ADD CONSTRAINT challenges_pkey PRIMARY KEY (id);
ALTER TABLE ONLY identity.client_ids
    ADD CONSTRAINT client_ids_pkey PRIMARY KEY (id);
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
ALTER TABLE ONLY identity.directory_conflicts
    ADD CONSTRAINT directory_conflicts_pkey PRIMARY KEY (id);
ALTER TABLE ONLY identity.directory_domains
    ADD CONSTRAINT directory_domains_pkey PRIMARY KEY (domain);
ALTER TABLE ONLY identity.directory_words
    ADD CONSTRAINT directory_words_pkey PRIMARY KEY (word, directory_id);
ALTER TABLE ONLY identity.event_cursors
    ADD CONSTRAINT event_cursors_pkey PRIMARY KEY (source);
ALTER TABLE ONLY identity.event_log_bounds
    ADD CONSTRAINT event_log_bounds_pkey PRIMARY KEY (id);
ALTER TABLE ONLY identity.event_log
    ADD CONSTRAINT event_log_number_key UNIQUE (number);
ALTER TABLE ONLY identity.event_log
    ADD CONSTRAINT event_log_pkey PRIMARY KEY (id);
ALTER TABLE ONLY identity.factors
    ADD CONSTRAINT factors_pkey PRIMARY KEY (id);
ALTER TABLE ONLY identity.formats
    ADD CONSTRAINT formats_pkey PRIMARY KEY (format);
ALTER TABLE ONLY identity.former_addresses
    ADD CONSTRAINT former_addresses_pkey PRIMARY KEY (user_id, held_until, email);
ALTER TABLE ONLY identity.former_users
    ADD CONSTRAINT former_users_pkey PRIMARY KEY (id);
ALTER TABLE ONLY identity.full_sync
    ADD CONSTRAINT full_sync_pkey PRIMARY KEY (id);
ALTER TABLE ONLY identity.id_token_keys
    ADD CONSTRAINT id_token_keys_pkey PRIMARY KEY (id);
ALTER TABLE ONLY identity.import_keys
    ADD CONSTRAINT import_keys_pkey PRIMARY KEY (id);
ALTER TABLE ONLY identity.imported_people
    ADD CONSTRAINT imported_people_pkey PRIMARY KEY (subject_hash);
ALTER TABLE ONLY identity.inbox
    ADD CONSTRAINT inbox_pkey PRIMARY KEY (consumer, event_id);
ALTER TABLE ONLY identity.known_broker
    ADD CONSTRAINT known_broker_pkey PRIMARY KEY (id);
ALTER TABLE ONLY identity.missed_events
    ADD CONSTRAINT missed_events_pkey PRIMARY KEY (consumer, event_id);
ALTER TABLE ONLY identity.outbox
    ADD CONSTRAINT outbox_pkey PRIMARY KEY (id);
ALTER TABLE ONLY identity.remembered_browsers
    ADD CONSTRAINT remembered_browsers_pkey PRIMARY KEY (id);
ALTER TABLE ONLY identity.requests
    ADD CONSTRAINT requests_pkey PRIMARY KEY (caller, request_id);
ALTER TABLE ONLY identity.resource_keys
    ADD CONSTRAINT resource_keys_pkey PRIMARY KEY (kind, key);
ALTER TABLE ONLY identity.restores
    ADD CONSTRAINT restores_pkey PRIMARY KEY (id);
ALTER TABLE ONLY identity.scim_requests
    ADD CONSTRAINT scim_requests_pkey PRIMARY KEY (id);
ALTER TABLE ONLY identity.scim_tokens
    ADD CONSTRAINT scim_tokens_pkey PRIMARY KEY (secret_hash);
ALTER TABLE ONLY identity.scim_users
    ADD CONSTRAINT scim_users_pkey PRIMARY KEY (user_id, directory_id);
ALTER TABLE ONLY identity.sent_events
    ADD CONSTRAINT sent_events_pkey PRIMARY KEY (id);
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
CREATE INDEX challenges_address ON identity.challenges USING btree (address) WHERE (user_id IS NULL);
CREATE INDEX challenges_expires_at ON identity.challenges USING btree (expires_at);
CREATE INDEX challenges_organisation ON identity.challenges USING btree (organisation_id) WHERE (organisation_id IS NOT NULL);
CREATE INDEX challenges_replacements ON identity.challenges USING btree (expires_at) WHERE (((replacement)::text <> ''::text) AND (used_at IS NULL));
CREATE INDEX challenges_requester ON identity.challenges USING btree (requester_id, address) WHERE (requester_id IS NOT NULL);
CREATE INDEX challenges_user ON identity.challenges USING btree (user_id);
CREATE INDEX client_sessions_application ON identity.client_sessions USING btree (application_id, id);
CREATE INDEX client_sessions_expires_at ON identity.client_sessions USING btree (expires_at);
CREATE INDEX client_sessions_organisation ON identity.client_sessions USING btree (organisation_id) WHERE (organisation_id IS NOT NULL);
CREATE INDEX client_sessions_revoked ON identity.client_sessions USING btree (id) WHERE (revoked_at IS NOT NULL);
CREATE INDEX client_sessions_session ON identity.client_sessions USING btree (session_id);
CREATE INDEX client_sessions_sid ON identity.client_sessions USING btree (sid);
CREATE INDEX client_sessions_user ON identity.client_sessions USING btree (user_id);
CREATE INDEX device_logins_expires_at ON identity.device_logins USING btree (expires_at);
CREATE INDEX device_logins_session ON identity.device_logins USING btree (session_id);
CREATE INDEX directories_searchable ON identity.directories USING btree (id) WHERE (search_organisations <> ''::text);
CREATE INDEX directory_conflicts_account ON identity.directory_conflicts USING btree (account_id);
CREATE UNIQUE INDEX directory_conflicts_claimant ON identity.directory_conflicts USING btree (directory_id, claimant_hash, account_id);
CREATE INDEX directory_conflicts_email ON identity.directory_conflicts USING btree (claimant_email);
CREATE INDEX directory_conflicts_of_directory ON identity.directory_conflicts USING btree (directory_id, id);
CREATE INDEX directory_conflicts_own_account ON identity.directory_conflicts USING btree (own_account_id);
CREATE INDEX directory_domains_of_directory ON identity.directory_domains USING btree (directory_id, domain);
CREATE INDEX directory_words_of_directory ON identity.directory_words USING btree (directory_id);
CREATE INDEX event_log_unnumbered ON identity.event_log USING btree (id) WHERE (number IS NULL);
CREATE INDEX factors_user ON identity.factors USING btree (user_id);
CREATE INDEX former_addresses_email ON identity.former_addresses USING btree (email, held_until);
CREATE INDEX former_users_due ON identity.former_users USING btree (clear_at) WHERE (clear_at IS NOT NULL);
CREATE INDEX former_users_replaced_by ON identity.former_users USING btree (replaced_by) WHERE (replaced_by IS NOT NULL);
CREATE UNIQUE INDEX imported_people_user ON identity.imported_people USING btree (user_id, source);
CREATE INDEX inbox_handled_at ON identity.inbox USING btree (handled_at);
CREATE INDEX missed_events_due ON identity.missed_events USING btree (consumer, is_urgent DESC, available_at);
CREATE INDEX missed_events_oldest ON identity.missed_events USING btree (consumer, created_at);
CREATE INDEX outbox_ahead ON identity.outbox USING btree (subject, "position") WHERE ((dead IS NULL) AND (attempts = 0));
CREATE INDEX outbox_due ON identity.outbox USING btree (available_at, id) WHERE (dead IS NULL);
CREATE INDEX outbox_oldest ON identity.outbox USING btree (created_at) WHERE (dead IS NULL);
CREATE INDEX remembered_browsers_created_at ON identity.remembered_browsers USING btree (created_at);
CREATE INDEX remembered_browsers_user ON identity.remembered_browsers USING btree (user_id);
CREATE INDEX requests_created_at ON identity.requests USING btree (created_at);
CREATE UNIQUE INDEX resource_keys_resource ON identity.resource_keys USING btree (resource_id);
CREATE INDEX scim_requests_of_directory ON identity.scim_requests USING btree (directory_id, is_failure, id);
CREATE INDEX scim_tokens_of_directory ON identity.scim_tokens USING btree (directory_id);
CREATE INDEX scim_users_email ON identity.scim_users USING btree (email_hash, directory_id, sort_key);
CREATE INDEX scim_users_external_id ON identity.scim_users USING btree (external_id_hash, directory_id, sort_key);
CREATE INDEX scim_users_of_directory ON identity.scim_users USING btree (directory_id, sort_key);
CREATE UNIQUE INDEX scim_users_user_name ON identity.scim_users USING btree (user_name_hash, directory_id);
CREATE INDEX sent_events_overdue ON identity.sent_events USING btree (queue, overdue_at);
CREATE INDEX service_accounts_organisation ON identity.service_accounts USING btree (organisation_id);
CREATE INDEX sessions_expires_at ON identity.sessions USING btree (expires_at);
CREATE INDEX sessions_revoked_at ON identity.sessions USING btree (revoked_at) WHERE (revoked_at IS NOT NULL);
CREATE INDEX sessions_user ON identity.sessions USING btree (user_id);
CREATE INDEX sign_ins_application ON identity.sign_ins USING btree (application_id) WHERE (application_id IS NOT NULL);
CREATE INDEX sign_ins_of_user ON identity.sign_ins USING btree (user_id, attempted_at, id);
CREATE INDEX user_words_stale ON identity.user_words USING btree (user_id) WHERE is_stale;
CREATE INDEX user_words_user ON identity.user_words USING btree (user_id);
CREATE INDEX users_codes_paused_until ON identity.users USING btree (codes_paused_until) WHERE (codes_paused_until IS NOT NULL);
CREATE INDEX users_created_at ON identity.users USING btree (created_at, id);
CREATE UNIQUE INDEX users_directory ON identity.users USING btree (directory_id, directory_subject) WHERE (directory_id IS NOT NULL);
CREATE INDEX users_dispute_ends_at ON identity.users USING btree (dispute_ends_at) WHERE (dispute_ends_at IS NOT NULL);
CREATE INDEX users_imported_hashes ON identity.users USING btree (id) WHERE (substr(password_hash, 1, 9) = 'imported:'::text);
CREATE INDEX users_invited ON identity.users USING btree (id) WHERE ((status)::text = 'invited'::text);
CREATE INDEX users_leavers ON identity.users USING btree (leaver_external_id_hash) WHERE (leaver_external_id_hash IS NOT NULL);
CREATE UNIQUE INDEX users_one_platform_owner ON identity.users USING btree (is_platform_owner) WHERE is_platform_owner;
CREATE INDEX users_provisioned_by ON identity.users USING btree (provisioned_by) WHERE (provisioned_by IS NOT NULL);
CREATE UNIQUE INDEX users_recovery_email ON identity.users USING btree (recovery_email) WHERE ((recovery_email)::text <> ''::text);
CREATE INDEX users_reset_due_at ON identity.users USING btree (reset_due_at) WHERE (reset_due_at IS NOT NULL);
CREATE INDEX users_signed_up_with ON identity.users USING btree (signed_up_with) WHERE (signed_up_with IS NOT NULL);
CREATE INDEX users_suspended ON identity.users USING btree (created_at, id) WHERE ((status)::text = 'suspended'::text);
CREATE TRIGGER note_older_process BEFORE INSERT OR UPDATE ON identity.outbox FOR EACH STATEMENT WHEN ((current_setting('application_name'::text) ~ '^usher-(identity|organisation|notification)( 0[.]3[.].*)?$'::text)) EXECUTE FUNCTION identity.note_older_process();
ALTER TABLE ONLY identity.challenges
    ADD CONSTRAINT challenges_user_id_fkey FOREIGN KEY (user_id) REFERENCES identity.users(id) ON DELETE CASCADE;
ALTER TABLE ONLY identity.directory_conflicts
    ADD CONSTRAINT directory_conflicts_account_id_fkey FOREIGN KEY (account_id) REFERENCES identity.users(id) ON DELETE CASCADE;
ALTER TABLE ONLY identity.directory_conflicts
    ADD CONSTRAINT directory_conflicts_directory_id_fkey FOREIGN KEY (directory_id) REFERENCES identity.directories(id) ON DELETE CASCADE;
ALTER TABLE ONLY identity.directory_conflicts
    ADD CONSTRAINT directory_conflicts_own_account_id_fkey FOREIGN KEY (own_account_id) REFERENCES identity.users(id) ON DELETE CASCADE;
ALTER TABLE ONLY identity.directory_domains
    ADD CONSTRAINT directory_domains_directory_id_fkey FOREIGN KEY (directory_id) REFERENCES identity.directories(id) ON DELETE CASCADE;
ALTER TABLE ONLY identity.directory_words
    ADD CONSTRAINT directory_words_directory_id_fkey FOREIGN KEY (directory_id) REFERENCES identity.directories(id) ON DELETE CASCADE;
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
