// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

/**
 * The transaction may still execute. Pass it to {@link Client#await}, and do not send a new one.
 */
public final class OutcomeUnknownException extends VTChainException {
    private static final long serialVersionUID = 1;

    private final SignedTransaction transaction;

    OutcomeUnknownException(SignedTransaction transaction, String reason, Throwable cause) {
        super("transaction " + transaction.id() + " may still execute, so wait for it and do not"
                + " sign it again: " + reason, cause);
        this.transaction = transaction;
    }

    public SignedTransaction transaction() {
        return transaction;
    }
}
