// SPDX-License-Identifier: Apache-2.0
using System.Linq;
using System.Text.RegularExpressions;

namespace VTChain.Translator
{
    /// <summary>Writes the bodies of methods that have no CIL because they depend on the shape of a type.</summary>
    static class Generators
    {
        /// <summary>Returns the C statements of a function, or null if it is not generated.</summary>
        public static string Body(Linker linker, Function function)
        {
            ClosedMethod method = function.Method;
            if (method.Template != null)
                return $"return {Expand(linker, method, function.ParameterNames.ToArray())};";
            if (method.Definition.HasCode())
                return null;
            if (method.Owner.IsDelegate && method.Name == "Invoke")
                return InvokeDelegate(function);
            switch (method.Owner.Is("VTChain.Runtime.Raw") ? method.Name : null)
            {
                case "VisitFields": return VisitFields(linker, method.Arguments[0], method.Arguments[1]);
                case "Construct": return Construct(linker, function);
                case "Describe": return linker.Members.Describe(method.Arguments[0], method.Arguments[1]);
                case "DescribeById": return linker.Members.DescribeById(function);
                case "Dispatch": return new EntryPoint(linker).Dispatch();
                default: return null;
            }
        }

        /// <summary>Fills in the template of a [C] method. See runtime/Raw.cs for the placeholders.</summary>
        public static string Expand(Linker linker, ClosedMethod method, string[] arguments)
        {
            string text = method.Template.Length == 0 ? "0" : method.Template;
            if (text == "default")
                return $"({method.Result.Storage}){{0}}";
            text = Regex.Replace(text, @"\$field\((?:([\w.]+)\.)?(\w+)\)", match => "$0 + " +
                (match.Groups[1].Success ? linker.System.Named(match.Groups[1].Value) : method.Parameters[0])
                .Field(match.Groups[2].Value).Offset);
            text = text.Replace("$R", method.Result.Storage);
            if (text.Contains("$new"))
                text =
                    text.Replace("$new", $"new_object({linker.Allocate(method.Result)}, {method.Result.ObjectSize})");
            if (text.Contains("$T"))
                text = text.Replace("$T", method.Arguments.FirstOrDefault()?.Storage ?? "u8");
            for (int i = 0; i < arguments.Length; i++)
                text = text.Replace("$" + i, $"({arguments[i]})");
            return method.Result.Storage.StartsWith("struct") ? text : $"({method.Result.Storage})({text})";
        }

        static string InvokeDelegate(Function function)
        {
            ClosedMethod method = function.Method;
            string rest = string.Concat(function.ParameterNames.Skip(1).Select(name => ", " + name));
            string pointer = $"{method.Result.Storage} (*)({Function.Declare(method.Parameters)})";
            return "ref list = AT(ref, a0 + DELEGATE_LIST);\n" +
                   "for (i32 i = 0; list; i++) {\n" +
                   "a0 = AT(ref, ELEMENT(ref, list, i));\n" +
                   "if (i == LENGTH(list) - 1) break;\n" +
                   $"{function.Name}(a0{rest});\n" +
                   $"if (pending) {function.Bail}\n}}\n" +
                   $"return (({pointer})AT(ref, a0 + DELEGATE_CODE))(AT(ref, a0 + DELEGATE_TARGET){rest});";
        }

        static string VisitFields(Linker linker, ClosedType type, ClosedType visitor)
        {
            string start = type.IsValueType ? "a0" : "AT(ref, a0)";
            return string.Concat(type.Fields.Select(field =>
            {
                ClosedType visited = field.Type.IsPointer ? linker.System.Named("System.IntPtr") : field.Type;
                return $"{linker.Reach(visitor.Method("Visit", visited)).Name}(a1, " +
                       $"{linker.Data.Literal(Metadata.CamelCase(field.Name))}, {start} + {field.Offset});\n" +
                       "if (pending) return;\n";
            }));
        }

        static string Construct(Linker linker, Function function)
        {
            ClosedType type = function.Method.Result;
            var constructor = type.Definition?.Methods.FirstOrDefault(m => m.Name == ".ctor" && !m.HasParameters);
            if (type.IsValueType)
                return constructor == null ? function.Bail
                    : $"{type.Storage} created = {{0}};\n" +
                      $"{linker.Reach(linker.System.Method(type, constructor)).Name}((ref)&created);\nreturn created;";
            if (constructor == null || type.Definition.IsAbstract)
                return $"{linker.Helper("Faults", "NoConstructor")}(); return 0;";
            return $"ref created = new_object({linker.Allocate(type)}, {type.ObjectSize});\n" +
                   $"{linker.Reach(linker.System.Method(type, constructor)).Name}(created);\nreturn created;";
        }
    }
}
