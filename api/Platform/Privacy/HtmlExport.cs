using System.Net;
using Actors.Privacy;

namespace Actors.Api.Privacy;

/// <summary>Writes the readable export: one HTML file that loads nothing, runs no script and prints well.</summary>
internal sealed class HtmlExport(Language language, TimeZoneInfo zone, OrganisationProfile organisation)
{
    /// <summary>Items with more fields would not fit across a page, so each gets a table of its own.</summary>
    private const int MaxColumns = 6;

    private const string StyleSheet = """
        body{max-width:50rem;margin:2rem auto;padding:0 1rem;font:1rem/1.4 system-ui,sans-serif}
        h2{margin-top:2rem;border-bottom:2px solid}h2,h3{break-after:avoid}tr{break-inside:avoid}
        table{width:100%;margin-bottom:1rem;border-collapse:collapse;table-layout:fixed}
        th,td{padding:.25rem .5rem;border:1px solid #999;text-align:left;vertical-align:top}
        th,td{overflow-wrap:anywhere;white-space:pre-wrap}th[scope=row]{width:30%}
        """;

    public byte[] Write(IReadOnlyList<ExportedRecord> records, DateTimeOffset exportedAt)
    {
        var title = Encode(language.L("Your personal data"));
        var introduction = Encode(
            language.L("Exported on {time}. Times are in the time zone {zone}.", FormatTime(exportedAt), zone.Id)
        );
        var document = $"""
            <!doctype html>
            <html lang="{Encode(language.Code)}">
            <head><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1">
            <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
            <title>{title} · {Encode(organisation.Name)}</title><style>{StyleSheet}</style></head>
            <body><main><p>{Encode(MailLayout.FormatImprint(organisation))}</p><h1>{title}</h1><p>{introduction}</p>
            {string.Concat(records.Select(RenderRecord))}</main></body>
            </html>
            """;
        return Encoding.UTF8.GetBytes(document);
    }

    private static string Encode(string text) => WebUtility.HtmlEncode(text);

    private static bool FitsOneTable(IReadOnlyList<IReadOnlyList<PersonalDataField>> items)
    {
        var names = items[0].Select(field => field.Name).ToList();
        return items.Count > 1
            && names.Count <= MaxColumns
            && items.All(item => item.Select(field => field.Name).SequenceEqual(names, StringComparer.Ordinal));
    }

    private string RenderRecord(ExportedRecord record)
    {
        var sections = record.Sections.Where(section => section.Items.Count > 0).Select(RenderSection);
        return $"<h2>{Encode(language.Translate(record.Title))}</h2>\n{string.Concat(sections)}";
    }

    private string RenderSection(PersonalDataSection section)
    {
        var heading = $"<h3>{Encode(language.Translate(section.Title))}</h3>\n";
        if (section.IsTruncated)
        {
            var count = language.FormatNumber(section.Items.Count);
            heading += $"<p>{Encode(language.L("Only the newest {number} entries are included.", count))}</p>\n";
        }

        var tables = FitsOneTable(section.Items)
            ? RenderItemsAsRows(section.Items)
            : string.Concat(section.Items.Select(RenderItem));
        return heading + tables;
    }

    private string RenderItemsAsRows(IReadOnlyList<IReadOnlyList<PersonalDataField>> items)
    {
        var headers = items[0].Select(field => $"<th scope=\"col\">{RenderLabel(field)}</th>");
        var rows = items.Select(item => $"<tr>{string.Concat(item.Select(RenderCell))}</tr>\n");
        return $"<table><thead><tr>{string.Concat(headers)}</tr></thead>\n"
            + $"<tbody>{string.Concat(rows)}</tbody></table>\n";
    }

    private string RenderItem(IReadOnlyList<PersonalDataField> item)
    {
        var rows = item.Select(field => $"<tr><th scope=\"row\">{RenderLabel(field)}</th>{RenderCell(field)}</tr>\n");
        return $"<table>{string.Concat(rows)}</table>\n";
    }

    private string RenderLabel(PersonalDataField field) =>
        Encode(field.Label is null ? field.Name : language.Translate(field.Label));

    private string RenderCell(PersonalDataField field)
    {
        var text = field.Value switch
        {
            _ when field.ValueLabel is { } label => language.Translate(label),
            null => "–",
            true => language.L("Yes"),
            false => language.L("No"),
            DateTimeOffset end when field.IsEnd => language.FormatEnd(end, zone),
            DateTimeOffset time => FormatTime(time),
            DateOnly date => language.FormatDate(date),
            var other => Convert.ToString(other, language.Culture) ?? "",
        };
        return $"<td>{Encode(text)}</td>";
    }

    private string FormatTime(DateTimeOffset time)
    {
        var local = zone.ToLocalTime(time);
        var date = language.FormatDate(DateOnly.FromDateTime(local));
        return $"{date} {language.FormatTime(TimeOnly.FromDateTime(local))}";
    }
}
