-- The column has no default, so no row is rewritten. The table is locked for a moment.

-- The time of the first password, once the person has changed it. Until then, `password_changed_at` is that time.
ALTER TABLE users ADD COLUMN first_password_at timestamptz;

-- For the list of users. Changes of users wait while the index is built.
CREATE INDEX users_created_at ON users (created_at, id);
