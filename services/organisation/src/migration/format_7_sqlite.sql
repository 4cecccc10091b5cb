-- 0.6.0 creates and edits offers without their `default_application_role`. These triggers store the role that the
-- application assigns at that moment. A new invitation from a join link gets that of its link.
CREATE TRIGGER join_link_created AFTER INSERT ON join_links
WHEN NEW.default_application_role IS NULL
BEGIN
    UPDATE join_links SET default_application_role = coalesce(
        (SELECT key FROM applications JOIN roles ON roles.id = default_role_id
        WHERE applications.id = NEW.application_id AND assign_on_invite AND NEW.application_roles = ''), '')
    WHERE id = NEW.id;
END;
CREATE TRIGGER invitation_created AFTER INSERT ON invitations
WHEN NEW.default_application_role IS NULL
BEGIN
    UPDATE invitations SET default_application_role = coalesce(
        (SELECT default_application_role FROM join_links WHERE id = NEW.join_link_id),
        (SELECT key FROM applications JOIN roles ON roles.id = default_role_id
        WHERE applications.id = NEW.application_id AND assign_on_invite AND NEW.application_roles = ''), '')
    WHERE id = NEW.id;
END;
CREATE TRIGGER invitation_edited AFTER UPDATE OF application_id, application_roles ON invitations
WHEN (NEW.application_id IS DISTINCT FROM OLD.application_id OR NEW.application_roles <> OLD.application_roles)
    AND NEW.default_application_role IS NOT DISTINCT FROM OLD.default_application_role
BEGIN
    UPDATE invitations SET default_application_role = coalesce(
        (SELECT key FROM applications JOIN roles ON roles.id = default_role_id
        WHERE applications.id = NEW.application_id AND assign_on_invite AND NEW.application_roles = ''), '')
    WHERE id = NEW.id;
END;
