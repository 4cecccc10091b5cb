-- The restores from a backup. Only the newest counts.
CREATE TABLE restores (
    id uuid PRIMARY KEY,
    created_at timestamptz NOT NULL,
    decision varchar(16)
);
