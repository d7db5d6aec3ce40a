// SPDX-License-Identifier: Apache-2.0
package vtchain;

import java.lang.annotation.ElementType;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares a second order for the rows of a {@link StorageMap}, which the node keeps up to date.
 * {@link StorageMap#index} reads it.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.FIELD)
@Repeatable(StorageIndex.List.class)
public @interface StorageIndex {
    String name();

    /** One to four fields of the value. Without any, the value itself is indexed. */
    String[] fields() default {};

    /** Whether a second row with the same fields fails with the error {@code Duplicate}. */
    boolean unique() default false;

    /** The compiler puts several indexes of one map into this. */
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.FIELD)
    @interface List {
        StorageIndex[] value();
    }
}
