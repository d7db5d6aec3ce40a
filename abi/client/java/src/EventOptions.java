// SPDX-License-Identifier: Apache-2.0
package vtchain.client;

import java.util.Objects;

/**
 * Where a subscription begins.
 *
 * @param height The first block, or null for the next one.
 * @param lastId The id of the last event that was processed, or null. It overrides the height.
 */
public record EventOptions(Long height, String lastId, boolean hasProof) {
    public EventOptions {
        if (lastId != null) {
            Connection.checkHeader(lastId, "the event id");
        }
    }

    public static EventOptions fromNextBlock() {
        return new EventOptions(null, null, false);
    }

    public static EventOptions fromHeight(long height) {
        return new EventOptions(height, null, false);
    }

    public static EventOptions after(String eventId) {
        return new EventOptions(null, Objects.requireNonNull(eventId), false);
    }

    /** Asks for a proof with each transaction. */
    public EventOptions withProof() {
        return new EventOptions(height, lastId, true);
    }
}
