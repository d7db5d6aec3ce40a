// SPDX-License-Identifier: Apache-2.0
package vtchain.runtime;

import java.lang.annotation.ElementType;
import java.lang.annotation.Target;

/** Marks a method or constructor of a {@link Patch} that is merged even if the JDK lacks it. */
@Target({ElementType.METHOD, ElementType.CONSTRUCTOR})
public @interface Added {}
