// SPDX-License-Identifier: Apache-2.0

//! The build must refuse the marked lines, and no others. See check_effects.

use std::sync::atomic::{AtomicI64, Ordering::Relaxed};
use vtchain::prelude::*;

static FEES: [i64; 2] = [1, 2];
static VISITS: AtomicI64 = AtomicI64::new(0);
static mut LAST: i64 = 0;
thread_local!(static STEPS: std::cell::Cell<i64> = std::cell::Cell::new(0));

#[derive(Clone, Default, Value)]
pub struct Order {
    paid: bool,
    total: i64,
    lines: Vec<i64>,
}

impl Order {
    fn mark(&mut self) {
        self.paid = true;
    }
}

#[derive(Default, Value)]
pub struct Batch {
    orders: Vec<Order>,
}

async fn notify() {}

#[derive(Storage)]
pub struct Shop {
    orders: Map<i64, Order>,
    archive: Map<(i64, i64), Order>,
    batch: Cell<Batch>,
    ids: Cell<Vec<i64>>,
    revenue: Cell<i64>,
}

#[derive(Events)]
enum Event {
    Paid { id: i64 },
}

#[derive(Errors)]
enum Failure {
    NoOrder,
}

#[contract(events = Event, errors = Failure)]
impl Shop {
    pub fn forgets(&mut self, id: i64) -> Result<Order> {
        self.orders.get(&id).unwrap().paid = true; // lost
        self.orders.get(&id).unwrap().lines.push(1); // lost
        self.load(id)?.mark(); // lost
        let mut order = self.orders.get(&id).ok_or(Failure::NoOrder)?;
        order.paid = true; // lost
        self.revenue.set(&order.total);
        let mut ids: Vec<i64> = self.ids.get().unwrap_or_default();
        ids.push(id); // lost
        if let Some(mut found) = self.orders.get(&id) {
            found.mark(); // lost
        }
        match self.orders.get(&id) {
            Some(mut found) if id > 0 => found.total += 1, // lost
            _ => {}
        }
        for (_, mut each) in self.orders.scan(9).after(None) {
            each.lines[0] = 0; // lost
        }
        let mut found = self.orders.get(&id);
        found.as_mut().map(Order::mark); // lost
        let mut result = self.load(id)?;
        result.paid = true; // lost
        Ok(result)
    }

    pub fn forgets_in_a_list(&mut self, id: i64) {
        let mut due = vec![self.archive.get(&(id, id)).unwrap()];
        for order in due.iter_mut() {
            order.paid = true; // lost
        }
        due.iter_mut().for_each(|order| order.total = 2); // lost
    }

    pub fn drops(&mut self, id: i64) {
        Event::Paid { id }; // dropped
        Failure::NoOrder.because("none"); // dropped
        notify(); // dropped
    }

    pub fn changes_globals(&mut self, id: i64) {
        let fee = FEES[id as usize];
        VISITS.fetch_add(fee, Relaxed); // dropped
        unsafe { LAST = id }; // dropped
        STEPS.with(|steps| steps.set(id)); // dropped
    }

    pub fn changes_its_own(&mut self, id: i64) -> Result<i64> {
        let mut scratch = self.load(id)?.clone();
        scratch.total *= 2;
        scratch.mark();
        let mut fresh = Order {
            paid: true,
            total: 0,
            lines: self.ids.get().unwrap_or_default(),
        };
        fresh.lines.push(id);
        let mut ids = Vec::new();
        ids.push(id);
        let mut sum = self.revenue.get().unwrap_or(0);
        sum += self.orders.scan(9).count() as i64;
        ensure!(sum >= 0, Failure::NoOrder);
        emit(Event::Paid { id });
        Ok(sum)
    }

    pub fn stores(&mut self, id: i64) -> Result<()> {
        let mut order = self.load(id)?;
        order.mark();
        self.save(id, &order);
        Ok(())
    }

    pub fn stores_one_of_two(&mut self, id: i64) -> Result<()> {
        let (mut from, mut to) = (self.load(id)?, self.load(-id)?);
        from.total -= 1;
        to.total += 1; // lost
        self.orders.set(&id, &from);
        self.revenue.set(&to.total);
        Ok(())
    }

    pub fn changes_the_entry(&mut self, id: i64) -> Result<()> {
        self.orders.entry(id).or_default().total += self.load(-id)?.total;
        Ok(())
    }

    pub fn nests(&mut self, id: i64) -> Result<()> {
        let mut order = self.load(id)?;
        order.paid = true;
        self.batch.entry().or_default().orders.push(order);
        Ok(())
    }

    pub fn closes(&mut self, id: i64) {
        let mut order = self.orders.get(&id).unwrap();
        self.orders.remove(&id);
        order.total -= 1;
        self.revenue.set(&order.total);
    }

    #[internal]
    pub fn migrate_archive_v2(&mut self, id: i64, old: i64) -> Order {
        let mut order = self.orders.get(&id).unwrap();
        order.total = old;
        order
    }

    pub fn preview(&self, id: i64) -> Result<i64> {
        let mut order = self.load(id)?;
        order.total += VISITS.load(Relaxed);
        Ok(order.total)
    }

    fn load(&self, id: i64) -> Result<Order> {
        Ok(self.orders.get(&id).ok_or(Failure::NoOrder)?)
    }

    fn save(&mut self, id: i64, order: &Order) {
        self.orders.set(&id, order);
    }
}
