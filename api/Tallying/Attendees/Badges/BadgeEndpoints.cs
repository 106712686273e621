using Microsoft.AspNetCore.Mvc;

namespace Actors.Api.Tallying.Attendees;

/// <summary>The endpoint that prints a campaign's badges and labels.</summary>
internal static class BadgeEndpoints
{
    public static void MapBadges(this IEndpointRouteBuilder app) =>
        app.MapGet("/api/campaigns/{slug}/codes.pdf", PrintAsync)
            .RequireCampaignScope(TallyScopes.Write)
            .WithTags("Certificates")
            .ProducesFile("application/pdf")
            .ProducesProblem(StatusCodes.Status409Conflict)
            .WithName("printCodes")
            .WithAuditAction(TallyAudit.PrintCodes)
            .WithSummary("Returns a PDF of badges or labels, sorted by surname, each with a QR code and short code.")
            .WithDescription(
                "Filter with `type` and `from` (created or changed since then), or select up to 100 certificates "
                    + "by repeating `certificateIds`. "
                    + "A PDF has at most 2,000 labels, so a large campaign is split into parts. Select one with "
                    + "`part`. The `Total-Parts` response header gives the number of parts."
            );

    private static async Task<IResult> PrintAsync(
        HttpContext http,
        Caller caller,
        BadgeService badges,
        string slug,
        string? format,
        [FromQuery] string[]? certificateIds,
        string? type,
        string? from,
        int skip = 0,
        int part = 1
    )
    {
        if (!Times.TryParse(from, http.GetTimeZone(), out var time))
        {
            throw ProblemException.ForField(
                "from",
                Translatable("'from' must be an ISO 8601 time, such as 2027-07-01T10:00:00+02:00.")
            );
        }

        var request = new PrintBadgesRequest(
            format ?? LabelFormat.ApiDefault,
            string.IsNullOrEmpty(type) ? null : type,
            time,
            ParseCertificates(certificateIds ?? []),
            skip,
            part
        );
        var (pdf, parts) = await badges.PrintCodesAsync(caller, slug, request, http.RequestAborted);
        http.Response.Headers["Total-Parts"] = $"{parts}";
        return Results.File(pdf, "application/pdf", parts > 1 ? $"{slug}-codes-{part}.pdf" : $"{slug}-codes.pdf");
    }

    /// <summary>Returns null if no certificate is selected. An empty value selects none.</summary>
    private static Guid[]? ParseCertificates(string[] values)
    {
        Guid[] certificates = [.. values.Where(value => !string.IsNullOrEmpty(value)).Select(ParseCertificate)];
        return certificates.Length > 0 ? certificates : null;
    }

    private static Guid ParseCertificate(string value) =>
        Guid.TryParse(value, out var uuid)
            ? uuid
            : throw ProblemException.ForField(
                "certificateIds",
                Translatable("Each value of 'certificateIds' must be a UUID.")
            );
}
