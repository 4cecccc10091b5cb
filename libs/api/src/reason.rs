//! The reasons of errors, and their public spelling.

use std::fmt;

use crate::{identity, notification, organisation};

include!(concat!(env!("OUT_DIR"), "/reason.rs"));

impl fmt::Display for Reason {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.as_str())
    }
}

macro_rules! spell_without_prefix {
    ($service:ident) => {
        impl $service::v1::ErrorReason {
            /// Returns the public spelling, such as `ETAG_MISMATCH`.
            pub fn as_str(self) -> &'static str {
                self.as_str_name().trim_start_matches("ERROR_REASON_")
            }

            /// Returns the gRPC code, which the proto states in the reason's comment.
            pub fn code(self) -> tonic::Code {
                Reason::named(self.as_str()).code().unwrap_or(tonic::Code::Unknown)
            }
        }

        impl fmt::Display for $service::v1::ErrorReason {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str(self.as_str())
            }
        }
    };
}

spell_without_prefix!(identity);
spell_without_prefix!(notification);
spell_without_prefix!(organisation);
