// SPDX-License-Identifier: Apache-2.0
using System.Collections.Generic;
using System.Linq;

namespace VTChain.Translator
{
    /// <summary>A basic block, as far as the search for unsupported calls needs it.</summary>
    sealed class FlowNode
    {
        public List<Function> Callees { get; } = new List<Function>();
        public List<FlowNode> Successors { get; } = new List<FlowNode>();
        public bool Returns { get; set; }
        public bool Throws { get; set; }
        public bool Allocates { get; set; }
    }

    /// <summary>A C function of the output.</summary>
    sealed class Function
    {
        public Function(string name, ClosedMethod method, string origin)
        {
            Name = name;
            Method = method;
            Origin = origin;
        }

        public string Name { get; }

        /// <summary>The method that gives the function its signature.</summary>
        public ClosedMethod Method { get; }

        /// <summary>The line of the user's source that first led here.</summary>
        public string Origin { get; }

        /// <summary>The complete C definition.</summary>
        public string Code { get; set; }

        public FlowNode Entry { get; set; }

        /// <summary>Why every call of this function fails, or null.</summary>
        public string Objection { get; set; }

        /// <summary>The function, or one that it calls, can allocate and then return.</summary>
        public bool Allocates { get; set; }

        /// <summary>The functions that this one calls on its way to a return.</summary>
        public HashSet<Function> Callees { get; } = new HashSet<Function>();

        public IEnumerable<string> ParameterNames => Method.Parameters.Select((type, i) => "a" + i);
        public string Prototype => $"static {Method.Result.Storage} {Name}({Declare(Method.Parameters)})";

        /// <summary>The statement that leaves while an exception is pending.</summary>
        public string Bail => Method.Result.IsVoid ? "return;" : $"return ({Method.Result.Storage}){{0}};";

        public static string Declare(IEnumerable<ClosedType> parameters) =>
            string.Join(", ", parameters.Select((type, i) => $"{type.Storage} a{i}").DefaultIfEmpty("void"));

        public void Define(string body) => Code = $"{Prototype} {{\n{body}\n}}\n";

        /// <summary>Takes over a callee's objection if no path to a return avoids unsupported calls.</summary>
        public bool InheritObjection()
        {
            if (Objection != null || Entry == null)
                return false;
            string found = null;
            var seen = new HashSet<FlowNode> { Entry };
            var open = new Stack<FlowNode>(seen);
            while (open.Count > 0)
            {
                FlowNode node = open.Pop();
                string objection = node.Callees.Find(callee => callee.Objection != null)?.Objection;
                found = found ?? objection;
                if (objection != null)
                    continue;
                if (node.Returns)
                    return false;
                foreach (FlowNode next in node.Successors.Where(seen.Add))
                    open.Push(next);
            }
            Objection = found;
            return found != null;
        }
    }
}
