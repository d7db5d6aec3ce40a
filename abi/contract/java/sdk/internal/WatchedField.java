// SPDX-License-Identifier: Apache-2.0
package vtchain.internal;

import vtchain.ChainException;
import vtchain.runtime.Faults;

/**
 * Fails a call that changes an ordinary field, whose new value the next call would not
 * see. The translator generates a subclass for each such field.
 */
public abstract class WatchedField {
    /** The start of the list of all. It is null in a contract that has no such field. */
    static WatchedField first;
    /** True during a view. */
    static boolean idle;

    private WatchedField next;
    private Object owner;
    private String name;
    private String file;
    private int line;
    private long fingerprint;

    /** The owner is null for a static field. */
    public abstract Object value(Object fieldOwner);

    final void watch(Object fieldOwner, String fieldName, String sourceFile, int sourceLine) {
        if (!idle) {
            owner = fieldOwner;
            name = fieldName;
            file = sourceFile;
            line = sourceLine;
            fingerprint = Fingerprint.of(value(owner));
            next = first;
            first = this;
        }
    }

    /** Accepts the present values of this field and the following ones. */
    void acceptAll() {
        for (WatchedField field = this; field != null; field = field.next) {
            field.fingerprint = Fingerprint.of(field.value(field.owner));
        }
    }

    void checkAll() {
        for (WatchedField field = this; field != null; field = field.next) {
            if (field.fingerprint != Fingerprint.of(field.value(field.owner))) {
                String text = "the field " + field.name + " was changed, but only storage lasts"
                        + " beyond a call; keep state in a Cell or a StorageMap, or mark the field"
                        + " transient";
                throw Faults.at(field.file, field.line, new ChainException("UnstoredChange", text));
            }
        }
    }
}
