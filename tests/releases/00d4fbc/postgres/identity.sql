CREATE SCHEMA identity;
CREATE FUNCTION identity.claim_domain() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO 'identity'
    AS $$ BEGIN
    INSERT INTO domain_claims VALUES (NEW.domain, NEW.directory_id)
    ON CONFLICT (domain) DO UPDATE SET directory_id = excluded.directory_id;
    RETURN NULL;
END $$;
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
CREATE FUNCTION identity.replace_external_id() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO 'identity'
    AS $$ BEGIN
    UPDATE scim_users SET bound_external_id = substr(OLD.claimant_id, 1, 256), external_id_generation =
        (SELECT external_id_generation FROM directories WHERE id = OLD.directory_id)
    WHERE user_id = OLD.account_id AND directory_id = OLD.directory_id;
    RETURN NULL;
END $$;
CREATE FUNCTION identity.set_external_id_generation() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO 'identity'
    AS $$ BEGIN
    NEW.external_id_generation :=
        coalesce((SELECT external_id_generation FROM directories WHERE id = NEW.directory_id), 0);
    RETURN NEW;
END $$;
CREATE FUNCTION identity.set_subject_generation() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO 'identity'
    AS $$ BEGIN
    NEW.subject_generation := coalesce((SELECT subject_generation FROM directories WHERE id = NEW.directory_id), 0);
    RETURN NEW;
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
    refresh_history text DEFAULT ''::text NOT NULL,
    consented_api_ids text,
    access_api_id uuid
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
    expires_at timestamp with time zone NOT NULL,
    authorisation bytea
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
    sign_out_after_id uuid,
    identifier_relation integer DEFAULT 0 NOT NULL,
    subject_generation integer DEFAULT 0 NOT NULL,
    external_id_generation integer DEFAULT 0 NOT NULL,
    is_deleted boolean DEFAULT false NOT NULL,
    removed_domains text DEFAULT ''::text NOT NULL,
    clean_up_after uuid,
    scope text DEFAULT ''::text NOT NULL,
    uses_form_post boolean DEFAULT false NOT NULL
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
CREATE TABLE identity.domain_claims (
    domain text NOT NULL,
    directory_id uuid NOT NULL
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
CREATE SEQUENCE identity.heartbeat_0_6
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
CREATE TABLE identity.key_fingerprint (
    id integer NOT NULL,
    fingerprint bytea,
    sealed_sample bytea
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
    replaces_soft_deleted boolean DEFAULT false NOT NULL,
    bound_external_id text,
    external_id_generation integer DEFAULT 0 NOT NULL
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
    created_at timestamp with time zone NOT NULL,
    scope text DEFAULT ''::text NOT NULL,
    uses_form_post boolean DEFAULT false NOT NULL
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
    subject_generation integer DEFAULT 0 NOT NULL,
    doubted_email_hash bytea,
    contested_email_hash bytea,
    had_directory boolean DEFAULT false NOT NULL,
    CONSTRAINT users_check CHECK ((((status)::text <> 'active'::text) OR (password_hash IS NOT NULL)))
);
INSERT INTO identity.challenges VALUES ('01a2f652-f0c7-75bd-9233-1909c262204a', '2a201c79-0ab4-4041-a575-dd58cb4c9141', 'second_factor', '', '', '', '', NULL, NULL, '', '', NULL, 0, '2027-01-08 17:22:40.455399+00', '2027-01-08 17:52:40.455399+00', '2027-01-08 17:22:40.481147+00', '', '{"goal":"AddFactor","rules":{"strength":"Password","requires_phone":false},"methods":["Password","Mail","App","Passkey"],"is_by_reset_link":false,"proved_at":"2027-01-08T17:22:40.473886Z","codes":[],"ceremony":null,"phone":null,"is_phone_confirmed":false,"invited_phone":"","new_factors":[{"id":"01a2f652-f0da-7790-a747-0728ffb5ef12","user_id":"2a201c79-0ab4-4041-a575-dd58cb4c9141","kind":"Passkey","display_name":"","data":[123,34,99,114,101,100,34,58,123,34,97,116,116,101,115,116,97,116,105,111,110,34,58,123,34,100,97,116,97,34,58,34,78,111,110,101,34,44,34,109,101,116,97,100,97,116,97,34,58,34,78,111,110,101,34,125,44,34,97,116,116,101,115,116,97,116,105,111,110,95,102,111,114,109,97,116,34,58,34,110,111,110,101,34,44,34,98,97,99,107,117,112,95,101,108,105,103,105,98,108,101,34,58,102,97,108,115,101,44,34,98,97,99,107,117,112,95,115,116,97,116,101,34,58,102,97,108,115,101,44,34,99,111,117,110,116,101,114,34,58,48,44,34,99,114,101,100,34,58,123,34,107,101,121,34,58,123,34,69,67,95,69,67,50,34,58,123,34,99,117,114,118,101,34,58,34,83,69,67,80,50,53,54,82,49,34,44,34,120,34,58,34,73,90,113,67,97,114,52,121,103,79,107,115,76,55,102,122,89,119,104,122,80,45,57,72,111,120,104,51,114,45,105,89,88,98,78,88,103,88,79,71,99,57,85,34,44,34,121,34,58,34,70,67,84,104,82,90,112,76,49,81,97,121,53,79,77,122,110,120,74,53,82,89,117,79,109,65,81,85,79,95,105,72,98,75,75,122,120,83,72,75,106,55,81,34,125,125,44,34,116,121,112,101,95,34,58,34,69,83,50,53,54,34,125,44,34,99,114,101,100,95,105,100,34,58,34,74,121,98,76,86,112,100,99,112,74,87,118,67,113,70,119,68,75,70,88,57,119,45,105,107,86,55,110,102,48,67,95,78,67,52,107,75,82,80,120,118,102,65,34,44,34,101,120,116,101,110,115,105,111,110,115,34,58,123,34,97,112,112,105,100,34,58,34,78,111,116,82,101,113,117,101,115,116,101,100,34,44,34,99,114,101,100,95,112,114,111,112,115,34,58,34,73,103,110,111,114,101,100,34,44,34,99,114,101,100,95,112,114,111,116,101,99,116,34,58,34,73,103,110,111,114,101,100,34,44,34,104,109,97,99,95,99,114,101,97,116,101,95,115,101,99,114,101,116,34,58,34,78,111,116,82,101,113,117,101,115,116,101,100,34,125,44,34,114,101,103,105,115,116,114,97,116,105,111,110,95,112,111,108,105,99,121,34,58,34,114,101,113,117,105,114,101,100,34,44,34,116,114,97,110,115,112,111,114,116,115,34,58,110,117,108,108,44,34,117,115,101,114,95,118,101,114,105,102,105,101,100,34,58,116,114,117,101,125,125],"last_step":0,"created_at":"2027-01-08T17:22:40.474219Z","last_used_at":null}],"arrival":null}', '01a2f652-f07f-7347-8e66-332bf7cf6123', '', '');
INSERT INTO identity.challenges VALUES ('01a2f652-f093-708d-94d9-189961bedc1f', '2a201c79-0ab4-4041-a575-dd58cb4c9141', 'sign_in_code', 'judy@example.com', '', '', '', NULL, NULL, '', '', NULL, 0, '2027-01-08 17:22:40.401122+00', '2027-01-08 17:32:40.401122+00', '2027-01-08 17:22:40.420714+00', '', '', NULL, '', '');
INSERT INTO identity.challenges VALUES ('01a2f652-f0e3-7228-a76c-7452dd4c0db2', '2a201c79-0ab4-4041-a575-dd58cb4c9141', 'factor_notice', 'judy@example.com', '', 'en', '', NULL, NULL, '', '', NULL, 0, '2027-01-08 17:22:40.483532+00', '2027-01-09 17:22:40.483542+00', NULL, '', 'added', NULL, '', '');
INSERT INTO identity.challenges VALUES ('01a2f652-f086-7122-b039-b23c02ef458a', '2a201c79-0ab4-4041-a575-dd58cb4c9141', 'second_factor', '', '', '', '', NULL, NULL, '', '', NULL, 0, '2027-01-08 17:22:40.390473+00', '2027-01-08 17:52:40.390473+00', '2027-01-08 17:22:40.440008+00', '', '{"goal":"AddFactor","rules":{"strength":"Password","requires_phone":false},"methods":["Password","Mail","App"],"is_by_reset_link":false,"proved_at":"2027-01-08T17:22:40.431972Z","codes":[],"ceremony":null,"phone":null,"is_phone_confirmed":false,"invited_phone":"","new_factors":[{"id":"01a2f652-f0b0-75ec-a87b-414619323055","user_id":"2a201c79-0ab4-4041-a575-dd58cb4c9141","kind":"App","display_name":"","data":[170,14,56,104,100,64,234,98,241,219,185,191,223,23,127,107,161,80,112,173,122,122,135,232,59,22,73,203,12,127,210,70,241,91,235,210,234,116,135,90,65,52,84,134,50,233,118,242],"last_step":59980965,"created_at":"2027-01-08T17:22:40.432048Z","last_used_at":null},{"id":"01a2f652-f0b0-75ec-a87b-4147dcff3380","user_id":"2a201c79-0ab4-4041-a575-dd58cb4c9141","kind":"RecoveryCode","display_name":"","data":[50,175,196,247,39,199,247,136,156,98,249,214,127,233,94,114,126,69,58,28,154,243,196,184,22,70,96,36,59,111,8,134],"last_step":0,"created_at":"2027-01-08T17:22:40.432140Z","last_used_at":null},{"id":"01a2f652-f0b0-75ec-a87b-4148cef5fd65","user_id":"2a201c79-0ab4-4041-a575-dd58cb4c9141","kind":"RecoveryCode","display_name":"","data":[106,87,248,63,134,170,80,0,213,131,75,111,87,58,17,152,153,9,95,135,135,33,236,255,159,100,247,158,33,110,182,97],"last_step":0,"created_at":"2027-01-08T17:22:40.432147Z","last_used_at":null},{"id":"01a2f652-f0b0-75ec-a87b-4149d4fb298a","user_id":"2a201c79-0ab4-4041-a575-dd58cb4c9141","kind":"RecoveryCode","display_name":"","data":[240,13,18,103,177,64,13,225,3,245,231,204,217,41,83,239,111,247,32,138,228,236,163,116,82,11,211,51,120,194,234,30],"last_step":0,"created_at":"2027-01-08T17:22:40.432153Z","last_used_at":null},{"id":"01a2f652-f0b0-75ec-a87b-414a4d4378d3","user_id":"2a201c79-0ab4-4041-a575-dd58cb4c9141","kind":"RecoveryCode","display_name":"","data":[252,214,49,253,73,28,5,174,97,249,212,249,252,63,119,160,225,77,106,46,233,39,13,89,244,138,215,74,173,216,244,72],"last_step":0,"created_at":"2027-01-08T17:22:40.432159Z","last_used_at":null},{"id":"01a2f652-f0b0-75ec-a87b-414b7e1ef249","user_id":"2a201c79-0ab4-4041-a575-dd58cb4c9141","kind":"RecoveryCode","display_name":"","data":[204,150,89,175,80,129,55,157,118,130,193,44,185,235,29,80,215,90,41,199,41,115,64,44,177,144,82,197,83,180,145,152],"last_step":0,"created_at":"2027-01-08T17:22:40.432165Z","last_used_at":null},{"id":"01a2f652-f0b0-75ec-a87b-414c37749d51","user_id":"2a201c79-0ab4-4041-a575-dd58cb4c9141","kind":"RecoveryCode","display_name":"","data":[134,230,183,82,56,199,162,13,0,203,111,239,176,161,64,7,156,59,92,192,70,102,24,127,6,18,21,255,188,16,34,70],"last_step":0,"created_at":"2027-01-08T17:22:40.432170Z","last_used_at":null},{"id":"01a2f652-f0b0-75ec-a87b-414dbcb031f8","user_id":"2a201c79-0ab4-4041-a575-dd58cb4c9141","kind":"RecoveryCode","display_name":"","data":[57,126,164,28,71,13,166,89,55,59,9,122,179,85,190,185,165,238,52,230,38,6,46,116,44,10,104,242,32,125,191,96],"last_step":0,"created_at":"2027-01-08T17:22:40.432176Z","last_used_at":null},{"id":"01a2f652-f0b0-75ec-a87b-414e182bda38","user_id":"2a201c79-0ab4-4041-a575-dd58cb4c9141","kind":"RecoveryCode","display_name":"","data":[122,195,35,178,4,180,176,73,25,4,142,54,92,33,243,67,99,169,91,101,79,194,129,225,65,127,250,173,185,53,164,185],"last_step":0,"created_at":"2027-01-08T17:22:40.432182Z","last_used_at":null},{"id":"01a2f652-f0b0-75ec-a87b-414f2c68fc98","user_id":"2a201c79-0ab4-4041-a575-dd58cb4c9141","kind":"RecoveryCode","display_name":"","data":[11,173,175,85,241,159,76,101,126,34,104,200,29,104,222,94,160,105,136,38,152,196,238,89,254,246,4,186,164,87,108,195],"last_step":0,"created_at":"2027-01-08T17:22:40.432187Z","last_used_at":null},{"id":"01a2f652-f0b0-75ec-a87b-415063ac6973","user_id":"2a201c79-0ab4-4041-a575-dd58cb4c9141","kind":"RecoveryCode","display_name":"","data":[232,214,242,103,135,105,151,161,205,0,218,225,53,180,80,134,158,195,247,30,86,156,30,149,238,50,119,151,249,183,75,31],"last_step":0,"created_at":"2027-01-08T17:22:40.432193Z","last_used_at":null}],"arrival":null}', '01a2f652-f07f-7347-8e66-332bf7cf6123', '', '');
INSERT INTO identity.challenges VALUES ('01a2f652-f0bb-7310-a873-2ff72345c8b8', '2a201c79-0ab4-4041-a575-dd58cb4c9141', 'factor_notice', 'judy@example.com', '', 'en', '', NULL, NULL, '', '', NULL, 0, '2027-01-08 17:22:40.443441+00', '2027-01-09 17:22:40.443453+00', NULL, '', 'added', NULL, '', '');
INSERT INTO identity.challenges VALUES ('01a2f652-fc7e-7514-90d3-8fd2f2ff790f', '0cd9425d-c74d-4aad-af2e-1fe18fca8f36', 'second_factor', '', '', '', '', NULL, NULL, '', '', NULL, 0, '2027-01-08 17:22:43.454662+00', '2027-01-08 17:52:43.454662+00', '2027-01-08 17:22:43.477264+00', '', '{"goal":"UseLink","rules":{"strength":"Password","requires_phone":false},"methods":["Mail","Passkey"],"is_by_reset_link":false,"proved_at":"2027-01-08T17:22:43.465968Z","codes":[],"ceremony":null,"phone":null,"is_phone_confirmed":false,"invited_phone":"","new_factors":[{"id":"01a2f652-fc8a-751f-9cad-1ae327b2f555","user_id":"0cd9425d-c74d-4aad-af2e-1fe18fca8f36","kind":"Passkey","display_name":"","data":[123,34,99,114,101,100,34,58,123,34,97,116,116,101,115,116,97,116,105,111,110,34,58,123,34,100,97,116,97,34,58,34,78,111,110,101,34,44,34,109,101,116,97,100,97,116,97,34,58,34,78,111,110,101,34,125,44,34,97,116,116,101,115,116,97,116,105,111,110,95,102,111,114,109,97,116,34,58,34,110,111,110,101,34,44,34,98,97,99,107,117,112,95,101,108,105,103,105,98,108,101,34,58,102,97,108,115,101,44,34,98,97,99,107,117,112,95,115,116,97,116,101,34,58,102,97,108,115,101,44,34,99,111,117,110,116,101,114,34,58,48,44,34,99,114,101,100,34,58,123,34,107,101,121,34,58,123,34,69,67,95,69,67,50,34,58,123,34,99,117,114,118,101,34,58,34,83,69,67,80,50,53,54,82,49,34,44,34,120,34,58,34,116,121,66,107,106,77,117,108,57,113,67,84,80,109,103,88,103,49,89,117,75,104,98,97,70,76,120,89,118,116,67,109,120,121,106,103,75,102,69,52,69,97,107,34,44,34,121,34,58,34,75,105,106,100,107,104,80,83,86,112,81,95,111,115,85,100,71,105,49,110,100,111,68,82,87,68,78,102,66,119,65,114,113,79,54,85,56,98,100,45,73,102,107,34,125,125,44,34,116,121,112,101,95,34,58,34,69,83,50,53,54,34,125,44,34,99,114,101,100,95,105,100,34,58,34,99,74,114,71,72,103,57,55,83,66,73,111,86,102,106,88,99,66,85,72,48,110,72,98,113,120,55,79,121,107,117,107,119,104,68,70,51,116,110,55,53,115,73,34,44,34,101,120,116,101,110,115,105,111,110,115,34,58,123,34,97,112,112,105,100,34,58,34,78,111,116,82,101,113,117,101,115,116,101,100,34,44,34,99,114,101,100,95,112,114,111,112,115,34,58,34,73,103,110,111,114,101,100,34,44,34,99,114,101,100,95,112,114,111,116,101,99,116,34,58,34,73,103,110,111,114,101,100,34,44,34,104,109,97,99,95,99,114,101,97,116,101,95,115,101,99,114,101,116,34,58,34,78,111,116,82,101,113,117,101,115,116,101,100,34,125,44,34,114,101,103,105,115,116,114,97,116,105,111,110,95,112,111,108,105,99,121,34,58,34,114,101,113,117,105,114,101,100,34,44,34,116,114,97,110,115,112,111,114,116,115,34,58,110,117,108,108,44,34,117,115,101,114,95,118,101,114,105,102,105,101,100,34,58,116,114,117,101,125,125],"last_step":0,"created_at":"2027-01-08T17:22:43.466206Z","last_used_at":null},{"id":"01a2f652-fc8a-751f-9cad-1ae40a364099","user_id":"0cd9425d-c74d-4aad-af2e-1fe18fca8f36","kind":"RecoveryCode","display_name":"","data":[224,64,131,242,127,168,222,90,40,147,51,92,233,66,23,230,166,17,130,61,129,103,15,231,62,7,33,57,131,201,60,45],"last_step":0,"created_at":"2027-01-08T17:22:43.466310Z","last_used_at":null},{"id":"01a2f652-fc8a-751f-9cad-1ae560f7dc23","user_id":"0cd9425d-c74d-4aad-af2e-1fe18fca8f36","kind":"RecoveryCode","display_name":"","data":[110,134,158,76,104,207,191,143,189,94,211,130,167,253,221,246,191,104,50,248,246,149,253,32,151,62,88,225,188,171,9,253],"last_step":0,"created_at":"2027-01-08T17:22:43.466317Z","last_used_at":null},{"id":"01a2f652-fc8a-751f-9cad-1ae65dcf2135","user_id":"0cd9425d-c74d-4aad-af2e-1fe18fca8f36","kind":"RecoveryCode","display_name":"","data":[244,62,115,170,124,216,203,75,76,154,135,175,182,66,25,145,166,20,159,42,125,40,219,88,255,15,223,15,193,151,46,126],"last_step":0,"created_at":"2027-01-08T17:22:43.466323Z","last_used_at":null},{"id":"01a2f652-fc8a-751f-9cad-1ae7702af254","user_id":"0cd9425d-c74d-4aad-af2e-1fe18fca8f36","kind":"RecoveryCode","display_name":"","data":[162,138,32,199,47,134,29,70,255,127,39,185,48,241,185,171,136,38,241,227,98,97,49,69,54,128,154,156,203,211,237,36],"last_step":0,"created_at":"2027-01-08T17:22:43.466329Z","last_used_at":null},{"id":"01a2f652-fc8a-751f-9cad-1ae82c65adf7","user_id":"0cd9425d-c74d-4aad-af2e-1fe18fca8f36","kind":"RecoveryCode","display_name":"","data":[3,150,46,170,170,121,97,89,101,71,174,84,254,15,72,105,149,211,102,154,70,247,213,127,216,186,47,210,105,33,244,235],"last_step":0,"created_at":"2027-01-08T17:22:43.466334Z","last_used_at":null},{"id":"01a2f652-fc8a-751f-9cad-1ae9a8fd031c","user_id":"0cd9425d-c74d-4aad-af2e-1fe18fca8f36","kind":"RecoveryCode","display_name":"","data":[163,212,90,39,245,66,127,151,161,48,190,11,246,99,56,154,210,86,233,170,8,166,113,140,103,66,21,159,166,8,81,113],"last_step":0,"created_at":"2027-01-08T17:22:43.466340Z","last_used_at":null},{"id":"01a2f652-fc8a-751f-9cad-1aeacb70c322","user_id":"0cd9425d-c74d-4aad-af2e-1fe18fca8f36","kind":"RecoveryCode","display_name":"","data":[155,131,133,45,146,95,118,193,125,178,22,44,3,74,172,177,232,41,159,155,26,9,38,237,14,125,143,17,54,183,131,167],"last_step":0,"created_at":"2027-01-08T17:22:43.466346Z","last_used_at":null},{"id":"01a2f652-fc8a-751f-9cad-1aeb50ce5c2b","user_id":"0cd9425d-c74d-4aad-af2e-1fe18fca8f36","kind":"RecoveryCode","display_name":"","data":[152,214,73,69,55,210,19,233,171,61,46,47,190,223,112,238,6,168,244,114,165,22,22,213,82,156,29,194,63,4,207,54],"last_step":0,"created_at":"2027-01-08T17:22:43.466351Z","last_used_at":null},{"id":"01a2f652-fc8a-751f-9cad-1aece324702f","user_id":"0cd9425d-c74d-4aad-af2e-1fe18fca8f36","kind":"RecoveryCode","display_name":"","data":[1,40,137,94,254,218,92,59,92,124,48,119,9,107,194,128,234,206,150,169,81,172,205,112,193,179,58,91,216,23,63,46],"last_step":0,"created_at":"2027-01-08T17:22:43.466357Z","last_used_at":null},{"id":"01a2f652-fc8a-751f-9cad-1aedf7ff8c4f","user_id":"0cd9425d-c74d-4aad-af2e-1fe18fca8f36","kind":"RecoveryCode","display_name":"","data":[208,246,212,241,169,47,12,164,29,231,235,245,74,37,107,134,188,90,207,249,183,159,156,136,8,193,239,237,247,99,247,255],"last_step":0,"created_at":"2027-01-08T17:22:43.466363Z","last_used_at":null}],"is_passwordless":true,"arrival":null}', NULL, '', '');
INSERT INTO identity.challenges VALUES ('01a2f653-0039-71c9-bbe8-c74e540d8c8b', '5ee89565-e7ad-428e-a225-3a376c7653a6', 'email', 'eli@campus.example', '', 'en', '', NULL, NULL, '', '', NULL, 0, '2027-01-08 17:22:44.409173+00', '2027-01-09 17:22:44.409173+00', '2027-01-08 17:22:44.436625+00', '', '', NULL, '', '');
INSERT INTO identity.challenges VALUES ('01a2f653-005d-739b-8ac7-396123baf143', '5ee89565-e7ad-428e-a225-3a376c7653a6', 'undo_email', 'eli@example.com', '', 'en', '', NULL, NULL, '', '', NULL, 0, '2027-01-08 17:22:44.436625+00', '2027-01-15 17:22:44.436625+00', '2027-01-08 17:22:44.469229+00', '', '', NULL, '', '');
INSERT INTO identity.challenges VALUES ('01a2f653-007b-77b5-ac68-26b0fe02b061', '5ee89565-e7ad-428e-a225-3a376c7653a6', 'undo_email', 'eli@campus.example', '', 'en', '', NULL, NULL, '', '', NULL, 0, '2027-01-08 17:22:44.471306+00', '2027-01-09 17:22:44.471306+00', NULL, '', '', NULL, '', '');
INSERT INTO identity.client_ids VALUES ('1059d4f8-5e36-87d6-a1da-dbdb90c15833', true);
INSERT INTO identity.client_ids VALUES ('cfac2f7f-9943-8b8f-8098-326a6811ab55', false);
INSERT INTO identity.client_ids VALUES ('e7d1bca3-6853-8fb6-a725-32fd033c2fdc', false);
INSERT INTO identity.client_ids VALUES ('01a2f652-fa8a-70e1-9ee2-4a2a76f21558', false);
INSERT INTO identity.client_ids VALUES ('7a53c934-d33d-8d68-ab8c-f4db64a14612', false);
INSERT INTO identity.client_sessions VALUES ('01a2f652-ee29-754a-8baf-3c2009d3227c', '01a2f652-ee0d-7336-a4d2-8925678cc58d', '01a2f652-ee0d-7336-a4d2-8925678cc58d', 'ed7fe37f-c639-4599-ae4d-9a300f5b9cd9', '01a2f652-edc1-763a-90d0-1d4424402c7e', 'Payroll', NULL, 'openid', '', '', 'https://payroll.example/signed-in', '', '2027-01-08 17:22:39.757328+00', '2027-01-08 17:22:39.78527+00', 1, '2027-01-08 17:22:39.860061+00', '2027-02-07 17:22:39.757328+00', NULL, NULL, '', NULL, 'password', NULL, '', false, NULL, '{"last":null,"recent":[]}', NULL, NULL);
INSERT INTO identity.client_sessions VALUES ('01a2f652-fbfc-7579-852e-c1ee87ee69bf', '01a2f652-fbe1-7360-8bb0-bde360442a4d', '01a2f652-fbe1-7360-8bb0-bde360442a4d', 'afe2d7c4-3bfb-4333-888b-c24ef16ca5cc', '01a2f652-fbaf-736e-b683-dee11de654c3', 'Desk', NULL, 'openid', '', '', 'https://payroll.example/signed-in', '', '2027-01-08 17:22:43.297938+00', '2027-01-08 17:22:43.324744+00', 1, '2027-01-08 17:22:43.338313+00', '2027-02-07 17:22:43.297938+00', NULL, NULL, '', NULL, 'password', NULL, '', false, NULL, '{"last":null,"recent":[]}', NULL, NULL);
INSERT INTO identity.client_sessions VALUES ('01a2f653-0297-70c2-9473-e6394f000e46', '01a2f653-02b1-7259-a476-08faad1569b4', '01a2f653-02b1-7259-a476-08faad1569b4', 'b8b96427-8a0d-4350-922c-31848788ecc2', '01a2f652-fd53-7690-be4a-28598c6fc179', 'Library', NULL, 'openid', '', '', 'http://localhost:21393/device/answer', '', '2027-01-08 17:22:45.041344+00', '2027-01-08 17:22:45.061778+00', 1, '2027-01-08 17:22:45.094652+00', '2027-02-07 17:22:45.041344+00', NULL, NULL, '', NULL, 'password', NULL, '', false, NULL, '{"last":null,"recent":[]}', '', NULL);
INSERT INTO identity.device_logins VALUES ('01a2f653-0297-70c2-9473-e6394f000e46', '\xd8b5a150e4aebc9e99248be98b3ebce5965910e6a5677c7dc273b341b0878ae2', '', '127.0.0.1', '01a2f653-02b1-7259-a476-08faad1569b4', true, '2027-01-08 17:22:45.015406+00', NULL, NULL, '2027-01-08 17:32:45.015406+00', '\x0a2430316132663635322d666435332d373639302d626534612d3238353938633666633137391a04636f646522066f70656e69648a010131');
INSERT INTO identity.directories VALUES ('01a2f652-fa39-73d7-b7fe-a02573b5238e', 1, 'Globex staff', 'http://127.0.0.1:34457/0b0a8f0e-6a52-4c1d-9a57-3f1c0d7e2b11/v2.0', 'usher-client', '\x30e8772e5aa88f14e88b60574e15f0e941765871041aed9bd7832bca94167460395e1f189f22fc88fdf631', false, '', '', '\x', '', '', '', '', NULL, '', NULL, '2027-01-08 17:22:42.873204+00', NULL, '', 'globex.example', false, NULL, 1, '', false, NULL, 1, 0, 0, false, '', NULL, '', false);
INSERT INTO identity.directories VALUES ('01a2f653-00f5-70b9-9283-e2d94a28438a', 2, 'Campus', 'http://127.0.0.1:46001', 'usher-client', '\x7e80bbc46e8c69e6300ca320e9eeecbde7787d81802c9de2a2c418071465d68fd5d530504f3f4ce187ed41', false, '', '', '\x', '', '', '', '', true, 'the account 13cdcf55-14c5-4e98-97d3-d8783fbdee12 may be another person''s: see the directory''s conflicts', '2027-01-08 17:22:44.649806+00', '2027-01-08 17:22:44.597607+00', false, '', '', false, NULL, 2, '', false, NULL, 1, 0, 0, false, '', NULL, '', false);
INSERT INTO identity.directories VALUES ('01a2f652-f107-74b2-a362-09b3cb6c2fe1', 3, 'Entra', 'http://127.0.0.1:40001/0b0a8f0e-6a52-4c1d-9a57-3f1c0d7e2b11/v2.0', 'usher-client', '\xfe81e08c1f464b7346b62b381f4820d3f4a96e8b5feb37cc42578e8f2b45b4cca18f5992bcac21cac0ce3c', false, '', '', '\x', '', '', '', '', true, '', NULL, '2027-01-08 17:22:40.519704+00', false, '', '', false, '2027-01-08 17:22:46.708448+00', 3, '', false, NULL, 1, 0, 0, false, '', NULL, '', false);
INSERT INTO identity.directory_conflicts VALUES ('01a2f652-fa30-723a-91d3-5cd9b6c3687b', '01a2f652-f107-74b2-a362-09b3cb6c2fe1', 'e95a678d-64be-41c8-9d31-9635e9664510', '\x6250d82a97b3807e915e0d4a56fdb30ce1b2e6f1ca8c9ead36f2529d16707e38', 1, false, 'xena@staff.example', 'xena@staff.example', '5b0e4c1a-7d52-4f0b-9a63-2c8e1f6d7a02', true, 'xena@staff.example', NULL, NULL, '2027-01-08 17:22:42.864771+00');
INSERT INTO identity.directory_conflicts VALUES ('01a2f653-0129-7290-b00e-d9963200beab', '01a2f653-00f5-70b9-9283-e2d94a28438a', '13cdcf55-14c5-4e98-97d3-d8783fbdee12', '\xaece5d38a57c322ecd1d3cbb84acb7765d1fb578e906b21c4445f90bae1c033c', 3, true, '', 'anna@campus.example', 'a', true, 'ann@campus.example', NULL, NULL, '2027-01-08 17:22:44.649411+00');
INSERT INTO identity.directory_conflicts VALUES ('01a2f653-0132-7615-a42b-776f8806a58e', '01a2f653-00f5-70b9-9283-e2d94a28438a', '13cdcf55-14c5-4e98-97d3-d8783fbdee12', '\x89c35918ef42c4c50c093b66bcf951557174637d54324ec8770776cc7a42c460', 2, false, 'ann@campus.example', 'ann@campus.example', 'alan', true, 'ann@campus.example', NULL, NULL, '2027-01-08 17:22:44.658247+00');
INSERT INTO identity.directory_conflicts VALUES ('01a2f653-013f-7667-ad97-e2519b25702d', '01a2f653-00f5-70b9-9283-e2d94a28438a', '1e0f2d99-a09e-4f2f-b378-672fe14c2770', '\x618bd4f6e6084c287e92bd42d27bbae388b9ad69a68afb57a01cd83d91877bf4', 4, false, 'bob@campus.example', 'bob@campus.example', 'bob', true, 'bea@campus.example', NULL, NULL, '2027-01-08 17:22:44.671872+00');
INSERT INTO identity.directory_conflicts VALUES ('01a2f653-0154-7481-8150-d25b377bb1f7', '01a2f653-00f5-70b9-9283-e2d94a28438a', '284710bb-4027-4b34-ae0b-dd50add9acde', '\xb24589fb34cf34806de539bc861cec227df7be9433032dbe555dd1ff863b12ff', 7, false, 'cat@campus.example', 'kit@campus.example', '', true, 'cat@campus.example', '897c0670-4ac8-427d-9411-c2ec6d143e95', NULL, '2027-01-08 17:22:44.692955+00');
INSERT INTO identity.directory_conflicts VALUES ('01a2f653-0168-71c9-b030-7370c1a5ced7', '01a2f653-00f5-70b9-9283-e2d94a28438a', 'e548cc25-c395-4b45-b32e-17c1175a9626', '\xfd0daa2834ebf42e09ecd101bf8750ec6e910a51ff7b7ca5e21864648c816ff0', 8, false, 'dorothy', 'dot@campus.example', '', true, 'dot@campus.example', NULL, NULL, '2027-01-08 17:22:44.712519+00');
INSERT INTO identity.directory_conflicts VALUES ('01a2f653-01a2-7202-928f-146822ec174b', '01a2f653-00f5-70b9-9283-e2d94a28438a', '8542f11d-75c3-41ff-8f66-3c987fed5e19', '\x49faae1413035c00cecc42710855f56a1441baa7f06f9dbb000b9103ff992a47', 1, false, 'lee@campus.example', 'lee@campus.example', '0a21f0f2-8d2a-4f8e-bf98-7363c4aed402', true, 'lee@campus.example', NULL, NULL, '2027-01-08 17:22:44.770041+00');
INSERT INTO identity.directory_conflicts VALUES ('01a2f653-01dc-7315-b86a-8a529d5892a6', '01a2f653-00f5-70b9-9283-e2d94a28438a', '5f2e626b-8ad3-4e69-b298-051786c61f97', '\xc21bc7326c59653008f8aa8569b2d5fa4b0b9d4219579ddaec071a1317a3fdc1', 9, false, 'ray@campus.example', 'ray@campus.example', '0a21f0f2-8d2a-4f8e-bf98-7363c4aed403', false, 'ray@campus.example', NULL, NULL, '2027-01-08 17:22:44.82816+00');
INSERT INTO identity.directory_conflicts VALUES ('01a2f653-01e6-723e-9ba5-70e595138b1c', '01a2f653-00f5-70b9-9283-e2d94a28438a', 'd5fcb9b7-111d-4895-9c9e-734a3e584390', '\xb32f4debb8fdba98952142701edf25bf8f183b88e7e931fc8c43a046e91ab134', 5, false, 'ida@campus.example', 'ida@campus.example', 'ida', true, 'ida@campus.example', NULL, NULL, '2027-01-08 17:22:44.838655+00');
INSERT INTO identity.directory_conflicts VALUES ('01a2f653-01ee-7761-8843-2487def3377e', '01a2f653-00f5-70b9-9283-e2d94a28438a', '5ee89565-e7ad-428e-a225-3a376c7653a6', '\x51969182b0f6f7c06ad8cc4cc5bde0d5730683e2432af597c083438e9b5109f3', 6, false, 'eli@campus.example', 'eli@campus.example', 'eli', true, 'eli@campus.example', NULL, NULL, '2027-01-08 17:22:44.84644+00');
INSERT INTO identity.directory_domains VALUES ('staff.example', '01a2f652-f107-74b2-a362-09b3cb6c2fe1');
INSERT INTO identity.directory_domains VALUES ('campus.example', '01a2f653-00f5-70b9-9283-e2d94a28438a');
INSERT INTO identity.directory_words VALUES ('\x676c6f626578', '01a2f652-fa39-73d7-b7fe-a02573b5238e', false);
INSERT INTO identity.directory_words VALUES ('\x7374616666', '01a2f652-fa39-73d7-b7fe-a02573b5238e', false);
INSERT INTO identity.directory_words VALUES ('\x6578616d706c65', '01a2f652-fa39-73d7-b7fe-a02573b5238e', false);
INSERT INTO identity.directory_words VALUES ('\x656e747261', '01a2f652-f107-74b2-a362-09b3cb6c2fe1', false);
INSERT INTO identity.directory_words VALUES ('\x7374616666', '01a2f652-f107-74b2-a362-09b3cb6c2fe1', false);
INSERT INTO identity.directory_words VALUES ('\x6578616d706c65', '01a2f652-f107-74b2-a362-09b3cb6c2fe1', false);
INSERT INTO identity.directory_words VALUES ('\x63616d707573', '01a2f653-00f5-70b9-9283-e2d94a28438a', false);
INSERT INTO identity.directory_words VALUES ('\x6578616d706c65', '01a2f653-00f5-70b9-9283-e2d94a28438a', false);
INSERT INTO identity.domain_claims VALUES ('staff.example', '01a2f652-f107-74b2-a362-09b3cb6c2fe1');
INSERT INTO identity.domain_claims VALUES ('campus.example', '01a2f653-00f5-70b9-9283-e2d94a28438a');
INSERT INTO identity.event_cursors VALUES ('organisation', 7, 1287507336348152320, 1799428943306237, 0);
INSERT INTO identity.event_log VALUES ('01a2f652-f0bb-7310-a873-2ff6ddf7deaa', 2, 8532908978923658240, 'identity.user.changed.v1', '2a201c79-0ab4-4041-a575-dd58cb4c9141', '\x0a2432613230316337392d306162342d343034312d613537352d64643538636234633931343110013207666163746f7273', '00-59e4d542377ca34f71671ee0f214e254-42223696c3b10c1a-01', '2027-01-08 17:22:40.443365+00');
INSERT INTO identity.event_log VALUES ('01a2f652-f0e3-7228-a76c-74515274649b', 3, 1338689267158395648, 'identity.user.changed.v1', '2a201c79-0ab4-4041-a575-dd58cb4c9141', '\x0a2432613230316337392d306162342d343034312d613537352d64643538636234633931343110013207666163746f7273', '00-3ccccded46f74e1be892b503687e84b0-2b88db59bd6e802c-01', '2027-01-08 17:22:40.483462+00');
INSERT INTO identity.event_log VALUES ('01a2f652-f10e-706c-8c81-19290f3b71de', 4, 4494539250162491904, 'identity.directory.changed.v1', '01a2f652-f107-74b2-a362-09b3cb6c2fe1', '\x0a2430316132663635322d663130372d373462322d613336322d30396233636236633266653110011a0d73746166662e6578616d706c65222430316130663335362d663130312d373564622d623935642d3831386436396539326362663205456e747261', '00-f2eb96870c066728998433e1c5e5c0d0-874cec9396c27fc7-01', '2027-01-08 17:22:40.526376+00');
INSERT INTO identity.event_log VALUES ('01a2f652-f153-71fd-a6b9-033dd224e5a6', 5, 1553562191127577088, 'identity.user.changed.v1', 'b243955d-2ce6-4f91-9b9d-44a213c2a92b', '\x0a2462323433393535642d326365362d346639312d396239642d3434613231336332613932621001320c6469726563746f72795f6964', '00-caeffd98d50c2e3561a2917648a232c3-184ae59488490ff9-01', '2027-01-08 17:22:40.595714+00');
INSERT INTO identity.event_log VALUES ('01a2f652-f21a-75b6-81d1-41a24c023bbe', 6, 3694346374483378688, 'identity.directory.changed.v1', '01a2f652-f107-74b2-a362-09b3cb6c2fe1', '\x0a2430316132663635322d663130372d373462322d613336322d30396233636236633266653110021a0d73746166662e6578616d706c65222430316130663335362d663130312d373564622d623935642d3831386436396539326362662a0c7265736f757263655f6b65793205456e747261', '00-2ce3668c85516b4d37edd512fc8d18a8-f6e6a2230642506e-01', '2027-01-08 17:22:40.794709+00');
INSERT INTO identity.event_log VALUES ('01a2f652-f270-71d2-b917-36eb25dcef40', 7, 4579043306041996288, 'identity.service_account.changed.v1', '01a2f652-f26f-709a-b7c3-30e2432a7610', '\x0a2430316132663635322d663236662d373039612d623763332d33306532343332613736313010011a2430316130663335362d663130312d373564622d623935642d383138643639653932636266', '00-7ca3008c9775a70dce2dd92c4918bada-95b877a1d79a50fd-01', '2027-01-08 17:22:40.880998+00');
INSERT INTO identity.event_log VALUES ('01a2f652-f429-7619-b231-af33a3f8e4cf', 8, 6761397830772359168, 'identity.directory.changed.v1', '01a2f652-f107-74b2-a362-09b3cb6c2fe1', '\x0a2430316132663635322d663130372d373462322d613336322d30396233636236633266653110031a0d73746166662e6578616d706c65222430316130663335362d663130312d373564622d623935642d3831386436396539326362662a0a7363696d5f746f6b656e3205456e747261', '00-0ae8f62b214f9396412d8e9af77b19fe-b603cb07b0ff40d9-01', '2027-01-08 17:22:41.321999+00');
INSERT INTO identity.event_log VALUES ('01a2f652-f436-76d3-9218-09481ff9eedd', 9, 4762719239087499264, 'identity.user.changed.v1', 'd0c5177d-4780-4997-96a1-83182c2de5fc', '\x0a2464306335313737642d343738302d343939372d393661312d38333138326332646535666310011a2430316132663635322d663130372d373462322d613336322d3039623363623663326665312001321170726f766973696f6e65645f62795f6964', '00-4e60dc5d2e6a7805b86f894f8bccfd82-fbf8876680339dbf-01', '2027-01-08 17:22:41.334173+00');
INSERT INTO identity.event_log VALUES ('01a2f652-f445-706f-a173-c86cb8f20436', 10, 6773286618308683776, 'identity.user.changed.v1', '1b8ac14b-6d7d-454d-b819-0a7f9cd0a493', '\x0a2431623861633134622d366437642d343534642d623831392d30613766396364306134393310011a2430316132663635322d663130372d373462322d613336322d3039623363623663326665312001321170726f766973696f6e65645f62795f6964', '00-e9a849aa3d1e84cc3ac7e2f2c7e95eb8-05e825a2b88b0ebc-01', '2027-01-08 17:22:41.349876+00');
INSERT INTO identity.event_log VALUES ('01a2f652-f454-714d-bd57-1ecf995a6ae0', 11, 1354757300878422272, 'identity.user.changed.v1', '1b8ac14b-6d7d-454d-b819-0a7f9cd0a493', '\x0a2431623861633134622d366437642d343534642d623831392d30613766396364306134393310031a2430316132663635322d663130372d373462322d613336322d3039623363623663326665312001', '00-3e287fe52b8690be8e8b88b6ed2ac419-3d7ae0e91d2ef60f-01', '2027-01-08 17:22:41.364198+00');
INSERT INTO identity.event_log VALUES ('01a2f652-fa01-73b4-b572-bd0346f2641d', 12, 719723802558029312, 'identity.user.changed.v1', 'e95a678d-64be-41c8-9d31-9635e9664510', '\x0a2465393561363738642d363462652d343163382d396433312d39363335653936363435313010011a2430316132663635322d663130372d373462322d613336322d3039623363623663326665312001321170726f766973696f6e65645f62795f6964', '00-27ff3f12f037dbc4d179b39b3754177d-843f7e782ff87c0b-01', '2027-01-08 17:22:42.817632+00');
INSERT INTO identity.event_log VALUES ('01a2f652-fa15-73cc-8f24-a1559f59ed13', 13, 859275262983192960, 'identity.user.changed.v1', 'e95a678d-64be-41c8-9d31-9635e9664510', '\x0a2465393561363738642d363462652d343163382d396433312d39363335653936363435313010031a2430316132663635322d663130372d373462322d613336322d3039623363623663326665312001', '00-57275278c8b5ba8083f741d66fa93b8e-7da22323ec48bb68-01', '2027-01-08 17:22:42.837202+00');
INSERT INTO identity.event_log VALUES ('01a2f652-fa42-741a-a320-3c9f8bc00c0d', 14, 2597551955211031552, 'identity.service_account.changed.v1', '01a2f652-fa41-7014-8f31-6b01723462cf', '\x0a2430316132663635322d666134312d373031342d386633312d36623031373233343632636610011a2430316130663335362d663130312d373564622d623935642d3831386436396539326362662a117065726d697373696f6e732e636865636b3a0a6b756265726e65746573422273797374656d3a736572766963656163636f756e743a73686f703a62696c6c696e67', '00-868271432e0bd1be560d4a9bf085249a-505ea52188dd0eaf-01', '2027-01-08 17:22:42.882723+00');
INSERT INTO identity.event_log VALUES ('01a2f652-fb8c-75a8-8f15-65eed92e790e', 15, 6730425868506068992, 'identity.service_account.changed.v1', '01a2f652-fb8a-7768-90ca-dce1dd72190f', '\x0a2430316132663635322d666238612d373736382d393063612d64636531646437323139306610011a2461666532643763342d336266622d343333332d383838622d633234656631366361356363222430316132663635322d666138612d373065312d396565322d346132613736663231353538', '00-dcd3ce4762ce0e54d795c3435471ba18-a5f2f0a6fa220bd0-01', '2027-01-08 17:22:43.212737+00');
INSERT INTO identity.event_log VALUES ('01a2f652-fc13-7049-bb76-90ec20e08116', 16, 4525537239999163392, 'identity.social_provider.changed.v1', '01a2f652-fc10-7308-93fc-f7d9f54e036f', '\x0a2430316132663635322d666331302d373330382d393366632d663764396635346530333666122430316130663335362d663130312d373564622d623935642d383138643639653932636266', '00-02f57f30ea78d85ccabc0372641e2ccc-1f6b9c4a471ce322-01', '2027-01-08 17:22:43.347298+00');
INSERT INTO identity.event_log VALUES ('01a2f652-fc55-7699-8f10-8c0f56a24de4', 17, 3390733594784393216, 'identity.user.changed.v1', '7773d96a-5646-41f2-9c1b-679e198c1756', '\x0a2437373733643936612d353634362d343166322d396331622d3637396531393863313735361001320f6964656e746974795f6c696e6b6564422430316132663635322d666334662d373366342d396362612d646137643636306362623465', '00-b56424a12bb7fa07330834ad23b9ba1e-8656d15628fa63ed-01', '2027-01-08 17:22:43.41347+00');
INSERT INTO identity.event_log VALUES ('01a2f653-005d-739b-8ac7-3960766bffb2', 18, 8731275666861674496, 'identity.user.changed.v1', '5ee89565-e7ad-428e-a225-3a376c7653a6', '\x0a2435656538393536352d653761642d343238652d613232352d33613337366337363533613610051a2435656538393536352d653761642d343238652d613232352d3361333736633736353361363205656d61696c', '00-68238bf0d031912c07d296ecf1922e93-717489f24786335d-01', '2027-01-08 17:22:44.445048+00');
INSERT INTO identity.event_log VALUES ('01a2f653-04be-70ba-9bc7-15adf025cc5e', 30, 1933189098051950592, 'identity.service_account.changed.v1', '01a2f653-04bc-7546-82f6-f509cded963d', '\x0a2430316132663635332d303462632d373534362d383266362d66353039636465643936336410011a2430316130663335362d663130312d373564622d623935642d3831386436396539326362662a0f64656c697665726965732e726561642a116f7065726174696f6e732e6d616e6167652a0e74656d706c617465732e72656164', '00-f5a5e4f24470ee579a60bf141e90e712-a80003638ebfb004-01', '2027-01-08 17:22:45.566665+00');
INSERT INTO identity.event_log VALUES ('01a2f653-007c-7440-8632-ce66805daa3e', 19, 4756838795264540672, 'identity.user.changed.v1', '5ee89565-e7ad-428e-a225-3a376c7653a6', '\x0a2435656538393536352d653761642d343238652d613232352d336133373663373635336136100132146d7573745f6368616e67655f70617373776f7264320d656d61696c5f64697370757465', '00-a42f5a4585f41290c9c79a7852b62e22-3085d80796142e53-01', '2027-01-08 17:22:44.476061+00');
INSERT INTO identity.event_log VALUES ('01a2f653-00f9-765b-9506-0d2db84b6cf1', 20, 122366686075509488, 'identity.directory.changed.v1', '01a2f653-00f5-70b9-9283-e2d94a28438a', '\x0a2430316132663635332d303066352d373062392d393238332d65326439346132383433386110011a0e63616d7075732e6578616d706c65222430316130663335362d663130312d373564622d623935642d383138643639653932636266320643616d707573', '00-7311c5ad19331deafab6880058fd242c-2ed47463a0c6381a-01', '2027-01-08 17:22:44.601345+00');
INSERT INTO identity.event_log VALUES ('01a2f653-0100-709a-86a2-43bd6c4abab6', 21, 1345692870075935744, 'identity.directory.changed.v1', '01a2f653-00f5-70b9-9283-e2d94a28438a', '\x0a2430316132663635332d303066352d373062392d393238332d65326439346132383433386110021a0e63616d7075732e6578616d706c65222430316130663335362d663130312d373564622d623935642d3831386436396539326362662a0a7363696d5f746f6b656e320643616d707573', '00-319976de2d06345584c8bb67da804a70-391b0e851a98b16b-01', '2027-01-08 17:22:44.608969+00');
INSERT INTO identity.event_log VALUES ('01a2f653-010b-75e8-98b7-0a2004fbb969', 22, 5705851105677455360, 'identity.user.changed.v1', '13cdcf55-14c5-4e98-97d3-d8783fbdee12', '\x0a2431336364636635352d313463352d346539382d393764332d64383738336662646565313210011a2430316132663635332d303066352d373062392d393238332d6532643934613238343338612001321170726f766973696f6e65645f62795f6964', '00-3e8cf8d3b0f40c87ab42d0380fc9ca14-23568f8edad57697-01', '2027-01-08 17:22:44.619386+00');
INSERT INTO identity.event_log VALUES ('01a2f653-014a-7631-bfa3-a69f2485dec8', 23, 4617375301962566656, 'identity.user.changed.v1', '897c0670-4ac8-427d-9411-c2ec6d143e95', '\x0a2438393763303637302d346163382d343237642d393431312d63326563366431343365393510011a2430316132663635332d303066352d373062392d393238332d6532643934613238343338612001321170726f766973696f6e65645f62795f6964', '00-d6a11ed18b88977d7bc68e3baaf79619-b962925983646700-01', '2027-01-08 17:22:44.682379+00');
INSERT INTO identity.event_log VALUES ('01a2f653-015f-775f-a84c-b1761b0cc718', 24, 200940089801435744, 'identity.user.changed.v1', 'e548cc25-c395-4b45-b32e-17c1175a9626', '\x0a2465353438636332352d633339352d346234352d623332652d31376331313735613936323610011a2430316132663635332d303066352d373062392d393238332d6532643934613238343338612001321170726f766973696f6e65645f62795f6964', '00-fdcc809345f1f007a7830e1c75bd78c6-dfb38af78c3c6402-01', '2027-01-08 17:22:44.703203+00');
INSERT INTO identity.event_log VALUES ('01a2f653-0178-750a-95da-0d718d3bbbf0', 25, 5351109482547927040, 'identity.user.changed.v1', '8542f11d-75c3-41ff-8f66-3c987fed5e19', '\x0a2438353432663131642d373563332d343166662d386636362d33633938376665643565313910011a2430316132663635332d303066352d373062392d393238332d6532643934613238343338612001321170726f766973696f6e65645f62795f6964', '00-0f79eb0d28b737648ae51206672200d4-79717e76068e85ef-01', '2027-01-08 17:22:44.728552+00');
INSERT INTO identity.event_log VALUES ('01a2f653-018b-7725-b14a-703b7a21e5ed', 26, 1349489579903678208, 'identity.user.changed.v1', '8542f11d-75c3-41ff-8f66-3c987fed5e19', '\x0a2438353432663131642d373563332d343166662d386636362d33633938376665643565313910031a2430316132663635332d303066352d373062392d393238332d6532643934613238343338612001', '00-b148d720fef21ca229fdc429dbfb9169-171afe8f16b74ae1-01', '2027-01-08 17:22:44.747555+00');
INSERT INTO identity.event_log VALUES ('01a2f653-01ae-7500-a878-4c09d9c9e872', 27, 8850728818971286528, 'identity.user.changed.v1', '5f2e626b-8ad3-4e69-b298-051786c61f97', '\x0a2435663265363236622d386164332d346536392d623239382d30353137383663363166393710011a2430316132663635332d303066352d373062392d393238332d6532643934613238343338612001321170726f766973696f6e65645f62795f6964', '00-a23b424d5792402f5f1ec963d972aeea-68dbdcc728d4d70a-01', '2027-01-08 17:22:44.782917+00');
INSERT INTO identity.event_log VALUES ('01a2f653-01bd-7643-8acb-8eabafcb6249', 28, 3343191298001989120, 'identity.user.changed.v1', '5f2e626b-8ad3-4e69-b298-051786c61f97', '\x0a2435663265363236622d386164332d346536392d623239382d30353137383663363166393710031a2430316132663635332d303066352d373062392d393238332d6532643934613238343338612001', '00-dadae83dba748b7df1d2e726446d79cb-300b467e40547065-01', '2027-01-08 17:22:44.797923+00');
INSERT INTO identity.event_log VALUES ('01a2f653-01d4-7326-a826-40afd4467fa7', 29, 6637864403802633216, 'identity.user.changed.v1', '5f2e626b-8ad3-4e69-b298-051786c61f97', '\x0a2435663265363236622d386164332d346536392d623239382d30353137383663363166393710041a2430316132663635332d303066352d373062392d393238332d6532643934613238343338612001', '00-9f217997484fc04afa032837b391ea0c-f7e7f233eaf8f794-01', '2027-01-08 17:22:44.820369+00');
INSERT INTO identity.event_log_bounds VALUES (1, 30, 1, 6498346048652976128);
INSERT INTO identity.factors VALUES ('01a2f652-f0b0-75ec-a87b-414619323055', '2a201c79-0ab4-4041-a575-dd58cb4c9141', 'app', '', '\xaa0e38686440ea62f1dbb9bfdf177f6ba15070ad7a7a87e83b1649cb0c7fd246f15bebd2ea74875a4134548632e976f2', 59980965, '2027-01-08 17:22:40.432048+00', NULL);
INSERT INTO identity.factors VALUES ('01a2f652-f0b0-75ec-a87b-4147dcff3380', '2a201c79-0ab4-4041-a575-dd58cb4c9141', 'recovery_code', '', '\x32afc4f727c7f7889c62f9d67fe95e727e453a1c9af3c4b8164660243b6f0886', 0, '2027-01-08 17:22:40.43214+00', NULL);
INSERT INTO identity.factors VALUES ('01a2f652-f0b0-75ec-a87b-4148cef5fd65', '2a201c79-0ab4-4041-a575-dd58cb4c9141', 'recovery_code', '', '\x6a57f83f86aa5000d5834b6f573a119899095f878721ecff9f64f79e216eb661', 0, '2027-01-08 17:22:40.432147+00', NULL);
INSERT INTO identity.factors VALUES ('01a2f652-f0b0-75ec-a87b-4149d4fb298a', '2a201c79-0ab4-4041-a575-dd58cb4c9141', 'recovery_code', '', '\xf00d1267b1400de103f5e7ccd92953ef6ff7208ae4eca374520bd33378c2ea1e', 0, '2027-01-08 17:22:40.432153+00', NULL);
INSERT INTO identity.factors VALUES ('01a2f652-f0b0-75ec-a87b-414a4d4378d3', '2a201c79-0ab4-4041-a575-dd58cb4c9141', 'recovery_code', '', '\xfcd631fd491c05ae61f9d4f9fc3f77a0e14d6a2ee9270d59f48ad74aadd8f448', 0, '2027-01-08 17:22:40.432159+00', NULL);
INSERT INTO identity.factors VALUES ('01a2f652-f0b0-75ec-a87b-414b7e1ef249', '2a201c79-0ab4-4041-a575-dd58cb4c9141', 'recovery_code', '', '\xcc9659af5081379d7682c12cb9eb1d50d75a29c72973402cb19052c553b49198', 0, '2027-01-08 17:22:40.432165+00', NULL);
INSERT INTO identity.factors VALUES ('01a2f652-f0b0-75ec-a87b-414c37749d51', '2a201c79-0ab4-4041-a575-dd58cb4c9141', 'recovery_code', '', '\x86e6b75238c7a20d00cb6fefb0a140079c3b5cc04666187f061215ffbc102246', 0, '2027-01-08 17:22:40.43217+00', NULL);
INSERT INTO identity.factors VALUES ('01a2f652-f0b0-75ec-a87b-414dbcb031f8', '2a201c79-0ab4-4041-a575-dd58cb4c9141', 'recovery_code', '', '\x397ea41c470da659373b097ab355beb9a5ee34e626062e742c0a68f2207dbf60', 0, '2027-01-08 17:22:40.432176+00', NULL);
INSERT INTO identity.factors VALUES ('01a2f652-f0b0-75ec-a87b-414e182bda38', '2a201c79-0ab4-4041-a575-dd58cb4c9141', 'recovery_code', '', '\x7ac323b204b4b04919048e365c21f34363a95b654fc281e1417ffaadb935a4b9', 0, '2027-01-08 17:22:40.432182+00', NULL);
INSERT INTO identity.factors VALUES ('01a2f652-f0b0-75ec-a87b-414f2c68fc98', '2a201c79-0ab4-4041-a575-dd58cb4c9141', 'recovery_code', '', '\x0badaf55f19f4c657e2268c81d68de5ea069882698c4ee59fef604baa4576cc3', 0, '2027-01-08 17:22:40.432187+00', NULL);
INSERT INTO identity.factors VALUES ('01a2f652-f0b0-75ec-a87b-415063ac6973', '2a201c79-0ab4-4041-a575-dd58cb4c9141', 'recovery_code', '', '\xe8d6f267876997a1cd00dae135b450869ec3f71e569c1e95ee327797f9b74b1f', 0, '2027-01-08 17:22:40.432193+00', NULL);
INSERT INTO identity.factors VALUES ('01a2f652-f0da-7790-a747-0728ffb5ef12', '2a201c79-0ab4-4041-a575-dd58cb4c9141', 'passkey', '', '\x7b2263726564223a7b226174746573746174696f6e223a7b2264617461223a224e6f6e65222c226d65746164617461223a224e6f6e65227d2c226174746573746174696f6e5f666f726d6174223a226e6f6e65222c226261636b75705f656c696769626c65223a66616c73652c226261636b75705f7374617465223a66616c73652c22636f756e746572223a302c2263726564223a7b226b6579223a7b2245435f454332223a7b226375727665223a22534543503235365231222c2278223a22495a714361723479674f6b734c37667a5977687a502d39486f786833722d695958624e5867584f47633955222c2279223a2246435468525a704c31516179354f4d7a6e784a355259754f6d4151554f5f6948624b4b7a7853484b6a3751227d7d2c22747970655f223a224553323536227d2c22637265645f6964223a224a79624c56706463704a577643714677444b465839772d696b56376e6630435f4e43346b4b525078766641222c22657874656e73696f6e73223a7b226170706964223a224e6f74526571756573746564222c22637265645f70726f7073223a2249676e6f726564222c22637265645f70726f74656374223a2249676e6f726564222c22686d61635f6372656174655f736563726574223a224e6f74526571756573746564227d2c22726567697374726174696f6e5f706f6c696379223a227265717569726564222c227472616e73706f727473223a6e756c6c2c22757365725f7665726966696564223a747275657d7d', 0, '2027-01-08 17:22:40.474219+00', NULL);
INSERT INTO identity.factors VALUES ('01a2f652-fc8a-751f-9cad-1ae327b2f555', '0cd9425d-c74d-4aad-af2e-1fe18fca8f36', 'passkey', '', '\x7b2263726564223a7b226174746573746174696f6e223a7b2264617461223a224e6f6e65222c226d65746164617461223a224e6f6e65227d2c226174746573746174696f6e5f666f726d6174223a226e6f6e65222c226261636b75705f656c696769626c65223a66616c73652c226261636b75705f7374617465223a66616c73652c22636f756e746572223a302c2263726564223a7b226b6579223a7b2245435f454332223a7b226375727665223a22534543503235365231222c2278223a227479426b6a4d756c39714354506d6758673159754b686261464c78597674436d78796a674b66453445616b222c2279223a224b696a646b6850535670515f6f7355644769316e646f445257444e6642774172714f36553862642d49666b227d7d2c22747970655f223a224553323536227d2c22637265645f6964223a22634a7247486739375342496f56666a5863425548306e48627178374f796b756b7768444633746e37357349222c22657874656e73696f6e73223a7b226170706964223a224e6f74526571756573746564222c22637265645f70726f7073223a2249676e6f726564222c22637265645f70726f74656374223a2249676e6f726564222c22686d61635f6372656174655f736563726574223a224e6f74526571756573746564227d2c22726567697374726174696f6e5f706f6c696379223a227265717569726564222c227472616e73706f727473223a6e756c6c2c22757365725f7665726966696564223a747275657d7d', 0, '2027-01-08 17:22:43.466206+00', NULL);
INSERT INTO identity.factors VALUES ('01a2f652-fc8a-751f-9cad-1ae40a364099', '0cd9425d-c74d-4aad-af2e-1fe18fca8f36', 'recovery_code', '', '\xe04083f27fa8de5a2893335ce94217e6a611823d81670fe73e07213983c93c2d', 0, '2027-01-08 17:22:43.46631+00', NULL);
INSERT INTO identity.factors VALUES ('01a2f652-fc8a-751f-9cad-1ae560f7dc23', '0cd9425d-c74d-4aad-af2e-1fe18fca8f36', 'recovery_code', '', '\x6e869e4c68cfbf8fbd5ed382a7fdddf6bf6832f8f695fd20973e58e1bcab09fd', 0, '2027-01-08 17:22:43.466317+00', NULL);
INSERT INTO identity.factors VALUES ('01a2f652-fc8a-751f-9cad-1ae65dcf2135', '0cd9425d-c74d-4aad-af2e-1fe18fca8f36', 'recovery_code', '', '\xf43e73aa7cd8cb4b4c9a87afb6421991a6149f2a7d28db58ff0fdf0fc1972e7e', 0, '2027-01-08 17:22:43.466323+00', NULL);
INSERT INTO identity.factors VALUES ('01a2f652-fc8a-751f-9cad-1ae7702af254', '0cd9425d-c74d-4aad-af2e-1fe18fca8f36', 'recovery_code', '', '\xa28a20c72f861d46ff7f27b930f1b9ab8826f1e36261314536809a9ccbd3ed24', 0, '2027-01-08 17:22:43.466329+00', NULL);
INSERT INTO identity.factors VALUES ('01a2f652-fc8a-751f-9cad-1ae82c65adf7', '0cd9425d-c74d-4aad-af2e-1fe18fca8f36', 'recovery_code', '', '\x03962eaaaa7961596547ae54fe0f486995d3669a46f7d57fd8ba2fd26921f4eb', 0, '2027-01-08 17:22:43.466334+00', NULL);
INSERT INTO identity.factors VALUES ('01a2f652-fc8a-751f-9cad-1ae9a8fd031c', '0cd9425d-c74d-4aad-af2e-1fe18fca8f36', 'recovery_code', '', '\xa3d45a27f5427f97a130be0bf663389ad256e9aa08a6718c6742159fa6085171', 0, '2027-01-08 17:22:43.46634+00', NULL);
INSERT INTO identity.factors VALUES ('01a2f652-fc8a-751f-9cad-1aeacb70c322', '0cd9425d-c74d-4aad-af2e-1fe18fca8f36', 'recovery_code', '', '\x9b83852d925f76c17db2162c034aacb1e8299f9b1a0926ed0e7d8f1136b783a7', 0, '2027-01-08 17:22:43.466346+00', NULL);
INSERT INTO identity.factors VALUES ('01a2f652-fc8a-751f-9cad-1aeb50ce5c2b', '0cd9425d-c74d-4aad-af2e-1fe18fca8f36', 'recovery_code', '', '\x98d6494537d213e9ab3d2e2fbedf70ee06a8f472a51616d5529c1dc23f04cf36', 0, '2027-01-08 17:22:43.466351+00', NULL);
INSERT INTO identity.factors VALUES ('01a2f652-fc8a-751f-9cad-1aece324702f', '0cd9425d-c74d-4aad-af2e-1fe18fca8f36', 'recovery_code', '', '\x0128895efeda5c3b5c7c3077096bc280eace96a951accd70c1b33a5bd8173f2e', 0, '2027-01-08 17:22:43.466357+00', NULL);
INSERT INTO identity.factors VALUES ('01a2f652-fc8a-751f-9cad-1aedf7ff8c4f', '0cd9425d-c74d-4aad-af2e-1fe18fca8f36', 'recovery_code', '', '\xd0f6d4f1a92f0ca41de7ebf54a256b86bc5acff9b79f9c8808c1efedf763f7ff', 0, '2027-01-08 17:22:43.466363+00', NULL);
INSERT INTO identity.formats VALUES (2, '-- Each column has a constant default or none, so no row is rewritten. The table is locked for a moment, and then for' || chr(10) || '-- the time in which the empty index is made.' || chr(10) || '' || chr(10) || '-- An earlier address whose reader wants the account back; empty if there is no dispute.' || chr(10) || 'ALTER TABLE users ADD COLUMN former_email varchar(254) NOT NULL DEFAULT '''';' || chr(10) || '-- The time at which that address gets the account. Missing if an administrator must decide.' || chr(10) || 'ALTER TABLE users ADD COLUMN dispute_ends_at timestamptz;' || chr(10) || '-- Every second, Usher looks for disputes that end.' || chr(10) || 'CREATE INDEX users_dispute_ends_at ON users (dispute_ends_at) WHERE dispute_ends_at IS NOT NULL;' || chr(10) || '' || chr(10) || '-- The time zone of the pages; empty if the person has not chosen one.' || chr(10) || 'ALTER TABLE users ADD COLUMN time_zone varchar(64) NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- The address that the account gets when this link expires unused; empty for other links.' || chr(10) || 'ALTER TABLE challenges ADD COLUMN replacement varchar(254) NOT NULL DEFAULT '''';' || chr(10) || '-- Every second, Usher looks for addresses to replace.' || chr(10) || 'CREATE INDEX challenges_replacements ON challenges (expires_at) WHERE replacement <> '''' AND used_at IS NULL;' || chr(10) || '' || chr(10) || '-- The claims that an application has asked for by name, for its ID tokens.' || chr(10) || 'ALTER TABLE client_sessions ADD COLUMN id_token_claims varchar(200) NOT NULL DEFAULT '''';' || chr(10) || '-- The time at which Usher found that the person had lost their access to the application.' || chr(10) || 'ALTER TABLE client_sessions ADD COLUMN access_lost_at timestamptz;' || chr(10) || '-- When an application changes, Usher looks at its sign-ins. Building the index locks the table for writing: about a' || chr(10) || '-- second for a million sign-ins.' || chr(10) || 'CREATE INDEX client_sessions_application ON client_sessions (application_id, id);' || chr(10) || '' || chr(10) || '-- The application for which a person has created their own account, and when. Null for invited people.' || chr(10) || 'ALTER TABLE users ADD COLUMN signed_up_with uuid;' || chr(10) || 'ALTER TABLE users ADD COLUMN signed_up_at timestamptz;' || chr(10) || '' || chr(10) || '-- The number to which a code was sent that the person has entered. It counts while it is equal to `phone`.' || chr(10) || 'ALTER TABLE users ADD COLUMN confirmed_phone varchar(16) NOT NULL DEFAULT '''';' || chr(10) || '-- The time since which the person has had a passkey or an authenticator app. Null while they have none.' || chr(10) || 'ALTER TABLE users ADD COLUMN first_factor_at timestamptz;' || chr(10) || '-- The wrong codes since the last right one, and the end of the pause that they have caused.' || chr(10) || 'ALTER TABLE users ADD COLUMN wrong_codes integer NOT NULL DEFAULT 0;' || chr(10) || 'ALTER TABLE users ADD COLUMN codes_paused_until timestamptz;' || chr(10) || '-- The first administrator who wants to remove all factors, and the time of the removal once a second one agrees.' || chr(10) || 'ALTER TABLE users ADD COLUMN reset_requester_id uuid;' || chr(10) || 'ALTER TABLE users ADD COLUMN reset_requested_at timestamptz;' || chr(10) || 'ALTER TABLE users ADD COLUMN reset_due_at timestamptz;' || chr(10) || '-- Every second, Usher looks for factors to remove.' || chr(10) || 'CREATE INDEX users_reset_due_at ON users (reset_due_at) WHERE reset_due_at IS NOT NULL;' || chr(10) || '' || chr(10) || '-- The ways in which the person has proved who they are, separated by spaces, and when they last did.' || chr(10) || 'ALTER TABLE sessions ADD COLUMN methods varchar(100) NOT NULL DEFAULT ''password'';' || chr(10) || 'ALTER TABLE sessions ADD COLUMN proved_at timestamptz;' || chr(10) || 'ALTER TABLE client_sessions ADD COLUMN methods varchar(100) NOT NULL DEFAULT ''password'';' || chr(10) || '' || chr(10) || '-- The progress of a challenge for a second factor, as JSON, and the session that it strengthens.' || chr(10) || 'ALTER TABLE challenges ADD COLUMN state text NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE challenges ADD COLUMN session_id uuid;' || chr(10) || '' || chr(10) || '-- Passkeys, authenticator apps and recovery codes.' || chr(10) || 'CREATE TABLE factors (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    user_id uuid NOT NULL REFERENCES users (id) ON DELETE CASCADE,' || chr(10) || '    kind varchar(16) NOT NULL,' || chr(10) || '    display_name varchar(200) NOT NULL,' || chr(10) || '    -- The public key of a passkey, the encrypted secret of an app, or the hash of a recovery code.' || chr(10) || '    data bytea NOT NULL,' || chr(10) || '    -- The time step of the last code of an app.' || chr(10) || '    last_step bigint NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    last_used_at timestamptz' || chr(10) || ');' || chr(10) || 'CREATE INDEX factors_user ON factors (user_id);' || chr(10) || '' || chr(10) || '-- The browsers in which a password is enough, because the person has proved a second factor there.' || chr(10) || 'CREATE TABLE remembered_browsers (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    user_id uuid NOT NULL REFERENCES users (id) ON DELETE CASCADE,' || chr(10) || '    is_strong boolean NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX remembered_browsers_user ON remembered_browsers (user_id);' || chr(10) || '-- Old rows are deleted every hour.' || chr(10) || 'CREATE INDEX remembered_browsers_created_at ON remembered_browsers (created_at);' || chr(10) || '' || chr(10) || '-- The providers of OpenID Connect at which people sign in, each perhaps with an LDAP server that finds them.' || chr(10) || 'CREATE TABLE directories (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    version integer NOT NULL,' || chr(10) || '    display_name varchar(200) NOT NULL,' || chr(10) || '    issuer varchar(500) NOT NULL UNIQUE,' || chr(10) || '    client_id varchar(500) NOT NULL,' || chr(10) || '    -- This and `ldap_password` are encrypted.' || chr(10) || '    client_secret bytea NOT NULL,' || chr(10) || '    trusts_mfa boolean NOT NULL,' || chr(10) || '    ldap_url varchar(500) NOT NULL,' || chr(10) || '    ldap_bind_name varchar(500) NOT NULL,' || chr(10) || '    ldap_password bytea NOT NULL,' || chr(10) || '    ldap_base varchar(500) NOT NULL,' || chr(10) || '    ldap_filter text NOT NULL,' || chr(10) || '    authorities text NOT NULL,' || chr(10) || '    -- Identifiers, separated by spaces.' || chr(10) || '    search_organisations text NOT NULL,' || chr(10) || '    -- Whether the last token had the claim that vouches for an address. Null before the first sign-in.' || chr(10) || '    has_address_claim boolean,' || chr(10) || '    last_failure varchar(500) NOT NULL,' || chr(10) || '    last_failure_at timestamptz,' || chr(10) || '    created_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || 'CREATE TABLE directory_domains (' || chr(10) || '    domain varchar(254) NOT NULL PRIMARY KEY,' || chr(10) || '    directory_id uuid NOT NULL REFERENCES directories (id) ON DELETE CASCADE' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- The person''s identity in a directory. The subject counts only while the directory is set.' || chr(10) || 'ALTER TABLE users ADD COLUMN directory_id uuid REFERENCES directories (id) ON DELETE SET NULL;' || chr(10) || 'ALTER TABLE users ADD COLUMN directory_subject varchar(255) NOT NULL DEFAULT '''';' || chr(10) || 'CREATE UNIQUE INDEX users_directory ON users (directory_id, directory_subject) WHERE directory_id IS NOT NULL;' || chr(10) || '-- False if `password_hash` is random, because a directory has replaced the password.' || chr(10) || 'ALTER TABLE users ADD COLUMN has_password boolean NOT NULL DEFAULT true;' || chr(10) || '' || chr(10) || '-- For a sign-in at a directory: its time there, and the latest end of the session and its tokens.' || chr(10) || 'ALTER TABLE sessions ADD COLUMN authenticated_at timestamptz;' || chr(10) || 'ALTER TABLE sessions ADD COLUMN ends_at timestamptz;' || chr(10) || 'ALTER TABLE client_sessions ADD COLUMN ends_at timestamptz;' || chr(10) || '', '0.6.0+00d4fbc', 1);
INSERT INTO identity.formats VALUES (3, '-- Each column has a constant default or none, so adding it rewrites no row.' || chr(10) || '' || chr(10) || '-- The time of the first password, once the person has changed it. Until then, `password_changed_at` is that time.' || chr(10) || 'ALTER TABLE users ADD COLUMN first_password_at timestamptz;' || chr(10) || '' || chr(10) || '-- For the list of users. Changes of users wait while the index is built.' || chr(10) || 'CREATE INDEX users_created_at ON users (created_at, id);' || chr(10) || '' || chr(10) || 'ALTER TABLE users ADD COLUMN last_sign_in_at timestamptz;' || chr(10) || '-- Open sessions are all that is known of earlier sign-ins.' || chr(10) || 'UPDATE users SET last_sign_in_at = (SELECT max(created_at) FROM sessions WHERE sessions.user_id = users.id)' || chr(10) || '    WHERE id IN (SELECT user_id FROM sessions);' || chr(10) || '' || chr(10) || '-- The number of times that the account''s lockouts were lifted.' || chr(10) || 'ALTER TABLE users ADD COLUMN unlocks integer NOT NULL DEFAULT 0;' || chr(10) || '' || chr(10) || '-- For the count of MFA lockouts. Changes of users wait while the index is built.' || chr(10) || 'CREATE INDEX users_codes_paused_until ON users (codes_paused_until) WHERE codes_paused_until IS NOT NULL;' || chr(10) || '' || chr(10) || 'CREATE TABLE sign_ins (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    user_id uuid NOT NULL REFERENCES users (id) ON DELETE CASCADE,' || chr(10) || '    attempted_at timestamptz NOT NULL,' || chr(10) || '    attempts integer NOT NULL,' || chr(10) || '    outcome integer NOT NULL,' || chr(10) || '    methods text NOT NULL,' || chr(10) || '    application_id uuid,' || chr(10) || '    application_name text NOT NULL,' || chr(10) || '    device_name text NOT NULL,' || chr(10) || '    device_number integer,' || chr(10) || '    network text NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX sign_ins_of_user ON sign_ins (user_id, attempted_at, id);' || chr(10) || '' || chr(10) || '-- The name as SSO last set it. Names from earlier versions have none, and so count as edited.' || chr(10) || 'ALTER TABLE users ADD COLUMN directory_name text NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || 'ALTER TABLE directories ADD COLUMN has_amr_claim boolean;' || chr(10) || 'ALTER TABLE directories ADD COLUMN trial_failure text NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- True for the words of earlier releases, which a timer replaces.' || chr(10) || '-- Altered tables stay locked while the index is built: about a second for a million users.' || chr(10) || 'ALTER TABLE user_words ADD COLUMN is_stale boolean NOT NULL DEFAULT true;' || chr(10) || 'CREATE INDEX user_words_stale ON user_words (user_id) WHERE is_stale;' || chr(10) || '' || chr(10) || '-- The keys by which `usher apply` finds what it has created or adopted.' || chr(10) || 'CREATE TABLE resource_keys (' || chr(10) || '    kind text NOT NULL,' || chr(10) || '    key text NOT NULL,' || chr(10) || '    resource_id uuid NOT NULL,' || chr(10) || '    PRIMARY KEY (kind, key)' || chr(10) || ');' || chr(10) || 'CREATE UNIQUE INDEX resource_keys_resource ON resource_keys (resource_id);' || chr(10) || '' || chr(10) || '-- True for an imported account whose person has not confirmed their address.' || chr(10) || 'ALTER TABLE users ADD COLUMN is_email_unverified boolean NOT NULL DEFAULT false;' || chr(10) || '-- For the count of imported password hashes.' || chr(10) || 'CREATE INDEX users_imported_hashes ON users (id) WHERE substr(password_hash, 1, 9) = ''imported:'';' || chr(10) || '' || chr(10) || '-- The people whom an import has handled. A row outlives its user, so that a second run does not bring them back.' || chr(10) || 'CREATE TABLE imported_people (' || chr(10) || '    subject_hash bytea NOT NULL PRIMARY KEY,' || chr(10) || '    source text NOT NULL,' || chr(10) || '    user_id uuid NOT NULL,' || chr(10) || '    email_hash bytea NOT NULL,' || chr(10) || '    account_hash bytea NOT NULL,' || chr(10) || '    written_at timestamptz' || chr(10) || ');' || chr(10) || 'CREATE UNIQUE INDEX imported_people_user ON imported_people (user_id, source);' || chr(10) || '' || chr(10) || '-- The encrypted key of those hashes, and a row that proves the secret key.' || chr(10) || 'CREATE TABLE import_keys (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    key bytea NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- The `sub` by which the application knows the person. Empty if it is their identifier.' || chr(10) || 'ALTER TABLE client_sessions ADD COLUMN former_subject text NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- The directory that has provisioned or adopted the account with SCIM.' || chr(10) || 'ALTER TABLE users ADD COLUMN provisioned_by uuid REFERENCES directories (id) ON DELETE SET NULL;' || chr(10) || 'CREATE INDEX users_provisioned_by ON users (provisioned_by) WHERE provisioned_by IS NOT NULL;' || chr(10) || '-- Bits: 1 for an administrator, 2 for the directory. They count only while the status is `suspended`.' || chr(10) || 'ALTER TABLE users ADD COLUMN suspension_causes integer NOT NULL DEFAULT 0;' || chr(10) || '-- The hash of the `externalId` that the SCIM user had when `provisioned_by` last deactivated them.' || chr(10) || 'ALTER TABLE users ADD COLUMN leaver_external_id_hash bytea;' || chr(10) || '' || chr(10) || '-- At most two of a directory are valid. A few revoked ones stay, so that their use is noticed.' || chr(10) || 'CREATE TABLE scim_tokens (' || chr(10) || '    secret_hash bytea NOT NULL PRIMARY KEY,' || chr(10) || '    directory_id uuid NOT NULL REFERENCES directories (id) ON DELETE CASCADE,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    expires_at timestamptz,' || chr(10) || '    last_used_at timestamptz' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- The users as their directories have sent them. Filters compare hashes, so that any text fits into an index.' || chr(10) || 'CREATE TABLE scim_users (' || chr(10) || '    user_id uuid NOT NULL REFERENCES users (id) ON DELETE CASCADE,' || chr(10) || '    directory_id uuid NOT NULL REFERENCES directories (id) ON DELETE CASCADE,' || chr(10) || '    sort_key uuid NOT NULL,' || chr(10) || '    user_name_hash bytea NOT NULL,' || chr(10) || '    external_id_hash bytea,' || chr(10) || '    email_hash bytea,' || chr(10) || '    is_active boolean NOT NULL,' || chr(10) || '    record text NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    updated_at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (user_id, directory_id)' || chr(10) || ');' || chr(10) || 'CREATE UNIQUE INDEX scim_users_user_name ON scim_users (user_name_hash, directory_id);' || chr(10) || 'CREATE INDEX scim_users_external_id ON scim_users (external_id_hash, directory_id, sort_key);' || chr(10) || 'CREATE INDEX scim_users_email ON scim_users (email_hash, directory_id, sort_key);' || chr(10) || 'CREATE INDEX scim_users_of_directory ON scim_users (directory_id, sort_key);' || chr(10) || '' || chr(10) || '-- The last successful and the last failed SCIM requests of each directory.' || chr(10) || 'CREATE TABLE scim_requests (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    directory_id uuid NOT NULL REFERENCES directories (id) ON DELETE CASCADE,' || chr(10) || '    is_failure boolean NOT NULL,' || chr(10) || '    requested_at timestamptz NOT NULL,' || chr(10) || '    method text NOT NULL,' || chr(10) || '    endpoint text NOT NULL,' || chr(10) || '    resource_id uuid,' || chr(10) || '    status integer NOT NULL,' || chr(10) || '    detail text NOT NULL,' || chr(10) || '    conflict_id uuid' || chr(10) || ');' || chr(10) || 'CREATE INDEX scim_requests_of_directory ON scim_requests (directory_id, is_failure, id);' || chr(10) || '', '0.6.0+00d4fbc', 1);
INSERT INTO identity.formats VALUES (4, '-- The runs of `usher after-restore`.' || chr(10) || 'CREATE TABLE restores (' || chr(10) || '    id uuid PRIMARY KEY,' || chr(10) || '    created_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- What a copy needs if an event is late or lost. Each column has a constant default or none, so no row is rewritten.' || chr(10) || 'ALTER TABLE users ADD COLUMN deactivated_at timestamptz;' || chr(10) || 'ALTER TABLE users ADD COLUMN suspended_at timestamptz;' || chr(10) || 'ALTER TABLE users ADD COLUMN given_up_email text;' || chr(10) || 'ALTER TABLE former_users ADD COLUMN is_erased boolean NOT NULL DEFAULT false;' || chr(10) || 'ALTER TABLE former_users ADD COLUMN replaced_by uuid;' || chr(10) || '' || chr(10) || '-- A draft has no rows in `directory_domains`, so no release sends anybody to it.' || chr(10) || 'ALTER TABLE directories ADD COLUMN draft_domains text NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE directories ADD COLUMN has_passed_trial boolean NOT NULL DEFAULT false;' || chr(10) || 'ALTER TABLE scim_requests ADD COLUMN resource_name text NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- For thousands of directories. Earlier releases have at most 100, so these indexes are built at once.' || chr(10) || 'ALTER TABLE directories ADD COLUMN twins_searched_at timestamptz;' || chr(10) || 'CREATE INDEX directories_searchable ON directories (id) WHERE search_organisations <> '''';' || chr(10) || 'CREATE INDEX directory_domains_of_directory ON directory_domains (directory_id, domain);' || chr(10) || 'CREATE INDEX scim_tokens_of_directory ON scim_tokens (directory_id);' || chr(10) || '' || chr(10) || '-- The words of their names and domains, to search by.' || chr(10) || 'ALTER TABLE directories ADD COLUMN indexed_version integer NOT NULL DEFAULT 0;' || chr(10) || 'CREATE TABLE directory_words (' || chr(10) || '    word bytea NOT NULL,' || chr(10) || '    directory_id uuid NOT NULL REFERENCES directories (id) ON DELETE CASCADE,' || chr(10) || '    is_stale boolean NOT NULL,' || chr(10) || '    PRIMARY KEY (word, directory_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX directory_words_of_directory ON directory_words (directory_id);' || chr(10) || '' || chr(10) || '-- Finds a leaver who returns. Building it reads the table of users once.' || chr(10) || 'CREATE INDEX users_leavers ON users (leaver_external_id_hash) WHERE leaver_external_id_hash IS NOT NULL;' || chr(10) || '' || chr(10) || '-- The people of directories who may or may not own an account.' || chr(10) || 'CREATE TABLE directory_conflicts (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    directory_id uuid NOT NULL REFERENCES directories (id) ON DELETE CASCADE,' || chr(10) || '    account_id uuid NOT NULL REFERENCES users (id) ON DELETE CASCADE,' || chr(10) || '    claimant_hash bytea NOT NULL,' || chr(10) || '    kind integer NOT NULL,' || chr(10) || '    is_sso boolean NOT NULL,' || chr(10) || '    claimant_name text NOT NULL,' || chr(10) || '    claimant_email text NOT NULL,' || chr(10) || '    claimant_id text NOT NULL,' || chr(10) || '    is_claimant_active boolean NOT NULL,' || chr(10) || '    account_email text NOT NULL,' || chr(10) || '    own_account_id uuid REFERENCES users (id) ON DELETE CASCADE,' || chr(10) || '    is_same_person boolean,' || chr(10) || '    attempted_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE UNIQUE INDEX directory_conflicts_claimant ON directory_conflicts (directory_id, claimant_hash, account_id);' || chr(10) || 'CREATE INDEX directory_conflicts_of_directory ON directory_conflicts (directory_id, id);' || chr(10) || 'CREATE INDEX directory_conflicts_account ON directory_conflicts (account_id);' || chr(10) || 'CREATE INDEX directory_conflicts_own_account ON directory_conflicts (own_account_id);' || chr(10) || 'CREATE INDEX directory_conflicts_email ON directory_conflicts (claimant_email);' || chr(10) || '' || chr(10) || 'ALTER TABLE scim_users ADD COLUMN replaces_soft_deleted boolean NOT NULL DEFAULT false;' || chr(10) || '' || chr(10) || '-- The list of suspended users. Writes to the table wait while it is read once.' || chr(10) || 'CREATE INDEX users_suspended ON users (created_at, id) WHERE status = ''suspended'';' || chr(10) || '' || chr(10) || '-- The workload that signs in without the secret. The defaults are constant, so no row is rewritten.' || chr(10) || 'ALTER TABLE service_accounts ADD COLUMN workload_issuer text NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE service_accounts ADD COLUMN workload_subject text NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- The settings that a file of `usher apply` keeps with a key. No row is rewritten.' || chr(10) || 'ALTER TABLE resource_keys ADD COLUMN secret_version integer NOT NULL DEFAULT 0;' || chr(10) || 'ALTER TABLE resource_keys ADD COLUMN is_protected boolean NOT NULL DEFAULT false;' || chr(10) || '' || chr(10) || '-- For the deletion of a root. Writes to each table wait while it is read once: about a second for a million rows.' || chr(10) || 'CREATE INDEX service_accounts_organisation ON service_accounts (organisation_id);' || chr(10) || 'CREATE INDEX client_sessions_organisation ON client_sessions (organisation_id) WHERE organisation_id IS NOT NULL;' || chr(10) || 'CREATE INDEX challenges_organisation ON challenges (organisation_id) WHERE organisation_id IS NOT NULL;' || chr(10) || 'CREATE INDEX sign_ins_application ON sign_ins (application_id) WHERE application_id IS NOT NULL;' || chr(10) || 'CREATE INDEX users_signed_up_with ON users (signed_up_with) WHERE signed_up_with IS NOT NULL;' || chr(10) || '' || chr(10) || '-- The queue of erasures. By the default, every account that an earlier release removes is looked at.' || chr(10) || '-- Writes to each table wait while it is read once: about a second for a million rows.' || chr(10) || 'ALTER TABLE former_users ADD COLUMN erased_at timestamptz;' || chr(10) || 'ALTER TABLE former_users ADD COLUMN clear_at timestamptz DEFAULT ''1970-01-01T00:00:00+00:00'';' || chr(10) || 'CREATE INDEX former_users_due ON former_users (clear_at) WHERE clear_at IS NOT NULL;' || chr(10) || 'CREATE INDEX former_users_replaced_by ON former_users (replaced_by) WHERE replaced_by IS NOT NULL;' || chr(10) || 'CREATE INDEX challenges_address ON challenges (address) WHERE user_id IS NULL;' || chr(10) || 'CREATE INDEX device_logins_session ON device_logins (session_id);' || chr(10) || '' || chr(10) || '-- The addresses that accounts have given up. A row outlives its user until the erasure is complete.' || chr(10) || 'CREATE TABLE former_addresses (' || chr(10) || '    user_id uuid NOT NULL,' || chr(10) || '    held_until timestamptz NOT NULL,' || chr(10) || '    email text NOT NULL,' || chr(10) || '    PRIMARY KEY (user_id, held_until, email)' || chr(10) || ');' || chr(10) || 'CREATE INDEX former_addresses_email ON former_addresses (email, held_until);' || chr(10) || '' || chr(10) || '-- Keeps the client IDs of applications and the names of service accounts apart.' || chr(10) || 'CREATE TABLE client_ids (' || chr(10) || '    id uuid PRIMARY KEY,' || chr(10) || '    is_reserved boolean NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- Only new tables, so this file locks nothing that is in use.' || chr(10) || '' || chr(10) || '-- Recent events that Usher''s own consumers depend on. Each gets its number and nonce after its commit.' || chr(10) || 'CREATE TABLE event_log (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    number bigint UNIQUE,' || chr(10) || '    nonce bigint,' || chr(10) || '    routing_key text NOT NULL,' || chr(10) || '    subject uuid NOT NULL,' || chr(10) || '    payload bytea NOT NULL,' || chr(10) || '    traceparent text,' || chr(10) || '    created_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX event_log_unnumbered ON event_log (id) WHERE number IS NULL;' || chr(10) || '' || chr(10) || '-- One row: the last event that was numbered, and the last that was pruned.' || chr(10) || 'CREATE TABLE event_log_bounds (' || chr(10) || '    id integer NOT NULL PRIMARY KEY,' || chr(10) || '    last_number bigint NOT NULL,' || chr(10) || '    pruned_number bigint NOT NULL,' || chr(10) || '    pruned_nonce bigint NOT NULL' || chr(10) || ');' || chr(10) || 'INSERT INTO event_log_bounds VALUES (1, 0, 0, 0);' || chr(10) || '' || chr(10) || '-- Events that the broker has confirmed, until their consumer is done with them.' || chr(10) || 'CREATE TABLE sent_events (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    queue text NOT NULL,' || chr(10) || '    routing_key text NOT NULL,' || chr(10) || '    subject uuid NOT NULL,' || chr(10) || '    payload bytea NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    due_at timestamptz NOT NULL,' || chr(10) || '    overdue_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX sent_events_overdue ON sent_events (queue, overdue_at);' || chr(10) || '' || chr(10) || '-- How far this service has read the logs of the others.' || chr(10) || 'CREATE TABLE event_cursors (' || chr(10) || '    source text NOT NULL PRIMARY KEY,' || chr(10) || '    number bigint NOT NULL,' || chr(10) || '    nonce bigint NOT NULL,' || chr(10) || '    epoch bigint NOT NULL,' || chr(10) || '    gaps bigint NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- Events that a cursor has passed before their consumer had handled them.' || chr(10) || 'CREATE TABLE missed_events (' || chr(10) || '    consumer text NOT NULL,' || chr(10) || '    event_id uuid NOT NULL,' || chr(10) || '    source text NOT NULL,' || chr(10) || '    event bytea NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    is_urgent boolean NOT NULL,' || chr(10) || '    available_at timestamptz NOT NULL,' || chr(10) || '    attempts integer NOT NULL,' || chr(10) || '    PRIMARY KEY (consumer, event_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX missed_events_oldest ON missed_events (consumer, created_at);' || chr(10) || 'CREATE INDEX missed_events_due ON missed_events (consumer, is_urgent DESC, available_at);' || chr(10) || '' || chr(10) || '-- One row: the schedule of the comparison with another service''s originals.' || chr(10) || 'CREATE TABLE full_sync (' || chr(10) || '    id integer NOT NULL PRIMARY KEY,' || chr(10) || '    due_at timestamptz,' || chr(10) || '    gaps bigint NOT NULL,' || chr(10) || '    has_older_process boolean NOT NULL,' || chr(10) || '    run bigint NOT NULL,' || chr(10) || '    restore_run bigint NOT NULL,' || chr(10) || '    after_id uuid' || chr(10) || ');' || chr(10) || 'INSERT INTO full_sync VALUES (1, NULL, 0, false, 0, -1, NULL);' || chr(10) || '' || chr(10) || '-- At most one row: the broker that has last accepted a login.' || chr(10) || 'CREATE TABLE known_broker (' || chr(10) || '    id integer NOT NULL PRIMARY KEY,' || chr(10) || '    fingerprint bytea NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- Leases the events that `outbox::due` selects. A function keeps its plan, also behind PgBouncer.' || chr(10) || '--' || chr(10) || '-- With these settings, PostgreSQL reads outbox_due until it has enough events, and looks up each in outbox_ahead.' || chr(10) || '-- Otherwise it plans for a table that is mostly empty, and reads the whole backlog again for each event.' || chr(10) || 'CREATE FUNCTION claim_events(due_at timestamptz, lease_end timestamptz, max_events bigint) RETURNS SETOF outbox' || chr(10) || 'LANGUAGE plpgsql' || chr(10) || 'SET enable_seqscan = off SET enable_bitmapscan = off SET enable_sort = off SET plan_cache_mode = force_generic_plan' || chr(10) || 'AS $$ BEGIN' || chr(10) || '    -- An array is filled once. A subquery might run again, and lock further rows.' || chr(10) || '    RETURN QUERY UPDATE outbox SET available_at = lease_end WHERE id = ANY(ARRAY(' || chr(10) || '        SELECT id FROM outbox WHERE dead IS NULL AND available_at <= due_at AND (' || chr(10) || '            -- Only outbox_ahead has this order. With EXISTS, an empty table makes any index look as good.' || chr(10) || '            SELECT ahead.position FROM outbox AS ahead' || chr(10) || '            WHERE ahead.subject = outbox.subject AND ahead.dead IS NULL AND ahead.attempts = 0' || chr(10) || '                AND ahead.position < outbox.position' || chr(10) || '            ORDER BY ahead.position DESC LIMIT 1' || chr(10) || '        ) IS NULL ORDER BY available_at, id LIMIT max_events FOR UPDATE SKIP LOCKED' || chr(10) || '    )) RETURNING *;' || chr(10) || 'END $$;' || chr(10) || '' || chr(10) || '-- When a process of 0.3.0 or earlier last used the outbox, in Unix seconds. It polls every second, and PgBouncer passes' || chr(10) || '-- on its name meanwhile. Unlike a row, a sequence makes nobody wait. Each service reads those of all services.' || chr(10) || 'CREATE SEQUENCE older_process_seen_at;' || chr(10) || 'GRANT SELECT ON SEQUENCE older_process_seen_at TO PUBLIC;' || chr(10) || 'CREATE FUNCTION note_older_process() RETURNS trigger' || chr(10) || 'LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp' || chr(10) || 'AS $$ BEGIN' || chr(10) || '    PERFORM setval(' || chr(10) || '        format(''%I.older_process_seen_at'', TG_TABLE_SCHEMA)::regclass, extract(epoch FROM clock_timestamp())::bigint' || chr(10) || '    );' || chr(10) || '    RETURN NULL;' || chr(10) || 'END $$;' || chr(10) || '-- This blocks writes to the outbox until the commit, so it comes last.' || chr(10) || 'CREATE TRIGGER note_older_process BEFORE INSERT OR UPDATE ON outbox FOR EACH STATEMENT' || chr(10) || 'WHEN (current_setting(''application_name'') ~ ''^usher-(identity|organisation|notification)( 0[.]3[.].*)?$'')' || chr(10) || 'EXECUTE FUNCTION note_older_process();' || chr(10) || '', '0.6.0+00d4fbc', 1);
INSERT INTO identity.formats VALUES (5, '-- The given and family name, of an account and in a proposed correction. No table is rewritten.' || chr(10) || 'ALTER TABLE users ADD COLUMN given_name text NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE users ADD COLUMN family_name text NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE users ADD COLUMN name_version bigint NOT NULL DEFAULT 0;' || chr(10) || 'ALTER TABLE challenges ADD COLUMN given_name text NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE challenges ADD COLUMN family_name text NOT NULL DEFAULT '''';' || chr(10) || '-- The accounts that may still get these parts from their SCIM record. Sign-ins wait for one scan of the table.' || chr(10) || 'CREATE INDEX users_name_parts_due ON users (id) WHERE name_version = 0 AND provisioned_by IS NOT NULL;' || chr(10) || '-- The time since which a passkey or a linked identity stands for the password. No table is rewritten.' || chr(10) || 'ALTER TABLE users ADD COLUMN passwordless_since timestamptz;' || chr(10) || '-- It tells this release''s changes of a password from those of older ones. No table is rewritten.' || chr(10) || 'ALTER TABLE users ADD COLUMN password_version bigint NOT NULL DEFAULT 0;' || chr(10) || '-- The applications to which somebody has signed in.' || chr(10) || 'CREATE TABLE used_applications (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY' || chr(10) || ');' || chr(10) || '-- True if the person has consented to the scope `api.manage`. No table is rewritten.' || chr(10) || 'ALTER TABLE client_sessions ADD COLUMN has_manage_consent boolean NOT NULL DEFAULT false;' || chr(10) || '-- The listed API that a sign-in has named. No table is rewritten.' || chr(10) || 'ALTER TABLE client_sessions ADD COLUMN api_id uuid;' || chr(10) || '-- The used refresh tokens that may come again. No table is rewritten.' || chr(10) || 'ALTER TABLE client_sessions ADD COLUMN refresh_history text NOT NULL DEFAULT '''';' || chr(10) || '-- The expiry date of a directory''s client secret, and its refusal by the provider. No table is rewritten.' || chr(10) || 'ALTER TABLE directories ADD COLUMN client_secret_expires_on text NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE directories ADD COLUMN is_secret_refused boolean NOT NULL DEFAULT false;' || chr(10) || 'CREATE INDEX directories_secret_expiry ON directories (client_secret_expires_on) WHERE client_secret_expires_on <> '''';' || chr(10) || 'CREATE INDEX directories_secret_refused ON directories (id) WHERE is_secret_refused;' || chr(10) || '-- The progress of signing out the people of a removed domain. Sign-ins wait for one scan of `users`.' || chr(10) || 'ALTER TABLE directories ADD COLUMN sign_out_after_id uuid;' || chr(10) || 'CREATE INDEX directories_signing_out ON directories (sign_out_after_id) WHERE sign_out_after_id IS NOT NULL;' || chr(10) || 'CREATE INDEX users_of_directory ON users (directory_id, id) WHERE directory_id IS NOT NULL;' || chr(10) || '-- API credentials: the service accounts that a root''s owners make. No table is rewritten.' || chr(10) || 'ALTER TABLE service_accounts ADD COLUMN label text NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE service_accounts ADD COLUMN creator_id uuid;' || chr(10) || 'ALTER TABLE service_accounts ADD COLUMN last_used_at timestamptz;' || chr(10) || '-- The providers of social sign-in.' || chr(10) || 'CREATE TABLE social_providers (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    version integer NOT NULL,' || chr(10) || '    preset integer NOT NULL,' || chr(10) || '    display_name text NOT NULL,' || chr(10) || '    issuer text NOT NULL UNIQUE,' || chr(10) || '    client_id text NOT NULL,' || chr(10) || '    client_secret bytea NOT NULL,' || chr(10) || '    client_secret_expires_on text NOT NULL,' || chr(10) || '    is_secret_refused boolean NOT NULL,' || chr(10) || '    authorities text NOT NULL,' || chr(10) || '    is_draft boolean NOT NULL,' || chr(10) || '    has_sent_token boolean NOT NULL,' || chr(10) || '    last_failure text NOT NULL,' || chr(10) || '    last_failure_at timestamptz,' || chr(10) || '    created_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || '-- The identities at social providers with which people sign in.' || chr(10) || 'CREATE TABLE linked_identities (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    user_id uuid NOT NULL REFERENCES users (id) ON DELETE CASCADE,' || chr(10) || '    provider_id uuid NOT NULL REFERENCES social_providers (id) ON DELETE CASCADE,' || chr(10) || '    issuer text NOT NULL,' || chr(10) || '    subject text NOT NULL,' || chr(10) || '    email text NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE UNIQUE INDEX linked_identities_subject ON linked_identities (provider_id, issuer, subject);' || chr(10) || 'CREATE UNIQUE INDEX linked_identities_user ON linked_identities (user_id, provider_id);' || chr(10) || '-- The emails that the people of a deleted social provider are still to get. That of an erased user is dropped.' || chr(10) || 'CREATE TABLE unlink_notices (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    user_id uuid NOT NULL,' || chr(10) || '    provider_name text NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- Releases up to 0.4.0 rename an account without raising `name_version`. That outdates the parts of its name.' || chr(10) || 'CREATE FUNCTION clear_outdated_name_parts() RETURNS trigger LANGUAGE plpgsql' || chr(10) || 'AS $$ BEGIN' || chr(10) || '    NEW.given_name := '''';' || chr(10) || '    NEW.family_name := '''';' || chr(10) || '    NEW.name_version := 0;' || chr(10) || '    RETURN NEW;' || chr(10) || 'END $$;' || chr(10) || 'CREATE TRIGGER clear_outdated_name_parts BEFORE UPDATE OF display_name ON users FOR EACH ROW' || chr(10) || 'WHEN (NEW.display_name <> OLD.display_name AND NEW.name_version = OLD.name_version)' || chr(10) || 'EXECUTE FUNCTION clear_outdated_name_parts();' || chr(10) || '-- Releases up to 0.4.0 keep linked identities, and a passkey as an own way in. So these end here when such a release' || chr(10) || '-- replaces or removes the password, or when SCIM reactivates a leaver (bit 2) who is not linked to its directory.' || chr(10) || 'CREATE FUNCTION end_outdated_sign_in_methods() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT' || chr(10) || 'AS $$ BEGIN' || chr(10) || '    DELETE FROM linked_identities WHERE user_id = NEW.id;' || chr(10) || '    IF NOT NEW.has_password THEN' || chr(10) || '        NEW.passwordless_since := NULL;' || chr(10) || '    END IF;' || chr(10) || '    RETURN NEW;' || chr(10) || 'END $$;' || chr(10) || 'CREATE TRIGGER end_outdated_sign_in_methods BEFORE UPDATE OF password_changed_at, suspension_causes ON users FOR EACH ROW' || chr(10) || 'WHEN ((NEW.password_changed_at <> OLD.password_changed_at AND NEW.password_version = OLD.password_version)' || chr(10) || '    OR ((OLD.suspension_causes & 2) > (NEW.suspension_causes & 2)' || chr(10) || '        AND NEW.provisioned_by = OLD.provisioned_by AND NEW.directory_id IS DISTINCT FROM NEW.provisioned_by))' || chr(10) || 'EXECUTE FUNCTION end_outdated_sign_in_methods();' || chr(10) || '' || chr(10) || '-- The error with which a missed event last failed. No table is rewritten.' || chr(10) || 'ALTER TABLE missed_events ADD COLUMN last_error text NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- The time of an event''s next attempt, which a claim leaves unchanged. No table is rewritten, but the outbox is locked' || chr(10) || '-- until the commit.' || chr(10) || 'ALTER TABLE outbox ADD COLUMN planned_at timestamptz;' || chr(10) || '' || chr(10) || '-- Tells whether more than `skipped` events are unclaimed. As a stable function, it sees the table as it was before the' || chr(10) || '-- calling statement. Without the settings of claim_events, each call would read the pages that a backlog has emptied.' || chr(10) || 'CREATE FUNCTION has_unclaimed_events(due_at timestamptz, skipped bigint) RETURNS boolean' || chr(10) || 'LANGUAGE plpgsql STABLE' || chr(10) || 'SET enable_seqscan = off SET enable_bitmapscan = off SET enable_sort = off SET plan_cache_mode = force_generic_plan' || chr(10) || 'AS $$ BEGIN' || chr(10) || '    -- Only outbox_due has this order. A backlog leaves its dead entries at the other end.' || chr(10) || '    PERFORM FROM outbox WHERE dead IS NULL AND available_at <= due_at ORDER BY available_at DESC OFFSET skipped LIMIT 1;' || chr(10) || '    RETURN FOUND;' || chr(10) || 'END $$;' || chr(10) || '' || chr(10) || '-- Signals for the upgrade gate, in Unix seconds. Unlike a row, a sequence makes nobody wait. Each service reads those' || chr(10) || '-- of all services.' || chr(10) || '' || chr(10) || '-- When a process of 0.5 last said that it runs. Its user need not be the one who migrates.' || chr(10) || 'CREATE SEQUENCE heartbeat_0_5;' || chr(10) || 'GRANT SELECT, UPDATE ON SEQUENCE heartbeat_0_5 TO PUBLIC;' || chr(10) || '' || chr(10) || '-- The mark of the process that has last looked for a second one. The upgrade gate does not read it.' || chr(10) || 'CREATE SEQUENCE process_mark;' || chr(10) || 'GRANT SELECT, UPDATE ON SEQUENCE process_mark TO PUBLIC;' || chr(10) || '' || chr(10) || '-- When a process of 0.4 last used the outbox. It polls every second, and PgBouncer passes on its name meanwhile.' || chr(10) || 'CREATE SEQUENCE outbox_used_0_4;' || chr(10) || 'GRANT SELECT ON SEQUENCE outbox_used_0_4 TO PUBLIC;' || chr(10) || 'CREATE FUNCTION note_process_0_4() RETURNS trigger' || chr(10) || 'LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp' || chr(10) || 'AS $$ BEGIN' || chr(10) || '    PERFORM setval(' || chr(10) || '        format(''%I.outbox_used_0_4'', TG_TABLE_SCHEMA)::regclass, extract(epoch FROM clock_timestamp())::bigint' || chr(10) || '    );' || chr(10) || '    RETURN NULL;' || chr(10) || 'END $$;' || chr(10) || 'CREATE TRIGGER note_process_0_4 BEFORE INSERT OR UPDATE ON outbox FOR EACH STATEMENT' || chr(10) || 'WHEN (current_setting(''application_name'') ~ ''^usher-(identity|organisation|notification) 0[.]4[.]'')' || chr(10) || 'EXECUTE FUNCTION note_process_0_4();' || chr(10) || '', '0.6.0+00d4fbc', 1);
INSERT INTO identity.formats VALUES (6, '-- Each column has a constant default or none, so no table is rewritten.' || chr(10) || '' || chr(10) || '-- Whether the directory''s subjects and `externalId`s are comparable. A timer scans those that earlier releases create.' || chr(10) || 'ALTER TABLE directories ADD COLUMN identifier_relation integer NOT NULL DEFAULT 0;' || chr(10) || 'CREATE INDEX directories_unscanned ON directories (id) WHERE identifier_relation = 0;' || chr(10) || '' || chr(10) || '-- The first stable `externalId`. While it is null, that of the record counts. SCIM waits for one scan of the table.' || chr(10) || 'ALTER TABLE scim_users ADD COLUMN bound_external_id text;' || chr(10) || 'CREATE INDEX scim_users_bound ON scim_users (bound_external_id, directory_id) WHERE bound_external_id IS NOT NULL;' || chr(10) || '' || chr(10) || '-- An identifier from an earlier generation than its directory''s may be replaced.' || chr(10) || 'ALTER TABLE directories ADD COLUMN subject_generation integer NOT NULL DEFAULT 0;' || chr(10) || 'ALTER TABLE directories ADD COLUMN external_id_generation integer NOT NULL DEFAULT 0;' || chr(10) || 'ALTER TABLE users ADD COLUMN subject_generation integer NOT NULL DEFAULT 0;' || chr(10) || 'ALTER TABLE scim_users ADD COLUMN external_id_generation integer NOT NULL DEFAULT 0;' || chr(10) || '' || chr(10) || '-- The hash of the account''s address, if its last SSO sign-in had another one.' || chr(10) || 'ALTER TABLE users ADD COLUMN doubted_email_hash bytea;' || chr(10) || '-- The hash of the account''s address, if SCIM has sent another person for the account or at that address.' || chr(10) || 'ALTER TABLE users ADD COLUMN contested_email_hash bytea;' || chr(10) || '-- Whether a directory''s link to the account, or its provisioning, has ended.' || chr(10) || 'ALTER TABLE users ADD COLUMN had_directory boolean NOT NULL DEFAULT false;' || chr(10) || '' || chr(10) || '-- The last directory that has claimed each domain. A row outlives its directory.' || chr(10) || 'CREATE TABLE domain_claims (' || chr(10) || '    domain text NOT NULL PRIMARY KEY,' || chr(10) || '    directory_id uuid NOT NULL' || chr(10) || ');' || chr(10) || 'INSERT INTO domain_claims SELECT domain, directory_id FROM directory_domains;' || chr(10) || '' || chr(10) || '-- The progress of the clean-up after a removed domain, or a deletion.' || chr(10) || 'ALTER TABLE directories ADD COLUMN is_deleted boolean NOT NULL DEFAULT false;' || chr(10) || 'ALTER TABLE directories ADD COLUMN removed_domains text NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE directories ADD COLUMN clean_up_after uuid;' || chr(10) || 'CREATE INDEX directories_cleaning_up ON directories (clean_up_after) WHERE clean_up_after IS NOT NULL;' || chr(10) || '' || chr(10) || '-- The APIs to which a public client''s user has consented.' || chr(10) || 'ALTER TABLE client_sessions ADD COLUMN consented_api_ids text;' || chr(10) || '' || chr(10) || '-- The scopes and the response mode of a request to an identity provider.' || chr(10) || 'ALTER TABLE directories ADD COLUMN scope text NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE directories ADD COLUMN uses_form_post boolean NOT NULL DEFAULT false;' || chr(10) || 'ALTER TABLE social_providers ADD COLUMN scope text NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE social_providers ADD COLUMN uses_form_post boolean NOT NULL DEFAULT false;' || chr(10) || '' || chr(10) || '-- The listed API whose access counts for a sign-in. For the index, sign-ins wait for one scan of the table.' || chr(10) || 'ALTER TABLE client_sessions ADD COLUMN access_api_id uuid;' || chr(10) || 'CREATE INDEX client_sessions_access_api ON client_sessions (access_api_id) WHERE access_api_id IS NOT NULL;' || chr(10) || '' || chr(10) || '-- The request of an application that uses the device grant.' || chr(10) || 'ALTER TABLE device_logins ADD COLUMN authorisation bytea;' || chr(10) || '' || chr(10) || '-- Triggers write these facts, so that the changes of 0.5.0 count too.' || chr(10) || 'CREATE FUNCTION claim_domain() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT' || chr(10) || 'AS $$ BEGIN' || chr(10) || '    INSERT INTO domain_claims VALUES (NEW.domain, NEW.directory_id)' || chr(10) || '    ON CONFLICT (domain) DO UPDATE SET directory_id = excluded.directory_id;' || chr(10) || '    RETURN NULL;' || chr(10) || 'END $$;' || chr(10) || 'CREATE TRIGGER claim_domain AFTER INSERT ON directory_domains FOR EACH ROW EXECUTE FUNCTION claim_domain();' || chr(10) || '-- "Same person" replaces the account''s `externalId`. A late delete (kind 9) names no other person.' || chr(10) || 'CREATE FUNCTION replace_external_id() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT' || chr(10) || 'AS $$ BEGIN' || chr(10) || '    UPDATE scim_users SET bound_external_id = substr(OLD.claimant_id, 1, 256), external_id_generation =' || chr(10) || '        (SELECT external_id_generation FROM directories WHERE id = OLD.directory_id)' || chr(10) || '    WHERE user_id = OLD.account_id AND directory_id = OLD.directory_id;' || chr(10) || '    RETURN NULL;' || chr(10) || 'END $$;' || chr(10) || 'CREATE TRIGGER replace_external_id AFTER UPDATE OF is_same_person ON directory_conflicts FOR EACH ROW' || chr(10) || 'WHEN (NEW.is_same_person AND OLD.is_same_person IS NULL AND NOT OLD.is_sso AND OLD.kind <> 9)' || chr(10) || 'EXECUTE FUNCTION replace_external_id();' || chr(10) || '-- 0.5.0 knows no generations. Its new links and records are current, and must not count as replaceable.' || chr(10) || 'CREATE FUNCTION set_subject_generation() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT' || chr(10) || 'AS $$ BEGIN' || chr(10) || '    NEW.subject_generation := coalesce((SELECT subject_generation FROM directories WHERE id = NEW.directory_id), 0);' || chr(10) || '    RETURN NEW;' || chr(10) || 'END $$;' || chr(10) || 'CREATE TRIGGER set_subject_generation BEFORE UPDATE OF directory_id, directory_subject ON users FOR EACH ROW' || chr(10) || 'WHEN (NEW.directory_id IS NOT NULL' || chr(10) || '    AND (NEW.directory_id IS DISTINCT FROM OLD.directory_id OR NEW.directory_subject <> OLD.directory_subject))' || chr(10) || 'EXECUTE FUNCTION set_subject_generation();' || chr(10) || 'CREATE FUNCTION set_external_id_generation() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT' || chr(10) || 'AS $$ BEGIN' || chr(10) || '    NEW.external_id_generation :=' || chr(10) || '        coalesce((SELECT external_id_generation FROM directories WHERE id = NEW.directory_id), 0);' || chr(10) || '    RETURN NEW;' || chr(10) || 'END $$;' || chr(10) || 'CREATE TRIGGER set_external_id_generation BEFORE INSERT ON scim_users FOR EACH ROW' || chr(10) || 'EXECUTE FUNCTION set_external_id_generation();' || chr(10) || '' || chr(10) || '-- One row that tells whether a secret key is that of these data.' || chr(10) || 'CREATE TABLE key_fingerprint (' || chr(10) || '    id integer NOT NULL PRIMARY KEY,' || chr(10) || '    fingerprint bytea,' || chr(10) || '    sealed_sample bytea' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- When a process of 0.6 last said that it runs, in Unix seconds. Its user need not be the one who migrates.' || chr(10) || 'CREATE SEQUENCE heartbeat_0_6;' || chr(10) || 'GRANT SELECT, UPDATE ON SEQUENCE heartbeat_0_6 TO PUBLIC;' || chr(10) || '', '0.6.0+00d4fbc', 5);
INSERT INTO identity.former_addresses VALUES ('5ee89565-e7ad-428e-a225-3a376c7653a6', '2027-01-08 17:22:44.436625+00', 'eli@example.com');
INSERT INTO identity.full_sync VALUES (1, '2027-01-15 17:22:46.582081+00', 0, false, 5, -1, '00000000-0000-0000-0000-000000000000');
INSERT INTO identity.id_token_keys VALUES ('01a2f652-ee72-7528-8768-d4734668175e', 'RS256', '\x334de77eb4d5ce4bc17d41e9e4a198a737452f813632edb0401678837f3916389dfce28487fbc562db5de6caac8f210915ed7f45f1f2b90fdf0f63cacb885046217f89c6b269ae02a5d7c763b56b843e4b2f9fc3b382240ecf584453fe4c8e8d623785b6415a3589f6d63eef691c2529f890be7681dc296df3d45514dd4f1dc405721056915d033ea302be3a034067f2327ad2f5d0776f20cb19eb9aa0fd105951057982ab0a9472eedcf72df437707f6b4e8f479bc155d79a3b09cfecf29d3349b469b578490437739a1454a750ced575f2d6422771c84dc9ea72fc2a322b1141bec30bbd4e8114042c65e763ea0c56d06605bd232706b2bd38d6df460461c049ebd0cc8282e90b138f5a2a494ca3705357015a197ef6b2daba7818ee28b713e74cb28182bb063437379be6e9439f8604ef03e95eda6606e7d2bdea792b5cc033e4d36a8ef1b3b09e049febe0450810d3dc75cc6423fda638bb001db96d13c0759b3e43edd5b1f10e221462954347b4c146d158f3aa64d7ecd089b9f8568a83be9d4ba5070351136c6b067dec801c294f18fe90da1bfacfe639e1672be5a3bcfa1b2a05c689d7822d144e74190d0aaa1534f83a26ad64bec89e0887fc5e95992f7d5abfe95384c7bedfefb98a312d84efc0f85c0b4cda4abcbb138be860b61820b03234865e15815c8ef079e9fdc68a9bff4ae01452fe29e37d4594206d5ec63b582a65749f6a4c1a8bb0deff21ad96edc400bb9a23d7079973fd436ceb6367f2189ba5b27380901ef22c252799696c7bb167ad8de41fe73c64703c64bbcebf32c28b269f102da2ca941baf45a0357aca0c543c4672d3c5d6d9a8dc6562f0cf4feb93802677b8a920c0b1ca51428ec84f05b391c9685ea5830033e1217de8f714a63102fe41341fc8eb1cb1c7bbd42ff7d970d386d4d610e7f190647180ef43aa6ba171c4c714dcca43263beb327c6c66a8920f953fe544aa3d0a2ef24f381833b3ccb619586f21b1e25e0495c1a29792caf9cdb50ac750a5567e472741ebf9d3db23f656212b5ff27df334b87ef8d2473284b99fa047bf704f9180feace5b34b7a2ab0e01cd72447633b29aace9f618969e8e3a19642a858a0514226e812fb27e2aba8559bb70096a434b5064925e9a32c465905e1bb86eb4310f1fd663431a0ab8731b42d4eb5a99fa23856711035981836c4448a10634450d6658395839f5a035bfff04034a4e2f3007b3f4e570cff27a2776c4be2d6ca32ace6da51a2e65d0e130103f211b08c91496648bb92d1e86a52f230f269b04e1de5626f738cc1c670f34ea30b555eab6529db38c3b667e39ac00dd3b3d1abfdb7becb24e895277eb92499fab319fd3f3d4939d85e6e9c4ec98770dbb9a343ce0b5716f892bca208f437e94f8fdf63aa33b081725d1fe3f6b02f60d029a2abd6d877a23741709acd6cb24c8f240afacae765219e1b8d902344064645cb6262bf84a6aa57cffab04f1d910736924577445aeed7130676cd9d799a3088136d7ee53b5231b6a876e6731375f95212f27b632be65a2d8df83d1e0563f5114612dc6756c82364508b975a1ea550bb7c9fc5e7b90f34426e88283c702cb4149c4a5bdf6110a704119c42cabc7f700900078acdc9881b8686601e9f7531c916c3208d6f40faa9feaa1e71c13595fd2e230c32c12fc0a38fa7b79aefd491aa5f0916ccbdae597ed8f7d57f0555c117e16a430bae21d85b3a47d2f5b06122c7ee993c59ab2e5f00ccfa', '2027-01-08 17:22:39.85853+00');
INSERT INTO identity.import_keys VALUES ('00000000-0000-0000-0000-000000000001', '\xe6fd019adb20c8e419b8474e522a8b672eea5ff405681aa25cf5792011ac7ebfc8d3e66913cc2b67478daed6b03569895eff8a9ac5ac6b223dd66ee2');
INSERT INTO identity.import_keys VALUES ('00000000-0000-0000-0000-000000000002', '\xec9853ab27d6cabb60c30c4370ff2dfefad61f81087acfbc0d4bb12f1259af3be37ffafa0802fb59d419e835eb39446b70b162c07ec19d1e5eceae61');
INSERT INTO identity.imported_people VALUES ('\x2ac3562c727b362c5873eea99fddfdceba9940e109f864c0962832273ec0365f', 'old', 'ecc7af8f-95c7-48b9-8cd2-69c87e96aefa', '\x238ab07fee0b1cfab3c51863dc5086dbbe896ac337d9069d9d86277ab376002d', '\x405c6ee6fdca6aee35b8f4904876ac77dde885718327cd0540a776be8bb67c54', '2027-01-08 17:22:41.043442+00');
INSERT INTO identity.imported_people VALUES ('\xf07560147372c5fc63b2481a91fc4a81f44b30e5ea576e68c90ee8713b07ecfe', 'old', '2c17181d-9de0-45f1-9484-7b1b23797ee4', '\xce4ddb0128fe2008b5de8d2ba429014d3b86a00941f650c43e18140ac3302030', '\x5e214ea153b0bd490d89d922a8882691bf2a04e7990f9b7cae5b5454eedb7277', '2027-01-08 17:22:41.043442+00');
INSERT INTO identity.imported_people VALUES ('\x8a311b541fcd6cc5d3d8f97b6ea3835a2a58b5f4e371067f0d9a0cfdc30851c1', 'old', 'd5fcb9b7-111d-4895-9c9e-734a3e584390', '\x889b92c5c8812a9591d361ef7d65c05445b4604228574546f19f1465ea735c1c', '\x03bba2b58c7cf79301d0e134f4322fdcb3817893d78e76cbb5d6878e877af719', '2027-01-08 17:22:44.5486+00');
INSERT INTO identity.inbox VALUES ('identity.access', '01a2f12c-8cd2-7321-9180-7ab4851e8fb1', '2027-01-07 17:22:38.428666+00');
INSERT INTO identity.inbox VALUES ('identity.access', '01a2f652-ee7d-7065-be4b-0c52c55a733c', '2027-01-08 17:22:39.87902+00');
INSERT INTO identity.inbox VALUES ('identity.access', '01a2f652-f899-718b-bb2a-c9090edb9d55', '2027-01-08 17:22:42.463224+00');
INSERT INTO identity.inbox VALUES ('identity.access', '01a2f652-fa5d-7781-b83b-b50e5d99dbb9', '2027-01-08 17:22:42.920928+00');
INSERT INTO identity.inbox VALUES ('identity.access', '01a2f652-fb37-708e-875c-11eb10b488f2', '2027-01-08 17:22:43.134628+00');
INSERT INTO identity.inbox VALUES ('identity.access', '01a2f652-fd31-709d-8d6f-e44e2d74068f', '2027-01-08 17:22:43.641216+00');
INSERT INTO identity.inbox VALUES ('identity.access', '01a2f653-031a-743c-ba7a-97eba183b3a4', '2027-01-08 17:22:45.157196+00');
INSERT INTO identity.key_fingerprint VALUES (0, '\x5b810ae54f4e094c8b28f0acb19b4c6aa4dbecfb5cfc29ce4cce99d722ae5b01', NULL);
INSERT INTO identity.linked_identities VALUES ('01a2f652-fc4f-73f4-9cba-da7d660cbb4e', '7773d96a-5646-41f2-9c1b-679e198c1756', '01a2f652-fc10-7308-93fc-f7d9f54e036f', 'http://127.0.0.1:45587', 'zoe', 'zoe@example.com', '2027-01-08 17:22:43.412242+00');
INSERT INTO identity.migrations VALUES ('-- Events on their way to the bus.' || chr(10) || 'CREATE TABLE outbox (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    routing_key text NOT NULL,' || chr(10) || '    subject uuid NOT NULL,' || chr(10) || '    payload bytea NOT NULL,' || chr(10) || '    traceparent text,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    available_at timestamptz NOT NULL,' || chr(10) || '    attempts integer NOT NULL,' || chr(10) || '    dead text,' || chr(10) || '    must_arrive boolean NOT NULL,' || chr(10) || '    queue text,' || chr(10) || '    source text,' || chr(10) || '    last_error text NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX outbox_due ON outbox (available_at, id) WHERE dead IS NULL;' || chr(10) || '-- Since when the oldest waits.' || chr(10) || 'CREATE INDEX outbox_oldest ON outbox (created_at) WHERE dead IS NULL;' || chr(10) || '' || chr(10) || '-- Events that a consumer has handled.' || chr(10) || 'CREATE TABLE inbox (' || chr(10) || '    consumer text NOT NULL,' || chr(10) || '    event_id uuid NOT NULL,' || chr(10) || '    handled_at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (consumer, event_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX inbox_handled_at ON inbox (handled_at);' || chr(10) || '' || chr(10) || '-- How often a consumer has tried an event.' || chr(10) || 'CREATE TABLE attempts (' || chr(10) || '    consumer text NOT NULL,' || chr(10) || '    event_id uuid NOT NULL,' || chr(10) || '    attempts integer NOT NULL,' || chr(10) || '    is_given_up boolean NOT NULL,' || chr(10) || '    last_error text NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    updated_at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (consumer, event_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX attempts_updated_at ON attempts (updated_at);' || chr(10) || '' || chr(10) || '-- Requests and their answers, for whoever repeats one.' || chr(10) || 'CREATE TABLE requests (' || chr(10) || '    caller uuid NOT NULL,' || chr(10) || '    request_id uuid NOT NULL,' || chr(10) || '    method text NOT NULL,' || chr(10) || '    fingerprint bytea NOT NULL,' || chr(10) || '    answer bytea,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (caller, request_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX requests_created_at ON requests (created_at);' || chr(10) || '' || chr(10) || '-- The order of writing, which SQLite has in its rowid.' || chr(10) || 'ALTER TABLE outbox ADD COLUMN position bigint GENERATED BY DEFAULT AS IDENTITY;' || chr(10) || 'CREATE INDEX outbox_ahead ON outbox (subject, position) WHERE dead IS NULL AND attempts = 0;' || chr(10) || '' || chr(10) || '-- Finished rows are removed at once, so the table is small and its rows are short-lived: it is swept by' || chr(10) || '-- the number of dead rows instead of their share, and without pauses.' || chr(10) || 'ALTER TABLE outbox SET (' || chr(10) || '    fillfactor = 50,' || chr(10) || '    autovacuum_vacuum_scale_factor = 0,' || chr(10) || '    autovacuum_vacuum_threshold = 1000,' || chr(10) || '    autovacuum_vacuum_cost_delay = 0' || chr(10) || ');' || chr(10) || '' || chr(10) || 'CREATE TABLE users (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    email varchar(254) NOT NULL UNIQUE,' || chr(10) || '    -- A second confirmed address; empty if there is none.' || chr(10) || '    recovery_email varchar(254) NOT NULL DEFAULT '''',' || chr(10) || '    display_name varchar(200) NOT NULL,' || chr(10) || '    status varchar(16) NOT NULL,' || chr(10) || '    password_hash text,' || chr(10) || '    password_changed_at timestamptz,' || chr(10) || '    must_change_password boolean NOT NULL DEFAULT false,' || chr(10) || '    -- BCP 47; empty if it is not known.' || chr(10) || '    locale varchar(35) NOT NULL DEFAULT '''',' || chr(10) || '    -- E.164; empty if there is none.' || chr(10) || '    phone varchar(16) NOT NULL DEFAULT '''',' || chr(10) || '    is_platform_owner boolean NOT NULL DEFAULT false,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    updated_at timestamptz NOT NULL,' || chr(10) || '    -- The newest invitation of a user who has not enrolled.' || chr(10) || '    invited_at timestamptz NOT NULL,' || chr(10) || '    -- The time at which Usher asked for the mail that the registration has expired.' || chr(10) || '    expiry_mailed_at timestamptz,' || chr(10) || '    -- An active user has a password.' || chr(10) || '    CHECK (status <> ''active'' OR password_hash IS NOT NULL)' || chr(10) || ');' || chr(10) || '-- Several instances may start for the first time together: there is one platform owner.' || chr(10) || 'CREATE UNIQUE INDEX users_one_platform_owner ON users (is_platform_owner) WHERE is_platform_owner;' || chr(10) || 'CREATE UNIQUE INDEX users_recovery_email ON users (recovery_email) WHERE recovery_email <> '''';' || chr(10) || '-- Every hour, Usher looks for accounts that were never used.' || chr(10) || 'CREATE INDEX users_invited ON users (id) WHERE status = ''invited'';' || chr(10) || '' || chr(10) || '-- The accounts that were removed. They have no address, so that nothing matches them.' || chr(10) || 'CREATE TABLE former_users (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    removed_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- The words of their names, to search by.' || chr(10) || 'CREATE TABLE user_words (' || chr(10) || '    word bytea NOT NULL,' || chr(10) || '    user_id uuid NOT NULL REFERENCES users (id) ON DELETE CASCADE,' || chr(10) || '    PRIMARY KEY (word, user_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX user_words_user ON user_words (user_id);' || chr(10) || '' || chr(10) || 'CREATE TABLE sessions (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    -- A user, who may have been removed since, or a service account.' || chr(10) || '    user_id uuid NOT NULL,' || chr(10) || '    generation integer NOT NULL,' || chr(10) || '    device_name varchar(200) NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    last_used_at timestamptz NOT NULL,' || chr(10) || '    expires_at timestamptz NOT NULL,' || chr(10) || '    revoked_at timestamptz' || chr(10) || ');' || chr(10) || 'CREATE INDEX sessions_user ON sessions (user_id);' || chr(10) || '-- Expired rows are deleted every hour.' || chr(10) || 'CREATE INDEX sessions_expires_at ON sessions (expires_at);' || chr(10) || '-- Every second, the cache learns which sessions were ended.' || chr(10) || 'CREATE INDEX sessions_revoked_at ON sessions (revoked_at) WHERE revoked_at IS NOT NULL;' || chr(10) || '' || chr(10) || '-- A sign-in that a program has begun, and that a person approves in a browser.' || chr(10) || 'CREATE TABLE device_logins (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    -- The keyed hash of the code that the person enters.' || chr(10) || '    code_hash bytea NOT NULL UNIQUE,' || chr(10) || '    device_name varchar(200) NOT NULL,' || chr(10) || '    ip_address varchar(39) NOT NULL,' || chr(10) || '    -- The session in which the person has decided. It may have been removed since.' || chr(10) || '    session_id uuid,' || chr(10) || '    is_approved boolean NOT NULL DEFAULT false,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    polled_at timestamptz,' || chr(10) || '    used_at timestamptz,' || chr(10) || '    expires_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || '-- Expired rows are deleted every hour.' || chr(10) || 'CREATE INDEX device_logins_expires_at ON device_logins (expires_at);' || chr(10) || '' || chr(10) || '-- A link or a code that was sent to one address for one purpose.' || chr(10) || 'CREATE TABLE challenges (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    -- Missing if there is no account. If somebody has forgotten the password of an unknown address, no mail is sent.' || chr(10) || '    user_id uuid REFERENCES users (id) ON DELETE CASCADE,' || chr(10) || '    purpose varchar(16) NOT NULL,' || chr(10) || '    -- The mail address or the phone number.' || chr(10) || '    address varchar(254) NOT NULL,' || chr(10) || '    display_name varchar(200) NOT NULL DEFAULT '''',' || chr(10) || '    locale varchar(35) NOT NULL,' || chr(10) || '    -- A page of the gateway, or a URL of the application.' || chr(10) || '    return_to varchar(8000) NOT NULL DEFAULT '''',' || chr(10) || '    -- The service account that wants to verify the address, and the application for which it does that.' || chr(10) || '    requester_id uuid,' || chr(10) || '    application_id uuid,' || chr(10) || '    application_name varchar(200) NOT NULL DEFAULT '''',' || chr(10) || '    organisation_name varchar(200) NOT NULL DEFAULT '''',' || chr(10) || '    organisation_id uuid,' || chr(10) || '    wrong_codes integer NOT NULL DEFAULT 0,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    expires_at timestamptz NOT NULL,' || chr(10) || '    used_at timestamptz' || chr(10) || ');' || chr(10) || 'CREATE INDEX challenges_user ON challenges (user_id);' || chr(10) || 'CREATE INDEX challenges_requester ON challenges (requester_id, address) WHERE requester_id IS NOT NULL;' || chr(10) || '-- Expired rows are deleted every hour.' || chr(10) || 'CREATE INDEX challenges_expires_at ON challenges (expires_at);' || chr(10) || '' || chr(10) || 'CREATE TABLE service_accounts (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    name varchar(64) NOT NULL UNIQUE,' || chr(10) || '    secret_hash bytea NOT NULL,' || chr(10) || '    -- Valid beside the new secret until the time of its end.' || chr(10) || '    earlier_secret_hash bytea,' || chr(10) || '    earlier_secret_expires_at timestamptz,' || chr(10) || '    scopes text NOT NULL,' || chr(10) || '    organisation_id uuid,' || chr(10) || '    is_disabled boolean NOT NULL DEFAULT false,' || chr(10) || '    -- The session that its tokens belong to. Ending it makes them invalid. Missing for Usher''s own services.' || chr(10) || '    session_id uuid REFERENCES sessions (id),' || chr(10) || '    created_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- One sign-in of a person to an application, from the code to the last refresh token.' || chr(10) || 'CREATE TABLE client_sessions (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    -- The session and the user may have been removed since.' || chr(10) || '    session_id uuid NOT NULL,' || chr(10) || '    -- The session as the application knows it. It stays the same if the person signs in again.' || chr(10) || '    sid uuid NOT NULL,' || chr(10) || '    user_id uuid NOT NULL,' || chr(10) || '    application_id uuid NOT NULL,' || chr(10) || '    application_name varchar(200) NOT NULL,' || chr(10) || '    organisation_id uuid,' || chr(10) || '    scope varchar(200) NOT NULL,' || chr(10) || '    claims varchar(200) NOT NULL,' || chr(10) || '    nonce varchar(500) NOT NULL,' || chr(10) || '    redirect_url varchar(2000) NOT NULL,' || chr(10) || '    code_challenge varchar(43) NOT NULL,' || chr(10) || '    signed_in_at timestamptz NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    -- 0 until the code is used.' || chr(10) || '    generation integer NOT NULL,' || chr(10) || '    refreshed_at timestamptz,' || chr(10) || '    expires_at timestamptz NOT NULL,' || chr(10) || '    revoked_at timestamptz,' || chr(10) || '    logout_confirmed_at timestamptz' || chr(10) || ');' || chr(10) || 'CREATE INDEX client_sessions_user ON client_sessions (user_id);' || chr(10) || '-- When a session ends, the applications learn it.' || chr(10) || 'CREATE INDEX client_sessions_session ON client_sessions (session_id);' || chr(10) || 'CREATE INDEX client_sessions_sid ON client_sessions (sid);' || chr(10) || '-- Expired and revoked rows are deleted every hour, if their session has been deleted.' || chr(10) || 'CREATE INDEX client_sessions_expires_at ON client_sessions (expires_at);' || chr(10) || 'CREATE INDEX client_sessions_revoked ON client_sessions (id) WHERE revoked_at IS NOT NULL;' || chr(10) || '' || chr(10) || '-- The private keys that sign ID tokens, encrypted.' || chr(10) || 'CREATE TABLE id_token_keys (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    algorithm varchar(8) NOT NULL,' || chr(10) || '    private_key bytea NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || '');
INSERT INTO identity.resource_keys VALUES ('directory', 'staff', '01a2f652-f107-74b2-a362-09b3cb6c2fe1', 0, false);
INSERT INTO identity.resource_keys VALUES ('service_account', 'billing', '01a2f652-f26f-709a-b7c3-30e2432a7610', 0, false);
INSERT INTO identity.restores VALUES ('01a2f652-e9ee-76ea-9905-2b45614c514e', '2027-01-08 17:22:38.702427+00');
INSERT INTO identity.scim_requests VALUES ('01a2f652-f437-73a5-8a87-781017ad1722', '01a2f652-f107-74b2-a362-09b3cb6c2fe1', false, '2027-01-08 17:22:41.335392+00', 'POST', 'Users', 'd0c5177d-4780-4997-96a1-83182c2de5fc', 201, '', NULL, '');
INSERT INTO identity.scim_requests VALUES ('01a2f652-f446-7170-8c1d-0446cac4c673', '01a2f652-f107-74b2-a362-09b3cb6c2fe1', false, '2027-01-08 17:22:41.350971+00', 'POST', 'Users', '1b8ac14b-6d7d-454d-b819-0a7f9cd0a493', 201, '', NULL, '');
INSERT INTO identity.scim_requests VALUES ('01a2f652-f455-73d9-9277-5693551e794a', '01a2f652-f107-74b2-a362-09b3cb6c2fe1', false, '2027-01-08 17:22:41.365804+00', 'PATCH', 'Users', '1b8ac14b-6d7d-454d-b819-0a7f9cd0a493', 200, 'The account was deactivated.', NULL, '');
INSERT INTO identity.scim_requests VALUES ('01a2f652-f478-73eb-8303-b483ba656e9a', '01a2f652-f107-74b2-a362-09b3cb6c2fe1', false, '2027-01-08 17:22:41.400913+00', 'POST', 'Groups', '01a2f652-f467-76ea-974a-0b068758211e', 201, '', NULL, '');
INSERT INTO identity.scim_requests VALUES ('01a2f652-fa03-74f9-9ba2-2b4c5e87a75d', '01a2f652-f107-74b2-a362-09b3cb6c2fe1', false, '2027-01-08 17:22:42.819043+00', 'POST', 'Users', 'e95a678d-64be-41c8-9d31-9635e9664510', 201, '', NULL, '');
INSERT INTO identity.scim_requests VALUES ('01a2f652-fa23-7411-9a7c-124309e001e3', '01a2f652-f107-74b2-a362-09b3cb6c2fe1', false, '2027-01-08 17:22:42.851354+00', 'DELETE', 'Users', 'e95a678d-64be-41c8-9d31-9635e9664510', 204, 'The account is deactivated, and has no password.', NULL, '');
INSERT INTO identity.scim_requests VALUES ('01a2f652-fa34-70df-bc00-56d30b39c4c3', '01a2f652-f107-74b2-a362-09b3cb6c2fe1', true, '2027-01-08 17:22:42.868421+00', 'POST', 'Users', NULL, 409, 'An account in Usher may belong to this user, or to somebody else. The platform owner can resolve the conflict on the directory''s page in Usher.', 'e95a678d-64be-41c8-9d31-9635e9664510', 'xena@staff.example');
INSERT INTO identity.scim_requests VALUES ('01a2f653-010c-7074-ad4a-fc3a3c02c48f', '01a2f653-00f5-70b9-9283-e2d94a28438a', false, '2027-01-08 17:22:44.62042+00', 'POST', 'Users', '13cdcf55-14c5-4e98-97d3-d8783fbdee12', 201, 'An existing account was adopted.', NULL, '');
INSERT INTO identity.scim_requests VALUES ('01a2f653-0119-7225-8ca4-6786f74708dc', '01a2f653-00f5-70b9-9283-e2d94a28438a', false, '2027-01-08 17:22:44.633383+00', 'PATCH', 'Users', '13cdcf55-14c5-4e98-97d3-d8783fbdee12', 200, 'The account keeps its email address, because it has a password or another sign-in method.', NULL, '');
INSERT INTO identity.scim_requests VALUES ('01a2f653-0135-7268-9e51-cb28edf50530', '01a2f653-00f5-70b9-9283-e2d94a28438a', true, '2027-01-08 17:22:44.661286+00', 'POST', 'Users', NULL, 409, 'An account in Usher may belong to this user, or to somebody else. The platform owner can resolve the conflict on the directory''s page in Usher.', '13cdcf55-14c5-4e98-97d3-d8783fbdee12', 'ann@campus.example');
INSERT INTO identity.scim_requests VALUES ('01a2f653-0141-72e2-bd44-fe3869639e7a', '01a2f653-00f5-70b9-9283-e2d94a28438a', true, '2027-01-08 17:22:44.673463+00', 'POST', 'Users', NULL, 409, 'An account in Usher may belong to this user, or to somebody else. The platform owner can resolve the conflict on the directory''s page in Usher.', '1e0f2d99-a09e-4f2f-b378-672fe14c2770', 'bob@campus.example');
INSERT INTO identity.scim_requests VALUES ('01a2f653-014b-7247-bb8b-ca0befddf276', '01a2f653-00f5-70b9-9283-e2d94a28438a', false, '2027-01-08 17:22:44.683356+00', 'POST', 'Users', '897c0670-4ac8-427d-9411-c2ec6d143e95', 201, '', NULL, '');
INSERT INTO identity.scim_requests VALUES ('01a2f653-0157-749c-bc4c-5ab2afbb18ad', '01a2f653-00f5-70b9-9283-e2d94a28438a', false, '2027-01-08 17:22:44.695364+00', 'PATCH', 'Users', '897c0670-4ac8-427d-9411-c2ec6d143e95', 200, '', NULL, '');
INSERT INTO identity.scim_requests VALUES ('01a2f653-0160-760b-8c2e-e584958330be', '01a2f653-00f5-70b9-9283-e2d94a28438a', false, '2027-01-08 17:22:44.704165+00', 'POST', 'Users', 'e548cc25-c395-4b45-b32e-17c1175a9626', 201, 'An existing account was adopted.', NULL, '');
INSERT INTO identity.scim_requests VALUES ('01a2f653-016b-7465-b037-b57f24d50de9', '01a2f653-00f5-70b9-9283-e2d94a28438a', true, '2027-01-08 17:22:44.715597+00', 'POST', 'Users', NULL, 409, 'Another user has this email address or externalId.', 'e548cc25-c395-4b45-b32e-17c1175a9626', 'dorothy');
INSERT INTO identity.scim_requests VALUES ('01a2f653-017a-70e4-b373-e0511808ab6b', '01a2f653-00f5-70b9-9283-e2d94a28438a', false, '2027-01-08 17:22:44.730082+00', 'POST', 'Users', '8542f11d-75c3-41ff-8f66-3c987fed5e19', 201, '', NULL, '');
INSERT INTO identity.scim_requests VALUES ('01a2f653-0197-72d4-8cd6-e1845c6b6a50', '01a2f653-00f5-70b9-9283-e2d94a28438a', false, '2027-01-08 17:22:44.759812+00', 'DELETE', 'Users', '8542f11d-75c3-41ff-8f66-3c987fed5e19', 204, 'The account is deactivated, and has no password.', NULL, '');
INSERT INTO identity.scim_requests VALUES ('01a2f653-01a4-706e-bacc-a79949d9ad1c', '01a2f653-00f5-70b9-9283-e2d94a28438a', true, '2027-01-08 17:22:44.772574+00', 'POST', 'Users', NULL, 409, 'An account in Usher may belong to this user, or to somebody else. The platform owner can resolve the conflict on the directory''s page in Usher.', '8542f11d-75c3-41ff-8f66-3c987fed5e19', 'lee@campus.example');
INSERT INTO identity.scim_requests VALUES ('01a2f653-01af-727f-8198-eba630509dcc', '01a2f653-00f5-70b9-9283-e2d94a28438a', false, '2027-01-08 17:22:44.783976+00', 'POST', 'Users', '5f2e626b-8ad3-4e69-b298-051786c61f97', 201, '', NULL, '');
INSERT INTO identity.scim_requests VALUES ('01a2f653-01bf-70e9-886e-15e2486b563d', '01a2f653-00f5-70b9-9283-e2d94a28438a', false, '2027-01-08 17:22:44.799695+00', 'PATCH', 'Users', '5f2e626b-8ad3-4e69-b298-051786c61f97', 200, 'The account was deactivated.', NULL, '');
INSERT INTO identity.scim_requests VALUES ('01a2f653-01d5-71a6-8ec6-5881e86c6c16', '01a2f653-00f5-70b9-9283-e2d94a28438a', false, '2027-01-08 17:22:44.821275+00', 'POST', 'Users', '5f2e626b-8ad3-4e69-b298-051786c61f97', 201, 'An existing account was adopted.', NULL, '');
INSERT INTO identity.scim_requests VALUES ('01a2f653-01de-749e-8c5b-3580ac4b4476', '01a2f653-00f5-70b9-9283-e2d94a28438a', false, '2027-01-08 17:22:44.830611+00', 'DELETE', 'Users', '5f2e626b-8ad3-4e69-b298-051786c61f97', 204, 'This may mean an earlier user. The account stays active, with a conflict.', NULL, '');
INSERT INTO identity.scim_requests VALUES ('01a2f653-01e8-74b0-906f-eb3ba1221ea6', '01a2f653-00f5-70b9-9283-e2d94a28438a', true, '2027-01-08 17:22:44.840171+00', 'POST', 'Users', NULL, 409, 'An imported account has this email address, but has not confirmed it. The platform owner can resolve the conflict on the directory''s page in Usher.', 'd5fcb9b7-111d-4895-9c9e-734a3e584390', 'ida@campus.example');
INSERT INTO identity.scim_requests VALUES ('01a2f653-01f0-73ba-8add-589d68dcf848', '01a2f653-00f5-70b9-9283-e2d94a28438a', true, '2027-01-08 17:22:44.84804+00', 'POST', 'Users', NULL, 409, 'An account has this email address, but it is disputed.', '5ee89565-e7ad-428e-a225-3a376c7653a6', 'eli@campus.example');
INSERT INTO identity.scim_tokens VALUES ('\x4844308d93493d265afb3488e1722531ed0a3c27cf4600166b27345fd83fdafe', '01a2f652-f107-74b2-a362-09b3cb6c2fe1', '2027-01-08 17:22:41.318828+00', NULL, '2027-01-08 17:22:41.335392+00');
INSERT INTO identity.scim_tokens VALUES ('\x3b6f3b0698fb6bde147340489fb9b3812ebe174a6b69b504d99e0ca48873f75b', '01a2f653-00f5-70b9-9283-e2d94a28438a', '2027-01-08 17:22:44.607118+00', NULL, '2027-01-08 17:22:44.62042+00');
INSERT INTO identity.scim_users VALUES ('d0c5177d-4780-4997-96a1-83182c2de5fc', '01a2f652-f107-74b2-a362-09b3cb6c2fe1', '01a2f652-f432-76d6-97b7-95df891b6386', '\x553570fc82e971f4a8bdaffda3bec5b62cfbe8852f0b231b17dfee0a9904a7b7', NULL, NULL, true, '{"user_name":"olga@staff.example","external_id":null,"active":true,"is_active_unassigned":false,"display_name":"Olga Taussky","name":{},"emails":[],"phone_numbers":[],"preferred_language":null,"locale":null,"timezone":null}', '2027-01-08 17:22:41.330752+00', '2027-01-08 17:22:41.330752+00', false, NULL, 0);
INSERT INTO identity.scim_users VALUES ('1b8ac14b-6d7d-454d-b819-0a7f9cd0a493', '01a2f652-f107-74b2-a362-09b3cb6c2fe1', '01a2f652-f443-7039-a2f0-4a9f1a8ff928', '\xff1a4a986d131902a9b86852f4620d75a5403cd4dfd9940fef9f4c325a873310', NULL, NULL, false, '{"user_name":"paul@staff.example","external_id":null,"active":false,"is_active_unassigned":false,"display_name":"Paul Baran","name":{},"emails":[],"phone_numbers":[],"preferred_language":null,"locale":null,"timezone":null}', '2027-01-08 17:22:41.347075+00', '2027-01-08 17:22:41.364286+00', false, NULL, 0);
INSERT INTO identity.scim_users VALUES ('13cdcf55-14c5-4e98-97d3-d8783fbdee12', '01a2f653-00f5-70b9-9283-e2d94a28438a', '01a2f653-0109-7767-8cc7-21b5aff07139', '\x3b4a1079a06a956d6b6897c4e88946a3e276fa014ec542ba3799076abd083b94', '\x49915e0d7d4b402e3017d010bc1c0e83cac6c797d6c16e66340fe3268693a6a1', NULL, true, '{"user_name":"anna@campus.example","external_id":"ann","active":true,"is_active_unassigned":false,"display_name":null,"name":{},"emails":[],"phone_numbers":[],"preferred_language":null,"locale":null,"timezone":null}', '2027-01-08 17:22:44.617735+00', '2027-01-08 17:22:44.632462+00', false, NULL, 0);
INSERT INTO identity.scim_users VALUES ('897c0670-4ac8-427d-9411-c2ec6d143e95', '01a2f653-00f5-70b9-9283-e2d94a28438a', '01a2f653-0147-76e7-bc7d-55eefce981af', '\x8db8b0ca97aab9c8359a4839746c16bdd7fee00c7cb674b14f9ddd7c1f7f5e84', NULL, '\x5ec2b406cf95c25e0d3af6731d21317ad233195df96dfd32a99f42a637a4452b', true, '{"user_name":"cat@campus.example","external_id":null,"active":true,"is_active_unassigned":false,"display_name":null,"name":{},"emails":[{"value":"kit@campus.example"}],"phone_numbers":[],"preferred_language":null,"locale":null,"timezone":null}', '2027-01-08 17:22:44.679661+00', '2027-01-08 17:22:44.694316+00', false, NULL, 0);
INSERT INTO identity.scim_users VALUES ('e548cc25-c395-4b45-b32e-17c1175a9626', '01a2f653-00f5-70b9-9283-e2d94a28438a', '01a2f653-015d-74a8-8e05-bafb31af5b50', '\x82f32d4d64d8580c3403c943af540b5d8ec153047f2b7c3a0477a0f8798f5051', '\xe392dad8b08599f74d4819cd291feef81ab4389e0a6fae2b1286f99411b0c7ca', NULL, true, '{"user_name":"dot@campus.example","external_id":"dot","active":true,"is_active_unassigned":false,"display_name":null,"name":{},"emails":[],"phone_numbers":[],"preferred_language":null,"locale":null,"timezone":null}', '2027-01-08 17:22:44.70156+00', '2027-01-08 17:22:44.70156+00', false, NULL, 0);
INSERT INTO identity.scim_users VALUES ('5f2e626b-8ad3-4e69-b298-051786c61f97', '01a2f653-00f5-70b9-9283-e2d94a28438a', '01a2f653-01d1-74e2-8fb2-f23e0d3fff43', '\x3bd9584b02657bdd94ef3bfdb4920a025bfac13b5f106999aa685d63565189da', '\x01442440243249611c247ac883933318cdd400693781083d018d0f12cd98d577', NULL, true, '{"user_name":"ray@campus.example","external_id":"0a21f0f2-8d2a-4f8e-bf98-7363c4aed403","active":true,"is_active_unassigned":false,"display_name":null,"name":{},"emails":[],"phone_numbers":[],"preferred_language":null,"locale":null,"timezone":null}', '2027-01-08 17:22:44.817973+00', '2027-01-08 17:22:44.817973+00', false, '0a21f0f2-8d2a-4f8e-bf98-7363c4aed403', 0);
INSERT INTO identity.service_accounts VALUES ('01a2f652-f26f-709a-b7c3-30e2432a7610', 'billing', '\x52e531cd242fb766369ace4d43b70b014aeb0608a4199e4c7695d0cfa30da4ff', NULL, NULL, '', NULL, false, '01a2f652-f270-71d2-b917-36eaebed45d5', '2027-01-08 17:22:40.880408+00', '', '', '', NULL, NULL);
INSERT INTO identity.service_accounts VALUES ('01a2f652-fa41-7014-8f31-6b01723462cf', 'shop', '\x3b701ee500fc3f2987549b8cf67c49bbf330ea514e25bb79f996850d62f40b80', NULL, NULL, 'permissions.check', NULL, false, '01a2f652-fa42-741a-a320-3c9e33538e4a', '2027-01-08 17:22:42.882319+00', 'kubernetes', 'system:serviceaccount:shop:billing', '', NULL, NULL);
INSERT INTO identity.service_accounts VALUES ('01a2f652-fb8a-7768-90ca-dce1dd72190f', 'api-01a2f652fb8a776890cadce1dd72190f', '\xa551ccf23ebc6d5ae1bf43a5f3973a7300e498c16f9f48b5f42672093d55353e', NULL, NULL, '', '01a2f652-fa8a-70e1-9ee2-4a2a76f21558', false, '01a2f652-fb8b-7075-804c-855f7c3e7866', '2027-01-08 17:22:43.212169+00', '', '', 'Export', 'afe2d7c4-3bfb-4333-888b-c24ef16ca5cc', NULL);
INSERT INTO identity.service_accounts VALUES ('01a2f653-04bc-7546-82f6-f509cded963d', 'portal', '\xc2119fbcea3e8945c642aaa035a4b90b013e2cd394fb01ee2d0a1c896c43e382', NULL, NULL, 'deliveries.read operations.manage templates.read', NULL, false, '01a2f653-04bd-71be-93e5-4c8e0c2017a5', '2027-01-08 17:22:45.565927+00', '', '', '', NULL, NULL);
INSERT INTO identity.service_accounts VALUES ('01a0f356-f0cf-702c-b76d-bc49fa9b5de2', 'gateway', '\x5e211783d2d35bafba5ca13b1df35d071f9650126609a2c3d44592dccf5994e8', NULL, NULL, 'users.read sessions.forward', NULL, false, NULL, '2026-09-30 17:22:36.367222+00', '', '', '', NULL, NULL);
INSERT INTO identity.service_accounts VALUES ('01a0f356-f0d0-7224-b5ca-0e8170ab6cbc', 'mailer', '\xaf44e8228bda7967add57c6e1fc6782356b8f84cd7ca8b9ad89560790041a26b', NULL, NULL, 'invitations.mail access_requests.mail members.mail accounts.mail users.read deliveries.write', NULL, false, NULL, '2026-09-30 17:22:36.368776+00', '', '', '', NULL, NULL);
INSERT INTO identity.service_accounts VALUES ('01a0f356-f0d1-70c1-b83a-1f5739780e97', 'notification', '\x06feefaaf585ef2698685073c295aacf6493fd5491fa1629de5f45a63ae3e7c3', NULL, NULL, 'permissions.check invitations.mail', NULL, false, NULL, '2026-09-30 17:22:36.369362+00', '', '', '', NULL, NULL);
INSERT INTO identity.service_accounts VALUES ('01a0f356-f0d1-70c1-b83a-1f5880b4cf25', 'organisation', '\x2e7b0798c0cde525f013979eada90ea25a8549def326c21d0af1be9c24e67d1b', NULL, NULL, 'users.invite users.read deliveries.read names.propose', NULL, false, NULL, '2026-09-30 17:22:36.369868+00', '', '', '', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2f12c-8ca6-706f-bc8b-f9a63024fb1c', '01a0f356-f101-75db-b95d-818d69e92cbf', 1, '', '2027-01-07 17:22:38.374746+00', '2027-01-07 17:22:38.374746+00', '2027-01-21 17:22:38.374746+00', '2027-01-08 17:22:38.693967+00', 'password', '2027-01-07 17:22:38.374678+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2f652-ec0e-76cc-8757-93184f622baa', '01a0f356-f101-75db-b95d-818d69e92cbf', 1, '', '2027-01-08 17:22:39.246696+00', '2027-01-08 17:22:39.246696+00', '2027-01-22 17:22:39.246696+00', NULL, 'password', '2027-01-08 17:22:39.246625+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2f652-ecb5-762c-86b6-1610ae36e051', '06a72059-81ed-4394-b6fb-fb4936af7ad9', 0, '', '2027-01-08 17:22:39.41383+00', '2027-01-08 17:22:39.41383+00', '2027-01-09 05:22:39.41383+00', NULL, 'password', '2027-01-08 17:22:39.411078+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2f652-ed10-7592-b85d-0232c773d588', '06a72059-81ed-4394-b6fb-fb4936af7ad9', 1, '', '2027-01-08 17:22:39.504365+00', '2027-01-08 17:22:39.504365+00', '2027-01-22 17:22:39.504365+00', NULL, 'password', '2027-01-08 17:22:39.504293+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2f652-ed5f-72cb-8a17-3eb11cc60560', 'ed7fe37f-c639-4599-ae4d-9a300f5b9cd9', 0, '', '2027-01-08 17:22:39.583396+00', '2027-01-08 17:22:39.583396+00', '2027-01-09 05:22:39.583396+00', NULL, 'password', '2027-01-08 17:22:39.580315+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2f652-eda3-777b-a02d-dabcdd6a84bd', 'ed7fe37f-c639-4599-ae4d-9a300f5b9cd9', 1, '', '2027-01-08 17:22:39.65127+00', '2027-01-08 17:22:39.65127+00', '2027-01-22 17:22:39.65127+00', NULL, 'password', '2027-01-08 17:22:39.651193+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2f652-ee0d-7336-a4d2-8925678cc58d', 'ed7fe37f-c639-4599-ae4d-9a300f5b9cd9', 0, '', '2027-01-08 17:22:39.757328+00', '2027-01-08 17:22:39.757328+00', '2027-01-09 05:22:39.757328+00', NULL, 'password', '2027-01-08 17:22:39.757258+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2f652-eee8-70d8-ad00-a6eca13af576', 'ed7fe37f-c639-4599-ae4d-9a300f5b9cd9', 1, '', '2027-01-08 17:22:39.97655+00', '2027-01-08 17:22:39.97655+00', '2027-01-22 17:22:39.97655+00', NULL, 'password', '2027-01-08 17:22:39.976478+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2f652-f03f-7601-a6da-d1c42c578b5c', '2a201c79-0ab4-4041-a575-dd58cb4c9141', 0, '', '2027-01-08 17:22:40.319983+00', '2027-01-08 17:22:40.319983+00', '2027-01-09 05:22:40.319983+00', '2027-01-08 17:22:40.445465+00', 'password', '2027-01-08 17:22:40.318025+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2f652-f07f-7347-8e66-332bf7cf6123', '2a201c79-0ab4-4041-a575-dd58cb4c9141', 1, '', '2027-01-08 17:22:40.38301+00', '2027-01-08 17:22:40.38301+00', '2027-01-22 17:22:40.38301+00', NULL, 'password mail app passkey', '2027-01-08 17:22:40.473886+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2f652-f155-7011-b6d5-0cdb80c3f3bc', 'b243955d-2ce6-4f91-9b9d-44a213c2a92b', 1, '', '2027-01-08 17:22:40.597358+00', '2027-01-08 17:22:40.597358+00', '2027-01-09 05:22:40.585891+00', NULL, 'directory', '2027-01-08 17:22:40+00', '2027-01-08 17:22:40+00', '2027-01-09 05:22:40.585891+00');
INSERT INTO identity.sessions VALUES ('01a2f652-f270-71d2-b917-36eaebed45d5', '01a2f652-f26f-709a-b7c3-30e2432a7610', -1, '', '2027-01-08 17:22:40.880163+00', '2027-01-08 17:22:40.880163+00', '2126-12-15 17:22:40.880163+00', NULL, '', NULL, NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2f652-f913-7384-8134-2aa31bba0fd4', 'cd4c5b76-45d8-4ca7-9d0f-713d1843a3cf', 0, '', '2027-01-08 17:22:42.579677+00', '2027-01-08 17:22:42.579677+00', '2027-01-09 05:22:42.579677+00', NULL, 'password', '2027-01-08 17:22:42.577879+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2f652-f94d-739d-81f5-d348caa5c6bc', 'cd4c5b76-45d8-4ca7-9d0f-713d1843a3cf', 1, '', '2027-01-08 17:22:42.637459+00', '2027-01-08 17:22:42.637459+00', '2027-01-22 17:22:42.637459+00', NULL, 'password', '2027-01-08 17:22:42.637388+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2f652-fa42-741a-a320-3c9e33538e4a', '01a2f652-fa41-7014-8f31-6b01723462cf', -1, '', '2027-01-08 17:22:42.882063+00', '2027-01-08 17:22:42.882063+00', '2126-12-15 17:22:42.882063+00', NULL, '', NULL, NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2f652-fae4-7011-a3fe-e457a1fb57cb', 'afe2d7c4-3bfb-4333-888b-c24ef16ca5cc', 0, '', '2027-01-08 17:22:43.044943+00', '2027-01-08 17:22:43.044943+00', '2027-01-09 05:22:43.044943+00', NULL, 'password', '2027-01-08 17:22:43.04319+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2f652-fb25-76b6-bb73-b92fd5127009', 'afe2d7c4-3bfb-4333-888b-c24ef16ca5cc', 1, '', '2027-01-08 17:22:43.109759+00', '2027-01-08 17:22:43.109759+00', '2027-01-22 17:22:43.109759+00', NULL, 'password', '2027-01-08 17:22:43.109688+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2f652-fb8b-7075-804c-855f7c3e7866', '01a2f652-fb8a-7768-90ca-dce1dd72190f', -1, '', '2027-01-08 17:22:43.211887+00', '2027-01-08 17:22:43.211887+00', '2126-12-15 17:22:43.211887+00', NULL, '', NULL, NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2f652-fbe1-7360-8bb0-bde360442a4d', 'afe2d7c4-3bfb-4333-888b-c24ef16ca5cc', 0, '', '2027-01-08 17:22:43.297938+00', '2027-01-08 17:22:43.297938+00', '2027-01-09 05:22:43.297938+00', NULL, 'password', '2027-01-08 17:22:43.297858+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2f652-fc55-7699-8f10-8c109d1d2d90', '7773d96a-5646-41f2-9c1b-679e198c1756', 1, '', '2027-01-08 17:22:43.413533+00', '2027-01-08 17:22:43.413533+00', '2027-01-22 17:22:43.413533+00', NULL, 'social', '2027-01-08 17:22:43.408237+00', '2027-01-08 17:22:43+00', NULL);
INSERT INTO identity.sessions VALUES ('01a2f652-fc9c-7718-9e54-fd48caa9a028', '0cd9425d-c74d-4aad-af2e-1fe18fca8f36', 1, '', '2027-01-08 17:22:43.484105+00', '2027-01-08 17:22:43.484105+00', '2027-01-22 17:22:43.484105+00', NULL, 'mail passkey', '2027-01-08 17:22:43.465968+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2f652-fcec-72ac-b28f-ef2db69f7647', '9dca13a7-4506-49dc-b006-0e051038a670', 0, '', '2027-01-08 17:22:43.564441+00', '2027-01-08 17:22:43.564441+00', '2027-01-09 05:22:43.564441+00', NULL, 'password', '2027-01-08 17:22:43.562485+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2f652-fd27-75fc-9388-9d68b00998b3', '9dca13a7-4506-49dc-b006-0e051038a670', 1, '', '2027-01-08 17:22:43.62303+00', '2027-01-08 17:22:43.62303+00', '2027-01-22 17:22:43.62303+00', NULL, 'password', '2027-01-08 17:22:43.622957+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2f652-fdaa-7366-9992-bb8e0251d7a3', '13cdcf55-14c5-4e98-97d3-d8783fbdee12', 0, '', '2027-01-08 17:22:43.754146+00', '2027-01-08 17:22:43.754146+00', '2027-01-09 05:22:43.754146+00', NULL, 'password', '2027-01-08 17:22:43.75229+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2f652-fde1-73f2-b825-9dbfdffe5ef3', '13cdcf55-14c5-4e98-97d3-d8783fbdee12', 1, '', '2027-01-08 17:22:43.80943+00', '2027-01-08 17:22:43.80943+00', '2027-01-22 17:22:43.80943+00', NULL, 'password', '2027-01-08 17:22:43.809358+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2f652-fe23-743e-b2df-4507f5b7d98f', '1e0f2d99-a09e-4f2f-b378-672fe14c2770', 0, '', '2027-01-08 17:22:43.875706+00', '2027-01-08 17:22:43.875706+00', '2027-01-09 05:22:43.875706+00', NULL, 'password', '2027-01-08 17:22:43.87392+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2f652-fe5b-746b-afab-4d42421e20d8', '1e0f2d99-a09e-4f2f-b378-672fe14c2770', 1, '', '2027-01-08 17:22:43.931713+00', '2027-01-08 17:22:43.931713+00', '2027-01-22 17:22:43.931713+00', NULL, 'password', '2027-01-08 17:22:43.931641+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2f652-fea2-7166-9648-a9c7db96d918', '284710bb-4027-4b34-ae0b-dd50add9acde', 0, '', '2027-01-08 17:22:44.002217+00', '2027-01-08 17:22:44.002217+00', '2027-01-09 05:22:44.002217+00', NULL, 'password', '2027-01-08 17:22:44.00046+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2f652-fed9-72d2-a5a1-458c70e57e35', '284710bb-4027-4b34-ae0b-dd50add9acde', 1, '', '2027-01-08 17:22:44.05735+00', '2027-01-08 17:22:44.05735+00', '2027-01-22 17:22:44.05735+00', NULL, 'password', '2027-01-08 17:22:44.057277+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2f652-ff1e-75b5-919b-0c30c0a978d8', 'e548cc25-c395-4b45-b32e-17c1175a9626', 0, '', '2027-01-08 17:22:44.126364+00', '2027-01-08 17:22:44.126364+00', '2027-01-09 05:22:44.126364+00', NULL, 'password', '2027-01-08 17:22:44.124553+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2f652-ff67-7701-a2fa-581d3ed958df', 'e548cc25-c395-4b45-b32e-17c1175a9626', 1, '', '2027-01-08 17:22:44.199259+00', '2027-01-08 17:22:44.199259+00', '2027-01-22 17:22:44.199259+00', NULL, 'password', '2027-01-08 17:22:44.19919+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2f652-ffb7-75f8-ae64-eee4be37cb87', '5ee89565-e7ad-428e-a225-3a376c7653a6', 0, '', '2027-01-08 17:22:44.279245+00', '2027-01-08 17:22:44.279245+00', '2027-01-09 05:22:44.279245+00', '2027-01-08 17:22:44.474008+00', 'password', '2027-01-08 17:22:44.277346+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2f652-ffff-73e1-b3f3-430500192fb5', '5ee89565-e7ad-428e-a225-3a376c7653a6', 1, '', '2027-01-08 17:22:44.351405+00', '2027-01-08 17:22:44.351405+00', '2027-01-22 17:22:44.351405+00', '2027-01-08 17:22:44.474008+00', 'password', '2027-01-08 17:22:44.351334+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2f653-0018-7077-a9ab-c519b2315bd7', '5ee89565-e7ad-428e-a225-3a376c7653a6', 0, '', '2027-01-08 17:22:44.376726+00', '2027-01-08 17:22:44.376726+00', '2027-01-09 05:22:44.376726+00', '2027-01-08 17:22:44.474008+00', 'password', '2027-01-08 17:22:44.376655+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2f653-0241-7465-b249-01c00d09d333', 'b8b96427-8a0d-4350-922c-31848788ecc2', 0, '', '2027-01-08 17:22:44.929153+00', '2027-01-08 17:22:44.929153+00', '2027-01-09 05:22:44.929153+00', NULL, 'password', '2027-01-08 17:22:44.927528+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2f653-0277-775e-bf8a-1a3ffc483270', 'b8b96427-8a0d-4350-922c-31848788ecc2', 1, '', '2027-01-08 17:22:44.983798+00', '2027-01-08 17:22:44.983798+00', '2027-01-22 17:22:44.983798+00', NULL, 'password', '2027-01-08 17:22:44.983727+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2f653-02b1-7259-a476-08faad1569b4', 'b8b96427-8a0d-4350-922c-31848788ecc2', 0, '', '2027-01-08 17:22:45.041344+00', '2027-01-08 17:22:45.041344+00', '2027-01-09 05:22:45.041344+00', NULL, 'password', '2027-01-08 17:22:45.041271+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2f653-0302-7641-a5f4-d22ba7e027f7', '01a0f356-f101-75db-b95d-818d69e92cbf', 0, '', '2027-01-08 17:22:45.122743+00', '2027-01-08 17:22:45.122743+00', '2027-01-09 05:22:45.122743+00', NULL, 'password', '2027-01-08 17:22:45.122665+00', NULL, NULL);
INSERT INTO identity.sessions VALUES ('01a2f653-04bd-71be-93e5-4c8e0c2017a5', '01a2f653-04bc-7546-82f6-f509cded963d', -1, '', '2027-01-08 17:22:45.565672+00', '2027-01-08 17:22:45.565672+00', '2126-12-15 17:22:45.565672+00', NULL, '', NULL, NULL, NULL);
INSERT INTO identity.sign_ins VALUES ('01a2f64b-ea20-14ad-1c5b-b1863dc30557', '06a72059-81ed-4394-b6fb-fb4936af7ad9', '2027-01-08 17:22:39.505435+00', 2, 1, 'password', NULL, '', '', NULL, '127.0.0.1');
INSERT INTO identity.sign_ins VALUES ('01a2f64b-ea20-1964-b626-3e7a6762c6a3', 'ed7fe37f-c639-4599-ae4d-9a300f5b9cd9', '2027-01-08 17:22:39.977475+00', 4, 1, 'password', NULL, '', '', NULL, '127.0.0.1');
INSERT INTO identity.sign_ins VALUES ('01a2f64b-ea20-d710-8fe5-d93d42f8e00f', 'ed7fe37f-c639-4599-ae4d-9a300f5b9cd9', '2027-01-08 17:22:39.950448+00', 1, 2, 'password', NULL, '', '', NULL, '127.0.0.1');
INSERT INTO identity.sign_ins VALUES ('01a2f64b-ea20-d9d8-9e67-959cefb20548', 'ed7fe37f-c639-4599-ae4d-9a300f5b9cd9', '2027-01-08 17:22:39.786683+00', 1, 1, 'password', '01a2f652-edc1-763a-90d0-1d4424402c7e', 'Payroll', '', NULL, '');
INSERT INTO identity.sign_ins VALUES ('01a2f64b-ea20-4220-1747-d47c26ff3b12', '2a201c79-0ab4-4041-a575-dd58cb4c9141', '2027-01-08 17:22:40.38405+00', 2, 1, 'password', NULL, '', '', NULL, '127.0.0.1');
INSERT INTO identity.sign_ins VALUES ('01a2f64b-ea20-ab7e-1575-6253a9abee0a', 'b243955d-2ce6-4f91-9b9d-44a213c2a92b', '2027-01-08 17:22:40.598283+00', 1, 1, 'directory', NULL, '', '', NULL, '127.0.0.1');
INSERT INTO identity.sign_ins VALUES ('01a2f64b-ea20-37e7-0269-94c86b526222', 'cd4c5b76-45d8-4ca7-9d0f-713d1843a3cf', '2027-01-08 17:22:42.638548+00', 2, 1, 'password', NULL, '', '', NULL, '127.0.0.1');
INSERT INTO identity.sign_ins VALUES ('01a2f64b-ea20-0216-e20b-f29e31bfd9b5', '0cd9425d-c74d-4aad-af2e-1fe18fca8f36', '2027-01-08 17:22:43.485181+00', 1, 1, 'mail passkey', NULL, '', '', NULL, '127.0.0.1');
INSERT INTO identity.sign_ins VALUES ('01a2f64b-ea20-0ac9-27c6-3ccb9e5fca25', 'afe2d7c4-3bfb-4333-888b-c24ef16ca5cc', '2027-01-08 17:22:43.299359+00', 3, 1, 'password', NULL, '', '', NULL, '127.0.0.1');
INSERT INTO identity.sign_ins VALUES ('01a2f64b-ea20-18ff-5233-29e4aab71342', '284710bb-4027-4b34-ae0b-dd50add9acde', '2027-01-08 17:22:44.058413+00', 2, 1, 'password', NULL, '', '', NULL, '127.0.0.1');
INSERT INTO identity.sign_ins VALUES ('01a2f64b-ea20-2480-c605-21db9873f29c', '13cdcf55-14c5-4e98-97d3-d8783fbdee12', '2027-01-08 17:22:43.810523+00', 2, 1, 'password', NULL, '', '', NULL, '127.0.0.1');
INSERT INTO identity.sign_ins VALUES ('01a2f64b-ea20-27ae-0203-d9f14d5d63c2', 'afe2d7c4-3bfb-4333-888b-c24ef16ca5cc', '2027-01-08 17:22:43.325815+00', 1, 1, 'password', '01a2f652-fbaf-736e-b683-dee11de654c3', 'Desk', '', NULL, '');
INSERT INTO identity.sign_ins VALUES ('01a2f64b-ea20-9bc4-1eae-ae507b62112f', '7773d96a-5646-41f2-9c1b-679e198c1756', '2027-01-08 17:22:43.415206+00', 1, 1, 'social', NULL, '', '', NULL, '127.0.0.1');
INSERT INTO identity.sign_ins VALUES ('01a2f64b-ea20-b7a2-b3dd-4ec4c6d11dc8', 'e548cc25-c395-4b45-b32e-17c1175a9626', '2027-01-08 17:22:44.200222+00', 2, 1, 'password', NULL, '', '', NULL, '127.0.0.1');
INSERT INTO identity.sign_ins VALUES ('01a2f64b-ea20-bbc7-443e-a9aba46ed96f', '1e0f2d99-a09e-4f2f-b378-672fe14c2770', '2027-01-08 17:22:43.932779+00', 2, 1, 'password', NULL, '', '', NULL, '127.0.0.1');
INSERT INTO identity.sign_ins VALUES ('01a2f64b-ea20-dcd0-f978-5043ac216652', '9dca13a7-4506-49dc-b006-0e051038a670', '2027-01-08 17:22:43.624151+00', 2, 1, 'password', NULL, '', '', NULL, '127.0.0.1');
INSERT INTO identity.sign_ins VALUES ('01a2f64b-ea20-3b32-e96d-0f3271999d42', 'b8b96427-8a0d-4350-922c-31848788ecc2', '2027-01-08 17:22:45.04319+00', 3, 1, 'password', NULL, '', '', NULL, '127.0.0.1');
INSERT INTO identity.sign_ins VALUES ('01a2f64b-ea20-4b83-4db2-e75b54c23ff7', '01a0f356-f101-75db-b95d-818d69e92cbf', '2027-01-08 17:22:45.1244+00', 2, 1, 'password', NULL, '', '', NULL, '127.0.0.1');
INSERT INTO identity.sign_ins VALUES ('01a2f64b-ea20-b161-c81c-87477a430ef1', 'b8b96427-8a0d-4350-922c-31848788ecc2', '2027-01-08 17:22:45.064137+00', 1, 1, 'password', '01a2f652-fd53-7690-be4a-28598c6fc179', 'Library', '', NULL, '');
INSERT INTO identity.sign_ins VALUES ('01a2f64b-ea20-d71b-9992-2c59469fc2a6', '5ee89565-e7ad-428e-a225-3a376c7653a6', '2027-01-08 17:22:44.378191+00', 3, 1, 'password', NULL, '', '', NULL, '127.0.0.1');
INSERT INTO identity.social_providers VALUES ('01a2f652-fc10-7308-93fc-f7d9f54e036f', 1, 0, 'Private', 'http://127.0.0.1:45587', 'usher-client', '\xaf5245aaa64fd8e2b3729b3132972ea3a4e6421ad43d58619ced2b807f2c775f87f60df704ad5ff8c4b13d', '', false, '', false, true, '', NULL, '2027-01-08 17:22:43.344896+00', '', false);
INSERT INTO identity.user_words VALUES ('\x706c6174666f726d', '01a0f356-f101-75db-b95d-818d69e92cbf', false);
INSERT INTO identity.user_words VALUES ('\x6f776e6572', '01a0f356-f101-75db-b95d-818d69e92cbf', false);
INSERT INTO identity.user_words VALUES ('\x616461', '1c9daccf-5f62-4a96-98ed-f3a753d17a60', false);
INSERT INTO identity.user_words VALUES ('\x6c6f76656c616365', '1c9daccf-5f62-4a96-98ed-f3a753d17a60', false);
INSERT INTO identity.user_words VALUES ('\x616461', '06a72059-81ed-4394-b6fb-fb4936af7ad9', false);
INSERT INTO identity.user_words VALUES ('\x6c6f76656c616365', '06a72059-81ed-4394-b6fb-fb4936af7ad9', false);
INSERT INTO identity.user_words VALUES ('\x616461', 'ed7fe37f-c639-4599-ae4d-9a300f5b9cd9', false);
INSERT INTO identity.user_words VALUES ('\x6c6f76656c616365', 'ed7fe37f-c639-4599-ae4d-9a300f5b9cd9', false);
INSERT INTO identity.user_words VALUES ('\x616461', '2a201c79-0ab4-4041-a575-dd58cb4c9141', false);
INSERT INTO identity.user_words VALUES ('\x6c6f76656c616365', '2a201c79-0ab4-4041-a575-dd58cb4c9141', false);
INSERT INTO identity.user_words VALUES ('\x6b656e', 'b243955d-2ce6-4f91-9b9d-44a213c2a92b', false);
INSERT INTO identity.user_words VALUES ('\x74686f6d70736f6e', 'b243955d-2ce6-4f91-9b9d-44a213c2a92b', false);
INSERT INTO identity.user_words VALUES ('\x6d6961', 'ecc7af8f-95c7-48b9-8cd2-69c87e96aefa', false);
INSERT INTO identity.user_words VALUES ('\x6e6f6168', '2c17181d-9de0-45f1-9484-7b1b23797ee4', false);
INSERT INTO identity.user_words VALUES ('\x6f6c6761', 'd0c5177d-4780-4997-96a1-83182c2de5fc', false);
INSERT INTO identity.user_words VALUES ('\x74617573736b79', 'd0c5177d-4780-4997-96a1-83182c2de5fc', false);
INSERT INTO identity.user_words VALUES ('\x7061756c', '1b8ac14b-6d7d-454d-b819-0a7f9cd0a493', false);
INSERT INTO identity.user_words VALUES ('\x626172616e', '1b8ac14b-6d7d-454d-b819-0a7f9cd0a493', false);
INSERT INTO identity.user_words VALUES ('\x616461', 'cd4c5b76-45d8-4ca7-9d0f-713d1843a3cf', false);
INSERT INTO identity.user_words VALUES ('\x6c6f76656c616365', 'cd4c5b76-45d8-4ca7-9d0f-713d1843a3cf', false);
INSERT INTO identity.user_words VALUES ('\x78656e61', 'e95a678d-64be-41c8-9d31-9635e9664510', false);
INSERT INTO identity.user_words VALUES ('\x616461', 'afe2d7c4-3bfb-4333-888b-c24ef16ca5cc', false);
INSERT INTO identity.user_words VALUES ('\x6c6f76656c616365', 'afe2d7c4-3bfb-4333-888b-c24ef16ca5cc', false);
INSERT INTO identity.user_words VALUES ('\x7a6f65', '7773d96a-5646-41f2-9c1b-679e198c1756', false);
INSERT INTO identity.user_words VALUES ('\x6f6c756e64', '7773d96a-5646-41f2-9c1b-679e198c1756', false);
INSERT INTO identity.user_words VALUES ('\x6f656c756e64', '7773d96a-5646-41f2-9c1b-679e198c1756', false);
INSERT INTO identity.user_words VALUES ('\x7175696e6e', '0cd9425d-c74d-4aad-af2e-1fe18fca8f36', false);
INSERT INTO identity.user_words VALUES ('\x6e6f72746f6e', '0cd9425d-c74d-4aad-af2e-1fe18fca8f36', false);
INSERT INTO identity.user_words VALUES ('\x616461', '9dca13a7-4506-49dc-b006-0e051038a670', false);
INSERT INTO identity.user_words VALUES ('\x6c6f76656c616365', '9dca13a7-4506-49dc-b006-0e051038a670', false);
INSERT INTO identity.user_words VALUES ('\x616461', '13cdcf55-14c5-4e98-97d3-d8783fbdee12', false);
INSERT INTO identity.user_words VALUES ('\x6c6f76656c616365', '13cdcf55-14c5-4e98-97d3-d8783fbdee12', false);
INSERT INTO identity.user_words VALUES ('\x616461', '1e0f2d99-a09e-4f2f-b378-672fe14c2770', false);
INSERT INTO identity.user_words VALUES ('\x6c6f76656c616365', '1e0f2d99-a09e-4f2f-b378-672fe14c2770', false);
INSERT INTO identity.user_words VALUES ('\x616461', '284710bb-4027-4b34-ae0b-dd50add9acde', false);
INSERT INTO identity.user_words VALUES ('\x6c6f76656c616365', '284710bb-4027-4b34-ae0b-dd50add9acde', false);
INSERT INTO identity.user_words VALUES ('\x616461', 'e548cc25-c395-4b45-b32e-17c1175a9626', false);
INSERT INTO identity.user_words VALUES ('\x6c6f76656c616365', 'e548cc25-c395-4b45-b32e-17c1175a9626', false);
INSERT INTO identity.user_words VALUES ('\x616461', '5ee89565-e7ad-428e-a225-3a376c7653a6', false);
INSERT INTO identity.user_words VALUES ('\x6c6f76656c616365', '5ee89565-e7ad-428e-a225-3a376c7653a6', false);
INSERT INTO identity.user_words VALUES ('\x696461', 'd5fcb9b7-111d-4895-9c9e-734a3e584390', false);
INSERT INTO identity.user_words VALUES ('\x6b6974', '897c0670-4ac8-427d-9411-c2ec6d143e95', false);
INSERT INTO identity.user_words VALUES ('\x6c6565', '8542f11d-75c3-41ff-8f66-3c987fed5e19', false);
INSERT INTO identity.user_words VALUES ('\x726179', '5f2e626b-8ad3-4e69-b298-051786c61f97', false);
INSERT INTO identity.user_words VALUES ('\x616461', 'b8b96427-8a0d-4350-922c-31848788ecc2', false);
INSERT INTO identity.user_words VALUES ('\x6c6f76656c616365', 'b8b96427-8a0d-4350-922c-31848788ecc2', false);
INSERT INTO identity.users VALUES ('1c9daccf-5f62-4a96-98ed-f3a753d17a60', 'vera@example.com', '', 'Ada Lovelace', 'active', '$argon2id$v=19$m=19456,t=2,p=1$1mWt/8tqeIRdmSIOTYMZ3Q$8SL8q3+Z/XwNIIURiJXliyT/OUbRkXPwhpvaT2bEhEE', '2026-09-30 17:22:36.901269+00', false, 'en', '', false, '2026-09-30 17:22:36.822355+00', '2026-09-30 17:22:36.901269+00', '2026-09-30 17:22:36.822355+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true, NULL, NULL, 0, '', false, NULL, 0, NULL, NULL, NULL, NULL, '', '', 1, NULL, 1, 0, NULL, NULL, false);
INSERT INTO identity.users VALUES ('da63ceca-9eec-420d-922f-9ca14c9feb7a', 'wim@example.com', '', '', 'invited', NULL, NULL, false, '', '', false, '2027-01-07 17:22:38.432725+00', '2027-01-07 17:22:38.432725+00', '2027-01-07 17:22:38.432725+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true, NULL, NULL, 0, '', false, NULL, 0, NULL, NULL, NULL, NULL, '', '', 0, NULL, 0, 0, NULL, NULL, false);
INSERT INTO identity.users VALUES ('9234d22e-83fd-4f9d-9440-aae1bab5fef7', 'heidi@example.com', '', '', 'invited', NULL, NULL, false, '', '', false, '2027-01-08 17:22:39.885441+00', '2027-01-08 17:22:39.885441+00', '2027-01-08 17:22:39.885441+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true, NULL, NULL, 0, '', false, NULL, 0, NULL, NULL, NULL, NULL, '', '', 0, NULL, 0, 0, NULL, NULL, false);
INSERT INTO identity.users VALUES ('07c47082-da3e-4b32-a0c2-95016c63d7db', 'eve@example.com', '', '', 'invited', NULL, NULL, false, '', '', false, '2027-01-08 17:22:45.653121+00', '2027-01-08 17:22:45.653121+00', '2027-01-08 17:22:45.653121+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true, NULL, NULL, 0, '', false, NULL, 0, NULL, NULL, NULL, NULL, '', '', 0, NULL, 0, 0, NULL, NULL, false);
INSERT INTO identity.users VALUES ('06a72059-81ed-4394-b6fb-fb4936af7ad9', 'dean@example.com', '', 'Ada Lovelace', 'active', '$argon2id$v=19$m=19456,t=2,p=1$fCHx1a7U2t320l6ESsUGwA$rGw1GaiNcwsKAQVOltYCaFMZw2HD2kObth/geatuyvY', '2027-01-08 17:22:39.411166+00', false, 'en', '', false, '2027-01-08 17:22:39.319219+00', '2027-01-08 17:22:39.411166+00', '2027-01-08 17:22:39.319219+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true, NULL, '2027-01-08 17:22:39.505435+00', 0, '', false, NULL, 0, NULL, NULL, NULL, NULL, '', '', 1, NULL, 1, 0, NULL, NULL, false);
INSERT INTO identity.users VALUES ('ed7fe37f-c639-4599-ae4d-9a300f5b9cd9', 'ada@example.com', '', 'Ada Lovelace', 'active', '$argon2id$v=19$m=19456,t=2,p=1$P2SOOPKblREFkIb24BX1VA$xDyTXU6s5wLE0zlbvr1RdEbdMoR5t7iraMzLro6B/ts', '2027-01-08 17:22:39.580395+00', false, 'en', '', false, '2027-01-08 17:22:39.515199+00', '2027-01-08 17:22:39.580395+00', '2027-01-08 17:22:39.515199+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true, NULL, '2027-01-08 17:22:39.977475+00', 0, '', false, NULL, 0, NULL, NULL, NULL, NULL, '', '', 1, NULL, 1, 0, NULL, NULL, false);
INSERT INTO identity.users VALUES ('a7d6c7e4-dd9e-4df3-88af-9b69b85f8ddc', 'lena@example.com', '', '', 'invited', NULL, NULL, false, '', '', false, '2027-01-08 17:22:40.622894+00', '2027-01-08 17:22:40.622894+00', '2027-01-08 17:22:40.622894+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true, NULL, NULL, 0, '', false, NULL, 0, NULL, NULL, NULL, NULL, '', '', 0, NULL, 0, 0, NULL, NULL, false);
INSERT INTO identity.users VALUES ('c2421579-6ff4-4b76-96df-6cdcfd6ddfc5', 'rita@example.com', '', '', 'invited', NULL, NULL, false, '', '', false, '2027-01-08 17:22:40.932987+00', '2027-01-08 17:22:40.932987+00', '2027-01-08 17:22:40.932987+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true, NULL, NULL, 0, '', false, NULL, 0, NULL, NULL, NULL, NULL, '', '', 0, NULL, 0, 0, NULL, NULL, false);
INSERT INTO identity.users VALUES ('ecc7af8f-95c7-48b9-8cd2-69c87e96aefa', 'mia@example.com', '', 'mia', 'active', 'imported:pbkdf2_sha256$1000$saltsaltsaltsaltsalt22$1lzbdliaGmBShRZ9+6mrpIIV5DBN+osJdaeJUUESH3E=', '2027-01-08 17:22:41.043442+00', false, '', '', false, '2027-01-08 17:22:41.043442+00', '2027-01-08 17:22:41.043442+00', '2027-01-08 17:22:41.043442+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true, '2027-01-08 17:22:41.043442+00', NULL, 0, '', false, NULL, 0, NULL, NULL, NULL, NULL, '', '', 1, NULL, 0, 0, NULL, NULL, false);
INSERT INTO identity.users VALUES ('2c17181d-9de0-45f1-9484-7b1b23797ee4', 'noah@example.com', '', 'noah', 'active', 'imported:pbkdf2_sha256$1000$saltsaltsaltsaltsalt22$1lzbdliaGmBShRZ9+6mrpIIV5DBN+osJdaeJUUESH3E=', '2027-01-08 17:22:41.043442+00', false, '', '', false, '2027-01-08 17:22:41.043442+00', '2027-01-08 17:22:41.043442+00', '2027-01-08 17:22:41.043442+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true, '2027-01-08 17:22:41.043442+00', NULL, 0, '', true, NULL, 0, NULL, NULL, NULL, NULL, '', '', 1, NULL, 0, 0, NULL, NULL, false);
INSERT INTO identity.users VALUES ('2a201c79-0ab4-4041-a575-dd58cb4c9141', 'judy@example.com', '', 'Ada Lovelace', 'active', '$argon2id$v=19$m=19456,t=2,p=1$ZreuzSOsmFFH2BtxhVmt6w$Lyd4l2cbFvmplnqAnVGFqoLNbXZqZ326tPw5hI1QQNc', '2027-01-08 17:22:40.31811+00', false, 'en', '', false, '2027-01-08 17:22:40.005177+00', '2027-01-08 17:22:40.440479+00', '2027-01-08 17:22:40.005177+00', NULL, '', NULL, '', NULL, NULL, '', '2027-01-08 17:22:40.432048+00', 0, NULL, NULL, NULL, NULL, NULL, '', true, NULL, '2027-01-08 17:22:40.38405+00', 0, '', false, NULL, 0, NULL, NULL, NULL, NULL, '', '', 1, NULL, 1, 0, NULL, NULL, false);
INSERT INTO identity.users VALUES ('b243955d-2ce6-4f91-9b9d-44a213c2a92b', 'ken@staff.example', '', 'Ken Thompson', 'active', '$argon2id$v=19$m=19456,t=2,p=1$ZYpOM/CF/Fz0+zx0RuEEgw$VEcjb5QefIXOL62RLm9PJsYKlGbqRu7zLUl69wceORI', '2027-01-08 17:22:40.590789+00', false, '', '', false, '2027-01-08 17:22:40.538168+00', '2027-01-08 17:22:40.590789+00', '2027-01-08 17:22:40.538168+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, '01a2f652-f107-74b2-a362-09b3cb6c2fe1', 'ken', false, NULL, '2027-01-08 17:22:40.598283+00', 0, 'Ken Thompson', false, NULL, 0, NULL, NULL, NULL, NULL, '', '', 1, NULL, 1, 0, NULL, NULL, false);
INSERT INTO identity.users VALUES ('d0c5177d-4780-4997-96a1-83182c2de5fc', 'olga@staff.example', '', 'Olga Taussky', 'active', '$argon2id$v=19$m=19456,t=2,p=1$N/vzEHrvg9wg7fQlnAZdvQ$eaYpUVwKn+37nHRmCMfzyijOiiLJcsLN2nVU4WY6vMQ', NULL, false, '', '', false, '2027-01-08 17:22:41.329518+00', '2027-01-08 17:22:41.333002+00', '2027-01-08 17:22:41.329518+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', false, NULL, NULL, 0, 'Olga Taussky', false, '01a2f652-f107-74b2-a362-09b3cb6c2fe1', 0, NULL, NULL, NULL, NULL, '', '', 1, NULL, 0, 0, NULL, NULL, false);
INSERT INTO identity.users VALUES ('1b8ac14b-6d7d-454d-b819-0a7f9cd0a493', 'paul@staff.example', '', 'Paul Baran', 'suspended', '$argon2id$v=19$m=19456,t=2,p=1$k01uxjNEh9wF4i+sWvhWSw$LQfrpuxFGTn1SQy28xTnzX4+CsY+Xu3TmmPL3p01zzU', NULL, false, '', '', false, '2027-01-08 17:22:41.346257+00', '2027-01-08 17:22:41.362344+00', '2027-01-08 17:22:41.346257+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', false, NULL, NULL, 0, 'Paul Baran', false, '01a2f652-f107-74b2-a362-09b3cb6c2fe1', 2, NULL, '2027-01-08 17:22:41.362344+00', '2027-01-08 17:22:41.362344+00', NULL, '', '', 1, NULL, 0, 0, NULL, NULL, false);
INSERT INTO identity.users VALUES ('e95a678d-64be-41c8-9d31-9635e9664510', 'xena@staff.example', '', 'xena', 'suspended', '$argon2id$v=19$m=19456,t=2,p=1$nVs6oTOXVlEinAe7QWEN6g$OrUhzwN0Kosl9O5IoQ2/CQoD3fUSDKC0y9QdnonXYV8', NULL, false, '', '', false, '2027-01-08 17:22:42.812387+00', '2027-01-08 17:22:42.835349+00', '2027-01-08 17:22:42.812387+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', false, NULL, NULL, 0, 'xena', false, '01a2f652-f107-74b2-a362-09b3cb6c2fe1', 2, '\x45880775a68e90b88274c55ed96032dd5fc83384ec001b743dfe2063c5311126', '2027-01-08 17:22:42.835349+00', '2027-01-08 17:22:42.835349+00', NULL, '', '', 1, NULL, 0, 0, NULL, NULL, false);
INSERT INTO identity.users VALUES ('cd4c5b76-45d8-4ca7-9d0f-713d1843a3cf', 'uma@example.com', '', 'Ada Lovelace', 'active', '$argon2id$v=19$m=19456,t=2,p=1$cfhecJIRY7xbjTwQXSCh+Q$Uej6yOLUVubRwSBQ9DqpvAxgSzxPvJJSwFAFHkzNfe8', '2027-01-08 17:22:42.577961+00', false, 'en', '', false, '2027-01-08 17:22:42.515525+00', '2027-01-08 17:22:42.577961+00', '2027-01-08 17:22:42.515525+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true, NULL, '2027-01-08 17:22:42.638548+00', 0, '', false, NULL, 0, NULL, NULL, NULL, NULL, '', '', 1, NULL, 1, 0, NULL, NULL, false);
INSERT INTO identity.users VALUES ('afe2d7c4-3bfb-4333-888b-c24ef16ca5cc', 'yara@example.com', '', 'Ada Lovelace', 'active', '$argon2id$v=19$m=19456,t=2,p=1$0jRDLi+YoLb2qAahkfBsbg$0xKVJt+t6C7+Od/SGbPn8Xa5UVCfMBVEQDGMVIlkGi8', '2027-01-08 17:22:43.043267+00', false, 'en', '', false, '2027-01-08 17:22:42.984623+00', '2027-01-08 17:22:43.043267+00', '2027-01-08 17:22:42.984623+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true, NULL, '2027-01-08 17:22:43.325815+00', 0, '', false, NULL, 0, NULL, NULL, NULL, NULL, '', '', 1, NULL, 1, 0, NULL, NULL, false);
INSERT INTO identity.users VALUES ('7773d96a-5646-41f2-9c1b-679e198c1756', 'zoe@example.com', '', 'Zoë Ölund', 'active', '$argon2id$v=19$m=19456,t=2,p=1$RjkwsdAqrrkpRenQjA0OLQ$Vv9r7nrveIHig7MKYxeyuXLWBWybShhlvluI0RZz1X4', '2027-01-08 17:22:43.40831+00', false, '', '', false, '2027-01-08 17:22:43.357487+00', '2027-01-08 17:22:43.40831+00', '2027-01-08 17:22:43.357487+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', false, NULL, '2027-01-08 17:22:43.415206+00', 0, '', false, NULL, 0, NULL, NULL, NULL, NULL, '', '', 1, '2027-01-08 17:22:43.40831+00', 1, 0, NULL, NULL, false);
INSERT INTO identity.users VALUES ('9dca13a7-4506-49dc-b006-0e051038a670', 'sam@example.com', '', 'Ada Lovelace', 'active', '$argon2id$v=19$m=19456,t=2,p=1$YwG7xgqd2TggovPKKJYVNw$/gWl7liPlzeqJkShI+5nFmq9qHITg41nqZ/Fyfq9kyM', '2027-01-08 17:22:43.562563+00', false, 'en', '', false, '2027-01-08 17:22:43.506818+00', '2027-01-08 17:22:43.562563+00', '2027-01-08 17:22:43.506818+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true, NULL, '2027-01-08 17:22:43.624151+00', 0, '', false, NULL, 0, NULL, NULL, NULL, NULL, '', '', 1, NULL, 1, 0, NULL, NULL, false);
INSERT INTO identity.users VALUES ('897c0670-4ac8-427d-9411-c2ec6d143e95', 'kit@campus.example', '', 'kit', 'active', '$argon2id$v=19$m=19456,t=2,p=1$9HbXEr5iY0S9AgEZ4avqJA$kpb3CBz+nsO29DuShfQfCnJivPW8/khJCUcq7bGeh+w', NULL, false, '', '', false, '2027-01-08 17:22:44.678847+00', '2027-01-08 17:22:44.681345+00', '2027-01-08 17:22:44.678847+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', false, NULL, NULL, 0, 'kit', false, '01a2f653-00f5-70b9-9283-e2d94a28438a', 0, NULL, NULL, NULL, NULL, '', '', 1, NULL, 0, 0, NULL, NULL, false);
INSERT INTO identity.users VALUES ('5f2e626b-8ad3-4e69-b298-051786c61f97', 'ray@campus.example', '', 'ray', 'active', '$argon2id$v=19$m=19456,t=2,p=1$B/BNHuhn7MV+NhPhg0SeEA$wQhWZuV97dfP6FvKust2ccq4DgJp3znn7u8Eows695s', NULL, false, '', '', false, '2027-01-08 17:22:44.779475+00', '2027-01-08 17:22:44.819645+00', '2027-01-08 17:22:44.779475+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', false, NULL, NULL, 0, 'ray', false, '01a2f653-00f5-70b9-9283-e2d94a28438a', 0, '\x01442440243249611c247ac883933318cdd400693781083d018d0f12cd98d577', '2027-01-08 17:22:44.796346+00', '2027-01-08 17:22:44.796346+00', NULL, '', '', 1, NULL, 0, 0, NULL, NULL, false);
INSERT INTO identity.users VALUES ('39a1548a-9215-4772-8060-312247bff8b7', 'jonas@example.com', '', '', 'invited', NULL, NULL, false, '', '', false, '2027-01-08 17:22:45.159694+00', '2027-01-08 17:22:45.159694+00', '2027-01-08 17:22:45.159694+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true, NULL, NULL, 0, '', false, NULL, 0, NULL, NULL, NULL, NULL, '', '', 0, NULL, 0, 0, NULL, NULL, false);
INSERT INTO identity.users VALUES ('994056bf-002b-4b18-8ce8-359e88d9d875', 'ines@students.example', '', '', 'invited', NULL, NULL, false, '', '', false, '2027-01-08 17:22:45.262262+00', '2027-01-08 17:22:45.262262+00', '2027-01-08 17:22:45.262262+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true, NULL, NULL, 0, '', false, NULL, 0, NULL, NULL, NULL, NULL, '', '', 0, NULL, 0, 0, NULL, NULL, false);
INSERT INTO identity.users VALUES ('01a0f356-f101-75db-b95d-818d69e92cbf', 'owner@example.com', '', 'Platform owner', 'active', '$argon2id$v=19$m=19456,t=2,p=1$PwkH+eyWj6zkRSdji84dhg$ULqhlj6c+u2GHtFolge57t53EJv06HMWoHViHw7OfcQ', '2026-09-30 17:22:36.417952+00', false, '', '', true, '2026-09-30 17:22:36.417952+00', '2026-09-30 17:22:36.417952+00', '2026-09-30 17:22:36.417952+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true, NULL, '2027-01-08 17:22:45.1244+00', 0, '', false, NULL, 0, NULL, NULL, NULL, NULL, '', '', 0, NULL, 0, 0, NULL, NULL, false);
INSERT INTO identity.users VALUES ('5ee89565-e7ad-428e-a225-3a376c7653a6', 'eli@campus.example', '', 'Ada Lovelace', 'active', '$argon2id$v=19$m=19456,t=2,p=1$ZefnffcFPSiqyp0GEgjmEg$KEIq83gkOVf7y/l9ApSAqbNds5+WS0mGL9RHPiS/wYQ', '2027-01-08 17:22:44.277406+00', true, 'en', '', false, '2027-01-08 17:22:44.20989+00', '2027-01-08 17:22:44.471306+00', '2027-01-08 17:22:44.20989+00', NULL, 'eli@example.com', '2027-01-09 17:22:44.471306+00', '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true, NULL, '2027-01-08 17:22:44.378191+00', 0, '', false, NULL, 0, NULL, NULL, NULL, NULL, '', '', 1, NULL, 1, 0, NULL, NULL, false);
INSERT INTO identity.users VALUES ('b8b96427-8a0d-4350-922c-31848788ecc2', 'hana@example.com', '', 'Ada Lovelace', 'active', '$argon2id$v=19$m=19456,t=2,p=1$5X+pH63fE8WFHycQschlaw$lbuyTK3xDrWqoqacr2PxcPm8eg6mZUkNzzytp0cK8Is', '2027-01-08 17:22:44.927605+00', false, 'en', '', false, '2027-01-08 17:22:44.869287+00', '2027-01-08 17:22:44.927605+00', '2027-01-08 17:22:44.869287+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true, NULL, '2027-01-08 17:22:45.064137+00', 0, '', false, NULL, 0, NULL, NULL, NULL, NULL, '', '', 1, NULL, 1, 0, NULL, NULL, false);
INSERT INTO identity.users VALUES ('f254eddd-29c3-4f38-a659-44ebcef1636e', 'frank@example.com', '', '', 'invited', NULL, NULL, false, '', '', false, '2027-01-08 17:22:45.679587+00', '2027-01-08 17:22:45.679587+00', '2027-01-08 17:22:45.679587+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true, NULL, NULL, 0, '', false, NULL, 0, NULL, NULL, NULL, NULL, '', '', 0, NULL, 0, 0, NULL, NULL, false);
INSERT INTO identity.users VALUES ('0cd9425d-c74d-4aad-af2e-1fe18fca8f36', 'quinn@example.com', '', 'Quinn Norton', 'active', '$argon2id$v=19$m=19456,t=2,p=1$/Mn51t/Ulx3Yei7boMchYw$SyUAvZs4ZXSgKEmaG1mrr/C9BQEmXfd2oihBkgyD5xs', '2027-01-08 17:22:43.481443+00', false, '', '', false, '2027-01-08 17:22:43.425096+00', '2027-01-08 17:22:43.481443+00', '2027-01-08 17:22:43.425096+00', NULL, '', NULL, '', NULL, NULL, '', '2027-01-08 17:22:43.466206+00', 0, NULL, NULL, NULL, NULL, NULL, '', false, NULL, '2027-01-08 17:22:43.485181+00', 0, '', false, NULL, 0, NULL, NULL, NULL, NULL, '', '', 1, '2027-01-08 17:22:43.481443+00', 1, 0, NULL, NULL, false);
INSERT INTO identity.users VALUES ('1e0f2d99-a09e-4f2f-b378-672fe14c2770', 'bea@campus.example', '', 'Ada Lovelace', 'active', '$argon2id$v=19$m=19456,t=2,p=1$JKNYi3lKBFtCsjav/1J1/w$arpoVCFRHdLPCQ43/NQR5IzOpgyI18r4D25WeIIP8/M', '2027-01-08 17:22:43.873992+00', false, 'en', '', false, '2027-01-08 17:22:43.817929+00', '2027-01-08 17:22:43.873992+00', '2027-01-08 17:22:43.817929+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true, NULL, '2027-01-08 17:22:43.932779+00', 0, '', false, NULL, 0, NULL, NULL, NULL, NULL, '', '', 1, NULL, 1, 0, NULL, NULL, false);
INSERT INTO identity.users VALUES ('284710bb-4027-4b34-ae0b-dd50add9acde', 'cat@campus.example', '', 'Ada Lovelace', 'active', '$argon2id$v=19$m=19456,t=2,p=1$LqxQZ+cfeNFVqlJMFiwVoA$+C3aoXEe+KRzodBq19lDGtSkNNlTvAhOqZo8862x3To', '2027-01-08 17:22:44.00054+00', false, 'en', '', false, '2027-01-08 17:22:43.941173+00', '2027-01-08 17:22:44.00054+00', '2027-01-08 17:22:43.941173+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true, NULL, '2027-01-08 17:22:44.058413+00', 0, '', false, NULL, 0, NULL, NULL, NULL, NULL, '', '', 1, NULL, 1, 0, NULL, NULL, false);
INSERT INTO identity.users VALUES ('d5fcb9b7-111d-4895-9c9e-734a3e584390', 'ida@campus.example', '', 'ida', 'active', '$argon2id$v=19$m=19456,t=2,p=1$JVuEG6II/2jOBGITQzv2GQ$LA7ciCwc6azKfQdkS+3IOT8qLUlmEWGSCf4Mq02ckWw', NULL, false, '', '', false, '2027-01-08 17:22:44.5486+00', '2027-01-08 17:22:44.5486+00', '2027-01-08 17:22:44.5486+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', false, NULL, NULL, 0, '', true, NULL, 0, NULL, NULL, NULL, NULL, '', '', 1, NULL, 0, 0, NULL, NULL, false);
INSERT INTO identity.users VALUES ('13cdcf55-14c5-4e98-97d3-d8783fbdee12', 'ann@campus.example', '', 'Ada Lovelace', 'active', '$argon2id$v=19$m=19456,t=2,p=1$a7soLexA5Lf5Cf6lkA0psw$gGSgboi9TwOj47xpAchNr4RoMosjCb5KRTdtOJ9sBPM', '2027-01-08 17:22:43.752371+00', false, 'en', '', false, '2027-01-08 17:22:43.696735+00', '2027-01-08 17:22:44.618359+00', '2027-01-08 17:22:43.696735+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true, NULL, '2027-01-08 17:22:43.810523+00', 0, '', false, '01a2f653-00f5-70b9-9283-e2d94a28438a', 0, NULL, NULL, NULL, NULL, '', '', 1, NULL, 1, 0, NULL, NULL, false);
INSERT INTO identity.users VALUES ('e548cc25-c395-4b45-b32e-17c1175a9626', 'dot@campus.example', '', 'Ada Lovelace', 'active', '$argon2id$v=19$m=19456,t=2,p=1$3K/hl7dEuz5THvOw5qjHuA$QEcOVOxW48wH48P7rC3fmCelROQcXO8FCRCSloJPTTU', '2027-01-08 17:22:44.124631+00', false, 'en', '', false, '2027-01-08 17:22:44.066444+00', '2027-01-08 17:22:44.702186+00', '2027-01-08 17:22:44.066444+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', true, NULL, '2027-01-08 17:22:44.200222+00', 0, '', false, '01a2f653-00f5-70b9-9283-e2d94a28438a', 0, NULL, NULL, NULL, NULL, '', '', 1, NULL, 1, 0, NULL, NULL, false);
INSERT INTO identity.users VALUES ('8542f11d-75c3-41ff-8f66-3c987fed5e19', 'lee@campus.example', '', 'lee', 'suspended', '$argon2id$v=19$m=19456,t=2,p=1$3HRdfkNQWy431F8LvqzjFw$DUzTiCDg+GNHzEROhY7DX//kszWBKTse/xpAn01KHUQ', NULL, false, '', '', false, '2027-01-08 17:22:44.722972+00', '2027-01-08 17:22:44.744779+00', '2027-01-08 17:22:44.722972+00', NULL, '', NULL, '', NULL, NULL, '', NULL, 0, NULL, NULL, NULL, NULL, NULL, '', false, NULL, NULL, 0, 'lee', false, '01a2f653-00f5-70b9-9283-e2d94a28438a', 2, '\x0d493ae0baa2a20a84c0a4def498f4cb5c8c51d5b52e3140ebfe392b4c20bc2c', '2027-01-08 17:22:44.744779+00', '2027-01-08 17:22:44.744779+00', NULL, '', '', 1, NULL, 0, 0, NULL, NULL, false);
SELECT pg_catalog.setval('identity.heartbeat_0_5', 1, false);
SELECT pg_catalog.setval('identity.heartbeat_0_6', 1799428967, true);
SELECT pg_catalog.setval('identity.older_process_seen_at', 1, false);
SELECT pg_catalog.setval('identity.outbox_position_seq', 57, true);
SELECT pg_catalog.setval('identity.outbox_used_0_4', 1, false);
SELECT pg_catalog.setval('identity.process_mark', 1827186075991093157, true);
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
ALTER TABLE ONLY identity.domain_claims
    ADD CONSTRAINT domain_claims_pkey PRIMARY KEY (domain);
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
ALTER TABLE ONLY identity.key_fingerprint
    ADD CONSTRAINT key_fingerprint_pkey PRIMARY KEY (id);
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
CREATE INDEX client_sessions_access_api ON identity.client_sessions USING btree (access_api_id) WHERE (access_api_id IS NOT NULL);
CREATE INDEX client_sessions_application ON identity.client_sessions USING btree (application_id, id);
CREATE INDEX client_sessions_expires_at ON identity.client_sessions USING btree (expires_at);
CREATE INDEX client_sessions_organisation ON identity.client_sessions USING btree (organisation_id) WHERE (organisation_id IS NOT NULL);
CREATE INDEX client_sessions_revoked ON identity.client_sessions USING btree (id) WHERE (revoked_at IS NOT NULL);
CREATE INDEX client_sessions_session ON identity.client_sessions USING btree (session_id);
CREATE INDEX client_sessions_sid ON identity.client_sessions USING btree (sid);
CREATE INDEX client_sessions_user ON identity.client_sessions USING btree (user_id);
CREATE INDEX device_logins_expires_at ON identity.device_logins USING btree (expires_at);
CREATE INDEX device_logins_session ON identity.device_logins USING btree (session_id);
CREATE INDEX directories_cleaning_up ON identity.directories USING btree (clean_up_after) WHERE (clean_up_after IS NOT NULL);
CREATE INDEX directories_searchable ON identity.directories USING btree (id) WHERE (search_organisations <> ''::text);
CREATE INDEX directories_secret_expiry ON identity.directories USING btree (client_secret_expires_on) WHERE (client_secret_expires_on <> ''::text);
CREATE INDEX directories_secret_refused ON identity.directories USING btree (id) WHERE is_secret_refused;
CREATE INDEX directories_signing_out ON identity.directories USING btree (sign_out_after_id) WHERE (sign_out_after_id IS NOT NULL);
CREATE INDEX directories_unscanned ON identity.directories USING btree (id) WHERE (identifier_relation = 0);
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
CREATE INDEX scim_users_bound ON identity.scim_users USING btree (bound_external_id, directory_id) WHERE (bound_external_id IS NOT NULL);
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
CREATE TRIGGER claim_domain AFTER INSERT ON identity.directory_domains FOR EACH ROW EXECUTE FUNCTION identity.claim_domain();
CREATE TRIGGER clear_outdated_name_parts BEFORE UPDATE OF display_name ON identity.users FOR EACH ROW WHEN ((((new.display_name)::text <> (old.display_name)::text) AND (new.name_version = old.name_version))) EXECUTE FUNCTION identity.clear_outdated_name_parts();
CREATE TRIGGER end_outdated_sign_in_methods BEFORE UPDATE OF password_changed_at, suspension_causes ON identity.users FOR EACH ROW WHEN ((((new.password_changed_at <> old.password_changed_at) AND (new.password_version = old.password_version)) OR (((old.suspension_causes & 2) > (new.suspension_causes & 2)) AND (new.provisioned_by = old.provisioned_by) AND (new.directory_id IS DISTINCT FROM new.provisioned_by)))) EXECUTE FUNCTION identity.end_outdated_sign_in_methods();
CREATE TRIGGER note_older_process BEFORE INSERT OR UPDATE ON identity.outbox FOR EACH STATEMENT WHEN ((current_setting('application_name'::text) ~ '^usher-(identity|organisation|notification)( 0[.]3[.].*)?$'::text)) EXECUTE FUNCTION identity.note_older_process();
CREATE TRIGGER note_process_0_4 BEFORE INSERT OR UPDATE ON identity.outbox FOR EACH STATEMENT WHEN ((current_setting('application_name'::text) ~ '^usher-(identity|organisation|notification) 0[.]4[.]'::text)) EXECUTE FUNCTION identity.note_process_0_4();
CREATE TRIGGER replace_external_id AFTER UPDATE OF is_same_person ON identity.directory_conflicts FOR EACH ROW WHEN ((new.is_same_person AND (old.is_same_person IS NULL) AND (NOT old.is_sso) AND (old.kind <> 9))) EXECUTE FUNCTION identity.replace_external_id();
CREATE TRIGGER set_external_id_generation BEFORE INSERT ON identity.scim_users FOR EACH ROW EXECUTE FUNCTION identity.set_external_id_generation();
CREATE TRIGGER set_subject_generation BEFORE UPDATE OF directory_id, directory_subject ON identity.users FOR EACH ROW WHEN (((new.directory_id IS NOT NULL) AND ((new.directory_id IS DISTINCT FROM old.directory_id) OR ((new.directory_subject)::text <> (old.directory_subject)::text)))) EXECUTE FUNCTION identity.set_subject_generation();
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
