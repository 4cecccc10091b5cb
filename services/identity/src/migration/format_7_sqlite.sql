-- A claim ends a release. The trigger does that, so that the claims of 0.6.0 count too.
DROP TRIGGER claim_domain;
CREATE TRIGGER claim_domain AFTER INSERT ON directory_domains FOR EACH ROW
BEGIN
    INSERT INTO domain_claims (domain, directory_id) VALUES (NEW.domain, NEW.directory_id)
    ON CONFLICT (domain) DO UPDATE SET directory_id = excluded.directory_id, is_released = false;
END;
