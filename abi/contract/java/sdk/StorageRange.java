// SPDX-License-Identifier: Apache-2.0
package vtchain;

import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import vtchain.internal.Rows;
import vtchain.internal.Selection;

/**
 * Rows of a {@link StorageMap} in the order of its keys or of an index. They are read as they are
 * needed, and show what the call has changed so far. A range is immutable.
 *
 * <p>The parts of an index are its fields, followed by the parts of the map's key.
 */
public final class StorageRange<K, V> implements Iterable<Map.Entry<K, V>> {
    private static final int BATCH = 32;

    private final Selection<K, V> selection;

    StorageRange(Selection<K, V> selection) {
        this.selection = selection;
    }

    /** Only the rows that start with these parts. */
    public StorageRange<K, V> prefix(Object... parts) {
        StorageRange<K, V> range = copy();
        range.selection.prefix = parts;
        return range;
    }

    /** The lower bound of the parts after the prefix, which is included; or an empty Optional. */
    public StorageRange<K, V> from(Object... parts) {
        StorageRange<K, V> range = copy();
        range.selection.from = bound(parts);
        return range;
    }

    /** The upper bound, which is not included; or an empty Optional. */
    public StorageRange<K, V> to(Object... parts) {
        StorageRange<K, V> range = copy();
        range.selection.to = bound(parts);
        return range;
    }

    /** The same rows in the opposite order. */
    public StorageRange<K, V> reversed() {
        StorageRange<K, V> range = copy();
        range.selection.reverse = !selection.reverse;
        return range;
    }

    public Optional<Map.Entry<K, V>> first() {
        Rows<K, V> rows = new Rows<>(selection, 1);
        return rows.hasNext() ? Optional.of(rows.next()) : Optional.empty();
    }

    /** Up to {@code size} rows. {@code after} is empty, or the previous page's {@code next}. */
    public StoragePage<Map.Entry<K, V>> page(int size, Optional<String> after) {
        if (size < 1) {
            throw new IllegalArgumentException("the size of a page must be at least 1, not "
                    + size);
        }
        Rows<K, V> rows = new Rows<>(selection, size).withCursors(after.orElse(null));
        List<Map.Entry<K, V>> items = rows.take(size);
        return new StoragePage<>(items,
                items.size() < size ? Optional.empty() : Optional.of(rows.cursor()));
    }

    @Override
    public Iterator<Map.Entry<K, V>> iterator() {
        return new Rows<>(selection, BATCH);
    }

    public Stream<Map.Entry<K, V>> stream() {
        return StreamSupport.stream(
                Spliterators.spliteratorUnknownSize(iterator(), Spliterator.ORDERED), false);
    }

    private StorageRange<K, V> copy() {
        return new StorageRange<>(new Selection<>(selection));
    }

    private static Object[] bound(Object[] parts) {
        if (parts.length == 1 && parts[0] instanceof Optional<?> optional) {
            return optional.isPresent() ? new Object[] {optional.get()} : null;
        }
        return parts.length > 0 ? parts : null;
    }
}
