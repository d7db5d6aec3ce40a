// SPDX-License-Identifier: Apache-2.0

//! Typed storage. Nothing is cached: every access asks the node.

use crate::host::{request, Operation};
use crate::interface::Interface;
use crate::json::{Reader, Writer};
use crate::value::{write_optional, Key, Prefix, Stored, Value};
use std::marker::PhantomData;

/// The entries that a scan requests at once.
const PAGE: usize = 32;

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

fn start(name: &str) -> Writer {
    let mut out = Writer::array();
    out.quoted(name.as_bytes());
    out
}

#[track_caller]
fn get<V: Stored>(key: Writer) -> Option<V> {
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
    /// Returns the value, if one is stored.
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

    /// Returns the value, if one is stored under the key.
    #[track_caller]
    pub fn get(&self, key: &K) -> Option<V> {
        get(self.start(key))
    }

    /// Stores the value under the key.
    #[track_caller]
    pub fn set(&mut self, key: &K, value: &V) {
        put(self.start(key), Some(value));
    }

    /// Deletes the entry, if there is one.
    #[track_caller]
    pub fn remove(&mut self, key: &K) {
        put::<V>(self.start(key), None);
    }

    /// Visits at most `limit` entries in key order.
    pub fn scan(&self, limit: usize) -> Scan<K, V> {
        Scan {
            name: self.name,
            prefix: Writer::default(),
            after: Writer::default(),
            limit,
            page: None,
            entry: PhantomData,
        }
    }
}

/// An iterator over the entries of a [`Map`]. The map may change meanwhile, but
/// the scan reads up to 32 entries ahead.
#[must_use]
pub struct Scan<K, V> {
    name: &'static str,
    prefix: Writer,
    /// The parts of the last key; empty at the start.
    after: Writer,
    limit: usize,
    page: Option<Reader>,
    entry: PhantomData<(K, V)>,
}

fn write_key(parts: &Writer, out: &mut Writer) {
    out.raw("[");
    out.bytes.extend_from_slice(&parts.bytes);
    out.close(b']');
}

impl<K: Key, V: Stored> Scan<K, V> {
    /// Visits only the keys that start with these parts.
    pub fn prefix(mut self, parts: &impl Prefix<K>) -> Self {
        self.prefix.bytes.clear();
        parts.write_parts(&mut self.prefix);
        self
    }

    /// Starts after this key, or at the first with `None`.
    pub fn after(mut self, key: Option<&K>) -> Self {
        self.after.bytes.clear();
        if let Some(key) = key {
            key.write_parts(&mut self.after);
        }
        self
    }

    fn request_page(&self) -> Reader {
        let mut out = start(self.name);
        write_key(&self.prefix, &mut out);
        if self.after.bytes.is_empty() {
            out.raw("null,");
        } else {
            write_key(&self.after, &mut out);
        }
        out.number(false, self.limit.min(PAGE) as u128);
        let mut page = request(Operation::Scan, out);
        page.open(b'[', "a page");
        page
    }
}

impl<K: Key, V: Stored> Iterator for Scan<K, V> {
    type Item = (K, V);

    fn next(&mut self) -> Option<(K, V)> {
        if self.limit == 0 {
            return None;
        }
        let mut page = match self.page.take() {
            Some(page) if page.peek() != b']' => page,
            _ => self.request_page(),
        };
        if page.close(b']') {
            self.limit = 0;
            return None;
        }
        page.open(b'[', "an entry");
        let (key, value) = (K::read_parts(&mut page), V::read(&mut page));
        page.close(b']');
        self.after.bytes.clear();
        key.write_parts(&mut self.after);
        self.page = Some(page);
        self.limit -= 1;
        Some((key, value))
    }
}
