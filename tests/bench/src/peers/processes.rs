//! The start, the CPU time and the memory of processes. It reads Linux's `/proc`.

use std::{fs, os::unix::process::parent_id, time::Duration};

use anyhow::{Context as _, Result};
use reqwest::Client;
use stories::Process;
use tokio::time::{interval, timeout};

/// The unit of times in `/proc`.
const TICK_MILLISECONDS: f64 = 10.0;

/// Waits until a process answers at this URL.
pub(super) async fn wait_for(process: &mut Process, http: &Client, url: &str) -> Result<()> {
    let ready = async {
        let mut ticks = interval(Duration::from_millis(50));
        while !http.get(url).send().await.is_ok_and(|it| it.status().is_success()) {
            process.expect_running();
            ticks.tick().await;
        }
    };
    timeout(Duration::from_secs(600), ready).await.with_context(|| format!("waiting for {url}"))
}

/// Waits for up to ten seconds until the machine is idle. Java goes on compiling after its turn.
pub(super) async fn wait_until_idle() -> Result<()> {
    let mut ticks = interval(Duration::from_millis(250));
    ticks.tick().await;
    for _ in 0..40 {
        let before = Usage::of(&[])?;
        ticks.tick().await;
        if Usage::of(&[])?.idle_since(&before) > 80.0 {
            break;
        }
    }
    Ok(())
}

/// Returns the servers that `cargo xtask` has started beside this process, with their process IDs.
pub(super) fn servers() -> Result<Vec<(&'static str, u32)>> {
    let siblings = Stat::all()?.into_iter().filter(|it| it.parent == parent_id());
    let servers = siblings.filter_map(|it| match it.command.as_str() {
        "postgres" => Some(("PostgreSQL", it.id)),
        "rabbitmq-server" | "beam.smp" => Some(("RabbitMQ", it.id)),
        "redis-server" => Some(("Redis", it.id)),
        _ => None,
    });
    Ok(servers.collect())
}

/// Returns the MiB of these processes and their descendants. As proportional set size, it counts shared pages once.
pub(super) fn memory(ids: &[u32]) -> Result<u64> {
    let all = Stat::all()?;
    let sizes = ids.iter().flat_map(|&id| family(&all, id)).filter_map(|process| {
        let text = fs::read_to_string(format!("/proc/{}/smaps_rollup", process.id)).ok()?;
        let size = text.lines().find_map(|line| line.strip_prefix("Pss:")?.strip_suffix("kB"))?;
        size.trim().parse::<u64>().ok()
    });
    Ok(sizes.sum::<u64>() / 1024)
}

/// The CPU time so far, in ticks.
pub(super) struct Usage {
    processes: Vec<(&'static str, f64)>,
    idle: f64,
    total: f64,
}

impl Usage {
    /// Reads the times of these processes with their descendants, of the benchmark itself, and of the machine.
    pub fn of(watched: &[(&'static str, u32)]) -> Result<Self> {
        let all = Stat::all()?;
        let ticks = |id| family(&all, id).iter().map(|it| it.ticks).sum::<f64>();
        let mut processes = Vec::from_iter(watched.iter().map(|&(name, id)| (name, ticks(id))));
        let own = Stat::read(std::process::id()).context("the times of this process")?;
        processes.push(("wrk and mail server", own.ticks));
        let machine = fs::read_to_string("/proc/stat")?;
        let states = machine.split_whitespace().skip(1).take(8).map(str::parse::<f64>);
        let states = states.collect::<Result<Vec<_>, _>>()?;
        // The two states are `idle` and `iowait`.
        Ok(Self { processes, idle: states[3] + states[4], total: states.iter().sum() })
    }

    /// Returns the machine's idle time in per cent.
    pub fn idle_since(&self, before: &Self) -> f64 {
        100.0 * (self.idle - before.idle) / (self.total - before.total)
    }

    /// Returns the milliseconds of each process for one call.
    pub fn per_call_since(&self, before: &Self, calls: usize) -> Vec<(&'static str, f64)> {
        let factor = TICK_MILLISECONDS / calls as f64;
        let pairs = self.processes.iter().zip(&before.processes);
        pairs.map(|(&(name, now), &(_, earlier))| (name, (now - earlier) * factor)).collect()
    }
}

/// Some fields of proc_pid_stat(5).
struct Stat {
    id: u32,
    parent: u32,
    command: String,
    /// The CPU time, with that of the children that have ended.
    ticks: f64,
}

impl Stat {
    fn all() -> Result<Vec<Self>> {
        let entries = fs::read_dir("/proc")?.flatten();
        Ok(entries.filter_map(|it| Self::read(it.file_name().to_str()?.parse().ok()?)).collect())
    }

    fn read(id: u32) -> Option<Self> {
        let text = fs::read_to_string(format!("/proc/{id}/stat")).ok()?;
        let (command, rest) = text.split_once('(')?.1.rsplit_once(')')?;
        let fields = Vec::from_iter(rest.split_whitespace());
        let ticks = fields.get(11..15)?.iter().filter_map(|it| it.parse::<f64>().ok()).sum();
        Some(Self { id, parent: fields[1].parse().ok()?, command: command.to_owned(), ticks })
    }
}

/// Returns a process and its descendants.
fn family(all: &[Stat], id: u32) -> Vec<&Stat> {
    let descendants = all.iter().filter(|it| it.parent == id).flat_map(|it| family(all, it.id));
    all.iter().filter(|it| it.id == id).chain(descendants).collect()
}
