// SPDX-License-Identifier: Apache-2.0
using System.Collections.Generic;
using System.Linq;
using Mono.Cecil;
using Mono.Cecil.Cil;
using static VTChain.Translator.ValueFlow;

namespace VTChain.Translator
{
    /// <summary>
    /// Finds events that are never emitted and exceptions that are never thrown. Nothing marks the type of an event,
    /// so this looks for any object of the user's that is made, perhaps filled, and then not used.
    /// </summary>
    sealed class DroppedObjects
    {
        readonly Linker linker;
        readonly UserCode code;
        readonly HashSet<TypeDefinition> events;
        readonly List<ValueFlow> flows;

        public DroppedObjects(Linker linker, UserCode code, List<ValueFlow> flows)
        {
            this.linker = linker;
            this.code = code;
            this.flows = flows;
            events = new HashSet<TypeDefinition>(
                flows.SelectMany(flow => flow.Instructions).Select(Callee).OfType<GenericInstanceMethod>()
                     .Where(m => m.Name == "Emit" && m.DeclaringType.FullName == "VTChain.Chain")
                     .Select(m => code.Own(m.GenericArguments[0])).Where(type => type != null));
        }

        public void Check()
        {
            foreach (ValueFlow flow in flows)
            {
                var users = (from user in flow.Instructions
                             from operand in flow.Operands(user).Select((sources, index) => (sources, index))
                             from source in operand.Item1
                             select (Source: source, Use: (user, operand.Item2))).ToLookup(u => u.Source, u => u.Use);
                foreach (Instruction maker in flow.Instructions)
                {
                    object start = Made(flow, maker, out TypeReference type);
                    if (start == null || UserCode.Closure(new[] { start }, at => Next(flow, users, at)).Contains(null))
                        continue;
                    linker.ReportLoss(linker.System.Lines.Near(flow.Method, maker), IsException(type)
                        ? $"this {type.Name} is never thrown; put \"throw\" before it"
                        : $"this {type.Name} is never used; if it is an event, pass it to Chain.Emit");
                }
            }
        }

        // The instruction that pushes a new object, or the local in which a struct is made. Otherwise null.
        object Made(ValueFlow flow, Instruction maker, out TypeReference type)
        {
            MethodReference callee = Callee(maker);
            type = callee?.DeclaringType ?? maker.Operand as TypeReference;
            if (Is(maker, Code.Newobj))
                return IsException(type) || IsPlain(maker) ? maker : null;
            bool makesStruct = callee?.Name == ".ctor" ? IsPlain(maker)
                             : Is(maker, Code.Initobj) && code.Own(type) != null && !UserCode.IsHidden(type);
            var local = makesStruct ? flow.Operands(maker)[0].FirstOrDefault()?.Operand as VariableDefinition : null;

            // "= default" alone makes nothing that was meant to be kept.
            bool isFilled = callee != null || (local != null && flow.Instructions.Any(
                i => IsSetter(i) && flow.Pointee(flow.Operands(i)[0]) == local));
            return isFilled ? local : null;
        }

        // Where a value goes from an instruction or a local. Null stands for a use.
        IEnumerable<object> Next(ValueFlow flow, ILookup<Instruction, (Instruction User, int Index)> users, object at)
        {
            if (!(at is Instruction source))
                return flow.Instructions.Where(i => at != null && i.Operand == at && !Stores(i));
            return users[source].Where(use => !Is(use.User, Code.Pop) && !(use.Index == 0 && Fills(use.User)))
                                .Select(use => Is(use.User, Code.Stloc) ? use.User.Operand : null);
        }

        bool Fills(Instruction i) =>
            IsSetter(i) || Is(i, Code.Initobj) || (Is(i, Code.Call) && Callee(i).Name == ".ctor");

        bool IsSetter(Instruction i) =>
            Is(i, Code.Stfld) || (Callee(i)?.Name.StartsWith("set_") == true && Callee(i).HasThis && IsPlain(i));

        // Making the object or setting the property does nothing else, or else the object is an event.
        bool IsPlain(Instruction call) =>
            code.Own(Callee(call).DeclaringType) is TypeDefinition type && !UserCode.IsHidden(type) &&
            code.Targets(call).Count > 0 &&
            (events.Contains(type) || code.Reachable(code.Targets(call)).All(OnlyFills));

        bool OnlyFills(MethodDefinition method) =>
            method.Body.Instructions.All(
                i => Callee(i) is MethodReference callee
                    ? code.Targets(i).Count > 0 || callee.DeclaringType.FullName == "System.Object" ||
                      (Is(i, Code.Newobj) && callee.DeclaringType.Name == "List`1" && !callee.HasParameters)
                    : Is(i, Code.Stfld) ? ((FieldReference)i.Operand).DeclaringType.Name == method.DeclaringType.Name
                    : Is(i, Code.Ret, Code.Nop, Code.Initobj) || i.OpCode.Name.StartsWith("ld"));

        bool IsException(TypeReference type) =>
            code.Own(type) is TypeDefinition own ? own.BaseType != null && IsException(own.BaseType)
                                                 : type.Name.EndsWith("Exception");
    }
}
