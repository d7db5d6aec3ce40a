// SPDX-License-Identifier: Apache-2.0
using System;
using VTChain.Runtime;

namespace VTChain
{
    /// <summary>
    /// A named error. The node and other contracts report theirs with this class. A subclass called
    /// NotOwnerException fails the call with the error NotOwner.
    /// </summary>
    public class ContractException : Exception
    {
        public ContractException(string name, string message) : base(message)
        {
            GivenName = name;
        }

        protected ContractException(string message = "") : base(message) { }

        /// <summary>The error's name on the chain, such as "InsufficientFunds".</summary>
        public string Name => Entry.NameOf(this);

        internal string GivenName { get; }
    }
}
