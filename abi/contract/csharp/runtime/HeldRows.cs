// SPDX-License-Identifier: Apache-2.0
namespace VTChain.Runtime
{
    /// <summary>
    /// Gives each key of a cell or a map one variable during a call, and writes back those that change. Code that
    /// every contract has calls only virtual methods, so a contract that stores only scalars has none of the rest.
    /// </summary>
    unsafe class HeldRows
    {
        const int Buckets = 128;

        static HeldRows first;

        readonly HeldRow[] byKey = new HeldRow[Buckets];
        readonly HeldRows next;
        readonly Table table;
        HeldRow oldest, newest;
        bool hasEntries, wasCollected;

        HeldRows(Table table, HeldRows next)
        {
            this.table = table;
            this.next = next;
        }

        /// <summary>The number of the newest row.</summary>
        public int Count { get; private set; }

        public static HeldRows Of(Table table) => first = new HeldRows(table, first);

        public static void WriteBackAll()
        {
            for (HeldRows rows = first; rows != null; rows = rows.next)
                rows.WriteBack(null);
        }

        public static void RefreshAll()
        {
            for (HeldRows rows = first; rows != null; rows = rows.next)
                rows.Refresh();
        }

        /// <summary>Runs inside a collection, so it must not allocate.</summary>
        public static void KeepAll()
        {
            for (HeldRows rows = first; rows != null; rows = rows.next)
                rows.Survive();
        }

        /// <summary>The key's row, whose slot is null or has the type T. A scan passes the JSON that it has.</summary>
        public HeldRow Load<T>(JsonWriter key, string line, JsonReader scanned = null)
        {
            HeldRow row = Find(key);
            if (row.Slot is Slot<T>)
            {
                scanned?.Skip();
                return row;
            }
            Release(row);
            row.Line = line;
            JsonReader json = scanned ?? Host.Ask(Operation.Get, new JsonWriter().Values(key));
            if (!json.SkipNull())
            {
                var slot = new Slot<T> { Value = Codec.Read<T>(json), IsWatched = Raw.CanChange<T>() };
                slot.Known = slot.IsWatched ? slot.Encode(key) : null;
                row.Hold(slot, true);
            }
            return row;
        }

        public ref T Entry<T>(JsonWriter key)
        {
            HeldRow row = Load<T>(key, Table.Line());
            if (row.Slot == null)
                row.Hold(new Slot<T>(), false);
            var slot = (Slot<T>)row.Slot;
            slot.Known = slot.Known ?? slot.Encode(key);
            hasEntries = slot.IsWatched = slot.IsEntry = true;
            return ref slot.Value;
        }

        public void Put<T>(JsonWriter key, T value)
        {
            HeldRow row = Find(key);
            var entry = row.Slot as Slot<T>;
            var slot = new Slot<T> { Value = value, IsWatched = Raw.CanChange<T>() };
            row.Line = Table.Line();
            if (!Write(row, slot, false))
            {
                // The row that is in the way may have changed already.
                WriteBack(row);
                Write(row, slot, true);
            }
            if (entry == null || !entry.IsEntry)
                return;
            entry.Value = value;
            entry.Known = slot.Known;
            row.Hold(entry, row.Exists);
        }

        /// <summary>The key was removed, or written as a type that is not held.</summary>
        public virtual void Forget(JsonWriter key) => Find(key).Hold(null, false);

        /// <summary>The key is about to be read as a type that is not held.</summary>
        public virtual void Release(JsonWriter key) => Release(Find(key));

        /// <summary>Writes those changes to the rows up to a number that decide which rows a scan finds.</summary>
        public virtual void PrepareScan(int last, bool usesIndex)
        {
            for (HeldRow row = usesIndex || hasEntries ? oldest : null; row?.Number <= last; row = row.Next)
            {
                Slot slot = row.Slot;
                if (slot != null && (!row.Exists || slot.IsNull || (usesIndex && slot.MayHaveMoved())) &&
                    row.HasChanged && !WriteChange(row, false))
                    WriteBack(null);
            }
        }

        // Writes all changed rows but one, in the order of their first use.
        protected virtual void WriteBack(HeldRow except)
        {
            bool isComplete = true;
            for (HeldRow row = oldest; row != null; row = row.Next)
            {
                if (row == except || !row.HasChanged || WriteChange(row, false))
                    continue;

                // Rows may exchange the values of a unique index, so this one waits for the rest.
                table.Send(new JsonWriter().Values(row.Key).Null(), row.Key.Length);
                row.IsDisplaced = true;
                isComplete = false;
            }
            for (HeldRow row = oldest; !isComplete && row != null; row = row.Next)
            {
                if (row != except && row.IsDisplaced)
                    WriteChange(row, true);
            }
        }

        // Brings the variables up to date after another call of this contract may have run.
        protected virtual void Refresh()
        {
            for (HeldRow row = oldest; row != null; row = row.Next)
            {
                Slot slot = row.Slot;
                JsonReader json = slot != null && slot.IsWatched
                    ? Host.Ask(Operation.Get, new JsonWriter().Values(row.Key)) : null;
                if (json != null && !json.SkipNull())
                {
                    slot.Refresh(row.Key, json);
                    row.Exists = true;
                }
                else if (row.Exists)
                {
                    row.Hold(null, false);
                }
            }
        }

        protected virtual void Survive()
        {
            wasCollected = true;
            for (HeldRow row = oldest; row != null; row = row.Next)
                row.Survive();
        }

        static int Bucket(JsonWriter key)
        {
            uint hash = 0;
            for (byte* at = key.Start, end = at + key.Length; at < end; at++)
                hash = hash * 31 + *at;
            return (int)(hash % Buckets);
        }

        HeldRow Find(JsonWriter key)
        {
            if (wasCollected)
                ReleaseUnused();
            int bucket = Bucket(key);
            HeldRow row = byKey[bucket];
            while (row != null && !JsonWriter.AreEqual(row.Key, key))
                row = row.NextInBucket;
            if (row == null)
            {
                row = byKey[bucket] = new HeldRow { Key = key, Number = ++Count, NextInBucket = byKey[bucket] };
                newest = newest == null ? (oldest = row) : (newest.Next = row);
            }
            row.IsUnused = false;
            row.TimesUnused = 0;
            return row;
        }

        // Bounds the memory of a long scan. A row must be found unused twice, because the first collection does not
        // see that a changed row, which is pinned only now, refers to it.
        void ReleaseUnused()
        {
            wasCollected = false;
            newest = null;
            for (int i = 0; i < Buckets; i++)
                byKey[i] = null;
            for (HeldRow row = oldest; row != null; row = row.Next)
            {
                row.TimesUnused += row.IsUnused ? 1 : 0;
                row.IsUnused = false;
                if (row.Pinned == null && row.HasChanged)
                    row.Pinned = row.Slot;
                if (row.Pinned != null || row.TimesUnused < 2)
                {
                    int bucket = Bucket(row.Key);
                    row.NextInBucket = byKey[bucket];
                    byKey[bucket] = newest = row;
                }
                else if (newest == null)
                {
                    oldest = row.Next;
                }
                else
                {
                    newest.Next = row.Next;
                }
            }
        }

        void Release(HeldRow row)
        {
            if (row.HasChanged)
                WriteChange(row, true);
            row.Hold(null, false);
        }

        // Returns false if a unique index refuses the value, unless this is the last attempt.
        bool Write(HeldRow row, Slot slot, bool isLastAttempt)
        {
            JsonWriter json = slot.Encode(row.Key);
            bool isComplete = json != null && !json.OmitsSequence;
            bool wasWritten = row.IsWritten && row.Exists && !row.IsDisplaced;
            try
            {
                if (!isComplete || !wasWritten || !JsonWriter.AreEqual(json, row.Slot.Known))
                    table.Send(isComplete ? new JsonWriter().Values(json)
                                          : slot.Write(new JsonWriter().Values(row.Key)), row.Key.Length);
            }
            catch (ContractException error)
            {
                if (isLastAttempt || error.Name != "Duplicate")
                    throw;
                return false;
            }
            slot.Known = json;
            row.IsWritten = true;
            row.Hold(slot, !slot.IsNull);
            return true;
        }

        // No line of the contract asks for this write, so an error names where the row came from.
        bool WriteChange(HeldRow row, bool isLastAttempt)
        {
            try
            {
                return Write(row, row.Slot, isLastAttempt);
            }
            catch (ContractException error)
            {
                throw Faults.At(row.Line, error.Name != "ReadOnly" ? error : new ContractException(
                    "ReadOnly", "A view cannot change " + row.Describe() + ". Change a copy of it."));
            }
        }
    }
}
