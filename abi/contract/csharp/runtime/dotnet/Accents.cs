// SPDX-License-Identifier: Apache-2.0
using System;
using System.Text;

namespace VTChain.Runtime;

/// <summary>Canonical composition for Latin, Greek and Cyrillic letters, which .NET leaves to ICU.</summary>
static class Accents
{
    // Each row has a combining mark, and then pairs of a letter with that mark and the letter without it.
    static readonly string[] Rows =
    [
        "\u0300àaèeìiòoùuǜüǹnѐеѝиḕēṑōẁwầâằăềêồôờơừưỳy",
        "\u0301áaéeíióoúuýyćcĺlńnŕrśsźzǘüǵgǻåǽæǿøΐϊάαέεήηίιΰϋόούυώωѓгќкḉçḗēḯïḱkḿmṍõṓōṕpṹũẃwấâắăếêốôớơứư",
        "\u0302âaêeîiôoûuĉcĝgĥhĵjŝsŵwŷyẑzậạệẹộọ",
        "\u0303ãañnõoĩiũuṽvẫâẵăẽeễêỗôỡơữưỹy",
        "\u0304āaēeīiōoūuǖüǟäǡȧǣæǭǫȫöȭõȱȯȳyḡgḹḷṝṛ",
        "\u0306ăaĕeğgĭiŏoŭuйиўуḝȩặạ",
        "\u0307ċcėeġgİIżzȧaȯoḃbḋdḟfḣhṁmṅnṗpṙrṡsṥśṧšṩṣṫtẇwẋxẏy",
        "\u0308äaëeïiöoüuÿyϊιϋυёеїіḧhṏõṻūẅwẍxẗt",
        "\u0309ảaẩâẳăẻeểêỉiỏoổôởơủuửưỷy",
        "\u030aåaůuẘwẙy",
        "\u030bőoűu",
        "\u030cčcďděeľlňnřršsťtžzǎaǐiǒoǔuǚüǧgǩkǯʒǰjȟh",
        "\u030fȁaȅeȉiȍoȑrȕu",
        "\u0311ȃaȇeȋiȏoȓrȗu",
        "\u031bơoưu",
        "\u0323ḅbḍdḥhḳkḷlṃmṇnṛrṣsṭtṿvẉwẓzạaẹeịiọoợơụuựưỵy",
        "\u0324ṳu",
        "\u0325ḁa",
        "\u0326șsțt",
        "\u0327çcģgķkļlņnŗrşsţtȩeḑdḩh",
        "\u0328ąaęeįiųuǫo",
        "\u032dḓdḙeḽlṋnṱtṷu",
        "\u032eḫh",
        "\u0330ḛeḭiṵu",
        "\u0331ḇbḏdḵkḻlṉnṟrṯtẕzẖh",
    ];

    public static bool IsMark(char c) => c is >= '\u0300' and <= '\u036f';

    /// <summary>Gives form D. Characters outside the table stay as they are.</summary>
    public static string Decompose(ReadOnlySpan<char> text)
    {
        var result = new StringBuilder(text.Length);
        foreach (char c in text)
            Append(result, c);
        return result.ToString();
    }

    /// <summary>Turns form D into form C.</summary>
    public static string Compose(string text)
    {
        var result = new StringBuilder(text.Length);
        int letter = -1;
        foreach (char c in text)
        {
            bool joins = IsMark(c) && letter >= 0 && (letter == result.Length - 1 || Class(result[^1]) < Class(c));
            if (joins && Composed(result[letter], c) is not '\0' and char composed)
            {
                result[letter] = composed;
                continue;
            }
            letter = IsMark(c) ? letter : result.Length;
            result.Append(c);
        }
        return result.ToString();
    }

    /// <summary>Tells whether the tables here know how a character is normalized.</summary>
    public static bool IsKnown(char c, bool compatibility) =>
        c < 0xa0 || c is >= '\u4e00' and <= '\u9fff' or >= '\u0400' and <= '\u045f' or '€' or '–' or '—' ||
        c is >= '‘' and <= '„' or >= '\u1e00' and <= '\u1e99' or >= '\u1ea0' and <= '\u1eff' or >= 'Ș' and <= 'ț' ||
        c is >= '\u0388' and <= '\u03ce' or 'Ơ' or 'ơ' or 'Ư' or 'ư' or '、' or '。' ||
        (IsMark(c) && Array.Exists(Rows, row => row[0] == c)) ||
        (c < 0x180 && !(compatibility && "\u00a0¨ª¯²³´µ¸¹º¼½¾ĲĳĿŀŉſ".Contains(c)));

    // The canonical combining class of the marks in the table.
    static int Class(char c) =>
        !IsMark(c) ? 0 : c == '\u031b' ? 216 : c is '\u0327' or '\u0328' ? 202 : c > '\u0315' ? 220 : 230;

    static void Append(StringBuilder text, char c)
    {
        char lower = c == 'İ' ? c : char.ToLowerInvariant(c);
        foreach (string row in c < 'À' || IsMark(c) ? [] : Rows)
        {
            for (int i = 1; i < row.Length; i += 2)
            {
                if (row[i] != lower)
                    continue;
                Append(text, lower == c ? row[i + 1] : char.ToUpperInvariant(row[i + 1]));
                Append(text, row[0]);
                return;
            }
        }
        int place = text.Length;
        while (IsMark(c) && place > 0 && Class(text[place - 1]) > Class(c))
            place--;
        text.Insert(place, c);
    }

    static char Composed(char letter, char mark)
    {
        char lower = letter == 'I' && mark == '\u0307' ? letter : char.ToLowerInvariant(letter);
        foreach (string row in Rows)
        {
            for (int i = 1; row[0] == mark && i < row.Length; i += 2)
            {
                if (row[i + 1] == lower)
                    return lower == letter ? row[i]
                         : char.ToUpperInvariant(row[i]) is var upper && upper != row[i] ? upper : '\0';
            }
        }
        return '\0';
    }
}

[Replaces("System.Globalization.Normalization")]
static class NormalizationMethods
{
    public static bool IsNormalized(string text, NormalizationForm form) => Normalize(text, form) == text;
    public static bool IsNormalized(ReadOnlySpan<char> text, NormalizationForm form) =>
        IsNormalized(text.ToString(), form);

    public static string Normalize(string text, NormalizationForm form)
    {
        foreach (char c in text)
        {
            if (!Accents.IsKnown(c, form is NormalizationForm.FormKC or NormalizationForm.FormKD))
                throw new PlatformNotSupportedException($"A contract cannot normalize U+{Messages.Hex(c, 4)}.");
        }
        string parts = Accents.Decompose(text);
        return form is NormalizationForm.FormD or NormalizationForm.FormKD ? parts : Accents.Compose(parts);
    }
}
