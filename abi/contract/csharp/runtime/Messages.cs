// SPDX-License-Identifier: Apache-2.0
namespace VTChain.Runtime
{
    /// <summary>
    /// Fills in the libraries' error messages. With string.Format, every contract would contain all formats.
    /// </summary>
#if NET
    [Replaces("System.SR")]
#else
    [Replaces(typeof(SR))]
#endif
    static class Messages
    {
        public static string Format(string format, object a) => Format(format, new[] { a });
        public static string Format(string format, object a, object b) => Format(format, new[] { a, b });
        public static string Format(string format, object a, object b, object c) => Format(format, new[] { a, b, c });

        public static string Format(string format, params object[] values)
        {
            string text = "";
            int start = 0;
            for (int i = 0; i + 2 < format.Length; i++)
            {
                int index = format[i + 1] - '0', end = i + 2;
                bool isHex = end + 3 < format.Length && format[end] == ':' && format[end + 1] == 'X';
                end += isHex ? ":X2".Length : 0;
                if (format[i] != '{' || format[end] != '}' || (uint)index >= values.Length)
                    continue;
                text = text + format.Substring(start, i - start) +
                       (isHex ? Hex(Enums.Bits(values[index]), format[end - 1] - '0') : values[index]?.ToString());
                start = end + 1;
            }
            return text + format.Substring(start);
        }

        public static string Hex(ulong value, int width) =>
            value == 0 && width <= 0 ? ""
                : Hex(value >> 4, width - 1) + "0123456789ABCDEF".Substring((int)value & 15, 1);
    }
}
