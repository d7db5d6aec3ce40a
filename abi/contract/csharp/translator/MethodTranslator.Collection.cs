// SPDX-License-Identifier: Apache-2.0
using System.Collections.Generic;
using System.Linq;
using System.Text.RegularExpressions;

namespace VTChain.Translator
{
    /// <summary>
    /// The places where a function may collect garbage; see abi/contract/gc. Whether one is needed is known only
    /// when the whole program is, so the translator writes it as a line that names the callees which decide that.
    /// </summary>
    static class SafePoints
    {
        public const string Prologue = "FRAME_TIME;\n";

        /// <summary>A safe point for code that may allocate.</summary>
        public static string After(IEnumerable<FlowNode> code, IEnumerable<Value> variables)
        {
            var nodes = code.Where(node => !node.Throws).ToList();
            var callees = nodes.SelectMany(node => node.Callees).Select(callee => callee.Name).Distinct();
            var kept =
                variables.Where(MayReference).Select(v => (v.IsRef ? "gc_keep" : "KEEP_STRUCT") + $"({v.Text}); ");
            return $"@{(nodes.Any(node => node.Allocates) ? "always" : string.Join(",", callees))} " +
                   $"if (gc_due(entered_at)) {{ gc_begin(entered_at); {string.Concat(kept)}gc_finish(); }}\n";
        }

        /// <summary>Drops the safe points of code that turned out not to allocate.</summary>
        public static string Resolve(string code, HashSet<string> allocating)
        {
            if (!code.Contains(Prologue))
                return code;
            code = Regex.Replace(code, @"(?m)^@(\S*) (.*\n)", match =>
                match.Groups[1].Value.Split(',').Any(name => name == "always" || allocating.Contains(name))
                    ? match.Groups[2].Value : "");

            // Inlined, the function could store a reference in a local of its caller that no collection sees.
            return code.Contains("gc_due") ? Regex.Replace(code, "(?m)^static ", "NOINLINE static ")
                                           : code.Replace(Prologue, "");
        }

        static bool MayReference(Value value) =>
            value.IsRef || (value.Storage[0] == 's' && int.Parse(value.Storage.Substring("struct s".Length)) % 4 == 0);
    }

    // Safe points are at the start of loops, and for the sake of recursion at the returns of the user's methods.
    sealed partial class MethodTranslator
    {
        bool hasSafePoint;

        static string Initial(string storage) => storage == "ref" ? " = 0" : "";

        void NoteAllocations()
        {
            foreach (FlowNode node in blocks.Values.Select(b => b.Flow).Where(n => !n.Throws || hasFrame))
            {
                function.Allocates |= node.Allocates || hasFrame;
                function.Callees.UnionWith(node.Callees);
            }
        }

        string LoopSafePoint(Block head)
        {
            if (head.LoopEnd == 0)
                return "";
            hasSafePoint = true;
            var live = head.Stack.Select((storage, i) => new Value(storage, Slot(i, storage)))
                           .Concat(clauses.Where(c => c.IsReached).Select(c => new Value("ref", Caught(c))));
            var loop = blocks.Where(b => b.Key >= head.Start.Offset && b.Key < head.LoopEnd).Select(b => b.Value.Flow);
            return SafePoints.After(hasFrame ? loop.Append(new FlowNode { Allocates = true }) : loop,
                                    hasFrame ? live : live.Concat(VariablesWithReferences()));
        }

        // A frame is on the C stack, which the collector scans itself.
        IEnumerable<Value> VariablesWithReferences() =>
            Kept("l", body.Variables.Select(v => method.Close(v.VariableType))).Concat(Kept("a", method.Parameters));

        static IEnumerable<Value> Kept(string prefix, IEnumerable<ClosedType> types) =>
            types.Select((type, i) => type.HasReferences ? new Value(type.Storage, prefix + i) : null)
                .Where(v => v != null);

        Value ReturnSafePoint(Value result)
        {
            hasSafePoint = true;
            result = result == null ? null : Evaluate(result);
            var live = new[] { result }.Where(v => v != null);
            block.Code.Append(SafePoints.After(blocks.Values.Select(b => b.Flow), live));
            return result;
        }
    }
}
