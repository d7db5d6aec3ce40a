// SPDX-License-Identifier: Apache-2.0

//! Runs a random program on a stored map and on a `BTreeMap`, and has the cases of
//! entries.test, which memory has no counterpart for.

use std::collections::BTreeMap;
use vtchain::{prelude::*, Index};

const KEYS: usize = 6;

#[derive(Clone, Default, Value)]
pub struct Inner {
    note: String,
    numbers: Vec<i32>,
}

#[derive(Clone, Default, Value)]
pub struct Row {
    rank: i32,
    inner: Inner,
}

#[derive(Default, Value)]
pub struct Seat {
    number: i32,
}

#[derive(Storage)]
pub struct Entries {
    rows: Map<i32, Row>,
    #[index(rows, rank)]
    by_rank: Index<i32, Row>,
    seats: Map<i32, Seat>,
    #[unique_index(seats, number)]
    by_number: Index<i32, Seat>,
}

#[derive(Errors)]
enum Failure {
    Differs,
    Refused,
}

struct Run {
    random: u32,
    seen: Vec<i32>,
}

impl Run {
    fn pick(&mut self, count: usize) -> i32 {
        self.random = self.random.wrapping_mul(1664525).wrapping_add(1013904223);
        ((self.random >> 16) as usize % count) as i32
    }

    fn see(&mut self, id: i32, row: &Row) {
        self.seen.extend([id, row.rank]);
        self.seen.extend(row.inner.note.bytes().map(i32::from));
        self.seen.extend(&row.inner.numbers);
    }

    fn change(&mut self, row: &mut Row) {
        match (self.pick(4), row.inner.numbers.first_mut()) {
            (0, _) => row.rank = self.pick(4),
            (1, _) => row.inner.note.push('"'),
            (2, Some(first)) => *first += 1,
            _ => row.inner.numbers.push(row.rank),
        }
    }
}

/// The operations whose spelling differs between storage and memory.
trait Rows {
    fn put(&mut self, id: i32, row: Row);
    fn listed(&self, by_rank: bool) -> Vec<(i32, Row)>;
    fn call_back(&mut self, id: i32) -> i32;
}

struct Memory {
    rows: BTreeMap<i32, Row>,
}

impl Rows for Memory {
    fn put(&mut self, id: i32, row: Row) {
        self.rows.insert(id, row);
    }

    fn listed(&self, by_rank: bool) -> Vec<(i32, Row)> {
        let mut rows: Vec<_> = self.rows.clone().into_iter().collect();
        rows.sort_by_key(|(_, row)| if by_rank { row.rank } else { 0 });
        rows
    }

    fn call_back(&mut self, id: i32) -> i32 {
        let row = self.rows.entry(id).or_default();
        row.rank += 1;
        row.rank
    }
}

impl Rows for Entries {
    fn put(&mut self, id: i32, row: Row) {
        self.rows.set(&id, &row);
    }

    fn listed(&self, by_rank: bool) -> Vec<(i32, Row)> {
        match by_rank {
            true => self.by_rank.scan(KEYS).collect(),
            false => self.rows.scan(KEYS).collect(),
        }
    }

    fn call_back(&mut self, id: i32) -> i32 {
        vtchain::call(context().this, "reenter", (id,)).unwrap()
    }
}

/// One round of the program, in the same words for both maps. It returns what it saw.
macro_rules! round {
    ($it:ident, $seed:expr, $round:expr, $($iter_mut:tt)+) => {{
        let (random, seen) = (($seed * 7919 + $round * 104729) as u32, Vec::new());
        let mut run = Run { random, seen };
        for step in 0..40 {
            let id = run.pick(KEYS);
            match if step == 0 { 0 } else { run.pick(10) } {
                0 => $it.listed(false).iter().for_each(|(id, row)| run.see(*id, row)),
                1 => $it.listed(true).iter().for_each(|(id, row)| run.see(*id, row)),
                2 => run.change(&mut $it.rows.entry(id).or_default()),
                3 => $it.rows.get_mut(&id).iter_mut().for_each(|row| run.change(row)),
                4 => $it.rows.get(&id).iter().for_each(|row| run.see(id, row)),
                5 => {
                    let entry = $it.rows.entry(id).and_modify(|row| run.change(row));
                    run.see(id, &entry.or_insert(Row::default()));
                }
                6 => {
                    let row = Row::clone(&$it.rows.entry(id).or_default());
                    $it.put(run.pick(KEYS), row);
                }
                7 => {
                    let mut rows: Vec<_> = $it.rows.$($iter_mut)+.map(|(_, row)| row).collect();
                    rows.iter_mut().rev().step_by(2).for_each(|row| run.change(row));
                }
                8 => {
                    $it.rows.remove(&id);
                }
                _ => run.seen.push($it.call_back(id)),
            }
        }
        run.seen
    }};
}

#[contract(errors = Failure)]
impl Entries {
    /// Memory does not last, so its map repeats the earlier rounds.
    pub fn play(&mut self, seed: i32, round: i32) -> Result<()> {
        let rows = BTreeMap::new();
        let (mut memory, mut expected) = (Memory { rows }, Vec::new());
        for earlier in 0..=round {
            expected = round!(memory, seed, earlier, iter_mut());
        }
        let seen = round!(self, seed, round, scan_mut(KEYS));
        ensure!(seen == expected, Failure::Differs, "{seen:?} {expected:?}");
        Ok(())
    }

    #[reentrant]
    pub fn reenter(&mut self, id: i32) -> i32 {
        let mut row = self.rows.entry(id).or_default();
        row.rank += 1;
        row.rank
    }

    pub fn seat(&mut self, id: i32, number: i32, succeeds: bool) -> Result<()> {
        self.seats.entry(id).or_default().number = number; // fails: duplicate
        ensure!(succeeds, Failure::Refused);
        Ok(())
    }

    pub fn hold(&mut self, during: String) {
        let mut seat = self.seats.get_mut(&1).unwrap(); // fails: held
        seat.number = 5;
        match during.as_str() {
            "index" => drop(self.by_number.get(&5)),
            "other" => drop(self.by_rank.get(&5)),
            "call" => vtchain::call(context().this, "reenter", (1,)).unwrap(),
            _ => std::mem::forget(seat),
        }
    }
}
