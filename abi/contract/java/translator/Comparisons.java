// SPDX-License-Identifier: Apache-2.0
package vtchain.translator;

import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import vtchain.internal.Fallbacks;

/** Replaces {@code ==} and {@code !=} between references by calls of {@link Fallbacks}. */
final class Comparisons {
    private static final String DESCRIPTOR =
            Type.getMethodDescriptor(Type.BOOLEAN_TYPE, Bytecode.OBJECT, Bytecode.OBJECT);

    private Comparisons() {}

    static void rewrite(ClassNode type) {
        for (MethodNode method : type.methods) {
            String test = method.name.equals("equals") ? "sameAndUnchanged" : "same";
            for (AbstractInsnNode at : method.instructions.toArray()) {
                int opcode = at.getOpcode();
                if (opcode == Opcodes.IF_ACMPEQ || opcode == Opcodes.IF_ACMPNE) {
                    method.instructions.insertBefore(at, new MethodInsnNode(Opcodes.INVOKESTATIC,
                            Type.getInternalName(Fallbacks.class), test, DESCRIPTOR));
                    ((JumpInsnNode) at).setOpcode(
                            opcode == Opcodes.IF_ACMPEQ ? Opcodes.IFNE : Opcodes.IFEQ);
                }
            }
        }
    }
}
