//! Compares the relay with a plain publish loop, and the mailer with a plain mail sender.

use std::thread::available_parallelism;

use anyhow::{Context as _, Result, ensure};
use api::organisation::v1::{
    CreateInvitationRequest, Invitation, invitation_service_client::InvitationServiceClient,
};
use db::{Database, DatabaseUrl, outbox};
use futures::{
    StreamExt as _, TryStreamExt as _,
    stream::{self, FuturesUnordered},
};
use kernel::Clock;
use lapin::{
    Channel,
    options::{QueueDeclareOptions, QueuePurgeOptions},
    types::FieldTable,
};
use sea_orm::{ConnectionTrait as _, Statement};
use service::RawSettings;
use stories::Platform;
use testkit::proxy::{Mode, Proxy};
use testkit::{SmtpSink, servers, with_token};
use tokio::{task::JoinSet, time::Instant};

use crate::{
    plain::{self, PAYLOAD, QUEUE, Smtp},
    rounds::{compare, print_head, until},
};

/// The number of events in a round.
const EVENTS: usize = 50_000;
/// The number of events that may wait for a confirmation at the same time.
const WINDOW: usize = 500;
/// The number of mails that the mailer sends in a round.
const MAILS: usize = 5_000;
/// The number of connections of the plain sender. The mailer also sends up to 48 mails at the same time.
const CONNECTIONS: usize = 48;
/// The number of mails on each connection. Together they keep the plain sender busy for more than a second.
const MAILS_EACH: usize = 525;

/// Runs both comparisons, and prints a table.
pub async fn measure() -> Result<()> {
    print_head();
    relay().await?;
    mailer().await?;
    println!(
        "\nThe table shows the medians of all rounds, and the lowest and highest ratio of a round. \
         Everything shares {} cores: one process with the services, both clients and the mail server, and \
         the processes of PostgreSQL and RabbitMQ. The times do not include creating events and \
         invitations, or connecting the mailer.\n\n\
         The relay also claims and deletes each event in PostgreSQL, and adds the headers of a CloudEvent. \
         Its time is from the first events in the queue to the last. The time of the plain loop is from \
         the first publish to the last confirmation.\n\n\
         For each mail, the mailer calls three services, and claims and records the mail in PostgreSQL. Its \
         events go through the mail queue, a proxy and RabbitMQ. Its time is from the first arrival to the last, and \
         includes mails that were delayed for 5 s or more. The second row takes only the time from the 5th \
         to the 95th percentile of arrivals. The plain sender sends one finished mail {} times.",
        available_parallelism()?,
        CONNECTIONS * MAILS_EACH,
    );
    Ok(())
}

/// Starts a platform with this broker and mail server. Also returns the organisation service's database.
async fn platform(bus: &str, sink: &SmtpSink) -> Result<(Platform, Database)> {
    let mut raw = RawSettings::default();
    raw.set("bus_url", bus);
    raw.set("smtp_url", format!("smtp://{}", sink.address()));
    raw.set("relay_window", WINDOW);
    let platform = Platform::embedded_on_postgres(raw, None).await;
    let url = DatabaseUrl::parse(&platform.database_url())?;
    Ok((platform, Database::connect(&url, "organisation", 1).await?))
}

/// Compares the relay of the organisation service with a publish loop without a database.
async fn relay() -> Result<()> {
    let (broker, sink) = (servers::rabbitmq().await, SmtpSink::start().await);
    let bus = broker.url.clone();
    let (_platform, database) = platform(&bus, &sink).await?;
    let (_connection, channel) = plain::channel(&bus).await?;
    let row = format!("relay: {EVENTS} events, window {WINDOW}; plain: a publish loop");
    let ours = async |_| anyhow::Ok([relayed(&channel, &database).await?]);
    compare([row], 5, ours, async || published(&channel).await).await
}

/// Returns the number of events per second that the relay publishes from the outbox.
async fn relayed(channel: &Channel, database: &Database) -> Result<f64> {
    let clock = Clock::System;
    let event = |_| outbox::Event {
        id: clock.new_id(),
        routing_key: QUEUE.to_owned(),
        subject: clock.new_id(),
        payload: PAYLOAD.to_vec(),
        traceparent: None,
        at: clock.now(),
        must_arrive: true,
        queue: None,
        source: None,
        has_priority: false,
    };
    let tx = database.begin().await?;
    for _ in 0..EVENTS / 1_000 {
        outbox::insert(&tx, (0..1_000).map(event).collect(), &[]).await?;
    }
    tx.commit().await?;
    let in_queue = async || {
        let options = QueueDeclareOptions { passive: true, ..Default::default() };
        let declared = channel.queue_declare(QUEUE.into(), options, FieldTable::default()).await?;
        anyhow::Ok(usize::try_from(declared.message_count())?)
    };
    // The relay looks for these events only once a second. So the time starts with the first event.
    let (first, begun) = until(1, in_queue).await?;
    let (last, ended) = until(EVENTS, in_queue).await?;
    channel.queue_purge(QUEUE.into(), QueuePurgeOptions::default()).await?;
    Ok((last - first) as f64 / (ended - begun).as_secs_f64())
}

/// Returns the number of events per second of a loop that only publishes.
async fn published(channel: &Channel) -> Result<f64> {
    let begun = Instant::now();
    let mut confirms = FuturesUnordered::new();
    for _ in 0..EVENTS {
        if confirms.len() == WINDOW {
            confirms.next().await.context("a confirm")??;
        }
        confirms.push(plain::publish(channel).await?);
    }
    let _: Vec<_> = confirms.try_collect().await?;
    let took = begun.elapsed();
    channel.queue_purge(QUEUE.into(), QueuePurgeOptions::default()).await?;
    Ok(EVENTS as f64 / took.as_secs_f64())
}

/// Compares the mailer with a plain sender. All mails of a round wait when the mailer starts.
async fn mailer() -> Result<()> {
    let broker = servers::rabbitmq().await;
    let (proxy, bus) = Proxy::before(&broker.url).await;
    let sink = SmtpSink::start().await;
    let (platform, database) = platform(&bus, &sink).await?;
    let organisation = platform.owner().await.create_organisation("ABC Holdings", None).await;
    let count_recorded = async || {
        let count = "SELECT count(*) FROM invitations WHERE delivery_state = 'sent'";
        let count = Statement::from_string(database.read().get_database_backend(), count);
        let row = database.read().query_one_raw(count).await?.context("a count")?;
        anyhow::Ok(usize::try_from(row.try_get_by_index::<i64>(0)?)?)
    };
    let ours = async |round: usize| {
        proxy.set(Mode::Close);
        invite(&platform, &organisation, round).await?;
        proxy.set(Mode::Pass);
        until(round * MAILS, async || Ok(sink.taken())).await?;
        // Wait until the organisation service knows all states. Then nothing else runs during the plain
        // sender.
        until(round * MAILS, count_recorded).await?;
        let mut arrivals: Vec<_> = sink.arrivals().into_values().collect();
        arrivals.sort_unstable();
        let arrivals = &arrivals[(round - 1) * MAILS..];
        let between = |from: usize, to: usize| {
            (to - from) as f64 / (arrivals[to] - arrivals[from]).as_secs_f64()
        };
        anyhow::Ok([between(0, MAILS - 1), between(MAILS / 20, MAILS * 19 / 20)])
    };
    let all = format!("mailer: all of {MAILS} mails; plain: {CONNECTIONS} SMTP connections");
    let middle = "mailer: the middle 90 % of these mails; plain: the same".to_owned();
    // The mailer goes first in the first round, so there is a mail to copy.
    let plain = async || sent(&sink.mails()[0].raw).await;
    compare([all, middle], 3, ours, plain).await
}

/// Invites people at domains that have had no mail before, so that all rounds are equal.
async fn invite(platform: &Platform, organisation: &str, round: usize) -> Result<()> {
    // Sign in again, because a token is valid for only ten minutes.
    let owner = platform.owner().await;
    let client = InvitationServiceClient::new(platform.organisation());
    let inviting = stream::iter(0..MAILS).map(Ok).try_for_each_concurrent(32, async |number| {
        let request = CreateInvitationRequest {
            invitation: Some(Invitation {
                organisation_id: organisation.to_owned(),
                email: format!("p{number}@d{}.r{round}.example", number % 250),
                roles: vec!["user".to_owned()],
                ..Default::default()
            }),
            ..Default::default()
        };
        client.clone().create_invitation(with_token(owner.token(), request)).await.map(drop)
    });
    Ok(inviting.await?)
}

/// Returns the number of mails per second of a sender that sends the same mail again and again.
async fn sent(mail: &[u8]) -> Result<f64> {
    let sink = SmtpSink::start().await;
    let address = sink.address();
    let data = Smtp::data(mail);
    let begun = Instant::now();
    let mut senders = JoinSet::new();
    for _ in 0..CONNECTIONS {
        let data = data.clone();
        senders.spawn(async move {
            let mut smtp = Smtp::connect(address).await?;
            for _ in 0..MAILS_EACH {
                smtp.send(&data).await?;
            }
            anyhow::Ok(())
        });
    }
    while let Some(sent) = senders.join_next().await {
        sent??;
    }
    let took = begun.elapsed();
    ensure!(sink.taken() == CONNECTIONS * MAILS_EACH, "the plain sender lost mails");
    Ok(sink.taken() as f64 / took.as_secs_f64())
}
