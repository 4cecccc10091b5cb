-- Each column has a constant default or none, so no row is rewritten. The table is locked for a moment, and then for
-- the time in which the empty index is made.

-- An earlier address whose reader wants the account back; empty if there is no dispute.
ALTER TABLE users ADD COLUMN former_email varchar(254) NOT NULL DEFAULT '';
-- The time at which that address gets the account. Missing if an administrator must decide.
ALTER TABLE users ADD COLUMN dispute_ends_at timestamptz;
-- Every second, Usher looks for disputes that end.
CREATE INDEX users_dispute_ends_at ON users (dispute_ends_at) WHERE dispute_ends_at IS NOT NULL;

-- The time zone of the pages; empty if the person has not chosen one.
ALTER TABLE users ADD COLUMN time_zone varchar(64) NOT NULL DEFAULT '';

-- The address that the account gets when this link expires unused; empty for other links.
ALTER TABLE challenges ADD COLUMN replacement varchar(254) NOT NULL DEFAULT '';
-- Every second, Usher looks for addresses to replace.
CREATE INDEX challenges_replacements ON challenges (expires_at) WHERE replacement <> '' AND used_at IS NULL;

-- The claims that an application has asked for by name, for its ID tokens.
ALTER TABLE client_sessions ADD COLUMN id_token_claims varchar(200) NOT NULL DEFAULT '';
-- The time at which Usher found that the person had lost their access to the application.
ALTER TABLE client_sessions ADD COLUMN access_lost_at timestamptz;
-- When an application changes, Usher looks at its sign-ins. Building the index locks the table for writing: about a
-- second for a million sign-ins.
CREATE INDEX client_sessions_application ON client_sessions (application_id, id);

-- The application for which a person has created their own account, and when. Null for invited people.
ALTER TABLE users ADD COLUMN signed_up_with uuid;
ALTER TABLE users ADD COLUMN signed_up_at timestamptz;
