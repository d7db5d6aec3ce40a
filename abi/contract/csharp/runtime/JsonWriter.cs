// SPDX-License-Identifier: Apache-2.0
namespace VTChain.Runtime
{
    /// <summary>
    /// Builds a request as UTF-8 JSON. It starts inside the request's array, and places commas itself.
    /// </summary>
    sealed unsafe class JsonWriter
    {
        const int MaxDepth = 34;

        byte[] bytes = new byte[192];
        int length, depth;
        bool needsComma;

        public JsonWriter()
        {
            Open('[');
        }

        public byte* Start => Raw.Data(bytes);
        public int Length => length;

        /// <summary>What is written is only compared, so writing it must not run the user's code.</summary>
        public bool IsComparing { get; set; }

        /// <summary>A lazy sequence was left out, because it is only compared.</summary>
        public bool OmitsSequence { get; set; }

        /// <summary>The objects in what is compared, and those of them that an index can look into.</summary>
        public Part Parts { get; private set; }
        public Part Images { get; private set; }

        /// <summary>The codecs call this for each object that can change.</summary>
        public JsonWriter Note(object value, bool isBytes = false)
        {
            if (IsComparing && value != null)
            {
                Parts = new Part { Value = value, Next = Parts };
                if (depth == 1 || (isBytes && depth == 2))
                    Images = new Part { Value = value, Image = Part.CopyBytes(value), Next = Images };
            }
            return this;
        }

        /// <summary>Null is equal to nothing.</summary>
        public static bool AreEqual(JsonWriter a, JsonWriter b) =>
            a != null && b != null && a.length == b.length && a.StartsLike(b, a.length);

        /// <summary>Tells whether the first bytes of two writers are the same.</summary>
        public bool StartsLike(JsonWriter other, int count)
        {
            if (length < count || other.length < count)
                return false;
            for (byte* ours = Start, theirs = other.Start, end = ours + count; ours < end;)
            {
                if (*ours++ != *theirs++)
                    return false;
            }
            return true;
        }

        public JsonWriter Open(char bracket)
        {
            if (++depth > MaxDepth)
                throw new ContractException("TooLarge", "A value nests too deeply or contains itself.");
            *Reserve(1) = (byte)bracket;
            needsComma = false;
            return this;
        }

        public JsonWriter Close(char bracket)
        {
            depth--;
            needsComma = false;
            *Reserve(1) = (byte)bracket;
            return this;
        }

        public void Name(string name)
        {
            Text(name);
            needsComma = false;
            *Reserve(1) = (byte)':';
            needsComma = false;
        }

        public JsonWriter Null() => Word("null");
        public JsonWriter Number(long value) =>
            value >= -(1L << 52) && value < 1L << 52 ? Word(value.ToString()) : Text(value.ToString());

        /// <summary>Writes ASCII text as it is.</summary>
        public JsonWriter Word(string word)
        {
            byte* next = Reserve(word.Length);
            foreach (char c in word)
                *next++ = (byte)c;
            return this;
        }

        /// <summary>Writes the values that another writer holds.</summary>
        public JsonWriter Values(JsonWriter other)
        {
            Raw.Copy(Reserve(other.length - 1), other.Start + 1, other.length - 1);
            return this;
        }

        public JsonWriter Bytes(byte[] value)
        {
            if (value == null)
                return Null();
            byte* next = Reserve(2 * value.Length + 2);
            *next++ = (byte)'"';
            foreach (byte b in value)
                next = Hex(next, b);
            *next = (byte)'"';
            return this;
        }

        /// <summary>
        /// Writes a string or null. Everything but printable ASCII is escaped, which the node undoes.
        /// </summary>
        public JsonWriter Text(string value)
        {
            if (value == null)
                return Null();
            byte* next = Reserve(value.Length + 2);
            *next++ = (byte)'"';
            for (char* c = (char*)Raw.Data(value), end = c + value.Length; c < end; c++)
            {
                if (*c > '\\' ? *c <= '~' : *c >= ' ' && *c != '"' && *c != '\\')
                    *next++ = (byte)*c;
                else
                    next = Escape((int)(next - Start), *c);
            }
            *next = (byte)'"';
            return this;
        }

        // Widens the string that is being written, which may move it.
        byte* Escape(int position, char c)
        {
            needsComma = false;
            Reserve("u0000".Length);
            Start[position] = (byte)'\\';
            Start[position + 1] = (byte)'u';
            return Hex(Hex(Start + position + 2, c >> 8), c & 0xff);
        }

        static byte* Hex(byte* next, int value)
        {
            next[0] = (byte)"0123456789abcdef"[value >> 4];
            next[1] = (byte)"0123456789abcdef"[value & 15];
            return next + 2;
        }

        // Makes room for the next value, after its comma.
        byte* Reserve(int size)
        {
            if (length + size + 1 > bytes.Length)
            {
                byte* old = Start;
                bytes = new byte[2 * (length + size + 1)];
                Raw.Copy(Start, old, length);
            }
            if (needsComma)
                Start[length++] = (byte)',';
            needsComma = true;
            length += size;
            return Start + length - size;
        }
    }
}
