// SPDX-License-Identifier: Apache-2.0
package vtchain.translator;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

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
        BuildError.throwIfAny(blockers.errors);
    }

    private void report(JavaMethod method) {
        method.entry.walk(step -> {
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
        Set<Step> passed = method.entry.walk(step -> {
            Optional<String> cause = step.callee != null ? verdict(step.callee)
                    : Optional.ofNullable(step.unsupported);
            cause.ifPresent(causes::add);
            return cause.isEmpty();
        });
        return passed.stream().anyMatch(step -> step.returns) ? Optional.empty()
                : causes.stream().findFirst();
    }
}
