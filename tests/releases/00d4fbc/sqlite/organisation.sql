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
, required_fields varchar(64) NOT NULL DEFAULT '', help_text text NOT NULL DEFAULT '', colour varchar(7) NOT NULL DEFAULT '', time_zone varchar(64) NOT NULL DEFAULT '', logo_id uuid, life_hours integer NOT NULL DEFAULT 0, sign_in_factor integer NOT NULL DEFAULT 0, is_factor_exception boolean NOT NULL DEFAULT false, phone_number integer NOT NULL DEFAULT 0, is_phone_exception boolean NOT NULL DEFAULT false, password_accounts integer NOT NULL DEFAULT 0, is_password_exception boolean NOT NULL DEFAULT false, minimum_factor integer NOT NULL DEFAULT 0, minimum_phone integer NOT NULL DEFAULT 0, minimum_passwords integer NOT NULL DEFAULT 0, reply_to_inviter boolean NOT NULL DEFAULT false, delegates_external_ids boolean NOT NULL DEFAULT false, attributes text NOT NULL DEFAULT '', reserved_roles text NOT NULL DEFAULT '', is_suspended boolean NOT NULL DEFAULT false, suspension_message text NOT NULL DEFAULT '', default_application_id uuid);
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
, for_organisations_below boolean NOT NULL DEFAULT true, has_id_token_claims boolean NOT NULL DEFAULT false, has_jwt_access_tokens boolean NOT NULL DEFAULT false, api_application_id uuid, has_registration boolean NOT NULL DEFAULT false, has_directory_registration boolean NOT NULL DEFAULT false, access_url text NOT NULL DEFAULT '', registration_closed_at timestamptz, chosen_callback_secret bytea, subject_source text NOT NULL DEFAULT '', indexed_name text NOT NULL DEFAULT '', has_organisations_claim boolean NOT NULL DEFAULT false, chosen_client_id text, attribute_keys text NOT NULL DEFAULT '', apis text NOT NULL DEFAULT '', changes_url text NOT NULL DEFAULT '', is_limited boolean NOT NULL DEFAULT false, has_access_from_api boolean NOT NULL DEFAULT false, has_device_grant boolean NOT NULL DEFAULT false);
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
, application_roles text NOT NULL DEFAULT '', phone varchar(16) NOT NULL DEFAULT '', mail_event_id uuid, mail_event_issue integer NOT NULL DEFAULT 0, reconcile_at timestamptz, last_name_key bytea NOT NULL DEFAULT '', needs_link boolean NOT NULL DEFAULT false, platform_callback_hash bytea, correction_id uuid, attributes text NOT NULL DEFAULT '', may_have_split_name boolean NOT NULL DEFAULT true, join_link_id uuid, needs_approval boolean NOT NULL DEFAULT false);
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
CREATE TABLE join_links (
    id uuid NOT NULL PRIMARY KEY,
    organisation_id uuid NOT NULL REFERENCES organisations (id) ON DELETE CASCADE,
    creator_id uuid NOT NULL,
    creator_kind varchar(16) NOT NULL,
    roles text NOT NULL,
    application_id uuid,
    application_roles text NOT NULL,
    allowed_domains text NOT NULL,
    max_uses integer NOT NULL,
    created_at timestamptz NOT NULL,
    expires_at timestamptz NOT NULL,
    revoked_at timestamptz
);
CREATE TABLE key_fingerprint (
    id integer NOT NULL PRIMARY KEY,
    fingerprint bytea,
    sealed_sample bytea
);
INSERT INTO outbox VALUES (X'01A2F652D902746380394C9BBB661DC7', 'organisation.invitation.created.v1', X'01A2F652D902746380394C9A62E8F41F', X'0A2430316132663635322D643930322D373436332D383033392D346339613632653866343166122430316132663635322D633230362D373334632D396539662D3032356561323231643064351801222430316132663635322D633166392D373430622D386130612D323632613361346435326339', '00-3cd1f1631aa4d10086234db26195f64c-e4a36187c39197a0-01', '2027-01-08T17:22:34.371395+00:00', '2027-01-08T17:27:34.393401+00:00', 1, NULL, 1, NULL, NULL, 'the mail server is unavailable or asks for a retry', '2027-01-08T17:27:34.393401+00:00');
INSERT INTO outbox VALUES (X'01A2F652DC0C77C686CB844954EB13A9', 'organisation.invitation.created.v1', X'01A2F652DC0C77C686CB844888DACF28', X'0A2430316132663635322D646330632D373763362D383663622D383434383838646163663238122430316132663635322D633230362D373334632D396539662D3032356561323231643064351801222430316132663635322D633166392D373430622D386130612D323632613361346435326339', '00-33fd027a8e224c67eb64e856e22450c2-156d501bd8166382-01', '2027-01-08T17:22:35.150606+00:00', '2027-01-08T17:22:35.150606+00:00', 0, NULL, 1, NULL, NULL, '', NULL);
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A2F652C09F77A892ACC0220BD98B8D', '2027-01-08T17:22:28.382361+00:00');
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A2F652C1DF751383DF1F25324A3E3C', '2027-01-08T17:22:28.458227+00:00');
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A2F652C2317418969F38A18430886B', '2027-01-08T17:22:28.535318+00:00');
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A2F652C2C875708986E820DFB2D1E3', '2027-01-08T17:22:28.685408+00:00');
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A2F652C4D572E6BAF702E0E3A02480', '2027-01-08T17:22:29.209412+00:00');
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A2F652C5FE771E81AA43C25351C487', '2027-01-08T17:22:29.506145+00:00');
INSERT INTO inbox VALUES ('organisation.users', X'01A2F652C689750DB0978F8A5172FE66', '2027-01-08T17:22:29.649962+00:00');
INSERT INTO inbox VALUES ('organisation.users', X'01A2F652C6AA73AE9CCD4820F8333A1D', '2027-01-08T17:22:29.681014+00:00');
INSERT INTO inbox VALUES ('organisation.history', X'01A2F652C6CE76AA9B02C99F3EB4161E', '2027-01-08T17:22:29.713418+00:00');
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A2F652C6E77117A37577CC58BD8969', '2027-01-08T17:22:29.740225+00:00');
INSERT INTO inbox VALUES ('organisation.users', X'01A2F652C7037556B10B4C2B9634D35E', '2027-01-08T17:22:29.769964+00:00');
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A2F652C72D767EBFFC0E45F70A7C92', '2027-01-08T17:22:29.812343+00:00');
INSERT INTO inbox VALUES ('organisation.history', X'01A2F652C7AC74BA8F0BF9708D953206', '2027-01-08T17:22:29.936878+00:00');
INSERT INTO inbox VALUES ('organisation.history', X'01A2F652C7F47195BA8E399301FD497B', '2027-01-08T17:22:30.009015+00:00');
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A2F652C82F7737B41DA1CBBBEE833B', '2027-01-08T17:22:30.066784+00:00');
INSERT INTO inbox VALUES ('organisation.history', X'01A2F652C9B976CBBA2C195E293B4341', '2027-01-08T17:22:30.460384+00:00');
INSERT INTO inbox VALUES ('organisation.users', X'01A2F652C9C27315AE72E661FDD81A0A', '2027-01-08T17:22:30.473297+00:00');
INSERT INTO inbox VALUES ('organisation.users', X'01A2F652C9CB75F5B14F408624D99F7F', '2027-01-08T17:22:30.482843+00:00');
INSERT INTO inbox VALUES ('organisation.users', X'01A2F652C9D57512A16B033EE44FBFAF', '2027-01-08T17:22:30.493166+00:00');
INSERT INTO inbox VALUES ('organisation.access-callbacks', X'01A2F652CDB87019A3DAA1A93EFBCE4B', '2027-01-08T17:22:31.490121+00:00');
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A2F652CDFA74A8B1DC49BB1E131ACD', '2027-01-08T17:22:31.550094+00:00');
INSERT INTO inbox VALUES ('organisation.users', X'01A2F652CECB71E0855D3285053A1AB3', '2027-01-08T17:22:31.761132+00:00');
INSERT INTO inbox VALUES ('organisation.users', X'01A2F652CED675F68D7FFC3310027A51', '2027-01-08T17:22:31.772127+00:00');
INSERT INTO inbox VALUES ('organisation.history', X'01A2F652CEF270D2BBE7B7C039760D3C', '2027-01-08T17:22:31.799024+00:00');
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A2F652CF5071A8AA1698F904143B36', '2027-01-08T17:22:31.892178+00:00');
INSERT INTO inbox VALUES ('organisation.history', X'01A2F652CFEC713EAD9B8E22A5E654BD', '2027-01-08T17:22:32.047958+00:00');
INSERT INTO inbox VALUES ('organisation.history', X'01A2F652D0487406B6B0C63F87E5B749', '2027-01-08T17:22:32.140417+00:00');
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A2F652D06174B1A06EC232EC447A2B', '2027-01-08T17:22:32.165505+00:00');
INSERT INTO inbox VALUES ('organisation.users', X'01A2F652D0807085A329017C76DADF1E', '2027-01-08T17:22:32.197943+00:00');
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A2F652D09A711FACD6CD1D89A966D3', '2027-01-08T17:22:32.224252+00:00');
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A2F652D0DF70448EC85BC480952599', '2027-01-08T17:22:32.292827+00:00');
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A2F652D1A57169921AAB990C3549F3', '2027-01-08T17:22:32.488731+00:00');
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A2F652D21975CF97DC37D261B2B25D', '2027-01-08T17:22:32.604588+00:00');
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A2F652D28773A6876E1E7D16D788CF', '2027-01-08T17:22:32.715019+00:00');
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A2F652D2F477CEB93F43CE0AE36562', '2027-01-08T17:22:32.823888+00:00');
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A2F652D364700F9661FF413194CEB2', '2027-01-08T17:22:32.935871+00:00');
INSERT INTO inbox VALUES ('organisation.users', X'01A2F652D40E7438AEA244FADF706F45', '2027-01-08T17:22:33.109468+00:00');
INSERT INTO inbox VALUES ('organisation.users', X'01A2F652D4287694B1EA7489DE64DF89', '2027-01-08T17:22:33.135314+00:00');
INSERT INTO inbox VALUES ('organisation.history', X'01A2F652D47170FA8B025F14ABAB5C1F', '2027-01-08T17:22:33.204628+00:00');
INSERT INTO inbox VALUES ('organisation.history', X'01A2F652D47877778B096CE919C49DF5', '2027-01-08T17:22:33.211430+00:00');
INSERT INTO inbox VALUES ('organisation.users', X'01A2F652D47F76ECB70575FD5A4CDE4E', '2027-01-08T17:22:33.221197+00:00');
INSERT INTO inbox VALUES ('organisation.users', X'01A2F652D4AA70ECA75B84C30F2C44A8', '2027-01-08T17:22:33.264559+00:00');
INSERT INTO inbox VALUES ('organisation.users', X'01A2F652D4BB74E982218E5B8FCC0C81', '2027-01-08T17:22:33.280677+00:00');
INSERT INTO inbox VALUES ('organisation.users', X'01A2F652D4CA76068CB9793049D119DA', '2027-01-08T17:22:33.296593+00:00');
INSERT INTO inbox VALUES ('organisation.users', X'01A2F652D4D7768F8C78EDC5E786828C', '2027-01-08T17:22:33.309175+00:00');
INSERT INTO inbox VALUES ('organisation.users', X'01A2F652D4EF7319A55E4F8B2C09F452', '2027-01-08T17:22:33.333387+00:00');
INSERT INTO inbox VALUES ('organisation.users', X'01A2F652D4FA73B79D236ED2432AF1ED', '2027-01-08T17:22:33.344376+00:00');
INSERT INTO inbox VALUES ('organisation.users', X'01A2F652D50B757B902F347667E7A3C2', '2027-01-08T17:22:33.361046+00:00');
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A2F652D62E703EA2B0291117A25284', '2027-01-08T17:22:33.653041+00:00');
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A2F652D73670249D2CB7E6DCD2E371', '2027-01-08T17:22:33.914767+00:00');
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A2F652D78B76E8BD3C0FE508B55BCE', '2027-01-08T17:22:33.999413+00:00');
INSERT INTO inbox VALUES ('organisation.history', X'01A2F652D8A377A9BFAC2A02A3A57090', '2027-01-08T17:22:34.278935+00:00');
INSERT INTO inbox VALUES ('organisation.history', X'01A2F652D8B873F988975C3E09BDC446', '2027-01-08T17:22:34.299926+00:00');
INSERT INTO inbox VALUES ('organisation.history', X'01A2F652D8D071E5B155BC65B438117A', '2027-01-08T17:22:34.326297+00:00');
INSERT INTO inbox VALUES ('organisation.mail-actions', X'01A2F652D8DE7608B2499F0E9D2BD08E', '2027-01-08T17:22:34.338466+00:00');
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A2F652D8F87203B3FFCE2C673BBB4F', '2027-01-08T17:22:34.365025+00:00');
INSERT INTO attempts VALUES ('organisation.callbacks', X'01A2F652C4DD7226BB51A95BEEEA3CDA', 1, 1, 'the application answered 410: it does not want this callback', '2027-01-08T17:22:29.223901+00:00', '2027-01-08T17:22:29.223901+00:00');
INSERT INTO attempts VALUES ('organisation.access-callbacks', X'01A2F652CDD07775AC50B3D1B1FB414B', 1, 1, 'the application answered 410: it does not want this callback', '2027-01-08T17:22:31.515495+00:00', '2027-01-08T17:22:31.515495+00:00');
INSERT INTO requests VALUES (X'01A0F356CA7C75F690806FDA371D2448', X'01890A5DAC96774BBCCEB302099A8057', 'invitations.create', X'CE235D1207DAFE8F704DF851C01C6639B68246326BEFB7E4CF3E9871314B7469', X'0AF2010A2430316132663635322D646330632D373763362D383663622D383434383838646163663238122430316132663635322D633230362D373334632D396539662D3032356561323231643064351A116772616365406578616D706C652E636F6D2A077465616368657230013A02656E422430316130663335362D636137632D373566362D393038302D3666646133373164323434384A2433353763326364642D626134352D343434372D393034362D333135366134623363626337520B08DBFC8EDA061088F4B8465A0B08DBB684DA061088F4B846620B08DBB684DA061088F4B846C201027631C80101D00101E00101D80301', '2027-01-08T17:22:35.147733+00:00');
INSERT INTO organisations VALUES (X'00000000000000000000000000000000', NULL, 0, X'00000000000000000000000000000000', 'Usher', X'7573686572', '', NULL, '', 0, '', 'inherit', 1, '2026-09-30T17:22:26.426239+00:00', '2026-09-30T17:22:26.426239+00:00', '', '', '', '', NULL, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', '', 0, '', NULL);
INSERT INTO organisations VALUES (X'01A0F356CC8572AEBA80EC9DDC03DCD6', X'00000000000000000000000000000000', 1, X'01A0F356CC8572AEBA80EC9DDC03DCD6', 'Globex', X'676C6F626578', '', NULL, '', 0, '', 'inherit', 1, '2026-09-30T17:22:27.075849+00:00', '2026-09-30T17:22:27.075849+00:00', '', '', '', '', NULL, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', '', 0, '', NULL);
INSERT INTO organisations VALUES (X'01A2F652C1F9740B8A0A262A3A4D52C9', X'00000000000000000000000000000000', 1, X'01A2F652C1F9740B8A0A262A3A4D52C9', 'ABC Holdings', X'61626320686F6C64696E6773', '', NULL, '', 0, '', 'inherit', 1, '2027-01-08T17:22:28.471409+00:00', '2027-01-08T17:22:28.471409+00:00', '', '', '', '', NULL, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', '', 0, '', NULL);
INSERT INTO organisations VALUES (X'01A2F652C206734C9E9F025EA221D0D5', X'01A2F652C1F9740B8A0A262A3A4D52C9', 2, X'01A2F652C1F9740B8A0A262A3A4D52C9', 'ABC Holdings - Child 1', X'61626320686F6C64696E6773202D206368696C642031', '', NULL, '', 0, '', 'inherit', 1, '2027-01-08T17:22:28.484054+00:00', '2027-01-08T17:22:28.484054+00:00', '', '', '', '', NULL, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', '', 0, '', NULL);
INSERT INTO organisations VALUES (X'01A2F652C5DF766C8F85F0ADF3ABA4CE', X'01A2F652C1F9740B8A0A262A3A4D52C9', 2, X'01A2F652C1F9740B8A0A262A3A4D52C9', 'North School', X'6E6F727468207363686F6F6C', '', NULL, '', 0, '', 'inherit', 3, '2027-01-08T17:22:29.468278+00:00', '2027-01-08T17:22:29.700237+00:00', '', '', '#0b5d4b', 'Asia/Tokyo', X'01A2F652C6C572E8BC82161DDF85BDDC', 0, 3, 1, 0, 0, 2, 1, 3, 0, 2, 0, 0, '', '', 0, '', NULL);
INSERT INTO organisations VALUES (X'01A2F652C7B27178A3B57E994D38192E', X'00000000000000000000000000000000', 1, X'01A2F652C7B27178A3B57E994D38192E', 'Acme', X'61636D65', '', NULL, '', 0, '', 'inherit', 1, '2027-01-08T17:22:29.936769+00:00', '2027-01-08T17:22:29.936769+00:00', '', '', '', '', NULL, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', '', 0, '', NULL);
INSERT INTO organisations VALUES (X'01A2F652CEFB71E6A5D32EBF7E1F46E4', X'00000000000000000000000000000000', 1, X'01A2F652CEFB71E6A5D32EBF7E1F46E4', 'Initech', X'696E6974656368', '', X'01A2F652CEFB71E6A5D32EBF7E1F46E4', '', 0, '', 'inherit', 2, '2027-01-08T17:22:31.801777+00:00', '2027-01-08T17:22:31.812063+00:00', '', '', '', '', NULL, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', '', 0, '', NULL);
INSERT INTO organisations VALUES (X'01A2F652CF267526A7E4B85686FFE2E1', X'00000000000000000000000000000000', 1, X'01A2F652CF267526A7E4B85686FFE2E1', 'Northfield', X'6E6F7274686669656C64', '', NULL, '', 0, '', 'inherit', 2, '2027-01-08T17:22:31.845490+00:00', '2027-01-08T17:22:31.997320+00:00', '', '', '', '', NULL, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 'platform.plan=gold', 'approver', 0, '', NULL);
INSERT INTO organisations VALUES (X'01A2F652CF3370ECA61F5F3060D38C89', X'01A2F652CF267526A7E4B85686FFE2E1', 2, X'01A2F652CF267526A7E4B85686FFE2E1', 'Østfield School', X'6F73746669656C64207363686F6F6C', '', NULL, '', 0, '', 'inherit', 1, '2027-01-08T17:22:31.856400+00:00', '2027-01-08T17:22:31.856400+00:00', '', '', '', '', NULL, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', '', 0, '', NULL);
INSERT INTO organisations VALUES (X'01A2F652D0C176A28315FD16C722A868', X'00000000000000000000000000000000', 1, X'01A2F652D0C176A28315FD16C722A868', 'Soylent', X'736F796C656E74', '', NULL, '', 0, '', 'inherit', 2, '2027-01-08T17:22:32.255839+00:00', '2027-01-08T17:22:32.380299+00:00', '', '', '', '', NULL, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', '', 1, 'Invoice 1042 is overdue.', NULL);
INSERT INTO organisations VALUES (X'01A2F652D1477566BCA22C4C3C668DAF', X'00000000000000000000000000000000', 1, X'01A2F652D1477566BCA22C4C3C668DAF', 'Capilano', X'636170696C616E6F', '', NULL, '', 0, '', 'inherit', 3, '2027-01-08T17:22:32.390511+00:00', '2027-01-08T17:22:33.933701+00:00', '', '', '', 'America/Vancouver', NULL, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', '', 0, '', X'01A2F652D16072DF8757C359851BACBE');
INSERT INTO organisations VALUES (X'01A2F652D155741CAB87B0CEEC448A60', X'01A2F652D1477566BCA22C4C3C668DAF', 2, X'01A2F652D1477566BCA22C4C3C668DAF', 'Capilano Arts', X'636170696C616E6F2061727473', '', NULL, '', 0, '', 'inherit', 1, '2027-01-08T17:22:32.401036+00:00', '2027-01-08T17:22:32.401036+00:00', '', '', '', '', NULL, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, '', '', 0, '', NULL);
INSERT INTO organisation_ancestors VALUES (X'00000000000000000000000000000000', X'00000000000000000000000000000000', 0);
INSERT INTO organisation_ancestors VALUES (X'01A0F356CC8572AEBA80EC9DDC03DCD6', X'00000000000000000000000000000000', 1);
INSERT INTO organisation_ancestors VALUES (X'01A0F356CC8572AEBA80EC9DDC03DCD6', X'01A0F356CC8572AEBA80EC9DDC03DCD6', 0);
INSERT INTO organisation_ancestors VALUES (X'01A2F652C1F9740B8A0A262A3A4D52C9', X'00000000000000000000000000000000', 1);
INSERT INTO organisation_ancestors VALUES (X'01A2F652C1F9740B8A0A262A3A4D52C9', X'01A2F652C1F9740B8A0A262A3A4D52C9', 0);
INSERT INTO organisation_ancestors VALUES (X'01A2F652C206734C9E9F025EA221D0D5', X'00000000000000000000000000000000', 2);
INSERT INTO organisation_ancestors VALUES (X'01A2F652C206734C9E9F025EA221D0D5', X'01A2F652C1F9740B8A0A262A3A4D52C9', 1);
INSERT INTO organisation_ancestors VALUES (X'01A2F652C206734C9E9F025EA221D0D5', X'01A2F652C206734C9E9F025EA221D0D5', 0);
INSERT INTO organisation_ancestors VALUES (X'01A2F652C5DF766C8F85F0ADF3ABA4CE', X'00000000000000000000000000000000', 2);
INSERT INTO organisation_ancestors VALUES (X'01A2F652C5DF766C8F85F0ADF3ABA4CE', X'01A2F652C1F9740B8A0A262A3A4D52C9', 1);
INSERT INTO organisation_ancestors VALUES (X'01A2F652C5DF766C8F85F0ADF3ABA4CE', X'01A2F652C5DF766C8F85F0ADF3ABA4CE', 0);
INSERT INTO organisation_ancestors VALUES (X'01A2F652C7B27178A3B57E994D38192E', X'00000000000000000000000000000000', 1);
INSERT INTO organisation_ancestors VALUES (X'01A2F652C7B27178A3B57E994D38192E', X'01A2F652C7B27178A3B57E994D38192E', 0);
INSERT INTO organisation_ancestors VALUES (X'01A2F652CEFB71E6A5D32EBF7E1F46E4', X'00000000000000000000000000000000', 1);
INSERT INTO organisation_ancestors VALUES (X'01A2F652CEFB71E6A5D32EBF7E1F46E4', X'01A2F652CEFB71E6A5D32EBF7E1F46E4', 0);
INSERT INTO organisation_ancestors VALUES (X'01A2F652CF267526A7E4B85686FFE2E1', X'00000000000000000000000000000000', 1);
INSERT INTO organisation_ancestors VALUES (X'01A2F652CF267526A7E4B85686FFE2E1', X'01A2F652CF267526A7E4B85686FFE2E1', 0);
INSERT INTO organisation_ancestors VALUES (X'01A2F652CF3370ECA61F5F3060D38C89', X'00000000000000000000000000000000', 2);
INSERT INTO organisation_ancestors VALUES (X'01A2F652CF3370ECA61F5F3060D38C89', X'01A2F652CF267526A7E4B85686FFE2E1', 1);
INSERT INTO organisation_ancestors VALUES (X'01A2F652CF3370ECA61F5F3060D38C89', X'01A2F652CF3370ECA61F5F3060D38C89', 0);
INSERT INTO organisation_ancestors VALUES (X'01A2F652D0C176A28315FD16C722A868', X'00000000000000000000000000000000', 1);
INSERT INTO organisation_ancestors VALUES (X'01A2F652D0C176A28315FD16C722A868', X'01A2F652D0C176A28315FD16C722A868', 0);
INSERT INTO organisation_ancestors VALUES (X'01A2F652D1477566BCA22C4C3C668DAF', X'00000000000000000000000000000000', 1);
INSERT INTO organisation_ancestors VALUES (X'01A2F652D1477566BCA22C4C3C668DAF', X'01A2F652D1477566BCA22C4C3C668DAF', 0);
INSERT INTO organisation_ancestors VALUES (X'01A2F652D155741CAB87B0CEEC448A60', X'00000000000000000000000000000000', 2);
INSERT INTO organisation_ancestors VALUES (X'01A2F652D155741CAB87B0CEEC448A60', X'01A2F652D1477566BCA22C4C3C668DAF', 1);
INSERT INTO organisation_ancestors VALUES (X'01A2F652D155741CAB87B0CEEC448A60', X'01A2F652D155741CAB87B0CEEC448A60', 0);
INSERT INTO organisation_words VALUES (X'676C6F626578', X'01A0F356CC8572AEBA80EC9DDC03DCD6', 0);
INSERT INTO organisation_words VALUES (X'616263', X'01A2F652C1F9740B8A0A262A3A4D52C9', 0);
INSERT INTO organisation_words VALUES (X'686F6C64696E6773', X'01A2F652C1F9740B8A0A262A3A4D52C9', 0);
INSERT INTO organisation_words VALUES (X'616263', X'01A2F652C206734C9E9F025EA221D0D5', 0);
INSERT INTO organisation_words VALUES (X'686F6C64696E6773', X'01A2F652C206734C9E9F025EA221D0D5', 0);
INSERT INTO organisation_words VALUES (X'6368696C64', X'01A2F652C206734C9E9F025EA221D0D5', 0);
INSERT INTO organisation_words VALUES (X'31', X'01A2F652C206734C9E9F025EA221D0D5', 0);
INSERT INTO organisation_words VALUES (X'6E6F727468', X'01A2F652C5DF766C8F85F0ADF3ABA4CE', 0);
INSERT INTO organisation_words VALUES (X'7363686F6F6C', X'01A2F652C5DF766C8F85F0ADF3ABA4CE', 0);
INSERT INTO organisation_words VALUES (X'61636D65', X'01A2F652C7B27178A3B57E994D38192E', 0);
INSERT INTO organisation_words VALUES (X'696E6974656368', X'01A2F652CEFB71E6A5D32EBF7E1F46E4', 0);
INSERT INTO organisation_words VALUES (X'6E6F7274686669656C64', X'01A2F652CF267526A7E4B85686FFE2E1', 0);
INSERT INTO organisation_words VALUES (X'C3B873746669656C64', X'01A2F652CF3370ECA61F5F3060D38C89', 0);
INSERT INTO organisation_words VALUES (X'7363686F6F6C', X'01A2F652CF3370ECA61F5F3060D38C89', 0);
INSERT INTO organisation_words VALUES (X'6F73746669656C64', X'01A2F652CF3370ECA61F5F3060D38C89', 0);
INSERT INTO organisation_words VALUES (X'6F6573746669656C64', X'01A2F652CF3370ECA61F5F3060D38C89', 0);
INSERT INTO organisation_words VALUES (X'736F796C656E74', X'01A2F652D0C176A28315FD16C722A868', 0);
INSERT INTO organisation_words VALUES (X'636170696C616E6F', X'01A2F652D1477566BCA22C4C3C668DAF', 0);
INSERT INTO organisation_words VALUES (X'636170696C616E6F', X'01A2F652D155741CAB87B0CEEC448A60', 0);
INSERT INTO organisation_words VALUES (X'61727473', X'01A2F652D155741CAB87B0CEEC448A60', 0);
INSERT INTO people VALUES (X'01A0F356CA7C75F690806FDA371D2448', 'owner@example.com', X'6F776E6572406578616D706C652E636F6D', 'Platform owner', '1970-01-01T00:00:00+00:00', 0, NULL, '2027-01-08T00:00:00+00:00', '2026-12-19T00:00:00+00:00', 0, '2027-01-08T17:22:29.416907+00:00', 0, NULL, 0, NULL, NULL, '', '', 0);
INSERT INTO people VALUES (X'918EEA163844428C85FF8AD00E527371', 'vera@example.com', X'76657261406578616D706C652E636F6D', 'Ada Lovelace', '2026-09-30T17:22:27+00:00', 0, NULL, NULL, '2026-12-19T00:00:00+00:00', 0, '2026-12-19T17:22:27.551736+00:00', 0, NULL, 0, NULL, NULL, '', '', 0);
INSERT INTO people VALUES (X'3D300FBC79024D98B467E27F601ABA36', 'dean@example.com', X'6465616E406578616D706C652E636F6D', 'Ada Lovelace', '2027-01-08T17:22:28.581611+00:00', 0, '2027-01-08T17:22:28.581611+00:00', '2027-01-08T00:00:00+00:00', '2027-01-08T00:00:00+00:00', 0, '2027-01-08T17:22:29.434389+00:00', 0, NULL, 0, NULL, NULL, '', '', 0);
INSERT INTO people VALUES (X'1F4EB2042E1341569FBF90CF49AFD070', 'ada@example.com', X'616461406578616D706C652E636F6D', 'Ada Lovelace', '2027-01-08T17:22:28.716101+00:00', 0, '2027-01-08T17:22:28.716101+00:00', '2027-01-08T00:00:00+00:00', '2027-01-08T00:00:00+00:00', 0, '2027-01-08T17:22:29.431178+00:00', 0, NULL, 0, NULL, NULL, '', '', 0);
INSERT INTO people VALUES (X'BA44B84B9A23409DB643D8F752A872E4', 'judy@example.com', X'6A756479406578616D706C652E636F6D', 'Ada Lovelace', '2027-01-08T17:22:29.641023+00:00', 0, '2027-01-08T17:22:29.641023+00:00', '2027-01-08T00:00:00+00:00', '2027-01-08T00:00:00+00:00', 1, '2027-01-08T17:22:30.421392+00:00', 0, NULL, 0, NULL, NULL, '', '', 0);
INSERT INTO people VALUES (X'AAC05062CD6B4D3783E6B8F4E41ED0FF', 'ken@staff.example', X'6B656E4073746166662E6578616D706C65', 'Ken Thompson', '2027-01-08T17:22:29.760764+00:00', 0, '2027-01-08T17:22:29.760764+00:00', '2027-01-08T00:00:00+00:00', '2027-01-08T00:00:00+00:00', NULL, '2027-01-08T17:22:30.418328+00:00', 0, NULL, 0, NULL, NULL, '', '', 1);
INSERT INTO people VALUES (X'01A2F652C7F377118239D1F91B805938', '', X'', 'billing', '2027-01-08T17:22:30.017734+00:00', 0, NULL, NULL, NULL, NULL, '2027-01-08T17:22:30.428259+00:00', 0, NULL, 0, NULL, NULL, '', '', 0);
INSERT INTO people VALUES (X'FCF2013D53FC4E9696A5A6686F122E94', 'mia@example.com', X'6D6961406578616D706C652E636F6D', 'mia', '2027-01-08T17:22:30.124288+00:00', 0, '2027-01-08T17:22:30.124288+00:00', NULL, '2027-01-08T00:00:00+00:00', 0, '2027-01-08T17:22:30.428259+00:00', 0, NULL, 0, NULL, NULL, '', '', 0);
INSERT INTO people VALUES (X'FFFC7C6325814391818BDE8C7471FF7D', 'noah@example.com', X'6E6F6168406578616D706C652E636F6D', 'noah', '2027-01-08T17:22:30.124288+00:00', 0, '2027-01-08T17:22:30.124288+00:00', NULL, '2027-01-08T00:00:00+00:00', 0, '2027-01-08T17:22:30.428259+00:00', 1, NULL, 0, NULL, NULL, '', '', 0);
INSERT INTO people VALUES (X'BCAD8773490A4D4C8AF1DEA7C2004DBF', 'olga@staff.example', X'6F6C67614073746166662E6578616D706C65', 'Olga Taussky', '2027-01-08T17:22:30.465273+00:00', 0, '2027-01-08T17:22:30.465273+00:00', NULL, '2027-01-08T00:00:00+00:00', 0, '2027-01-08T17:22:30.473297+00:00', 0, X'01A2F652C6CB72D88E3C136FA90B3DEC', 0, NULL, NULL, '', '', 1);
INSERT INTO people VALUES (X'987D3DD67D81407E8C8A094319D0249D', 'paul@staff.example', X'7061756C4073746166662E6578616D706C65', 'Paul Baran', '2027-01-08T17:22:30.484655+00:00', 1, '2027-01-08T17:22:30.484655+00:00', NULL, '2027-01-08T00:00:00+00:00', 0, '2027-01-08T17:22:30.493166+00:00', 0, X'01A2F652C6CB72D88E3C136FA90B3DEC', 1, '2027-01-08T17:22:30.484655+00:00', NULL, '', '', 1);
INSERT INTO people VALUES (X'AEB8D44FC2BB4BFA89318480BCA422FD', 'uma@example.com', X'756D61406578616D706C652E636F6D', 'Ada Lovelace', '2027-01-08T17:22:31.582981+00:00', 0, '2027-01-08T17:22:31.582981+00:00', '2027-01-08T00:00:00+00:00', '2027-01-08T00:00:00+00:00', 0, '2027-01-08T17:22:32.444741+00:00', 0, NULL, 0, NULL, NULL, '', '', 0);
INSERT INTO people VALUES (X'E0C7A81F78EA4510B71ACA5ACF8C3AC7', 'xena@staff.example', X'78656E614073746166662E6578616D706C65', 'xena', '2027-01-08T17:22:31.765262+00:00', 1, '2027-01-08T17:22:31.765262+00:00', NULL, '2027-01-08T00:00:00+00:00', 0, '2027-01-08T17:22:31.772127+00:00', 0, X'01A2F652C6CB72D88E3C136FA90B3DEC', 1, '2027-01-08T17:22:31.765262+00:00', NULL, '', '', 1);
INSERT INTO people VALUES (X'FA66A0B2BA11427F86BE488CD6020273', 'yara@example.com', X'79617261406578616D706C652E636F6D', 'Ada Lovelace', '2027-01-08T17:22:31.923592+00:00', 0, '2027-01-08T17:22:31.923592+00:00', '2027-01-08T00:00:00+00:00', '2027-01-08T00:00:00+00:00', 0, '2027-01-08T17:22:32.454226+00:00', 0, NULL, 0, NULL, NULL, '', '', 0);
INSERT INTO people VALUES (X'01A2F652CFEB7240A1E5527934F7D255', '', X'', 'Export', '2027-01-08T17:22:32.050549+00:00', 0, NULL, NULL, NULL, NULL, '2027-01-08T17:22:32.435004+00:00', 0, NULL, 0, NULL, NULL, '', '', 0);
INSERT INTO people VALUES (X'441C7BF0F55E4116A0C23BD9C5109858', 'zoe@example.com', X'7A6F65406578616D706C652E636F6D', 'Zoë Ölund', '2027-01-08T17:22:32.190613+00:00', 0, '2027-01-08T17:22:32.190613+00:00', '2027-01-08T00:00:00+00:00', '2027-01-08T00:00:00+00:00', 0, '2027-01-08T17:22:32.426257+00:00', 0, NULL, 0, NULL, NULL, '', '', 1);
INSERT INTO people VALUES (X'64A35B7C92C14E06831D7E90A89872E7', 'sam@example.com', X'73616D406578616D706C652E636F6D', 'Ada Lovelace', '2027-01-08T17:22:32+00:00', 0, NULL, '2027-01-08T00:00:00+00:00', '2027-01-08T00:00:00+00:00', 0, '2027-01-08T17:22:32.427048+00:00', 0, NULL, 0, NULL, NULL, '', '', 0);
INSERT INTO people VALUES (X'D8F963E7D26649E8BF921C1BD049043C', 'ann@campus.example', X'616E6E4063616D7075732E6578616D706C65', 'Ada Lovelace', '2027-01-08T17:22:33.214318+00:00', 0, '2027-01-08T17:22:33.214318+00:00', '2027-01-08T00:00:00+00:00', '2027-01-08T00:00:00+00:00', 0, '2027-01-08T17:22:33.647439+00:00', 0, X'01A2F652D46F70D89CC612BBAF3AB6D2', 0, NULL, NULL, '', '', 0);
INSERT INTO people VALUES (X'53A5BA1FBC7742E4B8F879523872915A', 'bea@campus.example', X'6265614063616D7075732E6578616D706C65', 'Ada Lovelace', '2027-01-08T17:22:32+00:00', 0, NULL, '2027-01-08T00:00:00+00:00', '2027-01-08T00:00:00+00:00', 0, '2027-01-08T17:22:33.640323+00:00', 0, NULL, 0, NULL, NULL, '', '', 0);
INSERT INTO people VALUES (X'50A5C4FC8124467685517B5464BE660A', 'cat@campus.example', X'6361744063616D7075732E6578616D706C65', 'Ada Lovelace', '2027-01-08T17:22:32+00:00', 0, NULL, '2027-01-08T00:00:00+00:00', '2027-01-08T00:00:00+00:00', 0, '2027-01-08T17:22:33.636663+00:00', 0, NULL, 0, NULL, NULL, '', '', 0);
INSERT INTO people VALUES (X'114E5290A73E43118C140A5DDF4EEB53', 'dot@campus.example', X'646F744063616D7075732E6578616D706C65', 'Ada Lovelace', '2027-01-08T17:22:33.274663+00:00', 0, '2027-01-08T17:22:33.274663+00:00', '2027-01-08T00:00:00+00:00', '2027-01-08T00:00:00+00:00', 0, '2027-01-08T17:22:33.633405+00:00', 0, X'01A2F652D46F70D89CC612BBAF3AB6D2', 0, NULL, NULL, '', '', 0);
INSERT INTO people VALUES (X'7A8EECECB8B4499994E38115737E806E', 'eli@campus.example', X'656C694063616D7075732E6578616D706C65', 'Ada Lovelace', '2027-01-08T17:22:33.126412+00:00', 0, '2027-01-08T17:22:33.126412+00:00', '2027-01-08T00:00:00+00:00', '2027-01-08T00:00:00+00:00', 0, '2027-01-08T17:22:33.643714+00:00', 0, NULL, 0, NULL, NULL, '', '', 0);
INSERT INTO people VALUES (X'6506504FEC9C4968AF9116DF07043FC1', 'ida@campus.example', X'6964614063616D7075732E6578616D706C65', 'ida', '2027-01-08T17:22:33.173166+00:00', 0, '2027-01-08T17:22:33.173166+00:00', NULL, '2027-01-08T00:00:00+00:00', 0, '2027-01-08T17:22:33.459181+00:00', 1, NULL, 0, NULL, NULL, '', '', 0);
INSERT INTO people VALUES (X'84FF6F867B6C456A8B633C937DD5ED01', 'kit@campus.example', X'6B69744063616D7075732E6578616D706C65', 'kit', '2027-01-08T17:22:33.257593+00:00', 0, '2027-01-08T17:22:33.257593+00:00', NULL, '2027-01-08T00:00:00+00:00', 0, '2027-01-08T17:22:33.264559+00:00', 0, X'01A2F652D46F70D89CC612BBAF3AB6D2', 0, NULL, NULL, '', '', 1);
INSERT INTO people VALUES (X'2000652582A840478BDA194FD4F32EE4', 'lee@campus.example', X'6C65654063616D7075732E6578616D706C65', 'lee', '2027-01-08T17:22:33.302640+00:00', 1, '2027-01-08T17:22:33.302640+00:00', NULL, '2027-01-08T00:00:00+00:00', 0, '2027-01-08T17:22:33.309175+00:00', 0, X'01A2F652D46F70D89CC612BBAF3AB6D2', 1, '2027-01-08T17:22:33.302640+00:00', NULL, '', '', 1);
INSERT INTO people VALUES (X'967F5D9D54924F1D8C667ADF3FC29028', 'ray@campus.example', X'7261794063616D7075732E6578616D706C65', 'ray', '2027-01-08T17:22:33.355190+00:00', 0, '2027-01-08T17:22:33.355190+00:00', NULL, '2027-01-08T00:00:00+00:00', 0, '2027-01-08T17:22:33.361046+00:00', 0, X'01A2F652D46F70D89CC612BBAF3AB6D2', 0, NULL, NULL, '', '', 1);
INSERT INTO people VALUES (X'969A5522EA7544AEB140F711A9CB7CD5', 'hana@example.com', X'68616E61406578616D706C652E636F6D', 'Ada Lovelace', '2027-01-08T17:22:33+00:00', 0, NULL, '2027-01-08T00:00:00+00:00', '2027-01-08T00:00:00+00:00', 0, '2027-01-08T17:22:34.554636+00:00', 0, NULL, 0, NULL, NULL, '', '', 0);
INSERT INTO person_words VALUES (X'706C6174666F726D', X'01A0F356CA7C75F690806FDA371D2448', 0);
INSERT INTO person_words VALUES (X'6F776E6572', X'01A0F356CA7C75F690806FDA371D2448', 0);
INSERT INTO person_words VALUES (X'616461', X'918EEA163844428C85FF8AD00E527371', 0);
INSERT INTO person_words VALUES (X'6C6F76656C616365', X'918EEA163844428C85FF8AD00E527371', 0);
INSERT INTO person_words VALUES (X'616461', X'3D300FBC79024D98B467E27F601ABA36', 0);
INSERT INTO person_words VALUES (X'6C6F76656C616365', X'3D300FBC79024D98B467E27F601ABA36', 0);
INSERT INTO person_words VALUES (X'616461', X'1F4EB2042E1341569FBF90CF49AFD070', 0);
INSERT INTO person_words VALUES (X'6C6F76656C616365', X'1F4EB2042E1341569FBF90CF49AFD070', 0);
INSERT INTO person_words VALUES (X'616461', X'BA44B84B9A23409DB643D8F752A872E4', 0);
INSERT INTO person_words VALUES (X'6C6F76656C616365', X'BA44B84B9A23409DB643D8F752A872E4', 0);
INSERT INTO person_words VALUES (X'6B656E', X'AAC05062CD6B4D3783E6B8F4E41ED0FF', 0);
INSERT INTO person_words VALUES (X'74686F6D70736F6E', X'AAC05062CD6B4D3783E6B8F4E41ED0FF', 0);
INSERT INTO person_words VALUES (X'62696C6C696E67', X'01A2F652C7F377118239D1F91B805938', 0);
INSERT INTO person_words VALUES (X'6D6961', X'FCF2013D53FC4E9696A5A6686F122E94', 0);
INSERT INTO person_words VALUES (X'6E6F6168', X'FFFC7C6325814391818BDE8C7471FF7D', 0);
INSERT INTO person_words VALUES (X'6F6C6761', X'BCAD8773490A4D4C8AF1DEA7C2004DBF', 0);
INSERT INTO person_words VALUES (X'74617573736B79', X'BCAD8773490A4D4C8AF1DEA7C2004DBF', 0);
INSERT INTO person_words VALUES (X'7061756C', X'987D3DD67D81407E8C8A094319D0249D', 0);
INSERT INTO person_words VALUES (X'626172616E', X'987D3DD67D81407E8C8A094319D0249D', 0);
INSERT INTO person_words VALUES (X'616461', X'AEB8D44FC2BB4BFA89318480BCA422FD', 0);
INSERT INTO person_words VALUES (X'6C6F76656C616365', X'AEB8D44FC2BB4BFA89318480BCA422FD', 0);
INSERT INTO person_words VALUES (X'78656E61', X'E0C7A81F78EA4510B71ACA5ACF8C3AC7', 0);
INSERT INTO person_words VALUES (X'616461', X'FA66A0B2BA11427F86BE488CD6020273', 0);
INSERT INTO person_words VALUES (X'6C6F76656C616365', X'FA66A0B2BA11427F86BE488CD6020273', 0);
INSERT INTO person_words VALUES (X'6578706F7274', X'01A2F652CFEB7240A1E5527934F7D255', 0);
INSERT INTO person_words VALUES (X'7A6F65', X'441C7BF0F55E4116A0C23BD9C5109858', 0);
INSERT INTO person_words VALUES (X'6F6C756E64', X'441C7BF0F55E4116A0C23BD9C5109858', 0);
INSERT INTO person_words VALUES (X'6F656C756E64', X'441C7BF0F55E4116A0C23BD9C5109858', 0);
INSERT INTO person_words VALUES (X'616461', X'64A35B7C92C14E06831D7E90A89872E7', 0);
INSERT INTO person_words VALUES (X'6C6F76656C616365', X'64A35B7C92C14E06831D7E90A89872E7', 0);
INSERT INTO person_words VALUES (X'616461', X'D8F963E7D26649E8BF921C1BD049043C', 0);
INSERT INTO person_words VALUES (X'6C6F76656C616365', X'D8F963E7D26649E8BF921C1BD049043C', 0);
INSERT INTO person_words VALUES (X'616461', X'53A5BA1FBC7742E4B8F879523872915A', 0);
INSERT INTO person_words VALUES (X'6C6F76656C616365', X'53A5BA1FBC7742E4B8F879523872915A', 0);
INSERT INTO person_words VALUES (X'616461', X'50A5C4FC8124467685517B5464BE660A', 0);
INSERT INTO person_words VALUES (X'6C6F76656C616365', X'50A5C4FC8124467685517B5464BE660A', 0);
INSERT INTO person_words VALUES (X'616461', X'114E5290A73E43118C140A5DDF4EEB53', 0);
INSERT INTO person_words VALUES (X'6C6F76656C616365', X'114E5290A73E43118C140A5DDF4EEB53', 0);
INSERT INTO person_words VALUES (X'616461', X'7A8EECECB8B4499994E38115737E806E', 0);
INSERT INTO person_words VALUES (X'6C6F76656C616365', X'7A8EECECB8B4499994E38115737E806E', 0);
INSERT INTO person_words VALUES (X'696461', X'6506504FEC9C4968AF9116DF07043FC1', 0);
INSERT INTO person_words VALUES (X'6B6974', X'84FF6F867B6C456A8B633C937DD5ED01', 0);
INSERT INTO person_words VALUES (X'6C6565', X'2000652582A840478BDA194FD4F32EE4', 0);
INSERT INTO person_words VALUES (X'726179', X'967F5D9D54924F1D8C667ADF3FC29028', 0);
INSERT INTO person_words VALUES (X'616461', X'969A5522EA7544AEB140F711A9CB7CD5', 0);
INSERT INTO person_words VALUES (X'6C6F76656C616365', X'969A5522EA7544AEB140F711A9CB7CD5', 0);
INSERT INTO roles VALUES (X'00000000000000000000000000000001', X'00000000000000000000000000000000', 0, 'owner', 'owner', 'owner', 0, '', 0, 1, '2026-09-30T17:22:26.426239+00:00', '2026-09-30T17:22:26.426239+00:00', NULL, 0);
INSERT INTO roles VALUES (X'00000000000000000000000000000002', X'00000000000000000000000000000000', 0, 'admin', 'admin', 'admin', 0, '', 0, 1, '2026-09-30T17:22:26.426239+00:00', '2026-09-30T17:22:26.426239+00:00', NULL, 0);
INSERT INTO roles VALUES (X'00000000000000000000000000000003', X'00000000000000000000000000000000', 0, 'approver', 'approver', 'approver', 0, '', 0, 1, '2026-09-30T17:22:26.426239+00:00', '2026-09-30T17:22:26.426239+00:00', NULL, 0);
INSERT INTO roles VALUES (X'00000000000000000000000000000004', X'00000000000000000000000000000000', 0, 'user', 'user', 'user', 0, '', 1, 1, '2026-09-30T17:22:26.426239+00:00', '2026-09-30T17:22:26.426239+00:00', NULL, 0);
INSERT INTO roles VALUES (X'00000000000000000000000000000005', X'00000000000000000000000000000000', 0, 'support', 'support', 'support', 0, '', 0, 1, '2026-09-30T17:22:26.426239+00:00', '2026-09-30T17:22:26.426239+00:00', NULL, 0);
INSERT INTO roles VALUES (X'00000000000000000000000000000006', X'00000000000000000000000000000006', 0, 'helpdesk', 'helpdesk', 'helpdesk', 0, '', 0, 1, '2026-09-30T17:22:26.426239+00:00', '2026-09-30T17:22:26.426239+00:00', NULL, 0);
INSERT INTO roles VALUES (X'00000000000000000000000000000007', X'00000000000000000000000000000007', 0, 'auditor', 'auditor', 'auditor', 0, '', 0, 1, '2026-09-30T17:22:26.426239+00:00', '2026-09-30T17:22:26.426239+00:00', NULL, 0);
INSERT INTO roles VALUES (X'01A0F356CD3777D0BEDC041677CB4A8E', X'1059D4F85E3687D6A1DADBDB90C15833', 1, 'user', 'user', 'user', 0, '', 0, 1, '2026-09-30T17:22:27.252178+00:00', '2026-09-30T17:22:27.252178+00:00', NULL, 0);
INSERT INTO roles VALUES (X'01A0F356CD3D70A9AF3C1E4C1ACE2F26', X'1059D4F85E3687D6A1DADBDB90C15833', 1, 'chief', 'chief', 'chief', 0, '', 0, 1, '2026-09-30T17:22:27.261352+00:00', '2026-09-30T17:22:27.261352+00:00', 1, 0);
INSERT INTO roles VALUES (X'01A2F652C21070338817D79CCAC6256A', X'01A2F652C1F9740B8A0A262A3A4D52C9', 0, 'teacher', 'teacher', 'teacher', 9, '', 0, 1, '2027-01-08T17:22:28.496178+00:00', '2027-01-08T17:22:28.496178+00:00', NULL, 0);
INSERT INTO roles VALUES (X'01A2F652C33475D0A2A63C00378FC77E', X'01A2F652C3327224B36CB24DC8D51A2B', 1, 'clerk', 'clerk', 'clerk', 0, '', 0, 1, '2027-01-08T17:22:28.786649+00:00', '2027-01-08T17:22:28.786649+00:00', NULL, 0);
INSERT INTO roles VALUES (X'01A2F652C70B755194F36E58C113459F', X'01A2F652C3327224B36CB24DC8D51A2B', 1, 'auditor', 'auditor', 'auditor', 0, '', 0, 1, '2027-01-08T17:22:29.771897+00:00', '2027-01-08T17:22:29.771897+00:00', NULL, 0);
INSERT INTO roles VALUES (X'01A2F652C7C2767FA37ABBB0DACEE85A', X'01A2F652C7B27178A3B57E994D38192E', 0, 'clerk', 'clerk', 'clerk', 9, '', 0, 1, '2027-01-08T17:22:29.954663+00:00', '2027-01-08T17:22:29.954663+00:00', NULL, 0);
INSERT INTO roles VALUES (X'01A2F652C7CE77FAB6D02889E4B50AC1', X'01A2F652C7CC7341A8AF08F8466332EE', 1, 'user', 'user', 'user', 0, '', 0, 1, '2027-01-08T17:22:29.964653+00:00', '2027-01-08T17:22:29.964653+00:00', NULL, 0);
INSERT INTO roles VALUES (X'01A2F652C7D977F0808FA7F6C42B4FC5', X'01A2F652C7CC7341A8AF08F8466332EE', 1, 'editor', 'editor', 'editor', 0, 'pages.edit', 0, 1, '2027-01-08T17:22:29.977726+00:00', '2027-01-08T17:22:29.977726+00:00', NULL, 0);
INSERT INTO roles VALUES (X'01A2F652CFC972C59F2FA00E2F0D7F15', X'01A2F652CFC972C59F2FA00DE16AD628', 1, 'user', 'user', 'user', 0, '', 0, 1, '2027-01-08T17:22:32.009101+00:00', '2027-01-08T17:22:32.009101+00:00', NULL, 0);
INSERT INTO roles VALUES (X'01A2F652CFCF73678D4BB4EE85A8AA3D', X'01A2F652CFC972C59F2FA00DE16AD628', 1, 'head', 'head', 'head', 0, 'entries.read', 0, 1, '2027-01-08T17:22:32.015601+00:00', '2027-01-08T17:22:32.015601+00:00', 1, 1);
INSERT INTO roles VALUES (X'01A2F652D008755D9C55EB7EFA391BEF', X'01A2F652D006778C9BDC155544A0EE47', 1, 'user', 'user', 'user', 0, '', 0, 1, '2027-01-08T17:22:32.070910+00:00', '2027-01-08T17:22:32.070910+00:00', NULL, 0);
INSERT INTO roles VALUES (X'01A2F652D161743180739633BD6C92BC', X'01A2F652D16072DF8757C359851BACBE', 1, 'user', 'user', 'user', 0, '', 0, 1, '2027-01-08T17:22:32.416411+00:00', '2027-01-08T17:22:32.416411+00:00', NULL, 0);
INSERT INTO memberships VALUES (X'01A0F356CA7C75F690806FDA371D2448', X'00000000000000000000000000000000', X'01A0F356CC4A76019CDDA2286881942C', X'706C6174666F726D206F776E6572', 'active', 0, 0, NULL, NULL, NULL, 1, '2026-09-30T17:22:27.013846+00:00', 0, X'706C6174666F726D206F776E657200706C6174666F726D206F776E6572', '2026-09-30T17:22:27.013846+00:00', '');
INSERT INTO memberships VALUES (X'01A0F356CA7C75F690806FDA371D2448', X'01A0F356CC8572AEBA80EC9DDC03DCD6', X'01A0F356CC887314B6762C2C0DCF804A', X'706C6174666F726D206F776E6572', 'active', 0, 0, NULL, NULL, NULL, 1, '2026-09-30T17:22:27.075849+00:00', 0, X'706C6174666F726D206F776E657200706C6174666F726D206F776E6572', '2026-09-30T17:22:27.075849+00:00', '');
INSERT INTO memberships VALUES (X'918EEA163844428C85FF8AD00E527371', X'01A0F356CC8572AEBA80EC9DDC03DCD6', X'01A0F356CCE373BDBCFA6495DA74E9CC', X'616461206C6F76656C616365', 'active', 0, 0, NULL, NULL, NULL, 1, '2026-09-30T17:22:27.165970+00:00', 0, X'616461206C6F76656C61636500616461206C6F76656C616365', '2026-09-30T17:22:27.165970+00:00', '');
INSERT INTO memberships VALUES (X'01A0F356CA7C75F690806FDA371D2448', X'01A2F652C1F9740B8A0A262A3A4D52C9', X'01A2F652C1FB714AB5D5E2FC6A8C9E73', X'706C6174666F726D206F776E6572', 'active', 0, 0, NULL, NULL, NULL, 1, '2027-01-08T17:22:28.471409+00:00', 0, X'706C6174666F726D206F776E657200706C6174666F726D206F776E6572', '2027-01-08T17:22:28.471409+00:00', '');
INSERT INTO memberships VALUES (X'3D300FBC79024D98B467E27F601ABA36', X'01A2F652C1F9740B8A0A262A3A4D52C9', X'01A2F652C272761A9848777604EB6A6C', X'616461206C6F76656C616365', 'active', 0, 0, NULL, NULL, NULL, 1, '2027-01-08T17:22:28.588270+00:00', 0, X'616461206C6F76656C61636500616461206C6F76656C616365', '2027-01-08T17:22:28.588270+00:00', '');
INSERT INTO memberships VALUES (X'1F4EB2042E1341569FBF90CF49AFD070', X'01A2F652C206734C9E9F025EA221D0D5', X'01A2F652C2F6772D8A12B3F4176F6A92', X'616461206C6F76656C616365', 'active', 0, 0, NULL, NULL, NULL, 1, '2027-01-08T17:22:28.722284+00:00', 0, X'616461206C6F76656C61636500616461206C6F76656C616365', '2027-01-08T17:22:28.722284+00:00', '');
INSERT INTO memberships VALUES (X'BA44B84B9A23409DB643D8F752A872E4', X'01A2F652C5DF766C8F85F0ADF3ABA4CE', X'01A2F652C62C7754B42864E9FE0BC66E', X'616461206C6F76656C616365', 'active', 0, 0, NULL, NULL, NULL, 1, '2027-01-08T17:22:29.543239+00:00', 0, X'616461206C6F76656C61636500616461206C6F76656C616365', '2027-01-08T17:22:29.543239+00:00', '');
INSERT INTO memberships VALUES (X'01A0F356CA7C75F690806FDA371D2448', X'01A2F652C7B27178A3B57E994D38192E', X'01A2F652C7B473E9945CF26C9D752261', X'706C6174666F726D206F776E6572', 'active', 0, 0, NULL, NULL, NULL, 1, '2027-01-08T17:22:29.936769+00:00', 0, X'706C6174666F726D206F776E657200706C6174666F726D206F776E6572', '2027-01-08T17:22:29.936769+00:00', '');
INSERT INTO memberships VALUES (X'01A2F652C7F377118239D1F91B805938', X'01A2F652C7B27178A3B57E994D38192E', X'01A2F652C80372BDA0AD0231EB9FA84B', X'62696C6C696E67', 'active', 0, 1, NULL, NULL, NULL, 1, '2027-01-08T17:22:30.017734+00:00', 0, X'62696C6C696E670062696C6C696E67', '2027-01-08T17:22:30.017734+00:00', '');
INSERT INTO memberships VALUES (X'FCF2013D53FC4E9696A5A6686F122E94', X'01A2F652C7B27178A3B57E994D38192E', X'01A2F652C87574BB928F6DD0CAF043F4', X'6D6961', 'active', 0, 0, NULL, NULL, NULL, 1, '2027-01-08T17:22:30.126762+00:00', 0, X'6D6961006D6961', '2027-01-08T17:22:30.126762+00:00', '');
INSERT INTO memberships VALUES (X'FFFC7C6325814391818BDE8C7471FF7D', X'01A2F652C7B27178A3B57E994D38192E', X'01A2F652C87574BB928F6DD134C83EF9', X'6E6F6168', 'active', 0, 0, NULL, NULL, NULL, 1, '2027-01-08T17:22:30.126762+00:00', 0, X'6E6F6168006E6F6168', '2027-01-08T17:22:30.126762+00:00', '');
INSERT INTO memberships VALUES (X'BCAD8773490A4D4C8AF1DEA7C2004DBF', X'01A2F652C7B27178A3B57E994D38192E', X'01A2F652C9EB706ABEAF457B578C79F1', X'6F6C67612074617573736B79', 'active', 0, 0, NULL, NULL, NULL, 1, '2027-01-08T17:22:30.498061+00:00', 0, X'6F6C67612074617573736B79006F6C67612074617573736B79', '2027-01-08T17:22:30.498061+00:00', '');
INSERT INTO memberships VALUES (X'AEB8D44FC2BB4BFA89318480BCA422FD', X'01A0F356CC8572AEBA80EC9DDC03DCD6', X'01A2F652CE2A715FACE8EC9707B45DC3', X'616461206C6F76656C616365', 'active', 0, 0, NULL, NULL, NULL, 1, '2027-01-08T17:22:31.588553+00:00', 0, X'616461206C6F76656C61636500616461206C6F76656C616365', '2027-01-08T17:22:31.588553+00:00', '');
INSERT INTO memberships VALUES (X'01A0F356CA7C75F690806FDA371D2448', X'01A2F652CEFB71E6A5D32EBF7E1F46E4', X'01A2F652CEFD71A69C3354B4C22708F6', X'706C6174666F726D206F776E6572', 'active', 0, 0, NULL, NULL, NULL, 1, '2027-01-08T17:22:31.801777+00:00', 0, X'706C6174666F726D206F776E657200706C6174666F726D206F776E6572', '2027-01-08T17:22:31.801777+00:00', '');
INSERT INTO memberships VALUES (X'01A0F356CA7C75F690806FDA371D2448', X'01A2F652CF267526A7E4B85686FFE2E1', X'01A2F652CF2876D2ADD975F39649D596', X'706C6174666F726D206F776E6572', 'active', 0, 0, NULL, NULL, NULL, 1, '2027-01-08T17:22:31.845490+00:00', 0, X'706C6174666F726D206F776E657200706C6174666F726D206F776E6572', '2027-01-08T17:22:31.845490+00:00', '');
INSERT INTO memberships VALUES (X'FA66A0B2BA11427F86BE488CD6020273', X'01A2F652CF267526A7E4B85686FFE2E1', X'01A2F652CF7F75F3B5012095C60CC63C', X'616461206C6F76656C616365', 'active', 0, 0, NULL, NULL, NULL, 2, '2027-01-08T17:22:31.929367+00:00', 0, X'616461206C6F76656C61636500616461206C6F76656C616365', '2027-01-08T17:22:31.984801+00:00', 'staff_number=17');
INSERT INTO memberships VALUES (X'01A2F652CFEB7240A1E5527934F7D255', X'01A2F652CF267526A7E4B85686FFE2E1', X'01A2F652CFF47678A484A75A879CC2F3', X'6578706F7274', 'active', 0, 1, NULL, NULL, NULL, 1, '2027-01-08T17:22:32.050549+00:00', 0, X'6578706F7274006578706F7274', '2027-01-08T17:22:32.050549+00:00', '');
INSERT INTO memberships VALUES (X'01A0F356CA7C75F690806FDA371D2448', X'01A2F652D0C176A28315FD16C722A868', X'01A2F652D0C3741C8945D494336809B8', X'706C6174666F726D206F776E6572', 'active', 0, 0, NULL, NULL, NULL, 1, '2027-01-08T17:22:32.255839+00:00', 0, X'706C6174666F726D206F776E657200706C6174666F726D206F776E6572', '2027-01-08T17:22:32.255839+00:00', '');
INSERT INTO memberships VALUES (X'64A35B7C92C14E06831D7E90A89872E7', X'01A2F652D0C176A28315FD16C722A868', X'01A2F652D10E76218829B179AFB117E5', X'616461206C6F76656C616365', 'active', 0, 0, NULL, NULL, NULL, 1, '2027-01-08T17:22:32.330284+00:00', 0, X'616461206C6F76656C61636500616461206C6F76656C616365', '2027-01-08T17:22:32.330284+00:00', '');
INSERT INTO memberships VALUES (X'01A0F356CA7C75F690806FDA371D2448', X'01A2F652D1477566BCA22C4C3C668DAF', X'01A2F652D14973E8B8D732C98F0F745B', X'706C6174666F726D206F776E6572', 'active', 0, 0, NULL, NULL, NULL, 1, '2027-01-08T17:22:32.390511+00:00', 0, X'706C6174666F726D206F776E657200706C6174666F726D206F776E6572', '2027-01-08T17:22:32.390511+00:00', '');
INSERT INTO memberships VALUES (X'D8F963E7D26649E8BF921C1BD049043C', X'01A2F652D1477566BCA22C4C3C668DAF', X'01A2F652D1D77004BD41F2781BF585C6', X'616461206C6F76656C616365', 'active', 0, 0, NULL, NULL, NULL, 1, '2027-01-08T17:22:32.531518+00:00', 0, X'616461206C6F76656C61636500616461206C6F76656C616365', '2027-01-08T17:22:32.531518+00:00', '');
INSERT INTO memberships VALUES (X'53A5BA1FBC7742E4B8F879523872915A', X'01A2F652D1477566BCA22C4C3C668DAF', X'01A2F652D247747B8EF7FB1F5A6E3766', X'616461206C6F76656C616365', 'active', 0, 0, NULL, NULL, NULL, 1, '2027-01-08T17:22:32.643+00:00', 0, X'616461206C6F76656C61636500616461206C6F76656C616365', '2027-01-08T17:22:32.643+00:00', '');
INSERT INTO memberships VALUES (X'50A5C4FC8124467685517B5464BE660A', X'01A2F652D1477566BCA22C4C3C668DAF', X'01A2F652D2B5739D9BC75F9C77CABC2C', X'616461206C6F76656C616365', 'active', 0, 0, NULL, NULL, NULL, 1, '2027-01-08T17:22:32.752826+00:00', 0, X'616461206C6F76656C61636500616461206C6F76656C616365', '2027-01-08T17:22:32.752826+00:00', '');
INSERT INTO memberships VALUES (X'114E5290A73E43118C140A5DDF4EEB53', X'01A2F652D1477566BCA22C4C3C668DAF', X'01A2F652D323760D8B83EC173A0AE4C8', X'616461206C6F76656C616365', 'active', 0, 0, NULL, NULL, NULL, 1, '2027-01-08T17:22:32.862613+00:00', 0, X'616461206C6F76656C61636500616461206C6F76656C616365', '2027-01-08T17:22:32.862613+00:00', '');
INSERT INTO memberships VALUES (X'7A8EECECB8B4499994E38115737E806E', X'01A2F652D1477566BCA22C4C3C668DAF', X'01A2F652D3947035B92BBABA902C8DB1', X'616461206C6F76656C616365', 'active', 0, 0, NULL, NULL, NULL, 1, '2027-01-08T17:22:32.975929+00:00', 0, X'616461206C6F76656C61636500616461206C6F76656C616365', '2027-01-08T17:22:33.109468+00:00', '');
INSERT INTO memberships VALUES (X'969A5522EA7544AEB140F711A9CB7CD5', X'01A2F652D155741CAB87B0CEEC448A60', X'01A2F652D678723CA863EBD2C694EC1A', X'616461206C6F76656C616365', 'active', 0, 0, NULL, '2040-01-16T07:59:59+00:00', '2040-01-16T07:59:59+00:00', 2, '2027-01-08T17:22:33.716279+00:00', 0, X'616461206C6F76656C61636500616461206C6F76656C616365', '2027-01-08T17:22:33.873668+00:00', '');
INSERT INTO membership_roles VALUES (X'01A0F356CA7C75F690806FDA371D2448', X'00000000000000000000000000000000', X'00000000000000000000000000000001', 0);
INSERT INTO membership_roles VALUES (X'01A0F356CA7C75F690806FDA371D2448', X'01A0F356CC8572AEBA80EC9DDC03DCD6', X'00000000000000000000000000000001', 0);
INSERT INTO membership_roles VALUES (X'918EEA163844428C85FF8AD00E527371', X'01A0F356CC8572AEBA80EC9DDC03DCD6', X'00000000000000000000000000000004', 0);
INSERT INTO membership_roles VALUES (X'01A0F356CA7C75F690806FDA371D2448', X'01A2F652C1F9740B8A0A262A3A4D52C9', X'00000000000000000000000000000001', 0);
INSERT INTO membership_roles VALUES (X'3D300FBC79024D98B467E27F601ABA36', X'01A2F652C1F9740B8A0A262A3A4D52C9', X'00000000000000000000000000000002', 0);
INSERT INTO membership_roles VALUES (X'1F4EB2042E1341569FBF90CF49AFD070', X'01A2F652C206734C9E9F025EA221D0D5', X'01A2F652C21070338817D79CCAC6256A', 0);
INSERT INTO membership_roles VALUES (X'BA44B84B9A23409DB643D8F752A872E4', X'01A2F652C5DF766C8F85F0ADF3ABA4CE', X'00000000000000000000000000000004', 0);
INSERT INTO membership_roles VALUES (X'01A0F356CA7C75F690806FDA371D2448', X'01A2F652C7B27178A3B57E994D38192E', X'00000000000000000000000000000001', 0);
INSERT INTO membership_roles VALUES (X'01A2F652C7F377118239D1F91B805938', X'01A2F652C7B27178A3B57E994D38192E', X'01A2F652C7C2767FA37ABBB0DACEE85A', 0);
INSERT INTO membership_roles VALUES (X'FCF2013D53FC4E9696A5A6686F122E94', X'01A2F652C7B27178A3B57E994D38192E', X'01A2F652C7C2767FA37ABBB0DACEE85A', 0);
INSERT INTO membership_roles VALUES (X'FFFC7C6325814391818BDE8C7471FF7D', X'01A2F652C7B27178A3B57E994D38192E', X'01A2F652C7C2767FA37ABBB0DACEE85A', 0);
INSERT INTO membership_roles VALUES (X'BCAD8773490A4D4C8AF1DEA7C2004DBF', X'01A2F652C7B27178A3B57E994D38192E', X'01A2F652C7C2767FA37ABBB0DACEE85A', 1);
INSERT INTO membership_roles VALUES (X'AEB8D44FC2BB4BFA89318480BCA422FD', X'01A0F356CC8572AEBA80EC9DDC03DCD6', X'00000000000000000000000000000004', 0);
INSERT INTO membership_roles VALUES (X'01A0F356CA7C75F690806FDA371D2448', X'01A2F652CEFB71E6A5D32EBF7E1F46E4', X'00000000000000000000000000000001', 0);
INSERT INTO membership_roles VALUES (X'01A0F356CA7C75F690806FDA371D2448', X'01A2F652CF267526A7E4B85686FFE2E1', X'00000000000000000000000000000001', 0);
INSERT INTO membership_roles VALUES (X'FA66A0B2BA11427F86BE488CD6020273', X'01A2F652CF267526A7E4B85686FFE2E1', X'00000000000000000000000000000001', 0);
INSERT INTO membership_roles VALUES (X'01A2F652CFEB7240A1E5527934F7D255', X'01A2F652CF267526A7E4B85686FFE2E1', X'00000000000000000000000000000004', 0);
INSERT INTO membership_roles VALUES (X'01A0F356CA7C75F690806FDA371D2448', X'01A2F652D0C176A28315FD16C722A868', X'00000000000000000000000000000001', 0);
INSERT INTO membership_roles VALUES (X'64A35B7C92C14E06831D7E90A89872E7', X'01A2F652D0C176A28315FD16C722A868', X'00000000000000000000000000000002', 0);
INSERT INTO membership_roles VALUES (X'01A0F356CA7C75F690806FDA371D2448', X'01A2F652D1477566BCA22C4C3C668DAF', X'00000000000000000000000000000001', 0);
INSERT INTO membership_roles VALUES (X'D8F963E7D26649E8BF921C1BD049043C', X'01A2F652D1477566BCA22C4C3C668DAF', X'00000000000000000000000000000004', 0);
INSERT INTO membership_roles VALUES (X'53A5BA1FBC7742E4B8F879523872915A', X'01A2F652D1477566BCA22C4C3C668DAF', X'00000000000000000000000000000004', 0);
INSERT INTO membership_roles VALUES (X'50A5C4FC8124467685517B5464BE660A', X'01A2F652D1477566BCA22C4C3C668DAF', X'00000000000000000000000000000004', 0);
INSERT INTO membership_roles VALUES (X'114E5290A73E43118C140A5DDF4EEB53', X'01A2F652D1477566BCA22C4C3C668DAF', X'00000000000000000000000000000004', 0);
INSERT INTO membership_roles VALUES (X'7A8EECECB8B4499994E38115737E806E', X'01A2F652D1477566BCA22C4C3C668DAF', X'00000000000000000000000000000004', 0);
INSERT INTO membership_roles VALUES (X'969A5522EA7544AEB140F711A9CB7CD5', X'01A2F652D155741CAB87B0CEEC448A60', X'00000000000000000000000000000004', 0);
INSERT INTO applications VALUES (X'1059D4F85E3687D6A1DADBDB90C15833', X'00000000000000000000000000000000', 'Invoices', 'https://invoices.example/signed-in', '', X'01A0F356CD3777D0BEDC041677CB4A8E', 0, 1, 0, 0, 0, '', '', '', 'RS256', replace('profile\nemail\nphone\norganisations\noffline_access', '\n', char(10)), X'6CEDFB24083B98D2BD2265237F5EA54097BB66A86A9B21C77294E9717D4E2C30', NULL, NULL, 1, '2026-09-30T17:22:27.252178+00:00', '2026-09-30T17:22:27.252178+00:00', 1, 0, 0, NULL, 0, 0, '', NULL, NULL, '', 'Invoices', 1, 'invoices-web', '', '', '', 0, 0, 0);
INSERT INTO applications VALUES (X'01A2F652C3327224B36CB24DC8D51A2B', X'01A2F652C1F9740B8A0A262A3A4D52C9', 'Payroll', 'https://payroll.example/signed-in', '127.0.0.1:45823', X'01A2F652C33475D0A2A63C00378FC77E', 0, 1, 0, 0, 0, '', '', '', 'RS256', replace('profile\nemail\nphone\norganisations\noffline_access', '\n', char(10)), X'D22DBC4DF94DCCAE05B5F5E6F9AD4DF56DA047ADC798A344A6974A017D4E8499', NULL, NULL, 2, '2027-01-08T17:22:28.786649+00:00', '2027-01-08T17:22:29.172713+00:00', 1, 0, 0, NULL, 0, 0, '', NULL, NULL, '', 'Payroll', 0, NULL, '', '', '', 0, 0, 0);
INSERT INTO applications VALUES (X'01A2F652C7CC7341A8AF08F8466332EE', X'01A2F652C7B27178A3B57E994D38192E', 'Wiki', 'https://wiki.example/signed-in', '127.0.0.1:41147', X'01A2F652C7CE77FAB6D02889E4B50AC1', 0, 1, 0, 0, 0, '', '', '', 'RS256', replace('profile\nemail\nphone\norganisations\noffline_access', '\n', char(10)), X'0335DF9653DA621A5A707A7C1ECF3E018BDA5CFA119FB11966F57B48E5892443', NULL, NULL, 2, '2027-01-08T17:22:29.964653+00:00', '2027-01-08T17:22:31.477917+00:00', 1, 0, 0, NULL, 0, 0, 'http://127.0.0.1:41147/hook?x=1', NULL, X'C6083A2E59345F0BE688A82AB9FB980A4068AF0C5E38D1BF35E0A5987534D308', 'old', 'Wiki', 0, NULL, '', '', '', 0, 0, 0);
INSERT INTO applications VALUES (X'01A2F652CFC972C59F2FA00DE16AD628', X'00000000000000000000000000000000', 'Ledger', 'https://payroll.example/signed-in', '', X'01A2F652CFC972C59F2FA00E2F0D7F15', 0, 1, 0, 0, 0, '', '', '', 'RS256', replace('profile\nemail\nphone\norganisations\noffline_access', '\n', char(10)), X'E8EAD21E931DF6F0BD4AF3239617CEFA5956BC209A343ADADC852D1F9266A57F', NULL, NULL, 1, '2027-01-08T17:22:32.009101+00:00', '2027-01-08T17:22:32.009101+00:00', 1, 0, 0, NULL, 0, 0, '', NULL, NULL, '', 'Ledger', 0, NULL, 'platform.plan staff_number', '', '', 1, 0, 0);
INSERT INTO applications VALUES (X'01A2F652D006778C9BDC155544A0EE47', X'00000000000000000000000000000000', 'Desk', 'https://payroll.example/signed-in', '', X'01A2F652D008755D9C55EB7EFA391BEF', 0, 1, 0, 0, 0, '', '', '', 'RS256', replace('profile\nemail\nphone\norganisations\noffline_access', '\n', char(10)), X'9B47E60BA6B0228F006752E24B39F6168CB2E7485C46422A846925A0DDC6A194', NULL, NULL, 1, '2027-01-08T17:22:32.070910+00:00', '2027-01-08T17:22:32.070910+00:00', 1, 0, 0, NULL, 0, 0, '', NULL, NULL, '', 'Desk', 0, NULL, '', '01a2f652-cfc9-72c5-9f2f-a00de16ad628', '', 0, 0, 0);
INSERT INTO applications VALUES (X'01A2F652D16072DF8757C359851BACBE', X'01A2F652D1477566BCA22C4C3C668DAF', 'Library', 'https://library.example/signed-in', '', X'01A2F652D161743180739633BD6C92BC', 1, 1, 1, 0, 0, '', '', '', 'RS256', replace('profile\nemail\nphone\norganisations\noffline_access', '\n', char(10)), NULL, NULL, NULL, 1, '2027-01-08T17:22:32.416411+00:00', '2027-01-08T17:22:32.416411+00:00', 1, 0, 0, NULL, 0, 0, '', NULL, NULL, '', 'Library', 0, NULL, '', '', '', 0, 0, 1);
INSERT INTO application_access VALUES (X'1F4EB2042E1341569FBF90CF49AFD070', X'01A2F652C206734C9E9F025EA221D0D5', X'01A2F652C3327224B36CB24DC8D51A2B', X'01A2F652C33475D0A2A63C00378FC77E', '2027-01-08T17:22:28.802691+00:00', 0, '2027-01-08T17:22:28.802691+00:00');
INSERT INTO application_access VALUES (X'FCF2013D53FC4E9696A5A6686F122E94', X'01A2F652C7B27178A3B57E994D38192E', X'01A2F652C7CC7341A8AF08F8466332EE', X'01A2F652C7D977F0808FA7F6C42B4FC5', '2027-01-08T17:22:31.498663+00:00', 0, '2027-01-08T17:22:31.498663+00:00');
INSERT INTO application_access VALUES (X'AEB8D44FC2BB4BFA89318480BCA422FD', X'01A0F356CC8572AEBA80EC9DDC03DCD6', X'1059D4F85E3687D6A1DADBDB90C15833', X'01A0F356CD3D70A9AF3C1E4C1ACE2F26', '2027-01-08T17:22:31.641422+00:00', 0, '2027-01-08T17:22:31.641422+00:00');
INSERT INTO application_access VALUES (X'FA66A0B2BA11427F86BE488CD6020273', X'01A2F652CF267526A7E4B85686FFE2E1', X'01A2F652CFC972C59F2FA00DE16AD628', X'01A2F652CFCF73678D4BB4EE85A8AA3D', '2027-01-08T17:22:32.030149+00:00', 0, '2027-01-08T17:22:32.030149+00:00');
INSERT INTO application_access VALUES (X'01A2F652CFEB7240A1E5527934F7D255', X'01A2F652CF267526A7E4B85686FFE2E1', X'01A2F652CFC972C59F2FA00DE16AD628', X'01A2F652CFCF73678D4BB4EE85A8AA3D', '2027-01-08T17:22:32.059128+00:00', 0, '2027-01-08T17:22:32.059128+00:00');
INSERT INTO application_access VALUES (X'FA66A0B2BA11427F86BE488CD6020273', X'01A2F652CF267526A7E4B85686FFE2E1', X'01A2F652D006778C9BDC155544A0EE47', X'01A2F652D008755D9C55EB7EFA391BEF', '2027-01-08T17:22:32.078117+00:00', 0, '2027-01-08T17:22:32.078117+00:00');
INSERT INTO application_access VALUES (X'969A5522EA7544AEB140F711A9CB7CD5', X'01A2F652D155741CAB87B0CEEC448A60', X'01A2F652D16072DF8757C359851BACBE', X'01A2F652D161743180739633BD6C92BC', '2027-01-08T17:22:33.770097+00:00', 0, '2027-01-08T17:22:33.770097+00:00');
INSERT INTO invitations VALUES (X'01A0F356CC977013AC7C3B1529B9D6C1', X'01A0F356CC8572AEBA80EC9DDC03DCD6', 'vera@example.com', '', '', '', X'76657261406578616D706C652E636F6D', '', '', 'user', NULL, NULL, NULL, '', '', '', X'01A0F356CA7C75F690806FDA371D2448', 'person', X'918EEA163844428C85FF8AD00E527371', 'accepted', 1, NULL, 'sent', '', '2026-09-30T17:22:27.114901+00:00', 2, 2, '2026-10-01T17:22:27.094933+00:00', '2026-10-02T17:22:27.094933+00:00', '2026-09-30T17:22:27.094933+00:00', '2026-09-30T17:22:27.165970+00:00', NULL, '', '', X'01A0F356CC977013AC7C3B16927B6AC1', 1, NULL, X'76657261406578616D706C652E636F6D0076657261406578616D706C652E636F6D', 0, NULL, NULL, '', 0, NULL, 0);
INSERT INTO invitations VALUES (X'01A28F538E9B75C388F71DFD7618011F', X'01A0F356CC8572AEBA80EC9DDC03DCD6', 'vera@example.com', '', '', '', X'76657261406578616D706C652E636F6D', '', '', 'user', X'1059D4F85E3687D6A1DADBDB90C15833', NULL, NULL, '', '', '', X'01A0F356CA7C75F690806FDA371D2448', 'person', X'918EEA163844428C85FF8AD00E527371', 'revoked', 1, NULL, 'sent', '', '2026-12-19T17:22:27.632230+00:00', 2, 3, '2026-12-20T17:22:27.610322+00:00', '2026-12-21T17:22:27.610322+00:00', '2026-12-19T17:22:27.610322+00:00', '2027-01-07T17:22:27.982207+00:00', '2027-01-07T17:22:27.982207+00:00', 'chief', '', X'01A28F538E9B75C388F71DFE9685BBDE', 1, NULL, X'76657261406578616D706C652E636F6D0076657261406578616D706C652E636F6D', 0, NULL, NULL, '', 0, NULL, 0);
INSERT INTO invitations VALUES (X'01A2F12C642476249B82AD69F1C82CA0', X'01A0F356CC8572AEBA80EC9DDC03DCD6', 'wim@example.com', '', '', '', X'77696D406578616D706C652E636F6D', '', '', 'user', NULL, NULL, NULL, '', '', '', X'01A0F356CA7C75F690806FDA371D2448', 'person', X'888DBADB2DEF466DBF23C2A1DE79940C', 'pending', 1, NULL, 'suppressed', 'restore_held', '2027-01-08T17:22:28.446039+00:00', 1, 1, NULL, '2027-01-09T17:22:28.004311+00:00', '2027-01-07T17:22:28.004311+00:00', '2027-01-07T17:22:28.004311+00:00', NULL, '', '', X'01A2F12C642476249B82AD6A1DA03C78', 1, NULL, X'77696D406578616D706C652E636F6D0077696D406578616D706C652E636F6D', 0, NULL, NULL, '', 0, NULL, 0);
INSERT INTO invitations VALUES (X'01A2F652C21E74C882BB05A008E009C7', X'01A2F652C1F9740B8A0A262A3A4D52C9', 'dean@example.com', '', '', '', X'6465616E406578616D706C652E636F6D', '', '', 'admin', NULL, NULL, NULL, '', '', '', X'01A0F356CA7C75F690806FDA371D2448', 'person', X'3D300FBC79024D98B467E27F601ABA36', 'accepted', 1, NULL, 'sent', '', '2027-01-08T17:22:28.527890+00:00', 2, 2, '2027-01-09T17:22:28.510373+00:00', '2027-01-10T17:22:28.510373+00:00', '2027-01-08T17:22:28.510373+00:00', '2027-01-08T17:22:28.588270+00:00', NULL, '', '', X'01A2F652C21E74C882BB05A11DE39E14', 1, NULL, X'6465616E406578616D706C652E636F6D006465616E406578616D706C652E636F6D', 0, NULL, NULL, '', 0, NULL, 0);
INSERT INTO invitations VALUES (X'01A2F652C2B777E4847185EB366B1778', X'01A2F652C206734C9E9F025EA221D0D5', 'ada@example.com', '', '', '', X'616461406578616D706C652E636F6D', '', '', 'teacher', NULL, NULL, NULL, '', '', '', X'01A0F356CA7C75F690806FDA371D2448', 'person', X'1F4EB2042E1341569FBF90CF49AFD070', 'accepted', 1, NULL, 'sent', '', '2027-01-08T17:22:28.679225+00:00', 2, 2, '2027-01-09T17:22:28.662915+00:00', '2027-01-10T17:22:28.662915+00:00', '2027-01-08T17:22:28.662915+00:00', '2027-01-08T17:22:28.722284+00:00', NULL, '', '', X'01A2F652C2B777E4847185ECC679005C', 1, NULL, X'616461406578616D706C652E636F6D00616461406578616D706C652E636F6D', 0, NULL, NULL, '', 0, NULL, 0);
INSERT INTO invitations VALUES (X'01A2F652C4C577C187EEE2B7B79AF512', X'01A2F652C206734C9E9F025EA221D0D5', 'heidi@example.com', '', '', '', X'6865696469406578616D706C652E636F6D', '', '', 'user', X'01A2F652C3327224B36CB24DC8D51A2B', NULL, NULL, '', '', 'http://127.0.0.1:45823/hook?x=1', X'01A0F356CA7C75F690806FDA371D2448', 'person', X'F102585BE8744CE8B1EC21377F3F4A9F', 'revoked', 1, NULL, 'sent', '', '2027-01-08T17:22:29.204371+00:00', 2, 2, '2027-01-09T17:22:29.188458+00:00', '2027-01-10T17:22:29.188458+00:00', '2027-01-08T17:22:29.188458+00:00', '2027-01-08T17:22:29.209750+00:00', '2027-01-08T17:22:29.209750+00:00', '', '', X'01A2F652C4C577C187EEE2B8DC3063EE', 1, NULL, X'6865696469406578616D706C652E636F6D006865696469406578616D706C652E636F6D', 0, NULL, NULL, '', 0, NULL, 0);
INSERT INTO invitations VALUES (X'01A2F652C5EC70CE9ECCA41FA8E6ED59', X'01A2F652C5DF766C8F85F0ADF3ABA4CE', 'judy@example.com', '', '', '', X'6A756479406578616D706C652E636F6D', '', '', 'user', NULL, NULL, NULL, '', '', '', X'01A0F356CA7C75F690806FDA371D2448', 'person', X'BA44B84B9A23409DB643D8F752A872E4', 'accepted', 1, NULL, 'sent', '', '2027-01-08T17:22:29.500655+00:00', 2, 2, '2027-01-09T17:22:29.484535+00:00', '2027-01-10T17:22:29.484535+00:00', '2027-01-08T17:22:29.484535+00:00', '2027-01-08T17:22:29.543239+00:00', NULL, '', '', X'01A2F652C5EC70CE9ECCA4200E81A17F', 1, NULL, X'6A756479406578616D706C652E636F6D006A756479406578616D706C652E636F6D', 0, NULL, NULL, '', 0, NULL, 0);
INSERT INTO invitations VALUES (X'01A2F652C6D870D28EF1572730292DBB', X'01A2F652C206734C9E9F025EA221D0D5', 'ken@staff.example', '', '', '', X'6B656E4073746166662E6578616D706C65', '', '', 'user', NULL, NULL, NULL, '', '', '', X'01A0F356CA7C75F690806FDA371D2448', 'person', X'AAC05062CD6B4D3783E6B8F4E41ED0FF', 'pending', 1, NULL, 'sent', '', '2027-01-08T17:22:29.734781+00:00', 2, 1, '2027-01-09T17:22:29.719672+00:00', '2027-01-10T17:22:29.719672+00:00', '2027-01-08T17:22:29.719672+00:00', '2027-01-08T17:22:29.719672+00:00', NULL, '', '', X'01A2F652C6D870D28EF157281E1B797F', 1, NULL, X'6B656E4073746166662E6578616D706C65006B656E4073746166662E6578616D706C65', 0, NULL, NULL, '', 0, NULL, 0);
INSERT INTO invitations VALUES (X'01A2F652C71D73D8A48EE80E68B4129F', X'01A2F652C206734C9E9F025EA221D0D5', 'lena@example.com', '', '', '', X'6C656E61406578616D706C652E636F6D', '', '', 'user', X'01A2F652C3327224B36CB24DC8D51A2B', NULL, NULL, '', '', '', X'01A0F356CA7C75F690806FDA371D2448', 'person', X'66CC18BCED8B4CD799F585FBE783AB59', 'pending', 1, NULL, 'sent', '', '2027-01-08T17:22:29.804633+00:00', 2, 1, '2027-01-09T17:22:29.788739+00:00', '2027-01-10T17:22:29.788739+00:00', '2027-01-08T17:22:29.788739+00:00', '2027-01-08T17:22:29.788739+00:00', NULL, 'auditor', '', X'01A2F652C71D73D8A48EE80FB26A4086', 1, NULL, X'6C656E61406578616D706C652E636F6D006C656E61406578616D706C652E636F6D', 0, NULL, NULL, '', 0, NULL, 0);
INSERT INTO invitations VALUES (X'01A2F652C81D70E1BF8E3E4BE8CDECAD', X'01A2F652C7B27178A3B57E994D38192E', 'rita@example.com', '', '', '', X'72697461406578616D706C652E636F6D', '', '', 'clerk', NULL, NULL, NULL, '', '', '', X'01A0F356CA7C75F690806FDA371D2448', 'person', X'252B62BE29DC4F05BEFCFB4AB6AC51C6', 'pending', 1, NULL, 'sent', '', '2027-01-08T17:22:30.062517+00:00', 2, 1, '2027-01-09T17:22:30.045002+00:00', '2027-01-10T17:22:30.045002+00:00', '2027-01-08T17:22:30.045002+00:00', '2027-01-08T17:22:30.045002+00:00', NULL, '', '', X'01A2F652C81D70E1BF8E3E4C7829BA6F', 1, NULL, X'72697461406578616D706C652E636F6D0072697461406578616D706C652E636F6D', 0, NULL, NULL, '', 0, NULL, 0);
INSERT INTO invitations VALUES (X'01A2F652CDEB7251A084E3EA8D77D898', X'01A0F356CC8572AEBA80EC9DDC03DCD6', 'uma@example.com', '', '', '', X'756D61406578616D706C652E636F6D', '', '', 'user', NULL, NULL, NULL, '', '', '', X'01A0F356CA7C75F690806FDA371D2448', 'person', X'AEB8D44FC2BB4BFA89318480BCA422FD', 'accepted', 1, NULL, 'sent', '', '2027-01-08T17:22:31.545787+00:00', 2, 2, '2027-01-09T17:22:31.530680+00:00', '2027-01-10T17:22:31.530680+00:00', '2027-01-08T17:22:31.530680+00:00', '2027-01-08T17:22:31.588553+00:00', NULL, '', '', X'01A2F652CDEB7251A084E3EBF21CC97F', 1, NULL, X'756D61406578616D706C652E636F6D00756D61406578616D706C652E636F6D', 0, NULL, NULL, '', 0, NULL, 0);
INSERT INTO invitations VALUES (X'01A2F652CF4070CAB7CFF9B9AB1F5AD4', X'01A2F652CF267526A7E4B85686FFE2E1', 'yara@example.com', '', '', '', X'79617261406578616D706C652E636F6D', '', '', 'owner', NULL, NULL, NULL, '', '', '', X'01A0F356CA7C75F690806FDA371D2448', 'person', X'FA66A0B2BA11427F86BE488CD6020273', 'accepted', 1, NULL, 'sent', '', '2027-01-08T17:22:31.887342+00:00', 2, 2, '2027-01-09T17:22:31.871515+00:00', '2027-01-10T17:22:31.871515+00:00', '2027-01-08T17:22:31.871515+00:00', '2027-01-08T17:22:31.929367+00:00', NULL, '', '', X'01A2F652CF4070CAB7CFF9BA7ABA7864', 1, NULL, X'79617261406578616D706C652E636F6D0079617261406578616D706C652E636F6D', 0, NULL, NULL, '', 0, NULL, 0);
INSERT INTO invitations VALUES (X'01A2F652D051733DBE2414DE7497542C', X'01A2F652CF3370ECA61F5F3060D38C89', 'zoe@example.com', '', '', '', X'7A6F65406578616D706C652E636F6D', '', '', 'user', NULL, NULL, NULL, '', '', '', X'01A0F356CA7C75F690806FDA371D2448', 'person', X'441C7BF0F55E4116A0C23BD9C5109858', 'pending', 1, NULL, 'sent', '', '2027-01-08T17:22:32.160396+00:00', 2, 1, '2027-01-09T17:22:32.145172+00:00', '2027-01-10T17:22:32.145172+00:00', '2027-01-08T17:22:32.145172+00:00', '2027-01-08T17:22:32.145172+00:00', NULL, '', '', X'01A2F652D051733DBE2414DFE9A61876', 1, NULL, X'7A6F65406578616D706C652E636F6D007A6F65406578616D706C652E636F6D', 0, NULL, NULL, '', 0, NULL, 0);
INSERT INTO invitations VALUES (X'01A2F652D08B7210A02E1B9E248F43BF', X'01A2F652CF3370ECA61F5F3060D38C89', 'quinn@example.com', '', '', '', X'7175696E6E406578616D706C652E636F6D', '', '', 'user', NULL, NULL, NULL, '', '', '', X'01A0F356CA7C75F690806FDA371D2448', 'person', X'78AE2D487FD64B28AD50C05DBDE6D2BD', 'pending', 1, NULL, 'sent', '', '2027-01-08T17:22:32.217180+00:00', 2, 1, '2027-01-09T17:22:32.202732+00:00', '2027-01-10T17:22:32.202732+00:00', '2027-01-08T17:22:32.202732+00:00', '2027-01-08T17:22:32.202732+00:00', NULL, '', '', X'01A2F652D08B7210A02E1B9F58BA912D', 1, NULL, X'7175696E6E406578616D706C652E636F6D007175696E6E406578616D706C652E636F6D', 0, NULL, NULL, '', 0, NULL, 0);
INSERT INTO invitations VALUES (X'01A2F652D0CF7587811563C1AFE1532E', X'01A2F652D0C176A28315FD16C722A868', 'sam@example.com', '', '', '', X'73616D406578616D706C652E636F6D', '', '', 'admin', NULL, NULL, NULL, '', '', '', X'01A0F356CA7C75F690806FDA371D2448', 'person', X'64A35B7C92C14E06831D7E90A89872E7', 'accepted', 1, NULL, 'sent', '', '2027-01-08T17:22:32.286385+00:00', 2, 2, '2027-01-09T17:22:32.271113+00:00', '2027-01-10T17:22:32.271113+00:00', '2027-01-08T17:22:32.271113+00:00', '2027-01-08T17:22:32.330284+00:00', NULL, '', '', X'01A2F652D0CF7587811563C25D8E1000', 1, NULL, X'73616D406578616D706C652E636F6D0073616D406578616D706C652E636F6D', 0, NULL, NULL, '', 0, NULL, 0);
INSERT INTO invitations VALUES (X'01A2F652D1877109855AC0BEA633CEA5', X'01A2F652D1477566BCA22C4C3C668DAF', 'ann@campus.example', '', '', '', X'616E6E4063616D7075732E6578616D706C65', '', '', 'user', NULL, NULL, NULL, '', '', '', X'01A0F356CA7C75F690806FDA371D2448', 'person', X'D8F963E7D26649E8BF921C1BD049043C', 'accepted', 1, NULL, 'sent', '', '2027-01-08T17:22:32.484222+00:00', 2, 2, '2027-01-09T17:22:32.448506+00:00', '2027-01-10T17:22:32.448506+00:00', '2027-01-08T17:22:32.448506+00:00', '2027-01-08T17:22:32.531518+00:00', NULL, '', '', X'01A2F652D1877109855AC0BF45D49F61', 1, NULL, X'616E6E4063616D7075732E6578616D706C6500616E6E4063616D7075732E6578616D706C65', 0, NULL, NULL, '', 0, NULL, 0);
INSERT INTO invitations VALUES (X'01A2F652D20A74EA9E83D20EA9C9876E', X'01A2F652D1477566BCA22C4C3C668DAF', 'bea@campus.example', '', '', '', X'6265614063616D7075732E6578616D706C65', '', '', 'user', NULL, NULL, NULL, '', '', '', X'01A0F356CA7C75F690806FDA371D2448', 'person', X'53A5BA1FBC7742E4B8F879523872915A', 'accepted', 1, NULL, 'sent', '', '2027-01-08T17:22:32.600151+00:00', 2, 2, '2027-01-09T17:22:32.585955+00:00', '2027-01-10T17:22:32.585955+00:00', '2027-01-08T17:22:32.585955+00:00', '2027-01-08T17:22:32.643+00:00', NULL, '', '', X'01A2F652D20A74EA9E83D20FD32D1382', 1, NULL, X'6265614063616D7075732E6578616D706C65006265614063616D7075732E6578616D706C65', 0, NULL, NULL, '', 0, NULL, 0);
INSERT INTO invitations VALUES (X'01A2F652D27872AEA02555B099879DBD', X'01A2F652D1477566BCA22C4C3C668DAF', 'cat@campus.example', '', '', '', X'6361744063616D7075732E6578616D706C65', '', '', 'user', NULL, NULL, NULL, '', '', '', X'01A0F356CA7C75F690806FDA371D2448', 'person', X'50A5C4FC8124467685517B5464BE660A', 'accepted', 1, NULL, 'sent', '', '2027-01-08T17:22:32.710244+00:00', 2, 2, '2027-01-09T17:22:32.696222+00:00', '2027-01-10T17:22:32.696222+00:00', '2027-01-08T17:22:32.696222+00:00', '2027-01-08T17:22:32.752826+00:00', NULL, '', '', X'01A2F652D27872AEA02555B131257F9A', 1, NULL, X'6361744063616D7075732E6578616D706C65006361744063616D7075732E6578616D706C65', 0, NULL, NULL, '', 0, NULL, 0);
INSERT INTO invitations VALUES (X'01A2F652D2E5769A9DA71DA2E7028897', X'01A2F652D1477566BCA22C4C3C668DAF', 'dot@campus.example', '', '', '', X'646F744063616D7075732E6578616D706C65', '', '', 'user', NULL, NULL, NULL, '', '', '', X'01A0F356CA7C75F690806FDA371D2448', 'person', X'114E5290A73E43118C140A5DDF4EEB53', 'accepted', 1, NULL, 'sent', '', '2027-01-08T17:22:32.819115+00:00', 2, 2, '2027-01-09T17:22:32.805160+00:00', '2027-01-10T17:22:32.805160+00:00', '2027-01-08T17:22:32.805160+00:00', '2027-01-08T17:22:32.862613+00:00', NULL, '', '', X'01A2F652D2E5769A9DA71DA3F4A0BB70', 1, NULL, X'646F744063616D7075732E6578616D706C6500646F744063616D7075732E6578616D706C65', 0, NULL, NULL, '', 0, NULL, 0);
INSERT INTO invitations VALUES (X'01A2F652D35575238318745EEAE83581', X'01A2F652D1477566BCA22C4C3C668DAF', 'eli@example.com', '', '', '', X'656C69406578616D706C652E636F6D', '', '', 'user', NULL, NULL, NULL, '', '', '', X'01A0F356CA7C75F690806FDA371D2448', 'person', X'7A8EECECB8B4499994E38115737E806E', 'accepted', 1, NULL, 'sent', '', '2027-01-08T17:22:32.931696+00:00', 2, 2, '2027-01-09T17:22:32.917183+00:00', '2027-01-10T17:22:32.917183+00:00', '2027-01-08T17:22:32.917183+00:00', '2027-01-08T17:22:32.975929+00:00', NULL, '', '', X'01A2F652D35575238318745FFF1EDD0D', 1, NULL, X'656C69406578616D706C652E636F6D00656C69406578616D706C652E636F6D', 0, NULL, NULL, '', 0, NULL, 0);
INSERT INTO invitations VALUES (X'01A2F652D53676B7BA86DEEFA452EA93', X'01A2F652D155741CAB87B0CEEC448A60', 'hana@example.com', '', '', '', X'68616E61406578616D706C652E636F6D', '', '', 'user', NULL, NULL, NULL, '', '', '', X'01A0F356CA7C75F690806FDA371D2448', 'person', X'969A5522EA7544AEB140F711A9CB7CD5', 'accepted', 1, NULL, 'sent', '', '2027-01-08T17:22:33.645095+00:00', 2, 2, '2027-01-09T17:22:33.397714+00:00', '2027-01-10T17:22:33.397714+00:00', '2027-01-08T17:22:33.397714+00:00', '2027-01-08T17:22:33.716279+00:00', NULL, '', '', X'01A2F652D53676B7BA86DEF002449941', 1, NULL, X'68616E61406578616D706C652E636F6D0068616E61406578616D706C652E636F6D', 0, NULL, NULL, '', 0, NULL, 0);
INSERT INTO invitations VALUES (X'01A2F652D72673CC9F83B86B82071B6F', X'01A2F652D155741CAB87B0CEEC448A60', 'jonas@example.com', '', '', '', X'6A6F6E6173406578616D706C652E636F6D', '', '', 'user', NULL, '2039-12-01T08:00:00+00:00', '2040-01-16T07:59:59+00:00', '', '', '', X'01A0F356CA7C75F690806FDA371D2448', 'person', X'D1A389D05CAB4D19934D63D5CC4463AB', 'pending', 1, NULL, 'sent', '', '2027-01-08T17:22:33.909823+00:00', 2, 2, '2027-01-09T17:22:33.893680+00:00', '2027-01-10T17:22:33.893680+00:00', '2027-01-08T17:22:33.893680+00:00', '2027-01-08T17:22:33.920642+00:00', NULL, '', '', X'01A2F652D72673CC9F83B86CC1747667', 1, NULL, X'6A6F6E6173406578616D706C652E636F6D006A6F6E6173406578616D706C652E636F6D', 0, NULL, NULL, '', 0, NULL, 0);
INSERT INTO invitations VALUES (X'01A2F652D77A73E98B76012AEA9FBE5A', X'01A2F652D1477566BCA22C4C3C668DAF', 'ines@students.example', '', '', '', X'696E65734073747564656E74732E6578616D706C65', '', 'en', 'user', X'01A2F652D16072DF8757C359851BACBE', NULL, NULL, '', '', '', X'01A0F356CA7C75F690806FDA371D2448', 'person', X'86178DBF14FF40D2A0FFFD92C08BE938', 'pending', 1, NULL, 'sent', '', '2027-01-08T17:22:33.994829+00:00', 2, 1, NULL, '2027-01-09T17:22:33.973880+00:00', '2027-01-08T17:22:33.973880+00:00', '2027-01-08T17:22:33.973880+00:00', NULL, '', '', X'01A2F652D77A73E98B76012BA2461C97', 1, NULL, X'696E65734073747564656E74732E6578616D706C6500696E65734073747564656E74732E6578616D706C65', 0, NULL, NULL, '', 0, X'01A2F652D75B77C48E9CD1EE338055D3', 0);
INSERT INTO invitations VALUES (X'01A2F652D8E7762F9982530026DA4B97', X'01A2F652C206734C9E9F025EA221D0D5', 'eve@example.com', '', '', '', X'657665406578616D706C652E636F6D', '', '', 'teacher', NULL, NULL, NULL, '', '', '', X'01A0F356CA7C75F690806FDA371D2448', 'person', X'E74DD0D0831F41EBBA6B39F0ED16181B', 'pending', 1, NULL, 'sent', '', '2027-01-08T17:22:34.359804+00:00', 2, 1, '2027-01-09T17:22:34.343436+00:00', '2027-01-10T17:22:34.343436+00:00', '2027-01-08T17:22:34.343436+00:00', '2027-01-08T17:22:34.343436+00:00', NULL, '', '', X'01A2F652D8E7762F99825301AE26B8F4', 1, NULL, X'657665406578616D706C652E636F6D00657665406578616D706C652E636F6D', 0, NULL, NULL, '', 0, NULL, 0);
INSERT INTO invitations VALUES (X'01A2F652D902746380394C9A62E8F41F', X'01A2F652C206734C9E9F025EA221D0D5', 'frank@example.com', '', '', '', X'6672616E6B406578616D706C652E636F6D', '', '', 'teacher', NULL, NULL, NULL, '', '', '', X'01A0F356CA7C75F690806FDA371D2448', 'person', X'A11357AF2B3143B091CEA36DBC7A73AE', 'pending', 1, NULL, 'queued', '', NULL, 0, 1, '2027-01-09T17:22:34.370105+00:00', '2027-01-10T17:22:34.370105+00:00', '2027-01-08T17:22:34.370105+00:00', '2027-01-08T17:22:34.370105+00:00', NULL, '', '', X'01A2F652D902746380394C9BBB661DC7', 1, NULL, X'6672616E6B406578616D706C652E636F6D006672616E6B406578616D706C652E636F6D', 0, NULL, NULL, '', 0, NULL, 0);
INSERT INTO invitations VALUES (X'01A2F652DC0C77C686CB844888DACF28', X'01A2F652C206734C9E9F025EA221D0D5', 'grace@example.com', '', '', '', X'6772616365406578616D706C652E636F6D', '', '', 'teacher', NULL, NULL, NULL, '', '', '', X'01A0F356CA7C75F690806FDA371D2448', 'person', X'357C2CDDBA45444790463156A4B3CBC7', 'pending', 1, NULL, 'queued', '', NULL, 0, 1, '2027-01-09T17:22:35.147733+00:00', '2027-01-10T17:22:35.147733+00:00', '2027-01-08T17:22:35.147733+00:00', '2027-01-08T17:22:35.147733+00:00', NULL, '', '', X'01A2F652DC0C77C686CB844954EB13A9', 1, NULL, X'6772616365406578616D706C652E636F6D006772616365406578616D706C652E636F6D', 0, NULL, NULL, '', 0, NULL, 0);
INSERT INTO invitation_words VALUES (X'01A0F356CC8572AEBA80EC9DDC03DCD6', X'76657261', X'01A0F356CC977013AC7C3B1529B9D6C1', 0);
INSERT INTO invitation_words VALUES (X'01A0F356CC8572AEBA80EC9DDC03DCD6', X'6578616D706C65', X'01A0F356CC977013AC7C3B1529B9D6C1', 0);
INSERT INTO invitation_words VALUES (X'01A0F356CC8572AEBA80EC9DDC03DCD6', X'636F6D', X'01A0F356CC977013AC7C3B1529B9D6C1', 0);
INSERT INTO invitation_words VALUES (X'01A0F356CC8572AEBA80EC9DDC03DCD6', X'76657261406578616D706C652E636F6D', X'01A0F356CC977013AC7C3B1529B9D6C1', 0);
INSERT INTO invitation_words VALUES (X'01A0F356CC8572AEBA80EC9DDC03DCD6', X'76657261', X'01A28F538E9B75C388F71DFD7618011F', 0);
INSERT INTO invitation_words VALUES (X'01A0F356CC8572AEBA80EC9DDC03DCD6', X'6578616D706C65', X'01A28F538E9B75C388F71DFD7618011F', 0);
INSERT INTO invitation_words VALUES (X'01A0F356CC8572AEBA80EC9DDC03DCD6', X'636F6D', X'01A28F538E9B75C388F71DFD7618011F', 0);
INSERT INTO invitation_words VALUES (X'01A0F356CC8572AEBA80EC9DDC03DCD6', X'76657261406578616D706C652E636F6D', X'01A28F538E9B75C388F71DFD7618011F', 0);
INSERT INTO invitation_words VALUES (X'01A0F356CC8572AEBA80EC9DDC03DCD6', X'77696D', X'01A2F12C642476249B82AD69F1C82CA0', 0);
INSERT INTO invitation_words VALUES (X'01A0F356CC8572AEBA80EC9DDC03DCD6', X'6578616D706C65', X'01A2F12C642476249B82AD69F1C82CA0', 0);
INSERT INTO invitation_words VALUES (X'01A0F356CC8572AEBA80EC9DDC03DCD6', X'636F6D', X'01A2F12C642476249B82AD69F1C82CA0', 0);
INSERT INTO invitation_words VALUES (X'01A0F356CC8572AEBA80EC9DDC03DCD6', X'77696D406578616D706C652E636F6D', X'01A2F12C642476249B82AD69F1C82CA0', 0);
INSERT INTO invitation_words VALUES (X'01A2F652C1F9740B8A0A262A3A4D52C9', X'6465616E', X'01A2F652C21E74C882BB05A008E009C7', 0);
INSERT INTO invitation_words VALUES (X'01A2F652C1F9740B8A0A262A3A4D52C9', X'6578616D706C65', X'01A2F652C21E74C882BB05A008E009C7', 0);
INSERT INTO invitation_words VALUES (X'01A2F652C1F9740B8A0A262A3A4D52C9', X'636F6D', X'01A2F652C21E74C882BB05A008E009C7', 0);
INSERT INTO invitation_words VALUES (X'01A2F652C1F9740B8A0A262A3A4D52C9', X'6465616E406578616D706C652E636F6D', X'01A2F652C21E74C882BB05A008E009C7', 0);
INSERT INTO invitation_words VALUES (X'01A2F652C206734C9E9F025EA221D0D5', X'616461', X'01A2F652C2B777E4847185EB366B1778', 0);
INSERT INTO invitation_words VALUES (X'01A2F652C206734C9E9F025EA221D0D5', X'6578616D706C65', X'01A2F652C2B777E4847185EB366B1778', 0);
INSERT INTO invitation_words VALUES (X'01A2F652C206734C9E9F025EA221D0D5', X'636F6D', X'01A2F652C2B777E4847185EB366B1778', 0);
INSERT INTO invitation_words VALUES (X'01A2F652C206734C9E9F025EA221D0D5', X'616461406578616D706C652E636F6D', X'01A2F652C2B777E4847185EB366B1778', 0);
INSERT INTO invitation_words VALUES (X'01A2F652C206734C9E9F025EA221D0D5', X'6865696469', X'01A2F652C4C577C187EEE2B7B79AF512', 0);
INSERT INTO invitation_words VALUES (X'01A2F652C206734C9E9F025EA221D0D5', X'6578616D706C65', X'01A2F652C4C577C187EEE2B7B79AF512', 0);
INSERT INTO invitation_words VALUES (X'01A2F652C206734C9E9F025EA221D0D5', X'636F6D', X'01A2F652C4C577C187EEE2B7B79AF512', 0);
INSERT INTO invitation_words VALUES (X'01A2F652C206734C9E9F025EA221D0D5', X'6865696469406578616D706C652E636F6D', X'01A2F652C4C577C187EEE2B7B79AF512', 0);
INSERT INTO invitation_words VALUES (X'01A2F652C5DF766C8F85F0ADF3ABA4CE', X'6A756479', X'01A2F652C5EC70CE9ECCA41FA8E6ED59', 0);
INSERT INTO invitation_words VALUES (X'01A2F652C5DF766C8F85F0ADF3ABA4CE', X'6578616D706C65', X'01A2F652C5EC70CE9ECCA41FA8E6ED59', 0);
INSERT INTO invitation_words VALUES (X'01A2F652C5DF766C8F85F0ADF3ABA4CE', X'636F6D', X'01A2F652C5EC70CE9ECCA41FA8E6ED59', 0);
INSERT INTO invitation_words VALUES (X'01A2F652C5DF766C8F85F0ADF3ABA4CE', X'6A756479406578616D706C652E636F6D', X'01A2F652C5EC70CE9ECCA41FA8E6ED59', 0);
INSERT INTO invitation_words VALUES (X'01A2F652C206734C9E9F025EA221D0D5', X'6B656E', X'01A2F652C6D870D28EF1572730292DBB', 0);
INSERT INTO invitation_words VALUES (X'01A2F652C206734C9E9F025EA221D0D5', X'7374616666', X'01A2F652C6D870D28EF1572730292DBB', 0);
INSERT INTO invitation_words VALUES (X'01A2F652C206734C9E9F025EA221D0D5', X'6578616D706C65', X'01A2F652C6D870D28EF1572730292DBB', 0);
INSERT INTO invitation_words VALUES (X'01A2F652C206734C9E9F025EA221D0D5', X'6B656E4073746166662E6578616D706C65', X'01A2F652C6D870D28EF1572730292DBB', 0);
INSERT INTO invitation_words VALUES (X'01A2F652C206734C9E9F025EA221D0D5', X'6C656E61', X'01A2F652C71D73D8A48EE80E68B4129F', 0);
INSERT INTO invitation_words VALUES (X'01A2F652C206734C9E9F025EA221D0D5', X'6578616D706C65', X'01A2F652C71D73D8A48EE80E68B4129F', 0);
INSERT INTO invitation_words VALUES (X'01A2F652C206734C9E9F025EA221D0D5', X'636F6D', X'01A2F652C71D73D8A48EE80E68B4129F', 0);
INSERT INTO invitation_words VALUES (X'01A2F652C206734C9E9F025EA221D0D5', X'6C656E61406578616D706C652E636F6D', X'01A2F652C71D73D8A48EE80E68B4129F', 0);
INSERT INTO invitation_words VALUES (X'01A2F652C7B27178A3B57E994D38192E', X'72697461', X'01A2F652C81D70E1BF8E3E4BE8CDECAD', 0);
INSERT INTO invitation_words VALUES (X'01A2F652C7B27178A3B57E994D38192E', X'6578616D706C65', X'01A2F652C81D70E1BF8E3E4BE8CDECAD', 0);
INSERT INTO invitation_words VALUES (X'01A2F652C7B27178A3B57E994D38192E', X'636F6D', X'01A2F652C81D70E1BF8E3E4BE8CDECAD', 0);
INSERT INTO invitation_words VALUES (X'01A2F652C7B27178A3B57E994D38192E', X'72697461406578616D706C652E636F6D', X'01A2F652C81D70E1BF8E3E4BE8CDECAD', 0);
INSERT INTO invitation_words VALUES (X'01A0F356CC8572AEBA80EC9DDC03DCD6', X'756D61', X'01A2F652CDEB7251A084E3EA8D77D898', 0);
INSERT INTO invitation_words VALUES (X'01A0F356CC8572AEBA80EC9DDC03DCD6', X'6578616D706C65', X'01A2F652CDEB7251A084E3EA8D77D898', 0);
INSERT INTO invitation_words VALUES (X'01A0F356CC8572AEBA80EC9DDC03DCD6', X'636F6D', X'01A2F652CDEB7251A084E3EA8D77D898', 0);
INSERT INTO invitation_words VALUES (X'01A0F356CC8572AEBA80EC9DDC03DCD6', X'756D61406578616D706C652E636F6D', X'01A2F652CDEB7251A084E3EA8D77D898', 0);
INSERT INTO invitation_words VALUES (X'01A2F652CF267526A7E4B85686FFE2E1', X'79617261', X'01A2F652CF4070CAB7CFF9B9AB1F5AD4', 0);
INSERT INTO invitation_words VALUES (X'01A2F652CF267526A7E4B85686FFE2E1', X'6578616D706C65', X'01A2F652CF4070CAB7CFF9B9AB1F5AD4', 0);
INSERT INTO invitation_words VALUES (X'01A2F652CF267526A7E4B85686FFE2E1', X'636F6D', X'01A2F652CF4070CAB7CFF9B9AB1F5AD4', 0);
INSERT INTO invitation_words VALUES (X'01A2F652CF267526A7E4B85686FFE2E1', X'79617261406578616D706C652E636F6D', X'01A2F652CF4070CAB7CFF9B9AB1F5AD4', 0);
INSERT INTO invitation_words VALUES (X'01A2F652CF3370ECA61F5F3060D38C89', X'7A6F65', X'01A2F652D051733DBE2414DE7497542C', 0);
INSERT INTO invitation_words VALUES (X'01A2F652CF3370ECA61F5F3060D38C89', X'6578616D706C65', X'01A2F652D051733DBE2414DE7497542C', 0);
INSERT INTO invitation_words VALUES (X'01A2F652CF3370ECA61F5F3060D38C89', X'636F6D', X'01A2F652D051733DBE2414DE7497542C', 0);
INSERT INTO invitation_words VALUES (X'01A2F652CF3370ECA61F5F3060D38C89', X'7A6F65406578616D706C652E636F6D', X'01A2F652D051733DBE2414DE7497542C', 0);
INSERT INTO invitation_words VALUES (X'01A2F652CF3370ECA61F5F3060D38C89', X'7175696E6E', X'01A2F652D08B7210A02E1B9E248F43BF', 0);
INSERT INTO invitation_words VALUES (X'01A2F652CF3370ECA61F5F3060D38C89', X'6578616D706C65', X'01A2F652D08B7210A02E1B9E248F43BF', 0);
INSERT INTO invitation_words VALUES (X'01A2F652CF3370ECA61F5F3060D38C89', X'636F6D', X'01A2F652D08B7210A02E1B9E248F43BF', 0);
INSERT INTO invitation_words VALUES (X'01A2F652CF3370ECA61F5F3060D38C89', X'7175696E6E406578616D706C652E636F6D', X'01A2F652D08B7210A02E1B9E248F43BF', 0);
INSERT INTO invitation_words VALUES (X'01A2F652D0C176A28315FD16C722A868', X'73616D', X'01A2F652D0CF7587811563C1AFE1532E', 0);
INSERT INTO invitation_words VALUES (X'01A2F652D0C176A28315FD16C722A868', X'6578616D706C65', X'01A2F652D0CF7587811563C1AFE1532E', 0);
INSERT INTO invitation_words VALUES (X'01A2F652D0C176A28315FD16C722A868', X'636F6D', X'01A2F652D0CF7587811563C1AFE1532E', 0);
INSERT INTO invitation_words VALUES (X'01A2F652D0C176A28315FD16C722A868', X'73616D406578616D706C652E636F6D', X'01A2F652D0CF7587811563C1AFE1532E', 0);
INSERT INTO invitation_words VALUES (X'01A2F652D1477566BCA22C4C3C668DAF', X'616E6E', X'01A2F652D1877109855AC0BEA633CEA5', 0);
INSERT INTO invitation_words VALUES (X'01A2F652D1477566BCA22C4C3C668DAF', X'63616D707573', X'01A2F652D1877109855AC0BEA633CEA5', 0);
INSERT INTO invitation_words VALUES (X'01A2F652D1477566BCA22C4C3C668DAF', X'6578616D706C65', X'01A2F652D1877109855AC0BEA633CEA5', 0);
INSERT INTO invitation_words VALUES (X'01A2F652D1477566BCA22C4C3C668DAF', X'616E6E4063616D7075732E6578616D706C65', X'01A2F652D1877109855AC0BEA633CEA5', 0);
INSERT INTO invitation_words VALUES (X'01A2F652D1477566BCA22C4C3C668DAF', X'626561', X'01A2F652D20A74EA9E83D20EA9C9876E', 0);
INSERT INTO invitation_words VALUES (X'01A2F652D1477566BCA22C4C3C668DAF', X'63616D707573', X'01A2F652D20A74EA9E83D20EA9C9876E', 0);
INSERT INTO invitation_words VALUES (X'01A2F652D1477566BCA22C4C3C668DAF', X'6578616D706C65', X'01A2F652D20A74EA9E83D20EA9C9876E', 0);
INSERT INTO invitation_words VALUES (X'01A2F652D1477566BCA22C4C3C668DAF', X'6265614063616D7075732E6578616D706C65', X'01A2F652D20A74EA9E83D20EA9C9876E', 0);
INSERT INTO invitation_words VALUES (X'01A2F652D1477566BCA22C4C3C668DAF', X'636174', X'01A2F652D27872AEA02555B099879DBD', 0);
INSERT INTO invitation_words VALUES (X'01A2F652D1477566BCA22C4C3C668DAF', X'63616D707573', X'01A2F652D27872AEA02555B099879DBD', 0);
INSERT INTO invitation_words VALUES (X'01A2F652D1477566BCA22C4C3C668DAF', X'6578616D706C65', X'01A2F652D27872AEA02555B099879DBD', 0);
INSERT INTO invitation_words VALUES (X'01A2F652D1477566BCA22C4C3C668DAF', X'6361744063616D7075732E6578616D706C65', X'01A2F652D27872AEA02555B099879DBD', 0);
INSERT INTO invitation_words VALUES (X'01A2F652D1477566BCA22C4C3C668DAF', X'646F74', X'01A2F652D2E5769A9DA71DA2E7028897', 0);
INSERT INTO invitation_words VALUES (X'01A2F652D1477566BCA22C4C3C668DAF', X'63616D707573', X'01A2F652D2E5769A9DA71DA2E7028897', 0);
INSERT INTO invitation_words VALUES (X'01A2F652D1477566BCA22C4C3C668DAF', X'6578616D706C65', X'01A2F652D2E5769A9DA71DA2E7028897', 0);
INSERT INTO invitation_words VALUES (X'01A2F652D1477566BCA22C4C3C668DAF', X'646F744063616D7075732E6578616D706C65', X'01A2F652D2E5769A9DA71DA2E7028897', 0);
INSERT INTO invitation_words VALUES (X'01A2F652D1477566BCA22C4C3C668DAF', X'656C69', X'01A2F652D35575238318745EEAE83581', 0);
INSERT INTO invitation_words VALUES (X'01A2F652D1477566BCA22C4C3C668DAF', X'6578616D706C65', X'01A2F652D35575238318745EEAE83581', 0);
INSERT INTO invitation_words VALUES (X'01A2F652D1477566BCA22C4C3C668DAF', X'636F6D', X'01A2F652D35575238318745EEAE83581', 0);
INSERT INTO invitation_words VALUES (X'01A2F652D1477566BCA22C4C3C668DAF', X'656C69406578616D706C652E636F6D', X'01A2F652D35575238318745EEAE83581', 0);
INSERT INTO invitation_words VALUES (X'01A2F652D155741CAB87B0CEEC448A60', X'68616E61', X'01A2F652D53676B7BA86DEEFA452EA93', 0);
INSERT INTO invitation_words VALUES (X'01A2F652D155741CAB87B0CEEC448A60', X'6578616D706C65', X'01A2F652D53676B7BA86DEEFA452EA93', 0);
INSERT INTO invitation_words VALUES (X'01A2F652D155741CAB87B0CEEC448A60', X'636F6D', X'01A2F652D53676B7BA86DEEFA452EA93', 0);
INSERT INTO invitation_words VALUES (X'01A2F652D155741CAB87B0CEEC448A60', X'68616E61406578616D706C652E636F6D', X'01A2F652D53676B7BA86DEEFA452EA93', 0);
INSERT INTO invitation_words VALUES (X'01A2F652D155741CAB87B0CEEC448A60', X'6A6F6E6173', X'01A2F652D72673CC9F83B86B82071B6F', 0);
INSERT INTO invitation_words VALUES (X'01A2F652D155741CAB87B0CEEC448A60', X'6578616D706C65', X'01A2F652D72673CC9F83B86B82071B6F', 0);
INSERT INTO invitation_words VALUES (X'01A2F652D155741CAB87B0CEEC448A60', X'636F6D', X'01A2F652D72673CC9F83B86B82071B6F', 0);
INSERT INTO invitation_words VALUES (X'01A2F652D155741CAB87B0CEEC448A60', X'6A6F6E6173406578616D706C652E636F6D', X'01A2F652D72673CC9F83B86B82071B6F', 0);
INSERT INTO invitation_words VALUES (X'01A2F652D1477566BCA22C4C3C668DAF', X'696E6573', X'01A2F652D77A73E98B76012AEA9FBE5A', 0);
INSERT INTO invitation_words VALUES (X'01A2F652D1477566BCA22C4C3C668DAF', X'73747564656E7473', X'01A2F652D77A73E98B76012AEA9FBE5A', 0);
INSERT INTO invitation_words VALUES (X'01A2F652D1477566BCA22C4C3C668DAF', X'6578616D706C65', X'01A2F652D77A73E98B76012AEA9FBE5A', 0);
INSERT INTO invitation_words VALUES (X'01A2F652D1477566BCA22C4C3C668DAF', X'696E65734073747564656E74732E6578616D706C65', X'01A2F652D77A73E98B76012AEA9FBE5A', 0);
INSERT INTO invitation_words VALUES (X'01A2F652C206734C9E9F025EA221D0D5', X'657665', X'01A2F652D8E7762F9982530026DA4B97', 0);
INSERT INTO invitation_words VALUES (X'01A2F652C206734C9E9F025EA221D0D5', X'6578616D706C65', X'01A2F652D8E7762F9982530026DA4B97', 0);
INSERT INTO invitation_words VALUES (X'01A2F652C206734C9E9F025EA221D0D5', X'636F6D', X'01A2F652D8E7762F9982530026DA4B97', 0);
INSERT INTO invitation_words VALUES (X'01A2F652C206734C9E9F025EA221D0D5', X'657665406578616D706C652E636F6D', X'01A2F652D8E7762F9982530026DA4B97', 0);
INSERT INTO invitation_words VALUES (X'01A2F652C206734C9E9F025EA221D0D5', X'6672616E6B', X'01A2F652D902746380394C9A62E8F41F', 0);
INSERT INTO invitation_words VALUES (X'01A2F652C206734C9E9F025EA221D0D5', X'6578616D706C65', X'01A2F652D902746380394C9A62E8F41F', 0);
INSERT INTO invitation_words VALUES (X'01A2F652C206734C9E9F025EA221D0D5', X'636F6D', X'01A2F652D902746380394C9A62E8F41F', 0);
INSERT INTO invitation_words VALUES (X'01A2F652C206734C9E9F025EA221D0D5', X'6672616E6B406578616D706C652E636F6D', X'01A2F652D902746380394C9A62E8F41F', 0);
INSERT INTO invitation_words VALUES (X'01A2F652C206734C9E9F025EA221D0D5', X'6772616365', X'01A2F652DC0C77C686CB844888DACF28', 0);
INSERT INTO invitation_words VALUES (X'01A2F652C206734C9E9F025EA221D0D5', X'6578616D706C65', X'01A2F652DC0C77C686CB844888DACF28', 0);
INSERT INTO invitation_words VALUES (X'01A2F652C206734C9E9F025EA221D0D5', X'636F6D', X'01A2F652DC0C77C686CB844888DACF28', 0);
INSERT INTO invitation_words VALUES (X'01A2F652C206734C9E9F025EA221D0D5', X'6772616365406578616D706C652E636F6D', X'01A2F652DC0C77C686CB844888DACF28', 0);
INSERT INTO access_requests VALUES (X'01A2F652C3277003A8DB429CB9E9FC14', X'01A2F652C206734C9E9F025EA221D0D5', X'1F4EB2042E1341569FBF90CF49AFD070', NULL, 'approver', NULL, NULL, 'role:approver', 'Dean is ill', 'pending', 0, 0, NULL, '', '2027-01-08T17:22:28.774030+00:00', '2027-01-12T17:22:28.774030+00:00', '2027-01-13T17:22:28.774030+00:00', '2027-04-08T17:22:28.774030+00:00', NULL, '2027-01-12T17:22:28.774030+00:00');
INSERT INTO audit_records VALUES (X'01A28F538E9C75F6932C1A924FAD9291', 11, '2026-12-19T17:22:27.610322+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'invitations.create', '', X'01A0F356CC8572AEBA80EC9DDC03DCD6', 'invitation', X'01A28F538E9B75C388F71DFD7618011F', X'01A28F538E9B75C388F71DFD7618011F', NULL, replace('roles=user\napplication_roles=chief', '\n', char(10)), X'5EEDA7A17354D47862FBD3F9C91DB3623912A521396D630C959E6A53C1879A64', X'FA1349ACA232B2CC69D346CCCF6D1E5C402A6C5B5DCBD2C5BDF4905409CAD180', 1);
INSERT INTO audit_records VALUES (X'01A2F12C63B372C989C4C75AE3B256BD', 12, '2027-01-07T17:22:27.872952+00:00', NULL, 'usher', NULL, 'invitations.expire', '', X'01A0F356CC8572AEBA80EC9DDC03DCD6', 'invitation', X'01A28F538E9B75C388F71DFD7618011F', X'01A28F538E9B75C388F71DFD7618011F', NULL, '', X'FA1349ACA232B2CC69D346CCCF6D1E5C402A6C5B5DCBD2C5BDF4905409CAD180', X'4095531E3268D182245AB4555334536E3A9FD44BC6A393E0E37CB3C737786B8E', 1);
INSERT INTO audit_records VALUES (X'01A2F12C63D277F0BE057F0FEDC9A988', 13, '2027-01-07T17:22:27.922682+00:00', NULL, 'usher', NULL, 'audit.prune', '', X'00000000000000000000000000000000', 'organisation', X'00000000000000000000000000000000', NULL, NULL, 'last_removed=10:5eeda7a17354d47862fbd3f9c91db3623912a521396d630c959e6a53c1879a64', X'4095531E3268D182245AB4555334536E3A9FD44BC6A393E0E37CB3C737786B8E', X'007BDD5BCAA8AC5717C9BE01E87CFDC369B06E42417F3B0EF023F51BD62E2F1B', 1);
INSERT INTO audit_records VALUES (X'01A2F12C641577158A02D2098E15EEB8', 14, '2027-01-07T17:22:27.982207+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'applications.withdraw_access', '', X'01A0F356CC8572AEBA80EC9DDC03DCD6', 'invitation', X'01A28F538E9B75C388F71DFD7618011F', X'01A28F538E9B75C388F71DFD7618011F', NULL, replace('state=revoked\nreason=access_withdrawn', '\n', char(10)), X'007BDD5BCAA8AC5717C9BE01E87CFDC369B06E42417F3B0EF023F51BD62E2F1B', X'CAAB7C105F38B023CA0283814641433CDCA7E041799A914435668529D32C11C3', 1);
INSERT INTO audit_records VALUES (X'01A2F12C641774E6B30B3B63994BF78A', 15, '2027-01-07T17:22:27.982207+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'applications.withdraw_access', '', X'01A0F356CC8572AEBA80EC9DDC03DCD6', 'application_access', X'918EEA163844428C85FF8AD00E527371', NULL, NULL, 'application=1059d4f8-5e36-87d6-a1da-dbdb90c15833', X'CAAB7C105F38B023CA0283814641433CDCA7E041799A914435668529D32C11C3', X'0CC92EDEF63EB188B061332984FA08EA9B909B87FF07529BB344049D5905AC6F', 1);
INSERT INTO audit_records VALUES (X'01A2F12C64257197AD74B9D09122EC35', 16, '2027-01-07T17:22:28.004311+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'invitations.create', '', X'01A0F356CC8572AEBA80EC9DDC03DCD6', 'invitation', X'01A2F12C642476249B82AD69F1C82CA0', X'01A2F12C642476249B82AD69F1C82CA0', NULL, 'roles=user', X'0CC92EDEF63EB188B061332984FA08EA9B909B87FF07529BB344049D5905AC6F', X'77E803819D642BD12B5DF66FF19584AF26986F66DE347D662B7B7F57D0A06632', 1);
INSERT INTO audit_records VALUES (X'01A2F652C09C7791AD664CD21B68BCB3', 17, '2027-01-08T17:22:28.121502+00:00', NULL, 'usher', NULL, 'invitations.remind', '', X'01A0F356CC8572AEBA80EC9DDC03DCD6', 'invitation', X'01A2F12C642476249B82AD69F1C82CA0', X'01A2F12C642476249B82AD69F1C82CA0', NULL, '', X'77E803819D642BD12B5DF66FF19584AF26986F66DE347D662B7B7F57D0A06632', X'9D35C8C278E3CEC64AFDED6A14F178CB8C516B15733C6159EF8119B394F49346', 1);
INSERT INTO audit_records VALUES (X'01A2F652C0B070AC80EF849FCB7BE580', 18, '2027-01-08T17:22:28.143549+00:00', NULL, 'usher', NULL, 'platform.restore', '', X'00000000000000000000000000000000', 'organisation', X'00000000000000000000000000000000', NULL, NULL, '', X'9D35C8C278E3CEC64AFDED6A14F178CB8C516B15733C6159EF8119B394F49346', X'80F87AFC087CCD78B19A5498B477EF73F1814DEE9D0AF47379ABAF50B3C00393', 1);
INSERT INTO audit_records VALUES (X'01A2F652C1FB714AB5D5E2FB785BF356', 19, '2027-01-08T17:22:28.471409+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'organisations.create', '', X'01A2F652C1F9740B8A0A262A3A4D52C9', 'organisation', X'01A2F652C1F9740B8A0A262A3A4D52C9', NULL, NULL, '', X'80F87AFC087CCD78B19A5498B477EF73F1814DEE9D0AF47379ABAF50B3C00393', X'3CA4DC80FDC1FEB3CD914BFFEFA5851D61F758AE9E4654F5FF0ED3BE8197D551', 1);
INSERT INTO audit_records VALUES (X'01A2F652C1FD73D6A504E83E36D708CF', 20, '2027-01-08T17:22:28.471409+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'members.create', '', X'01A2F652C1F9740B8A0A262A3A4D52C9', 'membership', X'01A0F356CA7C75F690806FDA371D2448', NULL, NULL, 'roles=owner', X'3CA4DC80FDC1FEB3CD914BFFEFA5851D61F758AE9E4654F5FF0ED3BE8197D551', X'D5CB34CA59EE051CA762C32AB9A940EE01417DDEBDC67B86CE81FE0363E4331E', 1);
INSERT INTO audit_records VALUES (X'01A2F652C2097651A41D983E4672B941', 21, '2027-01-08T17:22:28.484054+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'organisations.create', '', X'01A2F652C206734C9E9F025EA221D0D5', 'organisation', X'01A2F652C206734C9E9F025EA221D0D5', NULL, NULL, '', X'D5CB34CA59EE051CA762C32AB9A940EE01417DDEBDC67B86CE81FE0363E4331E', X'98DE0929226835CC94C61DCA418A1C9BBE156F5B45B7F68D313B23DFD33DED8E', 1);
INSERT INTO audit_records VALUES (X'01A2F652C214779E92FD64FE4AACE470', 22, '2027-01-08T17:22:28.496178+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'roles.create', '', X'01A2F652C1F9740B8A0A262A3A4D52C9', 'role', X'01A2F652C21070338817D79CCAC6256A', NULL, NULL, replace('key=teacher\npermissions=organisations.read members.read\ninvitable=false', '\n', char(10)), X'98DE0929226835CC94C61DCA418A1C9BBE156F5B45B7F68D313B23DFD33DED8E', X'07A1C7BC1D8DDFA285B057B2CD3F6A1057F4C88427EE43141EDD9EC9C35B6AEF', 1);
INSERT INTO audit_records VALUES (X'01A2F652C21F71C9954D06212B2CD5C9', 23, '2027-01-08T17:22:28.510373+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'invitations.create', '', X'01A2F652C1F9740B8A0A262A3A4D52C9', 'invitation', X'01A2F652C21E74C882BB05A008E009C7', X'01A2F652C21E74C882BB05A008E009C7', NULL, 'roles=admin', X'07A1C7BC1D8DDFA285B057B2CD3F6A1057F4C88427EE43141EDD9EC9C35B6AEF', X'B719E5A35E7E3CF396AE973CA1C15988C4BBB21C378A64B735400835D9D4FF6B', 1);
INSERT INTO audit_records VALUES (X'01A2F652C27476A9BE0EAC4FC56BB2E8', 24, '2027-01-08T17:22:28.588270+00:00', X'3D300FBC79024D98B467E27F601ABA36', 'person', NULL, 'invitations.accept', '', X'01A2F652C1F9740B8A0A262A3A4D52C9', 'membership', X'3D300FBC79024D98B467E27F601ABA36', X'01A2F652C21E74C882BB05A008E009C7', NULL, 'roles=admin', X'B719E5A35E7E3CF396AE973CA1C15988C4BBB21C378A64B735400835D9D4FF6B', X'2F8100C7347A5B67069FB8B4E24451135B45B10D1C9058A9CFA0A1A0E577E1DC', 1);
INSERT INTO audit_records VALUES (X'01A2F652C2B875A2BEC24A66CBD103B3', 25, '2027-01-08T17:22:28.662915+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'invitations.create', '', X'01A2F652C206734C9E9F025EA221D0D5', 'invitation', X'01A2F652C2B777E4847185EB366B1778', X'01A2F652C2B777E4847185EB366B1778', NULL, 'roles=teacher', X'2F8100C7347A5B67069FB8B4E24451135B45B10D1C9058A9CFA0A1A0E577E1DC', X'3DA5BD36892D9CE2108C4A5074D74F4BE92CAB4313B9A65AD51067B70FDE5DBD', 1);
INSERT INTO audit_records VALUES (X'01A2F652C2F871CBA06FB567A882B8E0', 26, '2027-01-08T17:22:28.722284+00:00', X'1F4EB2042E1341569FBF90CF49AFD070', 'person', NULL, 'invitations.accept', '', X'01A2F652C206734C9E9F025EA221D0D5', 'membership', X'1F4EB2042E1341569FBF90CF49AFD070', X'01A2F652C2B777E4847185EB366B1778', NULL, 'roles=teacher', X'3DA5BD36892D9CE2108C4A5074D74F4BE92CAB4313B9A65AD51067B70FDE5DBD', X'0ED69D26D8E5550D74AC64F70FC921B42827DFFD1B224C1892A6EB648488244C', 1);
INSERT INTO audit_records VALUES (X'01A2F652C32B708B9E0CDC9F3BB53D57', 27, '2027-01-08T17:22:28.774030+00:00', X'1F4EB2042E1341569FBF90CF49AFD070', 'person', NULL, 'access_requests.create', '', X'01A2F652C206734C9E9F025EA221D0D5', 'access_request', X'01A2F652C3277003A8DB429CB9E9FC14', NULL, X'01A2F652C3277003A8DB429CB9E9FC14', replace('role:approver\nroles=approver', '\n', char(10)), X'0ED69D26D8E5550D74AC64F70FC921B42827DFFD1B224C1892A6EB648488244C', X'58A7F975E373F79DDA264B7FC38E10A53A6BD302BE38FE37B048A16A8B4615B7', 1);
INSERT INTO audit_records VALUES (X'01A2F652C3367441AAC7F39E66260B5C', 28, '2027-01-08T17:22:28.786649+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'applications.create', '', X'01A2F652C1F9740B8A0A262A3A4D52C9', 'application', X'01A2F652C3327224B36CB24DC8D51A2B', NULL, NULL, '', X'58A7F975E373F79DDA264B7FC38E10A53A6BD302BE38FE37B048A16A8B4615B7', X'C2B83E961C70156E14346B8B16045DD3E7493713E0E74E2AABD1483D1166429D', 1);
INSERT INTO audit_records VALUES (X'01A2F652C352722EA6665B1BEC0849BD', 29, '2027-01-08T17:22:28.802691+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'applications.grant_access', '', X'01A2F652C206734C9E9F025EA221D0D5', 'application_access', X'1F4EB2042E1341569FBF90CF49AFD070', NULL, NULL, replace('application=01a2f652-c332-7224-b36c-b24dc8d51a2b\nroles=clerk', '\n', char(10)), X'C2B83E961C70156E14346B8B16045DD3E7493713E0E74E2AABD1483D1166429D', X'DEF1A4CAEF3F3BAA8E6FFE5E8E3AFB8E1AD47DB9A86BB222BB70D4EDF5DC2ED6', 1);
INSERT INTO audit_records VALUES (X'01A2F652C4B771348F661ED1BB0D4EE1', 30, '2027-01-08T17:22:29.172713+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'applications.update', '', X'01A2F652C1F9740B8A0A262A3A4D52C9', 'application', X'01A2F652C3327224B36CB24DC8D51A2B', NULL, NULL, replace('callback_hosts\nsettings=callback_hosts', '\n', char(10)), X'DEF1A4CAEF3F3BAA8E6FFE5E8E3AFB8E1AD47DB9A86BB222BB70D4EDF5DC2ED6', X'266AF077CF1D47D72D70FA45246A3A1FB447FEB89A9D8F3D96F53F339662667B', 1);
INSERT INTO audit_records VALUES (X'01A2F652C4C577C187EEE2B974672689', 31, '2027-01-08T17:22:29.188458+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'invitations.create', '', X'01A2F652C206734C9E9F025EA221D0D5', 'invitation', X'01A2F652C4C577C187EEE2B7B79AF512', X'01A2F652C4C577C187EEE2B7B79AF512', NULL, 'roles=user', X'266AF077CF1D47D72D70FA45246A3A1FB447FEB89A9D8F3D96F53F339662667B', X'F195052B012AC035BECFF237664372A0F7C443E277E780D84E79199C0B383761', 1);
INSERT INTO audit_records VALUES (X'01A2F652C4DD7226BB51A95C123559F4', 32, '2027-01-08T17:22:29.209750+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'invitations.revoke', '', X'01A2F652C206734C9E9F025EA221D0D5', 'invitation', X'01A2F652C4C577C187EEE2B7B79AF512', X'01A2F652C4C577C187EEE2B7B79AF512', NULL, '', X'F195052B012AC035BECFF237664372A0F7C443E277E780D84E79199C0B383761', X'4A6A5A5BEC4FB1B896B3356D41B4F7E73FC162D0CE8D3C3E483BEE539116B650', 1);
INSERT INTO audit_records VALUES (X'01A2F652C5E2721780137F246AF6486F', 33, '2027-01-08T17:22:29.468278+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'organisations.create', '', X'01A2F652C5DF766C8F85F0ADF3ABA4CE', 'organisation', X'01A2F652C5DF766C8F85F0ADF3ABA4CE', NULL, NULL, '', X'4A6A5A5BEC4FB1B896B3356D41B4F7E73FC162D0CE8D3C3E483BEE539116B650', X'1A5C2B3D0C6BF8DA89BB6B7832C053064A7FD227943E277D5AD40AC537339BD3', 1);
INSERT INTO audit_records VALUES (X'01A2F652C5ED708AAF58AF1DC88357C3', 34, '2027-01-08T17:22:29.484535+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'invitations.create', '', X'01A2F652C5DF766C8F85F0ADF3ABA4CE', 'invitation', X'01A2F652C5EC70CE9ECCA41FA8E6ED59', X'01A2F652C5EC70CE9ECCA41FA8E6ED59', NULL, 'roles=user', X'1A5C2B3D0C6BF8DA89BB6B7832C053064A7FD227943E277D5AD40AC537339BD3', X'1FF3642459213FD0BD1C0CDC54E3DE37149B0BB32DA45E7F3D80EAF60CBE1B3E', 1);
INSERT INTO audit_records VALUES (X'01A2F652C62E7707971ED0AAF07868B2', 35, '2027-01-08T17:22:29.543239+00:00', X'BA44B84B9A23409DB643D8F752A872E4', 'person', NULL, 'invitations.accept', '', X'01A2F652C5DF766C8F85F0ADF3ABA4CE', 'membership', X'BA44B84B9A23409DB643D8F752A872E4', X'01A2F652C5EC70CE9ECCA41FA8E6ED59', NULL, 'roles=user', X'1FF3642459213FD0BD1C0CDC54E3DE37149B0BB32DA45E7F3D80EAF60CBE1B3E', X'3C9C8C231237D25506F9A6C49C3679173466DCA27E1BE90FCC5616869EC5340D', 1);
INSERT INTO audit_records VALUES (X'01A2F652C69374439F572DBFFBE98A51', 36, '2027-01-08T17:22:29.641807+00:00', X'BA44B84B9A23409DB643D8F752A872E4', 'person', NULL, 'users.update', '', X'00000000000000000000000000000000', 'user', X'BA44B84B9A23409DB643D8F752A872E4', NULL, NULL, 'field=factors', X'3C9C8C231237D25506F9A6C49C3679173466DCA27E1BE90FCC5616869EC5340D', X'5EC5F08B3EBFE5F0D90685A4C954406673B28EA53E36853A4B19A7EA631FD055', 1);
INSERT INTO audit_records VALUES (X'01A2F652C6B37549AD7DB3E05F07E6A5', 37, '2027-01-08T17:22:29.674075+00:00', X'BA44B84B9A23409DB643D8F752A872E4', 'person', NULL, 'users.update', '', X'00000000000000000000000000000000', 'user', X'BA44B84B9A23409DB643D8F752A872E4', NULL, NULL, 'field=factors', X'5EC5F08B3EBFE5F0D90685A4C954406673B28EA53E36853A4B19A7EA631FD055', X'CFA776BF29504FA99B84BEF479CB697BDCE27E7DDE81755FFF168096054CF060', 1);
INSERT INTO audit_records VALUES (X'01A2F652C6B77185B9C894D3A855E9EF', 38, '2027-01-08T17:22:29.682123+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'organisations.update', '', X'01A2F652C5DF766C8F85F0ADF3ABA4CE', 'organisation', X'01A2F652C5DF766C8F85F0ADF3ABA4CE', NULL, NULL, replace('appearance.colour appearance.time_zone sign_in_policy.password_accounts sign_in_policy.sign_in_factor\nsettings=sign_in_factor is_factor_exception password_accounts is_password_exception minimum_factor minimum_passwords colour time_zone\nsign_in_factor_before=inherit\nsign_in_factor=strong\npassword_accounts_before=inherit\npassword_accounts=refused', '\n', char(10)), X'CFA776BF29504FA99B84BEF479CB697BDCE27E7DDE81755FFF168096054CF060', X'3991BF8415BF55F677C9F7CF247CA2F59BC1F8A0437A1B4BBD3C19B37F685587', 1);
INSERT INTO audit_records VALUES (X'01A2F652C6C676C4981DAC3898D262D0', 39, '2027-01-08T17:22:29.700237+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'organisations.update', '', X'01A2F652C5DF766C8F85F0ADF3ABA4CE', 'organisation', X'01A2F652C5DF766C8F85F0ADF3ABA4CE', NULL, NULL, 'logo', X'3991BF8415BF55F677C9F7CF247CA2F59BC1F8A0437A1B4BBD3C19B37F685587', X'15CED36526BAD5175677013AAADE187B38331A8C4F3AA660BE96F74C35CA7B48', 1);
INSERT INTO audit_records VALUES (X'01A2F652C6D27334AAE720122DF75934', 40, '2027-01-08T17:22:29.710356+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'directories.create', '', X'00000000000000000000000000000000', 'directory', X'01A2F652C6CB72D88E3C136FA90B3DEC', NULL, NULL, '', X'15CED36526BAD5175677013AAADE187B38331A8C4F3AA660BE96F74C35CA7B48', X'A201B8CE53A120D11846CC2864750E523993E158C947313B9A43B767DCDF2C5B', 1);
INSERT INTO audit_records VALUES (X'01A2F652C6D976B286B01292D8CE157D', 41, '2027-01-08T17:22:29.719672+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'invitations.create', '', X'01A2F652C206734C9E9F025EA221D0D5', 'invitation', X'01A2F652C6D870D28EF1572730292DBB', X'01A2F652C6D870D28EF1572730292DBB', NULL, 'roles=user', X'A201B8CE53A120D11846CC2864750E523993E158C947313B9A43B767DCDF2C5B', X'5A30EE86B7A0F8F113E690D8C5CC80D287EBBBF70121790A190D36FAC8BCCC51', 1);
INSERT INTO audit_records VALUES (X'01A2F652C70C73B3A996E729305ACC8F', 42, '2027-01-08T17:22:29.763135+00:00', X'AAC05062CD6B4D3783E6B8F4E41ED0FF', 'person', NULL, 'users.update', '', X'00000000000000000000000000000000', 'user', X'AAC05062CD6B4D3783E6B8F4E41ED0FF', NULL, NULL, 'field=directory_id', X'5A30EE86B7A0F8F113E690D8C5CC80D287EBBBF70121790A190D36FAC8BCCC51', X'9B2189C9E26214231E9EC467175397FF55B0C9CED413BF7BC734C53796B1EB99', 1);
INSERT INTO audit_records VALUES (X'01A2F652C71172AFA6D9567FB0BF7F40', 43, '2027-01-08T17:22:29.771897+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'roles.create', '', X'01A2F652C1F9740B8A0A262A3A4D52C9', 'role', X'01A2F652C70B755194F36E58C113459F', NULL, NULL, replace('key=auditor\npermissions=\ninvitable=false', '\n', char(10)), X'9B2189C9E26214231E9EC467175397FF55B0C9CED413BF7BC734C53796B1EB99', X'2D5E9D1619F80F93687850011094FB259F2C14542B91059AA138C3DAE06C9E13', 1);
INSERT INTO audit_records VALUES (X'01A2F652C71E76528E39E6CC46C0BCAB', 44, '2027-01-08T17:22:29.788739+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'invitations.create', '', X'01A2F652C206734C9E9F025EA221D0D5', 'invitation', X'01A2F652C71D73D8A48EE80E68B4129F', X'01A2F652C71D73D8A48EE80E68B4129F', NULL, replace('roles=user\napplication_roles=auditor', '\n', char(10)), X'2D5E9D1619F80F93687850011094FB259F2C14542B91059AA138C3DAE06C9E13', X'398162ABC7D2981B72C35B5B604442113B11B048504863215AE71B51A079528C', 1);
INSERT INTO audit_records VALUES (X'01A2F652C7A3725388657801F18F32E7', 45, '2027-01-08T17:22:29.923162+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'group_mappings.create', 'ORGANISATION_NOT_FOUND', X'00000000000000000000000000000000', '', NULL, NULL, NULL, '', X'398162ABC7D2981B72C35B5B604442113B11B048504863215AE71B51A079528C', X'19E968E84B00572B87159A4FC81865D8A41D9DFA5ACAF1402418CBE9025C3258', 1);
INSERT INTO audit_records VALUES (X'01A2F652C7B473E9945CF26BBCAAF419', 46, '2027-01-08T17:22:29.936769+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'organisations.create', '', X'01A2F652C7B27178A3B57E994D38192E', 'organisation', X'01A2F652C7B27178A3B57E994D38192E', NULL, NULL, '', X'19E968E84B00572B87159A4FC81865D8A41D9DFA5ACAF1402418CBE9025C3258', X'B4304C26C0EB4DB153718C81539F9971E7178857AB1CB3C5F9E75F8F4CF393B6', 1);
INSERT INTO audit_records VALUES (X'01A2F652C7B67107A945D5F4B50A21DB', 47, '2027-01-08T17:22:29.936769+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'members.create', '', X'01A2F652C7B27178A3B57E994D38192E', 'membership', X'01A0F356CA7C75F690806FDA371D2448', NULL, NULL, 'roles=owner', X'B4304C26C0EB4DB153718C81539F9971E7178857AB1CB3C5F9E75F8F4CF393B6', X'C057AFB35E361091B0633B94FAB426E07D71444DD98085D2F2C8DA834C396AA0', 1);
INSERT INTO audit_records VALUES (X'01A2F652C7B8766B9BF09020D1B82BFD', 48, '2027-01-08T17:22:29.932114+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'directories.update', '', X'00000000000000000000000000000000', 'directory', X'01A2F652C6CB72D88E3C136FA90B3DEC', NULL, NULL, 'field=resource_key', X'C057AFB35E361091B0633B94FAB426E07D71444DD98085D2F2C8DA834C396AA0', X'9B74962B8029CCF793B43774F8E64B4A7CDBD62911C44D819FD917A045CB2C6B', 1);
INSERT INTO audit_records VALUES (X'01A2F652C7C677F299F57DC71BA2B381', 49, '2027-01-08T17:22:29.954663+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'roles.create', '', X'01A2F652C7B27178A3B57E994D38192E', 'role', X'01A2F652C7C2767FA37ABBB0DACEE85A', NULL, NULL, replace('key=clerk\npermissions=organisations.read members.read\ninvitable=false', '\n', char(10)), X'9B74962B8029CCF793B43774F8E64B4A7CDBD62911C44D819FD917A045CB2C6B', X'EB36DBEEEF75796012A287BBF3B96B3F569E3F8C1510091D1397F4B020C0DC77', 1);
INSERT INTO audit_records VALUES (X'01A2F652C7D0756CAFE74D6FF143584A', 50, '2027-01-08T17:22:29.964653+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'applications.create', '', X'01A2F652C7B27178A3B57E994D38192E', 'application', X'01A2F652C7CC7341A8AF08F8466332EE', NULL, NULL, '', X'EB36DBEEEF75796012A287BBF3B96B3F569E3F8C1510091D1397F4B020C0DC77', X'4F4997EB1F6EC62C03FD12C45D3CD6C246CD14B44884D7354EA138EEAF7B748A', 1);
INSERT INTO audit_records VALUES (X'01A2F652C7DC75F3B2088D7F3A91F0DB', 51, '2027-01-08T17:22:29.977726+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'roles.create', '', X'01A2F652C7B27178A3B57E994D38192E', 'role', X'01A2F652C7D977F0808FA7F6C42B4FC5', NULL, NULL, replace('key=editor\npermissions=pages.edit\ninvitable=false', '\n', char(10)), X'4F4997EB1F6EC62C03FD12C45D3CD6C246CD14B44884D7354EA138EEAF7B748A', X'2992EEE9DAC5EBEDFDBEA4A860D05BDD21B57CA1B70A9E3F17B71A1877B47A55', 1);
INSERT INTO audit_records VALUES (X'01A2F652C7F97655AEED6CAD4C9F8E83', 52, '2027-01-08T17:22:30.004893+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'service_accounts.create', '', X'00000000000000000000000000000000', 'service_account', X'01A2F652C7F377118239D1F91B805938', NULL, NULL, '', X'2992EEE9DAC5EBEDFDBEA4A860D05BDD21B57CA1B70A9E3F17B71A1877B47A55', X'3ED3CF2EE1D13A71145881ACD647F971E090D7434D59D45853A4A8DA1D30524D', 1);
INSERT INTO audit_records VALUES (X'01A2F652C806729C9331989BBBE17BDB', 53, '2027-01-08T17:22:30.017734+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'members.create', '', X'01A2F652C7B27178A3B57E994D38192E', 'membership', X'01A2F652C7F377118239D1F91B805938', NULL, NULL, 'roles=clerk', X'3ED3CF2EE1D13A71145881ACD647F971E090D7434D59D45853A4A8DA1D30524D', X'E7F43E1E17E1CD2EDEC05ABB798DA7EBC0498C8C88B8DCF0ABDBEC4BE6A013CA', 1);
INSERT INTO audit_records VALUES (X'01A2F652C81575D0A2D763908B0ADD9A', 54, '2027-01-08T17:22:30.031290+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'group_mappings.create', '', X'01A2F652C7B27178A3B57E994D38192E', 'group_mapping', X'01A2F652C81074FC91603A0138552CB7', NULL, NULL, replace('group=Clerks\nroles=clerk\ngaining=0\nlosing=0', '\n', char(10)), X'E7F43E1E17E1CD2EDEC05ABB798DA7EBC0498C8C88B8DCF0ABDBEC4BE6A013CA', X'784D43D60483ADC176F92472BFEC5E62751D1AA1C1FD262D436E2184011699B0', 1);
INSERT INTO audit_records VALUES (X'01A2F652C81E7321910933D632CC98B8', 55, '2027-01-08T17:22:30.045002+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'invitations.create', '', X'01A2F652C7B27178A3B57E994D38192E', 'invitation', X'01A2F652C81D70E1BF8E3E4BE8CDECAD', X'01A2F652C81D70E1BF8E3E4BE8CDECAD', NULL, 'roles=clerk', X'784D43D60483ADC176F92472BFEC5E62751D1AA1C1FD262D436E2184011699B0', X'028B787D3F499540FFA6E12134A180BB577E1671C42859623AF798D7F003435A', 1);
INSERT INTO audit_records VALUES (X'01A2F652C87777FC88B0102A13AD7A6E', 56, '2027-01-08T17:22:30.126762+00:00', NULL, 'usher', NULL, 'members.create', '', X'01A2F652C7B27178A3B57E994D38192E', 'membership', X'FCF2013D53FC4E9696A5A6686F122E94', NULL, NULL, 'roles=clerk', X'028B787D3F499540FFA6E12134A180BB577E1671C42859623AF798D7F003435A', X'B6B8429BFB523E73BFB849A16214AC939E1F2D3459F1B73FBE13E12B3E4A77C7', 1);
INSERT INTO audit_records VALUES (X'01A2F652C87777FC88B0102B69DBEBB9', 57, '2027-01-08T17:22:30.126762+00:00', NULL, 'usher', NULL, 'members.create', '', X'01A2F652C7B27178A3B57E994D38192E', 'membership', X'FFFC7C6325814391818BDE8C7471FF7D', NULL, NULL, 'roles=clerk', X'B6B8429BFB523E73BFB849A16214AC939E1F2D3459F1B73FBE13E12B3E4A77C7', X'FDA24472F6F9764EC65961123E88947CE2FF588C0D5D4DF62BA91CA30D0DEF07', 1);
INSERT INTO audit_records VALUES (X'01A2F652C87777FC88B0102C95F8CE1F', 58, '2027-01-08T17:22:30.126762+00:00', NULL, 'usher', NULL, 'users.import', '', X'00000000000000000000000000000000', 'user', X'FCF2013D53FC4E9696A5A6686F122E94', NULL, NULL, 'source=old', X'FDA24472F6F9764EC65961123E88947CE2FF588C0D5D4DF62BA91CA30D0DEF07', X'A3ED587FBB42321DE2AEE2D68CC3CA45EB9250FA4BC24CD8A5CFAE73D7CDE8A2', 1);
INSERT INTO audit_records VALUES (X'01A2F652C87777FC88B0102D2EFD54BE', 59, '2027-01-08T17:22:30.126762+00:00', NULL, 'usher', NULL, 'users.import', '', X'00000000000000000000000000000000', 'user', X'FFFC7C6325814391818BDE8C7471FF7D', NULL, NULL, 'source=old', X'A3ED587FBB42321DE2AEE2D68CC3CA45EB9250FA4BC24CD8A5CFAE73D7CDE8A2', X'4B6913AC334527783A504A21D494679984B99C25C1872C4C1E1A0956954D5D65', 1);
INSERT INTO audit_records VALUES (X'01A2F652C9BD731A841531ED0C1A26F0', 60, '2027-01-08T17:22:30.457013+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'directories.update', '', X'00000000000000000000000000000000', 'directory', X'01A2F652C6CB72D88E3C136FA90B3DEC', NULL, NULL, 'field=scim_token', X'4B6913AC334527783A504A21D494679984B99C25C1872C4C1E1A0956954D5D65', X'14B8F9A8DA6056412DB18C4921B1F40482531AF4418CE65DCC7667395D105D22', 1);
INSERT INTO audit_records VALUES (X'01A2F652C9CC72FA848AC0FF95106654', 61, '2027-01-08T17:22:30.466016+00:00', X'01A2F652C6CB72D88E3C136FA90B3DEC', 'service_account', NULL, 'users.provision', '', X'00000000000000000000000000000000', 'user', X'BCAD8773490A4D4C8AF1DEA7C2004DBF', NULL, NULL, 'field=provisioned_by_id', X'14B8F9A8DA6056412DB18C4921B1F40482531AF4418CE65DCC7667395D105D22', X'A09DE6A72A0E2BEB233568D750B36839E27627E9BEB8419457F426C16D4539FC', 1);
INSERT INTO audit_records VALUES (X'01A2F652C9D4701B9B59FC5B4AFC7299', 62, '2027-01-08T17:22:30.475118+00:00', X'01A2F652C6CB72D88E3C136FA90B3DEC', 'service_account', NULL, 'users.provision', '', X'00000000000000000000000000000000', 'user', X'987D3DD67D81407E8C8A094319D0249D', NULL, NULL, 'field=provisioned_by_id', X'A09DE6A72A0E2BEB233568D750B36839E27627E9BEB8419457F426C16D4539FC', X'819B3F22823493F93C1057DE2C83E95DA3895CD8195992BB294E66BF93FD412E', 1);
INSERT INTO audit_records VALUES (X'01A2F652C9DE7732BE7C4B183720F3AB', 63, '2027-01-08T17:22:30.485637+00:00', X'01A2F652C6CB72D88E3C136FA90B3DEC', 'service_account', NULL, 'users.suspend', '', X'00000000000000000000000000000000', 'user', X'987D3DD67D81407E8C8A094319D0249D', NULL, NULL, '', X'819B3F22823493F93C1057DE2C83E95DA3895CD8195992BB294E66BF93FD412E', X'E7883D61230BBFF0E3F03675AB70712621DBB66A8E08FD7F602D200352C0BFDF', 1);
INSERT INTO audit_records VALUES (X'01A2F652C9E074A5AA27C0133CE527DA', 64, '2027-01-08T17:22:30.493210+00:00', X'01A2F652C6CB72D88E3C136FA90B3DEC', 'service_account', NULL, 'groups.create', '', X'00000000000000000000000000000000', 'group', X'01A2F652C9E074A5AA27C012A87541AC', NULL, NULL, replace('added=2\nremoved=0\nadded_ids=987d3dd6-7d81-407e-8c8a-094319d0249d bcad8773-490a-4d4c-8af1-dea7c2004dbf', '\n', char(10)), X'E7883D61230BBFF0E3F03675AB70712621DBB66A8E08FD7F602D200352C0BFDF', X'A9DFF844E7EA59D57DFB65DB135C172B9D693E4862F962F2E7694C0643B73692', 1);
INSERT INTO audit_records VALUES (X'01A2F652C9EC74828AF14F8316E028DA', 65, '2027-01-08T17:22:30.498061+00:00', X'01A2F652C6CB72D88E3C136FA90B3DEC', 'service_account', NULL, 'members.create', '', X'01A2F652C7B27178A3B57E994D38192E', 'membership', X'BCAD8773490A4D4C8AF1DEA7C2004DBF', NULL, NULL, 'roles=clerk', X'A9DFF844E7EA59D57DFB65DB135C172B9D693E4862F962F2E7694C0643B73692', X'878CCBF944E1B2EBD8576978AC4338CA8EBCF0478531F85995BF97745D75B9A1', 1);
INSERT INTO audit_records VALUES (X'01A2F652CDB976F6B91FD8F8C8E662AB', 66, '2027-01-08T17:22:31.477917+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'applications.update', '', X'01A2F652C7B27178A3B57E994D38192E', 'application', X'01A2F652C7CC7341A8AF08F8466332EE', NULL, NULL, replace('callback_hosts access_url\nsettings=callback_hosts access_url', '\n', char(10)), X'878CCBF944E1B2EBD8576978AC4338CA8EBCF0478531F85995BF97745D75B9A1', X'6A39664B29B9D39238E997CB6A17936DE97B0C4DCF93490C66E4725C31D63176', 1);
INSERT INTO audit_records VALUES (X'01A2F652CDD1739EBCF49E0C3A62E69D', 67, '2027-01-08T17:22:31.498663+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'applications.grant_access', '', X'01A2F652C7B27178A3B57E994D38192E', 'application_access', X'FCF2013D53FC4E9696A5A6686F122E94', NULL, NULL, replace('application=01a2f652-c7cc-7341-a8af-08f8466332ee\nroles=editor', '\n', char(10)), X'6A39664B29B9D39238E997CB6A17936DE97B0C4DCF93490C66E4725C31D63176', X'31DB0D3C036504B35F97FB916816F45813E42B4A65DDD0BDC30E1743A2F934E6', 1);
INSERT INTO audit_records VALUES (X'01A2F652CDEC70E28E8733269B4138F3', 68, '2027-01-08T17:22:31.530680+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'invitations.create', '', X'01A0F356CC8572AEBA80EC9DDC03DCD6', 'invitation', X'01A2F652CDEB7251A084E3EA8D77D898', X'01A2F652CDEB7251A084E3EA8D77D898', NULL, 'roles=user', X'31DB0D3C036504B35F97FB916816F45813E42B4A65DDD0BDC30E1743A2F934E6', X'F3EFB0F1A605B166EE61CABF9884592C4A78DEAA1B5D1D908A8C92BC907996E4', 1);
INSERT INTO audit_records VALUES (X'01A2F652CE2B77D7BBA6B5980EBDD23A', 69, '2027-01-08T17:22:31.588553+00:00', X'AEB8D44FC2BB4BFA89318480BCA422FD', 'person', NULL, 'invitations.accept', '', X'01A0F356CC8572AEBA80EC9DDC03DCD6', 'membership', X'AEB8D44FC2BB4BFA89318480BCA422FD', X'01A2F652CDEB7251A084E3EA8D77D898', NULL, 'roles=user', X'F3EFB0F1A605B166EE61CABF9884592C4A78DEAA1B5D1D908A8C92BC907996E4', X'56666B10ACEBB1D25F974CD38D1B34737439325798F961BD90FA81E1B293406D', 1);
INSERT INTO audit_records VALUES (X'01A2F652CE5E76A9B71F3A5FC3D90DCD', 70, '2027-01-08T17:22:31.641422+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'applications.grant_access', '', X'01A0F356CC8572AEBA80EC9DDC03DCD6', 'application_access', X'AEB8D44FC2BB4BFA89318480BCA422FD', NULL, NULL, replace('application=1059d4f8-5e36-87d6-a1da-dbdb90c15833\nroles=chief', '\n', char(10)), X'56666B10ACEBB1D25F974CD38D1B34737439325798F961BD90FA81E1B293406D', X'1937093E61C95406740A71A765729D9B821C9F46E20A015DC5F880CCCCA1CCF0', 1);
INSERT INTO audit_records VALUES (X'01A2F652CE6677F1BBE28447465553A6', 71, '2027-01-08T17:22:31.652416+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'access_reviews.create', '', X'01A0F356CC8572AEBA80EC9DDC03DCD6', 'organisation', X'01A0F356CC8572AEBA80EC9DDC03DCD6', NULL, NULL, 'review=01a2f652-ce65-76f6-88fc-6f9d47dbec07', X'1937093E61C95406740A71A765729D9B821C9F46E20A015DC5F880CCCCA1CCF0', X'97F5C27A70EF976E3C0C84843060B2E713B9C6556FFCD5B667C2C87694B18566', 1);
INSERT INTO audit_records VALUES (X'01A2F652CE9970BC93653BFDD522D043', 72, '2027-01-08T17:22:31.701299+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'access_reviews.decide', '', X'01A0F356CC8572AEBA80EC9DDC03DCD6', 'membership', X'AEB8D44FC2BB4BFA89318480BCA422FD', NULL, NULL, replace('review=01a2f652-ce65-76f6-88fc-6f9d47dbec07\ndecision=keep', '\n', char(10)), X'97F5C27A70EF976E3C0C84843060B2E713B9C6556FFCD5B667C2C87694B18566', X'6916C3CEC46D4C8BBF2D7510798136F1F750B5BD736ADBD99337A3FE007C8361', 1);
INSERT INTO audit_records VALUES (X'01A2F652CE9E707E973B3017025C6CCD', 73, '2027-01-08T17:22:31.709398+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'access_reviews.close', '', X'01A0F356CC8572AEBA80EC9DDC03DCD6', 'organisation', X'01A0F356CC8572AEBA80EC9DDC03DCD6', NULL, NULL, 'review=01a2f652-ce65-76f6-88fc-6f9d47dbec07', X'6916C3CEC46D4C8BBF2D7510798136F1F750B5BD736ADBD99337A3FE007C8361', X'50AE42B990CFD9E3CC39A76D0C163993A85DF7F6408BC0D9F21D261BD0394982', 1);
INSERT INTO audit_records VALUES (X'01A2F652CEB0772CAEC14B0AFFB8040C', 74, '2027-01-08T17:22:31.727281+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'access_reviews.create', '', X'01A0F356CC8572AEBA80EC9DDC03DCD6', 'organisation', X'01A0F356CC8572AEBA80EC9DDC03DCD6', NULL, NULL, 'review=01a2f652-ceb0-772c-aec1-4b0936e844c4', X'50AE42B990CFD9E3CC39A76D0C163993A85DF7F6408BC0D9F21D261BD0394982', X'8554CFC572F4824029CF0B46AA8A94F06C6F030BFA8BD5F18303CECACAA22D2A', 1);
INSERT INTO audit_records VALUES (X'01A2F652CED4722DAF07E6C4153E9481', 75, '2027-01-08T17:22:31.755080+00:00', X'01A2F652C6CB72D88E3C136FA90B3DEC', 'service_account', NULL, 'users.provision', '', X'00000000000000000000000000000000', 'user', X'E0C7A81F78EA4510B71ACA5ACF8C3AC7', NULL, NULL, 'field=provisioned_by_id', X'8554CFC572F4824029CF0B46AA8A94F06C6F030BFA8BD5F18303CECACAA22D2A', X'2249FA49978A078549742E3CA7724460D7797D84443711E4C0CB89044621448B', 1);
INSERT INTO audit_records VALUES (X'01A2F652CEDE71289E105E6EBFF4A6A5', 76, '2027-01-08T17:22:31.766028+00:00', X'01A2F652C6CB72D88E3C136FA90B3DEC', 'service_account', NULL, 'users.suspend', '', X'00000000000000000000000000000000', 'user', X'E0C7A81F78EA4510B71ACA5ACF8C3AC7', NULL, NULL, '', X'2249FA49978A078549742E3CA7724460D7797D84443711E4C0CB89044621448B', X'EB22DF17C5709F0EED8A21E9EA30C5690C58BB975FD349566AF28D79F2359FB4', 1);
INSERT INTO audit_records VALUES (X'01A2F652CEF770EC954B806AE2548567', 77, '2027-01-08T17:22:31.794721+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'service_accounts.create', '', X'00000000000000000000000000000000', 'service_account', X'01A2F652CEF17646BF77B635748C824D', NULL, NULL, replace('added_scopes=permissions.check\nworkload_issuer=kubernetes\nworkload_subject=system:serviceaccount:shop:billing', '\n', char(10)), X'EB22DF17C5709F0EED8A21E9EA30C5690C58BB975FD349566AF28D79F2359FB4', X'5EDA027A5BC6BD4463F4817CDC7F69CCBED8510365C71AFDFE000C472539F5F2', 1);
INSERT INTO audit_records VALUES (X'01A2F652CEFD71A69C3354B357780D04', 78, '2027-01-08T17:22:31.801777+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'organisations.create', '', X'01A2F652CEFB71E6A5D32EBF7E1F46E4', 'organisation', X'01A2F652CEFB71E6A5D32EBF7E1F46E4', NULL, NULL, '', X'5EDA027A5BC6BD4463F4817CDC7F69CCBED8510365C71AFDFE000C472539F5F2', X'94452A13BCB31E9DA01F995CBCD29A1B7AD56BCE24341BD981BDEB461011EF21', 1);
INSERT INTO audit_records VALUES (X'01A2F652CEFF752EB6EC08A5FBA7D198', 79, '2027-01-08T17:22:31.801777+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'members.create', '', X'01A2F652CEFB71E6A5D32EBF7E1F46E4', 'membership', X'01A0F356CA7C75F690806FDA371D2448', NULL, NULL, 'roles=owner', X'94452A13BCB31E9DA01F995CBCD29A1B7AD56BCE24341BD981BDEB461011EF21', X'B42C0701458301B4AB5A0A2E52B2722BC76E744C3C73059468BDF6E3887A1B86', 1);
INSERT INTO audit_records VALUES (X'01A2F652CF0A72F491080F3CC86D02DB', 80, '2027-01-08T17:22:31.812063+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'organisations.archive', '', X'01A2F652CEFB71E6A5D32EBF7E1F46E4', 'organisation', X'01A2F652CEFB71E6A5D32EBF7E1F46E4', NULL, NULL, '', X'B42C0701458301B4AB5A0A2E52B2722BC76E744C3C73059468BDF6E3887A1B86', X'8B3767BF6EBA093D7A039688D27A69AC3B1D2566210E29CFA685C720F76FB5C9', 1);
INSERT INTO audit_records VALUES (X'01A2F652CF217465AFB14FFBE7259B82', 81, '2027-01-08T17:22:31.838249+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'organisations.schedule_deletion', '', X'01A2F652CEFB71E6A5D32EBF7E1F46E4', 'organisation', X'01A2F652CEFB71E6A5D32EBF7E1F46E4', NULL, NULL, 'erase_accounts=true', X'8B3767BF6EBA093D7A039688D27A69AC3B1D2566210E29CFA685C720F76FB5C9', X'5A5248F209C9BBA6BCEFC51B8967F5700B42DA06DE2DB27A8CDA2F863F1EA171', 1);
INSERT INTO audit_records VALUES (X'01A2F652CF2876D2ADD975F2FFA4AB61', 82, '2027-01-08T17:22:31.845490+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'organisations.create', '', X'01A2F652CF267526A7E4B85686FFE2E1', 'organisation', X'01A2F652CF267526A7E4B85686FFE2E1', NULL, NULL, '', X'5A5248F209C9BBA6BCEFC51B8967F5700B42DA06DE2DB27A8CDA2F863F1EA171', X'F0FCBAC2278DF03D634CE9AAAF3BC4A1A3694950268FFCCABEB2C7D385785BDE', 1);
INSERT INTO audit_records VALUES (X'01A2F652CF2A7652A63118BA7A4D62B2', 83, '2027-01-08T17:22:31.845490+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'members.create', '', X'01A2F652CF267526A7E4B85686FFE2E1', 'membership', X'01A0F356CA7C75F690806FDA371D2448', NULL, NULL, 'roles=owner', X'F0FCBAC2278DF03D634CE9AAAF3BC4A1A3694950268FFCCABEB2C7D385785BDE', X'4152EFC39914FBD33F99D529982984E74D30F8F302480F2B64324B4DF0DB8A7C', 1);
INSERT INTO audit_records VALUES (X'01A2F652CF3575DCA0E3DF06A760DBD3', 84, '2027-01-08T17:22:31.856400+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'organisations.create', '', X'01A2F652CF3370ECA61F5F3060D38C89', 'organisation', X'01A2F652CF3370ECA61F5F3060D38C89', NULL, NULL, '', X'4152EFC39914FBD33F99D529982984E74D30F8F302480F2B64324B4DF0DB8A7C', X'4A634F46F548849A91A674CA7618E103048DA396FC6D5E3BB322EAD661433984', 1);
INSERT INTO audit_records VALUES (X'01A2F652CF41728694540EF777173CA8', 85, '2027-01-08T17:22:31.871515+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'invitations.create', '', X'01A2F652CF267526A7E4B85686FFE2E1', 'invitation', X'01A2F652CF4070CAB7CFF9B9AB1F5AD4', X'01A2F652CF4070CAB7CFF9B9AB1F5AD4', NULL, 'roles=owner', X'4A634F46F548849A91A674CA7618E103048DA396FC6D5E3BB322EAD661433984', X'894278333B858A1EF9EC67B304C028943887309C75A264D81AF8263AB558B7C5', 1);
INSERT INTO audit_records VALUES (X'01A2F652CF80755FA753F807D8C0AEB2', 86, '2027-01-08T17:22:31.929367+00:00', X'FA66A0B2BA11427F86BE488CD6020273', 'person', NULL, 'invitations.accept', '', X'01A2F652CF267526A7E4B85686FFE2E1', 'membership', X'FA66A0B2BA11427F86BE488CD6020273', X'01A2F652CF4070CAB7CFF9B9AB1F5AD4', NULL, 'roles=owner', X'894278333B858A1EF9EC67B304C028943887309C75A264D81AF8263AB558B7C5', X'611C6666C76B5F8A94D11D830B9A8E2BFA569273C38C931FE929C1C664D9FF4C', 1);
INSERT INTO audit_records VALUES (X'01A2F652CFB6768B9C9E51DB09561226', 87, '2027-01-08T17:22:31.984801+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'members.update', '', X'01A2F652CF267526A7E4B85686FFE2E1', 'membership', X'FA66A0B2BA11427F86BE488CD6020273', NULL, NULL, replace('changed=attributes\nbefore=owner\nroles=owner', '\n', char(10)), X'611C6666C76B5F8A94D11D830B9A8E2BFA569273C38C931FE929C1C664D9FF4C', X'2F4077637C94E5A254BA8D74E5220440AFDF5CA0CFB4459C14103C5EB3813821', 1);
INSERT INTO audit_records VALUES (X'01A2F652CFC373E39E996948C3684CF0', 88, '2027-01-08T17:22:31.997320+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'organisations.update', '', X'01A2F652CF267526A7E4B85686FFE2E1', 'organisation', X'01A2F652CF267526A7E4B85686FFE2E1', NULL, NULL, replace('attributes reserved_roles\nsettings=reserved_roles attributes\nroles=approver\nbefore=', '\n', char(10)), X'2F4077637C94E5A254BA8D74E5220440AFDF5CA0CFB4459C14103C5EB3813821', X'74E1EA446E0E80A8F0229D427E37B32CDD72C06566775D612A47E7968217A661', 1);
INSERT INTO audit_records VALUES (X'01A2F652CFCB7240994CEF10BED6D07B', 89, '2027-01-08T17:22:32.009101+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'applications.create', '', X'00000000000000000000000000000000', 'application', X'01A2F652CFC972C59F2FA00DE16AD628', NULL, NULL, '', X'74E1EA446E0E80A8F0229D427E37B32CDD72C06566775D612A47E7968217A661', X'3B53A0665015695698873F1B99EF118BD6757900CFCE0294872A770BE5B072FE', 1);
INSERT INTO audit_records VALUES (X'01A2F652CFD2751A8CF6CD0F7833BECF', 90, '2027-01-08T17:22:32.015601+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'roles.create', '', X'00000000000000000000000000000000', 'role', X'01A2F652CFCF73678D4BB4EE85A8AA3D', NULL, NULL, replace('key=head\npermissions=entries.read\ninvitable=false\ngiven_below=true\napplies_below=true', '\n', char(10)), X'3B53A0665015695698873F1B99EF118BD6757900CFCE0294872A770BE5B072FE', X'BAF2FF3A4E5A6AD6012FFBE6CB7446ECD2ABDE386BEC1498E2B4E4369F88BEF5', 1);
INSERT INTO audit_records VALUES (X'01A2F652CFD973EAA8C27AC154F0233D', 91, '2027-01-08T17:22:32.022458+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'applications.book', '', X'01A2F652CF267526A7E4B85686FFE2E1', 'application', X'01A2F652CFC972C59F2FA00DE16AD628', NULL, NULL, '', X'BAF2FF3A4E5A6AD6012FFBE6CB7446ECD2ABDE386BEC1498E2B4E4369F88BEF5', X'26F0B13D47FE4E6D5D8F2EB260E5CB83E2305B7079745F4282969C9B04FF680B', 1);
INSERT INTO audit_records VALUES (X'01A2F652CFE3711E89B5372C027676F7', 92, '2027-01-08T17:22:32.030149+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'applications.grant_access', '', X'01A2F652CF267526A7E4B85686FFE2E1', 'application_access', X'FA66A0B2BA11427F86BE488CD6020273', NULL, NULL, replace('application=01a2f652-cfc9-72c5-9f2f-a00de16ad628\nroles=head', '\n', char(10)), X'26F0B13D47FE4E6D5D8F2EB260E5CB83E2305B7079745F4282969C9B04FF680B', X'C707F675916FE4915463AF2CF196880C38A445298723DE30371EB6F95C17CE94', 1);
INSERT INTO audit_records VALUES (X'01A2F652CFF072E48A88973218C4CF4B', 93, '2027-01-08T17:22:32.044394+00:00', X'FA66A0B2BA11427F86BE488CD6020273', 'person', NULL, 'service_accounts.create', '', X'01A2F652CF267526A7E4B85686FFE2E1', 'service_account', X'01A2F652CFEB7240A1E5527934F7D255', NULL, NULL, '', X'C707F675916FE4915463AF2CF196880C38A445298723DE30371EB6F95C17CE94', X'0CBDF041325B7115C8FE92F9B00CD0F71A5238B54FB7473D0324DF00EFE98B67', 1);
INSERT INTO audit_records VALUES (X'01A2F652CFF675348E10524B28E368FD', 94, '2027-01-08T17:22:32.050549+00:00', X'FA66A0B2BA11427F86BE488CD6020273', 'person', NULL, 'members.create', '', X'01A2F652CF267526A7E4B85686FFE2E1', 'membership', X'01A2F652CFEB7240A1E5527934F7D255', NULL, NULL, 'roles=user', X'0CBDF041325B7115C8FE92F9B00CD0F71A5238B54FB7473D0324DF00EFE98B67', X'B44579F34BBD28BEA4D58F6047C49B1951C45BAF4A7AD31ED5CC44F2746E9E44', 1);
INSERT INTO audit_records VALUES (X'01A2F652D000712CA6D5A85D0B188344', 95, '2027-01-08T17:22:32.059128+00:00', X'FA66A0B2BA11427F86BE488CD6020273', 'person', NULL, 'applications.grant_access', '', X'01A2F652CF267526A7E4B85686FFE2E1', 'application_access', X'01A2F652CFEB7240A1E5527934F7D255', NULL, NULL, replace('application=01a2f652-cfc9-72c5-9f2f-a00de16ad628\nroles=head', '\n', char(10)), X'B44579F34BBD28BEA4D58F6047C49B1951C45BAF4A7AD31ED5CC44F2746E9E44', X'C1B044370D89DD4D6F93106C6B42E6E7667269482A76BB562C259D6D8A1040DA', 1);
INSERT INTO audit_records VALUES (X'01A2F652D009765EA162BCA90B046706', 96, '2027-01-08T17:22:32.070910+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'applications.create', '', X'00000000000000000000000000000000', 'application', X'01A2F652D006778C9BDC155544A0EE47', NULL, NULL, '', X'C1B044370D89DD4D6F93106C6B42E6E7667269482A76BB562C259D6D8A1040DA', X'0F9D3DDC4CB2A1D8BA7552B67488369B179B669A3A846D10D85FDF69C19B3CB8', 1);
INSERT INTO audit_records VALUES (X'01A2F652D0137415A0662AFF76156501', 97, '2027-01-08T17:22:32.078117+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'applications.grant_access', '', X'01A2F652CF267526A7E4B85686FFE2E1', 'application_access', X'FA66A0B2BA11427F86BE488CD6020273', NULL, NULL, replace('application=01a2f652-d006-778c-9bdc-155544a0ee47\nroles=user', '\n', char(10)), X'0F9D3DDC4CB2A1D8BA7552B67488369B179B669A3A846D10D85FDF69C19B3CB8', X'C5BB8E326ACC69CC08BF9292262282360ED3C8699108DD0C680F18946BEC610E', 1);
INSERT INTO audit_records VALUES (X'01A2F652D04D71E88F96A73EF2544B04', 98, '2027-01-08T17:22:32.136272+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'social_providers.create', '', X'00000000000000000000000000000000', 'social_provider', X'01A2F652D047710E99E86469D3840FC2', NULL, NULL, '', X'C5BB8E326ACC69CC08BF9292262282360ED3C8699108DD0C680F18946BEC610E', X'EC64F03F85F01C9C0652FD483A6EE96A096F3A616FC45295FD2740648D167203', 1);
INSERT INTO audit_records VALUES (X'01A2F652D052772E9FF10528453A68DF', 99, '2027-01-08T17:22:32.145172+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'invitations.create', '', X'01A2F652CF3370ECA61F5F3060D38C89', 'invitation', X'01A2F652D051733DBE2414DE7497542C', X'01A2F652D051733DBE2414DE7497542C', NULL, 'roles=user', X'EC64F03F85F01C9C0652FD483A6EE96A096F3A616FC45295FD2740648D167203', X'A992DB3E7FB25E923F92E65E6B72BF5E291E21BB328925C45A0A7A82F49CC695', 1);
INSERT INTO audit_records VALUES (X'01A2F652D088774C95D5F89E2337CA77', 100, '2027-01-08T17:22:32.192086+00:00', X'441C7BF0F55E4116A0C23BD9C5109858', 'person', NULL, 'users.update', '', X'00000000000000000000000000000000', 'user', X'441C7BF0F55E4116A0C23BD9C5109858', NULL, NULL, replace('field=identity_linked\nlinked_identity=01a2f652-d07d-76a8-b9d5-972413ec5782', '\n', char(10)), X'A992DB3E7FB25E923F92E65E6B72BF5E291E21BB328925C45A0A7A82F49CC695', X'BAFBC9A8CA440B7904F279B80A886CFED0AB6B51D1F5F66FE2F023735229A945', 1);
INSERT INTO audit_records VALUES (X'01A2F652D08C7706BC9724A2C774CDF8', 101, '2027-01-08T17:22:32.202732+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'invitations.create', '', X'01A2F652CF3370ECA61F5F3060D38C89', 'invitation', X'01A2F652D08B7210A02E1B9E248F43BF', X'01A2F652D08B7210A02E1B9E248F43BF', NULL, 'roles=user', X'BAFBC9A8CA440B7904F279B80A886CFED0AB6B51D1F5F66FE2F023735229A945', X'DB79C09119EB0FC3D4A0D1333C72B24D4E352C95B76A1E36567AEAA513986DB9', 1);
INSERT INTO audit_records VALUES (X'01A2F652D0C2770CB5CC8D866B29C890', 102, '2027-01-08T17:22:32.255839+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'organisations.create', '', X'01A2F652D0C176A28315FD16C722A868', 'organisation', X'01A2F652D0C176A28315FD16C722A868', NULL, NULL, '', X'DB79C09119EB0FC3D4A0D1333C72B24D4E352C95B76A1E36567AEAA513986DB9', X'9470A0D36B582B0E3696229BECA86ACBB18AA2BE145728AAF22C8B738AC37240', 1);
INSERT INTO audit_records VALUES (X'01A2F652D0C572DBBF2230DCC59B78A0', 103, '2027-01-08T17:22:32.255839+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'members.create', '', X'01A2F652D0C176A28315FD16C722A868', 'membership', X'01A0F356CA7C75F690806FDA371D2448', NULL, NULL, 'roles=owner', X'9470A0D36B582B0E3696229BECA86ACBB18AA2BE145728AAF22C8B738AC37240', X'A675DCE2FAA79232D600A4DCC6D0EFE8A0B09068F424D6060FB403C440C5F1FA', 1);
INSERT INTO audit_records VALUES (X'01A2F652D0D0728EAFEBC039A99A459D', 104, '2027-01-08T17:22:32.271113+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'invitations.create', '', X'01A2F652D0C176A28315FD16C722A868', 'invitation', X'01A2F652D0CF7587811563C1AFE1532E', X'01A2F652D0CF7587811563C1AFE1532E', NULL, 'roles=admin', X'A675DCE2FAA79232D600A4DCC6D0EFE8A0B09068F424D6060FB403C440C5F1FA', X'3627862365B60269F84BF0DFD5E186F131B7FB9964A94817C1B90F10431CD3BF', 1);
INSERT INTO audit_records VALUES (X'01A2F652D110775D8EC65C9E8335D687', 105, '2027-01-08T17:22:32.330284+00:00', X'64A35B7C92C14E06831D7E90A89872E7', 'person', NULL, 'invitations.accept', '', X'01A2F652D0C176A28315FD16C722A868', 'membership', X'64A35B7C92C14E06831D7E90A89872E7', X'01A2F652D0CF7587811563C1AFE1532E', NULL, 'roles=admin', X'3627862365B60269F84BF0DFD5E186F131B7FB9964A94817C1B90F10431CD3BF', X'E86171705889CDC664A96E9E5D7A42138FB90FC3DC7EA5A022D429D6F1376C97', 1);
INSERT INTO audit_records VALUES (X'01A2F652D13F75119F28F99603FBEEDA', 106, '2027-01-08T17:22:32.380299+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'organisations.suspend', '', X'01A2F652D0C176A28315FD16C722A868', 'organisation', X'01A2F652D0C176A28315FD16C722A868', NULL, NULL, '', X'E86171705889CDC664A96E9E5D7A42138FB90FC3DC7EA5A022D429D6F1376C97', X'2A568C4562E1DA9284EFBAFD7964D396BA36A88080231F7DE3E16D80FF5E610E', 1);
INSERT INTO audit_records VALUES (X'01A2F652D14973E8B8D732C86C722639', 107, '2027-01-08T17:22:32.390511+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'organisations.create', '', X'01A2F652D1477566BCA22C4C3C668DAF', 'organisation', X'01A2F652D1477566BCA22C4C3C668DAF', NULL, NULL, '', X'2A568C4562E1DA9284EFBAFD7964D396BA36A88080231F7DE3E16D80FF5E610E', X'BC41E5CD93154A294D92127D03D4C210E4ED99E759217B834B4B608F70BBD945', 1);
INSERT INTO audit_records VALUES (X'01A2F652D14B75D38C470BFDB30332D9', 108, '2027-01-08T17:22:32.390511+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'members.create', '', X'01A2F652D1477566BCA22C4C3C668DAF', 'membership', X'01A0F356CA7C75F690806FDA371D2448', NULL, NULL, 'roles=owner', X'BC41E5CD93154A294D92127D03D4C210E4ED99E759217B834B4B608F70BBD945', X'E44B0F4FCF48B38DE0AA95DA796F332BCA28EEFC65450C53A051F0546B3D4423', 1);
INSERT INTO audit_records VALUES (X'01A2F652D15870D089CB64C9A3FE1B10', 109, '2027-01-08T17:22:32.401036+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'organisations.create', '', X'01A2F652D155741CAB87B0CEEC448A60', 'organisation', X'01A2F652D155741CAB87B0CEEC448A60', NULL, NULL, '', X'E44B0F4FCF48B38DE0AA95DA796F332BCA28EEFC65450C53A051F0546B3D4423', X'E703A365DC56221EB1DCCAC870C8CA41289BE14D428E163F46CC6106D3DADD5F', 1);
INSERT INTO audit_records VALUES (X'01A2F652D1647701AB66AF3DEA562562', 110, '2027-01-08T17:22:32.416411+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'applications.create', '', X'01A2F652D1477566BCA22C4C3C668DAF', 'application', X'01A2F652D16072DF8757C359851BACBE', NULL, NULL, '', X'E703A365DC56221EB1DCCAC870C8CA41289BE14D428E163F46CC6106D3DADD5F', X'6D830700FEDAB0E25C7FE9F002203C8F76059080DD0D1863109224361A98076A', 1);
INSERT INTO audit_records VALUES (X'01A2F652D175770A817FFCE9B221E2FA', 111, '2027-01-08T17:22:32.431759+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'organisations.update', '', X'01A2F652D1477566BCA22C4C3C668DAF', 'organisation', X'01A2F652D1477566BCA22C4C3C668DAF', NULL, NULL, replace('appearance.time_zone\nsettings=time_zone', '\n', char(10)), X'6D830700FEDAB0E25C7FE9F002203C8F76059080DD0D1863109224361A98076A', X'048EF52A118111F3B6AC55FE8D7B55D7323EE4332F293533EA8179E64088404D', 1);
INSERT INTO audit_records VALUES (X'01A2F652D18875D4AF2F211EBCE6000B', 112, '2027-01-08T17:22:32.448506+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'invitations.create', '', X'01A2F652D1477566BCA22C4C3C668DAF', 'invitation', X'01A2F652D1877109855AC0BEA633CEA5', X'01A2F652D1877109855AC0BEA633CEA5', NULL, 'roles=user', X'048EF52A118111F3B6AC55FE8D7B55D7323EE4332F293533EA8179E64088404D', X'83FAC8E77156EEBD1B6679DDD2BFF09F4D1E0BBF82BFCDE39EA798B2D720EE6D', 1);
INSERT INTO audit_records VALUES (X'01A2F652D1D976089F476BD8EE06B813', 113, '2027-01-08T17:22:32.531518+00:00', X'D8F963E7D26649E8BF921C1BD049043C', 'person', NULL, 'invitations.accept', '', X'01A2F652D1477566BCA22C4C3C668DAF', 'membership', X'D8F963E7D26649E8BF921C1BD049043C', X'01A2F652D1877109855AC0BEA633CEA5', NULL, 'roles=user', X'83FAC8E77156EEBD1B6679DDD2BFF09F4D1E0BBF82BFCDE39EA798B2D720EE6D', X'36051238CDAA63762644B32F5E1A5143AE9AFE637D03940430DCD1FEB8F7A171', 1);
INSERT INTO audit_records VALUES (X'01A2F652D20B70ADAE62BCB08E1FDF9D', 114, '2027-01-08T17:22:32.585955+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'invitations.create', '', X'01A2F652D1477566BCA22C4C3C668DAF', 'invitation', X'01A2F652D20A74EA9E83D20EA9C9876E', X'01A2F652D20A74EA9E83D20EA9C9876E', NULL, 'roles=user', X'36051238CDAA63762644B32F5E1A5143AE9AFE637D03940430DCD1FEB8F7A171', X'D9AE862283291484BA08E82976F7D5296B54DC277195966DF468460E8AAEB63E', 1);
INSERT INTO audit_records VALUES (X'01A2F652D2487453ACC6E068522137DA', 115, '2027-01-08T17:22:32.643+00:00', X'53A5BA1FBC7742E4B8F879523872915A', 'person', NULL, 'invitations.accept', '', X'01A2F652D1477566BCA22C4C3C668DAF', 'membership', X'53A5BA1FBC7742E4B8F879523872915A', X'01A2F652D20A74EA9E83D20EA9C9876E', NULL, 'roles=user', X'D9AE862283291484BA08E82976F7D5296B54DC277195966DF468460E8AAEB63E', X'DB47BCBCD03E8933E248DFBD99C509CC7F8374C0177BDBB7E742DC7724CC6CA7', 1);
INSERT INTO audit_records VALUES (X'01A2F652D27971F1A05EDE2DD319E8E8', 116, '2027-01-08T17:22:32.696222+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'invitations.create', '', X'01A2F652D1477566BCA22C4C3C668DAF', 'invitation', X'01A2F652D27872AEA02555B099879DBD', X'01A2F652D27872AEA02555B099879DBD', NULL, 'roles=user', X'DB47BCBCD03E8933E248DFBD99C509CC7F8374C0177BDBB7E742DC7724CC6CA7', X'A8CE278D55744E3AAC8989F683872AB627BC9EBD7389CCAE580FB4E09CFAC478', 1);
INSERT INTO audit_records VALUES (X'01A2F652D2B674299E667D9BE04590DD', 117, '2027-01-08T17:22:32.752826+00:00', X'50A5C4FC8124467685517B5464BE660A', 'person', NULL, 'invitations.accept', '', X'01A2F652D1477566BCA22C4C3C668DAF', 'membership', X'50A5C4FC8124467685517B5464BE660A', X'01A2F652D27872AEA02555B099879DBD', NULL, 'roles=user', X'A8CE278D55744E3AAC8989F683872AB627BC9EBD7389CCAE580FB4E09CFAC478', X'98D6ED0E2FF284C169F0E226694577DEFDD2AAB6FCEA5AF990A1BA003EB59F93', 1);
INSERT INTO audit_records VALUES (X'01A2F652D2E677FB84B81A002A2700AA', 118, '2027-01-08T17:22:32.805160+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'invitations.create', '', X'01A2F652D1477566BCA22C4C3C668DAF', 'invitation', X'01A2F652D2E5769A9DA71DA2E7028897', X'01A2F652D2E5769A9DA71DA2E7028897', NULL, 'roles=user', X'98D6ED0E2FF284C169F0E226694577DEFDD2AAB6FCEA5AF990A1BA003EB59F93', X'29D72AF811698123D12FB4FA8408FCC3E8117EF28BB7368FFD436D1966056EF8', 1);
INSERT INTO audit_records VALUES (X'01A2F652D32475FA9450E57B27B56905', 119, '2027-01-08T17:22:32.862613+00:00', X'114E5290A73E43118C140A5DDF4EEB53', 'person', NULL, 'invitations.accept', '', X'01A2F652D1477566BCA22C4C3C668DAF', 'membership', X'114E5290A73E43118C140A5DDF4EEB53', X'01A2F652D2E5769A9DA71DA2E7028897', NULL, 'roles=user', X'29D72AF811698123D12FB4FA8408FCC3E8117EF28BB7368FFD436D1966056EF8', X'B7159DC7B9F32AB1AD5838A0233CDA2CD2852FC06704DA99D211C5BF077B1DE1', 1);
INSERT INTO audit_records VALUES (X'01A2F652D35672DAA77CF3FCF3222A31', 120, '2027-01-08T17:22:32.917183+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'invitations.create', '', X'01A2F652D1477566BCA22C4C3C668DAF', 'invitation', X'01A2F652D35575238318745EEAE83581', X'01A2F652D35575238318745EEAE83581', NULL, 'roles=user', X'B7159DC7B9F32AB1AD5838A0233CDA2CD2852FC06704DA99D211C5BF077B1DE1', X'EA2C5BED4E892C43CB77C7F5F8C51EE0B8308A6E8F9CD1C8235BE89A1B6AA84D', 1);
INSERT INTO audit_records VALUES (X'01A2F652D39571318462C8F52C5BB771', 121, '2027-01-08T17:22:32.975929+00:00', X'7A8EECECB8B4499994E38115737E806E', 'person', NULL, 'invitations.accept', '', X'01A2F652D1477566BCA22C4C3C668DAF', 'membership', X'7A8EECECB8B4499994E38115737E806E', X'01A2F652D35575238318745EEAE83581', NULL, 'roles=user', X'EA2C5BED4E892C43CB77C7F5F8C51EE0B8308A6E8F9CD1C8235BE89A1B6AA84D', X'623D02E83E3A824AC4B1DF252F8AB3965A46F3B0D92C2038ACD2EB8DDC2F9EDB', 1);
INSERT INTO audit_records VALUES (X'01A2F652D418768DB0D57EE1F6731420', 122, '2027-01-08T17:22:33.102459+00:00', X'7A8EECECB8B4499994E38115737E806E', 'person', NULL, 'users.change_email', '', X'00000000000000000000000000000000', 'user', X'7A8EECECB8B4499994E38115737E806E', NULL, NULL, 'field=email', X'623D02E83E3A824AC4B1DF252F8AB3965A46F3B0D92C2038ACD2EB8DDC2F9EDB', X'7AF333452C1278ABD6425D8A83F3C4BD27C99A0AEA8F721F4E2BCD8C302E7561', 1);
INSERT INTO audit_records VALUES (X'01A2F652D43077C7B8266171D440C867', 123, '2027-01-08T17:22:33.128681+00:00', NULL, 'usher', NULL, 'users.update', '', X'00000000000000000000000000000000', 'user', X'7A8EECECB8B4499994E38115737E806E', NULL, NULL, replace('field=must_change_password\nfield=email_dispute', '\n', char(10)), X'7AF333452C1278ABD6425D8A83F3C4BD27C99A0AEA8F721F4E2BCD8C302E7561', X'50668C75A26F6A7DEEEA758DD8912BB48B3561F37E726C46F8325E9685D0F037', 1);
INSERT INTO audit_records VALUES (X'01A2F652D45B778CAE3EFE7C5AA147B6', 124, '2027-01-08T17:22:33.175018+00:00', NULL, 'usher', NULL, 'users.import', '', X'00000000000000000000000000000000', 'user', X'6506504FEC9C4968AF9116DF07043FC1', NULL, NULL, 'source=old', X'50668C75A26F6A7DEEEA758DD8912BB48B3561F37E726C46F8325E9685D0F037', X'62EC244331B6AB5C61CA2EE3D6D15801494A0956ABD2B981CD3A32EEE8123D4D', 1);
INSERT INTO audit_records VALUES (X'01A2F652D47672198A1AEF33B42F8F10', 125, '2027-01-08T17:22:33.201700+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'directories.create', '', X'00000000000000000000000000000000', 'directory', X'01A2F652D46F70D89CC612BBAF3AB6D2', NULL, NULL, '', X'62EC244331B6AB5C61CA2EE3D6D15801494A0956ABD2B981CD3A32EEE8123D4D', X'B249969FAD4A32668C13E0858CCDF835606FAAAC052D0AD56D7606F1343757D9', 1);
INSERT INTO audit_records VALUES (X'01A2F652D47B7043A9C634576045B7C9', 126, '2027-01-08T17:22:33.208541+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'directories.update', '', X'00000000000000000000000000000000', 'directory', X'01A2F652D46F70D89CC612BBAF3AB6D2', NULL, NULL, 'field=scim_token', X'B249969FAD4A32668C13E0858CCDF835606FAAAC052D0AD56D7606F1343757D9', X'A5492173A9FE4C58E07C66F2F845DB3D69804A5B384DF5DA8781C4DD254A1C50', 1);
INSERT INTO audit_records VALUES (X'01A2F652D486749C99B212FB79BA4158', 127, '2027-01-08T17:22:33.215028+00:00', X'01A2F652D46F70D89CC612BBAF3AB6D2', 'service_account', NULL, 'users.provision', '', X'00000000000000000000000000000000', 'user', X'D8F963E7D26649E8BF921C1BD049043C', NULL, NULL, 'field=provisioned_by_id', X'A5492173A9FE4C58E07C66F2F845DB3D69804A5B384DF5DA8781C4DD254A1C50', X'4F9055207748CEDC2BEEDE8D4E2A2620D34E91D485171BD6451F1BF1740DAFF9', 1);
INSERT INTO audit_records VALUES (X'01A2F652D4B476D580E1728ED19A586E', 128, '2027-01-08T17:22:33.258327+00:00', X'01A2F652D46F70D89CC612BBAF3AB6D2', 'service_account', NULL, 'users.provision', '', X'00000000000000000000000000000000', 'user', X'84FF6F867B6C456A8B633C937DD5ED01', NULL, NULL, 'field=provisioned_by_id', X'4F9055207748CEDC2BEEDE8D4E2A2620D34E91D485171BD6451F1BF1740DAFF9', X'D3E74B91151B9BE4174AD28EB6E91F7A3AE2C72AA34BB3661552B6F755DE414C', 1);
INSERT INTO audit_records VALUES (X'01A2F652D4C27648909FA4CD56A21C54', 129, '2027-01-08T17:22:33.275380+00:00', X'01A2F652D46F70D89CC612BBAF3AB6D2', 'service_account', NULL, 'users.provision', '', X'00000000000000000000000000000000', 'user', X'114E5290A73E43118C140A5DDF4EEB53', NULL, NULL, 'field=provisioned_by_id', X'D3E74B91151B9BE4174AD28EB6E91F7A3AE2C72AA34BB3661552B6F755DE414C', X'6DA9D2CAD598DCEF4A65FF54132546910B92564927A37E267D377E14867500B5', 1);
INSERT INTO audit_records VALUES (X'01A2F652D4D377E4B091043DC02A3949', 130, '2027-01-08T17:22:33.290832+00:00', X'01A2F652D46F70D89CC612BBAF3AB6D2', 'service_account', NULL, 'users.provision', '', X'00000000000000000000000000000000', 'user', X'2000652582A840478BDA194FD4F32EE4', NULL, NULL, 'field=provisioned_by_id', X'6DA9D2CAD598DCEF4A65FF54132546910B92564927A37E267D377E14867500B5', X'D4EB42D08035867792691E75BC2A626BD71B663C58897994F604C63F3F67F25D', 1);
INSERT INTO audit_records VALUES (X'01A2F652D4DF77AFA24A5F7AA94F6D9C', 131, '2027-01-08T17:22:33.303365+00:00', X'01A2F652D46F70D89CC612BBAF3AB6D2', 'service_account', NULL, 'users.suspend', '', X'00000000000000000000000000000000', 'user', X'2000652582A840478BDA194FD4F32EE4', NULL, NULL, '', X'D4EB42D08035867792691E75BC2A626BD71B663C58897994F604C63F3F67F25D', X'4DDF6187C01E27822D6EF8B4B5E8854C46F994D6BD5B6CC494F418E5CFFB08A2', 1);
INSERT INTO audit_records VALUES (X'01A2F652D4F975489EB3C9E0E97F0164', 132, '2027-01-08T17:22:33.327655+00:00', X'01A2F652D46F70D89CC612BBAF3AB6D2', 'service_account', NULL, 'users.provision', '', X'00000000000000000000000000000000', 'user', X'967F5D9D54924F1D8C667ADF3FC29028', NULL, NULL, 'field=provisioned_by_id', X'4DDF6187C01E27822D6EF8B4B5E8854C46F994D6BD5B6CC494F418E5CFFB08A2', X'A26776B34617A15B4260458DE030C8953EF6BB84DC1A89CDEBAFC783BA2BFBBB', 1);
INSERT INTO audit_records VALUES (X'01A2F652D50276588678168BB1D7CC5E', 133, '2027-01-08T17:22:33.338416+00:00', X'01A2F652D46F70D89CC612BBAF3AB6D2', 'service_account', NULL, 'users.suspend', '', X'00000000000000000000000000000000', 'user', X'967F5D9D54924F1D8C667ADF3FC29028', NULL, NULL, '', X'A26776B34617A15B4260458DE030C8953EF6BB84DC1A89CDEBAFC783BA2BFBBB', X'84FA9CA93B39ACAB1AFA766BDA4C2D9998677155A3D1F0F5C2E031E96080D239', 1);
INSERT INTO audit_records VALUES (X'01A2F652D512712A99D6CA2338D3C858', 134, '2027-01-08T17:22:33.355453+00:00', X'01A2F652D46F70D89CC612BBAF3AB6D2', 'service_account', NULL, 'users.resume', '', X'00000000000000000000000000000000', 'user', X'967F5D9D54924F1D8C667ADF3FC29028', NULL, NULL, '', X'84FA9CA93B39ACAB1AFA766BDA4C2D9998677155A3D1F0F5C2E031E96080D239', X'80358EA96C3DB8D6E115AB8F0B61CEF645F9BBBA5E083024C46C6D460E3A68BD', 1);
INSERT INTO audit_records VALUES (X'01A2F652D53676B7BA86DEF17F45490E', 135, '2027-01-08T17:22:33.397714+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'invitations.create', '', X'01A2F652D155741CAB87B0CEEC448A60', 'invitation', X'01A2F652D53676B7BA86DEEFA452EA93', X'01A2F652D53676B7BA86DEEFA452EA93', NULL, 'roles=user', X'80358EA96C3DB8D6E115AB8F0B61CEF645F9BBBA5E083024C46C6D460E3A68BD', X'8D411AF7A0CB6AC78FAA9C29E5AE5484290818063CDD084FDC0AE609A86CEA77', 1);
INSERT INTO audit_records VALUES (X'01A2F652D67A74F3BFF8712F2033B399', 136, '2027-01-08T17:22:33.716279+00:00', X'969A5522EA7544AEB140F711A9CB7CD5', 'person', NULL, 'invitations.accept', '', X'01A2F652D155741CAB87B0CEEC448A60', 'membership', X'969A5522EA7544AEB140F711A9CB7CD5', X'01A2F652D53676B7BA86DEEFA452EA93', NULL, 'roles=user', X'8D411AF7A0CB6AC78FAA9C29E5AE5484290818063CDD084FDC0AE609A86CEA77', X'D2ECD848FAA50DDD21D8FD921064750D5686F38B3CD62B26D5676CD84966ACA0', 1);
INSERT INTO audit_records VALUES (X'01A2F652D6B0756CAF338957938F9CBE', 137, '2027-01-08T17:22:33.770097+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'applications.grant_access', '', X'01A2F652D155741CAB87B0CEEC448A60', 'application_access', X'969A5522EA7544AEB140F711A9CB7CD5', NULL, NULL, replace('application=01a2f652-d160-72df-8757-c359851bacbe\nroles=user', '\n', char(10)), X'D2ECD848FAA50DDD21D8FD921064750D5686F38B3CD62B26D5676CD84966ACA0', X'227E829F3F1D1C79887F4FDDA37569EBCEECC20CB507D1DF3D4BA62ABDFC1073', 1);
INSERT INTO audit_records VALUES (X'01A2F652D71A711DB72F68735EAF64E6', 138, '2027-01-08T17:22:33.873668+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'members.update', '', X'01A2F652D155741CAB87B0CEEC448A60', 'membership', X'969A5522EA7544AEB140F711A9CB7CD5', NULL, NULL, replace('changed=expires_at\nbefore=user\nroles=user\nexpires_at=2040-01-16T07:59:59+00:00', '\n', char(10)), X'227E829F3F1D1C79887F4FDDA37569EBCEECC20CB507D1DF3D4BA62ABDFC1073', X'FD897A1C0FCED3B3C54E235323413EA595C8C3BD9A10D4A1CA28DD86565DFDB2', 1);
INSERT INTO audit_records VALUES (X'01A2F652D72673CC9F83B86DCC3011EE', 139, '2027-01-08T17:22:33.893680+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'invitations.create', '', X'01A2F652D155741CAB87B0CEEC448A60', 'invitation', X'01A2F652D72673CC9F83B86B82071B6F', X'01A2F652D72673CC9F83B86B82071B6F', NULL, 'roles=user', X'FD897A1C0FCED3B3C54E235323413EA595C8C3BD9A10D4A1CA28DD86565DFDB2', X'1CA9B2932FA9765D67DC7B853404DF5E997A6E4E9D103EEA3FFFAD9A6E560CE0', 1);
INSERT INTO audit_records VALUES (X'01A2F652D74473B68AA5088F87FB8E28', 140, '2027-01-08T17:22:33.920642+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'invitations.update', '', X'01A2F652D155741CAB87B0CEEC448A60', 'invitation', X'01A2F652D72673CC9F83B86B82071B6F', X'01A2F652D72673CC9F83B86B82071B6F', NULL, replace('changed=membership_valid_from membership_expires_at\nroles=user', '\n', char(10)), X'1CA9B2932FA9765D67DC7B853404DF5E997A6E4E9D103EEA3FFFAD9A6E560CE0', X'4DD2AF76289AC51BE416F0E25A44A9262AB8DD4B1DF5087F366AA8E98591CAD1', 1);
INSERT INTO audit_records VALUES (X'01A2F652D75074A1AE9FA7CA3EAF0987', 141, '2027-01-08T17:22:33.933701+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'organisations.update', '', X'01A2F652D1477566BCA22C4C3C668DAF', 'organisation', X'01A2F652D1477566BCA22C4C3C668DAF', NULL, NULL, replace('invitation_policy.default_application_id\nsettings=default_application_id', '\n', char(10)), X'4DD2AF76289AC51BE416F0E25A44A9262AB8DD4B1DF5087F366AA8E98591CAD1', X'9E8ABF7469251DD20027ADBB0AEA90199A2ECD89D86CD80E787A28B07A025D50', 1);
INSERT INTO audit_records VALUES (X'01A2F652D75C753C8B83477E06521C53', 142, '2027-01-08T17:22:33.943354+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'join_links.create', '', X'01A2F652D1477566BCA22C4C3C668DAF', 'join_link', X'01A2F652D75B77C48E9CD1EE338055D3', NULL, NULL, replace('roles=user\napplication=01a2f652-d160-72df-8757-c359851bacbe', '\n', char(10)), X'9E8ABF7469251DD20027ADBB0AEA90199A2ECD89D86CD80E787A28B07A025D50', X'DE786A787A4C2776DD262F5AD61E813B06B063FF8FCB7CB41F5E55866F8523EE', 1);
INSERT INTO audit_records VALUES (X'01A2F652D77B709A8D2F204FB586DD9D', 143, '2027-01-08T17:22:33.973880+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'invitations.create', '', X'01A2F652D1477566BCA22C4C3C668DAF', 'invitation', X'01A2F652D77A73E98B76012AEA9FBE5A', X'01A2F652D77A73E98B76012AEA9FBE5A', NULL, replace('roles=user\njoin_link=01a2f652-d75b-77c4-8e9c-d1ee338055d3', '\n', char(10)), X'DE786A787A4C2776DD262F5AD61E813B06B063FF8FCB7CB41F5E55866F8523EE', X'FF6C98B0C8F2E2C9C6CE3CBD4AC279058B306D337F009966638511D8CFAC66DD', 1);
INSERT INTO audit_records VALUES (X'01A2F652D8A7746EB224B0E764983C7E', 144, '2027-01-08T17:22:34.275163+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'service_accounts.create', '', X'00000000000000000000000000000000', 'service_account', X'01A2F652D8A27353B3C857F27FB137EC', NULL, NULL, 'added_scopes=deliveries.read operations.manage templates.read', X'FF6C98B0C8F2E2C9C6CE3CBD4AC279058B306D337F009966638511D8CFAC66DD', X'B49B22D40A60FCE36143DF0F09A709EF3B7985CE9569EE516BC129CA3C77C1C3', 1);
INSERT INTO audit_records VALUES (X'01A2F652D8BC7685A3D0ED59DC7D3F7D', 145, '2027-01-08T17:22:34.296240+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'templates.update', '', X'01A2F652C1F9740B8A0A262A3A4D52C9', 'template', NULL, NULL, NULL, replace('template=invitation-new-user\nlanguage=en\nversion=1', '\n', char(10)), X'B49B22D40A60FCE36143DF0F09A709EF3B7985CE9569EE516BC129CA3C77C1C3', X'B173D9E67A268614B6CB6273F6278D8BBB3A3D869E32F1616718E76A605C1DCB', 1);
INSERT INTO audit_records VALUES (X'01A2F652D8D67051A7AF6BBC727947A6', 146, '2027-01-08T17:22:34.320823+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'senders.update', '', X'01A2F652C1F9740B8A0A262A3A4D52C9', 'sender', NULL, NULL, NULL, 'version=1', X'B173D9E67A268614B6CB6273F6278D8BBB3A3D869E32F1616718E76A605C1DCB', X'D96B53EBA3A43EDABCBD660A963B7875617599118A6CD9C365E22AF5C70A6999', 1);
INSERT INTO audit_records VALUES (X'01A2F652D8E2747D84D922D3FA2FD233', 147, '2027-01-08T17:22:34.334228+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'suppressions.create', '', X'00000000000000000000000000000000', 'suppression', X'01A2F652D8DD701BB89B94AA0542429D', NULL, NULL, 'suppression_reason=manual', X'D96B53EBA3A43EDABCBD660A963B7875617599118A6CD9C365E22AF5C70A6999', X'376BDD75A6719E2BC5D2F11A45F47F962C8ACF9FEE6E7CF31C4466687A7A26FA', 1);
INSERT INTO audit_records VALUES (X'01A2F652D8E8713BAFCD4FF98E59F10A', 148, '2027-01-08T17:22:34.343436+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'invitations.create', '', X'01A2F652C206734C9E9F025EA221D0D5', 'invitation', X'01A2F652D8E7762F9982530026DA4B97', X'01A2F652D8E7762F9982530026DA4B97', NULL, 'roles=teacher', X'376BDD75A6719E2BC5D2F11A45F47F962C8ACF9FEE6E7CF31C4466687A7A26FA', X'5FFCFAE21E06590C42C5000B544826B84BCE4E059C042952497D1B0340A5B85A', 1);
INSERT INTO audit_records VALUES (X'01A2F652D90375ABB43B0F29964DA380', 149, '2027-01-08T17:22:34.370105+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'invitations.create', '', X'01A2F652C206734C9E9F025EA221D0D5', 'invitation', X'01A2F652D902746380394C9A62E8F41F', X'01A2F652D902746380394C9A62E8F41F', NULL, 'roles=teacher', X'5FFCFAE21E06590C42C5000B544826B84BCE4E059C042952497D1B0340A5B85A', X'3A1BD4878AB7F10D23360B1282C995B3FA01025BA81A49D97A106F7F1F23211E', 1);
INSERT INTO audit_records VALUES (X'01A2F652DC0E73B88275AB500284B3CB', NULL, '2027-01-08T17:22:35.147733+00:00', X'01A0F356CA7C75F690806FDA371D2448', 'person', NULL, 'invitations.create', '', X'01A2F652C206734C9E9F025EA221D0D5', 'invitation', X'01A2F652DC0C77C686CB844888DACF28', X'01A2F652DC0C77C686CB844888DACF28', NULL, 'roles=teacher', NULL, NULL, 1);
INSERT INTO audit_chain VALUES (1, 149, X'3A1BD4878AB7F10D23360B1282C995B3FA01025BA81A49D97A106F7F1F23211E');
INSERT INTO migrations VALUES (replace('-- Events on their way to the bus.\nCREATE TABLE outbox (\n    id uuid NOT NULL PRIMARY KEY,\n    routing_key text NOT NULL,\n    subject uuid NOT NULL,\n    payload bytea NOT NULL,\n    traceparent text,\n    created_at timestamptz NOT NULL,\n    available_at timestamptz NOT NULL,\n    attempts integer NOT NULL,\n    dead text,\n    must_arrive boolean NOT NULL,\n    queue text,\n    source text,\n    last_error text NOT NULL\n);\nCREATE INDEX outbox_due ON outbox (available_at, id) WHERE dead IS NULL;\n-- Since when the oldest waits.\nCREATE INDEX outbox_oldest ON outbox (created_at) WHERE dead IS NULL;\n\n-- Events that a consumer has handled.\nCREATE TABLE inbox (\n    consumer text NOT NULL,\n    event_id uuid NOT NULL,\n    handled_at timestamptz NOT NULL,\n    PRIMARY KEY (consumer, event_id)\n);\nCREATE INDEX inbox_handled_at ON inbox (handled_at);\n\n-- How often a consumer has tried an event.\nCREATE TABLE attempts (\n    consumer text NOT NULL,\n    event_id uuid NOT NULL,\n    attempts integer NOT NULL,\n    is_given_up boolean NOT NULL,\n    last_error text NOT NULL,\n    created_at timestamptz NOT NULL,\n    updated_at timestamptz NOT NULL,\n    PRIMARY KEY (consumer, event_id)\n);\nCREATE INDEX attempts_updated_at ON attempts (updated_at);\n\n-- Requests and their answers, for whoever repeats one.\nCREATE TABLE requests (\n    caller uuid NOT NULL,\n    request_id uuid NOT NULL,\n    method text NOT NULL,\n    fingerprint bytea NOT NULL,\n    answer bytea,\n    created_at timestamptz NOT NULL,\n    PRIMARY KEY (caller, request_id)\n);\nCREATE INDEX requests_created_at ON requests (created_at);\n\nCREATE INDEX outbox_ahead ON outbox (subject) WHERE dead IS NULL AND attempts = 0;\n\n-- The tree, with the platform at its top.\nCREATE TABLE organisations (\n    id uuid NOT NULL PRIMARY KEY,\n    parent_id uuid REFERENCES organisations (id),\n    depth integer NOT NULL,\n    root_id uuid NOT NULL,\n    display_name varchar(200) NOT NULL,\n    search_name bytea NOT NULL,\n    -- Its identifier in another system. It may be empty.\n    external_id varchar(64) NOT NULL DEFAULT '''',\n    archived_by uuid,\n    allowed_domains text NOT NULL DEFAULT '''',\n    approval_required boolean NOT NULL DEFAULT false,\n    default_role varchar(64) NOT NULL DEFAULT '''',\n    existing_account varchar(16) NOT NULL DEFAULT ''inherit'',\n    version integer NOT NULL,\n    created_at timestamptz NOT NULL,\n    updated_at timestamptz NOT NULL\n);\n-- The children of a node, page by page: by age and by name.\nCREATE INDEX organisations_parent ON organisations (parent_id, id);\nCREATE INDEX organisations_name ON organisations (parent_id, search_name, id);\n-- Across the tree.\nCREATE INDEX organisations_by_name ON organisations (search_name, id);\nCREATE UNIQUE INDEX organisations_external_id ON organisations (root_id, external_id)\n    WHERE external_id <> '''';\n\nCREATE TABLE organisation_ancestors (\n    organisation_id uuid NOT NULL REFERENCES organisations (id),\n    ancestor_id uuid NOT NULL,\n    distance integer NOT NULL,\n    PRIMARY KEY (organisation_id, ancestor_id)\n);\n-- The subtree of a node.\nCREATE INDEX organisation_ancestors_ancestor ON organisation_ancestors (ancestor_id, organisation_id);\n\n-- The words of their names and external identifiers, to search by.\nCREATE TABLE organisation_words (\n    word bytea NOT NULL,\n    organisation_id uuid NOT NULL REFERENCES organisations (id) ON DELETE CASCADE,\n    PRIMARY KEY (word, organisation_id)\n);\nCREATE INDEX organisation_words_organisation ON organisation_words (organisation_id);\n\n-- What the identity service owns, copied so that a list of members is one query.\nCREATE TABLE people (\n    user_id uuid NOT NULL PRIMARY KEY,\n    email varchar(254) NOT NULL,\n    search_email bytea NOT NULL,\n    display_name varchar(200) NOT NULL,\n    -- The time at which the identity service had this name and address. An older copy never replaces a newer one.\n    as_of timestamptz NOT NULL,\n    is_suspended boolean NOT NULL DEFAULT false,\n    -- The time of the account change that is_suspended comes from. Access tokens say nothing about it.\n    suspension_as_of timestamptz\n);\nCREATE INDEX people_email ON people (email);\nCREATE INDEX people_search_email ON people (search_email);\n\n-- The words of their names, to search by.\nCREATE TABLE person_words (\n    word bytea NOT NULL,\n    user_id uuid NOT NULL REFERENCES people (user_id) ON DELETE CASCADE,\n    PRIMARY KEY (word, user_id)\n);\nCREATE INDEX person_words_user ON person_words (user_id);\n\nCREATE TABLE roles (\n    id uuid NOT NULL PRIMARY KEY,\n    owner_id uuid NOT NULL,\n    is_application_role boolean NOT NULL,\n    key varchar(64) NOT NULL,\n    folded_key varchar(64) NOT NULL,\n    display_name varchar(200) NOT NULL,\n    permissions bigint NOT NULL,\n    -- Permissions that an application has defined for its own role, separated by spaces.\n    application_permissions text NOT NULL DEFAULT '''',\n    invitable boolean NOT NULL,\n    version integer NOT NULL,\n    created_at timestamptz NOT NULL,\n    updated_at timestamptz NOT NULL\n);\nCREATE UNIQUE INDEX roles_key ON roles (owner_id, folded_key);\nCREATE INDEX roles_owner ON roles (owner_id, id);\n\nCREATE TABLE memberships (\n    subject_id uuid NOT NULL,\n    organisation_id uuid NOT NULL REFERENCES organisations (id),\n    id uuid NOT NULL,\n    search_name bytea NOT NULL,\n    state varchar(16) NOT NULL DEFAULT ''active'',\n    -- The account itself is suspended, at the identity service.\n    is_account_suspended boolean NOT NULL DEFAULT false,\n    is_service_account boolean NOT NULL DEFAULT false,\n    valid_from timestamptz,\n    expires_at timestamptz,\n    next_change_at timestamptz,\n    version integer NOT NULL DEFAULT 1,\n    created_at timestamptz NOT NULL,\n    -- It serves the list of a subject''s memberships, too. With an index of its own for that PostgreSQL\n    -- looked for one membership there, and read all that the subject has.\n    PRIMARY KEY (subject_id, organisation_id)\n);\n-- The members of an organisation, page by page: by age and by name.\nCREATE UNIQUE INDEX memberships_organisation ON memberships (organisation_id, id);\nCREATE INDEX memberships_name ON memberships (organisation_id, search_name, id);\n-- The few who are suspended, and those whose time is not without bounds.\nCREATE INDEX memberships_suspended ON memberships (organisation_id, id)\n    WHERE state = ''suspended'' OR is_account_suspended;\nCREATE INDEX memberships_suspended_name ON memberships (organisation_id, search_name, id)\n    WHERE state = ''suspended'' OR is_account_suspended;\nCREATE INDEX memberships_bounded ON memberships (organisation_id, id) WHERE next_change_at IS NOT NULL;\nCREATE INDEX memberships_bounded_name ON memberships (organisation_id, search_name, id)\n    WHERE next_change_at IS NOT NULL;\nCREATE INDEX memberships_due ON memberships (next_change_at) WHERE next_change_at IS NOT NULL;\n\nCREATE TABLE membership_roles (\n    subject_id uuid NOT NULL,\n    organisation_id uuid NOT NULL,\n    -- A role is not deleted while it is held.\n    role_id uuid NOT NULL REFERENCES roles (id) ON DELETE RESTRICT,\n    PRIMARY KEY (subject_id, organisation_id, role_id),\n    FOREIGN KEY (subject_id, organisation_id)\n        REFERENCES memberships (subject_id, organisation_id) ON DELETE CASCADE\n);\n-- Who holds a role, at one organisation or at all.\nCREATE INDEX membership_roles_holders ON membership_roles (role_id, organisation_id);\n\nCREATE TABLE applications (\n    id uuid NOT NULL PRIMARY KEY,\n    organisation_id uuid NOT NULL REFERENCES organisations (id),\n    display_name varchar(200) NOT NULL,\n    redirect_urls text NOT NULL,\n    callback_hosts text NOT NULL,\n    default_role_id uuid NOT NULL REFERENCES roles (id),\n    assign_on_invite boolean NOT NULL,\n    secret_generation integer NOT NULL,\n    -- How the application signs people in with OpenID Connect.\n    is_public boolean NOT NULL,\n    is_open boolean NOT NULL,\n    is_organisation_needed boolean NOT NULL,\n    logout_urls text NOT NULL,\n    initiate_login_url text NOT NULL,\n    backchannel_logout_url text NOT NULL,\n    id_token_algorithm varchar(8) NOT NULL,\n    scopes text NOT NULL,\n    client_secret_hash bytea,\n    earlier_client_secret_hash bytea,\n    earlier_client_secret_expires_at timestamptz,\n    version integer NOT NULL,\n    created_at timestamptz NOT NULL,\n    updated_at timestamptz NOT NULL\n);\nCREATE INDEX applications_organisation ON applications (organisation_id, id);\n\nCREATE TABLE application_access (\n    subject_id uuid NOT NULL,\n    organisation_id uuid NOT NULL,\n    application_id uuid NOT NULL REFERENCES applications (id) ON DELETE CASCADE,\n    role_id uuid NOT NULL REFERENCES roles (id) ON DELETE RESTRICT,\n    created_at timestamptz NOT NULL,\n    PRIMARY KEY (subject_id, organisation_id, application_id, role_id),\n    -- Whoever leaves an organisation leaves its applications.\n    FOREIGN KEY (subject_id, organisation_id)\n        REFERENCES memberships (subject_id, organisation_id) ON DELETE CASCADE\n);\nCREATE INDEX application_access_users\n    ON application_access (application_id, organisation_id, subject_id);\nCREATE INDEX application_access_role ON application_access (role_id);\n\nCREATE TABLE invitations (\n    id uuid NOT NULL PRIMARY KEY,\n    organisation_id uuid NOT NULL REFERENCES organisations (id),\n    email varchar(254) NOT NULL,\n    display_name varchar(200) NOT NULL,\n    first_name varchar(200) NOT NULL DEFAULT '''',\n    last_name varchar(200) NOT NULL DEFAULT '''',\n    search_name bytea NOT NULL,\n    institution varchar(200) NOT NULL DEFAULT '''',\n    locale varchar(35) NOT NULL,\n    roles text NOT NULL,\n    application_id uuid,\n    membership_valid_from timestamptz,\n    membership_expires_at timestamptz,\n    personal_message text NOT NULL DEFAULT '''',\n    source_id varchar(200) NOT NULL DEFAULT '''',\n    callback_url text NOT NULL DEFAULT '''',\n    inviter_id uuid NOT NULL,\n    inviter_kind varchar(16) NOT NULL,\n    invitee_id uuid NOT NULL,\n    state varchar(16) NOT NULL,\n    issue integer NOT NULL,\n    access_request_id uuid,\n    -- How its newest mail fares.\n    delivery_state varchar(16),\n    delivery_reason varchar(64) NOT NULL DEFAULT '''',\n    delivery_changed_at timestamptz,\n    delivery_version integer NOT NULL DEFAULT 0,\n    version integer NOT NULL DEFAULT 1,\n    remind_at timestamptz,\n    expires_at timestamptz NOT NULL,\n    created_at timestamptz NOT NULL,\n    updated_at timestamptz NOT NULL,\n    deleted_at timestamptz\n);\n-- At most one pending invitation for an organisation and address.\nCREATE UNIQUE INDEX invitations_one_pending ON invitations (organisation_id, email)\n    WHERE state = ''pending'';\nCREATE INDEX invitations_expiry ON invitations (expires_at) WHERE state = ''pending'';\nCREATE INDEX invitations_reminder ON invitations (remind_at) WHERE state = ''pending'';\n-- Each list begins where what it looks for lies, instead of reading past what others have.\nCREATE INDEX invitations_organisation ON invitations (organisation_id, id);\nCREATE INDEX invitations_email ON invitations (organisation_id, email, id);\nCREATE INDEX invitations_inviter ON invitations (inviter_id, id);\nCREATE INDEX invitations_invitee ON invitations (invitee_id, id);\nCREATE INDEX invitations_waiting ON invitations (organisation_id, id) WHERE state = ''pending'';\nCREATE INDEX invitations_name ON invitations (organisation_id, search_name, id)\n    WHERE state = ''pending'';\nCREATE INDEX invitations_settled ON invitations (organisation_id, state, id) WHERE state <> ''pending'';\n-- The rarer comes first: in a subtree, too, what has a source is found by it.\nCREATE INDEX invitations_source ON invitations (source_id, organisation_id, id) WHERE source_id <> '''';\nCREATE INDEX invitations_application ON invitations (application_id, organisation_id, id)\n    WHERE application_id IS NOT NULL;\n-- Those for which nobody was reached are few, and looked for.\nCREATE INDEX invitations_undelivered ON invitations (organisation_id, delivery_state, id)\n    WHERE delivery_state <> ''queued'' AND delivery_state <> ''sent'';\n\n-- The words of the invitee''s name, and the whole address.\nCREATE TABLE invitation_words (\n    organisation_id uuid NOT NULL,\n    word bytea NOT NULL,\n    invitation_id uuid NOT NULL REFERENCES invitations (id) ON DELETE CASCADE,\n    PRIMARY KEY (organisation_id, word, invitation_id)\n);\nCREATE INDEX invitation_words_invitation ON invitation_words (invitation_id);\n\n-- Files with people to invite. They are deleted after 30 days.\nCREATE TABLE invitation_imports (\n    id uuid NOT NULL PRIMARY KEY,\n    organisation_id uuid NOT NULL REFERENCES organisations (id),\n    file_name varchar(200) NOT NULL,\n    state varchar(16) NOT NULL,\n    stop_reason varchar(64) NOT NULL,\n    inviter_id uuid NOT NULL,\n    inviter_kind varchar(16) NOT NULL,\n    ignored_columns text NOT NULL,\n    unchecked_rows integer NOT NULL,\n    invitable_rows integer NOT NULL,\n    invited_rows integer NOT NULL,\n    existing_rows integer NOT NULL,\n    differing_rows integer NOT NULL,\n    refused_rows integer NOT NULL,\n    -- The number of batches that were begun, and when the next one is due.\n    batches integer NOT NULL,\n    next_batch_at timestamptz,\n    paused_until timestamptz,\n    created_at timestamptz NOT NULL,\n    expires_at timestamptz NOT NULL\n);\nCREATE INDEX invitation_imports_organisation ON invitation_imports (organisation_id, id);\nCREATE INDEX invitation_imports_due ON invitation_imports (next_batch_at) WHERE next_batch_at IS NOT NULL;\nCREATE INDEX invitation_imports_expiry ON invitation_imports (expires_at);\n\nCREATE TABLE invitation_import_rows (\n    id uuid NOT NULL PRIMARY KEY,\n    import_id uuid NOT NULL REFERENCES invitation_imports (id) ON DELETE CASCADE,\n    line integer NOT NULL,\n    email text NOT NULL,\n    display_name text NOT NULL,\n    -- The invitation that the row describes, as a protobuf message.\n    content bytea NOT NULL,\n    state varchar(16) NOT NULL,\n    invitation_id uuid,\n    reason varchar(64) NOT NULL,\n    wrong_column varchar(32) NOT NULL,\n    message text NOT NULL\n);\nCREATE INDEX invitation_import_rows_file ON invitation_import_rows (import_id, id);\nCREATE INDEX invitation_import_rows_state ON invitation_import_rows (import_id, state, id);\n\nCREATE TABLE access_requests (\n    id uuid NOT NULL PRIMARY KEY,\n    organisation_id uuid NOT NULL REFERENCES organisations (id),\n    requester_id uuid NOT NULL,\n    -- Who asked for it, if it was not the requester.\n    proposed_by uuid,\n    roles text NOT NULL,\n    application_id uuid,\n    invitation_id uuid,\n    target varchar(128) NOT NULL,\n    reason text NOT NULL,\n    state varchar(16) NOT NULL,\n    overdue boolean NOT NULL,\n    no_approvers boolean NOT NULL,\n    decided_by uuid,\n    decision_reason text NOT NULL,\n    created_at timestamptz NOT NULL,\n    remind_at timestamptz NOT NULL,\n    due_at timestamptz NOT NULL,\n    expires_at timestamptz NOT NULL,\n    decided_at timestamptz,\n    next_change_at timestamptz\n);\n-- Nobody asks twice for the same at the same time.\nCREATE UNIQUE INDEX access_requests_one_pending\n    ON access_requests (requester_id, organisation_id, target) WHERE state = ''pending'';\nCREATE INDEX access_requests_organisation ON access_requests (organisation_id, id);\nCREATE INDEX access_requests_pending ON access_requests (organisation_id, id)\n    WHERE next_change_at IS NOT NULL;\nCREATE INDEX access_requests_requester ON access_requests (requester_id, id);\nCREATE INDEX access_requests_application ON access_requests (application_id, id)\n    WHERE application_id IS NOT NULL;\nCREATE INDEX access_requests_due ON access_requests (next_change_at) WHERE next_change_at IS NOT NULL;\n\n-- The history. It refers to nothing, so that it outlives what it tells of.\nCREATE TABLE audit_records (\n    id uuid NOT NULL PRIMARY KEY,\n    sequence bigint,\n    at timestamptz NOT NULL,\n    actor_id uuid,\n    actor_kind varchar(16) NOT NULL,\n    on_behalf_of uuid,\n    action varchar(64) NOT NULL,\n    refusal varchar(64) NOT NULL,\n    organisation_id uuid,\n    target_kind varchar(32) NOT NULL,\n    target_id uuid,\n    invitation_id uuid,\n    access_request_id uuid,\n    details text NOT NULL,\n    previous_hash bytea,\n    hash bytea\n);\nCREATE UNIQUE INDEX audit_records_chain ON audit_records (sequence);\nCREATE INDEX audit_records_waiting ON audit_records (id) WHERE sequence IS NULL;\nCREATE INDEX audit_records_organisation ON audit_records (organisation_id, id);\nCREATE INDEX audit_records_actor ON audit_records (actor_id, id);\nCREATE INDEX audit_records_target ON audit_records (target_id, id);\nCREATE INDEX audit_records_invitation ON audit_records (invitation_id, id);\nCREATE INDEX audit_records_access_request ON audit_records (access_request_id, id)\n    WHERE access_request_id IS NOT NULL;\nCREATE INDEX audit_records_refused ON audit_records (id) WHERE refusal <> '''';\n\n-- The head of the history''s chain of hashes: one row.\nCREATE TABLE audit_chain (\n    id integer NOT NULL PRIMARY KEY,\n    sequence bigint NOT NULL,\n    hash bytea NOT NULL\n);\n', '\n', char(10)));
INSERT INTO logos VALUES (X'01A2F652C6C572E8BC82161DDF85BDDC', X'89504E470D0A1A0A0000000D4948445200000060000000600103000000D856E57B00000006504C5445FFFFFF0B5D4BB78C879E000001644944415478DA9DD4416EDB400C05D027C640BC08502FB3AB6F12E726B9897D341DA137A88FA0A510A8FA5D8C6CC5699B041D40C07CF17FCE901C92FF5D4FF3BABF4F86D5905C4D5D92F42BABF10A8FF0B08017B85BBE46EF7A45D79487559F0C14DB66D952EC1AD850EC71A2A88B72F193647E4A725217CF1C94BA80BDB2C17CC66EFD0F753993ADB2C33460A3EC57D23BCD01E388EED642920CF74972BAD574304C7078E7ED2D2838CFB0FF80B6813EB0FB37AD25976392E196B65DF7DB822C35FAE05098397F8136317C8136327E421B313061FCC4DB0D3833434DAB61C941D7AFB4BEF6819AE1E111CE8DB6DBACCFDD318E495F819313FA5A1EF84BE31D33DF27C353D25C3FB656507AF614CD32F7744DF43DBF92E467267CCBB246D5F2D272F42EB86B4083726DCAB3920BE8DD5D1BCCB3BAF49F504B0599A9A54E4C94CBA923C56B033F96AB2F9EDD5D9BF7D9124492E96FF3E075D1FF39436EA7CBCDDCF97CFD065FD4A57F02AB8C0A0000000049454E44AE426082');
INSERT INTO directories VALUES (X'01A2F652C6CB72D88E3C136FA90B3DEC', 3, 'staff.example', 'Entra', NULL, 0, NULL);
INSERT INTO directories VALUES (X'01A2F652D46F70D89CC612BBAF3AB6D2', 2, 'campus.example', 'Campus', NULL, 0, NULL);
INSERT INTO formats VALUES (2, replace('-- Each column has a constant default or none, so no row is rewritten. The table is locked for a moment.\n\n-- True if the organisations below can see and use the application.\nALTER TABLE applications ADD COLUMN for_organisations_below boolean NOT NULL DEFAULT true;\n\n-- The form of an application''s tokens, and the application that its access tokens are for. Null means itself.\nALTER TABLE applications ADD COLUMN has_id_token_claims boolean NOT NULL DEFAULT false;\nALTER TABLE applications ADD COLUMN has_jwt_access_tokens boolean NOT NULL DEFAULT false;\nALTER TABLE applications ADD COLUMN api_application_id uuid;\n\n-- True if everybody can create an account on the sign-in page of the application.\nALTER TABLE applications ADD COLUMN has_registration boolean NOT NULL DEFAULT false;\n\n-- The keys of the roles in its application that an invitation offers.\nALTER TABLE invitations ADD COLUMN application_roles text NOT NULL DEFAULT '''';\n\n-- The fields that invitations must have, and the text for links that do not work.\nALTER TABLE organisations ADD COLUMN required_fields varchar(64) NOT NULL DEFAULT '''';\nALTER TABLE organisations ADD COLUMN help_text text NOT NULL DEFAULT '''';\n\n-- True if the organisations below can give this role of an application. Null means: only while it is the default\n-- role.\nALTER TABLE roles ADD COLUMN given_below boolean;\n\n-- The invitations whose newest mail has not gone out. Building the index locks the table for writing: about a second\n-- for a million invitations.\nCREATE INDEX invitations_unsent ON invitations (updated_at) WHERE state = ''pending'' AND delivery_state = ''queued'';\n\n-- The parts of an uploaded file that were left out: the first lines without a person, their number, and the first\n-- unknown languages.\nALTER TABLE invitation_imports ADD COLUMN skipped_lines text NOT NULL DEFAULT '''';\nALTER TABLE invitation_imports ADD COLUMN skipped_line_count integer NOT NULL DEFAULT 0;\nALTER TABLE invitation_imports ADD COLUMN unknown_languages text NOT NULL DEFAULT '''';\n\n-- The keys of the roles that a checked row gives, and true if a person must confirm them.\nALTER TABLE invitation_import_rows ADD COLUMN roles text NOT NULL DEFAULT '''';\nALTER TABLE invitation_import_rows ADD COLUMN needs_confirmation boolean NOT NULL DEFAULT false;\n\n-- The name of the row''s organisation. Empty for the organisation of the import.\nALTER TABLE invitation_import_rows ADD COLUMN organisation_name text NOT NULL DEFAULT '''';\n\n-- The look of an organisation, and the hours for which its links work. Empty texts and 0 are inherited.\nALTER TABLE organisations ADD COLUMN colour varchar(7) NOT NULL DEFAULT '''';\nALTER TABLE organisations ADD COLUMN time_zone varchar(64) NOT NULL DEFAULT '''';\nALTER TABLE organisations ADD COLUMN logo_id uuid;\nALTER TABLE organisations ADD COLUMN life_hours integer NOT NULL DEFAULT 0;\n\n-- Each new logo has a new identifier, so that browsers can keep it.\nCREATE TABLE logos (\n    id uuid NOT NULL PRIMARY KEY,\n    png bytea NOT NULL\n);\n\n-- Memberships that somebody has removed. They are kept for a day, so that the removal can be undone.\nCREATE TABLE removals (\n    subject_id uuid NOT NULL,\n    organisation_id uuid NOT NULL,\n    state varchar(16) NOT NULL,\n    is_service_account boolean NOT NULL,\n    roles text NOT NULL,\n    application_roles text NOT NULL,\n    valid_from timestamptz,\n    expires_at timestamptz,\n    joined_at timestamptz NOT NULL,\n    removed_by uuid NOT NULL,\n    removed_at timestamptz NOT NULL,\n    PRIMARY KEY (subject_id, organisation_id)\n);\n\n-- The rules for sign-in, as levels: 0 inherits, 1 is the loosest. An exception may be looser than the inherited rule.\nALTER TABLE organisations ADD COLUMN sign_in_factor integer NOT NULL DEFAULT 0;\nALTER TABLE organisations ADD COLUMN is_factor_exception boolean NOT NULL DEFAULT false;\nALTER TABLE organisations ADD COLUMN phone_number integer NOT NULL DEFAULT 0;\nALTER TABLE organisations ADD COLUMN is_phone_exception boolean NOT NULL DEFAULT false;\n\n-- E.164; empty if the inviter has named none.\nALTER TABLE invitations ADD COLUMN phone varchar(16) NOT NULL DEFAULT '''';\n\n-- The rule for password accounts, as a level like those for sign-in.\nALTER TABLE organisations ADD COLUMN password_accounts integer NOT NULL DEFAULT 0;\nALTER TABLE organisations ADD COLUMN is_password_exception boolean NOT NULL DEFAULT false;\n\n-- True if people of a directory can create an account. It is false while everybody can.\nALTER TABLE applications ADD COLUMN has_directory_registration boolean NOT NULL DEFAULT false;\n\n-- A copy of the domains of the identity service''s directories, separated by spaces. A deleted directory has none.\nCREATE TABLE directories (\n    id uuid NOT NULL PRIMARY KEY,\n    version integer NOT NULL,\n    domains text NOT NULL\n);\n\n-- The URL that is called when the access of people has changed; empty for none.\nALTER TABLE applications ADD COLUMN access_url text NOT NULL DEFAULT '''';\n', '\n', char(10)), '0.6.0+00d4fbc', 1);
INSERT INTO formats VALUES (3, replace('-- Each column has a constant default or none, so no row is rewritten. Altered tables are locked, also for reading,\n-- until the indexes at the end are built: about three seconds for a million members.\n\n-- True if the person was added without being asked, by a caller who managed none of their organisations.\nALTER TABLE memberships ADD COLUMN lacks_consent boolean NOT NULL DEFAULT false;\nALTER TABLE removals ADD COLUMN lacks_consent boolean NOT NULL DEFAULT false;\n\n-- The levels of the sign-in policy that a manager from above has set. 0 if none is known to have done so.\nALTER TABLE organisations ADD COLUMN minimum_factor integer NOT NULL DEFAULT 0;\nALTER TABLE organisations ADD COLUMN minimum_phone integer NOT NULL DEFAULT 0;\nALTER TABLE organisations ADD COLUMN minimum_passwords integer NOT NULL DEFAULT 0;\n\n-- The last time at which the registration was closed. Earlier sign-ups no longer count as consent.\nALTER TABLE applications ADD COLUMN registration_closed_at timestamptz;\n\n-- Removed applications, until their last access callback is delivered or dead-lettered.\nCREATE TABLE removed_applications (\n    id uuid NOT NULL PRIMARY KEY,\n    organisation_id uuid NOT NULL,\n    access_url text NOT NULL,\n    secret_generation integer NOT NULL,\n    chosen_callback_secret bytea,\n    removed_at timestamptz NOT NULL\n);\n\n-- The event that asked for the mail of an issue, and the next time to reconcile a mail that is still queued.\nALTER TABLE invitations ADD COLUMN mail_event_id uuid;\nALTER TABLE invitations ADD COLUMN mail_event_issue integer NOT NULL DEFAULT 0;\nALTER TABLE invitations ADD COLUMN reconcile_at timestamptz;\n\n-- The names of a role that refuses a row, and of the organisation that alone can grant it.\nALTER TABLE invitation_import_rows ADD COLUMN reserved_role text NOT NULL DEFAULT '''';\nALTER TABLE invitation_import_rows ADD COLUMN reserved_for text NOT NULL DEFAULT '''';\n\n-- The notices about an imported file, and the time zone in which the days of a row were read.\nALTER TABLE invitation_imports ADD COLUMN notices bytea;\nALTER TABLE invitation_import_rows ADD COLUMN time_zone text NOT NULL DEFAULT '''';\n\n-- True if replies to invitation emails go to the inviter.\nALTER TABLE organisations ADD COLUMN reply_to_inviter boolean NOT NULL DEFAULT false;\n\n-- The day of a person''s last sign-in, the day since which sign-ins would be known, and whether they have MFA. A timer\n-- reads them from the identity service, the oldest copy first. Building the index locks the table for writing.\nALTER TABLE people ADD COLUMN last_sign_in_on timestamptz;\nALTER TABLE people ADD COLUMN observed_since timestamptz;\nALTER TABLE people ADD COLUMN has_mfa boolean;\nALTER TABLE people ADD COLUMN sign_in_as_of timestamptz NOT NULL DEFAULT ''1970-01-01T00:00:00+00:00'';\nCREATE INDEX people_sign_in_as_of ON people (sign_in_as_of);\n\n-- The last results of each application''s webhooks, for metrics and `usher doctor`. A row outlives its application.\nCREATE TABLE webhook_endpoints (\n    application_id uuid NOT NULL,\n    queue text NOT NULL,\n    root_id uuid NOT NULL,\n    attempted_at timestamptz NOT NULL,\n    delivered_at timestamptz,\n    failing_since timestamptz,\n    error text NOT NULL,\n    PRIMARY KEY (application_id, queue)\n);\n\n-- True for the words of earlier releases, which a timer replaces.\nALTER TABLE person_words ADD COLUMN is_stale boolean NOT NULL DEFAULT true;\nCREATE INDEX person_words_stale ON person_words (user_id) WHERE is_stale;\nALTER TABLE organisation_words ADD COLUMN is_stale boolean NOT NULL DEFAULT true;\nCREATE INDEX organisation_words_stale ON organisation_words (organisation_id) WHERE is_stale;\nALTER TABLE invitation_words ADD COLUMN is_stale boolean NOT NULL DEFAULT true;\nCREATE INDEX invitation_words_stale ON invitation_words (invitation_id) WHERE is_stale;\n\n-- The order by last name. A timer sets the keys that earlier releases leave out, and clears those of names that they\n-- erase.\nALTER TABLE memberships ADD COLUMN last_name_key bytea NOT NULL DEFAULT '''';\nCREATE INDEX memberships_last_name ON memberships (organisation_id, last_name_key, id);\nCREATE INDEX memberships_stale ON memberships (id) WHERE (length(last_name_key) = 0) <> (length(search_name) = 0);\nALTER TABLE invitations ADD COLUMN last_name_key bytea NOT NULL DEFAULT '''';\nCREATE INDEX invitations_last_name ON invitations (organisation_id, last_name_key, id) WHERE state = ''pending'';\nCREATE INDEX invitations_stale ON invitations (id) WHERE (length(last_name_key) = 0) <> (length(search_name) = 0);\n\n-- The webhooks whose last attempt has failed, each with its event. A row outlives its application.\nCREATE TABLE failed_callbacks (\n    id uuid NOT NULL PRIMARY KEY,\n    application_id uuid NOT NULL,\n    kind text NOT NULL,\n    user_id uuid,\n    invitation_id uuid,\n    queue text NOT NULL,\n    routing_key text NOT NULL,\n    payload bytea NOT NULL,\n    attempts integer NOT NULL,\n    error text NOT NULL,\n    created_at timestamptz NOT NULL,\n    failed_at timestamptz NOT NULL,\n    is_resent boolean NOT NULL DEFAULT false\n);\nCREATE INDEX failed_callbacks_application ON failed_callbacks (application_id, id);\nCREATE INDEX failed_callbacks_failed_at ON failed_callbacks (failed_at);\n\n-- The time of a membership''s last change. Null until this release has changed it.\nALTER TABLE memberships ADD COLUMN updated_at timestamptz;\n\n-- The change feed. Its queue has a file for each engine, because the engine numbers its rows.\nCREATE TABLE feed_entries (\n    sequence bigint NOT NULL PRIMARY KEY,\n    at timestamptz NOT NULL,\n    kind varchar(32) NOT NULL,\n    organisation_id uuid NOT NULL,\n    subject_id uuid,\n    resource_id uuid,\n    left_id uuid,\n    needs_listing boolean NOT NULL,\n    is_gone boolean NOT NULL,\n    directory_id uuid\n);\n\n-- True if creators of sub-organisations may give them their first external identifier.\nALTER TABLE organisations ADD COLUMN delegates_external_ids boolean NOT NULL DEFAULT false;\nCREATE INDEX organisations_by_external_id ON organisations (external_id) WHERE external_id <> '''';\n\n-- The roots that service accounts have created for customers, each with the invitation of its first owner.\nCREATE TABLE onboardings (\n    organisation_id uuid NOT NULL PRIMARY KEY REFERENCES organisations (id),\n    account_id uuid NOT NULL,\n    invitation_id uuid NOT NULL,\n    has_had_owner boolean NOT NULL\n);\n\n-- The keys by which `usher apply` finds what it has created or adopted.\nCREATE TABLE resource_keys (\n    kind text NOT NULL,\n    key text NOT NULL,\n    resource_id uuid NOT NULL,\n    PRIMARY KEY (kind, key)\n);\nCREATE UNIQUE INDEX resource_keys_resource ON resource_keys (resource_id);\n\n-- A chosen webhook signing secret, encrypted with the first derived one.\nALTER TABLE applications ADD COLUMN chosen_callback_secret bytea;\n\n-- True for an imported person who has not confirmed their address.\nALTER TABLE people ADD COLUMN is_email_unverified boolean NOT NULL DEFAULT false;\n\n-- The `sub` that imported people had in other systems, and the system whose values an application gets.\nCREATE TABLE former_subjects (\n    subject text NOT NULL,\n    source text NOT NULL,\n    user_id uuid NOT NULL,\n    erased_at timestamptz,\n    PRIMARY KEY (subject, source)\n);\nCREATE UNIQUE INDEX former_subjects_user ON former_subjects (user_id, source);\nCREATE INDEX former_subjects_erased ON former_subjects (erased_at) WHERE erased_at IS NOT NULL;\nALTER TABLE applications ADD COLUMN subject_source text NOT NULL DEFAULT '''';\nALTER TABLE removed_applications ADD COLUMN subject_source text NOT NULL DEFAULT '''';\n-- What imports have granted and defined, so that a second run does not bring back what was removed since.\nCREATE TABLE imported_memberships (\n    subject_id uuid NOT NULL,\n    organisation_id uuid NOT NULL,\n    roles text NOT NULL,\n    PRIMARY KEY (subject_id, organisation_id)\n);\nCREATE TABLE imported_roles (\n    owner_id uuid NOT NULL,\n    folded_key text NOT NULL,\n    PRIMARY KEY (owner_id, folded_key)\n);\n\n-- SCIM: the directory that has provisioned a person, and the roles that its groups have granted.\nALTER TABLE people ADD COLUMN provisioned_by uuid;\nALTER TABLE people ADD COLUMN is_deactivated boolean NOT NULL DEFAULT false;\nCREATE INDEX people_provisioned ON people (provisioned_by) WHERE provisioned_by IS NOT NULL;\nALTER TABLE membership_roles ADD COLUMN is_from_group boolean NOT NULL DEFAULT false;\nALTER TABLE application_access ADD COLUMN is_from_group boolean NOT NULL DEFAULT false;\nALTER TABLE directories ADD COLUMN display_name text NOT NULL DEFAULT '''';\nALTER TABLE directories ADD COLUMN mass_removal_at timestamptz;\nALTER TABLE directories ADD COLUMN mass_removal_people integer NOT NULL DEFAULT 0;\n\nCREATE TABLE directory_groups (\n    id uuid NOT NULL PRIMARY KEY,\n    directory_id uuid NOT NULL,\n    display_name text NOT NULL,\n    folded_name text NOT NULL,\n    external_id text NOT NULL,\n    member_count integer NOT NULL,\n    created_at timestamptz NOT NULL,\n    updated_at timestamptz NOT NULL\n);\nCREATE UNIQUE INDEX directory_groups_name ON directory_groups (directory_id, folded_name);\nCREATE TABLE group_members (\n    group_id uuid NOT NULL REFERENCES directory_groups (id) ON DELETE CASCADE,\n    user_id uuid NOT NULL,\n    PRIMARY KEY (user_id, group_id)\n);\nCREATE INDEX group_members_of_group ON group_members (group_id, user_id);\n\nCREATE TABLE group_mappings (\n    id uuid NOT NULL PRIMARY KEY,\n    directory_id uuid NOT NULL,\n    group_name text NOT NULL,\n    folded_name text NOT NULL,\n    group_id uuid REFERENCES directory_groups (id) ON DELETE SET NULL,\n    organisation_id uuid NOT NULL REFERENCES organisations (id),\n    roles text NOT NULL,\n    version integer NOT NULL\n);\nCREATE INDEX group_mappings_of_directory ON group_mappings (directory_id, id);\nCREATE INDEX group_mappings_of_group ON group_mappings (group_id);\nCREATE TABLE mapped_applications (\n    mapping_id uuid NOT NULL REFERENCES group_mappings (id) ON DELETE CASCADE,\n    application_id uuid NOT NULL REFERENCES applications (id) ON DELETE CASCADE,\n    roles text NOT NULL,\n    PRIMARY KEY (mapping_id, application_id)\n);\nCREATE TABLE group_mapping_changes (\n    id uuid NOT NULL PRIMARY KEY,\n    directory_id uuid NOT NULL,\n    mapping_id uuid NOT NULL,\n    position integer NOT NULL,\n    changed_at timestamptz NOT NULL,\n    mapping bytea NOT NULL,\n    is_deletion boolean NOT NULL,\n    resource_key text,\n    losing integer NOT NULL\n);\n\n-- What a membership had besides the roles of groups, until a group brings it back.\nCREATE TABLE lapsed_memberships (\n    subject_id uuid NOT NULL,\n    organisation_id uuid NOT NULL,\n    is_suspended boolean NOT NULL,\n    application_roles text NOT NULL,\n    ended_at timestamptz NOT NULL,\n    PRIMARY KEY (subject_id, organisation_id)\n);\nCREATE TABLE directory_losses (\n    directory_id uuid NOT NULL,\n    user_id uuid NOT NULL,\n    lost_at timestamptz NOT NULL,\n    PRIMARY KEY (directory_id, user_id)\n);\nCREATE TABLE ownerless_roots (\n    organisation_id uuid NOT NULL PRIMARY KEY,\n    directory_id uuid NOT NULL,\n    since timestamptz NOT NULL\n);\n\n-- The changes that wait for their place in the change feed.\nCREATE TABLE feed_queue (\n    id integer NOT NULL PRIMARY KEY,\n    kind varchar(32) NOT NULL,\n    organisation_id uuid NOT NULL,\n    subject_id uuid,\n    resource_id uuid,\n    left_id uuid,\n    needs_listing boolean NOT NULL DEFAULT false,\n    directory_id uuid\n);\n\n-- The people whose roles are still to follow their groups.\nCREATE TABLE group_queue (\n    id integer NOT NULL PRIMARY KEY,\n    directory_id uuid NOT NULL,\n    user_id uuid NOT NULL,\n    is_deactivation boolean NOT NULL DEFAULT false,\n    was_active boolean NOT NULL DEFAULT false,\n    queued_at timestamptz NOT NULL\n);\nCREATE INDEX group_queue_of_directory ON group_queue (directory_id, id);\nCREATE INDEX group_queue_of_user ON group_queue (user_id);\n', '\n', char(10)), '0.6.0+00d4fbc', 1);
INSERT INTO formats VALUES (4, replace('-- The emails about invitations that wait for their turn, or for their delivery''s outcome. `id` is that of the event.\nCREATE TABLE mail_queue (\n    id uuid NOT NULL PRIMARY KEY,\n    kind varchar(16) NOT NULL,\n    invitation_id uuid NOT NULL,\n    issue integer NOT NULL,\n    organisation_id uuid NOT NULL,\n    root_id uuid NOT NULL,\n    is_bulk boolean NOT NULL,\n    is_resend boolean NOT NULL,\n    traceparent text,\n    created_at timestamptz NOT NULL,\n    extended_at timestamptz NOT NULL,\n    extend_at timestamptz,\n    released_at timestamptz\n);\nCREATE INDEX mail_queue_held ON mail_queue (is_bulk, root_id, id) WHERE released_at IS NULL;\nCREATE INDEX mail_queue_released ON mail_queue (released_at) WHERE released_at IS NOT NULL;\nCREATE INDEX mail_queue_extend ON mail_queue (extend_at) WHERE extend_at IS NOT NULL;\nCREATE INDEX mail_queue_invitation ON mail_queue (invitation_id);\n\n-- The copies that a full sync has found to differ from their originals.\nCREATE TABLE repairs (\n    id uuid NOT NULL PRIMARY KEY,\n    kind varchar(16) NOT NULL,\n    due_at timestamptz NOT NULL,\n    has_failed boolean NOT NULL,\n    conflict_since timestamptz\n);\nCREATE INDEX repairs_due ON repairs (has_failed, due_at);\n\n-- The progress of single and of bulk emails.\nCREATE TABLE mail_progress (\n    is_bulk boolean NOT NULL PRIMARY KEY,\n    version bigint NOT NULL,\n    last_root_id uuid NOT NULL,\n    overtaken_until timestamptz NOT NULL,\n    moved_at timestamptz NOT NULL,\n    recent double precision NOT NULL,\n    measured double precision NOT NULL,\n    measured_since timestamptz NOT NULL\n);\n\n-- The members whose open invitations a bulk change may have covered.\nCREATE TABLE settlement_queue (\n    change_id uuid NOT NULL,\n    subject_id uuid NOT NULL,\n    organisation_id uuid NOT NULL,\n    due_at timestamptz NOT NULL,\n    PRIMARY KEY (change_id, subject_id, organisation_id)\n);\nCREATE INDEX settlement_queue_due ON settlement_queue (due_at);\n\n-- The deletions of roots. A row outlives its root.\nCREATE TABLE root_deletions (\n    organisation_id uuid NOT NULL PRIMARY KEY,\n    root_version integer NOT NULL,\n    erases_accounts boolean NOT NULL,\n    created_at timestamptz NOT NULL,\n    due_at timestamptz NOT NULL,\n    attempted_at timestamptz,\n    finished_at timestamptz\n);\nCREATE INDEX root_deletions_due ON root_deletions (due_at) WHERE finished_at IS NULL;\nCREATE TABLE orphaned_accounts (\n    organisation_id uuid NOT NULL REFERENCES root_deletions (organisation_id) ON DELETE CASCADE,\n    user_id uuid NOT NULL,\n    attempts integer NOT NULL,\n    provisioned_by uuid,\n    PRIMARY KEY (organisation_id, user_id)\n);\nCREATE INDEX orphaned_accounts_next ON orphaned_accounts (organisation_id, attempts);\n-- Writes to each table wait while its index is built: about a second for a million rows.\nCREATE INDEX removals_organisation ON removals (organisation_id);\nCREATE INDEX imported_memberships_organisation ON imported_memberships (organisation_id);\nCREATE INDEX lapsed_memberships_organisation ON lapsed_memberships (organisation_id);\n\n-- These columns have no default, so no row is rewritten, and their tables are locked only for a moment.\nALTER TABLE people ADD COLUMN suspended_at timestamptz;\nALTER TABLE group_queue ADD COLUMN deactivated_at timestamptz;\nALTER TABLE people ADD COLUMN erasing_until timestamptz;\nALTER TABLE directories ADD COLUMN unchecked_after uuid;\nALTER TABLE group_mappings ADD COLUMN disabled_group_id uuid REFERENCES directory_groups (id) ON DELETE SET NULL;\n\nALTER TABLE invitations ADD COLUMN needs_link boolean NOT NULL DEFAULT false;\nALTER TABLE invitations ADD COLUMN platform_callback_hash bytea;\n\n-- The mappings of a subtree that is moved or restored. The table is small, and locked while the index is built.\nCREATE INDEX group_mappings_of_organisation ON group_mappings (organisation_id);\n-- So is group_mapping_changes, which holds one day. Release 0.3.0 leaves the column null.\nALTER TABLE group_mapping_changes ADD COLUMN organisation_id uuid;\nCREATE INDEX group_mapping_changes_of_organisation ON group_mapping_changes (organisation_id);\n\n-- The words of applications'' names, to search by. Earlier releases do not write `indexed_name`, so a timer finds what\n-- they have created or renamed. The table is small, and locked while the index is built.\nALTER TABLE applications ADD COLUMN indexed_name text NOT NULL DEFAULT '''';\nCREATE INDEX applications_stale ON applications (id) WHERE indexed_name <> display_name;\nCREATE TABLE application_words (\n    word bytea NOT NULL,\n    application_id uuid NOT NULL REFERENCES applications (id) ON DELETE CASCADE,\n    is_stale boolean NOT NULL,\n    PRIMARY KEY (word, application_id)\n);\nCREATE INDEX application_words_application ON application_words (application_id);\n\n-- Timers look for these few among thousands of directories.\nCREATE INDEX directories_unchecked ON directories (unchecked_after) WHERE unchecked_after IS NOT NULL;\nCREATE INDEX directories_mass_removal ON directories (mass_removal_at) WHERE mass_removal_at IS NOT NULL;\n\n-- Lookups among thousands of roots. Writes to each table wait while its index is built: seconds for a million rows.\nCREATE INDEX application_access_organisation ON application_access (organisation_id, subject_id);\nCREATE INDEX invitation_words_word ON invitation_words (word, organisation_id);\nCREATE INDEX organisations_sign_in_factor ON organisations (sign_in_factor) WHERE sign_in_factor > 1;\nCREATE INDEX organisations_phone_number ON organisations (phone_number) WHERE phone_number > 1;\nCREATE INDEX organisations_password_accounts ON organisations (password_accounts) WHERE password_accounts > 1;\n\n-- The claim `organisations` in people''s access tokens. No row is rewritten.\nALTER TABLE applications ADD COLUMN has_organisations_claim boolean NOT NULL DEFAULT false;\n\n-- A client ID that is no UUID. The primary key is derived from it, so it needs no index. No row is rewritten.\nALTER TABLE applications ADD COLUMN chosen_client_id text;\n\n-- The application''s roles that the role column of an import names. No row is rewritten.\nALTER TABLE invitation_import_rows ADD COLUMN application_role_names text NOT NULL DEFAULT '''';\n\n-- The settings that a file of `usher apply` keeps with a key. No row is rewritten.\nALTER TABLE resource_keys ADD COLUMN secret_version integer NOT NULL DEFAULT 0;\nALTER TABLE resource_keys ADD COLUMN is_protected boolean NOT NULL DEFAULT false;\n\n-- When each role was granted. Release 0.3.0 leaves it null. No row is rewritten.\nALTER TABLE application_access ADD COLUMN granted_at timestamptz;\nCREATE INDEX resource_keys_protected ON resource_keys (is_protected, resource_id);\n\n-- A row outlives its application until the last webhook is sent, so it has no foreign key.\nCREATE TABLE callback_rotations (\n    application_id uuid NOT NULL PRIMARY KEY,\n    generation integer NOT NULL,\n    secret bytea NOT NULL,\n    earlier_generation integer NOT NULL,\n    earlier_secret bytea NOT NULL,\n    earlier_expires_at timestamptz\n);\n\n-- What the rules still need to know of pruned audit records.\nCREATE TABLE audit_facts (\n    target_id uuid NOT NULL,\n    organisation_id uuid NOT NULL,\n    kind varchar(16) NOT NULL,\n    record_id uuid NOT NULL,\n    at timestamptz NOT NULL,\n    PRIMARY KEY (target_id, organisation_id, kind)\n);\nCREATE INDEX audit_facts_organisation ON audit_facts (organisation_id, kind);\n\n-- The languages of pruned invitations.\nCREATE TABLE pruned_locales (\n    user_id uuid NOT NULL PRIMARY KEY,\n    locale text NOT NULL\n);\nCREATE INDEX failed_callbacks_invitation ON failed_callbacks (invitation_id) WHERE invitation_id IS NOT NULL;\n\n-- For erasures. Writes to each table wait while its index is built: seconds for a million rows.\nCREATE INDEX invitations_address ON invitations (email);\nCREATE INDEX invitation_import_rows_address ON invitation_import_rows (lower(email));\nCREATE INDEX invitation_import_rows_invitation ON invitation_import_rows (invitation_id)\n    WHERE invitation_id IS NOT NULL;\n\n-- Access reviews. Their evidence outlives applications, memberships and accounts, so those have no foreign keys.\nCREATE TABLE access_reviews (\n    id uuid NOT NULL PRIMARY KEY,\n    organisation_id uuid NOT NULL,\n    is_recursive boolean NOT NULL,\n    application_id uuid,\n    application_name text NOT NULL,\n    starter_id uuid NOT NULL,\n    state varchar(16) NOT NULL,\n    repeat_months integer NOT NULL,\n    version integer NOT NULL,\n    created_at timestamptz NOT NULL,\n    due_at timestamptz NOT NULL,\n    closed_at timestamptz,\n    scan_at timestamptz,\n    scan_organisation_id uuid,\n    scan_after uuid,\n    feed_position bigint NOT NULL,\n    step_at timestamptz,\n    ask_after uuid,\n    remind_after uuid,\n    reminded_at timestamptz,\n    reported_at timestamptz\n);\nCREATE INDEX access_reviews_organisation ON access_reviews (organisation_id, id);\nCREATE INDEX access_reviews_step ON access_reviews (step_at) WHERE step_at IS NOT NULL;\nCREATE TABLE access_review_items (\n    review_id uuid NOT NULL REFERENCES access_reviews (id) ON DELETE CASCADE,\n    id uuid NOT NULL,\n    organisation_id uuid NOT NULL,\n    subject_id uuid NOT NULL,\n    reviewer_organisation_id uuid,\n    reviewer_id uuid,\n    priority bytea NOT NULL,\n    rights bytea NOT NULL,\n    decision varchar(16) NOT NULL,\n    decider_id uuid,\n    decided_at timestamptz,\n    is_outdated boolean NOT NULL,\n    PRIMARY KEY (review_id, id)\n);\nCREATE UNIQUE INDEX access_review_items_member ON access_review_items (review_id, organisation_id, subject_id);\nCREATE INDEX access_review_items_subject ON access_review_items (subject_id, review_id);\nCREATE INDEX access_review_items_person ON access_review_items (review_id, reviewer_id);\nCREATE INDEX access_review_items_reviewer ON access_review_items (review_id, reviewer_organisation_id, priority, id);\n\n-- Only new tables, so this file locks nothing that is in use.\n\n-- Recent events that Usher''s own consumers depend on. Each gets its number and nonce after its commit.\nCREATE TABLE event_log (\n    id uuid NOT NULL PRIMARY KEY,\n    number bigint UNIQUE,\n    nonce bigint,\n    routing_key text NOT NULL,\n    subject uuid NOT NULL,\n    payload bytea NOT NULL,\n    traceparent text,\n    created_at timestamptz NOT NULL\n);\nCREATE INDEX event_log_unnumbered ON event_log (id) WHERE number IS NULL;\n\n-- One row: the last event that was numbered, and the last that was pruned.\nCREATE TABLE event_log_bounds (\n    id integer NOT NULL PRIMARY KEY,\n    last_number bigint NOT NULL,\n    pruned_number bigint NOT NULL,\n    pruned_nonce bigint NOT NULL\n);\nINSERT INTO event_log_bounds VALUES (1, 0, 0, 0);\n\n-- Events that the broker has confirmed, until their consumer is done with them.\nCREATE TABLE sent_events (\n    id uuid NOT NULL PRIMARY KEY,\n    queue text NOT NULL,\n    routing_key text NOT NULL,\n    subject uuid NOT NULL,\n    payload bytea NOT NULL,\n    created_at timestamptz NOT NULL,\n    due_at timestamptz NOT NULL,\n    overdue_at timestamptz NOT NULL\n);\nCREATE INDEX sent_events_overdue ON sent_events (queue, overdue_at);\n\n-- How far this service has read the logs of the others.\nCREATE TABLE event_cursors (\n    source text NOT NULL PRIMARY KEY,\n    number bigint NOT NULL,\n    nonce bigint NOT NULL,\n    epoch bigint NOT NULL,\n    gaps bigint NOT NULL\n);\n\n-- Events that a cursor has passed before their consumer had handled them.\nCREATE TABLE missed_events (\n    consumer text NOT NULL,\n    event_id uuid NOT NULL,\n    source text NOT NULL,\n    event bytea NOT NULL,\n    created_at timestamptz NOT NULL,\n    is_urgent boolean NOT NULL,\n    available_at timestamptz NOT NULL,\n    attempts integer NOT NULL,\n    PRIMARY KEY (consumer, event_id)\n);\nCREATE INDEX missed_events_oldest ON missed_events (consumer, created_at);\nCREATE INDEX missed_events_due ON missed_events (consumer, is_urgent DESC, available_at);\n\n-- One row: the schedule of the comparison with another service''s originals.\nCREATE TABLE full_sync (\n    id integer NOT NULL PRIMARY KEY,\n    due_at timestamptz,\n    gaps bigint NOT NULL,\n    has_older_process boolean NOT NULL,\n    run bigint NOT NULL,\n    restore_run bigint NOT NULL,\n    after_id uuid\n);\nINSERT INTO full_sync VALUES (1, NULL, 0, false, 0, -1, NULL);\n\n-- At most one row: the broker that has last accepted a login.\nCREATE TABLE known_broker (\n    id integer NOT NULL PRIMARY KEY,\n    fingerprint bytea NOT NULL\n);\n', '\n', char(10)), '0.6.0+00d4fbc', 1);
INSERT INTO formats VALUES (5, replace('-- Access reviews follow moves, and record the rights and the omissions at closing. No table is rewritten.\nALTER TABLE access_reviews ADD COLUMN omitted_count integer;\nALTER TABLE access_review_items ADD COLUMN is_moved boolean NOT NULL DEFAULT false;\nALTER TABLE access_review_items ADD COLUMN closing_rights bytea;\nCREATE TABLE access_review_omissions (\n    review_id uuid NOT NULL REFERENCES access_reviews (id) ON DELETE CASCADE,\n    organisation_id uuid NOT NULL,\n    organisation_name text NOT NULL,\n    is_archived boolean NOT NULL,\n    member_count bigint NOT NULL,\n    PRIMARY KEY (review_id, organisation_id)\n);\n-- Open reviews read the change feed again, to find the members who have already moved.\nUPDATE access_reviews SET feed_position = 0 WHERE state = ''open'';\n\n-- The deletion of a root also removes the accounts of its invitees. The lock is brief.\nALTER TABLE orphaned_accounts ADD COLUMN is_invitee boolean NOT NULL DEFAULT false;\nCREATE INDEX orphaned_accounts_user ON orphaned_accounts (user_id);\n-- An erasure finds the invitation that a correction has revoked. Writes wait about a second for a million invitations.\nCREATE INDEX invitations_deleted ON invitations (organisation_id, deleted_at) WHERE deleted_at IS NOT NULL;\n-- The invitation that has corrected a wrong address. No table is rewritten.\nALTER TABLE invitations ADD COLUMN correction_id uuid;\n-- A root''s deletion checks its accounts before it starts.\nALTER TABLE root_deletions ADD COLUMN check_attempted_at timestamptz;\nALTER TABLE root_deletions ADD COLUMN last_checked_id uuid;\nALTER TABLE orphaned_accounts ADD COLUMN has_mapped_directory boolean NOT NULL DEFAULT false;\n\n-- The past that rules depend on. Only the audit records of earlier releases stand in for it. No table is rewritten.\nCREATE TABLE facts (\n    subject_id uuid NOT NULL,\n    organisation_id uuid NOT NULL,\n    kind text NOT NULL,\n    id uuid NOT NULL,\n    at timestamptz NOT NULL,\n    PRIMARY KEY (subject_id, organisation_id, kind)\n);\nCREATE INDEX facts_organisation ON facts (organisation_id, kind);\nALTER TABLE audit_records ADD COLUMN has_facts boolean NOT NULL DEFAULT false;\n\n-- Attributes, and the keys that an application gets. No table is rewritten.\nALTER TABLE organisations ADD COLUMN attributes text NOT NULL DEFAULT '''';\nALTER TABLE invitations ADD COLUMN attributes text NOT NULL DEFAULT '''';\nALTER TABLE memberships ADD COLUMN attributes text NOT NULL DEFAULT '''';\nALTER TABLE removals ADD COLUMN attributes text NOT NULL DEFAULT '''';\nALTER TABLE lapsed_memberships ADD COLUMN attributes text NOT NULL DEFAULT '''';\nALTER TABLE applications ADD COLUMN attribute_keys text NOT NULL DEFAULT '''';\n\n-- The APIs that an application lists. No table is rewritten.\nALTER TABLE applications ADD COLUMN apis text NOT NULL DEFAULT '''';\n\n-- The change webhook, and the applications that have yet to get one. No table is rewritten.\nALTER TABLE applications ADD COLUMN changes_url text NOT NULL DEFAULT '''';\nCREATE TABLE change_webhooks (\n    application_id uuid NOT NULL PRIMARY KEY,\n    version bigint NOT NULL,\n    event_id uuid,\n    due_at timestamptz NOT NULL\n);\nCREATE INDEX change_webhooks_due ON change_webhooks (due_at);\n\n-- Given and family names. No table is rewritten.\nALTER TABLE people ADD COLUMN given_name varchar(200) NOT NULL DEFAULT '''';\nALTER TABLE people ADD COLUMN family_name varchar(200) NOT NULL DEFAULT '''';\nALTER TABLE people ADD COLUMN name_version integer NOT NULL DEFAULT 0;\nALTER TABLE invitations ADD COLUMN may_have_split_name boolean NOT NULL DEFAULT true;\n\n-- An application''s role can also count at the organisations below. No table is rewritten.\nALTER TABLE roles ADD COLUMN applies_below boolean NOT NULL DEFAULT false;\n\n-- An application of the platform can be limited to the roots that have booked it. No table is rewritten.\nALTER TABLE applications ADD COLUMN is_limited boolean NOT NULL DEFAULT false;\nCREATE TABLE bookings (\n    application_id uuid NOT NULL REFERENCES applications (id) ON DELETE CASCADE,\n    organisation_id uuid NOT NULL REFERENCES organisations (id) ON DELETE CASCADE,\n    created_at timestamptz NOT NULL,\n    PRIMARY KEY (application_id, organisation_id)\n);\nCREATE INDEX bookings_organisation ON bookings (organisation_id, application_id);\n\n-- The roles that only the platform''s staff grant in a root. No table is rewritten.\nALTER TABLE organisations ADD COLUMN reserved_roles text NOT NULL DEFAULT '''';\n\n-- The platform can suspend a root. No table is rewritten.\nALTER TABLE organisations ADD COLUMN is_suspended boolean NOT NULL DEFAULT false;\nALTER TABLE organisations ADD COLUMN suspension_message text NOT NULL DEFAULT '''';\n\n-- The destination of a moved member. No table is rewritten.\nALTER TABLE removals ADD COLUMN moved_to uuid;\n\n-- An invitation without a name is found by the words of its domain, no longer by those of its Punycode.\nUPDATE invitation_words SET is_stale = true\nWHERE invitation_id IN (SELECT id FROM invitations WHERE display_name = '''' AND email LIKE ''%xn--%'');\n\n-- An erasure by an earlier release clears an invitation''s address, but does not know its attributes.\nCREATE TRIGGER erase_invitation_attributes AFTER UPDATE OF email ON invitations\nWHEN NEW.email = '''' AND NEW.attributes <> ''''\nBEGIN\n    UPDATE invitations SET attributes = '''' WHERE id = NEW.id;\nEND;\n\n-- 0.4.0 renames and erases a copy without its given and family name, and without raising `name_version`.\nCREATE TRIGGER people_renamed AFTER UPDATE OF display_name ON people\nWHEN NEW.display_name <> OLD.display_name AND NEW.name_version = OLD.name_version\nBEGIN\n    UPDATE people SET given_name = '''', family_name = '''' WHERE user_id = NEW.user_id;\nEND;\n\n-- The sort keys of earlier releases that a timer rebuilds: they are not ASCII, and do not end with a space.\nCREATE INDEX organisations_folded ON organisations (id)\nWHERE CAST(search_name AS text) GLOB ''*[^ -~]*'' AND substr(hex(search_name), -2) <> ''20'';\nCREATE INDEX memberships_folded ON memberships (id)\nWHERE CAST(search_name AS text) GLOB ''*[^ -~]*'' AND substr(hex(search_name), -2) <> ''20'';\nCREATE INDEX invitations_folded ON invitations (id)\nWHERE CAST(search_name AS text) GLOB ''*[^ -~]*'' AND substr(hex(search_name), -2) <> ''20'';\n\n-- The error with which a missed event last failed. No table is rewritten.\nALTER TABLE missed_events ADD COLUMN last_error text NOT NULL DEFAULT '''';\n\n-- The time of an event''s next attempt, which a claim leaves unchanged. No table is rewritten, but the outbox is locked\n-- until the commit.\nALTER TABLE outbox ADD COLUMN planned_at timestamptz;\n', '\n', char(10)), '0.6.0+00d4fbc', 1);
INSERT INTO formats VALUES (6, replace('-- An organisation''s default application. No table is rewritten. It has no foreign key, because the last release\n-- removes an application without clearing it.\nALTER TABLE organisations ADD COLUMN default_application_id uuid;\nCREATE INDEX organisations_default_application ON organisations (default_application_id)\n    WHERE default_application_id IS NOT NULL;\n\n-- Join links. A link goes with its organisation, also if the last release deletes that.\nCREATE TABLE join_links (\n    id uuid NOT NULL PRIMARY KEY,\n    organisation_id uuid NOT NULL REFERENCES organisations (id) ON DELETE CASCADE,\n    creator_id uuid NOT NULL,\n    creator_kind varchar(16) NOT NULL,\n    roles text NOT NULL,\n    application_id uuid,\n    application_roles text NOT NULL,\n    allowed_domains text NOT NULL,\n    max_uses integer NOT NULL,\n    created_at timestamptz NOT NULL,\n    expires_at timestamptz NOT NULL,\n    revoked_at timestamptz\n);\nCREATE INDEX join_links_organisation ON join_links (organisation_id, id);\nCREATE INDEX join_links_creator ON join_links (creator_id);\nCREATE INDEX join_links_expiry ON join_links (expires_at);\n-- No table is rewritten. For the index, writes wait about a second for a million invitations.\nALTER TABLE invitations ADD COLUMN join_link_id uuid;\nALTER TABLE invitations ADD COLUMN needs_approval boolean NOT NULL DEFAULT false;\nCREATE INDEX invitations_join_link ON invitations (join_link_id) WHERE join_link_id IS NOT NULL;\n\nALTER TABLE applications ADD COLUMN has_access_from_api boolean NOT NULL DEFAULT false;\nALTER TABLE applications ADD COLUMN has_device_grant boolean NOT NULL DEFAULT false;\n\n-- One row that tells whether a secret key is that of these data.\nCREATE TABLE key_fingerprint (\n    id integer NOT NULL PRIMARY KEY,\n    fingerprint bytea,\n    sealed_sample bytea\n);\n', '\n', char(10)), '0.6.0+00d4fbc', 5);
INSERT INTO webhook_endpoints VALUES (X'01A2F652C3327224B36CB24DC8D51A2B', 'organisation.callbacks', X'01A2F652C1F9740B8A0A262A3A4D52C9', '2027-01-08T17:22:29.222219+00:00', NULL, '2027-01-08T17:22:29.222219+00:00', 'the application answered 410: it does not want this callback');
INSERT INTO webhook_endpoints VALUES (X'01A2F652C7CC7341A8AF08F8466332EE', 'organisation.access-callbacks', X'01A2F652C7B27178A3B57E994D38192E', '2027-01-08T17:22:31.514285+00:00', '2027-01-08T17:22:31.490667+00:00', '2027-01-08T17:22:31.514285+00:00', 'the application answered 410: it does not want this callback');
INSERT INTO failed_callbacks VALUES (X'01A2F652C4DD7226BB51A95BEEEA3CDA', X'01A2F652C3327224B36CB24DC8D51A2B', 'invitation.revoked', NULL, X'01A2F652C4C577C187EEE2B7B79AF512', 'organisation.callbacks', 'organisation.invitation.callback.v1', X'0A2430316132663635322D633463352D373763312D383765652D653262376237396166353132122430316132663635322D633230362D373334632D396539662D3032356561323231643064351A077265766F6B6564', 1, 'the application answered 410: it does not want this callback', '2027-01-08T17:22:29.213649+00:00', '2027-01-08T17:22:29.222989+00:00', 0);
INSERT INTO failed_callbacks VALUES (X'01A2F652CDD07775AC50B3D1B1FB414B', X'01A2F652C7CC7341A8AF08F8466332EE', 'access.changed', X'FCF2013D53FC4E9696A5A6686F122E94', NULL, 'organisation.access-callbacks', 'organisation.application.callback.v1', X'0A2430316132663635322D633763632D373334312D613861662D303866383436363333326565122466636632303133642D353366632D346539362D393661352D613636383666313232653934', 1, 'the application answered 410: it does not want this callback', '2027-01-08T17:22:31.504848+00:00', '2027-01-08T17:22:31.514811+00:00', 0);
INSERT INTO feed_entries VALUES (1, '2026-12-19T17:22:27.541034+00:00', 'membership', X'00000000000000000000000000000000', X'01A0F356CA7C75F690806FDA371D2448', NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (2, '2026-12-19T17:22:27.541034+00:00', 'organisation', X'01A0F356CC8572AEBA80EC9DDC03DCD6', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (3, '2026-12-19T17:22:27.541034+00:00', 'membership', X'01A0F356CC8572AEBA80EC9DDC03DCD6', X'01A0F356CA7C75F690806FDA371D2448', NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (4, '2026-12-19T17:22:27.541034+00:00', 'invitation', X'01A0F356CC8572AEBA80EC9DDC03DCD6', NULL, X'01A0F356CC977013AC7C3B1529B9D6C1', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (5, '2026-12-19T17:22:27.541034+00:00', 'membership', X'01A0F356CC8572AEBA80EC9DDC03DCD6', X'918EEA163844428C85FF8AD00E527371', NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (6, '2026-12-19T17:22:27.541034+00:00', 'application', X'00000000000000000000000000000000', NULL, X'01A0F356CD1C7365A8FE63C118065B51', NULL, 0, 1, NULL);
INSERT INTO feed_entries VALUES (7, '2026-12-19T17:22:27.541034+00:00', 'role', X'00000000000000000000000000000000', NULL, X'01A0F356CD1D7735A103C72D73AD0444', NULL, 0, 1, NULL);
INSERT INTO feed_entries VALUES (8, '2026-12-19T17:22:27.541034+00:00', 'application', X'00000000000000000000000000000000', NULL, X'1059D4F85E3687D6A1DADBDB90C15833', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (9, '2026-12-19T17:22:27.541034+00:00', 'role', X'00000000000000000000000000000000', NULL, X'01A0F356CD3777D0BEDC041677CB4A8E', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (10, '2026-12-19T17:22:27.541034+00:00', 'role', X'00000000000000000000000000000000', NULL, X'01A0F356CD3D70A9AF3C1E4C1ACE2F26', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (11, '2026-12-19T17:22:27.541034+00:00', 'application_access', X'01A0F356CC8572AEBA80EC9DDC03DCD6', X'918EEA163844428C85FF8AD00E527371', X'1059D4F85E3687D6A1DADBDB90C15833', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (12, '2027-01-07T17:22:27.879818+00:00', 'invitation', X'01A0F356CC8572AEBA80EC9DDC03DCD6', NULL, X'01A28F538E9B75C388F71DFD7618011F', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (13, '2027-01-08T17:22:28.404605+00:00', 'invitation', X'01A0F356CC8572AEBA80EC9DDC03DCD6', NULL, X'01A28F538E9B75C388F71DFD7618011F', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (14, '2027-01-08T17:22:28.404605+00:00', 'application_access', X'01A0F356CC8572AEBA80EC9DDC03DCD6', X'918EEA163844428C85FF8AD00E527371', X'1059D4F85E3687D6A1DADBDB90C15833', NULL, 0, 1, NULL);
INSERT INTO feed_entries VALUES (15, '2027-01-08T17:22:28.404605+00:00', 'invitation', X'01A0F356CC8572AEBA80EC9DDC03DCD6', NULL, X'01A2F12C642476249B82AD69F1C82CA0', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (16, '2027-01-08T17:22:29.418617+00:00', 'invitation', X'01A0F356CC8572AEBA80EC9DDC03DCD6', NULL, X'01A2F12C642476249B82AD69F1C82CA0', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (17, '2027-01-08T17:22:29.418617+00:00', 'organisation', X'01A2F652C1F9740B8A0A262A3A4D52C9', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (18, '2027-01-08T17:22:29.418617+00:00', 'membership', X'01A2F652C1F9740B8A0A262A3A4D52C9', X'01A0F356CA7C75F690806FDA371D2448', NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (19, '2027-01-08T17:22:29.418617+00:00', 'organisation', X'01A2F652C206734C9E9F025EA221D0D5', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (20, '2027-01-08T17:22:29.418617+00:00', 'role', X'01A2F652C1F9740B8A0A262A3A4D52C9', NULL, X'01A2F652C21070338817D79CCAC6256A', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (21, '2027-01-08T17:22:29.418617+00:00', 'invitation', X'01A2F652C1F9740B8A0A262A3A4D52C9', NULL, X'01A2F652C21E74C882BB05A008E009C7', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (22, '2027-01-08T17:22:29.418617+00:00', 'membership', X'01A2F652C1F9740B8A0A262A3A4D52C9', X'3D300FBC79024D98B467E27F601ABA36', NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (23, '2027-01-08T17:22:29.418617+00:00', 'invitation', X'01A2F652C206734C9E9F025EA221D0D5', NULL, X'01A2F652C2B777E4847185EB366B1778', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (24, '2027-01-08T17:22:29.418617+00:00', 'membership', X'01A2F652C206734C9E9F025EA221D0D5', X'1F4EB2042E1341569FBF90CF49AFD070', NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (25, '2027-01-08T17:22:29.418617+00:00', 'application', X'01A2F652C1F9740B8A0A262A3A4D52C9', NULL, X'01A2F652C3327224B36CB24DC8D51A2B', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (26, '2027-01-08T17:22:29.418617+00:00', 'role', X'01A2F652C1F9740B8A0A262A3A4D52C9', NULL, X'01A2F652C33475D0A2A63C00378FC77E', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (27, '2027-01-08T17:22:29.418617+00:00', 'application_access', X'01A2F652C206734C9E9F025EA221D0D5', X'1F4EB2042E1341569FBF90CF49AFD070', X'01A2F652C3327224B36CB24DC8D51A2B', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (28, '2027-01-08T17:22:29.418617+00:00', 'invitation', X'01A2F652C206734C9E9F025EA221D0D5', NULL, X'01A2F652C4C577C187EEE2B7B79AF512', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (29, '2027-01-08T17:22:30.426139+00:00', 'organisation', X'01A2F652C5DF766C8F85F0ADF3ABA4CE', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (30, '2027-01-08T17:22:30.426139+00:00', 'invitation', X'01A2F652C5DF766C8F85F0ADF3ABA4CE', NULL, X'01A2F652C5EC70CE9ECCA41FA8E6ED59', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (31, '2027-01-08T17:22:30.426139+00:00', 'membership', X'01A2F652C5DF766C8F85F0ADF3ABA4CE', X'BA44B84B9A23409DB643D8F752A872E4', NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (32, '2027-01-08T17:22:30.426139+00:00', 'invitation', X'01A2F652C206734C9E9F025EA221D0D5', NULL, X'01A2F652C6D870D28EF1572730292DBB', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (33, '2027-01-08T17:22:30.426139+00:00', 'role', X'01A2F652C1F9740B8A0A262A3A4D52C9', NULL, X'01A2F652C70B755194F36E58C113459F', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (34, '2027-01-08T17:22:30.426139+00:00', 'invitation', X'01A2F652C206734C9E9F025EA221D0D5', NULL, X'01A2F652C71D73D8A48EE80E68B4129F', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (35, '2027-01-08T17:22:30.426139+00:00', 'organisation', X'01A2F652C7B27178A3B57E994D38192E', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (36, '2027-01-08T17:22:30.426139+00:00', 'membership', X'01A2F652C7B27178A3B57E994D38192E', X'01A0F356CA7C75F690806FDA371D2448', NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (37, '2027-01-08T17:22:30.426139+00:00', 'role', X'01A2F652C7B27178A3B57E994D38192E', NULL, X'01A2F652C7C2767FA37ABBB0DACEE85A', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (38, '2027-01-08T17:22:30.426139+00:00', 'application', X'01A2F652C7B27178A3B57E994D38192E', NULL, X'01A2F652C7CC7341A8AF08F8466332EE', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (39, '2027-01-08T17:22:30.426139+00:00', 'role', X'01A2F652C7B27178A3B57E994D38192E', NULL, X'01A2F652C7CE77FAB6D02889E4B50AC1', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (40, '2027-01-08T17:22:30.426139+00:00', 'role', X'01A2F652C7B27178A3B57E994D38192E', NULL, X'01A2F652C7D977F0808FA7F6C42B4FC5', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (41, '2027-01-08T17:22:30.426139+00:00', 'membership', X'01A2F652C7B27178A3B57E994D38192E', X'01A2F652C7F377118239D1F91B805938', NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (42, '2027-01-08T17:22:30.426139+00:00', 'invitation', X'01A2F652C7B27178A3B57E994D38192E', NULL, X'01A2F652C81D70E1BF8E3E4BE8CDECAD', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (43, '2027-01-08T17:22:30.426139+00:00', 'membership', X'01A2F652C7B27178A3B57E994D38192E', X'FCF2013D53FC4E9696A5A6686F122E94', NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (44, '2027-01-08T17:22:30.426139+00:00', 'membership', X'01A2F652C7B27178A3B57E994D38192E', X'FFFC7C6325814391818BDE8C7471FF7D', NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (45, '2027-01-08T17:22:31.431891+00:00', 'membership', X'01A2F652C7B27178A3B57E994D38192E', X'BCAD8773490A4D4C8AF1DEA7C2004DBF', NULL, NULL, 0, 0, X'01A2F652C6CB72D88E3C136FA90B3DEC');
INSERT INTO feed_entries VALUES (46, '2027-01-08T17:22:32.446791+00:00', 'application', X'01A2F652C7B27178A3B57E994D38192E', NULL, X'01A2F652C7CC7341A8AF08F8466332EE', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (47, '2027-01-08T17:22:32.446791+00:00', 'application_access', X'01A2F652C7B27178A3B57E994D38192E', X'FCF2013D53FC4E9696A5A6686F122E94', X'01A2F652C7CC7341A8AF08F8466332EE', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (48, '2027-01-08T17:22:32.446791+00:00', 'invitation', X'01A0F356CC8572AEBA80EC9DDC03DCD6', NULL, X'01A2F652CDEB7251A084E3EA8D77D898', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (49, '2027-01-08T17:22:32.446791+00:00', 'membership', X'01A0F356CC8572AEBA80EC9DDC03DCD6', X'AEB8D44FC2BB4BFA89318480BCA422FD', NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (50, '2027-01-08T17:22:32.446791+00:00', 'application_access', X'01A0F356CC8572AEBA80EC9DDC03DCD6', X'AEB8D44FC2BB4BFA89318480BCA422FD', X'1059D4F85E3687D6A1DADBDB90C15833', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (51, '2027-01-08T17:22:32.446791+00:00', 'organisation', X'01A2F652CEFB71E6A5D32EBF7E1F46E4', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (52, '2027-01-08T17:22:32.446791+00:00', 'membership', X'01A2F652CEFB71E6A5D32EBF7E1F46E4', X'01A0F356CA7C75F690806FDA371D2448', NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (53, '2027-01-08T17:22:32.446791+00:00', 'organisation', X'01A2F652CF267526A7E4B85686FFE2E1', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (54, '2027-01-08T17:22:32.446791+00:00', 'membership', X'01A2F652CF267526A7E4B85686FFE2E1', X'01A0F356CA7C75F690806FDA371D2448', NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (55, '2027-01-08T17:22:32.446791+00:00', 'organisation', X'01A2F652CF3370ECA61F5F3060D38C89', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (56, '2027-01-08T17:22:32.446791+00:00', 'invitation', X'01A2F652CF267526A7E4B85686FFE2E1', NULL, X'01A2F652CF4070CAB7CFF9B9AB1F5AD4', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (57, '2027-01-08T17:22:32.446791+00:00', 'membership', X'01A2F652CF267526A7E4B85686FFE2E1', X'FA66A0B2BA11427F86BE488CD6020273', NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (58, '2027-01-08T17:22:32.446791+00:00', 'application', X'00000000000000000000000000000000', NULL, X'01A2F652CFC972C59F2FA00DE16AD628', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (59, '2027-01-08T17:22:32.446791+00:00', 'role', X'00000000000000000000000000000000', NULL, X'01A2F652CFC972C59F2FA00E2F0D7F15', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (60, '2027-01-08T17:22:32.446791+00:00', 'role', X'00000000000000000000000000000000', NULL, X'01A2F652CFCF73678D4BB4EE85A8AA3D', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (61, '2027-01-08T17:22:32.446791+00:00', 'application_access', X'01A2F652CF267526A7E4B85686FFE2E1', X'FA66A0B2BA11427F86BE488CD6020273', X'01A2F652CFC972C59F2FA00DE16AD628', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (62, '2027-01-08T17:22:32.446791+00:00', 'membership', X'01A2F652CF267526A7E4B85686FFE2E1', X'01A2F652CFEB7240A1E5527934F7D255', NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (63, '2027-01-08T17:22:32.446791+00:00', 'application_access', X'01A2F652CF267526A7E4B85686FFE2E1', X'01A2F652CFEB7240A1E5527934F7D255', X'01A2F652CFC972C59F2FA00DE16AD628', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (64, '2027-01-08T17:22:32.446791+00:00', 'application', X'00000000000000000000000000000000', NULL, X'01A2F652D006778C9BDC155544A0EE47', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (65, '2027-01-08T17:22:32.446791+00:00', 'role', X'00000000000000000000000000000000', NULL, X'01A2F652D008755D9C55EB7EFA391BEF', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (66, '2027-01-08T17:22:32.446791+00:00', 'application_access', X'01A2F652CF267526A7E4B85686FFE2E1', X'FA66A0B2BA11427F86BE488CD6020273', X'01A2F652D006778C9BDC155544A0EE47', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (67, '2027-01-08T17:22:32.446791+00:00', 'invitation', X'01A2F652CF3370ECA61F5F3060D38C89', NULL, X'01A2F652D051733DBE2414DE7497542C', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (68, '2027-01-08T17:22:32.446791+00:00', 'invitation', X'01A2F652CF3370ECA61F5F3060D38C89', NULL, X'01A2F652D08B7210A02E1B9E248F43BF', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (69, '2027-01-08T17:22:32.446791+00:00', 'organisation', X'01A2F652D0C176A28315FD16C722A868', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (70, '2027-01-08T17:22:32.446791+00:00', 'membership', X'01A2F652D0C176A28315FD16C722A868', X'01A0F356CA7C75F690806FDA371D2448', NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (71, '2027-01-08T17:22:32.446791+00:00', 'invitation', X'01A2F652D0C176A28315FD16C722A868', NULL, X'01A2F652D0CF7587811563C1AFE1532E', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (72, '2027-01-08T17:22:32.446791+00:00', 'membership', X'01A2F652D0C176A28315FD16C722A868', X'64A35B7C92C14E06831D7E90A89872E7', NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (73, '2027-01-08T17:22:32.446791+00:00', 'organisation', X'01A2F652D1477566BCA22C4C3C668DAF', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (74, '2027-01-08T17:22:32.446791+00:00', 'membership', X'01A2F652D1477566BCA22C4C3C668DAF', X'01A0F356CA7C75F690806FDA371D2448', NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (75, '2027-01-08T17:22:32.446791+00:00', 'organisation', X'01A2F652D155741CAB87B0CEEC448A60', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (76, '2027-01-08T17:22:32.446791+00:00', 'application', X'01A2F652D1477566BCA22C4C3C668DAF', NULL, X'01A2F652D16072DF8757C359851BACBE', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (77, '2027-01-08T17:22:32.446791+00:00', 'role', X'01A2F652D1477566BCA22C4C3C668DAF', NULL, X'01A2F652D161743180739633BD6C92BC', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (78, '2027-01-08T17:22:33.452475+00:00', 'invitation', X'01A2F652D1477566BCA22C4C3C668DAF', NULL, X'01A2F652D1877109855AC0BEA633CEA5', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (79, '2027-01-08T17:22:33.452475+00:00', 'membership', X'01A2F652D1477566BCA22C4C3C668DAF', X'D8F963E7D26649E8BF921C1BD049043C', NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (80, '2027-01-08T17:22:33.452475+00:00', 'invitation', X'01A2F652D1477566BCA22C4C3C668DAF', NULL, X'01A2F652D20A74EA9E83D20EA9C9876E', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (81, '2027-01-08T17:22:33.452475+00:00', 'membership', X'01A2F652D1477566BCA22C4C3C668DAF', X'53A5BA1FBC7742E4B8F879523872915A', NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (82, '2027-01-08T17:22:33.452475+00:00', 'invitation', X'01A2F652D1477566BCA22C4C3C668DAF', NULL, X'01A2F652D27872AEA02555B099879DBD', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (83, '2027-01-08T17:22:33.452475+00:00', 'membership', X'01A2F652D1477566BCA22C4C3C668DAF', X'50A5C4FC8124467685517B5464BE660A', NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (84, '2027-01-08T17:22:33.452475+00:00', 'invitation', X'01A2F652D1477566BCA22C4C3C668DAF', NULL, X'01A2F652D2E5769A9DA71DA2E7028897', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (85, '2027-01-08T17:22:33.452475+00:00', 'membership', X'01A2F652D1477566BCA22C4C3C668DAF', X'114E5290A73E43118C140A5DDF4EEB53', NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (86, '2027-01-08T17:22:33.452475+00:00', 'invitation', X'01A2F652D1477566BCA22C4C3C668DAF', NULL, X'01A2F652D35575238318745EEAE83581', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (87, '2027-01-08T17:22:33.452475+00:00', 'membership', X'01A2F652D1477566BCA22C4C3C668DAF', X'7A8EECECB8B4499994E38115737E806E', NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (88, '2027-01-08T17:22:33.452475+00:00', 'invitation', X'01A2F652D155741CAB87B0CEEC448A60', NULL, X'01A2F652D53676B7BA86DEEFA452EA93', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (89, '2027-01-08T17:22:34.592296+00:00', 'invitation', X'01A2F652D155741CAB87B0CEEC448A60', NULL, X'01A2F652D53676B7BA86DEEFA452EA93', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (90, '2027-01-08T17:22:34.592296+00:00', 'membership', X'01A2F652D155741CAB87B0CEEC448A60', X'969A5522EA7544AEB140F711A9CB7CD5', NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (91, '2027-01-08T17:22:34.592296+00:00', 'application_access', X'01A2F652D155741CAB87B0CEEC448A60', X'969A5522EA7544AEB140F711A9CB7CD5', X'01A2F652D16072DF8757C359851BACBE', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (92, '2027-01-08T17:22:34.592296+00:00', 'invitation', X'01A2F652D155741CAB87B0CEEC448A60', NULL, X'01A2F652D72673CC9F83B86B82071B6F', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (93, '2027-01-08T17:22:34.592296+00:00', 'organisation', X'01A2F652D1477566BCA22C4C3C668DAF', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (94, '2027-01-08T17:22:34.592296+00:00', 'invitation', X'01A2F652D1477566BCA22C4C3C668DAF', NULL, X'01A2F652D77A73E98B76012AEA9FBE5A', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (95, '2027-01-08T17:22:34.592296+00:00', 'invitation', X'01A2F652C206734C9E9F025EA221D0D5', NULL, X'01A2F652D8E7762F9982530026DA4B97', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (96, '2027-01-08T17:22:34.592296+00:00', 'invitation', X'01A2F652C206734C9E9F025EA221D0D5', NULL, X'01A2F652D902746380394C9A62E8F41F', NULL, 0, 0, NULL);
INSERT INTO resource_keys VALUES ('organisation', 'acme', X'01A2F652C7B27178A3B57E994D38192E', 0, 0);
INSERT INTO resource_keys VALUES ('application', 'wiki', X'01A2F652C7CC7341A8AF08F8466332EE', 0, 0);
INSERT INTO resource_keys VALUES ('group_mapping', 'clerks', X'01A2F652C81074FC91603A0138552CB7', 0, 0);
INSERT INTO resource_keys VALUES ('invitation', 'rita', X'01A2F652C81D70E1BF8E3E4BE8CDECAD', 0, 0);
INSERT INTO former_subjects VALUES ('auth0|17', 'old', X'FCF2013D53FC4E9696A5A6686F122E94', NULL);
INSERT INTO former_subjects VALUES ('auth0|18', 'old', X'FFFC7C6325814391818BDE8C7471FF7D', NULL);
INSERT INTO former_subjects VALUES ('ida', 'old', X'6506504FEC9C4968AF9116DF07043FC1', NULL);
INSERT INTO imported_memberships VALUES (X'FCF2013D53FC4E9696A5A6686F122E94', X'01A2F652C7B27178A3B57E994D38192E', 'clerk');
INSERT INTO imported_memberships VALUES (X'FFFC7C6325814391818BDE8C7471FF7D', X'01A2F652C7B27178A3B57E994D38192E', 'clerk');
INSERT INTO directory_groups VALUES (X'01A2F652C9E074A5AA27C012A87541AC', X'01A2F652C6CB72D88E3C136FA90B3DEC', 'Clerks', 'clerks', '', 2, '2027-01-08T17:22:30.493210+00:00', '2027-01-08T17:22:30.493210+00:00');
INSERT INTO group_members VALUES (X'01A2F652C9E074A5AA27C012A87541AC', X'987D3DD67D81407E8C8A094319D0249D');
INSERT INTO group_members VALUES (X'01A2F652C9E074A5AA27C012A87541AC', X'BCAD8773490A4D4C8AF1DEA7C2004DBF');
INSERT INTO group_mappings VALUES (X'01A2F652C81074FC91603A0138552CB7', X'01A2F652C6CB72D88E3C136FA90B3DEC', 'Clerks', 'clerks', X'01A2F652C9E074A5AA27C012A87541AC', X'01A2F652C7B27178A3B57E994D38192E', 'clerk', 1, NULL);
INSERT INTO directory_losses VALUES (X'01A2F652C6CB72D88E3C136FA90B3DEC', X'987D3DD67D81407E8C8A094319D0249D', '2027-01-08T17:22:30.495396+00:00');
INSERT INTO directory_losses VALUES (X'01A2F652C6CB72D88E3C136FA90B3DEC', X'E0C7A81F78EA4510B71ACA5ACF8C3AC7', '2027-01-08T17:22:31.775268+00:00');
INSERT INTO directory_losses VALUES (X'01A2F652D46F70D89CC612BBAF3AB6D2', X'2000652582A840478BDA194FD4F32EE4', '2027-01-08T17:22:33.312087+00:00');
INSERT INTO directory_losses VALUES (X'01A2F652D46F70D89CC612BBAF3AB6D2', X'967F5D9D54924F1D8C667ADF3FC29028', '2027-01-08T17:22:33.347089+00:00');
INSERT INTO feed_queue VALUES (1, 'invitation', X'01A2F652C206734C9E9F025EA221D0D5', NULL, X'01A2F652DC0C77C686CB844888DACF28', NULL, 0, NULL);
INSERT INTO mail_progress VALUES (1, 2, X'01A0F356CC8572AEBA80EC9DDC03DCD6', '1970-01-01T00:00:00+00:00', '2027-01-08T17:22:28.629475+00:00', 1.0, 0.0, '2027-01-08T17:22:28.629475+00:00');
INSERT INTO root_deletions VALUES (X'01A2F652CEFB71E6A5D32EBF7E1F46E4', 2, 1, '2027-01-08T17:22:31.838249+00:00', '2027-01-15T17:22:31.838249+00:00', NULL, NULL, NULL, NULL);
INSERT INTO application_words VALUES (X'696E766F69636573', X'1059D4F85E3687D6A1DADBDB90C15833', 0);
INSERT INTO application_words VALUES (X'776562', X'1059D4F85E3687D6A1DADBDB90C15833', 0);
INSERT INTO application_words VALUES (X'696E766F69636573776562', X'1059D4F85E3687D6A1DADBDB90C15833', 0);
INSERT INTO application_words VALUES (X'706179726F6C6C', X'01A2F652C3327224B36CB24DC8D51A2B', 0);
INSERT INTO application_words VALUES (X'77696B69', X'01A2F652C7CC7341A8AF08F8466332EE', 0);
INSERT INTO application_words VALUES (X'6C6564676572', X'01A2F652CFC972C59F2FA00DE16AD628', 0);
INSERT INTO application_words VALUES (X'6465736B', X'01A2F652D006778C9BDC155544A0EE47', 0);
INSERT INTO application_words VALUES (X'6C696272617279', X'01A2F652D16072DF8757C359851BACBE', 0);
INSERT INTO audit_facts VALUES (X'01A0F356CA7C75F690806FDA371D2448', X'00000000000000000000000000000000', 'member_set', X'01A0F356CC5277C3B929CE7006E79060', '2026-09-30T17:22:27.013846+00:00');
INSERT INTO audit_facts VALUES (X'01A0F356CA7C75F690806FDA371D2448', X'01A0F356CC8572AEBA80EC9DDC03DCD6', 'member_set', X'01A0F356CC8A706D8C3BF444C4A6A06C', '2026-09-30T17:22:27.075849+00:00');
INSERT INTO audit_facts VALUES (X'01A0F356CC8572AEBA80EC9DDC03DCD6', X'01A0F356CC8572AEBA80EC9DDC03DCD6', 'used', X'01A0F356CC887314B6762C2BEA288341', '2026-09-30T17:22:27.075849+00:00');
INSERT INTO audit_facts VALUES (X'01A0F356CD1C7365A8FE63C118065B51', X'00000000000000000000000000000000', 'client_removed', X'01A0F356CD2975599B276BD9748E2402', '2026-09-30T17:22:27.235668+00:00');
INSERT INTO audit_facts VALUES (X'01A0F356CD1C7365A8FE63C118065B51', X'00000000000000000000000000000000', 'used', X'01A0F356CD1F71AE892CF06B1ABB03F8', '2026-09-30T17:22:27.228587+00:00');
INSERT INTO audit_facts VALUES (X'1059D4F85E3687D6A1DADBDB90C15833', X'00000000000000000000000000000000', 'used', X'01A0F356CD397260A1B95E39E8429F0F', '2026-09-30T17:22:27.252178+00:00');
INSERT INTO audit_facts VALUES (X'918EEA163844428C85FF8AD00E527371', X'01A0F356CC8572AEBA80EC9DDC03DCD6', 'member', X'01A0F356CCE47420A5DF865342CC976C', '2026-09-30T17:22:27.165970+00:00');
INSERT INTO access_reviews VALUES (X'01A2F652CE6576F688FC6F9D47DBEC07', X'01A0F356CC8572AEBA80EC9DDC03DCD6', 0, NULL, '', X'01A0F356CA7C75F690806FDA371D2448', 'closed', 0, 2, '2027-01-08T17:22:31.652416+00:00', '2027-01-22T17:22:31.649+00:00', '2027-01-08T17:22:31.709398+00:00', NULL, NULL, NULL, 45, NULL, X'00000000000000000000000000000000', NULL, NULL, NULL, 0);
INSERT INTO access_reviews VALUES (X'01A2F652CEB0772CAEC14B0936E844C4', X'01A0F356CC8572AEBA80EC9DDC03DCD6', 0, NULL, '', X'01A0F356CA7C75F690806FDA371D2448', 'open', 0, 1, '2027-01-08T17:22:31.727281+00:00', '2027-01-22T17:22:31.724+00:00', NULL, '2027-01-08T18:22:33.400678+00:00', NULL, NULL, 77, '2027-01-08T18:22:33.400678+00:00', NULL, NULL, NULL, NULL, NULL);
INSERT INTO access_review_items VALUES (X'01A2F652CE6576F688FC6F9D47DBEC07', X'01A2F652CE6677F1BBE28448D42A0EE5', X'01A0F356CC8572AEBA80EC9DDC03DCD6', X'01A0F356CA7C75F690806FDA371D2448', NULL, NULL, X'0100', X'2A056F776E657238016A06476C6F62657872056F776E6572', 'not_reviewable', NULL, NULL, 0, 0, X'2A056F776E657238016A06476C6F62657872056F776E6572');
INSERT INTO access_review_items VALUES (X'01A2F652CE6576F688FC6F9D47DBEC07', X'01A2F652CE6677F1BBE2844926EFD864', X'01A0F356CC8572AEBA80EC9DDC03DCD6', X'918EEA163844428C85FF8AD00E527371', X'01A0F356CC8572AEBA80EC9DDC03DCD6', X'01A0F356CA7C75F690806FDA371D2448', X'0101', X'2A047573657238016A06476C6F626578720475736572', 'undecided', NULL, NULL, 0, 0, X'2A047573657238016A06476C6F626578720475736572');
INSERT INTO access_review_items VALUES (X'01A2F652CE6576F688FC6F9D47DBEC07', X'01A2F652CE6677F1BBE2844A3BEA4052', X'01A0F356CC8572AEBA80EC9DDC03DCD6', X'AEB8D44FC2BB4BFA89318480BCA422FD', X'01A0F356CC8572AEBA80EC9DDC03DCD6', X'01A0F356CA7C75F690806FDA371D2448', X'0101', X'2A047573657238016A06476C6F62657872047573657282013E0A2431303539643466382D356533362D383764362D613164612D6462646239306331353833331208496E766F696365731A05636869656622056368696566', 'keep', X'01A0F356CA7C75F690806FDA371D2448', '2027-01-08T17:22:31.701299+00:00', 0, 0, X'2A047573657238016A06476C6F62657872047573657282013E0A2431303539643466382D356533362D383764362D613164612D6462646239306331353833331208496E766F696365731A05636869656622056368696566');
INSERT INTO access_review_items VALUES (X'01A2F652CEB0772CAEC14B0936E844C4', X'01A2F652CEB170BFA69B4B9A7A5F3129', X'01A0F356CC8572AEBA80EC9DDC03DCD6', X'01A0F356CA7C75F690806FDA371D2448', NULL, NULL, X'0100', X'2A056F776E657238016A06476C6F62657872056F776E6572', 'not_reviewable', NULL, NULL, 0, 0, NULL);
INSERT INTO access_review_items VALUES (X'01A2F652CEB0772CAEC14B0936E844C4', X'01A2F652CEB170BFA69B4B9B8E412162', X'01A0F356CC8572AEBA80EC9DDC03DCD6', X'918EEA163844428C85FF8AD00E527371', X'01A0F356CC8572AEBA80EC9DDC03DCD6', X'01A0F356CA7C75F690806FDA371D2448', X'0101', X'2A047573657238016A06476C6F626578720475736572', 'undecided', NULL, NULL, 0, 0, NULL);
INSERT INTO access_review_items VALUES (X'01A2F652CEB0772CAEC14B0936E844C4', X'01A2F652CEB170BFA69B4B9C34268E9C', X'01A0F356CC8572AEBA80EC9DDC03DCD6', X'AEB8D44FC2BB4BFA89318480BCA422FD', X'01A0F356CC8572AEBA80EC9DDC03DCD6', X'01A0F356CA7C75F690806FDA371D2448', X'0101', X'2A047573657238016A06476C6F62657872047573657282013E0A2431303539643466382D356533362D383764362D613164612D6462646239306331353833331208496E766F696365731A05636869656622056368696566', 'undecided', NULL, NULL, 0, 0, NULL);
INSERT INTO event_log VALUES (X'01A2F12C641774E6B30B3B6126E88368', 1, 2273652241092770154, 'organisation.application_access.withdrawn.v1', X'01A0F356CC8572AEBA80EC9DDC03DCD6', X'0A2431303539643466382D356533362D383764362D613164612D646264623930633135383333122430316130663335362D636338352D373261652D626138302D6563396464633033646364361A2439313865656131362D333834342D343238632D383566662D386164303065353237333731', '00-42adca7a0cdfa96029248ee50f07bce4-5703bafe5a861afb-01', '2027-01-07T17:22:27.991213+00:00');
INSERT INTO event_log VALUES (X'01A2F652C4B6703897EA1CB3A50C027A', 2, 1331845074882544601, 'organisation.application.updated.v1', X'01A2F652C3327224B36CB24DC8D51A2B', X'0A2430316132663635322D633333322D373232342D623336632D623234646338643531613262122430316132663635322D633166392D373430622D386130612D323632613361346435326339', '00-d66d013d2feef73b14339c3c2fb546fa-04d1010bb7e0150a-01', '2027-01-08T17:22:29.174963+00:00');
INSERT INTO event_log VALUES (X'01A2F652CDB87019A3DAA1A8020B0415', 3, -3131357175010192535, 'organisation.application.updated.v1', X'01A2F652C7CC7341A8AF08F8466332EE', X'0A2430316132663635322D633763632D373334312D613861662D303866383436363333326565122430316132663635322D633762322D373137382D613362352D376539393464333831393265', '00-a3097970e114eae03ab52a244b84d5b3-dbc3ad7acf7153e5-01', '2027-01-08T17:22:31.480356+00:00');
INSERT INTO event_log VALUES (X'01A2F652CF097463A3A02054E53DAEBC', 4, -3585252100872028896, 'organisation.organisation.archived.v1', X'01A2F652CEFB71E6A5D32EBF7E1F46E4', X'0A2430316132663635322D636566622D373165362D613564332D326562663765316634366534', '00-4d6111c8d08a4b6f0d51b8559d1bc59d-bf3333e5bb67779b-01', '2027-01-08T17:22:31.817267+00:00');
INSERT INTO event_log VALUES (X'01A2F652CFB6768B9C9E51DA090C3EA5', 5, 2074288003755572917, 'organisation.membership.updated.v1', X'01A2F652CF267526A7E4B85686FFE2E1', X'0A2430316132663635322D636632362D373532362D613765342D623835363836666665326531122466613636613062322D626131312D343237662D383662652D343838636436303230323733', '00-dacf38644994909d3ade7127ddb1b426-9c045a169d9b0ae1-01', '2027-01-08T17:22:31.990341+00:00');
INSERT INTO event_log VALUES (X'01A2F652D13F75119F28F997BADB3ED2', 6, -7028940562082190493, 'organisation.organisation.suspended.v1', X'01A2F652D0C176A28315FD16C722A868', X'0A2430316132663635322D643063312D373661322D383331352D666431366337323261383638', '00-1ae55e6620e4bf10eb845f251322947d-495210f78b75cca5-01', '2027-01-08T17:22:32.383985+00:00');
INSERT INTO event_log VALUES (X'01A2F652D7197423A9DDE417203CC054', 7, -5341022114138448096, 'organisation.membership.updated.v1', X'01A2F652D155741CAB87B0CEEC448A60', X'0A2430316132663635322D643135352D373431632D616238372D623063656563343438613630122439363961353532322D656137352D343461652D623134302D663731316139636237636435', '00-ac1597b568ffd2bb02b76b7e577f7ac3-8c14334935bad9f0-01', '2027-01-08T17:22:33.881487+00:00');
INSERT INTO event_log_bounds VALUES (1, 7, 0, 0);
INSERT INTO event_cursors VALUES ('identity', 30, -4677061695906202183, 0, 0);
INSERT INTO event_cursors VALUES ('notification', 3, 78657104708686139, 0, 0);
INSERT INTO full_sync VALUES (1, '2027-01-08T17:32:35.072091+00:00', 0, 0, 3, 3, NULL);
INSERT INTO facts VALUES (X'01A0F356CA7C75F690806FDA371D2448', X'00000000000000000000000000000000', 'member_set', X'01A0F356CC51701F9D8A88593B41A194', '2026-09-30T17:22:27.025304+00:00');
INSERT INTO facts VALUES (X'01A0F356CC8572AEBA80EC9DDC03DCD6', X'00000000000000000000000000000000', 'id_used', X'01A0F356CC877205BE1D371261CD4505', '2026-09-30T17:22:27.075849+00:00');
INSERT INTO facts VALUES (X'01A0F356CA7C75F690806FDA371D2448', X'01A0F356CC8572AEBA80EC9DDC03DCD6', 'member_set', X'01A0F356CC8A706D8C3BF443FF1FE80D', '2026-09-30T17:22:27.082251+00:00');
INSERT INTO facts VALUES (X'01A0F356CD1C7365A8FE63C118065B51', X'00000000000000000000000000000000', 'id_used', X'01A0F356CD1F71AE892CF06A8F988E33', '2026-09-30T17:22:27.228587+00:00');
INSERT INTO facts VALUES (X'01A0F356CD1C7365A8FE63C118065B51', X'00000000000000000000000000000000', 'application_removed', X'01A0F356CD2975599B276BD8DC58B7A6', '2026-09-30T17:22:27.235668+00:00');
INSERT INTO facts VALUES (X'1059D4F85E3687D6A1DADBDB90C15833', X'00000000000000000000000000000000', 'id_used', X'01A0F356CD387259AB38C3BFDC89F19E', '2026-09-30T17:22:27.252178+00:00');
INSERT INTO facts VALUES (X'01A0F356CD3D70A9AF3C1E4C1ACE2F26', X'00000000000000000000000000000000', 'shaped_by:01a0f356-ca7c-75f6-9080-6fda371d2448', X'01A0F356CD4075DBB17A536A0A2F98C8', '2026-09-30T17:22:27.261352+00:00');
INSERT INTO facts VALUES (X'918EEA163844428C85FF8AD00E527371', X'01A0F356CC8572AEBA80EC9DDC03DCD6', 'access_withdrawn:1059d4f8-5e36-87d6-a1da-dbdb90c15833', X'01A2F12C641774E6B30B3B627EC20688', '2027-01-07T17:22:27.991563+00:00');
INSERT INTO facts VALUES (X'01A2F652C1F9740B8A0A262A3A4D52C9', X'00000000000000000000000000000000', 'id_used', X'01A2F652C1FA76D8AB5236F44A31ECE4', '2027-01-08T17:22:28.471409+00:00');
INSERT INTO facts VALUES (X'01A0F356CA7C75F690806FDA371D2448', X'01A2F652C1F9740B8A0A262A3A4D52C9', 'member_set', X'01A2F652C1FD73D6A504E83D9182570C', '2027-01-08T17:22:28.477742+00:00');
INSERT INTO facts VALUES (X'01A2F652C206734C9E9F025EA221D0D5', X'00000000000000000000000000000000', 'id_used', X'01A2F652C208753F9916FCA23CC43949', '2027-01-08T17:22:28.484054+00:00');
INSERT INTO facts VALUES (X'01A2F652C21070338817D79CCAC6256A', X'00000000000000000000000000000000', 'shaped_by:01a0f356-ca7c-75f6-9080-6fda371d2448', X'01A2F652C214779E92FD64FC12CF45E0', '2027-01-08T17:22:28.496178+00:00');
INSERT INTO facts VALUES (X'01A2F652C3327224B36CB24DC8D51A2B', X'00000000000000000000000000000000', 'id_used', X'01A2F652C3367441AAC7F39CD2015885', '2027-01-08T17:22:28.786649+00:00');
INSERT INTO facts VALUES (X'01A2F652C3327224B36CB24DC8D51A2B', X'00000000000000000000000000000000', 'shaped_by:01a0f356-ca7c-75f6-9080-6fda371d2448', X'01A2F652C3367441AAC7F39DA2B848D3', '2027-01-08T17:22:28.786649+00:00');
INSERT INTO facts VALUES (X'01A2F652C5DF766C8F85F0ADF3ABA4CE', X'00000000000000000000000000000000', 'id_used', X'01A2F652C5E071859A506DD3AB457BEE', '2027-01-08T17:22:29.468278+00:00');
INSERT INTO facts VALUES (X'01A2F652C70B755194F36E58C113459F', X'00000000000000000000000000000000', 'shaped_by:01a0f356-ca7c-75f6-9080-6fda371d2448', X'01A2F652C71172AFA6D9567D9189248F', '2027-01-08T17:22:29.771897+00:00');
INSERT INTO facts VALUES (X'01A2F652C7B27178A3B57E994D38192E', X'00000000000000000000000000000000', 'id_used', X'01A2F652C7B377A1A06E2707BB0F97F2', '2027-01-08T17:22:29.936769+00:00');
INSERT INTO facts VALUES (X'01A0F356CA7C75F690806FDA371D2448', X'01A2F652C7B27178A3B57E994D38192E', 'member_set', X'01A2F652C7B67107A945D5F37E2BF441', '2027-01-08T17:22:29.942099+00:00');
INSERT INTO facts VALUES (X'01A2F652C7C2767FA37ABBB0DACEE85A', X'00000000000000000000000000000000', 'shaped_by:01a0f356-ca7c-75f6-9080-6fda371d2448', X'01A2F652C7C5728F860D5838E3647BBC', '2027-01-08T17:22:29.954663+00:00');
INSERT INTO facts VALUES (X'01A2F652C7CC7341A8AF08F8466332EE', X'00000000000000000000000000000000', 'id_used', X'01A2F652C7D0756CAFE74D6EB7A298BA', '2027-01-08T17:22:29.964653+00:00');
INSERT INTO facts VALUES (X'01A2F652C7D977F0808FA7F6C42B4FC5', X'00000000000000000000000000000000', 'shaped_by:01a0f356-ca7c-75f6-9080-6fda371d2448', X'01A2F652C7DC75F3B2088D7DFD22234A', '2027-01-08T17:22:29.977726+00:00');
INSERT INTO facts VALUES (X'01A2F652C7F377118239D1F91B805938', X'00000000000000000000000000000000', 'id_used', X'01A2F652C7FA70FA8CCD2C93E29643B4', '2027-01-08T17:22:30.004893+00:00');
INSERT INTO facts VALUES (X'01A2F652C7F377118239D1F91B805938', X'01A2F652C7B27178A3B57E994D38192E', 'member_set', X'01A2F652C806729C9331989AC9DB8E4B', '2027-01-08T17:22:30.022025+00:00');
INSERT INTO facts VALUES (X'FCF2013D53FC4E9696A5A6686F122E94', X'00000000000000000000000000000000', 'user_imported:old', X'01A2F652C87670E9B1A51C369F45652A', '2027-01-08T17:22:30.126762+00:00');
INSERT INTO facts VALUES (X'FFFC7C6325814391818BDE8C7471FF7D', X'00000000000000000000000000000000', 'user_imported:old', X'01A2F652C87670E9B1A51C37765CDFBE', '2027-01-08T17:22:30.126762+00:00');
INSERT INTO facts VALUES (X'FCF2013D53FC4E9696A5A6686F122E94', X'01A2F652C7B27178A3B57E994D38192E', 'member_set', X'01A2F652C87777FC88B010284D37CE59', '2027-01-08T17:22:30.135543+00:00');
INSERT INTO facts VALUES (X'FFFC7C6325814391818BDE8C7471FF7D', X'01A2F652C7B27178A3B57E994D38192E', 'member_set', X'01A2F652C87777FC88B01029A98B0081', '2027-01-08T17:22:30.135543+00:00');
INSERT INTO facts VALUES (X'BCAD8773490A4D4C8AF1DEA7C2004DBF', X'01A2F652C7B27178A3B57E994D38192E', 'member_set', X'01A2F652C9EC74828AF14F8292E7CE2A', '2027-01-08T17:22:30.508712+00:00');
INSERT INTO facts VALUES (X'FCF2013D53FC4E9696A5A6686F122E94', X'01A2F652C7B27178A3B57E994D38192E', 'access_webhook:01a2f652-c7cc-7341-a8af-08f8466332ee', X'01A2F652CDD07775AC50B3D1B1FB414B', '2027-01-08T17:22:31.504665+00:00');
INSERT INTO facts VALUES (X'01A2F652CEF17646BF77B635748C824D', X'00000000000000000000000000000000', 'id_used', X'01A2F652CEF770EC954B806B888C9997', '2027-01-08T17:22:31.794721+00:00');
INSERT INTO facts VALUES (X'01A2F652CEFB71E6A5D32EBF7E1F46E4', X'00000000000000000000000000000000', 'id_used', X'01A2F652CEFC71F7A9EBF35771B201EE', '2027-01-08T17:22:31.801777+00:00');
INSERT INTO facts VALUES (X'01A0F356CA7C75F690806FDA371D2448', X'01A2F652CEFB71E6A5D32EBF7E1F46E4', 'member_set', X'01A2F652CEFF752EB6EC08A4F807B1BD', '2027-01-08T17:22:31.807016+00:00');
INSERT INTO facts VALUES (X'01A2F652CF267526A7E4B85686FFE2E1', X'00000000000000000000000000000000', 'id_used', X'01A2F652CF27718191FCFB8A77D5E8A5', '2027-01-08T17:22:31.845490+00:00');
INSERT INTO facts VALUES (X'01A0F356CA7C75F690806FDA371D2448', X'01A2F652CF267526A7E4B85686FFE2E1', 'member_set', X'01A2F652CF2974D59C6F81723DC818A2', '2027-01-08T17:22:31.849925+00:00');
INSERT INTO facts VALUES (X'01A2F652CF3370ECA61F5F3060D38C89', X'00000000000000000000000000000000', 'id_used', X'01A2F652CF34771C84556433A2F751EF', '2027-01-08T17:22:31.856400+00:00');
INSERT INTO facts VALUES (X'01A2F652CFC972C59F2FA00DE16AD628', X'00000000000000000000000000000000', 'id_used', X'01A2F652CFCB7240994CEF0FA750B1A4', '2027-01-08T17:22:32.009101+00:00');
INSERT INTO facts VALUES (X'01A2F652CFCF73678D4BB4EE85A8AA3D', X'00000000000000000000000000000000', 'shaped_by:01a0f356-ca7c-75f6-9080-6fda371d2448', X'01A2F652CFD2751A8CF6CD0DB2237B18', '2027-01-08T17:22:32.015601+00:00');
INSERT INTO facts VALUES (X'01A2F652CFEB7240A1E5527934F7D255', X'00000000000000000000000000000000', 'id_used', X'01A2F652CFF072E48A88973332E05FA0', '2027-01-08T17:22:32.044394+00:00');
INSERT INTO facts VALUES (X'01A2F652CFEB7240A1E5527934F7D255', X'01A2F652CF267526A7E4B85686FFE2E1', 'credential_added', X'01A2F652CFF675348E105248B90B662A', '2027-01-08T17:22:32.050549+00:00');
INSERT INTO facts VALUES (X'01A2F652CFEB7240A1E5527934F7D255', X'01A2F652CF267526A7E4B85686FFE2E1', 'member_set', X'01A2F652CFF675348E10524A7B02685E', '2027-01-08T17:22:32.054708+00:00');
INSERT INTO facts VALUES (X'01A2F652D006778C9BDC155544A0EE47', X'00000000000000000000000000000000', 'id_used', X'01A2F652D009765EA162BCA8170BFBAE', '2027-01-08T17:22:32.070910+00:00');
INSERT INTO facts VALUES (X'01A2F652D0C176A28315FD16C722A868', X'00000000000000000000000000000000', 'id_used', X'01A2F652D0C2770CB5CC8D848F5E3880', '2027-01-08T17:22:32.255839+00:00');
INSERT INTO facts VALUES (X'01A0F356CA7C75F690806FDA371D2448', X'01A2F652D0C176A28315FD16C722A868', 'member_set', X'01A2F652D0C572DBBF2230DBE30FFD29', '2027-01-08T17:22:32.261040+00:00');
INSERT INTO facts VALUES (X'01A2F652D1477566BCA22C4C3C668DAF', X'00000000000000000000000000000000', 'id_used', X'01A2F652D14973E8B8D732C611F5AB8D', '2027-01-08T17:22:32.390511+00:00');
INSERT INTO facts VALUES (X'01A0F356CA7C75F690806FDA371D2448', X'01A2F652D1477566BCA22C4C3C668DAF', 'member_set', X'01A2F652D14B75D38C470BFCEF936100', '2027-01-08T17:22:32.395450+00:00');
INSERT INTO facts VALUES (X'01A2F652D155741CAB87B0CEEC448A60', X'00000000000000000000000000000000', 'id_used', X'01A2F652D156761AA13C5DE3703547EB', '2027-01-08T17:22:32.401036+00:00');
INSERT INTO facts VALUES (X'01A2F652D16072DF8757C359851BACBE', X'00000000000000000000000000000000', 'id_used', X'01A2F652D1647701AB66AF3C79ED66A5', '2027-01-08T17:22:32.416411+00:00');
INSERT INTO facts VALUES (X'7A8EECECB8B4499994E38115737E806E', X'00000000000000000000000000000000', 'email_changed', X'01A2F652D418768DB0D57EE0D9804C35', '2027-01-08T17:22:33.102459+00:00');
INSERT INTO facts VALUES (X'6506504FEC9C4968AF9116DF07043FC1', X'00000000000000000000000000000000', 'user_imported:old', X'01A2F652D45B778CAE3EFE7BE735F167', '2027-01-08T17:22:33.175018+00:00');
INSERT INTO facts VALUES (X'969A5522EA7544AEB140F711A9CB7CD5', X'01A2F652D155741CAB87B0CEEC448A60', 'time_lost', X'01A2F652D71673E380910D213175FB32', '2027-01-08T17:22:33.873668+00:00');
INSERT INTO facts VALUES (X'969A5522EA7544AEB140F711A9CB7CD5', X'01A2F652D155741CAB87B0CEEC448A60', 'member_set', X'01A2F652D71A711DB72F68727F53B95A', '2027-01-08T17:22:33.882078+00:00');
INSERT INTO facts VALUES (X'01A2F652D8A27353B3C857F27FB137EC', X'00000000000000000000000000000000', 'id_used', X'01A2F652D8A7746EB224B0E8288515DF', '2027-01-08T17:22:34.275163+00:00');
INSERT INTO bookings VALUES (X'01A2F652CFC972C59F2FA00DE16AD628', X'01A2F652CF267526A7E4B85686FFE2E1', '2027-01-08T17:22:32.022458+00:00');
INSERT INTO join_links VALUES (X'01A2F652D75B77C48E9CD1EE338055D3', X'01A2F652D1477566BCA22C4C3C668DAF', X'01A0F356CA7C75F690806FDA371D2448', 'person', 'user', X'01A2F652D16072DF8757C359851BACBE', '', 'students.example', 50, '2027-01-08T17:22:33.943354+00:00', '2027-01-15T17:22:33.943354+00:00', NULL);
INSERT INTO key_fingerprint VALUES (0, X'0164ED4264EB3D3547C239CB8E6C538A7F82C482CD6966FB1AF860BDC5ADD2BF', NULL);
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
CREATE INDEX organisations_folded ON organisations (id)
WHERE CAST(search_name AS text) GLOB '*[^ -~]*' AND substr(hex(search_name), -2) <> '20';
CREATE INDEX memberships_folded ON memberships (id)
WHERE CAST(search_name AS text) GLOB '*[^ -~]*' AND substr(hex(search_name), -2) <> '20';
CREATE INDEX invitations_folded ON invitations (id)
WHERE CAST(search_name AS text) GLOB '*[^ -~]*' AND substr(hex(search_name), -2) <> '20';
CREATE INDEX organisations_default_application ON organisations (default_application_id)
    WHERE default_application_id IS NOT NULL;
CREATE INDEX join_links_organisation ON join_links (organisation_id, id);
CREATE INDEX join_links_creator ON join_links (creator_id);
CREATE INDEX join_links_expiry ON join_links (expires_at);
CREATE INDEX invitations_join_link ON invitations (join_link_id) WHERE join_link_id IS NOT NULL;
