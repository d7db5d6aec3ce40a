// SPDX-License-Identifier: Apache-2.0
package vtchain.translator;

/** A mistake in the user's source. Each line of the message is {@code file:line: text}. */
final class BuildError extends RuntimeException {
    private static final long serialVersionUID = 1;

    BuildError(String lines) {
        super(lines);
    }

    BuildError(Place place, String text) {
        this(place + ": " + text);
    }
}
