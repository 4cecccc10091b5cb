-- The restores from a backup. Only the newest counts.
CREATE TABLE restores (
    id uuid PRIMARY KEY,
    created_at timestamptz NOT NULL,
    decision varchar(16)
);

-- For the deletion of a root. Changes of templates wait while the table is read once.
CREATE INDEX template_versions_application ON template_versions (application_id, organisation_id);

-- For erasures. Deliveries wait while the table is read once: about a second for a million rows.
CREATE INDEX deliveries_user_id ON deliveries (user_id) WHERE user_id IS NOT NULL;

-- The key that hashes erased addresses in `suppressions`, masked with each secret key that the service has had.
CREATE TABLE suppression_keys (
    id uuid NOT NULL PRIMARY KEY,
    masked_key bytea NOT NULL,
    created_at timestamptz NOT NULL
);

-- For erasures, and the download of personal data. Deliveries wait while the table is read once more.
ALTER TABLE deliveries ADD COLUMN invitee_id uuid;
CREATE INDEX deliveries_invitee_id ON deliveries (invitee_id) WHERE invitee_id IS NOT NULL;
