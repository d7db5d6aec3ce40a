// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import java.util.function.Function;

/**
 * The place of an entry in the state. Each entry of {@link Ledger} has a method {@code entryKey}.
 *
 * @param ledger The number of the ledger whose tree holds the entry.
 * @param path The path in that tree.
 */
public record EntryKey<T>(int ledger, Bytes path, Function<Bytes, T> decoder) {}
