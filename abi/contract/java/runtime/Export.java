// SPDX-License-Identifier: Apache-2.0
package vtchain.runtime;

import java.lang.annotation.ElementType;
import java.lang.annotation.Target;

/** Marks a static method that C code calls by the given name. It is always reachable. */
@Target(ElementType.METHOD)
public @interface Export {
    String value();
}
