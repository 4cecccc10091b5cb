//! The ports of the private servers.

use std::{
    net::{Ipv4Addr, TcpListener, UdpSocket},
    process,
};

use anyhow::{Context, Result};

/// The first port to try.
///
/// The operating system gives outgoing connections higher ports. So no connection takes a chosen port before
/// its server starts. The stories use lower ports for their processes.
const FIRST: u16 = 25_000;
/// The number of ports to try.
const COUNT: u16 = 7_000;
/// The distance between the first ports that two processes with neighbouring ids try.
const STRIDE: u32 = 20;

/// The ports of the servers. All of them were free when they were chosen.
pub struct Ports {
    pub postgres: u16,
    pub amqp: u16,
    pub amqps: u16,
    pub management: u16,
    pub distribution: u16,
    pub epmd: u16,
    pub redis: u16,
    pub rediss: u16,
    /// The UDP ports with the same numbers. They keep other tests from choosing the port of a killed server.
    _reservations: Vec<UdpSocket>,
}

impl Ports {
    /// Chooses eight different free ports.
    ///
    /// # Errors
    ///
    /// Fewer than eight ports are free.
    pub fn choose() -> Result<Self> {
        let start = (process::id().wrapping_mul(STRIDE) % u32::from(COUNT)) as u16;
        let (mut ports, reservations): (Vec<_>, _) = (0..COUNT)
            .map(|step| FIRST + (start + step) % COUNT)
            .filter_map(|port| {
                let reservation = UdpSocket::bind((Ipv4Addr::LOCALHOST, port)).ok()?;
                TcpListener::bind((Ipv4Addr::LOCALHOST, port)).ok().map(|_| (port, reservation))
            })
            .take(8)
            .unzip();
        let mut next = || ports.pop().context("no port is free");
        Ok(Self {
            postgres: next()?,
            amqp: next()?,
            amqps: next()?,
            management: next()?,
            distribution: next()?,
            epmd: next()?,
            redis: next()?,
            rediss: next()?,
            _reservations: reservations,
        })
    }
}
