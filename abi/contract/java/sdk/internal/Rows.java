// SPDX-License-Identifier: Apache-2.0
package vtchain.internal;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;

/** Reads a selection in batches, and drops a batch that a write may have outdated. */
public final class Rows<K, V> implements Iterator<Map.Entry<K, V>> {
    private final Selection<K, V> selection;
    private final Storage<K, V> storage;
    private final List<Map.Entry<K, V>> batch = new ArrayList<>();
    private final List<String> cursors = new ArrayList<>();
    private final int largestBatch;
    /** False while the older operation is enough, which chains at rule version 2 have too. */
    private boolean usesCursors;
    private int batchSize;
    private int position;
    private int revision;
    /** Held rows with higher numbers than this were passed by the loop, and never come again. */
    private int lastAhead;
    private int heldCount;
    private K lastKey;
    private boolean canRemove;
    private String cursor;

    public Rows(Selection<K, V> selection, int expected) {
        this.selection = selection;
        storage = selection.storage;
        largestBatch = batchSize = Math.min(expected, Storage.MAX_BATCH);
        usesCursors = selection.index != null || selection.from != null || selection.to != null
                || selection.reverse;
        revision = storage.revision();
    }

    /** Starts behind a cursor, which may be null, and makes {@link #cursor} work. */
    public Rows<K, V> withCursors(String after) {
        usesCursors = true;
        cursor = after;
        return this;
    }

    /** Starts behind a key, which may be null. */
    public Rows<K, V> after(K key) {
        lastKey = key;
        return this;
    }

    /** The next rows, up to a limit. */
    public List<Map.Entry<K, V>> take(int limit) {
        List<Map.Entry<K, V>> rows = new ArrayList<>();
        while (rows.size() < limit && hasNext()) {
            rows.add(next());
        }
        return rows;
    }

    /** The cursor of the row that was returned last. */
    public String cursor() {
        return cursor;
    }

    @Override
    public boolean hasNext() {
        HeldRows held = storage.binding().held();
        if (held != null) {
            lastAhead = held.count == heldCount ? lastAhead : held.count;
            held.prepareScan(lastAhead, selection.index != null);
        }
        if (revision != storage.revision()) {
            // A loop that has written once will probably write for each row.
            revision = storage.revision();
            position = batch.size();
            batchSize = 1;
        }
        if (position == batch.size()) {
            batch.clear();
            cursors.clear();
            position = 0;
            if (usesCursors) {
                readRange();
            } else {
                storage.scan(selection.prefix, lastKey, batchSize, batch);
            }
            batchSize = Math.min(2 * batchSize, largestBatch);
        }
        return position < batch.size();
    }

    @Override
    @SuppressWarnings("unchecked")
    public Map.Entry<K, V> next() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        lastKey = batch.get(position).getKey();
        cursor = usesCursors ? cursors.get(position) : null;
        Map.Entry<K, V> row = batch.get(position++);
        HeldRows held = storage.binding().held();
        if (held != null) {
            row = storage.new Row(lastKey, (V) held.adopt(lastKey, row.getValue(), selection.site));
            heldCount = held.count;
        }
        canRemove = true;
        return row;
    }

    @Override
    public void remove() {
        if (!canRemove) {
            throw new IllegalStateException("each remove needs a call of next before it");
        }
        storage.delete(lastKey);
        canRemove = false;
    }

    private void readRange() {
        Storage.Index index = selection.index;
        JsonWriter request = storage.request().nullable(index == null ? null : index.name());
        int fixed = storage.writeParts(request, index, 0, selection.prefix);
        storage.writeParts(request, index, fixed, selection.from);
        storage.writeParts(request, index, fixed, selection.to);
        JsonReader in = Host.send(Operation.RANGE,
                request.nullable(cursor).bool(selection.reverse).number(batchSize));
        for (in.open(); in.hasNext(); in.hasNext()) {
            batch.add(storage.readRow(in));
            cursors.add(in.text());
        }
    }
}
