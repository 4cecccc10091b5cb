-- Each column has a constant default or none, so no table is rewritten.

-- The `suspended_at` of a deactivation that has left an unused account without direct rights.
ALTER TABLE users ADD COLUMN vacated_at timestamptz;
-- Earlier releases have reactivated these unused accounts, or made them only to hold an inactive SCIM user.
UPDATE users SET vacated_at = suspended_at
WHERE provisioned_by IS NOT NULL AND password_changed_at IS NULL AND suspended_at = deactivated_at
    AND (status = 'active' OR suspension_causes = 2 AND email LIKE '%.invalid'
        AND EXISTS (SELECT 1 FROM scim_users WHERE user_id = users.id));
-- A provisioned account that an import has joined is in use.
UPDATE users SET password_changed_at = updated_at
WHERE provisioned_by IS NOT NULL AND password_changed_at IS NULL AND id IN (SELECT user_id FROM imported_people);

-- Whether a SCIM deactivation at its address keeps an invited account from enrolling.
ALTER TABLE users ADD COLUMN is_held boolean NOT NULL DEFAULT false;
-- The last SSO sign-in whose verified address was the account's.
ALTER TABLE users ADD COLUMN email_verified_at timestamptz;

-- The address of a SCIM user, while another account has it. SCIM waits for one scan of the table.
ALTER TABLE scim_users ADD COLUMN waits_for text;
CREATE INDEX scim_users_waiting ON scim_users (waits_for, directory_id) WHERE waits_for IS NOT NULL;
-- The SCIM `id` of a user, if it is not that of its account.
ALTER TABLE scim_users ADD COLUMN scim_id uuid;
CREATE INDEX scim_users_scim_id ON scim_users (scim_id, directory_id) WHERE scim_id IS NOT NULL;

-- Null means the default for the issuer. The values 2 and 3 are what 0.6.0 has learned, or was told.
ALTER TABLE directories ADD COLUMN requires_equal_ids boolean;
UPDATE directories SET requires_equal_ids = (identifier_relation = 2) WHERE identifier_relation IN (2, 3);
ALTER TABLE directories ADD COLUMN refuses_address_subjects boolean NOT NULL DEFAULT false;

-- SAML. No row is rewritten.
ALTER TABLE directories ADD COLUMN is_saml boolean NOT NULL DEFAULT false;
ALTER TABLE directories ADD COLUMN saml_metadata_url text NOT NULL DEFAULT '';
ALTER TABLE directories ADD COLUMN saml_metadata text NOT NULL DEFAULT '';
ALTER TABLE directories ADD COLUMN saml_subject_attribute text NOT NULL DEFAULT '';
ALTER TABLE directories ADD COLUMN saml_sign_in_url text NOT NULL DEFAULT '';
ALTER TABLE directories ADD COLUMN saml_certificates text NOT NULL DEFAULT '';
ALTER TABLE directories ADD COLUMN saml_metadata_failure text NOT NULL DEFAULT '';
ALTER TABLE directories ADD COLUMN saml_read_at timestamptz;

-- A domain that no directory has at the upgrade counts as released.
ALTER TABLE domain_claims ADD COLUMN is_released boolean NOT NULL DEFAULT false;
UPDATE domain_claims SET is_released = true WHERE domain NOT IN (SELECT domain FROM directory_domains);

-- The directories that roots manage themselves. No row is rewritten.
ALTER TABLE directories ADD COLUMN root_id uuid;
CREATE INDEX directories_of_root ON directories (root_id) WHERE root_id IS NOT NULL;
-- `issuer` is unique, but roots may share one.
ALTER TABLE directories ADD COLUMN shared_issuer text NOT NULL DEFAULT '';
ALTER TABLE directories ADD COLUMN is_off boolean NOT NULL DEFAULT false;
ALTER TABLE directories ADD COLUMN successor_id uuid;
ALTER TABLE domain_claims ADD COLUMN root_id uuid;
CREATE INDEX domain_claims_of_directory ON domain_claims (directory_id);
ALTER TABLE directory_conflicts ADD COLUMN is_by_customer boolean NOT NULL DEFAULT false;
CREATE TABLE domain_proofs (
    directory_id uuid NOT NULL REFERENCES directories (id) ON DELETE CASCADE,
    domain text NOT NULL,
    token uuid NOT NULL,
    is_confirmed boolean NOT NULL,
    is_found boolean NOT NULL,
    checked_at timestamptz,
    PRIMARY KEY (directory_id, domain)
);
CREATE INDEX domain_proofs_domain ON domain_proofs (domain);
CREATE INDEX domain_proofs_due ON domain_proofs (checked_at) WHERE checked_at IS NOT NULL;
