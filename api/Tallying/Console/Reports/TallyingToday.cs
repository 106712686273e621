using Actors.Api.StaffConsole.Components;
using Actors.Api.StaffConsole.Home;

namespace Actors.Api.StaffConsole.Tallying.Reports;

/// <summary>The running events, followed by the upcoming ones.</summary>
internal sealed record TallyingToday(IReadOnlyList<EventOverview> Events) : IHomeSummary
{
    private const int MaxRunningEvents = 3;
    private const int MaxScannerNames = 5;

    public bool HasActivity => Events.Count > 0;

    public IEnumerable<EventOverview> Running => Events.Where(overview => overview.IsRunning).Take(MaxRunningEvents);

    public List<EventOverview> ListOthers() =>
        [.. Events.Where((overview, index) => !overview.IsRunning || index >= MaxRunningEvents).Take(Today.MaxRows)];

    public IEnumerable<AttentionItem> ListProblems(ConsoleState state, Func<DateTimeOffset?, string> formatTime) =>
        Events.SelectMany(
            overview => CheckEvent(overview, state, formatTime),
            (overview, item) => item with { Group = new AttentionGroup(overview.Name, GetPath(overview)) }
        );

    private static string GetPath(EventOverview overview) => $"/console/campaigns/{overview.Slug}";

    private static IEnumerable<AttentionItem> CheckEvent(
        EventOverview overview,
        ConsoleState state,
        Func<DateTimeOffset?, string> formatTime
    )
    {
        var language = state.PageLanguage;
        var path = GetPath(overview);
        if (overview.OfflineScanners is [var latest, ..] offline)
        {
            var names = string.Join(", ", offline.Take(MaxScannerNames).Select(scanner => scanner.Name));
            yield return new AttentionItem(
                Icons.Named("wifi-off"),
                IsUrgent: false,
                language.N("{count} scanner is offline", "{count} scanners are offline", offline.Count),
                language.L(
                    "{names} · Last sync: {time}. Check-in still works offline.",
                    offline.Count > MaxScannerNames ? $"{names}…" : names,
                    formatTime(latest.LastSync)
                ),
                language.L("View scanners"),
                $"{path}/readers"
            );
        }

        if (overview.OpenConflicts > 0)
        {
            yield return new AttentionItem(
                Icons.Named("copy"),
                IsUrgent: false,
                language.N(
                    "{count} check-in conflict to review",
                    "{count} check-in conflicts to review",
                    overview.OpenConflicts
                ),
                Detail: "",
                language.L("View conflicts"),
                path
            );
        }

        if (overview.FailedEmails > 0 && state.Caller.HasScope(TallyScopes.Write, overview.Slug))
        {
            yield return new AttentionItem(
                Icons.Named("mail-x"),
                IsUrgent: false,
                language.N(
                    "{count} ticket email was not delivered",
                    "{count} ticket emails were not delivered",
                    overview.FailedEmails
                ),
                Detail: "",
                language.L("Fix addresses"),
                $"{path}/tickets"
            );
        }
    }
}
