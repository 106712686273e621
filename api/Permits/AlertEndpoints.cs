namespace Actors.Api.Permits;

/// <summary>The endpoints that list, search and update alerts.</summary>
internal static class AlertEndpoints
{
    private const int DefaultPageSize = 100;
    private const int MaxPageSize = 1_000;

    public static void MapAlerts(this IEndpointRouteBuilder app)
    {
        app.MapGet("/api/alerts", ListAsync)
            .RequireScope(PermitScopes.Read)
            .WithName("listAlerts")
            .WithSummary("Lists alerts, oldest first. Filter by `group` (department), `code` or `open`.")
            .Produces<AlertPage>()
            .ProducesProblem(StatusCodes.Status400BadRequest);
        app.MapGet("/api/alerts/search", SearchAsync)
            .RequireScope(PermitScopes.Read)
            .WithName("searchAlerts")
            .WithSummary(
                "Searches alerts by dossier key. Filter by `group`, `code`, `open`, `handled` or `snoozed`. "
                    + "Sort by `dossier`, `code` or `openedAt`."
            )
            .ProducesProblem(StatusCodes.Status400BadRequest);
        app.MapPatch("/api/alerts/{key}/{code:int}", ChangeAsync)
            .RequireScope(PermitScopes.Write)
            .WithName("changeAlert")
            .WithSummary(
                "Marks an alert as handled, comments on it or snoozes it. Omitted properties are left unchanged."
            )
            .WithExample("""{"handled":true,"comment":"Relancé par téléphone","snoozedUntil":"2026-01-31T08:00:00Z"}""")
            .Produces<AlertResponse>()
            .ProducesProblem(StatusCodes.Status400BadRequest)
            .ProducesProblem(StatusCodes.Status404NotFound);
    }

    private static async Task<AlertPage> ListAsync(
        HttpContext http,
        Caller caller,
        PermitAlertService alerts,
        DossierLinkProvider linkProvider,
        string? group,
        int? code,
        bool? open,
        string? after,
        CancellationToken cancellationToken,
        int limit = DefaultPageSize
    )
    {
        var last = ParseCursor(after);
        if (after is not null && last is null)
        {
            throw new ProblemException(
                Problem.Invalid,
                Translatable("'after' must be the cursor returned with the previous page.")
            );
        }

        limit = Math.Clamp(limit, 1, MaxPageSize);
        var page = await alerts.ListAlertsAsync(
            caller,
            new AlertFilter(group, (AlertCode?)code, open),
            last,
            limit,
            cancellationToken
        );
        var cursor = page.Length < limit ? null : $"{page[^1].OpenedAt.UtcTicks}.{(int)page[^1].Code}.{page[^1].Key}";
        var language = http.GetStaffLanguage();
        var links = await linkProvider.GetAsync(cancellationToken);
        return new AlertPage([.. page.Select(alert => AlertResponse.From(alert, links, language))], cursor);
    }

    /// <summary>
    /// Parses a paging cursor of the form <c>{ticks}.{code}.{key}</c> into a dummy alert that holds these three values.
    /// Returns null if the cursor is missing or invalid.
    /// </summary>
    private static PermitAlert? ParseCursor(string? text)
    {
        if (
            text?.Split('.') is not [var time, var code, var key]
            || !DossierReader.IsValidKey(key)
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

    private static async Task<AlertResponse> ChangeAsync(
        HttpContext http,
        Caller caller,
        PermitAlertService alerts,
        DossierLinkProvider linkProvider,
        string key,
        int code,
        ChangeAlertRequest body
    )
    {
        var alert = await alerts.ChangeAlertAsync(caller, key, code, body);
        return AlertResponse.From(alert, await linkProvider.GetAsync(http.RequestAborted), http.GetStaffLanguage());
    }

    private static Task<ListPage<AlertResponse>> SearchAsync(
        HttpContext http,
        Caller caller,
        PermitAlertService alerts,
        [AsParameters] ListQuery query,
        string? group,
        int? code,
        bool? open,
        bool? handled,
        bool? snoozed,
        CancellationToken cancellationToken
    ) =>
        alerts.SearchAlertsAsync(
            caller,
            new AlertSearch(group, (AlertCode?)code, open, handled, snoozed),
            query,
            http.GetStaffLanguage(),
            cancellationToken
        );
}

/// <summary>A page of alerts, oldest first.</summary>
/// <param name="Cursor">The value to pass as <c>after</c> for the next page, or null on the last page.</param>
internal sealed record AlertPage(IReadOnlyList<AlertResponse> Items, string? Cursor);
