CREATE SCHEMA organisation;
CREATE TABLE organisation.outbox (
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
CREATE FUNCTION organisation.claim_events(due_at timestamp with time zone, lease_end timestamp with time zone, max_events bigint) RETURNS SETOF organisation.outbox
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
CREATE FUNCTION organisation.clear_copied_name_parts() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
BEGIN
    NEW.given_name := '';
    NEW.family_name := '';
    RETURN NEW;
END
$$;
CREATE FUNCTION organisation.erase_invitation_attributes() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
    NEW.attributes := '';
    RETURN NEW;
END $$;
CREATE FUNCTION organisation.has_unclaimed_events(due_at timestamp with time zone, skipped bigint) RETURNS boolean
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
CREATE FUNCTION organisation.note_older_process() RETURNS trigger
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$ BEGIN
    PERFORM setval(
        format('%I.older_process_seen_at', TG_TABLE_SCHEMA)::regclass, extract(epoch FROM clock_timestamp())::bigint
    );
    RETURN NULL;
END $$;
CREATE FUNCTION organisation.note_process_0_4() RETURNS trigger
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$ BEGIN
    PERFORM setval(
        format('%I.outbox_used_0_4', TG_TABLE_SCHEMA)::regclass, extract(epoch FROM clock_timestamp())::bigint
    );
    RETURN NULL;
END $$;
CREATE TABLE organisation.access_requests (
    id uuid NOT NULL,
    organisation_id uuid NOT NULL,
    requester_id uuid NOT NULL,
    proposed_by uuid,
    roles text NOT NULL,
    application_id uuid,
    invitation_id uuid,
    target character varying(128) NOT NULL,
    reason text NOT NULL,
    state character varying(16) NOT NULL,
    overdue boolean NOT NULL,
    no_approvers boolean NOT NULL,
    decided_by uuid,
    decision_reason text NOT NULL,
    created_at timestamp with time zone NOT NULL,
    remind_at timestamp with time zone NOT NULL,
    due_at timestamp with time zone NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    decided_at timestamp with time zone,
    next_change_at timestamp with time zone
);
CREATE TABLE organisation.access_review_items (
    review_id uuid NOT NULL,
    id uuid NOT NULL,
    organisation_id uuid NOT NULL,
    subject_id uuid NOT NULL,
    reviewer_organisation_id uuid,
    reviewer_id uuid,
    priority bytea NOT NULL,
    rights bytea NOT NULL,
    decision character varying(16) NOT NULL,
    decider_id uuid,
    decided_at timestamp with time zone,
    is_outdated boolean NOT NULL,
    is_moved boolean DEFAULT false NOT NULL,
    closing_rights bytea
);
CREATE TABLE organisation.access_review_omissions (
    review_id uuid NOT NULL,
    organisation_id uuid NOT NULL,
    organisation_name text NOT NULL,
    is_archived boolean NOT NULL,
    member_count bigint NOT NULL
);
CREATE TABLE organisation.access_reviews (
    id uuid NOT NULL,
    organisation_id uuid NOT NULL,
    is_recursive boolean NOT NULL,
    application_id uuid,
    application_name text NOT NULL,
    starter_id uuid NOT NULL,
    state character varying(16) NOT NULL,
    repeat_months integer NOT NULL,
    version integer NOT NULL,
    created_at timestamp with time zone NOT NULL,
    due_at timestamp with time zone NOT NULL,
    closed_at timestamp with time zone,
    scan_at timestamp with time zone,
    scan_organisation_id uuid,
    scan_after uuid,
    feed_position bigint NOT NULL,
    step_at timestamp with time zone,
    ask_after uuid,
    remind_after uuid,
    reminded_at timestamp with time zone,
    reported_at timestamp with time zone,
    omitted_count integer
);
CREATE TABLE organisation.application_access (
    subject_id uuid NOT NULL,
    organisation_id uuid NOT NULL,
    application_id uuid NOT NULL,
    role_id uuid NOT NULL,
    created_at timestamp with time zone NOT NULL,
    is_from_group boolean DEFAULT false NOT NULL,
    granted_at timestamp with time zone
);
CREATE TABLE organisation.application_words (
    word bytea NOT NULL,
    application_id uuid NOT NULL,
    is_stale boolean NOT NULL
);
CREATE TABLE organisation.applications (
    id uuid NOT NULL,
    organisation_id uuid NOT NULL,
    display_name character varying(200) NOT NULL,
    redirect_urls text NOT NULL,
    callback_hosts text NOT NULL,
    default_role_id uuid NOT NULL,
    assign_on_invite boolean NOT NULL,
    secret_generation integer NOT NULL,
    is_public boolean NOT NULL,
    is_open boolean NOT NULL,
    is_organisation_needed boolean NOT NULL,
    logout_urls text NOT NULL,
    initiate_login_url text NOT NULL,
    backchannel_logout_url text NOT NULL,
    id_token_algorithm character varying(8) NOT NULL,
    scopes text NOT NULL,
    client_secret_hash bytea,
    earlier_client_secret_hash bytea,
    earlier_client_secret_expires_at timestamp with time zone,
    version integer NOT NULL,
    created_at timestamp with time zone NOT NULL,
    updated_at timestamp with time zone NOT NULL,
    for_organisations_below boolean DEFAULT true NOT NULL,
    has_id_token_claims boolean DEFAULT false NOT NULL,
    has_jwt_access_tokens boolean DEFAULT false NOT NULL,
    api_application_id uuid,
    has_registration boolean DEFAULT false NOT NULL,
    has_directory_registration boolean DEFAULT false NOT NULL,
    access_url text DEFAULT ''::text NOT NULL,
    registration_closed_at timestamp with time zone,
    chosen_callback_secret bytea,
    subject_source text DEFAULT ''::text NOT NULL,
    indexed_name text DEFAULT ''::text NOT NULL,
    has_organisations_claim boolean DEFAULT false NOT NULL,
    chosen_client_id text,
    attribute_keys text DEFAULT ''::text NOT NULL,
    apis text DEFAULT ''::text NOT NULL,
    changes_url text DEFAULT ''::text NOT NULL,
    is_limited boolean DEFAULT false NOT NULL,
    has_access_from_api boolean DEFAULT false NOT NULL,
    has_device_grant boolean DEFAULT false NOT NULL
);
CREATE TABLE organisation.attempts (
    consumer text NOT NULL,
    event_id uuid NOT NULL,
    attempts integer NOT NULL,
    is_given_up boolean NOT NULL,
    last_error text NOT NULL,
    created_at timestamp with time zone NOT NULL,
    updated_at timestamp with time zone NOT NULL
);
CREATE TABLE organisation.audit_chain (
    id integer NOT NULL,
    sequence bigint NOT NULL,
    hash bytea NOT NULL
);
CREATE TABLE organisation.audit_facts (
    target_id uuid NOT NULL,
    organisation_id uuid NOT NULL,
    kind character varying(16) NOT NULL,
    record_id uuid NOT NULL,
    at timestamp with time zone NOT NULL
);
CREATE TABLE organisation.audit_records (
    id uuid NOT NULL,
    sequence bigint,
    at timestamp with time zone NOT NULL,
    actor_id uuid,
    actor_kind character varying(16) NOT NULL,
    on_behalf_of uuid,
    action character varying(64) NOT NULL,
    refusal character varying(64) NOT NULL,
    organisation_id uuid,
    target_kind character varying(32) NOT NULL,
    target_id uuid,
    invitation_id uuid,
    access_request_id uuid,
    details text NOT NULL,
    previous_hash bytea,
    hash bytea,
    has_facts boolean DEFAULT false NOT NULL
);
CREATE TABLE organisation.bookings (
    application_id uuid NOT NULL,
    organisation_id uuid NOT NULL,
    created_at timestamp with time zone NOT NULL
);
CREATE TABLE organisation.callback_rotations (
    application_id uuid NOT NULL,
    generation integer NOT NULL,
    secret bytea NOT NULL,
    earlier_generation integer NOT NULL,
    earlier_secret bytea NOT NULL,
    earlier_expires_at timestamp with time zone
);
CREATE TABLE organisation.change_webhooks (
    application_id uuid NOT NULL,
    version bigint NOT NULL,
    event_id uuid,
    due_at timestamp with time zone NOT NULL
);
CREATE TABLE organisation.directories (
    id uuid NOT NULL,
    version integer NOT NULL,
    domains text NOT NULL,
    display_name text DEFAULT ''::text NOT NULL,
    mass_removal_at timestamp with time zone,
    mass_removal_people integer DEFAULT 0 NOT NULL,
    unchecked_after uuid
);
CREATE TABLE organisation.directory_groups (
    id uuid NOT NULL,
    directory_id uuid NOT NULL,
    display_name text NOT NULL,
    folded_name text NOT NULL,
    external_id text NOT NULL,
    member_count integer NOT NULL,
    created_at timestamp with time zone NOT NULL,
    updated_at timestamp with time zone NOT NULL
);
CREATE TABLE organisation.directory_losses (
    directory_id uuid NOT NULL,
    user_id uuid NOT NULL,
    lost_at timestamp with time zone NOT NULL
);
CREATE TABLE organisation.event_cursors (
    source text NOT NULL,
    number bigint NOT NULL,
    nonce bigint NOT NULL,
    epoch bigint NOT NULL,
    gaps bigint NOT NULL
);
CREATE TABLE organisation.event_log (
    id uuid NOT NULL,
    number bigint,
    nonce bigint,
    routing_key text NOT NULL,
    subject uuid NOT NULL,
    payload bytea NOT NULL,
    traceparent text,
    created_at timestamp with time zone NOT NULL
);
CREATE TABLE organisation.event_log_bounds (
    id integer NOT NULL,
    last_number bigint NOT NULL,
    pruned_number bigint NOT NULL,
    pruned_nonce bigint NOT NULL
);
CREATE TABLE organisation.facts (
    subject_id uuid NOT NULL,
    organisation_id uuid NOT NULL,
    kind text NOT NULL,
    id uuid NOT NULL,
    at timestamp with time zone NOT NULL
);
CREATE TABLE organisation.failed_callbacks (
    id uuid NOT NULL,
    application_id uuid NOT NULL,
    kind text NOT NULL,
    user_id uuid,
    invitation_id uuid,
    queue text NOT NULL,
    routing_key text NOT NULL,
    payload bytea NOT NULL,
    attempts integer NOT NULL,
    error text NOT NULL,
    created_at timestamp with time zone NOT NULL,
    failed_at timestamp with time zone NOT NULL,
    is_resent boolean DEFAULT false NOT NULL
);
CREATE TABLE organisation.feed_entries (
    sequence bigint NOT NULL,
    at timestamp with time zone NOT NULL,
    kind character varying(32) NOT NULL,
    organisation_id uuid NOT NULL,
    subject_id uuid,
    resource_id uuid,
    left_id uuid,
    needs_listing boolean NOT NULL,
    is_gone boolean NOT NULL,
    directory_id uuid
);
CREATE TABLE organisation.feed_queue (
    id bigint NOT NULL,
    kind character varying(32) NOT NULL,
    organisation_id uuid NOT NULL,
    subject_id uuid,
    resource_id uuid,
    left_id uuid,
    needs_listing boolean DEFAULT false NOT NULL,
    directory_id uuid
);
ALTER TABLE organisation.feed_queue ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME organisation.feed_queue_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE organisation.formats (
    format integer NOT NULL,
    sql text NOT NULL,
    version text NOT NULL,
    oldest_reader integer NOT NULL
);
CREATE TABLE organisation.former_subjects (
    subject text NOT NULL,
    source text NOT NULL,
    user_id uuid NOT NULL,
    erased_at timestamp with time zone
);
CREATE TABLE organisation.full_sync (
    id integer NOT NULL,
    due_at timestamp with time zone,
    gaps bigint NOT NULL,
    has_older_process boolean NOT NULL,
    run bigint NOT NULL,
    restore_run bigint NOT NULL,
    after_id uuid
);
CREATE TABLE organisation.group_mapping_changes (
    id uuid NOT NULL,
    directory_id uuid NOT NULL,
    mapping_id uuid NOT NULL,
    "position" integer NOT NULL,
    changed_at timestamp with time zone NOT NULL,
    mapping bytea NOT NULL,
    is_deletion boolean NOT NULL,
    resource_key text,
    losing integer NOT NULL,
    organisation_id uuid
);
CREATE TABLE organisation.group_mappings (
    id uuid NOT NULL,
    directory_id uuid NOT NULL,
    group_name text NOT NULL,
    folded_name text NOT NULL,
    group_id uuid,
    organisation_id uuid NOT NULL,
    roles text NOT NULL,
    version integer NOT NULL,
    disabled_group_id uuid
);
CREATE TABLE organisation.group_members (
    group_id uuid NOT NULL,
    user_id uuid NOT NULL
);
CREATE TABLE organisation.group_queue (
    id bigint NOT NULL,
    directory_id uuid NOT NULL,
    user_id uuid NOT NULL,
    is_deactivation boolean DEFAULT false NOT NULL,
    was_active boolean DEFAULT false NOT NULL,
    queued_at timestamp with time zone NOT NULL,
    deactivated_at timestamp with time zone
);
ALTER TABLE organisation.group_queue ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME organisation.group_queue_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE SEQUENCE organisation.heartbeat_0_5
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;
CREATE SEQUENCE organisation.heartbeat_0_6
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;
CREATE TABLE organisation.imported_memberships (
    subject_id uuid NOT NULL,
    organisation_id uuid NOT NULL,
    roles text NOT NULL
);
CREATE TABLE organisation.imported_roles (
    owner_id uuid NOT NULL,
    folded_key text NOT NULL
);
CREATE TABLE organisation.inbox (
    consumer text NOT NULL,
    event_id uuid NOT NULL,
    handled_at timestamp with time zone NOT NULL
);
CREATE TABLE organisation.invitation_import_rows (
    id uuid NOT NULL,
    import_id uuid NOT NULL,
    line integer NOT NULL,
    email text NOT NULL,
    display_name text NOT NULL,
    content bytea NOT NULL,
    state character varying(16) NOT NULL,
    invitation_id uuid,
    reason character varying(64) NOT NULL,
    wrong_column character varying(32) NOT NULL,
    message text NOT NULL,
    roles text DEFAULT ''::text NOT NULL,
    needs_confirmation boolean DEFAULT false NOT NULL,
    organisation_name text DEFAULT ''::text NOT NULL,
    reserved_role text DEFAULT ''::text NOT NULL,
    reserved_for text DEFAULT ''::text NOT NULL,
    time_zone text DEFAULT ''::text NOT NULL,
    application_role_names text DEFAULT ''::text NOT NULL
);
CREATE TABLE organisation.invitation_imports (
    id uuid NOT NULL,
    organisation_id uuid NOT NULL,
    file_name character varying(200) NOT NULL,
    state character varying(16) NOT NULL,
    stop_reason character varying(64) NOT NULL,
    inviter_id uuid NOT NULL,
    inviter_kind character varying(16) NOT NULL,
    ignored_columns text NOT NULL,
    unchecked_rows integer NOT NULL,
    invitable_rows integer NOT NULL,
    invited_rows integer NOT NULL,
    existing_rows integer NOT NULL,
    differing_rows integer NOT NULL,
    refused_rows integer NOT NULL,
    batches integer NOT NULL,
    next_batch_at timestamp with time zone,
    paused_until timestamp with time zone,
    created_at timestamp with time zone NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    skipped_lines text DEFAULT ''::text NOT NULL,
    skipped_line_count integer DEFAULT 0 NOT NULL,
    unknown_languages text DEFAULT ''::text NOT NULL,
    notices bytea
);
CREATE TABLE organisation.invitation_words (
    organisation_id uuid NOT NULL,
    word bytea NOT NULL,
    invitation_id uuid NOT NULL,
    is_stale boolean DEFAULT true NOT NULL
);
CREATE TABLE organisation.invitations (
    id uuid NOT NULL,
    organisation_id uuid NOT NULL,
    email character varying(254) NOT NULL,
    display_name character varying(200) NOT NULL,
    first_name character varying(200) DEFAULT ''::character varying NOT NULL,
    last_name character varying(200) DEFAULT ''::character varying NOT NULL,
    search_name bytea NOT NULL,
    institution character varying(200) DEFAULT ''::character varying NOT NULL,
    locale character varying(35) NOT NULL,
    roles text NOT NULL,
    application_id uuid,
    membership_valid_from timestamp with time zone,
    membership_expires_at timestamp with time zone,
    personal_message text DEFAULT ''::text NOT NULL,
    source_id character varying(200) DEFAULT ''::character varying NOT NULL,
    callback_url text DEFAULT ''::text NOT NULL,
    inviter_id uuid NOT NULL,
    inviter_kind character varying(16) NOT NULL,
    invitee_id uuid NOT NULL,
    state character varying(16) NOT NULL,
    issue integer NOT NULL,
    access_request_id uuid,
    delivery_state character varying(16),
    delivery_reason character varying(64) DEFAULT ''::character varying NOT NULL,
    delivery_changed_at timestamp with time zone,
    delivery_version integer DEFAULT 0 NOT NULL,
    version integer DEFAULT 1 NOT NULL,
    remind_at timestamp with time zone,
    expires_at timestamp with time zone NOT NULL,
    created_at timestamp with time zone NOT NULL,
    updated_at timestamp with time zone NOT NULL,
    deleted_at timestamp with time zone,
    application_roles text DEFAULT ''::text NOT NULL,
    phone character varying(16) DEFAULT ''::character varying NOT NULL,
    mail_event_id uuid,
    mail_event_issue integer DEFAULT 0 NOT NULL,
    reconcile_at timestamp with time zone,
    last_name_key bytea DEFAULT '\x'::bytea NOT NULL,
    needs_link boolean DEFAULT false NOT NULL,
    platform_callback_hash bytea,
    correction_id uuid,
    attributes text DEFAULT ''::text NOT NULL,
    may_have_split_name boolean DEFAULT true NOT NULL,
    join_link_id uuid,
    needs_approval boolean DEFAULT false NOT NULL
);
CREATE TABLE organisation.join_links (
    id uuid NOT NULL,
    organisation_id uuid NOT NULL,
    creator_id uuid NOT NULL,
    creator_kind character varying(16) NOT NULL,
    roles text NOT NULL,
    application_id uuid,
    application_roles text NOT NULL,
    allowed_domains text NOT NULL,
    max_uses integer NOT NULL,
    created_at timestamp with time zone NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    revoked_at timestamp with time zone
);
CREATE TABLE organisation.key_fingerprint (
    id integer NOT NULL,
    fingerprint bytea,
    sealed_sample bytea
);
CREATE TABLE organisation.known_broker (
    id integer NOT NULL,
    fingerprint bytea NOT NULL
);
CREATE TABLE organisation.lapsed_memberships (
    subject_id uuid NOT NULL,
    organisation_id uuid NOT NULL,
    is_suspended boolean NOT NULL,
    application_roles text NOT NULL,
    ended_at timestamp with time zone NOT NULL,
    attributes text DEFAULT ''::text NOT NULL
);
CREATE TABLE organisation.logos (
    id uuid NOT NULL,
    png bytea NOT NULL
);
CREATE TABLE organisation.mail_progress (
    is_bulk boolean NOT NULL,
    version bigint NOT NULL,
    last_root_id uuid NOT NULL,
    overtaken_until timestamp with time zone NOT NULL,
    moved_at timestamp with time zone NOT NULL,
    recent double precision NOT NULL,
    measured double precision NOT NULL,
    measured_since timestamp with time zone NOT NULL
);
CREATE TABLE organisation.mail_queue (
    id uuid NOT NULL,
    kind character varying(16) NOT NULL,
    invitation_id uuid NOT NULL,
    issue integer NOT NULL,
    organisation_id uuid NOT NULL,
    root_id uuid NOT NULL,
    is_bulk boolean NOT NULL,
    is_resend boolean NOT NULL,
    traceparent text,
    created_at timestamp with time zone NOT NULL,
    extended_at timestamp with time zone NOT NULL,
    extend_at timestamp with time zone,
    released_at timestamp with time zone
);
CREATE TABLE organisation.mapped_applications (
    mapping_id uuid NOT NULL,
    application_id uuid NOT NULL,
    roles text NOT NULL
);
CREATE TABLE organisation.membership_roles (
    subject_id uuid NOT NULL,
    organisation_id uuid NOT NULL,
    role_id uuid NOT NULL,
    is_from_group boolean DEFAULT false NOT NULL
);
CREATE TABLE organisation.memberships (
    subject_id uuid NOT NULL,
    organisation_id uuid NOT NULL,
    id uuid NOT NULL,
    search_name bytea NOT NULL,
    state character varying(16) DEFAULT 'active'::character varying NOT NULL,
    is_account_suspended boolean DEFAULT false NOT NULL,
    is_service_account boolean DEFAULT false NOT NULL,
    valid_from timestamp with time zone,
    expires_at timestamp with time zone,
    next_change_at timestamp with time zone,
    version integer DEFAULT 1 NOT NULL,
    created_at timestamp with time zone NOT NULL,
    lacks_consent boolean DEFAULT false NOT NULL,
    last_name_key bytea DEFAULT '\x'::bytea NOT NULL,
    updated_at timestamp with time zone,
    attributes text DEFAULT ''::text NOT NULL
);
CREATE TABLE organisation.migrations (
    sql text NOT NULL
);
CREATE TABLE organisation.missed_events (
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
CREATE SEQUENCE organisation.older_process_seen_at
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;
CREATE TABLE organisation.onboardings (
    organisation_id uuid NOT NULL,
    account_id uuid NOT NULL,
    invitation_id uuid NOT NULL,
    has_had_owner boolean NOT NULL
);
CREATE TABLE organisation.organisation_ancestors (
    organisation_id uuid NOT NULL,
    ancestor_id uuid NOT NULL,
    distance integer NOT NULL
);
CREATE TABLE organisation.organisation_words (
    word bytea NOT NULL,
    organisation_id uuid NOT NULL,
    is_stale boolean DEFAULT true NOT NULL
);
CREATE TABLE organisation.organisations (
    id uuid NOT NULL,
    parent_id uuid,
    depth integer NOT NULL,
    root_id uuid NOT NULL,
    display_name character varying(200) NOT NULL,
    search_name bytea NOT NULL,
    external_id character varying(64) DEFAULT ''::character varying NOT NULL,
    archived_by uuid,
    allowed_domains text DEFAULT ''::text NOT NULL,
    approval_required boolean DEFAULT false NOT NULL,
    default_role character varying(64) DEFAULT ''::character varying NOT NULL,
    existing_account character varying(16) DEFAULT 'inherit'::character varying NOT NULL,
    version integer NOT NULL,
    created_at timestamp with time zone NOT NULL,
    updated_at timestamp with time zone NOT NULL,
    required_fields character varying(64) DEFAULT ''::character varying NOT NULL,
    help_text text DEFAULT ''::text NOT NULL,
    colour character varying(7) DEFAULT ''::character varying NOT NULL,
    time_zone character varying(64) DEFAULT ''::character varying NOT NULL,
    logo_id uuid,
    life_hours integer DEFAULT 0 NOT NULL,
    sign_in_factor integer DEFAULT 0 NOT NULL,
    is_factor_exception boolean DEFAULT false NOT NULL,
    phone_number integer DEFAULT 0 NOT NULL,
    is_phone_exception boolean DEFAULT false NOT NULL,
    password_accounts integer DEFAULT 0 NOT NULL,
    is_password_exception boolean DEFAULT false NOT NULL,
    minimum_factor integer DEFAULT 0 NOT NULL,
    minimum_phone integer DEFAULT 0 NOT NULL,
    minimum_passwords integer DEFAULT 0 NOT NULL,
    reply_to_inviter boolean DEFAULT false NOT NULL,
    delegates_external_ids boolean DEFAULT false NOT NULL,
    attributes text DEFAULT ''::text NOT NULL,
    reserved_roles text DEFAULT ''::text NOT NULL,
    is_suspended boolean DEFAULT false NOT NULL,
    suspension_message text DEFAULT ''::text NOT NULL,
    default_application_id uuid
);
CREATE TABLE organisation.orphaned_accounts (
    organisation_id uuid NOT NULL,
    user_id uuid NOT NULL,
    attempts integer NOT NULL,
    provisioned_by uuid,
    is_invitee boolean DEFAULT false NOT NULL,
    has_mapped_directory boolean DEFAULT false NOT NULL
);
ALTER TABLE organisation.outbox ALTER COLUMN "position" ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME organisation.outbox_position_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE SEQUENCE organisation.outbox_used_0_4
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;
CREATE TABLE organisation.ownerless_roots (
    organisation_id uuid NOT NULL,
    directory_id uuid NOT NULL,
    since timestamp with time zone NOT NULL
);
CREATE TABLE organisation.people (
    user_id uuid NOT NULL,
    email character varying(254) NOT NULL,
    search_email bytea NOT NULL,
    display_name character varying(200) NOT NULL,
    as_of timestamp with time zone NOT NULL,
    is_suspended boolean DEFAULT false NOT NULL,
    suspension_as_of timestamp with time zone,
    last_sign_in_on timestamp with time zone,
    observed_since timestamp with time zone,
    has_mfa boolean,
    sign_in_as_of timestamp with time zone DEFAULT '1970-01-01 00:00:00+00'::timestamp with time zone NOT NULL,
    is_email_unverified boolean DEFAULT false NOT NULL,
    provisioned_by uuid,
    is_deactivated boolean DEFAULT false NOT NULL,
    suspended_at timestamp with time zone,
    erasing_until timestamp with time zone,
    given_name character varying(200) DEFAULT ''::character varying NOT NULL,
    family_name character varying(200) DEFAULT ''::character varying NOT NULL,
    name_version integer DEFAULT 0 NOT NULL
);
CREATE TABLE organisation.person_words (
    word bytea NOT NULL,
    user_id uuid NOT NULL,
    is_stale boolean DEFAULT true NOT NULL
);
CREATE SEQUENCE organisation.process_mark
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;
CREATE TABLE organisation.pruned_locales (
    user_id uuid NOT NULL,
    locale text NOT NULL
);
CREATE TABLE organisation.removals (
    subject_id uuid NOT NULL,
    organisation_id uuid NOT NULL,
    state character varying(16) NOT NULL,
    is_service_account boolean NOT NULL,
    roles text NOT NULL,
    application_roles text NOT NULL,
    valid_from timestamp with time zone,
    expires_at timestamp with time zone,
    joined_at timestamp with time zone NOT NULL,
    removed_by uuid NOT NULL,
    removed_at timestamp with time zone NOT NULL,
    lacks_consent boolean DEFAULT false NOT NULL,
    attributes text DEFAULT ''::text NOT NULL,
    moved_to uuid
);
CREATE TABLE organisation.removed_applications (
    id uuid NOT NULL,
    organisation_id uuid NOT NULL,
    access_url text NOT NULL,
    secret_generation integer NOT NULL,
    chosen_callback_secret bytea,
    removed_at timestamp with time zone NOT NULL,
    subject_source text DEFAULT ''::text NOT NULL
);
CREATE TABLE organisation.repairs (
    id uuid NOT NULL,
    kind character varying(16) NOT NULL,
    due_at timestamp with time zone NOT NULL,
    has_failed boolean NOT NULL,
    conflict_since timestamp with time zone
);
CREATE TABLE organisation.requests (
    caller uuid NOT NULL,
    request_id uuid NOT NULL,
    method text NOT NULL,
    fingerprint bytea NOT NULL,
    answer bytea,
    created_at timestamp with time zone NOT NULL
);
CREATE TABLE organisation.resource_keys (
    kind text NOT NULL,
    key text NOT NULL,
    resource_id uuid NOT NULL,
    secret_version integer DEFAULT 0 NOT NULL,
    is_protected boolean DEFAULT false NOT NULL
);
CREATE TABLE organisation.roles (
    id uuid NOT NULL,
    owner_id uuid NOT NULL,
    is_application_role boolean NOT NULL,
    key character varying(64) NOT NULL,
    folded_key character varying(64) NOT NULL,
    display_name character varying(200) NOT NULL,
    permissions bigint NOT NULL,
    application_permissions text DEFAULT ''::text NOT NULL,
    invitable boolean NOT NULL,
    version integer NOT NULL,
    created_at timestamp with time zone NOT NULL,
    updated_at timestamp with time zone NOT NULL,
    given_below boolean,
    applies_below boolean DEFAULT false NOT NULL
);
CREATE TABLE organisation.root_deletions (
    organisation_id uuid NOT NULL,
    root_version integer NOT NULL,
    erases_accounts boolean NOT NULL,
    created_at timestamp with time zone NOT NULL,
    due_at timestamp with time zone NOT NULL,
    attempted_at timestamp with time zone,
    finished_at timestamp with time zone,
    check_attempted_at timestamp with time zone,
    last_checked_id uuid
);
CREATE TABLE organisation.sent_events (
    id uuid NOT NULL,
    queue text NOT NULL,
    routing_key text NOT NULL,
    subject uuid NOT NULL,
    payload bytea NOT NULL,
    created_at timestamp with time zone NOT NULL,
    due_at timestamp with time zone NOT NULL,
    overdue_at timestamp with time zone NOT NULL
);
CREATE TABLE organisation.settlement_queue (
    change_id uuid NOT NULL,
    subject_id uuid NOT NULL,
    organisation_id uuid NOT NULL,
    due_at timestamp with time zone NOT NULL
);
CREATE TABLE organisation.webhook_endpoints (
    application_id uuid NOT NULL,
    queue text NOT NULL,
    root_id uuid NOT NULL,
    attempted_at timestamp with time zone NOT NULL,
    delivered_at timestamp with time zone,
    failing_since timestamp with time zone,
    error text NOT NULL
);
INSERT INTO organisation.access_requests VALUES ('01a2f652-edac-73b6-881c-e8ea682eb259', '01a2f652-ec39-74e3-be32-7ac5bcfe6a31', 'ed7fe37f-c639-4599-ae4d-9a300f5b9cd9', NULL, 'approver', NULL, NULL, 'role:approver', 'Dean is ill', 'pending', false, false, NULL, '', '2027-01-08 17:22:39.656591+00', '2027-01-12 17:22:39.656591+00', '2027-01-13 17:22:39.656591+00', '2027-04-08 17:22:39.656591+00', NULL, '2027-01-12 17:22:39.656591+00');
INSERT INTO organisation.access_review_items VALUES ('01a2f652-f968-71af-a147-b2a016fe18d2', '01a2f652-f96a-70d0-9cdc-da98a9a4cd79', '01a0f356-f27f-7127-87d4-57995e89e3ce', '1c9daccf-5f62-4a96-98ed-f3a753d17a60', '01a0f356-f27f-7127-87d4-57995e89e3ce', '01a0f356-f101-75db-b95d-818d69e92cbf', '\x0101', '\x2a047573657238016a06476c6f626578720475736572', 'undecided', NULL, NULL, false, false, '\x2a047573657238016a06476c6f626578720475736572');
INSERT INTO organisation.access_review_items VALUES ('01a2f652-f968-71af-a147-b2a016fe18d2', '01a2f652-f96a-70d0-9cdc-da99d3cb4790', '01a0f356-f27f-7127-87d4-57995e89e3ce', 'cd4c5b76-45d8-4ca7-9d0f-713d1843a3cf', '01a0f356-f27f-7127-87d4-57995e89e3ce', '01a0f356-f101-75db-b95d-818d69e92cbf', '\x0101', '\x2a047573657238016a06476c6f62657872047573657282013e0a2431303539643466382d356533362d383764362d613164612d6462646239306331353833331208496e766f696365731a05636869656622056368696566', 'keep', '01a0f356-f101-75db-b95d-818d69e92cbf', '2027-01-08 17:22:42.731076+00', false, false, '\x2a047573657238016a06476c6f62657872047573657282013e0a2431303539643466382d356533362d383764362d613164612d6462646239306331353833331208496e766f696365731a05636869656622056368696566');
INSERT INTO organisation.access_review_items VALUES ('01a2f652-f968-71af-a147-b2a016fe18d2', '01a2f652-f96a-70d0-9cdc-da97872a91b5', '01a0f356-f27f-7127-87d4-57995e89e3ce', '01a0f356-f101-75db-b95d-818d69e92cbf', NULL, NULL, '\x0100', '\x2a056f776e657238016a06476c6f62657872056f776e6572', 'not_reviewable', NULL, NULL, false, false, '\x2a056f776e657238016a06476c6f62657872056f776e6572');
INSERT INTO organisation.access_review_items VALUES ('01a2f652-f9d5-71e4-b58a-7966a808c9d7', '01a2f652-f9d7-7233-a4af-e2a7e92b28fc', '01a0f356-f27f-7127-87d4-57995e89e3ce', '01a0f356-f101-75db-b95d-818d69e92cbf', NULL, NULL, '\x0100', '\x2a056f776e657238016a06476c6f62657872056f776e6572', 'not_reviewable', NULL, NULL, false, false, NULL);
INSERT INTO organisation.access_review_items VALUES ('01a2f652-f9d5-71e4-b58a-7966a808c9d7', '01a2f652-f9d7-7233-a4af-e2a8aac9ac18', '01a0f356-f27f-7127-87d4-57995e89e3ce', '1c9daccf-5f62-4a96-98ed-f3a753d17a60', '01a0f356-f27f-7127-87d4-57995e89e3ce', '01a0f356-f101-75db-b95d-818d69e92cbf', '\x0101', '\x2a047573657238016a06476c6f626578720475736572', 'undecided', NULL, NULL, false, false, NULL);
INSERT INTO organisation.access_review_items VALUES ('01a2f652-f9d5-71e4-b58a-7966a808c9d7', '01a2f652-f9d7-7233-a4af-e2a995d6e818', '01a0f356-f27f-7127-87d4-57995e89e3ce', 'cd4c5b76-45d8-4ca7-9d0f-713d1843a3cf', '01a0f356-f27f-7127-87d4-57995e89e3ce', '01a0f356-f101-75db-b95d-818d69e92cbf', '\x0101', '\x2a047573657238016a06476c6f62657872047573657282013e0a2431303539643466382d356533362d383764362d613164612d6462646239306331353833331208496e766f696365731a05636869656622056368696566', 'undecided', NULL, NULL, false, false, NULL);
INSERT INTO organisation.access_reviews VALUES ('01a2f652-f968-71af-a147-b2a016fe18d2', '01a0f356-f27f-7127-87d4-57995e89e3ce', false, NULL, '', '01a0f356-f101-75db-b95d-818d69e92cbf', 'closed', 0, 2, '2027-01-08 17:22:42.662795+00', '2027-01-22 17:22:42.659+00', '2027-01-08 17:22:42.744375+00', NULL, NULL, NULL, 47, NULL, '00000000-0000-0000-0000-000000000000', NULL, NULL, NULL, 0);
INSERT INTO organisation.access_reviews VALUES ('01a2f652-f9d5-71e4-b58a-7966a808c9d7', '01a0f356-f27f-7127-87d4-57995e89e3ce', false, NULL, '', '01a0f356-f101-75db-b95d-818d69e92cbf', 'open', 0, 1, '2027-01-08 17:22:42.772348+00', '2027-01-22 17:22:42.769+00', NULL, '2027-01-08 18:22:45.950759+00', NULL, NULL, 96, '2027-01-08 18:22:45.950759+00', NULL, NULL, NULL, NULL, NULL);
INSERT INTO organisation.application_access VALUES ('ed7fe37f-c639-4599-ae4d-9a300f5b9cd9', '01a2f652-ec39-74e3-be32-7ac5bcfe6a31', '01a2f652-edc1-763a-90d0-1d4424402c7e', '01a2f652-edc5-751f-bb2c-df9d11535b13', '2027-01-08 17:22:39.71099+00', false, '2027-01-08 17:22:39.71099+00');
INSERT INTO organisation.application_access VALUES ('ecc7af8f-95c7-48b9-8cd2-69c87e96aefa', '01a2f652-f221-7287-8f87-6195e69e7d43', '01a2f652-f23f-73ea-8e17-39397885f165', '01a2f652-f24f-75c2-9c2c-e19774fabced', '2027-01-08 17:22:42.471771+00', false, '2027-01-08 17:22:42.471771+00');
INSERT INTO organisation.application_access VALUES ('cd4c5b76-45d8-4ca7-9d0f-713d1843a3cf', '01a0f356-f27f-7127-87d4-57995e89e3ce', '1059d4f8-5e36-87d6-a1da-dbdb90c15833', '01a0f356-f369-721c-affd-e804ca14bb23', '2027-01-08 17:22:42.645045+00', false, '2027-01-08 17:22:42.645045+00');
INSERT INTO organisation.application_access VALUES ('afe2d7c4-3bfb-4333-888b-c24ef16ca5cc', '01a2f652-fa8a-70e1-9ee2-4a2a76f21558', '01a2f652-fb54-73b6-ac03-71bb3c2eeff9', '01a2f652-fb5d-7536-a144-436379f5ea79', '2027-01-08 17:22:43.186173+00', false, '2027-01-08 17:22:43.186173+00');
INSERT INTO organisation.application_access VALUES ('01a2f652-fb8a-7768-90ca-dce1dd72190f', '01a2f652-fa8a-70e1-9ee2-4a2a76f21558', '01a2f652-fb54-73b6-ac03-71bb3c2eeff9', '01a2f652-fb5d-7536-a144-436379f5ea79', '2027-01-08 17:22:43.232094+00', false, '2027-01-08 17:22:43.232094+00');
INSERT INTO organisation.application_access VALUES ('afe2d7c4-3bfb-4333-888b-c24ef16ca5cc', '01a2f652-fa8a-70e1-9ee2-4a2a76f21558', '01a2f652-fbaf-736e-b683-dee11de654c3', '01a2f652-fbb1-7393-bd5b-587e2bcab50d', '2027-01-08 17:22:43.261138+00', false, '2027-01-08 17:22:43.261138+00');
INSERT INTO organisation.application_access VALUES ('b8b96427-8a0d-4350-922c-31848788ecc2', '01a2f652-fd4a-74e4-a484-24632b79163f', '01a2f652-fd53-7690-be4a-28598c6fc179', '01a2f652-fd5a-7578-a1c8-686d54407cad', '2027-01-08 17:22:44.991711+00', false, '2027-01-08 17:22:44.991711+00');
INSERT INTO organisation.application_words VALUES ('\x696e766f69636573', '1059d4f8-5e36-87d6-a1da-dbdb90c15833', false);
INSERT INTO organisation.application_words VALUES ('\x776562', '1059d4f8-5e36-87d6-a1da-dbdb90c15833', false);
INSERT INTO organisation.application_words VALUES ('\x696e766f69636573776562', '1059d4f8-5e36-87d6-a1da-dbdb90c15833', false);
INSERT INTO organisation.application_words VALUES ('\x706179726f6c6c', '01a2f652-edc1-763a-90d0-1d4424402c7e', false);
INSERT INTO organisation.application_words VALUES ('\x77696b69', '01a2f652-f23f-73ea-8e17-39397885f165', false);
INSERT INTO organisation.application_words VALUES ('\x6c6564676572', '01a2f652-fb54-73b6-ac03-71bb3c2eeff9', false);
INSERT INTO organisation.application_words VALUES ('\x6465736b', '01a2f652-fbaf-736e-b683-dee11de654c3', false);
INSERT INTO organisation.application_words VALUES ('\x6c696272617279', '01a2f652-fd53-7690-be4a-28598c6fc179', false);
INSERT INTO organisation.applications VALUES ('1059d4f8-5e36-87d6-a1da-dbdb90c15833', '00000000-0000-0000-0000-000000000000', 'Invoices', 'https://invoices.example/signed-in', '', '01a0f356-f361-7645-a62d-ebd265984b23', false, 1, false, false, false, '', '', '', 'RS256', 'profile' || chr(10) || 'email' || chr(10) || 'phone' || chr(10) || 'organisations' || chr(10) || 'offline_access', '\x019b52212dcd7126a214855391f87ef5535087f46e16e5f3b170339b19e3c4e3', NULL, NULL, 1, '2026-09-30 17:22:37.017566+00', '2026-09-30 17:22:37.017566+00', true, false, false, NULL, false, false, '', NULL, NULL, '', 'Invoices', true, 'invoices-web', '', '', '', false, false, false);
INSERT INTO organisation.applications VALUES ('01a2f652-edc1-763a-90d0-1d4424402c7e', '01a2f652-ec20-760e-b48f-518fdb8c311a', 'Payroll', 'https://payroll.example/signed-in', '127.0.0.1:41623', '01a2f652-edc5-751f-bb2c-df9d11535b13', false, 1, false, false, false, '', '', '', 'RS256', 'profile' || chr(10) || 'email' || chr(10) || 'phone' || chr(10) || 'organisations' || chr(10) || 'offline_access', '\xd5fe1dbb90ba3bf0476177497fcf58089da971f0b769d6bfa4651449f9d1f19d', NULL, NULL, 2, '2027-01-08 17:22:39.681358+00', '2027-01-08 17:22:39.866339+00', true, false, false, NULL, false, false, '', NULL, NULL, '', 'Payroll', false, NULL, '', '', '', false, false, false);
INSERT INTO organisation.applications VALUES ('01a2f652-f23f-73ea-8e17-39397885f165', '01a2f652-f221-7287-8f87-6195e69e7d43', 'Wiki', 'https://wiki.example/signed-in', '127.0.0.1:46609', '01a2f652-f242-76b4-8848-b8bb46ba9de0', false, 1, false, false, false, '', '', '', 'RS256', 'profile' || chr(10) || 'email' || chr(10) || 'phone' || chr(10) || 'organisations' || chr(10) || 'offline_access', '\x0335df9653da621a5a707a7c1ecf3e018bda5cfa119fb11966f57b48e5892443', NULL, NULL, 2, '2027-01-08 17:22:40.831607+00', '2027-01-08 17:22:42.45432+00', true, false, false, NULL, false, false, 'http://127.0.0.1:46609/hook?x=1', NULL, '\x12d6ca58b47ec41f8a2d3ef5f0b87104da975a0c3f5d4990a83eef81368c0fd3', 'old', 'Wiki', false, NULL, '', '', '', false, false, false);
INSERT INTO organisation.applications VALUES ('01a2f652-fb54-73b6-ac03-71bb3c2eeff9', '00000000-0000-0000-0000-000000000000', 'Ledger', 'https://payroll.example/signed-in', '', '01a2f652-fb55-7636-94df-e5d9792dc700', false, 1, false, false, false, '', '', '', 'RS256', 'profile' || chr(10) || 'email' || chr(10) || 'phone' || chr(10) || 'organisations' || chr(10) || 'offline_access', '\x3eb634e7753de15153b26acc1764949e6fb14127d521e87df1cd42e8261f008b', NULL, NULL, 1, '2027-01-08 17:22:43.15674+00', '2027-01-08 17:22:43.15674+00', true, false, false, NULL, false, false, '', NULL, NULL, '', 'Ledger', false, NULL, 'platform.plan staff_number', '', '', true, false, false);
INSERT INTO organisation.applications VALUES ('01a2f652-fbaf-736e-b683-dee11de654c3', '00000000-0000-0000-0000-000000000000', 'Desk', 'https://payroll.example/signed-in', '', '01a2f652-fbb1-7393-bd5b-587e2bcab50d', false, 1, false, false, false, '', '', '', 'RS256', 'profile' || chr(10) || 'email' || chr(10) || 'phone' || chr(10) || 'organisations' || chr(10) || 'offline_access', '\x6e8c381338dba6e5a2f7eda40dccac8297c644026462186a11993d74ada6aaf9', NULL, NULL, 1, '2027-01-08 17:22:43.247406+00', '2027-01-08 17:22:43.247406+00', true, false, false, NULL, false, false, '', NULL, NULL, '', 'Desk', false, NULL, '', '01a2f652-fb54-73b6-ac03-71bb3c2eeff9', '', false, false, false);
INSERT INTO organisation.applications VALUES ('01a2f652-fd53-7690-be4a-28598c6fc179', '01a2f652-fd3b-7573-a984-b123e0c12df9', 'Library', 'https://library.example/signed-in', '', '01a2f652-fd5a-7578-a1c8-686d54407cad', true, 1, true, false, false, '', '', '', 'RS256', 'profile' || chr(10) || 'email' || chr(10) || 'phone' || chr(10) || 'organisations' || chr(10) || 'offline_access', NULL, NULL, NULL, 1, '2027-01-08 17:22:43.667762+00', '2027-01-08 17:22:43.667762+00', true, false, false, NULL, false, false, '', NULL, NULL, '', 'Library', false, NULL, '', '', '', false, false, true);
INSERT INTO organisation.attempts VALUES ('organisation.callbacks', '01a2f652-eead-70e8-a91a-f690a98928ba', 1, true, 'the application answered 410: it does not want this callback', '2027-01-08 17:22:39.928563+00', '2027-01-08 17:22:39.928563+00');
INSERT INTO organisation.attempts VALUES ('organisation.access-callbacks', '01a2f652-f8b2-747d-9b37-42f729ac0b42', 1, true, 'the application answered 410: it does not want this callback', '2027-01-08 17:22:42.494332+00', '2027-01-08 17:22:42.494332+00');
INSERT INTO organisation.audit_chain VALUES (1, 143, '\xc56fd60a7e04149c672d1cae25c5e6116f91cfb870d064d45d1b619384ef284a');
INSERT INTO organisation.audit_facts VALUES ('01a0f356-f101-75db-b95d-818d69e92cbf', '00000000-0000-0000-0000-000000000000', 'member_set', '01a0f356-f250-76c6-b8e9-736a5c749190', '2026-09-30 17:22:36.731381+00');
INSERT INTO organisation.audit_facts VALUES ('01a0f356-f101-75db-b95d-818d69e92cbf', '01a0f356-f27f-7127-87d4-57995e89e3ce', 'member_set', '01a0f356-f28a-7300-9be2-87951ea60fc3', '2026-09-30 17:22:36.796261+00');
INSERT INTO organisation.audit_facts VALUES ('01a0f356-f27f-7127-87d4-57995e89e3ce', '01a0f356-f27f-7127-87d4-57995e89e3ce', 'used', '01a0f356-f283-7325-96f1-596d691e7850', '2026-09-30 17:22:36.796261+00');
INSERT INTO organisation.audit_facts VALUES ('01a0f356-f334-77bf-b7e2-3375a76a462a', '00000000-0000-0000-0000-000000000000', 'client_removed', '01a0f356-f349-71b1-b35d-093ff555aea5', '2026-09-30 17:22:36.990031+00');
INSERT INTO organisation.audit_facts VALUES ('01a0f356-f334-77bf-b7e2-3375a76a462a', '00000000-0000-0000-0000-000000000000', 'used', '01a0f356-f339-74fd-82d0-96ee8b599551', '2026-09-30 17:22:36.980292+00');
INSERT INTO organisation.audit_facts VALUES ('1059d4f8-5e36-87d6-a1da-dbdb90c15833', '00000000-0000-0000-0000-000000000000', 'used', '01a0f356-f365-772e-993a-b4840eb967bd', '2026-09-30 17:22:37.017566+00');
INSERT INTO organisation.audit_facts VALUES ('1c9daccf-5f62-4a96-98ed-f3a753d17a60', '01a0f356-f27f-7127-87d4-57995e89e3ce', 'member', '01a0f356-f2f8-7088-b40c-2ecebdb1a4bf', '2026-09-30 17:22:36.908358+00');
INSERT INTO organisation.audit_records VALUES ('01a28f53-b5b5-7124-bcc5-d306148fc66c', 11, '2026-12-19 17:22:37.618115+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'invitations.create', '', '01a0f356-f27f-7127-87d4-57995e89e3ce', 'invitation', '01a28f53-b5b4-7198-bf05-b38d4a28bf0b', '01a28f53-b5b4-7198-bf05-b38d4a28bf0b', NULL, 'roles=user' || chr(10) || 'application_roles=chief', '\x7a668bf22a59e475a3034569b83b5211c1bec663c3ab25d7dcbafe624372141b', '\x9c3a71cf072548fa26af4005fe1f2360f1ab546d32c5df7d7cff01455ada8dac', true);
INSERT INTO organisation.audit_records VALUES ('01a2f12c-8c88-71c6-9e88-b1baa59b3871', 12, '2027-01-07 17:22:38.344525+00', NULL, 'usher', NULL, 'audit.prune', '', '00000000-0000-0000-0000-000000000000', 'organisation', '00000000-0000-0000-0000-000000000000', NULL, NULL, 'last_removed=10:7a668bf22a59e475a3034569b83b5211c1bec663c3ab25d7dcbafe624372141b', '\x9c3a71cf072548fa26af4005fe1f2360f1ab546d32c5df7d7cff01455ada8dac', '\x60ad88153efcc461b9b59d636d4c3a449b1ca5669a205b0ee786b32ba5e548ca', true);
INSERT INTO organisation.audit_records VALUES ('01a2f12c-8c6f-7379-a726-50fd8dcd8e32', 13, '2027-01-07 17:22:38.234276+00', NULL, 'usher', NULL, 'invitations.expire', '', '01a0f356-f27f-7127-87d4-57995e89e3ce', 'invitation', '01a28f53-b5b4-7198-bf05-b38d4a28bf0b', '01a28f53-b5b4-7198-bf05-b38d4a28bf0b', NULL, '', '\x60ad88153efcc461b9b59d636d4c3a449b1ca5669a205b0ee786b32ba5e548ca', '\xd1680a22f2e445b0ee97a40277b1b657ca828c1238f6df447e9e33f7e73fe61c', true);
INSERT INTO organisation.audit_records VALUES ('01a2f12c-8cce-7128-942c-8f97cc0d4a62', 14, '2027-01-07 17:22:38.400962+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'applications.withdraw_access', '', '01a0f356-f27f-7127-87d4-57995e89e3ce', 'invitation', '01a28f53-b5b4-7198-bf05-b38d4a28bf0b', '01a28f53-b5b4-7198-bf05-b38d4a28bf0b', NULL, 'state=revoked' || chr(10) || 'reason=access_withdrawn', '\xd1680a22f2e445b0ee97a40277b1b657ca828c1238f6df447e9e33f7e73fe61c', '\x556817b27f8be6c9a92f1f988619c6789265046e9463f923d248d46b098abdbd', true);
INSERT INTO organisation.audit_records VALUES ('01a2f12c-8cd2-7321-9180-7ab65f31e57e', 15, '2027-01-07 17:22:38.400962+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'applications.withdraw_access', '', '01a0f356-f27f-7127-87d4-57995e89e3ce', 'application_access', '1c9daccf-5f62-4a96-98ed-f3a753d17a60', NULL, NULL, 'application=1059d4f8-5e36-87d6-a1da-dbdb90c15833', '\x556817b27f8be6c9a92f1f988619c6789265046e9463f923d248d46b098abdbd', '\x3a203102764c03327581db2d3b72a3ee1570311129713c9077b103496a1514a0', true);
INSERT INTO organisation.audit_records VALUES ('01a2f12c-8ce4-7220-95d5-8155f5b6d3b0', 16, '2027-01-07 17:22:38.434564+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'invitations.create', '', '01a0f356-f27f-7127-87d4-57995e89e3ce', 'invitation', '01a2f12c-8ce3-71d9-aec9-f04549fcee05', '01a2f12c-8ce3-71d9-aec9-f04549fcee05', NULL, 'roles=user', '\x3a203102764c03327581db2d3b72a3ee1570311129713c9077b103496a1514a0', '\x745ede3760831657cd60fe689ec6e2eabea6b66366c17f5d836942146ff05622', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-e9c8-7114-9d59-302ef2a5f1a8', 17, '2027-01-08 17:22:38.658275+00', NULL, 'usher', NULL, 'invitations.remind', '', '01a0f356-f27f-7127-87d4-57995e89e3ce', 'invitation', '01a2f12c-8ce3-71d9-aec9-f04549fcee05', '01a2f12c-8ce3-71d9-aec9-f04549fcee05', NULL, '', '\x745ede3760831657cd60fe689ec6e2eabea6b66366c17f5d836942146ff05622', '\xddca0527689502154460e5693dff9d93d31ae0794de33ba69acb3b96e742b6cc', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-e9f4-7613-8c35-075c8f01a467', 18, '2027-01-08 17:22:38.704486+00', NULL, 'usher', NULL, 'platform.restore', '', '00000000-0000-0000-0000-000000000000', 'organisation', '00000000-0000-0000-0000-000000000000', NULL, NULL, '', '\xddca0527689502154460e5693dff9d93d31ae0794de33ba69acb3b96e742b6cc', '\x1e4c4b5ad299a45c0d5e502c481db81d215374c566a9cc00b81c220674cb5b40', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-ec25-722d-b42b-2d594e87c096', 19, '2027-01-08 17:22:39.258921+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'organisations.create', '', '01a2f652-ec20-760e-b48f-518fdb8c311a', 'organisation', '01a2f652-ec20-760e-b48f-518fdb8c311a', NULL, NULL, '', '\x1e4c4b5ad299a45c0d5e502c481db81d215374c566a9cc00b81c220674cb5b40', '\xd222955782a6ed82a519d50f86872291a2eb48fc1d91f142a29a5de3c5b961ac', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-ec2b-773a-8013-1c7b460c8d3c', 20, '2027-01-08 17:22:39.258921+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'members.create', '', '01a2f652-ec20-760e-b48f-518fdb8c311a', 'membership', '01a0f356-f101-75db-b95d-818d69e92cbf', NULL, NULL, 'roles=owner', '\xd222955782a6ed82a519d50f86872291a2eb48fc1d91f142a29a5de3c5b961ac', '\x26bbca62f01f44b5f1172372333c1df76f4fab947ac4715130863ab8c1aeefb0', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-ec3f-7452-9d9a-897257a7b13d', 21, '2027-01-08 17:22:39.283614+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'organisations.create', '', '01a2f652-ec39-74e3-be32-7ac5bcfe6a31', 'organisation', '01a2f652-ec39-74e3-be32-7ac5bcfe6a31', NULL, NULL, '', '\x26bbca62f01f44b5f1172372333c1df76f4fab947ac4715130863ab8c1aeefb0', '\xebdc0497f434b24476c037769d752b83ac146889637a7324ef181ee77ae8ce42', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-ec4b-7046-97c5-5aeea4072103', 22, '2027-01-08 17:22:39.302301+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'roles.create', '', '01a2f652-ec20-760e-b48f-518fdb8c311a', 'role', '01a2f652-ec46-764e-bbf0-0c453c6be587', NULL, NULL, 'key=teacher' || chr(10) || 'permissions=organisations.read members.read' || chr(10) || 'invitable=false', '\xebdc0497f434b24476c037769d752b83ac146889637a7324ef181ee77ae8ce42', '\xebe971cb21f2a608eee5e185614df84155eadd991b5f61425c7c69fadc789976', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-ec5b-7274-8180-d8c8ff956954', 23, '2027-01-08 17:22:39.32112+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'invitations.create', '', '01a2f652-ec20-760e-b48f-518fdb8c311a', 'invitation', '01a2f652-ec5a-77ca-8db2-8e3053821b43', '01a2f652-ec5a-77ca-8db2-8e3053821b43', NULL, 'roles=admin', '\xebe971cb21f2a608eee5e185614df84155eadd991b5f61425c7c69fadc789976', '\x16efc62b9d1bff3b5bac872dc69c85d0e57ae6b6d9385a94bd91aa463c4e0451', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-eccb-7591-b19f-159947a5dcbe', 24, '2027-01-08 17:22:39.422884+00', '06a72059-81ed-4394-b6fb-fb4936af7ad9', 'person', NULL, 'invitations.accept', '', '01a2f652-ec20-760e-b48f-518fdb8c311a', 'membership', '06a72059-81ed-4394-b6fb-fb4936af7ad9', '01a2f652-ec5a-77ca-8db2-8e3053821b43', NULL, 'roles=admin', '\x16efc62b9d1bff3b5bac872dc69c85d0e57ae6b6d9385a94bd91aa463c4e0451', '\x3547cc9663a8780f3cd5285e9398c97dd54972f348054fc242549cc175da4043', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-ed1f-75bf-8b5c-17b3aaf98e75', 25, '2027-01-08 17:22:39.517169+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'invitations.create', '', '01a2f652-ec39-74e3-be32-7ac5bcfe6a31', 'invitation', '01a2f652-ed1e-70e2-bdde-7944c8460d65', '01a2f652-ed1e-70e2-bdde-7944c8460d65', NULL, 'roles=teacher', '\x3547cc9663a8780f3cd5285e9398c97dd54972f348054fc242549cc175da4043', '\xc69cbd53451c00a8e430bb909b667661d2708e35042bb60d09f3a40bc678033c', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-ed72-712c-86d1-5d98c8287a04', 26, '2027-01-08 17:22:39.588901+00', 'ed7fe37f-c639-4599-ae4d-9a300f5b9cd9', 'person', NULL, 'invitations.accept', '', '01a2f652-ec39-74e3-be32-7ac5bcfe6a31', 'membership', 'ed7fe37f-c639-4599-ae4d-9a300f5b9cd9', '01a2f652-ed1e-70e2-bdde-7944c8460d65', NULL, 'roles=teacher', '\xc69cbd53451c00a8e430bb909b667661d2708e35042bb60d09f3a40bc678033c', '\x3a74daf769b415af1b5df7ba42f3c065460b7cc55a8e2bb85a68ce85fee09fe1', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-edb4-74f5-badb-1d24684967e7', 27, '2027-01-08 17:22:39.656591+00', 'ed7fe37f-c639-4599-ae4d-9a300f5b9cd9', 'person', NULL, 'access_requests.create', '', '01a2f652-ec39-74e3-be32-7ac5bcfe6a31', 'access_request', '01a2f652-edac-73b6-881c-e8ea682eb259', NULL, '01a2f652-edac-73b6-881c-e8ea682eb259', 'role:approver' || chr(10) || 'roles=approver', '\x3a74daf769b415af1b5df7ba42f3c065460b7cc55a8e2bb85a68ce85fee09fe1', '\x98dc636fcb9003e49317fa846bbfbd76a9e9551877385a9bd992fead6e1ec2ff', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-edcf-71d1-9810-6709e8c54709', 28, '2027-01-08 17:22:39.681358+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'applications.create', '', '01a2f652-ec20-760e-b48f-518fdb8c311a', 'application', '01a2f652-edc1-763a-90d0-1d4424402c7e', NULL, NULL, '', '\x98dc636fcb9003e49317fa846bbfbd76a9e9551877385a9bd992fead6e1ec2ff', '\x4180b631d6e6daeb04fd16c1a631e8e7d02426aa2a9b17b8cab971c27650b341', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-edee-7233-930d-ff1619eaead6', 29, '2027-01-08 17:22:39.71099+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'applications.grant_access', '', '01a2f652-ec39-74e3-be32-7ac5bcfe6a31', 'application_access', 'ed7fe37f-c639-4599-ae4d-9a300f5b9cd9', NULL, NULL, 'application=01a2f652-edc1-763a-90d0-1d4424402c7e' || chr(10) || 'roles=clerk', '\x4180b631d6e6daeb04fd16c1a631e8e7d02426aa2a9b17b8cab971c27650b341', '\xfccdfa71ab317d140ee121e894c1bfc1bb769fcafd26b4cb71c45662a6e41d5e', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-ee7e-750b-b0c5-9b574d58c6be', 30, '2027-01-08 17:22:39.866339+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'applications.update', '', '01a2f652-ec20-760e-b48f-518fdb8c311a', 'application', '01a2f652-edc1-763a-90d0-1d4424402c7e', NULL, NULL, 'callback_hosts' || chr(10) || 'settings=callback_hosts', '\xfccdfa71ab317d140ee121e894c1bfc1bb769fcafd26b4cb71c45662a6e41d5e', '\x8cd0d2d1b91420b56f1fab751cb22c15c677b26ccc977c0a56435f5d66e718c9', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-f8d7-77c8-94ca-4c9636c15326', 68, '2027-01-08 17:22:42.517185+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'invitations.create', '', '01a0f356-f27f-7127-87d4-57995e89e3ce', 'invitation', '01a2f652-f8d6-749e-bcc6-e308cabd4ba0', '01a2f652-f8d6-749e-bcc6-e308cabd4ba0', NULL, 'roles=user', '\xdef717ff7a562913ee7bf45c354953190ecff9a13f82f418db8b7988bda0fa73', '\xf85375b0e2ecd9812dab9e885d34e1bd676a257ac075c35c4ef9c81c79481bad', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-f960-72c9-955c-eb8d76722bcc', 70, '2027-01-08 17:22:42.645045+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'applications.grant_access', '', '01a0f356-f27f-7127-87d4-57995e89e3ce', 'application_access', 'cd4c5b76-45d8-4ca7-9d0f-713d1843a3cf', NULL, NULL, 'application=1059d4f8-5e36-87d6-a1da-dbdb90c15833' || chr(10) || 'roles=chief', '\x46b434bdf28868bc1ca0309924a74d221d96bc3aea73c5355218ce0a30c9dd04', '\xcec498f7a46c898f47c3ec6215138d9c4a997a973e2d3af2513fec469543f5f9', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-f969-75cc-a737-82351e65f712', 71, '2027-01-08 17:22:42.662795+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'access_reviews.create', '', '01a0f356-f27f-7127-87d4-57995e89e3ce', 'organisation', '01a0f356-f27f-7127-87d4-57995e89e3ce', NULL, NULL, 'review=01a2f652-f968-71af-a147-b2a016fe18d2', '\xcec498f7a46c898f47c3ec6215138d9c4a997a973e2d3af2513fec469543f5f9', '\x611614a28b6af9d5690c4499c653b9186ad3eab6c7fece5238e5b45268354bf5', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-f9b3-72db-a7d5-355eaf75b4cf', 72, '2027-01-08 17:22:42.731076+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'access_reviews.decide', '', '01a0f356-f27f-7127-87d4-57995e89e3ce', 'membership', 'cd4c5b76-45d8-4ca7-9d0f-713d1843a3cf', NULL, NULL, 'review=01a2f652-f968-71af-a147-b2a016fe18d2' || chr(10) || 'decision=keep', '\x611614a28b6af9d5690c4499c653b9186ad3eab6c7fece5238e5b45268354bf5', '\xdacbf43cdc395f0cbc2f4cd19b9ef1ff3f8d82cfdd0644723bbc863a5098ab89', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-ee92-74b1-987a-fe2a7786cc2e', 31, '2027-01-08 17:22:39.887272+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'invitations.create', '', '01a2f652-ec39-74e3-be32-7ac5bcfe6a31', 'invitation', '01a2f652-ee90-70f5-9fd4-151498ecac51', '01a2f652-ee90-70f5-9fd4-151498ecac51', NULL, 'roles=user', '\x8cd0d2d1b91420b56f1fab751cb22c15c677b26ccc977c0a56435f5d66e718c9', '\x0829550f07748ccab9d1df5ca3291cc715c1a2b8d14129e80b4011d9328f94e4', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-eead-70e8-a91a-f691fbda3a95', 32, '2027-01-08 17:22:39.913174+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'invitations.revoke', '', '01a2f652-ec39-74e3-be32-7ac5bcfe6a31', 'invitation', '01a2f652-ee90-70f5-9fd4-151498ecac51', '01a2f652-ee90-70f5-9fd4-151498ecac51', NULL, '', '\x0829550f07748ccab9d1df5ca3291cc715c1a2b8d14129e80b4011d9328f94e4', '\xfb2798b517d39afe89a2317aba9453bc5b475eba9e0ce8d4b6449fe1231b9e3d', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-eefa-7666-847b-26af5c055353', 33, '2027-01-08 17:22:39.981571+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'organisations.create', '', '01a2f652-eef3-71d3-b6da-4ae9e20e9d6b', 'organisation', '01a2f652-eef3-71d3-b6da-4ae9e20e9d6b', NULL, NULL, '', '\xfb2798b517d39afe89a2317aba9453bc5b475eba9e0ce8d4b6449fe1231b9e3d', '\x950e36fecd9669841986a406e4b13cc88bbcb8e01a67f3c281c172ce1af6a88e', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-ef08-7008-b759-87b57ecbadd0', 34, '2027-01-08 17:22:40.006696+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'invitations.create', '', '01a2f652-eef3-71d3-b6da-4ae9e20e9d6b', 'invitation', '01a2f652-ef07-7703-aea6-26212b9f0b5e', '01a2f652-ef07-7703-aea6-26212b9f0b5e', NULL, 'roles=user', '\x950e36fecd9669841986a406e4b13cc88bbcb8e01a67f3c281c172ce1af6a88e', '\x7ce6dd89439f3301404626afd178912faad08151466fe25863803885e2a5955a', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-f0ef-7713-99e6-56ddd903deb5', 38, '2027-01-08 17:22:40.491737+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'organisations.update', '', '01a2f652-eef3-71d3-b6da-4ae9e20e9d6b', 'organisation', '01a2f652-eef3-71d3-b6da-4ae9e20e9d6b', NULL, NULL, 'appearance.colour appearance.time_zone sign_in_policy.password_accounts sign_in_policy.sign_in_factor' || chr(10) || 'settings=sign_in_factor is_factor_exception password_accounts is_password_exception minimum_factor minimum_passwords colour time_zone' || chr(10) || 'sign_in_factor_before=inherit' || chr(10) || 'sign_in_factor=strong' || chr(10) || 'password_accounts_before=inherit' || chr(10) || 'password_accounts=refused', '\xb029b10b9b6baad3a732c086db763204c3734b1ce80cb803ecd5b79e3069baef', '\x2c666fd5b42890c4577e85af08a293a14100db256c9dc28eaa3246a08b9223ad', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-f101-7715-87cc-1e26e3e4b3d7', 39, '2027-01-08 17:22:40.510661+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'organisations.update', '', '01a2f652-eef3-71d3-b6da-4ae9e20e9d6b', 'organisation', '01a2f652-eef3-71d3-b6da-4ae9e20e9d6b', NULL, NULL, 'logo', '\x2c666fd5b42890c4577e85af08a293a14100db256c9dc28eaa3246a08b9223ad', '\xfa4b6fecbabafb4da0812af2aec7efe11b3d9673bfa97955028eb12d247ac4b0', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-f113-70f0-bdb9-8eca8662fa55', 40, '2027-01-08 17:22:40.526376+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'directories.create', '', '00000000-0000-0000-0000-000000000000', 'directory', '01a2f652-f107-74b2-a362-09b3cb6c2fe1', NULL, NULL, '', '\xfa4b6fecbabafb4da0812af2aec7efe11b3d9673bfa97955028eb12d247ac4b0', '\x8e92bcb35b1cbfc45427212811d227cdc297800a87a4389e382658070055b334', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-f11e-71cc-afda-699b19aa0ad3', 41, '2027-01-08 17:22:40.539619+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'invitations.create', '', '01a2f652-ec39-74e3-be32-7ac5bcfe6a31', 'invitation', '01a2f652-f11c-74dc-b70e-3eb56ba6005e', '01a2f652-f11c-74dc-b70e-3eb56ba6005e', NULL, 'roles=user', '\x8e92bcb35b1cbfc45427212811d227cdc297800a87a4389e382658070055b334', '\x8bef08e5b528bdbf3517f357d26b6afa94e84b7f272f977928404a1710250f0b', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-f161-7075-a76b-a512f6a4a4b0', 42, '2027-01-08 17:22:40.595714+00', 'b243955d-2ce6-4f91-9b9d-44a213c2a92b', 'person', NULL, 'users.update', '', '00000000-0000-0000-0000-000000000000', 'user', 'b243955d-2ce6-4f91-9b9d-44a213c2a92b', NULL, NULL, 'field=directory_id', '\x8bef08e5b528bdbf3517f357d26b6afa94e84b7f272f977928404a1710250f0b', '\xf41e1c36c92211bf4bdfac01907a23c4ba019531519cd0cfe9ed761a7636e2fe', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-f210-748b-9ede-bc6f37672625', 45, '2027-01-08 17:22:40.784517+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'group_mappings.create', 'ORGANISATION_NOT_FOUND', '00000000-0000-0000-0000-000000000000', '', NULL, NULL, NULL, '', '\x806d247369334ad8255a52bb38bca5ac7ef07cb6c2564f6ef9f5f024484de601', '\xe0183e7629da00c07ce27bb280956066f022bfc13c43dbd0b80a36b3cf191e60', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-f21e-756e-aa48-a7715761ff3e', 46, '2027-01-08 17:22:40.794709+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'directories.update', '', '00000000-0000-0000-0000-000000000000', 'directory', '01a2f652-f107-74b2-a362-09b3cb6c2fe1', NULL, NULL, 'field=resource_key', '\xe0183e7629da00c07ce27bb280956066f022bfc13c43dbd0b80a36b3cf191e60', '\xd5b530cb38faf231fa86ac3e68d480b9f9f6b51f5800d39dcfe45d9aae8a7348', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-f23a-707d-a061-afcb5dc4f7ae', 49, '2027-01-08 17:22:40.820771+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'roles.create', '', '01a2f652-f221-7287-8f87-6195e69e7d43', 'role', '01a2f652-f234-7630-9a85-7784359e3edb', NULL, NULL, 'key=clerk' || chr(10) || 'permissions=organisations.read members.read' || chr(10) || 'invitable=false', '\x7f8e01945228387879397e858fd00daa7e9a2b199dd041919cdb3f13f4cd072c', '\xbe4e34835a4ee9fa6cebad5c14fea8be3dd55cb09020b660950400d87d4e2690', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-f245-7430-b56f-a4191c3bd41a', 50, '2027-01-08 17:22:40.831607+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'applications.create', '', '01a2f652-f221-7287-8f87-6195e69e7d43', 'application', '01a2f652-f23f-73ea-8e17-39397885f165', NULL, NULL, '', '\xbe4e34835a4ee9fa6cebad5c14fea8be3dd55cb09020b660950400d87d4e2690', '\x471428c8c496341dd97aef4718a3b278775c75e28f88f6e11dec2e7eaca0fbd5', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-f254-730d-b8a4-04eb92b5b413', 51, '2027-01-08 17:22:40.848016+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'roles.create', '', '01a2f652-f221-7287-8f87-6195e69e7d43', 'role', '01a2f652-f24f-75c2-9c2c-e19774fabced', NULL, NULL, 'key=editor' || chr(10) || 'permissions=pages.edit' || chr(10) || 'invitable=false', '\x471428c8c496341dd97aef4718a3b278775c75e28f88f6e11dec2e7eaca0fbd5', '\x224963a1e1cff5a137456b64937143ced24a5225ca5351c8eace4987fe085ae1', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-f274-75f3-9e38-bce93fd8e3d4', 52, '2027-01-08 17:22:40.880998+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'service_accounts.create', '', '00000000-0000-0000-0000-000000000000', 'service_account', '01a2f652-f26f-709a-b7c3-30e2432a7610', NULL, NULL, '', '\x224963a1e1cff5a137456b64937143ced24a5225ca5351c8eace4987fe085ae1', '\x8f60e61c4de5d3ec9af49a017f1671e24c19186796d7770a420dbc75db708c56', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-f283-7278-8a2f-d66345eb539e', 53, '2027-01-08 17:22:40.892786+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'members.create', '', '01a2f652-f221-7287-8f87-6195e69e7d43', 'membership', '01a2f652-f26f-709a-b7c3-30e2432a7610', NULL, NULL, 'roles=clerk', '\x8f60e61c4de5d3ec9af49a017f1671e24c19186796d7770a420dbc75db708c56', '\xae7bd28b68756dede744c9397263f821c809954794b14a5f0b5bbdc7330d04c9', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-f29b-75ba-b5e5-89f309807b2a', 54, '2027-01-08 17:22:40.911755+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'group_mappings.create', '', '01a2f652-f221-7287-8f87-6195e69e7d43', 'group_mapping', '01a2f652-f291-70a3-8078-bad6c3ecfeb5', NULL, NULL, 'group=Clerks' || chr(10) || 'roles=clerk' || chr(10) || 'gaining=0' || chr(10) || 'losing=0', '\xae7bd28b68756dede744c9397263f821c809954794b14a5f0b5bbdc7330d04c9', '\x071fefacda8ee33a194af2aa5f4365c5ca43e477b44837c72078691196081df5', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-f2a8-747d-816a-fa487778eb61', 55, '2027-01-08 17:22:40.934528+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'invitations.create', '', '01a2f652-f221-7287-8f87-6195e69e7d43', 'invitation', '01a2f652-f2a7-75b7-8f83-dfe5b3df5240', '01a2f652-f2a7-75b7-8f83-dfe5b3df5240', NULL, 'roles=clerk', '\x071fefacda8ee33a194af2aa5f4365c5ca43e477b44837c72078691196081df5', '\x654d4d7ffb3eb84b67fa8e07c5e5ad67808ec5a03329cc1a8c42b903a2ec6c19', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-f469-75ee-b461-92890bd215d2', 64, '2027-01-08 17:22:41.373926+00', '01a2f652-f107-74b2-a362-09b3cb6c2fe1', 'service_account', NULL, 'groups.create', '', '00000000-0000-0000-0000-000000000000', 'group', '01a2f652-f467-76ea-974a-0b068758211e', NULL, NULL, 'added=2' || chr(10) || 'removed=0' || chr(10) || 'added_ids=1b8ac14b-6d7d-454d-b819-0a7f9cd0a493 d0c5177d-4780-4997-96a1-83182c2de5fc', '\x32d629abfbf3eef287b2817a717da41e3eaca2fd1da9ab9fa09a11c2cad440f6', '\x7c0d9331f5cf03d309941d3fcc0bec0cf9f46441b24777dcbae8dd68a3730721', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-f475-7452-9354-106eacb8e854', 65, '2027-01-08 17:22:41.387141+00', '01a2f652-f107-74b2-a362-09b3cb6c2fe1', 'service_account', NULL, 'members.create', '', '01a2f652-f221-7287-8f87-6195e69e7d43', 'membership', 'd0c5177d-4780-4997-96a1-83182c2de5fc', NULL, NULL, 'roles=clerk', '\x7c0d9331f5cf03d309941d3fcc0bec0cf9f46441b24777dcbae8dd68a3730721', '\x83ca9cfabf4f03da8ea4f549b8499b2f076a36cb5bbf7b791c4735949a4f2179', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-fb57-711e-8867-3e4305a0e08e', 89, '2027-01-08 17:22:43.15674+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'applications.create', '', '00000000-0000-0000-0000-000000000000', 'application', '01a2f652-fb54-73b6-ac03-71bb3c2eeff9', NULL, NULL, '', '\x02db18f6acd069c5600241311f00082486503a8617ae12116f8a49812a4dd919', '\xb65726666eab81b7672faf2033bf5ba73e1b0425dea04ff602f5b59d9bf51c09', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-fb60-7697-b946-8dbf9008f260', 90, '2027-01-08 17:22:43.16571+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'roles.create', '', '00000000-0000-0000-0000-000000000000', 'role', '01a2f652-fb5d-7536-a144-436379f5ea79', NULL, NULL, 'key=head' || chr(10) || 'permissions=entries.read' || chr(10) || 'invitable=false' || chr(10) || 'given_below=true' || chr(10) || 'applies_below=true', '\xb65726666eab81b7672faf2033bf5ba73e1b0425dea04ff602f5b59d9bf51c09', '\xb90b4e8001d00c4f24a0a536b9a3bb9fb9d83f5f60ff463a5d04fe35fcdab781', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-fb6b-75f8-b10e-4c19d7d259a0', 91, '2027-01-08 17:22:43.173338+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'applications.book', '', '01a2f652-fa8a-70e1-9ee2-4a2a76f21558', 'application', '01a2f652-fb54-73b6-ac03-71bb3c2eeff9', NULL, NULL, '', '\xb90b4e8001d00c4f24a0a536b9a3bb9fb9d83f5f60ff463a5d04fe35fcdab781', '\x67c85ae260603dd1f65eecba59f073a9039810dd7d463fc29a3f9f6912140c10', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-fb7f-728b-a4f0-80b6fcc9b9ec', 92, '2027-01-08 17:22:43.186173+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'applications.grant_access', '', '01a2f652-fa8a-70e1-9ee2-4a2a76f21558', 'application_access', 'afe2d7c4-3bfb-4333-888b-c24ef16ca5cc', NULL, NULL, 'application=01a2f652-fb54-73b6-ac03-71bb3c2eeff9' || chr(10) || 'roles=head', '\x67c85ae260603dd1f65eecba59f073a9039810dd7d463fc29a3f9f6912140c10', '\xc96f52a2c217b8e4bb3b6e1842b8b72cf078009020dea0dd2a79cf6762c29618', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-fb8f-73c5-a199-457a101aa652', 93, '2027-01-08 17:22:43.212737+00', 'afe2d7c4-3bfb-4333-888b-c24ef16ca5cc', 'person', NULL, 'service_accounts.create', '', '01a2f652-fa8a-70e1-9ee2-4a2a76f21558', 'service_account', '01a2f652-fb8a-7768-90ca-dce1dd72190f', NULL, NULL, '', '\xc96f52a2c217b8e4bb3b6e1842b8b72cf078009020dea0dd2a79cf6762c29618', '\x90311edc52a9d3fd6898ef90bf09729d85f0fe225301257d21469f97ef450dbb', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-f04f-77f7-8566-682d4ef2f48e', 35, '2027-01-08 17:22:40.325398+00', '2a201c79-0ab4-4041-a575-dd58cb4c9141', 'person', NULL, 'invitations.accept', '', '01a2f652-eef3-71d3-b6da-4ae9e20e9d6b', 'membership', '2a201c79-0ab4-4041-a575-dd58cb4c9141', '01a2f652-ef07-7703-aea6-26212b9f0b5e', NULL, 'roles=user', '\x7ce6dd89439f3301404626afd178912faad08151466fe25863803885e2a5955a', '\x83af4d07f86591cddc75c259cd8405de650068d26df70047d1c933615261aacb', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-f0cc-7006-adfd-ae355be886ce', 36, '2027-01-08 17:22:40.443365+00', '2a201c79-0ab4-4041-a575-dd58cb4c9141', 'person', NULL, 'users.update', '', '00000000-0000-0000-0000-000000000000', 'user', '2a201c79-0ab4-4041-a575-dd58cb4c9141', NULL, NULL, 'field=factors', '\x83af4d07f86591cddc75c259cd8405de650068d26df70047d1c933615261aacb', '\x9a2876c5a45da90c3b27cf80af8cceaa5317777fb3f058dff8156ea1037eb8b6', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-f0ef-7713-99e6-56db4a9830d5', 37, '2027-01-08 17:22:40.483462+00', '2a201c79-0ab4-4041-a575-dd58cb4c9141', 'person', NULL, 'users.update', '', '00000000-0000-0000-0000-000000000000', 'user', '2a201c79-0ab4-4041-a575-dd58cb4c9141', NULL, NULL, 'field=factors', '\x9a2876c5a45da90c3b27cf80af8cceaa5317777fb3f058dff8156ea1037eb8b6', '\xb029b10b9b6baad3a732c086db763204c3734b1ce80cb803ecd5b79e3069baef', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-f161-7075-a76b-a5149f39701d', 43, '2027-01-08 17:22:40.603274+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'roles.create', '', '01a2f652-ec20-760e-b48f-518fdb8c311a', 'role', '01a2f652-f15b-747f-922a-4a964e74c20c', NULL, NULL, 'key=auditor' || chr(10) || 'permissions=' || chr(10) || 'invitable=false', '\xf41e1c36c92211bf4bdfac01907a23c4ba019531519cd0cfe9ed761a7636e2fe', '\x24b1beb440762c675eb990dd490884d123d6b3736c3e1b63f711dbdbf24d9398', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-f172-723d-bfcd-cce4b930cb5c', 44, '2027-01-08 17:22:40.624528+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'invitations.create', '', '01a2f652-ec39-74e3-be32-7ac5bcfe6a31', 'invitation', '01a2f652-f171-7768-b276-91c2cc006d19', '01a2f652-f171-7768-b276-91c2cc006d19', NULL, 'roles=user' || chr(10) || 'application_roles=auditor', '\x24b1beb440762c675eb990dd490884d123d6b3736c3e1b63f711dbdbf24d9398', '\x806d247369334ad8255a52bb38bca5ac7ef07cb6c2564f6ef9f5f024484de601', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-f224-7128-9b19-4db6b95fbf67', 47, '2027-01-08 17:22:40.799623+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'organisations.create', '', '01a2f652-f221-7287-8f87-6195e69e7d43', 'organisation', '01a2f652-f221-7287-8f87-6195e69e7d43', NULL, NULL, '', '\xd5b530cb38faf231fa86ac3e68d480b9f9f6b51f5800d39dcfe45d9aae8a7348', '\x34e5c9f821d25ea03252025f96fe0829877251fd0915e3beb99c7882227366f6', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-f228-77d0-922e-04b25e6521b1', 48, '2027-01-08 17:22:40.799623+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'members.create', '', '01a2f652-f221-7287-8f87-6195e69e7d43', 'membership', '01a0f356-f101-75db-b95d-818d69e92cbf', NULL, NULL, 'roles=owner', '\x34e5c9f821d25ea03252025f96fe0829877251fd0915e3beb99c7882227366f6', '\x7f8e01945228387879397e858fd00daa7e9a2b199dd041919cdb3f13f4cd072c', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-f32e-7043-84c4-cb289b730b30', 56, '2027-01-08 17:22:41.048071+00', NULL, 'usher', NULL, 'members.create', '', '01a2f652-f221-7287-8f87-6195e69e7d43', 'membership', 'ecc7af8f-95c7-48b9-8cd2-69c87e96aefa', NULL, NULL, 'roles=clerk', '\x654d4d7ffb3eb84b67fa8e07c5e5ad67808ec5a03329cc1a8c42b903a2ec6c19', '\x8847ac85300bdebb707b1279beaaef3c10cb8c49b65eb93eb80a5e6c90673d26', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-f32e-7043-84c4-cb29c3ec5dbd', 57, '2027-01-08 17:22:41.048071+00', NULL, 'usher', NULL, 'members.create', '', '01a2f652-f221-7287-8f87-6195e69e7d43', 'membership', '2c17181d-9de0-45f1-9484-7b1b23797ee4', NULL, NULL, 'roles=clerk', '\x8847ac85300bdebb707b1279beaaef3c10cb8c49b65eb93eb80a5e6c90673d26', '\x7c50fdaf062d3b180144c63359329c0da92967cce0f0e4fa42149c6cc2ba86cb', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-f32e-7043-84c4-cb2a75c87a82', 58, '2027-01-08 17:22:41.048071+00', NULL, 'usher', NULL, 'users.import', '', '00000000-0000-0000-0000-000000000000', 'user', 'ecc7af8f-95c7-48b9-8cd2-69c87e96aefa', NULL, NULL, 'source=old', '\x7c50fdaf062d3b180144c63359329c0da92967cce0f0e4fa42149c6cc2ba86cb', '\x07ad4b6c3d5dac0cc1918392b7f17bdeab6f00ffe6993532a59be8d223fa32f3', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-f32e-7043-84c4-cb2b17b38439', 59, '2027-01-08 17:22:41.048071+00', NULL, 'usher', NULL, 'users.import', '', '00000000-0000-0000-0000-000000000000', 'user', '2c17181d-9de0-45f1-9484-7b1b23797ee4', NULL, NULL, 'source=old', '\x07ad4b6c3d5dac0cc1918392b7f17bdeab6f00ffe6993532a59be8d223fa32f3', '\x6d093a32ddddca45a2087a29d8dd213ee74a570315db0d45731fbdb20240614a', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-f42e-7421-b2c2-76afc0aa6842', 60, '2027-01-08 17:22:41.321999+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'directories.update', '', '00000000-0000-0000-0000-000000000000', 'directory', '01a2f652-f107-74b2-a362-09b3cb6c2fe1', NULL, NULL, 'field=scim_token', '\x6d093a32ddddca45a2087a29d8dd213ee74a570315db0d45731fbdb20240614a', '\x2169caacbec8eadbacb065c1488c32e677e24e5270c1021cc3645f1aabf0c3b4', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-f440-756b-8dd7-49805609c210', 61, '2027-01-08 17:22:41.334173+00', '01a2f652-f107-74b2-a362-09b3cb6c2fe1', 'service_account', NULL, 'users.provision', '', '00000000-0000-0000-0000-000000000000', 'user', 'd0c5177d-4780-4997-96a1-83182c2de5fc', NULL, NULL, 'field=provisioned_by_id', '\x2169caacbec8eadbacb065c1488c32e677e24e5270c1021cc3645f1aabf0c3b4', '\x4b83056c7fe592340e5c39d9a6b005019c46430a7b32290ad8db1644fcebf099', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-f44d-75fe-97c7-8a6419c04dba', 62, '2027-01-08 17:22:41.349876+00', '01a2f652-f107-74b2-a362-09b3cb6c2fe1', 'service_account', NULL, 'users.provision', '', '00000000-0000-0000-0000-000000000000', 'user', '1b8ac14b-6d7d-454d-b819-0a7f9cd0a493', NULL, NULL, 'field=provisioned_by_id', '\x4b83056c7fe592340e5c39d9a6b005019c46430a7b32290ad8db1644fcebf099', '\xa0fa65aa6fdaac101eb147ae434410b75f1481e78f452d378cf127efe480dc13', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-f45b-72d6-8e01-2a44458c36ab', 63, '2027-01-08 17:22:41.364198+00', '01a2f652-f107-74b2-a362-09b3cb6c2fe1', 'service_account', NULL, 'users.suspend', '', '00000000-0000-0000-0000-000000000000', 'user', '1b8ac14b-6d7d-454d-b819-0a7f9cd0a493', NULL, NULL, '', '\xa0fa65aa6fdaac101eb147ae434410b75f1481e78f452d378cf127efe480dc13', '\x32d629abfbf3eef287b2817a717da41e3eaca2fd1da9ab9fa09a11c2cad440f6', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-f89a-7246-8122-2bf7c9949709', 66, '2027-01-08 17:22:42.45432+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'applications.update', '', '01a2f652-f221-7287-8f87-6195e69e7d43', 'application', '01a2f652-f23f-73ea-8e17-39397885f165', NULL, NULL, 'callback_hosts access_url' || chr(10) || 'settings=callback_hosts access_url', '\x83ca9cfabf4f03da8ea4f549b8499b2f076a36cb5bbf7b791c4735949a4f2179', '\x445ece40a300e03a8dc8acbc48346504b2a8185e90064579517748cca8c4479e', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-f8b3-733a-8479-45bc1b8aaee7', 67, '2027-01-08 17:22:42.471771+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'applications.grant_access', '', '01a2f652-f221-7287-8f87-6195e69e7d43', 'application_access', 'ecc7af8f-95c7-48b9-8cd2-69c87e96aefa', NULL, NULL, 'application=01a2f652-f23f-73ea-8e17-39397885f165' || chr(10) || 'roles=editor', '\x445ece40a300e03a8dc8acbc48346504b2a8185e90064579517748cca8c4479e', '\xdef717ff7a562913ee7bf45c354953190ecff9a13f82f418db8b7988bda0fa73', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-f922-720d-8e52-8ae2ba92841b', 69, '2027-01-08 17:22:42.584821+00', 'cd4c5b76-45d8-4ca7-9d0f-713d1843a3cf', 'person', NULL, 'invitations.accept', '', '01a0f356-f27f-7127-87d4-57995e89e3ce', 'membership', 'cd4c5b76-45d8-4ca7-9d0f-713d1843a3cf', '01a2f652-f8d6-749e-bcc6-e308cabd4ba0', NULL, 'roles=user', '\xf85375b0e2ecd9812dab9e885d34e1bd676a257ac075c35c4ef9c81c79481bad', '\x46b434bdf28868bc1ca0309924a74d221d96bc3aea73c5355218ce0a30c9dd04', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-fa1e-7617-97f5-bfb8881efede', 76, '2027-01-08 17:22:42.837202+00', '01a2f652-f107-74b2-a362-09b3cb6c2fe1', 'service_account', NULL, 'users.suspend', '', '00000000-0000-0000-0000-000000000000', 'user', 'e95a678d-64be-41c8-9d31-9635e9664510', NULL, NULL, '', '\xe262756e160ad38199ecb2f428c4c77f6fe45ecec28efd91197866626368420d', '\xc4f3abe4031e2e82f340198e52ef63ab748f3de02cc9c0bf97e6464c4654aa1d', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-fa45-7488-bf0b-1e235271c476', 77, '2027-01-08 17:22:42.882723+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'service_accounts.create', '', '00000000-0000-0000-0000-000000000000', 'service_account', '01a2f652-fa41-7014-8f31-6b01723462cf', NULL, NULL, 'added_scopes=permissions.check' || chr(10) || 'workload_issuer=kubernetes' || chr(10) || 'workload_subject=system:serviceaccount:shop:billing', '\xc4f3abe4031e2e82f340198e52ef63ab748f3de02cc9c0bf97e6464c4654aa1d', '\xbd44dfea491bc88ee6bc57ba5afa09182401d71a68b1c40bcb3c3f7b95f62786', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-fa4b-7597-8d86-f2e0d3b22a45', 78, '2027-01-08 17:22:42.88744+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'organisations.create', '', '01a2f652-fa49-700e-aae7-58c326bac7e7', 'organisation', '01a2f652-fa49-700e-aae7-58c326bac7e7', NULL, NULL, '', '\xbd44dfea491bc88ee6bc57ba5afa09182401d71a68b1c40bcb3c3f7b95f62786', '\x2f06a875c4a173c6d4686a5894e3c88140d2c01ff749987ddae416f53b1a755b', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-fa4e-706c-8b25-f69e8cbd1a12', 79, '2027-01-08 17:22:42.88744+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'members.create', '', '01a2f652-fa49-700e-aae7-58c326bac7e7', 'membership', '01a0f356-f101-75db-b95d-818d69e92cbf', NULL, NULL, 'roles=owner', '\x2f06a875c4a173c6d4686a5894e3c88140d2c01ff749987ddae416f53b1a755b', '\x99cd6b16f9faebac8e2a22a4057a4f1e8d0e7b040ce0dad73fdc3bd4c6241e9e', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-fa83-77c1-86f9-e66578c12b1d', 81, '2027-01-08 17:22:42.94156+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'organisations.schedule_deletion', '', '01a2f652-fa49-700e-aae7-58c326bac7e7', 'organisation', '01a2f652-fa49-700e-aae7-58c326bac7e7', NULL, NULL, 'erase_accounts=true', '\xdf90547907ce514d0e6a858e4fb30ea2223df282293c0481877e0b558dae7c2a', '\x352499d45d499e2f6e25ad324a6101b5d8c51d598454383f55e423e2b20c288d', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-fa8c-725d-8861-f8fdfac782a6', 82, '2027-01-08 17:22:42.952715+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'organisations.create', '', '01a2f652-fa8a-70e1-9ee2-4a2a76f21558', 'organisation', '01a2f652-fa8a-70e1-9ee2-4a2a76f21558', NULL, NULL, '', '\x352499d45d499e2f6e25ad324a6101b5d8c51d598454383f55e423e2b20c288d', '\xdd253829055751b1f5c282312e1ee472af7bf2c4678705fd0c0cb75b47f22a75', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-fb38-72f0-a58c-b72fd956294d', 87, '2027-01-08 17:22:43.118443+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'members.update', '', '01a2f652-fa8a-70e1-9ee2-4a2a76f21558', 'membership', 'afe2d7c4-3bfb-4333-888b-c24ef16ca5cc', NULL, NULL, 'changed=attributes' || chr(10) || 'before=owner' || chr(10) || 'roles=owner', '\x3ad1ad056eab2470aa920c183c20b6f6acae08c6b9526256b27706c47e8006bb', '\x145cffd48683909f89b407a61be611816ee9e10e421a55348e31c2331f019135', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-fb4e-7381-b213-c31706d73786', 88, '2027-01-08 17:22:43.136942+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'organisations.update', '', '01a2f652-fa8a-70e1-9ee2-4a2a76f21558', 'organisation', '01a2f652-fa8a-70e1-9ee2-4a2a76f21558', NULL, NULL, 'attributes reserved_roles' || chr(10) || 'settings=reserved_roles attributes' || chr(10) || 'roles=approver' || chr(10) || 'before=', '\x145cffd48683909f89b407a61be611816ee9e10e421a55348e31c2331f019135', '\x02db18f6acd069c5600241311f00082486503a8617ae12116f8a49812a4dd919', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-fbc6-7220-8aca-68bb8928cb60', 97, '2027-01-08 17:22:43.261138+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'applications.grant_access', '', '01a2f652-fa8a-70e1-9ee2-4a2a76f21558', 'application_access', 'afe2d7c4-3bfb-4333-888b-c24ef16ca5cc', NULL, NULL, 'application=01a2f652-fbaf-736e-b683-dee11de654c3' || chr(10) || 'roles=user', '\x8e992b7293fddb0cba7a74e0e70a20960bf7a2433387311c4d7ad4a1e4d1de03', '\xf035eebb2eba1e27251dd5a6b9e2f016d172ad866ef862fc4d05fd6794a69bb9', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-fc5f-7135-aadd-0c9095405c1f', 100, '2027-01-08 17:22:43.41347+00', '7773d96a-5646-41f2-9c1b-679e198c1756', 'person', NULL, 'users.update', '', '00000000-0000-0000-0000-000000000000', 'user', '7773d96a-5646-41f2-9c1b-679e198c1756', NULL, NULL, 'field=identity_linked' || chr(10) || 'linked_identity=01a2f652-fc4f-73f4-9cba-da7d660cbb4e', '\x2f443e1364fd4b001bf0b6c7cf3a7e1b1bc8e2b295777c43acdc798dd0251a19', '\x045eef3632cddf4b43d843190584b43bd2d5bad5e43b3e7f8ad2d4d9679448ac', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-fca5-7013-982f-78085d1334de', 102, '2027-01-08 17:22:43.489505+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'organisations.create', '', '01a2f652-fca3-709e-a2a5-777ba1abf81f', 'organisation', '01a2f652-fca3-709e-a2a5-777ba1abf81f', NULL, NULL, '', '\xfb4a1e78ebb8f38a514f1a50bf238a64011eccd9f82b83a458a810f61a341b25', '\x51c889f41fd2ed82eb83943d69ffec15354bdc4e71a41a83c1f65761f0367706', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-fca8-77d7-b57a-e2a847cd4843', 103, '2027-01-08 17:22:43.489505+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'members.create', '', '01a2f652-fca3-709e-a2a5-777ba1abf81f', 'membership', '01a0f356-f101-75db-b95d-818d69e92cbf', NULL, NULL, 'roles=owner', '\x51c889f41fd2ed82eb83943d69ffec15354bdc4e71a41a83c1f65761f0367706', '\x8d601f19e71f13604e8d39e08aa8331c4adfc24fdad384f49293adeca67a9587', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-fcf9-73f5-b7ad-35930fb94309', 105, '2027-01-08 17:22:43.569329+00', '9dca13a7-4506-49dc-b006-0e051038a670', 'person', NULL, 'invitations.accept', '', '01a2f652-fca3-709e-a2a5-777ba1abf81f', 'membership', '9dca13a7-4506-49dc-b006-0e051038a670', '01a2f652-fcb5-759a-9eb4-e6591e607bbf', NULL, 'roles=admin', '\x036637fbbba3b44f5a62415baa1ddcbbb0446506b96ae40a03ed2b9d4c9c5e39', '\x79cd9c7a3dcd3bb90f704ada339d8890d23c6ca2a8d3c9e85bb95541395e99e3', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-fd31-709d-8d6f-e44d42d571e9', 106, '2027-01-08 17:22:43.628144+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'organisations.suspend', '', '01a2f652-fca3-709e-a2a5-777ba1abf81f', 'organisation', '01a2f652-fca3-709e-a2a5-777ba1abf81f', NULL, NULL, '', '\x79cd9c7a3dcd3bb90f704ada339d8890d23c6ca2a8d3c9e85bb95541395e99e3', '\x1f00759deee3ab4cf112448a8c078fdc1f6d246a3ffd30916ceb1c8b5ad5ad95', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-fd3d-7443-a787-b985ba72402f', 107, '2027-01-08 17:22:43.641665+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'organisations.create', '', '01a2f652-fd3b-7573-a984-b123e0c12df9', 'organisation', '01a2f652-fd3b-7573-a984-b123e0c12df9', NULL, NULL, '', '\x1f00759deee3ab4cf112448a8c078fdc1f6d246a3ffd30916ceb1c8b5ad5ad95', '\x279c9b8595925bfc6b4192f8dac44aa7fc986420a477250aa034771562719c9c', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-fd40-70ca-876a-78f1667703c6', 108, '2027-01-08 17:22:43.641665+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'members.create', '', '01a2f652-fd3b-7573-a984-b123e0c12df9', 'membership', '01a0f356-f101-75db-b95d-818d69e92cbf', NULL, NULL, 'roles=owner', '\x279c9b8595925bfc6b4192f8dac44aa7fc986420a477250aa034771562719c9c', '\x1c2f65ef4ef240963c1340cc1cba18e2f1f37797024a7e7d8b6daac6aa4aff0d', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-fd4e-710a-9cb2-430c4dc7b7e2', 109, '2027-01-08 17:22:43.654619+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'organisations.create', '', '01a2f652-fd4a-74e4-a484-24632b79163f', 'organisation', '01a2f652-fd4a-74e4-a484-24632b79163f', NULL, NULL, '', '\x1c2f65ef4ef240963c1340cc1cba18e2f1f37797024a7e7d8b6daac6aa4aff0d', '\xd878705797c1cb142d9b3b55f3a3a98cab8bd8617c00a13caf89ddb7aaf81156', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-fdb7-77d0-831a-e90d3c9cd5bf', 113, '2027-01-08 17:22:43.759232+00', '13cdcf55-14c5-4e98-97d3-d8783fbdee12', 'person', NULL, 'invitations.accept', '', '01a2f652-fd3b-7573-a984-b123e0c12df9', 'membership', '13cdcf55-14c5-4e98-97d3-d8783fbdee12', '01a2f652-fd72-7283-8480-bfeac59bb4e6', NULL, 'roles=user', '\x3e9f7c0b69295085c70552090dc4a7772cfc192df4d04709383705c23ae95db3', '\x7d1460ee574fbc7e8ef2d17d02d9fa63987c2c4767e82b8cd0c0586e5be33f48', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-fe68-7729-a2df-b6014c1688db', 116, '2027-01-08 17:22:43.942854+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'invitations.create', '', '01a2f652-fd3b-7573-a984-b123e0c12df9', 'invitation', '01a2f652-fe67-7047-8454-85bfe45914a6', '01a2f652-fe67-7047-8454-85bfe45914a6', NULL, 'roles=user', '\x9c2e1ee2b0e440a201a39a5f61f95d3373f4d832b9c7becf5740c7d2b5833725', '\x2d88b04c5eceb175a77b532bfe037fd5f2c135046286fd8830a4d01e69d6c364', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-fee5-71c8-8194-b5accab8ac19', 118, '2027-01-08 17:22:44.067821+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'invitations.create', '', '01a2f652-fd3b-7573-a984-b123e0c12df9', 'invitation', '01a2f652-fee4-7234-b9d8-e5f71030c943', '01a2f652-fee4-7234-b9d8-e5f71030c943', NULL, 'roles=user', '\x29b9f09200c62828427d286050909e91a6ed2baed19feb14bc39991fad69c74d', '\xd97f523febd73c831237d0e0094e83f23ac90f6e9d59dd2e7bfe1d4e68728c44', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-ffcd-7150-aabe-9e052825e1dd', 121, '2027-01-08 17:22:44.292949+00', '5ee89565-e7ad-428e-a225-3a376c7653a6', 'person', NULL, 'invitations.accept', '', '01a2f652-fd3b-7573-a984-b123e0c12df9', 'membership', '5ee89565-e7ad-428e-a225-3a376c7653a6', '01a2f652-ff74-77df-a6d2-1043a9eebae4', NULL, 'roles=user', '\x63b4dfd5f0a47f93678069e65227d4e5e48a514a80a0dfda36e64ec9b8a2dce4', '\x55dd5a4a098a98e5bb10e012034efdff38f55e88b4c731a665d8a50e3d10288e', true);
INSERT INTO organisation.audit_records VALUES ('01a2f653-006d-7403-82d6-c29bd78d19d2', 122, '2027-01-08 17:22:44.445048+00', '5ee89565-e7ad-428e-a225-3a376c7653a6', 'person', NULL, 'users.change_email', '', '00000000-0000-0000-0000-000000000000', 'user', '5ee89565-e7ad-428e-a225-3a376c7653a6', NULL, NULL, 'field=email', '\x55dd5a4a098a98e5bb10e012034efdff38f55e88b4c731a665d8a50e3d10288e', '\x8e5b256b914f370002b3cbca3bd8c783d46939782e662346f4c283e2e7b62e6a', true);
INSERT INTO organisation.audit_records VALUES ('01a2f653-0086-73d6-a185-b6279eb25982', 123, '2027-01-08 17:22:44.476061+00', NULL, 'usher', NULL, 'users.update', '', '00000000-0000-0000-0000-000000000000', 'user', '5ee89565-e7ad-428e-a225-3a376c7653a6', NULL, NULL, 'field=must_change_password' || chr(10) || 'field=email_dispute', '\x8e5b256b914f370002b3cbca3bd8c783d46939782e662346f4c283e2e7b62e6a', '\xb0b649346d84a94bc67e31ec2efd6d91e38ef26ba3bd866431b019ae9a416d07', true);
INSERT INTO organisation.audit_records VALUES ('01a2f653-00fc-73f8-9bbb-6f7a02b71ba8', 125, '2027-01-08 17:22:44.601345+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'directories.create', '', '00000000-0000-0000-0000-000000000000', 'directory', '01a2f653-00f5-70b9-9283-e2d94a28438a', NULL, NULL, '', '\xfe92de8b3853af979326c432fb7943c1d84badf323db01235e50de1f6f25ea45', '\xfd5445b14116f71e44ad18aaf583aa3dc018f8154b54869424610aaca603f58e', true);
INSERT INTO organisation.audit_records VALUES ('01a2f653-0104-709b-bc28-624b3dafc0cb', 126, '2027-01-08 17:22:44.608969+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'directories.update', '', '00000000-0000-0000-0000-000000000000', 'directory', '01a2f653-00f5-70b9-9283-e2d94a28438a', NULL, NULL, 'field=scim_token', '\xfd5445b14116f71e44ad18aaf583aa3dc018f8154b54869424610aaca603f58e', '\xfdb41d948cd7fe3719a5c2bfea3917caf6d6fce3e0d990eccd3067133e81b915', true);
INSERT INTO organisation.audit_records VALUES ('01a2f653-0112-778a-9247-ae7978721b1c', 127, '2027-01-08 17:22:44.619386+00', '01a2f653-00f5-70b9-9283-e2d94a28438a', 'service_account', NULL, 'users.provision', '', '00000000-0000-0000-0000-000000000000', 'user', '13cdcf55-14c5-4e98-97d3-d8783fbdee12', NULL, NULL, 'field=provisioned_by_id', '\xfdb41d948cd7fe3719a5c2bfea3917caf6d6fce3e0d990eccd3067133e81b915', '\x0c009acc8015cd89207be97248e5bfb7eb26e79abfd86ea5aaeda8513194a1c1', true);
INSERT INTO organisation.audit_records VALUES ('01a2f653-0152-712b-9282-601d35cb1f5a', 128, '2027-01-08 17:22:44.682379+00', '01a2f653-00f5-70b9-9283-e2d94a28438a', 'service_account', NULL, 'users.provision', '', '00000000-0000-0000-0000-000000000000', 'user', '897c0670-4ac8-427d-9411-c2ec6d143e95', NULL, NULL, 'field=provisioned_by_id', '\x0c009acc8015cd89207be97248e5bfb7eb26e79abfd86ea5aaeda8513194a1c1', '\x2077a85e0d46074589c359d5627a5b4b9f1303016f37fba87ec28c3b76e9679f', true);
INSERT INTO organisation.audit_records VALUES ('01a2f653-0165-7048-97aa-1d61eba9e7cb', 129, '2027-01-08 17:22:44.703203+00', '01a2f653-00f5-70b9-9283-e2d94a28438a', 'service_account', NULL, 'users.provision', '', '00000000-0000-0000-0000-000000000000', 'user', 'e548cc25-c395-4b45-b32e-17c1175a9626', NULL, NULL, 'field=provisioned_by_id', '\x2077a85e0d46074589c359d5627a5b4b9f1303016f37fba87ec28c3b76e9679f', '\xd35732fd128d7921c85ce405ac9a15bfde61ba5b5bcffdc48a35724cd6c0768d', true);
INSERT INTO organisation.audit_records VALUES ('01a2f653-0181-736d-b7c9-72376d11bb05', 130, '2027-01-08 17:22:44.728552+00', '01a2f653-00f5-70b9-9283-e2d94a28438a', 'service_account', NULL, 'users.provision', '', '00000000-0000-0000-0000-000000000000', 'user', '8542f11d-75c3-41ff-8f66-3c987fed5e19', NULL, NULL, 'field=provisioned_by_id', '\xd35732fd128d7921c85ce405ac9a15bfde61ba5b5bcffdc48a35724cd6c0768d', '\xa43d93eda552fa7d764d42b0131f5d103a9e2a03ed3342a07b82ea30dc885aa8', true);
INSERT INTO organisation.audit_records VALUES ('01a2f653-0193-76c3-a853-d8f58666f643', 131, '2027-01-08 17:22:44.747555+00', '01a2f653-00f5-70b9-9283-e2d94a28438a', 'service_account', NULL, 'users.suspend', '', '00000000-0000-0000-0000-000000000000', 'user', '8542f11d-75c3-41ff-8f66-3c987fed5e19', NULL, NULL, '', '\xa43d93eda552fa7d764d42b0131f5d103a9e2a03ed3342a07b82ea30dc885aa8', '\x863f768cd67bc362bfa154fd8e35d7b95a88f0fd2c1185d2442a397d49b3a7d1', true);
INSERT INTO organisation.audit_records VALUES ('01a2f653-01b7-73b5-9ee9-15f36020c635', 132, '2027-01-08 17:22:44.782917+00', '01a2f653-00f5-70b9-9283-e2d94a28438a', 'service_account', NULL, 'users.provision', '', '00000000-0000-0000-0000-000000000000', 'user', '5f2e626b-8ad3-4e69-b298-051786c61f97', NULL, NULL, 'field=provisioned_by_id', '\x863f768cd67bc362bfa154fd8e35d7b95a88f0fd2c1185d2442a397d49b3a7d1', '\x0faf82d84179bc5346b43bbea4c15c70a9b3d1ff7f5b65f4f5526bb11b01aa54', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-f9b9-76cc-b06a-91ca777e2a63', 73, '2027-01-08 17:22:42.744375+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'access_reviews.close', '', '01a0f356-f27f-7127-87d4-57995e89e3ce', 'organisation', '01a0f356-f27f-7127-87d4-57995e89e3ce', NULL, NULL, 'review=01a2f652-f968-71af-a147-b2a016fe18d2', '\xdacbf43cdc395f0cbc2f4cd19b9ef1ff3f8d82cfdd0644723bbc863a5098ab89', '\x49fd14905a2548ce2bc4b7f3fe9247c1c6aa744ee4dd3f8f447961994371f549', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-f9d6-7614-8043-199790c18b37', 74, '2027-01-08 17:22:42.772348+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'access_reviews.create', '', '01a0f356-f27f-7127-87d4-57995e89e3ce', 'organisation', '01a0f356-f27f-7127-87d4-57995e89e3ce', NULL, NULL, 'review=01a2f652-f9d5-71e4-b58a-7966a808c9d7', '\x49fd14905a2548ce2bc4b7f3fe9247c1c6aa744ee4dd3f8f447961994371f549', '\x4405b2156418398dd308ed035d69b63398d8ee765df41841df8132f9183d360b', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-fa0b-7087-af87-feba46a99f9a', 75, '2027-01-08 17:22:42.817632+00', '01a2f652-f107-74b2-a362-09b3cb6c2fe1', 'service_account', NULL, 'users.provision', '', '00000000-0000-0000-0000-000000000000', 'user', 'e95a678d-64be-41c8-9d31-9635e9664510', NULL, NULL, 'field=provisioned_by_id', '\x4405b2156418398dd308ed035d69b63398d8ee765df41841df8132f9183d360b', '\xe262756e160ad38199ecb2f428c4c77f6fe45ecec28efd91197866626368420d', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-fa60-77bd-b4ec-e710a19e4310', 80, '2027-01-08 17:22:42.901677+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'organisations.archive', '', '01a2f652-fa49-700e-aae7-58c326bac7e7', 'organisation', '01a2f652-fa49-700e-aae7-58c326bac7e7', NULL, NULL, '', '\x99cd6b16f9faebac8e2a22a4057a4f1e8d0e7b040ce0dad73fdc3bd4c6241e9e', '\xdf90547907ce514d0e6a858e4fb30ea2223df282293c0481877e0b558dae7c2a', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-fa8f-71c5-9c91-43fbc3b40002', 83, '2027-01-08 17:22:42.952715+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'members.create', '', '01a2f652-fa8a-70e1-9ee2-4a2a76f21558', 'membership', '01a0f356-f101-75db-b95d-818d69e92cbf', NULL, NULL, 'roles=owner', '\xdd253829055751b1f5c282312e1ee472af7bf2c4678705fd0c0cb75b47f22a75', '\x6352a11ed529f4e009de6d5ad7c0f1ca7aba572c51b0ee1f013bfdeff0115f80', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-fa9d-76b0-b175-5952efa16c1f', 84, '2027-01-08 17:22:42.965402+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'organisations.create', '', '01a2f652-fa99-73bb-af9f-17dabe1bce7f', 'organisation', '01a2f652-fa99-73bb-af9f-17dabe1bce7f', NULL, NULL, '', '\x6352a11ed529f4e009de6d5ad7c0f1ca7aba572c51b0ee1f013bfdeff0115f80', '\x8a7f053649dcc410175cd987e15aac7cdc72e696c42f2bac676b8be2c9c1de16', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-faac-72dd-bf44-5883dbeb1fca', 85, '2027-01-08 17:22:42.986242+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'invitations.create', '', '01a2f652-fa8a-70e1-9ee2-4a2a76f21558', 'invitation', '01a2f652-faab-7453-b51a-8947a645e227', '01a2f652-faab-7453-b51a-8947a645e227', NULL, 'roles=owner', '\x8a7f053649dcc410175cd987e15aac7cdc72e696c42f2bac676b8be2c9c1de16', '\x5b58ae68753a153a188ffa9472b365686eba326928171a0cc9adc76d9f843ee2', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-faf4-70e7-b6b3-37c66b8be9a3', 86, '2027-01-08 17:22:43.050238+00', 'afe2d7c4-3bfb-4333-888b-c24ef16ca5cc', 'person', NULL, 'invitations.accept', '', '01a2f652-fa8a-70e1-9ee2-4a2a76f21558', 'membership', 'afe2d7c4-3bfb-4333-888b-c24ef16ca5cc', '01a2f652-faab-7453-b51a-8947a645e227', NULL, 'roles=owner', '\x5b58ae68753a153a188ffa9472b365686eba326928171a0cc9adc76d9f843ee2', '\x3ad1ad056eab2470aa920c183c20b6f6acae08c6b9526256b27706c47e8006bb', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-fb9a-761f-85d0-01e4366a0497', 94, '2027-01-08 17:22:43.219802+00', 'afe2d7c4-3bfb-4333-888b-c24ef16ca5cc', 'person', NULL, 'members.create', '', '01a2f652-fa8a-70e1-9ee2-4a2a76f21558', 'membership', '01a2f652-fb8a-7768-90ca-dce1dd72190f', NULL, NULL, 'roles=user', '\x90311edc52a9d3fd6898ef90bf09729d85f0fe225301257d21469f97ef450dbb', '\xe339b49bc0bfe87291d142f5347ddc15e093ca925b9549e7cfa06c1e5e6e0cfa', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-fba7-7233-8875-2c13d290107b', 95, '2027-01-08 17:22:43.232094+00', 'afe2d7c4-3bfb-4333-888b-c24ef16ca5cc', 'person', NULL, 'applications.grant_access', '', '01a2f652-fa8a-70e1-9ee2-4a2a76f21558', 'application_access', '01a2f652-fb8a-7768-90ca-dce1dd72190f', NULL, NULL, 'application=01a2f652-fb54-73b6-ac03-71bb3c2eeff9' || chr(10) || 'roles=head', '\xe339b49bc0bfe87291d142f5347ddc15e093ca925b9549e7cfa06c1e5e6e0cfa', '\x8f9f1bdc9544da5e8952dd876550aaaee717d5b40ba7ade76271a873e4f7fcc2', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-fbb3-70fd-a0e6-1ef173e16577', 96, '2027-01-08 17:22:43.247406+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'applications.create', '', '00000000-0000-0000-0000-000000000000', 'application', '01a2f652-fbaf-736e-b683-dee11de654c3', NULL, NULL, '', '\x8f9f1bdc9544da5e8952dd876550aaaee717d5b40ba7ade76271a873e4f7fcc2', '\x8e992b7293fddb0cba7a74e0e70a20960bf7a2433387311c4d7ad4a1e4d1de03', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-fc17-7064-8782-e2b00abf6084', 98, '2027-01-08 17:22:43.347298+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'social_providers.create', '', '00000000-0000-0000-0000-000000000000', 'social_provider', '01a2f652-fc10-7308-93fc-f7d9f54e036f', NULL, NULL, '', '\xf035eebb2eba1e27251dd5a6b9e2f016d172ad866ef862fc4d05fd6794a69bb9', '\x62bbcd3dcc101736b16da7e31b2923eed873f5b47ac47f55f6bbd98911e69b57', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-fc20-73f5-a5dc-73646c018445', 99, '2027-01-08 17:22:43.358868+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'invitations.create', '', '01a2f652-fa99-73bb-af9f-17dabe1bce7f', 'invitation', '01a2f652-fc1f-7365-b0c8-e2f3d7a63e11', '01a2f652-fc1f-7365-b0c8-e2f3d7a63e11', NULL, 'roles=user', '\x62bbcd3dcc101736b16da7e31b2923eed873f5b47ac47f55f6bbd98911e69b57', '\x2f443e1364fd4b001bf0b6c7cf3a7e1b1bc8e2b295777c43acdc798dd0251a19', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-fc64-77c8-a395-3bbf7005cd88', 101, '2027-01-08 17:22:43.427192+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'invitations.create', '', '01a2f652-fa99-73bb-af9f-17dabe1bce7f', 'invitation', '01a2f652-fc63-75d3-8685-c2037de621e4', '01a2f652-fc63-75d3-8685-c2037de621e4', NULL, 'roles=user', '\x045eef3632cddf4b43d843190584b43bd2d5bad5e43b3e7f8ad2d4d9679448ac', '\xfb4a1e78ebb8f38a514f1a50bf238a64011eccd9f82b83a458a810f61a341b25', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-fcb6-73b7-a3ca-bf02658423fa', 104, '2027-01-08 17:22:43.508257+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'invitations.create', '', '01a2f652-fca3-709e-a2a5-777ba1abf81f', 'invitation', '01a2f652-fcb5-759a-9eb4-e6591e607bbf', '01a2f652-fcb5-759a-9eb4-e6591e607bbf', NULL, 'roles=admin', '\x8d601f19e71f13604e8d39e08aa8331c4adfc24fdad384f49293adeca67a9587', '\x036637fbbba3b44f5a62415baa1ddcbbb0446506b96ae40a03ed2b9d4c9c5e39', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-fd5d-7226-ad9e-f793dd2ebebb', 110, '2027-01-08 17:22:43.667762+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'applications.create', '', '01a2f652-fd3b-7573-a984-b123e0c12df9', 'application', '01a2f652-fd53-7690-be4a-28598c6fc179', NULL, NULL, '', '\xd878705797c1cb142d9b3b55f3a3a98cab8bd8617c00a13caf89ddb7aaf81156', '\xcd68b74cc68965d5623867e8332dbe7346b38d7f196ebd3fab784f414265a385', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-fd66-7569-9ea7-13654ab1ce1c', 111, '2027-01-08 17:22:43.683635+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'organisations.update', '', '01a2f652-fd3b-7573-a984-b123e0c12df9', 'organisation', '01a2f652-fd3b-7573-a984-b123e0c12df9', NULL, NULL, 'appearance.time_zone' || chr(10) || 'settings=time_zone', '\xcd68b74cc68965d5623867e8332dbe7346b38d7f196ebd3fab784f414265a385', '\xe4da5123899cb0f67291b072d0d3660172b9b043a87bab0f42a28c27ea5d4d50', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-fd73-7730-bb51-03eb19663bea', 112, '2027-01-08 17:22:43.698225+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'invitations.create', '', '01a2f652-fd3b-7573-a984-b123e0c12df9', 'invitation', '01a2f652-fd72-7283-8480-bfeac59bb4e6', '01a2f652-fd72-7283-8480-bfeac59bb4e6', NULL, 'roles=user', '\xe4da5123899cb0f67291b072d0d3660172b9b043a87bab0f42a28c27ea5d4d50', '\x3e9f7c0b69295085c70552090dc4a7772cfc192df4d04709383705c23ae95db3', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-fded-7326-8858-c7ec7594db43', 114, '2027-01-08 17:22:43.819554+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'invitations.create', '', '01a2f652-fd3b-7573-a984-b123e0c12df9', 'invitation', '01a2f652-fdec-7311-8968-421656322049', '01a2f652-fdec-7311-8968-421656322049', NULL, 'roles=user', '\x7d1460ee574fbc7e8ef2d17d02d9fa63987c2c4767e82b8cd0c0586e5be33f48', '\xb34c15de799b94beb32fba85558f91b3d20be71468d3bbe0a287a1d60a2e65f4', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-fe32-7265-b1cc-127db1c87c50', 115, '2027-01-08 17:22:43.880773+00', '1e0f2d99-a09e-4f2f-b378-672fe14c2770', 'person', NULL, 'invitations.accept', '', '01a2f652-fd3b-7573-a984-b123e0c12df9', 'membership', '1e0f2d99-a09e-4f2f-b378-672fe14c2770', '01a2f652-fdec-7311-8968-421656322049', NULL, 'roles=user', '\xb34c15de799b94beb32fba85558f91b3d20be71468d3bbe0a287a1d60a2e65f4', '\x9c2e1ee2b0e440a201a39a5f61f95d3373f4d832b9c7becf5740c7d2b5833725', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-feb0-73b2-8096-9a8b417f6f24', 117, '2027-01-08 17:22:44.007199+00', '284710bb-4027-4b34-ae0b-dd50add9acde', 'person', NULL, 'invitations.accept', '', '01a2f652-fd3b-7573-a984-b123e0c12df9', 'membership', '284710bb-4027-4b34-ae0b-dd50add9acde', '01a2f652-fe67-7047-8454-85bfe45914a6', NULL, 'roles=user', '\x2d88b04c5eceb175a77b532bfe037fd5f2c135046286fd8830a4d01e69d6c364', '\x29b9f09200c62828427d286050909e91a6ed2baed19feb14bc39991fad69c74d', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-ff2e-7296-b4be-5a793c654764', 119, '2027-01-08 17:22:44.131331+00', 'e548cc25-c395-4b45-b32e-17c1175a9626', 'person', NULL, 'invitations.accept', '', '01a2f652-fd3b-7573-a984-b123e0c12df9', 'membership', 'e548cc25-c395-4b45-b32e-17c1175a9626', '01a2f652-fee4-7234-b9d8-e5f71030c943', NULL, 'roles=user', '\xd97f523febd73c831237d0e0094e83f23ac90f6e9d59dd2e7bfe1d4e68728c44', '\x2a3089333352089e7b2d40fd743251f8de72554299e483054ed8664a5ceabd9c', true);
INSERT INTO organisation.audit_records VALUES ('01a2f652-ff75-7654-8fbf-aa98e6abb84f', 120, '2027-01-08 17:22:44.211359+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'invitations.create', '', '01a2f652-fd3b-7573-a984-b123e0c12df9', 'invitation', '01a2f652-ff74-77df-a6d2-1043a9eebae4', '01a2f652-ff74-77df-a6d2-1043a9eebae4', NULL, 'roles=user', '\x2a3089333352089e7b2d40fd743251f8de72554299e483054ed8664a5ceabd9c', '\x63b4dfd5f0a47f93678069e65227d4e5e48a514a80a0dfda36e64ec9b8a2dce4', true);
INSERT INTO organisation.audit_records VALUES ('01a2f653-00d2-758b-a593-e082b22b3006', 124, '2027-01-08 17:22:44.551779+00', NULL, 'usher', NULL, 'users.import', '', '00000000-0000-0000-0000-000000000000', 'user', 'd5fcb9b7-111d-4895-9c9e-734a3e584390', NULL, NULL, 'source=old', '\xb0b649346d84a94bc67e31ec2efd6d91e38ef26ba3bd866431b019ae9a416d07', '\xfe92de8b3853af979326c432fb7943c1d84badf323db01235e50de1f6f25ea45', true);
INSERT INTO organisation.audit_records VALUES ('01a2f653-01dc-7315-b86a-8a53012890ec', 134, '2027-01-08 17:22:44.820369+00', '01a2f653-00f5-70b9-9283-e2d94a28438a', 'service_account', NULL, 'users.resume', '', '00000000-0000-0000-0000-000000000000', 'user', '5f2e626b-8ad3-4e69-b298-051786c61f97', NULL, NULL, '', '\x045094a1521a1624f6678b02e203a2b977c15e5e98185c0095f84ad3d046f36e', '\xf3febfae957a34f99f5b17c6559b6cf901a043372ca90f3eeb6d685714ba96a4', true);
INSERT INTO organisation.audit_records VALUES ('01a2f653-0208-776a-8580-64a18601c1b5', 135, '2027-01-08 17:22:44.870751+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'invitations.create', '', '01a2f652-fd4a-74e4-a484-24632b79163f', 'invitation', '01a2f653-0207-76e2-9f57-a5552be800d1', '01a2f653-0207-76e2-9f57-a5552be800d1', NULL, 'roles=user', '\xf3febfae957a34f99f5b17c6559b6cf901a043372ca90f3eeb6d685714ba96a4', '\x15c268f499c647be34ffebc30b915dae8c2d8d7420198e9334ff30ae50a8b15a', true);
INSERT INTO organisation.audit_records VALUES ('01a2f653-0287-7389-a084-5f2062ef4d1f', 137, '2027-01-08 17:22:44.991711+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'applications.grant_access', '', '01a2f652-fd4a-74e4-a484-24632b79163f', 'application_access', 'b8b96427-8a0d-4350-922c-31848788ecc2', NULL, NULL, 'application=01a2f652-fd53-7690-be4a-28598c6fc179' || chr(10) || 'roles=user', '\x44187efe44b27faa054230ef1ad277158d01a14429fb6eeefb1ca64f22a23040', '\x140c25154836cca5e1b19337876f279799774ff6470d6f6ad4b7bf30c7a33ce6', true);
INSERT INTO organisation.audit_records VALUES ('01a2f653-032a-7079-98d9-a03f749eed92', 139, '2027-01-08 17:22:45.161002+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'invitations.create', '', '01a2f652-fd4a-74e4-a484-24632b79163f', 'invitation', '01a2f653-0329-768d-aa24-f0365b30f301', '01a2f653-0329-768d-aa24-f0365b30f301', NULL, 'roles=user', '\x679043d9ead0953d65ee2ebbe4e96aeb651062c42e15fbd5c360b2090beffe09', '\x26d018fc287c036f22fc21b9b7f98daf09adf345a0c9052f4aff119798658661', true);
INSERT INTO organisation.audit_records VALUES ('01a2f653-034a-71bd-9909-db7d0dfe558a', 140, '2027-01-08 17:22:45.18865+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'invitations.update', '', '01a2f652-fd4a-74e4-a484-24632b79163f', 'invitation', '01a2f653-0329-768d-aa24-f0365b30f301', '01a2f653-0329-768d-aa24-f0365b30f301', NULL, 'changed=membership_valid_from membership_expires_at' || chr(10) || 'roles=user', '\x26d018fc287c036f22fc21b9b7f98daf09adf345a0c9052f4aff119798658661', '\x81daac948a77825493bf45ff17c2bc49d3ff5cb4e053de96853a8d27d7a8f80f', true);
INSERT INTO organisation.audit_records VALUES ('01a2f653-035e-706e-b080-01ddb29fdb8e', 141, '2027-01-08 17:22:45.20619+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'organisations.update', '', '01a2f652-fd3b-7573-a984-b123e0c12df9', 'organisation', '01a2f652-fd3b-7573-a984-b123e0c12df9', NULL, NULL, 'invitation_policy.default_application_id' || chr(10) || 'settings=default_application_id', '\x81daac948a77825493bf45ff17c2bc49d3ff5cb4e053de96853a8d27d7a8f80f', '\xa7a247bdd4bc6170d789b9ff7160fa67cb283c53a539b5aac26d0f846ca28dd2', true);
INSERT INTO organisation.audit_records VALUES ('01a2f653-036e-74d4-8764-dedc705a9832', 142, '2027-01-08 17:22:45.221284+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'join_links.create', '', '01a2f652-fd3b-7573-a984-b123e0c12df9', 'join_link', '01a2f653-036c-7730-99e3-3e12edded0b7', NULL, NULL, 'roles=user' || chr(10) || 'application=01a2f652-fd53-7690-be4a-28598c6fc179', '\xa7a247bdd4bc6170d789b9ff7160fa67cb283c53a539b5aac26d0f846ca28dd2', '\x0054e863896b884e133128dfe975a114d43ccfc0b66469ed6eb9c23dad957ca1', true);
INSERT INTO organisation.audit_records VALUES ('01a2f653-0398-7696-9cfe-b14f05c089ba', 143, '2027-01-08 17:22:45.263952+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'invitations.create', '', '01a2f652-fd3b-7573-a984-b123e0c12df9', 'invitation', '01a2f653-0397-7077-99e2-d7153fff1ba0', '01a2f653-0397-7077-99e2-d7153fff1ba0', NULL, 'roles=user' || chr(10) || 'join_link=01a2f653-036c-7730-99e3-3e12edded0b7', '\x0054e863896b884e133128dfe975a114d43ccfc0b66469ed6eb9c23dad957ca1', '\xc56fd60a7e04149c672d1cae25c5e6116f91cfb870d064d45d1b619384ef284a', true);
INSERT INTO organisation.audit_records VALUES ('01a2f653-01c6-76b0-a053-26a7d1a1b018', 133, '2027-01-08 17:22:44.797923+00', '01a2f653-00f5-70b9-9283-e2d94a28438a', 'service_account', NULL, 'users.suspend', '', '00000000-0000-0000-0000-000000000000', 'user', '5f2e626b-8ad3-4e69-b298-051786c61f97', NULL, NULL, '', '\x0faf82d84179bc5346b43bbea4c15c70a9b3d1ff7f5b65f4f5526bb11b01aa54', '\x045094a1521a1624f6678b02e203a2b977c15e5e98185c0095f84ad3d046f36e', true);
INSERT INTO organisation.audit_records VALUES ('01a2f653-024e-76ac-b5bf-e6e435f39fb6', 136, '2027-01-08 17:22:44.934379+00', 'b8b96427-8a0d-4350-922c-31848788ecc2', 'person', NULL, 'invitations.accept', '', '01a2f652-fd4a-74e4-a484-24632b79163f', 'membership', 'b8b96427-8a0d-4350-922c-31848788ecc2', '01a2f653-0207-76e2-9f57-a5552be800d1', NULL, 'roles=user', '\x15c268f499c647be34ffebc30b915dae8c2d8d7420198e9334ff30ae50a8b15a', '\x44187efe44b27faa054230ef1ad277158d01a14429fb6eeefb1ca64f22a23040', true);
INSERT INTO organisation.audit_records VALUES ('01a2f653-031a-743c-ba7a-97edccac8923', 138, '2027-01-08 17:22:45.133232+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'members.update', '', '01a2f652-fd4a-74e4-a484-24632b79163f', 'membership', 'b8b96427-8a0d-4350-922c-31848788ecc2', NULL, NULL, 'changed=expires_at' || chr(10) || 'before=user' || chr(10) || 'roles=user' || chr(10) || 'expires_at=2040-01-16T07:59:59+00:00', '\x140c25154836cca5e1b19337876f279799774ff6470d6f6ad4b7bf30c7a33ce6', '\x679043d9ead0953d65ee2ebbe4e96aeb651062c42e15fbd5c360b2090beffe09', true);
INSERT INTO organisation.audit_records VALUES ('01a2f653-04c2-70b7-9309-d3a93932c757', NULL, '2027-01-08 17:22:45.566665+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'service_accounts.create', '', '00000000-0000-0000-0000-000000000000', 'service_account', '01a2f653-04bc-7546-82f6-f509cded963d', NULL, NULL, 'added_scopes=deliveries.read operations.manage templates.read', NULL, NULL, true);
INSERT INTO organisation.audit_records VALUES ('01a2f653-04db-71e8-a1ac-da92785d7a18', NULL, '2027-01-08 17:22:45.589845+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'templates.update', '', '01a2f652-ec20-760e-b48f-518fdb8c311a', 'template', NULL, NULL, NULL, 'template=invitation-new-user' || chr(10) || 'language=en' || chr(10) || 'version=1', NULL, NULL, true);
INSERT INTO organisation.audit_records VALUES ('01a2f653-04fe-7112-bc70-47fdfc94408c', NULL, '2027-01-08 17:22:45.627599+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'senders.update', '', '01a2f652-ec20-760e-b48f-518fdb8c311a', 'sender', NULL, NULL, NULL, 'version=1', NULL, NULL, true);
INSERT INTO organisation.audit_records VALUES ('01a2f653-050f-746a-ada2-5706a31add28', NULL, '2027-01-08 17:22:45.643908+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'suppressions.create', '', '00000000-0000-0000-0000-000000000000', 'suppression', '01a2f653-050a-7084-b282-2718e8911143', NULL, NULL, 'suppression_reason=manual', NULL, NULL, true);
INSERT INTO organisation.audit_records VALUES ('01a2f653-0518-7793-ae24-de9b36500dc1', NULL, '2027-01-08 17:22:45.654399+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'invitations.create', '', '01a2f652-ec39-74e3-be32-7ac5bcfe6a31', 'invitation', '01a2f653-0517-745d-9cbe-3faf078d856e', '01a2f653-0517-745d-9cbe-3faf078d856e', NULL, 'roles=teacher', NULL, NULL, true);
INSERT INTO organisation.audit_records VALUES ('01a2f653-0532-74e5-834a-321f0f6e89f6', NULL, '2027-01-08 17:22:45.680807+00', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', NULL, 'invitations.create', '', '01a2f652-ec39-74e3-be32-7ac5bcfe6a31', 'invitation', '01a2f653-0531-73ab-90eb-54206fe14ac3', '01a2f653-0531-73ab-90eb-54206fe14ac3', NULL, 'roles=teacher', NULL, NULL, true);
INSERT INTO organisation.bookings VALUES ('01a2f652-fb54-73b6-ac03-71bb3c2eeff9', '01a2f652-fa8a-70e1-9ee2-4a2a76f21558', '2027-01-08 17:22:43.173338+00');
INSERT INTO organisation.directories VALUES ('01a2f652-f107-74b2-a362-09b3cb6c2fe1', 3, 'staff.example', 'Entra', NULL, 0, NULL);
INSERT INTO organisation.directories VALUES ('01a2f653-00f5-70b9-9283-e2d94a28438a', 2, 'campus.example', 'Campus', NULL, 0, NULL);
INSERT INTO organisation.directory_groups VALUES ('01a2f652-f467-76ea-974a-0b068758211e', '01a2f652-f107-74b2-a362-09b3cb6c2fe1', 'Clerks', 'clerks', '', 2, '2027-01-08 17:22:41.373926+00', '2027-01-08 17:22:41.373926+00');
INSERT INTO organisation.directory_losses VALUES ('01a2f652-f107-74b2-a362-09b3cb6c2fe1', '1b8ac14b-6d7d-454d-b819-0a7f9cd0a493', '2027-01-08 17:22:41.372718+00');
INSERT INTO organisation.directory_losses VALUES ('01a2f652-f107-74b2-a362-09b3cb6c2fe1', 'e95a678d-64be-41c8-9d31-9635e9664510', '2027-01-08 17:22:42.847869+00');
INSERT INTO organisation.directory_losses VALUES ('01a2f653-00f5-70b9-9283-e2d94a28438a', '8542f11d-75c3-41ff-8f66-3c987fed5e19', '2027-01-08 17:22:44.75633+00');
INSERT INTO organisation.directory_losses VALUES ('01a2f653-00f5-70b9-9283-e2d94a28438a', '5f2e626b-8ad3-4e69-b298-051786c61f97', '2027-01-08 17:22:44.806969+00');
INSERT INTO organisation.event_cursors VALUES ('notification', 0, 0, 1799428943306237, 0);
INSERT INTO organisation.event_cursors VALUES ('identity', 30, 1933189098051950592, 1799428943306237, 0);
INSERT INTO organisation.event_log VALUES ('01a2f12c-8cd2-7321-9180-7ab4851e8fb1', 1, 3756736427809299456, 'organisation.application_access.withdrawn.v1', '01a0f356-f27f-7127-87d4-57995e89e3ce', '\x0a2431303539643466382d356533362d383764362d613164612d646264623930633135383333122430316130663335362d663237662d373132372d383764342d3537393935653839653363651a2431633964616363662d356636322d346139362d393865642d663361373533643137613630', '00-fc47f4ecf1d0c2a7844d073ef8147bff-39c43cdde836a939-01', '2027-01-07 17:22:38.418769+00');
INSERT INTO organisation.event_log VALUES ('01a2f652-ee7d-7065-be4b-0c52c55a733c', 2, 342821803821469888, 'organisation.application.updated.v1', '01a2f652-edc1-763a-90d0-1d4424402c7e', '\x0a2430316132663635322d656463312d373633612d393064302d316434343234343032633765122430316132663635322d656332302d373630652d623438662d353138666462386333313161', '00-c3bd627bd74d4d73643ffa40ee402317-ef73f64d2cef2d8a-01', '2027-01-08 17:22:39.87001+00');
INSERT INTO organisation.event_log VALUES ('01a2f652-f899-718b-bb2a-c9090edb9d55', 3, 4343944465539744768, 'organisation.application.updated.v1', '01a2f652-f23f-73ea-8e17-39397885f165', '\x0a2430316132663635322d663233662d373365612d386531372d333933393738383566313635122430316132663635322d663232312d373238372d386638372d363139356536396537643433', '00-b22d11a7e98864b04a02be343bd6da30-0f9242a77df3fa4b-01', '2027-01-08 17:22:42.457638+00');
INSERT INTO organisation.event_log VALUES ('01a2f652-fa5d-7781-b83b-b50e5d99dbb9', 4, 1720940985309309440, 'organisation.organisation.archived.v1', '01a2f652-fa49-700e-aae7-58c326bac7e7', '\x0a2430316132663635322d666134392d373030652d616165372d353863333236626163376537', '00-9b0a9f0743272872de80316d5eb2ec4f-552bc4bd05a43ac7-01', '2027-01-08 17:22:42.909151+00');
INSERT INTO organisation.event_log VALUES ('01a2f652-fb37-708e-875c-11eb10b488f2', 5, 3504272741140392448, 'organisation.membership.updated.v1', '01a2f652-fa8a-70e1-9ee2-4a2a76f21558', '\x0a2430316132663635322d666138612d373065312d396565322d346132613736663231353538122461666532643763342d336266622d343333332d383838622d633234656631366361356363', '00-6dc02f42afdbe18aa90b8f8e5b62859f-c19aef61132f5df6-01', '2027-01-08 17:22:43.12797+00');
INSERT INTO organisation.event_log VALUES ('01a2f652-fd31-709d-8d6f-e44e2d74068f', 6, 6635667390458051584, 'organisation.organisation.suspended.v1', '01a2f652-fca3-709e-a2a5-777ba1abf81f', '\x0a2430316132663635322d666361332d373039652d613261352d373737626131616266383166', '00-2a78890a7a43813ecea5f323dcca6b53-4bc36c6072a7accb-01', '2027-01-08 17:22:43.633432+00');
INSERT INTO organisation.event_log VALUES ('01a2f653-031a-743c-ba7a-97eba183b3a4', 7, 1287507336348152320, 'organisation.membership.updated.v1', '01a2f652-fd4a-74e4-a484-24632b79163f', '\x0a2430316132663635322d666434612d373465342d613438342d323436333262373931363366122462386239363432372d386130642d343335302d393232632d333138343837383865636332', '00-6d9dab5fb13a4303eee537348fd268d4-0f0272cbe8471846-01', '2027-01-08 17:22:45.146368+00');
INSERT INTO organisation.event_log_bounds VALUES (1, 7, 0, 0);
INSERT INTO organisation.facts VALUES ('01a0f356-f101-75db-b95d-818d69e92cbf', '00000000-0000-0000-0000-000000000000', 'member_set', '01a0f356-f250-76c6-b8e9-736962252c37', '2026-09-30 17:22:36.752532+00');
INSERT INTO organisation.facts VALUES ('01a0f356-f27f-7127-87d4-57995e89e3ce', '00000000-0000-0000-0000-000000000000', 'id_used', '01a0f356-f283-7325-96f1-596b454b69ac', '2026-09-30 17:22:36.796261+00');
INSERT INTO organisation.facts VALUES ('01a0f356-f101-75db-b95d-818d69e92cbf', '01a0f356-f27f-7127-87d4-57995e89e3ce', 'member_set', '01a0f356-f28a-7300-9be2-879447853bfe', '2026-09-30 17:22:36.810317+00');
INSERT INTO organisation.facts VALUES ('01a0f356-f334-77bf-b7e2-3375a76a462a', '00000000-0000-0000-0000-000000000000', 'id_used', '01a0f356-f339-74fd-82d0-96ed754d6745', '2026-09-30 17:22:36.980292+00');
INSERT INTO organisation.facts VALUES ('01a0f356-f334-77bf-b7e2-3375a76a462a', '00000000-0000-0000-0000-000000000000', 'application_removed', '01a0f356-f348-7741-965b-aaf0d835b8c7', '2026-09-30 17:22:36.990031+00');
INSERT INTO organisation.facts VALUES ('1059d4f8-5e36-87d6-a1da-dbdb90c15833', '00000000-0000-0000-0000-000000000000', 'id_used', '01a0f356-f365-772e-993a-b4839e94931f', '2026-09-30 17:22:37.017566+00');
INSERT INTO organisation.facts VALUES ('01a0f356-f369-721c-affd-e804ca14bb23', '00000000-0000-0000-0000-000000000000', 'shaped_by:01a0f356-f101-75db-b95d-818d69e92cbf', '01a0f356-f36d-7263-8ff4-542f421d39e1', '2026-09-30 17:22:37.033251+00');
INSERT INTO organisation.facts VALUES ('1c9daccf-5f62-4a96-98ed-f3a753d17a60', '01a0f356-f27f-7127-87d4-57995e89e3ce', 'access_withdrawn:1059d4f8-5e36-87d6-a1da-dbdb90c15833', '01a2f12c-8cd2-7321-9180-7ab51144c74d', '2027-01-07 17:22:38.418825+00');
INSERT INTO organisation.facts VALUES ('01a2f652-ec20-760e-b48f-518fdb8c311a', '00000000-0000-0000-0000-000000000000', 'id_used', '01a2f652-ec25-722d-b42b-2d571577473c', '2027-01-08 17:22:39.258921+00');
INSERT INTO organisation.facts VALUES ('01a0f356-f101-75db-b95d-818d69e92cbf', '01a2f652-ec20-760e-b48f-518fdb8c311a', 'member_set', '01a2f652-ec2b-773a-8013-1c7af1717113', '2027-01-08 17:22:39.275122+00');
INSERT INTO organisation.facts VALUES ('01a2f652-ec39-74e3-be32-7ac5bcfe6a31', '00000000-0000-0000-0000-000000000000', 'id_used', '01a2f652-ec3c-747c-8cd4-764e6628147b', '2027-01-08 17:22:39.283614+00');
INSERT INTO organisation.facts VALUES ('01a2f652-ec46-764e-bbf0-0c453c6be587', '00000000-0000-0000-0000-000000000000', 'shaped_by:01a0f356-f101-75db-b95d-818d69e92cbf', '01a2f652-ec4b-7046-97c5-5aece45cbd77', '2027-01-08 17:22:39.302301+00');
INSERT INTO organisation.facts VALUES ('01a2f652-edc1-763a-90d0-1d4424402c7e', '00000000-0000-0000-0000-000000000000', 'id_used', '01a2f652-edca-76ec-a8ac-2db6b5190ab5', '2027-01-08 17:22:39.681358+00');
INSERT INTO organisation.facts VALUES ('01a2f652-edc1-763a-90d0-1d4424402c7e', '00000000-0000-0000-0000-000000000000', 'shaped_by:01a0f356-f101-75db-b95d-818d69e92cbf', '01a2f652-edca-76ec-a8ac-2db7a2b172cb', '2027-01-08 17:22:39.681358+00');
INSERT INTO organisation.facts VALUES ('01a2f652-eef3-71d3-b6da-4ae9e20e9d6b', '00000000-0000-0000-0000-000000000000', 'id_used', '01a2f652-eef6-70b7-98ce-7199e944344d', '2027-01-08 17:22:39.981571+00');
INSERT INTO organisation.facts VALUES ('01a2f652-f15b-747f-922a-4a964e74c20c', '00000000-0000-0000-0000-000000000000', 'shaped_by:01a0f356-f101-75db-b95d-818d69e92cbf', '01a2f652-f161-7075-a76b-a51161f89eb8', '2027-01-08 17:22:40.603274+00');
INSERT INTO organisation.facts VALUES ('01a2f652-f221-7287-8f87-6195e69e7d43', '00000000-0000-0000-0000-000000000000', 'id_used', '01a2f652-f224-7128-9b19-4db45790f506', '2027-01-08 17:22:40.799623+00');
INSERT INTO organisation.facts VALUES ('01a0f356-f101-75db-b95d-818d69e92cbf', '01a2f652-f221-7287-8f87-6195e69e7d43', 'member_set', '01a2f652-f227-7396-9b8f-a0265d080002', '2027-01-08 17:22:40.807922+00');
INSERT INTO organisation.facts VALUES ('01a2f652-f234-7630-9a85-7784359e3edb', '00000000-0000-0000-0000-000000000000', 'shaped_by:01a0f356-f101-75db-b95d-818d69e92cbf', '01a2f652-f23a-707d-a061-afc9c26f0479', '2027-01-08 17:22:40.820771+00');
INSERT INTO organisation.facts VALUES ('01a2f652-f23f-73ea-8e17-39397885f165', '00000000-0000-0000-0000-000000000000', 'id_used', '01a2f652-f245-7430-b56f-a4185f6aee7b', '2027-01-08 17:22:40.831607+00');
INSERT INTO organisation.facts VALUES ('01a2f652-f24f-75c2-9c2c-e19774fabced', '00000000-0000-0000-0000-000000000000', 'shaped_by:01a0f356-f101-75db-b95d-818d69e92cbf', '01a2f652-f254-730d-b8a4-04e9e68ef068', '2027-01-08 17:22:40.848016+00');
INSERT INTO organisation.facts VALUES ('01a2f652-f26f-709a-b7c3-30e2432a7610', '00000000-0000-0000-0000-000000000000', 'id_used', '01a2f652-f274-75f3-9e38-bcea37746c0a', '2027-01-08 17:22:40.880998+00');
INSERT INTO organisation.facts VALUES ('01a2f652-f26f-709a-b7c3-30e2432a7610', '01a2f652-f221-7287-8f87-6195e69e7d43', 'member_set', '01a2f652-f283-7278-8a2f-d6621b47bcff', '2027-01-08 17:22:40.899793+00');
INSERT INTO organisation.facts VALUES ('2c17181d-9de0-45f1-9484-7b1b23797ee4', '00000000-0000-0000-0000-000000000000', 'user_imported:old', '01a2f652-f32a-75ac-83f5-f5753246dc80', '2027-01-08 17:22:41.048071+00');
INSERT INTO organisation.facts VALUES ('ecc7af8f-95c7-48b9-8cd2-69c87e96aefa', '00000000-0000-0000-0000-000000000000', 'user_imported:old', '01a2f652-f32a-75ac-83f5-f5745c43ae8f', '2027-01-08 17:22:41.048071+00');
INSERT INTO organisation.facts VALUES ('2c17181d-9de0-45f1-9484-7b1b23797ee4', '01a2f652-f221-7287-8f87-6195e69e7d43', 'member_set', '01a2f652-f32e-7043-84c4-cb27e0f6cd11', '2027-01-08 17:22:41.070613+00');
INSERT INTO organisation.facts VALUES ('ecc7af8f-95c7-48b9-8cd2-69c87e96aefa', '01a2f652-f221-7287-8f87-6195e69e7d43', 'member_set', '01a2f652-f32e-7043-84c4-cb26f6d40b5f', '2027-01-08 17:22:41.070613+00');
INSERT INTO organisation.facts VALUES ('d0c5177d-4780-4997-96a1-83182c2de5fc', '01a2f652-f221-7287-8f87-6195e69e7d43', 'member_set', '01a2f652-f475-7452-9354-106d1fb5c877', '2027-01-08 17:22:41.397856+00');
INSERT INTO organisation.facts VALUES ('ecc7af8f-95c7-48b9-8cd2-69c87e96aefa', '01a2f652-f221-7287-8f87-6195e69e7d43', 'access_webhook:01a2f652-f23f-73ea-8e17-39397885f165', '01a2f652-f8b2-747d-9b37-42f729ac0b42', '2027-01-08 17:22:42.482628+00');
INSERT INTO organisation.facts VALUES ('01a2f652-fa41-7014-8f31-6b01723462cf', '00000000-0000-0000-0000-000000000000', 'id_used', '01a2f652-fa45-7488-bf0b-1e24e8963226', '2027-01-08 17:22:42.882723+00');
INSERT INTO organisation.facts VALUES ('01a2f652-fa49-700e-aae7-58c326bac7e7', '00000000-0000-0000-0000-000000000000', 'id_used', '01a2f652-fa4b-7597-8d86-f2de5d581d31', '2027-01-08 17:22:42.88744+00');
INSERT INTO organisation.facts VALUES ('01a0f356-f101-75db-b95d-818d69e92cbf', '01a2f652-fa49-700e-aae7-58c326bac7e7', 'member_set', '01a2f652-fa4e-706c-8b25-f69dc17f967e', '2027-01-08 17:22:42.894503+00');
INSERT INTO organisation.facts VALUES ('01a2f652-fa8a-70e1-9ee2-4a2a76f21558', '00000000-0000-0000-0000-000000000000', 'id_used', '01a2f652-fa8c-725d-8861-f8fb691f53a7', '2027-01-08 17:22:42.952715+00');
INSERT INTO organisation.facts VALUES ('01a0f356-f101-75db-b95d-818d69e92cbf', '01a2f652-fa8a-70e1-9ee2-4a2a76f21558', 'member_set', '01a2f652-fa8f-71c5-9c91-43fa0cd72ff6', '2027-01-08 17:22:42.959319+00');
INSERT INTO organisation.facts VALUES ('01a2f652-fa99-73bb-af9f-17dabe1bce7f', '00000000-0000-0000-0000-000000000000', 'id_used', '01a2f652-fa9b-7592-9e63-d1f0ed235dd6', '2027-01-08 17:22:42.965402+00');
INSERT INTO organisation.facts VALUES ('01a2f652-fb54-73b6-ac03-71bb3c2eeff9', '00000000-0000-0000-0000-000000000000', 'id_used', '01a2f652-fb57-711e-8867-3e426f1aa021', '2027-01-08 17:22:43.15674+00');
INSERT INTO organisation.facts VALUES ('01a2f652-fb5d-7536-a144-436379f5ea79', '00000000-0000-0000-0000-000000000000', 'shaped_by:01a0f356-f101-75db-b95d-818d69e92cbf', '01a2f652-fb60-7697-b946-8dbd9f422957', '2027-01-08 17:22:43.16571+00');
INSERT INTO organisation.facts VALUES ('01a2f652-fb8a-7768-90ca-dce1dd72190f', '00000000-0000-0000-0000-000000000000', 'id_used', '01a2f652-fb8f-73c5-a199-457b9917d9a8', '2027-01-08 17:22:43.212737+00');
INSERT INTO organisation.facts VALUES ('01a2f652-fb8a-7768-90ca-dce1dd72190f', '01a2f652-fa8a-70e1-9ee2-4a2a76f21558', 'credential_added', '01a2f652-fb99-755d-b9db-76c152d35e2f', '2027-01-08 17:22:43.219802+00');
INSERT INTO organisation.facts VALUES ('01a2f652-fb8a-7768-90ca-dce1dd72190f', '01a2f652-fa8a-70e1-9ee2-4a2a76f21558', 'member_set', '01a2f652-fb99-755d-b9db-76c36b0d3088', '2027-01-08 17:22:43.225881+00');
INSERT INTO organisation.facts VALUES ('01a2f652-fbaf-736e-b683-dee11de654c3', '00000000-0000-0000-0000-000000000000', 'id_used', '01a2f652-fbb3-70fd-a0e6-1ef06427e1da', '2027-01-08 17:22:43.247406+00');
INSERT INTO organisation.facts VALUES ('01a2f652-fca3-709e-a2a5-777ba1abf81f', '00000000-0000-0000-0000-000000000000', 'id_used', '01a2f652-fca5-7013-982f-78069474833f', '2027-01-08 17:22:43.489505+00');
INSERT INTO organisation.facts VALUES ('01a0f356-f101-75db-b95d-818d69e92cbf', '01a2f652-fca3-709e-a2a5-777ba1abf81f', 'member_set', '01a2f652-fca8-77d7-b57a-e2a79e60f7cd', '2027-01-08 17:22:43.496047+00');
INSERT INTO organisation.facts VALUES ('01a2f652-fd3b-7573-a984-b123e0c12df9', '00000000-0000-0000-0000-000000000000', 'id_used', '01a2f652-fd3d-7443-a787-b9830bde6f00', '2027-01-08 17:22:43.641665+00');
INSERT INTO organisation.facts VALUES ('01a0f356-f101-75db-b95d-818d69e92cbf', '01a2f652-fd3b-7573-a984-b123e0c12df9', 'member_set', '01a2f652-fd40-70ca-876a-78f07b2c7da6', '2027-01-08 17:22:43.648251+00');
INSERT INTO organisation.facts VALUES ('01a2f652-fd4a-74e4-a484-24632b79163f', '00000000-0000-0000-0000-000000000000', 'id_used', '01a2f652-fd4b-71c6-972d-48f51b37d135', '2027-01-08 17:22:43.654619+00');
INSERT INTO organisation.facts VALUES ('01a2f652-fd53-7690-be4a-28598c6fc179', '00000000-0000-0000-0000-000000000000', 'id_used', '01a2f652-fd5d-7226-ad9e-f79204c81786', '2027-01-08 17:22:43.667762+00');
INSERT INTO organisation.facts VALUES ('5ee89565-e7ad-428e-a225-3a376c7653a6', '00000000-0000-0000-0000-000000000000', 'email_changed', '01a2f653-006d-7403-82d6-c29a753273a2', '2027-01-08 17:22:44.445048+00');
INSERT INTO organisation.facts VALUES ('d5fcb9b7-111d-4895-9c9e-734a3e584390', '00000000-0000-0000-0000-000000000000', 'user_imported:old', '01a2f653-00d1-72d7-9791-3d91c8c597f3', '2027-01-08 17:22:44.551779+00');
INSERT INTO organisation.facts VALUES ('b8b96427-8a0d-4350-922c-31848788ecc2', '01a2f652-fd4a-74e4-a484-24632b79163f', 'time_lost', '01a2f653-0317-75dc-b99b-acb65abffe99', '2027-01-08 17:22:45.133232+00');
INSERT INTO organisation.facts VALUES ('b8b96427-8a0d-4350-922c-31848788ecc2', '01a2f652-fd4a-74e4-a484-24632b79163f', 'member_set', '01a2f653-031a-743c-ba7a-97ec14cf7bb6', '2027-01-08 17:22:45.146429+00');
INSERT INTO organisation.facts VALUES ('01a2f653-04bc-7546-82f6-f509cded963d', '00000000-0000-0000-0000-000000000000', 'id_used', '01a2f653-04c2-70b7-9309-d3aa2f833361', '2027-01-08 17:22:45.566665+00');
INSERT INTO organisation.failed_callbacks VALUES ('01a2f652-eead-70e8-a91a-f690a98928ba', '01a2f652-edc1-763a-90d0-1d4424402c7e', 'invitation.revoked', NULL, '01a2f652-ee90-70f5-9fd4-151498ecac51', 'organisation.callbacks', 'organisation.invitation.callback.v1', '\x0a2430316132663635322d656539302d373066352d396664342d313531343938656361633531122430316132663635322d656333392d373465332d626533322d3761633562636665366133311a077265766f6b6564', 1, 'the application answered 410: it does not want this callback', '2027-01-08 17:22:39.917493+00', '2027-01-08 17:22:39.926269+00', false);
INSERT INTO organisation.failed_callbacks VALUES ('01a2f652-f8b2-747d-9b37-42f729ac0b42', '01a2f652-f23f-73ea-8e17-39397885f165', 'access.changed', 'ecc7af8f-95c7-48b9-8cd2-69c87e96aefa', NULL, 'organisation.access-callbacks', 'organisation.application.callback.v1', '\x0a2430316132663635322d663233662d373365612d386531372d333933393738383566313635122465636337616638662d393563372d343862392d386364322d363963383765393661656661', 1, 'the application answered 410: it does not want this callback', '2027-01-08 17:22:42.482759+00', '2027-01-08 17:22:42.493195+00', false);
INSERT INTO organisation.feed_entries VALUES (1, '2026-12-19 17:22:37.544036+00', 'membership', '00000000-0000-0000-0000-000000000000', '01a0f356-f101-75db-b95d-818d69e92cbf', NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (2, '2026-12-19 17:22:37.544036+00', 'organisation', '01a0f356-f27f-7127-87d4-57995e89e3ce', NULL, NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (3, '2026-12-19 17:22:37.544036+00', 'membership', '01a0f356-f27f-7127-87d4-57995e89e3ce', '01a0f356-f101-75db-b95d-818d69e92cbf', NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (4, '2026-12-19 17:22:37.544036+00', 'invitation', '01a0f356-f27f-7127-87d4-57995e89e3ce', NULL, '01a0f356-f299-7389-a828-82aae578034d', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (5, '2026-12-19 17:22:37.544036+00', 'membership', '01a0f356-f27f-7127-87d4-57995e89e3ce', '1c9daccf-5f62-4a96-98ed-f3a753d17a60', NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (6, '2026-12-19 17:22:37.544036+00', 'application', '00000000-0000-0000-0000-000000000000', NULL, '01a0f356-f334-77bf-b7e2-3375a76a462a', NULL, false, true, NULL);
INSERT INTO organisation.feed_entries VALUES (7, '2026-12-19 17:22:37.544036+00', 'role', '00000000-0000-0000-0000-000000000000', NULL, '01a0f356-f335-75f7-b221-6750a2aa2011', NULL, false, true, NULL);
INSERT INTO organisation.feed_entries VALUES (8, '2026-12-19 17:22:37.544036+00', 'application', '00000000-0000-0000-0000-000000000000', NULL, '1059d4f8-5e36-87d6-a1da-dbdb90c15833', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (9, '2026-12-19 17:22:37.544036+00', 'role', '00000000-0000-0000-0000-000000000000', NULL, '01a0f356-f361-7645-a62d-ebd265984b23', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (10, '2026-12-19 17:22:37.544036+00', 'role', '00000000-0000-0000-0000-000000000000', NULL, '01a0f356-f369-721c-affd-e804ca14bb23', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (11, '2026-12-19 17:22:37.544036+00', 'application_access', '01a0f356-f27f-7127-87d4-57995e89e3ce', '1c9daccf-5f62-4a96-98ed-f3a753d17a60', '1059d4f8-5e36-87d6-a1da-dbdb90c15833', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (12, '2027-01-07 17:22:38.312065+00', 'invitation', '01a0f356-f27f-7127-87d4-57995e89e3ce', NULL, '01a28f53-b5b4-7198-bf05-b38d4a28bf0b', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (13, '2027-01-08 17:22:39.164571+00', 'invitation', '01a0f356-f27f-7127-87d4-57995e89e3ce', NULL, '01a28f53-b5b4-7198-bf05-b38d4a28bf0b', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (14, '2027-01-08 17:22:39.164571+00', 'application_access', '01a0f356-f27f-7127-87d4-57995e89e3ce', '1c9daccf-5f62-4a96-98ed-f3a753d17a60', '1059d4f8-5e36-87d6-a1da-dbdb90c15833', NULL, false, true, NULL);
INSERT INTO organisation.feed_entries VALUES (15, '2027-01-08 17:22:39.164571+00', 'invitation', '01a0f356-f27f-7127-87d4-57995e89e3ce', NULL, '01a2f12c-8ce3-71d9-aec9-f04549fcee05', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (16, '2027-01-08 17:22:40.261609+00', 'invitation', '01a0f356-f27f-7127-87d4-57995e89e3ce', NULL, '01a2f12c-8ce3-71d9-aec9-f04549fcee05', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (17, '2027-01-08 17:22:40.261609+00', 'organisation', '01a2f652-ec20-760e-b48f-518fdb8c311a', NULL, NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (18, '2027-01-08 17:22:40.261609+00', 'membership', '01a2f652-ec20-760e-b48f-518fdb8c311a', '01a0f356-f101-75db-b95d-818d69e92cbf', NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (19, '2027-01-08 17:22:40.261609+00', 'organisation', '01a2f652-ec39-74e3-be32-7ac5bcfe6a31', NULL, NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (20, '2027-01-08 17:22:40.261609+00', 'role', '01a2f652-ec20-760e-b48f-518fdb8c311a', NULL, '01a2f652-ec46-764e-bbf0-0c453c6be587', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (21, '2027-01-08 17:22:40.261609+00', 'invitation', '01a2f652-ec20-760e-b48f-518fdb8c311a', NULL, '01a2f652-ec5a-77ca-8db2-8e3053821b43', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (22, '2027-01-08 17:22:40.261609+00', 'membership', '01a2f652-ec20-760e-b48f-518fdb8c311a', '06a72059-81ed-4394-b6fb-fb4936af7ad9', NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (23, '2027-01-08 17:22:40.261609+00', 'invitation', '01a2f652-ec39-74e3-be32-7ac5bcfe6a31', NULL, '01a2f652-ed1e-70e2-bdde-7944c8460d65', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (24, '2027-01-08 17:22:40.261609+00', 'membership', '01a2f652-ec39-74e3-be32-7ac5bcfe6a31', 'ed7fe37f-c639-4599-ae4d-9a300f5b9cd9', NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (25, '2027-01-08 17:22:40.261609+00', 'application', '01a2f652-ec20-760e-b48f-518fdb8c311a', NULL, '01a2f652-edc1-763a-90d0-1d4424402c7e', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (26, '2027-01-08 17:22:40.261609+00', 'role', '01a2f652-ec20-760e-b48f-518fdb8c311a', NULL, '01a2f652-edc5-751f-bb2c-df9d11535b13', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (27, '2027-01-08 17:22:40.261609+00', 'application_access', '01a2f652-ec39-74e3-be32-7ac5bcfe6a31', 'ed7fe37f-c639-4599-ae4d-9a300f5b9cd9', '01a2f652-edc1-763a-90d0-1d4424402c7e', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (28, '2027-01-08 17:22:40.261609+00', 'invitation', '01a2f652-ec39-74e3-be32-7ac5bcfe6a31', NULL, '01a2f652-ee90-70f5-9fd4-151498ecac51', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (29, '2027-01-08 17:22:40.261609+00', 'organisation', '01a2f652-eef3-71d3-b6da-4ae9e20e9d6b', NULL, NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (30, '2027-01-08 17:22:40.261609+00', 'invitation', '01a2f652-eef3-71d3-b6da-4ae9e20e9d6b', NULL, '01a2f652-ef07-7703-aea6-26212b9f0b5e', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (31, '2027-01-08 17:22:41.272429+00', 'invitation', '01a2f652-eef3-71d3-b6da-4ae9e20e9d6b', NULL, '01a2f652-ef07-7703-aea6-26212b9f0b5e', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (32, '2027-01-08 17:22:41.272429+00', 'membership', '01a2f652-eef3-71d3-b6da-4ae9e20e9d6b', '2a201c79-0ab4-4041-a575-dd58cb4c9141', NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (33, '2027-01-08 17:22:41.272429+00', 'organisation', '01a2f652-eef3-71d3-b6da-4ae9e20e9d6b', NULL, NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (34, '2027-01-08 17:22:41.272429+00', 'invitation', '01a2f652-ec39-74e3-be32-7ac5bcfe6a31', NULL, '01a2f652-f11c-74dc-b70e-3eb56ba6005e', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (35, '2027-01-08 17:22:41.272429+00', 'role', '01a2f652-ec20-760e-b48f-518fdb8c311a', NULL, '01a2f652-f15b-747f-922a-4a964e74c20c', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (36, '2027-01-08 17:22:41.272429+00', 'invitation', '01a2f652-ec39-74e3-be32-7ac5bcfe6a31', NULL, '01a2f652-f171-7768-b276-91c2cc006d19', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (37, '2027-01-08 17:22:41.272429+00', 'organisation', '01a2f652-f221-7287-8f87-6195e69e7d43', NULL, NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (38, '2027-01-08 17:22:41.272429+00', 'membership', '01a2f652-f221-7287-8f87-6195e69e7d43', '01a0f356-f101-75db-b95d-818d69e92cbf', NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (39, '2027-01-08 17:22:41.272429+00', 'role', '01a2f652-f221-7287-8f87-6195e69e7d43', NULL, '01a2f652-f234-7630-9a85-7784359e3edb', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (40, '2027-01-08 17:22:41.272429+00', 'application', '01a2f652-f221-7287-8f87-6195e69e7d43', NULL, '01a2f652-f23f-73ea-8e17-39397885f165', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (41, '2027-01-08 17:22:41.272429+00', 'role', '01a2f652-f221-7287-8f87-6195e69e7d43', NULL, '01a2f652-f242-76b4-8848-b8bb46ba9de0', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (42, '2027-01-08 17:22:41.272429+00', 'role', '01a2f652-f221-7287-8f87-6195e69e7d43', NULL, '01a2f652-f24f-75c2-9c2c-e19774fabced', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (43, '2027-01-08 17:22:41.272429+00', 'membership', '01a2f652-f221-7287-8f87-6195e69e7d43', '01a2f652-f26f-709a-b7c3-30e2432a7610', NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (44, '2027-01-08 17:22:41.272429+00', 'invitation', '01a2f652-f221-7287-8f87-6195e69e7d43', NULL, '01a2f652-f2a7-75b7-8f83-dfe5b3df5240', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (45, '2027-01-08 17:22:41.272429+00', 'membership', '01a2f652-f221-7287-8f87-6195e69e7d43', 'ecc7af8f-95c7-48b9-8cd2-69c87e96aefa', NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (46, '2027-01-08 17:22:41.272429+00', 'membership', '01a2f652-f221-7287-8f87-6195e69e7d43', '2c17181d-9de0-45f1-9484-7b1b23797ee4', NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (47, '2027-01-08 17:22:42.334286+00', 'membership', '01a2f652-f221-7287-8f87-6195e69e7d43', 'd0c5177d-4780-4997-96a1-83182c2de5fc', NULL, NULL, false, false, '01a2f652-f107-74b2-a362-09b3cb6c2fe1');
INSERT INTO organisation.feed_entries VALUES (48, '2027-01-08 17:22:43.409946+00', 'application', '01a2f652-f221-7287-8f87-6195e69e7d43', NULL, '01a2f652-f23f-73ea-8e17-39397885f165', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (49, '2027-01-08 17:22:43.409946+00', 'application_access', '01a2f652-f221-7287-8f87-6195e69e7d43', 'ecc7af8f-95c7-48b9-8cd2-69c87e96aefa', '01a2f652-f23f-73ea-8e17-39397885f165', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (50, '2027-01-08 17:22:43.409946+00', 'invitation', '01a0f356-f27f-7127-87d4-57995e89e3ce', NULL, '01a2f652-f8d6-749e-bcc6-e308cabd4ba0', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (51, '2027-01-08 17:22:43.409946+00', 'membership', '01a0f356-f27f-7127-87d4-57995e89e3ce', 'cd4c5b76-45d8-4ca7-9d0f-713d1843a3cf', NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (52, '2027-01-08 17:22:43.409946+00', 'application_access', '01a0f356-f27f-7127-87d4-57995e89e3ce', 'cd4c5b76-45d8-4ca7-9d0f-713d1843a3cf', '1059d4f8-5e36-87d6-a1da-dbdb90c15833', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (53, '2027-01-08 17:22:43.409946+00', 'organisation', '01a2f652-fa49-700e-aae7-58c326bac7e7', NULL, NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (54, '2027-01-08 17:22:43.409946+00', 'membership', '01a2f652-fa49-700e-aae7-58c326bac7e7', '01a0f356-f101-75db-b95d-818d69e92cbf', NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (55, '2027-01-08 17:22:43.409946+00', 'organisation', '01a2f652-fa8a-70e1-9ee2-4a2a76f21558', NULL, NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (56, '2027-01-08 17:22:43.409946+00', 'membership', '01a2f652-fa8a-70e1-9ee2-4a2a76f21558', '01a0f356-f101-75db-b95d-818d69e92cbf', NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (57, '2027-01-08 17:22:43.409946+00', 'organisation', '01a2f652-fa99-73bb-af9f-17dabe1bce7f', NULL, NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (58, '2027-01-08 17:22:43.409946+00', 'invitation', '01a2f652-fa8a-70e1-9ee2-4a2a76f21558', NULL, '01a2f652-faab-7453-b51a-8947a645e227', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (59, '2027-01-08 17:22:43.409946+00', 'membership', '01a2f652-fa8a-70e1-9ee2-4a2a76f21558', 'afe2d7c4-3bfb-4333-888b-c24ef16ca5cc', NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (60, '2027-01-08 17:22:43.409946+00', 'application', '00000000-0000-0000-0000-000000000000', NULL, '01a2f652-fb54-73b6-ac03-71bb3c2eeff9', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (61, '2027-01-08 17:22:43.409946+00', 'role', '00000000-0000-0000-0000-000000000000', NULL, '01a2f652-fb55-7636-94df-e5d9792dc700', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (62, '2027-01-08 17:22:43.409946+00', 'role', '00000000-0000-0000-0000-000000000000', NULL, '01a2f652-fb5d-7536-a144-436379f5ea79', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (63, '2027-01-08 17:22:43.409946+00', 'application_access', '01a2f652-fa8a-70e1-9ee2-4a2a76f21558', 'afe2d7c4-3bfb-4333-888b-c24ef16ca5cc', '01a2f652-fb54-73b6-ac03-71bb3c2eeff9', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (64, '2027-01-08 17:22:43.409946+00', 'membership', '01a2f652-fa8a-70e1-9ee2-4a2a76f21558', '01a2f652-fb8a-7768-90ca-dce1dd72190f', NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (65, '2027-01-08 17:22:43.409946+00', 'application_access', '01a2f652-fa8a-70e1-9ee2-4a2a76f21558', '01a2f652-fb8a-7768-90ca-dce1dd72190f', '01a2f652-fb54-73b6-ac03-71bb3c2eeff9', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (66, '2027-01-08 17:22:43.409946+00', 'application', '00000000-0000-0000-0000-000000000000', NULL, '01a2f652-fbaf-736e-b683-dee11de654c3', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (67, '2027-01-08 17:22:43.409946+00', 'role', '00000000-0000-0000-0000-000000000000', NULL, '01a2f652-fbb1-7393-bd5b-587e2bcab50d', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (68, '2027-01-08 17:22:43.409946+00', 'application_access', '01a2f652-fa8a-70e1-9ee2-4a2a76f21558', 'afe2d7c4-3bfb-4333-888b-c24ef16ca5cc', '01a2f652-fbaf-736e-b683-dee11de654c3', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (69, '2027-01-08 17:22:43.409946+00', 'invitation', '01a2f652-fa99-73bb-af9f-17dabe1bce7f', NULL, '01a2f652-fc1f-7365-b0c8-e2f3d7a63e11', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (70, '2027-01-08 17:22:44.424867+00', 'invitation', '01a2f652-fa99-73bb-af9f-17dabe1bce7f', NULL, '01a2f652-fc63-75d3-8685-c2037de621e4', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (71, '2027-01-08 17:22:44.424867+00', 'organisation', '01a2f652-fca3-709e-a2a5-777ba1abf81f', NULL, NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (72, '2027-01-08 17:22:44.424867+00', 'membership', '01a2f652-fca3-709e-a2a5-777ba1abf81f', '01a0f356-f101-75db-b95d-818d69e92cbf', NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (73, '2027-01-08 17:22:44.424867+00', 'invitation', '01a2f652-fca3-709e-a2a5-777ba1abf81f', NULL, '01a2f652-fcb5-759a-9eb4-e6591e607bbf', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (74, '2027-01-08 17:22:44.424867+00', 'membership', '01a2f652-fca3-709e-a2a5-777ba1abf81f', '9dca13a7-4506-49dc-b006-0e051038a670', NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (75, '2027-01-08 17:22:44.424867+00', 'organisation', '01a2f652-fd3b-7573-a984-b123e0c12df9', NULL, NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (76, '2027-01-08 17:22:44.424867+00', 'membership', '01a2f652-fd3b-7573-a984-b123e0c12df9', '01a0f356-f101-75db-b95d-818d69e92cbf', NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (77, '2027-01-08 17:22:44.424867+00', 'organisation', '01a2f652-fd4a-74e4-a484-24632b79163f', NULL, NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (78, '2027-01-08 17:22:44.424867+00', 'application', '01a2f652-fd3b-7573-a984-b123e0c12df9', NULL, '01a2f652-fd53-7690-be4a-28598c6fc179', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (79, '2027-01-08 17:22:44.424867+00', 'role', '01a2f652-fd3b-7573-a984-b123e0c12df9', NULL, '01a2f652-fd5a-7578-a1c8-686d54407cad', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (80, '2027-01-08 17:22:44.424867+00', 'invitation', '01a2f652-fd3b-7573-a984-b123e0c12df9', NULL, '01a2f652-fd72-7283-8480-bfeac59bb4e6', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (81, '2027-01-08 17:22:44.424867+00', 'membership', '01a2f652-fd3b-7573-a984-b123e0c12df9', '13cdcf55-14c5-4e98-97d3-d8783fbdee12', NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (82, '2027-01-08 17:22:44.424867+00', 'invitation', '01a2f652-fd3b-7573-a984-b123e0c12df9', NULL, '01a2f652-fdec-7311-8968-421656322049', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (83, '2027-01-08 17:22:44.424867+00', 'membership', '01a2f652-fd3b-7573-a984-b123e0c12df9', '1e0f2d99-a09e-4f2f-b378-672fe14c2770', NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (84, '2027-01-08 17:22:44.424867+00', 'invitation', '01a2f652-fd3b-7573-a984-b123e0c12df9', NULL, '01a2f652-fe67-7047-8454-85bfe45914a6', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (85, '2027-01-08 17:22:44.424867+00', 'membership', '01a2f652-fd3b-7573-a984-b123e0c12df9', '284710bb-4027-4b34-ae0b-dd50add9acde', NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (86, '2027-01-08 17:22:44.424867+00', 'invitation', '01a2f652-fd3b-7573-a984-b123e0c12df9', NULL, '01a2f652-fee4-7234-b9d8-e5f71030c943', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (87, '2027-01-08 17:22:44.424867+00', 'membership', '01a2f652-fd3b-7573-a984-b123e0c12df9', 'e548cc25-c395-4b45-b32e-17c1175a9626', NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (88, '2027-01-08 17:22:44.424867+00', 'invitation', '01a2f652-fd3b-7573-a984-b123e0c12df9', NULL, '01a2f652-ff74-77df-a6d2-1043a9eebae4', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (89, '2027-01-08 17:22:44.424867+00', 'membership', '01a2f652-fd3b-7573-a984-b123e0c12df9', '5ee89565-e7ad-428e-a225-3a376c7653a6', NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (90, '2027-01-08 17:22:45.434853+00', 'membership', '01a2f652-fd3b-7573-a984-b123e0c12df9', '5ee89565-e7ad-428e-a225-3a376c7653a6', NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (91, '2027-01-08 17:22:45.434853+00', 'invitation', '01a2f652-fd4a-74e4-a484-24632b79163f', NULL, '01a2f653-0207-76e2-9f57-a5552be800d1', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (92, '2027-01-08 17:22:45.434853+00', 'membership', '01a2f652-fd4a-74e4-a484-24632b79163f', 'b8b96427-8a0d-4350-922c-31848788ecc2', NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (93, '2027-01-08 17:22:45.434853+00', 'application_access', '01a2f652-fd4a-74e4-a484-24632b79163f', 'b8b96427-8a0d-4350-922c-31848788ecc2', '01a2f652-fd53-7690-be4a-28598c6fc179', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (94, '2027-01-08 17:22:45.434853+00', 'invitation', '01a2f652-fd4a-74e4-a484-24632b79163f', NULL, '01a2f653-0329-768d-aa24-f0365b30f301', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (95, '2027-01-08 17:22:45.434853+00', 'organisation', '01a2f652-fd3b-7573-a984-b123e0c12df9', NULL, NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (96, '2027-01-08 17:22:45.434853+00', 'invitation', '01a2f652-fd3b-7573-a984-b123e0c12df9', NULL, '01a2f653-0397-7077-99e2-d7153fff1ba0', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (97, '2027-01-08 17:22:46.724791+00', 'invitation', '01a2f652-ec39-74e3-be32-7ac5bcfe6a31', NULL, '01a2f653-0517-745d-9cbe-3faf078d856e', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (98, '2027-01-08 17:22:46.724791+00', 'invitation', '01a2f652-ec39-74e3-be32-7ac5bcfe6a31', NULL, '01a2f653-0531-73ab-90eb-54206fe14ac3', NULL, false, false, NULL);
INSERT INTO organisation.formats VALUES (2, '-- Each column has a constant default or none, so no row is rewritten. The table is locked for a moment.' || chr(10) || '' || chr(10) || '-- True if the organisations below can see and use the application.' || chr(10) || 'ALTER TABLE applications ADD COLUMN for_organisations_below boolean NOT NULL DEFAULT true;' || chr(10) || '' || chr(10) || '-- The form of an application''s tokens, and the application that its access tokens are for. Null means itself.' || chr(10) || 'ALTER TABLE applications ADD COLUMN has_id_token_claims boolean NOT NULL DEFAULT false;' || chr(10) || 'ALTER TABLE applications ADD COLUMN has_jwt_access_tokens boolean NOT NULL DEFAULT false;' || chr(10) || 'ALTER TABLE applications ADD COLUMN api_application_id uuid;' || chr(10) || '' || chr(10) || '-- True if everybody can create an account on the sign-in page of the application.' || chr(10) || 'ALTER TABLE applications ADD COLUMN has_registration boolean NOT NULL DEFAULT false;' || chr(10) || '' || chr(10) || '-- The keys of the roles in its application that an invitation offers.' || chr(10) || 'ALTER TABLE invitations ADD COLUMN application_roles text NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- The fields that invitations must have, and the text for links that do not work.' || chr(10) || 'ALTER TABLE organisations ADD COLUMN required_fields varchar(64) NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE organisations ADD COLUMN help_text text NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- True if the organisations below can give this role of an application. Null means: only while it is the default' || chr(10) || '-- role.' || chr(10) || 'ALTER TABLE roles ADD COLUMN given_below boolean;' || chr(10) || '' || chr(10) || '-- The invitations whose newest mail has not gone out. Building the index locks the table for writing: about a second' || chr(10) || '-- for a million invitations.' || chr(10) || 'CREATE INDEX invitations_unsent ON invitations (updated_at) WHERE state = ''pending'' AND delivery_state = ''queued'';' || chr(10) || '' || chr(10) || '-- The parts of an uploaded file that were left out: the first lines without a person, their number, and the first' || chr(10) || '-- unknown languages.' || chr(10) || 'ALTER TABLE invitation_imports ADD COLUMN skipped_lines text NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE invitation_imports ADD COLUMN skipped_line_count integer NOT NULL DEFAULT 0;' || chr(10) || 'ALTER TABLE invitation_imports ADD COLUMN unknown_languages text NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- The keys of the roles that a checked row gives, and true if a person must confirm them.' || chr(10) || 'ALTER TABLE invitation_import_rows ADD COLUMN roles text NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE invitation_import_rows ADD COLUMN needs_confirmation boolean NOT NULL DEFAULT false;' || chr(10) || '' || chr(10) || '-- The name of the row''s organisation. Empty for the organisation of the import.' || chr(10) || 'ALTER TABLE invitation_import_rows ADD COLUMN organisation_name text NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- The look of an organisation, and the hours for which its links work. Empty texts and 0 are inherited.' || chr(10) || 'ALTER TABLE organisations ADD COLUMN colour varchar(7) NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE organisations ADD COLUMN time_zone varchar(64) NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE organisations ADD COLUMN logo_id uuid;' || chr(10) || 'ALTER TABLE organisations ADD COLUMN life_hours integer NOT NULL DEFAULT 0;' || chr(10) || '' || chr(10) || '-- Each new logo has a new identifier, so that browsers can keep it.' || chr(10) || 'CREATE TABLE logos (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    png bytea NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- Memberships that somebody has removed. They are kept for a day, so that the removal can be undone.' || chr(10) || 'CREATE TABLE removals (' || chr(10) || '    subject_id uuid NOT NULL,' || chr(10) || '    organisation_id uuid NOT NULL,' || chr(10) || '    state varchar(16) NOT NULL,' || chr(10) || '    is_service_account boolean NOT NULL,' || chr(10) || '    roles text NOT NULL,' || chr(10) || '    application_roles text NOT NULL,' || chr(10) || '    valid_from timestamptz,' || chr(10) || '    expires_at timestamptz,' || chr(10) || '    joined_at timestamptz NOT NULL,' || chr(10) || '    removed_by uuid NOT NULL,' || chr(10) || '    removed_at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (subject_id, organisation_id)' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- The rules for sign-in, as levels: 0 inherits, 1 is the loosest. An exception may be looser than the inherited rule.' || chr(10) || 'ALTER TABLE organisations ADD COLUMN sign_in_factor integer NOT NULL DEFAULT 0;' || chr(10) || 'ALTER TABLE organisations ADD COLUMN is_factor_exception boolean NOT NULL DEFAULT false;' || chr(10) || 'ALTER TABLE organisations ADD COLUMN phone_number integer NOT NULL DEFAULT 0;' || chr(10) || 'ALTER TABLE organisations ADD COLUMN is_phone_exception boolean NOT NULL DEFAULT false;' || chr(10) || '' || chr(10) || '-- E.164; empty if the inviter has named none.' || chr(10) || 'ALTER TABLE invitations ADD COLUMN phone varchar(16) NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- The rule for password accounts, as a level like those for sign-in.' || chr(10) || 'ALTER TABLE organisations ADD COLUMN password_accounts integer NOT NULL DEFAULT 0;' || chr(10) || 'ALTER TABLE organisations ADD COLUMN is_password_exception boolean NOT NULL DEFAULT false;' || chr(10) || '' || chr(10) || '-- True if people of a directory can create an account. It is false while everybody can.' || chr(10) || 'ALTER TABLE applications ADD COLUMN has_directory_registration boolean NOT NULL DEFAULT false;' || chr(10) || '' || chr(10) || '-- A copy of the domains of the identity service''s directories, separated by spaces. A deleted directory has none.' || chr(10) || 'CREATE TABLE directories (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    version integer NOT NULL,' || chr(10) || '    domains text NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- The URL that is called when the access of people has changed; empty for none.' || chr(10) || 'ALTER TABLE applications ADD COLUMN access_url text NOT NULL DEFAULT '''';' || chr(10) || '', '0.6.0+00d4fbc', 1);
INSERT INTO organisation.formats VALUES (3, '-- Each column has a constant default or none, so no row is rewritten. Altered tables are locked, also for reading,' || chr(10) || '-- until the indexes at the end are built: about three seconds for a million members.' || chr(10) || '' || chr(10) || '-- True if the person was added without being asked, by a caller who managed none of their organisations.' || chr(10) || 'ALTER TABLE memberships ADD COLUMN lacks_consent boolean NOT NULL DEFAULT false;' || chr(10) || 'ALTER TABLE removals ADD COLUMN lacks_consent boolean NOT NULL DEFAULT false;' || chr(10) || '' || chr(10) || '-- The levels of the sign-in policy that a manager from above has set. 0 if none is known to have done so.' || chr(10) || 'ALTER TABLE organisations ADD COLUMN minimum_factor integer NOT NULL DEFAULT 0;' || chr(10) || 'ALTER TABLE organisations ADD COLUMN minimum_phone integer NOT NULL DEFAULT 0;' || chr(10) || 'ALTER TABLE organisations ADD COLUMN minimum_passwords integer NOT NULL DEFAULT 0;' || chr(10) || '' || chr(10) || '-- The last time at which the registration was closed. Earlier sign-ups no longer count as consent.' || chr(10) || 'ALTER TABLE applications ADD COLUMN registration_closed_at timestamptz;' || chr(10) || '' || chr(10) || '-- Removed applications, until their last access callback is delivered or dead-lettered.' || chr(10) || 'CREATE TABLE removed_applications (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    organisation_id uuid NOT NULL,' || chr(10) || '    access_url text NOT NULL,' || chr(10) || '    secret_generation integer NOT NULL,' || chr(10) || '    chosen_callback_secret bytea,' || chr(10) || '    removed_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- The event that asked for the mail of an issue, and the next time to reconcile a mail that is still queued.' || chr(10) || 'ALTER TABLE invitations ADD COLUMN mail_event_id uuid;' || chr(10) || 'ALTER TABLE invitations ADD COLUMN mail_event_issue integer NOT NULL DEFAULT 0;' || chr(10) || 'ALTER TABLE invitations ADD COLUMN reconcile_at timestamptz;' || chr(10) || '' || chr(10) || '-- The names of a role that refuses a row, and of the organisation that alone can grant it.' || chr(10) || 'ALTER TABLE invitation_import_rows ADD COLUMN reserved_role text NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE invitation_import_rows ADD COLUMN reserved_for text NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- The notices about an imported file, and the time zone in which the days of a row were read.' || chr(10) || 'ALTER TABLE invitation_imports ADD COLUMN notices bytea;' || chr(10) || 'ALTER TABLE invitation_import_rows ADD COLUMN time_zone text NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- True if replies to invitation emails go to the inviter.' || chr(10) || 'ALTER TABLE organisations ADD COLUMN reply_to_inviter boolean NOT NULL DEFAULT false;' || chr(10) || '' || chr(10) || '-- The day of a person''s last sign-in, the day since which sign-ins would be known, and whether they have MFA. A timer' || chr(10) || '-- reads them from the identity service, the oldest copy first. Building the index locks the table for writing.' || chr(10) || 'ALTER TABLE people ADD COLUMN last_sign_in_on timestamptz;' || chr(10) || 'ALTER TABLE people ADD COLUMN observed_since timestamptz;' || chr(10) || 'ALTER TABLE people ADD COLUMN has_mfa boolean;' || chr(10) || 'ALTER TABLE people ADD COLUMN sign_in_as_of timestamptz NOT NULL DEFAULT ''1970-01-01T00:00:00+00:00'';' || chr(10) || 'CREATE INDEX people_sign_in_as_of ON people (sign_in_as_of);' || chr(10) || '' || chr(10) || '-- The last results of each application''s webhooks, for metrics and `usher doctor`. A row outlives its application.' || chr(10) || 'CREATE TABLE webhook_endpoints (' || chr(10) || '    application_id uuid NOT NULL,' || chr(10) || '    queue text NOT NULL,' || chr(10) || '    root_id uuid NOT NULL,' || chr(10) || '    attempted_at timestamptz NOT NULL,' || chr(10) || '    delivered_at timestamptz,' || chr(10) || '    failing_since timestamptz,' || chr(10) || '    error text NOT NULL,' || chr(10) || '    PRIMARY KEY (application_id, queue)' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- True for the words of earlier releases, which a timer replaces.' || chr(10) || 'ALTER TABLE person_words ADD COLUMN is_stale boolean NOT NULL DEFAULT true;' || chr(10) || 'CREATE INDEX person_words_stale ON person_words (user_id) WHERE is_stale;' || chr(10) || 'ALTER TABLE organisation_words ADD COLUMN is_stale boolean NOT NULL DEFAULT true;' || chr(10) || 'CREATE INDEX organisation_words_stale ON organisation_words (organisation_id) WHERE is_stale;' || chr(10) || 'ALTER TABLE invitation_words ADD COLUMN is_stale boolean NOT NULL DEFAULT true;' || chr(10) || 'CREATE INDEX invitation_words_stale ON invitation_words (invitation_id) WHERE is_stale;' || chr(10) || '' || chr(10) || '-- The order by last name. A timer sets the keys that earlier releases leave out, and clears those of names that they' || chr(10) || '-- erase.' || chr(10) || 'ALTER TABLE memberships ADD COLUMN last_name_key bytea NOT NULL DEFAULT '''';' || chr(10) || 'CREATE INDEX memberships_last_name ON memberships (organisation_id, last_name_key, id);' || chr(10) || 'CREATE INDEX memberships_stale ON memberships (id) WHERE (length(last_name_key) = 0) <> (length(search_name) = 0);' || chr(10) || 'ALTER TABLE invitations ADD COLUMN last_name_key bytea NOT NULL DEFAULT '''';' || chr(10) || 'CREATE INDEX invitations_last_name ON invitations (organisation_id, last_name_key, id) WHERE state = ''pending'';' || chr(10) || 'CREATE INDEX invitations_stale ON invitations (id) WHERE (length(last_name_key) = 0) <> (length(search_name) = 0);' || chr(10) || '' || chr(10) || '-- The webhooks whose last attempt has failed, each with its event. A row outlives its application.' || chr(10) || 'CREATE TABLE failed_callbacks (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    application_id uuid NOT NULL,' || chr(10) || '    kind text NOT NULL,' || chr(10) || '    user_id uuid,' || chr(10) || '    invitation_id uuid,' || chr(10) || '    queue text NOT NULL,' || chr(10) || '    routing_key text NOT NULL,' || chr(10) || '    payload bytea NOT NULL,' || chr(10) || '    attempts integer NOT NULL,' || chr(10) || '    error text NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    failed_at timestamptz NOT NULL,' || chr(10) || '    is_resent boolean NOT NULL DEFAULT false' || chr(10) || ');' || chr(10) || 'CREATE INDEX failed_callbacks_application ON failed_callbacks (application_id, id);' || chr(10) || 'CREATE INDEX failed_callbacks_failed_at ON failed_callbacks (failed_at);' || chr(10) || '' || chr(10) || '-- The time of a membership''s last change. Null until this release has changed it.' || chr(10) || 'ALTER TABLE memberships ADD COLUMN updated_at timestamptz;' || chr(10) || '' || chr(10) || '-- The change feed. Its queue has a file for each engine, because the engine numbers its rows.' || chr(10) || 'CREATE TABLE feed_entries (' || chr(10) || '    sequence bigint NOT NULL PRIMARY KEY,' || chr(10) || '    at timestamptz NOT NULL,' || chr(10) || '    kind varchar(32) NOT NULL,' || chr(10) || '    organisation_id uuid NOT NULL,' || chr(10) || '    subject_id uuid,' || chr(10) || '    resource_id uuid,' || chr(10) || '    left_id uuid,' || chr(10) || '    needs_listing boolean NOT NULL,' || chr(10) || '    is_gone boolean NOT NULL,' || chr(10) || '    directory_id uuid' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- True if creators of sub-organisations may give them their first external identifier.' || chr(10) || 'ALTER TABLE organisations ADD COLUMN delegates_external_ids boolean NOT NULL DEFAULT false;' || chr(10) || 'CREATE INDEX organisations_by_external_id ON organisations (external_id) WHERE external_id <> '''';' || chr(10) || '' || chr(10) || '-- The roots that service accounts have created for customers, each with the invitation of its first owner.' || chr(10) || 'CREATE TABLE onboardings (' || chr(10) || '    organisation_id uuid NOT NULL PRIMARY KEY REFERENCES organisations (id),' || chr(10) || '    account_id uuid NOT NULL,' || chr(10) || '    invitation_id uuid NOT NULL,' || chr(10) || '    has_had_owner boolean NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- The keys by which `usher apply` finds what it has created or adopted.' || chr(10) || 'CREATE TABLE resource_keys (' || chr(10) || '    kind text NOT NULL,' || chr(10) || '    key text NOT NULL,' || chr(10) || '    resource_id uuid NOT NULL,' || chr(10) || '    PRIMARY KEY (kind, key)' || chr(10) || ');' || chr(10) || 'CREATE UNIQUE INDEX resource_keys_resource ON resource_keys (resource_id);' || chr(10) || '' || chr(10) || '-- A chosen webhook signing secret, encrypted with the first derived one.' || chr(10) || 'ALTER TABLE applications ADD COLUMN chosen_callback_secret bytea;' || chr(10) || '' || chr(10) || '-- True for an imported person who has not confirmed their address.' || chr(10) || 'ALTER TABLE people ADD COLUMN is_email_unverified boolean NOT NULL DEFAULT false;' || chr(10) || '' || chr(10) || '-- The `sub` that imported people had in other systems, and the system whose values an application gets.' || chr(10) || 'CREATE TABLE former_subjects (' || chr(10) || '    subject text NOT NULL,' || chr(10) || '    source text NOT NULL,' || chr(10) || '    user_id uuid NOT NULL,' || chr(10) || '    erased_at timestamptz,' || chr(10) || '    PRIMARY KEY (subject, source)' || chr(10) || ');' || chr(10) || 'CREATE UNIQUE INDEX former_subjects_user ON former_subjects (user_id, source);' || chr(10) || 'CREATE INDEX former_subjects_erased ON former_subjects (erased_at) WHERE erased_at IS NOT NULL;' || chr(10) || 'ALTER TABLE applications ADD COLUMN subject_source text NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE removed_applications ADD COLUMN subject_source text NOT NULL DEFAULT '''';' || chr(10) || '-- What imports have granted and defined, so that a second run does not bring back what was removed since.' || chr(10) || 'CREATE TABLE imported_memberships (' || chr(10) || '    subject_id uuid NOT NULL,' || chr(10) || '    organisation_id uuid NOT NULL,' || chr(10) || '    roles text NOT NULL,' || chr(10) || '    PRIMARY KEY (subject_id, organisation_id)' || chr(10) || ');' || chr(10) || 'CREATE TABLE imported_roles (' || chr(10) || '    owner_id uuid NOT NULL,' || chr(10) || '    folded_key text NOT NULL,' || chr(10) || '    PRIMARY KEY (owner_id, folded_key)' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- SCIM: the directory that has provisioned a person, and the roles that its groups have granted.' || chr(10) || 'ALTER TABLE people ADD COLUMN provisioned_by uuid;' || chr(10) || 'ALTER TABLE people ADD COLUMN is_deactivated boolean NOT NULL DEFAULT false;' || chr(10) || 'CREATE INDEX people_provisioned ON people (provisioned_by) WHERE provisioned_by IS NOT NULL;' || chr(10) || 'ALTER TABLE membership_roles ADD COLUMN is_from_group boolean NOT NULL DEFAULT false;' || chr(10) || 'ALTER TABLE application_access ADD COLUMN is_from_group boolean NOT NULL DEFAULT false;' || chr(10) || 'ALTER TABLE directories ADD COLUMN display_name text NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE directories ADD COLUMN mass_removal_at timestamptz;' || chr(10) || 'ALTER TABLE directories ADD COLUMN mass_removal_people integer NOT NULL DEFAULT 0;' || chr(10) || '' || chr(10) || 'CREATE TABLE directory_groups (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    directory_id uuid NOT NULL,' || chr(10) || '    display_name text NOT NULL,' || chr(10) || '    folded_name text NOT NULL,' || chr(10) || '    external_id text NOT NULL,' || chr(10) || '    member_count integer NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    updated_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE UNIQUE INDEX directory_groups_name ON directory_groups (directory_id, folded_name);' || chr(10) || 'CREATE TABLE group_members (' || chr(10) || '    group_id uuid NOT NULL REFERENCES directory_groups (id) ON DELETE CASCADE,' || chr(10) || '    user_id uuid NOT NULL,' || chr(10) || '    PRIMARY KEY (user_id, group_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX group_members_of_group ON group_members (group_id, user_id);' || chr(10) || '' || chr(10) || 'CREATE TABLE group_mappings (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    directory_id uuid NOT NULL,' || chr(10) || '    group_name text NOT NULL,' || chr(10) || '    folded_name text NOT NULL,' || chr(10) || '    group_id uuid REFERENCES directory_groups (id) ON DELETE SET NULL,' || chr(10) || '    organisation_id uuid NOT NULL REFERENCES organisations (id),' || chr(10) || '    roles text NOT NULL,' || chr(10) || '    version integer NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX group_mappings_of_directory ON group_mappings (directory_id, id);' || chr(10) || 'CREATE INDEX group_mappings_of_group ON group_mappings (group_id);' || chr(10) || 'CREATE TABLE mapped_applications (' || chr(10) || '    mapping_id uuid NOT NULL REFERENCES group_mappings (id) ON DELETE CASCADE,' || chr(10) || '    application_id uuid NOT NULL REFERENCES applications (id) ON DELETE CASCADE,' || chr(10) || '    roles text NOT NULL,' || chr(10) || '    PRIMARY KEY (mapping_id, application_id)' || chr(10) || ');' || chr(10) || 'CREATE TABLE group_mapping_changes (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    directory_id uuid NOT NULL,' || chr(10) || '    mapping_id uuid NOT NULL,' || chr(10) || '    position integer NOT NULL,' || chr(10) || '    changed_at timestamptz NOT NULL,' || chr(10) || '    mapping bytea NOT NULL,' || chr(10) || '    is_deletion boolean NOT NULL,' || chr(10) || '    resource_key text,' || chr(10) || '    losing integer NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- What a membership had besides the roles of groups, until a group brings it back.' || chr(10) || 'CREATE TABLE lapsed_memberships (' || chr(10) || '    subject_id uuid NOT NULL,' || chr(10) || '    organisation_id uuid NOT NULL,' || chr(10) || '    is_suspended boolean NOT NULL,' || chr(10) || '    application_roles text NOT NULL,' || chr(10) || '    ended_at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (subject_id, organisation_id)' || chr(10) || ');' || chr(10) || 'CREATE TABLE directory_losses (' || chr(10) || '    directory_id uuid NOT NULL,' || chr(10) || '    user_id uuid NOT NULL,' || chr(10) || '    lost_at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (directory_id, user_id)' || chr(10) || ');' || chr(10) || 'CREATE TABLE ownerless_roots (' || chr(10) || '    organisation_id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    directory_id uuid NOT NULL,' || chr(10) || '    since timestamptz NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- The changes that wait for their place in the change feed.' || chr(10) || 'CREATE TABLE feed_queue (' || chr(10) || '    id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,' || chr(10) || '    kind varchar(32) NOT NULL,' || chr(10) || '    organisation_id uuid NOT NULL,' || chr(10) || '    subject_id uuid,' || chr(10) || '    resource_id uuid,' || chr(10) || '    left_id uuid,' || chr(10) || '    needs_listing boolean NOT NULL DEFAULT false,' || chr(10) || '    directory_id uuid' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- The people whose roles are still to follow their groups.' || chr(10) || 'CREATE TABLE group_queue (' || chr(10) || '    id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,' || chr(10) || '    directory_id uuid NOT NULL,' || chr(10) || '    user_id uuid NOT NULL,' || chr(10) || '    is_deactivation boolean NOT NULL DEFAULT false,' || chr(10) || '    was_active boolean NOT NULL DEFAULT false,' || chr(10) || '    queued_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX group_queue_of_directory ON group_queue (directory_id, id);' || chr(10) || 'CREATE INDEX group_queue_of_user ON group_queue (user_id);' || chr(10) || '', '0.6.0+00d4fbc', 1);
INSERT INTO organisation.formats VALUES (4, '-- The emails about invitations that wait for their turn, or for their delivery''s outcome. `id` is that of the event.' || chr(10) || 'CREATE TABLE mail_queue (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    kind varchar(16) NOT NULL,' || chr(10) || '    invitation_id uuid NOT NULL,' || chr(10) || '    issue integer NOT NULL,' || chr(10) || '    organisation_id uuid NOT NULL,' || chr(10) || '    root_id uuid NOT NULL,' || chr(10) || '    is_bulk boolean NOT NULL,' || chr(10) || '    is_resend boolean NOT NULL,' || chr(10) || '    traceparent text,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    extended_at timestamptz NOT NULL,' || chr(10) || '    extend_at timestamptz,' || chr(10) || '    released_at timestamptz' || chr(10) || ');' || chr(10) || 'CREATE INDEX mail_queue_held ON mail_queue (is_bulk, root_id, id) WHERE released_at IS NULL;' || chr(10) || 'CREATE INDEX mail_queue_released ON mail_queue (released_at) WHERE released_at IS NOT NULL;' || chr(10) || 'CREATE INDEX mail_queue_extend ON mail_queue (extend_at) WHERE extend_at IS NOT NULL;' || chr(10) || 'CREATE INDEX mail_queue_invitation ON mail_queue (invitation_id);' || chr(10) || '' || chr(10) || '-- The copies that a full sync has found to differ from their originals.' || chr(10) || 'CREATE TABLE repairs (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    kind varchar(16) NOT NULL,' || chr(10) || '    due_at timestamptz NOT NULL,' || chr(10) || '    has_failed boolean NOT NULL,' || chr(10) || '    conflict_since timestamptz' || chr(10) || ');' || chr(10) || 'CREATE INDEX repairs_due ON repairs (has_failed, due_at);' || chr(10) || '' || chr(10) || '-- The progress of single and of bulk emails.' || chr(10) || 'CREATE TABLE mail_progress (' || chr(10) || '    is_bulk boolean NOT NULL PRIMARY KEY,' || chr(10) || '    version bigint NOT NULL,' || chr(10) || '    last_root_id uuid NOT NULL,' || chr(10) || '    overtaken_until timestamptz NOT NULL,' || chr(10) || '    moved_at timestamptz NOT NULL,' || chr(10) || '    recent double precision NOT NULL,' || chr(10) || '    measured double precision NOT NULL,' || chr(10) || '    measured_since timestamptz NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- The members whose open invitations a bulk change may have covered.' || chr(10) || 'CREATE TABLE settlement_queue (' || chr(10) || '    change_id uuid NOT NULL,' || chr(10) || '    subject_id uuid NOT NULL,' || chr(10) || '    organisation_id uuid NOT NULL,' || chr(10) || '    due_at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (change_id, subject_id, organisation_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX settlement_queue_due ON settlement_queue (due_at);' || chr(10) || '' || chr(10) || '-- The deletions of roots. A row outlives its root.' || chr(10) || 'CREATE TABLE root_deletions (' || chr(10) || '    organisation_id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    root_version integer NOT NULL,' || chr(10) || '    erases_accounts boolean NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    due_at timestamptz NOT NULL,' || chr(10) || '    attempted_at timestamptz,' || chr(10) || '    finished_at timestamptz' || chr(10) || ');' || chr(10) || 'CREATE INDEX root_deletions_due ON root_deletions (due_at) WHERE finished_at IS NULL;' || chr(10) || 'CREATE TABLE orphaned_accounts (' || chr(10) || '    organisation_id uuid NOT NULL REFERENCES root_deletions (organisation_id) ON DELETE CASCADE,' || chr(10) || '    user_id uuid NOT NULL,' || chr(10) || '    attempts integer NOT NULL,' || chr(10) || '    provisioned_by uuid,' || chr(10) || '    PRIMARY KEY (organisation_id, user_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX orphaned_accounts_next ON orphaned_accounts (organisation_id, attempts);' || chr(10) || '-- Writes to each table wait while its index is built: about a second for a million rows.' || chr(10) || 'CREATE INDEX removals_organisation ON removals (organisation_id);' || chr(10) || 'CREATE INDEX imported_memberships_organisation ON imported_memberships (organisation_id);' || chr(10) || 'CREATE INDEX lapsed_memberships_organisation ON lapsed_memberships (organisation_id);' || chr(10) || '' || chr(10) || '-- These columns have no default, so no row is rewritten, and their tables are locked only for a moment.' || chr(10) || 'ALTER TABLE people ADD COLUMN suspended_at timestamptz;' || chr(10) || 'ALTER TABLE group_queue ADD COLUMN deactivated_at timestamptz;' || chr(10) || 'ALTER TABLE people ADD COLUMN erasing_until timestamptz;' || chr(10) || 'ALTER TABLE directories ADD COLUMN unchecked_after uuid;' || chr(10) || 'ALTER TABLE group_mappings ADD COLUMN disabled_group_id uuid REFERENCES directory_groups (id) ON DELETE SET NULL;' || chr(10) || '' || chr(10) || 'ALTER TABLE invitations ADD COLUMN needs_link boolean NOT NULL DEFAULT false;' || chr(10) || 'ALTER TABLE invitations ADD COLUMN platform_callback_hash bytea;' || chr(10) || '' || chr(10) || '-- The mappings of a subtree that is moved or restored. The table is small, and locked while the index is built.' || chr(10) || 'CREATE INDEX group_mappings_of_organisation ON group_mappings (organisation_id);' || chr(10) || '-- So is group_mapping_changes, which holds one day. Release 0.3.0 leaves the column null.' || chr(10) || 'ALTER TABLE group_mapping_changes ADD COLUMN organisation_id uuid;' || chr(10) || 'CREATE INDEX group_mapping_changes_of_organisation ON group_mapping_changes (organisation_id);' || chr(10) || '' || chr(10) || '-- The words of applications'' names, to search by. Earlier releases do not write `indexed_name`, so a timer finds what' || chr(10) || '-- they have created or renamed. The table is small, and locked while the index is built.' || chr(10) || 'ALTER TABLE applications ADD COLUMN indexed_name text NOT NULL DEFAULT '''';' || chr(10) || 'CREATE INDEX applications_stale ON applications (id) WHERE indexed_name <> display_name;' || chr(10) || 'CREATE TABLE application_words (' || chr(10) || '    word bytea NOT NULL,' || chr(10) || '    application_id uuid NOT NULL REFERENCES applications (id) ON DELETE CASCADE,' || chr(10) || '    is_stale boolean NOT NULL,' || chr(10) || '    PRIMARY KEY (word, application_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX application_words_application ON application_words (application_id);' || chr(10) || '' || chr(10) || '-- Timers look for these few among thousands of directories.' || chr(10) || 'CREATE INDEX directories_unchecked ON directories (unchecked_after) WHERE unchecked_after IS NOT NULL;' || chr(10) || 'CREATE INDEX directories_mass_removal ON directories (mass_removal_at) WHERE mass_removal_at IS NOT NULL;' || chr(10) || '' || chr(10) || '-- Lookups among thousands of roots. Writes to each table wait while its index is built: seconds for a million rows.' || chr(10) || 'CREATE INDEX application_access_organisation ON application_access (organisation_id, subject_id);' || chr(10) || 'CREATE INDEX invitation_words_word ON invitation_words (word, organisation_id);' || chr(10) || 'CREATE INDEX organisations_sign_in_factor ON organisations (sign_in_factor) WHERE sign_in_factor > 1;' || chr(10) || 'CREATE INDEX organisations_phone_number ON organisations (phone_number) WHERE phone_number > 1;' || chr(10) || 'CREATE INDEX organisations_password_accounts ON organisations (password_accounts) WHERE password_accounts > 1;' || chr(10) || '' || chr(10) || '-- The claim `organisations` in people''s access tokens. No row is rewritten.' || chr(10) || 'ALTER TABLE applications ADD COLUMN has_organisations_claim boolean NOT NULL DEFAULT false;' || chr(10) || '' || chr(10) || '-- A client ID that is no UUID. The primary key is derived from it, so it needs no index. No row is rewritten.' || chr(10) || 'ALTER TABLE applications ADD COLUMN chosen_client_id text;' || chr(10) || '' || chr(10) || '-- The application''s roles that the role column of an import names. No row is rewritten.' || chr(10) || 'ALTER TABLE invitation_import_rows ADD COLUMN application_role_names text NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- The settings that a file of `usher apply` keeps with a key. No row is rewritten.' || chr(10) || 'ALTER TABLE resource_keys ADD COLUMN secret_version integer NOT NULL DEFAULT 0;' || chr(10) || 'ALTER TABLE resource_keys ADD COLUMN is_protected boolean NOT NULL DEFAULT false;' || chr(10) || '' || chr(10) || '-- When each role was granted. Release 0.3.0 leaves it null. No row is rewritten.' || chr(10) || 'ALTER TABLE application_access ADD COLUMN granted_at timestamptz;' || chr(10) || 'CREATE INDEX resource_keys_protected ON resource_keys (is_protected, resource_id);' || chr(10) || '' || chr(10) || '-- A row outlives its application until the last webhook is sent, so it has no foreign key.' || chr(10) || 'CREATE TABLE callback_rotations (' || chr(10) || '    application_id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    generation integer NOT NULL,' || chr(10) || '    secret bytea NOT NULL,' || chr(10) || '    earlier_generation integer NOT NULL,' || chr(10) || '    earlier_secret bytea NOT NULL,' || chr(10) || '    earlier_expires_at timestamptz' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- What the rules still need to know of pruned audit records.' || chr(10) || 'CREATE TABLE audit_facts (' || chr(10) || '    target_id uuid NOT NULL,' || chr(10) || '    organisation_id uuid NOT NULL,' || chr(10) || '    kind varchar(16) NOT NULL,' || chr(10) || '    record_id uuid NOT NULL,' || chr(10) || '    at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (target_id, organisation_id, kind)' || chr(10) || ');' || chr(10) || 'CREATE INDEX audit_facts_organisation ON audit_facts (organisation_id, kind);' || chr(10) || '' || chr(10) || '-- The languages of pruned invitations.' || chr(10) || 'CREATE TABLE pruned_locales (' || chr(10) || '    user_id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    locale text NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX failed_callbacks_invitation ON failed_callbacks (invitation_id) WHERE invitation_id IS NOT NULL;' || chr(10) || '' || chr(10) || '-- For erasures. Writes to each table wait while its index is built: seconds for a million rows.' || chr(10) || 'CREATE INDEX invitations_address ON invitations (email);' || chr(10) || 'CREATE INDEX invitation_import_rows_address ON invitation_import_rows (lower(email));' || chr(10) || 'CREATE INDEX invitation_import_rows_invitation ON invitation_import_rows (invitation_id)' || chr(10) || '    WHERE invitation_id IS NOT NULL;' || chr(10) || '' || chr(10) || '-- Access reviews. Their evidence outlives applications, memberships and accounts, so those have no foreign keys.' || chr(10) || 'CREATE TABLE access_reviews (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    organisation_id uuid NOT NULL,' || chr(10) || '    is_recursive boolean NOT NULL,' || chr(10) || '    application_id uuid,' || chr(10) || '    application_name text NOT NULL,' || chr(10) || '    starter_id uuid NOT NULL,' || chr(10) || '    state varchar(16) NOT NULL,' || chr(10) || '    repeat_months integer NOT NULL,' || chr(10) || '    version integer NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    due_at timestamptz NOT NULL,' || chr(10) || '    closed_at timestamptz,' || chr(10) || '    scan_at timestamptz,' || chr(10) || '    scan_organisation_id uuid,' || chr(10) || '    scan_after uuid,' || chr(10) || '    feed_position bigint NOT NULL,' || chr(10) || '    step_at timestamptz,' || chr(10) || '    ask_after uuid,' || chr(10) || '    remind_after uuid,' || chr(10) || '    reminded_at timestamptz,' || chr(10) || '    reported_at timestamptz' || chr(10) || ');' || chr(10) || 'CREATE INDEX access_reviews_organisation ON access_reviews (organisation_id, id);' || chr(10) || 'CREATE INDEX access_reviews_step ON access_reviews (step_at) WHERE step_at IS NOT NULL;' || chr(10) || 'CREATE TABLE access_review_items (' || chr(10) || '    review_id uuid NOT NULL REFERENCES access_reviews (id) ON DELETE CASCADE,' || chr(10) || '    id uuid NOT NULL,' || chr(10) || '    organisation_id uuid NOT NULL,' || chr(10) || '    subject_id uuid NOT NULL,' || chr(10) || '    reviewer_organisation_id uuid,' || chr(10) || '    reviewer_id uuid,' || chr(10) || '    priority bytea NOT NULL,' || chr(10) || '    rights bytea NOT NULL,' || chr(10) || '    decision varchar(16) NOT NULL,' || chr(10) || '    decider_id uuid,' || chr(10) || '    decided_at timestamptz,' || chr(10) || '    is_outdated boolean NOT NULL,' || chr(10) || '    PRIMARY KEY (review_id, id)' || chr(10) || ');' || chr(10) || 'CREATE UNIQUE INDEX access_review_items_member ON access_review_items (review_id, organisation_id, subject_id);' || chr(10) || 'CREATE INDEX access_review_items_subject ON access_review_items (subject_id, review_id);' || chr(10) || 'CREATE INDEX access_review_items_person ON access_review_items (review_id, reviewer_id);' || chr(10) || 'CREATE INDEX access_review_items_reviewer ON access_review_items (review_id, reviewer_organisation_id, priority, id);' || chr(10) || '' || chr(10) || '-- Finds the directory of a domain. Without `fastupdate`, no lookup has to read a list of recent changes.' || chr(10) || 'CREATE INDEX directories_domains ON directories USING gin (string_to_array(domains, '' '')) WITH (fastupdate = off);' || chr(10) || '' || chr(10) || '-- Only new tables, so this file locks nothing that is in use.' || chr(10) || '' || chr(10) || '-- Recent events that Usher''s own consumers depend on. Each gets its number and nonce after its commit.' || chr(10) || 'CREATE TABLE event_log (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    number bigint UNIQUE,' || chr(10) || '    nonce bigint,' || chr(10) || '    routing_key text NOT NULL,' || chr(10) || '    subject uuid NOT NULL,' || chr(10) || '    payload bytea NOT NULL,' || chr(10) || '    traceparent text,' || chr(10) || '    created_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX event_log_unnumbered ON event_log (id) WHERE number IS NULL;' || chr(10) || '' || chr(10) || '-- One row: the last event that was numbered, and the last that was pruned.' || chr(10) || 'CREATE TABLE event_log_bounds (' || chr(10) || '    id integer NOT NULL PRIMARY KEY,' || chr(10) || '    last_number bigint NOT NULL,' || chr(10) || '    pruned_number bigint NOT NULL,' || chr(10) || '    pruned_nonce bigint NOT NULL' || chr(10) || ');' || chr(10) || 'INSERT INTO event_log_bounds VALUES (1, 0, 0, 0);' || chr(10) || '' || chr(10) || '-- Events that the broker has confirmed, until their consumer is done with them.' || chr(10) || 'CREATE TABLE sent_events (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    queue text NOT NULL,' || chr(10) || '    routing_key text NOT NULL,' || chr(10) || '    subject uuid NOT NULL,' || chr(10) || '    payload bytea NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    due_at timestamptz NOT NULL,' || chr(10) || '    overdue_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX sent_events_overdue ON sent_events (queue, overdue_at);' || chr(10) || '' || chr(10) || '-- How far this service has read the logs of the others.' || chr(10) || 'CREATE TABLE event_cursors (' || chr(10) || '    source text NOT NULL PRIMARY KEY,' || chr(10) || '    number bigint NOT NULL,' || chr(10) || '    nonce bigint NOT NULL,' || chr(10) || '    epoch bigint NOT NULL,' || chr(10) || '    gaps bigint NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- Events that a cursor has passed before their consumer had handled them.' || chr(10) || 'CREATE TABLE missed_events (' || chr(10) || '    consumer text NOT NULL,' || chr(10) || '    event_id uuid NOT NULL,' || chr(10) || '    source text NOT NULL,' || chr(10) || '    event bytea NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    is_urgent boolean NOT NULL,' || chr(10) || '    available_at timestamptz NOT NULL,' || chr(10) || '    attempts integer NOT NULL,' || chr(10) || '    PRIMARY KEY (consumer, event_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX missed_events_oldest ON missed_events (consumer, created_at);' || chr(10) || 'CREATE INDEX missed_events_due ON missed_events (consumer, is_urgent DESC, available_at);' || chr(10) || '' || chr(10) || '-- One row: the schedule of the comparison with another service''s originals.' || chr(10) || 'CREATE TABLE full_sync (' || chr(10) || '    id integer NOT NULL PRIMARY KEY,' || chr(10) || '    due_at timestamptz,' || chr(10) || '    gaps bigint NOT NULL,' || chr(10) || '    has_older_process boolean NOT NULL,' || chr(10) || '    run bigint NOT NULL,' || chr(10) || '    restore_run bigint NOT NULL,' || chr(10) || '    after_id uuid' || chr(10) || ');' || chr(10) || 'INSERT INTO full_sync VALUES (1, NULL, 0, false, 0, -1, NULL);' || chr(10) || '' || chr(10) || '-- At most one row: the broker that has last accepted a login.' || chr(10) || 'CREATE TABLE known_broker (' || chr(10) || '    id integer NOT NULL PRIMARY KEY,' || chr(10) || '    fingerprint bytea NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- Leases the events that `outbox::due` selects. A function keeps its plan, also behind PgBouncer.' || chr(10) || '--' || chr(10) || '-- With these settings, PostgreSQL reads outbox_due until it has enough events, and looks up each in outbox_ahead.' || chr(10) || '-- Otherwise it plans for a table that is mostly empty, and reads the whole backlog again for each event.' || chr(10) || 'CREATE FUNCTION claim_events(due_at timestamptz, lease_end timestamptz, max_events bigint) RETURNS SETOF outbox' || chr(10) || 'LANGUAGE plpgsql' || chr(10) || 'SET enable_seqscan = off SET enable_bitmapscan = off SET enable_sort = off SET plan_cache_mode = force_generic_plan' || chr(10) || 'AS $$ BEGIN' || chr(10) || '    -- An array is filled once. A subquery might run again, and lock further rows.' || chr(10) || '    RETURN QUERY UPDATE outbox SET available_at = lease_end WHERE id = ANY(ARRAY(' || chr(10) || '        SELECT id FROM outbox WHERE dead IS NULL AND available_at <= due_at AND (' || chr(10) || '            -- Only outbox_ahead has this order. With EXISTS, an empty table makes any index look as good.' || chr(10) || '            SELECT ahead.position FROM outbox AS ahead' || chr(10) || '            WHERE ahead.subject = outbox.subject AND ahead.dead IS NULL AND ahead.attempts = 0' || chr(10) || '                AND ahead.position < outbox.position' || chr(10) || '            ORDER BY ahead.position DESC LIMIT 1' || chr(10) || '        ) IS NULL ORDER BY available_at, id LIMIT max_events FOR UPDATE SKIP LOCKED' || chr(10) || '    )) RETURNING *;' || chr(10) || 'END $$;' || chr(10) || '' || chr(10) || '-- When a process of 0.3.0 or earlier last used the outbox, in Unix seconds. It polls every second, and PgBouncer passes' || chr(10) || '-- on its name meanwhile. Unlike a row, a sequence makes nobody wait. Each service reads those of all services.' || chr(10) || 'CREATE SEQUENCE older_process_seen_at;' || chr(10) || 'GRANT SELECT ON SEQUENCE older_process_seen_at TO PUBLIC;' || chr(10) || 'CREATE FUNCTION note_older_process() RETURNS trigger' || chr(10) || 'LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp' || chr(10) || 'AS $$ BEGIN' || chr(10) || '    PERFORM setval(' || chr(10) || '        format(''%I.older_process_seen_at'', TG_TABLE_SCHEMA)::regclass, extract(epoch FROM clock_timestamp())::bigint' || chr(10) || '    );' || chr(10) || '    RETURN NULL;' || chr(10) || 'END $$;' || chr(10) || '-- This blocks writes to the outbox until the commit, so it comes last.' || chr(10) || 'CREATE TRIGGER note_older_process BEFORE INSERT OR UPDATE ON outbox FOR EACH STATEMENT' || chr(10) || 'WHEN (current_setting(''application_name'') ~ ''^usher-(identity|organisation|notification)( 0[.]3[.].*)?$'')' || chr(10) || 'EXECUTE FUNCTION note_older_process();' || chr(10) || '', '0.6.0+00d4fbc', 1);
INSERT INTO organisation.formats VALUES (5, '-- Access reviews follow moves, and record the rights and the omissions at closing. No table is rewritten.' || chr(10) || 'ALTER TABLE access_reviews ADD COLUMN omitted_count integer;' || chr(10) || 'ALTER TABLE access_review_items ADD COLUMN is_moved boolean NOT NULL DEFAULT false;' || chr(10) || 'ALTER TABLE access_review_items ADD COLUMN closing_rights bytea;' || chr(10) || 'CREATE TABLE access_review_omissions (' || chr(10) || '    review_id uuid NOT NULL REFERENCES access_reviews (id) ON DELETE CASCADE,' || chr(10) || '    organisation_id uuid NOT NULL,' || chr(10) || '    organisation_name text NOT NULL,' || chr(10) || '    is_archived boolean NOT NULL,' || chr(10) || '    member_count bigint NOT NULL,' || chr(10) || '    PRIMARY KEY (review_id, organisation_id)' || chr(10) || ');' || chr(10) || '-- Open reviews read the change feed again, to find the members who have already moved.' || chr(10) || 'UPDATE access_reviews SET feed_position = 0 WHERE state = ''open'';' || chr(10) || '' || chr(10) || '-- The deletion of a root also removes the accounts of its invitees. The lock is brief.' || chr(10) || 'ALTER TABLE orphaned_accounts ADD COLUMN is_invitee boolean NOT NULL DEFAULT false;' || chr(10) || 'CREATE INDEX orphaned_accounts_user ON orphaned_accounts (user_id);' || chr(10) || '-- An erasure finds the invitation that a correction has revoked. Writes wait about a second for a million invitations.' || chr(10) || 'CREATE INDEX invitations_deleted ON invitations (organisation_id, deleted_at) WHERE deleted_at IS NOT NULL;' || chr(10) || '-- The invitation that has corrected a wrong address. No table is rewritten.' || chr(10) || 'ALTER TABLE invitations ADD COLUMN correction_id uuid;' || chr(10) || '-- A root''s deletion checks its accounts before it starts.' || chr(10) || 'ALTER TABLE root_deletions ADD COLUMN check_attempted_at timestamptz;' || chr(10) || 'ALTER TABLE root_deletions ADD COLUMN last_checked_id uuid;' || chr(10) || 'ALTER TABLE orphaned_accounts ADD COLUMN has_mapped_directory boolean NOT NULL DEFAULT false;' || chr(10) || '' || chr(10) || '-- The past that rules depend on. Only the audit records of earlier releases stand in for it. No table is rewritten.' || chr(10) || 'CREATE TABLE facts (' || chr(10) || '    subject_id uuid NOT NULL,' || chr(10) || '    organisation_id uuid NOT NULL,' || chr(10) || '    kind text NOT NULL,' || chr(10) || '    id uuid NOT NULL,' || chr(10) || '    at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (subject_id, organisation_id, kind)' || chr(10) || ');' || chr(10) || 'CREATE INDEX facts_organisation ON facts (organisation_id, kind);' || chr(10) || 'ALTER TABLE audit_records ADD COLUMN has_facts boolean NOT NULL DEFAULT false;' || chr(10) || '' || chr(10) || '-- Attributes, and the keys that an application gets. No table is rewritten.' || chr(10) || 'ALTER TABLE organisations ADD COLUMN attributes text NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE invitations ADD COLUMN attributes text NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE memberships ADD COLUMN attributes text NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE removals ADD COLUMN attributes text NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE lapsed_memberships ADD COLUMN attributes text NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE applications ADD COLUMN attribute_keys text NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- The APIs that an application lists. No table is rewritten.' || chr(10) || 'ALTER TABLE applications ADD COLUMN apis text NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- The change webhook, and the applications that have yet to get one. No table is rewritten.' || chr(10) || 'ALTER TABLE applications ADD COLUMN changes_url text NOT NULL DEFAULT '''';' || chr(10) || 'CREATE TABLE change_webhooks (' || chr(10) || '    application_id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    version bigint NOT NULL,' || chr(10) || '    event_id uuid,' || chr(10) || '    due_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX change_webhooks_due ON change_webhooks (due_at);' || chr(10) || '' || chr(10) || '-- Given and family names. No table is rewritten.' || chr(10) || 'ALTER TABLE people ADD COLUMN given_name varchar(200) NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE people ADD COLUMN family_name varchar(200) NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE people ADD COLUMN name_version integer NOT NULL DEFAULT 0;' || chr(10) || 'ALTER TABLE invitations ADD COLUMN may_have_split_name boolean NOT NULL DEFAULT true;' || chr(10) || '' || chr(10) || '-- An application''s role can also count at the organisations below. No table is rewritten.' || chr(10) || 'ALTER TABLE roles ADD COLUMN applies_below boolean NOT NULL DEFAULT false;' || chr(10) || '' || chr(10) || '-- An application of the platform can be limited to the roots that have booked it. No table is rewritten.' || chr(10) || 'ALTER TABLE applications ADD COLUMN is_limited boolean NOT NULL DEFAULT false;' || chr(10) || 'CREATE TABLE bookings (' || chr(10) || '    application_id uuid NOT NULL REFERENCES applications (id) ON DELETE CASCADE,' || chr(10) || '    organisation_id uuid NOT NULL REFERENCES organisations (id) ON DELETE CASCADE,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (application_id, organisation_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX bookings_organisation ON bookings (organisation_id, application_id);' || chr(10) || '' || chr(10) || '-- The roles that only the platform''s staff grant in a root. No table is rewritten.' || chr(10) || 'ALTER TABLE organisations ADD COLUMN reserved_roles text NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- The platform can suspend a root. No table is rewritten.' || chr(10) || 'ALTER TABLE organisations ADD COLUMN is_suspended boolean NOT NULL DEFAULT false;' || chr(10) || 'ALTER TABLE organisations ADD COLUMN suspension_message text NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- The destination of a moved member. No table is rewritten.' || chr(10) || 'ALTER TABLE removals ADD COLUMN moved_to uuid;' || chr(10) || '' || chr(10) || '-- An invitation without a name is found by the words of its domain, no longer by those of its Punycode.' || chr(10) || 'UPDATE invitation_words SET is_stale = true' || chr(10) || 'WHERE invitation_id IN (SELECT id FROM invitations WHERE display_name = '''' AND email LIKE ''%xn--%'');' || chr(10) || '' || chr(10) || '-- An erasure by an earlier release clears an invitation''s address, but does not know its attributes.' || chr(10) || 'CREATE FUNCTION erase_invitation_attributes() RETURNS trigger LANGUAGE plpgsql' || chr(10) || 'AS $$ BEGIN' || chr(10) || '    NEW.attributes := '''';' || chr(10) || '    RETURN NEW;' || chr(10) || 'END $$;' || chr(10) || 'CREATE TRIGGER erase_invitation_attributes BEFORE UPDATE OF email ON invitations FOR EACH ROW' || chr(10) || 'WHEN (NEW.email = '''' AND NEW.attributes <> '''')' || chr(10) || 'EXECUTE FUNCTION erase_invitation_attributes();' || chr(10) || '' || chr(10) || '-- 0.4.0 renames and erases a copy without its given and family name, and without raising `name_version`.' || chr(10) || 'CREATE FUNCTION clear_copied_name_parts() RETURNS trigger LANGUAGE plpgsql AS $$' || chr(10) || 'BEGIN' || chr(10) || '    NEW.given_name := '''';' || chr(10) || '    NEW.family_name := '''';' || chr(10) || '    RETURN NEW;' || chr(10) || 'END' || chr(10) || '$$;' || chr(10) || 'CREATE TRIGGER people_renamed BEFORE UPDATE OF display_name ON people FOR EACH ROW' || chr(10) || 'WHEN (NEW.display_name <> OLD.display_name AND NEW.name_version = OLD.name_version)' || chr(10) || 'EXECUTE FUNCTION clear_copied_name_parts();' || chr(10) || '' || chr(10) || '-- The sort keys of earlier releases that a timer rebuilds: they are not ASCII, and do not end with a space.' || chr(10) || '-- Writes wait a few seconds for a million rows.' || chr(10) || 'CREATE INDEX organisations_folded ON organisations (id)' || chr(10) || 'WHERE encode(search_name, ''hex'') ~ ''^(..)*[c-f]'' AND encode(search_name, ''hex'') NOT LIKE ''%20'';' || chr(10) || 'CREATE INDEX memberships_folded ON memberships (id)' || chr(10) || 'WHERE encode(search_name, ''hex'') ~ ''^(..)*[c-f]'' AND encode(search_name, ''hex'') NOT LIKE ''%20'';' || chr(10) || 'CREATE INDEX invitations_folded ON invitations (id)' || chr(10) || 'WHERE encode(search_name, ''hex'') ~ ''^(..)*[c-f]'' AND encode(search_name, ''hex'') NOT LIKE ''%20'';' || chr(10) || '' || chr(10) || '-- The error with which a missed event last failed. No table is rewritten.' || chr(10) || 'ALTER TABLE missed_events ADD COLUMN last_error text NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- The time of an event''s next attempt, which a claim leaves unchanged. No table is rewritten, but the outbox is locked' || chr(10) || '-- until the commit.' || chr(10) || 'ALTER TABLE outbox ADD COLUMN planned_at timestamptz;' || chr(10) || '' || chr(10) || '-- Tells whether more than `skipped` events are unclaimed. As a stable function, it sees the table as it was before the' || chr(10) || '-- calling statement. Without the settings of claim_events, each call would read the pages that a backlog has emptied.' || chr(10) || 'CREATE FUNCTION has_unclaimed_events(due_at timestamptz, skipped bigint) RETURNS boolean' || chr(10) || 'LANGUAGE plpgsql STABLE' || chr(10) || 'SET enable_seqscan = off SET enable_bitmapscan = off SET enable_sort = off SET plan_cache_mode = force_generic_plan' || chr(10) || 'AS $$ BEGIN' || chr(10) || '    -- Only outbox_due has this order. A backlog leaves its dead entries at the other end.' || chr(10) || '    PERFORM FROM outbox WHERE dead IS NULL AND available_at <= due_at ORDER BY available_at DESC OFFSET skipped LIMIT 1;' || chr(10) || '    RETURN FOUND;' || chr(10) || 'END $$;' || chr(10) || '' || chr(10) || '-- Signals for the upgrade gate, in Unix seconds. Unlike a row, a sequence makes nobody wait. Each service reads those' || chr(10) || '-- of all services.' || chr(10) || '' || chr(10) || '-- When a process of 0.5 last said that it runs. Its user need not be the one who migrates.' || chr(10) || 'CREATE SEQUENCE heartbeat_0_5;' || chr(10) || 'GRANT SELECT, UPDATE ON SEQUENCE heartbeat_0_5 TO PUBLIC;' || chr(10) || '' || chr(10) || '-- The mark of the process that has last looked for a second one. The upgrade gate does not read it.' || chr(10) || 'CREATE SEQUENCE process_mark;' || chr(10) || 'GRANT SELECT, UPDATE ON SEQUENCE process_mark TO PUBLIC;' || chr(10) || '' || chr(10) || '-- When a process of 0.4 last used the outbox. It polls every second, and PgBouncer passes on its name meanwhile.' || chr(10) || 'CREATE SEQUENCE outbox_used_0_4;' || chr(10) || 'GRANT SELECT ON SEQUENCE outbox_used_0_4 TO PUBLIC;' || chr(10) || 'CREATE FUNCTION note_process_0_4() RETURNS trigger' || chr(10) || 'LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp' || chr(10) || 'AS $$ BEGIN' || chr(10) || '    PERFORM setval(' || chr(10) || '        format(''%I.outbox_used_0_4'', TG_TABLE_SCHEMA)::regclass, extract(epoch FROM clock_timestamp())::bigint' || chr(10) || '    );' || chr(10) || '    RETURN NULL;' || chr(10) || 'END $$;' || chr(10) || 'CREATE TRIGGER note_process_0_4 BEFORE INSERT OR UPDATE ON outbox FOR EACH STATEMENT' || chr(10) || 'WHEN (current_setting(''application_name'') ~ ''^usher-(identity|organisation|notification) 0[.]4[.]'')' || chr(10) || 'EXECUTE FUNCTION note_process_0_4();' || chr(10) || '', '0.6.0+00d4fbc', 1);
INSERT INTO organisation.formats VALUES (6, '-- An organisation''s default application. No table is rewritten. It has no foreign key, because the last release' || chr(10) || '-- removes an application without clearing it.' || chr(10) || 'ALTER TABLE organisations ADD COLUMN default_application_id uuid;' || chr(10) || 'CREATE INDEX organisations_default_application ON organisations (default_application_id)' || chr(10) || '    WHERE default_application_id IS NOT NULL;' || chr(10) || '' || chr(10) || '-- Join links. A link goes with its organisation, also if the last release deletes that.' || chr(10) || 'CREATE TABLE join_links (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    organisation_id uuid NOT NULL REFERENCES organisations (id) ON DELETE CASCADE,' || chr(10) || '    creator_id uuid NOT NULL,' || chr(10) || '    creator_kind varchar(16) NOT NULL,' || chr(10) || '    roles text NOT NULL,' || chr(10) || '    application_id uuid,' || chr(10) || '    application_roles text NOT NULL,' || chr(10) || '    allowed_domains text NOT NULL,' || chr(10) || '    max_uses integer NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    expires_at timestamptz NOT NULL,' || chr(10) || '    revoked_at timestamptz' || chr(10) || ');' || chr(10) || 'CREATE INDEX join_links_organisation ON join_links (organisation_id, id);' || chr(10) || 'CREATE INDEX join_links_creator ON join_links (creator_id);' || chr(10) || 'CREATE INDEX join_links_expiry ON join_links (expires_at);' || chr(10) || '-- No table is rewritten. For the index, writes wait about a second for a million invitations.' || chr(10) || 'ALTER TABLE invitations ADD COLUMN join_link_id uuid;' || chr(10) || 'ALTER TABLE invitations ADD COLUMN needs_approval boolean NOT NULL DEFAULT false;' || chr(10) || 'CREATE INDEX invitations_join_link ON invitations (join_link_id) WHERE join_link_id IS NOT NULL;' || chr(10) || '' || chr(10) || 'ALTER TABLE applications ADD COLUMN has_access_from_api boolean NOT NULL DEFAULT false;' || chr(10) || 'ALTER TABLE applications ADD COLUMN has_device_grant boolean NOT NULL DEFAULT false;' || chr(10) || '' || chr(10) || '-- One row that tells whether a secret key is that of these data.' || chr(10) || 'CREATE TABLE key_fingerprint (' || chr(10) || '    id integer NOT NULL PRIMARY KEY,' || chr(10) || '    fingerprint bytea,' || chr(10) || '    sealed_sample bytea' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- When a process of 0.6 last said that it runs, in Unix seconds. Its user need not be the one who migrates.' || chr(10) || 'CREATE SEQUENCE heartbeat_0_6;' || chr(10) || 'GRANT SELECT, UPDATE ON SEQUENCE heartbeat_0_6 TO PUBLIC;' || chr(10) || '', '0.6.0+00d4fbc', 5);
INSERT INTO organisation.former_subjects VALUES ('auth0|17', 'old', 'ecc7af8f-95c7-48b9-8cd2-69c87e96aefa', NULL);
INSERT INTO organisation.former_subjects VALUES ('auth0|18', 'old', '2c17181d-9de0-45f1-9484-7b1b23797ee4', NULL);
INSERT INTO organisation.former_subjects VALUES ('ida', 'old', 'd5fcb9b7-111d-4895-9c9e-734a3e584390', NULL);
INSERT INTO organisation.full_sync VALUES (1, '2027-01-08 17:32:46.554548+00', 0, false, 3, 3, NULL);
INSERT INTO organisation.group_mappings VALUES ('01a2f652-f291-70a3-8078-bad6c3ecfeb5', '01a2f652-f107-74b2-a362-09b3cb6c2fe1', 'Clerks', 'clerks', '01a2f652-f467-76ea-974a-0b068758211e', '01a2f652-f221-7287-8f87-6195e69e7d43', 'clerk', 1, NULL);
INSERT INTO organisation.group_members VALUES ('01a2f652-f467-76ea-974a-0b068758211e', '1b8ac14b-6d7d-454d-b819-0a7f9cd0a493');
INSERT INTO organisation.group_members VALUES ('01a2f652-f467-76ea-974a-0b068758211e', 'd0c5177d-4780-4997-96a1-83182c2de5fc');
INSERT INTO organisation.imported_memberships VALUES ('ecc7af8f-95c7-48b9-8cd2-69c87e96aefa', '01a2f652-f221-7287-8f87-6195e69e7d43', 'clerk');
INSERT INTO organisation.imported_memberships VALUES ('2c17181d-9de0-45f1-9484-7b1b23797ee4', '01a2f652-f221-7287-8f87-6195e69e7d43', 'clerk');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a28f53-b5cf-75c9-a8d0-e26aa9f9826f', '2027-01-07 17:22:38.243083+00');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a2f652-e9cd-7173-b5e1-d6d12d008afa', '2027-01-08 17:22:39.122057+00');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a2f652-ec12-72b5-8e54-20b440e74e3b', '2027-01-08 17:22:39.259521+00');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a2f652-ec70-7057-b7f1-d4ab09ed4edd', '2027-01-08 17:22:39.347699+00');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a2f652-ed31-7160-b6ea-8bd0a5e44753', '2027-01-08 17:22:39.541631+00');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a2f652-eea4-74c5-add5-a85baaabdcbf', '2027-01-08 17:22:39.912314+00');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a2f652-f005-73cc-8ba8-f0cdcacd3b19', '2027-01-08 17:22:40.264749+00');
INSERT INTO organisation.inbox VALUES ('organisation.users', '01a2f652-f0bb-7310-a873-2ff6ddf7deaa', '2027-01-08 17:22:40.456888+00');
INSERT INTO organisation.inbox VALUES ('organisation.users', '01a2f652-f0e3-7228-a76c-74515274649b', '2027-01-08 17:22:40.490643+00');
INSERT INTO organisation.inbox VALUES ('organisation.history', '01a2f652-f10e-706c-8c81-19290f3b71de', '2027-01-08 17:22:40.530208+00');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a2f652-f12e-7735-9aba-289a5d55481a', '2027-01-08 17:22:40.561664+00');
INSERT INTO organisation.inbox VALUES ('organisation.users', '01a2f652-f153-71fd-a6b9-033dd224e5a6', '2027-01-08 17:22:40.602679+00');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a2f652-f184-732e-9fde-304f1c85db41', '2027-01-08 17:22:40.647661+00');
INSERT INTO organisation.inbox VALUES ('organisation.history', '01a2f652-f21a-75b6-81d1-41a24c023bbe', '2027-01-08 17:22:40.797334+00');
INSERT INTO organisation.inbox VALUES ('organisation.history', '01a2f652-f270-71d2-b917-36eb25dcef40', '2027-01-08 17:22:40.883689+00');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a2f652-f2b9-74da-9dea-d14b86b26447', '2027-01-08 17:22:40.956059+00');
INSERT INTO organisation.inbox VALUES ('organisation.history', '01a2f652-f429-7619-b231-af33a3f8e4cf', '2027-01-08 17:22:41.324382+00');
INSERT INTO organisation.inbox VALUES ('organisation.users', '01a2f652-f436-76d3-9218-09481ff9eedd', '2027-01-08 17:22:41.338109+00');
INSERT INTO organisation.inbox VALUES ('organisation.users', '01a2f652-f445-706f-a173-c86cb8f20436', '2027-01-08 17:22:41.353723+00');
INSERT INTO organisation.inbox VALUES ('organisation.users', '01a2f652-f454-714d-bd57-1ecf995a6ae0', '2027-01-08 17:22:41.368569+00');
INSERT INTO organisation.inbox VALUES ('organisation.access-callbacks', '01a2f652-f89a-7246-8122-2bf6f7064fff', '2027-01-08 17:22:42.46785+00');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a2f652-f8e6-7336-b66b-4d72c63065b8', '2027-01-08 17:22:42.536875+00');
INSERT INTO organisation.inbox VALUES ('organisation.users', '01a2f652-fa01-73b4-b572-bd0346f2641d', '2027-01-08 17:22:42.821984+00');
INSERT INTO organisation.inbox VALUES ('organisation.users', '01a2f652-fa15-73cc-8f24-a1559f59ed13', '2027-01-08 17:22:42.843381+00');
INSERT INTO organisation.inbox VALUES ('organisation.history', '01a2f652-fa42-741a-a320-3c9f8bc00c0d', '2027-01-08 17:22:42.884994+00');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a2f652-fabb-72b9-b10b-e402f0cabd29', '2027-01-08 17:22:43.006566+00');
INSERT INTO organisation.inbox VALUES ('organisation.history', '01a2f652-fb8c-75a8-8f15-65eed92e790e', '2027-01-08 17:22:43.21499+00');
INSERT INTO organisation.inbox VALUES ('organisation.history', '01a2f652-fc13-7049-bb76-90ec20e08116', '2027-01-08 17:22:43.350011+00');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a2f652-fc2f-7049-b730-5b6fa8379f6d', '2027-01-08 17:22:43.378156+00');
INSERT INTO organisation.inbox VALUES ('organisation.users', '01a2f652-fc55-7699-8f10-8c0f56a24de4', '2027-01-08 17:22:43.418968+00');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a2f652-fc72-74be-8ffc-31b86f43ccf9', '2027-01-08 17:22:43.445663+00');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a2f652-fcc4-748e-8d1b-91a3cb61f178', '2027-01-08 17:22:43.52815+00');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a2f652-fd82-75b0-8699-c9b5b60fa87b', '2027-01-08 17:22:43.71704+00');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a2f652-fdfa-70da-b551-5c8ad0f1f50e', '2027-01-08 17:22:43.837787+00');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a2f652-fe78-75da-aba9-083b04c78a42', '2027-01-08 17:22:43.962941+00');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a2f652-fef4-74de-8a55-a4ba366873ff', '2027-01-08 17:22:44.087127+00');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a2f652-ff85-7611-bb29-8a2a85606c69', '2027-01-08 17:22:44.232766+00');
INSERT INTO organisation.inbox VALUES ('organisation.users', '01a2f653-005d-739b-8ac7-3960766bffb2', '2027-01-08 17:22:44.455268+00');
INSERT INTO organisation.inbox VALUES ('organisation.users', '01a2f653-007c-7440-8632-ce66805daa3e', '2027-01-08 17:22:44.48484+00');
INSERT INTO organisation.inbox VALUES ('organisation.history', '01a2f653-00f9-765b-9506-0d2db84b6cf1', '2027-01-08 17:22:44.603778+00');
INSERT INTO organisation.inbox VALUES ('organisation.history', '01a2f653-0100-709a-86a2-43bd6c4abab6', '2027-01-08 17:22:44.611089+00');
INSERT INTO organisation.inbox VALUES ('organisation.users', '01a2f653-010b-75e8-98b7-0a2004fbb969', '2027-01-08 17:22:44.623201+00');
INSERT INTO organisation.inbox VALUES ('organisation.users', '01a2f653-014a-7631-bfa3-a69f2485dec8', '2027-01-08 17:22:44.686313+00');
INSERT INTO organisation.inbox VALUES ('organisation.users', '01a2f653-015f-775f-a84c-b1761b0cc718', '2027-01-08 17:22:44.70681+00');
INSERT INTO organisation.inbox VALUES ('organisation.users', '01a2f653-0178-750a-95da-0d718d3bbbf0', '2027-01-08 17:22:44.732782+00');
INSERT INTO organisation.inbox VALUES ('organisation.users', '01a2f653-018b-7725-b14a-703b7a21e5ed', '2027-01-08 17:22:44.752813+00');
INSERT INTO organisation.inbox VALUES ('organisation.users', '01a2f653-01ae-7500-a878-4c09d9c9e872', '2027-01-08 17:22:44.786682+00');
INSERT INTO organisation.inbox VALUES ('organisation.users', '01a2f653-01bd-7643-8acb-8eabafcb6249', '2027-01-08 17:22:44.802411+00');
INSERT INTO organisation.inbox VALUES ('organisation.users', '01a2f653-01d4-7326-a826-40afd4467fa7', '2027-01-08 17:22:44.824537+00');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a2f653-0218-7698-a323-67bb35ba0408', '2027-01-08 17:22:44.892077+00');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a2f653-0338-76bf-8f80-1ae4c9f7c55e', '2027-01-08 17:22:45.179519+00');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a2f653-03a9-706e-9418-aa9654f660f8', '2027-01-08 17:22:45.291911+00');
INSERT INTO organisation.inbox VALUES ('organisation.history', '01a2f653-04be-70ba-9bc7-15adf025cc5e', '2027-01-08 17:22:45.569489+00');
INSERT INTO organisation.inbox VALUES ('organisation.history', '01a2f653-04d5-7628-b1bf-4d28d4e5c6b8', '2027-01-08 17:22:45.594141+00');
INSERT INTO organisation.inbox VALUES ('organisation.history', '01a2f653-04fb-7219-815c-aff42369c63a', '2027-01-08 17:22:45.630271+00');
INSERT INTO organisation.inbox VALUES ('organisation.mail-actions', '01a2f653-050b-726f-a40d-019eef0ec59a', '2027-01-08 17:22:45.646115+00');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a2f653-0526-754f-8d60-83ee2a1ec30a', '2027-01-08 17:22:45.673411+00');
INSERT INTO organisation.invitation_words VALUES ('01a0f356-f27f-7127-87d4-57995e89e3ce', '\x76657261', '01a0f356-f299-7389-a828-82aae578034d', false);
INSERT INTO organisation.invitation_words VALUES ('01a0f356-f27f-7127-87d4-57995e89e3ce', '\x6578616d706c65', '01a0f356-f299-7389-a828-82aae578034d', false);
INSERT INTO organisation.invitation_words VALUES ('01a0f356-f27f-7127-87d4-57995e89e3ce', '\x636f6d', '01a0f356-f299-7389-a828-82aae578034d', false);
INSERT INTO organisation.invitation_words VALUES ('01a0f356-f27f-7127-87d4-57995e89e3ce', '\x76657261406578616d706c652e636f6d', '01a0f356-f299-7389-a828-82aae578034d', false);
INSERT INTO organisation.invitation_words VALUES ('01a0f356-f27f-7127-87d4-57995e89e3ce', '\x76657261', '01a28f53-b5b4-7198-bf05-b38d4a28bf0b', false);
INSERT INTO organisation.invitation_words VALUES ('01a0f356-f27f-7127-87d4-57995e89e3ce', '\x6578616d706c65', '01a28f53-b5b4-7198-bf05-b38d4a28bf0b', false);
INSERT INTO organisation.invitation_words VALUES ('01a0f356-f27f-7127-87d4-57995e89e3ce', '\x636f6d', '01a28f53-b5b4-7198-bf05-b38d4a28bf0b', false);
INSERT INTO organisation.invitation_words VALUES ('01a0f356-f27f-7127-87d4-57995e89e3ce', '\x76657261406578616d706c652e636f6d', '01a28f53-b5b4-7198-bf05-b38d4a28bf0b', false);
INSERT INTO organisation.invitation_words VALUES ('01a0f356-f27f-7127-87d4-57995e89e3ce', '\x77696d', '01a2f12c-8ce3-71d9-aec9-f04549fcee05', false);
INSERT INTO organisation.invitation_words VALUES ('01a0f356-f27f-7127-87d4-57995e89e3ce', '\x6578616d706c65', '01a2f12c-8ce3-71d9-aec9-f04549fcee05', false);
INSERT INTO organisation.invitation_words VALUES ('01a0f356-f27f-7127-87d4-57995e89e3ce', '\x636f6d', '01a2f12c-8ce3-71d9-aec9-f04549fcee05', false);
INSERT INTO organisation.invitation_words VALUES ('01a0f356-f27f-7127-87d4-57995e89e3ce', '\x77696d406578616d706c652e636f6d', '01a2f12c-8ce3-71d9-aec9-f04549fcee05', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-ec20-760e-b48f-518fdb8c311a', '\x6465616e', '01a2f652-ec5a-77ca-8db2-8e3053821b43', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-ec20-760e-b48f-518fdb8c311a', '\x6578616d706c65', '01a2f652-ec5a-77ca-8db2-8e3053821b43', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-ec20-760e-b48f-518fdb8c311a', '\x636f6d', '01a2f652-ec5a-77ca-8db2-8e3053821b43', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-ec20-760e-b48f-518fdb8c311a', '\x6465616e406578616d706c652e636f6d', '01a2f652-ec5a-77ca-8db2-8e3053821b43', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-ec39-74e3-be32-7ac5bcfe6a31', '\x616461', '01a2f652-ed1e-70e2-bdde-7944c8460d65', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-ec39-74e3-be32-7ac5bcfe6a31', '\x6578616d706c65', '01a2f652-ed1e-70e2-bdde-7944c8460d65', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-ec39-74e3-be32-7ac5bcfe6a31', '\x636f6d', '01a2f652-ed1e-70e2-bdde-7944c8460d65', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-ec39-74e3-be32-7ac5bcfe6a31', '\x616461406578616d706c652e636f6d', '01a2f652-ed1e-70e2-bdde-7944c8460d65', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-ec39-74e3-be32-7ac5bcfe6a31', '\x6865696469', '01a2f652-ee90-70f5-9fd4-151498ecac51', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-ec39-74e3-be32-7ac5bcfe6a31', '\x6578616d706c65', '01a2f652-ee90-70f5-9fd4-151498ecac51', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-ec39-74e3-be32-7ac5bcfe6a31', '\x636f6d', '01a2f652-ee90-70f5-9fd4-151498ecac51', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-ec39-74e3-be32-7ac5bcfe6a31', '\x6865696469406578616d706c652e636f6d', '01a2f652-ee90-70f5-9fd4-151498ecac51', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-eef3-71d3-b6da-4ae9e20e9d6b', '\x6a756479', '01a2f652-ef07-7703-aea6-26212b9f0b5e', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-eef3-71d3-b6da-4ae9e20e9d6b', '\x6578616d706c65', '01a2f652-ef07-7703-aea6-26212b9f0b5e', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-eef3-71d3-b6da-4ae9e20e9d6b', '\x636f6d', '01a2f652-ef07-7703-aea6-26212b9f0b5e', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-eef3-71d3-b6da-4ae9e20e9d6b', '\x6a756479406578616d706c652e636f6d', '01a2f652-ef07-7703-aea6-26212b9f0b5e', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-ec39-74e3-be32-7ac5bcfe6a31', '\x6b656e', '01a2f652-f11c-74dc-b70e-3eb56ba6005e', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-ec39-74e3-be32-7ac5bcfe6a31', '\x7374616666', '01a2f652-f11c-74dc-b70e-3eb56ba6005e', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-ec39-74e3-be32-7ac5bcfe6a31', '\x6578616d706c65', '01a2f652-f11c-74dc-b70e-3eb56ba6005e', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-ec39-74e3-be32-7ac5bcfe6a31', '\x6b656e4073746166662e6578616d706c65', '01a2f652-f11c-74dc-b70e-3eb56ba6005e', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-ec39-74e3-be32-7ac5bcfe6a31', '\x6c656e61', '01a2f652-f171-7768-b276-91c2cc006d19', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-ec39-74e3-be32-7ac5bcfe6a31', '\x6578616d706c65', '01a2f652-f171-7768-b276-91c2cc006d19', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-ec39-74e3-be32-7ac5bcfe6a31', '\x636f6d', '01a2f652-f171-7768-b276-91c2cc006d19', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-ec39-74e3-be32-7ac5bcfe6a31', '\x6c656e61406578616d706c652e636f6d', '01a2f652-f171-7768-b276-91c2cc006d19', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-f221-7287-8f87-6195e69e7d43', '\x72697461', '01a2f652-f2a7-75b7-8f83-dfe5b3df5240', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-f221-7287-8f87-6195e69e7d43', '\x6578616d706c65', '01a2f652-f2a7-75b7-8f83-dfe5b3df5240', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-f221-7287-8f87-6195e69e7d43', '\x636f6d', '01a2f652-f2a7-75b7-8f83-dfe5b3df5240', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-f221-7287-8f87-6195e69e7d43', '\x72697461406578616d706c652e636f6d', '01a2f652-f2a7-75b7-8f83-dfe5b3df5240', false);
INSERT INTO organisation.invitation_words VALUES ('01a0f356-f27f-7127-87d4-57995e89e3ce', '\x756d61', '01a2f652-f8d6-749e-bcc6-e308cabd4ba0', false);
INSERT INTO organisation.invitation_words VALUES ('01a0f356-f27f-7127-87d4-57995e89e3ce', '\x6578616d706c65', '01a2f652-f8d6-749e-bcc6-e308cabd4ba0', false);
INSERT INTO organisation.invitation_words VALUES ('01a0f356-f27f-7127-87d4-57995e89e3ce', '\x636f6d', '01a2f652-f8d6-749e-bcc6-e308cabd4ba0', false);
INSERT INTO organisation.invitation_words VALUES ('01a0f356-f27f-7127-87d4-57995e89e3ce', '\x756d61406578616d706c652e636f6d', '01a2f652-f8d6-749e-bcc6-e308cabd4ba0', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-fa8a-70e1-9ee2-4a2a76f21558', '\x79617261', '01a2f652-faab-7453-b51a-8947a645e227', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-fa8a-70e1-9ee2-4a2a76f21558', '\x6578616d706c65', '01a2f652-faab-7453-b51a-8947a645e227', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-fa8a-70e1-9ee2-4a2a76f21558', '\x636f6d', '01a2f652-faab-7453-b51a-8947a645e227', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-fa8a-70e1-9ee2-4a2a76f21558', '\x79617261406578616d706c652e636f6d', '01a2f652-faab-7453-b51a-8947a645e227', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-fa99-73bb-af9f-17dabe1bce7f', '\x7a6f65', '01a2f652-fc1f-7365-b0c8-e2f3d7a63e11', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-fa99-73bb-af9f-17dabe1bce7f', '\x6578616d706c65', '01a2f652-fc1f-7365-b0c8-e2f3d7a63e11', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-fa99-73bb-af9f-17dabe1bce7f', '\x636f6d', '01a2f652-fc1f-7365-b0c8-e2f3d7a63e11', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-fa99-73bb-af9f-17dabe1bce7f', '\x7a6f65406578616d706c652e636f6d', '01a2f652-fc1f-7365-b0c8-e2f3d7a63e11', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-fa99-73bb-af9f-17dabe1bce7f', '\x7175696e6e', '01a2f652-fc63-75d3-8685-c2037de621e4', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-fa99-73bb-af9f-17dabe1bce7f', '\x6578616d706c65', '01a2f652-fc63-75d3-8685-c2037de621e4', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-fa99-73bb-af9f-17dabe1bce7f', '\x636f6d', '01a2f652-fc63-75d3-8685-c2037de621e4', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-fa99-73bb-af9f-17dabe1bce7f', '\x7175696e6e406578616d706c652e636f6d', '01a2f652-fc63-75d3-8685-c2037de621e4', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-fca3-709e-a2a5-777ba1abf81f', '\x73616d', '01a2f652-fcb5-759a-9eb4-e6591e607bbf', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-fca3-709e-a2a5-777ba1abf81f', '\x6578616d706c65', '01a2f652-fcb5-759a-9eb4-e6591e607bbf', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-fca3-709e-a2a5-777ba1abf81f', '\x636f6d', '01a2f652-fcb5-759a-9eb4-e6591e607bbf', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-fca3-709e-a2a5-777ba1abf81f', '\x73616d406578616d706c652e636f6d', '01a2f652-fcb5-759a-9eb4-e6591e607bbf', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-fd3b-7573-a984-b123e0c12df9', '\x616e6e', '01a2f652-fd72-7283-8480-bfeac59bb4e6', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-fd3b-7573-a984-b123e0c12df9', '\x63616d707573', '01a2f652-fd72-7283-8480-bfeac59bb4e6', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-fd3b-7573-a984-b123e0c12df9', '\x6578616d706c65', '01a2f652-fd72-7283-8480-bfeac59bb4e6', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-fd3b-7573-a984-b123e0c12df9', '\x616e6e4063616d7075732e6578616d706c65', '01a2f652-fd72-7283-8480-bfeac59bb4e6', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-fd3b-7573-a984-b123e0c12df9', '\x626561', '01a2f652-fdec-7311-8968-421656322049', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-fd3b-7573-a984-b123e0c12df9', '\x63616d707573', '01a2f652-fdec-7311-8968-421656322049', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-fd3b-7573-a984-b123e0c12df9', '\x6578616d706c65', '01a2f652-fdec-7311-8968-421656322049', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-fd3b-7573-a984-b123e0c12df9', '\x6265614063616d7075732e6578616d706c65', '01a2f652-fdec-7311-8968-421656322049', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-fd3b-7573-a984-b123e0c12df9', '\x636174', '01a2f652-fe67-7047-8454-85bfe45914a6', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-fd3b-7573-a984-b123e0c12df9', '\x63616d707573', '01a2f652-fe67-7047-8454-85bfe45914a6', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-fd3b-7573-a984-b123e0c12df9', '\x6578616d706c65', '01a2f652-fe67-7047-8454-85bfe45914a6', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-fd3b-7573-a984-b123e0c12df9', '\x6361744063616d7075732e6578616d706c65', '01a2f652-fe67-7047-8454-85bfe45914a6', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-fd3b-7573-a984-b123e0c12df9', '\x646f74', '01a2f652-fee4-7234-b9d8-e5f71030c943', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-fd3b-7573-a984-b123e0c12df9', '\x63616d707573', '01a2f652-fee4-7234-b9d8-e5f71030c943', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-fd3b-7573-a984-b123e0c12df9', '\x6578616d706c65', '01a2f652-fee4-7234-b9d8-e5f71030c943', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-fd3b-7573-a984-b123e0c12df9', '\x646f744063616d7075732e6578616d706c65', '01a2f652-fee4-7234-b9d8-e5f71030c943', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-fd3b-7573-a984-b123e0c12df9', '\x656c69', '01a2f652-ff74-77df-a6d2-1043a9eebae4', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-fd3b-7573-a984-b123e0c12df9', '\x6578616d706c65', '01a2f652-ff74-77df-a6d2-1043a9eebae4', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-fd3b-7573-a984-b123e0c12df9', '\x636f6d', '01a2f652-ff74-77df-a6d2-1043a9eebae4', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-fd3b-7573-a984-b123e0c12df9', '\x656c69406578616d706c652e636f6d', '01a2f652-ff74-77df-a6d2-1043a9eebae4', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-fd4a-74e4-a484-24632b79163f', '\x68616e61', '01a2f653-0207-76e2-9f57-a5552be800d1', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-fd4a-74e4-a484-24632b79163f', '\x6578616d706c65', '01a2f653-0207-76e2-9f57-a5552be800d1', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-fd4a-74e4-a484-24632b79163f', '\x636f6d', '01a2f653-0207-76e2-9f57-a5552be800d1', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-fd4a-74e4-a484-24632b79163f', '\x68616e61406578616d706c652e636f6d', '01a2f653-0207-76e2-9f57-a5552be800d1', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-fd4a-74e4-a484-24632b79163f', '\x6a6f6e6173', '01a2f653-0329-768d-aa24-f0365b30f301', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-fd4a-74e4-a484-24632b79163f', '\x6578616d706c65', '01a2f653-0329-768d-aa24-f0365b30f301', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-fd4a-74e4-a484-24632b79163f', '\x636f6d', '01a2f653-0329-768d-aa24-f0365b30f301', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-fd4a-74e4-a484-24632b79163f', '\x6a6f6e6173406578616d706c652e636f6d', '01a2f653-0329-768d-aa24-f0365b30f301', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-fd3b-7573-a984-b123e0c12df9', '\x696e6573', '01a2f653-0397-7077-99e2-d7153fff1ba0', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-fd3b-7573-a984-b123e0c12df9', '\x73747564656e7473', '01a2f653-0397-7077-99e2-d7153fff1ba0', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-fd3b-7573-a984-b123e0c12df9', '\x6578616d706c65', '01a2f653-0397-7077-99e2-d7153fff1ba0', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-fd3b-7573-a984-b123e0c12df9', '\x696e65734073747564656e74732e6578616d706c65', '01a2f653-0397-7077-99e2-d7153fff1ba0', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-ec39-74e3-be32-7ac5bcfe6a31', '\x657665', '01a2f653-0517-745d-9cbe-3faf078d856e', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-ec39-74e3-be32-7ac5bcfe6a31', '\x6578616d706c65', '01a2f653-0517-745d-9cbe-3faf078d856e', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-ec39-74e3-be32-7ac5bcfe6a31', '\x636f6d', '01a2f653-0517-745d-9cbe-3faf078d856e', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-ec39-74e3-be32-7ac5bcfe6a31', '\x657665406578616d706c652e636f6d', '01a2f653-0517-745d-9cbe-3faf078d856e', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-ec39-74e3-be32-7ac5bcfe6a31', '\x6672616e6b', '01a2f653-0531-73ab-90eb-54206fe14ac3', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-ec39-74e3-be32-7ac5bcfe6a31', '\x6578616d706c65', '01a2f653-0531-73ab-90eb-54206fe14ac3', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-ec39-74e3-be32-7ac5bcfe6a31', '\x636f6d', '01a2f653-0531-73ab-90eb-54206fe14ac3', false);
INSERT INTO organisation.invitation_words VALUES ('01a2f652-ec39-74e3-be32-7ac5bcfe6a31', '\x6672616e6b406578616d706c652e636f6d', '01a2f653-0531-73ab-90eb-54206fe14ac3', false);
INSERT INTO organisation.invitations VALUES ('01a0f356-f299-7389-a828-82aae578034d', '01a0f356-f27f-7127-87d4-57995e89e3ce', 'vera@example.com', '', '', '', '\x76657261406578616d706c652e636f6d', '', '', 'user', NULL, NULL, NULL, '', '', '', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', '1c9daccf-5f62-4a96-98ed-f3a753d17a60', 'accepted', 1, NULL, 'sent', '', '2026-09-30 17:22:36.851593+00', 2, 2, '2026-10-01 17:22:36.824642+00', '2026-10-02 17:22:36.824642+00', '2026-09-30 17:22:36.824642+00', '2026-09-30 17:22:36.908358+00', NULL, '', '', '01a0f356-f299-7389-a828-82ab6e3ab4a7', 1, NULL, '\x76657261406578616d706c652e636f6d0076657261406578616d706c652e636f6d', false, NULL, NULL, '', false, NULL, false);
INSERT INTO organisation.invitations VALUES ('01a28f53-b5b4-7198-bf05-b38d4a28bf0b', '01a0f356-f27f-7127-87d4-57995e89e3ce', 'vera@example.com', '', '', '', '\x76657261406578616d706c652e636f6d', '', '', 'user', '1059d4f8-5e36-87d6-a1da-dbdb90c15833', NULL, NULL, '', '', '', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', '1c9daccf-5f62-4a96-98ed-f3a753d17a60', 'revoked', 1, NULL, 'sent', '', '2026-12-19 17:22:37.645754+00', 2, 3, '2026-12-20 17:22:37.618115+00', '2026-12-21 17:22:37.618115+00', '2026-12-19 17:22:37.618115+00', '2027-01-07 17:22:38.400962+00', '2027-01-07 17:22:38.400962+00', 'chief', '', '01a28f53-b5b4-7198-bf05-b38e9b587c97', 1, NULL, '\x76657261406578616d706c652e636f6d0076657261406578616d706c652e636f6d', false, NULL, NULL, '', false, NULL, false);
INSERT INTO organisation.invitations VALUES ('01a2f12c-8ce3-71d9-aec9-f04549fcee05', '01a0f356-f27f-7127-87d4-57995e89e3ce', 'wim@example.com', '', '', '', '\x77696d406578616d706c652e636f6d', '', '', 'user', NULL, NULL, NULL, '', '', '', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', 'da63ceca-9eec-420d-922f-9ca14c9feb7a', 'pending', 1, NULL, 'suppressed', 'restore_held', '2027-01-08 17:22:39.248317+00', 1, 1, NULL, '2027-01-09 17:22:38.434564+00', '2027-01-07 17:22:38.434564+00', '2027-01-07 17:22:38.434564+00', NULL, '', '', '01a2f12c-8ce3-71d9-aec9-f04625f21011', 1, NULL, '\x77696d406578616d706c652e636f6d0077696d406578616d706c652e636f6d', false, NULL, NULL, '', false, NULL, false);
INSERT INTO organisation.invitations VALUES ('01a2f652-ec5a-77ca-8db2-8e3053821b43', '01a2f652-ec20-760e-b48f-518fdb8c311a', 'dean@example.com', '', '', '', '\x6465616e406578616d706c652e636f6d', '', '', 'admin', NULL, NULL, NULL, '', '', '', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', '06a72059-81ed-4394-b6fb-fb4936af7ad9', 'accepted', 1, NULL, 'sent', '', '2027-01-08 17:22:39.342276+00', 2, 2, '2027-01-09 17:22:39.32112+00', '2027-01-10 17:22:39.32112+00', '2027-01-08 17:22:39.32112+00', '2027-01-08 17:22:39.422884+00', NULL, '', '', '01a2f652-ec5a-77ca-8db2-8e311b0e17ae', 1, NULL, '\x6465616e406578616d706c652e636f6d006465616e406578616d706c652e636f6d', false, NULL, NULL, '', false, NULL, false);
INSERT INTO organisation.invitations VALUES ('01a2f652-ed1e-70e2-bdde-7944c8460d65', '01a2f652-ec39-74e3-be32-7ac5bcfe6a31', 'ada@example.com', '', '', '', '\x616461406578616d706c652e636f6d', '', '', 'teacher', NULL, NULL, NULL, '', '', '', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', 'ed7fe37f-c639-4599-ae4d-9a300f5b9cd9', 'accepted', 1, NULL, 'sent', '', '2027-01-08 17:22:39.536032+00', 2, 2, '2027-01-09 17:22:39.517169+00', '2027-01-10 17:22:39.517169+00', '2027-01-08 17:22:39.517169+00', '2027-01-08 17:22:39.588901+00', NULL, '', '', '01a2f652-ed1e-70e2-bdde-7945bfa80b06', 1, NULL, '\x616461406578616d706c652e636f6d00616461406578616d706c652e636f6d', false, NULL, NULL, '', false, NULL, false);
INSERT INTO organisation.invitations VALUES ('01a2f652-ee90-70f5-9fd4-151498ecac51', '01a2f652-ec39-74e3-be32-7ac5bcfe6a31', 'heidi@example.com', '', '', '', '\x6865696469406578616d706c652e636f6d', '', '', 'user', '01a2f652-edc1-763a-90d0-1d4424402c7e', NULL, NULL, '', '', 'http://127.0.0.1:41623/hook?x=1', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', '9234d22e-83fd-4f9d-9440-aae1bab5fef7', 'revoked', 1, NULL, 'sent', '', '2027-01-08 17:22:39.90691+00', 2, 2, '2027-01-09 17:22:39.887272+00', '2027-01-10 17:22:39.887272+00', '2027-01-08 17:22:39.887272+00', '2027-01-08 17:22:39.913174+00', '2027-01-08 17:22:39.913174+00', '', '', '01a2f652-ee90-70f5-9fd4-1515e178cc6c', 1, NULL, '\x6865696469406578616d706c652e636f6d006865696469406578616d706c652e636f6d', false, NULL, NULL, '', false, NULL, false);
INSERT INTO organisation.invitations VALUES ('01a2f652-ef07-7703-aea6-26212b9f0b5e', '01a2f652-eef3-71d3-b6da-4ae9e20e9d6b', 'judy@example.com', '', '', '', '\x6a756479406578616d706c652e636f6d', '', '', 'user', NULL, NULL, NULL, '', '', '', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', '2a201c79-0ab4-4041-a575-dd58cb4c9141', 'accepted', 1, NULL, 'sent', '', '2027-01-08 17:22:40.259055+00', 2, 2, '2027-01-09 17:22:40.006696+00', '2027-01-10 17:22:40.006696+00', '2027-01-08 17:22:40.006696+00', '2027-01-08 17:22:40.325398+00', NULL, '', '', '01a2f652-ef07-7703-aea6-26221e4ea92e', 1, NULL, '\x6a756479406578616d706c652e636f6d006a756479406578616d706c652e636f6d', false, NULL, NULL, '', false, NULL, false);
INSERT INTO organisation.invitations VALUES ('01a2f652-f11c-74dc-b70e-3eb56ba6005e', '01a2f652-ec39-74e3-be32-7ac5bcfe6a31', 'ken@staff.example', '', '', '', '\x6b656e4073746166662e6578616d706c65', '', '', 'user', NULL, NULL, NULL, '', '', '', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', 'b243955d-2ce6-4f91-9b9d-44a213c2a92b', 'pending', 1, NULL, 'sent', '', '2027-01-08 17:22:40.557552+00', 2, 1, '2027-01-09 17:22:40.539619+00', '2027-01-10 17:22:40.539619+00', '2027-01-08 17:22:40.539619+00', '2027-01-08 17:22:40.539619+00', NULL, '', '', '01a2f652-f11c-74dc-b70e-3eb660d70ed8', 1, NULL, '\x6b656e4073746166662e6578616d706c65006b656e4073746166662e6578616d706c65', false, NULL, NULL, '', false, NULL, false);
INSERT INTO organisation.invitations VALUES ('01a2f652-f171-7768-b276-91c2cc006d19', '01a2f652-ec39-74e3-be32-7ac5bcfe6a31', 'lena@example.com', '', '', '', '\x6c656e61406578616d706c652e636f6d', '', '', 'user', '01a2f652-edc1-763a-90d0-1d4424402c7e', NULL, NULL, '', '', '', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', 'a7d6c7e4-dd9e-4df3-88af-9b69b85f8ddc', 'pending', 1, NULL, 'sent', '', '2027-01-08 17:22:40.643746+00', 2, 1, '2027-01-09 17:22:40.624528+00', '2027-01-10 17:22:40.624528+00', '2027-01-08 17:22:40.624528+00', '2027-01-08 17:22:40.624528+00', NULL, 'auditor', '', '01a2f652-f171-7768-b276-91c381cef343', 1, NULL, '\x6c656e61406578616d706c652e636f6d006c656e61406578616d706c652e636f6d', false, NULL, NULL, '', false, NULL, false);
INSERT INTO organisation.invitations VALUES ('01a2f652-f2a7-75b7-8f83-dfe5b3df5240', '01a2f652-f221-7287-8f87-6195e69e7d43', 'rita@example.com', '', '', '', '\x72697461406578616d706c652e636f6d', '', '', 'clerk', NULL, NULL, NULL, '', '', '', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', 'c2421579-6ff4-4b76-96df-6cdcfd6ddfc5', 'pending', 1, NULL, 'sent', '', '2027-01-08 17:22:40.952102+00', 2, 1, '2027-01-09 17:22:40.934528+00', '2027-01-10 17:22:40.934528+00', '2027-01-08 17:22:40.934528+00', '2027-01-08 17:22:40.934528+00', NULL, '', '', '01a2f652-f2a7-75b7-8f83-dfe6e6a46d97', 1, NULL, '\x72697461406578616d706c652e636f6d0072697461406578616d706c652e636f6d', false, NULL, NULL, '', false, NULL, false);
INSERT INTO organisation.invitations VALUES ('01a2f652-f8d6-749e-bcc6-e308cabd4ba0', '01a0f356-f27f-7127-87d4-57995e89e3ce', 'uma@example.com', '', '', '', '\x756d61406578616d706c652e636f6d', '', '', 'user', NULL, NULL, NULL, '', '', '', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', 'cd4c5b76-45d8-4ca7-9d0f-713d1843a3cf', 'accepted', 1, NULL, 'sent', '', '2027-01-08 17:22:42.53299+00', 2, 2, '2027-01-09 17:22:42.517185+00', '2027-01-10 17:22:42.517185+00', '2027-01-08 17:22:42.517185+00', '2027-01-08 17:22:42.584821+00', NULL, '', '', '01a2f652-f8d6-749e-bcc6-e30923e7880b', 1, NULL, '\x756d61406578616d706c652e636f6d00756d61406578616d706c652e636f6d', false, NULL, NULL, '', false, NULL, false);
INSERT INTO organisation.invitations VALUES ('01a2f652-faab-7453-b51a-8947a645e227', '01a2f652-fa8a-70e1-9ee2-4a2a76f21558', 'yara@example.com', '', '', '', '\x79617261406578616d706c652e636f6d', '', '', 'owner', NULL, NULL, NULL, '', '', '', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', 'afe2d7c4-3bfb-4333-888b-c24ef16ca5cc', 'accepted', 1, NULL, 'sent', '', '2027-01-08 17:22:43.00229+00', 2, 2, '2027-01-09 17:22:42.986242+00', '2027-01-10 17:22:42.986242+00', '2027-01-08 17:22:42.986242+00', '2027-01-08 17:22:43.050238+00', NULL, '', '', '01a2f652-faab-7453-b51a-8948ea00abc5', 1, NULL, '\x79617261406578616d706c652e636f6d0079617261406578616d706c652e636f6d', false, NULL, NULL, '', false, NULL, false);
INSERT INTO organisation.invitations VALUES ('01a2f652-fc1f-7365-b0c8-e2f3d7a63e11', '01a2f652-fa99-73bb-af9f-17dabe1bce7f', 'zoe@example.com', '', '', '', '\x7a6f65406578616d706c652e636f6d', '', '', 'user', NULL, NULL, NULL, '', '', '', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', '7773d96a-5646-41f2-9c1b-679e198c1756', 'pending', 1, NULL, 'sent', '', '2027-01-08 17:22:43.374311+00', 2, 1, '2027-01-09 17:22:43.358868+00', '2027-01-10 17:22:43.358868+00', '2027-01-08 17:22:43.358868+00', '2027-01-08 17:22:43.358868+00', NULL, '', '', '01a2f652-fc1f-7365-b0c8-e2f48b6d943d', 1, NULL, '\x7a6f65406578616d706c652e636f6d007a6f65406578616d706c652e636f6d', false, NULL, NULL, '', false, NULL, false);
INSERT INTO organisation.invitations VALUES ('01a2f652-fc63-75d3-8685-c2037de621e4', '01a2f652-fa99-73bb-af9f-17dabe1bce7f', 'quinn@example.com', '', '', '', '\x7175696e6e406578616d706c652e636f6d', '', '', 'user', NULL, NULL, NULL, '', '', '', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', '0cd9425d-c74d-4aad-af2e-1fe18fca8f36', 'pending', 1, NULL, 'sent', '', '2027-01-08 17:22:43.441671+00', 2, 1, '2027-01-09 17:22:43.427192+00', '2027-01-10 17:22:43.427192+00', '2027-01-08 17:22:43.427192+00', '2027-01-08 17:22:43.427192+00', NULL, '', '', '01a2f652-fc63-75d3-8685-c204613dc936', 1, NULL, '\x7175696e6e406578616d706c652e636f6d007175696e6e406578616d706c652e636f6d', false, NULL, NULL, '', false, NULL, false);
INSERT INTO organisation.invitations VALUES ('01a2f652-fcb5-759a-9eb4-e6591e607bbf', '01a2f652-fca3-709e-a2a5-777ba1abf81f', 'sam@example.com', '', '', '', '\x73616d406578616d706c652e636f6d', '', '', 'admin', NULL, NULL, NULL, '', '', '', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', '9dca13a7-4506-49dc-b006-0e051038a670', 'accepted', 1, NULL, 'sent', '', '2027-01-08 17:22:43.523491+00', 2, 2, '2027-01-09 17:22:43.508257+00', '2027-01-10 17:22:43.508257+00', '2027-01-08 17:22:43.508257+00', '2027-01-08 17:22:43.569329+00', NULL, '', '', '01a2f652-fcb5-759a-9eb4-e65a5834ff83', 1, NULL, '\x73616d406578616d706c652e636f6d0073616d406578616d706c652e636f6d', false, NULL, NULL, '', false, NULL, false);
INSERT INTO organisation.invitations VALUES ('01a2f652-fd72-7283-8480-bfeac59bb4e6', '01a2f652-fd3b-7573-a984-b123e0c12df9', 'ann@campus.example', '', '', '', '\x616e6e4063616d7075732e6578616d706c65', '', '', 'user', NULL, NULL, NULL, '', '', '', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', '13cdcf55-14c5-4e98-97d3-d8783fbdee12', 'accepted', 1, NULL, 'sent', '', '2027-01-08 17:22:43.712918+00', 2, 2, '2027-01-09 17:22:43.698225+00', '2027-01-10 17:22:43.698225+00', '2027-01-08 17:22:43.698225+00', '2027-01-08 17:22:43.759232+00', NULL, '', '', '01a2f652-fd72-7283-8480-bfeb652da8f5', 1, NULL, '\x616e6e4063616d7075732e6578616d706c6500616e6e4063616d7075732e6578616d706c65', false, NULL, NULL, '', false, NULL, false);
INSERT INTO organisation.invitations VALUES ('01a2f652-fdec-7311-8968-421656322049', '01a2f652-fd3b-7573-a984-b123e0c12df9', 'bea@campus.example', '', '', '', '\x6265614063616d7075732e6578616d706c65', '', '', 'user', NULL, NULL, NULL, '', '', '', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', '1e0f2d99-a09e-4f2f-b378-672fe14c2770', 'accepted', 1, NULL, 'sent', '', '2027-01-08 17:22:43.833611+00', 2, 2, '2027-01-09 17:22:43.819554+00', '2027-01-10 17:22:43.819554+00', '2027-01-08 17:22:43.819554+00', '2027-01-08 17:22:43.880773+00', NULL, '', '', '01a2f652-fdec-7311-8968-4217b09b098a', 1, NULL, '\x6265614063616d7075732e6578616d706c65006265614063616d7075732e6578616d706c65', false, NULL, NULL, '', false, NULL, false);
INSERT INTO organisation.invitations VALUES ('01a2f652-fe67-7047-8454-85bfe45914a6', '01a2f652-fd3b-7573-a984-b123e0c12df9', 'cat@campus.example', '', '', '', '\x6361744063616d7075732e6578616d706c65', '', '', 'user', NULL, NULL, NULL, '', '', '', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', '284710bb-4027-4b34-ae0b-dd50add9acde', 'accepted', 1, NULL, 'sent', '', '2027-01-08 17:22:43.95909+00', 2, 2, '2027-01-09 17:22:43.942854+00', '2027-01-10 17:22:43.942854+00', '2027-01-08 17:22:43.942854+00', '2027-01-08 17:22:44.007199+00', NULL, '', '', '01a2f652-fe67-7047-8454-85c0e626fe11', 1, NULL, '\x6361744063616d7075732e6578616d706c65006361744063616d7075732e6578616d706c65', false, NULL, NULL, '', false, NULL, false);
INSERT INTO organisation.invitations VALUES ('01a2f652-fee4-7234-b9d8-e5f71030c943', '01a2f652-fd3b-7573-a984-b123e0c12df9', 'dot@campus.example', '', '', '', '\x646f744063616d7075732e6578616d706c65', '', '', 'user', NULL, NULL, NULL, '', '', '', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', 'e548cc25-c395-4b45-b32e-17c1175a9626', 'accepted', 1, NULL, 'sent', '', '2027-01-08 17:22:44.082886+00', 2, 2, '2027-01-09 17:22:44.067821+00', '2027-01-10 17:22:44.067821+00', '2027-01-08 17:22:44.067821+00', '2027-01-08 17:22:44.131331+00', NULL, '', '', '01a2f652-fee4-7234-b9d8-e5f866858746', 1, NULL, '\x646f744063616d7075732e6578616d706c6500646f744063616d7075732e6578616d706c65', false, NULL, NULL, '', false, NULL, false);
INSERT INTO organisation.invitations VALUES ('01a2f652-ff74-77df-a6d2-1043a9eebae4', '01a2f652-fd3b-7573-a984-b123e0c12df9', 'eli@example.com', '', '', '', '\x656c69406578616d706c652e636f6d', '', '', 'user', NULL, NULL, NULL, '', '', '', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', '5ee89565-e7ad-428e-a225-3a376c7653a6', 'accepted', 1, NULL, 'sent', '', '2027-01-08 17:22:44.228069+00', 2, 2, '2027-01-09 17:22:44.211359+00', '2027-01-10 17:22:44.211359+00', '2027-01-08 17:22:44.211359+00', '2027-01-08 17:22:44.292949+00', NULL, '', '', '01a2f652-ff74-77df-a6d2-104488eb8fe1', 1, NULL, '\x656c69406578616d706c652e636f6d00656c69406578616d706c652e636f6d', false, NULL, NULL, '', false, NULL, false);
INSERT INTO organisation.invitations VALUES ('01a2f653-0207-76e2-9f57-a5552be800d1', '01a2f652-fd4a-74e4-a484-24632b79163f', 'hana@example.com', '', '', '', '\x68616e61406578616d706c652e636f6d', '', '', 'user', NULL, NULL, NULL, '', '', '', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', 'b8b96427-8a0d-4350-922c-31848788ecc2', 'accepted', 1, NULL, 'sent', '', '2027-01-08 17:22:44.887205+00', 2, 2, '2027-01-09 17:22:44.870751+00', '2027-01-10 17:22:44.870751+00', '2027-01-08 17:22:44.870751+00', '2027-01-08 17:22:44.934379+00', NULL, '', '', '01a2f653-0207-76e2-9f57-a556aa025669', 1, NULL, '\x68616e61406578616d706c652e636f6d0068616e61406578616d706c652e636f6d', false, NULL, NULL, '', false, NULL, false);
INSERT INTO organisation.invitations VALUES ('01a2f653-0329-768d-aa24-f0365b30f301', '01a2f652-fd4a-74e4-a484-24632b79163f', 'jonas@example.com', '', '', '', '\x6a6f6e6173406578616d706c652e636f6d', '', '', 'user', NULL, '2039-12-01 08:00:00+00', '2040-01-16 07:59:59+00', '', '', '', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', '39a1548a-9215-4772-8060-312247bff8b7', 'pending', 1, NULL, 'sent', '', '2027-01-08 17:22:45.175796+00', 2, 2, '2027-01-09 17:22:45.161002+00', '2027-01-10 17:22:45.161002+00', '2027-01-08 17:22:45.161002+00', '2027-01-08 17:22:45.18865+00', NULL, '', '', '01a2f653-0329-768d-aa24-f0375513df11', 1, NULL, '\x6a6f6e6173406578616d706c652e636f6d006a6f6e6173406578616d706c652e636f6d', false, NULL, NULL, '', false, NULL, false);
INSERT INTO organisation.invitations VALUES ('01a2f653-0397-7077-99e2-d7153fff1ba0', '01a2f652-fd3b-7573-a984-b123e0c12df9', 'ines@students.example', '', '', '', '\x696e65734073747564656e74732e6578616d706c65', '', 'en', 'user', '01a2f652-fd53-7690-be4a-28598c6fc179', NULL, NULL, '', '', '', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', '994056bf-002b-4b18-8ce8-359e88d9d875', 'pending', 1, NULL, 'sent', '', '2027-01-08 17:22:45.288056+00', 2, 1, NULL, '2027-01-09 17:22:45.263952+00', '2027-01-08 17:22:45.263952+00', '2027-01-08 17:22:45.263952+00', NULL, '', '', '01a2f653-0397-7077-99e2-d71643eedf1e', 1, NULL, '\x696e65734073747564656e74732e6578616d706c6500696e65734073747564656e74732e6578616d706c65', false, NULL, NULL, '', false, '01a2f653-036c-7730-99e3-3e12edded0b7', false);
INSERT INTO organisation.invitations VALUES ('01a2f653-0517-745d-9cbe-3faf078d856e', '01a2f652-ec39-74e3-be32-7ac5bcfe6a31', 'eve@example.com', '', '', '', '\x657665406578616d706c652e636f6d', '', '', 'teacher', NULL, NULL, NULL, '', '', '', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', '07c47082-da3e-4b32-a0c2-95016c63d7db', 'pending', 1, NULL, 'sent', '', '2027-01-08 17:22:45.669529+00', 2, 1, '2027-01-09 17:22:45.654399+00', '2027-01-10 17:22:45.654399+00', '2027-01-08 17:22:45.654399+00', '2027-01-08 17:22:45.654399+00', NULL, '', '', '01a2f653-0517-745d-9cbe-3fb0d3731dd6', 1, NULL, '\x657665406578616d706c652e636f6d00657665406578616d706c652e636f6d', false, NULL, NULL, '', false, NULL, false);
INSERT INTO organisation.invitations VALUES ('01a2f653-0531-73ab-90eb-54206fe14ac3', '01a2f652-ec39-74e3-be32-7ac5bcfe6a31', 'frank@example.com', '', '', '', '\x6672616e6b406578616d706c652e636f6d', '', '', 'teacher', NULL, NULL, NULL, '', '', '', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', 'f254eddd-29c3-4f38-a659-44ebcef1636e', 'pending', 1, NULL, 'queued', '', NULL, 0, 1, '2027-01-09 17:22:45.680807+00', '2027-01-10 17:22:45.680807+00', '2027-01-08 17:22:45.680807+00', '2027-01-08 17:22:45.680807+00', NULL, '', '', '01a2f653-0531-73ab-90eb-542166c3a2d3', 1, NULL, '\x6672616e6b406578616d706c652e636f6d006672616e6b406578616d706c652e636f6d', false, NULL, NULL, '', false, NULL, false);
INSERT INTO organisation.join_links VALUES ('01a2f653-036c-7730-99e3-3e12edded0b7', '01a2f652-fd3b-7573-a984-b123e0c12df9', '01a0f356-f101-75db-b95d-818d69e92cbf', 'person', 'user', '01a2f652-fd53-7690-be4a-28598c6fc179', '', 'students.example', 50, '2027-01-08 17:22:45.221284+00', '2027-01-15 17:22:45.221284+00', NULL);
INSERT INTO organisation.key_fingerprint VALUES (0, '\x7f66258290dabb3abe584a48e92b5c53096dbb0a72063d3cc77d28328aac161d', NULL);
INSERT INTO organisation.logos VALUES ('01a2f652-f100-717c-9432-f071b7e44ae6', '\x89504e470d0a1a0a0000000d4948445200000060000000600103000000d856e57b00000006504c5445ffffff0b5d4bb78c879e000001644944415478da9dd4416edb400c05d027c640bc08502fb3ab6f12e726b9897d341da137a88fa0a510a8fa5d8c6cc5699b041d40c07cf17fce901c92ff5d4ff3babf4f86d5905c4d5d92f42babf10a8ff0b08017b85bbe46ef7a45d79487559f0c14db66d952ec1ad850ec71a2a88b72f193647e4a725217cf1c94ba80bdb2c17cc66efd0f753993adb2c33460a3ec57d23bcd01e388eed642920cf74972bad574304c7078e7ed2d2838cfb0ff80b6813eb0fb37ad25976392e196b65df7db822c35fae05098397f8136317c8136327e421b313061fcc4db0d3833434dab61c941d7afb4bef6819ae1e111ce8db6dbaccfdd318e495f819313fa5a1ef84be31d33df27c353d25c3fb656507af614cd32f7744df43dbf92e467267ccbb246d5f2d272f42eb86b4083726dcab3920be8dd5d1bccb3baf49f504b0599a9a54e4c94cba923c56b033f96ab2f9edd5d9bf7d9124492e96ff3e075d1ff39436ea7cbcddcf97cfd065fd4a57f02ab8c0a0000000049454e44ae426082');
INSERT INTO organisation.mail_progress VALUES (true, 2, '01a0f356-f27f-7127-87d4-57995e89e3ce', '1970-01-01 00:00:00+00', '2027-01-08 17:22:39.41876+00', 1, 0, '2027-01-08 17:22:39.41876+00');
INSERT INTO organisation.membership_roles VALUES ('01a0f356-f101-75db-b95d-818d69e92cbf', '00000000-0000-0000-0000-000000000000', '00000000-0000-0000-0000-000000000001', false);
INSERT INTO organisation.membership_roles VALUES ('01a0f356-f101-75db-b95d-818d69e92cbf', '01a0f356-f27f-7127-87d4-57995e89e3ce', '00000000-0000-0000-0000-000000000001', false);
INSERT INTO organisation.membership_roles VALUES ('1c9daccf-5f62-4a96-98ed-f3a753d17a60', '01a0f356-f27f-7127-87d4-57995e89e3ce', '00000000-0000-0000-0000-000000000004', false);
INSERT INTO organisation.membership_roles VALUES ('01a0f356-f101-75db-b95d-818d69e92cbf', '01a2f652-ec20-760e-b48f-518fdb8c311a', '00000000-0000-0000-0000-000000000001', false);
INSERT INTO organisation.membership_roles VALUES ('06a72059-81ed-4394-b6fb-fb4936af7ad9', '01a2f652-ec20-760e-b48f-518fdb8c311a', '00000000-0000-0000-0000-000000000002', false);
INSERT INTO organisation.membership_roles VALUES ('ed7fe37f-c639-4599-ae4d-9a300f5b9cd9', '01a2f652-ec39-74e3-be32-7ac5bcfe6a31', '01a2f652-ec46-764e-bbf0-0c453c6be587', false);
INSERT INTO organisation.membership_roles VALUES ('2a201c79-0ab4-4041-a575-dd58cb4c9141', '01a2f652-eef3-71d3-b6da-4ae9e20e9d6b', '00000000-0000-0000-0000-000000000004', false);
INSERT INTO organisation.membership_roles VALUES ('01a0f356-f101-75db-b95d-818d69e92cbf', '01a2f652-f221-7287-8f87-6195e69e7d43', '00000000-0000-0000-0000-000000000001', false);
INSERT INTO organisation.membership_roles VALUES ('01a2f652-f26f-709a-b7c3-30e2432a7610', '01a2f652-f221-7287-8f87-6195e69e7d43', '01a2f652-f234-7630-9a85-7784359e3edb', false);
INSERT INTO organisation.membership_roles VALUES ('ecc7af8f-95c7-48b9-8cd2-69c87e96aefa', '01a2f652-f221-7287-8f87-6195e69e7d43', '01a2f652-f234-7630-9a85-7784359e3edb', false);
INSERT INTO organisation.membership_roles VALUES ('2c17181d-9de0-45f1-9484-7b1b23797ee4', '01a2f652-f221-7287-8f87-6195e69e7d43', '01a2f652-f234-7630-9a85-7784359e3edb', false);
INSERT INTO organisation.membership_roles VALUES ('d0c5177d-4780-4997-96a1-83182c2de5fc', '01a2f652-f221-7287-8f87-6195e69e7d43', '01a2f652-f234-7630-9a85-7784359e3edb', true);
INSERT INTO organisation.membership_roles VALUES ('cd4c5b76-45d8-4ca7-9d0f-713d1843a3cf', '01a0f356-f27f-7127-87d4-57995e89e3ce', '00000000-0000-0000-0000-000000000004', false);
INSERT INTO organisation.membership_roles VALUES ('01a0f356-f101-75db-b95d-818d69e92cbf', '01a2f652-fa49-700e-aae7-58c326bac7e7', '00000000-0000-0000-0000-000000000001', false);
INSERT INTO organisation.membership_roles VALUES ('01a0f356-f101-75db-b95d-818d69e92cbf', '01a2f652-fa8a-70e1-9ee2-4a2a76f21558', '00000000-0000-0000-0000-000000000001', false);
INSERT INTO organisation.membership_roles VALUES ('afe2d7c4-3bfb-4333-888b-c24ef16ca5cc', '01a2f652-fa8a-70e1-9ee2-4a2a76f21558', '00000000-0000-0000-0000-000000000001', false);
INSERT INTO organisation.membership_roles VALUES ('01a2f652-fb8a-7768-90ca-dce1dd72190f', '01a2f652-fa8a-70e1-9ee2-4a2a76f21558', '00000000-0000-0000-0000-000000000004', false);
INSERT INTO organisation.membership_roles VALUES ('01a0f356-f101-75db-b95d-818d69e92cbf', '01a2f652-fca3-709e-a2a5-777ba1abf81f', '00000000-0000-0000-0000-000000000001', false);
INSERT INTO organisation.membership_roles VALUES ('9dca13a7-4506-49dc-b006-0e051038a670', '01a2f652-fca3-709e-a2a5-777ba1abf81f', '00000000-0000-0000-0000-000000000002', false);
INSERT INTO organisation.membership_roles VALUES ('01a0f356-f101-75db-b95d-818d69e92cbf', '01a2f652-fd3b-7573-a984-b123e0c12df9', '00000000-0000-0000-0000-000000000001', false);
INSERT INTO organisation.membership_roles VALUES ('13cdcf55-14c5-4e98-97d3-d8783fbdee12', '01a2f652-fd3b-7573-a984-b123e0c12df9', '00000000-0000-0000-0000-000000000004', false);
INSERT INTO organisation.membership_roles VALUES ('1e0f2d99-a09e-4f2f-b378-672fe14c2770', '01a2f652-fd3b-7573-a984-b123e0c12df9', '00000000-0000-0000-0000-000000000004', false);
INSERT INTO organisation.membership_roles VALUES ('284710bb-4027-4b34-ae0b-dd50add9acde', '01a2f652-fd3b-7573-a984-b123e0c12df9', '00000000-0000-0000-0000-000000000004', false);
INSERT INTO organisation.membership_roles VALUES ('e548cc25-c395-4b45-b32e-17c1175a9626', '01a2f652-fd3b-7573-a984-b123e0c12df9', '00000000-0000-0000-0000-000000000004', false);
INSERT INTO organisation.membership_roles VALUES ('5ee89565-e7ad-428e-a225-3a376c7653a6', '01a2f652-fd3b-7573-a984-b123e0c12df9', '00000000-0000-0000-0000-000000000004', false);
INSERT INTO organisation.membership_roles VALUES ('b8b96427-8a0d-4350-922c-31848788ecc2', '01a2f652-fd4a-74e4-a484-24632b79163f', '00000000-0000-0000-0000-000000000004', false);
INSERT INTO organisation.memberships VALUES ('01a0f356-f101-75db-b95d-818d69e92cbf', '00000000-0000-0000-0000-000000000000', '01a0f356-f249-778f-99b9-d1986b51db7e', '\x706c6174666f726d206f776e6572', 'active', false, false, NULL, NULL, NULL, 1, '2026-09-30 17:22:36.731381+00', false, '\x706c6174666f726d206f776e657200706c6174666f726d206f776e6572', '2026-09-30 17:22:36.731381+00', '');
INSERT INTO organisation.memberships VALUES ('01a0f356-f101-75db-b95d-818d69e92cbf', '01a0f356-f27f-7127-87d4-57995e89e3ce', '01a0f356-f286-71c5-9ce4-6fd6fb652b43', '\x706c6174666f726d206f776e6572', 'active', false, false, NULL, NULL, NULL, 1, '2026-09-30 17:22:36.796261+00', false, '\x706c6174666f726d206f776e657200706c6174666f726d206f776e6572', '2026-09-30 17:22:36.796261+00', '');
INSERT INTO organisation.memberships VALUES ('1c9daccf-5f62-4a96-98ed-f3a753d17a60', '01a0f356-f27f-7127-87d4-57995e89e3ce', '01a0f356-f2f6-7090-b07b-e02b89b6aeb8', '\x616461206c6f76656c616365', 'active', false, false, NULL, NULL, NULL, 1, '2026-09-30 17:22:36.908358+00', false, '\x616461206c6f76656c61636500616461206c6f76656c616365', '2026-09-30 17:22:36.908358+00', '');
INSERT INTO organisation.memberships VALUES ('01a0f356-f101-75db-b95d-818d69e92cbf', '01a2f652-ec20-760e-b48f-518fdb8c311a', '01a2f652-ec27-7255-a923-a15c7820c5c0', '\x706c6174666f726d206f776e6572', 'active', false, false, NULL, NULL, NULL, 1, '2027-01-08 17:22:39.258921+00', false, '\x706c6174666f726d206f776e657200706c6174666f726d206f776e6572', '2027-01-08 17:22:39.258921+00', '');
INSERT INTO organisation.memberships VALUES ('06a72059-81ed-4394-b6fb-fb4936af7ad9', '01a2f652-ec20-760e-b48f-518fdb8c311a', '01a2f652-ecc9-7253-ab28-ec8c9b8fba8e', '\x616461206c6f76656c616365', 'active', false, false, NULL, NULL, NULL, 1, '2027-01-08 17:22:39.422884+00', false, '\x616461206c6f76656c61636500616461206c6f76656c616365', '2027-01-08 17:22:39.422884+00', '');
INSERT INTO organisation.memberships VALUES ('ed7fe37f-c639-4599-ae4d-9a300f5b9cd9', '01a2f652-ec39-74e3-be32-7ac5bcfe6a31', '01a2f652-ed6f-7550-85a2-2f277d3b132e', '\x616461206c6f76656c616365', 'active', false, false, NULL, NULL, NULL, 1, '2027-01-08 17:22:39.588901+00', false, '\x616461206c6f76656c61636500616461206c6f76656c616365', '2027-01-08 17:22:39.588901+00', '');
INSERT INTO organisation.memberships VALUES ('2a201c79-0ab4-4041-a575-dd58cb4c9141', '01a2f652-eef3-71d3-b6da-4ae9e20e9d6b', '01a2f652-f04d-749d-8214-a3067b126d7d', '\x616461206c6f76656c616365', 'active', false, false, NULL, NULL, NULL, 1, '2027-01-08 17:22:40.325398+00', false, '\x616461206c6f76656c61636500616461206c6f76656c616365', '2027-01-08 17:22:40.325398+00', '');
INSERT INTO organisation.memberships VALUES ('01a0f356-f101-75db-b95d-818d69e92cbf', '01a2f652-f221-7287-8f87-6195e69e7d43', '01a2f652-f225-75ec-925a-7d3b90e56e73', '\x706c6174666f726d206f776e6572', 'active', false, false, NULL, NULL, NULL, 1, '2027-01-08 17:22:40.799623+00', false, '\x706c6174666f726d206f776e657200706c6174666f726d206f776e6572', '2027-01-08 17:22:40.799623+00', '');
INSERT INTO organisation.memberships VALUES ('01a2f652-f26f-709a-b7c3-30e2432a7610', '01a2f652-f221-7287-8f87-6195e69e7d43', '01a2f652-f27f-75ef-a0fc-0d71b42ca0b5', '\x62696c6c696e67', 'active', false, true, NULL, NULL, NULL, 1, '2027-01-08 17:22:40.892786+00', false, '\x62696c6c696e670062696c6c696e67', '2027-01-08 17:22:40.892786+00', '');
INSERT INTO organisation.memberships VALUES ('ecc7af8f-95c7-48b9-8cd2-69c87e96aefa', '01a2f652-f221-7287-8f87-6195e69e7d43', '01a2f652-f329-7668-9ac7-aed189f516e9', '\x6d6961', 'active', false, false, NULL, NULL, NULL, 1, '2027-01-08 17:22:41.048071+00', false, '\x6d6961006d6961', '2027-01-08 17:22:41.048071+00', '');
INSERT INTO organisation.memberships VALUES ('2c17181d-9de0-45f1-9484-7b1b23797ee4', '01a2f652-f221-7287-8f87-6195e69e7d43', '01a2f652-f329-7668-9ac7-aed24789a3a7', '\x6e6f6168', 'active', false, false, NULL, NULL, NULL, 1, '2027-01-08 17:22:41.048071+00', false, '\x6e6f6168006e6f6168', '2027-01-08 17:22:41.048071+00', '');
INSERT INTO organisation.memberships VALUES ('d0c5177d-4780-4997-96a1-83182c2de5fc', '01a2f652-f221-7287-8f87-6195e69e7d43', '01a2f652-f473-7190-b945-aa328397096a', '\x6f6c67612074617573736b79', 'active', false, false, NULL, NULL, NULL, 1, '2027-01-08 17:22:41.387141+00', false, '\x6f6c67612074617573736b79006f6c67612074617573736b79', '2027-01-08 17:22:41.387141+00', '');
INSERT INTO organisation.memberships VALUES ('cd4c5b76-45d8-4ca7-9d0f-713d1843a3cf', '01a0f356-f27f-7127-87d4-57995e89e3ce', '01a2f652-f920-7471-9d88-990f71774b74', '\x616461206c6f76656c616365', 'active', false, false, NULL, NULL, NULL, 1, '2027-01-08 17:22:42.584821+00', false, '\x616461206c6f76656c61636500616461206c6f76656c616365', '2027-01-08 17:22:42.584821+00', '');
INSERT INTO organisation.memberships VALUES ('01a0f356-f101-75db-b95d-818d69e92cbf', '01a2f652-fa49-700e-aae7-58c326bac7e7', '01a2f652-fa4c-72e0-89b6-e374747dcff5', '\x706c6174666f726d206f776e6572', 'active', false, false, NULL, NULL, NULL, 1, '2027-01-08 17:22:42.88744+00', false, '\x706c6174666f726d206f776e657200706c6174666f726d206f776e6572', '2027-01-08 17:22:42.88744+00', '');
INSERT INTO organisation.memberships VALUES ('01a0f356-f101-75db-b95d-818d69e92cbf', '01a2f652-fa8a-70e1-9ee2-4a2a76f21558', '01a2f652-fa8d-73a5-8fb6-41bda27d1c94', '\x706c6174666f726d206f776e6572', 'active', false, false, NULL, NULL, NULL, 1, '2027-01-08 17:22:42.952715+00', false, '\x706c6174666f726d206f776e657200706c6174666f726d206f776e6572', '2027-01-08 17:22:42.952715+00', '');
INSERT INTO organisation.memberships VALUES ('afe2d7c4-3bfb-4333-888b-c24ef16ca5cc', '01a2f652-fa8a-70e1-9ee2-4a2a76f21558', '01a2f652-faf2-706b-8399-f58187e19eb1', '\x616461206c6f76656c616365', 'active', false, false, NULL, NULL, NULL, 2, '2027-01-08 17:22:43.050238+00', false, '\x616461206c6f76656c61636500616461206c6f76656c616365', '2027-01-08 17:22:43.118443+00', 'staff_number=17');
INSERT INTO organisation.memberships VALUES ('01a2f652-fb8a-7768-90ca-dce1dd72190f', '01a2f652-fa8a-70e1-9ee2-4a2a76f21558', '01a2f652-fb96-7146-9dcc-746970daba37', '\x6578706f7274', 'active', false, true, NULL, NULL, NULL, 1, '2027-01-08 17:22:43.219802+00', false, '\x6578706f7274006578706f7274', '2027-01-08 17:22:43.219802+00', '');
INSERT INTO organisation.memberships VALUES ('01a0f356-f101-75db-b95d-818d69e92cbf', '01a2f652-fca3-709e-a2a5-777ba1abf81f', '01a2f652-fca6-71ae-95f2-e32b067809d4', '\x706c6174666f726d206f776e6572', 'active', false, false, NULL, NULL, NULL, 1, '2027-01-08 17:22:43.489505+00', false, '\x706c6174666f726d206f776e657200706c6174666f726d206f776e6572', '2027-01-08 17:22:43.489505+00', '');
INSERT INTO organisation.memberships VALUES ('9dca13a7-4506-49dc-b006-0e051038a670', '01a2f652-fca3-709e-a2a5-777ba1abf81f', '01a2f652-fcf8-72e6-ade7-50ad068ced5b', '\x616461206c6f76656c616365', 'active', false, false, NULL, NULL, NULL, 1, '2027-01-08 17:22:43.569329+00', false, '\x616461206c6f76656c61636500616461206c6f76656c616365', '2027-01-08 17:22:43.569329+00', '');
INSERT INTO organisation.memberships VALUES ('01a0f356-f101-75db-b95d-818d69e92cbf', '01a2f652-fd3b-7573-a984-b123e0c12df9', '01a2f652-fd3e-7760-955d-ee363bd80a93', '\x706c6174666f726d206f776e6572', 'active', false, false, NULL, NULL, NULL, 1, '2027-01-08 17:22:43.641665+00', false, '\x706c6174666f726d206f776e657200706c6174666f726d206f776e6572', '2027-01-08 17:22:43.641665+00', '');
INSERT INTO organisation.memberships VALUES ('13cdcf55-14c5-4e98-97d3-d8783fbdee12', '01a2f652-fd3b-7573-a984-b123e0c12df9', '01a2f652-fdb6-71cb-a197-2256a6d8d99f', '\x616461206c6f76656c616365', 'active', false, false, NULL, NULL, NULL, 1, '2027-01-08 17:22:43.759232+00', false, '\x616461206c6f76656c61636500616461206c6f76656c616365', '2027-01-08 17:22:43.759232+00', '');
INSERT INTO organisation.memberships VALUES ('1e0f2d99-a09e-4f2f-b378-672fe14c2770', '01a2f652-fd3b-7573-a984-b123e0c12df9', '01a2f652-fe30-76af-b528-0b44461d30b5', '\x616461206c6f76656c616365', 'active', false, false, NULL, NULL, NULL, 1, '2027-01-08 17:22:43.880773+00', false, '\x616461206c6f76656c61636500616461206c6f76656c616365', '2027-01-08 17:22:43.880773+00', '');
INSERT INTO organisation.memberships VALUES ('284710bb-4027-4b34-ae0b-dd50add9acde', '01a2f652-fd3b-7573-a984-b123e0c12df9', '01a2f652-feae-7093-a1af-1103af1a9683', '\x616461206c6f76656c616365', 'active', false, false, NULL, NULL, NULL, 1, '2027-01-08 17:22:44.007199+00', false, '\x616461206c6f76656c61636500616461206c6f76656c616365', '2027-01-08 17:22:44.007199+00', '');
INSERT INTO organisation.memberships VALUES ('e548cc25-c395-4b45-b32e-17c1175a9626', '01a2f652-fd3b-7573-a984-b123e0c12df9', '01a2f652-ff2b-7419-adfd-a967fb447059', '\x616461206c6f76656c616365', 'active', false, false, NULL, NULL, NULL, 1, '2027-01-08 17:22:44.131331+00', false, '\x616461206c6f76656c61636500616461206c6f76656c616365', '2027-01-08 17:22:44.131331+00', '');
INSERT INTO organisation.memberships VALUES ('5ee89565-e7ad-428e-a225-3a376c7653a6', '01a2f652-fd3b-7573-a984-b123e0c12df9', '01a2f652-ffcc-710a-a688-74712db1047b', '\x616461206c6f76656c616365', 'active', false, false, NULL, NULL, NULL, 1, '2027-01-08 17:22:44.292949+00', false, '\x616461206c6f76656c61636500616461206c6f76656c616365', '2027-01-08 17:22:44.455268+00', '');
INSERT INTO organisation.memberships VALUES ('b8b96427-8a0d-4350-922c-31848788ecc2', '01a2f652-fd4a-74e4-a484-24632b79163f', '01a2f653-024c-72de-ae28-fbe4f7c19113', '\x616461206c6f76656c616365', 'active', false, false, NULL, '2040-01-16 07:59:59+00', '2040-01-16 07:59:59+00', 2, '2027-01-08 17:22:44.934379+00', false, '\x616461206c6f76656c61636500616461206c6f76656c616365', '2027-01-08 17:22:45.133232+00', '');
INSERT INTO organisation.migrations VALUES ('-- Events on their way to the bus.' || chr(10) || 'CREATE TABLE outbox (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    routing_key text NOT NULL,' || chr(10) || '    subject uuid NOT NULL,' || chr(10) || '    payload bytea NOT NULL,' || chr(10) || '    traceparent text,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    available_at timestamptz NOT NULL,' || chr(10) || '    attempts integer NOT NULL,' || chr(10) || '    dead text,' || chr(10) || '    must_arrive boolean NOT NULL,' || chr(10) || '    queue text,' || chr(10) || '    source text,' || chr(10) || '    last_error text NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX outbox_due ON outbox (available_at, id) WHERE dead IS NULL;' || chr(10) || '-- Since when the oldest waits.' || chr(10) || 'CREATE INDEX outbox_oldest ON outbox (created_at) WHERE dead IS NULL;' || chr(10) || '' || chr(10) || '-- Events that a consumer has handled.' || chr(10) || 'CREATE TABLE inbox (' || chr(10) || '    consumer text NOT NULL,' || chr(10) || '    event_id uuid NOT NULL,' || chr(10) || '    handled_at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (consumer, event_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX inbox_handled_at ON inbox (handled_at);' || chr(10) || '' || chr(10) || '-- How often a consumer has tried an event.' || chr(10) || 'CREATE TABLE attempts (' || chr(10) || '    consumer text NOT NULL,' || chr(10) || '    event_id uuid NOT NULL,' || chr(10) || '    attempts integer NOT NULL,' || chr(10) || '    is_given_up boolean NOT NULL,' || chr(10) || '    last_error text NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    updated_at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (consumer, event_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX attempts_updated_at ON attempts (updated_at);' || chr(10) || '' || chr(10) || '-- Requests and their answers, for whoever repeats one.' || chr(10) || 'CREATE TABLE requests (' || chr(10) || '    caller uuid NOT NULL,' || chr(10) || '    request_id uuid NOT NULL,' || chr(10) || '    method text NOT NULL,' || chr(10) || '    fingerprint bytea NOT NULL,' || chr(10) || '    answer bytea,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (caller, request_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX requests_created_at ON requests (created_at);' || chr(10) || '' || chr(10) || '-- The order of writing, which SQLite has in its rowid.' || chr(10) || 'ALTER TABLE outbox ADD COLUMN position bigint GENERATED BY DEFAULT AS IDENTITY;' || chr(10) || 'CREATE INDEX outbox_ahead ON outbox (subject, position) WHERE dead IS NULL AND attempts = 0;' || chr(10) || '' || chr(10) || '-- Finished rows are removed at once, so the table is small and its rows are short-lived: it is swept by' || chr(10) || '-- the number of dead rows instead of their share, and without pauses.' || chr(10) || 'ALTER TABLE outbox SET (' || chr(10) || '    fillfactor = 50,' || chr(10) || '    autovacuum_vacuum_scale_factor = 0,' || chr(10) || '    autovacuum_vacuum_threshold = 1000,' || chr(10) || '    autovacuum_vacuum_cost_delay = 0' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- The tree, with the platform at its top.' || chr(10) || 'CREATE TABLE organisations (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    parent_id uuid REFERENCES organisations (id),' || chr(10) || '    depth integer NOT NULL,' || chr(10) || '    root_id uuid NOT NULL,' || chr(10) || '    display_name varchar(200) NOT NULL,' || chr(10) || '    search_name bytea NOT NULL,' || chr(10) || '    -- Its identifier in another system. It may be empty.' || chr(10) || '    external_id varchar(64) NOT NULL DEFAULT '''',' || chr(10) || '    archived_by uuid,' || chr(10) || '    allowed_domains text NOT NULL DEFAULT '''',' || chr(10) || '    approval_required boolean NOT NULL DEFAULT false,' || chr(10) || '    default_role varchar(64) NOT NULL DEFAULT '''',' || chr(10) || '    existing_account varchar(16) NOT NULL DEFAULT ''inherit'',' || chr(10) || '    version integer NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    updated_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || '-- The children of a node, page by page: by age and by name.' || chr(10) || 'CREATE INDEX organisations_parent ON organisations (parent_id, id);' || chr(10) || 'CREATE INDEX organisations_name ON organisations (parent_id, search_name, id);' || chr(10) || '-- Across the tree.' || chr(10) || 'CREATE INDEX organisations_by_name ON organisations (search_name, id);' || chr(10) || 'CREATE UNIQUE INDEX organisations_external_id ON organisations (root_id, external_id)' || chr(10) || '    WHERE external_id <> '''';' || chr(10) || '' || chr(10) || 'CREATE TABLE organisation_ancestors (' || chr(10) || '    organisation_id uuid NOT NULL REFERENCES organisations (id),' || chr(10) || '    ancestor_id uuid NOT NULL,' || chr(10) || '    distance integer NOT NULL,' || chr(10) || '    PRIMARY KEY (organisation_id, ancestor_id)' || chr(10) || ');' || chr(10) || '-- The subtree of a node.' || chr(10) || 'CREATE INDEX organisation_ancestors_ancestor ON organisation_ancestors (ancestor_id, organisation_id);' || chr(10) || '' || chr(10) || '-- The words of their names and external identifiers, to search by.' || chr(10) || 'CREATE TABLE organisation_words (' || chr(10) || '    word bytea NOT NULL,' || chr(10) || '    organisation_id uuid NOT NULL REFERENCES organisations (id) ON DELETE CASCADE,' || chr(10) || '    PRIMARY KEY (word, organisation_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX organisation_words_organisation ON organisation_words (organisation_id);' || chr(10) || '' || chr(10) || '-- What the identity service owns, copied so that a list of members is one query.' || chr(10) || 'CREATE TABLE people (' || chr(10) || '    user_id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    email varchar(254) NOT NULL,' || chr(10) || '    search_email bytea NOT NULL,' || chr(10) || '    display_name varchar(200) NOT NULL,' || chr(10) || '    -- The time at which the identity service had this name and address. An older copy never replaces a newer one.' || chr(10) || '    as_of timestamptz NOT NULL,' || chr(10) || '    is_suspended boolean NOT NULL DEFAULT false,' || chr(10) || '    -- The time of the account change that is_suspended comes from. Access tokens say nothing about it.' || chr(10) || '    suspension_as_of timestamptz' || chr(10) || ');' || chr(10) || 'CREATE INDEX people_email ON people (email);' || chr(10) || 'CREATE INDEX people_search_email ON people (search_email);' || chr(10) || '' || chr(10) || '-- The words of their names, to search by.' || chr(10) || 'CREATE TABLE person_words (' || chr(10) || '    word bytea NOT NULL,' || chr(10) || '    user_id uuid NOT NULL REFERENCES people (user_id) ON DELETE CASCADE,' || chr(10) || '    PRIMARY KEY (word, user_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX person_words_user ON person_words (user_id);' || chr(10) || '' || chr(10) || 'CREATE TABLE roles (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    owner_id uuid NOT NULL,' || chr(10) || '    is_application_role boolean NOT NULL,' || chr(10) || '    key varchar(64) NOT NULL,' || chr(10) || '    folded_key varchar(64) NOT NULL,' || chr(10) || '    display_name varchar(200) NOT NULL,' || chr(10) || '    permissions bigint NOT NULL,' || chr(10) || '    -- Permissions that an application has defined for its own role, separated by spaces.' || chr(10) || '    application_permissions text NOT NULL DEFAULT '''',' || chr(10) || '    invitable boolean NOT NULL,' || chr(10) || '    version integer NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    updated_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE UNIQUE INDEX roles_key ON roles (owner_id, folded_key);' || chr(10) || 'CREATE INDEX roles_owner ON roles (owner_id, id);' || chr(10) || '' || chr(10) || 'CREATE TABLE memberships (' || chr(10) || '    subject_id uuid NOT NULL,' || chr(10) || '    organisation_id uuid NOT NULL REFERENCES organisations (id),' || chr(10) || '    id uuid NOT NULL,' || chr(10) || '    search_name bytea NOT NULL,' || chr(10) || '    state varchar(16) NOT NULL DEFAULT ''active'',' || chr(10) || '    -- The account itself is suspended, at the identity service.' || chr(10) || '    is_account_suspended boolean NOT NULL DEFAULT false,' || chr(10) || '    is_service_account boolean NOT NULL DEFAULT false,' || chr(10) || '    valid_from timestamptz,' || chr(10) || '    expires_at timestamptz,' || chr(10) || '    next_change_at timestamptz,' || chr(10) || '    version integer NOT NULL DEFAULT 1,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    -- It serves the list of a subject''s memberships, too. With an index of its own for that PostgreSQL' || chr(10) || '    -- looked for one membership there, and read all that the subject has.' || chr(10) || '    PRIMARY KEY (subject_id, organisation_id)' || chr(10) || ');' || chr(10) || '-- The members of an organisation, page by page: by age and by name.' || chr(10) || 'CREATE UNIQUE INDEX memberships_organisation ON memberships (organisation_id, id);' || chr(10) || 'CREATE INDEX memberships_name ON memberships (organisation_id, search_name, id);' || chr(10) || '-- The few who are suspended, and those whose time is not without bounds.' || chr(10) || 'CREATE INDEX memberships_suspended ON memberships (organisation_id, id)' || chr(10) || '    WHERE state = ''suspended'' OR is_account_suspended;' || chr(10) || 'CREATE INDEX memberships_suspended_name ON memberships (organisation_id, search_name, id)' || chr(10) || '    WHERE state = ''suspended'' OR is_account_suspended;' || chr(10) || 'CREATE INDEX memberships_bounded ON memberships (organisation_id, id) WHERE next_change_at IS NOT NULL;' || chr(10) || 'CREATE INDEX memberships_bounded_name ON memberships (organisation_id, search_name, id)' || chr(10) || '    WHERE next_change_at IS NOT NULL;' || chr(10) || 'CREATE INDEX memberships_due ON memberships (next_change_at) WHERE next_change_at IS NOT NULL;' || chr(10) || '' || chr(10) || 'CREATE TABLE membership_roles (' || chr(10) || '    subject_id uuid NOT NULL,' || chr(10) || '    organisation_id uuid NOT NULL,' || chr(10) || '    -- A role is not deleted while it is held.' || chr(10) || '    role_id uuid NOT NULL REFERENCES roles (id) ON DELETE RESTRICT,' || chr(10) || '    PRIMARY KEY (subject_id, organisation_id, role_id),' || chr(10) || '    FOREIGN KEY (subject_id, organisation_id)' || chr(10) || '        REFERENCES memberships (subject_id, organisation_id) ON DELETE CASCADE' || chr(10) || ');' || chr(10) || '-- Who holds a role, at one organisation or at all.' || chr(10) || 'CREATE INDEX membership_roles_holders ON membership_roles (role_id, organisation_id);' || chr(10) || '' || chr(10) || 'CREATE TABLE applications (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    organisation_id uuid NOT NULL REFERENCES organisations (id),' || chr(10) || '    display_name varchar(200) NOT NULL,' || chr(10) || '    redirect_urls text NOT NULL,' || chr(10) || '    callback_hosts text NOT NULL,' || chr(10) || '    default_role_id uuid NOT NULL REFERENCES roles (id),' || chr(10) || '    assign_on_invite boolean NOT NULL,' || chr(10) || '    secret_generation integer NOT NULL,' || chr(10) || '    -- How the application signs people in with OpenID Connect.' || chr(10) || '    is_public boolean NOT NULL,' || chr(10) || '    is_open boolean NOT NULL,' || chr(10) || '    is_organisation_needed boolean NOT NULL,' || chr(10) || '    logout_urls text NOT NULL,' || chr(10) || '    initiate_login_url text NOT NULL,' || chr(10) || '    backchannel_logout_url text NOT NULL,' || chr(10) || '    id_token_algorithm varchar(8) NOT NULL,' || chr(10) || '    scopes text NOT NULL,' || chr(10) || '    client_secret_hash bytea,' || chr(10) || '    earlier_client_secret_hash bytea,' || chr(10) || '    earlier_client_secret_expires_at timestamptz,' || chr(10) || '    version integer NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    updated_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX applications_organisation ON applications (organisation_id, id);' || chr(10) || '' || chr(10) || 'CREATE TABLE application_access (' || chr(10) || '    subject_id uuid NOT NULL,' || chr(10) || '    organisation_id uuid NOT NULL,' || chr(10) || '    application_id uuid NOT NULL REFERENCES applications (id) ON DELETE CASCADE,' || chr(10) || '    role_id uuid NOT NULL REFERENCES roles (id) ON DELETE RESTRICT,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (subject_id, organisation_id, application_id, role_id),' || chr(10) || '    -- Whoever leaves an organisation leaves its applications.' || chr(10) || '    FOREIGN KEY (subject_id, organisation_id)' || chr(10) || '        REFERENCES memberships (subject_id, organisation_id) ON DELETE CASCADE' || chr(10) || ');' || chr(10) || 'CREATE INDEX application_access_users' || chr(10) || '    ON application_access (application_id, organisation_id, subject_id);' || chr(10) || 'CREATE INDEX application_access_role ON application_access (role_id);' || chr(10) || '' || chr(10) || 'CREATE TABLE invitations (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    organisation_id uuid NOT NULL REFERENCES organisations (id),' || chr(10) || '    email varchar(254) NOT NULL,' || chr(10) || '    display_name varchar(200) NOT NULL,' || chr(10) || '    first_name varchar(200) NOT NULL DEFAULT '''',' || chr(10) || '    last_name varchar(200) NOT NULL DEFAULT '''',' || chr(10) || '    search_name bytea NOT NULL,' || chr(10) || '    institution varchar(200) NOT NULL DEFAULT '''',' || chr(10) || '    locale varchar(35) NOT NULL,' || chr(10) || '    roles text NOT NULL,' || chr(10) || '    application_id uuid,' || chr(10) || '    membership_valid_from timestamptz,' || chr(10) || '    membership_expires_at timestamptz,' || chr(10) || '    personal_message text NOT NULL DEFAULT '''',' || chr(10) || '    source_id varchar(200) NOT NULL DEFAULT '''',' || chr(10) || '    callback_url text NOT NULL DEFAULT '''',' || chr(10) || '    inviter_id uuid NOT NULL,' || chr(10) || '    inviter_kind varchar(16) NOT NULL,' || chr(10) || '    invitee_id uuid NOT NULL,' || chr(10) || '    state varchar(16) NOT NULL,' || chr(10) || '    issue integer NOT NULL,' || chr(10) || '    access_request_id uuid,' || chr(10) || '    -- How its newest mail fares.' || chr(10) || '    delivery_state varchar(16),' || chr(10) || '    delivery_reason varchar(64) NOT NULL DEFAULT '''',' || chr(10) || '    delivery_changed_at timestamptz,' || chr(10) || '    delivery_version integer NOT NULL DEFAULT 0,' || chr(10) || '    version integer NOT NULL DEFAULT 1,' || chr(10) || '    remind_at timestamptz,' || chr(10) || '    expires_at timestamptz NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    updated_at timestamptz NOT NULL,' || chr(10) || '    deleted_at timestamptz' || chr(10) || ');' || chr(10) || '-- At most one pending invitation for an organisation and address.' || chr(10) || 'CREATE UNIQUE INDEX invitations_one_pending ON invitations (organisation_id, email)' || chr(10) || '    WHERE state = ''pending'';' || chr(10) || 'CREATE INDEX invitations_expiry ON invitations (expires_at) WHERE state = ''pending'';' || chr(10) || 'CREATE INDEX invitations_reminder ON invitations (remind_at) WHERE state = ''pending'';' || chr(10) || '-- Each list begins where what it looks for lies, instead of reading past what others have.' || chr(10) || 'CREATE INDEX invitations_organisation ON invitations (organisation_id, id);' || chr(10) || 'CREATE INDEX invitations_email ON invitations (organisation_id, email, id);' || chr(10) || 'CREATE INDEX invitations_inviter ON invitations (inviter_id, id);' || chr(10) || 'CREATE INDEX invitations_invitee ON invitations (invitee_id, id);' || chr(10) || 'CREATE INDEX invitations_waiting ON invitations (organisation_id, id) WHERE state = ''pending'';' || chr(10) || 'CREATE INDEX invitations_name ON invitations (organisation_id, search_name, id)' || chr(10) || '    WHERE state = ''pending'';' || chr(10) || 'CREATE INDEX invitations_settled ON invitations (organisation_id, state, id) WHERE state <> ''pending'';' || chr(10) || '-- The rarer comes first: in a subtree, too, what has a source is found by it.' || chr(10) || 'CREATE INDEX invitations_source ON invitations (source_id, organisation_id, id) WHERE source_id <> '''';' || chr(10) || 'CREATE INDEX invitations_application ON invitations (application_id, organisation_id, id)' || chr(10) || '    WHERE application_id IS NOT NULL;' || chr(10) || '-- Those for which nobody was reached are few, and looked for.' || chr(10) || 'CREATE INDEX invitations_undelivered ON invitations (organisation_id, delivery_state, id)' || chr(10) || '    WHERE delivery_state <> ''queued'' AND delivery_state <> ''sent'';' || chr(10) || '' || chr(10) || '-- The words of the invitee''s name, and the whole address.' || chr(10) || 'CREATE TABLE invitation_words (' || chr(10) || '    organisation_id uuid NOT NULL,' || chr(10) || '    word bytea NOT NULL,' || chr(10) || '    invitation_id uuid NOT NULL REFERENCES invitations (id) ON DELETE CASCADE,' || chr(10) || '    PRIMARY KEY (organisation_id, word, invitation_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX invitation_words_invitation ON invitation_words (invitation_id);' || chr(10) || '' || chr(10) || '-- Files with people to invite. They are deleted after 30 days.' || chr(10) || 'CREATE TABLE invitation_imports (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    organisation_id uuid NOT NULL REFERENCES organisations (id),' || chr(10) || '    file_name varchar(200) NOT NULL,' || chr(10) || '    state varchar(16) NOT NULL,' || chr(10) || '    stop_reason varchar(64) NOT NULL,' || chr(10) || '    inviter_id uuid NOT NULL,' || chr(10) || '    inviter_kind varchar(16) NOT NULL,' || chr(10) || '    ignored_columns text NOT NULL,' || chr(10) || '    unchecked_rows integer NOT NULL,' || chr(10) || '    invitable_rows integer NOT NULL,' || chr(10) || '    invited_rows integer NOT NULL,' || chr(10) || '    existing_rows integer NOT NULL,' || chr(10) || '    differing_rows integer NOT NULL,' || chr(10) || '    refused_rows integer NOT NULL,' || chr(10) || '    -- The number of batches that were begun, and when the next one is due.' || chr(10) || '    batches integer NOT NULL,' || chr(10) || '    next_batch_at timestamptz,' || chr(10) || '    paused_until timestamptz,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    expires_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX invitation_imports_organisation ON invitation_imports (organisation_id, id);' || chr(10) || 'CREATE INDEX invitation_imports_due ON invitation_imports (next_batch_at) WHERE next_batch_at IS NOT NULL;' || chr(10) || 'CREATE INDEX invitation_imports_expiry ON invitation_imports (expires_at);' || chr(10) || '' || chr(10) || 'CREATE TABLE invitation_import_rows (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    import_id uuid NOT NULL REFERENCES invitation_imports (id) ON DELETE CASCADE,' || chr(10) || '    line integer NOT NULL,' || chr(10) || '    email text NOT NULL,' || chr(10) || '    display_name text NOT NULL,' || chr(10) || '    -- The invitation that the row describes, as a protobuf message.' || chr(10) || '    content bytea NOT NULL,' || chr(10) || '    state varchar(16) NOT NULL,' || chr(10) || '    invitation_id uuid,' || chr(10) || '    reason varchar(64) NOT NULL,' || chr(10) || '    wrong_column varchar(32) NOT NULL,' || chr(10) || '    message text NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX invitation_import_rows_file ON invitation_import_rows (import_id, id);' || chr(10) || 'CREATE INDEX invitation_import_rows_state ON invitation_import_rows (import_id, state, id);' || chr(10) || '' || chr(10) || 'CREATE TABLE access_requests (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    organisation_id uuid NOT NULL REFERENCES organisations (id),' || chr(10) || '    requester_id uuid NOT NULL,' || chr(10) || '    -- Who asked for it, if it was not the requester.' || chr(10) || '    proposed_by uuid,' || chr(10) || '    roles text NOT NULL,' || chr(10) || '    application_id uuid,' || chr(10) || '    invitation_id uuid,' || chr(10) || '    target varchar(128) NOT NULL,' || chr(10) || '    reason text NOT NULL,' || chr(10) || '    state varchar(16) NOT NULL,' || chr(10) || '    overdue boolean NOT NULL,' || chr(10) || '    no_approvers boolean NOT NULL,' || chr(10) || '    decided_by uuid,' || chr(10) || '    decision_reason text NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    remind_at timestamptz NOT NULL,' || chr(10) || '    due_at timestamptz NOT NULL,' || chr(10) || '    expires_at timestamptz NOT NULL,' || chr(10) || '    decided_at timestamptz,' || chr(10) || '    next_change_at timestamptz' || chr(10) || ');' || chr(10) || '-- Nobody asks twice for the same at the same time.' || chr(10) || 'CREATE UNIQUE INDEX access_requests_one_pending' || chr(10) || '    ON access_requests (requester_id, organisation_id, target) WHERE state = ''pending'';' || chr(10) || 'CREATE INDEX access_requests_organisation ON access_requests (organisation_id, id);' || chr(10) || 'CREATE INDEX access_requests_pending ON access_requests (organisation_id, id)' || chr(10) || '    WHERE next_change_at IS NOT NULL;' || chr(10) || 'CREATE INDEX access_requests_requester ON access_requests (requester_id, id);' || chr(10) || 'CREATE INDEX access_requests_application ON access_requests (application_id, id)' || chr(10) || '    WHERE application_id IS NOT NULL;' || chr(10) || 'CREATE INDEX access_requests_due ON access_requests (next_change_at) WHERE next_change_at IS NOT NULL;' || chr(10) || '' || chr(10) || '-- The history. It refers to nothing, so that it outlives what it tells of.' || chr(10) || 'CREATE TABLE audit_records (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    sequence bigint,' || chr(10) || '    at timestamptz NOT NULL,' || chr(10) || '    actor_id uuid,' || chr(10) || '    actor_kind varchar(16) NOT NULL,' || chr(10) || '    on_behalf_of uuid,' || chr(10) || '    action varchar(64) NOT NULL,' || chr(10) || '    refusal varchar(64) NOT NULL,' || chr(10) || '    organisation_id uuid,' || chr(10) || '    target_kind varchar(32) NOT NULL,' || chr(10) || '    target_id uuid,' || chr(10) || '    invitation_id uuid,' || chr(10) || '    access_request_id uuid,' || chr(10) || '    details text NOT NULL,' || chr(10) || '    previous_hash bytea,' || chr(10) || '    hash bytea' || chr(10) || ');' || chr(10) || 'CREATE UNIQUE INDEX audit_records_chain ON audit_records (sequence);' || chr(10) || 'CREATE INDEX audit_records_waiting ON audit_records (id) WHERE sequence IS NULL;' || chr(10) || 'CREATE INDEX audit_records_organisation ON audit_records (organisation_id, id);' || chr(10) || 'CREATE INDEX audit_records_actor ON audit_records (actor_id, id);' || chr(10) || 'CREATE INDEX audit_records_target ON audit_records (target_id, id);' || chr(10) || 'CREATE INDEX audit_records_invitation ON audit_records (invitation_id, id);' || chr(10) || 'CREATE INDEX audit_records_access_request ON audit_records (access_request_id, id)' || chr(10) || '    WHERE access_request_id IS NOT NULL;' || chr(10) || 'CREATE INDEX audit_records_refused ON audit_records (id) WHERE refusal <> '''';' || chr(10) || '' || chr(10) || '-- The head of the history''s chain of hashes: one row.' || chr(10) || 'CREATE TABLE audit_chain (' || chr(10) || '    id integer NOT NULL PRIMARY KEY,' || chr(10) || '    sequence bigint NOT NULL,' || chr(10) || '    hash bytea NOT NULL' || chr(10) || ');' || chr(10) || '');
INSERT INTO organisation.organisation_ancestors VALUES ('00000000-0000-0000-0000-000000000000', '00000000-0000-0000-0000-000000000000', 0);
INSERT INTO organisation.organisation_ancestors VALUES ('01a0f356-f27f-7127-87d4-57995e89e3ce', '00000000-0000-0000-0000-000000000000', 1);
INSERT INTO organisation.organisation_ancestors VALUES ('01a0f356-f27f-7127-87d4-57995e89e3ce', '01a0f356-f27f-7127-87d4-57995e89e3ce', 0);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2f652-ec20-760e-b48f-518fdb8c311a', '00000000-0000-0000-0000-000000000000', 1);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2f652-ec20-760e-b48f-518fdb8c311a', '01a2f652-ec20-760e-b48f-518fdb8c311a', 0);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2f652-ec39-74e3-be32-7ac5bcfe6a31', '00000000-0000-0000-0000-000000000000', 2);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2f652-ec39-74e3-be32-7ac5bcfe6a31', '01a2f652-ec20-760e-b48f-518fdb8c311a', 1);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2f652-ec39-74e3-be32-7ac5bcfe6a31', '01a2f652-ec39-74e3-be32-7ac5bcfe6a31', 0);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2f652-eef3-71d3-b6da-4ae9e20e9d6b', '00000000-0000-0000-0000-000000000000', 2);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2f652-eef3-71d3-b6da-4ae9e20e9d6b', '01a2f652-ec20-760e-b48f-518fdb8c311a', 1);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2f652-eef3-71d3-b6da-4ae9e20e9d6b', '01a2f652-eef3-71d3-b6da-4ae9e20e9d6b', 0);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2f652-f221-7287-8f87-6195e69e7d43', '00000000-0000-0000-0000-000000000000', 1);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2f652-f221-7287-8f87-6195e69e7d43', '01a2f652-f221-7287-8f87-6195e69e7d43', 0);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2f652-fa49-700e-aae7-58c326bac7e7', '00000000-0000-0000-0000-000000000000', 1);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2f652-fa49-700e-aae7-58c326bac7e7', '01a2f652-fa49-700e-aae7-58c326bac7e7', 0);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2f652-fa8a-70e1-9ee2-4a2a76f21558', '00000000-0000-0000-0000-000000000000', 1);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2f652-fa8a-70e1-9ee2-4a2a76f21558', '01a2f652-fa8a-70e1-9ee2-4a2a76f21558', 0);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2f652-fa99-73bb-af9f-17dabe1bce7f', '00000000-0000-0000-0000-000000000000', 2);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2f652-fa99-73bb-af9f-17dabe1bce7f', '01a2f652-fa8a-70e1-9ee2-4a2a76f21558', 1);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2f652-fa99-73bb-af9f-17dabe1bce7f', '01a2f652-fa99-73bb-af9f-17dabe1bce7f', 0);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2f652-fca3-709e-a2a5-777ba1abf81f', '00000000-0000-0000-0000-000000000000', 1);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2f652-fca3-709e-a2a5-777ba1abf81f', '01a2f652-fca3-709e-a2a5-777ba1abf81f', 0);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2f652-fd3b-7573-a984-b123e0c12df9', '00000000-0000-0000-0000-000000000000', 1);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2f652-fd3b-7573-a984-b123e0c12df9', '01a2f652-fd3b-7573-a984-b123e0c12df9', 0);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2f652-fd4a-74e4-a484-24632b79163f', '00000000-0000-0000-0000-000000000000', 2);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2f652-fd4a-74e4-a484-24632b79163f', '01a2f652-fd3b-7573-a984-b123e0c12df9', 1);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2f652-fd4a-74e4-a484-24632b79163f', '01a2f652-fd4a-74e4-a484-24632b79163f', 0);
INSERT INTO organisation.organisation_words VALUES ('\x676c6f626578', '01a0f356-f27f-7127-87d4-57995e89e3ce', false);
INSERT INTO organisation.organisation_words VALUES ('\x616263', '01a2f652-ec20-760e-b48f-518fdb8c311a', false);
INSERT INTO organisation.organisation_words VALUES ('\x686f6c64696e6773', '01a2f652-ec20-760e-b48f-518fdb8c311a', false);
INSERT INTO organisation.organisation_words VALUES ('\x616263', '01a2f652-ec39-74e3-be32-7ac5bcfe6a31', false);
INSERT INTO organisation.organisation_words VALUES ('\x686f6c64696e6773', '01a2f652-ec39-74e3-be32-7ac5bcfe6a31', false);
INSERT INTO organisation.organisation_words VALUES ('\x6368696c64', '01a2f652-ec39-74e3-be32-7ac5bcfe6a31', false);
INSERT INTO organisation.organisation_words VALUES ('\x31', '01a2f652-ec39-74e3-be32-7ac5bcfe6a31', false);
INSERT INTO organisation.organisation_words VALUES ('\x6e6f727468', '01a2f652-eef3-71d3-b6da-4ae9e20e9d6b', false);
INSERT INTO organisation.organisation_words VALUES ('\x7363686f6f6c', '01a2f652-eef3-71d3-b6da-4ae9e20e9d6b', false);
INSERT INTO organisation.organisation_words VALUES ('\x61636d65', '01a2f652-f221-7287-8f87-6195e69e7d43', false);
INSERT INTO organisation.organisation_words VALUES ('\x696e6974656368', '01a2f652-fa49-700e-aae7-58c326bac7e7', false);
INSERT INTO organisation.organisation_words VALUES ('\x6e6f7274686669656c64', '01a2f652-fa8a-70e1-9ee2-4a2a76f21558', false);
INSERT INTO organisation.organisation_words VALUES ('\xc3b873746669656c64', '01a2f652-fa99-73bb-af9f-17dabe1bce7f', false);
INSERT INTO organisation.organisation_words VALUES ('\x7363686f6f6c', '01a2f652-fa99-73bb-af9f-17dabe1bce7f', false);
INSERT INTO organisation.organisation_words VALUES ('\x6f73746669656c64', '01a2f652-fa99-73bb-af9f-17dabe1bce7f', false);
INSERT INTO organisation.organisation_words VALUES ('\x6f6573746669656c64', '01a2f652-fa99-73bb-af9f-17dabe1bce7f', false);
INSERT INTO organisation.organisation_words VALUES ('\x736f796c656e74', '01a2f652-fca3-709e-a2a5-777ba1abf81f', false);
INSERT INTO organisation.organisation_words VALUES ('\x636170696c616e6f', '01a2f652-fd3b-7573-a984-b123e0c12df9', false);
INSERT INTO organisation.organisation_words VALUES ('\x636170696c616e6f', '01a2f652-fd4a-74e4-a484-24632b79163f', false);
INSERT INTO organisation.organisation_words VALUES ('\x61727473', '01a2f652-fd4a-74e4-a484-24632b79163f', false);
INSERT INTO organisation.organisations VALUES ('00000000-0000-0000-0000-000000000000', NULL, 0, '00000000-0000-0000-0000-000000000000', 'Usher', '\x7573686572', '', NULL, '', false, '', 'inherit', 1, '2026-09-30 17:22:36.168139+00', '2026-09-30 17:22:36.168139+00', '', '', '', '', NULL, 0, 0, false, 0, false, 0, false, 0, 0, 0, false, false, '', '', false, '', NULL);
INSERT INTO organisation.organisations VALUES ('01a0f356-f27f-7127-87d4-57995e89e3ce', '00000000-0000-0000-0000-000000000000', 1, '01a0f356-f27f-7127-87d4-57995e89e3ce', 'Globex', '\x676c6f626578', '', NULL, '', false, '', 'inherit', 1, '2026-09-30 17:22:36.796261+00', '2026-09-30 17:22:36.796261+00', '', '', '', '', NULL, 0, 0, false, 0, false, 0, false, 0, 0, 0, false, false, '', '', false, '', NULL);
INSERT INTO organisation.organisations VALUES ('01a2f652-ec20-760e-b48f-518fdb8c311a', '00000000-0000-0000-0000-000000000000', 1, '01a2f652-ec20-760e-b48f-518fdb8c311a', 'ABC Holdings', '\x61626320686f6c64696e6773', '', NULL, '', false, '', 'inherit', 1, '2027-01-08 17:22:39.258921+00', '2027-01-08 17:22:39.258921+00', '', '', '', '', NULL, 0, 0, false, 0, false, 0, false, 0, 0, 0, false, false, '', '', false, '', NULL);
INSERT INTO organisation.organisations VALUES ('01a2f652-ec39-74e3-be32-7ac5bcfe6a31', '01a2f652-ec20-760e-b48f-518fdb8c311a', 2, '01a2f652-ec20-760e-b48f-518fdb8c311a', 'ABC Holdings - Child 1', '\x61626320686f6c64696e6773202d206368696c642031', '', NULL, '', false, '', 'inherit', 1, '2027-01-08 17:22:39.283614+00', '2027-01-08 17:22:39.283614+00', '', '', '', '', NULL, 0, 0, false, 0, false, 0, false, 0, 0, 0, false, false, '', '', false, '', NULL);
INSERT INTO organisation.organisations VALUES ('01a2f652-eef3-71d3-b6da-4ae9e20e9d6b', '01a2f652-ec20-760e-b48f-518fdb8c311a', 2, '01a2f652-ec20-760e-b48f-518fdb8c311a', 'North School', '\x6e6f727468207363686f6f6c', '', NULL, '', false, '', 'inherit', 3, '2027-01-08 17:22:39.981571+00', '2027-01-08 17:22:40.510661+00', '', '', '#0b5d4b', 'Asia/Tokyo', '01a2f652-f100-717c-9432-f071b7e44ae6', 0, 3, true, 0, false, 2, true, 3, 0, 2, false, false, '', '', false, '', NULL);
INSERT INTO organisation.organisations VALUES ('01a2f652-f221-7287-8f87-6195e69e7d43', '00000000-0000-0000-0000-000000000000', 1, '01a2f652-f221-7287-8f87-6195e69e7d43', 'Acme', '\x61636d65', '', NULL, '', false, '', 'inherit', 1, '2027-01-08 17:22:40.799623+00', '2027-01-08 17:22:40.799623+00', '', '', '', '', NULL, 0, 0, false, 0, false, 0, false, 0, 0, 0, false, false, '', '', false, '', NULL);
INSERT INTO organisation.organisations VALUES ('01a2f652-fa49-700e-aae7-58c326bac7e7', '00000000-0000-0000-0000-000000000000', 1, '01a2f652-fa49-700e-aae7-58c326bac7e7', 'Initech', '\x696e6974656368', '', '01a2f652-fa49-700e-aae7-58c326bac7e7', '', false, '', 'inherit', 2, '2027-01-08 17:22:42.88744+00', '2027-01-08 17:22:42.901677+00', '', '', '', '', NULL, 0, 0, false, 0, false, 0, false, 0, 0, 0, false, false, '', '', false, '', NULL);
INSERT INTO organisation.organisations VALUES ('01a2f652-fa99-73bb-af9f-17dabe1bce7f', '01a2f652-fa8a-70e1-9ee2-4a2a76f21558', 2, '01a2f652-fa8a-70e1-9ee2-4a2a76f21558', 'Østfield School', '\x6f73746669656c64207363686f6f6c', '', NULL, '', false, '', 'inherit', 1, '2027-01-08 17:22:42.965402+00', '2027-01-08 17:22:42.965402+00', '', '', '', '', NULL, 0, 0, false, 0, false, 0, false, 0, 0, 0, false, false, '', '', false, '', NULL);
INSERT INTO organisation.organisations VALUES ('01a2f652-fa8a-70e1-9ee2-4a2a76f21558', '00000000-0000-0000-0000-000000000000', 1, '01a2f652-fa8a-70e1-9ee2-4a2a76f21558', 'Northfield', '\x6e6f7274686669656c64', '', NULL, '', false, '', 'inherit', 2, '2027-01-08 17:22:42.952715+00', '2027-01-08 17:22:43.136942+00', '', '', '', '', NULL, 0, 0, false, 0, false, 0, false, 0, 0, 0, false, false, 'platform.plan=gold', 'approver', false, '', NULL);
INSERT INTO organisation.organisations VALUES ('01a2f652-fca3-709e-a2a5-777ba1abf81f', '00000000-0000-0000-0000-000000000000', 1, '01a2f652-fca3-709e-a2a5-777ba1abf81f', 'Soylent', '\x736f796c656e74', '', NULL, '', false, '', 'inherit', 2, '2027-01-08 17:22:43.489505+00', '2027-01-08 17:22:43.628144+00', '', '', '', '', NULL, 0, 0, false, 0, false, 0, false, 0, 0, 0, false, false, '', '', true, 'Invoice 1042 is overdue.', NULL);
INSERT INTO organisation.organisations VALUES ('01a2f652-fd4a-74e4-a484-24632b79163f', '01a2f652-fd3b-7573-a984-b123e0c12df9', 2, '01a2f652-fd3b-7573-a984-b123e0c12df9', 'Capilano Arts', '\x636170696c616e6f2061727473', '', NULL, '', false, '', 'inherit', 1, '2027-01-08 17:22:43.654619+00', '2027-01-08 17:22:43.654619+00', '', '', '', '', NULL, 0, 0, false, 0, false, 0, false, 0, 0, 0, false, false, '', '', false, '', NULL);
INSERT INTO organisation.organisations VALUES ('01a2f652-fd3b-7573-a984-b123e0c12df9', '00000000-0000-0000-0000-000000000000', 1, '01a2f652-fd3b-7573-a984-b123e0c12df9', 'Capilano', '\x636170696c616e6f', '', NULL, '', false, '', 'inherit', 3, '2027-01-08 17:22:43.641665+00', '2027-01-08 17:22:45.20619+00', '', '', '', 'America/Vancouver', NULL, 0, 0, false, 0, false, 0, false, 0, 0, 0, false, false, '', '', false, '', '01a2f652-fd53-7690-be4a-28598c6fc179');
INSERT INTO organisation.outbox VALUES ('01a2f653-0531-73ab-90eb-542166c3a2d3', 'organisation.invitation.created.v1', '01a2f653-0531-73ab-90eb-54206fe14ac3', '\x0a2430316132663635332d303533312d373361622d393065622d353432303666653134616333122430316132663635322d656333392d373465332d626533322d3761633562636665366133311801222430316132663635322d656332302d373630652d623438662d353138666462386333313161', '00-06a1fd1f375ae1a077409999a406080f-dec6a5aa413ea76d-01', '2027-01-08 17:22:45.682376+00', '2027-01-08 17:27:45.702592+00', 1, NULL, true, NULL, NULL, 'the mail server is unavailable or asks for a retry', 157, '2027-01-08 17:27:45.702592+00');
INSERT INTO organisation.outbox VALUES ('01a2f653-095a-71f2-b445-200d6f228ac2', 'organisation.change.invitation.v1', '00000000-0000-0000-0000-000000000000', '\x0a780a1a3030303030303030303030303030363130303662343131623636120c08e6b684da0610d8ddcdd9021806222430316132663635322d656333392d373465332d626533322d376163356263666536613331422430316132663635332d303531372d373435642d396362652d3366616630373864383536650a780a1a3030303030303030303030303030363230303662343131623636120c08e6b684da0610d8ddcdd9021806222430316132663635322d656333392d373465332d626533322d376163356263666536613331422430316132663635332d303533312d373361622d393065622d353432303666653134616333', NULL, '2027-01-08 17:22:46.746793+00', '2027-01-08 17:22:46.746793+00', 0, NULL, false, NULL, NULL, '', 158, NULL);
INSERT INTO organisation.people VALUES ('1c9daccf-5f62-4a96-98ed-f3a753d17a60', 'vera@example.com', '\x76657261406578616d706c652e636f6d', 'Ada Lovelace', '2026-09-30 17:22:36+00', false, NULL, NULL, '2026-12-19 00:00:00+00', false, '2026-12-19 17:22:37.523408+00', false, NULL, false, NULL, NULL, '', '', 0);
INSERT INTO organisation.people VALUES ('06a72059-81ed-4394-b6fb-fb4936af7ad9', 'dean@example.com', '\x6465616e406578616d706c652e636f6d', 'Ada Lovelace', '2027-01-08 17:22:39+00', false, NULL, '2027-01-08 00:00:00+00', '2027-01-08 00:00:00+00', false, '2027-01-08 17:22:40.249095+00', false, NULL, false, NULL, NULL, '', '', 0);
INSERT INTO organisation.people VALUES ('01a0f356-f101-75db-b95d-818d69e92cbf', 'owner@example.com', '\x6f776e6572406578616d706c652e636f6d', 'Platform owner', '1970-01-01 00:00:00+00', false, NULL, '2027-01-08 00:00:00+00', '2026-12-19 00:00:00+00', false, '2027-01-08 17:22:40.253011+00', false, NULL, false, NULL, NULL, '', '', 0);
INSERT INTO organisation.people VALUES ('ed7fe37f-c639-4599-ae4d-9a300f5b9cd9', 'ada@example.com', '\x616461406578616d706c652e636f6d', 'Ada Lovelace', '2027-01-08 17:22:39+00', false, NULL, '2027-01-08 00:00:00+00', '2027-01-08 00:00:00+00', false, '2027-01-08 17:22:40.253746+00', false, NULL, false, NULL, NULL, '', '', 0);
INSERT INTO organisation.people VALUES ('01a2f652-f26f-709a-b7c3-30e2432a7610', '', '\x', 'billing', '2027-01-08 17:22:40.892786+00', false, NULL, NULL, NULL, NULL, '2027-01-08 17:22:41.247862+00', false, NULL, false, NULL, NULL, '', '', 0);
INSERT INTO organisation.people VALUES ('2c17181d-9de0-45f1-9484-7b1b23797ee4', 'noah@example.com', '\x6e6f6168406578616d706c652e636f6d', 'noah', '2027-01-08 17:22:41.043442+00', false, '2027-01-08 17:22:41.043442+00', NULL, '2027-01-08 00:00:00+00', false, '2027-01-08 17:22:41.247862+00', true, NULL, false, NULL, NULL, '', '', 0);
INSERT INTO organisation.people VALUES ('ecc7af8f-95c7-48b9-8cd2-69c87e96aefa', 'mia@example.com', '\x6d6961406578616d706c652e636f6d', 'mia', '2027-01-08 17:22:41.043442+00', false, '2027-01-08 17:22:41.043442+00', NULL, '2027-01-08 00:00:00+00', false, '2027-01-08 17:22:41.247862+00', false, NULL, false, NULL, NULL, '', '', 0);
INSERT INTO organisation.people VALUES ('2a201c79-0ab4-4041-a575-dd58cb4c9141', 'judy@example.com', '\x6a756479406578616d706c652e636f6d', 'Ada Lovelace', '2027-01-08 17:22:40.440479+00', false, '2027-01-08 17:22:40.440479+00', '2027-01-08 00:00:00+00', '2027-01-08 00:00:00+00', true, '2027-01-08 17:22:41.253902+00', false, NULL, false, NULL, NULL, '', '', 0);
INSERT INTO organisation.people VALUES ('b243955d-2ce6-4f91-9b9d-44a213c2a92b', 'ken@staff.example', '\x6b656e4073746166662e6578616d706c65', 'Ken Thompson', '2027-01-08 17:22:40.590789+00', false, '2027-01-08 17:22:40.590789+00', '2027-01-08 00:00:00+00', '2027-01-08 00:00:00+00', NULL, '2027-01-08 17:22:41.254989+00', false, NULL, false, NULL, NULL, '', '', 1);
INSERT INTO organisation.people VALUES ('d0c5177d-4780-4997-96a1-83182c2de5fc', 'olga@staff.example', '\x6f6c67614073746166662e6578616d706c65', 'Olga Taussky', '2027-01-08 17:22:41.333002+00', false, '2027-01-08 17:22:41.333002+00', NULL, '2027-01-08 00:00:00+00', false, '2027-01-08 17:22:41.338109+00', false, '01a2f652-f107-74b2-a362-09b3cb6c2fe1', false, NULL, NULL, '', '', 1);
INSERT INTO organisation.people VALUES ('1b8ac14b-6d7d-454d-b819-0a7f9cd0a493', 'paul@staff.example', '\x7061756c4073746166662e6578616d706c65', 'Paul Baran', '2027-01-08 17:22:41.362344+00', true, '2027-01-08 17:22:41.362344+00', NULL, '2027-01-08 00:00:00+00', false, '2027-01-08 17:22:41.368569+00', false, '01a2f652-f107-74b2-a362-09b3cb6c2fe1', true, '2027-01-08 17:22:41.362344+00', NULL, '', '', 1);
INSERT INTO organisation.people VALUES ('e95a678d-64be-41c8-9d31-9635e9664510', 'xena@staff.example', '\x78656e614073746166662e6578616d706c65', 'xena', '2027-01-08 17:22:42.835349+00', true, '2027-01-08 17:22:42.835349+00', NULL, '2027-01-08 00:00:00+00', false, '2027-01-08 17:22:42.843381+00', false, '01a2f652-f107-74b2-a362-09b3cb6c2fe1', true, '2027-01-08 17:22:42.835349+00', NULL, '', '', 1);
INSERT INTO organisation.people VALUES ('01a2f652-fb8a-7768-90ca-dce1dd72190f', '', '\x', 'Export', '2027-01-08 17:22:43.219802+00', false, NULL, NULL, NULL, NULL, '2027-01-08 17:22:43.256133+00', false, NULL, false, NULL, NULL, '', '', 0);
INSERT INTO organisation.people VALUES ('cd4c5b76-45d8-4ca7-9d0f-713d1843a3cf', 'uma@example.com', '\x756d61406578616d706c652e636f6d', 'Ada Lovelace', '2027-01-08 17:22:42+00', false, NULL, '2027-01-08 00:00:00+00', '2027-01-08 00:00:00+00', false, '2027-01-08 17:22:43.261227+00', false, NULL, false, NULL, NULL, '', '', 0);
INSERT INTO organisation.people VALUES ('afe2d7c4-3bfb-4333-888b-c24ef16ca5cc', 'yara@example.com', '\x79617261406578616d706c652e636f6d', 'Ada Lovelace', '2027-01-08 17:22:43+00', false, NULL, '2027-01-08 00:00:00+00', '2027-01-08 00:00:00+00', false, '2027-01-08 17:22:43.2626+00', false, NULL, false, NULL, NULL, '', '', 0);
INSERT INTO organisation.people VALUES ('1e0f2d99-a09e-4f2f-b378-672fe14c2770', 'bea@campus.example', '\x6265614063616d7075732e6578616d706c65', 'Ada Lovelace', '2027-01-08 17:22:43+00', false, NULL, '2027-01-08 00:00:00+00', '2027-01-08 00:00:00+00', false, '2027-01-08 17:22:44.282503+00', false, NULL, false, NULL, NULL, '', '', 0);
INSERT INTO organisation.people VALUES ('284710bb-4027-4b34-ae0b-dd50add9acde', 'cat@campus.example', '\x6361744063616d7075732e6578616d706c65', 'Ada Lovelace', '2027-01-08 17:22:44+00', false, NULL, '2027-01-08 00:00:00+00', '2027-01-08 00:00:00+00', false, '2027-01-08 17:22:44.283089+00', false, NULL, false, NULL, NULL, '', '', 0);
INSERT INTO organisation.people VALUES ('7773d96a-5646-41f2-9c1b-679e198c1756', 'zoe@example.com', '\x7a6f65406578616d706c652e636f6d', 'Zoë Ölund', '2027-01-08 17:22:43.40831+00', false, '2027-01-08 17:22:43.40831+00', '2027-01-08 00:00:00+00', '2027-01-08 00:00:00+00', false, '2027-01-08 17:22:44.289469+00', false, NULL, false, NULL, NULL, '', '', 1);
INSERT INTO organisation.people VALUES ('9dca13a7-4506-49dc-b006-0e051038a670', 'sam@example.com', '\x73616d406578616d706c652e636f6d', 'Ada Lovelace', '2027-01-08 17:22:43+00', false, NULL, '2027-01-08 00:00:00+00', '2027-01-08 00:00:00+00', false, '2027-01-08 17:22:44.288813+00', false, NULL, false, NULL, NULL, '', '', 0);
INSERT INTO organisation.people VALUES ('13cdcf55-14c5-4e98-97d3-d8783fbdee12', 'ann@campus.example', '\x616e6e4063616d7075732e6578616d706c65', 'Ada Lovelace', '2027-01-08 17:22:44.618359+00', false, '2027-01-08 17:22:44.618359+00', '2027-01-08 00:00:00+00', '2027-01-08 00:00:00+00', false, '2027-01-08 17:22:44.623201+00', false, '01a2f653-00f5-70b9-9283-e2d94a28438a', false, NULL, NULL, '', '', 0);
INSERT INTO organisation.people VALUES ('897c0670-4ac8-427d-9411-c2ec6d143e95', 'kit@campus.example', '\x6b69744063616d7075732e6578616d706c65', 'kit', '2027-01-08 17:22:44.681345+00', false, '2027-01-08 17:22:44.681345+00', NULL, '2027-01-08 00:00:00+00', false, '2027-01-08 17:22:44.686313+00', false, '01a2f653-00f5-70b9-9283-e2d94a28438a', false, NULL, NULL, '', '', 1);
INSERT INTO organisation.people VALUES ('e548cc25-c395-4b45-b32e-17c1175a9626', 'dot@campus.example', '\x646f744063616d7075732e6578616d706c65', 'Ada Lovelace', '2027-01-08 17:22:44.702186+00', false, '2027-01-08 17:22:44.702186+00', '2027-01-08 00:00:00+00', '2027-01-08 00:00:00+00', false, '2027-01-08 17:22:44.70681+00', false, '01a2f653-00f5-70b9-9283-e2d94a28438a', false, NULL, NULL, '', '', 0);
INSERT INTO organisation.people VALUES ('8542f11d-75c3-41ff-8f66-3c987fed5e19', 'lee@campus.example', '\x6c65654063616d7075732e6578616d706c65', 'lee', '2027-01-08 17:22:44.744779+00', true, '2027-01-08 17:22:44.744779+00', NULL, '2027-01-08 00:00:00+00', false, '2027-01-08 17:22:44.752813+00', false, '01a2f653-00f5-70b9-9283-e2d94a28438a', true, '2027-01-08 17:22:44.744779+00', NULL, '', '', 1);
INSERT INTO organisation.people VALUES ('5f2e626b-8ad3-4e69-b298-051786c61f97', 'ray@campus.example', '\x7261794063616d7075732e6578616d706c65', 'ray', '2027-01-08 17:22:44.819645+00', false, '2027-01-08 17:22:44.819645+00', NULL, '2027-01-08 00:00:00+00', false, '2027-01-08 17:22:44.824537+00', false, '01a2f653-00f5-70b9-9283-e2d94a28438a', false, NULL, NULL, '', '', 1);
INSERT INTO organisation.people VALUES ('d5fcb9b7-111d-4895-9c9e-734a3e584390', 'ida@campus.example', '\x6964614063616d7075732e6578616d706c65', 'ida', '2027-01-08 17:22:44.5486+00', false, '2027-01-08 17:22:44.5486+00', NULL, '2027-01-08 00:00:00+00', false, '2027-01-08 17:22:45.26848+00', true, NULL, false, NULL, NULL, '', '', 0);
INSERT INTO organisation.people VALUES ('b8b96427-8a0d-4350-922c-31848788ecc2', 'hana@example.com', '\x68616e61406578616d706c652e636f6d', 'Ada Lovelace', '2027-01-08 17:22:44+00', false, NULL, '2027-01-08 00:00:00+00', '2027-01-08 00:00:00+00', false, '2027-01-08 17:22:45.276469+00', false, NULL, false, NULL, NULL, '', '', 0);
INSERT INTO organisation.people VALUES ('5ee89565-e7ad-428e-a225-3a376c7653a6', 'eli@campus.example', '\x656c694063616d7075732e6578616d706c65', 'Ada Lovelace', '2027-01-08 17:22:44.471306+00', false, '2027-01-08 17:22:44.471306+00', '2027-01-08 00:00:00+00', '2027-01-08 00:00:00+00', false, '2027-01-08 17:22:45.280393+00', false, NULL, false, NULL, NULL, '', '', 0);
INSERT INTO organisation.person_words VALUES ('\x706c6174666f726d', '01a0f356-f101-75db-b95d-818d69e92cbf', false);
INSERT INTO organisation.person_words VALUES ('\x6f776e6572', '01a0f356-f101-75db-b95d-818d69e92cbf', false);
INSERT INTO organisation.person_words VALUES ('\x616461', '1c9daccf-5f62-4a96-98ed-f3a753d17a60', false);
INSERT INTO organisation.person_words VALUES ('\x6c6f76656c616365', '1c9daccf-5f62-4a96-98ed-f3a753d17a60', false);
INSERT INTO organisation.person_words VALUES ('\x616461', '06a72059-81ed-4394-b6fb-fb4936af7ad9', false);
INSERT INTO organisation.person_words VALUES ('\x6c6f76656c616365', '06a72059-81ed-4394-b6fb-fb4936af7ad9', false);
INSERT INTO organisation.person_words VALUES ('\x616461', 'ed7fe37f-c639-4599-ae4d-9a300f5b9cd9', false);
INSERT INTO organisation.person_words VALUES ('\x6c6f76656c616365', 'ed7fe37f-c639-4599-ae4d-9a300f5b9cd9', false);
INSERT INTO organisation.person_words VALUES ('\x616461', '2a201c79-0ab4-4041-a575-dd58cb4c9141', false);
INSERT INTO organisation.person_words VALUES ('\x6c6f76656c616365', '2a201c79-0ab4-4041-a575-dd58cb4c9141', false);
INSERT INTO organisation.person_words VALUES ('\x6b656e', 'b243955d-2ce6-4f91-9b9d-44a213c2a92b', false);
INSERT INTO organisation.person_words VALUES ('\x74686f6d70736f6e', 'b243955d-2ce6-4f91-9b9d-44a213c2a92b', false);
INSERT INTO organisation.person_words VALUES ('\x62696c6c696e67', '01a2f652-f26f-709a-b7c3-30e2432a7610', false);
INSERT INTO organisation.person_words VALUES ('\x6e6f6168', '2c17181d-9de0-45f1-9484-7b1b23797ee4', false);
INSERT INTO organisation.person_words VALUES ('\x6d6961', 'ecc7af8f-95c7-48b9-8cd2-69c87e96aefa', false);
INSERT INTO organisation.person_words VALUES ('\x6f6c6761', 'd0c5177d-4780-4997-96a1-83182c2de5fc', false);
INSERT INTO organisation.person_words VALUES ('\x74617573736b79', 'd0c5177d-4780-4997-96a1-83182c2de5fc', false);
INSERT INTO organisation.person_words VALUES ('\x7061756c', '1b8ac14b-6d7d-454d-b819-0a7f9cd0a493', false);
INSERT INTO organisation.person_words VALUES ('\x626172616e', '1b8ac14b-6d7d-454d-b819-0a7f9cd0a493', false);
INSERT INTO organisation.person_words VALUES ('\x616461', 'cd4c5b76-45d8-4ca7-9d0f-713d1843a3cf', false);
INSERT INTO organisation.person_words VALUES ('\x6c6f76656c616365', 'cd4c5b76-45d8-4ca7-9d0f-713d1843a3cf', false);
INSERT INTO organisation.person_words VALUES ('\x78656e61', 'e95a678d-64be-41c8-9d31-9635e9664510', false);
INSERT INTO organisation.person_words VALUES ('\x616461', 'afe2d7c4-3bfb-4333-888b-c24ef16ca5cc', false);
INSERT INTO organisation.person_words VALUES ('\x6c6f76656c616365', 'afe2d7c4-3bfb-4333-888b-c24ef16ca5cc', false);
INSERT INTO organisation.person_words VALUES ('\x6578706f7274', '01a2f652-fb8a-7768-90ca-dce1dd72190f', false);
INSERT INTO organisation.person_words VALUES ('\x7a6f65', '7773d96a-5646-41f2-9c1b-679e198c1756', false);
INSERT INTO organisation.person_words VALUES ('\x6f6c756e64', '7773d96a-5646-41f2-9c1b-679e198c1756', false);
INSERT INTO organisation.person_words VALUES ('\x6f656c756e64', '7773d96a-5646-41f2-9c1b-679e198c1756', false);
INSERT INTO organisation.person_words VALUES ('\x616461', '9dca13a7-4506-49dc-b006-0e051038a670', false);
INSERT INTO organisation.person_words VALUES ('\x6c6f76656c616365', '9dca13a7-4506-49dc-b006-0e051038a670', false);
INSERT INTO organisation.person_words VALUES ('\x616461', '13cdcf55-14c5-4e98-97d3-d8783fbdee12', false);
INSERT INTO organisation.person_words VALUES ('\x6c6f76656c616365', '13cdcf55-14c5-4e98-97d3-d8783fbdee12', false);
INSERT INTO organisation.person_words VALUES ('\x616461', '1e0f2d99-a09e-4f2f-b378-672fe14c2770', false);
INSERT INTO organisation.person_words VALUES ('\x6c6f76656c616365', '1e0f2d99-a09e-4f2f-b378-672fe14c2770', false);
INSERT INTO organisation.person_words VALUES ('\x616461', '284710bb-4027-4b34-ae0b-dd50add9acde', false);
INSERT INTO organisation.person_words VALUES ('\x6c6f76656c616365', '284710bb-4027-4b34-ae0b-dd50add9acde', false);
INSERT INTO organisation.person_words VALUES ('\x616461', 'e548cc25-c395-4b45-b32e-17c1175a9626', false);
INSERT INTO organisation.person_words VALUES ('\x6c6f76656c616365', 'e548cc25-c395-4b45-b32e-17c1175a9626', false);
INSERT INTO organisation.person_words VALUES ('\x616461', '5ee89565-e7ad-428e-a225-3a376c7653a6', false);
INSERT INTO organisation.person_words VALUES ('\x6c6f76656c616365', '5ee89565-e7ad-428e-a225-3a376c7653a6', false);
INSERT INTO organisation.person_words VALUES ('\x696461', 'd5fcb9b7-111d-4895-9c9e-734a3e584390', false);
INSERT INTO organisation.person_words VALUES ('\x6b6974', '897c0670-4ac8-427d-9411-c2ec6d143e95', false);
INSERT INTO organisation.person_words VALUES ('\x6c6565', '8542f11d-75c3-41ff-8f66-3c987fed5e19', false);
INSERT INTO organisation.person_words VALUES ('\x726179', '5f2e626b-8ad3-4e69-b298-051786c61f97', false);
INSERT INTO organisation.person_words VALUES ('\x616461', 'b8b96427-8a0d-4350-922c-31848788ecc2', false);
INSERT INTO organisation.person_words VALUES ('\x6c6f76656c616365', 'b8b96427-8a0d-4350-922c-31848788ecc2', false);
INSERT INTO organisation.resource_keys VALUES ('organisation', 'acme', '01a2f652-f221-7287-8f87-6195e69e7d43', 0, false);
INSERT INTO organisation.resource_keys VALUES ('application', 'wiki', '01a2f652-f23f-73ea-8e17-39397885f165', 0, false);
INSERT INTO organisation.resource_keys VALUES ('group_mapping', 'clerks', '01a2f652-f291-70a3-8078-bad6c3ecfeb5', 0, false);
INSERT INTO organisation.resource_keys VALUES ('invitation', 'rita', '01a2f652-f2a7-75b7-8f83-dfe5b3df5240', 0, false);
INSERT INTO organisation.roles VALUES ('00000000-0000-0000-0000-000000000001', '00000000-0000-0000-0000-000000000000', false, 'owner', 'owner', 'owner', 0, '', false, 1, '2026-09-30 17:22:36.168139+00', '2026-09-30 17:22:36.168139+00', NULL, false);
INSERT INTO organisation.roles VALUES ('00000000-0000-0000-0000-000000000002', '00000000-0000-0000-0000-000000000000', false, 'admin', 'admin', 'admin', 0, '', false, 1, '2026-09-30 17:22:36.168139+00', '2026-09-30 17:22:36.168139+00', NULL, false);
INSERT INTO organisation.roles VALUES ('00000000-0000-0000-0000-000000000003', '00000000-0000-0000-0000-000000000000', false, 'approver', 'approver', 'approver', 0, '', false, 1, '2026-09-30 17:22:36.168139+00', '2026-09-30 17:22:36.168139+00', NULL, false);
INSERT INTO organisation.roles VALUES ('00000000-0000-0000-0000-000000000004', '00000000-0000-0000-0000-000000000000', false, 'user', 'user', 'user', 0, '', true, 1, '2026-09-30 17:22:36.168139+00', '2026-09-30 17:22:36.168139+00', NULL, false);
INSERT INTO organisation.roles VALUES ('00000000-0000-0000-0000-000000000005', '00000000-0000-0000-0000-000000000000', false, 'support', 'support', 'support', 0, '', false, 1, '2026-09-30 17:22:36.168139+00', '2026-09-30 17:22:36.168139+00', NULL, false);
INSERT INTO organisation.roles VALUES ('00000000-0000-0000-0000-000000000006', '00000000-0000-0000-0000-000000000006', false, 'helpdesk', 'helpdesk', 'helpdesk', 0, '', false, 1, '2026-09-30 17:22:36.168139+00', '2026-09-30 17:22:36.168139+00', NULL, false);
INSERT INTO organisation.roles VALUES ('00000000-0000-0000-0000-000000000007', '00000000-0000-0000-0000-000000000007', false, 'auditor', 'auditor', 'auditor', 0, '', false, 1, '2026-09-30 17:22:36.168139+00', '2026-09-30 17:22:36.168139+00', NULL, false);
INSERT INTO organisation.roles VALUES ('01a0f356-f361-7645-a62d-ebd265984b23', '1059d4f8-5e36-87d6-a1da-dbdb90c15833', true, 'user', 'user', 'user', 0, '', false, 1, '2026-09-30 17:22:37.017566+00', '2026-09-30 17:22:37.017566+00', NULL, false);
INSERT INTO organisation.roles VALUES ('01a0f356-f369-721c-affd-e804ca14bb23', '1059d4f8-5e36-87d6-a1da-dbdb90c15833', true, 'chief', 'chief', 'chief', 0, '', false, 1, '2026-09-30 17:22:37.033251+00', '2026-09-30 17:22:37.033251+00', true, false);
INSERT INTO organisation.roles VALUES ('01a2f652-ec46-764e-bbf0-0c453c6be587', '01a2f652-ec20-760e-b48f-518fdb8c311a', false, 'teacher', 'teacher', 'teacher', 9, '', false, 1, '2027-01-08 17:22:39.302301+00', '2027-01-08 17:22:39.302301+00', NULL, false);
INSERT INTO organisation.roles VALUES ('01a2f652-edc5-751f-bb2c-df9d11535b13', '01a2f652-edc1-763a-90d0-1d4424402c7e', true, 'clerk', 'clerk', 'clerk', 0, '', false, 1, '2027-01-08 17:22:39.681358+00', '2027-01-08 17:22:39.681358+00', NULL, false);
INSERT INTO organisation.roles VALUES ('01a2f652-f15b-747f-922a-4a964e74c20c', '01a2f652-edc1-763a-90d0-1d4424402c7e', true, 'auditor', 'auditor', 'auditor', 0, '', false, 1, '2027-01-08 17:22:40.603274+00', '2027-01-08 17:22:40.603274+00', NULL, false);
INSERT INTO organisation.roles VALUES ('01a2f652-f234-7630-9a85-7784359e3edb', '01a2f652-f221-7287-8f87-6195e69e7d43', false, 'clerk', 'clerk', 'clerk', 9, '', false, 1, '2027-01-08 17:22:40.820771+00', '2027-01-08 17:22:40.820771+00', NULL, false);
INSERT INTO organisation.roles VALUES ('01a2f652-f242-76b4-8848-b8bb46ba9de0', '01a2f652-f23f-73ea-8e17-39397885f165', true, 'user', 'user', 'user', 0, '', false, 1, '2027-01-08 17:22:40.831607+00', '2027-01-08 17:22:40.831607+00', NULL, false);
INSERT INTO organisation.roles VALUES ('01a2f652-f24f-75c2-9c2c-e19774fabced', '01a2f652-f23f-73ea-8e17-39397885f165', true, 'editor', 'editor', 'editor', 0, 'pages.edit', false, 1, '2027-01-08 17:22:40.848016+00', '2027-01-08 17:22:40.848016+00', NULL, false);
INSERT INTO organisation.roles VALUES ('01a2f652-fb55-7636-94df-e5d9792dc700', '01a2f652-fb54-73b6-ac03-71bb3c2eeff9', true, 'user', 'user', 'user', 0, '', false, 1, '2027-01-08 17:22:43.15674+00', '2027-01-08 17:22:43.15674+00', NULL, false);
INSERT INTO organisation.roles VALUES ('01a2f652-fb5d-7536-a144-436379f5ea79', '01a2f652-fb54-73b6-ac03-71bb3c2eeff9', true, 'head', 'head', 'head', 0, 'entries.read', false, 1, '2027-01-08 17:22:43.16571+00', '2027-01-08 17:22:43.16571+00', true, true);
INSERT INTO organisation.roles VALUES ('01a2f652-fbb1-7393-bd5b-587e2bcab50d', '01a2f652-fbaf-736e-b683-dee11de654c3', true, 'user', 'user', 'user', 0, '', false, 1, '2027-01-08 17:22:43.247406+00', '2027-01-08 17:22:43.247406+00', NULL, false);
INSERT INTO organisation.roles VALUES ('01a2f652-fd5a-7578-a1c8-686d54407cad', '01a2f652-fd53-7690-be4a-28598c6fc179', true, 'user', 'user', 'user', 0, '', false, 1, '2027-01-08 17:22:43.667762+00', '2027-01-08 17:22:43.667762+00', NULL, false);
INSERT INTO organisation.root_deletions VALUES ('01a2f652-fa49-700e-aae7-58c326bac7e7', 2, true, '2027-01-08 17:22:42.94156+00', '2027-01-15 17:22:42.94156+00', NULL, NULL, NULL, NULL);
INSERT INTO organisation.webhook_endpoints VALUES ('01a2f652-edc1-763a-90d0-1d4424402c7e', 'organisation.callbacks', '01a2f652-ec20-760e-b48f-518fdb8c311a', '2027-01-08 17:22:39.925168+00', NULL, '2027-01-08 17:22:39.925168+00', 'the application answered 410: it does not want this callback');
INSERT INTO organisation.webhook_endpoints VALUES ('01a2f652-f23f-73ea-8e17-39397885f165', 'organisation.access-callbacks', '01a2f652-f221-7287-8f87-6195e69e7d43', '2027-01-08 17:22:42.492085+00', '2027-01-08 17:22:42.468652+00', '2027-01-08 17:22:42.492085+00', 'the application answered 410: it does not want this callback');
SELECT pg_catalog.setval('organisation.feed_queue_id_seq', 150, true);
SELECT pg_catalog.setval('organisation.group_queue_id_seq', 19, true);
SELECT pg_catalog.setval('organisation.heartbeat_0_5', 1, false);
SELECT pg_catalog.setval('organisation.heartbeat_0_6', 1799428967, true);
SELECT pg_catalog.setval('organisation.older_process_seen_at', 1, false);
SELECT pg_catalog.setval('organisation.outbox_position_seq', 158, true);
SELECT pg_catalog.setval('organisation.outbox_used_0_4', 1, false);
SELECT pg_catalog.setval('organisation.process_mark', 1, false);
ALTER TABLE ONLY organisation.access_requests
    ADD CONSTRAINT access_requests_pkey PRIMARY KEY (id);
ALTER TABLE ONLY organisation.access_review_items
    ADD CONSTRAINT access_review_items_pkey PRIMARY KEY (review_id, id);
ALTER TABLE ONLY organisation.access_review_omissions
    ADD CONSTRAINT access_review_omissions_pkey PRIMARY KEY (review_id, organisation_id);
ALTER TABLE ONLY organisation.access_reviews
    ADD CONSTRAINT access_reviews_pkey PRIMARY KEY (id);
ALTER TABLE ONLY organisation.application_access
    ADD CONSTRAINT application_access_pkey PRIMARY KEY (subject_id, organisation_id, application_id, role_id);
ALTER TABLE ONLY organisation.application_words
    ADD CONSTRAINT application_words_pkey PRIMARY KEY (word, application_id);
ALTER TABLE ONLY organisation.applications
    ADD CONSTRAINT applications_pkey PRIMARY KEY (id);
ALTER TABLE ONLY organisation.attempts
    ADD CONSTRAINT attempts_pkey PRIMARY KEY (consumer, event_id);
ALTER TABLE ONLY organisation.audit_chain
    ADD CONSTRAINT audit_chain_pkey PRIMARY KEY (id);
ALTER TABLE ONLY organisation.audit_facts
    ADD CONSTRAINT audit_facts_pkey PRIMARY KEY (target_id, organisation_id, kind);
ALTER TABLE ONLY organisation.audit_records
    ADD CONSTRAINT audit_records_pkey PRIMARY KEY (id);
ALTER TABLE ONLY organisation.bookings
    ADD CONSTRAINT bookings_pkey PRIMARY KEY (application_id, organisation_id);
ALTER TABLE ONLY organisation.callback_rotations
    ADD CONSTRAINT callback_rotations_pkey PRIMARY KEY (application_id);
ALTER TABLE ONLY organisation.change_webhooks
    ADD CONSTRAINT change_webhooks_pkey PRIMARY KEY (application_id);
ALTER TABLE ONLY organisation.directories
    ADD CONSTRAINT directories_pkey PRIMARY KEY (id);
ALTER TABLE ONLY organisation.directory_groups
    ADD CONSTRAINT directory_groups_pkey PRIMARY KEY (id);
ALTER TABLE ONLY organisation.directory_losses
    ADD CONSTRAINT directory_losses_pkey PRIMARY KEY (directory_id, user_id);
ALTER TABLE ONLY organisation.event_cursors
    ADD CONSTRAINT event_cursors_pkey PRIMARY KEY (source);
ALTER TABLE ONLY organisation.event_log_bounds
    ADD CONSTRAINT event_log_bounds_pkey PRIMARY KEY (id);
ALTER TABLE ONLY organisation.event_log
    ADD CONSTRAINT event_log_number_key UNIQUE (number);
ALTER TABLE ONLY organisation.event_log
    ADD CONSTRAINT event_log_pkey PRIMARY KEY (id);
ALTER TABLE ONLY organisation.facts
    ADD CONSTRAINT facts_pkey PRIMARY KEY (subject_id, organisation_id, kind);
ALTER TABLE ONLY organisation.failed_callbacks
    ADD CONSTRAINT failed_callbacks_pkey PRIMARY KEY (id);
ALTER TABLE ONLY organisation.feed_entries
    ADD CONSTRAINT feed_entries_pkey PRIMARY KEY (sequence);
ALTER TABLE ONLY organisation.feed_queue
    ADD CONSTRAINT feed_queue_pkey PRIMARY KEY (id);
ALTER TABLE ONLY organisation.formats
    ADD CONSTRAINT formats_pkey PRIMARY KEY (format);
ALTER TABLE ONLY organisation.former_subjects
    ADD CONSTRAINT former_subjects_pkey PRIMARY KEY (subject, source);
ALTER TABLE ONLY organisation.full_sync
    ADD CONSTRAINT full_sync_pkey PRIMARY KEY (id);
ALTER TABLE ONLY organisation.group_mapping_changes
    ADD CONSTRAINT group_mapping_changes_pkey PRIMARY KEY (id);
ALTER TABLE ONLY organisation.group_mappings
    ADD CONSTRAINT group_mappings_pkey PRIMARY KEY (id);
ALTER TABLE ONLY organisation.group_members
    ADD CONSTRAINT group_members_pkey PRIMARY KEY (user_id, group_id);
ALTER TABLE ONLY organisation.group_queue
    ADD CONSTRAINT group_queue_pkey PRIMARY KEY (id);
ALTER TABLE ONLY organisation.imported_memberships
    ADD CONSTRAINT imported_memberships_pkey PRIMARY KEY (subject_id, organisation_id);
ALTER TABLE ONLY organisation.imported_roles
    ADD CONSTRAINT imported_roles_pkey PRIMARY KEY (owner_id, folded_key);
ALTER TABLE ONLY organisation.inbox
    ADD CONSTRAINT inbox_pkey PRIMARY KEY (consumer, event_id);
ALTER TABLE ONLY organisation.invitation_import_rows
    ADD CONSTRAINT invitation_import_rows_pkey PRIMARY KEY (id);
ALTER TABLE ONLY organisation.invitation_imports
    ADD CONSTRAINT invitation_imports_pkey PRIMARY KEY (id);
ALTER TABLE ONLY organisation.invitation_words
    ADD CONSTRAINT invitation_words_pkey PRIMARY KEY (organisation_id, word, invitation_id);
ALTER TABLE ONLY organisation.invitations
    ADD CONSTRAINT invitations_pkey PRIMARY KEY (id);
ALTER TABLE ONLY organisation.join_links
    ADD CONSTRAINT join_links_pkey PRIMARY KEY (id);
ALTER TABLE ONLY organisation.key_fingerprint
    ADD CONSTRAINT key_fingerprint_pkey PRIMARY KEY (id);
ALTER TABLE ONLY organisation.known_broker
    ADD CONSTRAINT known_broker_pkey PRIMARY KEY (id);
ALTER TABLE ONLY organisation.lapsed_memberships
    ADD CONSTRAINT lapsed_memberships_pkey PRIMARY KEY (subject_id, organisation_id);
ALTER TABLE ONLY organisation.logos
    ADD CONSTRAINT logos_pkey PRIMARY KEY (id);
ALTER TABLE ONLY organisation.mail_progress
    ADD CONSTRAINT mail_progress_pkey PRIMARY KEY (is_bulk);
ALTER TABLE ONLY organisation.mail_queue
    ADD CONSTRAINT mail_queue_pkey PRIMARY KEY (id);
ALTER TABLE ONLY organisation.mapped_applications
    ADD CONSTRAINT mapped_applications_pkey PRIMARY KEY (mapping_id, application_id);
ALTER TABLE ONLY organisation.membership_roles
    ADD CONSTRAINT membership_roles_pkey PRIMARY KEY (subject_id, organisation_id, role_id);
ALTER TABLE ONLY organisation.memberships
    ADD CONSTRAINT memberships_pkey PRIMARY KEY (subject_id, organisation_id);
ALTER TABLE ONLY organisation.missed_events
    ADD CONSTRAINT missed_events_pkey PRIMARY KEY (consumer, event_id);
ALTER TABLE ONLY organisation.onboardings
    ADD CONSTRAINT onboardings_pkey PRIMARY KEY (organisation_id);
ALTER TABLE ONLY organisation.organisation_ancestors
    ADD CONSTRAINT organisation_ancestors_pkey PRIMARY KEY (organisation_id, ancestor_id);
ALTER TABLE ONLY organisation.organisation_words
    ADD CONSTRAINT organisation_words_pkey PRIMARY KEY (word, organisation_id);
ALTER TABLE ONLY organisation.organisations
    ADD CONSTRAINT organisations_pkey PRIMARY KEY (id);
ALTER TABLE ONLY organisation.orphaned_accounts
    ADD CONSTRAINT orphaned_accounts_pkey PRIMARY KEY (organisation_id, user_id);
ALTER TABLE ONLY organisation.outbox
    ADD CONSTRAINT outbox_pkey PRIMARY KEY (id);
ALTER TABLE ONLY organisation.ownerless_roots
    ADD CONSTRAINT ownerless_roots_pkey PRIMARY KEY (organisation_id);
ALTER TABLE ONLY organisation.people
    ADD CONSTRAINT people_pkey PRIMARY KEY (user_id);
ALTER TABLE ONLY organisation.person_words
    ADD CONSTRAINT person_words_pkey PRIMARY KEY (word, user_id);
ALTER TABLE ONLY organisation.pruned_locales
    ADD CONSTRAINT pruned_locales_pkey PRIMARY KEY (user_id);
ALTER TABLE ONLY organisation.removals
    ADD CONSTRAINT removals_pkey PRIMARY KEY (subject_id, organisation_id);
ALTER TABLE ONLY organisation.removed_applications
    ADD CONSTRAINT removed_applications_pkey PRIMARY KEY (id);
ALTER TABLE ONLY organisation.repairs
    ADD CONSTRAINT repairs_pkey PRIMARY KEY (id);
ALTER TABLE ONLY organisation.requests
    ADD CONSTRAINT requests_pkey PRIMARY KEY (caller, request_id);
ALTER TABLE ONLY organisation.resource_keys
    ADD CONSTRAINT resource_keys_pkey PRIMARY KEY (kind, key);
ALTER TABLE ONLY organisation.roles
    ADD CONSTRAINT roles_pkey PRIMARY KEY (id);
ALTER TABLE ONLY organisation.root_deletions
    ADD CONSTRAINT root_deletions_pkey PRIMARY KEY (organisation_id);
ALTER TABLE ONLY organisation.sent_events
    ADD CONSTRAINT sent_events_pkey PRIMARY KEY (id);
ALTER TABLE ONLY organisation.settlement_queue
    ADD CONSTRAINT settlement_queue_pkey PRIMARY KEY (change_id, subject_id, organisation_id);
ALTER TABLE ONLY organisation.webhook_endpoints
    ADD CONSTRAINT webhook_endpoints_pkey PRIMARY KEY (application_id, queue);
CREATE INDEX access_requests_application ON organisation.access_requests USING btree (application_id, id) WHERE (application_id IS NOT NULL);
CREATE INDEX access_requests_due ON organisation.access_requests USING btree (next_change_at) WHERE (next_change_at IS NOT NULL);
CREATE UNIQUE INDEX access_requests_one_pending ON organisation.access_requests USING btree (requester_id, organisation_id, target) WHERE ((state)::text = 'pending'::text);
CREATE INDEX access_requests_organisation ON organisation.access_requests USING btree (organisation_id, id);
CREATE INDEX access_requests_pending ON organisation.access_requests USING btree (organisation_id, id) WHERE (next_change_at IS NOT NULL);
CREATE INDEX access_requests_requester ON organisation.access_requests USING btree (requester_id, id);
CREATE UNIQUE INDEX access_review_items_member ON organisation.access_review_items USING btree (review_id, organisation_id, subject_id);
CREATE INDEX access_review_items_person ON organisation.access_review_items USING btree (review_id, reviewer_id);
CREATE INDEX access_review_items_reviewer ON organisation.access_review_items USING btree (review_id, reviewer_organisation_id, priority, id);
CREATE INDEX access_review_items_subject ON organisation.access_review_items USING btree (subject_id, review_id);
CREATE INDEX access_reviews_organisation ON organisation.access_reviews USING btree (organisation_id, id);
CREATE INDEX access_reviews_step ON organisation.access_reviews USING btree (step_at) WHERE (step_at IS NOT NULL);
CREATE INDEX application_access_organisation ON organisation.application_access USING btree (organisation_id, subject_id);
CREATE INDEX application_access_role ON organisation.application_access USING btree (role_id);
CREATE INDEX application_access_users ON organisation.application_access USING btree (application_id, organisation_id, subject_id);
CREATE INDEX application_words_application ON organisation.application_words USING btree (application_id);
CREATE INDEX applications_organisation ON organisation.applications USING btree (organisation_id, id);
CREATE INDEX applications_stale ON organisation.applications USING btree (id) WHERE (indexed_name <> (display_name)::text);
CREATE INDEX attempts_updated_at ON organisation.attempts USING btree (updated_at);
CREATE INDEX audit_facts_organisation ON organisation.audit_facts USING btree (organisation_id, kind);
CREATE INDEX audit_records_access_request ON organisation.audit_records USING btree (access_request_id, id) WHERE (access_request_id IS NOT NULL);
CREATE INDEX audit_records_actor ON organisation.audit_records USING btree (actor_id, id);
CREATE UNIQUE INDEX audit_records_chain ON organisation.audit_records USING btree (sequence);
CREATE INDEX audit_records_invitation ON organisation.audit_records USING btree (invitation_id, id);
CREATE INDEX audit_records_organisation ON organisation.audit_records USING btree (organisation_id, id);
CREATE INDEX audit_records_refused ON organisation.audit_records USING btree (id) WHERE ((refusal)::text <> ''::text);
CREATE INDEX audit_records_target ON organisation.audit_records USING btree (target_id, id);
CREATE INDEX audit_records_waiting ON organisation.audit_records USING btree (id) WHERE (sequence IS NULL);
CREATE INDEX bookings_organisation ON organisation.bookings USING btree (organisation_id, application_id);
CREATE INDEX change_webhooks_due ON organisation.change_webhooks USING btree (due_at);
CREATE INDEX directories_domains ON organisation.directories USING gin (string_to_array(domains, ' '::text)) WITH (fastupdate=off);
CREATE INDEX directories_mass_removal ON organisation.directories USING btree (mass_removal_at) WHERE (mass_removal_at IS NOT NULL);
CREATE INDEX directories_unchecked ON organisation.directories USING btree (unchecked_after) WHERE (unchecked_after IS NOT NULL);
CREATE UNIQUE INDEX directory_groups_name ON organisation.directory_groups USING btree (directory_id, folded_name);
CREATE INDEX event_log_unnumbered ON organisation.event_log USING btree (id) WHERE (number IS NULL);
CREATE INDEX facts_organisation ON organisation.facts USING btree (organisation_id, kind);
CREATE INDEX failed_callbacks_application ON organisation.failed_callbacks USING btree (application_id, id);
CREATE INDEX failed_callbacks_failed_at ON organisation.failed_callbacks USING btree (failed_at);
CREATE INDEX failed_callbacks_invitation ON organisation.failed_callbacks USING btree (invitation_id) WHERE (invitation_id IS NOT NULL);
CREATE INDEX former_subjects_erased ON organisation.former_subjects USING btree (erased_at) WHERE (erased_at IS NOT NULL);
CREATE UNIQUE INDEX former_subjects_user ON organisation.former_subjects USING btree (user_id, source);
CREATE INDEX group_mapping_changes_of_organisation ON organisation.group_mapping_changes USING btree (organisation_id);
CREATE INDEX group_mappings_of_directory ON organisation.group_mappings USING btree (directory_id, id);
CREATE INDEX group_mappings_of_group ON organisation.group_mappings USING btree (group_id);
CREATE INDEX group_mappings_of_organisation ON organisation.group_mappings USING btree (organisation_id);
CREATE INDEX group_members_of_group ON organisation.group_members USING btree (group_id, user_id);
CREATE INDEX group_queue_of_directory ON organisation.group_queue USING btree (directory_id, id);
CREATE INDEX group_queue_of_user ON organisation.group_queue USING btree (user_id);
CREATE INDEX imported_memberships_organisation ON organisation.imported_memberships USING btree (organisation_id);
CREATE INDEX inbox_handled_at ON organisation.inbox USING btree (handled_at);
CREATE INDEX invitation_import_rows_address ON organisation.invitation_import_rows USING btree (lower(email));
CREATE INDEX invitation_import_rows_file ON organisation.invitation_import_rows USING btree (import_id, id);
CREATE INDEX invitation_import_rows_invitation ON organisation.invitation_import_rows USING btree (invitation_id) WHERE (invitation_id IS NOT NULL);
CREATE INDEX invitation_import_rows_state ON organisation.invitation_import_rows USING btree (import_id, state, id);
CREATE INDEX invitation_imports_due ON organisation.invitation_imports USING btree (next_batch_at) WHERE (next_batch_at IS NOT NULL);
CREATE INDEX invitation_imports_expiry ON organisation.invitation_imports USING btree (expires_at);
CREATE INDEX invitation_imports_organisation ON organisation.invitation_imports USING btree (organisation_id, id);
CREATE INDEX invitation_words_invitation ON organisation.invitation_words USING btree (invitation_id);
CREATE INDEX invitation_words_stale ON organisation.invitation_words USING btree (invitation_id) WHERE is_stale;
CREATE INDEX invitation_words_word ON organisation.invitation_words USING btree (word, organisation_id);
CREATE INDEX invitations_address ON organisation.invitations USING btree (email);
CREATE INDEX invitations_application ON organisation.invitations USING btree (application_id, organisation_id, id) WHERE (application_id IS NOT NULL);
CREATE INDEX invitations_deleted ON organisation.invitations USING btree (organisation_id, deleted_at) WHERE (deleted_at IS NOT NULL);
CREATE INDEX invitations_email ON organisation.invitations USING btree (organisation_id, email, id);
CREATE INDEX invitations_expiry ON organisation.invitations USING btree (expires_at) WHERE ((state)::text = 'pending'::text);
CREATE INDEX invitations_folded ON organisation.invitations USING btree (id) WHERE ((encode(search_name, 'hex'::text) ~ '^(..)*[c-f]'::text) AND (encode(search_name, 'hex'::text) !~~ '%20'::text));
CREATE INDEX invitations_invitee ON organisation.invitations USING btree (invitee_id, id);
CREATE INDEX invitations_inviter ON organisation.invitations USING btree (inviter_id, id);
CREATE INDEX invitations_join_link ON organisation.invitations USING btree (join_link_id) WHERE (join_link_id IS NOT NULL);
CREATE INDEX invitations_last_name ON organisation.invitations USING btree (organisation_id, last_name_key, id) WHERE ((state)::text = 'pending'::text);
CREATE INDEX invitations_name ON organisation.invitations USING btree (organisation_id, search_name, id) WHERE ((state)::text = 'pending'::text);
CREATE UNIQUE INDEX invitations_one_pending ON organisation.invitations USING btree (organisation_id, email) WHERE ((state)::text = 'pending'::text);
CREATE INDEX invitations_organisation ON organisation.invitations USING btree (organisation_id, id);
CREATE INDEX invitations_reminder ON organisation.invitations USING btree (remind_at) WHERE ((state)::text = 'pending'::text);
CREATE INDEX invitations_settled ON organisation.invitations USING btree (organisation_id, state, id) WHERE ((state)::text <> 'pending'::text);
CREATE INDEX invitations_source ON organisation.invitations USING btree (source_id, organisation_id, id) WHERE ((source_id)::text <> ''::text);
CREATE INDEX invitations_stale ON organisation.invitations USING btree (id) WHERE ((length(last_name_key) = 0) <> (length(search_name) = 0));
CREATE INDEX invitations_undelivered ON organisation.invitations USING btree (organisation_id, delivery_state, id) WHERE (((delivery_state)::text <> 'queued'::text) AND ((delivery_state)::text <> 'sent'::text));
CREATE INDEX invitations_unsent ON organisation.invitations USING btree (updated_at) WHERE (((state)::text = 'pending'::text) AND ((delivery_state)::text = 'queued'::text));
CREATE INDEX invitations_waiting ON organisation.invitations USING btree (organisation_id, id) WHERE ((state)::text = 'pending'::text);
CREATE INDEX join_links_creator ON organisation.join_links USING btree (creator_id);
CREATE INDEX join_links_expiry ON organisation.join_links USING btree (expires_at);
CREATE INDEX join_links_organisation ON organisation.join_links USING btree (organisation_id, id);
CREATE INDEX lapsed_memberships_organisation ON organisation.lapsed_memberships USING btree (organisation_id);
CREATE INDEX mail_queue_extend ON organisation.mail_queue USING btree (extend_at) WHERE (extend_at IS NOT NULL);
CREATE INDEX mail_queue_held ON organisation.mail_queue USING btree (is_bulk, root_id, id) WHERE (released_at IS NULL);
CREATE INDEX mail_queue_invitation ON organisation.mail_queue USING btree (invitation_id);
CREATE INDEX mail_queue_released ON organisation.mail_queue USING btree (released_at) WHERE (released_at IS NOT NULL);
CREATE INDEX membership_roles_holders ON organisation.membership_roles USING btree (role_id, organisation_id);
CREATE INDEX memberships_bounded ON organisation.memberships USING btree (organisation_id, id) WHERE (next_change_at IS NOT NULL);
CREATE INDEX memberships_bounded_name ON organisation.memberships USING btree (organisation_id, search_name, id) WHERE (next_change_at IS NOT NULL);
CREATE INDEX memberships_due ON organisation.memberships USING btree (next_change_at) WHERE (next_change_at IS NOT NULL);
CREATE INDEX memberships_folded ON organisation.memberships USING btree (id) WHERE ((encode(search_name, 'hex'::text) ~ '^(..)*[c-f]'::text) AND (encode(search_name, 'hex'::text) !~~ '%20'::text));
CREATE INDEX memberships_last_name ON organisation.memberships USING btree (organisation_id, last_name_key, id);
CREATE INDEX memberships_name ON organisation.memberships USING btree (organisation_id, search_name, id);
CREATE UNIQUE INDEX memberships_organisation ON organisation.memberships USING btree (organisation_id, id);
CREATE INDEX memberships_stale ON organisation.memberships USING btree (id) WHERE ((length(last_name_key) = 0) <> (length(search_name) = 0));
CREATE INDEX memberships_suspended ON organisation.memberships USING btree (organisation_id, id) WHERE (((state)::text = 'suspended'::text) OR is_account_suspended);
CREATE INDEX memberships_suspended_name ON organisation.memberships USING btree (organisation_id, search_name, id) WHERE (((state)::text = 'suspended'::text) OR is_account_suspended);
CREATE INDEX missed_events_due ON organisation.missed_events USING btree (consumer, is_urgent DESC, available_at);
CREATE INDEX missed_events_oldest ON organisation.missed_events USING btree (consumer, created_at);
CREATE INDEX organisation_ancestors_ancestor ON organisation.organisation_ancestors USING btree (ancestor_id, organisation_id);
CREATE INDEX organisation_words_organisation ON organisation.organisation_words USING btree (organisation_id);
CREATE INDEX organisation_words_stale ON organisation.organisation_words USING btree (organisation_id) WHERE is_stale;
CREATE INDEX organisations_by_external_id ON organisation.organisations USING btree (external_id) WHERE ((external_id)::text <> ''::text);
CREATE INDEX organisations_by_name ON organisation.organisations USING btree (search_name, id);
CREATE INDEX organisations_default_application ON organisation.organisations USING btree (default_application_id) WHERE (default_application_id IS NOT NULL);
CREATE UNIQUE INDEX organisations_external_id ON organisation.organisations USING btree (root_id, external_id) WHERE ((external_id)::text <> ''::text);
CREATE INDEX organisations_folded ON organisation.organisations USING btree (id) WHERE ((encode(search_name, 'hex'::text) ~ '^(..)*[c-f]'::text) AND (encode(search_name, 'hex'::text) !~~ '%20'::text));
CREATE INDEX organisations_name ON organisation.organisations USING btree (parent_id, search_name, id);
CREATE INDEX organisations_parent ON organisation.organisations USING btree (parent_id, id);
CREATE INDEX organisations_password_accounts ON organisation.organisations USING btree (password_accounts) WHERE (password_accounts > 1);
CREATE INDEX organisations_phone_number ON organisation.organisations USING btree (phone_number) WHERE (phone_number > 1);
CREATE INDEX organisations_sign_in_factor ON organisation.organisations USING btree (sign_in_factor) WHERE (sign_in_factor > 1);
CREATE INDEX orphaned_accounts_next ON organisation.orphaned_accounts USING btree (organisation_id, attempts);
CREATE INDEX orphaned_accounts_user ON organisation.orphaned_accounts USING btree (user_id);
CREATE INDEX outbox_ahead ON organisation.outbox USING btree (subject, "position") WHERE ((dead IS NULL) AND (attempts = 0));
CREATE INDEX outbox_due ON organisation.outbox USING btree (available_at, id) WHERE (dead IS NULL);
CREATE INDEX outbox_oldest ON organisation.outbox USING btree (created_at) WHERE (dead IS NULL);
CREATE INDEX people_email ON organisation.people USING btree (email);
CREATE INDEX people_provisioned ON organisation.people USING btree (provisioned_by) WHERE (provisioned_by IS NOT NULL);
CREATE INDEX people_search_email ON organisation.people USING btree (search_email);
CREATE INDEX people_sign_in_as_of ON organisation.people USING btree (sign_in_as_of);
CREATE INDEX person_words_stale ON organisation.person_words USING btree (user_id) WHERE is_stale;
CREATE INDEX person_words_user ON organisation.person_words USING btree (user_id);
CREATE INDEX removals_organisation ON organisation.removals USING btree (organisation_id);
CREATE INDEX repairs_due ON organisation.repairs USING btree (has_failed, due_at);
CREATE INDEX requests_created_at ON organisation.requests USING btree (created_at);
CREATE INDEX resource_keys_protected ON organisation.resource_keys USING btree (is_protected, resource_id);
CREATE UNIQUE INDEX resource_keys_resource ON organisation.resource_keys USING btree (resource_id);
CREATE UNIQUE INDEX roles_key ON organisation.roles USING btree (owner_id, folded_key);
CREATE INDEX roles_owner ON organisation.roles USING btree (owner_id, id);
CREATE INDEX root_deletions_due ON organisation.root_deletions USING btree (due_at) WHERE (finished_at IS NULL);
CREATE INDEX sent_events_overdue ON organisation.sent_events USING btree (queue, overdue_at);
CREATE INDEX settlement_queue_due ON organisation.settlement_queue USING btree (due_at);
CREATE TRIGGER erase_invitation_attributes BEFORE UPDATE OF email ON organisation.invitations FOR EACH ROW WHEN ((((new.email)::text = ''::text) AND (new.attributes <> ''::text))) EXECUTE FUNCTION organisation.erase_invitation_attributes();
CREATE TRIGGER note_older_process BEFORE INSERT OR UPDATE ON organisation.outbox FOR EACH STATEMENT WHEN ((current_setting('application_name'::text) ~ '^usher-(identity|organisation|notification)( 0[.]3[.].*)?$'::text)) EXECUTE FUNCTION organisation.note_older_process();
CREATE TRIGGER note_process_0_4 BEFORE INSERT OR UPDATE ON organisation.outbox FOR EACH STATEMENT WHEN ((current_setting('application_name'::text) ~ '^usher-(identity|organisation|notification) 0[.]4[.]'::text)) EXECUTE FUNCTION organisation.note_process_0_4();
CREATE TRIGGER people_renamed BEFORE UPDATE OF display_name ON organisation.people FOR EACH ROW WHEN ((((new.display_name)::text <> (old.display_name)::text) AND (new.name_version = old.name_version))) EXECUTE FUNCTION organisation.clear_copied_name_parts();
ALTER TABLE ONLY organisation.access_requests
    ADD CONSTRAINT access_requests_organisation_id_fkey FOREIGN KEY (organisation_id) REFERENCES organisation.organisations(id);
ALTER TABLE ONLY organisation.access_review_items
    ADD CONSTRAINT access_review_items_review_id_fkey FOREIGN KEY (review_id) REFERENCES organisation.access_reviews(id) ON DELETE CASCADE;
ALTER TABLE ONLY organisation.access_review_omissions
    ADD CONSTRAINT access_review_omissions_review_id_fkey FOREIGN KEY (review_id) REFERENCES organisation.access_reviews(id) ON DELETE CASCADE;
ALTER TABLE ONLY organisation.application_access
    ADD CONSTRAINT application_access_application_id_fkey FOREIGN KEY (application_id) REFERENCES organisation.applications(id) ON DELETE CASCADE;
ALTER TABLE ONLY organisation.application_access
    ADD CONSTRAINT application_access_role_id_fkey FOREIGN KEY (role_id) REFERENCES organisation.roles(id) ON DELETE RESTRICT;
ALTER TABLE ONLY organisation.application_access
    ADD CONSTRAINT application_access_subject_id_organisation_id_fkey FOREIGN KEY (subject_id, organisation_id) REFERENCES organisation.memberships(subject_id, organisation_id) ON DELETE CASCADE;
ALTER TABLE ONLY organisation.application_words
    ADD CONSTRAINT application_words_application_id_fkey FOREIGN KEY (application_id) REFERENCES organisation.applications(id) ON DELETE CASCADE;
ALTER TABLE ONLY organisation.applications
    ADD CONSTRAINT applications_default_role_id_fkey FOREIGN KEY (default_role_id) REFERENCES organisation.roles(id);
ALTER TABLE ONLY organisation.applications
    ADD CONSTRAINT applications_organisation_id_fkey FOREIGN KEY (organisation_id) REFERENCES organisation.organisations(id);
ALTER TABLE ONLY organisation.bookings
    ADD CONSTRAINT bookings_application_id_fkey FOREIGN KEY (application_id) REFERENCES organisation.applications(id) ON DELETE CASCADE;
ALTER TABLE ONLY organisation.bookings
    ADD CONSTRAINT bookings_organisation_id_fkey FOREIGN KEY (organisation_id) REFERENCES organisation.organisations(id) ON DELETE CASCADE;
ALTER TABLE ONLY organisation.group_mappings
    ADD CONSTRAINT group_mappings_disabled_group_id_fkey FOREIGN KEY (disabled_group_id) REFERENCES organisation.directory_groups(id) ON DELETE SET NULL;
ALTER TABLE ONLY organisation.group_mappings
    ADD CONSTRAINT group_mappings_group_id_fkey FOREIGN KEY (group_id) REFERENCES organisation.directory_groups(id) ON DELETE SET NULL;
ALTER TABLE ONLY organisation.group_mappings
    ADD CONSTRAINT group_mappings_organisation_id_fkey FOREIGN KEY (organisation_id) REFERENCES organisation.organisations(id);
ALTER TABLE ONLY organisation.group_members
    ADD CONSTRAINT group_members_group_id_fkey FOREIGN KEY (group_id) REFERENCES organisation.directory_groups(id) ON DELETE CASCADE;
ALTER TABLE ONLY organisation.invitation_import_rows
    ADD CONSTRAINT invitation_import_rows_import_id_fkey FOREIGN KEY (import_id) REFERENCES organisation.invitation_imports(id) ON DELETE CASCADE;
ALTER TABLE ONLY organisation.invitation_imports
    ADD CONSTRAINT invitation_imports_organisation_id_fkey FOREIGN KEY (organisation_id) REFERENCES organisation.organisations(id);
ALTER TABLE ONLY organisation.invitation_words
    ADD CONSTRAINT invitation_words_invitation_id_fkey FOREIGN KEY (invitation_id) REFERENCES organisation.invitations(id) ON DELETE CASCADE;
ALTER TABLE ONLY organisation.invitations
    ADD CONSTRAINT invitations_organisation_id_fkey FOREIGN KEY (organisation_id) REFERENCES organisation.organisations(id);
ALTER TABLE ONLY organisation.join_links
    ADD CONSTRAINT join_links_organisation_id_fkey FOREIGN KEY (organisation_id) REFERENCES organisation.organisations(id) ON DELETE CASCADE;
ALTER TABLE ONLY organisation.mapped_applications
    ADD CONSTRAINT mapped_applications_application_id_fkey FOREIGN KEY (application_id) REFERENCES organisation.applications(id) ON DELETE CASCADE;
ALTER TABLE ONLY organisation.mapped_applications
    ADD CONSTRAINT mapped_applications_mapping_id_fkey FOREIGN KEY (mapping_id) REFERENCES organisation.group_mappings(id) ON DELETE CASCADE;
ALTER TABLE ONLY organisation.membership_roles
    ADD CONSTRAINT membership_roles_role_id_fkey FOREIGN KEY (role_id) REFERENCES organisation.roles(id) ON DELETE RESTRICT;
ALTER TABLE ONLY organisation.membership_roles
    ADD CONSTRAINT membership_roles_subject_id_organisation_id_fkey FOREIGN KEY (subject_id, organisation_id) REFERENCES organisation.memberships(subject_id, organisation_id) ON DELETE CASCADE;
ALTER TABLE ONLY organisation.memberships
    ADD CONSTRAINT memberships_organisation_id_fkey FOREIGN KEY (organisation_id) REFERENCES organisation.organisations(id);
ALTER TABLE ONLY organisation.onboardings
    ADD CONSTRAINT onboardings_organisation_id_fkey FOREIGN KEY (organisation_id) REFERENCES organisation.organisations(id);
ALTER TABLE ONLY organisation.organisation_ancestors
    ADD CONSTRAINT organisation_ancestors_organisation_id_fkey FOREIGN KEY (organisation_id) REFERENCES organisation.organisations(id);
ALTER TABLE ONLY organisation.organisation_words
    ADD CONSTRAINT organisation_words_organisation_id_fkey FOREIGN KEY (organisation_id) REFERENCES organisation.organisations(id) ON DELETE CASCADE;
ALTER TABLE ONLY organisation.organisations
    ADD CONSTRAINT organisations_parent_id_fkey FOREIGN KEY (parent_id) REFERENCES organisation.organisations(id);
ALTER TABLE ONLY organisation.orphaned_accounts
    ADD CONSTRAINT orphaned_accounts_organisation_id_fkey FOREIGN KEY (organisation_id) REFERENCES organisation.root_deletions(organisation_id) ON DELETE CASCADE;
ALTER TABLE ONLY organisation.person_words
    ADD CONSTRAINT person_words_user_id_fkey FOREIGN KEY (user_id) REFERENCES organisation.people(user_id) ON DELETE CASCADE;
