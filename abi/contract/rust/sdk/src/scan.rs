// SPDX-License-Identifier: Apache-2.0

//! Scans of maps and indexes. They read ahead, and read again after a change.

use crate::entry::{refuse_borrowed, RefMut};
use crate::error::{Error, Place};
use crate::host::{try_request, Operation};
use crate::json::{Reader, Writer};
use crate::storage::{start, Map};
use crate::value::{write_optional, Key, Prefix, Stored};
use std::marker::PhantomData;
use std::panic::Location;
use std::sync::atomic::{AtomicU32, Ordering::Relaxed};

/// The most entries that a scan requests at once.
const PAGE: usize = 32;

#[allow(clippy::declare_interior_mutable_const)]
const ZERO: AtomicU32 = AtomicU32::new(0);
/// Counts the writes to each map. Maps that share a counter only cost more gas.
static WRITES: [AtomicU32; 31] = [ZERO; 31];
/// Counts the calls to other contracts, which may call back and write.
static CALLS: AtomicU32 = ZERO;

fn writes(map: &str) -> &'static AtomicU32 {
    let last = map.bytes().last().unwrap_or(0);
    let first = map.bytes().next().unwrap_or(0);
    &WRITES[(map.len() + 3 * usize::from(first) + usize::from(last)) % WRITES.len()]
}

pub(crate) fn note_write(map: &str) {
    writes(map).fetch_add(1, Relaxed);
}

pub(crate) fn note_call() {
    CALLS.fetch_add(1, Relaxed);
}

/// An iterator over the entries of a `Map` or an `Index`. It sees the changes
/// that the call makes meanwhile. `B` is the borrow of the map in `scan_mut`.
#[must_use]
pub struct Scan<K, V, B = ()> {
    map: &'static str,
    index: Option<&'static str>,
    prefix: Writer,
    from: Writer,
    to: Writer,
    reverse: bool,
    /// Plain scans avoid the operation `range`, which needs rule version 3.
    is_range: bool,
    /// The parts of the last key of a plain scan; empty at the start.
    after: Writer,
    /// The position of a range.
    cursor: Option<String>,
    limit: usize,
    page: Option<Reader>,
    page_size: usize,
    changes: u32,
    place: Place,
    entry: PhantomData<(K, V, B)>,
}

fn parts_of<'a, P: Key + 'a>(key: impl Into<Option<&'a P>>) -> Writer {
    let mut out = Writer::default();
    if let Some(key) = key.into() {
        key.write_parts(&mut out);
    }
    out
}

fn write_list(parts: &Writer, out: &mut Writer) {
    out.raw("[");
    out.bytes.extend_from_slice(&parts.bytes);
    out.close(b']');
}

fn write_bound(parts: &Writer, out: &mut Writer) {
    if parts.bytes.is_empty() {
        out.raw("null,");
    } else {
        write_list(parts, out);
    }
}

impl<K: Key, V: Stored, B> Scan<K, V, B> {
    #[track_caller]
    pub(crate) fn new(map: &'static str, index: Option<&'static str>, limit: usize) -> Self {
        Scan {
            map,
            index,
            prefix: Writer::default(),
            from: Writer::default(),
            to: Writer::default(),
            reverse: false,
            is_range: index.is_some(),
            after: Writer::default(),
            cursor: None,
            limit,
            page: None,
            page_size: PAGE,
            changes: 0,
            place: Location::caller(),
            entry: PhantomData,
        }
    }

    /// Visits only the keys that start with these parts.
    pub fn prefix(self, parts: &impl Prefix<K>) -> Self {
        self.matching(parts)
    }

    /// Visits only the entries that have these first fields of the index.
    pub fn matching(mut self, parts: &impl Key) -> Self {
        self.prefix = parts_of(parts);
        self
    }

    /// Starts a plain scan after this key, or at the first with `None`.
    pub fn after(mut self, key: Option<&K>) -> Self {
        self.after = parts_of::<K>(key);
        self
    }

    /// Sets the included lower bound of the parts that follow the prefix.
    pub fn from<'a, P: Key + 'a>(mut self, parts: impl Into<Option<&'a P>>) -> Self {
        (self.from, self.is_range) = (parts_of(parts), true);
        self
    }

    /// Sets their upper bound, which is not included.
    pub fn to<'a, P: Key + 'a>(mut self, parts: impl Into<Option<&'a P>>) -> Self {
        (self.to, self.is_range) = (parts_of(parts), true);
        self
    }

    /// Visits the entries in descending order.
    pub fn reverse(mut self) -> Self {
        (self.reverse, self.is_range) = (true, true);
        self
    }

    fn write_range(&self, out: &mut Writer) {
        if !self.after.bytes.is_empty() {
            let message = "`after` is for plain scans; continue a range with `page`";
            Error::at(self.place, "TypeError", message.into()).abort();
        }
        match self.index {
            Some(index) => out.quoted(index.as_bytes()),
            None => out.raw("null,"),
        }
        for parts in [&self.prefix, &self.from, &self.to] {
            write_bound(parts, out);
        }
        write_optional(self.cursor.as_ref(), out);
        out.raw(if self.reverse { "true," } else { "false," });
    }

    fn request_page(&mut self) -> Reader {
        let mut out = start(self.map);
        let operation = if self.is_range {
            self.write_range(&mut out);
            Operation::Range
        } else {
            write_list(&self.prefix, &mut out);
            write_bound(&self.after, &mut out);
            Operation::Scan
        };
        out.number(false, self.limit.min(self.page_size) as u128);
        self.page_size = PAGE.min(2 * self.page_size);
        let mut page = try_request(operation, out).unwrap_or_else(|error| {
            Error::at(self.place, error.name(), error.message().into()).abort()
        });
        page.open(b'[', "a page");
        page
    }

    /// Reads the next entry. `changes` counts what may have outdated the page.
    fn advance(&mut self, changes: u32) -> Option<(K, V)> {
        if self.limit == 0 {
            return None;
        }
        if self.page.is_some() && changes != self.changes {
            // A loop that has written will write again, so reading ahead is wasted.
            (self.page, self.page_size) = (None, 1);
        }
        self.changes = changes;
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
        if self.is_range {
            self.cursor = Some(page.string());
        } else {
            self.after.bytes.clear();
            key.write_parts(&mut self.after);
        }
        page.close(b']');
        self.page = Some(page);
        self.limit -= 1;
        Some((key, value))
    }
}

impl<K: Key, V: Stored> Scan<K, V> {
    /// Returns the entries that follow a cursor, or the first ones with `None`,
    /// and the next cursor. That is `None` if there are fewer than the limit.
    pub fn page(mut self, after: Option<String>) -> (Vec<(K, V)>, Option<String>) {
        (self.cursor, self.is_range) = (after, true);
        let limit = self.limit;
        let entries: Vec<(K, V)> = self.by_ref().collect();
        let is_full = limit > 0 && entries.len() == limit;
        (entries, self.cursor.filter(|_| is_full))
    }
}

impl<K: Key, V: Stored> Iterator for Scan<K, V> {
    type Item = (K, V);

    fn next(&mut self) -> Option<(K, V)> {
        refuse_borrowed(Some(self.map), "a scan reads its map");
        self.advance(writes(self.map).load(Relaxed) + CALLS.load(Relaxed))
    }
}

impl<'a, K: Key, V: Stored> Iterator for Scan<K, V, &'a mut Map<K, V>> {
    type Item = (K, RefMut<'a, V>);

    fn next(&mut self) -> Option<Self::Item> {
        // While the map is borrowed, this call can write only rows that were visited.
        let (key, value) = self.advance(CALLS.load(Relaxed))?;
        let mut request = start(self.map);
        key.write_parts(&mut request);
        Some((key, RefMut::new(self.map, request, Some(value), self.place)))
    }
}
