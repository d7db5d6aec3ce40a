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

    /// <summary>
    /// Keeps a StorageMap in a second order too: by up to four fields of its values, or without fields by the
    /// values themselves. An entry in which one of them is null is left out.
    /// </summary>
    [AttributeUsage(AttributeTargets.Field | AttributeTargets.Property, AllowMultiple = true)]
    public sealed class StorageIndexAttribute : Attribute
    {
        public StorageIndexAttribute(string name, params string[] fields) { }

        /// <summary>Storing a second entry with the same fields throws the error Duplicate.</summary>
        public bool Unique { get; set; }
    }

    /// <summary>A string, array or object may be null here. On a method, this applies to the result.</summary>
    [AttributeUsage(AttributeTargets.Parameter | AttributeTargets.Field | AttributeTargets.Property |
                    AttributeTargets.Method)]
    public sealed class MaybeNullAttribute : Attribute { }
}
