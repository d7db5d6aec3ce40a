// SPDX-License-Identifier: Apache-2.0
using System;

namespace VTChain.Runtime
{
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
