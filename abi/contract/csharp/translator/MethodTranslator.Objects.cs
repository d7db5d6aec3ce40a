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
                case "cpblk": case "initblk":
                    string operands = string.Join(", ", Pop(3).Select(v => v.Text));
                    Effect((mnemonic[0] == "cpblk" ? "COPY" : "FILL") + $"({operands});");
                    break;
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
            if (mnemonic[0] == "ldsfld" && owner.Is("System.String") && field.Name == "Empty")
                Push(Literal(""));
            else if (mnemonic[0] == "ldsfld" && owner.IsFramework && System.Intrinsics.Of(field) is string constant)
                Push(Value.Of(int.Parse(constant), owner.Close(field.FieldType).Storage));
            else if (mnemonic[0] == "ldsfld" && owner.Is("System.BitConverter") && field.Name == "IsLittleEndian")
                Push(Value.Of(1));
            else if (field.InitialValue.Length > 0 && mnemonic[0] == "ldsflda")
                PushAddress(Data.InitialValue(field));
            else
                AccessStatic(owner, Data.StaticField(owner, field), owner.Close(field.FieldType).Storage);
        }

        void AccessStatic(ClosedType owner, string name, string storage)
        {
            if (owner != method.Owner || method.Name != ".cctor")
                Initialize(owner);
            WatchStatic((FieldReference)current.Operand);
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
            stack.Last().IsNotNull = block.Flow.Allocates = true;
        }

        // The operands are the array and one index for each dimension.
        string ElementAddress(string storage, Value[] operands)
        {
            string array = NotNull(Simple(operands[0])).Text, position = null;
            for (int i = 1; i < operands.Length; i++)
            {
                Value index = Simple(operands[i]);
                string length = operands.Length == 2 ? $"LENGTH({array})"
                                                     : $"DIMENSION({array}, sizeof({storage}), {i - 1})";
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

        // Generic code boxes a value just to test its type, to cast it or to compare it with null. None needs a box.
        Value BoxOperand(Value value)
        {
            ClosedType type = OperandType;
            while (type.IsValueType && !type.IsNullable && !leaders.Contains(current.Next))
            {
                Instruction next = current.Next;
                Code code = next.OpCode.Code;
                if (code == Code.Brtrue || code == Code.Brfalse ||
                    (code == Code.Ldnull && next.Next.OpCode.StackBehaviourPop == StackBehaviour.Pop1_pop1))
                    return Value.Of(1, "ref");
                ClosedType target =
                    code == Code.Isinst || code == Code.Unbox_Any ? method.Close((TypeReference)next.Operand) : null;
                if (target == null || target.IsNullable || (code == Code.Unbox_Any && target != type))
                    break;
                current = next;
                if (code == Code.Unbox_Any)
                    return value;
                if (!type.IsAssignableTo(target))
                    return Value.Of(0, "ref");
            }
            return Box(value, type);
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

        Value NewObject(ClosedType type)
        {
            block.Flow.Allocates = true;
            return Evaluate(
                new Value("ref", $"new_object({linker.Allocate(type)}, {type.ObjectSize})") { IsNotNull = true });
        }

        void TestInstance(Value value, ClosedType type)
        {
            if (type.Is("System.RuntimeType"))
            {
                Push(Value.Of(0, "ref"));
                return;
            }
            string name = Simple(value).Text;
            Push("ref",
                 $"{name} && {Data.InstanceTest(name, type.IsNullable ? type.Arguments[0] : type)} ? {name} : 0");
        }

        Value Cast(Value value, ClosedType type)
        {
            if (type.Is("System.RuntimeType"))
                throw new BuildException(Support.Reflection);
            value = Simple(value);
            CastFaultIf($"{value.Text} && !{Data.InstanceTest(value.Text, type)}", value.Text, type);
            return value;
        }

        void CastFaultIf(string condition, string value, ClosedType type) =>
            FaultIf(condition, "Cast", $"{value}, TYPE({Data.Id(type)})");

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
            CastFaultIf("!" + Data.InstanceTest(box, type, unboxing: true), box, type);
            if (HasModifier("any"))
                Load(type.Storage, $"UNBOX({box})");
            else
                PushAddress($"UNBOX({box})");
        }
    }
}
