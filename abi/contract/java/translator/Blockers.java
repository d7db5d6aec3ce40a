// SPDX-License-Identifier: Apache-2.0
package vtchain.translator;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Finds the user's lines that need something unsupported. The JDK has many paths to threads, files
 * and clocks that a given call never takes, so a call counts only if it cannot return without one.
 * The other paths throw UnsupportedOperationException when they run.
 */
final class Blockers {
    private final Map<JavaMethod, Optional<String>> verdicts = new HashMap<>();
    private final Map<Place, String> errors = new TreeMap<>();

    private Blockers() {}

    static void check(Program program) {
        Blockers blockers = new Blockers();
        for (JavaMethod method : program.functions.keySet()) {
            if (method.owner.isUsers()) {
                blockers.report(method);
            }
        }
        if (!blockers.errors.isEmpty()) {
            throw new BuildError(blockers.errors.entrySet().stream()
                    .map(error -> error.getKey() + ": " + error.getValue())
                    .collect(Collectors.joining("\n")));
        }
    }

    private void report(JavaMethod method) {
        walk(method.entry, step -> {
            String message = step.unsupported;
            if (message == null && step.callee != null) {
                message = verdict(step.callee).map(cause -> step.callee.targets().iterator().next()
                        + " cannot be used, because " + cause).orElse(null);
            }
            // Generated code has no lines, and a native method is reported where it is called.
            if (message != null && step.line > 0) {
                errors.putIfAbsent(new Place(method.owner.file, step.line), message);
            }
            return true;
        });
    }

    /** Why none of the targets can return, if that is so. */
    private Optional<String> verdict(Callee callee) {
        Optional<String> found = Optional.empty();
        for (JavaMethod target : callee.targets()) {
            if (target.entry == null || target.owner.isUsers()) {
                return Optional.empty();
            }
            // The empty verdict ends a recursion.
            if (verdicts.putIfAbsent(target, Optional.empty()) == null) {
                verdicts.put(target, judge(target));
            }
            found = verdicts.get(target);
            if (found.isEmpty()) {
                break;
            }
        }
        return found;
    }

    private Optional<String> judge(JavaMethod method) {
        List<String> causes = new ArrayList<>();
        Set<Step> passed = walk(method.entry, step -> {
            Optional<String> cause = step.callee != null ? verdict(step.callee)
                    : Optional.ofNullable(step.unsupported);
            cause.ifPresent(causes::add);
            return cause.isEmpty();
        });
        return passed.stream().anyMatch(step -> step.returns) ? Optional.empty()
                : causes.stream().findFirst();
    }

    /** Returns the steps that can be reached through those that pass the test. */
    private static Set<Step> walk(Step entry, Predicate<Step> passes) {
        Set<Step> seen = new HashSet<>(List.of(entry));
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
