// SPDX-License-Identifier: Apache-2.0
using System;

namespace VTChain.Runtime
{
    // wasi-libc's functions are compiled into the module, so every node gets the same bits.
    [Replaces(typeof(Math))]
    static unsafe class MathMethods
    {
        [C("__builtin_fabs($0)")] public static extern double Abs(double x);
        [C("__builtin_fabsf($0)")] public static extern float Abs(float x);
        [C("__builtin_rint($0)")] public static extern double Round(double x);
        [C("__builtin_ceil($0)")] public static extern double Ceiling(double x);
        [C("__builtin_floor($0)")] public static extern double Floor(double x);
        [C("__builtin_sqrt($0)")] public static extern double Sqrt(double x);
        [C("__builtin_cbrt($0)")] public static extern double Cbrt(double x);
        [C("__builtin_exp($0)")] public static extern double Exp(double x);
        [C("__builtin_log($0)")] public static extern double Log(double x);
        [C("__builtin_log10($0)")] public static extern double Log10(double x);
        [C("__builtin_pow($0, $1)")] public static extern double Pow(double x, double y);
        [C("__builtin_sin($0)")] public static extern double Sin(double x);
        [C("__builtin_cos($0)")] public static extern double Cos(double x);
        [C("__builtin_tan($0)")] public static extern double Tan(double x);
        [C("__builtin_asin($0)")] public static extern double Asin(double x);
        [C("__builtin_acos($0)")] public static extern double Acos(double x);
        [C("__builtin_atan($0)")] public static extern double Atan(double x);
        [C("__builtin_atan2($0, $1)")] public static extern double Atan2(double y, double x);
        [C("__builtin_sinh($0)")] public static extern double Sinh(double x);
        [C("__builtin_cosh($0)")] public static extern double Cosh(double x);
        [C("__builtin_tanh($0)")] public static extern double Tanh(double x);
        [C("__builtin_fmod($0, $1)")] public static extern double FMod(double x, double y);
        [C("__builtin_modf($0, (double *)$1)")] public static extern double ModF(double x, double* whole);
    }

    // Plain decimal text needs neither a culture nor the general formatter.
    [Replaces(typeof(int))]
    static class Int32Methods
    {
        public static string ToString(ref int self) => ((long)self).ToString();
    }

    [Replaces(typeof(long))]
    static class Int64Methods
    {
        public static string ToString(ref long self) =>
            self < 0 ? "-" + ((ulong)-self).ToString() : ((ulong)self).ToString();
    }

    [Replaces(typeof(uint))]
    static class UInt32Methods
    {
        public static string ToString(ref uint self) => ((ulong)self).ToString();
    }

    [Replaces(typeof(byte))]
    static class ByteMethods
    {
        public static string ToString(ref byte self) => ((ulong)self).ToString();
    }

    [Replaces(typeof(ulong))]
    static unsafe class UInt64Methods
    {
        public static string ToString(ref ulong self)
        {
            int length = 1;
            for (ulong rest = self; rest >= 10; rest /= 10)
                length++;
            string text = Raw.NewString(length);
            for (ulong rest = self; length > 0; rest /= 10)
                ((char*)Raw.Data(text))[--length] = (char)('0' + rest % 10);
            return text;
        }
    }
}
