// SPDX-License-Identifier: Apache-2.0
using System;
using System.Collections.Generic;
using System.Linq;

namespace Switches
{
    static class Program
    {
        static string Kind(object value) =>
            value is int n && n > 9 ? "large" : value is string s ? "text of " + s.Length : value is IComparable ? "comparable" : "other";
        static int Run(string program)
        {
            var stack = new Stack<int>();
            foreach (string word in program.Split(' '))
            {
                switch (word)
                {
                    case "+": case "plus": stack.Push(stack.Pop() + stack.Pop()); break;
                    case "*": case "times": stack.Push(stack.Pop() * stack.Pop()); break;
                    case "square": stack.Push(stack.Peek()); goto case "*";
                    case "negate": stack.Push(-1); goto case "*";
                    case "drop": stack.Pop(); continue;
                    case "stop": goto done;
                    default: stack.Push(int.Parse(word)); break;
                }
            }
        done:
            return stack.Pop();
        }

        static void Main()
        {
            Console.WriteLine(Run("2 3 plus square 7 drop negate stop 1"));
            Console.WriteLine(string.Join(",", new object[] { 10, 2, "abc", null, new int[0] }.Select(Kind)));
            long step = -2;
            do
            {
                switch (step) { case 0: case 1: Console.Write("low "); break; case 2: Console.Write("two "); break; default: Console.Write("? "); break; }
            } while (++step < 4);
            Console.WriteLine();
        }
    }
}
