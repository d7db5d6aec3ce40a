// SPDX-License-Identifier: Apache-2.0

//! Version 1 of the contract in scenarios/book.test.

use vtchain::{prelude::*, Index, Scan};

#[derive(Value)]
pub struct Invoice {
    customer: String,
    due: i64,
    number: Option<String>,
}

#[derive(Value)]
pub struct Page {
    items: Vec<i32>,
    next: Option<String>,
}

#[derive(Storage)]
pub struct Book {
    invoices: Map<i32, Invoice>,
    #[index(invoices, customer, due)]
    by_customer: Index<i32, Invoice>,
    #[unique_index(invoices, number)]
    by_number: Index<i32, Invoice>,
}

fn ids(scan: Scan<i32, Invoice>, reverse: bool) -> Vec<i32> {
    let scan = if reverse { scan.reverse() } else { scan };
    scan.map(|(id, _)| id).collect()
}

#[contract]
impl Book {
    pub fn add(
        &mut self,
        id: i32,
        customer: String,
        due: i64,
        number: Option<String>,
    ) -> Result<()> {
        self.invoices.try_set(
            &id,
            &Invoice {
                customer,
                due,
                number,
            },
        )
    }

    pub fn remove(&mut self, id: i32) {
        self.invoices.remove(&id);
    }

    pub fn fill(&mut self, first: i32, count: i32) -> Result<()> {
        (first..first + count).try_for_each(|id| self.add(id, "bulk".into(), id.into(), None))
    }

    pub fn drain(&mut self) -> Vec<i32> {
        let mut ids = Vec::new();
        for (id, _) in self.invoices.scan(100).reverse() {
            ids.push(id);
            self.invoices.remove(&(id - 1));
        }
        ids
    }

    pub fn charge(&mut self, customer: String, fee: i64) -> Vec<i32> {
        let mut ids = Vec::new();
        for (id, _) in self.by_customer.scan(100).matching(&customer) {
            ids.push(id);
            self.invoices.get_mut(&id).unwrap().due += fee;
        }
        ids.extend(self.of_customer(customer, None, None, false));
        ids
    }

    /// Deletes the entry after each one, and adds one that the scan must reach.
    pub fn thin(&mut self) -> Result<Vec<i32>> {
        let mut ids = Vec::new();
        for (id, _) in self.invoices.scan(100) {
            ids.push(id);
            self.invoices.remove(&(id + 1));
            self.fill(9, 1)?;
        }
        Ok(ids)
    }

    pub fn due(&self, id: i32) -> i64 {
        self.invoices.get(&id).unwrap().due
    }

    pub fn between(&self, low: Option<i32>, high: Option<i32>, reverse: bool) -> Vec<i32> {
        ids(
            self.invoices.scan(100).from(low.as_ref()).to(high.as_ref()),
            reverse,
        )
    }

    pub fn of_customer(
        &self,
        customer: String,
        low: Option<i64>,
        high: Option<i64>,
        reverse: bool,
    ) -> Vec<i32> {
        let scan = self.by_customer.scan(100).matching(&customer);
        ids(scan.from(low.as_ref()).to(high.as_ref()), reverse)
    }

    pub fn numbered(&self, number: String) -> Option<i32> {
        self.by_number.get(&number).map(|(id, _)| id)
    }

    pub fn page(&self, size: i32, after: Option<String>) -> Page {
        let (entries, next) = self
            .invoices
            .scan(size as usize)
            .from(&0)
            .reverse()
            .page(after);
        let items = entries.into_iter().map(|(id, _)| id).collect();
        Page { items, next }
    }
}
