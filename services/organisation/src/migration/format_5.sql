-- Access reviews follow moves, and record the rights and the omissions at closing. No table is rewritten.
ALTER TABLE access_reviews ADD COLUMN omitted_count integer;
ALTER TABLE access_review_items ADD COLUMN is_moved boolean NOT NULL DEFAULT false;
ALTER TABLE access_review_items ADD COLUMN closing_rights bytea;
CREATE TABLE access_review_omissions (
    review_id uuid NOT NULL REFERENCES access_reviews (id) ON DELETE CASCADE,
    organisation_id uuid NOT NULL,
    organisation_name text NOT NULL,
    is_archived boolean NOT NULL,
    member_count bigint NOT NULL,
    PRIMARY KEY (review_id, organisation_id)
);
-- Open reviews read the change feed again, to find the members who have already moved.
UPDATE access_reviews SET feed_position = 0 WHERE state = 'open';

-- The deletion of a root also removes the accounts of its invitees. The lock is brief.
ALTER TABLE orphaned_accounts ADD COLUMN is_invitee boolean NOT NULL DEFAULT false;
CREATE INDEX orphaned_accounts_user ON orphaned_accounts (user_id);
-- An erasure finds the invitation that a correction has revoked. Writes wait about a second for a million invitations.
CREATE INDEX invitations_deleted ON invitations (organisation_id, deleted_at) WHERE deleted_at IS NOT NULL;
-- The invitation that has corrected a wrong address. No table is rewritten.
ALTER TABLE invitations ADD COLUMN correction_id uuid;
-- A root's deletion checks its accounts before it starts.
ALTER TABLE root_deletions ADD COLUMN check_attempted_at timestamptz;
ALTER TABLE root_deletions ADD COLUMN last_checked_id uuid;
ALTER TABLE orphaned_accounts ADD COLUMN has_mapped_directory boolean NOT NULL DEFAULT false;

-- The past that rules depend on. Only the audit records of earlier releases stand in for it. No table is rewritten.
CREATE TABLE facts (
    subject_id uuid NOT NULL,
    organisation_id uuid NOT NULL,
    kind text NOT NULL,
    id uuid NOT NULL,
    at timestamptz NOT NULL,
    PRIMARY KEY (subject_id, organisation_id, kind)
);
CREATE INDEX facts_organisation ON facts (organisation_id, kind);
ALTER TABLE audit_records ADD COLUMN has_facts boolean NOT NULL DEFAULT false;

-- Attributes, and the keys that an application gets. No table is rewritten.
ALTER TABLE organisations ADD COLUMN attributes text NOT NULL DEFAULT '';
ALTER TABLE invitations ADD COLUMN attributes text NOT NULL DEFAULT '';
ALTER TABLE memberships ADD COLUMN attributes text NOT NULL DEFAULT '';
ALTER TABLE removals ADD COLUMN attributes text NOT NULL DEFAULT '';
ALTER TABLE lapsed_memberships ADD COLUMN attributes text NOT NULL DEFAULT '';
ALTER TABLE applications ADD COLUMN attribute_keys text NOT NULL DEFAULT '';

-- The APIs that an application lists. No table is rewritten.
ALTER TABLE applications ADD COLUMN apis text NOT NULL DEFAULT '';

-- The change webhook, and the applications that have yet to get one. No table is rewritten.
ALTER TABLE applications ADD COLUMN changes_url text NOT NULL DEFAULT '';
CREATE TABLE change_webhooks (
    application_id uuid NOT NULL PRIMARY KEY,
    version bigint NOT NULL,
    event_id uuid,
    due_at timestamptz NOT NULL
);
CREATE INDEX change_webhooks_due ON change_webhooks (due_at);

-- Given and family names. No table is rewritten.
ALTER TABLE people ADD COLUMN given_name varchar(200) NOT NULL DEFAULT '';
ALTER TABLE people ADD COLUMN family_name varchar(200) NOT NULL DEFAULT '';
ALTER TABLE people ADD COLUMN name_version integer NOT NULL DEFAULT 0;
ALTER TABLE invitations ADD COLUMN may_have_split_name boolean NOT NULL DEFAULT true;

-- An application's role can also count at the organisations below. No table is rewritten.
ALTER TABLE roles ADD COLUMN applies_below boolean NOT NULL DEFAULT false;

-- An application of the platform can be limited to the roots that have booked it. No table is rewritten.
ALTER TABLE applications ADD COLUMN is_limited boolean NOT NULL DEFAULT false;
CREATE TABLE bookings (
    application_id uuid NOT NULL REFERENCES applications (id) ON DELETE CASCADE,
    organisation_id uuid NOT NULL REFERENCES organisations (id) ON DELETE CASCADE,
    created_at timestamptz NOT NULL,
    PRIMARY KEY (application_id, organisation_id)
);
CREATE INDEX bookings_organisation ON bookings (organisation_id, application_id);

-- The roles that only the platform's staff grant in a root. No table is rewritten.
ALTER TABLE organisations ADD COLUMN reserved_roles text NOT NULL DEFAULT '';

-- The platform can suspend a root. No table is rewritten.
ALTER TABLE organisations ADD COLUMN is_suspended boolean NOT NULL DEFAULT false;
ALTER TABLE organisations ADD COLUMN suspension_message text NOT NULL DEFAULT '';

-- The destination of a moved member. No table is rewritten.
ALTER TABLE removals ADD COLUMN moved_to uuid;

-- An invitation without a name is found by the words of its domain, no longer by those of its Punycode.
UPDATE invitation_words SET is_stale = true
WHERE invitation_id IN (SELECT id FROM invitations WHERE display_name = '' AND email LIKE '%xn--%');
