// SPDX-License-Identifier: Apache-2.0
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Resources;
using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;

namespace VTChain.Translator
{
    /// <summary>
    /// Evaluates the calls whose result is known at translation, as the libraries expect of a just-in-time compiler.
    /// Code for other types and processors is then never reached.
    /// </summary>
    sealed class Constants
    {
        const int MaxSteps = 200;

        readonly Dictionary<ClosedMethod, object> results = new Dictionary<ClosedMethod, object>();
        readonly Dictionary<ModuleDefinition, Dictionary<string, string>> messages =
            new Dictionary<ModuleDefinition, Dictionary<string, string>>();
        readonly Linker linker;

        public Constants(Linker linker)
        {
            this.linker = linker;
        }

        /// <summary>Returns an int, a string or a type, or null. An argument that is not known is null.</summary>
        public object Of(ClosedMethod callee, object[] arguments)
        {
            if (callee.Owner.Is("System.Type"))
                return arguments.FirstOrDefault() is ClosedType type ? Ask(callee.Name, type, arguments.Last()) : null;
            if (!callee.Owner.IsFramework)
                return null;
            if (callee.Owner.Is("System.SR") && callee.Definition.IsGetter && callee.Result.Is("System.String"))
                return Message(callee.Definition);
            if (callee.Owner.Is("VTChain.Runtime.Raw") && linker.Changes.Answer(callee) is bool answer)
                return answer ? 1 : 0;
            if (callee.Template == "sizeof($T)")
                return callee.Arguments[0].Size;
            if (arguments.Length > 0 && !callee.Owner.Is("System.Diagnostics.Tracing.EventSource"))
                return null;
            if (!results.TryGetValue(callee, out object result))
            {
                results[callee] = null;
                results[callee] = result = Evaluate(linker.Bind(callee));
            }
            return result;
        }

        static object Ask(string question, ClosedType type, object argument)
        {
            if (question == "GetTypeFromHandle")
                return type;
            if (!(argument is ClosedType other) || type.IsOpen || other.IsOpen)
                return null;
            switch (question)
            {
                case "op_Equality": return type == other ? 1 : 0;
                case "op_Inequality": return type != other ? 1 : 0;
                case "IsAssignableFrom": return other.IsAssignableTo(type) ? 1 : 0;
                case "IsAssignableTo": return type.IsAssignableTo(other) ? 1 : 0;
                case "get_IsValueType": return type.IsValueType ? 1 : 0;
                case "get_IsPrimitive": return type.IsPrimitive ? 1 : 0;
                case "get_IsEnum": return type.IsEnum ? 1 : 0;
                case "GetEnumUnderlyingType": return type.IsEnum ? type.Underlying : null;
                default: return null;
            }
        }

        object Evaluate(ClosedMethod method)
        {
            if (!method.Result.Is("System.Boolean") && !method.Result.Is("System.Int32"))
                return null;
            if (method.Template != null)
                return int.TryParse(method.Template, out int constant) ? (object)constant : null;
            if (!method.Definition.HasCode() || method.Definition.HasThis)
                return null;
            method.Definition.Body.SimplifyMacros();
            var stack = new Stack<object>();
            Instruction next = method.Definition.Body.Instructions[0];
            for (int steps = 0; steps < MaxSteps && next != null && !stack.Contains(null); steps++)
            {
                if (next.OpCode.Code == Code.Ret)
                    return stack.Pop();
                next = Step(method, next, stack);
            }
            return null;
        }

        // Returns the instruction that runs next, or null if this one needs run time.
        Instruction Step(ClosedMethod method, Instruction instruction, Stack<object> stack)
        {
            object operand = instruction.Operand;
            switch (instruction.OpCode.Code)
            {
                case Code.Ldc_I4: stack.Push(operand); break;
                case Code.Sizeof: stack.Push(method.Close((TypeReference)operand).Size); break;
                case Code.Ldtoken: stack.Push(operand is TypeReference type ? method.Close(type) : null); break;
                case Code.Ceq: stack.Push(stack.Pop().Equals(stack.Pop()) ? 1 : 0); break;
                case Code.Br: return (Instruction)operand;
                case Code.Brtrue: return stack.Pop().Equals(0) ? instruction.Next : (Instruction)operand;
                case Code.Brfalse: return stack.Pop().Equals(0) ? (Instruction)operand : instruction.Next;
                case Code.Beq: return stack.Pop().Equals(stack.Pop()) ? (Instruction)operand : instruction.Next;
                case Code.Bne_Un: return stack.Pop().Equals(stack.Pop()) ? instruction.Next : (Instruction)operand;
                case Code.Call: case Code.Callvirt:
                    ClosedMethod callee = method.Close((MethodReference)operand);
                    stack.Push(Of(callee,
                                  callee.Parameters.Select(p => stack.Pop()).ToArray().Reverse<object>().ToArray()));
                    break;
                default: return null;
            }
            return instruction.Next;
        }

        // Each property of .NET's class SR looks up one message in the resources of its assembly.
        string Message(MethodDefinition getter)
        {
            if (!messages.TryGetValue(getter.Module, out Dictionary<string, string> texts))
            {
                messages.Add(getter.Module, texts = new Dictionary<string, string>());
                foreach (EmbeddedResource resource in getter.Module.Resources.OfType<EmbeddedResource>()
                                                            .Where(r => Path.GetExtension(r.Name) == ".resources"))
                {
                    using (var reader = new ResourceReader(resource.GetResourceStream()))
                    {
                        foreach (System.Collections.DictionaryEntry entry in reader)
                            texts[(string)entry.Key] = entry.Value as string;
                    }
                }
            }
            return getter.Body.Instructions[0].Operand is string key && texts.ContainsKey(key) ? texts[key] : null;
        }
    }
}
