//! Measures the speed of Usher, and the speed of the machine for comparison. `cargo xtask bench` starts it.

mod application;
mod checks;
mod delivery;
mod invitations;
mod limit;
mod list_request;
mod listings;
mod pace;
mod peers;
mod plain;
mod plans;
mod population;
mod report;
mod roots;
mod rounds;
mod scale;
mod scim;
mod sign_in;
mod test_service;
mod timing;
mod tokens;
mod user_import;

/// `cargo xtask` prints this text, too.
const HELP: &str = include_str!("../help.txt");

#[tokio::main]
async fn main() -> anyhow::Result<()> {
    testkit::run_as_in_production();
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let arguments: Vec<&str> = arguments.iter().map(String::as_str).collect();
    let members = match arguments.as_slice() {
        [] | ["scale"] => {
            roots::measure(10_000).await?;
            1_000_000
        }
        ["scale", "--roots", number] | ["--roots", number] => {
            return roots::measure(number.parse()?).await;
        }
        ["invitations"] => return invitations::measure().await,
        ["checks"] => return checks::measure().await,
        ["bare", address] => return checks::serve_bare(address).await,
        ["delivery"] => return delivery::measure().await,
        ["pace", options @ ..] => return pace::measure(options).await,
        ["sign-in"] => return sign_in::measure().await,
        ["tokens"] => return tokens::measure().await,
        ["import"] => return user_import::measure(100_000).await,
        ["import", "--people", number] => return user_import::measure(number.parse()?).await,
        ["scim"] => return scim::measure(10_000).await,
        ["scim", "--people", number] => return scim::measure(number.parse()?).await,
        ["peers", options @ ..] => return peers::measure(options).await,
        ["scale", "--members", number] | ["--members", number] => number.parse()?,
        _ => {
            print!("{HELP}");
            return Ok(());
        }
    };
    scale::measure(members).await
}
