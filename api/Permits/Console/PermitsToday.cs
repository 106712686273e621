using Actors.Api.StaffConsole.Components;
using Actors.Api.StaffConsole.Home;

namespace Actors.Api.StaffConsole.Permits;

/// <summary>The number of open alerts that are neither handled nor snoozed.</summary>
internal sealed record PermitsToday(int Alerts) : IHomeSummary
{
    public IEnumerable<AttentionItem> ListProblems(ConsoleState state, Func<DateTimeOffset?, string> formatTime)
    {
        if (Alerts > 0)
        {
            var language = state.PageLanguage;
            yield return new AttentionItem(
                Icons.Named("id-card"),
                IsUrgent: false,
                language.N("{count} permit alert is open", "{count} permit alerts are open", Alerts),
                language.L("Neither handled nor snoozed"),
                language.L("View alerts"),
                "/console/permits/alerts"
            );
        }
    }
}
