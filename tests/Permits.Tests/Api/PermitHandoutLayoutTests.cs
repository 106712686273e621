using UglyToad.PdfPig;
using UglyToad.PdfPig.Content;
using static Actors.ApiKit.ConnectedOffice;

namespace Actors.Permits.Tests.Api;

/// <summary>Reads what a permit's sheet says, and where.</summary>
public sealed class PermitHandoutLayoutTests
{
    private const string Id = "manual_830001";

    /// <summary>A wide letter that only the permit's values contain.</summary>
    private const char Filler = 'Œ';

    [Theory]
    [InlineData(10, 1)]
    [InlineData(40, 1)]
    [InlineData(TextRules.MaxNameLength, 2)]
    public async Task Handout_WithEveryValue_KeepsTheCodeClearAndCutsNothing(int length, int pageCount)
    {
        await using var office = await StartAsync();
        var fillerCount = await EnterEveryValueAsync(office, length);

        foreach (var language in Languages.All)
        {
            using var pdf = PdfDocument.Open(await DownloadAsync(office, language.Code));

            var pages = pdf.GetPages().ToList();
            Assert.Equal(pageCount, pages.Count);
            Assert.Equal(fillerCount, pages.Sum(page => page.Text.Count(letter => letter == Filler)));
            AssertCodeIsClear(pages[0]);
            Assert.All(pages.SelectMany(page => page.Letters), letter =>
            {
                Assert.InRange(letter.StartBaseLine.X, 50, 545);
                Assert.InRange(letter.StartBaseLine.Y, 50, 790);
            });
        }
    }

    [Fact]
    public async Task Handout_AfterAReplacement_HasTheCheckCodeInsteadOfTheDateOfBirth()
    {
        await using var office = await StartAsync();
        await office.EnterAsync(830_001);
        Assert.Contains("1990", await ReadAsync(), StringComparison.Ordinal);

        await office.Api.Services.GetRequiredService<IGrainFactory>().GetDossierGrain(Id).ReplaceSheetAsync(null);

        var code = $"{(await office.GetAsync($"/api/permits/{Id}"))["checkCode"]}";
        var text = await ReadAsync();
        Assert.Contains(code, text, StringComparison.Ordinal);
        Assert.DoesNotContain("birth", text, StringComparison.Ordinal);
        Assert.NotEqual(await office.GetVerdictAsync(830_001), await office.GetVerdictAsync(830_001, code));

        async Task<string> ReadAsync()
        {
            using var pdf = PdfDocument.Open(await DownloadAsync(office, "en"));
            return Assert.Single(pdf.GetPages()).Text;
        }
    }

    /// <summary>The largest shape is the code's white square, which includes its quiet zone.</summary>
    private static void AssertCodeIsClear(Page page)
    {
        var code = page.Paths.Select(path => path.GetBoundingRectangle().GetValueOrDefault()).MaxBy(box => box.Area);
        Assert.InRange(code.Width, 139, 141);
        Assert.InRange(code.Left, 50, 405);
        Assert.InRange(code.Bottom, 50, 650);
        Assert.DoesNotContain(page.Letters, letter =>
            letter.EndBaseLine.X > code.Left
            && letter.StartBaseLine.X < code.Right
            && letter.StartBaseLine.Y > code.Bottom - 8
            && letter.StartBaseLine.Y < code.Top + 4
        );
    }

    /// <returns>How often the values contain <see cref="Filler"/>.</returns>
    private static async Task<int> EnterEveryValueAsync(ConnectedOffice office, int length)
    {
        var value = new string(Filler, length);
        var details = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var index in Enumerable.Range(1, OfficeDetails.MaxCount))
        {
            var name = $"Detail {index} ".PadRight(OfficeDetails.MaxNameLength, 'W');
            await office.SendAsync(HttpMethod.Put, $"/api/permits/details/d{index}", new { name, audience = "public" });
            details[$"d{index}"] = value;
        }

        await office.PostAsync(
            "/api/permits",
            new
            {
                number = 830_001,
                firstName = value,
                lastName = value,
                birthDate = BirthDate,
                starts = "2026-01-01",
                ends = "2026-12-31",
                purpose = value,
                siret = "12345678900012",
                reference = "AOT-2026-3",
                details,
            }
        );
        await office.PostAsync($"/api/permits/{Id}/renew", new { starts = "2027-03-01", ends = "2027-12-31" });
        return length * (details.Count + 3);
    }

    private static async Task<byte[]> DownloadAsync(ConnectedOffice office, string language)
    {
        using var client = office.Api.CreateClient();
        return await client.GetByteArrayAsync(
            $"/api/permits/{Id}/handout.pdf?language={language}".ToUri(),
            TestContext.Current.CancellationToken
        );
    }
}
