// SPDX-License-Identifier: Apache-2.0
package vtchain.translator;

/** Spells names and constants in C. */
final class CText {
    private CText() {}

    static String identifier(String name) {
        StringBuilder result = new StringBuilder();
        for (char c : name.toCharArray()) {
            result.append(c < 128 && Character.isLetterOrDigit(c) ? c : '_');
        }
        return result.toString();
    }

    /** A boxed primitive. Floating-point values are written as bits, which keeps them exact. */
    static String number(Object value) {
        if (value instanceof Long number) {
            return "(i64)0x" + Long.toHexString(number) + "ull";
        } else if (value instanceof Float number) {
            return "float_from_bits(" + number(Float.floatToRawIntBits(number)) + ")";
        } else if (value instanceof Double number) {
            return "double_from_bits(" + number(Double.doubleToRawLongBits(number)) + ")";
        }
        int number = (int) bits(value);
        return number == Integer.MIN_VALUE ? "INT32_MIN" : number < 0 ? "(" + number + ")"
                : Integer.toString(number);
    }

    /** The bits that a boxed primitive has in memory. */
    static long bits(Object value) {
        if (value instanceof Boolean truth) {
            return truth ? 1 : 0;
        } else if (value instanceof Character character) {
            return character;
        } else if (value instanceof Float number) {
            return Float.floatToRawIntBits(number);
        } else if (value instanceof Double number) {
            return Double.doubleToRawLongBits(number);
        }
        return ((Number) value).longValue();
    }
}
