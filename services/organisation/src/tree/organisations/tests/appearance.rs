//! The logo, the colour and the time zone of an organisation.

use api::organisation::v1::*;

use prost_types::FieldMask;
use testkit::TestInfra;
use tonic::Status;

use super::*;
use crate::testing::{TestService, reason, violations};

testkit::on_both_databases!(
    each_part_of_the_look_is_inherited_downwards_only,
    #[long_on_postgres]
    only_a_small_png_and_a_dark_colour_are_accepted,
    #[long_on_postgres]
    the_platform_has_a_name_and_a_branding_that_organisations_inherit,
);

fn png(width: u32) -> Vec<u8> {
    let mut file = Vec::new();
    let mut picture = png::Encoder::new(&mut file, width, 1).write_header().unwrap();
    picture.write_image_data(&vec![0; width as usize]).unwrap();
    picture.finish().unwrap();
    file
}

async fn set_logo(by: &Account, id: &str, png: Vec<u8>) -> Result<String, Status> {
    let request = UpdateLogoRequest { id: id.to_owned(), png, ..Default::default() };
    let changed = by.organisations().update_logo(request).await?.into_inner().organisation;
    Ok(changed.unwrap().appearance.unwrap().logo_id)
}

async fn preview_logo(by: &Account, id: &str, png: Vec<u8>) -> Result<Vec<u8>, Status> {
    let request = PreviewLogoRequest { id: id.to_owned(), png };
    Ok(by.organisations().preview_logo(request).await?.into_inner().png)
}

async fn set(by: &Account, id: &str, colour: &str, time_zone: &str) -> Result<(), Status> {
    let appearance = Appearance {
        colour: colour.to_owned(),
        time_zone: time_zone.to_owned(),
        ..Default::default()
    };
    let request = UpdateOrganisationRequest {
        organisation: Some(Organisation {
            id: id.to_owned(),
            appearance: Some(appearance),
            ..Default::default()
        }),
        update_mask: Some(FieldMask { paths: vec!["appearance".to_owned()] }),
        ..Default::default()
    };
    by.organisations().update_organisation(request).await.map(drop)
}

async fn each_part_of_the_look_is_inherited_downwards_only(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC Holdings").await;
    let school = fixture.organisation(&owner, "School", &root).await;
    let earlier = set_logo(&owner, &root, png(1)).await.unwrap();
    let logo_id = set_logo(&owner, &root, png(2)).await.unwrap();
    set(&owner, &root, "#004400", "Europe/Berlin").await.unwrap();
    set(&owner, &school, "#7A1F5C", "").await.unwrap();

    let below = get(&owner, &school).await.unwrap().effective_appearance.unwrap();
    let expected =
        Appearance { colour: "#7a1f5c".to_owned(), time_zone: "Europe/Berlin".to_owned(), logo_id };
    assert_eq!(below, expected);
    assert_eq!(get(&owner, &root).await.unwrap().effective_appearance.unwrap().colour, "#004400");
    let logo = async |id| owner.organisations().get_logo(GetLogoRequest { id }).await;
    assert_eq!(logo(below.logo_id).await.unwrap().into_inner().png, png(2));
    assert_eq!(reason(logo(earlier).await), "LOGO_NOT_FOUND");
}

async fn only_a_small_png_and_a_dark_colour_are_accepted(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (owner, root) = fixture.root("ABC Holdings").await;
    let heavy = [png(1), vec![0; 1_000_000]].concat();
    for wrong in [b"<svg onload='alert(1)'/>".to_vec(), png(2_001), png(500)[..45].to_vec(), heavy]
    {
        assert_eq!(violations(preview_logo(&owner, &root, wrong.clone()).await), ["png"]);
        assert_eq!(violations(set_logo(&owner, &root, wrong).await), ["png"]);
    }
    let jpeg = include_bytes!("logo.jpg").to_vec();
    assert!(preview_logo(&owner, &root, jpeg).await.unwrap().starts_with(b"\x89PNG"));
    let fields = ["organisation.appearance.colour", "organisation.appearance.time_zone"];
    assert_eq!(violations(set(&owner, &root, "#ffcc00", "Berlin").await), fields);
    let ada = fixture.member("ada@example.com", &root, &["user"]).await;
    assert_eq!(reason(preview_logo(&ada, &root, png(1)).await), "PERMISSION_MISSING");
    assert_eq!(reason(set_logo(&ada, &root, png(1)).await), "PERMISSION_MISSING");
}

async fn the_platform_has_a_name_and_a_branding_that_organisations_inherit(test_infra: TestInfra) {
    let fixture = TestService::set(test_infra).await;
    let (_, root) = fixture.root("ABC Holdings").await;
    let admin = fixture.member("ada@example.com", &root, &["admin"]).await;
    let platform = fixture.platform_owner().await;
    let top = kernel::Uuid::nil().to_string();
    let rename = UpdateOrganisationRequest {
        organisation: Some(Organisation {
            id: top.clone(),
            display_name: "Northfield ID".to_owned(),
            ..Default::default()
        }),
        update_mask: Some(FieldMask { paths: vec!["display_name".to_owned()] }),
        ..Default::default()
    };
    let refused = admin.organisations().update_organisation(rename.clone()).await;
    assert_eq!(reason(refused), "ORGANISATION_NOT_FOUND");
    assert_eq!(reason(set_logo(&admin, &top, png(1)).await), "ORGANISATION_NOT_FOUND");

    platform.organisations().update_organisation(rename).await.unwrap();
    let logo_id = set_logo(&platform, &top, include_bytes!("logo.jpg").to_vec()).await.unwrap();
    set(&platform, &top, "#004400", "Europe/London").await.unwrap();
    let expected =
        Appearance { colour: "#004400".to_owned(), time_zone: "Europe/London".to_owned(), logo_id };
    let unknown = kernel::Uuid::from_u128(9).to_string();
    for organisation_id in [String::new(), top, root.clone(), unknown] {
        let request = GetAppearanceRequest { organisation_id, ..Default::default() };
        let found = admin.organisations().get_appearance(request).await.unwrap().into_inner();
        assert_eq!(found.platform_name, "Northfield ID");
        assert_eq!(found.appearance.as_ref(), Some(&expected));
    }
    assert_eq!(get(&admin, &root).await.unwrap().effective_appearance, Some(expected));
}
