// SPDX-License-Identifier: Apache-2.0
using System.Collections.Generic;
using System.Linq;
using System.Text;
using Mono.Cecil;
using Mono.Cecil.Cil;
using Mono.Cecil.Rocks;

namespace VTChain.Translator
{
    /// <summary>
    /// Translates one method body to C. This part follows the control flow and keeps the evaluation stack.
    /// Branches on constants are resolved here, so library code for other types or processors is never reached.
    /// </summary>
    sealed partial class MethodTranslator
    {
        readonly Linker linker;
        readonly Function function;
        readonly ClosedMethod method;
        readonly MethodBody body;
        readonly HashSet<Instruction> leaders = new HashSet<Instruction>();
        readonly Dictionary<Instruction, string> locations = new Dictionary<Instruction, string>();
        readonly SortedDictionary<int, Block> blocks = new SortedDictionary<int, Block>();
        readonly Queue<Block> untranslated = new Queue<Block>();
        readonly Dictionary<string, string> variables = new Dictionary<string, string>();
        readonly List<Value> stack = new List<Value>();
        Block block;
        Instruction current;
        int temporaries;

        public MethodTranslator(Linker linker, Function function)
        {
            this.linker = linker;
            this.function = function;
            method = function.Method;
            body = method.Definition.Body;
            clauses = body.ExceptionHandlers.Select((handler, i) => new Clause(handler, i)).ToList();
            hasFrame = clauses.Any(clause => clause.Catches);
        }

        TypeSystem System => linker.System;
        StaticData Data => linker.Data;

        public void Translate()
        {
            body.SimplifyMacros();
            Survey();
            function.Entry = BlockAt(body.Instructions[0]).Flow;
            while (untranslated.Count > 0)
                TranslateBlock(untranslated.Dequeue());

            NoteAllocations();
            var code = new StringBuilder();
            foreach (Block each in blocks.Values)
                code.Append(each.Label).Append(":\n").Append(LoopSafePoint(each)).Append(each.Code);
            code.Append(LandingPads());
            var locals = body.Variables.Select(v => $"{method.Close(v.VariableType).Storage} l{v.Index}").ToList();
            string declarations = string.Concat(variables.Select(v => $"{v.Value} {v.Key}{Initial(v.Value)};\n"));
            if (hasSafePoint)
                declarations += SafePoints.Prologue;
            if (hasFrame)
                DefineWithFrame(locals, declarations, code.ToString());
            else
                function.Define(string.Concat(locals.Select(l => l + " = {0};\n")) + declarations + code);
        }

        static bool EndsBlock(Instruction instruction)
        {
            FlowControl flow = instruction.OpCode.FlowControl;
            return flow == FlowControl.Branch || flow == FlowControl.Cond_Branch || flow == FlowControl.Return ||
                   flow == FlowControl.Throw;
        }

        // Finds where blocks start, and the source line of each instruction.
        void Survey()
        {
            string location = method.Owner.IsUsers ? System.Lines.Of(method.Definition) : null;
            foreach (Instruction instruction in body.Instructions)
            {
                leaders.UnionWith(UserCode.Jumps(instruction));
                if (location != null)
                    locations[instruction] = location = System.Lines.Of(method.Definition, instruction) ?? location;
            }
            foreach (ExceptionHandler handler in body.ExceptionHandlers)
                leaders.UnionWith(new[] { handler.TryStart, handler.TryEnd, handler.HandlerStart, handler.HandlerEnd });
        }

        Block BlockAt(Instruction start, params string[] entryStack)
        {
            if (!blocks.TryGetValue(start.Offset, out Block found))
            {
                blocks.Add(start.Offset, found = new Block { Start = start, Stack = entryStack });
                untranslated.Enqueue(found);
            }
            return found;
        }

        void TranslateBlock(Block next)
        {
            block = next;
            current = block.Start;
            stack.Clear();
            stack.AddRange(block.Stack.Select(
                (type, i) => new Value(type, Slot(i, type)) { IsSimple = true, IsStable = true }));
            EnterClauses();
            if (current.Previous == null && !method.Owner.Definition.IsBeforeFieldInit && method.Name != ".cctor" &&
                (method.Definition.IsStatic || method.Definition.IsConstructor || method.Owner.IsValueType))
                Initialize(method.Owner);
            for (;; current = current.Next)
            {
                if (stack.Count == 0)
                    temporaries = 0;
                linker.Origin = Location ?? function.Origin;
                if (!TryInstruction() || EndsBlock(current))
                    return;
                if (leaders.Contains(current.Next))
                {
                    Line(Jump(current.Next));
                    return;
                }
            }
        }

        // What cannot be translated in the libraries is an error only if a call gets there.
        bool TryInstruction()
        {
            try
            {
                TranslateInstruction();
                return true;
            }
            catch (BuildException error) when (!method.Owner.IsUsers && method.Definition.Module != System.Sdk &&
                                               error.Location == null)
            {
                Function refusal = linker.Refusal(method, error.Message);
                block.Flow.Callees.Add(refusal);
                Line($"{refusal.Name}(); {Unwind()}");
                return false;
            }
        }

        string Location => locations.TryGetValue(current, out string location) ? location : null;

        // The statements that hand the stack to another block and go there.
        string Jump(Instruction target)
        {
            Block next = BlockAt(target, stack.Select(value => value.Storage).ToArray());
            block.Flow.Successors.Add(next.Flow);
            if (target.Offset <= current.Offset)
                next.LoopEnd = global::System.Math.Max(next.LoopEnd, current.Offset + 1);
            var moves = next.Stack.Select((type, i) => $"{Slot(i, type)} = {stack[i].As(type)}; ");
            return $"{{ {string.Concat(moves)}goto {next.Label}; }}";
        }

        void Branch(Value condition)
        {
            var target = (Instruction)current.Operand;
            if (condition.Constant is int known)
                Line(Jump(known != 0 ? target : current.Next));
            else
                Line($"if ({condition.Text}) {Jump(target)} else {Jump(current.Next)}");
        }

        void Switch()
        {
            var targets = (Instruction[])current.Operand;
            Value value = Pop();
            if (value.Constant is int known)
            {
                Line(Jump(targets.ElementAtOrDefault(known) ?? current.Next));
                return;
            }
            string selector = value.As("i32");
            var cases = targets.Select((target, i) => $"case {i}: {Jump(target)}\n");
            Line($"switch ({selector}) {{\n{string.Concat(cases)}default: {Jump(current.Next)} }}");
        }

        void Return()
        {
            block.Flow.Returns = true;
            if (LazyField() is FieldReference field)
                WatchStatic(field, atReturn: true);
            Value result = method.Result.IsVoid ? null : Pop();
            if (method.Owner.IsUsers)
                result = ReturnSafePoint(result);
            Line(result == null ? "return;" : $"return {result.As(method.Result.Storage)};");
        }

        void Line(string statement) => block.Code.Append(statement).Append('\n');

        // Adds a statement with side effects, after evaluating what it might change.
        void Effect(string statement)
        {
            for (int i = 0; i < stack.Count; i++)
            {
                if (!stack[i].IsStable)
                    stack[i] = Evaluate(stack[i]);
            }
            Line(statement);
        }

        string Variable(string name, string storage)
        {
            variables[name] = storage;
            return name;
        }

        string Slot(int depth, string storage) => Variable($"s{depth}{storage.Replace(' ', '_')}", storage);

        Value Temporary(string storage) =>
            new Value(storage, Variable($"t{temporaries++}{storage.Replace(' ', '_')}", storage))
            {
                IsSimple = true, IsStable = true,
            };

        Value Evaluate(Value value)
        {
            Value copy = Temporary(value.Storage);
            copy.IsNotNull = value.IsNotNull;
            Line($"{copy.Text} = {value.Text};");
            return copy;
        }

        Value Simple(Value value) => value.IsSimple ? value : Evaluate(value);

        void Push(Value value) => stack.Add(value);

        // Long expressions are evaluated early, because the C compiler limits how deep they nest.
        void Push(string storage, string expression)
        {
            var value = new Value(storage, "(" + expression + ")");
            Push(expression.Length > 200 ? Evaluate(value) : value);
        }

        Value Pop() => Pop(1)[0];

        Value[] Pop(int count)
        {
            Value[] values = stack.GetRange(stack.Count - count, count).ToArray();
            stack.RemoveRange(stack.Count - count, count);
            return values;
        }

        // The local variable or argument that the current instruction names.
        (string Name, string Storage) Local()
        {
            string prefix = hasFrame ? "frame->" : "";
            if (current.Operand is VariableDefinition local)
                return ($"{prefix}l{local.Index}", method.Close(local.VariableType).Storage);
            int index = ((ParameterDefinition)current.Operand).Index + (method.Definition.HasThis ? 1 : 0);
            return ($"{prefix}a{index}", method.Parameters[index].Storage);
        }

        sealed class Block
        {
            public Instruction Start { get; set; }
            public string[] Stack { get; set; }

            /// <summary>The offset after the last jump back to this block, or 0.</summary>
            public int LoopEnd { get; set; }

            public StringBuilder Code { get; } = new StringBuilder();
            public FlowNode Flow { get; } = new FlowNode();
            public string Label => "L" + Start.Offset;
        }
    }
}
