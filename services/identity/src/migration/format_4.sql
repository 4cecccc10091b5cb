-- The runs of `usher after-restore`.
CREATE TABLE restores (
    id uuid PRIMARY KEY,
    created_at timestamptz NOT NULL
);

-- What a copy needs if an event is late or lost. Each column has a constant default or none, so no row is rewritten.
ALTER TABLE users ADD COLUMN deactivated_at timestamptz;
ALTER TABLE users ADD COLUMN suspended_at timestamptz;
ALTER TABLE former_users ADD COLUMN is_erased boolean NOT NULL DEFAULT false;
ALTER TABLE former_users ADD COLUMN replaced_by uuid;
