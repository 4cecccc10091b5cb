-- Triggers write these facts, so that the changes of 0.5.0 count too.
CREATE FUNCTION claim_domain() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT
AS $$ BEGIN
    INSERT INTO domain_claims VALUES (NEW.domain, NEW.directory_id)
    ON CONFLICT (domain) DO UPDATE SET directory_id = excluded.directory_id;
    RETURN NULL;
END $$;
CREATE TRIGGER claim_domain AFTER INSERT ON directory_domains FOR EACH ROW EXECUTE FUNCTION claim_domain();
-- "Same person" replaces the account's `externalId`. A late delete (kind 9) names no other person.
CREATE FUNCTION replace_external_id() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT
AS $$ BEGIN
    UPDATE scim_users SET bound_external_id = substr(OLD.claimant_id, 1, 256), external_id_generation =
        (SELECT external_id_generation FROM directories WHERE id = OLD.directory_id)
    WHERE user_id = OLD.account_id AND directory_id = OLD.directory_id;
    RETURN NULL;
END $$;
CREATE TRIGGER replace_external_id AFTER UPDATE OF is_same_person ON directory_conflicts FOR EACH ROW
WHEN (NEW.is_same_person AND OLD.is_same_person IS NULL AND NOT OLD.is_sso AND OLD.kind <> 9)
EXECUTE FUNCTION replace_external_id();
-- 0.5.0 knows no generations. Its new links and records are current, and must not count as replaceable.
CREATE FUNCTION set_subject_generation() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT
AS $$ BEGIN
    NEW.subject_generation := coalesce((SELECT subject_generation FROM directories WHERE id = NEW.directory_id), 0);
    RETURN NEW;
END $$;
CREATE TRIGGER set_subject_generation BEFORE UPDATE OF directory_id, directory_subject ON users FOR EACH ROW
WHEN (NEW.directory_id IS NOT NULL
    AND (NEW.directory_id IS DISTINCT FROM OLD.directory_id OR NEW.directory_subject <> OLD.directory_subject))
EXECUTE FUNCTION set_subject_generation();
CREATE FUNCTION set_external_id_generation() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT
AS $$ BEGIN
    NEW.external_id_generation :=
        coalesce((SELECT external_id_generation FROM directories WHERE id = NEW.directory_id), 0);
    RETURN NEW;
END $$;
CREATE TRIGGER set_external_id_generation BEFORE INSERT ON scim_users FOR EACH ROW
EXECUTE FUNCTION set_external_id_generation();
