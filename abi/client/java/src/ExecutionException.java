// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import java.util.Optional;

/** A transaction, a simulation or a view failed. */
public sealed class ExecutionException extends VTChainException permits ContractException {
    private static final long serialVersionUID = 1;

    private final String code;
    private final transient Api.Receipt receipt;

    ExecutionException(String message, String code, Api.Receipt receipt) {
        super(message, null);
        this.code = code;
        this.receipt = receipt;
    }

    /** Throws the failure that a receipt's code and a run describe. The last two may be null. */
    static void check(String code, String text, Api.Run run, Api.Receipt receipt) {
        if (run != null && run.error() != null) {
            // The error of an action has only its number, and the code's text has the cause.
            boolean isAction =
                    "ActionFailed".equals(run.error().name()) && !"run_reverted".equals(code);
            throw new ContractException(run.error(), isAction ? ": " + text : "", code, receipt);
        }
        if (!"done".equals(code)) {
            throw new ExecutionException(text, code, receipt);
        }
    }

    /** Returns the code of the receipt, such as "asset_exists". */
    public String code() {
        return code;
    }

    /** With a receipt, the transaction is final and has paid its fee. */
    public Optional<Api.Receipt> receipt() {
        return Optional.ofNullable(receipt);
    }
}
