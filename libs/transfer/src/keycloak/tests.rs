use serde_json::{Value, json};

use crate::{
    Format, Input, Person, Record, Row,
    lines::MAX_ROW_BYTES,
    testing::{Folder, grants, outcomes, person, read_all, read_file, warnings},
};

fn user(name: &str, mut fields: Value) -> Value {
    fields["id"] = name.into();
    fields["username"] = name.into();
    fields["email"] = format!("{name}@x").into();
    fields["enabled"] = true.into();
    fields
}

fn read(mut realm: Value, rules: &str) -> Result<Vec<Row>, String> {
    realm["realm"] = "r".into();
    let folder = Folder::new();
    folder.write("users", realm.to_string());
    folder.write("mapping.toml", rules);
    folder.read(Format::Keycloak, "users")
}

fn read_user(fields: Value) -> Row {
    read(json!({"users": [user("ada", fields)]}), "").unwrap().remove(0)
}

fn credential(kind: &str, secret: Value, data: Value) -> Value {
    json!({"type": kind, "secretData": secret.to_string(), "credentialData": data.to_string()})
}

fn otp(key: &str, field: &str, value: Value) -> Value {
    let mut data = json!({"subType": "totp", "digits": 6, "period": 30, "algorithm": "HmacSHA1"});
    data[field] = value;
    credential("otp", json!({"value": key}), data)
}

#[test]
fn a_profile_is_converted() {
    let user = json!({"id": "7", "email": "a@x", "emailVerified": true, "firstName": "Ada", "lastName": "L",
        "enabled": false, "createdTimestamp": 1_500, "attributes": {"locale": ["de"], "shoe": ["42"]},
        "requiredActions": ["UPDATE_PASSWORD", "CONFIGURE_TOTP"], "federationLink": "ldap",
        "federatedIdentities": [{"identityProvider": "google"}]});
    let rows = read(json!({"users": [user]}), "").unwrap();
    let expected = Person {
        subject: "7".into(),
        email: "a@x".into(),
        email_verified: true,
        display_name: "Ada L".into(),
        given_name: "Ada".into(),
        family_name: "L".into(),
        locale: "de".into(),
        created_at: "1970-01-01T00:00:01.5Z".parse().ok(),
        suspended: true,
        must_change_password: true,
        ..Person::default()
    };
    assert_eq!(person(&rows[0]), &expected);
    assert_eq!(
        rows[0].losses,
        [
            "the password is lost: it lives in LDAP or another user storage",
            "the duty to set up an authenticator app is lost",
            r#"the sign-in through "google" is lost"#,
        ]
    );
}

#[test]
fn hashes_become_phc_strings() {
    let parameters =
        json!({"type": ["id"], "version": ["1.3"], "memory": ["7168"], "parallelism": ["1"]});
    for (algorithm, salt, expected) in [
        ("argon2", "c2FsdA==", "$argon2id$v=19$m=7168,t=5,p=1$c2FsdA$+/8"),
        ("pbkdf2", "c2FsdA==", "$pbkdf2-sha1$i=5$c2FsdA$+/8"),
        ("pbkdf2-sha256", "c2FsdA==", "$pbkdf2-sha256$i=5$c2FsdA$+/8"),
        ("pbkdf2-sha512", "c2FsdA==", "$pbkdf2-sha512$i=5$c2FsdA$+/8"),
        ("pbkdf2", "$", "the password is lost: its hash is malformed"),
        ("md5", "", r#"the password is lost: its algorithm "md5" is unknown"#),
    ] {
        let data = json!({"algorithm": algorithm, "hashIterations": 5, "additionalParameters": parameters});
        let old =
            credential("password-history", json!({"value": "AAAA", "salt": "AAAA"}), data.clone());
        let password = credential("password", json!({"value": "+/8=", "salt": salt}), data);
        let row = read_user(json!({"credentials": [old, password]}));
        assert_eq!(person(&row).password_hash.0.clone() + &row.losses.concat(), expected);
        assert!(person(&row).lost_factors.is_empty());
    }
}

#[test]
fn the_bcrypt_plug_in_and_old_exports_keep_their_hashes() {
    let secret = json!({ "value": "$2y$05$hash", "salt": "" });
    let plug_in =
        credential("password", secret, json!({ "algorithm": "bcrypt", "hashIterations": -1 }));
    let old = json!({
        "type": "password", "algorithm": "pbkdf2-sha256", "hashIterations": 27500,
        "hashedSaltedValue": "a2V5", "salt": "c2FsdA==",
    });
    for (password, hash) in [(plug_in, "$2y$05$hash"), (old, "$pbkdf2-sha256$i=27500$c2FsdA$a2V5")]
    {
        let row = read_user(json!({ "credentials": [password] }));
        assert_eq!(person(&row).password_hash.0, hash);
    }
}

#[test]
fn totp_comes_along_in_both_encodings() {
    let mut plain = otp("JBSWY3DP", "counter", 0.into());
    plain["userLabel"] = "Phone".into();
    let base32 = otp("JBSWY3DP", "secretEncoding", "BASE32".into());
    let row = read_user(json!({"credentials": [{"type": "recovery-authn-codes"}, plain, base32]}));
    let Person { totp, lost_factors, .. } = person(&row);
    assert_eq!(totp[0].key().unwrap(), b"JBSWY3DP");
    assert_eq!(totp[0].display_name, "Phone");
    assert_eq!(totp[1].key().unwrap(), b"Hello");
    assert!(lost_factors.is_empty());
    assert_eq!(row.losses, ["the recovery codes are lost"]);
}

#[test]
fn every_other_factor_is_a_lost_factor() {
    for (credential, expected) in [
        (otp("key", "subType", "hotp".into()), "HOTP"),
        (otp("key", "digits", 8.into()), "TOTP with other"),
        (otp("key", "period", 60.into()), "TOTP with other"),
        (otp("key", "algorithm", "HmacSHA256".into()), "TOTP with other"),
        (otp("key", "secretEncoding", "HEX".into()), "malformed OTP"),
        (json!({"type": "otp", "secretData": "SECRET"}), "malformed OTP"),
        (json!({"type": "webauthn"}), "passkey"),
        (json!({"type": "webauthn-passwordless"}), "passkey"),
        (json!({"type": "recovery-authn-codes"}), "recovery codes"),
        (json!({"type": "sms"}), r#"credential "sms""#),
    ] {
        let row = read_user(json!({"credentials": [credential]}));
        let Person { totp, lost_factors, .. } = person(&row);
        assert!(totp.is_empty() && lost_factors.concat().starts_with(expected), "{row:?}");
    }
}

fn realm_with_roles() -> Value {
    json!({
        "roles": {
            "realm": [
                {"name": "default-roles-r", "composites": {
                    "realm": ["offline_access", "uma_authorization"], "client": {"account": ["view-profile"]}}},
                {"name": "boss", "composites": {"client": {"shop": ["sell"]}}},
                {"name": "spare"},
            ],
            "client": {"shop": [{"name": "sell", "composites": {"realm": ["boss"]}}]},
        },
        "groups": [
            {"name": "staff", "path": "/staff", "realmRoles": ["boss"], "subGroups": [{"name": "it"}]},
            {"name": "staff/former", "path": "/staff/former"},
        ],
        "users": [
            user("ada", json!({"groups": ["/staff/it"], "realmRoles": ["default-roles-r"]})),
            user("bo", json!({"clientRoles": {"shop": ["sell"]}, "realmRoles": ["spare"]})),
            user("cy", json!({"groups": ["/staff/former"], "realmRoles": ["spare"]})),
        ],
    })
}

#[test]
fn effective_roles_include_groups_parents_and_composites() {
    let rules = r#"rules = [
        { if_role = "boss", organisation = "acme", roles = ["admin"] },
        { if_client_role = "shop/sell", organisation = "acme", applications.shop = ["seller"] },
        { if_group = "/staff", organisation = "office" },
    ]"#;
    let rows = read(realm_with_roles(), rules).unwrap();
    assert_eq!(
        rows.iter().map(grants).collect::<Vec<_>>(),
        ["acme[admin] shop[seller]; office[]", "acme[admin] shop[seller]", ""]
    );
    assert!(rows[0].losses.is_empty());
    assert_eq!(rows[1].losses, [r#"no rule maps the role "spare", here or in later rows"#]);
    assert_eq!(
        rows[2].losses,
        [r#"no rule maps the group "/staff/former", here or in later rows"#]
    );
}

#[test]
fn a_rule_must_fit_the_realm() {
    for (condition, expected) in [
        ("if_role = 'sell', organisation = 'a'", r#":1: the realm has no role "sell""#),
        ("if_client_role = 'shop/boss', organisation = 'a'", "has no client role"),
        ("if_group = 'staff', organisation = 'a'", "has no group"),
        ("if_organisation = 'acme', organisation = 'a'", "has no organisation"),
        ("if_organisation = 'acme', organisation = '@each'", "rights in others"),
        ("if_group = 'acme:/admins', organisation = '@each'", "rights in others"),
    ] {
        let error = read(realm_with_roles(), &format!("rules = [{{ {condition} }}]")).unwrap_err();
        assert!(error.contains(expected), "{error}");
    }
    let twins = json!({"groups": [{"name": "a/b"}, {"name": "a", "subGroups": [{"name": "b"}]}], "users": []});
    assert!(read(twins, "").unwrap_err().contains("two groups have the path"));
}

#[test]
fn members_of_organisations_stay_members() {
    let realm = json!({
        "roles": {"realm": [{"name": "boss"}]},
        "organizations": [
            {"id": "id-1", "name": "Acme", "alias": "acme.com", "groups": [{"id": "g", "path": "/admins", "realmRoles": ["boss"]}],
                "members": [{"username": "bo", "groups": ["g"]}, {"username": "ada"}]},
            {"id": "id-2", "name": "3M", "alias": "3m", "members": [{"username": "ada"}]},
            {"id": "id-3", "alias": "old", "enabled": false,
                "members": [{"username": "cy", "membershipType": "MANAGED"}, {"username": "bo"}]},
        ],
        "users": [user("ada", json!({"realmRoles": ["boss"]})), user("bo", json!({})), user("cy", json!({}))],
    });
    let rules = r#"rules = [
        { if_role = "boss", organisation = "@each", roles = ["clerk"] },
        { if_organisation = "3m", organisation = "partners" },
        { if_organisation = "old", organisation = "partners" },
        { if_group = "acme.com:/admins", organisation = "id-1", roles = ["admin"] },
    ]
    organisations = { "acme.com" = "acme-com", old = "old" }"#;
    let rows = read(realm, rules).unwrap();
    let Ok(Record::Organisation(acme)) = &rows[0].record else { panic!("{rows:?}") };
    assert_eq!([&acme.key, &acme.id, &acme.display_name], ["acme-com", "id-1", "Acme"]);
    assert_eq!(
        rows[3..].iter().map(grants).collect::<Vec<_>>(),
        ["acme-com[clerk]; id-2[clerk]; partners[]", "acme-com[admin]; old[]", "old[]"]
    );
    let bo = person(&rows[4]);
    assert!(!bo.suspended && !bo.memberships[0].suspended && bo.memberships[1].suspended);
    assert!(person(&rows[5]).suspended);
}

#[test]
fn an_alias_is_a_key_only_if_the_mapping_says_so() {
    let organisations = ["a", "b"].map(|alias| json!({"id": "1", "alias": alias}));
    let realm = json!({"organizations": organisations, "users": []});
    let rows = read(realm.clone(), "organisations.b = 'beta'").unwrap();
    assert_eq!(outcomes(&rows), ["users:1 (organisation 1) ", "users:1 (organisation 2) beta"]);
    let unknown = read(realm, "organisations.c = 'gamma'").unwrap_err();
    assert!(unknown.to_string().contains("the realm has no"), "{unknown}");
}

#[test]
fn a_wrong_user_is_named_and_the_next_is_read() {
    let long = "a".repeat(MAX_ROW_BYTES);
    let text = format!(
        r#"{{"users": [
            {{"id": "1",
              "email": ""}}, {{"serviceAccountClientId": "shop"}},
            {{"credentials": "SECRET"}}, 7
            , {{"id": "{long}"}}, {{"id": "?"}},
            {{"id": "2", "email": "b@x"}}],
        "federatedUsers": [{{"id": "f:ldap:3"}}],
        "organizations": [
            {{"alias": "acme"}}], "realm": "r"}}"#
    );
    let bytes: Vec<u8> = text.bytes().map(|byte| if byte == b'?' { 0xff } else { byte }).collect();
    assert_eq!(
        outcomes(&read_file(Format::Keycloak, bytes).unwrap()),
        [
            "users:9 (organisation 1) ",
            "users:2 (user 1) the user has no email address",
            "users:4 (user 3) credentials: expected a sequence",
            "users:4 (user 4) the row is not a JSON object",
            "users:5 (user 5) the row is longer than 1 MiB",
            "users:5 (user 6) the row is not valid UTF-8",
            "users:6 (user 7) 2",
            "users:7 (federated user 1) the user has no email address",
        ]
    );
}

#[test]
fn the_realm_is_chosen_in_a_file_and_in_a_folder() {
    let realm =
        |name: &str, key: &str, id: &str| json!({"realm": name, key: [user(id, json!({}))]});
    let folder = Folder::new();
    let realms = ["master", "r", "s"].map(|name| realm(name, "users", name));
    folder.write("all.json", json!(realms).to_string());
    for (file, content) in [
        ("master-realm.json", json!({"realm": "master"})),
        ("master-users-0.json", realm("master", "users", "admin")),
        ("r-realm.json", json!({"realm": "r"})),
        ("r-users-10.json", realm("r", "users", "b")),
        ("r-users-2.json", realm("r", "users", "a")),
        ("r-federated-users-0.json", realm("r", "federatedUsers", "c")),
    ] {
        folder.write(file, content.to_string());
    }
    let read = |path: &str, realm: Option<&str>| {
        read_all(&Input { realm: realm.map(str::to_owned), ..folder.input(Format::Keycloak, path) })
    };
    assert_eq!(outcomes(&read("all.json", Some("r")).unwrap()), ["all.json:1 (user 1) r"]);
    assert_eq!(
        outcomes(&read("", Some("r")).unwrap()),
        [
            "r-users-2.json:1 (user 1) a",
            "r-users-10.json:1 (user 1) b",
            "r-federated-users-0.json:1 (federated user 1) c",
        ]
    );
    for path in ["all.json", ""] {
        for realm in [None, Some("other")] {
            assert!(read(path, realm).unwrap_err().contains(r#"--realm: "master", "r""#));
        }
    }
    assert!(read("r-realm.json", None).unwrap_err().contains("the realm has no users"));
}

#[test]
fn a_damaged_file_is_an_error_that_quotes_nothing() {
    for (text, expected) in [
        ("{\"realm\": \"r\",\n\"users\": \"SECRET\"}", "users:2: expected a list"),
        (r#"{"realm": "r", "users": [{"id": "SECRET"#, "users:1: invalid JSON: EOF"),
        (r#"{"realm": "r", "users": []} {}"#, "trailing characters"),
        ("{}", "no realm"),
    ] {
        let error = read_file(Format::Keycloak, text).unwrap_err();
        assert!(error.contains(expected) && !error.contains("SECRET"), "{error}");
    }
}

#[test]
fn a_user_name_stands_in_for_a_missing_address_and_id() {
    let folder = Folder::new();
    let users = json!([
        {"username": "uma@example.com", "emailVerified": true, "enabled": "true", "credentials": null},
        {"username": "bo", "email": "bo@example.com", "groups": "/staff", "attributes": {"locale": "de"}},
    ]);
    folder.write("users", json!({"realm": "r", "users": users}).to_string());
    let input = folder.input(Format::Keycloak, "users");
    let rows = read_all(&input).unwrap();
    let [bo, uma] = [&rows[0], &rows[1]].map(person);
    assert!(uma.email == "uma@example.com" && !uma.email_verified && !uma.suspended);
    assert!(crate::subject_as_id(&bo.subject).is_some() && bo.subject != uma.subject);
    assert_eq!(bo.locale, "de");
    assert!(warnings(&input).ends_with("must use their email address instead: 1"));
    assert_eq!(read_all(&input).unwrap(), rows);
    assert_ne!(read_all(&Input { source: "other".into(), ..input }).unwrap(), rows);
}
