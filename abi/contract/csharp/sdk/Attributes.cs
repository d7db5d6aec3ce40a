// SPDX-License-Identifier: Apache-2.0
using System;

namespace VTChain
{
    /// <summary>Marks the one class whose public methods are the contract.</summary>
    [AttributeUsage(AttributeTargets.Class)]
    public sealed class ContractAttribute : Attribute { }

    /// <summary>The method cannot change anything, and can be asked without a transaction.</summary>
    [AttributeUsage(AttributeTargets.Method)]
    public sealed class ViewAttribute : Attribute { }

    /// <summary>The method accepts assets. Chain.Received tells what came.</summary>
    [AttributeUsage(AttributeTargets.Method)]
    public sealed class PayableAttribute : Attribute { }

    /// <summary>The method may be called while the contract is running already.</summary>
    [AttributeUsage(AttributeTargets.Method)]
    public sealed class ReentrantAttribute : Attribute { }

    /// <summary>Only the contract itself may call the method, which its timers do.</summary>
    [AttributeUsage(AttributeTargets.Method)]
    public sealed class InternalAttribute : Attribute { }

    /// <summary>A string, array or object may be null here. On a method, this applies to the result.</summary>
    [AttributeUsage(AttributeTargets.Parameter | AttributeTargets.Field | AttributeTargets.Property |
                    AttributeTargets.Method)]
    public sealed class MaybeNullAttribute : Attribute { }
}
