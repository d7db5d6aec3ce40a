// SPDX-License-Identifier: Apache-2.0
package vtchain.internal;

/** The translator writes these methods for each contract. */
public final class Generated {
    private Generated() {}

    public static native Dispatcher dispatcher();

    /** Calls a method or a constructor of the user's, or reads a field. */
    static native Object invoke(int member, Object target, Object[] arguments);

    /** Adds the fields that an object has from the user's classes. */
    static native void addFields(Object object, Fingerprint fingerprint);
}
