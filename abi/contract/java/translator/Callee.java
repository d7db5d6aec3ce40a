// SPDX-License-Identifier: Apache-2.0
package vtchain.translator;

import java.util.Collection;

/** What a call instruction calls: one method, or a choice by the receiver's class. */
interface Callee {
    /** The name of the C function. */
    String symbol();

    /** The methods that the call can run. */
    Collection<JavaMethod> targets();
}
