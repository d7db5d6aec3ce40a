// SPDX-License-Identifier: Apache-2.0
package vtchain.internal;

import java.util.AbstractMap;
import java.util.List;
import java.util.Map;
import vtchain.runtime.Intrinsic;

/** The requests behind cells and maps. A cell is storage whose key has no parts. */
public abstract class Storage<K, V> {
    static final int MAX_BATCH = 256;

    /** Counts the calls of other contracts, which may call back and write. */
    static int remoteCalls;

    private final V fallback;
    private Binding binding;
    private byte[] requestStart;
    private int writes;

    /**
     * A field of the contract. {@code composite} is null unless the key is a record, and
     * {@code held} is null if the values are scalars.
     */
    public record Binding(int member, String name, Codec[] keyParts, Codecs.OfRecord composite,
            Codec value, HeldRows held, Index[] indexes) {}

    /** The parts are the indexed fields, and then those of the key. */
    public record Index(String name, Codec[] parts) {}

    /** A line of the user's source. */
    public record Site(String file, int line) {}

    /** As in a TreeMap, setting the value writes through, unless the key has been removed. */
    @SuppressWarnings("serial")
    final class Row extends AbstractMap.SimpleEntry<K, V> {
        Row(K key, V value) {
            super(key, value);
        }

        @Override
        public V setValue(V value) {
            V current = load(getKey(), false);
            if (current != null) {
                store(getKey(), value);
            }
            V seen = super.setValue(value);
            return current != null ? current : seen;
        }
    }

    protected Storage(V fallback) {
        this.fallback = fallback;
    }

    final void bind(Binding field) {
        binding = field;
        requestStart = Host.request().string(field.name).toBytes();
        if (field.held != null) {
            field.held.bind(this);
        }
    }

    protected final boolean exists(K key) {
        return binding().held != null ? load(key, false) != null
                : !Host.send(Operation.GET, requestFor(key)).takeNull();
    }

    /** The stored value; or else the fallback, if that is wanted; or null. */
    @SuppressWarnings("unchecked")
    protected final V load(K key, boolean usesFallback) {
        V absent = usesFallback ? fallback : null;
        if (binding().held != null) {
            return (V) binding.held.get(key, absent);
        }
        JsonReader answer = Host.send(Operation.GET, requestFor(key));
        return answer.takeNull() ? absent : (V) binding.value.read(answer);
    }

    protected final void store(K key, V value) {
        if (binding().held != null) {
            binding.held.put(key, value);
        } else {
            JsonWriter request = requestFor(key);
            binding.value.write(request, value);
            send(request);
        }
    }

    protected final void delete(K key) {
        if (binding().held != null) {
            binding.held.remove(key);
        } else {
            send(requestFor(key).nullable(null));
        }
    }

    /** Appends the next entries to a list. */
    final void scan(Object[] prefix, K after, int limit, List<Map.Entry<K, V>> found) {
        JsonWriter request = request();
        writeParts(request, null, 0, prefix);
        if (after == null) {
            request.nullable(null);
        } else {
            writeKey(request.open('['), after).close(']');
        }
        JsonReader in = Host.send(Operation.SCAN, request.number(limit));
        for (in.open(); in.hasNext(); in.hasNext()) {
            found.add(readRow(in));
        }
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

    /** Where the user's code last called a cell or a map. Only held rows need it. */
    final Site site() {
        return binding != null && binding.held == null ? null
                : new Site(callSiteFile(), callSiteLine());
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
        binding();
        return JsonWriter.resume(requestStart);
    }

    private JsonWriter requestFor(K key) {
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
    final Map.Entry<K, V> readRow(JsonReader in) {
        K key = (K) (binding.composite != null ? binding.composite.readFields(in.open())
                : binding.keyParts[0].read(in.open()));
        return new Row(key, (V) binding.value.read(in));
    }

    final void send(JsonWriter request) {
        Host.send(Operation.PUT, request);
        writes++;
    }

    private JsonWriter writeKey(JsonWriter out, K key) {
        if (binding.composite != null) {
            binding.composite.writeFields(out, key);
        } else if (binding.keyParts.length > 0) {
            binding.keyParts[0].write(out, key);
        }
        return out;
    }

    @Intrinsic("call_site_file")
    private static native String callSiteFile();

    @Intrinsic("call_site_line")
    private static native int callSiteLine();
}
