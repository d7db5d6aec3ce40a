// SPDX-License-Identifier: Apache-2.0

//! The build must refuse the marked lines, and no others.

use std::sync::atomic::{AtomicI64, Ordering::Relaxed};
use vtchain::prelude::*;

static VISITS: AtomicI64 = AtomicI64::new(0);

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

async fn notify() {}

#[derive(Storage)]
pub struct Shop {
    orders: Map<i64, Order>,
    archive: Map<i64, Order>,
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
        if let Some(inner) = &mut found { // lost
            inner.paid = true;
        }
        Event::Paid { id }; // lost
        Failure::NoOrder.because("none"); // lost
        notify(); // lost
        VISITS.fetch_add(1, Relaxed); // lost
        let mut result = self.load(id)?;
        result.paid = true; // lost
        Ok(result)
    }

    pub fn branches(&mut self, id: i64) -> Result<()> {
        let mut order = self.load(id)?;
        if id > 9 {
            order.total = 0; // lost
            return Ok(());
        }
        if id > 0 {
            order.total = 1; // lost
        } else {
            order.mark();
            self.save(id, &order);
        }
        Ok(())
    }

    pub fn remembers(&mut self, id: i64) -> Result<i64> {
        let mut order = self.load(id)?;
        let mut scratch = order.clone();
        scratch.total *= 2;
        let mut sum = self.revenue.get().unwrap_or(0);
        sum += scratch.total + r#"order.paid = "{"#.len() as i64 + '}' as i64;
        for line in &mut order.lines {
            *line = 0;
        }
        self.archive.set(&id, &order);
        let mut rest = self.orders.scan(9);
        sum += (&mut rest).count() as i64;
        let paid = self.paid(id)?;
        self.archive.set(&id, &paid);
        emit(Event::Paid { id });
        Ok(sum)
    }

    pub fn preview(&self, id: i64) -> Result<i64> {
        let mut order = self.load(id)?;
        order.total += VISITS.load(Relaxed);
        Ok(order.total)
    }
}

impl Shop {
    fn load(&self, id: i64) -> Result<Order> {
        Ok(self.orders.get(&id).ok_or(Failure::NoOrder)?)
    }

    fn paid(&mut self, id: i64) -> Result<Order> {
        let mut order = self.load(id)?;
        order.paid = true;
        Ok(order)
    }

    fn save(&mut self, id: i64, order: &Order) {
        self.orders.set(&id, order);
    }
}
