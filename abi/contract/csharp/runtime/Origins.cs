// SPDX-License-Identifier: Apache-2.0
namespace VTChain.Runtime
{
    /// <summary>
    /// Fails a call that changes a struct from storage and does not write or remove its key afterwards. A struct has
    /// no identity, so it carries the number of the read that made it in a hidden last field, which all of its copies
    /// share. Zero stands for a new value. translator/MethodTranslator.Origins.cs reports the changes.
    /// </summary>
    static unsafe class Origins
    {
        static Origin[] byKey, byNumber;
        static int count;

        /// <summary>Returns the number for the structs that are about to be read from a key.</summary>
        public static int Add(JsonWriter key, string line)
        {
            byKey = byKey ?? new Origin[Copies.Buckets];
            if (byNumber == null || count + 1 == byNumber.Length)
            {
                var larger = new Origin[2 * count + 16];
                for (int i = 1; i <= count; i++)
                    larger[i] = byNumber[i];
                byNumber = larger;
            }
            int bucket = Copies.Bucket(key, key.Length);
            count++;
            byKey[bucket] = byNumber[count] =
                new Origin { Number = count, Key = key, Line = line, Next = byKey[bucket] };
            return count;
        }

        /// <summary>Gives a struct, and those that are part of it, the number of an origin.</summary>
        public static void Set<T>(ref T value, int number) => new Setter { Number = number }.Visit(null, ref value);

        public static void Changed(int number)
        {
            if (Find(number) is Origin origin)
                origin.IsChanged = true;
        }

        /// <summary>The codecs call this for each struct that has an origin.</summary>
        public static void Writing<T>(JsonWriter json, ref T value)
        {
            if (json.IsStoring && Find(*Field(ref value)) is Origin origin)
                origin.Request = json;
        }

        /// <summary>
        /// The node has written or removed the key at the start of a request. Only a struct that has gone back to
        /// that key still stands for it.
        /// </summary>
        public static void Written(JsonWriter request, int keyLength)
        {
            if (byKey == null)
                return;
            int bucket = Copies.Bucket(request, keyLength);
            Origin kept = null;
            for (Origin origin = byKey[bucket], next; origin != null; origin = next)
            {
                next = origin.Next;
                bool isWritten = origin.Key.Length == keyLength && origin.Key.StartsLike(request, keyLength);
                if (isWritten && origin.Request != request)
                {
                    byNumber[origin.Number] = null;
                    continue;
                }
                origin.IsChanged &= !isWritten;
                origin.Request = null;
                origin.Next = kept;
                kept = origin;
            }
            byKey[bucket] = kept;
        }

        public static void Check()
        {
            for (int i = 1; i <= count; i++)
            {
                Origin origin = byNumber[i];
                if (origin == null || !origin.IsChanged)
                    continue;
                string text = "The struct that was read here from " + Copies.Describe(origin.Key) + " was changed, " +
                              "but not stored under that key. Assign it back, or remove the key. To derive another " +
                              "row from it, make a new value with \"with\" or \"new\"." + Copies.Escape;
                throw Faults.At(origin.Line, new ContractException("UnstoredChange", text));
            }
        }

        static Origin Find(int number) => number == 0 ? null : byNumber[number];
        static int* Field<T>(ref T value) => (int*)(Raw.Address(ref value) + Raw.SizeOf<T>()) - 1;

        struct Setter : IFieldVisitor
        {
            public int Number;

            public void Visit<T>(string name, ref T field)
            {
                if (!Raw.HasOrigin<T>())
                    return;
                *Field(ref field) = Number;
                Raw.VisitFields(ref field, ref this);
            }
        }

        sealed class Origin
        {
            public int Number;
            public JsonWriter Key;
            public string Line;
            public bool IsChanged;
            /// <summary>The last write whose value held a struct of this origin.</summary>
            public JsonWriter Request;
            public Origin Next;
        }
    }
}
