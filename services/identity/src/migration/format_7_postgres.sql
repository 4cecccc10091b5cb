-- A claim ends a release. The trigger does that, so that the claims of 0.6.0 count too.
CREATE OR REPLACE FUNCTION claim_domain() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT
AS $$ BEGIN
    INSERT INTO domain_claims (domain, directory_id) VALUES (NEW.domain, NEW.directory_id)
    ON CONFLICT (domain) DO UPDATE SET directory_id = excluded.directory_id, is_released = false;
    RETURN NULL;
END $$;
