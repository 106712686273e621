using Actors.Api.StaffConsole.Administration;

namespace Actors.Api.Auth;

/// <summary>Registers the audit log service and maps the endpoints that read the log.</summary>
internal static class AuditExtensions
{
    private const int DefaultPageSize = 100;
    private const int MaxPageSize = 1_000;

    public static void AddAudit(this IServiceCollection services)
    {
        services.AddSingleton<AuditTrail>();
        services.AddSingleton<AuditDescriber>();
        services.AddExceptionHandler<DenialAuditHandler>();
        services.AddHostedService(provider => provider.GetRequiredService<AuditTrail>());
        services.AddHostedService<AuditRetention>();
    }

    public static void MapAuditEndpoints(this IEndpointRouteBuilder app)
    {
        app.MapGet("/api/audit", ReadAsync)
            .RequireScope(Scopes.AuditRead)
            .WithTags("Tokens")
            .WithName("readAudit")
            .WithSummary("Reads the audit log: invalid credentials, administrative actions and personal data access.")
            .Produces<AuditResponse>()
            .ProducesProblem(StatusCodes.Status400BadRequest);
        app.MapGet("/api/audit/search", SearchAsync)
            .RequireScope(Scopes.AuditRead)
            .WithTags("Tokens")
            .WithName("searchAudit")
            .WithSummary("Searches the audit log, newest first. Results can be sorted by 'time' or 'who'.")
            .ProducesProblem(StatusCodes.Status400BadRequest);
    }

    private static Task<ListPage<AuditEntry>> SearchAsync(
        Caller caller,
        AuditTrail trail,
        [AsParameters] ListQuery query,
        string? from,
        string? before,
        bool? refused,
        HttpContext http
    )
    {
        if (
            !Times.TryParse(from, http.GetTimeZone(), out var start)
            || !Times.TryParse(before, http.GetTimeZone(), out var end)
        )
        {
            throw new ProblemException(
                Problem.Invalid,
                Translatable("'from' or 'before' is invalid. {hint}", TimeConverter.FormatHint)
            );
        }

        return trail.SearchAsync(
            caller,
            query,
            start,
            end,
            refused ?? false,
            describeAction: null,
            http.RequestAborted
        );
    }

    private static async Task<AuditResponse> ReadAsync(
        Caller caller,
        AuditTrail trail,
        string? cursor,
        int? limit,
        CancellationToken cancellationToken
    )
    {
        if (!Cursors.TryParse(cursor, out var after, kind: 'a'))
        {
            throw new ProblemException(
                Problem.Invalid,
                Translatable("'cursor' must be a cursor from an earlier response or a number of seconds.")
            );
        }

        if (limit is < 1 or > MaxPageSize)
        {
            throw new ProblemException(
                Problem.Invalid,
                Translatable("'limit' must be between 1 and {max}.", MaxPageSize)
            );
        }

        var size = limit ?? DefaultPageSize;
        var events = await trail.ReadAsync(caller, after, size + 1, cancellationToken);
        var page = events.Take(size).ToList();
        return new AuditResponse(
            [.. page.Select(AuditEntry.From)],
            Cursors.Format(page is [.., var last] ? last.Position : after, kind: 'a'),
            events.Length > page.Count
        );
    }
}

/// <summary>A page of the audit log.</summary>
/// <param name="Events">The events, oldest first.</param>
/// <param name="Cursor">The value to pass as the cursor parameter to get the next page.</param>
/// <param name="More">Whether more events are already available.</param>
public sealed record AuditResponse(IReadOnlyList<AuditEntry> Events, string Cursor, bool More);
