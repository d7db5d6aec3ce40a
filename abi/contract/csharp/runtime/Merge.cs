// SPDX-License-Identifier: Apache-2.0
using System.Collections.Generic;

namespace VTChain.Runtime
{
    /// <summary>Gives a value the contents of a newer one, and keeps its objects wherever they can change.</summary>
    static unsafe class Merge
    {
        public static T Of<T>(T old, T fresh)
        {
            if (!Raw.CanChange<T>())
                return fresh;
            if (old == null || fresh == null)
                return fresh;

            // A change to a shared object would also reach a place that nobody has written.
            if (!typeof(T).IsValueType && HeldRows.IsShared(old))
                return AreEqual(old, fresh) ? old : fresh;
            return Update(old, fresh);
        }

        // The translator (Schema.Bind) redirects this to the method for the type.
        static extern T Update<T>(T old, T fresh);

        static T? UpdateNullable<T>(T? old, T? fresh) where T : struct => Of(old.Value, fresh.Value);

        static T[] UpdateArray<T>(T[] old, T[] fresh)
        {
            Elements(old, fresh);
            return Overwrite(old, fresh);
        }

        static byte[] UpdateBytes(byte[] old, byte[] fresh) => Overwrite(old, fresh);

        static T[] Overwrite<T>(T[] old, T[] fresh)
        {
            for (int i = 0; old.Length == fresh.Length && i < old.Length; i++)
                old[i] = fresh[i];
            return old.Length == fresh.Length ? old : fresh;
        }

        static IEnumerable<T> UpdateList<T>(IEnumerable<T> old, IEnumerable<T> fresh)
        {
            if (!(old is List<T> list))
                return AreEqual(old, fresh) ? old : fresh;
            T[] items = ((List<T>)fresh).ToArray();
            if (Elements(list.ToArray(), items) || list.Count != items.Length)
            {
                list.Clear();
                foreach (T item in items)
                    list.Add(item);
            }

            // An assignment would end a loop over the list, which a change inside an element must not.
            for (int i = 0; i < items.Length; i++)
            {
                if (Raw.CanChange<T>())
                    Raw.Items(list)[i] = items[i];
                else if (!AreEqual(list[i], items[i]))
                    list[i] = items[i];
            }
            return list;
        }

        static T UpdateRecord<T>(T old, T fresh)
        {
            bool isKept = typeof(T).IsValueType || Raw.HasSetters<T>();
            var fields = new Fields
            {
                IsKept = isKept,
                Old = typeof(T).IsValueType ? Raw.Address(ref old) : Raw.Address((object)old),
                Fresh = typeof(T).IsValueType ? Raw.Address(ref fresh) : Raw.Address((object)fresh),
            };
            Raw.VisitFields(ref old, ref fields);
            return isKept || AreEqual(old, fresh) ? old : fresh;
        }

        // Puts the old elements where they are known to be now, and tells whether one has moved. If only one element
        // differs, it has changed in its place.
        static bool Elements<T>(T[] old, T[] fresh)
        {
            if (!Raw.CanChange<T>())
                return false;
            var texts = new JsonWriter[old.Length + fresh.Length];
            for (int i = 0; i < texts.Length; i++)
                texts[i] = Encode(i < old.Length ? old[i] : fresh[i - old.Length]);
            int[] kinds = Classify(texts);
            int differing = old.Length == fresh.Length ? 0 : int.MaxValue;
            for (int i = 0; i < fresh.Length && differing < 2; i++)
                differing += kinds[i] == kinds[old.Length + i] ? 0 : 1;
            bool hasMoved = false;
            for (int i = 0; i < fresh.Length; i++)
            {
                int from = differing < 2 ? i : Source(kinds, old.Length, i);
                if (from >= 0)
                    fresh[i] = kinds[from] == kinds[old.Length + i] ? old[from] : Of(old[from], fresh[i]);
                hasMoved |= from >= 0 && from != i;
            }
            return hasMoved;
        }

        // Gives each text the index of the first that is equal to it.
        static int[] Classify(JsonWriter[] texts)
        {
            var hashes = new uint[texts.Length];
            var kinds = new int[texts.Length];
            for (int i = 0; i < texts.Length; i++)
            {
                hashes[i] = HeldRows.Hash(texts[i]);
                int first = 0;
                while (hashes[first] != hashes[i] || !JsonWriter.AreEqual(texts[first], texts[i]))
                    first++;
                kinds[i] = first;
            }
            return kinds;
        }

        // The former index of an element, or -1. It is known by its contents, and equal ones only while they all
        // have their places. The kinds of the new elements follow those of the old ones.
        static int Source(int[] kinds, int oldCount, int index)
        {
            int kind = kinds[oldCount + index], count = 0;
            bool havePlaces = true;
            for (int i = 0; i < oldCount || oldCount + i < kinds.Length; i++)
            {
                bool wasHere = i < oldCount && kinds[i] == kind;
                bool isHere = oldCount + i < kinds.Length && kinds[oldCount + i] == kind;
                havePlaces &= wasHere == isHere;
                count += (wasHere ? 1 : 0) + (isHere ? 1 : 0);
            }
            return havePlaces ? index : kind < oldCount && count == 2 ? kind : -1;
        }

        static JsonWriter Encode<T>(T value) => new JsonWriter { IsComparing = true }.With(value);
        static bool AreEqual<T>(T a, T b) => JsonWriter.AreEqual(Encode(a), Encode(b));

        struct Fields : IFieldVisitor
        {
            public byte* Old, Fresh;
            public bool IsKept;

            public void Visit<T>(string name, ref T field)
            {
                byte* other = Fresh + (Raw.Address(ref field) - Old);
                Raw.At<T>(other) = Of(field, Raw.At<T>(other));
                if (IsKept)
                    field = Raw.At<T>(other);
            }
        }
    }
}
