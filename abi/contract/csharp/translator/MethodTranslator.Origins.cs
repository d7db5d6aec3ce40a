// SPDX-License-Identifier: Apache-2.0
using System.Collections.Generic;
using System.Linq;
using Mono.Cecil;
using Mono.Cecil.Cil;
using static VTChain.Translator.ValueFlow;

namespace VTChain.Translator
{
    // Tells runtime/Origins.cs when the user's code changes a part of a struct, or makes a new value in its place.
    sealed partial class MethodTranslator
    {
        ValueFlow valueFlow;

        void TranslateWithOrigins()
        {
            bool assigns = Is(current, Code.Stfld, Code.Stobj, Code.Initobj) || current.OpCode.Name.StartsWith("stind");

            // A getter may fill a cache.
            if (!method.Owner.IsUsers || System.StoredStructs.Count == 0 || method.Definition.IsGetter ||
                !(assigns || (ValueFlow.Callee(current) != null && !Callee.Name.StartsWith("get_"))))
            {
                TranslateInstruction();
                return;
            }
            valueFlow = valueFlow ?? new ValueFlow(method.Definition, System);
            Instruction[][] operands = valueFlow.Operands(current);
            int first = stack.Count - operands.Length;
            if (MakesNewValue(operands) is ClosedType made)
                Invoke(System.Helper("Origins", "Set", made), StableAt(first), Value.Of(0));
            var checks = operands.Take(assigns ? 1 : operands.Length)
                .SelectMany((sources, i) => StructsAround(sources).Select(s => Remember(s.Type, first + i, s.Offset)))
                .ToList();
            TranslateInstruction();
            checks.ForEach(Effect);
        }

        // A constructor may run on a variable that holds an older value, and "with" starts from a copy of one.
        ClosedType MakesNewValue(Instruction[][] operands)
        {
            bool isNew = (Is(current, Code.Call) && Callee.Name == ".ctor") ||
                         (operands.Length > 0 && valueFlow.IsWithExpression(current, valueFlow.Pointee(operands[0])));
            ClosedType type = isNew ? method.Close(((MemberReference)current.Operand).DeclaringType) : null;
            return type?.HasOrigin == true ? type : null;
        }

        // The structs of which the current instruction may change a part through an address, with its offset in each.
        IEnumerable<(ClosedType Type, int Offset)> StructsAround(Instruction[] address)
        {
            if (Is(current, Code.Stfld) && FieldOwner(current) is ClosedType target && target.HasOrigin)
                yield return (target, 0);
            int offset = 0;
            for (Instruction step = valueFlow.FieldAddress(address); step != null && FieldOwner(step).IsValueType;
                 step = valueFlow.FieldAddress(valueFlow.Operands(step)[0]))
            {
                offset += FieldOwner(step).Field(((FieldReference)step.Operand).Name).Offset;
                if (FieldOwner(step).HasOrigin)
                    yield return (FieldOwner(step), offset);
            }
        }

        ClosedType FieldOwner(Instruction access) => method.Close(((FieldReference)access.Operand).DeclaringType);

        Value StableAt(int depth) => stack[depth] = stack[depth].IsStable ? stack[depth] : Evaluate(stack[depth]);

        // Copies a struct, and returns the statement that reports it if it has changed since.
        string Remember(ClosedType type, int depth, int offset)
        {
            string start = $"{StableAt(depth).As("ref")} - {offset}";
            string old = Evaluate(new Value(type.Storage, $"AT({type.Storage}, {start})")).Text;
            string number = $"{old}.words[{type.Size / 4 - 1}]";
            return $"if ({number} && words_differ({old}.words, (u32 *)({start}), {type.Size / 4})) " +
                   $"{linker.Helper("Origins", "Changed")}({number});";
        }
    }
}
