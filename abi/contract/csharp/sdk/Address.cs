// SPDX-License-Identifier: Apache-2.0
using System;

namespace VTChain
{
    /// <summary>An account or a contract. Addresses are ordered as storage keys are.</summary>
    public struct Address : IEquatable<Address>, IComparable<Address>
    {
        string text;

        /// <summary>Takes an address with this chain's prefix. The node checks it when it is used.</summary>
        public static Address Parse(string text) =>
            FromNode(text?.ToLowerInvariant() ?? throw new ArgumentNullException(nameof(text)));

        public static bool operator ==(Address left, Address right) => left.text == right.text;
        public static bool operator !=(Address left, Address right) => left.text != right.text;

        public bool Equals(Address other) => text == other.text;
        public int CompareTo(Address other) => string.CompareOrdinal(text, other.text);
        public override bool Equals(object obj) => obj is Address other && Equals(other);
        public override int GetHashCode() => text?.GetHashCode() ?? 0;
        public override string ToString() => text ?? "";

        internal static Address FromNode(string text) => new Address { text = text };
    }
}
