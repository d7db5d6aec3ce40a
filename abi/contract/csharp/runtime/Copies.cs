// SPDX-License-Identifier: Apache-2.0
namespace VTChain.Runtime
{
    /// <summary>
    /// Watches the objects that were read from storage, and fails a call that changes one without storing it.
    /// An object is compared with its JSON as of the moment when it was read, it was stored, or its key was written.
    /// </summary>
    static unsafe class Copies
    {
        public const string Escape =
            " To allow such changes, put \"stored_values = copies\" under [contract] in contract.ini.";

        const int Buckets = 64;

        static Copy newest;
        static Copy[] byKey, byObject;

        /// <summary>The user's line that is using storage whose values can change.</summary>
        [C("reading_at")] public static extern string Line();

        public static bool IsWatching<T>() => Raw.CanChange<T>() && Watching();

        /// <summary><paramref name="key"/> holds the name of the storage and the parts of the key.</summary>
        public static void Watch<T>(T value, JsonWriter key, string line)
        {
            var finder = new Finder { Key = key, Line = line };
            finder.Visit(null, ref value);
        }

        /// <summary>The codecs call this for each object that can change.</summary>
        public static JsonWriter Writing(JsonWriter json, object value)
        {
            if (json.IsStoring && newest != null)
            {
                for (Copy copy = byObject[Bucket(value)]; copy != null; copy = copy.NextByObject)
                {
                    if (copy.Value == value)
                        copy.Accept(json);
                }
            }
            return json;
        }

        /// <summary>The key at the start of a request is being written or deleted.</summary>
        public static void Written(JsonWriter request, int keyLength)
        {
            for (Copy copy = byKey?[Bucket(request, keyLength)]; copy != null; copy = copy.NextByKey)
            {
                if (copy.Key.Length == keyLength && copy.Key.StartsLike(request, keyLength))
                    copy.Accept(request);
            }
        }

        public static void Check()
        {
            for (Copy copy = newest; copy != null; copy = copy.Older)
            {
                JsonWriter now = copy.Encode();
                if (now.Length != copy.Known.Length || !now.StartsLike(copy.Known, now.Length))
                    throw Faults.At(copy.Line, new ContractException("UnstoredChange",
                        "The value of " + Describe(copy.Key) + " that was read here was changed, but not stored. " +
                        "Assign it back, or change a copy of it." + Escape));
            }
        }

        [C("watching")] static extern bool Watching();

        static int Bucket(object value) => (int)((uint)Raw.Address(value) / 8 % Buckets);

        static int Bucket(JsonWriter key, int length)
        {
            uint hash = 0;
            for (int i = 0; i < length; i++)
                hash = hash * 31 + key.Start[i];
            return (int)(hash % Buckets);
        }

        // Turns ["orders",7 into orders[7].
        static string Describe(JsonWriter key)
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

        static void Add(Copy copy)
        {
            byKey = byKey ?? new Copy[Buckets];
            byObject = byObject ?? new Copy[Buckets];
            int ofKey = Bucket(copy.Key, copy.Key.Length), ofObject = Bucket(copy.Value);
            copy.Known = copy.Encode();
            copy.Older = newest;
            copy.NextByKey = byKey[ofKey];
            copy.NextByObject = byObject[ofObject];
            newest = byKey[ofKey] = byObject[ofObject] = copy;
        }

        // Looks through structs and immutable records for the outermost objects that can change.
        struct Finder : IFieldVisitor
        {
            public JsonWriter Key;
            public string Line;

            public void Visit<T>(string name, ref T field)
            {
                if (!Raw.CanChange<T>() || (!typeof(T).IsValueType && field == null))
                    return;
                if (Raw.HasSetters<T>())
                    Add(new Copy<T> { Value = field, Key = Key, Line = Line });
                else
                    Raw.VisitFields(ref field, ref this);
            }
        }

        abstract class Copy
        {
            public object Value;
            public JsonWriter Key, Known;
            public string Line;
            public Copy Older, NextByKey, NextByObject;
            JsonWriter acceptedFor;

            public void Accept(JsonWriter request)
            {
                if (acceptedFor != request)
                    Known = Encode();
                acceptedFor = request;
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
                    return new JsonWriter().With((T)Value);
                }
                catch (ContractException)
                {
                    return new JsonWriter();
                }
            }
        }
    }

    /// <summary>Notices changes to the fields of the contract that are not storage.</summary>
    unsafe struct Fingerprint : IFieldVisitor
    {
        // Objects may refer to each other in circles.
        const int MaxDepth = 8;

        ulong hash;
        int depth;

        public static ulong Of<T>(ref T field)
        {
            var fingerprint = new Fingerprint();
            fingerprint.Add(ref field);
            return fingerprint.hash;
        }

        public static void Differs(string field, string line) =>
            throw Faults.At(line, new ContractException("UnstoredChange", Explain(field)));

        public static void Warn(string field, string line) => Chain.Log(line + ": warning: " + Explain(field));

        static string Explain(string field) =>
            "The field " + field + " was changed, but it lasts only for one call. " +
            "Make it a StorageCell or a StorageMap, or a local variable." + Copies.Escape;

        // The collections make the objects for these fields when they are first read.
        public void Visit<T>(string name, ref T field)
        {
            if (!typeof(System.Collections.ICollection).IsAssignableFrom(typeof(T)) || !IsView(typeof(T).Name))
                Add(ref field);
        }

        static bool IsView(string type) => type == "KeyCollection" || type == "ValueCollection";

        /// <summary>The translator redirects this to one of the following.</summary>
        extern void Add<T>(ref T variable);

        void AddBits<T>(ref T variable)
        {
            byte* bits = Raw.Address(ref variable);
            for (int i = 0; i < Raw.SizeOf<T>(); i++)
                hash = (hash + bits[i] + 1) * 0x100000001b3;
        }

        void AddFields<T>(ref T variable)
        {
            if (!typeof(T).IsValueType)
                AddBits(ref variable);
            if (depth == MaxDepth || (!typeof(T).IsValueType && variable == null))
                return;
            depth++;
            Raw.VisitFields(ref variable, ref this);
            depth--;
        }

        void AddArray<T>(ref T[] array)
        {
            AddBits(ref array);
            for (int i = 0; array != null && i < array.Length; i++)
                Add(ref array[i]);
        }
    }
}
