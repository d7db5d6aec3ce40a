// SPDX-License-Identifier: Apache-2.0
using System.Collections.Generic;
using System.Numerics;

namespace VTChain.Translator
{
    // Arithmetic, comparisons and conversions. The C compiler runs with -fwrapv, so signed overflow wraps.
    sealed partial class MethodTranslator
    {
        static readonly Dictionary<string, string> Operators = new Dictionary<string, string>
        {
            ["add"] = "+", ["sub"] = "-", ["mul"] = "*", ["div"] = "/", ["rem"] = "%", ["and"] = "&", ["or"] = "|",
            ["xor"] = "^", ["shl"] = "<<", ["shr"] = ">>", ["neg"] = "-", ["not"] = "~",
            ["eq"] = "==", ["ne"] = "!=", ["lt"] = "<", ["le"] = "<=", ["gt"] = ">", ["ge"] = ">=",
        };

        static readonly Dictionary<string, string> Opposites = new Dictionary<string, string>
        {
            ["ne"] = "==", ["lt"] = ">=", ["le"] = ">", ["gt"] = "<=", ["ge"] = "<",
        };

        bool TranslateArithmetic()
        {
            switch (mnemonic[0])
            {
                case "add": case "sub": case "mul": case "and": case "or": case "xor": Binary(Pop(2)); break;
                case "div": case "rem": Divide(Pop(2)); break;
                case "shl": case "shr": Shift(Pop(2)); break;
                case "ceq": case "clt": case "cgt": Push(Compare()); break;
                case "conv": ConvertNumber(Pop(), SuffixTypes[mnemonic[HasModifier("ovf") ? 2 : 1]]); break;
                case "neg": case "not":
                    Value operand = Pop();
                    string storage = Common(operand, operand);
                    Push(storage, Operators[mnemonic[0]] + operand.As(storage));
                    break;
                default: return false;
            }
            return true;
        }

        static string Common(Value left, Value right) =>
            left.IsFloat ? (left.Storage == right.Storage ? left.Storage : "f64")
                         : left.Storage == "i64" || right.Storage == "i64" ? "i64" : "i32";

        static string Unsigned(string storage) => storage.Replace('i', 'u');

        // The type in which the current instruction reads its operands.
        string Operating(string storage) => HasModifier("un") ? Unsigned(storage) : storage;

        void Binary(Value[] operands)
        {
            Value left = operands[0], right = operands[1];
            string operation = mnemonic[0], storage = Common(left, right), type = Operating(storage);
            if (left.Constant is int a && right.Constant is int b && (operation == "and" || operation == "or"))
            {
                Push(Value.Of(operation == "and" ? a & b : a | b));
            }
            else if (HasModifier("ovf"))
            {
                Value result = Temporary(storage);
                FaultIf($"__builtin_{operation}_overflow({left.As(type)}, {right.As(type)}, ({type} *)&{result.Text})",
                        "Overflow");
                Push(result);
            }
            else if (left.IsRef && !right.IsRef && (operation == "add" || operation == "sub"))
            {
                Push("ref", $"{left.Text} {Operators[operation]} {right.As("i32")}");
            }
            else
            {
                Push(storage, $"{left.As(storage)} {Operators[operation]} {right.As(storage)}");
            }
        }

        void Divide(Value[] operands)
        {
            string storage = Common(operands[0], operands[1]), type = Operating(storage);
            string left = Simple(operands[0]).As(type), right = Simple(operands[1]).As(type);
            if (operands[0].IsFloat && mnemonic[0] == "rem")
            {
                Push(storage, $"({storage})__builtin_fmod({left}, {right})");
                return;
            }
            if (!operands[0].IsFloat && !(operands[1].Constant is int divisor && divisor > 0))
            {
                FaultIf(right + " == 0", "DivideByZero");
                if (type == storage)
                    FaultIf($"{right} == -1 && {left} == MIN_{type}", "Overflow");
            }
            Push(storage, $"({storage})({left} {Operators[mnemonic[0]]} {right})");
        }

        void Shift(Value[] operands)
        {
            string storage = Common(operands[0], operands[0]);
            string type = mnemonic[0] == "shl" ? Unsigned(storage) : Operating(storage);
            Push(storage, $"({storage})({operands[0].As(type)} {Operators[mnemonic[0]]} " +
                          $"({operands[1].As("i32")} & {(storage == "i64" ? 63 : 31)}))");
        }

        Value Compare()
        {
            Value[] operands = Pop(2);
            return Compare(mnemonic[0].Substring(1), operands[0], operands[1]);
        }

        // For floating-point operands, "un" means that the result is true if either is NaN.
        Value Compare(string relation, Value left, Value right)
        {
            if (left.Constant is int a && right.Constant is int b)
            {
                int order = HasModifier("un") ? ((uint)a).CompareTo((uint)b) : a.CompareTo(b);
                bool holds = relation == "ne" ? order != 0
                           : Operators[relation].IndexOf(order < 0 ? '<' : order > 0 ? '>' : '=') >= 0;
                return Value.Of(holds ? 1 : 0);
            }
            string type = left.IsRef && (right.IsRef || right.Constant != null)
                ? "ref"
                : Operating(Common(left, right));
            return new Value("i32", left.IsFloat && HasModifier("un")
                                        ? $"(!({left.As(type)} {Opposites[relation]} {right.As(type)}))"
                                        : $"({left.As(type)} {Operators[relation]} {right.As(type)})");
        }

        void ConvertNumber(Value value, string target)
        {
            string storage = target == "u64" ? "i64" : target == "u32" ? "i32" : Value.Widen(target);
            if (value.IsFloat && target[0] != 'f')
                Push(storage, $"({storage})({target}){Truncate(Simple(value).Text, target)}");
            else if (HasModifier("ovf"))
                Push(storage, $"({storage})" + Narrow(value.As(Operating(Common(value, value))), target));
            else if (value.IsRef && mnemonic[1].Length == 1 && storage == "i32")
                Push(value);
            else if (value.IsFloat)
                Push(storage, value.As(target));
            else
            {
                string source = Common(value, value);
                Push(storage,
                     $"({storage})({target}){value.As(target == "u64" ? Unsigned(source) : Operating(source))}");
            }
        }

        string Narrow(string integer, string target)
        {
            string result = Temporary(target).Text;
            FaultIf($"__builtin_add_overflow({integer}, 0, &{result})", "Overflow");
            return result;
        }

        string Truncate(string number, string target)
        {
            if (HasModifier("ovf"))
            {
                bool signed = target[0] == 'i';
                BigInteger limit = BigInteger.One << (int.Parse(target.Substring(1)) - (signed ? 1 : 0));
                FaultIf($"!(__builtin_trunc({number}) >= {(signed ? -limit : 0)}.0 && {number} < {limit}.0)",
                        "Overflow");
            }
            string through = target == "u64" || target == "i64" || target == "u32" ? target : "i32";
            return $"truncate_{through}({number})";
        }
    }
}
