-- The changes that wait for their place in the change feed.
CREATE TABLE feed_queue (
    id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    kind varchar(32) NOT NULL,
    organisation_id uuid NOT NULL,
    subject_id uuid,
    resource_id uuid,
    left_id uuid,
    needs_listing boolean NOT NULL DEFAULT false
);
