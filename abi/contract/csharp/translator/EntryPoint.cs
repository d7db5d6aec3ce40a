// SPDX-License-Identifier: Apache-2.0
using System;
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
            foreach (MethodDefinition main in System.User.GetTypes().SelectMany(t => t.Methods)
                                                    .Where(m => m.IsStatic && m.Name == "Main"))
            {
                linker.Origin = System.Lines.Of(main);
                BeginMethod(Path.GetFileNameWithoutExtension(linker.Origin)).Add("returns", "string");
                ClosedMethod method = System.Method(System.Instance(main.DeclaringType), main);
                string arguments = main.HasParameters
                    ? $"new_array({linker.Allocate(method.Parameters[0])}, 4, 0)"
                    : "";
                Step($"{linker.Reach(method).Name}({arguments})");
                code.Append($"{linker.Helper("ConsoleMethods", "Finish")}(a2); return 1; }}\n");
            }
        }

        void DispatchContract()
        {
            var classes = System.User.GetTypes().Where(t => t.Has("Contract")).ToList();
            if (classes.Count != 1)
                throw new BuildException(
                    $"exactly one class must have the attribute [Contract], but {classes.Count} do",
                                         (classes.Count > 0 ? classes : System.User.GetTypes())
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
            foreach (ClosedMethod method in PublicMethods(contract))
                DispatchMethod(method, method.ImplementationIn(contract));
        }

        static bool IsStorage(ClosedType type) => type.Is("VTChain.StorageCell`1") || type.Is("VTChain.StorageMap`2");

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
            string name = Metadata.CamelCase(field.Name), slot = $"AT(ref, self + {field.Offset})";
            Schema.AddStorage(name, type.Arguments.Length == 2 ? type.Arguments[0] : null, type.Arguments.Last());
            Step($"{linker.Reach(type.Method(".ctor")).Name}({slot} = " +
                 $"new_object({linker.Allocate(type)}, {type.ObjectSize}), {linker.Data.Literal(name)})");
        }

        // An override is reached through the method that it overrides. Those of object are not the contract's.
        IEnumerable<ClosedMethod> PublicMethods(ClosedType contract) =>
            contract.Lineage.Where(type => type.IsUsers).SelectMany(
                type => type.Definition.Methods
                            .Where(m => m.IsPublic && !m.IsSpecialName && (!m.IsVirtual || m.IsNewSlot))
                            .Select(m => System.Method(type, m, new ClosedType[0])));

        void DispatchMethod(ClosedMethod declared, ClosedMethod method)
        {
            MethodDefinition definition = method.Definition;
            linker.Origin = System.Lines.Of(definition) ?? linker.Origin;
            if (definition.HasGenericParameters || definition.Parameters.Any(p => p.ParameterType.IsByReference))
                throw new BuildException($"the public method {method.Name} cannot be generic or have ref or out " +
                                         "parameters; make it private");
            JsonObject entry = BeginMethod(Metadata.CamelCase(method.Name));
            entry.Add("params",
                      definition.Parameters.Select(p => ReadParameter(p, method.Close(p.ParameterType))).ToList());
            var arguments = definition.Parameters.Select(p => "p" + p.Index);
            if (definition.HasThis)
                arguments = arguments.Prepend("self");
            string call = $"{linker.Reach(method).Name}({string.Join(", ", arguments)})";
            if (method.Result.IsVoid)
            {
                Step(call);
            }
            else
            {
                entry.Add("returns", Schema.TypeName(method.Result, definition.Has("MaybeNull")));
                Step($"{method.Result.Storage} result = {call}");
                Step($"{linker.Helper("Codec", "Write", method.Result)}(a2, result)");
            }
            foreach (string flag in new[] { "View", "Payable", "Reentrant", "Internal" })
            {
                if (definition.Has(flag) || declared.Definition.Has(flag))
                    entry.Add(flag.ToLowerInvariant(), true);
            }
            code.Append("return 1; }\n");
        }

        JsonObject ReadParameter(ParameterDefinition parameter, ClosedType type)
        {
            string name = Schema.TypeName(type, parameter.IsOptional || parameter.Has("MaybeNull"));
            string read = $"{linker.Helper("Codec", "Read", type)}(a1)";
            string fallback = parameter.IsOptional ? DefaultValue(parameter, type) : null;
            if (fallback != null)
                read = $"{linker.Helper("JsonReader", "SkipNull")}(a1) ? {fallback} : {read}";
            Step($"{type.Storage} p{parameter.Index} = {read}");
            return Schema.Named(Metadata.CamelCase(parameter.Name)).Add("type", name);
        }

        string DefaultValue(ParameterDefinition parameter, ClosedType type)
        {
            CustomAttribute number = parameter.Attribute("System.Runtime.CompilerServices.DecimalConstantAttribute");
            if (number == null && parameter.Constant == null)
                return $"({type.Storage}){{0}}";
            if (type.IsNullable)
            {
                string wrap = linker.Helper("Structs", "Wrap", type.Arguments);
                return $"{wrap}({DefaultValue(parameter, type.Arguments[0])})";
            }
            if (parameter.Constant is string text)
                return linker.Data.Literal(text);
            if (number == null)
                return $"({type.Storage}){Convert.ToDecimal(parameter.Constant)}ull";

            // The attribute has scale, sign, high, middle and low. A decimal has flags, high, low and middle.
            long[] parts = number.ConstructorArguments.Select(a => Convert.ToInt64(a.Value)).ToArray();
            long flags = parts[0] << 16 | (parts[1] == 0 ? 0 : 1L << 31);
            return "(" + type.Storage + "){{" + string.Join(", ", flags, parts[2], parts[4], parts[3]) + "}}";
        }
    }
}
