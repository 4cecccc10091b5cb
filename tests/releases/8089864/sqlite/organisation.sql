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
, last_sign_in_on timestamptz, observed_since timestamptz, has_mfa boolean, sign_in_as_of timestamptz NOT NULL DEFAULT '1970-01-01T00:00:00+00:00', is_email_unverified boolean NOT NULL DEFAULT false, provisioned_by uuid, is_deactivated boolean NOT NULL DEFAULT false);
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
, for_organisations_below boolean NOT NULL DEFAULT true, has_id_token_claims boolean NOT NULL DEFAULT false, has_jwt_access_tokens boolean NOT NULL DEFAULT false, api_application_id uuid, has_registration boolean NOT NULL DEFAULT false, has_directory_registration boolean NOT NULL DEFAULT false, access_url text NOT NULL DEFAULT '', registration_closed_at timestamptz, chosen_callback_secret bytea, subject_source text NOT NULL DEFAULT '');
CREATE TABLE application_access (
    subject_id uuid NOT NULL,
    organisation_id uuid NOT NULL,
    application_id uuid NOT NULL REFERENCES applications (id) ON DELETE CASCADE,
    role_id uuid NOT NULL REFERENCES roles (id) ON DELETE RESTRICT,
    created_at timestamptz NOT NULL, is_from_group boolean NOT NULL DEFAULT false,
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
, application_roles text NOT NULL DEFAULT '', phone varchar(16) NOT NULL DEFAULT '', mail_event_id uuid, mail_event_issue integer NOT NULL DEFAULT 0, reconcile_at timestamptz, last_name_key bytea NOT NULL DEFAULT '');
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
, roles text NOT NULL DEFAULT '', needs_confirmation boolean NOT NULL DEFAULT false, organisation_name text NOT NULL DEFAULT '', reserved_role text NOT NULL DEFAULT '', reserved_for text NOT NULL DEFAULT '', time_zone text NOT NULL DEFAULT '');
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
, display_name text NOT NULL DEFAULT '', mass_removal_at timestamptz, mass_removal_people integer NOT NULL DEFAULT 0);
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
    resource_id uuid NOT NULL,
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
);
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
);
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
INSERT INTO outbox VALUES (X'01A2C559A83F7491A6607D0F6A864ADC', 'organisation.invitation.created.v1', X'01A2C559A83F7491A6607D0E223A9262', X'0A2430316132633535392D613833662D373439312D613636302D376430653232336139323632122430316132633535392D386361652D373235372D613435312D6334346364373666343165641801', '00-e302e4f4b90e817a6d05c4e5157da6f2-3f8d51f72465cd4d-01', '2026-12-30T05:08:37.057696+00:00', '2026-12-30T05:13:37.144579+00:00', 1, NULL, 1, NULL, NULL, 'the mail server is unavailable or asks for a retry');
INSERT INTO outbox VALUES (X'01A2C559ADB970A6B0B79E2282DCB529', 'organisation.invitation.created.v1', X'01A2C559ADB970A6B0B79E216E1C5ACF', X'0A2430316132633535392D616462392D373061362D623062372D396532313665316335616366122430316132633535392D386361652D373235372D613435312D6334346364373666343165641801', '00-196bf1ae99caaf2c4a57abbf318badc8-e18e6c9bd6cdfbf9-01', '2026-12-30T05:08:38.460542+00:00', '2026-12-30T05:08:38.460542+00:00', 0, NULL, 1, NULL, NULL, '');
INSERT INTO inbox VALUES ('organisation.platform-owner', X'01A2C559886C703F8D3BC804CF462409', '2026-12-30T05:08:29.314637+00:00');
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A2C5598D6B74EEBC9E500E3CAB9752', '2026-12-30T05:08:30.209002+00:00');
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A2C5598F5B70848F4D37D41CAABDB2', '2026-12-30T05:08:30.700589+00:00');
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A2C5599303709DA40A426B48532A60', '2026-12-30T05:08:31.651966+00:00');
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A2C5599538701EBFB3A407609411F3', '2026-12-30T05:08:32.204574+00:00');
INSERT INTO inbox VALUES ('organisation.users', X'01A2C55996DD714FA8A284105043B5EA', '2026-12-30T05:08:32.633300+00:00');
INSERT INTO inbox VALUES ('organisation.users', X'01A2C5599761723C999D248228650A28', '2026-12-30T05:08:32.825658+00:00');
INSERT INTO inbox VALUES ('organisation.history', X'01A2C55998127691B83792A1EDB13B0B', '2026-12-30T05:08:32.939103+00:00');
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A2C55998A67725B948C5573ED598C1', '2026-12-30T05:08:33.086329+00:00');
INSERT INTO inbox VALUES ('organisation.users', X'01A2C559990E731F8F3A2BB11AEA4A8A', '2026-12-30T05:08:33.187503+00:00');
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A2C55999B2776BBD201768FAF713A5', '2026-12-30T05:08:33.354443+00:00');
INSERT INTO inbox VALUES ('organisation.history', X'01A2C5599AAD754C8EAB2EA5B534983B', '2026-12-30T05:08:33.592306+00:00');
INSERT INTO inbox VALUES ('organisation.history', X'01A2C5599B7971119AE0C86139CEC982', '2026-12-30T05:08:33.800099+00:00');
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A2C5599ECC7562A2C78EA8AD868B36', '2026-12-30T05:08:34.666636+00:00');
INSERT INTO inbox VALUES ('organisation.history', X'01A2C559A2347117A69D7760F9FE8B59', '2026-12-30T05:08:35.522531+00:00');
INSERT INTO inbox VALUES ('organisation.users', X'01A2C559A24D74BAB9AB154EB424D9F4', '2026-12-30T05:08:35.565497+00:00');
INSERT INTO inbox VALUES ('organisation.users', X'01A2C559A27E7029A747AD00BF268E6D', '2026-12-30T05:08:35.608943+00:00');
INSERT INTO inbox VALUES ('organisation.users', X'01A2C559A2A473B0A25A20E9464DC7A1', '2026-12-30T05:08:35.683471+00:00');
INSERT INTO inbox VALUES ('organisation.access-callbacks', X'01A2C559A6357160B9A8A0D4DB6BF571', '2026-12-30T05:08:36.567921+00:00');
INSERT INTO inbox VALUES ('organisation.history', X'01A2C559A6CF74338CB640261A0BD59A', '2026-12-30T05:08:36.704538+00:00');
INSERT INTO inbox VALUES ('organisation.history', X'01A2C559A71B7091BB1D0B48E8BA9944', '2026-12-30T05:08:36.784609+00:00');
INSERT INTO inbox VALUES ('organisation.history', X'01A2C559A7737263B80431CDC236C72A', '2026-12-30T05:08:36.871076+00:00');
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A2C559A807765B8033CBE5A3528800', '2026-12-30T05:08:37.028620+00:00');
INSERT INTO attempts VALUES ('organisation.callbacks', X'01A2C5599312773EA062844443539467', 1, 1, 'the application answered 410: it does not want this callback', '2026-12-30T05:08:31.703297+00:00', '2026-12-30T05:08:31.703297+00:00');
INSERT INTO attempts VALUES ('organisation.access-callbacks', X'01A2C559A676727F97BC4DF38931DED9', 1, 1, 'the application answered 410: it does not want this callback', '2026-12-30T05:08:36.646811+00:00', '2026-12-30T05:08:36.646811+00:00');
INSERT INTO requests VALUES (X'01A2C559886A7585A522562BC6FA2EBA', X'01890A5DAC96774BBCCEB302099A8057', 'invitations.create', X'EAFFE4A96ECC81405EA12DA88D5B4F5F826B5BF5BBCAACB4251CF5DEEA58F858', X'0AF2010A2430316132633535392D616462392D373061362D623062372D396532313665316335616366122430316132633535392D386361652D373235372D613435312D6334346364373666343165641A116772616365406578616D706C652E636F6D2A077465616368657230013A02656E422430316132633535392D383836612D373538352D613532322D3536326263366661326562614A2436303937666337362D343531332D343031382D613031302D373165346139373062633631520C08D6E9DCD906108896BFD9015A0C08D6A3D2D906108896BFD901620C08D6A3D2D906108896BFD901C201027631C80101D00101E00101', '2026-12-30T05:08:38.456117+00:00');
INSERT INTO organisations VALUES (X'00000000000000000000000000000000', NULL, 0, X'00000000000000000000000000000000', 'Usher', X'7573686572', '', NULL, '', 0, '', 'inherit', 1, '2026-12-30T05:08:28.655963+00:00', '2026-12-30T05:08:28.655963+00:00', '', '', '', '', NULL, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0);
INSERT INTO organisations VALUES (X'01A2C5598C857640A02431277B8D549B', X'00000000000000000000000000000000', 1, X'01A2C5598C857640A02431277B8D549B', 'ABC Holdings', X'61626320686F6C64696E6773', '', NULL, '', 0, '', 'inherit', 1, '2026-12-30T05:08:29.952925+00:00', '2026-12-30T05:08:29.952925+00:00', '', '', '', '', NULL, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0);
INSERT INTO organisations VALUES (X'01A2C5598CAE7257A451C44CD76F41ED', X'01A2C5598C857640A02431277B8D549B', 2, X'01A2C5598C857640A02431277B8D549B', 'ABC Holdings - Child 1', X'61626320686F6C64696E6773202D206368696C642031', '', NULL, '', 0, '', 'inherit', 1, '2026-12-30T05:08:29.995301+00:00', '2026-12-30T05:08:29.995301+00:00', '', '', '', '', NULL, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0);
INSERT INTO organisations VALUES (X'01A2C55994BB7258BF3547ACF961556A', X'01A2C5598C857640A02431277B8D549B', 2, X'01A2C5598C857640A02431277B8D549B', 'North School', X'6E6F727468207363686F6F6C', '', NULL, '', 0, '', 'inherit', 3, '2026-12-30T05:08:32.057279+00:00', '2026-12-30T05:08:32.855061+00:00', '', '', '#0b5d4b', 'Asia/Tokyo', X'01A2C55997EB73DDABF3080B3F9E1C42', 0, 3, 1, 0, 0, 2, 1, 3, 0, 2, 0, 0);
INSERT INTO organisations VALUES (X'01A2C5599AB8736F89282B964AA702E9', X'00000000000000000000000000000000', 1, X'01A2C5599AB8736F89282B964AA702E9', 'Acme', X'61636D65', '', NULL, '', 0, '', 'inherit', 1, '2026-12-30T05:08:33.588858+00:00', '2026-12-30T05:08:33.588858+00:00', '', '', '', '', NULL, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0);
INSERT INTO organisation_ancestors VALUES (X'00000000000000000000000000000000', X'00000000000000000000000000000000', 0);
INSERT INTO organisation_ancestors VALUES (X'01A2C5598C857640A02431277B8D549B', X'00000000000000000000000000000000', 1);
INSERT INTO organisation_ancestors VALUES (X'01A2C5598C857640A02431277B8D549B', X'01A2C5598C857640A02431277B8D549B', 0);
INSERT INTO organisation_ancestors VALUES (X'01A2C5598CAE7257A451C44CD76F41ED', X'00000000000000000000000000000000', 2);
INSERT INTO organisation_ancestors VALUES (X'01A2C5598CAE7257A451C44CD76F41ED', X'01A2C5598C857640A02431277B8D549B', 1);
INSERT INTO organisation_ancestors VALUES (X'01A2C5598CAE7257A451C44CD76F41ED', X'01A2C5598CAE7257A451C44CD76F41ED', 0);
INSERT INTO organisation_ancestors VALUES (X'01A2C55994BB7258BF3547ACF961556A', X'00000000000000000000000000000000', 2);
INSERT INTO organisation_ancestors VALUES (X'01A2C55994BB7258BF3547ACF961556A', X'01A2C5598C857640A02431277B8D549B', 1);
INSERT INTO organisation_ancestors VALUES (X'01A2C55994BB7258BF3547ACF961556A', X'01A2C55994BB7258BF3547ACF961556A', 0);
INSERT INTO organisation_ancestors VALUES (X'01A2C5599AB8736F89282B964AA702E9', X'00000000000000000000000000000000', 1);
INSERT INTO organisation_ancestors VALUES (X'01A2C5599AB8736F89282B964AA702E9', X'01A2C5599AB8736F89282B964AA702E9', 0);
INSERT INTO organisation_words VALUES (X'616263', X'01A2C5598C857640A02431277B8D549B', 0);
INSERT INTO organisation_words VALUES (X'686F6C64696E6773', X'01A2C5598C857640A02431277B8D549B', 0);
INSERT INTO organisation_words VALUES (X'616263', X'01A2C5598CAE7257A451C44CD76F41ED', 0);
INSERT INTO organisation_words VALUES (X'686F6C64696E6773', X'01A2C5598CAE7257A451C44CD76F41ED', 0);
INSERT INTO organisation_words VALUES (X'6368696C64', X'01A2C5598CAE7257A451C44CD76F41ED', 0);
INSERT INTO organisation_words VALUES (X'31', X'01A2C5598CAE7257A451C44CD76F41ED', 0);
INSERT INTO organisation_words VALUES (X'6E6F727468', X'01A2C55994BB7258BF3547ACF961556A', 0);
INSERT INTO organisation_words VALUES (X'7363686F6F6C', X'01A2C55994BB7258BF3547ACF961556A', 0);
INSERT INTO organisation_words VALUES (X'61636D65', X'01A2C5599AB8736F89282B964AA702E9', 0);
INSERT INTO people VALUES (X'01A2C559886A7585A522562BC6FA2EBA', 'owner@example.com', X'6F776E6572406578616D706C652E636F6D', 'Platform owner', '2026-12-30T05:08:29.314637+00:00', 0, NULL, '2026-12-30T00:00:00+00:00', '2026-12-30T00:00:00+00:00', 0, '2026-12-30T05:08:30.731086+00:00', 0, NULL, 0);
INSERT INTO people VALUES (X'45DFEC16C70E42CCB287E3EACE6B1FC3', 'dean@example.com', X'6465616E406578616D706C652E636F6D', 'Ada Lovelace', '2026-12-30T05:08:30+00:00', 0, NULL, '2026-12-30T00:00:00+00:00', '2026-12-30T00:00:00+00:00', 0, '2026-12-30T05:08:30.740804+00:00', 0, NULL, 0);
INSERT INTO people VALUES (X'7DF5BB7DB812448187D9154C328A7FEE', 'ada@example.com', X'616461406578616D706C652E636F6D', 'Ada Lovelace', '2026-12-30T05:08:30+00:00', 0, NULL, '2026-12-30T00:00:00+00:00', '2026-12-30T00:00:00+00:00', 0, '2026-12-30T05:08:31.749047+00:00', 0, NULL, 0);
INSERT INTO people VALUES (X'662A7E3469DB4EB4ADD6A9E71D4D51A3', 'judy@example.com', X'6A756479406578616D706C652E636F6D', 'Ada Lovelace', '2026-12-30T05:08:32+00:00', 0, '2026-12-30T05:08:32.604791+00:00', '2026-12-30T00:00:00+00:00', '2026-12-30T00:00:00+00:00', 1, '2026-12-30T05:08:32.875818+00:00', 0, NULL, 0);
INSERT INTO people VALUES (X'05C0269E93E5457991D53CF8D0E83348', 'ken@staff.example', X'6B656E4073746166662E6578616D706C65', 'Ken Thompson', '2026-12-30T05:08:33.159762+00:00', 0, '2026-12-30T05:08:33.159762+00:00', '2026-12-30T00:00:00+00:00', '2026-12-30T00:00:00+00:00', NULL, '2026-12-30T05:08:33.851165+00:00', 0, NULL, 0);
INSERT INTO people VALUES (X'01A2C5599B7777BEB284F5238785E782', '', X'', 'billing', '2026-12-30T05:08:33.845407+00:00', 0, NULL, NULL, NULL, NULL, '2026-12-30T05:08:34.980874+00:00', 0, NULL, 0);
INSERT INTO people VALUES (X'789AC35F2A1A4DC7A09159AA5138E5CC', 'mia@example.com', X'6D6961406578616D706C652E636F6D', 'mia', '2026-12-30T05:08:34.755634+00:00', 0, '2026-12-30T05:08:34.755634+00:00', NULL, '2026-12-30T00:00:00+00:00', 0, '2026-12-30T05:08:34.980874+00:00', 0, NULL, 0);
INSERT INTO people VALUES (X'D52C455996944AC791BE87DBF0461A14', 'noah@example.com', X'6E6F6168406578616D706C652E636F6D', 'noah', '2026-12-30T05:08:34.755634+00:00', 0, '2026-12-30T05:08:34.755634+00:00', NULL, '2026-12-30T00:00:00+00:00', 0, '2026-12-30T05:08:34.980874+00:00', 1, NULL, 0);
INSERT INTO people VALUES (X'3ED76B0006764AF3A9C4624E58E5DF51', 'olga@staff.example', X'6F6C67614073746166662E6578616D706C65', 'Olga Taussky', '2026-12-30T05:08:35.532658+00:00', 0, '2026-12-30T05:08:35.532658+00:00', NULL, '2026-12-30T00:00:00+00:00', 0, '2026-12-30T05:08:35.557783+00:00', 0, X'01A2C559980977608D9A2A4B1A2C910F', 0);
INSERT INTO people VALUES (X'57D6FCB6AD934F7E9AB62D0877043A24', 'paul@staff.example', X'7061756C4073746166662E6578616D706C65', 'Paul Baran', '2026-12-30T05:08:35.581748+00:00', 1, '2026-12-30T05:08:35.618773+00:00', NULL, '2026-12-30T00:00:00+00:00', 0, '2026-12-30T05:08:35.676983+00:00', 0, X'01A2C559980977608D9A2A4B1A2C910F', 1);
INSERT INTO person_words VALUES (X'706C6174666F726D', X'01A2C559886A7585A522562BC6FA2EBA', 0);
INSERT INTO person_words VALUES (X'6F776E6572', X'01A2C559886A7585A522562BC6FA2EBA', 0);
INSERT INTO person_words VALUES (X'616461', X'45DFEC16C70E42CCB287E3EACE6B1FC3', 0);
INSERT INTO person_words VALUES (X'6C6F76656C616365', X'45DFEC16C70E42CCB287E3EACE6B1FC3', 0);
INSERT INTO person_words VALUES (X'616461', X'7DF5BB7DB812448187D9154C328A7FEE', 0);
INSERT INTO person_words VALUES (X'6C6F76656C616365', X'7DF5BB7DB812448187D9154C328A7FEE', 0);
INSERT INTO person_words VALUES (X'616461', X'662A7E3469DB4EB4ADD6A9E71D4D51A3', 0);
INSERT INTO person_words VALUES (X'6C6F76656C616365', X'662A7E3469DB4EB4ADD6A9E71D4D51A3', 0);
INSERT INTO person_words VALUES (X'6B656E', X'05C0269E93E5457991D53CF8D0E83348', 0);
INSERT INTO person_words VALUES (X'74686F6D70736F6E', X'05C0269E93E5457991D53CF8D0E83348', 0);
INSERT INTO person_words VALUES (X'62696C6C696E67', X'01A2C5599B7777BEB284F5238785E782', 0);
INSERT INTO person_words VALUES (X'6D6961', X'789AC35F2A1A4DC7A09159AA5138E5CC', 0);
INSERT INTO person_words VALUES (X'6E6F6168', X'D52C455996944AC791BE87DBF0461A14', 0);
INSERT INTO person_words VALUES (X'6F6C6761', X'3ED76B0006764AF3A9C4624E58E5DF51', 0);
INSERT INTO person_words VALUES (X'74617573736B79', X'3ED76B0006764AF3A9C4624E58E5DF51', 0);
INSERT INTO person_words VALUES (X'7061756C', X'57D6FCB6AD934F7E9AB62D0877043A24', 0);
INSERT INTO person_words VALUES (X'626172616E', X'57D6FCB6AD934F7E9AB62D0877043A24', 0);
INSERT INTO roles VALUES (X'00000000000000000000000000000001', X'00000000000000000000000000000000', 0, 'owner', 'owner', 'owner', 0, '', 0, 1, '2026-12-30T05:08:28.655963+00:00', '2026-12-30T05:08:28.655963+00:00', NULL);
INSERT INTO roles VALUES (X'00000000000000000000000000000002', X'00000000000000000000000000000000', 0, 'admin', 'admin', 'admin', 0, '', 0, 1, '2026-12-30T05:08:28.655963+00:00', '2026-12-30T05:08:28.655963+00:00', NULL);
INSERT INTO roles VALUES (X'00000000000000000000000000000003', X'00000000000000000000000000000000', 0, 'approver', 'approver', 'approver', 0, '', 0, 1, '2026-12-30T05:08:28.655963+00:00', '2026-12-30T05:08:28.655963+00:00', NULL);
INSERT INTO roles VALUES (X'00000000000000000000000000000004', X'00000000000000000000000000000000', 0, 'user', 'user', 'user', 0, '', 1, 1, '2026-12-30T05:08:28.655963+00:00', '2026-12-30T05:08:28.655963+00:00', NULL);
INSERT INTO roles VALUES (X'00000000000000000000000000000005', X'00000000000000000000000000000000', 0, 'support', 'support', 'support', 0, '', 0, 1, '2026-12-30T05:08:28.655963+00:00', '2026-12-30T05:08:28.655963+00:00', NULL);
INSERT INTO roles VALUES (X'00000000000000000000000000000006', X'00000000000000000000000000000006', 0, 'helpdesk', 'helpdesk', 'helpdesk', 0, '', 0, 1, '2026-12-30T05:08:28.655963+00:00', '2026-12-30T05:08:28.655963+00:00', NULL);
INSERT INTO roles VALUES (X'01A2C5598CC77623A530BDC382A85F8F', X'01A2C5598C857640A02431277B8D549B', 0, 'teacher', 'teacher', 'teacher', 9, '', 0, 1, '2026-12-30T05:08:30.023889+00:00', '2026-12-30T05:08:30.023889+00:00', NULL);
INSERT INTO roles VALUES (X'01A2C55990DA7189AAAF07D0D5A28F63', X'01A2C55990DA7189AAAF07CF6258C60E', 1, 'clerk', 'clerk', 'clerk', 0, '', 0, 1, '2026-12-30T05:08:31.060498+00:00', '2026-12-30T05:08:31.060498+00:00', NULL);
INSERT INTO roles VALUES (X'01A2C55999247349B68E08C633D2CDA9', X'01A2C55990DA7189AAAF07CF6258C60E', 1, 'auditor', 'auditor', 'auditor', 0, '', 0, 1, '2026-12-30T05:08:33.188360+00:00', '2026-12-30T05:08:33.188360+00:00', NULL);
INSERT INTO roles VALUES (X'01A2C5599AEC769787457362FB9289E5', X'01A2C5599AB8736F89282B964AA702E9', 0, 'clerk', 'clerk', 'clerk', 9, '', 0, 1, '2026-12-30T05:08:33.644566+00:00', '2026-12-30T05:08:33.644566+00:00', NULL);
INSERT INTO roles VALUES (X'01A2C5599B0C77F8B936606BC20FD522', X'01A2C5599B0A73A0ADC636632B2039EB', 1, 'user', 'user', 'user', 0, '', 0, 1, '2026-12-30T05:08:33.665942+00:00', '2026-12-30T05:08:33.665942+00:00', NULL);
INSERT INTO roles VALUES (X'01A2C5599B27723C8E50BDEB92DB4ED8', X'01A2C5599B0A73A0ADC636632B2039EB', 1, 'editor', 'editor', 'editor', 0, 'pages.edit', 0, 1, '2026-12-30T05:08:33.703164+00:00', '2026-12-30T05:08:33.703164+00:00', NULL);
INSERT INTO memberships VALUES (X'01A2C559886A7585A522562BC6FA2EBA', X'00000000000000000000000000000000', X'01A2C5598A0A77F698B40F490107387D', X'706C6174666F726D206F776E6572', 'active', 0, 0, NULL, NULL, NULL, 1, '2026-12-30T05:08:29.314637+00:00', 0, X'706C6174666F726D206F776E657200706C6174666F726D206F776E6572', '2026-12-30T05:08:29.314637+00:00');
INSERT INTO memberships VALUES (X'01A2C559886A7585A522562BC6FA2EBA', X'01A2C5598C857640A02431277B8D549B', X'01A2C5598C8E7017A8141C427C7703C3', X'706C6174666F726D206F776E6572', 'active', 0, 0, NULL, NULL, NULL, 1, '2026-12-30T05:08:29.952925+00:00', 0, X'706C6174666F726D206F776E657200706C6174666F726D206F776E6572', '2026-12-30T05:08:29.952925+00:00');
INSERT INTO memberships VALUES (X'45DFEC16C70E42CCB287E3EACE6B1FC3', X'01A2C5598C857640A02431277B8D549B', X'01A2C5598E4673359F391B1E0A6602BB', X'616461206C6F76656C616365', 'active', 0, 0, NULL, NULL, NULL, 1, '2026-12-30T05:08:30.391591+00:00', 0, X'616461206C6F76656C61636500616461206C6F76656C616365', '2026-12-30T05:08:30.391591+00:00');
INSERT INTO memberships VALUES (X'7DF5BB7DB812448187D9154C328A7FEE', X'01A2C5598CAE7257A451C44CD76F41ED', X'01A2C5598FF873F1A5E0486385E54EE3', X'616461206C6F76656C616365', 'active', 0, 0, NULL, NULL, NULL, 1, '2026-12-30T05:08:30.830830+00:00', 0, X'616461206C6F76656C61636500616461206C6F76656C616365', '2026-12-30T05:08:30.830830+00:00');
INSERT INTO memberships VALUES (X'662A7E3469DB4EB4ADD6A9E71D4D51A3', X'01A2C55994BB7258BF3547ACF961556A', X'01A2C55995B474899735E2CF6875185A', X'616461206C6F76656C616365', 'active', 0, 0, NULL, NULL, NULL, 1, '2026-12-30T05:08:32.303965+00:00', 0, X'616461206C6F76656C61636500616461206C6F76656C616365', '2026-12-30T05:08:32.303965+00:00');
INSERT INTO memberships VALUES (X'01A2C559886A7585A522562BC6FA2EBA', X'01A2C5599AB8736F89282B964AA702E9', X'01A2C5599AC177F0AEDBE6D8FDDD632C', X'706C6174666F726D206F776E6572', 'active', 0, 0, NULL, NULL, NULL, 1, '2026-12-30T05:08:33.588858+00:00', 0, X'706C6174666F726D206F776E657200706C6174666F726D206F776E6572', '2026-12-30T05:08:33.588858+00:00');
INSERT INTO memberships VALUES (X'01A2C5599B7777BEB284F5238785E782', X'01A2C5599AB8736F89282B964AA702E9', X'01A2C5599CC070EFA61FEAFC63AA9328', X'62696C6C696E67', 'active', 0, 1, NULL, NULL, NULL, 1, '2026-12-30T05:08:33.845407+00:00', 0, X'62696C6C696E670062696C6C696E67', '2026-12-30T05:08:33.845407+00:00');
INSERT INTO memberships VALUES (X'789AC35F2A1A4DC7A09159AA5138E5CC', X'01A2C5599AB8736F89282B964AA702E9', X'01A2C5599F74746B9D06CBC71AA9C8CB', X'6D6961', 'active', 0, 0, NULL, NULL, NULL, 1, '2026-12-30T05:08:34.779881+00:00', 0, X'6D6961006D6961', '2026-12-30T05:08:34.779881+00:00');
INSERT INTO memberships VALUES (X'D52C455996944AC791BE87DBF0461A14', X'01A2C5599AB8736F89282B964AA702E9', X'01A2C5599F74746B9D06CBC8BBECFC90', X'6E6F6168', 'active', 0, 0, NULL, NULL, NULL, 1, '2026-12-30T05:08:34.779881+00:00', 0, X'6E6F6168006E6F6168', '2026-12-30T05:08:34.779881+00:00');
INSERT INTO memberships VALUES (X'3ED76B0006764AF3A9C4624E58E5DF51', X'01A2C5599AB8736F89282B964AA702E9', X'01A2C559A2E575B69FF2F725E202E29E', X'6F6C67612074617573736B79', 'active', 0, 0, NULL, NULL, NULL, 1, '2026-12-30T05:08:35.674367+00:00', 0, X'6F6C67612074617573736B79006F6C67612074617573736B79', '2026-12-30T05:08:35.674367+00:00');
INSERT INTO membership_roles VALUES (X'01A2C559886A7585A522562BC6FA2EBA', X'00000000000000000000000000000000', X'00000000000000000000000000000001', 0);
INSERT INTO membership_roles VALUES (X'01A2C559886A7585A522562BC6FA2EBA', X'01A2C5598C857640A02431277B8D549B', X'00000000000000000000000000000001', 0);
INSERT INTO membership_roles VALUES (X'45DFEC16C70E42CCB287E3EACE6B1FC3', X'01A2C5598C857640A02431277B8D549B', X'00000000000000000000000000000002', 0);
INSERT INTO membership_roles VALUES (X'7DF5BB7DB812448187D9154C328A7FEE', X'01A2C5598CAE7257A451C44CD76F41ED', X'01A2C5598CC77623A530BDC382A85F8F', 0);
INSERT INTO membership_roles VALUES (X'662A7E3469DB4EB4ADD6A9E71D4D51A3', X'01A2C55994BB7258BF3547ACF961556A', X'00000000000000000000000000000004', 0);
INSERT INTO membership_roles VALUES (X'01A2C559886A7585A522562BC6FA2EBA', X'01A2C5599AB8736F89282B964AA702E9', X'00000000000000000000000000000001', 0);
INSERT INTO membership_roles VALUES (X'01A2C5599B7777BEB284F5238785E782', X'01A2C5599AB8736F89282B964AA702E9', X'01A2C5599AEC769787457362FB9289E5', 0);
INSERT INTO membership_roles VALUES (X'789AC35F2A1A4DC7A09159AA5138E5CC', X'01A2C5599AB8736F89282B964AA702E9', X'01A2C5599AEC769787457362FB9289E5', 0);
INSERT INTO membership_roles VALUES (X'D52C455996944AC791BE87DBF0461A14', X'01A2C5599AB8736F89282B964AA702E9', X'01A2C5599AEC769787457362FB9289E5', 0);
INSERT INTO membership_roles VALUES (X'3ED76B0006764AF3A9C4624E58E5DF51', X'01A2C5599AB8736F89282B964AA702E9', X'01A2C5599AEC769787457362FB9289E5', 1);
INSERT INTO applications VALUES (X'01A2C55990DA7189AAAF07CF6258C60E', X'01A2C5598C857640A02431277B8D549B', 'Payroll', 'https://payroll.example/signed-in', '127.0.0.1:35017', X'01A2C55990DA7189AAAF07D0D5A28F63', 0, 1, 0, 0, 0, '', '', '', 'RS256', replace('profile\nemail\nphone\norganisations\noffline_access', '\n', char(10)), X'6768F8F849DB47A95BC48ADF68A6A07FABD79DF166192E36E399FCCC4BFD2F47', NULL, NULL, 2, '2026-12-30T05:08:31.060498+00:00', '2026-12-30T05:08:31.485507+00:00', 1, 0, 0, NULL, 0, 0, '', NULL, NULL, '');
INSERT INTO applications VALUES (X'01A2C5599B0A73A0ADC636632B2039EB', X'01A2C5599AB8736F89282B964AA702E9', 'Wiki', 'https://wiki.example/signed-in', '127.0.0.1:40515', X'01A2C5599B0C77F8B936606BC20FD522', 0, 1, 0, 0, 0, '', '', '', 'RS256', replace('profile\nemail\nphone\norganisations\noffline_access', '\n', char(10)), X'0335DF9653DA621A5A707A7C1ECF3E018BDA5CFA119FB11966F57B48E5892443', NULL, NULL, 2, '2026-12-30T05:08:33.665942+00:00', '2026-12-30T05:08:36.526627+00:00', 1, 0, 0, NULL, 0, 0, 'http://127.0.0.1:40515/hook?x=1', NULL, X'725E2C07D9979E70C7AD8D4FBCDDC91D7B7329076AA7DE65FFF6736A4EDAC168', 'old');
INSERT INTO application_access VALUES (X'7DF5BB7DB812448187D9154C328A7FEE', X'01A2C5598CAE7257A451C44CD76F41ED', X'01A2C55990DA7189AAAF07CF6258C60E', X'01A2C55990DA7189AAAF07D0D5A28F63', '2026-12-30T05:08:31.139598+00:00', 0);
INSERT INTO application_access VALUES (X'789AC35F2A1A4DC7A09159AA5138E5CC', X'01A2C5599AB8736F89282B964AA702E9', X'01A2C5599B0A73A0ADC636632B2039EB', X'01A2C5599B27723C8E50BDEB92DB4ED8', '2026-12-30T05:08:36.580697+00:00', 0);
INSERT INTO invitations VALUES (X'01A2C5598D0B75E699D68AFCB5525658', X'01A2C5598C857640A02431277B8D549B', 'dean@example.com', '', '', '', X'6465616E406578616D706C652E636F6D', '', '', 'admin', NULL, NULL, NULL, '', '', '', X'01A2C559886A7585A522562BC6FA2EBA', 'person', X'45DFEC16C70E42CCB287E3EACE6B1FC3', 'accepted', 1, NULL, 'sent', '', '2026-12-30T05:08:30.183670+00:00', 2, 2, '2026-12-31T05:08:30.090385+00:00', '2027-01-01T05:08:30.090385+00:00', '2026-12-30T05:08:30.090385+00:00', '2026-12-30T05:08:30.391591+00:00', NULL, '', '', X'01A2C5598D0B75E699D68AFDF3E5D527', 1, NULL, X'6465616E406578616D706C652E636F6D006465616E406578616D706C652E636F6D');
INSERT INTO invitations VALUES (X'01A2C5598F04745D986645E2B07FF3F4', X'01A2C5598CAE7257A451C44CD76F41ED', 'ada@example.com', '', '', '', X'616461406578616D706C652E636F6D', '', '', 'teacher', NULL, NULL, NULL, '', '', '', X'01A2C559886A7585A522562BC6FA2EBA', 'person', X'7DF5BB7DB812448187D9154C328A7FEE', 'accepted', 1, NULL, 'sent', '', '2026-12-30T05:08:30.679401+00:00', 2, 2, '2026-12-31T05:08:30.595789+00:00', '2027-01-01T05:08:30.595789+00:00', '2026-12-30T05:08:30.595789+00:00', '2026-12-30T05:08:30.830830+00:00', NULL, '', '', X'01A2C5598F04745D986645E3E31A53DC', 1, NULL, X'616461406578616D706C652E636F6D00616461406578616D706C652E636F6D');
INSERT INTO invitations VALUES (X'01A2C55992B6728FAA79BFF63C73BC3B', X'01A2C5598CAE7257A451C44CD76F41ED', 'heidi@example.com', '', '', '', X'6865696469406578616D706C652E636F6D', '', '', 'user', X'01A2C55990DA7189AAAF07CF6258C60E', NULL, NULL, '', '', 'http://127.0.0.1:35017/hook?x=1', X'01A2C559886A7585A522562BC6FA2EBA', 'person', X'6C61A56EB9ED476DB6E859A3516AF0A0', 'revoked', 1, NULL, 'sent', '', '2026-12-30T05:08:31.608682+00:00', 2, 2, '2026-12-31T05:08:31.541398+00:00', '2027-01-01T05:08:31.541398+00:00', '2026-12-30T05:08:31.541398+00:00', '2026-12-30T05:08:31.618363+00:00', '2026-12-30T05:08:31.618363+00:00', '', '', X'01A2C55992B6728FAA79BFF7AC396E3F', 1, NULL, X'6865696469406578616D706C652E636F6D006865696469406578616D706C652E636F6D');
INSERT INTO invitations VALUES (X'01A2C55994E67486BA9229282455A046', X'01A2C55994BB7258BF3547ACF961556A', 'judy@example.com', '', '', '', X'6A756479406578616D706C652E636F6D', '', '', 'user', NULL, NULL, NULL, '', '', '', X'01A2C559886A7585A522562BC6FA2EBA', 'person', X'662A7E3469DB4EB4ADD6A9E71D4D51A3', 'accepted', 1, NULL, 'sent', '', '2026-12-30T05:08:32.182389+00:00', 2, 2, '2026-12-31T05:08:32.099872+00:00', '2027-01-01T05:08:32.099872+00:00', '2026-12-30T05:08:32.099872+00:00', '2026-12-30T05:08:32.303965+00:00', NULL, '', '', X'01A2C55994E67486BA922929BE0EADA2', 1, NULL, X'6A756479406578616D706C652E636F6D006A756479406578616D706C652E636F6D');
INSERT INTO invitations VALUES (X'01A2C55998527678860F563C50F82F12', X'01A2C5598CAE7257A451C44CD76F41ED', 'ken@staff.example', '', '', '', X'6B656E4073746166662E6578616D706C65', '', '', 'user', NULL, NULL, NULL, '', '', '', X'01A2C559886A7585A522562BC6FA2EBA', 'person', X'05C0269E93E5457991D53CF8D0E83348', 'pending', 1, NULL, 'sent', '', '2026-12-30T05:08:33.058097+00:00', 2, 1, '2026-12-31T05:08:32.974917+00:00', '2027-01-01T05:08:32.974917+00:00', '2026-12-30T05:08:32.974917+00:00', '2026-12-30T05:08:32.974917+00:00', NULL, '', '', X'01A2C55998527678860F563DAEA7EB06', 1, NULL, X'6B656E4073746166662E6578616D706C65006B656E4073746166662E6578616D706C65');
INSERT INTO invitations VALUES (X'01A2C559996A735E9ECA98869F73BE38', X'01A2C5598CAE7257A451C44CD76F41ED', 'lena@example.com', '', '', '', X'6C656E61406578616D706C652E636F6D', '', '', 'user', X'01A2C55990DA7189AAAF07CF6258C60E', NULL, NULL, '', '', '', X'01A2C559886A7585A522562BC6FA2EBA', 'person', X'67B25AA270BE4E0783B137A250863BA9', 'pending', 1, NULL, 'sent', '', '2026-12-30T05:08:33.328207+00:00', 2, 1, '2026-12-31T05:08:33.255929+00:00', '2027-01-01T05:08:33.255929+00:00', '2026-12-30T05:08:33.255929+00:00', '2026-12-30T05:08:33.255929+00:00', NULL, 'auditor', '', X'01A2C559996A735E9ECA9887E9986773', 1, NULL, X'6C656E61406578616D706C652E636F6D006C656E61406578616D706C652E636F6D');
INSERT INTO invitations VALUES (X'01A2C5599E5575E3A1B9B4152E784BD0', X'01A2C5599AB8736F89282B964AA702E9', 'rita@example.com', '', '', '', X'72697461406578616D706C652E636F6D', '', '', 'clerk', NULL, NULL, NULL, '', '', '', X'01A2C559886A7585A522562BC6FA2EBA', 'person', X'9C66273D2BE14DFA82D9A6F7C4D0085C', 'pending', 1, NULL, 'sent', '', '2026-12-30T05:08:34.627766+00:00', 2, 1, '2026-12-31T05:08:34.515765+00:00', '2027-01-01T05:08:34.515765+00:00', '2026-12-30T05:08:34.515765+00:00', '2026-12-30T05:08:34.515765+00:00', NULL, '', '', X'01A2C5599E5575E3A1B9B416375CA697', 1, NULL, X'72697461406578616D706C652E636F6D0072697461406578616D706C652E636F6D');
INSERT INTO invitations VALUES (X'01A2C559A7B9757B9168FC422CF9B5D4', X'01A2C5598CAE7257A451C44CD76F41ED', 'eve@example.com', '', '', '', X'657665406578616D706C652E636F6D', '', '', 'teacher', NULL, NULL, NULL, '', '', '', X'01A2C559886A7585A522562BC6FA2EBA', 'person', X'E21F8BE3BC07440CAF75F887B5F5675E', 'pending', 1, NULL, 'sent', '', '2026-12-30T05:08:36.993575+00:00', 2, 1, '2026-12-31T05:08:36.920242+00:00', '2027-01-01T05:08:36.920242+00:00', '2026-12-30T05:08:36.920242+00:00', '2026-12-30T05:08:36.920242+00:00', NULL, '', '', X'01A2C559A7B9757B9168FC43AB4E0B07', 1, NULL, X'657665406578616D706C652E636F6D00657665406578616D706C652E636F6D');
INSERT INTO invitations VALUES (X'01A2C559A83F7491A6607D0E223A9262', X'01A2C5598CAE7257A451C44CD76F41ED', 'frank@example.com', '', '', '', X'6672616E6B406578616D706C652E636F6D', '', '', 'teacher', NULL, NULL, NULL, '', '', '', X'01A2C559886A7585A522562BC6FA2EBA', 'person', X'282727E8F9524388995608A5967DA95E', 'pending', 1, NULL, 'queued', '', NULL, 0, 1, '2026-12-31T05:08:37.050652+00:00', '2027-01-01T05:08:37.050652+00:00', '2026-12-30T05:08:37.050652+00:00', '2026-12-30T05:08:37.050652+00:00', NULL, '', '', X'01A2C559A83F7491A6607D0F6A864ADC', 1, NULL, X'6672616E6B406578616D706C652E636F6D006672616E6B406578616D706C652E636F6D');
INSERT INTO invitations VALUES (X'01A2C559ADB970A6B0B79E216E1C5ACF', X'01A2C5598CAE7257A451C44CD76F41ED', 'grace@example.com', '', '', '', X'6772616365406578616D706C652E636F6D', '', '', 'teacher', NULL, NULL, NULL, '', '', '', X'01A2C559886A7585A522562BC6FA2EBA', 'person', X'6097FC7645134018A01071E4A970BC61', 'pending', 1, NULL, 'queued', '', NULL, 0, 1, '2026-12-31T05:08:38.456117+00:00', '2027-01-01T05:08:38.456117+00:00', '2026-12-30T05:08:38.456117+00:00', '2026-12-30T05:08:38.456117+00:00', NULL, '', '', X'01A2C559ADB970A6B0B79E2282DCB529', 1, NULL, X'6772616365406578616D706C652E636F6D006772616365406578616D706C652E636F6D');
INSERT INTO invitation_words VALUES (X'01A2C5598C857640A02431277B8D549B', X'6465616E', X'01A2C5598D0B75E699D68AFCB5525658', 0);
INSERT INTO invitation_words VALUES (X'01A2C5598C857640A02431277B8D549B', X'6578616D706C65', X'01A2C5598D0B75E699D68AFCB5525658', 0);
INSERT INTO invitation_words VALUES (X'01A2C5598C857640A02431277B8D549B', X'636F6D', X'01A2C5598D0B75E699D68AFCB5525658', 0);
INSERT INTO invitation_words VALUES (X'01A2C5598C857640A02431277B8D549B', X'6465616E406578616D706C652E636F6D', X'01A2C5598D0B75E699D68AFCB5525658', 0);
INSERT INTO invitation_words VALUES (X'01A2C5598CAE7257A451C44CD76F41ED', X'616461', X'01A2C5598F04745D986645E2B07FF3F4', 0);
INSERT INTO invitation_words VALUES (X'01A2C5598CAE7257A451C44CD76F41ED', X'6578616D706C65', X'01A2C5598F04745D986645E2B07FF3F4', 0);
INSERT INTO invitation_words VALUES (X'01A2C5598CAE7257A451C44CD76F41ED', X'636F6D', X'01A2C5598F04745D986645E2B07FF3F4', 0);
INSERT INTO invitation_words VALUES (X'01A2C5598CAE7257A451C44CD76F41ED', X'616461406578616D706C652E636F6D', X'01A2C5598F04745D986645E2B07FF3F4', 0);
INSERT INTO invitation_words VALUES (X'01A2C5598CAE7257A451C44CD76F41ED', X'6865696469', X'01A2C55992B6728FAA79BFF63C73BC3B', 0);
INSERT INTO invitation_words VALUES (X'01A2C5598CAE7257A451C44CD76F41ED', X'6578616D706C65', X'01A2C55992B6728FAA79BFF63C73BC3B', 0);
INSERT INTO invitation_words VALUES (X'01A2C5598CAE7257A451C44CD76F41ED', X'636F6D', X'01A2C55992B6728FAA79BFF63C73BC3B', 0);
INSERT INTO invitation_words VALUES (X'01A2C5598CAE7257A451C44CD76F41ED', X'6865696469406578616D706C652E636F6D', X'01A2C55992B6728FAA79BFF63C73BC3B', 0);
INSERT INTO invitation_words VALUES (X'01A2C55994BB7258BF3547ACF961556A', X'6A756479', X'01A2C55994E67486BA9229282455A046', 0);
INSERT INTO invitation_words VALUES (X'01A2C55994BB7258BF3547ACF961556A', X'6578616D706C65', X'01A2C55994E67486BA9229282455A046', 0);
INSERT INTO invitation_words VALUES (X'01A2C55994BB7258BF3547ACF961556A', X'636F6D', X'01A2C55994E67486BA9229282455A046', 0);
INSERT INTO invitation_words VALUES (X'01A2C55994BB7258BF3547ACF961556A', X'6A756479406578616D706C652E636F6D', X'01A2C55994E67486BA9229282455A046', 0);
INSERT INTO invitation_words VALUES (X'01A2C5598CAE7257A451C44CD76F41ED', X'6B656E', X'01A2C55998527678860F563C50F82F12', 0);
INSERT INTO invitation_words VALUES (X'01A2C5598CAE7257A451C44CD76F41ED', X'7374616666', X'01A2C55998527678860F563C50F82F12', 0);
INSERT INTO invitation_words VALUES (X'01A2C5598CAE7257A451C44CD76F41ED', X'6578616D706C65', X'01A2C55998527678860F563C50F82F12', 0);
INSERT INTO invitation_words VALUES (X'01A2C5598CAE7257A451C44CD76F41ED', X'6B656E4073746166662E6578616D706C65', X'01A2C55998527678860F563C50F82F12', 0);
INSERT INTO invitation_words VALUES (X'01A2C5598CAE7257A451C44CD76F41ED', X'6C656E61', X'01A2C559996A735E9ECA98869F73BE38', 0);
INSERT INTO invitation_words VALUES (X'01A2C5598CAE7257A451C44CD76F41ED', X'6578616D706C65', X'01A2C559996A735E9ECA98869F73BE38', 0);
INSERT INTO invitation_words VALUES (X'01A2C5598CAE7257A451C44CD76F41ED', X'636F6D', X'01A2C559996A735E9ECA98869F73BE38', 0);
INSERT INTO invitation_words VALUES (X'01A2C5598CAE7257A451C44CD76F41ED', X'6C656E61406578616D706C652E636F6D', X'01A2C559996A735E9ECA98869F73BE38', 0);
INSERT INTO invitation_words VALUES (X'01A2C5599AB8736F89282B964AA702E9', X'72697461', X'01A2C5599E5575E3A1B9B4152E784BD0', 0);
INSERT INTO invitation_words VALUES (X'01A2C5599AB8736F89282B964AA702E9', X'6578616D706C65', X'01A2C5599E5575E3A1B9B4152E784BD0', 0);
INSERT INTO invitation_words VALUES (X'01A2C5599AB8736F89282B964AA702E9', X'636F6D', X'01A2C5599E5575E3A1B9B4152E784BD0', 0);
INSERT INTO invitation_words VALUES (X'01A2C5599AB8736F89282B964AA702E9', X'72697461406578616D706C652E636F6D', X'01A2C5599E5575E3A1B9B4152E784BD0', 0);
INSERT INTO invitation_words VALUES (X'01A2C5598CAE7257A451C44CD76F41ED', X'657665', X'01A2C559A7B9757B9168FC422CF9B5D4', 0);
INSERT INTO invitation_words VALUES (X'01A2C5598CAE7257A451C44CD76F41ED', X'6578616D706C65', X'01A2C559A7B9757B9168FC422CF9B5D4', 0);
INSERT INTO invitation_words VALUES (X'01A2C5598CAE7257A451C44CD76F41ED', X'636F6D', X'01A2C559A7B9757B9168FC422CF9B5D4', 0);
INSERT INTO invitation_words VALUES (X'01A2C5598CAE7257A451C44CD76F41ED', X'657665406578616D706C652E636F6D', X'01A2C559A7B9757B9168FC422CF9B5D4', 0);
INSERT INTO invitation_words VALUES (X'01A2C5598CAE7257A451C44CD76F41ED', X'6672616E6B', X'01A2C559A83F7491A6607D0E223A9262', 0);
INSERT INTO invitation_words VALUES (X'01A2C5598CAE7257A451C44CD76F41ED', X'6578616D706C65', X'01A2C559A83F7491A6607D0E223A9262', 0);
INSERT INTO invitation_words VALUES (X'01A2C5598CAE7257A451C44CD76F41ED', X'636F6D', X'01A2C559A83F7491A6607D0E223A9262', 0);
INSERT INTO invitation_words VALUES (X'01A2C5598CAE7257A451C44CD76F41ED', X'6672616E6B406578616D706C652E636F6D', X'01A2C559A83F7491A6607D0E223A9262', 0);
INSERT INTO invitation_words VALUES (X'01A2C5598CAE7257A451C44CD76F41ED', X'6772616365', X'01A2C559ADB970A6B0B79E216E1C5ACF', 0);
INSERT INTO invitation_words VALUES (X'01A2C5598CAE7257A451C44CD76F41ED', X'6578616D706C65', X'01A2C559ADB970A6B0B79E216E1C5ACF', 0);
INSERT INTO invitation_words VALUES (X'01A2C5598CAE7257A451C44CD76F41ED', X'636F6D', X'01A2C559ADB970A6B0B79E216E1C5ACF', 0);
INSERT INTO invitation_words VALUES (X'01A2C5598CAE7257A451C44CD76F41ED', X'6772616365406578616D706C652E636F6D', X'01A2C559ADB970A6B0B79E216E1C5ACF', 0);
INSERT INTO access_requests VALUES (X'01A2C55990AE720880C7531391C004C1', X'01A2C5598CAE7257A451C44CD76F41ED', X'7DF5BB7DB812448187D9154C328A7FEE', NULL, 'approver', NULL, NULL, 'role:approver', 'Dean is ill', 'pending', 0, 0, NULL, '', '2026-12-30T05:08:31.018597+00:00', '2027-01-03T05:08:31.018597+00:00', '2027-01-04T05:08:31.018597+00:00', '2027-03-30T05:08:31.018597+00:00', NULL, '2027-01-03T05:08:31.018597+00:00');
INSERT INTO audit_records VALUES (X'01A2C5598C8D7547847AAA4AB142EC47', 1, '2026-12-30T05:08:29.952925+00:00', X'01A2C559886A7585A522562BC6FA2EBA', 'person', NULL, 'organisations.create', '', X'01A2C5598C857640A02431277B8D549B', 'organisation', X'01A2C5598C857640A02431277B8D549B', NULL, NULL, '', X'0000000000000000000000000000000000000000000000000000000000000000', X'952473749E5E0D82495603831E265CDD5C65467D8DA6AA455B4401E60ED5D72A');
INSERT INTO audit_records VALUES (X'01A2C5598CB2709CAE2C9809CBD9C9FB', 2, '2026-12-30T05:08:29.995301+00:00', X'01A2C559886A7585A522562BC6FA2EBA', 'person', NULL, 'organisations.create', '', X'01A2C5598CAE7257A451C44CD76F41ED', 'organisation', X'01A2C5598CAE7257A451C44CD76F41ED', NULL, NULL, '', X'952473749E5E0D82495603831E265CDD5C65467D8DA6AA455B4401E60ED5D72A', X'3CCA7F140D5DD2D8C27A7F0F838AE6AB62A6A14EA9D1A5CA65005C1EAFC2DC10');
INSERT INTO audit_records VALUES (X'01A2C5598CD17249AB7EC48C9143387B', 3, '2026-12-30T05:08:30.023889+00:00', X'01A2C559886A7585A522562BC6FA2EBA', 'person', NULL, 'roles.create', '', X'01A2C5598C857640A02431277B8D549B', 'role', X'01A2C5598CC77623A530BDC382A85F8F', NULL, NULL, replace('key=teacher\npermissions=organisations.read members.read\ninvitable=false', '\n', char(10)), X'3CCA7F140D5DD2D8C27A7F0F838AE6AB62A6A14EA9D1A5CA65005C1EAFC2DC10', X'1D6BD4E0CD4984B73F15F239D2500D8155AD76D65A9FA78354591041CF1E319B');
INSERT INTO audit_records VALUES (X'01A2C5598D11737BA705A76676B77F74', 4, '2026-12-30T05:08:30.090385+00:00', X'01A2C559886A7585A522562BC6FA2EBA', 'person', NULL, 'invitations.create', '', X'01A2C5598C857640A02431277B8D549B', 'invitation', X'01A2C5598D0B75E699D68AFCB5525658', X'01A2C5598D0B75E699D68AFCB5525658', NULL, 'roles=admin', X'1D6BD4E0CD4984B73F15F239D2500D8155AD76D65A9FA78354591041CF1E319B', X'78045A9539AC8ED0EBEF366C2EA599C17B506B17AD25B7CB76AD93A51C04E85C');
INSERT INTO audit_records VALUES (X'01A2C5598E4875D8B38354691282DF3F', 5, '2026-12-30T05:08:30.391591+00:00', X'45DFEC16C70E42CCB287E3EACE6B1FC3', 'person', NULL, 'invitations.accept', '', X'01A2C5598C857640A02431277B8D549B', 'membership', X'45DFEC16C70E42CCB287E3EACE6B1FC3', X'01A2C5598D0B75E699D68AFCB5525658', NULL, 'roles=admin', X'78045A9539AC8ED0EBEF366C2EA599C17B506B17AD25B7CB76AD93A51C04E85C', X'B1B8A17BE5759BC69DFAAD496B300C3FBF4215B6D43DCCC24CE0C847E78EBB50');
INSERT INTO audit_records VALUES (X'01A2C5598F0A72628ACDFCC265BF26F1', 6, '2026-12-30T05:08:30.595789+00:00', X'01A2C559886A7585A522562BC6FA2EBA', 'person', NULL, 'invitations.create', '', X'01A2C5598CAE7257A451C44CD76F41ED', 'invitation', X'01A2C5598F04745D986645E2B07FF3F4', X'01A2C5598F04745D986645E2B07FF3F4', NULL, 'roles=teacher', X'B1B8A17BE5759BC69DFAAD496B300C3FBF4215B6D43DCCC24CE0C847E78EBB50', X'39111EBF42562A690875755DB09AF061EABF08B8C306F0EFE2A646A2BD06ED0C');
INSERT INTO audit_records VALUES (X'01A2C5598FFA732E9BDF9DF10E87A4D8', 7, '2026-12-30T05:08:30.830830+00:00', X'7DF5BB7DB812448187D9154C328A7FEE', 'person', NULL, 'invitations.accept', '', X'01A2C5598CAE7257A451C44CD76F41ED', 'membership', X'7DF5BB7DB812448187D9154C328A7FEE', X'01A2C5598F04745D986645E2B07FF3F4', NULL, 'roles=teacher', X'39111EBF42562A690875755DB09AF061EABF08B8C306F0EFE2A646A2BD06ED0C', X'2BA1A0797D3825FB13F0C59C609D9760C8BF1711F522967251125A040088088A');
INSERT INTO audit_records VALUES (X'01A2C55990B97118B3BA737B4E4774E0', 8, '2026-12-30T05:08:31.018597+00:00', X'7DF5BB7DB812448187D9154C328A7FEE', 'person', NULL, 'access_requests.create', '', X'01A2C5598CAE7257A451C44CD76F41ED', 'access_request', X'01A2C55990AE720880C7531391C004C1', NULL, X'01A2C55990AE720880C7531391C004C1', replace('role:approver\nroles=approver', '\n', char(10)), X'2BA1A0797D3825FB13F0C59C609D9760C8BF1711F522967251125A040088088A', X'4B2A32516C683B5A356EEC652EC63E33DC17E04C03B1817A888D39EB87000D1F');
INSERT INTO audit_records VALUES (X'01A2C55990DD73CCB9F266096AC1AEDF', 9, '2026-12-30T05:08:31.060498+00:00', X'01A2C559886A7585A522562BC6FA2EBA', 'person', NULL, 'applications.create', '', X'01A2C5598C857640A02431277B8D549B', 'application', X'01A2C55990DA7189AAAF07CF6258C60E', NULL, NULL, '', X'4B2A32516C683B5A356EEC652EC63E33DC17E04C03B1817A888D39EB87000D1F', X'D17D3AE22B7BC695E5109BBF7134DE3CE6421ECBB1B21DF1BF59172B83854472');
INSERT INTO audit_records VALUES (X'01A2C559913772728A9F84FDB4591AF7', 10, '2026-12-30T05:08:31.139598+00:00', X'01A2C559886A7585A522562BC6FA2EBA', 'person', NULL, 'applications.grant_access', '', X'01A2C5598CAE7257A451C44CD76F41ED', 'application_access', X'7DF5BB7DB812448187D9154C328A7FEE', NULL, NULL, replace('application=01a2c559-90da-7189-aaaf-07cf6258c60e\nroles=clerk', '\n', char(10)), X'D17D3AE22B7BC695E5109BBF7134DE3CE6421ECBB1B21DF1BF59172B83854472', X'62186EE4487301CAD0A80719588C1E400C597DC728EE20CB7D4E644C9394BE10');
INSERT INTO audit_records VALUES (X'01A2C559928570209DE183231C585DD9', 11, '2026-12-30T05:08:31.485507+00:00', X'01A2C559886A7585A522562BC6FA2EBA', 'person', NULL, 'applications.update', '', X'01A2C5598C857640A02431277B8D549B', 'application', X'01A2C55990DA7189AAAF07CF6258C60E', NULL, NULL, replace('callback_hosts\nsettings=callback_hosts', '\n', char(10)), X'62186EE4487301CAD0A80719588C1E400C597DC728EE20CB7D4E644C9394BE10', X'99B296B2068834A5C57887EEA6C35D0CBF89B8292A0BD291D7EA3C50CA092557');
INSERT INTO audit_records VALUES (X'01A2C55992BA727C9AC20FA989DE8C73', 12, '2026-12-30T05:08:31.541398+00:00', X'01A2C559886A7585A522562BC6FA2EBA', 'person', NULL, 'invitations.create', '', X'01A2C5598CAE7257A451C44CD76F41ED', 'invitation', X'01A2C55992B6728FAA79BFF63C73BC3B', X'01A2C55992B6728FAA79BFF63C73BC3B', NULL, 'roles=user', X'99B296B2068834A5C57887EEA6C35D0CBF89B8292A0BD291D7EA3C50CA092557', X'D1EA200F9E4FD0A662763FABB3C8E1F095EC36B863D6F5B63307A7CB44EBB7C6');
INSERT INTO audit_records VALUES (X'01A2C5599312773EA06284452DE0F795', 13, '2026-12-30T05:08:31.618363+00:00', X'01A2C559886A7585A522562BC6FA2EBA', 'person', NULL, 'invitations.revoke', '', X'01A2C5598CAE7257A451C44CD76F41ED', 'invitation', X'01A2C55992B6728FAA79BFF63C73BC3B', X'01A2C55992B6728FAA79BFF63C73BC3B', NULL, '', X'D1EA200F9E4FD0A662763FABB3C8E1F095EC36B863D6F5B63307A7CB44EBB7C6', X'DC84D8D20879A5100DFA8EC7A3E1E95D004B4734A0265EF5BEF3F8AA072597A4');
INSERT INTO audit_records VALUES (X'01A2C55994C773EE9F052408C9E0AF4D', 14, '2026-12-30T05:08:32.057279+00:00', X'01A2C559886A7585A522562BC6FA2EBA', 'person', NULL, 'organisations.create', '', X'01A2C55994BB7258BF3547ACF961556A', 'organisation', X'01A2C55994BB7258BF3547ACF961556A', NULL, NULL, '', X'DC84D8D20879A5100DFA8EC7A3E1E95D004B4734A0265EF5BEF3F8AA072597A4', X'4DBC2CB241985E5C6BBEB734C52005071BF74AFFC81EEC2FB56944508309DD1F');
INSERT INTO audit_records VALUES (X'01A2C55994E97680B3B89A30D902DD80', 15, '2026-12-30T05:08:32.099872+00:00', X'01A2C559886A7585A522562BC6FA2EBA', 'person', NULL, 'invitations.create', '', X'01A2C55994BB7258BF3547ACF961556A', 'invitation', X'01A2C55994E67486BA9229282455A046', X'01A2C55994E67486BA9229282455A046', NULL, 'roles=user', X'4DBC2CB241985E5C6BBEB734C52005071BF74AFFC81EEC2FB56944508309DD1F', X'79F6CE142C854B315E02DE6E279F195A9256A9A2AB10CE53FEE9C12F6F7963E4');
INSERT INTO audit_records VALUES (X'01A2C55995B775CBB56A1D616FE4C1BA', 16, '2026-12-30T05:08:32.303965+00:00', X'662A7E3469DB4EB4ADD6A9E71D4D51A3', 'person', NULL, 'invitations.accept', '', X'01A2C55994BB7258BF3547ACF961556A', 'membership', X'662A7E3469DB4EB4ADD6A9E71D4D51A3', X'01A2C55994E67486BA9229282455A046', NULL, 'roles=user', X'79F6CE142C854B315E02DE6E279F195A9256A9A2AB10CE53FEE9C12F6F7963E4', X'CE8A3B4668F6B7C7D1EAB681F42F80CCEF7957C9B49B6E21A524E1897EE011E2');
INSERT INTO audit_records VALUES (X'01A2C55996FB74E8B23DD4977154B2C8', 17, '2026-12-30T05:08:32.605999+00:00', X'662A7E3469DB4EB4ADD6A9E71D4D51A3', 'person', NULL, 'users.update', '', X'00000000000000000000000000000000', 'user', X'662A7E3469DB4EB4ADD6A9E71D4D51A3', NULL, NULL, 'field=factors', X'CE8A3B4668F6B7C7D1EAB681F42F80CCEF7957C9B49B6E21A524E1897EE011E2', X'3AE5810A2A92A6BDE80775C5BC1EA2AC8AECA65583C45047DFCC2BC1EF3E32E3');
INSERT INTO audit_records VALUES (X'01A2C55997BE766E84C9FE7062265EBC', 18, '2026-12-30T05:08:32.815307+00:00', X'01A2C559886A7585A522562BC6FA2EBA', 'person', NULL, 'organisations.update', '', X'01A2C55994BB7258BF3547ACF961556A', 'organisation', X'01A2C55994BB7258BF3547ACF961556A', NULL, NULL, replace('appearance.colour appearance.time_zone sign_in_policy.password_accounts sign_in_policy.sign_in_factor\nsettings=sign_in_factor is_factor_exception password_accounts is_password_exception minimum_factor minimum_passwords colour time_zone\nsign_in_factor_before=inherit\nsign_in_factor=strong\npassword_accounts_before=inherit\npassword_accounts=refused', '\n', char(10)), X'3AE5810A2A92A6BDE80775C5BC1EA2AC8AECA65583C45047DFCC2BC1EF3E32E3', X'C6EC5F0C4D0447315368FFD22DAA1F4984D587419D620F4C64677E6B8004795A');
INSERT INTO audit_records VALUES (X'01A2C55997CE76D59CA3925AB47B175F', 19, '2026-12-30T05:08:32.737538+00:00', X'662A7E3469DB4EB4ADD6A9E71D4D51A3', 'person', NULL, 'users.update', '', X'00000000000000000000000000000000', 'user', X'662A7E3469DB4EB4ADD6A9E71D4D51A3', NULL, NULL, 'field=factors', X'C6EC5F0C4D0447315368FFD22DAA1F4984D587419D620F4C64677E6B8004795A', X'3CDF4DDC4E86CCF1FC86A90BF91DB41ECCEB3B88EAC40662D0BBC7AA8AD37327');
INSERT INTO audit_records VALUES (X'01A2C55997EF73B585C449B2A7749E5A', 20, '2026-12-30T05:08:32.855061+00:00', X'01A2C559886A7585A522562BC6FA2EBA', 'person', NULL, 'organisations.update', '', X'01A2C55994BB7258BF3547ACF961556A', 'organisation', X'01A2C55994BB7258BF3547ACF961556A', NULL, NULL, 'logo', X'3CDF4DDC4E86CCF1FC86A90BF91DB41ECCEB3B88EAC40662D0BBC7AA8AD37327', X'93BD8CE09A98949F3D57F8472A38C1A34B26D46FF56CC080136989688560F312');
INSERT INTO audit_records VALUES (X'01A2C5599839739090431EFCDEF11719', 21, '2026-12-30T05:08:32.914202+00:00', X'01A2C559886A7585A522562BC6FA2EBA', 'person', NULL, 'directories.create', '', X'00000000000000000000000000000000', 'directory', X'01A2C559980977608D9A2A4B1A2C910F', NULL, NULL, '', X'93BD8CE09A98949F3D57F8472A38C1A34B26D46FF56CC080136989688560F312', X'63FCE7549CFB53CAAB43E0FED268C6782406542185576653A2934355D8C216C8');
INSERT INTO audit_records VALUES (X'01A2C559985470B2A0DD316D405CF191', 22, '2026-12-30T05:08:32.974917+00:00', X'01A2C559886A7585A522562BC6FA2EBA', 'person', NULL, 'invitations.create', '', X'01A2C5598CAE7257A451C44CD76F41ED', 'invitation', X'01A2C55998527678860F563C50F82F12', X'01A2C55998527678860F563C50F82F12', NULL, 'roles=user', X'63FCE7549CFB53CAAB43E0FED268C6782406542185576653A2934355D8C216C8', X'6FA3FB28F35156C57D1DE972A33BDE7D004E8019E6B4DC6027E014AECF726AA2');
INSERT INTO audit_records VALUES (X'01A2C559992A71549327195402E873E7', 23, '2026-12-30T05:08:33.166529+00:00', X'05C0269E93E5457991D53CF8D0E83348', 'person', NULL, 'users.update', '', X'00000000000000000000000000000000', 'user', X'05C0269E93E5457991D53CF8D0E83348', NULL, NULL, 'field=directory_id', X'6FA3FB28F35156C57D1DE972A33BDE7D004E8019E6B4DC6027E014AECF726AA2', X'FCD3AD2FA1E00E6275946FFE3389072D9B886A6712E7578AAEE507757E259087');
INSERT INTO audit_records VALUES (X'01A2C559993573B98FC4596EC7C2F168', 24, '2026-12-30T05:08:33.188360+00:00', X'01A2C559886A7585A522562BC6FA2EBA', 'person', NULL, 'roles.create', '', X'01A2C5598C857640A02431277B8D549B', 'role', X'01A2C55999247349B68E08C633D2CDA9', NULL, NULL, replace('key=auditor\npermissions=\ninvitable=false', '\n', char(10)), X'FCD3AD2FA1E00E6275946FFE3389072D9B886A6712E7578AAEE507757E259087', X'988CD09CD128BE7AB9068FC3BA1FB10CD1A4BB8E32DBB7402EFBCDFD2DA138F3');
INSERT INTO audit_records VALUES (X'01A2C559996F76CC9389B06750A2D543', 25, '2026-12-30T05:08:33.255929+00:00', X'01A2C559886A7585A522562BC6FA2EBA', 'person', NULL, 'invitations.create', '', X'01A2C5598CAE7257A451C44CD76F41ED', 'invitation', X'01A2C559996A735E9ECA98869F73BE38', X'01A2C559996A735E9ECA98869F73BE38', NULL, replace('roles=user\napplication_roles=auditor', '\n', char(10)), X'988CD09CD128BE7AB9068FC3BA1FB10CD1A4BB8E32DBB7402EFBCDFD2DA138F3', X'91B20109B62FDF28064CB1A0C86794A78D63EE62379F400215C31FBE5E92E84A');
INSERT INTO audit_records VALUES (X'01A2C5599A9A75F385FC3A9A9B4CDE0A', 26, '2026-12-30T05:08:33.562681+00:00', X'01A2C559886A7585A522562BC6FA2EBA', 'person', NULL, 'group_mappings.create', 'ORGANISATION_NOT_FOUND', X'00000000000000000000000000000000', '', NULL, NULL, NULL, '', X'91B20109B62FDF28064CB1A0C86794A78D63EE62379F400215C31FBE5E92E84A', X'CA5A358038217A5673C0F8B21869D8BBBD718CCF5BC5223473925251FC272114');
INSERT INTO audit_records VALUES (X'01A2C5599AC075A78FFC442CC4C5201D', 27, '2026-12-30T05:08:33.588858+00:00', X'01A2C559886A7585A522562BC6FA2EBA', 'person', NULL, 'organisations.create', '', X'01A2C5599AB8736F89282B964AA702E9', 'organisation', X'01A2C5599AB8736F89282B964AA702E9', NULL, NULL, '', X'CA5A358038217A5673C0F8B21869D8BBBD718CCF5BC5223473925251FC272114', X'5F2FBD35AC801730FA32F87BF99871B7AC7F2AC76DB5850C404672273285F243');
INSERT INTO audit_records VALUES (X'01A2C5599AD876109847CA05742FDD63', 28, '2026-12-30T05:08:33.581664+00:00', X'01A2C559886A7585A522562BC6FA2EBA', 'person', NULL, 'directories.update', '', X'00000000000000000000000000000000', 'directory', X'01A2C559980977608D9A2A4B1A2C910F', NULL, NULL, 'field=resource_key', X'5F2FBD35AC801730FA32F87BF99871B7AC7F2AC76DB5850C404672273285F243', X'92AC14FC52D17393009403738EFACF972C4F4225FB67F3EC106FDD081A76643A');
INSERT INTO audit_records VALUES (X'01A2C5599AFA74B283719A43189BC6AE', 29, '2026-12-30T05:08:33.644566+00:00', X'01A2C559886A7585A522562BC6FA2EBA', 'person', NULL, 'roles.create', '', X'01A2C5599AB8736F89282B964AA702E9', 'role', X'01A2C5599AEC769787457362FB9289E5', NULL, NULL, replace('key=clerk\npermissions=organisations.read members.read\ninvitable=false', '\n', char(10)), X'92AC14FC52D17393009403738EFACF972C4F4225FB67F3EC106FDD081A76643A', X'C2D5BC470A298C215DF7C7B204C404527D3243E3C318DD5837FB6C04BBEE4E7C');
INSERT INTO audit_records VALUES (X'01A2C5599B0D779B87D61287CEEC8FD3', 30, '2026-12-30T05:08:33.665942+00:00', X'01A2C559886A7585A522562BC6FA2EBA', 'person', NULL, 'applications.create', '', X'01A2C5599AB8736F89282B964AA702E9', 'application', X'01A2C5599B0A73A0ADC636632B2039EB', NULL, NULL, '', X'C2D5BC470A298C215DF7C7B204C404527D3243E3C318DD5837FB6C04BBEE4E7C', X'7DB6F1E2C40C3F28F3F21E740EA7E2FDA71DF9B69E5FC19C1F5C488772DBAD31');
INSERT INTO audit_records VALUES (X'01A2C5599B2D745CB55D5E332ACCF396', 31, '2026-12-30T05:08:33.703164+00:00', X'01A2C559886A7585A522562BC6FA2EBA', 'person', NULL, 'roles.create', '', X'01A2C5599AB8736F89282B964AA702E9', 'role', X'01A2C5599B27723C8E50BDEB92DB4ED8', NULL, NULL, replace('key=editor\npermissions=pages.edit\ninvitable=false', '\n', char(10)), X'7DB6F1E2C40C3F28F3F21E740EA7E2FDA71DF9B69E5FC19C1F5C488772DBAD31', X'28685B13376A628E2195BA11FF57AE517698DD633F190F14CD78EC6DBE391CE2');
INSERT INTO audit_records VALUES (X'01A2C5599B8E75AD9B7D65DF4405435C', 32, '2026-12-30T05:08:33.785494+00:00', X'01A2C559886A7585A522562BC6FA2EBA', 'person', NULL, 'service_accounts.create', '', X'00000000000000000000000000000000', 'service_account', X'01A2C5599B7777BEB284F5238785E782', NULL, NULL, '', X'28685B13376A628E2195BA11FF57AE517698DD633F190F14CD78EC6DBE391CE2', X'7520B4988310737327AE5B2D4D9107446B5F2DB8FC58690F18B3D8EC9DF54181');
INSERT INTO audit_records VALUES (X'01A2C5599CC5734CB527A8309F8DD96D', 33, '2026-12-30T05:08:33.845407+00:00', X'01A2C559886A7585A522562BC6FA2EBA', 'person', NULL, 'members.create', '', X'01A2C5599AB8736F89282B964AA702E9', 'membership', X'01A2C5599B7777BEB284F5238785E782', NULL, NULL, 'roles=clerk', X'7520B4988310737327AE5B2D4D9107446B5F2DB8FC58690F18B3D8EC9DF54181', X'6EEEAEB39381BC3D068F6D34DC5092DC1C01C67D430C31DD0D12559453EB3E6F');
INSERT INTO audit_records VALUES (X'01A2C5599E307730B3DD4B15D0F25CFF', 34, '2026-12-30T05:08:34.432220+00:00', X'01A2C559886A7585A522562BC6FA2EBA', 'person', NULL, 'group_mappings.create', '', X'01A2C5599AB8736F89282B964AA702E9', 'group_mapping', X'01A2C5599E0F76DB80B62E2DB23DBA35', NULL, NULL, replace('group=Clerks\nroles=clerk\ngaining=0\nlosing=0', '\n', char(10)), X'6EEEAEB39381BC3D068F6D34DC5092DC1C01C67D430C31DD0D12559453EB3E6F', X'CC8F1941474717B86C0470F74B31CAD2ED9D2F417514A0EC57A6DD62A214F74F');
INSERT INTO audit_records VALUES (X'01A2C5599E57722DA4B12366FAEBD85B', 35, '2026-12-30T05:08:34.515765+00:00', X'01A2C559886A7585A522562BC6FA2EBA', 'person', NULL, 'invitations.create', '', X'01A2C5599AB8736F89282B964AA702E9', 'invitation', X'01A2C5599E5575E3A1B9B4152E784BD0', X'01A2C5599E5575E3A1B9B4152E784BD0', NULL, 'roles=clerk', X'CC8F1941474717B86C0470F74B31CAD2ED9D2F417514A0EC57A6DD62A214F74F', X'A1FA788511405CC22A6C8BC9FE1C957F62C28BD7417B2003B421F385C0933F3C');
INSERT INTO audit_records VALUES (X'01A2C5599F76772AA3F6B35739603B4E', 36, '2026-12-30T05:08:34.779881+00:00', NULL, 'usher', NULL, 'members.create', '', X'01A2C5599AB8736F89282B964AA702E9', 'membership', X'789AC35F2A1A4DC7A09159AA5138E5CC', NULL, NULL, 'roles=clerk', X'A1FA788511405CC22A6C8BC9FE1C957F62C28BD7417B2003B421F385C0933F3C', X'091359A3940047666B57DAD6B51A715EAD5EF82B23D2AD71023ADE6606F63FEF');
INSERT INTO audit_records VALUES (X'01A2C5599F76772AA3F6B3581A1C14E1', 37, '2026-12-30T05:08:34.779881+00:00', NULL, 'usher', NULL, 'members.create', '', X'01A2C5599AB8736F89282B964AA702E9', 'membership', X'D52C455996944AC791BE87DBF0461A14', NULL, NULL, 'roles=clerk', X'091359A3940047666B57DAD6B51A715EAD5EF82B23D2AD71023ADE6606F63FEF', X'FD763554094602DB45D9831E348F9F8B6725ADFE0DC147E232CDE3F369EFA560');
INSERT INTO audit_records VALUES (X'01A2C5599F76772AA3F6B359480757C5', 38, '2026-12-30T05:08:34.779881+00:00', NULL, 'usher', NULL, 'users.import', '', X'00000000000000000000000000000000', 'user', X'789AC35F2A1A4DC7A09159AA5138E5CC', NULL, NULL, 'source=old', X'FD763554094602DB45D9831E348F9F8B6725ADFE0DC147E232CDE3F369EFA560', X'3B80BB07238DFEA3C910F65DCA0769ECAD69AD50353C111E756E204C629784AE');
INSERT INTO audit_records VALUES (X'01A2C5599F76772AA3F6B35AC7B26417', 39, '2026-12-30T05:08:34.779881+00:00', NULL, 'usher', NULL, 'users.import', '', X'00000000000000000000000000000000', 'user', X'D52C455996944AC791BE87DBF0461A14', NULL, NULL, 'source=old', X'3B80BB07238DFEA3C910F65DCA0769ECAD69AD50353C111E756E204C629784AE', X'30BBBFE46F0EFBCE19B25F701D2D31270ED872A949A9C07FA229AA3580DC7600');
INSERT INTO audit_records VALUES (X'01A2C559A24474419B32A01A7FAC1996', 40, '2026-12-30T05:08:35.508864+00:00', X'01A2C559886A7585A522562BC6FA2EBA', 'person', NULL, 'directories.update', '', X'00000000000000000000000000000000', 'directory', X'01A2C559980977608D9A2A4B1A2C910F', NULL, NULL, 'field=scim_token', X'30BBBFE46F0EFBCE19B25F701D2D31270ED872A949A9C07FA229AA3580DC7600', X'1C15DF72F16C2049B16111712FC6C5FA4F73DE796E5BF10331CD0FBCF2CA18A2');
INSERT INTO audit_records VALUES (X'01A2C559A27F73E586F6EF76D481D2D9', 41, '2026-12-30T05:08:35.533499+00:00', X'01A2C559980977608D9A2A4B1A2C910F', 'service_account', NULL, 'users.provision', '', X'00000000000000000000000000000000', 'user', X'3ED76B0006764AF3A9C4624E58E5DF51', NULL, NULL, 'field=provisioned_by_id', X'1C15DF72F16C2049B16111712FC6C5FA4F73DE796E5BF10331CD0FBCF2CA18A2', X'E77D6F554E1ABA9191E89D51895A1789A634770867CE6428080465EF0DEBBC57');
INSERT INTO audit_records VALUES (X'01A2C559A2A573A5A00412560DC8616C', 42, '2026-12-30T05:08:35.582714+00:00', X'01A2C559980977608D9A2A4B1A2C910F', 'service_account', NULL, 'users.provision', '', X'00000000000000000000000000000000', 'user', X'57D6FCB6AD934F7E9AB62D0877043A24', NULL, NULL, 'field=provisioned_by_id', X'E77D6F554E1ABA9191E89D51895A1789A634770867CE6428080465EF0DEBBC57', X'8D9381769763A759D639BA4011AE0844F4FBD7B66C8263D5F325EF6198D816E1');
INSERT INTO audit_records VALUES (X'01A2C559A2CA76BB8BB9DDC8DCC81B32', 43, '2026-12-30T05:08:35.656150+00:00', X'01A2C559980977608D9A2A4B1A2C910F', 'service_account', NULL, 'groups.create', '', X'00000000000000000000000000000000', 'group', X'01A2C559A2C97314B0F6C368ABB2A0AE', NULL, NULL, replace('added=2\nremoved=0', '\n', char(10)), X'8D9381769763A759D639BA4011AE0844F4FBD7B66C8263D5F325EF6198D816E1', X'6C96329F1FF7C9381201AAA1BEA475811A028EBB3F8AE7B39AC7322C537FAB2A');
INSERT INTO audit_records VALUES (X'01A2C559A2E873BEAF0C2EDBC2A6D45E', 44, '2026-12-30T05:08:35.674367+00:00', X'01A2C559980977608D9A2A4B1A2C910F', 'service_account', NULL, 'members.create', '', X'01A2C5599AB8736F89282B964AA702E9', 'membership', X'3ED76B0006764AF3A9C4624E58E5DF51', NULL, NULL, 'roles=clerk', X'6C96329F1FF7C9381201AAA1BEA475811A028EBB3F8AE7B39AC7322C537FAB2A', X'5024BB088F34319A6098D0C108C9706DF27B4A5CD4150034AAF7B8C7A9EEB3CD');
INSERT INTO audit_records VALUES (X'01A2C559A2ED7240A80BE1C9C722977C', 45, '2026-12-30T05:08:35.674367+00:00', X'01A2C559980977608D9A2A4B1A2C910F', 'service_account', NULL, 'members.create', '', X'01A2C5599AB8736F89282B964AA702E9', 'membership', X'57D6FCB6AD934F7E9AB62D0877043A24', NULL, NULL, 'roles=clerk', X'5024BB088F34319A6098D0C108C9706DF27B4A5CD4150034AAF7B8C7A9EEB3CD', X'435F75AC78FD3763BFD79B1FA1C7AA86C1378B0C39D924AC1DC190BEF1546CE6');
INSERT INTO audit_records VALUES (X'01A2C559A2FA76658FBBCB48BB04E759', 46, '2026-12-30T05:08:35.620267+00:00', X'01A2C559980977608D9A2A4B1A2C910F', 'service_account', NULL, 'users.suspend', '', X'00000000000000000000000000000000', 'user', X'57D6FCB6AD934F7E9AB62D0877043A24', NULL, NULL, '', X'435F75AC78FD3763BFD79B1FA1C7AA86C1378B0C39D924AC1DC190BEF1546CE6', X'3041710742E25A4341B53EF82A24A894F5892C54333FC554D338F3DCF51C7D3B');
INSERT INTO audit_records VALUES (X'01A2C559A32375E0B818DFACF47933B8', 47, '2026-12-30T05:08:35.711366+00:00', X'01A2C559980977608D9A2A4B1A2C910F', 'service_account', NULL, 'members.remove', '', X'01A2C5599AB8736F89282B964AA702E9', 'membership', X'57D6FCB6AD934F7E9AB62D0877043A24', NULL, NULL, 'roles=clerk', X'3041710742E25A4341B53EF82A24A894F5892C54333FC554D338F3DCF51C7D3B', X'CCF59901AF4F78E80ECE6F31AA832608A9C3469DB5D7FE3A13A97B9CC219B133');
INSERT INTO audit_records VALUES (X'01A2C559A63677E4802FFCC99F43EB2B', 48, '2026-12-30T05:08:36.526627+00:00', X'01A2C559886A7585A522562BC6FA2EBA', 'person', NULL, 'applications.update', '', X'01A2C5599AB8736F89282B964AA702E9', 'application', X'01A2C5599B0A73A0ADC636632B2039EB', NULL, NULL, replace('callback_hosts access_url\nsettings=callback_hosts access_url', '\n', char(10)), X'CCF59901AF4F78E80ECE6F31AA832608A9C3469DB5D7FE3A13A97B9CC219B133', X'F474712F593EDB192CEB0BBC8764080823CDE86C75DF040B86E43B193F56702E');
INSERT INTO audit_records VALUES (X'01A2C559A676727F97BC4DF4EB631BF7', 49, '2026-12-30T05:08:36.580697+00:00', X'01A2C559886A7585A522562BC6FA2EBA', 'person', NULL, 'applications.grant_access', '', X'01A2C5599AB8736F89282B964AA702E9', 'application_access', X'789AC35F2A1A4DC7A09159AA5138E5CC', NULL, NULL, replace('application=01a2c559-9b0a-73a0-adc6-36632b2039eb\nroles=editor', '\n', char(10)), X'F474712F593EDB192CEB0BBC8764080823CDE86C75DF040B86E43B193F56702E', X'063BA681AFEF52C94E5BED780E4B6E745A2807C629162337B81069AF13E69B3E');
INSERT INTO audit_records VALUES (X'01A2C559A6E272CCA9B6676014E92D9B', 50, '2026-12-30T05:08:36.687620+00:00', X'01A2C559886A7585A522562BC6FA2EBA', 'person', NULL, 'service_accounts.create', '', X'00000000000000000000000000000000', 'service_account', X'01A2C559A6CC735F994E59798DA10FC5', NULL, NULL, 'added_scopes=deliveries.read operations.manage templates.read', X'063BA681AFEF52C94E5BED780E4B6E745A2807C629162337B81069AF13E69B3E', X'FCFA63B9F57902B2EFEB40757BD9198F5E0CA16574A70F42270ED2F3B3E733AC');
INSERT INTO audit_records VALUES (X'01A2C559A73176D490717066B41FAA66', 51, '2026-12-30T05:08:36.763954+00:00', X'01A2C559886A7585A522562BC6FA2EBA', 'person', NULL, 'templates.update', '', X'01A2C5598C857640A02431277B8D549B', 'template', NULL, NULL, NULL, replace('template=invitation-new-user\nlanguage=en\nversion=1', '\n', char(10)), X'FCFA63B9F57902B2EFEB40757BD9198F5E0CA16574A70F42270ED2F3B3E733AC', X'B297BF67E28443E304D42ECEED4FE2A1BA916B86A0D70F401DCA3EFC985A4AA6');
INSERT INTO audit_records VALUES (X'01A2C559A788708D94EC1DF642F70FB0', 52, '2026-12-30T05:08:36.851520+00:00', X'01A2C559886A7585A522562BC6FA2EBA', 'person', NULL, 'senders.update', '', X'01A2C5598C857640A02431277B8D549B', 'sender', NULL, NULL, NULL, 'version=1', X'B297BF67E28443E304D42ECEED4FE2A1BA916B86A0D70F401DCA3EFC985A4AA6', X'537E796FC1E17C624EF712155A1EB6288F63073D025636F02DEF4A215F4825AB');
INSERT INTO audit_records VALUES (X'01A2C559A7BF7739BF0DD4CB4F21CB82', 53, '2026-12-30T05:08:36.920242+00:00', X'01A2C559886A7585A522562BC6FA2EBA', 'person', NULL, 'invitations.create', '', X'01A2C5598CAE7257A451C44CD76F41ED', 'invitation', X'01A2C559A7B9757B9168FC422CF9B5D4', X'01A2C559A7B9757B9168FC422CF9B5D4', NULL, 'roles=teacher', X'537E796FC1E17C624EF712155A1EB6288F63073D025636F02DEF4A215F4825AB', X'C0BD97D27F35026EA09C13544BDCCBBC898AA08C34B936CFF170A9B322393059');
INSERT INTO audit_records VALUES (X'01A2C559A8417570A777B15139D81A3C', 54, '2026-12-30T05:08:37.050652+00:00', X'01A2C559886A7585A522562BC6FA2EBA', 'person', NULL, 'invitations.create', '', X'01A2C5598CAE7257A451C44CD76F41ED', 'invitation', X'01A2C559A83F7491A6607D0E223A9262', X'01A2C559A83F7491A6607D0E223A9262', NULL, 'roles=teacher', X'C0BD97D27F35026EA09C13544BDCCBBC898AA08C34B936CFF170A9B322393059', X'B0B3879CD0220CE97DAF305D1E51EDB1B446A4F0F1B7791EF622E9547C4F3C08');
INSERT INTO audit_records VALUES (X'01A2C559ADBC7710B7805590E5CBD52D', NULL, '2026-12-30T05:08:38.456117+00:00', X'01A2C559886A7585A522562BC6FA2EBA', 'person', NULL, 'invitations.create', '', X'01A2C5598CAE7257A451C44CD76F41ED', 'invitation', X'01A2C559ADB970A6B0B79E216E1C5ACF', X'01A2C559ADB970A6B0B79E216E1C5ACF', NULL, 'roles=teacher', NULL, NULL);
INSERT INTO audit_chain VALUES (1, 54, X'B0B3879CD0220CE97DAF305D1E51EDB1B446A4F0F1B7791EF622E9547C4F3C08');
INSERT INTO migrations VALUES (replace('-- Events on their way to the bus.\nCREATE TABLE outbox (\n    id uuid NOT NULL PRIMARY KEY,\n    routing_key text NOT NULL,\n    subject uuid NOT NULL,\n    payload bytea NOT NULL,\n    traceparent text,\n    created_at timestamptz NOT NULL,\n    available_at timestamptz NOT NULL,\n    attempts integer NOT NULL,\n    dead text,\n    must_arrive boolean NOT NULL,\n    queue text,\n    source text,\n    last_error text NOT NULL\n);\nCREATE INDEX outbox_due ON outbox (available_at, id) WHERE dead IS NULL;\n-- Since when the oldest waits.\nCREATE INDEX outbox_oldest ON outbox (created_at) WHERE dead IS NULL;\n\n-- Events that a consumer has handled.\nCREATE TABLE inbox (\n    consumer text NOT NULL,\n    event_id uuid NOT NULL,\n    handled_at timestamptz NOT NULL,\n    PRIMARY KEY (consumer, event_id)\n);\nCREATE INDEX inbox_handled_at ON inbox (handled_at);\n\n-- How often a consumer has tried an event.\nCREATE TABLE attempts (\n    consumer text NOT NULL,\n    event_id uuid NOT NULL,\n    attempts integer NOT NULL,\n    is_given_up boolean NOT NULL,\n    last_error text NOT NULL,\n    created_at timestamptz NOT NULL,\n    updated_at timestamptz NOT NULL,\n    PRIMARY KEY (consumer, event_id)\n);\nCREATE INDEX attempts_updated_at ON attempts (updated_at);\n\n-- Requests and their answers, for whoever repeats one.\nCREATE TABLE requests (\n    caller uuid NOT NULL,\n    request_id uuid NOT NULL,\n    method text NOT NULL,\n    fingerprint bytea NOT NULL,\n    answer bytea,\n    created_at timestamptz NOT NULL,\n    PRIMARY KEY (caller, request_id)\n);\nCREATE INDEX requests_created_at ON requests (created_at);\n\nCREATE INDEX outbox_ahead ON outbox (subject) WHERE dead IS NULL AND attempts = 0;\n\n-- The tree, with the platform at its top.\nCREATE TABLE organisations (\n    id uuid NOT NULL PRIMARY KEY,\n    parent_id uuid REFERENCES organisations (id),\n    depth integer NOT NULL,\n    root_id uuid NOT NULL,\n    display_name varchar(200) NOT NULL,\n    search_name bytea NOT NULL,\n    -- Its identifier in another system. It may be empty.\n    external_id varchar(64) NOT NULL DEFAULT '''',\n    archived_by uuid,\n    allowed_domains text NOT NULL DEFAULT '''',\n    approval_required boolean NOT NULL DEFAULT false,\n    default_role varchar(64) NOT NULL DEFAULT '''',\n    existing_account varchar(16) NOT NULL DEFAULT ''inherit'',\n    version integer NOT NULL,\n    created_at timestamptz NOT NULL,\n    updated_at timestamptz NOT NULL\n);\n-- The children of a node, page by page: by age and by name.\nCREATE INDEX organisations_parent ON organisations (parent_id, id);\nCREATE INDEX organisations_name ON organisations (parent_id, search_name, id);\n-- Across the tree.\nCREATE INDEX organisations_by_name ON organisations (search_name, id);\nCREATE UNIQUE INDEX organisations_external_id ON organisations (root_id, external_id)\n    WHERE external_id <> '''';\n\nCREATE TABLE organisation_ancestors (\n    organisation_id uuid NOT NULL REFERENCES organisations (id),\n    ancestor_id uuid NOT NULL,\n    distance integer NOT NULL,\n    PRIMARY KEY (organisation_id, ancestor_id)\n);\n-- The subtree of a node.\nCREATE INDEX organisation_ancestors_ancestor ON organisation_ancestors (ancestor_id, organisation_id);\n\n-- The words of their names and external identifiers, to search by.\nCREATE TABLE organisation_words (\n    word bytea NOT NULL,\n    organisation_id uuid NOT NULL REFERENCES organisations (id) ON DELETE CASCADE,\n    PRIMARY KEY (word, organisation_id)\n);\nCREATE INDEX organisation_words_organisation ON organisation_words (organisation_id);\n\n-- What the identity service owns, copied so that a list of members is one query.\nCREATE TABLE people (\n    user_id uuid NOT NULL PRIMARY KEY,\n    email varchar(254) NOT NULL,\n    search_email bytea NOT NULL,\n    display_name varchar(200) NOT NULL,\n    -- The time at which the identity service had this name and address. An older copy never replaces a newer one.\n    as_of timestamptz NOT NULL,\n    is_suspended boolean NOT NULL DEFAULT false,\n    -- The time of the account change that is_suspended comes from. Access tokens say nothing about it.\n    suspension_as_of timestamptz\n);\nCREATE INDEX people_email ON people (email);\nCREATE INDEX people_search_email ON people (search_email);\n\n-- The words of their names, to search by.\nCREATE TABLE person_words (\n    word bytea NOT NULL,\n    user_id uuid NOT NULL REFERENCES people (user_id) ON DELETE CASCADE,\n    PRIMARY KEY (word, user_id)\n);\nCREATE INDEX person_words_user ON person_words (user_id);\n\nCREATE TABLE roles (\n    id uuid NOT NULL PRIMARY KEY,\n    owner_id uuid NOT NULL,\n    is_application_role boolean NOT NULL,\n    key varchar(64) NOT NULL,\n    folded_key varchar(64) NOT NULL,\n    display_name varchar(200) NOT NULL,\n    permissions bigint NOT NULL,\n    -- Permissions that an application has defined for its own role, separated by spaces.\n    application_permissions text NOT NULL DEFAULT '''',\n    invitable boolean NOT NULL,\n    version integer NOT NULL,\n    created_at timestamptz NOT NULL,\n    updated_at timestamptz NOT NULL\n);\nCREATE UNIQUE INDEX roles_key ON roles (owner_id, folded_key);\nCREATE INDEX roles_owner ON roles (owner_id, id);\n\nCREATE TABLE memberships (\n    subject_id uuid NOT NULL,\n    organisation_id uuid NOT NULL REFERENCES organisations (id),\n    id uuid NOT NULL,\n    search_name bytea NOT NULL,\n    state varchar(16) NOT NULL DEFAULT ''active'',\n    -- The account itself is suspended, at the identity service.\n    is_account_suspended boolean NOT NULL DEFAULT false,\n    is_service_account boolean NOT NULL DEFAULT false,\n    valid_from timestamptz,\n    expires_at timestamptz,\n    next_change_at timestamptz,\n    version integer NOT NULL DEFAULT 1,\n    created_at timestamptz NOT NULL,\n    -- It serves the list of a subject''s memberships, too. With an index of its own for that PostgreSQL\n    -- looked for one membership there, and read all that the subject has.\n    PRIMARY KEY (subject_id, organisation_id)\n);\n-- The members of an organisation, page by page: by age and by name.\nCREATE UNIQUE INDEX memberships_organisation ON memberships (organisation_id, id);\nCREATE INDEX memberships_name ON memberships (organisation_id, search_name, id);\n-- The few who are suspended, and those whose time is not without bounds.\nCREATE INDEX memberships_suspended ON memberships (organisation_id, id)\n    WHERE state = ''suspended'' OR is_account_suspended;\nCREATE INDEX memberships_suspended_name ON memberships (organisation_id, search_name, id)\n    WHERE state = ''suspended'' OR is_account_suspended;\nCREATE INDEX memberships_bounded ON memberships (organisation_id, id) WHERE next_change_at IS NOT NULL;\nCREATE INDEX memberships_bounded_name ON memberships (organisation_id, search_name, id)\n    WHERE next_change_at IS NOT NULL;\nCREATE INDEX memberships_due ON memberships (next_change_at) WHERE next_change_at IS NOT NULL;\n\nCREATE TABLE membership_roles (\n    subject_id uuid NOT NULL,\n    organisation_id uuid NOT NULL,\n    -- A role is not deleted while it is held.\n    role_id uuid NOT NULL REFERENCES roles (id) ON DELETE RESTRICT,\n    PRIMARY KEY (subject_id, organisation_id, role_id),\n    FOREIGN KEY (subject_id, organisation_id)\n        REFERENCES memberships (subject_id, organisation_id) ON DELETE CASCADE\n);\n-- Who holds a role, at one organisation or at all.\nCREATE INDEX membership_roles_holders ON membership_roles (role_id, organisation_id);\n\nCREATE TABLE applications (\n    id uuid NOT NULL PRIMARY KEY,\n    organisation_id uuid NOT NULL REFERENCES organisations (id),\n    display_name varchar(200) NOT NULL,\n    redirect_urls text NOT NULL,\n    callback_hosts text NOT NULL,\n    default_role_id uuid NOT NULL REFERENCES roles (id),\n    assign_on_invite boolean NOT NULL,\n    secret_generation integer NOT NULL,\n    -- How the application signs people in with OpenID Connect.\n    is_public boolean NOT NULL,\n    is_open boolean NOT NULL,\n    is_organisation_needed boolean NOT NULL,\n    logout_urls text NOT NULL,\n    initiate_login_url text NOT NULL,\n    backchannel_logout_url text NOT NULL,\n    id_token_algorithm varchar(8) NOT NULL,\n    scopes text NOT NULL,\n    client_secret_hash bytea,\n    earlier_client_secret_hash bytea,\n    earlier_client_secret_expires_at timestamptz,\n    version integer NOT NULL,\n    created_at timestamptz NOT NULL,\n    updated_at timestamptz NOT NULL\n);\nCREATE INDEX applications_organisation ON applications (organisation_id, id);\n\nCREATE TABLE application_access (\n    subject_id uuid NOT NULL,\n    organisation_id uuid NOT NULL,\n    application_id uuid NOT NULL REFERENCES applications (id) ON DELETE CASCADE,\n    role_id uuid NOT NULL REFERENCES roles (id) ON DELETE RESTRICT,\n    created_at timestamptz NOT NULL,\n    PRIMARY KEY (subject_id, organisation_id, application_id, role_id),\n    -- Whoever leaves an organisation leaves its applications.\n    FOREIGN KEY (subject_id, organisation_id)\n        REFERENCES memberships (subject_id, organisation_id) ON DELETE CASCADE\n);\nCREATE INDEX application_access_users\n    ON application_access (application_id, organisation_id, subject_id);\nCREATE INDEX application_access_role ON application_access (role_id);\n\nCREATE TABLE invitations (\n    id uuid NOT NULL PRIMARY KEY,\n    organisation_id uuid NOT NULL REFERENCES organisations (id),\n    email varchar(254) NOT NULL,\n    display_name varchar(200) NOT NULL,\n    first_name varchar(200) NOT NULL DEFAULT '''',\n    last_name varchar(200) NOT NULL DEFAULT '''',\n    search_name bytea NOT NULL,\n    institution varchar(200) NOT NULL DEFAULT '''',\n    locale varchar(35) NOT NULL,\n    roles text NOT NULL,\n    application_id uuid,\n    membership_valid_from timestamptz,\n    membership_expires_at timestamptz,\n    personal_message text NOT NULL DEFAULT '''',\n    source_id varchar(200) NOT NULL DEFAULT '''',\n    callback_url text NOT NULL DEFAULT '''',\n    inviter_id uuid NOT NULL,\n    inviter_kind varchar(16) NOT NULL,\n    invitee_id uuid NOT NULL,\n    state varchar(16) NOT NULL,\n    issue integer NOT NULL,\n    access_request_id uuid,\n    -- How its newest mail fares.\n    delivery_state varchar(16),\n    delivery_reason varchar(64) NOT NULL DEFAULT '''',\n    delivery_changed_at timestamptz,\n    delivery_version integer NOT NULL DEFAULT 0,\n    version integer NOT NULL DEFAULT 1,\n    remind_at timestamptz,\n    expires_at timestamptz NOT NULL,\n    created_at timestamptz NOT NULL,\n    updated_at timestamptz NOT NULL,\n    deleted_at timestamptz\n);\n-- At most one pending invitation for an organisation and address.\nCREATE UNIQUE INDEX invitations_one_pending ON invitations (organisation_id, email)\n    WHERE state = ''pending'';\nCREATE INDEX invitations_expiry ON invitations (expires_at) WHERE state = ''pending'';\nCREATE INDEX invitations_reminder ON invitations (remind_at) WHERE state = ''pending'';\n-- Each list begins where what it looks for lies, instead of reading past what others have.\nCREATE INDEX invitations_organisation ON invitations (organisation_id, id);\nCREATE INDEX invitations_email ON invitations (organisation_id, email, id);\nCREATE INDEX invitations_inviter ON invitations (inviter_id, id);\nCREATE INDEX invitations_invitee ON invitations (invitee_id, id);\nCREATE INDEX invitations_waiting ON invitations (organisation_id, id) WHERE state = ''pending'';\nCREATE INDEX invitations_name ON invitations (organisation_id, search_name, id)\n    WHERE state = ''pending'';\nCREATE INDEX invitations_settled ON invitations (organisation_id, state, id) WHERE state <> ''pending'';\n-- The rarer comes first: in a subtree, too, what has a source is found by it.\nCREATE INDEX invitations_source ON invitations (source_id, organisation_id, id) WHERE source_id <> '''';\nCREATE INDEX invitations_application ON invitations (application_id, organisation_id, id)\n    WHERE application_id IS NOT NULL;\n-- Those for which nobody was reached are few, and looked for.\nCREATE INDEX invitations_undelivered ON invitations (organisation_id, delivery_state, id)\n    WHERE delivery_state <> ''queued'' AND delivery_state <> ''sent'';\n\n-- The words of the invitee''s name, and the whole address.\nCREATE TABLE invitation_words (\n    organisation_id uuid NOT NULL,\n    word bytea NOT NULL,\n    invitation_id uuid NOT NULL REFERENCES invitations (id) ON DELETE CASCADE,\n    PRIMARY KEY (organisation_id, word, invitation_id)\n);\nCREATE INDEX invitation_words_invitation ON invitation_words (invitation_id);\n\n-- Files with people to invite. They are deleted after 30 days.\nCREATE TABLE invitation_imports (\n    id uuid NOT NULL PRIMARY KEY,\n    organisation_id uuid NOT NULL REFERENCES organisations (id),\n    file_name varchar(200) NOT NULL,\n    state varchar(16) NOT NULL,\n    stop_reason varchar(64) NOT NULL,\n    inviter_id uuid NOT NULL,\n    inviter_kind varchar(16) NOT NULL,\n    ignored_columns text NOT NULL,\n    unchecked_rows integer NOT NULL,\n    invitable_rows integer NOT NULL,\n    invited_rows integer NOT NULL,\n    existing_rows integer NOT NULL,\n    differing_rows integer NOT NULL,\n    refused_rows integer NOT NULL,\n    -- The number of batches that were begun, and when the next one is due.\n    batches integer NOT NULL,\n    next_batch_at timestamptz,\n    paused_until timestamptz,\n    created_at timestamptz NOT NULL,\n    expires_at timestamptz NOT NULL\n);\nCREATE INDEX invitation_imports_organisation ON invitation_imports (organisation_id, id);\nCREATE INDEX invitation_imports_due ON invitation_imports (next_batch_at) WHERE next_batch_at IS NOT NULL;\nCREATE INDEX invitation_imports_expiry ON invitation_imports (expires_at);\n\nCREATE TABLE invitation_import_rows (\n    id uuid NOT NULL PRIMARY KEY,\n    import_id uuid NOT NULL REFERENCES invitation_imports (id) ON DELETE CASCADE,\n    line integer NOT NULL,\n    email text NOT NULL,\n    display_name text NOT NULL,\n    -- The invitation that the row describes, as a protobuf message.\n    content bytea NOT NULL,\n    state varchar(16) NOT NULL,\n    invitation_id uuid,\n    reason varchar(64) NOT NULL,\n    wrong_column varchar(32) NOT NULL,\n    message text NOT NULL\n);\nCREATE INDEX invitation_import_rows_file ON invitation_import_rows (import_id, id);\nCREATE INDEX invitation_import_rows_state ON invitation_import_rows (import_id, state, id);\n\nCREATE TABLE access_requests (\n    id uuid NOT NULL PRIMARY KEY,\n    organisation_id uuid NOT NULL REFERENCES organisations (id),\n    requester_id uuid NOT NULL,\n    -- Who asked for it, if it was not the requester.\n    proposed_by uuid,\n    roles text NOT NULL,\n    application_id uuid,\n    invitation_id uuid,\n    target varchar(128) NOT NULL,\n    reason text NOT NULL,\n    state varchar(16) NOT NULL,\n    overdue boolean NOT NULL,\n    no_approvers boolean NOT NULL,\n    decided_by uuid,\n    decision_reason text NOT NULL,\n    created_at timestamptz NOT NULL,\n    remind_at timestamptz NOT NULL,\n    due_at timestamptz NOT NULL,\n    expires_at timestamptz NOT NULL,\n    decided_at timestamptz,\n    next_change_at timestamptz\n);\n-- Nobody asks twice for the same at the same time.\nCREATE UNIQUE INDEX access_requests_one_pending\n    ON access_requests (requester_id, organisation_id, target) WHERE state = ''pending'';\nCREATE INDEX access_requests_organisation ON access_requests (organisation_id, id);\nCREATE INDEX access_requests_pending ON access_requests (organisation_id, id)\n    WHERE next_change_at IS NOT NULL;\nCREATE INDEX access_requests_requester ON access_requests (requester_id, id);\nCREATE INDEX access_requests_application ON access_requests (application_id, id)\n    WHERE application_id IS NOT NULL;\nCREATE INDEX access_requests_due ON access_requests (next_change_at) WHERE next_change_at IS NOT NULL;\n\n-- The history. It refers to nothing, so that it outlives what it tells of.\nCREATE TABLE audit_records (\n    id uuid NOT NULL PRIMARY KEY,\n    sequence bigint,\n    at timestamptz NOT NULL,\n    actor_id uuid,\n    actor_kind varchar(16) NOT NULL,\n    on_behalf_of uuid,\n    action varchar(64) NOT NULL,\n    refusal varchar(64) NOT NULL,\n    organisation_id uuid,\n    target_kind varchar(32) NOT NULL,\n    target_id uuid,\n    invitation_id uuid,\n    access_request_id uuid,\n    details text NOT NULL,\n    previous_hash bytea,\n    hash bytea\n);\nCREATE UNIQUE INDEX audit_records_chain ON audit_records (sequence);\nCREATE INDEX audit_records_waiting ON audit_records (id) WHERE sequence IS NULL;\nCREATE INDEX audit_records_organisation ON audit_records (organisation_id, id);\nCREATE INDEX audit_records_actor ON audit_records (actor_id, id);\nCREATE INDEX audit_records_target ON audit_records (target_id, id);\nCREATE INDEX audit_records_invitation ON audit_records (invitation_id, id);\nCREATE INDEX audit_records_access_request ON audit_records (access_request_id, id)\n    WHERE access_request_id IS NOT NULL;\nCREATE INDEX audit_records_refused ON audit_records (id) WHERE refusal <> '''';\n\n-- The head of the history''s chain of hashes: one row.\nCREATE TABLE audit_chain (\n    id integer NOT NULL PRIMARY KEY,\n    sequence bigint NOT NULL,\n    hash bytea NOT NULL\n);\n', '\n', char(10)));
INSERT INTO logos VALUES (X'01A2C55997EB73DDABF3080B3F9E1C42', X'89504E470D0A1A0A0000000D4948445200000060000000600103000000D856E57B00000006504C5445FFFFFF0B5D4BB78C879E000001644944415478DA9DD4416EDB400C05D027C640BC08502FB3AB6F12E726B9897D341DA137A88FA0A510A8FA5D8C6CC5699B041D40C07CF17FCE901C92FF5D4FF3BABF4F86D5905C4D5D92F42BABF10A8FF0B08017B85BBE46EF7A45D79487559F0C14DB66D952EC1AD850EC71A2A88B72F193647E4A725217CF1C94BA80BDB2C17CC66EFD0F753993ADB2C33460A3EC57D23BCD01E388EED642920CF74972BAD574304C7078E7ED2D2838CFB0FF80B6813EB0FB37AD25976392E196B65DF7DB822C35FAE05098397F8136317C8136327E421B313061FCC4DB0D3833434DAB61C941D7AFB4BEF6819AE1E111CE8DB6DBACCFDD318E495F819313FA5A1EF84BE31D33DF27C353D25C3FB656507AF614CD32F7744DF43DBF92E467267CCBB246D5F2D272F42EB86B4083726DCAB3920BE8DD5D1BCCB3BAF49F504B0599A9A54E4C94CBA923C56B033F96AB2F9EDD5D9BF7D9124492E96FF3E075D1FF39436EA7CBCDDCF97CFD065FD4A57F02AB8C0A0000000049454E44AE426082');
INSERT INTO directories VALUES (X'01A2C559980977608D9A2A4B1A2C910F', 3, 'staff.example', 'Entra', NULL, 0);
INSERT INTO formats VALUES (2, replace('-- Each column has a constant default or none, so no row is rewritten. The table is locked for a moment.\n\n-- True if the organisations below can see and use the application.\nALTER TABLE applications ADD COLUMN for_organisations_below boolean NOT NULL DEFAULT true;\n\n-- The form of an application''s tokens, and the application that its access tokens are for. Null means itself.\nALTER TABLE applications ADD COLUMN has_id_token_claims boolean NOT NULL DEFAULT false;\nALTER TABLE applications ADD COLUMN has_jwt_access_tokens boolean NOT NULL DEFAULT false;\nALTER TABLE applications ADD COLUMN api_application_id uuid;\n\n-- True if everybody can create an account on the sign-in page of the application.\nALTER TABLE applications ADD COLUMN has_registration boolean NOT NULL DEFAULT false;\n\n-- The keys of the roles in its application that an invitation offers.\nALTER TABLE invitations ADD COLUMN application_roles text NOT NULL DEFAULT '''';\n\n-- The fields that invitations must have, and the text for links that do not work.\nALTER TABLE organisations ADD COLUMN required_fields varchar(64) NOT NULL DEFAULT '''';\nALTER TABLE organisations ADD COLUMN help_text text NOT NULL DEFAULT '''';\n\n-- True if the organisations below can give this role of an application. Null means: only while it is the default\n-- role.\nALTER TABLE roles ADD COLUMN given_below boolean;\n\n-- The invitations whose newest mail has not gone out. Building the index locks the table for writing: about a second\n-- for a million invitations.\nCREATE INDEX invitations_unsent ON invitations (updated_at) WHERE state = ''pending'' AND delivery_state = ''queued'';\n\n-- The parts of an uploaded file that were left out: the first lines without a person, their number, and the first\n-- unknown languages.\nALTER TABLE invitation_imports ADD COLUMN skipped_lines text NOT NULL DEFAULT '''';\nALTER TABLE invitation_imports ADD COLUMN skipped_line_count integer NOT NULL DEFAULT 0;\nALTER TABLE invitation_imports ADD COLUMN unknown_languages text NOT NULL DEFAULT '''';\n\n-- The keys of the roles that a checked row gives, and true if a person must confirm them.\nALTER TABLE invitation_import_rows ADD COLUMN roles text NOT NULL DEFAULT '''';\nALTER TABLE invitation_import_rows ADD COLUMN needs_confirmation boolean NOT NULL DEFAULT false;\n\n-- The name of the row''s organisation. Empty for the organisation of the import.\nALTER TABLE invitation_import_rows ADD COLUMN organisation_name text NOT NULL DEFAULT '''';\n\n-- The look of an organisation, and the hours for which its links work. Empty texts and 0 are inherited.\nALTER TABLE organisations ADD COLUMN colour varchar(7) NOT NULL DEFAULT '''';\nALTER TABLE organisations ADD COLUMN time_zone varchar(64) NOT NULL DEFAULT '''';\nALTER TABLE organisations ADD COLUMN logo_id uuid;\nALTER TABLE organisations ADD COLUMN life_hours integer NOT NULL DEFAULT 0;\n\n-- Each new logo has a new identifier, so that browsers can keep it.\nCREATE TABLE logos (\n    id uuid NOT NULL PRIMARY KEY,\n    png bytea NOT NULL\n);\n\n-- Memberships that somebody has removed. They are kept for a day, so that the removal can be undone.\nCREATE TABLE removals (\n    subject_id uuid NOT NULL,\n    organisation_id uuid NOT NULL,\n    state varchar(16) NOT NULL,\n    is_service_account boolean NOT NULL,\n    roles text NOT NULL,\n    application_roles text NOT NULL,\n    valid_from timestamptz,\n    expires_at timestamptz,\n    joined_at timestamptz NOT NULL,\n    removed_by uuid NOT NULL,\n    removed_at timestamptz NOT NULL,\n    PRIMARY KEY (subject_id, organisation_id)\n);\n\n-- The rules for sign-in, as levels: 0 inherits, 1 is the loosest. An exception may be looser than the inherited rule.\nALTER TABLE organisations ADD COLUMN sign_in_factor integer NOT NULL DEFAULT 0;\nALTER TABLE organisations ADD COLUMN is_factor_exception boolean NOT NULL DEFAULT false;\nALTER TABLE organisations ADD COLUMN phone_number integer NOT NULL DEFAULT 0;\nALTER TABLE organisations ADD COLUMN is_phone_exception boolean NOT NULL DEFAULT false;\n\n-- E.164; empty if the inviter has named none.\nALTER TABLE invitations ADD COLUMN phone varchar(16) NOT NULL DEFAULT '''';\n\n-- The rule for password accounts, as a level like those for sign-in.\nALTER TABLE organisations ADD COLUMN password_accounts integer NOT NULL DEFAULT 0;\nALTER TABLE organisations ADD COLUMN is_password_exception boolean NOT NULL DEFAULT false;\n\n-- True if people of a directory can create an account. It is false while everybody can.\nALTER TABLE applications ADD COLUMN has_directory_registration boolean NOT NULL DEFAULT false;\n\n-- A copy of the domains of the identity service''s directories, separated by spaces. A deleted directory has none.\nCREATE TABLE directories (\n    id uuid NOT NULL PRIMARY KEY,\n    version integer NOT NULL,\n    domains text NOT NULL\n);\n\n-- The URL that is called when the access of people has changed; empty for none.\nALTER TABLE applications ADD COLUMN access_url text NOT NULL DEFAULT '''';\n', '\n', char(10)), '0.3.0+8089864', 1);
INSERT INTO formats VALUES (3, replace('-- Each column has a constant default or none, so no row is rewritten. Altered tables are locked, also for reading,\n-- until the indexes at the end are built: about three seconds for a million members.\n\n-- True if the person was added without being asked, by a caller who managed none of their organisations.\nALTER TABLE memberships ADD COLUMN lacks_consent boolean NOT NULL DEFAULT false;\nALTER TABLE removals ADD COLUMN lacks_consent boolean NOT NULL DEFAULT false;\n\n-- The levels of the sign-in policy that a manager from above has set. 0 if none is known to have done so.\nALTER TABLE organisations ADD COLUMN minimum_factor integer NOT NULL DEFAULT 0;\nALTER TABLE organisations ADD COLUMN minimum_phone integer NOT NULL DEFAULT 0;\nALTER TABLE organisations ADD COLUMN minimum_passwords integer NOT NULL DEFAULT 0;\n\n-- The last time at which the registration was closed. Earlier sign-ups no longer count as consent.\nALTER TABLE applications ADD COLUMN registration_closed_at timestamptz;\n\n-- Removed applications, until their last access callback is delivered or dead-lettered.\nCREATE TABLE removed_applications (\n    id uuid NOT NULL PRIMARY KEY,\n    organisation_id uuid NOT NULL,\n    access_url text NOT NULL,\n    secret_generation integer NOT NULL,\n    chosen_callback_secret bytea,\n    removed_at timestamptz NOT NULL\n);\n\n-- The event that asked for the mail of an issue, and the next time to reconcile a mail that is still queued.\nALTER TABLE invitations ADD COLUMN mail_event_id uuid;\nALTER TABLE invitations ADD COLUMN mail_event_issue integer NOT NULL DEFAULT 0;\nALTER TABLE invitations ADD COLUMN reconcile_at timestamptz;\n\n-- The names of a role that refuses a row, and of the organisation that alone can grant it.\nALTER TABLE invitation_import_rows ADD COLUMN reserved_role text NOT NULL DEFAULT '''';\nALTER TABLE invitation_import_rows ADD COLUMN reserved_for text NOT NULL DEFAULT '''';\n\n-- The notices about an imported file, and the time zone in which the days of a row were read.\nALTER TABLE invitation_imports ADD COLUMN notices bytea;\nALTER TABLE invitation_import_rows ADD COLUMN time_zone text NOT NULL DEFAULT '''';\n\n-- True if replies to invitation emails go to the inviter.\nALTER TABLE organisations ADD COLUMN reply_to_inviter boolean NOT NULL DEFAULT false;\n\n-- The day of a person''s last sign-in, the day since which sign-ins would be known, and whether they have MFA. A timer\n-- reads them from the identity service, the oldest copy first. Building the index locks the table for writing.\nALTER TABLE people ADD COLUMN last_sign_in_on timestamptz;\nALTER TABLE people ADD COLUMN observed_since timestamptz;\nALTER TABLE people ADD COLUMN has_mfa boolean;\nALTER TABLE people ADD COLUMN sign_in_as_of timestamptz NOT NULL DEFAULT ''1970-01-01T00:00:00+00:00'';\nCREATE INDEX people_sign_in_as_of ON people (sign_in_as_of);\n\n-- The last results of each application''s webhooks, for metrics and `usher doctor`. A row outlives its application.\nCREATE TABLE webhook_endpoints (\n    application_id uuid NOT NULL,\n    queue text NOT NULL,\n    root_id uuid NOT NULL,\n    attempted_at timestamptz NOT NULL,\n    delivered_at timestamptz,\n    failing_since timestamptz,\n    error text NOT NULL,\n    PRIMARY KEY (application_id, queue)\n);\n\n-- True for the words of earlier releases, which a timer replaces.\nALTER TABLE person_words ADD COLUMN is_stale boolean NOT NULL DEFAULT true;\nCREATE INDEX person_words_stale ON person_words (user_id) WHERE is_stale;\nALTER TABLE organisation_words ADD COLUMN is_stale boolean NOT NULL DEFAULT true;\nCREATE INDEX organisation_words_stale ON organisation_words (organisation_id) WHERE is_stale;\nALTER TABLE invitation_words ADD COLUMN is_stale boolean NOT NULL DEFAULT true;\nCREATE INDEX invitation_words_stale ON invitation_words (invitation_id) WHERE is_stale;\n\n-- The order by last name. A timer sets the keys that earlier releases leave out, and clears those of names that they\n-- erase.\nALTER TABLE memberships ADD COLUMN last_name_key bytea NOT NULL DEFAULT '''';\nCREATE INDEX memberships_last_name ON memberships (organisation_id, last_name_key, id);\nCREATE INDEX memberships_stale ON memberships (id) WHERE (length(last_name_key) = 0) <> (length(search_name) = 0);\nALTER TABLE invitations ADD COLUMN last_name_key bytea NOT NULL DEFAULT '''';\nCREATE INDEX invitations_last_name ON invitations (organisation_id, last_name_key, id) WHERE state = ''pending'';\nCREATE INDEX invitations_stale ON invitations (id) WHERE (length(last_name_key) = 0) <> (length(search_name) = 0);\n\n-- The webhooks whose last attempt has failed, each with its event. A row outlives its application.\nCREATE TABLE failed_callbacks (\n    id uuid NOT NULL PRIMARY KEY,\n    application_id uuid NOT NULL,\n    kind text NOT NULL,\n    user_id uuid,\n    invitation_id uuid,\n    queue text NOT NULL,\n    routing_key text NOT NULL,\n    payload bytea NOT NULL,\n    attempts integer NOT NULL,\n    error text NOT NULL,\n    created_at timestamptz NOT NULL,\n    failed_at timestamptz NOT NULL,\n    is_resent boolean NOT NULL DEFAULT false\n);\nCREATE INDEX failed_callbacks_application ON failed_callbacks (application_id, id);\nCREATE INDEX failed_callbacks_failed_at ON failed_callbacks (failed_at);\n\n-- The time of a membership''s last change. Null until this release has changed it.\nALTER TABLE memberships ADD COLUMN updated_at timestamptz;\n\n-- The change feed. Its queue has a file for each engine, because the engine numbers its rows.\nCREATE TABLE feed_entries (\n    sequence bigint NOT NULL PRIMARY KEY,\n    at timestamptz NOT NULL,\n    kind varchar(32) NOT NULL,\n    organisation_id uuid NOT NULL,\n    subject_id uuid,\n    resource_id uuid,\n    left_id uuid,\n    needs_listing boolean NOT NULL,\n    is_gone boolean NOT NULL,\n    directory_id uuid\n);\n\n-- True if creators of sub-organisations may give them their first external identifier.\nALTER TABLE organisations ADD COLUMN delegates_external_ids boolean NOT NULL DEFAULT false;\nCREATE INDEX organisations_by_external_id ON organisations (external_id) WHERE external_id <> '''';\n\n-- The roots that service accounts have created for customers, each with the invitation of its first owner.\nCREATE TABLE onboardings (\n    organisation_id uuid NOT NULL PRIMARY KEY REFERENCES organisations (id),\n    account_id uuid NOT NULL,\n    invitation_id uuid NOT NULL,\n    has_had_owner boolean NOT NULL\n);\n\n-- The keys by which `usher apply` finds what it has created or adopted.\nCREATE TABLE resource_keys (\n    kind text NOT NULL,\n    key text NOT NULL,\n    resource_id uuid NOT NULL,\n    PRIMARY KEY (kind, key)\n);\nCREATE UNIQUE INDEX resource_keys_resource ON resource_keys (resource_id);\n\n-- A chosen webhook signing secret, encrypted with the first derived one.\nALTER TABLE applications ADD COLUMN chosen_callback_secret bytea;\n\n-- True for an imported person who has not confirmed their address.\nALTER TABLE people ADD COLUMN is_email_unverified boolean NOT NULL DEFAULT false;\n\n-- The `sub` that imported people had in other systems, and the system whose values an application gets.\nCREATE TABLE former_subjects (\n    subject text NOT NULL,\n    source text NOT NULL,\n    user_id uuid NOT NULL,\n    erased_at timestamptz,\n    PRIMARY KEY (subject, source)\n);\nCREATE UNIQUE INDEX former_subjects_user ON former_subjects (user_id, source);\nCREATE INDEX former_subjects_erased ON former_subjects (erased_at) WHERE erased_at IS NOT NULL;\nALTER TABLE applications ADD COLUMN subject_source text NOT NULL DEFAULT '''';\nALTER TABLE removed_applications ADD COLUMN subject_source text NOT NULL DEFAULT '''';\n-- What imports have granted and defined, so that a second run does not bring back what was removed since.\nCREATE TABLE imported_memberships (\n    subject_id uuid NOT NULL,\n    organisation_id uuid NOT NULL,\n    roles text NOT NULL,\n    PRIMARY KEY (subject_id, organisation_id)\n);\nCREATE TABLE imported_roles (\n    owner_id uuid NOT NULL,\n    folded_key text NOT NULL,\n    PRIMARY KEY (owner_id, folded_key)\n);\n\n-- SCIM: the directory that has provisioned a person, and the roles that its groups have granted.\nALTER TABLE people ADD COLUMN provisioned_by uuid;\nALTER TABLE people ADD COLUMN is_deactivated boolean NOT NULL DEFAULT false;\nCREATE INDEX people_provisioned ON people (provisioned_by) WHERE provisioned_by IS NOT NULL;\nALTER TABLE membership_roles ADD COLUMN is_from_group boolean NOT NULL DEFAULT false;\nALTER TABLE application_access ADD COLUMN is_from_group boolean NOT NULL DEFAULT false;\nALTER TABLE directories ADD COLUMN display_name text NOT NULL DEFAULT '''';\nALTER TABLE directories ADD COLUMN mass_removal_at timestamptz;\nALTER TABLE directories ADD COLUMN mass_removal_people integer NOT NULL DEFAULT 0;\n\nCREATE TABLE directory_groups (\n    id uuid NOT NULL PRIMARY KEY,\n    directory_id uuid NOT NULL,\n    display_name text NOT NULL,\n    folded_name text NOT NULL,\n    external_id text NOT NULL,\n    member_count integer NOT NULL,\n    created_at timestamptz NOT NULL,\n    updated_at timestamptz NOT NULL\n);\nCREATE UNIQUE INDEX directory_groups_name ON directory_groups (directory_id, folded_name);\nCREATE TABLE group_members (\n    group_id uuid NOT NULL REFERENCES directory_groups (id) ON DELETE CASCADE,\n    user_id uuid NOT NULL,\n    PRIMARY KEY (user_id, group_id)\n);\nCREATE INDEX group_members_of_group ON group_members (group_id, user_id);\n\nCREATE TABLE group_mappings (\n    id uuid NOT NULL PRIMARY KEY,\n    directory_id uuid NOT NULL,\n    group_name text NOT NULL,\n    folded_name text NOT NULL,\n    group_id uuid REFERENCES directory_groups (id) ON DELETE SET NULL,\n    organisation_id uuid NOT NULL REFERENCES organisations (id),\n    roles text NOT NULL,\n    version integer NOT NULL\n);\nCREATE INDEX group_mappings_of_directory ON group_mappings (directory_id, id);\nCREATE INDEX group_mappings_of_group ON group_mappings (group_id);\nCREATE TABLE mapped_applications (\n    mapping_id uuid NOT NULL REFERENCES group_mappings (id) ON DELETE CASCADE,\n    application_id uuid NOT NULL REFERENCES applications (id) ON DELETE CASCADE,\n    roles text NOT NULL,\n    PRIMARY KEY (mapping_id, application_id)\n);\nCREATE TABLE group_mapping_changes (\n    id uuid NOT NULL PRIMARY KEY,\n    directory_id uuid NOT NULL,\n    mapping_id uuid NOT NULL,\n    position integer NOT NULL,\n    changed_at timestamptz NOT NULL,\n    mapping bytea NOT NULL,\n    is_deletion boolean NOT NULL,\n    resource_key text,\n    losing integer NOT NULL\n);\n\n-- What a membership had besides the roles of groups, until a group brings it back.\nCREATE TABLE lapsed_memberships (\n    subject_id uuid NOT NULL,\n    organisation_id uuid NOT NULL,\n    is_suspended boolean NOT NULL,\n    application_roles text NOT NULL,\n    ended_at timestamptz NOT NULL,\n    PRIMARY KEY (subject_id, organisation_id)\n);\nCREATE TABLE directory_losses (\n    directory_id uuid NOT NULL,\n    user_id uuid NOT NULL,\n    lost_at timestamptz NOT NULL,\n    PRIMARY KEY (directory_id, user_id)\n);\nCREATE TABLE ownerless_roots (\n    organisation_id uuid NOT NULL PRIMARY KEY,\n    directory_id uuid NOT NULL,\n    since timestamptz NOT NULL\n);\n\n-- The changes that wait for their place in the change feed.\nCREATE TABLE feed_queue (\n    id integer NOT NULL PRIMARY KEY,\n    kind varchar(32) NOT NULL,\n    organisation_id uuid NOT NULL,\n    subject_id uuid,\n    resource_id uuid,\n    left_id uuid,\n    needs_listing boolean NOT NULL DEFAULT false,\n    directory_id uuid\n);\n\n-- The people whose roles are still to follow their groups.\nCREATE TABLE group_queue (\n    id integer NOT NULL PRIMARY KEY,\n    directory_id uuid NOT NULL,\n    user_id uuid NOT NULL,\n    is_deactivation boolean NOT NULL DEFAULT false,\n    was_active boolean NOT NULL DEFAULT false,\n    queued_at timestamptz NOT NULL\n);\nCREATE INDEX group_queue_of_directory ON group_queue (directory_id, id);\nCREATE INDEX group_queue_of_user ON group_queue (user_id);\n', '\n', char(10)), '0.3.0+8089864', 3);
INSERT INTO webhook_endpoints VALUES (X'01A2C55990DA7189AAAF07CF6258C60E', 'organisation.callbacks', X'01A2C5598C857640A02431277B8D549B', '2026-12-30T05:08:31.692995+00:00', NULL, '2026-12-30T05:08:31.692995+00:00', 'the application answered 410: it does not want this callback');
INSERT INTO webhook_endpoints VALUES (X'01A2C5599B0A73A0ADC636632B2039EB', 'organisation.access-callbacks', X'01A2C5599AB8736F89282B964AA702E9', '2026-12-30T05:08:36.631913+00:00', '2026-12-30T05:08:36.573289+00:00', '2026-12-30T05:08:36.631913+00:00', 'the application answered 410: it does not want this callback');
INSERT INTO failed_callbacks VALUES (X'01A2C5599312773EA062844443539467', X'01A2C55990DA7189AAAF07CF6258C60E', 'invitation.revoked', NULL, X'01A2C55992B6728FAA79BFF63C73BC3B', 'organisation.callbacks', 'organisation.invitation.callback.v1', X'0A2430316132633535392D393262362D373238662D616137392D626666363363373362633362122430316132633535392D386361652D373235372D613435312D6334346364373666343165641A077265766F6B6564', 1, 'the application answered 410: it does not want this callback', '2026-12-30T05:08:31.634365+00:00', '2026-12-30T05:08:31.698109+00:00', 0);
INSERT INTO failed_callbacks VALUES (X'01A2C559A676727F97BC4DF38931DED9', X'01A2C5599B0A73A0ADC636632B2039EB', 'access.changed', X'789AC35F2A1A4DC7A09159AA5138E5CC', NULL, 'organisation.access-callbacks', 'organisation.application.callback.v1', X'0A2430316132633535392D396230612D373361302D616463362D333636333262323033396562122437383961633335662D326131612D346463372D613039312D353961613531333865356363', 1, 'the application answered 410: it does not want this callback', '2026-12-30T05:08:36.598520+00:00', '2026-12-30T05:08:36.637553+00:00', 0);
INSERT INTO feed_entries VALUES (1, '2026-12-30T05:08:29.793275+00:00', 'membership', X'00000000000000000000000000000000', X'01A2C559886A7585A522562BC6FA2EBA', NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (2, '2026-12-30T05:08:30.853740+00:00', 'organisation', X'01A2C5598C857640A02431277B8D549B', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (3, '2026-12-30T05:08:30.853740+00:00', 'membership', X'01A2C5598C857640A02431277B8D549B', X'01A2C559886A7585A522562BC6FA2EBA', NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (4, '2026-12-30T05:08:30.853740+00:00', 'organisation', X'01A2C5598CAE7257A451C44CD76F41ED', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (5, '2026-12-30T05:08:30.853740+00:00', 'role', X'01A2C5598C857640A02431277B8D549B', NULL, X'01A2C5598CC77623A530BDC382A85F8F', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (6, '2026-12-30T05:08:30.853740+00:00', 'invitation', X'01A2C5598C857640A02431277B8D549B', NULL, X'01A2C5598D0B75E699D68AFCB5525658', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (7, '2026-12-30T05:08:30.853740+00:00', 'membership', X'01A2C5598C857640A02431277B8D549B', X'45DFEC16C70E42CCB287E3EACE6B1FC3', NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (8, '2026-12-30T05:08:30.853740+00:00', 'invitation', X'01A2C5598CAE7257A451C44CD76F41ED', NULL, X'01A2C5598F04745D986645E2B07FF3F4', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (9, '2026-12-30T05:08:30.853740+00:00', 'membership', X'01A2C5598CAE7257A451C44CD76F41ED', X'7DF5BB7DB812448187D9154C328A7FEE', NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (10, '2026-12-30T05:08:31.875826+00:00', 'application', X'01A2C5598C857640A02431277B8D549B', NULL, X'01A2C55990DA7189AAAF07CF6258C60E', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (11, '2026-12-30T05:08:31.875826+00:00', 'role', X'01A2C5598C857640A02431277B8D549B', NULL, X'01A2C55990DA7189AAAF07D0D5A28F63', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (12, '2026-12-30T05:08:31.875826+00:00', 'application_access', X'01A2C5598CAE7257A451C44CD76F41ED', X'7DF5BB7DB812448187D9154C328A7FEE', X'01A2C55990DA7189AAAF07CF6258C60E', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (13, '2026-12-30T05:08:31.875826+00:00', 'invitation', X'01A2C5598CAE7257A451C44CD76F41ED', NULL, X'01A2C55992B6728FAA79BFF63C73BC3B', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (14, '2026-12-30T05:08:32.899985+00:00', 'organisation', X'01A2C55994BB7258BF3547ACF961556A', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (15, '2026-12-30T05:08:32.899985+00:00', 'invitation', X'01A2C55994BB7258BF3547ACF961556A', NULL, X'01A2C55994E67486BA9229282455A046', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (16, '2026-12-30T05:08:32.899985+00:00', 'membership', X'01A2C55994BB7258BF3547ACF961556A', X'662A7E3469DB4EB4ADD6A9E71D4D51A3', NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (17, '2026-12-30T05:08:34.430136+00:00', 'invitation', X'01A2C5598CAE7257A451C44CD76F41ED', NULL, X'01A2C55998527678860F563C50F82F12', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (18, '2026-12-30T05:08:34.430136+00:00', 'role', X'01A2C5598C857640A02431277B8D549B', NULL, X'01A2C55999247349B68E08C633D2CDA9', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (19, '2026-12-30T05:08:34.430136+00:00', 'invitation', X'01A2C5598CAE7257A451C44CD76F41ED', NULL, X'01A2C559996A735E9ECA98869F73BE38', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (20, '2026-12-30T05:08:34.430136+00:00', 'organisation', X'01A2C5599AB8736F89282B964AA702E9', NULL, NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (21, '2026-12-30T05:08:34.430136+00:00', 'membership', X'01A2C5599AB8736F89282B964AA702E9', X'01A2C559886A7585A522562BC6FA2EBA', NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (22, '2026-12-30T05:08:34.430136+00:00', 'role', X'01A2C5599AB8736F89282B964AA702E9', NULL, X'01A2C5599AEC769787457362FB9289E5', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (23, '2026-12-30T05:08:34.430136+00:00', 'application', X'01A2C5599AB8736F89282B964AA702E9', NULL, X'01A2C5599B0A73A0ADC636632B2039EB', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (24, '2026-12-30T05:08:34.430136+00:00', 'role', X'01A2C5599AB8736F89282B964AA702E9', NULL, X'01A2C5599B0C77F8B936606BC20FD522', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (25, '2026-12-30T05:08:34.430136+00:00', 'role', X'01A2C5599AB8736F89282B964AA702E9', NULL, X'01A2C5599B27723C8E50BDEB92DB4ED8', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (26, '2026-12-30T05:08:34.430136+00:00', 'membership', X'01A2C5599AB8736F89282B964AA702E9', X'01A2C5599B7777BEB284F5238785E782', NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (27, '2026-12-30T05:08:35.442008+00:00', 'invitation', X'01A2C5599AB8736F89282B964AA702E9', NULL, X'01A2C5599E5575E3A1B9B4152E784BD0', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (28, '2026-12-30T05:08:35.442008+00:00', 'membership', X'01A2C5599AB8736F89282B964AA702E9', X'789AC35F2A1A4DC7A09159AA5138E5CC', NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (29, '2026-12-30T05:08:35.442008+00:00', 'membership', X'01A2C5599AB8736F89282B964AA702E9', X'D52C455996944AC791BE87DBF0461A14', NULL, NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (30, '2026-12-30T05:08:36.453299+00:00', 'membership', X'01A2C5599AB8736F89282B964AA702E9', X'3ED76B0006764AF3A9C4624E58E5DF51', NULL, NULL, 0, 0, X'01A2C559980977608D9A2A4B1A2C910F');
INSERT INTO feed_entries VALUES (31, '2026-12-30T05:08:36.453299+00:00', 'membership', X'01A2C5599AB8736F89282B964AA702E9', X'57D6FCB6AD934F7E9AB62D0877043A24', NULL, NULL, 0, 1, X'01A2C559980977608D9A2A4B1A2C910F');
INSERT INTO feed_entries VALUES (32, '2026-12-30T05:08:36.453299+00:00', 'membership', X'01A2C5599AB8736F89282B964AA702E9', X'57D6FCB6AD934F7E9AB62D0877043A24', NULL, NULL, 0, 1, NULL);
INSERT INTO feed_entries VALUES (33, '2026-12-30T05:08:37.466354+00:00', 'application', X'01A2C5599AB8736F89282B964AA702E9', NULL, X'01A2C5599B0A73A0ADC636632B2039EB', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (34, '2026-12-30T05:08:37.466354+00:00', 'application_access', X'01A2C5599AB8736F89282B964AA702E9', X'789AC35F2A1A4DC7A09159AA5138E5CC', X'01A2C5599B0A73A0ADC636632B2039EB', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (35, '2026-12-30T05:08:37.466354+00:00', 'invitation', X'01A2C5598CAE7257A451C44CD76F41ED', NULL, X'01A2C559A7B9757B9168FC422CF9B5D4', NULL, 0, 0, NULL);
INSERT INTO feed_entries VALUES (36, '2026-12-30T05:08:37.466354+00:00', 'invitation', X'01A2C5598CAE7257A451C44CD76F41ED', NULL, X'01A2C559A83F7491A6607D0E223A9262', NULL, 0, 0, NULL);
INSERT INTO resource_keys VALUES ('organisation', 'acme', X'01A2C5599AB8736F89282B964AA702E9');
INSERT INTO resource_keys VALUES ('application', 'wiki', X'01A2C5599B0A73A0ADC636632B2039EB');
INSERT INTO resource_keys VALUES ('group_mapping', 'clerks', X'01A2C5599E0F76DB80B62E2DB23DBA35');
INSERT INTO resource_keys VALUES ('invitation', 'rita', X'01A2C5599E5575E3A1B9B4152E784BD0');
INSERT INTO former_subjects VALUES ('auth0|17', 'old', X'789AC35F2A1A4DC7A09159AA5138E5CC', NULL);
INSERT INTO former_subjects VALUES ('auth0|18', 'old', X'D52C455996944AC791BE87DBF0461A14', NULL);
INSERT INTO imported_memberships VALUES (X'789AC35F2A1A4DC7A09159AA5138E5CC', X'01A2C5599AB8736F89282B964AA702E9', 'clerk');
INSERT INTO imported_memberships VALUES (X'D52C455996944AC791BE87DBF0461A14', X'01A2C5599AB8736F89282B964AA702E9', 'clerk');
INSERT INTO directory_groups VALUES (X'01A2C559A2C97314B0F6C368ABB2A0AE', X'01A2C559980977608D9A2A4B1A2C910F', 'Clerks', 'clerks', '', 2, '2026-12-30T05:08:35.656150+00:00', '2026-12-30T05:08:35.656150+00:00');
INSERT INTO group_members VALUES (X'01A2C559A2C97314B0F6C368ABB2A0AE', X'3ED76B0006764AF3A9C4624E58E5DF51');
INSERT INTO group_members VALUES (X'01A2C559A2C97314B0F6C368ABB2A0AE', X'57D6FCB6AD934F7E9AB62D0877043A24');
INSERT INTO group_mappings VALUES (X'01A2C5599E0F76DB80B62E2DB23DBA35', X'01A2C559980977608D9A2A4B1A2C910F', 'Clerks', 'clerks', X'01A2C559A2C97314B0F6C368ABB2A0AE', X'01A2C5599AB8736F89282B964AA702E9', 'clerk', 1);
INSERT INTO directory_losses VALUES (X'01A2C559980977608D9A2A4B1A2C910F', X'57D6FCB6AD934F7E9AB62D0877043A24', '2026-12-30T05:08:35.711366+00:00');
INSERT INTO feed_queue VALUES (1, 'invitation', X'01A2C5598CAE7257A451C44CD76F41ED', NULL, X'01A2C559ADB970A6B0B79E216E1C5ACF', NULL, 0, NULL);
