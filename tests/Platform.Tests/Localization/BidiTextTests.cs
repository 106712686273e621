namespace Actors.Platform.Tests.Localization;

public sealed class BidiTextTests
{
    private const string Layla = "ليلى";

    [Theory]
    [InlineData("de", "Ada", "Ada")]
    [InlineData("de", Layla, $"\u2068{Layla}\u2069")]
    [InlineData("ar", "1234-ABCD", "\u20681234-ABCD\u2069")]
    [InlineData("ar", "123456", "123456")]
    [InlineData("ar", "", "")]
    [InlineData("ar", "{name}", "{name}")]
    [InlineData("ar", "a\nb", "\u2068a\u2069\n\u2068b\u2069")]
    [InlineData("ar", "https://example.org/", "\u2068 https://example.org/ \u2069")]
    [InlineData("ar", $"\u2068{Layla}\u2069, 3", $"\u2067\u2068{Layla}\u2069, 3\u2069")]
    public void Placeholder_WhereDirectionsMix_IsIsolated(string language, string value, string expected) =>
        Assert.Equal($"<{expected}>", Languages.Find(language)!.L("<{value}>", value));

    [Theory]
    [InlineData("de", $"\u2068{Layla}\u2069 kommt.", "ltr")]
    [InlineData("de", $"{Layla} PDF", "rtl")]
    [InlineData("ar", $"PDF {Layla}", "rtl")]
    [InlineData("ar", $"Hello \u2068{Layla}\u2069,", "ltr")]
    [InlineData("ar", "\u2068Ada\u2069: 3", "rtl")]
    public void GetDirection_IgnoresIsolatedValues(string language, string paragraph, string expected) =>
        Assert.Equal(expected, BidiText.GetDirection(paragraph, Languages.Find(language)!));

    [Fact]
    public void TextForPrograms_HasNoMarks_EvenInANestedText()
    {
        var text = LocalizableTexts.Translatable("<{inner}>", LocalizableTexts.Translatable("[{name}]", Layla));

        Assert.Equal($"<[{Layla}]>", text.ToString());
        Assert.Equal($"<[{Layla}]>", Languages.Find("ar")!.TranslatePlain(text));
    }

    [Fact]
    public void EmailTemplate_WithAnArabicName_IsolatesItExceptInALink()
    {
        const string Template = "Hello {name}, see https://example.org/?for={name}";
        var ticket = new PublicPageSamples(Layla, Language.English).Ticket;

        var text = TicketPlaceholders.Fill(Template, ticket, address: "", organisation: "", Language.English);

        Assert.Equal($"Hello \u2068{Layla}\u2069, see https://example.org/?for={Layla}", text);
    }

    [Theory]
    [InlineData("[01 23 45 67 89].")]
    [InlineData("[+33 (0)1 23 45 67 89]")]
    [InlineData("[(030) 123-4567], [+33123456789]")]
    [InlineData("([4412 3456]) 10:00")]
    [InlineData("[4412 3456] 10:00")]
    [InlineData("\n[050-123-4567]")]
    [InlineData("[٠٥٠ \u200e١٢٣ \u200e٤٥٦٧]")]
    [InlineData("0123456789, 12 13, 10:00-12:00, 2026-2027, 2027-01-04")]
    [InlineData("https://example.org/01-23-45-67 1234-5678@example.org")]
    public void IsolatePhoneNumbers_InArabicText_MarksEachOnce(string marked)
    {
        var expected = $"{Layla} {marked.Replace('[', '\u2066').Replace(']', '\u2069')}";

        Assert.Equal(expected, BidiText.IsolatePhoneNumbers(BidiText.RemoveMarks(expected)));
        Assert.Equal(expected, BidiText.IsolatePhoneNumbers(expected));
    }

    [Fact]
    public void IsolatePhoneNumbers_InLatinText_AddsNothing() =>
        Assert.Equal("Call 01 23 45 67 89", BidiText.IsolatePhoneNumbers("Call 01 23 45 67 89"));

    [Fact]
    public void Join_WithANumberAfterAnArabicName_IsolatesBoth() =>
        Assert.Equal($"\u2068{Layla}\u2069 · \u2068+33 1\u2069", BidiText.Join(" · ", Layla, null, "", "+33 1"));

    [Theory]
    [InlineData("١٢٣٤٥٦٧٨")]
    [InlineData("۱۲۳۴۵۶۷۸")]
    [InlineData("\u20681234\u200f5678\u2069")]
    public void Codes_WithOtherDigitsOrDirectionMarks_AreReadInEveryModule(string typed)
    {
        Assert.True(ShortCode.TryParse(typed, out var ticketCode));
        Assert.Equal("12345678", ticketCode);
        Assert.Equal("12345678", PermitReferences.GetKey(typed));
        Assert.Equal("12345678", MemberRules.NormalizeNumber(typed));
        Assert.Equal("12345678", MemberDirectory.NormalizeNumber(typed));
    }
}
