// SPDX-License-Identifier: Apache-2.0
package vtchain.internal;

import java.util.List;
import java.util.Map;

/** The requests behind cells and maps. A cell is storage whose key has no parts. */
public abstract class Storage<K, V> {
    protected static final int MAX_BATCH = 256;

    /** Counts the calls of other contracts, which may call back and write. */
    static int remoteCalls;

    private final V fallback;
    private Binding binding;
    private int writes;

    /**
     * A field of the contract. {@code composite} is null unless the key is a record, and
     * {@code changes} is null if the values are immutable.
     */
    public record Binding(int member, String name, Codec[] keyParts, Codecs.OfRecord composite,
            Codec value, Changes changes, Index[] indexes) {}

    /** The parts are the indexed fields, and then those of the key. */
    public record Index(String name, Codec[] parts) {}

    protected Storage(V fallback) {
        this.fallback = fallback;
    }

    final void bind(Binding field) {
        binding = field;
    }

    protected final boolean exists(K key) {
        return !Host.send(Operation.GET, requestFor(key)).takeNull();
    }

    /** The stored value; or else the fallback, if that is wanted; or null. */
    @SuppressWarnings("unchecked")
    protected final V load(K key, boolean usesFallback) {
        JsonReader answer = Host.send(Operation.GET, requestFor(key));
        Changes changes = binding.changes;
        Object value;
        if (!answer.takeNull()) {
            value = binding.value.read(answer);
        } else if (usesFallback && fallback != null) {
            value = changes == null ? fallback : changes.copy(binding.value, fallback);
        } else {
            return null;
        }
        if (changes != null) {
            changes.noteRead(this, key, value, changes.site());
        }
        return (V) value;
    }

    protected final void store(K key, V value) {
        JsonWriter request = requestFor(key);
        binding.value.write(request, value);
        put(request, key, value);
    }

    protected final void delete(K key) {
        put(requestFor(key).nullable(null), key, null);
    }

    /** Appends the next entries to a list, and tells whether there were any. */
    protected final boolean scan(Object[] prefix, K after, int limit, List<Map.Entry<K, V>> found,
            Changes.Site site) {
        JsonWriter request = request();
        writeParts(request, null, 0, prefix);
        if (after == null) {
            request.nullable(null);
        } else {
            writeKey(request.open('['), after).close(']');
        }
        int before = found.size();
        JsonReader in = Host.send(Operation.SCAN, request.number(limit));
        for (in.open(); in.hasNext(); in.hasNext()) {
            found.add(readRow(in, site));
        }
        return found.size() > before;
    }

    /** All rows, in the order of an index, or of the keys if its name is null. */
    protected final Selection<K, V> select(String indexName) {
        if (indexName == null) {
            return new Selection<>(this, null, site());
        }
        for (Index index : binding().indexes) {
            if (index.name.equals(indexName)) {
                return new Selection<>(this, index, site());
            }
        }
        throw new IllegalArgumentException(
                binding.name + " has no index " + indexName + "; declare it with @StorageIndex");
    }

    protected final Changes.Site site() {
        return binding == null || binding.changes == null ? null : binding.changes.site();
    }

    /** A number that changes whenever the rows may have. */
    final int revision() {
        return writes + remoteCalls;
    }

    final Binding binding() {
        if (binding == null) {
            throw new IllegalStateException("storage must be a final field of the @Contract class,"
                    + " and cannot be used in a constructor; use a method named init");
        }
        return binding;
    }

    final JsonWriter request() {
        return Host.request().string(binding().name);
    }

    final JsonWriter requestFor(K key) {
        return writeKey(request(), key);
    }

    /** Writes null, or parts of a key or an index from {@code first} on. Returns their number. */
    final int writeParts(JsonWriter out, Index index, int first, Object[] parts) {
        Codec[] codecs = index == null ? binding.keyParts : index.parts;
        if (parts == null) {
            out.nullable(null);
            return 0;
        }
        if (first + parts.length > codecs.length) {
            throw new IllegalArgumentException("the prefix or bound has more parts than the key");
        }
        out.open('[');
        for (int i = 0; i < parts.length; i++) {
            codecs[first + i].writePart(out, parts[i]);
        }
        out.close(']');
        return parts.length;
    }

    /** Enters a row's array, and reads its key and value. */
    @SuppressWarnings("unchecked")
    final Map.Entry<K, V> readRow(JsonReader in, Changes.Site site) {
        K key = (K) (binding.composite != null ? binding.composite.readFields(in.open())
                : binding.keyParts[0].read(in.open()));
        V value = (V) binding.value.read(in);
        if (binding.changes != null) {
            binding.changes.noteRead(this, key, value, site);
        }
        return Map.entry(key, value);
    }

    private void put(JsonWriter request, K key, V value) {
        Host.send(Operation.PUT, request);
        writes++;
        if (binding.changes != null) {
            binding.changes.noteWrite(this, key, value);
        }
    }

    private JsonWriter writeKey(JsonWriter out, K key) {
        if (binding.composite != null) {
            binding.composite.writeFields(out, key);
        } else if (binding.keyParts.length > 0) {
            binding.keyParts[0].write(out, key);
        }
        return out;
    }
}
