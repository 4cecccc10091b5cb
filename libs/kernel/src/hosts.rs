//! URLs with several hosts, such as `postgres://usher@a:5432,b:5432/usher`.

/// Hosts in one URL of the database, the broker or the cache.
const MAX_HOSTS: usize = 9;

/// Returns one URL for each host. Returns `None` if one of several hosts is empty, or if there are over nine.
///
/// A list of whole URLs is refused, too. A server would take the later ones for a name, and echo their passwords.
pub fn split_hosts(url: &str) -> Option<Vec<String>> {
    let Some((scheme, rest)) = url.split_once("://") else { return Some(vec![url.to_owned()]) };
    let (authority, path) = rest.split_at(rest.find(['/', '?', '#']).unwrap_or(rest.len()));
    if rest.split_once(',').is_some_and(|(_, later)| later.contains("://")) {
        return None;
    }
    let (login, hosts) = authority.split_at(authority.rfind('@').map_or(0, |at| at + 1));
    let hosts: Vec<_> = hosts.split(',').collect();
    let is_valid = hosts.len() == 1 || (hosts.len() <= MAX_HOSTS && !hosts.contains(&""));
    is_valid.then(|| hosts.iter().map(|host| format!("{scheme}://{login}{host}{path}")).collect())
}

#[cfg(test)]
mod tests {
    use proptest::{prelude::*, test_runner::RngSeed};

    use super::*;

    #[test]
    fn an_empty_host_a_tenth_host_and_a_list_of_urls_are_refused() {
        for wrong in [
            "amqp://u:p@a/v,amqp://u:p@b/v",
            "amqp://u:p@a,amqp://u:p@b",
            "amqp://a,/v",
            "amqp://u:p@,a",
            "amqp://a,b,c,d,e,f,g,h,i,j",
        ] {
            assert_eq!(split_hosts(wrong), None, "{wrong}");
        }
        for one in ["postgres:///usher?host=/run/postgresql", "memory:"] {
            assert_eq!(split_hosts(one), Some(vec![one.to_owned()]));
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..Default::default() })]

        #[test]
        fn each_host_keeps_the_login_and_the_path(
            login in "([a-z]{1,3}:[a-z,@%é]{0,5}@)?",
            hosts in prop::collection::vec(r"([a-z.]{1,5}|\[::1\])(:[0-9]{1,4})?", 1..=MAX_HOSTS),
            path in "([/?][a-z,@/=]{0,6})?",
        ) {
            let urls = hosts.iter().map(|host| format!("x://{login}{host}{path}")).collect();
            prop_assert_eq!(split_hosts(&format!("x://{login}{}{path}", hosts.join(","))), Some(urls));
        }
    }
}
