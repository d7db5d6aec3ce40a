// SPDX-License-Identifier: Apache-2.0
using System.Collections.Generic;
using System.Linq;
using Mono.Cecil;
using Mono.Cecil.Cil;
using static VTChain.Translator.ValueFlow;

namespace VTChain.Translator
{
    /// <summary>
    /// Follows every path from the change of a struct, into the methods that it calls and back to its callers. A path
    /// ends where the struct is stored or its key is removed. The only conditions that it evaluates are Boolean locals
    /// and results that were set to a constant, as in "changed = true" and "return false".
    /// </summary>
    sealed class ChangePaths
    {
        // Each flag can triple the number of states.
        const int FlagsMax = 6;

        readonly StructCopies copies;
        readonly UserCode code;
        readonly string type;
        readonly HashSet<Instruction> reads, overwrites;
        readonly Dictionary<(Instruction, Stage), List<Exit>> summaries =
            new Dictionary<(Instruction, Stage), List<Exit>>();

        public ChangePaths(StructCopies copies, UserCode code, string type, IEnumerable<Instruction> reads,
                           IEnumerable<Instruction> overwrites)
        {
            this.copies = copies;
            this.code = code;
            this.type = type;
            this.reads = new HashSet<Instruction>(reads);
            this.overwrites = new HashSet<Instruction>(overwrites);
        }

        /// <summary>Where the changed value is: nowhere, in its variable only, anywhere, or in a collection.</summary>
        enum Stage { Overwritten, Unread, Read, Collected }

        /// <summary>Tells whether a call can succeed without storing the change.</summary>
        public bool CanBeLost(ValueFlow flow, Instruction change, object variable, bool isRead)
        {
            var ends = FromChange(flow, change, variable, isRead ? Stage.Read : Stage.Unread, new Instruction[0])
                .Select(exit => (Method: flow.Method, Exit: exit));
            return UserCode.Closure(ends, end => InCallers(end.Method, end.Exit))
                           .Any(end => !end.Exit.Throws && copies.IsEntry(end.Method));
        }

        // If the change is a call, the paths begin at the changes inside it, which may be conditional too.
        List<Exit> FromChange(ValueFlow flow, Instruction change, object variable, Stage stage, Instruction[] outer)
        {
            var inner = copies.ChangesInside(flow, change, variable).Where(c => !outer.Contains(c.Change)).ToList();
            var exits = inner.Count == 0 ? new[] { new Exit(stage) } : inner.SelectMany(
                c => FromChange(c.Flow, c.Change, c.Variable, Stage.Read, outer.Append(change).ToArray()));
            var walk = new Walk(this, flow);
            return walk.Run(exits.SelectMany(exit => walk.Resume(walk.At(change), exit.With(stage))));
        }

        // A library calls a lambda or an iterator for each element, and collects the results.
        IEnumerable<(MethodDefinition Method, Exit Exit)> InCallers(MethodDefinition method, Exit exit)
        {
            foreach (var site in copies.Callers(method))
            {
                bool collects = Is(site.Call, Code.Ldftn, Code.Newobj) && exit.Stage == Stage.Read;
                var walk = new Walk(this, copies.Flow(site.Method));
                Exit result = collects ? new Exit(Stage.Collected, null, exit.Throws) : exit;
                foreach (Exit next in walk.Run(walk.Resume(walk.At(site.Call), result)))
                    yield return (site.Method, next);
            }
        }

        // The ways to leave a method or a finally block with the change still not stored. Recursion adds none.
        List<Exit> Through(ValueFlow flow, Instruction start, Stage stage)
        {
            if (!summaries.ContainsKey((start, stage)))
            {
                summaries[(start, stage)] = new List<Exit>();
                summaries[(start, stage)] = new Walk(this, flow).Run(new[] { new State { At = start, Stage = stage } });
            }
            return summaries[(start, stage)];
        }

        bool Ends(Instruction i, Stage stage) =>
            copies.IsWrite(i, type, "Remove", "Clear") || (stage >= Stage.Read && copies.IsWrite(i, type, "set_")) ||
            // The path on which the awaited task is complete at once stands for its suspension and resumption.
            (Callee(i)?.Name.EndsWith("OnCompleted") == true && IsBuilder(Callee(i))) ||
            (Is(i, Code.Ldfld) && ((FieldReference)i.Operand).Name.StartsWith("<>u__"));

        static bool IsBuilder(MethodReference method) =>
            method.DeclaringType.Namespace == "System.Runtime.CompilerServices";

        Stage Advance(Instruction i, Stage stage)
        {
            if (stage == Stage.Unread)
                return overwrites.Contains(i) ? Stage.Overwritten : reads.Contains(i) ? Stage.Read : stage;
            bool collects = i.OpCode.Name.StartsWith("stelem") ||
                            (Callee(i) is MethodReference callee && callee.HasParameters && !Is(i, Code.Newobj) &&
                             callee.DeclaringType.Namespace.StartsWith("System.Collections") &&
                             !callee.Name.StartsWith("get_"));
            return stage == Stage.Read && collects ? Stage.Collected : stage;
        }

        IEnumerable<MethodDefinition> Runs(Instruction i, Stage stage) =>
            Callee(i)?.Name == "Invoke" ? copies.WritingDelegates(type).Union(code.Targets(i))
            : Is(i, Code.Ldftn) && stage != Stage.Collected ? new List<MethodDefinition>() : code.Targets(i);

        // A write that the node refuses is no silent loss, so it does not count.
        bool MayThrow(Instruction i) =>
            Callee(i) != null ? !copies.IsWrite(i, type, "set_")
                              : new[] { "ovf", "div", "rem", "elem", "cast", "unbox" }.Any(i.OpCode.Name.Contains);

        /// <summary>How a method or a finally block is left, and its Boolean result if that is known.</summary>
        struct Exit
        {
            public readonly Stage Stage;
            public readonly bool? Result;
            public readonly bool Throws;

            public Exit(Stage stage, bool? result = null, bool throws = false)
            {
                Stage = stage;
                Result = result;
                Throws = throws;
            }

            public Exit With(Stage stage) => new Exit(stage, Result, Throws);
        }

        /// <summary>A point on a path, with the top of the stack if known, and a bit for each known flag.</summary>
        struct State
        {
            public Instruction At;
            public Stage Stage;
            public bool? Top;
            public int True, False;

            public State To(Instruction at, Stage stage, bool? top = null) =>
                new State { At = at, Stage = stage, Top = top, True = True, False = False };

            public override int GetHashCode() => (At.Offset, Stage, Top, True, False).GetHashCode();
            public override bool Equals(object other) =>
                other is State s && At == s.At && Stage == s.Stage && Top == s.Top && True == s.True &&
                False == s.False;
        }

        /// <summary>The paths inside one method.</summary>
        sealed class Walk
        {
            readonly ChangePaths paths;
            readonly ValueFlow flow;
            readonly List<object> flags;
            readonly HashSet<Exit> exits = new HashSet<Exit>();

            public Walk(ChangePaths paths, ValueFlow flow)
            {
                this.paths = paths;
                this.flow = flow;
                flags = flow.Instructions.Where(i => Is(i, Code.Stloc)).Select(i => i.Operand)
                            .Where(local => TypeOf(local).MetadataType == MetadataType.Boolean)
                            .Except(flow.Instructions.Where(i => Is(i, Code.Ldloca)).Select(i => i.Operand))
                            .Take(FlagsMax).ToList();
            }

            public List<Exit> Run(IEnumerable<State> starts)
            {
                UserCode.Closure(starts, Step);
                return exits.ToList();
            }

            /// <summary>The state at an instruction, with the flags that are set on the only way to it.</summary>
            public State At(Instruction instruction)
            {
                var joins = new HashSet<Instruction>(flow.Instructions.SelectMany(UserCode.Jumps));
                var state = new State { At = instruction };
                while (!joins.Contains(state.At) && state.At.Previous != null &&
                       UserCode.FallsThrough(state.At.Previous))
                    state.At = state.At.Previous;
                while (state.At != instruction)
                    state = Evaluate(state);
                return state;
            }

            /// <summary>Goes on after the instruction of the state has ended in this way.</summary>
            public IEnumerable<State> Resume(State state, Exit exit) =>
                exit.Throws ? Unwind(state, exit.Stage, null)
                            : new List<State> { state.To(state.At.Next, exit.Stage, exit.Result) };

            IEnumerable<State> Step(State state)
            {
                Instruction i = state.At;
                if (paths.Ends(i, state.Stage))
                    return new State[0];
                Stage stage = state.Stage = paths.Advance(i, state.Stage);
                if (Is(i, Code.Ret, Code.Endfinally))
                {
                    exits.Add(new Exit(stage, state.Top));
                    return new State[0];
                }
                if (Is(i, Code.Throw, Code.Rethrow) || (Callee(i)?.Name == "SetException" && IsBuilder(Callee(i))))
                    return Unwind(state, stage, null);
                if (Is(i, Code.Leave))
                    return Unwind(state, stage, (Instruction)i.Operand);
                if (UserCode.Jumps(i).Length > 0)
                    return Branch(state).Select(next => state.To(next, stage, Is(i, Code.Br) ? state.Top : null));
                var callees = paths.Runs(i, stage).Select(paths.copies.Flow).ToList();
                if (callees.Count > 0)
                {
                    return callees.SelectMany(callee => paths.Through(callee, callee.Instructions.First(), stage))
                                  .SelectMany(exit => Resume(state, exit));
                }
                return (paths.MayThrow(i) ? Unwind(state, stage, null) : new List<State>()).Append(Evaluate(state));
            }

            IEnumerable<Instruction> Branch(State state)
            {
                Instruction i = state.At;
                Instruction[] targets = UserCode.Jumps(i);
                if (Is(i, Code.Brtrue, Code.Brfalse) && state.Top != null)
                    return state.Top == Is(i, Code.Brtrue) ? targets : new[] { i.Next };
                if (!Is(i, Code.Br))
                    return targets.Append(i.Next);

                // A loop begins with a jump to its test. A collection with the value in it is not empty.
                bool entersLoop = state.Stage == Stage.Collected && targets[0].Offset > i.Offset &&
                                  flow.Instructions.Any(test => test.Offset >= targets[0].Offset &&
                                                                test.Operand == i.Next);
                return entersLoop ? new[] { i.Next } : targets;
            }

            // Runs the finally blocks on the way to the target. Without a target, an exception seeks its handlers.
            List<State> Unwind(State state, Stage stage, Instruction target)
            {
                var next = new List<State>();
                var stages = new List<Stage> { stage };
                foreach (ExceptionHandler handler in flow.Method.Body.ExceptionHandlers.Where(
                    h => Covers(h, state.At) && (target == null || !Covers(h, target))))
                {
                    if (handler.HandlerType == ExceptionHandlerType.Finally)
                    {
                        stages = stages.SelectMany(before => paths.Through(flow, handler.HandlerStart, before))
                                       .Where(exit => !exit.Throws).Select(exit => exit.Stage).Distinct().ToList();
                    }
                    else if (target == null && handler.HandlerType != ExceptionHandlerType.Fault)
                    {
                        next.AddRange(stages.Select(each => state.To(handler.HandlerStart, each)));
                        if (handler.CatchType?.FullName == "System.Exception" ||
                            handler.CatchType?.FullName == "System.Object")
                            return next;
                    }
                }
                if (target != null)
                    return stages.ConvertAll(each => state.To(target, each));
                exits.UnionWith(stages.Select(each => new Exit(each, null, true)));
                return next;
            }

            static bool Covers(ExceptionHandler handler, Instruction i) =>
                handler.TryStart.Offset <= i.Offset && i.Offset < handler.TryEnd.Offset;

            State Evaluate(State state)
            {
                Instruction i = state.At;
                State next = state.To(i.Next, state.Stage, Value(state, i));
                if (Is(i, Code.Or) && (state.Top == true || flow.Operands(i)[0].All(s => Value(state, s) == true)))
                    next.Top = true;
                if (Is(i, Code.Stloc))
                {
                    next.True = state.Top == true ? next.True | Bit(i) : next.True & ~Bit(i);
                    next.False = state.Top == false ? next.False | Bit(i) : next.False & ~Bit(i);
                }
                return next;
            }

            bool? Value(State state, Instruction i) =>
                Is(i, Code.Ldc_I4) ? (int)i.Operand != 0
                : Is(i, Code.Ldloc) && ((state.True | state.False) & Bit(i)) != 0 ? (state.True & Bit(i)) != 0
                : (bool?)null;

            int Bit(Instruction i) => flags.Contains(i.Operand) ? 1 << flags.IndexOf(i.Operand) : 0;
        }
    }
}
