// SPDX-License-Identifier: Apache-2.0
package vtchain;

import java.util.Optional;
import vtchain.internal.Storage;

/** One stored value. Declare it as a final field of the contract; the field's name is its key. */
public final class Cell<V> extends Storage<Void, V> {
    /** Creates a cell that reads as null until it is set. */
    public Cell() {
        this(null);
    }

    /** Creates a cell that reads as {@code fallback} until it is set. */
    public Cell(V fallback) {
        super(fallback);
    }

    public V get() {
        return load(null, true);
    }

    /** The value, or nothing if the cell is not set. */
    public Optional<V> find() {
        return Optional.ofNullable(load(null, false));
    }

    public void set(V value) {
        store(null, value);
    }

    public void clear() {
        delete(null);
    }
}
