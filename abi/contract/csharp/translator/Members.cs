// SPDX-License-Identifier: Apache-2.0
using System.Collections.Generic;
using System.Linq;
using Mono.Cecil;

namespace VTChain.Translator
{
    /// <summary>
    /// Generates Raw.Describe, which tells a visitor about a type's public properties, fields, constructor and
    /// attributes. Only what the visitor has a method for is generated. See runtime/dotnet/Reflection.cs.
    /// </summary>
    sealed class Members
    {
        // As in the enum MemberFlags of the runtime.
        const int IsStatic = 1, CanGet = 2, CanSet = 4, IsLiteral = 8, HasSetter = 16;

        readonly Dictionary<Function, Dictionary<ClosedType, string>> switches =
            new Dictionary<Function, Dictionary<ClosedType, string>>();
        readonly Linker linker;
        readonly AttributeWriter attributes;

        public Members(Linker linker)
        {
            this.linker = linker;
            attributes = new AttributeWriter(linker);
        }

        TypeSystem System => linker.System;

        /// <summary>Gives a body that DescribeNewTypes replaces.</summary>
        public string DescribeById(Function function)
        {
            switches.Add(function, new Dictionary<ClosedType, string>());
            return "return 0;";
        }

        /// <summary>Adds the types that have appeared to each DescribeById. Returns whether that made work.</summary>
        public bool DescribeNewTypes()
        {
            foreach (var entry in switches)
            {
                ClosedType visitor = entry.Key.Method.Arguments[0];
                foreach (ClosedType type in linker.Data.Types.Where(IsDescribed).Except(entry.Value.Keys).ToList())
                    entry.Value.Add(type, linker.Helper("Raw", "Describe", type, visitor));
                var cases = entry.Value.Select(c => $"case {linker.Data.Id(c.Key)}: {c.Value}(a1); return 1;\n");
                entry.Key.Define($"switch (a0) {{\n{string.Concat(cases)}}}\nreturn 0;");
            }
            return linker.HasWork;
        }

        public string Describe(ClosedType type, ClosedType visitor)
        {
            var wanted = new HashSet<string>(visitor.Definition.Methods.Select(m => m.Name));
            var lineage = type.Lineage.TakeWhile(t => t == type || !t.Is("System.Object")).ToList();
            var calls = new List<string>();
            if (wanted.Contains("Type"))
                calls.Add(Call(visitor.Method("Type"), attributes.Of(lineage.Select(t => t.Definition)),
                               Converter(type.Definition)));
            if (wanted.Contains("Property"))
                calls.AddRange(lineage.SelectMany(t => t.Definition.Properties, (t, p) => (Owner: t, Property: p))
                                      .Where(p => !p.Property.HasParameters).GroupBy(p => p.Property.Name)
                                      .Where(same => IsVisible(same.First().Property))
                                      .Select(same => Property(visitor, same.ToList())));
            if (wanted.Contains("Field"))
                calls.AddRange(lineage.SelectMany(
                    t => t.Definition.Fields.Where(f => (f.IsPublic || IsIncluded(f)) && (t == type || !f.IsStatic))
                                            .Select(f => Field(visitor, t, f))));
            if (wanted.Contains("Constructor"))
                calls.AddRange(Constructor(visitor, type));
            if (wanted.Contains("Derived"))
                calls.AddRange(type.Definition.CustomAttributes
                                   .Where(a => a.AttributeType.Name == "JsonDerivedTypeAttribute")
                                   .Select(a => Call(visitor.Method("Derived", attributes.TypeIn(a)))));
            return string.Concat(calls);
        }

        bool IsDescribed(ClosedType type) =>
            type.Definition != null && !type.IsOpen && !type.IsDelegate && (!type.IsFramework || type.IsEnum) &&
            (type.Name[0] != '<' || type.Name.Contains("AnonymousType"));

        static bool IsIncluded(ICustomAttributeProvider member) =>
            member.Attribute("System.Text.Json.Serialization.JsonIncludeAttribute") != null;

        static bool IsVisible(PropertyDefinition property) =>
            property.GetMethod?.IsPublic == true || property.SetMethod?.IsPublic == true || IsIncluded(property);

        string Call(ClosedMethod method, params object[] arguments) =>
            $"{linker.Reach(method).Name}({string.Join(", ", arguments.Prepend("a0"))}); if (pending) return;\n";

        // The address of a new function that has the signature of a method of the class Accessors.
        string Thunk(string signature, string body, params ClosedType[] arguments)
        {
            Function function = linker.NewFunction(System.Helper("Accessors", signature, arguments));
            function.Define(body);
            return "(u32)" + function.Name;
        }

        string Converter(ICustomAttributeProvider member)
        {
            CustomAttribute attribute = member.Attribute("System.Text.Json.Serialization.JsonConverterAttribute");
            return attribute == null ? "0" : "(u32)" + linker.Helper("Raw", "Construct", attributes.TypeIn(attribute));
        }

        // The declarations of one property, from the most derived class on.
        string Property(ClosedType visitor, List<(ClosedType Owner, PropertyDefinition Property)> declarations)
        {
            PropertyDefinition property = declarations[0].Property;
            ClosedType owner = declarations[0].Owner, type = owner.Close(property.PropertyType);
            if (type.IsPointer ||
                type.Definition?.Attribute("System.Runtime.CompilerServices.IsByRefLikeAttribute") != null)
                return "";
            MethodDefinition get = property.GetMethod, set = property.SetMethod;
            int flags = ((get ?? set).IsStatic ? IsStatic : 0) | (get?.IsPublic == true ? CanGet : 0) |
                        (set?.IsPublic == true ? CanSet : 0) | (set != null ? HasSetter : 0);
            return Call(visitor.Method("Property", type), linker.Data.Literal(property.Name),
                        linker.Data.TypeObject(owner), flags,
                        get == null ? "0" : Thunk("Get", $"return {Invoke(owner, get)};", type),
                        set == null ? "0" : Thunk("Set", $"{Invoke(owner, set, "a1")};", type),
                        attributes.Of(declarations.Select(d => d.Property)), Converter(property));
        }

        string Invoke(ClosedType owner, MethodDefinition accessor, params string[] arguments)
        {
            ClosedMethod method = System.Method(owner, accessor);
            bool isVirtual = accessor.IsVirtual && accessor.HasThis && !owner.IsValueType;
            Function target = isVirtual ? linker.ReachVirtual(method) : linker.Reach(method);
            var all = accessor.IsStatic ? arguments : arguments.Prepend(Self(owner));
            return $"{target.Name}({string.Join(", ", all)})";
        }

        static string Self(ClosedType owner) => owner.IsValueType ? "UNBOX(a0)" : "a0";

        string Field(ClosedType visitor, ClosedType owner, FieldDefinition field)
        {
            ClosedType type = owner.Close(field.FieldType);
            string place = field.IsLiteral ? attributes.Constant(type, field.Constant)
                         : field.IsStatic ? linker.Data.StaticField(owner, field)
                         : $"AT({type.Storage}, {Self(owner)} + {owner.Field(field.Name).Offset})";
            Function initializer = field.IsStatic && !field.IsLiteral ? linker.Initializer(owner) : null;
            string start = initializer == null ? "" : initializer.Name + "(); ";
            bool canSet = !field.IsLiteral && !field.IsInitOnly;
            int flags = (field.IsStatic ? IsStatic : 0) | (field.IsLiteral ? IsLiteral : 0) | (canSet ? HasSetter : 0) |
                        (field.IsPublic ? CanGet | CanSet : 0);
            return Call(visitor.Method("Field", type), linker.Data.Literal(field.Name),
                        linker.Data.TypeObject(owner), flags, Thunk("Get", $"{start}return {place};", type),
                        canSet ? Thunk("Set", $"{start}{place} = a1;", type) : "0",
                        attributes.Of(new[] { field }), Converter(field));
        }

        // The constructor that System.Text.Json chooses.
        IEnumerable<string> Constructor(ClosedType visitor, ClosedType type)
        {
            var all = type.Definition.Methods.Where(m => m.Name == ".ctor").ToList();
            var visible = all.Where(m => m.IsPublic).ToList();
            MethodDefinition chosen =
                all.Find(m => m.Attribute("System.Text.Json.Serialization.JsonConstructorAttribute") != null) ??
                visible.Find(m => !m.HasParameters) ?? (visible.Count == 1 && !type.IsValueType ? visible[0] : null);
            if (type.Definition.IsAbstract || (chosen == null && !type.IsValueType))
                yield break;
            string body = $"ref created = new_object({linker.Allocate(type)}, {type.ObjectSize});\n";
            var arguments = new List<string> { type.IsValueType ? "UNBOX(created)" : "created" };
            foreach (ParameterDefinition parameter in chosen?.Parameters ?? Enumerable.Empty<ParameterDefinition>())
            {
                ClosedType kind = type.Close(parameter.ParameterType);
                arguments.Add($"{linker.Helper("Accessors", "Argument", kind)}(a0, {parameter.Index})");
                yield return Call(visitor.Method("Parameter", kind), linker.Data.Literal(parameter.Name),
                                  parameter.IsOptional ? 1 : 0, attributes.Default(parameter, kind));
            }
            if (chosen != null)
                body += $"{linker.Reach(System.Method(type, chosen)).Name}({string.Join(", ", arguments)});\n";
            yield return Call(visitor.Method("Constructor"), Thunk("Create", body + "return created;"));
        }
    }
}
