-- An organisation's default application. No table is rewritten. It has no foreign key, because the last release
-- removes an application without clearing it.
ALTER TABLE organisations ADD COLUMN default_application_id uuid;
CREATE INDEX organisations_default_application ON organisations (default_application_id)
    WHERE default_application_id IS NOT NULL;

-- Join links. A link goes with its organisation, also if the last release deletes that.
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
CREATE INDEX join_links_organisation ON join_links (organisation_id, id);
CREATE INDEX join_links_creator ON join_links (creator_id);
CREATE INDEX join_links_expiry ON join_links (expires_at);
-- No table is rewritten. For the index, writes wait about a second for a million invitations.
ALTER TABLE invitations ADD COLUMN join_link_id uuid;
ALTER TABLE invitations ADD COLUMN needs_approval boolean NOT NULL DEFAULT false;
CREATE INDEX invitations_join_link ON invitations (join_link_id) WHERE join_link_id IS NOT NULL;

ALTER TABLE applications ADD COLUMN has_access_from_api boolean NOT NULL DEFAULT false;
ALTER TABLE applications ADD COLUMN has_device_grant boolean NOT NULL DEFAULT false;
