// SPDX-License-Identifier: Apache-2.0
using System;
using System.Collections;
using System.Collections.Generic;
using VTChain.Runtime;

namespace VTChain
{
    /// <summary>
    /// Entries of a map, in the order of its key or of an index. Each method gives a new query. Entries are fetched
    /// as they are enumerated, and show the call's own changes. Several parts of a key or an index are a tuple.
    /// </summary>
    public sealed class StorageQuery<TKey, TValue> : IEnumerable<KeyValuePair<TKey, TValue>>, IRowSource<TKey>
    {
        const int FirstFetch = 4;

        readonly Table table;
        readonly string index, line = Table.Line();
        JsonWriter prefix, low, high;
        string start;
        bool reverse;

        internal StorageQuery(Table table, string index)
        {
            this.table = table;
            this.index = index;
        }

        bool IRowSource<TKey>.IsInKeyOrder => index == null;

        /// <summary>Only the entries whose first parts are these.</summary>
        public StorageQuery<TKey, TValue> Prefix<T>(T parts) =>
            With(query => query.prefix = Codec.WriteKey(new JsonWriter(), parts));

        /// <summary>The lower bound of the parts after the prefix. It is included, and null is no bound.</summary>
        public StorageQuery<TKey, TValue> From<T>(T parts) => With(query => query.low = Parts(parts));

        /// <summary>The upper bound of the parts after the prefix. It is excluded, and null is no bound.</summary>
        public StorageQuery<TKey, TValue> Below<T>(T parts) => With(query => query.high = Parts(parts));

        /// <summary>The same entries in the opposite order.</summary>
        public StorageQuery<TKey, TValue> Reverse() => With(query => query.reverse = !reverse);

        /// <summary>One page of results. <paramref name="after"/> is null, or Next of the page before.</summary>
        public StoragePage<T> Page<T>(int size, string after, Func<TKey, TValue, T> selector)
        {
            if (selector == null)
                throw new ArgumentNullException(nameof(selector));
            if (size < 1)
                throw new ArgumentOutOfRangeException(nameof(size), "A page has at least one item.");
            var page = new StoragePage<T> { Items = new List<T>() };
            foreach (Row<TKey, TValue> row in table.Rows<TKey, TValue>(With(query => query.start = after), size, size,
                                                                       line))
            {
                page.Items.Add(selector(row.Key, row.Value));
                page.Next = page.Items.Count == size ? row.Cursor : null;
            }
            return page;
        }

        public IEnumerator<KeyValuePair<TKey, TValue>> GetEnumerator() =>
            Pairs(table.Rows<TKey, TValue>(this, int.MaxValue, FirstFetch, line)).GetEnumerator();

        IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

        JsonReader IRowSource<TKey>.Fetch(bool resume, TKey after, string cursor, int count)
        {
            JsonWriter request = table.Request().Text(index);
            foreach (JsonWriter parts in new[] { prefix, low, high })
                request = parts == null ? request.Null() : request.Open('[').Values(parts).Close(']');
            return Host.Ask(Operation.Range, request.Text(cursor ?? start).With(reverse).Number(count));
        }

        internal static IEnumerable<KeyValuePair<TKey, TValue>> Pairs(IEnumerable<Row<TKey, TValue>> rows)
        {
            foreach (Row<TKey, TValue> row in rows)
                yield return new KeyValuePair<TKey, TValue>(row.Key, row.Value);
        }

        static JsonWriter Parts<T>(T parts) => parts == null ? null : Codec.WriteKey(new JsonWriter(), parts);

        StorageQuery<TKey, TValue> With(Action<StorageQuery<TKey, TValue>> change)
        {
            var query = (StorageQuery<TKey, TValue>)MemberwiseClone();
            change(query);
            return query;
        }
    }

    /// <summary>The result of a paged view, whose last parameter is an optional string named "after".</summary>
    public sealed class StoragePage<T>
    {
        public List<T> Items { get; set; }

        /// <summary>The "after" of the next page, which may be empty. It is null if this page is not full.</summary>
        [MaybeNull] public string Next { get; set; }
    }
}
