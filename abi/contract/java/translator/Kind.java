// SPDX-License-Identifier: Apache-2.0
package vtchain.translator;

import org.objectweb.asm.Type;

/** How a value is held in a C variable. The first letter of a variable's name tells its kind. */
enum Kind {
    // The first five are in the order of the JVM's typed opcodes.
    INT('i', "i32"), LONG('j', "i64"), FLOAT('f', "float"), DOUBLE('d', "double"),
    REFERENCE('r', "ref"), VOID('v', "void");

    final char letter;
    final String cType;

    Kind(char letter, String cType) {
        this.letter = letter;
        this.cType = cType;
    }

    static Kind of(Type type) {
        return switch (type.getSort()) {
            case Type.VOID -> VOID;
            case Type.LONG -> LONG;
            case Type.FLOAT -> FLOAT;
            case Type.DOUBLE -> DOUBLE;
            case Type.OBJECT, Type.ARRAY -> REFERENCE;
            default -> INT;
        };
    }

    static Kind ofVariable(String name) {
        return values()["ijfdr".indexOf(name.charAt(0))];
    }

    /** The C type of a field or an array element. */
    static String storedType(Type type) {
        return switch (type.getSort()) {
            case Type.BOOLEAN, Type.BYTE -> "i8";
            case Type.CHAR -> "u16";
            case Type.SHORT -> "i16";
            default -> of(type).cType;
        };
    }

    /** The bytes that a field or an array element takes. */
    static int storedSize(Type type) {
        return switch (type.getSort()) {
            case Type.BOOLEAN, Type.BYTE -> 1;
            case Type.CHAR, Type.SHORT -> 2;
            default -> 4 * of(type).slots();
        };
    }

    int slots() {
        return this == LONG || this == DOUBLE ? 2 : 1;
    }

    String local(int slot) {
        return letter + "l" + slot;
    }
}
