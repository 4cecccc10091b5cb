use super::{users::ada, *};

fn search(endpoint: &str, filter: &str) -> Result<Operation, Error> {
    let filter: String = url::form_urlencoded::byte_serialize(filter.as_bytes()).collect();
    Ok(parse(BASE, "GET", endpoint, &format!("aadOptscim062020&filter={filter}"), b"")?.operation)
}

pub(super) fn users(filter: &str) -> UserFilter {
    match search("/Users", filter) {
        Ok(Operation::ListUsers(filter, _)) => filter,
        other => panic!("{filter}: {other:?}"),
    }
}

fn groups(filter: &str) -> GroupFilter {
    match search("/Groups", filter) {
        Ok(Operation::ListGroups(filter, _)) => filter,
        other => panic!("{filter}: {other:?}"),
    }
}

fn projection(endpoint: &str, query: &str) -> Projection {
    parse(BASE, "GET", endpoint, query, b"").unwrap().projection
}

#[test]
fn users_are_found_by_their_identifying_attributes() {
    let filter = format!(
        r#"{USER_SCHEMA}:USERNAME Eq "Ada" and ({}) and id eq "{}""#,
        r#"externalId eq "e" AND active eq true"#,
        id(1)
    );
    let expected = UserFilter {
        id: Some(id(1)),
        user_name: Some("Ada".to_owned()),
        external_id: Some("e".to_owned()),
        active: Some(true),
        ..UserFilter::default()
    };
    assert_eq!(users(&filter), expected);
}

#[test]
fn every_form_of_the_email_filter_is_read() {
    for filter in [
        r#"emails[type eq "work"].value eq "a+b@example.com""#,
        r#"emails[type eq "work" and value eq "a+b@example.com"]"#,
        r#"emails.value eq "a+b@example.com""#,
        r#"emails eq "a+b@example.com""#,
    ] {
        let email = Some("a+b@example.com".to_owned());
        assert_eq!(users(filter), UserFilter { email, ..UserFilter::default() });
    }
}

#[test]
fn every_form_of_the_member_filter_is_read() {
    for member in [r#"members[value eq "U"]"#, r#"members eq "U""#, r#"members.value eq "U""#] {
        let filter = format!("id eq \"{}\" and {}", id(1), member.replace('U', &id(2).to_string()));
        let expected = GroupFilter { id: Some(id(1)), member: Some(id(2)), ..Default::default() };
        assert_eq!(groups(&filter), expected);
    }
    assert_eq!(groups(r#"displayName eq "Staff""#).display_name.unwrap(), "Staff");
}

#[test]
fn a_filter_that_cannot_hold_matches_nothing() {
    for filter in [
        r#"id eq "ada""#,
        r#"userName eq "a" and userName eq "b""#,
        r#"externalId eq "a" and externalId eq "A""#,
        r#"userName eq "\u0000""#,
        r#"manager eq "grace""#,
    ] {
        assert!(users(filter).matches_nothing, "{filter}");
    }
    assert!(!users(r#"userName eq "a" and userName eq "A""#).matches_nothing);
    assert!(groups(r#"members eq "ada""#).matches_nothing);
    assert!(groups(r#"externalId eq """#).matches_nothing);
}

#[test]
fn a_single_value_may_lack_its_quotation_marks() {
    assert_eq!(
        users("userName eq quinn@staff.example"),
        users(r#"userName eq "quinn@staff.example""#)
    );
    assert_eq!(users("userName eq 10442"), users(r#"userName eq "10442""#));
    assert_eq!(groups("displayName eq Head Teachers"), groups(r#"displayName eq "Head Teachers""#));
}

#[test]
fn every_other_filter_is_refused() {
    let long = format!("userName eq \"{}\"", "a".repeat(MAX_FILTER_BYTES));
    for filter in [
        "",
        "userName pr",
        "userName eq a or userName eq b",
        "userName eq null",
        "userName eq true",
        r#"userName sw "a""#,
        r#"userName eq "a" or userName eq "b""#,
        r#"not (userName eq "a")"#,
        r#"title eq "a""#,
        r#"urn:other:userName eq "a""#,
        r#"emails[type eq "work"]"#,
        r#"emails[type eq "home"].value eq "a""#,
        r#"emails[type eq "work" or type eq "home"].value eq "a""#,
        &long,
    ] {
        assert_eq!(refusal(search("/Users", filter)), (400, "invalidFilter"), "{filter}");
    }
    let two = format!("members eq \"{}\" and members eq \"{}\"", id(1), id(2));
    assert_eq!(refusal(search("/Groups", &two)), (400, "invalidFilter"));
}

#[test]
fn paging_counts_from_one_and_stays_in_range() {
    for (query, offset, limit) in [
        ("", 0, 100),
        ("startIndex=3&count=2", 2, 2),
        ("startindex=-4&COUNT=-1", 0, 0),
        ("startIndex=99999999999999999999&count=5000", 2_147_483_646, MAX_PAGE_SIZE),
    ] {
        let operation = parse(BASE, "GET", "/Users", query, b"").unwrap().operation;
        assert_eq!(operation, Operation::ListUsers(UserFilter::default(), Page { offset, limit }));
    }
    assert_eq!(refusal(parse(BASE, "GET", "/Users", "count=all", b"")), (400, "invalidValue"));
    let expected = json!({
        "schemas": ["urn:ietf:params:scim:api:messages:2.0:ListResponse"],
        "totalResults": 2,
        "startIndex": 3,
        "itemsPerPage": 0,
        "Resources": [],
    });
    assert_eq!(Page { offset: 2, limit: 5 }.response(2, Vec::new()), expected);
}

#[test]
fn a_search_by_post_equals_the_query() {
    let body = json!({"filter": "displayName eq \"a\"", "count": 2, "attributes": ["id", "meta"]});
    let posted = parse(BASE, "POST", "/Groups/.search", "", body.to_string().as_bytes()).unwrap();
    let query = "filter=displayName+eq+%22a%22&count=2&attributes=id,meta";
    assert_eq!(Ok(posted), parse(BASE, "GET", "/Groups", query, b""));
}

#[test]
fn a_response_has_the_requested_attributes_and_always_its_id() {
    let query = format!(
        "attributes={USER_SCHEMA}:username,name,emails.value&excludedAttributes=id,name.givenName"
    );
    let expected = json!({
        "schemas": [USER_SCHEMA],
        "id": id(1),
        "userName": "Ada@Corp.example",
        "name": {"familyName": "Byron"},
        "emails": [{"value": "Ada@example.com"}],
    });
    assert_eq!(ada().to_json(&meta(), &projection("/Users", &query)), expected);
    for (query, has_members) in [
        ("", true),
        ("excludedAttributes=members", false),
        ("excludedAttributes=members.$ref", true),
        ("attributes=displayName", false),
        ("attributes=members.value", true),
    ] {
        assert_eq!(projection("/Groups", query).has_members(), has_members, "{query}");
    }
    let many = format!("attributes={}", "a,".repeat(101));
    assert_eq!(refusal(parse(BASE, "GET", "/Users", &many, b"")), (400, "invalidValue"));
}
