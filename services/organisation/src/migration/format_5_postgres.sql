-- An erasure by an earlier release clears an invitation's address, but does not know its attributes.
CREATE FUNCTION erase_invitation_attributes() RETURNS trigger LANGUAGE plpgsql
AS $$ BEGIN
    NEW.attributes := '';
    RETURN NEW;
END $$;
CREATE TRIGGER erase_invitation_attributes BEFORE UPDATE OF email ON invitations FOR EACH ROW
WHEN (NEW.email = '' AND NEW.attributes <> '')
EXECUTE FUNCTION erase_invitation_attributes();

-- 0.4.0 renames and erases a copy without its given and family name, and without raising `name_version`.
CREATE FUNCTION clear_copied_name_parts() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    NEW.given_name := '';
    NEW.family_name := '';
    RETURN NEW;
END
$$;
CREATE TRIGGER people_renamed BEFORE UPDATE OF display_name ON people FOR EACH ROW
WHEN (NEW.display_name <> OLD.display_name AND NEW.name_version = OLD.name_version)
EXECUTE FUNCTION clear_copied_name_parts();

-- The sort keys of earlier releases that a timer rebuilds: they are not ASCII, and do not end with a space.
-- Writes wait a few seconds for a million rows.
CREATE INDEX organisations_folded ON organisations (id)
WHERE encode(search_name, 'hex') ~ '^(..)*[c-f]' AND encode(search_name, 'hex') NOT LIKE '%20';
CREATE INDEX memberships_folded ON memberships (id)
WHERE encode(search_name, 'hex') ~ '^(..)*[c-f]' AND encode(search_name, 'hex') NOT LIKE '%20';
CREATE INDEX invitations_folded ON invitations (id)
WHERE encode(search_name, 'hex') ~ '^(..)*[c-f]' AND encode(search_name, 'hex') NOT LIKE '%20';
