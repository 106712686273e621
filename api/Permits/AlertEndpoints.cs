using System.Text.Json.Serialization;

namespace Actors.Api.Permits;

/// <summary>The endpoints that list, search and update alerts.</summary>
internal static class AlertEndpoints
{
    private const int PageSize = 100;
    private const int MaxPageSize = 1_000;

    public static void MapAlerts(this IEndpointRouteBuilder app)
    {
        app.MapGet("/api/alerts", ListAsync)
            .RequireScope(Scopes.PermitsRead)
            .WithName("listAlerts")
            .WithSummary("Lists alerts, oldest first. Filters by department, code and open status.")
            .Produces<AlertPage>()
            .ProducesProblem(StatusCodes.Status400BadRequest);
        app.MapGet("/api/alerts/search", SearchAsync)
            .RequireScope(Scopes.PermitsRead)
            .WithName("searchAlerts")
            .WithSummary(
                "Searches alerts by dossier key, with filters such as handled and snoozed. "
                    + "Sorts by dossier, code or openedAt."
            )
            .ProducesProblem(StatusCodes.Status400BadRequest);
        app.MapPatch("/api/alerts/{key}/{code:int}", ChangeAsync)
            .RequireScope(Scopes.PermitsWrite)
            .WithName("changeAlert")
            .WithSummary(
                "Marks an alert as handled, comments on it or snoozes it. Omitted properties are left unchanged."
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
        var last = ParseCursor(after);
        if (after is not null && last is null)
        {
            throw new ProblemException(Problem.Invalid, "'after' must be the cursor returned with the previous page.");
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
        return new AlertPage([.. page.Select(AlertBody.From)], cursor);
    }

    /// <summary>
    /// Parses a <c>{ticks}.{code}.{key}</c> cursor into an alert that holds only the sort key. Returns null if the
    /// cursor is missing or invalid.
    /// </summary>
    private static PermitAlert? ParseCursor(string? text)
    {
        if (
            text?.Split('.') is not [var time, var code, var key]
            || !DossierReader.IsKey(key)
            || !int.TryParse(code, out var number)
        )
        {
            return null;
        }

        if (!long.TryParse(time, out var ticks) || ticks < 0 || ticks > DateTimeOffset.MaxValue.Ticks)
        {
            return null;
        }

        return new PermitAlert
        {
            Key = key,
            Code = (AlertCode)number,
            OpenedAt = new DateTimeOffset(ticks, TimeSpan.Zero),
            Group = new DossierGroup("", ""),
        };
    }

    private static async Task<AlertBody> ChangeAsync(
        Caller caller,
        PermitService permits,
        string key,
        int code,
        ChangeAlertBody body
    ) => AlertBody.From(await permits.ChangeAlertAsync(caller, key, code, body));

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

/// <summary>A page of alerts, oldest first.</summary>
/// <param name="Cursor">The value to pass as <c>after</c> for the next page, or null on the last page.</param>
internal sealed record AlertPage(IReadOnlyList<AlertBody> Items, string? Cursor);

/// <summary>An alert.</summary>
/// <param name="Dossier">The dossier's key.</param>
/// <param name="Code">The numeric code of the rule that raised the alert.</param>
/// <param name="Message">The description of the alert, in French.</param>
/// <param name="Url">The dossier's URL on demarches-simplifiees.fr.</param>
/// <param name="OpenedAt">When the cause was detected.</param>
/// <param name="ClosedAt">When the cause was resolved, or null while the alert is open.</param>
/// <param name="ClosedBecause">Why the alert was closed, in French, or null while it is open.</param>
/// <param name="HandledAt">When a staff member marked the alert as handled, or null.</param>
/// <param name="SnoozedUntil">When the snooze ends, or null if none was set.</param>
/// <param name="Mail">The status of the email to the applicant.</param>
/// <param name="Instructors">The email addresses of all past and current instructors of the dossier.</param>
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
    public static AlertBody From(PermitAlert alert) =>
        new(
            alert.Key,
            (int)alert.Code,
            AlertTexts.French(alert.Code),
            alert.Group,
            DossierLinks.GetUrl(alert.Key),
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

/// <summary>A partial update of an alert. Omitted properties are left unchanged.</summary>
/// <param name="Comment">A comment of at most 2,000 characters. An empty string removes the comment.</param>
/// <param name="SnoozedUntil">When the snooze ends. A time in the past cancels the snooze.</param>
internal sealed record ChangeAlertBody(
    bool? Handled = null,
    string? Comment = null,
    [property: JsonConverter(typeof(TimeConverter))] DateTimeOffset? SnoozedUntil = null
);
