-- The deletion of a root also removes the accounts of its invitees. The lock is brief.
ALTER TABLE orphaned_accounts ADD COLUMN is_invitee boolean NOT NULL DEFAULT false;
CREATE INDEX orphaned_accounts_user ON orphaned_accounts (user_id);
-- An erasure finds the invitation that a correction has revoked. Writes wait about a second for a million invitations.
CREATE INDEX invitations_deleted ON invitations (organisation_id, deleted_at) WHERE deleted_at IS NOT NULL;
