// SPDX-License-Identifier: Apache-2.0
using System;
using System.Collections.Generic;
using Mono.Cecil;
using Mono.Cecil.Cil;

namespace VTChain.Translator
{
    // Decodes instructions. A mnemonic such as "conv.ovf.u2.un" is an operation followed by modifiers.
    sealed partial class MethodTranslator
    {
        static readonly Dictionary<string, string> SuffixTypes = new Dictionary<string, string>
        {
            ["i1"] = "i8", ["u1"] = "u8", ["i2"] = "i16", ["u2"] = "u16", ["i4"] = "i32", ["u4"] = "u32",
            ["i8"] = "i64", ["u8"] = "u64", ["r4"] = "f32", ["r8"] = "f64", ["r"] = "f64", ["ref"] = "ref",
            ["i"] = TypeSystem.NativeInteger, ["u"] = TypeSystem.NativeInteger.Replace('i', 'u'),
        };

        string[] mnemonic;

        ClosedType OperandType => method.Close((TypeReference)current.Operand);

        // The C type that a load or store moves, from the operand or from the mnemonic.
        string AccessedStorage =>
            current.Operand != null ? OperandType.Storage
                                    : SuffixTypes[mnemonic[1]].Replace("u32", "i32");

        bool HasModifier(string modifier) => Array.IndexOf(mnemonic, modifier) > 0;

        void TranslateInstruction()
        {
            mnemonic = current.OpCode.Name.Split('.');
            if (!TranslateVariable() && !TranslateControl() && !TranslateArithmetic() && !TranslateObject())
                throw new BuildException($"the instruction {current.OpCode.Name} in {method} is not supported");
        }

        bool TranslateVariable()
        {
            switch (mnemonic[0])
            {
                case "ldarg": case "ldloc":
                    Push(new Value(Local().Storage, Local().Name)
                    {
                        IsSimple = true, IsNotNull = current.Operand == body.ThisParameter,
                    });
                    break;
                case "ldarga": case "ldloca": Push(AddressOf(Local().Name)); break;
                case "starg": case "stloc": Effect($"{Local().Name} = {Pop().As(Local().Storage)};"); break;
                case "ldc": Push(Number(current.Operand)); break;
                case "ldnull": Push(Value.Of(0, "ref")); break;
                case "ldstr": Push(Literal((string)current.Operand)); break;
                case "ldtoken": Push(Token()); break;
                case "sizeof": Push(Value.Of(OperandType.Size)); break;
                case "pop": Pop(); break;
                case "dup":
                    Value top = Simple(Pop());
                    Push(top);
                    Push(top);
                    break;
                case "nop": case "volatile": case "readonly": case "unaligned": case "constrained": case "tail": break;
                default: return false;
            }
            return true;
        }

        bool TranslateControl()
        {
            switch (mnemonic[0])
            {
                case "br": Line(Jump((Instruction)current.Operand)); break;
                case "brtrue": Branch(Compare("ne", Pop(), Value.Of(0))); break;
                case "brfalse": Branch(Compare("eq", Pop(), Value.Of(0))); break;
                case "beq": case "bne": case "blt": case "ble": case "bgt": case "bge": Branch(Compare()); break;
                case "switch": Switch(); break;
                case "ret": Return(); break;
                case "throw": Throw(NotNull(Pop()).Text); break;
                case "rethrow": Rethrow(); break;
                case "leave": Leave(); break;
                case "endfinally": EndFinally(); break;
                case "endfilter": EndFilter(); break;
                case "call": case "callvirt": Call(); break;
                case "calli": CallIndirect((CallSite)current.Operand); break;
                case "newobj": Construct(); break;
                case "ldftn": case "ldvirtftn": LoadFunction(); break;
                default: return false;
            }
            return true;
        }

        static Value AddressOf(string variable) =>
            new Value("ref", $"((ref)&{variable})") { IsSimple = true, IsStable = true, IsNotNull = true };

        static Value Number(object number)
        {
            if (number is int)
                return Value.Of((int)number);
            if (number is long)
                return Value.Known("i64", number, () => $"((i64){unchecked((ulong)(long)number)}ull)");
            string storage = number is float ? "f32" : "f64";
            long bits = BitConverter.DoubleToInt64Bits(Convert.ToDouble(number));
            return Value.Known(storage, number, () => $"(({storage})f64_of_bits(0x{bits:x}))");
        }

        Value Literal(string text) => Value.Known("ref", text, () => $"({Data.Literal(text)})");

        // The handle of a type is its Type object. That of a field is the address of its initial value.
        Value Token()
        {
            if (current.Operand is FieldReference field)
                return Value.Known("ref", System.Definition(field), () => Data.InitialValue(System.Definition(field)));
            if (!(current.Operand is TypeReference))
                throw new BuildException("expression trees are not supported: a contract has no reflection");
            return TypeOf(OperandType);
        }

        Value TypeOf(ClosedType type) => Value.Known("ref", type, () => Data.TypeObject(type));
    }
}
