// SPDX-License-Identifier: Apache-2.0
using System;
using System.Collections.Generic;

namespace Generics
{
    class Counter<T> { public static int Made; public Counter() { Made++; } }
    class Heap<T> where T : IComparable<T>
    {
        readonly List<T> items = new List<T>();
        public int Count => items.Count;
        public void Add(T item)
        {
            items.Add(item);
            for (int i = Count - 1; i > 0 && items[i].CompareTo(items[(i - 1) / 2]) < 0; i = (i - 1) / 2)
                Swap(i, (i - 1) / 2);
        }
        public T Take()
        {
            T top = items[0];
            Swap(0, Count - 1);
            items.RemoveAt(Count - 1);
            for (int i = 0, c; (c = 2 * i + 1) < Count; i = c)
            {
                if (c + 1 < Count && items[c + 1].CompareTo(items[c]) < 0) c++;
                if (items[i].CompareTo(items[c]) <= 0) break;
                Swap(i, c);
            }
            return top;
        }
        void Swap(int a, int b) { T t = items[a]; items[a] = items[b]; items[b] = t; }
    }

    static class Program
    {
        static void Drain<T>(params T[] values) where T : IComparable<T>
        {
            var heap = new Heap<T>();
            foreach (T value in values) heap.Add(value);
            while (heap.Count > 0) Console.Write(heap.Take() + " ");
            Console.WriteLine(default(T) == null);
        }

        static void Main()
        {
            Drain(5, -2, 9, 0);
            Drain(2.5m, 1m, -7.25m);
            Drain("pear", "Apple", "fig");
            new Counter<int>(); new Counter<int>(); new Counter<string>();
            Console.WriteLine(Counter<int>.Made + " " + Counter<string>.Made + " " + Counter<long>.Made);
        }
    }
}
