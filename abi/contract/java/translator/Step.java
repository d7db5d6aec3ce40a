// SPDX-License-Identifier: Apache-2.0
package vtchain.translator;

import java.util.ArrayList;
import java.util.List;

/** A node of a method's flow graph. The graph records only what {@link Blockers} needs. */
final class Step {
    final List<Step> next = new ArrayList<>();
    int line;
    Callee callee;
    /** The message, if the step uses something that contracts do not have. */
    String unsupported;
    boolean returns;

    Step then(int sourceLine) {
        Step step = new Step();
        step.line = sourceLine;
        next.add(step);
        return step;
    }
}
