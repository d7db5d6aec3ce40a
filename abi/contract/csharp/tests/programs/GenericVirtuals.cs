// SPDX-License-Identifier: Apache-2.0
using System;
using System.Linq;

namespace GenericVirtuals
{
    interface IVisitor<T> { T Number(int value); T Sum(Node left, Node right); }
    abstract class Node { public abstract T Accept<T>(IVisitor<T> visitor); }
    class Leaf : Node { public int Value; public override T Accept<T>(IVisitor<T> v) => v.Number(Value); }
    class Pair : Node { public Node Left, Right; public override T Accept<T>(IVisitor<T> v) => v.Sum(Left, Right); }
    class Total : IVisitor<long>
    {
        public long Number(int value) => value;
        public long Sum(Node left, Node right) => left.Accept(this) + right.Accept(this);
    }

    class Show : IVisitor<string>
    {
        public string Number(int value) => value.ToString();
        public string Sum(Node left, Node right) => $"({left.Accept(this)} + {right.Accept(this)})";
    }

    interface IMapper<T> { TOut Map<TOut>(Func<T, TOut> f); }
    struct Held<T> : IMapper<T> { public T Value; TOut IMapper<T>.Map<TOut>(Func<T, TOut> f) => f(Value); }

    static class Program
    {
        static void Main()
        {
            Node tree = new Pair { Left = new Leaf { Value = 4 }, Right = new Pair { Left = new Leaf { Value = 1 }, Right = new Leaf() } };
            Console.WriteLine(tree.Accept(new Show()) + " = " + tree.Accept(new Total()));
            IMapper<int> held = new Held<int> { Value = 6 };
            Console.WriteLine(held.Map(n => n * 1.5m) + held.Map(n => new string('*', n)));
        }
    }
}
