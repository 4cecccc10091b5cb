//! A file connects a SAML provider, and renews its certificate.

use testkit::saml::{FIRST, SECOND, metadata};

use super::{Pipeline, embedded};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_file_connects_a_saml_provider_and_keeps_its_subject() {
    let platform = embedded().await;
    let file = |key, subject| {
        format!(
            "[directories.staff]
            display_name = 'Staff'
            protocol = 'saml'
            domains = ['staff.example']
            saml_subject_attribute = '{subject}'
            saml_metadata = '{}'",
            metadata(&[key])
        )
    };
    let pipeline = Pipeline::new(&platform, &file(SECOND, "user.id"));
    let id = pipeline.ids().await["directories.staff"].clone();
    let plan = pipeline.expect(0, &["--dry-run"]).await;
    assert!(
        plan.contains("renew saml_metadata, whose certificate's expiry date is 2020"),
        "{plan}"
    );

    pipeline.write(&file(FIRST, "user.id"));
    pipeline.expect(0, &[]).await;
    let stored = platform.owner().await.get(&format!("/api/directories/{id}")).await.expect(200);
    assert_eq!(
        [&stored["protocol"], &stored["saml_certificate_expires_on"]],
        ["saml", "2126-01-01"]
    );
    pipeline.write(&file(FIRST, "email"));
    let refusal = pipeline.expect(1, &[]).await;
    assert!(refusal.contains("staff.saml_subject_attribute"), "{refusal}");
}
