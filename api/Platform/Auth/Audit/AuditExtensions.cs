namespace Actors.Api.Auth;

/// <summary>Registers the audit log service and maps the endpoint that reads the log.</summary>
internal static class AuditExtensions
{
    private const char CursorKind = 'a';

    public static void AddAudit(this IServiceCollection services)
    {
        services.AddSingleton<AuditTrail>();
        services.AddSingleton<StaffActions>();
        services.AddSingleton<AuditLogService>();
        services.AddSingleton<AuditCatalog>();
        services.AddExceptionHandler<DenialAuditHandler>();
        services.AddHostedService(provider => provider.GetRequiredService<AuditTrail>());
        services.AddHostedService<AuditRetention>();
    }

    public static void MapAuditEndpoints(this IEndpointRouteBuilder app) =>
        app.MapGet("/api/audit", ReadAsync)
            .RequireScope(Scopes.AuditRead)
            .WithTags("Audit log")
            .WithName("readAudit")
            .WithSummary("Reads the audit log: invalid credentials, administrative actions and personal data access.");

    private static async Task<FeedPage<AuditEntry>> ReadAsync(
        Caller caller,
        AuditLogService log,
        [AsParameters] AuditQuery query,
        HttpContext http
    )
    {
        var feed = new AuditFeedQuery(
            ParseCursor(query.Cursor),
            query.Limit,
            query.Descending,
            query.Search,
            ParseStart(query.From, http.GetTimeZone()),
            ParseEnd(query.To, http.GetTimeZone()),
            query.Refused
        );
        var events = await log.ReadFeedAsync(caller, feed, http.RequestAborted);

        var position = events is [.., var last] ? last.Position : feed.Position.GetValueOrDefault();
        var hasEnded = query.Descending && events.Length < query.Limit;
        return new([.. events.Select(AuditEntry.From)], hasEnded ? null : Cursors.Format(position, CursorKind));
    }

    private static long? ParseCursor(string? cursor)
    {
        if (string.IsNullOrEmpty(cursor))
        {
            return null;
        }

        return Cursors.TryParse(cursor, out var position, CursorKind)
            ? position
            : throw ProblemException.ForField(
                "cursor",
                Translatable("'cursor' must be a cursor from an earlier response or a number of seconds.")
            );
    }

    private static DateTimeOffset? ParseStart(string? text, TimeZoneInfo zone) =>
        Times.TryParse(text, zone, out var time)
            ? time
            : throw ProblemException.ForField("from", TimeConverter.FormatHint);

    private static DateTimeOffset? ParseEnd(string? text, TimeZoneInfo zone) =>
        Times.TryParseEnd(text, zone, out var time)
            ? time
            : throw ProblemException.ForField("to", TimeConverter.FormatHint);
}
