// SPDX-License-Identifier: Apache-2.0
package vtchain;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import vtchain.internal.Rows;
import vtchain.internal.Selection;
import vtchain.internal.Storage;

/**
 * Stored values in the order of their keys. Declare it as a final field of the contract. A record
 * as the key type gives a key of up to four parts. A key gives one object during a call, and
 * changes to that object are stored.
 */
public final class StorageMap<K, V> extends Storage<K, V> {
    /** Creates a map whose absent keys read as null. */
    public StorageMap() {
        this(null);
    }

    /** Creates a map whose absent keys read as {@code fallback}. */
    public StorageMap(V fallback) {
        super(fallback);
    }

    public V get(K key) {
        return load(key, true);
    }

    public Optional<V> find(K key) {
        return Optional.ofNullable(load(key, false));
    }

    public boolean containsKey(K key) {
        return exists(key);
    }

    public void put(K key, V value) {
        store(key, value);
    }

    public void remove(K key) {
        delete(key);
    }

    /**
     * Returns up to {@code limit} entries that follow the key {@code after}, or the first ones if
     * it is null. {@code prefix} holds the first parts that the keys must have.
     */
    public List<Map.Entry<K, V>> page(K after, int limit, Object... prefix) {
        Selection<K, V> selection = select(null);
        selection.prefix = prefix;
        return new Rows<>(selection, limit).after(after).take(limit);
    }

    /** All entries whose keys start with {@code prefix}. They are read as the loop needs them. */
    public Iterable<Map.Entry<K, V>> entries(Object... prefix) {
        return range().prefix(prefix);
    }

    /** All entries in the order of their keys, to be narrowed, reversed or paged. */
    public StorageRange<K, V> range() {
        return new StorageRange<>(select(null));
    }

    /** The entries in the order of a {@link StorageIndex}. */
    public StorageRange<K, V> index(String name) {
        return new StorageRange<>(select(Objects.requireNonNull(name)));
    }
}
