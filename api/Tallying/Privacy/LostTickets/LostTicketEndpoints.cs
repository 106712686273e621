using CsvHelper;

namespace Actors.Api.Tallying.Privacy;

/// <summary>Endpoints for the tickets that a restore has lost, as JSON and as CSV.</summary>
internal static class LostTicketEndpoints
{
    public static void MapLostTickets(this IEndpointRouteBuilder app)
    {
        var api = app.MapGroup("/api").WithTags("Campaigns");
        api.MapGet("lost-tickets", ListAsync)
            .RequireScopeForAnyCampaign(TallyScopes.Read)
            .WithName("listLostTickets")
            .WithAuditAction(TallyAudit.ViewLostTickets)
            .WithSummary("Lists the tickets that a restore has lost, and who holds them.")
            .WithDescription("`campaign` selects one campaign by its slug.");
        api.MapGet("lost-tickets.csv", ExportCsvAsync)
            .RequireScopeForAnyCampaign(TallyScopes.Read)
            .ProducesFile("text/csv")
            .WithName("exportLostTicketsCsv")
            .WithAuditAction(TallyAudit.ViewLostTickets)
            .WithSummary("Exports the tickets that a restore has lost as CSV.")
            .WithDescription("`campaign` selects one campaign by its slug, and `language` the headers and delimiter.");
    }

    private static Task<ListPage<LostTicket>> ListAsync(
        Caller caller,
        LostTicketService tickets,
        string? campaign,
        [AsParameters] ListQuery query,
        CancellationToken cancellationToken
    ) => tickets.ListLostTicketsAsync(caller, campaign, query, cancellationToken);

    private static async Task<IResult> ExportCsvAsync(
        Caller caller,
        LostTicketService tickets,
        string? campaign,
        string? language,
        CancellationToken cancellationToken
    )
    {
        var lost = await tickets.ExportLostTicketsAsync(caller, campaign, cancellationToken);
        var content = FormatCsv(lost, AttendanceEndpoints.ParseLanguage(language));
        return Results.File(content, "text/csv; charset=utf-8", "lost-tickets.csv");
    }

    private static byte[] FormatCsv(IEnumerable<LostTicket> tickets, Language language)
    {
        using var output = new MemoryStream();
        using (var csv = AttendanceFile.CreateCsvWriter(output, language))
        {
            WriteRow(
                csv,
                language.L("Name"),
                language.L("Email"),
                language.L("Ticket type"),
                language.L("Event"),
                language.L("What happened")
            );
            foreach (var ticket in tickets)
            {
                var origin = LostTicketService.DescribeOrigin(ticket, language);
                WriteRow(csv, ticket.Name, ticket.Email, ticket.TicketType ?? "", ticket.CampaignName, origin);
            }
        }

        return output.ToArray();
    }

    private static void WriteRow(CsvWriter csv, params string[] values)
    {
        foreach (var value in values)
        {
            csv.WriteField(CsvFormulas.Escape(value));
        }

        csv.EndRecord();
    }
}
