// SPDX-License-Identifier: Apache-2.0
namespace VTChain.Runtime;

/// <summary>
/// The formats that .NET reports with ICU 72, whose data is Unicode's CLDR. The columns are in the order in which
/// Cultures.cs reads them, and "~" separates items. An empty column is as in the language's first row.
/// </summary>
static class CultureTable
{
    public static string[] Rows() =>
    [
        "en-US|,|-|NaN|∞|-∞|.|,|3|3|1|1|$|.|,|3|2|0|1|/|:|AM|PM|0|0|MMMM d|M/d/yyyy~MMM d, yyyy~M/d/yy|dddd, MMMM" +
            " d, yyyy~MMMM d, yyyy|h:mm\u202ftt|h:mm:ss\u202ftt|MMMM yyyy|Sunday~Monday~Tuesday~Wednesday~Thursday~Fr" +
            "iday~Saturday|Sun~Mon~Tue~Wed~Thu~Fri~Sat|Su~Mo~Tu~We~Th~Fr~Sa|January~February~March~April~May~June~Jul" +
            "y~August~September~October~November~December~|Jan~Feb~Mar~Apr~May~Jun~Jul~Aug~Sep~Oct~Nov~Dec~|January~F" +
            "ebruary~March~April~May~June~July~August~September~October~November~December~|Jan~Feb~Mar~Apr~May~Jun~Ju" +
            "l~Aug~Sep~Oct~Nov~Dec~|AD|A",
        "en||||||||||||¤|||||||||||||||||||||||||||",
        "en-AU|||||||||||||||||||||am|pm|1||d MMMM|d/M/yyyy~d MMM yyyy~dd/MM/yyyy~d/M/yy|dddd, d MMMM yyyy~d MMMM" +
            " yyyy||||||||Jan~Feb~Mar~Apr~May~Jun~Jul~Aug~Sept~Oct~Nov~Dec~||Jan~Feb~Mar~Apr~May~June~July~Aug~Sept~O" +
            "ct~Nov~Dec~||AD",
        "en-CA|||||||||||||||||||-||a.m.|p.m.||||yyyy-MM-dd~MMM d, yyyy|||||||||||||AD",
        "en-GB||||||||||||£|||||||||am|pm|1|2|d MMMM|dd/MM/yyyy~d MMM yyyy|dddd, d MMMM yyyy~d MMMM yyyy|HH:mm|HH" +
            ":mm:ss||||||Jan~Feb~Mar~Apr~May~Jun~Jul~Aug~Sept~Oct~Nov~Dec~||Jan~Feb~Mar~Apr~May~Jun~Jul~Aug~Sept~Oct~" +
            "Nov~Dec~||AD",
        "en-IN||||||||3~2||||₹|||3~2||||||am|pm|||d MMMM|dd/MM/yyyy~d MMM yyyy~d/M/yyyy~dd/MM/yy|dddd, d MMMM yyy" +
            "y~d MMMM yyyy||||||||Jan~Feb~Mar~Apr~May~Jun~Jul~Aug~Sept~Oct~Nov~Dec~||Jan~Feb~Mar~Apr~May~Jun~Jul~Aug~" +
            "Sept~Oct~Nov~Dec~||AD",
        "en-SG|||||||||||||||||||||am|pm|||d MMMM|d/M/yyyy~d MMM yyyy~dd/MM/yyyy~d/M/yy|dddd, d MMMM yyyy~d MMMM " +
            "yyyy||||||||Jan~Feb~Mar~Apr~May~Jun~Jul~Aug~Sept~Oct~Nov~Dec~||Jan~Feb~Mar~Apr~May~Jun~Jul~Aug~Sept~Oct~" +
            "Nov~Dec~||AD",
        "de-DE|;|-|NaN|∞|-∞|,|.|3|3|0|0|€|,|.|3|2|3|8|.|:|AM|PM|1|2|d. MMMM|dd.MM.yyyy~dd.MM.yy~d.M.yyyy|dddd, d." +
            " MMMM yyyy~d. MMMM yyyy|HH:mm|HH:mm:ss|MMMM yyyy|Sonntag~Montag~Dienstag~Mittwoch~Donnerstag~Freitag~Sam" +
            "stag|So~Mo~Di~Mi~Do~Fr~Sa|So.~Mo.~Di.~Mi.~Do.~Fr.~Sa.|Januar~Februar~März~April~Mai~Juni~Juli~August~Sep" +
            "tember~Oktober~November~Dezember~|Jan~Feb~Mär~Apr~Mai~Jun~Jul~Aug~Sep~Okt~Nov~Dez~|Januar~Februar~März~A" +
            "pril~Mai~Juni~Juli~August~September~Oktober~November~Dezember~|Jan.~Feb.~März~Apr.~Mai~Juni~Juli~Aug.~Se" +
            "pt.~Okt.~Nov.~Dez.~|n. Chr.|n. Chr.",
        "de||||||||||||¤|||||||||||||||||||||||||||",
        "de-AT|||||||\u00a0||||||||||2|9||||||||||||||||Jänner~Februar~März~April~Mai~Juni~Juli~August~September~" +
            "Oktober~November~Dezember~|Jän~Feb~Mär~Apr~Mai~Jun~Jul~Aug~Sep~Okt~Nov~Dez~|Jänner~Februar~März~April~Ma" +
            "i~Juni~Juli~August~September~Oktober~November~Dezember~|Jän.~Feb.~März~Apr.~Mai~Juni~Juli~Aug.~Sep.~Okt." +
            "~Nov.~Dez.~||",
        "de-CH||||||.|'|||1|1|CHF|.|'|||2|2|||||||||||||||So~Mo~Di~Mi~Do~Fr~Sa||||||",
        "es-ES|;|-|NaN|∞|-∞|,|.|3|3|0|0|€|,|.|3|2|3|8|/|:|a.\u202fm.|p.\u202fm.|1|2|d 'de' MMMM|d/M/yyyy~d MMM yy" +
            "yy~d/M/yy|dddd, d 'de' MMMM 'de' yyyy~d 'de' MMMM 'de' yyyy|H:mm|H:mm:ss|MMMM 'de' yyyy|domingo~lunes~ma" +
            "rtes~miércoles~jueves~viernes~sábado|dom~lun~mar~mié~jue~vie~sáb|DO~LU~MA~MI~JU~VI~SA|enero~febrero~marz" +
            "o~abril~mayo~junio~julio~agosto~septiembre~octubre~noviembre~diciembre~|ene~feb~mar~abr~may~jun~jul~ago~" +
            "sept~oct~nov~dic~|enero~febrero~marzo~abril~mayo~junio~julio~agosto~septiembre~octubre~noviembre~diciemb" +
            "re~|ene~feb~mar~abr~may~jun~jul~ago~sept~oct~nov~dic~|d. C.|d. C.",
        "es||||||||||||¤|||||||||||||||||||||||||||",
        "es-MX|,|||||.|,|||1|1|$|.|,|||0|1|||a.m.|p.m.|0|0||dd/MM/yyyy~d MMM yyyy~d/M/yyyy~dd/MM/yy||h:mm\u202ftt" +
            "|h:mm:ss\u202ftt||||||ene~feb~mar~abr~may~jun~jul~ago~sep~oct~nov~dic~||ene~feb~mar~abr~may~jun~jul~ago~" +
            "sep~oct~nov~dic~|d.C.|d.C.",
        "fr-FR|;|-|NaN|∞|-∞|,|\u202f|3|3|0|0|€|,|\u202f|3|2|3|8|/|:|AM|PM|1|2|d MMMM|dd/MM/yyyy~d MMM yyyy|dddd d" +
            " MMMM yyyy~d MMMM yyyy|HH:mm|HH:mm:ss|MMMM yyyy|dimanche~lundi~mardi~mercredi~jeudi~vendredi~samedi|dim." +
            "~lun.~mar.~mer.~jeu.~ven.~sam.|di~lu~ma~me~je~ve~sa|janvier~février~mars~avril~mai~juin~juillet~août~sep" +
            "tembre~octobre~novembre~décembre~|janv.~févr.~mars~avr.~mai~juin~juil.~août~sept.~oct.~nov.~déc.~|janvie" +
            "r~février~mars~avril~mai~juin~juillet~août~septembre~octobre~novembre~décembre~|janv.~févr.~mars~avr.~ma" +
            "i~juin~juil.~août~sept.~oct.~nov.~déc.~|ap. J.-C.|ap. J.-C.",
        "fr||||||||||||¤|||||||||||||||||||||||||||",
        "fr-CH|||||||'|||1|1|CHF|.|'|||||.|||||||dd.MM.yyyy~d MMM yyyy~dd.MM.yy|dddd, d MMMM yyyy~d MMMM yyyy||||" +
            "||||||||",
        "it-IT|;|-|NaN|∞|-∞|,|.|3|3|1|1|€|,|.|3|2|3|8|/|:|AM|PM|1|2|d MMMM|dd/MM/yyyy~d MMM yyyy~dd/MM/yy|dddd d " +
            "MMMM yyyy~d MMMM yyyy|HH:mm|HH:mm:ss|MMMM yyyy|domenica~lunedì~martedì~mercoledì~giovedì~venerdì~sabato|" +
            "dom~lun~mar~mer~gio~ven~sab|dom~lun~mar~mer~gio~ven~sab|gennaio~febbraio~marzo~aprile~maggio~giugno~lugl" +
            "io~agosto~settembre~ottobre~novembre~dicembre~|gen~feb~mar~apr~mag~giu~lug~ago~set~ott~nov~dic~|gennaio~" +
            "febbraio~marzo~aprile~maggio~giugno~luglio~agosto~settembre~ottobre~novembre~dicembre~|gen~feb~mar~apr~m" +
            "ag~giu~lug~ago~set~ott~nov~dic~|d.C.|dC",
        "ja-JP|,|-|NaN|∞|-∞|.|,|3|3|1|1|￥|.|,|3|0|0|1|/|:|午前|午後|0|0|M月d日|yyyy/MM/dd~yyyy/M/d|yyyy年M月d日d" +
            "ddd~yyyy年M月d日|H:mm|H:mm:ss|yyyy年M月|日曜日~月曜日~火曜日~水曜日~木曜日~金曜日~土曜日|日~月~火~水~木~" +
            "金~土|日~月~火~水~木~金~土|1月~2月~3月~4月~5月~6月~7月~8月~9月~10月~11月~12月~|1月~2月~3月~4月~5月~6月~7" +
            "月~8月~9月~10月~11月~12月~|1月~2月~3月~4月~5月~6月~7月~8月~9月~10月~11月~12月~|1月~2月~3月~4月~5月~6月~7" +
            "月~8月~9月~10月~11月~12月~|西暦|AD",
        "ko-KR|,|-|NaN|∞|-∞|.|,|3|3|1|1|₩|.|,|3|0|0|1|. |:|오전|오후|0|0|MMMM d일|yyyy. M. d.~yy. M. d.|yyyy년 MM" +
            "MM d일 dddd~yyyy년 MMMM d일|tt h:mm|tt h:mm:ss|yyyy년 MMMM|일요일~월요일~화요일~수요일~목요일~금요일~토" +
            "요일|일~월~화~수~목~금~토|일~월~화~수~목~금~토|1월~2월~3월~4월~5월~6월~7월~8월~9월~10월~11월~12월~|1월~2" +
            "월~3월~4월~5월~6월~7월~8월~9월~10월~11월~12월~|1월~2월~3월~4월~5월~6월~7월~8월~9월~10월~11월~12월~|1월~2" +
            "월~3월~4월~5월~6월~7월~8월~9월~10월~11월~12월~|AD|AD",
        "nl-NL|;|-|NaN|∞|-∞|,|.|3|3|1|1|€|,|.|3|2|2|12|-|:|a.m.|p.m.|1|2|d MMMM|dd-MM-yyyy~d MMM yyyy~d-M-yyyy|dd" +
            "dd d MMMM yyyy~d MMMM yyyy|HH:mm|HH:mm:ss|MMMM yyyy|zondag~maandag~dinsdag~woensdag~donderdag~vrijdag~za" +
            "terdag|zo~ma~di~wo~do~vr~za|zo~ma~di~wo~do~vr~za|januari~februari~maart~april~mei~juni~juli~augustus~sep" +
            "tember~oktober~november~december~|jan~feb~mrt~apr~mei~jun~jul~aug~sep~okt~nov~dec~|januari~februari~maar" +
            "t~april~mei~juni~juli~augustus~september~oktober~november~december~|jan~feb~mrt~apr~mei~jun~jul~aug~sep~" +
            "okt~nov~dec~|n.Chr.|n.C.",
        "pl-PL|;|-|NaN|∞|-∞|,|\u00a0|3|3|1|1|zł|,|\u00a0|3|2|3|8|.|:|AM|PM|1|2|d MMMM|d.MM.yyyy~d MMM yyyy|dddd, " +
            "d MMMM yyyy~d MMMM yyyy|HH:mm|HH:mm:ss|MMMM yyyy|niedziela~poniedziałek~wtorek~środa~czwartek~piątek~sob" +
            "ota|niedz.~pon.~wt.~śr.~czw.~pt.~sob.|nie~pon~wto~śro~czw~pią~sob|styczeń~luty~marzec~kwiecień~maj~czerw" +
            "iec~lipiec~sierpień~wrzesień~październik~listopad~grudzień~|sty~lut~mar~kwi~maj~cze~lip~sie~wrz~paź~lis~" +
            "gru~|stycznia~lutego~marca~kwietnia~maja~czerwca~lipca~sierpnia~września~października~listopada~grudnia~" +
            "|sty~lut~mar~kwi~maj~cze~lip~sie~wrz~paź~lis~gru~|n.e.|n.e.",
        "pt-BR|;|-|NaN|∞|-∞|,|.|3|3|1|1|R$|,|.|3|2|2|9|/|:|AM|PM|0|0|d 'de' MMMM|dd/MM/yyyy~d 'de' MMM 'de' yyyy|" +
            "dddd, d 'de' MMMM 'de' yyyy~d 'de' MMMM 'de' yyyy|HH:mm|HH:mm:ss|MMMM 'de' yyyy|domingo~segunda-feira~te" +
            "rça-feira~quarta-feira~quinta-feira~sexta-feira~sábado|dom.~seg.~ter.~qua.~qui.~sex.~sáb.|dom.~seg.~ter." +
            "~qua.~qui.~sex.~sáb.|janeiro~fevereiro~março~abril~maio~junho~julho~agosto~setembro~outubro~novembro~dez" +
            "embro~|jan.~fev.~mar.~abr.~mai.~jun.~jul.~ago.~set.~out.~nov.~dez.~|janeiro~fevereiro~março~abril~maio~j" +
            "unho~julho~agosto~setembro~outubro~novembro~dezembro~|jan.~fev.~mar.~abr.~mai.~jun.~jul.~ago.~set.~out.~" +
            "nov.~dez.~|d.C.|d.C.",
        "pt-PT|||||||\u00a0|||||€||\u00a0|||3|8|||a.m.|p.m.||2||dd/MM/yyyy~dd/MM/yy||||||domingo~segunda~terça~qu" +
            "arta~quinta~sexta~sábado|||||||",
        "ru-RU|;|-|не\u00a0число|∞|-∞|,|\u00a0|3|3|0|0|₽|,|\u00a0|3|2|3|8|.|:|AM|PM|1|2|d MMMM|dd.MM.yyyy~d MMM y" +
            "yyy\u202f'г'.|dddd, d MMMM yyyy\u202f'г'.~d MMMM yyyy\u202f'г'.|HH:mm|HH:mm:ss|MMMM yyyy\u202f'г'.|воскр" +
            "есенье~понедельник~вторник~среда~четверг~пятница~суббота|вс~пн~вт~ср~чт~пт~сб|вс~пн~вт~ср~чт~пт~сб|январ" +
            "ь~февраль~март~апрель~май~июнь~июль~август~сентябрь~октябрь~ноябрь~декабрь~|янв.~февр.~март~апр.~май~июн" +
            "ь~июль~авг.~сент.~окт.~нояб.~дек.~|января~февраля~марта~апреля~мая~июня~июля~августа~сентября~октября~но" +
            "ября~декабря~|янв.~февр.~мар.~апр.~мая~июн.~июл.~авг.~сент.~окт.~нояб.~дек.~|н. э.|н.э.",
        "sv-SE|;|−|NaN|∞|−∞|,|\u00a0|3|3|0|0|kr|,|\u00a0|3|2|3|8|-|:|fm|em|1|2|d MMMM|yyyy-MM-dd~d MMM yyyy|dddd " +
            "d MMMM yyyy~d MMMM yyyy|HH:mm|HH:mm:ss|MMMM yyyy|söndag~måndag~tisdag~onsdag~torsdag~fredag~lördag|sön~m" +
            "ån~tis~ons~tors~fre~lör|sö~må~ti~on~to~fr~lö|januari~februari~mars~april~maj~juni~juli~augusti~september" +
            "~oktober~november~december~|jan.~feb.~mars~apr.~maj~juni~juli~aug.~sep.~okt.~nov.~dec.~|januari~februari" +
            "~mars~april~maj~juni~juli~augusti~september~oktober~november~december~|jan.~feb.~mars~apr.~maj~juni~juli" +
            "~aug.~sep.~okt.~nov.~dec.~|e.Kr.|e.Kr.",
        "zh-CN|,|-|NaN|∞|-∞|.|,|3|3|1|1|¥|.|,|3|2|0|1|/|:|上午|下午|1|0|M月d日|yyyy/M/d~yyyy年M月d日|yyyy年M月d日" +
            "dddd~yyyy年M月d日|HH:mm|HH:mm:ss|yyyy年M月|星期日~星期一~星期二~星期三~星期四~星期五~星期六|周日~周一~周" +
            "二~周三~周四~周五~周六|周日~周一~周二~周三~周四~周五~周六|一月~二月~三月~四月~五月~六月~七月~八月~九月~" +
            "十月~十一月~十二月~|1月~2月~3月~4月~5月~6月~7月~8月~9月~10月~11月~12月~|一月~二月~三月~四月~五月~六月~七" +
            "月~八月~九月~十月~十一月~十二月~|1月~2月~3月~4月~5月~6月~7月~8月~9月~10月~11月~12月~|公元|公元",
        "zh||||||||||||¤|||||||||||||||||||||||||||",
        "zh-HK|||非數值|||||||||HK$|||||||||||0|||d/M/yyyy~yyyy年M月d日||tth:mm|tth:mm:ss|||週日~週一~週二~週三~" +
            "週四~週五~週六|日~一~二~三~四~五~六|1月~2月~3月~4月~5月~6月~7月~8月~9月~10月~11月~12月~||1月~2月~3月~4月" +
            "~5月~6月~7月~8月~9月~10月~11月~12月~|||",
        "zh-TW|||非數值|||||||||$|||||||||||0||||yyyy年M月d日 dddd~yyyy年M月d日|tth:mm|tth:mm:ss|||週日~週一~週二" +
            "~週三~週四~週五~週六|日~一~二~三~四~五~六|1月~2月~3月~4月~5月~6月~7月~8月~9月~10月~11月~12月~||1月~2月~3" +
            "月~4月~5月~6月~7月~8月~9月~10月~11月~12月~||西元|西元",
    ];
}
