// SPDX-License-Identifier: Apache-2.0
using System;
using System.Collections.Generic;

namespace Queues
{
    static class Program
    {
        static void Main()
        {
            var edges = new Dictionary<char, string> { ['a'] = "bc", ['b'] = "d", ['c'] = "de", ['d'] = "f", ['e'] = "f", ['f'] = "" };
            var from = new Dictionary<char, char> { ['a'] = ' ' };
            for (var queue = new Queue<char>("a"); queue.Count > 0; queue.Dequeue())
            {
                foreach (char next in edges[queue.Peek()])
                    if (from.TryAdd(next, queue.Peek())) queue.Enqueue(next);
            }
            var path = new Stack<char>();
            for (char at = 'f'; at != ' '; at = from[at]) path.Push(at);
            Console.WriteLine(new string(path.ToArray()) + path.Pop());
            var recent = new LinkedList<char>("abc");
            LinkedListNode<char> node = recent.Find('c');
            recent.Remove(node);
            recent.AddFirst(node);
            recent.AddAfter(node, 'x');
            Console.WriteLine(string.Concat(recent) + recent.Last.Previous.Value);
        }
    }
}
