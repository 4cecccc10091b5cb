-- The column has no default, so no row is rewritten. The table is locked for a moment.

-- The time of the first password, once the person has changed it. Until then, `password_changed_at` is that time.
ALTER TABLE users ADD COLUMN first_password_at timestamptz;
