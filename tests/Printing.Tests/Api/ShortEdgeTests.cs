using Actors.Api.Printing;

namespace Actors.Printing.Tests.Api;

/// <summary>Tests that the edge of two-sided printing reaches the terminals that can apply it.</summary>
[Collection(PrintCollection.Name)]
public sealed class ShortEdgeTests(PrintApi api)
{
    [Theory]
    [InlineData("two-sided-short-edge", true, true)]
    [InlineData("two-sided-short-edge", false, null)]
    [InlineData("two-sided-long-edge", true, null)]
    public async Task Job_FromAPrintDialog_KeepsItsEdge(string sides, bool hasTwoSided, bool? expected)
    {
        var ipp = new IppClient(api);
        var printer = await ipp.NewPrinterAsync();
        await using var kiosk = await KioskPage.OpenAsync(api.BaseAddress, (await api.NewTerminalAsync()).Token);
        await kiosk.ReportPrinterAsync(hasTwoSided);

        var response = await ipp.PrintAsync(
            printer,
            PdfBuilder.WithPageCount(2),
            new IppAttributeValues(IppTag.Keyword, "sides", sides)
        );
        await kiosk.PrintAsync((string)Assert.Single(await ipp.ListJobsAsync(printer))!["pin"]!);

        Assert.Equal(0, response.Code);
        Assert.Equal(expected, (bool?)(await kiosk.WaitForMessageAsync("Job"))["files"]![0]!["options"]!["shortEdge"]);
    }

    [Fact]
    public async Task File_AtATerminalOfPrintApi_HasOnlyTheOptionsOfThatProtocol()
    {
        var pin = await api.NewFileAsync(new { two_sided = true, short_edge = true });

        using var fetched = await api.EnterPinAtTerminalAsync((await api.NewTerminalAsync()).Token, pin);

        Assert.True((bool)(await api.DownloadFileAsync(pin)).File["options"]!["shortEdge"]!);
        var options = (await fetched.ReadJsonAsync())["options"]!.AsObject();
        Assert.Equal("pages copies two_sided", string.Join(' ', options.Select(option => option.Key)));
    }
}
