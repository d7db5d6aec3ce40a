// SPDX-License-Identifier: Apache-2.0
package vtchain.translator;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides where garbage is collected. {@link Flow} marks candidates: the head of each loop, and in
 * the user's code the place after each call. Those that follow no allocation are dropped, and
 * so are all but the last after the calls of one line.
 */
final class SafePoints {
    private static final Set<String> ALLOCATING_INTRINSICS =
            Set.of("new_array", "copy_object", "copy_array");

    private final Map<JavaMethod, List<Step>> steps = new HashMap<>();
    private final Set<JavaMethod> allocating = new HashSet<>();

    /**
     * A mark in a function's text, before the instruction at {@code position}. It is there for the
     * garbage of the instructions from {@code first} to {@code last}.
     */
    record Candidate(int position, int first, int last, int line, List<String> operands) {
        boolean isLoop() {
            return position == first;
        }

        String mark() {
            return "/* safe point " + first + " to " + last + " at " + position + " */";
        }
    }

    SafePoints(Program program) {
        program.functions.keySet().forEach(method -> steps.put(method, usualSteps(method)));
        for (boolean changed = true; changed;) {
            changed = false;
            for (JavaMethod method : program.functions.keySet()) {
                changed |= !allocating.contains(method)
                        && steps.get(method).stream().anyMatch(this::allocates)
                        && allocating.add(method);
            }
        }
    }

    /** Replaces the marks in a method's C function. */
    String complete(JavaMethod method, String function) {
        Map<Object, Candidate> chosen = new LinkedHashMap<>();
        method.safePoints.stream().filter(candidate -> isNeeded(method, candidate)).forEach(
                candidate ->
                        chosen.put(candidate.isLoop() ? candidate : candidate.line, candidate));
        if (chosen.isEmpty()) {
            return function;
        }
        Liveness liveness = new Liveness(method.node);
        String text = function.replaceFirst("\n", "\ngc_time frame = gc_now();\n");
        for (Candidate candidate : chosen.values()) {
            Set<String> roots = new LinkedHashSet<>(candidate.operands);
            liveness.before(candidate.position).stream()
                    .forEach(slot -> roots.add(Kind.REFERENCE.local(slot)));
            text = text.replace(candidate.mark(), "if (gc_due(frame)) { gc_begin(frame); "
                    + roots.stream().map(root -> "gc_keep(" + root + "); ")
                            .collect(Collectors.joining()) + "gc_finish(); }");
        }
        return text;
    }

    private boolean isNeeded(JavaMethod method, Candidate candidate) {
        boolean loopCatches = candidate.isLoop() && !method.node.tryCatchBlocks.isEmpty();
        return loopCatches || steps.get(method).stream().anyMatch(step ->
                step.position >= candidate.first && step.position <= candidate.last
                        && allocates(step));
    }

    private boolean allocates(Step step) {
        return step.allocates || step.callee != null && step.callee.targets().stream().anyMatch(
                target -> target.intrinsic == null ? allocating.contains(target)
                        : ALLOCATING_INTRINSICS.contains(target.intrinsic));
    }

    /** Nearly every method of a library can throw, so only its paths to a return count. */
    private static List<Step> usualSteps(JavaMethod method) {
        List<Step> all = new ArrayList<>(method.entry.walk(step -> true));
        Set<Step> returning = new HashSet<>();
        for (boolean changed = !method.owner.isUsers(); changed;) {
            changed = false;
            for (int i = all.size() - 1; i >= 0; i--) {
                Step step = all.get(i);
                changed |= (step.returns || step.next.stream().anyMatch(returning::contains))
                        && returning.add(step);
            }
        }
        all.removeIf(step -> !step.allocates && step.callee == null
                || !method.owner.isUsers() && !returning.contains(step));
        return all;
    }
}
