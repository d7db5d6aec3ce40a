// SPDX-License-Identifier: Apache-2.0
package vtchain.runtime;

import java.lang.annotation.ElementType;
import java.lang.annotation.Target;

/**
 * Marks a class whose members are merged into a class of the JDK, and whose name stands for that
 * class everywhere. A method replaces the one with the same signature. A field is added, or stands
 * for the one with the same name. A constructor, or a native method that is no {@link Intrinsic},
 * stands for the original. A contract may use whatever a patch declares.
 */
@Target(ElementType.TYPE)
public @interface Patch {
    /** The binary name of the JDK's class. */
    String value();
}
