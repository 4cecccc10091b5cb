-- The runs of `usher after-restore`.
CREATE TABLE restores (
    id uuid PRIMARY KEY,
    created_at timestamptz NOT NULL
);

-- The check of all sign-ins at applications. It has one row.
CREATE TABLE access_check (
    id integer NOT NULL PRIMARY KEY,
    version bigint NOT NULL,
    due_at timestamptz,
    gaps bigint NOT NULL,
    has_older_process boolean NOT NULL,
    after_id uuid
);
INSERT INTO access_check VALUES (1, 0, NULL, 0, false, NULL);

-- What a copy needs if an event is late or lost. Each column has a constant default or none, so no row is rewritten.
ALTER TABLE users ADD COLUMN deactivated_at timestamptz;
ALTER TABLE former_users ADD COLUMN is_erased boolean NOT NULL DEFAULT false;
ALTER TABLE former_users ADD COLUMN replaced_by uuid;
