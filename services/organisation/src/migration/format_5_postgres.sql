-- An erasure by an earlier release clears an invitation's address, but does not know its attributes.
CREATE FUNCTION erase_invitation_attributes() RETURNS trigger LANGUAGE plpgsql
AS $$ BEGIN
    NEW.attributes := '';
    RETURN NEW;
END $$;
CREATE TRIGGER erase_invitation_attributes BEFORE UPDATE OF email ON invitations FOR EACH ROW
WHEN (NEW.email = '' AND NEW.attributes <> '')
EXECUTE FUNCTION erase_invitation_attributes();
