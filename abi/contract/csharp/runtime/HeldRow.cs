// SPDX-License-Identifier: Apache-2.0
namespace VTChain.Runtime
{
    /// <summary>A key that the call has used.</summary>
    sealed unsafe class HeldRow
    {
        /// <summary>The start of a request, such as ["orders",7.</summary>
        public JsonWriter Key;
        public int Number;
        public HeldRow Next, NextInBucket;

        /// <summary>The user's line that read or stored the row.</summary>
        public string Line;
        public bool Exists, IsWritten;

        /// <summary>The row was taken out of storage to make way in a unique index.</summary>
        public bool IsDisplaced;

        /// <summary>Whether a collection has found the row unused, and how many have done so before.</summary>
        public bool IsUnused;
        public int TimesUnused;

        /// <summary>Set once the row is not intact, since it may then have objects that its slot does not know.</summary>
        public Slot Pinned;

        // The collector must not see this reference, or every row would seem to be in use.
        int hidden = Hide(null);

        /// <summary>Null if the key has no variable.</summary>
        public Slot Slot => Reveal(hidden);

        public bool HasChanged => Slot != null && Slot.HasChanged(Key);

        /// <summary>Whether the key has a value, with what the call has done through an entry.</summary>
        public bool HasValue => Slot != null && !Slot.IsNull && (Exists || HasChanged);

        public void Hold(Slot slot, bool exists)
        {
            hidden = Hide(slot);
            Pinned = IsWritten ? slot : null;
            Exists = exists;
            IsDisplaced = false;
        }

        /// <summary>Runs inside a collection, so it must not allocate.</summary>
        public void Survive()
        {
            IsUnused |= Slot == null || !Slot.IsInUse();
            Keep(Slot);
        }

        /// <summary>Turns ["orders",7 into orders[7].</summary>
        public string Describe()
        {
            var text = new char[Key.Length];
            for (int i = 0; i < text.Length; i++)
                text[i] = (char)Key.Start[i];
            int end = 2;
            while (text[end] != '"')
                end++;
            string name = new string(text, 2, end - 2);
            return end + 1 == text.Length ? name : name + "[" + new string(text, end + 2, text.Length - end - 2) + "]";
        }

        [C("gc_hide($0)")] static extern int Hide(Slot slot);
        [C("gc_reveal($0)")] static extern Slot Reveal(int hidden);
        [C("gc_keep($0)")] static extern void Keep(Slot slot);
    }
}
