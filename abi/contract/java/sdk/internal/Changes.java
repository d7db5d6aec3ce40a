// SPDX-License-Identifier: Apache-2.0
package vtchain.internal;

import java.util.ArrayList;
import java.util.ConcurrentModificationException;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import vtchain.runtime.Faults;
import vtchain.runtime.Intrinsic;

/**
 * Finds changes that a call makes in place and does not store. A value stands for a key from when
 * it is read or stored until the key is written again. For that time, this class remembers the
 * direct parts of each list, array and object in it.
 *
 * <p>The class is not final, so a contract without an instance of it has none of its code.
 */
public class Changes {
    private final boolean enabled;
    /** The copies of each key's value. Both maps are null in a view. */
    private Map<String, List<Copy>> byKey;
    private Map<Object, Snapshot> byValue;

    /** A line of the user's source. */
    public record Site(String file, int line) {}

    private record Copy(Site site, boolean wasRead, List<Snapshot> snapshots) {}

    private static final class Snapshot {
        private final Codec codec;
        private final Object value;
        /** Its parts when it was first seen, and when it was last stored under any key. */
        private final Object[] firstParts;
        private Object[] parts;
        /** The number of places in copies that hold it. */
        private int uses;

        Snapshot(Codec codec, Object value, Object[] parts) {
            this.codec = codec;
            this.value = value;
            this.firstParts = parts;
        }

        boolean differs() {
            try {
                return differsFrom(codec.parts(value));
            } catch (ConcurrentModificationException e) {
                // A sublist ends its life when the whole list changes.
                return false;
            }
        }

        boolean wasStoredChanged() {
            return parts != firstParts && differsFrom(firstParts);
        }

        private boolean differsFrom(Object[] other) {
            boolean same = other.length == parts.length;
            for (int i = 0; same && i < other.length; i++) {
                same = other[i] == parts[i] || !codec.partCodec(i).changeable
                        && parts[i] != null && parts[i].equals(other[i]);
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

    /** It is called through an instance, so that other contracts have no code for copying. */
    Object copy(Codec codec, Object fallback) {
        return Fallbacks.copy(codec, fallback);
    }

    <K> void noteRead(Storage<K, ?> storage, K key, Object value, Site site) {
        if (byKey != null) {
            Copy copy = new Copy(site, true, new ArrayList<>());
            remember(storage.binding().value(), value, copy, true);
            copiesOf(storage, key).add(copy);
        }
    }

    /** The value is null if the key was deleted. */
    <K> void noteWrite(Storage<K, ?> storage, K key, Object value) {
        if (byKey == null) {
            return;
        }
        Copy written = new Copy(site(), false, new ArrayList<>());
        remember(storage.binding().value(), value, written, false);
        List<Copy> copies = copiesOf(storage, key);
        for (Copy released : copies) {
            for (Snapshot snapshot : released.snapshots) {
                if (--snapshot.uses == 0) {
                    byValue.remove(snapshot.value);
                }
            }
        }
        copies.clear();
        copies.add(written);
    }

    /** Ends a call, and throws if it would lose a change. */
    void check() {
        if (byKey == null) {
            return;
        }
        for (Map.Entry<String, List<Copy>> entry : byKey.entrySet()) {
            for (Copy copy : entry.getValue()) {
                for (Snapshot snapshot : copy.snapshots) {
                    boolean isChanged =
                            byValue.remove(snapshot.value) != null && snapshot.differs();
                    // Its own key has not been written since, or the copy would be gone.
                    if (isChanged || copy.wasRead && snapshot.wasStoredChanged()) {
                        fail(entry.getKey(), copy.site);
                    }
                }
            }
        }
    }

    private static void fail(String key, Site site) {
        String text = "the value of " + describe(key) + " was changed, but not stored there"
                + " afterwards; store it with put or set, or work on a copy";
        throw Faults.unstoredChange(text, site.file, site.line);
    }

    /** Adds the snapshots of a value to a copy. Storing a value anywhere renews them. */
    private void remember(Codec codec, Object value, Copy copy, boolean isRead) {
        if (!codec.changeable || value == null) {
            return;
        }
        Object[] parts = codec.parts(value);
        if (codec.isMutable()) {
            Snapshot snapshot = byValue.get(value);
            if (snapshot == null) {
                snapshot = new Snapshot(codec, value, parts);
                byValue.put(value, snapshot);
            }
            if (snapshot.uses++ == 0 || !isRead) {
                snapshot.parts = parts;
            }
            copy.snapshots.add(snapshot);
        }
        for (int i = 0; i < parts.length; i++) {
            remember(codec.partCodec(i), parts[i], copy, isRead);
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
