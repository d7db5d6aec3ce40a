// SPDX-License-Identifier: Apache-2.0
using System.Collections.Generic;
using System.Linq;
using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;

namespace VTChain.Translator
{
    /// <summary>Tells which of the user's methods may run. It evaluates no conditions.</summary>
    sealed class UserCode
    {
        readonly ILookup<string, MethodDefinition> overrides;
        readonly Dictionary<Instruction, List<MethodDefinition>> targets =
            new Dictionary<Instruction, List<MethodDefinition>>();
        readonly TypeSystem system;

        public UserCode(TypeSystem system)
        {
            this.system = system;
            overrides = system.UserTypes.SelectMany(type => type.Methods).Where(m => m.IsVirtual)
                              .ToLookup(m => m.Name.Split('.').Last());
        }

        /// <summary>The compiler made the type, to hold the variables of a lambda, an iterator or a task.</summary>
        public static bool IsHidden(TypeReference type) => type.IsNested && type.Name[0] == '<';

        /// <summary>The definition of a type of the user's, or null.</summary>
        public TypeDefinition Own(TypeReference type) =>
            (type is TypeSpecification && !type.IsGenericInstance) || type.IsGenericParameter ? null
            : system.Users.Select(module => module.GetType(type.GetElementType().FullName))
                    .FirstOrDefault(found => found != null);

        /// <summary>The user's methods that an instruction calls, or makes a delegate or a state machine of.</summary>
        public List<MethodDefinition> Targets(Instruction instruction)
        {
            if (!targets.TryGetValue(instruction, out List<MethodDefinition> found))
                targets.Add(instruction, found = FindTargets(instruction).Where(m => m.HasCode()).Distinct().ToList());
            return found;
        }

        public List<MethodDefinition> Reachable(IEnumerable<MethodDefinition> roots) =>
            Closure(roots.Where(m => m.HasCode()), method =>
            {
                method.Body.SimplifyMacros();
                return method.Body.Instructions.SelectMany(Targets);
            });

        /// <summary>Everything that the steps lead to, with the starts, in the order in which it is found.</summary>
        public static List<T> Closure<T>(IEnumerable<T> starts, System.Func<T, IEnumerable<T>> step)
        {
            var seen = new HashSet<T>();
            var found = starts.Where(seen.Add).ToList();
            for (int i = 0; i < found.Count; i++)
                found.AddRange(step(found[i]).Where(seen.Add).ToList());
            return found;
        }

        public static Instruction[] Jumps(Instruction from) =>
            from.Operand as Instruction[] ?? (from.Operand is Instruction one ? new[] { one } : new Instruction[0]);

        public static bool FallsThrough(Instruction from) =>
            from.OpCode.FlowControl != FlowControl.Branch && from.OpCode.FlowControl != FlowControl.Return &&
            from.OpCode.FlowControl != FlowControl.Throw;

        IEnumerable<MethodDefinition> FindTargets(Instruction instruction)
        {
            var member = instruction.Operand as MemberReference;
            TypeDefinition owner = member?.DeclaringType == null ? null : Own(member.DeclaringType);
            if (owner == null)
                yield break;
            if (member is MethodReference reference)
            {
                MethodDefinition method = system.Definition(reference);
                yield return method;
                foreach (MethodDefinition other in overrides[method.Name].Where(m => method.IsVirtual))
                    yield return other;
            }
            bool starts = instruction.OpCode.Code == Code.Newobj || instruction.OpCode.Code == Code.Ldflda;
            if (starts && IsHidden(owner) && (member is MethodReference || member.Name.EndsWith("builder")))
            {
                foreach (MethodDefinition step in owner.Methods.Where(
                    m => m.Name == "MoveNext" && !m.Body.Instructions.Contains(instruction)))
                    yield return step;
            }
        }
    }
}
