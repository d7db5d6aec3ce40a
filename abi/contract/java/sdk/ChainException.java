// SPDX-License-Identifier: Apache-2.0
package vtchain;

/** An error from the node, such as {@code InsufficientFunds}, or from a called contract. */
public final class ChainException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final String name;

    /** If nothing catches the exception, the call fails with this name and message. */
    public ChainException(String name, String message) {
        super(message);
        this.name = name;
    }

    public String name() {
        return name;
    }
}
