namespace Actors.Api.Privacy;

/// <summary>Writes a person's records as a JSON or HTML file.</summary>
internal sealed class ExportFileWriter(PublicOptions options, OrganisationProvider organisations, TimeProvider time)
{
    public ExportFile Write(List<ExportedRecord> exported, ExportFormat format, Language language)
    {
        var now = time.GetUtcNow();
        if (format is ExportFormat.Json)
        {
            return new ExportFile("personal-data.json", "application/json", JsonExport.Write(exported, now));
        }

        var document = new HtmlExport(language, options.Zone, organisations.Current).Write(exported, now);
        return new ExportFile("personal-data.html", "text/html; charset=utf-8", document);
    }
}
