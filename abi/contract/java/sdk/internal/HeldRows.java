// SPDX-License-Identifier: Apache-2.0
package vtchain.internal;

import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Objects;
import vtchain.ChainException;
import vtchain.runtime.Faults;

/**
 * Gives each key of a cell or a map one object during a call, and writes back those that change.
 * The class is not final, so a contract that stores only scalars has none of its code.
 */
public class HeldRows {
    /** The start of the list of all instances. */
    static HeldRows first;

    HeldRows next;
    /** The number of the newest row. */
    int count;
    private Storage<?, ?> storage;
    private Codec codec;
    private Map<String, HeldRow> byKey;
    private HeldRow oldest;
    private HeldRow newest;
    private boolean keepsImages;
    private boolean holdsFallbacks;
    private boolean wasCollected;

    void bind(Storage<?, ?> owner) {
        storage = owner;
        codec = owner.binding().value();
        byKey = new HashMap<>();
        next = first;
        first = this;
        keepsImages = codec.changeable && owner.binding().indexes().length > 0;
        for (Storage.Index index : owner.binding().indexes()) {
            for (Codec part : index.parts()) {
                // A byte[] changes without an assignment to its field.
                keepsImages &= !part.changeable;
            }
        }
    }

    /** The key's object. An absent key gets its own copy of the fallback, which may be null. */
    Object get(Object key, Object fallback) {
        JsonWriter request = requestFor(key);
        HeldRow row = find(request);
        if (row.snapshot() == null) {
            JsonReader answer = Host.send(Operation.GET, request);
            boolean exists = !answer.takeNull();
            if (!exists && (fallback == null || !codec.changeable)) {
                return fallback;
            }
            holdsFallbacks |= !exists;
            row.site = storage.site();
            hold(row, exists ? codec.read(answer) : Fallbacks.copy(codec, fallback), exists);
        } else if (!row.exists && row.hasChanged()) {
            Fallbacks.forget(row.snapshot());
        } else if (!row.exists && fallback == null) {
            return null;
        }
        return row.snapshot().value;
    }

    /** The key's object, given the value that a scan has found there. */
    Object adopt(Object key, Object value, Storage.Site site) {
        HeldRow row = find(requestFor(key));
        if (row.snapshot() == null) {
            row.site = site;
            hold(row, value, true);
        }
        return row.snapshot().value;
    }

    void put(Object key, Object value) {
        HeldRow row = find(requestFor(key));
        if (row.isWritten && row.exists && row.snapshot().matches(value)) {
            hold(row, value, true);
        } else if (!write(row, value, false)) {
            // The row that is in the way may have changed already.
            writeOrDisplace(row);
            try {
                write(row, value, true);
            } finally {
                writeDisplaced();
            }
        }
        row.site = storage.site();
    }

    void remove(Object key) {
        JsonWriter request = requestFor(key);
        HeldRow row = find(request);
        storage.send(request.nullable(null));
        row.hold(null, false);
    }

    /** Writes those changes to the rows up to a number that decide which rows a scan finds. */
    void prepareScan(int last, boolean usesIndex) {
        if (codec.changeable && (usesIndex || holdsFallbacks)) {
            for (HeldRow row = oldest; row != null && row.number <= last; row = row.next) {
                if ((!row.exists || usesIndex && row.mayHaveMoved()) && row.hasChanged()
                        && !writeChange(row, false)) {
                    writeBack();
                }
            }
        }
    }

    /** Writes all changed rows, in the order of their first use. */
    void writeBack() {
        writeOrDisplace(null);
        writeDisplaced();
    }

    /**
     * Gives the rows of all instances the stored values. Before a call, that is just the node's
     * spelling of what was written, which would otherwise look like the work of a call back.
     */
    void refreshAll(boolean isAfterCall) {
        Map<Object, Boolean> isShared = null;
        for (HeldRows rows = first; rows != null; rows = rows.next) {
            for (HeldRow row = rows.oldest; row != null; row = row.next) {
                if (isAfterCall || row.isWritten && rows.codec.changeable) {
                    isShared = rows.refresh(row, isAfterCall, isShared);
                }
            }
        }
    }

    /** Takes and returns the result of {@link #findShared}, which is null until it is needed. */
    private Map<Object, Boolean> refresh(
            HeldRow row, boolean isAfterCall, Map<Object, Boolean> known) {
        Snapshot old = row.snapshot();
        if (old == null || !codec.changeable) {
            row.hold(null, false);
            return known;
        }
        JsonReader answer = Host.send(Operation.GET, row.request());
        Object fresh = answer.takeNull() ? null : codec.read(answer);
        if (row.exists ? old.matches(fresh) : fresh == null) {
            return known;
        }
        Map<Object, Boolean> isShared = known != null ? known : findShared();
        Runnable refuse = isAfterCall ? row::refuseStale : () -> {};
        hold(row, codec.merge(old.value, fresh, isShared, refuse), true);
        return isShared;
    }

    /** Runs inside a collection, so it must not allocate. */
    void survive() {
        wasCollected = true;
        for (HeldRow row = oldest; row != null; row = row.next) {
            row.survive();
        }
    }

    /** Tells for each changeable object of all held rows whether it occurs more than once. */
    private static Map<Object, Boolean> findShared() {
        Map<Object, Boolean> isShared = new IdentityHashMap<>();
        for (HeldRows rows = first; rows != null; rows = rows.next) {
            for (HeldRow row = rows.oldest; row != null; row = row.next) {
                if (row.snapshot() != null) {
                    rows.codec.findShared(row.snapshot().value, isShared);
                }
            }
        }
        return isShared;
    }

    private JsonWriter requestFor(Object key) {
        JsonWriter request = storage.request();
        Codecs.OfRecord composite = storage.binding().composite();
        Codec[] parts = storage.binding().keyParts();
        for (int i = 0; i < parts.length; i++) {
            Object part = composite == null ? key : composite.field(key, i);
            parts[i].writeCanonical(request, Objects.requireNonNull(part, Codec.NULL_MESSAGE));
        }
        return request;
    }

    private HeldRow find(JsonWriter request) {
        if (wasCollected) {
            releaseUnused();
        }
        String key = request.toString();
        HeldRow row = byKey.get(key);
        if (row == null) {
            row = new HeldRow(key, ++count);
            byKey.put(key, row);
            newest = newest == null ? (oldest = row) : (newest.next = row);
        }
        row.isUnused = false;
        row.timesUnused = 0;
        return row;
    }

    /**
     * Bounds the memory of a long scan. A row must be found unused twice, because the first
     * collection does not see that a changed row, which is pinned only now, refers to it.
     */
    private void releaseUnused() {
        wasCollected = false;
        newest = null;
        for (HeldRow row = oldest; row != null; row = row.next) {
            row.timesUnused += row.isUnused ? 1 : 0;
            row.isUnused = false;
            if (row.pinned == null && row.snapshot() != null && !row.snapshot().isIntact()) {
                row.pinned = row.snapshot();
            }
            if (row.pinned != null || row.timesUnused < 2) {
                newest = row;
            } else if (byKey.remove(row.key) == oldest) {
                oldest = row.next;
            } else {
                newest.next = row.next;
            }
        }
    }

    private void hold(HeldRow row, Object value, boolean exists) {
        Snapshot snapshot = new Snapshot(codec, value);
        snapshot.image = keepsImages ? HeldRow.copyBytes(value) : null;
        row.hold(snapshot, exists);
    }

    /** Rows may exchange the values of a unique index, so one that is refused makes way. */
    private void writeOrDisplace(HeldRow except) {
        for (HeldRow row = oldest; codec.changeable && row != null; row = row.next) {
            if (row != except && row.hasChanged() && !writeChange(row, false)) {
                storage.send(row.request().nullable(null));
                row.isDisplaced = true;
            }
        }
    }

    private void writeDisplaced() {
        for (HeldRow row = oldest; row != null; row = row.next) {
            if (row.isDisplaced) {
                writeChange(row, true);
            }
        }
    }

    /** Returns false if a unique index refuses the value, unless this is the last attempt. */
    private boolean write(HeldRow row, Object value, boolean isLastAttempt) {
        JsonWriter request = row.request();
        codec.write(request, value);
        try {
            storage.send(request);
        } catch (ChainException e) {
            if (isLastAttempt || !e.name().equals("Duplicate")) {
                throw e;
            }
            return false;
        }
        row.isWritten = true;
        hold(row, value, true);
        return true;
    }

    /**
     * No line of the contract asks for this write, so an error names where the row came from. It
     * ends the call, because a handler could not tell which rows are in storage.
     */
    private boolean writeChange(HeldRow row, boolean isLastAttempt) {
        try {
            return write(row, row.snapshot().value, isLastAttempt);
        } catch (RuntimeException e) {
            boolean isView = e instanceof ChainException named && named.name().equals("ReadOnly");
            RuntimeException error = !isView ? e : new ChainException(
                    "ReadOnly", "a view cannot change " + row + "; change a copy of it");
            Dispatcher.fail(Faults.at(row.site.file(), row.site.line(), error));
            throw error;
        }
    }
}
