// SPDX-License-Identifier: Apache-2.0
using System.Linq;
using Mono.Cecil;
using Mono.Cecil.Cil;

namespace VTChain.Translator
{
    // Tells the runtime what it needs to notice lost changes, and refuses sequences that never run.
    sealed partial class MethodTranslator
    {
        void PrepareUserCall(ClosedMethod callee)
        {
            if (current.Next.OpCode.Code == Code.Pop && IsLazy(callee))
                linker.ReportLoss(linker.Origin, $"the result of {callee.Name} is never enumerated, so its code " +
                                                 "would not run; use foreach or ToList()");

            // A change that cannot be stored is reported with the line that read or stored it.
            if (Location != null && callee.Definition.Module == System.Sdk &&
                callee.Owner.Arguments.LastOrDefault() is ClosedType value && linker.Changes.IsHeld(value))
                Effect($"reading_at = {Data.Literal(Location)};");
        }

        // Roslyn marks an iterator with an attribute. With mcs, it makes an object with a telling name.
        static bool IsLazy(ClosedMethod callee) =>
            (callee.Owner.IsUsers && callee.Definition.HasCode() && callee.Definition.Body.Instructions.Any(
                i => (i.Operand as MethodReference)?.DeclaringType.Name.Contains("c__Iterator") == true)) ||
            callee.Definition.Attribute("System.Runtime.CompilerServices.IteratorStateMachineAttribute") != null ||
            callee.Definition.Attribute("System.Runtime.CompilerServices.AsyncIteratorStateMachineAttribute") != null ||
            (callee.Owner.Is("System.Linq.Enumerable") &&
             callee.Definition.ReturnType.Name.EndsWith("Enumerable`1", global::System.StringComparison.Ordinal));

        ClosedMethod ForLazy(ClosedMethod callee) =>
            callee.Name == "get_Value" && callee.Owner.Is("System.Lazy`1") && Constraint == null &&
            !method.Owner.IsFramework
                ? System.Helper("TransientField", "ValueOf", callee.Owner.Arguments)
                : callee;

        void WatchStatic(FieldReference reference, bool atReturn = false)
        {
            ClosedType owner = method.Close(reference.DeclaringType);
            FieldDefinition definition = System.Definition(reference);
            var field = new Field { Definition = definition, Type = owner.Close(definition.FieldType) };
            if ((method.Name == ".cctor" && owner == method.Owner) || !Shapes.IsWatched(owner, field))
                return;
            if (!atReturn && LazyField()?.FullName == reference.FullName)
            {
                if (mnemonic[0] == "stsfld")
                    Invoke(System.Helper("TransientField", "Initialize"),
                           new Value("ref", Data.WatchState(owner, field)));
                return;
            }
            Invoke(System.Helper("TransientField", "Use"),
                   Data.WatchArguments(owner, field, "(ref)&" + Data.StaticField(owner, definition))
                       .Select(text => new Value("ref", $"({text})")).ToArray());
        }

        // The static field that this method fills when it is null, as in "static Rates All => all ??= Load();".
        FieldReference LazyField()
        {
            if (!method.Owner.IsUsers || method.Definition.HasParameters || !method.Result.IsReference)
                return null;
            var tested = body.Instructions.Where(i => i.OpCode.Code == Code.Ldsfld && IsNullTest(i.Next))
                             .Select(i => (FieldReference)i.Operand);
            return tested.FirstOrDefault(
                field => method.Close(field.DeclaringType) == method.Owner &&
                         method.Owner.Close(field.FieldType).IsAssignableTo(method.Result) &&
                         body.Instructions.Any(i => i.OpCode.Code == Code.Stsfld &&
                                                    ((FieldReference)i.Operand).FullName == field.FullName));
        }

        static bool IsNullTest(Instruction next) =>
            next.OpCode.Code == Code.Dup ? IsNullTest(next.Next)
            : next.OpCode.Code == Code.Brtrue || next.OpCode.Code == Code.Brfalse || next.OpCode.Code == Code.Ldnull;
    }
}
