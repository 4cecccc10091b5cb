//! The batch RPCs, in which the gateway passes on concurrent calls of applications.

use std::{collections::HashMap, time::Duration};

use futures::future::join_all;
use service::{Caller, batch};
use tokio::time::timeout;

use crate::error::Error;

/// Batches of one lookup in flight: as many as a gateway sends, so that a batch does not wait a second time.
pub(super) const CONCURRENT_BATCHES: usize = 4;
const NEEDED: &str = "sessions.forward";
/// Time that a batch waits for a request. Some need no organisation service, so it must not hold them up for long.
const SLOW_REQUEST_WAIT: Duration = Duration::from_secs(1);

/// Answers requests at once, so that they share their query and their call to the organisation service.
///
/// Returns each response by the index of its request. Refused and slow requests are left out. Needs the scope
/// `sessions.forward`.
pub(super) async fn answer_all<R, T, F: Future<Output = Result<T, Error>>>(
    caller: &Caller,
    requests: Vec<R>,
    answer: impl Fn(R) -> F,
) -> Result<HashMap<u32, T>, Error> {
    batch::require_at_most(&requests, batch::MAX_REQUESTS).map_err(Error::Invalid)?;
    caller.require_scope(NEEDED).map_err(Error::ScopeMissing)?;
    let outcomes =
        join_all(requests.into_iter().map(|it| timeout(SLOW_REQUEST_WAIT, answer(it)))).await;
    Ok((0..).zip(outcomes).filter_map(|(index, it)| Some((index, it.ok()?.ok()?))).collect())
}

#[cfg(test)]
mod tests {
    use std::future::pending;

    use service::CallerKind;

    use super::*;

    #[tokio::test(start_paused = true)]
    async fn a_request_that_hangs_is_left_out() {
        let kind = CallerKind::Service { scopes: vec![NEEDED.to_owned()] };
        let gateway = Caller::background(Default::default(), kind, Default::default());
        let answer = async |hangs| if hangs { pending().await } else { Ok(()) };
        let answers =
            timeout(SLOW_REQUEST_WAIT * 2, answer_all(&gateway, vec![true, false], answer));
        assert_eq!(answers.await.unwrap().ok(), Some([(1, ())].into()));
    }
}
