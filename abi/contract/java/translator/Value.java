// SPDX-License-Identifier: Apache-2.0
package vtchain.translator;

/**
 * An operand as a C expression without side effects. It is {@code stable} if no assignment in its
 * block can change it.
 */
record Value(Kind kind, String text, boolean stable) {
    /** The number, if this is an int constant that is not negative; otherwise null. */
    Integer constant() {
        return text.chars().allMatch(Character::isDigit) ? Integer.valueOf(text) : null;
    }

    @Override
    public String toString() {
        return text;
    }
}
