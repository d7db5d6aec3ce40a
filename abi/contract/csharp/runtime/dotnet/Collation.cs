// SPDX-License-Identifier: Apache-2.0
using System;
using System.Globalization;

namespace VTChain.Runtime;

/// <summary>
/// Compares strings as the invariant culture does with ICU: by letters, then by accents, then by case. It knows
/// Latin, Greek, Cyrillic, Korean and Chinese. Where the answer depends on another character, the call fails.
/// </summary>
[Replaces(typeof(CompareInfo))]
static unsafe class Collation
{
    const int Unknown = int.MaxValue;
    const char FirstHan = '\u4e00', LastHan = '\u9fa5', FirstHangul = '\uac00', LastHangul = '\ud7a3';

    const string Letters = "\t\n\v\f\r _-–—,、;:!¡?¿.。·'\"«»()[]{}§¶@*/\\&#%•`´^¯¨¸°©®→+±÷×<=>¬|¦~−¤¢$£¥₩€₹₽" +
                           "0123456789abcdefghiıjklmnŋopqĸrstŧuvwxyzþ" +
                           "αβγδεζηθικλμνξοπρστυφχψωабвгдђеєжзѕиійјклљмнњопрстћуфхцчџшщъыьэюя";

    // U+0363 stands for the difference that sets letters such as æ and ß apart from their spellings.
    const string Marks = "\u0301\u0300\u0306\u0302\u030c\u030a\u0308\u030b\u0303\u0307\u0338\u0327\u0328\u0304\u0335" +
                         "\u0309\u030f\u0311\u031b\u0323\u0324\u0325\u0326\u032d\u032e\u0330\u0331\u0363";

    // Chinese characters sort by their codes, except that in each of these words the rest follows the first.
    const string MovedHan =
        "丌亐卄 专丗 严丽 丸义 乌尹 倿倻 僴僲 儞儫 全氽 兹养 册囘 冕最 剱剶剩 劲労 半卌 卽卿 原虒 " +
        "厣厩 厫厯 叢壡 啹啙啫 喾喍 嘧噑噓嘟嘠 噝噴 嚓嚺 囄囍 囋囎 國圏 垵城 堔埪 塈堽塃 夌変 夑夓 " +
        "奍奔 奖奊 姗妍 娈姬 娴娽娬 媯嫏媐 嬢嬴 嬽嬹 孰孲 宫宧 寕寪 専将 山乢 峅岍 嵝嵊 巂嶻 巐巎 " +
        "巕巗 幏幈 幙幛 幹乡 应庘 廃廊 廌廄 廭龐 徍徔 徣徚 徴徲 愦慨 懔憻 戟戦 戯戱 戲戴 扖扏 " +
        "扬扟 报扸 掽掲 搅搜 摊揅 撄撇搱摖 撺擆 擱擥 攐攒 攧攥 敌啟 敪敭 斃贁 旆旊 晖勗 晩曽 暃暑 " +
        "曗曚 書曺 朢膤 杩极 榌榔榘榊 槡槩樮 樱橥橴 櫦櫫櫭 欅欌櫷 欢欤 氵氺 汤汷 泾泚 浕洍洖 涩涙 " +
        "渗渚湴渃 溌滋滞溁 滪漓滌滚 潍漋漽 澝濐澙 濓濖澀 瀔濳 灣灎 灳炇 焘焔 煀煮 煸煺煛 熙熦蒸 熵黙 " +
        "爎爕爋 爳噕 爾丬 牿犁 猡猪 猹獁 獊獄 獕獋 玉王 珲琉 琓珷 琼琞 璌璎璓 璤璢 町甼 畩異 畺畱 " +
        "疯疺 瘘瘟瘧 瘿癊 癡癣 皈畠 盘盛 眬眿 眾睁 睭睡 矙矖 码泵 碜碰硾 碹磁 磙磜磤 祎视 祯祦 " +
        "祸禄視 禽萬 秾稆 稳穊 穒穉 穰穳 竰竮 笾笄 简節 篓築 篯簑簕 籏籕籖 籨籪 籶娄 粑畨 粝粣 " +
        "粵糀 糢糨 糰糲 糹纟 糿纠 紉纡红纣纤纥约级纨纩纪纫纶 紧纬纭纮纯纰纱纲纳纴纵纷纸纹纺纻纼纽纾 " +
        "経线绀绁绂练组绅细织终绉绊绋绌绍绎经绐 絷绑绒结绔绕绖绗绘给绚绛络绝绞统絛 綛绠绡绢绣绤绥绦继绨 " +
        "緕绩绪绫绬续绮绯绰绱绲绳维绵绶绷绸绹绺绻综绽绾绿缀缁緓 縇缂缃缄缅缆缇缈缉缊缋缌缍缎缏缐缑缒缓缔缕编缗缘 " +
        "縨缙缚缛缜缝缞缟缠缡缢缣缤 繍缥缦缧缨缩缪缫繈 繥繧繱缬缭缮缯繋 繺缰缱缲缳缴 纒缵 缺缼 置署 羙羕 " +
        "翶翼 联聠 聳聮 胁朑 胬脉 腚幐朡 膣朥 臘臖 興舆 苏茾芿 茕茒 药茝茣荫 莽荓 萨著莭 薬薮薩 " +
        "藓蘤 藵藮 蘔蘢蘒 蘷蘱 虔彪 蚪蚬 蛏蚈 蛴蛖 蜗蜫蝆 螀蟡蝹 蟵蠁蠎 蠤蠴 袮袰 褄裦 褲褴 襅襔 " +
        "襴襽 見见 覌覙观 覎觃 覔规觅 覚觇览觉 覜觊 覡觋 覥觌觍 親觎 覯觏 観觐觑 觞觜 觴鵤 訁讠 " +
        "計计订讣认讥 訚讦讧讨让讪讫讬训议讯记讱 訳讲讳讴讵讶讷许讹论讻讼讽设访诀 " +
        "詠证诂诃评诅识诇诈诉诊诋诌词诎诏诐译诒 誊誠诓诔试诖诗诘诙诚诛诜话诞诟诠诡询诣诤该详诧诨诩 " +
        "誮诪诫诬语诮误诰诱诲诳说诵诶 諚諩请诸诹诺读诼诽课诿谀谁谂调谄谅谆谇谈谉谊 " +
        "謃谋谌谍谎谏谐谑谒谓谔谕谖谗谘谙谚谛谜谝谞 謢谟谠谡谢谣谤谥谦谧 謾谨谩谪谫谬 譜谭谮谯谰谱谲譍 " +
        "譲谳谴谵 讖谶 豵豷 貝贝 負贞负贠 貤贡财 貮责贤败账货质贩贪贫贬购贮贯 賁贰贱贲贳贴贵贶贷贸费贺贻 " +
        "賎贼贽贾贿赀赁赂赃资赅赆 賘赇赈赉赊 賬赋赌赍赎赏赐赑赒赓赔赕 賵赖赗 賽赘赙赚赛 贅赜 贌赝赞赟赠 " +
        "贏赡赢 贛赣 跞践趼 踯踺踫 蹧蹮躀 躪躨 車车 軋轧 軍轨 軕轩轪轫 軣转轭轮软轰 " +
        "軽轱轲轳轴轵轶轷轸轹轺轻軭 輌轼载轾轿辀辁辂较 輕辄辅辆 輬辇辈辉辊辋辌辍辎 輼辏辐辑辒输辔 轅辕辖辗 " +
        "轌辘 轔辙辚 辽巡 迟迬 遱遳 遼邆 邅邉 郑郓 酀酂 釒钅 釔钆钇 釢针钉钊钋钌 " +
        "釼钍钎钏钐钑钒钓钔钕钖钗 鈬钘钙钚钛钜钝钞钟钠钡钢钣钤钥钦钧钨钩钪钫钬钭钮钯 " +
        "鉴銏钰钱钲钳钴钵钶钷钸钹钺钻钼钽钾钿铀铁铂铃铄铅铆铇铈铉铊铋铌铍铎 " +
        "銱铏铐铑铒铓铔铕铖铗铘铙铚铛铜铝铞铟铠铡铢铣铤铥铦铧铨铩铪铫铬铭铮铯铰铱铲铳铴铵银铷 " +
        "鋶铸铹铺铻铼铽链铿销锁锂锃锄锅锆锇锈锉锊锋锌锍锎锏锐锑锒锓锔锕鉼 " +
        "鍆鍈锖锗锘错锚锛锜锝锞锟锠锡锢锣锤锥锦锧锨锩锪锫锬锭键锯锰锱錨 " +
        "鎇锲锳锴锵锶锷锸锹锺锻锼锽锾锿镀镁镂镃镄镅 鎿镆镇镈镉镊镋镌镍镎镏镐镑镒镓镔镕鎩 " +
        "鏲鏹镖镗镘镙镚镛镜镝镞镟镠 鐨镡镢镣镤镥镦镧镨镩镪镫鏴 鑁镬镭镮镯镰镱 鑔鑧镲 鑦镳镴 鑳镵镶 镸长 " +
        "門门 閂闩 閅闪 閊闫闬闭问闯 閗闰闱闲闳间闵闶闷 閠闸闹 閪闺闻闼闽闾闿阀阁阂 閴阃阄阅阆 " +
        "闂阇阈阉阊阋阌阍阎阏阐閷 闏阑阒阓阔阕 闘阖阗阘阙 闝阚 闦阛 险陚 階隐 韋韦 韌韧 韎韨 韕韩 " +
        "韚韪韫 韟韬韛 音竟章 頁页 頄顶顷 頉顸项顺须 頓顼顽顾顿颀颁颂颃预 頚颅领颇颈 頬颉颊颋颌颍颎颏頤頥 " +
        "頽颐频颒颓颔颕颖 顊颗頾 顕题颙颚颛颜额 類颞颟颠颡 顨颢颣 顫颤 顯颥 顰颦 顲颧 風风 颪飏 " +
        "颱飐飑飒 颷飓 颺飔飖 飀飕飗 飄飘 飊飙飚 飛飞 飠饣 飤饤饥 飨饦饧 飲饨饩饪饫饬饭饮 " +
        "飿饯饰饱饲饳饴飺 餏饵饶饷饸饹饺饻饼 餙餝饽饾饿馀馁馂 餩馃馄馅馆 餵餷馇馈馊馋 饂馉馌馍馎馏馐 饉馑馒 " +
        "饓馓馔 馬马 馮驭 馵驮驯驰 駇驱驲驳驴 駠驵驶驷驸驹驺驻驼驽驾驿骀 駲骁骂骃骄骅骆骇骈骉 " +
        "騃骊骋验骍骎骏駳 験骐骑骒骓骔骕骖 騨骗骘骙骚骛 騸骜骝骞骟 驇骠骡骢 驕骣 驟骤 驣骥 驧骦骧 髻鬇 " +
        "鬘鬝 魚鱼 魞鱽 魢鱾 魹鱿鲀鲁鲂鲃 鮘鮣鲄鲅鲆鲇鲈鲉鲊鲋鲌鲍鲎鲏鲐 鮴鮺鲑鲒鲓鲔鲕鲖鲗鲘鲙鲚鲛鲜鲝鲞鲟 " +
        "鯓鯽鲠鲡鲢鲣鲤鲥鲦鲧鲨鲩鲪鲫鲬 鯵鯻鲭鲮鲯鲰鲱鲲鲳鲴鲵鲶鲷鲸鲹鲺鲻 鰛鰠鲼鲽鲿鳀鳁鳂鳃鳄鳅鳆鳇鳈鳉鳊鳋 " +
        "鰰鲾鳌鳍鳎鳏鳐鳑鳒 鱈鷠鳓鳔鳕鳖鳗鳘鳙鳚鳛 鱛鳜鳝鳞鳟 鱫鳠鳡鳢鳣鱨 鱰鳤 鳥鸟 鳰鸠鸡 鳶鸢鸣鸤 " +
        "鴎鸥鸦鸧鸨鸩鴊 鴬鸪鸫鸬鸭鸮鸯鸰鸱鸲鸳鸴鸵鸶 鵉鸷鸸鸹鸺鸻鸼鸽鸾鸿 鵥鹀鹁鹂鹃鹄鹅鹆鹇鹈 " +
        "鶏鶑鹉鹊鹋鹌鹍鹎鹏鹐鹑鹒鹓鹔 鶫鹕鹖鹗鹙鹚鹛鹜 鷏鹘鹝鹞鹟鹠鹡鹢鹣鹤鷋 鷟鹥鹦鹧鹨 鷼鹩鹪鹫鹬鷹 " +
        "鸊鹭鹮鹯鹰 鸒鹱鹲 鸚鹳鹴 鹹鹾 麫麸 麴麹 麵麺 黒墨 黿鼋 鼂鼌 鼉鼍 齊齐 齒齿 齔龀 齕龁 齘龂 " +
        "齡齣龃龄龅龆 齩龇龈 齬龉龊 齷龋龌 龍龙 龕龚龛 龜龟 ";

    static readonly string[] Spellings =
    [
        "ß=s\u0363s", "æ=a\u0363e", "œ=o\u0363e", "ð=d\u0363", "ґ=г\u0363", "ø=o\u0338", "ł=l\u0335", "đ=d\u0335",
        "ħ=h\u0335", "и\u0306=й",
    ];

    static readonly byte[] Ascii = new byte[128];

    static Collation()
    {
        for (int c = 0; c < Ascii.Length; c++)
            Ascii[c] = (byte)(Letters.IndexOf((char)(c is >= 'A' and <= 'Z' ? c | 0x20 : c)) + 1);
    }

    public static int CompareStringCore(CompareInfo self, ReadOnlySpan<char> left, ReadOnlySpan<char> right,
                                        CompareOptions options)
    {
        const CompareOptions Supported =
            CompareOptions.IgnoreCase | CompareOptions.IgnoreNonSpace | CompareOptions.StringSort;
        if ((options & ~Supported) != 0)
            throw Refusal("these CompareOptions");
        if (left.SequenceEqual(right))
            return 0;
        if (Cultures.HasOwnOrder(self) && !(IsAscii(left) && IsAscii(right)))
            throw Refusal("letters that this language orders in its own way");
        left = Spell(left);
        right = Spell(right);
        int order = CompareLevel(left, right, 1);
        if (order == 0 && (options & CompareOptions.IgnoreNonSpace) == 0)
            order = CompareLevel(left, right, 2);
        return order == 0 && (options & CompareOptions.IgnoreCase) == 0 ? CompareLevel(left, right, 3) : order;
    }

    public static int GetHashCodeOfStringCore(CompareInfo self, ReadOnlySpan<char> text, CompareOptions options)
    {
        int hash = 0;
        foreach (char c in Spell(text))
        {
            if (Weight(c, 1) is not (0 or Unknown) and int weight)
                hash = hash * 31 + weight;
        }
        return hash;
    }

    public static bool StartsWithCore(CompareInfo self, ReadOnlySpan<char> text, ReadOnlySpan<char> part,
                                      CompareOptions options, int* length) =>
        MatchesAt(text, 0, Checked(text, part, options, length), options) ||
        (text.Length > 0 && !IsPlain(text[0]) && Doubt(text[0]));

    public static bool EndsWithCore(CompareInfo self, ReadOnlySpan<char> text, ReadOnlySpan<char> part,
                                    CompareOptions options, int* length)
    {
        Checked(text, part, options, length);
        for (int i = 1; i <= part.Length; i++)
        {
            if (i > text.Length || !Same(text[^i], part[^i], options))
                return i <= text.Length && !IsPlain(text[^i]) && Doubt(text[^i]);
        }
        return true;
    }

    public static int IndexOfCore(CompareInfo self, ReadOnlySpan<char> text, ReadOnlySpan<char> part,
                                  CompareOptions options, int* length, bool forward)
    {
        Checked(text, part, options, length);
        for (int i = 0, last = text.Length - part.Length; i <= last; i++)
        {
            if (MatchesAt(text, forward ? i : last - i, part, options))
                return forward ? i : last - i;
        }
        return -1;
    }

    static Exception Refusal(string what) => new PlatformNotSupportedException(
        "A contract cannot compare strings with " + what +
        " by culture; use StringComparison.Ordinal or StringComparer.Ordinal.");

    static bool Doubt(char c) => throw Refusal("U+" + Messages.Hex(c, 4));

    // Searching is ordinal as long as no character is ignored, joins its neighbour or has several spellings.
    static bool IsPlain(char c) =>
        c is >= ' ' and <= '~' or >= '\t' and <= '\r' ||
        char.GetUnicodeCategory(c) is not (UnicodeCategory.Control or UnicodeCategory.Format or
                                           UnicodeCategory.NonSpacingMark or
                                           UnicodeCategory.SpacingCombiningMark or UnicodeCategory.EnclosingMark);

    static ReadOnlySpan<char> Checked(ReadOnlySpan<char> text, ReadOnlySpan<char> part, CompareOptions options,
                                      int* length)
    {
        if ((options & ~CompareOptions.IgnoreCase) != 0)
            throw Refusal("these CompareOptions");
        bool isAscii = true;
        foreach (char c in part)
            isAscii &= IsPlain(c) ? c < 0x80 : Doubt(c);
        foreach (char c in isAscii ? [] : text)
            _ = Accents.IsMark(c) && Doubt(c);
        if (length != null)
            *length = part.Length;
        return part;
    }

    static bool Same(char a, char b, CompareOptions options) =>
        a == b || (options != 0 && char.ToUpperInvariant(a) == char.ToUpperInvariant(b));

    static bool MatchesAt(ReadOnlySpan<char> text, int start, ReadOnlySpan<char> part, CompareOptions options)
    {
        int count = 0;
        while (count < part.Length && start + count < text.Length && Same(text[start + count], part[count], options))
            count++;
        if (count > 0 && start + count < text.Length && !IsPlain(text[start + count]) &&
            (count < part.Length || !char.IsControl(text[start + count])))
            Doubt(text[start + count]);
        return count == part.Length;
    }

    static bool IsAscii(ReadOnlySpan<char> text)
    {
        int plain = 0;
        while (plain < text.Length && text[plain] < 0x80)
            plain++;
        return plain == text.Length;
    }

    // Writes letters and their marks apart. In Russian, й is a letter of its own.
    static ReadOnlySpan<char> Spell(ReadOnlySpan<char> text)
    {
        if (IsAscii(text))
            return text;
        string spelled = Accents.Decompose(text);
        foreach (string rule in Spellings)
        {
            string from = rule[..rule.IndexOf('=')], to = rule[(from.Length + 1)..];
            spelled = spelled.Replace(from, to).Replace(from.ToUpperInvariant(), to.ToUpperInvariant());
        }
        return spelled;
    }

    static int CompareLevel(ReadOnlySpan<char> left, ReadOnlySpan<char> right, int level)
    {
        for (int i = 0, j = 0;; i++, j++)
        {
            int a = Next(left, ref i, level), b = Next(right, ref j, level);
            if ((a == Unknown || b == Unknown) && (a != b || left[i] != right[j]))
                Doubt(a == Unknown ? left[i] : right[j]);
            if (a != b || a == 0)
                return a < b ? -1 : a > b ? 1 : 0;
        }
    }

    static int Next(ReadOnlySpan<char> text, ref int position, int level)
    {
        for (; position < text.Length; position++)
        {
            if (Weight(text[position], level) is not 0 and int weight)
                return weight;
        }
        return 0;
    }

    // 0 if the character is ignored at this level.
    static int Weight(char c, int level)
    {
        if (Accents.IsMark(c))
            return !Marks.Contains(c) ? Unknown : level == 1 ? 0 : level == 2 ? 2 + Marks.IndexOf(c) : 1;
        int letter = c < Ascii.Length ? Ascii[c] : Primary(c);
        if (level == 1 || letter is 0 or Unknown)
            return letter;
        return level == 3 && (c is >= 'A' and <= 'Z' || (c >= Ascii.Length && char.IsUpper(c))) ? 2 : 1;
    }

    static int Primary(char c)
    {
        if (c is >= FirstHangul and <= LastHangul)
            return c;
        if (c is < FirstHan or > LastHan)
            return Letters.IndexOf(char.ToLowerInvariant(c)) is >= 0 and int index ? index + 1 : Unknown;
        int place = MovedHan.IndexOf(c);
        if (place < 0)
            return c << 10;
        int word = MovedHan.LastIndexOf(' ', place) + 1;
        return (MovedHan[word] << 10) + place - word;
    }
}
