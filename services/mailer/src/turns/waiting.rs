//! The emails that wait in one mailer, and the order of their tenants (round robin).

use std::{collections::HashMap, time::Duration};

use kernel::Time;
use tokio::time::Instant;

use super::Waiter;
use crate::{
    priority::{Class, Flow},
    send_rate::Demand,
};

/// The number of turns after which a flow's last turn may be forgotten. It exceeds the number of waiting emails.
const REMEMBERED_TURNS: usize = 2_048;

/// The emails of one queue that a mailer holds.
#[derive(Clone, Copy)]
pub(crate) struct Capacity {
    /// The emails that are sent at once.
    pub slots: u16,
    /// The further emails that wait for their turn.
    pub waiting: u16,
}

pub(super) struct WaitingMails {
    capacities: Vec<Capacity>,
    /// The slots in use, for each queue.
    busy: Vec<u16>,
    /// True for each queue in which only bulk emails wait.
    only_bulk: Vec<bool>,
    /// In the order of their arrival.
    waiters: Vec<Waiter>,
    /// The number and the time of each flow's last turn.
    last_turns: HashMap<Flow, (usize, Instant)>,
    turns: usize,
}

impl WaitingMails {
    pub(super) fn new(capacities: &[Capacity]) -> Self {
        Self {
            capacities: capacities.to_vec(),
            busy: vec![0; capacities.len()],
            only_bulk: vec![true; capacities.len()],
            waiters: Vec::new(),
            last_turns: HashMap::new(),
            turns: 0,
        }
    }

    /// Adds an email. If too many of its queue wait, the last ones of the longest flow return to the broker.
    ///
    /// So the queue keeps moving, and an SMS or another tenant's email gets past a flood. That is only done if the
    /// remaining emails fill much of `shortest_deferral`, because of the send rate or of a slow mail server. Otherwise
    /// the mailer would run out of work.
    pub(super) fn add(&mut self, waiter: Waiter, interval: Duration, shortest_deferral: Duration) {
        let queue = waiter.queue;
        let waiting = self.capacities[queue].waiting;
        self.waiters.push(waiter);
        let of_queue = || self.waiters.iter().filter(|it| it.queue == queue);
        let longest_wait = of_queue().next().map(|it| it.arrived_at.elapsed()).unwrap_or_default();
        let pause = longest_wait.max(interval * u32::from(waiting));
        if pause * 2 < shortest_deferral {
            return;
        }
        // With all slots busy and all places taken, the broker would deliver nothing more.
        let places = waiting - self.busy[queue].min(waiting / 4);
        for _ in usize::from(places)..of_queue().count() {
            self.defer_last(queue, pause);
        }
    }

    fn defer_last(&mut self, queue: usize, pause: Duration) {
        let of_queue = self.waiters.iter().enumerate().filter(|(_, it)| it.queue == queue);
        let mut lengths = HashMap::<_, usize>::new();
        for (_, waiter) in of_queue.clone() {
            *lengths.entry(&waiter.flow).or_default() += 1;
        }
        let last =
            of_queue.max_by_key(|(_, it)| (lengths[&it.flow], it.flow.class as u8, it.place));
        if let Some(index) = last.map(|(index, _)| index) {
            let _ = self.waiters.remove(index).answer.send(Err(pause));
        }
    }

    /// Returns the demand of each class, and how many emails could begin in all.
    ///
    /// A tenant is new if it had no turn within `recent`.
    pub(super) fn demand(&mut self, recent: Duration) -> ([Demand; 3], usize) {
        self.waiters.retain(|it| !it.answer.is_closed());
        self.only_bulk.fill(true);
        for waiter in &self.waiters {
            self.only_bulk[waiter.queue] &= waiter.flow.class == Class::Bulk;
        }
        let mut demand = [Demand::default(); 3];
        let mut busy_by_class = Class::ALL.map(|_| self.busy.clone());
        let mut busy = self.busy.clone();
        let mut total = 0;
        for waiter in self.waiters.iter().filter(|it| self.has_slot(it, &self.busy)) {
            let class = waiter.flow.class as usize;
            demand[class].has_new_tenant = demand[class].has_new_tenant
                || self.last_turns.get(&waiter.flow).is_none_or(|(_, at)| at.elapsed() >= recent);
            if self.has_slot(waiter, &busy_by_class[class]) {
                busy_by_class[class][waiter.queue] += 1;
                demand[class].count += 1;
            }
            if self.has_slot(waiter, &busy) {
                busy[waiter.queue] += 1;
                total += 1;
            }
        }
        (demand, total)
    }

    /// Takes the next email of a class, and a slot for it. It is the first of the flow whose last turn is longest ago.
    pub(super) fn take(&mut self, class: Class) -> Option<Waiter> {
        let last_turn = |flow: &Flow| self.last_turns.get(flow).map(|(number, _)| *number);
        let waiters = self.waiters.iter().enumerate();
        let (index, _) = waiters
            .filter(|(_, it)| it.flow.class == class && self.has_slot(it, &self.busy))
            .min_by_key(|(_, it)| (last_turn(&it.flow), it.place))?;
        let waiter = self.waiters.remove(index);
        self.busy[waiter.queue] += 1;
        self.turns += 1;
        self.last_turns.insert(waiter.flow.clone(), (self.turns, Instant::now()));
        if self.last_turns.len() > 2 * REMEMBERED_TURNS {
            self.last_turns.retain(|_, (number, _)| self.turns - *number < REMEMBERED_TURNS);
        }
        Some(waiter)
    }

    pub(super) fn free_slot(&mut self, queue: usize) {
        self.busy[queue] -= 1;
    }

    pub(super) fn count(&self, class: Class) -> usize {
        self.waiters.iter().filter(|it| it.flow.class == class).count()
    }

    pub(super) fn oldest_event(&self) -> Option<Time> {
        self.waiters.iter().map(|it| it.event_time).min()
    }

    /// Bulk emails leave one of many slots free, so that a single one need not wait for a slow mail server. While
    /// other emails wait, that slot is of no use, and would keep bulk emails from their share.
    fn has_slot(&self, waiter: &Waiter, busy: &[u16]) -> bool {
        let slots = self.capacities[waiter.queue].slots;
        busy[waiter.queue] + u16::from(slots > 8 && self.only_bulk[waiter.queue]) < slots
    }
}
