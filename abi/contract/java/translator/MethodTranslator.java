// SPDX-License-Identifier: Apache-2.0
package vtchain.translator;

import java.util.List;
import org.objectweb.asm.ConstantDynamic;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.IntInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.LookupSwitchInsnNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Translates one method to C: constants, local variables, arithmetic and jumps. */
final class MethodTranslator {
    private static final List<String> COMPARISONS = List.of("==", "!=", "<", ">=", ">", "<=");
    private static final List<Object> CONSTANTS =
            List.of(-1, 0, 1, 2, 3, 4, 5, 0L, 1L, 0f, 1f, 2f, 0d, 1d);

    private final Program program;
    private final JavaMethod method;
    private final Flow flow;
    private final Operands operands;
    private final ObjectTranslator objects;

    MethodTranslator(Program program, JavaMethod method) {
        this.program = program;
        this.method = method;
        flow = new Flow(program, method);
        operands = flow.operands;
        objects = new ObjectTranslator(program, method, flow);
    }

    String translate() {
        String objection = program.library.objection(method);
        if (objection == null && method.node.instructions.size() == 0) {
            objection = method + " is not supported: it has no code";
        }
        if (objection != null) {
            flow.endUnsupported(objection);
        } else {
            flow.run(instruction -> {
                try {
                    instruction(instruction);
                } catch (Unresolved e) {
                    flow.endUnsupported(e.getMessage());
                }
            });
        }
        return flow.function();
    }

    private void instruction(AbstractInsnNode instruction) {
        int opcode = instruction.getOpcode();
        if (opcode <= Opcodes.LDC) {
            constant(instruction);
        } else if (instruction instanceof VarInsnNode variable) {
            local(opcode, variable.var);
        } else if (instruction instanceof IincInsnNode increment) {
            String local = operands.local(Kind.INT, increment.var);
            operands.assign(local, local + " + " + increment.incr);
        } else if (opcode >= Opcodes.POP && opcode <= Opcodes.SWAP) {
            operands.shuffle(opcode);
        } else if (Arithmetic.covers(opcode)) {
            if (Arithmetic.isIntegerDivision(opcode)) {
                flow.raiseIf("IS_ZERO(" + operands.peek() + ")");
            }
            Arithmetic.apply(opcode, operands);
        } else if (instruction instanceof JumpInsnNode jump) {
            jump(opcode, jump.label);
        } else if (opcode == Opcodes.TABLESWITCH || opcode == Opcodes.LOOKUPSWITCH) {
            select(instruction);
        } else if (opcode >= Opcodes.IRETURN && opcode <= Opcodes.RETURN) {
            flow.endWithReturn(opcode == Opcodes.RETURN ? "" : operands.pop().text());
        } else {
            objects.instruction(instruction);
        }
    }

    private void constant(AbstractInsnNode instruction) {
        int opcode = instruction.getOpcode();
        if (instruction instanceof IntInsnNode number) {
            objects.pushConstant(Kind.INT, number.operand);
        } else if (instruction instanceof LdcInsnNode load) {
            loadConstant(load.cst);
        } else if (opcode == Opcodes.ACONST_NULL) {
            objects.pushConstant(Kind.REFERENCE, null);
        } else if (opcode != Opcodes.NOP) {
            loadConstant(CONSTANTS.get(opcode - Opcodes.ICONST_M1));
        }
    }

    /** Generated code can load any object of the translator's JVM. */
    private void loadConstant(Object value) {
        if (value instanceof Handle || value instanceof ConstantDynamic
                || value instanceof Type signature && signature.getSort() == Type.METHOD) {
            flow.endUnsupported("a dynamic constant is not supported: it needs reflection");
            return;
        }
        if (value instanceof Type type) {
            JavaClass named = program.classes.get(type);
            if (named.component != null) {
                // Arrays.copyOf creates an array from its class.
                program.instantiate(named);
            }
            objects.pushConstant(Kind.REFERENCE, named);
            return;
        }
        if (value instanceof String text
                && (method.owner.isUsers() || program.classes.isFromJar(method.owner))) {
            program.literals.add(text);
        }
        objects.pushConstant(value instanceof Integer ? Kind.INT : value instanceof Long ? Kind.LONG
                : value instanceof Float ? Kind.FLOAT : value instanceof Double ? Kind.DOUBLE
                : Kind.REFERENCE, value);
    }

    private void local(int opcode, int slot) {
        if (opcode < Opcodes.ISTORE) {
            Kind kind = Kind.values()[opcode - Opcodes.ILOAD];
            String local = operands.local(kind, slot);
            if (slot == 0 && !method.is(Opcodes.ACC_STATIC)) {
                // javac never assigns to the receiver.
                operands.pushConstant(kind, local);
                flow.notNull.add(local);
            } else {
                operands.push(kind, local);
            }
        } else {
            Value value = operands.pop();
            String local = operands.local(value.kind(), slot);
            operands.assign(local, value.text());
            flow.notNull.remove(local);
        }
    }

    private void jump(int opcode, LabelNode label) {
        if (opcode == Opcodes.GOTO) {
            flow.end(flow.jump(label));
            return;
        }
        // Folding the JDK's constant flags keeps assertions and parallel streams unreachable.
        Integer known = opcode <= Opcodes.IFNE ? operands.peek().constant() : null;
        Value condition = new Value(Kind.INT, condition(opcode), false);
        if (known == null) {
            String test = (operands.isEmpty() ? condition : operands.stabilize(condition)).text();
            flow.emit("if (" + test + ") " + flow.jump(label));
            flow.notNull.removeIf(name -> name.startsWith("rs"));
        } else if (known == 0 == (opcode == Opcodes.IFEQ)) {
            flow.end(flow.jump(label));
        }
    }

    private String condition(int opcode) {
        if (opcode >= Opcodes.IFNULL) {
            return operands.pop() + (opcode == Opcodes.IFNULL ? " == NULL" : " != NULL");
        }
        String right = opcode >= Opcodes.IF_ICMPEQ ? operands.pop().text() : "0";
        String comparison = COMPARISONS.get((opcode - Opcodes.IFEQ) % COMPARISONS.size());
        return operands.pop() + " " + comparison + " " + right;
    }

    private void select(AbstractInsnNode instruction) {
        List<LabelNode> labels = Flow.targetsOf(instruction);
        StringBuilder text = new StringBuilder(
                "switch (" + operands.stabilize(operands.pop()) + ") {\n");
        for (int i = 0; i < labels.size() - 1; i++) {
            int key = instruction instanceof TableSwitchInsnNode table ? table.min + i
                    : ((LookupSwitchInsnNode) instruction).keys.get(i);
            text.append("case " + CText.number(key) + ": " + flow.jump(labels.get(i)) + "\n");
        }
        flow.end(text + "default: " + flow.jump(labels.get(labels.size() - 1)) + "\n}");
    }
}
