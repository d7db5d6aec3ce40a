// SPDX-License-Identifier: Apache-2.0
package vtchain.translator;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** A node of a method's flow graph, with what {@link Blockers} and {@link SafePoints} need. */
final class Step {
    final List<Step> next = new ArrayList<>();
    int line;
    /** The index of the instruction. */
    int position;
    Callee callee;
    /** The message, if the step uses something that contracts do not have. */
    String unsupported;
    boolean allocates;
    boolean returns;

    Step then(int sourceLine, int instruction) {
        Step step = new Step();
        step.line = sourceLine;
        step.position = instruction;
        next.add(step);
        return step;
    }

    /** Returns the steps that can be reached through those that pass the test. */
    Set<Step> walk(Predicate<Step> passes) {
        Set<Step> seen = new LinkedHashSet<>(List.of(this));
        Deque<Step> queue = new ArrayDeque<>(seen);
        while (!queue.isEmpty()) {
            Step step = queue.remove();
            if (passes.test(step)) {
                step.next.stream().filter(seen::add).forEach(queue::add);
            }
        }
        return seen;
    }
}
