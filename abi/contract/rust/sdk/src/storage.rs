// SPDX-License-Identifier: Apache-2.0

//! Typed storage. `get` and `scan` give copies. `get_mut`, `entry` and `scan_mut`
//! give the stored value itself, as a [`RefMut`].

use crate::entry::{Entry, RefMut};
use crate::error::Result;
use crate::host::{request, try_request, Operation};
use crate::interface::Interface;
use crate::json::Writer;
use crate::scan::{note_write, Scan};
use crate::value::{write_optional, Key, Stored, Value};
use std::marker::PhantomData;

/// The struct of a contract.
pub trait Storage {
    fn open() -> Self;
    fn declare(interface: &mut Interface);
}

/// A field of that struct: a `Cell` or a `Map`.
pub trait Slot {
    fn open(name: &'static str) -> Self;
    fn declare(interface: &mut Interface, name: &str, help: &str);
}

/// Opens a slot that has the type of a field of the contract.
pub fn open_field<C, S: Slot>(_: fn(&C) -> &S, name: &'static str) -> S {
    S::open(name)
}

pub(crate) fn start(name: &str) -> Writer {
    let mut out = Writer::array();
    out.quoted(name.as_bytes());
    out
}

#[track_caller]
pub(crate) fn get<V: Stored>(key: Writer) -> Option<V> {
    Value::read(&mut request(Operation::Get, key))
}

#[track_caller]
fn put<V: Stored>(mut key: Writer, value: Option<&V>) {
    write_optional(value, &mut key);
    request(Operation::Put, key);
}

/// One stored value.
pub struct Cell<V> {
    name: &'static str,
    value: PhantomData<V>,
}

impl<V: Stored> Slot for Cell<V> {
    fn open(name: &'static str) -> Self {
        let value = PhantomData;
        Cell { name, value }
    }

    fn declare(interface: &mut Interface, name: &str, help: &str) {
        let value = V::type_name(interface);
        interface.slot(name, help, &[], &value);
    }
}

impl<V: Stored> Cell<V> {
    /// Borrows the value, if one is stored. A change through it lasts.
    #[track_caller]
    pub fn get_mut(&mut self) -> Option<RefMut<'_, V>> {
        self.entry().existing()
    }

    /// Returns the place of the value, which may be empty.
    #[track_caller]
    pub fn entry(&mut self) -> Entry<'_, V> {
        Entry::open(self.name, start(self.name))
    }

    /// Returns a copy of the value, if one is stored.
    #[track_caller]
    pub fn get(&self) -> Option<V> {
        get(start(self.name))
    }

    /// Stores the value.
    #[track_caller]
    pub fn set(&mut self, value: &V) {
        put(start(self.name), Some(value));
    }

    /// Deletes the value.
    #[track_caller]
    pub fn remove(&mut self) {
        put::<V>(start(self.name), None);
    }
}

/// Stored values in the order of their keys.
pub struct Map<K, V> {
    name: &'static str,
    entry: PhantomData<(K, V)>,
}

impl<K: Key, V: Stored> Slot for Map<K, V> {
    fn open(name: &'static str) -> Self {
        let entry = PhantomData;
        Map { name, entry }
    }

    fn declare(interface: &mut Interface, name: &str, help: &str) {
        let (key, value) = (K::type_names(interface), V::type_name(interface));
        interface.slot(name, help, &key, &value);
    }
}

impl<K: Key, V: Stored> Map<K, V> {
    fn start(&self, key: &K) -> Writer {
        let mut out = start(self.name);
        key.write_parts(&mut out);
        out
    }

    /// Borrows the value, if one is stored under the key. A change through it lasts.
    #[track_caller]
    pub fn get_mut(&mut self, key: &K) -> Option<RefMut<'_, V>> {
        Entry::open(self.name, self.start(key)).existing()
    }

    /// Returns the place of the key's value, which may be empty.
    #[track_caller]
    pub fn entry(&mut self, key: K) -> Entry<'_, V> {
        Entry::open(self.name, self.start(&key))
    }

    /// Returns a copy of the value, if one is stored under the key.
    #[track_caller]
    pub fn get(&self, key: &K) -> Option<V> {
        get(self.start(key))
    }

    /// Stores the value under the key.
    #[track_caller]
    pub fn set(&mut self, key: &K, value: &V) {
        note_write(self.name);
        put(self.start(key), Some(value));
    }

    /// Like `set`, but returns the node's error, such as `Duplicate`.
    #[track_caller]
    pub fn try_set(&mut self, key: &K, value: &V) -> Result<()> {
        note_write(self.name);
        let mut out = self.start(key);
        value.write(&mut out);
        try_request(Operation::Put, out).map(drop)
    }

    /// Deletes the entry, if there is one.
    #[track_caller]
    pub fn remove(&mut self, key: &K) {
        note_write(self.name);
        put::<V>(self.start(key), None);
    }

    /// Like `scan`, but borrows the values. A change through them lasts.
    #[track_caller]
    pub fn scan_mut(&mut self, limit: usize) -> Scan<K, V, &mut Self> {
        Scan::new(self.name, None, limit)
    }

    /// Visits copies of at most `limit` entries in key order.
    #[track_caller]
    pub fn scan(&self, limit: usize) -> Scan<K, V> {
        Scan::new(self.name, None, limit)
    }
}

/// The entries of a `Map<K, V>` in the order of some fields of their values.
/// Its attribute is `#[index(map, field, ...)]` or `#[unique_index(...)]`.
pub struct Index<K, V> {
    map: &'static str,
    name: &'static str,
    entry: PhantomData<(K, V)>,
}

impl<K: Key, V: Stored> Index<K, V> {
    /// The last argument only makes the compiler check the names of the fields.
    #[doc(hidden)]
    pub fn open(map: Map<K, V>, name: &'static str, _: fn(&V)) -> Self {
        let (map, entry) = (map.name, PhantomData);
        Index { map, name, entry }
    }

    /// Returns a copy of the first entry that has these first fields.
    #[track_caller]
    pub fn get(&self, fields: &impl Key) -> Option<(K, V)> {
        self.scan(1).matching(fields).next()
    }

    /// Visits copies of at most `limit` entries in the order of the fields.
    #[track_caller]
    pub fn scan(&self, limit: usize) -> Scan<K, V> {
        Scan::new(self.map, Some(self.name), limit)
    }
}
