//! The sales of a rehearsal: each phase, and then the nights' own sales together.
//!
//! Everyone who has no tickets yet comes to the next sale, as far as its codes go. A sale opens when its crowd has
//! arrived, and ends when its seats are sold or its queue is empty.

use std::cell::Cell;
use std::collections::HashMap;
use std::time::{Duration, Instant};

use api_types::phases::PhaseChange;
use futures::future::try_join_all;
use tokio::time::sleep;

use super::Rehearsal;
use super::meter::Spent;
use super::opening::Opening;
use super::report::SaleResult;
use crate::bench::harness::{Error, Wait};
use crate::bench::on_sale::crowd::{Crowd, Manner};
use crate::bench::on_sale::room::{Kind, PAUSE, Room, TIMEOUT};

/// Enough to keep the cores or 128 connections to a mail server busy.
const CLIENTS: usize = 192;
const IDLE_TIME: Duration = Duration::from_secs(2);

/// The people without tickets, and the renewal tokens of those who are signed in.
struct People {
    numbers: Vec<u32>,
    sessions: HashMap<u32, Box<str>>,
}

pub async fn run(rehearsal: &Rehearsal<'_>) -> Result<Vec<SaleResult>, Error> {
    let (copy, plan) = (&rehearsal.copy, rehearsal.plan);
    let before = rehearsal.meter.read();
    sleep(IDLE_TIME).await;
    let idle = rehearsal.meter.since(before);
    let mut people = People {
        numbers: (0..plan.people).collect(),
        sessions: HashMap::new(),
    };
    let mut results = Vec::new();
    for (index, phase) in copy.phases.iter().enumerate() {
        let (codes, for_team) = copy.codes(plan, index).await?;
        if !for_team.is_empty() {
            let line = format!("Your codes for {}: {}", phase.name, for_team.join(" "));
            rehearsal.progress.print(&line);
        }
        let room = Room {
            kind: Kind::Phase,
            entrance: format!("/e/{}/tour", copy.nights[0]),
            verify_at_turn: phase.verify_at_turn,
            codes,
            ..rehearsal.room(&phase.phase_id)
        };
        let result = sell(rehearsal, &[room], Some(index), &mut people, idle).await?;
        let has_seats = !result.is_sold_out || phase.ceiling_percent < 100;
        results.push(result);
        // After a last phase without an end, the nights have no sale of their own.
        let is_last = index + 1 == copy.phases.len();
        if !has_seats || people.numbers.is_empty() || is_last && phase.ends_at.is_none() {
            return Ok(results);
        }
        let end = PhaseChange {
            // After `close`, the nights' own sale would wait for the planned end.
            action: Some("start_sale".to_owned()),
            ..PhaseChange::default()
        };
        copy.change_phase(index, &end).await?;
    }
    let nights = copy.nights.iter().zip(&plan.original.nights);
    let rooms = Vec::from_iter(nights.map(|(id, night)| Room {
        kind: night.queue.as_ref().map_or(Kind::WithoutQueue, |_| Kind::Event),
        verify_at_turn: night.queue.as_ref().is_some_and(|it| it.verify_at_turn),
        ..rehearsal.room(id)
    }));
    results.push(sell(rehearsal, &rooms, None, &mut people, idle).await?);
    Ok(results)
}

/// The people are divided evenly among the `rooms`.
async fn sell(
    rehearsal: &Rehearsal<'_>,
    rooms: &[Room<'_>],
    phase: Option<usize>,
    people: &mut People,
    idle: Spent,
) -> Result<SaleResult, Error> {
    let (meter, progress) = (&rehearsal.meter, &rehearsal.progress);
    let request = phase.map(|index| &rehearsal.plan.original.phases[index]);
    let name = request.map_or("General sale", |it| &it.name);
    let manner = Manner {
        clients: CLIENTS.div_ceil(rooms.len()),
        ..Manner::default()
    };
    let crowds = Vec::from_iter(rooms.iter().map(|room| Crowd::new(room, manner)));
    let is_first = rehearsal.opened_at.get().is_none();
    let lobby = if is_first { rehearsal.plan.lobby } else { Duration::ZERO };
    let opening = Opening {
        rehearsal,
        rooms,
        phase,
        earliest: Instant::now() + lobby,
    };
    let (expected, before) = (people.numbers.len(), meter.read());
    let arrivals = (0..).zip(&crowds).map(|(index, crowd)| {
        let mut numbers = Vec::from_iter(people.numbers.iter().copied().skip(index).step_by(rooms.len()));
        if request.is_some_and(|it| it.codes.is_some()) {
            numbers.truncate(rooms[index].codes.len());
        }
        let sessions = numbers.iter().filter_map(|it| people.sessions.remove_entry(it));
        crowd.sessions.replace(sessions.collect());
        crowd.arrive(numbers.into_iter())
    });
    let arrivals = Vec::from_iter(arrivals);
    let arrived = || crowds.iter().map(|it| it.waiting.borrow().len()).sum::<usize>();
    let joining = opening.after(|| arrived() as f64 / expected as f64, try_join_all(arrivals));
    let status = || format!("{name}: {} people have arrived", arrived());
    rehearsal.showing(status, joining).await?;
    let (arrivals, arrived) = (meter.since(before).above(idle), arrived() as u32);
    let queues = rooms.iter().zip(&crowds);
    let queues = queues.filter(|(room, _)| room.kind != Kind::WithoutQueue);
    let place = if queues.clone().next().is_some() {
        "wait"
    } else {
        "have signed in, and there is no waiting room"
    };
    let wait_s = opening.wait().as_secs();
    progress.print(&format!("{name}: {arrived} people {place}. It opens in {wait_s} s"));

    // Admission waits while a large crowd reads its positions, which real people do all at once.
    let rates = opening.open().await?;
    try_join_all(queues.clone().map(|(room, _)| await_draw(room))).await?;
    let before = meter.read();
    try_join_all(queues.map(|(_, crowd)| crowd.read_positions())).await?;
    let polls = meter.since(before).above(idle);
    if rates.iter().any(|(_, rate)| *rate == 0) {
        progress.print(&format!(
            "{name} has an admission rate of 0. Raise it on the copy's live page"
        ));
    }
    for (room, rate) in rates {
        opening.set_rate(room, rate).await?;
    }
    let opened_at = Instant::now();
    rehearsal.opened_at.update(|it| it.or(Some(opened_at)));
    progress.print(&format!("{name} is open"));
    let page_times = &rehearsal.copy.proxy.times_ms;
    page_times.borrow_mut().reset();

    let before = meter.read();
    let winners = request.and_then(|it| it.ballot.as_ref()).map(|it| it.winners);
    let turns = crowds.iter().map(async |crowd| {
        let mut queue = crowd.waiting.take();
        let losers = queue.split_off(queue.partition_point(|it| winners.is_none_or(|last| it.position < last)));
        let rest = crowd.take_turns(queue).await?;
        Ok::<_, Error>(rest.into_iter().chain(losers))
    });
    let total = |what: fn(&Room<'_>) -> u32| rooms.iter().map(what).sum::<u32>();
    let was_paused = Cell::new(false);
    let status = || {
        let (turns, errors) = (rehearsal.fans.turns.borrow().len(), rehearsal.fans.errors.get());
        let (holders, sold) = (total(|it| it.holders.get()), total(|it| it.paid.get()));
        let is_paused = rooms.iter().any(|it| it.is_paused.get());
        was_paused.update(|it| it || is_paused);
        let pause = if is_paused { ", paused" } else { "" };
        format!(
            "{name}{pause}: {turns} of {arrived} people have begun to choose, {holders} are paying, {sold} tickets are sold, {errors} errors"
        )
    };
    let rests = rehearsal.showing(&status, try_join_all(turns)).await?;
    rehearsal.showing(&status, rehearsal.await_ticket_emails()).await;
    let purchases = meter.since(before).above(idle);

    for person in rests.into_iter().flatten() {
        let session = person.renewal_token().map(|it| (person.number, it.into()));
        people.sessions.extend(session);
    }
    let mut buyers = Vec::from_iter(crowds.iter().flat_map(|it| it.buyers.take()));
    buyers.sort_unstable();
    people.numbers.retain(|it| buyers.binary_search(it).is_err());
    let last_paid = rooms.iter().filter_map(|it| it.last_paid.get()).max();
    let mut rate = None;
    for room in rooms.iter().filter(|it| it.kind != Kind::WithoutQueue) {
        *rate.get_or_insert(0) += room.document(0).await?.admit_per_minute;
    }
    let turns = rehearsal.fans.turns.take().into_iter();
    Ok(SaleResult {
        name: name.to_owned(),
        arrived,
        buyers: buyers.len() as u32,
        tickets: total(|it| it.paid.get()),
        is_sold_out: rooms.iter().all(|it| it.is_sold_out.get()),
        was_paused: was_paused.get(),
        seconds: (last_paid.unwrap_or_else(Instant::now) - opened_at).as_secs_f64(),
        turns: turns
            .map(|(at, behind)| ((at - opened_at).as_secs_f64(), behind))
            .collect(),
        admit_per_minute: rate,
        verifies_at_turn: rooms.iter().any(|it| it.verify_at_turn),
        page_ms: [0.5, 0.99].map(|it| page_times.borrow().value_at_quantile(it)),
        arrivals,
        polls,
        purchases,
    })
}

async fn await_draw(room: &Room<'_>) -> Result<(), Error> {
    let mut wait = Wait::new(TIMEOUT, PAUSE);
    // People use the first two nodes.
    for person in 0..2 {
        while !room.is_drawn(person).await? {
            room.refresh().await?;
            if room.is_paused.get() {
                wait = Wait::new(TIMEOUT, PAUSE);
            }
            wait.pause("the draw").await?;
        }
    }
    Ok(())
}

impl<'a> Rehearsal<'a> {
    fn room(&self, id: &str) -> Room<'a> {
        Room::new(self.mail, self.copy.proxy.clone(), self.fans.clone(), id)
    }
}
