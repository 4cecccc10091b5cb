//! The table that connects the RPCs of a service to its use cases.

/// Implements gRPC services from a table with one row for each RPC.
///
/// ```text
/// service::rpcs! {
///     for Identity;
///
///     UserService {
///         get_user => users::get::get;
///         #[public] enrol_user => users::enrol::enrol(Device::of(device));
///     }
/// }
/// ```
///
/// | Row | Calls |
/// |---|---|
/// | `method => use_case;` | `use_case(self, &caller, message)`, with [`Caller::of`](crate::Caller::of) |
/// | `#[public] method => use_case;` | `use_case(self, message)`. The RPC needs no access token |
/// | Either, with `use_case(f(field), …)` | It also passes `f(&request, &message.field)?`. With `f()`, it passes `f(&request)?` |
/// | `method => use_case, action, [callers];` | `use_case(self, &call, message)`. The callers are optional |
///
/// The last form is for a service with an audit log. That service defines `Call::new`, which admits the caller, and the
/// method `answer`, which records a refusal.
///
/// The macro also defines `routes` and `PUBLIC`, for the [`Module`](crate::Module). `Service(bytes) { … }` accepts
/// requests of that size even if the general limit is lower.
#[macro_export]
macro_rules! rpcs {
    (for $state:ty; $($service:ident $(($bytes:expr))? {$(
        $(#[$public:ident])? $method:ident => $($use_case:ident)::+ $(($($arguments:tt)+))?
        $(, $action:expr $(, [$($caller:expr),+])?)?;
    )+})+) => {
        $(impl api::rpcs::$service::Service for $state {$(
            async fn $method(
                &self,
                request: tonic::Request<api::rpcs::$service::$method::Request>,
            ) -> Result<tonic::Response<api::rpcs::$service::$method::Response>, tonic::Status> {
                $crate::rpcs!(
                    @call self, request, $($use_case)::+, $($public)? ($($($arguments)+)?)
                    $($service::$method, $action, [$($($caller),+)?])?
                )
            }
        )+})+

        /// The paths of the RPCs that need no access token.
        pub(crate) const PUBLIC: &[&str] = &[$($($($crate::rpcs!(@$public $service::$method),)?)+)+];

        /// Returns the gRPC services. `limit` is the size of the largest request, in bytes, after decompression.
        pub(crate) fn routes(
            state: impl Into<std::sync::Arc<$state>>,
            limit: usize,
        ) -> tonic::service::Routes {
            let state = state.into();
            tonic::service::Routes::default()$(.add_service(
                api::rpcs::$service::Server::from_arc(state.clone())
                    .accept_compressed(tonic::codec::CompressionEncoding::Gzip)
                    .max_decoding_message_size(limit$(.max($bytes))?),
            ))+
        }
    };
    (@public $service:ident::$method:ident) => { api::rpcs::$service::$method::PATH };
    (@call $self:ident, $request:ident, $use_case:path, ($($($f:ident)::+($($field:ident)?)),*)) => {{
        let caller = $crate::Caller::of(&$request)?;
        let outcome = $use_case(
            $self,
            &caller,
            $($($f)::+(&$request $(, &$request.get_ref().$field)?)?,)*
            $request.into_inner(),
        );
        Ok(tonic::Response::new(outcome.await?))
    }};
    (@call $self:ident, $request:ident, $use_case:path, public ($($($f:ident)::+($($field:ident)?)),*)) => {{
        let outcome = $use_case(
            $self,
            $($($f)::+(&$request $(, &$request.get_ref().$field)?)?,)*
            $request.into_inner(),
        );
        Ok(tonic::Response::new(outcome.await?))
    }};
    (@call $self:ident, $request:ident, $use_case:path, () $service:ident::$method:ident, $action:expr, $callers:expr) => {{
        use api::rpcs::$service::$method as rpc;
        let (metadata, extensions, message) = $request.into_parts();
        let head = tonic::Request::from_parts(metadata, extensions, ());
        let call = Call::new(head, $action, &$callers, rpc::identify(&message))?;
        let outcome = $use_case($self, &call, message).await;
        $self.answer(&call, outcome, rpc::replay).await
    }};
}
