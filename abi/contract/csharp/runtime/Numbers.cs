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
            string text = string.FastAllocateString(length);
            for (ulong rest = self; length > 0; rest /= 10)
                ((char*)Raw.Data(text))[--length] = (char)('0' + rest % 10);
            return text;
        }
    }

    [Replaces(typeof(Number))]
    static unsafe class NumberMethods
    {
        const uint LimbBase = 1000000000;
        const int LimbDigits = 9, MaxLimbs = 90;

        // Mono calls snprintf here. This expands the double exactly, and rounds half up as Mono does.
        public static void DoubleToNumber(double value, int precision, ref Number.NumberBuffer number)
        {
            number.precision = precision;
            number.sign = value < 0;
            number.scale = double.IsNaN(value) ? int.MinValue : double.IsInfinity(value) ? int.MaxValue : 0;
            number.digits[0] = '\0';
            if (number.scale != 0 || BitConverter.DoubleToInt64Bits(value) << 1 == 0)
                return;
            char* all = stackalloc char[MaxLimbs * LimbDigits + precision + 1];
            int length = Expand(value, all, out int exponent), first = 0;
            while (all[first] == '0')
                first++;
            number.scale = length - first + exponent;
            for (int i = 0; i < precision; i++)
                number.digits[i] = first + i < length ? all[first + i] : '0';
            number.digits[precision] = '\0';
            if (first + precision < length && all[first + precision] >= '5')
                RoundUp(ref number);
        }

        static void RoundUp(ref Number.NumberBuffer number)
        {
            int i = number.precision - 1;
            for (; i >= 0 && number.digits[i] == '9'; i--)
                number.digits[i] = '0';
            if (i < 0)
                number.scale++;
            number.digits[Math.Max(i, 0)]++;
        }

        // Writes an integer that, times ten to the exponent, is the magnitude. Returns the count of its digits.
        static int Expand(double value, char* digits, out int exponent)
        {
            long bits = BitConverter.DoubleToInt64Bits(value);
            int biased = (int)(bits >> 52) & 0x7ff, power = Math.Max(biased, 1) - 1075, count = 2;
            long mantissa = (bits & ((1L << 52) - 1)) | (biased == 0 ? 0 : 1L << 52);
            uint* limbs = stackalloc uint[MaxLimbs];
            limbs[0] = (uint)(mantissa % LimbBase);
            limbs[1] = (uint)(mantissa / LimbBase);
            exponent = Math.Min(power, 0);
            for (int step = power < 0 ? -power : power; step > 0; step--)
            {
                ulong carry = 0;
                for (int i = 0; i < count || carry != 0; i++, carry /= LimbBase)
                {
                    carry += (ulong)limbs[i] * (power < 0 ? 5u : 2u);
                    limbs[i] = (uint)(carry % LimbBase);
                    count = i < count ? count : i + 1;
                }
            }
            for (int i = 0; i < count * LimbDigits; limbs[i++ / LimbDigits] /= 10)
                digits[count * LimbDigits - 1 - i] = (char)('0' + limbs[i / LimbDigits] % 10);
            return count * LimbDigits;
        }
    }
}
