// SPDX-License-Identifier: Apache-2.0

//! Writes requests and reads answers. Each value is followed by its comma.
//!
//! The node sends only canonical JSON, but another contract's result may have
//! any type, so reading checks it.

use crate::error::{Error, Place};

const HEX_DIGITS: &[u8; 16] = b"0123456789abcdef";

/// The text of a request.
#[derive(Clone, Default)]
pub struct Writer {
    pub(crate) bytes: Vec<u8>,
}

impl Writer {
    /// Starts an array.
    pub(crate) fn array() -> Self {
        let mut bytes = Vec::with_capacity(256);
        bytes.push(b'[');
        Writer { bytes }
    }

    pub fn raw(&mut self, text: &str) {
        self.bytes.extend_from_slice(text.as_bytes());
    }

    /// Replaces the last comma with a bracket.
    pub fn close(&mut self, bracket: u8) {
        if self.bytes.last() == Some(&b',') {
            self.bytes.pop();
        }
        self.bytes.extend_from_slice(&[bracket, b',']);
    }

    /// Writes a string that needs no escapes.
    pub fn quoted(&mut self, text: &[u8]) {
        self.bytes.push(b'"');
        self.bytes.extend_from_slice(text);
        self.bytes.extend_from_slice(b"\",");
    }

    pub fn field(&mut self, name: &str) {
        self.raw("\"");
        self.raw(name);
        self.raw("\":");
    }

    fn hex_byte(&mut self, byte: u8) {
        let digits = [byte >> 4, byte & 15].map(|digit| HEX_DIGITS[usize::from(digit)]);
        self.bytes.extend_from_slice(&digits);
    }

    pub(crate) fn hex(&mut self, data: &[u8]) {
        self.raw("\"");
        data.iter().for_each(|&byte| self.hex_byte(byte));
        self.raw("\",");
    }

    pub(crate) fn string(&mut self, text: &str) {
        self.raw("\"");
        for byte in text.bytes() {
            if byte < b' ' || byte == b'"' || byte == b'\\' {
                self.raw("\\u00");
                self.hex_byte(byte);
            } else {
                self.bytes.push(byte);
            }
        }
        self.raw("\",");
    }

    /// Wide divisions are expensive, so the digits come from 32-bit chunks.
    pub(crate) fn number(&mut self, negative: bool, mut magnitude: u128) {
        const CHUNK: u32 = 1_000_000_000;
        const CHUNK_DIGITS: usize = 9;
        let mut text = [b'0'; 48];
        let mut end = text.len();
        loop {
            let rest = match u64::try_from(magnitude) {
                Ok(small) => u128::from(small / u64::from(CHUNK)),
                Err(_) => magnitude / u128::from(CHUNK),
            };
            let mut chunk = (magnitude as u32).wrapping_sub((rest as u32).wrapping_mul(CHUNK));
            let mut start = end;
            while chunk != 0 || start == end {
                start -= 1;
                text[start] = b'0' + (chunk % 10) as u8;
                chunk /= 10;
            }
            if rest == 0 {
                text[start - 1] = b'-';
                return self.quoted(&text[start - usize::from(negative)..]);
            }
            (magnitude, end) = (rest, end - CHUNK_DIGITS);
        }
    }
}

/// An answer. A value of the wrong type fails the call, and blames `place`.
pub struct Reader {
    bytes: Vec<u8>,
    at: usize,
    place: Place,
}

impl Reader {
    pub(crate) fn new(bytes: Vec<u8>, place: Place) -> Self {
        Reader {
            bytes,
            at: 0,
            place,
        }
    }

    #[cold]
    pub fn mismatch(&self, expected: &str) -> ! {
        let message = ["expected ", expected].concat();
        Error::at(self.place, "TypeError", message).abort()
    }

    /// Returns 0 at the end.
    pub(crate) fn peek(&self) -> u8 {
        self.bytes.get(self.at).copied().unwrap_or(0)
    }

    fn accept(&mut self, byte: u8) -> bool {
        let found = self.peek() == byte;
        self.at += usize::from(found);
        found
    }

    fn finish(&mut self, length: usize) {
        self.at += length;
        self.accept(b',');
    }

    /// Consumes `null`. The last arguments of a call may be absent instead.
    pub(crate) fn null(&mut self) -> bool {
        let found = self.peek() == b'n';
        if found {
            self.finish("null".len());
        }
        found || self.peek() == b']'
    }

    pub fn open(&mut self, bracket: u8, expected: &str) {
        if !self.accept(bracket) {
            self.mismatch(expected);
        }
    }

    /// Consumes the bracket if it comes next.
    pub fn close(&mut self, bracket: u8) -> bool {
        let found = self.peek() == bracket;
        if found {
            self.finish(1);
        }
        found
    }

    pub(crate) fn boolean(&mut self) -> bool {
        let value = self.peek() == b't';
        if !value && self.peek() != b'f' {
            self.mismatch("a bool");
        }
        self.finish(if value { "true".len() } else { "false".len() });
        value
    }

    /// Reads a number or a string of digits, as its sign and its magnitude.
    pub(crate) fn number(&mut self) -> (bool, u128) {
        let quoted = self.accept(b'"');
        let negative = self.accept(b'-');
        let rest = &self.bytes[self.at..];
        let length = rest.iter().take_while(|c| c.is_ascii_digit()).count();
        let (head, tail) = rest[..length].split_at(length.min(19));
        let small = head.iter().fold(0, |n, c| n * 10 + u64::from(c - b'0'));
        let value = tail.iter().try_fold(u128::from(small), |n, c| {
            n.checked_mul(10)?.checked_add(u128::from(c - b'0'))
        });
        self.at += length;
        match value {
            Some(value) if length > 0 && quoted == self.accept(b'"') => {
                self.finish(0);
                (negative, value)
            }
            _ => self.mismatch("an integer in the range of its type"),
        }
    }

    /// Reads a string without escapes, such as a name, and a colon after it.
    pub fn word(&mut self, expected: &str) -> &[u8] {
        self.open(b'"', expected);
        let start = self.at;
        let rest = &self.bytes[start..];
        match rest.iter().position(|&c| c == b'"' || c == b'\\') {
            Some(length) if rest[length] == b'"' => {
                self.finish(length + 1);
                self.accept(b':');
                &self.bytes[start..start + length]
            }
            _ => self.mismatch(expected),
        }
    }

    fn hex_byte(&mut self) -> u8 {
        let mut value = 0;
        for _ in 0..2 {
            match char::from(self.peek()).to_digit(16) {
                Some(digit) => value = value << 4 | digit as u8,
                None => self.mismatch("bytes"),
            }
            self.at += 1;
        }
        value
    }

    pub(crate) fn hex(&mut self) -> Vec<u8> {
        let mut data = Vec::new();
        self.open(b'"', "bytes");
        while !self.close(b'"') {
            data.push(self.hex_byte());
        }
        data
    }

    pub(crate) fn string(&mut self) -> String {
        let mut text = Vec::new();
        self.open(b'"', "a string");
        while !self.close(b'"') {
            if self.accept(b'\\') && self.accept(b'u') {
                self.at += "00".len();
                text.push(self.hex_byte());
            } else {
                text.push(self.bytes[self.at]);
                self.at += 1;
            }
        }
        String::from_utf8(text).unwrap_or_else(|_| self.mismatch("UTF-8"))
    }

    pub fn skip(&mut self) {
        let mut depth = 0;
        loop {
            match self.peek() {
                b'"' => {
                    self.string();
                }
                b'[' | b'{' => (depth, self.at) = (depth + 1, self.at + 1),
                b']' | b'}' => {
                    depth -= 1;
                    self.finish(1);
                }
                _ => {
                    while !matches!(self.peek(), 0 | b',' | b']' | b'}') {
                        self.at += 1;
                    }
                    self.finish(0);
                }
            }
            if depth <= 0 {
                return;
            }
            self.accept(b':');
        }
    }
}
