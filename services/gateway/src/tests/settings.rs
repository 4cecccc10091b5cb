//! The settings of an organisation.

use api::{
    notification::v1::{
        DeleteTemplateRequest, GetSenderResponse, Sender, UpdateSenderRequest,
        UpdateTemplateRequest,
    },
    organisation::v1::*,
};
use tonic::{Code, Status};

use super::{
    double::Double,
    invite::{browse_signed_in, submit_signed_in},
    *,
};

const SETTINGS: &str = "/organisations/o1/settings";

fn refusal(reason: &str, metadata: &[(&'static str, String)]) -> Status {
    let code = Code::FailedPrecondition;
    service::refusal("organisation.usher", code, reason, "No.", metadata, None)
}

#[tokio::test]
async fn the_settings_show_only_what_the_person_may_change() {
    let double = Double::start().await;
    double.deny_permissions();
    double.permissions_are(&["organisations.read", "organisations.create"]);
    let page = browse_signed_in(&double.gateway, SETTINGS).await;
    page.is_page(StatusCode::OK);
    page.says("/organisations/o1/organisations\"");
    for hidden in ["settings/invitations", "settings/move", "name=\"display_name\"", "archive"] {
        page.does_not_say(hidden);
    }
    let below = "/organisations/o1/organisations";
    browse_signed_in(&double.gateway, below).await.says("name=\"display_name\"");
    double.permissions_are(&["organisations.read", "organisations.archive"]);
    browse_signed_in(&double.gateway, SETTINGS).await.says("value=\"archive\"");
    browse_signed_in(&double.gateway, below).await.does_not_say("name=\"display_name\"");
}

#[tokio::test]
async fn a_deletion_preview_names_directories_and_left_accounts() {
    let double = Double::start().await;
    let page = browse_signed_in(&double.gateway, &format!("{SETTINGS}/delete")).await;
    page.is_page(StatusCode::OK);
    for shown in [">Staff<", "left@example.com", "name=\"erase_accounts\" value=\"true\">"] {
        page.says(shown);
    }
    page.says("never registered: 2");
    page.says("To include them, first delete the directories");
}

#[tokio::test]
async fn the_second_of_two_editors_sees_what_has_changed_and_keeps_their_text() {
    let double = Double::start().await;
    double.permissions_are(&["organisations.read", "organisations.update"]);
    let form = "action=rename&etag=2&display_name=ABC+School";
    let answer = submit_signed_in(&double.gateway, SETTINGS, form).await;
    assert_eq!(answer.header("location"), "/organisations/o1/settings?saved=1");
    let request = double.last_request::<UpdateOrganisationRequest>().organisation.unwrap();
    assert_eq!((&*request.display_name, &*request.etag), ("ABC School", "2"));

    double.refuse("update_organisation", refusal("ETAG_MISMATCH", &[]));
    let page = submit_signed_in(&double.gateway, SETTINGS, form).await;
    page.is_page(StatusCode::UNPROCESSABLE_ENTITY);
    page.says("Now it is: ABC Holdings.");
    page.says("value=\"ABC School\"");
    page.says("name=\"etag\" value=\"3\"");

    let (rules, form) =
        (format!("{SETTINGS}/invitations"), "etag=2&allowed_domains=b.example&approval_required=1");
    let page = submit_signed_in(&double.gateway, &rules, form).await;
    page.says("Now it is: Every address.");
    page.says("Now it is: Join at once.");
    page.says(">b.example</textarea>");
    page.says("value=\"1\" checked");
}

#[tokio::test]
async fn the_external_identifier_changes_with_the_name() {
    let double = Double::start().await;
    double.permissions_are(&["organisations.read", "organisations.update"]);
    browse_signed_in(&double.gateway, SETTINGS).await.says("name=\"external_id\"");
    let name = "action=rename&etag=3&display_name=ABC";
    submit_signed_in(&double.gateway, SETTINGS, name).await;
    let request = double.last_request::<UpdateOrganisationRequest>();
    assert_eq!(request.update_mask.unwrap().paths, ["display_name"]);

    let form = format!("{name}&external_id=+136742+");
    submit_signed_in(&double.gateway, SETTINGS, &form).await;
    let request = double.last_request::<UpdateOrganisationRequest>();
    assert_eq!(request.update_mask.unwrap().paths, ["display_name", "external_id"]);
    assert_eq!(request.organisation.unwrap().external_id, "136742");
    double.refuse("update_organisation", refusal("EXTERNAL_ID_EXISTS", &[]));
    let page = submit_signed_in(&double.gateway, SETTINGS, &form).await;
    page.is_page(StatusCode::UNPROCESSABLE_ENTITY);
    page.says("Another organisation already has this ID.");
    page.says("value=\"136742\"");
}

#[tokio::test]
async fn rules_for_invitations_are_read_as_people_write_them() {
    let double = Double::start().await;
    let path = format!("{SETTINGS}/invitations");
    let form = "etag=3&allowed_domains=%40b.example%2C+A.example%0D%0A%0D%0Ab.example\
                &default_role=teacher&existing_account=refuse&reply_to_inviter=on";
    let answer = submit_signed_in(&double.gateway, &path, form).await;
    assert_eq!(answer.header("location"), format!("{path}?saved=1"));
    let asked = double.last_request::<UpdateOrganisationRequest>();
    assert_eq!(asked.update_mask.unwrap().paths, ["invitation_policy"]);
    let expected = InvitationPolicy {
        required_fields: Vec::new(),
        life_hours: 0,
        reply_to_inviter: true,
        default_application_id: String::new(),
        allowed_domains: vec!["a.example".to_owned(), "b.example".to_owned()],
        approval_required: false,
        default_role: "teacher".to_owned(),
        existing_account: ExistingAccountPolicy::Refuse.into(),
    };
    assert_eq!(asked.organisation.unwrap().invitation_policy, Some(expected));

    let mut wrong = kernel::Fields::default();
    wrong.reject("organisation.invitation_policy.allowed_domains[1]", "no domain");
    double.refuse("update_organisation", service::invalid(&wrong));
    let page = submit_signed_in(&double.gateway, &path, "allowed_domains=a.example+b").await;
    page.is_page(StatusCode::UNPROCESSABLE_ENTITY);
    page.says("“b” is not a domain.");
}

#[tokio::test]
async fn a_move_shows_its_effects_before_it_happens() {
    let double = Double::start().await;
    let path = format!("{SETTINGS}/move");
    double.permissions_are(&["organisations.read", "organisations.update"]);
    browse_signed_in(&double.gateway, SETTINGS).await.says(&path);
    browse_signed_in(&double.gateway, &format!("{path}?query=abc")).await.is_page(StatusCode::OK);
    let preview = browse_signed_in(&double.gateway, &format!("{path}?to=o2")).await;
    preview.says("These roles will apply here");
    preview.says("name=\"etag\" value=\"7\"");
    let form = "to=o2&etag=7&request_id=4d0c6c24-7c3a-7d6e-9d5c-000000000001";
    let answer = submit_signed_in(&double.gateway, &path, form).await;
    assert_eq!(answer.header("location"), "/organisations/o1/settings?saved=1");
    let request = double.last_request::<MoveOrganisationRequest>();
    assert_eq!((&*request.new_parent_id, &*request.etag), ("o2", "7"));

    double.refuse("move_organisation", refusal("ETAG_MISMATCH", &[]));
    let page = submit_signed_in(&double.gateway, &path, form).await;
    page.is_page(StatusCode::UNPROCESSABLE_ENTITY);
    page.says("Something has changed since you looked.");
    page.says("name=\"etag\" value=\"7\"");
    let role = [("role", "teacher".to_owned())];
    double.refuse("preview_organisation_move", refusal("ROLE_LEFT_BEHIND", &role));
    let page = browse_signed_in(&double.gateway, &format!("{path}?to=o2")).await;
    page.is_page(StatusCode::UNPROCESSABLE_ENTITY);
    page.says("People here have the role teacher");

    double.deny_permissions();
    browse_signed_in(&double.gateway, SETTINGS).await.does_not_say(&path);
    let refused = browse_signed_in(&double.gateway, &path).await;
    assert_eq!(refused.status, StatusCode::FORBIDDEN);
    double.archive();
    let page = browse_signed_in(&double.gateway, &path).await;
    page.is_page(StatusCode::CONFLICT);
    page.says("This organisation is closed. Reopen it in its settings first.");
}

#[tokio::test]
async fn an_organisation_is_created_below_another_one() {
    let double = Double::start().await;
    let path = "/organisations/o1/organisations";
    let answer = submit_signed_in(&double.gateway, path, "display_name=+Child+1+").await;
    assert_eq!(answer.header("location"), "/organisations/o1");
    let request = double.last_request::<CreateOrganisationRequest>();
    assert_eq!((&*request.display_name, &*request.parent_id), ("Child 1", "o1"));
}

#[tokio::test]
async fn the_text_of_a_mail_is_previewed_saved_and_given_up() {
    let double = Double::start().await;
    double.permissions_are(&["organisations.read", "templates.read", "templates.update"]);
    let list = browse_signed_in(&double.gateway, &format!("{SETTINGS}/mails")).await;
    list.says("Invitation to somebody without an account");
    list.says("customised");
    let path = format!("{SETTINGS}/mails/invitation-new-user");
    let page = browse_signed_in(&double.gateway, &format!("{path}?mail_language=en")).await;
    page.is_page(StatusCode::OK);
    page.says("value=\"Join {Organisation}\"");
    page.says("sandbox srcdoc=\"&#60;p style");
    let policy = page.header("content-security-policy");
    assert!(policy.contains("style-src 'self' 'unsafe-inline';"), "{policy}");

    let form = "language=en&etag=v3&subject=Hello&body=One%0D%0ATwo";
    let page = submit_signed_in(&double.gateway, &path, &format!("{form}&action=preview")).await;
    page.says("value=\"Hello\"");
    assert!(!double.calls().iter().any(|call| call.starts_with("update_template")));
    let answer = submit_signed_in(&double.gateway, &path, &format!("{form}&action=save")).await;
    assert_eq!(answer.header("location"), format!("{SETTINGS}/mails?mail_language=en&saved=1"));
    let request = double.last_request::<UpdateTemplateRequest>();
    assert_eq!((&*request.source, &*request.etag), ("Subject: Hello\n\nOne\nTwo\n", "v3"));
    submit_signed_in(&double.gateway, &path, &format!("{form}&action=inherit")).await;
    assert_eq!(double.last_request::<DeleteTemplateRequest>().etag, "v3");
    // The first text must not replace one that somebody else has saved since.
    submit_signed_in(&double.gateway, &path, "language=en&etag=&subject=Hello&action=save").await;
    assert_eq!(double.last_request::<UpdateTemplateRequest>().etag, "v0");
}

#[tokio::test]
async fn german_texts_of_mails_leave_the_pages_in_the_language_of_the_reader() {
    let double = Double::start().await;
    double.permissions_are(&["organisations.read", "templates.read"]);
    let list = format!("{SETTINGS}/mails");
    browse_signed_in(&double.gateway, &list).await.says("name=\"mail_language\"");
    let page = browse_signed_in(&double.gateway, &format!("{list}?mail_language=de")).await;
    page.says("<html lang=\"en\">");
    page.says("value=\"de\" selected");
    page.says("/invitation-new-user?mail_language=de\"");
}

#[tokio::test]
async fn a_hidden_translation_is_listed_and_offered_for_saving() {
    let double = Double::start().await;
    double.permissions_are(&["organisations.read", "templates.read", "templates.update"]);
    let page = browse_signed_in(&double.gateway, &format!("{SETTINGS}/mails")).await;
    page.says("hides the translation");
    page.says("/invitation-new-user?mail_language=fr\" lang=\"fr\">Français</a>");

    let editor = format!("{SETTINGS}/mails/invitation-new-user?mail_language=fr");
    browse_signed_in(&double.gateway, &editor).await.does_not_say("is not in use");
    double.hide_translation("Subject: Bienvenue\n\n{{ link }}\n");
    let page = browse_signed_in(&double.gateway, &editor).await;
    page.says("This translation is not in use");
    page.says("value=\"Bienvenue\"");
    page.says("name=\"etag\" value=\"\"");
}

#[tokio::test]
async fn errors_in_the_text_of_a_mail_name_the_line_that_people_see() {
    let double = Double::start().await;
    double.permissions_are(&["organisations.read", "templates.read", "templates.update"]);
    let path = format!("{SETTINGS}/mails/invitation-new-user");
    let mut wrong = kernel::Fields::default();
    wrong.reject("source", "line 1: there is no variable `x`");
    wrong.reject("source", "line 4: pictures are not allowed");
    double.refuse("update_template", service::invalid(&wrong));
    let form = "language=en&etag=v3&subject=%7B%7Bx%7D%7D&body=One%0D%0ATwo&action=save";
    let page = submit_signed_in(&double.gateway, &path, form).await;
    page.is_page(StatusCode::UNPROCESSABLE_ENTITY);
    page.says("href=\"#subject\">There is no field “x”");
    page.says("href=\"#body\">Line 2: pictures are not allowed");

    double.refuse("update_template", refusal("ETAG_MISMATCH", &[]));
    let page = submit_signed_in(&double.gateway, &path, form).await;
    page.is_page(StatusCode::UNPROCESSABLE_ENTITY);
    page.says("Somebody else has changed this text");
    page.says("value=\"{{x}}\"");
    page.says("name=\"etag\" value=\"v3\"");
}

#[tokio::test]
async fn only_the_platform_gives_an_organisation_another_sender_address() {
    let double = Double::start().await;
    double.permissions_are(&["organisations.read", "templates.read", "templates.update"]);
    let path = format!("{SETTINGS}/sender");
    browse_signed_in(&double.gateway, &path).await.says("id=\"from_address\"");
    double.deny_permissions();
    browse_signed_in(&double.gateway, &path).await.does_not_say("id=\"from_address\"");
    let form = "etag=v1&display_name=ABC+&reply_to=help%40abc.example&from_address=";
    let answer = submit_signed_in(&double.gateway, &path, form).await;
    assert_eq!(answer.header("location"), format!("{SETTINGS}/mails?saved=1"));
    let sender = double.last_request::<UpdateSenderRequest>().sender.unwrap();
    assert_eq!((&*sender.display_name, &*sender.reply_to), ("ABC", "help@abc.example"));

    // The first sender must not replace one that somebody else has saved since.
    submit_signed_in(&double.gateway, &path, "etag=&display_name=XYZ").await;
    assert_eq!(double.last_request::<UpdateSenderRequest>().etag, "v0");
    double.refuse("update_sender", refusal("ETAG_MISMATCH", &[]));
    let page = submit_signed_in(&double.gateway, &path, "etag=&display_name=XYZ").await;
    page.is_page(StatusCode::UNPROCESSABLE_ENTITY);
    page.says("Now it is: ABC Holdings.");
    page.says("value=\"XYZ\"");

    // The form does not send the address of an organisation above, which the service would refuse.
    let from_address = "mail@trust.example".to_owned();
    let sender = Some(Sender { from_address, ..Sender::default() });
    double.sender_is(GetSenderResponse { sender, ..GetSenderResponse::default() });
    browse_signed_in(&double.gateway, &path).await.does_not_say("mail@trust.example");
}

#[tokio::test]
async fn a_new_role_needs_a_name() {
    let double = Double::start().await;
    double.permissions_are(&["organisations.read", "roles.manage"]);
    let page =
        submit_signed_in(&double.gateway, &format!("{SETTINGS}/roles/new"), "display_name=+").await;
    page.is_page(StatusCode::UNPROCESSABLE_ENTITY);
    page.says("Enter a name");
}

#[tokio::test]
async fn people_see_no_form_that_they_may_not_send() {
    let double = Double::start().await;
    double.permissions_are(&["organisations.read"]);
    for path in ["/organisations/o1/applications/new", "/organisations/o1/settings/roles/new"] {
        let page = browse_signed_in(&double.gateway, path).await;
        page.is_page(StatusCode::FORBIDDEN);
        page.says("You are signed in as <strong>ada@example.com</strong>.");
        page.says(&format!("<a href=\"/sign-in?next={path}\">Sign in as somebody else</a>"));
    }
}

#[tokio::test]
async fn a_kept_button_shows_the_saved_settings_of_an_application() {
    let double = Double::start().await;
    double.permissions_are(&["organisations.read", "applications.manage"]);
    let path = "/organisations/o1/applications/a1/settings";
    let page = submit_signed_in(&double.gateway, path, "kept.action=remove").await;
    page.is_page(StatusCode::OK);
    page.says("name=\"display_name\" type=\"text\" value=\"Payroll\"");
    assert!(!double.calls().iter().any(|call| call.starts_with("remove_application")));
}

#[tokio::test]
async fn the_second_of_two_editors_sees_each_change_of_an_application() {
    let double = Double::start().await;
    double.permissions_are(&["organisations.read", "applications.manage"]);
    double.refuse("update_application", refusal("ETAG_MISMATCH", &[]));
    let path = "/organisations/o1/applications/a1/settings";
    let form = "display_name=Payroll&etag=2&default_role=editor&scopes=email\
                &assign_on_invite=1&for_organisations_below=no";
    let page = submit_signed_in(&double.gateway, path, form).await;
    page.says("This is now: teacher");
    page.says("<a href=\"#scopes\">");
    page.says("<a href=\"#open\">“Everybody can sign in” is now ticked.");
    page.says("<a href=\"#assign_on_invite\">“An invitation gives access” is not ticked now.");
    page.says("<a href=\"#for_organisations_below\">This is now: Sub-organisations too");

    // The order of the scopes has no meaning.
    let same = "display_name=Payroll&etag=2&default_role=teacher&open=1&scopes=email\
                &scopes=profile&for_organisations_below=yes\
                &access_url=https://payroll.example/access\
                &redirect_urls=https://payroll.example/callback";
    let page = submit_signed_in(&double.gateway, path, same).await;
    page.says("Somebody else has just changed these settings.");
    page.does_not_say("This is now");
    page.does_not_say("ticked");
}

#[tokio::test]
async fn each_scope_of_an_application_has_its_name() {
    let double = Double::start().await;
    double.permissions_are(&["organisations.read", "applications.manage"]);
    let path = "/organisations/o1/applications/a1/settings";
    let page = browse_signed_in(&double.gateway, path).await;
    for name in ["Name and language", "Email address", "Phone number", "Organisations"] {
        page.says(&format!("<span>{name} <small"));
    }
}

#[tokio::test]
async fn a_search_offers_access_however_many_people_have_it() {
    let double = Double::start().await;
    double.permissions_are(&["members.read", "applications.manage", "applications.grant"]);
    let path = "/organisations/o1/applications/a1?query=ada";
    double.lists_have(100);
    browse_signed_in(&double.gateway, path).await.says("name=\"give\"");
    let request = double.last_request::<api::organisation::v1::ListMembershipsRequest>();
    assert_eq!(request.without_application_id, "a1");
}

#[tokio::test]
async fn a_root_gives_its_roles_only_rights_that_the_person_has() {
    let double = Double::start().await;
    double.permissions_are(&["organisations.read", "members.read", "roles.manage"]);
    let roles = format!("{SETTINGS}/roles");
    browse_signed_in(&double.gateway, SETTINGS).await.says(&roles);
    browse_signed_in(&double.gateway, &roles).await.says(&format!("{roles}/r1"));
    let path = format!("{roles}/new");
    let page = browse_signed_in(&double.gateway, &path).await;
    page.says("<legend>Members</legend>");
    page.says("value=\"organisations.read\" checked> see the organisation</label>");
    page.does_not_say("members.remove");
    let form = "display_name=Pr%C3%BCfer&permissions=organisations.read&permissions=members.read";
    let answer = submit_signed_in(&double.gateway, &path, form).await;
    assert_eq!(answer.header("location"), format!("{roles}?saved=1"));
    let request = double.last_request::<CreateRoleRequest>();
    assert_eq!((&*request.key, &*request.display_name), ("prufer", "Prüfer"));
    assert_eq!(request.permissions, ["organisations.read", "members.read"]);

    let path = format!("{roles}/r1");
    submit_signed_in(&double.gateway, &path, &format!("{form}&etag=3&invitable=1")).await;
    let role = double.last_request::<UpdateRoleRequest>().role.unwrap();
    assert_eq!((&*role.id, &*role.etag, role.invitable), ("r1", "3", true));
    double.refuse("delete_role", refusal("ROLE_HELD", &[]));
    let page = submit_signed_in(&double.gateway, &path, "action=delete").await;
    page.is_page(StatusCode::UNPROCESSABLE_ENTITY);
    page.says("Choose the role that they get instead.");
}

#[tokio::test]
async fn a_root_says_what_its_users_may_do() {
    let double = Double::start().await;
    double.permissions_are(&["organisations.read", "members.read", "roles.manage"]);
    double.roles_are(&["owner", "user"]);
    let roles = format!("{SETTINGS}/roles");
    let page = browse_signed_in(&double.gateway, &roles).await;
    page.says(&format!("{roles}/user"));
    page.does_not_say(&format!("{roles}/owner"));
    let path = format!("{roles}/user");
    let page = browse_signed_in(&double.gateway, &path).await;
    page.says("gets exactly these rights, here and in all sub-organisations.");
    page.does_not_say("value=\"delete\"");
    page.says("name=\"display_name\" type=\"text\" value=\"Member\"");
    let form = "name=User&display_name=User&permissions=organisations.read\
                &permissions=members.read";
    submit_signed_in(&double.gateway, &path, form).await;
    let asked = double.last_request::<CreateRoleRequest>();
    assert_eq!((&*asked.key, &*asked.organisation_id), ("user", "o1"));
    // So each language keeps its own word.
    assert_eq!(asked.display_name, "");
    assert_eq!(asked.permissions, ["organisations.read", "members.read"]);

    double.permissions_are(&["organisations.read"]);
    browse_signed_in(&double.gateway, &roles).await.does_not_say(&path);
}

#[tokio::test]
async fn the_platform_name_is_edited_with_its_branding_and_shown_on_every_page() {
    let double = Double::start().await;
    double.permissions_are(&["organisations.update"]);
    browse(&double.gateway, "/sign-in").await.says("– Usher</title>");
    let path = format!("/organisations/{}/settings/look", kernel::Uuid::nil());
    let save = async |name: &str| {
        let part = "--b\r\nContent-Disposition: form-data; name=\"display_name\"";
        let request = Request::post(&path)
            .header("accept", "text/html")
            .header("cookie", "usher_session=dean")
            .header("sec-fetch-site", "same-origin")
            .header(CONTENT_TYPE, "multipart/form-data; boundary=b");
        let body = Body::from(format!("{part}\r\n\r\n{name}\r\n--b--\r\n"));
        send(&double.gateway, request.body(body).unwrap()).await
    };
    save(" ").await.says("Enter a name of at most 200 characters.");

    let logo_id = kernel::Uuid::from_u128(7).to_string();
    let logo = format!("/assets/logos/{logo_id}.png");
    let appearance = Appearance { colour: "#004400".to_owned(), logo_id, ..Default::default() };
    double.platform_is(GetAppearanceResponse {
        appearance: Some(appearance),
        platform_name: "Northfield ID".to_owned(),
        ..Default::default()
    });
    assert_eq!(save("Northfield ID").await.status, StatusCode::SEE_OTHER);
    let asked = double.last_request::<UpdateOrganisationRequest>();
    assert!(asked.update_mask.unwrap().paths.contains(&"display_name".to_owned()));
    assert_eq!(asked.organisation.unwrap().display_name, "Northfield ID");

    let page = browse(&double.gateway, "/sign-in").await;
    for shown in ["– Northfield ID</title>", "/assets/colours/004400.css", &logo] {
        page.says(shown);
    }
    browse_signed_in(&double.gateway, &path).await.says("value=\"Northfield ID\"");
    let of_organisation = browse_signed_in(&double.gateway, &format!("{SETTINGS}/look")).await;
    of_organisation.does_not_say("name=\"display_name\"");
}
