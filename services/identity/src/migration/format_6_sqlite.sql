-- Triggers write these facts, so that the changes of 0.5.0 count too.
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
-- 0.5.0 knows no generations. Its new links and records are current, and must not count as replaceable.
CREATE TRIGGER set_subject_generation AFTER UPDATE OF directory_id, directory_subject ON users FOR EACH ROW
WHEN NEW.directory_id IS NOT NULL
    AND (NEW.directory_id IS NOT OLD.directory_id OR NEW.directory_subject <> OLD.directory_subject)
BEGIN
    UPDATE users SET subject_generation =
        coalesce((SELECT subject_generation FROM directories WHERE id = NEW.directory_id), 0)
    WHERE id = NEW.id;
END;
CREATE TRIGGER set_external_id_generation AFTER INSERT ON scim_users FOR EACH ROW
BEGIN
    UPDATE scim_users SET external_id_generation =
        coalesce((SELECT external_id_generation FROM directories WHERE id = NEW.directory_id), 0)
    WHERE user_id = NEW.user_id AND directory_id = NEW.directory_id;
END;
