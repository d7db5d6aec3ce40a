// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

/** A contract failed with an error of its own. */
public final class ContractException extends ExecutionException {
    private static final long serialVersionUID = 1;

    private final String reason;
    private final String location;

    ContractException(Api.ContractError error, String more, String code, Api.Receipt receipt) {
        super(error.name() + ": " + error.message() + more, code, receipt);
        this.reason = error.name();
        this.location = error.location();
    }

    /** Returns the name of the error. */
    public String reason() {
        return reason;
    }

    /** Returns the place in the contract's source. */
    public String location() {
        return location;
    }
}
