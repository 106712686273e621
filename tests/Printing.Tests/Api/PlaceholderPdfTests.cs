namespace Actors.Printing.Tests.Api;

/// <summary>Tests that a page which only stands in for the real document is not printed.</summary>
[Collection(PrintCollection.Name)]
public sealed class PlaceholderPdfTests(PrintApi api)
{
    private const string Form = "/AcroForm << /Fields [] /XFA 6 0 R >>";
    private const string Attachment = "/Names << /EmbeddedFiles << /Names [(a) << /F (invoice.xml) >>] >> >>";

    [Theory]
    [InlineData("/NeedsRendering true " + Form, "Use another viewer.", "file_dynamic_form")]
    [InlineData("/NeedsRendering true /AcroForm << /XFA [(template) 6 0 R] >>", "Patientez", "file_dynamic_form")]
    [InlineData(Form, "Please wait...", "file_dynamic_form")]
    [InlineData("/Collection << >> " + Attachment, "Cover", "file_portfolio")]
    [InlineData("/AF [<< /AFRelationship /EncryptedPayload >>]", "Protected", "file_rights_managed")]
    [InlineData(
        "/Names << /EmbeddedFiles << /Names [(a) << /F (MicrosoftIRMServices Protected PDF.pdf) >>] >> >>",
        "Protected",
        "file_rights_managed"
    )]
    public async Task Upload_Placeholder_IsRefusedWithAdvice(string catalog, string text, string code)
    {
        using var response = await UploadAsync(catalog, text);

        await response.ShouldBeProblemAsync(HttpStatusCode.UnsupportedMediaType, code);
    }

    [Theory]
    [InlineData("/NeedsRendering false " + Form, "Housing aid")]
    [InlineData("/AcroForm << /Fields [<< /FT /Tx /T (name) >>] /XFA 6 0 R >>", "Please wait for our reply.")]
    [InlineData("/NeedsRendering true", "Flattened")]
    [InlineData(Attachment, "Invoice")]
    public async Task Upload_FormOrAttachmentWithARealPage_IsAccepted(string catalog, string text)
    {
        using var response = await UploadAsync(catalog, text);

        Assert.Equal(HttpStatusCode.NoContent, response.StatusCode);
    }

    private async Task<HttpResponseMessage> UploadAsync(string catalog, string text) =>
        await api.PutDocumentAsync(
            await api.RegisterFileAsync(),
            PdfBuilder.WithCatalog(catalog, text),
            TestContext.Current.CancellationToken
        );
}
