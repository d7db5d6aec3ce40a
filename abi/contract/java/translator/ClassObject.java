// SPDX-License-Identifier: Apache-2.0
package vtchain.translator;

import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Supplies the fields that the runtime's patch adds to java.lang.Class. */
final class ClassObject {
    private final Program program;
    private final JavaClass type;
    private final Object[] interfaces;

    ClassObject(Program program, JavaClass type) {
        this.program = program;
        this.type = type;
        interfaces = type.interfaces.toArray();
    }

    /** The layout is needed only for the fields that hold numbers. */
    Object value(String field, Layout layout) {
        return switch (field) {
            case "name" -> name();
            case "simpleNameLength" -> type.simpleName().length();
            case "modifiers" -> type.node.access;
            case "parent" -> type.is(Opcodes.ACC_INTERFACE) ? null : type.superclass;
            case "interfaces" -> interfaces.length == 0 ? null : interfaces;
            case "componentType" -> type.component;
            case "arrayType" -> arrayType();
            case "primitive" -> type.type.getSort() < Type.ARRAY;
            case "comparable" -> type.node.signature != null && type.node.signature.contains(
                    "Ljava/lang/Comparable<" + type.type.getDescriptor() + ">;");
            case "number" -> layout.number(type);
            case "size" -> type.component == null ? layout.size(type)
                    : Kind.storedSize(type.component.type);
            default -> null;
        };
    }

    private String name() {
        return type.component == null ? type.toString() : type.node.name.replace('/', '.');
    }

    private JavaClass arrayType() {
        JavaClass array = program.classes.existingArrayOf(type);
        return program.instantiated.contains(array) ? array : null;
    }
}
