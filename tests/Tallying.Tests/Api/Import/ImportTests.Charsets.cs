using static Actors.Tallying.Tests.Rules.ImportedFields;

namespace Actors.Tallying.Tests.Api;

/// <summary>Tests the character sets in which a CSV file is read.</summary>
public sealed partial class ImportTests
{
    [Theory]
    [InlineData("text/csv", "windows-1250", "Jiří Řezníček", "windows-1250")]
    [InlineData("text/csv", "windows-1251", "Пётр Чайковский", "windows-1251")]
    [InlineData("text/csv", "windows-1252", "Jürgen Größe", "windows-1252")]
    [InlineData("text/csv; charset=macintosh", "macintosh", "Zoé Lefèvre", null)]
    [InlineData("text/csv; charset=windows-1250", "utf-16", "Zoé Lefèvre", null)]
    public async Task Import_InAnotherCharset_KeepsTheName_AndNamesAGuess(
        string type,
        string charset,
        string name,
        string? guessed
    )
    {
        using var response = await PostWithoutGoldenPlanAsync(
            HttpTestExtensions.CreateEncodedContent($"Name\n{name}", type, charset)
        );

        Assert.Equal(guessed, (string?)(await response.ReadJsonAsync())["guessedCharset"]);
        Assert.Equal(name, JoinFieldValues(Assert.Single(await ListAttendeesAsync())));
    }

    [Fact]
    public async Task Import_NotInTheDeclaredCharset_IsRefused()
    {
        using var response = await PostWithoutGoldenPlanAsync(
            HttpTestExtensions.CreateEncodedContent("Name\nZoé Roy", "text/csv; charset=utf-8", "windows-1252")
        );

        await response.ShouldBeProblemAsync(HttpStatusCode.BadRequest, "charset_unknown");
    }
}
