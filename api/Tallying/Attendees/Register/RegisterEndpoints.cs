using Actors.Spreadsheets;

namespace Actors.Api.Tallying.Attendees;

/// <summary>The endpoint for the workbook of a campaign's register.</summary>
internal static class RegisterEndpoints
{
    public static void MapRegister(this IEndpointRouteBuilder app) =>
        app.MapGroup("/api/campaigns/{slug}")
            .WithTags("Certificates")
            .RequireCampaignScope(TallyScopes.Read)
            .MapGet("register.xlsx", ExportAsync)
            .ProducesFile(Workbook.ContentType)
            .WithName("exportRegisterXlsx")
            .WithAuditAction(TallyAudit.ExportRegister)
            .WithSummary("Exports who attended which dates, with totals, as an Excel workbook.")
            .WithDescription(
                "`from` and `to` are dates such as `2026-06-12`, and limit the period. `language` is any available "
                    + "language, such as `en` (the default) or `fr`. Above 1,100 dates or two million cells, the "
                    + "workbook has only each person's total."
            );

    private static async Task<IResult> ExportAsync(
        Caller caller,
        RegisterService registers,
        string slug,
        string? from,
        string? to,
        string? language,
        CancellationToken cancellationToken
    )
    {
        var parsed = AttendanceEndpoints.ParseLanguage(language);
        var content = await registers.ExportAsync(caller, slug, new(from, to), parsed, cancellationToken);
        return Results.File(content, Workbook.ContentType, $"{slug}-register.xlsx");
    }
}
