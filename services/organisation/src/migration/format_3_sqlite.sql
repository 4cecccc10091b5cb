-- The changes that wait for their place in the change feed.
CREATE TABLE feed_queue (
    id integer NOT NULL PRIMARY KEY,
    kind varchar(32) NOT NULL,
    organisation_id uuid NOT NULL,
    subject_id uuid,
    resource_id uuid,
    left_id uuid,
    needs_listing boolean NOT NULL DEFAULT false
);
