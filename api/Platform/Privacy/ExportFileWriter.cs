namespace Actors.Api.Privacy;

/// <summary>Writes a person's records as a JSON or HTML file.</summary>
internal sealed class ExportFileWriter(PublicOptions options, OrganisationProvider organisations, TimeProvider time)
{
    public async Task<ExportFile> WriteAsync(List<ExportedRecord> exported, ExportFormat format, Language language)
    {
        var now = time.GetUtcNow();
        if (format is ExportFormat.Json)
        {
            return new ExportFile("personal-data.json", "application/json", JsonExport.Write(exported, now));
        }

        var page = new PageContext(language, organisations.Current);
        var html = await PageRenderer.RenderAsync(page, HtmlExport.Create(exported, now, options.Zone));
        return new ExportFile("personal-data.html", BrandedPages.HtmlContentType, Encoding.UTF8.GetBytes(html));
    }
}
