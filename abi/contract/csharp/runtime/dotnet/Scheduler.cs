// SPDX-License-Identifier: Apache-2.0
using System;
using System.Collections.Generic;
using System.Runtime.ExceptionServices;
using System.Threading;
using System.Threading.Tasks;

namespace VTChain.Runtime;

/// <summary>
/// Runs .NET's tasks on the one thread. Work that the thread pool would get waits in a queue, until a task is
/// waited for or the method has returned. A failure or a cancellation that nobody looked at then fails the call.
/// </summary>
static class Scheduler
{
    static readonly Queue<object> Work = new();
    static readonly List<Task> Started = [];
    static readonly List<(Task Task, object Holder)> Failed = [];
    static Exception unhandled;

    public static void AwaitTask(Task task) => task.GetAwaiter().GetResult();
    public static T AwaitTaskResult<T>(Task<T> task) => task.GetAwaiter().GetResult();
    public static void AwaitValueTask(ValueTask task) => AwaitTask(task.AsTask());
    public static T AwaitValueTaskResult<T>(ValueTask<T> task) => AwaitTaskResult(task.AsTask());

    public static void Enqueue(object item) => Armed(Work).Enqueue(item);
    public static void NoteStart(Task task) => Armed(Started).Add(task);
    public static void NoteFailure(Task task, object holder) => Armed(Failed).Add((task, holder));
    public static void NoteUnhandled(Exception error) => unhandled ??= Armed(error);

    /// <summary>The libraries do not record whether a cancellation was seen.</summary>
    public static void NoteObserved(Task task)
    {
        if (task.IsCanceled)
            Failed.RemoveAll(failure => failure.Task == task);
    }

    public static bool RunOne()
    {
        if (!Work.TryDequeue(out object item))
            return false;
        if (item is Task task)
            ExecuteFromThreadPool(task, Thread.CurrentThread);
        else
            ((IThreadPoolWorkItem)item).Execute();
        return true;
    }

    public static Exception Deadlock() =>
        new PlatformNotSupportedException("A task waits for something that cannot happen during this call.");

    [Calls("System.Threading.Tasks.Task")] static extern void ExecuteFromThreadPool(Task self, Thread thread);

    static T Armed<T>(T value)
    {
        Entry.Unfinished = Finish;
        return value;
    }

    static void Finish()
    {
        while (RunOne())
            continue;
        if (unhandled != null)
            throw unhandled;
        foreach (var (task, holder) in Failed)
        {
            if (task.IsCanceled || (task.IsFaulted && !HolderMethods.IsHandled(holder)))
                AwaitTask(task);
        }
        if (Started.Exists(task => !task.IsCompleted))
            throw Deadlock();
    }
}

[Replaces(typeof(Task))]
static class TaskMethods
{
    public static void ThrowAsync(Exception error, SynchronizationContext context) => Scheduler.NoteUnhandled(error);

    // The libraries offer each asynchronous method that has had to wait to a debugger.
    public static bool AddToActiveTasks(Task task)
    {
        if (Raw.TypeOf(task).Name.StartsWith("AsyncStateMachineBox", StringComparison.Ordinal))
            Scheduler.NoteStart(task);
        return true;
    }

    public static bool SpinThenBlockingWait(Task self, int timeout, CancellationToken cancellation)
    {
        while (!self.IsCompleted)
        {
            cancellation.ThrowIfCancellationRequested();
            if (!Scheduler.RunOne())
                throw Scheduler.Deadlock();
        }
        return true;
    }

    public static bool WaitAllBlockingCore(List<Task> tasks, int timeout, CancellationToken cancellation) =>
        tasks.TrueForAll(task => SpinThenBlockingWait(task, timeout, cancellation));

    public static void ThrowIfExceptional(Task self, bool withCancellation)
    {
        if (Observe(self, withCancellation) is AggregateException errors)
            throw errors;
    }

    public static void AddExceptionsForCompletedTask(ref List<Exception> all, Task task)
    {
        if (Observe(task, true) is AggregateException errors)
            (all ??= []).AddRange(errors.InnerExceptions);
    }

    static AggregateException Observe(Task task, bool withCancellation)
    {
        AggregateException errors = GetExceptions(task, withCancellation);
        if (errors != null)
        {
            UpdateExceptionObservedStatus(task);
            Scheduler.NoteObserved(task);
        }
        return errors;
    }

    [Calls("System.Threading.Tasks.Task")] static extern AggregateException GetExceptions(Task self, bool all);
    [Calls("System.Threading.Tasks.Task")] static extern void UpdateExceptionObservedStatus(Task self);
}

[Replaces("System.Threading.Tasks.TaskExceptionHolder")]
static class HolderMethods
{
    public static void Constructor(object self, Task task)
    {
        Owner(self) = task;
        Scheduler.NoteFailure(task, self);
    }

    public static ExceptionDispatchInfo GetCancellationExceptionDispatchInfo(object self)
    {
        Scheduler.NoteObserved(Owner(self));
        return Cancellation(self);
    }

    [C("AT(ref, $field(System.Threading.Tasks.TaskExceptionHolder.m_cancellationException))")]
    static extern ExceptionDispatchInfo Cancellation(object holder);

    [C("AT(u8, $field(System.Threading.Tasks.TaskExceptionHolder.m_isHandled))")]
    internal static extern bool IsHandled(object holder);

    [C("$field(System.Threading.Tasks.TaskExceptionHolder.m_task)")] static extern ref Task Owner(object holder);
}

[Replaces("System.Threading.ThreadPoolWorkQueue")]
static class WorkQueueMethods
{
    public static void Enqueue(object self, object item, bool global) => Scheduler.Enqueue(item);
}

[Replaces(typeof(Thread))]
static class ThreadMethods
{
    static Thread current;

    public static Thread get_CurrentThread() => current ??= Raw.New<Thread>();
}
