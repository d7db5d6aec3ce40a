// SPDX-License-Identifier: Apache-2.0
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Text;
using Mono.Cecil;

namespace VTChain.Translator
{
    /// <summary>
    /// Generates Raw.Dispatch(method a0, reader a1, writer a2) from the [Contract] class, and adds its methods
    /// and storage to the interface.
    /// </summary>
    sealed class EntryPoint
    {
        readonly Linker linker;
        readonly StringBuilder code = new StringBuilder();

        public EntryPoint(Linker linker)
        {
            this.linker = linker;
        }

        TypeSystem System => linker.System;
        Schema Schema => linker.Schema;

        public string Dispatch()
        {
            if (linker.TestMode)
                DispatchPrograms();
            else
                DispatchContract();
            return code + "return 0;";
        }

        void Step(string statement) => code.Append(statement).Append("; if (pending) return 1;\n");

        JsonObject BeginMethod(string name)
        {
            code.Append($"if (same_string(a0, {linker.Data.Literal(name)})) {{\n");
            return Schema.Add("methods", name);
        }

        // Each Main becomes a method that is named after its file and returns what it printed.
        void DispatchPrograms()
        {
            Schema.ContractName = "Programs";
            foreach (MethodDefinition main in System.UserTypes.SelectMany(t => t.Methods)
                                                    .Where(m => m.IsStatic && m.Name == "Main"))
            {
                linker.Origin = System.Lines.Of(main);
                BeginMethod(Path.GetFileNameWithoutExtension(linker.Origin)).Add("returns", "string");
                ClosedMethod method = System.Method(System.Instance(main.DeclaringType), main);
                string arguments = main.HasParameters
                    ? $"new_array({linker.Allocate(method.Parameters[0])}, 4, 0)"
                    : "";
                string call = $"{linker.Reach(method).Name}({arguments})";
                Step(Awaited(method.Result, call).Call);
                Step(linker.Helper("Entry", "Settle") + "()");
                code.Append($"{linker.Helper("ConsoleMethods", "Finish")}(a2); return 1; }}\n");
            }
        }

        void DispatchContract()
        {
            var classes = System.UserTypes.Where(t => t.Has("Contract")).ToList();
            if (classes.Count != 1)
                throw new BuildException(
                    $"exactly one class must have the attribute [Contract], but {classes.Count} do",
                                         (classes.Count > 0 ? classes : System.UserTypes)
                                         .Select(System.Lines.Of).LastOrDefault(l => l != null));
            TypeDefinition definition = classes[0];
            linker.Origin = System.Lines.Of(definition);
            MethodDefinition constructor =
                definition.Methods.FirstOrDefault(m => m.Name == ".ctor" && !m.HasParameters);
            if (constructor == null || definition.IsAbstract || definition.HasGenericParameters)
                throw new BuildException($"{definition.Name} must not be static, abstract or generic, and needs a " +
                                         "constructor without parameters; put deployment code in Init");
            ClosedType contract = System.Instance(definition);
            Schema.ContractName = definition.Name;
            code.Append($"ref self = new_object({linker.Allocate(contract)}, {contract.ObjectSize});\n");
            foreach (Field field in contract.Fields)
                CreateStorage(field);
            Step($"{linker.Reach(System.Method(contract, constructor)).Name}(self)");

            // An initializer such as "= null!" has just overwritten the storage.
            foreach (Field field in contract.Fields.Where(f => IsStorage(f.Type)))
                code.Append($"AT(ref, self + {field.Offset}) = storage{field.Offset};\n");
            foreach (ClosedMethod method in PublicMethods(contract))
                DispatchMethod(method, contract);
            FindLostEffects(contract);
        }

        public static bool IsStorage(ClosedType type) =>
            type.Is("VTChain.StorageCell`1") || type.Is("VTChain.StorageMap`2");

        void CreateStorage(Field field)
        {
            ClosedType type = field.Type;
            linker.Origin = System.Lines.Of(field) ?? linker.Origin;
            if (!IsStorage(type))
            {
                if (!field.Definition.IsInitOnly)
                    throw new BuildException($"the field {field.Name} would lose its value after each call; " +
                                             "make it a StorageCell or a StorageMap, or else readonly");
                return;
            }
            string name = Metadata.CamelCase(field.Name);
            Schema.AddStorage(name, field);
            Step($"ref storage{field.Offset} = AT(ref, self + {field.Offset}) = " +
                 $"{linker.Reach(type.Method("Named")).Name}({linker.Data.Literal(name)})");
        }

        static bool IsView(ClosedMethod declared, ClosedType contract) =>
            declared.Definition.Has("View") || declared.ImplementationIn(contract).Definition.Has("View");

        void FindLostEffects(ClosedType contract)
        {
            var user = new UserCode(System);
            var methods = PublicMethods(contract).Select(m => m.ImplementationIn(contract).Definition);
            var flows = user.Reachable(methods).Select(m => new ValueFlow(m)).ToList();
            new DroppedObjects(linker, user, flows).Check();
        }

        // Notes how the fields that are not storage are before the method runs.
        void Watch(ClosedType contract)
        {
            code.Append("watching = 1;\n");
            foreach (Field field in contract.Fields.Where(f => Shapes.IsWatched(contract, f)))
            {
                string[] arguments = linker.Data.WatchArguments(contract, field, $"self + {field.Offset}");
                Step($"{linker.Helper("TransientField", "Use")}({string.Join(", ", arguments)})");
            }
        }

        // A method that returns a task is run to its end, and has the task's result.
        (ClosedType Result, string Call) Awaited(ClosedType type, string call)
        {
            string kind = new[] { "Task", "Task`1", "ValueTask", "ValueTask`1" }
                .FirstOrDefault(name => Platform.IsDotNet && type.Is("System.Threading.Tasks." + name));
            if (kind == null)
                return (type, call);
            ClosedMethod wait = System.Helper("Scheduler", "Await" + kind.Replace("`1", "Result"), type.Arguments);
            return (wait.Result,
                    $"({{ {type.Storage} task = {call}; if (pending) return 1; {linker.Reach(wait).Name}(task); }})");
        }

        // An override is reached through the method that it overrides. Those of object are not the contract's.
        IEnumerable<ClosedMethod> PublicMethods(ClosedType contract) =>
            contract.Lineage.Where(type => type.IsUsers).SelectMany(
                type => type.Definition.Methods
                            .Where(m => m.IsPublic && !m.IsSpecialName && (!m.IsVirtual || m.IsNewSlot))
                            .Select(m => System.Method(type, m, new ClosedType[0])));

        void DispatchMethod(ClosedMethod declared, ClosedType contract)
        {
            ClosedMethod method = declared.ImplementationIn(contract);
            MethodDefinition definition = method.Definition;
            linker.Origin = System.Lines.Of(definition) ?? linker.Origin;
            if (definition.HasGenericParameters || definition.Parameters.Any(p => p.ParameterType.IsByReference))
                throw new BuildException($"the public method {method.Name} cannot be generic or have ref or out " +
                                         "parameters; make it private");
            JsonObject entry = BeginMethod(Metadata.CamelCase(method.Name));
            entry.Add("params",
                      definition.Parameters.Select(p => ReadParameter(p, method)).ToList());
            var arguments = definition.Parameters.Select(p => "p" + p.Index);
            if (definition.HasThis)
                arguments = arguments.Prepend("self");
            if (!IsView(declared, contract))
                Watch(contract);
            var awaited = Awaited(method.Result, $"{linker.Reach(method).Name}({string.Join(", ", arguments)})");
            if (awaited.Result.IsVoid)
            {
                Step(awaited.Call);
            }
            else
            {
                Nullability nulls = Nullability.Of(definition.MethodReturnType, definition.ReturnType, definition);
                nulls = awaited.Result == method.Result ? nulls : nulls[0];
                entry.Add("returns", Schema.TypeName(awaited.Result, nulls.Or(definition.Has("MaybeNull"))));
                Step($"{awaited.Result.Storage} result = {awaited.Call}");
                Step($"{linker.Helper("Codec", "Write", awaited.Result)}(a2, result)");
            }
            Step($"{linker.Helper("Entry", "Settle")}(); if (pending) blame({linker.Data.Literal(linker.Origin)})");
            foreach (string flag in new[] { "View", "Payable", "Reentrant", "Internal" })
            {
                if (definition.Has(flag) || declared.Definition.Has(flag))
                    entry.Add(flag.ToLowerInvariant(), true);
            }
            code.Append("return 1; }\n");
        }

        JsonObject ReadParameter(ParameterDefinition parameter, ClosedMethod method)
        {
            ClosedType type = method.Close(parameter.ParameterType);
            Nullability nulls = Nullability.Of(parameter, parameter.ParameterType, method.Definition);
            string name = Schema.TypeName(type, nulls.Or(parameter.IsOptional || parameter.Has("MaybeNull")));
            string read = $"{linker.Helper("Codec", "Read", type)}(a1)";
            string fallback = parameter.IsOptional ? new AttributeWriter(linker).Default(parameter, type) : null;
            if (fallback != null)
                read = $"{linker.Helper("JsonReader", "SkipNull")}(a1) ? {fallback} : {read}";
            Step($"{type.Storage} p{parameter.Index} = {read}");
            return Schema.Named(Metadata.CamelCase(parameter.Name)).Add("type", name);
        }
    }
}
