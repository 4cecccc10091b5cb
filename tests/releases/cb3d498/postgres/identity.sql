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
    "position" bigint NOT NULL,
    planned_at timestamp with time zone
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
CREATE FUNCTION identity.clear_outdated_name_parts() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
    NEW.given_name := '';
    NEW.family_name := '';
    NEW.name_version := 0;
    RETURN NEW;
END $$;
CREATE FUNCTION identity.end_outdated_sign_in_methods() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO 'identity'
    AS $$ BEGIN
    DELETE FROM linked_identities WHERE user_id = NEW.id;
    IF NOT NEW.has_password THEN
        NEW.passwordless_since := NULL;
    END IF;
    RETURN NEW;
END $$;
CREATE FUNCTION identity.has_unclaimed_events(due_at timestamp with time zone, skipped bigint) RETURNS boolean
    LANGUAGE plpgsql STABLE
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_sort TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$ BEGIN
    -- Only outbox_due has this order. A backlog leaves its dead entries at the other end.
    PERFORM FROM outbox WHERE dead IS NULL AND available_at <= due_at ORDER BY available_at DESC OFFSET skipped LIMIT 1;
    RETURN FOUND;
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
CREATE FUNCTION identity.note_process_0_4() RETURNS trigger
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$ BEGIN
    PERFORM setval(
        format('%I.outbox_used_0_4', TG_TABLE_SCHEMA)::regclass, extract(epoch FROM clock_timestamp())::bigint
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
    session_id uuid,
    given_name text DEFAULT ''::text NOT NULL,
    family_name text DEFAULT ''::text NOT NULL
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
    former_subject text DEFAULT ''::text NOT NULL,
    has_manage_consent boolean DEFAULT false NOT NULL,
    api_id uuid,
    refresh_history text DEFAULT ''::text NOT NULL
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
    indexed_version integer DEFAULT 0 NOT NULL,
    client_secret_expires_on text DEFAULT ''::text NOT NULL,
    is_secret_refused boolean DEFAULT false NOT NULL,
    sign_out_after_id uuid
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
CREATE SEQUENCE identity.heartbeat_0_5
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;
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
CREATE TABLE identity.linked_identities (
    id uuid NOT NULL,
    user_id uuid NOT NULL,
    provider_id uuid NOT NULL,
    issuer text NOT NULL,
    subject text NOT NULL,
    email text NOT NULL,
    created_at timestamp with time zone NOT NULL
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
    attempts integer NOT NULL,
    last_error text DEFAULT ''::text NOT NULL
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
CREATE SEQUENCE identity.outbox_used_0_4
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;
CREATE SEQUENCE identity.process_mark
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;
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
    workload_subject text DEFAULT ''::text NOT NULL,
    label text DEFAULT ''::text NOT NULL,
    creator_id uuid,
    last_used_at timestamp with time zone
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
CREATE TABLE identity.social_providers (
    id uuid NOT NULL,
    version integer NOT NULL,
    preset integer NOT NULL,
    display_name text NOT NULL,
    issuer text NOT NULL,
    client_id text NOT NULL,
    client_secret bytea NOT NULL,
    client_secret_expires_on text NOT NULL,
    is_secret_refused boolean NOT NULL,
    authorities text NOT NULL,
    is_draft boolean NOT NULL,
    has_sent_token boolean NOT NULL,
    last_failure text NOT NULL,
    last_failure_at timestamp with time zone,
    created_at timestamp with time zone NOT NULL
);
CREATE TABLE identity.unlink_notices (
    id uuid NOT NULL,
    user_id uuid NOT NULL,
    provider_name text NOT NULL,
    created_at timestamp with time zone NOT NULL
);
CREATE TABLE identity.used_applications (
    id uuid NOT NULL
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
    given_name text DEFAULT ''::text NOT NULL,
    family_name text DEFAULT ''::text NOT NULL,
    name_version bigint DEFAULT 0 NOT NULL,
    passwordless_since timestamp with time zone,
    password_version bigint DEFAULT 0 NOT NULL,
    CONSTRAINT users_check CHECK ((((status)::text <> 'active'::text) OR (password_hash IS NOT NULL)))
);
INSERT INTO identity.challenges VALUES ('01a2db8b-8cca-769b-ad64-2874c179e455', '6dd26d80-715c-4ad0-a205-820d2cb8c4c1', 'second_factor', '', '', '', '', NULL, NULL, '', '', NULL, 0, '2027-01-03 12:34:45.578377+00', '2027-01-03 13:04:45.578377+00', '2027-01-03 12:34:45.688569+00', '', '{"goal":"AddFactor","rules":{"strength":"Password","requires_phone":false},"methods":["Password","Mail","App","Passkey"],"is_by_reset_link":false,"proved_at":"2027-01-03T12:34:45.652505Z","codes":[],"ceremony":null,"phone":null,"is_phone_confirmed":false,"invited_phone":"","new_factors":[{"id":"01a2db8b-8d15-7529-9818-436a49245ec3","user_id":"6dd26d80-715c-4ad0-a205-820d2cb8c4c1","kind":"Passkey","display_name":"","data":[123,34,99,114,101,100,34,58,123,34,97,116,116,101,115,116,97,116,105,111,110,34,58,123,34,100,97,116,97,34,58,34,78,111,110,101,34,44,34,109,101,116,97,100,97,116,97,34,58,34,78,111,110,101,34,125,44,34,97,116,116,101,115,116,97,116,105,111,110,95,102,111,114,109,97,116,34,58,34,110,111,110,101,34,44,34,98,97,99,107,117,112,95,101,108,105,103,105,98,108,101,34,58,102,97,108,115,101,44,34,98,97,99,107,117,112,95,115,116,97,116,101,34,58,102,97,108,115,101,44,34,99,111,117,110,116,101,114,34,58,48,44,34,99,114,101,100,34,58,123,34,107,101,121,34,58,123,34,69,67,95,69,67,50,34,58,123,34,99,117,114,118,101,34,58,34,83,69,67,80,50,53,54,82,49,34,44,34,120,34,58,34,65,84,48,54,98,84,89,99,86,81,116,49,76,55,74,99,115,121,113,75,67,112,48,120,79,108,113,95,100,76,53,54,55,68,74,48,105,122,118,104,84,116,99,34,44,34,121,34,58,34,100,109,71,56,109,117,80,78,115,87,49,115,104,108,56,120,82,80,81,102,55,74,113,109,56,70,87,111,109,56,74,78,54,57,118,89,49,111,98,65,88,103,89,34,125,125,44,34,116,121,112,101,95,34,58,34,69,83,50,53,54,34,125,44,34,99,114,101,100,95,105,100,34,58,34,117,51,122,97,104,79,55,104,74,112,98,87,52,57,76,83,86,53,119,114,50,57,116,108,74,83,103,107,57,120,121,70,69,90,82,120,122,117,89,75,85,50,73,34,44,34,101,120,116,101,110,115,105,111,110,115,34,58,123,34,97,112,112,105,100,34,58,34,78,111,116,82,101,113,117,101,115,116,101,100,34,44,34,99,114,101,100,95,112,114,111,112,115,34,58,34,73,103,110,111,114,101,100,34,44,34,99,114,101,100,95,112,114,111,116,101,99,116,34,58,34,73,103,110,111,114,101,100,34,44,34,104,109,97,99,95,99,114,101,97,116,101,95,115,101,99,114,101,116,34,58,34,78,111,116,82,101,113,117,101,115,116,101,100,34,125,44,34,114,101,103,105,115,116,114,97,116,105,111,110,95,112,111,108,105,99,121,34,58,34,114,101,113,117,105,114,101,100,34,44,34,116,114,97,110,115,112,111,114,116,115,34,58,110,117,108,108,44,34,117,115,101,114,95,118,101,114,105,102,105,101,100,34,58,116,114,117,101,125,125],"last_step":0,"created_at":"2027-01-03T12:34:45.653222Z","last_used_at":null}],"arrival":null}', '01a2db8b-8b8b-750d-bf74-43a95a9ee4c6', '', '');
INSERT INTO identity.challenges VALUES ('01a2db8b-8bda-739d-8c7d-9b924308a246', '6dd26d80-715c-4ad0-a205-820d2cb8c4c1', 'sign_in_code', 'judy@example.com', '', '', '', NULL, NULL, '', '', NULL, 0, '2027-01-03 12:34:45.325112+00', '2027-01-03 12:44:45.325112+00', '2027-01-03 12:34:45.425413+00', '', '', NULL, '', '');
INSERT INTO identity.challenges VALUES ('01a2db8b-8d42-77dc-98da-b247813f344a', '6dd26d80-715c-4ad0-a205-820d2cb8c4c1', 'factor_notice', 'judy@example.com', '', 'en', '', NULL, NULL, '', '', NULL, 0, '2027-01-03 12:34:45.698289+00', '2027-01-04 12:34:45.698318+00', NULL, '', 'added', NULL, '', '');
INSERT INTO identity.challenges VALUES ('01a2db8b-8ba3-7470-bf37-9cf8109eacb0', '6dd26d80-715c-4ad0-a205-820d2cb8c4c1', 'second_factor', '', '', '', '', NULL, NULL, '', '', NULL, 0, '2027-01-03 12:34:45.283952+00', '2027-01-03 13:04:45.283952+00', '2027-01-03 12:34:45.505032+00', '', '{"goal":"AddFactor","rules":{"strength":"Password","requires_phone":false},"methods":["Password","Mail","App"],"is_by_reset_link":false,"proved_at":"2027-01-03T12:34:45.477215Z","codes":[],"ceremony":null,"phone":null,"is_phone_confirmed":false,"invited_phone":"","new_factors":[{"id":"01a2db8b-8c65-73ce-8ab9-fc9d944edf54","user_id":"6dd26d80-715c-4ad0-a205-820d2cb8c4c1","kind":"App","display_name":"","data":[104,204,3,68,7,26,196,99,127,69,150,142,3,153,28,100,34,16,199,10,195,114,246,29,73,209,19,57,184,150,158,54,188,37,144,33,217,209,142,227,187,169,12,113,60,24,69,191],"last_step":59965989,"created_at":"2027-01-03T12:34:45.477442Z","last_used_at":null},{"id":"01a2db8b-8c65-73ce-8ab9-fc9e8115f164","user_id":"6dd26d80-715c-4ad0-a205-820d2cb8c4c1","kind":"RecoveryCode","display_name":"","data":[61,140,214,60,187,124,173,76,187,186,231,38,191,130,71,2,0,54,202,172,138,221,131,102,38,81,210,60,58,239,33,30],"last_step":0,"created_at":"2027-01-03T12:34:45.477708Z","last_used_at":null},{"id":"01a2db8b-8c65-73ce-8ab9-fc9fd9745a12","user_id":"6dd26d80-715c-4ad0-a205-820d2cb8c4c1","kind":"RecoveryCode","display_name":"","data":[196,208,217,120,65,10,154,100,228,119,130,191,59,57,106,43,70,154,248,146,150,7,98,167,19,171,231,160,20,172,157,183],"last_step":0,"created_at":"2027-01-03T12:34:45.477733Z","last_used_at":null},{"id":"01a2db8b-8c65-73ce-8ab9-fca0c65d8db7","user_id":"6dd26d80-715c-4ad0-a205-820d2cb8c4c1","kind":"RecoveryCode","display_name":"","data":[157,153,61,187,3,220,230,224,6,13,118,129,136,61,214,202,20,179,248,83,174,50,231,224,174,3,72,106,77,205,6,227],"last_step":0,"created_at":"2027-01-03T12:34:45.477759Z","last_used_at":null},{"id":"01a2db8b-8c65-73ce-8ab9-fca1410d67ee","user_id":"6dd26d80-715c-4ad0-a205-820d2cb8c4c1","kind":"RecoveryCode","display_name":"","data":[9,114,90,198,0,102,232,45,44,2,63,72,184,239,196,116,98,171,125,47,191,38,167,39,19,162,20,67,157,115,79,109],"last_step":0,"created_at":"2027-01-03T12:34:45.477783Z","last_used_at":null},{"id":"01a2db8b-8c65-73ce-8ab9-fca233a5ce4c","user_id":"6dd26d80-715c-4ad0-a205-820d2cb8c4c1","kind":"RecoveryCode","display_name":"","data":[120,222,249,241,25,66,172,237,60,4,82,20,183,98,37,214,238,248,209,227,72,93,148,248,127,254,134,4,149,32,16,243],"last_step":0,"created_at":"2027-01-03T12:34:45.477806Z","last_used_at":null},{"id":"01a2db8b-8c65-73ce-8ab9-fca37310d99e","user_id":"6dd26d80-715c-4ad0-a205-820d2cb8c4c1","kind":"RecoveryCode","display_name":"","data":[91,201,255,79,105,12,234,9,72,200,112,221,196,228,13,72,48,239,17,214,227,58,221,132,177,170,229,27,125,53,107,119],"last_step":0,"created_at":"2027-01-03T12:34:45.477828Z","last_used_at":null},{"id":"01a2db8b-8c65-73ce-8ab9-fca45463b917","user_id":"6dd26d80-715c-4ad0-a205-820d2cb8c4c1","kind":"RecoveryCode","display_name":"","data":[228,34,33,126,47,100,241,110,145,90,13,165,86,132,44,240,175,151,165,200,53,40,56,99,98,112,63,165,75,37,201,97],"last_step":0,"created_at":"2027-01-03T12:34:45.477850Z","last_used_at":null},{"id":"01a2db8b-8c65-73ce-8ab9-fca5040beaa5","user_id":"6dd26d80-715c-4ad0-a205-820d2cb8c4c1","kind":"RecoveryCode","display_name":"","data":[214,49,193,168,159,3,146,116,202,90,124,233,175,148,193,254,9,254,177,84,223,78,162,88,228,133,172,233,220,76,95,184],"last_step":0,"created_at":"2027-01-03T12:34:45.477873Z","last_used_at":null},{"id":"01a2db8b-8c65-73ce-8ab9-fca60671b24d","user_id":"6dd26d80-715c-4ad0-a205-820d2cb8c4c1","kind":"RecoveryCode","display_name":"","data":[139,171,227,36,56,69,182,253,242,250,48,31,8,89,202,36,56,205,108,71,145,222,220,164,234,46,75,75,183,48,218,172],"last_step":0,"created_at":"2027-01-03T12:34:45.477898Z","last_used_at":null},{"id":"01a2db8b-8c65-73ce-8ab9-fca7a2c8fab9","user_id":"6dd26d80-715c-4ad0-a205-820d2cb8c4c1","kind":"RecoveryCode","display_name":"","data":[199,100,221,240,198,25,93,246,149,51,169,140,216,203,0,59,240,31,135,222,248,180,140,110,154,130,129,140,40,78,242,247],"last_step":0,"created_at":"2027-01-03T12:34:45.477921Z","last_used_at":null}],"arrival":null}', '01a2db8b-8b8b-750d-bf74-43a95a9ee4c6', '', '');
INSERT INTO identity.challenges VALUES ('01a2db8b-8c8a-742b-a2f6-29e886290b0c', '6dd26d80-715c-4ad0-a205-820d2cb8c4c1', 'factor_notice', 'judy@example.com', '', 'en', '', NULL, NULL, '', '', NULL, 0, '2027-01-03 12:34:45.514721+00', '2027-01-04 12:34:45.514749+00', NULL, '', 'added', NULL, '', '');
INSERT INTO identity.challenges VALUES ('01a2db8b-ad26-76dd-9f80-b138aaca2370', 'fbc9c3b3-e539-4f92-8b99-4618f14bdc68', 'second_factor', '', '', '', '', NULL, NULL, '', '', NULL, 0, '2027-01-03 12:34:53.862841+00', '2027-01-03 13:04:53.862841+00', '2027-01-03 12:34:53.97512+00', '', '{"goal":"UseLink","rules":{"strength":"Password","requires_phone":false},"methods":["Mail","Passkey"],"is_by_reset_link":false,"proved_at":"2027-01-03T12:34:53.914589Z","codes":[],"ceremony":null,"phone":null,"is_phone_confirmed":false,"invited_phone":"","new_factors":[{"id":"01a2db8b-ad5a-7474-8b73-45fa3436e40f","user_id":"fbc9c3b3-e539-4f92-8b99-4618f14bdc68","kind":"Passkey","display_name":"","data":[123,34,99,114,101,100,34,58,123,34,97,116,116,101,115,116,97,116,105,111,110,34,58,123,34,100,97,116,97,34,58,34,78,111,110,101,34,44,34,109,101,116,97,100,97,116,97,34,58,34,78,111,110,101,34,125,44,34,97,116,116,101,115,116,97,116,105,111,110,95,102,111,114,109,97,116,34,58,34,110,111,110,101,34,44,34,98,97,99,107,117,112,95,101,108,105,103,105,98,108,101,34,58,102,97,108,115,101,44,34,98,97,99,107,117,112,95,115,116,97,116,101,34,58,102,97,108,115,101,44,34,99,111,117,110,116,101,114,34,58,48,44,34,99,114,101,100,34,58,123,34,107,101,121,34,58,123,34,69,67,95,69,67,50,34,58,123,34,99,117,114,118,101,34,58,34,83,69,67,80,50,53,54,82,49,34,44,34,120,34,58,34,78,71,113,50,75,77,115,114,45,114,120,54,97,78,122,102,49,109,66,48,45,45,120,74,57,45,108,114,48,48,97,65,100,79,79,98,106,81,98,65,71,101,119,34,44,34,121,34,58,34,48,45,112,74,57,88,74,53,110,120,118,109,55,105,110,98,77,105,118,65,74,50,49,77,69,111,117,53,68,70,103,99,108,50,77,98,68,102,111,79,119,97,111,34,125,125,44,34,116,121,112,101,95,34,58,34,69,83,50,53,54,34,125,44,34,99,114,101,100,95,105,100,34,58,34,89,83,86,107,108,56,77,77,66,79,105,80,68,52,75,84,52,69,113,75,115,114,54,74,103,119,117,109,82,107,49,84,98,114,72,122,76,117,52,108,110,89,111,34,44,34,101,120,116,101,110,115,105,111,110,115,34,58,123,34,97,112,112,105,100,34,58,34,78,111,116,82,101,113,117,101,115,116,101,100,34,44,34,99,114,101,100,95,112,114,111,112,115,34,58,34,73,103,110,111,114,101,100,34,44,34,99,114,101,100,95,112,114,111,116,101,99,116,34,58,34,73,103,110,111,114,101,100,34,44,34,104,109,97,99,95,99,114,101,97,116,101,95,115,101,99,114,101,116,34,58,34,78,111,116,82,101,113,117,101,115,116,101,100,34,125,44,34,114,101,103,105,115,116,114,97,116,105,111,110,95,112,111,108,105,99,121,34,58,34,114,101,113,117,105,114,101,100,34,44,34,116,114,97,110,115,112,111,114,116,115,34,58,110,117,108,108,44,34,117,115,101,114,95,118,101,114,105,102,105,101,100,34,58,116,114,117,101,125,125],"last_step":0,"created_at":"2027-01-03T12:34:53.915018Z","last_used_at":null},{"id":"01a2db8b-ad5b-7288-8376-cefcdb34a39f","user_id":"fbc9c3b3-e539-4f92-8b99-4618f14bdc68","kind":"RecoveryCode","display_name":"","data":[136,245,192,253,43,193,69,200,167,175,138,154,123,134,242,221,88,207,231,75,165,119,85,208,127,81,29,202,62,118,43,132],"last_step":0,"created_at":"2027-01-03T12:34:53.915212Z","last_used_at":null},{"id":"01a2db8b-ad5b-7288-8376-cefda93ef6f6","user_id":"fbc9c3b3-e539-4f92-8b99-4618f14bdc68","kind":"RecoveryCode","display_name":"","data":[46,9,224,226,49,70,112,235,26,96,254,4,133,95,181,85,125,96,21,71,136,160,221,145,157,234,31,24,145,254,96,21],"last_step":0,"created_at":"2027-01-03T12:34:53.915224Z","last_used_at":null},{"id":"01a2db8b-ad5b-7288-8376-cefed70c4b70","user_id":"fbc9c3b3-e539-4f92-8b99-4618f14bdc68","kind":"RecoveryCode","display_name":"","data":[18,151,200,214,171,125,181,125,124,219,231,157,209,180,231,79,133,51,149,136,90,121,114,45,87,64,198,189,233,209,71,244],"last_step":0,"created_at":"2027-01-03T12:34:53.915234Z","last_used_at":null},{"id":"01a2db8b-ad5b-7288-8376-ceffdd727e4b","user_id":"fbc9c3b3-e539-4f92-8b99-4618f14bdc68","kind":"RecoveryCode","display_name":"","data":[140,203,92,15,26,13,16,157,26,120,12,42,107,180,146,218,88,200,238,216,105,183,140,170,209,2,145,170,63,23,199,159],"last_step":0,"created_at":"2027-01-03T12:34:53.915244Z","last_used_at":null},{"id":"01a2db8b-ad5b-7288-8376-cf00d987b780","user_id":"fbc9c3b3-e539-4f92-8b99-4618f14bdc68","kind":"RecoveryCode","display_name":"","data":[129,121,123,244,227,101,189,151,237,161,165,149,166,99,70,218,174,90,79,183,217,98,94,86,0,123,59,74,80,41,196,253],"last_step":0,"created_at":"2027-01-03T12:34:53.915255Z","last_used_at":null},{"id":"01a2db8b-ad5b-7288-8376-cf01cd82ffa7","user_id":"fbc9c3b3-e539-4f92-8b99-4618f14bdc68","kind":"RecoveryCode","display_name":"","data":[19,141,109,20,1,50,39,177,173,198,36,221,69,20,171,138,236,238,17,56,219,181,42,45,250,238,165,142,83,252,79,190],"last_step":0,"created_at":"2027-01-03T12:34:53.915270Z","last_used_at":null},{"id":"01a2db8b-ad5b-7288-8376-cf02cb9cca1b","user_id":"fbc9c3b3-e539-4f92-8b99-4618f14bdc68","kind":"RecoveryCode","display_name":"","data":[180,232,158,64,168,27,76,67,60,201,33,233,248,162,140,232,34,7,63,208,214,108,35,204,128,140,198,85,186,29,84,159],"last_step":0,"created_at":"2027-01-03T12:34:53.915281Z","last_used_at":null},{"id":"01a2db8b-ad5b-7288-8376-cf03ab737d93","user_id":"fbc9c3b3-e539-4f92-8b99-4618f14bdc68","kind":"RecoveryCode","display_name":"","data":[217,142,177,174,230,229,230,159,95,237,46,124,156,28,31,197,105,181,199,105,108,224,239,68,145,226,102,195,63,43,132,76],"last_step":0,"created_at":"2027-01-03T12:34:53.915292Z","last_used_at":null},{"id":"01a2db8b-ad5b-7288-8376-cf04cf398a04","user_id":"fbc9c3b3-e539-4f92-8b99-4618f14bdc68","kind":"RecoveryCode","display_name":"","data":[133,36,101,207,216,115,63,68,94,134,247,60,177,43,181,92,244,233,44,199,84,248,19,181,176,186,7,236,167,119,227,218],"last_step":0,"created_at":"2027-01-03T12:34:53.915303Z","last_used_at":null},{"id":"01a2db8b-ad5b-7288-8376-cf0529eac4fb","user_id":"fbc9c3b3-e539-4f92-8b99-4618f14bdc68","kind":"RecoveryCode","display_name":"","data":[98,90,171,109,232,58,229,183,156,72,39,208,75,226,42,224,129,227,219,101,138,248,131,252,25,58,63,125,83,5,236,128],"last_step":0,"created_at":"2027-01-03T12:34:53.915313Z","last_used_at":null}],"is_passwordless":true,"arrival":null}', NULL, '', '');
INSERT INTO identity.client_ids VALUES ('1059d4f8-5e36-87d6-a1da-dbdb90c15833', true);
INSERT INTO identity.client_ids VALUES ('cfac2f7f-9943-8b8f-8098-326a6811ab55', false);
INSERT INTO identity.client_ids VALUES ('e7d1bca3-6853-8fb6-a725-32fd033c2fdc', false);
INSERT INTO identity.client_ids VALUES ('01a2db8b-a440-75d5-8c94-e40ba336b240', false);
INSERT INTO identity.client_ids VALUES ('7a53c934-d33d-8d68-ab8c-f4db64a14612', false);
INSERT INTO identity.client_sessions VALUES ('01a2db8b-852a-72ec-b963-cfa80be56f98', '01a2db8b-84de-7369-950e-15fb477a10b3', '01a2db8b-84de-7369-950e-15fb477a10b3', '098e1c8a-f4b3-4731-8411-ca57c8b5f609', '01a2db8b-83e3-77cb-a4e6-20d470fe2906', 'Payroll', NULL, 'openid', '', '', 'https://payroll.example/signed-in', '', '2027-01-03 12:34:43.550497+00', '2027-01-03 12:34:43.626323+00', 1, '2027-01-03 12:34:44.173163+00', '2027-02-02 12:34:43.550497+00', NULL, NULL, '', NULL, 'password', NULL, '', false, NULL, '{"last":null,"recent":[]}');
INSERT INTO identity.client_sessions VALUES ('01a2db8b-ab2f-738f-b15b-4114b29db1f7', '01a2db8b-aae7-7185-a427-6401a171aa38', '01a2db8b-aae7-7185-a427-6401a171aa38', 'f2b2730b-5a52-4784-9d88-80cf1e857a91', '01a2db8b-aa4d-770f-9bcb-4b8f0cb47079', 'Desk', NULL, 'openid', '', '', 'https://payroll.example/signed-in', '', '2027-01-03 12:34:53.287666+00', '2027-01-03 12:34:53.359941+00', 1, '2027-01-03 12:34:53.397353+00', '2027-02-02 12:34:53.287666+00', NULL, NULL, '', NULL, 'password', NULL, '', false, NULL, '{"last":null,"recent":[]}');
INSERT INTO identity.directories VALUES ('01a2db8b-8deb-72ed-9fa9-3766e31a175b', 3, 'Entra', 'http://127.0.0.1:38243/0b0a8f0e-6a52-4c1d-9a57-3f1c0d7e2b11/v2.0', 'usher-client', '\xce7301f325133abfc5b03544b2c20595ea7a1e59cf72834388c8a98c25341c79599126f6cd5be814fd354f', false, '', '', '\x', '', '', '', '', true, '', NULL, '2027-01-03 12:34:45.867816+00', false, '', '', false, '2027-01-03 12:34:57.826817+00', 3, '', false, NULL);
INSERT INTO identity.directories VALUES ('01a2db8b-a2c4-7622-a2c2-c729c94aba79', 1, 'Globex staff', 'http://127.0.0.1:46703/0b0a8f0e-6a52-4c1d-9a57-3f1c0d7e2b11/v2.0', 'usher-client', '\xebaaa6d60cb3a3ecce36ada00edee6f9c38e5dfd4e8f5e57c30e366f39cfe8747feca17306749410f3e375', false, '', '', '\x', '', '', '', '', NULL, '', NULL, '2027-01-03 12:34:51.204714+00', NULL, '', 'globex.example', false, '2027-01-03 12:34:57.82859+00', 1, '', false, NULL);
INSERT INTO identity.directory_conflicts VALUES ('01a2db8b-a2a0-7745-a0c0-082474a03a96', '01a2db8b-8deb-72ed-9fa9-3766e31a175b', 'b49ea4fa-07b9-4bd7-8928-cf47c0ae4670', '\x6250d82a97b3807e915e0d4a56fdb30ce1b2e6f1ca8c9ead36f2529d16707e38', 1, false, 'xena@staff.example', 'xena@staff.example', '5b0e4c1a-7d52-4f0b-9a63-2c8e1f6d7a02', true, 'xena@staff.example', NULL, NULL, '2027-01-03 12:34:51.168749+00');
INSERT INTO identity.directory_domains VALUES ('staff.example', '01a2db8b-8deb-72ed-9fa9-3766e31a175b');
INSERT INTO identity.directory_words VALUES ('\x676c6f626578', '01a2db8b-a2c4-7622-a2c2-c729c94aba79', false);
INSERT INTO identity.directory_words VALUES ('\x7374616666', '01a2db8b-a2c4-7622-a2c2-c729c94aba79', false);
INSERT INTO identity.directory_words VALUES ('\x6578616d706c65', '01a2db8b-a2c4-7622-a2c2-c729c94aba79', false);
INSERT INTO identity.directory_words VALUES ('\x656e747261', '01a2db8b-8deb-72ed-9fa9-3766e31a175b', false);
INSERT INTO identity.directory_words VALUES ('\x7374616666', '01a2db8b-8deb-72ed-9fa9-3766e31a175b', false);
INSERT INTO identity.directory_words VALUES ('\x6578616d706c65', '01a2db8b-8deb-72ed-9fa9-3766e31a175b', false);
INSERT INTO identity.event_cursors VALUES ('organisation', 6, 8645526801633390592, 1798979638558826, 0);
INSERT INTO identity.event_log VALUES ('01a2db8b-8c8a-742b-a2f6-29e788541c4b', 2, 8527230222076958720, 'identity.user.changed.v1', '6dd26d80-715c-4ad0-a205-820d2cb8c4c1', '\x0a2436646432366438302d373135632d346164302d613230352d38323064326362386334633110013207666163746f7273', '00-4f2b803a27424f2413635ec4bdc9269d-d42a5c9ac5dd3e55-01', '2027-01-03 12:34:45.514552+00');
INSERT INTO identity.event_log VALUES ('01a2db8b-8d42-77dc-98da-b2462e156cc4', 3, 4866621903502379008, 'identity.user.changed.v1', '6dd26d80-715c-4ad0-a205-820d2cb8c4c1', '\x0a2436646432366438302d373135632d346164302d613230352d38323064326362386334633110013207666163746f7273', '00-2c13f1a20db1a9fd756c8902e5856117-1b396660e7825aff-01', '2027-01-03 12:34:45.698115+00');
INSERT INTO identity.event_log VALUES ('01a2db8b-8e04-7514-98c6-f48107c90d8a', 4, 1956888597212110336, 'identity.directory.changed.v1', '01a2db8b-8deb-72ed-9fa9-3766e31a175b', '\x0a2430316132646238622d386465622d373265642d396661392d33373636653331613137356210011a0d73746166662e6578616d706c65222430316130643838662d373831362d373732392d626238362d3461346563303337393736663205456e747261', '00-006018b5ee1714d311eb9534520981fc-e26fb72435168888-01', '2027-01-03 12:34:45.892262+00');
INSERT INTO identity.event_log VALUES ('01a2db8b-8eec-73cf-b9ce-814518429b7a', 5, 7823491015022125056, 'identity.user.changed.v1', '9668af11-eb59-4892-a40a-6a7e8b1e623a', '\x0a2439363638616631312d656235392d343839322d613430612d3661376538623165363233611001320c6469726563746f72795f6964', '00-b51bc887d9032aa26ff22fcdff0e3dd5-fcb9f218ec33f8bd-01', '2027-01-03 12:34:46.124675+00');
INSERT INTO identity.event_log VALUES ('01a2db8b-9268-7017-b02c-9f8f453bcf85', 6, 604671671582682752, 'identity.directory.changed.v1', '01a2db8b-8deb-72ed-9fa9-3766e31a175b', '\x0a2430316132646238622d386465622d373265642d396661392d33373636653331613137356210021a0d73746166662e6578616d706c65222430316130643838662d373831362d373732392d626238362d3461346563303337393736662a0c7265736f757263655f6b65793205456e747261', '00-4aa33389358d3480997364a9dd4629c7-fb6e2bfdb62e4767-01', '2027-01-03 12:34:47.016948+00');
INSERT INTO identity.event_log VALUES ('01a2db8b-9421-77e8-b19d-8041353a20a8', 7, 4265443099417782784, 'identity.service_account.changed.v1', '01a2db8b-9416-7591-bb66-554178583c84', '\x0a2430316132646238622d393431362d373539312d626236362d35353431373835383363383410011a2430316130643838662d373831362d373732392d626238362d346134656330333739373666', '00-a3455771d7072b4f0117e267fd335308-45e2ae52141c3f3b-01', '2027-01-03 12:34:47.457836+00');
INSERT INTO identity.event_log VALUES ('01a2db8b-9794-7397-b720-c49ba0dc0509', 8, 4532119874292746240, 'identity.directory.changed.v1', '01a2db8b-8deb-72ed-9fa9-3766e31a175b', '\x0a2430316132646238622d386465622d373265642d396661392d33373636653331613137356210031a0d73746166662e6578616d706c65222430316130643838662d373831362d373732392d626238362d3461346563303337393736662a0a7363696d5f746f6b656e3205456e747261', '00-25b330e9a06defb39eb17a22c8ba5ac7-f86897162e73c12f-01', '2027-01-03 12:34:48.340634+00');
INSERT INTO identity.event_log VALUES ('01a2db8b-97b4-72dc-8ce9-cbd48fc375b9', 9, 462357647060660096, 'identity.user.changed.v1', '34a75e36-6eb2-46f9-8f66-bbb1063d3dd7', '\x0a2433346137356533362d366562322d343666392d386636362d62626231303633643364643710011a2430316132646238622d386465622d373265642d396661392d3337363665333161313735622001321170726f766973696f6e65645f62795f6964', '00-75f92d62edff27075932e70c1c11ef7c-63f6bb9cb1340455-01', '2027-01-03 12:34:48.37284+00');
INSERT INTO identity.event_log VALUES ('01a2db8b-97e6-7149-8009-d021172776ca', 10, 5768572122531021824, 'identity.user.changed.v1', '53bbc7a8-da9e-4128-958e-fc6384d41129', '\x0a2435336262633761382d646139652d343132382d393538652d66633633383464343131323910011a2430316132646238622d386465622d373265642d396661392d3337363665333161313735622001321170726f766973696f6e65645f62795f6964', '00-724962533cec96ea44353178c7a9d4b3-06164cbf3ddf4ada-01', '2027-01-03 12:34:48.422602+00');
INSERT INTO identity.event_log VALUES ('01a2db8b-982c-73c3-b3ea-b4dc586e3678', 11, 1105297503340631552, 'identity.user.changed.v1', '53bbc7a8-da9e-4128-958e-fc6384d41129', '\x0a2435336262633761382d646139652d343132382d393538652d66633633383464343131323910031a2430316132646238622d386465622d373265642d396661392d3337363665333161313735622001', '00-62c9fa5565213d1253647fc9e5d0f9cc-43274a3920bb6bdf-01', '2027-01-03 12:34:48.492703+00');
INSERT INTO identity.event_log VALUES ('01a2db8b-a1e2-75ab-bd51-f24dd94d08f7', 12, 5721792487736473600, 'identity.user.changed.v1', 'b49ea4fa-07b9-4bd7-8928-cf47c0ae4670', '\x0a2462343965613466612d303762392d346264372d383932382d63663437633061653436373010011a2430316132646238622d386465622d373265642d396661392d3337363665333161313735622001321170726f766973696f6e65645f62795f6964', '00-92563b1d81a5011a8c12ab5737990fd6-87b298b270c3255c-01', '2027-01-03 12:34:50.978956+00');
INSERT INTO identity.event_log VALUES ('01a2db8b-a23f-707a-becc-bce5cc6e907a', 13, 4552614296026969088, 'identity.user.changed.v1', 'b49ea4fa-07b9-4bd7-8928-cf47c0ae4670', '\x0a2462343965613466612d303762392d346264372d383932382d63663437633061653436373010031a2430316132646238622d386465622d373265642d396661392d3337363665333161313735622001', '00-93bebf0b6f874fbfe453a7ec57b379c0-764e57732106e1ae-01', '2027-01-03 12:34:51.071178+00');
INSERT INTO identity.event_log VALUES ('01a2db8b-a2f4-7517-987e-6cb6e26f5ccd', 14, 6838889481168561152, 'identity.service_account.changed.v1', '01a2db8b-a2e7-7526-bb5c-86db97664095', '\x0a2430316132646238622d613265372d373532362d626235632d38366462393736363430393510011a2430316130643838662d373831362d373732392d626238362d3461346563303337393736662a117065726d697373696f6e732e636865636b3a0a6b756265726e65746573422273797374656d3a736572766963656163636f756e743a73686f703a62696c6c696e67', '00-963150da325a7f86cfd75ae81554a42f-96cb98d3b570b936-01', '2027-01-03 12:34:51.253008+00');
INSERT INTO identity.event_log VALUES ('01a2db8b-a9b0-74a1-853e-0d1b9d691093', 15, 839783234349734016, 'identity.service_account.changed.v1', '01a2db8b-a9a1-7760-bfc3-7c8f00cf1711', '\x0a2430316132646238622d613961312d373736302d626663332d37633866303063663137313110011a2466326232373330622d356135322d343738342d396438382d383063663165383537613931222430316132646238622d613434302d373564352d386339342d653430626133333662323430', '00-0a9de30afd7de08f4e8e770f74de1e3a-bc0a1a86b3135307-01', '2027-01-03 12:34:52.976081+00');
INSERT INTO identity.event_log VALUES ('01a2db8b-ab81-7538-8bc5-bfe2e1e9afa3', 16, 4724158294917682176, 'identity.social_provider.changed.v1', '01a2db8b-ab66-740b-900a-204d21befde3', '\x0a2430316132646238622d616236362d373430622d393030612d323034643231626566646533122430316130643838662d373831362d373732392d626238362d346134656330333739373666', '00-b9e7ec37885dbbddbd842f6c865e8a24-14e65d80d7b729c1-01', '2027-01-03 12:34:53.441097+00');
INSERT INTO identity.event_log VALUES ('01a2db8b-ac81-72c6-b494-46ed75027c40', 17, 1735161310595068928, 'identity.user.changed.v1', 'b519c9fb-c71c-40fa-8f40-89bf02fdcf25', '\x0a2462353139633966622d633731632d343066612d386634302d3839626630326664636632351001320f6964656e746974795f6c696e6b6564422430316132646238622d616337322d373132372d623765322d363862636331363232396335', '00-3886bbc5f7e7f742d88215657c11c74a-2b13fac77a755af2-01', '2027-01-03 12:34:53.697282+00');
INSERT INTO identity.event_log VALUES ('01a2db8b-b05e-73d7-a377-1a11432c096c', 18, 8724052497189014528, 'identity.service_account.changed.v1', '01a2db8b-b055-74de-9b86-73182911a5c1', '\x0a2430316132646238622d623035352d373464652d396238362d37333138323931316135633110011a2430316130643838662d373831362d373732392d626238362d3461346563303337393736662a0f64656c697665726965732e726561642a116f7065726174696f6e732e6d616e6167652a0e74656d706c617465732e72656164', '00-9a29e629cf10721b573a9c4dfb0d50e3-9e83090657d52b76-01', '2027-01-03 12:34:54.6869+00');
INSERT INTO identity.event_log_bounds VALUES (1, 18, 1, 2216371542510209024);
INSERT INTO identity.factors VALUES ('01a2db8b-8c65-73ce-8ab9-fc9d944edf54', '6dd26d80-715c-4ad0-a205-820d2cb8c4c1', 'app', '', '\x68cc0344071ac4637f45968e03991c642210c70ac372f61d49d11339b8969e36bc259021d9d18ee3bba90c713c1845bf', 59965989, '2027-01-03 12:34:45.477442+00', NULL);
INSERT INTO identity.factors VALUES ('01a2db8b-8c65-73ce-8ab9-fc9e8115f164', '6dd26d80-715c-4ad0-a205-820d2cb8c4c1', 'recovery_code', '', '\x3d8cd63cbb7cad4cbbbae726bf8247020036caac8add83662651d23c3aef211e', 0, '2027-01-03 12:34:45.477708+00', NULL);
INSERT INTO identity.factors VALUES ('01a2db8b-8c65-73ce-8ab9-fc9fd9745a12', '6dd26d80-715c-4ad0-a205-820d2cb8c4c1', 'recovery_code', '', '\xc4d0d978410a9a64e47782bf3b396a2b469af892960762a713abe7a014ac9db7', 0, '2027-01-03 12:34:45.477733+00', NULL);
INSERT INTO identity.factors VALUES ('01a2db8b-8c65-73ce-8ab9-fca0c65d8db7', '6dd26d80-715c-4ad0-a205-820d2cb8c4c1', 'recovery_code', '', '\x9d993dbb03dce6e0060d7681883dd6ca14b3f853ae32e7e0ae03486a4dcd06e3', 0, '2027-01-03 12:34:45.477759+00', NULL);
INSERT INTO identity.factors VALUES ('01a2db8b-8c65-73ce-8ab9-fca1410d67ee', '6dd26d80-715c-4ad0-a205-820d2cb8c4c1', 'recovery_code', '', '\x09725ac60066e82d2c023f48b8efc47462ab7d2fbf26a72713a214439d734f6d', 0, '2027-01-03 12:34:45.477783+00', NULL);
INSERT INTO identity.factors VALUES ('01a2db8b-8c65-73ce-8ab9-fca233a5ce4c', '6dd26d80-715c-4ad0-a205-820d2cb8c4c1', 'recovery_code', '', '\x78def9f11942aced3c045214b76225d6eef8d1e3485d94f87ffe8604952010f3', 0, '2027-01-03 12:34:45.477806+00', NULL);
INSERT INTO identity.factors VALUES ('01a2db8b-8c65-73ce-8ab9-fca37310d99e', '6dd26d80-715c-4ad0-a205-820d2cb8c4c1', 'recovery_code', '', '\x5bc9ff4f690cea0948c870ddc4e40d4830ef11d6e33add84b1aae51b7d356b77', 0, '2027-01-03 12:34:45.477828+00', NULL);
INSERT INTO identity.factors VALUES ('01a2db8b-8c65-73ce-8ab9-fca45463b917', '6dd26d80-715c-4ad0-a205-820d2cb8c4c1', 'recovery_code', '', '\xe422217e2f64f16e915a0da556842cf0af97a5c83528386362703fa54b25c961', 0, '2027-01-03 12:34:45.47785+00', NULL);
INSERT INTO identity.factors VALUES ('01a2db8b-8c65-73ce-8ab9-fca5040beaa5', '6dd26d80-715c-4ad0-a205-820d2cb8c4c1', 'recovery_code', '', '\xd631c1a89f039274ca5a7ce9af94c1fe09feb154df4ea258e485ace9dc4c5fb8', 0, '2027-01-03 12:34:45.477873+00', NULL);
INSERT INTO identity.factors VALUES ('01a2db8b-8c65-73ce-8ab9-fca60671b24d', '6dd26d80-715c-4ad0-a205-820d2cb8c4c1', 'recovery_code', '', '\x8babe3243845b6fdf2fa301f0859ca2438cd6c4791dedca4ea2e4b4bb730daac', 0, '2027-01-03 12:34:45.477898+00', NULL);
INSERT INTO identity.factors VALUES ('01a2db8b-8c65-73ce-8ab9-fca7a2c8fab9', '6dd26d80-715c-4ad0-a205-820d2cb8c4c1', 'recovery_code', '', '\xc764ddf0c6195df69533a98cd8cb003bf01f87def8b48c6e9a82818c284ef2f7', 0, '2027-01-03 12:34:45.477921+00', NULL);
INSERT INTO identity.factors VALUES ('01a2db8b-8d15-7529-9818-436a49245ec3', '6dd26d80-715c-4ad0-a205-820d2cb8c4c1', 'passkey', '', '\x7b2263726564223a7b226174746573746174696f6e223a7b2264617461223a224e6f6e65222c226d65746164617461223a224e6f6e65227d2c226174746573746174696f6e5f666f726d6174223a226e6f6e65222c226261636b75705f656c696769626c65223a66616c73652c226261636b75705f7374617465223a66616c73652c22636f756e746572223a302c2263726564223a7b226b6579223a7b2245435f454332223a7b226375727665223a22534543503235365231222c2278223a224154303662545963565174314c374a637379714b437030784f6c715f644c353637444a30697a7668547463222c2279223a22646d47386d75504e73573173686c387852505166374a716d3846576f6d384a4e36397659316f6241586759227d7d2c22747970655f223a224553323536227d2c22637265645f6964223a2275337a61684f37684a70625734394c53563577723239746c4a53676b39787946455a52787a75594b553249222c22657874656e73696f6e73223a7b226170706964223a224e6f74526571756573746564222c22637265645f70726f7073223a2249676e6f726564222c22637265645f70726f74656374223a2249676e6f726564222c22686d61635f6372656174655f736563726574223a224e6f74526571756573746564227d2c22726567697374726174696f6e5f706f6c696379223a227265717569726564222c227472616e73706f727473223a6e756c6c2c22757365725f7665726966696564223a747275657d7d', 0, '2027-01-03 12:34:45.653222+00', NULL);
INSERT INTO identity.factors VALUES ('01a2db8b-ad5a-7474-8b73-45fa3436e40f', 'fbc9c3b3-e539-4f92-8b99-4618f14bdc68', 'passkey', '', '\x7b2263726564223a7b226174746573746174696f6e223a7b2264617461223a224e6f6e65222c226d65746164617461223a224e6f6e65227d2c226174746573746174696f6e5f666f726d6174223a226e6f6e65222c226261636b75705f656c696769626c65223a66616c73652c226261636b75705f7374617465223a66616c73652c22636f756e746572223a302c2263726564223a7b226b6579223a7b2245435f454332223a7b226375727665223a22534543503235365231222c2278223a224e4771324b4d73722d727836614e7a66316d42302d2d784a392d6c7230306141644f4f626a516241476577222c2279223a22302d704a39584a356e78766d37696e624d6976414a32314d456f7535444667636c324d6244666f4f77616f227d7d2c22747970655f223a224553323536227d2c22637265645f6964223a225953566b6c384d4d424f695044344b543445714b7372364a6777756d526b31546272487a4c75346c6e596f222c22657874656e73696f6e73223a7b226170706964223a224e6f74526571756573746564222c22637265645f70726f7073223a2249676e6f726564222c22637265645f70726f74656374223a2249676e6f726564222c22686d61635f6372656174655f736563726574223a224e6f74526571756573746564227d2c22726567697374726174696f6e5f706f6c696379223a227265717569726564222c227472616e73706f727473223a6e756c6c2c22757365725f7665726966696564223a747275657d7d', 0, '2027-01-03 12:34:53.915018+00', NULL);
INSERT INTO identity.factors VALUES ('01a2db8b-ad5b-7288-8376-cefcdb34a39f', 'fbc9c3b3-e539-4f92-8b99-4618f14bdc68', 'recovery_code', '', '\x88f5c0fd2bc145c8a7af8a9a7b86f2dd58cfe74ba57755d07f511dca3e762b84', 0, '2027-01-03 12:34:53.915212+00', NULL);
INSERT INTO identity.factors VALUES ('01a2db8b-ad5b-7288-8376-cefda93ef6f6', 'fbc9c3b3-e539-4f92-8b99-4618f14bdc68', 'recovery_code', '', '\x2e09e0e2314670eb1a60fe04855fb5557d60154788a0dd919dea1f1891fe6015', 0, '2027-01-03 12:34:53.915224+00', NULL);
INSERT INTO identity.factors VALUES ('01a2db8b-ad5b-7288-8376-cefed70c4b70', 'fbc9c3b3-e539-4f92-8b99-4618f14bdc68', 'recovery_code', '', '\x1297c8d6ab7db57d7cdbe79dd1b4e74f853395885a79722d5740c6bde9d147f4', 0, '2027-01-03 12:34:53.915234+00', NULL);
INSERT INTO identity.factors VALUES ('01a2db8b-ad5b-7288-8376-ceffdd727e4b', 'fbc9c3b3-e539-4f92-8b99-4618f14bdc68', 'recovery_code', '', '\x8ccb5c0f1a0d109d1a780c2a6bb492da58c8eed869b78caad10291aa3f17c79f', 0, '2027-01-03 12:34:53.915244+00', NULL);
INSERT INTO identity.factors VALUES ('01a2db8b-ad5b-7288-8376-cf00d987b780', 'fbc9c3b3-e539-4f92-8b99-4618f14bdc68', 'recovery_code', '', '\x81797bf4e365bd97eda1a595a66346daae5a4fb7d9625e56007b3b4a5029c4fd', 0, '2027-01-03 12:34:53.915255+00', NULL);
INSERT INTO identity.factors VALUES ('01a2db8b-ad5b-7288-8376-cf01cd82ffa7', 'fbc9c3b3-e539-4f92-8b99-4618f14bdc68', 'recovery_code', '', '\x138d6d14013227b1adc624dd4514ab8aecee1138dbb52a2dfaeea58e53fc4fbe', 0, '2027-01-03 12:34:53.91527+00', NULL);
INSERT INTO identity.factors VALUES ('01a2db8b-ad5b-7288-8376-cf02cb9cca1b', 'fbc9c3b3-e539-4f92-8b99-4618f14bdc68', 'recovery_code', '', '\xb4e89e40a81b4c433cc921e9f8a28ce822073fd0d66c23cc808cc655ba1d549f', 0, '2027-01-03 12:34:53.915281+00', NULL);
INSERT INTO identity.factors VALUES ('01a2db8b-ad5b-7288-8376-cf03ab737d93', 'fbc9c3b3-e539-4f92-8b99-4618f14bdc68', 'recovery_code', '', '\xd98eb1aee6e5e69f5fed2e7c9c1c1fc569b5c7696ce0ef4491e266c33f2b844c', 0, '2027-01-03 12:34:53.915292+00', NULL);
INSERT INTO identity.factors VALUES ('01a2db8b-ad5b-7288-8376-cf04cf398a04', 'fbc9c3b3-e539-4f92-8b99-4618f14bdc68', 'recovery_code', '', '\x852465cfd8733f445e86f73cb12bb55cf4e92cc754f813b5b0ba07eca777e3da', 0, '2027-01-03 12:34:53.915303+00', NULL);
INSERT INTO identity.factors VALUES ('01a2db8b-ad5b-7288-8376-cf0529eac4fb', 'fbc9c3b3-e539-4f92-8b99-4618f14bdc68', 'recovery_code', '', '\x625aab6de83ae5b79c4827d04be22ae081e3db658af883fc193a3f7d5305ec80', 0, '2027-01-03 12:34:53.915313+00', NULL);
INSERT INTO identity.formats VALUES (2, '-- Each column has a constant default or none, so no row is rewritten. The table is locked for a moment, and then for' || chr(10) || '-- the time in which the empty index is made.' || chr(10) || '' || chr(10) || '-- An earlier address whose reader wants the account back; empty if there is no dispute.' || chr(10) || 'ALTER TABLE users ADD COLUMN former_email varchar(254) NOT NULL DEFAULT '''';' || chr(10) || '-- The time at which that address gets the account. Missing if an administrator must decide.' || chr(10) || 'ALTER TABLE users ADD COLUMN dispute_ends_at timestamptz;' || chr(10) || '-- Every second, Usher looks for disputes that end.' || chr(10) || 'CREATE INDEX users_dispute_ends_at ON users (dispute_ends_at) WHERE dispute_ends_at IS NOT NULL;' || chr(10) || '' || chr(10) || '-- The time zone of the pages; empty if the person has not chosen one.' || chr(10) || 'ALTER TABLE users ADD COLUMN time_zone varchar(64) NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- The address that the account gets when this link expires unused; empty for other links.' || chr(10) || 'ALTER TABLE challenges ADD COLUMN replacement varchar(254) NOT NULL DEFAULT '''';' || chr(10) || '-- Every second, Usher looks for addresses to replace.' || chr(10) || 'CREATE INDEX challenges_replacements ON challenges (expires_at) WHERE replacement <> '''' AND used_at IS NULL;' || chr(10) || '' || chr(10) || '-- The claims that an application has asked for by name, for its ID tokens.' || chr(10) || 'ALTER TABLE client_sessions ADD COLUMN id_token_claims varchar(200) NOT NULL DEFAULT '''';' || chr(10) || '-- The time at which Usher found that the person had lost their access to the application.' || chr(10) || 'ALTER TABLE client_sessions ADD COLUMN access_lost_at timestamptz;' || chr(10) || '-- When an application changes, Usher looks at its sign-ins. Building the index locks the table for writing: about a' || chr(10) || '-- second for a million sign-ins.' || chr(10) || 'CREATE INDEX client_sessions_application ON client_sessions (application_id, id);' || chr(10) || '' || chr(10) || '-- The application for which a person has created their own account, and when. Null for invited people.' || chr(10) || 'ALTER TABLE users ADD COLUMN signed_up_with uuid;' || chr(10) || 'ALTER TABLE users ADD COLUMN signed_up_at timestamptz;' || chr(10) || '' || chr(10) || '-- The number to which a code was sent that the person has entered. It counts while it is equal to `phone`.' || chr(10) || 'ALTER TABLE users ADD COLUMN confirmed_phone varchar(16) NOT NULL DEFAULT '''';' || chr(10) || '-- The time since which the person has had a passkey or an authenticator app. Null while they have none.' || chr(10) || 'ALTER TABLE users ADD COLUMN first_factor_at timestamptz;' || chr(10) || '-- The wrong codes since the last right one, and the end of the pause that they have caused.' || chr(10) || 'ALTER TABLE users ADD COLUMN wrong_codes integer NOT NULL DEFAULT 0;' || chr(10) || 'ALTER TABLE users ADD COLUMN codes_paused_until timestamptz;' || chr(10) || '-- The first administrator who wants to remove all factors, and the time of the removal once a second one agrees.' || chr(10) || 'ALTER TABLE users ADD COLUMN reset_requester_id uuid;' || chr(10) || 'ALTER TABLE users ADD COLUMN reset_requested_at timestamptz;' || chr(10) || 'ALTER TABLE users ADD COLUMN reset_due_at timestamptz;' || chr(10) || '-- Every second, Usher looks for factors to remove.' || chr(10) || 'CREATE INDEX users_reset_due_at ON users (reset_due_at) WHERE reset_due_at IS NOT NULL;' || chr(10) || '' || chr(10) || '-- The ways in which the person has proved who they are, separated by spaces, and when they last did.' || chr(10) || 'ALTER TABLE sessions ADD COLUMN methods varchar(100) NOT NULL DEFAULT ''password'';' || chr(10) || 'ALTER TABLE sessions ADD COLUMN proved_at timestamptz;' || chr(10) || 'ALTER TABLE client_sessions ADD COLUMN methods varchar(100) NOT NULL DEFAULT ''password'';' || chr(10) || '' || chr(10) || '-- The progress of a challenge for a second factor, as JSON, and the session that it strengthens.' || chr(10) || 'ALTER TABLE challenges ADD COLUMN state text NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE challenges ADD COLUMN session_id uuid;' || chr(10) || '' || chr(10) || '-- Passkeys, authenticator apps and recovery codes.' || chr(10) || 'CREATE TABLE factors (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    user_id uuid NOT NULL REFERENCES users (id) ON DELETE CASCADE,' || chr(10) || '    kind varchar(16) NOT NULL,' || chr(10) || '    display_name varchar(200) NOT NULL,' || chr(10) || '    -- The public key of a passkey, the encrypted secret of an app, or the hash of a recovery code.' || chr(10) || '    data bytea NOT NULL,' || chr(10) || '    -- The time step of the last code of an app.' || chr(10) || '    last_step bigint NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    last_used_at timestamptz' || chr(10) || ');' || chr(10) || 'CREATE INDEX factors_user ON factors (user_id);' || chr(10) || '' || chr(10) || '-- The browsers in which a password is enough, because the person has proved a second factor there.' || chr(10) || 'CREATE TABLE remembered_browsers (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    user_id uuid NOT NULL REFERENCES users (id) ON DELETE CASCADE,' || chr(10) || '    is_strong boolean NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX remembered_browsers_user ON remembered_browsers (user_id);' || chr(10) || '-- Old rows are deleted every hour.' || chr(10) || 'CREATE INDEX remembered_browsers_created_at ON remembered_browsers (created_at);' || chr(10) || '' || chr(10) || '-- The providers of OpenID Connect at which people sign in, each perhaps with an LDAP server that finds them.' || chr(10) || 'CREATE TABLE directories (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    version integer NOT NULL,' || chr(10) || '    display_name varchar(200) NOT NULL,' || chr(10) || '    issuer varchar(500) NOT NULL UNIQUE,' || chr(10) || '    client_id varchar(500) NOT NULL,' || chr(10) || '    -- This and `ldap_password` are encrypted.' || chr(10) || '    client_secret bytea NOT NULL,' || chr(10) || '    trusts_mfa boolean NOT NULL,' || chr(10) || '    ldap_url varchar(500) NOT NULL,' || chr(10) || '    ldap_bind_name varchar(500) NOT NULL,' || chr(10) || '    ldap_password bytea NOT NULL,' || chr(10) || '    ldap_base varchar(500) NOT NULL,' || chr(10) || '    ldap_filter text NOT NULL,' || chr(10) || '    authorities text NOT NULL,' || chr(10) || '    -- Identifiers, separated by spaces.' || chr(10) || '    search_organisations text NOT NULL,' || chr(10) || '    -- Whether the last token had the claim that vouches for an address. Null before the first sign-in.' || chr(10) || '    has_address_claim boolean,' || chr(10) || '    last_failure varchar(500) NOT NULL,' || chr(10) || '    last_failure_at timestamptz,' || chr(10) || '    created_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || 'CREATE TABLE directory_domains (' || chr(10) || '    domain varchar(254) NOT NULL PRIMARY KEY,' || chr(10) || '    directory_id uuid NOT NULL REFERENCES directories (id) ON DELETE CASCADE' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- The person''s identity in a directory. The subject counts only while the directory is set.' || chr(10) || 'ALTER TABLE users ADD COLUMN directory_id uuid REFERENCES directories (id) ON DELETE SET NULL;' || chr(10) || 'ALTER TABLE users ADD COLUMN directory_subject varchar(255) NOT NULL DEFAULT '''';' || chr(10) || 'CREATE UNIQUE INDEX users_directory ON users (directory_id, directory_subject) WHERE directory_id IS NOT NULL;' || chr(10) || '-- False if `password_hash` is random, because a directory has replaced the password.' || chr(10) || 'ALTER TABLE users ADD COLUMN has_password boolean NOT NULL DEFAULT true;' || chr(10) || '' || chr(10) || '-- For a sign-in at a directory: its time there, and the latest end of the session and its tokens.' || chr(10) || 'ALTER TABLE sessions ADD COLUMN authenticated_at timestamptz;' || chr(10) || 'ALTER TABLE sessions ADD COLUMN ends_at timestamptz;' || chr(10) || 'ALTER TABLE client_sessions ADD COLUMN ends_at timestamptz;' || chr(10) || '', '0.5.0+cb3d498', 1);
INSERT INTO identity.formats VALUES (4, '-- The runs of `usher after-restore`.' || chr(10) || 'CREATE TABLE restores (' || chr(10) || '    id uuid PRIMARY KEY,' || chr(10) || '    created_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- What a copy needs if an event is late or lost. Each column has a constant default or none, so no row is rewritten.' || chr(10) || 'ALTER TABLE users ADD COLUMN deactivated_at timestamptz;' || chr(10) || 'ALTER TABLE users ADD COLUMN suspended_at timestamptz;' || chr(10) || 'ALTER TABLE users ADD COLUMN given_up_email text;' || chr(10) || 'ALTER TABLE former_users ADD COLUMN is_erased boolean NOT NULL DEFAULT false;' || chr(10) || 'ALTER TABLE former_users ADD COLUMN replaced_by uuid;' || chr(10) || '' || chr(10) || '-- A draft has no rows in `directory_domains`, so no release sends anybody to it.' || chr(10) || 'ALTER TABLE directories ADD COLUMN draft_domains text NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE directories ADD COLUMN has_passed_trial boolean NOT NULL DEFAULT false;' || chr(10) || 'ALTER TABLE scim_requests ADD COLUMN resource_name text NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- For thousands of directories. Earlier releases have at most 100, so these indexes are built at once.' || chr(10) || 'ALTER TABLE directories ADD COLUMN twins_searched_at timestamptz;' || chr(10) || 'CREATE INDEX directories_searchable ON directories (id) WHERE search_organisations <> '''';' || chr(10) || 'CREATE INDEX directory_domains_of_directory ON directory_domains (directory_id, domain);' || chr(10) || 'CREATE INDEX scim_tokens_of_directory ON scim_tokens (directory_id);' || chr(10) || '' || chr(10) || '-- The words of their names and domains, to search by.' || chr(10) || 'ALTER TABLE directories ADD COLUMN indexed_version integer NOT NULL DEFAULT 0;' || chr(10) || 'CREATE TABLE directory_words (' || chr(10) || '    word bytea NOT NULL,' || chr(10) || '    directory_id uuid NOT NULL REFERENCES directories (id) ON DELETE CASCADE,' || chr(10) || '    is_stale boolean NOT NULL,' || chr(10) || '    PRIMARY KEY (word, directory_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX directory_words_of_directory ON directory_words (directory_id);' || chr(10) || '' || chr(10) || '-- Finds a leaver who returns. Building it reads the table of users once.' || chr(10) || 'CREATE INDEX users_leavers ON users (leaver_external_id_hash) WHERE leaver_external_id_hash IS NOT NULL;' || chr(10) || '' || chr(10) || '-- The people of directories who may or may not own an account.' || chr(10) || 'CREATE TABLE directory_conflicts (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    directory_id uuid NOT NULL REFERENCES directories (id) ON DELETE CASCADE,' || chr(10) || '    account_id uuid NOT NULL REFERENCES users (id) ON DELETE CASCADE,' || chr(10) || '    claimant_hash bytea NOT NULL,' || chr(10) || '    kind integer NOT NULL,' || chr(10) || '    is_sso boolean NOT NULL,' || chr(10) || '    claimant_name text NOT NULL,' || chr(10) || '    claimant_email text NOT NULL,' || chr(10) || '    claimant_id text NOT NULL,' || chr(10) || '    is_claimant_active boolean NOT NULL,' || chr(10) || '    account_email text NOT NULL,' || chr(10) || '    own_account_id uuid REFERENCES users (id) ON DELETE CASCADE,' || chr(10) || '    is_same_person boolean,' || chr(10) || '    attempted_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE UNIQUE INDEX directory_conflicts_claimant ON directory_conflicts (directory_id, claimant_hash, account_id);' || chr(10) || 'CREATE INDEX directory_conflicts_of_directory ON directory_conflicts (directory_id, id);' || chr(10) || 'CREATE INDEX directory_conflicts_account ON directory_conflicts (account_id);' || chr(10) || 'CREATE INDEX directory_conflicts_own_account ON directory_conflicts (own_account_id);' || chr(10) || 'CREATE INDEX directory_conflicts_email ON directory_conflicts (claimant_email);' || chr(10) || '' || chr(10) || 'ALTER TABLE scim_users ADD COLUMN replaces_soft_deleted boolean NOT NULL DEFAULT false;' || chr(10) || '' || chr(10) || '-- The list of suspended users. Writes to the table wait while it is read once.' || chr(10) || 'CREATE INDEX users_suspended ON users (created_at, id) WHERE status = ''suspended'';' || chr(10) || '' || chr(10) || '-- The workload that signs in without the secret. The defaults are constant, so no row is rewritten.' || chr(10) || 'ALTER TABLE service_accounts ADD COLUMN workload_issuer text NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE service_accounts ADD COLUMN workload_subject text NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- The settings that a file of `usher apply` keeps with a key. No row is rewritten.' || chr(10) || 'ALTER TABLE resource_keys ADD COLUMN secret_version integer NOT NULL DEFAULT 0;' || chr(10) || 'ALTER TABLE resource_keys ADD COLUMN is_protected boolean NOT NULL DEFAULT false;' || chr(10) || '' || chr(10) || '-- For the deletion of a root. Writes to each table wait while it is read once: about a second for a million rows.' || chr(10) || 'CREATE INDEX service_accounts_organisation ON service_accounts (organisation_id);' || chr(10) || 'CREATE INDEX client_sessions_organisation ON client_sessions (organisation_id) WHERE organisation_id IS NOT NULL;' || chr(10) || 'CREATE INDEX challenges_organisation ON challenges (organisation_id) WHERE organisation_id IS NOT NULL;' || chr(10) || 'CREATE INDEX sign_ins_application ON sign_ins (application_id) WHERE application_id IS NOT NULL;' || chr(10) || 'CREATE INDEX users_signed_up_with ON users (signed_up_with) WHERE signed_up_with IS NOT NULL;' || chr(10) || '' || chr(10) || '-- The queue of erasures. By the default, every account that an earlier release removes is looked at.' || chr(10) || '-- Writes to each table wait while it is read once: about a second for a million rows.' || chr(10) || 'ALTER TABLE former_users ADD COLUMN erased_at timestamptz;' || chr(10) || 'ALTER TABLE former_users ADD COLUMN clear_at timestamptz DEFAULT ''1970-01-01T00:00:00+00:00'';' || chr(10) || 'CREATE INDEX former_users_due ON former_users (clear_at) WHERE clear_at IS NOT NULL;' || chr(10) || 'CREATE INDEX former_users_replaced_by ON former_users (replaced_by) WHERE replaced_by IS NOT NULL;' || chr(10) || 'CREATE INDEX challenges_address ON challenges (address) WHERE user_id IS NULL;' || chr(10) || 'CREATE INDEX device_logins_session ON device_logins (session_id);' || chr(10) || '' || chr(10) || '-- The addresses that accounts have given up. A row outlives its user until the erasure is complete.' || chr(10) || 'CREATE TABLE former_addresses (' || chr(10) || '    user_id uuid NOT NULL,' || chr(10) || '    held_until timestamptz NOT NULL,' || chr(10) || '    email text NOT NULL,' || chr(10) || '    PRIMARY KEY (user_id, held_until, email)' || chr(10) || ');' || chr(10) || 'CREATE INDEX former_addresses_email ON former_addresses (email, held_until);' || chr(10) || '' || chr(10) || '-- Keeps the client IDs of applications and the names of service accounts apart.' || chr(10) || 'CREATE TABLE client_ids (' || chr(10) || '    id uuid PRIMARY KEY,' || chr(10) || '    is_reserved boolean NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- Only new tables, so this file locks nothing that is in use.' || chr(10) || '' || chr(10) || '-- Recent events that Usher''s own consumers depend on. Each gets its number and nonce after its commit.' || chr(10) || 'CREATE TABLE event_log (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    number bigint UNIQUE,' || chr(10) || '    nonce bigint,' || chr(10) || '    routing_key text NOT NULL,' || chr(10) || '    subject uuid NOT NULL,' || chr(10) || '    payload bytea NOT NULL,' || chr(10) || '    traceparent text,' || chr(10) || '    created_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX event_log_unnumbered ON event_log (id) WHERE number IS NULL;' || chr(10) || '' || chr(10) || '-- One row: the last event that was numbered, and the last that was pruned.' || chr(10) || 'CREATE TABLE event_log_bounds (' || chr(10) || '    id integer NOT NULL PRIMARY KEY,' || chr(10) || '    last_number bigint NOT NULL,' || chr(10) || '    pruned_number bigint NOT NULL,' || chr(10) || '    pruned_nonce bigint NOT NULL' || chr(10) || ');' || chr(10) || 'INSERT INTO event_log_bounds VALUES (1, 0, 0, 0);' || chr(10) || '' || chr(10) || '-- Events that the broker has confirmed, until their consumer is done with them.' || chr(10) || 'CREATE TABLE sent_events (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    queue text NOT NULL,' || chr(10) || '    routing_key text NOT NULL,' || chr(10) || '    subject uuid NOT NULL,' || chr(10) || '    payload bytea NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    due_at timestamptz NOT NULL,' || chr(10) || '    overdue_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX sent_events_overdue ON sent_events (queue, overdue_at);' || chr(10) || '' || chr(10) || '-- How far this service has read the logs of the others.' || chr(10) || 'CREATE TABLE event_cursors (' || chr(10) || '    source text NOT NULL PRIMARY KEY,' || chr(10) || '    number bigint NOT NULL,' || chr(10) || '    nonce bigint NOT NULL,' || chr(10) || '    epoch bigint NOT NULL,' || chr(10) || '    gaps bigint NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- Events that a cursor has passed before their consumer had handled them.' || chr(10) || 'CREATE TABLE missed_events (' || chr(10) || '    consumer text NOT NULL,' || chr(10) || '    event_id uuid NOT NULL,' || chr(10) || '    source text NOT NULL,' || chr(10) || '    event bytea NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    is_urgent boolean NOT NULL,' || chr(10) || '    available_at timestamptz NOT NULL,' || chr(10) || '    attempts integer NOT NULL,' || chr(10) || '    PRIMARY KEY (consumer, event_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX missed_events_oldest ON missed_events (consumer, created_at);' || chr(10) || 'CREATE INDEX missed_events_due ON missed_events (consumer, is_urgent DESC, available_at);' || chr(10) || '' || chr(10) || '-- One row: the schedule of the comparison with another service''s originals.' || chr(10) || 'CREATE TABLE full_sync (' || chr(10) || '    id integer NOT NULL PRIMARY KEY,' || chr(10) || '    due_at timestamptz,' || chr(10) || '    gaps bigint NOT NULL,' || chr(10) || '    has_older_process boolean NOT NULL,' || chr(10) || '    run bigint NOT NULL,' || chr(10) || '    restore_run bigint NOT NULL,' || chr(10) || '    after_id uuid' || chr(10) || ');' || chr(10) || 'INSERT INTO full_sync VALUES (1, NULL, 0, false, 0, -1, NULL);' || chr(10) || '' || chr(10) || '-- At most one row: the broker that has last accepted a login.' || chr(10) || 'CREATE TABLE known_broker (' || chr(10) || '    id integer NOT NULL PRIMARY KEY,' || chr(10) || '    fingerprint bytea NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- Leases the events that `outbox::due` selects. A function keeps its plan, also behind PgBouncer.' || chr(10) || '--' || chr(10) || '-- With these settings, PostgreSQL reads outbox_due until it has enough events, and looks up each in outbox_ahead.' || chr(10) || '-- Otherwise it plans for a table that is mostly empty, and reads the whole backlog again for each event.' || chr(10) || 'CREATE FUNCTION claim_events(due_at timestamptz, lease_end timestamptz, max_events bigint) RETURNS SETOF outbox' || chr(10) || 'LANGUAGE plpgsql' || chr(10) || 'SET enable_seqscan = off SET enable_bitmapscan = off SET enable_sort = off SET plan_cache_mode = force_generic_plan' || chr(10) || 'AS $$ BEGIN' || chr(10) || '    -- An array is filled once. A subquery might run again, and lock further rows.' || chr(10) || '    RETURN QUERY UPDATE outbox SET available_at = lease_end WHERE id = ANY(ARRAY(' || chr(10) || '        SELECT id FROM outbox WHERE dead IS NULL AND available_at <= due_at AND (' || chr(10) || '            -- Only outbox_ahead has this order. With EXISTS, an empty table makes any index look as good.' || chr(10) || '            SELECT ahead.position FROM outbox AS ahead' || chr(10) || '            WHERE ahead.subject = outbox.subject AND ahead.dead IS NULL AND ahead.attempts = 0' || chr(10) || '                AND ahead.position < outbox.position' || chr(10) || '            ORDER BY ahead.position DESC LIMIT 1' || chr(10) || '        ) IS NULL ORDER BY available_at, id LIMIT max_events FOR UPDATE SKIP LOCKED' || chr(10) || '    )) RETURNING *;' || chr(10) || 'END $$;' || chr(10) || '' || chr(10) || '-- When a process of 0.3.0 or earlier last used the outbox, in Unix seconds. It polls every second, and PgBouncer passes' || chr(10) || '-- on its name meanwhile. Unlike a row, a sequence makes nobody wait. Each service reads those of all services.' || chr(10) || 'CREATE SEQUENCE older_process_seen_at;' || chr(10) || 'GRANT SELECT ON SEQUENCE older_process_seen_at TO PUBLIC;' || chr(10) || 'CREATE FUNCTION note_older_process() RETURNS trigger' || chr(10) || 'LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp' || chr(10) || 'AS $$ BEGIN' || chr(10) || '    PERFORM setval(' || chr(10) || '        format(''%I.older_process_seen_at'', TG_TABLE_SCHEMA)::regclass, extract(epoch FROM clock_timestamp())::bigint' || chr(10) || '    );' || chr(10) || '    RETURN NULL;' || chr(10) || 'END $$;' || chr(10) || '-- This blocks writes to the outbox until the commit, so it comes last.' || chr(10) || 'CREATE TRIGGER note_older_process BEFORE INSERT OR UPDATE ON outbox FOR EACH STATEMENT' || chr(10) || 'WHEN (current_setting(''application_name'') ~ ''^usher-(identity|organisation|notification)( 0[.]3[.].*)?$'')' || chr(10) || 'EXECUTE FUNCTION note_older_process();' || chr(10) || '', '0.5.0+cb3d498', 1);
INSERT INTO identity.formats VALUES (5, '-- The given and family name, of an account and in a proposed correction. No table is rewritten.' || chr(10) || 'ALTER TABLE users ADD COLUMN given_name text NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE users ADD COLUMN family_name text NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE users ADD COLUMN name_version bigint NOT NULL DEFAULT 0;' || chr(10) || 'ALTER TABLE challenges ADD COLUMN given_name text NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE challenges ADD COLUMN family_name text NOT NULL DEFAULT '''';' || chr(10) || '-- The accounts that may still get these parts from their SCIM record. Sign-ins wait for one scan of the table.' || chr(10) || 'CREATE INDEX users_name_parts_due ON users (id) WHERE name_version = 0 AND provisioned_by IS NOT NULL;' || chr(10) || '-- The time since which a passkey or a linked identity stands for the password. No table is rewritten.' || chr(10) || 'ALTER TABLE users ADD COLUMN passwordless_since timestamptz;' || chr(10) || '-- It tells this release''s changes of a password from those of older ones. No table is rewritten.' || chr(10) || 'ALTER TABLE users ADD COLUMN password_version bigint NOT NULL DEFAULT 0;' || chr(10) || '-- The applications to which somebody has signed in.' || chr(10) || 'CREATE TABLE used_applications (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY' || chr(10) || ');' || chr(10) || '-- True if the person has consented to the scope `api.manage`. No table is rewritten.' || chr(10) || 'ALTER TABLE client_sessions ADD COLUMN has_manage_consent boolean NOT NULL DEFAULT false;' || chr(10) || '-- The listed API that a sign-in has named. No table is rewritten.' || chr(10) || 'ALTER TABLE client_sessions ADD COLUMN api_id uuid;' || chr(10) || '-- The used refresh tokens that may come again. No table is rewritten.' || chr(10) || 'ALTER TABLE client_sessions ADD COLUMN refresh_history text NOT NULL DEFAULT '''';' || chr(10) || '-- The expiry date of a directory''s client secret, and its refusal by the provider. No table is rewritten.' || chr(10) || 'ALTER TABLE directories ADD COLUMN client_secret_expires_on text NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE directories ADD COLUMN is_secret_refused boolean NOT NULL DEFAULT false;' || chr(10) || 'CREATE INDEX directories_secret_expiry ON directories (client_secret_expires_on) WHERE client_secret_expires_on <> '''';' || chr(10) || 'CREATE INDEX directories_secret_refused ON directories (id) WHERE is_secret_refused;' || chr(10) || '-- The progress of signing out the people of a removed domain. Sign-ins wait for one scan of `users`.' || chr(10) || 'ALTER TABLE directories ADD COLUMN sign_out_after_id uuid;' || chr(10) || 'CREATE INDEX directories_signing_out ON directories (sign_out_after_id) WHERE sign_out_after_id IS NOT NULL;' || chr(10) || 'CREATE INDEX users_of_directory ON users (directory_id, id) WHERE directory_id IS NOT NULL;' || chr(10) || '-- API credentials: the service accounts that a root''s owners make. No table is rewritten.' || chr(10) || 'ALTER TABLE service_accounts ADD COLUMN label text NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE service_accounts ADD COLUMN creator_id uuid;' || chr(10) || 'ALTER TABLE service_accounts ADD COLUMN last_used_at timestamptz;' || chr(10) || '-- The providers of social sign-in.' || chr(10) || 'CREATE TABLE social_providers (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    version integer NOT NULL,' || chr(10) || '    preset integer NOT NULL,' || chr(10) || '    display_name text NOT NULL,' || chr(10) || '    issuer text NOT NULL UNIQUE,' || chr(10) || '    client_id text NOT NULL,' || chr(10) || '    client_secret bytea NOT NULL,' || chr(10) || '    client_secret_expires_on text NOT NULL,' || chr(10) || '    is_secret_refused boolean NOT NULL,' || chr(10) || '    authorities text NOT NULL,' || chr(10) || '    is_draft boolean NOT NULL,' || chr(10) || '    has_sent_token boolean NOT NULL,' || chr(10) || '    last_failure text NOT NULL,' || chr(10) || '    last_failure_at timestamptz,' || chr(10) || '    created_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || '-- The identities at social providers with which people sign in.' || chr(10) || 'CREATE TABLE linked_identities (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    user_id uuid NOT NULL REFERENCES users (id) ON DELETE CASCADE,' || chr(10) || '    provider_id uuid NOT NULL REFERENCES social_providers (id) ON DELETE CASCADE,' || chr(10) || '    issuer text NOT NULL,' || chr(10) || '    subject text NOT NULL,' || chr(10) || '    email text NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE UNIQUE INDEX linked_identities_subject ON linked_identities (provider_id, issuer, subject);' || chr(10) || 'CREATE UNIQUE INDEX linked_identities_user ON linked_identities (user_id, provider_id);' || chr(10) || '-- The emails that the people of a deleted social provider are still to get. That of an erased user is dropped.' || chr(10) || 'CREATE TABLE unlink_notices (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    user_id uuid NOT NULL,' || chr(10) || '    provider_name text NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- Releases up to 0.4.0 rename an account without raising `name_version`. That outdates the parts of its name.' || chr(10) || 'CREATE FUNCTION clear_outdated_name_parts() RETURNS trigger LANGUAGE plpgsql' || chr(10) || 'AS $$ BEGIN' || chr(10) || '    NEW.given_name := '''';' || chr(10) || '    NEW.family_name := '''';' || chr(10) || '    NEW.name_version := 0;' || chr(10) || '    RETURN NEW;' || chr(10) || 'END $$;' || chr(10) || 'CREATE TRIGGER clear_outdated_name_parts BEFORE UPDATE OF display_name ON users FOR EACH ROW' || chr(10) || 'WHEN (NEW.display_name <> OLD.display_name AND NEW.name_version = OLD.name_version)' || chr(10) || 'EXECUTE FUNCTION clear_outdated_name_parts();' || chr(10) || '-- Releases up to 0.4.0 keep linked identities, and a passkey as an own way in. So these end here when such a release' || chr(10) || '-- replaces or removes the password, or when SCIM reactivates a leaver (bit 2) who is not linked to its directory.' || chr(10) || 'CREATE FUNCTION end_outdated_sign_in_methods() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT' || chr(10) || 'AS $$ BEGIN' || chr(10) || '    DELETE FROM linked_identities WHERE user_id = NEW.id;' || chr(10) || '    IF NOT NEW.has_password THEN' || chr(10) || '        NEW.passwordless_since := NULL;' || chr(10) || '    END IF;' || chr(10) || '    RETURN NEW;' || chr(10) || 'END $$;' || chr(10) || 'CREATE TRIGGER end_outdated_sign_in_methods BEFORE UPDATE OF password_changed_at, suspension_causes ON users FOR EACH ROW' || chr(10) || 'WHEN ((NEW.password_changed_at <> OLD.password_changed_at AND NEW.password_version = OLD.password_version)' || chr(10) || '    OR ((OLD.suspension_causes & 2) > (NEW.suspension_causes & 2)' || chr(10) || '        AND NEW.provisioned_by = OLD.provisioned_by AND NEW.directory_id IS DISTINCT FROM NEW.provisioned_by))' || chr(10) || 'EXECUTE FUNCTION end_outdated_sign_in_methods();' || chr(10) || '' || chr(10) || '-- The error with which a missed event last failed. No table is rewritten.' || chr(10) || 'ALTER TABLE missed_events ADD COLUMN last_error text NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- The time of an event''s next attempt, which a claim leaves unchanged. No table is rewritten, but the outbox is locked' || chr(10) || '-- until the commit.' || chr(10) || 'ALTER TABLE outbox ADD COLUMN planned_at timestamptz;' || chr(10) || '' || chr(10) || '-- Tells whether more than `skipped` events are unclaimed. As a stable function, it sees the table as it was before the' || chr(10) || '-- calling statement. Without the settings of claim_events, each call would read the pages that a backlog has emptied.' || chr(10) || 'CREATE FUNCTION has_unclaimed_events(due_at timestamptz, skipped bigint) RETURNS boolean' || chr(10) || 'LANGUAGE plpgsql STABLE' || chr(10) || 'SET enable_seqscan = off SET enable_bitmapscan = off SET enable_sort = off SET plan_cache_mode = force_generic_plan' || chr(10) || 'AS $$ BEGIN' || chr(10) || '    -- Only outbox_due has this order. A backlog leaves its dead entries at the other end.' || chr(10) || '    PERFORM FROM outbox WHERE dead IS NULL AND available_at <= due_at ORDER BY available_at DESC OFFSET skipped LIMIT 1;' || chr(10) || '    RETURN FOUND;' || chr(10) || 'END $$;' || chr(10) || '' || chr(10) || '-- Signals for the upgrade gate, in Unix seconds. Unlike a row, a sequence makes nobody wait. Each service reads those' || chr(10) || '-- of all services.' || chr(10) || '' || chr(10) || '-- When a process of 0.5 last said that it runs. Its user need not be the one who migrates.' || chr(10) || 'CREATE SEQUENCE heartbeat_0_5;' || chr(10) || 'GRANT SELECT, UPDATE ON SEQUENCE heartbeat_0_5 TO PUBLIC;' || chr(10) || '' || chr(10) || '-- The mark of the process that has last looked for a second one. The upgrade gate does not read it.' || chr(10) || 'CREATE SEQUENCE process_mark;' || chr(10) || 'GRANT SELECT, UPDATE ON SEQUENCE process_mark TO PUBLIC;' || chr(10) || '' || chr(10) || '-- When a process of 0.4 last used the outbox. It polls every second, and PgBouncer passes on its name meanwhile.' || chr(10) || 'CREATE SEQUENCE outbox_used_0_4;' || chr(10) || 'GRANT SELECT ON SEQUENCE outbox_used_0_4 TO PUBLIC;' || chr(10) || 'CREATE FUNCTION note_process_0_4() RETURNS trigger' || chr(10) || 'LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp' || chr(10) || 'AS $$ BEGIN' || chr(10) || '    PERFORM setval(' || chr(10) || '        format(''%I.outbox_used_0_4'', TG_TABLE_SCHEMA)::regclass, extract(epoch FROM clock_timestamp())::bigint' || chr(10) || '    );' || chr(10) || '    RETURN NULL;' || chr(10) || 'END $$;' || chr(10) || 'CREATE TRIGGER note_process_0_4 BEFORE INSERT OR UPDATE ON outbox FOR EACH STATEMENT' || chr(10) || 'WHEN (current_setting(''application_name'') ~ ''^usher-(identity|organisation|notification) 0[.]4[.]'')' || chr(10) || 'EXECUTE FUNCTION note_process_0_4();' || chr(10) || '', '0.5.0+cb3d498', 1);
INSERT INTO identity.formats VALUES (3, '-- Each column has a constant default or none, so adding it rewrites no row.' || chr(10) || '' || chr(10) || '-- The time of the first password, once the person has changed it. Until then, `password_changed_at` is that time.' || chr(10) || 'ALTER TABLE users ADD COLUMN first_password_at timestamptz;' || chr(10) || '' || chr(10) || '-- For the list of users. Changes of users wait while the index is built.' || chr(10) || 'CREATE INDEX users_created_at ON users (created_at, id);' || chr(10) || '' || chr(10) || 'ALTER TABLE users ADD COLUMN last_sign_in_at timestamptz;' || chr(10) || '-- Open sessions are all that is known of earlier sign-ins.' || chr(10) || 'UPDATE users SET last_sign_in_at = (SELECT max(created_at) FROM sessions WHERE sessions.user_id = users.id)' || chr(10) || '    WHERE id IN (SELECT user_id FROM sessions);' || chr(10) || '' || chr(10) || '-- The number of times that the account''s lockouts were lifted.' || chr(10) || 'ALTER TABLE users ADD COLUMN unlocks integer NOT NULL DEFAULT 0;' || chr(10) || '' || chr(10) || '-- For the count of MFA lockouts. Changes of users wait while the index is built.' || chr(10) || 'CREATE INDEX users_codes_paused_until ON users (codes_paused_until) WHERE codes_paused_until IS NOT NULL;' || chr(10) || '' || chr(10) || 'CREATE TABLE sign_ins (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    user_id uuid NOT NULL REFERENCES users (id) ON DELETE CASCADE,' || chr(10) || '    attempted_at timestamptz NOT NULL,' || chr(10) || '    attempts integer NOT NULL,' || chr(10) || '    outcome integer NOT NULL,' || chr(10) || '    methods text NOT NULL,' || chr(10) || '    application_id uuid,' || chr(10) || '    application_name text NOT NULL,' || chr(10) || '    device_name text NOT NULL,' || chr(10) || '    device_number integer,' || chr(10) || '    network text NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX sign_ins_of_user ON sign_ins (user_id, attempted_at, id);' || chr(10) || '' || chr(10) || '-- The name as SSO last set it. Names from earlier versions have none, and so count as edited.' || chr(10) || 'ALTER TABLE users ADD COLUMN directory_name text NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || 'ALTER TABLE directories ADD COLUMN has_amr_claim boolean;' || chr(10) || 'ALTER TABLE directories ADD COLUMN trial_failure text NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- True for the words of earlier releases, which a timer replaces.' || chr(10) || '-- Altered tables stay locked while the index is built: about a second for a million users.' || chr(10) || 'ALTER TABLE user_words ADD COLUMN is_stale boolean NOT NULL DEFAULT true;' || chr(10) || 'CREATE INDEX user_words_stale ON user_words (user_id) WHERE is_stale;' || chr(10) || '' || chr(10) || '-- The keys by which `usher apply` finds what it has created or adopted.' || chr(10) || 'CREATE TABLE resource_keys (' || chr(10) || '    kind text NOT NULL,' || chr(10) || '    key text NOT NULL,' || chr(10) || '    resource_id uuid NOT NULL,' || chr(10) || '    PRIMARY KEY (kind, key)' || chr(10) || ');' || chr(10) || 'CREATE UNIQUE INDEX resource_keys_resource ON resource_keys (resource_id);' || chr(10) || '' || chr(10) || '-- True for an imported account whose person has not confirmed their address.' || chr(10) || 'ALTER TABLE users ADD COLUMN is_email_unverified boolean NOT NULL DEFAULT false;' || chr(10) || '-- For the count of imported password hashes.' || chr(10) || 'CREATE INDEX users_imported_hashes ON users (id) WHERE substr(password_hash, 1, 9) = ''imported:'';' || chr(10) || '' || chr(10) || '-- The people whom an import has handled. A row outlives its user, so that a second run does not bring them back.' || chr(10) || 'CREATE TABLE imported_people (' || chr(10) || '    subject_hash bytea NOT NULL PRIMARY KEY,' || chr(10) || '    source text NOT NULL,' || chr(10) || '    user_id uuid NOT NULL,' || chr(10) || '    email_hash bytea NOT NULL,' || chr(10) || '    account_hash bytea NOT NULL,' || chr(10) || '    written_at timestamptz' || chr(10) || ');' || chr(10) || 'CREATE UNIQUE INDEX imported_people_user ON imported_people (user_id, source);' || chr(10) || '' || chr(10) || '-- The encrypted key of those hashes, and a row that proves the secret key.' || chr(10) || 'CREATE TABLE import_keys (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    key bytea NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- The `sub` by which the application knows the person. Empty if it is their identifier.' || chr(10) || 'ALTER TABLE client_sessions ADD COLUMN former_subject text NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- The directory that has provisioned or adopted the account with SCIM.' || chr(10) || 'ALTER TABLE users ADD COLUMN provisioned_by uuid REFERENCES directories (id) ON DELETE SET NULL;' || chr(10) || 'CREATE INDEX users_provisioned_by ON users (provisioned_by) WHERE provisioned_by IS NOT NULL;' || chr(10) || '-- Bits: 1 for an administrator, 2 for the directory. They count only while the status is `suspended`.' || chr(10) || 'ALTER TABLE users ADD COLUMN suspension_causes integer NOT NULL DEFAULT 0;' || chr(10) || '-- The hash of the `externalId` that the SCIM user had when `provisioned_by` last deactivated them.' || chr(10) || 'ALTER TABLE users ADD COLUMN leaver_external_id_hash bytea;' || chr(10) || '' || chr(10) || '-- At most two of a directory are valid. A few revoked ones stay, so that their use is noticed.' || chr(10) || 'CREATE TABLE scim_tokens (' || chr(10) || '    secret_hash bytea NOT NULL PRIMARY KEY,' || chr(10) || '    directory_id uuid NOT NULL REFERENCES directories (id) ON DELETE CASCADE,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    expires_at timestamptz,' || chr(10) || '    last_used_at timestamptz' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- The users as their directories have sent them. Filters compare hashes, so that any text fits into an index.' || chr(10) || 'CREATE TABLE scim_users (' || chr(10) || '    user_id uuid NOT NULL REFERENCES users (id) ON DELETE CASCADE,' || chr(10) || '    directory_id uuid NOT NULL REFERENCES directories (id) ON DELETE CASCADE,' || chr(10) || '    sort_key uuid NOT NULL,' || chr(10) || '    user_name_hash bytea NOT NULL,' || chr(10) || '    external_id_hash bytea,' || chr(10) || '    email_hash bytea,' || chr(10) || '    is_active boolean NOT NULL,' || chr(10) || '    record text NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    updated_at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (user_id, directory_id)' || chr(10) || ');' || chr(10) || 'CREATE UNIQUE INDEX scim_users_user_name ON scim_users (user_name_hash, directory_id);' || chr(10) || 'CREATE INDEX scim_users_external_id ON scim_users (external_id_hash, directory_id, sort_key);' || chr(10) || 'CREATE INDEX scim_users_email ON scim_users (email_hash, directory_id, sort_key);' || chr(10) || 'CREATE INDEX scim_users_of_directory ON scim_users (directory_id, sort_key);' || chr(10) || '' || chr(10) || '-- The last successful and the last failed SCIM requests of each directory.' || chr(10) || 'CREATE TABLE scim_requests (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    directory_id uuid NOT NULL REFERENCES directories (id) ON DELETE CASCADE,' || chr(10) || '    is_failure boolean NOT NULL,' || chr(10) || '    requested_at timestamptz NOT NULL,' || chr(10) || '    method text NOT NULL,' || chr(10) || '    endpoint text NOT NULL,' || chr(10) || '    resource_id uuid,' || chr(10) || '    status integer NOT NULL,' || chr(10) || '    detail text NOT NULL,' || chr(10) || '    conflict_id uuid' || chr(10) || ');' || chr(10) || 'CREATE INDEX scim_requests_of_directory ON scim_requests (directory_id, is_failure, id);' || chr(10) || '', '0.5.0+cb3d498', 3);
INSERT INTO identity.full_sync VALUES (1, '2027-01-10 12:34:57.376478+00', 0, false, 5, -1, NULL);
INSERT INTO identity.id_token_keys VALUES ('01a2db8b-8749-741e-baa4-85e20b02ebaf', 'RS256', '\xd08fcafe0b9bc8511385a52aec4599f4b44f71650ccaaa15cc71a30f7ec906aa465ee4e35b13825ea8381aad3c00cf557cdf46d95ff539dacaf5591b5315ca2142978ed595fdc8f1da512eb9f7aa1dfca4334aa4710129c284da08fe6803c133222ea8c672139cdfaa6a99bb523c55355a134a36287ed592656010178ac69d0c6d22e22b69b6a00cec7100d1741da5f054038371137fc202188f22dc488bd9874e45dfeaec20c924a67aa6458c0e08c77c3f24ffd231929d3e44594719c3b41732ae9c6baaef2fe0be05a48b403663f4f4f9b538eec188dcd6b1bb03efc6e2a1052032076ecbfb4e2170f9550d10a267dac9898e566fc0c9be48c595007ded3cc9659175d5a6460046fa72607b9c2b9687dc4fa20ba16dffa351c99675219858abb2a01de707a57665b5cdb28e43534404a1565d2fb411360342153f12aedf79e13ef40aaa3c09bb0faf47df6de6acb3c9b01afbb284a34ed4db727588b1d86d05080177db876f4ea82a8f47641a2aeaed36e34806fb71381e106f8fefd3f6c5b07efda7a4462b17ab8b5768e05990e239ba6ca3ff2a5bcc4113bdb77d84599c1afc83cdb6ac01e61ea0f2514068529df39ea67d5706cd56674c00b023f27804fe8d41f0da05fc76b6490f893a69aa8d26957880e379c54166cab2ee1eccf36556f0cd4211245e5ef6f572328ddd8bc81c0c40a2a90cbce97fdf6f3e140ccf9b7485d46865186c6f7c4a66e05110ba88b658a12e5ea7f8d43dc5aa7c8114f55dca72a8ef65866d8ef74b971e72483e88e8b065d94a250e46d44cac10dfe978306b275b31d72a2666ddd632e77d299f7acdadff7cb14870004e88ddaa5cddcc1a0a39dda3e882ca7423e391c19de8a39dbabcb81005ca81d579b24b2be01e775ea986d3ae1bd3decf3bdbb20fa64e8b2055fa5be0c8b4af0b73095caec752d54925c56883b05a22476c623a203375f5d9b0a27bb061fafa63a929153f288b2975625e17b54473252b005a2552b4b188a61c2161fe6ddee9d0f5a0c71a02226cdcfdad55ac12f62b2c60610f3c76100f184f274c20dd4e19bf79af69d638fc48ed3d516d0c0fe49cf294c1d365a232f4de7449e3a4461114594dc635460e5699c5ca614854b68c4f108af1ff83b41e264162be92d8589918fd6e212cd538676266b85a66ac6fd2a09cca8050ba53b6a3c2fd04d0cce37fbdc512fabb0b58eb3015febddab88705c339936c73fb9144c7cbe4d94472ee8562b859a01a86fbb218cd589df6a83ce93243a5314bc723ad169e111423593c56598962e0ad15bb567bbdbcd72aa4d5e5a685a3c251d3c365bc57353069ac2fea268283cbc7128bd48cb9c52122d25c1f3cd19e92b6d556ac5f662ed72a3337bc754bfefc404495cd183cfb05e51d39b1e7fa92d64fb5a49a6283e6f323389ce5f56a78b8edee3c18cb9f043ba5d83e3324ce9ef78b7501cf787fb29e0fe0b182c9dd147b185be0ce02ceadffc603f0bd7837afc3118a876205fca9d181fe701ff0fab95aff0b6ae29090fa5e4213c107b71dc36816e51c018775a18c6359ef326f3c467c92a051a29f707625949afeb9a55774a2d2d47004af6a4c2fa7f401f59d24fb7190cdff37c4396fd28923f94238486bd19d1acd0a99bab1cdd29b6bbfb3c6352bf1b2db425b3b45b9fd8721e18814d5801e327be6a9d694241605b861b59b0d091e16083444d1b2a6c759123556fed90c488004dacddbe0549268ce0585ba1104a7f45854', '2027-01-03 12:34:44.169841+00');
INSERT INTO identity.import_keys VALUES ('00000000-0000-0000-0000-000000000001', '\x802bbf9ca991ae1e99ddf002b73be22daf8f6cff81d2e9096957203cdc1052a204cc052358720a0ad1849fa5398e143000463f7ca4966ff8e201591c');
INSERT INTO identity.import_keys VALUES ('00000000-0000-0000-0000-000000000002', '\x623a0b6f0fdc5f1500cc5d6756e027420bc435ed7269e63a1e17810e85867dc9e901bc5e727877419710d559ca85b5b01b1e87ab9e7edeb866693a5b');
INSERT INTO identity.imported_people VALUES ('\x7d6d614cd4083c56253dadd8de97cb8dca776fd5bcfd065413f9f837d3e57393', 'old', '49b024ce-ffb7-4e9b-adf7-0e84c0cd68a0', '\x4b7beb07c2b9f650162459fdd9725e452bd1ba979918067b031370007e33d7f7', '\x5bfcfdf2e48934cfb7a54f828e8f38f4bd2b3339d0d37dacbb9f4b10d147a7d2', '2027-01-03 12:34:48.050443+00');
INSERT INTO identity.imported_people VALUES ('\x27e9114131a1f2063d78e2b9b7c31c391379614041a2959eba8ec6203a48cfe8', 'old', '1f508135-7e51-48c3-9f84-7ec1e3b96fbb', '\x1ae5e33de48880055bff5fcebea8766135764fcdf9eb016917b2a9589f5d033a', '\x5ab467a03c2a34f02ef750875e7d01c17cb9c0f211bb0aecdd5317015a07b96b', '2027-01-03 12:34:48.050443+00');
INSERT INTO identity.inbox VALUES ('identity.access', '01a2d665-1cbd-70f5-a6e2-07e84ccfd997', '2027-01-02 12:34:40.471376+00');
INSERT INTO identity.inbox VALUES ('identity.access', '01a2db8b-8769-7234-8d2c-a2a4a98bb4a4', '2027-01-03 12:34:44.24038+00');
INSERT INTO identity.inbox VALUES ('identity.access', '01a2db8b-9bd0-75c6-88f9-f8508a5968ea', '2027-01-03 12:34:49.44268+00');
INSERT INTO identity.inbox VALUES ('identity.access', '01a2db8b-a36c-71da-96e1-253b795b7874', '2027-01-03 12:34:51.444228+00');
INSERT INTO identity.inbox VALUES ('identity.access', '01a2db8b-a804-76ae-a839-1b78486b2679', '2027-01-03 12:34:52.581705+00');
INSERT INTO identity.inbox VALUES ('identity.access', '01a2db8b-b02a-73e1-a575-0ce8bae9e6a4', '2027-01-03 12:34:54.675791+00');
INSERT INTO identity.linked_identities VALUES ('01a2db8b-ac72-7127-b7e2-68bcc16229c5', 'b519c9fb-c71c-40fa-8f40-89bf02fdcf25', '01a2db8b-ab66-740b-900a-204d21befde3', 'http://127.0.0.1:41225', 'zoe', 'zoe@example.com', '2027-01-03 12:34:53.69543+00');
INSERT INTO identity.migrations VALUES ('-- Events on their way to the bus.' || chr(10) || 'CREATE TABLE outbox (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    routing_key text NOT NULL,' || chr(10) || '    subject uuid NOT NULL,' || chr(10) || '    payload bytea NOT NULL,' || chr(10) || '    traceparent text,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    available_at timestamptz NOT NULL,' || chr(10) || '    attempts integer NOT NULL,' || chr(10) || '    dead text,' || chr(10) || '    must_arrive boolean NOT NULL,' || chr(10) || '    queue text,' || chr(10) || '    source text,' || chr(10) || '    last_error text NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX outbox_due ON outbox (available_at, id) WHERE dead IS NULL;' || chr(10) || '-- Since when the oldest waits.' || chr(10) || 'CREATE INDEX outbox_oldest ON outbox (created_at) WHERE dead IS NULL;' || chr(10) || '' || chr(10) || '-- Events that a consumer has handled.' || chr(10) || 'CREATE TABLE inbox (' || chr(10) || '    consumer text NOT NULL,' || chr(10) || '    event_id uuid NOT NULL,' || chr(10) || '    handled_at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (consumer, event_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX inbox_handled_at ON inbox (handled_at);' || chr(10) || '' || chr(10) || '-- How often a consumer has tried an event.' || chr(10) || 'CREATE TABLE attempts (' || chr(10) || '    consumer text NOT NULL,' || chr(10) || '    event_id uuid NOT NULL,' || chr(10) || '    attempts integer NOT NULL,' || chr(10) || '    is_given_up boolean NOT NULL,' || chr(10) || '    last_error text NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    updated_at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (consumer, event_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX attempts_updated_at ON attempts (updated_at);' || chr(10) || '' || chr(10) || '-- Requests and their answers, for whoever repeats one.' || chr(10) || 'CREATE TABLE requests (' || chr(10) || '    caller uuid NOT NULL,' || chr(10) || '    request_id uuid NOT NULL,' || chr(10) || '    method text NOT NULL,' || chr(10) || '    fingerprint bytea NOT NULL,' || chr(10) || '    answer bytea,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (caller, request_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX requests_created_at ON requests (created_at);' || chr(10) || '' || chr(10) || '-- The order of writing, which SQLite has in its rowid.' || chr(10) || 'ALTER TABLE outbox ADD COLUMN position bigint GENERATED BY DEFAULT AS IDENTITY;' || chr(10) || 'CREATE INDEX outbox_ahead ON outbox (subject, position) WHERE dead IS NULL AND attempts = 0;' || chr(10) || '' || chr(10) || '-- Finished rows are removed at once, so the table is small and its rows are short-lived: it is swept by' || chr(10) || '-- the number of dead rows instead of their share, and without pauses.' || chr(10) || 'ALTER TABLE outbox SET (' || chr(10) || '    fillfactor = 50,' || chr(10) || '    autovacuum_vacuum_scale_factor = 0,' || chr(10) || '    autovacuum_vacuum_threshold = 1000,' || chr(10) || '    autovacuum_vacuum_cost_delay = 0' || chr(10) || ');' || chr(10) || '' || chr(10) || 'CREATE TABLE users (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    email varchar(254) NOT NULL UNIQUE,' || chr(10) || '    -- A second confirmed address; empty if there is none.' || chr(10) || '    recovery_email varchar(254) NOT NULL DEFAULT '''',' || chr(10) || '    display_name varchar(200) NOT NULL,' || chr(10) || '    status varchar(16) NOT NULL,' || chr(10) || '    password_hash text,' || chr(10) || '    password_changed_at timestamptz,' || chr(10) || '    must_change_password boolean NOT NULL DEFAULT false,' || chr(10) || '    -- BCP 47; empty if it is not known.' || chr(10) || '    locale varchar(35) NOT NULL DEFAULT '''',' || chr(10) || '    -- E.164; empty if there is none.' || chr(10) || '    phone varchar(16) NOT NULL DEFAULT '''',' || chr(10) || '    is_platform_owner boolean NOT NULL DEFAULT false,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    updated_at timestamptz NOT NULL,' || chr(10) || '    -- The newest invitation of a user who has not enrolled.' || chr(10) || '    invited_at timestamptz NOT NULL,' || chr(10) || '    -- The time at which Usher asked for the mail that the registration has expired.' || chr(10) || '    expiry_mailed_at timestamptz,' || chr(10) || '    -- An active user has a password.' || chr(10) || '    CHECK (status <> ''active'' OR password_hash IS NOT NULL)' || chr(10) || ');' || chr(10) || '-- Several instances may start for the first time together: there is one platform owner.' || chr(10) || 'CREATE UNIQUE INDEX users_one_platform_owner ON users (is_platform_owner) WHERE is_platform_owner;' || chr(10) || 'CREATE UNIQUE INDEX users_recovery_email ON users (recovery_email) WHERE recovery_email <> '''';' || chr(10) || '-- Every hour, Usher looks for accounts that were never used.' || chr(10) || 'CREATE INDEX users_invited ON users (id) WHERE status = ''invited'';' || chr(10) || '' || chr(10) || '-- The accounts that were removed. They have no address, so that nothing matches them.' || chr(10) || 'CREATE TABLE former_users (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    removed_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- The words of their names, to search by.' || chr(10) || 'CREATE TABLE user_words (' || chr(10) || '    word bytea NOT NULL,' || chr(10) || '    user_id uuid NOT NULL REFERENCES users (id) ON DELETE CASCADE,' || chr(10) || '    PRIMARY KEY (word, user_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX user_words_user ON user_words (user_id);' || chr(10) || '' || chr(10) || 'CREATE TABLE sessions (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    -- A user, who may have been removed since, or a service account.' || chr(10) || '    user_id uuid NOT NULL,' || chr(10) || '    generation integer NOT NULL,' || chr(10) || '    device_name varchar(200) NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    last_used_at timestamptz NOT NULL,' || chr(10) || '    expires_at timestamptz NOT NULL,' || chr(10) || '    revoked_at timestamptz' || chr(10) || ');' || chr(10) || 'CREATE INDEX sessions_user ON sessions (user_id);' || chr(10) || '-- Expired rows are deleted every hour.' || chr(10) || 'CREATE INDEX sessions_expires_at ON sessions (expires_at);' || chr(10) || '-- Every second, the cache learns which sessions were ended.' || chr(10) || 'CREATE INDEX sessions_revoked_at ON sessions (revoked_at) WHERE revoked_at IS NOT NULL;' || chr(10) || '' || chr(10) || '-- A sign-in that a program has begun, and that a person approves in a browser.' || chr(10) || 'CREATE TABLE device_logins (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    -- The keyed hash of the code that the person enters.' || chr(10) || '    code_hash bytea NOT NULL UNIQUE,' || chr(10) || '    device_name varchar(200) NOT NULL,' || chr(10) || '    ip_address varchar(39) NOT NULL,' || chr(10) || '    -- The session in which the person has decided. It may have been removed since.' || chr(10) || '    session_id uuid,' || chr(10) || '    is_approved boolean NOT NULL DEFAULT false,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    polled_at timestamptz,' || chr(10) || '    used_at timestamptz,' || chr(10) || '    expires_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || '-- Expired rows are deleted every hour.' || chr(10) || 'CREATE INDEX device_logins_expires_at ON device_logins (expires_at);' || chr(10) || '' || chr(10) || '-- A link or a code that was sent to one address for one purpose.' || chr(10) || 'CREATE TABLE challenges (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    -- Missing if there is no account. If somebody has forgotten the password of an unknown address, no mail is sent.' || chr(10) || '    user_id uuid REFERENCES users (id) ON DELETE CASCADE,' || chr(10) || '    purpose varchar(16) NOT NULL,' || chr(10) || '    -- The mail address or the phone number.' || chr(10) || '    address varchar(254) NOT NULL,' || chr(10) || '    display_name varchar(200) NOT NULL DEFAULT '''',' || chr(10) || '    locale varchar(35) NOT NULL,' || chr(10) || '    -- A page of the gateway, or a URL of the application.' || chr(10) || '    return_to varchar(8000) NOT NULL DEFAULT '''',' || chr(10) || '    -- The service account that wants to verify the address, and the application for which it does that.' || chr(10) || '    requester_id uuid,' || chr(10) || '    application_id uuid,' || chr(10) || '    application_name varchar(200) NOT NULL DEFAULT '''',' || chr(10) || '    organisation_name varchar(200) NOT NULL DEFAULT '''',' || chr(10) || '    organisation_id uuid,' || chr(10) || '    wrong_codes integer NOT NULL DEFAULT 0,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    expires_at timestamptz NOT NULL,' || chr(10) || '    used_at timestamptz' || chr(10) || ');' || chr(10) || 'CREATE INDEX challenges_user ON challenges (user_id);' || chr(10) || 'CREATE INDEX challenges_requester ON challenges (requester_id, address) WHERE requester_id IS NOT NULL;' || chr(10) || '-- Expired rows are deleted every hour.' || chr(10) || 'CREATE INDEX challenges_expires_at ON challenges (expires_at);' || chr(10) || '' || chr(10) || 'CREATE TABLE service_accounts (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    name varchar(64) NOT NULL UNIQUE,' || chr(10) || '    secret_hash bytea NOT NULL,' || chr(10) || '    -- Valid beside the new secret until the time of its end.' || chr(10) || '    earlier_secret_hash bytea,' || chr(10) || '    earlier_secret_expires_at timestamptz,' || chr(10) || '    scopes text NOT NULL,' || chr(10) || '    organisation_id uuid,' || chr(10) || '    is_disabled boolean NOT NULL DEFAULT false,' || chr(10) || '    -- The session that its tokens belong to. Ending it makes them invalid. Missing for Usher''s own services.' || chr(10) || '    session_id uuid REFERENCES sessions (id),' || chr(10) || '    created_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- One sign-in of a person to an application, from the code to the last refresh token.' || chr(10) || 'CREATE TABLE client_sessions (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    -- The session and the user may have been removed since.' || chr(10) || '    session_id uuid NOT NULL,' || chr(10) || '    -- The session as the application knows it. It stays the same if the person signs in again.' || chr(10) || '    sid uuid NOT NULL,' || chr(10) || '    user_id uuid NOT NULL,' || chr(10) || '    application_id uuid NOT NULL,' || chr(10) || '    application_name varchar(200) NOT NULL,' || chr(10) || '    organisation_id uuid,' || chr(10) || '    scope varchar(200) NOT NULL,' || chr(10) || '    claims varchar(200) NOT NULL,' || chr(10) || '    nonce varchar(500) NOT NULL,' || chr(10) || '    redirect_url varchar(2000) NOT NULL,' || chr(10) || '    code_challenge varchar(43) NOT NULL,' || chr(10) || '    signed_in_at timestamptz NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    -- 0 until the code is used.' || chr(10) || '    generation integer NOT NULL,' || chr(10) || '    refreshed_at timestamptz,' || chr(10) || '    expires_at timestamptz NOT NULL,' || chr(10) || '    revoked_at timestamptz,' || chr(10) || '    logout_confirmed_at timestamptz' || chr(10) || ');' || chr(10) || 'CREATE INDEX client_sessions_user ON client_sessions (user_id);' || chr(10) || '-- When a session ends, the applications learn it.' || chr(10) || 'CREATE INDEX client_sessions_session ON client_sessions (session_id);' || chr(10) || 'CREATE INDEX client_sessions_sid ON client_sessions (sid);' || chr(10) || '-- Expired and revoked rows are deleted every hour, if their session has been deleted.' || chr(10) || 'CREATE INDEX client_sessions_expires_at ON client_sessions (expires_at);' || chr(10) || 'CREATE INDEX client_sessions_revoked ON client_sessions (id) WHERE revoked_at IS NOT NULL;' || chr(10) || '' || chr(10) || '-- The private keys that sign ID tokens, encrypted.' || chr(10) || 'CREATE TABLE id_token_keys (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    algorithm varchar(8) NOT NULL,' || chr(10) || '    private_key bytea NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || '');
INSERT INTO identity.resource_keys VALUES ('directory', 'staff', '01a2db8b-8deb-72ed-9fa9-3766e31a175b', 0, false);
INSERT INTO identity.resource_keys VALUES ('service_account', 'billing', '01a2db8b-9416-7591-bb66-554178583c84', 0, false);
INSERT INTO identity.restores VALUES ('01a2db8b-7ad5-76df-a755-4ebda3faddf4', '2027-01-03 12:34:40.981583+00');
INSERT INTO identity.scim_requests VALUES ('01a2db8b-97b6-70c9-84d5-96eaf8767bf9', '01a2db8b-8deb-72ed-9fa9-3766e31a175b', false, '2027-01-03 12:34:48.374946+00', 'POST', 'Users', '34a75e36-6eb2-46f9-8f66-bbb1063d3dd7', 201, '', NULL, '');
INSERT INTO identity.scim_requests VALUES ('01a2db8b-97e9-7058-8a30-8351130670f3', '01a2db8b-8deb-72ed-9fa9-3766e31a175b', false, '2027-01-03 12:34:48.425629+00', 'POST', 'Users', '53bbc7a8-da9e-4128-958e-fc6384d41129', 201, '', NULL, '');
INSERT INTO identity.scim_requests VALUES ('01a2db8b-9833-75e9-b4e4-43a1b1e8ca2f', '01a2db8b-8deb-72ed-9fa9-3766e31a175b', false, '2027-01-03 12:34:48.499624+00', 'PATCH', 'Users', '53bbc7a8-da9e-4128-958e-fc6384d41129', 200, 'The account was deactivated.', NULL, '');
INSERT INTO identity.scim_requests VALUES ('01a2db8b-98f7-74f5-b4e9-fc03d6a661ea', '01a2db8b-8deb-72ed-9fa9-3766e31a175b', false, '2027-01-03 12:34:48.694975+00', 'POST', 'Groups', '01a2db8b-985e-7306-929a-fd97b9cc2870', 201, '', NULL, '');
INSERT INTO identity.scim_requests VALUES ('01a2db8b-a1ea-701e-81b6-d145100522ca', '01a2db8b-8deb-72ed-9fa9-3766e31a175b', false, '2027-01-03 12:34:50.986437+00', 'POST', 'Users', 'b49ea4fa-07b9-4bd7-8928-cf47c0ae4670', 201, '', NULL, '');
INSERT INTO identity.scim_requests VALUES ('01a2db8b-a26e-7085-aaf9-6128deab17ec', '01a2db8b-8deb-72ed-9fa9-3766e31a175b', false, '2027-01-03 12:34:51.118051+00', 'DELETE', 'Users', 'b49ea4fa-07b9-4bd7-8928-cf47c0ae4670', 204, 'The account is deactivated, and has no password.', NULL, '');
INSERT INTO identity.scim_requests VALUES ('01a2db8b-a2ad-7320-92b1-42409c22d04d', '01a2db8b-8deb-72ed-9fa9-3766e31a175b', true, '2027-01-03 12:34:51.181019+00', 'POST', 'Users', NULL, 409, 'An account in Usher may belong to this user, or to somebody else. The platform owner can resolve the conflict on the directory''s page in Usher.', 'b49ea4fa-07b9-4bd7-8928-cf47c0ae4670', 'xena@staff.example');
INSERT INTO identity.scim_tokens VALUES ('\x7655bc9e8cbc2a028618581fdca8bf57107a7c8ca328222e64f6376550b68856', '01a2db8b-8deb-72ed-9fa9-3766e31a175b', '2027-01-03 12:34:48.335004+00', NULL, '2027-01-03 12:34:48.374946+00');
INSERT INTO identity.scim_users VALUES ('34a75e36-6eb2-46f9-8f66-bbb1063d3dd7', '01a2db8b-8deb-72ed-9fa9-3766e31a175b', '01a2db8b-97ad-7709-a2b1-aadec933df85', '\x553570fc82e971f4a8bdaffda3bec5b62cfbe8852f0b231b17dfee0a9904a7b7', NULL, NULL, true, '{"user_name":"olga@staff.example","external_id":null,"active":true,"is_active_unassigned":false,"display_name":"Olga Taussky","name":{},"emails":[],"phone_numbers":[],"preferred_language":null,"locale":null,"timezone":null}', '2027-01-03 12:34:48.36512+00', '2027-01-03 12:34:48.36512+00', false);
INSERT INTO identity.scim_users VALUES ('53bbc7a8-da9e-4128-958e-fc6384d41129', '01a2db8b-8deb-72ed-9fa9-3766e31a175b', '01a2db8b-97d7-74f4-8f71-1d9e92b42d83', '\xff1a4a986d131902a9b86852f4620d75a5403cd4dfd9940fef9f4c325a873310', NULL, NULL, false, '{"user_name":"paul@staff.example","external_id":null,"active":false,"is_active_unassigned":false,"display_name":"Paul Baran","name":{},"emails":[],"phone_numbers":[],"preferred_language":null,"locale":null,"timezone":null}', '2027-01-03 12:34:48.407641+00', '2027-01-03 12:34:48.492906+00', false);
INSERT INTO identity.service_accounts VALUES ('01a2db8b-9416-7591-bb66-554178583c84', 'billing', '\x52e531cd242fb766369ace4d43b70b014aeb0608a4199e4c7695d0cfa30da4ff', NULL, NULL, '', NULL, false, '01a2db8b-9418-766a-a323-f9f5d3711362', '2027-01-03 12:34:47.452484+00', '', '', '', NULL, NULL);
INSERT INTO identity.service_accounts VALUES ('01a2db8b-a2e7-7526-bb5c-86db97664095', 'shop', '\x3a7a4772bd6c79745b95fe0dd54051402e53448a60a6be0ff9eb9df41cdf950c', NULL, NULL, 'permissions.check', NULL, false, '01a2db8b-a2f3-7575-95ac-c9a001185b13', '2027-01-03 12:34:51.251941+00', 'kubernetes', 'system:serviceaccount:shop:billing', '', NULL, NULL);
INSERT INTO identity.service_accounts VALUES ('01a2db8b-a9a1-7760-bfc3-7c8f00cf1711', 'api-01a2db8ba9a17760bfc37c8f00cf1711', '\x0492100082a0fbb5f072f29cd0c347dee753a7f23f15c0c6fc0cd9d23400e667', NULL, NULL, '', '01a2db8b-a440-75d5-8c94-e40ba336b240', false, '01a2db8b-a9ad-76b0-a046-8212935f9325', '2027-01-03 12:34:52.974461+00', '', '', 'Export', 'f2b2730b-5a52-4784-9d88-80cf1e857a91', NULL);
INSERT INTO identity.service_accounts VALUES ('01a2db8b-b055-74de-9b86-73182911a5c1', 'portal', '\x548d1ee6d8d73f545912037667277c57500363366367aea248e48adcc83ce673', NULL, NULL, 'deliveries.read operations.manage templates.read', NULL, false, '01a2db8b-b05d-7428-b282-899512923246', '2027-01-03 12:34:54.68598+00', '', '', '', NULL, NULL);
INSERT INTO identity.service_accounts VALUES ('01a0d88f-7782-738d-ae1a-1885ef3a84ae', 'organisation', '\x4158f449e8d41fc745e675644b045ae2a2a547138fbedd6118bde35e99fdf377', NULL, NULL, 'users.invite users.read deliveries.read names.propose', NULL, false, NULL, '2026-09-25 12:34:36.034685+00', '', '', '', NULL, NULL);
INSERT INTO identity.service_accounts VALUES ('01a0d88f-7784-747d-979d-a43a7557137f', 'notification', '\xa30358920835d23128d897338b426272068b656e3936731fa7f5745c5442c8f3', NULL, NULL, 'permissions.check invitations.mail', NULL, false, NULL, '2026-09-25 12:34:36.036616+00', '', '', '', NULL, NULL);
INSERT INTO identity.service_accounts VALUES ('01a0d88f-7785-721b-b805-2dbc9fe38e29', 'mailer', '\xbcb0c4c2e89d17ae5771c739c97648976fe64330b1f9308aeae15b14a8ec834d', NULL, NULL, 'invitations.mail access_requests.mail members.mail accounts.mail users.read deliveries.write', NULL, false, NULL, '2026-09-25 12:34:36.037138+00', '', '', '', NULL, NULL);
INSERT INTO identity.service_accounts VALUES ('01a0d88f-7785-721b-b805-2dbd7ce076a3', 'gateway', '\x022e692054e64bc5325d7287c32174f755ebdc9b99f45f6e44b057888da8870a', NULL, NULL, 'users.read sessions.forward', NULL, false, NULL, '2026-09-25 12:34:36.037578+00', '', '', '', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2d665-1c3f-752c-b9b8-d169817567aa', '01a0d88f-7816-7729-bb86-4a4ec037976f', 1, '', '2027-01-02 12:34:40.319381+00', '2027-01-02 12:34:40.319381+00', '2027-01-16 12:34:40.319381+00', '2027-01-03 12:34:40.96917+00', 'password', '2027-01-02 12:34:40.319265+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2db8b-7f57-715c-83ba-19736636db04', '01a0d88f-7816-7729-bb86-4a4ec037976f', 1, '', '2027-01-03 12:34:42.135549+00', '2027-01-03 12:34:42.135549+00', '2027-01-17 12:34:42.135549+00', NULL, 'password', '2027-01-03 12:34:42.130209+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2db8b-811f-7030-85a2-0416568de585', '544ce449-dcf6-4655-9742-b67ec830b652', 0, '', '2027-01-03 12:34:42.591115+00', '2027-01-03 12:34:42.591115+00', '2027-01-04 00:34:42.591115+00', NULL, 'password', '2027-01-03 12:34:42.586691+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2db8b-81ec-7354-825b-290e568e3ecd', '544ce449-dcf6-4655-9742-b67ec830b652', 1, '', '2027-01-03 12:34:42.796593+00', '2027-01-03 12:34:42.796593+00', '2027-01-17 12:34:42.796593+00', NULL, 'password', '2027-01-03 12:34:42.796482+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2db8b-830a-7173-af8d-e17ef7668316', '098e1c8a-f4b3-4731-8411-ca57c8b5f609', 0, '', '2027-01-03 12:34:43.082438+00', '2027-01-03 12:34:43.082438+00', '2027-01-04 00:34:43.082438+00', NULL, 'password', '2027-01-03 12:34:43.074104+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2db8b-8391-741f-85cc-2457a7e7e01b', '098e1c8a-f4b3-4731-8411-ca57c8b5f609', 1, '', '2027-01-03 12:34:43.21764+00', '2027-01-03 12:34:43.21764+00', '2027-01-17 12:34:43.21764+00', NULL, 'password', '2027-01-03 12:34:43.217544+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2db8b-84de-7369-950e-15fb477a10b3', '098e1c8a-f4b3-4731-8411-ca57c8b5f609', 0, '', '2027-01-03 12:34:43.550497+00', '2027-01-03 12:34:43.550497+00', '2027-01-04 00:34:43.550497+00', NULL, 'password', '2027-01-03 12:34:43.550397+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2db8b-88ed-70a8-81da-687d4e99b234', '098e1c8a-f4b3-4731-8411-ca57c8b5f609', 1, '', '2027-01-03 12:34:44.589898+00', '2027-01-03 12:34:44.589898+00', '2027-01-17 12:34:44.589898+00', NULL, 'password', '2027-01-03 12:34:44.589734+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2db8b-8a80-74d7-9fbe-23ea37e99290', '6dd26d80-715c-4ad0-a205-820d2cb8c4c1', 0, '', '2027-01-03 12:34:44.992415+00', '2027-01-03 12:34:44.992415+00', '2027-01-04 00:34:44.992415+00', '2027-01-03 12:34:45.519135+00', 'password', '2027-01-03 12:34:44.98222+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2db8b-8b8b-750d-bf74-43a95a9ee4c6', '6dd26d80-715c-4ad0-a205-820d2cb8c4c1', 1, '', '2027-01-03 12:34:45.259766+00', '2027-01-03 12:34:45.259766+00', '2027-01-17 12:34:45.259766+00', NULL, 'password mail app passkey', '2027-01-03 12:34:45.652505+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2db8b-8ef1-7746-892a-a0fbb14a0d7c', '9668af11-eb59-4892-a40a-6a7e8b1e623a', 1, '', '2027-01-03 12:34:46.129507+00', '2027-01-03 12:34:46.129507+00', '2027-01-04 00:34:46.092949+00', NULL, 'directory', '2027-01-03 12:34:46+00', '2027-01-03 12:34:46+00', '2027-01-04 00:34:46.092949+00');
INSERT INTO identity.sessions VALUES ('01a2db8b-9418-766a-a323-f9f5d3711362', '01a2db8b-9416-7591-bb66-554178583c84', -1, '', '2027-01-03 12:34:47.448851+00', '2027-01-03 12:34:47.448851+00', '2126-12-10 12:34:47.448851+00', NULL, '', NULL, NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2db8b-9d86-7037-9a80-0bc94612b364', '1e948d8c-eae9-4067-a495-71266a35764d', 0, '', '2027-01-03 12:34:49.862389+00', '2027-01-03 12:34:49.862389+00', '2027-01-04 00:34:49.862389+00', NULL, 'password', '2027-01-03 12:34:49.857187+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2db8b-9e8c-7373-a92f-f83f3988d4c7', '1e948d8c-eae9-4067-a495-71266a35764d', 1, '', '2027-01-03 12:34:50.12433+00', '2027-01-03 12:34:50.12433+00', '2027-01-17 12:34:50.12433+00', NULL, 'password', '2027-01-03 12:34:50.124217+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2db8b-a2f3-7575-95ac-c9a001185b13', '01a2db8b-a2e7-7526-bb5c-86db97664095', -1, '', '2027-01-03 12:34:51.251316+00', '2027-01-03 12:34:51.251316+00', '2126-12-10 12:34:51.251316+00', NULL, '', NULL, NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2db8b-a698-75d1-9723-77dc36f3d96e', 'f2b2730b-5a52-4784-9d88-80cf1e857a91', 0, '', '2027-01-03 12:34:52.184282+00', '2027-01-03 12:34:52.184282+00', '2027-01-04 00:34:52.184282+00', NULL, 'password', '2027-01-03 12:34:52.17397+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2db8b-a7ac-76b7-aa0f-adc8a30c1884', 'f2b2730b-5a52-4784-9d88-80cf1e857a91', 1, '', '2027-01-03 12:34:52.460372+00', '2027-01-03 12:34:52.460372+00', '2027-01-17 12:34:52.460372+00', NULL, 'password', '2027-01-03 12:34:52.460227+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2db8b-a9ad-76b0-a046-8212935f9325', '01a2db8b-a9a1-7760-bfc3-7c8f00cf1711', -1, '', '2027-01-03 12:34:52.97329+00', '2027-01-03 12:34:52.97329+00', '2126-12-10 12:34:52.97329+00', NULL, '', NULL, NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2db8b-aae7-7185-a427-6401a171aa38', 'f2b2730b-5a52-4784-9d88-80cf1e857a91', 0, '', '2027-01-03 12:34:53.287666+00', '2027-01-03 12:34:53.287666+00', '2027-01-04 00:34:53.287666+00', NULL, 'password', '2027-01-03 12:34:53.287527+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2db8b-ac81-72c6-b494-46eec10dbc6e', 'b519c9fb-c71c-40fa-8f40-89bf02fdcf25', 1, '', '2027-01-03 12:34:53.697433+00', '2027-01-03 12:34:53.697433+00', '2027-01-17 12:34:53.697433+00', NULL, 'social', '2027-01-03 12:34:53.685319+00', '2027-01-03 12:34:53+00', NULL);
INSERT INTO identity.sessions VALUES ('01a2db8b-adb5-744a-96af-1e0d991f6981', 'fbc9c3b3-e539-4f92-8b99-4618f14bdc68', 1, '', '2027-01-03 12:34:54.005037+00', '2027-01-03 12:34:54.005037+00', '2027-01-17 12:34:54.005037+00', NULL, 'mail passkey', '2027-01-03 12:34:53.914589+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2db8b-aeef-7456-93fd-3d18a2f020d8', '5e8a83df-78eb-4911-a8bf-53f1f51238f6', 0, '', '2027-01-03 12:34:54.319804+00', '2027-01-03 12:34:54.319804+00', '2027-01-04 00:34:54.319804+00', NULL, 'password', '2027-01-03 12:34:54.316642+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2db8b-aff9-7168-8eef-e49b3bdcd465', '5e8a83df-78eb-4911-a8bf-53f1f51238f6', 1, '', '2027-01-03 12:34:54.585727+00', '2027-01-03 12:34:54.585727+00', '2027-01-17 12:34:54.585727+00', NULL, 'password', '2027-01-03 12:34:54.585597+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2db8b-b05d-7428-b282-899512923246', '01a2db8b-b055-74de-9b86-73182911a5c1', -1, '', '2027-01-03 12:34:54.685402+00', '2027-01-03 12:34:54.685402+00', '2126-12-10 12:34:54.685402+00', NULL, '', NULL, NULL, NULL);
INSERT INTO identity.sign_ins VALUES ('01a2db87-3140-34b6-736b-e25be8964aad', '01a0d88f-7816-7729-bb86-4a4ec037976f', '2027-01-03 12:34:42.146875+00', 1, 1, 'password', NULL, '', '', NULL, '127.0.0.1');
INSERT INTO identity.sign_ins VALUES ('01a2db87-3140-d56a-b8ba-10adb1156dde', '544ce449-dcf6-4655-9742-b67ec830b652', '2027-01-03 12:34:42.797798+00', 2, 1, 'password', NULL, '', '', NULL, '127.0.0.1');
INSERT INTO identity.sign_ins VALUES ('01a2db87-3140-0ee6-e092-050f599903a4', '098e1c8a-f4b3-4731-8411-ca57c8b5f609', '2027-01-03 12:34:44.481258+00', 1, 2, 'password', NULL, '', '', NULL, '127.0.0.1');
INSERT INTO identity.sign_ins VALUES ('01a2db87-3140-25eb-90bd-3a27e3a623d9', '098e1c8a-f4b3-4731-8411-ca57c8b5f609', '2027-01-03 12:34:43.629027+00', 1, 1, 'password', '01a2db8b-83e3-77cb-a4e6-20d470fe2906', 'Payroll', '', NULL, '');
INSERT INTO identity.sign_ins VALUES ('01a2db87-3140-1859-3cdc-e526d22ccffa', '6dd26d80-715c-4ad0-a205-820d2cb8c4c1', '2027-01-03 12:34:45.26111+00', 2, 1, 'password', NULL, '', '', NULL, '127.0.0.1');
INSERT INTO identity.sign_ins VALUES ('01a2db87-3140-902b-3ada-5edfc38a4b4f', '098e1c8a-f4b3-4731-8411-ca57c8b5f609', '2027-01-03 12:34:44.593549+00', 4, 1, 'password', NULL, '', '', NULL, '127.0.0.1');
INSERT INTO identity.sign_ins VALUES ('01a2db87-3140-d5f7-9bcb-5ecb21e33de8', '9668af11-eb59-4892-a40a-6a7e8b1e623a', '2027-01-03 12:34:46.131718+00', 1, 1, 'directory', NULL, '', '', NULL, '127.0.0.1');
INSERT INTO identity.sign_ins VALUES ('01a2db87-3140-1ec8-6fae-69e52fc828e0', '1e948d8c-eae9-4067-a495-71266a35764d', '2027-01-03 12:34:50.125277+00', 2, 1, 'password', NULL, '', '', NULL, '127.0.0.1');
INSERT INTO identity.sign_ins VALUES ('01a2db87-3140-0110-ec44-116b13fb75dc', 'f2b2730b-5a52-4784-9d88-80cf1e857a91', '2027-01-03 12:34:53.36094+00', 1, 1, 'password', '01a2db8b-aa4d-770f-9bcb-4b8f0cb47079', 'Desk', '', NULL, '');
INSERT INTO identity.sign_ins VALUES ('01a2db87-3140-d69a-07ff-4d0162bf957a', 'f2b2730b-5a52-4784-9d88-80cf1e857a91', '2027-01-03 12:34:53.289779+00', 3, 1, 'password', NULL, '', '', NULL, '127.0.0.1');
INSERT INTO identity.sign_ins VALUES ('01a2db87-3140-9ead-b488-bc9a0725ff9e', '5e8a83df-78eb-4911-a8bf-53f1f51238f6', '2027-01-03 12:34:54.586614+00', 2, 1, 'password', NULL, '', '', NULL, '127.0.0.1');
INSERT INTO identity.sign_ins VALUES ('01a2db87-3140-a715-93ea-c4346fab00b9', 'b519c9fb-c71c-40fa-8f40-89bf02fdcf25', '2027-01-03 12:34:53.700968+00', 1, 1, 'social', NULL, '', '', NULL, '127.0.0.1');
INSERT INTO identity.sign_ins VALUES ('01a2db87-3140-c101-eb8a-4d372d5b217e', 'fbc9c3b3-e539-4f92-8b99-4618f14bdc68', '2027-01-03 12:34:54.006257+00', 1, 1, 'mail passkey', NULL, '', '', NULL, '127.0.0.1');
INSERT INTO identity.social_providers VALUES ('01a2db8b-ab66-740b-900a-204d21befde3', 1, 0, 'Private', 'http://127.0.0.1:41225', 'usher-client', '\x8fc1634cc43d5a8cd9d5493c6e9913d2760054d31f5a61e6abc00b6184260cf3c3813fbdab1b0d0ec48dbf', '', false, '', false, true, '', NULL, '2027-01-03 12:34:53.414354+00');
INSERT INTO identity.used_applications VALUES ('01a2db8b-83e3-77cb-a4e6-20d470fe2906');
INSERT INTO identity.used_applications VALUES ('01a2db8b-aa4d-770f-9bcb-4b8f0cb47079');
INSERT INTO identity.user_words VALUES ('\x706c6174666f726d', '01a0d88f-7816-7729-bb86-4a4ec037976f', false);
INSERT INTO identity.user_words VALUES ('\x6f776e6572', '01a0d88f-7816-7729-bb86-4a4ec037976f', false);
INSERT INTO identity.user_words VALUES ('\x616461', 'd8fed2ab-6f6f-43f3-be67-6178ff7d2ba1', false);
INSERT INTO identity.user_words VALUES ('\x6c6f76656c616365', 'd8fed2ab-6f6f-43f3-be67-6178ff7d2ba1', false);
INSERT INTO identity.user_words VALUES ('\x616461', '544ce449-dcf6-4655-9742-b67ec830b652', false);
INSERT INTO identity.user_words VALUES ('\x6c6f76656c616365', '544ce449-dcf6-4655-9742-b67ec830b652', false);
INSERT INTO identity.user_words VALUES ('\x616461', '098e1c8a-f4b3-4731-8411-ca57c8b5f609', false);
INSERT INTO identity.user_words VALUES ('\x6c6f76656c616365', '098e1c8a-f4b3-4731-8411-ca57c8b5f609', false);
INSERT INTO identity.user_words VALUES ('\x616461', '6dd26d80-715c-4ad0-a205-820d2cb8c4c1', false);
INSERT INTO identity.user_words VALUES ('\x6c6f76656c616365', '6dd26d80-715c-4ad0-a205-820d2cb8c4c1', false);
INSERT INTO identity.user_words VALUES ('\x6b656e', '9668af11-eb59-4892-a40a-6a7e8b1e623a', false);
INSERT INTO identity.user_words VALUES ('\x74686f6d70736f6e', '9668af11-eb59-4892-a40a-6a7e8b1e623a', false);
INSERT INTO identity.user_words VALUES ('\x6d6961', '49b024ce-ffb7-4e9b-adf7-0e84c0cd68a0', false);
INSERT INTO identity.user_words VALUES ('\x6e6f6168', '1f508135-7e51-48c3-9f84-7ec1e3b96fbb', false);
INSERT INTO identity.user_words VALUES ('\x6f6c6761', '34a75e36-6eb2-46f9-8f66-bbb1063d3dd7', false);
INSERT INTO identity.user_words VALUES ('\x74617573736b79', '34a75e36-6eb2-46f9-8f66-bbb1063d3dd7', false);
INSERT INTO identity.user_words VALUES ('\x7061756c', '53bbc7a8-da9e-4128-958e-fc6384d41129', false);
INSERT INTO identity.user_words VALUES ('\x626172616e', '53bbc7a8-da9e-4128-958e-fc6384d41129', false);
INSERT INTO identity.user_words VALUES ('\x616461', '1e948d8c-eae9-4067-a495-71266a35764d', false);
INSERT INTO identity.user_words VALUES ('\x6c6f76656c616365', '1e948d8c-eae9-4067-a495-71266a35764d', false);
INSERT INTO identity.user_words VALUES ('\x78656e61', 'b49ea4fa-07b9-4bd7-8928-cf47c0ae4670', false);
INSERT INTO identity.user_words VALUES ('\x616461', 'f2b2730b-5a52-4784-9d88-80cf1e857a91', false);
INSERT INTO identity.user_words VALUES ('\x6c6f76656c616365', 'f2b2730b-5a52-4784-9d88-80cf1e857a91', false);
INSERT INTO identity.user_words VALUES ('\x7a6f65', 'b519c9fb-c71c-40fa-8f40-89bf02fdcf25', false);
INSERT INTO identity.user_words VALUES ('\x6f6c756e64', 'b519c9fb-c71c-40fa-8f40-89bf02fdcf25', false);
INSERT INTO identity.user_words VALUES ('\x6f656c756e64', 'b519c9fb-c71c-40fa-8f40-89bf02fdcf25', false);
INSERT INTO identity.user_words VALUES ('\x7175696e6e', 'fbc9c3b3-e539-4f92-8b99-4618f14bdc68', false);
INSERT INTO identity.user_words VALUES ('\x6e6f72746f6e', 'fbc9c3b3-e539-4f92-8b99-4618f14bdc68', false);
INSERT INTO identity.user_words VALUES ('\x616461', '5e8a83df-78eb-4911-a8bf-53f1f51238f6', false);
INSERT INTO identity.user_words VALUES ('\x6c6f76656c616365', '5e8a83df-78eb-4911-a8bf-53f1f51238f6', false);
INSERT INTO identity.users VALUES ('d8fed2ab-6f6f-43f3-be67-6178ff7d2ba1', 'vera@example.com', '', 'Ada Lovelace', 'active', '$argon2id$v=19$m=19456,t=2,p=1$OAZSMy7zSShHpkuIFuaR7w$IdZbgkjEj3xeHczromdO7tF2NP0BLIEp91xegAElxSg', '2026-09-25 12:34:37.329476+00', false, 'en', '', false, '2026-09-25 12:34:37.085384+00', '2026-09-25 12:34:37.329476+00', '2026-09-25 12:34:37.085384+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true, NULL, '2026-09-25 12:34:37.338212+00', 0, '', false, NULL, 0, NULL, NULL, NULL, NULL, '', '', 1, NULL, 1);
INSERT INTO identity.users VALUES ('2c87d253-8518-48c9-b01f-0c1c554f552b', 'wim@example.com', '', '', 'invited', NULL, NULL, false, '', '', false, '2027-01-02 12:34:40.487963+00', '2027-01-02 12:34:40.487963+00', '2027-01-02 12:34:40.487963+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true, NULL, NULL, 0, '', false, NULL, 0, NULL, NULL, NULL, NULL, '', '', 0, NULL, 0);
INSERT INTO identity.users VALUES ('01a0d88f-7816-7729-bb86-4a4ec037976f', 'owner@example.com', '', 'Platform owner', 'active', '$argon2id$v=19$m=19456,t=2,p=1$g0gk94cCINXHBgOrRAr7Sg$orm0GQrjfqmmisYQhEQj5lzLqox9w8eL08I+deoDWYk', '2026-09-25 12:34:36.182874+00', false, '', '', true, '2026-09-25 12:34:36.182874+00', '2026-09-25 12:34:36.182874+00', '2026-09-25 12:34:36.182874+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true, NULL, '2027-01-03 12:34:42.146875+00', 0, '', false, NULL, 0, NULL, NULL, NULL, NULL, '', '', 0, NULL, 0);
INSERT INTO identity.users VALUES ('544ce449-dcf6-4655-9742-b67ec830b652', 'dean@example.com', '', 'Ada Lovelace', 'active', '$argon2id$v=19$m=19456,t=2,p=1$jHcu/zNylwMpkqcfREL4VQ$8j4mSyXqUjUpYKujrJ0z/wf4Sw8M/1twX+FHpVSaKR4', '2027-01-03 12:34:42.586787+00', false, 'en', '', false, '2027-01-03 12:34:42.361694+00', '2027-01-03 12:34:42.586787+00', '2027-01-03 12:34:42.361694+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true, NULL, '2027-01-03 12:34:42.797798+00', 0, '', false, NULL, 0, NULL, NULL, NULL, NULL, '', '', 1, NULL, 1);
INSERT INTO identity.users VALUES ('53bbc7a8-da9e-4128-958e-fc6384d41129', 'paul@staff.example', '', 'Paul Baran', 'suspended', '$argon2id$v=19$m=19456,t=2,p=1$iChzkNsIgkypQVDlBvmhaQ$qn9kcTvjfMstLn+hYAHZcaCgqCUjkZFRIWgQ4BzHPik', NULL, false, '', '', false, '2027-01-03 12:34:48.40359+00', '2027-01-03 12:34:48.480326+00', '2027-01-03 12:34:48.40359+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', false, NULL, NULL, 0, 'Paul Baran', false, '01a2db8b-8deb-72ed-9fa9-3766e31a175b', 2, NULL, '2027-01-03 12:34:48.480326+00', '2027-01-03 12:34:48.480326+00', NULL, '', '', 1, NULL, 0);
INSERT INTO identity.users VALUES ('70b550c3-8f04-47b0-ba13-8f3378c026a0', 'heidi@example.com', '', '', 'invited', NULL, NULL, false, '', '', false, '2027-01-03 12:34:44.25622+00', '2027-01-03 12:34:44.25622+00', '2027-01-03 12:34:44.25622+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true, NULL, NULL, 0, '', false, NULL, 0, NULL, NULL, NULL, NULL, '', '', 0, NULL, 0);
INSERT INTO identity.users VALUES ('098e1c8a-f4b3-4731-8411-ca57c8b5f609', 'ada@example.com', '', 'Ada Lovelace', 'active', '$argon2id$v=19$m=19456,t=2,p=1$vVgvNIsvrRfTriB+SdOH2Q$23ayUqUe/kK2am1H4XHpzEOmGDVNBFMqtpDo8FPXFEQ', '2027-01-03 12:34:43.074229+00', false, 'en', '', false, '2027-01-03 12:34:42.824263+00', '2027-01-03 12:34:43.074229+00', '2027-01-03 12:34:42.824263+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true, NULL, '2027-01-03 12:34:44.593549+00', 0, '', false, NULL, 0, NULL, NULL, NULL, NULL, '', '', 1, NULL, 1);
INSERT INTO identity.users VALUES ('6dd26d80-715c-4ad0-a205-820d2cb8c4c1', 'judy@example.com', '', 'Ada Lovelace', 'active', '$argon2id$v=19$m=19456,t=2,p=1$TMQ1VDSWDb4MiC6iZ+VHdg$VXp8DXsZ5K97aKDMA/rkLS3i+sEnWlwUcBqFYIwWFew', '2027-01-03 12:34:44.982353+00', false, 'en', '', false, '2027-01-03 12:34:44.710996+00', '2027-01-03 12:34:45.506213+00', '2027-01-03 12:34:44.710996+00', NULL, '', NULL, '', NULL, NULL, '', '2027-01-03 12:34:45.477442+00', 0, NULL, NULL, NULL, NULL, NULL, '', true, NULL, '2027-01-03 12:34:45.26111+00', 0, '', false, NULL, 0, NULL, NULL, NULL, NULL, '', '', 1, NULL, 1);
INSERT INTO identity.users VALUES ('541eb223-9c5e-4965-b9e6-f16afa0a16c8', 'lena@example.com', '', '', 'invited', NULL, NULL, false, '', '', false, '2027-01-03 12:34:46.258094+00', '2027-01-03 12:34:46.258094+00', '2027-01-03 12:34:46.258094+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true, NULL, NULL, 0, '', false, NULL, 0, NULL, NULL, NULL, NULL, '', '', 0, NULL, 0);
INSERT INTO identity.users VALUES ('9668af11-eb59-4892-a40a-6a7e8b1e623a', 'ken@staff.example', '', 'Ken Thompson', 'active', '$argon2id$v=19$m=19456,t=2,p=1$4Ddr6AzqPKoBaZ9/L/iHow$m6LabhdSywc3jXlYrM6mtWw8R0biWdI72omwm1op8hk', '2027-01-03 12:34:46.116548+00', false, '', '', false, '2027-01-03 12:34:45.917588+00', '2027-01-03 12:34:46.116548+00', '2027-01-03 12:34:45.917588+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, '01a2db8b-8deb-72ed-9fa9-3766e31a175b', 'ken', false, NULL, '2027-01-03 12:34:46.131718+00', 0, 'Ken Thompson', false, NULL, 0, NULL, NULL, NULL, NULL, '', '', 1, NULL, 1);
INSERT INTO identity.users VALUES ('b921671d-ed30-4c34-a9af-1e5c7bfe2648', 'rita@example.com', '', '', 'invited', NULL, NULL, false, '', '', false, '2027-01-03 12:34:47.695041+00', '2027-01-03 12:34:47.695041+00', '2027-01-03 12:34:47.695041+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true, NULL, NULL, 0, '', false, NULL, 0, NULL, NULL, NULL, NULL, '', '', 0, NULL, 0);
INSERT INTO identity.users VALUES ('49b024ce-ffb7-4e9b-adf7-0e84c0cd68a0', 'mia@example.com', '', 'mia', 'active', 'imported:pbkdf2_sha256$1000$saltsaltsaltsaltsalt22$1lzbdliaGmBShRZ9+6mrpIIV5DBN+osJdaeJUUESH3E=', '2027-01-03 12:34:48.050443+00', false, '', '', false, '2027-01-03 12:34:48.050443+00', '2027-01-03 12:34:48.050443+00', '2027-01-03 12:34:48.050443+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true, '2027-01-03 12:34:48.050443+00', NULL, 0, '', false, NULL, 0, NULL, NULL, NULL, NULL, '', '', 1, NULL, 0);
INSERT INTO identity.users VALUES ('1f508135-7e51-48c3-9f84-7ec1e3b96fbb', 'noah@example.com', '', 'noah', 'active', 'imported:pbkdf2_sha256$1000$saltsaltsaltsaltsalt22$1lzbdliaGmBShRZ9+6mrpIIV5DBN+osJdaeJUUESH3E=', '2027-01-03 12:34:48.050443+00', false, '', '', false, '2027-01-03 12:34:48.050443+00', '2027-01-03 12:34:48.050443+00', '2027-01-03 12:34:48.050443+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true, '2027-01-03 12:34:48.050443+00', NULL, 0, '', true, NULL, 0, NULL, NULL, NULL, NULL, '', '', 1, NULL, 0);
INSERT INTO identity.users VALUES ('34a75e36-6eb2-46f9-8f66-bbb1063d3dd7', 'olga@staff.example', '', 'Olga Taussky', 'active', '$argon2id$v=19$m=19456,t=2,p=1$ZRYY9CYG8ZqPyAy9i3kIMA$2MaKtahcew8xEspwBLeWSAiHhbApAYhTfgGRUco4SDg', NULL, false, '', '', false, '2027-01-03 12:34:48.362378+00', '2027-01-03 12:34:48.369468+00', '2027-01-03 12:34:48.362378+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', false, NULL, NULL, 0, 'Olga Taussky', false, '01a2db8b-8deb-72ed-9fa9-3766e31a175b', 0, NULL, NULL, NULL, NULL, '', '', 1, NULL, 0);
INSERT INTO identity.users VALUES ('1e948d8c-eae9-4067-a495-71266a35764d', 'uma@example.com', '', 'Ada Lovelace', 'active', '$argon2id$v=19$m=19456,t=2,p=1$NFUAySAaNmWk8SXcYZ9/hQ$3+86l4slXlbHB5ZsDHxkJM9oehKzob1JX9xqXQ/PB9Y', '2027-01-03 12:34:49.857311+00', false, 'en', '', false, '2027-01-03 12:34:49.590825+00', '2027-01-03 12:34:49.857311+00', '2027-01-03 12:34:49.590825+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true, NULL, '2027-01-03 12:34:50.125277+00', 0, '', false, NULL, 0, NULL, NULL, NULL, NULL, '', '', 1, NULL, 1);
INSERT INTO identity.users VALUES ('b49ea4fa-07b9-4bd7-8928-cf47c0ae4670', 'xena@staff.example', '', 'xena', 'suspended', '$argon2id$v=19$m=19456,t=2,p=1$IXXMFb1nKXMQdvOzOiVrmA$maWJprZmzprbnplMbgbswJYqJVCqiqWseLlDantu4UE', NULL, false, '', '', false, '2027-01-03 12:34:50.957437+00', '2027-01-03 12:34:51.056203+00', '2027-01-03 12:34:50.957437+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', false, NULL, NULL, 0, 'xena', false, '01a2db8b-8deb-72ed-9fa9-3766e31a175b', 2, '\x45880775a68e90b88274c55ed96032dd5fc83384ec001b743dfe2063c5311126', '2027-01-03 12:34:51.056203+00', '2027-01-03 12:34:51.056203+00', NULL, '', '', 1, NULL, 0);
INSERT INTO identity.users VALUES ('f2b2730b-5a52-4784-9d88-80cf1e857a91', 'yara@example.com', '', 'Ada Lovelace', 'active', '$argon2id$v=19$m=19456,t=2,p=1$ZXoYtrIIJ1V90i6rhxsK5g$BgzDreiTvvm57U9/XfoJwJC3x7VcBQQsgE+KU/wacUU', '2027-01-03 12:34:52.1741+00', false, 'en', '', false, '2027-01-03 12:34:51.785473+00', '2027-01-03 12:34:52.1741+00', '2027-01-03 12:34:51.785473+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true, NULL, '2027-01-03 12:34:53.36094+00', 0, '', false, NULL, 0, NULL, NULL, NULL, NULL, '', '', 1, NULL, 1);
INSERT INTO identity.users VALUES ('b519c9fb-c71c-40fa-8f40-89bf02fdcf25', 'zoe@example.com', '', 'Zoë Ölund', 'active', '$argon2id$v=19$m=19456,t=2,p=1$+Unly8dnBE4Gp4lrVj5VVQ$ww1BAEAw51Wj9rxjF/BtSutK01ohEA55Oji+n+OGblY', '2027-01-03 12:34:53.685488+00', false, '', '', false, '2027-01-03 12:34:53.48681+00', '2027-01-03 12:34:53.685488+00', '2027-01-03 12:34:53.48681+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', false, NULL, '2027-01-03 12:34:53.700968+00', 0, '', false, NULL, 0, NULL, NULL, NULL, NULL, '', '', 1, '2027-01-03 12:34:53.685488+00', 1);
INSERT INTO identity.users VALUES ('fbc9c3b3-e539-4f92-8b99-4618f14bdc68', 'quinn@example.com', '', 'Quinn Norton', 'active', '$argon2id$v=19$m=19456,t=2,p=1$wRQ95S64ACjDRSU//cfvzw$USt4o65xeLxuJ1n08hLjrpDAmr+yo0xCjUnIFllkUJo', '2027-01-03 12:34:53.994785+00', false, '', '', false, '2027-01-03 12:34:53.738896+00', '2027-01-03 12:34:53.994785+00', '2027-01-03 12:34:53.738896+00', NULL, '', NULL, '', NULL, NULL, '', '2027-01-03 12:34:53.915018+00', 0, NULL, NULL, NULL, NULL, NULL, '', false, NULL, '2027-01-03 12:34:54.006257+00', 0, '', false, NULL, 0, NULL, NULL, NULL, NULL, '', '', 1, '2027-01-03 12:34:53.994785+00', 1);
INSERT INTO identity.users VALUES ('5e8a83df-78eb-4911-a8bf-53f1f51238f6', 'sam@example.com', '', 'Ada Lovelace', 'active', '$argon2id$v=19$m=19456,t=2,p=1$qDdjVgT8RGfDn7+VwSAPEQ$zWAdN+Uw7psj+7Nnz+31AlU8juGcy4OiOOP5WKx4Of8', '2027-01-03 12:34:54.316755+00', false, 'en', '', false, '2027-01-03 12:34:54.104854+00', '2027-01-03 12:34:54.316755+00', '2027-01-03 12:34:54.104854+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true, NULL, '2027-01-03 12:34:54.586614+00', 0, '', false, NULL, 0, NULL, NULL, NULL, NULL, '', '', 1, NULL, 1);
INSERT INTO identity.users VALUES ('456a95b6-afbd-484b-83a6-bf2e3de3765c', 'eve@example.com', '', '', 'invited', NULL, NULL, false, '', '', false, '2027-01-03 12:34:54.941525+00', '2027-01-03 12:34:54.941525+00', '2027-01-03 12:34:54.941525+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true, NULL, NULL, 0, '', false, NULL, 0, NULL, NULL, NULL, NULL, '', '', 0, NULL, 0);
INSERT INTO identity.users VALUES ('a3fa0c1f-801a-4b83-8c9f-9720271d5139', 'frank@example.com', '', '', 'invited', NULL, NULL, false, '', '', false, '2027-01-03 12:34:55.020339+00', '2027-01-03 12:34:55.020339+00', '2027-01-03 12:34:55.020339+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true, NULL, NULL, 0, '', false, NULL, 0, NULL, NULL, NULL, NULL, '', '', 0, NULL, 0);
INSERT INTO identity.users VALUES ('ad351061-01b4-43ab-9c86-dabed35feffa', 'grace@example.com', '', '', 'invited', NULL, NULL, false, '', '', false, '2027-01-03 12:34:57.852408+00', '2027-01-03 12:34:57.852408+00', '2027-01-03 12:34:57.852408+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true, NULL, NULL, 0, '', false, NULL, 0, NULL, NULL, NULL, NULL, '', '', 0, NULL, 0);
SELECT pg_catalog.setval('identity.heartbeat_0_5', 1798979698, true);
SELECT pg_catalog.setval('identity.older_process_seen_at', 1, false);
SELECT pg_catalog.setval('identity.outbox_position_seq', 35, true);
SELECT pg_catalog.setval('identity.outbox_used_0_4', 1, false);
SELECT pg_catalog.setval('identity.process_mark', 3163667330107411578, true);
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
ALTER TABLE ONLY identity.linked_identities
    ADD CONSTRAINT linked_identities_pkey PRIMARY KEY (id);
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
ALTER TABLE ONLY identity.social_providers
    ADD CONSTRAINT social_providers_issuer_key UNIQUE (issuer);
ALTER TABLE ONLY identity.social_providers
    ADD CONSTRAINT social_providers_pkey PRIMARY KEY (id);
ALTER TABLE ONLY identity.unlink_notices
    ADD CONSTRAINT unlink_notices_pkey PRIMARY KEY (id);
ALTER TABLE ONLY identity.used_applications
    ADD CONSTRAINT used_applications_pkey PRIMARY KEY (id);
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
CREATE INDEX directories_secret_expiry ON identity.directories USING btree (client_secret_expires_on) WHERE (client_secret_expires_on <> ''::text);
CREATE INDEX directories_secret_refused ON identity.directories USING btree (id) WHERE is_secret_refused;
CREATE INDEX directories_signing_out ON identity.directories USING btree (sign_out_after_id) WHERE (sign_out_after_id IS NOT NULL);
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
CREATE UNIQUE INDEX linked_identities_subject ON identity.linked_identities USING btree (provider_id, issuer, subject);
CREATE UNIQUE INDEX linked_identities_user ON identity.linked_identities USING btree (user_id, provider_id);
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
CREATE INDEX users_name_parts_due ON identity.users USING btree (id) WHERE ((name_version = 0) AND (provisioned_by IS NOT NULL));
CREATE INDEX users_of_directory ON identity.users USING btree (directory_id, id) WHERE (directory_id IS NOT NULL);
CREATE UNIQUE INDEX users_one_platform_owner ON identity.users USING btree (is_platform_owner) WHERE is_platform_owner;
CREATE INDEX users_provisioned_by ON identity.users USING btree (provisioned_by) WHERE (provisioned_by IS NOT NULL);
CREATE UNIQUE INDEX users_recovery_email ON identity.users USING btree (recovery_email) WHERE ((recovery_email)::text <> ''::text);
CREATE INDEX users_reset_due_at ON identity.users USING btree (reset_due_at) WHERE (reset_due_at IS NOT NULL);
CREATE INDEX users_signed_up_with ON identity.users USING btree (signed_up_with) WHERE (signed_up_with IS NOT NULL);
CREATE INDEX users_suspended ON identity.users USING btree (created_at, id) WHERE ((status)::text = 'suspended'::text);
CREATE TRIGGER clear_outdated_name_parts BEFORE UPDATE OF display_name ON identity.users FOR EACH ROW WHEN ((((new.display_name)::text <> (old.display_name)::text) AND (new.name_version = old.name_version))) EXECUTE FUNCTION identity.clear_outdated_name_parts();
CREATE TRIGGER end_outdated_sign_in_methods BEFORE UPDATE OF password_changed_at, suspension_causes ON identity.users FOR EACH ROW WHEN ((((new.password_changed_at <> old.password_changed_at) AND (new.password_version = old.password_version)) OR (((old.suspension_causes & 2) > (new.suspension_causes & 2)) AND (new.provisioned_by = old.provisioned_by) AND (new.directory_id IS DISTINCT FROM new.provisioned_by)))) EXECUTE FUNCTION identity.end_outdated_sign_in_methods();
CREATE TRIGGER note_older_process BEFORE INSERT OR UPDATE ON identity.outbox FOR EACH STATEMENT WHEN ((current_setting('application_name'::text) ~ '^usher-(identity|organisation|notification)( 0[.]3[.].*)?$'::text)) EXECUTE FUNCTION identity.note_older_process();
CREATE TRIGGER note_process_0_4 BEFORE INSERT OR UPDATE ON identity.outbox FOR EACH STATEMENT WHEN ((current_setting('application_name'::text) ~ '^usher-(identity|organisation|notification) 0[.]4[.]'::text)) EXECUTE FUNCTION identity.note_process_0_4();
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
ALTER TABLE ONLY identity.linked_identities
    ADD CONSTRAINT linked_identities_provider_id_fkey FOREIGN KEY (provider_id) REFERENCES identity.social_providers(id) ON DELETE CASCADE;
ALTER TABLE ONLY identity.linked_identities
    ADD CONSTRAINT linked_identities_user_id_fkey FOREIGN KEY (user_id) REFERENCES identity.users(id) ON DELETE CASCADE;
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
