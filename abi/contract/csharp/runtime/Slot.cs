// SPDX-License-Identifier: Apache-2.0
namespace VTChain.Runtime
{
    /// <summary>The variable that stands for one key during a call, and what storage has under that key.</summary>
    abstract class Slot
    {
        /// <summary>The key and the value as of the last read or write. It is null if they have no JSON.</summary>
        public JsonWriter Known;

        /// <summary>False if nothing can change the value, so it is never compared.</summary>
        public bool IsWatched;

        /// <summary>The contract has a reference to the variable itself.</summary>
        public bool IsEntry;

        public abstract bool IsNull { get; }

        /// <summary>Appends the value to a request.</summary>
        public abstract JsonWriter Write(JsonWriter request);

        /// <summary>Takes over the stored value, and tells whether its objects have certain places in that.</summary>
        public abstract bool Refresh(JsonWriter key, JsonReader stored);

        public JsonWriter Encode(JsonWriter key)
        {
            try
            {
                return Write(new JsonWriter { IsComparing = true }.Values(key));
            }
            catch (ContractException)
            {
                // It then counts as changed, and the attempt to store it reports the cause.
                return null;
            }
        }

        public bool HasChanged(JsonWriter key) => IsWatched && !JsonWriter.AreEqual(Known, Encode(key));

        /// <summary>Whether the value is unchanged, and no part of it was replaced, even by an equal one.</summary>
        public bool IsIntact(JsonWriter key)
        {
            if (!IsWatched)
                return true;
            JsonWriter now = Encode(key);
            if (!JsonWriter.AreEqual(Known, now))
                return false;
            for (Part old = Known.Parts, part = now.Parts; old != null; old = old.Next, part = part.Next)
            {
                if (old.Value != part?.Value)
                    return false;
            }
            return true;
        }

        /// <summary>A quick test that is true at least if a field has changed which an index can use.</summary>
        public bool MayHaveMoved()
        {
            for (Part part = Known?.Images; part != null; part = part.Next)
            {
                if (!Part.HaveSameBytes(part.Value, part.Image))
                    return true;
            }
            return IsEntry || (IsWatched && Known == null);
        }

        /// <summary>During a collection: whether the contract still refers to the value or to a part of it.</summary>
        public virtual bool IsInUse()
        {
            for (Part part = Known?.Parts; part != null; part = part.Next)
            {
                if (IsReachable(part.Value))
                    return true;
            }
            return IsReachable(this);
        }

        [C("gc_is_reachable($0)")] protected static extern bool IsReachable(object value);
    }

    sealed class Slot<T> : Slot
    {
        public T Value;

        public override bool IsNull => Value == null;
        public override JsonWriter Write(JsonWriter request) => request.With(Value);
        public override bool IsInUse() => base.IsInUse() || (!typeof(T).IsValueType && IsReachable(Value));

        public override bool Refresh(JsonWriter key, JsonReader stored)
        {
            var fresh = new Slot<T> { Value = Codec.Read<T>(stored) };
            if (JsonWriter.AreEqual(Known, fresh.Encode(key)))
                return true;
            bool isCertain = Merge.Into(ref Value, fresh.Value);
            Known = Encode(key);
            return isCertain;
        }
    }

    /// <summary>An object in a stored value, and for some a copy of its bytes.</summary>
    sealed class Part
    {
        public object Value, Image;
        public Part Next;

        [C("new_copy($0)")] public static extern object CopyBytes(object value);
        [C("gc_have_same_bytes($0, $1, gc_size_of($0))")] public static extern bool HaveSameBytes(object a, object b);
    }
}
