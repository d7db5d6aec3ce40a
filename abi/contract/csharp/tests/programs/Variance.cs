// SPDX-License-Identifier: Apache-2.0
using System;
using System.Collections.Generic;

namespace Variance
{
    class Animal { public override string ToString() => GetType().Name; }
    class Cat : Animal { }
    interface ISource<out T> { T Take(); }
    interface ISink<in T> { void Put(T item); }
    class Box<T> : ISource<T>, ISink<T> where T : new()
    {
        public T Take() => new T();
        public void Put(T item) => Console.WriteLine("put " + item + " into " + typeof(T).Name);
    }

    static class Program
    {
        static void Main()
        {
            ISource<Animal> source = new Box<Cat>();
            ISink<Cat> sink = new Box<Animal>();
            sink.Put((Cat)source.Take());
            IEnumerable<object> objects = new List<string> { "a", "b" };
            Console.WriteLine(string.Join("+", objects) + ((object)new List<int>() is IEnumerable<object>));
            Func<Animal> make = new Func<Cat>(() => new Cat());
            Animal[] animals = new Cat[] { (Cat)make() };
            IList<Animal> view = animals;
            Console.WriteLine(view[0] + " " + view.Count + " " + (animals is Cat[]) + " " + ((object)animals is string[]));
            try { animals[0] = new Animal(); } catch (ArrayTypeMismatchException e) { Console.WriteLine(e.Message); }
        }
    }
}
