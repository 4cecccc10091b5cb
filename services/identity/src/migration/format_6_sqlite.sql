-- Triggers write these two facts, so that the changes of 0.5.0 count too.
CREATE TRIGGER claim_domain AFTER INSERT ON directory_domains FOR EACH ROW
BEGIN
    INSERT INTO domain_claims VALUES (NEW.domain, NEW.directory_id)
    ON CONFLICT (domain) DO UPDATE SET directory_id = excluded.directory_id;
END;
-- "Same person" replaces the account's `externalId`. A late delete (kind 9) names no other person.
CREATE TRIGGER replace_external_id AFTER UPDATE OF is_same_person ON directory_conflicts FOR EACH ROW
WHEN NEW.is_same_person AND OLD.is_same_person IS NULL AND NOT OLD.is_sso AND OLD.kind <> 9
BEGIN
    UPDATE scim_users SET bound_external_id = substr(OLD.claimant_id, 1, 256), external_id_generation =
        (SELECT external_id_generation FROM directories WHERE id = OLD.directory_id)
    WHERE user_id = OLD.account_id AND directory_id = OLD.directory_id;
END;
