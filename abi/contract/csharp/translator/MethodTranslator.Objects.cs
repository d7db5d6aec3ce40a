// SPDX-License-Identifier: Apache-2.0
using System.Linq;
using Mono.Cecil;
using Mono.Cecil.Cil;

namespace VTChain.Translator
{
    // Fields, pointers, arrays, boxes and casts.
    sealed partial class MethodTranslator
    {
        bool TranslateObject()
        {
            switch (mnemonic[0])
            {
                case "ldfld": case "ldflda": case "stfld": AccessField(); break;
                case "ldsfld": case "ldsflda": case "stsfld": AccessStatic(); break;
                case "ldind": case "ldobj": Load(AccessedStorage, Pop().As("ref")); break;
                case "stind": case "stobj": Store(AccessedStorage, Pop(), Pop().As("ref")); break;
                case "initobj": Effect($"AT({AccessedStorage}, {Pop().As("ref")}) = ({AccessedStorage}){{0}};"); break;
                case "localloc": PushEffect("ref", $"STACK_ALLOCATE({Simple(Pop()).As("i32")})"); break;
                case "newarr": NewArray(System.Compound(OperandType, 1), Pop(1)); break;
                case "ldlen": Push("i32", $"LENGTH({NotNull(Pop()).Text})"); break;
                case "ldelem": Load(AccessedStorage, ElementAddress(AccessedStorage, Pop(2))); break;
                case "ldelema": PushAddress(ElementAddress(AccessedStorage, Pop(2))); break;
                case "stelem": StoreElement(Simple(Pop()), Pop(2)); break;
                case "box": Push(BoxOperand(Pop())); break;
                case "isinst": TestInstance(Pop(), OperandType); break;
                case "castclass": Push(Cast(Pop(), OperandType)); break;
                case "unbox": Unbox(Pop(), OperandType); break;
                default: return false;
            }
            return true;
        }

        void Load(string storage, string address) => Push(storage, $"AT({storage}, {address})");

        void Store(string storage, Value value, string address) =>
            Effect($"AT({storage}, {address}) = {value.As(storage)};");

        void PushAddress(string address) => Push(new Value("ref", $"({address})") { IsNotNull = true });

        void PushEffect(string storage, string expression)
        {
            if (storage == "void")
            {
                Effect(expression + ";");
                return;
            }
            Value result = Temporary(Value.Widen(storage));
            Effect($"{result.Text} = {expression};");
            Push(result);
        }

        void AccessField()
        {
            var reference = (FieldReference)current.Operand;
            ClosedType owner = method.Close(reference.DeclaringType);
            Field field = owner.Field(reference.Name);
            Value stored = mnemonic[0] == "stfld" ? Pop() : null;
            Value target = Pop();
            bool byValue = target.Storage.StartsWith("struct") || (owner.IsPrimitive && !target.IsRef);
            string start = byValue ? AddressOf(Evaluate(target).Text).Text
                         : owner.IsValueType ? target.As("ref") : NotNull(target).Text;
            string address = $"{start} + {field.Offset}";
            if (stored != null)
                Store(field.Type.Storage, stored, address);
            else if (mnemonic[0] == "ldfld")
                Load(field.Type.Storage, address);
            else
                PushAddress(address);
        }

        void AccessStatic()
        {
            var reference = (FieldReference)current.Operand;
            FieldDefinition field = System.Definition(reference);
            ClosedType owner = method.Close(reference.DeclaringType);
            if (method.Owner.IsUsers && Support.Objection(owner, field.Name) is string objection)
                throw new BuildException($"{owner}.{field.Name} is not supported: {objection}");
            if (mnemonic[0] == "ldsfld" && owner.Is("System.String"))
                Push(Literal(""));
            else if (mnemonic[0] == "ldsfld" && owner.Is("System.BitConverter") && field.Name == "IsLittleEndian")
                Push(Value.Of(1));
            else if (field.InitialValue.Length > 0)
                PushAddress(Data.InitialValue(field));
            else
                AccessStatic(owner, Data.StaticField(owner, field), owner.Close(field.FieldType).Storage);
        }

        void AccessStatic(ClosedType owner, string name, string storage)
        {
            if (owner != method.Owner || method.Name != ".cctor")
                Initialize(owner);
            if (mnemonic[0] == "ldsflda")
                Push(AddressOf(name));
            else if (mnemonic[0] == "ldsfld")
                Push(storage, name);
            else
                Effect($"{name} = {Pop().As(storage)};");
        }

        void Initialize(ClosedType type)
        {
            string initializer = linker.Initializer(type)?.Name;
            if (initializer != null)
                Effect($"if ({initializer}_state != READY) {{ {initializer}(); if (pending) {Unwind()} }}");
        }

        void NewArray(ClosedType type, Value[] lengths)
        {
            lengths = lengths.Select(Simple).ToArray();
            FaultIf(string.Join(" || ", lengths.Select(n => $"{n.As("u64")} > MAX_i32")), "Overflow");
            string list = string.Join(", ", lengths.Select(n => n.As("i32")));
            PushEffect("ref", type.Rank == 1
                ? $"new_array({linker.Allocate(type)}, {type.Element.Size}, {list})"
                : $"new_matrix({linker.Allocate(type)}, {type.Element.Size}, {type.Rank}, (i32[]){{{list}}})");
            stack.Last().IsNotNull = true;
        }

        // The operands are the array and one index for each dimension.
        string ElementAddress(string storage, Value[] operands)
        {
            string array = NotNull(Simple(operands[0])).Text, position = null;
            for (int i = 1; i < operands.Length; i++)
            {
                Value index = Simple(operands[i]);
                string length = operands.Length == 2 ? $"LENGTH({array})" : $"DIMENSION({array}, {i - 1})";
                FaultIf($"{index.As(Unsigned(Common(index, index)))} >= (u32){length}", "Index");
                position = position == null ? index.As("i32") : $"({position} * {length} + {index.As("i32")})";
            }
            return $"ELEMENT({storage}, {array}, {position})";
        }

        void StoreElement(Value value, Value[] operands)
        {
            operands[0] = Simple(operands[0]);
            string storage = AccessedStorage, address = ElementAddress(storage, operands);
            if (storage == "ref" && method.Owner.IsUsers)
                Invoke(System.Helper("Faults", "CheckStore"), operands[0], value);
            Store(storage, value, address);
        }

        // Generic code boxes a value just to compare it with null, which needs no box.
        Value BoxOperand(Value value)
        {
            ClosedType type = OperandType;
            Code next = current.Next.OpCode.Code;
            bool compared = next == Code.Brtrue || next == Code.Brfalse ||
                            (next == Code.Ldnull &&
                             current.Next.Next.OpCode.StackBehaviourPop == StackBehaviour.Pop1_pop1);
            return compared && type.IsValueType && !type.IsNullable && !leaders.Contains(current.Next)
                ? Value.Of(1, "ref")
                : Box(value, type);
        }

        Value Box(Value value, ClosedType type)
        {
            if (!type.IsValueType)
                return value;
            if (type.IsNullable)
            {
                Invoke(System.Helper("Structs", "BoxNullable", type.Arguments), value);
                return Pop();
            }
            Value box = NewObject(type);
            Line($"AT({type.Storage}, UNBOX({box.Text})) = {value.As(type.Storage)};");
            return box;
        }

        Value NewObject(ClosedType type) =>
            Evaluate(new Value("ref", $"new_object({linker.Allocate(type)}, {type.ObjectSize})") { IsNotNull = true });

        void TestInstance(Value value, ClosedType type)
        {
            string name = Simple(value).Text;
            Push("ref",
                 $"{name} && {Data.InstanceTest(name, type.IsNullable ? type.Arguments[0] : type)} ? {name} : 0");
        }

        Value Cast(Value value, ClosedType type)
        {
            value = Simple(value);
            FaultIf($"{value.Text} && !{Data.InstanceTest(value.Text, type)}", "Cast");
            return value;
        }

        void Unbox(Value value, ClosedType type)
        {
            if (!type.IsValueType)
            {
                Push(Cast(value, type));
                return;
            }
            if (type.IsNullable)
            {
                Invoke(System.Helper("Structs", "UnboxNullable", type.Arguments), value);
                if (!HasModifier("any"))
                    Push(AddressOf(Pop().Text));
                return;
            }
            string box = NotNull(Simple(value)).Text;
            FaultIf("!" + Data.InstanceTest(box, type, unboxing: true), "Cast");
            if (HasModifier("any"))
                Load(type.Storage, $"UNBOX({box})");
            else
                PushAddress($"UNBOX({box})");
        }
    }
}
