// SPDX-License-Identifier: Apache-2.0
using System.Text;

namespace Collation;

// Seeded words, so that ICU judges the tables.
static class Program
{
    const string Alphabet = "aAbeEoOsSdlL01 -_.,'éÉèêëöÖøØåßæÆœçñłŁđðžŠệơиИйеёαάΩ张王李刘陈万丽";

    static void Main()
    {
        var random = new Random(1);
        string Word() =>
            new([.. Enumerable.Range(0, random.Next(1, 4)).Select(_ => Alphabet[random.Next(Alphabet.Length)])]);
        var words = Enumerable.Range(0, 150).Select(_ => Word()).ToList();
        Console.WriteLine(string.Join("|", words.Order()));
        Console.WriteLine(string.Join("|", words.Order(StringComparer.InvariantCultureIgnoreCase)));
        Console.WriteLine(words.Distinct(StringComparer.InvariantCultureIgnoreCase).Count());
        Console.WriteLine(string.Concat(Enumerable.Range(32, 95).Select(c => ((char)c).ToString()).Order()));
        Console.WriteLine(
            string.Concat(words.Select(w => $"{w.IndexOf("e")}{(w.StartsWith("a") || w.EndsWith("ö") ? "+" : "")}")));
        string parts = Alphabet.Normalize(NormalizationForm.FormD);
        Console.WriteLine($"{parts} {parts.Normalize() == Alphabet}");
    }
}
