// SPDX-License-Identifier: Apache-2.0
using System;
using System.Text;

namespace VTChain.Runtime
{
    /// <summary>Collects what a test program prints. The translator refuses Console outside its test mode.</summary>
    [Replaces(typeof(Console))]
    static class ConsoleMethods
    {
        static readonly StringBuilder Output = new StringBuilder();

        public static void Write(string value) => Output.Append(value);
        public static void Write(object value) => Output.Append(value);
        public static void Write(bool value) => Output.Append(value);
        public static void Write(char value) => Output.Append(value);
        public static void Write(char[] value) => Output.Append(value);
        public static void Write(int value) => Output.Append(value);
        public static void Write(uint value) => Output.Append(value);
        public static void Write(long value) => Output.Append(value);
        public static void Write(ulong value) => Output.Append(value);
        public static void Write(float value) => Output.Append(value);
        public static void Write(double value) => Output.Append(value);
        public static void Write(decimal value) => Output.Append(value);
        public static void Write(string format, object a) => Output.AppendFormat(format, a);
        public static void Write(string format, object a, object b) => Output.AppendFormat(format, a, b);
        public static void Write(string format, object a, object b, object c) => Output.AppendFormat(format, a, b, c);
        public static void Write(string format, object[] values) => Output.AppendFormat(format, values);

        public static void WriteLine() => Output.Append('\n');
        public static void WriteLine(string value) => Output.Append(value).Append('\n');
        public static void WriteLine(object value) => Output.Append(value).Append('\n');
        public static void WriteLine(bool value) => Output.Append(value).Append('\n');
        public static void WriteLine(char value) => Output.Append(value).Append('\n');
        public static void WriteLine(char[] value) => Output.Append(value).Append('\n');
        public static void WriteLine(int value) => Output.Append(value).Append('\n');
        public static void WriteLine(uint value) => Output.Append(value).Append('\n');
        public static void WriteLine(long value) => Output.Append(value).Append('\n');
        public static void WriteLine(ulong value) => Output.Append(value).Append('\n');
        public static void WriteLine(float value) => Output.Append(value).Append('\n');
        public static void WriteLine(double value) => Output.Append(value).Append('\n');
        public static void WriteLine(decimal value) => Output.Append(value).Append('\n');
        public static void WriteLine(string format, object a) => Output.AppendFormat(format, a).Append('\n');
        public static void WriteLine(string format, object a, object b) =>
            Output.AppendFormat(format, a, b).Append('\n');
        public static void WriteLine(string format, object a, object b, object c) =>
            Output.AppendFormat(format, a, b, c).Append('\n');
        public static void WriteLine(string format, object[] values) =>
            Output.AppendFormat(format, values).Append('\n');
#if NET
        public static void Write(ReadOnlySpan<char> value) => Output.Append(value);
        public static void Write(string format, ReadOnlySpan<object> values) => Write(format, values.ToArray());
        public static void WriteLine(ReadOnlySpan<char> value) => Output.Append(value).Append('\n');
        public static void WriteLine(string format, ReadOnlySpan<object> values) => WriteLine(format, values.ToArray());
        public static System.IO.TextWriter get_Out() => new System.IO.StringWriter(Output);
        public static void set_OutputEncoding(Encoding value) { }
#endif

        internal static void Finish(JsonWriter result) => result.Text(Output.ToString());
    }
}
