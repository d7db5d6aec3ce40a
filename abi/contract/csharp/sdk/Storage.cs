// SPDX-License-Identifier: Apache-2.0
using System.Collections.Generic;
using VTChain.Runtime;

namespace VTChain
{
    /// <summary>
    /// One stored value. Declare it as a field of the contract, without an initializer. It gives one object
    /// during a call, and changes to that object are stored.
    /// </summary>
    public sealed class StorageCell<T>
    {
        readonly Table table;

        StorageCell(Table table)
        {
            this.table = table;
        }

        public bool HasValue => table.Contains<T>(table.Request());

        /// <summary>The value, or the type's default while there is none. Assigning null clears the cell.</summary>
        public T Value
        {
            get
            {
                table.TryGet(table.Request(), out T value);
                return value;
            }
            set => table.Put(table.Request(), value);
        }

        /// <summary>The stored variable itself, whereas Value gives a copy of a struct.</summary>
        public ref T Entry() => ref table.Entry<T>(table.Request());

        public void Clear() => table.Remove(table.Request());

        /// <summary>Lets Migrate read the value with the type that it was written with.</summary>
        public StorageCell<TOld> As<TOld>() => new StorageCell<TOld>(table);

        static StorageCell<T> Named(string name) => new StorageCell<T>(new Table(name));
    }

    /// <summary>
    /// Stored values in key order. A key of several parts is a tuple. Declare the map as a field of the contract,
    /// without an initializer. A key gives one object during a call, and changes to that object are stored.
    /// </summary>
    public sealed class StorageMap<TKey, TValue>
    {
        readonly Table table;

        StorageMap(Table table)
        {
            this.table = table;
        }

        /// <summary>The value, or the type's default if the key is absent. Assigning null removes the key.</summary>
        public TValue this[TKey key]
        {
            get
            {
                TryGetValue(key, out TValue value);
                return value;
            }
            set => table.Put(Request(key), value);
        }

        /// <summary>
        /// The stored variable itself, whereas the indexer gives a copy of a struct. For an absent key it starts as
        /// the type's default, and is stored if it changes.
        /// </summary>
        public ref TValue Entry(TKey key) => ref table.Entry<TValue>(Request(key));

        public bool ContainsKey(TKey key) => table.Contains<TValue>(Request(key));
        public void Remove(TKey key) => table.Remove(Request(key));
        public bool TryGetValue(TKey key, out TValue value) => table.TryGet(Request(key), out value);

        /// <summary>All entries in key order, to be narrowed or reversed.</summary>
        public StorageQuery<TKey, TValue> ByKey() => By(null);

        /// <summary>All entries in the order of an index that [StorageIndex] declares.</summary>
        public StorageQuery<TKey, TValue> By(string index) => new StorageQuery<TKey, TValue>(table, index);

        /// <summary>
        /// Up to <paramref name="limit"/> entries from the start. They are fetched as they are needed.
        /// </summary>
        public IEnumerable<KeyValuePair<TKey, TValue>> Scan(int limit) => Entries(null, false, default(TKey), limit);

        public IEnumerable<KeyValuePair<TKey, TValue>> ScanAfter(TKey after, int limit) =>
            Entries(null, true, after, limit);

        /// <summary>The entries whose key starts with the given part, or with the given tuple of parts.</summary>
        public IEnumerable<KeyValuePair<TKey, TValue>> ScanPrefix<TPrefix>(TPrefix prefix, int limit) =>
            Entries(Codec.WriteKey(new JsonWriter(), prefix), false, default(TKey), limit);

        public IEnumerable<KeyValuePair<TKey, TValue>> ScanPrefix<TPrefix>(TPrefix prefix, TKey after, int limit) =>
            Entries(Codec.WriteKey(new JsonWriter(), prefix), true, after, limit);

        /// <summary>Lets Migrate read values with the type that they were written with.</summary>
        public StorageMap<TKey, TOld> As<TOld>() => new StorageMap<TKey, TOld>(table);

        static StorageMap<TKey, TValue> Named(string name) => new StorageMap<TKey, TValue>(new Table(name));

        JsonWriter Request(TKey key) => table.Request<TKey, TValue>(key);

        IEnumerable<KeyValuePair<TKey, TValue>> Entries(JsonWriter prefix, bool resume, TKey after, int limit)
        {
            var source = new Scanner { Table = table, Prefix = prefix, Resume = resume, After = after };
            return StorageQuery<TKey, TValue>.Pairs(table.Rows<TKey, TValue>(source, limit, limit, Table.Line()));
        }

        sealed class Scanner : IRowSource<TKey>
        {
            public Table Table;
            public JsonWriter Prefix;
            public bool Resume;
            public TKey After;

            public bool IsInKeyOrder => true;

            public JsonReader Fetch(bool resume, TKey after, string cursor, int count)
            {
                JsonWriter request = Table.Request().Open('[').Values(Prefix ?? new JsonWriter()).Close(']');
                request = resume || Resume ? Codec.WriteKey(request.Open('['), resume ? after : After).Close(']')
                                           : request.Null();
                return Host.Ask(Operation.Scan, request.Number(count));
            }
        }
    }
}
