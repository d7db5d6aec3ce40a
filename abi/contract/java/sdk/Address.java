// SPDX-License-Identifier: Apache-2.0
package vtchain;

import java.util.Objects;

/** An account or a contract. Addresses compare as they sort in storage. */
public record Address(String text) implements Comparable<Address> {
    /**
     * Takes the text as the chain prints it, in lower case. The node checks it when it is used.
     */
    public Address {
        Objects.requireNonNull(text);
    }

    @Override
    public int compareTo(Address other) {
        return text.compareTo(other.text);
    }

    @Override
    public String toString() {
        return text;
    }
}
