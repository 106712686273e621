namespace Actors.Printing.Tests.Api;

/// <summary>Tests that a PDF is rejected if one of its pages has lost its content.</summary>
[Collection(PrintCollection.Name)]
public sealed class DamagedPdfTests(PrintApi api)
{
    [Theory]
    [InlineData("0.1 w q Q q Q")]
    [InlineData("% 0 0 9 9 re f\n          ")]
    [InlineData("q 0 0 595 842 re W* n Q")]
    [InlineData("1 1 1 rg 0 0 595 842 re f")]
    [InlineData("/P <</MCID 0>> BDC BT /F1 11 Tf [( )] TJ ET EMC")]
    [InlineData("BT /F1 11 Tf <0003> Tj ET")]
    [InlineData("BT 3 Tr /F1 11 Tf (recognized) Tj ET")]
    [InlineData("1 g BT /F1 11 Tf (white) Tj ET")]
    [InlineData("q /Blank Do Q")]
    [InlineData("/Loop Do")]
    public async Task Upload_BlankPage_PrintsAloneButDoesNotSaveADamagedScan(string operators)
    {
        using var blank = await UploadAsync(operators, withDamagedPage: false);
        using var damaged = await UploadAsync($"/Broken Do {operators}", withDamagedPage: false);

        Assert.Equal(HttpStatusCode.OK, blank.StatusCode);
        await PrintApi.AssertErrorAsync(damaged, HttpStatusCode.UnsupportedMediaType, "File is corrupted");
    }

    [Theory]
    [InlineData("BT /F1 11 Tf [(a) 5 ( )] TJ ET")]
    [InlineData("q 1 g Q 0 0 9 9 re f")]
    [InlineData("q 3 Tr Q BT /F1 11 Tf (a) Tj ET")]
    [InlineData("0 0 m 9 9 l S")]
    [InlineData("/Square Do")]
    [InlineData("/Scan Do")]
    public async Task Upload_VisiblePageWithADamagedPicture_IsAccepted(string operators)
    {
        using var response = await UploadAsync($"/Broken Do {operators}", withDamagedPage: false);

        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
    }

    [Fact]
    public async Task Upload_DamagedPageAfterAVisibleOne_IsRejected()
    {
        using var response = await UploadAsync("/Square Do", withDamagedPage: true);

        await PrintApi.AssertErrorAsync(response, HttpStatusCode.UnsupportedMediaType, "File is corrupted");
    }

    private async Task<HttpResponseMessage> UploadAsync(string operators, bool withDamagedPage) =>
        await api.UploadAsync(await api.RegisterFileAsync(), PdfBuilder.WithOperators(operators, withDamagedPage));
}
