// SPDX-License-Identifier: Apache-2.0
package vtchain.translator;

import java.util.Arrays;
import java.util.BitSet;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Finds the local variables whose references a method may still read. */
final class Liveness {
    private final MethodNode method;
    private final InsnList code;
    private final BitSet[] live;
    private final BitSet assigned = new BitSet();

    Liveness(MethodNode method) {
        this.method = method;
        code = method.instructions;
        live = new BitSet[code.size() + 1];
        Arrays.setAll(live, position -> new BitSet());
        for (boolean changed = true; changed;) {
            changed = false;
            for (int position = code.size() - 1; position >= 0; position--) {
                BitSet before = compute(position);
                changed |= !before.equals(live[position]);
                live[position] = before;
            }
        }
    }

    /** The slots that are live before an instruction, except parameters that are never assigned. */
    BitSet before(int position) {
        BitSet slots = (BitSet) live[position].clone();
        slots.and(assigned);
        return slots;
    }

    private BitSet compute(int position) {
        AbstractInsnNode instruction = code.get(position);
        int opcode = instruction.getOpcode();
        BitSet slots = new BitSet();
        boolean continues = (opcode < Opcodes.GOTO || opcode > Opcodes.RETURN)
                && opcode != Opcodes.ATHROW;
        if (continues) {
            slots.or(live[position + 1]);
        }
        Flow.targetsOf(instruction).forEach(label -> slots.or(live[code.indexOf(label)]));
        if (opcode == Opcodes.ALOAD) {
            slots.set(((VarInsnNode) instruction).var);
        } else if (opcode == Opcodes.ASTORE) {
            slots.clear(((VarInsnNode) instruction).var);
            assigned.set(((VarInsnNode) instruction).var);
        }
        for (TryCatchBlockNode handler : method.tryCatchBlocks) {
            if (code.indexOf(handler.start) <= position && position < code.indexOf(handler.end)) {
                slots.or(live[code.indexOf(handler.handler)]);
            }
        }
        return slots;
    }
}
