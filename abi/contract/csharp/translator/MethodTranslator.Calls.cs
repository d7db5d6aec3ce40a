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
            ClosedMethod named = ForLazy(ForDates(method.Close(Callee))), callee = linker.Follow(named);
            if (method.Owner.IsUsers)
                PrepareUserCall(callee);
            if (!method.Owner.IsFramework && JsonShapes.Serializes(callee))
                Invoke(System.Helper("Json", "Register", callee.Arguments));
            EnableCultures(callee);
            Value[] arguments = Pop(callee.Parameters.Length);
            Function target = null;
            bool isVirtual = callee.Definition.HasThis && (mnemonic[0] == "callvirt" || callee != named);
            if (Constraint != null && callee.Definition.HasThis)
                target = CallConstrained(callee, arguments, Constraint);
            else if (Constraint != null)
                target = Invoke(Implementation(callee, Constraint), arguments);
            else if (method.Owner.IsValueType && callee.Owner.Is("System.ValueType") && !isVirtual)
                target = CallBaseOfStruct(callee, arguments);
            else if (!Evaluated(callee, arguments))
                target = isVirtual ? CallVirtual(callee, arguments) : Invoke(callee, arguments);
            else if (callee.Owner.Is("System.Type"))
                return;
            NoteCall(callee, target);
        }

        ClosedType Constraint =>
            current.Previous?.OpCode.Code == Code.Constrained ? method.Close((TypeReference)current.Previous.Operand)
                                                              : null;

        ClosedMethod Implementation(ClosedMethod callee, ClosedType type) =>
            linker.Implementation(callee, type) ?? throw new BuildException($"{type} does not implement {callee}");

        // See DateWords in runtime/dotnet/Cultures.cs.
        ClosedMethod ForDates(ClosedMethod callee)
        {
            if (!Platform.IsDotNet || callee.Name != "Compare" ||
                !callee.Owner.Is("System.Globalization.CompareInfo") ||
                !(method.Owner.Is("System.Globalization.DateTimeFormatInfo") || method.Owner.Is("System.__DTString")))
                return callee;
            return new[] { "Spans", "Strings", "Parts" }.Select(name => System.Helper("DateWords", name))
                .FirstOrDefault(ours => ours.Parameters.SequenceEqual(callee.Parameters)) ?? callee;
        }

        void EnableCultures(ClosedMethod callee)
        {
            if (!method.Owner.IsFramework && Support.NamesCulture(callee) && !System.Lines.SortsOrdinally)
                Invoke(System.Helper("Cultures", "Enable"));
        }

        void CallIndirect(CallSite site)
        {
            if (site.CallingConvention != MethodCallingConvention.Default || site.HasThis)
                throw new BuildException(Support.Native);
            string code = Pop().As("ref"), result = method.Close(site.ReturnType).Storage;
            var parameters = site.Parameters.Select(p => method.Close(p.ParameterType)).ToList();
            var arguments = Pop(parameters.Count).Select((value, i) => value.As(parameters[i].Storage));
            block.Flow.Allocates = true;
            PushEffect(result,
                       $"(({result} (*)({Function.Declare(parameters)})){code})({string.Join(", ", arguments)})");
            CheckPending();
        }

        void NoteCall(ClosedMethod callee, Function target)
        {
            if (method.Owner.IsUsers)
                linker.NoteUserCall(callee, target);
        }

        // Replacing an abstract method replaces all of its implementations.
        bool IsOverridable(ClosedMethod callee) =>
            callee.Definition.IsVirtual && !callee.Definition.IsFinal && !callee.Owner.Definition.IsSealed &&
            !(callee.Definition.IsAbstract && linker.Bind(callee) != callee);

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
            ClosedMethod target = Implementation(callee, type);
            if (!target.Parameters[0].IsPointer)
                arguments[0] = NotNull(Box(receiver, type));
            return Invoke(target, arguments);
        }

        Function Invoke(ClosedMethod callee, params Value[] arguments)
        {
            ClosedMethod bound = linker.Bind(callee);
            string template = bound.Template;
            if (template == null)
                return Invoke(linker.Reach(callee), arguments);
            block.Flow.Allocates |= template.Contains("new");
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
            EnableCultures(constructor);
            if (Platform.IsDotNet && method.Owner.IsFramework && type.Is("System.Random") && arguments.Length == 0)
            {
                // The libraries use chance only to choose what a cache forgets.
                constructor =
                    System.Method(type, type.Definition.Methods.First(m => m.IsConstructor && m.HasParameters));
                arguments = new[] { Value.Of(0) };
            }
            if (type.IsDelegate)
            {
                string code = linker.DelegateTarget((Function)arguments[1].Constant, type.Method("Invoke"));
                Value created = NewObject(type);
                Line($"bind_delegate({created.Text}, {arguments[0].Text}, (ref){code});");
                Push(created);
            }
            else if (type.Is("System.String"))
            {
                // The libraries allocate a string in a static method with the constructor's parameters.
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
            EnableCultures(callee);
            if (Constraint != null)
                callee = Implementation(callee, Constraint);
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
            object[] known = arguments.Select(value => value.Constant).ToArray();
            object result = Collates(callee) ? 0 : linker.Constants.Of(callee, known);
            if (result != null)
                Push(result is int number ? Value.Of(number)
                     : result is string text ? Literal(text) : TypeOf((ClosedType)result));
            else if (callee.Owner.Is("VTChain.Runtime.Raw") && known.FirstOrDefault() is string name)
                return EvaluateRaw(callee, name);
            else if (!callee.Owner.Is("System.Runtime.CompilerServices.RuntimeHelpers") ||
                     !(known.LastOrDefault() is FieldDefinition field))
                return false;
            else if (callee.Name == "InitializeArray")
                Effect($"COPY(DATA({arguments[0].Text}), {arguments[1].Text}, {field.InitialValue.Length});");
            else
                Invoke(System.Helper("Spans", "Of", callee.Arguments), arguments[0],
                       Value.Of(field.InitialValue.Length / callee.Arguments[0].Size));
            return true;
        }

        // Only comparisons leave the invariant mode of .NET, for runtime/dotnet/Collation.cs.
        bool Collates(ClosedMethod callee) =>
            callee.Owner.Is("System.Globalization.GlobalizationMode") && Platform.IsDotNet &&
            (method.Owner.Is("System.Globalization.CompareInfo") ||
             method.Owner.Is("System.Globalization.Normalization")) &&
            !System.Lines.SortsOrdinally;

        bool EvaluateRaw(ClosedMethod callee, string name)
        {
            if (callee.Name == "Resource")
                PushAddress(Data.Resource(name));
            else if (callee.Name == "NewInternal")
                Push(NewObject(System.Instance(System.Find(name) ?? throw new BuildException($"there is no {name}"),
                                               callee.Arguments)));
            else
                return false;
            return true;
        }
    }
}
