// SPDX-License-Identifier: Apache-2.0
using System;
using System.Collections.Generic;

namespace VTChain.Runtime
{
    /// <summary>Reads and writes one cell or map, whatever types it is seen with.</summary>
    sealed class Table
    {
        const int MaxPage = 256;

        readonly string name;

        // What a scan needs to notice that the rows which it has fetched may be stale.
        int writes, lastKeyLength;
        JsonWriter lastWrite;

        public Table(string name)
        {
            this.name = name;
        }

        /// <summary>Counts the calls of other contracts, which may call back and write.</summary>
        public static int Calls { get; set; }

        public JsonWriter Request() => new JsonWriter().Text(name);
        public JsonWriter Request<TKey>(TKey key) => Codec.WriteKey(Request(), key);

        public static bool TryGet<T>(JsonWriter request, out T value)
        {
            bool isWatching = Copies.IsWatching<T>() || (Raw.HoldsOrigins<T>() && Copies.Watching());
            JsonWriter key = isWatching ? new JsonWriter().Values(request) : null;
            JsonReader json = Host.Ask(Operation.Get, request);
            if (Raw.HoldsOrigins<T>() && key != null)
                json.Origin = Origins.Add(key, Copies.Line());
            bool found = !json.SkipNull();
            value = found ? Codec.Read<T>(json) : default(T);
            if (Raw.HasOrigin<T>() && !found)
                Origins.Set(ref value, json.Origin);
            if (Raw.CanChange<T>() && key != null)
                Copies.Read(value, key, Copies.Line());
            return found;
        }

        public void Put<T>(JsonWriter request, T value)
        {
            int keyLength = request.Length;
            JsonWriter key = Copies.IsWatching<T>() ? new JsonWriter().Values(request) : null;
            string line = Copies.Line();
            request.IsStoring = true;
            Copies.Link released = Send(request.With(value), keyLength);
            if (Raw.CanChange<T>() && key != null)
                Copies.Stored(value, key, line, released);
        }

        public void Remove(JsonWriter request)
        {
            int keyLength = request.Length;
            Send(request.Null(), keyLength);
        }

        /// <summary>Fetches rows as they are needed, and again if the call may have changed them since.</summary>
        public IEnumerable<Row<TKey, TValue>> Rows<TKey, TValue>(IRowSource<TKey> source, int limit, int size,
                                                                 string line)
        {
            for (var last = new Row<TKey, TValue>(); limit > 0;)
            {
                size = Math.Min(Math.Min(size, limit), MaxPage);
                JsonReader page = source.Fetch(last.Exists, last.Key, last.Cursor, size).Open('[');
                if (page.AtEnd)
                    yield break;
                for (size *= 2; !page.AtEnd && limit > 0; limit--)
                {
                    int seen = writes + Calls;
                    yield return last = ReadRow<TKey, TValue>(page, line);
                    if (seen == writes + Calls ||
                        (seen + 1 == writes + Calls && source.IsInKeyOrder && WroteLast(last.Key)))
                        continue;
                    size = 1;
                    limit--;
                    break;
                }
            }
        }

        Row<TKey, TValue> ReadRow<TKey, TValue>(JsonReader page, string line)
        {
            var row = new Row<TKey, TValue> { Exists = true, Key = Codec.ReadKey<TKey>(page.Open('[')) };
            if (Raw.HoldsOrigins<TValue>() && Copies.Watching())
                page.Origin = Origins.Add(Request(row.Key), line);
            row.Value = Codec.Read<TValue>(page);
            row.Cursor = page.Text();
            page.Close();
            lastWrite = null;
            if (Raw.CanChange<TValue>() && Copies.IsWatching<TValue>())
                Copies.Read(row.Value, Request(row.Key), line);
            return row;
        }

        bool WroteLast<TKey>(TKey key)
        {
            JsonWriter request = Request(key);
            return lastWrite != null && request.Length == lastKeyLength && request.StartsLike(lastWrite, lastKeyLength);
        }

        Copies.Link Send(JsonWriter request, int keyLength)
        {
            Host.Ask(Operation.Put, request);
            writes++;
            lastWrite = request;
            lastKeyLength = keyLength;
            if (Raw.UsesOrigins())
                Origins.Written(request, keyLength);
            return Copies.Written(request, keyLength);
        }
    }

    struct Row<TKey, TValue>
    {
        public bool Exists;
        public TKey Key;
        public TValue Value;

        /// <summary>Only the operation "range" gives one.</summary>
        public string Cursor;
    }

    interface IRowSource<TKey>
    {
        /// <summary>Writing a row does not move it.</summary>
        bool IsInKeyOrder { get; }

        JsonReader Fetch(bool resume, TKey after, string cursor, int count);
    }
}
