// SPDX-License-Identifier: Apache-2.0

//! The two imports of the module, and what its two exports do.

use crate::entry::refuse_borrowed;
use crate::error::{Error, Result};
use crate::interface::Interface;
use crate::json::{Reader, Writer};
use std::panic::{self, Location};
use std::sync::atomic::{AtomicBool, Ordering::Relaxed};

#[link(wasm_import_module = "vt")]
extern "C" {
    #[link_name = "request"]
    fn host_request(operation: u32, text: *const u8, length: usize) -> i32;
    #[link_name = "answer"]
    fn host_answer(out: *mut u8);
}

#[derive(Clone, Copy)]
pub(crate) enum Operation {
    Input,
    Return,
    Fail,
    Get,
    Put,
    Scan,
    Caller,
    Context,
    Balance,
    Transfer,
    Call,
    Emit,
    Schedule,
    Cancel,
    Hash,
    Verify,
    Roles,
    Log,
    Assets,
    Range,
}

fn send(operation: Operation, mut request: Writer) -> i32 {
    match request.bytes.last_mut() {
        Some(last @ b',') => *last = b']',
        _ => request.bytes.push(b']'),
    }
    // SAFETY: the host only reads these bytes.
    unsafe {
        host_request(
            operation as u32,
            request.bytes.as_ptr(),
            request.bytes.len(),
        )
    }
}

/// Sends the elements that follow `Writer::array`.
#[track_caller]
pub(crate) fn try_request(operation: Operation, request: Writer) -> Result<Reader> {
    if matches!(operation, Operation::Call) {
        crate::scan::note_call();
    }
    let length = send(operation, request);
    let mut bytes = Vec::new();
    if length < 0 || !matches!(operation, Operation::Put | Operation::Emit) {
        let size = length.unsigned_abs() as usize;
        bytes = Vec::with_capacity(size);
        // SAFETY: the host writes exactly `size` bytes.
        unsafe {
            host_answer(bytes.as_mut_ptr());
            bytes.set_len(size);
        }
    }
    let mut answer = Reader::new(bytes, Location::caller());
    if length >= 0 {
        return Ok(answer);
    }
    answer.open(b'[', "an error");
    let name = answer.string();
    Err(Error::at(Location::caller(), &name, answer.string()))
}

#[track_caller]
pub(crate) fn request(operation: Operation, request: Writer) -> Reader {
    try_request(operation, request).unwrap_or_else(|error| error.abort())
}

pub(crate) fn fail(name: &str, message: &str, place: Option<&Location>) -> ! {
    let place = place.map(|place| format!("{}:{}", place.file(), place.line()));
    let mut out = Writer::array();
    for text in [name, message, &place.unwrap_or_default()] {
        out.string(text);
    }
    send(Operation::Fail, out);
    std::process::abort()
}

static IS_REENTRANT: AtomicBool = AtomicBool::new(false);

/// Can another contract call this one while it runs?
pub(crate) fn is_reentrant() -> bool {
    IS_REENTRANT.load(Relaxed)
}

/// Runs when the code is loaded, with the flags of all methods. Every call starts
/// from the memory it leaves.
pub fn initialize(flags: &[&str]) {
    IS_REENTRANT.store(flags.contains(&"reentrant"), Relaxed);
    panic::set_hook(Box::new(|info| {
        let payload = info.payload();
        let formatted = payload.downcast_ref::<String>().map(String::as_str);
        let message = formatted.or_else(|| payload.downcast_ref::<&str>().copied());
        let message = message.unwrap_or_default();
        // Only the compiler's arithmetic checks start like this.
        let arithmetic = message.starts_with("attempt to ");
        let name = if arithmetic { "Overflow" } else { "Panic" };
        fail(name, message, info.location())
    }));
    // The allocator takes its first page now, so that no call pays for it.
    let block = Box::new(0u8);
    // SAFETY: the pointer comes from a box. The read keeps the allocation alive.
    unsafe { std::ptr::read_volatile(&*block) };
}

/// A method reads its arguments and writes its result.
type Method = fn(&mut Reader, &mut Writer) -> Result<()>;

/// Runs one call.
#[track_caller]
pub fn run(find: fn(&[u8]) -> Option<Method>, declare: fn(&mut Interface)) {
    let mut input = request(Operation::Input, Writer::array());
    // A deployment without `init` has no input.
    if input.peek() != b'[' {
        return;
    }
    input.open(b'[', "a call");
    if input.close(b']') {
        return;
    }
    let mut output = Writer::array();
    let name = input.word("the name of a method");
    if let Some(method) = find(name) {
        method(&mut input, &mut output).unwrap_or_else(|error| error.abort());
        refuse_borrowed(None, "the call ends");
    } else if name == b"$interface" {
        let mut interface = Interface::default();
        declare(&mut interface);
        interface.write(&mut output);
    } else {
        fail("UnknownMethod", "the contract has no such method", None);
    }
    if output.bytes.len() > 1 {
        send(Operation::Return, output);
    }
}
