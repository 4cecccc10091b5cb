use api::identity::v1::ChangePasswordRequest;
use base64::engine::general_purpose::STANDARD;
use proptest::{prelude::*, sample::Index, test_runner::RngSeed};
use sea_orm::{EntityTrait as _, sea_query::Expr};
use testkit::TestInfra;

use super::*;
use crate::{
    authentication::passwords::{
        hashing::{Hashing, random_hash},
        metrics::{IS_IMPORTED, imported_hashes},
    },
    entity::user,
    foundation::device::network::ClientNetwork,
    testing::{OWNER, TestService, reason},
};

testkit::on_both_databases!(an_imported_password_signs_in_and_is_renewed);

const COMPOSED: &str = "Gr\u{fc}\u{df}e 1";
/// A password that is not in its normal form.
const DECOMPOSED: &str = "Gru\u{308}\u{df}e\u{a0}\u{5bc6}\u{7801}";
const LONG: &str =
    "01234567890123456789012345678901234567890123456789012345678901234567890123456789";

/// Passwords with their hashes.
#[rustfmt::skip]
const VECTORS: &[(&str, &str)] = &[
    // RFC 6070, and RFC 7914 section 12, as PHC strings: their vectors with a long enough salt and little memory.
    ("passwordPASSWORDpassword", "$pbkdf2-sha1$i=4096$c2FsdFNBTFRzYWx0U0FMVHNhbHRTQUxUc2FsdFNBTFRzYWx0$PS7sT+QchJuAyNg2YsDkSospGpZM8vBwOA=="),
    ("passwordPASSWORDpassword", "$pbkdf2$i=4096,l=25$c2FsdFNBTFRzYWx0U0FMVHNhbHRTQUxUc2FsdFNBTFRzYWx0$PS7sT+QchJuAyNg2YsDkSospGpZM8vBwOA"),
    ("pleaseletmein", "$scrypt$ln=14,r=8,p=1$U29kaXVtQ2hsb3JpZGU$cCO9yzr9c0hGHAbNgf046/2o+7qQT44+qbVD9lRdofLVQylVYT8Pz2LUlwUkKpr55h6F3A1lHkDfzwF7RVdYhw"),
    // `src/test.c` of Argon2's reference implementation, P-H-C/phc-winner-argon2. The last has its parameters reordered.
    ("password", "$argon2i$m=256,t=2,p=1$c29tZXNhbHQ$/U3YPXYsSb3q9XxHvc0MLxur+GP960kN9j7emXX8zwY"),
    ("password", "$argon2i$v=19$m=256,t=2,p=2$c29tZXNhbHQ$T/XOJ2mh1/TIpJHfCdQan76Q5esCFVoT5MAeIM1Oq2E"),
    ("password", "$argon2id$v=19$m=256,t=2,p=2$c29tZXNhbHQ$bQk8UB/VmZZF4Oo79iDXuL5/0ttZwg2f/5U52iv1cDc"),
    ("password", "$argon2id$v=19$m=256,p=1,t=2$c29tZXNhbHQ$nf65EOgLrQMR/uIPnA4rEsF5h7TKyQwu9U1bMCHGi/4"),
    // Openwall's bcrypt vectors. The second and third have another prefix, which does not change the result.
    ("U*U", "$2a$05$CCCCCCCCCCCCCCCCCCCCC.E5YPO9kmyuRGyh0XouQYb4YMJKvyOeW"),
    ("U*U*", "$2b$05$CCCCCCCCCCCCCCCCCCCCC.VGOzA784oUp/Z0DY336zx7pLYAy0lwK"),
    ("U*U*U", "$2y$05$XXXXXXXXXXXXXXXXXXXXXOAcXxm9kjPGEMsLznoKqmqw7tc8WCx4a"),
    ("0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789chars after 72 are ignored", "$2a$05$abcdefghijklmnopqrstuu5s2v8.iXieOjg/.AySBTTZIIVFJeBui"),
    // `PasswordHasherTest` of dotnet/aspnetcore: version 2, and version 3 with SHA-1, SHA-256 and twice SHA-512.
    ("my password", "ANXrDknc7fGPpigibZXXZFMX4aoqz44JveK6jQuwY3eH/UyPhvr5xTPeGYEckLxz9A=="),
    ("my password", "AQAAAAAAAAD6AAAAEAhftMyfTJylOlZT+eEotFXd1elee8ih5WsjXaR3PA9M"),
    ("my password", "AQAAAAEAACcQAAAAEAABAgMEBQYHCAkKCwwNDg+yWU7rLgUwPZb1Itsmra7cbxw2EFpwpVFIEtP+JIuUEw=="),
    ("my password", "AQAAAAIAAAAyAAAAEOMwvh3+FZxqkdMBz2ekgGhwQ4B6pZWND6zgESBuWiHw"),
    ("my password", "AQAAAAIAAAD6AAAAIJbVi5wbMR+htSfFp8fTw8N8GOS/Sje+S/4YZcgBfU7EQuqv4OkVYmc4VJl9AGZzmRTxSkP7LtVi9IWyUxX8IAAfZ8v+ZfhjCcudtC1YERSqE1OEdXLW9VukPuJWBBjLuw=="),
    // Made by argon2-cffi 25.1.0, and by Python's `hashlib`.
    ("password", "$argon2d$v=16$m=64,t=2,p=1$c29tZXNhbHQ$CplYbvCkujxyWaaIG2T/zmXrwvg8k5yeDa3LP02Qkl1k0hLaFcr1JrnuerFqpf6EWvXacgthUloC5tdFfjAn0w"),
    ("password", "$pbkdf2-sha256$i=100$c29tZXNhbHQ=$zwOqYW1uYYA7uEyTwfTRNAk+I1bm2gH/HBp7B88MHXsCndG0Qdc0TtQTuCpuxoDQQon0R1apzKdbPHfXSG3xxw=="),
    ("password", "$pbkdf2-sha512$i=100$c29tZXNhbHQ$uBbq5DBJ8X1roCL4DbO37ugbmLQ6M3FKv7yZRBjY4SbO8O/nOZ8hBfk9CqUJTfIJ8Yn1Zr3A12scuq8D+wOYAw"),
    // Made by Django 5.2. Argon2 and scrypt have its default parameters.
    (COMPOSED, "pbkdf2_sha256$1000$saltsaltsaltsaltsalt22$1lzbdliaGmBShRZ9+6mrpIIV5DBN+osJdaeJUUESH3E="),
    (COMPOSED, "bcrypt$$2b$04$abcdefghijklmnopqrstuufC0POJtgq96AFPlvsCnadvaEvGrqEn2"),
    (COMPOSED, "bcrypt_sha256$$2b$04$abcdefghijklmnopqrstuuNh6tlqoczdNvZvoHuZPIqymepgSKclO"),
    (COMPOSED, "argon2$argon2id$v=19$m=102400,t=2,p=8$c2FsdHNhbHRzYWx0c2FsdHNhbHQyMg$nRKk2b2ZQjfd16RSdcaME7yxCE1YCuAl1IkgyctIt1o"),
    (COMPOSED, "scrypt$16384$saltsaltsaltsaltsalt22$8$5$lJyWZ72nE5Zv4Si524VwG8EAaVeDDaAzBX0er3KF0mcThtoRq2enD5V6iq346AiOVtbXwTRpHr/3jXPUp1y12Q=="),
    // Made by Django 5.2.20, with low costs.
    (LONG, "pbkdf2_sha256$100$YFjlt4yS9RosnGYJcOtTFg$GTHG2nkWede2yxIMzSYd7Vl4bkoAi00IGJV3xX7XLaE="),
    (LONG, "pbkdf2_sha1$100$2ULJ6TZFBRw4l3lAGw6UAH$LNKNkvmnXgJ4TWgXk03Xb1LjBQI="),
    (LONG, "argon2$argon2id$v=19$m=64,t=2,p=8$bWtUb0Z5VENIR3hUZzlTMGFEVFh0Ng$4k8hbLy8GJ0WPpmiWWk9lXKc4KYV/goe7YROgXksN6s"),
    (LONG, "bcrypt_sha256$$2b$04$RckkGlbmNnSSdC2bR3cp2.is9Ht5nEdvVtqqUhPxEDBUeKUElbsoC"),
    (LONG, "scrypt$16$fa21Gm9I3FFUI5FavKHCYI$8$5$oZlNif/AC8PHf+QePPpVZ0UVdbBZ4Iccn27MZYAx0McMXQ6gKxusvubc++yfb4sTQtfBJcHoVEzPmiIDJwmAVA=="),
    (DECOMPOSED, "pbkdf2_sha256$100$FVEk72iLFbBvcoB0Sxx8Uc$v4CZODm4c+9iAp6MUE5dMUbwPm11hHLsidyBVnFTGA4="),
    (DECOMPOSED, "pbkdf2_sha1$100$fqpyXEUIfZWAViXqMXVjIo$rPI4n62/ZRATvebZt7eh2EtCpsk="),
    (DECOMPOSED, "argon2$argon2id$v=19$m=64,t=2,p=8$bTNsclRoR3ZwZUVNRlV1ZFg3Rm5zQg$dGWtQ3G14p2Qr8QsvOufi0/Mlq4T3bcuj6xu+mawZJ4"),
    (DECOMPOSED, "bcrypt_sha256$$2b$04$HS64y3uC24SFnGlXkxVnYuOFnh7sT6YsakgCI8.T/4D5svtCY6qam"),
    (DECOMPOSED, "bcrypt$$2b$04$eC3.pHX9gqo0YQpQkxISKuetl0pq.cAdqtz0umtx2Xrj6ShSROuyG"),
    (DECOMPOSED, "scrypt$16$OzTXAPKEGgezS8hZj2oe1P$8$5$6QODU15ZFzAuwH37fNZxOd0jDZCzDGycVu/VFppwQwt0i1T5ovqdrLGXoxXNk2cG9JqAGqmASRjtK+z7lU48hA=="),
];

/// Passwords with hashes in the spellings of other systems.
#[rustfmt::skip]
const SPELLINGS: &[(&str, &str)] = &[
    // Made by Spring Security 6.3.4.
    (COMPOSED, "{bcrypt}$2a$04$oqOTcCovj4iXmVCUR/wou.eDgbbQQHpY/BsU18Mwxzht8lpM2OsXC"),
    (COMPOSED, "{argon2}$argon2id$v=19$m=4096,t=3,p=1$bXKs3DnOVsZIlCc/qfDvDg$u7IYfryFUIbTKS+OHWul42jrAu0o5Vf6c17p+d7yNl0"),
    (COMPOSED, "{argon2@SpringSecurity_v5_8}$argon2id$v=19$m=64,t=2,p=1$gfR0S9yE4GNk5fIoUnX1kg$3NsMju6JLI30rctXwOMy0DFOfxRUHt/TMy3doxTGOgo"),
    (COMPOSED, "{pbkdf2}4499bdce77fa8da3689ef312f72346c73e409f9a6955ecbfb754fce4da30fa5a3efcfe5d0c28add6"),
    (COMPOSED, "{pbkdf2@SpringSecurity_v5_8}fdf389c38b2fb3a1e1111806ce7083d4889be265380fc697bf9ec815c8df66cf55512b4f864d6852d4485ad014f9ba81"),
    (COMPOSED, "{scrypt}$40801$QwaK2k+rK0VNCG39ArIAjZJV9pHyrEavW3AyThIHiMytv6AmCTH8RSRXGE1l7xhUHQWdkyGTuJelhBeFc6LXNg==$MtILQ096Q07sUNnKRGuIT6A3wPl5uilaaPgDQkc2LJ8="),
    (COMPOSED, "{scrypt@SpringSecurity_v5_8}$a0203$CZmht3y4M81+jhHgJPHxcw==$n38ZTlyCd3De1V0fWeNKqvKqX2KGAHRTu2m+Tz3IHs0="),
    // Made by Werkzeug 3.1.9, and by passlib. The last has OpenLDAP's label added.
    (COMPOSED, "scrypt:16:8:2$gs0qQg9O2YCOtXdq$35d123a90df5ed97ec1249929433615143ac1f688f9e0f0063b501bc5e4086be0d9769c7ed5a906ce30d227dcb4bf37467fa5f96d241348cfa1d67590bf53a69"),
    (COMPOSED, "pbkdf2:sha1:100$CA4jUNxBpK0vIrYf$69f088600ceb852246bd13d2371c37d41734006a"),
    (COMPOSED, "pbkdf2:sha256:100$DbnvpZM8BOyBfZOB$60f51785820d676f2b12264644ba187b920e5ca1b8693b17c0f3f46414a91b55"),
    (COMPOSED, "pbkdf2:sha512:100$jMvgFNqwBGBtIqoO$bf53440cc862c95a44f2caf07fac7fb4ee32abb46498b1e44130b843741b6b346f79b96493d3f9e5e68414ef3cbfde2639d69228d9b88368c0ef8e8b66ba94a4"),
    (COMPOSED, "$pbkdf2$100$ImSMEWIM4Zzzfg9hLCXE.A$WP6/trTqjSJfz.G1MksKVZEMSmE"),
    (COMPOSED, "$pbkdf2-sha256$100$6N0bI8RYi3Gu9d4bo5QyBg$0ZJTkb0/LE9.aVciexmatv70cEIdB6niYSC.HnUtF/E"),
    (COMPOSED, "$pbkdf2-sha512$100$zTmHMKaUsvY.x3iP0VpLCQ$kl8MA4PsQLhuaABY1KE2UF7fZ2uQMBDCrlpsjtt4FQmRVvDYbOYOMRuAysKaTxoyKxNh3RaXpiXEJzDqrIum0Q"),
    (COMPOSED, "{PBKDF2}100$rZXyfg.BMAbAWMtZi5GyNg$aaLTXEMYXnJRYLHmOvd9d.Lto/U"),
    (COMPOSED, "{PBKDF2-SHA256}100$kVLqnXOOce59L.W8996b0w$5r7tVzfgYe9gSCz8tXRjSRWXeoYAkUZn9oJyxp/Z/sM"),
    (COMPOSED, "{PBKDF2-SHA512}100$5tyb8x5jjBGitBaCcO49pw$UtRDCRK4l57T/BFdP/2IxLYoKP2YfxzMm/G/bURjI3r54ImDlCoR1yU4B1es.BS02jnNYFZQRI9LsnbxixWl6w"),
    (COMPOSED, "$scrypt$ln=4,r=8,p=1$Quh9r7X2HiOkVGrN+b93Tg$Ry4r6T/C7Q7fUsyeP1OcgotJasMI+ApltCK844v50u4"),
    (COMPOSED, "{CRYPT}$2b$04$Njd9JOtyUKHltqH60fIJ.OwPhuOEDs0rfX0I4Plf8P00AEDiNg2WG"),
    (COMPOSED, "$bcrypt-sha256$v=2,t=2b,r=4$n.C5RoLnsJ/5FYuQMkJn4u$4WjOs6.vDtxdX57/p/.V2.bd7hcs.hy"),
    (COMPOSED, "$bcrypt-sha256$2b,4$pUnWA4ZS99qkpvlETB.5oe$y5Nt8qsHyxWZZoCQEHqP8B1BG/D2fb6"),
    (COMPOSED, "{PKCS5S2}7t0bQ+hdyzlnLMV4z/l/79A1f4rnP09ReY5buAtDRZ03s0XXi8ZqcnN61Kn5kyu8"),
    (COMPOSED, "{ARGON2}$argon2id$v=19$m=64,t=2,p=1$RoiRUqp17h1jzBmj1PofIw$b0XORdzJry4BAKg7UENUv+Si54jiDwiEie63MF2bnYE"),
    // Made by WordPress's recipe, not by WordPress. The second is of the trimmed and escaped password.
    ("green kettle 42", "$wp$2y$05$nPBdSVk01lXgfy7tCI2DR.SaJWHgN96.kfc/m8TIm/HrZGNHTMFHa"),
    ("it's ", "$wp$2y$04$0/uIx58DNa6ZLFtZGsNLT.bsJ3kYTSMY.Ib6up./4uHbHXdUrU5p."),
];

#[tokio::test]
async fn each_spelling_signs_in_and_survives_an_export() {
    for (password, text) in SPELLINGS {
        let stored = admit(text).unwrap();
        assert!(verify(password, &stored).await, "{text}");
        assert_eq!(admit(exported(&stored)).unwrap(), stored);
        // Spring's PBKDF2 has no cheap form.
        if !text.starts_with("{pbkdf2") {
            assert_eq!(try_password(text, &"wrong".into()), Ok(false), "{text}");
        }
    }
}

#[test]
fn a_hash_of_better_auth_needs_its_option() {
    let hash = "abababababababababababababababab:c3afe3d61927ea30fb204df23bd78485eb383b314d06d0e\
        209e9a7eaec2adf35f42416735b82341af0de3ffc4a1269131b25aa7834b5b9dc671d88e121435fa4";
    assert!(admit(hash).unwrap_err().contains("--better-auth"));
    let rewritten = from_better_auth(hash).unwrap();
    for password in ["green kettle 42", "green kettle 4²"] {
        assert_eq!(try_password(&rewritten, &SecretString::from(password)), Ok(true));
    }
    assert_eq!(from_better_auth(&rewritten), None);
}

#[test]
fn a_hash_of_meteor_matches_only_if_it_is_marked() {
    let hash = "$2b$05$EUUGe3bQH45EZszqXx8qmebfLf1/PyldbHppLv8EHhIV43MjY6Puq";
    let password = SecretString::from("green kettle 42");
    assert_eq!(try_password(hash, &password), Ok(false));
    assert_eq!(try_password(&as_meteor(&as_meteor(hash)), &password), Ok(true));
}

/// The first hash of this password among the vectors, as it is stored.
fn stored(password: &str) -> String {
    admit(VECTORS.iter().find(|it| it.0 == password).unwrap().1).unwrap()
}

async fn verify(password: &str, stored: &str) -> bool {
    let hashing = Hashing::new(2);
    hashing.verify(ClientNetwork::PLATFORM, password.into(), Some(stored.into())).await.unwrap()
}

#[tokio::test]
async fn each_format_accepts_its_password_and_no_other() {
    for (password, text) in VECTORS {
        let stored = admit(text).unwrap();
        assert_eq!(stored, format!("imported:{text}"));
        assert_eq!(exported(&stored), *text);
        assert!(is_outdated(&stored), "{text}");
        assert!(verify(password, &stored).await, "{text}");
        // Each format also has a cheap vector.
        if ImportedHash::from_stored(&stored).unwrap().memory_kib() < 1_024 {
            assert!(!verify(&format!("x{password}"), &stored).await, "{text}");
        }
    }
}

#[tokio::test]
async fn a_password_is_also_tried_in_its_normal_form() {
    assert!(verify("Gru\u{308}\u{df}e\u{a0}1", &stored(COMPOSED)).await);
}

#[tokio::test]
async fn the_bounds_hold_at_sign_in() {
    // RFC 6070's first vector, whose salt has four bytes.
    let text = "$pbkdf2$i=1$c2FsdA$DGDID5YfDnHzqbUkr2ASBi/gN6Y";
    assert!(!verify("password", &format!("imported:{text}")).await);
}

#[test]
fn only_what_usher_makes_today_is_stored_without_the_prefix() {
    let own = random_hash().unwrap();
    assert_eq!(admit(&own).unwrap(), own);
    assert_eq!(exported(&own), own);
    for other in [
        own.replace("$argon2id$", "$argon2i$"),
        own.replace("$v=19$", "$v=16$"),
        own.replace("$v=19$", "$"),
        own.replace(",t=2,", ",t=3,"),
        format!("{own}AAAA"),
        format!("{own}="),
        format!("argon2{own}"),
    ] {
        assert_eq!(admit(&other).unwrap(), format!("imported:{other}"));
    }
}

/// A PHC string whose salt and key have these lengths.
fn phc(function: &str, salt: usize, key: usize) -> String {
    format!("${function}${}${}", STANDARD.encode(vec![7; salt]), STANDARD.encode(vec![7; key]))
}

/// A hash in ASP.NET's version 3, with this many bytes for salt and key.
fn asp_net(numbers: [u32; 3], rest: usize) -> String {
    STANDARD.encode([&[1], numbers.map(u32::to_be_bytes).as_flattened(), &vec![7; rest]].concat())
}

#[test]
fn each_bound_admits_its_last_value_and_refuses_the_next() {
    let usual = |function: &str| phc(function, 16, 32);
    let argon2 = |params: &str| usual(&format!("argon2id$v=19${params}"));
    let scrypt = |params: &str| usual(&format!("scrypt${params}"));
    let bcrypt = |cost: &str| format!("$2b${cost}${}", ".".repeat(53));
    let django = |name: &str, salt: usize, params: &str| {
        format!("{name}${}${params}{}", "s".repeat(salt), "A".repeat(43))
    };
    let mut cases = vec![
        (argon2("m=131072,t=1,p=1"), argon2("m=131073,t=1,p=1"), "memory"),
        (argon2("m=65536,t=16,p=1"), argon2("m=65536,t=17,p=1"), "cost"),
        (argon2("m=1024,t=1,p=64"), argon2("m=1024,t=1,p=65"), "cost"),
        (argon2("m=8,t=1,p=1"), argon2("m=8,t=0,p=1"), "malformed"),
        (bcrypt("15"), bcrypt("16"), "cost"),
        (bcrypt("04"), bcrypt("03"), "malformed"),
        (usual("pbkdf2-sha256$i=10000000"), usual("pbkdf2-sha256$i=10000001"), "cost"),
        (phc("pbkdf2$i=2500001", 16, 60), phc("pbkdf2$i=2500001", 16, 61), "cost"),
        (phc("pbkdf2-sha512$i=10000000", 16, 64), phc("pbkdf2-sha256$i=5000001", 16, 64), "cost"),
        (usual("pbkdf2$i=1"), usual("pbkdf2$i=0"), "malformed"),
        (usual("pbkdf2$i=1,l=32"), usual("pbkdf2$i=1,l=33"), "malformed"),
        (scrypt("ln=17,r=8,p=1"), scrypt("ln=17,r=9,p=1"), "memory"),
        (scrypt("ln=20,r=1,p=1"), scrypt("ln=4294967295,r=1,p=1"), "memory"),
        (scrypt("ln=17,r=8,p=4"), scrypt("ln=17,r=8,p=5"), "cost"),
        (scrypt("ln=1,r=32,p=1"), scrypt("ln=1,r=33,p=1"), "cost"),
        (scrypt("ln=1,r=1,p=64"), scrypt("ln=1,r=1,p=65"), "cost"),
        (scrypt("ln=1,r=1,p=1"), scrypt("ln=0,r=1,p=1"), "malformed"),
        (django("scrypt$16", 8, "8$1$"), django("scrypt$17", 8, "8$1$"), "malformed"),
        (django("pbkdf2_sha1$1", 8, ""), django("pbkdf2_sha1$1", 7, ""), "salt"),
        (django("pbkdf2_sha1$1", 454, ""), django("pbkdf2_sha1$1", 455, ""), "hash is too long"),
        (asp_net([1, 10_000_000, 16], 48), asp_net([1, 10_000_001, 16], 48), "cost"),
        (asp_net([1, 1, 16], 48), asp_net([1, 1, 15], 48), "salt"),
        (asp_net([1, 1, 16], 32), asp_net([1, 1, 16], 31), "key"),
        (asp_net([1, 1, 32], 48), asp_net([1, 1, u32::MAX], 48), "malformed"),
        (asp_net([2, 1, 16], 48), asp_net([3, 1, 16], 48), "unknown"),
        (STANDARD.encode([0; 49]), STANDARD.encode([0; 50]), "unknown"),
    ];
    for function in ["argon2d$v=19$m=8,t=1,p=1", "pbkdf2$i=1", "scrypt$ln=1,r=1,p=1"] {
        cases.push((phc(function, 8, 32), phc(function, 7, 32), "salt"));
        cases.push((phc(function, 8, 16), phc(function, 8, 15), "key"));
        cases.push((phc(function, 8, 64), phc(function, 8, 65), "key"));
    }
    let key = "0".repeat(64);
    let passlib = format!("$bcrypt-sha256$v=2,t=2b,r=#${}${}", ".".repeat(22), ".".repeat(31));
    for (pattern, last, next, reason) in [
        (format!("{{bcrypt}}{}", bcrypt("#")), "15", "16", "cost"),
        (format!("$wp{}", bcrypt("#")), "15", "16", "cost"),
        (format!("bcrypt_sha256${}", bcrypt("#")), "15", "16", "cost"),
        (passlib, "15", "16", "cost"),
        (format!("{{ARGON2}}{}", argon2("m=#,t=1,p=1")), "131072", "131073", "memory"),
        (format!("{{scrypt}}{}", usual("#")), "110801", "120801", "memory"),
        (format!("scrypt:#:8:1$saltsalt${key}"), "131072", "262144", "memory"),
        (format!("pbkdf2:sha256:#$saltsalt${key}"), "10000000", "10000001", "cost"),
        (usual("pbkdf2-sha256$#"), "10000000", "10000001", "cost"),
    ] {
        cases.push((pattern.replace('#', last), pattern.replace('#', next), reason));
    }
    for (last, next, reason) in cases {
        assert_eq!(admit(&last).err(), None, "{last}");
        assert!(admit(&next).is_err_and(|it| it.contains(reason)), "{next}: {:?}", admit(&next));
    }
}

#[test]
fn other_texts_are_refused_with_their_reason() {
    for (text, reason) in [
        ("5f4dcc3b5aa765d61d8327deb882cf99", "MD5"),
        ("md5$salt$67a1e09bb1f83f5007dc119c14d663aa", "MD5"),
        ("$1$salt$qJH7.N4xYta3aEG/dfqo/0", "MD5"),
        ("{SHA}W6ph5Mm5Pz8GgiULbPgzG37mj9g=", "plain SHA"),
        ("$P$BrQ/S7QYkDix0MRoxlLMa3EeVV8yXd.", "phpass"),
        ("{CRYPT}$6$salt$key", "SHA-crypt"),
        ("$y$j9T$salt$key", "yescrypt"),
        ("{noop}secret", "plain text"),
        ("{pbkdf2}0011", "custom parameters"),
        (&STANDARD.encode([7; 64]), "Firebase"),
        ("!Yx3Bq", "without a password"),
        ("", "unknown"),
        ("an old grey mare", "unknown"),
        ("$2x$05$CCCCCCCCCCCCCCCCCCCCC.E5YPO9kmyuRGyh0XouQYb4YMJKvyOeW", "unknown"),
        ("$2a$05$CCCCCCCCCCCCCCCCCCCCC.", "malformed"),
        ("pbkdf2_sha1$1$saltsalt\0$LNKNkvmnXgJ4TWgXk03Xb1LjBQI=", "malformed"),
        (&stored(COMPOSED), "unknown"),
        (&phc("argon2id$v=20$m=8,t=1,p=1", 16, 32), "malformed"),
        // The key for such a hash is not in the text.
        (&phc("argon2id$v=19$m=8,t=1,p=1,keyid=AAAA", 16, 32), "malformed"),
        (&phc("pbkdf2$i=1", 16, 0), "key"),
    ] {
        assert!(admit(text).is_err_and(|it| it.contains(reason)), "{text}: {:?}", admit(text));
    }
}

proptest! {
    #![proptest_config(ProptestConfig { failure_persistence: None, rng_seed: RngSeed::Fixed(1), cases: 2_000, ..ProptestConfig::default() })]

    #[test]
    fn no_text_panics(
        vector: Index,
        position: Index,
        removed in prop_oneof![0..4_usize, 0..200_usize],
        inserted in prop_oneof!["[$,=0-9A/é]{0,3}", "[0-9]{1,11}", ".{0,20}"],
    ) {
        let text = vector.get(&[VECTORS, SPELLINGS].concat()).1;
        let (start, end) = text.split_at(position.index(text.len()));
        let text = format!("{start}{inserted}{}", end.get(removed..).unwrap_or_default());
        if let Ok(stored) = admit(&text) {
            prop_assert_eq!(admit(exported(&stored)), Ok(stored.clone()));
            prop_assert!(ImportedHash::from_stored(&stored).unwrap().memory_kib() <= 128 * 1_024);
        }
    }
}

#[test]
fn the_count_has_the_condition_of_its_index() {
    let index = format!("users_imported_hashes ON users (id) WHERE {IS_IMPORTED};");
    assert!(include_str!("../../../migration/format_3.sql").contains(&index));
}

async fn an_imported_password_signs_in_and_is_renewed(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let import = async || {
        let hash = Expr::value(stored(COMPOSED));
        let update = user::Entity::update_many().col_expr(user::Column::PasswordHash, hash);
        update.exec(fixture.database.write()).await.unwrap();
    };
    let count = async || imported_hashes(&fixture.database).await.unwrap();
    assert_eq!(count().await, 0);
    import().await;
    assert_eq!(reason(fixture.sign_in(OWNER).await), "CREDENTIALS_INVALID");
    assert_eq!(count().await, 1);
    fixture.sign_in((OWNER.0, COMPOSED)).await.unwrap();
    assert_eq!(count().await, 0);
    let token = fixture.sign_in((OWNER.0, COMPOSED)).await.unwrap().tokens.unwrap().access_token;

    // A person who has signed in without the password may still have the imported hash.
    import().await;
    let request = ChangePasswordRequest {
        current_password: COMPOSED.to_owned(),
        new_password: "an old grey mare".to_owned(),
    };
    fixture.caller(&token).users().change_password(request).await.unwrap();
    assert_eq!(count().await, 0);
}
