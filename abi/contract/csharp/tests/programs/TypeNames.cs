// SPDX-License-Identifier: Apache-2.0
using System;
using System.Collections.Generic;

namespace TypeNames
{
    class Outer<T> { public class Inner<TItem> { } public enum Side { Left, Right } }
    interface IMarker { }
    class Marked : IMarker { }
    struct Code
    {
        public int Value;
        public override bool Equals(object obj) => base.Equals(obj);
        public override int GetHashCode() => base.GetHashCode();
    }

    static class Program
    {
        static void Main()
        {
            Console.WriteLine($"{typeof(Outer<int>.Inner<string>)} {typeof(Outer<int>.Inner<string>).Name} {Outer<int>.Side.Right}");
            Console.WriteLine($"{typeof(int[][]).Name} {typeof(List<>).Name} {typeof(Marked).Namespace} {Nullable.GetUnderlyingType(typeof(long?))}");
            Type type = new Lazy<Marked>().Value.GetType();
            Console.WriteLine($"{typeof(IMarker).IsAssignableFrom(type)} {type.IsValueType} {Type.GetTypeCode(5m.GetType())}");
            Console.WriteLine(new Code { Value = 1 }.Equals(new Code { Value = 1 }) + " " + new Code().Equals(new Code { Value = 1 }));
        }
    }
}
