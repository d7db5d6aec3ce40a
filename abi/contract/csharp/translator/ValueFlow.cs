// SPDX-License-Identifier: Apache-2.0
using System.Collections.Generic;
using System.Linq;
using Mono.Cecil;
using Mono.Cecil.Cil;

namespace VTChain.Translator
{
    /// <summary>Tells for each instruction of a method which instructions pushed its operands.</summary>
    sealed class ValueFlow
    {
        readonly Dictionary<Instruction, Instruction[][]> operands = new Dictionary<Instruction, Instruction[][]>();

        public ValueFlow(MethodDefinition method)
        {
            Method = method;
            var entries = method.Body.ExceptionHandlers
                .Where(h => h.HandlerType == ExceptionHandlerType.Catch || h.FilterStart != null)
                .SelectMany(h => new[] { h.HandlerStart, h.FilterStart }).Where(start => start != null)
                .ToDictionary(start => start, start => new List<Instruction[]> { new Instruction[0] });
            var stack = new List<Instruction[]>();
            foreach (Instruction instruction in Instructions)
            {
                if (entries.TryGetValue(instruction, out List<Instruction[]> entry))
                    stack = Merge(entry, stack);
                Run(instruction, stack);
                foreach (Instruction target in UserCode.Jumps(instruction))
                    entries[target] = Merge(stack, entries.TryGetValue(target, out entry) ? entry : stack);
                if (!UserCode.FallsThrough(instruction))
                    stack.Clear();
            }
        }

        public MethodDefinition Method { get; }
        public IEnumerable<Instruction> Instructions => Method.Body.Instructions;

        /// <summary>For each operand, the instructions that may have pushed it. "dup" is looked through.</summary>
        public Instruction[][] Operands(Instruction instruction) => operands[instruction];

        public static bool Is(Instruction instruction, params Code[] codes) => codes.Contains(instruction.OpCode.Code);
        public static bool Stores(Instruction i) => Is(i, Code.Stloc, Code.Starg, Code.Stfld);

        public static MethodReference Callee(Instruction i) =>
            Is(i, Code.Call, Code.Callvirt, Code.Newobj) ? (MethodReference)i.Operand : null;

        /// <summary>The local that holds what an address points to, or null.</summary>
        public object Pointee(Instruction[] address) =>
            address.Length != 1 ? null
            : Is(address[0], Code.Ldflda) ? Pointee(Operands(address[0])[0])
            : Is(address[0], Code.Ldloca) ? address[0].Operand : null;

        static List<Instruction[]> Merge(List<Instruction[]> stack, List<Instruction[]> other) =>
            stack.Select((sources, i) => i < other.Count ? sources.Union(other[i]).ToArray() : sources).ToList();

        void Run(Instruction instruction, List<Instruction[]> stack)
        {
            if (Is(instruction, Code.Dup))
            {
                operands[instruction] = new Instruction[0][];
                stack.Add(stack.Last());
                return;
            }
            var call = instruction.OpCode.FlowControl == FlowControl.Call ? instruction.Operand as IMethodSignature
                                                                          : null;
            StackBehaviour pop = instruction.OpCode.StackBehaviourPop;
            int count = call != null ? call.Parameters.Count + (call.HasThis && !Is(instruction, Code.Newobj) ? 1 : 0)
                      : pop == StackBehaviour.Pop0 ? 0
                      : pop == StackBehaviour.Varpop || pop == StackBehaviour.PopAll ? stack.Count
                      : pop.ToString().Split('_').Length;
            count += Is(instruction, Code.Calli) ? 1 : 0;
            operands[instruction] = stack.Skip(stack.Count - count).ToArray();
            stack.RemoveRange(stack.Count - count, count);
            if (call == null ? instruction.OpCode.StackBehaviourPush != StackBehaviour.Push0
                             : Is(instruction, Code.Newobj) || !IsVoid(call.ReturnType))
                stack.Add(new[] { instruction });
        }

        static bool IsVoid(TypeReference type) =>
            ((type as IModifierType)?.ElementType ?? type).MetadataType == MetadataType.Void;
    }
}
