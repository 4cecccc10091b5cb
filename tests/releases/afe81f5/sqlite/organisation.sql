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
, required_fields varchar(64) NOT NULL DEFAULT '', help_text text NOT NULL DEFAULT '', colour varchar(7) NOT NULL DEFAULT '', time_zone varchar(64) NOT NULL DEFAULT '', logo_id uuid, life_hours integer NOT NULL DEFAULT 0, sign_in_factor integer NOT NULL DEFAULT 0, is_factor_exception boolean NOT NULL DEFAULT false, phone_number integer NOT NULL DEFAULT 0, is_phone_exception boolean NOT NULL DEFAULT false, password_accounts integer NOT NULL DEFAULT 0, is_password_exception boolean NOT NULL DEFAULT false);
CREATE TABLE organisation_ancestors (
    organisation_id uuid NOT NULL REFERENCES organisations (id),
    ancestor_id uuid NOT NULL,
    distance integer NOT NULL,
    PRIMARY KEY (organisation_id, ancestor_id)
);
CREATE TABLE organisation_words (
    word bytea NOT NULL,
    organisation_id uuid NOT NULL REFERENCES organisations (id) ON DELETE CASCADE,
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
);
CREATE TABLE person_words (
    word bytea NOT NULL,
    user_id uuid NOT NULL REFERENCES people (user_id) ON DELETE CASCADE,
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
    created_at timestamptz NOT NULL,
    -- It serves the list of a subject's memberships, too. With an index of its own for that PostgreSQL
    -- looked for one membership there, and read all that the subject has.
    PRIMARY KEY (subject_id, organisation_id)
);
CREATE TABLE membership_roles (
    subject_id uuid NOT NULL,
    organisation_id uuid NOT NULL,
    -- A role is not deleted while it is held.
    role_id uuid NOT NULL REFERENCES roles (id) ON DELETE RESTRICT,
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
, for_organisations_below boolean NOT NULL DEFAULT true, has_id_token_claims boolean NOT NULL DEFAULT false, has_jwt_access_tokens boolean NOT NULL DEFAULT false, api_application_id uuid, has_registration boolean NOT NULL DEFAULT false, has_directory_registration boolean NOT NULL DEFAULT false, access_url text NOT NULL DEFAULT '');
CREATE TABLE application_access (
    subject_id uuid NOT NULL,
    organisation_id uuid NOT NULL,
    application_id uuid NOT NULL REFERENCES applications (id) ON DELETE CASCADE,
    role_id uuid NOT NULL REFERENCES roles (id) ON DELETE RESTRICT,
    created_at timestamptz NOT NULL,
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
, application_roles text NOT NULL DEFAULT '', phone varchar(16) NOT NULL DEFAULT '');
CREATE TABLE invitation_words (
    organisation_id uuid NOT NULL,
    word bytea NOT NULL,
    invitation_id uuid NOT NULL REFERENCES invitations (id) ON DELETE CASCADE,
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
, skipped_lines text NOT NULL DEFAULT '', skipped_line_count integer NOT NULL DEFAULT 0, unknown_languages text NOT NULL DEFAULT '');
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
, roles text NOT NULL DEFAULT '', needs_confirmation boolean NOT NULL DEFAULT false, organisation_name text NOT NULL DEFAULT '');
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
    removed_at timestamptz NOT NULL,
    PRIMARY KEY (subject_id, organisation_id)
);
CREATE TABLE directories (
    id uuid NOT NULL PRIMARY KEY,
    version integer NOT NULL,
    domains text NOT NULL
);
CREATE TABLE formats (
        format integer NOT NULL PRIMARY KEY,
        sql text NOT NULL,
        version text NOT NULL,
        oldest_reader integer NOT NULL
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
INSERT INTO outbox VALUES (X'01A2B5FEE86F75C991F039FDCE12BFCA', 'organisation.invitation.created.v1', X'01A2B5FEE86D77F59356887C40F50725', X'0A2430316132623566652D653836642D373766352D393335362D383837633430663530373235122430316132623566652D653037362D373432632D623366662D6262626362393032363962311801', '00-0a2f23f4df15528804a6d48a3078e5e8-c59766685fe00b43-01', '2026-12-27T05:35:11.471443+00:00', '2026-12-27T05:40:11.516769+00:00', 1, NULL, 1, NULL, NULL, 'the mail server is away or asks to try again');
INSERT INTO outbox VALUES (X'01A2B5FEEBB772ECA05806CF7CDBA083', 'organisation.invitation.created.v1', X'01A2B5FEEBB372F88694CF95E9C90B8E', X'0A2430316132623566652D656262332D373266382D383639342D636639356539633930623865122430316132623566652D653037362D373432632D623366662D6262626362393032363962311801', '00-84dec02c82c3ecb61f473c868e51bfa4-15cbaf0c7548432a-01', '2026-12-27T05:35:12.311522+00:00', '2026-12-27T05:35:12.311522+00:00', 0, NULL, 1, NULL, NULL, '');
INSERT INTO inbox VALUES ('organisation.platform-owner', X'01A2B5FEDDEE7071BCCB5BCE5EC48CF0', '2026-12-27T05:35:09.014432+00:00');
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A2B5FEE0E576F89050A40825E72369', '2026-12-27T05:35:09.549051+00:00');
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A2B5FEE21A748FAF66A76E4C716366', '2026-12-27T05:35:09.859323+00:00');
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A2B5FEE49F7218BCDDA769BE3D407B', '2026-12-27T05:35:10.503920+00:00');
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A2B5FEE5477474AD4D1DAF71BCE6C7', '2026-12-27T05:35:10.669856+00:00');
INSERT INTO inbox VALUES ('organisation.users', X'01A2B5FEE66374EF8533E0A5272E3868', '2026-12-27T05:35:10.962351+00:00');
INSERT INTO inbox VALUES ('organisation.users', X'01A2B5FEE6A274EEA78649A240BF40FF', '2026-12-27T05:35:11.025864+00:00');
INSERT INTO inbox VALUES ('organisation.history', X'01A2B5FEE6DB7640A7D4511200FE215A', '2026-12-27T05:35:11.074260+00:00');
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A2B5FEE71B72F58EFC774475FBD8A7', '2026-12-27T05:35:11.144832+00:00');
INSERT INTO inbox VALUES ('organisation.users', X'01A2B5FEE7577422AF049EA2A3BA2D01', '2026-12-27T05:35:11.204240+00:00');
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A2B5FEE7A77683A315D1936CADDB6A', '2026-12-27T05:35:11.284364+00:00');
INSERT INTO inbox VALUES ('organisation.history', X'01A2B5FEE7AA7653AAF5980BEDA3A3B2', '2026-12-27T05:35:11.285966+00:00');
INSERT INTO inbox VALUES ('organisation.history', X'01A2B5FEE7D472758383F194E603451E', '2026-12-27T05:35:11.326668+00:00');
INSERT INTO inbox VALUES ('organisation.history', X'01A2B5FEE7FF749BA07A5A94B16DE47D', '2026-12-27T05:35:11.367134+00:00');
INSERT INTO inbox VALUES ('organisation.deliveries', X'01A2B5FEE859706684F0D4CA26C30174', '2026-12-27T05:35:11.457187+00:00');
INSERT INTO attempts VALUES ('organisation.callbacks', X'01A2B5FEE4AD71D895A22D12F6F32F28', 1, 1, 'the application answered 410: it does not want this callback', '2026-12-27T05:35:10.524895+00:00', '2026-12-27T05:35:10.524895+00:00');
INSERT INTO requests VALUES (X'01A2B5FEDDEC747BA1DF42306D1C5AF8', X'01890A5DAC96774BBCCEB302099A8057', 'invitations.create', X'2104EBDDCEF255EFA2F24D5C9B6F0CAD5004615534039384553690C44E0C6957', X'0AF2010A2430316132623566652D656262332D373266382D383639342D636639356539633930623865122430316132623566652D653037362D373432632D623366662D6262626362393032363962311A116772616365406578616D706C652E636F6D2A077465616368657230013A02656E422430316132623566652D646465632D373437622D613164662D3432333036643163356166384A2463626531633837362D353334352D346264662D393864622D386438313165373433646232520C08908DCDD906109092D591015A0C0890C7C2D906109092D59101620C0890C7C2D906109092D59101C201027631C80101D00101E00101', '2026-12-27T05:35:12.305482+00:00');
INSERT INTO organisations VALUES (X'00000000000000000000000000000000', NULL, 0, X'00000000000000000000000000000000', 'Usher', X'7573686572', '', NULL, '', 0, '', 'inherit', 1, '2026-12-27T05:35:08.653461+00:00', '2026-12-27T05:35:08.653461+00:00', '', '', '', '', NULL, 0, 0, 0, 0, 0, 0, 0);
INSERT INTO organisations VALUES (X'01A2B5FEE06277C68E24CA0FBB6C70D1', X'00000000000000000000000000000000', 1, X'01A2B5FEE06277C68E24CA0FBB6C70D1', 'ABC Holdings', X'61626320686F6C64696E6773', '', NULL, '', 0, '', 'inherit', 1, '2026-12-27T05:35:09.406664+00:00', '2026-12-27T05:35:09.406664+00:00', '', '', '', '', NULL, 0, 0, 0, 0, 0, 0, 0);
INSERT INTO organisations VALUES (X'01A2B5FEE076742CB3FFBBBCB90269B1', X'01A2B5FEE06277C68E24CA0FBB6C70D1', 2, X'01A2B5FEE06277C68E24CA0FBB6C70D1', 'ABC Holdings - Child 1', X'61626320686F6C64696E6773202D206368696C642031', '', NULL, '', 0, '', 'inherit', 1, '2026-12-27T05:35:09.427918+00:00', '2026-12-27T05:35:09.427918+00:00', '', '', '', '', NULL, 0, 0, 0, 0, 0, 0, 0);
INSERT INTO organisations VALUES (X'01A2B5FEE5007353A50F15041C009BF2', X'01A2B5FEE06277C68E24CA0FBB6C70D1', 2, X'01A2B5FEE06277C68E24CA0FBB6C70D1', 'North School', X'6E6F727468207363686F6F6C', '', NULL, '', 0, '', 'inherit', 3, '2026-12-27T05:35:10.589584+00:00', '2026-12-27T05:35:11.041102+00:00', '', '', '#0b5d4b', 'Asia/Tokyo', X'01A2B5FEE6C677BE85E7B650B5F02B1E', 0, 3, 1, 0, 0, 2, 1);
INSERT INTO organisation_ancestors VALUES (X'00000000000000000000000000000000', X'00000000000000000000000000000000', 0);
INSERT INTO organisation_ancestors VALUES (X'01A2B5FEE06277C68E24CA0FBB6C70D1', X'00000000000000000000000000000000', 1);
INSERT INTO organisation_ancestors VALUES (X'01A2B5FEE06277C68E24CA0FBB6C70D1', X'01A2B5FEE06277C68E24CA0FBB6C70D1', 0);
INSERT INTO organisation_ancestors VALUES (X'01A2B5FEE076742CB3FFBBBCB90269B1', X'00000000000000000000000000000000', 2);
INSERT INTO organisation_ancestors VALUES (X'01A2B5FEE076742CB3FFBBBCB90269B1', X'01A2B5FEE06277C68E24CA0FBB6C70D1', 1);
INSERT INTO organisation_ancestors VALUES (X'01A2B5FEE076742CB3FFBBBCB90269B1', X'01A2B5FEE076742CB3FFBBBCB90269B1', 0);
INSERT INTO organisation_ancestors VALUES (X'01A2B5FEE5007353A50F15041C009BF2', X'00000000000000000000000000000000', 2);
INSERT INTO organisation_ancestors VALUES (X'01A2B5FEE5007353A50F15041C009BF2', X'01A2B5FEE06277C68E24CA0FBB6C70D1', 1);
INSERT INTO organisation_ancestors VALUES (X'01A2B5FEE5007353A50F15041C009BF2', X'01A2B5FEE5007353A50F15041C009BF2', 0);
INSERT INTO organisation_words VALUES (X'616263', X'01A2B5FEE06277C68E24CA0FBB6C70D1');
INSERT INTO organisation_words VALUES (X'686F6C64696E6773', X'01A2B5FEE06277C68E24CA0FBB6C70D1');
INSERT INTO organisation_words VALUES (X'616263', X'01A2B5FEE076742CB3FFBBBCB90269B1');
INSERT INTO organisation_words VALUES (X'686F6C64696E6773', X'01A2B5FEE076742CB3FFBBBCB90269B1');
INSERT INTO organisation_words VALUES (X'6368696C64', X'01A2B5FEE076742CB3FFBBBCB90269B1');
INSERT INTO organisation_words VALUES (X'31', X'01A2B5FEE076742CB3FFBBBCB90269B1');
INSERT INTO organisation_words VALUES (X'6E6F727468', X'01A2B5FEE5007353A50F15041C009BF2');
INSERT INTO organisation_words VALUES (X'7363686F6F6C', X'01A2B5FEE5007353A50F15041C009BF2');
INSERT INTO people VALUES (X'01A2B5FEDDEC747BA1DF42306D1C5AF8', 'owner@example.com', X'6F776E6572406578616D706C652E636F6D', 'Platform owner', '2026-12-27T05:35:09.014432+00:00', 0, NULL);
INSERT INTO people VALUES (X'58424337E66843F893DDD1C5370F6B75', 'dean@example.com', X'6465616E406578616D706C652E636F6D', 'Ada Lovelace', '2026-12-27T05:35:09+00:00', 0, NULL);
INSERT INTO people VALUES (X'839ACC671F8F477B843F74BE64098F2E', 'ada@example.com', X'616461406578616D706C652E636F6D', 'Ada Lovelace', '2026-12-27T05:35:09+00:00', 0, NULL);
INSERT INTO people VALUES (X'433576E064254873BC54363B96E63196', 'judy@example.com', X'6A756479406578616D706C652E636F6D', 'Ada Lovelace', '2026-12-27T05:35:10+00:00', 0, '2026-12-27T05:35:10.946173+00:00');
INSERT INTO people VALUES (X'013C1B40E56E458195792B63E81DCCCB', 'ken@staff.example', X'6B656E4073746166662E6578616D706C65', 'Ken Thompson', '2026-12-27T05:35:11.187699+00:00', 0, '2026-12-27T05:35:11.187699+00:00');
INSERT INTO person_words VALUES (X'706C6174666F726D', X'01A2B5FEDDEC747BA1DF42306D1C5AF8');
INSERT INTO person_words VALUES (X'6F776E6572', X'01A2B5FEDDEC747BA1DF42306D1C5AF8');
INSERT INTO person_words VALUES (X'616461', X'58424337E66843F893DDD1C5370F6B75');
INSERT INTO person_words VALUES (X'6C6F76656C616365', X'58424337E66843F893DDD1C5370F6B75');
INSERT INTO person_words VALUES (X'616461', X'839ACC671F8F477B843F74BE64098F2E');
INSERT INTO person_words VALUES (X'6C6F76656C616365', X'839ACC671F8F477B843F74BE64098F2E');
INSERT INTO person_words VALUES (X'616461', X'433576E064254873BC54363B96E63196');
INSERT INTO person_words VALUES (X'6C6F76656C616365', X'433576E064254873BC54363B96E63196');
INSERT INTO person_words VALUES (X'6B656E', X'013C1B40E56E458195792B63E81DCCCB');
INSERT INTO person_words VALUES (X'74686F6D70736F6E', X'013C1B40E56E458195792B63E81DCCCB');
INSERT INTO roles VALUES (X'00000000000000000000000000000001', X'00000000000000000000000000000000', 0, 'owner', 'owner', 'owner', 0, '', 0, 1, '2026-12-27T05:35:08.653461+00:00', '2026-12-27T05:35:08.653461+00:00', NULL);
INSERT INTO roles VALUES (X'00000000000000000000000000000002', X'00000000000000000000000000000000', 0, 'admin', 'admin', 'admin', 0, '', 0, 1, '2026-12-27T05:35:08.653461+00:00', '2026-12-27T05:35:08.653461+00:00', NULL);
INSERT INTO roles VALUES (X'00000000000000000000000000000003', X'00000000000000000000000000000000', 0, 'approver', 'approver', 'approver', 0, '', 0, 1, '2026-12-27T05:35:08.653461+00:00', '2026-12-27T05:35:08.653461+00:00', NULL);
INSERT INTO roles VALUES (X'00000000000000000000000000000004', X'00000000000000000000000000000000', 0, 'user', 'user', 'user', 0, '', 1, 1, '2026-12-27T05:35:08.653461+00:00', '2026-12-27T05:35:08.653461+00:00', NULL);
INSERT INTO roles VALUES (X'00000000000000000000000000000005', X'00000000000000000000000000000000', 0, 'support', 'support', 'support', 0, '', 0, 1, '2026-12-27T05:35:08.653461+00:00', '2026-12-27T05:35:08.653461+00:00', NULL);
INSERT INTO roles VALUES (X'01A2B5FEE084771EA2F340E248394758', X'01A2B5FEE06277C68E24CA0FBB6C70D1', 0, 'teacher', 'teacher', 'teacher', 9, '', 0, 1, '2026-12-27T05:35:09.444832+00:00', '2026-12-27T05:35:09.444832+00:00', NULL);
INSERT INTO roles VALUES (X'01A2B5FEE305742BAE1772912466A517', X'01A2B5FEE305742BAE1772903692B5F3', 1, 'clerk', 'clerk', 'clerk', 0, '', 0, 1, '2026-12-27T05:35:10.080922+00:00', '2026-12-27T05:35:10.080922+00:00', NULL);
INSERT INTO roles VALUES (X'01A2B5FEE762776FAFC558133B53BB5B', X'01A2B5FEE305742BAE1772903692B5F3', 1, 'auditor', 'auditor', 'auditor', 0, '', 0, 1, '2026-12-27T05:35:11.203079+00:00', '2026-12-27T05:35:11.203079+00:00', NULL);
INSERT INTO memberships VALUES (X'01A2B5FEDDEC747BA1DF42306D1C5AF8', X'00000000000000000000000000000000', X'01A2B5FEDEDA76CD904D262A884DA8B3', X'706C6174666F726D206F776E6572', 'active', 0, 0, NULL, NULL, NULL, 1, '2026-12-27T05:35:09.014432+00:00');
INSERT INTO memberships VALUES (X'01A2B5FEDDEC747BA1DF42306D1C5AF8', X'01A2B5FEE06277C68E24CA0FBB6C70D1', X'01A2B5FEE0647507909A76863A4307D7', X'706C6174666F726D206F776E6572', 'active', 0, 0, NULL, NULL, NULL, 1, '2026-12-27T05:35:09.406664+00:00');
INSERT INTO memberships VALUES (X'58424337E66843F893DDD1C5370F6B75', X'01A2B5FEE06277C68E24CA0FBB6C70D1', X'01A2B5FEE17C722CB48423253DD28654', X'616461206C6F76656C616365', 'active', 0, 0, NULL, NULL, NULL, 1, '2026-12-27T05:35:09.678292+00:00');
INSERT INTO memberships VALUES (X'839ACC671F8F477B843F74BE64098F2E', X'01A2B5FEE076742CB3FFBBBCB90269B1', X'01A2B5FEE281778A8594F56FA41DEE9A', X'616461206C6F76656C616365', 'active', 0, 0, NULL, NULL, NULL, 1, '2026-12-27T05:35:09.944038+00:00');
INSERT INTO memberships VALUES (X'433576E064254873BC54363B96E63196', X'01A2B5FEE5007353A50F15041C009BF2', X'01A2B5FEE5AF7752BD5E05E45966E71E', X'616461206C6F76656C616365', 'active', 0, 0, NULL, NULL, NULL, 1, '2026-12-27T05:35:10.759420+00:00');
INSERT INTO membership_roles VALUES (X'01A2B5FEDDEC747BA1DF42306D1C5AF8', X'00000000000000000000000000000000', X'00000000000000000000000000000001');
INSERT INTO membership_roles VALUES (X'01A2B5FEDDEC747BA1DF42306D1C5AF8', X'01A2B5FEE06277C68E24CA0FBB6C70D1', X'00000000000000000000000000000001');
INSERT INTO membership_roles VALUES (X'58424337E66843F893DDD1C5370F6B75', X'01A2B5FEE06277C68E24CA0FBB6C70D1', X'00000000000000000000000000000002');
INSERT INTO membership_roles VALUES (X'839ACC671F8F477B843F74BE64098F2E', X'01A2B5FEE076742CB3FFBBBCB90269B1', X'01A2B5FEE084771EA2F340E248394758');
INSERT INTO membership_roles VALUES (X'433576E064254873BC54363B96E63196', X'01A2B5FEE5007353A50F15041C009BF2', X'00000000000000000000000000000004');
INSERT INTO applications VALUES (X'01A2B5FEE305742BAE1772903692B5F3', X'01A2B5FEE06277C68E24CA0FBB6C70D1', 'Payroll', 'https://payroll.example/signed-in', '127.0.0.1:43407', X'01A2B5FEE305742BAE1772912466A517', 0, 1, 0, 0, 0, '', '', '', 'RS256', replace('profile\nemail\nphone\norganisations\noffline_access', '\n', char(10)), X'0322E32F14E7AD0FA74D8F6D828A11F8AF4A4BE0CCAAE4C94B452A2847A73ECB', NULL, NULL, 2, '2026-12-27T05:35:10.080922+00:00', '2026-12-27T05:35:10.425008+00:00', 1, 0, 0, NULL, 0, 0, '');
INSERT INTO application_access VALUES (X'839ACC671F8F477B843F74BE64098F2E', X'01A2B5FEE076742CB3FFBBBCB90269B1', X'01A2B5FEE305742BAE1772903692B5F3', X'01A2B5FEE305742BAE1772912466A517', '2026-12-27T05:35:10.117904+00:00');
INSERT INTO invitations VALUES (X'01A2B5FEE0A872BDA93C271B257130E4', X'01A2B5FEE06277C68E24CA0FBB6C70D1', 'dean@example.com', '', '', '', X'6465616E406578616D706C652E636F6D', '', '', 'admin', NULL, NULL, NULL, '', '', '', X'01A2B5FEDDEC747BA1DF42306D1C5AF8', 'person', X'58424337E66843F893DDD1C5370F6B75', 'accepted', 1, NULL, 'sent', '', '2026-12-27T05:35:09.538946+00:00', 2, 2, '2026-12-28T05:35:09.479023+00:00', '2026-12-29T05:35:09.479023+00:00', '2026-12-27T05:35:09.479023+00:00', '2026-12-27T05:35:09.678292+00:00', NULL, '', '');
INSERT INTO invitations VALUES (X'01A2B5FEE1ED74A1A80BE0E8C26E7384', X'01A2B5FEE076742CB3FFBBBCB90269B1', 'ada@example.com', '', '', '', X'616461406578616D706C652E636F6D', '', '', 'teacher', NULL, NULL, NULL, '', '', '', X'01A2B5FEDDEC747BA1DF42306D1C5AF8', 'person', X'839ACC671F8F477B843F74BE64098F2E', 'accepted', 1, NULL, 'sent', '', '2026-12-27T05:35:09.847957+00:00', 2, 2, '2026-12-28T05:35:09.804460+00:00', '2026-12-29T05:35:09.804460+00:00', '2026-12-27T05:35:09.804460+00:00', '2026-12-27T05:35:09.944038+00:00', NULL, '', '');
INSERT INTO invitations VALUES (X'01A2B5FEE47776DF947467D21D6A5EB5', X'01A2B5FEE076742CB3FFBBBCB90269B1', 'heidi@example.com', '', '', '', X'6865696469406578616D706C652E636F6D', '', '', 'user', X'01A2B5FEE305742BAE1772903692B5F3', NULL, NULL, '', '', 'http://127.0.0.1:43407/hook?x=1', X'01A2B5FEDDEC747BA1DF42306D1C5AF8', 'person', X'DF6F0BCA040F4C7395537F9721396705', 'revoked', 1, NULL, 'sent', '', '2026-12-27T05:35:10.493654+00:00', 2, 2, '2026-12-28T05:35:10.453900+00:00', '2026-12-29T05:35:10.453900+00:00', '2026-12-27T05:35:10.453900+00:00', '2026-12-27T05:35:10.504017+00:00', '2026-12-27T05:35:10.504017+00:00', '', '');
INSERT INTO invitations VALUES (X'01A2B5FEE517766AACCCB7464FB15C4D', X'01A2B5FEE5007353A50F15041C009BF2', 'judy@example.com', '', '', '', X'6A756479406578616D706C652E636F6D', '', '', 'user', NULL, NULL, NULL, '', '', '', X'01A2B5FEDDEC747BA1DF42306D1C5AF8', 'person', X'433576E064254873BC54363B96E63196', 'accepted', 1, NULL, 'sent', '', '2026-12-27T05:35:10.661258+00:00', 2, 2, '2026-12-28T05:35:10.614717+00:00', '2026-12-29T05:35:10.614717+00:00', '2026-12-27T05:35:10.614717+00:00', '2026-12-27T05:35:10.759420+00:00', NULL, '', '');
INSERT INTO invitations VALUES (X'01A2B5FEE6F374648E1BF83F85B7F924', X'01A2B5FEE076742CB3FFBBBCB90269B1', 'ken@staff.example', '', '', '', X'6B656E4073746166662E6578616D706C65', '', '', 'user', NULL, NULL, NULL, '', '', '', X'01A2B5FEDDEC747BA1DF42306D1C5AF8', 'person', X'013C1B40E56E458195792B63E81DCCCB', 'pending', 1, NULL, 'sent', '', '2026-12-27T05:35:11.128813+00:00', 2, 1, '2026-12-28T05:35:11.090193+00:00', '2026-12-29T05:35:11.090193+00:00', '2026-12-27T05:35:11.090193+00:00', '2026-12-27T05:35:11.090193+00:00', NULL, '', '');
INSERT INTO invitations VALUES (X'01A2B5FEE77D7352AA9CE8095BCDF0F9', X'01A2B5FEE076742CB3FFBBBCB90269B1', 'lena@example.com', '', '', '', X'6C656E61406578616D706C652E636F6D', '', '', 'user', X'01A2B5FEE305742BAE1772903692B5F3', NULL, NULL, '', '', '', X'01A2B5FEDDEC747BA1DF42306D1C5AF8', 'person', X'955D3DA52A93453B94A5C75947BE49B4', 'pending', 1, NULL, 'sent', '', '2026-12-27T05:35:11.267431+00:00', 2, 1, '2026-12-28T05:35:11.228015+00:00', '2026-12-29T05:35:11.228015+00:00', '2026-12-27T05:35:11.228015+00:00', '2026-12-27T05:35:11.228015+00:00', NULL, 'auditor', '');
INSERT INTO invitations VALUES (X'01A2B5FEE83276D99EFF060DC61B48E9', X'01A2B5FEE076742CB3FFBBBCB90269B1', 'eve@example.com', '', '', '', X'657665406578616D706C652E636F6D', '', '', 'teacher', NULL, NULL, NULL, '', '', '', X'01A2B5FEDDEC747BA1DF42306D1C5AF8', 'person', X'D61A0FEFA16145E99567C3E53A46B0D5', 'pending', 1, NULL, 'sent', '', '2026-12-27T05:35:11.447293+00:00', 2, 1, '2026-12-28T05:35:11.409314+00:00', '2026-12-29T05:35:11.409314+00:00', '2026-12-27T05:35:11.409314+00:00', '2026-12-27T05:35:11.409314+00:00', NULL, '', '');
INSERT INTO invitations VALUES (X'01A2B5FEE86D77F59356887C40F50725', X'01A2B5FEE076742CB3FFBBBCB90269B1', 'frank@example.com', '', '', '', X'6672616E6B406578616D706C652E636F6D', '', '', 'teacher', NULL, NULL, NULL, '', '', '', X'01A2B5FEDDEC747BA1DF42306D1C5AF8', 'person', X'CFDE8A75021D4E99A5D5080468BEE04B', 'pending', 1, NULL, 'queued', '', NULL, 0, 1, '2026-12-28T05:35:11.468817+00:00', '2026-12-29T05:35:11.468817+00:00', '2026-12-27T05:35:11.468817+00:00', '2026-12-27T05:35:11.468817+00:00', NULL, '', '');
INSERT INTO invitations VALUES (X'01A2B5FEEBB372F88694CF95E9C90B8E', X'01A2B5FEE076742CB3FFBBBCB90269B1', 'grace@example.com', '', '', '', X'6772616365406578616D706C652E636F6D', '', '', 'teacher', NULL, NULL, NULL, '', '', '', X'01A2B5FEDDEC747BA1DF42306D1C5AF8', 'person', X'CBE1C87653454BDF98DB8D811E743DB2', 'pending', 1, NULL, 'queued', '', NULL, 0, 1, '2026-12-28T05:35:12.305482+00:00', '2026-12-29T05:35:12.305482+00:00', '2026-12-27T05:35:12.305482+00:00', '2026-12-27T05:35:12.305482+00:00', NULL, '', '');
INSERT INTO invitation_words VALUES (X'01A2B5FEE06277C68E24CA0FBB6C70D1', X'6465616E', X'01A2B5FEE0A872BDA93C271B257130E4');
INSERT INTO invitation_words VALUES (X'01A2B5FEE06277C68E24CA0FBB6C70D1', X'6578616D706C65', X'01A2B5FEE0A872BDA93C271B257130E4');
INSERT INTO invitation_words VALUES (X'01A2B5FEE06277C68E24CA0FBB6C70D1', X'636F6D', X'01A2B5FEE0A872BDA93C271B257130E4');
INSERT INTO invitation_words VALUES (X'01A2B5FEE06277C68E24CA0FBB6C70D1', X'6465616E406578616D706C652E636F6D', X'01A2B5FEE0A872BDA93C271B257130E4');
INSERT INTO invitation_words VALUES (X'01A2B5FEE076742CB3FFBBBCB90269B1', X'616461', X'01A2B5FEE1ED74A1A80BE0E8C26E7384');
INSERT INTO invitation_words VALUES (X'01A2B5FEE076742CB3FFBBBCB90269B1', X'6578616D706C65', X'01A2B5FEE1ED74A1A80BE0E8C26E7384');
INSERT INTO invitation_words VALUES (X'01A2B5FEE076742CB3FFBBBCB90269B1', X'636F6D', X'01A2B5FEE1ED74A1A80BE0E8C26E7384');
INSERT INTO invitation_words VALUES (X'01A2B5FEE076742CB3FFBBBCB90269B1', X'616461406578616D706C652E636F6D', X'01A2B5FEE1ED74A1A80BE0E8C26E7384');
INSERT INTO invitation_words VALUES (X'01A2B5FEE076742CB3FFBBBCB90269B1', X'6865696469', X'01A2B5FEE47776DF947467D21D6A5EB5');
INSERT INTO invitation_words VALUES (X'01A2B5FEE076742CB3FFBBBCB90269B1', X'6578616D706C65', X'01A2B5FEE47776DF947467D21D6A5EB5');
INSERT INTO invitation_words VALUES (X'01A2B5FEE076742CB3FFBBBCB90269B1', X'636F6D', X'01A2B5FEE47776DF947467D21D6A5EB5');
INSERT INTO invitation_words VALUES (X'01A2B5FEE076742CB3FFBBBCB90269B1', X'6865696469406578616D706C652E636F6D', X'01A2B5FEE47776DF947467D21D6A5EB5');
INSERT INTO invitation_words VALUES (X'01A2B5FEE5007353A50F15041C009BF2', X'6A756479', X'01A2B5FEE517766AACCCB7464FB15C4D');
INSERT INTO invitation_words VALUES (X'01A2B5FEE5007353A50F15041C009BF2', X'6578616D706C65', X'01A2B5FEE517766AACCCB7464FB15C4D');
INSERT INTO invitation_words VALUES (X'01A2B5FEE5007353A50F15041C009BF2', X'636F6D', X'01A2B5FEE517766AACCCB7464FB15C4D');
INSERT INTO invitation_words VALUES (X'01A2B5FEE5007353A50F15041C009BF2', X'6A756479406578616D706C652E636F6D', X'01A2B5FEE517766AACCCB7464FB15C4D');
INSERT INTO invitation_words VALUES (X'01A2B5FEE076742CB3FFBBBCB90269B1', X'6B656E', X'01A2B5FEE6F374648E1BF83F85B7F924');
INSERT INTO invitation_words VALUES (X'01A2B5FEE076742CB3FFBBBCB90269B1', X'7374616666', X'01A2B5FEE6F374648E1BF83F85B7F924');
INSERT INTO invitation_words VALUES (X'01A2B5FEE076742CB3FFBBBCB90269B1', X'6578616D706C65', X'01A2B5FEE6F374648E1BF83F85B7F924');
INSERT INTO invitation_words VALUES (X'01A2B5FEE076742CB3FFBBBCB90269B1', X'6B656E4073746166662E6578616D706C65', X'01A2B5FEE6F374648E1BF83F85B7F924');
INSERT INTO invitation_words VALUES (X'01A2B5FEE076742CB3FFBBBCB90269B1', X'6C656E61', X'01A2B5FEE77D7352AA9CE8095BCDF0F9');
INSERT INTO invitation_words VALUES (X'01A2B5FEE076742CB3FFBBBCB90269B1', X'6578616D706C65', X'01A2B5FEE77D7352AA9CE8095BCDF0F9');
INSERT INTO invitation_words VALUES (X'01A2B5FEE076742CB3FFBBBCB90269B1', X'636F6D', X'01A2B5FEE77D7352AA9CE8095BCDF0F9');
INSERT INTO invitation_words VALUES (X'01A2B5FEE076742CB3FFBBBCB90269B1', X'6C656E61406578616D706C652E636F6D', X'01A2B5FEE77D7352AA9CE8095BCDF0F9');
INSERT INTO invitation_words VALUES (X'01A2B5FEE076742CB3FFBBBCB90269B1', X'657665', X'01A2B5FEE83276D99EFF060DC61B48E9');
INSERT INTO invitation_words VALUES (X'01A2B5FEE076742CB3FFBBBCB90269B1', X'6578616D706C65', X'01A2B5FEE83276D99EFF060DC61B48E9');
INSERT INTO invitation_words VALUES (X'01A2B5FEE076742CB3FFBBBCB90269B1', X'636F6D', X'01A2B5FEE83276D99EFF060DC61B48E9');
INSERT INTO invitation_words VALUES (X'01A2B5FEE076742CB3FFBBBCB90269B1', X'657665406578616D706C652E636F6D', X'01A2B5FEE83276D99EFF060DC61B48E9');
INSERT INTO invitation_words VALUES (X'01A2B5FEE076742CB3FFBBBCB90269B1', X'6672616E6B', X'01A2B5FEE86D77F59356887C40F50725');
INSERT INTO invitation_words VALUES (X'01A2B5FEE076742CB3FFBBBCB90269B1', X'6578616D706C65', X'01A2B5FEE86D77F59356887C40F50725');
INSERT INTO invitation_words VALUES (X'01A2B5FEE076742CB3FFBBBCB90269B1', X'636F6D', X'01A2B5FEE86D77F59356887C40F50725');
INSERT INTO invitation_words VALUES (X'01A2B5FEE076742CB3FFBBBCB90269B1', X'6672616E6B406578616D706C652E636F6D', X'01A2B5FEE86D77F59356887C40F50725');
INSERT INTO invitation_words VALUES (X'01A2B5FEE076742CB3FFBBBCB90269B1', X'6772616365', X'01A2B5FEEBB372F88694CF95E9C90B8E');
INSERT INTO invitation_words VALUES (X'01A2B5FEE076742CB3FFBBBCB90269B1', X'6578616D706C65', X'01A2B5FEEBB372F88694CF95E9C90B8E');
INSERT INTO invitation_words VALUES (X'01A2B5FEE076742CB3FFBBBCB90269B1', X'636F6D', X'01A2B5FEEBB372F88694CF95E9C90B8E');
INSERT INTO invitation_words VALUES (X'01A2B5FEE076742CB3FFBBBCB90269B1', X'6772616365406578616D706C652E636F6D', X'01A2B5FEEBB372F88694CF95E9C90B8E');
INSERT INTO access_requests VALUES (X'01A2B5FEE2E774EE97A18612F298F9C7', X'01A2B5FEE076742CB3FFBBBCB90269B1', X'839ACC671F8F477B843F74BE64098F2E', NULL, 'approver', NULL, NULL, 'role:approver', 'Dean is ill', 'pending', 0, 0, NULL, '', '2026-12-27T05:35:10.051554+00:00', '2026-12-31T05:35:10.051554+00:00', '2027-01-01T05:35:10.051554+00:00', '2027-03-27T05:35:10.051554+00:00', NULL, '2026-12-31T05:35:10.051554+00:00');
INSERT INTO audit_records VALUES (X'01A2B5FEE06677B692870C76D4F0425C', 1, '2026-12-27T05:35:09.406664+00:00', X'01A2B5FEDDEC747BA1DF42306D1C5AF8', 'person', NULL, 'organisations.create', '', X'01A2B5FEE06277C68E24CA0FBB6C70D1', 'organisation', X'01A2B5FEE06277C68E24CA0FBB6C70D1', NULL, NULL, '', X'0000000000000000000000000000000000000000000000000000000000000000', X'A2C1A790B5348F21CD139F82EE3C0C858D32A7E17579ED4147CE870E09679FBA');
INSERT INTO audit_records VALUES (X'01A2B5FEE07871C5AE2BA0D7C2A0E9D4', 2, '2026-12-27T05:35:09.427918+00:00', X'01A2B5FEDDEC747BA1DF42306D1C5AF8', 'person', NULL, 'organisations.create', '', X'01A2B5FEE076742CB3FFBBBCB90269B1', 'organisation', X'01A2B5FEE076742CB3FFBBBCB90269B1', NULL, NULL, '', X'A2C1A790B5348F21CD139F82EE3C0C858D32A7E17579ED4147CE870E09679FBA', X'22635481328A1890EDB077BB770A78AB2869112AE6DDFF571BEDB8DCC13390B5');
INSERT INTO audit_records VALUES (X'01A2B5FEE08870AA824D8D8F583AE282', 3, '2026-12-27T05:35:09.444832+00:00', X'01A2B5FEDDEC747BA1DF42306D1C5AF8', 'person', NULL, 'roles.create', '', X'01A2B5FEE06277C68E24CA0FBB6C70D1', 'role', X'01A2B5FEE084771EA2F340E248394758', NULL, NULL, replace('key=teacher\npermissions=organisations.read members.read\ninvitable=false', '\n', char(10)), X'22635481328A1890EDB077BB770A78AB2869112AE6DDFF571BEDB8DCC13390B5', X'ED32BCB38E5B9D34018096CB101B026BDD2BE8FAE8DC2EB3AF87BF1304E1221B');
INSERT INTO audit_records VALUES (X'01A2B5FEE0AB752882517F79B145B3B2', 4, '2026-12-27T05:35:09.479023+00:00', X'01A2B5FEDDEC747BA1DF42306D1C5AF8', 'person', NULL, 'invitations.create', '', X'01A2B5FEE06277C68E24CA0FBB6C70D1', 'invitation', X'01A2B5FEE0A872BDA93C271B257130E4', X'01A2B5FEE0A872BDA93C271B257130E4', NULL, 'roles=admin', X'ED32BCB38E5B9D34018096CB101B026BDD2BE8FAE8DC2EB3AF87BF1304E1221B', X'C73439DCC86BDC6F336B2C962DBFB96216DCB893000BA51101DDE9FA2808F5C8');
INSERT INTO audit_records VALUES (X'01A2B5FEE17E742889DB22D78876120D', 5, '2026-12-27T05:35:09.678292+00:00', X'58424337E66843F893DDD1C5370F6B75', 'person', NULL, 'invitations.accept', '', X'01A2B5FEE06277C68E24CA0FBB6C70D1', 'membership', X'58424337E66843F893DDD1C5370F6B75', X'01A2B5FEE0A872BDA93C271B257130E4', NULL, 'roles=admin', X'C73439DCC86BDC6F336B2C962DBFB96216DCB893000BA51101DDE9FA2808F5C8', X'2136CBA58434862C0D372795A73576F1004FDF1F9CEFBC17C0849E7B7F8F33AB');
INSERT INTO audit_records VALUES (X'01A2B5FEE1EF702E8A739B0F5A2F3FAA', 6, '2026-12-27T05:35:09.804460+00:00', X'01A2B5FEDDEC747BA1DF42306D1C5AF8', 'person', NULL, 'invitations.create', '', X'01A2B5FEE076742CB3FFBBBCB90269B1', 'invitation', X'01A2B5FEE1ED74A1A80BE0E8C26E7384', X'01A2B5FEE1ED74A1A80BE0E8C26E7384', NULL, 'roles=teacher', X'2136CBA58434862C0D372795A73576F1004FDF1F9CEFBC17C0849E7B7F8F33AB', X'24B0000E1038B9A2BD4A2E88F43C5352D1D60286DB9A422E5D74B5FEEE66D3EF');
INSERT INTO audit_records VALUES (X'01A2B5FEE282705498CAE41160C646C3', 7, '2026-12-27T05:35:09.944038+00:00', X'839ACC671F8F477B843F74BE64098F2E', 'person', NULL, 'invitations.accept', '', X'01A2B5FEE076742CB3FFBBBCB90269B1', 'membership', X'839ACC671F8F477B843F74BE64098F2E', X'01A2B5FEE1ED74A1A80BE0E8C26E7384', NULL, 'roles=teacher', X'24B0000E1038B9A2BD4A2E88F43C5352D1D60286DB9A422E5D74B5FEEE66D3EF', X'5B876148962F93267EF1820C1BC2B1F39312E2EAD5732D868014BA9927D204EA');
INSERT INTO audit_records VALUES (X'01A2B5FEE2ED7443BDB92C4F2A4FF597', 8, '2026-12-27T05:35:10.051554+00:00', X'839ACC671F8F477B843F74BE64098F2E', 'person', NULL, 'access_requests.create', '', X'01A2B5FEE076742CB3FFBBBCB90269B1', 'access_request', X'01A2B5FEE2E774EE97A18612F298F9C7', NULL, X'01A2B5FEE2E774EE97A18612F298F9C7', replace('role:approver\nroles=approver', '\n', char(10)), X'5B876148962F93267EF1820C1BC2B1F39312E2EAD5732D868014BA9927D204EA', X'5B1AB4B042B3EEA2422F7F76FA8461C8C1BB2721863391E56BD0B7751E82182A');
INSERT INTO audit_records VALUES (X'01A2B5FEE3067633852C7DF00FB487E9', 9, '2026-12-27T05:35:10.080922+00:00', X'01A2B5FEDDEC747BA1DF42306D1C5AF8', 'person', NULL, 'applications.create', '', X'01A2B5FEE06277C68E24CA0FBB6C70D1', 'application', X'01A2B5FEE305742BAE1772903692B5F3', NULL, NULL, '', X'5B1AB4B042B3EEA2422F7F76FA8461C8C1BB2721863391E56BD0B7751E82182A', X'D45D0A945E07ACF524F765A723C92586278A78D3B39AAB59CB02A3BA7DEE56D2');
INSERT INTO audit_records VALUES (X'01A2B5FEE33471ABA2161BBFD8425E67', 10, '2026-12-27T05:35:10.117904+00:00', X'01A2B5FEDDEC747BA1DF42306D1C5AF8', 'person', NULL, 'applications.grant_access', '', X'01A2B5FEE076742CB3FFBBBCB90269B1', 'application_access', X'839ACC671F8F477B843F74BE64098F2E', NULL, NULL, replace('application=01a2b5fe-e305-742b-ae17-72903692b5f3\nroles=clerk', '\n', char(10)), X'D45D0A945E07ACF524F765A723C92586278A78D3B39AAB59CB02A3BA7DEE56D2', X'A7969E3479F64E4B8A137F4A89CB2468EBB4C434D23FEAB9F6F7EABCED84BEB6');
INSERT INTO audit_records VALUES (X'01A2B5FEE45D7774A0CF82B9E4A2913E', 11, '2026-12-27T05:35:10.425008+00:00', X'01A2B5FEDDEC747BA1DF42306D1C5AF8', 'person', NULL, 'applications.update', '', X'01A2B5FEE06277C68E24CA0FBB6C70D1', 'application', X'01A2B5FEE305742BAE1772903692B5F3', NULL, NULL, 'callback_hosts', X'A7969E3479F64E4B8A137F4A89CB2468EBB4C434D23FEAB9F6F7EABCED84BEB6', X'193606319BE3496F3840BDD2B8C4369C8EA6E55AE3D4FA6BFD01EA39A2839FE0');
INSERT INTO audit_records VALUES (X'01A2B5FEE479753495F6A019596370E6', 12, '2026-12-27T05:35:10.453900+00:00', X'01A2B5FEDDEC747BA1DF42306D1C5AF8', 'person', NULL, 'invitations.create', '', X'01A2B5FEE076742CB3FFBBBCB90269B1', 'invitation', X'01A2B5FEE47776DF947467D21D6A5EB5', X'01A2B5FEE47776DF947467D21D6A5EB5', NULL, 'roles=user', X'193606319BE3496F3840BDD2B8C4369C8EA6E55AE3D4FA6BFD01EA39A2839FE0', X'2A27370672E906B52B91376F943391C0A17FD7987EBB64EDC272D8A4F504A69F');
INSERT INTO audit_records VALUES (X'01A2B5FEE4AD71D895A22D131FD122E2', 13, '2026-12-27T05:35:10.504017+00:00', X'01A2B5FEDDEC747BA1DF42306D1C5AF8', 'person', NULL, 'invitations.revoke', '', X'01A2B5FEE076742CB3FFBBBCB90269B1', 'invitation', X'01A2B5FEE47776DF947467D21D6A5EB5', X'01A2B5FEE47776DF947467D21D6A5EB5', NULL, '', X'2A27370672E906B52B91376F943391C0A17FD7987EBB64EDC272D8A4F504A69F', X'B575CC63A28EA3333BEE83FAC3527659466314473F6517D4EDF8089E3F15944B');
INSERT INTO audit_records VALUES (X'01A2B5FEE502704385683618B8ABA46A', 14, '2026-12-27T05:35:10.589584+00:00', X'01A2B5FEDDEC747BA1DF42306D1C5AF8', 'person', NULL, 'organisations.create', '', X'01A2B5FEE5007353A50F15041C009BF2', 'organisation', X'01A2B5FEE5007353A50F15041C009BF2', NULL, NULL, '', X'B575CC63A28EA3333BEE83FAC3527659466314473F6517D4EDF8089E3F15944B', X'2CEF8DD124839A24ECE445C130B755633788DBE2401107149CFE6DA7977DB9E6');
INSERT INTO audit_records VALUES (X'01A2B5FEE51977AFBEE10D8C50D6C7CE', 15, '2026-12-27T05:35:10.614717+00:00', X'01A2B5FEDDEC747BA1DF42306D1C5AF8', 'person', NULL, 'invitations.create', '', X'01A2B5FEE5007353A50F15041C009BF2', 'invitation', X'01A2B5FEE517766AACCCB7464FB15C4D', X'01A2B5FEE517766AACCCB7464FB15C4D', NULL, 'roles=user', X'2CEF8DD124839A24ECE445C130B755633788DBE2401107149CFE6DA7977DB9E6', X'B5DF212B299D12490928ACEF693D2DB59A181C7FBA6716152DEA4B9CD216D637');
INSERT INTO audit_records VALUES (X'01A2B5FEE5B0758D8E152947CD30C5D4', 16, '2026-12-27T05:35:10.759420+00:00', X'433576E064254873BC54363B96E63196', 'person', NULL, 'invitations.accept', '', X'01A2B5FEE5007353A50F15041C009BF2', 'membership', X'433576E064254873BC54363B96E63196', X'01A2B5FEE517766AACCCB7464FB15C4D', NULL, 'roles=user', X'B5DF212B299D12490928ACEF693D2DB59A181C7FBA6716152DEA4B9CD216D637', X'76DE1EA177F7F7D1ABB07C4EB51BF5E43651C5D820D617D76E16D89C477FCEDE');
INSERT INTO audit_records VALUES (X'01A2B5FEE675710EAA4D82F2F15B34FF', 17, '2026-12-27T05:35:10.947708+00:00', X'433576E064254873BC54363B96E63196', 'person', NULL, 'users.update', '', X'00000000000000000000000000000000', 'user', X'433576E064254873BC54363B96E63196', NULL, NULL, 'field=factors', X'76DE1EA177F7F7D1ABB07C4EB51BF5E43651C5D820D617D76E16D89C477FCEDE', X'1976B6028EA1B2F0A7E68E2C609C006E86544F88BFAE79DC54D2C7E78E98DBCA');
INSERT INTO audit_records VALUES (X'01A2B5FEE6B4727A958CCE5E298A41FE', 18, '2026-12-27T05:35:11.024257+00:00', X'01A2B5FEDDEC747BA1DF42306D1C5AF8', 'person', NULL, 'organisations.update', '', X'01A2B5FEE5007353A50F15041C009BF2', 'organisation', X'01A2B5FEE5007353A50F15041C009BF2', NULL, NULL, 'appearance.colour appearance.time_zone sign_in_policy.password_accounts sign_in_policy.sign_in_factor', X'1976B6028EA1B2F0A7E68E2C609C006E86544F88BFAE79DC54D2C7E78E98DBCA', X'28AF34FE89F7CE56BFB24CDE082229684E44C1F05F7FDF622909A1ADBDE3B624');
INSERT INTO audit_records VALUES (X'01A2B5FEE6B972FF9C710BED5FE970B0', 19, '2026-12-27T05:35:11.010535+00:00', X'433576E064254873BC54363B96E63196', 'person', NULL, 'users.update', '', X'00000000000000000000000000000000', 'user', X'433576E064254873BC54363B96E63196', NULL, NULL, 'field=factors', X'28AF34FE89F7CE56BFB24CDE082229684E44C1F05F7FDF622909A1ADBDE3B624', X'1FF7BF20ABC9A0721CA0D5EE15189B27170C9F024FB1A8C4FC77301ED60878A6');
INSERT INTO audit_records VALUES (X'01A2B5FEE6C8718493F362A6D45C2B92', 20, '2026-12-27T05:35:11.041102+00:00', X'01A2B5FEDDEC747BA1DF42306D1C5AF8', 'person', NULL, 'organisations.update', '', X'01A2B5FEE5007353A50F15041C009BF2', 'organisation', X'01A2B5FEE5007353A50F15041C009BF2', NULL, NULL, 'logo', X'1FF7BF20ABC9A0721CA0D5EE15189B27170C9F024FB1A8C4FC77301ED60878A6', X'11F9A69C399F175001A2D477D6787103BCC52CB2415F7F05B8A87000BBD56A16');
INSERT INTO audit_records VALUES (X'01A2B5FEE6E4774B8CE4EE67A7D1A78A', 21, '2026-12-27T05:35:11.067956+00:00', X'01A2B5FEDDEC747BA1DF42306D1C5AF8', 'person', NULL, 'directories.create', '', X'00000000000000000000000000000000', 'directory', X'01A2B5FEE6D976D0B81D4E93EBDCA6FD', NULL, NULL, '', X'11F9A69C399F175001A2D477D6787103BCC52CB2415F7F05B8A87000BBD56A16', X'807D4558603EEEDCF236189D23E130447FE523402F9A6DBADF939005AECDADA0');
INSERT INTO audit_records VALUES (X'01A2B5FEE6F572278416BFBE8FC84650', 22, '2026-12-27T05:35:11.090193+00:00', X'01A2B5FEDDEC747BA1DF42306D1C5AF8', 'person', NULL, 'invitations.create', '', X'01A2B5FEE076742CB3FFBBBCB90269B1', 'invitation', X'01A2B5FEE6F374648E1BF83F85B7F924', X'01A2B5FEE6F374648E1BF83F85B7F924', NULL, 'roles=user', X'807D4558603EEEDCF236189D23E130447FE523402F9A6DBADF939005AECDADA0', X'71CF54CC17C1F111867BB6F612CE67E8013E5D53B6AD056ED6892DCC321522BF');
INSERT INTO audit_records VALUES (X'01A2B5FEE76570BF966C2F3F7C0F5F01', 23, '2026-12-27T05:35:11.203079+00:00', X'01A2B5FEDDEC747BA1DF42306D1C5AF8', 'person', NULL, 'roles.create', '', X'01A2B5FEE06277C68E24CA0FBB6C70D1', 'role', X'01A2B5FEE762776FAFC558133B53BB5B', NULL, NULL, replace('key=auditor\npermissions=\ninvitable=false', '\n', char(10)), X'71CF54CC17C1F111867BB6F612CE67E8013E5D53B6AD056ED6892DCC321522BF', X'C5C91E9A9FBFFF9F5468F6ED86A3C72D9BC0A7F309570DD4E18CAC913BE315FC');
INSERT INTO audit_records VALUES (X'01A2B5FEE76970A89140742541152050', 24, '2026-12-27T05:35:11.191379+00:00', X'013C1B40E56E458195792B63E81DCCCB', 'person', NULL, 'users.update', '', X'00000000000000000000000000000000', 'user', X'013C1B40E56E458195792B63E81DCCCB', NULL, NULL, 'field=directory_id', X'C5C91E9A9FBFFF9F5468F6ED86A3C72D9BC0A7F309570DD4E18CAC913BE315FC', X'6AF23ED5D90D225F8C64E5AFD94D2A73A39FACE6ACA0B78E9C1C799792BBB835');
INSERT INTO audit_records VALUES (X'01A2B5FEE77E749B8555136CA1E040B0', 25, '2026-12-27T05:35:11.228015+00:00', X'01A2B5FEDDEC747BA1DF42306D1C5AF8', 'person', NULL, 'invitations.create', '', X'01A2B5FEE076742CB3FFBBBCB90269B1', 'invitation', X'01A2B5FEE77D7352AA9CE8095BCDF0F9', X'01A2B5FEE77D7352AA9CE8095BCDF0F9', NULL, replace('roles=user\napplication_roles=auditor', '\n', char(10)), X'6AF23ED5D90D225F8C64E5AFD94D2A73A39FACE6ACA0B78E9C1C799792BBB835', X'F41559BEFE7FBEC016A4F8332C832BA8B2249F521B73C7074615837CA34DBD3E');
INSERT INTO audit_records VALUES (X'01A2B5FEE7BA7001B825F8975AEA27D0', 26, '2026-12-27T05:35:11.274595+00:00', X'01A2B5FEDDEC747BA1DF42306D1C5AF8', 'person', NULL, 'service_accounts.create', '', X'00000000000000000000000000000000', 'service_account', X'01A2B5FEE7A973B1875806DE53153BF0', NULL, NULL, '', X'F41559BEFE7FBEC016A4F8332C832BA8B2249F521B73C7074615837CA34DBD3E', X'B931E98B0E600E21128A99C8A3D1480C671B18D4DA99AA41CF9DF63582F6F77E');
INSERT INTO audit_records VALUES (X'01A2B5FEE7DF7587AD4CFD8A89F4FB9D', 27, '2026-12-27T05:35:11.316992+00:00', X'01A2B5FEDDEC747BA1DF42306D1C5AF8', 'person', NULL, 'templates.update', '', X'01A2B5FEE06277C68E24CA0FBB6C70D1', 'template', NULL, NULL, NULL, replace('template=invitation-new-user\nlanguage=en\nversion=1', '\n', char(10)), X'B931E98B0E600E21128A99C8A3D1480C671B18D4DA99AA41CF9DF63582F6F77E', X'AB03803469E994657065CF9EA63C9DC253EB03D2A72AAA47F9FFA31B2A169431');
INSERT INTO audit_records VALUES (X'01A2B5FEE808740891F6469057E6E559', 28, '2026-12-27T05:35:11.359814+00:00', X'01A2B5FEDDEC747BA1DF42306D1C5AF8', 'person', NULL, 'senders.update', '', X'01A2B5FEE06277C68E24CA0FBB6C70D1', 'sender', NULL, NULL, NULL, 'version=1', X'AB03803469E994657065CF9EA63C9DC253EB03D2A72AAA47F9FFA31B2A169431', X'629BA517557BA810FBC763BC6F4F9DA7B5ABE4AD269925DE4571DAD6AEEAA351');
INSERT INTO audit_records VALUES (X'01A2B5FEE8347438B414A392BFADCDCD', 29, '2026-12-27T05:35:11.409314+00:00', X'01A2B5FEDDEC747BA1DF42306D1C5AF8', 'person', NULL, 'invitations.create', '', X'01A2B5FEE076742CB3FFBBBCB90269B1', 'invitation', X'01A2B5FEE83276D99EFF060DC61B48E9', X'01A2B5FEE83276D99EFF060DC61B48E9', NULL, 'roles=teacher', X'629BA517557BA810FBC763BC6F4F9DA7B5ABE4AD269925DE4571DAD6AEEAA351', X'23E832DF233891EA0356A20FC8A248B20AAB108D09F26727E964CB3B7188D2E5');
INSERT INTO audit_records VALUES (X'01A2B5FEE86F75C991F039FCDAE66E69', 30, '2026-12-27T05:35:11.468817+00:00', X'01A2B5FEDDEC747BA1DF42306D1C5AF8', 'person', NULL, 'invitations.create', '', X'01A2B5FEE076742CB3FFBBBCB90269B1', 'invitation', X'01A2B5FEE86D77F59356887C40F50725', X'01A2B5FEE86D77F59356887C40F50725', NULL, 'roles=teacher', X'23E832DF233891EA0356A20FC8A248B20AAB108D09F26727E964CB3B7188D2E5', X'FFC295024055EC831315D797A691D0DCA3D686E9C0B22F74EAEDDBE998134C5F');
INSERT INTO audit_records VALUES (X'01A2B5FEEBB772ECA05806CEE3E15A2C', NULL, '2026-12-27T05:35:12.305482+00:00', X'01A2B5FEDDEC747BA1DF42306D1C5AF8', 'person', NULL, 'invitations.create', '', X'01A2B5FEE076742CB3FFBBBCB90269B1', 'invitation', X'01A2B5FEEBB372F88694CF95E9C90B8E', X'01A2B5FEEBB372F88694CF95E9C90B8E', NULL, 'roles=teacher', NULL, NULL);
INSERT INTO audit_chain VALUES (1, 30, X'FFC295024055EC831315D797A691D0DCA3D686E9C0B22F74EAEDDBE998134C5F');
INSERT INTO migrations VALUES (replace('-- Events on their way to the bus.\nCREATE TABLE outbox (\n    id uuid NOT NULL PRIMARY KEY,\n    routing_key text NOT NULL,\n    subject uuid NOT NULL,\n    payload bytea NOT NULL,\n    traceparent text,\n    created_at timestamptz NOT NULL,\n    available_at timestamptz NOT NULL,\n    attempts integer NOT NULL,\n    dead text,\n    must_arrive boolean NOT NULL,\n    queue text,\n    source text,\n    last_error text NOT NULL\n);\nCREATE INDEX outbox_due ON outbox (available_at, id) WHERE dead IS NULL;\n-- Since when the oldest waits.\nCREATE INDEX outbox_oldest ON outbox (created_at) WHERE dead IS NULL;\n\n-- Events that a consumer has handled.\nCREATE TABLE inbox (\n    consumer text NOT NULL,\n    event_id uuid NOT NULL,\n    handled_at timestamptz NOT NULL,\n    PRIMARY KEY (consumer, event_id)\n);\nCREATE INDEX inbox_handled_at ON inbox (handled_at);\n\n-- How often a consumer has tried an event.\nCREATE TABLE attempts (\n    consumer text NOT NULL,\n    event_id uuid NOT NULL,\n    attempts integer NOT NULL,\n    is_given_up boolean NOT NULL,\n    last_error text NOT NULL,\n    created_at timestamptz NOT NULL,\n    updated_at timestamptz NOT NULL,\n    PRIMARY KEY (consumer, event_id)\n);\nCREATE INDEX attempts_updated_at ON attempts (updated_at);\n\n-- Requests and their answers, for whoever repeats one.\nCREATE TABLE requests (\n    caller uuid NOT NULL,\n    request_id uuid NOT NULL,\n    method text NOT NULL,\n    fingerprint bytea NOT NULL,\n    answer bytea,\n    created_at timestamptz NOT NULL,\n    PRIMARY KEY (caller, request_id)\n);\nCREATE INDEX requests_created_at ON requests (created_at);\n\nCREATE INDEX outbox_ahead ON outbox (subject) WHERE dead IS NULL AND attempts = 0;\n\n-- The tree, with the platform at its top.\nCREATE TABLE organisations (\n    id uuid NOT NULL PRIMARY KEY,\n    parent_id uuid REFERENCES organisations (id),\n    depth integer NOT NULL,\n    root_id uuid NOT NULL,\n    display_name varchar(200) NOT NULL,\n    search_name bytea NOT NULL,\n    -- Its identifier in another system. It may be empty.\n    external_id varchar(64) NOT NULL DEFAULT '''',\n    archived_by uuid,\n    allowed_domains text NOT NULL DEFAULT '''',\n    approval_required boolean NOT NULL DEFAULT false,\n    default_role varchar(64) NOT NULL DEFAULT '''',\n    existing_account varchar(16) NOT NULL DEFAULT ''inherit'',\n    version integer NOT NULL,\n    created_at timestamptz NOT NULL,\n    updated_at timestamptz NOT NULL\n);\n-- The children of a node, page by page: by age and by name.\nCREATE INDEX organisations_parent ON organisations (parent_id, id);\nCREATE INDEX organisations_name ON organisations (parent_id, search_name, id);\n-- Across the tree.\nCREATE INDEX organisations_by_name ON organisations (search_name, id);\nCREATE UNIQUE INDEX organisations_external_id ON organisations (root_id, external_id)\n    WHERE external_id <> '''';\n\nCREATE TABLE organisation_ancestors (\n    organisation_id uuid NOT NULL REFERENCES organisations (id),\n    ancestor_id uuid NOT NULL,\n    distance integer NOT NULL,\n    PRIMARY KEY (organisation_id, ancestor_id)\n);\n-- The subtree of a node.\nCREATE INDEX organisation_ancestors_ancestor ON organisation_ancestors (ancestor_id, organisation_id);\n\n-- The words of their names and external identifiers, to search by.\nCREATE TABLE organisation_words (\n    word bytea NOT NULL,\n    organisation_id uuid NOT NULL REFERENCES organisations (id) ON DELETE CASCADE,\n    PRIMARY KEY (word, organisation_id)\n);\nCREATE INDEX organisation_words_organisation ON organisation_words (organisation_id);\n\n-- What the identity service owns, copied so that a list of members is one query.\nCREATE TABLE people (\n    user_id uuid NOT NULL PRIMARY KEY,\n    email varchar(254) NOT NULL,\n    search_email bytea NOT NULL,\n    display_name varchar(200) NOT NULL,\n    -- The time at which the identity service had this name and address. An older copy never replaces a newer one.\n    as_of timestamptz NOT NULL,\n    is_suspended boolean NOT NULL DEFAULT false,\n    -- The time of the account change that is_suspended comes from. Access tokens say nothing about it.\n    suspension_as_of timestamptz\n);\nCREATE INDEX people_email ON people (email);\nCREATE INDEX people_search_email ON people (search_email);\n\n-- The words of their names, to search by.\nCREATE TABLE person_words (\n    word bytea NOT NULL,\n    user_id uuid NOT NULL REFERENCES people (user_id) ON DELETE CASCADE,\n    PRIMARY KEY (word, user_id)\n);\nCREATE INDEX person_words_user ON person_words (user_id);\n\nCREATE TABLE roles (\n    id uuid NOT NULL PRIMARY KEY,\n    owner_id uuid NOT NULL,\n    is_application_role boolean NOT NULL,\n    key varchar(64) NOT NULL,\n    folded_key varchar(64) NOT NULL,\n    display_name varchar(200) NOT NULL,\n    permissions bigint NOT NULL,\n    -- Permissions that an application has defined for its own role, separated by spaces.\n    application_permissions text NOT NULL DEFAULT '''',\n    invitable boolean NOT NULL,\n    version integer NOT NULL,\n    created_at timestamptz NOT NULL,\n    updated_at timestamptz NOT NULL\n);\nCREATE UNIQUE INDEX roles_key ON roles (owner_id, folded_key);\nCREATE INDEX roles_owner ON roles (owner_id, id);\n\nCREATE TABLE memberships (\n    subject_id uuid NOT NULL,\n    organisation_id uuid NOT NULL REFERENCES organisations (id),\n    id uuid NOT NULL,\n    search_name bytea NOT NULL,\n    state varchar(16) NOT NULL DEFAULT ''active'',\n    -- The account itself is suspended, at the identity service.\n    is_account_suspended boolean NOT NULL DEFAULT false,\n    is_service_account boolean NOT NULL DEFAULT false,\n    valid_from timestamptz,\n    expires_at timestamptz,\n    next_change_at timestamptz,\n    version integer NOT NULL DEFAULT 1,\n    created_at timestamptz NOT NULL,\n    -- It serves the list of a subject''s memberships, too. With an index of its own for that PostgreSQL\n    -- looked for one membership there, and read all that the subject has.\n    PRIMARY KEY (subject_id, organisation_id)\n);\n-- The members of an organisation, page by page: by age and by name.\nCREATE UNIQUE INDEX memberships_organisation ON memberships (organisation_id, id);\nCREATE INDEX memberships_name ON memberships (organisation_id, search_name, id);\n-- The few who are suspended, and those whose time is not without bounds.\nCREATE INDEX memberships_suspended ON memberships (organisation_id, id)\n    WHERE state = ''suspended'' OR is_account_suspended;\nCREATE INDEX memberships_suspended_name ON memberships (organisation_id, search_name, id)\n    WHERE state = ''suspended'' OR is_account_suspended;\nCREATE INDEX memberships_bounded ON memberships (organisation_id, id) WHERE next_change_at IS NOT NULL;\nCREATE INDEX memberships_bounded_name ON memberships (organisation_id, search_name, id)\n    WHERE next_change_at IS NOT NULL;\nCREATE INDEX memberships_due ON memberships (next_change_at) WHERE next_change_at IS NOT NULL;\n\nCREATE TABLE membership_roles (\n    subject_id uuid NOT NULL,\n    organisation_id uuid NOT NULL,\n    -- A role is not deleted while it is held.\n    role_id uuid NOT NULL REFERENCES roles (id) ON DELETE RESTRICT,\n    PRIMARY KEY (subject_id, organisation_id, role_id),\n    FOREIGN KEY (subject_id, organisation_id)\n        REFERENCES memberships (subject_id, organisation_id) ON DELETE CASCADE\n);\n-- Who holds a role, at one organisation or at all.\nCREATE INDEX membership_roles_holders ON membership_roles (role_id, organisation_id);\n\nCREATE TABLE applications (\n    id uuid NOT NULL PRIMARY KEY,\n    organisation_id uuid NOT NULL REFERENCES organisations (id),\n    display_name varchar(200) NOT NULL,\n    redirect_urls text NOT NULL,\n    callback_hosts text NOT NULL,\n    default_role_id uuid NOT NULL REFERENCES roles (id),\n    assign_on_invite boolean NOT NULL,\n    secret_generation integer NOT NULL,\n    -- How the application signs people in with OpenID Connect.\n    is_public boolean NOT NULL,\n    is_open boolean NOT NULL,\n    is_organisation_needed boolean NOT NULL,\n    logout_urls text NOT NULL,\n    initiate_login_url text NOT NULL,\n    backchannel_logout_url text NOT NULL,\n    id_token_algorithm varchar(8) NOT NULL,\n    scopes text NOT NULL,\n    client_secret_hash bytea,\n    earlier_client_secret_hash bytea,\n    earlier_client_secret_expires_at timestamptz,\n    version integer NOT NULL,\n    created_at timestamptz NOT NULL,\n    updated_at timestamptz NOT NULL\n);\nCREATE INDEX applications_organisation ON applications (organisation_id, id);\n\nCREATE TABLE application_access (\n    subject_id uuid NOT NULL,\n    organisation_id uuid NOT NULL,\n    application_id uuid NOT NULL REFERENCES applications (id) ON DELETE CASCADE,\n    role_id uuid NOT NULL REFERENCES roles (id) ON DELETE RESTRICT,\n    created_at timestamptz NOT NULL,\n    PRIMARY KEY (subject_id, organisation_id, application_id, role_id),\n    -- Whoever leaves an organisation leaves its applications.\n    FOREIGN KEY (subject_id, organisation_id)\n        REFERENCES memberships (subject_id, organisation_id) ON DELETE CASCADE\n);\nCREATE INDEX application_access_users\n    ON application_access (application_id, organisation_id, subject_id);\nCREATE INDEX application_access_role ON application_access (role_id);\n\nCREATE TABLE invitations (\n    id uuid NOT NULL PRIMARY KEY,\n    organisation_id uuid NOT NULL REFERENCES organisations (id),\n    email varchar(254) NOT NULL,\n    display_name varchar(200) NOT NULL,\n    first_name varchar(200) NOT NULL DEFAULT '''',\n    last_name varchar(200) NOT NULL DEFAULT '''',\n    search_name bytea NOT NULL,\n    institution varchar(200) NOT NULL DEFAULT '''',\n    locale varchar(35) NOT NULL,\n    roles text NOT NULL,\n    application_id uuid,\n    membership_valid_from timestamptz,\n    membership_expires_at timestamptz,\n    personal_message text NOT NULL DEFAULT '''',\n    source_id varchar(200) NOT NULL DEFAULT '''',\n    callback_url text NOT NULL DEFAULT '''',\n    inviter_id uuid NOT NULL,\n    inviter_kind varchar(16) NOT NULL,\n    invitee_id uuid NOT NULL,\n    state varchar(16) NOT NULL,\n    issue integer NOT NULL,\n    access_request_id uuid,\n    -- How its newest mail fares.\n    delivery_state varchar(16),\n    delivery_reason varchar(64) NOT NULL DEFAULT '''',\n    delivery_changed_at timestamptz,\n    delivery_version integer NOT NULL DEFAULT 0,\n    version integer NOT NULL DEFAULT 1,\n    remind_at timestamptz,\n    expires_at timestamptz NOT NULL,\n    created_at timestamptz NOT NULL,\n    updated_at timestamptz NOT NULL,\n    deleted_at timestamptz\n);\n-- At most one pending invitation for an organisation and address.\nCREATE UNIQUE INDEX invitations_one_pending ON invitations (organisation_id, email)\n    WHERE state = ''pending'';\nCREATE INDEX invitations_expiry ON invitations (expires_at) WHERE state = ''pending'';\nCREATE INDEX invitations_reminder ON invitations (remind_at) WHERE state = ''pending'';\n-- Each list begins where what it looks for lies, instead of reading past what others have.\nCREATE INDEX invitations_organisation ON invitations (organisation_id, id);\nCREATE INDEX invitations_email ON invitations (organisation_id, email, id);\nCREATE INDEX invitations_inviter ON invitations (inviter_id, id);\nCREATE INDEX invitations_invitee ON invitations (invitee_id, id);\nCREATE INDEX invitations_waiting ON invitations (organisation_id, id) WHERE state = ''pending'';\nCREATE INDEX invitations_name ON invitations (organisation_id, search_name, id)\n    WHERE state = ''pending'';\nCREATE INDEX invitations_settled ON invitations (organisation_id, state, id) WHERE state <> ''pending'';\n-- The rarer comes first: in a subtree, too, what has a source is found by it.\nCREATE INDEX invitations_source ON invitations (source_id, organisation_id, id) WHERE source_id <> '''';\nCREATE INDEX invitations_application ON invitations (application_id, organisation_id, id)\n    WHERE application_id IS NOT NULL;\n-- Those for which nobody was reached are few, and looked for.\nCREATE INDEX invitations_undelivered ON invitations (organisation_id, delivery_state, id)\n    WHERE delivery_state <> ''queued'' AND delivery_state <> ''sent'';\n\n-- The words of the invitee''s name, and the whole address.\nCREATE TABLE invitation_words (\n    organisation_id uuid NOT NULL,\n    word bytea NOT NULL,\n    invitation_id uuid NOT NULL REFERENCES invitations (id) ON DELETE CASCADE,\n    PRIMARY KEY (organisation_id, word, invitation_id)\n);\nCREATE INDEX invitation_words_invitation ON invitation_words (invitation_id);\n\n-- Files with people to invite. They are deleted after 30 days.\nCREATE TABLE invitation_imports (\n    id uuid NOT NULL PRIMARY KEY,\n    organisation_id uuid NOT NULL REFERENCES organisations (id),\n    file_name varchar(200) NOT NULL,\n    state varchar(16) NOT NULL,\n    stop_reason varchar(64) NOT NULL,\n    inviter_id uuid NOT NULL,\n    inviter_kind varchar(16) NOT NULL,\n    ignored_columns text NOT NULL,\n    unchecked_rows integer NOT NULL,\n    invitable_rows integer NOT NULL,\n    invited_rows integer NOT NULL,\n    existing_rows integer NOT NULL,\n    differing_rows integer NOT NULL,\n    refused_rows integer NOT NULL,\n    -- The number of batches that were begun, and when the next one is due.\n    batches integer NOT NULL,\n    next_batch_at timestamptz,\n    paused_until timestamptz,\n    created_at timestamptz NOT NULL,\n    expires_at timestamptz NOT NULL\n);\nCREATE INDEX invitation_imports_organisation ON invitation_imports (organisation_id, id);\nCREATE INDEX invitation_imports_due ON invitation_imports (next_batch_at) WHERE next_batch_at IS NOT NULL;\nCREATE INDEX invitation_imports_expiry ON invitation_imports (expires_at);\n\nCREATE TABLE invitation_import_rows (\n    id uuid NOT NULL PRIMARY KEY,\n    import_id uuid NOT NULL REFERENCES invitation_imports (id) ON DELETE CASCADE,\n    line integer NOT NULL,\n    email text NOT NULL,\n    display_name text NOT NULL,\n    -- The invitation that the row describes, as a protobuf message.\n    content bytea NOT NULL,\n    state varchar(16) NOT NULL,\n    invitation_id uuid,\n    reason varchar(64) NOT NULL,\n    wrong_column varchar(32) NOT NULL,\n    message text NOT NULL\n);\nCREATE INDEX invitation_import_rows_file ON invitation_import_rows (import_id, id);\nCREATE INDEX invitation_import_rows_state ON invitation_import_rows (import_id, state, id);\n\nCREATE TABLE access_requests (\n    id uuid NOT NULL PRIMARY KEY,\n    organisation_id uuid NOT NULL REFERENCES organisations (id),\n    requester_id uuid NOT NULL,\n    -- Who asked for it, if it was not the requester.\n    proposed_by uuid,\n    roles text NOT NULL,\n    application_id uuid,\n    invitation_id uuid,\n    target varchar(128) NOT NULL,\n    reason text NOT NULL,\n    state varchar(16) NOT NULL,\n    overdue boolean NOT NULL,\n    no_approvers boolean NOT NULL,\n    decided_by uuid,\n    decision_reason text NOT NULL,\n    created_at timestamptz NOT NULL,\n    remind_at timestamptz NOT NULL,\n    due_at timestamptz NOT NULL,\n    expires_at timestamptz NOT NULL,\n    decided_at timestamptz,\n    next_change_at timestamptz\n);\n-- Nobody asks twice for the same at the same time.\nCREATE UNIQUE INDEX access_requests_one_pending\n    ON access_requests (requester_id, organisation_id, target) WHERE state = ''pending'';\nCREATE INDEX access_requests_organisation ON access_requests (organisation_id, id);\nCREATE INDEX access_requests_pending ON access_requests (organisation_id, id)\n    WHERE next_change_at IS NOT NULL;\nCREATE INDEX access_requests_requester ON access_requests (requester_id, id);\nCREATE INDEX access_requests_application ON access_requests (application_id, id)\n    WHERE application_id IS NOT NULL;\nCREATE INDEX access_requests_due ON access_requests (next_change_at) WHERE next_change_at IS NOT NULL;\n\n-- The history. It refers to nothing, so that it outlives what it tells of.\nCREATE TABLE audit_records (\n    id uuid NOT NULL PRIMARY KEY,\n    sequence bigint,\n    at timestamptz NOT NULL,\n    actor_id uuid,\n    actor_kind varchar(16) NOT NULL,\n    on_behalf_of uuid,\n    action varchar(64) NOT NULL,\n    refusal varchar(64) NOT NULL,\n    organisation_id uuid,\n    target_kind varchar(32) NOT NULL,\n    target_id uuid,\n    invitation_id uuid,\n    access_request_id uuid,\n    details text NOT NULL,\n    previous_hash bytea,\n    hash bytea\n);\nCREATE UNIQUE INDEX audit_records_chain ON audit_records (sequence);\nCREATE INDEX audit_records_waiting ON audit_records (id) WHERE sequence IS NULL;\nCREATE INDEX audit_records_organisation ON audit_records (organisation_id, id);\nCREATE INDEX audit_records_actor ON audit_records (actor_id, id);\nCREATE INDEX audit_records_target ON audit_records (target_id, id);\nCREATE INDEX audit_records_invitation ON audit_records (invitation_id, id);\nCREATE INDEX audit_records_access_request ON audit_records (access_request_id, id)\n    WHERE access_request_id IS NOT NULL;\nCREATE INDEX audit_records_refused ON audit_records (id) WHERE refusal <> '''';\n\n-- The head of the history''s chain of hashes: one row.\nCREATE TABLE audit_chain (\n    id integer NOT NULL PRIMARY KEY,\n    sequence bigint NOT NULL,\n    hash bytea NOT NULL\n);\n', '\n', char(10)));
INSERT INTO logos VALUES (X'01A2B5FEE6C677BE85E7B650B5F02B1E', X'89504E470D0A1A0A0000000D4948445200000060000000600103000000D856E57B00000006504C5445FFFFFF0B5D4BB78C879E000001644944415478DA9DD4416EDB400C05D027C640BC08502FB3AB6F12E726B9897D341DA137A88FA0A510A8FA5D8C6CC5699B041D40C07CF17FCE901C92FF5D4FF3BABF4F86D5905C4D5D92F42BABF10A8FF0B08017B85BBE46EF7A45D79487559F0C14DB66D952EC1AD850EC71A2A88B72F193647E4A725217CF1C94BA80BDB2C17CC66EFD0F753993ADB2C33460A3EC57D23BCD01E388EED642920CF74972BAD574304C7078E7ED2D2838CFB0FF80B6813EB0FB37AD25976392E196B65DF7DB822C35FAE05098397F8136317C8136327E421B313061FCC4DB0D3833434DAB61C941D7AFB4BEF6819AE1E111CE8DB6DBACCFDD318E495F819313FA5A1EF84BE31D33DF27C353D25C3FB656507AF614CD32F7744DF43DBF92E467267CCBB246D5F2D272F42EB86B4083726DCAB3920BE8DD5D1BCCB3BAF49F504B0599A9A54E4C94CBA923C56B033F96AB2F9EDD5D9BF7D9124492E96FF3E075D1FF39436EA7CBCDDCF97CFD065FD4A57F02AB8C0A0000000049454E44AE426082');
INSERT INTO directories VALUES (X'01A2B5FEE6D976D0B81D4E93EBDCA6FD', 1, 'staff.example');
INSERT INTO formats VALUES (2, replace('-- Each column has a constant default or none, so no row is rewritten. The table is locked for a moment.\n\n-- True if the organisations below can see and use the application.\nALTER TABLE applications ADD COLUMN for_organisations_below boolean NOT NULL DEFAULT true;\n\n-- The form of an application''s tokens, and the application that its access tokens are for. Null means itself.\nALTER TABLE applications ADD COLUMN has_id_token_claims boolean NOT NULL DEFAULT false;\nALTER TABLE applications ADD COLUMN has_jwt_access_tokens boolean NOT NULL DEFAULT false;\nALTER TABLE applications ADD COLUMN api_application_id uuid;\n\n-- True if everybody can create an account on the sign-in page of the application.\nALTER TABLE applications ADD COLUMN has_registration boolean NOT NULL DEFAULT false;\n\n-- The keys of the roles in its application that an invitation offers.\nALTER TABLE invitations ADD COLUMN application_roles text NOT NULL DEFAULT '''';\n\n-- The fields that invitations must have, and the text for links that do not work.\nALTER TABLE organisations ADD COLUMN required_fields varchar(64) NOT NULL DEFAULT '''';\nALTER TABLE organisations ADD COLUMN help_text text NOT NULL DEFAULT '''';\n\n-- True if the organisations below can give this role of an application. Null means: only while it is the default\n-- role.\nALTER TABLE roles ADD COLUMN given_below boolean;\n\n-- The invitations whose newest mail has not gone out. Building the index locks the table for writing: about a second\n-- for a million invitations.\nCREATE INDEX invitations_unsent ON invitations (updated_at) WHERE state = ''pending'' AND delivery_state = ''queued'';\n\n-- The parts of an uploaded file that were left out: the first lines without a person, their number, and the first\n-- unknown languages.\nALTER TABLE invitation_imports ADD COLUMN skipped_lines text NOT NULL DEFAULT '''';\nALTER TABLE invitation_imports ADD COLUMN skipped_line_count integer NOT NULL DEFAULT 0;\nALTER TABLE invitation_imports ADD COLUMN unknown_languages text NOT NULL DEFAULT '''';\n\n-- The keys of the roles that a checked row gives, and true if a person must confirm them.\nALTER TABLE invitation_import_rows ADD COLUMN roles text NOT NULL DEFAULT '''';\nALTER TABLE invitation_import_rows ADD COLUMN needs_confirmation boolean NOT NULL DEFAULT false;\n\n-- The name of the row''s organisation. Empty for the organisation of the import.\nALTER TABLE invitation_import_rows ADD COLUMN organisation_name text NOT NULL DEFAULT '''';\n\n-- The look of an organisation, and the hours for which its links work. Empty texts and 0 are inherited.\nALTER TABLE organisations ADD COLUMN colour varchar(7) NOT NULL DEFAULT '''';\nALTER TABLE organisations ADD COLUMN time_zone varchar(64) NOT NULL DEFAULT '''';\nALTER TABLE organisations ADD COLUMN logo_id uuid;\nALTER TABLE organisations ADD COLUMN life_hours integer NOT NULL DEFAULT 0;\n\n-- Each new logo has a new identifier, so that browsers can keep it.\nCREATE TABLE logos (\n    id uuid NOT NULL PRIMARY KEY,\n    png bytea NOT NULL\n);\n\n-- Memberships that somebody has removed. They are kept for a day, so that the removal can be undone.\nCREATE TABLE removals (\n    subject_id uuid NOT NULL,\n    organisation_id uuid NOT NULL,\n    state varchar(16) NOT NULL,\n    is_service_account boolean NOT NULL,\n    roles text NOT NULL,\n    application_roles text NOT NULL,\n    valid_from timestamptz,\n    expires_at timestamptz,\n    joined_at timestamptz NOT NULL,\n    removed_by uuid NOT NULL,\n    removed_at timestamptz NOT NULL,\n    PRIMARY KEY (subject_id, organisation_id)\n);\n\n-- The rules for sign-in, as levels: 0 inherits, 1 is the loosest. An exception may be looser than the inherited rule.\nALTER TABLE organisations ADD COLUMN sign_in_factor integer NOT NULL DEFAULT 0;\nALTER TABLE organisations ADD COLUMN is_factor_exception boolean NOT NULL DEFAULT false;\nALTER TABLE organisations ADD COLUMN phone_number integer NOT NULL DEFAULT 0;\nALTER TABLE organisations ADD COLUMN is_phone_exception boolean NOT NULL DEFAULT false;\n\n-- E.164; empty if the inviter has named none.\nALTER TABLE invitations ADD COLUMN phone varchar(16) NOT NULL DEFAULT '''';\n\n-- The rule for password accounts, as a level like those for sign-in.\nALTER TABLE organisations ADD COLUMN password_accounts integer NOT NULL DEFAULT 0;\nALTER TABLE organisations ADD COLUMN is_password_exception boolean NOT NULL DEFAULT false;\n\n-- True if people of a directory can create an account. It is false while everybody can.\nALTER TABLE applications ADD COLUMN has_directory_registration boolean NOT NULL DEFAULT false;\n\n-- A copy of the domains of the identity service''s directories, separated by spaces. A deleted directory has none.\nCREATE TABLE directories (\n    id uuid NOT NULL PRIMARY KEY,\n    version integer NOT NULL,\n    domains text NOT NULL\n);\n\n-- The URL that is called when the access of people has changed; empty for none.\nALTER TABLE applications ADD COLUMN access_url text NOT NULL DEFAULT '''';\n', '\n', char(10)), '0.2.0+afe81f5', 1);
