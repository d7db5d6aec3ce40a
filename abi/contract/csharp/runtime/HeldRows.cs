// SPDX-License-Identifier: Apache-2.0
using System;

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

        // A hash table of the objects in all rows, with an entry for each occurrence. Only a refresh needs it.
        static Part[] occurrences;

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
                rows.WriteBack();
        }

        /// <summary>
        /// Gives the variables the stored values. Before a call, that is just the node's spelling of what was written,
        /// which would otherwise look like the work of a call back.
        /// </summary>
        public static void RefreshAll(bool isAfterCall)
        {
            for (HeldRows rows = first; rows != null; rows = rows.next)
                rows.Refresh(isAfterCall);
            occurrences = null;
        }

        /// <summary>Whether an object occurred more than once in the held rows when the refresh began.</summary>
        public static bool IsShared(object value)
        {
            occurrences = occurrences ?? FindOccurrences();
            int count = 0;
            for (Part part = occurrences[BucketOfObject(value)]; part != null && count < 2; part = part.Next)
                count += part.Value == value ? 1 : 0;
            return count > 1;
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
                WriteOrDisplace(row);
                try
                {
                    Write(row, slot, true);
                }
                finally
                {
                    WriteDisplaced();
                }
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
                    WriteBack();
            }
        }

        // Writes all changed rows, in the order of their first use.
        protected virtual void WriteBack()
        {
            WriteOrDisplace(null);
            WriteDisplaced();
        }

        protected virtual void Refresh(bool isAfterCall)
        {
            for (HeldRow row = oldest; row != null; row = row.Next)
            {
                Slot slot = row.Slot;
                if (slot == null || !(isAfterCall || (row.IsWritten && slot.IsWatched)))
                    continue;
                if (!slot.IsWatched)
                {
                    row.Hold(null, false);
                    continue;
                }
                JsonReader json = Host.Ask(Operation.Get, new JsonWriter().Values(row.Key));
                bool exists = !json.SkipNull();
                if ((exists ? !slot.Refresh(row.Key, json) : row.Exists) && isAfterCall)
                {
                    string text = "A call back has deleted, moved or changed an object of " + row.Describe() +
                                  ", which this call has used. Read the row only after the call, or store a list's " +
                                  "items under their own keys.";
                    Runtime.Entry.Fail(Faults.At(row.Line, new ContractException("StaleRow", text)));
                }
                row.Exists = exists;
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

        static int BucketOfObject(object value) => (int)((uint)Raw.Address(value) * 0x9e3779b1 >> 16) % Buckets;

        static Part[] FindOccurrences()
        {
            var found = new Part[Buckets];
            for (HeldRows rows = first; rows != null; rows = rows.next)
            {
                for (HeldRow row = rows.oldest; row != null; row = row.Next)
                {
                    for (Part part = row.Slot?.Encode(row.Key)?.Parts; part != null; part = part.Next)
                    {
                        int bucket = BucketOfObject(part.Value);
                        found[bucket] = new Part { Value = part.Value, Next = found[bucket] };
                    }
                }
            }
            return found;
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
                if (row.Pinned == null && row.Slot != null && !row.Slot.IsIntact(row.Key))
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
            if (row.HasChanged && !WriteChange(row, false))
                WriteBack();
            row.Hold(null, false);
        }

        // Rows may exchange the values of a unique index, so one that is refused makes way.
        void WriteOrDisplace(HeldRow except)
        {
            for (HeldRow row = oldest; row != null; row = row.Next)
            {
                if (row == except || !row.HasChanged || WriteChange(row, false))
                    continue;
                table.Send(new JsonWriter().Values(row.Key).Null(), row.Key.Length);
                row.IsDisplaced = true;
            }
        }

        void WriteDisplaced()
        {
            for (HeldRow row = oldest; row != null; row = row.Next)
            {
                if (row.IsDisplaced)
                    WriteChange(row, true);
            }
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

        // No line of the contract asks for this write, so an error names where the row came from. The call fails
        // even if it is caught, because a handler could not tell which rows are in storage.
        bool WriteChange(HeldRow row, bool isLastAttempt)
        {
            try
            {
                return Write(row, row.Slot, isLastAttempt);
            }
            catch (Exception caught)
            {
                Exception error = (caught as ContractException)?.Name != "ReadOnly" ? caught : new ContractException(
                    "ReadOnly", "A view cannot change " + row.Describe() + ". Change a copy of it.");
                throw MakeFatal(Faults.At(Faults.Location(error) ?? row.Line, error));
            }
        }

        [C("(refusal = refusal ? refusal : $0)")] static extern Exception MakeFatal(Exception error);
    }
}
