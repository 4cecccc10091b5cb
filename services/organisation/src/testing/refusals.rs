use tonic::Status;
use tonic_types::StatusExt as _;

/// Returns the reason of a refusal, its code if it has no reason, or `OK` for an answer.
pub(crate) fn reason<T>(answer: Result<T, Status>) -> String {
    let Err(status) = answer else { return "OK".to_owned() };
    let info = status.get_details_error_info();
    info.map_or_else(|| format!("{:?}", status.code()), |info| info.reason)
}

/// Returns a value in the metadata of a refusal.
pub(crate) fn metadata<T>(answer: Result<T, Status>, key: &str) -> Option<String> {
    answer.err()?.get_details_error_info()?.metadata.remove(key)
}

/// Returns the fields that a refusal names.
pub(crate) fn violations<T>(answer: Result<T, Status>) -> Vec<String> {
    let Err(status) = answer else { return Vec::new() };
    let violations = status.get_details_bad_request().map(|request| request.field_violations);
    violations.unwrap_or_default().into_iter().map(|violation| violation.field).collect()
}
