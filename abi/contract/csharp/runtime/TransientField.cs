// SPDX-License-Identifier: Apache-2.0
using System;

namespace VTChain.Runtime
{
    /// <summary>
    /// A static field, or a field of the contract that is not storage. It looks like state, but lasts only for one
    /// call. It is compared with what it held when the call first used it, so an unused table costs nothing.
    /// </summary>
    sealed unsafe class TransientField
    {
        static TransientField newest;

        TransientField older;
        byte* variable, shape;
        string name, line;
        ulong before;
        bool isKnown, hasChanged;

        /// <summary>The translator calls this before each use. It gives each field its own variable "state".</summary>
        public static void Use(ref TransientField state, ref byte variable, ref byte shape, string name, string line)
        {
            if (IsInitializing())
            {
                Initialize(state);
            }
            else if (IsWatching() && state?.isKnown != true)
            {
                state = state ?? (newest = new TransientField
                {
                    older = newest, variable = Raw.Address(ref variable), shape = Raw.Address(ref shape),
                    name = name, line = line,
                });
                state.before = Fingerprint.Of(state.variable, state.shape);
                state.isKnown = true;
            }
        }

        /// <summary>Every call repeats an initialization, so what it does to the field is not lost.</summary>
        public static void Initialize(TransientField state)
        {
            if (state?.isKnown != true)
                return;
            state.hasChanged |= Fingerprint.Of(state.variable, state.shape) != state.before;
            state.isKnown = false;
        }

        /// <summary>Stands for Lazy.Value. The value's creation is no change, but a later change to it is.</summary>
        public static T ValueOf<T>(Lazy<T> lazy)
        {
            if (lazy.IsValueCreated)
                return lazy.Value;
            T value = lazy.Value;
            for (TransientField field = newest; field != null; field = field.older)
            {
                if (!field.isKnown)
                    continue;
                Content(lazy) = default(T);
                field.hasChanged |= Fingerprint.Of(field.variable, field.shape) != field.before;
                Content(lazy) = value;
                field.before = Fingerprint.Of(field.variable, field.shape);
            }
            return value;
        }

        public static void Check()
        {
            for (TransientField field = newest; field != null; field = field.older)
            {
                Initialize(field);
                if (!field.hasChanged)
                    continue;
                string text = "The field " + field.name + " was changed, but it lasts only for one call. Make it a " +
                              "StorageCell, a StorageMap or a local variable, or mark a cache as [NonSerialized].";
                throw Faults.At(field.line, new ContractException("UnstoredChange", text));
            }
        }

        /// <summary>The running method is no view.</summary>
        [C("watching")] public static extern bool IsWatching();

        [C("initializing != 0")] static extern bool IsInitializing();
        [C("$field(_value)")] static extern ref T Content<T>(Lazy<T> lazy);
    }

    /// <summary>Hashes a variable and the data that it leads to. translator/Shapes.cs describes the shapes.</summary>
    sealed unsafe class Fingerprint
    {
        // The objects in the order in which they were found, and a hash table of them that is twice as long.
        object[] found = new object[4], table = new object[8];
        int count;
        ulong hash;

        public static ulong Of(byte* variable, byte* shape)
        {
            var print = new Fingerprint();
            print.Add(variable, (int*)shape);
            for (int i = 0; i < print.count; i++)
                print.AddObject(print.found[i]);
            return print.hash;
        }

        void AddObject(object value)
        {
            TypeInfo type = Raw.TypeOf(value);
            var shape = (int*)type.Shape;
            if (type.Rank == 0)
            {
                Add(Raw.Address(value), shape);
                return;
            }
            byte* element = Raw.Data(value);
            for (int left = Length(value); left > 0; left--, element += shape[0])
                Add(element, shape);
        }

        void Add(byte* start, int* shape)
        {
            for (int* part = shape + 1; *part >= 0; part += 2)
            {
                byte* next = start + part[0];
                if (part[1] == 0)
                    Follow(Raw.At<object>(next));
                for (byte* end = next + part[1]; next < end; next++)
                    Mix(*next);
            }
        }

        void Mix(uint bits) => hash = (hash + bits + 1) * 0x100000001b3;

        void Follow(object value)
        {
            Mix((uint)Raw.Address(value));
            if (value == null || Raw.TypeOf(value).Shape == null || !Insert(value))
                return;
            found[count++] = value;
            if (count < found.Length)
                return;
            object[] all = found;
            found = new object[2 * count];
            table = new object[4 * count];
            for (int i = 0; i < count; i++)
                Insert(found[i] = all[i]);
        }

        bool Insert(object value)
        {
            int mask = table.Length - 1, slot = (int)((uint)Raw.Address(value) * 0x9e3779b1 >> 8) & mask;
            for (; table[slot] != null; slot = (slot + 1) & mask)
            {
                if (table[slot] == value)
                    return false;
            }
            table[slot] = value;
            return true;
        }

        [C("LENGTH($0)")] static extern int Length(object array);
    }
}
