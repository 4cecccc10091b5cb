-- An organisation's default application. No table is rewritten. It has no foreign key, because the last release
-- removes an application without clearing it.
ALTER TABLE organisations ADD COLUMN default_application_id uuid;
CREATE INDEX organisations_default_application ON organisations (default_application_id)
    WHERE default_application_id IS NOT NULL;
