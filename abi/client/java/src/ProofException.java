// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

/** A proof does not hold. */
public final class ProofException extends VTChainException {
    private static final long serialVersionUID = 1;

    ProofException(String message, Throwable cause) {
        super(message, cause);
    }
}
