// SPDX-License-Identifier: Apache-2.0
package vtchain.runtime;

/** Unchecked access to objects. Sizes are in bytes. */
final class Memory {
    private Memory() {}

    @Intrinsic("LENGTH")
    static native int length(Object array);

    @Intrinsic("new_array")
    static native Object newArray(int classNumber, int elementSize, int length);

    @Intrinsic("copy_object")
    static native Object copyObject(Object object, int size);

    @Intrinsic("copy_array")
    static native Object copyArray(Object array, int elementSize);

    @Intrinsic("move_elements")
    static native void move(Object source, int from, Object target, int to, int length, int size);
}
