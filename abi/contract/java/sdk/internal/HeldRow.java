// SPDX-License-Identifier: Apache-2.0
package vtchain.internal;

import java.nio.charset.StandardCharsets;
import vtchain.ChainException;
import vtchain.runtime.Faults;
import vtchain.runtime.Intrinsic;

/** The object that stands for one key during a call, and what storage has under that key. */
final class HeldRow {
    /** The start of a request, such as {@code ["orders",7}. */
    final String key;
    final int number;
    HeldRow next;
    Storage.Site site;
    /** False while the object is the copy of a fallback for an absent key. */
    boolean exists;
    boolean isWritten;
    /** The row was taken out of storage to make way in a unique index. */
    boolean isDisplaced;
    /** Whether a collection has found the row unused, and how many have done so before. */
    boolean isUnused;
    int timesUnused;
    /** Set once the row is not intact, since it may then have objects that its snapshot lacks. */
    Snapshot pinned;
    /** The collector must not see this reference, or every row would seem to be in use. */
    private int hidden = hide(null);

    HeldRow(String key, int number) {
        this.key = key;
        this.number = number;
    }

    JsonWriter request() {
        return JsonWriter.resume(key.getBytes(StandardCharsets.UTF_8));
    }

    /** Null if the key has no object. */
    Snapshot snapshot() {
        return reveal(hidden);
    }

    void hold(Snapshot snapshot, boolean isStored) {
        if (isStored && !exists) {
            Fallbacks.forget(snapshot());
        }
        hidden = hide(snapshot);
        pinned = isWritten || pinned != null ? snapshot : null;
        exists = isStored;
        isDisplaced = false;
    }

    boolean hasChanged() {
        Snapshot snapshot = snapshot();
        return snapshot != null && !snapshot.matches(snapshot.value);
    }

    /** A quick test that is true at least if a field of the row itself was assigned. */
    boolean mayHaveMoved() {
        Snapshot snapshot = snapshot();
        return snapshot != null
                && (snapshot.image == null || !haveSameBytes(snapshot.value, snapshot.image));
    }

    /** Ends the call, because a handler would go on with the old objects. */
    void refuseStale() {
        String text = "a call back has deleted, moved or changed an object of " + this
                + ", which this call has used. Read the row only after the call, or store a list's"
                + " items under their own keys.";
        Dispatcher.fail(Faults.at(site.file(), site.line(), new ChainException("StaleRow", text)));
    }

    /** Runs inside a collection, so it must not allocate. */
    void survive() {
        Snapshot snapshot = snapshot();
        isUnused |= snapshot == null || !snapshot.isInUse();
        keep(snapshot);
    }

    @Override
    public String toString() {
        int end = key.indexOf('"', 2);
        String name = key.substring(2, end);
        return end + 1 == key.length() ? name : name + "[" + key.substring(end + 2) + "]";
    }

    @Intrinsic("copy_bytes")
    static native Object copyBytes(Object object);

    @Intrinsic("have_same_bytes")
    private static native boolean haveSameBytes(Object object, Object copy);

    @Intrinsic("gc_hide")
    private static native int hide(Snapshot snapshot);

    @Intrinsic("gc_reveal")
    private static native Snapshot reveal(int hidden);

    @Intrinsic("gc_keep")
    private static native void keep(Snapshot snapshot);
}
