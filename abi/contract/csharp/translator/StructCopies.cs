// SPDX-License-Identifier: Apache-2.0
using System.Collections.Generic;
using System.Linq;
using Mono.Cecil;
using Mono.Cecil.Cil;
using static VTChain.Translator.ValueFlow;

namespace VTChain.Translator
{
    /// <summary>
    /// Finds changes to structs from storage that may not be stored, before any call runs. It compares no keys, which
    /// runtime/Origins.cs does. A change counts as stored if the variable is then read and storage that can
    /// hold its type is then written, or if a key of such storage is removed. ChangePaths demands that of every path.
    /// </summary>
    sealed class StructCopies
    {
        readonly Linker linker;
        readonly UserCode code;
        readonly List<ValueFlow> flows;
        readonly Dictionary<MethodDefinition, ValueFlow> flowOf;
        readonly HashSet<MethodDefinition> entries;
        readonly ILookup<MethodDefinition, (MethodDefinition Method, Instruction Call)> callers;

        // The variables, methods and instructions whose values may come from storage.
        readonly HashSet<object> copies = new HashSet<object>();

        // The parameters, "this" among them, through which a method changes its caller's variable.
        readonly HashSet<object> changed = new HashSet<object>();

        /// <summary><paramref name="flows"/> are all that may run from the entries, which are no views.</summary>
        public StructCopies(Linker linker, UserCode code, List<ValueFlow> flows, IEnumerable<MethodDefinition> entries)
        {
            this.linker = linker;
            this.code = code;
            this.flows = flows;
            this.entries = new HashSet<MethodDefinition>(entries);
            flowOf = flows.ToDictionary(flow => flow.Method);
            callers = (from flow in flows
                       from call in flow.Instructions
                       from target in code.Targets(call)
                       select (Target: target, Site: (flow.Method, call))).ToLookup(c => c.Target, c => c.Site);
        }

        public void Check()
        {
            var storage = flows.SelectMany(flow => flow.Instructions).Select(StoredType).Where(type => type != null);
            var stored = new HashSet<string>(storage.SelectMany(Contents).Select(type => type.FullName));
            for (int known = -1; known != copies.Count + changed.Count;)
            {
                known = copies.Count + changed.Count;
                foreach (ValueFlow flow in flows)
                {
                    foreach (Instruction instruction in flow.Instructions)
                        Follow(flow, instruction);
                }
            }
            foreach (ValueFlow flow in flows)
            {
                foreach (Instruction change in flow.Instructions)
                {
                    foreach (object variable in Changed(flow, change).Where(copies.Contains))
                    {
                        if (IsStruct(variable) && stored.Contains(TypeOf(variable).FullName) &&
                            !flow.IsWithExpression(change, variable))
                            Judge(flow, change, variable);
                    }
                }
            }
        }

        public ValueFlow Flow(MethodDefinition method) => flowOf[method];
        public bool IsEntry(MethodDefinition method) => entries.Contains(method);

        /// <summary>An async method names its builder several times, but starts its state machine once.</summary>
        public IEnumerable<(MethodDefinition Method, Instruction Call)> Callers(MethodDefinition method) =>
            callers[method].Where(site => !Is(site.Call, Code.Ldflda))
                           .Concat(callers[method].Where(site => Is(site.Call, Code.Ldflda)).Reverse().Take(1));

        /// <summary>The methods of which delegates are made, and which may write storage that holds the type.</summary>
        public IEnumerable<MethodDefinition> WritingDelegates(string type) =>
            callers.Where(sites => sites.Any(site => Is(site.Call, Code.Ldftn, Code.Ldvirtftn)) &&
                                   Writes(sites.Key.Body.Instructions, type, "set_")).Select(sites => sites.Key);

        /// <summary>The changes that a called method makes to a variable whose address it receives.</summary>
        public IEnumerable<(ValueFlow Flow, Instruction Change, object Variable)> ChangesInside(
            ValueFlow flow, Instruction call, object variable) =>
            from target in code.Targets(call).Where(target => Callee(call) != null)
            from index in Enumerable.Range(0, flow.Operands(call).Length)
            where flow.Pointee(flow.Operands(call)[index]) == variable
            let parameter = (object)Parameter(target, call, index)
            from change in target.Body.Instructions
            where Changed(Flow(target), change).Contains(parameter)
            select (Flow(target), change, parameter);

        /// <summary>The instruction calls one of these methods of storage that can hold the type.</summary>
        public bool IsWrite(Instruction instruction, string type, params string[] methods) =>
            StoredType(instruction) is TypeReference value && methods.Any(Callee(instruction).Name.StartsWith) &&
            Contents(value).Any(part => part.IsGenericParameter || part.FullName == type);

        bool IsStruct(object variable) =>
            !(variable is ParameterDefinition parameter && IsAddress(parameter)) &&
            (code.Own(TypeOf(variable))?.IsValueType ?? TypeOf(variable).Name.StartsWith("ValueTuple`"));

        // The type of the values, if the instruction calls a method of a cell, a map or a query.
        static TypeReference StoredType(Instruction instruction) =>
            Callee(instruction)?.DeclaringType is GenericInstanceType type && type.Namespace == "VTChain" &&
            type.Name.StartsWith("Storage") ? type.GenericArguments.Last() : null;

        // A type and all that its values hold.
        IEnumerable<TypeReference> Contents(TypeReference type) => UserCode.Closure(new[] { type }, Parts);

        IEnumerable<TypeReference> Parts(TypeReference type)
        {
            TypeDefinition own = code.Own(type);
            var parts = own?.Fields.Where(field => !field.IsStatic).Select(field => field.FieldType)
                           .Append(own.BaseType).Where(part => part != null) ?? new TypeReference[0];
            return type is GenericInstanceType generic ? parts.Concat(generic.GenericArguments)
                 : type is ArrayType array ? new[] { array.ElementType } : parts;
        }

        void Follow(ValueFlow flow, Instruction instruction)
        {
            changed.UnionWith(Changed(flow, instruction).OfType<ParameterDefinition>().Where(IsAddress));
            Instruction[][] operands = flow.Operands(instruction);
            bool[] isCopy = operands.Select(sources => sources.Any(copies.Contains)).ToArray();
            object variable = flow.Variable(instruction);
            if (Stores(instruction) || Is(instruction, Code.Ret))
            {
                if (isCopy.LastOrDefault() && (variable != null || Is(instruction, Code.Ret)))
                    copies.Add(variable ?? flow.Method);
            }
            else if (Callee(instruction) != null)
            {
                FollowCall(flow, instruction, isCopy);
            }
            else if (variable != null ? copies.Contains(variable) : isCopy.FirstOrDefault())
            {
                copies.Add(instruction);
            }
        }

        // What a library makes of a copy is a copy too: its result, its "out" arguments, and what it gives a lambda.
        void FollowCall(ValueFlow flow, Instruction call, bool[] isCopy)
        {
            List<MethodDefinition> targets = code.Targets(call);
            Instruction[][] operands = flow.Operands(call);
            bool givesCopies = targets.Count == 0 && (StoredType(call) != null || isCopy.Any(copy => copy));
            if (givesCopies || targets.Any(copies.Contains))
                copies.Add(call);
            for (int i = 0; i < operands.Length; i++)
            {
                var parameters = targets.Select(target => Parameter(target, call, i)).Where(p => p != null).ToList();
                if (isCopy[i])
                    copies.UnionWith(parameters);
                if (IsOut(call, i) && flow.Pointee(operands[i]) is object variable &&
                    (givesCopies || parameters.Any(copies.Contains)))
                    copies.Add(variable);
                if (givesCopies)
                    copies.UnionWith(Lambdas(flow, operands[i]).SelectMany(lambda => lambda.Parameters));
            }
        }

        IEnumerable<MethodDefinition> Lambdas(ValueFlow flow, Instruction[] sources) =>
            sources.Where(source => Is(source, Code.Newobj)).SelectMany(flow.Operands).SelectMany(inner => inner)
                   .Where(inner => Is(inner, Code.Ldftn)).SelectMany(code.Targets);

        // A reference does not say whether it is "out" or "ref".
        static bool IsOut(Instruction call, int operand)
        {
            MethodReference callee = Callee(call);
            int index = operand - (callee.HasThis && !Is(call, Code.Newobj) ? 1 : 0);
            return index >= 0 && callee.Parameters[index].ParameterType.IsByReference;
        }

        // The variables of which the instruction changes a part. A getter may fill a cache.
        IEnumerable<object> Changed(ValueFlow flow, Instruction instruction)
        {
            Instruction[][] operands = flow.Operands(instruction);
            IEnumerable<Instruction[]> addresses;
            if (Is(instruction, Code.Stfld))
                addresses = operands.Take(flow.Variable(instruction) == null ? 1 : 0);
            else if (Is(instruction, Code.Stobj, Code.Initobj) || instruction.OpCode.Name.StartsWith("stind") ||
                     (Is(instruction, Code.Call) && Callee(instruction).Name == ".ctor"))
                addresses = operands.Take(1).Where(address => !IsWhole(flow, address));
            else
                addresses = operands.Where((address, i) => Callee(instruction) != null && code.Targets(instruction).Any(
                    target => !target.IsGetter && changed.Contains(Parameter(target, instruction, i))));
            return addresses.Select(flow.Pointee).Where(variable => variable != null);
        }

        static bool IsWhole(ValueFlow flow, Instruction[] address) =>
            address.All(source => !Is(source, Code.Ldarg) && flow.Variable(source) != null);

        void Judge(ValueFlow flow, Instruction change, object variable)
        {
            string type = TypeOf(variable).FullName;
            var named = flow.Instructions.Where(i => flow.Variable(i) == variable).ToList();
            var overwrites = named.Where(Stores).Concat(flow.Instructions.Where(
                i => Callee(i)?.Name == "TryGetValue" && flow.Pointee(flow.Operands(i).Last()) == variable)).ToList();
            var outputs = overwrites.Where(i => !Stores(i)).SelectMany(i => flow.Operands(i).Last());
            var reads = UserCode.After(flow.Method, change, overwrites).Intersect(named).Except(overwrites)
                                .Except(outputs).ToList();

            // Other methods and references may read the variable, and "b = ++a.B" uses the change at once.
            bool isShared = variable is FieldDefinition || flow.Instructions.Any(
                i => Is(i, Code.Stloc) && flow.Pointee(flow.Operands(i)[0]) == variable);
            if (isShared || !(flow.StartsStatement(change.Next) || Is(change.Next, Code.Pop, Code.Br, Code.Leave) ||
                              (Is(change.Next, Code.Ret) && flow.Operands(change.Next).Length == 0)))
                reads.Add(change);
            string place = linker.System.Lines.Near(flow.Method, change);
            string text = $"UnstoredChange: this changes a copy of a stored {TypeOf(variable).Name.Split('`')[0]}, ";
            if (!Writes(new[] { change }, type, "set_") &&
                !Writes(Later(flow.Method, new[] { change }), type, "Remove", "Clear") &&
                !Writes(Later(flow.Method, reads), type, "set_"))
            {
                linker.ReportLoss(place, text + "which is never stored; assign it back, or make a new value instead");
                return;
            }
            var paths = new ChangePaths(this, code, type, reads.Except(Inspections(flow)), overwrites);
            if (paths.CanBeLost(flow, change, variable, reads.Contains(change)))
            {
                linker.ReportLoss(place, text + "which is stored on some paths only; assign it back on every path " +
                                         "that does not throw, or change it only after deciding to store it");
            }
        }

        // What only serves to compute a condition, and so takes no value to storage.
        static IEnumerable<Instruction> Inspections(ValueFlow flow) =>
            flow.Instructions.Where(i => i.OpCode.FlowControl == FlowControl.Cond_Branch)
                .Select(i => Sources(flow, i).ToList())
                .Where(sources => sources.Select(Callee).All(
                    callee => callee == null || callee.Name.StartsWith("get_") || callee.Name.StartsWith("op_")))
                .SelectMany(sources => sources);

        static IEnumerable<Instruction> Sources(ValueFlow flow, Instruction instruction) =>
            UserCode.Closure(flow.Operands(instruction).SelectMany(sources => sources),
                             source => flow.Operands(source).SelectMany(sources => sources));

        // What may run after one of the instructions, in their method and after it has returned.
        IEnumerable<Instruction> Later(MethodDefinition method, IEnumerable<Instruction> starts) =>
            UserCode.Closure(starts.Select(start => (Method: method, Call: start)), site => callers[site.Method])
                    .SelectMany(site => UserCode.After(site.Method, site.Call));

        // A delegate may be any method.
        bool Writes(IEnumerable<Instruction> instructions, string type, params string[] methods)
        {
            var direct = instructions.ToList();
            return direct.Concat(code.Reachable(direct.SelectMany(code.Targets)).SelectMany(m => m.Body.Instructions))
                .Any(i => IsWrite(i, type, methods) || (Callee(i)?.Name == "Invoke" && methods.Contains("set_")));
        }
    }
}
