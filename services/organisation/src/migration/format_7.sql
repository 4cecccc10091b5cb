-- The time until which one use of its join link is reserved for an invitation. No row is rewritten.
ALTER TABLE invitations ADD COLUMN use_reserved_until timestamptz;

-- The role that the application assigned when an offer was made. Only open offers with an application are rewritten.
ALTER TABLE invitations ADD COLUMN default_application_role text;
ALTER TABLE join_links ADD COLUMN default_application_role text;
UPDATE invitations SET default_application_role = coalesce(
    (SELECT key FROM applications JOIN roles ON roles.id = default_role_id
        WHERE applications.id = invitations.application_id AND assign_on_invite AND invitations.application_roles = ''), '')
WHERE application_id IS NOT NULL
    AND (state IN ('pending', 'expired') OR state = 'accepted' AND access_request_id IS NOT NULL);
UPDATE join_links SET default_application_role = coalesce(
    (SELECT key FROM applications JOIN roles ON roles.id = default_role_id
        WHERE applications.id = join_links.application_id AND assign_on_invite AND join_links.application_roles = ''), '');

-- An open invitation without a last day takes that of the invitee's membership, as a new one does.
UPDATE invitations SET membership_expires_at = memberships.expires_at
FROM memberships
WHERE subject_id = invitee_id AND memberships.organisation_id = invitations.organisation_id
    AND invitations.state IN ('pending', 'expired') AND membership_expires_at IS NULL
    AND memberships.expires_at > coalesce(membership_valid_from, invitations.created_at);

-- The defaults that the check of an uploaded row has found. A timer adds them to the rows that 0.6.0 has checked.
ALTER TABLE invitation_import_rows ADD COLUMN default_application_id uuid;
ALTER TABLE invitation_import_rows ADD COLUMN default_application_role text;
CREATE INDEX invitation_import_rows_unresolved ON invitation_import_rows (id)
    WHERE state = 'invitable' AND default_application_role IS NULL;

-- The mailboxes that join links remember. A row goes with its organisation, also if the last release deletes that.
CREATE TABLE former_mailboxes (
    hash bytea NOT NULL,
    subject_id uuid NOT NULL,
    organisation_id uuid NOT NULL REFERENCES organisations (id) ON DELETE CASCADE,
    PRIMARY KEY (hash, subject_id, organisation_id)
);
CREATE INDEX former_mailboxes_organisation ON former_mailboxes (organisation_id);
-- The key of their hashes.
CREATE TABLE mailbox_keys (
    id uuid NOT NULL PRIMARY KEY,
    masked_key bytea NOT NULL,
    created_at timestamptz NOT NULL
);

-- The roots that manage their own directories. No row is rewritten.
ALTER TABLE organisations ADD COLUMN allows_own_sso boolean NOT NULL DEFAULT false;
ALTER TABLE directories ADD COLUMN root_id uuid;
ALTER TABLE directories ADD COLUMN is_off boolean NOT NULL DEFAULT false;
CREATE INDEX directories_of_root ON directories (root_id) WHERE root_id IS NOT NULL;
-- A role that had all permissions gets `sso.manage`, or it could no longer grant the role `owner`.
UPDATE roles SET permissions = permissions | 536870912 WHERE permissions & 268435455 = 268435455;
-- The directory whose people join by this link, which has no token.
ALTER TABLE join_links ADD COLUMN directory_id uuid;
CREATE INDEX join_links_of_directory ON join_links (directory_id) WHERE directory_id IS NOT NULL;
-- The greatest age of a sign-in that counts in a root's applications. 0 means no limit. No row is rewritten.
ALTER TABLE organisations ADD COLUMN max_sign_in_hours integer NOT NULL DEFAULT 0;
