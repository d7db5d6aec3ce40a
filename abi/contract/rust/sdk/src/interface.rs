// SPDX-License-Identifier: Apache-2.0

//! Writes the interface description. The macros state each declaration as a
//! constant, and its types add the records and enums that they use.

use crate::json::Writer;

/// Returns the name of a type, which is empty for `()`.
type TypeName = fn(&mut Interface) -> String;

/// A field or a parameter.
pub struct Member {
    pub name: &'static str,
    pub help: &'static str,
    pub kind: TypeName,
}

/// A record, a method, an event or an error.
pub struct Declaration {
    pub name: &'static str,
    pub help: &'static str,
    pub members: &'static [Member],
}

/// The lists of the interface, as JSON.
#[derive(Default)]
pub struct Interface {
    heading: Writer,
    type_names: Vec<(&'static str, &'static str)>,
    types: Writer,
    storage: Writer,
    /// Each index with the name of its map.
    indexes: Vec<(&'static str, Writer)>,
    methods: Writer,
    events: Writer,
    errors: Writer,
}

fn text(out: &mut Writer, field: &str, value: &str) {
    if !value.is_empty() {
        out.field(field);
        out.string(value);
    }
}

fn start(name: &str, help: &str) -> Writer {
    let mut out = Writer::default();
    out.raw("{");
    text(&mut out, "name", name);
    text(&mut out, "help", help.strip_prefix(' ').unwrap_or(help));
    out
}

fn strings(out: &mut Writer, field: &str, values: &[impl AsRef<str>]) {
    out.field(field);
    out.raw("[");
    values.iter().for_each(|value| out.string(value.as_ref()));
    out.close(b']');
}

fn append(list: &mut Writer, mut entry: Writer) {
    entry.close(b'}');
    list.bytes.append(&mut entry.bytes);
}

impl Interface {
    fn entry(&mut self, declaration: &Declaration, field: &str) -> Writer {
        let mut out = start(declaration.name, declaration.help);
        out.field(field);
        out.raw("[");
        for member in declaration.members {
            let mut entry = start(member.name, member.help);
            text(&mut entry, "type", &(member.kind)(self));
            append(&mut out, entry);
        }
        out.close(b']');
        out
    }

    /// Types of one name in two modules are both listed, so the node refuses them.
    fn is_new_type(&mut self, module: &'static str, name: &'static str) -> bool {
        let new = !self.type_names.contains(&(module, name));
        if new {
            self.type_names.push((module, name));
        }
        new
    }

    pub fn record(&mut self, module: &'static str, declaration: &Declaration) -> String {
        if self.is_new_type(module, declaration.name) {
            let entry = self.entry(declaration, "fields");
            append(&mut self.types, entry);
        }
        declaration.name.into()
    }

    pub fn enumeration(
        &mut self,
        module: &'static str,
        declaration: &Declaration,
        values: &[&str],
    ) -> String {
        if self.is_new_type(module, declaration.name) {
            let mut entry = start(declaration.name, declaration.help);
            strings(&mut entry, "values", values);
            append(&mut self.types, entry);
        }
        declaration.name.into()
    }

    pub fn contract(&mut self, declaration: &Declaration) {
        self.heading = start(declaration.name, declaration.help);
    }

    /// Must come before the map's own declaration.
    pub fn index(&mut self, map: &'static str, name: &str, fields: &[&str], unique: bool) {
        let mut entry = start(name, "");
        if !fields.is_empty() {
            strings(&mut entry, "fields", fields);
        }
        if unique {
            entry.raw("\"unique\":true,");
        }
        entry.close(b'}');
        self.indexes.push((map, entry));
    }

    pub(crate) fn slot(&mut self, name: &str, help: &str, key: &[String], value: &str) {
        let mut entry = start(name, help);
        strings(&mut entry, "key", key);
        text(&mut entry, "value", value);
        if self.indexes.iter().any(|(map, _)| *map == name) {
            entry.raw("\"indexes\":[");
            for (_, index) in self.indexes.iter().filter(|(map, _)| *map == name) {
                entry.bytes.extend_from_slice(&index.bytes);
            }
            entry.close(b']');
        }
        append(&mut self.storage, entry);
    }

    pub fn method(&mut self, declaration: &Declaration, result: TypeName, flags: &[&str]) {
        let mut entry = self.entry(declaration, "params");
        text(&mut entry, "returns", &result(self));
        for flag in flags {
            entry.field(flag);
            entry.raw("true,");
        }
        append(&mut self.methods, entry);
    }

    pub fn event(&mut self, declaration: &Declaration) {
        let entry = self.entry(declaration, "fields");
        append(&mut self.events, entry);
    }

    pub fn error(&mut self, declaration: &Declaration) {
        append(&mut self.errors, start(declaration.name, declaration.help));
    }

    pub(crate) fn write(self, out: &mut Writer) {
        let mut entry = self.heading;
        text(&mut entry, "language", "rust");
        for (field, mut list) in [
            ("types", self.types),
            ("storage", self.storage),
            ("methods", self.methods),
            ("events", self.events),
            ("errors", self.errors),
        ] {
            entry.field(field);
            entry.raw("[");
            entry.bytes.append(&mut list.bytes);
            entry.close(b']');
        }
        append(out, entry);
    }
}
