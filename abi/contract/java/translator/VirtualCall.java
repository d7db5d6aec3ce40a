// SPDX-License-Identifier: Apache-2.0
package vtchain.translator;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;

/** All calls of one method through one static type. */
final class VirtualCall implements Callee {
    final JavaMethod declared;
    /** The method for each instantiated class that the receiver can have. */
    final Map<JavaClass, JavaMethod> choices = new LinkedHashMap<>();
    private final String symbol;

    VirtualCall(String symbol, JavaMethod declared) {
        this.symbol = symbol;
        this.declared = declared;
    }

    @Override
    public String symbol() {
        return symbol;
    }

    @Override
    public Collection<JavaMethod> targets() {
        return new LinkedHashSet<>(choices.values());
    }
}
