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
CREATE TABLE organisations (
    id uuid NOT NULL PRIMARY KEY,
    parent_id uuid REFERENCES organisations (id),
    depth integer NOT NULL,
    root_id uuid NOT NULL,
    display_name varchar(200) NOT NULL,
    search_name bytea NOT NULL,
    -- Its identifier in another system. It may be empty.
    external_id varchar(64) NOT NULL DEFAULT '',
    archived_by uuid,
    allowed_domains text NOT NULL DEFAULT '',
    approval_required boolean NOT NULL DEFAULT false,
    default_role varchar(64) NOT NULL DEFAULT '',
    existing_account varchar(16) NOT NULL DEFAULT 'inherit',
    version integer NOT NULL,
    created_at timestamptz NOT NULL,
    updated_at timestamptz NOT NULL
, required_fields varchar(64) NOT NULL DEFAULT '', help_text text NOT NULL DEFAULT '', colour varchar(7) NOT NULL DEFAULT '', time_zone varchar(64) NOT NULL DEFAULT '', logo_id uuid, life_hours integer NOT NULL DEFAULT 0, sign_in_factor integer NOT NULL DEFAULT 0, is_factor_exception boolean NOT NULL DEFAULT false, phone_number integer NOT NULL DEFAULT 0, is_phone_exception boolean NOT NULL DEFAULT false, password_accounts integer NOT NULL DEFAULT 0, is_password_exception boolean NOT NULL DEFAULT false, minimum_factor integer NOT NULL DEFAULT 0, minimum_phone integer NOT NULL DEFAULT 0, minimum_passwords integer NOT NULL DEFAULT 0, reply_to_inviter boolean NOT NULL DEFAULT false, delegates_external_ids boolean NOT NULL DEFAULT false);
CREATE TABLE organisation_ancestors (
    organisation_id uuid NOT NULL REFERENCES organisations (id),
    ancestor_id uuid NOT NULL,
    distance integer NOT NULL,
    PRIMARY KEY (organisation_id, ancestor_id)
);
CREATE TABLE organisation_words (
    word bytea NOT NULL,
    organisation_id uuid NOT NULL REFERENCES organisations (id) ON DELETE CASCADE, is_stale boolean NOT NULL DEFAULT true,
    PRIMARY KEY (word, organisation_id)
);
CREATE TABLE people (
    user_id uuid NOT NULL PRIMARY KEY,
    email varchar(254) NOT NULL,
    search_email bytea NOT NULL,
    display_name varchar(200) NOT NULL,
    -- The time at which the identity service had this name and address. An older copy never replaces a newer one.
    as_of timestamptz NOT NULL,
    is_suspended boolean NOT NULL DEFAULT false,
    -- The time of the account change that is_suspended comes from. Access tokens say nothing about it.
    suspension_as_of timestamptz
, last_sign_in_on timestamptz, observed_since timestamptz, has_mfa boolean, sign_in_as_of timestamptz NOT NULL DEFAULT '1970-01-01T00:00:00+00:00', is_email_unverified boolean NOT NULL DEFAULT false, provisioned_by uuid, is_deactivated boolean NOT NULL DEFAULT false, suspended_at timestamptz, erasing_until timestamptz);
CREATE TABLE person_words (
    word bytea NOT NULL,
    user_id uuid NOT NULL REFERENCES people (user_id) ON DELETE CASCADE, is_stale boolean NOT NULL DEFAULT true,
    PRIMARY KEY (word, user_id)
);
CREATE TABLE roles (
    id uuid NOT NULL PRIMARY KEY,
    owner_id uuid NOT NULL,
    is_application_role boolean NOT NULL,
    key varchar(64) NOT NULL,
    folded_key varchar(64) NOT NULL,
    display_name varchar(200) NOT NULL,
    permissions bigint NOT NULL,
    -- Permissions that an application has defined for its own role, separated by spaces.
    application_permissions text NOT NULL DEFAULT '',
    invitable boolean NOT NULL,
    version integer NOT NULL,
    created_at timestamptz NOT NULL,
    updated_at timestamptz NOT NULL
, given_below boolean);
CREATE TABLE memberships (
    subject_id uuid NOT NULL,
    organisation_id uuid NOT NULL REFERENCES organisations (id),
    id uuid NOT NULL,
    search_name bytea NOT NULL,
    state varchar(16) NOT NULL DEFAULT 'active',
    -- The account itself is suspended, at the identity service.
    is_account_suspended boolean NOT NULL DEFAULT false,
    is_service_account boolean NOT NULL DEFAULT false,
    valid_from timestamptz,
    expires_at timestamptz,
    next_change_at timestamptz,
    version integer NOT NULL DEFAULT 1,
    created_at timestamptz NOT NULL, lacks_consent boolean NOT NULL DEFAULT false, last_name_key bytea NOT NULL DEFAULT '', updated_at timestamptz,
    -- It serves the list of a subject's memberships, too. With an index of its own for that PostgreSQL
    -- looked for one membership there, and read all that the subject has.
    PRIMARY KEY (subject_id, organisation_id)
);
CREATE TABLE membership_roles (
    subject_id uuid NOT NULL,
    organisation_id uuid NOT NULL,
    -- A role is not deleted while it is held.
    role_id uuid NOT NULL REFERENCES roles (id) ON DELETE RESTRICT, is_from_group boolean NOT NULL DEFAULT false,
    PRIMARY KEY (subject_id, organisation_id, role_id),
    FOREIGN KEY (subject_id, organisation_id)
        REFERENCES memberships (subject_id, organisation_id) ON DELETE CASCADE
);
CREATE TABLE applications (
    id uuid NOT NULL PRIMARY KEY,
    organisation_id uuid NOT NULL REFERENCES organisations (id),
    display_name varchar(200) NOT NULL,
    redirect_urls text NOT NULL,
    callback_hosts text NOT NULL,
    default_role_id uuid NOT NULL REFERENCES roles (id),
    assign_on_invite boolean NOT NULL,
    secret_generation integer NOT NULL,
    -- How the application signs people in with OpenID Connect.
    is_public boolean NOT NULL,
    is_open boolean NOT NULL,
    is_organisation_needed boolean NOT NULL,
    logout_urls text NOT NULL,
    initiate_login_url text NOT NULL,
    backchannel_logout_url text NOT NULL,
    id_token_algorithm varchar(8) NOT NULL,
    scopes text NOT NULL,
    client_secret_hash bytea,
    earlier_client_secret_hash bytea,
    earlier_client_secret_expires_at timestamptz,
    version integer NOT NULL,
    created_at timestamptz NOT NULL,
    updated_at timestamptz NOT NULL
, for_organisations_below boolean NOT NULL DEFAULT true, has_id_token_claims boolean NOT NULL DEFAULT false, has_jwt_access_tokens boolean NOT NULL DEFAULT false, api_application_id uuid, has_registration boolean NOT NULL DEFAULT false, has_directory_registration boolean NOT NULL DEFAULT false, access_url text NOT NULL DEFAULT '', registration_closed_at timestamptz, chosen_callback_secret bytea, subject_source text NOT NULL DEFAULT '', indexed_name text NOT NULL DEFAULT '', has_organisations_claim boolean NOT NULL DEFAULT false, chosen_client_id text);
CREATE TABLE application_access (
    subject_id uuid NOT NULL,
    organisation_id uuid NOT NULL,
    application_id uuid NOT NULL REFERENCES applications (id) ON DELETE CASCADE,
    role_id uuid NOT NULL REFERENCES roles (id) ON DELETE RESTRICT,
    created_at timestamptz NOT NULL, is_from_group boolean NOT NULL DEFAULT false, granted_at timestamptz,
    PRIMARY KEY (subject_id, organisation_id, application_id, role_id),
    -- Whoever leaves an organisation leaves its applications.
    FOREIGN KEY (subject_id, organisation_id)
        REFERENCES memberships (subject_id, organisation_id) ON DELETE CASCADE
);
CREATE TABLE invitations (
    id uuid NOT NULL PRIMARY KEY,
    organisation_id uuid NOT NULL REFERENCES organisations (id),
    email varchar(254) NOT NULL,
    display_name varchar(200) NOT NULL,
    first_name varchar(200) NOT NULL DEFAULT '',
    last_name varchar(200) NOT NULL DEFAULT '',
    search_name bytea NOT NULL,
    institution varchar(200) NOT NULL DEFAULT '',
    locale varchar(35) NOT NULL,
    roles text NOT NULL,
    application_id uuid,
    membership_valid_from timestamptz,
    membership_expires_at timestamptz,
    personal_message text NOT NULL DEFAULT '',
    source_id varchar(200) NOT NULL DEFAULT '',
    callback_url text NOT NULL DEFAULT '',
    inviter_id uuid NOT NULL,
    inviter_kind varchar(16) NOT NULL,
    invitee_id uuid NOT NULL,
    state varchar(16) NOT NULL,
    issue integer NOT NULL,
    access_request_id uuid,
    -- How its newest mail fares.
    delivery_state varchar(16),
    delivery_reason varchar(64) NOT NULL DEFAULT '',
    delivery_changed_at timestamptz,
    delivery_version integer NOT NULL DEFAULT 0,
    version integer NOT NULL DEFAULT 1,
    remind_at timestamptz,
    expires_at timestamptz NOT NULL,
    created_at timestamptz NOT NULL,
    updated_at timestamptz NOT NULL,
    deleted_at timestamptz
, application_roles text NOT NULL DEFAULT '', phone varchar(16) NOT NULL DEFAULT '', mail_event_id uuid, mail_event_issue integer NOT NULL DEFAULT 0, reconcile_at timestamptz, last_name_key bytea NOT NULL DEFAULT '', needs_link boolean NOT NULL DEFAULT false, platform_callback_hash bytea);
CREATE TABLE invitation_words (
    organisation_id uuid NOT NULL,
    word bytea NOT NULL,
    invitation_id uuid NOT NULL REFERENCES invitations (id) ON DELETE CASCADE, is_stale boolean NOT NULL DEFAULT true,
    PRIMARY KEY (organisation_id, word, invitation_id)
);
CREATE TABLE invitation_imports (
    id uuid NOT NULL PRIMARY KEY,
    organisation_id uuid NOT NULL REFERENCES organisations (id),
    file_name varchar(200) NOT NULL,
    state varchar(16) NOT NULL,
    stop_reason varchar(64) NOT NULL,
    inviter_id uuid NOT NULL,
    inviter_kind varchar(16) NOT NULL,
    ignored_columns text NOT NULL,
    unchecked_rows integer NOT NULL,
    invitable_rows integer NOT NULL,
    invited_rows integer NOT NULL,
    existing_rows integer NOT NULL,
    differing_rows integer NOT NULL,
    refused_rows integer NOT NULL,
    -- The number of batches that were begun, and when the next one is due.
    batches integer NOT NULL,
    next_batch_at timestamptz,
    paused_until timestamptz,
    created_at timestamptz NOT NULL,
    expires_at timestamptz NOT NULL
, skipped_lines text NOT NULL DEFAULT '', skipped_line_count integer NOT NULL DEFAULT 0, unknown_languages text NOT NULL DEFAULT '', notices bytea);
CREATE TABLE invitation_import_rows (
    id uuid NOT NULL PRIMARY KEY,
    import_id uuid NOT NULL REFERENCES invitation_imports (id) ON DELETE CASCADE,
    line integer NOT NULL,
    email text NOT NULL,
    display_name text NOT NULL,
    -- The invitation that the row describes, as a protobuf message.
    content bytea NOT NULL,
    state varchar(16) NOT NULL,
    invitation_id uuid,
    reason varchar(64) NOT NULL,
    wrong_column varchar(32) NOT NULL,
    message text NOT NULL
, roles text NOT NULL DEFAULT '', needs_confirmation boolean NOT NULL DEFAULT false, organisation_name text NOT NULL DEFAULT '', reserved_role text NOT NULL DEFAULT '', reserved_for text NOT NULL DEFAULT '', time_zone text NOT NULL DEFAULT '', application_role_names text NOT NULL DEFAULT '');
CREATE TABLE access_requests (
    id uuid NOT NULL PRIMARY KEY,
    organisation_id uuid NOT NULL REFERENCES organisations (id),
    requester_id uuid NOT NULL,
    -- Who asked for it, if it was not the requester.
    proposed_by uuid,
    roles text NOT NULL,
    application_id uuid,
    invitation_id uuid,
    target varchar(128) NOT NULL,
    reason text NOT NULL,
    state varchar(16) NOT NULL,
    overdue boolean NOT NULL,
    no_approvers boolean NOT NULL,
    decided_by uuid,
    decision_reason text NOT NULL,
    created_at timestamptz NOT NULL,
    remind_at timestamptz NOT NULL,
    due_at timestamptz NOT NULL,
    expires_at timestamptz NOT NULL,
    decided_at timestamptz,
    next_change_at timestamptz
);
CREATE TABLE audit_records (
    id uuid NOT NULL PRIMARY KEY,
    sequence bigint,
    at timestamptz NOT NULL,
    actor_id uuid,
    actor_kind varchar(16) NOT NULL,
    on_behalf_of uuid,
    action varchar(64) NOT NULL,
    refusal varchar(64) NOT NULL,
    organisation_id uuid,
    target_kind varchar(32) NOT NULL,
    target_id uuid,
    invitation_id uuid,
    access_request_id uuid,
    details text NOT NULL,
    previous_hash bytea,
    hash bytea
);
CREATE TABLE audit_chain (
    id integer NOT NULL PRIMARY KEY,
    sequence bigint NOT NULL,
    hash bytea NOT NULL
);
CREATE TABLE migrations (sql text NOT NULL);
CREATE TABLE logos (
    id uuid NOT NULL PRIMARY KEY,
    png bytea NOT NULL
);
CREATE TABLE removals (
    subject_id uuid NOT NULL,
    organisation_id uuid NOT NULL,
    state varchar(16) NOT NULL,
    is_service_account boolean NOT NULL,
    roles text NOT NULL,
    application_roles text NOT NULL,
    valid_from timestamptz,
    expires_at timestamptz,
    joined_at timestamptz NOT NULL,
    removed_by uuid NOT NULL,
    removed_at timestamptz NOT NULL, lacks_consent boolean NOT NULL DEFAULT false,
    PRIMARY KEY (subject_id, organisation_id)
);
CREATE TABLE directories (
    id uuid NOT NULL PRIMARY KEY,
    version integer NOT NULL,
    domains text NOT NULL
, display_name text NOT NULL DEFAULT '', mass_removal_at timestamptz, mass_removal_people integer NOT NULL DEFAULT 0, unchecked_after uuid);
CREATE TABLE formats (
        format integer NOT NULL PRIMARY KEY,
        sql text NOT NULL,
        version text NOT NULL,
        oldest_reader integer NOT NULL
    );
CREATE TABLE removed_applications (
    id uuid NOT NULL PRIMARY KEY,
    organisation_id uuid NOT NULL,
    access_url text NOT NULL,
    secret_generation integer NOT NULL,
    chosen_callback_secret bytea,
    removed_at timestamptz NOT NULL
, subject_source text NOT NULL DEFAULT '');
CREATE TABLE webhook_endpoints (
    application_id uuid NOT NULL,
    queue text NOT NULL,
    root_id uuid NOT NULL,
    attempted_at timestamptz NOT NULL,
    delivered_at timestamptz,
    failing_since timestamptz,
    error text NOT NULL,
    PRIMARY KEY (application_id, queue)
);
CREATE TABLE failed_callbacks (
    id uuid NOT NULL PRIMARY KEY,
    application_id uuid NOT NULL,
    kind text NOT NULL,
    user_id uuid,
    invitation_id uuid,
    queue text NOT NULL,
    routing_key text NOT NULL,
    payload bytea NOT NULL,
    attempts integer NOT NULL,
    error text NOT NULL,
    created_at timestamptz NOT NULL,
    failed_at timestamptz NOT NULL,
    is_resent boolean NOT NULL DEFAULT false
);
CREATE TABLE feed_entries (
    sequence bigint NOT NULL PRIMARY KEY,
    at timestamptz NOT NULL,
    kind varchar(32) NOT NULL,
    organisation_id uuid NOT NULL,
    subject_id uuid,
    resource_id uuid,
    left_id uuid,
    needs_listing boolean NOT NULL,
    is_gone boolean NOT NULL,
    directory_id uuid
);
CREATE TABLE onboardings (
    organisation_id uuid NOT NULL PRIMARY KEY REFERENCES organisations (id),
    account_id uuid NOT NULL,
    invitation_id uuid NOT NULL,
    has_had_owner boolean NOT NULL
);
CREATE TABLE resource_keys (
    kind text NOT NULL,
    key text NOT NULL,
    resource_id uuid NOT NULL, secret_version integer NOT NULL DEFAULT 0, is_protected boolean NOT NULL DEFAULT false,
    PRIMARY KEY (kind, key)
);
CREATE TABLE former_subjects (
    subject text NOT NULL,
    source text NOT NULL,
    user_id uuid NOT NULL,
    erased_at timestamptz,
    PRIMARY KEY (subject, source)
);
CREATE TABLE imported_memberships (
    subject_id uuid NOT NULL,
    organisation_id uuid NOT NULL,
    roles text NOT NULL,
    PRIMARY KEY (subject_id, organisation_id)
);
CREATE TABLE imported_roles (
    owner_id uuid NOT NULL,
    folded_key text NOT NULL,
    PRIMARY KEY (owner_id, folded_key)
);
CREATE TABLE directory_groups (
    id uuid NOT NULL PRIMARY KEY,
    directory_id uuid NOT NULL,
    display_name text NOT NULL,
    folded_name text NOT NULL,
    external_id text NOT NULL,
    member_count integer NOT NULL,
    created_at timestamptz NOT NULL,
    updated_at timestamptz NOT NULL
);
CREATE TABLE group_members (
    group_id uuid NOT NULL REFERENCES directory_groups (id) ON DELETE CASCADE,
    user_id uuid NOT NULL,
    PRIMARY KEY (user_id, group_id)
);
CREATE TABLE group_mappings (
    id uuid NOT NULL PRIMARY KEY,
    directory_id uuid NOT NULL,
    group_name text NOT NULL,
    folded_name text NOT NULL,
    group_id uuid REFERENCES directory_groups (id) ON DELETE SET NULL,
    organisation_id uuid NOT NULL REFERENCES organisations (id),
    roles text NOT NULL,
    version integer NOT NULL
, disabled_group_id uuid REFERENCES directory_groups (id) ON DELETE SET NULL);
CREATE TABLE mapped_applications (
    mapping_id uuid NOT NULL REFERENCES group_mappings (id) ON DELETE CASCADE,
    application_id uuid NOT NULL REFERENCES applications (id) ON DELETE CASCADE,
    roles text NOT NULL,
    PRIMARY KEY (mapping_id, application_id)
);
CREATE TABLE group_mapping_changes (
    id uuid NOT NULL PRIMARY KEY,
    directory_id uuid NOT NULL,
    mapping_id uuid NOT NULL,
    position integer NOT NULL,
    changed_at timestamptz NOT NULL,
    mapping bytea NOT NULL,
    is_deletion boolean NOT NULL,
    resource_key text,
    losing integer NOT NULL
, organisation_id uuid);
CREATE TABLE lapsed_memberships (
    subject_id uuid NOT NULL,
    organisation_id uuid NOT NULL,
    is_suspended boolean NOT NULL,
    application_roles text NOT NULL,
    ended_at timestamptz NOT NULL,
    PRIMARY KEY (subject_id, organisation_id)
);
CREATE TABLE directory_losses (
    directory_id uuid NOT NULL,
    user_id uuid NOT NULL,
    lost_at timestamptz NOT NULL,
    PRIMARY KEY (directory_id, user_id)
);
CREATE TABLE ownerless_roots (
    organisation_id uuid NOT NULL PRIMARY KEY,
    directory_id uuid NOT NULL,
    since timestamptz NOT NULL
);
CREATE TABLE feed_queue (
    id integer NOT NULL PRIMARY KEY,
    kind varchar(32) NOT NULL,
    organisation_id uuid NOT NULL,
    subject_id uuid,
    resource_id uuid,
    left_id uuid,
    needs_listing boolean NOT NULL DEFAULT false,
    directory_id uuid
);
CREATE TABLE group_queue (
    id integer NOT NULL PRIMARY KEY,
    directory_id uuid NOT NULL,
    user_id uuid NOT NULL,
    is_deactivation boolean NOT NULL DEFAULT false,
    was_active boolean NOT NULL DEFAULT false,
    queued_at timestamptz NOT NULL
, deactivated_at timestamptz);
CREATE TABLE mail_queue (
    id uuid NOT NULL PRIMARY KEY,
    kind varchar(16) NOT NULL,
    invitation_id uuid NOT NULL,
    issue integer NOT NULL,
    organisation_id uuid NOT NULL,
    root_id uuid NOT NULL,
    is_bulk boolean NOT NULL,
    is_resend boolean NOT NULL,
    traceparent text,
    created_at timestamptz NOT NULL,
    extended_at timestamptz NOT NULL,
    extend_at timestamptz,
    released_at timestamptz
);
CREATE TABLE repairs (
    id uuid NOT NULL PRIMARY KEY,
    kind varchar(16) NOT NULL,
    due_at timestamptz NOT NULL,
    has_failed boolean NOT NULL,
    conflict_since timestamptz
);
CREATE TABLE mail_progress (
    is_bulk boolean NOT NULL PRIMARY KEY,
    version bigint NOT NULL,
    last_root_id uuid NOT NULL,
    overtaken_until timestamptz NOT NULL,
    moved_at timestamptz NOT NULL,
    recent double precision NOT NULL,
    measured double precision NOT NULL,
    measured_since timestamptz NOT NULL
);
CREATE TABLE settlement_queue (
    change_id uuid NOT NULL,
    subject_id uuid NOT NULL,
    organisation_id uuid NOT NULL,
    due_at timestamptz NOT NULL,
    PRIMARY KEY (change_id, subject_id, organisation_id)
);
CREATE TABLE root_deletions (
    organisation_id uuid NOT NULL PRIMARY KEY,
    root_version integer NOT NULL,
    erases_accounts boolean NOT NULL,
    created_at timestamptz NOT NULL,
    due_at timestamptz NOT NULL,
    attempted_at timestamptz,
    finished_at timestamptz
);
CREATE TABLE orphaned_accounts (
    organisation_id uuid NOT NULL REFERENCES root_deletions (organisation_id) ON DELETE CASCADE,
    user_id uuid NOT NULL,
    attempts integer NOT NULL,
    provisioned_by uuid,
    PRIMARY KEY (organisation_id, user_id)
);
CREATE TABLE application_words (
    word bytea NOT NULL,
    application_id uuid NOT NULL REFERENCES applications (id) ON DELETE CASCADE,
    is_stale boolean NOT NULL,
    PRIMARY KEY (word, application_id)
);
CREATE TABLE callback_rotations (
    application_id uuid NOT NULL PRIMARY KEY,
    generation integer NOT NULL,
    secret bytea NOT NULL,
    earlier_generation integer NOT NULL,
    earlier_secret bytea NOT NULL,
    earlier_expires_at timestamptz
);
CREATE TABLE audit_facts (
    target_id uuid NOT NULL,
    organisation_id uuid NOT NULL,
    kind varchar(16) NOT NULL,
    record_id uuid NOT NULL,
    at timestamptz NOT NULL,
    PRIMARY KEY (target_id, organisation_id, kind)
);
CREATE TABLE pruned_locales (
    user_id uuid NOT NULL PRIMARY KEY,
    locale text NOT NULL
);
CREATE TABLE access_reviews (
    id uuid NOT NULL PRIMARY KEY,
    organisation_id uuid NOT NULL,
    is_recursive boolean NOT NULL,
    application_id uuid,
    application_name text NOT NULL,
    starter_id uuid NOT NULL,
    state varchar(16) NOT NULL,
    repeat_months integer NOT NULL,
    version integer NOT NULL,
    created_at timestamptz NOT NULL,
    due_at timestamptz NOT NULL,
    closed_at timestamptz,
    scan_at timestamptz,
    scan_organisation_id uuid,
    scan_after uuid,
    feed_position bigint NOT NULL,
    step_at timestamptz,
    ask_after uuid,
    remind_after uuid,
    reminded_at timestamptz,
    reported_at timestamptz
);
CREATE TABLE access_review_items (
    review_id uuid NOT NULL REFERENCES access_reviews (id) ON DELETE CASCADE,
    id uuid NOT NULL,
    organisation_id uuid NOT NULL,
    subject_id uuid NOT NULL,
    reviewer_organisation_id uuid,
    reviewer_id uuid,
    priority bytea NOT NULL,
    rights bytea NOT NULL,
    decision varchar(16) NOT NULL,
    decider_id uuid,
    decided_at timestamptz,
    is_outdated boolean NOT NULL,
    PRIMARY KEY (review_id, id)
);
CREATE TABLE event_log (
    id uuid NOT NULL PRIMARY KEY,
    number bigint UNIQUE,
    nonce bigint,
    routing_key text NOT NULL,
    subject uuid NOT NULL,
    payload bytea NOT NULL,
    traceparent text,
    created_at timestamptz NOT NULL
);
CREATE TABLE event_log_bounds (
    id integer NOT NULL PRIMARY KEY,
    last_number bigint NOT NULL,
    pruned_number bigint NOT NULL,
    pruned_nonce bigint NOT NULL
);
CREATE TABLE sent_events (
    id uuid NOT NULL PRIMARY KEY,
    queue text NOT NULL,
    routing_key text NOT NULL,
    subject uuid NOT NULL,
    payload bytea NOT NULL,
    created_at timestamptz NOT NULL,
    due_at timestamptz NOT NULL,
    overdue_at timestamptz NOT NULL
);
CREATE TABLE event_cursors (
    source text NOT NULL PRIMARY KEY,
    number bigint NOT NULL,
    nonce bigint NOT NULL,
    epoch bigint NOT NULL,
    gaps bigint NOT NULL
);
CREATE TABLE missed_events (
    consumer text NOT NULL,
    event_id uuid NOT NULL,
    source text NOT NULL,
    event bytea NOT NULL,
    created_at timestamptz NOT NULL,
    is_urgent boolean NOT NULL,
    available_at timestamptz NOT NULL,
    attempts integer NOT NULL,
    PRIMARY KEY (consumer, event_id)
);
CREATE TABLE full_sync (
    id integer NOT NULL PRIMARY KEY,
    due_at timestamptz,
    gaps bigint NOT NULL,
    has_older_process boolean NOT NULL,
    run bigint NOT NULL,
    restore_run bigint NOT NULL,
    after_id uuid
);
CREATE TABLE known_broker (
    id integer NOT NULL PRIMARY KEY,
    fingerprint bytea NOT NULL
);
CREATE INDEX outbox_due ON outbox (available_at, id) WHERE dead IS NULL;
CREATE INDEX outbox_oldest ON outbox (created_at) WHERE dead IS NULL;
CREATE INDEX inbox_handled_at ON inbox (handled_at);
CREATE INDEX attempts_updated_at ON attempts (updated_at);
CREATE INDEX requests_created_at ON requests (created_at);
CREATE INDEX outbox_ahead ON outbox (subject) WHERE dead IS NULL AND attempts = 0;
CREATE INDEX organisations_parent ON organisations (parent_id, id);
CREATE INDEX organisations_name ON organisations (parent_id, search_name, id);
CREATE INDEX organisations_by_name ON organisations (search_name, id);
CREATE UNIQUE INDEX organisations_external_id ON organisations (root_id, external_id)
    WHERE external_id <> '';
CREATE INDEX organisation_ancestors_ancestor ON organisation_ancestors (ancestor_id, organisation_id);
CREATE INDEX organisation_words_organisation ON organisation_words (organisation_id);
CREATE INDEX people_email ON people (email);
CREATE INDEX people_search_email ON people (search_email);
CREATE INDEX person_words_user ON person_words (user_id);
CREATE UNIQUE INDEX roles_key ON roles (owner_id, folded_key);
CREATE INDEX roles_owner ON roles (owner_id, id);
CREATE UNIQUE INDEX memberships_organisation ON memberships (organisation_id, id);
CREATE INDEX memberships_name ON memberships (organisation_id, search_name, id);
CREATE INDEX memberships_suspended ON memberships (organisation_id, id)
    WHERE state = 'suspended' OR is_account_suspended;
CREATE INDEX memberships_suspended_name ON memberships (organisation_id, search_name, id)
    WHERE state = 'suspended' OR is_account_suspended;
CREATE INDEX memberships_bounded ON memberships (organisation_id, id) WHERE next_change_at IS NOT NULL;
CREATE INDEX memberships_bounded_name ON memberships (organisation_id, search_name, id)
    WHERE next_change_at IS NOT NULL;
CREATE INDEX memberships_due ON memberships (next_change_at) WHERE next_change_at IS NOT NULL;
CREATE INDEX membership_roles_holders ON membership_roles (role_id, organisation_id);
CREATE INDEX applications_organisation ON applications (organisation_id, id);
CREATE INDEX application_access_users
    ON application_access (application_id, organisation_id, subject_id);
CREATE INDEX application_access_role ON application_access (role_id);
CREATE UNIQUE INDEX invitations_one_pending ON invitations (organisation_id, email)
    WHERE state = 'pending';
CREATE INDEX invitations_expiry ON invitations (expires_at) WHERE state = 'pending';
CREATE INDEX invitations_reminder ON invitations (remind_at) WHERE state = 'pending';
CREATE INDEX invitations_organisation ON invitations (organisation_id, id);
CREATE INDEX invitations_email ON invitations (organisation_id, email, id);
CREATE INDEX invitations_inviter ON invitations (inviter_id, id);
CREATE INDEX invitations_invitee ON invitations (invitee_id, id);
CREATE INDEX invitations_waiting ON invitations (organisation_id, id) WHERE state = 'pending';
CREATE INDEX invitations_name ON invitations (organisation_id, search_name, id)
    WHERE state = 'pending';
CREATE INDEX invitations_settled ON invitations (organisation_id, state, id) WHERE state <> 'pending';
CREATE INDEX invitations_source ON invitations (source_id, organisation_id, id) WHERE source_id <> '';
CREATE INDEX invitations_application ON invitations (application_id, organisation_id, id)
    WHERE application_id IS NOT NULL;
CREATE INDEX invitations_undelivered ON invitations (organisation_id, delivery_state, id)
    WHERE delivery_state <> 'queued' AND delivery_state <> 'sent';
CREATE INDEX invitation_words_invitation ON invitation_words (invitation_id);
CREATE INDEX invitation_imports_organisation ON invitation_imports (organisation_id, id);
CREATE INDEX invitation_imports_due ON invitation_imports (next_batch_at) WHERE next_batch_at IS NOT NULL;
CREATE INDEX invitation_imports_expiry ON invitation_imports (expires_at);
CREATE INDEX invitation_import_rows_file ON invitation_import_rows (import_id, id);
CREATE INDEX invitation_import_rows_state ON invitation_import_rows (import_id, state, id);
CREATE UNIQUE INDEX access_requests_one_pending
    ON access_requests (requester_id, organisation_id, target) WHERE state = 'pending';
CREATE INDEX access_requests_organisation ON access_requests (organisation_id, id);
CREATE INDEX access_requests_pending ON access_requests (organisation_id, id)
    WHERE next_change_at IS NOT NULL;
CREATE INDEX access_requests_requester ON access_requests (requester_id, id);
CREATE INDEX access_requests_application ON access_requests (application_id, id)
    WHERE application_id IS NOT NULL;
CREATE INDEX access_requests_due ON access_requests (next_change_at) WHERE next_change_at IS NOT NULL;
CREATE UNIQUE INDEX audit_records_chain ON audit_records (sequence);
CREATE INDEX audit_records_waiting ON audit_records (id) WHERE sequence IS NULL;
CREATE INDEX audit_records_organisation ON audit_records (organisation_id, id);
CREATE INDEX audit_records_actor ON audit_records (actor_id, id);
CREATE INDEX audit_records_target ON audit_records (target_id, id);
CREATE INDEX audit_records_invitation ON audit_records (invitation_id, id);
CREATE INDEX audit_records_access_request ON audit_records (access_request_id, id)
    WHERE access_request_id IS NOT NULL;
CREATE INDEX audit_records_refused ON audit_records (id) WHERE refusal <> '';
CREATE INDEX invitations_unsent ON invitations (updated_at) WHERE state = 'pending' AND delivery_state = 'queued';
CREATE INDEX people_sign_in_as_of ON people (sign_in_as_of);
CREATE INDEX person_words_stale ON person_words (user_id) WHERE is_stale;
CREATE INDEX organisation_words_stale ON organisation_words (organisation_id) WHERE is_stale;
CREATE INDEX invitation_words_stale ON invitation_words (invitation_id) WHERE is_stale;
CREATE INDEX memberships_last_name ON memberships (organisation_id, last_name_key, id);
CREATE INDEX memberships_stale ON memberships (id) WHERE (length(last_name_key) = 0) <> (length(search_name) = 0);
CREATE INDEX invitations_last_name ON invitations (organisation_id, last_name_key, id) WHERE state = 'pending';
CREATE INDEX invitations_stale ON invitations (id) WHERE (length(last_name_key) = 0) <> (length(search_name) = 0);
CREATE INDEX failed_callbacks_application ON failed_callbacks (application_id, id);
CREATE INDEX failed_callbacks_failed_at ON failed_callbacks (failed_at);
CREATE INDEX organisations_by_external_id ON organisations (external_id) WHERE external_id <> '';
CREATE UNIQUE INDEX resource_keys_resource ON resource_keys (resource_id);
CREATE UNIQUE INDEX former_subjects_user ON former_subjects (user_id, source);
CREATE INDEX former_subjects_erased ON former_subjects (erased_at) WHERE erased_at IS NOT NULL;
CREATE INDEX people_provisioned ON people (provisioned_by) WHERE provisioned_by IS NOT NULL;
CREATE UNIQUE INDEX directory_groups_name ON directory_groups (directory_id, folded_name);
CREATE INDEX group_members_of_group ON group_members (group_id, user_id);
CREATE INDEX group_mappings_of_directory ON group_mappings (directory_id, id);
CREATE INDEX group_mappings_of_group ON group_mappings (group_id);
CREATE INDEX group_queue_of_directory ON group_queue (directory_id, id);
CREATE INDEX group_queue_of_user ON group_queue (user_id);
CREATE INDEX mail_queue_held ON mail_queue (is_bulk, root_id, id) WHERE released_at IS NULL;
CREATE INDEX mail_queue_released ON mail_queue (released_at) WHERE released_at IS NOT NULL;
CREATE INDEX mail_queue_extend ON mail_queue (extend_at) WHERE extend_at IS NOT NULL;
CREATE INDEX mail_queue_invitation ON mail_queue (invitation_id);
CREATE INDEX repairs_due ON repairs (has_failed, due_at);
CREATE INDEX settlement_queue_due ON settlement_queue (due_at);
CREATE INDEX root_deletions_due ON root_deletions (due_at) WHERE finished_at IS NULL;
CREATE INDEX orphaned_accounts_next ON orphaned_accounts (organisation_id, attempts);
CREATE INDEX removals_organisation ON removals (organisation_id);
CREATE INDEX imported_memberships_organisation ON imported_memberships (organisation_id);
CREATE INDEX lapsed_memberships_organisation ON lapsed_memberships (organisation_id);
CREATE INDEX group_mappings_of_organisation ON group_mappings (organisation_id);
CREATE INDEX group_mapping_changes_of_organisation ON group_mapping_changes (organisation_id);
CREATE INDEX applications_stale ON applications (id) WHERE indexed_name <> display_name;
CREATE INDEX application_words_application ON application_words (application_id);
CREATE INDEX directories_unchecked ON directories (unchecked_after) WHERE unchecked_after IS NOT NULL;
CREATE INDEX directories_mass_removal ON directories (mass_removal_at) WHERE mass_removal_at IS NOT NULL;
CREATE INDEX application_access_organisation ON application_access (organisation_id, subject_id);
CREATE INDEX invitation_words_word ON invitation_words (word, organisation_id);
CREATE INDEX organisations_sign_in_factor ON organisations (sign_in_factor) WHERE sign_in_factor > 1;
CREATE INDEX organisations_phone_number ON organisations (phone_number) WHERE phone_number > 1;
CREATE INDEX organisations_password_accounts ON organisations (password_accounts) WHERE password_accounts > 1;
CREATE INDEX resource_keys_protected ON resource_keys (is_protected, resource_id);
CREATE INDEX audit_facts_organisation ON audit_facts (organisation_id, kind);
CREATE INDEX failed_callbacks_invitation ON failed_callbacks (invitation_id) WHERE invitation_id IS NOT NULL;
CREATE INDEX invitations_address ON invitations (email);
CREATE INDEX invitation_import_rows_address ON invitation_import_rows (lower(email));
CREATE INDEX invitation_import_rows_invitation ON invitation_import_rows (invitation_id)
    WHERE invitation_id IS NOT NULL;
CREATE INDEX access_reviews_organisation ON access_reviews (organisation_id, id);
CREATE INDEX access_reviews_step ON access_reviews (step_at) WHERE step_at IS NOT NULL;
CREATE UNIQUE INDEX access_review_items_member ON access_review_items (review_id, organisation_id, subject_id);
CREATE INDEX access_review_items_subject ON access_review_items (subject_id, review_id);
CREATE INDEX access_review_items_person ON access_review_items (review_id, reviewer_id);
CREATE INDEX access_review_items_reviewer ON access_review_items (review_id, reviewer_organisation_id, priority, id);
CREATE INDEX event_log_unnumbered ON event_log (id) WHERE number IS NULL;
CREATE INDEX sent_events_overdue ON sent_events (queue, overdue_at);
CREATE INDEX missed_events_oldest ON missed_events (consumer, created_at);
CREATE INDEX missed_events_due ON missed_events (consumer, is_urgent DESC, available_at);
INSERT INTO outbox VALUES (X'01A2D019693775569B0F73C232EDF356', 'organisation.invitation.created.v1', X'01A2D019693775569B0F73C11D8D81EC', X'0A2430316132643031392D363933372D373535362D396230662D373363313164386438316563122430316132643031392D333366322D373366642D393030342D3832373138376433616461351801222430316132643031392D333338342D373765662D626439632D373438303331616465663465', '00-20d129a11b323b129fcc89d2071cc2cd-08d311e3ac86ec15-01', '2027-01-01T07:14:16.000702+00:00', '2027-01-01T07:19:16.276402+00:00', 1, NULL, 1, NULL, NULL, 'the mail server is unavailable or asks for a retry');
INSERT INTO outbox VALUES (X'01A2D01975D2729FBCB0C04E10287678', 'organisation.invitation.created.v1', X'01A2D01975D2729FBCB0C04D2B9CC221', X'0A2430316132643031392D373564322D373239662D626362302D633034643262396363323231122430316132643031392D333366322D373366642D393030342D3832373138376433616461351801222430316132643031392D333338342D373765662D626439632D373438303331616465663465', '00-2d8e3653970f282b3a66f2dee7579336-178457cf265e041b-01', '2027-01-01T07:14:19.223456+00:00', '2027-01-01T07:14:19.223456+00:00', 0, NULL, 1, NULL, NULL, '');
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A26919F4BF77E284CD1E4B82DD8009', '2026-12-31T07:13:59.450297+00:00');
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A2CAF2CE587654A7C85E474FAD5C06', '2026-12-31T07:13:59.934382+00:00');
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A2D0192D1B72BD9C1CCC03AFEEA764', '2027-01-01T07:14:01.691856+00:00');
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A2D01933677163BF123B80CFFB91B9', '2027-01-01T07:14:02.295987+00:00');
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A2D019352077FEB1274769209E9015', '2027-01-01T07:14:02.683830+00:00');
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A2D01937C17177980BE9B8E453E1B2', '2027-01-01T07:14:03.352295+00:00');
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A2D019412874B197E85E47E165751C', '2027-01-01T07:14:05.760992+00:00');
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A2D01947007185875241E599000874', '2027-01-01T07:14:07.270246+00:00');
INSERT INTO inbox VALUES ('organisation.users', X'01A2D0194BEF7431B17217581ACD5E9F', '2027-01-01T07:14:08.569569+00:00');
INSERT INTO inbox VALUES ('organisation.users', X'01A2D0194CF4777E889DF6A8A3133CDE', '2027-01-01T07:14:08.831317+00:00');
INSERT INTO inbox VALUES ('organisation.history', X'01A2D0194E957545A3244E75575572A7', '2027-01-01T07:14:09.195277+00:00');
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A2D0194F5477ABB6DE65A03503DFBE', '2027-01-01T07:14:09.385762+00:00');
INSERT INTO inbox VALUES ('organisation.users', X'01A2D0194FE772C785BFB57F7A547D32', '2027-01-01T07:14:09.535127+00:00');
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A2D01950D171009696DE8A884483BB', '2027-01-01T07:14:09.769117+00:00');
INSERT INTO inbox VALUES ('organisation.history', X'01A2D019532C7785A0892FEFFE4D1A3B', '2027-01-01T07:14:10.370544+00:00');
INSERT INTO inbox VALUES ('organisation.history', X'01A2D019554D751BB6D024D64FB4C96E', '2027-01-01T07:14:10.912972+00:00');
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A2D01957027653906B8D367675EE2E', '2027-01-01T07:14:11.369009+00:00');
INSERT INTO inbox VALUES ('organisation.history', X'01A2D0195ACA70F283CCC7913D140B09', '2027-01-01T07:14:12.317953+00:00');
INSERT INTO inbox VALUES ('organisation.users', X'01A2D0195B037001B26FADFE762A1BE8', '2027-01-01T07:14:12.404404+00:00');
INSERT INTO inbox VALUES ('organisation.users', X'01A2D0195B4E707E9271159BF7531DBB', '2027-01-01T07:14:12.483466+00:00');
INSERT INTO inbox VALUES ('organisation.users', X'01A2D0195B9F75D8B881E8FDF19819F3', '2027-01-01T07:14:12.560466+00:00');
INSERT INTO inbox VALUES ('organisation.access-callbacks', X'01A2D0195E8E7671A9B698FA257E37E8', '2027-01-01T07:14:13.309665+00:00');
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A2D0195FE674A7A4AE453F2A961A7E', '2027-01-01T07:14:13.625846+00:00');
INSERT INTO inbox VALUES ('organisation.users', X'01A2D01964327414B0040D3E365BAE28', '2027-01-01T07:14:14.747896+00:00');
INSERT INTO inbox VALUES ('organisation.users', X'01A2D019647674C0B0C5466ECE5FABA0', '2027-01-01T07:14:14.809623+00:00');
INSERT INTO inbox VALUES ('organisation.history', X'01A2D0196518770082B12610A5EC06FB', '2027-01-01T07:14:14.956317+00:00');
INSERT INTO inbox VALUES ('organisation.history', X'01A2D019666A738E8F7B3C6D21E2D59F', '2027-01-01T07:14:15.300442+00:00');
INSERT INTO inbox VALUES ('organisation.history', X'01A2D019671A703CAA83A47154E1ACF0', '2027-01-01T07:14:15.477770+00:00');
INSERT INTO inbox VALUES ('organisation.history', X'01A2D01967CA767BAA85109D1220A3C7', '2027-01-01T07:14:15.650254+00:00');
INSERT INTO inbox VALUES ('organisation.mail-actions', X'01A2D0196827749097F25BE3F10C3838', '2027-01-01T07:14:15.738998+00:00');
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A2D01968D970C08BC9919064C9FF06', '2027-01-01T07:14:15.924107+00:00');
INSERT INTO attempts VALUES ('organisation.callbacks', X'01A2D01941567494938EAED182728C77', 1, 1, 'the application answered 410: it does not want this callback', '2027-01-01T07:14:05.820878+00:00', '2027-01-01T07:14:05.820878+00:00');
INSERT INTO attempts VALUES ('organisation.access-callbacks', X'01A2D0195EEC74298181B48C45AC99C8', 1, 1, 'the application answered 410: it does not want this callback', '2027-01-01T07:14:13.396502+00:00', '2027-01-01T07:14:13.396502+00:00');
INSERT INTO requests VALUES (X'01A0CD1D20F27134973821F99A930122', X'01890A5DAC96774BBCCEB302099A8057', 'invitations.create', X'460CE930D6358C67BB7EADF510E4DA0717DEA609FFE1401BC43F9E15A2C4B944', X'0AEF010A2430316132643031392D373564322D373239662D626362302D633034643262396363323231122430316132643031392D333366322D373366642D393030342D3832373138376433616461351A116772616365406578616D706C652E636F6D2A077465616368657230013A02656E422430316130636431642D323066322D373133342D393733382D3231663939613933303132324A2434326431356361362D316161302D346138652D393832642D363064646165303636333636520B08CBEAE7D90610A8E7BA665A0B08CBA4DDD90610A8E7BA66620B08CBA4DDD90610A8E7BA66C201027631C80101D00101E00101', '2027-01-01T07:14:19.214873+00:00');
INSERT INTO organisations VALUES (X'00000000000000000000000000000000', NULL, 0, X'00000000000000000000000000000000', 'Usher', X'7573686572', '', NULL, '', 0, '', 'inherit', 1, '2026-09-23T07:13:52.887195+00:00', '2026-09-23T07:13:52.887195+00:00', '', '', '', '', NULL, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0);
INSERT INTO organisations VALUES (X'01A0CD1D274173BCAC645F5F07030DF7', X'00000000000000000000000000000000', 1, X'01A0CD1D274173BCAC645F5F07030DF7', 'Globex', X'676C6F626578', '', NULL, '', 0, '', 'inherit', 1, '2026-09-23T07:13:54.996439+00:00', '2026-09-23T07:13:54.996439+00:00', '', '', '', '', NULL, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0);
INSERT INTO organisations VALUES (X'01A2D019338477EFBD9C748031ADEF4E', X'00000000000000000000000000000000', 1, X'01A2D019338477EFBD9C748031ADEF4E', 'ABC Holdings', X'61626320686F6C64696E6773', '', NULL, '', 0, '', 'inherit', 1, '2027-01-01T07:14:02.227413+00:00', '2027-01-01T07:14:02.227413+00:00', '', '', '', '', NULL, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0);
INSERT INTO organisations VALUES (X'01A2D01933F273FD9004827187D3ADA5', X'01A2D019338477EFBD9C748031ADEF4E', 2, X'01A2D019338477EFBD9C748031ADEF4E', 'ABC Holdings - Child 1', X'61626320686F6C64696E6773202D206368696C642031', '', NULL, '', 0, '', 'inherit', 1, '2027-01-01T07:14:02.342961+00:00', '2027-01-01T07:14:02.342961+00:00', '', '', '', '', NULL, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0);
INSERT INTO organisations VALUES (X'01A2D01945C3753B9433CB92AC4A36F0', X'01A2D019338477EFBD9C748031ADEF4E', 2, X'01A2D019338477EFBD9C748031ADEF4E', 'North School', X'6E6F727468207363686F6F6C', '', NULL, '', 0, '', 'inherit', 3, '2027-01-01T07:14:06.889587+00:00', '2027-01-01T07:14:09.088032+00:00', '', '', '#0b5d4b', 'Asia/Tokyo', X'01A2D0194E467627B1BA3E7E0101DE6E', 0, 3, 1, 0, 0, 2, 1, 3, 0, 2, 0, 0);
INSERT INTO organisations VALUES (X'01A2D019535E722396927C79B376479C', X'00000000000000000000000000000000', 1, X'01A2D019535E722396927C79B376479C', 'Acme', X'61636D65', '', NULL, '', 0, '', 'inherit', 1, '2027-01-01T07:14:10.378842+00:00', '2027-01-01T07:14:10.378842+00:00', '', '', '', '', NULL, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0);
INSERT INTO organisations VALUES (X'01A2D0196548705CB6F12D0B9E2D63C3', X'00000000000000000000000000000000', 1, X'01A2D0196548705CB6F12D0B9E2D63C3', 'Initech', X'696E6974656368', '', X'01A2D0196548705CB6F12D0B9E2D63C3', '', 0, '', 'inherit', 2, '2027-01-01T07:14:14.978814+00:00', '2027-01-01T07:14:15.025944+00:00', '', '', '', '', NULL, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0);
INSERT INTO organisation_ancestors VALUES (X'00000000000000000000000000000000', X'00000000000000000000000000000000', 0);
INSERT INTO organisation_ancestors VALUES (X'01A0CD1D274173BCAC645F5F07030DF7', X'00000000000000000000000000000000', 1);
INSERT INTO organisation_ancestors VALUES (X'01A0CD1D274173BCAC645F5F07030DF7', X'01A0CD1D274173BCAC645F5F07030DF7', 0);
INSERT INTO organisation_ancestors VALUES (X'01A2D019338477EFBD9C748031ADEF4E', X'00000000000000000000000000000000', 1);
INSERT INTO organisation_ancestors VALUES (X'01A2D019338477EFBD9C748031ADEF4E', X'01A2D019338477EFBD9C748031ADEF4E', 0);
INSERT INTO organisation_ancestors VALUES (X'01A2D01933F273FD9004827187D3ADA5', X'00000000000000000000000000000000', 2);
INSERT INTO organisation_ancestors VALUES (X'01A2D01933F273FD9004827187D3ADA5', X'01A2D019338477EFBD9C748031ADEF4E', 1);
INSERT INTO organisation_ancestors VALUES (X'01A2D01933F273FD9004827187D3ADA5', X'01A2D01933F273FD9004827187D3ADA5', 0);
INSERT INTO organisation_ancestors VALUES (X'01A2D01945C3753B9433CB92AC4A36F0', X'00000000000000000000000000000000', 2);
INSERT INTO organisation_ancestors VALUES (X'01A2D01945C3753B9433CB92AC4A36F0', X'01A2D019338477EFBD9C748031ADEF4E', 1);
INSERT INTO organisation_ancestors VALUES (X'01A2D01945C3753B9433CB92AC4A36F0', X'01A2D01945C3753B9433CB92AC4A36F0', 0);
INSERT INTO organisation_ancestors VALUES (X'01A2D019535E722396927C79B376479C', X'00000000000000000000000000000000', 1);
INSERT INTO organisation_ancestors VALUES (X'01A2D019535E722396927C79B376479C', X'01A2D019535E722396927C79B376479C', 0);
INSERT INTO organisation_ancestors VALUES (X'01A2D0196548705CB6F12D0B9E2D63C3', X'00000000000000000000000000000000', 1);
INSERT INTO organisation_ancestors VALUES (X'01A2D0196548705CB6F12D0B9E2D63C3', X'01A2D0196548705CB6F12D0B9E2D63C3', 0);
INSERT INTO organisation_words VALUES (X'676C6F626578', X'01A0CD1D274173BCAC645F5F07030DF7', 0);
INSERT INTO organisation_words VALUES (X'616263', X'01A2D019338477EFBD9C748031ADEF4E', 0);
INSERT INTO organisation_words VALUES (X'686F6C64696E6773', X'01A2D019338477EFBD9C748031ADEF4E', 0);
INSERT INTO organisation_words VALUES (X'616263', X'01A2D01933F273FD9004827187D3ADA5', 0);
INSERT INTO organisation_words VALUES (X'686F6C64696E6773', X'01A2D01933F273FD9004827187D3ADA5', 0);
INSERT INTO organisation_words VALUES (X'6368696C64', X'01A2D01933F273FD9004827187D3ADA5', 0);
INSERT INTO organisation_words VALUES (X'31', X'01A2D01933F273FD9004827187D3ADA5', 0);
INSERT INTO organisation_words VALUES (X'6E6F727468', X'01A2D01945C3753B9433CB92AC4A36F0', 0);
INSERT INTO organisation_words VALUES (X'7363686F6F6C', X'01A2D01945C3753B9433CB92AC4A36F0', 0);
INSERT INTO organisation_words VALUES (X'61636D65', X'01A2D019535E722396927C79B376479C', 0);
INSERT INTO organisation_words VALUES (X'696E6974656368', X'01A2D0196548705CB6F12D0B9E2D63C3', 0);
INSERT INTO people VALUES (X'01A0CD1D20F27134973821F99A930122', 'owner@example.com', X'6F776E6572406578616D706C652E636F6D', 'Platform owner', '1970-01-01T00:00:00+00:00', 0, NULL, '2027-01-01T00:00:00+00:00', '2026-09-23T00:00:00+00:00', 0, '2027-01-01T07:14:02.486619+00:00', 0, NULL, 0, NULL, NULL);
INSERT INTO people VALUES (X'6F86C8704FF0455BBFCA295DE07463E7', 'vera@example.com', X'76657261406578616D706C652E636F6D', 'Ada Lovelace', '2026-09-23T07:13:55+00:00', 0, NULL, NULL, '2026-09-23T00:00:00+00:00', 0, '2026-09-23T07:13:56.176994+00:00', 0, NULL, 0, NULL, NULL);
INSERT INTO people VALUES (X'8FBFC04F01974528842552C854D69918', 'dean@example.com', X'6465616E406578616D706C652E636F6D', 'Ada Lovelace', '2027-01-01T07:14:02+00:00', 0, NULL, '2027-01-01T00:00:00+00:00', '2027-01-01T00:00:00+00:00', 0, '2027-01-01T07:14:03.499958+00:00', 0, NULL, 0, NULL, NULL);
INSERT INTO people VALUES (X'A1533E00378440A29BBD7D09A30CB5EB', 'ada@example.com', X'616461406578616D706C652E636F6D', 'Ada Lovelace', '2027-01-01T07:14:03+00:00', 0, NULL, '2027-01-01T00:00:00+00:00', '2027-01-01T00:00:00+00:00', 0, '2027-01-01T07:14:04.509746+00:00', 0, NULL, 0, NULL, NULL);
INSERT INTO people VALUES (X'4DDB2E7B12B94BF38BBA3080957B55C5', 'judy@example.com', X'6A756479406578616D706C652E636F6D', 'Ada Lovelace', '2027-01-01T07:14:08.492710+00:00', 0, '2027-01-01T07:14:08.492710+00:00', '2027-01-01T00:00:00+00:00', '2027-01-01T00:00:00+00:00', 1, '2027-01-01T07:14:08.831317+00:00', 0, NULL, 0, NULL, NULL);
INSERT INTO people VALUES (X'5D86C7CF372043F2BD6BD35F7381379F', 'ken@staff.example', X'6B656E4073746166662E6578616D706C65', 'Ken Thompson', '2027-01-01T07:14:09.508605+00:00', 0, '2027-01-01T07:14:09.508605+00:00', '2027-01-01T00:00:00+00:00', '2027-01-01T00:00:00+00:00', NULL, '2027-01-01T07:14:09.580481+00:00', 0, NULL, 0, NULL, NULL);
INSERT INTO people VALUES (X'01A2D01955487192B7EE99C6A8E47473', '', X'', 'billing', '2027-01-01T07:14:10.997111+00:00', 0, NULL, NULL, NULL, NULL, '2027-01-01T07:14:11.691247+00:00', 0, NULL, 0, NULL, NULL);
INSERT INTO people VALUES (X'92082F33E7804E3B99547D4C35340EFF', 'mia@example.com', X'6D6961406578616D706C652E636F6D', 'mia', '2027-01-01T07:14:11.427848+00:00', 0, '2027-01-01T07:14:11.427848+00:00', NULL, '2027-01-01T00:00:00+00:00', 0, '2027-01-01T07:14:11.691247+00:00', 0, NULL, 0, NULL, NULL);
INSERT INTO people VALUES (X'B13F3D4609A54663AFBFD2FDC0C33BB6', 'noah@example.com', X'6E6F6168406578616D706C652E636F6D', 'noah', '2027-01-01T07:14:11.427848+00:00', 0, '2027-01-01T07:14:11.427848+00:00', NULL, '2027-01-01T00:00:00+00:00', 0, '2027-01-01T07:14:11.691247+00:00', 1, NULL, 0, NULL, NULL);
INSERT INTO people VALUES (X'36A5D95275F24626A90C16153DBF18CE', 'olga@staff.example', X'6F6C67614073746166662E6578616D706C65', 'Olga Taussky', '2027-01-01T07:14:12.347852+00:00', 0, '2027-01-01T07:14:12.347852+00:00', NULL, '2027-01-01T00:00:00+00:00', 0, '2027-01-01T07:14:12.404404+00:00', 0, X'01A2D0194E7C76A483DFE1B10659DC3F', 0, NULL, NULL);
INSERT INTO people VALUES (X'2E7D41C6837440D69A154B9831D76D2E', 'paul@staff.example', X'7061756C4073746166662E6578616D706C65', 'Paul Baran', '2027-01-01T07:14:12.503588+00:00', 1, '2027-01-01T07:14:12.503588+00:00', NULL, '2027-01-01T00:00:00+00:00', 0, '2027-01-01T07:14:12.560466+00:00', 0, X'01A2D0194E7C76A483DFE1B10659DC3F', 1, '2027-01-01T07:14:12.503588+00:00', NULL);
INSERT INTO people VALUES (X'594812E1A4A64B758DB01548EF2103B5', 'uma@example.com', X'756D61406578616D706C652E636F6D', 'Ada Lovelace', '2027-01-01T07:14:13+00:00', 0, NULL, '2027-01-01T00:00:00+00:00', '2027-01-01T00:00:00+00:00', 0, '2027-01-01T07:14:14.620185+00:00', 0, NULL, 0, NULL, NULL);
INSERT INTO people VALUES (X'ABF9064302C74AB7A7638D811FBD6331', 'xena@staff.example', X'78656E614073746166662E6578616D706C65', 'xena', '2027-01-01T07:14:14.765463+00:00', 1, '2027-01-01T07:14:14.765463+00:00', NULL, '2027-01-01T00:00:00+00:00', 0, '2027-01-01T07:14:14.809623+00:00', 0, X'01A2D0194E7C76A483DFE1B10659DC3F', 1, '2027-01-01T07:14:14.765463+00:00', NULL);
INSERT INTO person_words VALUES (X'706C6174666F726D', X'01A0CD1D20F27134973821F99A930122', 0);
INSERT INTO person_words VALUES (X'6F776E6572', X'01A0CD1D20F27134973821F99A930122', 0);
INSERT INTO person_words VALUES (X'616461', X'6F86C8704FF0455BBFCA295DE07463E7', 0);
INSERT INTO person_words VALUES (X'6C6F76656C616365', X'6F86C8704FF0455BBFCA295DE07463E7', 0);
INSERT INTO person_words VALUES (X'616461', X'8FBFC04F01974528842552C854D69918', 0);
INSERT INTO person_words VALUES (X'6C6F76656C616365', X'8FBFC04F01974528842552C854D69918', 0);
INSERT INTO person_words VALUES (X'616461', X'A1533E00378440A29BBD7D09A30CB5EB', 0);
INSERT INTO person_words VALUES (X'6C6F76656C616365', X'A1533E00378440A29BBD7D09A30CB5EB', 0);
INSERT INTO person_words VALUES (X'616461', X'4DDB2E7B12B94BF38BBA3080957B55C5', 0);
INSERT INTO person_words VALUES (X'6C6F76656C616365', X'4DDB2E7B12B94BF38BBA3080957B55C5', 0);
INSERT INTO person_words VALUES (X'6B656E', X'5D86C7CF372043F2BD6BD35F7381379F', 0);
INSERT INTO person_words VALUES (X'74686F6D70736F6E', X'5D86C7CF372043F2BD6BD35F7381379F', 0);
INSERT INTO person_words VALUES (X'62696C6C696E67', X'01A2D01955487192B7EE99C6A8E47473', 0);
INSERT INTO person_words VALUES (X'6D6961', X'92082F33E7804E3B99547D4C35340EFF', 0);
INSERT INTO person_words VALUES (X'6E6F6168', X'B13F3D4609A54663AFBFD2FDC0C33BB6', 0);
INSERT INTO person_words VALUES (X'6F6C6761', X'36A5D95275F24626A90C16153DBF18CE', 0);
INSERT INTO person_words VALUES (X'74617573736B79', X'36A5D95275F24626A90C16153DBF18CE', 0);
INSERT INTO person_words VALUES (X'7061756C', X'2E7D41C6837440D69A154B9831D76D2E', 0);
INSERT INTO person_words VALUES (X'626172616E', X'2E7D41C6837440D69A154B9831D76D2E', 0);
INSERT INTO person_words VALUES (X'616461', X'594812E1A4A64B758DB01548EF2103B5', 0);
INSERT INTO person_words VALUES (X'6C6F76656C616365', X'594812E1A4A64B758DB01548EF2103B5', 0);
INSERT INTO person_words VALUES (X'78656E61', X'ABF9064302C74AB7A7638D811FBD6331', 0);
INSERT INTO roles VALUES (X'00000000000000000000000000000001', X'00000000000000000000000000000000', 0, 'owner', 'owner', 'owner', 0, '', 0, 1, '2026-09-23T07:13:52.887195+00:00', '2026-09-23T07:13:52.887195+00:00', NULL);
INSERT INTO roles VALUES (X'00000000000000000000000000000002', X'00000000000000000000000000000000', 0, 'admin', 'admin', 'admin', 0, '', 0, 1, '2026-09-23T07:13:52.887195+00:00', '2026-09-23T07:13:52.887195+00:00', NULL);
INSERT INTO roles VALUES (X'00000000000000000000000000000003', X'00000000000000000000000000000000', 0, 'approver', 'approver', 'approver', 0, '', 0, 1, '2026-09-23T07:13:52.887195+00:00', '2026-09-23T07:13:52.887195+00:00', NULL);
INSERT INTO roles VALUES (X'00000000000000000000000000000004', X'00000000000000000000000000000000', 0, 'user', 'user', 'user', 0, '', 1, 1, '2026-09-23T07:13:52.887195+00:00', '2026-09-23T07:13:52.887195+00:00', NULL);
INSERT INTO roles VALUES (X'00000000000000000000000000000005', X'00000000000000000000000000000000', 0, 'support', 'support', 'support', 0, '', 0, 1, '2026-09-23T07:13:52.887195+00:00', '2026-09-23T07:13:52.887195+00:00', NULL);
INSERT INTO roles VALUES (X'00000000000000000000000000000006', X'00000000000000000000000000000006', 0, 'helpdesk', 'helpdesk', 'helpdesk', 0, '', 0, 1, '2026-09-23T07:13:52.887195+00:00', '2026-09-23T07:13:52.887195+00:00', NULL);
INSERT INTO roles VALUES (X'00000000000000000000000000000007', X'00000000000000000000000000000007', 0, 'auditor', 'auditor', 'auditor', 0, '', 0, 1, '2026-09-23T07:13:52.887195+00:00', '2026-09-23T07:13:52.887195+00:00', NULL);
INSERT INTO roles VALUES (X'01A0CD1D2B3A70118E08305B825E0132', X'1059D4F85E3687D6A1DADBDB90C15833', 1, 'user', 'user', 'user', 0, '', 0, 1, '2026-09-23T07:13:56.012792+00:00', '2026-09-23T07:13:56.012792+00:00', NULL);
INSERT INTO roles VALUES (X'01A0CD1D2B5F721DBA6A2B85D74AFB5B', X'1059D4F85E3687D6A1DADBDB90C15833', 1, 'chief', 'chief', 'chief', 0, '', 0, 1, '2026-09-23T07:13:56.063287+00:00', '2026-09-23T07:13:56.063287+00:00', 1);
INSERT INTO roles VALUES (X'01A2D019341C76ED8698029340CC8E68', X'01A2D019338477EFBD9C748031ADEF4E', 0, 'teacher', 'teacher', 'teacher', 9, '', 0, 1, '2027-01-01T07:14:02.396962+00:00', '2027-01-01T07:14:02.396962+00:00', NULL);
INSERT INTO roles VALUES (X'01A2D0193ACB752084293F142F9BD716', X'01A2D0193ABE73F7A4418E92DD2F40D4', 1, 'clerk', 'clerk', 'clerk', 0, '', 0, 1, '2027-01-01T07:14:04.094516+00:00', '2027-01-01T07:14:04.094516+00:00', NULL);
INSERT INTO roles VALUES (X'01A2D019500177C495A1C04B4DF673B0', X'01A2D0193ABE73F7A4418E92DD2F40D4', 1, 'auditor', 'auditor', 'auditor', 0, '', 0, 1, '2027-01-01T07:14:09.537413+00:00', '2027-01-01T07:14:09.537413+00:00', NULL);
INSERT INTO roles VALUES (X'01A2D01953A8750E863211D51937D2BB', X'01A2D019535E722396927C79B376479C', 0, 'clerk', 'clerk', 'clerk', 9, '', 0, 1, '2027-01-01T07:14:10.472571+00:00', '2027-01-01T07:14:10.472571+00:00', NULL);
INSERT INTO roles VALUES (X'01A2D01954067680A344DF2A65833EE7', X'01A2D01953F8760DAF16EB673F5DC261', 1, 'user', 'user', 'user', 0, '', 0, 1, '2027-01-01T07:14:10.552951+00:00', '2027-01-01T07:14:10.552951+00:00', NULL);
INSERT INTO roles VALUES (X'01A2D01954607072A3E886109B232BFF', X'01A2D01953F8760DAF16EB673F5DC261', 1, 'editor', 'editor', 'editor', 0, 'pages.edit', 0, 1, '2027-01-01T07:14:10.656625+00:00', '2027-01-01T07:14:10.656625+00:00', NULL);
INSERT INTO memberships VALUES (X'01A0CD1D20F27134973821F99A930122', X'00000000000000000000000000000000', X'01A0CD1D25FB758587DB85417D1C1C2D', X'706C6174666F726D206F776E6572', 'active', 0, 0, NULL, NULL, NULL, 1, '2026-09-23T07:13:54.658252+00:00', 0, X'706C6174666F726D206F776E657200706C6174666F726D206F776E6572', '2026-09-23T07:13:54.658252+00:00');
INSERT INTO memberships VALUES (X'01A0CD1D20F27134973821F99A930122', X'01A0CD1D274173BCAC645F5F07030DF7', X'01A0CD1D274974DDAAE9BA76CFE9B6F4', X'706C6174666F726D206F776E6572', 'active', 0, 0, NULL, NULL, NULL, 1, '2026-09-23T07:13:54.996439+00:00', 0, X'706C6174666F726D206F776E657200706C6174666F726D206F776E6572', '2026-09-23T07:13:54.996439+00:00');
INSERT INTO memberships VALUES (X'6F86C8704FF0455BBFCA295DE07463E7', X'01A0CD1D274173BCAC645F5F07030DF7', X'01A0CD1D297674AC90CD5ACCC223F168', X'616461206C6F76656C616365', 'active', 0, 0, NULL, NULL, NULL, 1, '2026-09-23T07:13:55.549411+00:00', 0, X'616461206C6F76656C61636500616461206C6F76656C616365', '2026-09-23T07:13:55.549411+00:00');
INSERT INTO memberships VALUES (X'01A0CD1D20F27134973821F99A930122', X'01A2D019338477EFBD9C748031ADEF4E', X'01A2D01933A27091A385995C26754935', X'706C6174666F726D206F776E6572', 'active', 0, 0, NULL, NULL, NULL, 1, '2027-01-01T07:14:02.227413+00:00', 0, X'706C6174666F726D206F776E657200706C6174666F726D206F776E6572', '2027-01-01T07:14:02.227413+00:00');
INSERT INTO memberships VALUES (X'8FBFC04F01974528842552C854D69918', X'01A2D019338477EFBD9C748031ADEF4E', X'01A2D01936407410AFF9114FFA437411', X'616461206C6F76656C616365', 'active', 0, 0, NULL, NULL, NULL, 1, '2027-01-01T07:14:02.926940+00:00', 0, X'616461206C6F76656C61636500616461206C6F76656C616365', '2027-01-01T07:14:02.926940+00:00');
INSERT INTO memberships VALUES (X'A1533E00378440A29BBD7D09A30CB5EB', X'01A2D01933F273FD9004827187D3ADA5', X'01A2D01938E471878EC190D6E53910DD', X'616461206C6F76656C616365', 'active', 0, 0, NULL, NULL, NULL, 1, '2027-01-01T07:14:03.609486+00:00', 0, X'616461206C6F76656C61636500616461206C6F76656C616365', '2027-01-01T07:14:03.609486+00:00');
INSERT INTO memberships VALUES (X'4DDB2E7B12B94BF38BBA3080957B55C5', X'01A2D01945C3753B9433CB92AC4A36F0', X'01A2D019487E70F9A5886700F9C2B318', X'616461206C6F76656C616365', 'active', 0, 0, NULL, NULL, NULL, 1, '2027-01-01T07:14:07.534747+00:00', 0, X'616461206C6F76656C61636500616461206C6F76656C616365', '2027-01-01T07:14:07.534747+00:00');
INSERT INTO memberships VALUES (X'01A0CD1D20F27134973821F99A930122', X'01A2D019535E722396927C79B376479C', X'01A2D019536D7650A83232A193E9F92A', X'706C6174666F726D206F776E6572', 'active', 0, 0, NULL, NULL, NULL, 1, '2027-01-01T07:14:10.378842+00:00', 0, X'706C6174666F726D206F776E657200706C6174666F726D206F776E6572', '2027-01-01T07:14:10.378842+00:00');
INSERT INTO memberships VALUES (X'01A2D01955487192B7EE99C6A8E47473', X'01A2D019535E722396927C79B376479C', X'01A2D01955C0705791A61782E1CB62FC', X'62696C6C696E67', 'active', 0, 1, NULL, NULL, NULL, 1, '2027-01-01T07:14:10.997111+00:00', 0, X'62696C6C696E670062696C6C696E67', '2027-01-01T07:14:10.997111+00:00');
INSERT INTO memberships VALUES (X'92082F33E7804E3B99547D4C35340EFF', X'01A2D019535E722396927C79B376479C', X'01A2D019579B704E8A0BF8173E515839', X'6D6961', 'active', 0, 0, NULL, NULL, NULL, 1, '2027-01-01T07:14:11.451363+00:00', 0, X'6D6961006D6961', '2027-01-01T07:14:11.451363+00:00');
INSERT INTO memberships VALUES (X'B13F3D4609A54663AFBFD2FDC0C33BB6', X'01A2D019535E722396927C79B376479C', X'01A2D019579B704E8A0BF81859443DEB', X'6E6F6168', 'active', 0, 0, NULL, NULL, NULL, 1, '2027-01-01T07:14:11.451363+00:00', 0, X'6E6F6168006E6F6168', '2027-01-01T07:14:11.451363+00:00');
INSERT INTO memberships VALUES (X'36A5D95275F24626A90C16153DBF18CE', X'01A2D019535E722396927C79B376479C', X'01A2D0195C0C74159844D22C25637578', X'6F6C67612074617573736B79', 'active', 0, 0, NULL, NULL, NULL, 1, '2027-01-01T07:14:12.587525+00:00', 0, X'6F6C67612074617573736B79006F6C67612074617573736B79', '2027-01-01T07:14:12.587525+00:00');
INSERT INTO memberships VALUES (X'594812E1A4A64B758DB01548EF2103B5', X'01A0CD1D274173BCAC645F5F07030DF7', X'01A2D01960D175148DE302DB7635DE6B', X'616461206C6F76656C616365', 'active', 0, 0, NULL, NULL, NULL, 1, '2027-01-01T07:14:13.810389+00:00', 0, X'616461206C6F76656C61636500616461206C6F76656C616365', '2027-01-01T07:14:13.810389+00:00');
INSERT INTO memberships VALUES (X'01A0CD1D20F27134973821F99A930122', X'01A2D0196548705CB6F12D0B9E2D63C3', X'01A2D0196551722688A0DED25FEE8422', X'706C6174666F726D206F776E6572', 'active', 0, 0, NULL, NULL, NULL, 1, '2027-01-01T07:14:14.978814+00:00', 0, X'706C6174666F726D206F776E657200706C6174666F726D206F776E6572', '2027-01-01T07:14:14.978814+00:00');
INSERT INTO membership_roles VALUES (X'01A0CD1D20F27134973821F99A930122', X'00000000000000000000000000000000', X'00000000000000000000000000000001', 0);
INSERT INTO membership_roles VALUES (X'01A0CD1D20F27134973821F99A930122', X'01A0CD1D274173BCAC645F5F07030DF7', X'00000000000000000000000000000001', 0);
INSERT INTO membership_roles VALUES (X'6F86C8704FF0455BBFCA295DE07463E7', X'01A0CD1D274173BCAC645F5F07030DF7', X'00000000000000000000000000000004', 0);
INSERT INTO membership_roles VALUES (X'01A0CD1D20F27134973821F99A930122', X'01A2D019338477EFBD9C748031ADEF4E', X'00000000000000000000000000000001', 0);
INSERT INTO membership_roles VALUES (X'8FBFC04F01974528842552C854D69918', X'01A2D019338477EFBD9C748031ADEF4E', X'00000000000000000000000000000002', 0);
INSERT INTO membership_roles VALUES (X'A1533E00378440A29BBD7D09A30CB5EB', X'01A2D01933F273FD9004827187D3ADA5', X'01A2D019341C76ED8698029340CC8E68', 0);
INSERT INTO membership_roles VALUES (X'4DDB2E7B12B94BF38BBA3080957B55C5', X'01A2D01945C3753B9433CB92AC4A36F0', X'00000000000000000000000000000004', 0);
INSERT INTO membership_roles VALUES (X'01A0CD1D20F27134973821F99A930122', X'01A2D019535E722396927C79B376479C', X'00000000000000000000000000000001', 0);
INSERT INTO membership_roles VALUES (X'01A2D01955487192B7EE99C6A8E47473', X'01A2D019535E722396927C79B376479C', X'01A2D01953A8750E863211D51937D2BB', 0);
INSERT INTO membership_roles VALUES (X'92082F33E7804E3B99547D4C35340EFF', X'01A2D019535E722396927C79B376479C', X'01A2D01953A8750E863211D51937D2BB', 0);
INSERT INTO membership_roles VALUES (X'B13F3D4609A54663AFBFD2FDC0C33BB6', X'01A2D019535E722396927C79B376479C', X'01A2D01953A8750E863211D51937D2BB', 0);
INSERT INTO membership_roles VALUES (X'36A5D95275F24626A90C16153DBF18CE', X'01A2D019535E722396927C79B376479C', X'01A2D01953A8750E863211D51937D2BB', 1);
INSERT INTO membership_roles VALUES (X'594812E1A4A64B758DB01548EF2103B5', X'01A0CD1D274173BCAC645F5F07030DF7', X'00000000000000000000000000000004', 0);
INSERT INTO membership_roles VALUES (X'01A0CD1D20F27134973821F99A930122', X'01A2D0196548705CB6F12D0B9E2D63C3', X'00000000000000000000000000000001', 0);
INSERT INTO applications VALUES (X'1059D4F85E3687D6A1DADBDB90C15833', X'00000000000000000000000000000000', 'Invoices', 'https://invoices.example/signed-in', '', X'01A0CD1D2B3A70118E08305B825E0132', 0, 1, 0, 0, 0, '', '', '', 'RS256', replace('profile\nemail\nphone\norganisations\noffline_access', '\n', char(10)), X'EFE3F6901BC92CBAA5D0CB4C1C7DDCD26430C66E23A494E146B813D2A744FCC3', NULL, NULL, 1, '2026-09-23T07:13:56.012792+00:00', '2026-09-23T07:13:56.012792+00:00', 1, 0, 0, NULL, 0, 0, '', NULL, NULL, '', 'Invoices', 1, 'invoices-web');
INSERT INTO applications VALUES (X'01A2D0193ABE73F7A4418E92DD2F40D4', X'01A2D019338477EFBD9C748031ADEF4E', 'Payroll', 'https://payroll.example/signed-in', '127.0.0.1:41281', X'01A2D0193ACB752084293F142F9BD716', 0, 1, 0, 0, 0, '', '', '', 'RS256', replace('profile\nemail\nphone\norganisations\noffline_access', '\n', char(10)), X'40A05A2D3EA44454C74A4EE8DEBFC6EA466908C4D6B3FA7120167AC965CAB57A', NULL, NULL, 2, '2027-01-01T07:14:04.094516+00:00', '2027-01-01T07:14:05.468257+00:00', 1, 0, 0, NULL, 0, 0, '', NULL, NULL, '', 'Payroll', 0, NULL);
INSERT INTO applications VALUES (X'01A2D01953F8760DAF16EB673F5DC261', X'01A2D019535E722396927C79B376479C', 'Wiki', 'https://wiki.example/signed-in', '127.0.0.1:35011', X'01A2D01954067680A344DF2A65833EE7', 0, 1, 0, 0, 0, '', '', '', 'RS256', replace('profile\nemail\nphone\norganisations\noffline_access', '\n', char(10)), X'0335DF9653DA621A5A707A7C1ECF3E018BDA5CFA119FB11966F57B48E5892443', NULL, NULL, 2, '2027-01-01T07:14:10.552951+00:00', '2027-01-01T07:14:13.256450+00:00', 1, 0, 0, NULL, 0, 0, 'http://127.0.0.1:35011/hook?x=1', NULL, X'5163B6FD58A53C574E541CB5966517429EA47BA645EBA4404A01783510B93264', 'old', 'Wiki', 0, NULL);
INSERT INTO application_access VALUES (X'A1533E00378440A29BBD7D09A30CB5EB', X'01A2D01933F273FD9004827187D3ADA5', X'01A2D0193ABE73F7A4418E92DD2F40D4', X'01A2D0193ACB752084293F142F9BD716', '2027-01-01T07:14:04.235969+00:00', 0, '2027-01-01T07:14:04.235969+00:00');
INSERT INTO application_access VALUES (X'92082F33E7804E3B99547D4C35340EFF', X'01A2D019535E722396927C79B376479C', X'01A2D01953F8760DAF16EB673F5DC261', X'01A2D01954607072A3E886109B232BFF', '2027-01-01T07:14:13.341011+00:00', 0, '2027-01-01T07:14:13.341011+00:00');
INSERT INTO application_access VALUES (X'594812E1A4A64B758DB01548EF2103B5', X'01A0CD1D274173BCAC645F5F07030DF7', X'1059D4F85E3687D6A1DADBDB90C15833', X'01A0CD1D2B5F721DBA6A2B85D74AFB5B', '2027-01-01T07:14:14.101110+00:00', 0, '2027-01-01T07:14:14.101110+00:00');
INSERT INTO invitations VALUES (X'01A0CD1D279D716AB9E44B3D306F7BE6', X'01A0CD1D274173BCAC645F5F07030DF7', 'vera@example.com', '', '', '', X'76657261406578616D706C652E636F6D', '', '', 'user', NULL, NULL, NULL, '', '', '', X'01A0CD1D20F27134973821F99A930122', 'person', X'6F86C8704FF0455BBFCA295DE07463E7', 'accepted', 1, NULL, 'sent', '', '2026-09-23T07:13:55.301452+00:00', 2, 2, '2026-09-24T07:13:55.098656+00:00', '2026-09-25T07:13:55.098656+00:00', '2026-09-23T07:13:55.098656+00:00', '2026-09-23T07:13:55.549411+00:00', NULL, '', '', X'01A0CD1D279D716AB9E44B3ECF2A589F', 1, NULL, X'76657261406578616D706C652E636F6D0076657261406578616D706C652E636F6D', 0, NULL);
INSERT INTO invitations VALUES (X'01A26919F3E071FB9EF7D9A62F38FE2A', X'01A0CD1D274173BCAC645F5F07030DF7', 'vera@example.com', '', '', '', X'76657261406578616D706C652E636F6D', '', '', 'user', X'1059D4F85E3687D6A1DADBDB90C15833', NULL, NULL, '', '', '', X'01A0CD1D20F27134973821F99A930122', 'person', X'6F86C8704FF0455BBFCA295DE07463E7', 'expired', 1, NULL, 'sent', '', '2026-12-31T07:13:59.880695+00:00', 2, 2, NULL, '2026-12-14T07:13:58.235082+00:00', '2026-12-12T07:13:58.235082+00:00', '2026-12-31T07:13:59.237229+00:00', NULL, 'chief', '', X'01A26919F3E071FB9EF7D9A7DDB4DF73', 1, NULL, X'76657261406578616D706C652E636F6D0076657261406578616D706C652E636F6D', 0, NULL);
INSERT INTO invitations VALUES (X'01A2CAF2CE9F751AAA5A98544F9EA776', X'01A0CD1D274173BCAC645F5F07030DF7', 'wim@example.com', '', '', '', X'77696D406578616D706C652E636F6D', '', '', 'user', NULL, NULL, NULL, '', '', '', X'01A0CD1D20F27134973821F99A930122', 'person', X'65C5D170D199428B89BB17FA9F6954DB', 'pending', 1, NULL, 'suppressed', 'restore_held', '2027-01-01T07:14:02.205215+00:00', 1, 1, NULL, '2027-01-02T07:13:59.958499+00:00', '2026-12-31T07:13:59.958499+00:00', '2026-12-31T07:13:59.958499+00:00', NULL, '', '', X'01A2CAF2CE9F751AAA5A985589DF56A2', 1, NULL, X'77696D406578616D706C652E636F6D0077696D406578616D706C652E636F6D', 0, NULL);
INSERT INTO invitations VALUES (X'01A2D01934A47550A29FD0A4CAF4F22E', X'01A2D019338477EFBD9C748031ADEF4E', 'dean@example.com', '', '', '', X'6465616E406578616D706C652E636F6D', '', '', 'admin', NULL, NULL, NULL, '', '', '', X'01A0CD1D20F27134973821F99A930122', 'person', X'8FBFC04F01974528842552C854D69918', 'accepted', 1, NULL, 'sent', '', '2027-01-01T07:14:02.645171+00:00', 2, 2, '2027-01-02T07:14:02.528844+00:00', '2027-01-03T07:14:02.528844+00:00', '2027-01-01T07:14:02.528844+00:00', '2027-01-01T07:14:02.926940+00:00', NULL, '', '', X'01A2D01934A47550A29FD0A5E50B6B95', 1, NULL, X'6465616E406578616D706C652E636F6D006465616E406578616D706C652E636F6D', 0, NULL);
INSERT INTO invitations VALUES (X'01A2D019377074B9876A6CADC98E7FEE', X'01A2D01933F273FD9004827187D3ADA5', 'ada@example.com', '', '', '', X'616461406578616D706C652E636F6D', '', '', 'teacher', NULL, NULL, NULL, '', '', '', X'01A0CD1D20F27134973821F99A930122', 'person', X'A1533E00378440A29BBD7D09A30CB5EB', 'accepted', 1, NULL, 'sent', '', '2027-01-01T07:14:03.327492+00:00', 2, 2, '2027-01-02T07:14:03.245767+00:00', '2027-01-03T07:14:03.245767+00:00', '2027-01-01T07:14:03.245767+00:00', '2027-01-01T07:14:03.609486+00:00', NULL, '', '', X'01A2D019377074B9876A6CAED485DD67', 1, NULL, X'616461406578616D706C652E636F6D00616461406578616D706C652E636F6D', 0, NULL);
INSERT INTO invitations VALUES (X'01A2D01940A475DBB11EE31FE67EFD3F', X'01A2D01933F273FD9004827187D3ADA5', 'heidi@example.com', '', '', '', X'6865696469406578616D706C652E636F6D', '', '', 'user', X'01A2D0193ABE73F7A4418E92DD2F40D4', NULL, NULL, '', '', 'http://127.0.0.1:41281/hook?x=1', X'01A0CD1D20F27134973821F99A930122', 'person', X'D9A78DA4558B4440B7CE6B8981F4D7A7', 'revoked', 1, NULL, 'sent', '', '2027-01-01T07:14:05.732352+00:00', 2, 2, '2027-01-02T07:14:05.596445+00:00', '2027-01-03T07:14:05.596445+00:00', '2027-01-01T07:14:05.596445+00:00', '2027-01-01T07:14:05.767379+00:00', '2027-01-01T07:14:05.767379+00:00', '', '', X'01A2D01940A475DBB11EE320611AFA04', 1, NULL, X'6865696469406578616D706C652E636F6D006865696469406578616D706C652E636F6D', 0, NULL);
INSERT INTO invitations VALUES (X'01A2D019465E7632B3F5CBBF5A9A79D7', X'01A2D01945C3753B9433CB92AC4A36F0', 'judy@example.com', '', '', '', X'6A756479406578616D706C652E636F6D', '', '', 'user', NULL, NULL, NULL, '', '', '', X'01A0CD1D20F27134973821F99A930122', 'person', X'4DDB2E7B12B94BF38BBA3080957B55C5', 'accepted', 1, NULL, 'sent', '', '2027-01-01T07:14:07.216417+00:00', 2, 2, '2027-01-02T07:14:07.066962+00:00', '2027-01-03T07:14:07.066962+00:00', '2027-01-01T07:14:07.066962+00:00', '2027-01-01T07:14:07.534747+00:00', NULL, '', '', X'01A2D019465E7632B3F5CBC03F2CF58D', 1, NULL, X'6A756479406578616D706C652E636F6D006A756479406578616D706C652E636F6D', 0, NULL);
INSERT INTO invitations VALUES (X'01A2D0194EE671C4B64A5D2EB4C943F8', X'01A2D01933F273FD9004827187D3ADA5', 'ken@staff.example', '', '', '', X'6B656E4073746166662E6578616D706C65', '', '', 'user', NULL, NULL, NULL, '', '', '', X'01A0CD1D20F27134973821F99A930122', 'person', X'5D86C7CF372043F2BD6BD35F7381379F', 'pending', 1, NULL, 'sent', '', '2027-01-01T07:14:09.358807+00:00', 2, 1, '2027-01-02T07:14:09.251751+00:00', '2027-01-03T07:14:09.251751+00:00', '2027-01-01T07:14:09.251751+00:00', '2027-01-01T07:14:09.251751+00:00', NULL, '', '', X'01A2D0194EE671C4B64A5D2F64337AC0', 1, NULL, X'6B656E4073746166662E6578616D706C65006B656E4073746166662E6578616D706C65', 0, NULL);
INSERT INTO invitations VALUES (X'01A2D019506E7591BA4B54C4DB5CBB0B', X'01A2D01933F273FD9004827187D3ADA5', 'lena@example.com', '', '', '', X'6C656E61406578616D706C652E636F6D', '', '', 'user', X'01A2D0193ABE73F7A4418E92DD2F40D4', NULL, NULL, '', '', '', X'01A0CD1D20F27134973821F99A930122', 'person', X'9496F106F8A54F89AF75799F9A7091E2', 'pending', 1, NULL, 'sent', '', '2027-01-01T07:14:09.741002+00:00', 2, 1, '2027-01-02T07:14:09.634635+00:00', '2027-01-03T07:14:09.634635+00:00', '2027-01-01T07:14:09.634635+00:00', '2027-01-01T07:14:09.634635+00:00', NULL, 'auditor', '', X'01A2D019506E7591BA4B54C5038FEA8F', 1, NULL, X'6C656E61406578616D706C652E636F6D006C656E61406578616D706C652E636F6D', 0, NULL);
INSERT INTO invitations VALUES (X'01A2D01956727796BDF8ABA466395F1C', X'01A2D019535E722396927C79B376479C', 'rita@example.com', '', '', '', X'72697461406578616D706C652E636F6D', '', '', 'clerk', NULL, NULL, NULL, '', '', '', X'01A0CD1D20F27134973821F99A930122', 'person', X'77CE8A59401A4C60AAFA615E0D399BC0', 'pending', 1, NULL, 'sent', '', '2027-01-01T07:14:11.316603+00:00', 2, 1, '2027-01-02T07:14:11.183209+00:00', '2027-01-03T07:14:11.183209+00:00', '2027-01-01T07:14:11.183209+00:00', '2027-01-01T07:14:11.183209+00:00', NULL, '', '', X'01A2D01956727796BDF8ABA5C6EAC6F4', 1, NULL, X'72697461406578616D706C652E636F6D0072697461406578616D706C652E636F6D', 0, NULL);
INSERT INTO invitations VALUES (X'01A2D0195F85728D805C6E42DB8BBA1D', X'01A0CD1D274173BCAC645F5F07030DF7', 'uma@example.com', '', '', '', X'756D61406578616D706C652E636F6D', '', '', 'user', NULL, NULL, NULL, '', '', '', X'01A0CD1D20F27134973821F99A930122', 'person', X'594812E1A4A64B758DB01548EF2103B5', 'accepted', 1, NULL, 'sent', '', '2027-01-01T07:14:13.597705+00:00', 2, 2, '2027-01-02T07:14:13.507456+00:00', '2027-01-03T07:14:13.507456+00:00', '2027-01-01T07:14:13.507456+00:00', '2027-01-01T07:14:13.810389+00:00', NULL, '', '', X'01A2D0195F85728D805C6E4335CB252A', 1, NULL, X'756D61406578616D706C652E636F6D00756D61406578616D706C652E636F6D', 0, NULL);
INSERT INTO invitations VALUES (X'01A2D01968617771A64920B600264A18', X'01A2D01933F273FD9004827187D3ADA5', 'eve@example.com', '', '', '', X'657665406578616D706C652E636F6D', '', '', 'teacher', NULL, NULL, NULL, '', '', '', X'01A0CD1D20F27134973821F99A930122', 'person', X'A32219121FB6433E9BCE3789554EB954', 'pending', 1, NULL, 'sent', '', '2027-01-01T07:14:15.888530+00:00', 2, 1, '2027-01-02T07:14:15.776036+00:00', '2027-01-03T07:14:15.776036+00:00', '2027-01-01T07:14:15.776036+00:00', '2027-01-01T07:14:15.776036+00:00', NULL, '', '', X'01A2D01968617771A64920B72C949154', 1, NULL, X'657665406578616D706C652E636F6D00657665406578616D706C652E636F6D', 0, NULL);
INSERT INTO invitations VALUES (X'01A2D019693775569B0F73C11D8D81EC', X'01A2D01933F273FD9004827187D3ADA5', 'frank@example.com', '', '', '', X'6672616E6B406578616D706C652E636F6D', '', '', 'teacher', NULL, NULL, NULL, '', '', '', X'01A0CD1D20F27134973821F99A930122', 'person', X'4C79D7D5AEE24B3BB9B2A464C908A4DC', 'pending', 1, NULL, 'queued', '', NULL, 0, 1, '2027-01-02T07:14:15.987775+00:00', '2027-01-03T07:14:15.987775+00:00', '2027-01-01T07:14:15.987775+00:00', '2027-01-01T07:14:15.987775+00:00', NULL, '', '', X'01A2D019693775569B0F73C232EDF356', 1, NULL, X'6672616E6B406578616D706C652E636F6D006672616E6B406578616D706C652E636F6D', 0, NULL);
INSERT INTO invitations VALUES (X'01A2D01975D2729FBCB0C04D2B9CC221', X'01A2D01933F273FD9004827187D3ADA5', 'grace@example.com', '', '', '', X'6772616365406578616D706C652E636F6D', '', '', 'teacher', NULL, NULL, NULL, '', '', '', X'01A0CD1D20F27134973821F99A930122', 'person', X'42D15CA61AA04A8E982D60DDAE066366', 'pending', 1, NULL, 'queued', '', NULL, 0, 1, '2027-01-02T07:14:19.214873+00:00', '2027-01-03T07:14:19.214873+00:00', '2027-01-01T07:14:19.214873+00:00', '2027-01-01T07:14:19.214873+00:00', NULL, '', '', X'01A2D01975D2729FBCB0C04E10287678', 1, NULL, X'6772616365406578616D706C652E636F6D006772616365406578616D706C652E636F6D', 0, NULL);
INSERT INTO invitation_words VALUES (X'01A0CD1D274173BCAC645F5F07030DF7', X'76657261', X'01A0CD1D279D716AB9E44B3D306F7BE6', 0);
INSERT INTO invitation_words VALUES (X'01A0CD1D274173BCAC645F5F07030DF7', X'6578616D706C65', X'01A0CD1D279D716AB9E44B3D306F7BE6', 0);
INSERT INTO invitation_words VALUES (X'01A0CD1D274173BCAC645F5F07030DF7', X'636F6D', X'01A0CD1D279D716AB9E44B3D306F7BE6', 0);
INSERT INTO invitation_words VALUES (X'01A0CD1D274173BCAC645F5F07030DF7', X'76657261406578616D706C652E636F6D', X'01A0CD1D279D716AB9E44B3D306F7BE6', 0);
INSERT INTO invitation_words VALUES (X'01A0CD1D274173BCAC645F5F07030DF7', X'76657261', X'01A26919F3E071FB9EF7D9A62F38FE2A', 0);
INSERT INTO invitation_words VALUES (X'01A0CD1D274173BCAC645F5F07030DF7', X'6578616D706C65', X'01A26919F3E071FB9EF7D9A62F38FE2A', 0);
INSERT INTO invitation_words VALUES (X'01A0CD1D274173BCAC645F5F07030DF7', X'636F6D', X'01A26919F3E071FB9EF7D9A62F38FE2A', 0);
INSERT INTO invitation_words VALUES (X'01A0CD1D274173BCAC645F5F07030DF7', X'76657261406578616D706C652E636F6D', X'01A26919F3E071FB9EF7D9A62F38FE2A', 0);
INSERT INTO invitation_words VALUES (X'01A0CD1D274173BCAC645F5F07030DF7', X'77696D', X'01A2CAF2CE9F751AAA5A98544F9EA776', 0);
INSERT INTO invitation_words VALUES (X'01A0CD1D274173BCAC645F5F07030DF7', X'6578616D706C65', X'01A2CAF2CE9F751AAA5A98544F9EA776', 0);
INSERT INTO invitation_words VALUES (X'01A0CD1D274173BCAC645F5F07030DF7', X'636F6D', X'01A2CAF2CE9F751AAA5A98544F9EA776', 0);
INSERT INTO invitation_words VALUES (X'01A0CD1D274173BCAC645F5F07030DF7', X'77696D406578616D706C652E636F6D', X'01A2CAF2CE9F751AAA5A98544F9EA776', 0);
INSERT INTO invitation_words VALUES (X'01A2D019338477EFBD9C748031ADEF4E', X'6465616E', X'01A2D01934A47550A29FD0A4CAF4F22E', 0);
INSERT INTO invitation_words VALUES (X'01A2D019338477EFBD9C748031ADEF4E', X'6578616D706C65', X'01A2D01934A47550A29FD0A4CAF4F22E', 0);
INSERT INTO invitation_words VALUES (X'01A2D019338477EFBD9C748031ADEF4E', X'636F6D', X'01A2D01934A47550A29FD0A4CAF4F22E', 0);
INSERT INTO invitation_words VALUES (X'01A2D019338477EFBD9C748031ADEF4E', X'6465616E406578616D706C652E636F6D', X'01A2D01934A47550A29FD0A4CAF4F22E', 0);
INSERT INTO invitation_words VALUES (X'01A2D01933F273FD9004827187D3ADA5', X'616461', X'01A2D019377074B9876A6CADC98E7FEE', 0);
INSERT INTO invitation_words VALUES (X'01A2D01933F273FD9004827187D3ADA5', X'6578616D706C65', X'01A2D019377074B9876A6CADC98E7FEE', 0);
INSERT INTO invitation_words VALUES (X'01A2D01933F273FD9004827187D3ADA5', X'636F6D', X'01A2D019377074B9876A6CADC98E7FEE', 0);
INSERT INTO invitation_words VALUES (X'01A2D01933F273FD9004827187D3ADA5', X'616461406578616D706C652E636F6D', X'01A2D019377074B9876A6CADC98E7FEE', 0);
INSERT INTO invitation_words VALUES (X'01A2D01933F273FD9004827187D3ADA5', X'6865696469', X'01A2D01940A475DBB11EE31FE67EFD3F', 0);
INSERT INTO invitation_words VALUES (X'01A2D01933F273FD9004827187D3ADA5', X'6578616D706C65', X'01A2D01940A475DBB11EE31FE67EFD3F', 0);
INSERT INTO invitation_words VALUES (X'01A2D01933F273FD9004827187D3ADA5', X'636F6D', X'01A2D01940A475DBB11EE31FE67EFD3F', 0);
INSERT INTO invitation_words VALUES (X'01A2D01933F273FD9004827187D3ADA5', X'6865696469406578616D706C652E636F6D', X'01A2D01940A475DBB11EE31FE67EFD3F', 0);
INSERT INTO invitation_words VALUES (X'01A2D01945C3753B9433CB92AC4A36F0', X'6A756479', X'01A2D019465E7632B3F5CBBF5A9A79D7', 0);
INSERT INTO invitation_words VALUES (X'01A2D01945C3753B9433CB92AC4A36F0', X'6578616D706C65', X'01A2D019465E7632B3F5CBBF5A9A79D7', 0);
INSERT INTO invitation_words VALUES (X'01A2D01945C3753B9433CB92AC4A36F0', X'636F6D', X'01A2D019465E7632B3F5CBBF5A9A79D7', 0);
INSERT INTO invitation_words VALUES (X'01A2D01945C3753B9433CB92AC4A36F0', X'6A756479406578616D706C652E636F6D', X'01A2D019465E7632B3F5CBBF5A9A79D7', 0);
INSERT INTO invitation_words VALUES (X'01A2D01933F273FD9004827187D3ADA5', X'6B656E', X'01A2D0194EE671C4B64A5D2EB4C943F8', 0);
INSERT INTO invitation_words VALUES (X'01A2D01933F273FD9004827187D3ADA5', X'7374616666', X'01A2D0194EE671C4B64A5D2EB4C943F8', 0);
INSERT INTO invitation_words VALUES (X'01A2D01933F273FD9004827187D3ADA5', X'6578616D706C65', X'01A2D0194EE671C4B64A5D2EB4C943F8', 0);
INSERT INTO invitation_words VALUES (X'01A2D01933F273FD9004827187D3ADA5', X'6B656E4073746166662E6578616D706C65', X'01A2D0194EE671C4B64A5D2EB4C943F8', 0);
INSERT INTO invitation_words VALUES (X'01A2D01933F273FD9004827187D3ADA5', X'6C656E61', X'01A2D019506E7591BA4B54C4DB5CBB0B', 0);
INSERT INTO invitation_words VALUES (X'01A2D01933F273FD9004827187D3ADA5', X'6578616D706C65', X'01A2D019506E7591BA4B54C4DB5CBB0B', 0);
INSERT INTO invitation_words VALUES (X'01A2D01933F273FD9004827187D3ADA5', X'636F6D', X'01A2D019506E7591BA4B54C4DB5CBB0B', 0);
INSERT INTO invitation_words VALUES (X'01A2D01933F273FD9004827187D3ADA5', X'6C656E61406578616D706C652E636F6D', X'01A2D019506E7591BA4B54C4DB5CBB0B', 0);
INSERT INTO invitation_words VALUES (X'01A2D019535E722396927C79B376479C', X'72697461', X'01A2D01956727796BDF8ABA466395F1C', 0);
INSERT INTO invitation_words VALUES (X'01A2D019535E722396927C79B376479C', X'6578616D706C65', X'01A2D01956727796BDF8ABA466395F1C', 0);
INSERT INTO invitation_words VALUES (X'01A2D019535E722396927C79B376479C', X'636F6D', X'01A2D01956727796BDF8ABA466395F1C', 0);
INSERT INTO invitation_words VALUES (X'01A2D019535E722396927C79B376479C', X'72697461406578616D706C652E636F6D', X'01A2D01956727796BDF8ABA466395F1C', 0);
INSERT INTO invitation_words VALUES (X'01A0CD1D274173BCAC645F5F07030DF7', X'756D61', X'01A2D0195F85728D805C6E42DB8BBA1D', 0);
INSERT INTO invitation_words VALUES (X'01A0CD1D274173BCAC645F5F07030DF7', X'6578616D706C65', X'01A2D0195F85728D805C6E42DB8BBA1D', 0);
INSERT INTO invitation_words VALUES (X'01A0CD1D274173BCAC645F5F07030DF7', X'636F6D', X'01A2D0195F85728D805C6E42DB8BBA1D', 0);
INSERT INTO invitation_words VALUES (X'01A0CD1D274173BCAC645F5F07030DF7', X'756D61406578616D706C652E636F6D', X'01A2D0195F85728D805C6E42DB8BBA1D', 0);
INSERT INTO invitation_words VALUES (X'01A2D01933F273FD9004827187D3ADA5', X'657665', X'01A2D01968617771A64920B600264A18', 0);
INSERT INTO invitation_words VALUES (X'01A2D01933F273FD9004827187D3ADA5', X'6578616D706C65', X'01A2D01968617771A64920B600264A18', 0);
INSERT INTO invitation_words VALUES (X'01A2D01933F273FD9004827187D3ADA5', X'636F6D', X'01A2D01968617771A64920B600264A18', 0);
INSERT INTO invitation_words VALUES (X'01A2D01933F273FD9004827187D3ADA5', X'657665406578616D706C652E636F6D', X'01A2D01968617771A64920B600264A18', 0);
INSERT INTO invitation_words VALUES (X'01A2D01933F273FD9004827187D3ADA5', X'6672616E6B', X'01A2D019693775569B0F73C11D8D81EC', 0);
INSERT INTO invitation_words VALUES (X'01A2D01933F273FD9004827187D3ADA5', X'6578616D706C65', X'01A2D019693775569B0F73C11D8D81EC', 0);
INSERT INTO invitation_words VALUES (X'01A2D01933F273FD9004827187D3ADA5', X'636F6D', X'01A2D019693775569B0F73C11D8D81EC', 0);
INSERT INTO invitation_words VALUES (X'01A2D01933F273FD9004827187D3ADA5', X'6672616E6B406578616D706C652E636F6D', X'01A2D019693775569B0F73C11D8D81EC', 0);
INSERT INTO invitation_words VALUES (X'01A2D01933F273FD9004827187D3ADA5', X'6772616365', X'01A2D01975D2729FBCB0C04D2B9CC221', 0);
INSERT INTO invitation_words VALUES (X'01A2D01933F273FD9004827187D3ADA5', X'6578616D706C65', X'01A2D01975D2729FBCB0C04D2B9CC221', 0);
INSERT INTO invitation_words VALUES (X'01A2D01933F273FD9004827187D3ADA5', X'636F6D', X'01A2D01975D2729FBCB0C04D2B9CC221', 0);
INSERT INTO invitation_words VALUES (X'01A2D01933F273FD9004827187D3ADA5', X'6772616365406578616D706C652E636F6D', X'01A2D01975D2729FBCB0C04D2B9CC221', 0);
INSERT INTO access_requests VALUES (X'01A2D0193A6A7318B6AA7849975C8984', X'01A2D01933F273FD9004827187D3ADA5', X'A1533E00378440A29BBD7D09A30CB5EB', NULL, 'approver', NULL, NULL, 'role:approver', 'Dean is ill', 'pending', 0, 0, NULL, '', '2027-01-01T07:14:04.003131+00:00', '2027-01-05T07:14:04.003131+00:00', '2027-01-06T07:14:04.003131+00:00', '2027-04-01T07:14:04.003131+00:00', NULL, '2027-01-05T07:14:04.003131+00:00');
INSERT INTO audit_records VALUES (X'01A26919F3EA71B78ED751A0C46AB8A5', 11, '2026-12-12T07:13:58.235082+00:00', X'01A0CD1D20F27134973821F99A930122', 'person', NULL, 'invitations.create', '', X'01A0CD1D274173BCAC645F5F07030DF7', 'invitation', X'01A26919F3E071FB9EF7D9A62F38FE2A', X'01A26919F3E071FB9EF7D9A62F38FE2A', NULL, replace('roles=user\napplication_roles=chief', '\n', char(10)), X'5C12FC180B084FB096073B03A228A500A164A8F15DDFB288CE521E24A36BC09C', X'6A186ED09DB92C38CA075604FA7AAAC3BB0053875566D066F0118824C4E868DA');
INSERT INTO audit_records VALUES (X'01A2CAF2CC7875C288BD5A9D221F0AA1', 13, '2026-12-31T07:13:59.237229+00:00', NULL, 'usher', NULL, 'invitations.expire', '', X'01A0CD1D274173BCAC645F5F07030DF7', 'invitation', X'01A26919F3E071FB9EF7D9A62F38FE2A', X'01A26919F3E071FB9EF7D9A62F38FE2A', NULL, '', X'811C028D4FFAC071A235C209F8ECC9C0C9245139F292633AFAC98AD78A7800E2', X'AE1B96C6A6E7EE98DD71DF8A46F74EFC14F988AB48C36EF3799B69AE11EE98C9');
INSERT INTO audit_records VALUES (X'01A2CAF2CCC377959E1C4BCD19116F27', 12, '2026-12-31T07:13:59.491926+00:00', NULL, 'usher', NULL, 'audit.prune', '', X'00000000000000000000000000000000', 'organisation', X'00000000000000000000000000000000', NULL, NULL, 'last_removed=10:5c12fc180b084fb096073b03a228a500a164a8f15ddfb288ce521e24a36bc09c', X'6A186ED09DB92C38CA075604FA7AAAC3BB0053875566D066F0118824C4E868DA', X'811C028D4FFAC071A235C209F8ECC9C0C9245139F292633AFAC98AD78A7800E2');
INSERT INTO audit_records VALUES (X'01A2CAF2CE407192BCFF95E99C7BEA0F', 14, '2026-12-31T07:13:59.834223+00:00', X'01A0CD1D20F27134973821F99A930122', 'person', NULL, 'applications.withdraw_access', '', X'01A0CD1D274173BCAC645F5F07030DF7', 'application_access', X'6F86C8704FF0455BBFCA295DE07463E7', NULL, NULL, 'application=1059d4f8-5e36-87d6-a1da-dbdb90c15833', X'AE1B96C6A6E7EE98DD71DF8A46F74EFC14F988AB48C36EF3799B69AE11EE98C9', X'B26A735D11C3C597ECA9A683EC78917609EF13AE48FD619A3CAE611069ACF097');
INSERT INTO audit_records VALUES (X'01A2CAF2CEA67427973B12040341BF22', 15, '2026-12-31T07:13:59.958499+00:00', X'01A0CD1D20F27134973821F99A930122', 'person', NULL, 'invitations.create', '', X'01A0CD1D274173BCAC645F5F07030DF7', 'invitation', X'01A2CAF2CE9F751AAA5A98544F9EA776', X'01A2CAF2CE9F751AAA5A98544F9EA776', NULL, 'roles=user', X'B26A735D11C3C597ECA9A683EC78917609EF13AE48FD619A3CAE611069ACF097', X'B2880623A9DB8715E2F0F925C47CB283C31D9E2A0B8D66D79E40D60D635A49C7');
INSERT INTO audit_records VALUES (X'01A2D0192D0D77CA898B2FACD9B63B4D', 16, '2027-01-01T07:14:00.578311+00:00', NULL, 'usher', NULL, 'invitations.remind', '', X'01A0CD1D274173BCAC645F5F07030DF7', 'invitation', X'01A2CAF2CE9F751AAA5A98544F9EA776', X'01A2CAF2CE9F751AAA5A98544F9EA776', NULL, '', X'B2880623A9DB8715E2F0F925C47CB283C31D9E2A0B8D66D79E40D60D635A49C7', X'4D92551D8F229DD5226530A96D042F7AC6AA2AC32DFB2911150D9C1AE869836D');
INSERT INTO audit_records VALUES (X'01A2D0192D837515BEF5D105DBE74FB6', 17, '2027-01-01T07:14:00.704148+00:00', NULL, 'usher', NULL, 'platform.restore', '', X'00000000000000000000000000000000', 'organisation', X'00000000000000000000000000000000', NULL, NULL, '', X'4D92551D8F229DD5226530A96D042F7AC6AA2AC32DFB2911150D9C1AE869836D', X'9597EE90B91E71F393BBB3E64A218A9DE5F39CDEDB796472C308E522DAC82207');
INSERT INTO audit_records VALUES (X'01A2D01933977327B65936D3A7BA99D0', 18, '2027-01-01T07:14:02.227413+00:00', X'01A0CD1D20F27134973821F99A930122', 'person', NULL, 'organisations.create', '', X'01A2D019338477EFBD9C748031ADEF4E', 'organisation', X'01A2D019338477EFBD9C748031ADEF4E', NULL, NULL, '', X'9597EE90B91E71F393BBB3E64A218A9DE5F39CDEDB796472C308E522DAC82207', X'E99810CB2D3BC615DAEE9664856DBD20A56331CB56F9471ACF6ECA7C519278F4');
INSERT INTO audit_records VALUES (X'01A2D01933AD751496454F6259B8AA93', 19, '2027-01-01T07:14:02.227413+00:00', X'01A0CD1D20F27134973821F99A930122', 'person', NULL, 'members.create', '', X'01A2D019338477EFBD9C748031ADEF4E', 'membership', X'01A0CD1D20F27134973821F99A930122', NULL, NULL, 'roles=owner', X'E99810CB2D3BC615DAEE9664856DBD20A56331CB56F9471ACF6ECA7C519278F4', X'8786AF94DE4E21A01F88481B3618D70519608EDF7FDFA5C34B811CFA95435F74');
INSERT INTO audit_records VALUES (X'01A2D01933FA75C2AC6194636256D780', 20, '2027-01-01T07:14:02.342961+00:00', X'01A0CD1D20F27134973821F99A930122', 'person', NULL, 'organisations.create', '', X'01A2D01933F273FD9004827187D3ADA5', 'organisation', X'01A2D01933F273FD9004827187D3ADA5', NULL, NULL, '', X'8786AF94DE4E21A01F88481B3618D70519608EDF7FDFA5C34B811CFA95435F74', X'ED5AF0BFB25002651BBB086E036DE31D4B49D58608A8058110029ED2E8A5FBE8');
INSERT INTO audit_records VALUES (X'01A2D019343674948D81699CCB76ECD9', 21, '2027-01-01T07:14:02.396962+00:00', X'01A0CD1D20F27134973821F99A930122', 'person', NULL, 'roles.create', '', X'01A2D019338477EFBD9C748031ADEF4E', 'role', X'01A2D019341C76ED8698029340CC8E68', NULL, NULL, replace('key=teacher\npermissions=organisations.read members.read\ninvitable=false', '\n', char(10)), X'ED5AF0BFB25002651BBB086E036DE31D4B49D58608A8058110029ED2E8A5FBE8', X'A5D39B1B88718B61D7B0EACAA814A254E95850297F80DA240585C442DEC9C2A6');
INSERT INTO audit_records VALUES (X'01A2D01934AA75E1A6A05451BB617A00', 22, '2027-01-01T07:14:02.528844+00:00', X'01A0CD1D20F27134973821F99A930122', 'person', NULL, 'invitations.create', '', X'01A2D019338477EFBD9C748031ADEF4E', 'invitation', X'01A2D01934A47550A29FD0A4CAF4F22E', X'01A2D01934A47550A29FD0A4CAF4F22E', NULL, 'roles=admin', X'A5D39B1B88718B61D7B0EACAA814A254E95850297F80DA240585C442DEC9C2A6', X'B71FAA130CAB7EBD44CBBE435E351833D17B1010759964F5CC711106243E02A1');
INSERT INTO audit_records VALUES (X'01A2D019364674A99E3ACC68C2990ACD', 23, '2027-01-01T07:14:02.926940+00:00', X'8FBFC04F01974528842552C854D69918', 'person', NULL, 'invitations.accept', '', X'01A2D019338477EFBD9C748031ADEF4E', 'membership', X'8FBFC04F01974528842552C854D69918', X'01A2D01934A47550A29FD0A4CAF4F22E', NULL, 'roles=admin', X'B71FAA130CAB7EBD44CBBE435E351833D17B1010759964F5CC711106243E02A1', X'8FE06288F0B352D04B19E72F1793E83870EEAEF386F52FDF136D3119795709AA');
INSERT INTO audit_records VALUES (X'01A2D0193773722785EB5EC4EFC91323', 24, '2027-01-01T07:14:03.245767+00:00', X'01A0CD1D20F27134973821F99A930122', 'person', NULL, 'invitations.create', '', X'01A2D01933F273FD9004827187D3ADA5', 'invitation', X'01A2D019377074B9876A6CADC98E7FEE', X'01A2D019377074B9876A6CADC98E7FEE', NULL, 'roles=teacher', X'8FE06288F0B352D04B19E72F1793E83870EEAEF386F52FDF136D3119795709AA', X'2F46327CE61D403AD08F0765E32577D64AEE5E6628C8AE31CD9B9201CD663C42');
INSERT INTO audit_records VALUES (X'01A2D01938EA76019F02B3492EC811DA', 25, '2027-01-01T07:14:03.609486+00:00', X'A1533E00378440A29BBD7D09A30CB5EB', 'person', NULL, 'invitations.accept', '', X'01A2D01933F273FD9004827187D3ADA5', 'membership', X'A1533E00378440A29BBD7D09A30CB5EB', X'01A2D019377074B9876A6CADC98E7FEE', NULL, 'roles=teacher', X'2F46327CE61D403AD08F0765E32577D64AEE5E6628C8AE31CD9B9201CD663C42', X'465FFE6DAFB7E5B94F215FD979D16550DE205B48668A2D485D7D061CB7E0AE34');
INSERT INTO audit_records VALUES (X'01A2D0193A787444BE9681E24157AEB0', 26, '2027-01-01T07:14:04.003131+00:00', X'A1533E00378440A29BBD7D09A30CB5EB', 'person', NULL, 'access_requests.create', '', X'01A2D01933F273FD9004827187D3ADA5', 'access_request', X'01A2D0193A6A7318B6AA7849975C8984', NULL, X'01A2D0193A6A7318B6AA7849975C8984', replace('role:approver\nroles=approver', '\n', char(10)), X'465FFE6DAFB7E5B94F215FD979D16550DE205B48668A2D485D7D061CB7E0AE34', X'A8814E001830B45FB83D782E08114FE12416C512F6778CB2895A4FBA2E85155A');
INSERT INTO audit_records VALUES (X'01A2D0193AE27755B7919BB092BB852F', 27, '2027-01-01T07:14:04.094516+00:00', X'01A0CD1D20F27134973821F99A930122', 'person', NULL, 'applications.create', '', X'01A2D019338477EFBD9C748031ADEF4E', 'application', X'01A2D0193ABE73F7A4418E92DD2F40D4', NULL, NULL, '', X'A8814E001830B45FB83D782E08114FE12416C512F6778CB2895A4FBA2E85155A', X'7F8534B9C5BF610E8DB6DB25AF23026299FB09CDABCC54B0C424F4E0C93C44A7');
INSERT INTO audit_records VALUES (X'01A2D0193B7B76DBAD353A84B9692DCD', 28, '2027-01-01T07:14:04.235969+00:00', X'01A0CD1D20F27134973821F99A930122', 'person', NULL, 'applications.grant_access', '', X'01A2D01933F273FD9004827187D3ADA5', 'application_access', X'A1533E00378440A29BBD7D09A30CB5EB', NULL, NULL, replace('application=01a2d019-3abe-73f7-a441-8e92dd2f40d4\nroles=clerk', '\n', char(10)), X'7F8534B9C5BF610E8DB6DB25AF23026299FB09CDABCC54B0C424F4E0C93C44A7', X'D79A062FC88213BF048E6B42D654ACA7D79B83E5E7584472156619878418A379');
INSERT INTO audit_records VALUES (X'01A2D0194032724D991D61A6253065BA', 29, '2027-01-01T07:14:05.468257+00:00', X'01A0CD1D20F27134973821F99A930122', 'person', NULL, 'applications.update', '', X'01A2D019338477EFBD9C748031ADEF4E', 'application', X'01A2D0193ABE73F7A4418E92DD2F40D4', NULL, NULL, replace('callback_hosts\nsettings=callback_hosts', '\n', char(10)), X'D79A062FC88213BF048E6B42D654ACA7D79B83E5E7584472156619878418A379', X'684ECCA232B569F28FE74D702E78C342E7590F67BD4793037437A2E652FC6C84');
INSERT INTO audit_records VALUES (X'01A2D01940A971D6B27960022E7E4E4C', 30, '2027-01-01T07:14:05.596445+00:00', X'01A0CD1D20F27134973821F99A930122', 'person', NULL, 'invitations.create', '', X'01A2D01933F273FD9004827187D3ADA5', 'invitation', X'01A2D01940A475DBB11EE31FE67EFD3F', X'01A2D01940A475DBB11EE31FE67EFD3F', NULL, 'roles=user', X'684ECCA232B569F28FE74D702E78C342E7590F67BD4793037437A2E652FC6C84', X'49CBFE742B56EC7FEE85DDFCBC714CC0DC7B267B0BA11ADD45B38307831E170A');
INSERT INTO audit_records VALUES (X'01A2D01941567494938EAED2645409BE', 31, '2027-01-01T07:14:05.767379+00:00', X'01A0CD1D20F27134973821F99A930122', 'person', NULL, 'invitations.revoke', '', X'01A2D01933F273FD9004827187D3ADA5', 'invitation', X'01A2D01940A475DBB11EE31FE67EFD3F', X'01A2D01940A475DBB11EE31FE67EFD3F', NULL, '', X'49CBFE742B56EC7FEE85DDFCBC714CC0DC7B267B0BA11ADD45B38307831E170A', X'C1EA652FE067180F9E5A44A165148146DF37E18846AE47AD4DF861F1E6F7D14C');
INSERT INTO audit_records VALUES (X'01A2D01945D97521B7C0E211ECAF397C', 32, '2027-01-01T07:14:06.889587+00:00', X'01A0CD1D20F27134973821F99A930122', 'person', NULL, 'organisations.create', '', X'01A2D01945C3753B9433CB92AC4A36F0', 'organisation', X'01A2D01945C3753B9433CB92AC4A36F0', NULL, NULL, '', X'C1EA652FE067180F9E5A44A165148146DF37E18846AE47AD4DF861F1E6F7D14C', X'648F2B22D8B07A0B5F1F1DEA7569A4CDBE6B7BFE8A1D5CEA13169AA9B8B59AB2');
INSERT INTO audit_records VALUES (X'01A2D01946647167941EDBAB69788A43', 33, '2027-01-01T07:14:07.066962+00:00', X'01A0CD1D20F27134973821F99A930122', 'person', NULL, 'invitations.create', '', X'01A2D01945C3753B9433CB92AC4A36F0', 'invitation', X'01A2D019465E7632B3F5CBBF5A9A79D7', X'01A2D019465E7632B3F5CBBF5A9A79D7', NULL, 'roles=user', X'648F2B22D8B07A0B5F1F1DEA7569A4CDBE6B7BFE8A1D5CEA13169AA9B8B59AB2', X'2F49A1D35702014265802AFE026FA136F5743327CB8BC44AF28620EC46FB3201');
INSERT INTO audit_records VALUES (X'01A2D0194895706099BF14E2189D6AC4', 34, '2027-01-01T07:14:07.534747+00:00', X'4DDB2E7B12B94BF38BBA3080957B55C5', 'person', NULL, 'invitations.accept', '', X'01A2D01945C3753B9433CB92AC4A36F0', 'membership', X'4DDB2E7B12B94BF38BBA3080957B55C5', X'01A2D019465E7632B3F5CBBF5A9A79D7', NULL, 'roles=user', X'2F49A1D35702014265802AFE026FA136F5743327CB8BC44AF28620EC46FB3201', X'2548ECA04F77482382E13A5BA50B7B7EAC8CAB1C0670F9F14C6A9F5B3179CB3A');
INSERT INTO audit_records VALUES (X'01A2D0194C4F744FA7B9E8ED41B5E638', 35, '2027-01-01T07:14:08.495226+00:00', X'4DDB2E7B12B94BF38BBA3080957B55C5', 'person', NULL, 'users.update', '', X'00000000000000000000000000000000', 'user', X'4DDB2E7B12B94BF38BBA3080957B55C5', NULL, NULL, 'field=factors', X'2548ECA04F77482382E13A5BA50B7B7EAC8CAB1C0670F9F14C6A9F5B3179CB3A', X'72938CF3EBE99053A7FB718680AE77931AC5D57A4338B4070AEB675218AC090D');
INSERT INTO audit_records VALUES (X'01A2D0194D5376B8B4D08BAC7B0C371B', 36, '2027-01-01T07:14:08.756806+00:00', X'4DDB2E7B12B94BF38BBA3080957B55C5', 'person', NULL, 'users.update', '', X'00000000000000000000000000000000', 'user', X'4DDB2E7B12B94BF38BBA3080957B55C5', NULL, NULL, 'field=factors', X'72938CF3EBE99053A7FB718680AE77931AC5D57A4338B4070AEB675218AC090D', X'8BA9ED5BCE6120344DF9753AF986A87E9E8909DE43D5382593F9DB6701565C56');
INSERT INTO audit_records VALUES (X'01A2D0194D7773D282393AC98AAEBCB7', 37, '2027-01-01T07:14:08.849354+00:00', X'01A0CD1D20F27134973821F99A930122', 'person', NULL, 'organisations.update', '', X'01A2D01945C3753B9433CB92AC4A36F0', 'organisation', X'01A2D01945C3753B9433CB92AC4A36F0', NULL, NULL, replace('appearance.colour appearance.time_zone sign_in_policy.password_accounts sign_in_policy.sign_in_factor\nsettings=sign_in_factor is_factor_exception password_accounts is_password_exception minimum_factor minimum_passwords colour time_zone\nsign_in_factor_before=inherit\nsign_in_factor=strong\npassword_accounts_before=inherit\npassword_accounts=refused', '\n', char(10)), X'8BA9ED5BCE6120344DF9753AF986A87E9E8909DE43D5382593F9DB6701565C56', X'677190FDF8F3B13EF13D60A2D5D480F7379A6EA27ACA7AF8F33A2AC56B15D13B');
INSERT INTO audit_records VALUES (X'01A2D0194E48704EA23B91694BC12AC6', 38, '2027-01-01T07:14:09.088032+00:00', X'01A0CD1D20F27134973821F99A930122', 'person', NULL, 'organisations.update', '', X'01A2D01945C3753B9433CB92AC4A36F0', 'organisation', X'01A2D01945C3753B9433CB92AC4A36F0', NULL, NULL, 'logo', X'677190FDF8F3B13EF13D60A2D5D480F7379A6EA27ACA7AF8F33A2AC56B15D13B', X'073CAAF9DC39C91044E72320A714C003916512E2614BEC31F9BC1B5E415D0B00');
INSERT INTO audit_records VALUES (X'01A2D0194EB27188A54A5D99D1D39DCC', 39, '2027-01-01T07:14:09.173535+00:00', X'01A0CD1D20F27134973821F99A930122', 'person', NULL, 'directories.create', '', X'00000000000000000000000000000000', 'directory', X'01A2D0194E7C76A483DFE1B10659DC3F', NULL, NULL, '', X'073CAAF9DC39C91044E72320A714C003916512E2614BEC31F9BC1B5E415D0B00', X'439F3E320222A75BA6377F8CB367B10BDE039D500105D178316F74AB7B5E1EC4');
INSERT INTO audit_records VALUES (X'01A2D0194EEB7593BD1BC3972D79CCC9', 40, '2027-01-01T07:14:09.251751+00:00', X'01A0CD1D20F27134973821F99A930122', 'person', NULL, 'invitations.create', '', X'01A2D01933F273FD9004827187D3ADA5', 'invitation', X'01A2D0194EE671C4B64A5D2EB4C943F8', X'01A2D0194EE671C4B64A5D2EB4C943F8', NULL, 'roles=user', X'439F3E320222A75BA6377F8CB367B10BDE039D500105D178316F74AB7B5E1EC4', X'372105D320D7DDB1D526DE63A59552EA5303C79B1D364B00773B7CABFF4AC538');
INSERT INTO audit_records VALUES (X'01A2D019500D711F933F7EE0FADAC5CE', 41, '2027-01-01T07:14:09.511480+00:00', X'5D86C7CF372043F2BD6BD35F7381379F', 'person', NULL, 'users.update', '', X'00000000000000000000000000000000', 'user', X'5D86C7CF372043F2BD6BD35F7381379F', NULL, NULL, 'field=directory_id', X'372105D320D7DDB1D526DE63A59552EA5303C79B1D364B00773B7CABFF4AC538', X'BC1A7867735BFD730EB1C62023D9E1D743676F5568ABBB978B892CF372ABD3ED');
INSERT INTO audit_records VALUES (X'01A2D019502A70CC83DA35B45B64D346', 42, '2027-01-01T07:14:09.537413+00:00', X'01A0CD1D20F27134973821F99A930122', 'person', NULL, 'roles.create', '', X'01A2D019338477EFBD9C748031ADEF4E', 'role', X'01A2D019500177C495A1C04B4DF673B0', NULL, NULL, replace('key=auditor\npermissions=\ninvitable=false', '\n', char(10)), X'BC1A7867735BFD730EB1C62023D9E1D743676F5568ABBB978B892CF372ABD3ED', X'E9A23B9191C3C27B0A4C1203A552A6E964FAC386C76855BC2FDB73FCF7F5BA6A');
INSERT INTO audit_records VALUES (X'01A2D019507276FD9EF6D79E3AA311F2', 43, '2027-01-01T07:14:09.634635+00:00', X'01A0CD1D20F27134973821F99A930122', 'person', NULL, 'invitations.create', '', X'01A2D01933F273FD9004827187D3ADA5', 'invitation', X'01A2D019506E7591BA4B54C4DB5CBB0B', X'01A2D019506E7591BA4B54C4DB5CBB0B', NULL, replace('roles=user\napplication_roles=auditor', '\n', char(10)), X'E9A23B9191C3C27B0A4C1203A552A6E964FAC386C76855BC2FDB73FCF7F5BA6A', X'6747A0CC30E3245BD326DCC29B5066CA3661B74DC40842B520A67485AB1E1C65');
INSERT INTO audit_records VALUES (X'01A2D019530077EC9816C014C4BF8203', 44, '2027-01-01T07:14:10.304632+00:00', X'01A0CD1D20F27134973821F99A930122', 'person', NULL, 'group_mappings.create', 'ORGANISATION_NOT_FOUND', X'00000000000000000000000000000000', '', NULL, NULL, NULL, '', X'6747A0CC30E3245BD326DCC29B5066CA3661B74DC40842B520A67485AB1E1C65', X'41DBDE55BA0E731018D82FBD30DE1FBB0F45BD3346AA69E3BBB1153EF88097E1');
INSERT INTO audit_records VALUES (X'01A2D019534772B3BD82025F944986EE', 45, '2027-01-01T07:14:10.348430+00:00', X'01A0CD1D20F27134973821F99A930122', 'person', NULL, 'directories.update', '', X'00000000000000000000000000000000', 'directory', X'01A2D0194E7C76A483DFE1B10659DC3F', NULL, NULL, 'field=resource_key', X'41DBDE55BA0E731018D82FBD30DE1FBB0F45BD3346AA69E3BBB1153EF88097E1', X'DF68CBC35B6443CA6BDD181F8F21CF2239A16C910E054C224460DC5E39744AA8');
INSERT INTO audit_records VALUES (X'01A2D019536976D58ABCE9A4EA09EEF9', 46, '2027-01-01T07:14:10.378842+00:00', X'01A0CD1D20F27134973821F99A930122', 'person', NULL, 'organisations.create', '', X'01A2D019535E722396927C79B376479C', 'organisation', X'01A2D019535E722396927C79B376479C', NULL, NULL, '', X'DF68CBC35B6443CA6BDD181F8F21CF2239A16C910E054C224460DC5E39744AA8', X'21AFAB4166F09A9E25FE566389B4A197C2E49C68CEF1F5060DD7909193B977BE');
INSERT INTO audit_records VALUES (X'01A2D019537077F6AED194F7708B8C47', 47, '2027-01-01T07:14:10.378842+00:00', X'01A0CD1D20F27134973821F99A930122', 'person', NULL, 'members.create', '', X'01A2D019535E722396927C79B376479C', 'membership', X'01A0CD1D20F27134973821F99A930122', NULL, NULL, 'roles=owner', X'21AFAB4166F09A9E25FE566389B4A197C2E49C68CEF1F5060DD7909193B977BE', X'BC6906DC2582C2C2FF893363B6C12A350B4DAE36738CD9DB7830F7ABC8EB34B7');
INSERT INTO audit_records VALUES (X'01A2D01953C373228938F09214500230', 48, '2027-01-01T07:14:10.472571+00:00', X'01A0CD1D20F27134973821F99A930122', 'person', NULL, 'roles.create', '', X'01A2D019535E722396927C79B376479C', 'role', X'01A2D01953A8750E863211D51937D2BB', NULL, NULL, replace('key=clerk\npermissions=organisations.read members.read\ninvitable=false', '\n', char(10)), X'BC6906DC2582C2C2FF893363B6C12A350B4DAE36738CD9DB7830F7ABC8EB34B7', X'2518A71787735601B62951960B4C2AC3306BC405F17BCBBEC9F41557A7216ED1');
INSERT INTO audit_records VALUES (X'01A2D019540F7638AD969797F92DDF15', 49, '2027-01-01T07:14:10.552951+00:00', X'01A0CD1D20F27134973821F99A930122', 'person', NULL, 'applications.create', '', X'01A2D019535E722396927C79B376479C', 'application', X'01A2D01953F8760DAF16EB673F5DC261', NULL, NULL, '', X'2518A71787735601B62951960B4C2AC3306BC405F17BCBBEC9F41557A7216ED1', X'376137B4FB6CF9145B81A5123EE72D548B1F423F5A11506446B41B0BDF2B55D4');
INSERT INTO audit_records VALUES (X'01A2D01954737789B59D813EF302513C', 50, '2027-01-01T07:14:10.656625+00:00', X'01A0CD1D20F27134973821F99A930122', 'person', NULL, 'roles.create', '', X'01A2D019535E722396927C79B376479C', 'role', X'01A2D01954607072A3E886109B232BFF', NULL, NULL, replace('key=editor\npermissions=pages.edit\ninvitable=false', '\n', char(10)), X'376137B4FB6CF9145B81A5123EE72D548B1F423F5A11506446B41B0BDF2B55D4', X'25F8663149FDBBEF8921FA50DD96686CCAF0615C1BB00D07AA33FFDDC215961B');
INSERT INTO audit_records VALUES (X'01A2D019556172A3B033D8C4C874ADF4', 51, '2027-01-01T07:14:10.893881+00:00', X'01A0CD1D20F27134973821F99A930122', 'person', NULL, 'service_accounts.create', '', X'00000000000000000000000000000000', 'service_account', X'01A2D01955487192B7EE99C6A8E47473', NULL, NULL, '', X'25F8663149FDBBEF8921FA50DD96686CCAF0615C1BB00D07AA33FFDDC215961B', X'2F4A2B24630AAADAD5404B8438738BDE54B21A9E8AD3B1F9DCB510AE7AC9C623');
INSERT INTO audit_records VALUES (X'01A2D01955CD72638EE659DE86D28BDC', 52, '2027-01-01T07:14:10.997111+00:00', X'01A0CD1D20F27134973821F99A930122', 'person', NULL, 'members.create', '', X'01A2D019535E722396927C79B376479C', 'membership', X'01A2D01955487192B7EE99C6A8E47473', NULL, NULL, 'roles=clerk', X'2F4A2B24630AAADAD5404B8438738BDE54B21A9E8AD3B1F9DCB510AE7AC9C623', X'7CAEC055097514D792EAB1D49189571BF24930DEB96D54B5C06C3A505356BBDA');
INSERT INTO audit_records VALUES (X'01A2D01956207235A1E83A532A182817', 53, '2027-01-01T07:14:11.082087+00:00', X'01A0CD1D20F27134973821F99A930122', 'person', NULL, 'group_mappings.create', '', X'01A2D019535E722396927C79B376479C', 'group_mapping', X'01A2D019560C73349B5C5B11D776EB7D', NULL, NULL, replace('group=Clerks\nroles=clerk\ngaining=0\nlosing=0', '\n', char(10)), X'7CAEC055097514D792EAB1D49189571BF24930DEB96D54B5C06C3A505356BBDA', X'38E6D54AB3835D9C985AC1A8C340CCC6BE175191DB54CCB3989778DC66C37B15');
INSERT INTO audit_records VALUES (X'01A2D0195677741F9132BB43D1F15F32', 54, '2027-01-01T07:14:11.183209+00:00', X'01A0CD1D20F27134973821F99A930122', 'person', NULL, 'invitations.create', '', X'01A2D019535E722396927C79B376479C', 'invitation', X'01A2D01956727796BDF8ABA466395F1C', X'01A2D01956727796BDF8ABA466395F1C', NULL, 'roles=clerk', X'38E6D54AB3835D9C985AC1A8C340CCC6BE175191DB54CCB3989778DC66C37B15', X'E1689096FF975FD93EB72896BA1E0C8EC7A18A89485FA8A5CF7ED10A6C1105F2');
INSERT INTO audit_records VALUES (X'01A2D019579F750A88BC3662F97FFE5A', 55, '2027-01-01T07:14:11.451363+00:00', NULL, 'usher', NULL, 'members.create', '', X'01A2D019535E722396927C79B376479C', 'membership', X'92082F33E7804E3B99547D4C35340EFF', NULL, NULL, 'roles=clerk', X'E1689096FF975FD93EB72896BA1E0C8EC7A18A89485FA8A5CF7ED10A6C1105F2', X'EED0BBF7499AA0C6F5DF19BA85D271CB6B54932478B22138A20E4B94038B74A9');
INSERT INTO audit_records VALUES (X'01A2D019579F750A88BC36631334E55C', 56, '2027-01-01T07:14:11.451363+00:00', NULL, 'usher', NULL, 'members.create', '', X'01A2D019535E722396927C79B376479C', 'membership', X'B13F3D4609A54663AFBFD2FDC0C33BB6', NULL, NULL, 'roles=clerk', X'EED0BBF7499AA0C6F5DF19BA85D271CB6B54932478B22138A20E4B94038B74A9', X'77785D14BB7F160593E026B7304DB4BDA987EAB39E4FC69572E418177E51B842');
INSERT INTO audit_records VALUES (X'01A2D019579F750A88BC3664CC248435', 57, '2027-01-01T07:14:11.451363+00:00', NULL, 'usher', NULL, 'users.import', '', X'00000000000000000000000000000000', 'user', X'92082F33E7804E3B99547D4C35340EFF', NULL, NULL, 'source=old', X'77785D14BB7F160593E026B7304DB4BDA987EAB39E4FC69572E418177E51B842', X'F04E2FEA8B1BC7300E8C58B65766DF0F337970F29BA9DE33389F3E0C69E6A431');
INSERT INTO audit_records VALUES (X'01A2D019579F750A88BC366505629FAB', 58, '2027-01-01T07:14:11.451363+00:00', NULL, 'usher', NULL, 'users.import', '', X'00000000000000000000000000000000', 'user', X'B13F3D4609A54663AFBFD2FDC0C33BB6', NULL, NULL, 'source=old', X'F04E2FEA8B1BC7300E8C58B65766DF0F337970F29BA9DE33389F3E0C69E6A431', X'8C83C6FB830B08811896F5CE6ABA413ACEC48B25779CC0B57264660FB6D03F30');
INSERT INTO audit_records VALUES (X'01A2D0195AE776A68D4129016F423A76', 59, '2027-01-01T07:14:12.298253+00:00', X'01A0CD1D20F27134973821F99A930122', 'person', NULL, 'directories.update', '', X'00000000000000000000000000000000', 'directory', X'01A2D0194E7C76A483DFE1B10659DC3F', NULL, NULL, 'field=scim_token', X'8C83C6FB830B08811896F5CE6ABA413ACEC48B25779CC0B57264660FB6D03F30', X'1829586996AD1AB0F0C870FB9E88D6B9362E85EBAD28AF9900DBD45DDDE34CBD');
INSERT INTO audit_records VALUES (X'01A2D0195B4E707E9271159C10C2D49C', 60, '2027-01-01T07:14:12.355614+00:00', X'01A2D0194E7C76A483DFE1B10659DC3F', 'service_account', NULL, 'users.provision', '', X'00000000000000000000000000000000', 'user', X'36A5D95275F24626A90C16153DBF18CE', NULL, NULL, 'field=provisioned_by_id', X'1829586996AD1AB0F0C870FB9E88D6B9362E85EBAD28AF9900DBD45DDDE34CBD', X'D3173545B9E458D49B3C04CD9CFFE3C0A30CA5CE566EEDE6931165F311DA6858');
INSERT INTO audit_records VALUES (X'01A2D0195B8E77E0824D0AA749C33C06', 61, '2027-01-01T07:14:12.430401+00:00', X'01A2D0194E7C76A483DFE1B10659DC3F', 'service_account', NULL, 'users.provision', '', X'00000000000000000000000000000000', 'user', X'2E7D41C6837440D69A154B9831D76D2E', NULL, NULL, 'field=provisioned_by_id', X'D3173545B9E458D49B3C04CD9CFFE3C0A30CA5CE566EEDE6931165F311DA6858', X'6430703DFDA0CF8C741909E3EE95AA58C322AC799B9B9E1DB825CA896A7F8C1E');
INSERT INTO audit_records VALUES (X'01A2D0195BE7763DA5754FF22F8DB87E', 62, '2027-01-01T07:14:12.557462+00:00', X'01A2D0194E7C76A483DFE1B10659DC3F', 'service_account', NULL, 'groups.create', '', X'00000000000000000000000000000000', 'group', X'01A2D0195BDA76E69C33C5846370F582', NULL, NULL, replace('added=2\nremoved=0\nadded_ids=2e7d41c6-8374-40d6-9a15-4b9831d76d2e 36a5d952-75f2-4626-a90c-16153dbf18ce', '\n', char(10)), X'6430703DFDA0CF8C741909E3EE95AA58C322AC799B9B9E1DB825CA896A7F8C1E', X'2EB59307A9A2493F753C81831CE6DBE5C2E02EA2FBE1E8FA43E6E43548AA3A7F');
INSERT INTO audit_records VALUES (X'01A2D0195BF37232ACDC79A9163EBFD8', 63, '2027-01-01T07:14:12.511689+00:00', X'01A2D0194E7C76A483DFE1B10659DC3F', 'service_account', NULL, 'users.suspend', '', X'00000000000000000000000000000000', 'user', X'2E7D41C6837440D69A154B9831D76D2E', NULL, NULL, '', X'2EB59307A9A2493F753C81831CE6DBE5C2E02EA2FBE1E8FA43E6E43548AA3A7F', X'532D9179EDC7C884F8B9FC80A45EC6D594C2604358EE155C2306A24650AF5860');
INSERT INTO audit_records VALUES (X'01A2D0195C137695992D7393F76F6CC6', 64, '2027-01-01T07:14:12.587525+00:00', X'01A2D0194E7C76A483DFE1B10659DC3F', 'service_account', NULL, 'members.create', '', X'01A2D019535E722396927C79B376479C', 'membership', X'36A5D95275F24626A90C16153DBF18CE', NULL, NULL, 'roles=clerk', X'532D9179EDC7C884F8B9FC80A45EC6D594C2604358EE155C2306A24650AF5860', X'FB3E7C03F02C4E40E6AB1CE133A828AA736610845A06A2630AD2E4A9273AACE7');
INSERT INTO audit_records VALUES (X'01A2D0195E8E7671A9B698FB7CA1362D', 65, '2027-01-01T07:14:13.256450+00:00', X'01A0CD1D20F27134973821F99A930122', 'person', NULL, 'applications.update', '', X'01A2D019535E722396927C79B376479C', 'application', X'01A2D01953F8760DAF16EB673F5DC261', NULL, NULL, replace('callback_hosts access_url\nsettings=callback_hosts access_url', '\n', char(10)), X'FB3E7C03F02C4E40E6AB1CE133A828AA736610845A06A2630AD2E4A9273AACE7', X'C83BC9E93C01A6800AB999E5F5D98B4D8668F6B8E08ACC857DB8FC3C376D8B34');
INSERT INTO audit_records VALUES (X'01A2D0195EED7548BCC96D44E8A995AA', 66, '2027-01-01T07:14:13.341011+00:00', X'01A0CD1D20F27134973821F99A930122', 'person', NULL, 'applications.grant_access', '', X'01A2D019535E722396927C79B376479C', 'application_access', X'92082F33E7804E3B99547D4C35340EFF', NULL, NULL, replace('application=01a2d019-53f8-760d-af16-eb673f5dc261\nroles=editor', '\n', char(10)), X'C83BC9E93C01A6800AB999E5F5D98B4D8668F6B8E08ACC857DB8FC3C376D8B34', X'9AD38C8E7526E5DF5B0547571CDAB36592605DBD6B0CD9E89922E85B51F6788F');
INSERT INTO audit_records VALUES (X'01A2D0195F87718BBFF643ED6405666A', 67, '2027-01-01T07:14:13.507456+00:00', X'01A0CD1D20F27134973821F99A930122', 'person', NULL, 'invitations.create', '', X'01A0CD1D274173BCAC645F5F07030DF7', 'invitation', X'01A2D0195F85728D805C6E42DB8BBA1D', X'01A2D0195F85728D805C6E42DB8BBA1D', NULL, 'roles=user', X'9AD38C8E7526E5DF5B0547571CDAB36592605DBD6B0CD9E89922E85B51F6788F', X'943488D118B8A776B96795DAB251425D89C966BF1342678C0386DD596B6F189D');
INSERT INTO audit_records VALUES (X'01A2D01960D77178B457E244390BF6B8', 68, '2027-01-01T07:14:13.810389+00:00', X'594812E1A4A64B758DB01548EF2103B5', 'person', NULL, 'invitations.accept', '', X'01A0CD1D274173BCAC645F5F07030DF7', 'membership', X'594812E1A4A64B758DB01548EF2103B5', X'01A2D0195F85728D805C6E42DB8BBA1D', NULL, 'roles=user', X'943488D118B8A776B96795DAB251425D89C966BF1342678C0386DD596B6F189D', X'3F8675B227BBFE3468DA1794CD3C9EAB69934ABDA10ECF9E96131D7EE9051E0D');
INSERT INTO audit_records VALUES (X'01A2D01961E4753582E4054AC5B0DC44', 69, '2027-01-01T07:14:14.101110+00:00', X'01A0CD1D20F27134973821F99A930122', 'person', NULL, 'applications.grant_access', '', X'01A0CD1D274173BCAC645F5F07030DF7', 'application_access', X'594812E1A4A64B758DB01548EF2103B5', NULL, NULL, replace('application=1059d4f8-5e36-87d6-a1da-dbdb90c15833\nroles=chief', '\n', char(10)), X'3F8675B227BBFE3468DA1794CD3C9EAB69934ABDA10ECF9E96131D7EE9051E0D', X'AEA1E8758D3F19C282CA9EAB3C058FDD7697CC87AE30C087646714121F3AADC0');
INSERT INTO audit_records VALUES (X'01A2D0196209749B98EFB7EEDE0D180E', 70, '2027-01-01T07:14:14.146931+00:00', X'01A0CD1D20F27134973821F99A930122', 'person', NULL, 'access_reviews.create', '', X'01A0CD1D274173BCAC645F5F07030DF7', 'organisation', X'01A0CD1D274173BCAC645F5F07030DF7', NULL, NULL, 'review=01a2d019-6208-701b-9050-e18cfefae6a7', X'AEA1E8758D3F19C282CA9EAB3C058FDD7697CC87AE30C087646714121F3AADC0', X'F6C8CF40ED55EEDB641E714DD1CD6F9395209AEC923483795786FC333C3059FC');
INSERT INTO audit_records VALUES (X'01A2D01962D7752094657DB9B118C76B', 71, '2027-01-01T07:14:14.337511+00:00', X'01A0CD1D20F27134973821F99A930122', 'person', NULL, 'access_reviews.decide', '', X'01A0CD1D274173BCAC645F5F07030DF7', 'membership', X'594812E1A4A64B758DB01548EF2103B5', NULL, NULL, replace('review=01a2d019-6208-701b-9050-e18cfefae6a7\ndecision=keep', '\n', char(10)), X'F6C8CF40ED55EEDB641E714DD1CD6F9395209AEC923483795786FC333C3059FC', X'4BD7C7A977ADE93101887F101B74765F517AA881B9D233AEF0BA4726F245A422');
INSERT INTO audit_records VALUES (X'01A2D0196300739E8D478E21CF1B6796', 72, '2027-01-01T07:14:14.393889+00:00', X'01A0CD1D20F27134973821F99A930122', 'person', NULL, 'access_reviews.close', '', X'01A0CD1D274173BCAC645F5F07030DF7', 'organisation', X'01A0CD1D274173BCAC645F5F07030DF7', NULL, NULL, 'review=01a2d019-6208-701b-9050-e18cfefae6a7', X'4BD7C7A977ADE93101887F101B74765F517AA881B9D233AEF0BA4726F245A422', X'DFE5D53AA69760B4EDD4CAA844A754256F35AECAA7ABA98794ACF48098867F9E');
INSERT INTO audit_records VALUES (X'01A2D019637773B8890FB033709D23C4', 73, '2027-01-01T07:14:14.508661+00:00', X'01A0CD1D20F27134973821F99A930122', 'person', NULL, 'access_reviews.create', '', X'01A0CD1D274173BCAC645F5F07030DF7', 'organisation', X'01A0CD1D274173BCAC645F5F07030DF7', NULL, NULL, 'review=01a2d019-6374-7282-8091-53f6bacd6686', X'DFE5D53AA69760B4EDD4CAA844A754256F35AECAA7ABA98794ACF48098867F9E', X'6AE162804451FEF39D5449D864100E733EBCF5027A45AAF153CFEE2433AD306D');
INSERT INTO audit_records VALUES (X'01A2D019647173D78A8C19485720167B', 74, '2027-01-01T07:14:14.706409+00:00', X'01A2D0194E7C76A483DFE1B10659DC3F', 'service_account', NULL, 'users.provision', '', X'00000000000000000000000000000000', 'user', X'ABF9064302C74AB7A7638D811FBD6331', NULL, NULL, 'field=provisioned_by_id', X'6AE162804451FEF39D5449D864100E733EBCF5027A45AAF153CFEE2433AD306D', X'4D8C551260DAA26790BC5BD8398DF3762DF9B0D588E4777D03354CBD717F919D');
INSERT INTO audit_records VALUES (X'01A2D01964A872B0BE549AE4E5CDCF26', 75, '2027-01-01T07:14:14.774560+00:00', X'01A2D0194E7C76A483DFE1B10659DC3F', 'service_account', NULL, 'users.suspend', '', X'00000000000000000000000000000000', 'user', X'ABF9064302C74AB7A7638D811FBD6331', NULL, NULL, '', X'4D8C551260DAA26790BC5BD8398DF3762DF9B0D588E4777D03354CBD717F919D', X'0F69D471389BC510D88381B35701A554C872373A53AC7DFBFAA59D8B1B5BDF65');
INSERT INTO audit_records VALUES (X'01A2D019652F739E86E363E17FEF1FA3', 76, '2027-01-01T07:14:14.936947+00:00', X'01A0CD1D20F27134973821F99A930122', 'person', NULL, 'service_accounts.create', '', X'00000000000000000000000000000000', 'service_account', X'01A2D019651473D39FD0E1F207A4160C', NULL, NULL, replace('added_scopes=permissions.check\nworkload_issuer=kubernetes\nworkload_subject=system:serviceaccount:shop:billing', '\n', char(10)), X'0F69D471389BC510D88381B35701A554C872373A53AC7DFBFAA59D8B1B5BDF65', X'CAF159FDC11B84E23F4C8BE56045855AC189ED937D05DACF268D5D954EF2DC06');
INSERT INTO audit_records VALUES (X'01A2D0196550746E94797370530333B4', 77, '2027-01-01T07:14:14.978814+00:00', X'01A0CD1D20F27134973821F99A930122', 'person', NULL, 'organisations.create', '', X'01A2D0196548705CB6F12D0B9E2D63C3', 'organisation', X'01A2D0196548705CB6F12D0B9E2D63C3', NULL, NULL, '', X'CAF159FDC11B84E23F4C8BE56045855AC189ED937D05DACF268D5D954EF2DC06', X'09AC496E69D0D221E77FAF644112FF003D2AF1CB44DA396CE76817F1D19551A9');
INSERT INTO audit_records VALUES (X'01A2D019655674C4A9822AC96FCA158F', 78, '2027-01-01T07:14:14.978814+00:00', X'01A0CD1D20F27134973821F99A930122', 'person', NULL, 'members.create', '', X'01A2D0196548705CB6F12D0B9E2D63C3', 'membership', X'01A0CD1D20F27134973821F99A930122', NULL, NULL, 'roles=owner', X'09AC496E69D0D221E77FAF644112FF003D2AF1CB44DA396CE76817F1D19551A9', X'2E678462CB12450E3467FAC13DBD4F34B848A70FB89D29385E911CA89899E756');
INSERT INTO audit_records VALUES (X'01A2D019658C7594B04365C12C8238D9', 79, '2027-01-01T07:14:15.025944+00:00', X'01A0CD1D20F27134973821F99A930122', 'person', NULL, 'organisations.archive', '', X'01A2D0196548705CB6F12D0B9E2D63C3', 'organisation', X'01A2D0196548705CB6F12D0B9E2D63C3', NULL, NULL, '', X'2E678462CB12450E3467FAC13DBD4F34B848A70FB89D29385E911CA89899E756', X'1322577B4A5E5DA30123D9DD6F1D836E7755C07E07856654D0E68D3EC6EB7CE2');
INSERT INTO audit_records VALUES (X'01A2D01966417432B9C6518EAA4E7EB8', 80, '2027-01-01T07:14:15.195437+00:00', X'01A0CD1D20F27134973821F99A930122', 'person', NULL, 'organisations.schedule_deletion', '', X'01A2D0196548705CB6F12D0B9E2D63C3', 'organisation', X'01A2D0196548705CB6F12D0B9E2D63C3', NULL, NULL, 'erase_accounts=true', X'1322577B4A5E5DA30123D9DD6F1D836E7755C07E07856654D0E68D3EC6EB7CE2', X'526CCBC9C5017D1E85DB2CDDC95304FC4A46ED000804BBD2B5A7720E760F5E98');
INSERT INTO audit_records VALUES (X'01A2D019668871C6A21046AAB811AE11', 81, '2027-01-01T07:14:15.274859+00:00', X'01A0CD1D20F27134973821F99A930122', 'person', NULL, 'service_accounts.create', '', X'00000000000000000000000000000000', 'service_account', X'01A2D019666273EF99351231A9D45F33', NULL, NULL, 'added_scopes=deliveries.read operations.manage templates.read', X'526CCBC9C5017D1E85DB2CDDC95304FC4A46ED000804BBD2B5A7720E760F5E98', X'F3AEB73DE809ED16D227623A51704C5F3BED79F2E545AE78714A33683DA0A626');
INSERT INTO audit_records VALUES (X'01A2D0196749756989DC5A13AF9EDA3A', 82, '2027-01-01T07:14:15.450227+00:00', X'01A0CD1D20F27134973821F99A930122', 'person', NULL, 'templates.update', '', X'01A2D019338477EFBD9C748031ADEF4E', 'template', NULL, NULL, NULL, replace('template=invitation-new-user\nlanguage=en\nversion=1', '\n', char(10)), X'F3AEB73DE809ED16D227623A51704C5F3BED79F2E545AE78714A33683DA0A626', X'AFC113670F77D872675E28220D7CEDC9C59A10A0C1B9378AFCF76B462A9A01A3');
INSERT INTO audit_records VALUES (X'01A2D01967E472C195634DBC82BE3044', 83, '2027-01-01T07:14:15.627018+00:00', X'01A0CD1D20F27134973821F99A930122', 'person', NULL, 'senders.update', '', X'01A2D019338477EFBD9C748031ADEF4E', 'sender', NULL, NULL, NULL, 'version=1', X'AFC113670F77D872675E28220D7CEDC9C59A10A0C1B9378AFCF76B462A9A01A3', X'203BB8AB287B0447AA376DF8B16151899DF1BA961767F6DBC976A283F31C0711');
INSERT INTO audit_records VALUES (X'01A2D0196840739F8124A301224CCD78', 84, '2027-01-01T07:14:15.719098+00:00', X'01A0CD1D20F27134973821F99A930122', 'person', NULL, 'suppressions.create', '', X'00000000000000000000000000000000', 'suppression', X'01A2D019682070E6A0E9906A1D5A3B71', NULL, NULL, 'suppression_reason=manual', X'203BB8AB287B0447AA376DF8B16151899DF1BA961767F6DBC976A283F31C0711', X'7C07DE88BDE9113CC38B2AC9A9424830B25749E1A2063BAD581D9384293E76F8');
INSERT INTO audit_records VALUES (X'01A2D01968697031887AAD26D35C5E83', 85, '2027-01-01T07:14:15.776036+00:00', X'01A0CD1D20F27134973821F99A930122', 'person', NULL, 'invitations.create', '', X'01A2D01933F273FD9004827187D3ADA5', 'invitation', X'01A2D01968617771A64920B600264A18', X'01A2D01968617771A64920B600264A18', NULL, 'roles=teacher', X'7C07DE88BDE9113CC38B2AC9A9424830B25749E1A2063BAD581D9384293E76F8', X'40506DED8245F8F12859D02DA79BDF60411F2C246AAD905F440971E8722DD832');
INSERT INTO audit_records VALUES (X'01A2D01969407075B4405219054BFF38', 86, '2027-01-01T07:14:15.987775+00:00', X'01A0CD1D20F27134973821F99A930122', 'person', NULL, 'invitations.create', '', X'01A2D01933F273FD9004827187D3ADA5', 'invitation', X'01A2D019693775569B0F73C11D8D81EC', X'01A2D019693775569B0F73C11D8D81EC', NULL, 'roles=teacher', X'40506DED8245F8F12859D02DA79BDF60411F2C246AAD905F440971E8722DD832', X'E346E9753F2843D578F8E078DC59ACED723C48302B7B1A682B3C9C95C1AF5DFA');
INSERT INTO audit_records VALUES (X'01A2D01975D772DEA1D20DD058B38E3E', NULL, '2027-01-01T07:14:19.214873+00:00', X'01A0CD1D20F27134973821F99A930122', 'person', NULL, 'invitations.create', '', X'01A2D01933F273FD9004827187D3ADA5', 'invitation', X'01A2D01975D2729FBCB0C04D2B9CC221', X'01A2D01975D2729FBCB0C04D2B9CC221', NULL, 'roles=teacher', NULL, NULL);
INSERT INTO audit_chain VALUES (1, 86, X'E346E9753F2843D578F8E078DC59ACED723C48302B7B1A682B3C9C95C1AF5DFA');
INSERT INTO migrations VALUES (replace('-- Events on their way to the bus.\nCREATE TABLE outbox (\n    id uuid NOT NULL PRIMARY KEY,\n    routing_key text NOT NULL,\n    subject uuid NOT NULL,\n    payload bytea NOT NULL,\n    traceparent text,\n    created_at timestamptz NOT NULL,\n    available_at timestamptz NOT NULL,\n    attempts integer NOT NULL,\n    dead text,\n    must_arrive boolean NOT NULL,\n    queue text,\n    source text,\n    last_error text NOT NULL\n);\nCREATE INDEX outbox_due ON outbox (available_at, id) WHERE dead IS NULL;\n-- Since when the oldest waits.\nCREATE INDEX outbox_oldest ON outbox (created_at) WHERE dead IS NULL;\n\n-- Events that a consumer has handled.\nCREATE TABLE inbox (\n    consumer text NOT NULL,\n    event_id uuid NOT NULL,\n    handled_at timestamptz NOT NULL,\n    PRIMARY KEY (consumer, event_id)\n);\nCREATE INDEX inbox_handled_at ON inbox (handled_at);\n\n-- How often a consumer has tried an event.\nCREATE TABLE attempts (\n    consumer text NOT NULL,\n    event_id uuid NOT NULL,\n    attempts integer NOT NULL,\n    is_given_up boolean NOT NULL,\n    last_error text NOT NULL,\n    created_at timestamptz NOT NULL,\n    updated_at timestamptz NOT NULL,\n    PRIMARY KEY (consumer, event_id)\n);\nCREATE INDEX attempts_updated_at ON attempts (updated_at);\n\n-- Requests and their answers, for whoever repeats one.\nCREATE TABLE requests (\n    caller uuid NOT NULL,\n    request_id uuid NOT NULL,\n    method text NOT NULL,\n    fingerprint bytea NOT NULL,\n    answer bytea,\n    created_at timestamptz NOT NULL,\n    PRIMARY KEY (caller, request_id)\n);\nCREATE INDEX requests_created_at ON requests (created_at);\n\nCREATE INDEX outbox_ahead ON outbox (subject) WHERE dead IS NULL AND attempts = 0;\n\n-- The tree, with the platform at its top.\nCREATE TABLE organisations (\n    id uuid NOT NULL PRIMARY KEY,\n    parent_id uuid REFERENCES organisations (id),\n    depth integer NOT NULL,\n    root_id uuid NOT NULL,\n    display_name varchar(200) NOT NULL,\n    search_name bytea NOT NULL,\n    -- Its identifier in another system. It may be empty.\n    external_id varchar(64) NOT NULL DEFAULT '''',\n    archived_by uuid,\n    allowed_domains text NOT NULL DEFAULT '''',\n    approval_required boolean NOT NULL DEFAULT false,\n    default_role varchar(64) NOT NULL DEFAULT '''',\n    existing_account varchar(16) NOT NULL DEFAULT ''inherit'',\n    version integer NOT NULL,\n    created_at timestamptz NOT NULL,\n    updated_at timestamptz NOT NULL\n);\n-- The children of a node, page by page: by age and by name.\nCREATE INDEX organisations_parent ON organisations (parent_id, id);\nCREATE INDEX organisations_name ON organisations (parent_id, search_name, id);\n-- Across the tree.\nCREATE INDEX organisations_by_name ON organisations (search_name, id);\nCREATE UNIQUE INDEX organisations_external_id ON organisations (root_id, external_id)\n    WHERE external_id <> '''';\n\nCREATE TABLE organisation_ancestors (\n    organisation_id uuid NOT NULL REFERENCES organisations (id),\n    ancestor_id uuid NOT NULL,\n    distance integer NOT NULL,\n    PRIMARY KEY (organisation_id, ancestor_id)\n);\n-- The subtree of a node.\nCREATE INDEX organisation_ancestors_ancestor ON organisation_ancestors (ancestor_id, organisation_id);\n\n-- The words of their names and external identifiers, to search by.\nCREATE TABLE organisation_words (\n    word bytea NOT NULL,\n    organisation_id uuid NOT NULL REFERENCES organisations (id) ON DELETE CASCADE,\n    PRIMARY KEY (word, organisation_id)\n);\nCREATE INDEX organisation_words_organisation ON organisation_words (organisation_id);\n\n-- What the identity service owns, copied so that a list of members is one query.\nCREATE TABLE people (\n    user_id uuid NOT NULL PRIMARY KEY,\n    email varchar(254) NOT NULL,\n    search_email bytea NOT NULL,\n    display_name varchar(200) NOT NULL,\n    -- The time at which the identity service had this name and address. An older copy never replaces a newer one.\n    as_of timestamptz NOT NULL,\n    is_suspended boolean NOT NULL DEFAULT false,\n    -- The time of the account change that is_suspended comes from. Access tokens say nothing about it.\n    suspension_as_of timestamptz\n);\nCREATE INDEX people_email ON people (email);\nCREATE INDEX people_search_email ON people (search_email);\n\n-- The words of their names, to search by.\nCREATE TABLE person_words (\n    word bytea NOT NULL,\n    user_id uuid NOT NULL REFERENCES people (user_id) ON DELETE CASCADE,\n    PRIMARY KEY (word, user_id)\n);\nCREATE INDEX person_words_user ON person_words (user_id);\n\nCREATE TABLE roles (\n    id uuid NOT NULL PRIMARY KEY,\n    owner_id uuid NOT NULL,\n    is_application_role boolean NOT NULL,\n    key varchar(64) NOT NULL,\n    folded_key varchar(64) NOT NULL,\n    display_name varchar(200) NOT NULL,\n    permissions bigint NOT NULL,\n    -- Permissions that an application has defined for its own role, separated by spaces.\n    application_permissions text NOT NULL DEFAULT '''',\n    invitable boolean NOT NULL,\n    version integer NOT NULL,\n    created_at timestamptz NOT NULL,\n    updated_at timestamptz NOT NULL\n);\nCREATE UNIQUE INDEX roles_key ON roles (owner_id, folded_key);\nCREATE INDEX roles_owner ON roles (owner_id, id);\n\nCREATE TABLE memberships (\n    subject_id uuid NOT NULL,\n    organisation_id uuid NOT NULL REFERENCES organisations (id),\n    id uuid NOT NULL,\n    search_name bytea NOT NULL,\n    state varchar(16) NOT NULL DEFAULT ''active'',\n    -- The account itself is suspended, at the identity service.\n    is_account_suspended boolean NOT NULL DEFAULT false,\n    is_service_account boolean NOT NULL DEFAULT false,\n    valid_from timestamptz,\n    expires_at timestamptz,\n    next_change_at timestamptz,\n    version integer NOT NULL DEFAULT 1,\n    created_at timestamptz NOT NULL,\n    -- It serves the list of a subject''s memberships, too. With an index of its own for that PostgreSQL\n    -- looked for one membership there, and read all that the subject has.\n    PRIMARY KEY (subject_id, organisation_id)\n);\n-- The members of an organisation, page by page: by age and by name.\nCREATE UNIQUE INDEX memberships_organisation ON memberships (organisation_id, id);\nCREATE INDEX memberships_name ON memberships (organisation_id, search_name, id);\n-- The few who are suspended, and those whose time is not without bounds.\nCREATE INDEX memberships_suspended ON memberships (organisation_id, id)\n    WHERE state = ''suspended'' OR is_account_suspended;\nCREATE INDEX memberships_suspended_name ON memberships (organisation_id, search_name, id)\n    WHERE state = ''suspended'' OR is_account_suspended;\nCREATE INDEX memberships_bounded ON memberships (organisation_id, id) WHERE next_change_at IS NOT NULL;\nCREATE INDEX memberships_bounded_name ON memberships (organisation_id, search_name, id)\n    WHERE next_change_at IS NOT NULL;\nCREATE INDEX memberships_due ON memberships (next_change_at) WHERE next_change_at IS NOT NULL;\n\nCREATE TABLE membership_roles (\n    subject_id uuid NOT NULL,\n    organisation_id uuid NOT NULL,\n    -- A role is not deleted while it is held.\n    role_id uuid NOT NULL REFERENCES roles (id) ON DELETE RESTRICT,\n    PRIMARY KEY (subject_id, organisation_id, role_id),\n    FOREIGN KEY (subject_id, organisation_id)\n        REFERENCES memberships (subject_id, organisation_id) ON DELETE CASCADE\n);\n-- Who holds a role, at one organisation or at all.\nCREATE INDEX membership_roles_holders ON membership_roles (role_id, organisation_id);\n\nCREATE TABLE applications (\n    id uuid NOT NULL PRIMARY KEY,\n    organisation_id uuid NOT NULL REFERENCES organisations (id),\n    display_name varchar(200) NOT NULL,\n    redirect_urls text NOT NULL,\n    callback_hosts text NOT NULL,\n    default_role_id uuid NOT NULL REFERENCES roles (id),\n    assign_on_invite boolean NOT NULL,\n    secret_generation integer NOT NULL,\n    -- How the application signs people in with OpenID Connect.\n    is_public boolean NOT NULL,\n    is_open boolean NOT NULL,\n    is_organisation_needed boolean NOT NULL,\n    logout_urls text NOT NULL,\n    initiate_login_url text NOT NULL,\n    backchannel_logout_url text NOT NULL,\n    id_token_algorithm varchar(8) NOT NULL,\n    scopes text NOT NULL,\n    client_secret_hash bytea,\n    earlier_client_secret_hash bytea,\n    earlier_client_secret_expires_at timestamptz,\n    version integer NOT NULL,\n    created_at timestamptz NOT NULL,\n    updated_at timestamptz NOT NULL\n);\nCREATE INDEX applications_organisation ON applications (organisation_id, id);\n\nCREATE TABLE application_access (\n    subject_id uuid NOT NULL,\n    organisation_id uuid NOT NULL,\n    application_id uuid NOT NULL REFERENCES applications (id) ON DELETE CASCADE,\n    role_id uuid NOT NULL REFERENCES roles (id) ON DELETE RESTRICT,\n    created_at timestamptz NOT NULL,\n    PRIMARY KEY (subject_id, organisation_id, application_id, role_id),\n    -- Whoever leaves an organisation leaves its applications.\n    FOREIGN KEY (subject_id, organisation_id)\n        REFERENCES memberships (subject_id, organisation_id) ON DELETE CASCADE\n);\nCREATE INDEX application_access_users\n    ON application_access (application_id, organisation_id, subject_id);\nCREATE INDEX application_access_role ON application_access (role_id);\n\nCREATE TABLE invitations (\n    id uuid NOT NULL PRIMARY KEY,\n    organisation_id uuid NOT NULL REFERENCES organisations (id),\n    email varchar(254) NOT NULL,\n    display_name varchar(200) NOT NULL,\n    first_name varchar(200) NOT NULL DEFAULT '''',\n    last_name varchar(200) NOT NULL DEFAULT '''',\n    search_name bytea NOT NULL,\n    institution varchar(200) NOT NULL DEFAULT '''',\n    locale varchar(35) NOT NULL,\n    roles text NOT NULL,\n    application_id uuid,\n    membership_valid_from timestamptz,\n    membership_expires_at timestamptz,\n    personal_message text NOT NULL DEFAULT '''',\n    source_id varchar(200) NOT NULL DEFAULT '''',\n    callback_url text NOT NULL DEFAULT '''',\n    inviter_id uuid NOT NULL,\n    inviter_kind varchar(16) NOT NULL,\n    invitee_id uuid NOT NULL,\n    state varchar(16) NOT NULL,\n    issue integer NOT NULL,\n    access_request_id uuid,\n    -- How its newest mail fares.\n    delivery_state varchar(16),\n    delivery_reason varchar(64) NOT NULL DEFAULT '''',\n    delivery_changed_at timestamptz,\n    delivery_version integer NOT NULL DEFAULT 0,\n    version integer NOT NULL DEFAULT 1,\n    remind_at timestamptz,\n    expires_at timestamptz NOT NULL,\n    created_at timestamptz NOT NULL,\n    updated_at timestamptz NOT NULL,\n    deleted_at timestamptz\n);\n-- At most one pending invitation for an organisation and address.\nCREATE UNIQUE INDEX invitations_one_pending ON invitations (organisation_id, email)\n    WHERE state = ''pending'';\nCREATE INDEX invitations_expiry ON invitations (expires_at) WHERE state = ''pending'';\nCREATE INDEX invitations_reminder ON invitations (remind_at) WHERE state = ''pending'';\n-- Each list begins where what it looks for lies, instead of reading past what others have.\nCREATE INDEX invitations_organisation ON invitations (organisation_id, id);\nCREATE INDEX invitations_email ON invitations (organisation_id, email, id);\nCREATE INDEX invitations_inviter ON invitations (inviter_id, id);\nCREATE INDEX invitations_invitee ON invitations (invitee_id, id);\nCREATE INDEX invitations_waiting ON invitations (organisation_id, id) WHERE state = ''pending'';\nCREATE INDEX invitations_name ON invitations (organisation_id, search_name, id)\n    WHERE state = ''pending'';\nCREATE INDEX invitations_settled ON invitations (organisation_id, state, id) WHERE state <> ''pending'';\n-- The rarer comes first: in a subtree, too, what has a source is found by it.\nCREATE INDEX invitations_source ON invitations (source_id, organisation_id, id) WHERE source_id <> '''';\nCREATE INDEX invitations_application ON invitations (application_id, organisation_id, id)\n    WHERE application_id IS NOT NULL;\n-- Those for which nobody was reached are few, and looked for.\nCREATE INDEX invitations_undelivered ON invitations (organisation_id, delivery_state, id)\n    WHERE delivery_state <> ''queued'' AND delivery_state <> ''sent'';\n\n-- The words of the invitee''s name, and the whole address.\nCREATE TABLE invitation_words (\n    organisation_id uuid NOT NULL,\n    word bytea NOT NULL,\n    invitation_id uuid NOT NULL REFERENCES invitations (id) ON DELETE CASCADE,\n    PRIMARY KEY (organisation_id, word, invitation_id)\n);\nCREATE INDEX invitation_words_invitation ON invitation_words (invitation_id);\n\n-- Files with people to invite. They are deleted after 30 days.\nCREATE TABLE invitation_imports (\n    id uuid NOT NULL PRIMARY KEY,\n    organisation_id uuid NOT NULL REFERENCES organisations (id),\n    file_name varchar(200) NOT NULL,\n    state varchar(16) NOT NULL,\n    stop_reason varchar(64) NOT NULL,\n    inviter_id uuid NOT NULL,\n    inviter_kind varchar(16) NOT NULL,\n    ignored_columns text NOT NULL,\n    unchecked_rows integer NOT NULL,\n    invitable_rows integer NOT NULL,\n    invited_rows integer NOT NULL,\n    existing_rows integer NOT NULL,\n    differing_rows integer NOT NULL,\n    refused_rows integer NOT NULL,\n    -- The number of batches that were begun, and when the next one is due.\n    batches integer NOT NULL,\n    next_batch_at timestamptz,\n    paused_until timestamptz,\n    created_at timestamptz NOT NULL,\n    expires_at timestamptz NOT NULL\n);\nCREATE INDEX invitation_imports_organisation ON invitation_imports (organisation_id, id);\nCREATE INDEX invitation_imports_due ON invitation_imports (next_batch_at) WHERE next_batch_at IS NOT NULL;\nCREATE INDEX invitation_imports_expiry ON invitation_imports (expires_at);\n\nCREATE TABLE invitation_import_rows (\n    id uuid NOT NULL PRIMARY KEY,\n    import_id uuid NOT NULL REFERENCES invitation_imports (id) ON DELETE CASCADE,\n    line integer NOT NULL,\n    email text NOT NULL,\n    display_name text NOT NULL,\n    -- The invitation that the row describes, as a protobuf message.\n    content bytea NOT NULL,\n    state varchar(16) NOT NULL,\n    invitation_id uuid,\n    reason varchar(64) NOT NULL,\n    wrong_column varchar(32) NOT NULL,\n    message text NOT NULL\n);\nCREATE INDEX invitation_import_rows_file ON invitation_import_rows (import_id, id);\nCREATE INDEX invitation_import_rows_state ON invitation_import_rows (import_id, state, id);\n\nCREATE TABLE access_requests (\n    id uuid NOT NULL PRIMARY KEY,\n    organisation_id uuid NOT NULL REFERENCES organisations (id),\n    requester_id uuid NOT NULL,\n    -- Who asked for it, if it was not the requester.\n    proposed_by uuid,\n    roles text NOT NULL,\n    application_id uuid,\n    invitation_id uuid,\n    target varchar(128) NOT NULL,\n    reason text NOT NULL,\n    state varchar(16) NOT NULL,\n    overdue boolean NOT NULL,\n    no_approvers boolean NOT NULL,\n    decided_by uuid,\n    decision_reason text NOT NULL,\n    created_at timestamptz NOT NULL,\n    remind_at timestamptz NOT NULL,\n    due_at timestamptz NOT NULL,\n    expires_at timestamptz NOT NULL,\n    decided_at timestamptz,\n    next_change_at timestamptz\n);\n-- Nobody asks twice for the same at the same time.\nCREATE UNIQUE INDEX access_requests_one_pending\n    ON access_requests (requester_id, organisation_id, target) WHERE state = ''pending'';\nCREATE INDEX access_requests_organisation ON access_requests (organisation_id, id);\nCREATE INDEX access_requests_pending ON access_requests (organisation_id, id)\n    WHERE next_change_at IS NOT NULL;\nCREATE INDEX access_requests_requester ON access_requests (requester_id, id);\nCREATE INDEX access_requests_application ON access_requests (application_id, id)\n    WHERE application_id IS NOT NULL;\nCREATE INDEX access_requests_due ON access_requests (next_change_at) WHERE next_change_at IS NOT NULL;\n\n-- The history. It refers to nothing, so that it outlives what it tells of.\nCREATE TABLE audit_records (\n    id uuid NOT NULL PRIMARY KEY,\n    sequence bigint,\n    at timestamptz NOT NULL,\n    actor_id uuid,\n    actor_kind varchar(16) NOT NULL,\n    on_behalf_of uuid,\n    action varchar(64) NOT NULL,\n    refusal varchar(64) NOT NULL,\n    organisation_id uuid,\n    target_kind varchar(32) NOT NULL,\n    target_id uuid,\n    invitation_id uuid,\n    access_request_id uuid,\n    details text NOT NULL,\n    previous_hash bytea,\n    hash bytea\n);\nCREATE UNIQUE INDEX audit_records_chain ON audit_records (sequence);\nCREATE INDEX audit_records_waiting ON audit_records (id) WHERE sequence IS NULL;\nCREATE INDEX audit_records_organisation ON audit_records (organisation_id, id);\nCREATE INDEX audit_records_actor ON audit_records (actor_id, id);\nCREATE INDEX audit_records_target ON audit_records (target_id, id);\nCREATE INDEX audit_records_invitation ON audit_records (invitation_id, id);\nCREATE INDEX audit_records_access_request ON audit_records (access_request_id, id)\n    WHERE access_request_id IS NOT NULL;\nCREATE INDEX audit_records_refused ON audit_records (id) WHERE refusal <> '''';\n\n-- The head of the history''s chain of hashes: one row.\nCREATE TABLE audit_chain (\n    id integer NOT NULL PRIMARY KEY,\n    sequence bigint NOT NULL,\n    hash bytea NOT NULL\n);\n', '\n', char(10)));
INSERT INTO logos VALUES (X'01A2D0194E467627B1BA3E7E0101DE6E', X'89504E470D0A1A0A0000000D4948445200000060000000600103000000D856E57B00000006504C5445FFFFFF0B5D4BB78C879E000001644944415478DA9DD4416EDB400C05D027C640BC08502FB3AB6F12E726B9897D341DA137A88FA0A510A8FA5D8C6CC5699B041D40C07CF17FCE901C92FF5D4FF3BABF4F86D5905C4D5D92F42BABF10A8FF0B08017B85BBE46EF7A45D79487559F0C14DB66D952EC1AD850EC71A2A88B72F193647E4A725217CF1C94BA80BDB2C17CC66EFD0F753993ADB2C33460A3EC57D23BCD01E388EED642920CF74972BAD574304C7078E7ED2D2838CFB0FF80B6813EB0FB37AD25976392E196B65DF7DB822C35FAE05098397F8136317C8136327E421B313061FCC4DB0D3833434DAB61C941D7AFB4BEF6819AE1E111CE8DB6DBACCFDD318E495F819313FA5A1EF84BE31D33DF27C353D25C3FB656507AF614CD32F7744DF43DBF92E467267CCBB246D5F2D272F42EB86B4083726DCAB3920BE8DD5D1BCCB3BAF49F504B0599A9A54E4C94CBA923C56B033F96AB2F9EDD5D9BF7D9124492E96FF3E075D1FF39436EA7CBCDDCF97CFD065FD4A57F02AB8C0A0000000049454E44AE426082');
INSERT INTO directories VALUES (X'01A2D0194E7C76A483DFE1B10659DC3F', 3, 'staff.example', 'Entra', NULL, 0, NULL);
INSERT INTO formats VALUES (2, replace('-- Each column has a constant default or none, so no row is rewritten. The table is locked for a moment.\n\n-- True if the organisations below can see and use the application.\nALTER TABLE applications ADD COLUMN for_organisations_below boolean NOT NULL DEFAULT true;\n\n-- The form of an application''s tokens, and the application that its access tokens are for. Null means itself.\nALTER TABLE applications ADD COLUMN has_id_token_claims boolean NOT NULL DEFAULT false;\nALTER TABLE applications ADD COLUMN has_jwt_access_tokens boolean NOT NULL DEFAULT false;\nALTER TABLE applications ADD COLUMN api_application_id uuid;\n\n-- True if everybody can create an account on the sign-in page of the application.\nALTER TABLE applications ADD COLUMN has_registration boolean NOT NULL DEFAULT false;\n\n-- The keys of the roles in its application that an invitation offers.\nALTER TABLE invitations ADD COLUMN application_roles text NOT NULL DEFAULT '''';\n\n-- The fields that invitations must have, and the text for links that do not work.\nALTER TABLE organisations ADD COLUMN required_fields varchar(64) NOT NULL DEFAULT '''';\nALTER TABLE organisations ADD COLUMN help_text text NOT NULL DEFAULT '''';\n\n-- True if the organisations below can give this role of an application. Null means: only while it is the default\n-- role.\nALTER TABLE roles ADD COLUMN given_below boolean;\n\n-- The invitations whose newest mail has not gone out. Building the index locks the table for writing: about a second\n-- for a million invitations.\nCREATE INDEX invitations_unsent ON invitations (updated_at) WHERE state = ''pending'' AND delivery_state = ''queued'';\n\n-- The parts of an uploaded file that were left out: the first lines without a person, their number, and the first\n-- unknown languages.\nALTER TABLE invitation_imports ADD COLUMN skipped_lines text NOT NULL DEFAULT '''';\nALTER TABLE invitation_imports ADD COLUMN skipped_line_count integer NOT NULL DEFAULT 0;\nALTER TABLE invitation_imports ADD COLUMN unknown_languages text NOT NULL DEFAULT '''';\n\n-- The keys of the roles that a checked row gives, and true if a person must confirm them.\nALTER TABLE invitation_import_rows ADD COLUMN roles text NOT NULL DEFAULT '''';\nALTER TABLE invitation_import_rows ADD COLUMN needs_confirmation boolean NOT NULL DEFAULT false;\n\n-- The name of the row''s organisation. Empty for the organisation of the import.\nALTER TABLE invitation_import_rows ADD COLUMN organisation_name text NOT NULL DEFAULT '''';\n\n-- The look of an organisation, and the hours for which its links work. Empty texts and 0 are inherited.\nALTER TABLE organisations ADD COLUMN colour varchar(7) NOT NULL DEFAULT '''';\nALTER TABLE organisations ADD COLUMN time_zone varchar(64) NOT NULL DEFAULT '''';\nALTER TABLE organisations ADD COLUMN logo_id uuid;\nALTER TABLE organisations ADD COLUMN life_hours integer NOT NULL DEFAULT 0;\n\n-- Each new logo has a new identifier, so that browsers can keep it.\nCREATE TABLE logos (\n    id uuid NOT NULL PRIMARY KEY,\n    png bytea NOT NULL\n);\n\n-- Memberships that somebody has removed. They are kept for a day, so that the removal can be undone.\nCREATE TABLE removals (\n    subject_id uuid NOT NULL,\n    organisation_id uuid NOT NULL,\n    state varchar(16) NOT NULL,\n    is_service_account boolean NOT NULL,\n    roles text NOT NULL,\n    application_roles text NOT NULL,\n    valid_from timestamptz,\n    expires_at timestamptz,\n    joined_at timestamptz NOT NULL,\n    removed_by uuid NOT NULL,\n    removed_at timestamptz NOT NULL,\n    PRIMARY KEY (subject_id, organisation_id)\n);\n\n-- The rules for sign-in, as levels: 0 inherits, 1 is the loosest. An exception may be looser than the inherited rule.\nALTER TABLE organisations ADD COLUMN sign_in_factor integer NOT NULL DEFAULT 0;\nALTER TABLE organisations ADD COLUMN is_factor_exception boolean NOT NULL DEFAULT false;\nALTER TABLE organisations ADD COLUMN phone_number integer NOT NULL DEFAULT 0;\nALTER TABLE organisations ADD COLUMN is_phone_exception boolean NOT NULL DEFAULT false;\n\n-- E.164; empty if the inviter has named none.\nALTER TABLE invitations ADD COLUMN phone varchar(16) NOT NULL DEFAULT '''';\n\n-- The rule for password accounts, as a level like those for sign-in.\nALTER TABLE organisations ADD COLUMN password_accounts integer NOT NULL DEFAULT 0;\nALTER TABLE organisations ADD COLUMN is_password_exception boolean NOT NULL DEFAULT false;\n\n-- True if people of a directory can create an account. It is false while everybody can.\nALTER TABLE applications ADD COLUMN has_directory_registration boolean NOT NULL DEFAULT false;\n\n-- A copy of the domains of the identity service''s directories, separated by spaces. A deleted directory has none.\nCREATE TABLE directories (\n    id uuid NOT NULL PRIMARY KEY,\n    version integer NOT NULL,\n    domains text NOT NULL\n);\n\n-- The URL that is called when the access of people has changed; empty for none.\nALTER TABLE applications ADD COLUMN access_url text NOT NULL DEFAULT '''';\n', '\n', char(10)), '0.4.0+701281a', 1);
INSERT INTO formats VALUES (3, replace('-- Each column has a constant default or none, so no row is rewritten. Altered tables are locked, also for reading,\n-- until the indexes at the end are built: about three seconds for a million members.\n\n-- True if the person was added without being asked, by a caller who managed none of their organisations.\nALTER TABLE memberships ADD COLUMN lacks_consent boolean NOT NULL DEFAULT false;\nALTER TABLE removals ADD COLUMN lacks_consent boolean NOT NULL DEFAULT false;\n\n-- The levels of the sign-in policy that a manager from above has set. 0 if none is known to have done so.\nALTER TABLE organisations ADD COLUMN minimum_factor integer NOT NULL DEFAULT 0;\nALTER TABLE organisations ADD COLUMN minimum_phone integer NOT NULL DEFAULT 0;\nALTER TABLE organisations ADD COLUMN minimum_passwords integer NOT NULL DEFAULT 0;\n\n-- The last time at which the registration was closed. Earlier sign-ups no longer count as consent.\nALTER TABLE applications ADD COLUMN registration_closed_at timestamptz;\n\n-- Removed applications, until their last access callback is delivered or dead-lettered.\nCREATE TABLE removed_applications (\n    id uuid NOT NULL PRIMARY KEY,\n    organisation_id uuid NOT NULL,\n    access_url text NOT NULL,\n    secret_generation integer NOT NULL,\n    chosen_callback_secret bytea,\n    removed_at timestamptz NOT NULL\n);\n\n-- The event that asked for the mail of an issue, and the next time to reconcile a mail that is still queued.\nALTER TABLE invitations ADD COLUMN mail_event_id uuid;\nALTER TABLE invitations ADD COLUMN mail_event_issue integer NOT NULL DEFAULT 0;\nALTER TABLE invitations ADD COLUMN reconcile_at timestamptz;\n\n-- The names of a role that refuses a row, and of the organisation that alone can grant it.\nALTER TABLE invitation_import_rows ADD COLUMN reserved_role text NOT NULL DEFAULT '''';\nALTER TABLE invitation_import_rows ADD COLUMN reserved_for text NOT NULL DEFAULT '''';\n\n-- The notices about an imported file, and the time zone in which the days of a row were read.\nALTER TABLE invitation_imports ADD COLUMN notices bytea;\nALTER TABLE invitation_import_rows ADD COLUMN time_zone text NOT NULL DEFAULT '''';\n\n-- True if replies to invitation emails go to the inviter.\nALTER TABLE organisations ADD COLUMN reply_to_inviter boolean NOT NULL DEFAULT false;\n\n-- The day of a person''s last sign-in, the day since which sign-ins would be known, and whether they have MFA. A timer\n-- reads them from the identity service, the oldest copy first. Building the index locks the table for writing.\nALTER TABLE people ADD COLUMN last_sign_in_on timestamptz;\nALTER TABLE people ADD COLUMN observed_since timestamptz;\nALTER TABLE people ADD COLUMN has_mfa boolean;\nALTER TABLE people ADD COLUMN sign_in_as_of timestamptz NOT NULL DEFAULT ''1970-01-01T00:00:00+00:00'';\nCREATE INDEX people_sign_in_as_of ON people (sign_in_as_of);\n\n-- The last results of each application''s webhooks, for metrics and `usher doctor`. A row outlives its application.\nCREATE TABLE webhook_endpoints (\n    application_id uuid NOT NULL,\n    queue text NOT NULL,\n    root_id uuid NOT NULL,\n    attempted_at timestamptz NOT NULL,\n    delivered_at timestamptz,\n    failing_since timestamptz,\n    error text NOT NULL,\n    PRIMARY KEY (application_id, queue)\n);\n\n-- True for the words of earlier releases, which a timer replaces.\nALTER TABLE person_words ADD COLUMN is_stale boolean NOT NULL DEFAULT true;\nCREATE INDEX person_words_stale ON person_words (user_id) WHERE is_stale;\nALTER TABLE organisation_words ADD COLUMN is_stale boolean NOT NULL DEFAULT true;\nCREATE INDEX organisation_words_stale ON organisation_words (organisation_id) WHERE is_stale;\nALTER TABLE invitation_words ADD COLUMN is_stale boolean NOT NULL DEFAULT true;\nCREATE INDEX invitation_words_stale ON invitation_words (invitation_id) WHERE is_stale;\n\n-- The order by last name. A timer sets the keys that earlier releases leave out, and clears those of names that they\n-- erase.\nALTER TABLE memberships ADD COLUMN last_name_key bytea NOT NULL DEFAULT '''';\nCREATE INDEX memberships_last_name ON memberships (organisation_id, last_name_key, id);\nCREATE INDEX memberships_stale ON memberships (id) WHERE (length(last_name_key) = 0) <> (length(search_name) = 0);\nALTER TABLE invitations ADD COLUMN last_name_key bytea NOT NULL DEFAULT '''';\nCREATE INDEX invitations_last_name ON invitations (organisation_id, last_name_key, id) WHERE state = ''pending'';\nCREATE INDEX invitations_stale ON invitations (id) WHERE (length(last_name_key) = 0) <> (length(search_name) = 0);\n\n-- The webhooks whose last attempt has failed, each with its event. A row outlives its application.\nCREATE TABLE failed_callbacks (\n    id uuid NOT NULL PRIMARY KEY,\n    application_id uuid NOT NULL,\n    kind text NOT NULL,\n    user_id uuid,\n    invitation_id uuid,\n    queue text NOT NULL,\n    routing_key text NOT NULL,\n    payload bytea NOT NULL,\n    attempts integer NOT NULL,\n    error text NOT NULL,\n    created_at timestamptz NOT NULL,\n    failed_at timestamptz NOT NULL,\n    is_resent boolean NOT NULL DEFAULT false\n);\nCREATE INDEX failed_callbacks_application ON failed_callbacks (application_id, id);\nCREATE INDEX failed_callbacks_failed_at ON failed_callbacks (failed_at);\n\n-- The time of a membership''s last change. Null until this release has changed it.\nALTER TABLE memberships ADD COLUMN updated_at timestamptz;\n\n-- The change feed. Its queue has a file for each engine, because the engine numbers its rows.\nCREATE TABLE feed_entries (\n    sequence bigint NOT NULL PRIMARY KEY,\n    at timestamptz NOT NULL,\n    kind varchar(32) NOT NULL,\n    organisation_id uuid NOT NULL,\n    subject_id uuid,\n    resource_id uuid,\n    left_id uuid,\n    needs_listing boolean NOT NULL,\n    is_gone boolean NOT NULL,\n    directory_id uuid\n);\n\n-- True if creators of sub-organisations may give them their first external identifier.\nALTER TABLE organisations ADD COLUMN delegates_external_ids boolean NOT NULL DEFAULT false;\nCREATE INDEX organisations_by_external_id ON organisations (external_id) WHERE external_id <> '''';\n\n-- The roots that service accounts have created for customers, each with the invitation of its first owner.\nCREATE TABLE onboardings (\n    organisation_id uuid NOT NULL PRIMARY KEY REFERENCES organisations (id),\n    account_id uuid NOT NULL,\n    invitation_id uuid NOT NULL,\n    has_had_owner boolean NOT NULL\n);\n\n-- The keys by which `usher apply` finds what it has created or adopted.\nCREATE TABLE resource_keys (\n    kind text NOT NULL,\n    key text NOT NULL,\n    resource_id uuid NOT NULL,\n    PRIMARY KEY (kind, key)\n);\nCREATE UNIQUE INDEX resource_keys_resource ON resource_keys (resource_id);\n\n-- A chosen webhook signing secret, encrypted with the first derived one.\nALTER TABLE applications ADD COLUMN chosen_callback_secret bytea;\n\n-- True for an imported person who has not confirmed their address.\nALTER TABLE people ADD COLUMN is_email_unverified boolean NOT NULL DEFAULT false;\n\n-- The `sub` that imported people had in other systems, and the system whose values an application gets.\nCREATE TABLE former_subjects (\n    subject text NOT NULL,\n    source text NOT NULL,\n    user_id uuid NOT NULL,\n    erased_at timestamptz,\n    PRIMARY KEY (subject, source)\n);\nCREATE UNIQUE INDEX former_subjects_user ON former_subjects (user_id, source);\nCREATE INDEX former_subjects_erased ON former_subjects (erased_at) WHERE erased_at IS NOT NULL;\nALTER TABLE applications ADD COLUMN subject_source text NOT NULL DEFAULT '''';\nALTER TABLE removed_applications ADD COLUMN subject_source text NOT NULL DEFAULT '''';\n-- What imports have granted and defined, so that a second run does not bring back what was removed since.\nCREATE TABLE imported_memberships (\n    subject_id uuid NOT NULL,\n    organisation_id uuid NOT NULL,\n    roles text NOT NULL,\n    PRIMARY KEY (subject_id, organisation_id)\n);\nCREATE TABLE imported_roles (\n    owner_id uuid NOT NULL,\n    folded_key text NOT NULL,\n    PRIMARY KEY (owner_id, folded_key)\n);\n\n-- SCIM: the directory that has provisioned a person, and the roles that its groups have granted.\nALTER TABLE people ADD COLUMN provisioned_by uuid;\nALTER TABLE people ADD COLUMN is_deactivated boolean NOT NULL DEFAULT false;\nCREATE INDEX people_provisioned ON people (provisioned_by) WHERE provisioned_by IS NOT NULL;\nALTER TABLE membership_roles ADD COLUMN is_from_group boolean NOT NULL DEFAULT false;\nALTER TABLE application_access ADD COLUMN is_from_group boolean NOT NULL DEFAULT false;\nALTER TABLE directories ADD COLUMN display_name text NOT NULL DEFAULT '''';\nALTER TABLE directories ADD COLUMN mass_removal_at timestamptz;\nALTER TABLE directories ADD COLUMN mass_removal_people integer NOT NULL DEFAULT 0;\n\nCREATE TABLE directory_groups (\n    id uuid NOT NULL PRIMARY KEY,\n    directory_id uuid NOT NULL,\n    display_name text NOT NULL,\n    folded_name text NOT NULL,\n    external_id text NOT NULL,\n    member_count integer NOT NULL,\n    created_at timestamptz NOT NULL,\n    updated_at timestamptz NOT NULL\n);\nCREATE UNIQUE INDEX directory_groups_name ON directory_groups (directory_id, folded_name);\nCREATE TABLE group_members (\n    group_id uuid NOT NULL REFERENCES directory_groups (id) ON DELETE CASCADE,\n    user_id uuid NOT NULL,\n    PRIMARY KEY (user_id, group_id)\n);\nCREATE INDEX group_members_of_group ON group_members (group_id, user_id);\n\nCREATE TABLE group_mappings (\n    id uuid NOT NULL PRIMARY KEY,\n    directory_id uuid NOT NULL,\n    group_name text NOT NULL,\n    folded_name text NOT NULL,\n    group_id uuid REFERENCES directory_groups (id) ON DELETE SET NULL,\n    organisation_id uuid NOT NULL REFERENCES organisations (id),\n    roles text NOT NULL,\n    version integer NOT NULL\n);\nCREATE INDEX group_mappings_of_directory ON group_mappings (directory_id, id);\nCREATE INDEX group_mappings_of_group ON group_mappings (group_id);\nCREATE TABLE mapped_applications (\n    mapping_id uuid NOT NULL REFERENCES group_mappings (id) ON DELETE CASCADE,\n    application_id uuid NOT NULL REFERENCES applications (id) ON DELETE CASCADE,\n    roles text NOT NULL,\n    PRIMARY KEY (mapping_id, application_id)\n);\nCREATE TABLE group_mapping_changes (\n    id uuid NOT NULL PRIMARY KEY,\n    directory_id uuid NOT NULL,\n    mapping_id uuid NOT NULL,\n    position integer NOT NULL,\n    changed_at timestamptz NOT NULL,\n    mapping bytea NOT NULL,\n    is_deletion boolean NOT NULL,\n    resource_key text,\n    losing integer NOT NULL\n);\n\n-- What a membership had besides the roles of groups, until a group brings it back.\nCREATE TABLE lapsed_memberships (\n    subject_id uuid NOT NULL,\n    organisation_id uuid NOT NULL,\n    is_suspended boolean NOT NULL,\n    application_roles text NOT NULL,\n    ended_at timestamptz NOT NULL,\n    PRIMARY KEY (subject_id, organisation_id)\n);\nCREATE TABLE directory_losses (\n    directory_id uuid NOT NULL,\n    user_id uuid NOT NULL,\n    lost_at timestamptz NOT NULL,\n    PRIMARY KEY (directory_id, user_id)\n);\nCREATE TABLE ownerless_roots (\n    organisation_id uuid NOT NULL PRIMARY KEY,\n    directory_id uuid NOT NULL,\n    since timestamptz NOT NULL\n);\n\n-- The changes that wait for their place in the change feed.\nCREATE TABLE feed_queue (\n    id integer NOT NULL PRIMARY KEY,\n    kind varchar(32) NOT NULL,\n    organisation_id uuid NOT NULL,\n    subject_id uuid,\n    resource_id uuid,\n    left_id uuid,\n    needs_listing boolean NOT NULL DEFAULT false,\n    directory_id uuid\n);\n\n-- The people whose roles are still to follow their groups.\nCREATE TABLE group_queue (\n    id integer NOT NULL PRIMARY KEY,\n    directory_id uuid NOT NULL,\n    user_id uuid NOT NULL,\n    is_deactivation boolean NOT NULL DEFAULT false,\n    was_active boolean NOT NULL DEFAULT false,\n    queued_at timestamptz NOT NULL\n);\nCREATE INDEX group_queue_of_directory ON group_queue (directory_id, id);\nCREATE INDEX group_queue_of_user ON group_queue (user_id);\n', '\n', char(10)), '0.4.0+701281a', 3);
INSERT INTO formats VALUES (4, replace('-- The emails about invitations that wait for their turn, or for their delivery''s outcome. `id` is that of the event.\nCREATE TABLE mail_queue (\n    id uuid NOT NULL PRIMARY KEY,\n    kind varchar(16) NOT NULL,\n    invitation_id uuid NOT NULL,\n    issue integer NOT NULL,\n    organisation_id uuid NOT NULL,\n    root_id uuid NOT NULL,\n    is_bulk boolean NOT NULL,\n    is_resend boolean NOT NULL,\n    traceparent text,\n    created_at timestamptz NOT NULL,\n    extended_at timestamptz NOT NULL,\n    extend_at timestamptz,\n    released_at timestamptz\n);\nCREATE INDEX mail_queue_held ON mail_queue (is_bulk, root_id, id) WHERE released_at IS NULL;\nCREATE INDEX mail_queue_released ON mail_queue (released_at) WHERE released_at IS NOT NULL;\nCREATE INDEX mail_queue_extend ON mail_queue (extend_at) WHERE extend_at IS NOT NULL;\nCREATE INDEX mail_queue_invitation ON mail_queue (invitation_id);\n\n-- The copies that a full sync has found to differ from their originals.\nCREATE TABLE repairs (\n    id uuid NOT NULL PRIMARY KEY,\n    kind varchar(16) NOT NULL,\n    due_at timestamptz NOT NULL,\n    has_failed boolean NOT NULL,\n    conflict_since timestamptz\n);\nCREATE INDEX repairs_due ON repairs (has_failed, due_at);\n\n-- The progress of single and of bulk emails.\nCREATE TABLE mail_progress (\n    is_bulk boolean NOT NULL PRIMARY KEY,\n    version bigint NOT NULL,\n    last_root_id uuid NOT NULL,\n    overtaken_until timestamptz NOT NULL,\n    moved_at timestamptz NOT NULL,\n    recent double precision NOT NULL,\n    measured double precision NOT NULL,\n    measured_since timestamptz NOT NULL\n);\n\n-- The members whose open invitations a bulk change may have covered.\nCREATE TABLE settlement_queue (\n    change_id uuid NOT NULL,\n    subject_id uuid NOT NULL,\n    organisation_id uuid NOT NULL,\n    due_at timestamptz NOT NULL,\n    PRIMARY KEY (change_id, subject_id, organisation_id)\n);\nCREATE INDEX settlement_queue_due ON settlement_queue (due_at);\n\n-- The deletions of roots. A row outlives its root.\nCREATE TABLE root_deletions (\n    organisation_id uuid NOT NULL PRIMARY KEY,\n    root_version integer NOT NULL,\n    erases_accounts boolean NOT NULL,\n    created_at timestamptz NOT NULL,\n    due_at timestamptz NOT NULL,\n    attempted_at timestamptz,\n    finished_at timestamptz\n);\nCREATE INDEX root_deletions_due ON root_deletions (due_at) WHERE finished_at IS NULL;\nCREATE TABLE orphaned_accounts (\n    organisation_id uuid NOT NULL REFERENCES root_deletions (organisation_id) ON DELETE CASCADE,\n    user_id uuid NOT NULL,\n    attempts integer NOT NULL,\n    provisioned_by uuid,\n    PRIMARY KEY (organisation_id, user_id)\n);\nCREATE INDEX orphaned_accounts_next ON orphaned_accounts (organisation_id, attempts);\n-- Writes to each table wait while its index is built: about a second for a million rows.\nCREATE INDEX removals_organisation ON removals (organisation_id);\nCREATE INDEX imported_memberships_organisation ON imported_memberships (organisation_id);\nCREATE INDEX lapsed_memberships_organisation ON lapsed_memberships (organisation_id);\n\n-- These columns have no default, so no row is rewritten, and their tables are locked only for a moment.\nALTER TABLE people ADD COLUMN suspended_at timestamptz;\nALTER TABLE group_queue ADD COLUMN deactivated_at timestamptz;\nALTER TABLE people ADD COLUMN erasing_until timestamptz;\nALTER TABLE directories ADD COLUMN unchecked_after uuid;\nALTER TABLE group_mappings ADD COLUMN disabled_group_id uuid REFERENCES directory_groups (id) ON DELETE SET NULL;\n\nALTER TABLE invitations ADD COLUMN needs_link boolean NOT NULL DEFAULT false;\nALTER TABLE invitations ADD COLUMN platform_callback_hash bytea;\n\n-- The mappings of a subtree that is moved or restored. The table is small, and locked while the index is built.\nCREATE INDEX group_mappings_of_organisation ON group_mappings (organisation_id);\n-- So is group_mapping_changes, which holds one day. Release 0.3.0 leaves the column null.\nALTER TABLE group_mapping_changes ADD COLUMN organisation_id uuid;\nCREATE INDEX group_mapping_changes_of_organisation ON group_mapping_changes (organisation_id);\n\n-- The words of applications'' names, to search by. Earlier releases do not write `indexed_name`, so a timer finds what\n-- they have created or renamed. The table is small, and locked while the index is built.\nALTER TABLE applications ADD COLUMN indexed_name text NOT NULL DEFAULT '''';\nCREATE INDEX applications_stale ON applications (id) WHERE indexed_name <> display_name;\nCREATE TABLE application_words (\n    word bytea NOT NULL,\n    application_id uuid NOT NULL REFERENCES applications (id) ON DELETE CASCADE,\n    is_stale boolean NOT NULL,\n    PRIMARY KEY (word, application_id)\n);\nCREATE INDEX application_words_application ON application_words (application_id);\n\n-- Timers look for these few among thousands of directories.\nCREATE INDEX directories_unchecked ON directories (unchecked_after) WHERE unchecked_after IS NOT NULL;\nCREATE INDEX directories_mass_removal ON directories (mass_removal_at) WHERE mass_removal_at IS NOT NULL;\n\n-- Lookups among thousands of roots. Writes to each table wait while its index is built: seconds for a million rows.\nCREATE INDEX application_access_organisation ON application_access (organisation_id, subject_id);\nCREATE INDEX invitation_words_word ON invitation_words (word, organisation_id);\nCREATE INDEX organisations_sign_in_factor ON organisations (sign_in_factor) WHERE sign_in_factor > 1;\nCREATE INDEX organisations_phone_number ON organisations (phone_number) WHERE phone_number > 1;\nCREATE INDEX organisations_password_accounts ON organisations (password_accounts) WHERE password_accounts > 1;\n\n-- The claim `organisations` in people''s access tokens. No row is rewritten.\nALTER TABLE applications ADD COLUMN has_organisations_claim boolean NOT NULL DEFAULT false;\n\n-- A client ID that is no UUID. The primary key is derived from it, so it needs no index. No row is rewritten.\nALTER TABLE applications ADD COLUMN chosen_client_id text;\n\n-- The application''s roles that the role column of an import names. No row is rewritten.\nALTER TABLE invitation_import_rows ADD COLUMN application_role_names text NOT NULL DEFAULT '''';\n\n-- The settings that a file of `usher apply` keeps with a key. No row is rewritten.\nALTER TABLE resource_keys ADD COLUMN secret_version integer NOT NULL DEFAULT 0;\nALTER TABLE resource_keys ADD COLUMN is_protected boolean NOT NULL DEFAULT false;\n\n-- When each role was granted. Release 0.3.0 leaves it null. No row is rewritten.\nALTER TABLE application_access ADD COLUMN granted_at timestamptz;\nCREATE INDEX resource_keys_protected ON resource_keys (is_protected, resource_id);\n\n-- A row outlives its application until the last webhook is sent, so it has no foreign key.\nCREATE TABLE callback_rotations (\n    application_id uuid NOT NULL PRIMARY KEY,\n    generation integer NOT NULL,\n    secret bytea NOT NULL,\n    earlier_generation integer NOT NULL,\n    earlier_secret bytea NOT NULL,\n    earlier_expires_at timestamptz\n);\n\n-- What the rules still need to know of pruned audit records.\nCREATE TABLE audit_facts (\n    target_id uuid NOT NULL,\n    organisation_id uuid NOT NULL,\n    kind varchar(16) NOT NULL,\n    record_id uuid NOT NULL,\n    at timestamptz NOT NULL,\n    PRIMARY KEY (target_id, organisation_id, kind)\n);\nCREATE INDEX audit_facts_organisation ON audit_facts (organisation_id, kind);\n\n-- The languages of pruned invitations.\nCREATE TABLE pruned_locales (\n    user_id uuid NOT NULL PRIMARY KEY,\n    locale text NOT NULL\n);\nCREATE INDEX failed_callbacks_invitation ON failed_callbacks (invitation_id) WHERE invitation_id IS NOT NULL;\n\n-- For erasures. Writes to each table wait while its index is built: seconds for a million rows.\nCREATE INDEX invitations_address ON invitations (email);\nCREATE INDEX invitation_import_rows_address ON invitation_import_rows (lower(email));\nCREATE INDEX invitation_import_rows_invitation ON invitation_import_rows (invitation_id)\n    WHERE invitation_id IS NOT NULL;\n\n-- Access reviews. Their evidence outlives applications, memberships and accounts, so those have no foreign keys.\nCREATE TABLE access_reviews (\n    id uuid NOT NULL PRIMARY KEY,\n    organisation_id uuid NOT NULL,\n    is_recursive boolean NOT NULL,\n    application_id uuid,\n    application_name text NOT NULL,\n    starter_id uuid NOT NULL,\n    state varchar(16) NOT NULL,\n    repeat_months integer NOT NULL,\n    version integer NOT NULL,\n    created_at timestamptz NOT NULL,\n    due_at timestamptz NOT NULL,\n    closed_at timestamptz,\n    scan_at timestamptz,\n    scan_organisation_id uuid,\n    scan_after uuid,\n    feed_position bigint NOT NULL,\n    step_at timestamptz,\n    ask_after uuid,\n    remind_after uuid,\n    reminded_at timestamptz,\n    reported_at timestamptz\n);\nCREATE INDEX access_reviews_organisation ON access_reviews (organisation_id, id);\nCREATE INDEX access_reviews_step ON access_reviews (step_at) WHERE step_at IS NOT NULL;\nCREATE TABLE access_review_items (\n    review_id uuid NOT NULL REFERENCES access_reviews (id) ON DELETE CASCADE,\n    id uuid NOT NULL,\n    organisation_id uuid NOT NULL,\n    subject_id uuid NOT NULL,\n    reviewer_organisation_id uuid,\n    reviewer_id uuid,\n    priority bytea NOT NULL,\n    rights bytea NOT NULL,\n    decision varchar(16) NOT NULL,\n    decider_id uuid,\n    decided_at timestamptz,\n    is_outdated boolean NOT NULL,\n    PRIMARY KEY (review_id, id)\n);\nCREATE UNIQUE INDEX access_review_items_member ON access_review_items (review_id, organisation_id, subject_id);\nCREATE INDEX access_review_items_subject ON access_review_items (subject_id, review_id);\nCREATE INDEX access_review_items_person ON access_review_items (review_id, reviewer_id);\nCREATE INDEX access_review_items_reviewer ON access_review_items (review_id, reviewer_organisation_id, priority, id);\n\n-- Only new tables, so this file locks nothing that is in use.\n\n-- Recent events that Usher''s own consumers depend on. Each gets its number and nonce after its commit.\nCREATE TABLE event_log (\n    id uuid NOT NULL PRIMARY KEY,\n    number bigint UNIQUE,\n    nonce bigint,\n    routing_key text NOT NULL,\n    subject uuid NOT NULL,\n    payload bytea NOT NULL,\n    traceparent text,\n    created_at timestamptz NOT NULL\n);\nCREATE INDEX event_log_unnumbered ON event_log (id) WHERE number IS NULL;\n\n-- One row: the last event that was numbered, and the last that was pruned.\nCREATE TABLE event_log_bounds (\n    id integer NOT NULL PRIMARY KEY,\n    last_number bigint NOT NULL,\n    pruned_number bigint NOT NULL,\n    pruned_nonce bigint NOT NULL\n);\nINSERT INTO event_log_bounds VALUES (1, 0, 0, 0);\n\n-- Events that the broker has confirmed, until their consumer is done with them.\nCREATE TABLE sent_events (\n    id uuid NOT NULL PRIMARY KEY,\n    queue text NOT NULL,\n    routing_key text NOT NULL,\n    subject uuid NOT NULL,\n    payload bytea NOT NULL,\n    created_at timestamptz NOT NULL,\n    due_at timestamptz NOT NULL,\n    overdue_at timestamptz NOT NULL\n);\nCREATE INDEX sent_events_overdue ON sent_events (queue, overdue_at);\n\n-- How far this service has read the logs of the others.\nCREATE TABLE event_cursors (\n    source text NOT NULL PRIMARY KEY,\n    number bigint NOT NULL,\n    nonce bigint NOT NULL,\n    epoch bigint NOT NULL,\n    gaps bigint NOT NULL\n);\n\n-- Events that a cursor has passed before their consumer had handled them.\nCREATE TABLE missed_events (\n    consumer text NOT NULL,\n    event_id uuid NOT NULL,\n    source text NOT NULL,\n    event bytea NOT NULL,\n    created_at timestamptz NOT NULL,\n    is_urgent boolean NOT NULL,\n    available_at timestamptz NOT NULL,\n    attempts integer NOT NULL,\n    PRIMARY KEY (consumer, event_id)\n);\nCREATE INDEX missed_events_oldest ON missed_events (consumer, created_at);\nCREATE INDEX missed_events_due ON missed_events (consumer, is_urgent DESC, available_at);\n\n-- One row: the schedule of the comparison with another service''s originals.\nCREATE TABLE full_sync (\n    id integer NOT NULL PRIMARY KEY,\n    due_at timestamptz,\n    gaps bigint NOT NULL,\n    has_older_process boolean NOT NULL,\n    run bigint NOT NULL,\n    restore_run bigint NOT NULL,\n    after_id uuid\n);\nINSERT INTO full_sync VALUES (1, NULL, 0, false, 0, -1, NULL);\n\n-- At most one row: the broker that has last accepted a login.\nCREATE TABLE known_broker (\n    id integer NOT NULL PRIMARY KEY,\n    fingerprint bytea NOT NULL\n);\n', '\n', char(10)), '0.4.0+701281a', 1);
INSERT INTO webhook_endpoints VALUES (X'01A2D0193ABE73F7A4418E92DD2F40D4', 'organisation.callbacks', X'01A2D019338477EFBD9C748031ADEF4E', '2027-01-01T07:14:05.815757+00:00', NULL, '2027-01-01T07:14:05.815757+00:00', 'the application answered 410: it does not want this callback');
INSERT INTO webhook_endpoints VALUES (X'01A2D01953F8760DAF16EB673F5DC261', 'organisation.access-callbacks', X'01A2D019535E722396927C79B376479C', '2027-01-01T07:14:13.393625+00:00', '2027-01-01T07:14:13.312115+00:00', '2027-01-01T07:14:13.393625+00:00', 'the application answered 410: it does not want this callback');
INSERT INTO failed_callbacks VALUES (X'01A2D01941567494938EAED182728C77', X'01A2D0193ABE73F7A4418E92DD2F40D4', 'invitation.revoked', NULL, X'01A2D01940A475DBB11EE31FE67EFD3F', 'organisation.callbacks', 'organisation.invitation.callback.v1', X'0A2430316132643031392D343061342D373564622D623131652D653331666536376566643366122430316132643031392D333366322D373366642D393030342D3832373138376433616461351A077265766F6B6564', 1, 'the application answered 410: it does not want this callback', '2027-01-01T07:14:05.782776+00:00', '2027-01-01T07:14:05.818257+00:00', 0);
INSERT INTO failed_callbacks VALUES (X'01A2D0195EEC74298181B48C45AC99C8', X'01A2D01953F8760DAF16EB673F5DC261', 'access.changed', X'92082F33E7804E3B99547D4C35340EFF', NULL, 'organisation.access-callbacks', 'organisation.application.callback.v1', X'0A2430316132643031392D353366382D373630642D616631362D656236373366356463323631122439323038326633332D653738302D346533622D393935342D376434633335333430656666', 1, 'the application answered 410: it does not want this callback', '2027-01-01T07:14:13.356920+00:00', '2027-01-01T07:14:13.395125+00:00', 0);
INSERT INTO feed_entries VALUES (4, '2026-09-23T07:13:55.243799+00:00', 'invitation', X'01A0CD1D274173BCAC645F5F07030DF7', NULL, X'01A0CD1D279D716AB9E44B3D306F7BE6', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (5, '2026-12-12T07:13:57.585377+00:00', 'invitation', X'01A0CD1D274173BCAC645F5F07030DF7', NULL, X'01A0CD1D279D716AB9E44B3D306F7BE6', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (6, '2026-12-12T07:13:57.585377+00:00', 'membership', X'01A0CD1D274173BCAC645F5F07030DF7', X'6F86C8704FF0455BBFCA295DE07463E7', NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (7, '2026-12-12T07:13:57.585377+00:00', 'application', X'00000000000000000000000000000000', NULL, X'01A0CD1D2A9F716AA1A348C7A748EB15', NULL, 0, 1, NULL);
INSERT INTO feed_entries VALUES (8, '2026-12-12T07:13:57.585377+00:00', 'role', X'00000000000000000000000000000000', NULL, X'01A0CD1D2AA4768EB59744D564DCAAC2', NULL, 0, 1, NULL);
INSERT INTO feed_entries VALUES (9, '2026-12-12T07:13:57.585377+00:00', 'application', X'00000000000000000000000000000000', NULL, X'1059D4F85E3687D6A1DADBDB90C15833', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (10, '2026-12-12T07:13:57.585377+00:00', 'role', X'00000000000000000000000000000000', NULL, X'01A0CD1D2B3A70118E08305B825E0132', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (11, '2026-12-12T07:13:57.585377+00:00', 'role', X'00000000000000000000000000000000', NULL, X'01A0CD1D2B5F721DBA6A2B85D74AFB5B', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (12, '2026-12-12T07:13:57.585377+00:00', 'application_access', X'01A0CD1D274173BCAC645F5F07030DF7', X'6F86C8704FF0455BBFCA295DE07463E7', X'1059D4F85E3687D6A1DADBDB90C15833', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (13, '2026-12-31T07:13:59.321089+00:00', 'invitation', X'01A0CD1D274173BCAC645F5F07030DF7', NULL, X'01A26919F3E071FB9EF7D9A62F38FE2A', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (14, '2027-01-01T07:14:01.777423+00:00', 'invitation', X'01A0CD1D274173BCAC645F5F07030DF7', NULL, X'01A26919F3E071FB9EF7D9A62F38FE2A', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (15, '2027-01-01T07:14:01.777423+00:00', 'application_access', X'01A0CD1D274173BCAC645F5F07030DF7', X'6F86C8704FF0455BBFCA295DE07463E7', X'1059D4F85E3687D6A1DADBDB90C15833', NULL, 0, 1, NULL);
INSERT INTO feed_entries VALUES (16, '2027-01-01T07:14:01.777423+00:00', 'invitation', X'01A0CD1D274173BCAC645F5F07030DF7', NULL, X'01A2CAF2CE9F751AAA5A98544F9EA776', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (17, '2027-01-01T07:14:02.810973+00:00', 'organisation', X'01A2D019338477EFBD9C748031ADEF4E', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (18, '2027-01-01T07:14:02.810973+00:00', 'membership', X'01A2D019338477EFBD9C748031ADEF4E', X'01A0CD1D20F27134973821F99A930122', NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (19, '2027-01-01T07:14:02.810973+00:00', 'invitation', X'01A0CD1D274173BCAC645F5F07030DF7', NULL, X'01A2CAF2CE9F751AAA5A98544F9EA776', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (20, '2027-01-01T07:14:02.810973+00:00', 'organisation', X'01A2D01933F273FD9004827187D3ADA5', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (21, '2027-01-01T07:14:02.810973+00:00', 'role', X'01A2D019338477EFBD9C748031ADEF4E', NULL, X'01A2D019341C76ED8698029340CC8E68', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (22, '2027-01-01T07:14:02.810973+00:00', 'invitation', X'01A2D019338477EFBD9C748031ADEF4E', NULL, X'01A2D01934A47550A29FD0A4CAF4F22E', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (23, '2027-01-01T07:14:03.825079+00:00', 'invitation', X'01A2D019338477EFBD9C748031ADEF4E', NULL, X'01A2D01934A47550A29FD0A4CAF4F22E', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (24, '2027-01-01T07:14:03.825079+00:00', 'membership', X'01A2D019338477EFBD9C748031ADEF4E', X'8FBFC04F01974528842552C854D69918', NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (25, '2027-01-01T07:14:03.825079+00:00', 'invitation', X'01A2D01933F273FD9004827187D3ADA5', NULL, X'01A2D019377074B9876A6CADC98E7FEE', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (26, '2027-01-01T07:14:03.825079+00:00', 'membership', X'01A2D01933F273FD9004827187D3ADA5', X'A1533E00378440A29BBD7D09A30CB5EB', NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (27, '2027-01-01T07:14:04.849687+00:00', 'application', X'01A2D019338477EFBD9C748031ADEF4E', NULL, X'01A2D0193ABE73F7A4418E92DD2F40D4', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (28, '2027-01-01T07:14:04.849687+00:00', 'role', X'01A2D019338477EFBD9C748031ADEF4E', NULL, X'01A2D0193ACB752084293F142F9BD716', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (29, '2027-01-01T07:14:04.849687+00:00', 'application_access', X'01A2D01933F273FD9004827187D3ADA5', X'A1533E00378440A29BBD7D09A30CB5EB', X'01A2D0193ABE73F7A4418E92DD2F40D4', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (30, '2027-01-01T07:14:05.878424+00:00', 'application', X'01A2D019338477EFBD9C748031ADEF4E', NULL, X'01A2D0193ABE73F7A4418E92DD2F40D4', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (31, '2027-01-01T07:14:05.878424+00:00', 'invitation', X'01A2D01933F273FD9004827187D3ADA5', NULL, X'01A2D01940A475DBB11EE31FE67EFD3F', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (32, '2027-01-01T07:14:07.931803+00:00', 'organisation', X'01A2D01945C3753B9433CB92AC4A36F0', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (33, '2027-01-01T07:14:07.931803+00:00', 'invitation', X'01A2D01945C3753B9433CB92AC4A36F0', NULL, X'01A2D019465E7632B3F5CBBF5A9A79D7', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (34, '2027-01-01T07:14:07.931803+00:00', 'membership', X'01A2D01945C3753B9433CB92AC4A36F0', X'4DDB2E7B12B94BF38BBA3080957B55C5', NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (35, '2027-01-01T07:14:08.976102+00:00', 'organisation', X'01A2D01945C3753B9433CB92AC4A36F0', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (36, '2027-01-01T07:14:10.103707+00:00', 'organisation', X'01A2D01945C3753B9433CB92AC4A36F0', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (37, '2027-01-01T07:14:10.103707+00:00', 'invitation', X'01A2D01933F273FD9004827187D3ADA5', NULL, X'01A2D0194EE671C4B64A5D2EB4C943F8', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (38, '2027-01-01T07:14:10.103707+00:00', 'role', X'01A2D019338477EFBD9C748031ADEF4E', NULL, X'01A2D019500177C495A1C04B4DF673B0', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (39, '2027-01-01T07:14:10.103707+00:00', 'invitation', X'01A2D01933F273FD9004827187D3ADA5', NULL, X'01A2D019506E7591BA4B54C4DB5CBB0B', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (40, '2027-01-01T07:14:11.119906+00:00', 'organisation', X'01A2D019535E722396927C79B376479C', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (41, '2027-01-01T07:14:11.119906+00:00', 'membership', X'01A2D019535E722396927C79B376479C', X'01A0CD1D20F27134973821F99A930122', NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (42, '2027-01-01T07:14:11.119906+00:00', 'role', X'01A2D019535E722396927C79B376479C', NULL, X'01A2D01953A8750E863211D51937D2BB', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (43, '2027-01-01T07:14:11.119906+00:00', 'application', X'01A2D019535E722396927C79B376479C', NULL, X'01A2D01953F8760DAF16EB673F5DC261', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (44, '2027-01-01T07:14:11.119906+00:00', 'role', X'01A2D019535E722396927C79B376479C', NULL, X'01A2D01954067680A344DF2A65833EE7', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (45, '2027-01-01T07:14:11.119906+00:00', 'role', X'01A2D019535E722396927C79B376479C', NULL, X'01A2D01954607072A3E886109B232BFF', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (46, '2027-01-01T07:14:11.119906+00:00', 'membership', X'01A2D019535E722396927C79B376479C', X'01A2D01955487192B7EE99C6A8E47473', NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (47, '2027-01-01T07:14:12.151107+00:00', 'invitation', X'01A2D019535E722396927C79B376479C', NULL, X'01A2D01956727796BDF8ABA466395F1C', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (48, '2027-01-01T07:14:12.151107+00:00', 'membership', X'01A2D019535E722396927C79B376479C', X'92082F33E7804E3B99547D4C35340EFF', NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (49, '2027-01-01T07:14:12.151107+00:00', 'membership', X'01A2D019535E722396927C79B376479C', X'B13F3D4609A54663AFBFD2FDC0C33BB6', NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (50, '2027-01-01T07:14:13.167980+00:00', 'membership', X'01A2D019535E722396927C79B376479C', X'36A5D95275F24626A90C16153DBF18CE', NULL, NULL, 0, 0, X'01A2D0194E7C76A483DFE1B10659DC3F');
INSERT INTO feed_entries VALUES (51, '2027-01-01T07:14:14.184764+00:00', 'application', X'01A2D019535E722396927C79B376479C', NULL, X'01A2D01953F8760DAF16EB673F5DC261', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (52, '2027-01-01T07:14:14.184764+00:00', 'application_access', X'01A2D019535E722396927C79B376479C', X'92082F33E7804E3B99547D4C35340EFF', X'01A2D01953F8760DAF16EB673F5DC261', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (53, '2027-01-01T07:14:14.184764+00:00', 'invitation', X'01A0CD1D274173BCAC645F5F07030DF7', NULL, X'01A2D0195F85728D805C6E42DB8BBA1D', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (54, '2027-01-01T07:14:14.184764+00:00', 'membership', X'01A0CD1D274173BCAC645F5F07030DF7', X'594812E1A4A64B758DB01548EF2103B5', NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (55, '2027-01-01T07:14:14.184764+00:00', 'application_access', X'01A0CD1D274173BCAC645F5F07030DF7', X'594812E1A4A64B758DB01548EF2103B5', X'1059D4F85E3687D6A1DADBDB90C15833', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (56, '2027-01-01T07:14:15.202868+00:00', 'organisation', X'01A2D0196548705CB6F12D0B9E2D63C3', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (57, '2027-01-01T07:14:15.202868+00:00', 'membership', X'01A2D0196548705CB6F12D0B9E2D63C3', X'01A0CD1D20F27134973821F99A930122', NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (58, '2027-01-01T07:14:16.239142+00:00', 'invitation', X'01A2D01933F273FD9004827187D3ADA5', NULL, X'01A2D01968617771A64920B600264A18', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (59, '2027-01-01T07:14:16.239142+00:00', 'invitation', X'01A2D01933F273FD9004827187D3ADA5', NULL, X'01A2D019693775569B0F73C11D8D81EC', NULL, 0, 0, NULL);
INSERT INTO resource_keys VALUES ('organisation', 'acme', X'01A2D019535E722396927C79B376479C', 0, 0);
INSERT INTO resource_keys VALUES ('application', 'wiki', X'01A2D01953F8760DAF16EB673F5DC261', 0, 0);
INSERT INTO resource_keys VALUES ('group_mapping', 'clerks', X'01A2D019560C73349B5C5B11D776EB7D', 0, 0);
INSERT INTO resource_keys VALUES ('invitation', 'rita', X'01A2D01956727796BDF8ABA466395F1C', 0, 0);
INSERT INTO former_subjects VALUES ('auth0|17', 'old', X'92082F33E7804E3B99547D4C35340EFF', NULL);
INSERT INTO former_subjects VALUES ('auth0|18', 'old', X'B13F3D4609A54663AFBFD2FDC0C33BB6', NULL);
INSERT INTO imported_memberships VALUES (X'92082F33E7804E3B99547D4C35340EFF', X'01A2D019535E722396927C79B376479C', 'clerk');
INSERT INTO imported_memberships VALUES (X'B13F3D4609A54663AFBFD2FDC0C33BB6', X'01A2D019535E722396927C79B376479C', 'clerk');
INSERT INTO directory_groups VALUES (X'01A2D0195BDA76E69C33C5846370F582', X'01A2D0194E7C76A483DFE1B10659DC3F', 'Clerks', 'clerks', '', 2, '2027-01-01T07:14:12.557462+00:00', '2027-01-01T07:14:12.557462+00:00');
INSERT INTO group_members VALUES (X'01A2D0195BDA76E69C33C5846370F582', X'2E7D41C6837440D69A154B9831D76D2E');
INSERT INTO group_members VALUES (X'01A2D0195BDA76E69C33C5846370F582', X'36A5D95275F24626A90C16153DBF18CE');
INSERT INTO group_mappings VALUES (X'01A2D019560C73349B5C5B11D776EB7D', X'01A2D0194E7C76A483DFE1B10659DC3F', 'Clerks', 'clerks', X'01A2D0195BDA76E69C33C5846370F582', X'01A2D019535E722396927C79B376479C', 'clerk', 1, NULL);
INSERT INTO directory_losses VALUES (X'01A2D0194E7C76A483DFE1B10659DC3F', X'2E7D41C6837440D69A154B9831D76D2E', '2027-01-01T07:14:12.587525+00:00');
INSERT INTO directory_losses VALUES (X'01A2D0194E7C76A483DFE1B10659DC3F', X'ABF9064302C74AB7A7638D811FBD6331', '2027-01-01T07:14:14.828093+00:00');
INSERT INTO feed_queue VALUES (1, 'invitation', X'01A2D01933F273FD9004827187D3ADA5', NULL, X'01A2D01975D2729FBCB0C04D2B9CC221', NULL, 0, NULL);
INSERT INTO mail_progress VALUES (1, 4, X'01A0CD1D274173BCAC645F5F07030DF7', '2026-12-31T07:13:59.635057+00:00', '2027-01-01T07:14:02.061158+00:00', 1.0, 0.0, '2027-01-01T07:14:02.061158+00:00');
INSERT INTO root_deletions VALUES (X'01A2D0196548705CB6F12D0B9E2D63C3', 2, 1, '2027-01-01T07:14:15.195437+00:00', '2027-01-08T07:14:15.195437+00:00', NULL, NULL);
INSERT INTO application_words VALUES (X'696E766F69636573', X'1059D4F85E3687D6A1DADBDB90C15833', 0);
INSERT INTO application_words VALUES (X'776562', X'1059D4F85E3687D6A1DADBDB90C15833', 0);
INSERT INTO application_words VALUES (X'696E766F69636573776562', X'1059D4F85E3687D6A1DADBDB90C15833', 0);
INSERT INTO application_words VALUES (X'706179726F6C6C', X'01A2D0193ABE73F7A4418E92DD2F40D4', 0);
INSERT INTO application_words VALUES (X'77696B69', X'01A2D01953F8760DAF16EB673F5DC261', 0);
INSERT INTO audit_facts VALUES (X'01A0CD1D20F27134973821F99A930122', X'00000000000000000000000000000000', 'member_set', X'01A0CD1D262076E180D36A7252C01E6E', '2026-09-23T07:13:54.658252+00:00');
INSERT INTO audit_facts VALUES (X'01A0CD1D20F27134973821F99A930122', X'01A0CD1D274173BCAC645F5F07030DF7', 'member_set', X'01A0CD1D275473A787DD89B806331A1D', '2026-09-23T07:13:54.996439+00:00');
INSERT INTO audit_facts VALUES (X'01A0CD1D274173BCAC645F5F07030DF7', X'01A0CD1D274173BCAC645F5F07030DF7', 'used', X'01A0CD1D274773CAA06B8F106E68B2B8', '2026-09-23T07:13:54.996439+00:00');
INSERT INTO audit_facts VALUES (X'01A0CD1D2A9F716AA1A348C7A748EB15', X'00000000000000000000000000000000', 'client_removed', X'01A0CD1D2AF4714EADB0185F819B68D5', '2026-09-23T07:13:55.916344+00:00');
INSERT INTO audit_facts VALUES (X'01A0CD1D2A9F716AA1A348C7A748EB15', X'00000000000000000000000000000000', 'used', X'01A0CD1D2AB277E385722431E824757D', '2026-09-23T07:13:55.871814+00:00');
INSERT INTO audit_facts VALUES (X'1059D4F85E3687D6A1DADBDB90C15833', X'00000000000000000000000000000000', 'used', X'01A0CD1D2B4076D3BE2D41E175BF770B', '2026-09-23T07:13:56.012792+00:00');
INSERT INTO audit_facts VALUES (X'6F86C8704FF0455BBFCA295DE07463E7', X'01A0CD1D274173BCAC645F5F07030DF7', 'member', X'01A0CD1D2980748388B646D95EF5FB97', '2026-09-23T07:13:55.549411+00:00');
INSERT INTO access_reviews VALUES (X'01A2D0196208701B9050E18CFEFAE6A7', X'01A0CD1D274173BCAC645F5F07030DF7', 0, NULL, '', X'01A0CD1D20F27134973821F99A930122', 'closed', 0, 2, '2027-01-01T07:14:14.146931+00:00', '2027-01-15T07:14:14.129+00:00', '2027-01-01T07:14:14.393889+00:00', NULL, NULL, NULL, 55, NULL, X'00000000000000000000000000000000', NULL, NULL, NULL);
INSERT INTO access_reviews VALUES (X'01A2D01963747282809153F6BACD6686', X'01A0CD1D274173BCAC645F5F07030DF7', 0, NULL, '', X'01A0CD1D20F27134973821F99A930122', 'open', 0, 1, '2027-01-01T07:14:14.508661+00:00', '2027-01-15T07:14:14.483+00:00', NULL, '2027-01-01T08:14:16.630207+00:00', NULL, NULL, 59, '2027-01-01T08:14:16.630207+00:00', NULL, NULL, NULL, NULL);
INSERT INTO access_review_items VALUES (X'01A2D0196208701B9050E18CFEFAE6A7', X'01A2D019620B702ABDECB3828F84707E', X'01A0CD1D274173BCAC645F5F07030DF7', X'01A0CD1D20F27134973821F99A930122', NULL, NULL, X'0100', X'2A056F776E657238016A06476C6F62657872056F776E6572', 'not_reviewable', NULL, NULL, 0);
INSERT INTO access_review_items VALUES (X'01A2D0196208701B9050E18CFEFAE6A7', X'01A2D019620B702ABDECB3836253952E', X'01A0CD1D274173BCAC645F5F07030DF7', X'6F86C8704FF0455BBFCA295DE07463E7', X'01A0CD1D274173BCAC645F5F07030DF7', X'01A0CD1D20F27134973821F99A930122', X'0001', X'2A047573657238016A06476C6F626578720475736572', 'undecided', NULL, NULL, 0);
INSERT INTO access_review_items VALUES (X'01A2D0196208701B9050E18CFEFAE6A7', X'01A2D019620B702ABDECB384B9DEC92E', X'01A0CD1D274173BCAC645F5F07030DF7', X'594812E1A4A64B758DB01548EF2103B5', X'01A0CD1D274173BCAC645F5F07030DF7', X'01A0CD1D20F27134973821F99A930122', X'0101', X'2A047573657238016A06476C6F62657872047573657282013E0A2431303539643466382D356533362D383764362D613164612D6462646239306331353833331208496E766F696365731A05636869656622056368696566', 'keep', X'01A0CD1D20F27134973821F99A930122', '2027-01-01T07:14:14.337511+00:00', 0);
INSERT INTO access_review_items VALUES (X'01A2D01963747282809153F6BACD6686', X'01A2D019637976FBAEC999EB71068B2A', X'01A0CD1D274173BCAC645F5F07030DF7', X'01A0CD1D20F27134973821F99A930122', NULL, NULL, X'0100', X'2A056F776E657238016A06476C6F62657872056F776E6572', 'not_reviewable', NULL, NULL, 0);
INSERT INTO access_review_items VALUES (X'01A2D01963747282809153F6BACD6686', X'01A2D019637976FBAEC999EC6BB3BAAD', X'01A0CD1D274173BCAC645F5F07030DF7', X'6F86C8704FF0455BBFCA295DE07463E7', X'01A0CD1D274173BCAC645F5F07030DF7', X'01A0CD1D20F27134973821F99A930122', X'0001', X'2A047573657238016A06476C6F626578720475736572', 'undecided', NULL, NULL, 0);
INSERT INTO access_review_items VALUES (X'01A2D01963747282809153F6BACD6686', X'01A2D019637976FBAEC999EDBFEF39D2', X'01A0CD1D274173BCAC645F5F07030DF7', X'594812E1A4A64B758DB01548EF2103B5', X'01A0CD1D274173BCAC645F5F07030DF7', X'01A0CD1D20F27134973821F99A930122', X'0101', X'2A047573657238016A06476C6F62657872047573657282013E0A2431303539643466382D356533362D383764362D613164612D6462646239306331353833331208496E766F696365731A05636869656622056368696566', 'undecided', NULL, NULL, 0);
INSERT INTO event_log VALUES (X'01A2CAF2CE3B7482B0BCCF665F26C87C', 1, -662299318092007968, 'organisation.application_access.withdrawn.v1', X'01A0CD1D274173BCAC645F5F07030DF7', X'0A2431303539643466382D356533362D383764362D613164612D646264623930633135383333122430316130636431642D323734312D373362632D616336342D3566356630373033306466371A2436663836633837302D346666302D343535622D626663612D323935646530373436336537', '00-de8ecad33393f9b68f52ea84e33e4726-e38872087dbf2849-01', '2026-12-31T07:13:59.867919+00:00');
INSERT INTO event_log VALUES (X'01A2D019402C71559AC7ECE8DBD49F93', 2, 3193323123326762982, 'organisation.application.updated.v1', X'01A2D0193ABE73F7A4418E92DD2F40D4', X'0A2430316132643031392D336162652D373366372D613434312D386539326464326634306434122430316132643031392D333338342D373765662D626439632D373438303331616465663465', '00-95ec76f091ac36c1120f05d9dc1671a1-8e38474ac0b2f76d-01', '2027-01-01T07:14:05.484214+00:00');
INSERT INTO event_log VALUES (X'01A2D0195E8D76919260613CDEC9C1FB', 3, 2866659648902983255, 'organisation.application.updated.v1', X'01A2D01953F8760DAF16EB673F5DC261', X'0A2430316132643031392D353366382D373630642D616631362D656236373366356463323631122430316132643031392D353335652D373232332D393639322D376337396233373634373963', '00-62fc9bc9591f9a951814e5739211fe03-168986f44d31ba97-01', '2027-01-01T07:14:13.261117+00:00');
INSERT INTO event_log VALUES (X'01A2D019658B766F954C7A60976ACB6E', 4, 7253531416108431666, 'organisation.organisation.archived.v1', X'01A2D0196548705CB6F12D0B9E2D63C3', X'0A2430316132643031392D363534382D373035632D623666312D326430623965326436336333', '00-a0bf2581506eb52259f02119b524fa16-e7d64752580b9edb-01', '2027-01-01T07:14:15.051935+00:00');
INSERT INTO event_log_bounds VALUES (1, 4, 0, 0);
INSERT INTO event_cursors VALUES ('identity', 15, 756424542167326853, 0, 0);
INSERT INTO event_cursors VALUES ('notification', 3, -431710362263944165, 0, 0);
INSERT INTO full_sync VALUES (1, '2027-01-01T07:24:18.737501+00:00', 0, 0, 3, 3, NULL);
