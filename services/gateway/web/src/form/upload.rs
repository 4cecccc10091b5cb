use std::convert::Infallible;

use axum::{
    body::{Body, Bytes},
    extract::{FromRequest, FromRequestParts as _, Request},
    http::{header::CONTENT_TYPE, request::Parts},
    response::{IntoResponse as _, Response},
};
use base64::{Engine as _, prelude::BASE64_STANDARD};
use futures::{StreamExt as _, stream};
use multer::{Multipart, parse_boundary};
use service::Auth;

use super::Form;
use crate::{
    http::{clients::Gateway, csrf::require_own_site, problem::Problem},
    session::{Session, redirect_to_sign_in},
};

/// Size of a file that is uploaded on a page.
const MAX_FILE_BYTES: usize = 3 * 1_024 * 1_024;
/// The largest form: a file in Base64, and the other fields.
const FORM_BYTES: usize = MAX_FILE_BYTES / 3 * 4 + 64 * 1_024;
/// The part of a larger form that is read anyway, and discarded.
const DRAINED_BYTES: usize = 64 * 1_024 * 1_024;

/// The form of a signed-in person, with a file.
///
/// A page cannot fill a field for files. So a page that asks about a file resends it in the hidden fields
/// `file_name` and `file_base64`.
///
/// The sign-in page cannot keep a file. So if the session has ended, the person signs in, comes back to the
/// page and chooses the file again.
///
/// Errors: 403 for a form of another site, 400 for a damaged form.
pub struct Upload {
    pub person: Auth,
    pub form: Form,
    pub file_name: String,
    /// The bytes of the file. Empty if the person has chosen none. `None` if it is too large.
    pub content: Option<Vec<u8>>,
}

impl FromRequest<Gateway> for Upload {
    type Rejection = Response;

    async fn from_request(request: Request, at: &Gateway) -> Result<Self, Response> {
        let (mut parts, body) = request.into_parts();
        let sender = find_sender(&mut parts, at).await;
        // Browsers show an error of their own if the answer comes before they have sent everything. But only
        // the bytes of a signed-in person are kept, because many files at once would fill the memory.
        let most = if sender.is_ok() { FORM_BYTES } else { 0 };
        let body = read(body, most).await.map_err(Problem::into_response)?;
        let person = sender?;
        let form = Form::new(Vec::new());
        let file_name = String::new();
        let Some(body) = body else { return Ok(Self { person, form, file_name, content: None }) };
        let content_type = parts.headers.get(CONTENT_TYPE).and_then(|it| it.to_str().ok());
        let boundary = parse_boundary(content_type.unwrap_or_default());
        let form = async {
            let body = stream::once(async { Ok::<_, Infallible>(body) });
            parse(Multipart::new(body, boundary?)).await
        };
        let (pairs, mut file_name, mut content) =
            form.await.map_err(|_| damaged().into_response())?;
        let form = Form::new(pairs);
        if content.is_empty() {
            let decoded = BASE64_STANDARD.decode(form.text("file_base64"));
            content = decoded.map_err(|_| damaged().into_response())?;
            form.text("file_name").clone_into(&mut file_name);
        }
        let content = Some(content).filter(|content| content.len() <= MAX_FILE_BYTES);
        Ok(Self { person, form, file_name, content })
    }
}

/// Returns the signed-in person who has sent a form from a page of this site.
async fn find_sender(parts: &mut Parts, at: &Gateway) -> Result<Auth, Response> {
    require_own_site(&parts.headers, &at.public_url).map_err(Problem::into_response)?;
    let session = Session::from_request_parts(parts, at).await;
    let Session(person) = session.map_err(Problem::into_response)?;
    person.ok_or_else(|| redirect_to_sign_in(parts.uri.path()))
}

/// Reads a body to its end. `None` if it has more than `most` bytes.
async fn read(body: Body, most: usize) -> Result<Option<Bytes>, Problem> {
    let mut body = body.into_data_stream();
    let mut bytes = Vec::new();
    let mut count = 0;
    while let Some(chunk) = body.next().await {
        let chunk = chunk.map_err(|_| damaged())?;
        count += chunk.len();
        if count <= most {
            bytes.extend_from_slice(&chunk);
        } else if count > DRAINED_BYTES {
            break;
        } else {
            bytes = Vec::new();
        }
    }
    Ok((count <= most).then(|| bytes.into()))
}

/// Returns the text fields, and the name and the bytes of the file.
async fn parse(
    mut parts: Multipart<'_>,
) -> Result<(Vec<(String, String)>, String, Vec<u8>), multer::Error> {
    let mut pairs = Vec::new();
    let mut file_name = String::new();
    let mut content = Vec::new();
    while let Some(part) = parts.next_field().await? {
        let name = part.name().unwrap_or_default().to_owned();
        if let Some(given) = part.file_name() {
            given.clone_into(&mut file_name);
            content = part.bytes().await?.to_vec();
        } else {
            pairs.push((name, part.text().await?));
        }
    }
    Ok((pairs, file_name, content))
}

fn damaged() -> Problem {
    Problem::malformed("The form is damaged. Open the page again and fill it in once more.")
}
