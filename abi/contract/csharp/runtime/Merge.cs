// SPDX-License-Identifier: Apache-2.0
using System.Collections.Generic;

namespace VTChain.Runtime
{
    /// <summary>Gives a value the contents of a newer one, and keeps its objects wherever they can change.</summary>
    static unsafe class Merge
    {
        // Storage keeps no identities, so a merge sets this for an object whose place is not certain, and for a shared
        // one, whose change also reaches a place that nobody has written.
        static bool isUncertain;

        /// <summary>Merges into a variable, and tells whether all its objects have certain places.</summary>
        public static bool Into<T>(ref T variable, T fresh)
        {
            isUncertain = false;
            variable = Of(variable, fresh);
            return !isUncertain;
        }

        static T Of<T>(T old, T fresh)
        {
            if (!Raw.CanChange<T>() || old == null)
                return fresh;
            if (AreEqual(old, fresh))
                return old;
            isUncertain |= fresh == null || (!typeof(T).IsValueType && HeldRows.IsShared(old));
            return fresh == null ? fresh : Update(old, fresh);
        }

        // The translator (Schema.Bind) redirects this to the method for the type.
        static extern T Update<T>(T old, T fresh);

        static T? UpdateNullable<T>(T? old, T? fresh) where T : struct => Of(old.Value, fresh.Value);

        static T[] UpdateArray<T>(T[] old, T[] fresh)
        {
            Elements(old, fresh, old.Length != fresh.Length);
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
            T[] items = ((List<T>)fresh).ToArray();
            if (!(old is List<T> list))
            {
                // The new collection takes over the items. Those of a lazy sequence are not known.
                if (old is ICollection<T> || old is IReadOnlyCollection<T>)
                    Elements(new List<T>(old).ToArray(), items, old is T[] array && array.Length != items.Length);
                if (old is T[] same && same.Length == items.Length)
                    return Overwrite(same, items);
                return new List<T>(items);
            }
            Elements(list.ToArray(), items, false);
            if (list.Count != items.Length)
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

        // Puts the old elements into their places. Plain values may change in any way, unless that leaves their array
        // behind. Otherwise the old elements must be the start of the new ones.
        static void Elements<T>(T[] old, T[] fresh, bool leavesArray)
        {
            for (int i = 0; (Raw.CanChange<T>() || leavesArray) && i < old.Length; i++)
            {
                isUncertain |= i >= fresh.Length || !AreEqual(old[i], fresh[i]);
                if (i < fresh.Length)
                    fresh[i] = Of(old[i], fresh[i]);
            }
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
