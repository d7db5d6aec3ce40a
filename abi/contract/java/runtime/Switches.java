// SPDX-License-Identifier: Apache-2.0
package vtchain.runtime;

/** What the code for a switch on patterns calls. */
public final class Switches {
    private Switches() {}

    static boolean isNumber(Object value, int label) {
        return value instanceof Number number ? number.intValue() == label
                : value instanceof Character character && character == label;
    }
}
