// SPDX-License-Identifier: Apache-2.0
package vtchain.runtime;

import java.lang.annotation.ElementType;
import java.lang.annotation.Target;

/** Marks a method that is, in a contract, a C function of {@code runtime.h} or the C library. */
@Target(ElementType.METHOD)
public @interface Intrinsic {
    String value();
}
