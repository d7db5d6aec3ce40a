// SPDX-License-Identifier: Apache-2.0
using System.Linq;
using Mono.Cecil;
using Mono.Cecil.Cil;

namespace VTChain.Translator
{
    // Calls, constructors, delegates, and the methods that the translator evaluates itself.
    sealed partial class MethodTranslator
    {
        MethodReference Callee => (MethodReference)current.Operand;

        void Call()
        {
            if (Callee.DeclaringType.IsArray)
            {
                AccessMatrix(method.Close(Callee.DeclaringType));
                return;
            }
            ClosedMethod callee = method.Close(Callee);
            Value[] arguments = Pop(callee.Parameters.Length);
            if (Evaluated(callee, arguments))
                return;
            Function target;
            if (current.Previous?.OpCode.Code == Code.Constrained)
                target = CallConstrained(callee, arguments, method.Close((TypeReference)current.Previous.Operand));
            else if (method.Owner.IsValueType && callee.Owner.Is("System.ValueType") && mnemonic[0] == "call")
                target = CallBaseOfStruct(callee, arguments);
            else
                target = mnemonic[0] == "callvirt" ? CallVirtual(callee, arguments) : Invoke(callee, arguments);
            NoteCall(callee, target);
        }

        void NoteCall(ClosedMethod callee, Function target)
        {
            if (method.Owner.IsUsers)
                linker.NoteUserCall(callee, target);
        }

        static bool IsOverridable(ClosedMethod callee) =>
            callee.Definition.IsVirtual && !callee.Definition.IsFinal && !callee.Owner.Definition.IsSealed;

        Function CallVirtual(ClosedMethod callee, Value[] arguments)
        {
            arguments[0] = NotNull(arguments[0]);
            return IsOverridable(callee) ? Invoke(linker.ReachVirtual(callee), arguments) : Invoke(callee, arguments);
        }

        // A struct's base.Equals() or base.GetHashCode(), for which the compiler has boxed the receiver.
        Function CallBaseOfStruct(ClosedMethod callee, Value[] arguments)
        {
            if (callee.Name == "ToString")
                return Invoke(callee, arguments);
            arguments[0] = new Value("ref", $"UNBOX({arguments[0].Text})");
            return Invoke(System.Helper("Structs", callee.Name, method.Owner), arguments);
        }

        // The receiver is the address of a variable of the given type.
        Function CallConstrained(ClosedMethod callee, Value[] arguments, ClosedType type)
        {
            var receiver = new Value(type.Storage, $"AT({type.Storage}, {arguments[0].As("ref")})");
            if (!type.IsValueType)
            {
                arguments[0] = receiver;
                return CallVirtual(callee, arguments);
            }
            ClosedMethod target = linker.Implementation(callee, type);
            if (!target.Parameters[0].IsPointer)
                arguments[0] = NotNull(Box(receiver, type));
            return Invoke(target, arguments);
        }

        Function Invoke(ClosedMethod callee, params Value[] arguments)
        {
            ClosedMethod bound = linker.Bind(callee);
            string template = bound.Definition.Template();
            if (template == null)
                return Invoke(linker.Reach(callee), arguments);
            if (int.TryParse(template, out int constant))
                Push(Value.Of(constant, Value.Widen(bound.Result.Storage)));
            else
                PushEffect(bound.Result.Storage, Generators.Expand(linker, bound, Converted(bound, arguments)));
            return null;
        }

        Function Invoke(Function target, Value[] arguments)
        {
            block.Flow.Callees.Add(target);
            PushEffect(target.Method.Result.Storage,
                       $"{target.Name}({string.Join(", ", Converted(target.Method, arguments))})");
            CheckPending();
            return target;
        }

        static string[] Converted(ClosedMethod callee, Value[] arguments) =>
            arguments.Select((value, i) => value.As(callee.Parameters[i].Storage)).ToArray();

        void Construct()
        {
            ClosedType type = method.Close(Callee.DeclaringType);
            Value[] arguments = Pop(Callee.Parameters.Count);
            if (type.IsArray)
            {
                NewArray(type, arguments);
                return;
            }
            ClosedMethod constructor = method.Close(Callee);
            if (type.IsDelegate)
            {
                string code = linker.DelegateTarget((Function)arguments[1].Constant, type.Method("Invoke"));
                Value created = NewObject(type);
                Line($"bind_delegate({created.Text}, {arguments[0].Text}, (ref){code});");
                Push(created);
            }
            else if (type.Is("System.String"))
            {
                // Mono allocates a string in a static method with the constructor's parameters.
                NoteCall(constructor, Invoke(
                    type.Definition.Methods.Where(m => m.Name == "Ctor").Select(m => System.Method(type, m))
                        .First(m => m.Parameters.SequenceEqual(constructor.Parameters.Skip(1))), arguments));
            }
            else
            {
                Value created = type.IsValueType ? Evaluate(new Value(type.Storage, $"({type.Storage}){{0}}"))
                                                 : NewObject(type);
                Value self = type.IsValueType ? AddressOf(created.Text) : created;
                NoteCall(constructor, Invoke(constructor, arguments.Prepend(self).ToArray()));
                Push(created);
            }
        }

        void LoadFunction()
        {
            ClosedMethod callee = method.Close(Callee);
            bool isVirtual = mnemonic[0] == "ldvirtftn";
            if (isVirtual)
                NotNull(Pop());
            Function target = isVirtual && IsOverridable(callee) ? linker.ReachVirtual(callee) : linker.Reach(callee);
            NoteCall(callee, target);
            Push(Value.Known("ref", target, () => "(ref)" + target.Name));
        }

        void AccessMatrix(ClosedType type)
        {
            string storage = type.Element.Storage;
            Value stored = Callee.Name == "Set" ? Pop() : null;
            string address = ElementAddress(storage, Pop(1 + type.Rank));
            if (stored != null)
                Store(storage, stored, address);
            else if (Callee.Name == "Get")
                Load(storage, address);
            else
                PushAddress(address);
        }

        bool Evaluated(ClosedMethod callee, Value[] arguments)
        {
            object first = arguments.FirstOrDefault()?.Constant;
            if (callee.Owner.Is("System.Type") && callee.Name == "GetTypeFromHandle")
                Push(arguments[0]);
            else if (first is ClosedType type &&
                     Decide(callee.Name, type, arguments.Last().Constant as ClosedType) is bool answer &&
                     callee.Owner.Is("System.Type"))
                Push(Value.Of(answer ? 1 : 0));
            else if (first is string name && callee.Name == "Resource" && callee.Owner.Is("VTChain.Runtime.Raw"))
                PushAddress(Data.Resource(name));
            else if (callee.Name == "InitializeArray" && arguments.Last().Constant is FieldDefinition field)
                Effect($"copy(DATA({arguments[0].Text}), {arguments[1].Text}, {field.InitialValue.Length});");
            else
                return false;
            return true;
        }

        // Answers a question about typeof(...) with a bool, or gives null if it must wait until run time.
        static object Decide(string question, ClosedType type, ClosedType other)
        {
            switch (other == null || type.IsOpen || other.IsOpen ? null : question)
            {
                case "op_Equality": return type == other;
                case "op_Inequality": return type != other;
                case "IsAssignableFrom": return other.IsAssignableTo(type);
                case "get_IsValueType": return type.IsValueType;
                case "get_IsEnum": return type.IsEnum;
                default: return null;
            }
        }
    }
}
