using Actors.Importing;

namespace Actors.Tallying.Tests.Api;

public sealed class AttendanceLanguageTests
{
    [Fact]
    public void ExportHeaders_InEveryLanguage_AreRecognisedByTheImport() => Assert.All(Languages.All, language =>
        {
            string[] keys = [HolderKeys.Name, HolderKeys.Email, TicketKeys.Reference];
            var header = new SheetRow(1, [.. keys.Select(key => AttendanceLabels.GetFieldLabel(key, language))]);
            var sheet = new Sheet("Sheet", [header, new SheetRow(2, ["Ada", "ada@example.org", "A1"])]);

            var table = ImportTable.FromBestSheet([sheet], AttendeeFields.All);

            var columns = table.Columns.ToDictionary(pair => pair.Key.Name, pair => pair.Value, StringComparer.Ordinal);
            Assert.Equal((1, 2, 3), (columns["name"], columns["email"], columns["reference"]));
        });

    [Theory]
    [InlineData(";", ";")]
    [InlineData(@"\t", "\t")]
    [InlineData(@"\n", ",")]
    [InlineData("punto y coma", ",")]
    public void CsvDelimiter_ComesFromTheCatalog_OnlyIfItIsUsable(string translation, string expected)
    {
        using var catalog = new StringReader($"msgctxt \"CSV delimiter\"\nmsgid \",\"\nmsgstr \"{translation}\"");

        Assert.Equal(expected, AttendanceFile.GetCsvDelimiter(new Language("es", catalog)));
    }

    [Theory]
    [InlineData("The mail server's certificate is not trusted, or the port does not use TLS.", "Le certificat")]
    [InlineData("The mail server offers no STARTTLS or no supported authentication mechanism.", "Le serveur")]
    [InlineData("451 Try again later", "451 Try again later")]
    public void StoredDeliveryError_IsTranslated_UnlessTheMailServerWroteIt(string stored, string expected)
    {
        var mail = new TicketMailStatus(Guid.Empty, "Ada", "ada@example.org", MailState.Queued, stored);

        var text = Languages.Find("fr")!.Translate(mail.DescribeError()!);

        Assert.StartsWith(expected, text, StringComparison.Ordinal);
    }

    [Fact]
    public void StoredQueueError_IsTranslated()
    {
        const string Stored = "The email could not be queued (FormatException).";
        var mail = new TicketMailStatus(Guid.Empty, "Ada", "ada@example.org", MailState.Failed, Stored);

        var text = Languages.Find("fr")!.Translate(mail.DescribeError()!);

        Assert.StartsWith("Impossible", text, StringComparison.Ordinal);
    }
}
