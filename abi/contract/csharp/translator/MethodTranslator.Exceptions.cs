// SPDX-License-Identifier: Apache-2.0
using System.Collections.Generic;
using System.Linq;
using Mono.Cecil.Cil;

namespace VTChain.Translator
{
    // Exceptions take two passes, as on the CLR. First raise() in runtime.h probes each running method that has
    // catch clauses, so that filters run before any finally block. Such a method keeps its variables in a frame,
    // and a probe enters its body a second time. Then the exception is pending, which every call checks for.
    sealed partial class MethodTranslator
    {
        readonly List<Clause> clauses;
        readonly bool hasFrame;
        readonly Dictionary<string, string> pads = new Dictionary<string, string>();

        Clause Innermost => clauses.Find(c => c.Protects(current) || c.InFilter(current));

        static bool Within(Instruction instruction, Instruction start, Instruction end) =>
            start != null && instruction.Offset >= start.Offset && (end == null || instruction.Offset < end.Offset);

        static string UnwindLabel(Clause clause) => "unwind" + clause?.Index;

        Clause Enclosing(Clause inner) =>
            clauses.Find(c => c.Index > inner.Index && c.Protects(inner.Handler.TryStart));

        string Caught(Clause clause) => Variable("caught" + clause.Index, "ref");

        string Resume(Clause clause) => Variable("resume" + clause.Index, "i32");

        void EnterClauses()
        {
            foreach (Clause clause in clauses.Where(c => c.Handler.TryStart == current))
            {
                clause.IsReached = true;
                Block handler = BlockAt(clause.Handler.HandlerStart, clause.Catches ? new[] { "ref" } : new string[0]);
                if (clause.Catches)
                    block.Flow.Successors.Add(handler.Flow);
                if (clause.Handler.FilterStart != null)
                    BlockAt(clause.Handler.FilterStart, "ref");
            }
            if (hasFrame && !clauses.Any(c => c.InFilter(current)))
                Line($"frame->link.clause = {Innermost?.Index ?? -1};");
        }

        // A jump to shared code that runs a statement, notes the user's line and unwinds.
        string Unwind(string statement = "")
        {
            Clause clause = Innermost;
            string target = clause != null && clause.InFilter(current)
                ? "rejected" + clause.Index
                : UnwindLabel(clause);
            if (Location != null)
                statement += $"blame({Data.Literal(Location)}); ";
            if (statement.Length == 0)
                return $"goto {target};";
            statement += $"goto {target};";
            if (!pads.TryGetValue(statement, out string label))
                pads.Add(statement, label = "pad" + pads.Count);
            return $"goto {label};";
        }

        void FaultIf(string condition, string fault, string arguments = "") =>
            Line($"if ({condition}) " + Unwind($"{linker.Helper("Faults", fault)}({arguments}); "));

        void CheckPending() => Line($"if (pending) {Unwind()}");

        Value NotNull(Value value)
        {
            if (value.IsNotNull)
                return value;
            value = Simple(value);
            FaultIf("!" + value.Text, "Null");
            return value;
        }

        void Throw(string exception)
        {
            block.Flow.Throws = true;
            Line($"raise({exception}); {Unwind()}");
        }

        void Rethrow() => Throw(Caught(clauses.Find(c => c.Catches && c.Handles(current))));

        // Goes through the finally blocks between here and the target, telling each where to continue.
        void Leave()
        {
            var target = (Instruction)current.Operand;
            stack.Clear();
            string next = Jump(target);
            foreach (Clause clause in clauses.Where(c => c.Handler.HandlerType == ExceptionHandlerType.Finally &&
                                                         c.Protects(current) && !c.Protects(target)).Reverse())
            {
                if (!clause.Continuations.Contains(next))
                    clause.Continuations.Add(next);
                Line($"{Resume(clause)} = {clause.Continuations.IndexOf(next)};");
                next = $"goto L{clause.Handler.HandlerStart.Offset};";
            }
            Line(next);
        }

        void EndFinally() => Line($"goto finished{clauses.Find(c => !c.Catches && c.Handles(current)).Index};");

        void EndFilter()
        {
            int index = clauses.Find(c => c.InFilter(current)).Index;
            Line($"if (!{Pop().Text}) goto rejected{index};");
            Line($"frame->accepted{index} = frame->link.catches = 1; {function.Bail}");
        }

        string LandingPads() =>
            string.Concat(pads.Select(pad => $"{pad.Value}: {pad.Key}\n")) +
            string.Concat(clauses.Where(c => c.IsReached).Select(c => Landing(c) + (hasFrame ? Probe(c) : ""))) +
            $"probe: unwind: {function.Bail}";

        string Landing(Clause clause)
        {
            string outer = $"goto {UnwindLabel(Enclosing(clause))};";
            string enter = $"{Caught(clause)} = pending; pending = 0; goto L{clause.Handler.HandlerStart.Offset};";
            if (clause.Catches)
            {
                string test = clause.Handler.FilterStart != null ? "frame->accepted" + clause.Index
                                                                 : CatchTest(clause, "pending");
                return $"{UnwindLabel(clause)}: if ({test}) {{ {Slot(0, "ref")} = pending; {enter} }} {outer}\n";
            }
            string cases = string.Concat(clause.Continuations.Select((jump, i) => $"case {i}: {jump} "));
            return $"{UnwindLabel(clause)}: {Resume(clause)} = -1; {enter}\n" +
                   $"finished{clause.Index}: switch ({Resume(clause)}) {{ {cases}}} " +
                   $"pending = {Caught(clause)}; {outer}\n";
        }

        string Probe(Clause clause)
        {
            string test = "";
            if (clause.Handler.FilterStart != null)
                test = $"{Slot(0, "ref")} = probed; goto L{clause.Handler.FilterStart.Offset};\n" +
                       $"rejected{clause.Index}: pending = 0; frame->accepted{clause.Index} = 0;";
            else if (clause.Catches)
                test = $"if ({CatchTest(clause, "probed")}) {{ frame->link.catches = 1; goto probe; }}";
            return $"probe{clause.Index}: {test} goto probe{Enclosing(clause)?.Index};\n";
        }

        string CatchTest(Clause clause, string exception) =>
            Data.InstanceTest(exception, method.Close(clause.Handler.CatchType));

        void DefineWithFrame(IEnumerable<string> locals, string declarations, string code)
        {
            string name = function.Name;
            var members = method.Parameters.Select((type, i) => $"{type.Storage} a{i}").Concat(locals)
                                .Concat(clauses.Select(c => "u8 accepted" + c.Index));
            string cases =
                string.Concat(clauses.Where(c => c.IsReached).Select(c => $"case {c.Index}: goto probe{c.Index}; "));
            function.Define($"struct {name} frame = {{{{0}}, {string.Join(", ", function.ParameterNames)}}};\n" +
                            $"ENTER(frame, {name}_probe);\nreturn {name}_body(&frame, 0);");
            function.Code =
                $"struct {name} {{ struct link link; {string.Concat(members.Select(m => m + "; "))}}};\n" +
                $"static {method.Result.Storage} {name}_body(struct {name} *frame, ref probed) {{\n{declarations}" +
                $"if (probed) switch (frame->link.clause) {{ {cases}default: goto probe; }}\n{code}\n}}\n" +
                $"static void {name}_probe(void *frame, ref probed) {{ {name}_body(frame, probed); }}\n" +
                function.Code;
        }

        // A catch, filter or finally clause. The compiler lists inner clauses before outer ones.
        sealed class Clause
        {
            public Clause(ExceptionHandler handler, int index)
            {
                Handler = handler;
                Index = index;
            }

            public ExceptionHandler Handler { get; }
            public int Index { get; }
            public bool IsReached { get; set; }
            public List<string> Continuations { get; } = new List<string>();
            public bool Catches => Handler.CatchType != null || Handler.FilterStart != null;

            public bool Protects(Instruction at) => Within(at, Handler.TryStart, Handler.TryEnd);
            public bool Handles(Instruction at) => Within(at, Handler.HandlerStart, Handler.HandlerEnd);
            public bool InFilter(Instruction at) => Within(at, Handler.FilterStart, Handler.HandlerStart);
        }
    }
}
