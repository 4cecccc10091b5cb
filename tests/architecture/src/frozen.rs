//! Rule: the SQL of a released format never changes. A database stores the SQL that created its tables, and a
//! program recognises them by it.

use std::{fmt::Write as _, fs, path::Path};

use aws_lc_rs::digest::{SHA256, digest};

/// The files with released SQL, and their SHA-256 hashes. Add the steps of a release when it is made.
const FROZEN: [(&str, &str); 34] = [
    (
        "libs/db/src/migration/shared.sql",
        "1b26bf33c5c16428bab18e0b701cd58389c81393f1f1649862bf59a4e4925dde",
    ),
    (
        "libs/db/src/migration/postgres.sql",
        "3be435c52edb726f3b91ff15efbe434b17769b22df19c94230876ff7ed2be46f",
    ),
    (
        "libs/db/src/migration/sqlite.sql",
        "ad38712e1d9409f1a295fc93250722037bdd4587a00953fd97ae6bf2b5529d46",
    ),
    (
        "services/identity/src/migration/tables.sql",
        "2b24843e54bf23e8489e8734c06b3996d98f99e2fbb851447ea64de3243ddedd",
    ),
    (
        "services/notification/src/migration/tables.sql",
        "c5a2e8e4e1d7611c54d48d598ec777a0db91b9160eceddb7cbf0237a1a8122b8",
    ),
    (
        "services/organisation/src/migration/tables.sql",
        "5052a962f0e95e4de8deac788b4998a851be6e0f73bc41cb4f48c02e5631128b",
    ),
    (
        "services/identity/src/migration/format_2.sql",
        "4d35e28a8a169b38000c5ad3c6db9524adf6181756a7ad544e4c1fabe3684b69",
    ),
    (
        "services/notification/src/migration/format_2.sql",
        "be733ec23928509684f504f234b24cbf7f066a3ac48b829f13cfd88fbc5c1b57",
    ),
    (
        "services/organisation/src/migration/format_2.sql",
        "5a5aa1704568b0d80ec69a6065c90ed330bbb7fad6fc5f35fc43053f48ac0af5",
    ),
    (
        "services/identity/src/migration/format_3.sql",
        "6e0d6830af676393ea6ffa60fe88c94c7a6a6f6d96133376f1fc466679baded9",
    ),
    (
        "services/organisation/src/migration/format_3.sql",
        "a6b3a73c9df8e10a576218fe5d79331d53b2d0278d205f73bbf22e7da167ea6a",
    ),
    (
        "services/organisation/src/migration/format_3_postgres.sql",
        "5d14c276d3d1b08e673da234875b65fd78460ef716e613edc300016a5c32665b",
    ),
    (
        "services/organisation/src/migration/format_3_sqlite.sql",
        "298167ee146378fedae9e92d1bd7b1fbaa21dcb4fdbc7f965b285a6f3207c062",
    ),
    (
        "libs/db/src/migration/format_4.sql",
        "450252511cbf771ac4192dbdb032d0dc66c0ea5fe2e7db04ea0fbd66a31de74e",
    ),
    (
        "libs/db/src/migration/format_4_postgres.sql",
        "4233abac6749a7527f8722bb3fe3ee7a241b818a525ea0b80ffdca88040ecd4f",
    ),
    (
        "services/identity/src/migration/format_4.sql",
        "76a69b19bf601f2c71d00f61bdfbc93a451c0494aab6aa2a65a97361fb287c71",
    ),
    (
        "services/notification/src/migration/format_4.sql",
        "bd19862e5af7825362793f41a70c002c94a068e7eacd677a0d62897113ed3157",
    ),
    (
        "services/organisation/src/migration/format_4.sql",
        "6bc20296f36dc989636dbbd7f8b59a7d59e59c7cee045b8fef585e689a726bee",
    ),
    (
        "services/organisation/src/migration/format_4_postgres.sql",
        "eb35c3bea20f337ceec42ccaabdc8d3cc9c4d9f1069e4ea38b7e966efa399bb4",
    ),
    (
        "libs/db/src/migration/format_5.sql",
        "d39ac9ac6c544efa7e78d389ef5620fca1a71b91113ea94642d927996dbbf84c",
    ),
    (
        "libs/db/src/migration/format_5_postgres.sql",
        "60b4816ecd18b0afba8039771ab85581d9b9b0873c832b16df3de1a7dc329715",
    ),
    (
        "services/identity/src/migration/format_5.sql",
        "be1f886330047fd2b5166e8930beda4da4fac8f5b66ed020275c705f92f3db9b",
    ),
    (
        "services/identity/src/migration/format_5_postgres.sql",
        "bef041a79407466c0d4892ef3b9a63eda3e56702ad71be0d39fdb46aaba989a2",
    ),
    (
        "services/identity/src/migration/format_5_sqlite.sql",
        "3dd56b87bb0db1f8489201e41684889a24d1e059ddbcbb457c9ccd9f5a7665be",
    ),
    (
        "services/organisation/src/migration/format_5.sql",
        "f5e810923617dcdcf8ad62ca45f0a17bce072cbf952e38c6d99462511ceea80a",
    ),
    (
        "services/organisation/src/migration/format_5_postgres.sql",
        "d18bad0195df398633366b147563a10f555b4956e65487805b0c8b56b6349cbc",
    ),
    (
        "services/organisation/src/migration/format_5_sqlite.sql",
        "6bbf8d841c323bec7642a757ee338607e2782c277801f6991a567063760d19ab",
    ),
    (
        "libs/db/src/migration/format_6.sql",
        "193dc66d74e179c453f7c9018b4b8e8b6ef5f0cd7148f7464e5f3cc3b501c125",
    ),
    (
        "libs/db/src/migration/format_6_postgres.sql",
        "59dfdc3e613e49a1f5ddae73ed8e37af854272bcbfa3b7764d6c5d09d9dccf6d",
    ),
    (
        "services/identity/src/migration/format_6.sql",
        "0eb8937693a72b76dc554e0e8f7883b2be7f5e7cb2e548f420a63344e0cc4dcc",
    ),
    (
        "services/identity/src/migration/format_6_postgres.sql",
        "f84ff1e0dd053f62f02c07c6b922f6b94f39a4bff1f9aaf4a1b077a1874274ca",
    ),
    (
        "services/identity/src/migration/format_6_sqlite.sql",
        "6d9553629648e3e3d923f6f596870e02a30f1f7c9920522880ea52685216ac1f",
    ),
    (
        "services/notification/src/migration/format_6.sql",
        "94b975977e9833554885e64bcbd14393343c1ddb50468c07fbc7176f814d81fc",
    ),
    (
        "services/organisation/src/migration/format_6.sql",
        "58b56932d2a7c0fdca95604949f653be4722f0e801ef7e800a7f665bfdc4fac8",
    ),
];

/// Returns the files with released SQL that have changed.
///
/// # Panics
///
/// A file cannot be read.
#[must_use]
pub fn changed(root: &Path) -> Vec<String> {
    let text = |path: &str| {
        fs::read(root.join(path)).unwrap_or_else(|error| panic!("{path} cannot be read: {error}"))
    };
    let changed = FROZEN.iter().filter(|(path, hash)| sha256(&text(path)) != *hash);
    changed.map(|(path, _)| format!("{path}: it has changed")).collect()
}

fn sha256(text: &[u8]) -> String {
    digest(&SHA256, text).as_ref().iter().fold(String::new(), |mut hash, byte| {
        let _ = write!(hash, "{byte:02x}");
        hash
    })
}
