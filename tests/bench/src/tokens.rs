//! Measures the tokens that applications get, against a plain loop of signatures.

use std::{
    thread::available_parallelism,
    time::{Duration, Instant},
};

use anyhow::Result;
use aws_lc_rs::{
    rand::SystemRandom,
    rsa::KeySize,
    signature::{ECDSA_P256_SHA256_FIXED_SIGNING, EcdsaKeyPair, RSA_PKCS1_SHA256, RsaKeyPair},
};
use service::RawSettings;
use stories::Platform;
use tokio::task::JoinSet;

use crate::application::Application;

/// How long each rate is measured.
const PERIOD: Duration = Duration::from_secs(5);
/// The number of sign-ins whose tokens are refreshed at the same time.
const SESSIONS: usize = 64;

/// Compares both algorithms, and prints the report.
///
/// Each refresh reads and changes the sign-in in the database, asks the organisation service whether the
/// person still has access, and signs an ID token.
pub async fn measure() -> Result<()> {
    let platform = Platform::embedded_on_postgres(RawSettings::default(), None).await;
    let owner = platform.owner().await;
    let root = owner.create_organisation("ABC", None).await;
    let cores = available_parallelism()?.get();
    println!(
        "| algorithm | signatures a second, plain loop on {cores} cores | tokens a second | ratio |"
    );
    println!("|---|--:|--:|--:|");
    for algorithm in ["RS256", "ES256"] {
        let application = Application::create(&platform, &owner, &root, algorithm).await?;
        let plain = plain_signatures(algorithm, cores)?;
        let rate = refresh_all(&application, owner.token()).await?;
        println!("| {algorithm} | {plain:.0} | {rate:.0} | {:.2} |", rate / plain);
    }
    Ok(())
}

/// Signs a person in many times, and refreshes the tokens of all at once. Returns the refreshes a second.
async fn refresh_all(application: &Application, person: &str) -> Result<f64> {
    let mut tokens = Vec::new();
    for _ in 0..SESSIONS {
        tokens.push(application.sign_in(person).await?.refresh_token);
    }
    let begun = Instant::now();
    let mut refreshing = JoinSet::new();
    for mut token in tokens {
        let application = application.clone();
        refreshing.spawn(async move {
            let mut count = 0;
            while begun.elapsed() < PERIOD {
                token = application.exchange("refresh_token", "", &token).await?.refresh_token;
                count += 1;
            }
            anyhow::Ok(count)
        });
    }
    let counts: Result<Vec<i32>> = refreshing.join_all().await.into_iter().collect();
    Ok(f64::from(counts?.into_iter().sum::<i32>()) / begun.elapsed().as_secs_f64())
}

/// Signs a text as long as an ID token on all cores. Returns the number a second.
fn plain_signatures(algorithm: &str, cores: usize) -> Result<f64> {
    let random = SystemRandom::new();
    let rsa = RsaKeyPair::generate(KeySize::Rsa2048)?;
    let elliptic = EcdsaKeyPair::generate(&ECDSA_P256_SHA256_FIXED_SIGNING)?;
    let (text, begun) = ([b'a'; 500], Instant::now());
    let sign_until_late = || {
        let (mut count, mut signature) = (0, [0; 256]);
        while begun.elapsed() < PERIOD {
            match algorithm {
                "RS256" => rsa.sign(&RSA_PKCS1_SHA256, &random, &text, &mut signature)?,
                _ => drop(elliptic.sign(&random, &text)?),
            }
            count += 1;
        }
        anyhow::Ok(count)
    };
    let total: Result<i32> = std::thread::scope(|scope| {
        let threads: Vec<_> = (0..cores).map(|_| scope.spawn(sign_until_late)).collect();
        threads.into_iter().map(|thread| thread.join().expect("a count")).sum()
    });
    Ok(f64::from(total?) / begun.elapsed().as_secs_f64())
}
