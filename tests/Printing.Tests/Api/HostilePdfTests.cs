using Actors.Api.Printing;

namespace Actors.Printing.Tests.Api;

/// <summary>Tests PDFs of a few hundred bytes that are crafted for denial of service.</summary>
[Collection(PrintCollection.Name)]
public sealed class HostilePdfTests(PrintApi api)
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(60, 1, 60)]
    [InlineData(10, 3, 1_000)]
    [InlineData(10, 5, 100_000)]
    [InlineData(100, 12, null)]
    public async Task CountPages_WithARepeatedPageTreeNode_CountsEveryReference(int times, int levels, int? pages)
    {
        var checkers = api.Server.Services.GetRequiredService<PdfCheckerPool>();
        var path = Path.GetTempFileName();
        await File.WriteAllBytesAsync(path, PdfBuilder.RepeatedPageTree(times, levels, declared: 1), Cancellation);
        Assert.Equal(pages, (await checkers.CountPagesAsync(path, new("ada"), Cancellation)).Pages);
        File.Delete(path);
    }
}
