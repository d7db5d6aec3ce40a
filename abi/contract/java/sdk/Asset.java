// SPDX-License-Identifier: Apache-2.0
package vtchain;

import java.util.Objects;

/** An asset, by its name if it is native and otherwise by its id in hexadecimal. */
public record Asset(String name) {
    public Asset {
        Objects.requireNonNull(name);
    }

    @Override
    public String toString() {
        return name;
    }
}
