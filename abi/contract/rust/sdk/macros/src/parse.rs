// SPDX-License-Identifier: Apache-2.0

//! Takes apart the few kinds of item that the macros accept. rustc has checked
//! their syntax already.

use proc_macro::{Delimiter, Group, Ident, Span, TokenStream, TokenTree};

/// A message and the place that it is about.
pub type Result<T> = std::result::Result<T, (Span, &'static str)>;

/// A struct, an enum, a variant, a field, a method or a parameter.
pub struct Item<'a> {
    /// The literals of the first paragraph of its documentation.
    pub help: Vec<TokenTree>,
    /// The names of its other attributes.
    pub attributes: Vec<Ident>,
    /// The arguments of `#[index]` or `#[unique_index]`, and whether it is unique.
    pub index: Option<(Vec<TokenTree>, bool)>,
    pub public: bool,
    /// What follows the attributes and the visibility.
    pub rest: &'a [TokenTree],
}

/// Is the token this word or this punctuation?
pub fn is(token: &TokenTree, text: &str) -> bool {
    !matches!(token, TokenTree::Group(_)) && token.to_string() == text
}

pub fn group(token: &TokenTree, delimiter: Delimiter) -> Option<&Group> {
    match token {
        TokenTree::Group(group) if group.delimiter() == delimiter => Some(group),
        _ => None,
    }
}

pub fn tokens(stream: TokenStream) -> Vec<TokenTree> {
    stream.into_iter().collect()
}

pub fn item(mut rest: &[TokenTree]) -> Item<'_> {
    let (mut help, mut attributes) = (Vec::new(), Vec::new());
    let mut index = None;
    // The first member of an `impl` follows its inner attributes.
    while rest.len() > 2 && is(&rest[0], "#") && is(&rest[1], "!") {
        rest = &rest[3..];
    }
    while let [hash, TokenTree::Group(body), tail @ ..] = rest {
        if !is(hash, "#") {
            break;
        }
        match &tokens(body.stream())[..] {
            [doc, _, text] if is(doc, "doc") => help.push(text.clone()),
            [name, TokenTree::Group(list)] if is(name, "index") || is(name, "unique_index") => {
                index = Some((tokens(list.stream()), is(name, "unique_index")));
            }
            [TokenTree::Ident(name), ..] => attributes.push(name.clone()),
            _ => {}
        }
        rest = tail;
    }
    if let Some(blank) = help.iter().position(|line| is(line, "\"\"")) {
        help.truncate(blank);
    }
    let mut public = false;
    if rest.first().map_or(false, |first| is(first, "pub")) {
        public = group(&rest[1], Delimiter::Parenthesis).is_none();
        rest = &rest[if public { 1 } else { 2 }..];
    }
    Item {
        help,
        attributes,
        index,
        public,
        rest,
    }
}

/// Splits at the commas outside of angle brackets.
pub fn list(tokens: &[TokenTree]) -> impl Iterator<Item = Item<'_>> {
    let mut depth = 0;
    tokens
        .split(move |token| {
            depth += i32::from(is(token, "<")) - i32::from(is(token, ">"));
            depth <= 0 && is(token, ",")
        })
        .filter(|part| !part.is_empty())
        .map(item)
}

/// Splits the body of an `impl`. An item ends with a semicolon or with braces.
pub fn members(tokens: &[TokenTree]) -> impl Iterator<Item = &[TokenTree]> {
    tokens.split_inclusive(|token| is(token, ";") || group(token, Delimiter::Brace).is_some())
}

/// Returns the name and the type of a field or a parameter.
pub fn typed_name<'a>(item: &Item<'a>) -> Result<(&'a Ident, &'a [TokenTree])> {
    let rest = &item.rest[usize::from(is(&item.rest[0], "mut"))..];
    match rest {
        [TokenTree::Ident(name), colon, kind @ ..] if is(colon, ":") && !is(&rest[0], "_") => {
            Ok((name, kind))
        }
        _ => Err((rest[0].span(), "expected `name: Type`")),
    }
}

/// Returns the name and the body of `KEYWORD Name { ... }`. `struct Name;` has
/// an empty body.
pub fn definition<'a>(item: &Item<'a>, keyword: &str) -> Option<(&'a Ident, Vec<TokenTree>)> {
    match item.rest {
        [word, TokenTree::Ident(name), body] if is(word, keyword) => {
            let braces = group(body, Delimiter::Brace).map(Group::stream);
            Some((name, tokens(braces.unwrap_or_default())))
        }
        _ => None,
    }
}
