// SPDX-License-Identifier: Apache-2.0
namespace VTChain.Runtime
{
    /// <summary>
    /// Gives one text for all spellings that the node accepts for a key, so that they share a held row. An invalid
    /// text stays invalid, and the node reports it.
    /// </summary>
    static unsafe class Keys
    {
        const int IdLength = 64, AddressLength = 43;
        const string Bech32 = "qpzry9x8gf2tvdw0s3jn54khce6mua7l";

        // The checksum is linear, so the prefixes vt and vs always make it differ in the same bits.
        const int ChecksumDifference = 0x0a75941f;

        // The second letter of the call's first address. The others nearly always have it already.
        static char prefix;

        public static string OfAsset(string text)
        {
            if (text.Length != IdLength)
                return text;
            string id = Raw.NewString(IdLength);
            var chars = (char*)Raw.Data(id);
            bool isNative = true;
            for (int i = 0; i < IdLength; i++)
            {
                chars[i] = text[i] >= 'A' && text[i] <= 'F' ? (char)(text[i] | ' ') : text[i];
                isNative &= text[i] == '0' || (i == 1 && text[i] == '1');
            }
            return !isNative ? id : (text[1] == '0' ? Chain.Token : Chain.GasAsset).ToString();
        }

        /// <summary>An Address is in lower case already.</summary>
        public static string OfAddress(string text)
        {
            if (text.Length != AddressLength || (text[1] != 't' && text[1] != 's'))
                return text;
            prefix = prefix != 0 ? prefix : text[1];
            if (text[1] == prefix)
                return text;
            string other = Raw.NewString(AddressLength);
            Raw.Copy(Raw.Data(other), Raw.Data(text), AddressLength * sizeof(char));
            var chars = (char*)Raw.Data(other);
            chars[1] = prefix;
            for (int i = AddressLength - 1, bits = ChecksumDifference; bits != 0; i--, bits >>= 5)
            {
                for (int digit = 0; digit < Bech32.Length; digit++)
                {
                    if (text[i] == Bech32[digit])
                        chars[i] = Bech32[digit ^ (bits & 31)];
                }
            }
            return other;
        }
    }
}
