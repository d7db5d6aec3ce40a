// SPDX-License-Identifier: Apache-2.0
package vtchain.runtime;

import java.lang.annotation.ElementType;
import java.lang.annotation.Target;

/** Limits a {@link Patch}, or one of its methods, to one feature release of the JDK. */
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface Jdk {
    String value();
}
