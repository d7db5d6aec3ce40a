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
        HeldRows held;

        public Table(string name)
        {
            this.name = name;
        }

        /// <summary>Counts the calls of other contracts, which may call back and write.</summary>
        public static int Calls { get; set; }

        HeldRows Held => held ?? (held = HeldRows.Of(this));

        /// <summary>The user's line that is using storage whose rows are held.</summary>
        [C("reading_at")] public static extern string Line();

        public JsonWriter Request() => new JsonWriter().Text(name);

        /// <summary>Only a map that may hold rows, with this type or through As, pays for canonical keys.</summary>
        public JsonWriter Request<TKey, TValue>(TKey key) =>
            Raw.IsHeld<TValue>() || Raw.ReadsOldTypes() ? Codec.WriteCanonicalKey(Request(), key)
                                                        : Codec.WriteKey(Request(), key);

        public bool Contains<T>(JsonWriter key) =>
            Raw.IsHeld<T>() ? Held.Load<T>(key, Line()).HasValue : !Get(key).SkipNull();

        public bool TryGet<T>(JsonWriter key, out T value)
        {
            if (Raw.IsHeld<T>())
            {
                HeldRow row = Held.Load<T>(key, Line());
                value = ValueOf<T>(row);
                return row.HasValue;
            }
            JsonReader json = Get(key);
            bool found = !json.SkipNull();
            value = found ? Codec.Read<T>(json) : default(T);
            return found;
        }

        public ref T Entry<T>(JsonWriter key) => ref Held.Entry<T>(key);

        public void Put<T>(JsonWriter key, T value)
        {
            if (value == null)
                Remove(key);
            else if (Raw.IsHeld<T>())
                Held.Put(key, value);
            else
                Replace(key, value);
        }

        public void Remove(JsonWriter key) => Replace(key, (string)null);

        /// <summary>Fetches rows as they are needed, and again if the call may have changed them since.</summary>
        public IEnumerable<Row<TKey, TValue>> Rows<TKey, TValue>(IRowSource<TKey> source, int limit, int size,
                                                                 string line)
        {
            // Held rows with higher numbers than this were passed by the loop, and never come again.
            int lastAhead = held?.Count ?? 0;
            held?.PrepareScan(lastAhead, !source.IsInKeyOrder);
            for (var last = new Row<TKey, TValue>(); limit > 0;)
            {
                size = Math.Min(Math.Min(size, limit), MaxPage);
                JsonReader page = source.Fetch(last.Exists, last.Key, last.Cursor, size).Open('[');
                if (page.AtEnd)
                    yield break;
                for (size *= 2; !page.AtEnd && limit > 0; limit--)
                {
                    last = ReadRow<TKey, TValue>(page, line);
                    int seen = writes + Calls, count = held?.Count ?? 0;
                    yield return last;
                    if (held != null)
                    {
                        lastAhead = held.Count == count ? lastAhead : held.Count;
                        held.PrepareScan(lastAhead, !source.IsInKeyOrder);
                    }
                    if (seen == writes + Calls ||
                        (seen + 1 == writes + Calls && source.IsInKeyOrder && WroteLast<TKey, TValue>(last.Key)))
                        continue;
                    size = 1;
                    limit--;
                    break;
                }
            }
        }

        static T ValueOf<T>(HeldRow row) => row.Slot is Slot<T> slot ? slot.Value : default(T);

        JsonReader Get(JsonWriter key)
        {
            held?.Release(new JsonWriter().Values(key));
            return Host.Ask(Operation.Get, key);
        }

        void Replace<T>(JsonWriter request, T value)
        {
            JsonWriter key = held == null ? null : new JsonWriter().Values(request);
            int keyLength = request.Length;
            Send(request.With(value), keyLength);
            held?.Forget(key);
        }

        Row<TKey, TValue> ReadRow<TKey, TValue>(JsonReader page, string line)
        {
            var row = new Row<TKey, TValue> { Exists = true, Key = Codec.ReadKey<TKey>(page.Open('[')) };
            row.Value = Raw.IsHeld<TValue>()
                ? ValueOf<TValue>(Held.Load<TValue>(Request<TKey, TValue>(row.Key), line, page))
                : Codec.Read<TValue>(page);
            row.Cursor = page.Text();
            page.Close();
            lastWrite = null;
            return row;
        }

        bool WroteLast<TKey, TValue>(TKey key)
        {
            JsonWriter request = Request<TKey, TValue>(key);
            return lastWrite != null && request.Length == lastKeyLength && request.StartsLike(lastWrite, lastKeyLength);
        }

        public void Send(JsonWriter request, int keyLength)
        {
            Host.Ask(Operation.Put, request);
            writes++;
            lastWrite = request;
            lastKeyLength = keyLength;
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
