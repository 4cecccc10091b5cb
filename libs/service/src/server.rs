//! The gRPC, HTTP and management servers of a process, their middleware, and the main loop.

pub(crate) mod grpc_middleware;
pub(crate) mod http;
pub(crate) mod http_middleware;
pub(crate) mod in_process;
pub(crate) mod incoming;
pub(crate) mod management;
pub(crate) mod module;
pub(crate) mod reflection;
mod rpcs;
pub(crate) mod run;
mod second_process;
pub(crate) mod startup_checks;
pub(crate) mod status;
