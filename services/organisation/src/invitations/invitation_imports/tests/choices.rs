//! Files of other systems, and the choices that say how to read them.

use super::*;
use crate::invitations::tests::{application, policy};

testkit::on_both_databases!(
    a_day_is_in_the_time_zone_of_the_rows_organisation,
    #[long_on_postgres]
    former_people_are_named_and_invited_only_on_request,
    a_confirmation_does_not_cover_the_roles_of_rows_that_were_left_out,
    #[long_on_postgres]
    a_role_above_the_default_that_is_named_in_words_is_given_only_if_confirmed,
    #[long_on_postgres]
    skipped_lines_and_unknown_languages_are_named,
    #[long_on_postgres]
    columns_and_the_encoding_can_be_chosen,
    #[long_on_postgres]
    a_chosen_column_becomes_an_attribute,
    #[long_on_postgres]
    the_preview_counts_the_rows_that_give_no_access,
    #[long_on_postgres]
    a_sheet_can_be_chosen_and_its_hidden_rows_are_named,
    an_impossible_number_that_a_release_has_read_stops_no_row,
    a_rows_application_role_replaces_the_default,
    #[long_on_postgres]
    a_required_role_comes_from_the_row_or_from_the_upload,
    #[long_on_postgres]
    a_chosen_column_invites_into_the_organisations_below,
    #[long_on_postgres]
    an_erased_person_is_forgotten_in_the_file_of_an_organisation_above,
);

fn request(
    organisation: &str,
    content: &[u8],
    columns: &[(&str, &str)],
) -> CreateInvitationImportRequest {
    let columns = columns.iter().map(|&(name, header)| InvitationImportColumn {
        name: name.to_owned(),
        header: header.to_owned(),
    });
    CreateInvitationImportRequest {
        organisation_id: organisation.to_owned(),
        content: content.to_vec(),
        columns: columns.collect(),
        ..Default::default()
    }
}

async fn checked(who: &Account, request: CreateInvitationImportRequest) -> InvitationImport {
    let answer = who.invitation_imports().create_invitation_import(request).await.unwrap();
    wait(who, &answer.into_inner().invitation_import.unwrap().id, State::Ready).await
}

/// Runs an import to its end, and returns its invitations in the order of the file.
async fn invite(who: &Account, id: &str, confirm_roles: bool) -> Vec<Invitation> {
    let request =
        StartInvitationImportRequest { id: id.to_owned(), confirm_roles, ..Default::default() };
    who.invitation_imports().start_invitation_import(request).await.unwrap();
    wait(who, id, State::Finished).await;
    let mut invited = Vec::new();
    for row in rows(who, id, &[RowState::Invited]).await {
        let request = GetInvitationRequest { id: row.invitation_id };
        invited.extend(
            who.invitations().get_invitation(request).await.unwrap().into_inner().invitation,
        );
    }
    invited
}

async fn a_role_above_the_default_that_is_named_in_words_is_given_only_if_confirmed(
    test_infra: TestInfra,
) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC").await;
    let file = b"email,role\na@example.com,Administrator\nb@example.com,admin\n\
        c@example.com,Benutzer\nd@example.com\ne@example.com,Standard Benutzer\n";
    let import = checked(&owner, request(&root, file, &[])).await;
    let counts = import.role_counts.iter().map(|it| (&*it.roles[0], it.rows, it.unconfirmed_rows));
    assert_eq!(counts.collect::<Vec<_>>(), [("admin", 2, 1), ("user", 2, 0)]);
    assert_eq!(invite(&owner, &import.id, false).await.len(), 3);
    let refused = rows(&owner, &import.id, &[RowState::Refused]).await;
    assert_eq!(refused[0].reason, "UNCONFIRMED");
    assert_eq!(refused[1].roles.join(" "), "Standard Benutzer");

    let import = checked(&owner, request(&root, file, &[])).await;
    assert!(invite(&owner, &import.id, false).await.is_empty());
    let import = checked(&owner, request(&root, file, &[])).await;
    let invited = invite(&owner, &import.id, true).await;
    assert_eq!((&*invited[0].email, &*invited[0].roles[0]), ("a@example.com", "admin"));
}

async fn skipped_lines_and_unknown_languages_are_named(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC").await;
    let file = b"Name;E-Mail;Sprache\nAda;a@example.com;English\nEve;e@example.com;Elvish\n;;\nPage 1 of 1\n";
    let mut request = request(&root, file, &[]);
    request.defaults = Some(Invitation { locale: "de".to_owned(), ..Default::default() });
    let import = checked(&owner, request).await;
    let footer = InvitationImportSkippedLine { line: 5, text: "Page 1 of 1".to_owned() };
    assert_eq!(import.skipped_lines, [footer]);
    assert_eq!((import.skipped_line_count, import.refused_rows), (1, 0));
    assert_eq!(import.unknown_languages, ["Elvish"]);
    let invited = invite(&owner, &import.id, false).await;
    assert_eq!((&*invited[0].locale, &*invited[1].locale), ("en", "de"));
}

async fn columns_and_the_encoding_can_be_chosen(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC").await;
    let file = b"Name,Mother,Father,Role\nNu\xf1o,m@example.com,f@example.com,Legal guardian\n";
    let mut chosen = request(&root, file, &[("email", "#3"), ("role", "")]);
    chosen.encoding = "Windows-1250".to_owned();
    let import = checked(&owner, chosen.clone()).await;
    let row = rows(&owner, &import.id, &[]).await.remove(0);
    assert_eq!((&*row.email, &*row.display_name), ("f@example.com", "Nuńo"));
    chosen.encoding = "Morse".to_owned();
    for (wrong, field) in [
        (chosen, "encoding"),
        (request(&root, file, &[("email", "Aunt")]), "columns"),
        (request(&root, file, &[("email", "#3"); 41]), "columns"),
    ] {
        assert_eq!(
            violations(owner.invitation_imports().create_invitation_import(wrong).await),
            [field]
        );
    }
}

async fn a_chosen_column_invites_into_the_organisations_below(test_infra: TestInfra) {
    let fixture = TestService::of_depth(test_infra, 4).await;
    let (owner, root) = fixture.root("ABC").await;
    let school = fixture.organisation(&owner, "School", &root).await;
    let choir = fixture.organisation(&owner, "Choir", &school).await;
    let office = fixture.organisation(&owner, "Office", &school).await;
    fixture.organisation(&owner, "Office", &choir).await;
    let file = format!(
        "email,organisation\na@example.com,Choir\na@example.com,{office}\nb@example.com,\n\
         c@example.com,Office\nd@example.com,{root}\n"
    );
    let import = checked(&owner, request(&school, file.as_bytes(), &[])).await;
    assert!(rows(&owner, &import.id, &[]).await.iter().all(|row| row.organisation_id.is_empty()));

    let import =
        checked(&owner, request(&school, file.as_bytes(), &[("organisation", "#2")])).await;
    let invited = invite(&owner, &import.id, false).await;
    let places: Vec<_> = invited.iter().map(|it| &it.organisation_id).collect();
    assert_eq!(places, [&choir, &office, &school]);
    let all = rows(&owner, &import.id, &[]).await;
    assert_eq!((&all[0].organisation_id, &*all[0].organisation_display_name), (&choir, "Choir"));
    assert_eq!([&all[3].column, &all[4].column], ["organisation"; 2]);
}

async fn an_erased_person_is_forgotten_in_the_file_of_an_organisation_above(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC").await;
    fixture.organisation(&owner, "Choir", &root).await;
    let file = b"email,name,group\nada@example.com,Ada,Choir\n";
    let import = checked(&owner, request(&root, file, &[("organisation", "group")])).await;
    let id = invite(&owner, &import.id, false).await.remove(0).id;
    let ada = fixture.person("ada@example.com");
    let request = AcceptInvitationRequest { id, ..Default::default() };
    ada.invitations().accept_invitation(request).await.unwrap();
    let tx = fixture.service.database.begin().await.unwrap();
    erasure::erase_user(&tx, ada.id, fixture.now()).await.unwrap();
    tx.commit().await.unwrap();
    let row = rows(&owner, &import.id, &[]).await.remove(0);
    assert_eq!((&*row.email, &*row.display_name), ("", ""));
}

async fn a_required_role_comes_from_the_row_or_from_the_upload(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC").await;
    policy(&fixture, &root, |row| row.required_fields = "role".to_owned()).await;
    let file = request(&root, b"email,role\na@example.com,user\nb@example.com,\n", &[]);
    let import = checked(&owner, file.clone()).await;
    let refused = rows(&owner, &import.id, &[RowState::Refused]).await;
    let refused: Vec<_> = refused.iter().map(|row| (row.line, &*row.column)).collect();
    assert_eq!(refused, [(3, "roles")]);
    let defaults = Some(Invitation { roles: vec!["user".to_owned()], ..Default::default() });
    let import = checked(&owner, CreateInvitationImportRequest { defaults, ..file }).await;
    assert_eq!(import.invitable_rows, 2);
}

async fn a_day_is_in_the_time_zone_of_the_rows_organisation(test_infra: TestInfra) {
    let fixture = TestService::of_depth(test_infra, 5).await;
    let (owner, root) = fixture.root("ABC").await;
    let school = fixture.organisation(&owner, "School", &root).await;
    let west = fixture.organisation(&owner, "West", &school).await;
    fixture.organisation(&owner, "Choir", &west).await;
    policy(&fixture, &root, |row| row.time_zone = "Europe/Berlin".to_owned()).await;
    policy(&fixture, &west, |row| row.time_zone = "America/Los_Angeles".to_owned()).await;
    let file = b"email,membership_expires_at,group\na@example.com,2036-07-31,\nb@example.com,2036-07-31,Choir";
    let import = checked(&owner, request(&school, file, &[("organisation", "group")])).await;
    assert_eq!(rows(&owner, &import.id, &[]).await[1].time_zone, "America/Los_Angeles");
    let invited = invite(&owner, &import.id, false).await;
    let ends: Vec<_> =
        invited.iter().map(|it| it.membership_expires_at.unwrap().to_string()).collect();
    assert_eq!(ends, ["2036-07-31T21:59:59Z", "2036-08-01T06:59:59Z"]);
}

async fn include_hidden(who: &Account, id: &str) {
    let request = StartInvitationImportRequest {
        id: id.to_owned(),
        include_hidden: true,
        confirm_roles: true,
        ..Default::default()
    };
    who.invitation_imports().start_invitation_import(request).await.unwrap();
}

async fn former_people_are_named_and_invited_only_on_request(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC").await;
    let file = "Email;Nachname;Vorname;Handy;Austritt\na@example.com;王;小明;0151 23456789;\nb@example.com;;;;31.12.2020";
    let mut request = request(&root, file.as_bytes(), &[]);
    request.phone_country = "DE".to_owned();
    request.skip_hidden = Some(false);
    let import = checked(&owner, request.clone()).await;
    assert_eq!(import.invitable_rows, 2);
    assert_eq!(import.notices[0].lines, [3]);

    request.skip_hidden = None;
    let import = checked(&owner, request).await;
    assert_eq!(import.hidden_rows, 1);
    let [person] = &*invite(&owner, &import.id, false).await else { panic!("not one person") };
    assert_eq!([&person.display_name, &person.phone], ["王小明", "+4915123456789"]);
    include_hidden(&owner, &import.id).await;
    let import = wait(&owner, &import.id, State::Finished).await;
    assert_eq!([import.invited_rows, import.refused_rows, import.hidden_rows], [2, 0, 0]);
}

async fn a_confirmation_does_not_cover_the_roles_of_rows_that_were_left_out(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC").await;
    let file =
        request(&root, b"email,role,enabled\na@example.com,Admin,1\nb@example.com,Owner,0", &[]);
    let file = CreateInvitationImportRequest { strict_roles: true, ..file };
    let id = checked(&owner, file).await.id;
    include_hidden(&owner, &id).await;
    let import = wait(&owner, &id, State::Ready).await;
    let counts = import.role_counts.iter().map(|it| (&*it.roles[0], it.unconfirmed_rows));
    assert_eq!(counts.collect::<Vec<_>>(), [("admin", 1), ("owner", 1)]);
    assert_eq!(invitations(&fixture).await, 0);
}

async fn a_sheet_can_be_chosen_and_its_hidden_rows_are_named(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC").await;
    let file = request(&root, testkit::TWO_SHEETS, &[]);
    let import =
        checked(&owner, CreateInvitationImportRequest { sheet: "2026".into(), ..file }).await;
    let notices: Vec<_> = import.notices.iter().map(|it| (&*it.name, &*it.lines)).collect();
    assert_eq!(notices, [("2026", &[][..]), ("", &[3])]);
    let invited = invite(&owner, &import.id, false).await;
    assert_eq!(Vec::from_iter(invited.iter().map(|it| &it.email)), ["ada@example.com"]);
}

async fn an_impossible_number_that_a_release_has_read_stops_no_row(test_infra: TestInfra) {
    use crate::entity::invitation_import_row::{Column, Entity};
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC").await;
    let import = checked(&owner, request(&root, b"email\na@example.com", &[])).await;
    let database = fixture.service.database.write();
    let mut stored = Entity::find().one(database).await.unwrap().unwrap().request().unwrap();
    stored.invitation.as_mut().unwrap().phone = "+9991234567".to_owned();
    let content = sea_orm::sea_query::Expr::value(prost::Message::encode_to_vec(&stored));
    Entity::update_many().col_expr(Column::Content, content).exec(database).await.unwrap();
    assert_eq!(invite(&owner, &import.id, false).await[0].phone, "");
}

async fn a_rows_application_role_replaces_the_default(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC").await;
    policy(&fixture, &root, |it| it.required_fields = "role".to_owned()).await;
    let application_id = application(&fixture, &root, "Shop", false).await;
    let club = application(&fixture, &root, "Club", false).await;
    let head = api::organisation::v1::CreateRoleRequest {
        application_id: application_id.clone(),
        key: "head".to_owned(),
        ..Default::default()
    };
    owner.roles().create_role(head).await.unwrap();
    let file = format!(
        "email,role,application_id\na@example.com,,\nb@example.com,customer,\nc@example.com,customer,{club}\n"
    );
    let mut request = request(&root, file.as_bytes(), &[]);
    request.defaults =
        Some(Invitation { application_id, roles: vec!["head".to_owned()], ..Default::default() });
    let invited = invite(&owner, &checked(&owner, request).await.id, true).await;
    let offered = Vec::from_iter(invited.iter().map(|it| it.application_roles.join(" ")));
    assert_eq!(offered, ["head", "customer", "customer"]);
}

async fn the_preview_counts_the_rows_that_give_no_access(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC").await;
    let shop = application(&fixture, &root, "Shop", true).await;
    let club = application(&fixture, &root, "Club", false).await;
    let file = format!(
        "email,application_id,application_roles\na@example.com,{club},\nb@example.com,{club},\n\
         c@example.com,{club},customer\nd@example.com,{shop},\ne@example.com,,\na@example.com,{club},\n"
    );
    let import = checked(&owner, request(&root, file.as_bytes(), &[])).await;
    assert_eq!((import.invitable_rows, import.no_access_rows), (5, 2));
    let invited = invite(&owner, &import.id, false).await;
    let no_access: Vec<_> = invited.iter().map(|it| it.gives_no_access).collect();
    assert_eq!(no_access, [true, true, false, false, false]);
}

async fn a_chosen_column_becomes_an_attribute(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC").await;
    let file = format!("Email,Room\na@example.com,7\nb@example.com,{}", "x".repeat(2_048));
    let upload = request(&root, file.as_bytes(), &[("attributes.room", "Room")]);
    let import = checked(&owner, upload).await;
    assert_eq!(invite(&owner, &import.id, false).await[0].attributes["room"], "7");
    assert_eq!(rows(&owner, &import.id, &[RowState::Refused]).await[0].column, "attributes");
}
