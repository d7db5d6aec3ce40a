// SPDX-License-Identifier: Apache-2.0
package vtchain.translator;

import java.util.Map;
import java.util.stream.Collectors;

/** A mistake in the user's source. Each line of the message is {@code file:line: text}. */
final class BuildError extends RuntimeException {
    private static final long serialVersionUID = 1;

    BuildError(String lines) {
        super(lines);
    }

    BuildError(Place place, String text) {
        this(place + ": " + text);
    }

    /** Reports all of several errors at once. */
    static void throwIfAny(Map<Place, String> errors) {
        if (!errors.isEmpty()) {
            throw new BuildError(errors.entrySet().stream()
                    .map(error -> error.getKey() + ": " + error.getValue())
                    .collect(Collectors.joining("\n")));
        }
    }
}
