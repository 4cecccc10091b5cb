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
, planned_at timestamptz);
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
, required_fields varchar(64) NOT NULL DEFAULT '', help_text text NOT NULL DEFAULT '', colour varchar(7) NOT NULL DEFAULT '', time_zone varchar(64) NOT NULL DEFAULT '', logo_id uuid, life_hours integer NOT NULL DEFAULT 0, sign_in_factor integer NOT NULL DEFAULT 0, is_factor_exception boolean NOT NULL DEFAULT false, phone_number integer NOT NULL DEFAULT 0, is_phone_exception boolean NOT NULL DEFAULT false, password_accounts integer NOT NULL DEFAULT 0, is_password_exception boolean NOT NULL DEFAULT false, minimum_factor integer NOT NULL DEFAULT 0, minimum_phone integer NOT NULL DEFAULT 0, minimum_passwords integer NOT NULL DEFAULT 0, reply_to_inviter boolean NOT NULL DEFAULT false, delegates_external_ids boolean NOT NULL DEFAULT false, attributes text NOT NULL DEFAULT '', reserved_roles text NOT NULL DEFAULT '', is_suspended boolean NOT NULL DEFAULT false, suspension_message text NOT NULL DEFAULT '');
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
, last_sign_in_on timestamptz, observed_since timestamptz, has_mfa boolean, sign_in_as_of timestamptz NOT NULL DEFAULT '1970-01-01T00:00:00+00:00', is_email_unverified boolean NOT NULL DEFAULT false, provisioned_by uuid, is_deactivated boolean NOT NULL DEFAULT false, suspended_at timestamptz, erasing_until timestamptz, given_name varchar(200) NOT NULL DEFAULT '', family_name varchar(200) NOT NULL DEFAULT '', name_version integer NOT NULL DEFAULT 0);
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
, given_below boolean, applies_below boolean NOT NULL DEFAULT false);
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
    created_at timestamptz NOT NULL, lacks_consent boolean NOT NULL DEFAULT false, last_name_key bytea NOT NULL DEFAULT '', updated_at timestamptz, attributes text NOT NULL DEFAULT '',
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
, for_organisations_below boolean NOT NULL DEFAULT true, has_id_token_claims boolean NOT NULL DEFAULT false, has_jwt_access_tokens boolean NOT NULL DEFAULT false, api_application_id uuid, has_registration boolean NOT NULL DEFAULT false, has_directory_registration boolean NOT NULL DEFAULT false, access_url text NOT NULL DEFAULT '', registration_closed_at timestamptz, chosen_callback_secret bytea, subject_source text NOT NULL DEFAULT '', indexed_name text NOT NULL DEFAULT '', has_organisations_claim boolean NOT NULL DEFAULT false, chosen_client_id text, attribute_keys text NOT NULL DEFAULT '', apis text NOT NULL DEFAULT '', changes_url text NOT NULL DEFAULT '', is_limited boolean NOT NULL DEFAULT false);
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
, application_roles text NOT NULL DEFAULT '', phone varchar(16) NOT NULL DEFAULT '', mail_event_id uuid, mail_event_issue integer NOT NULL DEFAULT 0, reconcile_at timestamptz, last_name_key bytea NOT NULL DEFAULT '', needs_link boolean NOT NULL DEFAULT false, platform_callback_hash bytea, correction_id uuid, attributes text NOT NULL DEFAULT '', may_have_split_name boolean NOT NULL DEFAULT true);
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
, has_facts boolean NOT NULL DEFAULT false);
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
    removed_at timestamptz NOT NULL, lacks_consent boolean NOT NULL DEFAULT false, attributes text NOT NULL DEFAULT '', moved_to uuid,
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
    ended_at timestamptz NOT NULL, attributes text NOT NULL DEFAULT '',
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
, check_attempted_at timestamptz, last_checked_id uuid);
CREATE TABLE orphaned_accounts (
    organisation_id uuid NOT NULL REFERENCES root_deletions (organisation_id) ON DELETE CASCADE,
    user_id uuid NOT NULL,
    attempts integer NOT NULL,
    provisioned_by uuid, is_invitee boolean NOT NULL DEFAULT false, has_mapped_directory boolean NOT NULL DEFAULT false,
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
, omitted_count integer);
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
    is_outdated boolean NOT NULL, is_moved boolean NOT NULL DEFAULT false, closing_rights bytea,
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
    attempts integer NOT NULL, last_error text NOT NULL DEFAULT '',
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
CREATE TABLE access_review_omissions (
    review_id uuid NOT NULL REFERENCES access_reviews (id) ON DELETE CASCADE,
    organisation_id uuid NOT NULL,
    organisation_name text NOT NULL,
    is_archived boolean NOT NULL,
    member_count bigint NOT NULL,
    PRIMARY KEY (review_id, organisation_id)
);
CREATE TABLE facts (
    subject_id uuid NOT NULL,
    organisation_id uuid NOT NULL,
    kind text NOT NULL,
    id uuid NOT NULL,
    at timestamptz NOT NULL,
    PRIMARY KEY (subject_id, organisation_id, kind)
);
CREATE TABLE change_webhooks (
    application_id uuid NOT NULL PRIMARY KEY,
    version bigint NOT NULL,
    event_id uuid,
    due_at timestamptz NOT NULL
);
CREATE TABLE bookings (
    application_id uuid NOT NULL REFERENCES applications (id) ON DELETE CASCADE,
    organisation_id uuid NOT NULL REFERENCES organisations (id) ON DELETE CASCADE,
    created_at timestamptz NOT NULL,
    PRIMARY KEY (application_id, organisation_id)
);
CREATE TRIGGER erase_invitation_attributes AFTER UPDATE OF email ON invitations
WHEN NEW.email = '' AND NEW.attributes <> ''
BEGIN
    UPDATE invitations SET attributes = '' WHERE id = NEW.id;
END;
CREATE TRIGGER people_renamed AFTER UPDATE OF display_name ON people
WHEN NEW.display_name <> OLD.display_name AND NEW.name_version = OLD.name_version
BEGIN
    UPDATE people SET given_name = '', family_name = '' WHERE user_id = NEW.user_id;
END;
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
CREATE INDEX orphaned_accounts_user ON orphaned_accounts (user_id);
CREATE INDEX invitations_deleted ON invitations (organisation_id, deleted_at) WHERE deleted_at IS NOT NULL;
CREATE INDEX facts_organisation ON facts (organisation_id, kind);
CREATE INDEX change_webhooks_due ON change_webhooks (due_at);
CREATE INDEX bookings_organisation ON bookings (organisation_id, application_id);
CREATE INDEX organisations_folded ON organisations (id)
WHERE CAST(search_name AS text) GLOB '*[^ -~]*' AND substr(hex(search_name), -2) <> '20';
CREATE INDEX memberships_folded ON memberships (id)
WHERE CAST(search_name AS text) GLOB '*[^ -~]*' AND substr(hex(search_name), -2) <> '20';
CREATE INDEX invitations_folded ON invitations (id)
WHERE CAST(search_name AS text) GLOB '*[^ -~]*' AND substr(hex(search_name), -2) <> '20';
INSERT INTO outbox VALUES (X'01A2DB8B5998778D8F8D2FE1B955E818', 'organisation.invitation.created.v1', X'01A2DB8B5998778D8F8D2FE053E4B1B2', X'0A2430316132646238622D353939382D373738642D386638642D326665303533653462316232122430316132646238622D326531352D373664632D626136622D3461383730663666313732361801222430316132646238622D326464662D373139622D623061302D383563633032623363626434', '00-ad0aedb6746cf660caf750ad14a7c16a-c84e4afe31678c09-01', '2027-01-03T12:34:32.474315+00:00', '2027-01-03T12:39:32.558646+00:00', 1, NULL, 1, NULL, NULL, 'the mail server is unavailable or asks for a retry', '2027-01-03T12:39:32.558646+00:00');
INSERT INTO outbox VALUES (X'01A2DB8B626F7144B915DDD2A030DD47', 'organisation.invitation.created.v1', X'01A2DB8B626E7380B04AB8EAD37E1F9F', X'0A2430316132646238622D363236652D373338302D623034612D623865616433376531663966122430316132646238622D326531352D373664632D626136622D3461383730663666313732361801222430316132646238622D326464662D373139622D623061302D383563633032623363626434', '00-74b99295e209614dd89ee965278e2fae-58a120b47ffa16f2-01', '2027-01-03T12:34:34.738871+00:00', '2027-01-03T12:34:34.738871+00:00', 0, NULL, 1, NULL, NULL, '', NULL);
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A2748BF3ED75CBB92C54DB689D8CB4', '2027-01-02T12:34:19.508135+00:00');
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A2D664CB9174FEBC00A9011FF74E00', '2027-01-02T12:34:19.693770+00:00');
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A2DB8B2972725F8DA7D37A6EF240AA', '2027-01-03T12:34:21.085255+00:00');
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A2DB8B2DA2708F8D6D837A8B911E85', '2027-01-03T12:34:21.231521+00:00');
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A2DB8B2EAE728883A5934AF4F35E49', '2027-01-03T12:34:21.512424+00:00');
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A2DB8B3198776081268BD21B84CF80', '2027-01-03T12:34:22.248384+00:00');
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A2DB8B35E576DB9717719508337A85', '2027-01-03T12:34:23.370228+00:00');
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A2DB8B39997058A902F8BB7A1C6455', '2027-01-03T12:34:24.297424+00:00');
INSERT INTO inbox VALUES ('organisation.users', X'01A2DB8B3B997259813E806681573244', '2027-01-03T12:34:24.820897+00:00');
INSERT INTO inbox VALUES ('organisation.users', X'01A2DB8B3C2577E39E6690B85D546766', '2027-01-03T12:34:24.974788+00:00');
INSERT INTO inbox VALUES ('organisation.history', X'01A2DB8B3D1877A3AB06E80EA97B1608', '2027-01-03T12:34:25.203342+00:00');
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A2DB8B3DBA76BF9BAEDC115A4084DE', '2027-01-03T12:34:25.368462+00:00');
INSERT INTO inbox VALUES ('organisation.users', X'01A2DB8B3E5077DA8B3E75985D0BD6B2', '2027-01-03T12:34:25.515221+00:00');
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A2DB8B3EEA73DA915521D40CF54285', '2027-01-03T12:34:25.664693+00:00');
INSERT INTO inbox VALUES ('organisation.history', X'01A2DB8B40F171F98D53622F7160DE87', '2027-01-03T12:34:26.191648+00:00');
INSERT INTO inbox VALUES ('organisation.history', X'01A2DB8B424970B8851F1F3538058B4A', '2027-01-03T12:34:26.531371+00:00');
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A2DB8B43897088909D5C21A99A4250', '2027-01-03T12:34:26.844297+00:00');
INSERT INTO inbox VALUES ('organisation.history', X'01A2DB8B45407270852B97D63D33614A', '2027-01-03T12:34:27.281508+00:00');
INSERT INTO inbox VALUES ('organisation.users', X'01A2DB8B45597217965CF7219BDCC108', '2027-01-03T12:34:27.316868+00:00');
INSERT INTO inbox VALUES ('organisation.users', X'01A2DB8B458475FDB315BA1BE5A23B15', '2027-01-03T12:34:27.367523+00:00');
INSERT INTO inbox VALUES ('organisation.users', X'01A2DB8B45BE75639493193C5DCBD622', '2027-01-03T12:34:27.434823+00:00');
INSERT INTO inbox VALUES ('organisation.access-callbacks', X'01A2DB8B494970B29D6EA23DE408D4B5', '2027-01-03T12:34:28.334310+00:00');
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A2DB8B4A44771190C96952DDA1F543', '2027-01-03T12:34:28.576761+00:00');
INSERT INTO inbox VALUES ('organisation.users', X'01A2DB8B4DFA7045B3C3528CCC5117EE', '2027-01-03T12:34:29.524965+00:00');
INSERT INTO inbox VALUES ('organisation.users', X'01A2DB8B4E25736A82667970A64A0741', '2027-01-03T12:34:29.579718+00:00');
INSERT INTO inbox VALUES ('organisation.history', X'01A2DB8B4E9D756FB3731CEE25D90DA1', '2027-01-03T12:34:29.678937+00:00');
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A2DB8B5014729BBEB9D786C2BD7DEB', '2027-01-03T12:34:30.053631+00:00');
INSERT INTO inbox VALUES ('organisation.history', X'01A2DB8B527E729D88428D91387A2E5A', '2027-01-03T12:34:30.674582+00:00');
INSERT INTO inbox VALUES ('organisation.history', X'01A2DB8B542C770895FCB978FA1B664A', '2027-01-03T12:34:31.100829+00:00');
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A2DB8B54A37677BF74BDE07EDA365A', '2027-01-03T12:34:31.232478+00:00');
INSERT INTO inbox VALUES ('organisation.users', X'01A2DB8B550775AD8592C24DCF6886E9', '2027-01-03T12:34:31.337912+00:00');
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A2DB8B559A71D3A8955E39D54295F9', '2027-01-03T12:34:31.472981+00:00');
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A2DB8B56807405B5CF45E92F60B952', '2027-01-03T12:34:31.696774+00:00');
INSERT INTO inbox VALUES ('organisation.history', X'01A2DB8B584B74F9A1AB59EBBB5E9C36', '2027-01-03T12:34:32.166230+00:00');
INSERT INTO inbox VALUES ('organisation.history', X'01A2DB8B589271C0921023D80E7BBBB8', '2027-01-03T12:34:32.221408+00:00');
INSERT INTO inbox VALUES ('organisation.history', X'01A2DB8B58E374BFB844E85AF76687B2', '2027-01-03T12:34:32.305340+00:00');
INSERT INTO inbox VALUES ('organisation.mail-actions', X'01A2DB8B591571E185EB8B8848F83D6D', '2027-01-03T12:34:32.356728+00:00');
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A2DB8B59747077A983458FBEF07022', '2027-01-03T12:34:32.460310+00:00');
INSERT INTO attempts VALUES ('organisation.callbacks', X'01A2DB8B360070A982D3C77B51481901', 1, 1, 'the application answered 410: it does not want this callback', '2027-01-03T12:34:23.422937+00:00', '2027-01-03T12:34:23.422937+00:00');
INSERT INTO attempts VALUES ('organisation.access-callbacks', X'01A2DB8B49997640ABD3330583448081', 1, 1, 'the application answered 410: it does not want this callback', '2027-01-03T12:34:28.441719+00:00', '2027-01-03T12:34:28.441719+00:00');
INSERT INTO requests VALUES (X'01A0D88F298F754FBAF83AAABD4BFDB3', X'01890A5DAC96774BBCCEB302099A8057', 'invitations.create', X'3E240E25A61A052DB10FF717FBF728FB303EC7CEEF269CEECC1534A817197EEF', X'0AF2010A2430316132646238622D363236652D373338302D623034612D623865616433376531663966122430316132646238622D326531352D373664632D626136622D3461383730663666313732361A116772616365406578616D706C652E636F6D2A077465616368657230013A02656E422430316130643838662D323938662D373534662D626166382D3361616162643462666462334A2435383136316166662D653062372D346231652D393636632D323637633665363534306138520C08DAC6F3D90610A8C4B1D9025A0C08DA80E9D90610A8C4B1D902620C08DA80E9D90610A8C4B1D902C201027631C80101D00101E00101', '2027-01-03T12:34:34.724329+00:00');
INSERT INTO organisations VALUES (X'00000000000000000000000000000000', NULL, 0, X'00000000000000000000000000000000', 'Usher', X'7573686572', '', NULL, '', 0, '', 'inherit', 1, '2026-09-25T12:34:15.856845+00:00', '2026-09-25T12:34:15.856845+00:00', '', '', '', '', NULL, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', '', 0, '');
INSERT INTO organisations VALUES (X'01A0D88F2CDF72239A127478D6DCCECF', X'00000000000000000000000000000000', 1, X'01A0D88F2CDF72239A127478D6DCCECF', 'Globex', X'676C6F626578', '', NULL, '', 0, '', 'inherit', 1, '2026-09-25T12:34:16.920004+00:00', '2026-09-25T12:34:16.920004+00:00', '', '', '', '', NULL, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', '', 0, '');
INSERT INTO organisations VALUES (X'01A2DB8B2DDF719BB0A085CC02B3CBD4', X'00000000000000000000000000000000', 1, X'01A2DB8B2DDF719BB0A085CC02B3CBD4', 'ABC Holdings', X'61626320686F6C64696E6773', '', NULL, '', 0, '', 'inherit', 1, '2027-01-03T12:34:21.273754+00:00', '2027-01-03T12:34:21.273754+00:00', '', '', '', '', NULL, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', '', 0, '');
INSERT INTO organisations VALUES (X'01A2DB8B2E1576DCBA6B4A870F6F1726', X'01A2DB8B2DDF719BB0A085CC02B3CBD4', 2, X'01A2DB8B2DDF719BB0A085CC02B3CBD4', 'ABC Holdings - Child 1', X'61626320686F6C64696E6773202D206368696C642031', '', NULL, '', 0, '', 'inherit', 1, '2027-01-03T12:34:21.324026+00:00', '2027-01-03T12:34:21.324026+00:00', '', '', '', '', NULL, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', '', 0, '');
INSERT INTO organisations VALUES (X'01A2DB8B39127148814999F20898EEF1', X'01A2DB8B2DDF719BB0A085CC02B3CBD4', 2, X'01A2DB8B2DDF719BB0A085CC02B3CBD4', 'North School', X'6E6F727468207363686F6F6C', '', NULL, '', 0, '', 'inherit', 3, '2027-01-03T12:34:24.138766+00:00', '2027-01-03T12:34:25.085260+00:00', '', '', '#0b5d4b', 'Asia/Tokyo', X'01A2DB8B3CC571638B2470A58ECDCE22', 0, 3, 1, 0, 0, 2, 1, 3, 0, 2, 0, 0, '', '', 0, '');
INSERT INTO organisations VALUES (X'01A2DB8B411D748ABAACE53FB487D02A', X'00000000000000000000000000000000', 1, X'01A2DB8B411D748ABAACE53FB487D02A', 'Acme', X'61636D65', '', NULL, '', 0, '', 'inherit', 1, '2027-01-03T12:34:26.191207+00:00', '2027-01-03T12:34:26.191207+00:00', '', '', '', '', NULL, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', '', 0, '');
INSERT INTO organisations VALUES (X'01A2DB8B4EC070E498553AFAB59A8355', X'00000000000000000000000000000000', 1, X'01A2DB8B4EC070E498553AFAB59A8355', 'Initech', X'696E6974656368', '', X'01A2DB8B4EC070E498553AFAB59A8355', '', 0, '', 'inherit', 2, '2027-01-03T12:34:29.686513+00:00', '2027-01-03T12:34:29.749287+00:00', '', '', '', '', NULL, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', '', 0, '');
INSERT INTO organisations VALUES (X'01A2DB8B4F7E75019953B6508236BC3E', X'00000000000000000000000000000000', 1, X'01A2DB8B4F7E75019953B6508236BC3E', 'Northfield', X'6E6F7274686669656C64', '', NULL, '', 0, '', 'inherit', 2, '2027-01-03T12:34:29.882236+00:00', '2027-01-03T12:34:30.440666+00:00', '', '', '', '', NULL, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 'platform.plan=gold', 'approver', 0, '');
INSERT INTO organisations VALUES (X'01A2DB8B4FAD7360917C4D0FA0514280', X'01A2DB8B4F7E75019953B6508236BC3E', 2, X'01A2DB8B4F7E75019953B6508236BC3E', 'Østfield School', X'6F73746669656C64207363686F6F6C', '', NULL, '', 0, '', 'inherit', 1, '2027-01-03T12:34:29.914968+00:00', '2027-01-03T12:34:29.914968+00:00', '', '', '', '', NULL, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', '', 0, '');
INSERT INTO organisations VALUES (X'01A2DB8B561A768BBBDF247CC9E5C683', X'00000000000000000000000000000000', 1, X'01A2DB8B561A768BBBDF247CC9E5C683', 'Soylent', X'736F796C656E74', '', NULL, '', 0, '', 'inherit', 2, '2027-01-03T12:34:31.574732+00:00', '2027-01-03T12:34:32.089986+00:00', '', '', '', '', NULL, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', '', 1, 'Invoice 1042 is overdue.');
INSERT INTO organisation_ancestors VALUES (X'00000000000000000000000000000000', X'00000000000000000000000000000000', 0);
INSERT INTO organisation_ancestors VALUES (X'01A0D88F2CDF72239A127478D6DCCECF', X'00000000000000000000000000000000', 1);
INSERT INTO organisation_ancestors VALUES (X'01A0D88F2CDF72239A127478D6DCCECF', X'01A0D88F2CDF72239A127478D6DCCECF', 0);
INSERT INTO organisation_ancestors VALUES (X'01A2DB8B2DDF719BB0A085CC02B3CBD4', X'00000000000000000000000000000000', 1);
INSERT INTO organisation_ancestors VALUES (X'01A2DB8B2DDF719BB0A085CC02B3CBD4', X'01A2DB8B2DDF719BB0A085CC02B3CBD4', 0);
INSERT INTO organisation_ancestors VALUES (X'01A2DB8B2E1576DCBA6B4A870F6F1726', X'00000000000000000000000000000000', 2);
INSERT INTO organisation_ancestors VALUES (X'01A2DB8B2E1576DCBA6B4A870F6F1726', X'01A2DB8B2DDF719BB0A085CC02B3CBD4', 1);
INSERT INTO organisation_ancestors VALUES (X'01A2DB8B2E1576DCBA6B4A870F6F1726', X'01A2DB8B2E1576DCBA6B4A870F6F1726', 0);
INSERT INTO organisation_ancestors VALUES (X'01A2DB8B39127148814999F20898EEF1', X'00000000000000000000000000000000', 2);
INSERT INTO organisation_ancestors VALUES (X'01A2DB8B39127148814999F20898EEF1', X'01A2DB8B2DDF719BB0A085CC02B3CBD4', 1);
INSERT INTO organisation_ancestors VALUES (X'01A2DB8B39127148814999F20898EEF1', X'01A2DB8B39127148814999F20898EEF1', 0);
INSERT INTO organisation_ancestors VALUES (X'01A2DB8B411D748ABAACE53FB487D02A', X'00000000000000000000000000000000', 1);
INSERT INTO organisation_ancestors VALUES (X'01A2DB8B411D748ABAACE53FB487D02A', X'01A2DB8B411D748ABAACE53FB487D02A', 0);
INSERT INTO organisation_ancestors VALUES (X'01A2DB8B4EC070E498553AFAB59A8355', X'00000000000000000000000000000000', 1);
INSERT INTO organisation_ancestors VALUES (X'01A2DB8B4EC070E498553AFAB59A8355', X'01A2DB8B4EC070E498553AFAB59A8355', 0);
INSERT INTO organisation_ancestors VALUES (X'01A2DB8B4F7E75019953B6508236BC3E', X'00000000000000000000000000000000', 1);
INSERT INTO organisation_ancestors VALUES (X'01A2DB8B4F7E75019953B6508236BC3E', X'01A2DB8B4F7E75019953B6508236BC3E', 0);
INSERT INTO organisation_ancestors VALUES (X'01A2DB8B4FAD7360917C4D0FA0514280', X'00000000000000000000000000000000', 2);
INSERT INTO organisation_ancestors VALUES (X'01A2DB8B4FAD7360917C4D0FA0514280', X'01A2DB8B4F7E75019953B6508236BC3E', 1);
INSERT INTO organisation_ancestors VALUES (X'01A2DB8B4FAD7360917C4D0FA0514280', X'01A2DB8B4FAD7360917C4D0FA0514280', 0);
INSERT INTO organisation_ancestors VALUES (X'01A2DB8B561A768BBBDF247CC9E5C683', X'00000000000000000000000000000000', 1);
INSERT INTO organisation_ancestors VALUES (X'01A2DB8B561A768BBBDF247CC9E5C683', X'01A2DB8B561A768BBBDF247CC9E5C683', 0);
INSERT INTO organisation_words VALUES (X'676C6F626578', X'01A0D88F2CDF72239A127478D6DCCECF', 0);
INSERT INTO organisation_words VALUES (X'616263', X'01A2DB8B2DDF719BB0A085CC02B3CBD4', 0);
INSERT INTO organisation_words VALUES (X'686F6C64696E6773', X'01A2DB8B2DDF719BB0A085CC02B3CBD4', 0);
INSERT INTO organisation_words VALUES (X'616263', X'01A2DB8B2E1576DCBA6B4A870F6F1726', 0);
INSERT INTO organisation_words VALUES (X'686F6C64696E6773', X'01A2DB8B2E1576DCBA6B4A870F6F1726', 0);
INSERT INTO organisation_words VALUES (X'6368696C64', X'01A2DB8B2E1576DCBA6B4A870F6F1726', 0);
INSERT INTO organisation_words VALUES (X'31', X'01A2DB8B2E1576DCBA6B4A870F6F1726', 0);
INSERT INTO organisation_words VALUES (X'6E6F727468', X'01A2DB8B39127148814999F20898EEF1', 0);
INSERT INTO organisation_words VALUES (X'7363686F6F6C', X'01A2DB8B39127148814999F20898EEF1', 0);
INSERT INTO organisation_words VALUES (X'61636D65', X'01A2DB8B411D748ABAACE53FB487D02A', 0);
INSERT INTO organisation_words VALUES (X'696E6974656368', X'01A2DB8B4EC070E498553AFAB59A8355', 0);
INSERT INTO organisation_words VALUES (X'6E6F7274686669656C64', X'01A2DB8B4F7E75019953B6508236BC3E', 0);
INSERT INTO organisation_words VALUES (X'C3B873746669656C64', X'01A2DB8B4FAD7360917C4D0FA0514280', 0);
INSERT INTO organisation_words VALUES (X'7363686F6F6C', X'01A2DB8B4FAD7360917C4D0FA0514280', 0);
INSERT INTO organisation_words VALUES (X'6F73746669656C64', X'01A2DB8B4FAD7360917C4D0FA0514280', 0);
INSERT INTO organisation_words VALUES (X'6F6573746669656C64', X'01A2DB8B4FAD7360917C4D0FA0514280', 0);
INSERT INTO organisation_words VALUES (X'736F796C656E74', X'01A2DB8B561A768BBBDF247CC9E5C683', 0);
INSERT INTO people VALUES (X'01A0D88F298F754FBAF83AAABD4BFDB3', 'owner@example.com', X'6F776E6572406578616D706C652E636F6D', 'Platform owner', '1970-01-01T00:00:00+00:00', 0, NULL, '2027-01-03T00:00:00+00:00', '2026-09-25T00:00:00+00:00', 0, '2027-01-03T12:34:21.879463+00:00', 0, NULL, 0, NULL, NULL, '', '', 0);
INSERT INTO people VALUES (X'9722F38DD42F4DDDA96A6FB7BEE1EF54', 'vera@example.com', X'76657261406578616D706C652E636F6D', 'Ada Lovelace', '2026-09-25T12:34:17+00:00', 0, NULL, '2026-09-25T00:00:00+00:00', '2026-09-25T00:00:00+00:00', 0, '2026-09-25T12:34:17.556749+00:00', 0, NULL, 0, NULL, NULL, '', '', 0);
INSERT INTO people VALUES (X'DF99B9D2CA4B4942BCE228FD110DDE97', 'dean@example.com', X'6465616E406578616D706C652E636F6D', 'Ada Lovelace', '2027-01-03T12:34:21+00:00', 0, NULL, '2027-01-03T00:00:00+00:00', '2027-01-03T00:00:00+00:00', 0, '2027-01-03T12:34:21.925511+00:00', 0, NULL, 0, NULL, NULL, '', '', 0);
INSERT INTO people VALUES (X'B5BF169938A7493F873998B50EC512AD', 'ada@example.com', X'616461406578616D706C652E636F6D', 'Ada Lovelace', '2027-01-03T12:34:22+00:00', 0, NULL, '2027-01-03T00:00:00+00:00', '2027-01-03T00:00:00+00:00', 0, '2027-01-03T12:34:22.881299+00:00', 0, NULL, 0, NULL, NULL, '', '', 0);
INSERT INTO people VALUES (X'B8638748697D42FD88AA9D0AE82CF8A1', 'judy@example.com', X'6A756479406578616D706C652E636F6D', 'Ada Lovelace', '2027-01-03T12:34:24.791195+00:00', 0, '2027-01-03T12:34:24.791195+00:00', '2027-01-03T00:00:00+00:00', '2027-01-03T00:00:00+00:00', 1, '2027-01-03T12:34:24.974788+00:00', 0, NULL, 0, NULL, NULL, '', '', 0);
INSERT INTO people VALUES (X'24287ADE8E8F4CBCB98ADE9A5B75F9AF', 'ken@staff.example', X'6B656E4073746166662E6578616D706C65', 'Ken Thompson', '2027-01-03T12:34:25.476638+00:00', 0, '2027-01-03T12:34:25.476638+00:00', '2027-01-03T00:00:00+00:00', '2027-01-03T00:00:00+00:00', NULL, '2027-01-03T12:34:25.940684+00:00', 0, NULL, 0, NULL, NULL, '', '', 1);
INSERT INTO people VALUES (X'01A2DB8B423E74F7A508F65CFA732F28', '', X'', 'billing', '2027-01-03T12:34:26.561957+00:00', 0, NULL, NULL, NULL, NULL, '2027-01-03T12:34:26.993198+00:00', 0, NULL, 0, NULL, NULL, '', '', 0);
INSERT INTO people VALUES (X'2E28AA8687A7414298DC83EB5968388B', 'mia@example.com', X'6D6961406578616D706C652E636F6D', 'mia', '2027-01-03T12:34:26.937134+00:00', 0, '2027-01-03T12:34:26.937134+00:00', NULL, '2027-01-03T00:00:00+00:00', 0, '2027-01-03T12:34:28.021208+00:00', 0, NULL, 0, NULL, NULL, '', '', 0);
INSERT INTO people VALUES (X'BCDAE118D29C4EB2BBAC4C18F6D32A4C', 'noah@example.com', X'6E6F6168406578616D706C652E636F6D', 'noah', '2027-01-03T12:34:26.937134+00:00', 0, '2027-01-03T12:34:26.937134+00:00', NULL, '2027-01-03T00:00:00+00:00', 0, '2027-01-03T12:34:28.021208+00:00', 1, NULL, 0, NULL, NULL, '', '', 0);
INSERT INTO people VALUES (X'FEB585782D6B4D96B8C67AFCEFA2F47C', 'olga@staff.example', X'6F6C67614073746166662E6578616D706C65', 'Olga Taussky', '2027-01-03T12:34:27.286501+00:00', 0, '2027-01-03T12:34:27.286501+00:00', NULL, '2027-01-03T00:00:00+00:00', 0, '2027-01-03T12:34:27.316868+00:00', 0, X'01A2DB8B3D0173C6AEC25B0A927493DC', 0, NULL, NULL, '', '', 1);
INSERT INTO people VALUES (X'46B0ACA873ED47BF9336F737DB469F8B', 'paul@staff.example', X'7061756C4073746166662E6578616D706C65', 'Paul Baran', '2027-01-03T12:34:27.389383+00:00', 1, '2027-01-03T12:34:27.389383+00:00', NULL, '2027-01-03T00:00:00+00:00', 0, '2027-01-03T12:34:27.434823+00:00', 0, X'01A2DB8B3D0173C6AEC25B0A927493DC', 1, '2027-01-03T12:34:27.389383+00:00', NULL, '', '', 1);
INSERT INTO people VALUES (X'3DF2FD786E134EA2AF6D84BA39CFD785', 'uma@example.com', X'756D61406578616D706C652E636F6D', 'Ada Lovelace', '2027-01-03T12:34:28+00:00', 0, NULL, '2027-01-03T00:00:00+00:00', '2027-01-03T00:00:00+00:00', 0, '2027-01-03T12:34:28.941672+00:00', 0, NULL, 0, NULL, NULL, '', '', 0);
INSERT INTO people VALUES (X'9D8AAD1E56584666B92E2A3D2ACCA4A4', 'xena@staff.example', X'78656E614073746166662E6578616D706C65', 'xena', '2027-01-03T12:34:29.538251+00:00', 1, '2027-01-03T12:34:29.538251+00:00', NULL, '2027-01-03T00:00:00+00:00', 0, '2027-01-03T12:34:29.579718+00:00', 0, X'01A2DB8B3D0173C6AEC25B0A927493DC', 1, '2027-01-03T12:34:29.538251+00:00', NULL, '', '', 1);
INSERT INTO people VALUES (X'FED50C5159364FBCB1CE986BD303ACD6', 'yara@example.com', X'79617261406578616D706C652E636F6D', 'Ada Lovelace', '2027-01-03T12:34:30+00:00', 0, NULL, '2027-01-03T00:00:00+00:00', '2027-01-03T00:00:00+00:00', 0, '2027-01-03T12:34:30.973508+00:00', 0, NULL, 0, NULL, NULL, '', '', 0);
INSERT INTO people VALUES (X'01A2DB8B527C76D7B93E2CD92531D011', '', X'', 'Export', '2027-01-03T12:34:30.682450+00:00', 0, NULL, NULL, NULL, NULL, '2027-01-03T12:34:31.048375+00:00', 0, NULL, 0, NULL, NULL, '', '', 0);
INSERT INTO people VALUES (X'CA14B019C97647E3ABC265EACE1B43EE', 'zoe@example.com', X'7A6F65406578616D706C652E636F6D', 'Zoë Ölund', '2027-01-03T12:34:31.296590+00:00', 0, '2027-01-03T12:34:31.296590+00:00', '2027-01-03T00:00:00+00:00', '2027-01-03T00:00:00+00:00', 0, '2027-01-03T12:34:31.989457+00:00', 0, NULL, 0, NULL, NULL, '', '', 1);
INSERT INTO people VALUES (X'91261C82ADC74E1DAE1DA1DB33CFB7B9', 'sam@example.com', X'73616D406578616D706C652E636F6D', 'Ada Lovelace', '2027-01-03T12:34:31+00:00', 0, NULL, '2027-01-03T00:00:00+00:00', '2027-01-03T00:00:00+00:00', 0, '2027-01-03T12:34:31.968684+00:00', 0, NULL, 0, NULL, NULL, '', '', 0);
INSERT INTO person_words VALUES (X'706C6174666F726D', X'01A0D88F298F754FBAF83AAABD4BFDB3', 0);
INSERT INTO person_words VALUES (X'6F776E6572', X'01A0D88F298F754FBAF83AAABD4BFDB3', 0);
INSERT INTO person_words VALUES (X'616461', X'9722F38DD42F4DDDA96A6FB7BEE1EF54', 0);
INSERT INTO person_words VALUES (X'6C6F76656C616365', X'9722F38DD42F4DDDA96A6FB7BEE1EF54', 0);
INSERT INTO person_words VALUES (X'616461', X'DF99B9D2CA4B4942BCE228FD110DDE97', 0);
INSERT INTO person_words VALUES (X'6C6F76656C616365', X'DF99B9D2CA4B4942BCE228FD110DDE97', 0);
INSERT INTO person_words VALUES (X'616461', X'B5BF169938A7493F873998B50EC512AD', 0);
INSERT INTO person_words VALUES (X'6C6F76656C616365', X'B5BF169938A7493F873998B50EC512AD', 0);
INSERT INTO person_words VALUES (X'616461', X'B8638748697D42FD88AA9D0AE82CF8A1', 0);
INSERT INTO person_words VALUES (X'6C6F76656C616365', X'B8638748697D42FD88AA9D0AE82CF8A1', 0);
INSERT INTO person_words VALUES (X'6B656E', X'24287ADE8E8F4CBCB98ADE9A5B75F9AF', 0);
INSERT INTO person_words VALUES (X'74686F6D70736F6E', X'24287ADE8E8F4CBCB98ADE9A5B75F9AF', 0);
INSERT INTO person_words VALUES (X'62696C6C696E67', X'01A2DB8B423E74F7A508F65CFA732F28', 0);
INSERT INTO person_words VALUES (X'6D6961', X'2E28AA8687A7414298DC83EB5968388B', 0);
INSERT INTO person_words VALUES (X'6E6F6168', X'BCDAE118D29C4EB2BBAC4C18F6D32A4C', 0);
INSERT INTO person_words VALUES (X'6F6C6761', X'FEB585782D6B4D96B8C67AFCEFA2F47C', 0);
INSERT INTO person_words VALUES (X'74617573736B79', X'FEB585782D6B4D96B8C67AFCEFA2F47C', 0);
INSERT INTO person_words VALUES (X'7061756C', X'46B0ACA873ED47BF9336F737DB469F8B', 0);
INSERT INTO person_words VALUES (X'626172616E', X'46B0ACA873ED47BF9336F737DB469F8B', 0);
INSERT INTO person_words VALUES (X'616461', X'3DF2FD786E134EA2AF6D84BA39CFD785', 0);
INSERT INTO person_words VALUES (X'6C6F76656C616365', X'3DF2FD786E134EA2AF6D84BA39CFD785', 0);
INSERT INTO person_words VALUES (X'78656E61', X'9D8AAD1E56584666B92E2A3D2ACCA4A4', 0);
INSERT INTO person_words VALUES (X'616461', X'FED50C5159364FBCB1CE986BD303ACD6', 0);
INSERT INTO person_words VALUES (X'6C6F76656C616365', X'FED50C5159364FBCB1CE986BD303ACD6', 0);
INSERT INTO person_words VALUES (X'6578706F7274', X'01A2DB8B527C76D7B93E2CD92531D011', 0);
INSERT INTO person_words VALUES (X'7A6F65', X'CA14B019C97647E3ABC265EACE1B43EE', 0);
INSERT INTO person_words VALUES (X'6F6C756E64', X'CA14B019C97647E3ABC265EACE1B43EE', 0);
INSERT INTO person_words VALUES (X'6F656C756E64', X'CA14B019C97647E3ABC265EACE1B43EE', 0);
INSERT INTO person_words VALUES (X'616461', X'91261C82ADC74E1DAE1DA1DB33CFB7B9', 0);
INSERT INTO person_words VALUES (X'6C6F76656C616365', X'91261C82ADC74E1DAE1DA1DB33CFB7B9', 0);
INSERT INTO roles VALUES (X'00000000000000000000000000000001', X'00000000000000000000000000000000', 0, 'owner', 'owner', 'owner', 0, '', 0, 1, '2026-09-25T12:34:15.856845+00:00', '2026-09-25T12:34:15.856845+00:00', NULL, 0);
INSERT INTO roles VALUES (X'00000000000000000000000000000002', X'00000000000000000000000000000000', 0, 'admin', 'admin', 'admin', 0, '', 0, 1, '2026-09-25T12:34:15.856845+00:00', '2026-09-25T12:34:15.856845+00:00', NULL, 0);
INSERT INTO roles VALUES (X'00000000000000000000000000000003', X'00000000000000000000000000000000', 0, 'approver', 'approver', 'approver', 0, '', 0, 1, '2026-09-25T12:34:15.856845+00:00', '2026-09-25T12:34:15.856845+00:00', NULL, 0);
INSERT INTO roles VALUES (X'00000000000000000000000000000004', X'00000000000000000000000000000000', 0, 'user', 'user', 'user', 0, '', 1, 1, '2026-09-25T12:34:15.856845+00:00', '2026-09-25T12:34:15.856845+00:00', NULL, 0);
INSERT INTO roles VALUES (X'00000000000000000000000000000005', X'00000000000000000000000000000000', 0, 'support', 'support', 'support', 0, '', 0, 1, '2026-09-25T12:34:15.856845+00:00', '2026-09-25T12:34:15.856845+00:00', NULL, 0);
INSERT INTO roles VALUES (X'00000000000000000000000000000006', X'00000000000000000000000000000006', 0, 'helpdesk', 'helpdesk', 'helpdesk', 0, '', 0, 1, '2026-09-25T12:34:15.856845+00:00', '2026-09-25T12:34:15.856845+00:00', NULL, 0);
INSERT INTO roles VALUES (X'00000000000000000000000000000007', X'00000000000000000000000000000007', 0, 'auditor', 'auditor', 'auditor', 0, '', 0, 1, '2026-09-25T12:34:15.856845+00:00', '2026-09-25T12:34:15.856845+00:00', NULL, 0);
INSERT INTO roles VALUES (X'01A0D88F2F50715C93DACCA912DDECF6', X'1059D4F85E3687D6A1DADBDB90C15833', 1, 'user', 'user', 'user', 0, '', 0, 1, '2026-09-25T12:34:17.530838+00:00', '2026-09-25T12:34:17.530838+00:00', NULL, 0);
INSERT INTO roles VALUES (X'01A0D88F2F70758F808AD708B4897945', X'1059D4F85E3687D6A1DADBDB90C15833', 1, 'chief', 'chief', 'chief', 0, '', 0, 1, '2026-09-25T12:34:17.584177+00:00', '2026-09-25T12:34:17.584177+00:00', 1, 0);
INSERT INTO roles VALUES (X'01A2DB8B2E3075A78EC29C69C97DD092', X'01A2DB8B2DDF719BB0A085CC02B3CBD4', 0, 'teacher', 'teacher', 'teacher', 9, '', 0, 1, '2027-01-03T12:34:21.360644+00:00', '2027-01-03T12:34:21.360644+00:00', NULL, 0);
INSERT INTO roles VALUES (X'01A2DB8B335570DFBFDCA8B95555318D', X'01A2DB8B334676FDB7A0E4E1A4D6133F', 1, 'clerk', 'clerk', 'clerk', 0, '', 0, 1, '2027-01-03T12:34:22.662288+00:00', '2027-01-03T12:34:22.662288+00:00', NULL, 0);
INSERT INTO roles VALUES (X'01A2DB8B3E6B71A3841D8ECD57829058', X'01A2DB8B334676FDB7A0E4E1A4D6133F', 1, 'auditor', 'auditor', 'auditor', 0, '', 0, 1, '2027-01-03T12:34:25.515655+00:00', '2027-01-03T12:34:25.515655+00:00', NULL, 0);
INSERT INTO roles VALUES (X'01A2DB8B415C7139B428BE9C181C129A', X'01A2DB8B411D748ABAACE53FB487D02A', 0, 'clerk', 'clerk', 'clerk', 9, '', 0, 1, '2027-01-03T12:34:26.268551+00:00', '2027-01-03T12:34:26.268551+00:00', NULL, 0);
INSERT INTO roles VALUES (X'01A2DB8B418E75F692B9DB1431401860', X'01A2DB8B417B7554AF1299DC07101909', 1, 'user', 'user', 'user', 0, '', 0, 1, '2027-01-03T12:34:26.299463+00:00', '2027-01-03T12:34:26.299463+00:00', NULL, 0);
INSERT INTO roles VALUES (X'01A2DB8B41BA757F9FD98A2C0032047B', X'01A2DB8B417B7554AF1299DC07101909', 1, 'editor', 'editor', 'editor', 0, 'pages.edit', 0, 1, '2027-01-03T12:34:26.363080+00:00', '2027-01-03T12:34:26.363080+00:00', NULL, 0);
INSERT INTO roles VALUES (X'01A2DB8B51E67513BD496A86DAD7E404', X'01A2DB8B51E277FA8C78063F46F67E56', 1, 'user', 'user', 'user', 0, '', 0, 1, '2027-01-03T12:34:30.498600+00:00', '2027-01-03T12:34:30.498600+00:00', NULL, 0);
INSERT INTO roles VALUES (X'01A2DB8B520472E89DA3C3420FB84071', X'01A2DB8B51E277FA8C78063F46F67E56', 1, 'head', 'head', 'head', 0, 'entries.read', 0, 1, '2027-01-03T12:34:30.532481+00:00', '2027-01-03T12:34:30.532481+00:00', 1, 1);
INSERT INTO roles VALUES (X'01A2DB8B52F17684859F139C60599A35', X'01A2DB8B52EA70128B4F7AA35D67DE30', 1, 'user', 'user', 'user', 0, '', 0, 1, '2027-01-03T12:34:30.762206+00:00', '2027-01-03T12:34:30.762206+00:00', NULL, 0);
INSERT INTO memberships VALUES (X'01A0D88F298F754FBAF83AAABD4BFDB3', X'00000000000000000000000000000000', X'01A0D88F2C5475AEA1A4650BFAD593C0', X'706C6174666F726D206F776E6572', 'active', 0, 0, NULL, NULL, NULL, 1, '2026-09-25T12:34:16.766715+00:00', 0, X'706C6174666F726D206F776E657200706C6174666F726D206F776E6572', '2026-09-25T12:34:16.766715+00:00', '');
INSERT INTO memberships VALUES (X'01A0D88F298F754FBAF83AAABD4BFDB3', X'01A0D88F2CDF72239A127478D6DCCECF', X'01A0D88F2CE576EB90053AF964910C0D', X'706C6174666F726D206F776E6572', 'active', 0, 0, NULL, NULL, NULL, 1, '2026-09-25T12:34:16.920004+00:00', 0, X'706C6174666F726D206F776E657200706C6174666F726D206F776E6572', '2026-09-25T12:34:16.920004+00:00', '');
INSERT INTO memberships VALUES (X'9722F38DD42F4DDDA96A6FB7BEE1EF54', X'01A0D88F2CDF72239A127478D6DCCECF', X'01A0D88F2E277351A8DEECF4CB278F6B', X'616461206C6F76656C616365', 'active', 0, 0, NULL, NULL, NULL, 1, '2026-09-25T12:34:17.241972+00:00', 0, X'616461206C6F76656C61636500616461206C6F76656C616365', '2026-09-25T12:34:17.241972+00:00', '');
INSERT INTO memberships VALUES (X'01A0D88F298F754FBAF83AAABD4BFDB3', X'01A2DB8B2DDF719BB0A085CC02B3CBD4', X'01A2DB8B2DE8700C916607A0F0184BAF', X'706C6174666F726D206F776E6572', 'active', 0, 0, NULL, NULL, NULL, 1, '2027-01-03T12:34:21.273754+00:00', 0, X'706C6174666F726D206F776E657200706C6174666F726D206F776E6572', '2027-01-03T12:34:21.273754+00:00', '');
INSERT INTO memberships VALUES (X'DF99B9D2CA4B4942BCE228FD110DDE97', X'01A2DB8B2DDF719BB0A085CC02B3CBD4', X'01A2DB8B2FB377A7A7A45E5F324D3409', X'616461206C6F76656C616365', 'active', 0, 0, NULL, NULL, NULL, 1, '2027-01-03T12:34:21.728218+00:00', 0, X'616461206C6F76656C61636500616461206C6F76656C616365', '2027-01-03T12:34:21.728218+00:00', '');
INSERT INTO memberships VALUES (X'B5BF169938A7493F873998B50EC512AD', X'01A2DB8B2E1576DCBA6B4A870F6F1726', X'01A2DB8B323C77578B5937530C4063E0', X'616461206C6F76656C616365', 'active', 0, 0, NULL, NULL, NULL, 1, '2027-01-03T12:34:22.381232+00:00', 0, X'616461206C6F76656C61636500616461206C6F76656C616365', '2027-01-03T12:34:22.381232+00:00', '');
INSERT INTO memberships VALUES (X'B8638748697D42FD88AA9D0AE82CF8A1', X'01A2DB8B39127148814999F20898EEF1', X'01A2DB8B3A4F77D39634BDC032572BBD', X'616461206C6F76656C616365', 'active', 0, 0, NULL, NULL, NULL, 1, '2027-01-03T12:34:24.451933+00:00', 0, X'616461206C6F76656C61636500616461206C6F76656C616365', '2027-01-03T12:34:24.451933+00:00', '');
INSERT INTO memberships VALUES (X'01A0D88F298F754FBAF83AAABD4BFDB3', X'01A2DB8B411D748ABAACE53FB487D02A', X'01A2DB8B41277504978C439BB68441AB', X'706C6174666F726D206F776E6572', 'active', 0, 0, NULL, NULL, NULL, 1, '2027-01-03T12:34:26.191207+00:00', 0, X'706C6174666F726D206F776E657200706C6174666F726D206F776E6572', '2027-01-03T12:34:26.191207+00:00', '');
INSERT INTO memberships VALUES (X'01A2DB8B423E74F7A508F65CFA732F28', X'01A2DB8B411D748ABAACE53FB487D02A', X'01A2DB8B428E75A6AB87FA3BF8A9CA77', X'62696C6C696E67', 'active', 0, 1, NULL, NULL, NULL, 1, '2027-01-03T12:34:26.561957+00:00', 0, X'62696C6C696E670062696C6C696E67', '2027-01-03T12:34:26.561957+00:00', '');
INSERT INTO memberships VALUES (X'2E28AA8687A7414298DC83EB5968388B', X'01A2DB8B411D748ABAACE53FB487D02A', X'01A2DB8B442A7794B506709D7057F842', X'6D6961', 'active', 0, 0, NULL, NULL, NULL, 1, '2027-01-03T12:34:26.960523+00:00', 0, X'6D6961006D6961', '2027-01-03T12:34:26.960523+00:00', '');
INSERT INTO memberships VALUES (X'BCDAE118D29C4EB2BBAC4C18F6D32A4C', X'01A2DB8B411D748ABAACE53FB487D02A', X'01A2DB8B442A7794B506709EC24F021F', X'6E6F6168', 'active', 0, 0, NULL, NULL, NULL, 1, '2027-01-03T12:34:26.960523+00:00', 0, X'6E6F6168006E6F6168', '2027-01-03T12:34:26.960523+00:00', '');
INSERT INTO memberships VALUES (X'FEB585782D6B4D96B8C67AFCEFA2F47C', X'01A2DB8B411D748ABAACE53FB487D02A', X'01A2DB8B4618769E93F28B04AEA392B1', X'6F6C67612074617573736B79', 'active', 0, 0, NULL, NULL, NULL, 1, '2027-01-03T12:34:27.448471+00:00', 0, X'6F6C67612074617573736B79006F6C67612074617573736B79', '2027-01-03T12:34:27.448471+00:00', '');
INSERT INTO memberships VALUES (X'3DF2FD786E134EA2AF6D84BA39CFD785', X'01A0D88F2CDF72239A127478D6DCCECF', X'01A2DB8B4B2C709DAADA74D53B120443', X'616461206C6F76656C616365', 'active', 0, 0, NULL, NULL, NULL, 1, '2027-01-03T12:34:28.752579+00:00', 0, X'616461206C6F76656C61636500616461206C6F76656C616365', '2027-01-03T12:34:28.752579+00:00', '');
INSERT INTO memberships VALUES (X'01A0D88F298F754FBAF83AAABD4BFDB3', X'01A2DB8B4EC070E498553AFAB59A8355', X'01A2DB8B4ECE720391677CA674C21409', X'706C6174666F726D206F776E6572', 'active', 0, 0, NULL, NULL, NULL, 1, '2027-01-03T12:34:29.686513+00:00', 0, X'706C6174666F726D206F776E657200706C6174666F726D206F776E6572', '2027-01-03T12:34:29.686513+00:00', '');
INSERT INTO memberships VALUES (X'01A0D88F298F754FBAF83AAABD4BFDB3', X'01A2DB8B4F7E75019953B6508236BC3E', X'01A2DB8B4F8571D28D67A9F8A87DF952', X'706C6174666F726D206F776E6572', 'active', 0, 0, NULL, NULL, NULL, 1, '2027-01-03T12:34:29.882236+00:00', 0, X'706C6174666F726D206F776E657200706C6174666F726D206F776E6572', '2027-01-03T12:34:29.882236+00:00', '');
INSERT INTO memberships VALUES (X'FED50C5159364FBCB1CE986BD303ACD6', X'01A2DB8B4F7E75019953B6508236BC3E', X'01A2DB8B50C9725B835D0D5C42B08858', X'616461206C6F76656C616365', 'active', 0, 0, NULL, NULL, NULL, 2, '2027-01-03T12:34:30.200657+00:00', 0, X'616461206C6F76656C61636500616461206C6F76656C616365', '2027-01-03T12:34:30.401456+00:00', 'staff_number=17');
INSERT INTO memberships VALUES (X'01A2DB8B527C76D7B93E2CD92531D011', X'01A2DB8B4F7E75019953B6508236BC3E', X'01A2DB8B52A6761D9D243A9E850F194C', X'6578706F7274', 'active', 0, 1, NULL, NULL, NULL, 1, '2027-01-03T12:34:30.682450+00:00', 0, X'6578706F7274006578706F7274', '2027-01-03T12:34:30.682450+00:00', '');
INSERT INTO memberships VALUES (X'01A0D88F298F754FBAF83AAABD4BFDB3', X'01A2DB8B561A768BBBDF247CC9E5C683', X'01A2DB8B562270B9AE35B90F209740C5', X'706C6174666F726D206F776E6572', 'active', 0, 0, NULL, NULL, NULL, 1, '2027-01-03T12:34:31.574732+00:00', 0, X'706C6174666F726D206F776E657200706C6174666F726D206F776E6572', '2027-01-03T12:34:31.574732+00:00', '');
INSERT INTO memberships VALUES (X'91261C82ADC74E1DAE1DA1DB33CFB7B9', X'01A2DB8B561A768BBBDF247CC9E5C683', X'01A2DB8B573576A7BA7AEE02AF2A5480', X'616461206C6F76656C616365', 'active', 0, 0, NULL, NULL, NULL, 1, '2027-01-03T12:34:31.849904+00:00', 0, X'616461206C6F76656C61636500616461206C6F76656C616365', '2027-01-03T12:34:31.849904+00:00', '');
INSERT INTO membership_roles VALUES (X'01A0D88F298F754FBAF83AAABD4BFDB3', X'00000000000000000000000000000000', X'00000000000000000000000000000001', 0);
INSERT INTO membership_roles VALUES (X'01A0D88F298F754FBAF83AAABD4BFDB3', X'01A0D88F2CDF72239A127478D6DCCECF', X'00000000000000000000000000000001', 0);
INSERT INTO membership_roles VALUES (X'9722F38DD42F4DDDA96A6FB7BEE1EF54', X'01A0D88F2CDF72239A127478D6DCCECF', X'00000000000000000000000000000004', 0);
INSERT INTO membership_roles VALUES (X'01A0D88F298F754FBAF83AAABD4BFDB3', X'01A2DB8B2DDF719BB0A085CC02B3CBD4', X'00000000000000000000000000000001', 0);
INSERT INTO membership_roles VALUES (X'DF99B9D2CA4B4942BCE228FD110DDE97', X'01A2DB8B2DDF719BB0A085CC02B3CBD4', X'00000000000000000000000000000002', 0);
INSERT INTO membership_roles VALUES (X'B5BF169938A7493F873998B50EC512AD', X'01A2DB8B2E1576DCBA6B4A870F6F1726', X'01A2DB8B2E3075A78EC29C69C97DD092', 0);
INSERT INTO membership_roles VALUES (X'B8638748697D42FD88AA9D0AE82CF8A1', X'01A2DB8B39127148814999F20898EEF1', X'00000000000000000000000000000004', 0);
INSERT INTO membership_roles VALUES (X'01A0D88F298F754FBAF83AAABD4BFDB3', X'01A2DB8B411D748ABAACE53FB487D02A', X'00000000000000000000000000000001', 0);
INSERT INTO membership_roles VALUES (X'01A2DB8B423E74F7A508F65CFA732F28', X'01A2DB8B411D748ABAACE53FB487D02A', X'01A2DB8B415C7139B428BE9C181C129A', 0);
INSERT INTO membership_roles VALUES (X'2E28AA8687A7414298DC83EB5968388B', X'01A2DB8B411D748ABAACE53FB487D02A', X'01A2DB8B415C7139B428BE9C181C129A', 0);
INSERT INTO membership_roles VALUES (X'BCDAE118D29C4EB2BBAC4C18F6D32A4C', X'01A2DB8B411D748ABAACE53FB487D02A', X'01A2DB8B415C7139B428BE9C181C129A', 0);
INSERT INTO membership_roles VALUES (X'FEB585782D6B4D96B8C67AFCEFA2F47C', X'01A2DB8B411D748ABAACE53FB487D02A', X'01A2DB8B415C7139B428BE9C181C129A', 1);
INSERT INTO membership_roles VALUES (X'3DF2FD786E134EA2AF6D84BA39CFD785', X'01A0D88F2CDF72239A127478D6DCCECF', X'00000000000000000000000000000004', 0);
INSERT INTO membership_roles VALUES (X'01A0D88F298F754FBAF83AAABD4BFDB3', X'01A2DB8B4EC070E498553AFAB59A8355', X'00000000000000000000000000000001', 0);
INSERT INTO membership_roles VALUES (X'01A0D88F298F754FBAF83AAABD4BFDB3', X'01A2DB8B4F7E75019953B6508236BC3E', X'00000000000000000000000000000001', 0);
INSERT INTO membership_roles VALUES (X'FED50C5159364FBCB1CE986BD303ACD6', X'01A2DB8B4F7E75019953B6508236BC3E', X'00000000000000000000000000000001', 0);
INSERT INTO membership_roles VALUES (X'01A2DB8B527C76D7B93E2CD92531D011', X'01A2DB8B4F7E75019953B6508236BC3E', X'00000000000000000000000000000004', 0);
INSERT INTO membership_roles VALUES (X'01A0D88F298F754FBAF83AAABD4BFDB3', X'01A2DB8B561A768BBBDF247CC9E5C683', X'00000000000000000000000000000001', 0);
INSERT INTO membership_roles VALUES (X'91261C82ADC74E1DAE1DA1DB33CFB7B9', X'01A2DB8B561A768BBBDF247CC9E5C683', X'00000000000000000000000000000002', 0);
INSERT INTO applications VALUES (X'1059D4F85E3687D6A1DADBDB90C15833', X'00000000000000000000000000000000', 'Invoices', 'https://invoices.example/signed-in', '', X'01A0D88F2F50715C93DACCA912DDECF6', 0, 1, 0, 0, 0, '', '', '', 'RS256', replace('profile\nemail\nphone\norganisations\noffline_access', '\n', char(10)), X'F6072A1C43AE69E061C29B365DEB9E6FC9EF6B0035C3910AE2170AF35BD9D82C', NULL, NULL, 1, '2026-09-25T12:34:17.530838+00:00', '2026-09-25T12:34:17.530838+00:00', 1, 0, 0, NULL, 0, 0, '', NULL, NULL, '', 'Invoices', 1, 'invoices-web', '', '', '', 0);
INSERT INTO applications VALUES (X'01A2DB8B334676FDB7A0E4E1A4D6133F', X'01A2DB8B2DDF719BB0A085CC02B3CBD4', 'Payroll', 'https://payroll.example/signed-in', '127.0.0.1:43397', X'01A2DB8B335570DFBFDCA8B95555318D', 0, 1, 0, 0, 0, '', '', '', 'RS256', replace('profile\nemail\nphone\norganisations\noffline_access', '\n', char(10)), X'F2A007C7E851F7A35FCBEF7B48704B64C4BC501A5236A108B34255506732CA8F', NULL, NULL, 2, '2027-01-03T12:34:22.662288+00:00', '2027-01-03T12:34:23.189151+00:00', 1, 0, 0, NULL, 0, 0, '', NULL, NULL, '', 'Payroll', 0, NULL, '', '', '', 0);
INSERT INTO applications VALUES (X'01A2DB8B417B7554AF1299DC07101909', X'01A2DB8B411D748ABAACE53FB487D02A', 'Wiki', 'https://wiki.example/signed-in', '127.0.0.1:43809', X'01A2DB8B418E75F692B9DB1431401860', 0, 1, 0, 0, 0, '', '', '', 'RS256', replace('profile\nemail\nphone\norganisations\noffline_access', '\n', char(10)), X'0335DF9653DA621A5A707A7C1ECF3E018BDA5CFA119FB11966F57B48E5892443', NULL, NULL, 2, '2027-01-03T12:34:26.299463+00:00', '2027-01-03T12:34:28.284076+00:00', 1, 0, 0, NULL, 0, 0, 'http://127.0.0.1:43809/hook?x=1', NULL, X'93ED296FB650578F36E2CB2BF39B9D4ABF78106E80554E4DFD9027A7FF97ED90', 'old', 'Wiki', 0, NULL, '', '', '', 0);
INSERT INTO applications VALUES (X'01A2DB8B51E277FA8C78063F46F67E56', X'00000000000000000000000000000000', 'Ledger', 'https://payroll.example/signed-in', '', X'01A2DB8B51E67513BD496A86DAD7E404', 0, 1, 0, 0, 0, '', '', '', 'RS256', replace('profile\nemail\nphone\norganisations\noffline_access', '\n', char(10)), X'512448ADB6518117311A574D500B452FDE67C9C81D6AE4C81B476F90F4AFEA0B', NULL, NULL, 1, '2027-01-03T12:34:30.498600+00:00', '2027-01-03T12:34:30.498600+00:00', 1, 0, 0, NULL, 0, 0, '', NULL, NULL, '', 'Ledger', 0, NULL, 'platform.plan staff_number', '', '', 1);
INSERT INTO applications VALUES (X'01A2DB8B52EA70128B4F7AA35D67DE30', X'00000000000000000000000000000000', 'Desk', 'https://payroll.example/signed-in', '', X'01A2DB8B52F17684859F139C60599A35', 0, 1, 0, 0, 0, '', '', '', 'RS256', replace('profile\nemail\nphone\norganisations\noffline_access', '\n', char(10)), X'43D6E138FAB76E3A8C52C7D974F761CB5458A3F80D1776B70DF8C318263A676F', NULL, NULL, 1, '2027-01-03T12:34:30.762206+00:00', '2027-01-03T12:34:30.762206+00:00', 1, 0, 0, NULL, 0, 0, '', NULL, NULL, '', 'Desk', 0, NULL, '', '01a2db8b-51e2-77fa-8c78-063f46f67e56', '', 0);
INSERT INTO application_access VALUES (X'B5BF169938A7493F873998B50EC512AD', X'01A2DB8B2E1576DCBA6B4A870F6F1726', X'01A2DB8B334676FDB7A0E4E1A4D6133F', X'01A2DB8B335570DFBFDCA8B95555318D', '2027-01-03T12:34:22.763874+00:00', 0, '2027-01-03T12:34:22.763874+00:00');
INSERT INTO application_access VALUES (X'2E28AA8687A7414298DC83EB5968388B', X'01A2DB8B411D748ABAACE53FB487D02A', X'01A2DB8B417B7554AF1299DC07101909', X'01A2DB8B41BA757F9FD98A2C0032047B', '2027-01-03T12:34:28.351869+00:00', 0, '2027-01-03T12:34:28.351869+00:00');
INSERT INTO application_access VALUES (X'3DF2FD786E134EA2AF6D84BA39CFD785', X'01A0D88F2CDF72239A127478D6DCCECF', X'1059D4F85E3687D6A1DADBDB90C15833', X'01A0D88F2F70758F808AD708B4897945', '2027-01-03T12:34:28.992904+00:00', 0, '2027-01-03T12:34:28.992904+00:00');
INSERT INTO application_access VALUES (X'FED50C5159364FBCB1CE986BD303ACD6', X'01A2DB8B4F7E75019953B6508236BC3E', X'01A2DB8B51E277FA8C78063F46F67E56', X'01A2DB8B520472E89DA3C3420FB84071', '2027-01-03T12:34:30.601152+00:00', 0, '2027-01-03T12:34:30.601152+00:00');
INSERT INTO application_access VALUES (X'01A2DB8B527C76D7B93E2CD92531D011', X'01A2DB8B4F7E75019953B6508236BC3E', X'01A2DB8B51E277FA8C78063F46F67E56', X'01A2DB8B520472E89DA3C3420FB84071', '2027-01-03T12:34:30.725375+00:00', 0, '2027-01-03T12:34:30.725375+00:00');
INSERT INTO application_access VALUES (X'FED50C5159364FBCB1CE986BD303ACD6', X'01A2DB8B4F7E75019953B6508236BC3E', X'01A2DB8B52EA70128B4F7AA35D67DE30', X'01A2DB8B52F17684859F139C60599A35', '2027-01-03T12:34:30.791480+00:00', 0, '2027-01-03T12:34:30.791480+00:00');
INSERT INTO invitations VALUES (X'01A0D88F2D1B7405BDEE8685BAC29618', X'01A0D88F2CDF72239A127478D6DCCECF', 'vera@example.com', '', '', '', X'76657261406578616D706C652E636F6D', '', '', 'user', NULL, NULL, NULL, '', '', '', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', X'9722F38DD42F4DDDA96A6FB7BEE1EF54', 'accepted', 1, NULL, 'sent', '', '2026-09-25T12:34:17.077084+00:00', 2, 2, '2026-09-26T12:34:16.983031+00:00', '2026-09-27T12:34:16.983031+00:00', '2026-09-25T12:34:16.983031+00:00', '2026-09-25T12:34:17.241972+00:00', NULL, '', '', X'01A0D88F2D1B7405BDEE8686CF49AE5E', 1, NULL, X'76657261406578616D706C652E636F6D0076657261406578616D706C652E636F6D', 0, NULL, NULL, '', 0);
INSERT INTO invitations VALUES (X'01A2748BF38477B29F60BA7A100B18A8', X'01A0D88F2CDF72239A127478D6DCCECF', 'vera@example.com', '', '', '', X'76657261406578616D706C652E636F6D', '', '', 'user', X'1059D4F85E3687D6A1DADBDB90C15833', NULL, NULL, '', '', '', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', X'9722F38DD42F4DDDA96A6FB7BEE1EF54', 'revoked', 1, NULL, 'sent', '', '2027-01-02T12:34:19.657416+00:00', 2, 3, NULL, '2026-12-16T12:34:18.626435+00:00', '2026-12-14T12:34:18.626435+00:00', '2027-01-02T12:34:19.711464+00:00', '2027-01-02T12:34:19.711464+00:00', 'chief', '', X'01A2748BF38477B29F60BA7B2789E536', 1, NULL, X'76657261406578616D706C652E636F6D0076657261406578616D706C652E636F6D', 0, NULL, NULL, '', 0);
INSERT INTO invitations VALUES (X'01A2D664CBF17038AA3C6B232891B912', X'01A0D88F2CDF72239A127478D6DCCECF', 'wim@example.com', '', '', '', X'77696D406578616D706C652E636F6D', '', '', 'user', NULL, NULL, NULL, '', '', '', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', X'06BA0DC7781F4FA88884483C61644C82', 'pending', 1, NULL, 'suppressed', 'restore_held', '2027-01-03T12:34:21.213179+00:00', 1, 1, NULL, '2027-01-04T12:34:19.760375+00:00', '2027-01-02T12:34:19.760375+00:00', '2027-01-02T12:34:19.760375+00:00', NULL, '', '', X'01A2D664CBF17038AA3C6B243FC446E6', 1, NULL, X'77696D406578616D706C652E636F6D0077696D406578616D706C652E636F6D', 0, NULL, NULL, '', 0);
INSERT INTO invitations VALUES (X'01A2DB8B2E7C74C0AFB1776C2E4B1652', X'01A2DB8B2DDF719BB0A085CC02B3CBD4', 'dean@example.com', '', '', '', X'6465616E406578616D706C652E636F6D', '', '', 'admin', NULL, NULL, NULL, '', '', '', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', X'DF99B9D2CA4B4942BCE228FD110DDE97', 'accepted', 1, NULL, 'sent', '', '2027-01-03T12:34:21.480274+00:00', 2, 2, '2027-01-04T12:34:21.432499+00:00', '2027-01-05T12:34:21.432499+00:00', '2027-01-03T12:34:21.432499+00:00', '2027-01-03T12:34:21.728218+00:00', NULL, '', '', X'01A2DB8B2E7C74C0AFB1776DE6A93193', 1, NULL, X'6465616E406578616D706C652E636F6D006465616E406578616D706C652E636F6D', 0, NULL, NULL, '', 0);
INSERT INTO invitations VALUES (X'01A2DB8B315772F8B2E356771561F582', X'01A2DB8B2E1576DCBA6B4A870F6F1726', 'ada@example.com', '', '', '', X'616461406578616D706C652E636F6D', '', '', 'teacher', NULL, NULL, NULL, '', '', '', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', X'B5BF169938A7493F873998B50EC512AD', 'accepted', 1, NULL, 'sent', '', '2027-01-03T12:34:22.226386+00:00', 2, 2, '2027-01-04T12:34:22.165465+00:00', '2027-01-05T12:34:22.165465+00:00', '2027-01-03T12:34:22.165465+00:00', '2027-01-03T12:34:22.381232+00:00', NULL, '', '', X'01A2DB8B315873BE982C6D0019696F82', 1, NULL, X'616461406578616D706C652E636F6D00616461406578616D706C652E636F6D', 0, NULL, NULL, '', 0);
INSERT INTO invitations VALUES (X'01A2DB8B3596768695EBEEAE16A1B2F4', X'01A2DB8B2E1576DCBA6B4A870F6F1726', 'heidi@example.com', '', '', '', X'6865696469406578616D706C652E636F6D', '', '', 'user', X'01A2DB8B334676FDB7A0E4E1A4D6133F', NULL, NULL, '', '', 'http://127.0.0.1:43397/hook?x=1', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', X'21A8BFABA8964C8BB88CA790B3190782', 'revoked', 1, NULL, 'sent', '', '2027-01-03T12:34:23.328313+00:00', 2, 2, '2027-01-04T12:34:23.253180+00:00', '2027-01-05T12:34:23.253180+00:00', '2027-01-03T12:34:23.253180+00:00', '2027-01-03T12:34:23.343421+00:00', '2027-01-03T12:34:23.343421+00:00', '', '', X'01A2DB8B3596768695EBEEAF76BE8219', 1, NULL, X'6865696469406578616D706C652E636F6D006865696469406578616D706C652E636F6D', 0, NULL, NULL, '', 0);
INSERT INTO invitations VALUES (X'01A2DB8B394C75D2A8AEA6AB922C7933', X'01A2DB8B39127148814999F20898EEF1', 'judy@example.com', '', '', '', X'6A756479406578616D706C652E636F6D', '', '', 'user', NULL, NULL, NULL, '', '', '', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', X'B8638748697D42FD88AA9D0AE82CF8A1', 'accepted', 1, NULL, 'sent', '', '2027-01-03T12:34:24.273238+00:00', 2, 2, '2027-01-04T12:34:24.200635+00:00', '2027-01-05T12:34:24.200635+00:00', '2027-01-03T12:34:24.200635+00:00', '2027-01-03T12:34:24.451933+00:00', NULL, '', '', X'01A2DB8B394C75D2A8AEA6AC6BF9B3BF', 1, NULL, X'6A756479406578616D706C652E636F6D006A756479406578616D706C652E636F6D', 0, NULL, NULL, '', 0);
INSERT INTO invitations VALUES (X'01A2DB8B3D6871989583DFDAE9B6DACD', X'01A2DB8B2E1576DCBA6B4A870F6F1726', 'ken@staff.example', '', '', '', X'6B656E4073746166662E6578616D706C65', '', '', 'user', NULL, NULL, NULL, '', '', '', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', X'24287ADE8E8F4CBCB98ADE9A5B75F9AF', 'pending', 1, NULL, 'sent', '', '2027-01-03T12:34:25.332976+00:00', 2, 1, '2027-01-04T12:34:25.249676+00:00', '2027-01-05T12:34:25.249676+00:00', '2027-01-03T12:34:25.249676+00:00', '2027-01-03T12:34:25.249676+00:00', NULL, '', '', X'01A2DB8B3D6871989583DFDBFA3FBBCE', 1, NULL, X'6B656E4073746166662E6578616D706C65006B656E4073746166662E6578616D706C65', 0, NULL, NULL, '', 0);
INSERT INTO invitations VALUES (X'01A2DB8B3EAA75FA847EC6F4D01252AA', X'01A2DB8B2E1576DCBA6B4A870F6F1726', 'lena@example.com', '', '', '', X'6C656E61406578616D706C652E636F6D', '', '', 'user', X'01A2DB8B334676FDB7A0E4E1A4D6133F', NULL, NULL, '', '', '', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', X'B0F9FBD30A80412382862040FAADE96B', 'pending', 1, NULL, 'sent', '', '2027-01-03T12:34:25.635230+00:00', 2, 1, '2027-01-04T12:34:25.577473+00:00', '2027-01-05T12:34:25.577473+00:00', '2027-01-03T12:34:25.577473+00:00', '2027-01-03T12:34:25.577473+00:00', NULL, 'auditor', '', X'01A2DB8B3EAA75FA847EC6F5AED4C7A6', 1, NULL, X'6C656E61406578616D706C652E636F6D006C656E61406578616D706C652E636F6D', 0, NULL, NULL, '', 0);
INSERT INTO invitations VALUES (X'01A2DB8B43207338A5464634C42494C9', X'01A2DB8B411D748ABAACE53FB487D02A', 'rita@example.com', '', '', '', X'72697461406578616D706C652E636F6D', '', '', 'clerk', NULL, NULL, NULL, '', '', '', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', X'35F969045940434193890A45C0ABA867', 'pending', 1, NULL, 'sent', '', '2027-01-03T12:34:26.820196+00:00', 2, 1, '2027-01-04T12:34:26.719527+00:00', '2027-01-05T12:34:26.719527+00:00', '2027-01-03T12:34:26.719527+00:00', '2027-01-03T12:34:26.719527+00:00', NULL, '', '', X'01A2DB8B43207338A54646358EC40288', 1, NULL, X'72697461406578616D706C652E636F6D0072697461406578616D706C652E636F6D', 0, NULL, NULL, '', 0);
INSERT INTO invitations VALUES (X'01A2DB8B4A057302AB4F0D3B3AC5C503', X'01A0D88F2CDF72239A127478D6DCCECF', 'uma@example.com', '', '', '', X'756D61406578616D706C652E636F6D', '', '', 'user', NULL, NULL, NULL, '', '', '', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', X'3DF2FD786E134EA2AF6D84BA39CFD785', 'accepted', 1, NULL, 'sent', '', '2027-01-03T12:34:28.546446+00:00', 2, 2, '2027-01-04T12:34:28.484710+00:00', '2027-01-05T12:34:28.484710+00:00', '2027-01-03T12:34:28.484710+00:00', '2027-01-03T12:34:28.752579+00:00', NULL, '', '', X'01A2DB8B4A057302AB4F0D3CF02DE7FF', 1, NULL, X'756D61406578616D706C652E636F6D00756D61406578616D706C652E636F6D', 0, NULL, NULL, '', 0);
INSERT INTO invitations VALUES (X'01A2DB8B4FDC76A98510D18A2964B741', X'01A2DB8B4F7E75019953B6508236BC3E', 'yara@example.com', '', '', '', X'79617261406578616D706C652E636F6D', '', '', 'owner', NULL, NULL, NULL, '', '', '', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', X'FED50C5159364FBCB1CE986BD303ACD6', 'accepted', 1, NULL, 'sent', '', '2027-01-03T12:34:30.034393+00:00', 2, 2, '2027-01-04T12:34:29.977467+00:00', '2027-01-05T12:34:29.977467+00:00', '2027-01-03T12:34:29.977467+00:00', '2027-01-03T12:34:30.200657+00:00', NULL, '', '', X'01A2DB8B4FDC76A98510D18B8578E4F2', 1, NULL, X'79617261406578616D706C652E636F6D0079617261406578616D706C652E636F6D', 0, NULL, NULL, '', 0);
INSERT INTO invitations VALUES (X'01A2DB8B545875EFAED1452766258D6A', X'01A2DB8B4FAD7360917C4D0FA0514280', 'zoe@example.com', '', '', '', X'7A6F65406578616D706C652E636F6D', '', '', 'user', NULL, NULL, NULL, '', '', '', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', X'CA14B019C97647E3ABC265EACE1B43EE', 'pending', 1, NULL, 'sent', '', '2027-01-03T12:34:31.191034+00:00', 2, 1, '2027-01-04T12:34:31.125093+00:00', '2027-01-05T12:34:31.125093+00:00', '2027-01-03T12:34:31.125093+00:00', '2027-01-03T12:34:31.125093+00:00', NULL, '', '', X'01A2DB8B545973E4ADF1BAB964A2BD9B', 1, NULL, X'7A6F65406578616D706C652E636F6D007A6F65406578616D706C652E636F6D', 0, NULL, NULL, '', 0);
INSERT INTO invitations VALUES (X'01A2DB8B55427180BA9BEE5B7103ECCF', X'01A2DB8B4FAD7360917C4D0FA0514280', 'quinn@example.com', '', '', '', X'7175696E6E406578616D706C652E636F6D', '', '', 'user', NULL, NULL, NULL, '', '', '', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', X'D86216D86738489590C1970CCB4FEF4E', 'pending', 1, NULL, 'sent', '', '2027-01-03T12:34:31.441638+00:00', 2, 1, '2027-01-04T12:34:31.352199+00:00', '2027-01-05T12:34:31.352199+00:00', '2027-01-03T12:34:31.352199+00:00', '2027-01-03T12:34:31.352199+00:00', NULL, '', '', X'01A2DB8B55427180BA9BEE5C9AE73D4A', 1, NULL, X'7175696E6E406578616D706C652E636F6D007175696E6E406578616D706C652E636F6D', 0, NULL, NULL, '', 0);
INSERT INTO invitations VALUES (X'01A2DB8B564A7473A37D774270E9A8CF', X'01A2DB8B561A768BBBDF247CC9E5C683', 'sam@example.com', '', '', '', X'73616D406578616D706C652E636F6D', '', '', 'admin', NULL, NULL, NULL, '', '', '', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', X'91261C82ADC74E1DAE1DA1DB33CFB7B9', 'accepted', 1, NULL, 'sent', '', '2027-01-03T12:34:31.671128+00:00', 2, 2, '2027-01-04T12:34:31.625003+00:00', '2027-01-05T12:34:31.625003+00:00', '2027-01-03T12:34:31.625003+00:00', '2027-01-03T12:34:31.849904+00:00', NULL, '', '', X'01A2DB8B564A7473A37D7743E49A8E1E', 1, NULL, X'73616D406578616D706C652E636F6D0073616D406578616D706C652E636F6D', 0, NULL, NULL, '', 0);
INSERT INTO invitations VALUES (X'01A2DB8B593D708885BFC4278AF52799', X'01A2DB8B2E1576DCBA6B4A870F6F1726', 'eve@example.com', '', '', '', X'657665406578616D706C652E636F6D', '', '', 'teacher', NULL, NULL, NULL, '', '', '', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', X'E7C0A48364C5449FAE6C8DBE77151790', 'pending', 1, NULL, 'sent', '', '2027-01-03T12:34:32.431123+00:00', 2, 1, '2027-01-04T12:34:32.374957+00:00', '2027-01-05T12:34:32.374957+00:00', '2027-01-03T12:34:32.374957+00:00', '2027-01-03T12:34:32.374957+00:00', NULL, '', '', X'01A2DB8B593D708885BFC42867831D6C', 1, NULL, X'657665406578616D706C652E636F6D00657665406578616D706C652E636F6D', 0, NULL, NULL, '', 0);
INSERT INTO invitations VALUES (X'01A2DB8B5998778D8F8D2FE053E4B1B2', X'01A2DB8B2E1576DCBA6B4A870F6F1726', 'frank@example.com', '', '', '', X'6672616E6B406578616D706C652E636F6D', '', '', 'teacher', NULL, NULL, NULL, '', '', '', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', X'CF1176DECFDE4C41A7CB7EF80DAB75D1', 'pending', 1, NULL, 'queued', '', NULL, 0, 1, '2027-01-04T12:34:32.469185+00:00', '2027-01-05T12:34:32.469185+00:00', '2027-01-03T12:34:32.469185+00:00', '2027-01-03T12:34:32.469185+00:00', NULL, '', '', X'01A2DB8B5998778D8F8D2FE1B955E818', 1, NULL, X'6672616E6B406578616D706C652E636F6D006672616E6B406578616D706C652E636F6D', 0, NULL, NULL, '', 0);
INSERT INTO invitations VALUES (X'01A2DB8B626E7380B04AB8EAD37E1F9F', X'01A2DB8B2E1576DCBA6B4A870F6F1726', 'grace@example.com', '', '', '', X'6772616365406578616D706C652E636F6D', '', '', 'teacher', NULL, NULL, NULL, '', '', '', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', X'58161AFFE0B74B1E966C267C6E6540A8', 'pending', 1, NULL, 'queued', '', NULL, 0, 1, '2027-01-04T12:34:34.724329+00:00', '2027-01-05T12:34:34.724329+00:00', '2027-01-03T12:34:34.724329+00:00', '2027-01-03T12:34:34.724329+00:00', NULL, '', '', X'01A2DB8B626F7144B915DDD2A030DD47', 1, NULL, X'6772616365406578616D706C652E636F6D006772616365406578616D706C652E636F6D', 0, NULL, NULL, '', 0);
INSERT INTO invitation_words VALUES (X'01A0D88F2CDF72239A127478D6DCCECF', X'76657261', X'01A0D88F2D1B7405BDEE8685BAC29618', 0);
INSERT INTO invitation_words VALUES (X'01A0D88F2CDF72239A127478D6DCCECF', X'6578616D706C65', X'01A0D88F2D1B7405BDEE8685BAC29618', 0);
INSERT INTO invitation_words VALUES (X'01A0D88F2CDF72239A127478D6DCCECF', X'636F6D', X'01A0D88F2D1B7405BDEE8685BAC29618', 0);
INSERT INTO invitation_words VALUES (X'01A0D88F2CDF72239A127478D6DCCECF', X'76657261406578616D706C652E636F6D', X'01A0D88F2D1B7405BDEE8685BAC29618', 0);
INSERT INTO invitation_words VALUES (X'01A0D88F2CDF72239A127478D6DCCECF', X'76657261', X'01A2748BF38477B29F60BA7A100B18A8', 0);
INSERT INTO invitation_words VALUES (X'01A0D88F2CDF72239A127478D6DCCECF', X'6578616D706C65', X'01A2748BF38477B29F60BA7A100B18A8', 0);
INSERT INTO invitation_words VALUES (X'01A0D88F2CDF72239A127478D6DCCECF', X'636F6D', X'01A2748BF38477B29F60BA7A100B18A8', 0);
INSERT INTO invitation_words VALUES (X'01A0D88F2CDF72239A127478D6DCCECF', X'76657261406578616D706C652E636F6D', X'01A2748BF38477B29F60BA7A100B18A8', 0);
INSERT INTO invitation_words VALUES (X'01A0D88F2CDF72239A127478D6DCCECF', X'77696D', X'01A2D664CBF17038AA3C6B232891B912', 0);
INSERT INTO invitation_words VALUES (X'01A0D88F2CDF72239A127478D6DCCECF', X'6578616D706C65', X'01A2D664CBF17038AA3C6B232891B912', 0);
INSERT INTO invitation_words VALUES (X'01A0D88F2CDF72239A127478D6DCCECF', X'636F6D', X'01A2D664CBF17038AA3C6B232891B912', 0);
INSERT INTO invitation_words VALUES (X'01A0D88F2CDF72239A127478D6DCCECF', X'77696D406578616D706C652E636F6D', X'01A2D664CBF17038AA3C6B232891B912', 0);
INSERT INTO invitation_words VALUES (X'01A2DB8B2DDF719BB0A085CC02B3CBD4', X'6465616E', X'01A2DB8B2E7C74C0AFB1776C2E4B1652', 0);
INSERT INTO invitation_words VALUES (X'01A2DB8B2DDF719BB0A085CC02B3CBD4', X'6578616D706C65', X'01A2DB8B2E7C74C0AFB1776C2E4B1652', 0);
INSERT INTO invitation_words VALUES (X'01A2DB8B2DDF719BB0A085CC02B3CBD4', X'636F6D', X'01A2DB8B2E7C74C0AFB1776C2E4B1652', 0);
INSERT INTO invitation_words VALUES (X'01A2DB8B2DDF719BB0A085CC02B3CBD4', X'6465616E406578616D706C652E636F6D', X'01A2DB8B2E7C74C0AFB1776C2E4B1652', 0);
INSERT INTO invitation_words VALUES (X'01A2DB8B2E1576DCBA6B4A870F6F1726', X'616461', X'01A2DB8B315772F8B2E356771561F582', 0);
INSERT INTO invitation_words VALUES (X'01A2DB8B2E1576DCBA6B4A870F6F1726', X'6578616D706C65', X'01A2DB8B315772F8B2E356771561F582', 0);
INSERT INTO invitation_words VALUES (X'01A2DB8B2E1576DCBA6B4A870F6F1726', X'636F6D', X'01A2DB8B315772F8B2E356771561F582', 0);
INSERT INTO invitation_words VALUES (X'01A2DB8B2E1576DCBA6B4A870F6F1726', X'616461406578616D706C652E636F6D', X'01A2DB8B315772F8B2E356771561F582', 0);
INSERT INTO invitation_words VALUES (X'01A2DB8B2E1576DCBA6B4A870F6F1726', X'6865696469', X'01A2DB8B3596768695EBEEAE16A1B2F4', 0);
INSERT INTO invitation_words VALUES (X'01A2DB8B2E1576DCBA6B4A870F6F1726', X'6578616D706C65', X'01A2DB8B3596768695EBEEAE16A1B2F4', 0);
INSERT INTO invitation_words VALUES (X'01A2DB8B2E1576DCBA6B4A870F6F1726', X'636F6D', X'01A2DB8B3596768695EBEEAE16A1B2F4', 0);
INSERT INTO invitation_words VALUES (X'01A2DB8B2E1576DCBA6B4A870F6F1726', X'6865696469406578616D706C652E636F6D', X'01A2DB8B3596768695EBEEAE16A1B2F4', 0);
INSERT INTO invitation_words VALUES (X'01A2DB8B39127148814999F20898EEF1', X'6A756479', X'01A2DB8B394C75D2A8AEA6AB922C7933', 0);
INSERT INTO invitation_words VALUES (X'01A2DB8B39127148814999F20898EEF1', X'6578616D706C65', X'01A2DB8B394C75D2A8AEA6AB922C7933', 0);
INSERT INTO invitation_words VALUES (X'01A2DB8B39127148814999F20898EEF1', X'636F6D', X'01A2DB8B394C75D2A8AEA6AB922C7933', 0);
INSERT INTO invitation_words VALUES (X'01A2DB8B39127148814999F20898EEF1', X'6A756479406578616D706C652E636F6D', X'01A2DB8B394C75D2A8AEA6AB922C7933', 0);
INSERT INTO invitation_words VALUES (X'01A2DB8B2E1576DCBA6B4A870F6F1726', X'6B656E', X'01A2DB8B3D6871989583DFDAE9B6DACD', 0);
INSERT INTO invitation_words VALUES (X'01A2DB8B2E1576DCBA6B4A870F6F1726', X'7374616666', X'01A2DB8B3D6871989583DFDAE9B6DACD', 0);
INSERT INTO invitation_words VALUES (X'01A2DB8B2E1576DCBA6B4A870F6F1726', X'6578616D706C65', X'01A2DB8B3D6871989583DFDAE9B6DACD', 0);
INSERT INTO invitation_words VALUES (X'01A2DB8B2E1576DCBA6B4A870F6F1726', X'6B656E4073746166662E6578616D706C65', X'01A2DB8B3D6871989583DFDAE9B6DACD', 0);
INSERT INTO invitation_words VALUES (X'01A2DB8B2E1576DCBA6B4A870F6F1726', X'6C656E61', X'01A2DB8B3EAA75FA847EC6F4D01252AA', 0);
INSERT INTO invitation_words VALUES (X'01A2DB8B2E1576DCBA6B4A870F6F1726', X'6578616D706C65', X'01A2DB8B3EAA75FA847EC6F4D01252AA', 0);
INSERT INTO invitation_words VALUES (X'01A2DB8B2E1576DCBA6B4A870F6F1726', X'636F6D', X'01A2DB8B3EAA75FA847EC6F4D01252AA', 0);
INSERT INTO invitation_words VALUES (X'01A2DB8B2E1576DCBA6B4A870F6F1726', X'6C656E61406578616D706C652E636F6D', X'01A2DB8B3EAA75FA847EC6F4D01252AA', 0);
INSERT INTO invitation_words VALUES (X'01A2DB8B411D748ABAACE53FB487D02A', X'72697461', X'01A2DB8B43207338A5464634C42494C9', 0);
INSERT INTO invitation_words VALUES (X'01A2DB8B411D748ABAACE53FB487D02A', X'6578616D706C65', X'01A2DB8B43207338A5464634C42494C9', 0);
INSERT INTO invitation_words VALUES (X'01A2DB8B411D748ABAACE53FB487D02A', X'636F6D', X'01A2DB8B43207338A5464634C42494C9', 0);
INSERT INTO invitation_words VALUES (X'01A2DB8B411D748ABAACE53FB487D02A', X'72697461406578616D706C652E636F6D', X'01A2DB8B43207338A5464634C42494C9', 0);
INSERT INTO invitation_words VALUES (X'01A0D88F2CDF72239A127478D6DCCECF', X'756D61', X'01A2DB8B4A057302AB4F0D3B3AC5C503', 0);
INSERT INTO invitation_words VALUES (X'01A0D88F2CDF72239A127478D6DCCECF', X'6578616D706C65', X'01A2DB8B4A057302AB4F0D3B3AC5C503', 0);
INSERT INTO invitation_words VALUES (X'01A0D88F2CDF72239A127478D6DCCECF', X'636F6D', X'01A2DB8B4A057302AB4F0D3B3AC5C503', 0);
INSERT INTO invitation_words VALUES (X'01A0D88F2CDF72239A127478D6DCCECF', X'756D61406578616D706C652E636F6D', X'01A2DB8B4A057302AB4F0D3B3AC5C503', 0);
INSERT INTO invitation_words VALUES (X'01A2DB8B4F7E75019953B6508236BC3E', X'79617261', X'01A2DB8B4FDC76A98510D18A2964B741', 0);
INSERT INTO invitation_words VALUES (X'01A2DB8B4F7E75019953B6508236BC3E', X'6578616D706C65', X'01A2DB8B4FDC76A98510D18A2964B741', 0);
INSERT INTO invitation_words VALUES (X'01A2DB8B4F7E75019953B6508236BC3E', X'636F6D', X'01A2DB8B4FDC76A98510D18A2964B741', 0);
INSERT INTO invitation_words VALUES (X'01A2DB8B4F7E75019953B6508236BC3E', X'79617261406578616D706C652E636F6D', X'01A2DB8B4FDC76A98510D18A2964B741', 0);
INSERT INTO invitation_words VALUES (X'01A2DB8B4FAD7360917C4D0FA0514280', X'7A6F65', X'01A2DB8B545875EFAED1452766258D6A', 0);
INSERT INTO invitation_words VALUES (X'01A2DB8B4FAD7360917C4D0FA0514280', X'6578616D706C65', X'01A2DB8B545875EFAED1452766258D6A', 0);
INSERT INTO invitation_words VALUES (X'01A2DB8B4FAD7360917C4D0FA0514280', X'636F6D', X'01A2DB8B545875EFAED1452766258D6A', 0);
INSERT INTO invitation_words VALUES (X'01A2DB8B4FAD7360917C4D0FA0514280', X'7A6F65406578616D706C652E636F6D', X'01A2DB8B545875EFAED1452766258D6A', 0);
INSERT INTO invitation_words VALUES (X'01A2DB8B4FAD7360917C4D0FA0514280', X'7175696E6E', X'01A2DB8B55427180BA9BEE5B7103ECCF', 0);
INSERT INTO invitation_words VALUES (X'01A2DB8B4FAD7360917C4D0FA0514280', X'6578616D706C65', X'01A2DB8B55427180BA9BEE5B7103ECCF', 0);
INSERT INTO invitation_words VALUES (X'01A2DB8B4FAD7360917C4D0FA0514280', X'636F6D', X'01A2DB8B55427180BA9BEE5B7103ECCF', 0);
INSERT INTO invitation_words VALUES (X'01A2DB8B4FAD7360917C4D0FA0514280', X'7175696E6E406578616D706C652E636F6D', X'01A2DB8B55427180BA9BEE5B7103ECCF', 0);
INSERT INTO invitation_words VALUES (X'01A2DB8B561A768BBBDF247CC9E5C683', X'73616D', X'01A2DB8B564A7473A37D774270E9A8CF', 0);
INSERT INTO invitation_words VALUES (X'01A2DB8B561A768BBBDF247CC9E5C683', X'6578616D706C65', X'01A2DB8B564A7473A37D774270E9A8CF', 0);
INSERT INTO invitation_words VALUES (X'01A2DB8B561A768BBBDF247CC9E5C683', X'636F6D', X'01A2DB8B564A7473A37D774270E9A8CF', 0);
INSERT INTO invitation_words VALUES (X'01A2DB8B561A768BBBDF247CC9E5C683', X'73616D406578616D706C652E636F6D', X'01A2DB8B564A7473A37D774270E9A8CF', 0);
INSERT INTO invitation_words VALUES (X'01A2DB8B2E1576DCBA6B4A870F6F1726', X'657665', X'01A2DB8B593D708885BFC4278AF52799', 0);
INSERT INTO invitation_words VALUES (X'01A2DB8B2E1576DCBA6B4A870F6F1726', X'6578616D706C65', X'01A2DB8B593D708885BFC4278AF52799', 0);
INSERT INTO invitation_words VALUES (X'01A2DB8B2E1576DCBA6B4A870F6F1726', X'636F6D', X'01A2DB8B593D708885BFC4278AF52799', 0);
INSERT INTO invitation_words VALUES (X'01A2DB8B2E1576DCBA6B4A870F6F1726', X'657665406578616D706C652E636F6D', X'01A2DB8B593D708885BFC4278AF52799', 0);
INSERT INTO invitation_words VALUES (X'01A2DB8B2E1576DCBA6B4A870F6F1726', X'6672616E6B', X'01A2DB8B5998778D8F8D2FE053E4B1B2', 0);
INSERT INTO invitation_words VALUES (X'01A2DB8B2E1576DCBA6B4A870F6F1726', X'6578616D706C65', X'01A2DB8B5998778D8F8D2FE053E4B1B2', 0);
INSERT INTO invitation_words VALUES (X'01A2DB8B2E1576DCBA6B4A870F6F1726', X'636F6D', X'01A2DB8B5998778D8F8D2FE053E4B1B2', 0);
INSERT INTO invitation_words VALUES (X'01A2DB8B2E1576DCBA6B4A870F6F1726', X'6672616E6B406578616D706C652E636F6D', X'01A2DB8B5998778D8F8D2FE053E4B1B2', 0);
INSERT INTO invitation_words VALUES (X'01A2DB8B2E1576DCBA6B4A870F6F1726', X'6772616365', X'01A2DB8B626E7380B04AB8EAD37E1F9F', 0);
INSERT INTO invitation_words VALUES (X'01A2DB8B2E1576DCBA6B4A870F6F1726', X'6578616D706C65', X'01A2DB8B626E7380B04AB8EAD37E1F9F', 0);
INSERT INTO invitation_words VALUES (X'01A2DB8B2E1576DCBA6B4A870F6F1726', X'636F6D', X'01A2DB8B626E7380B04AB8EAD37E1F9F', 0);
INSERT INTO invitation_words VALUES (X'01A2DB8B2E1576DCBA6B4A870F6F1726', X'6772616365406578616D706C652E636F6D', X'01A2DB8B626E7380B04AB8EAD37E1F9F', 0);
INSERT INTO access_requests VALUES (X'01A2DB8B33217288A95587916C29E061', X'01A2DB8B2E1576DCBA6B4A870F6F1726', X'B5BF169938A7493F873998B50EC512AD', NULL, 'approver', NULL, NULL, 'role:approver', 'Dean is ill', 'pending', 0, 0, NULL, '', '2027-01-03T12:34:22.618565+00:00', '2027-01-07T12:34:22.618565+00:00', '2027-01-08T12:34:22.618565+00:00', '2027-04-03T12:34:22.618565+00:00', NULL, '2027-01-07T12:34:22.618565+00:00');
INSERT INTO audit_records VALUES (X'01A2748BF38875148AFAF133CDC0DC3B', 11, '2026-12-14T12:34:18.626435+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'invitations.create', '', X'01A0D88F2CDF72239A127478D6DCCECF', 'invitation', X'01A2748BF38477B29F60BA7A100B18A8', X'01A2748BF38477B29F60BA7A100B18A8', NULL, replace('roles=user\napplication_roles=chief', '\n', char(10)), X'3545728A446FE617F38C68EE677CF1ADC784E1F312009373621DA922DABCBD21', X'6E550250ECE0B482E6A5CF828E2869F9427EC86297B6962443567F1AE00C4234', 1);
INSERT INTO audit_records VALUES (X'01A2D664CAD976F89A2BC510FE1F7DE3', 13, '2027-01-02T12:34:19.391036+00:00', NULL, 'usher', NULL, 'invitations.expire', '', X'01A0D88F2CDF72239A127478D6DCCECF', 'invitation', X'01A2748BF38477B29F60BA7A100B18A8', X'01A2748BF38477B29F60BA7A100B18A8', NULL, '', X'8F49A3478108A32B86B71F009FA30AD698B2F20CB54E6E105189A177359836E3', X'7E6E24774F1BCFD88655E8F14005A3AA47D7FBEEFB30BF96A626E2D603C729E5', 1);
INSERT INTO audit_records VALUES (X'01A2D664CB0474148EAD21411F72D48A', 12, '2027-01-02T12:34:19.524827+00:00', NULL, 'usher', NULL, 'audit.prune', '', X'00000000000000000000000000000000', 'organisation', X'00000000000000000000000000000000', NULL, NULL, 'last_removed=10:3545728a446fe617f38c68ee677cf1adc784e1f312009373621da922dabcbd21', X'6E550250ECE0B482E6A5CF828E2869F9427EC86297B6962443567F1AE00C4234', X'8F49A3478108A32B86B71F009FA30AD698B2F20CB54E6E105189A177359836E3', 1);
INSERT INTO audit_records VALUES (X'01A2D664CBCE708AA259A35E4B796296', 14, '2027-01-02T12:34:19.711464+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'applications.withdraw_access', '', X'01A0D88F2CDF72239A127478D6DCCECF', 'invitation', X'01A2748BF38477B29F60BA7A100B18A8', X'01A2748BF38477B29F60BA7A100B18A8', NULL, replace('state=revoked\nreason=access_withdrawn', '\n', char(10)), X'7E6E24774F1BCFD88655E8F14005A3AA47D7FBEEFB30BF96A626E2D603C729E5', X'1064E4AAE120835685B0A6CD035DD3C96CA54A8DBD81402ED76E8CDA12082EDC', 1);
INSERT INTO audit_records VALUES (X'01A2D664CBD375488D32F8F634D197D4', 15, '2027-01-02T12:34:19.711464+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'applications.withdraw_access', '', X'01A0D88F2CDF72239A127478D6DCCECF', 'application_access', X'9722F38DD42F4DDDA96A6FB7BEE1EF54', NULL, NULL, 'application=1059d4f8-5e36-87d6-a1da-dbdb90c15833', X'1064E4AAE120835685B0A6CD035DD3C96CA54A8DBD81402ED76E8CDA12082EDC', X'4A07C1BF8C9D1B0D15657B8CB91373C1C06F9DD5D1A9BCE6D2367B1F4B96CE58', 1);
INSERT INTO audit_records VALUES (X'01A2D664CBF877CBB9598270E74F2FDA', 16, '2027-01-02T12:34:19.760375+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'invitations.create', '', X'01A0D88F2CDF72239A127478D6DCCECF', 'invitation', X'01A2D664CBF17038AA3C6B232891B912', X'01A2D664CBF17038AA3C6B232891B912', NULL, 'roles=user', X'4A07C1BF8C9D1B0D15657B8CB91373C1C06F9DD5D1A9BCE6D2367B1F4B96CE58', X'F334233F722E304B7DB6515E4A79294CAB51460AE469AFFA312C32E99BABF800', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B2960715BA408378D793EF3C9', 17, '2027-01-03T12:34:20.115469+00:00', NULL, 'usher', NULL, 'invitations.remind', '', X'01A0D88F2CDF72239A127478D6DCCECF', 'invitation', X'01A2D664CBF17038AA3C6B232891B912', X'01A2D664CBF17038AA3C6B232891B912', NULL, '', X'F334233F722E304B7DB6515E4A79294CAB51460AE469AFFA312C32E99BABF800', X'7B8BEC9487748E77AC73DC82C655C961A6B6E2E2DB0C4999DEE7D2D9CD5C02DC', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B29D27091931C81955B424D9D', 18, '2027-01-03T12:34:20.234474+00:00', NULL, 'usher', NULL, 'platform.restore', '', X'00000000000000000000000000000000', 'organisation', X'00000000000000000000000000000000', NULL, NULL, '', X'7B8BEC9487748E77AC73DC82C655C961A6B6E2E2DB0C4999DEE7D2D9CD5C02DC', X'AE2EBCFC522E76A656EE4F1AA3E07211B073439FD8E9B982EDA2F5DCD3343222', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B2DE774879B438913AF63BF8F', 19, '2027-01-03T12:34:21.273754+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'organisations.create', '', X'01A2DB8B2DDF719BB0A085CC02B3CBD4', 'organisation', X'01A2DB8B2DDF719BB0A085CC02B3CBD4', NULL, NULL, '', X'AE2EBCFC522E76A656EE4F1AA3E07211B073439FD8E9B982EDA2F5DCD3343222', X'0932030581834DFD8B84B11F51B9E63CA43BA6A1F5051BBB3FFBB921CF259A3A', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B2DF0716890441C8589B48DED', 20, '2027-01-03T12:34:21.273754+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'members.create', '', X'01A2DB8B2DDF719BB0A085CC02B3CBD4', 'membership', X'01A0D88F298F754FBAF83AAABD4BFDB3', NULL, NULL, 'roles=owner', X'0932030581834DFD8B84B11F51B9E63CA43BA6A1F5051BBB3FFBB921CF259A3A', X'0C4541806DE4CDC5E7C0DC0B3E761AD227B9D72749732B6D8FC4317FB262B598', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B2E187609B4968EB70ABB520B', 21, '2027-01-03T12:34:21.324026+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'organisations.create', '', X'01A2DB8B2E1576DCBA6B4A870F6F1726', 'organisation', X'01A2DB8B2E1576DCBA6B4A870F6F1726', NULL, NULL, '', X'0C4541806DE4CDC5E7C0DC0B3E761AD227B9D72749732B6D8FC4317FB262B598', X'8ED8280547C086F6E02BBFB6D558E2D0AE25DF76121149621C22F7F1EF11C84E', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B2E4C7035B102E182111BBE97', 22, '2027-01-03T12:34:21.360644+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'roles.create', '', X'01A2DB8B2DDF719BB0A085CC02B3CBD4', 'role', X'01A2DB8B2E3075A78EC29C69C97DD092', NULL, NULL, replace('key=teacher\npermissions=organisations.read members.read\ninvitable=false', '\n', char(10)), X'8ED8280547C086F6E02BBFB6D558E2D0AE25DF76121149621C22F7F1EF11C84E', X'26B62442FE3012CCAAD09CC06B8219CCCD4AFD386C0F8E4925D6D1531D805BC7', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B2E7E730A99FDA5291A9E2B4F', 23, '2027-01-03T12:34:21.432499+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'invitations.create', '', X'01A2DB8B2DDF719BB0A085CC02B3CBD4', 'invitation', X'01A2DB8B2E7C74C0AFB1776C2E4B1652', X'01A2DB8B2E7C74C0AFB1776C2E4B1652', NULL, 'roles=admin', X'26B62442FE3012CCAAD09CC06B8219CCCD4AFD386C0F8E4925D6D1531D805BC7', X'C6D8083DE0DDE4A50C82D27BB257D9A578825D3C59DCE37E3C32FF42CAC38AA3', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B2FBC70C3A925D9DFE586D61C', 24, '2027-01-03T12:34:21.728218+00:00', X'DF99B9D2CA4B4942BCE228FD110DDE97', 'person', NULL, 'invitations.accept', '', X'01A2DB8B2DDF719BB0A085CC02B3CBD4', 'membership', X'DF99B9D2CA4B4942BCE228FD110DDE97', X'01A2DB8B2E7C74C0AFB1776C2E4B1652', NULL, 'roles=admin', X'C6D8083DE0DDE4A50C82D27BB257D9A578825D3C59DCE37E3C32FF42CAC38AA3', X'A91DDD501DB242FAC39558A6D5C5059720077F4CD8C17CF3D53FA9600099920A', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B315C74C6A0C3AEB25D037CA3', 25, '2027-01-03T12:34:22.165465+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'invitations.create', '', X'01A2DB8B2E1576DCBA6B4A870F6F1726', 'invitation', X'01A2DB8B315772F8B2E356771561F582', X'01A2DB8B315772F8B2E356771561F582', NULL, 'roles=teacher', X'A91DDD501DB242FAC39558A6D5C5059720077F4CD8C17CF3D53FA9600099920A', X'A83C349DF15AB12D3ECD745B29EF5E97E61283FCCAC9A9424CB1DB0C5B8A33B0', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B323F713FBC949D489C27E96B', 26, '2027-01-03T12:34:22.381232+00:00', X'B5BF169938A7493F873998B50EC512AD', 'person', NULL, 'invitations.accept', '', X'01A2DB8B2E1576DCBA6B4A870F6F1726', 'membership', X'B5BF169938A7493F873998B50EC512AD', X'01A2DB8B315772F8B2E356771561F582', NULL, 'roles=teacher', X'A83C349DF15AB12D3ECD745B29EF5E97E61283FCCAC9A9424CB1DB0C5B8A33B0', X'FB6C99448ADF8A47ED63972DB6EF9F515070B3FC956E00D6E8293450CA3F62FB', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B332D750DB73BA7374F032F79', 27, '2027-01-03T12:34:22.618565+00:00', X'B5BF169938A7493F873998B50EC512AD', 'person', NULL, 'access_requests.create', '', X'01A2DB8B2E1576DCBA6B4A870F6F1726', 'access_request', X'01A2DB8B33217288A95587916C29E061', NULL, X'01A2DB8B33217288A95587916C29E061', replace('role:approver\nroles=approver', '\n', char(10)), X'FB6C99448ADF8A47ED63972DB6EF9F515070B3FC956E00D6E8293450CA3F62FB', X'A40AD262DD79BB87FFED966AF7EC67E9B522D8EA9BC18E7F83B685426A675305', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B336970F99F4AD8564C73A7A9', 28, '2027-01-03T12:34:22.662288+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'applications.create', '', X'01A2DB8B2DDF719BB0A085CC02B3CBD4', 'application', X'01A2DB8B334676FDB7A0E4E1A4D6133F', NULL, NULL, '', X'A40AD262DD79BB87FFED966AF7EC67E9B522D8EA9BC18E7F83B685426A675305', X'3C1C5A332E2EB10BC35065D70AC9663075D40D8FC3C691B9C6C09DB55D37AB76', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B33CB7118B025E99DB6259FA7', 29, '2027-01-03T12:34:22.763874+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'applications.grant_access', '', X'01A2DB8B2E1576DCBA6B4A870F6F1726', 'application_access', X'B5BF169938A7493F873998B50EC512AD', NULL, NULL, replace('application=01a2db8b-3346-76fd-b7a0-e4e1a4d6133f\nroles=clerk', '\n', char(10)), X'3C1C5A332E2EB10BC35065D70AC9663075D40D8FC3C691B9C6C09DB55D37AB76', X'5C374ADDB08772F56CC114E2B92B9FE29FF67A8A53F9765555D19E1C8838F19C', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B355E77449528547E3A537161', 30, '2027-01-03T12:34:23.189151+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'applications.update', '', X'01A2DB8B2DDF719BB0A085CC02B3CBD4', 'application', X'01A2DB8B334676FDB7A0E4E1A4D6133F', NULL, NULL, replace('callback_hosts\nsettings=callback_hosts', '\n', char(10)), X'5C374ADDB08772F56CC114E2B92B9FE29FF67A8A53F9765555D19E1C8838F19C', X'4682FAC1C28FB3D74DD0B50F9D09FE367C6B4275CA81C71B87B7838945DE8962', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B359C77948B8425390D980904', 31, '2027-01-03T12:34:23.253180+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'invitations.create', '', X'01A2DB8B2E1576DCBA6B4A870F6F1726', 'invitation', X'01A2DB8B3596768695EBEEAE16A1B2F4', X'01A2DB8B3596768695EBEEAE16A1B2F4', NULL, 'roles=user', X'4682FAC1C28FB3D74DD0B50F9D09FE367C6B4275CA81C71B87B7838945DE8962', X'07C37F9DB4952FD4C31BE7947F84FBDED41B8CC3E895CE7928A06F71357D2D02', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B360070A982D3C77C55BBCF5A', 32, '2027-01-03T12:34:23.343421+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'invitations.revoke', '', X'01A2DB8B2E1576DCBA6B4A870F6F1726', 'invitation', X'01A2DB8B3596768695EBEEAE16A1B2F4', X'01A2DB8B3596768695EBEEAE16A1B2F4', NULL, '', X'07C37F9DB4952FD4C31BE7947F84FBDED41B8CC3E895CE7928A06F71357D2D02', X'7D84D6C463D78B1F722906C04D09F9BA76A635316F6D19807E9D96E935A7AFCB', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B391C73F08B4B3DDE5C0D58C2', 33, '2027-01-03T12:34:24.138766+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'organisations.create', '', X'01A2DB8B39127148814999F20898EEF1', 'organisation', X'01A2DB8B39127148814999F20898EEF1', NULL, NULL, '', X'7D84D6C463D78B1F722906C04D09F9BA76A635316F6D19807E9D96E935A7AFCB', X'B944A5D4FB07B8EFE25EFB53ADDCFC90F278FABC2240E278534789DF5B8D55AD', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B394E71F9BB7190854260C21D', 34, '2027-01-03T12:34:24.200635+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'invitations.create', '', X'01A2DB8B39127148814999F20898EEF1', 'invitation', X'01A2DB8B394C75D2A8AEA6AB922C7933', X'01A2DB8B394C75D2A8AEA6AB922C7933', NULL, 'roles=user', X'B944A5D4FB07B8EFE25EFB53ADDCFC90F278FABC2240E278534789DF5B8D55AD', X'032AD7F78A19143A1C39C12A5138A67543FDD7CD4A430AA129C9E4006079327D', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B3A5574A6857F1B06D5AE50F3', 35, '2027-01-03T12:34:24.451933+00:00', X'B8638748697D42FD88AA9D0AE82CF8A1', 'person', NULL, 'invitations.accept', '', X'01A2DB8B39127148814999F20898EEF1', 'membership', X'B8638748697D42FD88AA9D0AE82CF8A1', X'01A2DB8B394C75D2A8AEA6AB922C7933', NULL, 'roles=user', X'032AD7F78A19143A1C39C12A5138A67543FDD7CD4A430AA129C9E4006079327D', X'DBF925EEFDFD304F7BC06C6074127F2AED1416CC064D9B4E06E84A711C462D6D', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B3BBA77169BE07649AE64C5EA', 36, '2027-01-03T12:34:24.793454+00:00', X'B8638748697D42FD88AA9D0AE82CF8A1', 'person', NULL, 'users.update', '', X'00000000000000000000000000000000', 'user', X'B8638748697D42FD88AA9D0AE82CF8A1', NULL, NULL, 'field=factors', X'DBF925EEFDFD304F7BC06C6074127F2AED1416CC064D9B4E06E84A711C462D6D', X'E9005304B8C1CDA67C4CDFAE077FC82FC902BEECC7661FA77857A69BC797BE50', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B3C6372F489EE9F40F5FE7482', 37, '2027-01-03T12:34:24.933287+00:00', X'B8638748697D42FD88AA9D0AE82CF8A1', 'person', NULL, 'users.update', '', X'00000000000000000000000000000000', 'user', X'B8638748697D42FD88AA9D0AE82CF8A1', NULL, NULL, 'field=factors', X'E9005304B8C1CDA67C4CDFAE077FC82FC902BEECC7661FA77857A69BC797BE50', X'203857A2E1FB5A8DA6C2101F0BFF5986EB9C87B196B73C1E643152984AF0A235', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B3C7C72C7BF529BB8C5AF8815', 38, '2027-01-03T12:34:25.006457+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'organisations.update', '', X'01A2DB8B39127148814999F20898EEF1', 'organisation', X'01A2DB8B39127148814999F20898EEF1', NULL, NULL, replace('appearance.colour appearance.time_zone sign_in_policy.password_accounts sign_in_policy.sign_in_factor\nsettings=sign_in_factor is_factor_exception password_accounts is_password_exception minimum_factor minimum_passwords colour time_zone\nsign_in_factor_before=inherit\nsign_in_factor=strong\npassword_accounts_before=inherit\npassword_accounts=refused', '\n', char(10)), X'203857A2E1FB5A8DA6C2101F0BFF5986EB9C87B196B73C1E643152984AF0A235', X'11FA319B0FFC06384E5F5BDD4D9CF3BB82CED42FC45E1875F10C1DD68F37F2F5', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B3CD976C488D2DD27E64FC921', 39, '2027-01-03T12:34:25.085260+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'organisations.update', '', X'01A2DB8B39127148814999F20898EEF1', 'organisation', X'01A2DB8B39127148814999F20898EEF1', NULL, NULL, 'logo', X'11FA319B0FFC06384E5F5BDD4D9CF3BB82CED42FC45E1875F10C1DD68F37F2F5', X'BDE815CC05C1A5A094E85A041587A74C19BB0D9EC13F17C3E3F458B267FE23EE', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B3D42763C8A773C1599DD614D', 40, '2027-01-03T12:34:25.176509+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'directories.create', '', X'00000000000000000000000000000000', 'directory', X'01A2DB8B3D0173C6AEC25B0A927493DC', NULL, NULL, '', X'BDE815CC05C1A5A094E85A041587A74C19BB0D9EC13F17C3E3F458B267FE23EE', X'32F641E5BA061BA3341A60406D1C25A284835BB3D4CD29349E63F9B91C41B334', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B3D6D71F1A0A163B8C5E9BE21', 41, '2027-01-03T12:34:25.249676+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'invitations.create', '', X'01A2DB8B2E1576DCBA6B4A870F6F1726', 'invitation', X'01A2DB8B3D6871989583DFDAE9B6DACD', X'01A2DB8B3D6871989583DFDAE9B6DACD', NULL, 'roles=user', X'32F641E5BA061BA3341A60406D1C25A284835BB3D4CD29349E63F9B91C41B334', X'FBEDBC3FB137D6DD156D0AB33D3370D7DBABE9AC8771ED3ACAE138B9E6DBD306', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B3E6F7780897190666F7DE45A', 42, '2027-01-03T12:34:25.488421+00:00', X'24287ADE8E8F4CBCB98ADE9A5B75F9AF', 'person', NULL, 'users.update', '', X'00000000000000000000000000000000', 'user', X'24287ADE8E8F4CBCB98ADE9A5B75F9AF', NULL, NULL, 'field=directory_id', X'FBEDBC3FB137D6DD156D0AB33D3370D7DBABE9AC8771ED3ACAE138B9E6DBD306', X'ECABA094E4AA66F3813C205A7F46ACBFE260F2F8ECB66A485EE218F542E7D736', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B3E837664919796DC41F195DE', 43, '2027-01-03T12:34:25.515655+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'roles.create', '', X'01A2DB8B2DDF719BB0A085CC02B3CBD4', 'role', X'01A2DB8B3E6B71A3841D8ECD57829058', NULL, NULL, replace('key=auditor\npermissions=\ninvitable=false', '\n', char(10)), X'ECABA094E4AA66F3813C205A7F46ACBFE260F2F8ECB66A485EE218F542E7D736', X'CAECBFC96707D5E22063B75CA8D53C954E46F21D7468EDF2E020C8FF440DE64A', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B3EAB73EAB83A529865BACDC4', 44, '2027-01-03T12:34:25.577473+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'invitations.create', '', X'01A2DB8B2E1576DCBA6B4A870F6F1726', 'invitation', X'01A2DB8B3EAA75FA847EC6F4D01252AA', X'01A2DB8B3EAA75FA847EC6F4D01252AA', NULL, replace('roles=user\napplication_roles=auditor', '\n', char(10)), X'CAECBFC96707D5E22063B75CA8D53C954E46F21D7468EDF2E020C8FF440DE64A', X'29F4E8DB8F7C2A3C5C6F76BE84AEC64ED8FED4810608E6B71719670E0D1B7432', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B40D47663994A62CC142BE1E5', 45, '2027-01-03T12:34:26.132461+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'group_mappings.create', 'ORGANISATION_NOT_FOUND', X'00000000000000000000000000000000', '', NULL, NULL, NULL, '', X'29F4E8DB8F7C2A3C5C6F76BE84AEC64ED8FED4810608E6B71719670E0D1B7432', X'F8DFC494DA46D85CA13F3FB7B3E76F8BF4F53CF286C53BABC7AF610F22306F08', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B41267081886F77713BEF2175', 46, '2027-01-03T12:34:26.191207+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'organisations.create', '', X'01A2DB8B411D748ABAACE53FB487D02A', 'organisation', X'01A2DB8B411D748ABAACE53FB487D02A', NULL, NULL, '', X'F8DFC494DA46D85CA13F3FB7B3E76F8BF4F53CF286C53BABC7AF610F22306F08', X'8FC2F5318064AFE582B9BC6FC45AAFC1D86910E987732351602B7A1DD8E808F7', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B4130756586B2FFB1747460B5', 47, '2027-01-03T12:34:26.191207+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'members.create', '', X'01A2DB8B411D748ABAACE53FB487D02A', 'membership', X'01A0D88F298F754FBAF83AAABD4BFDB3', NULL, NULL, 'roles=owner', X'8FC2F5318064AFE582B9BC6FC45AAFC1D86910E987732351602B7A1DD8E808F7', X'E373649F22E2BB76102B8A9194F58168DFD52373E09443AF25582B78989365C1', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B4141750B91E66FFEE8995580', 48, '2027-01-03T12:34:26.161919+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'directories.update', '', X'00000000000000000000000000000000', 'directory', X'01A2DB8B3D0173C6AEC25B0A927493DC', NULL, NULL, 'field=resource_key', X'E373649F22E2BB76102B8A9194F58168DFD52373E09443AF25582B78989365C1', X'F724870B7FBE6F013F546F8B26165D37E192240AFB97AB680CA5C0BC82A6F7CF', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B416D73A38E91A3D825FCF353', 49, '2027-01-03T12:34:26.268551+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'roles.create', '', X'01A2DB8B411D748ABAACE53FB487D02A', 'role', X'01A2DB8B415C7139B428BE9C181C129A', NULL, NULL, replace('key=clerk\npermissions=organisations.read members.read\ninvitable=false', '\n', char(10)), X'F724870B7FBE6F013F546F8B26165D37E192240AFB97AB680CA5C0BC82A6F7CF', X'EC3A1BF77D02F8940404B98CB3D052B7A31B71DC558213EB45BAAED399D11B07', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B4199717CA617FE6EA1BDA860', 50, '2027-01-03T12:34:26.299463+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'applications.create', '', X'01A2DB8B411D748ABAACE53FB487D02A', 'application', X'01A2DB8B417B7554AF1299DC07101909', NULL, NULL, '', X'EC3A1BF77D02F8940404B98CB3D052B7A31B71DC558213EB45BAAED399D11B07', X'C7FC6875390E47E692D1B13AE36D20D66E3065F4012B047E4268FC8F905D5041', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B41CE734CA530D2E3B7066492', 51, '2027-01-03T12:34:26.363080+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'roles.create', '', X'01A2DB8B411D748ABAACE53FB487D02A', 'role', X'01A2DB8B41BA757F9FD98A2C0032047B', NULL, NULL, replace('key=editor\npermissions=pages.edit\ninvitable=false', '\n', char(10)), X'C7FC6875390E47E692D1B13AE36D20D66E3065F4012B047E4268FC8F905D5041', X'EC2DCEB421CD65097E5604321A43AEFABCB6F464D4197FF9CB598ABA7F671E41', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B426676FE9AEF108F8EEC9168', 52, '2027-01-03T12:34:26.505356+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'service_accounts.create', '', X'00000000000000000000000000000000', 'service_account', X'01A2DB8B423E74F7A508F65CFA732F28', NULL, NULL, '', X'EC2DCEB421CD65097E5604321A43AEFABCB6F464D4197FF9CB598ABA7F671E41', X'B1BE224DF9D66F72B0B67F5072F1E5E321EFA879113DB8F22B0B91F0268A0B92', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B429E721DAF7110BB33043D8B', 53, '2027-01-03T12:34:26.561957+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'members.create', '', X'01A2DB8B411D748ABAACE53FB487D02A', 'membership', X'01A2DB8B423E74F7A508F65CFA732F28', NULL, NULL, 'roles=clerk', X'B1BE224DF9D66F72B0B67F5072F1E5E321EFA879113DB8F22B0B91F0268A0B92', X'FBEF8F4029606E45A2732949F0B5174C5BC3552BDA5081D11DD3085D5B46812A', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B42F67093B035AB2813557227', 54, '2027-01-03T12:34:26.641187+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'group_mappings.create', '', X'01A2DB8B411D748ABAACE53FB487D02A', 'group_mapping', X'01A2DB8B42D8768E877B98F53CC27DD3', NULL, NULL, replace('group=Clerks\nroles=clerk\ngaining=0\nlosing=0', '\n', char(10)), X'FBEF8F4029606E45A2732949F0B5174C5BC3552BDA5081D11DD3085D5B46812A', X'CCDFA4D727C64C3FEF600C561A81A0AB4355AE665A62C2814ECC16156AC99DBE', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B432277D285371E209EE50EA5', 55, '2027-01-03T12:34:26.719527+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'invitations.create', '', X'01A2DB8B411D748ABAACE53FB487D02A', 'invitation', X'01A2DB8B43207338A5464634C42494C9', X'01A2DB8B43207338A5464634C42494C9', NULL, 'roles=clerk', X'CCDFA4D727C64C3FEF600C561A81A0AB4355AE665A62C2814ECC16156AC99DBE', X'F3CDFF0803B437E902CAD571F8D71A08F4196254D8A39C0653098C07A76C19E2', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B443476078DD5B2CBA4C19D10', 56, '2027-01-03T12:34:26.960523+00:00', NULL, 'usher', NULL, 'members.create', '', X'01A2DB8B411D748ABAACE53FB487D02A', 'membership', X'2E28AA8687A7414298DC83EB5968388B', NULL, NULL, 'roles=clerk', X'F3CDFF0803B437E902CAD571F8D71A08F4196254D8A39C0653098C07A76C19E2', X'EAA09FD034788B0B37B328E04AE3EAE7D39075393E333FEA11D56BA99DDA3525', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B443476078DD5B2CCA9B328F5', 57, '2027-01-03T12:34:26.960523+00:00', NULL, 'usher', NULL, 'members.create', '', X'01A2DB8B411D748ABAACE53FB487D02A', 'membership', X'BCDAE118D29C4EB2BBAC4C18F6D32A4C', NULL, NULL, 'roles=clerk', X'EAA09FD034788B0B37B328E04AE3EAE7D39075393E333FEA11D56BA99DDA3525', X'324BDF2AF89DA445D4E9D88F94E4DBC2F94E04980CD4DEF67E6106CA90D9CC06', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B443476078DD5B2CD7EF7B9E4', 58, '2027-01-03T12:34:26.960523+00:00', NULL, 'usher', NULL, 'users.import', '', X'00000000000000000000000000000000', 'user', X'2E28AA8687A7414298DC83EB5968388B', NULL, NULL, 'source=old', X'324BDF2AF89DA445D4E9D88F94E4DBC2F94E04980CD4DEF67E6106CA90D9CC06', X'C948DFDDF586C5431F95A4264A5F2404A0ECEA4FF9F47FE5FD69CDFC15FE8417', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B443476078DD5B2CEAE1D870C', 59, '2027-01-03T12:34:26.960523+00:00', NULL, 'usher', NULL, 'users.import', '', X'00000000000000000000000000000000', 'user', X'BCDAE118D29C4EB2BBAC4C18F6D32A4C', NULL, NULL, 'source=old', X'C948DFDDF586C5431F95A4264A5F2404A0ECEA4FF9F47FE5FD69CDFC15FE8417', X'E807FBD9F3467B09EDA411E9F1510FDEE3CD4DD98389C0A8F976483BB57709CE', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B4552716F8DEB1A071DED3C0D', 60, '2027-01-03T12:34:27.264902+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'directories.update', '', X'00000000000000000000000000000000', 'directory', X'01A2DB8B3D0173C6AEC25B0A927493DC', NULL, NULL, 'field=scim_token', X'E807FBD9F3467B09EDA411E9F1510FDEE3CD4DD98389C0A8F976483BB57709CE', X'B40A5A05D2BC6D308C62FBC1F2697985B52B0D013770321BA0BCF94C1821C8B6', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B4582766CABBEE71F3FD6B30F', 61, '2027-01-03T12:34:27.289197+00:00', X'01A2DB8B3D0173C6AEC25B0A927493DC', 'service_account', NULL, 'users.provision', '', X'00000000000000000000000000000000', 'user', X'FEB585782D6B4D96B8C67AFCEFA2F47C', NULL, NULL, 'field=provisioned_by_id', X'B40A5A05D2BC6D308C62FBC1F2697985B52B0D013770321BA0BCF94C1821C8B6', X'718288EAF1067F5A615071F5FC5DAEF9EC4BE81E80C41DC036FE7FEF01FB2988', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B45B5710995C86C42F8801A6E', 62, '2027-01-03T12:34:27.332042+00:00', X'01A2DB8B3D0173C6AEC25B0A927493DC', 'service_account', NULL, 'users.provision', '', X'00000000000000000000000000000000', 'user', X'46B0ACA873ED47BF9336F737DB469F8B', NULL, NULL, 'field=provisioned_by_id', X'718288EAF1067F5A615071F5FC5DAEF9EC4BE81E80C41DC036FE7FEF01FB2988', X'5034ABA8AF549BE7D6B476584C866C9DF45596B81321A64202221C117B36643C', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B45F276D986C04ECE692AD51B', 63, '2027-01-03T12:34:27.433755+00:00', X'01A2DB8B3D0173C6AEC25B0A927493DC', 'service_account', NULL, 'groups.create', '', X'00000000000000000000000000000000', 'group', X'01A2DB8B45F1747293DB2D0D5FA49A64', NULL, NULL, replace('added=2\nremoved=0\nadded_ids=46b0aca8-73ed-47bf-9336-f737db469f8b feb58578-2d6b-4d96-b8c6-7afcefa2f47c', '\n', char(10)), X'5034ABA8AF549BE7D6B476584C866C9DF45596B81321A64202221C117B36643C', X'897D831443BD5DA246D2193F291D83AE77CEA42696B83079F8D8D4578CFA7CCD', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B45FB735CB014B11D3F603108', 64, '2027-01-03T12:34:27.390692+00:00', X'01A2DB8B3D0173C6AEC25B0A927493DC', 'service_account', NULL, 'users.suspend', '', X'00000000000000000000000000000000', 'user', X'46B0ACA873ED47BF9336F737DB469F8B', NULL, NULL, '', X'897D831443BD5DA246D2193F291D83AE77CEA42696B83079F8D8D4578CFA7CCD', X'B8A920D9857B92C8966B01A07AFCA67864D8DC9796E1396BDF56CE0B36A9EB3E', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B461B7785ABA3C78306A80BE6', 65, '2027-01-03T12:34:27.448471+00:00', X'01A2DB8B3D0173C6AEC25B0A927493DC', 'service_account', NULL, 'members.create', '', X'01A2DB8B411D748ABAACE53FB487D02A', 'membership', X'FEB585782D6B4D96B8C67AFCEFA2F47C', NULL, NULL, 'roles=clerk', X'B8A920D9857B92C8966B01A07AFCA67864D8DC9796E1396BDF56CE0B36A9EB3E', X'53A063E09F4A3D0D4F437DFF72CA1D7B24C0DDA2DFD6B3C2C2B033007DA497C5', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B494970B29D6EA23E56081103', 66, '2027-01-03T12:34:28.284076+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'applications.update', '', X'01A2DB8B411D748ABAACE53FB487D02A', 'application', X'01A2DB8B417B7554AF1299DC07101909', NULL, NULL, replace('callback_hosts access_url\nsettings=callback_hosts access_url', '\n', char(10)), X'53A063E09F4A3D0D4F437DFF72CA1D7B24C0DDA2DFD6B3C2C2B033007DA497C5', X'A07D29763EB528C9E96A378E29C1CCADED8CDC1FCCDC5478392B3E705D861E44', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B499A7460BE29EF09C9C7D94A', 67, '2027-01-03T12:34:28.351869+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'applications.grant_access', '', X'01A2DB8B411D748ABAACE53FB487D02A', 'application_access', X'2E28AA8687A7414298DC83EB5968388B', NULL, NULL, replace('application=01a2db8b-417b-7554-af12-99dc07101909\nroles=editor', '\n', char(10)), X'A07D29763EB528C9E96A378E29C1CCADED8CDC1FCCDC5478392B3E705D861E44', X'ED8B73417E6EBB0CA306CA75592A2BBAC8D32E66C01F4F804BA03727E13D3286', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B4A0C74B3814BCDFAA26B6A52', 68, '2027-01-03T12:34:28.484710+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'invitations.create', '', X'01A0D88F2CDF72239A127478D6DCCECF', 'invitation', X'01A2DB8B4A057302AB4F0D3B3AC5C503', X'01A2DB8B4A057302AB4F0D3B3AC5C503', NULL, 'roles=user', X'ED8B73417E6EBB0CA306CA75592A2BBAC8D32E66C01F4F804BA03727E13D3286', X'5C83E42EA924822E63C3D58414C3F96FCA9377187537BD19F6502AA7C6C7D4BF', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B4B32729F93F583EEF4DB8088', 69, '2027-01-03T12:34:28.752579+00:00', X'3DF2FD786E134EA2AF6D84BA39CFD785', 'person', NULL, 'invitations.accept', '', X'01A0D88F2CDF72239A127478D6DCCECF', 'membership', X'3DF2FD786E134EA2AF6D84BA39CFD785', X'01A2DB8B4A057302AB4F0D3B3AC5C503', NULL, 'roles=user', X'5C83E42EA924822E63C3D58414C3F96FCA9377187537BD19F6502AA7C6C7D4BF', X'24DF6A572B910279DD0EF33D29E7C95F6BABD6F6A34789457B5243BDB1478868', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B4C1374639C0B386B5191A40B', 70, '2027-01-03T12:34:28.992904+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'applications.grant_access', '', X'01A0D88F2CDF72239A127478D6DCCECF', 'application_access', X'3DF2FD786E134EA2AF6D84BA39CFD785', NULL, NULL, replace('application=1059d4f8-5e36-87d6-a1da-dbdb90c15833\nroles=chief', '\n', char(10)), X'24DF6A572B910279DD0EF33D29E7C95F6BABD6F6A34789457B5243BDB1478868', X'0E44852819BD073349B4605F1D242C219B923B1CCCF4A531B40EA54F9EDA8231', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B4C37726099A67F1046E0503B', 71, '2027-01-03T12:34:29.041919+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'access_reviews.create', '', X'01A0D88F2CDF72239A127478D6DCCECF', 'organisation', X'01A0D88F2CDF72239A127478D6DCCECF', NULL, NULL, 'review=01a2db8b-4c35-734a-9ac0-e48014a48a7c', X'0E44852819BD073349B4605F1D242C219B923B1CCCF4A531B40EA54F9EDA8231', X'5B4B78CD5C49AFB1AC5A35F39F622B51AAEE1770B5A5F58CD741C769AADDC84A', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B4D3877EDA5D4DF857A9D91D4', 72, '2027-01-03T12:34:29.283607+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'access_reviews.decide', '', X'01A0D88F2CDF72239A127478D6DCCECF', 'membership', X'3DF2FD786E134EA2AF6D84BA39CFD785', NULL, NULL, replace('review=01a2db8b-4c35-734a-9ac0-e48014a48a7c\ndecision=keep', '\n', char(10)), X'5B4B78CD5C49AFB1AC5A35F39F622B51AAEE1770B5A5F58CD741C769AADDC84A', X'79286C898CB20838FD7D1FC43A39173A43D8ECAF0EFE7394F6088E57DA6ED32C', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B4D5670E488C551629FF2454F', 73, '2027-01-03T12:34:29.329332+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'access_reviews.close', '', X'01A0D88F2CDF72239A127478D6DCCECF', 'organisation', X'01A0D88F2CDF72239A127478D6DCCECF', NULL, NULL, 'review=01a2db8b-4c35-734a-9ac0-e48014a48a7c', X'79286C898CB20838FD7D1FC43A39173A43D8ECAF0EFE7394F6088E57DA6ED32C', X'C386713477F743F2D37A2633164ACFD5CC670D5ECB59F3E8C60FF623954B6D86', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B4DAC735BBBAE8A41C355D8AC', 74, '2027-01-03T12:34:29.416504+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'access_reviews.create', '', X'01A0D88F2CDF72239A127478D6DCCECF', 'organisation', X'01A0D88F2CDF72239A127478D6DCCECF', NULL, NULL, 'review=01a2db8b-4dab-7500-ae4a-58fafa5c8a13', X'C386713477F743F2D37A2633164ACFD5CC670D5ECB59F3E8C60FF623954B6D86', X'0DBA913255C143A6ED654CE9AFDE386B793C00D25E51B787C0BA36D8492CFDB6', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B4E2475F5B47528908E11BCC5', 75, '2027-01-03T12:34:29.498853+00:00', X'01A2DB8B3D0173C6AEC25B0A927493DC', 'service_account', NULL, 'users.provision', '', X'00000000000000000000000000000000', 'user', X'9D8AAD1E56584666B92E2A3D2ACCA4A4', NULL, NULL, 'field=provisioned_by_id', X'0DBA913255C143A6ED654CE9AFDE386B793C00D25E51B787C0BA36D8492CFDB6', X'CF7E0A7212031AEA5972F4CEE64878921E31AF8593F9A44C4C1C755BEC07B3EF', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B4E52749CB554A38AEA73EA3F', 76, '2027-01-03T12:34:29.541887+00:00', X'01A2DB8B3D0173C6AEC25B0A927493DC', 'service_account', NULL, 'users.suspend', '', X'00000000000000000000000000000000', 'user', X'9D8AAD1E56584666B92E2A3D2ACCA4A4', NULL, NULL, '', X'CF7E0A7212031AEA5972F4CEE64878921E31AF8593F9A44C4C1C755BEC07B3EF', X'F1AEE87268F28E2AFDF73CB05291D24E9828C17D50B7C5C0AFB54792DB67B327', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B4EB077528B8D32F4B5103E96', 77, '2027-01-03T12:34:29.661705+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'service_accounts.create', '', X'00000000000000000000000000000000', 'service_account', X'01A2DB8B4E9C731F94CA6136A7FC4173', NULL, NULL, replace('added_scopes=permissions.check\nworkload_issuer=kubernetes\nworkload_subject=system:serviceaccount:shop:billing', '\n', char(10)), X'F1AEE87268F28E2AFDF73CB05291D24E9828C17D50B7C5C0AFB54792DB67B327', X'821030941869D9B7EC24946460EED450FDD47D3B2065801496945442C028692A', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B4ECE720391677CA5FDD0DCE6', 78, '2027-01-03T12:34:29.686513+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'organisations.create', '', X'01A2DB8B4EC070E498553AFAB59A8355', 'organisation', X'01A2DB8B4EC070E498553AFAB59A8355', NULL, NULL, '', X'821030941869D9B7EC24946460EED450FDD47D3B2065801496945442C028692A', X'B82001B0A7A1B31BF25D1AB92B2E23EA5A4C0EEA58458053F9E7A2857E779D59', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B4ED27287B5DE22203A6AD735', 79, '2027-01-03T12:34:29.686513+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'members.create', '', X'01A2DB8B4EC070E498553AFAB59A8355', 'membership', X'01A0D88F298F754FBAF83AAABD4BFDB3', NULL, NULL, 'roles=owner', X'B82001B0A7A1B31BF25D1AB92B2E23EA5A4C0EEA58458053F9E7A2857E779D59', X'2107A054616A8E844DDB27B5D668D2354CDBBC527900EC86A3D4DBB54C6E0B9A', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B4F0771748F39FFBDDC00BD98', 80, '2027-01-03T12:34:29.749287+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'organisations.archive', '', X'01A2DB8B4EC070E498553AFAB59A8355', 'organisation', X'01A2DB8B4EC070E498553AFAB59A8355', NULL, NULL, '', X'2107A054616A8E844DDB27B5D668D2354CDBBC527900EC86A3D4DBB54C6E0B9A', X'82A8E4B354AC85F2DCC9965DFE8547D0A619227FDCA29608FC790441F14C7CA4', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B4F5E735AB7E2C7D17BEA3448', 81, '2027-01-03T12:34:29.844638+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'organisations.schedule_deletion', '', X'01A2DB8B4EC070E498553AFAB59A8355', 'organisation', X'01A2DB8B4EC070E498553AFAB59A8355', NULL, NULL, 'erase_accounts=true', X'82A8E4B354AC85F2DCC9965DFE8547D0A619227FDCA29608FC790441F14C7CA4', X'2077C4973171D03AB09DAC815C4C5F64D60B903916199F4C66D10C3B2783AD14', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B4F8571D28D67A9F718FEE2A7', 82, '2027-01-03T12:34:29.882236+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'organisations.create', '', X'01A2DB8B4F7E75019953B6508236BC3E', 'organisation', X'01A2DB8B4F7E75019953B6508236BC3E', NULL, NULL, '', X'2077C4973171D03AB09DAC815C4C5F64D60B903916199F4C66D10C3B2783AD14', X'AE042CCCB689D0BE7597316A61958D92EF46B82848ACD83AA1A7E002458998F2', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B4F88729B8C3596BF886D22CD', 83, '2027-01-03T12:34:29.882236+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'members.create', '', X'01A2DB8B4F7E75019953B6508236BC3E', 'membership', X'01A0D88F298F754FBAF83AAABD4BFDB3', NULL, NULL, 'roles=owner', X'AE042CCCB689D0BE7597316A61958D92EF46B82848ACD83AA1A7E002458998F2', X'3885F2878432052DE3F814C168CB94AE381D938A87188C2102FE68E40CCD9D12', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B4FB4701D8F2624575F777EDD', 84, '2027-01-03T12:34:29.914968+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'organisations.create', '', X'01A2DB8B4FAD7360917C4D0FA0514280', 'organisation', X'01A2DB8B4FAD7360917C4D0FA0514280', NULL, NULL, '', X'3885F2878432052DE3F814C168CB94AE381D938A87188C2102FE68E40CCD9D12', X'D8D8486C08049652B0C6CC44857089F2F908B1F15A23493859C5FA0C8C545C63', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B4FDE76FFA8835DAB6C647526', 85, '2027-01-03T12:34:29.977467+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'invitations.create', '', X'01A2DB8B4F7E75019953B6508236BC3E', 'invitation', X'01A2DB8B4FDC76A98510D18A2964B741', X'01A2DB8B4FDC76A98510D18A2964B741', NULL, 'roles=owner', X'D8D8486C08049652B0C6CC44857089F2F908B1F15A23493859C5FA0C8C545C63', X'71F1626C298399CD6DD9F5432E15E4AEAA919D08101309EBDF232857D3197CB8', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B50D070D9AA16D9D58192FD63', 86, '2027-01-03T12:34:30.200657+00:00', X'FED50C5159364FBCB1CE986BD303ACD6', 'person', NULL, 'invitations.accept', '', X'01A2DB8B4F7E75019953B6508236BC3E', 'membership', X'FED50C5159364FBCB1CE986BD303ACD6', X'01A2DB8B4FDC76A98510D18A2964B741', NULL, 'roles=owner', X'71F1626C298399CD6DD9F5432E15E4AEAA919D08101309EBDF232857D3197CB8', X'E05CEAA9EF8EC77790CD67E4D6D7DA15F7E78DDC0D819F6E077A06A7EC1B6349', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B518F77C19CFF252A7299F8E1', 87, '2027-01-03T12:34:30.401456+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'members.update', '', X'01A2DB8B4F7E75019953B6508236BC3E', 'membership', X'FED50C5159364FBCB1CE986BD303ACD6', NULL, NULL, replace('changed=attributes\nbefore=owner\nroles=owner', '\n', char(10)), X'E05CEAA9EF8EC77790CD67E4D6D7DA15F7E78DDC0D819F6E077A06A7EC1B6349', X'A2B417F874D9EAF68673383C5706BC83AE263BF35804494ECFA2F7D7E658499D', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B51C4764DAE8763850610AF7B', 88, '2027-01-03T12:34:30.440666+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'organisations.update', '', X'01A2DB8B4F7E75019953B6508236BC3E', 'organisation', X'01A2DB8B4F7E75019953B6508236BC3E', NULL, NULL, replace('attributes reserved_roles\nsettings=reserved_roles attributes\nroles=approver\nbefore=', '\n', char(10)), X'A2B417F874D9EAF68673383C5706BC83AE263BF35804494ECFA2F7D7E658499D', X'4D09103A9523A7183D1CB03AE0F640FE116A3FA2CCEDA197F1042737CE739269', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B51EB7580A87308B505B416AD', 89, '2027-01-03T12:34:30.498600+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'applications.create', '', X'00000000000000000000000000000000', 'application', X'01A2DB8B51E277FA8C78063F46F67E56', NULL, NULL, '', X'4D09103A9523A7183D1CB03AE0F640FE116A3FA2CCEDA197F1042737CE739269', X'94799629EF3EFF8D81DB7C8EFD107078CAC73B44BB5C07E47CCEBDA4A765E52B', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B520D768E8C23977714E5931E', 90, '2027-01-03T12:34:30.532481+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'roles.create', '', X'00000000000000000000000000000000', 'role', X'01A2DB8B520472E89DA3C3420FB84071', NULL, NULL, replace('key=head\npermissions=entries.read\ninvitable=false\ngiven_below=true\napplies_below=true', '\n', char(10)), X'94799629EF3EFF8D81DB7C8EFD107078CAC73B44BB5C07E47CCEBDA4A765E52B', X'DC5FB1188CB89BBA521D74CE09ED6D9ACE85A088F00091494C360B7E4DA97BA0', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B52387684AFB7547FCDDC7D46', 91, '2027-01-03T12:34:30.568594+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'applications.book', '', X'01A2DB8B4F7E75019953B6508236BC3E', 'application', X'01A2DB8B51E277FA8C78063F46F67E56', NULL, NULL, '', X'DC5FB1188CB89BBA521D74CE09ED6D9ACE85A088F00091494C360B7E4DA97BA0', X'501615C2DCAA46351072F40C5542B1699177824F15B51C669524D5E35AD05A12', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B525A71F294E5B18268871BAB', 92, '2027-01-03T12:34:30.601152+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'applications.grant_access', '', X'01A2DB8B4F7E75019953B6508236BC3E', 'application_access', X'FED50C5159364FBCB1CE986BD303ACD6', NULL, NULL, replace('application=01a2db8b-51e2-77fa-8c78-063f46f67e56\nroles=head', '\n', char(10)), X'501615C2DCAA46351072F40C5542B1699177824F15B51C669524D5E35AD05A12', X'4B1AD56835BFCA63A9A8F1783EBF42CFA3331F3B55E5D0A4567D756A577719E8', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B52947701B7EDCBEE2B98F324', 93, '2027-01-03T12:34:30.654271+00:00', X'FED50C5159364FBCB1CE986BD303ACD6', 'person', NULL, 'service_accounts.create', '', X'01A2DB8B4F7E75019953B6508236BC3E', 'service_account', X'01A2DB8B527C76D7B93E2CD92531D011', NULL, NULL, '', X'4B1AD56835BFCA63A9A8F1783EBF42CFA3331F3B55E5D0A4567D756A577719E8', X'B934601A7BED2D2135B6C954A1E2F9605338820B32D5C2E906C165EE489FA622', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B52B076A089F2112374C296EC', 94, '2027-01-03T12:34:30.682450+00:00', X'FED50C5159364FBCB1CE986BD303ACD6', 'person', NULL, 'members.create', '', X'01A2DB8B4F7E75019953B6508236BC3E', 'membership', X'01A2DB8B527C76D7B93E2CD92531D011', NULL, NULL, 'roles=user', X'B934601A7BED2D2135B6C954A1E2F9605338820B32D5C2E906C165EE489FA622', X'922EEDD86C970FFC92C2341E832705BA29EAEB97248E8F7A994EDED16F48B9A6', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B52D37331A3F519F35D07FE5C', 95, '2027-01-03T12:34:30.725375+00:00', X'FED50C5159364FBCB1CE986BD303ACD6', 'person', NULL, 'applications.grant_access', '', X'01A2DB8B4F7E75019953B6508236BC3E', 'application_access', X'01A2DB8B527C76D7B93E2CD92531D011', NULL, NULL, replace('application=01a2db8b-51e2-77fa-8c78-063f46f67e56\nroles=head', '\n', char(10)), X'922EEDD86C970FFC92C2341E832705BA29EAEB97248E8F7A994EDED16F48B9A6', X'66B58E6771A1690C97A83C751AAD4058B2DE3CF8A48B2B44170059D94A352E0D', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B52F6744F9786A7C75212D7AA', 96, '2027-01-03T12:34:30.762206+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'applications.create', '', X'00000000000000000000000000000000', 'application', X'01A2DB8B52EA70128B4F7AA35D67DE30', NULL, NULL, '', X'66B58E6771A1690C97A83C751AAD4058B2DE3CF8A48B2B44170059D94A352E0D', X'2FF0A6A6DE42F2C94A503BF4AF27C00B3412B596FD6BE90FEAF081F7DD1422FE', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B531976389A038D9248C8E84D', 97, '2027-01-03T12:34:30.791480+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'applications.grant_access', '', X'01A2DB8B4F7E75019953B6508236BC3E', 'application_access', X'FED50C5159364FBCB1CE986BD303ACD6', NULL, NULL, replace('application=01a2db8b-52ea-7012-8b4f-7aa35d67de30\nroles=user', '\n', char(10)), X'2FF0A6A6DE42F2C94A503BF4AF27C00B3412B596FD6BE90FEAF081F7DD1422FE', X'7AD290CE1111747E5CB38DA7DE253DA0FBD3E2F95CA7D494026AE5BB87A8F338', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B543D77109CEA768969C9BA46', 98, '2027-01-03T12:34:31.084274+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'social_providers.create', '', X'00000000000000000000000000000000', 'social_provider', X'01A2DB8B54267276809CD83DB127B748', NULL, NULL, '', X'7AD290CE1111747E5CB38DA7DE253DA0FBD3E2F95CA7D494026AE5BB87A8F338', X'D1779FD12DE148641B384D9B06CF46A10BF8FA29D36A34F7959E03F6440F39D5', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B545A7497B71BF093B2D65FA0', 99, '2027-01-03T12:34:31.125093+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'invitations.create', '', X'01A2DB8B4FAD7360917C4D0FA0514280', 'invitation', X'01A2DB8B545875EFAED1452766258D6A', X'01A2DB8B545875EFAED1452766258D6A', NULL, 'roles=user', X'D1779FD12DE148641B384D9B06CF46A10BF8FA29D36A34F7959E03F6440F39D5', X'980FB5B58C7856C52F7F8BE038727534FFD483A5EC4264E7DCCCDAAA7BE33EC7', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B553970AA827C42A2D80A51DC', 100, '2027-01-03T12:34:31.303857+00:00', X'CA14B019C97647E3ABC265EACE1B43EE', 'person', NULL, 'users.update', '', X'00000000000000000000000000000000', 'user', X'CA14B019C97647E3ABC265EACE1B43EE', NULL, NULL, replace('field=identity_linked\nlinked_identity=01a2db8b-54f9-7628-bd69-6321f51b26a2', '\n', char(10)), X'980FB5B58C7856C52F7F8BE038727534FFD483A5EC4264E7DCCCDAAA7BE33EC7', X'9F981BDFDB48121DAB3113D4093BF70E0A103FBDB57417F6BE9496A972BDF9BB', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B554970EEA5F9EDAC007F0365', 101, '2027-01-03T12:34:31.352199+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'invitations.create', '', X'01A2DB8B4FAD7360917C4D0FA0514280', 'invitation', X'01A2DB8B55427180BA9BEE5B7103ECCF', X'01A2DB8B55427180BA9BEE5B7103ECCF', NULL, 'roles=user', X'9F981BDFDB48121DAB3113D4093BF70E0A103FBDB57417F6BE9496A972BDF9BB', X'F6718F79052ED9C60CFC7792FF0F28BD63315E6C81228BDA4394C8298260CF59', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B562172CF8AD6584734F3AE81', 102, '2027-01-03T12:34:31.574732+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'organisations.create', '', X'01A2DB8B561A768BBBDF247CC9E5C683', 'organisation', X'01A2DB8B561A768BBBDF247CC9E5C683', NULL, NULL, '', X'F6718F79052ED9C60CFC7792FF0F28BD63315E6C81228BDA4394C8298260CF59', X'7F039DEAC894525251F7B6B505A032F33F082E05D847DB8DE5B756BC06B581C5', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B562672289952D5352F5E8E9C', 103, '2027-01-03T12:34:31.574732+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'members.create', '', X'01A2DB8B561A768BBBDF247CC9E5C683', 'membership', X'01A0D88F298F754FBAF83AAABD4BFDB3', NULL, NULL, 'roles=owner', X'7F039DEAC894525251F7B6B505A032F33F082E05D847DB8DE5B756BC06B581C5', X'5619967225360BD402195FD7A845AF53E9AA1200E1ABCA864B18407AF61C7D5D', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B564D72C4B4ABE819FA44B869', 104, '2027-01-03T12:34:31.625003+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'invitations.create', '', X'01A2DB8B561A768BBBDF247CC9E5C683', 'invitation', X'01A2DB8B564A7473A37D774270E9A8CF', X'01A2DB8B564A7473A37D774270E9A8CF', NULL, 'roles=admin', X'5619967225360BD402195FD7A845AF53E9AA1200E1ABCA864B18407AF61C7D5D', X'EA78163D74D7EA54E5962917156D9A97E008A4AC5FDAB0F70192CDB7C871F1A3', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B573C701488C24B8A3B6BCE41', 105, '2027-01-03T12:34:31.849904+00:00', X'91261C82ADC74E1DAE1DA1DB33CFB7B9', 'person', NULL, 'invitations.accept', '', X'01A2DB8B561A768BBBDF247CC9E5C683', 'membership', X'91261C82ADC74E1DAE1DA1DB33CFB7B9', X'01A2DB8B564A7473A37D774270E9A8CF', NULL, 'roles=admin', X'EA78163D74D7EA54E5962917156D9A97E008A4AC5FDAB0F70192CDB7C871F1A3', X'3B311CDD6F47AEC5098BBE8C10F7F9EA2B2EDA235FC0ABF089D626B20DEEB6C6', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B582673E3AFF47B01CCAEC522', 106, '2027-01-03T12:34:32.089986+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'organisations.suspend', '', X'01A2DB8B561A768BBBDF247CC9E5C683', 'organisation', X'01A2DB8B561A768BBBDF247CC9E5C683', NULL, NULL, '', X'3B311CDD6F47AEC5098BBE8C10F7F9EA2B2EDA235FC0ABF089D626B20DEEB6C6', X'E8B66ABF22466649416868636F5A90A5C573113F677BEDD1B1F52B922985C155', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B586876A99BCDF4CA5584C6F6', 107, '2027-01-03T12:34:32.139172+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'service_accounts.create', '', X'00000000000000000000000000000000', 'service_account', X'01A2DB8B584477A88D3EC4EA4797BC17', NULL, NULL, 'added_scopes=deliveries.read operations.manage templates.read', X'E8B66ABF22466649416868636F5A90A5C573113F677BEDD1B1F52B922985C155', X'604D6417521E3BCC82D06F7759ED2452A40E9F1ACAB3071CEA561BC3F768AC92', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B58A074D5BDDAE104C872A5B3', 108, '2027-01-03T12:34:32.210527+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'templates.update', '', X'01A2DB8B2DDF719BB0A085CC02B3CBD4', 'template', NULL, NULL, NULL, replace('template=invitation-new-user\nlanguage=en\nversion=1', '\n', char(10)), X'604D6417521E3BCC82D06F7759ED2452A40E9F1ACAB3071CEA561BC3F768AC92', X'9301C50D6B04C42EE6CE18A27C651D9E951F4629E3BD4360FB029242C4E490F8', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B58F8764BA8F412735F3A8338', 109, '2027-01-03T12:34:32.291345+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'senders.update', '', X'01A2DB8B2DDF719BB0A085CC02B3CBD4', 'sender', NULL, NULL, NULL, 'version=1', X'9301C50D6B04C42EE6CE18A27C651D9E951F4629E3BD4360FB029242C4E490F8', X'A3C69AD233F45C1389518CE18AD9B86F3455E897ABCF534A13D5D049CF0F82EA', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B593074B793AB5A46164F7F6E', 110, '2027-01-03T12:34:32.341773+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'suppressions.create', '', X'00000000000000000000000000000000', 'suppression', X'01A2DB8B590D74C48529B7688C918955', NULL, NULL, 'suppression_reason=manual', X'A3C69AD233F45C1389518CE18AD9B86F3455E897ABCF534A13D5D049CF0F82EA', X'D84212621CAF8CE6BAB2767DB3B60F0133FB7161CADA1954855DA0EB227D7FF5', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B594075BEA3DC35CF2999F563', 111, '2027-01-03T12:34:32.374957+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'invitations.create', '', X'01A2DB8B2E1576DCBA6B4A870F6F1726', 'invitation', X'01A2DB8B593D708885BFC4278AF52799', X'01A2DB8B593D708885BFC4278AF52799', NULL, 'roles=teacher', X'D84212621CAF8CE6BAB2767DB3B60F0133FB7161CADA1954855DA0EB227D7FF5', X'625EF0D8784C4D5D602F8914916CE89204E8DAD116B82F07DA00C724C7A4FF8E', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B599A7518B0AD661057C49C5D', 112, '2027-01-03T12:34:32.469185+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'invitations.create', '', X'01A2DB8B2E1576DCBA6B4A870F6F1726', 'invitation', X'01A2DB8B5998778D8F8D2FE053E4B1B2', X'01A2DB8B5998778D8F8D2FE053E4B1B2', NULL, 'roles=teacher', X'625EF0D8784C4D5D602F8914916CE89204E8DAD116B82F07DA00C724C7A4FF8E', X'E304F76A9C60832019960E2144DD2CEE5079FD2B60B9050A51443FA4296BB5D7', 1);
INSERT INTO audit_records VALUES (X'01A2DB8B627276E995523823F09A0894', NULL, '2027-01-03T12:34:34.724329+00:00', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'person', NULL, 'invitations.create', '', X'01A2DB8B2E1576DCBA6B4A870F6F1726', 'invitation', X'01A2DB8B626E7380B04AB8EAD37E1F9F', X'01A2DB8B626E7380B04AB8EAD37E1F9F', NULL, 'roles=teacher', NULL, NULL, 1);
INSERT INTO audit_chain VALUES (1, 112, X'E304F76A9C60832019960E2144DD2CEE5079FD2B60B9050A51443FA4296BB5D7');
INSERT INTO migrations VALUES (replace('-- Events on their way to the bus.\nCREATE TABLE outbox (\n    id uuid NOT NULL PRIMARY KEY,\n    routing_key text NOT NULL,\n    subject uuid NOT NULL,\n    payload bytea NOT NULL,\n    traceparent text,\n    created_at timestamptz NOT NULL,\n    available_at timestamptz NOT NULL,\n    attempts integer NOT NULL,\n    dead text,\n    must_arrive boolean NOT NULL,\n    queue text,\n    source text,\n    last_error text NOT NULL\n);\nCREATE INDEX outbox_due ON outbox (available_at, id) WHERE dead IS NULL;\n-- Since when the oldest waits.\nCREATE INDEX outbox_oldest ON outbox (created_at) WHERE dead IS NULL;\n\n-- Events that a consumer has handled.\nCREATE TABLE inbox (\n    consumer text NOT NULL,\n    event_id uuid NOT NULL,\n    handled_at timestamptz NOT NULL,\n    PRIMARY KEY (consumer, event_id)\n);\nCREATE INDEX inbox_handled_at ON inbox (handled_at);\n\n-- How often a consumer has tried an event.\nCREATE TABLE attempts (\n    consumer text NOT NULL,\n    event_id uuid NOT NULL,\n    attempts integer NOT NULL,\n    is_given_up boolean NOT NULL,\n    last_error text NOT NULL,\n    created_at timestamptz NOT NULL,\n    updated_at timestamptz NOT NULL,\n    PRIMARY KEY (consumer, event_id)\n);\nCREATE INDEX attempts_updated_at ON attempts (updated_at);\n\n-- Requests and their answers, for whoever repeats one.\nCREATE TABLE requests (\n    caller uuid NOT NULL,\n    request_id uuid NOT NULL,\n    method text NOT NULL,\n    fingerprint bytea NOT NULL,\n    answer bytea,\n    created_at timestamptz NOT NULL,\n    PRIMARY KEY (caller, request_id)\n);\nCREATE INDEX requests_created_at ON requests (created_at);\n\nCREATE INDEX outbox_ahead ON outbox (subject) WHERE dead IS NULL AND attempts = 0;\n\n-- The tree, with the platform at its top.\nCREATE TABLE organisations (\n    id uuid NOT NULL PRIMARY KEY,\n    parent_id uuid REFERENCES organisations (id),\n    depth integer NOT NULL,\n    root_id uuid NOT NULL,\n    display_name varchar(200) NOT NULL,\n    search_name bytea NOT NULL,\n    -- Its identifier in another system. It may be empty.\n    external_id varchar(64) NOT NULL DEFAULT '''',\n    archived_by uuid,\n    allowed_domains text NOT NULL DEFAULT '''',\n    approval_required boolean NOT NULL DEFAULT false,\n    default_role varchar(64) NOT NULL DEFAULT '''',\n    existing_account varchar(16) NOT NULL DEFAULT ''inherit'',\n    version integer NOT NULL,\n    created_at timestamptz NOT NULL,\n    updated_at timestamptz NOT NULL\n);\n-- The children of a node, page by page: by age and by name.\nCREATE INDEX organisations_parent ON organisations (parent_id, id);\nCREATE INDEX organisations_name ON organisations (parent_id, search_name, id);\n-- Across the tree.\nCREATE INDEX organisations_by_name ON organisations (search_name, id);\nCREATE UNIQUE INDEX organisations_external_id ON organisations (root_id, external_id)\n    WHERE external_id <> '''';\n\nCREATE TABLE organisation_ancestors (\n    organisation_id uuid NOT NULL REFERENCES organisations (id),\n    ancestor_id uuid NOT NULL,\n    distance integer NOT NULL,\n    PRIMARY KEY (organisation_id, ancestor_id)\n);\n-- The subtree of a node.\nCREATE INDEX organisation_ancestors_ancestor ON organisation_ancestors (ancestor_id, organisation_id);\n\n-- The words of their names and external identifiers, to search by.\nCREATE TABLE organisation_words (\n    word bytea NOT NULL,\n    organisation_id uuid NOT NULL REFERENCES organisations (id) ON DELETE CASCADE,\n    PRIMARY KEY (word, organisation_id)\n);\nCREATE INDEX organisation_words_organisation ON organisation_words (organisation_id);\n\n-- What the identity service owns, copied so that a list of members is one query.\nCREATE TABLE people (\n    user_id uuid NOT NULL PRIMARY KEY,\n    email varchar(254) NOT NULL,\n    search_email bytea NOT NULL,\n    display_name varchar(200) NOT NULL,\n    -- The time at which the identity service had this name and address. An older copy never replaces a newer one.\n    as_of timestamptz NOT NULL,\n    is_suspended boolean NOT NULL DEFAULT false,\n    -- The time of the account change that is_suspended comes from. Access tokens say nothing about it.\n    suspension_as_of timestamptz\n);\nCREATE INDEX people_email ON people (email);\nCREATE INDEX people_search_email ON people (search_email);\n\n-- The words of their names, to search by.\nCREATE TABLE person_words (\n    word bytea NOT NULL,\n    user_id uuid NOT NULL REFERENCES people (user_id) ON DELETE CASCADE,\n    PRIMARY KEY (word, user_id)\n);\nCREATE INDEX person_words_user ON person_words (user_id);\n\nCREATE TABLE roles (\n    id uuid NOT NULL PRIMARY KEY,\n    owner_id uuid NOT NULL,\n    is_application_role boolean NOT NULL,\n    key varchar(64) NOT NULL,\n    folded_key varchar(64) NOT NULL,\n    display_name varchar(200) NOT NULL,\n    permissions bigint NOT NULL,\n    -- Permissions that an application has defined for its own role, separated by spaces.\n    application_permissions text NOT NULL DEFAULT '''',\n    invitable boolean NOT NULL,\n    version integer NOT NULL,\n    created_at timestamptz NOT NULL,\n    updated_at timestamptz NOT NULL\n);\nCREATE UNIQUE INDEX roles_key ON roles (owner_id, folded_key);\nCREATE INDEX roles_owner ON roles (owner_id, id);\n\nCREATE TABLE memberships (\n    subject_id uuid NOT NULL,\n    organisation_id uuid NOT NULL REFERENCES organisations (id),\n    id uuid NOT NULL,\n    search_name bytea NOT NULL,\n    state varchar(16) NOT NULL DEFAULT ''active'',\n    -- The account itself is suspended, at the identity service.\n    is_account_suspended boolean NOT NULL DEFAULT false,\n    is_service_account boolean NOT NULL DEFAULT false,\n    valid_from timestamptz,\n    expires_at timestamptz,\n    next_change_at timestamptz,\n    version integer NOT NULL DEFAULT 1,\n    created_at timestamptz NOT NULL,\n    -- It serves the list of a subject''s memberships, too. With an index of its own for that PostgreSQL\n    -- looked for one membership there, and read all that the subject has.\n    PRIMARY KEY (subject_id, organisation_id)\n);\n-- The members of an organisation, page by page: by age and by name.\nCREATE UNIQUE INDEX memberships_organisation ON memberships (organisation_id, id);\nCREATE INDEX memberships_name ON memberships (organisation_id, search_name, id);\n-- The few who are suspended, and those whose time is not without bounds.\nCREATE INDEX memberships_suspended ON memberships (organisation_id, id)\n    WHERE state = ''suspended'' OR is_account_suspended;\nCREATE INDEX memberships_suspended_name ON memberships (organisation_id, search_name, id)\n    WHERE state = ''suspended'' OR is_account_suspended;\nCREATE INDEX memberships_bounded ON memberships (organisation_id, id) WHERE next_change_at IS NOT NULL;\nCREATE INDEX memberships_bounded_name ON memberships (organisation_id, search_name, id)\n    WHERE next_change_at IS NOT NULL;\nCREATE INDEX memberships_due ON memberships (next_change_at) WHERE next_change_at IS NOT NULL;\n\nCREATE TABLE membership_roles (\n    subject_id uuid NOT NULL,\n    organisation_id uuid NOT NULL,\n    -- A role is not deleted while it is held.\n    role_id uuid NOT NULL REFERENCES roles (id) ON DELETE RESTRICT,\n    PRIMARY KEY (subject_id, organisation_id, role_id),\n    FOREIGN KEY (subject_id, organisation_id)\n        REFERENCES memberships (subject_id, organisation_id) ON DELETE CASCADE\n);\n-- Who holds a role, at one organisation or at all.\nCREATE INDEX membership_roles_holders ON membership_roles (role_id, organisation_id);\n\nCREATE TABLE applications (\n    id uuid NOT NULL PRIMARY KEY,\n    organisation_id uuid NOT NULL REFERENCES organisations (id),\n    display_name varchar(200) NOT NULL,\n    redirect_urls text NOT NULL,\n    callback_hosts text NOT NULL,\n    default_role_id uuid NOT NULL REFERENCES roles (id),\n    assign_on_invite boolean NOT NULL,\n    secret_generation integer NOT NULL,\n    -- How the application signs people in with OpenID Connect.\n    is_public boolean NOT NULL,\n    is_open boolean NOT NULL,\n    is_organisation_needed boolean NOT NULL,\n    logout_urls text NOT NULL,\n    initiate_login_url text NOT NULL,\n    backchannel_logout_url text NOT NULL,\n    id_token_algorithm varchar(8) NOT NULL,\n    scopes text NOT NULL,\n    client_secret_hash bytea,\n    earlier_client_secret_hash bytea,\n    earlier_client_secret_expires_at timestamptz,\n    version integer NOT NULL,\n    created_at timestamptz NOT NULL,\n    updated_at timestamptz NOT NULL\n);\nCREATE INDEX applications_organisation ON applications (organisation_id, id);\n\nCREATE TABLE application_access (\n    subject_id uuid NOT NULL,\n    organisation_id uuid NOT NULL,\n    application_id uuid NOT NULL REFERENCES applications (id) ON DELETE CASCADE,\n    role_id uuid NOT NULL REFERENCES roles (id) ON DELETE RESTRICT,\n    created_at timestamptz NOT NULL,\n    PRIMARY KEY (subject_id, organisation_id, application_id, role_id),\n    -- Whoever leaves an organisation leaves its applications.\n    FOREIGN KEY (subject_id, organisation_id)\n        REFERENCES memberships (subject_id, organisation_id) ON DELETE CASCADE\n);\nCREATE INDEX application_access_users\n    ON application_access (application_id, organisation_id, subject_id);\nCREATE INDEX application_access_role ON application_access (role_id);\n\nCREATE TABLE invitations (\n    id uuid NOT NULL PRIMARY KEY,\n    organisation_id uuid NOT NULL REFERENCES organisations (id),\n    email varchar(254) NOT NULL,\n    display_name varchar(200) NOT NULL,\n    first_name varchar(200) NOT NULL DEFAULT '''',\n    last_name varchar(200) NOT NULL DEFAULT '''',\n    search_name bytea NOT NULL,\n    institution varchar(200) NOT NULL DEFAULT '''',\n    locale varchar(35) NOT NULL,\n    roles text NOT NULL,\n    application_id uuid,\n    membership_valid_from timestamptz,\n    membership_expires_at timestamptz,\n    personal_message text NOT NULL DEFAULT '''',\n    source_id varchar(200) NOT NULL DEFAULT '''',\n    callback_url text NOT NULL DEFAULT '''',\n    inviter_id uuid NOT NULL,\n    inviter_kind varchar(16) NOT NULL,\n    invitee_id uuid NOT NULL,\n    state varchar(16) NOT NULL,\n    issue integer NOT NULL,\n    access_request_id uuid,\n    -- How its newest mail fares.\n    delivery_state varchar(16),\n    delivery_reason varchar(64) NOT NULL DEFAULT '''',\n    delivery_changed_at timestamptz,\n    delivery_version integer NOT NULL DEFAULT 0,\n    version integer NOT NULL DEFAULT 1,\n    remind_at timestamptz,\n    expires_at timestamptz NOT NULL,\n    created_at timestamptz NOT NULL,\n    updated_at timestamptz NOT NULL,\n    deleted_at timestamptz\n);\n-- At most one pending invitation for an organisation and address.\nCREATE UNIQUE INDEX invitations_one_pending ON invitations (organisation_id, email)\n    WHERE state = ''pending'';\nCREATE INDEX invitations_expiry ON invitations (expires_at) WHERE state = ''pending'';\nCREATE INDEX invitations_reminder ON invitations (remind_at) WHERE state = ''pending'';\n-- Each list begins where what it looks for lies, instead of reading past what others have.\nCREATE INDEX invitations_organisation ON invitations (organisation_id, id);\nCREATE INDEX invitations_email ON invitations (organisation_id, email, id);\nCREATE INDEX invitations_inviter ON invitations (inviter_id, id);\nCREATE INDEX invitations_invitee ON invitations (invitee_id, id);\nCREATE INDEX invitations_waiting ON invitations (organisation_id, id) WHERE state = ''pending'';\nCREATE INDEX invitations_name ON invitations (organisation_id, search_name, id)\n    WHERE state = ''pending'';\nCREATE INDEX invitations_settled ON invitations (organisation_id, state, id) WHERE state <> ''pending'';\n-- The rarer comes first: in a subtree, too, what has a source is found by it.\nCREATE INDEX invitations_source ON invitations (source_id, organisation_id, id) WHERE source_id <> '''';\nCREATE INDEX invitations_application ON invitations (application_id, organisation_id, id)\n    WHERE application_id IS NOT NULL;\n-- Those for which nobody was reached are few, and looked for.\nCREATE INDEX invitations_undelivered ON invitations (organisation_id, delivery_state, id)\n    WHERE delivery_state <> ''queued'' AND delivery_state <> ''sent'';\n\n-- The words of the invitee''s name, and the whole address.\nCREATE TABLE invitation_words (\n    organisation_id uuid NOT NULL,\n    word bytea NOT NULL,\n    invitation_id uuid NOT NULL REFERENCES invitations (id) ON DELETE CASCADE,\n    PRIMARY KEY (organisation_id, word, invitation_id)\n);\nCREATE INDEX invitation_words_invitation ON invitation_words (invitation_id);\n\n-- Files with people to invite. They are deleted after 30 days.\nCREATE TABLE invitation_imports (\n    id uuid NOT NULL PRIMARY KEY,\n    organisation_id uuid NOT NULL REFERENCES organisations (id),\n    file_name varchar(200) NOT NULL,\n    state varchar(16) NOT NULL,\n    stop_reason varchar(64) NOT NULL,\n    inviter_id uuid NOT NULL,\n    inviter_kind varchar(16) NOT NULL,\n    ignored_columns text NOT NULL,\n    unchecked_rows integer NOT NULL,\n    invitable_rows integer NOT NULL,\n    invited_rows integer NOT NULL,\n    existing_rows integer NOT NULL,\n    differing_rows integer NOT NULL,\n    refused_rows integer NOT NULL,\n    -- The number of batches that were begun, and when the next one is due.\n    batches integer NOT NULL,\n    next_batch_at timestamptz,\n    paused_until timestamptz,\n    created_at timestamptz NOT NULL,\n    expires_at timestamptz NOT NULL\n);\nCREATE INDEX invitation_imports_organisation ON invitation_imports (organisation_id, id);\nCREATE INDEX invitation_imports_due ON invitation_imports (next_batch_at) WHERE next_batch_at IS NOT NULL;\nCREATE INDEX invitation_imports_expiry ON invitation_imports (expires_at);\n\nCREATE TABLE invitation_import_rows (\n    id uuid NOT NULL PRIMARY KEY,\n    import_id uuid NOT NULL REFERENCES invitation_imports (id) ON DELETE CASCADE,\n    line integer NOT NULL,\n    email text NOT NULL,\n    display_name text NOT NULL,\n    -- The invitation that the row describes, as a protobuf message.\n    content bytea NOT NULL,\n    state varchar(16) NOT NULL,\n    invitation_id uuid,\n    reason varchar(64) NOT NULL,\n    wrong_column varchar(32) NOT NULL,\n    message text NOT NULL\n);\nCREATE INDEX invitation_import_rows_file ON invitation_import_rows (import_id, id);\nCREATE INDEX invitation_import_rows_state ON invitation_import_rows (import_id, state, id);\n\nCREATE TABLE access_requests (\n    id uuid NOT NULL PRIMARY KEY,\n    organisation_id uuid NOT NULL REFERENCES organisations (id),\n    requester_id uuid NOT NULL,\n    -- Who asked for it, if it was not the requester.\n    proposed_by uuid,\n    roles text NOT NULL,\n    application_id uuid,\n    invitation_id uuid,\n    target varchar(128) NOT NULL,\n    reason text NOT NULL,\n    state varchar(16) NOT NULL,\n    overdue boolean NOT NULL,\n    no_approvers boolean NOT NULL,\n    decided_by uuid,\n    decision_reason text NOT NULL,\n    created_at timestamptz NOT NULL,\n    remind_at timestamptz NOT NULL,\n    due_at timestamptz NOT NULL,\n    expires_at timestamptz NOT NULL,\n    decided_at timestamptz,\n    next_change_at timestamptz\n);\n-- Nobody asks twice for the same at the same time.\nCREATE UNIQUE INDEX access_requests_one_pending\n    ON access_requests (requester_id, organisation_id, target) WHERE state = ''pending'';\nCREATE INDEX access_requests_organisation ON access_requests (organisation_id, id);\nCREATE INDEX access_requests_pending ON access_requests (organisation_id, id)\n    WHERE next_change_at IS NOT NULL;\nCREATE INDEX access_requests_requester ON access_requests (requester_id, id);\nCREATE INDEX access_requests_application ON access_requests (application_id, id)\n    WHERE application_id IS NOT NULL;\nCREATE INDEX access_requests_due ON access_requests (next_change_at) WHERE next_change_at IS NOT NULL;\n\n-- The history. It refers to nothing, so that it outlives what it tells of.\nCREATE TABLE audit_records (\n    id uuid NOT NULL PRIMARY KEY,\n    sequence bigint,\n    at timestamptz NOT NULL,\n    actor_id uuid,\n    actor_kind varchar(16) NOT NULL,\n    on_behalf_of uuid,\n    action varchar(64) NOT NULL,\n    refusal varchar(64) NOT NULL,\n    organisation_id uuid,\n    target_kind varchar(32) NOT NULL,\n    target_id uuid,\n    invitation_id uuid,\n    access_request_id uuid,\n    details text NOT NULL,\n    previous_hash bytea,\n    hash bytea\n);\nCREATE UNIQUE INDEX audit_records_chain ON audit_records (sequence);\nCREATE INDEX audit_records_waiting ON audit_records (id) WHERE sequence IS NULL;\nCREATE INDEX audit_records_organisation ON audit_records (organisation_id, id);\nCREATE INDEX audit_records_actor ON audit_records (actor_id, id);\nCREATE INDEX audit_records_target ON audit_records (target_id, id);\nCREATE INDEX audit_records_invitation ON audit_records (invitation_id, id);\nCREATE INDEX audit_records_access_request ON audit_records (access_request_id, id)\n    WHERE access_request_id IS NOT NULL;\nCREATE INDEX audit_records_refused ON audit_records (id) WHERE refusal <> '''';\n\n-- The head of the history''s chain of hashes: one row.\nCREATE TABLE audit_chain (\n    id integer NOT NULL PRIMARY KEY,\n    sequence bigint NOT NULL,\n    hash bytea NOT NULL\n);\n', '\n', char(10)));
INSERT INTO logos VALUES (X'01A2DB8B3CC571638B2470A58ECDCE22', X'89504E470D0A1A0A0000000D4948445200000060000000600103000000D856E57B00000006504C5445FFFFFF0B5D4BB78C879E000001644944415478DA9DD4416EDB400C05D027C640BC08502FB3AB6F12E726B9897D341DA137A88FA0A510A8FA5D8C6CC5699B041D40C07CF17FCE901C92FF5D4FF3BABF4F86D5905C4D5D92F42BABF10A8FF0B08017B85BBE46EF7A45D79487559F0C14DB66D952EC1AD850EC71A2A88B72F193647E4A725217CF1C94BA80BDB2C17CC66EFD0F753993ADB2C33460A3EC57D23BCD01E388EED642920CF74972BAD574304C7078E7ED2D2838CFB0FF80B6813EB0FB37AD25976392E196B65DF7DB822C35FAE05098397F8136317C8136327E421B313061FCC4DB0D3833434DAB61C941D7AFB4BEF6819AE1E111CE8DB6DBACCFDD318E495F819313FA5A1EF84BE31D33DF27C353D25C3FB656507AF614CD32F7744DF43DBF92E467267CCBB246D5F2D272F42EB86B4083726DCAB3920BE8DD5D1BCCB3BAF49F504B0599A9A54E4C94CBA923C56B033F96AB2F9EDD5D9BF7D9124492E96FF3E075D1FF39436EA7CBCDDCF97CFD065FD4A57F02AB8C0A0000000049454E44AE426082');
INSERT INTO directories VALUES (X'01A2DB8B3D0173C6AEC25B0A927493DC', 3, 'staff.example', 'Entra', NULL, 0, NULL);
INSERT INTO formats VALUES (2, replace('-- Each column has a constant default or none, so no row is rewritten. The table is locked for a moment.\n\n-- True if the organisations below can see and use the application.\nALTER TABLE applications ADD COLUMN for_organisations_below boolean NOT NULL DEFAULT true;\n\n-- The form of an application''s tokens, and the application that its access tokens are for. Null means itself.\nALTER TABLE applications ADD COLUMN has_id_token_claims boolean NOT NULL DEFAULT false;\nALTER TABLE applications ADD COLUMN has_jwt_access_tokens boolean NOT NULL DEFAULT false;\nALTER TABLE applications ADD COLUMN api_application_id uuid;\n\n-- True if everybody can create an account on the sign-in page of the application.\nALTER TABLE applications ADD COLUMN has_registration boolean NOT NULL DEFAULT false;\n\n-- The keys of the roles in its application that an invitation offers.\nALTER TABLE invitations ADD COLUMN application_roles text NOT NULL DEFAULT '''';\n\n-- The fields that invitations must have, and the text for links that do not work.\nALTER TABLE organisations ADD COLUMN required_fields varchar(64) NOT NULL DEFAULT '''';\nALTER TABLE organisations ADD COLUMN help_text text NOT NULL DEFAULT '''';\n\n-- True if the organisations below can give this role of an application. Null means: only while it is the default\n-- role.\nALTER TABLE roles ADD COLUMN given_below boolean;\n\n-- The invitations whose newest mail has not gone out. Building the index locks the table for writing: about a second\n-- for a million invitations.\nCREATE INDEX invitations_unsent ON invitations (updated_at) WHERE state = ''pending'' AND delivery_state = ''queued'';\n\n-- The parts of an uploaded file that were left out: the first lines without a person, their number, and the first\n-- unknown languages.\nALTER TABLE invitation_imports ADD COLUMN skipped_lines text NOT NULL DEFAULT '''';\nALTER TABLE invitation_imports ADD COLUMN skipped_line_count integer NOT NULL DEFAULT 0;\nALTER TABLE invitation_imports ADD COLUMN unknown_languages text NOT NULL DEFAULT '''';\n\n-- The keys of the roles that a checked row gives, and true if a person must confirm them.\nALTER TABLE invitation_import_rows ADD COLUMN roles text NOT NULL DEFAULT '''';\nALTER TABLE invitation_import_rows ADD COLUMN needs_confirmation boolean NOT NULL DEFAULT false;\n\n-- The name of the row''s organisation. Empty for the organisation of the import.\nALTER TABLE invitation_import_rows ADD COLUMN organisation_name text NOT NULL DEFAULT '''';\n\n-- The look of an organisation, and the hours for which its links work. Empty texts and 0 are inherited.\nALTER TABLE organisations ADD COLUMN colour varchar(7) NOT NULL DEFAULT '''';\nALTER TABLE organisations ADD COLUMN time_zone varchar(64) NOT NULL DEFAULT '''';\nALTER TABLE organisations ADD COLUMN logo_id uuid;\nALTER TABLE organisations ADD COLUMN life_hours integer NOT NULL DEFAULT 0;\n\n-- Each new logo has a new identifier, so that browsers can keep it.\nCREATE TABLE logos (\n    id uuid NOT NULL PRIMARY KEY,\n    png bytea NOT NULL\n);\n\n-- Memberships that somebody has removed. They are kept for a day, so that the removal can be undone.\nCREATE TABLE removals (\n    subject_id uuid NOT NULL,\n    organisation_id uuid NOT NULL,\n    state varchar(16) NOT NULL,\n    is_service_account boolean NOT NULL,\n    roles text NOT NULL,\n    application_roles text NOT NULL,\n    valid_from timestamptz,\n    expires_at timestamptz,\n    joined_at timestamptz NOT NULL,\n    removed_by uuid NOT NULL,\n    removed_at timestamptz NOT NULL,\n    PRIMARY KEY (subject_id, organisation_id)\n);\n\n-- The rules for sign-in, as levels: 0 inherits, 1 is the loosest. An exception may be looser than the inherited rule.\nALTER TABLE organisations ADD COLUMN sign_in_factor integer NOT NULL DEFAULT 0;\nALTER TABLE organisations ADD COLUMN is_factor_exception boolean NOT NULL DEFAULT false;\nALTER TABLE organisations ADD COLUMN phone_number integer NOT NULL DEFAULT 0;\nALTER TABLE organisations ADD COLUMN is_phone_exception boolean NOT NULL DEFAULT false;\n\n-- E.164; empty if the inviter has named none.\nALTER TABLE invitations ADD COLUMN phone varchar(16) NOT NULL DEFAULT '''';\n\n-- The rule for password accounts, as a level like those for sign-in.\nALTER TABLE organisations ADD COLUMN password_accounts integer NOT NULL DEFAULT 0;\nALTER TABLE organisations ADD COLUMN is_password_exception boolean NOT NULL DEFAULT false;\n\n-- True if people of a directory can create an account. It is false while everybody can.\nALTER TABLE applications ADD COLUMN has_directory_registration boolean NOT NULL DEFAULT false;\n\n-- A copy of the domains of the identity service''s directories, separated by spaces. A deleted directory has none.\nCREATE TABLE directories (\n    id uuid NOT NULL PRIMARY KEY,\n    version integer NOT NULL,\n    domains text NOT NULL\n);\n\n-- The URL that is called when the access of people has changed; empty for none.\nALTER TABLE applications ADD COLUMN access_url text NOT NULL DEFAULT '''';\n', '\n', char(10)), '0.5.0+cb3d498', 1);
INSERT INTO formats VALUES (3, replace('-- Each column has a constant default or none, so no row is rewritten. Altered tables are locked, also for reading,\n-- until the indexes at the end are built: about three seconds for a million members.\n\n-- True if the person was added without being asked, by a caller who managed none of their organisations.\nALTER TABLE memberships ADD COLUMN lacks_consent boolean NOT NULL DEFAULT false;\nALTER TABLE removals ADD COLUMN lacks_consent boolean NOT NULL DEFAULT false;\n\n-- The levels of the sign-in policy that a manager from above has set. 0 if none is known to have done so.\nALTER TABLE organisations ADD COLUMN minimum_factor integer NOT NULL DEFAULT 0;\nALTER TABLE organisations ADD COLUMN minimum_phone integer NOT NULL DEFAULT 0;\nALTER TABLE organisations ADD COLUMN minimum_passwords integer NOT NULL DEFAULT 0;\n\n-- The last time at which the registration was closed. Earlier sign-ups no longer count as consent.\nALTER TABLE applications ADD COLUMN registration_closed_at timestamptz;\n\n-- Removed applications, until their last access callback is delivered or dead-lettered.\nCREATE TABLE removed_applications (\n    id uuid NOT NULL PRIMARY KEY,\n    organisation_id uuid NOT NULL,\n    access_url text NOT NULL,\n    secret_generation integer NOT NULL,\n    chosen_callback_secret bytea,\n    removed_at timestamptz NOT NULL\n);\n\n-- The event that asked for the mail of an issue, and the next time to reconcile a mail that is still queued.\nALTER TABLE invitations ADD COLUMN mail_event_id uuid;\nALTER TABLE invitations ADD COLUMN mail_event_issue integer NOT NULL DEFAULT 0;\nALTER TABLE invitations ADD COLUMN reconcile_at timestamptz;\n\n-- The names of a role that refuses a row, and of the organisation that alone can grant it.\nALTER TABLE invitation_import_rows ADD COLUMN reserved_role text NOT NULL DEFAULT '''';\nALTER TABLE invitation_import_rows ADD COLUMN reserved_for text NOT NULL DEFAULT '''';\n\n-- The notices about an imported file, and the time zone in which the days of a row were read.\nALTER TABLE invitation_imports ADD COLUMN notices bytea;\nALTER TABLE invitation_import_rows ADD COLUMN time_zone text NOT NULL DEFAULT '''';\n\n-- True if replies to invitation emails go to the inviter.\nALTER TABLE organisations ADD COLUMN reply_to_inviter boolean NOT NULL DEFAULT false;\n\n-- The day of a person''s last sign-in, the day since which sign-ins would be known, and whether they have MFA. A timer\n-- reads them from the identity service, the oldest copy first. Building the index locks the table for writing.\nALTER TABLE people ADD COLUMN last_sign_in_on timestamptz;\nALTER TABLE people ADD COLUMN observed_since timestamptz;\nALTER TABLE people ADD COLUMN has_mfa boolean;\nALTER TABLE people ADD COLUMN sign_in_as_of timestamptz NOT NULL DEFAULT ''1970-01-01T00:00:00+00:00'';\nCREATE INDEX people_sign_in_as_of ON people (sign_in_as_of);\n\n-- The last results of each application''s webhooks, for metrics and `usher doctor`. A row outlives its application.\nCREATE TABLE webhook_endpoints (\n    application_id uuid NOT NULL,\n    queue text NOT NULL,\n    root_id uuid NOT NULL,\n    attempted_at timestamptz NOT NULL,\n    delivered_at timestamptz,\n    failing_since timestamptz,\n    error text NOT NULL,\n    PRIMARY KEY (application_id, queue)\n);\n\n-- True for the words of earlier releases, which a timer replaces.\nALTER TABLE person_words ADD COLUMN is_stale boolean NOT NULL DEFAULT true;\nCREATE INDEX person_words_stale ON person_words (user_id) WHERE is_stale;\nALTER TABLE organisation_words ADD COLUMN is_stale boolean NOT NULL DEFAULT true;\nCREATE INDEX organisation_words_stale ON organisation_words (organisation_id) WHERE is_stale;\nALTER TABLE invitation_words ADD COLUMN is_stale boolean NOT NULL DEFAULT true;\nCREATE INDEX invitation_words_stale ON invitation_words (invitation_id) WHERE is_stale;\n\n-- The order by last name. A timer sets the keys that earlier releases leave out, and clears those of names that they\n-- erase.\nALTER TABLE memberships ADD COLUMN last_name_key bytea NOT NULL DEFAULT '''';\nCREATE INDEX memberships_last_name ON memberships (organisation_id, last_name_key, id);\nCREATE INDEX memberships_stale ON memberships (id) WHERE (length(last_name_key) = 0) <> (length(search_name) = 0);\nALTER TABLE invitations ADD COLUMN last_name_key bytea NOT NULL DEFAULT '''';\nCREATE INDEX invitations_last_name ON invitations (organisation_id, last_name_key, id) WHERE state = ''pending'';\nCREATE INDEX invitations_stale ON invitations (id) WHERE (length(last_name_key) = 0) <> (length(search_name) = 0);\n\n-- The webhooks whose last attempt has failed, each with its event. A row outlives its application.\nCREATE TABLE failed_callbacks (\n    id uuid NOT NULL PRIMARY KEY,\n    application_id uuid NOT NULL,\n    kind text NOT NULL,\n    user_id uuid,\n    invitation_id uuid,\n    queue text NOT NULL,\n    routing_key text NOT NULL,\n    payload bytea NOT NULL,\n    attempts integer NOT NULL,\n    error text NOT NULL,\n    created_at timestamptz NOT NULL,\n    failed_at timestamptz NOT NULL,\n    is_resent boolean NOT NULL DEFAULT false\n);\nCREATE INDEX failed_callbacks_application ON failed_callbacks (application_id, id);\nCREATE INDEX failed_callbacks_failed_at ON failed_callbacks (failed_at);\n\n-- The time of a membership''s last change. Null until this release has changed it.\nALTER TABLE memberships ADD COLUMN updated_at timestamptz;\n\n-- The change feed. Its queue has a file for each engine, because the engine numbers its rows.\nCREATE TABLE feed_entries (\n    sequence bigint NOT NULL PRIMARY KEY,\n    at timestamptz NOT NULL,\n    kind varchar(32) NOT NULL,\n    organisation_id uuid NOT NULL,\n    subject_id uuid,\n    resource_id uuid,\n    left_id uuid,\n    needs_listing boolean NOT NULL,\n    is_gone boolean NOT NULL,\n    directory_id uuid\n);\n\n-- True if creators of sub-organisations may give them their first external identifier.\nALTER TABLE organisations ADD COLUMN delegates_external_ids boolean NOT NULL DEFAULT false;\nCREATE INDEX organisations_by_external_id ON organisations (external_id) WHERE external_id <> '''';\n\n-- The roots that service accounts have created for customers, each with the invitation of its first owner.\nCREATE TABLE onboardings (\n    organisation_id uuid NOT NULL PRIMARY KEY REFERENCES organisations (id),\n    account_id uuid NOT NULL,\n    invitation_id uuid NOT NULL,\n    has_had_owner boolean NOT NULL\n);\n\n-- The keys by which `usher apply` finds what it has created or adopted.\nCREATE TABLE resource_keys (\n    kind text NOT NULL,\n    key text NOT NULL,\n    resource_id uuid NOT NULL,\n    PRIMARY KEY (kind, key)\n);\nCREATE UNIQUE INDEX resource_keys_resource ON resource_keys (resource_id);\n\n-- A chosen webhook signing secret, encrypted with the first derived one.\nALTER TABLE applications ADD COLUMN chosen_callback_secret bytea;\n\n-- True for an imported person who has not confirmed their address.\nALTER TABLE people ADD COLUMN is_email_unverified boolean NOT NULL DEFAULT false;\n\n-- The `sub` that imported people had in other systems, and the system whose values an application gets.\nCREATE TABLE former_subjects (\n    subject text NOT NULL,\n    source text NOT NULL,\n    user_id uuid NOT NULL,\n    erased_at timestamptz,\n    PRIMARY KEY (subject, source)\n);\nCREATE UNIQUE INDEX former_subjects_user ON former_subjects (user_id, source);\nCREATE INDEX former_subjects_erased ON former_subjects (erased_at) WHERE erased_at IS NOT NULL;\nALTER TABLE applications ADD COLUMN subject_source text NOT NULL DEFAULT '''';\nALTER TABLE removed_applications ADD COLUMN subject_source text NOT NULL DEFAULT '''';\n-- What imports have granted and defined, so that a second run does not bring back what was removed since.\nCREATE TABLE imported_memberships (\n    subject_id uuid NOT NULL,\n    organisation_id uuid NOT NULL,\n    roles text NOT NULL,\n    PRIMARY KEY (subject_id, organisation_id)\n);\nCREATE TABLE imported_roles (\n    owner_id uuid NOT NULL,\n    folded_key text NOT NULL,\n    PRIMARY KEY (owner_id, folded_key)\n);\n\n-- SCIM: the directory that has provisioned a person, and the roles that its groups have granted.\nALTER TABLE people ADD COLUMN provisioned_by uuid;\nALTER TABLE people ADD COLUMN is_deactivated boolean NOT NULL DEFAULT false;\nCREATE INDEX people_provisioned ON people (provisioned_by) WHERE provisioned_by IS NOT NULL;\nALTER TABLE membership_roles ADD COLUMN is_from_group boolean NOT NULL DEFAULT false;\nALTER TABLE application_access ADD COLUMN is_from_group boolean NOT NULL DEFAULT false;\nALTER TABLE directories ADD COLUMN display_name text NOT NULL DEFAULT '''';\nALTER TABLE directories ADD COLUMN mass_removal_at timestamptz;\nALTER TABLE directories ADD COLUMN mass_removal_people integer NOT NULL DEFAULT 0;\n\nCREATE TABLE directory_groups (\n    id uuid NOT NULL PRIMARY KEY,\n    directory_id uuid NOT NULL,\n    display_name text NOT NULL,\n    folded_name text NOT NULL,\n    external_id text NOT NULL,\n    member_count integer NOT NULL,\n    created_at timestamptz NOT NULL,\n    updated_at timestamptz NOT NULL\n);\nCREATE UNIQUE INDEX directory_groups_name ON directory_groups (directory_id, folded_name);\nCREATE TABLE group_members (\n    group_id uuid NOT NULL REFERENCES directory_groups (id) ON DELETE CASCADE,\n    user_id uuid NOT NULL,\n    PRIMARY KEY (user_id, group_id)\n);\nCREATE INDEX group_members_of_group ON group_members (group_id, user_id);\n\nCREATE TABLE group_mappings (\n    id uuid NOT NULL PRIMARY KEY,\n    directory_id uuid NOT NULL,\n    group_name text NOT NULL,\n    folded_name text NOT NULL,\n    group_id uuid REFERENCES directory_groups (id) ON DELETE SET NULL,\n    organisation_id uuid NOT NULL REFERENCES organisations (id),\n    roles text NOT NULL,\n    version integer NOT NULL\n);\nCREATE INDEX group_mappings_of_directory ON group_mappings (directory_id, id);\nCREATE INDEX group_mappings_of_group ON group_mappings (group_id);\nCREATE TABLE mapped_applications (\n    mapping_id uuid NOT NULL REFERENCES group_mappings (id) ON DELETE CASCADE,\n    application_id uuid NOT NULL REFERENCES applications (id) ON DELETE CASCADE,\n    roles text NOT NULL,\n    PRIMARY KEY (mapping_id, application_id)\n);\nCREATE TABLE group_mapping_changes (\n    id uuid NOT NULL PRIMARY KEY,\n    directory_id uuid NOT NULL,\n    mapping_id uuid NOT NULL,\n    position integer NOT NULL,\n    changed_at timestamptz NOT NULL,\n    mapping bytea NOT NULL,\n    is_deletion boolean NOT NULL,\n    resource_key text,\n    losing integer NOT NULL\n);\n\n-- What a membership had besides the roles of groups, until a group brings it back.\nCREATE TABLE lapsed_memberships (\n    subject_id uuid NOT NULL,\n    organisation_id uuid NOT NULL,\n    is_suspended boolean NOT NULL,\n    application_roles text NOT NULL,\n    ended_at timestamptz NOT NULL,\n    PRIMARY KEY (subject_id, organisation_id)\n);\nCREATE TABLE directory_losses (\n    directory_id uuid NOT NULL,\n    user_id uuid NOT NULL,\n    lost_at timestamptz NOT NULL,\n    PRIMARY KEY (directory_id, user_id)\n);\nCREATE TABLE ownerless_roots (\n    organisation_id uuid NOT NULL PRIMARY KEY,\n    directory_id uuid NOT NULL,\n    since timestamptz NOT NULL\n);\n\n-- The changes that wait for their place in the change feed.\nCREATE TABLE feed_queue (\n    id integer NOT NULL PRIMARY KEY,\n    kind varchar(32) NOT NULL,\n    organisation_id uuid NOT NULL,\n    subject_id uuid,\n    resource_id uuid,\n    left_id uuid,\n    needs_listing boolean NOT NULL DEFAULT false,\n    directory_id uuid\n);\n\n-- The people whose roles are still to follow their groups.\nCREATE TABLE group_queue (\n    id integer NOT NULL PRIMARY KEY,\n    directory_id uuid NOT NULL,\n    user_id uuid NOT NULL,\n    is_deactivation boolean NOT NULL DEFAULT false,\n    was_active boolean NOT NULL DEFAULT false,\n    queued_at timestamptz NOT NULL\n);\nCREATE INDEX group_queue_of_directory ON group_queue (directory_id, id);\nCREATE INDEX group_queue_of_user ON group_queue (user_id);\n', '\n', char(10)), '0.5.0+cb3d498', 3);
INSERT INTO formats VALUES (4, replace('-- The emails about invitations that wait for their turn, or for their delivery''s outcome. `id` is that of the event.\nCREATE TABLE mail_queue (\n    id uuid NOT NULL PRIMARY KEY,\n    kind varchar(16) NOT NULL,\n    invitation_id uuid NOT NULL,\n    issue integer NOT NULL,\n    organisation_id uuid NOT NULL,\n    root_id uuid NOT NULL,\n    is_bulk boolean NOT NULL,\n    is_resend boolean NOT NULL,\n    traceparent text,\n    created_at timestamptz NOT NULL,\n    extended_at timestamptz NOT NULL,\n    extend_at timestamptz,\n    released_at timestamptz\n);\nCREATE INDEX mail_queue_held ON mail_queue (is_bulk, root_id, id) WHERE released_at IS NULL;\nCREATE INDEX mail_queue_released ON mail_queue (released_at) WHERE released_at IS NOT NULL;\nCREATE INDEX mail_queue_extend ON mail_queue (extend_at) WHERE extend_at IS NOT NULL;\nCREATE INDEX mail_queue_invitation ON mail_queue (invitation_id);\n\n-- The copies that a full sync has found to differ from their originals.\nCREATE TABLE repairs (\n    id uuid NOT NULL PRIMARY KEY,\n    kind varchar(16) NOT NULL,\n    due_at timestamptz NOT NULL,\n    has_failed boolean NOT NULL,\n    conflict_since timestamptz\n);\nCREATE INDEX repairs_due ON repairs (has_failed, due_at);\n\n-- The progress of single and of bulk emails.\nCREATE TABLE mail_progress (\n    is_bulk boolean NOT NULL PRIMARY KEY,\n    version bigint NOT NULL,\n    last_root_id uuid NOT NULL,\n    overtaken_until timestamptz NOT NULL,\n    moved_at timestamptz NOT NULL,\n    recent double precision NOT NULL,\n    measured double precision NOT NULL,\n    measured_since timestamptz NOT NULL\n);\n\n-- The members whose open invitations a bulk change may have covered.\nCREATE TABLE settlement_queue (\n    change_id uuid NOT NULL,\n    subject_id uuid NOT NULL,\n    organisation_id uuid NOT NULL,\n    due_at timestamptz NOT NULL,\n    PRIMARY KEY (change_id, subject_id, organisation_id)\n);\nCREATE INDEX settlement_queue_due ON settlement_queue (due_at);\n\n-- The deletions of roots. A row outlives its root.\nCREATE TABLE root_deletions (\n    organisation_id uuid NOT NULL PRIMARY KEY,\n    root_version integer NOT NULL,\n    erases_accounts boolean NOT NULL,\n    created_at timestamptz NOT NULL,\n    due_at timestamptz NOT NULL,\n    attempted_at timestamptz,\n    finished_at timestamptz\n);\nCREATE INDEX root_deletions_due ON root_deletions (due_at) WHERE finished_at IS NULL;\nCREATE TABLE orphaned_accounts (\n    organisation_id uuid NOT NULL REFERENCES root_deletions (organisation_id) ON DELETE CASCADE,\n    user_id uuid NOT NULL,\n    attempts integer NOT NULL,\n    provisioned_by uuid,\n    PRIMARY KEY (organisation_id, user_id)\n);\nCREATE INDEX orphaned_accounts_next ON orphaned_accounts (organisation_id, attempts);\n-- Writes to each table wait while its index is built: about a second for a million rows.\nCREATE INDEX removals_organisation ON removals (organisation_id);\nCREATE INDEX imported_memberships_organisation ON imported_memberships (organisation_id);\nCREATE INDEX lapsed_memberships_organisation ON lapsed_memberships (organisation_id);\n\n-- These columns have no default, so no row is rewritten, and their tables are locked only for a moment.\nALTER TABLE people ADD COLUMN suspended_at timestamptz;\nALTER TABLE group_queue ADD COLUMN deactivated_at timestamptz;\nALTER TABLE people ADD COLUMN erasing_until timestamptz;\nALTER TABLE directories ADD COLUMN unchecked_after uuid;\nALTER TABLE group_mappings ADD COLUMN disabled_group_id uuid REFERENCES directory_groups (id) ON DELETE SET NULL;\n\nALTER TABLE invitations ADD COLUMN needs_link boolean NOT NULL DEFAULT false;\nALTER TABLE invitations ADD COLUMN platform_callback_hash bytea;\n\n-- The mappings of a subtree that is moved or restored. The table is small, and locked while the index is built.\nCREATE INDEX group_mappings_of_organisation ON group_mappings (organisation_id);\n-- So is group_mapping_changes, which holds one day. Release 0.3.0 leaves the column null.\nALTER TABLE group_mapping_changes ADD COLUMN organisation_id uuid;\nCREATE INDEX group_mapping_changes_of_organisation ON group_mapping_changes (organisation_id);\n\n-- The words of applications'' names, to search by. Earlier releases do not write `indexed_name`, so a timer finds what\n-- they have created or renamed. The table is small, and locked while the index is built.\nALTER TABLE applications ADD COLUMN indexed_name text NOT NULL DEFAULT '''';\nCREATE INDEX applications_stale ON applications (id) WHERE indexed_name <> display_name;\nCREATE TABLE application_words (\n    word bytea NOT NULL,\n    application_id uuid NOT NULL REFERENCES applications (id) ON DELETE CASCADE,\n    is_stale boolean NOT NULL,\n    PRIMARY KEY (word, application_id)\n);\nCREATE INDEX application_words_application ON application_words (application_id);\n\n-- Timers look for these few among thousands of directories.\nCREATE INDEX directories_unchecked ON directories (unchecked_after) WHERE unchecked_after IS NOT NULL;\nCREATE INDEX directories_mass_removal ON directories (mass_removal_at) WHERE mass_removal_at IS NOT NULL;\n\n-- Lookups among thousands of roots. Writes to each table wait while its index is built: seconds for a million rows.\nCREATE INDEX application_access_organisation ON application_access (organisation_id, subject_id);\nCREATE INDEX invitation_words_word ON invitation_words (word, organisation_id);\nCREATE INDEX organisations_sign_in_factor ON organisations (sign_in_factor) WHERE sign_in_factor > 1;\nCREATE INDEX organisations_phone_number ON organisations (phone_number) WHERE phone_number > 1;\nCREATE INDEX organisations_password_accounts ON organisations (password_accounts) WHERE password_accounts > 1;\n\n-- The claim `organisations` in people''s access tokens. No row is rewritten.\nALTER TABLE applications ADD COLUMN has_organisations_claim boolean NOT NULL DEFAULT false;\n\n-- A client ID that is no UUID. The primary key is derived from it, so it needs no index. No row is rewritten.\nALTER TABLE applications ADD COLUMN chosen_client_id text;\n\n-- The application''s roles that the role column of an import names. No row is rewritten.\nALTER TABLE invitation_import_rows ADD COLUMN application_role_names text NOT NULL DEFAULT '''';\n\n-- The settings that a file of `usher apply` keeps with a key. No row is rewritten.\nALTER TABLE resource_keys ADD COLUMN secret_version integer NOT NULL DEFAULT 0;\nALTER TABLE resource_keys ADD COLUMN is_protected boolean NOT NULL DEFAULT false;\n\n-- When each role was granted. Release 0.3.0 leaves it null. No row is rewritten.\nALTER TABLE application_access ADD COLUMN granted_at timestamptz;\nCREATE INDEX resource_keys_protected ON resource_keys (is_protected, resource_id);\n\n-- A row outlives its application until the last webhook is sent, so it has no foreign key.\nCREATE TABLE callback_rotations (\n    application_id uuid NOT NULL PRIMARY KEY,\n    generation integer NOT NULL,\n    secret bytea NOT NULL,\n    earlier_generation integer NOT NULL,\n    earlier_secret bytea NOT NULL,\n    earlier_expires_at timestamptz\n);\n\n-- What the rules still need to know of pruned audit records.\nCREATE TABLE audit_facts (\n    target_id uuid NOT NULL,\n    organisation_id uuid NOT NULL,\n    kind varchar(16) NOT NULL,\n    record_id uuid NOT NULL,\n    at timestamptz NOT NULL,\n    PRIMARY KEY (target_id, organisation_id, kind)\n);\nCREATE INDEX audit_facts_organisation ON audit_facts (organisation_id, kind);\n\n-- The languages of pruned invitations.\nCREATE TABLE pruned_locales (\n    user_id uuid NOT NULL PRIMARY KEY,\n    locale text NOT NULL\n);\nCREATE INDEX failed_callbacks_invitation ON failed_callbacks (invitation_id) WHERE invitation_id IS NOT NULL;\n\n-- For erasures. Writes to each table wait while its index is built: seconds for a million rows.\nCREATE INDEX invitations_address ON invitations (email);\nCREATE INDEX invitation_import_rows_address ON invitation_import_rows (lower(email));\nCREATE INDEX invitation_import_rows_invitation ON invitation_import_rows (invitation_id)\n    WHERE invitation_id IS NOT NULL;\n\n-- Access reviews. Their evidence outlives applications, memberships and accounts, so those have no foreign keys.\nCREATE TABLE access_reviews (\n    id uuid NOT NULL PRIMARY KEY,\n    organisation_id uuid NOT NULL,\n    is_recursive boolean NOT NULL,\n    application_id uuid,\n    application_name text NOT NULL,\n    starter_id uuid NOT NULL,\n    state varchar(16) NOT NULL,\n    repeat_months integer NOT NULL,\n    version integer NOT NULL,\n    created_at timestamptz NOT NULL,\n    due_at timestamptz NOT NULL,\n    closed_at timestamptz,\n    scan_at timestamptz,\n    scan_organisation_id uuid,\n    scan_after uuid,\n    feed_position bigint NOT NULL,\n    step_at timestamptz,\n    ask_after uuid,\n    remind_after uuid,\n    reminded_at timestamptz,\n    reported_at timestamptz\n);\nCREATE INDEX access_reviews_organisation ON access_reviews (organisation_id, id);\nCREATE INDEX access_reviews_step ON access_reviews (step_at) WHERE step_at IS NOT NULL;\nCREATE TABLE access_review_items (\n    review_id uuid NOT NULL REFERENCES access_reviews (id) ON DELETE CASCADE,\n    id uuid NOT NULL,\n    organisation_id uuid NOT NULL,\n    subject_id uuid NOT NULL,\n    reviewer_organisation_id uuid,\n    reviewer_id uuid,\n    priority bytea NOT NULL,\n    rights bytea NOT NULL,\n    decision varchar(16) NOT NULL,\n    decider_id uuid,\n    decided_at timestamptz,\n    is_outdated boolean NOT NULL,\n    PRIMARY KEY (review_id, id)\n);\nCREATE UNIQUE INDEX access_review_items_member ON access_review_items (review_id, organisation_id, subject_id);\nCREATE INDEX access_review_items_subject ON access_review_items (subject_id, review_id);\nCREATE INDEX access_review_items_person ON access_review_items (review_id, reviewer_id);\nCREATE INDEX access_review_items_reviewer ON access_review_items (review_id, reviewer_organisation_id, priority, id);\n\n-- Only new tables, so this file locks nothing that is in use.\n\n-- Recent events that Usher''s own consumers depend on. Each gets its number and nonce after its commit.\nCREATE TABLE event_log (\n    id uuid NOT NULL PRIMARY KEY,\n    number bigint UNIQUE,\n    nonce bigint,\n    routing_key text NOT NULL,\n    subject uuid NOT NULL,\n    payload bytea NOT NULL,\n    traceparent text,\n    created_at timestamptz NOT NULL\n);\nCREATE INDEX event_log_unnumbered ON event_log (id) WHERE number IS NULL;\n\n-- One row: the last event that was numbered, and the last that was pruned.\nCREATE TABLE event_log_bounds (\n    id integer NOT NULL PRIMARY KEY,\n    last_number bigint NOT NULL,\n    pruned_number bigint NOT NULL,\n    pruned_nonce bigint NOT NULL\n);\nINSERT INTO event_log_bounds VALUES (1, 0, 0, 0);\n\n-- Events that the broker has confirmed, until their consumer is done with them.\nCREATE TABLE sent_events (\n    id uuid NOT NULL PRIMARY KEY,\n    queue text NOT NULL,\n    routing_key text NOT NULL,\n    subject uuid NOT NULL,\n    payload bytea NOT NULL,\n    created_at timestamptz NOT NULL,\n    due_at timestamptz NOT NULL,\n    overdue_at timestamptz NOT NULL\n);\nCREATE INDEX sent_events_overdue ON sent_events (queue, overdue_at);\n\n-- How far this service has read the logs of the others.\nCREATE TABLE event_cursors (\n    source text NOT NULL PRIMARY KEY,\n    number bigint NOT NULL,\n    nonce bigint NOT NULL,\n    epoch bigint NOT NULL,\n    gaps bigint NOT NULL\n);\n\n-- Events that a cursor has passed before their consumer had handled them.\nCREATE TABLE missed_events (\n    consumer text NOT NULL,\n    event_id uuid NOT NULL,\n    source text NOT NULL,\n    event bytea NOT NULL,\n    created_at timestamptz NOT NULL,\n    is_urgent boolean NOT NULL,\n    available_at timestamptz NOT NULL,\n    attempts integer NOT NULL,\n    PRIMARY KEY (consumer, event_id)\n);\nCREATE INDEX missed_events_oldest ON missed_events (consumer, created_at);\nCREATE INDEX missed_events_due ON missed_events (consumer, is_urgent DESC, available_at);\n\n-- One row: the schedule of the comparison with another service''s originals.\nCREATE TABLE full_sync (\n    id integer NOT NULL PRIMARY KEY,\n    due_at timestamptz,\n    gaps bigint NOT NULL,\n    has_older_process boolean NOT NULL,\n    run bigint NOT NULL,\n    restore_run bigint NOT NULL,\n    after_id uuid\n);\nINSERT INTO full_sync VALUES (1, NULL, 0, false, 0, -1, NULL);\n\n-- At most one row: the broker that has last accepted a login.\nCREATE TABLE known_broker (\n    id integer NOT NULL PRIMARY KEY,\n    fingerprint bytea NOT NULL\n);\n', '\n', char(10)), '0.5.0+cb3d498', 1);
INSERT INTO formats VALUES (5, replace('-- Access reviews follow moves, and record the rights and the omissions at closing. No table is rewritten.\nALTER TABLE access_reviews ADD COLUMN omitted_count integer;\nALTER TABLE access_review_items ADD COLUMN is_moved boolean NOT NULL DEFAULT false;\nALTER TABLE access_review_items ADD COLUMN closing_rights bytea;\nCREATE TABLE access_review_omissions (\n    review_id uuid NOT NULL REFERENCES access_reviews (id) ON DELETE CASCADE,\n    organisation_id uuid NOT NULL,\n    organisation_name text NOT NULL,\n    is_archived boolean NOT NULL,\n    member_count bigint NOT NULL,\n    PRIMARY KEY (review_id, organisation_id)\n);\n-- Open reviews read the change feed again, to find the members who have already moved.\nUPDATE access_reviews SET feed_position = 0 WHERE state = ''open'';\n\n-- The deletion of a root also removes the accounts of its invitees. The lock is brief.\nALTER TABLE orphaned_accounts ADD COLUMN is_invitee boolean NOT NULL DEFAULT false;\nCREATE INDEX orphaned_accounts_user ON orphaned_accounts (user_id);\n-- An erasure finds the invitation that a correction has revoked. Writes wait about a second for a million invitations.\nCREATE INDEX invitations_deleted ON invitations (organisation_id, deleted_at) WHERE deleted_at IS NOT NULL;\n-- The invitation that has corrected a wrong address. No table is rewritten.\nALTER TABLE invitations ADD COLUMN correction_id uuid;\n-- A root''s deletion checks its accounts before it starts.\nALTER TABLE root_deletions ADD COLUMN check_attempted_at timestamptz;\nALTER TABLE root_deletions ADD COLUMN last_checked_id uuid;\nALTER TABLE orphaned_accounts ADD COLUMN has_mapped_directory boolean NOT NULL DEFAULT false;\n\n-- The past that rules depend on. Only the audit records of earlier releases stand in for it. No table is rewritten.\nCREATE TABLE facts (\n    subject_id uuid NOT NULL,\n    organisation_id uuid NOT NULL,\n    kind text NOT NULL,\n    id uuid NOT NULL,\n    at timestamptz NOT NULL,\n    PRIMARY KEY (subject_id, organisation_id, kind)\n);\nCREATE INDEX facts_organisation ON facts (organisation_id, kind);\nALTER TABLE audit_records ADD COLUMN has_facts boolean NOT NULL DEFAULT false;\n\n-- Attributes, and the keys that an application gets. No table is rewritten.\nALTER TABLE organisations ADD COLUMN attributes text NOT NULL DEFAULT '''';\nALTER TABLE invitations ADD COLUMN attributes text NOT NULL DEFAULT '''';\nALTER TABLE memberships ADD COLUMN attributes text NOT NULL DEFAULT '''';\nALTER TABLE removals ADD COLUMN attributes text NOT NULL DEFAULT '''';\nALTER TABLE lapsed_memberships ADD COLUMN attributes text NOT NULL DEFAULT '''';\nALTER TABLE applications ADD COLUMN attribute_keys text NOT NULL DEFAULT '''';\n\n-- The APIs that an application lists. No table is rewritten.\nALTER TABLE applications ADD COLUMN apis text NOT NULL DEFAULT '''';\n\n-- The change webhook, and the applications that have yet to get one. No table is rewritten.\nALTER TABLE applications ADD COLUMN changes_url text NOT NULL DEFAULT '''';\nCREATE TABLE change_webhooks (\n    application_id uuid NOT NULL PRIMARY KEY,\n    version bigint NOT NULL,\n    event_id uuid,\n    due_at timestamptz NOT NULL\n);\nCREATE INDEX change_webhooks_due ON change_webhooks (due_at);\n\n-- Given and family names. No table is rewritten.\nALTER TABLE people ADD COLUMN given_name varchar(200) NOT NULL DEFAULT '''';\nALTER TABLE people ADD COLUMN family_name varchar(200) NOT NULL DEFAULT '''';\nALTER TABLE people ADD COLUMN name_version integer NOT NULL DEFAULT 0;\nALTER TABLE invitations ADD COLUMN may_have_split_name boolean NOT NULL DEFAULT true;\n\n-- An application''s role can also count at the organisations below. No table is rewritten.\nALTER TABLE roles ADD COLUMN applies_below boolean NOT NULL DEFAULT false;\n\n-- An application of the platform can be limited to the roots that have booked it. No table is rewritten.\nALTER TABLE applications ADD COLUMN is_limited boolean NOT NULL DEFAULT false;\nCREATE TABLE bookings (\n    application_id uuid NOT NULL REFERENCES applications (id) ON DELETE CASCADE,\n    organisation_id uuid NOT NULL REFERENCES organisations (id) ON DELETE CASCADE,\n    created_at timestamptz NOT NULL,\n    PRIMARY KEY (application_id, organisation_id)\n);\nCREATE INDEX bookings_organisation ON bookings (organisation_id, application_id);\n\n-- The roles that only the platform''s staff grant in a root. No table is rewritten.\nALTER TABLE organisations ADD COLUMN reserved_roles text NOT NULL DEFAULT '''';\n\n-- The platform can suspend a root. No table is rewritten.\nALTER TABLE organisations ADD COLUMN is_suspended boolean NOT NULL DEFAULT false;\nALTER TABLE organisations ADD COLUMN suspension_message text NOT NULL DEFAULT '''';\n\n-- The destination of a moved member. No table is rewritten.\nALTER TABLE removals ADD COLUMN moved_to uuid;\n\n-- An invitation without a name is found by the words of its domain, no longer by those of its Punycode.\nUPDATE invitation_words SET is_stale = true\nWHERE invitation_id IN (SELECT id FROM invitations WHERE display_name = '''' AND email LIKE ''%xn--%'');\n\n-- An erasure by an earlier release clears an invitation''s address, but does not know its attributes.\nCREATE TRIGGER erase_invitation_attributes AFTER UPDATE OF email ON invitations\nWHEN NEW.email = '''' AND NEW.attributes <> ''''\nBEGIN\n    UPDATE invitations SET attributes = '''' WHERE id = NEW.id;\nEND;\n\n-- 0.4.0 renames and erases a copy without its given and family name, and without raising `name_version`.\nCREATE TRIGGER people_renamed AFTER UPDATE OF display_name ON people\nWHEN NEW.display_name <> OLD.display_name AND NEW.name_version = OLD.name_version\nBEGIN\n    UPDATE people SET given_name = '''', family_name = '''' WHERE user_id = NEW.user_id;\nEND;\n\n-- The sort keys of earlier releases that a timer rebuilds: they are not ASCII, and do not end with a space.\nCREATE INDEX organisations_folded ON organisations (id)\nWHERE CAST(search_name AS text) GLOB ''*[^ -~]*'' AND substr(hex(search_name), -2) <> ''20'';\nCREATE INDEX memberships_folded ON memberships (id)\nWHERE CAST(search_name AS text) GLOB ''*[^ -~]*'' AND substr(hex(search_name), -2) <> ''20'';\nCREATE INDEX invitations_folded ON invitations (id)\nWHERE CAST(search_name AS text) GLOB ''*[^ -~]*'' AND substr(hex(search_name), -2) <> ''20'';\n\n-- The error with which a missed event last failed. No table is rewritten.\nALTER TABLE missed_events ADD COLUMN last_error text NOT NULL DEFAULT '''';\n\n-- The time of an event''s next attempt, which a claim leaves unchanged. No table is rewritten, but the outbox is locked\n-- until the commit.\nALTER TABLE outbox ADD COLUMN planned_at timestamptz;\n', '\n', char(10)), '0.5.0+cb3d498', 1);
INSERT INTO webhook_endpoints VALUES (X'01A2DB8B334676FDB7A0E4E1A4D6133F', 'organisation.callbacks', X'01A2DB8B2DDF719BB0A085CC02B3CBD4', '2027-01-03T12:34:23.416993+00:00', NULL, '2027-01-03T12:34:23.416993+00:00', 'the application answered 410: it does not want this callback');
INSERT INTO webhook_endpoints VALUES (X'01A2DB8B417B7554AF1299DC07101909', 'organisation.access-callbacks', X'01A2DB8B411D748ABAACE53FB487D02A', '2027-01-03T12:34:28.433703+00:00', '2027-01-03T12:34:28.335653+00:00', '2027-01-03T12:34:28.433703+00:00', 'the application answered 410: it does not want this callback');
INSERT INTO failed_callbacks VALUES (X'01A2DB8B360070A982D3C77B51481901', X'01A2DB8B334676FDB7A0E4E1A4D6133F', 'invitation.revoked', NULL, X'01A2DB8B3596768695EBEEAE16A1B2F4', 'organisation.callbacks', 'organisation.invitation.callback.v1', X'0A2430316132646238622D333539362D373638362D393565622D656561653136613162326634122430316132646238622D326531352D373664632D626136622D3461383730663666313732361A077265766F6B6564', 1, 'the application answered 410: it does not want this callback', '2027-01-03T12:34:23.360267+00:00', '2027-01-03T12:34:23.419882+00:00', 0);
INSERT INTO failed_callbacks VALUES (X'01A2DB8B49997640ABD3330583448081', X'01A2DB8B417B7554AF1299DC07101909', 'access.changed', X'2E28AA8687A7414298DC83EB5968388B', NULL, 'organisation.access-callbacks', 'organisation.application.callback.v1', X'0A2430316132646238622D343137622D373535342D616631322D393964633037313031393039122432653238616138362D383761372D343134322D393864632D383365623539363833383862', 1, 'the application answered 410: it does not want this callback', '2027-01-03T12:34:28.377953+00:00', '2027-01-03T12:34:28.436785+00:00', 0);
INSERT INTO feed_entries VALUES (1, '2026-12-14T12:34:18.376645+00:00', 'membership', X'00000000000000000000000000000000', X'01A0D88F298F754FBAF83AAABD4BFDB3', NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (2, '2026-12-14T12:34:18.376645+00:00', 'organisation', X'01A0D88F2CDF72239A127478D6DCCECF', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (3, '2026-12-14T12:34:18.376645+00:00', 'membership', X'01A0D88F2CDF72239A127478D6DCCECF', X'01A0D88F298F754FBAF83AAABD4BFDB3', NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (4, '2026-12-14T12:34:18.376645+00:00', 'invitation', X'01A0D88F2CDF72239A127478D6DCCECF', NULL, X'01A0D88F2D1B7405BDEE8685BAC29618', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (5, '2026-12-14T12:34:18.376645+00:00', 'membership', X'01A0D88F2CDF72239A127478D6DCCECF', X'9722F38DD42F4DDDA96A6FB7BEE1EF54', NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (6, '2026-12-14T12:34:18.376645+00:00', 'application', X'00000000000000000000000000000000', NULL, X'01A0D88F2ED7766694B6BC263C40813B', NULL, 0, 1, NULL);
INSERT INTO feed_entries VALUES (7, '2026-12-14T12:34:18.376645+00:00', 'role', X'00000000000000000000000000000000', NULL, X'01A0D88F2EDD704CBB102C3DCF25EF94', NULL, 0, 1, NULL);
INSERT INTO feed_entries VALUES (8, '2026-12-14T12:34:18.376645+00:00', 'application', X'00000000000000000000000000000000', NULL, X'1059D4F85E3687D6A1DADBDB90C15833', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (9, '2026-12-14T12:34:18.376645+00:00', 'role', X'00000000000000000000000000000000', NULL, X'01A0D88F2F50715C93DACCA912DDECF6', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (10, '2026-12-14T12:34:18.376645+00:00', 'role', X'00000000000000000000000000000000', NULL, X'01A0D88F2F70758F808AD708B4897945', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (11, '2026-12-14T12:34:18.376645+00:00', 'application_access', X'01A0D88F2CDF72239A127478D6DCCECF', X'9722F38DD42F4DDDA96A6FB7BEE1EF54', X'1059D4F85E3687D6A1DADBDB90C15833', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (12, '2027-01-02T12:34:19.415327+00:00', 'invitation', X'01A0D88F2CDF72239A127478D6DCCECF', NULL, X'01A2748BF38477B29F60BA7A100B18A8', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (13, '2027-01-03T12:34:21.019771+00:00', 'invitation', X'01A0D88F2CDF72239A127478D6DCCECF', NULL, X'01A2748BF38477B29F60BA7A100B18A8', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (14, '2027-01-03T12:34:21.019771+00:00', 'application_access', X'01A0D88F2CDF72239A127478D6DCCECF', X'9722F38DD42F4DDDA96A6FB7BEE1EF54', X'1059D4F85E3687D6A1DADBDB90C15833', NULL, 0, 1, NULL);
INSERT INTO feed_entries VALUES (15, '2027-01-03T12:34:21.019771+00:00', 'invitation', X'01A0D88F2CDF72239A127478D6DCCECF', NULL, X'01A2D664CBF17038AA3C6B232891B912', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (16, '2027-01-03T12:34:22.048916+00:00', 'invitation', X'01A0D88F2CDF72239A127478D6DCCECF', NULL, X'01A2D664CBF17038AA3C6B232891B912', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (17, '2027-01-03T12:34:22.048916+00:00', 'organisation', X'01A2DB8B2DDF719BB0A085CC02B3CBD4', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (18, '2027-01-03T12:34:22.048916+00:00', 'membership', X'01A2DB8B2DDF719BB0A085CC02B3CBD4', X'01A0D88F298F754FBAF83AAABD4BFDB3', NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (19, '2027-01-03T12:34:22.048916+00:00', 'organisation', X'01A2DB8B2E1576DCBA6B4A870F6F1726', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (20, '2027-01-03T12:34:22.048916+00:00', 'role', X'01A2DB8B2DDF719BB0A085CC02B3CBD4', NULL, X'01A2DB8B2E3075A78EC29C69C97DD092', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (21, '2027-01-03T12:34:22.048916+00:00', 'invitation', X'01A2DB8B2DDF719BB0A085CC02B3CBD4', NULL, X'01A2DB8B2E7C74C0AFB1776C2E4B1652', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (22, '2027-01-03T12:34:22.048916+00:00', 'membership', X'01A2DB8B2DDF719BB0A085CC02B3CBD4', X'DF99B9D2CA4B4942BCE228FD110DDE97', NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (23, '2027-01-03T12:34:23.086724+00:00', 'invitation', X'01A2DB8B2E1576DCBA6B4A870F6F1726', NULL, X'01A2DB8B315772F8B2E356771561F582', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (24, '2027-01-03T12:34:23.086724+00:00', 'membership', X'01A2DB8B2E1576DCBA6B4A870F6F1726', X'B5BF169938A7493F873998B50EC512AD', NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (25, '2027-01-03T12:34:23.086724+00:00', 'application', X'01A2DB8B2DDF719BB0A085CC02B3CBD4', NULL, X'01A2DB8B334676FDB7A0E4E1A4D6133F', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (26, '2027-01-03T12:34:23.086724+00:00', 'role', X'01A2DB8B2DDF719BB0A085CC02B3CBD4', NULL, X'01A2DB8B335570DFBFDCA8B95555318D', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (27, '2027-01-03T12:34:23.086724+00:00', 'application_access', X'01A2DB8B2E1576DCBA6B4A870F6F1726', X'B5BF169938A7493F873998B50EC512AD', X'01A2DB8B334676FDB7A0E4E1A4D6133F', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (28, '2027-01-03T12:34:24.099775+00:00', 'application', X'01A2DB8B2DDF719BB0A085CC02B3CBD4', NULL, X'01A2DB8B334676FDB7A0E4E1A4D6133F', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (29, '2027-01-03T12:34:24.099775+00:00', 'invitation', X'01A2DB8B2E1576DCBA6B4A870F6F1726', NULL, X'01A2DB8B3596768695EBEEAE16A1B2F4', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (30, '2027-01-03T12:34:25.156214+00:00', 'organisation', X'01A2DB8B39127148814999F20898EEF1', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (31, '2027-01-03T12:34:25.156214+00:00', 'invitation', X'01A2DB8B39127148814999F20898EEF1', NULL, X'01A2DB8B394C75D2A8AEA6AB922C7933', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (32, '2027-01-03T12:34:25.156214+00:00', 'membership', X'01A2DB8B39127148814999F20898EEF1', X'B8638748697D42FD88AA9D0AE82CF8A1', NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (33, '2027-01-03T12:34:26.189055+00:00', 'invitation', X'01A2DB8B2E1576DCBA6B4A870F6F1726', NULL, X'01A2DB8B3D6871989583DFDAE9B6DACD', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (34, '2027-01-03T12:34:26.189055+00:00', 'role', X'01A2DB8B2DDF719BB0A085CC02B3CBD4', NULL, X'01A2DB8B3E6B71A3841D8ECD57829058', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (35, '2027-01-03T12:34:26.189055+00:00', 'invitation', X'01A2DB8B2E1576DCBA6B4A870F6F1726', NULL, X'01A2DB8B3EAA75FA847EC6F4D01252AA', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (36, '2027-01-03T12:34:27.209187+00:00', 'organisation', X'01A2DB8B411D748ABAACE53FB487D02A', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (37, '2027-01-03T12:34:27.209187+00:00', 'membership', X'01A2DB8B411D748ABAACE53FB487D02A', X'01A0D88F298F754FBAF83AAABD4BFDB3', NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (38, '2027-01-03T12:34:27.209187+00:00', 'role', X'01A2DB8B411D748ABAACE53FB487D02A', NULL, X'01A2DB8B415C7139B428BE9C181C129A', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (39, '2027-01-03T12:34:27.209187+00:00', 'application', X'01A2DB8B411D748ABAACE53FB487D02A', NULL, X'01A2DB8B417B7554AF1299DC07101909', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (40, '2027-01-03T12:34:27.209187+00:00', 'role', X'01A2DB8B411D748ABAACE53FB487D02A', NULL, X'01A2DB8B418E75F692B9DB1431401860', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (41, '2027-01-03T12:34:27.209187+00:00', 'role', X'01A2DB8B411D748ABAACE53FB487D02A', NULL, X'01A2DB8B41BA757F9FD98A2C0032047B', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (42, '2027-01-03T12:34:27.209187+00:00', 'membership', X'01A2DB8B411D748ABAACE53FB487D02A', X'01A2DB8B423E74F7A508F65CFA732F28', NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (43, '2027-01-03T12:34:27.209187+00:00', 'invitation', X'01A2DB8B411D748ABAACE53FB487D02A', NULL, X'01A2DB8B43207338A5464634C42494C9', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (44, '2027-01-03T12:34:27.209187+00:00', 'membership', X'01A2DB8B411D748ABAACE53FB487D02A', X'2E28AA8687A7414298DC83EB5968388B', NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (45, '2027-01-03T12:34:27.209187+00:00', 'membership', X'01A2DB8B411D748ABAACE53FB487D02A', X'BCDAE118D29C4EB2BBAC4C18F6D32A4C', NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (46, '2027-01-03T12:34:28.219288+00:00', 'membership', X'01A2DB8B411D748ABAACE53FB487D02A', X'FEB585782D6B4D96B8C67AFCEFA2F47C', NULL, NULL, 0, 0, X'01A2DB8B3D0173C6AEC25B0A927493DC');
INSERT INTO feed_entries VALUES (47, '2027-01-03T12:34:29.236318+00:00', 'application', X'01A2DB8B411D748ABAACE53FB487D02A', NULL, X'01A2DB8B417B7554AF1299DC07101909', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (48, '2027-01-03T12:34:29.236318+00:00', 'application_access', X'01A2DB8B411D748ABAACE53FB487D02A', X'2E28AA8687A7414298DC83EB5968388B', X'01A2DB8B417B7554AF1299DC07101909', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (49, '2027-01-03T12:34:29.236318+00:00', 'invitation', X'01A0D88F2CDF72239A127478D6DCCECF', NULL, X'01A2DB8B4A057302AB4F0D3B3AC5C503', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (50, '2027-01-03T12:34:29.236318+00:00', 'membership', X'01A0D88F2CDF72239A127478D6DCCECF', X'3DF2FD786E134EA2AF6D84BA39CFD785', NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (51, '2027-01-03T12:34:29.236318+00:00', 'application_access', X'01A0D88F2CDF72239A127478D6DCCECF', X'3DF2FD786E134EA2AF6D84BA39CFD785', X'1059D4F85E3687D6A1DADBDB90C15833', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (52, '2027-01-03T12:34:30.265270+00:00', 'organisation', X'01A2DB8B4EC070E498553AFAB59A8355', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (53, '2027-01-03T12:34:30.265270+00:00', 'membership', X'01A2DB8B4EC070E498553AFAB59A8355', X'01A0D88F298F754FBAF83AAABD4BFDB3', NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (54, '2027-01-03T12:34:30.265270+00:00', 'organisation', X'01A2DB8B4F7E75019953B6508236BC3E', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (55, '2027-01-03T12:34:30.265270+00:00', 'membership', X'01A2DB8B4F7E75019953B6508236BC3E', X'01A0D88F298F754FBAF83AAABD4BFDB3', NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (56, '2027-01-03T12:34:30.265270+00:00', 'organisation', X'01A2DB8B4FAD7360917C4D0FA0514280', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (57, '2027-01-03T12:34:30.265270+00:00', 'invitation', X'01A2DB8B4F7E75019953B6508236BC3E', NULL, X'01A2DB8B4FDC76A98510D18A2964B741', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (58, '2027-01-03T12:34:30.265270+00:00', 'membership', X'01A2DB8B4F7E75019953B6508236BC3E', X'FED50C5159364FBCB1CE986BD303ACD6', NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (59, '2027-01-03T12:34:31.288348+00:00', 'membership', X'01A2DB8B4F7E75019953B6508236BC3E', X'FED50C5159364FBCB1CE986BD303ACD6', NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (60, '2027-01-03T12:34:31.288348+00:00', 'organisation', X'01A2DB8B4F7E75019953B6508236BC3E', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (61, '2027-01-03T12:34:31.288348+00:00', 'organisation', X'01A2DB8B4FAD7360917C4D0FA0514280', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (62, '2027-01-03T12:34:31.288348+00:00', 'application', X'00000000000000000000000000000000', NULL, X'01A2DB8B51E277FA8C78063F46F67E56', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (63, '2027-01-03T12:34:31.288348+00:00', 'role', X'00000000000000000000000000000000', NULL, X'01A2DB8B51E67513BD496A86DAD7E404', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (64, '2027-01-03T12:34:31.288348+00:00', 'role', X'00000000000000000000000000000000', NULL, X'01A2DB8B520472E89DA3C3420FB84071', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (65, '2027-01-03T12:34:31.288348+00:00', 'application_access', X'01A2DB8B4F7E75019953B6508236BC3E', X'FED50C5159364FBCB1CE986BD303ACD6', X'01A2DB8B51E277FA8C78063F46F67E56', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (66, '2027-01-03T12:34:31.288348+00:00', 'membership', X'01A2DB8B4F7E75019953B6508236BC3E', X'01A2DB8B527C76D7B93E2CD92531D011', NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (67, '2027-01-03T12:34:31.288348+00:00', 'application_access', X'01A2DB8B4F7E75019953B6508236BC3E', X'01A2DB8B527C76D7B93E2CD92531D011', X'01A2DB8B51E277FA8C78063F46F67E56', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (68, '2027-01-03T12:34:31.288348+00:00', 'application', X'00000000000000000000000000000000', NULL, X'01A2DB8B52EA70128B4F7AA35D67DE30', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (69, '2027-01-03T12:34:31.288348+00:00', 'role', X'00000000000000000000000000000000', NULL, X'01A2DB8B52F17684859F139C60599A35', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (70, '2027-01-03T12:34:31.288348+00:00', 'application_access', X'01A2DB8B4F7E75019953B6508236BC3E', X'FED50C5159364FBCB1CE986BD303ACD6', X'01A2DB8B52EA70128B4F7AA35D67DE30', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (71, '2027-01-03T12:34:31.288348+00:00', 'invitation', X'01A2DB8B4FAD7360917C4D0FA0514280', NULL, X'01A2DB8B545875EFAED1452766258D6A', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (72, '2027-01-03T12:34:32.330091+00:00', 'invitation', X'01A2DB8B4FAD7360917C4D0FA0514280', NULL, X'01A2DB8B55427180BA9BEE5B7103ECCF', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (73, '2027-01-03T12:34:32.330091+00:00', 'organisation', X'01A2DB8B561A768BBBDF247CC9E5C683', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (74, '2027-01-03T12:34:32.330091+00:00', 'membership', X'01A2DB8B561A768BBBDF247CC9E5C683', X'01A0D88F298F754FBAF83AAABD4BFDB3', NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (75, '2027-01-03T12:34:32.330091+00:00', 'invitation', X'01A2DB8B561A768BBBDF247CC9E5C683', NULL, X'01A2DB8B564A7473A37D774270E9A8CF', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (76, '2027-01-03T12:34:32.330091+00:00', 'membership', X'01A2DB8B561A768BBBDF247CC9E5C683', X'91261C82ADC74E1DAE1DA1DB33CFB7B9', NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (77, '2027-01-03T12:34:33.339664+00:00', 'invitation', X'01A2DB8B2E1576DCBA6B4A870F6F1726', NULL, X'01A2DB8B593D708885BFC4278AF52799', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (78, '2027-01-03T12:34:33.339664+00:00', 'invitation', X'01A2DB8B2E1576DCBA6B4A870F6F1726', NULL, X'01A2DB8B5998778D8F8D2FE053E4B1B2', NULL, 0, 0, NULL);
INSERT INTO resource_keys VALUES ('organisation', 'acme', X'01A2DB8B411D748ABAACE53FB487D02A', 0, 0);
INSERT INTO resource_keys VALUES ('application', 'wiki', X'01A2DB8B417B7554AF1299DC07101909', 0, 0);
INSERT INTO resource_keys VALUES ('group_mapping', 'clerks', X'01A2DB8B42D8768E877B98F53CC27DD3', 0, 0);
INSERT INTO resource_keys VALUES ('invitation', 'rita', X'01A2DB8B43207338A5464634C42494C9', 0, 0);
INSERT INTO former_subjects VALUES ('auth0|17', 'old', X'2E28AA8687A7414298DC83EB5968388B', NULL);
INSERT INTO former_subjects VALUES ('auth0|18', 'old', X'BCDAE118D29C4EB2BBAC4C18F6D32A4C', NULL);
INSERT INTO imported_memberships VALUES (X'2E28AA8687A7414298DC83EB5968388B', X'01A2DB8B411D748ABAACE53FB487D02A', 'clerk');
INSERT INTO imported_memberships VALUES (X'BCDAE118D29C4EB2BBAC4C18F6D32A4C', X'01A2DB8B411D748ABAACE53FB487D02A', 'clerk');
INSERT INTO directory_groups VALUES (X'01A2DB8B45F1747293DB2D0D5FA49A64', X'01A2DB8B3D0173C6AEC25B0A927493DC', 'Clerks', 'clerks', '', 2, '2027-01-03T12:34:27.433755+00:00', '2027-01-03T12:34:27.433755+00:00');
INSERT INTO group_members VALUES (X'01A2DB8B45F1747293DB2D0D5FA49A64', X'46B0ACA873ED47BF9336F737DB469F8B');
INSERT INTO group_members VALUES (X'01A2DB8B45F1747293DB2D0D5FA49A64', X'FEB585782D6B4D96B8C67AFCEFA2F47C');
INSERT INTO group_mappings VALUES (X'01A2DB8B42D8768E877B98F53CC27DD3', X'01A2DB8B3D0173C6AEC25B0A927493DC', 'Clerks', 'clerks', X'01A2DB8B45F1747293DB2D0D5FA49A64', X'01A2DB8B411D748ABAACE53FB487D02A', 'clerk', 1, NULL);
INSERT INTO directory_losses VALUES (X'01A2DB8B3D0173C6AEC25B0A927493DC', X'46B0ACA873ED47BF9336F737DB469F8B', '2027-01-03T12:34:27.448471+00:00');
INSERT INTO directory_losses VALUES (X'01A2DB8B3D0173C6AEC25B0A927493DC', X'9D8AAD1E56584666B92E2A3D2ACCA4A4', '2027-01-03T12:34:29.590359+00:00');
INSERT INTO feed_queue VALUES (1, 'invitation', X'01A2DB8B2E1576DCBA6B4A870F6F1726', NULL, X'01A2DB8B626E7380B04AB8EAD37E1F9F', NULL, 0, NULL);
INSERT INTO mail_progress VALUES (1, 4, X'01A0D88F2CDF72239A127478D6DCCECF', '2027-01-02T12:34:19.585716+00:00', '2027-01-03T12:34:21.326336+00:00', 1.0, 0.0, '2027-01-03T12:34:21.326336+00:00');
INSERT INTO root_deletions VALUES (X'01A2DB8B4EC070E498553AFAB59A8355', 2, 1, '2027-01-03T12:34:29.844638+00:00', '2027-01-10T12:34:29.844638+00:00', NULL, NULL, NULL, NULL);
INSERT INTO application_words VALUES (X'696E766F69636573', X'1059D4F85E3687D6A1DADBDB90C15833', 0);
INSERT INTO application_words VALUES (X'776562', X'1059D4F85E3687D6A1DADBDB90C15833', 0);
INSERT INTO application_words VALUES (X'696E766F69636573776562', X'1059D4F85E3687D6A1DADBDB90C15833', 0);
INSERT INTO application_words VALUES (X'706179726F6C6C', X'01A2DB8B334676FDB7A0E4E1A4D6133F', 0);
INSERT INTO application_words VALUES (X'77696B69', X'01A2DB8B417B7554AF1299DC07101909', 0);
INSERT INTO application_words VALUES (X'6C6564676572', X'01A2DB8B51E277FA8C78063F46F67E56', 0);
INSERT INTO application_words VALUES (X'6465736B', X'01A2DB8B52EA70128B4F7AA35D67DE30', 0);
INSERT INTO audit_facts VALUES (X'01A0D88F298F754FBAF83AAABD4BFDB3', X'00000000000000000000000000000000', 'member_set', X'01A0D88F2C6670C89396303933F56339', '2026-09-25T12:34:16.766715+00:00');
INSERT INTO audit_facts VALUES (X'01A0D88F298F754FBAF83AAABD4BFDB3', X'01A0D88F2CDF72239A127478D6DCCECF', 'member_set', X'01A0D88F2CE970BFAF4011DD494B6F09', '2026-09-25T12:34:16.920004+00:00');
INSERT INTO audit_facts VALUES (X'01A0D88F2CDF72239A127478D6DCCECF', X'01A0D88F2CDF72239A127478D6DCCECF', 'used', X'01A0D88F2CE472AEB64D5222793ED5C9', '2026-09-25T12:34:16.920004+00:00');
INSERT INTO audit_facts VALUES (X'01A0D88F2ED7766694B6BC263C40813B', X'00000000000000000000000000000000', 'client_removed', X'01A0D88F2F04708E8F2A88C710969CB6', '2026-09-25T12:34:17.454901+00:00');
INSERT INTO audit_facts VALUES (X'01A0D88F2ED7766694B6BC263C40813B', X'00000000000000000000000000000000', 'used', X'01A0D88F2EE47005BE04FB49E63AE42D', '2026-09-25T12:34:17.431328+00:00');
INSERT INTO audit_facts VALUES (X'1059D4F85E3687D6A1DADBDB90C15833', X'00000000000000000000000000000000', 'used', X'01A0D88F2F55771CA356F7048A23F99B', '2026-09-25T12:34:17.530838+00:00');
INSERT INTO audit_facts VALUES (X'9722F38DD42F4DDDA96A6FB7BEE1EF54', X'01A0D88F2CDF72239A127478D6DCCECF', 'member', X'01A0D88F2E2C76A0B8FB2CDA76415CA0', '2026-09-25T12:34:17.241972+00:00');
INSERT INTO access_reviews VALUES (X'01A2DB8B4C35734A9AC0E48014A48A7C', X'01A0D88F2CDF72239A127478D6DCCECF', 0, NULL, '', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'closed', 0, 2, '2027-01-03T12:34:29.041919+00:00', '2027-01-17T12:34:29.028+00:00', '2027-01-03T12:34:29.329332+00:00', NULL, NULL, NULL, 51, NULL, X'00000000000000000000000000000000', NULL, NULL, NULL, 0);
INSERT INTO access_reviews VALUES (X'01A2DB8B4DAB7500AE4A58FAFA5C8A13', X'01A0D88F2CDF72239A127478D6DCCECF', 0, NULL, '', X'01A0D88F298F754FBAF83AAABD4BFDB3', 'open', 0, 1, '2027-01-03T12:34:29.416504+00:00', '2027-01-17T12:34:29.407+00:00', NULL, '2027-01-03T13:34:33.212250+00:00', NULL, NULL, 76, '2027-01-03T13:34:33.212250+00:00', NULL, NULL, NULL, NULL, NULL);
INSERT INTO access_review_items VALUES (X'01A2DB8B4C35734A9AC0E48014A48A7C', X'01A2DB8B4C3C711B936529C3ADE3B27A', X'01A0D88F2CDF72239A127478D6DCCECF', X'01A0D88F298F754FBAF83AAABD4BFDB3', NULL, NULL, X'0100', X'2A056F776E657238016A06476C6F62657872056F776E6572', 'not_reviewable', NULL, NULL, 0, 0, X'2A056F776E657238016A06476C6F62657872056F776E6572');
INSERT INTO access_review_items VALUES (X'01A2DB8B4C35734A9AC0E48014A48A7C', X'01A2DB8B4C3C711B936529C4A6F628E2', X'01A0D88F2CDF72239A127478D6DCCECF', X'9722F38DD42F4DDDA96A6FB7BEE1EF54', X'01A0D88F2CDF72239A127478D6DCCECF', X'01A0D88F298F754FBAF83AAABD4BFDB3', X'0001', X'2A047573657238016A06476C6F626578720475736572', 'undecided', NULL, NULL, 0, 0, X'2A047573657238016A06476C6F626578720475736572');
INSERT INTO access_review_items VALUES (X'01A2DB8B4C35734A9AC0E48014A48A7C', X'01A2DB8B4C3C711B936529C52A0A26B9', X'01A0D88F2CDF72239A127478D6DCCECF', X'3DF2FD786E134EA2AF6D84BA39CFD785', X'01A0D88F2CDF72239A127478D6DCCECF', X'01A0D88F298F754FBAF83AAABD4BFDB3', X'0101', X'2A047573657238016A06476C6F62657872047573657282013E0A2431303539643466382D356533362D383764362D613164612D6462646239306331353833331208496E766F696365731A05636869656622056368696566', 'keep', X'01A0D88F298F754FBAF83AAABD4BFDB3', '2027-01-03T12:34:29.283607+00:00', 0, 0, X'2A047573657238016A06476C6F62657872047573657282013E0A2431303539643466382D356533362D383764362D613164612D6462646239306331353833331208496E766F696365731A05636869656622056368696566');
INSERT INTO access_review_items VALUES (X'01A2DB8B4DAB7500AE4A58FAFA5C8A13', X'01A2DB8B4DB1705CB907A7D78F44AAAC', X'01A0D88F2CDF72239A127478D6DCCECF', X'01A0D88F298F754FBAF83AAABD4BFDB3', NULL, NULL, X'0100', X'2A056F776E657238016A06476C6F62657872056F776E6572', 'not_reviewable', NULL, NULL, 0, 0, NULL);
INSERT INTO access_review_items VALUES (X'01A2DB8B4DAB7500AE4A58FAFA5C8A13', X'01A2DB8B4DB1705CB907A7D821986708', X'01A0D88F2CDF72239A127478D6DCCECF', X'9722F38DD42F4DDDA96A6FB7BEE1EF54', X'01A0D88F2CDF72239A127478D6DCCECF', X'01A0D88F298F754FBAF83AAABD4BFDB3', X'0001', X'2A047573657238016A06476C6F626578720475736572', 'undecided', NULL, NULL, 0, 0, NULL);
INSERT INTO access_review_items VALUES (X'01A2DB8B4DAB7500AE4A58FAFA5C8A13', X'01A2DB8B4DB1705CB907A7D9F1FDCE60', X'01A0D88F2CDF72239A127478D6DCCECF', X'3DF2FD786E134EA2AF6D84BA39CFD785', X'01A0D88F2CDF72239A127478D6DCCECF', X'01A0D88F298F754FBAF83AAABD4BFDB3', X'0101', X'2A047573657238016A06476C6F62657872047573657282013E0A2431303539643466382D356533362D383764362D613164612D6462646239306331353833331208496E766F696365731A05636869656622056368696566', 'undecided', NULL, NULL, 0, 0, NULL);
INSERT INTO event_log VALUES (X'01A2D664CBD0769D9A5992FD3353892F', 1, 383225860902456112, 'organisation.application_access.withdrawn.v1', X'01A0D88F2CDF72239A127478D6DCCECF', X'0A2431303539643466382D356533362D383764362D613164612D646264623930633135383333122430316130643838662D326364662D373232332D396131322D3734373864366463636563661A2439373232663338642D643432662D346464642D613936612D366662376265653165663534', '00-5013ba821eca5397c3de218cb20b6446-ee80ed71c703011c-01', '2027-01-02T12:34:19.728574+00:00');
INSERT INTO event_log VALUES (X'01A2DB8B355A7755B2ACD0509C35700F', 2, -6611055515734689580, 'organisation.application.updated.v1', X'01A2DB8B334676FDB7A0E4E1A4D6133F', X'0A2430316132646238622D333334362D373666642D623761302D653465316134643631333366122430316132646238622D326464662D373139622D623061302D383563633032623363626434', '00-f5caa00f0ab39f0ae62cd01ff390b040-48a8cb0c67739397-01', '2027-01-03T12:34:23.194644+00:00');
INSERT INTO event_log VALUES (X'01A2DB8B494571D081765C3DA6850C8A', 3, 1588121743497456641, 'organisation.application.updated.v1', X'01A2DB8B417B7554AF1299DC07101909', X'0A2430316132646238622D343137622D373535342D616631322D393964633037313031393039122430316132646238622D343131642D373438612D626161632D653533666234383764303261', '00-1b8807d64986acb926fed42e43ea04ee-0c466bdbc911dfc1-01', '2027-01-03T12:34:28.293602+00:00');
INSERT INTO event_log VALUES (X'01A2DB8B4F0573478675983F37A92292', 4, -8967639208235002436, 'organisation.organisation.archived.v1', X'01A2DB8B4EC070E498553AFAB59A8355', X'0A2430316132646238622D346563302D373065342D393835352D336166616235396138333535', '00-0156f3d8fa86ef4956015d42e6494c97-819127f00d0e458a-01', '2027-01-03T12:34:29.765312+00:00');
INSERT INTO event_log VALUES (X'01A2DB8B518E71F1A8A9D5A4BEB1C93B', 5, 3052994239798406956, 'organisation.membership.updated.v1', X'01A2DB8B4F7E75019953B6508236BC3E', X'0A2430316132646238622D346637652D373530312D393935332D623635303832333662633365122466656435306335312D353933362D346662632D623163652D393836626433303361636436', '00-651f774884abf54c725b653184976485-3f86eb6e4c7c2782-01', '2027-01-03T12:34:30.414798+00:00');
INSERT INTO event_log VALUES (X'01A2DB8B582870D096586A6EB9671963', 6, -7000387841286874478, 'organisation.organisation.suspended.v1', X'01A2DB8B561A768BBBDF247CC9E5C683', X'0A2430316132646238622D353631612D373638622D626264662D323437636339653563363833', '00-e2875fe4112e416980989995b212371e-6b89aac927aa2955-01', '2027-01-03T12:34:32.104027+00:00');
INSERT INTO event_log_bounds VALUES (1, 6, 0, 0);
INSERT INTO event_cursors VALUES ('identity', 18, 6353112745896122219, 0, 0);
INSERT INTO event_cursors VALUES ('notification', 3, -306501547586206159, 0, 0);
INSERT INTO full_sync VALUES (1, '2027-01-03T12:44:34.382927+00:00', 0, 0, 3, 3, NULL);
INSERT INTO facts VALUES (X'01A0D88F298F754FBAF83AAABD4BFDB3', X'00000000000000000000000000000000', 'member_set', X'01A0D88F2C6472F8808BA2E494391D3D', '2026-09-25T12:34:16.804149+00:00');
INSERT INTO facts VALUES (X'01A0D88F2CDF72239A127478D6DCCECF', X'00000000000000000000000000000000', 'id_used', X'01A0D88F2CE375B7ADB86729AFCC572C', '2026-09-25T12:34:16.920004+00:00');
INSERT INTO facts VALUES (X'01A0D88F298F754FBAF83AAABD4BFDB3', X'01A0D88F2CDF72239A127478D6DCCECF', 'member_set', X'01A0D88F2CE87277BE2834757025F404', '2026-09-25T12:34:16.936925+00:00');
INSERT INTO facts VALUES (X'01A0D88F2ED7766694B6BC263C40813B', X'00000000000000000000000000000000', 'id_used', X'01A0D88F2EE47005BE04FB487ECE529E', '2026-09-25T12:34:17.431328+00:00');
INSERT INTO facts VALUES (X'01A0D88F2ED7766694B6BC263C40813B', X'00000000000000000000000000000000', 'application_removed', X'01A0D88F2F04708E8F2A88C64171E040', '2026-09-25T12:34:17.454901+00:00');
INSERT INTO facts VALUES (X'1059D4F85E3687D6A1DADBDB90C15833', X'00000000000000000000000000000000', 'id_used', X'01A0D88F2F55771CA356F7037F368BE3', '2026-09-25T12:34:17.530838+00:00');
INSERT INTO facts VALUES (X'9722F38DD42F4DDDA96A6FB7BEE1EF54', X'01A0D88F2CDF72239A127478D6DCCECF', 'access_withdrawn:1059d4f8-5e36-87d6-a1da-dbdb90c15833', X'01A2D664CBD27650B5106F37739459A0', '2027-01-02T12:34:19.730756+00:00');
INSERT INTO facts VALUES (X'01A2DB8B2DDF719BB0A085CC02B3CBD4', X'00000000000000000000000000000000', 'id_used', X'01A2DB8B2DE774879B438911A8EA3753', '2027-01-03T12:34:21.273754+00:00');
INSERT INTO facts VALUES (X'01A0D88F298F754FBAF83AAABD4BFDB3', X'01A2DB8B2DDF719BB0A085CC02B3CBD4', 'member_set', X'01A2DB8B2DEC769E959BF66B3BF8C952', '2027-01-03T12:34:21.292524+00:00');
INSERT INTO facts VALUES (X'01A2DB8B2E1576DCBA6B4A870F6F1726', X'00000000000000000000000000000000', 'id_used', X'01A2DB8B2E16712194171B0697FC7CCE', '2027-01-03T12:34:21.324026+00:00');
INSERT INTO facts VALUES (X'01A2DB8B334676FDB7A0E4E1A4D6133F', X'00000000000000000000000000000000', 'id_used', X'01A2DB8B3368764DABA93D31C69A0AD6', '2027-01-03T12:34:22.662288+00:00');
INSERT INTO facts VALUES (X'01A2DB8B39127148814999F20898EEF1', X'00000000000000000000000000000000', 'id_used', X'01A2DB8B39157113B90C833BE64E2A60', '2027-01-03T12:34:24.138766+00:00');
INSERT INTO facts VALUES (X'01A2DB8B411D748ABAACE53FB487D02A', X'00000000000000000000000000000000', 'id_used', X'01A2DB8B412571DE8B41C58256D1EC50', '2027-01-03T12:34:26.191207+00:00');
INSERT INTO facts VALUES (X'01A0D88F298F754FBAF83AAABD4BFDB3', X'01A2DB8B411D748ABAACE53FB487D02A', 'member_set', X'01A2DB8B412A769EB20E62BB5590E9B8', '2027-01-03T12:34:26.218632+00:00');
INSERT INTO facts VALUES (X'01A2DB8B417B7554AF1299DC07101909', X'00000000000000000000000000000000', 'id_used', X'01A2DB8B4199717CA617FE6DEE2C2F82', '2027-01-03T12:34:26.299463+00:00');
INSERT INTO facts VALUES (X'01A2DB8B423E74F7A508F65CFA732F28', X'00000000000000000000000000000000', 'id_used', X'01A2DB8B426676FE9AEF10909E7FC71F', '2027-01-03T12:34:26.505356+00:00');
INSERT INTO facts VALUES (X'01A2DB8B423E74F7A508F65CFA732F28', X'01A2DB8B411D748ABAACE53FB487D02A', 'member_set', X'01A2DB8B429D74DDB6F10804A83CDB07', '2027-01-03T12:34:26.589760+00:00');
INSERT INTO facts VALUES (X'2E28AA8687A7414298DC83EB5968388B', X'00000000000000000000000000000000', 'user_imported:old', X'01A2DB8B442C7516B2A623C76FD51913', '2027-01-03T12:34:26.960523+00:00');
INSERT INTO facts VALUES (X'BCDAE118D29C4EB2BBAC4C18F6D32A4C', X'00000000000000000000000000000000', 'user_imported:old', X'01A2DB8B442C7516B2A623C8783577BE', '2027-01-03T12:34:26.960523+00:00');
INSERT INTO facts VALUES (X'2E28AA8687A7414298DC83EB5968388B', X'01A2DB8B411D748ABAACE53FB487D02A', 'member_set', X'01A2DB8B443176FDB5D2CDEACF872FBD', '2027-01-03T12:34:26.993246+00:00');
INSERT INTO facts VALUES (X'BCDAE118D29C4EB2BBAC4C18F6D32A4C', X'01A2DB8B411D748ABAACE53FB487D02A', 'member_set', X'01A2DB8B443176FDB5D2CDEB9E49E236', '2027-01-03T12:34:26.993246+00:00');
INSERT INTO facts VALUES (X'FEB585782D6B4D96B8C67AFCEFA2F47C', X'01A2DB8B411D748ABAACE53FB487D02A', 'member_set', X'01A2DB8B461B7785ABA3C782991DDBA4', '2027-01-03T12:34:27.483208+00:00');
INSERT INTO facts VALUES (X'2E28AA8687A7414298DC83EB5968388B', X'01A2DB8B411D748ABAACE53FB487D02A', 'access_webhook:01a2db8b-417b-7554-af12-99dc07101909', X'01A2DB8B49997640ABD3330583448081', '2027-01-03T12:34:28.377524+00:00');
INSERT INTO facts VALUES (X'01A2DB8B4E9C731F94CA6136A7FC4173', X'00000000000000000000000000000000', 'id_used', X'01A2DB8B4EB473069B7E85B6273BAFF4', '2027-01-03T12:34:29.661705+00:00');
INSERT INTO facts VALUES (X'01A2DB8B4EC070E498553AFAB59A8355', X'00000000000000000000000000000000', 'id_used', X'01A2DB8B4ECD7567BB185E072F858DC9', '2027-01-03T12:34:29.686513+00:00');
INSERT INTO facts VALUES (X'01A0D88F298F754FBAF83AAABD4BFDB3', X'01A2DB8B4EC070E498553AFAB59A8355', 'member_set', X'01A2DB8B4ED27287B5DE221F5C545990', '2027-01-03T12:34:29.714020+00:00');
INSERT INTO facts VALUES (X'01A2DB8B4F7E75019953B6508236BC3E', X'00000000000000000000000000000000', 'id_used', X'01A2DB8B4F8472588B1DB87152E92296', '2027-01-03T12:34:29.882236+00:00');
INSERT INTO facts VALUES (X'01A0D88F298F754FBAF83AAABD4BFDB3', X'01A2DB8B4F7E75019953B6508236BC3E', 'member_set', X'01A2DB8B4F88729B8C3596BEEAFD977A', '2027-01-03T12:34:29.896252+00:00');
INSERT INTO facts VALUES (X'01A2DB8B4FAD7360917C4D0FA0514280', X'00000000000000000000000000000000', 'id_used', X'01A2DB8B4FB27123AD75D7AF427EDC13', '2027-01-03T12:34:29.914968+00:00');
INSERT INTO facts VALUES (X'01A2DB8B51E277FA8C78063F46F67E56', X'00000000000000000000000000000000', 'id_used', X'01A2DB8B51EA778688210D25DC37A5FE', '2027-01-03T12:34:30.498600+00:00');
INSERT INTO facts VALUES (X'01A2DB8B527C76D7B93E2CD92531D011', X'00000000000000000000000000000000', 'id_used', X'01A2DB8B52947701B7EDCBEFEC9EC3BB', '2027-01-03T12:34:30.654271+00:00');
INSERT INTO facts VALUES (X'01A2DB8B527C76D7B93E2CD92531D011', X'01A2DB8B4F7E75019953B6508236BC3E', 'credential_added', X'01A2DB8B52AB72B586F550A52A68923C', '2027-01-03T12:34:30.682450+00:00');
INSERT INTO facts VALUES (X'01A2DB8B527C76D7B93E2CD92531D011', X'01A2DB8B4F7E75019953B6508236BC3E', 'member_set', X'01A2DB8B52AC734F8EA5DEA0863EC637', '2027-01-03T12:34:30.700612+00:00');
INSERT INTO facts VALUES (X'01A2DB8B52EA70128B4F7AA35D67DE30', X'00000000000000000000000000000000', 'id_used', X'01A2DB8B52F5739E972600D11165B502', '2027-01-03T12:34:30.762206+00:00');
INSERT INTO facts VALUES (X'01A2DB8B561A768BBBDF247CC9E5C683', X'00000000000000000000000000000000', 'id_used', X'01A2DB8B562077CEA88A2D7F5BCD634E', '2027-01-03T12:34:31.574732+00:00');
INSERT INTO facts VALUES (X'01A0D88F298F754FBAF83AAABD4BFDB3', X'01A2DB8B561A768BBBDF247CC9E5C683', 'member_set', X'01A2DB8B5625760D9C6AB10C84B6C719', '2027-01-03T12:34:31.589594+00:00');
INSERT INTO facts VALUES (X'01A2DB8B584477A88D3EC4EA4797BC17', X'00000000000000000000000000000000', 'id_used', X'01A2DB8B586977269F1CBE4D94705C36', '2027-01-03T12:34:32.139172+00:00');
INSERT INTO bookings VALUES (X'01A2DB8B51E277FA8C78063F46F67E56', X'01A2DB8B4F7E75019953B6508236BC3E', '2027-01-03T12:34:30.568594+00:00');
