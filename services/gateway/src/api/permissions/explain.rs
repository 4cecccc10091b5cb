use api::organisation::v1::{ExplainPermissionRequest, Grounds as ProtoGrounds, Missing};
use axum::{Json, extract::State};
use serde::Serialize;
use utoipa::ToSchema;

use crate::{
    api::openapi::{Field, Operation, words},
    http::{
        bearer::Bearer,
        clients::Gateway,
        input::{Query, ensure_valid, word_of},
        problem::Problem,
    },
};

/// The explanation of the result of a permission check.
#[derive(Serialize, ToSchema)]
pub(super) struct Explanation {
    allowed: bool,
    /// The role that gives the permission. If none does, the role that comes closest to it, which can also be
    /// one at an organisation below. It is `null` if there is no such role.
    grounds: Option<Grounds>,
    /// The reason why the closest role does not give the permission; `nothing` if it does.
    #[schema(schema_with = missing)]
    missing: &'static str,
}

/// A role of the user or service account, with the organisation of the membership.
///
/// The texts are empty if the caller may not read the members of that organisation.
#[derive(Serialize, ToSchema)]
pub(super) struct Grounds {
    /// The organisation of the membership.
    organisation_id: String,
    /// The number of levels from the organisation in the request up to this one. It is 0 if they are the
    /// same, and negative if this one is below.
    distance: i32,
    role: String,
}

const MISSING: [(&str, Missing); 8] = [
    ("nothing", Missing::Unspecified),
    ("membership", Missing::Membership),
    ("permission", Missing::Permission),
    ("suspended", Missing::Suspended),
    ("not_yet_valid", Missing::NotYetValid),
    ("expired", Missing::Expired),
    ("archived", Missing::Archived),
    ("below", Missing::Below),
];

fn missing() -> utoipa::openapi::Object {
    words(&MISSING)
}

/// `GET /api/permission-explanation?organisation_id=&permission=&subject_id=` → 200: explains why a user or
/// service account has or does not have a permission.
pub(super) async fn explain(
    State(gateway): State<Gateway>,
    bearer: Bearer,
    mut query: Query,
) -> Result<Json<Explanation>, Problem> {
    let request = ExplainPermissionRequest {
        subject_id: query.text("subject_id"),
        organisation_id: query.text("organisation_id"),
        permission: query.text("permission"),
    };
    ensure_valid([query.finish()])?;
    let mut permissions = gateway.permissions(bearer.into());
    let answer = permissions.explain_permission(request).await?.into_inner();
    let missing = word_of(answer.missing(), &MISSING);
    let grounds = answer.grounds.map(Grounds::from);
    Ok(Json(Explanation { allowed: answer.allowed, grounds, missing }))
}

impl From<ProtoGrounds> for Grounds {
    fn from(found: ProtoGrounds) -> Self {
        let ProtoGrounds { organisation_id, distance, role } = found;
        Self { organisation_id, distance, role }
    }
}

pub(super) fn about() -> Operation {
    Operation::new("Explain why a user or service account has or does not have a permission", 200)
        .query([
            Field::id("organisation_id", "The organisation.").required(),
            Field::text("permission", "The key of a permission, such as `members.read`.")
                .required(),
            Field::id("subject_id", "A user or service account; the caller if left out."),
        ])
        .answers::<Explanation>()
        .refuses(403, &["PERMISSION_MISSING", "SCOPE_MISSING"])
        .refuses(404, &["ORGANISATION_NOT_FOUND"])
}
