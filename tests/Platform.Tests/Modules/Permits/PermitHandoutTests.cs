using UglyToad.PdfPig;

namespace Actors.Platform.Tests.Modules;

[Collection(nameof(ConsoleHost))]
public sealed class PermitHandoutTests(ConsoleHost host)
{
    [Fact]
    public async Task Handout_OfAPermitWithDetails_ShowsOnlyThePublicOnes()
    {
        await host.PutAsync("/api/permits/details/sector", new { name = "Sector", audience = "public" });
        await host.PutAsync("/api/permits/details/boat", new { name = "Boat", audience = "staff" });
        await host.PutAsync("/api/permits/details/street", new { name = "Street" });
        var details = new
        {
            sector = "Quayside",
            boat = "Cormorant",
            street = "Ropewalk",
        };
        var permit = await host.PostAsync(
            "/api/permits",
            new
            {
                lastName = "Nance",
                starts = "2020-01-01",
                ends = "2020-12-31",
                details,
            }
        );

        var file = await host.AdminClient.GetByteArrayAsync(
            $"/api/permits/{permit["id"]}/handout.pdf".ToUri(),
            TestContext.Current.CancellationToken
        );

        using var pdf = PdfDocument.Open(file);
        var text = Assert.Single(pdf.GetPages()).Text;
        Assert.Contains(details.sector, text, StringComparison.Ordinal);
        Assert.DoesNotContain(details.boat, text, StringComparison.Ordinal);
        Assert.DoesNotContain(details.street, text, StringComparison.Ordinal);
    }
}
