// SPDX-License-Identifier: Apache-2.0
using System;
using System.Collections.Generic;

namespace Inheritance
{
    abstract class Shape
    {
        protected Shape(string name) { Name = name; Console.WriteLine("made " + Describe()); }
        public string Name { get; }
        public abstract double Area { get; }
        public virtual string Describe() => "shape " + Name;
        public override string ToString() => $"{Describe()} of area {Area:F2}";
    }

    class Rectangle : Shape
    {
        readonly double width, height;
        public Rectangle(double w, double h, string name = "rectangle") : base(name) { width = w; height = h; }
        public override double Area => width * height;
        public override string Describe() => base.Describe() + " " + width;
    }

    sealed class Square : Rectangle
    {
        public Square(double side) : base(side, side, "square") { }
        public new string Describe() => "hidden";
    }

    class Circle : Shape
    {
        public Circle() : base("circle") { }
        public double Radius { get; set; } = 1.5;
        public override double Area => Math.PI * Radius * Radius;
    }

    static class Program
    {
        static void Main()
        {
            foreach (Shape shape in new Shape[] { new Rectangle(2, 3.5), new Square(4), new Circle() })
                Console.WriteLine($"{shape} {shape is Rectangle} {(shape as Square)?.Describe()} {shape.GetType().Name}");
            Console.WriteLine(new object() + " " + typeof(Square).BaseType + " " + new List<int[]>());
        }
    }
}
