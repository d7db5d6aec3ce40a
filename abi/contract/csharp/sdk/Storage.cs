// SPDX-License-Identifier: Apache-2.0
using System.Collections.Generic;
using VTChain.Runtime;

namespace VTChain
{
    /// <summary>
    /// One stored value. Declare it as a field of the contract, without an initializer. Reading gives a copy,
    /// so assign a changed object back.
    /// </summary>
    public sealed class StorageCell<T>
    {
        readonly string name;

        StorageCell(string name)
        {
            this.name = name;
        }

        public bool HasValue => !Host.Ask(Operation.Get, Request()).SkipNull();

        /// <summary>The value, or the type's default while there is none. Assigning null clears the cell.</summary>
        public T Value
        {
            get
            {
                JsonReader json = Host.Ask(Operation.Get, Request());
                return json.SkipNull() ? default(T) : Codec.Read<T>(json);
            }
            set => Host.Ask(Operation.Put, Request().With(value));
        }

        public void Clear() => Host.Ask(Operation.Put, Request().Null());

        /// <summary>Lets Migrate read the value with the type that it was written with.</summary>
        public StorageCell<TOld> As<TOld>() => new StorageCell<TOld>(name);

        JsonWriter Request() => new JsonWriter().Text(name);
    }

    /// <summary>
    /// Stored values in key order. A key of several parts is a tuple. Declare the map as a field of the contract,
    /// without an initializer. Reading gives a copy, so assign a changed object back.
    /// </summary>
    public sealed class StorageMap<TKey, TValue>
    {
        const int MaxPage = 256;

        readonly string name;

        StorageMap(string name)
        {
            this.name = name;
        }

        /// <summary>The value, or the type's default if the key is absent. Assigning null removes the key.</summary>
        public TValue this[TKey key]
        {
            get => TryGetValue(key, out TValue value) ? value : default(TValue);
            set => Host.Ask(Operation.Put, Request(key).With(value));
        }

        public bool ContainsKey(TKey key) => !Host.Ask(Operation.Get, Request(key)).SkipNull();
        public void Remove(TKey key) => Host.Ask(Operation.Put, Request(key).Null());

        public bool TryGetValue(TKey key, out TValue value)
        {
            JsonReader json = Host.Ask(Operation.Get, Request(key));
            bool found = !json.SkipNull();
            value = found ? Codec.Read<TValue>(json) : default(TValue);
            return found;
        }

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
        public StorageMap<TKey, TOld> As<TOld>() => new StorageMap<TKey, TOld>(name);

        JsonWriter Request(TKey key) => Codec.WriteKey(new JsonWriter().Text(name), key);

        IEnumerable<KeyValuePair<TKey, TValue>> Entries(JsonWriter prefix, bool resume, TKey last, int limit)
        {
            for (; limit > 0; resume = true)
            {
                JsonWriter request =
                    new JsonWriter().Text(name).Open('[').Values(prefix ?? new JsonWriter()).Close(']');
                request = resume ? Codec.WriteKey(request.Open('['), last).Close(']') : request.Null();
                JsonReader page = Host.Ask(Operation.Scan, request.Number(limit < MaxPage ? limit : MaxPage)).Open('[');
                if (page.AtEnd)
                    yield break;
                for (; !page.AtEnd; limit--)
                {
                    last = Codec.ReadKey<TKey>(page.Open('['));
                    TValue value = Codec.Read<TValue>(page);
                    page.Close();
                    yield return new KeyValuePair<TKey, TValue>(last, value);
                }
            }
        }
    }
}
