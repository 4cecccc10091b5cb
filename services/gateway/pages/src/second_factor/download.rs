use axum::{
    extract::State,
    http::header::CONTENT_DISPOSITION,
    response::{IntoResponse, Response},
};
use gateway_web::{
    Form,
    http::{clients::Gateway, problem::Problem},
    translate_with,
};

/// `POST /second-factor/recovery-codes`: returns the recovery codes in the form as a text file.
///
/// The form brings them, because no service can tell them again, and a URL would stay in the browser's history.
///
/// Errors: 400 for anything but a short list of codes.
pub(super) async fn download(
    State(gateway): State<Gateway>,
    form: Form,
) -> Result<Response, Problem> {
    let codes = form.text("codes");
    let is_plain = codes.bytes().all(|b| b.is_ascii_alphanumeric() || b"- ".contains(&b));
    if !is_plain || !(1..=400).contains(&codes.len()) {
        return Err(Problem::malformed("The form has no recovery codes."));
    }
    let about = translate_with("recovery-codes-file", "site", &gateway.public_url);
    let file = format!("{about}\n\n{}\n", codes.replace(' ', "\n"));
    let headers = [(CONTENT_DISPOSITION, "attachment; filename=\"recovery-codes.txt\"")];
    Ok((headers, file).into_response())
}
