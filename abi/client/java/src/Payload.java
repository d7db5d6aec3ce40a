// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

/** What a transaction does. {@link Ledger} has a record for each kind, named {@code Tx...}. */
public interface Payload {
    int transactionKind();

    Bytes encode();

    /** A payload of a kind that this release does not know, or one that is malformed. */
    record Raw(int transactionKind, Bytes data) implements Payload {
        @Override
        public Bytes encode() {
            return data;
        }
    }
}
