// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

/**
 * No node answered in time, the client was closed or the thread was interrupted. If a transaction
 * was being sent, no node has it.
 */
public final class UnavailableException extends VTChainException {
    private static final long serialVersionUID = 1;

    UnavailableException(String message, Throwable cause) {
        super(message, cause);
    }
}
