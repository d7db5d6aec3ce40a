// SPDX-License-Identifier: Apache-2.0

//! A client of `vtchain contract test --serve`. The manual's page
//! contract-tests.md lists the steps and their options. It needs no crate, so
//! each argument and result is JSON text.
#![allow(dead_code)]

use std::io::{BufRead, BufReader, Write};
use std::process::{Child, ChildStdout, Command, Stdio};

/// A failed step. `name` is that of the contract's error.
#[derive(Debug, PartialEq, Eq)]
pub struct ChainError {
    pub name: String,
    pub message: String,
}

pub type Reply = Result<String, ChainError>;

/// An empty chain.
pub struct TestChain {
    process: Child,
    replies: BufReader<ChildStdout>,
    options: Vec<String>,
}

impl TestChain {
    pub fn start() -> Self {
        let mut process = Command::new("vtchain")
            .args(["contract", "test", env!("CARGO_MANIFEST_DIR"), "--serve"])
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .spawn()
            .expect("vtchain cannot start");
        Self {
            replies: BufReader::new(process.stdout.take().unwrap()),
            process,
            options: Vec::new(),
        }
    }

    /// Sets an option for the next step, such as "as" or "value".
    pub fn with(&mut self, option: &str, value: &str) -> &mut Self {
        self.options.push(format!("{option:?}:{value:?}"));
        self
    }

    pub fn step(&mut self, name: &str, args: &[&str]) -> Reply {
        let options = std::mem::take(&mut self.options).join(",");
        let head = format!("{name:?},{{{options}}}");
        let request = [&[&*head], args].concat().join(",").replace('\n', " ");
        writeln!(self.process.stdin.as_ref().unwrap(), "[{request}]").unwrap();
        let mut line = String::new();
        self.replies.read_line(&mut line).unwrap();
        let reply = line.strip_suffix("}\n").expect("vtchain has ended");
        match reply.strip_prefix(r#"{"result":"#) {
            Some(result) => Ok(result.into()),
            None => {
                let error = &reply[r#"{"error":""#.len()..reply.len() - 1];
                let (name, message) = error.split_once(r#"","message":""#).unwrap();
                let (name, message) = (name.into(), message.into());
                Err(ChainError { name, message })
            }
        }
    }

    /// Returns the contract's address.
    pub fn deploy(&mut self, args: &[&str]) -> Reply {
        self.step("deploy", args)
    }

    pub fn call(&mut self, contract: &str, method: &str, args: &[&str]) -> Reply {
        let method = format!("{method:?}");
        self.step("call", &[&[contract, &method], args].concat())
    }

    pub fn query(&mut self, contract: &str, method: &str, args: &[&str]) -> Reply {
        let method = format!("{method:?}");
        self.step("ask", &[&[contract, &method], args].concat())
    }

    /// Lets time pass, such as "30d".
    pub fn wait(&mut self, time: &str) -> Reply {
        self.step("wait", &[&format!("{time:?}")])
    }

    /// Returns those of the last transaction.
    pub fn events(&mut self) -> Reply {
        self.step("events", &[])
    }
}

impl Drop for TestChain {
    fn drop(&mut self) {
        let _ = self.process.wait(); // It closes the input first.
    }
}
