// SPDX-License-Identifier: Apache-2.0

//! Version 2 of the contract in scenarios/book.test.

use vtchain::{prelude::*, Index};

#[derive(Value)]
pub struct OldInvoice {
    customer: String,
    due: i64,
    number: Option<String>,
}

#[derive(Value)]
pub struct Invoice {
    customer: String,
    due: i64,
    number: Option<String>,
    currency: String,
}

#[derive(Storage)]
#[allow(dead_code)]
pub struct Book {
    invoices: Map<i32, Invoice>,
    #[index(invoices, customer, due)]
    by_customer: Index<i32, Invoice>,
    #[unique_index(invoices, number)]
    by_number: Index<i32, Invoice>,
    #[index(invoices, due)]
    by_due: Index<i32, Invoice>,
    total: Cell<i64>,
}

#[derive(Errors)]
enum Failure {
    Negative,
}

#[contract(errors = Failure)]
impl Book {
    #[internal]
    pub fn migrate_invoices_v2(&mut self, _id: i32, old: OldInvoice) -> Result<Option<Invoice>> {
        ensure!(old.due >= 0, Failure::Negative);
        let due = old.due * 100;
        self.total.set(&(self.total.get().unwrap_or(0) + due));
        Ok((due > 0).then(|| Invoice {
            customer: old.customer,
            due,
            number: old.number,
            currency: "CNY".into(),
        }))
    }

    pub fn due(&self, id: i32) -> i64 {
        self.invoices.get(&id).unwrap().due
    }

    pub fn largest(&self) -> i32 {
        self.by_due.scan(1).reverse().next().unwrap().0
    }
}
