using Actors.Organisations;

namespace Actors.Platform.Tests.Localization;

public sealed class LanguageTests
{
    private static readonly Language s_polish = new(
        "pl",
        new StringReader(
            """
            msgid ""
            msgstr ""
            "Plural-Forms: nplurals=3; plural=(n==1 ? 0 : n%10>=2 && n%10<=4 && "
            "(n%100<10 || n%100>=20) ? 1 : 2);\n"
            "X-Console-Areas: console/print\n"

            #: api/Example.cs
            msgid ""
            "{first} before "
            "{second}"
            msgstr "\"{second}\" po\n{first}"
            msgctxt "verb"
            msgid "Print"
            msgstr "Drukuj"

            #, fuzzy
            msgid "Draft"
            msgstr "Szkic"

            msgid "Empty"
            msgstr ""

            #, fuzzy
            #~ msgid "Obsolete"
            #~ msgstr "Stary"

            msgid "{count} file in {folder}"
            msgid_plural "{count} files in {folder}"
            msgstr[0] "{count} plik w {folder}"
            msgstr[1] "{count} pliki w {folder}"
            msgstr[2] "{count} plików w {folder}"
            """
        )
    );

    [Theory]
    [InlineData("fr", "console", "fr")]
    [InlineData("ru", "console/*", "ru")]
    [InlineData("ru", "console", "en")]
    [InlineData("de", "console/*", "en")]
    public void GetStaffLanguage_DefaultLanguageWithoutTheTexts_IsEnglish(string code, string area, string expected)
    {
        var organisation = new OrganisationProfile { DefaultLanguage = Languages.Choose([code]) };

        Assert.Equal(expected, organisation.GetStaffLanguage(area).Code);
    }

    [Fact]
    public void Translate_WithReorderedPlaceholders_InsertsEachValueVerbatimInItsPlace() =>
        Assert.Equal("\"$1\" po\n{second}", s_polish.L("{first} before {second}", "{second}", "$1"));

    [Theory]
    [InlineData("Draft")]
    [InlineData("Empty")]
    [InlineData("Obsolete")]
    [InlineData("Print")]
    public void Translate_WithoutAUsableTranslation_ReturnsEnglish(string english) =>
        Assert.Equal(english, s_polish.L(english));

    [Theory]
    [InlineData(1, "1 plik w Drukuj")]
    [InlineData(22, "22 pliki w Drukuj")]
    [InlineData(1012, "1,012 plików w Drukuj")]
    public void TranslatePlural_AppliesTheCatalogsPluralRule_AndTranslatesNestedTexts(long count, string expected) =>
        Assert.Equal(
            expected,
            s_polish.N("{count} file in {folder}", "{count} files in {folder}", count, TranslatableIn("verb", "Print"))
        );

    [Theory]
    [InlineData("console/print", true)]
    [InlineData("console/*", true)]
    [InlineData("console", false)]
    [InlineData("console/printer", false)]
    public void IsOfferedIn_IsTrueOnlyForAreasListedInThePoFileHeader(string area, bool expected) =>
        Assert.Equal(expected, s_polish.IsOfferedIn(area));

    [Theory]
    [InlineData("fr", 1, "samedi 1er mai 2027", "1er")]
    [InlineData("fr", 21, "vendredi 21 mai 2027", "21")]
    [InlineData("en", 1, "Saturday 1 May 2027", "1")]
    [InlineData("de", 1, "Samstag, 1. Mai 2027", "1.")]
    public void FirstDayOfAMonth_IsOrdinalInFrench(string code, int day, string longDate, string dayOfMonth)
    {
        var language = Languages.Find(code)!;
        var date = new DateOnly(2027, 5, day);

        Assert.Equal(longDate, language.FormatLongDate(date));
        Assert.Equal(dayOfMonth, language.FormatDayOfMonth(date));
    }

    [Theory]
    [InlineData("en", "1,234,567 | 3 Mar 2027 | Wednesday 3 March 2027")]
    [InlineData("fr", "1\u202f234\u202f567 | 03/03/2027 | mercredi 3 mars 2027")]
    [InlineData("de", "1.234.567 | 03.03.2027 | Mittwoch, 3. März 2027")]
    [InlineData("es", "1.234.567 | 3 mar 2027 | miércoles, 3 de marzo de 2027")]
    [InlineData("ar", "1,234,567 | 3 مارس 2027 | الأربعاء، 3 مارس 2027")]
    public void NumberAndDateFormats_ComeFromTheLanguageCatalog(string code, string expected)
    {
        var language = Languages.Find(code)!;
        var date = new DateOnly(2027, 3, 3);

        Assert.Equal(
            expected,
            $"{language.FormatNumber(1_234_567)} | {language.FormatDate(date)} | {language.FormatLongDate(date)}"
        );
    }

    [Theory]
    [InlineData("d 'de MMM", "3 Mar 2027")]
    [InlineData("d MMM %", "3 Mar 2027")]
    [InlineData("d 'de' MMM", "3 de Mar")]
    public void FormatDate_UsesTheCatalogsPattern_OnlyIfItIsValid(string pattern, string expected)
    {
        using var catalog = new StringReader(
            $"msgctxt \".NET format of a short date\"\nmsgid \"d MMM yyyy\"\nmsgstr \"{pattern}\""
        );

        Assert.Equal(expected, new Language("es", catalog).FormatDate(new DateOnly(2027, 3, 3)));
    }

    [Theory]
    [InlineData("ru", "3 марта 2027 г.", "март 2027 г.")]
    [InlineData("es", "3 de marzo de 2027", "marzo de 2027")]
    public void Month_WithAndWithoutADay_FollowsTheLanguagesGrammar(string code, string day, string month)
    {
        var language = Languages.Find(code)!;
        var date = new DateOnly(2027, 3, 3);

        Assert.Equal((day, month), (language.FormatDayWithYear(date), date.ToString("Y", language.Culture)));
    }

    [Fact]
    public void EveryCulture_TranslatesEveryListOfDayAndMonthNames()
    {
        var untranslated =
            from language in Languages.All
            where language != Language.English
            from property in typeof(DateTimeFormatInfo).GetProperties()
            where
                property.GetValue(DateTimeFormatInfo.InvariantInfo) is string[] english
                && english.SequenceEqual((string[])property.GetValue(language.Culture.DateTimeFormat)!)
            select $"{language.Code}: {property.Name}";

        Assert.Empty(untranslated);
    }

    [Fact]
    public void EveryCatalog_HasItsOwnNameAndValidDateFormats()
    {
        Assert.Distinct(Languages.All.Select(language => language.Name));
        Assert.All(Languages.All, language =>
        {
            Assert.Contains("27", language.FormatDate(new DateOnly(2027, 3, 3)), StringComparison.Ordinal);
            Assert.Contains("27", language.FormatLongDate(new DateOnly(2027, 3, 3)), StringComparison.Ordinal);
            Assert.Contains("45", language.FormatTime(new TimeOnly(9, 45)), StringComparison.Ordinal);
        });
    }
}
