// SPDX-License-Identifier: Apache-2.0
using System;
using System.Globalization;
using System.Threading;

// There is one thread, so locks do nothing and atomic operations are plain ones. The compiler and the
// libraries use both, for events and for lazy initialisation.
namespace VTChain.Runtime
{
    [Replaces(typeof(Monitor))]
    static class MonitorMethods
    {
        public static void Enter(object gate) { }
        public static void Enter(object gate, ref bool taken) => taken = true;
        public static void Exit(object gate) { }
    }

    [Replaces(typeof(Interlocked))]
    static class InterlockedMethods
    {
        const string Swap = "({ __auto_type old = AT(typeof($1), $0); AT(typeof($1), $0) = $1; old; })";
        const string SwapIf =
            "({ __auto_type old = AT(typeof($1), $0); if (old == $2) AT(typeof($1), $0) = $1; old; })";

        [C(Swap)] public static extern T Exchange<T>(ref T variable, T value);
        [C(Swap)] public static extern object Exchange(ref object variable, object value);
        [C(Swap)] public static extern int Exchange(ref int variable, int value);
        [C(Swap)] public static extern long Exchange(ref long variable, long value);
        [C(SwapIf)] public static extern T CompareExchange<T>(ref T variable, T value, T expected);
        [C(SwapIf)] public static extern object CompareExchange(ref object variable, object value, object expected);
        [C(SwapIf)] public static extern int CompareExchange(ref int variable, int value, int expected);
        [C(SwapIf)] public static extern long CompareExchange(ref long variable, long value, long expected);

        public static int Add(ref int variable, int value) => variable += value;
        public static long Add(ref long variable, long value) => variable += value;
        public static int Increment(ref int variable) => ++variable;
        public static long Increment(ref long variable) => ++variable;
        public static int Decrement(ref int variable) => --variable;
        public static long Decrement(ref long variable) => --variable;
    }

    [Replaces(typeof(Thread))]
    static class ThreadMethods
    {
        static Thread current;

        public static Thread get_CurrentThread() => current ?? (current = Raw.New<Thread>());
        public static CultureInfo get_CurrentCulture(Thread self) => CultureInfo.InvariantCulture;
        public static CultureInfo get_CurrentUICulture(Thread self) => CultureInfo.InvariantCulture;
        public static int get_ManagedThreadId(Thread self) => 1;
        public static void MemoryBarrier() { }
    }
}
