// SPDX-License-Identifier: Apache-2.0
using System;
using System.Linq;

namespace Arrays
{
    static class Program
    {
        static void Main()
        {
            int[] numbers = { 5, 3, 9, 1, 7 };
            string[] names = { "e", "c", "i", "a", "g" };
            var copy = (int[])numbers.Clone();
            Array.Sort(numbers, names);
            Console.WriteLine(string.Join("", names) + Array.BinarySearch(numbers, 7) + Array.BinarySearch(numbers, 4) + Array.IndexOf(copy, 9));
            Array.Reverse(copy);
            Array.Resize(ref copy, 7);
            Array.Copy(copy, 0, copy, 2, 5);
            Array.Clear(copy, 0, 1);
            Console.WriteLine(string.Join(",", copy) + " " + Array.Find(copy, n => n > 7) + " " + Array.ConvertAll(copy, n => n / 2.0)[2]);
            var objects = new object[5];
            numbers.CopyTo(objects, 0);
            var wide = new double[2];
            Array.Copy(new short[] { -3, 4 }, wide, 2);
            Console.WriteLine(wide[0] / wide[1]);
            var bytes = new byte[8];
            Buffer.BlockCopy(numbers, 4, bytes, 0, 8);
            Console.WriteLine(string.Join(",", objects) + " " + BitConverter.ToInt64(bytes, 0) + " " + new ArraySegment<int>(numbers, 1, 2).Sum());
        }
    }
}
