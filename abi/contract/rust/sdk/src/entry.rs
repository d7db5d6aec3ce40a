// SPDX-License-Identifier: Apache-2.0

//! Mutable borrows of stored values.
//!
//! A borrow is a guard, not a plain `&mut`, because the SDK must know when it
//! ends: it may neither read nor replace a value behind a live reference.

use crate::error::{Error, Place};
use crate::host::{try_request, Operation};
use crate::json::Writer;
use crate::scan::note_write;
use crate::storage::get;
use crate::value::{Stored, Value};
use std::cell::RefCell;
use std::marker::PhantomData;
use std::ops::{Deref, DerefMut};
use std::panic::Location;

thread_local! {
    /// The storage and the place of each live `RefMut`.
    static BORROWS: RefCell<Vec<(&'static str, Place)>> = const { RefCell::new(Vec::new()) };
}

/// Fails the call if a value of this storage, or of any, is borrowed. The borrow
/// checker cannot see indexes, earlier scans, callees or a forgotten guard.
pub(crate) fn refuse_borrowed(storage: Option<&str>, event: &str) {
    BORROWS.with(|borrows| {
        for &(name, place) in borrows.borrow().iter() {
            if storage.is_none() || storage == Some(name) {
                let parts = [
                    "this entry is still borrowed when ",
                    event,
                    "; drop it first",
                ];
                Error::at(place, "UnstoredChange", parts.concat()).abort();
            }
        }
    });
}

/// A stored value that is borrowed for changing, like `std::cell::RefMut`.
/// Dropping it stores the value if that has changed.
pub struct RefMut<'a, V: Stored> {
    storage: &'static str,
    /// The start of a request, up to the end of the key.
    request: Writer,
    /// It is `None` only inside of an empty `Entry`.
    value: Option<V>,
    /// The text of the value in storage, from the first mutable access on.
    stored: Option<Writer>,
    place: Place,
    borrow: PhantomData<&'a mut V>,
}

impl<V: Stored> RefMut<'_, V> {
    pub(crate) fn new(name: &'static str, key: Writer, value: Option<V>, place: Place) -> Self {
        BORROWS.with(|borrows| borrows.borrow_mut().push((name, place)));
        RefMut {
            storage: name,
            request: key,
            value,
            stored: None,
            place,
            borrow: PhantomData,
        }
    }

    fn change(&mut self) -> &mut Option<V> {
        if self.stored.is_none() {
            self.value.write(self.stored.insert(Writer::default()));
        }
        &mut self.value
    }
}

impl<V: Stored> Deref for RefMut<'_, V> {
    type Target = V;

    fn deref(&self) -> &V {
        self.value.as_ref().expect("a value")
    }
}

impl<V: Stored> DerefMut for RefMut<'_, V> {
    fn deref_mut(&mut self) -> &mut V {
        self.change().as_mut().expect("a value")
    }
}

impl<V: Stored> Drop for RefMut<'_, V> {
    fn drop(&mut self) {
        BORROWS.with(|borrows| {
            let mut borrows = borrows.borrow_mut();
            let own = (self.storage, self.place);
            let position = borrows.iter().position(|&borrow| borrow == own);
            borrows.swap_remove(position.expect("a live borrow"));
        });
        if let Some(stored) = &self.stored {
            let mut request = std::mem::take(&mut self.request);
            let start = request.bytes.len();
            self.value.write(&mut request);
            if request.bytes[start..] != stored.bytes {
                note_write(self.storage);
                if let Err(error) = try_request(Operation::Put, request) {
                    Error::at(self.place, error.name(), error.message().into()).abort();
                }
            }
        }
    }
}

/// The place of one value, which may be empty, as in the standard maps.
pub struct Entry<'a, V: Stored>(RefMut<'a, V>);

impl<'a, V: Stored> Entry<'a, V> {
    #[track_caller]
    pub(crate) fn open(storage: &'static str, request: Writer) -> Self {
        let value = get(request.clone());
        Entry(RefMut::new(storage, request, value, Location::caller()))
    }

    pub(crate) fn existing(self) -> Option<RefMut<'a, V>> {
        Some(self.0).filter(|it| it.value.is_some())
    }

    /// Changes the value, if there is one.
    pub fn and_modify(mut self, change: impl FnOnce(&mut V)) -> Self {
        if let Some(value) = self.0.change() {
            change(value);
        }
        self
    }

    /// Borrows the value, after inserting the function's result if there is none.
    pub fn or_insert_with(mut self, default: impl FnOnce() -> V) -> RefMut<'a, V> {
        if self.0.value.is_none() {
            *self.0.change() = Some(default());
        }
        self.0
    }

    /// Borrows the value, after inserting this one if there is none.
    pub fn or_insert(self, default: V) -> RefMut<'a, V> {
        self.or_insert_with(|| default)
    }
}

impl<'a, V: Stored + Default> Entry<'a, V> {
    /// Borrows the value, after inserting the type's default if there is none.
    pub fn or_default(self) -> RefMut<'a, V> {
        self.or_insert_with(V::default)
    }
}
