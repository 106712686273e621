namespace Actors.Api.Pdf;

/// <summary>Chooses between Chinese, Japanese and Korean fonts, which draw the same characters differently.</summary>
public static class CjkLanguages
{
    private const string Japanese = "ja";
    private const string Korean = "ko";
    private const string SimplifiedChinese = "zh-Hans";
    private const string TraditionalChinese = "zh-Hant";

    private static readonly uint s_hiragana = HarfBuzz.ToTag("Hira");
    private static readonly uint s_katakana = HarfBuzz.ToTag("Kana");
    private static readonly uint s_hangul = HarfBuzz.ToTag("Hang");

    /// <summary>Returns the language that a text's script implies: Japanese for kana, Korean for Hangul, or null.</summary>
    public static string? Detect(string text)
    {
        foreach (var character in text.EnumerateRunes().Where(character => !character.IsAscii))
        {
            var script = HarfBuzz.GetScript(character);
            if (script == s_hiragana || script == s_katakana)
            {
                return Japanese;
            }

            if (script == s_hangul)
            {
                return Korean;
            }
        }

        return null;
    }

    /// <summary>Returns the CJK language whose fonts suit a BCP 47 tag. The default is Simplified Chinese.</summary>
    public static string GetClosest(string language) =>
        language.Split('-') switch
        {
            [Japanese, ..] => Japanese,
            [Korean, ..] => Korean,
            ["zh", "Hant" or "TW" or "HK" or "MO", ..] => TraditionalChinese,
            _ => SimplifiedChinese,
        };

    /// <summary>Returns the usual font families of a CJK language on Linux, macOS and Windows, best first.</summary>
    public static string[] GetFamilies(string cjkLanguage) =>
        cjkLanguage switch
        {
            Japanese => ["Noto Sans CJK JP", "Noto Sans JP", "Hiragino Sans", "Yu Gothic", "Meiryo"],
            Korean => ["Noto Sans CJK KR", "Noto Sans KR", "Apple SD Gothic Neo", "Malgun Gothic"],
            TraditionalChinese => ["Noto Sans CJK TC", "Noto Sans TC", "PingFang TC", "Heiti TC", "Microsoft JhengHei"],
            _ => ["Noto Sans CJK SC", "Noto Sans SC", "PingFang SC", "Hiragino Sans GB", "Microsoft YaHei"],
        };
}
