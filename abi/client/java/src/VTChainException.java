// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

/** The base of this package's exceptions. They have the same meanings in every SDK. */
public abstract sealed class VTChainException extends RuntimeException
        permits AccessException, ExecutionException, InputException, OutcomeUnknownException,
                ProofException, RejectedException, RpcException, UnavailableException {
    private static final long serialVersionUID = 1;

    VTChainException(String message, Throwable cause) {
        super(message, cause);
    }
}
