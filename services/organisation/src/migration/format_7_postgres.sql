-- 0.6.0 creates and edits offers without their `default_application_role`. These triggers store the role that the
-- application assigns at that moment. A new invitation from a join link gets that of its link.
CREATE FUNCTION store_assigned_role() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS $$
BEGIN
    NEW.default_application_role := coalesce(
        (SELECT key FROM applications JOIN roles ON roles.id = default_role_id
        WHERE applications.id = NEW.application_id AND assign_on_invite AND NEW.application_roles = ''), '');
    IF TG_TABLE_NAME = 'invitations' AND TG_OP = 'INSERT' THEN
        NEW.default_application_role := coalesce(
            (SELECT default_application_role FROM join_links WHERE id = NEW.join_link_id), NEW.default_application_role);
    END IF;
    RETURN NEW;
END
$$;
CREATE TRIGGER join_link_created BEFORE INSERT ON join_links FOR EACH ROW
WHEN (NEW.default_application_role IS NULL)
EXECUTE FUNCTION store_assigned_role();
CREATE TRIGGER invitation_created BEFORE INSERT ON invitations FOR EACH ROW
WHEN (NEW.default_application_role IS NULL)
EXECUTE FUNCTION store_assigned_role();
CREATE TRIGGER invitation_edited BEFORE UPDATE OF application_id, application_roles ON invitations FOR EACH ROW
WHEN ((NEW.application_id IS DISTINCT FROM OLD.application_id OR NEW.application_roles <> OLD.application_roles)
    AND NEW.default_application_role IS NOT DISTINCT FROM OLD.default_application_role)
EXECUTE FUNCTION store_assigned_role();
