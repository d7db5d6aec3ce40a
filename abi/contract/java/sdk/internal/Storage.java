// SPDX-License-Identifier: Apache-2.0
package vtchain.internal;

import java.util.List;
import java.util.Map;

/** The requests behind cells and maps. A cell is storage whose key has no parts. */
public abstract class Storage<K, V> {
    private final V fallback;
    private Binding binding;

    /** A field of the contract. {@code composite} is null unless the key is a record. */
    public record Binding(
            int member, String name, Codec[] keyParts, Codecs.OfRecord composite, Codec value) {}

    protected Storage(V fallback) {
        this.fallback = fallback;
    }

    final void bind(Binding field) {
        binding = field;
    }

    protected final V orFallback(V value) {
        return value != null ? value : fallback;
    }

    /** The stored value, or null. */
    protected final V load(K key) {
        JsonReader answer = Host.send(Operation.GET, writeKey(request(), key));
        return answer.takeNull() ? null : readValue(answer);
    }

    protected final void store(K key, V value) {
        JsonWriter request = writeKey(request(), key);
        binding.value.write(request, value);
        Host.send(Operation.PUT, request);
    }

    protected final void delete(K key) {
        Host.send(Operation.PUT, writeKey(request(), key).nullable(null));
    }

    /** Appends the next entries to a list, and tells whether there were any. */
    protected final boolean scan(Object[] prefix, K after, int limit, List<Map.Entry<K, V>> found) {
        JsonWriter request = request().open('[');
        if (prefix.length > binding.keyParts.length) {
            throw new IllegalArgumentException("the prefix has more parts than the key");
        }
        for (int i = 0; i < prefix.length; i++) {
            binding.keyParts[i].write(request, prefix[i]);
        }
        request.close(']');
        if (after == null) {
            request.nullable(null);
        } else {
            writeKey(request.open('['), after).close(']');
        }
        int before = found.size();
        JsonReader in = Host.send(Operation.SCAN, request.number(limit));
        for (in.open(); in.hasNext(); in.hasNext()) {
            found.add(Map.entry(readKey(in.open()), readValue(in)));
        }
        return found.size() > before;
    }

    private JsonWriter request() {
        if (binding == null) {
            throw new IllegalStateException("storage must be a final field of the @Contract class,"
                    + " and cannot be used in a constructor; use a method named init");
        }
        return Host.request().string(binding.name);
    }

    private JsonWriter writeKey(JsonWriter out, K key) {
        if (binding.composite != null) {
            binding.composite.writeFields(out, key);
        } else if (binding.keyParts.length > 0) {
            binding.keyParts[0].write(out, key);
        }
        return out;
    }

    @SuppressWarnings("unchecked")
    private K readKey(JsonReader in) {
        return (K) (binding.composite != null ? binding.composite.readFields(in)
                : binding.keyParts[0].read(in));
    }

    @SuppressWarnings("unchecked")
    private V readValue(JsonReader in) {
        return (V) binding.value.read(in);
    }
}
