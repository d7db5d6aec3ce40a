// SPDX-License-Identifier: Apache-2.0
package vtchain.translator;

import java.util.List;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.commons.GeneratorAdapter;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;

/** Generates a method. The translator does not verify code, so access rules do not apply. */
final class Bytecode extends GeneratorAdapter {
    static final Type OBJECT = Type.getType(Object.class);
    static final Type STRING = Type.getType(String.class);
    private static final Type BUILDER = Type.getType(StringBuilder.class);

    final MethodNode node;

    Bytecode(int access, String name, String descriptor) {
        this(new MethodNode(access, name, descriptor, null, null));
    }

    private Bytecode(MethodNode node) {
        super(Opcodes.ASM9, node, node.access, node.name, node.desc);
        this.node = node;
    }

    static ClassNode newClass(String name, String superclass, List<String> interfaces) {
        ClassNode node = new ClassNode();
        node.visit(Opcodes.V17, Opcodes.ACC_FINAL | Opcodes.ACC_SYNTHETIC, name, null, superclass,
                interfaces.toArray(String[]::new));
        return node;
    }

    void call(int opcode, Class<?> owner, String name, Type result, Type... parameters) {
        visitMethodInsn(opcode, Type.getInternalName(owner), name,
                Type.getMethodDescriptor(result, parameters), false);
    }

    /** Pushes a StringBuilder that starts with a text. */
    void startText(String text) {
        newInstance(BUILDER);
        dup();
        push(text);
        call(Opcodes.INVOKESPECIAL, StringBuilder.class, "<init>", Type.VOID_TYPE, STRING);
    }

    /** Appends the top operand to the StringBuilder below it. */
    void append(Type type) {
        Type parameter = switch (type.getSort()) {
            case Type.BYTE, Type.SHORT -> Type.INT_TYPE;
            case Type.OBJECT, Type.ARRAY -> OBJECT;
            default -> type;
        };
        call(Opcodes.INVOKEVIRTUAL, StringBuilder.class, "append", BUILDER, parameter);
    }

    void endText() {
        call(Opcodes.INVOKEVIRTUAL, StringBuilder.class, "toString", STRING);
    }

    /** Converts the top operand by casting, boxing, unboxing or widening. */
    void convert(Type from, Type to) {
        if (from.equals(to)) {
            return;
        }
        if (to.getSort() == Type.VOID) {
            visitInsn(from.getSize() == 2 ? Opcodes.POP2 : Opcodes.POP);
        } else if (isPrimitive(from) && isPrimitive(to)) {
            cast(from, to);
        } else if (isPrimitive(from)) {
            valueOf(from);
        } else if (!isPrimitive(to)) {
            checkCast(to);
        } else if (from.equals(Type.getType(Character.class))) {
            unbox(Type.CHAR_TYPE);
            cast(Type.CHAR_TYPE, to);
        } else {
            unbox(to);
        }
    }

    private static boolean isPrimitive(Type type) {
        return type.getSort() < Type.ARRAY;
    }
}
