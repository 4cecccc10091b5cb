use db::DbErr;
use kernel::Fields;
use service::RequestKeyError;

use super::Error;
use crate::domain::rights::Denied;

impl From<RequestKeyError> for Error {
    fn from(error: RequestKeyError) -> Self {
        match error {
            RequestKeyError::Reused => Self::RequestIdReused,
            RequestKeyError::Database(error) => Self::Database(error),
        }
    }
}

impl From<Fields> for Error {
    fn from(fields: Fields) -> Self {
        Self::Invalid(fields)
    }
}

impl From<DbErr> for Error {
    fn from(error: DbErr) -> Self {
        Self::Database(error)
    }
}

impl From<Denied> for Error {
    fn from(denied: Denied) -> Self {
        Self::Denied(denied)
    }
}
