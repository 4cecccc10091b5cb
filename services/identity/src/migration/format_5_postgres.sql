-- Releases up to 0.4.0 rename an account without raising `name_version`. That outdates the parts of its name.
CREATE FUNCTION clear_outdated_name_parts() RETURNS trigger LANGUAGE plpgsql
AS $$ BEGIN
    NEW.given_name := '';
    NEW.family_name := '';
    NEW.name_version := 0;
    RETURN NEW;
END $$;
CREATE TRIGGER clear_outdated_name_parts BEFORE UPDATE OF display_name ON users FOR EACH ROW
WHEN (NEW.display_name <> OLD.display_name AND NEW.name_version = OLD.name_version)
EXECUTE FUNCTION clear_outdated_name_parts();
