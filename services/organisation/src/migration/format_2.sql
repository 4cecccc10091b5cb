-- Each column has a constant default or none, so no row is rewritten. The table is locked for a moment.

-- True if the organisations below can see and use the application.
ALTER TABLE applications ADD COLUMN for_organisations_below boolean NOT NULL DEFAULT true;

-- The form of an application's tokens, and the application that its access tokens are for. Null means itself.
ALTER TABLE applications ADD COLUMN has_id_token_claims boolean NOT NULL DEFAULT false;
ALTER TABLE applications ADD COLUMN has_jwt_access_tokens boolean NOT NULL DEFAULT false;
ALTER TABLE applications ADD COLUMN api_application_id uuid;

-- True if everybody can create an account on the sign-in page of the application.
ALTER TABLE applications ADD COLUMN has_registration boolean NOT NULL DEFAULT false;

-- The keys of the roles in its application that an invitation offers.
ALTER TABLE invitations ADD COLUMN application_roles text NOT NULL DEFAULT '';

-- The fields that invitations must have, and the text for links that do not work.
ALTER TABLE organisations ADD COLUMN required_fields varchar(64) NOT NULL DEFAULT '';
ALTER TABLE organisations ADD COLUMN help_text text NOT NULL DEFAULT '';

-- True if the organisations below can give this role of an application. Null means: only while it is the default
-- role.
ALTER TABLE roles ADD COLUMN given_below boolean;

-- The invitations whose newest mail has not gone out. Building the index locks the table for writing: about a second
-- for a million invitations.
CREATE INDEX invitations_unsent ON invitations (updated_at) WHERE state = 'pending' AND delivery_state = 'queued';

-- The parts of an uploaded file that were left out: the first lines without a person, their number, and the first
-- unknown languages.
ALTER TABLE invitation_imports ADD COLUMN skipped_lines text NOT NULL DEFAULT '';
ALTER TABLE invitation_imports ADD COLUMN skipped_line_count integer NOT NULL DEFAULT 0;
ALTER TABLE invitation_imports ADD COLUMN unknown_languages text NOT NULL DEFAULT '';

-- The keys of the roles that a checked row gives, and true if a person must confirm them.
ALTER TABLE invitation_import_rows ADD COLUMN roles text NOT NULL DEFAULT '';
ALTER TABLE invitation_import_rows ADD COLUMN needs_confirmation boolean NOT NULL DEFAULT false;

-- The name of the row's organisation. Empty for the organisation of the import.
ALTER TABLE invitation_import_rows ADD COLUMN organisation_name text NOT NULL DEFAULT '';

-- The look of an organisation, and the hours for which its links work. Empty texts and 0 are inherited.
ALTER TABLE organisations ADD COLUMN colour varchar(7) NOT NULL DEFAULT '';
ALTER TABLE organisations ADD COLUMN time_zone varchar(64) NOT NULL DEFAULT '';
ALTER TABLE organisations ADD COLUMN logo_id uuid;
ALTER TABLE organisations ADD COLUMN life_hours integer NOT NULL DEFAULT 0;

-- Each new logo has a new identifier, so that browsers can keep it.
CREATE TABLE logos (
    id uuid NOT NULL PRIMARY KEY,
    png bytea NOT NULL
);

-- Memberships that somebody has removed. They are kept for a day, so that the removal can be undone.
CREATE TABLE removals (
    subject_id uuid NOT NULL,
    organisation_id uuid NOT NULL,
    state varchar(16) NOT NULL,
    is_service_account boolean NOT NULL,
    roles text NOT NULL,
    application_roles text NOT NULL,
    valid_from timestamptz,
    expires_at timestamptz,
    joined_at timestamptz NOT NULL,
    removed_by uuid NOT NULL,
    removed_at timestamptz NOT NULL,
    PRIMARY KEY (subject_id, organisation_id)
);

-- The rules for sign-in, as levels: 0 inherits, 1 is the loosest. An exception may be looser than the inherited rule.
ALTER TABLE organisations ADD COLUMN sign_in_factor integer NOT NULL DEFAULT 0;
ALTER TABLE organisations ADD COLUMN is_factor_exception boolean NOT NULL DEFAULT false;
ALTER TABLE organisations ADD COLUMN phone_number integer NOT NULL DEFAULT 0;
ALTER TABLE organisations ADD COLUMN is_phone_exception boolean NOT NULL DEFAULT false;

-- E.164; empty if the inviter has named none.
ALTER TABLE invitations ADD COLUMN phone varchar(16) NOT NULL DEFAULT '';

-- The rule for password accounts, as a level like those for sign-in.
ALTER TABLE organisations ADD COLUMN password_accounts integer NOT NULL DEFAULT 0;
ALTER TABLE organisations ADD COLUMN is_password_exception boolean NOT NULL DEFAULT false;

-- True if people of a directory can create an account. It is false while everybody can.
ALTER TABLE applications ADD COLUMN has_directory_registration boolean NOT NULL DEFAULT false;

-- A copy of the domains of the identity service's directories, separated by spaces. A deleted directory has none.
CREATE TABLE directories (
    id uuid NOT NULL PRIMARY KEY,
    version integer NOT NULL,
    domains text NOT NULL
);

-- The URL that is called when the access of people has changed; empty for none.
ALTER TABLE applications ADD COLUMN access_url text NOT NULL DEFAULT '';
