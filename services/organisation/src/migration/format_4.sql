-- The emails about invitations that wait for their turn, or for their delivery's outcome. `id` is that of the event.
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
CREATE INDEX mail_queue_held ON mail_queue (is_bulk, root_id, id) WHERE released_at IS NULL;
CREATE INDEX mail_queue_released ON mail_queue (released_at) WHERE released_at IS NOT NULL;
CREATE INDEX mail_queue_extend ON mail_queue (extend_at) WHERE extend_at IS NOT NULL;
CREATE INDEX mail_queue_invitation ON mail_queue (invitation_id);

-- The copies that a full sync has found to differ from their originals.
CREATE TABLE repairs (
    id uuid NOT NULL PRIMARY KEY,
    kind varchar(16) NOT NULL,
    due_at timestamptz NOT NULL,
    has_failed boolean NOT NULL,
    conflict_since timestamptz
);
CREATE INDEX repairs_due ON repairs (has_failed, due_at);

-- The progress of single and of bulk emails.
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

-- The members whose open invitations a bulk change may have covered.
CREATE TABLE settlement_queue (
    change_id uuid NOT NULL,
    subject_id uuid NOT NULL,
    organisation_id uuid NOT NULL,
    due_at timestamptz NOT NULL,
    PRIMARY KEY (change_id, subject_id, organisation_id)
);
CREATE INDEX settlement_queue_due ON settlement_queue (due_at);

-- The deletions of roots. A row outlives its root.
CREATE TABLE root_deletions (
    organisation_id uuid NOT NULL PRIMARY KEY,
    root_version integer NOT NULL,
    erases_accounts boolean NOT NULL,
    created_at timestamptz NOT NULL,
    due_at timestamptz NOT NULL,
    attempted_at timestamptz,
    finished_at timestamptz
);
CREATE INDEX root_deletions_due ON root_deletions (due_at) WHERE finished_at IS NULL;
CREATE TABLE orphaned_accounts (
    organisation_id uuid NOT NULL REFERENCES root_deletions (organisation_id) ON DELETE CASCADE,
    user_id uuid NOT NULL,
    attempts integer NOT NULL,
    provisioned_by uuid,
    PRIMARY KEY (organisation_id, user_id)
);
CREATE INDEX orphaned_accounts_next ON orphaned_accounts (organisation_id, attempts);
-- Writes to each table wait while its index is built: about a second for a million rows.
CREATE INDEX removals_organisation ON removals (organisation_id);
CREATE INDEX imported_memberships_organisation ON imported_memberships (organisation_id);
CREATE INDEX lapsed_memberships_organisation ON lapsed_memberships (organisation_id);

-- These columns have no default, so no row is rewritten, and their tables are locked only for a moment.
ALTER TABLE people ADD COLUMN suspended_at timestamptz;
ALTER TABLE group_queue ADD COLUMN deactivated_at timestamptz;
ALTER TABLE people ADD COLUMN erasing_until timestamptz;
ALTER TABLE directories ADD COLUMN unchecked_after uuid;
ALTER TABLE group_mappings ADD COLUMN disabled_group_id uuid REFERENCES directory_groups (id) ON DELETE SET NULL;

ALTER TABLE invitations ADD COLUMN needs_link boolean NOT NULL DEFAULT false;
ALTER TABLE invitations ADD COLUMN platform_callback_hash bytea;

-- The mappings of a subtree that is moved or restored. The table is small, and locked while the index is built.
CREATE INDEX group_mappings_of_organisation ON group_mappings (organisation_id);
-- So is group_mapping_changes, which holds one day. Release 0.3.0 leaves the column null.
ALTER TABLE group_mapping_changes ADD COLUMN organisation_id uuid;
CREATE INDEX group_mapping_changes_of_organisation ON group_mapping_changes (organisation_id);

-- The words of applications' names, to search by. Earlier releases do not write `indexed_name`, so a timer finds what
-- they have created or renamed. The table is small, and locked while the index is built.
ALTER TABLE applications ADD COLUMN indexed_name text NOT NULL DEFAULT '';
CREATE INDEX applications_stale ON applications (id) WHERE indexed_name <> display_name;
CREATE TABLE application_words (
    word bytea NOT NULL,
    application_id uuid NOT NULL REFERENCES applications (id) ON DELETE CASCADE,
    is_stale boolean NOT NULL,
    PRIMARY KEY (word, application_id)
);
CREATE INDEX application_words_application ON application_words (application_id);

-- Timers look for these few among thousands of directories.
CREATE INDEX directories_unchecked ON directories (unchecked_after) WHERE unchecked_after IS NOT NULL;
CREATE INDEX directories_mass_removal ON directories (mass_removal_at) WHERE mass_removal_at IS NOT NULL;

-- Lookups among thousands of roots. Writes to each table wait while its index is built: seconds for a million rows.
CREATE INDEX application_access_organisation ON application_access (organisation_id, subject_id);
CREATE INDEX invitation_words_word ON invitation_words (word, organisation_id);
CREATE INDEX organisations_sign_in_factor ON organisations (sign_in_factor) WHERE sign_in_factor > 1;
CREATE INDEX organisations_phone_number ON organisations (phone_number) WHERE phone_number > 1;
CREATE INDEX organisations_password_accounts ON organisations (password_accounts) WHERE password_accounts > 1;

-- The claim `organisations` in people's access tokens. No row is rewritten.
ALTER TABLE applications ADD COLUMN has_organisations_claim boolean NOT NULL DEFAULT false;

-- A client ID that is no UUID. The primary key is derived from it, so it needs no index. No row is rewritten.
ALTER TABLE applications ADD COLUMN chosen_client_id text;

-- The application's roles that the role column of an import names. No row is rewritten.
ALTER TABLE invitation_import_rows ADD COLUMN application_role_names text NOT NULL DEFAULT '';

-- The settings that a file of `usher apply` keeps with a key. No row is rewritten.
ALTER TABLE resource_keys ADD COLUMN secret_version integer NOT NULL DEFAULT 0;
ALTER TABLE resource_keys ADD COLUMN is_protected boolean NOT NULL DEFAULT false;

-- When each role was granted. Release 0.3.0 leaves it null. No row is rewritten.
ALTER TABLE application_access ADD COLUMN granted_at timestamptz;
CREATE INDEX resource_keys_protected ON resource_keys (is_protected, resource_id);

-- A row outlives its application until the last webhook is sent, so it has no foreign key.
CREATE TABLE callback_rotations (
    application_id uuid NOT NULL PRIMARY KEY,
    generation integer NOT NULL,
    secret bytea NOT NULL,
    earlier_generation integer NOT NULL,
    earlier_secret bytea NOT NULL,
    earlier_expires_at timestamptz
);

-- What the rules still need to know of pruned audit records.
CREATE TABLE audit_facts (
    target_id uuid NOT NULL,
    organisation_id uuid NOT NULL,
    kind varchar(16) NOT NULL,
    record_id uuid NOT NULL,
    at timestamptz NOT NULL,
    PRIMARY KEY (target_id, organisation_id, kind)
);
CREATE INDEX audit_facts_organisation ON audit_facts (organisation_id, kind);

-- The languages of pruned invitations.
CREATE TABLE pruned_locales (
    user_id uuid NOT NULL PRIMARY KEY,
    locale text NOT NULL
);
CREATE INDEX failed_callbacks_invitation ON failed_callbacks (invitation_id) WHERE invitation_id IS NOT NULL;

-- For erasures. Writes to each table wait while its index is built: seconds for a million rows.
CREATE INDEX invitations_address ON invitations (email);
CREATE INDEX invitation_import_rows_address ON invitation_import_rows (lower(email));
CREATE INDEX invitation_import_rows_invitation ON invitation_import_rows (invitation_id)
    WHERE invitation_id IS NOT NULL;

-- Access reviews. Their evidence outlives applications, memberships and accounts, so those have no foreign keys.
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
CREATE INDEX access_reviews_organisation ON access_reviews (organisation_id, id);
CREATE INDEX access_reviews_step ON access_reviews (step_at) WHERE step_at IS NOT NULL;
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
CREATE UNIQUE INDEX access_review_items_member ON access_review_items (review_id, organisation_id, subject_id);
CREATE INDEX access_review_items_subject ON access_review_items (subject_id, review_id);
CREATE INDEX access_review_items_person ON access_review_items (review_id, reviewer_id);
CREATE INDEX access_review_items_reviewer ON access_review_items (review_id, reviewer_organisation_id, priority, id);
