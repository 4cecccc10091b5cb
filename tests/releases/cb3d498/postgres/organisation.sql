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
    is_limited boolean DEFAULT false NOT NULL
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
    may_have_split_name boolean DEFAULT true NOT NULL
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
    suspension_message text DEFAULT ''::text NOT NULL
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
INSERT INTO organisation.access_requests VALUES ('01a2db8b-83a8-7782-91b5-88cb5947d045', '01a2db8b-7ff3-7069-a10e-95795f42b4de', '098e1c8a-f4b3-4731-8411-ca57c8b5f609', NULL, 'approver', NULL, NULL, 'role:approver', 'Dean is ill', 'pending', false, false, NULL, '', '2027-01-03 12:34:43.229524+00', '2027-01-07 12:34:43.229524+00', '2027-01-08 12:34:43.229524+00', '2027-04-03 12:34:43.229524+00', NULL, '2027-01-07 12:34:43.229524+00');
INSERT INTO organisation.access_review_items VALUES ('01a2db8b-9eeb-736e-8ec2-e90d04ff2847', '01a2db8b-9ef8-7615-abf6-b8c3dc5abd32', '01a0d88f-7b65-769c-b4dd-cac0f477b15f', 'd8fed2ab-6f6f-43f3-be67-6178ff7d2ba1', '01a0d88f-7b65-769c-b4dd-cac0f477b15f', '01a0d88f-7816-7729-bb86-4a4ec037976f', '\x0001', '\x2a047573657238016a06476c6f626578720475736572', 'undecided', NULL, NULL, false, false, '\x2a047573657238016a06476c6f626578720475736572');
INSERT INTO organisation.access_review_items VALUES ('01a2db8b-9eeb-736e-8ec2-e90d04ff2847', '01a2db8b-9ef8-7615-abf6-b8c4ef1df135', '01a0d88f-7b65-769c-b4dd-cac0f477b15f', '1e948d8c-eae9-4067-a495-71266a35764d', '01a0d88f-7b65-769c-b4dd-cac0f477b15f', '01a0d88f-7816-7729-bb86-4a4ec037976f', '\x0101', '\x2a047573657238016a06476c6f62657872047573657282013e0a2431303539643466382d356533362d383764362d613164612d6462646239306331353833331208496e766f696365731a05636869656622056368696566', 'keep', '01a0d88f-7816-7729-bb86-4a4ec037976f', '2027-01-03 12:34:50.55773+00', false, false, '\x2a047573657238016a06476c6f62657872047573657282013e0a2431303539643466382d356533362d383764362d613164612d6462646239306331353833331208496e766f696365731a05636869656622056368696566');
INSERT INTO organisation.access_review_items VALUES ('01a2db8b-9eeb-736e-8ec2-e90d04ff2847', '01a2db8b-9ef8-7615-abf6-b8c2a333efa1', '01a0d88f-7b65-769c-b4dd-cac0f477b15f', '01a0d88f-7816-7729-bb86-4a4ec037976f', NULL, NULL, '\x0100', '\x2a056f776e657238016a06476c6f62657872056f776e6572', 'not_reviewable', NULL, NULL, false, false, '\x2a056f776e657238016a06476c6f62657872056f776e6572');
INSERT INTO organisation.access_review_items VALUES ('01a2db8b-a10c-769f-9556-a313775445fd', '01a2db8b-a114-760d-bfc2-b49c426a7108', '01a0d88f-7b65-769c-b4dd-cac0f477b15f', '01a0d88f-7816-7729-bb86-4a4ec037976f', NULL, NULL, '\x0100', '\x2a056f776e657238016a06476c6f62657872056f776e6572', 'not_reviewable', NULL, NULL, false, false, NULL);
INSERT INTO organisation.access_review_items VALUES ('01a2db8b-a10c-769f-9556-a313775445fd', '01a2db8b-a114-760d-bfc2-b49dc54471f9', '01a0d88f-7b65-769c-b4dd-cac0f477b15f', 'd8fed2ab-6f6f-43f3-be67-6178ff7d2ba1', '01a0d88f-7b65-769c-b4dd-cac0f477b15f', '01a0d88f-7816-7729-bb86-4a4ec037976f', '\x0001', '\x2a047573657238016a06476c6f626578720475736572', 'undecided', NULL, NULL, false, false, NULL);
INSERT INTO organisation.access_review_items VALUES ('01a2db8b-a10c-769f-9556-a313775445fd', '01a2db8b-a114-760d-bfc2-b49e3583e6fc', '01a0d88f-7b65-769c-b4dd-cac0f477b15f', '1e948d8c-eae9-4067-a495-71266a35764d', '01a0d88f-7b65-769c-b4dd-cac0f477b15f', '01a0d88f-7816-7729-bb86-4a4ec037976f', '\x0101', '\x2a047573657238016a06476c6f62657872047573657282013e0a2431303539643466382d356533362d383764362d613164612d6462646239306331353833331208496e766f696365731a05636869656622056368696566', 'undecided', NULL, NULL, false, false, NULL);
INSERT INTO organisation.access_reviews VALUES ('01a2db8b-9eeb-736e-8ec2-e90d04ff2847', '01a0d88f-7b65-769c-b4dd-cac0f477b15f', false, NULL, '', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'closed', 0, 2, '2027-01-03 12:34:50.200068+00', '2027-01-17 12:34:50.193+00', '2027-01-03 12:34:50.622724+00', NULL, NULL, NULL, 53, NULL, '00000000-0000-0000-0000-000000000000', NULL, NULL, NULL, 0);
INSERT INTO organisation.access_reviews VALUES ('01a2db8b-a10c-769f-9556-a313775445fd', '01a0d88f-7b65-769c-b4dd-cac0f477b15f', false, NULL, '', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'open', 0, 1, '2027-01-03 12:34:50.747694+00', '2027-01-17 12:34:50.735+00', NULL, '2027-01-03 13:34:55.913996+00', NULL, NULL, 82, '2027-01-03 13:34:55.913996+00', NULL, NULL, NULL, NULL, NULL);
INSERT INTO organisation.application_access VALUES ('098e1c8a-f4b3-4731-8411-ca57c8b5f609', '01a2db8b-7ff3-7069-a10e-95795f42b4de', '01a2db8b-83e3-77cb-a4e6-20d470fe2906', '01a2db8b-83e9-764f-aed8-9df4c25948e7', '2027-01-03 12:34:43.414876+00', false, '2027-01-03 12:34:43.414876+00');
INSERT INTO organisation.application_access VALUES ('49b024ce-ffb7-4e9b-adf7-0e84c0cd68a0', '01a2db8b-9292-7690-ad6c-aca85d86933e', '01a2db8b-9325-7665-b3db-649bec3773af', '01a2db8b-9383-776b-8e06-8ed8427316c9', '2027-01-03 12:34:49.478832+00', false, '2027-01-03 12:34:49.478832+00');
INSERT INTO organisation.application_access VALUES ('1e948d8c-eae9-4067-a495-71266a35764d', '01a0d88f-7b65-769c-b4dd-cac0f477b15f', '1059d4f8-5e36-87d6-a1da-dbdb90c15833', '01a0d88f-7eb4-7610-b7e4-4ea3e4bea0bb', '2027-01-03 12:34:50.150236+00', false, '2027-01-03 12:34:50.150236+00');
INSERT INTO organisation.application_access VALUES ('f2b2730b-5a52-4784-9d88-80cf1e857a91', '01a2db8b-a440-75d5-8c94-e40ba336b240', '01a2db8b-a88e-7419-94c3-a23bd5665184', '01a2db8b-a8d1-752e-a95a-2c0f0f13b445', '2027-01-03 12:34:52.867143+00', false, '2027-01-03 12:34:52.867143+00');
INSERT INTO organisation.application_access VALUES ('01a2db8b-a9a1-7760-bfc3-7c8f00cf1711', '01a2db8b-a440-75d5-8c94-e40ba336b240', '01a2db8b-a88e-7419-94c3-a23bd5665184', '01a2db8b-a8d1-752e-a95a-2c0f0f13b445', '2027-01-03 12:34:53.062351+00', false, '2027-01-03 12:34:53.062351+00');
INSERT INTO organisation.application_access VALUES ('f2b2730b-5a52-4784-9d88-80cf1e857a91', '01a2db8b-a440-75d5-8c94-e40ba336b240', '01a2db8b-aa4d-770f-9bcb-4b8f0cb47079', '01a2db8b-aa5c-7342-9185-e4e61341234b', '2027-01-03 12:34:53.177047+00', false, '2027-01-03 12:34:53.177047+00');
INSERT INTO organisation.application_words VALUES ('\x696e766f69636573', '1059d4f8-5e36-87d6-a1da-dbdb90c15833', false);
INSERT INTO organisation.application_words VALUES ('\x776562', '1059d4f8-5e36-87d6-a1da-dbdb90c15833', false);
INSERT INTO organisation.application_words VALUES ('\x696e766f69636573776562', '1059d4f8-5e36-87d6-a1da-dbdb90c15833', false);
INSERT INTO organisation.application_words VALUES ('\x706179726f6c6c', '01a2db8b-83e3-77cb-a4e6-20d470fe2906', false);
INSERT INTO organisation.application_words VALUES ('\x77696b69', '01a2db8b-9325-7665-b3db-649bec3773af', false);
INSERT INTO organisation.application_words VALUES ('\x6c6564676572', '01a2db8b-a88e-7419-94c3-a23bd5665184', false);
INSERT INTO organisation.application_words VALUES ('\x6465736b', '01a2db8b-aa4d-770f-9bcb-4b8f0cb47079', false);
INSERT INTO organisation.applications VALUES ('1059d4f8-5e36-87d6-a1da-dbdb90c15833', '00000000-0000-0000-0000-000000000000', 'Invoices', 'https://invoices.example/signed-in', '', '01a0d88f-7e8f-715b-b192-9d445feaec1f', false, 1, false, false, false, '', '', '', 'RS256', 'profile' || chr(10) || 'email' || chr(10) || 'phone' || chr(10) || 'organisations' || chr(10) || 'offline_access', '\x90c179403a36aaf0f342976347f2dbc67f2f875acadb90d7e7243feb3b60b6b9', NULL, NULL, 1, '2026-09-25 12:34:37.801419+00', '2026-09-25 12:34:37.801419+00', true, false, false, NULL, false, false, '', NULL, NULL, '', 'Invoices', true, 'invoices-web', '', '', '', false);
INSERT INTO organisation.applications VALUES ('01a2db8b-83e3-77cb-a4e6-20d470fe2906', '01a2db8b-7f95-7363-83b9-ab60806c1832', 'Payroll', 'https://payroll.example/signed-in', '127.0.0.1:34225', '01a2db8b-83e9-764f-aed8-9df4c25948e7', false, 1, false, false, false, '', '', '', 'RS256', 'profile' || chr(10) || 'email' || chr(10) || 'phone' || chr(10) || 'organisations' || chr(10) || 'offline_access', '\xd3ea7a19b33fab7e7b994b2453ce75f0e5e0adcbf2b7e57e906e8f5f775ca996', NULL, NULL, 2, '2027-01-03 12:34:43.299564+00', '2027-01-03 12:34:44.189865+00', true, false, false, NULL, false, false, '', NULL, NULL, '', 'Payroll', false, NULL, '', '', '', false);
INSERT INTO organisation.applications VALUES ('01a2db8b-9325-7665-b3db-649bec3773af', '01a2db8b-9292-7690-ad6c-aca85d86933e', 'Wiki', 'https://wiki.example/signed-in', '127.0.0.1:40505', '01a2db8b-9336-743e-9c3f-cc5156cdfacc', false, 1, false, false, false, '', '', '', 'RS256', 'profile' || chr(10) || 'email' || chr(10) || 'phone' || chr(10) || 'organisations' || chr(10) || 'offline_access', '\x0335df9653da621a5a707a7c1ecf3e018bda5cfa119fb11966f57b48e5892443', NULL, NULL, 2, '2027-01-03 12:34:47.205164+00', '2027-01-03 12:34:49.412501+00', true, false, false, NULL, false, false, 'http://127.0.0.1:40505/hook?x=1', NULL, '\xf9a088bf93e269621bed96e0b8e436f11321f163cf64b53bcf6f91a5722e21ef', 'old', 'Wiki', false, NULL, '', '', '', false);
INSERT INTO organisation.applications VALUES ('01a2db8b-a88e-7419-94c3-a23bd5665184', '00000000-0000-0000-0000-000000000000', 'Ledger', 'https://payroll.example/signed-in', '', '01a2db8b-a8a3-7411-8c57-97284ed97105', false, 1, false, false, false, '', '', '', 'RS256', 'profile' || chr(10) || 'email' || chr(10) || 'phone' || chr(10) || 'organisations' || chr(10) || 'offline_access', '\xb39242640e1dd1a5806c0fd56e0be8857063bf652eae16a6b127383c8ef0126d', NULL, NULL, 1, '2027-01-03 12:34:52.686577+00', '2027-01-03 12:34:52.686577+00', true, false, false, NULL, false, false, '', NULL, NULL, '', 'Ledger', false, NULL, 'platform.plan staff_number', '', '', true);
INSERT INTO organisation.applications VALUES ('01a2db8b-aa4d-770f-9bcb-4b8f0cb47079', '00000000-0000-0000-0000-000000000000', 'Desk', 'https://payroll.example/signed-in', '', '01a2db8b-aa5c-7342-9185-e4e61341234b', false, 1, false, false, false, '', '', '', 'RS256', 'profile' || chr(10) || 'email' || chr(10) || 'phone' || chr(10) || 'organisations' || chr(10) || 'offline_access', '\xb52d1d9baff3727fe1c44d7ed0b21358156a3a140588657c9d7ec565822fe3a5', NULL, NULL, 1, '2027-01-03 12:34:53.133385+00', '2027-01-03 12:34:53.133385+00', true, false, false, NULL, false, false, '', NULL, NULL, '', 'Desk', false, NULL, '', '01a2db8b-a88e-7419-94c3-a23bd5665184', '', false);
INSERT INTO organisation.attempts VALUES ('organisation.callbacks', '01a2db8b-8814-74b7-8793-718558e8f66d', 1, true, 'the application answered 410: it does not want this callback', '2027-01-03 12:34:44.407042+00', '2027-01-03 12:34:44.407042+00');
INSERT INTO organisation.attempts VALUES ('organisation.access-callbacks', '01a2db8b-9c26-7424-a611-fee7136f29f4', 1, true, 'the application answered 410: it does not want this callback', '2027-01-03 12:34:49.545201+00', '2027-01-03 12:34:49.545201+00');
INSERT INTO organisation.audit_chain VALUES (1, 111, '\xff1e1ff55e3fa2813e0c828edaa15b01fee8f86ae16695dd9437a4c18d0cede3');
INSERT INTO organisation.audit_facts VALUES ('01a0d88f-7816-7729-bb86-4a4ec037976f', '00000000-0000-0000-0000-000000000000', 'member_set', '01a0d88f-7ac9-710d-a47a-73c31f4704a8', '2026-09-25 12:34:36.68933+00');
INSERT INTO organisation.audit_facts VALUES ('01a0d88f-7816-7729-bb86-4a4ec037976f', '01a0d88f-7b65-769c-b4dd-cac0f477b15f', 'member_set', '01a0d88f-7b7f-7629-a34f-ae25ff5ac788', '2026-09-25 12:34:37.019468+00');
INSERT INTO organisation.audit_facts VALUES ('01a0d88f-7b65-769c-b4dd-cac0f477b15f', '01a0d88f-7b65-769c-b4dd-cac0f477b15f', 'used', '01a0d88f-7b6f-71c5-9898-f4f3ee8cf963', '2026-09-25 12:34:37.019468+00');
INSERT INTO organisation.audit_facts VALUES ('01a0d88f-7dae-76eb-912a-26b8050d00f5', '00000000-0000-0000-0000-000000000000', 'client_removed', '01a0d88f-7e04-765a-81f0-39aae6a92da3', '2026-09-25 12:34:37.662777+00');
INSERT INTO organisation.audit_facts VALUES ('01a0d88f-7dae-76eb-912a-26b8050d00f5', '00000000-0000-0000-0000-000000000000', 'used', '01a0d88f-7dce-75ec-9fca-251c758bd8e3', '2026-09-25 12:34:37.614136+00');
INSERT INTO organisation.audit_facts VALUES ('1059d4f8-5e36-87d6-a1da-dbdb90c15833', '00000000-0000-0000-0000-000000000000', 'used', '01a0d88f-7ea4-76bb-a34d-556340b83690', '2026-09-25 12:34:37.801419+00');
INSERT INTO organisation.audit_facts VALUES ('d8fed2ab-6f6f-43f3-be67-6178ff7d2ba1', '01a0d88f-7b65-769c-b4dd-cac0f477b15f', 'member', '01a0d88f-7cdf-7214-b0c2-56a64ca057a0', '2026-09-25 12:34:37.349784+00');
INSERT INTO organisation.audit_records VALUES ('01a2748c-43b6-76b1-9be6-28783febcee0', 11, '2026-12-14 12:34:39.145839+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'invitations.create', '', '01a0d88f-7b65-769c-b4dd-cac0f477b15f', 'invitation', '01a2748c-43b0-708c-a023-40db835e176a', '01a2748c-43b0-708c-a023-40db835e176a', NULL, 'roles=user' || chr(10) || 'application_roles=chief', '\xeac5791f777fb1692867b504f06eb5b33ea0e97613162e1f8e77ce4168094204', '\x19221d86f99ae664958259714f0b38b39826fba9184e61b2940b1e669a61a559', true);
INSERT INTO organisation.audit_records VALUES ('01a2d665-1c04-729f-b6ce-1cdb9ecc2450', 12, '2027-01-02 12:34:40.260389+00', NULL, 'usher', NULL, 'audit.prune', '', '00000000-0000-0000-0000-000000000000', 'organisation', '00000000-0000-0000-0000-000000000000', NULL, NULL, 'last_removed=10:eac5791f777fb1692867b504f06eb5b33ea0e97613162e1f8e77ce4168094204', '\x19221d86f99ae664958259714f0b38b39826fba9184e61b2940b1e669a61a559', '\xd754b485920267848de519c33265223be43ea045f4aaa945ca27896340bf1127', true);
INSERT INTO organisation.audit_records VALUES ('01a2d665-1cb8-76dd-8281-5e47532629ef', 13, '2027-01-02 12:34:40.406313+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'applications.withdraw_access', '', '01a0d88f-7b65-769c-b4dd-cac0f477b15f', 'invitation', '01a2748c-43b0-708c-a023-40db835e176a', '01a2748c-43b0-708c-a023-40db835e176a', NULL, 'state=revoked' || chr(10) || 'reason=access_withdrawn', '\xd754b485920267848de519c33265223be43ea045f4aaa945ca27896340bf1127', '\x438d95c4201dfcd9384579d6cdb12702b58e1498e448278947736e018ba38143', true);
INSERT INTO organisation.audit_records VALUES ('01a2d665-1cbd-70f5-a6e2-07eaae9e2160', 14, '2027-01-02 12:34:40.406313+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'applications.withdraw_access', '', '01a0d88f-7b65-769c-b4dd-cac0f477b15f', 'application_access', 'd8fed2ab-6f6f-43f3-be67-6178ff7d2ba1', NULL, NULL, 'application=1059d4f8-5e36-87d6-a1da-dbdb90c15833', '\x438d95c4201dfcd9384579d6cdb12702b58e1498e448278947736e018ba38143', '\x50feb9552cf2dba9c81c80ff204ad1b7305e66c23c0bc9992cac49b14da93935', true);
INSERT INTO organisation.audit_records VALUES ('01a2d665-1cf4-7546-a098-0700e5fdde98', 15, '2027-01-02 12:34:40.494555+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'invitations.create', '', '01a0d88f-7b65-769c-b4dd-cac0f477b15f', 'invitation', '01a2d665-1cf1-713a-9214-9fccb9ad8872', '01a2d665-1cf1-713a-9214-9fccb9ad8872', NULL, 'roles=user', '\x50feb9552cf2dba9c81c80ff204ad1b7305e66c23c0bc9992cac49b14da93935', '\x17cd7d1d4ca1a38a41aa48f8cb55f8b496b3d73a83ffef7a68301787f9727700', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-7a8b-7563-ac20-bb744102d0ac', 16, '2027-01-03 12:34:40.896513+00', NULL, 'usher', NULL, 'invitations.remind', '', '01a0d88f-7b65-769c-b4dd-cac0f477b15f', 'invitation', '01a2d665-1cf1-713a-9214-9fccb9ad8872', '01a2d665-1cf1-713a-9214-9fccb9ad8872', NULL, '', '\x17cd7d1d4ca1a38a41aa48f8cb55f8b496b3d73a83ffef7a68301787f9727700', '\xa4615a439998b7c4ff50b3431bc9f5a4483de94604c60d52a762a37eca4d6073', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-7ae1-76d4-829b-c14d3ecfaf81', 17, '2027-01-03 12:34:40.988643+00', NULL, 'usher', NULL, 'platform.restore', '', '00000000-0000-0000-0000-000000000000', 'organisation', '00000000-0000-0000-0000-000000000000', NULL, NULL, '', '\xa4615a439998b7c4ff50b3431bc9f5a4483de94604c60d52a762a37eca4d6073', '\xb9b946a2e68581a11ed8304f7eb0d452246400e4dfe550a4d57a65cc3a9772fc', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-7f9f-71fa-8363-c48c9e3919a1', 18, '2027-01-03 12:34:42.175143+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'organisations.create', '', '01a2db8b-7f95-7363-83b9-ab60806c1832', 'organisation', '01a2db8b-7f95-7363-83b9-ab60806c1832', NULL, NULL, '', '\xb9b946a2e68581a11ed8304f7eb0d452246400e4dfe550a4d57a65cc3a9772fc', '\x44a25b9db9e222505724205b5a3ec9f1ffb21c9cecbe3cfec449c49fad6cb7cf', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-7fc3-717f-88f8-e1e5d8fc3cbf', 19, '2027-01-03 12:34:42.175143+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'members.create', '', '01a2db8b-7f95-7363-83b9-ab60806c1832', 'membership', '01a0d88f-7816-7729-bb86-4a4ec037976f', NULL, NULL, 'roles=owner', '\x44a25b9db9e222505724205b5a3ec9f1ffb21c9cecbe3cfec449c49fad6cb7cf', '\x311e0101d8621d039ed0c8ee3b4743d725928803fb33e117b3a1d95c9d070c46', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-8001-70a0-a136-6750f39f86de', 20, '2027-01-03 12:34:42.268475+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'organisations.create', '', '01a2db8b-7ff3-7069-a10e-95795f42b4de', 'organisation', '01a2db8b-7ff3-7069-a10e-95795f42b4de', NULL, NULL, '', '\x311e0101d8621d039ed0c8ee3b4743d725928803fb33e117b3a1d95c9d070c46', '\x47e0929d23e59fdf4989bc412307983a760eb25293f738c9720dbacde0fb0170', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-8021-7160-99a5-dee90fe1abf7', 21, '2027-01-03 12:34:42.320779+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'roles.create', '', '01a2db8b-7f95-7363-83b9-ab60806c1832', 'role', '01a2db8b-8010-77d1-a4f7-1a0cce8942f8', NULL, NULL, 'key=teacher' || chr(10) || 'permissions=organisations.read members.read' || chr(10) || 'invitable=false', '\x47e0929d23e59fdf4989bc412307983a760eb25293f738c9720dbacde0fb0170', '\x779e28401ace8c99bceed3c5d413267aa39578e558fbfd91d7e6641ec27af649', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-8043-73b5-8004-8634a1d2217d', 22, '2027-01-03 12:34:42.365237+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'invitations.create', '', '01a2db8b-7f95-7363-83b9-ab60806c1832', 'invitation', '01a2db8b-8041-7545-8971-b599fadc72e3', '01a2db8b-8041-7545-8971-b599fadc72e3', NULL, 'roles=admin', '\x779e28401ace8c99bceed3c5d413267aa39578e558fbfd91d7e6641ec27af649', '\xf5f9cd28af3ba523f246cd1e2f6547ef8018342529f5a7b0825586eca9fe1a88', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-813d-735a-a2ad-cb66be1d0ca1', 23, '2027-01-03 12:34:42.599535+00', '544ce449-dcf6-4655-9742-b67ec830b652', 'person', NULL, 'invitations.accept', '', '01a2db8b-7f95-7363-83b9-ab60806c1832', 'membership', '544ce449-dcf6-4655-9742-b67ec830b652', '01a2db8b-8041-7545-8971-b599fadc72e3', NULL, 'roles=admin', '\xf5f9cd28af3ba523f246cd1e2f6547ef8018342529f5a7b0825586eca9fe1a88', '\x84b4a0f4d89c6f431f55aa6fef2d7e91803229b8c6e85a0fea64a60c398d64b8', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-8418-7124-ab68-7ddec81a428f', 27, '2027-01-03 12:34:43.299564+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'applications.create', '', '01a2db8b-7f95-7363-83b9-ab60806c1832', 'application', '01a2db8b-83e3-77cb-a4e6-20d470fe2906', NULL, NULL, '', '\x2bdc1d24495d74d14e1b5957eccb8529d20ec0fb0eb515f5a5b7b84f04e942c2', '\x40ac08972822d9696072dc6a6a1d0cf73c5c1ee6de3f537bd843b5b39eceebf0', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-847e-7270-9ab6-766b6a2efd72', 28, '2027-01-03 12:34:43.414876+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'applications.grant_access', '', '01a2db8b-7ff3-7069-a10e-95795f42b4de', 'application_access', '098e1c8a-f4b3-4731-8411-ca57c8b5f609', NULL, NULL, 'application=01a2db8b-83e3-77cb-a4e6-20d470fe2906' || chr(10) || 'roles=clerk', '\x40ac08972822d9696072dc6a6a1d0cf73c5c1ee6de3f537bd843b5b39eceebf0', '\xf0e77fd376160e2ef5d7544ea00483a5fe4edb215d3400bab22cdef669f1b395', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-876a-71d9-b437-d7d494c41f6c', 29, '2027-01-03 12:34:44.189865+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'applications.update', '', '01a2db8b-7f95-7363-83b9-ab60806c1832', 'application', '01a2db8b-83e3-77cb-a4e6-20d470fe2906', NULL, NULL, 'callback_hosts' || chr(10) || 'settings=callback_hosts', '\xf0e77fd376160e2ef5d7544ea00483a5fe4edb215d3400bab22cdef669f1b395', '\xe63593ad15d09777babe81cddd9ba665c5a208b92828ccc00932e59229686def', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-87aa-70ce-b179-5951671fbbfe', 30, '2027-01-03 12:34:44.258803+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'invitations.create', '', '01a2db8b-7ff3-7069-a10e-95795f42b4de', 'invitation', '01a2db8b-87a7-7222-bf9b-94e081e20799', '01a2db8b-87a7-7222-bf9b-94e081e20799', NULL, 'roles=user', '\xe63593ad15d09777babe81cddd9ba665c5a208b92828ccc00932e59229686def', '\x7699498e277d498dcec186ca4418618f7e1c8bdd058c0dd4dfac982932d15f2b', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-8819-778a-9f32-72bd1ad793c9', 31, '2027-01-03 12:34:44.351509+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'invitations.revoke', '', '01a2db8b-7ff3-7069-a10e-95795f42b4de', 'invitation', '01a2db8b-87a7-7222-bf9b-94e081e20799', '01a2db8b-87a7-7222-bf9b-94e081e20799', NULL, '', '\x7699498e277d498dcec186ca4418618f7e1c8bdd058c0dd4dfac982932d15f2b', '\x81d76e354cc281d6a166913cfdc2804cb7929a87fb7971c5b6a3f6fcacaa04bc', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-8932-706e-9954-1b72fe061bbe', 32, '2027-01-03 12:34:44.611589+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'organisations.create', '', '01a2db8b-891e-725f-8a63-8dba1b932885', 'organisation', '01a2db8b-891e-725f-8a63-8dba1b932885', NULL, NULL, '', '\x81d76e354cc281d6a166913cfdc2804cb7929a87fb7971c5b6a3f6fcacaa04bc', '\xc0c4411bc7aa10182a182aecd9913418fce294cbb4fd878c07d2783e97fc1ca1', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-8973-73b8-9145-f5d9ff7b3c35', 33, '2027-01-03 12:34:44.714309+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'invitations.create', '', '01a2db8b-891e-725f-8a63-8dba1b932885', 'invitation', '01a2db8b-896d-7454-9b4a-454d7d4d45a4', '01a2db8b-896d-7454-9b4a-454d7d4d45a4', NULL, 'roles=user', '\xc0c4411bc7aa10182a182aecd9913418fce294cbb4fd878c07d2783e97fc1ca1', '\xa43c6e52ce2fb04363552c062f12a3f1b0054076a0d4a662bea8b6651ed92141', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-8da8-74c7-bd0a-41cca1fe8b15', 37, '2027-01-03 12:34:45.753809+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'organisations.update', '', '01a2db8b-891e-725f-8a63-8dba1b932885', 'organisation', '01a2db8b-891e-725f-8a63-8dba1b932885', NULL, NULL, 'appearance.colour appearance.time_zone sign_in_policy.password_accounts sign_in_policy.sign_in_factor' || chr(10) || 'settings=sign_in_factor is_factor_exception password_accounts is_password_exception minimum_factor minimum_passwords colour time_zone' || chr(10) || 'sign_in_factor_before=inherit' || chr(10) || 'sign_in_factor=strong' || chr(10) || 'password_accounts_before=inherit' || chr(10) || 'password_accounts=refused', '\x1715e06d4bf3e086fb0c0fd4dd6c0533e0a1f4d3273fd7f6c77b9778a6442d4c', '\x00839ef994e3eb3bd7ddaeae2880be7f26e091afc000f4ddf5171e1c2541a117', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-8ddd-742d-8132-53678db67d9b', 38, '2027-01-03 12:34:45.841118+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'organisations.update', '', '01a2db8b-891e-725f-8a63-8dba1b932885', 'organisation', '01a2db8b-891e-725f-8a63-8dba1b932885', NULL, NULL, 'logo', '\x00839ef994e3eb3bd7ddaeae2880be7f26e091afc000f4ddf5171e1c2541a117', '\xb4ac3b6650b23b81913ec6c332b6dfcfe780a75b6740779c57d07b685d99aad8', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-acb2-7723-b5f7-7aacea821e9d', 99, '2027-01-03 12:34:53.697282+00', 'b519c9fb-c71c-40fa-8f40-89bf02fdcf25', 'person', NULL, 'users.update', '', '00000000-0000-0000-0000-000000000000', 'user', 'b519c9fb-c71c-40fa-8f40-89bf02fdcf25', NULL, NULL, 'field=identity_linked' || chr(10) || 'linked_identity=01a2db8b-ac72-7127-b7e2-68bcc16229c5', '\x5b17ccc0c17921afe90c78aba46fecf2ec64e6cd3279ddea9081a50b0cc874be', '\xb82ffac85ff2254426b62a704039834bd749a461c89ec934591f588896547446', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-af2c-748a-a719-adcc19608632', 104, '2027-01-03 12:34:54.334474+00', '5e8a83df-78eb-4911-a8bf-53f1f51238f6', 'person', NULL, 'invitations.accept', '', '01a2db8b-add2-760e-937b-fc8efd657f6b', 'membership', '5e8a83df-78eb-4911-a8bf-53f1f51238f6', '01a2db8b-ae1f-710e-94b4-633affafc36c', NULL, 'roles=admin', '\x179853fba724251fe8a3bf745c44b0a017a722112004f0f4eead2fd54674c671', '\x49e2a1215317b72d98aef932b48c19db84fa332bb9135126e232a107b187e67d', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-b029-7478-9cb5-0ff50c544949', 105, '2027-01-03 12:34:54.600711+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'organisations.suspend', '', '01a2db8b-add2-760e-937b-fc8efd657f6b', 'organisation', '01a2db8b-add2-760e-937b-fc8efd657f6b', NULL, NULL, '', '\x49e2a1215317b72d98aef932b48c19db84fa332bb9135126e232a107b187e67d', '\xa87b1ac41cf21acdc72a3298db659f9916e87fdb6446ae6a821fda05632cfff9', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-b07c-7422-8824-6f6a48703768', 106, '2027-01-03 12:34:54.6869+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'service_accounts.create', '', '00000000-0000-0000-0000-000000000000', 'service_account', '01a2db8b-b055-74de-9b86-73182911a5c1', NULL, NULL, 'added_scopes=deliveries.read operations.manage templates.read', '\xa87b1ac41cf21acdc72a3298db659f9916e87fdb6446ae6a821fda05632cfff9', '\x83d7c7b179a72fda0f04fcc89f5bf29020bb62f3b540564d5193fcbf3762069b', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-8212-73c4-a5c5-fc6a8d23cf26', 24, '2027-01-03 12:34:42.826202+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'invitations.create', '', '01a2db8b-7ff3-7069-a10e-95795f42b4de', 'invitation', '01a2db8b-820e-7434-848a-79facfee95b9', '01a2db8b-820e-7434-848a-79facfee95b9', NULL, 'roles=teacher', '\x84b4a0f4d89c6f431f55aa6fef2d7e91803229b8c6e85a0fea64a60c398d64b8', '\x94b35933c620e03f9d10e4d5069f1c7eac2fd07bde428e3d2546758e63efa39d', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-8329-7597-98cd-c652cc64338c', 25, '2027-01-03 12:34:43.089596+00', '098e1c8a-f4b3-4731-8411-ca57c8b5f609', 'person', NULL, 'invitations.accept', '', '01a2db8b-7ff3-7069-a10e-95795f42b4de', 'membership', '098e1c8a-f4b3-4731-8411-ca57c8b5f609', '01a2db8b-820e-7434-848a-79facfee95b9', NULL, 'roles=teacher', '\x94b35933c620e03f9d10e4d5069f1c7eac2fd07bde428e3d2546758e63efa39d', '\x69ad11b6ec3ba9f015e584daffde5458b4f1dc2885dc048fc84e428af0c78b0b', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-83bd-76a1-bd92-d4d95c7b4168', 26, '2027-01-03 12:34:43.229524+00', '098e1c8a-f4b3-4731-8411-ca57c8b5f609', 'person', NULL, 'access_requests.create', '', '01a2db8b-7ff3-7069-a10e-95795f42b4de', 'access_request', '01a2db8b-83a8-7782-91b5-88cb5947d045', NULL, '01a2db8b-83a8-7782-91b5-88cb5947d045', 'role:approver' || chr(10) || 'roles=approver', '\x69ad11b6ec3ba9f015e584daffde5458b4f1dc2885dc048fc84e428af0c78b0b', '\x2bdc1d24495d74d14e1b5957eccb8529d20ec0fb0eb515f5a5b7b84f04e942c2', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-8ab4-7366-a81b-5573b332b566', 34, '2027-01-03 12:34:45.010185+00', '6dd26d80-715c-4ad0-a205-820d2cb8c4c1', 'person', NULL, 'invitations.accept', '', '01a2db8b-891e-725f-8a63-8dba1b932885', 'membership', '6dd26d80-715c-4ad0-a205-820d2cb8c4c1', '01a2db8b-896d-7454-9b4a-454d7d4d45a4', NULL, 'roles=user', '\xa43c6e52ce2fb04363552c062f12a3f1b0054076a0d4a662bea8b6651ed92141', '\x73b5521f6c9677168f41899a3753aede23eacd7ef115b49c9384c4c74ed60185', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-8cc6-7145-b248-3a5c8a793901', 35, '2027-01-03 12:34:45.514552+00', '6dd26d80-715c-4ad0-a205-820d2cb8c4c1', 'person', NULL, 'users.update', '', '00000000-0000-0000-0000-000000000000', 'user', '6dd26d80-715c-4ad0-a205-820d2cb8c4c1', NULL, NULL, 'field=factors', '\x73b5521f6c9677168f41899a3753aede23eacd7ef115b49c9384c4c74ed60185', '\xeb9a4644a051285270bfc49f1e34e81e1bbd19e87a9550aaa045293c92b35b1e', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-8d8c-7327-ad98-2a31f493ed44', 36, '2027-01-03 12:34:45.698115+00', '6dd26d80-715c-4ad0-a205-820d2cb8c4c1', 'person', NULL, 'users.update', '', '00000000-0000-0000-0000-000000000000', 'user', '6dd26d80-715c-4ad0-a205-820d2cb8c4c1', NULL, NULL, 'field=factors', '\xeb9a4644a051285270bfc49f1e34e81e1bbd19e87a9550aaa045293c92b35b1e', '\x1715e06d4bf3e086fb0c0fd4dd6c0533e0a1f4d3273fd7f6c77b9778a6442d4c', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-8f3a-7596-ac9e-05e120910e06', 41, '2027-01-03 12:34:46.124675+00', '9668af11-eb59-4892-a40a-6a7e8b1e623a', 'person', NULL, 'users.update', '', '00000000-0000-0000-0000-000000000000', 'user', '9668af11-eb59-4892-a40a-6a7e8b1e623a', NULL, NULL, 'field=directory_id', '\xcae256a3c474b45e6def5087ad31b37d863d2f110dec1c19aad7d261bee33e01', '\xe6ed5d2b5e0d91094c38b3783d02258bd07bbfa25977f5ae8ab3bf32f48fddc5', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-9233-726e-9846-004eaf5d7e9a', 44, '2027-01-03 12:34:46.963072+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'group_mappings.create', 'ORGANISATION_NOT_FOUND', '00000000-0000-0000-0000-000000000000', '', NULL, NULL, NULL, '', '\x1bc40aabc464f93dd3ff74ef64c02eb5c34a5345776d076b5988668e098a0519', '\x6217112dd22fac1b39cff3bd1601bd3f542bcf42661063860eae7eda23220f36', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-92a3-715d-8329-0c6664de1e62', 46, '2027-01-03 12:34:47.039316+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'organisations.create', '', '01a2db8b-9292-7690-ad6c-aca85d86933e', 'organisation', '01a2db8b-9292-7690-ad6c-aca85d86933e', NULL, NULL, '', '\xcfc46bf8a3d167da63ca56ae0982e06f42f04bb900b7266595112a8cdbd65d37', '\x9d53f28eb5ecb06bba6386546346d52443a73fa690e69471cfac97dd8eb638c3', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-92b8-77a8-b954-3d32521d880d', 47, '2027-01-03 12:34:47.039316+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'members.create', '', '01a2db8b-9292-7690-ad6c-aca85d86933e', 'membership', '01a0d88f-7816-7729-bb86-4a4ec037976f', NULL, NULL, 'roles=owner', '\x9d53f28eb5ecb06bba6386546346d52443a73fa690e69471cfac97dd8eb638c3', '\xb2c7ef3170353f743372d99c22bf0c4b4ad74d65d01591ee66fdb9f0dfc3530d', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-9c83-737b-9b7b-e66e30f6c5e4', 67, '2027-01-03 12:34:49.594714+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'invitations.create', '', '01a0d88f-7b65-769c-b4dd-cac0f477b15f', 'invitation', '01a2db8b-9c80-7393-8725-027c6c5f753e', '01a2db8b-9c80-7393-8725-027c6c5f753e', NULL, 'roles=user', '\x91dcb106eeceb564b27d2422c7e397073a6abb26c3f863dc8d3e3beecb73f0ac', '\x86cebf66ce412d09574ff03e50689b1d68e6dbd3d9c3768fa9d94ae86a974faa', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-a26b-7205-83b9-ea574538bb2d', 75, '2027-01-03 12:34:51.071178+00', '01a2db8b-8deb-72ed-9fa9-3766e31a175b', 'service_account', NULL, 'users.suspend', '', '00000000-0000-0000-0000-000000000000', 'user', 'b49ea4fa-07b9-4bd7-8928-cf47c0ae4670', NULL, NULL, '', '\xfafccab393aff1fe0e68b57a8d65088f01c792ba41f6d28d0ca084aa459b78eb', '\xe2ee42f0982ef2a94687cbc0e502b8c362141c722aa8a596752ff84669255363', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-a303-7745-a905-24cbd042dc93', 76, '2027-01-03 12:34:51.253008+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'service_accounts.create', '', '00000000-0000-0000-0000-000000000000', 'service_account', '01a2db8b-a2e7-7526-bb5c-86db97664095', NULL, NULL, 'added_scopes=permissions.check' || chr(10) || 'workload_issuer=kubernetes' || chr(10) || 'workload_subject=system:serviceaccount:shop:billing', '\xe2ee42f0982ef2a94687cbc0e502b8c362141c722aa8a596752ff84669255363', '\x43e31067f40699eecc55d446c6e7a9089b2d45d745ed342c0642774423e2ce82', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-a318-7379-8a4f-1c7cb86fbaa8', 77, '2027-01-03 12:34:51.276923+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'organisations.create', '', '01a2db8b-a311-71bd-8ba9-99fb5bac2e88', 'organisation', '01a2db8b-a311-71bd-8ba9-99fb5bac2e88', NULL, NULL, '', '\x43e31067f40699eecc55d446c6e7a9089b2d45d745ed342c0642774423e2ce82', '\xcbfa62f2e5f4b87543d75b524bef993f790f3ec80ed6862d5530a17d398446df', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-a327-7704-a359-f6fd2e572292', 78, '2027-01-03 12:34:51.276923+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'members.create', '', '01a2db8b-a311-71bd-8ba9-99fb5bac2e88', 'membership', '01a0d88f-7816-7729-bb86-4a4ec037976f', NULL, NULL, 'roles=owner', '\xcbfa62f2e5f4b87543d75b524bef993f790f3ec80ed6862d5530a17d398446df', '\x39504f32d85d854ec8c3839c1ace39435ed52acedb689ea5e16df6286ac83518', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-a41b-703f-aec8-9a523144b0f6', 80, '2027-01-03 12:34:51.498042+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'organisations.schedule_deletion', '', '01a2db8b-a311-71bd-8ba9-99fb5bac2e88', 'organisation', '01a2db8b-a311-71bd-8ba9-99fb5bac2e88', NULL, NULL, 'erase_accounts=true', '\x00aa1b9d12872d348bb616d20255edf7b9c07681f8b03666eaea0b9614d1fd89', '\x758595032124e556de90426548d82d1afed48b30c6767ad81a6d9a0005190ef4', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-a44a-7276-9b1f-d6bd3d96a8be', 81, '2027-01-03 12:34:51.573747+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'organisations.create', '', '01a2db8b-a440-75d5-8c94-e40ba336b240', 'organisation', '01a2db8b-a440-75d5-8c94-e40ba336b240', NULL, NULL, '', '\x758595032124e556de90426548d82d1afed48b30c6767ad81a6d9a0005190ef4', '\x496bfab5a6a3091215b69389a1b2c5138b5ed0aa0f2a0755b8644302d1c40e76', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-a45f-7319-83e2-a3d4440c086f', 82, '2027-01-03 12:34:51.573747+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'members.create', '', '01a2db8b-a440-75d5-8c94-e40ba336b240', 'membership', '01a0d88f-7816-7729-bb86-4a4ec037976f', NULL, NULL, 'roles=owner', '\x496bfab5a6a3091215b69389a1b2c5138b5ed0aa0f2a0755b8644302d1c40e76', '\x48af0164798ccbe039c871c01f1c74cfa90d106e77bccf82466bea09b1fb262e', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-a4be-73d8-b746-5f6946b36a3f', 83, '2027-01-03 12:34:51.644276+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'organisations.create', '', '01a2db8b-a490-701a-8d01-5e65fc579444', 'organisation', '01a2db8b-a490-701a-8d01-5e65fc579444', NULL, NULL, '', '\x48af0164798ccbe039c871c01f1c74cfa90d106e77bccf82466bea09b1fb262e', '\x19cd1b300ed7f4d6581c300f7514d53eda9ead8bf0a0ec117ceeea3c3952b4cf', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-8e0b-710c-83a6-0641636212e9', 39, '2027-01-03 12:34:45.892262+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'directories.create', '', '00000000-0000-0000-0000-000000000000', 'directory', '01a2db8b-8deb-72ed-9fa9-3766e31a175b', NULL, NULL, '', '\xb4ac3b6650b23b81913ec6c332b6dfcfe780a75b6740779c57d07b685d99aad8', '\xca2e12aa6bee1904ee344e0fcc23670686cca33967933cc38b55b1601bc5deb2', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-8e23-77ba-a232-a4725e8efba7', 40, '2027-01-03 12:34:45.919862+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'invitations.create', '', '01a2db8b-7ff3-7069-a10e-95795f42b4de', 'invitation', '01a2db8b-8e21-749f-aba1-15fea9b9f44e', '01a2db8b-8e21-749f-aba1-15fea9b9f44e', NULL, 'roles=user', '\xca2e12aa6bee1904ee344e0fcc23670686cca33967933cc38b55b1601bc5deb2', '\xcae256a3c474b45e6def5087ad31b37d863d2f110dec1c19aad7d261bee33e01', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-8f3d-73f7-a2d4-55d04469095b', 42, '2027-01-03 12:34:46.162351+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'roles.create', '', '01a2db8b-7f95-7363-83b9-ab60806c1832', 'role', '01a2db8b-8f12-74aa-a434-b0ee92ea5977', NULL, NULL, 'key=auditor' || chr(10) || 'permissions=' || chr(10) || 'invitable=false', '\xe6ed5d2b5e0d91094c38b3783d02258bd07bbfa25977f5ae8ab3bf32f48fddc5', '\x9eb6705d31241cc021ea6e9775bcf3dc14c1e3e06a555a7d3a2cdf3b7b9c0de3', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-8f80-74da-b636-c7198fe3b667', 43, '2027-01-03 12:34:46.260876+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'invitations.create', '', '01a2db8b-7ff3-7069-a10e-95795f42b4de', 'invitation', '01a2db8b-8f7c-7065-8189-afcbb484e32c', '01a2db8b-8f7c-7065-8189-afcbb484e32c', NULL, 'roles=user' || chr(10) || 'application_roles=auditor', '\x9eb6705d31241cc021ea6e9775bcf3dc14c1e3e06a555a7d3a2cdf3b7b9c0de3', '\x1bc40aabc464f93dd3ff74ef64c02eb5c34a5345776d076b5988668e098a0519', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-927d-777c-a0bc-b7851b245ae1', 45, '2027-01-03 12:34:47.016948+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'directories.update', '', '00000000-0000-0000-0000-000000000000', 'directory', '01a2db8b-8deb-72ed-9fa9-3766e31a175b', NULL, NULL, 'field=resource_key', '\x6217112dd22fac1b39cff3bd1601bd3f542bcf42661063860eae7eda23220f36', '\xcfc46bf8a3d167da63ca56ae0982e06f42f04bb900b7266595112a8cdbd65d37', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-9309-7363-baff-bbc83b4fa6aa', 48, '2027-01-03 12:34:47.147337+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'roles.create', '', '01a2db8b-9292-7690-ad6c-aca85d86933e', 'role', '01a2db8b-92eb-7611-8268-b164797e2c2d', NULL, NULL, 'key=clerk' || chr(10) || 'permissions=organisations.read members.read' || chr(10) || 'invitable=false', '\xb2c7ef3170353f743372d99c22bf0c4b4ad74d65d01591ee66fdb9f0dfc3530d', '\xad704f23e797e3ec45eb9afba653ee4926b05e549b5c65b08a3da61dfc1cc15a', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-934d-76e8-8601-8655e08ec2d2', 49, '2027-01-03 12:34:47.205164+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'applications.create', '', '01a2db8b-9292-7690-ad6c-aca85d86933e', 'application', '01a2db8b-9325-7665-b3db-649bec3773af', NULL, NULL, '', '\xad704f23e797e3ec45eb9afba653ee4926b05e549b5c65b08a3da61dfc1cc15a', '\xd8aa2629c83bfe1ea5057459518c9b3efd582485e5f31c56d133e5899f69884b', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-9399-7284-a63c-19cb17eb1232', 50, '2027-01-03 12:34:47.29932+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'roles.create', '', '01a2db8b-9292-7690-ad6c-aca85d86933e', 'role', '01a2db8b-9383-776b-8e06-8ed8427316c9', NULL, NULL, 'key=editor' || chr(10) || 'permissions=pages.edit' || chr(10) || 'invitable=false', '\xd8aa2629c83bfe1ea5057459518c9b3efd582485e5f31c56d133e5899f69884b', '\xec2ef2e50f68dc8dd91476794698c293358eada202dcaad03babcd78d158e42f', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-9435-7396-84e0-b63b5032f141', 51, '2027-01-03 12:34:47.457836+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'service_accounts.create', '', '00000000-0000-0000-0000-000000000000', 'service_account', '01a2db8b-9416-7591-bb66-554178583c84', NULL, NULL, '', '\xec2ef2e50f68dc8dd91476794698c293358eada202dcaad03babcd78d158e42f', '\x79804413f828fc1f639a734070edb1afc827b424c60ae0f461a9de2f56b257c4', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-9483-72c9-9dbe-11b856ab92f6', 52, '2027-01-03 12:34:47.509409+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'members.create', '', '01a2db8b-9292-7690-ad6c-aca85d86933e', 'membership', '01a2db8b-9416-7591-bb66-554178583c84', NULL, NULL, 'roles=clerk', '\x79804413f828fc1f639a734070edb1afc827b424c60ae0f461a9de2f56b257c4', '\x374e9204d98987c16c75045ae1770c297d2825d76e5e6ad5b58d39c68dbedbe7', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-94e9-77e6-b54b-23247c5fcfaa', 53, '2027-01-03 12:34:47.618404+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'group_mappings.create', '', '01a2db8b-9292-7690-ad6c-aca85d86933e', 'group_mapping', '01a2db8b-94c5-77b8-a6bf-6d36ba76023d', NULL, NULL, 'group=Clerks' || chr(10) || 'roles=clerk' || chr(10) || 'gaining=0' || chr(10) || 'losing=0', '\x374e9204d98987c16c75045ae1770c297d2825d76e5e6ad5b58d39c68dbedbe7', '\x7404c1ea65c9d7f96455f2f57114f043e0ed5325147fd14d1a86502bc23a6db1', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-9520-77bf-8400-5a8050adf41b', 54, '2027-01-03 12:34:47.701767+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'invitations.create', '', '01a2db8b-9292-7690-ad6c-aca85d86933e', 'invitation', '01a2db8b-951c-73eb-a84d-da7e9f2570cd', '01a2db8b-951c-73eb-a84d-da7e9f2570cd', NULL, 'roles=clerk', '\x7404c1ea65c9d7f96455f2f57114f043e0ed5325147fd14d1a86502bc23a6db1', '\xb01381ae1a007a6241c7a8ff6709a4ae47b87ff2e0d828fc8289d1f5ca302fc4', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-96c5-7751-b559-cd4cb2f7a1b0', 55, '2027-01-03 12:34:48.065801+00', NULL, 'usher', NULL, 'members.create', '', '01a2db8b-9292-7690-ad6c-aca85d86933e', 'membership', '49b024ce-ffb7-4e9b-adf7-0e84c0cd68a0', NULL, NULL, 'roles=clerk', '\xb01381ae1a007a6241c7a8ff6709a4ae47b87ff2e0d828fc8289d1f5ca302fc4', '\x98b954e83959f50ad1c643826d9fc1e9f96408a80bc41d2ebf3504a62b89d079', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-96c5-7751-b559-cd4d55c1f94f', 56, '2027-01-03 12:34:48.065801+00', NULL, 'usher', NULL, 'members.create', '', '01a2db8b-9292-7690-ad6c-aca85d86933e', 'membership', '1f508135-7e51-48c3-9f84-7ec1e3b96fbb', NULL, NULL, 'roles=clerk', '\x98b954e83959f50ad1c643826d9fc1e9f96408a80bc41d2ebf3504a62b89d079', '\x6973352a7c8a364871dbbddca90a8ae31c34acebb4c8437a9a73415cc362be8a', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-96c5-7751-b559-cd4eca508daf', 57, '2027-01-03 12:34:48.065801+00', NULL, 'usher', NULL, 'users.import', '', '00000000-0000-0000-0000-000000000000', 'user', '49b024ce-ffb7-4e9b-adf7-0e84c0cd68a0', NULL, NULL, 'source=old', '\x6973352a7c8a364871dbbddca90a8ae31c34acebb4c8437a9a73415cc362be8a', '\xbbc01a26e96e56820b5e971be8182f47a15278d69c813641525ecd8d6212d310', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-96c5-7751-b559-cd4fd1bdeca9', 58, '2027-01-03 12:34:48.065801+00', NULL, 'usher', NULL, 'users.import', '', '00000000-0000-0000-0000-000000000000', 'user', '1f508135-7e51-48c3-9f84-7ec1e3b96fbb', NULL, NULL, 'source=old', '\xbbc01a26e96e56820b5e971be8182f47a15278d69c813641525ecd8d6212d310', '\x20c9fe1590fdff4f1e335a4675626f3582997c6dc62c261b6cf0187404cdd307', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-979d-7331-a530-a8d81c0ed42c', 59, '2027-01-03 12:34:48.340634+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'directories.update', '', '00000000-0000-0000-0000-000000000000', 'directory', '01a2db8b-8deb-72ed-9fa9-3766e31a175b', NULL, NULL, 'field=scim_token', '\x20c9fe1590fdff4f1e335a4675626f3582997c6dc62c261b6cf0187404cdd307', '\x57484875f50b7cb866ee69b97c4c39e4bd5bc1b8dcf984ce1b1c6050cf2d2c29', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-97e5-774b-a442-eb01be415878', 60, '2027-01-03 12:34:48.37284+00', '01a2db8b-8deb-72ed-9fa9-3766e31a175b', 'service_account', NULL, 'users.provision', '', '00000000-0000-0000-0000-000000000000', 'user', '34a75e36-6eb2-46f9-8f66-bbb1063d3dd7', NULL, NULL, 'field=provisioned_by_id', '\x57484875f50b7cb866ee69b97c4c39e4bd5bc1b8dcf984ce1b1c6050cf2d2c29', '\x766381c93796c5a1db4be9d51f1c8fd15374546f4734818d7991a2fe994689cd', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-97fc-7024-a6b5-02a49761bae0', 61, '2027-01-03 12:34:48.422602+00', '01a2db8b-8deb-72ed-9fa9-3766e31a175b', 'service_account', NULL, 'users.provision', '', '00000000-0000-0000-0000-000000000000', 'user', '53bbc7a8-da9e-4128-958e-fc6384d41129', NULL, NULL, 'field=provisioned_by_id', '\x766381c93796c5a1db4be9d51f1c8fd15374546f4734818d7991a2fe994689cd', '\x42a6af2e9c2ce0579972d4a734ed497837102e2c07d378c2ab9fb5d2e4966c06', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-9861-729f-8527-ed21df47cb34', 62, '2027-01-03 12:34:48.492703+00', '01a2db8b-8deb-72ed-9fa9-3766e31a175b', 'service_account', NULL, 'users.suspend', '', '00000000-0000-0000-0000-000000000000', 'user', '53bbc7a8-da9e-4128-958e-fc6384d41129', NULL, NULL, '', '\x42a6af2e9c2ce0579972d4a734ed497837102e2c07d378c2ab9fb5d2e4966c06', '\xe3d3626cc14a45b65294c3b35df04899179e29c4f243eb98ba18ccac903abc30', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-986b-74ec-b4c5-3f007bdb3ee0', 63, '2027-01-03 12:34:48.531949+00', '01a2db8b-8deb-72ed-9fa9-3766e31a175b', 'service_account', NULL, 'groups.create', '', '00000000-0000-0000-0000-000000000000', 'group', '01a2db8b-985e-7306-929a-fd97b9cc2870', NULL, NULL, 'added=2' || chr(10) || 'removed=0' || chr(10) || 'added_ids=34a75e36-6eb2-46f9-8f66-bbb1063d3dd7 53bbc7a8-da9e-4128-958e-fc6384d41129', '\xe3d3626cc14a45b65294c3b35df04899179e29c4f243eb98ba18ccac903abc30', '\xe1f78b9768ed11b9cbfd18799d90af69b1d527237c9d72b62773ea86e80222b9', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-98eb-7567-a44a-e311d700b867', 64, '2027-01-03 12:34:48.563446+00', '01a2db8b-8deb-72ed-9fa9-3766e31a175b', 'service_account', NULL, 'members.create', '', '01a2db8b-9292-7690-ad6c-aca85d86933e', 'membership', '34a75e36-6eb2-46f9-8f66-bbb1063d3dd7', NULL, NULL, 'roles=clerk', '\xe1f78b9768ed11b9cbfd18799d90af69b1d527237c9d72b62773ea86e80222b9', '\x563d130998d5d159b90ceb6fe2a2159399d355d34a7fc85994b75e23e4f86803', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-9bd7-744e-bda4-85a949297710', 65, '2027-01-03 12:34:49.412501+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'applications.update', '', '01a2db8b-9292-7690-ad6c-aca85d86933e', 'application', '01a2db8b-9325-7665-b3db-649bec3773af', NULL, NULL, 'callback_hosts access_url' || chr(10) || 'settings=callback_hosts access_url', '\x563d130998d5d159b90ceb6fe2a2159399d355d34a7fc85994b75e23e4f86803', '\x12b01a3de1698789a64a6d31c192235c5bdc98f6f7a4e52196631597a7f71e95', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-9c29-77dc-8169-5c140ee4d62f', 66, '2027-01-03 12:34:49.478832+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'applications.grant_access', '', '01a2db8b-9292-7690-ad6c-aca85d86933e', 'application_access', '49b024ce-ffb7-4e9b-adf7-0e84c0cd68a0', NULL, NULL, 'application=01a2db8b-9325-7665-b3db-649bec3773af' || chr(10) || 'roles=editor', '\x12b01a3de1698789a64a6d31c192235c5bdc98f6f7a4e52196631597a7f71e95', '\x91dcb106eeceb564b27d2422c7e397073a6abb26c3f863dc8d3e3beecb73f0ac', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-9db4-77e3-a3d7-a134992a8a49', 68, '2027-01-03 12:34:49.874293+00', '1e948d8c-eae9-4067-a495-71266a35764d', 'person', NULL, 'invitations.accept', '', '01a0d88f-7b65-769c-b4dd-cac0f477b15f', 'membership', '1e948d8c-eae9-4067-a495-71266a35764d', '01a2db8b-9c80-7393-8725-027c6c5f753e', NULL, 'roles=user', '\x86cebf66ce412d09574ff03e50689b1d68e6dbd3d9c3768fa9d94ae86a974faa', '\x8b902e409aa0a797dac2bd144593c53686ee1afc407759d619dbe691d4da1db5', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-9ec5-719e-9b83-019742f3f9fa', 69, '2027-01-03 12:34:50.150236+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'applications.grant_access', '', '01a0d88f-7b65-769c-b4dd-cac0f477b15f', 'application_access', '1e948d8c-eae9-4067-a495-71266a35764d', NULL, NULL, 'application=1059d4f8-5e36-87d6-a1da-dbdb90c15833' || chr(10) || 'roles=chief', '\x8b902e409aa0a797dac2bd144593c53686ee1afc407759d619dbe691d4da1db5', '\x4ed8280ea4014a445659e9ff76505ff5737f611e0ba954e906cc5be10a024f2a', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-9eee-7104-bf73-fd05915bbf18', 70, '2027-01-03 12:34:50.200068+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'access_reviews.create', '', '01a0d88f-7b65-769c-b4dd-cac0f477b15f', 'organisation', '01a0d88f-7b65-769c-b4dd-cac0f477b15f', NULL, NULL, 'review=01a2db8b-9eeb-736e-8ec2-e90d04ff2847', '\x4ed8280ea4014a445659e9ff76505ff5737f611e0ba954e906cc5be10a024f2a', '\xfe76bc8b5024834a29a4d1cdc92c3f1e3599cacb7b093c6ab56ab13d2812c13f', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-a06c-7307-bca0-c379a0f31be7', 71, '2027-01-03 12:34:50.55773+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'access_reviews.decide', '', '01a0d88f-7b65-769c-b4dd-cac0f477b15f', 'membership', '1e948d8c-eae9-4067-a495-71266a35764d', NULL, NULL, 'review=01a2db8b-9eeb-736e-8ec2-e90d04ff2847' || chr(10) || 'decision=keep', '\xfe76bc8b5024834a29a4d1cdc92c3f1e3599cacb7b093c6ab56ab13d2812c13f', '\xdc023e21fc329733ed1982a7a8713a59967fc2513e97ae8333ea7bb5236e8e36', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-a08d-7058-8184-2b27e3d08f8a', 72, '2027-01-03 12:34:50.622724+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'access_reviews.close', '', '01a0d88f-7b65-769c-b4dd-cac0f477b15f', 'organisation', '01a0d88f-7b65-769c-b4dd-cac0f477b15f', NULL, NULL, 'review=01a2db8b-9eeb-736e-8ec2-e90d04ff2847', '\xdc023e21fc329733ed1982a7a8713a59967fc2513e97ae8333ea7bb5236e8e36', '\x3c84c0808ec1ea653f4eebb1965a1b01936d583daf4880d37afa5ef3d523e735', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-a110-73c6-b5eb-ed0685e53f29', 73, '2027-01-03 12:34:50.747694+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'access_reviews.create', '', '01a0d88f-7b65-769c-b4dd-cac0f477b15f', 'organisation', '01a0d88f-7b65-769c-b4dd-cac0f477b15f', NULL, NULL, 'review=01a2db8b-a10c-769f-9556-a313775445fd', '\x3c84c0808ec1ea653f4eebb1965a1b01936d583daf4880d37afa5ef3d523e735', '\x997b53588540cf2309f9a0fdae4f8421f03932c94394c2609563baf14de81a8d', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-a215-72bd-aa53-da69208ea684', 74, '2027-01-03 12:34:50.978956+00', '01a2db8b-8deb-72ed-9fa9-3766e31a175b', 'service_account', NULL, 'users.provision', '', '00000000-0000-0000-0000-000000000000', 'user', 'b49ea4fa-07b9-4bd7-8928-cf47c0ae4670', NULL, NULL, 'field=provisioned_by_id', '\x997b53588540cf2309f9a0fdae4f8421f03932c94394c2609563baf14de81a8d', '\xfafccab393aff1fe0e68b57a8d65088f01c792ba41f6d28d0ca084aa459b78eb', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-a37b-70ac-9104-846165f678c4', 79, '2027-01-03 12:34:51.332846+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'organisations.archive', '', '01a2db8b-a311-71bd-8ba9-99fb5bac2e88', 'organisation', '01a2db8b-a311-71bd-8ba9-99fb5bac2e88', NULL, NULL, '', '\x39504f32d85d854ec8c3839c1ace39435ed52acedb689ea5e16df6286ac83518', '\x00aa1b9d12872d348bb616d20255edf7b9c07681f8b03666eaea0b9614d1fd89', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-a9f2-7299-b0e6-b44fb843e57d', 93, '2027-01-03 12:34:53.013288+00', 'f2b2730b-5a52-4784-9d88-80cf1e857a91', 'person', NULL, 'members.create', '', '01a2db8b-a440-75d5-8c94-e40ba336b240', 'membership', '01a2db8b-a9a1-7760-bfc3-7c8f00cf1711', NULL, NULL, 'roles=user', '\x7add269bf6c454e6a1ff8717a0b071c347b74dde7fca42eda877239caf522fee', '\xbf168ca7fa283e12557e38a0235f410db778770f8b4931698e433fd4c16485a5', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-aa2f-772a-9050-8dc5a8ce8b51', 94, '2027-01-03 12:34:53.062351+00', 'f2b2730b-5a52-4784-9d88-80cf1e857a91', 'person', NULL, 'applications.grant_access', '', '01a2db8b-a440-75d5-8c94-e40ba336b240', 'application_access', '01a2db8b-a9a1-7760-bfc3-7c8f00cf1711', NULL, NULL, 'application=01a2db8b-a88e-7419-94c3-a23bd5665184' || chr(10) || 'roles=head', '\xbf168ca7fa283e12557e38a0235f410db778770f8b4931698e433fd4c16485a5', '\xc63d7583a5edb0bb0777825f9f7483250472b00ff4c2429c6a5778a75ee2fd09', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-ab95-75c8-9df5-cf91d6087a98', 97, '2027-01-03 12:34:53.441097+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'social_providers.create', '', '00000000-0000-0000-0000-000000000000', 'social_provider', '01a2db8b-ab66-740b-900a-204d21befde3', NULL, NULL, '', '\x6aa2807057a0e348ebaa4362a083d46f57af81b8da194422b3744e74072b2d1e', '\xf7551726b979f43301dbb2c75b8cde1d0980f713000f60be607a937c732722b4', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-abb6-76b7-a57e-f6452fd48d83', 98, '2027-01-03 12:34:53.489759+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'invitations.create', '', '01a2db8b-a490-701a-8d01-5e65fc579444', 'invitation', '01a2db8b-abb4-7567-8e57-4f362862e5ab', '01a2db8b-abb4-7567-8e57-4f362862e5ab', NULL, 'roles=user', '\xf7551726b979f43301dbb2c75b8cde1d0980f713000f60be607a937c732722b4', '\x5b17ccc0c17921afe90c78aba46fecf2ec64e6cd3279ddea9081a50b0cc874be', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-acb5-7279-9adb-7225edaa1a23', 100, '2027-01-03 12:34:53.741037+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'invitations.create', '', '01a2db8b-a490-701a-8d01-5e65fc579444', 'invitation', '01a2db8b-acb0-75c8-ae81-0f7d027b68fe', '01a2db8b-acb0-75c8-ae81-0f7d027b68fe', NULL, 'roles=user', '\xb82ffac85ff2254426b62a704039834bd749a461c89ec934591f588896547446', '\xf4ea6e5db50603baa71d903a4cbf20181ae323bfdcaf15a63b1aa9ffc26877bb', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-ade3-7474-8844-6ac57cd7caa4', 101, '2027-01-03 12:34:54.021499+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'organisations.create', '', '01a2db8b-add2-760e-937b-fc8efd657f6b', 'organisation', '01a2db8b-add2-760e-937b-fc8efd657f6b', NULL, NULL, '', '\xf4ea6e5db50603baa71d903a4cbf20181ae323bfdcaf15a63b1aa9ffc26877bb', '\x45a51ec181275884691be8a04674dbba2c7add3d3ca647e76a2260cb201f0990', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-adf1-740c-b1b3-00ce7316aa6f', 102, '2027-01-03 12:34:54.021499+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'members.create', '', '01a2db8b-add2-760e-937b-fc8efd657f6b', 'membership', '01a0d88f-7816-7729-bb86-4a4ec037976f', NULL, NULL, 'roles=owner', '\x45a51ec181275884691be8a04674dbba2c7add3d3ca647e76a2260cb201f0990', '\x47879712cb13a024d2422fd545106320879b4a21030be64abad158fab85f2609', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-ae28-7258-96e4-59e9e0431325', 103, '2027-01-03 12:34:54.109394+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'invitations.create', '', '01a2db8b-add2-760e-937b-fc8efd657f6b', 'invitation', '01a2db8b-ae1f-710e-94b4-633affafc36c', '01a2db8b-ae1f-710e-94b4-633affafc36c', NULL, 'roles=admin', '\x47879712cb13a024d2422fd545106320879b4a21030be64abad158fab85f2609', '\x179853fba724251fe8a3bf745c44b0a017a722112004f0f4eead2fd54674c671', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-a51e-7705-80ad-fc7ef95fc367', 84, '2027-01-03 12:34:51.796462+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'invitations.create', '', '01a2db8b-a440-75d5-8c94-e40ba336b240', 'invitation', '01a2db8b-a51a-70ec-88c2-0710af02d765', '01a2db8b-a51a-70ec-88c2-0710af02d765', NULL, 'roles=owner', '\x19cd1b300ed7f4d6581c300f7514d53eda9ead8bf0a0ec117ceeea3c3952b4cf', '\xecd9ad6a735082c0dcfdaf1e5bcf897f2e3485b9909f11507bc34ce0371fe8ad', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-a6d4-7601-800e-287a247e210f', 85, '2027-01-03 12:34:52.203895+00', 'f2b2730b-5a52-4784-9d88-80cf1e857a91', 'person', NULL, 'invitations.accept', '', '01a2db8b-a440-75d5-8c94-e40ba336b240', 'membership', 'f2b2730b-5a52-4784-9d88-80cf1e857a91', '01a2db8b-a51a-70ec-88c2-0710af02d765', NULL, 'roles=owner', '\xecd9ad6a735082c0dcfdaf1e5bcf897f2e3485b9909f11507bc34ce0371fe8ad', '\x14b1c918b01a784e3a6eb0c31c26dae7f8b00a6c12073c35ffb95825b329605b', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-a804-76ae-a839-1b79e3a267ad', 86, '2027-01-03 12:34:52.490232+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'members.update', '', '01a2db8b-a440-75d5-8c94-e40ba336b240', 'membership', 'f2b2730b-5a52-4784-9d88-80cf1e857a91', NULL, NULL, 'changed=attributes' || chr(10) || 'before=owner' || chr(10) || 'roles=owner', '\x14b1c918b01a784e3a6eb0c31c26dae7f8b00a6c12073c35ffb95825b329605b', '\xa838ceb1b65e76e20752be8d4a37b274a410ac6abb9dd0314c8f280f616339b8', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-a872-7201-8041-f97e769b3b16', 87, '2027-01-03 12:34:52.584383+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'organisations.update', '', '01a2db8b-a440-75d5-8c94-e40ba336b240', 'organisation', '01a2db8b-a440-75d5-8c94-e40ba336b240', NULL, NULL, 'attributes reserved_roles' || chr(10) || 'settings=reserved_roles attributes' || chr(10) || 'roles=approver' || chr(10) || 'before=', '\xa838ceb1b65e76e20752be8d4a37b274a410ac6abb9dd0314c8f280f616339b8', '\x521e43ec041aa95f04ca65c5e9da76023adc90657abdc5db7d5503ab91c167dd', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-a8b9-70ab-81da-a63b71215b0b', 88, '2027-01-03 12:34:52.686577+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'applications.create', '', '00000000-0000-0000-0000-000000000000', 'application', '01a2db8b-a88e-7419-94c3-a23bd5665184', NULL, NULL, '', '\x521e43ec041aa95f04ca65c5e9da76023adc90657abdc5db7d5503ab91c167dd', '\xae92a0a7e60ba7f7771130b5b384c99d4d3617bf730f54843a94fb4f1e7c6e21', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-a8e5-769f-b91f-943f1d1bfc3b', 89, '2027-01-03 12:34:52.753793+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'roles.create', '', '00000000-0000-0000-0000-000000000000', 'role', '01a2db8b-a8d1-752e-a95a-2c0f0f13b445', NULL, NULL, 'key=head' || chr(10) || 'permissions=entries.read' || chr(10) || 'invitable=false' || chr(10) || 'given_below=true' || chr(10) || 'applies_below=true', '\xae92a0a7e60ba7f7771130b5b384c99d4d3617bf730f54843a94fb4f1e7c6e21', '\xce4c7ad6fc7e8c98fa251eb3594f530bc720e20fa25251af5fb4e42d69faf6ef', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-a926-7313-9a5e-e735e40a9182', 90, '2027-01-03 12:34:52.793063+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'applications.book', '', '01a2db8b-a440-75d5-8c94-e40ba336b240', 'application', '01a2db8b-a88e-7419-94c3-a23bd5665184', NULL, NULL, '', '\xce4c7ad6fc7e8c98fa251eb3594f530bc720e20fa25251af5fb4e42d69faf6ef', '\xa1dd27cc730d183c1591d0d1fc1f905fcc950e8f42e8266d6e36a076124a8c98', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-a975-72a0-b95f-f0004eca46bf', 91, '2027-01-03 12:34:52.867143+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'applications.grant_access', '', '01a2db8b-a440-75d5-8c94-e40ba336b240', 'application_access', 'f2b2730b-5a52-4784-9d88-80cf1e857a91', NULL, NULL, 'application=01a2db8b-a88e-7419-94c3-a23bd5665184' || chr(10) || 'roles=head', '\xa1dd27cc730d183c1591d0d1fc1f905fcc950e8f42e8266d6e36a076124a8c98', '\x330206cc154b3c3ac450fd766150879d1edef4cf6480f735d0bf8c893e1c9377', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-a9be-720e-af0f-ce7fa7dd94ab', 92, '2027-01-03 12:34:52.976081+00', 'f2b2730b-5a52-4784-9d88-80cf1e857a91', 'person', NULL, 'service_accounts.create', '', '01a2db8b-a440-75d5-8c94-e40ba336b240', 'service_account', '01a2db8b-a9a1-7760-bfc3-7c8f00cf1711', NULL, NULL, '', '\x330206cc154b3c3ac450fd766150879d1edef4cf6480f735d0bf8c893e1c9377', '\x7add269bf6c454e6a1ff8717a0b071c347b74dde7fca42eda877239caf522fee', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-aa66-758d-8ae9-f5a3296eab1b', 95, '2027-01-03 12:34:53.133385+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'applications.create', '', '00000000-0000-0000-0000-000000000000', 'application', '01a2db8b-aa4d-770f-9bcb-4b8f0cb47079', NULL, NULL, '', '\xc63d7583a5edb0bb0777825f9f7483250472b00ff4c2429c6a5778a75ee2fd09', '\x44207eea46241c172e9cc5877605a1d9f0734a45afceca14de3f806b55901cc4', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-aa98-7558-ba26-18d358349aa0', 96, '2027-01-03 12:34:53.177047+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'applications.grant_access', '', '01a2db8b-a440-75d5-8c94-e40ba336b240', 'application_access', 'f2b2730b-5a52-4784-9d88-80cf1e857a91', NULL, NULL, 'application=01a2db8b-aa4d-770f-9bcb-4b8f0cb47079' || chr(10) || 'roles=user', '\x44207eea46241c172e9cc5877605a1d9f0734a45afceca14de3f806b55901cc4', '\x6aa2807057a0e348ebaa4362a083d46f57af81b8da194422b3744e74072b2d1e', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-b0d3-7798-bfda-c87c66434d17', 107, '2027-01-03 12:34:54.788444+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'templates.update', '', '01a2db8b-7f95-7363-83b9-ab60806c1832', 'template', NULL, NULL, NULL, 'template=invitation-new-user' || chr(10) || 'language=en' || chr(10) || 'version=1', '\x83d7c7b179a72fda0f04fcc89f5bf29020bb62f3b540564d5193fcbf3762069b', '\xa91d1f355a7ec1d894ed2713c887cddb61436a3ae72132eab4a192215e31d2e8', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-b125-70b0-b964-7575bb4acfc5', 108, '2027-01-03 12:34:54.873733+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'senders.update', '', '01a2db8b-7f95-7363-83b9-ab60806c1832', 'sender', NULL, NULL, NULL, 'version=1', '\xa91d1f355a7ec1d894ed2713c887cddb61436a3ae72132eab4a192215e31d2e8', '\x2af969c6698594a559cbb7e9c8a2ab7a91ae71347143b0573c25677ae7aebc52', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-b14e-7304-8eb1-287a1455bb99', 109, '2027-01-03 12:34:54.918995+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'suppressions.create', '', '00000000-0000-0000-0000-000000000000', 'suppression', '01a2db8b-b141-74c5-bcb1-81a784aa7e79', NULL, NULL, 'suppression_reason=manual', '\x2af969c6698594a559cbb7e9c8a2ab7a91ae71347143b0573c25677ae7aebc52', '\x139e71450ae66d804ee69c50e15140b5a38648428353f092617449a5c0958d60', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-b16c-75af-a8cc-f45be5d8af51', 110, '2027-01-03 12:34:54.948524+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'invitations.create', '', '01a2db8b-7ff3-7069-a10e-95795f42b4de', 'invitation', '01a2db8b-b166-703d-8e43-4f03c30fffdb', '01a2db8b-b166-703d-8e43-4f03c30fffdb', NULL, 'roles=teacher', '\x139e71450ae66d804ee69c50e15140b5a38648428353f092617449a5c0958d60', '\x393da89f2c17badc1ec77770f995fea63bc2540abc7e41167e511317cf9a5522', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-b1b8-73bb-b0ea-ba5d9c25c8a8', 111, '2027-01-03 12:34:55.025121+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'invitations.create', '', '01a2db8b-7ff3-7069-a10e-95795f42b4de', 'invitation', '01a2db8b-b1b2-7475-bf1f-7301eac49f38', '01a2db8b-b1b2-7475-bf1f-7301eac49f38', NULL, 'roles=teacher', '\x393da89f2c17badc1ec77770f995fea63bc2540abc7e41167e511317cf9a5522', '\xff1e1ff55e3fa2813e0c828edaa15b01fee8f86ae16695dd9437a4c18d0cede3', true);
INSERT INTO organisation.audit_records VALUES ('01a2db8b-bcd9-76cc-af63-ce27888161c8', NULL, '2027-01-03 12:34:57.86639+00', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', NULL, 'invitations.create', '', '01a2db8b-7ff3-7069-a10e-95795f42b4de', 'invitation', '01a2db8b-bcd2-74be-8d15-002135612070', '01a2db8b-bcd2-74be-8d15-002135612070', NULL, 'roles=teacher', NULL, NULL, true);
INSERT INTO organisation.bookings VALUES ('01a2db8b-a88e-7419-94c3-a23bd5665184', '01a2db8b-a440-75d5-8c94-e40ba336b240', '2027-01-03 12:34:52.793063+00');
INSERT INTO organisation.directories VALUES ('01a2db8b-8deb-72ed-9fa9-3766e31a175b', 3, 'staff.example', 'Entra', NULL, 0, NULL);
INSERT INTO organisation.directory_groups VALUES ('01a2db8b-985e-7306-929a-fd97b9cc2870', '01a2db8b-8deb-72ed-9fa9-3766e31a175b', 'Clerks', 'clerks', '', 2, '2027-01-03 12:34:48.531949+00', '2027-01-03 12:34:48.531949+00');
INSERT INTO organisation.directory_losses VALUES ('01a2db8b-8deb-72ed-9fa9-3766e31a175b', '53bbc7a8-da9e-4128-958e-fc6384d41129', '2027-01-03 12:34:48.549304+00');
INSERT INTO organisation.directory_losses VALUES ('01a2db8b-8deb-72ed-9fa9-3766e31a175b', 'b49ea4fa-07b9-4bd7-8928-cf47c0ae4670', '2027-01-03 12:34:51.120301+00');
INSERT INTO organisation.event_cursors VALUES ('notification', 3, 5427063686759773184, 1798979638558826, 0);
INSERT INTO organisation.event_cursors VALUES ('identity', 18, 8724052497189014528, 1798979638558826, 0);
INSERT INTO organisation.event_log VALUES ('01a2d665-1cbd-70f5-a6e2-07e84ccfd997', 1, 5554405896611810304, 'organisation.application_access.withdrawn.v1', '01a0d88f-7b65-769c-b4dd-cac0f477b15f', '\x0a2431303539643466382d356533362d383764362d613164612d646264623930633135383333122430316130643838662d376236352d373639632d623464642d6361633066343737623135661a2464386665643261622d366636662d343366332d626536372d363137386666376432626131', '00-649f64fdbc7c23c6aa12cde84914c37c-eabd584b7719794c-01', '2027-01-02 12:34:40.445239+00');
INSERT INTO organisation.event_log VALUES ('01a2db8b-8769-7234-8d2c-a2a4a98bb4a4', 2, 814032693614482560, 'organisation.application.updated.v1', '01a2db8b-83e3-77cb-a4e6-20d470fe2906', '\x0a2430316132646238622d383365332d373763622d613465362d323064343730666532393036122430316132646238622d376639352d373336332d383362392d616236303830366331383332', '00-ba238506f44e8c1621af8d4e1b7dca39-e5f9885773cbb547-01', '2027-01-03 12:34:44.201979+00');
INSERT INTO organisation.event_log VALUES ('01a2db8b-9bd0-75c6-88f9-f8508a5968ea', 3, 4050067043731811840, 'organisation.application.updated.v1', '01a2db8b-9325-7665-b3db-649bec3773af', '\x0a2430316132646238622d393332352d373636352d623364622d363439626563333737336166122430316132646238622d393239322d373639302d616436632d616361383564383639333365', '00-1d4bbb4fba9fb30583b9f67ab0e86877-5261b875e9b3813f-01', '2027-01-03 12:34:49.424033+00');
INSERT INTO organisation.event_log VALUES ('01a2db8b-a36c-71da-96e1-253b795b7874', 4, 8550931308773496832, 'organisation.organisation.archived.v1', '01a2db8b-a311-71bd-8ba9-99fb5bac2e88', '\x0a2430316132646238622d613331312d373162642d386261392d393966623562616332653838', '00-015e740d9177a22a31c558efeeab2890-d72787f73b296a0f-01', '2027-01-03 12:34:51.372421+00');
INSERT INTO organisation.event_log VALUES ('01a2db8b-a804-76ae-a839-1b78486b2679', 5, 3070679605452256256, 'organisation.membership.updated.v1', '01a2db8b-a440-75d5-8c94-e40ba336b240', '\x0a2430316132646238622d613434302d373564352d386339342d653430626133333662323430122466326232373330622d356135322d343738342d396438382d383063663165383537613931', '00-99a17adc0a43c1fc2865cc978ecfc108-daecfd1695effc7b-01', '2027-01-03 12:34:52.54856+00');
INSERT INTO organisation.event_log VALUES ('01a2db8b-b02a-73e1-a575-0ce8bae9e6a4', 6, 8645526801633390592, 'organisation.organisation.suspended.v1', '01a2db8b-add2-760e-937b-fc8efd657f6b', '\x0a2430316132646238622d616464322d373630652d393337622d666338656664363537663662', '00-160e83868dfc731cfdf4de9a5eff143f-0cdfbaa024e44a13-01', '2027-01-03 12:34:54.634156+00');
INSERT INTO organisation.event_log_bounds VALUES (1, 6, 0, 0);
INSERT INTO organisation.facts VALUES ('01a0d88f-7816-7729-bb86-4a4ec037976f', '00000000-0000-0000-0000-000000000000', 'member_set', '01a0d88f-7ac9-710d-a47a-73c2e3fd04a9', '2026-09-25 12:34:36.87335+00');
INSERT INTO organisation.facts VALUES ('01a0d88f-7b65-769c-b4dd-cac0f477b15f', '00000000-0000-0000-0000-000000000000', 'id_used', '01a0d88f-7b6e-76c0-a518-2cd6eb27fd60', '2026-09-25 12:34:37.019468+00');
INSERT INTO organisation.facts VALUES ('01a0d88f-7816-7729-bb86-4a4ec037976f', '01a0d88f-7b65-769c-b4dd-cac0f477b15f', 'member_set', '01a0d88f-7b7f-7629-a34f-ae24b5109c67', '2026-09-25 12:34:37.05527+00');
INSERT INTO organisation.facts VALUES ('01a0d88f-7dae-76eb-912a-26b8050d00f5', '00000000-0000-0000-0000-000000000000', 'id_used', '01a0d88f-7dce-75ec-9fca-251bc624362c', '2026-09-25 12:34:37.614136+00');
INSERT INTO organisation.facts VALUES ('01a0d88f-7dae-76eb-912a-26b8050d00f5', '00000000-0000-0000-0000-000000000000', 'application_removed', '01a0d88f-7e04-765a-81f0-39a90050492b', '2026-09-25 12:34:37.662777+00');
INSERT INTO organisation.facts VALUES ('1059d4f8-5e36-87d6-a1da-dbdb90c15833', '00000000-0000-0000-0000-000000000000', 'id_used', '01a0d88f-7ea4-76bb-a34d-5562baa2c4b7', '2026-09-25 12:34:37.801419+00');
INSERT INTO organisation.facts VALUES ('d8fed2ab-6f6f-43f3-be67-6178ff7d2ba1', '01a0d88f-7b65-769c-b4dd-cac0f477b15f', 'access_withdrawn:1059d4f8-5e36-87d6-a1da-dbdb90c15833', '01a2d665-1cbd-70f5-a6e2-07e90a531885', '2027-01-02 12:34:40.445384+00');
INSERT INTO organisation.facts VALUES ('01a2db8b-7f95-7363-83b9-ab60806c1832', '00000000-0000-0000-0000-000000000000', 'id_used', '01a2db8b-7f9f-71fa-8363-c48a7cb7e078', '2027-01-03 12:34:42.175143+00');
INSERT INTO organisation.facts VALUES ('01a0d88f-7816-7729-bb86-4a4ec037976f', '01a2db8b-7f95-7363-83b9-ab60806c1832', 'member_set', '01a2db8b-7fc3-717f-88f8-e1e405bd1f52', '2027-01-03 12:34:42.243065+00');
INSERT INTO organisation.facts VALUES ('01a2db8b-7ff3-7069-a10e-95795f42b4de', '00000000-0000-0000-0000-000000000000', 'id_used', '01a2db8b-7ff9-7110-97fe-cf532d2368c8', '2027-01-03 12:34:42.268475+00');
INSERT INTO organisation.facts VALUES ('01a2db8b-83e3-77cb-a4e6-20d470fe2906', '00000000-0000-0000-0000-000000000000', 'id_used', '01a2db8b-8414-7589-abd8-3cdae7db26d5', '2027-01-03 12:34:43.299564+00');
INSERT INTO organisation.facts VALUES ('01a2db8b-891e-725f-8a63-8dba1b932885', '00000000-0000-0000-0000-000000000000', 'id_used', '01a2db8b-892a-7469-b45b-c9ad13aa1f73', '2027-01-03 12:34:44.611589+00');
INSERT INTO organisation.facts VALUES ('01a2db8b-9292-7690-ad6c-aca85d86933e', '00000000-0000-0000-0000-000000000000', 'id_used', '01a2db8b-92a2-763f-9148-67778e343f45', '2027-01-03 12:34:47.039316+00');
INSERT INTO organisation.facts VALUES ('01a0d88f-7816-7729-bb86-4a4ec037976f', '01a2db8b-9292-7690-ad6c-aca85d86933e', 'member_set', '01a2db8b-92b5-70fc-8b3c-41dc433067c8', '2027-01-03 12:34:47.093706+00');
INSERT INTO organisation.facts VALUES ('01a2db8b-9325-7665-b3db-649bec3773af', '00000000-0000-0000-0000-000000000000', 'id_used', '01a2db8b-934d-76e8-8601-865464cbdb4f', '2027-01-03 12:34:47.205164+00');
INSERT INTO organisation.facts VALUES ('01a2db8b-9416-7591-bb66-554178583c84', '00000000-0000-0000-0000-000000000000', 'id_used', '01a2db8b-9435-7396-84e0-b63c61fb1935', '2027-01-03 12:34:47.457836+00');
INSERT INTO organisation.facts VALUES ('01a2db8b-9416-7591-bb66-554178583c84', '01a2db8b-9292-7690-ad6c-aca85d86933e', 'member_set', '01a2db8b-9482-70cf-a5d7-99fa7edc65f1', '2027-01-03 12:34:47.554824+00');
INSERT INTO organisation.facts VALUES ('1f508135-7e51-48c3-9f84-7ec1e3b96fbb', '00000000-0000-0000-0000-000000000000', 'user_imported:old', '01a2db8b-96bc-73a2-bfff-668b289f7c53', '2027-01-03 12:34:48.065801+00');
INSERT INTO organisation.facts VALUES ('49b024ce-ffb7-4e9b-adf7-0e84c0cd68a0', '00000000-0000-0000-0000-000000000000', 'user_imported:old', '01a2db8b-96bc-73a2-bfff-668ae75acac1', '2027-01-03 12:34:48.065801+00');
INSERT INTO organisation.facts VALUES ('1f508135-7e51-48c3-9f84-7ec1e3b96fbb', '01a2db8b-9292-7690-ad6c-aca85d86933e', 'member_set', '01a2db8b-96c5-7751-b559-cd4b80f6b78c', '2027-01-03 12:34:48.133502+00');
INSERT INTO organisation.facts VALUES ('49b024ce-ffb7-4e9b-adf7-0e84c0cd68a0', '01a2db8b-9292-7690-ad6c-aca85d86933e', 'member_set', '01a2db8b-96c5-7751-b559-cd4ab82cea0a', '2027-01-03 12:34:48.133502+00');
INSERT INTO organisation.facts VALUES ('34a75e36-6eb2-46f9-8f66-bbb1063d3dd7', '01a2db8b-9292-7690-ad6c-aca85d86933e', 'member_set', '01a2db8b-98eb-7567-a44a-e3108324c73a', '2027-01-03 12:34:48.683173+00');
INSERT INTO organisation.facts VALUES ('49b024ce-ffb7-4e9b-adf7-0e84c0cd68a0', '01a2db8b-9292-7690-ad6c-aca85d86933e', 'access_webhook:01a2db8b-9325-7665-b3db-649bec3773af', '01a2db8b-9c26-7424-a611-fee7136f29f4', '2027-01-03 12:34:49.510887+00');
INSERT INTO organisation.facts VALUES ('01a2db8b-a2e7-7526-bb5c-86db97664095', '00000000-0000-0000-0000-000000000000', 'id_used', '01a2db8b-a303-7745-a905-24cce636aaae', '2027-01-03 12:34:51.253008+00');
INSERT INTO organisation.facts VALUES ('01a2db8b-a311-71bd-8ba9-99fb5bac2e88', '00000000-0000-0000-0000-000000000000', 'id_used', '01a2db8b-a318-7379-8a4f-1c7afba1aa02', '2027-01-03 12:34:51.276923+00');
INSERT INTO organisation.facts VALUES ('01a0d88f-7816-7729-bb86-4a4ec037976f', '01a2db8b-a311-71bd-8ba9-99fb5bac2e88', 'member_set', '01a2db8b-a326-72d2-90ad-8304ee8d8617', '2027-01-03 12:34:51.302846+00');
INSERT INTO organisation.facts VALUES ('01a2db8b-a440-75d5-8c94-e40ba336b240', '00000000-0000-0000-0000-000000000000', 'id_used', '01a2db8b-a44a-7276-9b1f-d6bb76eb2d2d', '2027-01-03 12:34:51.573747+00');
INSERT INTO organisation.facts VALUES ('01a0d88f-7816-7729-bb86-4a4ec037976f', '01a2db8b-a440-75d5-8c94-e40ba336b240', 'member_set', '01a2db8b-a45f-7319-83e2-a3d3cc39e4b7', '2027-01-03 12:34:51.615464+00');
INSERT INTO organisation.facts VALUES ('01a2db8b-a490-701a-8d01-5e65fc579444', '00000000-0000-0000-0000-000000000000', 'id_used', '01a2db8b-a4a7-735d-8947-09e488bc7c94', '2027-01-03 12:34:51.644276+00');
INSERT INTO organisation.facts VALUES ('01a2db8b-a88e-7419-94c3-a23bd5665184', '00000000-0000-0000-0000-000000000000', 'id_used', '01a2db8b-a8b9-70ab-81da-a63a84a68c23', '2027-01-03 12:34:52.686577+00');
INSERT INTO organisation.facts VALUES ('01a2db8b-a9a1-7760-bfc3-7c8f00cf1711', '00000000-0000-0000-0000-000000000000', 'id_used', '01a2db8b-a9bf-76b6-9656-0234dc261c58', '2027-01-03 12:34:52.976081+00');
INSERT INTO organisation.facts VALUES ('01a2db8b-a9a1-7760-bfc3-7c8f00cf1711', '01a2db8b-a440-75d5-8c94-e40ba336b240', 'credential_added', '01a2db8b-a9e9-735a-a7e5-c249a17bae9e', '2027-01-03 12:34:53.013288+00');
INSERT INTO organisation.facts VALUES ('01a2db8b-a9a1-7760-bfc3-7c8f00cf1711', '01a2db8b-a440-75d5-8c94-e40ba336b240', 'member_set', '01a2db8b-a9e9-735a-a7e5-c24bdd7a7a24', '2027-01-03 12:34:53.033914+00');
INSERT INTO organisation.facts VALUES ('01a2db8b-aa4d-770f-9bcb-4b8f0cb47079', '00000000-0000-0000-0000-000000000000', 'id_used', '01a2db8b-aa66-758d-8ae9-f5a2f3ebb4a3', '2027-01-03 12:34:53.133385+00');
INSERT INTO organisation.facts VALUES ('01a2db8b-add2-760e-937b-fc8efd657f6b', '00000000-0000-0000-0000-000000000000', 'id_used', '01a2db8b-ade3-7474-8844-6ac3bed376bd', '2027-01-03 12:34:54.021499+00');
INSERT INTO organisation.facts VALUES ('01a0d88f-7816-7729-bb86-4a4ec037976f', '01a2db8b-add2-760e-937b-fc8efd657f6b', 'member_set', '01a2db8b-adf1-740c-b1b3-00cd8b14bb1a', '2027-01-03 12:34:54.065488+00');
INSERT INTO organisation.facts VALUES ('01a2db8b-b055-74de-9b86-73182911a5c1', '00000000-0000-0000-0000-000000000000', 'id_used', '01a2db8b-b07c-7422-8824-6f6b879c0b53', '2027-01-03 12:34:54.6869+00');
INSERT INTO organisation.failed_callbacks VALUES ('01a2db8b-8814-74b7-8793-718558e8f66d', '01a2db8b-83e3-77cb-a4e6-20d470fe2906', 'invitation.revoked', NULL, '01a2db8b-87a7-7222-bf9b-94e081e20799', 'organisation.callbacks', 'organisation.invitation.callback.v1', '\x0a2430316132646238622d383761372d373232322d626639622d393465303831653230373939122430316132646238622d376666332d373036392d613130652d3935373935663432623464651a077265766f6b6564', 1, 'the application answered 410: it does not want this callback', '2027-01-03 12:34:44.372828+00', '2027-01-03 12:34:44.405154+00', false);
INSERT INTO organisation.failed_callbacks VALUES ('01a2db8b-9c26-7424-a611-fee7136f29f4', '01a2db8b-9325-7665-b3db-649bec3773af', 'access.changed', '49b024ce-ffb7-4e9b-adf7-0e84c0cd68a0', NULL, 'organisation.access-callbacks', 'organisation.application.callback.v1', '\x0a2430316132646238622d393332352d373636352d623364622d363439626563333737336166122434396230323463652d666662372d346539622d616466372d306538346330636436386130', 1, 'the application answered 410: it does not want this callback', '2027-01-03 12:34:49.51114+00', '2027-01-03 12:34:49.543265+00', false);
INSERT INTO organisation.feed_entries VALUES (7, '2026-09-25 12:34:37.733821+00', 'role', '00000000-0000-0000-0000-000000000000', NULL, '01a0d88f-7dc4-741e-a1b1-897930e2c22d', NULL, false, true, NULL);
INSERT INTO organisation.feed_entries VALUES (8, '2026-12-14 12:34:38.905475+00', 'application', '00000000-0000-0000-0000-000000000000', NULL, '1059d4f8-5e36-87d6-a1da-dbdb90c15833', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (9, '2026-12-14 12:34:38.905475+00', 'role', '00000000-0000-0000-0000-000000000000', NULL, '01a0d88f-7e8f-715b-b192-9d445feaec1f', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (10, '2026-12-14 12:34:38.905475+00', 'role', '00000000-0000-0000-0000-000000000000', NULL, '01a0d88f-7eb4-7610-b7e4-4ea3e4bea0bb', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (11, '2026-12-14 12:34:38.905475+00', 'application_access', '01a0d88f-7b65-769c-b4dd-cac0f477b15f', 'd8fed2ab-6f6f-43f3-be67-6178ff7d2ba1', '1059d4f8-5e36-87d6-a1da-dbdb90c15833', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (12, '2027-01-02 12:34:40.20002+00', 'invitation', '01a0d88f-7b65-769c-b4dd-cac0f477b15f', NULL, '01a2748c-43b0-708c-a023-40db835e176a', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (13, '2027-01-03 12:34:41.968356+00', 'invitation', '01a0d88f-7b65-769c-b4dd-cac0f477b15f', NULL, '01a2748c-43b0-708c-a023-40db835e176a', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (14, '2027-01-03 12:34:41.968356+00', 'application_access', '01a0d88f-7b65-769c-b4dd-cac0f477b15f', 'd8fed2ab-6f6f-43f3-be67-6178ff7d2ba1', '1059d4f8-5e36-87d6-a1da-dbdb90c15833', NULL, false, true, NULL);
INSERT INTO organisation.feed_entries VALUES (15, '2027-01-03 12:34:41.968356+00', 'invitation', '01a0d88f-7b65-769c-b4dd-cac0f477b15f', NULL, '01a2d665-1cf1-713a-9214-9fccb9ad8872', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (16, '2027-01-03 12:34:43.053177+00', 'invitation', '01a0d88f-7b65-769c-b4dd-cac0f477b15f', NULL, '01a2d665-1cf1-713a-9214-9fccb9ad8872', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (17, '2027-01-03 12:34:43.053177+00', 'organisation', '01a2db8b-7f95-7363-83b9-ab60806c1832', NULL, NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (18, '2027-01-03 12:34:43.053177+00', 'membership', '01a2db8b-7f95-7363-83b9-ab60806c1832', '01a0d88f-7816-7729-bb86-4a4ec037976f', NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (19, '2027-01-03 12:34:43.053177+00', 'organisation', '01a2db8b-7ff3-7069-a10e-95795f42b4de', NULL, NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (20, '2027-01-03 12:34:43.053177+00', 'role', '01a2db8b-7f95-7363-83b9-ab60806c1832', NULL, '01a2db8b-8010-77d1-a4f7-1a0cce8942f8', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (21, '2027-01-03 12:34:43.053177+00', 'invitation', '01a2db8b-7f95-7363-83b9-ab60806c1832', NULL, '01a2db8b-8041-7545-8971-b599fadc72e3', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (22, '2027-01-03 12:34:43.053177+00', 'membership', '01a2db8b-7f95-7363-83b9-ab60806c1832', '544ce449-dcf6-4655-9742-b67ec830b652', NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (23, '2027-01-03 12:34:43.053177+00', 'invitation', '01a2db8b-7ff3-7069-a10e-95795f42b4de', NULL, '01a2db8b-820e-7434-848a-79facfee95b9', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (24, '2027-01-03 12:34:44.086795+00', 'invitation', '01a2db8b-7ff3-7069-a10e-95795f42b4de', NULL, '01a2db8b-820e-7434-848a-79facfee95b9', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (25, '2027-01-03 12:34:44.086795+00', 'membership', '01a2db8b-7ff3-7069-a10e-95795f42b4de', '098e1c8a-f4b3-4731-8411-ca57c8b5f609', NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (26, '2027-01-03 12:34:44.086795+00', 'application', '01a2db8b-7f95-7363-83b9-ab60806c1832', NULL, '01a2db8b-83e3-77cb-a4e6-20d470fe2906', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (27, '2027-01-03 12:34:44.086795+00', 'role', '01a2db8b-7f95-7363-83b9-ab60806c1832', NULL, '01a2db8b-83e9-764f-aed8-9df4c25948e7', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (28, '2027-01-03 12:34:44.086795+00', 'application_access', '01a2db8b-7ff3-7069-a10e-95795f42b4de', '098e1c8a-f4b3-4731-8411-ca57c8b5f609', '01a2db8b-83e3-77cb-a4e6-20d470fe2906', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (29, '2027-01-03 12:34:45.136433+00', 'application', '01a2db8b-7f95-7363-83b9-ab60806c1832', NULL, '01a2db8b-83e3-77cb-a4e6-20d470fe2906', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (30, '2027-01-03 12:34:45.136433+00', 'invitation', '01a2db8b-7ff3-7069-a10e-95795f42b4de', NULL, '01a2db8b-87a7-7222-bf9b-94e081e20799', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (31, '2027-01-03 12:34:45.136433+00', 'organisation', '01a2db8b-891e-725f-8a63-8dba1b932885', NULL, NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (32, '2027-01-03 12:34:45.136433+00', 'invitation', '01a2db8b-891e-725f-8a63-8dba1b932885', NULL, '01a2db8b-896d-7454-9b4a-454d7d4d45a4', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (33, '2027-01-03 12:34:45.136433+00', 'membership', '01a2db8b-891e-725f-8a63-8dba1b932885', '6dd26d80-715c-4ad0-a205-820d2cb8c4c1', NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (34, '2027-01-03 12:34:46.17632+00', 'organisation', '01a2db8b-891e-725f-8a63-8dba1b932885', NULL, NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (35, '2027-01-03 12:34:46.17632+00', 'invitation', '01a2db8b-7ff3-7069-a10e-95795f42b4de', NULL, '01a2db8b-8e21-749f-aba1-15fea9b9f44e', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (36, '2027-01-03 12:34:47.218679+00', 'role', '01a2db8b-7f95-7363-83b9-ab60806c1832', NULL, '01a2db8b-8f12-74aa-a434-b0ee92ea5977', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (37, '2027-01-03 12:34:47.218679+00', 'invitation', '01a2db8b-7ff3-7069-a10e-95795f42b4de', NULL, '01a2db8b-8f7c-7065-8189-afcbb484e32c', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (38, '2027-01-03 12:34:47.218679+00', 'organisation', '01a2db8b-9292-7690-ad6c-aca85d86933e', NULL, NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (39, '2027-01-03 12:34:47.218679+00', 'membership', '01a2db8b-9292-7690-ad6c-aca85d86933e', '01a0d88f-7816-7729-bb86-4a4ec037976f', NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (40, '2027-01-03 12:34:47.218679+00', 'role', '01a2db8b-9292-7690-ad6c-aca85d86933e', NULL, '01a2db8b-92eb-7611-8268-b164797e2c2d', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (41, '2027-01-03 12:34:48.269561+00', 'application', '01a2db8b-9292-7690-ad6c-aca85d86933e', NULL, '01a2db8b-9325-7665-b3db-649bec3773af', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (42, '2027-01-03 12:34:48.269561+00', 'role', '01a2db8b-9292-7690-ad6c-aca85d86933e', NULL, '01a2db8b-9336-743e-9c3f-cc5156cdfacc', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (43, '2027-01-03 12:34:48.269561+00', 'role', '01a2db8b-9292-7690-ad6c-aca85d86933e', NULL, '01a2db8b-9383-776b-8e06-8ed8427316c9', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (44, '2027-01-03 12:34:48.269561+00', 'membership', '01a2db8b-9292-7690-ad6c-aca85d86933e', '01a2db8b-9416-7591-bb66-554178583c84', NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (45, '2027-01-03 12:34:48.269561+00', 'invitation', '01a2db8b-9292-7690-ad6c-aca85d86933e', NULL, '01a2db8b-951c-73eb-a84d-da7e9f2570cd', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (46, '2027-01-03 12:34:48.269561+00', 'membership', '01a2db8b-9292-7690-ad6c-aca85d86933e', '49b024ce-ffb7-4e9b-adf7-0e84c0cd68a0', NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (47, '2027-01-03 12:34:48.269561+00', 'membership', '01a2db8b-9292-7690-ad6c-aca85d86933e', '1f508135-7e51-48c3-9f84-7ec1e3b96fbb', NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (48, '2027-01-03 12:34:49.299062+00', 'membership', '01a2db8b-9292-7690-ad6c-aca85d86933e', '34a75e36-6eb2-46f9-8f66-bbb1063d3dd7', NULL, NULL, false, false, '01a2db8b-8deb-72ed-9fa9-3766e31a175b');
INSERT INTO organisation.feed_entries VALUES (49, '2027-01-03 12:34:50.339165+00', 'application', '01a2db8b-9292-7690-ad6c-aca85d86933e', NULL, '01a2db8b-9325-7665-b3db-649bec3773af', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (50, '2027-01-03 12:34:50.339165+00', 'application_access', '01a2db8b-9292-7690-ad6c-aca85d86933e', '49b024ce-ffb7-4e9b-adf7-0e84c0cd68a0', '01a2db8b-9325-7665-b3db-649bec3773af', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (51, '2027-01-03 12:34:50.339165+00', 'invitation', '01a0d88f-7b65-769c-b4dd-cac0f477b15f', NULL, '01a2db8b-9c80-7393-8725-027c6c5f753e', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (52, '2027-01-03 12:34:50.339165+00', 'membership', '01a0d88f-7b65-769c-b4dd-cac0f477b15f', '1e948d8c-eae9-4067-a495-71266a35764d', NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (53, '2027-01-03 12:34:50.339165+00', 'application_access', '01a0d88f-7b65-769c-b4dd-cac0f477b15f', '1e948d8c-eae9-4067-a495-71266a35764d', '1059d4f8-5e36-87d6-a1da-dbdb90c15833', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (54, '2027-01-03 12:34:51.370541+00', 'organisation', '01a2db8b-a311-71bd-8ba9-99fb5bac2e88', NULL, NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (55, '2027-01-03 12:34:51.370541+00', 'membership', '01a2db8b-a311-71bd-8ba9-99fb5bac2e88', '01a0d88f-7816-7729-bb86-4a4ec037976f', NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (56, '2027-01-03 12:34:52.424178+00', 'organisation', '01a2db8b-a311-71bd-8ba9-99fb5bac2e88', NULL, NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (57, '2027-01-03 12:34:52.424178+00', 'organisation', '01a2db8b-a440-75d5-8c94-e40ba336b240', NULL, NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (58, '2027-01-03 12:34:52.424178+00', 'membership', '01a2db8b-a440-75d5-8c94-e40ba336b240', '01a0d88f-7816-7729-bb86-4a4ec037976f', NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (59, '2027-01-03 12:34:52.424178+00', 'organisation', '01a2db8b-a490-701a-8d01-5e65fc579444', NULL, NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (60, '2027-01-03 12:34:52.424178+00', 'invitation', '01a2db8b-a440-75d5-8c94-e40ba336b240', NULL, '01a2db8b-a51a-70ec-88c2-0710af02d765', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (61, '2027-01-03 12:34:52.424178+00', 'membership', '01a2db8b-a440-75d5-8c94-e40ba336b240', 'f2b2730b-5a52-4784-9d88-80cf1e857a91', NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (62, '2027-01-03 12:34:53.448313+00', 'membership', '01a2db8b-a440-75d5-8c94-e40ba336b240', 'f2b2730b-5a52-4784-9d88-80cf1e857a91', NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (63, '2027-01-03 12:34:53.448313+00', 'organisation', '01a2db8b-a440-75d5-8c94-e40ba336b240', NULL, NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (64, '2027-01-03 12:34:53.448313+00', 'organisation', '01a2db8b-a490-701a-8d01-5e65fc579444', NULL, NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (65, '2027-01-03 12:34:53.448313+00', 'application', '00000000-0000-0000-0000-000000000000', NULL, '01a2db8b-a88e-7419-94c3-a23bd5665184', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (66, '2027-01-03 12:34:53.448313+00', 'role', '00000000-0000-0000-0000-000000000000', NULL, '01a2db8b-a8a3-7411-8c57-97284ed97105', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (67, '2027-01-03 12:34:53.448313+00', 'role', '00000000-0000-0000-0000-000000000000', NULL, '01a2db8b-a8d1-752e-a95a-2c0f0f13b445', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (68, '2027-01-03 12:34:53.448313+00', 'application_access', '01a2db8b-a440-75d5-8c94-e40ba336b240', 'f2b2730b-5a52-4784-9d88-80cf1e857a91', '01a2db8b-a88e-7419-94c3-a23bd5665184', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (69, '2027-01-03 12:34:53.448313+00', 'membership', '01a2db8b-a440-75d5-8c94-e40ba336b240', '01a2db8b-a9a1-7760-bfc3-7c8f00cf1711', NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (70, '2027-01-03 12:34:53.448313+00', 'application_access', '01a2db8b-a440-75d5-8c94-e40ba336b240', '01a2db8b-a9a1-7760-bfc3-7c8f00cf1711', '01a2db8b-a88e-7419-94c3-a23bd5665184', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (71, '2027-01-03 12:34:53.448313+00', 'application', '00000000-0000-0000-0000-000000000000', NULL, '01a2db8b-aa4d-770f-9bcb-4b8f0cb47079', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (72, '2027-01-03 12:34:53.448313+00', 'role', '00000000-0000-0000-0000-000000000000', NULL, '01a2db8b-aa5c-7342-9185-e4e61341234b', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (73, '2027-01-03 12:34:53.448313+00', 'application_access', '01a2db8b-a440-75d5-8c94-e40ba336b240', 'f2b2730b-5a52-4784-9d88-80cf1e857a91', '01a2db8b-aa4d-770f-9bcb-4b8f0cb47079', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (74, '2027-01-03 12:34:54.476941+00', 'invitation', '01a2db8b-a490-701a-8d01-5e65fc579444', NULL, '01a2db8b-abb4-7567-8e57-4f362862e5ab', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (75, '2027-01-03 12:34:54.476941+00', 'invitation', '01a2db8b-a490-701a-8d01-5e65fc579444', NULL, '01a2db8b-acb0-75c8-ae81-0f7d027b68fe', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (76, '2027-01-03 12:34:54.476941+00', 'organisation', '01a2db8b-add2-760e-937b-fc8efd657f6b', NULL, NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (77, '2027-01-03 12:34:54.476941+00', 'membership', '01a2db8b-add2-760e-937b-fc8efd657f6b', '01a0d88f-7816-7729-bb86-4a4ec037976f', NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (78, '2027-01-03 12:34:54.476941+00', 'invitation', '01a2db8b-add2-760e-937b-fc8efd657f6b', NULL, '01a2db8b-ae1f-710e-94b4-633affafc36c', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (79, '2027-01-03 12:34:54.476941+00', 'membership', '01a2db8b-add2-760e-937b-fc8efd657f6b', '5e8a83df-78eb-4911-a8bf-53f1f51238f6', NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (80, '2027-01-03 12:34:55.509362+00', 'organisation', '01a2db8b-add2-760e-937b-fc8efd657f6b', NULL, NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (81, '2027-01-03 12:34:55.509362+00', 'invitation', '01a2db8b-7ff3-7069-a10e-95795f42b4de', NULL, '01a2db8b-b166-703d-8e43-4f03c30fffdb', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (82, '2027-01-03 12:34:55.509362+00', 'invitation', '01a2db8b-7ff3-7069-a10e-95795f42b4de', NULL, '01a2db8b-b1b2-7475-bf1f-7301eac49f38', NULL, false, false, NULL);
INSERT INTO organisation.feed_queue OVERRIDING SYSTEM VALUE VALUES (110, 'invitation', '01a2db8b-7ff3-7069-a10e-95795f42b4de', NULL, '01a2db8b-bcd2-74be-8d15-002135612070', NULL, false, NULL);
INSERT INTO organisation.formats VALUES (2, '-- Each column has a constant default or none, so no row is rewritten. The table is locked for a moment.' || chr(10) || '' || chr(10) || '-- True if the organisations below can see and use the application.' || chr(10) || 'ALTER TABLE applications ADD COLUMN for_organisations_below boolean NOT NULL DEFAULT true;' || chr(10) || '' || chr(10) || '-- The form of an application''s tokens, and the application that its access tokens are for. Null means itself.' || chr(10) || 'ALTER TABLE applications ADD COLUMN has_id_token_claims boolean NOT NULL DEFAULT false;' || chr(10) || 'ALTER TABLE applications ADD COLUMN has_jwt_access_tokens boolean NOT NULL DEFAULT false;' || chr(10) || 'ALTER TABLE applications ADD COLUMN api_application_id uuid;' || chr(10) || '' || chr(10) || '-- True if everybody can create an account on the sign-in page of the application.' || chr(10) || 'ALTER TABLE applications ADD COLUMN has_registration boolean NOT NULL DEFAULT false;' || chr(10) || '' || chr(10) || '-- The keys of the roles in its application that an invitation offers.' || chr(10) || 'ALTER TABLE invitations ADD COLUMN application_roles text NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- The fields that invitations must have, and the text for links that do not work.' || chr(10) || 'ALTER TABLE organisations ADD COLUMN required_fields varchar(64) NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE organisations ADD COLUMN help_text text NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- True if the organisations below can give this role of an application. Null means: only while it is the default' || chr(10) || '-- role.' || chr(10) || 'ALTER TABLE roles ADD COLUMN given_below boolean;' || chr(10) || '' || chr(10) || '-- The invitations whose newest mail has not gone out. Building the index locks the table for writing: about a second' || chr(10) || '-- for a million invitations.' || chr(10) || 'CREATE INDEX invitations_unsent ON invitations (updated_at) WHERE state = ''pending'' AND delivery_state = ''queued'';' || chr(10) || '' || chr(10) || '-- The parts of an uploaded file that were left out: the first lines without a person, their number, and the first' || chr(10) || '-- unknown languages.' || chr(10) || 'ALTER TABLE invitation_imports ADD COLUMN skipped_lines text NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE invitation_imports ADD COLUMN skipped_line_count integer NOT NULL DEFAULT 0;' || chr(10) || 'ALTER TABLE invitation_imports ADD COLUMN unknown_languages text NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- The keys of the roles that a checked row gives, and true if a person must confirm them.' || chr(10) || 'ALTER TABLE invitation_import_rows ADD COLUMN roles text NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE invitation_import_rows ADD COLUMN needs_confirmation boolean NOT NULL DEFAULT false;' || chr(10) || '' || chr(10) || '-- The name of the row''s organisation. Empty for the organisation of the import.' || chr(10) || 'ALTER TABLE invitation_import_rows ADD COLUMN organisation_name text NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- The look of an organisation, and the hours for which its links work. Empty texts and 0 are inherited.' || chr(10) || 'ALTER TABLE organisations ADD COLUMN colour varchar(7) NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE organisations ADD COLUMN time_zone varchar(64) NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE organisations ADD COLUMN logo_id uuid;' || chr(10) || 'ALTER TABLE organisations ADD COLUMN life_hours integer NOT NULL DEFAULT 0;' || chr(10) || '' || chr(10) || '-- Each new logo has a new identifier, so that browsers can keep it.' || chr(10) || 'CREATE TABLE logos (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    png bytea NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- Memberships that somebody has removed. They are kept for a day, so that the removal can be undone.' || chr(10) || 'CREATE TABLE removals (' || chr(10) || '    subject_id uuid NOT NULL,' || chr(10) || '    organisation_id uuid NOT NULL,' || chr(10) || '    state varchar(16) NOT NULL,' || chr(10) || '    is_service_account boolean NOT NULL,' || chr(10) || '    roles text NOT NULL,' || chr(10) || '    application_roles text NOT NULL,' || chr(10) || '    valid_from timestamptz,' || chr(10) || '    expires_at timestamptz,' || chr(10) || '    joined_at timestamptz NOT NULL,' || chr(10) || '    removed_by uuid NOT NULL,' || chr(10) || '    removed_at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (subject_id, organisation_id)' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- The rules for sign-in, as levels: 0 inherits, 1 is the loosest. An exception may be looser than the inherited rule.' || chr(10) || 'ALTER TABLE organisations ADD COLUMN sign_in_factor integer NOT NULL DEFAULT 0;' || chr(10) || 'ALTER TABLE organisations ADD COLUMN is_factor_exception boolean NOT NULL DEFAULT false;' || chr(10) || 'ALTER TABLE organisations ADD COLUMN phone_number integer NOT NULL DEFAULT 0;' || chr(10) || 'ALTER TABLE organisations ADD COLUMN is_phone_exception boolean NOT NULL DEFAULT false;' || chr(10) || '' || chr(10) || '-- E.164; empty if the inviter has named none.' || chr(10) || 'ALTER TABLE invitations ADD COLUMN phone varchar(16) NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- The rule for password accounts, as a level like those for sign-in.' || chr(10) || 'ALTER TABLE organisations ADD COLUMN password_accounts integer NOT NULL DEFAULT 0;' || chr(10) || 'ALTER TABLE organisations ADD COLUMN is_password_exception boolean NOT NULL DEFAULT false;' || chr(10) || '' || chr(10) || '-- True if people of a directory can create an account. It is false while everybody can.' || chr(10) || 'ALTER TABLE applications ADD COLUMN has_directory_registration boolean NOT NULL DEFAULT false;' || chr(10) || '' || chr(10) || '-- A copy of the domains of the identity service''s directories, separated by spaces. A deleted directory has none.' || chr(10) || 'CREATE TABLE directories (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    version integer NOT NULL,' || chr(10) || '    domains text NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- The URL that is called when the access of people has changed; empty for none.' || chr(10) || 'ALTER TABLE applications ADD COLUMN access_url text NOT NULL DEFAULT '''';' || chr(10) || '', '0.5.0+cb3d498', 1);
INSERT INTO organisation.formats VALUES (4, '-- The emails about invitations that wait for their turn, or for their delivery''s outcome. `id` is that of the event.' || chr(10) || 'CREATE TABLE mail_queue (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    kind varchar(16) NOT NULL,' || chr(10) || '    invitation_id uuid NOT NULL,' || chr(10) || '    issue integer NOT NULL,' || chr(10) || '    organisation_id uuid NOT NULL,' || chr(10) || '    root_id uuid NOT NULL,' || chr(10) || '    is_bulk boolean NOT NULL,' || chr(10) || '    is_resend boolean NOT NULL,' || chr(10) || '    traceparent text,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    extended_at timestamptz NOT NULL,' || chr(10) || '    extend_at timestamptz,' || chr(10) || '    released_at timestamptz' || chr(10) || ');' || chr(10) || 'CREATE INDEX mail_queue_held ON mail_queue (is_bulk, root_id, id) WHERE released_at IS NULL;' || chr(10) || 'CREATE INDEX mail_queue_released ON mail_queue (released_at) WHERE released_at IS NOT NULL;' || chr(10) || 'CREATE INDEX mail_queue_extend ON mail_queue (extend_at) WHERE extend_at IS NOT NULL;' || chr(10) || 'CREATE INDEX mail_queue_invitation ON mail_queue (invitation_id);' || chr(10) || '' || chr(10) || '-- The copies that a full sync has found to differ from their originals.' || chr(10) || 'CREATE TABLE repairs (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    kind varchar(16) NOT NULL,' || chr(10) || '    due_at timestamptz NOT NULL,' || chr(10) || '    has_failed boolean NOT NULL,' || chr(10) || '    conflict_since timestamptz' || chr(10) || ');' || chr(10) || 'CREATE INDEX repairs_due ON repairs (has_failed, due_at);' || chr(10) || '' || chr(10) || '-- The progress of single and of bulk emails.' || chr(10) || 'CREATE TABLE mail_progress (' || chr(10) || '    is_bulk boolean NOT NULL PRIMARY KEY,' || chr(10) || '    version bigint NOT NULL,' || chr(10) || '    last_root_id uuid NOT NULL,' || chr(10) || '    overtaken_until timestamptz NOT NULL,' || chr(10) || '    moved_at timestamptz NOT NULL,' || chr(10) || '    recent double precision NOT NULL,' || chr(10) || '    measured double precision NOT NULL,' || chr(10) || '    measured_since timestamptz NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- The members whose open invitations a bulk change may have covered.' || chr(10) || 'CREATE TABLE settlement_queue (' || chr(10) || '    change_id uuid NOT NULL,' || chr(10) || '    subject_id uuid NOT NULL,' || chr(10) || '    organisation_id uuid NOT NULL,' || chr(10) || '    due_at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (change_id, subject_id, organisation_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX settlement_queue_due ON settlement_queue (due_at);' || chr(10) || '' || chr(10) || '-- The deletions of roots. A row outlives its root.' || chr(10) || 'CREATE TABLE root_deletions (' || chr(10) || '    organisation_id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    root_version integer NOT NULL,' || chr(10) || '    erases_accounts boolean NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    due_at timestamptz NOT NULL,' || chr(10) || '    attempted_at timestamptz,' || chr(10) || '    finished_at timestamptz' || chr(10) || ');' || chr(10) || 'CREATE INDEX root_deletions_due ON root_deletions (due_at) WHERE finished_at IS NULL;' || chr(10) || 'CREATE TABLE orphaned_accounts (' || chr(10) || '    organisation_id uuid NOT NULL REFERENCES root_deletions (organisation_id) ON DELETE CASCADE,' || chr(10) || '    user_id uuid NOT NULL,' || chr(10) || '    attempts integer NOT NULL,' || chr(10) || '    provisioned_by uuid,' || chr(10) || '    PRIMARY KEY (organisation_id, user_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX orphaned_accounts_next ON orphaned_accounts (organisation_id, attempts);' || chr(10) || '-- Writes to each table wait while its index is built: about a second for a million rows.' || chr(10) || 'CREATE INDEX removals_organisation ON removals (organisation_id);' || chr(10) || 'CREATE INDEX imported_memberships_organisation ON imported_memberships (organisation_id);' || chr(10) || 'CREATE INDEX lapsed_memberships_organisation ON lapsed_memberships (organisation_id);' || chr(10) || '' || chr(10) || '-- These columns have no default, so no row is rewritten, and their tables are locked only for a moment.' || chr(10) || 'ALTER TABLE people ADD COLUMN suspended_at timestamptz;' || chr(10) || 'ALTER TABLE group_queue ADD COLUMN deactivated_at timestamptz;' || chr(10) || 'ALTER TABLE people ADD COLUMN erasing_until timestamptz;' || chr(10) || 'ALTER TABLE directories ADD COLUMN unchecked_after uuid;' || chr(10) || 'ALTER TABLE group_mappings ADD COLUMN disabled_group_id uuid REFERENCES directory_groups (id) ON DELETE SET NULL;' || chr(10) || '' || chr(10) || 'ALTER TABLE invitations ADD COLUMN needs_link boolean NOT NULL DEFAULT false;' || chr(10) || 'ALTER TABLE invitations ADD COLUMN platform_callback_hash bytea;' || chr(10) || '' || chr(10) || '-- The mappings of a subtree that is moved or restored. The table is small, and locked while the index is built.' || chr(10) || 'CREATE INDEX group_mappings_of_organisation ON group_mappings (organisation_id);' || chr(10) || '-- So is group_mapping_changes, which holds one day. Release 0.3.0 leaves the column null.' || chr(10) || 'ALTER TABLE group_mapping_changes ADD COLUMN organisation_id uuid;' || chr(10) || 'CREATE INDEX group_mapping_changes_of_organisation ON group_mapping_changes (organisation_id);' || chr(10) || '' || chr(10) || '-- The words of applications'' names, to search by. Earlier releases do not write `indexed_name`, so a timer finds what' || chr(10) || '-- they have created or renamed. The table is small, and locked while the index is built.' || chr(10) || 'ALTER TABLE applications ADD COLUMN indexed_name text NOT NULL DEFAULT '''';' || chr(10) || 'CREATE INDEX applications_stale ON applications (id) WHERE indexed_name <> display_name;' || chr(10) || 'CREATE TABLE application_words (' || chr(10) || '    word bytea NOT NULL,' || chr(10) || '    application_id uuid NOT NULL REFERENCES applications (id) ON DELETE CASCADE,' || chr(10) || '    is_stale boolean NOT NULL,' || chr(10) || '    PRIMARY KEY (word, application_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX application_words_application ON application_words (application_id);' || chr(10) || '' || chr(10) || '-- Timers look for these few among thousands of directories.' || chr(10) || 'CREATE INDEX directories_unchecked ON directories (unchecked_after) WHERE unchecked_after IS NOT NULL;' || chr(10) || 'CREATE INDEX directories_mass_removal ON directories (mass_removal_at) WHERE mass_removal_at IS NOT NULL;' || chr(10) || '' || chr(10) || '-- Lookups among thousands of roots. Writes to each table wait while its index is built: seconds for a million rows.' || chr(10) || 'CREATE INDEX application_access_organisation ON application_access (organisation_id, subject_id);' || chr(10) || 'CREATE INDEX invitation_words_word ON invitation_words (word, organisation_id);' || chr(10) || 'CREATE INDEX organisations_sign_in_factor ON organisations (sign_in_factor) WHERE sign_in_factor > 1;' || chr(10) || 'CREATE INDEX organisations_phone_number ON organisations (phone_number) WHERE phone_number > 1;' || chr(10) || 'CREATE INDEX organisations_password_accounts ON organisations (password_accounts) WHERE password_accounts > 1;' || chr(10) || '' || chr(10) || '-- The claim `organisations` in people''s access tokens. No row is rewritten.' || chr(10) || 'ALTER TABLE applications ADD COLUMN has_organisations_claim boolean NOT NULL DEFAULT false;' || chr(10) || '' || chr(10) || '-- A client ID that is no UUID. The primary key is derived from it, so it needs no index. No row is rewritten.' || chr(10) || 'ALTER TABLE applications ADD COLUMN chosen_client_id text;' || chr(10) || '' || chr(10) || '-- The application''s roles that the role column of an import names. No row is rewritten.' || chr(10) || 'ALTER TABLE invitation_import_rows ADD COLUMN application_role_names text NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- The settings that a file of `usher apply` keeps with a key. No row is rewritten.' || chr(10) || 'ALTER TABLE resource_keys ADD COLUMN secret_version integer NOT NULL DEFAULT 0;' || chr(10) || 'ALTER TABLE resource_keys ADD COLUMN is_protected boolean NOT NULL DEFAULT false;' || chr(10) || '' || chr(10) || '-- When each role was granted. Release 0.3.0 leaves it null. No row is rewritten.' || chr(10) || 'ALTER TABLE application_access ADD COLUMN granted_at timestamptz;' || chr(10) || 'CREATE INDEX resource_keys_protected ON resource_keys (is_protected, resource_id);' || chr(10) || '' || chr(10) || '-- A row outlives its application until the last webhook is sent, so it has no foreign key.' || chr(10) || 'CREATE TABLE callback_rotations (' || chr(10) || '    application_id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    generation integer NOT NULL,' || chr(10) || '    secret bytea NOT NULL,' || chr(10) || '    earlier_generation integer NOT NULL,' || chr(10) || '    earlier_secret bytea NOT NULL,' || chr(10) || '    earlier_expires_at timestamptz' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- What the rules still need to know of pruned audit records.' || chr(10) || 'CREATE TABLE audit_facts (' || chr(10) || '    target_id uuid NOT NULL,' || chr(10) || '    organisation_id uuid NOT NULL,' || chr(10) || '    kind varchar(16) NOT NULL,' || chr(10) || '    record_id uuid NOT NULL,' || chr(10) || '    at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (target_id, organisation_id, kind)' || chr(10) || ');' || chr(10) || 'CREATE INDEX audit_facts_organisation ON audit_facts (organisation_id, kind);' || chr(10) || '' || chr(10) || '-- The languages of pruned invitations.' || chr(10) || 'CREATE TABLE pruned_locales (' || chr(10) || '    user_id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    locale text NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX failed_callbacks_invitation ON failed_callbacks (invitation_id) WHERE invitation_id IS NOT NULL;' || chr(10) || '' || chr(10) || '-- For erasures. Writes to each table wait while its index is built: seconds for a million rows.' || chr(10) || 'CREATE INDEX invitations_address ON invitations (email);' || chr(10) || 'CREATE INDEX invitation_import_rows_address ON invitation_import_rows (lower(email));' || chr(10) || 'CREATE INDEX invitation_import_rows_invitation ON invitation_import_rows (invitation_id)' || chr(10) || '    WHERE invitation_id IS NOT NULL;' || chr(10) || '' || chr(10) || '-- Access reviews. Their evidence outlives applications, memberships and accounts, so those have no foreign keys.' || chr(10) || 'CREATE TABLE access_reviews (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    organisation_id uuid NOT NULL,' || chr(10) || '    is_recursive boolean NOT NULL,' || chr(10) || '    application_id uuid,' || chr(10) || '    application_name text NOT NULL,' || chr(10) || '    starter_id uuid NOT NULL,' || chr(10) || '    state varchar(16) NOT NULL,' || chr(10) || '    repeat_months integer NOT NULL,' || chr(10) || '    version integer NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    due_at timestamptz NOT NULL,' || chr(10) || '    closed_at timestamptz,' || chr(10) || '    scan_at timestamptz,' || chr(10) || '    scan_organisation_id uuid,' || chr(10) || '    scan_after uuid,' || chr(10) || '    feed_position bigint NOT NULL,' || chr(10) || '    step_at timestamptz,' || chr(10) || '    ask_after uuid,' || chr(10) || '    remind_after uuid,' || chr(10) || '    reminded_at timestamptz,' || chr(10) || '    reported_at timestamptz' || chr(10) || ');' || chr(10) || 'CREATE INDEX access_reviews_organisation ON access_reviews (organisation_id, id);' || chr(10) || 'CREATE INDEX access_reviews_step ON access_reviews (step_at) WHERE step_at IS NOT NULL;' || chr(10) || 'CREATE TABLE access_review_items (' || chr(10) || '    review_id uuid NOT NULL REFERENCES access_reviews (id) ON DELETE CASCADE,' || chr(10) || '    id uuid NOT NULL,' || chr(10) || '    organisation_id uuid NOT NULL,' || chr(10) || '    subject_id uuid NOT NULL,' || chr(10) || '    reviewer_organisation_id uuid,' || chr(10) || '    reviewer_id uuid,' || chr(10) || '    priority bytea NOT NULL,' || chr(10) || '    rights bytea NOT NULL,' || chr(10) || '    decision varchar(16) NOT NULL,' || chr(10) || '    decider_id uuid,' || chr(10) || '    decided_at timestamptz,' || chr(10) || '    is_outdated boolean NOT NULL,' || chr(10) || '    PRIMARY KEY (review_id, id)' || chr(10) || ');' || chr(10) || 'CREATE UNIQUE INDEX access_review_items_member ON access_review_items (review_id, organisation_id, subject_id);' || chr(10) || 'CREATE INDEX access_review_items_subject ON access_review_items (subject_id, review_id);' || chr(10) || 'CREATE INDEX access_review_items_person ON access_review_items (review_id, reviewer_id);' || chr(10) || 'CREATE INDEX access_review_items_reviewer ON access_review_items (review_id, reviewer_organisation_id, priority, id);' || chr(10) || '' || chr(10) || '-- Finds the directory of a domain. Without `fastupdate`, no lookup has to read a list of recent changes.' || chr(10) || 'CREATE INDEX directories_domains ON directories USING gin (string_to_array(domains, '' '')) WITH (fastupdate = off);' || chr(10) || '' || chr(10) || '-- Only new tables, so this file locks nothing that is in use.' || chr(10) || '' || chr(10) || '-- Recent events that Usher''s own consumers depend on. Each gets its number and nonce after its commit.' || chr(10) || 'CREATE TABLE event_log (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    number bigint UNIQUE,' || chr(10) || '    nonce bigint,' || chr(10) || '    routing_key text NOT NULL,' || chr(10) || '    subject uuid NOT NULL,' || chr(10) || '    payload bytea NOT NULL,' || chr(10) || '    traceparent text,' || chr(10) || '    created_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX event_log_unnumbered ON event_log (id) WHERE number IS NULL;' || chr(10) || '' || chr(10) || '-- One row: the last event that was numbered, and the last that was pruned.' || chr(10) || 'CREATE TABLE event_log_bounds (' || chr(10) || '    id integer NOT NULL PRIMARY KEY,' || chr(10) || '    last_number bigint NOT NULL,' || chr(10) || '    pruned_number bigint NOT NULL,' || chr(10) || '    pruned_nonce bigint NOT NULL' || chr(10) || ');' || chr(10) || 'INSERT INTO event_log_bounds VALUES (1, 0, 0, 0);' || chr(10) || '' || chr(10) || '-- Events that the broker has confirmed, until their consumer is done with them.' || chr(10) || 'CREATE TABLE sent_events (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    queue text NOT NULL,' || chr(10) || '    routing_key text NOT NULL,' || chr(10) || '    subject uuid NOT NULL,' || chr(10) || '    payload bytea NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    due_at timestamptz NOT NULL,' || chr(10) || '    overdue_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX sent_events_overdue ON sent_events (queue, overdue_at);' || chr(10) || '' || chr(10) || '-- How far this service has read the logs of the others.' || chr(10) || 'CREATE TABLE event_cursors (' || chr(10) || '    source text NOT NULL PRIMARY KEY,' || chr(10) || '    number bigint NOT NULL,' || chr(10) || '    nonce bigint NOT NULL,' || chr(10) || '    epoch bigint NOT NULL,' || chr(10) || '    gaps bigint NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- Events that a cursor has passed before their consumer had handled them.' || chr(10) || 'CREATE TABLE missed_events (' || chr(10) || '    consumer text NOT NULL,' || chr(10) || '    event_id uuid NOT NULL,' || chr(10) || '    source text NOT NULL,' || chr(10) || '    event bytea NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    is_urgent boolean NOT NULL,' || chr(10) || '    available_at timestamptz NOT NULL,' || chr(10) || '    attempts integer NOT NULL,' || chr(10) || '    PRIMARY KEY (consumer, event_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX missed_events_oldest ON missed_events (consumer, created_at);' || chr(10) || 'CREATE INDEX missed_events_due ON missed_events (consumer, is_urgent DESC, available_at);' || chr(10) || '' || chr(10) || '-- One row: the schedule of the comparison with another service''s originals.' || chr(10) || 'CREATE TABLE full_sync (' || chr(10) || '    id integer NOT NULL PRIMARY KEY,' || chr(10) || '    due_at timestamptz,' || chr(10) || '    gaps bigint NOT NULL,' || chr(10) || '    has_older_process boolean NOT NULL,' || chr(10) || '    run bigint NOT NULL,' || chr(10) || '    restore_run bigint NOT NULL,' || chr(10) || '    after_id uuid' || chr(10) || ');' || chr(10) || 'INSERT INTO full_sync VALUES (1, NULL, 0, false, 0, -1, NULL);' || chr(10) || '' || chr(10) || '-- At most one row: the broker that has last accepted a login.' || chr(10) || 'CREATE TABLE known_broker (' || chr(10) || '    id integer NOT NULL PRIMARY KEY,' || chr(10) || '    fingerprint bytea NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- Leases the events that `outbox::due` selects. A function keeps its plan, also behind PgBouncer.' || chr(10) || '--' || chr(10) || '-- With these settings, PostgreSQL reads outbox_due until it has enough events, and looks up each in outbox_ahead.' || chr(10) || '-- Otherwise it plans for a table that is mostly empty, and reads the whole backlog again for each event.' || chr(10) || 'CREATE FUNCTION claim_events(due_at timestamptz, lease_end timestamptz, max_events bigint) RETURNS SETOF outbox' || chr(10) || 'LANGUAGE plpgsql' || chr(10) || 'SET enable_seqscan = off SET enable_bitmapscan = off SET enable_sort = off SET plan_cache_mode = force_generic_plan' || chr(10) || 'AS $$ BEGIN' || chr(10) || '    -- An array is filled once. A subquery might run again, and lock further rows.' || chr(10) || '    RETURN QUERY UPDATE outbox SET available_at = lease_end WHERE id = ANY(ARRAY(' || chr(10) || '        SELECT id FROM outbox WHERE dead IS NULL AND available_at <= due_at AND (' || chr(10) || '            -- Only outbox_ahead has this order. With EXISTS, an empty table makes any index look as good.' || chr(10) || '            SELECT ahead.position FROM outbox AS ahead' || chr(10) || '            WHERE ahead.subject = outbox.subject AND ahead.dead IS NULL AND ahead.attempts = 0' || chr(10) || '                AND ahead.position < outbox.position' || chr(10) || '            ORDER BY ahead.position DESC LIMIT 1' || chr(10) || '        ) IS NULL ORDER BY available_at, id LIMIT max_events FOR UPDATE SKIP LOCKED' || chr(10) || '    )) RETURNING *;' || chr(10) || 'END $$;' || chr(10) || '' || chr(10) || '-- When a process of 0.3.0 or earlier last used the outbox, in Unix seconds. It polls every second, and PgBouncer passes' || chr(10) || '-- on its name meanwhile. Unlike a row, a sequence makes nobody wait. Each service reads those of all services.' || chr(10) || 'CREATE SEQUENCE older_process_seen_at;' || chr(10) || 'GRANT SELECT ON SEQUENCE older_process_seen_at TO PUBLIC;' || chr(10) || 'CREATE FUNCTION note_older_process() RETURNS trigger' || chr(10) || 'LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp' || chr(10) || 'AS $$ BEGIN' || chr(10) || '    PERFORM setval(' || chr(10) || '        format(''%I.older_process_seen_at'', TG_TABLE_SCHEMA)::regclass, extract(epoch FROM clock_timestamp())::bigint' || chr(10) || '    );' || chr(10) || '    RETURN NULL;' || chr(10) || 'END $$;' || chr(10) || '-- This blocks writes to the outbox until the commit, so it comes last.' || chr(10) || 'CREATE TRIGGER note_older_process BEFORE INSERT OR UPDATE ON outbox FOR EACH STATEMENT' || chr(10) || 'WHEN (current_setting(''application_name'') ~ ''^usher-(identity|organisation|notification)( 0[.]3[.].*)?$'')' || chr(10) || 'EXECUTE FUNCTION note_older_process();' || chr(10) || '', '0.5.0+cb3d498', 1);
INSERT INTO organisation.formats VALUES (5, '-- Access reviews follow moves, and record the rights and the omissions at closing. No table is rewritten.' || chr(10) || 'ALTER TABLE access_reviews ADD COLUMN omitted_count integer;' || chr(10) || 'ALTER TABLE access_review_items ADD COLUMN is_moved boolean NOT NULL DEFAULT false;' || chr(10) || 'ALTER TABLE access_review_items ADD COLUMN closing_rights bytea;' || chr(10) || 'CREATE TABLE access_review_omissions (' || chr(10) || '    review_id uuid NOT NULL REFERENCES access_reviews (id) ON DELETE CASCADE,' || chr(10) || '    organisation_id uuid NOT NULL,' || chr(10) || '    organisation_name text NOT NULL,' || chr(10) || '    is_archived boolean NOT NULL,' || chr(10) || '    member_count bigint NOT NULL,' || chr(10) || '    PRIMARY KEY (review_id, organisation_id)' || chr(10) || ');' || chr(10) || '-- Open reviews read the change feed again, to find the members who have already moved.' || chr(10) || 'UPDATE access_reviews SET feed_position = 0 WHERE state = ''open'';' || chr(10) || '' || chr(10) || '-- The deletion of a root also removes the accounts of its invitees. The lock is brief.' || chr(10) || 'ALTER TABLE orphaned_accounts ADD COLUMN is_invitee boolean NOT NULL DEFAULT false;' || chr(10) || 'CREATE INDEX orphaned_accounts_user ON orphaned_accounts (user_id);' || chr(10) || '-- An erasure finds the invitation that a correction has revoked. Writes wait about a second for a million invitations.' || chr(10) || 'CREATE INDEX invitations_deleted ON invitations (organisation_id, deleted_at) WHERE deleted_at IS NOT NULL;' || chr(10) || '-- The invitation that has corrected a wrong address. No table is rewritten.' || chr(10) || 'ALTER TABLE invitations ADD COLUMN correction_id uuid;' || chr(10) || '-- A root''s deletion checks its accounts before it starts.' || chr(10) || 'ALTER TABLE root_deletions ADD COLUMN check_attempted_at timestamptz;' || chr(10) || 'ALTER TABLE root_deletions ADD COLUMN last_checked_id uuid;' || chr(10) || 'ALTER TABLE orphaned_accounts ADD COLUMN has_mapped_directory boolean NOT NULL DEFAULT false;' || chr(10) || '' || chr(10) || '-- The past that rules depend on. Only the audit records of earlier releases stand in for it. No table is rewritten.' || chr(10) || 'CREATE TABLE facts (' || chr(10) || '    subject_id uuid NOT NULL,' || chr(10) || '    organisation_id uuid NOT NULL,' || chr(10) || '    kind text NOT NULL,' || chr(10) || '    id uuid NOT NULL,' || chr(10) || '    at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (subject_id, organisation_id, kind)' || chr(10) || ');' || chr(10) || 'CREATE INDEX facts_organisation ON facts (organisation_id, kind);' || chr(10) || 'ALTER TABLE audit_records ADD COLUMN has_facts boolean NOT NULL DEFAULT false;' || chr(10) || '' || chr(10) || '-- Attributes, and the keys that an application gets. No table is rewritten.' || chr(10) || 'ALTER TABLE organisations ADD COLUMN attributes text NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE invitations ADD COLUMN attributes text NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE memberships ADD COLUMN attributes text NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE removals ADD COLUMN attributes text NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE lapsed_memberships ADD COLUMN attributes text NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE applications ADD COLUMN attribute_keys text NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- The APIs that an application lists. No table is rewritten.' || chr(10) || 'ALTER TABLE applications ADD COLUMN apis text NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- The change webhook, and the applications that have yet to get one. No table is rewritten.' || chr(10) || 'ALTER TABLE applications ADD COLUMN changes_url text NOT NULL DEFAULT '''';' || chr(10) || 'CREATE TABLE change_webhooks (' || chr(10) || '    application_id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    version bigint NOT NULL,' || chr(10) || '    event_id uuid,' || chr(10) || '    due_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX change_webhooks_due ON change_webhooks (due_at);' || chr(10) || '' || chr(10) || '-- Given and family names. No table is rewritten.' || chr(10) || 'ALTER TABLE people ADD COLUMN given_name varchar(200) NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE people ADD COLUMN family_name varchar(200) NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE people ADD COLUMN name_version integer NOT NULL DEFAULT 0;' || chr(10) || 'ALTER TABLE invitations ADD COLUMN may_have_split_name boolean NOT NULL DEFAULT true;' || chr(10) || '' || chr(10) || '-- An application''s role can also count at the organisations below. No table is rewritten.' || chr(10) || 'ALTER TABLE roles ADD COLUMN applies_below boolean NOT NULL DEFAULT false;' || chr(10) || '' || chr(10) || '-- An application of the platform can be limited to the roots that have booked it. No table is rewritten.' || chr(10) || 'ALTER TABLE applications ADD COLUMN is_limited boolean NOT NULL DEFAULT false;' || chr(10) || 'CREATE TABLE bookings (' || chr(10) || '    application_id uuid NOT NULL REFERENCES applications (id) ON DELETE CASCADE,' || chr(10) || '    organisation_id uuid NOT NULL REFERENCES organisations (id) ON DELETE CASCADE,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (application_id, organisation_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX bookings_organisation ON bookings (organisation_id, application_id);' || chr(10) || '' || chr(10) || '-- The roles that only the platform''s staff grant in a root. No table is rewritten.' || chr(10) || 'ALTER TABLE organisations ADD COLUMN reserved_roles text NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- The platform can suspend a root. No table is rewritten.' || chr(10) || 'ALTER TABLE organisations ADD COLUMN is_suspended boolean NOT NULL DEFAULT false;' || chr(10) || 'ALTER TABLE organisations ADD COLUMN suspension_message text NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- The destination of a moved member. No table is rewritten.' || chr(10) || 'ALTER TABLE removals ADD COLUMN moved_to uuid;' || chr(10) || '' || chr(10) || '-- An invitation without a name is found by the words of its domain, no longer by those of its Punycode.' || chr(10) || 'UPDATE invitation_words SET is_stale = true' || chr(10) || 'WHERE invitation_id IN (SELECT id FROM invitations WHERE display_name = '''' AND email LIKE ''%xn--%'');' || chr(10) || '' || chr(10) || '-- An erasure by an earlier release clears an invitation''s address, but does not know its attributes.' || chr(10) || 'CREATE FUNCTION erase_invitation_attributes() RETURNS trigger LANGUAGE plpgsql' || chr(10) || 'AS $$ BEGIN' || chr(10) || '    NEW.attributes := '''';' || chr(10) || '    RETURN NEW;' || chr(10) || 'END $$;' || chr(10) || 'CREATE TRIGGER erase_invitation_attributes BEFORE UPDATE OF email ON invitations FOR EACH ROW' || chr(10) || 'WHEN (NEW.email = '''' AND NEW.attributes <> '''')' || chr(10) || 'EXECUTE FUNCTION erase_invitation_attributes();' || chr(10) || '' || chr(10) || '-- 0.4.0 renames and erases a copy without its given and family name, and without raising `name_version`.' || chr(10) || 'CREATE FUNCTION clear_copied_name_parts() RETURNS trigger LANGUAGE plpgsql AS $$' || chr(10) || 'BEGIN' || chr(10) || '    NEW.given_name := '''';' || chr(10) || '    NEW.family_name := '''';' || chr(10) || '    RETURN NEW;' || chr(10) || 'END' || chr(10) || '$$;' || chr(10) || 'CREATE TRIGGER people_renamed BEFORE UPDATE OF display_name ON people FOR EACH ROW' || chr(10) || 'WHEN (NEW.display_name <> OLD.display_name AND NEW.name_version = OLD.name_version)' || chr(10) || 'EXECUTE FUNCTION clear_copied_name_parts();' || chr(10) || '' || chr(10) || '-- The sort keys of earlier releases that a timer rebuilds: they are not ASCII, and do not end with a space.' || chr(10) || '-- Writes wait a few seconds for a million rows.' || chr(10) || 'CREATE INDEX organisations_folded ON organisations (id)' || chr(10) || 'WHERE encode(search_name, ''hex'') ~ ''^(..)*[c-f]'' AND encode(search_name, ''hex'') NOT LIKE ''%20'';' || chr(10) || 'CREATE INDEX memberships_folded ON memberships (id)' || chr(10) || 'WHERE encode(search_name, ''hex'') ~ ''^(..)*[c-f]'' AND encode(search_name, ''hex'') NOT LIKE ''%20'';' || chr(10) || 'CREATE INDEX invitations_folded ON invitations (id)' || chr(10) || 'WHERE encode(search_name, ''hex'') ~ ''^(..)*[c-f]'' AND encode(search_name, ''hex'') NOT LIKE ''%20'';' || chr(10) || '' || chr(10) || '-- The error with which a missed event last failed. No table is rewritten.' || chr(10) || 'ALTER TABLE missed_events ADD COLUMN last_error text NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- The time of an event''s next attempt, which a claim leaves unchanged. No table is rewritten, but the outbox is locked' || chr(10) || '-- until the commit.' || chr(10) || 'ALTER TABLE outbox ADD COLUMN planned_at timestamptz;' || chr(10) || '' || chr(10) || '-- Tells whether more than `skipped` events are unclaimed. As a stable function, it sees the table as it was before the' || chr(10) || '-- calling statement. Without the settings of claim_events, each call would read the pages that a backlog has emptied.' || chr(10) || 'CREATE FUNCTION has_unclaimed_events(due_at timestamptz, skipped bigint) RETURNS boolean' || chr(10) || 'LANGUAGE plpgsql STABLE' || chr(10) || 'SET enable_seqscan = off SET enable_bitmapscan = off SET enable_sort = off SET plan_cache_mode = force_generic_plan' || chr(10) || 'AS $$ BEGIN' || chr(10) || '    -- Only outbox_due has this order. A backlog leaves its dead entries at the other end.' || chr(10) || '    PERFORM FROM outbox WHERE dead IS NULL AND available_at <= due_at ORDER BY available_at DESC OFFSET skipped LIMIT 1;' || chr(10) || '    RETURN FOUND;' || chr(10) || 'END $$;' || chr(10) || '' || chr(10) || '-- Signals for the upgrade gate, in Unix seconds. Unlike a row, a sequence makes nobody wait. Each service reads those' || chr(10) || '-- of all services.' || chr(10) || '' || chr(10) || '-- When a process of 0.5 last said that it runs. Its user need not be the one who migrates.' || chr(10) || 'CREATE SEQUENCE heartbeat_0_5;' || chr(10) || 'GRANT SELECT, UPDATE ON SEQUENCE heartbeat_0_5 TO PUBLIC;' || chr(10) || '' || chr(10) || '-- The mark of the process that has last looked for a second one. The upgrade gate does not read it.' || chr(10) || 'CREATE SEQUENCE process_mark;' || chr(10) || 'GRANT SELECT, UPDATE ON SEQUENCE process_mark TO PUBLIC;' || chr(10) || '' || chr(10) || '-- When a process of 0.4 last used the outbox. It polls every second, and PgBouncer passes on its name meanwhile.' || chr(10) || 'CREATE SEQUENCE outbox_used_0_4;' || chr(10) || 'GRANT SELECT ON SEQUENCE outbox_used_0_4 TO PUBLIC;' || chr(10) || 'CREATE FUNCTION note_process_0_4() RETURNS trigger' || chr(10) || 'LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp' || chr(10) || 'AS $$ BEGIN' || chr(10) || '    PERFORM setval(' || chr(10) || '        format(''%I.outbox_used_0_4'', TG_TABLE_SCHEMA)::regclass, extract(epoch FROM clock_timestamp())::bigint' || chr(10) || '    );' || chr(10) || '    RETURN NULL;' || chr(10) || 'END $$;' || chr(10) || 'CREATE TRIGGER note_process_0_4 BEFORE INSERT OR UPDATE ON outbox FOR EACH STATEMENT' || chr(10) || 'WHEN (current_setting(''application_name'') ~ ''^usher-(identity|organisation|notification) 0[.]4[.]'')' || chr(10) || 'EXECUTE FUNCTION note_process_0_4();' || chr(10) || '', '0.5.0+cb3d498', 1);
INSERT INTO organisation.formats VALUES (3, '-- Each column has a constant default or none, so no row is rewritten. Altered tables are locked, also for reading,' || chr(10) || '-- until the indexes at the end are built: about three seconds for a million members.' || chr(10) || '' || chr(10) || '-- True if the person was added without being asked, by a caller who managed none of their organisations.' || chr(10) || 'ALTER TABLE memberships ADD COLUMN lacks_consent boolean NOT NULL DEFAULT false;' || chr(10) || 'ALTER TABLE removals ADD COLUMN lacks_consent boolean NOT NULL DEFAULT false;' || chr(10) || '' || chr(10) || '-- The levels of the sign-in policy that a manager from above has set. 0 if none is known to have done so.' || chr(10) || 'ALTER TABLE organisations ADD COLUMN minimum_factor integer NOT NULL DEFAULT 0;' || chr(10) || 'ALTER TABLE organisations ADD COLUMN minimum_phone integer NOT NULL DEFAULT 0;' || chr(10) || 'ALTER TABLE organisations ADD COLUMN minimum_passwords integer NOT NULL DEFAULT 0;' || chr(10) || '' || chr(10) || '-- The last time at which the registration was closed. Earlier sign-ups no longer count as consent.' || chr(10) || 'ALTER TABLE applications ADD COLUMN registration_closed_at timestamptz;' || chr(10) || '' || chr(10) || '-- Removed applications, until their last access callback is delivered or dead-lettered.' || chr(10) || 'CREATE TABLE removed_applications (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    organisation_id uuid NOT NULL,' || chr(10) || '    access_url text NOT NULL,' || chr(10) || '    secret_generation integer NOT NULL,' || chr(10) || '    chosen_callback_secret bytea,' || chr(10) || '    removed_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- The event that asked for the mail of an issue, and the next time to reconcile a mail that is still queued.' || chr(10) || 'ALTER TABLE invitations ADD COLUMN mail_event_id uuid;' || chr(10) || 'ALTER TABLE invitations ADD COLUMN mail_event_issue integer NOT NULL DEFAULT 0;' || chr(10) || 'ALTER TABLE invitations ADD COLUMN reconcile_at timestamptz;' || chr(10) || '' || chr(10) || '-- The names of a role that refuses a row, and of the organisation that alone can grant it.' || chr(10) || 'ALTER TABLE invitation_import_rows ADD COLUMN reserved_role text NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE invitation_import_rows ADD COLUMN reserved_for text NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- The notices about an imported file, and the time zone in which the days of a row were read.' || chr(10) || 'ALTER TABLE invitation_imports ADD COLUMN notices bytea;' || chr(10) || 'ALTER TABLE invitation_import_rows ADD COLUMN time_zone text NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- True if replies to invitation emails go to the inviter.' || chr(10) || 'ALTER TABLE organisations ADD COLUMN reply_to_inviter boolean NOT NULL DEFAULT false;' || chr(10) || '' || chr(10) || '-- The day of a person''s last sign-in, the day since which sign-ins would be known, and whether they have MFA. A timer' || chr(10) || '-- reads them from the identity service, the oldest copy first. Building the index locks the table for writing.' || chr(10) || 'ALTER TABLE people ADD COLUMN last_sign_in_on timestamptz;' || chr(10) || 'ALTER TABLE people ADD COLUMN observed_since timestamptz;' || chr(10) || 'ALTER TABLE people ADD COLUMN has_mfa boolean;' || chr(10) || 'ALTER TABLE people ADD COLUMN sign_in_as_of timestamptz NOT NULL DEFAULT ''1970-01-01T00:00:00+00:00'';' || chr(10) || 'CREATE INDEX people_sign_in_as_of ON people (sign_in_as_of);' || chr(10) || '' || chr(10) || '-- The last results of each application''s webhooks, for metrics and `usher doctor`. A row outlives its application.' || chr(10) || 'CREATE TABLE webhook_endpoints (' || chr(10) || '    application_id uuid NOT NULL,' || chr(10) || '    queue text NOT NULL,' || chr(10) || '    root_id uuid NOT NULL,' || chr(10) || '    attempted_at timestamptz NOT NULL,' || chr(10) || '    delivered_at timestamptz,' || chr(10) || '    failing_since timestamptz,' || chr(10) || '    error text NOT NULL,' || chr(10) || '    PRIMARY KEY (application_id, queue)' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- True for the words of earlier releases, which a timer replaces.' || chr(10) || 'ALTER TABLE person_words ADD COLUMN is_stale boolean NOT NULL DEFAULT true;' || chr(10) || 'CREATE INDEX person_words_stale ON person_words (user_id) WHERE is_stale;' || chr(10) || 'ALTER TABLE organisation_words ADD COLUMN is_stale boolean NOT NULL DEFAULT true;' || chr(10) || 'CREATE INDEX organisation_words_stale ON organisation_words (organisation_id) WHERE is_stale;' || chr(10) || 'ALTER TABLE invitation_words ADD COLUMN is_stale boolean NOT NULL DEFAULT true;' || chr(10) || 'CREATE INDEX invitation_words_stale ON invitation_words (invitation_id) WHERE is_stale;' || chr(10) || '' || chr(10) || '-- The order by last name. A timer sets the keys that earlier releases leave out, and clears those of names that they' || chr(10) || '-- erase.' || chr(10) || 'ALTER TABLE memberships ADD COLUMN last_name_key bytea NOT NULL DEFAULT '''';' || chr(10) || 'CREATE INDEX memberships_last_name ON memberships (organisation_id, last_name_key, id);' || chr(10) || 'CREATE INDEX memberships_stale ON memberships (id) WHERE (length(last_name_key) = 0) <> (length(search_name) = 0);' || chr(10) || 'ALTER TABLE invitations ADD COLUMN last_name_key bytea NOT NULL DEFAULT '''';' || chr(10) || 'CREATE INDEX invitations_last_name ON invitations (organisation_id, last_name_key, id) WHERE state = ''pending'';' || chr(10) || 'CREATE INDEX invitations_stale ON invitations (id) WHERE (length(last_name_key) = 0) <> (length(search_name) = 0);' || chr(10) || '' || chr(10) || '-- The webhooks whose last attempt has failed, each with its event. A row outlives its application.' || chr(10) || 'CREATE TABLE failed_callbacks (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    application_id uuid NOT NULL,' || chr(10) || '    kind text NOT NULL,' || chr(10) || '    user_id uuid,' || chr(10) || '    invitation_id uuid,' || chr(10) || '    queue text NOT NULL,' || chr(10) || '    routing_key text NOT NULL,' || chr(10) || '    payload bytea NOT NULL,' || chr(10) || '    attempts integer NOT NULL,' || chr(10) || '    error text NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    failed_at timestamptz NOT NULL,' || chr(10) || '    is_resent boolean NOT NULL DEFAULT false' || chr(10) || ');' || chr(10) || 'CREATE INDEX failed_callbacks_application ON failed_callbacks (application_id, id);' || chr(10) || 'CREATE INDEX failed_callbacks_failed_at ON failed_callbacks (failed_at);' || chr(10) || '' || chr(10) || '-- The time of a membership''s last change. Null until this release has changed it.' || chr(10) || 'ALTER TABLE memberships ADD COLUMN updated_at timestamptz;' || chr(10) || '' || chr(10) || '-- The change feed. Its queue has a file for each engine, because the engine numbers its rows.' || chr(10) || 'CREATE TABLE feed_entries (' || chr(10) || '    sequence bigint NOT NULL PRIMARY KEY,' || chr(10) || '    at timestamptz NOT NULL,' || chr(10) || '    kind varchar(32) NOT NULL,' || chr(10) || '    organisation_id uuid NOT NULL,' || chr(10) || '    subject_id uuid,' || chr(10) || '    resource_id uuid,' || chr(10) || '    left_id uuid,' || chr(10) || '    needs_listing boolean NOT NULL,' || chr(10) || '    is_gone boolean NOT NULL,' || chr(10) || '    directory_id uuid' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- True if creators of sub-organisations may give them their first external identifier.' || chr(10) || 'ALTER TABLE organisations ADD COLUMN delegates_external_ids boolean NOT NULL DEFAULT false;' || chr(10) || 'CREATE INDEX organisations_by_external_id ON organisations (external_id) WHERE external_id <> '''';' || chr(10) || '' || chr(10) || '-- The roots that service accounts have created for customers, each with the invitation of its first owner.' || chr(10) || 'CREATE TABLE onboardings (' || chr(10) || '    organisation_id uuid NOT NULL PRIMARY KEY REFERENCES organisations (id),' || chr(10) || '    account_id uuid NOT NULL,' || chr(10) || '    invitation_id uuid NOT NULL,' || chr(10) || '    has_had_owner boolean NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- The keys by which `usher apply` finds what it has created or adopted.' || chr(10) || 'CREATE TABLE resource_keys (' || chr(10) || '    kind text NOT NULL,' || chr(10) || '    key text NOT NULL,' || chr(10) || '    resource_id uuid NOT NULL,' || chr(10) || '    PRIMARY KEY (kind, key)' || chr(10) || ');' || chr(10) || 'CREATE UNIQUE INDEX resource_keys_resource ON resource_keys (resource_id);' || chr(10) || '' || chr(10) || '-- A chosen webhook signing secret, encrypted with the first derived one.' || chr(10) || 'ALTER TABLE applications ADD COLUMN chosen_callback_secret bytea;' || chr(10) || '' || chr(10) || '-- True for an imported person who has not confirmed their address.' || chr(10) || 'ALTER TABLE people ADD COLUMN is_email_unverified boolean NOT NULL DEFAULT false;' || chr(10) || '' || chr(10) || '-- The `sub` that imported people had in other systems, and the system whose values an application gets.' || chr(10) || 'CREATE TABLE former_subjects (' || chr(10) || '    subject text NOT NULL,' || chr(10) || '    source text NOT NULL,' || chr(10) || '    user_id uuid NOT NULL,' || chr(10) || '    erased_at timestamptz,' || chr(10) || '    PRIMARY KEY (subject, source)' || chr(10) || ');' || chr(10) || 'CREATE UNIQUE INDEX former_subjects_user ON former_subjects (user_id, source);' || chr(10) || 'CREATE INDEX former_subjects_erased ON former_subjects (erased_at) WHERE erased_at IS NOT NULL;' || chr(10) || 'ALTER TABLE applications ADD COLUMN subject_source text NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE removed_applications ADD COLUMN subject_source text NOT NULL DEFAULT '''';' || chr(10) || '-- What imports have granted and defined, so that a second run does not bring back what was removed since.' || chr(10) || 'CREATE TABLE imported_memberships (' || chr(10) || '    subject_id uuid NOT NULL,' || chr(10) || '    organisation_id uuid NOT NULL,' || chr(10) || '    roles text NOT NULL,' || chr(10) || '    PRIMARY KEY (subject_id, organisation_id)' || chr(10) || ');' || chr(10) || 'CREATE TABLE imported_roles (' || chr(10) || '    owner_id uuid NOT NULL,' || chr(10) || '    folded_key text NOT NULL,' || chr(10) || '    PRIMARY KEY (owner_id, folded_key)' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- SCIM: the directory that has provisioned a person, and the roles that its groups have granted.' || chr(10) || 'ALTER TABLE people ADD COLUMN provisioned_by uuid;' || chr(10) || 'ALTER TABLE people ADD COLUMN is_deactivated boolean NOT NULL DEFAULT false;' || chr(10) || 'CREATE INDEX people_provisioned ON people (provisioned_by) WHERE provisioned_by IS NOT NULL;' || chr(10) || 'ALTER TABLE membership_roles ADD COLUMN is_from_group boolean NOT NULL DEFAULT false;' || chr(10) || 'ALTER TABLE application_access ADD COLUMN is_from_group boolean NOT NULL DEFAULT false;' || chr(10) || 'ALTER TABLE directories ADD COLUMN display_name text NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE directories ADD COLUMN mass_removal_at timestamptz;' || chr(10) || 'ALTER TABLE directories ADD COLUMN mass_removal_people integer NOT NULL DEFAULT 0;' || chr(10) || '' || chr(10) || 'CREATE TABLE directory_groups (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    directory_id uuid NOT NULL,' || chr(10) || '    display_name text NOT NULL,' || chr(10) || '    folded_name text NOT NULL,' || chr(10) || '    external_id text NOT NULL,' || chr(10) || '    member_count integer NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    updated_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE UNIQUE INDEX directory_groups_name ON directory_groups (directory_id, folded_name);' || chr(10) || 'CREATE TABLE group_members (' || chr(10) || '    group_id uuid NOT NULL REFERENCES directory_groups (id) ON DELETE CASCADE,' || chr(10) || '    user_id uuid NOT NULL,' || chr(10) || '    PRIMARY KEY (user_id, group_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX group_members_of_group ON group_members (group_id, user_id);' || chr(10) || '' || chr(10) || 'CREATE TABLE group_mappings (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    directory_id uuid NOT NULL,' || chr(10) || '    group_name text NOT NULL,' || chr(10) || '    folded_name text NOT NULL,' || chr(10) || '    group_id uuid REFERENCES directory_groups (id) ON DELETE SET NULL,' || chr(10) || '    organisation_id uuid NOT NULL REFERENCES organisations (id),' || chr(10) || '    roles text NOT NULL,' || chr(10) || '    version integer NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX group_mappings_of_directory ON group_mappings (directory_id, id);' || chr(10) || 'CREATE INDEX group_mappings_of_group ON group_mappings (group_id);' || chr(10) || 'CREATE TABLE mapped_applications (' || chr(10) || '    mapping_id uuid NOT NULL REFERENCES group_mappings (id) ON DELETE CASCADE,' || chr(10) || '    application_id uuid NOT NULL REFERENCES applications (id) ON DELETE CASCADE,' || chr(10) || '    roles text NOT NULL,' || chr(10) || '    PRIMARY KEY (mapping_id, application_id)' || chr(10) || ');' || chr(10) || 'CREATE TABLE group_mapping_changes (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    directory_id uuid NOT NULL,' || chr(10) || '    mapping_id uuid NOT NULL,' || chr(10) || '    position integer NOT NULL,' || chr(10) || '    changed_at timestamptz NOT NULL,' || chr(10) || '    mapping bytea NOT NULL,' || chr(10) || '    is_deletion boolean NOT NULL,' || chr(10) || '    resource_key text,' || chr(10) || '    losing integer NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- What a membership had besides the roles of groups, until a group brings it back.' || chr(10) || 'CREATE TABLE lapsed_memberships (' || chr(10) || '    subject_id uuid NOT NULL,' || chr(10) || '    organisation_id uuid NOT NULL,' || chr(10) || '    is_suspended boolean NOT NULL,' || chr(10) || '    application_roles text NOT NULL,' || chr(10) || '    ended_at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (subject_id, organisation_id)' || chr(10) || ');' || chr(10) || 'CREATE TABLE directory_losses (' || chr(10) || '    directory_id uuid NOT NULL,' || chr(10) || '    user_id uuid NOT NULL,' || chr(10) || '    lost_at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (directory_id, user_id)' || chr(10) || ');' || chr(10) || 'CREATE TABLE ownerless_roots (' || chr(10) || '    organisation_id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    directory_id uuid NOT NULL,' || chr(10) || '    since timestamptz NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- The changes that wait for their place in the change feed.' || chr(10) || 'CREATE TABLE feed_queue (' || chr(10) || '    id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,' || chr(10) || '    kind varchar(32) NOT NULL,' || chr(10) || '    organisation_id uuid NOT NULL,' || chr(10) || '    subject_id uuid,' || chr(10) || '    resource_id uuid,' || chr(10) || '    left_id uuid,' || chr(10) || '    needs_listing boolean NOT NULL DEFAULT false,' || chr(10) || '    directory_id uuid' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- The people whose roles are still to follow their groups.' || chr(10) || 'CREATE TABLE group_queue (' || chr(10) || '    id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,' || chr(10) || '    directory_id uuid NOT NULL,' || chr(10) || '    user_id uuid NOT NULL,' || chr(10) || '    is_deactivation boolean NOT NULL DEFAULT false,' || chr(10) || '    was_active boolean NOT NULL DEFAULT false,' || chr(10) || '    queued_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX group_queue_of_directory ON group_queue (directory_id, id);' || chr(10) || 'CREATE INDEX group_queue_of_user ON group_queue (user_id);' || chr(10) || '', '0.5.0+cb3d498', 3);
INSERT INTO organisation.former_subjects VALUES ('auth0|17', 'old', '49b024ce-ffb7-4e9b-adf7-0e84c0cd68a0', NULL);
INSERT INTO organisation.former_subjects VALUES ('auth0|18', 'old', '1f508135-7e51-48c3-9f84-7ec1e3b96fbb', NULL);
INSERT INTO organisation.full_sync VALUES (1, '2027-01-03 12:44:57.325219+00', 0, false, 3, 3, NULL);
INSERT INTO organisation.group_mappings VALUES ('01a2db8b-94c5-77b8-a6bf-6d36ba76023d', '01a2db8b-8deb-72ed-9fa9-3766e31a175b', 'Clerks', 'clerks', '01a2db8b-985e-7306-929a-fd97b9cc2870', '01a2db8b-9292-7690-ad6c-aca85d86933e', 'clerk', 1, NULL);
INSERT INTO organisation.group_members VALUES ('01a2db8b-985e-7306-929a-fd97b9cc2870', '34a75e36-6eb2-46f9-8f66-bbb1063d3dd7');
INSERT INTO organisation.group_members VALUES ('01a2db8b-985e-7306-929a-fd97b9cc2870', '53bbc7a8-da9e-4128-958e-fc6384d41129');
INSERT INTO organisation.imported_memberships VALUES ('49b024ce-ffb7-4e9b-adf7-0e84c0cd68a0', '01a2db8b-9292-7690-ad6c-aca85d86933e', 'clerk');
INSERT INTO organisation.imported_memberships VALUES ('1f508135-7e51-48c3-9f84-7ec1e3b96fbb', '01a2db8b-9292-7690-ad6c-aca85d86933e', 'clerk');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a2748c-43f5-72b7-b11d-4fa0ba8f52cc', '2027-01-02 12:34:40.091119+00');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a2db8b-7a94-72b2-b1be-88f262c5619f', '2027-01-03 12:34:41.839665+00');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a2db8b-7fe6-7516-9eb3-bd7feec76503', '2027-01-03 12:34:42.290662+00');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a2db8b-807a-758b-b313-f98090ac0e02', '2027-01-03 12:34:42.433562+00');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a2db8b-8250-71ca-952f-af3e6c1d00eb', '2027-01-03 12:34:42.908334+00');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a2db8b-87f1-7603-a89a-1c458d4cc202', '2027-01-03 12:34:44.356529+00');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a2db8b-89bd-721d-bc1b-54fa2da66bb7', '2027-01-03 12:34:44.818981+00');
INSERT INTO organisation.inbox VALUES ('organisation.users', '01a2db8b-8c8a-742b-a2f6-29e788541c4b', '2027-01-03 12:34:45.552909+00');
INSERT INTO organisation.inbox VALUES ('organisation.users', '01a2db8b-8d42-77dc-98da-b2462e156cc4', '2027-01-03 12:34:45.729603+00');
INSERT INTO organisation.inbox VALUES ('organisation.history', '01a2db8b-8e04-7514-98c6-f48107c90d8a', '2027-01-03 12:34:45.897158+00');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a2db8b-8e4e-7677-a39a-1344a998575a', '2027-01-03 12:34:45.995749+00');
INSERT INTO organisation.inbox VALUES ('organisation.users', '01a2db8b-8eec-73cf-b9ce-814518429b7a', '2027-01-03 12:34:46.152051+00');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a2db8b-8fca-754e-813b-64bc93d49330', '2027-01-03 12:34:46.370425+00');
INSERT INTO organisation.inbox VALUES ('organisation.history', '01a2db8b-9268-7017-b02c-9f8f453bcf85', '2027-01-03 12:34:47.029738+00');
INSERT INTO organisation.inbox VALUES ('organisation.history', '01a2db8b-9421-77e8-b19d-8041353a20a8', '2027-01-03 12:34:47.468265+00');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a2db8b-95b5-727f-aa69-6f6b9142e9ce', '2027-01-03 12:34:47.883525+00');
INSERT INTO organisation.inbox VALUES ('organisation.history', '01a2db8b-9794-7397-b720-c49ba0dc0509', '2027-01-03 12:34:48.346391+00');
INSERT INTO organisation.inbox VALUES ('organisation.users', '01a2db8b-97b4-72dc-8ce9-cbd48fc375b9', '2027-01-03 12:34:48.390773+00');
INSERT INTO organisation.inbox VALUES ('organisation.users', '01a2db8b-97e6-7149-8009-d021172776ca', '2027-01-03 12:34:48.435237+00');
INSERT INTO organisation.inbox VALUES ('organisation.users', '01a2db8b-982c-73c3-b3ea-b4dc586e3678', '2027-01-03 12:34:48.522039+00');
INSERT INTO organisation.inbox VALUES ('organisation.access-callbacks', '01a2db8b-9bd6-738e-9b0f-be3bb2387997', '2027-01-03 12:34:49.459436+00');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a2db8b-9cbb-7730-b82c-54d3a04eae1b', '2027-01-03 12:34:49.669926+00');
INSERT INTO organisation.inbox VALUES ('organisation.users', '01a2db8b-a1e2-75ab-bd51-f24dd94d08f7', '2027-01-03 12:34:50.993739+00');
INSERT INTO organisation.inbox VALUES ('organisation.users', '01a2db8b-a23f-707a-becc-bce5cc6e907a', '2027-01-03 12:34:51.095906+00');
INSERT INTO organisation.inbox VALUES ('organisation.history', '01a2db8b-a2f4-7517-987e-6cb6e26f5ccd', '2027-01-03 12:34:51.261902+00');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a2db8b-a59e-7686-825d-bce5e718c3c4', '2027-01-03 12:34:51.968645+00');
INSERT INTO organisation.inbox VALUES ('organisation.history', '01a2db8b-a9b0-74a1-853e-0d1b9d691093', '2027-01-03 12:34:52.980079+00');
INSERT INTO organisation.inbox VALUES ('organisation.history', '01a2db8b-ab81-7538-8bc5-bfe2e1e9afa3', '2027-01-03 12:34:53.456544+00');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a2db8b-abe3-703a-a3d5-44604f35e6c2', '2027-01-03 12:34:53.560683+00');
INSERT INTO organisation.inbox VALUES ('organisation.users', '01a2db8b-ac81-72c6-b494-46ed75027c40', '2027-01-03 12:34:53.713539+00');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a2db8b-acf9-77a4-a655-6f7068b3c879', '2027-01-03 12:34:53.831589+00');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a2db8b-ae5e-70c6-8d16-1b1b304bf98c', '2027-01-03 12:34:54.192481+00');
INSERT INTO organisation.inbox VALUES ('organisation.history', '01a2db8b-b05e-73d7-a377-1a11432c096c', '2027-01-03 12:34:54.713951+00');
INSERT INTO organisation.inbox VALUES ('organisation.history', '01a2db8b-b0c4-7475-8a53-c797e69579a8', '2027-01-03 12:34:54.80214+00');
INSERT INTO organisation.inbox VALUES ('organisation.history', '01a2db8b-b119-7704-9e4e-1db78f13a9c0', '2027-01-03 12:34:54.881416+00');
INSERT INTO organisation.inbox VALUES ('organisation.mail-actions', '01a2db8b-b146-766e-835d-35574bc855ed', '2027-01-03 12:34:54.925931+00');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a2db8b-b19d-763c-aa1f-c83e4e141896', '2027-01-03 12:34:55.012324+00');
INSERT INTO organisation.invitation_words VALUES ('01a0d88f-7b65-769c-b4dd-cac0f477b15f', '\x76657261', '01a0d88f-7ba5-7035-90c5-9d6370b930b4', false);
INSERT INTO organisation.invitation_words VALUES ('01a0d88f-7b65-769c-b4dd-cac0f477b15f', '\x6578616d706c65', '01a0d88f-7ba5-7035-90c5-9d6370b930b4', false);
INSERT INTO organisation.invitation_words VALUES ('01a0d88f-7b65-769c-b4dd-cac0f477b15f', '\x636f6d', '01a0d88f-7ba5-7035-90c5-9d6370b930b4', false);
INSERT INTO organisation.invitation_words VALUES ('01a0d88f-7b65-769c-b4dd-cac0f477b15f', '\x76657261406578616d706c652e636f6d', '01a0d88f-7ba5-7035-90c5-9d6370b930b4', false);
INSERT INTO organisation.invitation_words VALUES ('01a0d88f-7b65-769c-b4dd-cac0f477b15f', '\x76657261', '01a2748c-43b0-708c-a023-40db835e176a', false);
INSERT INTO organisation.invitation_words VALUES ('01a0d88f-7b65-769c-b4dd-cac0f477b15f', '\x6578616d706c65', '01a2748c-43b0-708c-a023-40db835e176a', false);
INSERT INTO organisation.invitation_words VALUES ('01a0d88f-7b65-769c-b4dd-cac0f477b15f', '\x636f6d', '01a2748c-43b0-708c-a023-40db835e176a', false);
INSERT INTO organisation.invitation_words VALUES ('01a0d88f-7b65-769c-b4dd-cac0f477b15f', '\x76657261406578616d706c652e636f6d', '01a2748c-43b0-708c-a023-40db835e176a', false);
INSERT INTO organisation.invitation_words VALUES ('01a0d88f-7b65-769c-b4dd-cac0f477b15f', '\x77696d', '01a2d665-1cf1-713a-9214-9fccb9ad8872', false);
INSERT INTO organisation.invitation_words VALUES ('01a0d88f-7b65-769c-b4dd-cac0f477b15f', '\x6578616d706c65', '01a2d665-1cf1-713a-9214-9fccb9ad8872', false);
INSERT INTO organisation.invitation_words VALUES ('01a0d88f-7b65-769c-b4dd-cac0f477b15f', '\x636f6d', '01a2d665-1cf1-713a-9214-9fccb9ad8872', false);
INSERT INTO organisation.invitation_words VALUES ('01a0d88f-7b65-769c-b4dd-cac0f477b15f', '\x77696d406578616d706c652e636f6d', '01a2d665-1cf1-713a-9214-9fccb9ad8872', false);
INSERT INTO organisation.invitation_words VALUES ('01a2db8b-7f95-7363-83b9-ab60806c1832', '\x6465616e', '01a2db8b-8041-7545-8971-b599fadc72e3', false);
INSERT INTO organisation.invitation_words VALUES ('01a2db8b-7f95-7363-83b9-ab60806c1832', '\x6578616d706c65', '01a2db8b-8041-7545-8971-b599fadc72e3', false);
INSERT INTO organisation.invitation_words VALUES ('01a2db8b-7f95-7363-83b9-ab60806c1832', '\x636f6d', '01a2db8b-8041-7545-8971-b599fadc72e3', false);
INSERT INTO organisation.invitation_words VALUES ('01a2db8b-7f95-7363-83b9-ab60806c1832', '\x6465616e406578616d706c652e636f6d', '01a2db8b-8041-7545-8971-b599fadc72e3', false);
INSERT INTO organisation.invitation_words VALUES ('01a2db8b-7ff3-7069-a10e-95795f42b4de', '\x616461', '01a2db8b-820e-7434-848a-79facfee95b9', false);
INSERT INTO organisation.invitation_words VALUES ('01a2db8b-7ff3-7069-a10e-95795f42b4de', '\x6578616d706c65', '01a2db8b-820e-7434-848a-79facfee95b9', false);
INSERT INTO organisation.invitation_words VALUES ('01a2db8b-7ff3-7069-a10e-95795f42b4de', '\x636f6d', '01a2db8b-820e-7434-848a-79facfee95b9', false);
INSERT INTO organisation.invitation_words VALUES ('01a2db8b-7ff3-7069-a10e-95795f42b4de', '\x616461406578616d706c652e636f6d', '01a2db8b-820e-7434-848a-79facfee95b9', false);
INSERT INTO organisation.invitation_words VALUES ('01a2db8b-7ff3-7069-a10e-95795f42b4de', '\x6865696469', '01a2db8b-87a7-7222-bf9b-94e081e20799', false);
INSERT INTO organisation.invitation_words VALUES ('01a2db8b-7ff3-7069-a10e-95795f42b4de', '\x6578616d706c65', '01a2db8b-87a7-7222-bf9b-94e081e20799', false);
INSERT INTO organisation.invitation_words VALUES ('01a2db8b-7ff3-7069-a10e-95795f42b4de', '\x636f6d', '01a2db8b-87a7-7222-bf9b-94e081e20799', false);
INSERT INTO organisation.invitation_words VALUES ('01a2db8b-7ff3-7069-a10e-95795f42b4de', '\x6865696469406578616d706c652e636f6d', '01a2db8b-87a7-7222-bf9b-94e081e20799', false);
INSERT INTO organisation.invitation_words VALUES ('01a2db8b-891e-725f-8a63-8dba1b932885', '\x6a756479', '01a2db8b-896d-7454-9b4a-454d7d4d45a4', false);
INSERT INTO organisation.invitation_words VALUES ('01a2db8b-891e-725f-8a63-8dba1b932885', '\x6578616d706c65', '01a2db8b-896d-7454-9b4a-454d7d4d45a4', false);
INSERT INTO organisation.invitation_words VALUES ('01a2db8b-891e-725f-8a63-8dba1b932885', '\x636f6d', '01a2db8b-896d-7454-9b4a-454d7d4d45a4', false);
INSERT INTO organisation.invitation_words VALUES ('01a2db8b-891e-725f-8a63-8dba1b932885', '\x6a756479406578616d706c652e636f6d', '01a2db8b-896d-7454-9b4a-454d7d4d45a4', false);
INSERT INTO organisation.invitation_words VALUES ('01a2db8b-7ff3-7069-a10e-95795f42b4de', '\x6b656e', '01a2db8b-8e21-749f-aba1-15fea9b9f44e', false);
INSERT INTO organisation.invitation_words VALUES ('01a2db8b-7ff3-7069-a10e-95795f42b4de', '\x7374616666', '01a2db8b-8e21-749f-aba1-15fea9b9f44e', false);
INSERT INTO organisation.invitation_words VALUES ('01a2db8b-7ff3-7069-a10e-95795f42b4de', '\x6578616d706c65', '01a2db8b-8e21-749f-aba1-15fea9b9f44e', false);
INSERT INTO organisation.invitation_words VALUES ('01a2db8b-7ff3-7069-a10e-95795f42b4de', '\x6b656e4073746166662e6578616d706c65', '01a2db8b-8e21-749f-aba1-15fea9b9f44e', false);
INSERT INTO organisation.invitation_words VALUES ('01a2db8b-7ff3-7069-a10e-95795f42b4de', '\x6c656e61', '01a2db8b-8f7c-7065-8189-afcbb484e32c', false);
INSERT INTO organisation.invitation_words VALUES ('01a2db8b-7ff3-7069-a10e-95795f42b4de', '\x6578616d706c65', '01a2db8b-8f7c-7065-8189-afcbb484e32c', false);
INSERT INTO organisation.invitation_words VALUES ('01a2db8b-7ff3-7069-a10e-95795f42b4de', '\x636f6d', '01a2db8b-8f7c-7065-8189-afcbb484e32c', false);
INSERT INTO organisation.invitation_words VALUES ('01a2db8b-7ff3-7069-a10e-95795f42b4de', '\x6c656e61406578616d706c652e636f6d', '01a2db8b-8f7c-7065-8189-afcbb484e32c', false);
INSERT INTO organisation.invitation_words VALUES ('01a2db8b-9292-7690-ad6c-aca85d86933e', '\x72697461', '01a2db8b-951c-73eb-a84d-da7e9f2570cd', false);
INSERT INTO organisation.invitation_words VALUES ('01a2db8b-9292-7690-ad6c-aca85d86933e', '\x6578616d706c65', '01a2db8b-951c-73eb-a84d-da7e9f2570cd', false);
INSERT INTO organisation.invitation_words VALUES ('01a2db8b-9292-7690-ad6c-aca85d86933e', '\x636f6d', '01a2db8b-951c-73eb-a84d-da7e9f2570cd', false);
INSERT INTO organisation.invitation_words VALUES ('01a2db8b-9292-7690-ad6c-aca85d86933e', '\x72697461406578616d706c652e636f6d', '01a2db8b-951c-73eb-a84d-da7e9f2570cd', false);
INSERT INTO organisation.invitation_words VALUES ('01a0d88f-7b65-769c-b4dd-cac0f477b15f', '\x756d61', '01a2db8b-9c80-7393-8725-027c6c5f753e', false);
INSERT INTO organisation.invitation_words VALUES ('01a0d88f-7b65-769c-b4dd-cac0f477b15f', '\x6578616d706c65', '01a2db8b-9c80-7393-8725-027c6c5f753e', false);
INSERT INTO organisation.invitation_words VALUES ('01a0d88f-7b65-769c-b4dd-cac0f477b15f', '\x636f6d', '01a2db8b-9c80-7393-8725-027c6c5f753e', false);
INSERT INTO organisation.invitation_words VALUES ('01a0d88f-7b65-769c-b4dd-cac0f477b15f', '\x756d61406578616d706c652e636f6d', '01a2db8b-9c80-7393-8725-027c6c5f753e', false);
INSERT INTO organisation.invitation_words VALUES ('01a2db8b-a440-75d5-8c94-e40ba336b240', '\x79617261', '01a2db8b-a51a-70ec-88c2-0710af02d765', false);
INSERT INTO organisation.invitation_words VALUES ('01a2db8b-a440-75d5-8c94-e40ba336b240', '\x6578616d706c65', '01a2db8b-a51a-70ec-88c2-0710af02d765', false);
INSERT INTO organisation.invitation_words VALUES ('01a2db8b-a440-75d5-8c94-e40ba336b240', '\x636f6d', '01a2db8b-a51a-70ec-88c2-0710af02d765', false);
INSERT INTO organisation.invitation_words VALUES ('01a2db8b-a440-75d5-8c94-e40ba336b240', '\x79617261406578616d706c652e636f6d', '01a2db8b-a51a-70ec-88c2-0710af02d765', false);
INSERT INTO organisation.invitation_words VALUES ('01a2db8b-a490-701a-8d01-5e65fc579444', '\x7a6f65', '01a2db8b-abb4-7567-8e57-4f362862e5ab', false);
INSERT INTO organisation.invitation_words VALUES ('01a2db8b-a490-701a-8d01-5e65fc579444', '\x6578616d706c65', '01a2db8b-abb4-7567-8e57-4f362862e5ab', false);
INSERT INTO organisation.invitation_words VALUES ('01a2db8b-a490-701a-8d01-5e65fc579444', '\x636f6d', '01a2db8b-abb4-7567-8e57-4f362862e5ab', false);
INSERT INTO organisation.invitation_words VALUES ('01a2db8b-a490-701a-8d01-5e65fc579444', '\x7a6f65406578616d706c652e636f6d', '01a2db8b-abb4-7567-8e57-4f362862e5ab', false);
INSERT INTO organisation.invitation_words VALUES ('01a2db8b-a490-701a-8d01-5e65fc579444', '\x7175696e6e', '01a2db8b-acb0-75c8-ae81-0f7d027b68fe', false);
INSERT INTO organisation.invitation_words VALUES ('01a2db8b-a490-701a-8d01-5e65fc579444', '\x6578616d706c65', '01a2db8b-acb0-75c8-ae81-0f7d027b68fe', false);
INSERT INTO organisation.invitation_words VALUES ('01a2db8b-a490-701a-8d01-5e65fc579444', '\x636f6d', '01a2db8b-acb0-75c8-ae81-0f7d027b68fe', false);
INSERT INTO organisation.invitation_words VALUES ('01a2db8b-a490-701a-8d01-5e65fc579444', '\x7175696e6e406578616d706c652e636f6d', '01a2db8b-acb0-75c8-ae81-0f7d027b68fe', false);
INSERT INTO organisation.invitation_words VALUES ('01a2db8b-add2-760e-937b-fc8efd657f6b', '\x73616d', '01a2db8b-ae1f-710e-94b4-633affafc36c', false);
INSERT INTO organisation.invitation_words VALUES ('01a2db8b-add2-760e-937b-fc8efd657f6b', '\x6578616d706c65', '01a2db8b-ae1f-710e-94b4-633affafc36c', false);
INSERT INTO organisation.invitation_words VALUES ('01a2db8b-add2-760e-937b-fc8efd657f6b', '\x636f6d', '01a2db8b-ae1f-710e-94b4-633affafc36c', false);
INSERT INTO organisation.invitation_words VALUES ('01a2db8b-add2-760e-937b-fc8efd657f6b', '\x73616d406578616d706c652e636f6d', '01a2db8b-ae1f-710e-94b4-633affafc36c', false);
INSERT INTO organisation.invitation_words VALUES ('01a2db8b-7ff3-7069-a10e-95795f42b4de', '\x657665', '01a2db8b-b166-703d-8e43-4f03c30fffdb', false);
INSERT INTO organisation.invitation_words VALUES ('01a2db8b-7ff3-7069-a10e-95795f42b4de', '\x6578616d706c65', '01a2db8b-b166-703d-8e43-4f03c30fffdb', false);
INSERT INTO organisation.invitation_words VALUES ('01a2db8b-7ff3-7069-a10e-95795f42b4de', '\x636f6d', '01a2db8b-b166-703d-8e43-4f03c30fffdb', false);
INSERT INTO organisation.invitation_words VALUES ('01a2db8b-7ff3-7069-a10e-95795f42b4de', '\x657665406578616d706c652e636f6d', '01a2db8b-b166-703d-8e43-4f03c30fffdb', false);
INSERT INTO organisation.invitation_words VALUES ('01a2db8b-7ff3-7069-a10e-95795f42b4de', '\x6672616e6b', '01a2db8b-b1b2-7475-bf1f-7301eac49f38', false);
INSERT INTO organisation.invitation_words VALUES ('01a2db8b-7ff3-7069-a10e-95795f42b4de', '\x6578616d706c65', '01a2db8b-b1b2-7475-bf1f-7301eac49f38', false);
INSERT INTO organisation.invitation_words VALUES ('01a2db8b-7ff3-7069-a10e-95795f42b4de', '\x636f6d', '01a2db8b-b1b2-7475-bf1f-7301eac49f38', false);
INSERT INTO organisation.invitation_words VALUES ('01a2db8b-7ff3-7069-a10e-95795f42b4de', '\x6672616e6b406578616d706c652e636f6d', '01a2db8b-b1b2-7475-bf1f-7301eac49f38', false);
INSERT INTO organisation.invitation_words VALUES ('01a2db8b-7ff3-7069-a10e-95795f42b4de', '\x6772616365', '01a2db8b-bcd2-74be-8d15-002135612070', false);
INSERT INTO organisation.invitation_words VALUES ('01a2db8b-7ff3-7069-a10e-95795f42b4de', '\x6578616d706c65', '01a2db8b-bcd2-74be-8d15-002135612070', false);
INSERT INTO organisation.invitation_words VALUES ('01a2db8b-7ff3-7069-a10e-95795f42b4de', '\x636f6d', '01a2db8b-bcd2-74be-8d15-002135612070', false);
INSERT INTO organisation.invitation_words VALUES ('01a2db8b-7ff3-7069-a10e-95795f42b4de', '\x6772616365406578616d706c652e636f6d', '01a2db8b-bcd2-74be-8d15-002135612070', false);
INSERT INTO organisation.invitations VALUES ('01a0d88f-7ba5-7035-90c5-9d6370b930b4', '01a0d88f-7b65-769c-b4dd-cac0f477b15f', 'vera@example.com', '', '', '', '\x76657261406578616d706c652e636f6d', '', '', 'user', NULL, NULL, NULL, '', '', '', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', 'd8fed2ab-6f6f-43f3-be67-6178ff7d2ba1', 'accepted', 1, NULL, 'sent', '', '2026-09-25 12:34:37.161452+00', 2, 2, '2026-09-26 12:34:37.088001+00', '2026-09-27 12:34:37.088001+00', '2026-09-25 12:34:37.088001+00', '2026-09-25 12:34:37.349784+00', NULL, '', '', '01a0d88f-7ba5-7035-90c5-9d64f12601af', 1, NULL, '\x76657261406578616d706c652e636f6d0076657261406578616d706c652e636f6d', false, NULL, NULL, '', false);
INSERT INTO organisation.invitations VALUES ('01a2748c-43b0-708c-a023-40db835e176a', '01a0d88f-7b65-769c-b4dd-cac0f477b15f', 'vera@example.com', '', '', '', '\x76657261406578616d706c652e636f6d', '', '', 'user', '1059d4f8-5e36-87d6-a1da-dbdb90c15833', NULL, NULL, '', '', '', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', 'd8fed2ab-6f6f-43f3-be67-6178ff7d2ba1', 'revoked', 1, NULL, 'sent', '', '2026-12-14 12:34:39.206594+00', 2, 2, NULL, '2026-12-16 12:34:39.145839+00', '2026-12-14 12:34:39.145839+00', '2027-01-02 12:34:40.406313+00', '2027-01-02 12:34:40.406313+00', 'chief', '', '01a2748c-43b0-708c-a023-40dce343b92c', 1, NULL, '\x76657261406578616d706c652e636f6d0076657261406578616d706c652e636f6d', false, NULL, NULL, '', false);
INSERT INTO organisation.invitations VALUES ('01a2d665-1cf1-713a-9214-9fccb9ad8872', '01a0d88f-7b65-769c-b4dd-cac0f477b15f', 'wim@example.com', '', '', '', '\x77696d406578616d706c652e636f6d', '', '', 'user', NULL, NULL, NULL, '', '', '', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', '2c87d253-8518-48c9-b01f-0c1c554f552b', 'pending', 1, NULL, 'suppressed', 'restore_held', '2027-01-03 12:34:42.273783+00', 1, 1, NULL, '2027-01-04 12:34:40.494555+00', '2027-01-02 12:34:40.494555+00', '2027-01-02 12:34:40.494555+00', NULL, '', '', '01a2d665-1cf1-713a-9214-9fcdbe6571ab', 1, NULL, '\x77696d406578616d706c652e636f6d0077696d406578616d706c652e636f6d', false, NULL, NULL, '', false);
INSERT INTO organisation.invitations VALUES ('01a2db8b-8041-7545-8971-b599fadc72e3', '01a2db8b-7f95-7363-83b9-ab60806c1832', 'dean@example.com', '', '', '', '\x6465616e406578616d706c652e636f6d', '', '', 'admin', NULL, NULL, NULL, '', '', '', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', '544ce449-dcf6-4655-9742-b67ec830b652', 'accepted', 1, NULL, 'sent', '', '2027-01-03 12:34:42.422637+00', 2, 2, '2027-01-04 12:34:42.365237+00', '2027-01-05 12:34:42.365237+00', '2027-01-03 12:34:42.365237+00', '2027-01-03 12:34:42.599535+00', NULL, '', '', '01a2db8b-8041-7545-8971-b59af696b738', 1, NULL, '\x6465616e406578616d706c652e636f6d006465616e406578616d706c652e636f6d', false, NULL, NULL, '', false);
INSERT INTO organisation.invitations VALUES ('01a2db8b-820e-7434-848a-79facfee95b9', '01a2db8b-7ff3-7069-a10e-95795f42b4de', 'ada@example.com', '', '', '', '\x616461406578616d706c652e636f6d', '', '', 'teacher', NULL, NULL, NULL, '', '', '', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', '098e1c8a-f4b3-4731-8411-ca57c8b5f609', 'accepted', 1, NULL, 'sent', '', '2027-01-03 12:34:42.886725+00', 2, 2, '2027-01-04 12:34:42.826202+00', '2027-01-05 12:34:42.826202+00', '2027-01-03 12:34:42.826202+00', '2027-01-03 12:34:43.089596+00', NULL, '', '', '01a2db8b-820e-7434-848a-79fb71655932', 1, NULL, '\x616461406578616d706c652e636f6d00616461406578616d706c652e636f6d', false, NULL, NULL, '', false);
INSERT INTO organisation.invitations VALUES ('01a2db8b-87a7-7222-bf9b-94e081e20799', '01a2db8b-7ff3-7069-a10e-95795f42b4de', 'heidi@example.com', '', '', '', '\x6865696469406578616d706c652e636f6d', '', '', 'user', '01a2db8b-83e3-77cb-a4e6-20d470fe2906', NULL, NULL, '', '', 'http://127.0.0.1:34225/hook?x=1', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', '70b550c3-8f04-47b0-ba13-8f3378c026a0', 'revoked', 1, NULL, 'sent', '', '2027-01-03 12:34:44.329929+00', 2, 2, '2027-01-04 12:34:44.258803+00', '2027-01-05 12:34:44.258803+00', '2027-01-03 12:34:44.258803+00', '2027-01-03 12:34:44.351509+00', '2027-01-03 12:34:44.351509+00', '', '', '01a2db8b-87a7-7222-bf9b-94e14a1f517a', 1, NULL, '\x6865696469406578616d706c652e636f6d006865696469406578616d706c652e636f6d', false, NULL, NULL, '', false);
INSERT INTO organisation.invitations VALUES ('01a2db8b-896d-7454-9b4a-454d7d4d45a4', '01a2db8b-891e-725f-8a63-8dba1b932885', 'judy@example.com', '', '', '', '\x6a756479406578616d706c652e636f6d', '', '', 'user', NULL, NULL, NULL, '', '', '', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', '6dd26d80-715c-4ad0-a205-820d2cb8c4c1', 'accepted', 1, NULL, 'sent', '', '2027-01-03 12:34:44.789284+00', 2, 2, '2027-01-04 12:34:44.714309+00', '2027-01-05 12:34:44.714309+00', '2027-01-03 12:34:44.714309+00', '2027-01-03 12:34:45.010185+00', NULL, '', '', '01a2db8b-896d-7454-9b4a-454e9c68c290', 1, NULL, '\x6a756479406578616d706c652e636f6d006a756479406578616d706c652e636f6d', false, NULL, NULL, '', false);
INSERT INTO organisation.invitations VALUES ('01a2db8b-8e21-749f-aba1-15fea9b9f44e', '01a2db8b-7ff3-7069-a10e-95795f42b4de', 'ken@staff.example', '', '', '', '\x6b656e4073746166662e6578616d706c65', '', '', 'user', NULL, NULL, NULL, '', '', '', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', '9668af11-eb59-4892-a40a-6a7e8b1e623a', 'pending', 1, NULL, 'sent', '', '2027-01-03 12:34:45.962322+00', 2, 1, '2027-01-04 12:34:45.919862+00', '2027-01-05 12:34:45.919862+00', '2027-01-03 12:34:45.919862+00', '2027-01-03 12:34:45.919862+00', NULL, '', '', '01a2db8b-8e21-749f-aba1-15ff14fa5f56', 1, NULL, '\x6b656e4073746166662e6578616d706c65006b656e4073746166662e6578616d706c65', false, NULL, NULL, '', false);
INSERT INTO organisation.invitations VALUES ('01a2db8b-8f7c-7065-8189-afcbb484e32c', '01a2db8b-7ff3-7069-a10e-95795f42b4de', 'lena@example.com', '', '', '', '\x6c656e61406578616d706c652e636f6d', '', '', 'user', '01a2db8b-83e3-77cb-a4e6-20d470fe2906', NULL, NULL, '', '', '', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', '541eb223-9c5e-4965-b9e6-f16afa0a16c8', 'pending', 1, NULL, 'sent', '', '2027-01-03 12:34:46.339417+00', 2, 1, '2027-01-04 12:34:46.260876+00', '2027-01-05 12:34:46.260876+00', '2027-01-03 12:34:46.260876+00', '2027-01-03 12:34:46.260876+00', NULL, 'auditor', '', '01a2db8b-8f7c-7065-8189-afcc6c5c1f35', 1, NULL, '\x6c656e61406578616d706c652e636f6d006c656e61406578616d706c652e636f6d', false, NULL, NULL, '', false);
INSERT INTO organisation.invitations VALUES ('01a2db8b-951c-73eb-a84d-da7e9f2570cd', '01a2db8b-9292-7690-ad6c-aca85d86933e', 'rita@example.com', '', '', '', '\x72697461406578616d706c652e636f6d', '', '', 'clerk', NULL, NULL, NULL, '', '', '', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', 'b921671d-ed30-4c34-a9af-1e5c7bfe2648', 'pending', 1, NULL, 'sent', '', '2027-01-03 12:34:47.850095+00', 2, 1, '2027-01-04 12:34:47.701767+00', '2027-01-05 12:34:47.701767+00', '2027-01-03 12:34:47.701767+00', '2027-01-03 12:34:47.701767+00', NULL, '', '', '01a2db8b-951c-73eb-a84d-da7ffc3684f5', 1, NULL, '\x72697461406578616d706c652e636f6d0072697461406578616d706c652e636f6d', false, NULL, NULL, '', false);
INSERT INTO organisation.invitations VALUES ('01a2db8b-9c80-7393-8725-027c6c5f753e', '01a0d88f-7b65-769c-b4dd-cac0f477b15f', 'uma@example.com', '', '', '', '\x756d61406578616d706c652e636f6d', '', '', 'user', NULL, NULL, NULL, '', '', '', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', '1e948d8c-eae9-4067-a495-71266a35764d', 'accepted', 1, NULL, 'sent', '', '2027-01-03 12:34:49.657264+00', 2, 2, '2027-01-04 12:34:49.594714+00', '2027-01-05 12:34:49.594714+00', '2027-01-03 12:34:49.594714+00', '2027-01-03 12:34:49.874293+00', NULL, '', '', '01a2db8b-9c80-7393-8725-027da046a929', 1, NULL, '\x756d61406578616d706c652e636f6d00756d61406578616d706c652e636f6d', false, NULL, NULL, '', false);
INSERT INTO organisation.invitations VALUES ('01a2db8b-a51a-70ec-88c2-0710af02d765', '01a2db8b-a440-75d5-8c94-e40ba336b240', 'yara@example.com', '', '', '', '\x79617261406578616d706c652e636f6d', '', '', 'owner', NULL, NULL, NULL, '', '', '', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', 'f2b2730b-5a52-4784-9d88-80cf1e857a91', 'accepted', 1, NULL, 'sent', '', '2027-01-03 12:34:51.924345+00', 2, 2, '2027-01-04 12:34:51.796462+00', '2027-01-05 12:34:51.796462+00', '2027-01-03 12:34:51.796462+00', '2027-01-03 12:34:52.203895+00', NULL, '', '', '01a2db8b-a51a-70ec-88c2-071163656570', 1, NULL, '\x79617261406578616d706c652e636f6d0079617261406578616d706c652e636f6d', false, NULL, NULL, '', false);
INSERT INTO organisation.invitations VALUES ('01a2db8b-abb4-7567-8e57-4f362862e5ab', '01a2db8b-a490-701a-8d01-5e65fc579444', 'zoe@example.com', '', '', '', '\x7a6f65406578616d706c652e636f6d', '', '', 'user', NULL, NULL, NULL, '', '', '', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', 'b519c9fb-c71c-40fa-8f40-89bf02fdcf25', 'pending', 1, NULL, 'sent', '', '2027-01-03 12:34:53.534267+00', 2, 1, '2027-01-04 12:34:53.489759+00', '2027-01-05 12:34:53.489759+00', '2027-01-03 12:34:53.489759+00', '2027-01-03 12:34:53.489759+00', NULL, '', '', '01a2db8b-abb4-7567-8e57-4f37a4728d36', 1, NULL, '\x7a6f65406578616d706c652e636f6d007a6f65406578616d706c652e636f6d', false, NULL, NULL, '', false);
INSERT INTO organisation.invitations VALUES ('01a2db8b-acb0-75c8-ae81-0f7d027b68fe', '01a2db8b-a490-701a-8d01-5e65fc579444', 'quinn@example.com', '', '', '', '\x7175696e6e406578616d706c652e636f6d', '', '', 'user', NULL, NULL, NULL, '', '', '', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', 'fbc9c3b3-e539-4f92-8b99-4618f14bdc68', 'pending', 1, NULL, 'sent', '', '2027-01-03 12:34:53.806104+00', 2, 1, '2027-01-04 12:34:53.741037+00', '2027-01-05 12:34:53.741037+00', '2027-01-03 12:34:53.741037+00', '2027-01-03 12:34:53.741037+00', NULL, '', '', '01a2db8b-acb0-75c8-ae81-0f7ec658f496', 1, NULL, '\x7175696e6e406578616d706c652e636f6d007175696e6e406578616d706c652e636f6d', false, NULL, NULL, '', false);
INSERT INTO organisation.invitations VALUES ('01a2db8b-ae1f-710e-94b4-633affafc36c', '01a2db8b-add2-760e-937b-fc8efd657f6b', 'sam@example.com', '', '', '', '\x73616d406578616d706c652e636f6d', '', '', 'admin', NULL, NULL, NULL, '', '', '', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', '5e8a83df-78eb-4911-a8bf-53f1f51238f6', 'accepted', 1, NULL, 'sent', '', '2027-01-03 12:34:54.168856+00', 2, 2, '2027-01-04 12:34:54.109394+00', '2027-01-05 12:34:54.109394+00', '2027-01-03 12:34:54.109394+00', '2027-01-03 12:34:54.334474+00', NULL, '', '', '01a2db8b-ae1f-710e-94b4-633b9c70bf1c', 1, NULL, '\x73616d406578616d706c652e636f6d0073616d406578616d706c652e636f6d', false, NULL, NULL, '', false);
INSERT INTO organisation.invitations VALUES ('01a2db8b-b166-703d-8e43-4f03c30fffdb', '01a2db8b-7ff3-7069-a10e-95795f42b4de', 'eve@example.com', '', '', '', '\x657665406578616d706c652e636f6d', '', '', 'teacher', NULL, NULL, NULL, '', '', '', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', '456a95b6-afbd-484b-83a6-bf2e3de3765c', 'pending', 1, NULL, 'sent', '', '2027-01-03 12:34:54.997928+00', 2, 1, '2027-01-04 12:34:54.948524+00', '2027-01-05 12:34:54.948524+00', '2027-01-03 12:34:54.948524+00', '2027-01-03 12:34:54.948524+00', NULL, '', '', '01a2db8b-b166-703d-8e43-4f046e974e15', 1, NULL, '\x657665406578616d706c652e636f6d00657665406578616d706c652e636f6d', false, NULL, NULL, '', false);
INSERT INTO organisation.invitations VALUES ('01a2db8b-b1b2-7475-bf1f-7301eac49f38', '01a2db8b-7ff3-7069-a10e-95795f42b4de', 'frank@example.com', '', '', '', '\x6672616e6b406578616d706c652e636f6d', '', '', 'teacher', NULL, NULL, NULL, '', '', '', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', 'a3fa0c1f-801a-4b83-8c9f-9720271d5139', 'pending', 1, NULL, 'queued', '', NULL, 0, 1, '2027-01-04 12:34:55.025121+00', '2027-01-05 12:34:55.025121+00', '2027-01-03 12:34:55.025121+00', '2027-01-03 12:34:55.025121+00', NULL, '', '', '01a2db8b-b1b2-7475-bf1f-73026185a414', 1, NULL, '\x6672616e6b406578616d706c652e636f6d006672616e6b406578616d706c652e636f6d', false, NULL, NULL, '', false);
INSERT INTO organisation.invitations VALUES ('01a2db8b-bcd2-74be-8d15-002135612070', '01a2db8b-7ff3-7069-a10e-95795f42b4de', 'grace@example.com', '', '', '', '\x6772616365406578616d706c652e636f6d', '', '', 'teacher', NULL, NULL, NULL, '', '', '', '01a0d88f-7816-7729-bb86-4a4ec037976f', 'person', 'ad351061-01b4-43ab-9c86-dabed35feffa', 'pending', 1, NULL, 'queued', '', NULL, 0, 1, '2027-01-04 12:34:57.86639+00', '2027-01-05 12:34:57.86639+00', '2027-01-03 12:34:57.86639+00', '2027-01-03 12:34:57.86639+00', NULL, '', '', '01a2db8b-bcd2-74be-8d15-00227c1c95cc', 1, NULL, '\x6772616365406578616d706c652e636f6d006772616365406578616d706c652e636f6d', false, NULL, NULL, '', false);
INSERT INTO organisation.logos VALUES ('01a2db8b-8dd7-707e-b6e5-3833228f8481', '\x89504e470d0a1a0a0000000d4948445200000060000000600103000000d856e57b00000006504c5445ffffff0b5d4bb78c879e000001644944415478da9dd4416edb400c05d027c640bc08502fb3ab6f12e726b9897d341da137a88fa0a510a8fa5d8c6cc5699b041d40c07cf17fce901c92ff5d4ff3babf4f86d5905c4d5d92f42babf10a8ff0b08017b85bbe46ef7a45d79487559f0c14db66d952ec1ad850ec71a2a88b72f193647e4a725217cf1c94ba80bdb2c17cc66efd0f753993adb2c33460a3ec57d23bcd01e388eed642920cf74972bad574304c7078e7ed2d2838cfb0ff80b6813eb0fb37ad25976392e196b65df7db822c35fae05098397f8136317c8136327e421b313061fcc4db0d3833434dab61c941d7afb4bef6819ae1e111ce8db6dbaccfdd318e495f819313fa5a1ef84be31d33df27c353d25c3fb656507af614cd32f7744df43dbf92e467267ccbb246d5f2d272f42eb86b4083726dcab3920be8dd5d1bccb3baf49f504b0599a9a54e4c94cba923c56b033f96ab2f9edd5d9bf7d9124492e96ff3e075d1ff39436ea7cbcddcf97cfd065fd4a57f02ab8c0a0000000049454e44ae426082');
INSERT INTO organisation.mail_progress VALUES (true, 3, '01a0d88f-7b65-769c-b4dd-cac0f477b15f', '1970-01-01 00:00:00+00', '2027-01-03 12:34:42.439962+00', 1, 0, '2027-01-03 12:34:42.439962+00');
INSERT INTO organisation.membership_roles VALUES ('01a0d88f-7816-7729-bb86-4a4ec037976f', '00000000-0000-0000-0000-000000000000', '00000000-0000-0000-0000-000000000001', false);
INSERT INTO organisation.membership_roles VALUES ('01a0d88f-7816-7729-bb86-4a4ec037976f', '01a0d88f-7b65-769c-b4dd-cac0f477b15f', '00000000-0000-0000-0000-000000000001', false);
INSERT INTO organisation.membership_roles VALUES ('d8fed2ab-6f6f-43f3-be67-6178ff7d2ba1', '01a0d88f-7b65-769c-b4dd-cac0f477b15f', '00000000-0000-0000-0000-000000000004', false);
INSERT INTO organisation.membership_roles VALUES ('01a0d88f-7816-7729-bb86-4a4ec037976f', '01a2db8b-7f95-7363-83b9-ab60806c1832', '00000000-0000-0000-0000-000000000001', false);
INSERT INTO organisation.membership_roles VALUES ('544ce449-dcf6-4655-9742-b67ec830b652', '01a2db8b-7f95-7363-83b9-ab60806c1832', '00000000-0000-0000-0000-000000000002', false);
INSERT INTO organisation.membership_roles VALUES ('098e1c8a-f4b3-4731-8411-ca57c8b5f609', '01a2db8b-7ff3-7069-a10e-95795f42b4de', '01a2db8b-8010-77d1-a4f7-1a0cce8942f8', false);
INSERT INTO organisation.membership_roles VALUES ('6dd26d80-715c-4ad0-a205-820d2cb8c4c1', '01a2db8b-891e-725f-8a63-8dba1b932885', '00000000-0000-0000-0000-000000000004', false);
INSERT INTO organisation.membership_roles VALUES ('01a0d88f-7816-7729-bb86-4a4ec037976f', '01a2db8b-9292-7690-ad6c-aca85d86933e', '00000000-0000-0000-0000-000000000001', false);
INSERT INTO organisation.membership_roles VALUES ('01a2db8b-9416-7591-bb66-554178583c84', '01a2db8b-9292-7690-ad6c-aca85d86933e', '01a2db8b-92eb-7611-8268-b164797e2c2d', false);
INSERT INTO organisation.membership_roles VALUES ('49b024ce-ffb7-4e9b-adf7-0e84c0cd68a0', '01a2db8b-9292-7690-ad6c-aca85d86933e', '01a2db8b-92eb-7611-8268-b164797e2c2d', false);
INSERT INTO organisation.membership_roles VALUES ('1f508135-7e51-48c3-9f84-7ec1e3b96fbb', '01a2db8b-9292-7690-ad6c-aca85d86933e', '01a2db8b-92eb-7611-8268-b164797e2c2d', false);
INSERT INTO organisation.membership_roles VALUES ('34a75e36-6eb2-46f9-8f66-bbb1063d3dd7', '01a2db8b-9292-7690-ad6c-aca85d86933e', '01a2db8b-92eb-7611-8268-b164797e2c2d', true);
INSERT INTO organisation.membership_roles VALUES ('1e948d8c-eae9-4067-a495-71266a35764d', '01a0d88f-7b65-769c-b4dd-cac0f477b15f', '00000000-0000-0000-0000-000000000004', false);
INSERT INTO organisation.membership_roles VALUES ('01a0d88f-7816-7729-bb86-4a4ec037976f', '01a2db8b-a311-71bd-8ba9-99fb5bac2e88', '00000000-0000-0000-0000-000000000001', false);
INSERT INTO organisation.membership_roles VALUES ('01a0d88f-7816-7729-bb86-4a4ec037976f', '01a2db8b-a440-75d5-8c94-e40ba336b240', '00000000-0000-0000-0000-000000000001', false);
INSERT INTO organisation.membership_roles VALUES ('f2b2730b-5a52-4784-9d88-80cf1e857a91', '01a2db8b-a440-75d5-8c94-e40ba336b240', '00000000-0000-0000-0000-000000000001', false);
INSERT INTO organisation.membership_roles VALUES ('01a2db8b-a9a1-7760-bfc3-7c8f00cf1711', '01a2db8b-a440-75d5-8c94-e40ba336b240', '00000000-0000-0000-0000-000000000004', false);
INSERT INTO organisation.membership_roles VALUES ('01a0d88f-7816-7729-bb86-4a4ec037976f', '01a2db8b-add2-760e-937b-fc8efd657f6b', '00000000-0000-0000-0000-000000000001', false);
INSERT INTO organisation.membership_roles VALUES ('5e8a83df-78eb-4911-a8bf-53f1f51238f6', '01a2db8b-add2-760e-937b-fc8efd657f6b', '00000000-0000-0000-0000-000000000002', false);
INSERT INTO organisation.memberships VALUES ('01a0d88f-7816-7729-bb86-4a4ec037976f', '00000000-0000-0000-0000-000000000000', '01a0d88f-7a9d-723e-ab13-6b3fd128246b', '\x706c6174666f726d206f776e6572', 'active', false, false, NULL, NULL, NULL, 1, '2026-09-25 12:34:36.68933+00', false, '\x706c6174666f726d206f776e657200706c6174666f726d206f776e6572', '2026-09-25 12:34:36.68933+00', '');
INSERT INTO organisation.memberships VALUES ('01a0d88f-7816-7729-bb86-4a4ec037976f', '01a0d88f-7b65-769c-b4dd-cac0f477b15f', '01a0d88f-7b73-7511-bce9-fa9fb2b21818', '\x706c6174666f726d206f776e6572', 'active', false, false, NULL, NULL, NULL, 1, '2026-09-25 12:34:37.019468+00', false, '\x706c6174666f726d206f776e657200706c6174666f726d206f776e6572', '2026-09-25 12:34:37.019468+00', '');
INSERT INTO organisation.memberships VALUES ('d8fed2ab-6f6f-43f3-be67-6178ff7d2ba1', '01a0d88f-7b65-769c-b4dd-cac0f477b15f', '01a0d88f-7cdc-7063-80ec-2fdca95eff73', '\x616461206c6f76656c616365', 'active', false, false, NULL, NULL, NULL, 1, '2026-09-25 12:34:37.349784+00', false, '\x616461206c6f76656c61636500616461206c6f76656c616365', '2026-09-25 12:34:37.349784+00', '');
INSERT INTO organisation.memberships VALUES ('01a0d88f-7816-7729-bb86-4a4ec037976f', '01a2db8b-7f95-7363-83b9-ab60806c1832', '01a2db8b-7fa9-7587-8f75-fe00f291bd4b', '\x706c6174666f726d206f776e6572', 'active', false, false, NULL, NULL, NULL, 1, '2027-01-03 12:34:42.175143+00', false, '\x706c6174666f726d206f776e657200706c6174666f726d206f776e6572', '2027-01-03 12:34:42.175143+00', '');
INSERT INTO organisation.memberships VALUES ('544ce449-dcf6-4655-9742-b67ec830b652', '01a2db8b-7f95-7363-83b9-ab60806c1832', '01a2db8b-813a-71fa-b0e3-b664353405ee', '\x616461206c6f76656c616365', 'active', false, false, NULL, NULL, NULL, 1, '2027-01-03 12:34:42.599535+00', false, '\x616461206c6f76656c61636500616461206c6f76656c616365', '2027-01-03 12:34:42.599535+00', '');
INSERT INTO organisation.memberships VALUES ('098e1c8a-f4b3-4731-8411-ca57c8b5f609', '01a2db8b-7ff3-7069-a10e-95795f42b4de', '01a2db8b-8324-7633-807f-922dc2a7d4e0', '\x616461206c6f76656c616365', 'active', false, false, NULL, NULL, NULL, 1, '2027-01-03 12:34:43.089596+00', false, '\x616461206c6f76656c61636500616461206c6f76656c616365', '2027-01-03 12:34:43.089596+00', '');
INSERT INTO organisation.memberships VALUES ('6dd26d80-715c-4ad0-a205-820d2cb8c4c1', '01a2db8b-891e-725f-8a63-8dba1b932885', '01a2db8b-8aad-741a-b1a7-c6a854103ace', '\x616461206c6f76656c616365', 'active', false, false, NULL, NULL, NULL, 1, '2027-01-03 12:34:45.010185+00', false, '\x616461206c6f76656c61636500616461206c6f76656c616365', '2027-01-03 12:34:45.010185+00', '');
INSERT INTO organisation.memberships VALUES ('01a0d88f-7816-7729-bb86-4a4ec037976f', '01a2db8b-9292-7690-ad6c-aca85d86933e', '01a2db8b-92ae-75af-b6cf-99a9f975fff4', '\x706c6174666f726d206f776e6572', 'active', false, false, NULL, NULL, NULL, 1, '2027-01-03 12:34:47.039316+00', false, '\x706c6174666f726d206f776e657200706c6174666f726d206f776e6572', '2027-01-03 12:34:47.039316+00', '');
INSERT INTO organisation.memberships VALUES ('01a2db8b-9416-7591-bb66-554178583c84', '01a2db8b-9292-7690-ad6c-aca85d86933e', '01a2db8b-9460-76e1-8a9b-8daff23a20f3', '\x62696c6c696e67', 'active', false, true, NULL, NULL, NULL, 1, '2027-01-03 12:34:47.509409+00', false, '\x62696c6c696e670062696c6c696e67', '2027-01-03 12:34:47.509409+00', '');
INSERT INTO organisation.memberships VALUES ('49b024ce-ffb7-4e9b-adf7-0e84c0cd68a0', '01a2db8b-9292-7690-ad6c-aca85d86933e', '01a2db8b-96b8-713e-9147-f49154f6364f', '\x6d6961', 'active', false, false, NULL, NULL, NULL, 1, '2027-01-03 12:34:48.065801+00', false, '\x6d6961006d6961', '2027-01-03 12:34:48.065801+00', '');
INSERT INTO organisation.memberships VALUES ('1f508135-7e51-48c3-9f84-7ec1e3b96fbb', '01a2db8b-9292-7690-ad6c-aca85d86933e', '01a2db8b-96b8-713e-9147-f4921760ec38', '\x6e6f6168', 'active', false, false, NULL, NULL, NULL, 1, '2027-01-03 12:34:48.065801+00', false, '\x6e6f6168006e6f6168', '2027-01-03 12:34:48.065801+00', '');
INSERT INTO organisation.memberships VALUES ('34a75e36-6eb2-46f9-8f66-bbb1063d3dd7', '01a2db8b-9292-7690-ad6c-aca85d86933e', '01a2db8b-98d7-74da-b837-3a908604e4b7', '\x6f6c67612074617573736b79', 'active', false, false, NULL, NULL, NULL, 1, '2027-01-03 12:34:48.563446+00', false, '\x6f6c67612074617573736b79006f6c67612074617573736b79', '2027-01-03 12:34:48.563446+00', '');
INSERT INTO organisation.memberships VALUES ('1e948d8c-eae9-4067-a495-71266a35764d', '01a0d88f-7b65-769c-b4dd-cac0f477b15f', '01a2db8b-9db0-7522-b45b-2e0c0e837bf7', '\x616461206c6f76656c616365', 'active', false, false, NULL, NULL, NULL, 1, '2027-01-03 12:34:49.874293+00', false, '\x616461206c6f76656c61636500616461206c6f76656c616365', '2027-01-03 12:34:49.874293+00', '');
INSERT INTO organisation.memberships VALUES ('01a0d88f-7816-7729-bb86-4a4ec037976f', '01a2db8b-a311-71bd-8ba9-99fb5bac2e88', '01a2db8b-a31e-7342-8108-760280d2dfd0', '\x706c6174666f726d206f776e6572', 'active', false, false, NULL, NULL, NULL, 1, '2027-01-03 12:34:51.276923+00', false, '\x706c6174666f726d206f776e657200706c6174666f726d206f776e6572', '2027-01-03 12:34:51.276923+00', '');
INSERT INTO organisation.memberships VALUES ('01a0d88f-7816-7729-bb86-4a4ec037976f', '01a2db8b-a440-75d5-8c94-e40ba336b240', '01a2db8b-a44f-74dd-930a-ebe5c8840b47', '\x706c6174666f726d206f776e6572', 'active', false, false, NULL, NULL, NULL, 1, '2027-01-03 12:34:51.573747+00', false, '\x706c6174666f726d206f776e657200706c6174666f726d206f776e6572', '2027-01-03 12:34:51.573747+00', '');
INSERT INTO organisation.memberships VALUES ('f2b2730b-5a52-4784-9d88-80cf1e857a91', '01a2db8b-a440-75d5-8c94-e40ba336b240', '01a2db8b-a6cb-73c8-b8e4-9fae3d819aa9', '\x616461206c6f76656c616365', 'active', false, false, NULL, NULL, NULL, 2, '2027-01-03 12:34:52.203895+00', false, '\x616461206c6f76656c61636500616461206c6f76656c616365', '2027-01-03 12:34:52.490232+00', 'staff_number=17');
INSERT INTO organisation.memberships VALUES ('01a2db8b-a9a1-7760-bfc3-7c8f00cf1711', '01a2db8b-a440-75d5-8c94-e40ba336b240', '01a2db8b-a9e1-76cb-9f9a-c4e4d3a5b3bc', '\x6578706f7274', 'active', false, true, NULL, NULL, NULL, 1, '2027-01-03 12:34:53.013288+00', false, '\x6578706f7274006578706f7274', '2027-01-03 12:34:53.013288+00', '');
INSERT INTO organisation.memberships VALUES ('01a0d88f-7816-7729-bb86-4a4ec037976f', '01a2db8b-add2-760e-937b-fc8efd657f6b', '01a2db8b-adea-7049-9c7c-1a26a171bfed', '\x706c6174666f726d206f776e6572', 'active', false, false, NULL, NULL, NULL, 1, '2027-01-03 12:34:54.021499+00', false, '\x706c6174666f726d206f776e657200706c6174666f726d206f776e6572', '2027-01-03 12:34:54.021499+00', '');
INSERT INTO organisation.memberships VALUES ('5e8a83df-78eb-4911-a8bf-53f1f51238f6', '01a2db8b-add2-760e-937b-fc8efd657f6b', '01a2db8b-af21-769c-be3f-cec02d0c0213', '\x616461206c6f76656c616365', 'active', false, false, NULL, NULL, NULL, 1, '2027-01-03 12:34:54.334474+00', false, '\x616461206c6f76656c61636500616461206c6f76656c616365', '2027-01-03 12:34:54.334474+00', '');
INSERT INTO organisation.migrations VALUES ('-- Events on their way to the bus.' || chr(10) || 'CREATE TABLE outbox (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    routing_key text NOT NULL,' || chr(10) || '    subject uuid NOT NULL,' || chr(10) || '    payload bytea NOT NULL,' || chr(10) || '    traceparent text,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    available_at timestamptz NOT NULL,' || chr(10) || '    attempts integer NOT NULL,' || chr(10) || '    dead text,' || chr(10) || '    must_arrive boolean NOT NULL,' || chr(10) || '    queue text,' || chr(10) || '    source text,' || chr(10) || '    last_error text NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX outbox_due ON outbox (available_at, id) WHERE dead IS NULL;' || chr(10) || '-- Since when the oldest waits.' || chr(10) || 'CREATE INDEX outbox_oldest ON outbox (created_at) WHERE dead IS NULL;' || chr(10) || '' || chr(10) || '-- Events that a consumer has handled.' || chr(10) || 'CREATE TABLE inbox (' || chr(10) || '    consumer text NOT NULL,' || chr(10) || '    event_id uuid NOT NULL,' || chr(10) || '    handled_at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (consumer, event_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX inbox_handled_at ON inbox (handled_at);' || chr(10) || '' || chr(10) || '-- How often a consumer has tried an event.' || chr(10) || 'CREATE TABLE attempts (' || chr(10) || '    consumer text NOT NULL,' || chr(10) || '    event_id uuid NOT NULL,' || chr(10) || '    attempts integer NOT NULL,' || chr(10) || '    is_given_up boolean NOT NULL,' || chr(10) || '    last_error text NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    updated_at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (consumer, event_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX attempts_updated_at ON attempts (updated_at);' || chr(10) || '' || chr(10) || '-- Requests and their answers, for whoever repeats one.' || chr(10) || 'CREATE TABLE requests (' || chr(10) || '    caller uuid NOT NULL,' || chr(10) || '    request_id uuid NOT NULL,' || chr(10) || '    method text NOT NULL,' || chr(10) || '    fingerprint bytea NOT NULL,' || chr(10) || '    answer bytea,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (caller, request_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX requests_created_at ON requests (created_at);' || chr(10) || '' || chr(10) || '-- The order of writing, which SQLite has in its rowid.' || chr(10) || 'ALTER TABLE outbox ADD COLUMN position bigint GENERATED BY DEFAULT AS IDENTITY;' || chr(10) || 'CREATE INDEX outbox_ahead ON outbox (subject, position) WHERE dead IS NULL AND attempts = 0;' || chr(10) || '' || chr(10) || '-- Finished rows are removed at once, so the table is small and its rows are short-lived: it is swept by' || chr(10) || '-- the number of dead rows instead of their share, and without pauses.' || chr(10) || 'ALTER TABLE outbox SET (' || chr(10) || '    fillfactor = 50,' || chr(10) || '    autovacuum_vacuum_scale_factor = 0,' || chr(10) || '    autovacuum_vacuum_threshold = 1000,' || chr(10) || '    autovacuum_vacuum_cost_delay = 0' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- The tree, with the platform at its top.' || chr(10) || 'CREATE TABLE organisations (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    parent_id uuid REFERENCES organisations (id),' || chr(10) || '    depth integer NOT NULL,' || chr(10) || '    root_id uuid NOT NULL,' || chr(10) || '    display_name varchar(200) NOT NULL,' || chr(10) || '    search_name bytea NOT NULL,' || chr(10) || '    -- Its identifier in another system. It may be empty.' || chr(10) || '    external_id varchar(64) NOT NULL DEFAULT '''',' || chr(10) || '    archived_by uuid,' || chr(10) || '    allowed_domains text NOT NULL DEFAULT '''',' || chr(10) || '    approval_required boolean NOT NULL DEFAULT false,' || chr(10) || '    default_role varchar(64) NOT NULL DEFAULT '''',' || chr(10) || '    existing_account varchar(16) NOT NULL DEFAULT ''inherit'',' || chr(10) || '    version integer NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    updated_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || '-- The children of a node, page by page: by age and by name.' || chr(10) || 'CREATE INDEX organisations_parent ON organisations (parent_id, id);' || chr(10) || 'CREATE INDEX organisations_name ON organisations (parent_id, search_name, id);' || chr(10) || '-- Across the tree.' || chr(10) || 'CREATE INDEX organisations_by_name ON organisations (search_name, id);' || chr(10) || 'CREATE UNIQUE INDEX organisations_external_id ON organisations (root_id, external_id)' || chr(10) || '    WHERE external_id <> '''';' || chr(10) || '' || chr(10) || 'CREATE TABLE organisation_ancestors (' || chr(10) || '    organisation_id uuid NOT NULL REFERENCES organisations (id),' || chr(10) || '    ancestor_id uuid NOT NULL,' || chr(10) || '    distance integer NOT NULL,' || chr(10) || '    PRIMARY KEY (organisation_id, ancestor_id)' || chr(10) || ');' || chr(10) || '-- The subtree of a node.' || chr(10) || 'CREATE INDEX organisation_ancestors_ancestor ON organisation_ancestors (ancestor_id, organisation_id);' || chr(10) || '' || chr(10) || '-- The words of their names and external identifiers, to search by.' || chr(10) || 'CREATE TABLE organisation_words (' || chr(10) || '    word bytea NOT NULL,' || chr(10) || '    organisation_id uuid NOT NULL REFERENCES organisations (id) ON DELETE CASCADE,' || chr(10) || '    PRIMARY KEY (word, organisation_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX organisation_words_organisation ON organisation_words (organisation_id);' || chr(10) || '' || chr(10) || '-- What the identity service owns, copied so that a list of members is one query.' || chr(10) || 'CREATE TABLE people (' || chr(10) || '    user_id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    email varchar(254) NOT NULL,' || chr(10) || '    search_email bytea NOT NULL,' || chr(10) || '    display_name varchar(200) NOT NULL,' || chr(10) || '    -- The time at which the identity service had this name and address. An older copy never replaces a newer one.' || chr(10) || '    as_of timestamptz NOT NULL,' || chr(10) || '    is_suspended boolean NOT NULL DEFAULT false,' || chr(10) || '    -- The time of the account change that is_suspended comes from. Access tokens say nothing about it.' || chr(10) || '    suspension_as_of timestamptz' || chr(10) || ');' || chr(10) || 'CREATE INDEX people_email ON people (email);' || chr(10) || 'CREATE INDEX people_search_email ON people (search_email);' || chr(10) || '' || chr(10) || '-- The words of their names, to search by.' || chr(10) || 'CREATE TABLE person_words (' || chr(10) || '    word bytea NOT NULL,' || chr(10) || '    user_id uuid NOT NULL REFERENCES people (user_id) ON DELETE CASCADE,' || chr(10) || '    PRIMARY KEY (word, user_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX person_words_user ON person_words (user_id);' || chr(10) || '' || chr(10) || 'CREATE TABLE roles (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    owner_id uuid NOT NULL,' || chr(10) || '    is_application_role boolean NOT NULL,' || chr(10) || '    key varchar(64) NOT NULL,' || chr(10) || '    folded_key varchar(64) NOT NULL,' || chr(10) || '    display_name varchar(200) NOT NULL,' || chr(10) || '    permissions bigint NOT NULL,' || chr(10) || '    -- Permissions that an application has defined for its own role, separated by spaces.' || chr(10) || '    application_permissions text NOT NULL DEFAULT '''',' || chr(10) || '    invitable boolean NOT NULL,' || chr(10) || '    version integer NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    updated_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE UNIQUE INDEX roles_key ON roles (owner_id, folded_key);' || chr(10) || 'CREATE INDEX roles_owner ON roles (owner_id, id);' || chr(10) || '' || chr(10) || 'CREATE TABLE memberships (' || chr(10) || '    subject_id uuid NOT NULL,' || chr(10) || '    organisation_id uuid NOT NULL REFERENCES organisations (id),' || chr(10) || '    id uuid NOT NULL,' || chr(10) || '    search_name bytea NOT NULL,' || chr(10) || '    state varchar(16) NOT NULL DEFAULT ''active'',' || chr(10) || '    -- The account itself is suspended, at the identity service.' || chr(10) || '    is_account_suspended boolean NOT NULL DEFAULT false,' || chr(10) || '    is_service_account boolean NOT NULL DEFAULT false,' || chr(10) || '    valid_from timestamptz,' || chr(10) || '    expires_at timestamptz,' || chr(10) || '    next_change_at timestamptz,' || chr(10) || '    version integer NOT NULL DEFAULT 1,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    -- It serves the list of a subject''s memberships, too. With an index of its own for that PostgreSQL' || chr(10) || '    -- looked for one membership there, and read all that the subject has.' || chr(10) || '    PRIMARY KEY (subject_id, organisation_id)' || chr(10) || ');' || chr(10) || '-- The members of an organisation, page by page: by age and by name.' || chr(10) || 'CREATE UNIQUE INDEX memberships_organisation ON memberships (organisation_id, id);' || chr(10) || 'CREATE INDEX memberships_name ON memberships (organisation_id, search_name, id);' || chr(10) || '-- The few who are suspended, and those whose time is not without bounds.' || chr(10) || 'CREATE INDEX memberships_suspended ON memberships (organisation_id, id)' || chr(10) || '    WHERE state = ''suspended'' OR is_account_suspended;' || chr(10) || 'CREATE INDEX memberships_suspended_name ON memberships (organisation_id, search_name, id)' || chr(10) || '    WHERE state = ''suspended'' OR is_account_suspended;' || chr(10) || 'CREATE INDEX memberships_bounded ON memberships (organisation_id, id) WHERE next_change_at IS NOT NULL;' || chr(10) || 'CREATE INDEX memberships_bounded_name ON memberships (organisation_id, search_name, id)' || chr(10) || '    WHERE next_change_at IS NOT NULL;' || chr(10) || 'CREATE INDEX memberships_due ON memberships (next_change_at) WHERE next_change_at IS NOT NULL;' || chr(10) || '' || chr(10) || 'CREATE TABLE membership_roles (' || chr(10) || '    subject_id uuid NOT NULL,' || chr(10) || '    organisation_id uuid NOT NULL,' || chr(10) || '    -- A role is not deleted while it is held.' || chr(10) || '    role_id uuid NOT NULL REFERENCES roles (id) ON DELETE RESTRICT,' || chr(10) || '    PRIMARY KEY (subject_id, organisation_id, role_id),' || chr(10) || '    FOREIGN KEY (subject_id, organisation_id)' || chr(10) || '        REFERENCES memberships (subject_id, organisation_id) ON DELETE CASCADE' || chr(10) || ');' || chr(10) || '-- Who holds a role, at one organisation or at all.' || chr(10) || 'CREATE INDEX membership_roles_holders ON membership_roles (role_id, organisation_id);' || chr(10) || '' || chr(10) || 'CREATE TABLE applications (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    organisation_id uuid NOT NULL REFERENCES organisations (id),' || chr(10) || '    display_name varchar(200) NOT NULL,' || chr(10) || '    redirect_urls text NOT NULL,' || chr(10) || '    callback_hosts text NOT NULL,' || chr(10) || '    default_role_id uuid NOT NULL REFERENCES roles (id),' || chr(10) || '    assign_on_invite boolean NOT NULL,' || chr(10) || '    secret_generation integer NOT NULL,' || chr(10) || '    -- How the application signs people in with OpenID Connect.' || chr(10) || '    is_public boolean NOT NULL,' || chr(10) || '    is_open boolean NOT NULL,' || chr(10) || '    is_organisation_needed boolean NOT NULL,' || chr(10) || '    logout_urls text NOT NULL,' || chr(10) || '    initiate_login_url text NOT NULL,' || chr(10) || '    backchannel_logout_url text NOT NULL,' || chr(10) || '    id_token_algorithm varchar(8) NOT NULL,' || chr(10) || '    scopes text NOT NULL,' || chr(10) || '    client_secret_hash bytea,' || chr(10) || '    earlier_client_secret_hash bytea,' || chr(10) || '    earlier_client_secret_expires_at timestamptz,' || chr(10) || '    version integer NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    updated_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX applications_organisation ON applications (organisation_id, id);' || chr(10) || '' || chr(10) || 'CREATE TABLE application_access (' || chr(10) || '    subject_id uuid NOT NULL,' || chr(10) || '    organisation_id uuid NOT NULL,' || chr(10) || '    application_id uuid NOT NULL REFERENCES applications (id) ON DELETE CASCADE,' || chr(10) || '    role_id uuid NOT NULL REFERENCES roles (id) ON DELETE RESTRICT,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (subject_id, organisation_id, application_id, role_id),' || chr(10) || '    -- Whoever leaves an organisation leaves its applications.' || chr(10) || '    FOREIGN KEY (subject_id, organisation_id)' || chr(10) || '        REFERENCES memberships (subject_id, organisation_id) ON DELETE CASCADE' || chr(10) || ');' || chr(10) || 'CREATE INDEX application_access_users' || chr(10) || '    ON application_access (application_id, organisation_id, subject_id);' || chr(10) || 'CREATE INDEX application_access_role ON application_access (role_id);' || chr(10) || '' || chr(10) || 'CREATE TABLE invitations (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    organisation_id uuid NOT NULL REFERENCES organisations (id),' || chr(10) || '    email varchar(254) NOT NULL,' || chr(10) || '    display_name varchar(200) NOT NULL,' || chr(10) || '    first_name varchar(200) NOT NULL DEFAULT '''',' || chr(10) || '    last_name varchar(200) NOT NULL DEFAULT '''',' || chr(10) || '    search_name bytea NOT NULL,' || chr(10) || '    institution varchar(200) NOT NULL DEFAULT '''',' || chr(10) || '    locale varchar(35) NOT NULL,' || chr(10) || '    roles text NOT NULL,' || chr(10) || '    application_id uuid,' || chr(10) || '    membership_valid_from timestamptz,' || chr(10) || '    membership_expires_at timestamptz,' || chr(10) || '    personal_message text NOT NULL DEFAULT '''',' || chr(10) || '    source_id varchar(200) NOT NULL DEFAULT '''',' || chr(10) || '    callback_url text NOT NULL DEFAULT '''',' || chr(10) || '    inviter_id uuid NOT NULL,' || chr(10) || '    inviter_kind varchar(16) NOT NULL,' || chr(10) || '    invitee_id uuid NOT NULL,' || chr(10) || '    state varchar(16) NOT NULL,' || chr(10) || '    issue integer NOT NULL,' || chr(10) || '    access_request_id uuid,' || chr(10) || '    -- How its newest mail fares.' || chr(10) || '    delivery_state varchar(16),' || chr(10) || '    delivery_reason varchar(64) NOT NULL DEFAULT '''',' || chr(10) || '    delivery_changed_at timestamptz,' || chr(10) || '    delivery_version integer NOT NULL DEFAULT 0,' || chr(10) || '    version integer NOT NULL DEFAULT 1,' || chr(10) || '    remind_at timestamptz,' || chr(10) || '    expires_at timestamptz NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    updated_at timestamptz NOT NULL,' || chr(10) || '    deleted_at timestamptz' || chr(10) || ');' || chr(10) || '-- At most one pending invitation for an organisation and address.' || chr(10) || 'CREATE UNIQUE INDEX invitations_one_pending ON invitations (organisation_id, email)' || chr(10) || '    WHERE state = ''pending'';' || chr(10) || 'CREATE INDEX invitations_expiry ON invitations (expires_at) WHERE state = ''pending'';' || chr(10) || 'CREATE INDEX invitations_reminder ON invitations (remind_at) WHERE state = ''pending'';' || chr(10) || '-- Each list begins where what it looks for lies, instead of reading past what others have.' || chr(10) || 'CREATE INDEX invitations_organisation ON invitations (organisation_id, id);' || chr(10) || 'CREATE INDEX invitations_email ON invitations (organisation_id, email, id);' || chr(10) || 'CREATE INDEX invitations_inviter ON invitations (inviter_id, id);' || chr(10) || 'CREATE INDEX invitations_invitee ON invitations (invitee_id, id);' || chr(10) || 'CREATE INDEX invitations_waiting ON invitations (organisation_id, id) WHERE state = ''pending'';' || chr(10) || 'CREATE INDEX invitations_name ON invitations (organisation_id, search_name, id)' || chr(10) || '    WHERE state = ''pending'';' || chr(10) || 'CREATE INDEX invitations_settled ON invitations (organisation_id, state, id) WHERE state <> ''pending'';' || chr(10) || '-- The rarer comes first: in a subtree, too, what has a source is found by it.' || chr(10) || 'CREATE INDEX invitations_source ON invitations (source_id, organisation_id, id) WHERE source_id <> '''';' || chr(10) || 'CREATE INDEX invitations_application ON invitations (application_id, organisation_id, id)' || chr(10) || '    WHERE application_id IS NOT NULL;' || chr(10) || '-- Those for which nobody was reached are few, and looked for.' || chr(10) || 'CREATE INDEX invitations_undelivered ON invitations (organisation_id, delivery_state, id)' || chr(10) || '    WHERE delivery_state <> ''queued'' AND delivery_state <> ''sent'';' || chr(10) || '' || chr(10) || '-- The words of the invitee''s name, and the whole address.' || chr(10) || 'CREATE TABLE invitation_words (' || chr(10) || '    organisation_id uuid NOT NULL,' || chr(10) || '    word bytea NOT NULL,' || chr(10) || '    invitation_id uuid NOT NULL REFERENCES invitations (id) ON DELETE CASCADE,' || chr(10) || '    PRIMARY KEY (organisation_id, word, invitation_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX invitation_words_invitation ON invitation_words (invitation_id);' || chr(10) || '' || chr(10) || '-- Files with people to invite. They are deleted after 30 days.' || chr(10) || 'CREATE TABLE invitation_imports (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    organisation_id uuid NOT NULL REFERENCES organisations (id),' || chr(10) || '    file_name varchar(200) NOT NULL,' || chr(10) || '    state varchar(16) NOT NULL,' || chr(10) || '    stop_reason varchar(64) NOT NULL,' || chr(10) || '    inviter_id uuid NOT NULL,' || chr(10) || '    inviter_kind varchar(16) NOT NULL,' || chr(10) || '    ignored_columns text NOT NULL,' || chr(10) || '    unchecked_rows integer NOT NULL,' || chr(10) || '    invitable_rows integer NOT NULL,' || chr(10) || '    invited_rows integer NOT NULL,' || chr(10) || '    existing_rows integer NOT NULL,' || chr(10) || '    differing_rows integer NOT NULL,' || chr(10) || '    refused_rows integer NOT NULL,' || chr(10) || '    -- The number of batches that were begun, and when the next one is due.' || chr(10) || '    batches integer NOT NULL,' || chr(10) || '    next_batch_at timestamptz,' || chr(10) || '    paused_until timestamptz,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    expires_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX invitation_imports_organisation ON invitation_imports (organisation_id, id);' || chr(10) || 'CREATE INDEX invitation_imports_due ON invitation_imports (next_batch_at) WHERE next_batch_at IS NOT NULL;' || chr(10) || 'CREATE INDEX invitation_imports_expiry ON invitation_imports (expires_at);' || chr(10) || '' || chr(10) || 'CREATE TABLE invitation_import_rows (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    import_id uuid NOT NULL REFERENCES invitation_imports (id) ON DELETE CASCADE,' || chr(10) || '    line integer NOT NULL,' || chr(10) || '    email text NOT NULL,' || chr(10) || '    display_name text NOT NULL,' || chr(10) || '    -- The invitation that the row describes, as a protobuf message.' || chr(10) || '    content bytea NOT NULL,' || chr(10) || '    state varchar(16) NOT NULL,' || chr(10) || '    invitation_id uuid,' || chr(10) || '    reason varchar(64) NOT NULL,' || chr(10) || '    wrong_column varchar(32) NOT NULL,' || chr(10) || '    message text NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX invitation_import_rows_file ON invitation_import_rows (import_id, id);' || chr(10) || 'CREATE INDEX invitation_import_rows_state ON invitation_import_rows (import_id, state, id);' || chr(10) || '' || chr(10) || 'CREATE TABLE access_requests (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    organisation_id uuid NOT NULL REFERENCES organisations (id),' || chr(10) || '    requester_id uuid NOT NULL,' || chr(10) || '    -- Who asked for it, if it was not the requester.' || chr(10) || '    proposed_by uuid,' || chr(10) || '    roles text NOT NULL,' || chr(10) || '    application_id uuid,' || chr(10) || '    invitation_id uuid,' || chr(10) || '    target varchar(128) NOT NULL,' || chr(10) || '    reason text NOT NULL,' || chr(10) || '    state varchar(16) NOT NULL,' || chr(10) || '    overdue boolean NOT NULL,' || chr(10) || '    no_approvers boolean NOT NULL,' || chr(10) || '    decided_by uuid,' || chr(10) || '    decision_reason text NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    remind_at timestamptz NOT NULL,' || chr(10) || '    due_at timestamptz NOT NULL,' || chr(10) || '    expires_at timestamptz NOT NULL,' || chr(10) || '    decided_at timestamptz,' || chr(10) || '    next_change_at timestamptz' || chr(10) || ');' || chr(10) || '-- Nobody asks twice for the same at the same time.' || chr(10) || 'CREATE UNIQUE INDEX access_requests_one_pending' || chr(10) || '    ON access_requests (requester_id, organisation_id, target) WHERE state = ''pending'';' || chr(10) || 'CREATE INDEX access_requests_organisation ON access_requests (organisation_id, id);' || chr(10) || 'CREATE INDEX access_requests_pending ON access_requests (organisation_id, id)' || chr(10) || '    WHERE next_change_at IS NOT NULL;' || chr(10) || 'CREATE INDEX access_requests_requester ON access_requests (requester_id, id);' || chr(10) || 'CREATE INDEX access_requests_application ON access_requests (application_id, id)' || chr(10) || '    WHERE application_id IS NOT NULL;' || chr(10) || 'CREATE INDEX access_requests_due ON access_requests (next_change_at) WHERE next_change_at IS NOT NULL;' || chr(10) || '' || chr(10) || '-- The history. It refers to nothing, so that it outlives what it tells of.' || chr(10) || 'CREATE TABLE audit_records (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    sequence bigint,' || chr(10) || '    at timestamptz NOT NULL,' || chr(10) || '    actor_id uuid,' || chr(10) || '    actor_kind varchar(16) NOT NULL,' || chr(10) || '    on_behalf_of uuid,' || chr(10) || '    action varchar(64) NOT NULL,' || chr(10) || '    refusal varchar(64) NOT NULL,' || chr(10) || '    organisation_id uuid,' || chr(10) || '    target_kind varchar(32) NOT NULL,' || chr(10) || '    target_id uuid,' || chr(10) || '    invitation_id uuid,' || chr(10) || '    access_request_id uuid,' || chr(10) || '    details text NOT NULL,' || chr(10) || '    previous_hash bytea,' || chr(10) || '    hash bytea' || chr(10) || ');' || chr(10) || 'CREATE UNIQUE INDEX audit_records_chain ON audit_records (sequence);' || chr(10) || 'CREATE INDEX audit_records_waiting ON audit_records (id) WHERE sequence IS NULL;' || chr(10) || 'CREATE INDEX audit_records_organisation ON audit_records (organisation_id, id);' || chr(10) || 'CREATE INDEX audit_records_actor ON audit_records (actor_id, id);' || chr(10) || 'CREATE INDEX audit_records_target ON audit_records (target_id, id);' || chr(10) || 'CREATE INDEX audit_records_invitation ON audit_records (invitation_id, id);' || chr(10) || 'CREATE INDEX audit_records_access_request ON audit_records (access_request_id, id)' || chr(10) || '    WHERE access_request_id IS NOT NULL;' || chr(10) || 'CREATE INDEX audit_records_refused ON audit_records (id) WHERE refusal <> '''';' || chr(10) || '' || chr(10) || '-- The head of the history''s chain of hashes: one row.' || chr(10) || 'CREATE TABLE audit_chain (' || chr(10) || '    id integer NOT NULL PRIMARY KEY,' || chr(10) || '    sequence bigint NOT NULL,' || chr(10) || '    hash bytea NOT NULL' || chr(10) || ');' || chr(10) || '');
INSERT INTO organisation.organisation_ancestors VALUES ('00000000-0000-0000-0000-000000000000', '00000000-0000-0000-0000-000000000000', 0);
INSERT INTO organisation.organisation_ancestors VALUES ('01a0d88f-7b65-769c-b4dd-cac0f477b15f', '00000000-0000-0000-0000-000000000000', 1);
INSERT INTO organisation.organisation_ancestors VALUES ('01a0d88f-7b65-769c-b4dd-cac0f477b15f', '01a0d88f-7b65-769c-b4dd-cac0f477b15f', 0);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2db8b-7f95-7363-83b9-ab60806c1832', '00000000-0000-0000-0000-000000000000', 1);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2db8b-7f95-7363-83b9-ab60806c1832', '01a2db8b-7f95-7363-83b9-ab60806c1832', 0);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2db8b-7ff3-7069-a10e-95795f42b4de', '00000000-0000-0000-0000-000000000000', 2);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2db8b-7ff3-7069-a10e-95795f42b4de', '01a2db8b-7f95-7363-83b9-ab60806c1832', 1);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2db8b-7ff3-7069-a10e-95795f42b4de', '01a2db8b-7ff3-7069-a10e-95795f42b4de', 0);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2db8b-891e-725f-8a63-8dba1b932885', '00000000-0000-0000-0000-000000000000', 2);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2db8b-891e-725f-8a63-8dba1b932885', '01a2db8b-7f95-7363-83b9-ab60806c1832', 1);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2db8b-891e-725f-8a63-8dba1b932885', '01a2db8b-891e-725f-8a63-8dba1b932885', 0);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2db8b-9292-7690-ad6c-aca85d86933e', '00000000-0000-0000-0000-000000000000', 1);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2db8b-9292-7690-ad6c-aca85d86933e', '01a2db8b-9292-7690-ad6c-aca85d86933e', 0);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2db8b-a311-71bd-8ba9-99fb5bac2e88', '00000000-0000-0000-0000-000000000000', 1);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2db8b-a311-71bd-8ba9-99fb5bac2e88', '01a2db8b-a311-71bd-8ba9-99fb5bac2e88', 0);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2db8b-a440-75d5-8c94-e40ba336b240', '00000000-0000-0000-0000-000000000000', 1);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2db8b-a440-75d5-8c94-e40ba336b240', '01a2db8b-a440-75d5-8c94-e40ba336b240', 0);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2db8b-a490-701a-8d01-5e65fc579444', '00000000-0000-0000-0000-000000000000', 2);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2db8b-a490-701a-8d01-5e65fc579444', '01a2db8b-a440-75d5-8c94-e40ba336b240', 1);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2db8b-a490-701a-8d01-5e65fc579444', '01a2db8b-a490-701a-8d01-5e65fc579444', 0);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2db8b-add2-760e-937b-fc8efd657f6b', '00000000-0000-0000-0000-000000000000', 1);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2db8b-add2-760e-937b-fc8efd657f6b', '01a2db8b-add2-760e-937b-fc8efd657f6b', 0);
INSERT INTO organisation.organisation_words VALUES ('\x676c6f626578', '01a0d88f-7b65-769c-b4dd-cac0f477b15f', false);
INSERT INTO organisation.organisation_words VALUES ('\x616263', '01a2db8b-7f95-7363-83b9-ab60806c1832', false);
INSERT INTO organisation.organisation_words VALUES ('\x686f6c64696e6773', '01a2db8b-7f95-7363-83b9-ab60806c1832', false);
INSERT INTO organisation.organisation_words VALUES ('\x616263', '01a2db8b-7ff3-7069-a10e-95795f42b4de', false);
INSERT INTO organisation.organisation_words VALUES ('\x686f6c64696e6773', '01a2db8b-7ff3-7069-a10e-95795f42b4de', false);
INSERT INTO organisation.organisation_words VALUES ('\x6368696c64', '01a2db8b-7ff3-7069-a10e-95795f42b4de', false);
INSERT INTO organisation.organisation_words VALUES ('\x31', '01a2db8b-7ff3-7069-a10e-95795f42b4de', false);
INSERT INTO organisation.organisation_words VALUES ('\x6e6f727468', '01a2db8b-891e-725f-8a63-8dba1b932885', false);
INSERT INTO organisation.organisation_words VALUES ('\x7363686f6f6c', '01a2db8b-891e-725f-8a63-8dba1b932885', false);
INSERT INTO organisation.organisation_words VALUES ('\x61636d65', '01a2db8b-9292-7690-ad6c-aca85d86933e', false);
INSERT INTO organisation.organisation_words VALUES ('\x696e6974656368', '01a2db8b-a311-71bd-8ba9-99fb5bac2e88', false);
INSERT INTO organisation.organisation_words VALUES ('\x6e6f7274686669656c64', '01a2db8b-a440-75d5-8c94-e40ba336b240', false);
INSERT INTO organisation.organisation_words VALUES ('\xc3b873746669656c64', '01a2db8b-a490-701a-8d01-5e65fc579444', false);
INSERT INTO organisation.organisation_words VALUES ('\x7363686f6f6c', '01a2db8b-a490-701a-8d01-5e65fc579444', false);
INSERT INTO organisation.organisation_words VALUES ('\x6f73746669656c64', '01a2db8b-a490-701a-8d01-5e65fc579444', false);
INSERT INTO organisation.organisation_words VALUES ('\x6f6573746669656c64', '01a2db8b-a490-701a-8d01-5e65fc579444', false);
INSERT INTO organisation.organisation_words VALUES ('\x736f796c656e74', '01a2db8b-add2-760e-937b-fc8efd657f6b', false);
INSERT INTO organisation.organisations VALUES ('00000000-0000-0000-0000-000000000000', NULL, 0, '00000000-0000-0000-0000-000000000000', 'Usher', '\x7573686572', '', NULL, '', false, '', 'inherit', 1, '2026-09-25 12:34:35.867764+00', '2026-09-25 12:34:35.867764+00', '', '', '', '', NULL, 0, 0, false, 0, false, 0, false, 0, 0, 0, false, false, '', '', false, '');
INSERT INTO organisation.organisations VALUES ('01a0d88f-7b65-769c-b4dd-cac0f477b15f', '00000000-0000-0000-0000-000000000000', 1, '01a0d88f-7b65-769c-b4dd-cac0f477b15f', 'Globex', '\x676c6f626578', '', NULL, '', false, '', 'inherit', 1, '2026-09-25 12:34:37.019468+00', '2026-09-25 12:34:37.019468+00', '', '', '', '', NULL, 0, 0, false, 0, false, 0, false, 0, 0, 0, false, false, '', '', false, '');
INSERT INTO organisation.organisations VALUES ('01a2db8b-7f95-7363-83b9-ab60806c1832', '00000000-0000-0000-0000-000000000000', 1, '01a2db8b-7f95-7363-83b9-ab60806c1832', 'ABC Holdings', '\x61626320686f6c64696e6773', '', NULL, '', false, '', 'inherit', 1, '2027-01-03 12:34:42.175143+00', '2027-01-03 12:34:42.175143+00', '', '', '', '', NULL, 0, 0, false, 0, false, 0, false, 0, 0, 0, false, false, '', '', false, '');
INSERT INTO organisation.organisations VALUES ('01a2db8b-7ff3-7069-a10e-95795f42b4de', '01a2db8b-7f95-7363-83b9-ab60806c1832', 2, '01a2db8b-7f95-7363-83b9-ab60806c1832', 'ABC Holdings - Child 1', '\x61626320686f6c64696e6773202d206368696c642031', '', NULL, '', false, '', 'inherit', 1, '2027-01-03 12:34:42.268475+00', '2027-01-03 12:34:42.268475+00', '', '', '', '', NULL, 0, 0, false, 0, false, 0, false, 0, 0, 0, false, false, '', '', false, '');
INSERT INTO organisation.organisations VALUES ('01a2db8b-891e-725f-8a63-8dba1b932885', '01a2db8b-7f95-7363-83b9-ab60806c1832', 2, '01a2db8b-7f95-7363-83b9-ab60806c1832', 'North School', '\x6e6f727468207363686f6f6c', '', NULL, '', false, '', 'inherit', 3, '2027-01-03 12:34:44.611589+00', '2027-01-03 12:34:45.841118+00', '', '', '#0b5d4b', 'Asia/Tokyo', '01a2db8b-8dd7-707e-b6e5-3833228f8481', 0, 3, true, 0, false, 2, true, 3, 0, 2, false, false, '', '', false, '');
INSERT INTO organisation.organisations VALUES ('01a2db8b-9292-7690-ad6c-aca85d86933e', '00000000-0000-0000-0000-000000000000', 1, '01a2db8b-9292-7690-ad6c-aca85d86933e', 'Acme', '\x61636d65', '', NULL, '', false, '', 'inherit', 1, '2027-01-03 12:34:47.039316+00', '2027-01-03 12:34:47.039316+00', '', '', '', '', NULL, 0, 0, false, 0, false, 0, false, 0, 0, 0, false, false, '', '', false, '');
INSERT INTO organisation.organisations VALUES ('01a2db8b-a311-71bd-8ba9-99fb5bac2e88', '00000000-0000-0000-0000-000000000000', 1, '01a2db8b-a311-71bd-8ba9-99fb5bac2e88', 'Initech', '\x696e6974656368', '', '01a2db8b-a311-71bd-8ba9-99fb5bac2e88', '', false, '', 'inherit', 2, '2027-01-03 12:34:51.276923+00', '2027-01-03 12:34:51.332846+00', '', '', '', '', NULL, 0, 0, false, 0, false, 0, false, 0, 0, 0, false, false, '', '', false, '');
INSERT INTO organisation.organisations VALUES ('01a2db8b-a490-701a-8d01-5e65fc579444', '01a2db8b-a440-75d5-8c94-e40ba336b240', 2, '01a2db8b-a440-75d5-8c94-e40ba336b240', 'Østfield School', '\x6f73746669656c64207363686f6f6c', '', NULL, '', false, '', 'inherit', 1, '2027-01-03 12:34:51.644276+00', '2027-01-03 12:34:51.644276+00', '', '', '', '', NULL, 0, 0, false, 0, false, 0, false, 0, 0, 0, false, false, '', '', false, '');
INSERT INTO organisation.organisations VALUES ('01a2db8b-a440-75d5-8c94-e40ba336b240', '00000000-0000-0000-0000-000000000000', 1, '01a2db8b-a440-75d5-8c94-e40ba336b240', 'Northfield', '\x6e6f7274686669656c64', '', NULL, '', false, '', 'inherit', 2, '2027-01-03 12:34:51.573747+00', '2027-01-03 12:34:52.584383+00', '', '', '', '', NULL, 0, 0, false, 0, false, 0, false, 0, 0, 0, false, false, 'platform.plan=gold', 'approver', false, '');
INSERT INTO organisation.organisations VALUES ('01a2db8b-add2-760e-937b-fc8efd657f6b', '00000000-0000-0000-0000-000000000000', 1, '01a2db8b-add2-760e-937b-fc8efd657f6b', 'Soylent', '\x736f796c656e74', '', NULL, '', false, '', 'inherit', 2, '2027-01-03 12:34:54.021499+00', '2027-01-03 12:34:54.600711+00', '', '', '', '', NULL, 0, 0, false, 0, false, 0, false, 0, 0, 0, false, false, '', '', true, 'Invoice 1042 is overdue.');
INSERT INTO organisation.outbox VALUES ('01a2db8b-b1b2-7475-bf1f-73026185a414', 'organisation.invitation.created.v1', '01a2db8b-b1b2-7475-bf1f-7301eac49f38', '\x0a2430316132646238622d623162322d373437352d626631662d373330316561633439663338122430316132646238622d376666332d373036392d613130652d3935373935663432623464651801222430316132646238622d376639352d373336332d383362392d616236303830366331383332', '00-99ac4c4107676e8486669bde4a684412-534b9957be1dc998-01', '2027-01-03 12:34:55.032826+00', '2027-01-03 12:39:55.086811+00', 1, NULL, true, NULL, NULL, 'the mail server is unavailable or asks for a retry', 142, '2027-01-03 12:39:55.086811+00');
INSERT INTO organisation.outbox VALUES ('01a2db8b-bcd2-74be-8d15-00227c1c95cc', 'organisation.invitation.created.v1', '01a2db8b-bcd2-74be-8d15-002135612070', '\x0a2430316132646238622d626364322d373462652d386431352d303032313335363132303730122430316132646238622d376666332d373036392d613130652d3935373935663432623464651801222430316132646238622d376639352d373336332d383362392d616236303830366331383332', '00-6cdee8ee33fc25bdb24ec9a6d264ba28-ca697aafdd838fe0-01', '2027-01-03 12:34:57.881659+00', '2027-01-03 12:34:57.881659+00', 0, NULL, true, NULL, NULL, '', 145, NULL);
INSERT INTO organisation.people VALUES ('d8fed2ab-6f6f-43f3-be67-6178ff7d2ba1', 'vera@example.com', '\x76657261406578616d706c652e636f6d', 'Ada Lovelace', '2026-09-25 12:34:37+00', false, NULL, '2026-09-25 00:00:00+00', '2026-09-25 00:00:00+00', false, '2026-09-25 12:34:37.519546+00', false, NULL, false, NULL, NULL, '', '', 0);
INSERT INTO organisation.people VALUES ('01a0d88f-7816-7729-bb86-4a4ec037976f', 'owner@example.com', '\x6f776e6572406578616d706c652e636f6d', 'Platform owner', '1970-01-01 00:00:00+00', false, NULL, '2027-01-03 00:00:00+00', '2026-09-25 00:00:00+00', false, '2027-01-03 12:34:42.522273+00', false, NULL, false, NULL, NULL, '', '', 0);
INSERT INTO organisation.people VALUES ('544ce449-dcf6-4655-9742-b67ec830b652', 'dean@example.com', '\x6465616e406578616d706c652e636f6d', 'Ada Lovelace', '2027-01-03 12:34:42+00', false, NULL, '2027-01-03 00:00:00+00', '2027-01-03 00:00:00+00', false, '2027-01-03 12:34:43.542817+00', false, NULL, false, NULL, NULL, '', '', 0);
INSERT INTO organisation.people VALUES ('098e1c8a-f4b3-4731-8411-ca57c8b5f609', 'ada@example.com', '\x616461406578616d706c652e636f6d', 'Ada Lovelace', '2027-01-03 12:34:43+00', false, NULL, '2027-01-03 00:00:00+00', '2027-01-03 00:00:00+00', false, '2027-01-03 12:34:43.541678+00', false, NULL, false, NULL, NULL, '', '', 0);
INSERT INTO organisation.people VALUES ('6dd26d80-715c-4ad0-a205-820d2cb8c4c1', 'judy@example.com', '\x6a756479406578616d706c652e636f6d', 'Ada Lovelace', '2027-01-03 12:34:45.506213+00', false, '2027-01-03 12:34:45.506213+00', '2027-01-03 00:00:00+00', '2027-01-03 00:00:00+00', true, '2027-01-03 12:34:45.729603+00', false, NULL, false, NULL, NULL, '', '', 0);
INSERT INTO organisation.people VALUES ('9668af11-eb59-4892-a40a-6a7e8b1e623a', 'ken@staff.example', '\x6b656e4073746166662e6578616d706c65', 'Ken Thompson', '2027-01-03 12:34:46.116548+00', false, '2027-01-03 12:34:46.116548+00', '2027-01-03 00:00:00+00', '2027-01-03 00:00:00+00', NULL, '2027-01-03 12:34:46.629764+00', false, NULL, false, NULL, NULL, '', '', 1);
INSERT INTO organisation.people VALUES ('01a2db8b-9416-7591-bb66-554178583c84', '', '\x', 'billing', '2027-01-03 12:34:47.509409+00', false, NULL, NULL, NULL, NULL, '2027-01-03 12:34:47.840856+00', false, NULL, false, NULL, NULL, '', '', 0);
INSERT INTO organisation.people VALUES ('34a75e36-6eb2-46f9-8f66-bbb1063d3dd7', 'olga@staff.example', '\x6f6c67614073746166662e6578616d706c65', 'Olga Taussky', '2027-01-03 12:34:48.369468+00', false, '2027-01-03 12:34:48.369468+00', NULL, '2027-01-03 00:00:00+00', false, '2027-01-03 12:34:48.390773+00', false, '01a2db8b-8deb-72ed-9fa9-3766e31a175b', false, NULL, NULL, '', '', 1);
INSERT INTO organisation.people VALUES ('53bbc7a8-da9e-4128-958e-fc6384d41129', 'paul@staff.example', '\x7061756c4073746166662e6578616d706c65', 'Paul Baran', '2027-01-03 12:34:48.480326+00', true, '2027-01-03 12:34:48.480326+00', NULL, '2027-01-03 00:00:00+00', false, '2027-01-03 12:34:48.522039+00', false, '01a2db8b-8deb-72ed-9fa9-3766e31a175b', true, '2027-01-03 12:34:48.480326+00', NULL, '', '', 1);
INSERT INTO organisation.people VALUES ('1f508135-7e51-48c3-9f84-7ec1e3b96fbb', 'noah@example.com', '\x6e6f6168406578616d706c652e636f6d', 'noah', '2027-01-03 12:34:48.050443+00', false, '2027-01-03 12:34:48.050443+00', NULL, '2027-01-03 00:00:00+00', false, '2027-01-03 12:34:48.862345+00', true, NULL, false, NULL, NULL, '', '', 0);
INSERT INTO organisation.people VALUES ('49b024ce-ffb7-4e9b-adf7-0e84c0cd68a0', 'mia@example.com', '\x6d6961406578616d706c652e636f6d', 'mia', '2027-01-03 12:34:48.050443+00', false, '2027-01-03 12:34:48.050443+00', NULL, '2027-01-03 00:00:00+00', false, '2027-01-03 12:34:48.862345+00', false, NULL, false, NULL, NULL, '', '', 0);
INSERT INTO organisation.people VALUES ('1e948d8c-eae9-4067-a495-71266a35764d', 'uma@example.com', '\x756d61406578616d706c652e636f6d', 'Ada Lovelace', '2027-01-03 12:34:49+00', false, NULL, '2027-01-03 00:00:00+00', '2027-01-03 00:00:00+00', false, '2027-01-03 12:34:50.63689+00', false, NULL, false, NULL, NULL, '', '', 0);
INSERT INTO organisation.people VALUES ('b49ea4fa-07b9-4bd7-8928-cf47c0ae4670', 'xena@staff.example', '\x78656e614073746166662e6578616d706c65', 'xena', '2027-01-03 12:34:51.056203+00', true, '2027-01-03 12:34:51.056203+00', NULL, '2027-01-03 00:00:00+00', false, '2027-01-03 12:34:51.095906+00', false, '01a2db8b-8deb-72ed-9fa9-3766e31a175b', true, '2027-01-03 12:34:51.056203+00', NULL, '', '', 1);
INSERT INTO organisation.people VALUES ('f2b2730b-5a52-4784-9d88-80cf1e857a91', 'yara@example.com', '\x79617261406578616d706c652e636f6d', 'Ada Lovelace', '2027-01-03 12:34:52+00', false, NULL, '2027-01-03 00:00:00+00', '2027-01-03 00:00:00+00', false, '2027-01-03 12:34:52.654442+00', false, NULL, false, NULL, NULL, '', '', 0);
INSERT INTO organisation.people VALUES ('01a2db8b-a9a1-7760-bfc3-7c8f00cf1711', '', '\x', 'Export', '2027-01-03 12:34:53.013288+00', false, NULL, NULL, NULL, NULL, '2027-01-03 12:34:53.921179+00', false, NULL, false, NULL, NULL, '', '', 0);
INSERT INTO organisation.people VALUES ('5e8a83df-78eb-4911-a8bf-53f1f51238f6', 'sam@example.com', '\x73616d406578616d706c652e636f6d', 'Ada Lovelace', '2027-01-03 12:34:54+00', false, NULL, '2027-01-03 00:00:00+00', '2027-01-03 00:00:00+00', false, '2027-01-03 12:34:54.691383+00', false, NULL, false, NULL, NULL, '', '', 0);
INSERT INTO organisation.people VALUES ('b519c9fb-c71c-40fa-8f40-89bf02fdcf25', 'zoe@example.com', '\x7a6f65406578616d706c652e636f6d', 'Zoë Ölund', '2027-01-03 12:34:53.685488+00', false, '2027-01-03 12:34:53.685488+00', '2027-01-03 00:00:00+00', '2027-01-03 00:00:00+00', false, '2027-01-03 12:34:54.710665+00', false, NULL, false, NULL, NULL, '', '', 1);
INSERT INTO organisation.person_words VALUES ('\x706c6174666f726d', '01a0d88f-7816-7729-bb86-4a4ec037976f', false);
INSERT INTO organisation.person_words VALUES ('\x6f776e6572', '01a0d88f-7816-7729-bb86-4a4ec037976f', false);
INSERT INTO organisation.person_words VALUES ('\x616461', 'd8fed2ab-6f6f-43f3-be67-6178ff7d2ba1', false);
INSERT INTO organisation.person_words VALUES ('\x6c6f76656c616365', 'd8fed2ab-6f6f-43f3-be67-6178ff7d2ba1', false);
INSERT INTO organisation.person_words VALUES ('\x616461', '544ce449-dcf6-4655-9742-b67ec830b652', false);
INSERT INTO organisation.person_words VALUES ('\x6c6f76656c616365', '544ce449-dcf6-4655-9742-b67ec830b652', false);
INSERT INTO organisation.person_words VALUES ('\x616461', '098e1c8a-f4b3-4731-8411-ca57c8b5f609', false);
INSERT INTO organisation.person_words VALUES ('\x6c6f76656c616365', '098e1c8a-f4b3-4731-8411-ca57c8b5f609', false);
INSERT INTO organisation.person_words VALUES ('\x616461', '6dd26d80-715c-4ad0-a205-820d2cb8c4c1', false);
INSERT INTO organisation.person_words VALUES ('\x6c6f76656c616365', '6dd26d80-715c-4ad0-a205-820d2cb8c4c1', false);
INSERT INTO organisation.person_words VALUES ('\x6b656e', '9668af11-eb59-4892-a40a-6a7e8b1e623a', false);
INSERT INTO organisation.person_words VALUES ('\x74686f6d70736f6e', '9668af11-eb59-4892-a40a-6a7e8b1e623a', false);
INSERT INTO organisation.person_words VALUES ('\x62696c6c696e67', '01a2db8b-9416-7591-bb66-554178583c84', false);
INSERT INTO organisation.person_words VALUES ('\x6e6f6168', '1f508135-7e51-48c3-9f84-7ec1e3b96fbb', false);
INSERT INTO organisation.person_words VALUES ('\x6d6961', '49b024ce-ffb7-4e9b-adf7-0e84c0cd68a0', false);
INSERT INTO organisation.person_words VALUES ('\x6f6c6761', '34a75e36-6eb2-46f9-8f66-bbb1063d3dd7', false);
INSERT INTO organisation.person_words VALUES ('\x74617573736b79', '34a75e36-6eb2-46f9-8f66-bbb1063d3dd7', false);
INSERT INTO organisation.person_words VALUES ('\x7061756c', '53bbc7a8-da9e-4128-958e-fc6384d41129', false);
INSERT INTO organisation.person_words VALUES ('\x626172616e', '53bbc7a8-da9e-4128-958e-fc6384d41129', false);
INSERT INTO organisation.person_words VALUES ('\x616461', '1e948d8c-eae9-4067-a495-71266a35764d', false);
INSERT INTO organisation.person_words VALUES ('\x6c6f76656c616365', '1e948d8c-eae9-4067-a495-71266a35764d', false);
INSERT INTO organisation.person_words VALUES ('\x78656e61', 'b49ea4fa-07b9-4bd7-8928-cf47c0ae4670', false);
INSERT INTO organisation.person_words VALUES ('\x616461', 'f2b2730b-5a52-4784-9d88-80cf1e857a91', false);
INSERT INTO organisation.person_words VALUES ('\x6c6f76656c616365', 'f2b2730b-5a52-4784-9d88-80cf1e857a91', false);
INSERT INTO organisation.person_words VALUES ('\x6578706f7274', '01a2db8b-a9a1-7760-bfc3-7c8f00cf1711', false);
INSERT INTO organisation.person_words VALUES ('\x7a6f65', 'b519c9fb-c71c-40fa-8f40-89bf02fdcf25', false);
INSERT INTO organisation.person_words VALUES ('\x6f6c756e64', 'b519c9fb-c71c-40fa-8f40-89bf02fdcf25', false);
INSERT INTO organisation.person_words VALUES ('\x6f656c756e64', 'b519c9fb-c71c-40fa-8f40-89bf02fdcf25', false);
INSERT INTO organisation.person_words VALUES ('\x616461', '5e8a83df-78eb-4911-a8bf-53f1f51238f6', false);
INSERT INTO organisation.person_words VALUES ('\x6c6f76656c616365', '5e8a83df-78eb-4911-a8bf-53f1f51238f6', false);
INSERT INTO organisation.requests VALUES ('01a0d88f-7816-7729-bb86-4a4ec037976f', '01890a5d-ac96-774b-bcce-b302099a8057', 'invitations.create', '\x7e8fe8cd39726fa1936949ecd6994f0b3ea3916740438015155c893f070e41e2', '\x0af2010a2430316132646238622d626364322d373462652d386431352d303032313335363132303730122430316132646238622d376666332d373036392d613130652d3935373935663432623464651a116772616365406578616d706c652e636f6d2a077465616368657230013a02656e422430316130643838662d373831362d373732392d626238362d3461346563303337393736664a2461643335313036312d303162342d343361622d396338362d646162656433356665666661520c08f1c6f3d90610f09f909d035a0c08f180e9d90610f09f909d03620c08f180e9d90610f09f909d03c201027631c80101d00101e00101', '2027-01-03 12:34:57.86639+00');
INSERT INTO organisation.resource_keys VALUES ('organisation', 'acme', '01a2db8b-9292-7690-ad6c-aca85d86933e', 0, false);
INSERT INTO organisation.resource_keys VALUES ('application', 'wiki', '01a2db8b-9325-7665-b3db-649bec3773af', 0, false);
INSERT INTO organisation.resource_keys VALUES ('group_mapping', 'clerks', '01a2db8b-94c5-77b8-a6bf-6d36ba76023d', 0, false);
INSERT INTO organisation.resource_keys VALUES ('invitation', 'rita', '01a2db8b-951c-73eb-a84d-da7e9f2570cd', 0, false);
INSERT INTO organisation.roles VALUES ('00000000-0000-0000-0000-000000000001', '00000000-0000-0000-0000-000000000000', false, 'owner', 'owner', 'owner', 0, '', false, 1, '2026-09-25 12:34:35.867764+00', '2026-09-25 12:34:35.867764+00', NULL, false);
INSERT INTO organisation.roles VALUES ('00000000-0000-0000-0000-000000000002', '00000000-0000-0000-0000-000000000000', false, 'admin', 'admin', 'admin', 0, '', false, 1, '2026-09-25 12:34:35.867764+00', '2026-09-25 12:34:35.867764+00', NULL, false);
INSERT INTO organisation.roles VALUES ('00000000-0000-0000-0000-000000000003', '00000000-0000-0000-0000-000000000000', false, 'approver', 'approver', 'approver', 0, '', false, 1, '2026-09-25 12:34:35.867764+00', '2026-09-25 12:34:35.867764+00', NULL, false);
INSERT INTO organisation.roles VALUES ('00000000-0000-0000-0000-000000000004', '00000000-0000-0000-0000-000000000000', false, 'user', 'user', 'user', 0, '', true, 1, '2026-09-25 12:34:35.867764+00', '2026-09-25 12:34:35.867764+00', NULL, false);
INSERT INTO organisation.roles VALUES ('00000000-0000-0000-0000-000000000005', '00000000-0000-0000-0000-000000000000', false, 'support', 'support', 'support', 0, '', false, 1, '2026-09-25 12:34:35.867764+00', '2026-09-25 12:34:35.867764+00', NULL, false);
INSERT INTO organisation.roles VALUES ('00000000-0000-0000-0000-000000000006', '00000000-0000-0000-0000-000000000006', false, 'helpdesk', 'helpdesk', 'helpdesk', 0, '', false, 1, '2026-09-25 12:34:35.867764+00', '2026-09-25 12:34:35.867764+00', NULL, false);
INSERT INTO organisation.roles VALUES ('00000000-0000-0000-0000-000000000007', '00000000-0000-0000-0000-000000000007', false, 'auditor', 'auditor', 'auditor', 0, '', false, 1, '2026-09-25 12:34:35.867764+00', '2026-09-25 12:34:35.867764+00', NULL, false);
INSERT INTO organisation.roles VALUES ('01a0d88f-7e8f-715b-b192-9d445feaec1f', '1059d4f8-5e36-87d6-a1da-dbdb90c15833', true, 'user', 'user', 'user', 0, '', false, 1, '2026-09-25 12:34:37.801419+00', '2026-09-25 12:34:37.801419+00', NULL, false);
INSERT INTO organisation.roles VALUES ('01a0d88f-7eb4-7610-b7e4-4ea3e4bea0bb', '1059d4f8-5e36-87d6-a1da-dbdb90c15833', true, 'chief', 'chief', 'chief', 0, '', false, 1, '2026-09-25 12:34:37.876788+00', '2026-09-25 12:34:37.876788+00', true, false);
INSERT INTO organisation.roles VALUES ('01a2db8b-8010-77d1-a4f7-1a0cce8942f8', '01a2db8b-7f95-7363-83b9-ab60806c1832', false, 'teacher', 'teacher', 'teacher', 9, '', false, 1, '2027-01-03 12:34:42.320779+00', '2027-01-03 12:34:42.320779+00', NULL, false);
INSERT INTO organisation.roles VALUES ('01a2db8b-83e9-764f-aed8-9df4c25948e7', '01a2db8b-83e3-77cb-a4e6-20d470fe2906', true, 'clerk', 'clerk', 'clerk', 0, '', false, 1, '2027-01-03 12:34:43.299564+00', '2027-01-03 12:34:43.299564+00', NULL, false);
INSERT INTO organisation.roles VALUES ('01a2db8b-8f12-74aa-a434-b0ee92ea5977', '01a2db8b-83e3-77cb-a4e6-20d470fe2906', true, 'auditor', 'auditor', 'auditor', 0, '', false, 1, '2027-01-03 12:34:46.162351+00', '2027-01-03 12:34:46.162351+00', NULL, false);
INSERT INTO organisation.roles VALUES ('01a2db8b-92eb-7611-8268-b164797e2c2d', '01a2db8b-9292-7690-ad6c-aca85d86933e', false, 'clerk', 'clerk', 'clerk', 9, '', false, 1, '2027-01-03 12:34:47.147337+00', '2027-01-03 12:34:47.147337+00', NULL, false);
INSERT INTO organisation.roles VALUES ('01a2db8b-9336-743e-9c3f-cc5156cdfacc', '01a2db8b-9325-7665-b3db-649bec3773af', true, 'user', 'user', 'user', 0, '', false, 1, '2027-01-03 12:34:47.205164+00', '2027-01-03 12:34:47.205164+00', NULL, false);
INSERT INTO organisation.roles VALUES ('01a2db8b-9383-776b-8e06-8ed8427316c9', '01a2db8b-9325-7665-b3db-649bec3773af', true, 'editor', 'editor', 'editor', 0, 'pages.edit', false, 1, '2027-01-03 12:34:47.29932+00', '2027-01-03 12:34:47.29932+00', NULL, false);
INSERT INTO organisation.roles VALUES ('01a2db8b-a8a3-7411-8c57-97284ed97105', '01a2db8b-a88e-7419-94c3-a23bd5665184', true, 'user', 'user', 'user', 0, '', false, 1, '2027-01-03 12:34:52.686577+00', '2027-01-03 12:34:52.686577+00', NULL, false);
INSERT INTO organisation.roles VALUES ('01a2db8b-a8d1-752e-a95a-2c0f0f13b445', '01a2db8b-a88e-7419-94c3-a23bd5665184', true, 'head', 'head', 'head', 0, 'entries.read', false, 1, '2027-01-03 12:34:52.753793+00', '2027-01-03 12:34:52.753793+00', true, true);
INSERT INTO organisation.roles VALUES ('01a2db8b-aa5c-7342-9185-e4e61341234b', '01a2db8b-aa4d-770f-9bcb-4b8f0cb47079', true, 'user', 'user', 'user', 0, '', false, 1, '2027-01-03 12:34:53.133385+00', '2027-01-03 12:34:53.133385+00', NULL, false);
INSERT INTO organisation.root_deletions VALUES ('01a2db8b-a311-71bd-8ba9-99fb5bac2e88', 2, true, '2027-01-03 12:34:51.498042+00', '2027-01-10 12:34:51.498042+00', NULL, NULL, NULL, NULL);
INSERT INTO organisation.webhook_endpoints VALUES ('01a2db8b-83e3-77cb-a4e6-20d470fe2906', 'organisation.callbacks', '01a2db8b-7f95-7363-83b9-ab60806c1832', '2027-01-03 12:34:44.400599+00', NULL, '2027-01-03 12:34:44.400599+00', 'the application answered 410: it does not want this callback');
INSERT INTO organisation.webhook_endpoints VALUES ('01a2db8b-9325-7665-b3db-649bec3773af', 'organisation.access-callbacks', '01a2db8b-9292-7690-ad6c-aca85d86933e', '2027-01-03 12:34:49.541646+00', '2027-01-03 12:34:49.46076+00', '2027-01-03 12:34:49.541646+00', 'the application answered 410: it does not want this callback');
SELECT pg_catalog.setval('organisation.feed_queue_id_seq', 110, true);
SELECT pg_catalog.setval('organisation.group_queue_id_seq', 9, true);
SELECT pg_catalog.setval('organisation.heartbeat_0_5', 1798979698, true);
SELECT pg_catalog.setval('organisation.older_process_seen_at', 1, false);
SELECT pg_catalog.setval('organisation.outbox_position_seq', 145, true);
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
