// SPDX-License-Identifier: Apache-2.0
namespace VTChain.Runtime
{
    /// <summary>
    /// Fails a call that changes a stored object without storing it again. An object stands for a key from when it
    /// is read from it or stored in it, until the key is removed or gets another value. It is compared with its JSON
    /// as of the moment when it was last read or stored.
    /// </summary>
    static unsafe class Copies
    {
        public const string Escape =
            " To allow such changes, put \"stored_values = copies\" under [contract] in contract.ini.";

        public const int Buckets = 64;

        static Link[] byKey;
        static Copy[] byObject;

        /// <summary>The user's line that is using storage whose values can change.</summary>
        [C("reading_at")] public static extern string Line();

        /// <summary>The running method is no view.</summary>
        [C("watching")] public static extern bool Watching();

        public static bool IsWatching<T>() => Raw.CanChange<T>() && Watching();

        /// <summary><paramref name="key"/> holds the name of the storage and the parts of the key.</summary>
        public static void Read<T>(T value, JsonWriter key, string line)
        {
            var finder = new Finder { Key = key, Line = line, IsReading = true };
            finder.Visit(null, ref value);
        }

        /// <summary>Watches a value that was stored. <paramref name="released"/> is the result of Written.</summary>
        public static void Stored<T>(T value, JsonWriter key, string line, Link released)
        {
            var finder = new Finder { Key = key, Line = line, Released = released };
            finder.Visit(null, ref value);
        }

        /// <summary>The codecs call this for each object that can change.</summary>
        public static JsonWriter Writing(JsonWriter json, object value)
        {
            if (json.IsStoring && Find(value) is Copy copy)
                json.Contents = new Link { Copy = copy, Next = json.Contents };
            return json;
        }

        /// <summary>
        /// The node has written or removed the key at the start of a request. Returns the links that the key had.
        /// </summary>
        public static Link Written(JsonWriter request, int keyLength)
        {
            if (byKey == null)
                return null;
            Link released = Release(request, keyLength);
            for (Link link = request.Contents; link != null; link = link.Next)
            {
                if (link.Copy.Keys > 0)
                    link.Copy.Known = link.Copy.Encode();
            }
            return released;
        }

        public static void Check()
        {
            for (int i = 0; byKey != null && i < Buckets; i++)
            {
                for (Link link = byKey[i]; link != null; link = link.Next)
                {
                    if (link.Copy.HasChanged() || (link.AsRead != null && !AreEqual(link.AsRead, link.Copy.Known)))
                        throw Faults.At(link.Line, new ContractException("UnstoredChange", Explain(link)));
                }
            }
        }

        static bool AreEqual(JsonWriter a, JsonWriter b) => a == b || (a.Length == b.Length && a.StartsLike(b, a.Length));

        static string Explain(Link link) =>
            "The value of " + Describe(link.Key) +
            (link.WasRead ? " that was read here was changed, but not stored. Assign it back, or change a copy of it."
                          : " was changed after it was stored here. Store it after the last change.") + Escape;

        static int Bucket(object value) => (int)((uint)Raw.Address(value) / 8 % Buckets);

        public static int Bucket(JsonWriter key, int length)
        {
            uint hash = 0;
            for (int i = 0; i < length; i++)
                hash = hash * 31 + key.Start[i];
            return (int)(hash % Buckets);
        }

        /// <summary>Turns ["orders",7 into orders[7].</summary>
        public static string Describe(JsonWriter key)
        {
            var text = new char[key.Length];
            for (int i = 0; i < text.Length; i++)
                text[i] = (char)key.Start[i];
            int end = 2;
            while (text[end] != '"')
                end++;
            string name = new string(text, 2, end - 2);
            return end + 1 == text.Length ? name : name + "[" + new string(text, end + 2, text.Length - end - 2) + "]";
        }

        static Copy Find(object value)
        {
            Copy copy = byObject?[Bucket(value)];
            while (copy != null && copy.Value != value)
                copy = copy.Next;
            return copy;
        }

        static Copy Remember(Copy copy)
        {
            byKey = byKey ?? new Link[Buckets];
            byObject = byObject ?? new Copy[Buckets];
            copy.Known = copy.Encode();
            copy.Next = byObject[Bucket(copy.Value)];
            return byObject[Bucket(copy.Value)] = copy;
        }

        static void Forget(Copy copy)
        {
            int bucket = Bucket(copy.Value);
            Copy before = null;
            for (Copy each = byObject[bucket]; each != copy; each = each.Next)
                before = each;
            if (before == null)
                byObject[bucket] = copy.Next;
            else
                before.Next = copy.Next;
        }

        // Takes the links of a key out of their bucket.
        static Link Release(JsonWriter request, int keyLength)
        {
            int bucket = Bucket(request, keyLength);
            Link released = null, kept = null;
            for (Link link = byKey[bucket], next; link != null; link = next)
            {
                next = link.Next;
                if (link.Key.Length != keyLength || !link.Key.StartsLike(request, keyLength))
                {
                    link.Next = kept;
                    kept = link;
                    continue;
                }
                link.Next = released;
                released = link;
                if (--link.Copy.Keys == 0)
                    Forget(link.Copy);
            }
            byKey[bucket] = kept;
            return released;
        }

        // Looks through structs and immutable records for the outermost objects that can change.
        struct Finder : IFieldVisitor
        {
            public JsonWriter Key;
            public string Line;
            public bool IsReading;
            public Link Released;

            public void Visit<T>(string name, ref T field)
            {
                if (!Raw.CanChange<T>() || (!typeof(T).IsValueType && field == null))
                    return;
                if (Raw.HasSetters<T>())
                    Add((IsReading ? null : Find(field)) ?? Remember(new Copy<T> { Value = field }));
                else
                    Raw.VisitFields(ref field, ref this);
            }

            // An object that goes back to its key keeps the link that it got when it was read.
            void Add(Copy copy)
            {
                Link old = Released;
                while (old != null && !(old.WasRead && old.Copy.Value == copy.Value))
                    old = old.Next;
                int bucket = Bucket(Key, Key.Length);
                copy.Keys++;
                byKey[bucket] = new Link
                {
                    Copy = copy, Key = Key, Line = old?.Line ?? Line, WasRead = IsReading || old != null,
                    AsRead = IsReading ? copy.Known : null, Next = byKey[bucket],
                };
            }
        }

        /// <summary>Says that an object stands for a key.</summary>
        public sealed class Link
        {
            public Copy Copy;
            public JsonWriter Key;
            public string Line;
            public bool WasRead;
            /// <summary>What the key holds, if the call has not written it. Storing elsewhere does not renew it.</summary>
            public JsonWriter AsRead;
            public Link Next;
        }

        public abstract class Copy
        {
            public object Value;
            public JsonWriter Known;
            public int Keys;
            public Copy Next;
            JsonWriter last;

            /// <summary>Only for the end of the call, because it encodes the object once for all of its keys.</summary>
            public bool HasChanged()
            {
                last = last ?? Encode();
                return !AreEqual(last, Known);
            }

            public abstract JsonWriter Encode();
        }

        sealed class Copy<T> : Copy
        {
            // A value that can no longer be stored has changed too.
            public override JsonWriter Encode()
            {
                try
                {
                    return new JsonWriter { IsComparing = true }.With((T)Value);
                }
                catch (ContractException)
                {
                    return new JsonWriter();
                }
            }
        }
    }
}
