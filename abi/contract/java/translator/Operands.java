// SPDX-License-Identifier: Apache-2.0
package vtchain.translator;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;

/**
 * The JVM's operand stack during the translation of one method. Within a block it holds
 * expressions. Between blocks the operands are in variables that are named after their depth.
 */
final class Operands {
    private static final int MAX_EXPRESSION = 200;

    private final List<Value> stack = new ArrayList<>();
    private final Set<String> variables = new TreeSet<>();
    private final Consumer<String> statements;
    private int temporaries;

    Operands(Consumer<String> statements) {
        this.statements = statements;
    }

    /** Every C variable that the method uses. */
    Set<String> variables() {
        return variables;
    }

    String local(Kind kind, int slot) {
        variables.add(kind.local(slot));
        return kind.local(slot);
    }

    /** The variable that carries an operand from one block to the next. */
    String carrier(Kind kind, int depth) {
        String name = kind.letter + "s" + depth;
        variables.add(name);
        return name;
    }

    void startBlock(List<Kind> kinds) {
        temporaries = 0;
        stack.clear();
        kinds.forEach(kind -> push(kind, carrier(kind, stack.size())));
    }

    /** Moves the operands to their carriers, and returns their kinds. */
    List<Kind> endBlock() {
        for (int i = 0; i < stack.size(); i++) {
            if (!isCarried(i)) {
                stack.set(i, stabilize(stack.get(i)));
            }
        }
        for (int i = 0; i < stack.size(); i++) {
            if (!isCarried(i)) {
                Kind kind = stack.get(i).kind();
                statements.accept(carrier(kind, i) + " = " + stack.get(i) + ";");
                stack.set(i, new Value(kind, carrier(kind, i), false));
            }
        }
        return stack.stream().map(Value::kind).toList();
    }

    /** The operands that can refer to an object in the heap. */
    List<String> references() {
        return stack.stream().filter(value -> value.kind() == Kind.REFERENCE).map(Value::text)
                .filter(text -> !text.equals("NULL") && !text.startsWith("OBJECT(")).toList();
    }

    boolean isEmpty() {
        return stack.isEmpty();
    }

    void push(Kind kind, String expression) {
        Value value = new Value(kind, expression, false);
        stack.add(expression.length() > MAX_EXPRESSION ? stabilize(value) : value);
    }

    void pushConstant(Kind kind, String expression) {
        stack.add(new Value(kind, expression, true));
    }

    /** Evaluates an expression now, because it reads memory or has an effect. */
    Value pushResult(Kind kind, String expression) {
        stack.add(stabilize(new Value(kind, expression, false)));
        return peek();
    }

    Value peek() {
        return stack.get(stack.size() - 1);
    }

    Value pop() {
        return stack.remove(stack.size() - 1);
    }

    /** Pops several operands, and returns them in the order in which they were pushed. */
    List<Value> pop(int count) {
        List<Value> top = stack.subList(stack.size() - count, stack.size());
        List<Value> values = List.copyOf(top);
        top.clear();
        return values;
    }

    /** Assigns to a local variable, after saving the operands that depend on its old value. */
    void assign(String local, String expression) {
        stack.replaceAll(value -> value.text().contains(local) ? stabilize(value) : value);
        statements.accept(local + " = " + expression + ";");
    }

    /** Runs one of the instructions from POP to SWAP. */
    void shuffle(int opcode) {
        switch (opcode) {
            case Opcodes.POP -> popSlots(1);
            case Opcodes.POP2 -> popSlots(2);
            case Opcodes.SWAP -> Collections.swap(stack, stack.size() - 1, stack.size() - 2);
            default -> {
                int form = opcode - Opcodes.DUP;
                List<Value> copied = popSlots(1 + form / 3).stream().map(this::stabilize).toList();
                List<Value> skipped = popSlots(form % 3);
                Stream.of(copied, skipped, copied).forEach(stack::addAll);
            }
        }
    }

    Value stabilize(Value value) {
        if (value.stable()) {
            return value;
        }
        String name = value.kind().letter + "t" + temporaries++;
        variables.add(name);
        statements.accept(name + " = " + value + ";");
        return new Value(value.kind(), name, true);
    }

    private List<Value> popSlots(int slots) {
        int count = 0;
        for (int taken = 0; taken < slots; count++) {
            taken += stack.get(stack.size() - 1 - count).kind().slots();
        }
        return pop(count);
    }

    private boolean isCarried(int depth) {
        return stack.get(depth).text().equals(stack.get(depth).kind().letter + "s" + depth);
    }
}
