// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

/** A node refused the credentials, is not trusted by TLS, or serves another chain. */
public final class AccessException extends VTChainException {
    private static final long serialVersionUID = 1;

    AccessException(String message, Throwable cause) {
        super(message, cause);
    }
}
