// SPDX-License-Identifier: Apache-2.0
using System;
using System.Collections.Generic;
using System.Numerics;
using System.Runtime.CompilerServices;

namespace VTChain.Runtime
{
    /// <summary>
    /// Converts between C# values and JSON. The translator (Schema.Bind) redirects each use of Read and Write to
    /// the method for that type, and refuses a type that has none.
    /// </summary>
    static unsafe class Codec
    {
        public static extern T Read<T>(JsonReader json);
        public static extern void Write<T>(JsonWriter json, T value);

        /// <summary>Writes a storage key: each item of a tuple, or else the one value.</summary>
        public static JsonWriter WriteKey<T>(JsonWriter json, T key)
        {
            if (typeof(ITuple).IsAssignableFrom(typeof(T)))
                WriteFields(json, key, false);
            else
                Write(json, key);
            return json;
        }

        /// <summary>Writes a key in one way for all its spellings.</summary>
        public static JsonWriter WriteCanonicalKey<T>(JsonWriter json, T key)
        {
            var writer = new KeyWriter { Json = json };
            if (typeof(ITuple).IsAssignableFrom(typeof(T)))
                Raw.VisitFields(ref key, ref writer);
            else
                writer.Visit(null, ref key);
            return json;
        }

        public static T ReadKey<T>(JsonReader json)
        {
            if (!typeof(ITuple).IsAssignableFrom(typeof(T)))
                return Read<T>(json);
            var reader = new FieldReader { Json = json };
            T key = default(T);
            Raw.VisitFields(ref key, ref reader);
            return key;
        }

        public static void WriteFields<T>(JsonWriter json, T record, bool named)
        {
            if (!typeof(T).IsValueType && record.GetType() != typeof(T))
                throw JsonReader.Mismatch("exactly a " + typeof(T).Name + ", and would lose fields");
            var writer = new FieldWriter { Json = json, Named = named };
            Raw.VisitFields(ref record, ref writer);
        }

        static bool ReadBool(JsonReader json)
        {
            string word = json.Word();
            return word == "true" || (word == "false" ? false : throw JsonReader.Mismatch("a bool"));
        }

        static int ReadInt32(JsonReader json)
        {
            long value = json.Number();
            return value == (int)value ? (int)value : throw JsonReader.Mismatch("an integer of 32 bits");
        }

        static long ReadInt(JsonReader json) => json.Number();
        static string ReadString(JsonReader json) => json.Text();
        static byte[] ReadBytes(JsonReader json) => json.Bytes();
        static Amount ReadAmount(JsonReader json) => Amount.Parse(json.Word());
        static BigInteger ReadBigint(JsonReader json) => BigInteger.Parse(json.Word());
        static Address ReadAddress(JsonReader json) =>
            Address.FromNode(json.Text() ?? throw JsonReader.Mismatch("an address"));
        static Asset ReadAsset(JsonReader json) => Asset.FromNode(json.Text());
        static T? ReadNullable<T>(JsonReader json) where T : struct => json.SkipNull() ? default(T?) : Read<T>(json);
        static T[] ReadArray<T>(JsonReader json) => ReadList<T>(json)?.ToArray();

        // decimal.Parse would round silently what has too many digits.
        static decimal ReadDecimal(JsonReader json)
        {
            string word = json.Word();
            return decimal.TryParse(word, out decimal value) && Significant(value.ToString()) == Significant(word)
                ? value
                : throw JsonReader.Mismatch("a number that a C# decimal holds exactly");
        }

        static string Significant(string number) =>
            (number.IndexOf('.') < 0 ? number : number.TrimEnd('0').TrimEnd('.')).TrimStart('-');

        static T ReadEnum<T>(JsonReader json)
        {
            var type = (TypeInfo)typeof(T);
            int index = Enums.IndexOf(type, json.Text());
            ulong bits = index >= 0 ? type.MemberValue(index) : throw JsonReader.Mismatch("a member of " + type.Name);
            return Raw.At<T>((byte*)&bits);
        }

        static List<T> ReadList<T>(JsonReader json)
        {
            if (json.SkipNull())
                return null;
            var list = new List<T>();
            for (json.Open('['); !json.AtEnd;)
                list.Add(Read<T>(json));
            json.Close();
            return list;
        }

        static T ReadRecord<T>(JsonReader json)
        {
            T record = default(T);
            if (!typeof(T).IsValueType)
            {
                if (json.SkipNull())
                    return record;
                record = Raw.New<T>();
            }
            var reader = new FieldReader { Json = json.Open('{'), First = json.Position };
            Raw.VisitFields(ref record, ref reader);
            json.Close();
            return record;
        }

        static void WriteBool(JsonWriter json, bool value) => json.Word(value ? "true" : "false");
        static void WriteInt32(JsonWriter json, int value) => json.Number(value);
        static void WriteInt(JsonWriter json, long value) => json.Number(value);
        static void WriteString(JsonWriter json, string value) => json.Text(value);
        static void WriteBytes(JsonWriter json, byte[] value) => json.Note(value, true).Bytes(value);
        static void WriteAmount(JsonWriter json, Amount value) => json.Text(value.ToString());
        static void WriteBigint(JsonWriter json, BigInteger value) => json.Text(value.ToString());
        static void WriteDecimal(JsonWriter json, decimal value) => json.Text(value.ToString());
        static void WriteAddress(JsonWriter json, Address value) => json.Text(value.ToString());
        static void WriteAsset(JsonWriter json, Asset value) => json.Text(value.ToString());
        static void WriteArray<T>(JsonWriter json, T[] items) => WriteList(json, items);

        static void WriteEnum<T>(JsonWriter json, T value) =>
            json.Text(Enums.NameOf((TypeInfo)typeof(T), Enums.Bits(ref value)) ??
                      throw JsonReader.Mismatch("a member of " + typeof(T).Name));

        static void WriteNullable<T>(JsonWriter json, T? value) where T : struct
        {
            if (value.HasValue)
                Write(json, value.Value);
            else
                json.Null();
        }

        static void WriteList<T>(JsonWriter json, IEnumerable<T> items)
        {
            if (items == null)
            {
                json.Null();
                return;
            }
            if (json.IsComparing && !(items is ICollection<T>) && !(items is IReadOnlyCollection<T>))
            {
                json.Number((long)Raw.Address(items)).OmitsSequence = true;
                return;
            }
            json.Note(items).Open('[');
            foreach (T item in items)
                Write(json, item);
            json.Close(']');
        }

        static void WriteRecord<T>(JsonWriter json, T record)
        {
            if (record == null)
            {
                json.Null();
                return;
            }
            if (Raw.HasSetters<T>())
                json.Note(record);
            WriteFields(json.Open('{'), record, true);
            json.Close('}');
        }

        struct FieldWriter : IFieldVisitor
        {
            public JsonWriter Json;
            public bool Named;

            public void Visit<T>(string name, ref T field)
            {
                if (Named)
                    Json.Name(name);
                Write(Json, field);
            }
        }

        struct KeyWriter : IFieldVisitor
        {
            public JsonWriter Json;

            public void Visit<T>(string name, ref T field)
            {
                if (typeof(T) == typeof(Address))
                    Json.Text(Keys.OfAddress(field.ToString()));
                else if (typeof(T) == typeof(Asset))
                    Json.Text(Keys.OfAsset(field.ToString()));
                else
                    Write(Json, field);
            }
        }

        // Reads an object's fields by name, or without First the items of a key by position. A field that was
        // added after the value was stored keeps its default.
        struct FieldReader : IFieldVisitor
        {
            public JsonReader Json;
            public byte* First;

            public void Visit<T>(string name, ref T field)
            {
                if (First == null || Json.Find(name, First))
                    field = Read<T>(Json);
            }
        }
    }
}
