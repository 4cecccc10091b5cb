//! All connections between services and servers are encrypted, with certificates of an own authority.

use stories::{OWNER, PASSWORD, Platform, Process};
use testkit::{
    certificates::{FIRST, SECOND},
    eventually,
    servers::Servers,
};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "long, needs PostgreSQL, RabbitMQ, Redis: cargo xtask test --all"]
async fn services_get_new_certificates_while_they_run() {
    let [servers, services] = [(); 2].map(|()| tempfile::tempdir().expect("a folder"));
    let [_, _, server_authority] = FIRST.write(servers.path());
    let files = FIRST.write(services.path());
    let path = |file: &std::path::PathBuf| file.to_str().expect("a path").to_owned();
    let ([certificate, key, authority], server_authority) =
        (files.each_ref().map(path), path(&server_authority));
    let settings = [
        ("USHER_TLS_CERTIFICATE_FILE", &*certificate),
        ("USHER_TLS_KEY_FILE", &key),
        ("USHER_TLS_AUTHORITY_FILE", &authority),
        ("USHER_TLS_CLIENT_AUTHORITY_FILE", &authority),
        ("USHER_BUS_CA_FILE", &server_authority),
        ("USHER_CACHE_CA_FILE", &server_authority),
    ];
    let mut platform = Platform::on(&Servers::of_this_run(), &settings).await;
    let owner = platform.owner().await;
    let root = owner.create_organisation("ABC Holdings", None).await;
    owner.invite(&root, "ada@example.com", "user").await;
    platform.link_mailed_to("ada@example.com").await;

    // A command needs a certificate, too.
    let [identity, organisation] = platform.identity_and_organisation_urls();
    let list = format!("invitations list --organisation {root} --email {OWNER}");
    let list: Vec<_> = list.split(' ').collect();
    let mut environment = vec![
        ("USHER_IDENTITY_URL", &*identity),
        ("USHER_ORGANISATION_URL", &organisation),
        ("USHER_PASSWORD", PASSWORD),
        ("USHER_TLS_AUTHORITY_FILE", &authority),
    ];
    let refused = Process::run(&list, &environment, "").await;
    assert_eq!(refused.status.code(), Some(1), "{refused:?}");
    let why = String::from_utf8_lossy(&refused.stderr);
    assert!(why.contains("certificate"), "{why}");
    environment.extend(&settings[..2]);
    let listed = Process::run(&list, &environment, "").await;
    assert!(String::from_utf8_lossy(&listed.stdout).contains("ada@example.com"), "{listed:?}");

    SECOND.write(services.path());
    // Its connections are new, and so are their certificates.
    platform.process("identity").kill();
    platform.process("identity").start_again();
    platform.wait_until_ready().await;
    eventually("the gateway trusts the new certificate", async || {
        let answer = platform.anonymous().try_sign_in(OWNER, PASSWORD).await;
        (answer.status == 201).then_some(())
    })
    .await;
    owner.invite(&root, "eve@example.com", "user").await;
    platform.link_mailed_to("eve@example.com").await;
}
