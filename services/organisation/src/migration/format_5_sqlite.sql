-- An erasure by an earlier release clears an invitation's address, but does not know its attributes.
CREATE TRIGGER erase_invitation_attributes AFTER UPDATE OF email ON invitations
WHEN NEW.email = '' AND NEW.attributes <> ''
BEGIN
    UPDATE invitations SET attributes = '' WHERE id = NEW.id;
END;
