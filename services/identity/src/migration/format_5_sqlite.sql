-- Releases up to 0.4.0 rename an account without raising `name_version`. That outdates the parts of its name.
CREATE TRIGGER clear_outdated_name_parts AFTER UPDATE OF display_name ON users FOR EACH ROW
WHEN NEW.display_name <> OLD.display_name AND NEW.name_version = OLD.name_version
BEGIN
    UPDATE users SET given_name = '', family_name = '', name_version = 0 WHERE id = NEW.id;
END;
