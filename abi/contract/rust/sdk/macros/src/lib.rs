// SPDX-License-Identifier: Apache-2.0

//! The attribute and the derives of the `vtchain` crate.
//!
//! They only restate an item in a regular form, for a macro in that crate's
//! `expand.rs`. The user's tokens keep their spans, so errors name their lines.

mod parse;

use parse::{group, is, tokens, Item, Result};
use proc_macro::{Delimiter, Group, Ident, Literal, Punct, Spacing, Span, TokenStream, TokenTree};

const FLAGS: [&str; 3] = ["payable", "reentrant", "internal"];

fn enclose(delimiter: Delimiter, inner: impl IntoIterator<Item = TokenTree>) -> TokenTree {
    Group::new(delimiter, inner.into_iter().collect()).into()
}

fn bracket(inner: &[TokenTree]) -> TokenTree {
    enclose(Delimiter::Bracket, inner.iter().cloned())
}

/// Invokes the macro `path`, or `compile_error!` at the place of an error.
fn invoke(path: &str, arguments: Result<Vec<TokenTree>>) -> TokenStream {
    let (path, arguments, span) = match arguments {
        Ok(arguments) => (path, arguments, Span::call_site()),
        Err((span, text)) => ("compile_error", vec![Literal::string(text).into()], span),
    };
    let mut call = tokens(path.parse().expect("a path"));
    call.push(Punct::new('!', Spacing::Alone).into());
    call.push(enclose(Delimiter::Brace, arguments));
    call.iter_mut().for_each(|token| token.set_span(span));
    call.into_iter().collect()
}

fn plain(name: &Ident) -> String {
    name.to_string().trim_start_matches("r#").to_string()
}

/// Turns `balance_of`, `BalanceOf` and `_balance_of` into `balanceOf`.
fn camel_case(name: &Ident) -> String {
    let mut result = String::new();
    for word in plain(name).split('_').filter(|word| !word.is_empty()) {
        let mut letters = word.chars();
        result.extend(letters.next().map(|first| match result.is_empty() {
            true => first.to_ascii_lowercase(),
            false => first.to_ascii_uppercase(),
        }));
        result.extend(letters);
    }
    result
}

/// `identifier "name on the chain" [help]`
fn heading(item: &Item, name: &Ident, spell: fn(&Ident) -> String) -> Result<Vec<TokenTree>> {
    let text = spell(name);
    if !text.is_ascii() || !(1..=48).contains(&text.len()) {
        let message = "a name on the chain has 1 to 48 ASCII letters and digits";
        return Err((name.span(), message));
    }
    let text = Literal::string(&text).into();
    Ok(vec![name.clone().into(), text, bracket(&item.help)])
}

/// `[heading [Type] ...]`
fn fields<'a>(items: impl Iterator<Item = Item<'a>>) -> Result<TokenTree> {
    let mut out = Vec::new();
    for item in items {
        let (name, kind) = parse::typed_name(&item)?;
        out.extend(heading(&item, name, camel_case)?);
        out.push(bracket(kind));
    }
    Ok(bracket(&out))
}

/// `heading unique [map "map" field "field" ...]`, or nothing for another field.
fn index(item: &Item) -> Result<Vec<TokenTree>> {
    let (arguments, unique) = match &item.index {
        Some(index) => index,
        None => return Ok(Vec::new()),
    };
    let (name, _) = parse::typed_name(item)?;
    let wrong = (
        name.span(),
        "expected `#[index(map, field, ...)]`, with at most four fields",
    );
    let mut names = Vec::new();
    for argument in parse::list(arguments) {
        match argument.rest {
            [TokenTree::Ident(id)] => {
                names.extend([id.clone().into(), Literal::string(&camel_case(id)).into()]);
            }
            _ => return Err(wrong),
        }
    }
    if !(1..=5).contains(&(names.len() / 2)) {
        return Err(wrong);
    }
    let mut out = heading(item, name, camel_case)?;
    out.push(Ident::new(&unique.to_string(), name.span()).into());
    out.push(bracket(&names));
    Ok(out)
}

/// `heading fields index...`
fn structure(item: &Item) -> Result<Vec<TokenTree>> {
    let message = "expected a struct with named fields and without generic parameters";
    let (name, body) = parse::definition(item, "struct").ok_or((item.rest[0].span(), message))?;
    let mut out = heading(item, name, plain)?;
    out.push(fields(
        parse::list(&body).filter(|field| field.index.is_none()),
    )?);
    for field in parse::list(&body) {
        out.extend(index(&field)?);
    }
    Ok(out)
}

/// `heading`, and then `heading` or `heading fields` for each variant.
fn variants(item: &Item, spell: fn(&Ident) -> String, with_fields: bool) -> Result<Vec<TokenTree>> {
    let message = "expected an enum without generic parameters";
    let (name, body) = parse::definition(item, "enum").ok_or((item.rest[0].span(), message))?;
    let mut out = heading(item, name, plain)?;
    for variant in parse::list(&body) {
        let message = match with_fields {
            true => "an event has named fields, or none",
            false => "this variant cannot have fields; use a struct for data",
        };
        let (name, body) = match variant.rest {
            [TokenTree::Ident(name)] | [TokenTree::Ident(name), TokenTree::Punct(_), ..] => {
                (name, Vec::new())
            }
            [TokenTree::Ident(name), TokenTree::Group(body)]
                if with_fields && body.delimiter() == Delimiter::Brace =>
            {
                (name, tokens(body.stream()))
            }
            rest => return Err((rest[0].span(), message)),
        };
        out.extend(heading(&variant, name, spell)?);
        if with_fields {
            out.push(fields(parse::list(&body))?);
        }
    }
    Ok(out)
}

/// Makes a struct a record, or an enum without fields an enum of the interface.
#[proc_macro_derive(Value)]
pub fn derive_value(input: TokenStream) -> TokenStream {
    let input = tokens(input);
    let item = parse::item(&input);
    if is(&item.rest[0], "enum") {
        invoke("::vtchain::__enum", variants(&item, camel_case, false))
    } else {
        invoke("::vtchain::__record", structure(&item))
    }
}

/// Makes a struct of `Cell`, `Map` and `Index` fields the storage of a contract.
#[proc_macro_derive(Storage, attributes(index, unique_index))]
pub fn derive_storage(input: TokenStream) -> TokenStream {
    let arguments = structure(&parse::item(&tokens(input)));
    invoke("::vtchain::__storage", arguments)
}

/// Makes each variant of an enum an event.
#[proc_macro_derive(Events)]
pub fn derive_events(input: TokenStream) -> TokenStream {
    let arguments = variants(&parse::item(&tokens(input)), plain, true);
    invoke("::vtchain::__events", arguments)
}

/// Makes each variant of an enum a named error.
#[proc_macro_derive(Errors)]
pub fn derive_errors(input: TokenStream) -> TokenStream {
    let arguments = variants(&parse::item(&tokens(input)), plain, false);
    invoke("::vtchain::__errors", arguments)
}

/// `heading fields [Result] [flags]`, or nothing for what is not a public method.
fn method(item: &Item) -> Result<Vec<TokenTree>> {
    let is_flag = |name: &&Ident| FLAGS.contains(&name.to_string().as_str());
    let marks: Vec<&Ident> = item.attributes.iter().filter(is_flag).collect();
    if !item.public || !item.rest.iter().take(3).any(|token| is(token, "fn")) {
        return match marks.first() {
            Some(mark) => Err((mark.span(), "this attribute needs a `pub fn`")),
            None => Ok(Vec::new()),
        };
    }
    let message = "a public method is `pub fn name(&self, ...)` or `pub fn name(&mut self, ...)`, \
                   without generic parameters";
    let wrong = (item.rest[0].span(), message);
    let (name, parameters, result) = match item.rest {
        [_, TokenTree::Ident(name), TokenTree::Group(list), result @ .., _] => {
            (name, tokens(list.stream()), result)
        }
        _ => return Err(wrong),
    };
    let mut parameters = parse::list(&parameters);
    let mut flags: Vec<String> = marks.iter().map(|mark| mark.to_string()).collect();
    match parameters.next().ok_or(wrong)?.rest {
        [and, this] if is(and, "&") && is(this, "self") => flags.push("view".into()),
        [and, word, this] if is(and, "&") && is(word, "mut") && is(this, "self") => {}
        _ => return Err(wrong),
    }
    let unit = [enclose(Delimiter::Parenthesis, [])];
    let mut out = heading(item, name, camel_case)?;
    out.push(fields(parameters)?);
    out.push(bracket(result.get(2..).unwrap_or(&unit)));
    let flags = flags.iter().map(|flag| Literal::string(flag).into());
    out.push(enclose(Delimiter::Bracket, flags));
    Ok(out)
}

/// `Contract [events] [errors] method...`
fn methods(options: &[TokenTree], item: &Item) -> Result<Vec<TokenTree>> {
    let message = "#[contract] belongs on `impl Name { ... }`";
    let (name, body) = parse::definition(item, "impl").ok_or((item.rest[0].span(), message))?;
    let (mut events, mut errors) = (Vec::new(), Vec::new());
    for option in parse::list(options) {
        match option.rest {
            [key, _, kind @ ..] if is(key, "events") => events.push(bracket(kind)),
            [key, _, kind @ ..] if is(key, "errors") => errors.push(bracket(kind)),
            _ => return Err((item.rest[0].span(), "expected `events = T` or `errors = T`")),
        }
    }
    let mut out = vec![name.clone().into(), bracket(&events), bracket(&errors)];
    for member in parse::members(&body) {
        out.extend(method(&parse::item(member))?);
    }
    Ok(out)
}

/// Removes the attributes that only `contract` knows from the body of an `impl`.
fn without_flags(body: &Group) -> TokenTree {
    let mut kept: Vec<TokenTree> = Vec::new();
    for token in body.stream() {
        let text = group(&token, Delimiter::Bracket).map(|inner| inner.stream().to_string());
        if text.map_or(false, |text| FLAGS.contains(&text.as_str()))
            && kept.last().map_or(false, |last| is(last, "#"))
        {
            kept.pop();
        } else {
            kept.push(token);
        }
    }
    let mut result = enclose(body.delimiter(), kept);
    result.set_span(body.span());
    result
}

/// Makes the public methods of an `impl` the methods of the contract.
///
/// `#[contract(events = E, errors = F)]` names the enums of its events and
/// errors. A method that takes `&self` is a view. `#[payable]`, `#[reentrant]`
/// and `#[internal]` set the other flags.
#[proc_macro_attribute]
pub fn contract(options: TokenStream, input: TokenStream) -> TokenStream {
    let mut input = tokens(input);
    let arguments = methods(&tokens(options), &parse::item(&input));
    if let Some(TokenTree::Group(body)) = input.last() {
        let body = without_flags(body);
        input.pop();
        input.push(body);
    }
    let entry = invoke("::vtchain::__contract", arguments);
    input.into_iter().chain(entry).collect()
}
