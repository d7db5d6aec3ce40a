// SPDX-License-Identifier: Apache-2.0
using System;

namespace VTChain.Translator
{
    /// <summary>An entry of the evaluation stack: a C expression without side effects.</summary>
    sealed class Value
    {
        readonly Lazy<string> text;

        public Value(string storage, string text) : this(storage, () => text)
        {
        }

        /// <summary>The text is made on demand, so a constant that is folded away adds nothing to the module.</summary>
        public Value(string storage, Func<string> text)
        {
            Storage = Widen(storage);
            this.text = new Lazy<string>(text, false);
        }

        /// <summary>One of i32, i64, f32, f64 and ref, or a struct. A native integer is an i32 or a ref.</summary>
        public string Storage { get; }

        public string Text => text.Value;

        /// <summary>An int, string, type, field or function that is known at translation, or null.</summary>
        public object Constant { get; set; }

        /// <summary>No statement can change the expression's value.</summary>
        public bool IsStable { get; set; }

        /// <summary>The expression is a plain name or number, which is cheap to repeat.</summary>
        public bool IsSimple { get; set; }

        public bool IsNotNull { get; set; }
        public bool IsFloat => Storage[0] == 'f';
        public bool IsRef => Storage == "ref";

        public static Value Of(int number, string storage = "i32") =>
            Known(storage, number, () => $"(({storage}){number})");

        public static Value Known(string storage, object constant, Func<string> text) =>
            new Value(storage, text)
            {
                Constant = constant, IsStable = true, IsSimple = true, IsNotNull = !constant.Equals(0),
            };

        public static string Widen(string storage) =>
            storage == "i8" || storage == "u8" || storage == "i16" || storage == "u16" ? "i32" : storage;

        /// <summary>The expression, converted to a C type.</summary>
        public string As(string storage)
        {
            if (storage == Storage)
                return Text;
            if (storage[0] == 's' || Storage[0] == 's')
                throw new BuildException("a contract has no handles of types, methods or fields");
            return IsRef && storage != "i32" ? $"({storage})(u32){Text}" : $"({storage}){Text}";
        }
    }
}
