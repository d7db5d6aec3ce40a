// SPDX-License-Identifier: Apache-2.0
package vtchain.internal;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import vtchain.runtime.Faults;
import vtchain.runtime.Intrinsic;

/**
 * Finds values that a call took from storage, changed in place and did not store. It remembers the
 * direct parts of each list, array and object in such a value.
 *
 * <p>The class is not final, so a contract without an instance of it has none of its code.
 */
public class Changes {
    /** A loop that reads and writes one key must not get slower with each turn. */
    private static final int COPIES_KEPT_AT_A_WRITE = 8;

    private final boolean enabled;
    /** The copies of each key's value. Both maps are null in a view. */
    private Map<String, List<Copy>> byKey;
    private Map<Object, Snapshot> byValue;

    /** A line of the user's source. */
    public record Site(String file, int line) {}

    private record Copy(Site site, List<Snapshot> snapshots) {}

    private static final class Snapshot {
        private final Codec codec;
        private final Object value;
        private Object[] parts;

        Snapshot(Codec codec, Object value) {
            this.codec = codec;
            this.value = value;
        }

        boolean differs() {
            Object[] now = codec.parts(value);
            boolean same = now.length == parts.length;
            for (int i = 0; same && i < now.length; i++) {
                same = now[i] == parts[i] || !codec.partCodec(i).changeable
                        && parts[i] != null && parts[i].equals(now[i]);
            }
            return !same;
        }
    }

    public Changes(boolean enabled) {
        this.enabled = enabled;
    }

    /** Begins a call that is no view. */
    void start() {
        if (enabled) {
            byKey = new LinkedHashMap<>();
            byValue = new IdentityHashMap<>();
        }
    }

    /** Where the user's code last called a cell or a map. */
    Site site() {
        return new Site(callSiteFile(), callSiteLine());
    }

    /** Each absent key needs a fallback of its own, or a change to one would show in all. */
    Object copy(Codec codec, Object fallback) {
        JsonWriter out = new JsonWriter();
        try {
            codec.write(out, fallback);
        } catch (NullPointerException e) {
            // A fallback that only marks absence may contain null.
            return fallback;
        }
        return codec.read(new JsonReader(Arrays.copyOf(out.buffer, out.length)));
    }

    <K> void noteRead(Storage<K, ?> storage, K key, Object value, Site site) {
        if (byKey != null) {
            Copy copy = new Copy(site, new ArrayList<>());
            remember(storage.binding().value(), value, copy, true);
            copiesOf(storage, key).add(copy);
        }
    }

    /** The value is null if the key was deleted. */
    <K> void noteWrite(Storage<K, ?> storage, K key, Object value) {
        if (byKey == null) {
            return;
        }
        List<Copy> copies = copiesOf(storage, key);
        for (Copy copy : copies) {
            for (Snapshot snapshot : copy.snapshots) {
                snapshot.parts = snapshot.codec.parts(snapshot.value);
            }
        }
        while (copies.size() > COPIES_KEPT_AT_A_WRITE) {
            for (Snapshot snapshot : copies.remove(0).snapshots) {
                byValue.remove(snapshot.value);
            }
        }
        Copy written = new Copy(site(), new ArrayList<>());
        remember(storage.binding().value(), value, written, false);
        if (!written.snapshots.isEmpty()) {
            copies.add(written);
        }
    }

    /** Ends a call, and throws if it would lose a change. */
    void check() {
        if (byKey == null) {
            return;
        }
        for (Map.Entry<String, List<Copy>> entry : byKey.entrySet()) {
            for (Copy copy : entry.getValue()) {
                for (Snapshot snapshot : copy.snapshots) {
                    if (snapshot.differs()) {
                        throw Faults.unstoredChange("the value of " + describe(entry.getKey())
                                + " was changed, but not stored afterwards; store it with put or"
                                + " set, or work on a copy", copy.site.file, copy.site.line);
                    }
                }
            }
        }
    }

    /**
     * Takes or renews the snapshots of a value. Of what is only written, just the objects of plain
     * classes get one, since a list is often cleared and used again.
     */
    private void remember(Codec codec, Object value, Copy copy, boolean wasRead) {
        if (!codec.changeable || value == null) {
            return;
        }
        boolean adds = wasRead || codec instanceof Codecs.OfClass;
        Object[] parts = codec.parts(value);
        Snapshot snapshot = byValue.get(value);
        if (snapshot == null && adds && codec.isMutable()) {
            snapshot = new Snapshot(codec, value);
            byValue.put(value, snapshot);
            copy.snapshots.add(snapshot);
        }
        if (snapshot != null) {
            snapshot.parts = parts;
        }
        for (int i = 0; i < parts.length; i++) {
            remember(codec.partCodec(i), parts[i], copy, adds);
        }
    }

    private <K> List<Copy> copiesOf(Storage<K, ?> storage, K key) {
        String text = storage.requestFor(key).toString();
        List<Copy> copies = byKey.get(text);
        if (copies == null) {
            copies = new ArrayList<>();
            byKey.put(text, copies);
        }
        return copies;
    }

    /** Turns the start of a request, {@code ["orders",7}, into {@code orders[7]}. */
    private static String describe(String request) {
        int end = request.indexOf('"', 2);
        String name = request.substring(2, end);
        return end + 1 == request.length() ? name : name + "[" + request.substring(end + 2) + "]";
    }

    @Intrinsic("call_site_file")
    private static native String callSiteFile();

    @Intrinsic("call_site_line")
    private static native int callSiteLine();
}
