/// Returns `quick` in the main suite, and `full` in every other run.
///
/// Use it for a number that makes a test expensive: of rounds, inputs or connections. With `quick`, the test must
/// still fail without its guard.
pub fn size<T>(quick: T, full: T) -> T {
    if std::env::var_os("USHER_TEST_QUICK").is_some() { quick } else { full }
}
