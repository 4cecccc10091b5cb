-- An erasure by an earlier release clears an invitation's address, but does not know its attributes.
CREATE TRIGGER erase_invitation_attributes AFTER UPDATE OF email ON invitations
WHEN NEW.email = '' AND NEW.attributes <> ''
BEGIN
    UPDATE invitations SET attributes = '' WHERE id = NEW.id;
END;

-- 0.4.0 renames and erases a copy without its given and family name, and without raising `name_version`.
CREATE TRIGGER people_renamed AFTER UPDATE OF display_name ON people
WHEN NEW.display_name <> OLD.display_name AND NEW.name_version = OLD.name_version
BEGIN
    UPDATE people SET given_name = '', family_name = '' WHERE user_id = NEW.user_id;
END;

-- The sort keys of earlier releases that a timer rebuilds: they are not ASCII, and do not end with a space.
CREATE INDEX organisations_folded ON organisations (id)
WHERE CAST(search_name AS text) GLOB '*[^ -~]*' AND substr(hex(search_name), -2) <> '20';
CREATE INDEX memberships_folded ON memberships (id)
WHERE CAST(search_name AS text) GLOB '*[^ -~]*' AND substr(hex(search_name), -2) <> '20';
CREATE INDEX invitations_folded ON invitations (id)
WHERE CAST(search_name AS text) GLOB '*[^ -~]*' AND substr(hex(search_name), -2) <> '20';
