// SPDX-License-Identifier: Apache-2.0
namespace VTChain.Runtime
{
    /// <summary>
    /// Reads an answer of the node, which is always valid, canonical JSON. Its types may still differ from those
    /// that the contract expects, after a call to another contract or in a migration. That is a TypeError.
    /// </summary>
    sealed unsafe class JsonReader
    {
        // The pointer keeps the text alive.
        byte* next;

        /// <summary>The text must end with a zero byte.</summary>
        public JsonReader(byte[] text)
        {
            next = Raw.Data(text);
        }

        public bool AtEnd => *next == ']' || *next == '}' || *next == 0;

        public static ContractException Mismatch(string expected) =>
            new ContractException("TypeError", "The value is not " + expected + ".");

        public JsonReader Open(char bracket)
        {
            if (*next++ != bracket)
                throw Mismatch(bracket == '[' ? "a list" : "a record");
            return this;
        }

        /// <summary>Skips the rest of the current array or object.</summary>
        public void Close()
        {
            while (!AtEnd)
                Skip();
            Advance(next + 1);
        }

        /// <summary>Skips a null. A value that is absent at the end of an array counts as one.</summary>
        public bool SkipNull()
        {
            if (*next != 'n')
                return AtEnd;
            Advance(next + "null".Length);
            return true;
        }

        public void Skip()
        {
            if (*next == '[' || *next == '{')
                Open((char)*next).Close();
            else
                Advance(End());
        }

        /// <summary>Moves to the value of a field, looking first where it should be and then from the first.</summary>
        public bool Find(string name, byte* first)
        {
            for (int pass = 0; pass < 2; pass++)
            {
                for (; !AtEnd; Skip())
                {
                    if (Text() == name)
                        return true;
                }
                next = first;
            }
            return false;
        }

        public byte* Position => next;

        /// <summary>Reads a number, true or false, or a string that stands for a number.</summary>
        public string Word()
        {
            if (*next == '"')
                return Text();
            if (AtEnd || *next == '[' || *next == '{' || *next == 'n')
                throw Mismatch("a number or a bool");
            return Decode(next, End(), 0);
        }

        public long Number()
        {
            string word = Word();
            bool negative = word.Length > 1 && word[0] == '-';
            long value = 0;
            for (int i = negative ? 1 : 0; i < word.Length || i == 0; i++)
            {
                int digit = i < word.Length ? word[i] - '0' : -1;
                if ((uint)digit > 9 || value < (long.MinValue + digit) / 10)
                    throw Mismatch("an integer of 64 bits");
                value = value * 10 - digit;
            }
            return negative ? value : value != long.MinValue ? -value : throw Mismatch("an integer of 64 bits");
        }

        public string Text()
        {
            if (SkipNull())
                return null;
            return *next == '"' ? Decode(next, End(), 1) : throw Mismatch("a string");
        }

        public byte[] Bytes()
        {
            string hex = Text();
            if (hex == null)
                return null;
            var bytes = hex.Length % 2 == 0 ? new byte[hex.Length / 2] : throw Mismatch("bytes");
            for (int i = 0; i < bytes.Length; i++)
                bytes[i] = (byte)(HexDigit(hex[2 * i]) << 4 | HexDigit(hex[2 * i + 1]));
            return bytes;
        }

        static int HexDigit(int c) =>
            (uint)(c - '0') <= 9 ? c - '0' : (uint)(c - 'a') < 6 ? c - 'a' + 10 : throw Mismatch("bytes");

        void Advance(byte* end) => next = *end == ',' || *end == ':' ? end + 1 : end;

        // The end of the string, number or literal that comes next.
        byte* End()
        {
            byte* end = next + 1;
            if (*next == '"')
            {
                while (*end != '"')
                    end += *end == '\\' ? 2 : 1;
                return end + 1;
            }
            while (*end != ',' && *end != ']' && *end != '}' && *end != 0)
                end++;
            return end;
        }

        string Decode(byte* start, byte* end, int quotes)
        {
            Advance(end);
            start += quotes;
            end -= quotes;
            string text = Raw.NewString((int)(end - start));
            char* first = (char*)Raw.Data(text), target = first;
            while (start < end)
            {
                int c = *start++;
                if (c == '\\' && (c = *start++) == 'u')
                {
                    c = HexDigit(start[2]) << 4 | HexDigit(start[3]);
                    start += 4;
                }
                else if (c >= 0x80)
                {
                    int following = c >= 0xf0 ? 3 : c >= 0xe0 ? 2 : 1;
                    for (c &= 0x3f >> following; following > 0; following--)
                        c = c << 6 | (*start++ & 0x3f);
                    if (c > char.MaxValue)
                    {
                        *target++ = (char)(0xd800 + ((c - 0x10000) >> 10));
                        c = 0xdc00 + (c & 0x3ff);
                    }
                }
                *target++ = (char)c;
            }
            return target - first == text.Length ? text : text.Substring(0, (int)(target - first));
        }
    }
}
