// SPDX-License-Identifier: Apache-2.0

//! The build must refuse the marked lines, and no others. See check_effects.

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

macro_rules! save {
    ($shop:expr, $id:expr, $order:expr) => {
        $shop.orders.set(&$id, &$order)
    };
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
        if let Some(inner) = &mut found {
            inner.paid = true; // lost
        }
        Event::Paid { id }; // dropped
        Failure::NoOrder.because("none"); // dropped
        notify(); // dropped
        VISITS.fetch_add(1, Relaxed); // dropped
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

    pub fn debits(&mut self, from: i64, to: i64) -> Result<()> {
        let mut order = self.orders.get(&from).unwrap();
        let mut other = self.orders.get(&to).unwrap();
        order.total -= 1; // lost
        ensure!(order.total >= 0, Failure::NoOrder, "empty");
        other.total += 1;
        save!(self, to, other);
        Ok(())
    }

    pub fn paths(&mut self, id: i64) -> Result<()> {
        let mut order = self.load(id)?;
        order.total = 1;
        match id {
            0 => return Err(Failure::NoOrder.into()),
            1 if order.paid => panic!("paid"),
            _ => self.save(id, &order),
        }
        order.total = 2; // lost
        if id > 9 {
            self.save(id, &order);
        }
        let mut ids = self.ids.get().unwrap_or_default();
        if let Some(last) = ids.pop() {
            self.revenue.set(&last);
            self.ids.set(&ids);
        }
        Ok(())
    }

    pub fn shadows(&mut self, id: i64) {
        let mut other = Some(Order::default());
        let mut order = self.orders.get(&id).unwrap();
        order.total = 1;
        self.orders.set(&id, &order);
        other.iter_mut().for_each(|order| order.total = 2);
        if let Some(order) = other.as_mut() {
            order.total = 3;
        }
    }

    pub fn median(&mut self) {
        let mut ids = self.ids.get().unwrap();
        ids.sort(); // lost
        emit(Event::Paid { id: ids[ids.len() / 2] });
    }

    pub fn borrows(&mut self, id: i64) {
        let mut order = self.orders.get(&id).unwrap();
        order.total = 1;
        let Self { orders, .. } = self;
        orders.set(&id, &order);
        let map = &mut self.archive;
        let mut old = map.get(&id).unwrap();
        old.total = 1; // lost
    }

    pub fn collects(&mut self) {
        let mut changed = Vec::new();
        for (id, mut order) in self.orders.scan(9) {
            order.paid = true;
            changed.push((id, order));
        }
        for (id, order) in changed {
            self.orders.set(&id, &order);
        }
    }

    pub fn closes(&mut self, id: i64) {
        let mut order = self.orders.get(&id).unwrap();
        self.orders.remove(&id);
        order.total -= 1;
        self.revenue.set(&order.total);
    }

    pub fn creates(&mut self, id: i64) {
        let mut order = Order::default();
        order.total = 1;
        self.orders.set(&id, &order);
        order.paid = true; // lost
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
