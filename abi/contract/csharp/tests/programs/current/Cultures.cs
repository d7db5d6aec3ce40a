// SPDX-License-Identifier: Apache-2.0
using System.Globalization;

namespace Cultures;

// The real runtime must have ICU 72, as the table has.
static class Program
{
    const string Names = "en-US en en-AU en-CA en-GB en-IN en-SG de-DE de de-AT de-CH es-ES es es-MX fr-FR fr fr-CH " +
                         "it-IT ja-JP ko-KR nl-NL pl-PL pt-BR pt-PT ru-RU sv-SE zh-CN zh zh-HK zh-TW";

    static void Main()
    {
        var time = new DateTime(2025, 3, 9, 17, 4, 5);
        foreach (string name in Names.Split(' '))
        {
            CultureInfo culture = CultureInfo.GetCultureInfo(name.ToLowerInvariant());
            Console.WriteLine($"{culture} {culture.TwoLetterISOLanguageName} {culture.TextInfo.ListSeparator}");
            foreach (string format in new[] { "C", "N", "P1", "#,0.0‰", "E2" })
                Console.Write(1234567.891m.ToString(format, culture) + " " + (-0.5).ToString(format, culture) + " ");
            foreach (string format in "d,D,f,F,g,G,m,t,T,y,ddd d MMM yy g,MMMM/tt".Split(','))
                Console.Write(time.ToString(format, culture) + "|");
            Console.WriteLine(decimal.Parse((-1234m).ToString("C", culture), NumberStyles.Currency, culture));
            foreach (string format in new[] { "G", "D" })
                Console.WriteLine(DateTime.TryParse(time.ToString(format, culture), culture, out var t) + $" {t:s}");
            Console.WriteLine(string.Compare("a-b", "B", false, culture) + culture.TextInfo.ToTitleCase("ijs élan"));
        }
        CultureInfo.CurrentCulture = new CultureInfo("de-DE");
        Console.WriteLine($"{double.Lerp(1, 2, 0.1):N2} {MathF.Sin(1):F4} {string.Compare("Öl", "Ozean")}");
        CultureInfo.CurrentCulture = CultureInfo.InvariantCulture;
    }
}
