//! `usher login` and `usher logout`.

use std::time::{Duration, Instant};

use api::identity::v1::{
    DeviceLoginState, FinishDeviceLoginRequest, FinishDeviceLoginResponse, StartDeviceLoginRequest,
    StartDeviceLoginResponse, device_login_service_client::DeviceLoginServiceClient,
};
use tonic::{Code, transport::Channel};

use super::{
    Certificates, UsageError,
    output::{Out, plain},
    refusal::to_error,
    session_file::SessionFile,
};

/// Signs a person in with their browser, and stores the session for the other commands.
pub(crate) async fn login(
    identity: &str,
    certificates: &Certificates,
    out: Out<'_>,
) -> anyhow::Result<()> {
    let file = session_file(certificates)?;
    // If the session cannot be stored, the person should learn it before they approve.
    file.create()?;
    let mut client = DeviceLoginServiceClient::new(certificates.channel(identity)?);
    let request = StartDeviceLoginRequest { device_name: device_name() };
    let started = client.start_device_login(request).await.map_err(|it| to_error(&it))?;
    let started = started.into_inner();
    let (page, code) = (plain(&started.verification_url), plain(&started.user_code));
    writeln!(out, "Open this page in a browser, on any device, and enter the code:")?;
    writeln!(out)?;
    writeln!(out, "  Page   {page}")?;
    writeln!(out, "  Code   {code}")?;
    writeln!(out)?;
    writeln!(out, "Or open {page}?code={code}")?;
    out.flush()?;

    let FinishDeviceLoginResponse { tokens, user, .. } = wait(&mut client, &started).await?;
    // Nobody could sign out of an earlier session any more. If it cannot be ended, it expires.
    let _ = file.end().await;
    file.store(identity, tokens)?;
    let email = plain(&user.unwrap_or_default().email);
    writeln!(out)?;
    writeln!(out, "You are signed in as {email}. To sign out, run `usher logout`.")?;
    Ok(())
}

/// Ends the session of `usher login`.
pub(crate) async fn logout(certificates: &Certificates, out: Out<'_>) -> anyhow::Result<()> {
    match session_file(certificates)?.end().await? {
        true => writeln!(out, "You are signed out.")?,
        false => writeln!(out, "You were not signed in.")?,
    }
    Ok(())
}

/// Polls for the tokens (device flow) until the person has decided, or the code has expired.
async fn wait(
    client: &mut DeviceLoginServiceClient<Channel>,
    started: &StartDeviceLoginResponse,
) -> anyhow::Result<FinishDeviceLoginResponse> {
    let duration = |it: Option<prost_types::Duration>| {
        it.and_then(|it| Duration::try_from(it).ok()).unwrap_or_default()
    };
    let end = Instant::now() + duration(started.expires_in);
    let mut interval = duration(started.interval).max(Duration::from_secs(1));
    while Instant::now() < end {
        tokio::time::sleep(interval).await;
        let request = FinishDeviceLoginRequest { device_code: started.device_code.clone() };
        let answer = match client.finish_device_login(request).await {
            Ok(answer) => answer.into_inner(),
            // The service may be restarting.
            Err(status) if matches!(status.code(), Code::Unavailable | Code::DeadlineExceeded) => {
                continue;
            }
            Err(status) => return Err(to_error(&status)),
        };
        match answer.state() {
            DeviceLoginState::Approved => return Ok(answer),
            DeviceLoginState::Denied => anyhow::bail!("the sign-in was rejected in the browser"),
            DeviceLoginState::Expired => break,
            DeviceLoginState::SlowDown => interval += Duration::from_secs(5),
            DeviceLoginState::Pending | DeviceLoginState::Unspecified => {}
        }
    }
    anyhow::bail!("the code has expired: run `usher login` again")
}

fn session_file(certificates: &Certificates) -> anyhow::Result<SessionFile> {
    let variable = |name: &str| std::env::var(name).ok().filter(|it| !it.is_empty());
    let file = SessionFile::locate(variable, certificates);
    file.ok_or_else(|| {
        UsageError::new("cannot find a folder to store your session: set HOME").into()
    })
}

/// Returns the name by which people recognise this program among their sessions, such as `usher, build-7`.
fn device_name() -> String {
    let machine = rustix::system::uname();
    format!("usher, {}", machine.nodename().to_string_lossy())
}
