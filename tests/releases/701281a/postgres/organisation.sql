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
    "position" bigint NOT NULL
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
CREATE FUNCTION organisation.note_older_process() RETURNS trigger
    LANGUAGE plpgsql SECURITY DEFINER
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$ BEGIN
    PERFORM setval(
        format('%I.older_process_seen_at', TG_TABLE_SCHEMA)::regclass, extract(epoch FROM clock_timestamp())::bigint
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
    is_outdated boolean NOT NULL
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
    reported_at timestamp with time zone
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
    chosen_client_id text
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
    hash bytea
);
CREATE TABLE organisation.callback_rotations (
    application_id uuid NOT NULL,
    generation integer NOT NULL,
    secret bytea NOT NULL,
    earlier_generation integer NOT NULL,
    earlier_secret bytea NOT NULL,
    earlier_expires_at timestamp with time zone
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
    platform_callback_hash bytea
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
    ended_at timestamp with time zone NOT NULL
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
    updated_at timestamp with time zone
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
    attempts integer NOT NULL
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
    delegates_external_ids boolean DEFAULT false NOT NULL
);
CREATE TABLE organisation.orphaned_accounts (
    organisation_id uuid NOT NULL,
    user_id uuid NOT NULL,
    attempts integer NOT NULL,
    provisioned_by uuid
);
ALTER TABLE organisation.outbox ALTER COLUMN "position" ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME organisation.outbox_position_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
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
    erasing_until timestamp with time zone
);
CREATE TABLE organisation.person_words (
    word bytea NOT NULL,
    user_id uuid NOT NULL,
    is_stale boolean DEFAULT true NOT NULL
);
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
    lacks_consent boolean DEFAULT false NOT NULL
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
    given_below boolean
);
CREATE TABLE organisation.root_deletions (
    organisation_id uuid NOT NULL,
    root_version integer NOT NULL,
    erases_accounts boolean NOT NULL,
    created_at timestamp with time zone NOT NULL,
    due_at timestamp with time zone NOT NULL,
    attempted_at timestamp with time zone,
    finished_at timestamp with time zone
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
INSERT INTO organisation.access_requests VALUES ('01a2d019-a54f-764e-89d4-a0c96c5dbfde', '01a2d019-9e13-7449-b99f-12809bc5af29', '31200119-a30a-49ef-b341-b0e8baef9295', NULL, 'approver', NULL, NULL, 'role:approver', 'Dean is ill', 'pending', false, false, NULL, '', '2027-01-01 07:14:31.365755+00', '2027-01-05 07:14:31.365755+00', '2027-01-06 07:14:31.365755+00', '2027-04-01 07:14:31.365755+00', NULL, '2027-01-05 07:14:31.365755+00');
INSERT INTO organisation.access_review_items VALUES ('01a2d019-c993-77c2-b262-7b9023c0b0f8', '01a2d019-c99e-708f-b7b5-a6dfc8696d82', '01a0cd1d-8fa4-722c-a45d-750e1060ea2c', '01a0cd1d-8b3f-7486-b38e-4804636662a0', NULL, NULL, '\x0100', '\x2a056f776e657238016a06476c6f62657872056f776e6572', 'not_reviewable', NULL, NULL, false);
INSERT INTO organisation.access_review_items VALUES ('01a2d019-c993-77c2-b262-7b9023c0b0f8', '01a2d019-c99e-708f-b7b5-a6e00eef614f', '01a0cd1d-8fa4-722c-a45d-750e1060ea2c', '3ed980f8-96ca-416d-9888-f72e24e809d4', '01a0cd1d-8fa4-722c-a45d-750e1060ea2c', '01a0cd1d-8b3f-7486-b38e-4804636662a0', '\x0001', '\x2a047573657238016a06476c6f626578720475736572', 'undecided', NULL, NULL, false);
INSERT INTO organisation.access_review_items VALUES ('01a2d019-c993-77c2-b262-7b9023c0b0f8', '01a2d019-c99e-708f-b7b5-a6e1d9f35f46', '01a0cd1d-8fa4-722c-a45d-750e1060ea2c', 'bf69b1b1-b3fd-4710-a7e3-f048af4e951c', '01a0cd1d-8fa4-722c-a45d-750e1060ea2c', '01a0cd1d-8b3f-7486-b38e-4804636662a0', '\x0101', '\x2a047573657238016a06476c6f62657872047573657282013e0a2431303539643466382d356533362d383764362d613164612d6462646239306331353833331208496e766f696365731a05636869656622056368696566', 'keep', '01a0cd1d-8b3f-7486-b38e-4804636662a0', '2027-01-01 07:14:41.067196+00', false);
INSERT INTO organisation.access_review_items VALUES ('01a2d019-cc3b-7495-94e1-3d1fb6f26f76', '01a2d019-cc48-711c-b683-ca53e94ee50e', '01a0cd1d-8fa4-722c-a45d-750e1060ea2c', '01a0cd1d-8b3f-7486-b38e-4804636662a0', NULL, NULL, '\x0100', '\x2a056f776e657238016a06476c6f62657872056f776e6572', 'not_reviewable', NULL, NULL, false);
INSERT INTO organisation.access_review_items VALUES ('01a2d019-cc3b-7495-94e1-3d1fb6f26f76', '01a2d019-cc49-7580-9d69-0a7344d4348c', '01a0cd1d-8fa4-722c-a45d-750e1060ea2c', '3ed980f8-96ca-416d-9888-f72e24e809d4', '01a0cd1d-8fa4-722c-a45d-750e1060ea2c', '01a0cd1d-8b3f-7486-b38e-4804636662a0', '\x0001', '\x2a047573657238016a06476c6f626578720475736572', 'undecided', NULL, NULL, false);
INSERT INTO organisation.access_review_items VALUES ('01a2d019-cc3b-7495-94e1-3d1fb6f26f76', '01a2d019-cc49-7580-9d69-0a746bd309f3', '01a0cd1d-8fa4-722c-a45d-750e1060ea2c', 'bf69b1b1-b3fd-4710-a7e3-f048af4e951c', '01a0cd1d-8fa4-722c-a45d-750e1060ea2c', '01a0cd1d-8b3f-7486-b38e-4804636662a0', '\x0101', '\x2a047573657238016a06476c6f62657872047573657282013e0a2431303539643466382d356533362d383764362d613164612d6462646239306331353833331208496e766f696365731a05636869656622056368696566', 'undecided', NULL, NULL, false);
INSERT INTO organisation.access_reviews VALUES ('01a2d019-c993-77c2-b262-7b9023c0b0f8', '01a0cd1d-8fa4-722c-a45d-750e1060ea2c', false, NULL, '', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'closed', 0, 2, '2027-01-01 07:14:40.64595+00', '2027-01-15 07:14:40.624+00', '2027-01-01 07:14:41.156008+00', NULL, NULL, NULL, 56, NULL, '00000000-0000-0000-0000-000000000000', NULL, NULL, NULL);
INSERT INTO organisation.access_reviews VALUES ('01a2d019-cc3b-7495-94e1-3d1fb6f26f76', '01a0cd1d-8fa4-722c-a45d-750e1060ea2c', false, NULL, '', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'open', 0, 1, '2027-01-01 07:14:41.322236+00', '2027-01-15 07:14:41.302+00', NULL, '2027-01-01 08:14:43.415963+00', NULL, NULL, 60, '2027-01-01 08:14:43.415963+00', NULL, NULL, NULL, NULL);
INSERT INTO organisation.application_access VALUES ('31200119-a30a-49ef-b341-b0e8baef9295', '01a2d019-9e13-7449-b99f-12809bc5af29', '01a2d019-a5c7-72f6-bc70-5a355dea5e36', '01a2d019-a5dd-70a7-b8e6-c0d5e03aefbf', '2027-01-01 07:14:31.741524+00', false, '2027-01-01 07:14:31.741524+00');
INSERT INTO organisation.application_access VALUES ('b89ca968-2925-4205-9d7d-6bd84ed77ded', '01a2d019-b8f6-7232-a422-7be8198a9693', '01a2d019-b9d4-72c0-bd78-55cff09d0cf0', '01a2d019-ba3c-7572-a297-118518ccd5b4', '2027-01-01 07:14:39.26172+00', false, '2027-01-01 07:14:39.26172+00');
INSERT INTO organisation.application_access VALUES ('bf69b1b1-b3fd-4710-a7e3-f048af4e951c', '01a0cd1d-8fa4-722c-a45d-750e1060ea2c', '1059d4f8-5e36-87d6-a1da-dbdb90c15833', '01a0cd1d-9568-7780-b3a1-19b45e77d9f6', '2027-01-01 07:14:40.529474+00', false, '2027-01-01 07:14:40.529474+00');
INSERT INTO organisation.application_words VALUES ('\x696e766f69636573', '1059d4f8-5e36-87d6-a1da-dbdb90c15833', false);
INSERT INTO organisation.application_words VALUES ('\x776562', '1059d4f8-5e36-87d6-a1da-dbdb90c15833', false);
INSERT INTO organisation.application_words VALUES ('\x696e766f69636573776562', '1059d4f8-5e36-87d6-a1da-dbdb90c15833', false);
INSERT INTO organisation.application_words VALUES ('\x706179726f6c6c', '01a2d019-a5c7-72f6-bc70-5a355dea5e36', false);
INSERT INTO organisation.application_words VALUES ('\x77696b69', '01a2d019-b9d4-72c0-bd78-55cff09d0cf0', false);
INSERT INTO organisation.applications VALUES ('1059d4f8-5e36-87d6-a1da-dbdb90c15833', '00000000-0000-0000-0000-000000000000', 'Invoices', 'https://invoices.example/signed-in', '', '01a0cd1d-952b-7456-a502-4904383df266', false, 1, false, false, false, '', '', '', 'RS256', 'profile' || chr(10) || 'email' || chr(10) || 'phone' || chr(10) || 'organisations' || chr(10) || 'offline_access', '\x5969fc5945c3130c317c526a4302d890eb215346d5396633b23ac20b1ddc8981', NULL, NULL, 1, '2026-09-23 07:14:23.084635+00', '2026-09-23 07:14:23.084635+00', true, false, false, NULL, false, false, '', NULL, NULL, '', 'Invoices', true, 'invoices-web');
INSERT INTO organisation.applications VALUES ('01a2d019-a5c7-72f6-bc70-5a355dea5e36', '01a2d019-9d90-7452-996d-7e0940613dfc', 'Payroll', 'https://payroll.example/signed-in', '127.0.0.1:38211', '01a2d019-a5dd-70a7-b8e6-c0d5e03aefbf', false, 1, false, false, false, '', '', '', 'RS256', 'profile' || chr(10) || 'email' || chr(10) || 'phone' || chr(10) || 'organisations' || chr(10) || 'offline_access', '\x2bc16197b4cb967e43cd00b8fd1370ba24be1979427f5c467a5aec0c666c5827', NULL, NULL, 2, '2027-01-01 07:14:31.495449+00', '2027-01-01 07:14:32.505419+00', true, false, false, NULL, false, false, '', NULL, NULL, '', 'Payroll', false, NULL);
INSERT INTO organisation.applications VALUES ('01a2d019-b9d4-72c0-bd78-55cff09d0cf0', '01a2d019-b8f6-7232-a422-7be8198a9693', 'Wiki', 'https://wiki.example/signed-in', '127.0.0.1:35663', '01a2d019-b9e0-7617-af53-142136118fbd', false, 1, false, false, false, '', '', '', 'RS256', 'profile' || chr(10) || 'email' || chr(10) || 'phone' || chr(10) || 'organisations' || chr(10) || 'offline_access', '\x0335df9653da621a5a707a7c1ecf3e018bda5cfa119fb11966f57b48e5892443', NULL, NULL, 2, '2027-01-01 07:14:36.628397+00', '2027-01-01 07:14:39.175793+00', true, false, false, NULL, false, false, 'http://127.0.0.1:35663/hook?x=1', NULL, '\x92aac727d997158b02a240b3802f02836bb6df18e63f01eff8052b7510e2cb1c', 'old', 'Wiki', false, NULL);
INSERT INTO organisation.attempts VALUES ('organisation.callbacks', '01a2d019-ab1b-738f-995c-b2deae24a6f8', 1, true, 'the application answered 410: it does not want this callback', '2027-01-01 07:14:32.897404+00', '2027-01-01 07:14:32.897404+00');
INSERT INTO organisation.attempts VALUES ('organisation.access-callbacks', '01a2d019-c460-774b-89ee-b385896a17cb', 1, true, 'the application answered 410: it does not want this callback', '2027-01-01 07:14:39.442661+00', '2027-01-01 07:14:39.442661+00');
INSERT INTO organisation.audit_chain VALUES (1, 86, '\x2e1c6dbd2fa1ea63ac487e3a3b2f26291a95c08e311877adb6ec99cba8b3bbb6');
INSERT INTO organisation.audit_facts VALUES ('01a0cd1d-8b3f-7486-b38e-4804636662a0', '00000000-0000-0000-0000-000000000000', 'member_set', '01a0cd1d-8ed3-72f5-930f-1e6b3e012f89', '2026-09-23 07:14:21.31997+00');
INSERT INTO organisation.audit_facts VALUES ('01a0cd1d-8b3f-7486-b38e-4804636662a0', '01a0cd1d-8fa4-722c-a45d-750e1060ea2c', 'member_set', '01a0cd1d-8fc2-753a-992c-403b5fb0ba53', '2026-09-23 07:14:21.717688+00');
INSERT INTO organisation.audit_facts VALUES ('01a0cd1d-8fa4-722c-a45d-750e1060ea2c', '01a0cd1d-8fa4-722c-a45d-750e1060ea2c', 'used', '01a0cd1d-8fb2-72d9-9a24-661bd9a7fea9', '2026-09-23 07:14:21.717688+00');
INSERT INTO organisation.audit_facts VALUES ('01a0cd1d-9473-748e-8ba0-090e0b47ef4a', '00000000-0000-0000-0000-000000000000', 'client_removed', '01a0cd1d-94aa-71fb-9cde-76923da73e9c', '2026-09-23 07:14:22.993546+00');
INSERT INTO organisation.audit_facts VALUES ('01a0cd1d-9473-748e-8ba0-090e0b47ef4a', '00000000-0000-0000-0000-000000000000', 'used', '01a0cd1d-9486-76e3-a527-fb0fa68166ea', '2026-09-23 07:14:22.963604+00');
INSERT INTO organisation.audit_facts VALUES ('1059d4f8-5e36-87d6-a1da-dbdb90c15833', '00000000-0000-0000-0000-000000000000', 'used', '01a0cd1d-9552-72cb-932c-6778778c12f9', '2026-09-23 07:14:23.084635+00');
INSERT INTO organisation.audit_facts VALUES ('3ed980f8-96ca-416d-9888-f72e24e809d4', '01a0cd1d-8fa4-722c-a45d-750e1060ea2c', 'member', '01a0cd1d-93bb-74c2-a2a1-48a5c6a3aca1', '2026-09-23 07:14:22.69578+00');
INSERT INTO organisation.audit_records VALUES ('01a2691a-5c1c-74ab-a16f-10f77add96d6', 11, '2026-12-12 07:14:24.909275+00', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', NULL, 'invitations.create', '', '01a0cd1d-8fa4-722c-a45d-750e1060ea2c', 'invitation', '01a2691a-5c16-7296-9955-5677c8172440', '01a2691a-5c16-7296-9955-5677c8172440', NULL, 'roles=user' || chr(10) || 'application_roles=chief', '\xf58c91287085263d687c2afaeee9c85dd6064e7c22be5ddb258086c6f50950bf', '\x5e89aafda6fb7223c00511a187abb3d7d7425303c8e6fc90dd3a65aa6d80fdfb');
INSERT INTO organisation.audit_records VALUES ('01a2caf3-356d-7239-97e3-145a4308f4af', 12, '2026-12-31 07:14:26.285081+00', NULL, 'usher', NULL, 'audit.prune', '', '00000000-0000-0000-0000-000000000000', 'organisation', '00000000-0000-0000-0000-000000000000', NULL, NULL, 'last_removed=10:f58c91287085263d687c2afaeee9c85dd6064e7c22be5ddb258086c6f50950bf', '\x5e89aafda6fb7223c00511a187abb3d7d7425303c8e6fc90dd3a65aa6d80fdfb', '\x48200e12c39ea1135275a8e396d037cc02ce506884d819b84cdb050480dcd154');
INSERT INTO organisation.audit_records VALUES ('01a2caf3-3692-7669-b06e-68984400ce48', 13, '2026-12-31 07:14:26.561379+00', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', NULL, 'applications.withdraw_access', '', '01a0cd1d-8fa4-722c-a45d-750e1060ea2c', 'application_access', '3ed980f8-96ca-416d-9888-f72e24e809d4', NULL, NULL, 'application=1059d4f8-5e36-87d6-a1da-dbdb90c15833', '\x48200e12c39ea1135275a8e396d037cc02ce506884d819b84cdb050480dcd154', '\x4001a537c371a2710799be9d7205dc6c8090be54bbeb128838d3dd480e8675c2');
INSERT INTO organisation.audit_records VALUES ('01a2caf3-36bd-7228-b845-15ab0fc60d9e', 14, '2026-12-31 07:14:26.616589+00', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', NULL, 'invitations.create', '', '01a0cd1d-8fa4-722c-a45d-750e1060ea2c', 'invitation', '01a2caf3-36ba-705d-b7f0-d67318a8faa2', '01a2caf3-36ba-705d-b7f0-d67318a8faa2', NULL, 'roles=user', '\x4001a537c371a2710799be9d7205dc6c8090be54bbeb128838d3dd480e8675c2', '\x7c2dc7d0261c3068d0434224cabd90d0382fcad6f069a38f3946a6730d2e976b');
INSERT INTO organisation.audit_records VALUES ('01a2d019-954c-7135-a05d-09ec4c2414f8', 15, '2027-01-01 07:14:27.263219+00', NULL, 'usher', NULL, 'invitations.remind', '', '01a0cd1d-8fa4-722c-a45d-750e1060ea2c', 'invitation', '01a2caf3-36ba-705d-b7f0-d67318a8faa2', '01a2caf3-36ba-705d-b7f0-d67318a8faa2', NULL, '', '\x7c2dc7d0261c3068d0434224cabd90d0382fcad6f069a38f3946a6730d2e976b', '\x91559d6aad62655f1842dd7452f6a428a27102404d6f133d22e11d43372eedde');
INSERT INTO organisation.audit_records VALUES ('01a2d019-955c-7315-bbd6-cdb164f15049', 16, '2027-01-01 07:14:27.280811+00', NULL, 'usher', NULL, 'invitations.expire', '', '01a0cd1d-8fa4-722c-a45d-750e1060ea2c', 'invitation', '01a2691a-5c16-7296-9955-5677c8172440', '01a2691a-5c16-7296-9955-5677c8172440', NULL, '', '\x91559d6aad62655f1842dd7452f6a428a27102404d6f133d22e11d43372eedde', '\xbfcc9f3eff150569f9a9e650402274b79d2a03eebf559415b5da42b1c21312dc');
INSERT INTO organisation.audit_records VALUES ('01a2d019-95b5-704d-97fb-b26e46cdb913', 17, '2027-01-01 07:14:27.375591+00', NULL, 'usher', NULL, 'platform.restore', '', '00000000-0000-0000-0000-000000000000', 'organisation', '00000000-0000-0000-0000-000000000000', NULL, NULL, '', '\xbfcc9f3eff150569f9a9e650402274b79d2a03eebf559415b5da42b1c21312dc', '\xb6ba47162e7ad5c75cdfcb20578e28cf3861f3efe3e1d8ec7a3ee4578635c7da');
INSERT INTO organisation.audit_records VALUES ('01a2d019-9db7-7530-b628-e03c8f8b0377', 18, '2027-01-01 07:14:29.369748+00', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', NULL, 'organisations.create', '', '01a2d019-9d90-7452-996d-7e0940613dfc', 'organisation', '01a2d019-9d90-7452-996d-7e0940613dfc', NULL, NULL, '', '\xb6ba47162e7ad5c75cdfcb20578e28cf3861f3efe3e1d8ec7a3ee4578635c7da', '\xd218b93e528b2cdfa6398d8cc6c01be7b995b0caba7f314100b99473cea9bbfe');
INSERT INTO organisation.audit_records VALUES ('01a2d019-9dda-74fa-88b7-e28f51fb26b1', 19, '2027-01-01 07:14:29.369748+00', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', NULL, 'members.create', '', '01a2d019-9d90-7452-996d-7e0940613dfc', 'membership', '01a0cd1d-8b3f-7486-b38e-4804636662a0', NULL, NULL, 'roles=owner', '\xd218b93e528b2cdfa6398d8cc6c01be7b995b0caba7f314100b99473cea9bbfe', '\xaef455b63033b774e387c91a0acd1d9263ad0ccf34da0bbd39e11c87aa5b2dac');
INSERT INTO organisation.audit_records VALUES ('01a2d019-9e21-720f-808f-c0ad4250d363', 20, '2027-01-01 07:14:29.506148+00', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', NULL, 'organisations.create', '', '01a2d019-9e13-7449-b99f-12809bc5af29', 'organisation', '01a2d019-9e13-7449-b99f-12809bc5af29', NULL, NULL, '', '\xaef455b63033b774e387c91a0acd1d9263ad0ccf34da0bbd39e11c87aa5b2dac', '\x7eac2a1f53149ad7a0d4b888f8fb00dcea648eeeb9447a72ac2ae13bf49ec628');
INSERT INTO organisation.audit_records VALUES ('01a2d019-9e7c-713b-a508-5f82bb4aa8f7', 21, '2027-01-01 07:14:29.581398+00', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', NULL, 'roles.create', '', '01a2d019-9d90-7452-996d-7e0940613dfc', 'role', '01a2d019-9e4d-71ae-915f-fdc6594ae9ef', NULL, NULL, 'key=teacher' || chr(10) || 'permissions=organisations.read members.read' || chr(10) || 'invitable=false', '\x7eac2a1f53149ad7a0d4b888f8fb00dcea648eeeb9447a72ac2ae13bf49ec628', '\x9e6684c2608c30b50d614b752263dc2f6e9cd9aeb4e8eec2e4dafdc37ae6841f');
INSERT INTO organisation.audit_records VALUES ('01a2d019-9ecb-77a2-955e-63ddfbb8ec49', 22, '2027-01-01 07:14:29.703718+00', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', NULL, 'invitations.create', '', '01a2d019-9d90-7452-996d-7e0940613dfc', 'invitation', '01a2d019-9ec9-7450-aa1b-f417e2ca33c0', '01a2d019-9ec9-7450-aa1b-f417e2ca33c0', NULL, 'roles=admin', '\x9e6684c2608c30b50d614b752263dc2f6e9cd9aeb4e8eec2e4dafdc37ae6841f', '\xc85a0ee0a13fb02c3e1bf021e90249bff4f4ee3eef5bac0a54d15a5fa2ce3cf3');
INSERT INTO organisation.audit_records VALUES ('01a2d019-a072-70b9-bc6e-26bac4a4ba52', 23, '2027-01-01 07:14:30.062775+00', '58d75d5b-3881-475d-9d2f-998ff5d91e9c', 'person', NULL, 'invitations.accept', '', '01a2d019-9d90-7452-996d-7e0940613dfc', 'membership', '58d75d5b-3881-475d-9d2f-998ff5d91e9c', '01a2d019-9ec9-7450-aa1b-f417e2ca33c0', NULL, 'roles=admin', '\xc85a0ee0a13fb02c3e1bf021e90249bff4f4ee3eef5bac0a54d15a5fa2ce3cf3', '\x0931254d8ad270834d5bf71439767a762c53c9fab1095fba3a02cfc4763f8c74');
INSERT INTO organisation.audit_records VALUES ('01a2d019-a1d5-7683-ba90-6673e9040735', 24, '2027-01-01 07:14:30.478179+00', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', NULL, 'invitations.create', '', '01a2d019-9e13-7449-b99f-12809bc5af29', 'invitation', '01a2d019-a1d2-71f1-bb44-eda215b65326', '01a2d019-a1d2-71f1-bb44-eda215b65326', NULL, 'roles=teacher', '\x0931254d8ad270834d5bf71439767a762c53c9fab1095fba3a02cfc4763f8c74', '\x4bacc13548e03bde9d07e49064bb680982a464415ec6b0251ec544a7528ab62a');
INSERT INTO organisation.audit_records VALUES ('01a2d019-a3f6-7272-b03b-45e2dd99f31b', 25, '2027-01-01 07:14:30.981634+00', '31200119-a30a-49ef-b341-b0e8baef9295', 'person', NULL, 'invitations.accept', '', '01a2d019-9e13-7449-b99f-12809bc5af29', 'membership', '31200119-a30a-49ef-b341-b0e8baef9295', '01a2d019-a1d2-71f1-bb44-eda215b65326', NULL, 'roles=teacher', '\x4bacc13548e03bde9d07e49064bb680982a464415ec6b0251ec544a7528ab62a', '\x27a1f39e7bebbe61ee69802aadfc8a2b6a9ffb571b56556b9a37b81ea9d546c9');
INSERT INTO organisation.audit_records VALUES ('01a2d019-a56d-7699-af33-52c0ad148872', 26, '2027-01-01 07:14:31.365755+00', '31200119-a30a-49ef-b341-b0e8baef9295', 'person', NULL, 'access_requests.create', '', '01a2d019-9e13-7449-b99f-12809bc5af29', 'access_request', '01a2d019-a54f-764e-89d4-a0c96c5dbfde', NULL, '01a2d019-a54f-764e-89d4-a0c96c5dbfde', 'role:approver' || chr(10) || 'roles=approver', '\x27a1f39e7bebbe61ee69802aadfc8a2b6a9ffb571b56556b9a37b81ea9d546c9', '\x36ff5b711fceeba516efcf1f2b93dfa1817defba2d5e3b1cfddb9cff6c5e3f92');
INSERT INTO organisation.audit_records VALUES ('01a2d019-a62c-7377-8bba-0ce06736ac07', 27, '2027-01-01 07:14:31.495449+00', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', NULL, 'applications.create', '', '01a2d019-9d90-7452-996d-7e0940613dfc', 'application', '01a2d019-a5c7-72f6-bc70-5a355dea5e36', NULL, NULL, '', '\x36ff5b711fceeba516efcf1f2b93dfa1817defba2d5e3b1cfddb9cff6c5e3f92', '\x3cbcded957a64f7a936278ba03939d341a1817a5ef14f98b442e707ec8c88f3b');
INSERT INTO organisation.audit_records VALUES ('01a2d019-a747-749d-8218-92b08c75e800', 28, '2027-01-01 07:14:31.741524+00', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', NULL, 'applications.grant_access', '', '01a2d019-9e13-7449-b99f-12809bc5af29', 'application_access', '31200119-a30a-49ef-b341-b0e8baef9295', NULL, NULL, 'application=01a2d019-a5c7-72f6-bc70-5a355dea5e36' || chr(10) || 'roles=clerk', '\x3cbcded957a64f7a936278ba03939d341a1817a5ef14f98b442e707ec8c88f3b', '\x4972f032020261ec8ac6cf34e621f9567e6f7bf739e57c269d6a10081bbd4e83');
INSERT INTO organisation.audit_records VALUES ('01a2d019-a9d0-70e6-9e87-604cc20e23f8', 29, '2027-01-01 07:14:32.505419+00', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', NULL, 'applications.update', '', '01a2d019-9d90-7452-996d-7e0940613dfc', 'application', '01a2d019-a5c7-72f6-bc70-5a355dea5e36', NULL, NULL, 'callback_hosts' || chr(10) || 'settings=callback_hosts', '\x4972f032020261ec8ac6cf34e621f9567e6f7bf739e57c269d6a10081bbd4e83', '\xe22f0c05513637e4d397ea2b1dc0d3c0f032469c8f1834ea456af7539c7edb21');
INSERT INTO organisation.audit_records VALUES ('01a2d019-aa4b-7647-9d47-5763be56259b', 30, '2027-01-01 07:14:32.62802+00', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', NULL, 'invitations.create', '', '01a2d019-9e13-7449-b99f-12809bc5af29', 'invitation', '01a2d019-aa43-700a-83e7-db13de7c4a1a', '01a2d019-aa43-700a-83e7-db13de7c4a1a', NULL, 'roles=user', '\xe22f0c05513637e4d397ea2b1dc0d3c0f032469c8f1834ea456af7539c7edb21', '\xdaf1b7239bc66741eb445e709162c75cb4e695a03698e6cd562247c5e51c7100');
INSERT INTO organisation.audit_records VALUES ('01a2d019-ab1c-7072-bcfa-0eb2f2d13ef4', 31, '2027-01-01 07:14:32.804086+00', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', NULL, 'invitations.revoke', '', '01a2d019-9e13-7449-b99f-12809bc5af29', 'invitation', '01a2d019-aa43-700a-83e7-db13de7c4a1a', '01a2d019-aa43-700a-83e7-db13de7c4a1a', NULL, '', '\xdaf1b7239bc66741eb445e709162c75cb4e695a03698e6cd562247c5e51c7100', '\xe620b9e6819327de5fd264cd6aa8b267f20b3d1db837ed40b883cd797d7042c9');
INSERT INTO organisation.audit_records VALUES ('01a2d019-aca6-738e-80e7-34bd1cd3ed35', 32, '2027-01-01 07:14:33.21607+00', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', NULL, 'organisations.create', '', '01a2d019-ac94-75a2-b3ae-9f6d53df8e86', 'organisation', '01a2d019-ac94-75a2-b3ae-9f6d53df8e86', NULL, NULL, '', '\xe620b9e6819327de5fd264cd6aa8b267f20b3d1db837ed40b883cd797d7042c9', '\x868f0f1aac7b7c9f22a7cd4059f51d49b35da63e3882252f8991ccd353374f89');
INSERT INTO organisation.audit_records VALUES ('01a2d019-ad07-74e1-8976-263ffb715d84', 33, '2027-01-01 07:14:33.332818+00', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', NULL, 'invitations.create', '', '01a2d019-ac94-75a2-b3ae-9f6d53df8e86', 'invitation', '01a2d019-acfe-76ef-860d-ab8594f905ac', '01a2d019-acfe-76ef-860d-ab8594f905ac', NULL, 'roles=user', '\x868f0f1aac7b7c9f22a7cd4059f51d49b35da63e3882252f8991ccd353374f89', '\xf3868541299c2cd3fe5060f64e46e1247d372133417eed4fd27f4f82a5c73171');
INSERT INTO organisation.audit_records VALUES ('01a2d019-b1b9-7732-be88-a75c6c5c6989', 35, '2027-01-01 07:14:34.45944+00', 'dc7d0ae7-fc62-4662-b1c0-e84c4b6c2314', 'person', NULL, 'users.update', '', '00000000-0000-0000-0000-000000000000', 'user', 'dc7d0ae7-fc62-4662-b1c0-e84c4b6c2314', NULL, NULL, 'field=factors', '\x5bc5c718e6b9310501748e67d3e416a2a48055e635970b09fad8c6fe766d178c', '\x65942a9b0304de63b1ed21004c000c096c48cea44259562853da4ac8cddce7ae');
INSERT INTO organisation.audit_records VALUES ('01a2d019-b2bd-7563-a101-5db5c41630ec', 36, '2027-01-01 07:14:34.734736+00', 'dc7d0ae7-fc62-4662-b1c0-e84c4b6c2314', 'person', NULL, 'users.update', '', '00000000-0000-0000-0000-000000000000', 'user', 'dc7d0ae7-fc62-4662-b1c0-e84c4b6c2314', NULL, NULL, 'field=factors', '\x65942a9b0304de63b1ed21004c000c096c48cea44259562853da4ac8cddce7ae', '\x7d2cb8eab14ac32a51fa61b831fd80adc3f946785929c148ca3388ea6b7a6ffd');
INSERT INTO organisation.audit_records VALUES ('01a2d019-b4d3-7608-bca7-768217a0f0f9', 42, '2027-01-01 07:14:35.31171+00', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', NULL, 'roles.create', '', '01a2d019-9d90-7452-996d-7e0940613dfc', 'role', '01a2d019-b4af-72fc-a01b-238afa71faa1', NULL, NULL, 'key=auditor' || chr(10) || 'permissions=' || chr(10) || 'invitable=false', '\xe3aabf4e8e8f29eedad60266fd83c426278e59843a4781691519006a8c02ff84', '\xfd14205f388a5e50926ea9defde8a2fc231f426e073b2a85fc1d402ca29daaec');
INSERT INTO organisation.audit_records VALUES ('01a2d019-b52a-7436-a068-152cb696f9c0', 43, '2027-01-01 07:14:35.42858+00', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', NULL, 'invitations.create', '', '01a2d019-9e13-7449-b99f-12809bc5af29', 'invitation', '01a2d019-b528-7616-9275-482e424af601', '01a2d019-b528-7616-9275-482e424af601', NULL, 'roles=user' || chr(10) || 'application_roles=auditor', '\xfd14205f388a5e50926ea9defde8a2fc231f426e073b2a85fc1d402ca29daaec', '\x12f73a73e33a0dd3aff1f42e13df16227a3fe521a0db65d77f88f314e5a61d7f');
INSERT INTO organisation.audit_records VALUES ('01a2d019-b885-7779-b915-afeb91ea20a2', 44, '2027-01-01 07:14:36.293297+00', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', NULL, 'group_mappings.create', 'ORGANISATION_NOT_FOUND', '00000000-0000-0000-0000-000000000000', '', NULL, NULL, NULL, '', '\x12f73a73e33a0dd3aff1f42e13df16227a3fe521a0db65d77f88f314e5a61d7f', '\x493b75262d54024b1085f1a64a296cc4b646485b7c53a0306b4a78f70009bec1');
INSERT INTO organisation.audit_records VALUES ('01a2d019-bfef-76f5-acce-c5758e0bdcc2', 59, '2027-01-01 07:14:38.159063+00', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', NULL, 'directories.update', '', '00000000-0000-0000-0000-000000000000', 'directory', '01a2d019-b325-7100-b30f-eb1b01e4a063', NULL, NULL, 'field=scim_token', '\xb8b3e0a87a7a3327e05326c1facdac53ad5702665977f78aefdc0029b4ba5347', '\xac5b561fcafd486c372b8c7299af0cceffd2ab417c61b40212831bcbd559bb96');
INSERT INTO organisation.audit_records VALUES ('01a2d019-c056-7207-acce-9d2d5da08123', 60, '2027-01-01 07:14:38.216424+00', '01a2d019-b325-7100-b30f-eb1b01e4a063', 'service_account', NULL, 'users.provision', '', '00000000-0000-0000-0000-000000000000', 'user', 'e2e0818a-fce8-4cf7-9fbb-4a93079e1192', NULL, NULL, 'field=provisioned_by_id', '\xac5b561fcafd486c372b8c7299af0cceffd2ab417c61b40212831bcbd559bb96', '\x5cf37b97c8d2e0af84594374af39b628d4e11ddf9db36fd66d9422677c4d5966');
INSERT INTO organisation.audit_records VALUES ('01a2d019-ae89-7684-87a4-bc26f8a79821', 34, '2027-01-01 07:14:33.689102+00', 'dc7d0ae7-fc62-4662-b1c0-e84c4b6c2314', 'person', NULL, 'invitations.accept', '', '01a2d019-ac94-75a2-b3ae-9f6d53df8e86', 'membership', 'dc7d0ae7-fc62-4662-b1c0-e84c4b6c2314', '01a2d019-acfe-76ef-860d-ab8594f905ac', NULL, 'roles=user', '\xf3868541299c2cd3fe5060f64e46e1247d372133417eed4fd27f4f82a5c73171', '\x5bc5c718e6b9310501748e67d3e416a2a48055e635970b09fad8c6fe766d178c');
INSERT INTO organisation.audit_records VALUES ('01a2d019-b2cd-7583-9d15-972710272f48', 37, '2027-01-01 07:14:34.801057+00', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', NULL, 'organisations.update', '', '01a2d019-ac94-75a2-b3ae-9f6d53df8e86', 'organisation', '01a2d019-ac94-75a2-b3ae-9f6d53df8e86', NULL, NULL, 'appearance.colour appearance.time_zone sign_in_policy.password_accounts sign_in_policy.sign_in_factor' || chr(10) || 'settings=sign_in_factor is_factor_exception password_accounts is_password_exception minimum_factor minimum_passwords colour time_zone' || chr(10) || 'sign_in_factor_before=inherit' || chr(10) || 'sign_in_factor=strong' || chr(10) || 'password_accounts_before=inherit' || chr(10) || 'password_accounts=refused', '\x7d2cb8eab14ac32a51fa61b831fd80adc3f946785929c148ca3388ea6b7a6ffd', '\xa0a25fc37c2ee10e8ff06e7b918cbf41784cf85abce508a1809e1a427bb3fe5a');
INSERT INTO organisation.audit_records VALUES ('01a2d019-b305-731b-93af-7ad306086214', 38, '2027-01-01 07:14:34.877+00', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', NULL, 'organisations.update', '', '01a2d019-ac94-75a2-b3ae-9f6d53df8e86', 'organisation', '01a2d019-ac94-75a2-b3ae-9f6d53df8e86', NULL, NULL, 'logo', '\xa0a25fc37c2ee10e8ff06e7b918cbf41784cf85abce508a1809e1a427bb3fe5a', '\xd1f59b52003c312cb813b2d2aeda248fd6ad2c9a8beed2fa549e538bd99ed266');
INSERT INTO organisation.audit_records VALUES ('01a2d019-b372-7696-aac1-52fec0f7fafd', 39, '2027-01-01 07:14:34.966972+00', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', NULL, 'directories.create', '', '00000000-0000-0000-0000-000000000000', 'directory', '01a2d019-b325-7100-b30f-eb1b01e4a063', NULL, NULL, '', '\xd1f59b52003c312cb813b2d2aeda248fd6ad2c9a8beed2fa549e538bd99ed266', '\x159484cb4fca485e8f4aadabbc894ea84c1604b2b85d9e585c6f0b0ed3247380');
INSERT INTO organisation.audit_records VALUES ('01a2d019-b398-7376-8cbb-ca45a757adc5', 40, '2027-01-01 07:14:35.025573+00', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', NULL, 'invitations.create', '', '01a2d019-9e13-7449-b99f-12809bc5af29', 'invitation', '01a2d019-b396-7444-bc4e-c0e1bc03d8ef', '01a2d019-b396-7444-bc4e-c0e1bc03d8ef', NULL, 'roles=user', '\x159484cb4fca485e8f4aadabbc894ea84c1604b2b85d9e585c6f0b0ed3247380', '\x2f0f1b8b5c1241cf1d20b50d8f3e4f9b89fad807579fde1e855c861189a6889b');
INSERT INTO organisation.audit_records VALUES ('01a2d019-b4ba-7389-b4bf-5317c4be5484', 41, '2027-01-01 07:14:35.258309+00', 'dabec36b-a1fb-495c-b5f4-8aeb5629d4c8', 'person', NULL, 'users.update', '', '00000000-0000-0000-0000-000000000000', 'user', 'dabec36b-a1fb-495c-b5f4-8aeb5629d4c8', NULL, NULL, 'field=directory_id', '\x2f0f1b8b5c1241cf1d20b50d8f3e4f9b89fad807579fde1e855c861189a6889b', '\xe3aabf4e8e8f29eedad60266fd83c426278e59843a4781691519006a8c02ff84');
INSERT INTO organisation.audit_records VALUES ('01a2d019-bb5b-7190-8c65-df8b43ac3d52', 51, '2027-01-01 07:14:36.988166+00', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', NULL, 'service_accounts.create', '', '00000000-0000-0000-0000-000000000000', 'service_account', '01a2d019-bb2b-7252-825f-0a325242a979', NULL, NULL, '', '\xfab6b75cdefa3c79514d3482cb350f17ce466e7a49df0fdf0f7298de86a85d03', '\x334dd154450f0d93924ef8b95425ccadc0eb23e7df0d39115de8153dcf5aa7b4');
INSERT INTO organisation.audit_records VALUES ('01a2d019-c07b-73aa-ad32-596fa57c74a1', 61, '2027-01-01 07:14:38.27502+00', '01a2d019-b325-7100-b30f-eb1b01e4a063', 'service_account', NULL, 'users.provision', '', '00000000-0000-0000-0000-000000000000', 'user', 'd3280ec7-0f04-4a63-8b2f-5cb9105b3885', NULL, NULL, 'field=provisioned_by_id', '\x5cf37b97c8d2e0af84594374af39b628d4e11ddf9db36fd66d9422677c4d5966', '\x8cacbccf15e64670b763bdd2cdd7b994da625b2c13f4e2d984b847f1ff572faf');
INSERT INTO organisation.audit_records VALUES ('01a2d019-b8cf-70bc-961a-18f0a9f4243a', 45, '2027-01-01 07:14:36.34021+00', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', NULL, 'directories.update', '', '00000000-0000-0000-0000-000000000000', 'directory', '01a2d019-b325-7100-b30f-eb1b01e4a063', NULL, NULL, 'field=resource_key', '\x493b75262d54024b1085f1a64a296cc4b646485b7c53a0306b4a78f70009bec1', '\x8a3347bbc4c71888b79b58e908c172aa82463cfc2736e99f0d1f0f72c5957faf');
INSERT INTO organisation.audit_records VALUES ('01a2d019-b912-75da-97da-6470573af6e0', 46, '2027-01-01 07:14:36.388401+00', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', NULL, 'organisations.create', '', '01a2d019-b8f6-7232-a422-7be8198a9693', 'organisation', '01a2d019-b8f6-7232-a422-7be8198a9693', NULL, NULL, '', '\x8a3347bbc4c71888b79b58e908c172aa82463cfc2736e99f0d1f0f72c5957faf', '\x4077b54deeaf7911a92a96b5fc9b9ee2e72fc961a02763f3973b20796c9cb1c6');
INSERT INTO organisation.audit_records VALUES ('01a2d019-b921-7733-96cb-376c527294a8', 47, '2027-01-01 07:14:36.388401+00', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', NULL, 'members.create', '', '01a2d019-b8f6-7232-a422-7be8198a9693', 'membership', '01a0cd1d-8b3f-7486-b38e-4804636662a0', NULL, NULL, 'roles=owner', '\x4077b54deeaf7911a92a96b5fc9b9ee2e72fc961a02763f3973b20796c9cb1c6', '\x7b43ab9b13ccf3d69934947a6658a08d693583610f210f98b7ea634061d08bcd');
INSERT INTO organisation.audit_records VALUES ('01a2d019-b9a8-734c-b1d7-14341702f27e', 48, '2027-01-01 07:14:36.558159+00', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', NULL, 'roles.create', '', '01a2d019-b8f6-7232-a422-7be8198a9693', 'role', '01a2d019-b98e-71ca-83d2-255b261cfda2', NULL, NULL, 'key=clerk' || chr(10) || 'permissions=organisations.read members.read' || chr(10) || 'invitable=false', '\x7b43ab9b13ccf3d69934947a6658a08d693583610f210f98b7ea634061d08bcd', '\xcda5f968a33cb211d36e6abc8f5d3848f839e27626c27b682bfc3a08121fd64e');
INSERT INTO organisation.audit_records VALUES ('01a2d019-b9e9-704d-9e6c-d6cdfc43c8dc', 49, '2027-01-01 07:14:36.628397+00', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', NULL, 'applications.create', '', '01a2d019-b8f6-7232-a422-7be8198a9693', 'application', '01a2d019-b9d4-72c0-bd78-55cff09d0cf0', NULL, NULL, '', '\xcda5f968a33cb211d36e6abc8f5d3848f839e27626c27b682bfc3a08121fd64e', '\xb4cca1367ba06793966519b8862b9b24c24cc26c71151982e3a73485355e038f');
INSERT INTO organisation.audit_records VALUES ('01a2d019-ba53-71b0-904d-a4f89ccef141', 50, '2027-01-01 07:14:36.732326+00', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', NULL, 'roles.create', '', '01a2d019-b8f6-7232-a422-7be8198a9693', 'role', '01a2d019-ba3c-7572-a297-118518ccd5b4', NULL, NULL, 'key=editor' || chr(10) || 'permissions=pages.edit' || chr(10) || 'invitable=false', '\xb4cca1367ba06793966519b8862b9b24c24cc26c71151982e3a73485355e038f', '\xfab6b75cdefa3c79514d3482cb350f17ce466e7a49df0fdf0f7298de86a85d03');
INSERT INTO organisation.audit_records VALUES ('01a2d019-bbc8-7384-8c63-4212da6de839', 52, '2027-01-01 07:14:37.102701+00', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', NULL, 'members.create', '', '01a2d019-b8f6-7232-a422-7be8198a9693', 'membership', '01a2d019-bb2b-7252-825f-0a325242a979', NULL, NULL, 'roles=clerk', '\x334dd154450f0d93924ef8b95425ccadc0eb23e7df0d39115de8153dcf5aa7b4', '\x7ae25fa408fb4a495256f87897288f51b98ffea86329731401533ef0e491a83a');
INSERT INTO organisation.audit_records VALUES ('01a2d019-bc21-7331-b36f-14b44c222b3e', 53, '2027-01-01 07:14:37.175195+00', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', NULL, 'group_mappings.create', '', '01a2d019-b8f6-7232-a422-7be8198a9693', 'group_mapping', '01a2d019-bbfa-730c-ada3-5d104d44f1cb', NULL, NULL, 'group=Clerks' || chr(10) || 'roles=clerk' || chr(10) || 'gaining=0' || chr(10) || 'losing=0', '\x7ae25fa408fb4a495256f87897288f51b98ffea86329731401533ef0e491a83a', '\xa90c69c26e423e29fdcb10fd61edafe5aeeb01f70bd2d780e8f3fe2c8ff042d4');
INSERT INTO organisation.audit_records VALUES ('01a2d019-bc47-77b6-b376-8dbdc14b9051', 54, '2027-01-01 07:14:37.24962+00', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', NULL, 'invitations.create', '', '01a2d019-b8f6-7232-a422-7be8198a9693', 'invitation', '01a2d019-bc43-7489-9e8e-89ff659d22f7', '01a2d019-bc43-7489-9e8e-89ff659d22f7', NULL, 'roles=clerk', '\xa90c69c26e423e29fdcb10fd61edafe5aeeb01f70bd2d780e8f3fe2c8ff042d4', '\x3612948756fe1b15bb6df79f0117a810851740d8e3435a4172536635aae4f840');
INSERT INTO organisation.audit_records VALUES ('01a2d019-be4c-77ac-867f-c3b563561d93', 55, '2027-01-01 07:14:37.60113+00', NULL, 'usher', NULL, 'members.create', '', '01a2d019-b8f6-7232-a422-7be8198a9693', 'membership', 'b89ca968-2925-4205-9d7d-6bd84ed77ded', NULL, NULL, 'roles=clerk', '\x3612948756fe1b15bb6df79f0117a810851740d8e3435a4172536635aae4f840', '\x5501c19572930d04d07e9ffbca820345a4e4840013da02187bd17be25f15e3ca');
INSERT INTO organisation.audit_records VALUES ('01a2d019-be4c-77ac-867f-c3b6d62c7e71', 56, '2027-01-01 07:14:37.60113+00', NULL, 'usher', NULL, 'members.create', '', '01a2d019-b8f6-7232-a422-7be8198a9693', 'membership', 'e526286f-6daa-4357-a92b-01b658c2a884', NULL, NULL, 'roles=clerk', '\x5501c19572930d04d07e9ffbca820345a4e4840013da02187bd17be25f15e3ca', '\xb801dc2c923a965ec441b2d85cc90a3f6d3ec18fb66da95a49c651decb27725c');
INSERT INTO organisation.audit_records VALUES ('01a2d019-be4c-77ac-867f-c3b77d11e247', 57, '2027-01-01 07:14:37.60113+00', NULL, 'usher', NULL, 'users.import', '', '00000000-0000-0000-0000-000000000000', 'user', 'b89ca968-2925-4205-9d7d-6bd84ed77ded', NULL, NULL, 'source=old', '\xb801dc2c923a965ec441b2d85cc90a3f6d3ec18fb66da95a49c651decb27725c', '\xf1045333e544374aca1bb0c05e1508c9f9dfeb67162bf524a1ea042669099678');
INSERT INTO organisation.audit_records VALUES ('01a2d019-be4c-77ac-867f-c3b8d6bf595c', 58, '2027-01-01 07:14:37.60113+00', NULL, 'usher', NULL, 'users.import', '', '00000000-0000-0000-0000-000000000000', 'user', 'e526286f-6daa-4357-a92b-01b658c2a884', NULL, NULL, 'source=old', '\xf1045333e544374aca1bb0c05e1508c9f9dfeb67162bf524a1ea042669099678', '\xb8b3e0a87a7a3327e05326c1facdac53ad5702665977f78aefdc0029b4ba5347');
INSERT INTO organisation.audit_records VALUES ('01a2d019-c14b-74f8-81e2-a5b138b6ff57', 62, '2027-01-01 07:14:38.367047+00', '01a2d019-b325-7100-b30f-eb1b01e4a063', 'service_account', NULL, 'users.suspend', '', '00000000-0000-0000-0000-000000000000', 'user', 'd3280ec7-0f04-4a63-8b2f-5cb9105b3885', NULL, NULL, '', '\x8cacbccf15e64670b763bdd2cdd7b994da625b2c13f4e2d984b847f1ff572faf', '\x9e13918142bdca9246537e6a4e303d76c9d4f05675bb4406555337bb2596adf3');
INSERT INTO organisation.audit_records VALUES ('01a2d019-c15f-75da-a333-cdf0c5fdd492', 63, '2027-01-01 07:14:38.500218+00', '01a2d019-b325-7100-b30f-eb1b01e4a063', 'service_account', NULL, 'groups.create', '', '00000000-0000-0000-0000-000000000000', 'group', '01a2d019-c14f-7123-869b-ae659b92389e', NULL, NULL, 'added=2' || chr(10) || 'removed=0' || chr(10) || 'added_ids=d3280ec7-0f04-4a63-8b2f-5cb9105b3885 e2e0818a-fce8-4cf7-9fbb-4a93079e1192', '\x9e13918142bdca9246537e6a4e303d76c9d4f05675bb4406555337bb2596adf3', '\xe255bdc83ccc19862b8abb9da49f49f7de5362c805b37630af46f426d08b0ebf');
INSERT INTO organisation.audit_records VALUES ('01a2d019-c212-7295-ab99-ab6e4f5bb291', 64, '2027-01-01 07:14:38.577277+00', '01a2d019-b325-7100-b30f-eb1b01e4a063', 'service_account', NULL, 'members.create', '', '01a2d019-b8f6-7232-a422-7be8198a9693', 'membership', 'e2e0818a-fce8-4cf7-9fbb-4a93079e1192', NULL, NULL, 'roles=clerk', '\xe255bdc83ccc19862b8abb9da49f49f7de5362c805b37630af46f426d08b0ebf', '\x9ed65c431c3015d1ca58ae38b0fb9a447d5aef6690b737b7f8ded1a39b583836');
INSERT INTO organisation.audit_records VALUES ('01a2d019-c553-76c9-81b0-9be27938115c', 67, '2027-01-01 07:14:39.56032+00', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', NULL, 'invitations.create', '', '01a0cd1d-8fa4-722c-a45d-750e1060ea2c', 'invitation', '01a2d019-c54c-7044-a7bc-b17ed94233f0', '01a2d019-c54c-7044-a7bc-b17ed94233f0', NULL, 'roles=user', '\x66b0586eb6f4c11011b916eca1d7341895eb23b8cb7a045df3a5853640be6af7', '\x1596fd77457f5a8da921c604529959e003e4932147180fb77bc1d5a5cf79acd1');
INSERT INTO organisation.audit_records VALUES ('01a2d019-c765-71bb-83bc-603ad34f1bf9', 68, '2027-01-01 07:14:40.042246+00', 'bf69b1b1-b3fd-4710-a7e3-f048af4e951c', 'person', NULL, 'invitations.accept', '', '01a0cd1d-8fa4-722c-a45d-750e1060ea2c', 'membership', 'bf69b1b1-b3fd-4710-a7e3-f048af4e951c', '01a2d019-c54c-7044-a7bc-b17ed94233f0', NULL, 'roles=user', '\x1596fd77457f5a8da921c604529959e003e4932147180fb77bc1d5a5cf79acd1', '\x676b1f45a1885211837c05f425af81d695078280a9ea699e4acfa9b00134cccd');
INSERT INTO organisation.audit_records VALUES ('01a2d019-c997-76a9-a75e-f2d746add286', 70, '2027-01-01 07:14:40.64595+00', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', NULL, 'access_reviews.create', '', '01a0cd1d-8fa4-722c-a45d-750e1060ea2c', 'organisation', '01a0cd1d-8fa4-722c-a45d-750e1060ea2c', NULL, NULL, 'review=01a2d019-c993-77c2-b262-7b9023c0b0f8', '\xd2fc1bd02556a2f16fa40d657b9a991ade0f77cee6303ade088dfe66e6aa458a', '\x85d3939ece56df16e7d06cee9782af9ba0237925a97550db3ea56fb90c391fa3');
INSERT INTO organisation.audit_records VALUES ('01a2d019-cddc-76c4-843c-0a7387a513a7', 75, '2027-01-01 07:14:41.700829+00', '01a2d019-b325-7100-b30f-eb1b01e4a063', 'service_account', NULL, 'users.suspend', '', '00000000-0000-0000-0000-000000000000', 'user', '002c59e9-9ffe-48c3-acfb-952649320af2', NULL, NULL, '', '\xf45b50ad7a4f7d119463ebe813bcbe5c37f001a56abe43c82d85e509d222cbfc', '\xcc9220e47a0cc92517f2aa9bf8e3c3922a8dba06a8ff67a9cd2859c3d43f4733');
INSERT INTO organisation.audit_records VALUES ('01a2d019-ceb2-7722-ab75-617f89015964', 76, '2027-01-01 07:14:41.946502+00', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', NULL, 'service_accounts.create', '', '00000000-0000-0000-0000-000000000000', 'service_account', '01a2d019-ce87-7740-8ff6-2b9c2caec2f2', NULL, NULL, 'added_scopes=permissions.check' || chr(10) || 'workload_issuer=kubernetes' || chr(10) || 'workload_subject=system:serviceaccount:shop:billing', '\xcc9220e47a0cc92517f2aa9bf8e3c3922a8dba06a8ff67a9cd2859c3d43f4733', '\xd41ef9dbf3180f44694b6048c5880b0be10e48fbbf2e562eda9a792257ad55ff');
INSERT INTO organisation.audit_records VALUES ('01a2d019-cef7-7614-a49c-9ebcf8fa95ec', 77, '2027-01-01 07:14:41.9958+00', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', NULL, 'organisations.create', '', '01a2d019-cee4-7767-b710-2f09ebaa7c2c', 'organisation', '01a2d019-cee4-7767-b710-2f09ebaa7c2c', NULL, NULL, '', '\xd41ef9dbf3180f44694b6048c5880b0be10e48fbbf2e562eda9a792257ad55ff', '\x19035d688c01c8cecf0cc236dc71c8d8d100d0dd5047c34739ab5e7bcc564ac3');
INSERT INTO organisation.audit_records VALUES ('01a2d019-cf06-73d5-a91c-6eb005916811', 78, '2027-01-01 07:14:41.9958+00', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', NULL, 'members.create', '', '01a2d019-cee4-7767-b710-2f09ebaa7c2c', 'membership', '01a0cd1d-8b3f-7486-b38e-4804636662a0', NULL, NULL, 'roles=owner', '\x19035d688c01c8cecf0cc236dc71c8d8d100d0dd5047c34739ab5e7bcc564ac3', '\x13c1d761065988f274409fa988aedd3a2a46d4ea4476fddbbbb8b42fe142277b');
INSERT INTO organisation.audit_records VALUES ('01a2d019-cf75-763b-9f15-ceb53b62d99a', 79, '2027-01-01 07:14:42.103533+00', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', NULL, 'organisations.archive', '', '01a2d019-cee4-7767-b710-2f09ebaa7c2c', 'organisation', '01a2d019-cee4-7767-b710-2f09ebaa7c2c', NULL, NULL, '', '\x13c1d761065988f274409fa988aedd3a2a46d4ea4476fddbbbb8b42fe142277b', '\x3e99d39ff89aa4812f0f05ab7d8f1df36f8cca6a0767acbad730d3d95baf01b5');
INSERT INTO organisation.audit_records VALUES ('01a2d019-d095-72a7-8b86-cd2d6688e0e7', 81, '2027-01-01 07:14:42.435589+00', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', NULL, 'service_accounts.create', '', '00000000-0000-0000-0000-000000000000', 'service_account', '01a2d019-d07f-74d7-b680-299d12039253', NULL, NULL, 'added_scopes=deliveries.read operations.manage templates.read', '\x60eb9325fc6eca7fa379541e67cdebc15f5913653ec12f7c810e498cc123b2bc', '\x84b95dcba7cb4f5546d3b4b4c96bd009c06b06082d06b82fc6b3391995a8135e');
INSERT INTO organisation.audit_records VALUES ('01a2d019-d13c-71ac-b1e9-c17058f898f7', 82, '2027-01-01 07:14:42.603031+00', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', NULL, 'templates.update', '', '01a2d019-9d90-7452-996d-7e0940613dfc', 'template', NULL, NULL, NULL, 'template=invitation-new-user' || chr(10) || 'language=en' || chr(10) || 'version=1', '\x84b95dcba7cb4f5546d3b4b4c96bd009c06b06082d06b82fc6b3391995a8135e', '\xaaaed3e082474166391b439e7c77e2ff1d2b62da09bf050757d08901a1e986db');
INSERT INTO organisation.audit_records VALUES ('01a2d019-d1b3-71a6-b4e7-3e5a50b40de5', 83, '2027-01-01 07:14:42.722503+00', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', NULL, 'senders.update', '', '01a2d019-9d90-7452-996d-7e0940613dfc', 'sender', NULL, NULL, NULL, 'version=1', '\xaaaed3e082474166391b439e7c77e2ff1d2b62da09bf050757d08901a1e986db', '\x354723916c4539f31ed7d0e000d96298566d6508679d6f756098af41623e5413');
INSERT INTO organisation.audit_records VALUES ('01a2d019-d207-7030-b253-605dd3eaa7b4', 84, '2027-01-01 07:14:42.809821+00', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', NULL, 'suppressions.create', '', '00000000-0000-0000-0000-000000000000', 'suppression', '01a2d019-d1ed-77f0-9b6a-0ab43d2506ca', NULL, NULL, 'suppression_reason=manual', '\x354723916c4539f31ed7d0e000d96298566d6508679d6f756098af41623e5413', '\x04cf871951743b3a677f30d85275348ff4792ba91058dd9b709f90a4aa0e6ba1');
INSERT INTO organisation.audit_records VALUES ('01a2d019-c3e3-701a-8d80-d0f2494dad1d', 65, '2027-01-01 07:14:39.175793+00', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', NULL, 'applications.update', '', '01a2d019-b8f6-7232-a422-7be8198a9693', 'application', '01a2d019-b9d4-72c0-bd78-55cff09d0cf0', NULL, NULL, 'callback_hosts access_url' || chr(10) || 'settings=callback_hosts access_url', '\x9ed65c431c3015d1ca58ae38b0fb9a447d5aef6690b737b7f8ded1a39b583836', '\x68cef3125b2f28921de6f02d65c5ee8d399afef3e61fd5f4a44e85a9c2066a2e');
INSERT INTO organisation.audit_records VALUES ('01a2d019-c462-7204-ac0e-6b1ad39f7aef', 66, '2027-01-01 07:14:39.26172+00', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', NULL, 'applications.grant_access', '', '01a2d019-b8f6-7232-a422-7be8198a9693', 'application_access', 'b89ca968-2925-4205-9d7d-6bd84ed77ded', NULL, NULL, 'application=01a2d019-b9d4-72c0-bd78-55cff09d0cf0' || chr(10) || 'roles=editor', '\x68cef3125b2f28921de6f02d65c5ee8d399afef3e61fd5f4a44e85a9c2066a2e', '\x66b0586eb6f4c11011b916eca1d7341895eb23b8cb7a045df3a5853640be6af7');
INSERT INTO organisation.audit_records VALUES ('01a2d019-c95c-7264-9da9-de6fc9770e8a', 69, '2027-01-01 07:14:40.529474+00', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', NULL, 'applications.grant_access', '', '01a0cd1d-8fa4-722c-a45d-750e1060ea2c', 'application_access', 'bf69b1b1-b3fd-4710-a7e3-f048af4e951c', NULL, NULL, 'application=1059d4f8-5e36-87d6-a1da-dbdb90c15833' || chr(10) || 'roles=chief', '\x676b1f45a1885211837c05f425af81d695078280a9ea699e4acfa9b00134cccd', '\xd2fc1bd02556a2f16fa40d657b9a991ade0f77cee6303ade088dfe66e6aa458a');
INSERT INTO organisation.audit_records VALUES ('01a2d019-cb64-7138-8d6f-f017311f8e87', 71, '2027-01-01 07:14:41.067196+00', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', NULL, 'access_reviews.decide', '', '01a0cd1d-8fa4-722c-a45d-750e1060ea2c', 'membership', 'bf69b1b1-b3fd-4710-a7e3-f048af4e951c', NULL, NULL, 'review=01a2d019-c993-77c2-b262-7b9023c0b0f8' || chr(10) || 'decision=keep', '\x85d3939ece56df16e7d06cee9782af9ba0237925a97550db3ea56fb90c391fa3', '\x1fbaf9b83cb203e4f8c413ccf488da28ea7f2d48e7dacc0227ff918a26fe548e');
INSERT INTO organisation.audit_records VALUES ('01a2d019-cb8c-7791-9430-5091f25d7682', 72, '2027-01-01 07:14:41.156008+00', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', NULL, 'access_reviews.close', '', '01a0cd1d-8fa4-722c-a45d-750e1060ea2c', 'organisation', '01a0cd1d-8fa4-722c-a45d-750e1060ea2c', NULL, NULL, 'review=01a2d019-c993-77c2-b262-7b9023c0b0f8', '\x1fbaf9b83cb203e4f8c413ccf488da28ea7f2d48e7dacc0227ff918a26fe548e', '\x827fc5fda8202e9cd16a131531d0f234a280c0d5a2ccc0f8264570b457daaa76');
INSERT INTO organisation.audit_records VALUES ('01a2d019-cc43-7012-90cf-975c97f742f6', 73, '2027-01-01 07:14:41.322236+00', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', NULL, 'access_reviews.create', '', '01a0cd1d-8fa4-722c-a45d-750e1060ea2c', 'organisation', '01a0cd1d-8fa4-722c-a45d-750e1060ea2c', NULL, NULL, 'review=01a2d019-cc3b-7495-94e1-3d1fb6f26f76', '\x827fc5fda8202e9cd16a131531d0f234a280c0d5a2ccc0f8264570b457daaa76', '\xa79f9302d4397484279cf972d3ba9a5164f5d1140ad96e9947df704ae495d574');
INSERT INTO organisation.audit_records VALUES ('01a2d019-cd8b-7301-b46e-036a6a1f3a53', 74, '2027-01-01 07:14:41.5883+00', '01a2d019-b325-7100-b30f-eb1b01e4a063', 'service_account', NULL, 'users.provision', '', '00000000-0000-0000-0000-000000000000', 'user', '002c59e9-9ffe-48c3-acfb-952649320af2', NULL, NULL, 'field=provisioned_by_id', '\xa79f9302d4397484279cf972d3ba9a5164f5d1140ad96e9947df704ae495d574', '\xf45b50ad7a4f7d119463ebe813bcbe5c37f001a56abe43c82d85e509d222cbfc');
INSERT INTO organisation.audit_records VALUES ('01a2d019-d065-710b-8c95-18b9b8ae1032', 80, '2027-01-01 07:14:42.355174+00', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', NULL, 'organisations.schedule_deletion', '', '01a2d019-cee4-7767-b710-2f09ebaa7c2c', 'organisation', '01a2d019-cee4-7767-b710-2f09ebaa7c2c', NULL, NULL, 'erase_accounts=true', '\x3e99d39ff89aa4812f0f05ab7d8f1df36f8cca6a0767acbad730d3d95baf01b5', '\x60eb9325fc6eca7fa379541e67cdebc15f5913653ec12f7c810e498cc123b2bc');
INSERT INTO organisation.audit_records VALUES ('01a2d019-d236-70d0-8df7-ad13851102c5', 85, '2027-01-01 07:14:42.865764+00', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', NULL, 'invitations.create', '', '01a2d019-9e13-7449-b99f-12809bc5af29', 'invitation', '01a2d019-d234-7719-8842-da627c36104c', '01a2d019-d234-7719-8842-da627c36104c', NULL, 'roles=teacher', '\x04cf871951743b3a677f30d85275348ff4792ba91058dd9b709f90a4aa0e6ba1', '\xc72a57acb11c4081b6c64c88118486feefc39bd194de68f2e53d81c1667c05a7');
INSERT INTO organisation.audit_records VALUES ('01a2d019-d2d0-7381-b3c8-8668afe97e5f', 86, '2027-01-01 07:14:43.011321+00', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', NULL, 'invitations.create', '', '01a2d019-9e13-7449-b99f-12809bc5af29', 'invitation', '01a2d019-d2cb-71bd-b831-d177a1ad0625', '01a2d019-d2cb-71bd-b831-d177a1ad0625', NULL, 'roles=teacher', '\xc72a57acb11c4081b6c64c88118486feefc39bd194de68f2e53d81c1667c05a7', '\x2e1c6dbd2fa1ea63ac487e3a3b2f26291a95c08e311877adb6ec99cba8b3bbb6');
INSERT INTO organisation.audit_records VALUES ('01a2d019-e1a6-76d4-8462-56e8117948f7', NULL, '2027-01-01 07:14:46.796621+00', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', NULL, 'invitations.create', '', '01a2d019-9e13-7449-b99f-12809bc5af29', 'invitation', '01a2d019-e198-70ae-9b60-2d5c5e7ee4a1', '01a2d019-e198-70ae-9b60-2d5c5e7ee4a1', NULL, 'roles=teacher', NULL, NULL);
INSERT INTO organisation.directories VALUES ('01a2d019-b325-7100-b30f-eb1b01e4a063', 3, 'staff.example', 'Entra', NULL, 0, NULL);
INSERT INTO organisation.directory_groups VALUES ('01a2d019-c14f-7123-869b-ae659b92389e', '01a2d019-b325-7100-b30f-eb1b01e4a063', 'Clerks', 'clerks', '', 2, '2027-01-01 07:14:38.500218+00', '2027-01-01 07:14:38.500218+00');
INSERT INTO organisation.directory_losses VALUES ('01a2d019-b325-7100-b30f-eb1b01e4a063', 'd3280ec7-0f04-4a63-8b2f-5cb9105b3885', '2027-01-01 07:14:38.544628+00');
INSERT INTO organisation.directory_losses VALUES ('01a2d019-b325-7100-b30f-eb1b01e4a063', '002c59e9-9ffe-48c3-acfb-952649320af2', '2027-01-01 07:14:41.761086+00');
INSERT INTO organisation.event_cursors VALUES ('identity', 15, 2071826773102468608, 1798786696541398, 0);
INSERT INTO organisation.event_cursors VALUES ('notification', 3, 8445026904950615040, 1798786696541398, 0);
INSERT INTO organisation.event_log VALUES ('01a2caf3-3692-7669-b06e-68973fc1a7e3', 1, 8321746346128999424, 'organisation.application_access.withdrawn.v1', '01a0cd1d-8fa4-722c-a45d-750e1060ea2c', '\x0a2431303539643466382d356533362d383764362d613164612d646264623930633135383333122430316130636431642d386661342d373232632d613435642d3735306531303630656132631a2433656439383066382d393663612d343136642d393838382d663732653234653830396434', '00-3a5e45936c2f7c21fb9d84092548c919-c396ed07447c8ab8-01', '2026-12-31 07:14:26.578659+00');
INSERT INTO organisation.event_log VALUES ('01a2d019-a9d0-70e6-9e87-604bb97ccfb3', 2, 7299246780809399296, 'organisation.application.updated.v1', '01a2d019-a5c7-72f6-bc70-5a355dea5e36', '\x0a2430316132643031392d613563372d373266362d626337302d356133353564656135653336122430316132643031392d396439302d373435322d393936642d376530393430363133646663', '00-f426cbb017f312a3a19ba17b0b1deb81-bb30db11b2d447b4-01', '2027-01-01 07:14:32.528138+00');
INSERT INTO organisation.event_log VALUES ('01a2d019-c3d9-7618-84dd-0caaf1cd7ace', 3, 4606297809543224832, 'organisation.application.updated.v1', '01a2d019-b9d4-72c0-bd78-55cff09d0cf0', '\x0a2430316132643031392d623964342d373263302d626437382d353563666630396430636630122430316132643031392d623866362d373233322d613432322d376265383139386139363933', '00-27635c4476949f6825566eebe1b33940-febd3ac05a92ca4f-01', '2027-01-01 07:14:39.193357+00');
INSERT INTO organisation.event_log VALUES ('01a2d019-cf6d-76d1-a964-5c2fbb77edc0', 4, 74827277991787792, 'organisation.organisation.archived.v1', '01a2d019-cee4-7767-b710-2f09ebaa7c2c', '\x0a2430316132643031392d636565342d373736372d623731302d326630396562616137633263', '00-cd143904a8ca40a59712de722207c97a-84a40b3b90bf304e-01', '2027-01-01 07:14:42.157489+00');
INSERT INTO organisation.event_log_bounds VALUES (1, 4, 0, 0);
INSERT INTO organisation.failed_callbacks VALUES ('01a2d019-ab1b-738f-995c-b2deae24a6f8', '01a2d019-a5c7-72f6-bc70-5a355dea5e36', 'invitation.revoked', NULL, '01a2d019-aa43-700a-83e7-db13de7c4a1a', 'organisation.callbacks', 'organisation.invitation.callback.v1', '\x0a2430316132643031392d616134332d373030612d383365372d646231336465376334613161122430316132643031392d396531332d373434392d623939662d3132383039626335616632391a077265766f6b6564', 1, 'the application answered 410: it does not want this callback', '2027-01-01 07:14:32.859967+00', '2027-01-01 07:14:32.893492+00', false);
INSERT INTO organisation.failed_callbacks VALUES ('01a2d019-c460-774b-89ee-b385896a17cb', '01a2d019-b9d4-72c0-bd78-55cff09d0cf0', 'access.changed', 'b89ca968-2925-4205-9d7d-6bd84ed77ded', NULL, 'organisation.access-callbacks', 'organisation.application.callback.v1', '\x0a2430316132643031392d623964342d373263302d626437382d353563666630396430636630122462383963613936382d323932352d343230352d396437642d366264383465643737646564', 1, 'the application answered 410: it does not want this callback', '2027-01-01 07:14:39.328405+00', '2027-01-01 07:14:39.434857+00', false);
INSERT INTO organisation.feed_entries VALUES (8, '2026-09-23 07:14:23.107586+00', 'role', '00000000-0000-0000-0000-000000000000', NULL, '01a0cd1d-947f-7101-af0f-49113d17940f', NULL, false, true, NULL);
INSERT INTO organisation.feed_entries VALUES (9, '2026-12-12 07:14:24.582793+00', 'application', '00000000-0000-0000-0000-000000000000', NULL, '1059d4f8-5e36-87d6-a1da-dbdb90c15833', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (10, '2026-12-12 07:14:24.582793+00', 'role', '00000000-0000-0000-0000-000000000000', NULL, '01a0cd1d-952b-7456-a502-4904383df266', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (11, '2026-12-12 07:14:24.582793+00', 'role', '00000000-0000-0000-0000-000000000000', NULL, '01a0cd1d-9568-7780-b3a1-19b45e77d9f6', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (12, '2026-12-12 07:14:24.582793+00', 'application_access', '01a0cd1d-8fa4-722c-a45d-750e1060ea2c', '3ed980f8-96ca-416d-9888-f72e24e809d4', '1059d4f8-5e36-87d6-a1da-dbdb90c15833', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (13, '2026-12-31 07:14:26.204365+00', 'invitation', '01a0cd1d-8fa4-722c-a45d-750e1060ea2c', NULL, '01a2691a-5c16-7296-9955-5677c8172440', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (14, '2027-01-01 07:14:28.395569+00', 'invitation', '01a0cd1d-8fa4-722c-a45d-750e1060ea2c', NULL, '01a2691a-5c16-7296-9955-5677c8172440', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (15, '2027-01-01 07:14:28.395569+00', 'application_access', '01a0cd1d-8fa4-722c-a45d-750e1060ea2c', '3ed980f8-96ca-416d-9888-f72e24e809d4', '1059d4f8-5e36-87d6-a1da-dbdb90c15833', NULL, false, true, NULL);
INSERT INTO organisation.feed_entries VALUES (16, '2027-01-01 07:14:28.395569+00', 'invitation', '01a0cd1d-8fa4-722c-a45d-750e1060ea2c', NULL, '01a2caf3-36ba-705d-b7f0-d67318a8faa2', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (17, '2027-01-01 07:14:29.600269+00', 'invitation', '01a0cd1d-8fa4-722c-a45d-750e1060ea2c', NULL, '01a2caf3-36ba-705d-b7f0-d67318a8faa2', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (18, '2027-01-01 07:14:29.600269+00', 'invitation', '01a0cd1d-8fa4-722c-a45d-750e1060ea2c', NULL, '01a2691a-5c16-7296-9955-5677c8172440', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (19, '2027-01-01 07:14:29.600269+00', 'organisation', '01a2d019-9d90-7452-996d-7e0940613dfc', NULL, NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (20, '2027-01-01 07:14:29.600269+00', 'membership', '01a2d019-9d90-7452-996d-7e0940613dfc', '01a0cd1d-8b3f-7486-b38e-4804636662a0', NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (21, '2027-01-01 07:14:29.600269+00', 'organisation', '01a2d019-9e13-7449-b99f-12809bc5af29', NULL, NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (22, '2027-01-01 07:14:30.65169+00', 'role', '01a2d019-9d90-7452-996d-7e0940613dfc', NULL, '01a2d019-9e4d-71ae-915f-fdc6594ae9ef', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (23, '2027-01-01 07:14:30.65169+00', 'invitation', '01a2d019-9d90-7452-996d-7e0940613dfc', NULL, '01a2d019-9ec9-7450-aa1b-f417e2ca33c0', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (24, '2027-01-01 07:14:30.65169+00', 'membership', '01a2d019-9d90-7452-996d-7e0940613dfc', '58d75d5b-3881-475d-9d2f-998ff5d91e9c', NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (25, '2027-01-01 07:14:30.65169+00', 'invitation', '01a2d019-9e13-7449-b99f-12809bc5af29', NULL, '01a2d019-a1d2-71f1-bb44-eda215b65326', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (26, '2027-01-01 07:14:31.764924+00', 'invitation', '01a2d019-9e13-7449-b99f-12809bc5af29', NULL, '01a2d019-a1d2-71f1-bb44-eda215b65326', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (27, '2027-01-01 07:14:31.764924+00', 'membership', '01a2d019-9e13-7449-b99f-12809bc5af29', '31200119-a30a-49ef-b341-b0e8baef9295', NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (28, '2027-01-01 07:14:31.764924+00', 'application', '01a2d019-9d90-7452-996d-7e0940613dfc', NULL, '01a2d019-a5c7-72f6-bc70-5a355dea5e36', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (29, '2027-01-01 07:14:31.764924+00', 'role', '01a2d019-9d90-7452-996d-7e0940613dfc', NULL, '01a2d019-a5dd-70a7-b8e6-c0d5e03aefbf', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (30, '2027-01-01 07:14:32.819995+00', 'application_access', '01a2d019-9e13-7449-b99f-12809bc5af29', '31200119-a30a-49ef-b341-b0e8baef9295', '01a2d019-a5c7-72f6-bc70-5a355dea5e36', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (31, '2027-01-01 07:14:32.819995+00', 'application', '01a2d019-9d90-7452-996d-7e0940613dfc', NULL, '01a2d019-a5c7-72f6-bc70-5a355dea5e36', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (32, '2027-01-01 07:14:32.819995+00', 'invitation', '01a2d019-9e13-7449-b99f-12809bc5af29', NULL, '01a2d019-aa43-700a-83e7-db13de7c4a1a', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (33, '2027-01-01 07:14:33.89737+00', 'invitation', '01a2d019-9e13-7449-b99f-12809bc5af29', NULL, '01a2d019-aa43-700a-83e7-db13de7c4a1a', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (34, '2027-01-01 07:14:33.89737+00', 'organisation', '01a2d019-ac94-75a2-b3ae-9f6d53df8e86', NULL, NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (35, '2027-01-01 07:14:33.89737+00', 'invitation', '01a2d019-ac94-75a2-b3ae-9f6d53df8e86', NULL, '01a2d019-acfe-76ef-860d-ab8594f905ac', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (36, '2027-01-01 07:14:33.89737+00', 'membership', '01a2d019-ac94-75a2-b3ae-9f6d53df8e86', 'dc7d0ae7-fc62-4662-b1c0-e84c4b6c2314', NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (37, '2027-01-01 07:14:34.933962+00', 'organisation', '01a2d019-ac94-75a2-b3ae-9f6d53df8e86', NULL, NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (38, '2027-01-01 07:14:35.96208+00', 'invitation', '01a2d019-9e13-7449-b99f-12809bc5af29', NULL, '01a2d019-b396-7444-bc4e-c0e1bc03d8ef', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (39, '2027-01-01 07:14:35.96208+00', 'role', '01a2d019-9d90-7452-996d-7e0940613dfc', NULL, '01a2d019-b4af-72fc-a01b-238afa71faa1', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (40, '2027-01-01 07:14:35.96208+00', 'invitation', '01a2d019-9e13-7449-b99f-12809bc5af29', NULL, '01a2d019-b528-7616-9275-482e424af601', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (41, '2027-01-01 07:14:37.024384+00', 'organisation', '01a2d019-b8f6-7232-a422-7be8198a9693', NULL, NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (42, '2027-01-01 07:14:37.024384+00', 'membership', '01a2d019-b8f6-7232-a422-7be8198a9693', '01a0cd1d-8b3f-7486-b38e-4804636662a0', NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (43, '2027-01-01 07:14:37.024384+00', 'role', '01a2d019-b8f6-7232-a422-7be8198a9693', NULL, '01a2d019-b98e-71ca-83d2-255b261cfda2', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (44, '2027-01-01 07:14:37.024384+00', 'application', '01a2d019-b8f6-7232-a422-7be8198a9693', NULL, '01a2d019-b9d4-72c0-bd78-55cff09d0cf0', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (45, '2027-01-01 07:14:37.024384+00', 'role', '01a2d019-b8f6-7232-a422-7be8198a9693', NULL, '01a2d019-b9e0-7617-af53-142136118fbd', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (46, '2027-01-01 07:14:37.024384+00', 'role', '01a2d019-b8f6-7232-a422-7be8198a9693', NULL, '01a2d019-ba3c-7572-a297-118518ccd5b4', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (47, '2027-01-01 07:14:38.072081+00', 'membership', '01a2d019-b8f6-7232-a422-7be8198a9693', '01a2d019-bb2b-7252-825f-0a325242a979', NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (48, '2027-01-01 07:14:38.072081+00', 'invitation', '01a2d019-b8f6-7232-a422-7be8198a9693', NULL, '01a2d019-bc43-7489-9e8e-89ff659d22f7', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (49, '2027-01-01 07:14:38.072081+00', 'membership', '01a2d019-b8f6-7232-a422-7be8198a9693', 'b89ca968-2925-4205-9d7d-6bd84ed77ded', NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (50, '2027-01-01 07:14:38.072081+00', 'membership', '01a2d019-b8f6-7232-a422-7be8198a9693', 'e526286f-6daa-4357-a92b-01b658c2a884', NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (51, '2027-01-01 07:14:39.100882+00', 'membership', '01a2d019-b8f6-7232-a422-7be8198a9693', 'e2e0818a-fce8-4cf7-9fbb-4a93079e1192', NULL, NULL, false, false, '01a2d019-b325-7100-b30f-eb1b01e4a063');
INSERT INTO organisation.feed_entries VALUES (52, '2027-01-01 07:14:40.151124+00', 'application', '01a2d019-b8f6-7232-a422-7be8198a9693', NULL, '01a2d019-b9d4-72c0-bd78-55cff09d0cf0', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (53, '2027-01-01 07:14:40.151124+00', 'application_access', '01a2d019-b8f6-7232-a422-7be8198a9693', 'b89ca968-2925-4205-9d7d-6bd84ed77ded', '01a2d019-b9d4-72c0-bd78-55cff09d0cf0', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (54, '2027-01-01 07:14:40.151124+00', 'invitation', '01a0cd1d-8fa4-722c-a45d-750e1060ea2c', NULL, '01a2d019-c54c-7044-a7bc-b17ed94233f0', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (55, '2027-01-01 07:14:40.151124+00', 'membership', '01a0cd1d-8fa4-722c-a45d-750e1060ea2c', 'bf69b1b1-b3fd-4710-a7e3-f048af4e951c', NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (56, '2027-01-01 07:14:41.181967+00', 'application_access', '01a0cd1d-8fa4-722c-a45d-750e1060ea2c', 'bf69b1b1-b3fd-4710-a7e3-f048af4e951c', '1059d4f8-5e36-87d6-a1da-dbdb90c15833', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (57, '2027-01-01 07:14:42.223532+00', 'organisation', '01a2d019-cee4-7767-b710-2f09ebaa7c2c', NULL, NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (58, '2027-01-01 07:14:42.223532+00', 'membership', '01a2d019-cee4-7767-b710-2f09ebaa7c2c', '01a0cd1d-8b3f-7486-b38e-4804636662a0', NULL, NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (59, '2027-01-01 07:14:43.258869+00', 'invitation', '01a2d019-9e13-7449-b99f-12809bc5af29', NULL, '01a2d019-d234-7719-8842-da627c36104c', NULL, false, false, NULL);
INSERT INTO organisation.feed_entries VALUES (60, '2027-01-01 07:14:43.258869+00', 'invitation', '01a2d019-9e13-7449-b99f-12809bc5af29', NULL, '01a2d019-d2cb-71bd-b831-d177a1ad0625', NULL, false, false, NULL);
INSERT INTO organisation.feed_queue OVERRIDING SYSTEM VALUE VALUES (80, 'invitation', '01a2d019-9e13-7449-b99f-12809bc5af29', NULL, '01a2d019-e198-70ae-9b60-2d5c5e7ee4a1', NULL, false, NULL);
INSERT INTO organisation.formats VALUES (2, '-- Each column has a constant default or none, so no row is rewritten. The table is locked for a moment.' || chr(10) || '' || chr(10) || '-- True if the organisations below can see and use the application.' || chr(10) || 'ALTER TABLE applications ADD COLUMN for_organisations_below boolean NOT NULL DEFAULT true;' || chr(10) || '' || chr(10) || '-- The form of an application''s tokens, and the application that its access tokens are for. Null means itself.' || chr(10) || 'ALTER TABLE applications ADD COLUMN has_id_token_claims boolean NOT NULL DEFAULT false;' || chr(10) || 'ALTER TABLE applications ADD COLUMN has_jwt_access_tokens boolean NOT NULL DEFAULT false;' || chr(10) || 'ALTER TABLE applications ADD COLUMN api_application_id uuid;' || chr(10) || '' || chr(10) || '-- True if everybody can create an account on the sign-in page of the application.' || chr(10) || 'ALTER TABLE applications ADD COLUMN has_registration boolean NOT NULL DEFAULT false;' || chr(10) || '' || chr(10) || '-- The keys of the roles in its application that an invitation offers.' || chr(10) || 'ALTER TABLE invitations ADD COLUMN application_roles text NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- The fields that invitations must have, and the text for links that do not work.' || chr(10) || 'ALTER TABLE organisations ADD COLUMN required_fields varchar(64) NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE organisations ADD COLUMN help_text text NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- True if the organisations below can give this role of an application. Null means: only while it is the default' || chr(10) || '-- role.' || chr(10) || 'ALTER TABLE roles ADD COLUMN given_below boolean;' || chr(10) || '' || chr(10) || '-- The invitations whose newest mail has not gone out. Building the index locks the table for writing: about a second' || chr(10) || '-- for a million invitations.' || chr(10) || 'CREATE INDEX invitations_unsent ON invitations (updated_at) WHERE state = ''pending'' AND delivery_state = ''queued'';' || chr(10) || '' || chr(10) || '-- The parts of an uploaded file that were left out: the first lines without a person, their number, and the first' || chr(10) || '-- unknown languages.' || chr(10) || 'ALTER TABLE invitation_imports ADD COLUMN skipped_lines text NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE invitation_imports ADD COLUMN skipped_line_count integer NOT NULL DEFAULT 0;' || chr(10) || 'ALTER TABLE invitation_imports ADD COLUMN unknown_languages text NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- The keys of the roles that a checked row gives, and true if a person must confirm them.' || chr(10) || 'ALTER TABLE invitation_import_rows ADD COLUMN roles text NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE invitation_import_rows ADD COLUMN needs_confirmation boolean NOT NULL DEFAULT false;' || chr(10) || '' || chr(10) || '-- The name of the row''s organisation. Empty for the organisation of the import.' || chr(10) || 'ALTER TABLE invitation_import_rows ADD COLUMN organisation_name text NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- The look of an organisation, and the hours for which its links work. Empty texts and 0 are inherited.' || chr(10) || 'ALTER TABLE organisations ADD COLUMN colour varchar(7) NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE organisations ADD COLUMN time_zone varchar(64) NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE organisations ADD COLUMN logo_id uuid;' || chr(10) || 'ALTER TABLE organisations ADD COLUMN life_hours integer NOT NULL DEFAULT 0;' || chr(10) || '' || chr(10) || '-- Each new logo has a new identifier, so that browsers can keep it.' || chr(10) || 'CREATE TABLE logos (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    png bytea NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- Memberships that somebody has removed. They are kept for a day, so that the removal can be undone.' || chr(10) || 'CREATE TABLE removals (' || chr(10) || '    subject_id uuid NOT NULL,' || chr(10) || '    organisation_id uuid NOT NULL,' || chr(10) || '    state varchar(16) NOT NULL,' || chr(10) || '    is_service_account boolean NOT NULL,' || chr(10) || '    roles text NOT NULL,' || chr(10) || '    application_roles text NOT NULL,' || chr(10) || '    valid_from timestamptz,' || chr(10) || '    expires_at timestamptz,' || chr(10) || '    joined_at timestamptz NOT NULL,' || chr(10) || '    removed_by uuid NOT NULL,' || chr(10) || '    removed_at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (subject_id, organisation_id)' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- The rules for sign-in, as levels: 0 inherits, 1 is the loosest. An exception may be looser than the inherited rule.' || chr(10) || 'ALTER TABLE organisations ADD COLUMN sign_in_factor integer NOT NULL DEFAULT 0;' || chr(10) || 'ALTER TABLE organisations ADD COLUMN is_factor_exception boolean NOT NULL DEFAULT false;' || chr(10) || 'ALTER TABLE organisations ADD COLUMN phone_number integer NOT NULL DEFAULT 0;' || chr(10) || 'ALTER TABLE organisations ADD COLUMN is_phone_exception boolean NOT NULL DEFAULT false;' || chr(10) || '' || chr(10) || '-- E.164; empty if the inviter has named none.' || chr(10) || 'ALTER TABLE invitations ADD COLUMN phone varchar(16) NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- The rule for password accounts, as a level like those for sign-in.' || chr(10) || 'ALTER TABLE organisations ADD COLUMN password_accounts integer NOT NULL DEFAULT 0;' || chr(10) || 'ALTER TABLE organisations ADD COLUMN is_password_exception boolean NOT NULL DEFAULT false;' || chr(10) || '' || chr(10) || '-- True if people of a directory can create an account. It is false while everybody can.' || chr(10) || 'ALTER TABLE applications ADD COLUMN has_directory_registration boolean NOT NULL DEFAULT false;' || chr(10) || '' || chr(10) || '-- A copy of the domains of the identity service''s directories, separated by spaces. A deleted directory has none.' || chr(10) || 'CREATE TABLE directories (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    version integer NOT NULL,' || chr(10) || '    domains text NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- The URL that is called when the access of people has changed; empty for none.' || chr(10) || 'ALTER TABLE applications ADD COLUMN access_url text NOT NULL DEFAULT '''';' || chr(10) || '', '0.4.0+701281a', 1);
INSERT INTO organisation.formats VALUES (4, '-- The emails about invitations that wait for their turn, or for their delivery''s outcome. `id` is that of the event.' || chr(10) || 'CREATE TABLE mail_queue (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    kind varchar(16) NOT NULL,' || chr(10) || '    invitation_id uuid NOT NULL,' || chr(10) || '    issue integer NOT NULL,' || chr(10) || '    organisation_id uuid NOT NULL,' || chr(10) || '    root_id uuid NOT NULL,' || chr(10) || '    is_bulk boolean NOT NULL,' || chr(10) || '    is_resend boolean NOT NULL,' || chr(10) || '    traceparent text,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    extended_at timestamptz NOT NULL,' || chr(10) || '    extend_at timestamptz,' || chr(10) || '    released_at timestamptz' || chr(10) || ');' || chr(10) || 'CREATE INDEX mail_queue_held ON mail_queue (is_bulk, root_id, id) WHERE released_at IS NULL;' || chr(10) || 'CREATE INDEX mail_queue_released ON mail_queue (released_at) WHERE released_at IS NOT NULL;' || chr(10) || 'CREATE INDEX mail_queue_extend ON mail_queue (extend_at) WHERE extend_at IS NOT NULL;' || chr(10) || 'CREATE INDEX mail_queue_invitation ON mail_queue (invitation_id);' || chr(10) || '' || chr(10) || '-- The copies that a full sync has found to differ from their originals.' || chr(10) || 'CREATE TABLE repairs (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    kind varchar(16) NOT NULL,' || chr(10) || '    due_at timestamptz NOT NULL,' || chr(10) || '    has_failed boolean NOT NULL,' || chr(10) || '    conflict_since timestamptz' || chr(10) || ');' || chr(10) || 'CREATE INDEX repairs_due ON repairs (has_failed, due_at);' || chr(10) || '' || chr(10) || '-- The progress of single and of bulk emails.' || chr(10) || 'CREATE TABLE mail_progress (' || chr(10) || '    is_bulk boolean NOT NULL PRIMARY KEY,' || chr(10) || '    version bigint NOT NULL,' || chr(10) || '    last_root_id uuid NOT NULL,' || chr(10) || '    overtaken_until timestamptz NOT NULL,' || chr(10) || '    moved_at timestamptz NOT NULL,' || chr(10) || '    recent double precision NOT NULL,' || chr(10) || '    measured double precision NOT NULL,' || chr(10) || '    measured_since timestamptz NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- The members whose open invitations a bulk change may have covered.' || chr(10) || 'CREATE TABLE settlement_queue (' || chr(10) || '    change_id uuid NOT NULL,' || chr(10) || '    subject_id uuid NOT NULL,' || chr(10) || '    organisation_id uuid NOT NULL,' || chr(10) || '    due_at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (change_id, subject_id, organisation_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX settlement_queue_due ON settlement_queue (due_at);' || chr(10) || '' || chr(10) || '-- The deletions of roots. A row outlives its root.' || chr(10) || 'CREATE TABLE root_deletions (' || chr(10) || '    organisation_id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    root_version integer NOT NULL,' || chr(10) || '    erases_accounts boolean NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    due_at timestamptz NOT NULL,' || chr(10) || '    attempted_at timestamptz,' || chr(10) || '    finished_at timestamptz' || chr(10) || ');' || chr(10) || 'CREATE INDEX root_deletions_due ON root_deletions (due_at) WHERE finished_at IS NULL;' || chr(10) || 'CREATE TABLE orphaned_accounts (' || chr(10) || '    organisation_id uuid NOT NULL REFERENCES root_deletions (organisation_id) ON DELETE CASCADE,' || chr(10) || '    user_id uuid NOT NULL,' || chr(10) || '    attempts integer NOT NULL,' || chr(10) || '    provisioned_by uuid,' || chr(10) || '    PRIMARY KEY (organisation_id, user_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX orphaned_accounts_next ON orphaned_accounts (organisation_id, attempts);' || chr(10) || '-- Writes to each table wait while its index is built: about a second for a million rows.' || chr(10) || 'CREATE INDEX removals_organisation ON removals (organisation_id);' || chr(10) || 'CREATE INDEX imported_memberships_organisation ON imported_memberships (organisation_id);' || chr(10) || 'CREATE INDEX lapsed_memberships_organisation ON lapsed_memberships (organisation_id);' || chr(10) || '' || chr(10) || '-- These columns have no default, so no row is rewritten, and their tables are locked only for a moment.' || chr(10) || 'ALTER TABLE people ADD COLUMN suspended_at timestamptz;' || chr(10) || 'ALTER TABLE group_queue ADD COLUMN deactivated_at timestamptz;' || chr(10) || 'ALTER TABLE people ADD COLUMN erasing_until timestamptz;' || chr(10) || 'ALTER TABLE directories ADD COLUMN unchecked_after uuid;' || chr(10) || 'ALTER TABLE group_mappings ADD COLUMN disabled_group_id uuid REFERENCES directory_groups (id) ON DELETE SET NULL;' || chr(10) || '' || chr(10) || 'ALTER TABLE invitations ADD COLUMN needs_link boolean NOT NULL DEFAULT false;' || chr(10) || 'ALTER TABLE invitations ADD COLUMN platform_callback_hash bytea;' || chr(10) || '' || chr(10) || '-- The mappings of a subtree that is moved or restored. The table is small, and locked while the index is built.' || chr(10) || 'CREATE INDEX group_mappings_of_organisation ON group_mappings (organisation_id);' || chr(10) || '-- So is group_mapping_changes, which holds one day. Release 0.3.0 leaves the column null.' || chr(10) || 'ALTER TABLE group_mapping_changes ADD COLUMN organisation_id uuid;' || chr(10) || 'CREATE INDEX group_mapping_changes_of_organisation ON group_mapping_changes (organisation_id);' || chr(10) || '' || chr(10) || '-- The words of applications'' names, to search by. Earlier releases do not write `indexed_name`, so a timer finds what' || chr(10) || '-- they have created or renamed. The table is small, and locked while the index is built.' || chr(10) || 'ALTER TABLE applications ADD COLUMN indexed_name text NOT NULL DEFAULT '''';' || chr(10) || 'CREATE INDEX applications_stale ON applications (id) WHERE indexed_name <> display_name;' || chr(10) || 'CREATE TABLE application_words (' || chr(10) || '    word bytea NOT NULL,' || chr(10) || '    application_id uuid NOT NULL REFERENCES applications (id) ON DELETE CASCADE,' || chr(10) || '    is_stale boolean NOT NULL,' || chr(10) || '    PRIMARY KEY (word, application_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX application_words_application ON application_words (application_id);' || chr(10) || '' || chr(10) || '-- Timers look for these few among thousands of directories.' || chr(10) || 'CREATE INDEX directories_unchecked ON directories (unchecked_after) WHERE unchecked_after IS NOT NULL;' || chr(10) || 'CREATE INDEX directories_mass_removal ON directories (mass_removal_at) WHERE mass_removal_at IS NOT NULL;' || chr(10) || '' || chr(10) || '-- Lookups among thousands of roots. Writes to each table wait while its index is built: seconds for a million rows.' || chr(10) || 'CREATE INDEX application_access_organisation ON application_access (organisation_id, subject_id);' || chr(10) || 'CREATE INDEX invitation_words_word ON invitation_words (word, organisation_id);' || chr(10) || 'CREATE INDEX organisations_sign_in_factor ON organisations (sign_in_factor) WHERE sign_in_factor > 1;' || chr(10) || 'CREATE INDEX organisations_phone_number ON organisations (phone_number) WHERE phone_number > 1;' || chr(10) || 'CREATE INDEX organisations_password_accounts ON organisations (password_accounts) WHERE password_accounts > 1;' || chr(10) || '' || chr(10) || '-- The claim `organisations` in people''s access tokens. No row is rewritten.' || chr(10) || 'ALTER TABLE applications ADD COLUMN has_organisations_claim boolean NOT NULL DEFAULT false;' || chr(10) || '' || chr(10) || '-- A client ID that is no UUID. The primary key is derived from it, so it needs no index. No row is rewritten.' || chr(10) || 'ALTER TABLE applications ADD COLUMN chosen_client_id text;' || chr(10) || '' || chr(10) || '-- The application''s roles that the role column of an import names. No row is rewritten.' || chr(10) || 'ALTER TABLE invitation_import_rows ADD COLUMN application_role_names text NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- The settings that a file of `usher apply` keeps with a key. No row is rewritten.' || chr(10) || 'ALTER TABLE resource_keys ADD COLUMN secret_version integer NOT NULL DEFAULT 0;' || chr(10) || 'ALTER TABLE resource_keys ADD COLUMN is_protected boolean NOT NULL DEFAULT false;' || chr(10) || '' || chr(10) || '-- When each role was granted. Release 0.3.0 leaves it null. No row is rewritten.' || chr(10) || 'ALTER TABLE application_access ADD COLUMN granted_at timestamptz;' || chr(10) || 'CREATE INDEX resource_keys_protected ON resource_keys (is_protected, resource_id);' || chr(10) || '' || chr(10) || '-- A row outlives its application until the last webhook is sent, so it has no foreign key.' || chr(10) || 'CREATE TABLE callback_rotations (' || chr(10) || '    application_id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    generation integer NOT NULL,' || chr(10) || '    secret bytea NOT NULL,' || chr(10) || '    earlier_generation integer NOT NULL,' || chr(10) || '    earlier_secret bytea NOT NULL,' || chr(10) || '    earlier_expires_at timestamptz' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- What the rules still need to know of pruned audit records.' || chr(10) || 'CREATE TABLE audit_facts (' || chr(10) || '    target_id uuid NOT NULL,' || chr(10) || '    organisation_id uuid NOT NULL,' || chr(10) || '    kind varchar(16) NOT NULL,' || chr(10) || '    record_id uuid NOT NULL,' || chr(10) || '    at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (target_id, organisation_id, kind)' || chr(10) || ');' || chr(10) || 'CREATE INDEX audit_facts_organisation ON audit_facts (organisation_id, kind);' || chr(10) || '' || chr(10) || '-- The languages of pruned invitations.' || chr(10) || 'CREATE TABLE pruned_locales (' || chr(10) || '    user_id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    locale text NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX failed_callbacks_invitation ON failed_callbacks (invitation_id) WHERE invitation_id IS NOT NULL;' || chr(10) || '' || chr(10) || '-- For erasures. Writes to each table wait while its index is built: seconds for a million rows.' || chr(10) || 'CREATE INDEX invitations_address ON invitations (email);' || chr(10) || 'CREATE INDEX invitation_import_rows_address ON invitation_import_rows (lower(email));' || chr(10) || 'CREATE INDEX invitation_import_rows_invitation ON invitation_import_rows (invitation_id)' || chr(10) || '    WHERE invitation_id IS NOT NULL;' || chr(10) || '' || chr(10) || '-- Access reviews. Their evidence outlives applications, memberships and accounts, so those have no foreign keys.' || chr(10) || 'CREATE TABLE access_reviews (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    organisation_id uuid NOT NULL,' || chr(10) || '    is_recursive boolean NOT NULL,' || chr(10) || '    application_id uuid,' || chr(10) || '    application_name text NOT NULL,' || chr(10) || '    starter_id uuid NOT NULL,' || chr(10) || '    state varchar(16) NOT NULL,' || chr(10) || '    repeat_months integer NOT NULL,' || chr(10) || '    version integer NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    due_at timestamptz NOT NULL,' || chr(10) || '    closed_at timestamptz,' || chr(10) || '    scan_at timestamptz,' || chr(10) || '    scan_organisation_id uuid,' || chr(10) || '    scan_after uuid,' || chr(10) || '    feed_position bigint NOT NULL,' || chr(10) || '    step_at timestamptz,' || chr(10) || '    ask_after uuid,' || chr(10) || '    remind_after uuid,' || chr(10) || '    reminded_at timestamptz,' || chr(10) || '    reported_at timestamptz' || chr(10) || ');' || chr(10) || 'CREATE INDEX access_reviews_organisation ON access_reviews (organisation_id, id);' || chr(10) || 'CREATE INDEX access_reviews_step ON access_reviews (step_at) WHERE step_at IS NOT NULL;' || chr(10) || 'CREATE TABLE access_review_items (' || chr(10) || '    review_id uuid NOT NULL REFERENCES access_reviews (id) ON DELETE CASCADE,' || chr(10) || '    id uuid NOT NULL,' || chr(10) || '    organisation_id uuid NOT NULL,' || chr(10) || '    subject_id uuid NOT NULL,' || chr(10) || '    reviewer_organisation_id uuid,' || chr(10) || '    reviewer_id uuid,' || chr(10) || '    priority bytea NOT NULL,' || chr(10) || '    rights bytea NOT NULL,' || chr(10) || '    decision varchar(16) NOT NULL,' || chr(10) || '    decider_id uuid,' || chr(10) || '    decided_at timestamptz,' || chr(10) || '    is_outdated boolean NOT NULL,' || chr(10) || '    PRIMARY KEY (review_id, id)' || chr(10) || ');' || chr(10) || 'CREATE UNIQUE INDEX access_review_items_member ON access_review_items (review_id, organisation_id, subject_id);' || chr(10) || 'CREATE INDEX access_review_items_subject ON access_review_items (subject_id, review_id);' || chr(10) || 'CREATE INDEX access_review_items_person ON access_review_items (review_id, reviewer_id);' || chr(10) || 'CREATE INDEX access_review_items_reviewer ON access_review_items (review_id, reviewer_organisation_id, priority, id);' || chr(10) || '' || chr(10) || '-- Finds the directory of a domain. Without `fastupdate`, no lookup has to read a list of recent changes.' || chr(10) || 'CREATE INDEX directories_domains ON directories USING gin (string_to_array(domains, '' '')) WITH (fastupdate = off);' || chr(10) || '' || chr(10) || '-- Only new tables, so this file locks nothing that is in use.' || chr(10) || '' || chr(10) || '-- Recent events that Usher''s own consumers depend on. Each gets its number and nonce after its commit.' || chr(10) || 'CREATE TABLE event_log (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    number bigint UNIQUE,' || chr(10) || '    nonce bigint,' || chr(10) || '    routing_key text NOT NULL,' || chr(10) || '    subject uuid NOT NULL,' || chr(10) || '    payload bytea NOT NULL,' || chr(10) || '    traceparent text,' || chr(10) || '    created_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX event_log_unnumbered ON event_log (id) WHERE number IS NULL;' || chr(10) || '' || chr(10) || '-- One row: the last event that was numbered, and the last that was pruned.' || chr(10) || 'CREATE TABLE event_log_bounds (' || chr(10) || '    id integer NOT NULL PRIMARY KEY,' || chr(10) || '    last_number bigint NOT NULL,' || chr(10) || '    pruned_number bigint NOT NULL,' || chr(10) || '    pruned_nonce bigint NOT NULL' || chr(10) || ');' || chr(10) || 'INSERT INTO event_log_bounds VALUES (1, 0, 0, 0);' || chr(10) || '' || chr(10) || '-- Events that the broker has confirmed, until their consumer is done with them.' || chr(10) || 'CREATE TABLE sent_events (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    queue text NOT NULL,' || chr(10) || '    routing_key text NOT NULL,' || chr(10) || '    subject uuid NOT NULL,' || chr(10) || '    payload bytea NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    due_at timestamptz NOT NULL,' || chr(10) || '    overdue_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX sent_events_overdue ON sent_events (queue, overdue_at);' || chr(10) || '' || chr(10) || '-- How far this service has read the logs of the others.' || chr(10) || 'CREATE TABLE event_cursors (' || chr(10) || '    source text NOT NULL PRIMARY KEY,' || chr(10) || '    number bigint NOT NULL,' || chr(10) || '    nonce bigint NOT NULL,' || chr(10) || '    epoch bigint NOT NULL,' || chr(10) || '    gaps bigint NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- Events that a cursor has passed before their consumer had handled them.' || chr(10) || 'CREATE TABLE missed_events (' || chr(10) || '    consumer text NOT NULL,' || chr(10) || '    event_id uuid NOT NULL,' || chr(10) || '    source text NOT NULL,' || chr(10) || '    event bytea NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    is_urgent boolean NOT NULL,' || chr(10) || '    available_at timestamptz NOT NULL,' || chr(10) || '    attempts integer NOT NULL,' || chr(10) || '    PRIMARY KEY (consumer, event_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX missed_events_oldest ON missed_events (consumer, created_at);' || chr(10) || 'CREATE INDEX missed_events_due ON missed_events (consumer, is_urgent DESC, available_at);' || chr(10) || '' || chr(10) || '-- One row: the schedule of the comparison with another service''s originals.' || chr(10) || 'CREATE TABLE full_sync (' || chr(10) || '    id integer NOT NULL PRIMARY KEY,' || chr(10) || '    due_at timestamptz,' || chr(10) || '    gaps bigint NOT NULL,' || chr(10) || '    has_older_process boolean NOT NULL,' || chr(10) || '    run bigint NOT NULL,' || chr(10) || '    restore_run bigint NOT NULL,' || chr(10) || '    after_id uuid' || chr(10) || ');' || chr(10) || 'INSERT INTO full_sync VALUES (1, NULL, 0, false, 0, -1, NULL);' || chr(10) || '' || chr(10) || '-- At most one row: the broker that has last accepted a login.' || chr(10) || 'CREATE TABLE known_broker (' || chr(10) || '    id integer NOT NULL PRIMARY KEY,' || chr(10) || '    fingerprint bytea NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- Leases the events that `outbox::due` selects. A function keeps its plan, also behind PgBouncer.' || chr(10) || '--' || chr(10) || '-- With these settings, PostgreSQL reads outbox_due until it has enough events, and looks up each in outbox_ahead.' || chr(10) || '-- Otherwise it plans for a table that is mostly empty, and reads the whole backlog again for each event.' || chr(10) || 'CREATE FUNCTION claim_events(due_at timestamptz, lease_end timestamptz, max_events bigint) RETURNS SETOF outbox' || chr(10) || 'LANGUAGE plpgsql' || chr(10) || 'SET enable_seqscan = off SET enable_bitmapscan = off SET enable_sort = off SET plan_cache_mode = force_generic_plan' || chr(10) || 'AS $$ BEGIN' || chr(10) || '    -- An array is filled once. A subquery might run again, and lock further rows.' || chr(10) || '    RETURN QUERY UPDATE outbox SET available_at = lease_end WHERE id = ANY(ARRAY(' || chr(10) || '        SELECT id FROM outbox WHERE dead IS NULL AND available_at <= due_at AND (' || chr(10) || '            -- Only outbox_ahead has this order. With EXISTS, an empty table makes any index look as good.' || chr(10) || '            SELECT ahead.position FROM outbox AS ahead' || chr(10) || '            WHERE ahead.subject = outbox.subject AND ahead.dead IS NULL AND ahead.attempts = 0' || chr(10) || '                AND ahead.position < outbox.position' || chr(10) || '            ORDER BY ahead.position DESC LIMIT 1' || chr(10) || '        ) IS NULL ORDER BY available_at, id LIMIT max_events FOR UPDATE SKIP LOCKED' || chr(10) || '    )) RETURNING *;' || chr(10) || 'END $$;' || chr(10) || '' || chr(10) || '-- When a process of 0.3.0 or earlier last used the outbox, in Unix seconds. It polls every second, and PgBouncer passes' || chr(10) || '-- on its name meanwhile. Unlike a row, a sequence makes nobody wait. Each service reads those of all services.' || chr(10) || 'CREATE SEQUENCE older_process_seen_at;' || chr(10) || 'GRANT SELECT ON SEQUENCE older_process_seen_at TO PUBLIC;' || chr(10) || 'CREATE FUNCTION note_older_process() RETURNS trigger' || chr(10) || 'LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp' || chr(10) || 'AS $$ BEGIN' || chr(10) || '    PERFORM setval(' || chr(10) || '        format(''%I.older_process_seen_at'', TG_TABLE_SCHEMA)::regclass, extract(epoch FROM clock_timestamp())::bigint' || chr(10) || '    );' || chr(10) || '    RETURN NULL;' || chr(10) || 'END $$;' || chr(10) || '-- This blocks writes to the outbox until the commit, so it comes last.' || chr(10) || 'CREATE TRIGGER note_older_process BEFORE INSERT OR UPDATE ON outbox FOR EACH STATEMENT' || chr(10) || 'WHEN (current_setting(''application_name'') ~ ''^usher-(identity|organisation|notification)( 0[.]3[.].*)?$'')' || chr(10) || 'EXECUTE FUNCTION note_older_process();' || chr(10) || '', '0.4.0+701281a', 1);
INSERT INTO organisation.formats VALUES (3, '-- Each column has a constant default or none, so no row is rewritten. Altered tables are locked, also for reading,' || chr(10) || '-- until the indexes at the end are built: about three seconds for a million members.' || chr(10) || '' || chr(10) || '-- True if the person was added without being asked, by a caller who managed none of their organisations.' || chr(10) || 'ALTER TABLE memberships ADD COLUMN lacks_consent boolean NOT NULL DEFAULT false;' || chr(10) || 'ALTER TABLE removals ADD COLUMN lacks_consent boolean NOT NULL DEFAULT false;' || chr(10) || '' || chr(10) || '-- The levels of the sign-in policy that a manager from above has set. 0 if none is known to have done so.' || chr(10) || 'ALTER TABLE organisations ADD COLUMN minimum_factor integer NOT NULL DEFAULT 0;' || chr(10) || 'ALTER TABLE organisations ADD COLUMN minimum_phone integer NOT NULL DEFAULT 0;' || chr(10) || 'ALTER TABLE organisations ADD COLUMN minimum_passwords integer NOT NULL DEFAULT 0;' || chr(10) || '' || chr(10) || '-- The last time at which the registration was closed. Earlier sign-ups no longer count as consent.' || chr(10) || 'ALTER TABLE applications ADD COLUMN registration_closed_at timestamptz;' || chr(10) || '' || chr(10) || '-- Removed applications, until their last access callback is delivered or dead-lettered.' || chr(10) || 'CREATE TABLE removed_applications (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    organisation_id uuid NOT NULL,' || chr(10) || '    access_url text NOT NULL,' || chr(10) || '    secret_generation integer NOT NULL,' || chr(10) || '    chosen_callback_secret bytea,' || chr(10) || '    removed_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- The event that asked for the mail of an issue, and the next time to reconcile a mail that is still queued.' || chr(10) || 'ALTER TABLE invitations ADD COLUMN mail_event_id uuid;' || chr(10) || 'ALTER TABLE invitations ADD COLUMN mail_event_issue integer NOT NULL DEFAULT 0;' || chr(10) || 'ALTER TABLE invitations ADD COLUMN reconcile_at timestamptz;' || chr(10) || '' || chr(10) || '-- The names of a role that refuses a row, and of the organisation that alone can grant it.' || chr(10) || 'ALTER TABLE invitation_import_rows ADD COLUMN reserved_role text NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE invitation_import_rows ADD COLUMN reserved_for text NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- The notices about an imported file, and the time zone in which the days of a row were read.' || chr(10) || 'ALTER TABLE invitation_imports ADD COLUMN notices bytea;' || chr(10) || 'ALTER TABLE invitation_import_rows ADD COLUMN time_zone text NOT NULL DEFAULT '''';' || chr(10) || '' || chr(10) || '-- True if replies to invitation emails go to the inviter.' || chr(10) || 'ALTER TABLE organisations ADD COLUMN reply_to_inviter boolean NOT NULL DEFAULT false;' || chr(10) || '' || chr(10) || '-- The day of a person''s last sign-in, the day since which sign-ins would be known, and whether they have MFA. A timer' || chr(10) || '-- reads them from the identity service, the oldest copy first. Building the index locks the table for writing.' || chr(10) || 'ALTER TABLE people ADD COLUMN last_sign_in_on timestamptz;' || chr(10) || 'ALTER TABLE people ADD COLUMN observed_since timestamptz;' || chr(10) || 'ALTER TABLE people ADD COLUMN has_mfa boolean;' || chr(10) || 'ALTER TABLE people ADD COLUMN sign_in_as_of timestamptz NOT NULL DEFAULT ''1970-01-01T00:00:00+00:00'';' || chr(10) || 'CREATE INDEX people_sign_in_as_of ON people (sign_in_as_of);' || chr(10) || '' || chr(10) || '-- The last results of each application''s webhooks, for metrics and `usher doctor`. A row outlives its application.' || chr(10) || 'CREATE TABLE webhook_endpoints (' || chr(10) || '    application_id uuid NOT NULL,' || chr(10) || '    queue text NOT NULL,' || chr(10) || '    root_id uuid NOT NULL,' || chr(10) || '    attempted_at timestamptz NOT NULL,' || chr(10) || '    delivered_at timestamptz,' || chr(10) || '    failing_since timestamptz,' || chr(10) || '    error text NOT NULL,' || chr(10) || '    PRIMARY KEY (application_id, queue)' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- True for the words of earlier releases, which a timer replaces.' || chr(10) || 'ALTER TABLE person_words ADD COLUMN is_stale boolean NOT NULL DEFAULT true;' || chr(10) || 'CREATE INDEX person_words_stale ON person_words (user_id) WHERE is_stale;' || chr(10) || 'ALTER TABLE organisation_words ADD COLUMN is_stale boolean NOT NULL DEFAULT true;' || chr(10) || 'CREATE INDEX organisation_words_stale ON organisation_words (organisation_id) WHERE is_stale;' || chr(10) || 'ALTER TABLE invitation_words ADD COLUMN is_stale boolean NOT NULL DEFAULT true;' || chr(10) || 'CREATE INDEX invitation_words_stale ON invitation_words (invitation_id) WHERE is_stale;' || chr(10) || '' || chr(10) || '-- The order by last name. A timer sets the keys that earlier releases leave out, and clears those of names that they' || chr(10) || '-- erase.' || chr(10) || 'ALTER TABLE memberships ADD COLUMN last_name_key bytea NOT NULL DEFAULT '''';' || chr(10) || 'CREATE INDEX memberships_last_name ON memberships (organisation_id, last_name_key, id);' || chr(10) || 'CREATE INDEX memberships_stale ON memberships (id) WHERE (length(last_name_key) = 0) <> (length(search_name) = 0);' || chr(10) || 'ALTER TABLE invitations ADD COLUMN last_name_key bytea NOT NULL DEFAULT '''';' || chr(10) || 'CREATE INDEX invitations_last_name ON invitations (organisation_id, last_name_key, id) WHERE state = ''pending'';' || chr(10) || 'CREATE INDEX invitations_stale ON invitations (id) WHERE (length(last_name_key) = 0) <> (length(search_name) = 0);' || chr(10) || '' || chr(10) || '-- The webhooks whose last attempt has failed, each with its event. A row outlives its application.' || chr(10) || 'CREATE TABLE failed_callbacks (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    application_id uuid NOT NULL,' || chr(10) || '    kind text NOT NULL,' || chr(10) || '    user_id uuid,' || chr(10) || '    invitation_id uuid,' || chr(10) || '    queue text NOT NULL,' || chr(10) || '    routing_key text NOT NULL,' || chr(10) || '    payload bytea NOT NULL,' || chr(10) || '    attempts integer NOT NULL,' || chr(10) || '    error text NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    failed_at timestamptz NOT NULL,' || chr(10) || '    is_resent boolean NOT NULL DEFAULT false' || chr(10) || ');' || chr(10) || 'CREATE INDEX failed_callbacks_application ON failed_callbacks (application_id, id);' || chr(10) || 'CREATE INDEX failed_callbacks_failed_at ON failed_callbacks (failed_at);' || chr(10) || '' || chr(10) || '-- The time of a membership''s last change. Null until this release has changed it.' || chr(10) || 'ALTER TABLE memberships ADD COLUMN updated_at timestamptz;' || chr(10) || '' || chr(10) || '-- The change feed. Its queue has a file for each engine, because the engine numbers its rows.' || chr(10) || 'CREATE TABLE feed_entries (' || chr(10) || '    sequence bigint NOT NULL PRIMARY KEY,' || chr(10) || '    at timestamptz NOT NULL,' || chr(10) || '    kind varchar(32) NOT NULL,' || chr(10) || '    organisation_id uuid NOT NULL,' || chr(10) || '    subject_id uuid,' || chr(10) || '    resource_id uuid,' || chr(10) || '    left_id uuid,' || chr(10) || '    needs_listing boolean NOT NULL,' || chr(10) || '    is_gone boolean NOT NULL,' || chr(10) || '    directory_id uuid' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- True if creators of sub-organisations may give them their first external identifier.' || chr(10) || 'ALTER TABLE organisations ADD COLUMN delegates_external_ids boolean NOT NULL DEFAULT false;' || chr(10) || 'CREATE INDEX organisations_by_external_id ON organisations (external_id) WHERE external_id <> '''';' || chr(10) || '' || chr(10) || '-- The roots that service accounts have created for customers, each with the invitation of its first owner.' || chr(10) || 'CREATE TABLE onboardings (' || chr(10) || '    organisation_id uuid NOT NULL PRIMARY KEY REFERENCES organisations (id),' || chr(10) || '    account_id uuid NOT NULL,' || chr(10) || '    invitation_id uuid NOT NULL,' || chr(10) || '    has_had_owner boolean NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- The keys by which `usher apply` finds what it has created or adopted.' || chr(10) || 'CREATE TABLE resource_keys (' || chr(10) || '    kind text NOT NULL,' || chr(10) || '    key text NOT NULL,' || chr(10) || '    resource_id uuid NOT NULL,' || chr(10) || '    PRIMARY KEY (kind, key)' || chr(10) || ');' || chr(10) || 'CREATE UNIQUE INDEX resource_keys_resource ON resource_keys (resource_id);' || chr(10) || '' || chr(10) || '-- A chosen webhook signing secret, encrypted with the first derived one.' || chr(10) || 'ALTER TABLE applications ADD COLUMN chosen_callback_secret bytea;' || chr(10) || '' || chr(10) || '-- True for an imported person who has not confirmed their address.' || chr(10) || 'ALTER TABLE people ADD COLUMN is_email_unverified boolean NOT NULL DEFAULT false;' || chr(10) || '' || chr(10) || '-- The `sub` that imported people had in other systems, and the system whose values an application gets.' || chr(10) || 'CREATE TABLE former_subjects (' || chr(10) || '    subject text NOT NULL,' || chr(10) || '    source text NOT NULL,' || chr(10) || '    user_id uuid NOT NULL,' || chr(10) || '    erased_at timestamptz,' || chr(10) || '    PRIMARY KEY (subject, source)' || chr(10) || ');' || chr(10) || 'CREATE UNIQUE INDEX former_subjects_user ON former_subjects (user_id, source);' || chr(10) || 'CREATE INDEX former_subjects_erased ON former_subjects (erased_at) WHERE erased_at IS NOT NULL;' || chr(10) || 'ALTER TABLE applications ADD COLUMN subject_source text NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE removed_applications ADD COLUMN subject_source text NOT NULL DEFAULT '''';' || chr(10) || '-- What imports have granted and defined, so that a second run does not bring back what was removed since.' || chr(10) || 'CREATE TABLE imported_memberships (' || chr(10) || '    subject_id uuid NOT NULL,' || chr(10) || '    organisation_id uuid NOT NULL,' || chr(10) || '    roles text NOT NULL,' || chr(10) || '    PRIMARY KEY (subject_id, organisation_id)' || chr(10) || ');' || chr(10) || 'CREATE TABLE imported_roles (' || chr(10) || '    owner_id uuid NOT NULL,' || chr(10) || '    folded_key text NOT NULL,' || chr(10) || '    PRIMARY KEY (owner_id, folded_key)' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- SCIM: the directory that has provisioned a person, and the roles that its groups have granted.' || chr(10) || 'ALTER TABLE people ADD COLUMN provisioned_by uuid;' || chr(10) || 'ALTER TABLE people ADD COLUMN is_deactivated boolean NOT NULL DEFAULT false;' || chr(10) || 'CREATE INDEX people_provisioned ON people (provisioned_by) WHERE provisioned_by IS NOT NULL;' || chr(10) || 'ALTER TABLE membership_roles ADD COLUMN is_from_group boolean NOT NULL DEFAULT false;' || chr(10) || 'ALTER TABLE application_access ADD COLUMN is_from_group boolean NOT NULL DEFAULT false;' || chr(10) || 'ALTER TABLE directories ADD COLUMN display_name text NOT NULL DEFAULT '''';' || chr(10) || 'ALTER TABLE directories ADD COLUMN mass_removal_at timestamptz;' || chr(10) || 'ALTER TABLE directories ADD COLUMN mass_removal_people integer NOT NULL DEFAULT 0;' || chr(10) || '' || chr(10) || 'CREATE TABLE directory_groups (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    directory_id uuid NOT NULL,' || chr(10) || '    display_name text NOT NULL,' || chr(10) || '    folded_name text NOT NULL,' || chr(10) || '    external_id text NOT NULL,' || chr(10) || '    member_count integer NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    updated_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE UNIQUE INDEX directory_groups_name ON directory_groups (directory_id, folded_name);' || chr(10) || 'CREATE TABLE group_members (' || chr(10) || '    group_id uuid NOT NULL REFERENCES directory_groups (id) ON DELETE CASCADE,' || chr(10) || '    user_id uuid NOT NULL,' || chr(10) || '    PRIMARY KEY (user_id, group_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX group_members_of_group ON group_members (group_id, user_id);' || chr(10) || '' || chr(10) || 'CREATE TABLE group_mappings (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    directory_id uuid NOT NULL,' || chr(10) || '    group_name text NOT NULL,' || chr(10) || '    folded_name text NOT NULL,' || chr(10) || '    group_id uuid REFERENCES directory_groups (id) ON DELETE SET NULL,' || chr(10) || '    organisation_id uuid NOT NULL REFERENCES organisations (id),' || chr(10) || '    roles text NOT NULL,' || chr(10) || '    version integer NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX group_mappings_of_directory ON group_mappings (directory_id, id);' || chr(10) || 'CREATE INDEX group_mappings_of_group ON group_mappings (group_id);' || chr(10) || 'CREATE TABLE mapped_applications (' || chr(10) || '    mapping_id uuid NOT NULL REFERENCES group_mappings (id) ON DELETE CASCADE,' || chr(10) || '    application_id uuid NOT NULL REFERENCES applications (id) ON DELETE CASCADE,' || chr(10) || '    roles text NOT NULL,' || chr(10) || '    PRIMARY KEY (mapping_id, application_id)' || chr(10) || ');' || chr(10) || 'CREATE TABLE group_mapping_changes (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    directory_id uuid NOT NULL,' || chr(10) || '    mapping_id uuid NOT NULL,' || chr(10) || '    position integer NOT NULL,' || chr(10) || '    changed_at timestamptz NOT NULL,' || chr(10) || '    mapping bytea NOT NULL,' || chr(10) || '    is_deletion boolean NOT NULL,' || chr(10) || '    resource_key text,' || chr(10) || '    losing integer NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- What a membership had besides the roles of groups, until a group brings it back.' || chr(10) || 'CREATE TABLE lapsed_memberships (' || chr(10) || '    subject_id uuid NOT NULL,' || chr(10) || '    organisation_id uuid NOT NULL,' || chr(10) || '    is_suspended boolean NOT NULL,' || chr(10) || '    application_roles text NOT NULL,' || chr(10) || '    ended_at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (subject_id, organisation_id)' || chr(10) || ');' || chr(10) || 'CREATE TABLE directory_losses (' || chr(10) || '    directory_id uuid NOT NULL,' || chr(10) || '    user_id uuid NOT NULL,' || chr(10) || '    lost_at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (directory_id, user_id)' || chr(10) || ');' || chr(10) || 'CREATE TABLE ownerless_roots (' || chr(10) || '    organisation_id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    directory_id uuid NOT NULL,' || chr(10) || '    since timestamptz NOT NULL' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- The changes that wait for their place in the change feed.' || chr(10) || 'CREATE TABLE feed_queue (' || chr(10) || '    id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,' || chr(10) || '    kind varchar(32) NOT NULL,' || chr(10) || '    organisation_id uuid NOT NULL,' || chr(10) || '    subject_id uuid,' || chr(10) || '    resource_id uuid,' || chr(10) || '    left_id uuid,' || chr(10) || '    needs_listing boolean NOT NULL DEFAULT false,' || chr(10) || '    directory_id uuid' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- The people whose roles are still to follow their groups.' || chr(10) || 'CREATE TABLE group_queue (' || chr(10) || '    id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,' || chr(10) || '    directory_id uuid NOT NULL,' || chr(10) || '    user_id uuid NOT NULL,' || chr(10) || '    is_deactivation boolean NOT NULL DEFAULT false,' || chr(10) || '    was_active boolean NOT NULL DEFAULT false,' || chr(10) || '    queued_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX group_queue_of_directory ON group_queue (directory_id, id);' || chr(10) || 'CREATE INDEX group_queue_of_user ON group_queue (user_id);' || chr(10) || '', '0.4.0+701281a', 3);
INSERT INTO organisation.former_subjects VALUES ('auth0|17', 'old', 'b89ca968-2925-4205-9d7d-6bd84ed77ded', NULL);
INSERT INTO organisation.former_subjects VALUES ('auth0|18', 'old', 'e526286f-6daa-4357-a92b-01b658c2a884', NULL);
INSERT INTO organisation.full_sync VALUES (1, '2027-01-01 07:24:45.914806+00', 0, false, 3, 3, NULL);
INSERT INTO organisation.group_mappings VALUES ('01a2d019-bbfa-730c-ada3-5d104d44f1cb', '01a2d019-b325-7100-b30f-eb1b01e4a063', 'Clerks', 'clerks', '01a2d019-c14f-7123-869b-ae659b92389e', '01a2d019-b8f6-7232-a422-7be8198a9693', 'clerk', 1, NULL);
INSERT INTO organisation.group_members VALUES ('01a2d019-c14f-7123-869b-ae659b92389e', 'd3280ec7-0f04-4a63-8b2f-5cb9105b3885');
INSERT INTO organisation.group_members VALUES ('01a2d019-c14f-7123-869b-ae659b92389e', 'e2e0818a-fce8-4cf7-9fbb-4a93079e1192');
INSERT INTO organisation.imported_memberships VALUES ('b89ca968-2925-4205-9d7d-6bd84ed77ded', '01a2d019-b8f6-7232-a422-7be8198a9693', 'clerk');
INSERT INTO organisation.imported_memberships VALUES ('e526286f-6daa-4357-a92b-01b658c2a884', '01a2d019-b8f6-7232-a422-7be8198a9693', 'clerk');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a2691a-5c98-762d-9f1b-0f77eee7cc38', '2026-12-31 07:14:26.146202+00');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a2d019-9565-746f-b587-6fb362a48b1d', '2027-01-01 07:14:28.456048+00');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a2d019-9c6e-754f-8560-1a6f070e46e0', '2027-01-01 07:14:29.128532+00');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a2d019-9da7-71fb-a979-5c0305484a63', '2027-01-01 07:14:29.442878+00');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a2d019-9f1e-7458-bc45-d51f56a9ad52', '2027-01-01 07:14:29.824904+00');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a2d019-a263-70db-8d7c-6d2aa339d3cd', '2027-01-01 07:14:30.674947+00');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a2d019-aaaf-7664-aba5-95a75eee1931', '2027-01-01 07:14:32.774462+00');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a2d019-ad6c-750a-8970-4a8d6f5dbc09', '2027-01-01 07:14:33.472242+00');
INSERT INTO organisation.inbox VALUES ('organisation.users', '01a2d019-b15b-753e-8ae1-eaca06125131', '2027-01-01 07:14:34.518679+00');
INSERT INTO organisation.inbox VALUES ('organisation.users', '01a2d019-b26e-77e3-84fb-6f8434c76182', '2027-01-01 07:14:34.792531+00');
INSERT INTO organisation.inbox VALUES ('organisation.history', '01a2d019-b356-719f-85e5-c56729670c6d', '2027-01-01 07:14:34.97582+00');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a2d019-b3e0-72a2-85d0-6e32aee17c4c', '2027-01-01 07:14:35.11741+00');
INSERT INTO organisation.inbox VALUES ('organisation.users', '01a2d019-b47a-740e-8d00-cbbe7fce0d1c', '2027-01-01 07:14:35.295235+00');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a2d019-b583-7640-ac85-e328aaf95c4f', '2027-01-01 07:14:35.543486+00');
INSERT INTO organisation.inbox VALUES ('organisation.history', '01a2d019-b8b4-702e-ba1e-3485de4591b6', '2027-01-01 07:14:36.351579+00');
INSERT INTO organisation.inbox VALUES ('organisation.history', '01a2d019-bb3c-7513-85c6-53e02d39b751', '2027-01-01 07:14:37.004519+00');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a2d019-bcbf-7048-b9be-0d51da4308fd', '2027-01-01 07:14:37.397248+00');
INSERT INTO organisation.inbox VALUES ('organisation.history', '01a2d019-bfcf-741e-864a-51a05e67fe10', '2027-01-01 07:14:38.173408+00');
INSERT INTO organisation.inbox VALUES ('organisation.users', '01a2d019-c008-71e4-9184-475fccfaacc1', '2027-01-01 07:14:38.24652+00');
INSERT INTO organisation.inbox VALUES ('organisation.users', '01a2d019-c042-7090-8e36-e0edcbd799e0', '2027-01-01 07:14:38.299752+00');
INSERT INTO organisation.inbox VALUES ('organisation.users', '01a2d019-c09f-7614-9f66-2eaa01ea873f', '2027-01-01 07:14:38.41222+00');
INSERT INTO organisation.inbox VALUES ('organisation.access-callbacks', '01a2d019-c3e3-701a-8d80-d0f14ec610d7', '2027-01-01 07:14:39.242251+00');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a2d019-c5d2-7698-b88d-e0010a8bdd35', '2027-01-01 07:14:39.734654+00');
INSERT INTO organisation.inbox VALUES ('organisation.users', '01a2d019-cd34-77d8-aac4-f8211ed3d2de', '2027-01-01 07:14:41.624447+00');
INSERT INTO organisation.inbox VALUES ('organisation.users', '01a2d019-cda4-7513-9cf0-33421c363fc3', '2027-01-01 07:14:41.728275+00');
INSERT INTO organisation.inbox VALUES ('organisation.history', '01a2d019-ce9a-735a-9f7b-2278c93315a6', '2027-01-01 07:14:41.960024+00');
INSERT INTO organisation.inbox VALUES ('organisation.history', '01a2d019-d083-7374-b019-fc30a3245247', '2027-01-01 07:14:42.449821+00');
INSERT INTO organisation.inbox VALUES ('organisation.history', '01a2d019-d12b-76be-84a6-9099d7a801c0', '2027-01-01 07:14:42.617666+00');
INSERT INTO organisation.inbox VALUES ('organisation.history', '01a2d019-d1a2-77d2-a9b4-500c4a42c7a7', '2027-01-01 07:14:42.735839+00');
INSERT INTO organisation.inbox VALUES ('organisation.mail-actions', '01a2d019-d1f9-7060-bac3-727318d40d35', '2027-01-01 07:14:42.816768+00');
INSERT INTO organisation.inbox VALUES ('organisation.deliveries', '01a2d019-d299-745d-b732-d5d95e965729', '2027-01-01 07:14:42.984642+00');
INSERT INTO organisation.invitation_words VALUES ('01a0cd1d-8fa4-722c-a45d-750e1060ea2c', '\x76657261', '01a0cd1d-8ffe-7048-bada-cb1c12985f3e', false);
INSERT INTO organisation.invitation_words VALUES ('01a0cd1d-8fa4-722c-a45d-750e1060ea2c', '\x6578616d706c65', '01a0cd1d-8ffe-7048-bada-cb1c12985f3e', false);
INSERT INTO organisation.invitation_words VALUES ('01a0cd1d-8fa4-722c-a45d-750e1060ea2c', '\x636f6d', '01a0cd1d-8ffe-7048-bada-cb1c12985f3e', false);
INSERT INTO organisation.invitation_words VALUES ('01a0cd1d-8fa4-722c-a45d-750e1060ea2c', '\x76657261406578616d706c652e636f6d', '01a0cd1d-8ffe-7048-bada-cb1c12985f3e', false);
INSERT INTO organisation.invitation_words VALUES ('01a0cd1d-8fa4-722c-a45d-750e1060ea2c', '\x76657261', '01a2691a-5c16-7296-9955-5677c8172440', false);
INSERT INTO organisation.invitation_words VALUES ('01a0cd1d-8fa4-722c-a45d-750e1060ea2c', '\x6578616d706c65', '01a2691a-5c16-7296-9955-5677c8172440', false);
INSERT INTO organisation.invitation_words VALUES ('01a0cd1d-8fa4-722c-a45d-750e1060ea2c', '\x636f6d', '01a2691a-5c16-7296-9955-5677c8172440', false);
INSERT INTO organisation.invitation_words VALUES ('01a0cd1d-8fa4-722c-a45d-750e1060ea2c', '\x76657261406578616d706c652e636f6d', '01a2691a-5c16-7296-9955-5677c8172440', false);
INSERT INTO organisation.invitation_words VALUES ('01a0cd1d-8fa4-722c-a45d-750e1060ea2c', '\x77696d', '01a2caf3-36ba-705d-b7f0-d67318a8faa2', false);
INSERT INTO organisation.invitation_words VALUES ('01a0cd1d-8fa4-722c-a45d-750e1060ea2c', '\x6578616d706c65', '01a2caf3-36ba-705d-b7f0-d67318a8faa2', false);
INSERT INTO organisation.invitation_words VALUES ('01a0cd1d-8fa4-722c-a45d-750e1060ea2c', '\x636f6d', '01a2caf3-36ba-705d-b7f0-d67318a8faa2', false);
INSERT INTO organisation.invitation_words VALUES ('01a0cd1d-8fa4-722c-a45d-750e1060ea2c', '\x77696d406578616d706c652e636f6d', '01a2caf3-36ba-705d-b7f0-d67318a8faa2', false);
INSERT INTO organisation.invitation_words VALUES ('01a2d019-9d90-7452-996d-7e0940613dfc', '\x6465616e', '01a2d019-9ec9-7450-aa1b-f417e2ca33c0', false);
INSERT INTO organisation.invitation_words VALUES ('01a2d019-9d90-7452-996d-7e0940613dfc', '\x6578616d706c65', '01a2d019-9ec9-7450-aa1b-f417e2ca33c0', false);
INSERT INTO organisation.invitation_words VALUES ('01a2d019-9d90-7452-996d-7e0940613dfc', '\x636f6d', '01a2d019-9ec9-7450-aa1b-f417e2ca33c0', false);
INSERT INTO organisation.invitation_words VALUES ('01a2d019-9d90-7452-996d-7e0940613dfc', '\x6465616e406578616d706c652e636f6d', '01a2d019-9ec9-7450-aa1b-f417e2ca33c0', false);
INSERT INTO organisation.invitation_words VALUES ('01a2d019-9e13-7449-b99f-12809bc5af29', '\x616461', '01a2d019-a1d2-71f1-bb44-eda215b65326', false);
INSERT INTO organisation.invitation_words VALUES ('01a2d019-9e13-7449-b99f-12809bc5af29', '\x6578616d706c65', '01a2d019-a1d2-71f1-bb44-eda215b65326', false);
INSERT INTO organisation.invitation_words VALUES ('01a2d019-9e13-7449-b99f-12809bc5af29', '\x636f6d', '01a2d019-a1d2-71f1-bb44-eda215b65326', false);
INSERT INTO organisation.invitation_words VALUES ('01a2d019-9e13-7449-b99f-12809bc5af29', '\x616461406578616d706c652e636f6d', '01a2d019-a1d2-71f1-bb44-eda215b65326', false);
INSERT INTO organisation.invitation_words VALUES ('01a2d019-9e13-7449-b99f-12809bc5af29', '\x6865696469', '01a2d019-aa43-700a-83e7-db13de7c4a1a', false);
INSERT INTO organisation.invitation_words VALUES ('01a2d019-9e13-7449-b99f-12809bc5af29', '\x6578616d706c65', '01a2d019-aa43-700a-83e7-db13de7c4a1a', false);
INSERT INTO organisation.invitation_words VALUES ('01a2d019-9e13-7449-b99f-12809bc5af29', '\x636f6d', '01a2d019-aa43-700a-83e7-db13de7c4a1a', false);
INSERT INTO organisation.invitation_words VALUES ('01a2d019-9e13-7449-b99f-12809bc5af29', '\x6865696469406578616d706c652e636f6d', '01a2d019-aa43-700a-83e7-db13de7c4a1a', false);
INSERT INTO organisation.invitation_words VALUES ('01a2d019-ac94-75a2-b3ae-9f6d53df8e86', '\x6a756479', '01a2d019-acfe-76ef-860d-ab8594f905ac', false);
INSERT INTO organisation.invitation_words VALUES ('01a2d019-ac94-75a2-b3ae-9f6d53df8e86', '\x6578616d706c65', '01a2d019-acfe-76ef-860d-ab8594f905ac', false);
INSERT INTO organisation.invitation_words VALUES ('01a2d019-ac94-75a2-b3ae-9f6d53df8e86', '\x636f6d', '01a2d019-acfe-76ef-860d-ab8594f905ac', false);
INSERT INTO organisation.invitation_words VALUES ('01a2d019-ac94-75a2-b3ae-9f6d53df8e86', '\x6a756479406578616d706c652e636f6d', '01a2d019-acfe-76ef-860d-ab8594f905ac', false);
INSERT INTO organisation.invitation_words VALUES ('01a2d019-9e13-7449-b99f-12809bc5af29', '\x6b656e', '01a2d019-b396-7444-bc4e-c0e1bc03d8ef', false);
INSERT INTO organisation.invitation_words VALUES ('01a2d019-9e13-7449-b99f-12809bc5af29', '\x7374616666', '01a2d019-b396-7444-bc4e-c0e1bc03d8ef', false);
INSERT INTO organisation.invitation_words VALUES ('01a2d019-9e13-7449-b99f-12809bc5af29', '\x6578616d706c65', '01a2d019-b396-7444-bc4e-c0e1bc03d8ef', false);
INSERT INTO organisation.invitation_words VALUES ('01a2d019-9e13-7449-b99f-12809bc5af29', '\x6b656e4073746166662e6578616d706c65', '01a2d019-b396-7444-bc4e-c0e1bc03d8ef', false);
INSERT INTO organisation.invitation_words VALUES ('01a2d019-9e13-7449-b99f-12809bc5af29', '\x6c656e61', '01a2d019-b528-7616-9275-482e424af601', false);
INSERT INTO organisation.invitation_words VALUES ('01a2d019-9e13-7449-b99f-12809bc5af29', '\x6578616d706c65', '01a2d019-b528-7616-9275-482e424af601', false);
INSERT INTO organisation.invitation_words VALUES ('01a2d019-9e13-7449-b99f-12809bc5af29', '\x636f6d', '01a2d019-b528-7616-9275-482e424af601', false);
INSERT INTO organisation.invitation_words VALUES ('01a2d019-9e13-7449-b99f-12809bc5af29', '\x6c656e61406578616d706c652e636f6d', '01a2d019-b528-7616-9275-482e424af601', false);
INSERT INTO organisation.invitation_words VALUES ('01a2d019-b8f6-7232-a422-7be8198a9693', '\x72697461', '01a2d019-bc43-7489-9e8e-89ff659d22f7', false);
INSERT INTO organisation.invitation_words VALUES ('01a2d019-b8f6-7232-a422-7be8198a9693', '\x6578616d706c65', '01a2d019-bc43-7489-9e8e-89ff659d22f7', false);
INSERT INTO organisation.invitation_words VALUES ('01a2d019-b8f6-7232-a422-7be8198a9693', '\x636f6d', '01a2d019-bc43-7489-9e8e-89ff659d22f7', false);
INSERT INTO organisation.invitation_words VALUES ('01a2d019-b8f6-7232-a422-7be8198a9693', '\x72697461406578616d706c652e636f6d', '01a2d019-bc43-7489-9e8e-89ff659d22f7', false);
INSERT INTO organisation.invitation_words VALUES ('01a0cd1d-8fa4-722c-a45d-750e1060ea2c', '\x756d61', '01a2d019-c54c-7044-a7bc-b17ed94233f0', false);
INSERT INTO organisation.invitation_words VALUES ('01a0cd1d-8fa4-722c-a45d-750e1060ea2c', '\x6578616d706c65', '01a2d019-c54c-7044-a7bc-b17ed94233f0', false);
INSERT INTO organisation.invitation_words VALUES ('01a0cd1d-8fa4-722c-a45d-750e1060ea2c', '\x636f6d', '01a2d019-c54c-7044-a7bc-b17ed94233f0', false);
INSERT INTO organisation.invitation_words VALUES ('01a0cd1d-8fa4-722c-a45d-750e1060ea2c', '\x756d61406578616d706c652e636f6d', '01a2d019-c54c-7044-a7bc-b17ed94233f0', false);
INSERT INTO organisation.invitation_words VALUES ('01a2d019-9e13-7449-b99f-12809bc5af29', '\x657665', '01a2d019-d234-7719-8842-da627c36104c', false);
INSERT INTO organisation.invitation_words VALUES ('01a2d019-9e13-7449-b99f-12809bc5af29', '\x6578616d706c65', '01a2d019-d234-7719-8842-da627c36104c', false);
INSERT INTO organisation.invitation_words VALUES ('01a2d019-9e13-7449-b99f-12809bc5af29', '\x636f6d', '01a2d019-d234-7719-8842-da627c36104c', false);
INSERT INTO organisation.invitation_words VALUES ('01a2d019-9e13-7449-b99f-12809bc5af29', '\x657665406578616d706c652e636f6d', '01a2d019-d234-7719-8842-da627c36104c', false);
INSERT INTO organisation.invitation_words VALUES ('01a2d019-9e13-7449-b99f-12809bc5af29', '\x6672616e6b', '01a2d019-d2cb-71bd-b831-d177a1ad0625', false);
INSERT INTO organisation.invitation_words VALUES ('01a2d019-9e13-7449-b99f-12809bc5af29', '\x6578616d706c65', '01a2d019-d2cb-71bd-b831-d177a1ad0625', false);
INSERT INTO organisation.invitation_words VALUES ('01a2d019-9e13-7449-b99f-12809bc5af29', '\x636f6d', '01a2d019-d2cb-71bd-b831-d177a1ad0625', false);
INSERT INTO organisation.invitation_words VALUES ('01a2d019-9e13-7449-b99f-12809bc5af29', '\x6672616e6b406578616d706c652e636f6d', '01a2d019-d2cb-71bd-b831-d177a1ad0625', false);
INSERT INTO organisation.invitation_words VALUES ('01a2d019-9e13-7449-b99f-12809bc5af29', '\x6772616365', '01a2d019-e198-70ae-9b60-2d5c5e7ee4a1', false);
INSERT INTO organisation.invitation_words VALUES ('01a2d019-9e13-7449-b99f-12809bc5af29', '\x6578616d706c65', '01a2d019-e198-70ae-9b60-2d5c5e7ee4a1', false);
INSERT INTO organisation.invitation_words VALUES ('01a2d019-9e13-7449-b99f-12809bc5af29', '\x636f6d', '01a2d019-e198-70ae-9b60-2d5c5e7ee4a1', false);
INSERT INTO organisation.invitation_words VALUES ('01a2d019-9e13-7449-b99f-12809bc5af29', '\x6772616365406578616d706c652e636f6d', '01a2d019-e198-70ae-9b60-2d5c5e7ee4a1', false);
INSERT INTO organisation.invitations VALUES ('01a0cd1d-8ffe-7048-bada-cb1c12985f3e', '01a0cd1d-8fa4-722c-a45d-750e1060ea2c', 'vera@example.com', '', '', '', '\x76657261406578616d706c652e636f6d', '', '', 'user', NULL, NULL, NULL, '', '', '', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', '3ed980f8-96ca-416d-9888-f72e24e809d4', 'accepted', 1, NULL, 'sent', '', '2026-09-23 07:14:21.986411+00', 2, 2, '2026-09-24 07:14:21.815374+00', '2026-09-25 07:14:21.815374+00', '2026-09-23 07:14:21.815374+00', '2026-09-23 07:14:22.69578+00', NULL, '', '', '01a0cd1d-8ffe-7048-bada-cb1db253bdee', 1, NULL, '\x76657261406578616d706c652e636f6d0076657261406578616d706c652e636f6d', false, NULL);
INSERT INTO organisation.invitations VALUES ('01a2691a-5c16-7296-9955-5677c8172440', '01a0cd1d-8fa4-722c-a45d-750e1060ea2c', 'vera@example.com', '', '', '', '\x76657261406578616d706c652e636f6d', '', '', 'user', '1059d4f8-5e36-87d6-a1da-dbdb90c15833', NULL, NULL, '', '', '', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', '3ed980f8-96ca-416d-9888-f72e24e809d4', 'expired', 1, NULL, 'suppressed', 'restore_held', '2027-01-01 07:14:29.081524+00', 1, 2, NULL, '2026-12-14 07:14:24.909275+00', '2026-12-12 07:14:24.909275+00', '2027-01-01 07:14:27.280811+00', NULL, 'chief', '', '01a2691a-5c16-7296-9955-5678b421cebb', 1, NULL, '\x76657261406578616d706c652e636f6d0076657261406578616d706c652e636f6d', false, NULL);
INSERT INTO organisation.invitations VALUES ('01a2caf3-36ba-705d-b7f0-d67318a8faa2', '01a0cd1d-8fa4-722c-a45d-750e1060ea2c', 'wim@example.com', '', '', '', '\x77696d406578616d706c652e636f6d', '', '', 'user', NULL, NULL, NULL, '', '', '', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', '24ed3eed-eaf5-46f7-b9e2-7f184654397e', 'pending', 1, NULL, 'suppressed', 'restore_held', '2027-01-01 07:14:29.39352+00', 1, 1, NULL, '2027-01-02 07:14:26.616589+00', '2026-12-31 07:14:26.616589+00', '2026-12-31 07:14:26.616589+00', NULL, '', '', '01a2caf3-36ba-705d-b7f0-d674eb0b9265', 1, NULL, '\x77696d406578616d706c652e636f6d0077696d406578616d706c652e636f6d', false, NULL);
INSERT INTO organisation.invitations VALUES ('01a2d019-9ec9-7450-aa1b-f417e2ca33c0', '01a2d019-9d90-7452-996d-7e0940613dfc', 'dean@example.com', '', '', '', '\x6465616e406578616d706c652e636f6d', '', '', 'admin', NULL, NULL, NULL, '', '', '', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', '58d75d5b-3881-475d-9d2f-998ff5d91e9c', 'accepted', 1, NULL, 'sent', '', '2027-01-01 07:14:29.782597+00', 2, 2, '2027-01-02 07:14:29.703718+00', '2027-01-03 07:14:29.703718+00', '2027-01-01 07:14:29.703718+00', '2027-01-01 07:14:30.062775+00', NULL, '', '', '01a2d019-9ec9-7450-aa1b-f4186e1c089f', 1, NULL, '\x6465616e406578616d706c652e636f6d006465616e406578616d706c652e636f6d', false, NULL);
INSERT INTO organisation.invitations VALUES ('01a2d019-a1d2-71f1-bb44-eda215b65326', '01a2d019-9e13-7449-b99f-12809bc5af29', 'ada@example.com', '', '', '', '\x616461406578616d706c652e636f6d', '', '', 'teacher', NULL, NULL, NULL, '', '', '', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', '31200119-a30a-49ef-b341-b0e8baef9295', 'accepted', 1, NULL, 'sent', '', '2027-01-01 07:14:30.610447+00', 2, 2, '2027-01-02 07:14:30.478179+00', '2027-01-03 07:14:30.478179+00', '2027-01-01 07:14:30.478179+00', '2027-01-01 07:14:30.981634+00', NULL, '', '', '01a2d019-a1d2-71f1-bb44-eda3d82b9c3c', 1, NULL, '\x616461406578616d706c652e636f6d00616461406578616d706c652e636f6d', false, NULL);
INSERT INTO organisation.invitations VALUES ('01a2d019-aa43-700a-83e7-db13de7c4a1a', '01a2d019-9e13-7449-b99f-12809bc5af29', 'heidi@example.com', '', '', '', '\x6865696469406578616d706c652e636f6d', '', '', 'user', '01a2d019-a5c7-72f6-bc70-5a355dea5e36', NULL, NULL, '', '', 'http://127.0.0.1:38211/hook?x=1', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', 'a99aee39-2d68-4881-9905-6a1763cccb11', 'revoked', 1, NULL, 'sent', '', '2027-01-01 07:14:32.745903+00', 2, 2, '2027-01-02 07:14:32.62802+00', '2027-01-03 07:14:32.62802+00', '2027-01-01 07:14:32.62802+00', '2027-01-01 07:14:32.804086+00', '2027-01-01 07:14:32.804086+00', '', '', '01a2d019-aa43-700a-83e7-db14c47951b4', 1, NULL, '\x6865696469406578616d706c652e636f6d006865696469406578616d706c652e636f6d', false, NULL);
INSERT INTO organisation.invitations VALUES ('01a2d019-acfe-76ef-860d-ab8594f905ac', '01a2d019-ac94-75a2-b3ae-9f6d53df8e86', 'judy@example.com', '', '', '', '\x6a756479406578616d706c652e636f6d', '', '', 'user', NULL, NULL, NULL, '', '', '', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', 'dc7d0ae7-fc62-4662-b1c0-e84c4b6c2314', 'accepted', 1, NULL, 'sent', '', '2027-01-01 07:14:33.447043+00', 2, 2, '2027-01-02 07:14:33.332818+00', '2027-01-03 07:14:33.332818+00', '2027-01-01 07:14:33.332818+00', '2027-01-01 07:14:33.689102+00', NULL, '', '', '01a2d019-acfe-76ef-860d-ab86f9fa9d05', 1, NULL, '\x6a756479406578616d706c652e636f6d006a756479406578616d706c652e636f6d', false, NULL);
INSERT INTO organisation.invitations VALUES ('01a2d019-b396-7444-bc4e-c0e1bc03d8ef', '01a2d019-9e13-7449-b99f-12809bc5af29', 'ken@staff.example', '', '', '', '\x6b656e4073746166662e6578616d706c65', '', '', 'user', NULL, NULL, NULL, '', '', '', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', 'dabec36b-a1fb-495c-b5f4-8aeb5629d4c8', 'pending', 1, NULL, 'sent', '', '2027-01-01 07:14:35.097185+00', 2, 1, '2027-01-02 07:14:35.025573+00', '2027-01-03 07:14:35.025573+00', '2027-01-01 07:14:35.025573+00', '2027-01-01 07:14:35.025573+00', NULL, '', '', '01a2d019-b396-7444-bc4e-c0e29540b928', 1, NULL, '\x6b656e4073746166662e6578616d706c65006b656e4073746166662e6578616d706c65', false, NULL);
INSERT INTO organisation.invitations VALUES ('01a2d019-b528-7616-9275-482e424af601', '01a2d019-9e13-7449-b99f-12809bc5af29', 'lena@example.com', '', '', '', '\x6c656e61406578616d706c652e636f6d', '', '', 'user', '01a2d019-a5c7-72f6-bc70-5a355dea5e36', NULL, NULL, '', '', '', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', '5eedd861-d231-4fda-a450-620064acf863', 'pending', 1, NULL, 'sent', '', '2027-01-01 07:14:35.516417+00', 2, 1, '2027-01-02 07:14:35.42858+00', '2027-01-03 07:14:35.42858+00', '2027-01-01 07:14:35.42858+00', '2027-01-01 07:14:35.42858+00', NULL, 'auditor', '', '01a2d019-b528-7616-9275-482f5d14c2e9', 1, NULL, '\x6c656e61406578616d706c652e636f6d006c656e61406578616d706c652e636f6d', false, NULL);
INSERT INTO organisation.invitations VALUES ('01a2d019-bc43-7489-9e8e-89ff659d22f7', '01a2d019-b8f6-7232-a422-7be8198a9693', 'rita@example.com', '', '', '', '\x72697461406578616d706c652e636f6d', '', '', 'clerk', NULL, NULL, NULL, '', '', '', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', 'f1b91ef1-c897-4fc1-9d59-dee5d495fb30', 'pending', 1, NULL, 'sent', '', '2027-01-01 07:14:37.365139+00', 2, 1, '2027-01-02 07:14:37.24962+00', '2027-01-03 07:14:37.24962+00', '2027-01-01 07:14:37.24962+00', '2027-01-01 07:14:37.24962+00', NULL, '', '', '01a2d019-bc43-7489-9e8e-8a003dbae35e', 1, NULL, '\x72697461406578616d706c652e636f6d0072697461406578616d706c652e636f6d', false, NULL);
INSERT INTO organisation.invitations VALUES ('01a2d019-c54c-7044-a7bc-b17ed94233f0', '01a0cd1d-8fa4-722c-a45d-750e1060ea2c', 'uma@example.com', '', '', '', '\x756d61406578616d706c652e636f6d', '', '', 'user', NULL, NULL, NULL, '', '', '', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', 'bf69b1b1-b3fd-4710-a7e3-f048af4e951c', 'accepted', 1, NULL, 'sent', '', '2027-01-01 07:14:39.688557+00', 2, 2, '2027-01-02 07:14:39.56032+00', '2027-01-03 07:14:39.56032+00', '2027-01-01 07:14:39.56032+00', '2027-01-01 07:14:40.042246+00', NULL, '', '', '01a2d019-c54c-7044-a7bc-b17f38559a5a', 1, NULL, '\x756d61406578616d706c652e636f6d00756d61406578616d706c652e636f6d', false, NULL);
INSERT INTO organisation.invitations VALUES ('01a2d019-d234-7719-8842-da627c36104c', '01a2d019-9e13-7449-b99f-12809bc5af29', 'eve@example.com', '', '', '', '\x657665406578616d706c652e636f6d', '', '', 'teacher', NULL, NULL, NULL, '', '', '', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', '0bd4ddf4-d576-4c81-b8b4-188737fa4e21', 'pending', 1, NULL, 'sent', '', '2027-01-01 07:14:42.951474+00', 2, 1, '2027-01-02 07:14:42.865764+00', '2027-01-03 07:14:42.865764+00', '2027-01-01 07:14:42.865764+00', '2027-01-01 07:14:42.865764+00', NULL, '', '', '01a2d019-d234-7719-8842-da63c53feb2a', 1, NULL, '\x657665406578616d706c652e636f6d00657665406578616d706c652e636f6d', false, NULL);
INSERT INTO organisation.invitations VALUES ('01a2d019-d2cb-71bd-b831-d177a1ad0625', '01a2d019-9e13-7449-b99f-12809bc5af29', 'frank@example.com', '', '', '', '\x6672616e6b406578616d706c652e636f6d', '', '', 'teacher', NULL, NULL, NULL, '', '', '', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', '754ed8c2-d394-4a25-b48f-a542093ef30c', 'pending', 1, NULL, 'queued', '', NULL, 0, 1, '2027-01-02 07:14:43.011321+00', '2027-01-03 07:14:43.011321+00', '2027-01-01 07:14:43.011321+00', '2027-01-01 07:14:43.011321+00', NULL, '', '', '01a2d019-d2cb-71bd-b831-d17890fc4f16', 1, NULL, '\x6672616e6b406578616d706c652e636f6d006672616e6b406578616d706c652e636f6d', false, NULL);
INSERT INTO organisation.invitations VALUES ('01a2d019-e198-70ae-9b60-2d5c5e7ee4a1', '01a2d019-9e13-7449-b99f-12809bc5af29', 'grace@example.com', '', '', '', '\x6772616365406578616d706c652e636f6d', '', '', 'teacher', NULL, NULL, NULL, '', '', '', '01a0cd1d-8b3f-7486-b38e-4804636662a0', 'person', '14f4196c-a1d1-4df1-b03e-d06472767641', 'pending', 1, NULL, 'queued', '', NULL, 0, 1, '2027-01-02 07:14:46.796621+00', '2027-01-03 07:14:46.796621+00', '2027-01-01 07:14:46.796621+00', '2027-01-01 07:14:46.796621+00', NULL, '', '', '01a2d019-e198-70ae-9b60-2d5d0a050585', 1, NULL, '\x6772616365406578616d706c652e636f6d006772616365406578616d706c652e636f6d', false, NULL);
INSERT INTO organisation.logos VALUES ('01a2d019-b301-7059-aafa-2e253e2ab752', '\x89504e470d0a1a0a0000000d4948445200000060000000600103000000d856e57b00000006504c5445ffffff0b5d4bb78c879e000001644944415478da9dd4416edb400c05d027c640bc08502fb3ab6f12e726b9897d341da137a88fa0a510a8fa5d8c6cc5699b041d40c07cf17fce901c92ff5d4ff3babf4f86d5905c4d5d92f42babf10a8ff0b08017b85bbe46ef7a45d79487559f0c14db66d952ec1ad850ec71a2a88b72f193647e4a725217cf1c94ba80bdb2c17cc66efd0f753993adb2c33460a3ec57d23bcd01e388eed642920cf74972bad574304c7078e7ed2d2838cfb0ff80b6813eb0fb37ad25976392e196b65df7db822c35fae05098397f8136317c8136327e421b313061fcc4db0d3833434dab61c941d7afb4bef6819ae1e111ce8db6dbaccfdd318e495f819313fa5a1ef84be31d33df27c353d25c3fb656507af614cd32f7744df43dbf92e467267ccbb246d5f2d272f42eb86b4083726dcab3920be8dd5d1bccb3baf49f504b0599a9a54e4c94cba923c56b033f96ab2f9edd5d9bf7d9124492e96ff3e075d1ff39436ea7cbcddcf97cfd065fd4a57f02ab8c0a0000000049454e44ae426082');
INSERT INTO organisation.mail_progress VALUES (true, 3, '01a0cd1d-8fa4-722c-a45d-750e1060ea2c', '1970-01-01 00:00:00+00', '2027-01-01 07:14:29.397597+00', 2, 0, '2027-01-01 07:14:29.397597+00');
INSERT INTO organisation.membership_roles VALUES ('01a0cd1d-8b3f-7486-b38e-4804636662a0', '00000000-0000-0000-0000-000000000000', '00000000-0000-0000-0000-000000000001', false);
INSERT INTO organisation.membership_roles VALUES ('01a0cd1d-8b3f-7486-b38e-4804636662a0', '01a0cd1d-8fa4-722c-a45d-750e1060ea2c', '00000000-0000-0000-0000-000000000001', false);
INSERT INTO organisation.membership_roles VALUES ('3ed980f8-96ca-416d-9888-f72e24e809d4', '01a0cd1d-8fa4-722c-a45d-750e1060ea2c', '00000000-0000-0000-0000-000000000004', false);
INSERT INTO organisation.membership_roles VALUES ('01a0cd1d-8b3f-7486-b38e-4804636662a0', '01a2d019-9d90-7452-996d-7e0940613dfc', '00000000-0000-0000-0000-000000000001', false);
INSERT INTO organisation.membership_roles VALUES ('58d75d5b-3881-475d-9d2f-998ff5d91e9c', '01a2d019-9d90-7452-996d-7e0940613dfc', '00000000-0000-0000-0000-000000000002', false);
INSERT INTO organisation.membership_roles VALUES ('31200119-a30a-49ef-b341-b0e8baef9295', '01a2d019-9e13-7449-b99f-12809bc5af29', '01a2d019-9e4d-71ae-915f-fdc6594ae9ef', false);
INSERT INTO organisation.membership_roles VALUES ('dc7d0ae7-fc62-4662-b1c0-e84c4b6c2314', '01a2d019-ac94-75a2-b3ae-9f6d53df8e86', '00000000-0000-0000-0000-000000000004', false);
INSERT INTO organisation.membership_roles VALUES ('01a0cd1d-8b3f-7486-b38e-4804636662a0', '01a2d019-b8f6-7232-a422-7be8198a9693', '00000000-0000-0000-0000-000000000001', false);
INSERT INTO organisation.membership_roles VALUES ('01a2d019-bb2b-7252-825f-0a325242a979', '01a2d019-b8f6-7232-a422-7be8198a9693', '01a2d019-b98e-71ca-83d2-255b261cfda2', false);
INSERT INTO organisation.membership_roles VALUES ('b89ca968-2925-4205-9d7d-6bd84ed77ded', '01a2d019-b8f6-7232-a422-7be8198a9693', '01a2d019-b98e-71ca-83d2-255b261cfda2', false);
INSERT INTO organisation.membership_roles VALUES ('e526286f-6daa-4357-a92b-01b658c2a884', '01a2d019-b8f6-7232-a422-7be8198a9693', '01a2d019-b98e-71ca-83d2-255b261cfda2', false);
INSERT INTO organisation.membership_roles VALUES ('e2e0818a-fce8-4cf7-9fbb-4a93079e1192', '01a2d019-b8f6-7232-a422-7be8198a9693', '01a2d019-b98e-71ca-83d2-255b261cfda2', true);
INSERT INTO organisation.membership_roles VALUES ('bf69b1b1-b3fd-4710-a7e3-f048af4e951c', '01a0cd1d-8fa4-722c-a45d-750e1060ea2c', '00000000-0000-0000-0000-000000000004', false);
INSERT INTO organisation.membership_roles VALUES ('01a0cd1d-8b3f-7486-b38e-4804636662a0', '01a2d019-cee4-7767-b710-2f09ebaa7c2c', '00000000-0000-0000-0000-000000000001', false);
INSERT INTO organisation.memberships VALUES ('01a0cd1d-8b3f-7486-b38e-4804636662a0', '00000000-0000-0000-0000-000000000000', '01a0cd1d-8e96-70ba-b0b2-cb9bdd43d40d', '\x706c6174666f726d206f776e6572', 'active', false, false, NULL, NULL, NULL, 1, '2026-09-23 07:14:21.31997+00', false, '\x706c6174666f726d206f776e657200706c6174666f726d206f776e6572', '2026-09-23 07:14:21.31997+00');
INSERT INTO organisation.memberships VALUES ('01a0cd1d-8b3f-7486-b38e-4804636662a0', '01a0cd1d-8fa4-722c-a45d-750e1060ea2c', '01a0cd1d-8fbb-71ec-af6a-a7e9c6118cff', '\x706c6174666f726d206f776e6572', 'active', false, false, NULL, NULL, NULL, 1, '2026-09-23 07:14:21.717688+00', false, '\x706c6174666f726d206f776e657200706c6174666f726d206f776e6572', '2026-09-23 07:14:21.717688+00');
INSERT INTO organisation.memberships VALUES ('3ed980f8-96ca-416d-9888-f72e24e809d4', '01a0cd1d-8fa4-722c-a45d-750e1060ea2c', '01a0cd1d-93b1-7712-816d-e7c1b16f1eb0', '\x616461206c6f76656c616365', 'active', false, false, NULL, NULL, NULL, 1, '2026-09-23 07:14:22.69578+00', false, '\x616461206c6f76656c61636500616461206c6f76656c616365', '2026-09-23 07:14:22.69578+00');
INSERT INTO organisation.memberships VALUES ('01a0cd1d-8b3f-7486-b38e-4804636662a0', '01a2d019-9d90-7452-996d-7e0940613dfc', '01a2d019-9dc0-7708-a949-c4e84d387820', '\x706c6174666f726d206f776e6572', 'active', false, false, NULL, NULL, NULL, 1, '2027-01-01 07:14:29.369748+00', false, '\x706c6174666f726d206f776e657200706c6174666f726d206f776e6572', '2027-01-01 07:14:29.369748+00');
INSERT INTO organisation.memberships VALUES ('58d75d5b-3881-475d-9d2f-998ff5d91e9c', '01a2d019-9d90-7452-996d-7e0940613dfc', '01a2d019-a06d-7738-9d31-68dfc0db33db', '\x616461206c6f76656c616365', 'active', false, false, NULL, NULL, NULL, 1, '2027-01-01 07:14:30.062775+00', false, '\x616461206c6f76656c61636500616461206c6f76656c616365', '2027-01-01 07:14:30.062775+00');
INSERT INTO organisation.memberships VALUES ('31200119-a30a-49ef-b341-b0e8baef9295', '01a2d019-9e13-7449-b99f-12809bc5af29', '01a2d019-a3eb-7406-8765-afb6bfa3882b', '\x616461206c6f76656c616365', 'active', false, false, NULL, NULL, NULL, 1, '2027-01-01 07:14:30.981634+00', false, '\x616461206c6f76656c61636500616461206c6f76656c616365', '2027-01-01 07:14:30.981634+00');
INSERT INTO organisation.memberships VALUES ('dc7d0ae7-fc62-4662-b1c0-e84c4b6c2314', '01a2d019-ac94-75a2-b3ae-9f6d53df8e86', '01a2d019-ae7b-746c-9438-0dfed74f6abf', '\x616461206c6f76656c616365', 'active', false, false, NULL, NULL, NULL, 1, '2027-01-01 07:14:33.689102+00', false, '\x616461206c6f76656c61636500616461206c6f76656c616365', '2027-01-01 07:14:33.689102+00');
INSERT INTO organisation.memberships VALUES ('01a0cd1d-8b3f-7486-b38e-4804636662a0', '01a2d019-b8f6-7232-a422-7be8198a9693', '01a2d019-b916-72c4-a971-33714cecaa0c', '\x706c6174666f726d206f776e6572', 'active', false, false, NULL, NULL, NULL, 1, '2027-01-01 07:14:36.388401+00', false, '\x706c6174666f726d206f776e657200706c6174666f726d206f776e6572', '2027-01-01 07:14:36.388401+00');
INSERT INTO organisation.memberships VALUES ('01a2d019-bb2b-7252-825f-0a325242a979', '01a2d019-b8f6-7232-a422-7be8198a9693', '01a2d019-bbb9-74e1-a0c1-dca10a26932e', '\x62696c6c696e67', 'active', false, true, NULL, NULL, NULL, 1, '2027-01-01 07:14:37.102701+00', false, '\x62696c6c696e670062696c6c696e67', '2027-01-01 07:14:37.102701+00');
INSERT INTO organisation.memberships VALUES ('b89ca968-2925-4205-9d7d-6bd84ed77ded', '01a2d019-b8f6-7232-a422-7be8198a9693', '01a2d019-be2f-7308-a861-aec62161ffed', '\x6d6961', 'active', false, false, NULL, NULL, NULL, 1, '2027-01-01 07:14:37.60113+00', false, '\x6d6961006d6961', '2027-01-01 07:14:37.60113+00');
INSERT INTO organisation.memberships VALUES ('e526286f-6daa-4357-a92b-01b658c2a884', '01a2d019-b8f6-7232-a422-7be8198a9693', '01a2d019-be30-7102-97d4-27e553192334', '\x6e6f6168', 'active', false, false, NULL, NULL, NULL, 1, '2027-01-01 07:14:37.60113+00', false, '\x6e6f6168006e6f6168', '2027-01-01 07:14:37.60113+00');
INSERT INTO organisation.memberships VALUES ('e2e0818a-fce8-4cf7-9fbb-4a93079e1192', '01a2d019-b8f6-7232-a422-7be8198a9693', '01a2d019-c1ed-751e-98ce-284a7a7974fd', '\x6f6c67612074617573736b79', 'active', false, false, NULL, NULL, NULL, 1, '2027-01-01 07:14:38.577277+00', false, '\x6f6c67612074617573736b79006f6c67612074617573736b79', '2027-01-01 07:14:38.577277+00');
INSERT INTO organisation.memberships VALUES ('bf69b1b1-b3fd-4710-a7e3-f048af4e951c', '01a0cd1d-8fa4-722c-a45d-750e1060ea2c', '01a2d019-c75b-76a2-b880-996314e6e4d0', '\x616461206c6f76656c616365', 'active', false, false, NULL, NULL, NULL, 1, '2027-01-01 07:14:40.042246+00', false, '\x616461206c6f76656c61636500616461206c6f76656c616365', '2027-01-01 07:14:40.042246+00');
INSERT INTO organisation.memberships VALUES ('01a0cd1d-8b3f-7486-b38e-4804636662a0', '01a2d019-cee4-7767-b710-2f09ebaa7c2c', '01a2d019-cefb-774d-aa69-6317ccddb76e', '\x706c6174666f726d206f776e6572', 'active', false, false, NULL, NULL, NULL, 1, '2027-01-01 07:14:41.9958+00', false, '\x706c6174666f726d206f776e657200706c6174666f726d206f776e6572', '2027-01-01 07:14:41.9958+00');
INSERT INTO organisation.migrations VALUES ('-- Events on their way to the bus.' || chr(10) || 'CREATE TABLE outbox (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    routing_key text NOT NULL,' || chr(10) || '    subject uuid NOT NULL,' || chr(10) || '    payload bytea NOT NULL,' || chr(10) || '    traceparent text,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    available_at timestamptz NOT NULL,' || chr(10) || '    attempts integer NOT NULL,' || chr(10) || '    dead text,' || chr(10) || '    must_arrive boolean NOT NULL,' || chr(10) || '    queue text,' || chr(10) || '    source text,' || chr(10) || '    last_error text NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX outbox_due ON outbox (available_at, id) WHERE dead IS NULL;' || chr(10) || '-- Since when the oldest waits.' || chr(10) || 'CREATE INDEX outbox_oldest ON outbox (created_at) WHERE dead IS NULL;' || chr(10) || '' || chr(10) || '-- Events that a consumer has handled.' || chr(10) || 'CREATE TABLE inbox (' || chr(10) || '    consumer text NOT NULL,' || chr(10) || '    event_id uuid NOT NULL,' || chr(10) || '    handled_at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (consumer, event_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX inbox_handled_at ON inbox (handled_at);' || chr(10) || '' || chr(10) || '-- How often a consumer has tried an event.' || chr(10) || 'CREATE TABLE attempts (' || chr(10) || '    consumer text NOT NULL,' || chr(10) || '    event_id uuid NOT NULL,' || chr(10) || '    attempts integer NOT NULL,' || chr(10) || '    is_given_up boolean NOT NULL,' || chr(10) || '    last_error text NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    updated_at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (consumer, event_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX attempts_updated_at ON attempts (updated_at);' || chr(10) || '' || chr(10) || '-- Requests and their answers, for whoever repeats one.' || chr(10) || 'CREATE TABLE requests (' || chr(10) || '    caller uuid NOT NULL,' || chr(10) || '    request_id uuid NOT NULL,' || chr(10) || '    method text NOT NULL,' || chr(10) || '    fingerprint bytea NOT NULL,' || chr(10) || '    answer bytea,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (caller, request_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX requests_created_at ON requests (created_at);' || chr(10) || '' || chr(10) || '-- The order of writing, which SQLite has in its rowid.' || chr(10) || 'ALTER TABLE outbox ADD COLUMN position bigint GENERATED BY DEFAULT AS IDENTITY;' || chr(10) || 'CREATE INDEX outbox_ahead ON outbox (subject, position) WHERE dead IS NULL AND attempts = 0;' || chr(10) || '' || chr(10) || '-- Finished rows are removed at once, so the table is small and its rows are short-lived: it is swept by' || chr(10) || '-- the number of dead rows instead of their share, and without pauses.' || chr(10) || 'ALTER TABLE outbox SET (' || chr(10) || '    fillfactor = 50,' || chr(10) || '    autovacuum_vacuum_scale_factor = 0,' || chr(10) || '    autovacuum_vacuum_threshold = 1000,' || chr(10) || '    autovacuum_vacuum_cost_delay = 0' || chr(10) || ');' || chr(10) || '' || chr(10) || '-- The tree, with the platform at its top.' || chr(10) || 'CREATE TABLE organisations (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    parent_id uuid REFERENCES organisations (id),' || chr(10) || '    depth integer NOT NULL,' || chr(10) || '    root_id uuid NOT NULL,' || chr(10) || '    display_name varchar(200) NOT NULL,' || chr(10) || '    search_name bytea NOT NULL,' || chr(10) || '    -- Its identifier in another system. It may be empty.' || chr(10) || '    external_id varchar(64) NOT NULL DEFAULT '''',' || chr(10) || '    archived_by uuid,' || chr(10) || '    allowed_domains text NOT NULL DEFAULT '''',' || chr(10) || '    approval_required boolean NOT NULL DEFAULT false,' || chr(10) || '    default_role varchar(64) NOT NULL DEFAULT '''',' || chr(10) || '    existing_account varchar(16) NOT NULL DEFAULT ''inherit'',' || chr(10) || '    version integer NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    updated_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || '-- The children of a node, page by page: by age and by name.' || chr(10) || 'CREATE INDEX organisations_parent ON organisations (parent_id, id);' || chr(10) || 'CREATE INDEX organisations_name ON organisations (parent_id, search_name, id);' || chr(10) || '-- Across the tree.' || chr(10) || 'CREATE INDEX organisations_by_name ON organisations (search_name, id);' || chr(10) || 'CREATE UNIQUE INDEX organisations_external_id ON organisations (root_id, external_id)' || chr(10) || '    WHERE external_id <> '''';' || chr(10) || '' || chr(10) || 'CREATE TABLE organisation_ancestors (' || chr(10) || '    organisation_id uuid NOT NULL REFERENCES organisations (id),' || chr(10) || '    ancestor_id uuid NOT NULL,' || chr(10) || '    distance integer NOT NULL,' || chr(10) || '    PRIMARY KEY (organisation_id, ancestor_id)' || chr(10) || ');' || chr(10) || '-- The subtree of a node.' || chr(10) || 'CREATE INDEX organisation_ancestors_ancestor ON organisation_ancestors (ancestor_id, organisation_id);' || chr(10) || '' || chr(10) || '-- The words of their names and external identifiers, to search by.' || chr(10) || 'CREATE TABLE organisation_words (' || chr(10) || '    word bytea NOT NULL,' || chr(10) || '    organisation_id uuid NOT NULL REFERENCES organisations (id) ON DELETE CASCADE,' || chr(10) || '    PRIMARY KEY (word, organisation_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX organisation_words_organisation ON organisation_words (organisation_id);' || chr(10) || '' || chr(10) || '-- What the identity service owns, copied so that a list of members is one query.' || chr(10) || 'CREATE TABLE people (' || chr(10) || '    user_id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    email varchar(254) NOT NULL,' || chr(10) || '    search_email bytea NOT NULL,' || chr(10) || '    display_name varchar(200) NOT NULL,' || chr(10) || '    -- The time at which the identity service had this name and address. An older copy never replaces a newer one.' || chr(10) || '    as_of timestamptz NOT NULL,' || chr(10) || '    is_suspended boolean NOT NULL DEFAULT false,' || chr(10) || '    -- The time of the account change that is_suspended comes from. Access tokens say nothing about it.' || chr(10) || '    suspension_as_of timestamptz' || chr(10) || ');' || chr(10) || 'CREATE INDEX people_email ON people (email);' || chr(10) || 'CREATE INDEX people_search_email ON people (search_email);' || chr(10) || '' || chr(10) || '-- The words of their names, to search by.' || chr(10) || 'CREATE TABLE person_words (' || chr(10) || '    word bytea NOT NULL,' || chr(10) || '    user_id uuid NOT NULL REFERENCES people (user_id) ON DELETE CASCADE,' || chr(10) || '    PRIMARY KEY (word, user_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX person_words_user ON person_words (user_id);' || chr(10) || '' || chr(10) || 'CREATE TABLE roles (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    owner_id uuid NOT NULL,' || chr(10) || '    is_application_role boolean NOT NULL,' || chr(10) || '    key varchar(64) NOT NULL,' || chr(10) || '    folded_key varchar(64) NOT NULL,' || chr(10) || '    display_name varchar(200) NOT NULL,' || chr(10) || '    permissions bigint NOT NULL,' || chr(10) || '    -- Permissions that an application has defined for its own role, separated by spaces.' || chr(10) || '    application_permissions text NOT NULL DEFAULT '''',' || chr(10) || '    invitable boolean NOT NULL,' || chr(10) || '    version integer NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    updated_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE UNIQUE INDEX roles_key ON roles (owner_id, folded_key);' || chr(10) || 'CREATE INDEX roles_owner ON roles (owner_id, id);' || chr(10) || '' || chr(10) || 'CREATE TABLE memberships (' || chr(10) || '    subject_id uuid NOT NULL,' || chr(10) || '    organisation_id uuid NOT NULL REFERENCES organisations (id),' || chr(10) || '    id uuid NOT NULL,' || chr(10) || '    search_name bytea NOT NULL,' || chr(10) || '    state varchar(16) NOT NULL DEFAULT ''active'',' || chr(10) || '    -- The account itself is suspended, at the identity service.' || chr(10) || '    is_account_suspended boolean NOT NULL DEFAULT false,' || chr(10) || '    is_service_account boolean NOT NULL DEFAULT false,' || chr(10) || '    valid_from timestamptz,' || chr(10) || '    expires_at timestamptz,' || chr(10) || '    next_change_at timestamptz,' || chr(10) || '    version integer NOT NULL DEFAULT 1,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    -- It serves the list of a subject''s memberships, too. With an index of its own for that PostgreSQL' || chr(10) || '    -- looked for one membership there, and read all that the subject has.' || chr(10) || '    PRIMARY KEY (subject_id, organisation_id)' || chr(10) || ');' || chr(10) || '-- The members of an organisation, page by page: by age and by name.' || chr(10) || 'CREATE UNIQUE INDEX memberships_organisation ON memberships (organisation_id, id);' || chr(10) || 'CREATE INDEX memberships_name ON memberships (organisation_id, search_name, id);' || chr(10) || '-- The few who are suspended, and those whose time is not without bounds.' || chr(10) || 'CREATE INDEX memberships_suspended ON memberships (organisation_id, id)' || chr(10) || '    WHERE state = ''suspended'' OR is_account_suspended;' || chr(10) || 'CREATE INDEX memberships_suspended_name ON memberships (organisation_id, search_name, id)' || chr(10) || '    WHERE state = ''suspended'' OR is_account_suspended;' || chr(10) || 'CREATE INDEX memberships_bounded ON memberships (organisation_id, id) WHERE next_change_at IS NOT NULL;' || chr(10) || 'CREATE INDEX memberships_bounded_name ON memberships (organisation_id, search_name, id)' || chr(10) || '    WHERE next_change_at IS NOT NULL;' || chr(10) || 'CREATE INDEX memberships_due ON memberships (next_change_at) WHERE next_change_at IS NOT NULL;' || chr(10) || '' || chr(10) || 'CREATE TABLE membership_roles (' || chr(10) || '    subject_id uuid NOT NULL,' || chr(10) || '    organisation_id uuid NOT NULL,' || chr(10) || '    -- A role is not deleted while it is held.' || chr(10) || '    role_id uuid NOT NULL REFERENCES roles (id) ON DELETE RESTRICT,' || chr(10) || '    PRIMARY KEY (subject_id, organisation_id, role_id),' || chr(10) || '    FOREIGN KEY (subject_id, organisation_id)' || chr(10) || '        REFERENCES memberships (subject_id, organisation_id) ON DELETE CASCADE' || chr(10) || ');' || chr(10) || '-- Who holds a role, at one organisation or at all.' || chr(10) || 'CREATE INDEX membership_roles_holders ON membership_roles (role_id, organisation_id);' || chr(10) || '' || chr(10) || 'CREATE TABLE applications (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    organisation_id uuid NOT NULL REFERENCES organisations (id),' || chr(10) || '    display_name varchar(200) NOT NULL,' || chr(10) || '    redirect_urls text NOT NULL,' || chr(10) || '    callback_hosts text NOT NULL,' || chr(10) || '    default_role_id uuid NOT NULL REFERENCES roles (id),' || chr(10) || '    assign_on_invite boolean NOT NULL,' || chr(10) || '    secret_generation integer NOT NULL,' || chr(10) || '    -- How the application signs people in with OpenID Connect.' || chr(10) || '    is_public boolean NOT NULL,' || chr(10) || '    is_open boolean NOT NULL,' || chr(10) || '    is_organisation_needed boolean NOT NULL,' || chr(10) || '    logout_urls text NOT NULL,' || chr(10) || '    initiate_login_url text NOT NULL,' || chr(10) || '    backchannel_logout_url text NOT NULL,' || chr(10) || '    id_token_algorithm varchar(8) NOT NULL,' || chr(10) || '    scopes text NOT NULL,' || chr(10) || '    client_secret_hash bytea,' || chr(10) || '    earlier_client_secret_hash bytea,' || chr(10) || '    earlier_client_secret_expires_at timestamptz,' || chr(10) || '    version integer NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    updated_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX applications_organisation ON applications (organisation_id, id);' || chr(10) || '' || chr(10) || 'CREATE TABLE application_access (' || chr(10) || '    subject_id uuid NOT NULL,' || chr(10) || '    organisation_id uuid NOT NULL,' || chr(10) || '    application_id uuid NOT NULL REFERENCES applications (id) ON DELETE CASCADE,' || chr(10) || '    role_id uuid NOT NULL REFERENCES roles (id) ON DELETE RESTRICT,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    PRIMARY KEY (subject_id, organisation_id, application_id, role_id),' || chr(10) || '    -- Whoever leaves an organisation leaves its applications.' || chr(10) || '    FOREIGN KEY (subject_id, organisation_id)' || chr(10) || '        REFERENCES memberships (subject_id, organisation_id) ON DELETE CASCADE' || chr(10) || ');' || chr(10) || 'CREATE INDEX application_access_users' || chr(10) || '    ON application_access (application_id, organisation_id, subject_id);' || chr(10) || 'CREATE INDEX application_access_role ON application_access (role_id);' || chr(10) || '' || chr(10) || 'CREATE TABLE invitations (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    organisation_id uuid NOT NULL REFERENCES organisations (id),' || chr(10) || '    email varchar(254) NOT NULL,' || chr(10) || '    display_name varchar(200) NOT NULL,' || chr(10) || '    first_name varchar(200) NOT NULL DEFAULT '''',' || chr(10) || '    last_name varchar(200) NOT NULL DEFAULT '''',' || chr(10) || '    search_name bytea NOT NULL,' || chr(10) || '    institution varchar(200) NOT NULL DEFAULT '''',' || chr(10) || '    locale varchar(35) NOT NULL,' || chr(10) || '    roles text NOT NULL,' || chr(10) || '    application_id uuid,' || chr(10) || '    membership_valid_from timestamptz,' || chr(10) || '    membership_expires_at timestamptz,' || chr(10) || '    personal_message text NOT NULL DEFAULT '''',' || chr(10) || '    source_id varchar(200) NOT NULL DEFAULT '''',' || chr(10) || '    callback_url text NOT NULL DEFAULT '''',' || chr(10) || '    inviter_id uuid NOT NULL,' || chr(10) || '    inviter_kind varchar(16) NOT NULL,' || chr(10) || '    invitee_id uuid NOT NULL,' || chr(10) || '    state varchar(16) NOT NULL,' || chr(10) || '    issue integer NOT NULL,' || chr(10) || '    access_request_id uuid,' || chr(10) || '    -- How its newest mail fares.' || chr(10) || '    delivery_state varchar(16),' || chr(10) || '    delivery_reason varchar(64) NOT NULL DEFAULT '''',' || chr(10) || '    delivery_changed_at timestamptz,' || chr(10) || '    delivery_version integer NOT NULL DEFAULT 0,' || chr(10) || '    version integer NOT NULL DEFAULT 1,' || chr(10) || '    remind_at timestamptz,' || chr(10) || '    expires_at timestamptz NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    updated_at timestamptz NOT NULL,' || chr(10) || '    deleted_at timestamptz' || chr(10) || ');' || chr(10) || '-- At most one pending invitation for an organisation and address.' || chr(10) || 'CREATE UNIQUE INDEX invitations_one_pending ON invitations (organisation_id, email)' || chr(10) || '    WHERE state = ''pending'';' || chr(10) || 'CREATE INDEX invitations_expiry ON invitations (expires_at) WHERE state = ''pending'';' || chr(10) || 'CREATE INDEX invitations_reminder ON invitations (remind_at) WHERE state = ''pending'';' || chr(10) || '-- Each list begins where what it looks for lies, instead of reading past what others have.' || chr(10) || 'CREATE INDEX invitations_organisation ON invitations (organisation_id, id);' || chr(10) || 'CREATE INDEX invitations_email ON invitations (organisation_id, email, id);' || chr(10) || 'CREATE INDEX invitations_inviter ON invitations (inviter_id, id);' || chr(10) || 'CREATE INDEX invitations_invitee ON invitations (invitee_id, id);' || chr(10) || 'CREATE INDEX invitations_waiting ON invitations (organisation_id, id) WHERE state = ''pending'';' || chr(10) || 'CREATE INDEX invitations_name ON invitations (organisation_id, search_name, id)' || chr(10) || '    WHERE state = ''pending'';' || chr(10) || 'CREATE INDEX invitations_settled ON invitations (organisation_id, state, id) WHERE state <> ''pending'';' || chr(10) || '-- The rarer comes first: in a subtree, too, what has a source is found by it.' || chr(10) || 'CREATE INDEX invitations_source ON invitations (source_id, organisation_id, id) WHERE source_id <> '''';' || chr(10) || 'CREATE INDEX invitations_application ON invitations (application_id, organisation_id, id)' || chr(10) || '    WHERE application_id IS NOT NULL;' || chr(10) || '-- Those for which nobody was reached are few, and looked for.' || chr(10) || 'CREATE INDEX invitations_undelivered ON invitations (organisation_id, delivery_state, id)' || chr(10) || '    WHERE delivery_state <> ''queued'' AND delivery_state <> ''sent'';' || chr(10) || '' || chr(10) || '-- The words of the invitee''s name, and the whole address.' || chr(10) || 'CREATE TABLE invitation_words (' || chr(10) || '    organisation_id uuid NOT NULL,' || chr(10) || '    word bytea NOT NULL,' || chr(10) || '    invitation_id uuid NOT NULL REFERENCES invitations (id) ON DELETE CASCADE,' || chr(10) || '    PRIMARY KEY (organisation_id, word, invitation_id)' || chr(10) || ');' || chr(10) || 'CREATE INDEX invitation_words_invitation ON invitation_words (invitation_id);' || chr(10) || '' || chr(10) || '-- Files with people to invite. They are deleted after 30 days.' || chr(10) || 'CREATE TABLE invitation_imports (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    organisation_id uuid NOT NULL REFERENCES organisations (id),' || chr(10) || '    file_name varchar(200) NOT NULL,' || chr(10) || '    state varchar(16) NOT NULL,' || chr(10) || '    stop_reason varchar(64) NOT NULL,' || chr(10) || '    inviter_id uuid NOT NULL,' || chr(10) || '    inviter_kind varchar(16) NOT NULL,' || chr(10) || '    ignored_columns text NOT NULL,' || chr(10) || '    unchecked_rows integer NOT NULL,' || chr(10) || '    invitable_rows integer NOT NULL,' || chr(10) || '    invited_rows integer NOT NULL,' || chr(10) || '    existing_rows integer NOT NULL,' || chr(10) || '    differing_rows integer NOT NULL,' || chr(10) || '    refused_rows integer NOT NULL,' || chr(10) || '    -- The number of batches that were begun, and when the next one is due.' || chr(10) || '    batches integer NOT NULL,' || chr(10) || '    next_batch_at timestamptz,' || chr(10) || '    paused_until timestamptz,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    expires_at timestamptz NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX invitation_imports_organisation ON invitation_imports (organisation_id, id);' || chr(10) || 'CREATE INDEX invitation_imports_due ON invitation_imports (next_batch_at) WHERE next_batch_at IS NOT NULL;' || chr(10) || 'CREATE INDEX invitation_imports_expiry ON invitation_imports (expires_at);' || chr(10) || '' || chr(10) || 'CREATE TABLE invitation_import_rows (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    import_id uuid NOT NULL REFERENCES invitation_imports (id) ON DELETE CASCADE,' || chr(10) || '    line integer NOT NULL,' || chr(10) || '    email text NOT NULL,' || chr(10) || '    display_name text NOT NULL,' || chr(10) || '    -- The invitation that the row describes, as a protobuf message.' || chr(10) || '    content bytea NOT NULL,' || chr(10) || '    state varchar(16) NOT NULL,' || chr(10) || '    invitation_id uuid,' || chr(10) || '    reason varchar(64) NOT NULL,' || chr(10) || '    wrong_column varchar(32) NOT NULL,' || chr(10) || '    message text NOT NULL' || chr(10) || ');' || chr(10) || 'CREATE INDEX invitation_import_rows_file ON invitation_import_rows (import_id, id);' || chr(10) || 'CREATE INDEX invitation_import_rows_state ON invitation_import_rows (import_id, state, id);' || chr(10) || '' || chr(10) || 'CREATE TABLE access_requests (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    organisation_id uuid NOT NULL REFERENCES organisations (id),' || chr(10) || '    requester_id uuid NOT NULL,' || chr(10) || '    -- Who asked for it, if it was not the requester.' || chr(10) || '    proposed_by uuid,' || chr(10) || '    roles text NOT NULL,' || chr(10) || '    application_id uuid,' || chr(10) || '    invitation_id uuid,' || chr(10) || '    target varchar(128) NOT NULL,' || chr(10) || '    reason text NOT NULL,' || chr(10) || '    state varchar(16) NOT NULL,' || chr(10) || '    overdue boolean NOT NULL,' || chr(10) || '    no_approvers boolean NOT NULL,' || chr(10) || '    decided_by uuid,' || chr(10) || '    decision_reason text NOT NULL,' || chr(10) || '    created_at timestamptz NOT NULL,' || chr(10) || '    remind_at timestamptz NOT NULL,' || chr(10) || '    due_at timestamptz NOT NULL,' || chr(10) || '    expires_at timestamptz NOT NULL,' || chr(10) || '    decided_at timestamptz,' || chr(10) || '    next_change_at timestamptz' || chr(10) || ');' || chr(10) || '-- Nobody asks twice for the same at the same time.' || chr(10) || 'CREATE UNIQUE INDEX access_requests_one_pending' || chr(10) || '    ON access_requests (requester_id, organisation_id, target) WHERE state = ''pending'';' || chr(10) || 'CREATE INDEX access_requests_organisation ON access_requests (organisation_id, id);' || chr(10) || 'CREATE INDEX access_requests_pending ON access_requests (organisation_id, id)' || chr(10) || '    WHERE next_change_at IS NOT NULL;' || chr(10) || 'CREATE INDEX access_requests_requester ON access_requests (requester_id, id);' || chr(10) || 'CREATE INDEX access_requests_application ON access_requests (application_id, id)' || chr(10) || '    WHERE application_id IS NOT NULL;' || chr(10) || 'CREATE INDEX access_requests_due ON access_requests (next_change_at) WHERE next_change_at IS NOT NULL;' || chr(10) || '' || chr(10) || '-- The history. It refers to nothing, so that it outlives what it tells of.' || chr(10) || 'CREATE TABLE audit_records (' || chr(10) || '    id uuid NOT NULL PRIMARY KEY,' || chr(10) || '    sequence bigint,' || chr(10) || '    at timestamptz NOT NULL,' || chr(10) || '    actor_id uuid,' || chr(10) || '    actor_kind varchar(16) NOT NULL,' || chr(10) || '    on_behalf_of uuid,' || chr(10) || '    action varchar(64) NOT NULL,' || chr(10) || '    refusal varchar(64) NOT NULL,' || chr(10) || '    organisation_id uuid,' || chr(10) || '    target_kind varchar(32) NOT NULL,' || chr(10) || '    target_id uuid,' || chr(10) || '    invitation_id uuid,' || chr(10) || '    access_request_id uuid,' || chr(10) || '    details text NOT NULL,' || chr(10) || '    previous_hash bytea,' || chr(10) || '    hash bytea' || chr(10) || ');' || chr(10) || 'CREATE UNIQUE INDEX audit_records_chain ON audit_records (sequence);' || chr(10) || 'CREATE INDEX audit_records_waiting ON audit_records (id) WHERE sequence IS NULL;' || chr(10) || 'CREATE INDEX audit_records_organisation ON audit_records (organisation_id, id);' || chr(10) || 'CREATE INDEX audit_records_actor ON audit_records (actor_id, id);' || chr(10) || 'CREATE INDEX audit_records_target ON audit_records (target_id, id);' || chr(10) || 'CREATE INDEX audit_records_invitation ON audit_records (invitation_id, id);' || chr(10) || 'CREATE INDEX audit_records_access_request ON audit_records (access_request_id, id)' || chr(10) || '    WHERE access_request_id IS NOT NULL;' || chr(10) || 'CREATE INDEX audit_records_refused ON audit_records (id) WHERE refusal <> '''';' || chr(10) || '' || chr(10) || '-- The head of the history''s chain of hashes: one row.' || chr(10) || 'CREATE TABLE audit_chain (' || chr(10) || '    id integer NOT NULL PRIMARY KEY,' || chr(10) || '    sequence bigint NOT NULL,' || chr(10) || '    hash bytea NOT NULL' || chr(10) || ');' || chr(10) || '');
INSERT INTO organisation.organisation_ancestors VALUES ('00000000-0000-0000-0000-000000000000', '00000000-0000-0000-0000-000000000000', 0);
INSERT INTO organisation.organisation_ancestors VALUES ('01a0cd1d-8fa4-722c-a45d-750e1060ea2c', '00000000-0000-0000-0000-000000000000', 1);
INSERT INTO organisation.organisation_ancestors VALUES ('01a0cd1d-8fa4-722c-a45d-750e1060ea2c', '01a0cd1d-8fa4-722c-a45d-750e1060ea2c', 0);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2d019-9d90-7452-996d-7e0940613dfc', '00000000-0000-0000-0000-000000000000', 1);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2d019-9d90-7452-996d-7e0940613dfc', '01a2d019-9d90-7452-996d-7e0940613dfc', 0);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2d019-9e13-7449-b99f-12809bc5af29', '00000000-0000-0000-0000-000000000000', 2);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2d019-9e13-7449-b99f-12809bc5af29', '01a2d019-9d90-7452-996d-7e0940613dfc', 1);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2d019-9e13-7449-b99f-12809bc5af29', '01a2d019-9e13-7449-b99f-12809bc5af29', 0);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2d019-ac94-75a2-b3ae-9f6d53df8e86', '00000000-0000-0000-0000-000000000000', 2);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2d019-ac94-75a2-b3ae-9f6d53df8e86', '01a2d019-9d90-7452-996d-7e0940613dfc', 1);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2d019-ac94-75a2-b3ae-9f6d53df8e86', '01a2d019-ac94-75a2-b3ae-9f6d53df8e86', 0);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2d019-b8f6-7232-a422-7be8198a9693', '00000000-0000-0000-0000-000000000000', 1);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2d019-b8f6-7232-a422-7be8198a9693', '01a2d019-b8f6-7232-a422-7be8198a9693', 0);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2d019-cee4-7767-b710-2f09ebaa7c2c', '00000000-0000-0000-0000-000000000000', 1);
INSERT INTO organisation.organisation_ancestors VALUES ('01a2d019-cee4-7767-b710-2f09ebaa7c2c', '01a2d019-cee4-7767-b710-2f09ebaa7c2c', 0);
INSERT INTO organisation.organisation_words VALUES ('\x676c6f626578', '01a0cd1d-8fa4-722c-a45d-750e1060ea2c', false);
INSERT INTO organisation.organisation_words VALUES ('\x616263', '01a2d019-9d90-7452-996d-7e0940613dfc', false);
INSERT INTO organisation.organisation_words VALUES ('\x686f6c64696e6773', '01a2d019-9d90-7452-996d-7e0940613dfc', false);
INSERT INTO organisation.organisation_words VALUES ('\x616263', '01a2d019-9e13-7449-b99f-12809bc5af29', false);
INSERT INTO organisation.organisation_words VALUES ('\x686f6c64696e6773', '01a2d019-9e13-7449-b99f-12809bc5af29', false);
INSERT INTO organisation.organisation_words VALUES ('\x6368696c64', '01a2d019-9e13-7449-b99f-12809bc5af29', false);
INSERT INTO organisation.organisation_words VALUES ('\x31', '01a2d019-9e13-7449-b99f-12809bc5af29', false);
INSERT INTO organisation.organisation_words VALUES ('\x6e6f727468', '01a2d019-ac94-75a2-b3ae-9f6d53df8e86', false);
INSERT INTO organisation.organisation_words VALUES ('\x7363686f6f6c', '01a2d019-ac94-75a2-b3ae-9f6d53df8e86', false);
INSERT INTO organisation.organisation_words VALUES ('\x61636d65', '01a2d019-b8f6-7232-a422-7be8198a9693', false);
INSERT INTO organisation.organisation_words VALUES ('\x696e6974656368', '01a2d019-cee4-7767-b710-2f09ebaa7c2c', false);
INSERT INTO organisation.organisations VALUES ('00000000-0000-0000-0000-000000000000', NULL, 0, '00000000-0000-0000-0000-000000000000', 'Usher', '\x7573686572', '', NULL, '', false, '', 'inherit', 1, '2026-09-23 07:14:20.376754+00', '2026-09-23 07:14:20.376754+00', '', '', '', '', NULL, 0, 0, false, 0, false, 0, false, 0, 0, 0, false, false);
INSERT INTO organisation.organisations VALUES ('01a0cd1d-8fa4-722c-a45d-750e1060ea2c', '00000000-0000-0000-0000-000000000000', 1, '01a0cd1d-8fa4-722c-a45d-750e1060ea2c', 'Globex', '\x676c6f626578', '', NULL, '', false, '', 'inherit', 1, '2026-09-23 07:14:21.717688+00', '2026-09-23 07:14:21.717688+00', '', '', '', '', NULL, 0, 0, false, 0, false, 0, false, 0, 0, 0, false, false);
INSERT INTO organisation.organisations VALUES ('01a2d019-9d90-7452-996d-7e0940613dfc', '00000000-0000-0000-0000-000000000000', 1, '01a2d019-9d90-7452-996d-7e0940613dfc', 'ABC Holdings', '\x61626320686f6c64696e6773', '', NULL, '', false, '', 'inherit', 1, '2027-01-01 07:14:29.369748+00', '2027-01-01 07:14:29.369748+00', '', '', '', '', NULL, 0, 0, false, 0, false, 0, false, 0, 0, 0, false, false);
INSERT INTO organisation.organisations VALUES ('01a2d019-9e13-7449-b99f-12809bc5af29', '01a2d019-9d90-7452-996d-7e0940613dfc', 2, '01a2d019-9d90-7452-996d-7e0940613dfc', 'ABC Holdings - Child 1', '\x61626320686f6c64696e6773202d206368696c642031', '', NULL, '', false, '', 'inherit', 1, '2027-01-01 07:14:29.506148+00', '2027-01-01 07:14:29.506148+00', '', '', '', '', NULL, 0, 0, false, 0, false, 0, false, 0, 0, 0, false, false);
INSERT INTO organisation.organisations VALUES ('01a2d019-ac94-75a2-b3ae-9f6d53df8e86', '01a2d019-9d90-7452-996d-7e0940613dfc', 2, '01a2d019-9d90-7452-996d-7e0940613dfc', 'North School', '\x6e6f727468207363686f6f6c', '', NULL, '', false, '', 'inherit', 3, '2027-01-01 07:14:33.21607+00', '2027-01-01 07:14:34.877+00', '', '', '#0b5d4b', 'Asia/Tokyo', '01a2d019-b301-7059-aafa-2e253e2ab752', 0, 3, true, 0, false, 2, true, 3, 0, 2, false, false);
INSERT INTO organisation.organisations VALUES ('01a2d019-b8f6-7232-a422-7be8198a9693', '00000000-0000-0000-0000-000000000000', 1, '01a2d019-b8f6-7232-a422-7be8198a9693', 'Acme', '\x61636d65', '', NULL, '', false, '', 'inherit', 1, '2027-01-01 07:14:36.388401+00', '2027-01-01 07:14:36.388401+00', '', '', '', '', NULL, 0, 0, false, 0, false, 0, false, 0, 0, 0, false, false);
INSERT INTO organisation.organisations VALUES ('01a2d019-cee4-7767-b710-2f09ebaa7c2c', '00000000-0000-0000-0000-000000000000', 1, '01a2d019-cee4-7767-b710-2f09ebaa7c2c', 'Initech', '\x696e6974656368', '', '01a2d019-cee4-7767-b710-2f09ebaa7c2c', '', false, '', 'inherit', 2, '2027-01-01 07:14:41.9958+00', '2027-01-01 07:14:42.103533+00', '', '', '', '', NULL, 0, 0, false, 0, false, 0, false, 0, 0, 0, false, false);
INSERT INTO organisation.outbox VALUES ('01a2d019-d2cb-71bd-b831-d17890fc4f16', 'organisation.invitation.created.v1', '01a2d019-d2cb-71bd-b831-d177a1ad0625', '\x0a2430316132643031392d643263622d373162642d623833312d643137376131616430363235122430316132643031392d396531332d373434392d623939662d3132383039626335616632391801222430316132643031392d396439302d373435322d393936642d376530393430363133646663', '00-647030fef9a23092b53075648a32f387-769821dade6a9792-01', '2027-01-01 07:14:43.024766+00', '2027-01-01 07:19:43.162891+00', 1, NULL, true, NULL, NULL, 'the mail server is unavailable or asks for a retry', 113);
INSERT INTO organisation.outbox VALUES ('01a2d019-e198-70ae-9b60-2d5d0a050585', 'organisation.invitation.created.v1', '01a2d019-e198-70ae-9b60-2d5c5e7ee4a1', '\x0a2430316132643031392d653139382d373061652d396236302d326435633565376565346131122430316132643031392d396531332d373434392d623939662d3132383039626335616632391801222430316132643031392d396439302d373435322d393936642d376530393430363133646663', '00-37f814fa64c93bb099ab550314ec1391-9dbb37df44975a38-01', '2027-01-01 07:14:46.82277+00', '2027-01-01 07:14:46.82277+00', 0, NULL, true, NULL, NULL, '', 116);
INSERT INTO organisation.people VALUES ('3ed980f8-96ca-416d-9888-f72e24e809d4', 'vera@example.com', '\x76657261406578616d706c652e636f6d', 'Ada Lovelace', '2026-09-23 07:14:22+00', false, NULL, '2026-09-23 00:00:00+00', '2026-09-23 00:00:00+00', false, '2026-09-23 07:14:22.889936+00', false, NULL, false, NULL, NULL);
INSERT INTO organisation.people VALUES ('01a0cd1d-8b3f-7486-b38e-4804636662a0', 'owner@example.com', '\x6f776e6572406578616d706c652e636f6d', 'Platform owner', '1970-01-01 00:00:00+00', false, NULL, '2027-01-01 00:00:00+00', '2026-09-23 00:00:00+00', false, '2027-01-01 07:14:30.076107+00', false, NULL, false, NULL, NULL);
INSERT INTO organisation.people VALUES ('31200119-a30a-49ef-b341-b0e8baef9295', 'ada@example.com', '\x616461406578616d706c652e636f6d', 'Ada Lovelace', '2027-01-01 07:14:30+00', false, NULL, '2027-01-01 00:00:00+00', '2027-01-01 00:00:00+00', false, '2027-01-01 07:14:31.101382+00', false, NULL, false, NULL, NULL);
INSERT INTO organisation.people VALUES ('58d75d5b-3881-475d-9d2f-998ff5d91e9c', 'dean@example.com', '\x6465616e406578616d706c652e636f6d', 'Ada Lovelace', '2027-01-01 07:14:30+00', false, NULL, '2027-01-01 00:00:00+00', '2027-01-01 00:00:00+00', false, '2027-01-01 07:14:31.100554+00', false, NULL, false, NULL, NULL);
INSERT INTO organisation.people VALUES ('dc7d0ae7-fc62-4662-b1c0-e84c4b6c2314', 'judy@example.com', '\x6a756479406578616d706c652e636f6d', 'Ada Lovelace', '2027-01-01 07:14:34.440238+00', false, '2027-01-01 07:14:34.440238+00', '2027-01-01 00:00:00+00', '2027-01-01 00:00:00+00', true, '2027-01-01 07:14:34.792531+00', false, NULL, false, NULL, NULL);
INSERT INTO organisation.people VALUES ('dabec36b-a1fb-495c-b5f4-8aeb5629d4c8', 'ken@staff.example', '\x6b656e4073746166662e6578616d706c65', 'Ken Thompson', '2027-01-01 07:14:35.237246+00', false, '2027-01-01 07:14:35.237246+00', '2027-01-01 00:00:00+00', '2027-01-01 00:00:00+00', NULL, '2027-01-01 07:14:36.187369+00', false, NULL, false, NULL, NULL);
INSERT INTO organisation.people VALUES ('01a2d019-bb2b-7252-825f-0a325242a979', '', '\x', 'billing', '2027-01-01 07:14:37.102701+00', false, NULL, NULL, NULL, NULL, '2027-01-01 07:14:37.451816+00', false, NULL, false, NULL, NULL);
INSERT INTO organisation.people VALUES ('e2e0818a-fce8-4cf7-9fbb-4a93079e1192', 'olga@staff.example', '\x6f6c67614073746166662e6578616d706c65', 'Olga Taussky', '2027-01-01 07:14:38.213703+00', false, '2027-01-01 07:14:38.213703+00', NULL, '2027-01-01 00:00:00+00', false, '2027-01-01 07:14:38.24652+00', false, '01a2d019-b325-7100-b30f-eb1b01e4a063', false, NULL, NULL);
INSERT INTO organisation.people VALUES ('d3280ec7-0f04-4a63-8b2f-5cb9105b3885', 'paul@staff.example', '\x7061756c4073746166662e6578616d706c65', 'Paul Baran', '2027-01-01 07:14:38.346914+00', true, '2027-01-01 07:14:38.346914+00', NULL, '2027-01-01 00:00:00+00', false, '2027-01-01 07:14:38.41222+00', false, '01a2d019-b325-7100-b30f-eb1b01e4a063', true, '2027-01-01 07:14:38.346914+00', NULL);
INSERT INTO organisation.people VALUES ('b89ca968-2925-4205-9d7d-6bd84ed77ded', 'mia@example.com', '\x6d6961406578616d706c652e636f6d', 'mia', '2027-01-01 07:14:37.571457+00', false, '2027-01-01 07:14:37.571457+00', NULL, '2027-01-01 00:00:00+00', false, '2027-01-01 07:14:38.535463+00', false, NULL, false, NULL, NULL);
INSERT INTO organisation.people VALUES ('e526286f-6daa-4357-a92b-01b658c2a884', 'noah@example.com', '\x6e6f6168406578616d706c652e636f6d', 'noah', '2027-01-01 07:14:37.571457+00', false, '2027-01-01 07:14:37.571457+00', NULL, '2027-01-01 00:00:00+00', false, '2027-01-01 07:14:38.535463+00', true, NULL, false, NULL, NULL);
INSERT INTO organisation.people VALUES ('bf69b1b1-b3fd-4710-a7e3-f048af4e951c', 'uma@example.com', '\x756d61406578616d706c652e636f6d', 'Ada Lovelace', '2027-01-01 07:14:40+00', false, NULL, '2027-01-01 00:00:00+00', '2027-01-01 00:00:00+00', false, '2027-01-01 07:14:40.229062+00', false, NULL, false, NULL, NULL);
INSERT INTO organisation.people VALUES ('002c59e9-9ffe-48c3-acfb-952649320af2', 'xena@staff.example', '\x78656e614073746166662e6578616d706c65', 'xena', '2027-01-01 07:14:41.676313+00', true, '2027-01-01 07:14:41.676313+00', NULL, '2027-01-01 00:00:00+00', false, '2027-01-01 07:14:41.728275+00', false, '01a2d019-b325-7100-b30f-eb1b01e4a063', true, '2027-01-01 07:14:41.676313+00', NULL);
INSERT INTO organisation.person_words VALUES ('\x706c6174666f726d', '01a0cd1d-8b3f-7486-b38e-4804636662a0', false);
INSERT INTO organisation.person_words VALUES ('\x6f776e6572', '01a0cd1d-8b3f-7486-b38e-4804636662a0', false);
INSERT INTO organisation.person_words VALUES ('\x616461', '3ed980f8-96ca-416d-9888-f72e24e809d4', false);
INSERT INTO organisation.person_words VALUES ('\x6c6f76656c616365', '3ed980f8-96ca-416d-9888-f72e24e809d4', false);
INSERT INTO organisation.person_words VALUES ('\x616461', '58d75d5b-3881-475d-9d2f-998ff5d91e9c', false);
INSERT INTO organisation.person_words VALUES ('\x6c6f76656c616365', '58d75d5b-3881-475d-9d2f-998ff5d91e9c', false);
INSERT INTO organisation.person_words VALUES ('\x616461', '31200119-a30a-49ef-b341-b0e8baef9295', false);
INSERT INTO organisation.person_words VALUES ('\x6c6f76656c616365', '31200119-a30a-49ef-b341-b0e8baef9295', false);
INSERT INTO organisation.person_words VALUES ('\x616461', 'dc7d0ae7-fc62-4662-b1c0-e84c4b6c2314', false);
INSERT INTO organisation.person_words VALUES ('\x6c6f76656c616365', 'dc7d0ae7-fc62-4662-b1c0-e84c4b6c2314', false);
INSERT INTO organisation.person_words VALUES ('\x6b656e', 'dabec36b-a1fb-495c-b5f4-8aeb5629d4c8', false);
INSERT INTO organisation.person_words VALUES ('\x74686f6d70736f6e', 'dabec36b-a1fb-495c-b5f4-8aeb5629d4c8', false);
INSERT INTO organisation.person_words VALUES ('\x62696c6c696e67', '01a2d019-bb2b-7252-825f-0a325242a979', false);
INSERT INTO organisation.person_words VALUES ('\x6d6961', 'b89ca968-2925-4205-9d7d-6bd84ed77ded', false);
INSERT INTO organisation.person_words VALUES ('\x6e6f6168', 'e526286f-6daa-4357-a92b-01b658c2a884', false);
INSERT INTO organisation.person_words VALUES ('\x6f6c6761', 'e2e0818a-fce8-4cf7-9fbb-4a93079e1192', false);
INSERT INTO organisation.person_words VALUES ('\x74617573736b79', 'e2e0818a-fce8-4cf7-9fbb-4a93079e1192', false);
INSERT INTO organisation.person_words VALUES ('\x7061756c', 'd3280ec7-0f04-4a63-8b2f-5cb9105b3885', false);
INSERT INTO organisation.person_words VALUES ('\x626172616e', 'd3280ec7-0f04-4a63-8b2f-5cb9105b3885', false);
INSERT INTO organisation.person_words VALUES ('\x616461', 'bf69b1b1-b3fd-4710-a7e3-f048af4e951c', false);
INSERT INTO organisation.person_words VALUES ('\x6c6f76656c616365', 'bf69b1b1-b3fd-4710-a7e3-f048af4e951c', false);
INSERT INTO organisation.person_words VALUES ('\x78656e61', '002c59e9-9ffe-48c3-acfb-952649320af2', false);
INSERT INTO organisation.requests VALUES ('01a0cd1d-8b3f-7486-b38e-4804636662a0', '01890a5d-ac96-774b-bcce-b302099a8057', 'invitations.create', '\xb80fff0cedfac55dcf183510f107f113d28badd63689ec6c033ea98feadc4c87', '\x0af2010a2430316132643031392d653139382d373061652d396236302d326435633565376565346131122430316132643031392d396531332d373434392d623939662d3132383039626335616632391a116772616365406578616d706c652e636f6d2a077465616368657230013a02656e422430316130636431642d386233662d373438362d623338652d3438303436333636363261304a2431346634313936632d613164312d346466312d623033652d643036343732373637363431520c08e6eae7d90610c8f1edfb025a0c08e6a4ddd90610c8f1edfb02620c08e6a4ddd90610c8f1edfb02c201027631c80101d00101e00101', '2027-01-01 07:14:46.796621+00');
INSERT INTO organisation.resource_keys VALUES ('organisation', 'acme', '01a2d019-b8f6-7232-a422-7be8198a9693', 0, false);
INSERT INTO organisation.resource_keys VALUES ('application', 'wiki', '01a2d019-b9d4-72c0-bd78-55cff09d0cf0', 0, false);
INSERT INTO organisation.resource_keys VALUES ('group_mapping', 'clerks', '01a2d019-bbfa-730c-ada3-5d104d44f1cb', 0, false);
INSERT INTO organisation.resource_keys VALUES ('invitation', 'rita', '01a2d019-bc43-7489-9e8e-89ff659d22f7', 0, false);
INSERT INTO organisation.roles VALUES ('00000000-0000-0000-0000-000000000001', '00000000-0000-0000-0000-000000000000', false, 'owner', 'owner', 'owner', 0, '', false, 1, '2026-09-23 07:14:20.376754+00', '2026-09-23 07:14:20.376754+00', NULL);
INSERT INTO organisation.roles VALUES ('00000000-0000-0000-0000-000000000002', '00000000-0000-0000-0000-000000000000', false, 'admin', 'admin', 'admin', 0, '', false, 1, '2026-09-23 07:14:20.376754+00', '2026-09-23 07:14:20.376754+00', NULL);
INSERT INTO organisation.roles VALUES ('00000000-0000-0000-0000-000000000003', '00000000-0000-0000-0000-000000000000', false, 'approver', 'approver', 'approver', 0, '', false, 1, '2026-09-23 07:14:20.376754+00', '2026-09-23 07:14:20.376754+00', NULL);
INSERT INTO organisation.roles VALUES ('00000000-0000-0000-0000-000000000004', '00000000-0000-0000-0000-000000000000', false, 'user', 'user', 'user', 0, '', true, 1, '2026-09-23 07:14:20.376754+00', '2026-09-23 07:14:20.376754+00', NULL);
INSERT INTO organisation.roles VALUES ('00000000-0000-0000-0000-000000000005', '00000000-0000-0000-0000-000000000000', false, 'support', 'support', 'support', 0, '', false, 1, '2026-09-23 07:14:20.376754+00', '2026-09-23 07:14:20.376754+00', NULL);
INSERT INTO organisation.roles VALUES ('00000000-0000-0000-0000-000000000006', '00000000-0000-0000-0000-000000000006', false, 'helpdesk', 'helpdesk', 'helpdesk', 0, '', false, 1, '2026-09-23 07:14:20.376754+00', '2026-09-23 07:14:20.376754+00', NULL);
INSERT INTO organisation.roles VALUES ('00000000-0000-0000-0000-000000000007', '00000000-0000-0000-0000-000000000007', false, 'auditor', 'auditor', 'auditor', 0, '', false, 1, '2026-09-23 07:14:20.376754+00', '2026-09-23 07:14:20.376754+00', NULL);
INSERT INTO organisation.roles VALUES ('01a0cd1d-952b-7456-a502-4904383df266', '1059d4f8-5e36-87d6-a1da-dbdb90c15833', true, 'user', 'user', 'user', 0, '', false, 1, '2026-09-23 07:14:23.084635+00', '2026-09-23 07:14:23.084635+00', NULL);
INSERT INTO organisation.roles VALUES ('01a0cd1d-9568-7780-b3a1-19b45e77d9f6', '1059d4f8-5e36-87d6-a1da-dbdb90c15833', true, 'chief', 'chief', 'chief', 0, '', false, 1, '2026-09-23 07:14:23.208774+00', '2026-09-23 07:14:23.208774+00', true);
INSERT INTO organisation.roles VALUES ('01a2d019-9e4d-71ae-915f-fdc6594ae9ef', '01a2d019-9d90-7452-996d-7e0940613dfc', false, 'teacher', 'teacher', 'teacher', 9, '', false, 1, '2027-01-01 07:14:29.581398+00', '2027-01-01 07:14:29.581398+00', NULL);
INSERT INTO organisation.roles VALUES ('01a2d019-a5dd-70a7-b8e6-c0d5e03aefbf', '01a2d019-a5c7-72f6-bc70-5a355dea5e36', true, 'clerk', 'clerk', 'clerk', 0, '', false, 1, '2027-01-01 07:14:31.495449+00', '2027-01-01 07:14:31.495449+00', NULL);
INSERT INTO organisation.roles VALUES ('01a2d019-b4af-72fc-a01b-238afa71faa1', '01a2d019-a5c7-72f6-bc70-5a355dea5e36', true, 'auditor', 'auditor', 'auditor', 0, '', false, 1, '2027-01-01 07:14:35.31171+00', '2027-01-01 07:14:35.31171+00', NULL);
INSERT INTO organisation.roles VALUES ('01a2d019-b98e-71ca-83d2-255b261cfda2', '01a2d019-b8f6-7232-a422-7be8198a9693', false, 'clerk', 'clerk', 'clerk', 9, '', false, 1, '2027-01-01 07:14:36.558159+00', '2027-01-01 07:14:36.558159+00', NULL);
INSERT INTO organisation.roles VALUES ('01a2d019-b9e0-7617-af53-142136118fbd', '01a2d019-b9d4-72c0-bd78-55cff09d0cf0', true, 'user', 'user', 'user', 0, '', false, 1, '2027-01-01 07:14:36.628397+00', '2027-01-01 07:14:36.628397+00', NULL);
INSERT INTO organisation.roles VALUES ('01a2d019-ba3c-7572-a297-118518ccd5b4', '01a2d019-b9d4-72c0-bd78-55cff09d0cf0', true, 'editor', 'editor', 'editor', 0, 'pages.edit', false, 1, '2027-01-01 07:14:36.732326+00', '2027-01-01 07:14:36.732326+00', NULL);
INSERT INTO organisation.root_deletions VALUES ('01a2d019-cee4-7767-b710-2f09ebaa7c2c', 2, true, '2027-01-01 07:14:42.355174+00', '2027-01-08 07:14:42.355174+00', NULL, NULL);
INSERT INTO organisation.webhook_endpoints VALUES ('01a2d019-a5c7-72f6-bc70-5a355dea5e36', 'organisation.callbacks', '01a2d019-9d90-7452-996d-7e0940613dfc', '2027-01-01 07:14:32.891022+00', NULL, '2027-01-01 07:14:32.891022+00', 'the application answered 410: it does not want this callback');
INSERT INTO organisation.webhook_endpoints VALUES ('01a2d019-b9d4-72c0-bd78-55cff09d0cf0', 'organisation.access-callbacks', '01a2d019-b8f6-7232-a422-7be8198a9693', '2027-01-01 07:14:39.424181+00', '2027-01-01 07:14:39.25616+00', '2027-01-01 07:14:39.424181+00', 'the application answered 410: it does not want this callback');
SELECT pg_catalog.setval('organisation.feed_queue_id_seq', 80, true);
SELECT pg_catalog.setval('organisation.group_queue_id_seq', 9, true);
SELECT pg_catalog.setval('organisation.older_process_seen_at', 1, false);
SELECT pg_catalog.setval('organisation.outbox_position_seq', 116, true);
ALTER TABLE ONLY organisation.access_requests
    ADD CONSTRAINT access_requests_pkey PRIMARY KEY (id);
ALTER TABLE ONLY organisation.access_review_items
    ADD CONSTRAINT access_review_items_pkey PRIMARY KEY (review_id, id);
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
ALTER TABLE ONLY organisation.callback_rotations
    ADD CONSTRAINT callback_rotations_pkey PRIMARY KEY (application_id);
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
CREATE INDEX directories_domains ON organisation.directories USING gin (string_to_array(domains, ' '::text)) WITH (fastupdate=off);
CREATE INDEX directories_mass_removal ON organisation.directories USING btree (mass_removal_at) WHERE (mass_removal_at IS NOT NULL);
CREATE INDEX directories_unchecked ON organisation.directories USING btree (unchecked_after) WHERE (unchecked_after IS NOT NULL);
CREATE UNIQUE INDEX directory_groups_name ON organisation.directory_groups USING btree (directory_id, folded_name);
CREATE INDEX event_log_unnumbered ON organisation.event_log USING btree (id) WHERE (number IS NULL);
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
CREATE INDEX invitations_email ON organisation.invitations USING btree (organisation_id, email, id);
CREATE INDEX invitations_expiry ON organisation.invitations USING btree (expires_at) WHERE ((state)::text = 'pending'::text);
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
CREATE INDEX organisations_name ON organisation.organisations USING btree (parent_id, search_name, id);
CREATE INDEX organisations_parent ON organisation.organisations USING btree (parent_id, id);
CREATE INDEX organisations_password_accounts ON organisation.organisations USING btree (password_accounts) WHERE (password_accounts > 1);
CREATE INDEX organisations_phone_number ON organisation.organisations USING btree (phone_number) WHERE (phone_number > 1);
CREATE INDEX organisations_sign_in_factor ON organisation.organisations USING btree (sign_in_factor) WHERE (sign_in_factor > 1);
CREATE INDEX orphaned_accounts_next ON organisation.orphaned_accounts USING btree (organisation_id, attempts);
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
CREATE TRIGGER note_older_process BEFORE INSERT OR UPDATE ON organisation.outbox FOR EACH STATEMENT WHEN ((current_setting('application_name'::text) ~ '^usher-(identity|organisation|notification)( 0[.]3[.].*)?$'::text)) EXECUTE FUNCTION organisation.note_older_process();
ALTER TABLE ONLY organisation.access_requests
    ADD CONSTRAINT access_requests_organisation_id_fkey FOREIGN KEY (organisation_id) REFERENCES organisation.organisations(id);
ALTER TABLE ONLY organisation.access_review_items
    ADD CONSTRAINT access_review_items_review_id_fkey FOREIGN KEY (review_id) REFERENCES organisation.access_reviews(id) ON DELETE CASCADE;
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
