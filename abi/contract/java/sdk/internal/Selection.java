// SPDX-License-Identifier: Apache-2.0
package vtchain.internal;

/** What a range asks for. A bound is null if there is none. */
public final class Selection<K, V> {
    public Object[] prefix = {};
    public Object[] from;
    public Object[] to;
    public boolean reverse;
    final Storage<K, V> storage;
    /** Null for the order of the keys. */
    final Storage.Index index;
    /** Where the user's code asked for the rows. */
    final Storage.Site site;

    Selection(Storage<K, V> storage, Storage.Index index, Storage.Site site) {
        this.storage = storage;
        this.index = index;
        this.site = site;
    }

    public Selection(Selection<K, V> other) {
        this(other.storage, other.index, other.site);
        prefix = other.prefix;
        from = other.from;
        to = other.to;
        reverse = other.reverse;
    }
}
