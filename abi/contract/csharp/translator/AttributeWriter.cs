// SPDX-License-Identifier: Apache-2.0
using System;
using System.Collections.Generic;
using System.Linq;
using Mono.Cecil;

namespace VTChain.Translator
{
    /// <summary>Writes the constants of metadata as C: attributes, and the defaults of parameters.</summary>
    sealed class AttributeWriter
    {
        readonly Linker linker;

        public AttributeWriter(Linker linker)
        {
            this.linker = linker;
        }

        TypeSystem System => linker.System;

        /// <summary>
        /// The address of a function like Accessors.Attributes, or 0. The declarations are those of one type or
        /// property, followed by those that it inherits from.
        /// </summary>
        public string Of(IEnumerable<ICustomAttributeProvider> declarations)
        {
            var own = declarations.First().CustomAttributes.ToList();
            var all = own.ToList();
            foreach (ICustomAttributeProvider inherited in declarations.Skip(1))
                all.AddRange(inherited.CustomAttributes.Where(
                    a => Usage(a, "Inherited", true) &&
                         (Usage(a, "AllowMultiple", false) || all.All(b => TypeOf(b) != TypeOf(a)))).ToList());
            if (all.Count == 0)
                return "0";
            Function function = linker.NewFunction(System.Helper("Accessors", "Attributes"));
            var steps = all.Select((attribute, i) => $"if ({(i < own.Count ? "1" : "a0")}) {{ {Create(attribute)} " +
                                                     $"AT(ref, ELEMENT(ref, all, {i})) = attribute; }}\n");
            function.Define($"ref all = new_array({linker.Allocate(function.Method.Result)}, 4, " +
                            $"a0 ? {all.Count} : {own.Count});\n" +
                            $"{string.Concat(steps)}return all;");
            return "(u32)" + function.Name;
        }

        /// <summary>The type that is the first argument of an attribute.</summary>
        public ClosedType TypeIn(CustomAttribute attribute) =>
            Close((TypeReference)attribute.ConstructorArguments[0].Value);

        public string Default(ParameterDefinition parameter, ClosedType type)
        {
            CustomAttribute number = parameter.Attribute("System.Runtime.CompilerServices.DecimalConstantAttribute");
            if (number == null && parameter.Constant == null)
                return $"({type.Storage}){{0}}";
            if (type.IsNullable)
                return $"{linker.Helper("Structs", "Wrap", type.Arguments)}({Default(parameter, type.Arguments[0])})";
            if (number == null)
                return Constant(type, parameter.Constant);

            // The attribute has scale, sign, high, middle and low. A decimal has flags, high, low and middle.
            long[] parts = number.ConstructorArguments.Select(a => Convert.ToInt64(a.Value)).ToArray();
            long flags = parts[0] << 16 | (parts[1] == 0 ? 0 : 1L << 31);
            return "(" + type.Storage + "){{" + string.Join(", ", flags, parts[2], parts[4], parts[3]) + "}}";
        }

        public string Constant(ClosedType type, object value)
        {
            if (value == null || value is string)
                return value == null ? "0" : linker.Data.Literal((string)value);
            if (value is TypeReference reference)
                return linker.Data.TypeObject(Close(reference));
            if (value is CustomAttributeArgument boxed)
                return Boxed(Close(boxed.Type), boxed.Value);
            if (value is CustomAttributeArgument[] items)
                return $"({{ ref list = new_array({linker.Allocate(type)}, {type.Element.Size}, {items.Length}); " +
                       string.Concat(items.Select((item, i) =>
                           $"AT({type.Element.Storage}, ELEMENT({type.Element.Storage}, list, {i})) = " +
                           $"{Constant(type.Element, item.Value)}; ")) + "list; })";
            if (value is float || value is double)
                return $"f64_of_bits(0x{BitConverter.DoubleToInt64Bits(Convert.ToDouble(value)):x})";
            return $"({type.Storage}){Convert.ToDecimal(value is char c ? (int)c : value)}ull";
        }

        string Boxed(ClosedType type, object value) =>
            type.IsValueType ? $"{linker.Helper("Accessors", "Box", type)}({Constant(type, value)})"
                : Constant(type, value);

        ClosedType Close(TypeReference type) => System.Close(type, null, null);
        ClosedType TypeOf(CustomAttribute attribute) => Close(attribute.AttributeType);

        bool Usage(CustomAttribute attribute, string setting, bool fallback) =>
            TypeOf(attribute).Lineage.Select(t => t.Definition.Attribute("System.AttributeUsageAttribute"))
                             .First(u => u != null).Properties
                             .Where(p => p.Name == setting).Select(p => (bool)p.Argument.Value)
                             .DefaultIfEmpty(fallback).First();

        string Create(CustomAttribute attribute)
        {
            ClosedType type = TypeOf(attribute);
            ClosedMethod constructor = System.Method(type, System.Definition(attribute.Constructor));
            var arguments =
                attribute.ConstructorArguments.Select((a, i) => Constant(constructor.Parameters[i + 1], a.Value));
            string code = $"ref attribute = new_object({linker.Allocate(type)}, {type.ObjectSize}); " +
                          $"{linker.Reach(constructor).Name}({string.Join(", ", arguments.Prepend("attribute"))}); ";
            foreach (CustomAttributeNamedArgument named in attribute.Properties)
            {
                string name = "set_" + named.Name;
                ClosedMethod setter =
                    type.Lineage.First(t => t.Definition.Methods.Any(m => m.Name == name)).Method(name);
                code += $"if (pending) return 0; {linker.Reach(setter).Name}(attribute, " +
                        $"{Constant(setter.Parameters[1], named.Argument.Value)}); ";
            }
            foreach (CustomAttributeNamedArgument named in attribute.Fields)
            {
                Field field = type.Field(named.Name);
                code += $"AT({field.Type.Storage}, attribute + {field.Offset}) = " +
                        $"{Constant(field.Type, named.Argument.Value)}; ";
            }
            return code + "if (pending) return 0;";
        }
    }
}
