using System.Text.Json.Serialization;

namespace Actors.Api.Permits;

/// <summary>Alerts, and what the staff does with them.</summary>
internal static class AlertEndpoints
{
    private const int PageSize = 100;
    private const int MaxPageSize = 1_000;

    public static void MapAlerts(this IEndpointRouteBuilder app)
    {
        app.MapGet("/api/alerts", ListAsync)
            .RequireScope(Scopes.PermitsRead)
            .WithName("listAlerts")
            .WithSummary("Alerts, the oldest first: of a department, with a code, open or closed.")
            .Produces<AlertPage>()
            .ProducesProblem(StatusCodes.Status400BadRequest);
        app.MapGet("/api/alerts/search", SearchAsync)
            .RequireScope(Scopes.PermitsRead)
            .WithName("searchAlerts")
            .WithSummary(
                "Searches alerts by their dossiers' keys and by what the staff did with them; sorts by dossier, code or openedAt."
            )
            .ProducesProblem(StatusCodes.Status400BadRequest);
        app.MapPatch("/api/alerts/{key}/{code:int}", ChangeAsync)
            .RequireScope(Scopes.PermitsWrite)
            .WithName("changeAlert")
            .WithSummary(
                "Notes that an alert was handled, a comment, or until when nobody wants to see it; what is left out stays."
            )
            .WithExample("""{"handled":true,"comment":"Relancé par téléphone","snoozedUntil":"2026-01-31T08:00:00Z"}""")
            .Produces<AlertBody>()
            .ProducesProblem(StatusCodes.Status400BadRequest)
            .ProducesProblem(StatusCodes.Status404NotFound);
    }

    private static async Task<AlertPage> ListAsync(
        Caller caller,
        PermitService permits,
        string? group,
        int? code,
        bool? open,
        string? after,
        CancellationToken cancellationToken,
        int limit = PageSize
    )
    {
        var last = ReadCursor(after);
        if (after is not null && last is null)
        {
            throw new ProblemException(Problem.Invalid, "after is the cursor of the page before.");
        }

        limit = Math.Clamp(limit, 1, MaxPageSize);
        var page = await permits.ListAlertsAsync(
            caller,
            new AlertFilter(group, (AlertCode?)code, open),
            last,
            limit,
            cancellationToken
        );
        var cursor = page.Length < limit ? null : $"{page[^1].OpenedAt.UtcTicks}.{(int)page[^1].Code}.{page[^1].Key}";
        return new AlertPage([.. page.Select(AlertBody.Of)], cursor);
    }

    private static PermitAlert? ReadCursor(string? text) =>
        text?.Split('.') is [var time, var code, var key]
        && DossierReader.IsKey(key)
        && int.TryParse(code, out var number)
        && long.TryParse(time, out var ticks)
        && ticks >= 0
        && ticks <= DateTimeOffset.MaxValue.Ticks
            ? new PermitAlert
            {
                Key = key,
                Code = (AlertCode)number,
                OpenedAt = new DateTimeOffset(ticks, TimeSpan.Zero),
                Group = new DossierGroup("", ""),
            }
            : null;

    private static async Task<AlertBody> ChangeAsync(
        Caller caller,
        PermitService permits,
        string key,
        int code,
        ChangeAlertBody body
    ) => AlertBody.Of(await permits.ChangeAlertAsync(caller, key, code, body));

    private static Task<ListPage<AlertBody>> SearchAsync(
        Caller caller,
        PermitService permits,
        [AsParameters] ListQuery query,
        string? group,
        int? code,
        bool? open,
        bool? handled,
        bool? snoozed,
        CancellationToken cancellationToken
    ) =>
        permits.SearchAlertsAsync(
            caller,
            new AlertSearch(group, (AlertCode?)code, open, handled, snoozed),
            query,
            cancellationToken
        );
}

/// <summary>Alerts, the oldest first.</summary>
/// <param name="Cursor">What to send as <c>after</c> for the next page; null on the last.</param>
internal sealed record AlertPage(IReadOnlyList<AlertBody> Items, string? Cursor);

/// <summary>An alert.</summary>
/// <param name="Dossier">The dossier's key.</param>
/// <param name="Code">Why, for programs.</param>
/// <param name="Message">Why, in French.</param>
/// <param name="Url">Where the staff finds the dossier.</param>
/// <param name="OpenedAt">When the cause was found.</param>
/// <param name="ClosedAt">When the cause was gone, or null.</param>
/// <param name="ClosedBecause">Why it was gone, in French; or null.</param>
/// <param name="HandledAt">When somebody took care of it, or null.</param>
/// <param name="SnoozedUntil">Until when nobody wants to see it, or null.</param>
/// <param name="Mail">Whether it was told by mail.</param>
/// <param name="Instructors">Who worked on the dossier.</param>
internal sealed record AlertBody(
    string Dossier,
    int Code,
    string Message,
    DossierGroup Group,
    string Url,
    DossierState State,
    DateTimeOffset OpenedAt,
    DateTimeOffset? ClosedAt,
    string? ClosedBecause,
    DateTimeOffset? HandledAt,
    string? HandledBy,
    string? Comment,
    DateTimeOffset? SnoozedUntil,
    AlertMail Mail,
    DateTimeOffset? MailAt,
    IReadOnlyList<string> Instructors
)
{
    public static AlertBody Of(PermitAlert alert) =>
        new(
            alert.Key,
            (int)alert.Code,
            AlertTexts.French(alert.Code),
            alert.Group,
            DossierLinks.Of(alert.Key),
            alert.State,
            alert.OpenedAt,
            alert.ClosedAt,
            alert.ClosedBecause,
            alert.HandledAt,
            alert.HandledBy,
            alert.Comment,
            alert.SnoozedUntil,
            alert.Mail,
            alert.MailAt,
            alert.Instructors.Split(", ", StringSplitOptions.RemoveEmptyEntries)
        );
}

/// <summary>What the staff does with an alert; what is left out stays.</summary>
/// <param name="Comment">A note of 2,000 characters at most; an empty one removes it.</param>
/// <param name="SnoozedUntil">Until when nobody wants to see it; a time that is over ends that.</param>
internal sealed record ChangeAlertBody(
    bool? Handled = null,
    string? Comment = null,
    [property: JsonConverter(typeof(TimeConverter))] DateTimeOffset? SnoozedUntil = null
);
