use api::organisation::v1::{Membership, UpdateMembershipRequest};
use axum::{
    extract::{Path, State},
    response::{IntoResponse as _, Redirect, Response},
};
use gateway_web::{
    FormRejection, Submitted,
    http::{clients::Gateway, problem::Problem},
    page,
};
use prost_types::FieldMask;

use super::{Member, gone};
use crate::organisation::attributes::{AttributesField, explain};

/// `POST /organisations/{id}/members/{user_id}/attributes`: saves the attributes, and leads back to the member (303).
///
/// Errors: 422 with the page, the typed text and the reason.
pub(in crate::organisation) async fn set_attributes(
    State(gateway): State<Gateway>,
    Path(ids): Path<(String, String)>,
    Submitted { person, form }: Submitted,
) -> Result<Response, Problem> {
    let (organisation, user) = &ids;
    let attributes = AttributesField::read(&form);
    let save = async {
        let request = UpdateMembershipRequest {
            membership: Some(Membership {
                organisation_id: organisation.clone(),
                user_id: user.clone(),
                attributes: attributes.changes()?,
                etag: form.text("etag").to_owned(),
                ..Default::default()
            }),
            update_mask: Some(FieldMask { paths: vec!["attributes".to_owned()] }),
            ..Default::default()
        };
        let mut memberships = gateway.memberships(person.clone());
        memberships.update_membership(request).await.map_err(FormRejection::from)
    };
    let Err(rejection) = form.submit(save).await else {
        let member = format!("/organisations/{organisation}/members/{user}?saved=attributes");
        return Ok(Redirect::to(&member).into_response());
    };
    let content = match Member::read(&gateway, &person, &ids).await {
        Ok(content) => content,
        Err(problem) => return gone(organisation, problem),
    };
    let errors = explain(rejection, &content.member.attributes)?;
    Ok(page(errors.status(), Member { attributes, errors, ..content }))
}
