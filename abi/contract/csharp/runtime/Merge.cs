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
                return fresh;
            T[] items = ((List<T>)fresh).ToArray();
            Elements(list.ToArray(), items);
            if (list.Count != items.Length)
            {
                list.Clear();
                foreach (T item in items)
                    list.Add(item);
            }

            // Any assignment would end a loop over the list.
            for (int i = 0; i < items.Length; i++)
            {
                if (!AreEqual(list[i], items[i]))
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

        static void Elements<T>(T[] old, T[] fresh)
        {
            for (int i = 0, from = 0; Raw.CanChange<T>() && i < fresh.Length && from < old.Length; i++, from++)
            {
                // If a list has become shorter, the elements that differ are taken to be removed.
                while (old.Length - from > fresh.Length - i && !AreEqual(old[from], fresh[i]))
                    from++;
                fresh[i] = Of(old[from], fresh[i]);
            }
        }

        static bool AreEqual<T>(T a, T b) =>
            JsonWriter.AreEqual(new JsonWriter { IsComparing = true }.With(a),
                                new JsonWriter { IsComparing = true }.With(b));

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
