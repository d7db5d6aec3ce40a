// SPDX-License-Identifier: Apache-2.0
package vtchain.translator;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.LookupSwitchInsnNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;
import org.objectweb.asm.tree.TryCatchBlockNode;

/**
 * The control flow of the C function for one method: its blocks, its jumps, and the paths that
 * exceptions take. A block is translated only if a translated instruction leads to it.
 */
final class Flow {
    final Operands operands = new Operands(this::emit);
    /** The expressions that are known not to be null at this point of the block. */
    final Set<String> notNull = new HashSet<>();

    private final Program program;
    private final JavaMethod method;
    private final InsnList code;
    private final int[] lines;
    private final Set<AbstractInsnNode> targets = new HashSet<>();
    /** The last instruction of the loop that starts at each of these. */
    private final Map<Integer, Integer> loops = new HashMap<>();
    private final Map<Integer, Block> blocks = new TreeMap<>();
    private final Deque<Block> queue = new ArrayDeque<>();
    private final Map<String, String> landings = new HashMap<>();
    private final Set<String> nullLandings = new HashSet<>();
    private Block block;
    private Step step;
    private int position;
    private boolean ended;

    private record Block(int start, List<Kind> stack, Step entry, StringBuilder text) {}

    Flow(Program program, JavaMethod method) {
        this.program = program;
        this.method = method;
        code = method.node.instructions;
        lines = new int[code.size() + 1];
        int line = 0;
        for (AbstractInsnNode instruction : code) {
            line = instruction instanceof LineNumberNode number ? number.line : line;
            lines[code.indexOf(instruction)] = line;
            targets.addAll(targetsOf(instruction));
            if (instruction instanceof JumpInsnNode jump
                    && code.indexOf(jump.label) < code.indexOf(jump)) {
                loops.put(code.indexOf(jump.label), code.indexOf(jump));
            }
        }
        method.node.tryCatchBlocks.forEach(handler -> targets.add(handler.handler));
        block = blockAt(0, List.of());
        step = block.entry;
        method.entry = step;
        method.safePoints.clear();
    }

    /** The labels that an instruction can jump to. A switch's default is the last. */
    static List<LabelNode> targetsOf(AbstractInsnNode instruction) {
        List<LabelNode> labels = new ArrayList<>();
        if (instruction instanceof JumpInsnNode jump) {
            labels.add(jump.label);
        } else if (instruction instanceof TableSwitchInsnNode table) {
            labels.addAll(table.labels);
            labels.add(table.dflt);
        } else if (instruction instanceof LookupSwitchInsnNode lookup) {
            labels.addAll(lookup.labels);
            labels.add(lookup.dflt);
        }
        return labels;
    }

    /** Passes each reachable instruction to {@code translator}. */
    void run(Consumer<AbstractInsnNode> translator) {
        while (!queue.isEmpty()) {
            block = queue.remove();
            step = block.entry;
            operands.startBlock(block.stack);
            notNull.clear();
            ended = false;
            if (loops.containsKey(block.start)) {
                markSafePoint(block.start, block.start, loops.get(block.start));
            }
            for (position = block.start; !ended; position++) {
                AbstractInsnNode instruction = code.get(position);
                if (method.owner.isUsers() && lines[position] > 0) {
                    program.cause = new Place(method.owner.file, lines[position]);
                }
                if (position > block.start && targets.contains(instruction)) {
                    end(jump((LabelNode) instruction));
                } else if (instruction.getOpcode() >= 0) {
                    translator.accept(instruction);
                }
            }
        }
    }

    /** The finished C function. */
    String function() {
        StringBuilder out = new StringBuilder(method.prototype(method.symbol())).append(" {\n");
        method.parameterNames().forEach(operands.variables()::remove);
        operands.variables().forEach(
                name -> out.append(Kind.ofVariable(name).cType + " " + name + "; "));
        blocks.values().forEach(part -> out.append("\nL" + part.start + ":;\n").append(part.text));
        landings.entrySet().stream().sorted(Map.Entry.comparingByValue()).forEach(landing -> {
            String label = landing.getValue();
            if (nullLandings.contains(label)) {
                out.append("N" + label + ": throw_null_pointer();\n");
            }
            out.append(label + ": " + landing.getKey() + "\n");
        });
        return out.append("}\n").toString();
    }

    void emit(String statement) {
        block.text.append(statement).append('\n');
    }

    /** Emits the last statement of the block. */
    void end(String statement) {
        emit(statement);
        ended = true;
    }

    void endWithReturn(String value) {
        step = step.then(lines[position], position);
        step.returns = true;
        end("return " + value + ";");
    }

    void endUnsupported(String message) {
        step = step.then(lines[position], position);
        step.unsupported = message;
        String subject = message.substring(0, message.indexOf(" is not supported"));
        end("throw_unsupported(" + program.image.reference(subject) + "); " + raise());
    }

    void noteCall(Callee callee) {
        step = step.then(lines[position], position);
        step.callee = callee;
    }

    void noteAllocation() {
        step = step.then(lines[position], position);
        step.allocates = true;
    }

    /** Lets the user's code collect after this instruction, which recursive code needs. */
    void allowCollection() {
        if (method.owner.isUsers() && lines[position] > 0) {
            markSafePoint(position + 1, position, position);
        }
    }

    /** Tells the SDK which line of the user's source calls it. */
    void publishLine() {
        if (method.owner.isUsers() && lines[position] > 0) {
            emit("set_call_site(" + fileAndLine() + ");");
        }
    }

    /** Returns the statement that jumps to a label. It must be the next one to run. */
    String jump(LabelNode label) {
        Block target = blockAt(code.indexOf(label), operands.endBlock());
        step.next.add(target.entry);
        return "goto L" + target.start + ";";
    }

    /** Returns the statement that takes the pending exception from here to its handler. */
    String raise() {
        return "goto " + landing() + ";";
    }

    /** Emits a test that is true if it has left an exception pending. */
    void raiseIf(String condition) {
        emit("if (" + condition + ") " + raise());
    }

    void checkNotNull(Value value) {
        if (!value.text().startsWith("OBJECT(") && notNull.add(value.text())) {
            String label = landing();
            nullLandings.add(label);
            emit("if (!" + value + ") goto N" + label + ";");
        }
    }

    /** The label of code that tries this instruction's handlers. Equal code is shared. */
    private String landing() {
        StringBuilder text = new StringBuilder();
        if (method.owner.isUsers() && lines[position] > 0) {
            text.append("locate(" + fileAndLine() + "); ");
        }
        for (TryCatchBlockNode handler : method.node.tryCatchBlocks) {
            if (code.indexOf(handler.start) <= position && position < code.indexOf(handler.end)
                    && (handler.type == null || program.classes.exists(handler.type))) {
                Block target = blockAt(code.indexOf(handler.handler), List.of(Kind.REFERENCE));
                if (method.owner.isUsers()) {
                    step.next.add(target.entry);
                }
                String matches = handler.type == null ? "1"
                        : program.isInstance("pending", program.classes.get(handler.type));
                text.append("if (" + matches + ") { " + operands.carrier(Kind.REFERENCE, 0)
                        + " = take_pending(); goto L" + target.start + "; } ");
            }
        }
        text.append(method.result() == Kind.VOID ? "return;" : "return 0;");
        return landings.computeIfAbsent(text.toString(), key -> "E" + landings.size());
    }

    private String fileAndLine() {
        String file = Path.of(method.owner.file).getFileName().toString();
        return program.image.reference(file) + ", " + lines[position];
    }

    private void markSafePoint(int next, int first, int last) {
        var candidate = new SafePoints.Candidate(next, first, last, lines[first],
                operands.references());
        method.safePoints.add(candidate);
        emit(candidate.mark());
    }

    private Block blockAt(int start, List<Kind> stack) {
        return blocks.computeIfAbsent(start, key -> {
            Block added = new Block(start, stack, new Step(), new StringBuilder());
            queue.add(added);
            return added;
        });
    }
}
