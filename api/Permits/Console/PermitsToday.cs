using Actors.Api.StaffConsole.Components;
using Actors.Api.StaffConsole.Home;

namespace Actors.Api.StaffConsole.Permits;

/// <summary>The number of open alerts that are neither handled nor snoozed, and of permits to renew.</summary>
internal sealed record PermitsToday(int Alerts, int Expiring) : IHomeSummary
{
    public IEnumerable<AttentionItem> ListProblems(ConsoleState state, Func<DateTimeOffset?, string> formatTime)
    {
        var language = state.PageLanguage;
        if (Expiring > 0)
        {
            yield return new AttentionItem(
                Icons.Named("id-card"),
                IsUrgent: false,
                language.N("{count} permit expires soon", "{count} permits expire soon", Expiring),
                language.L("Due for renewal within {days} days", PermitRegister.ExpiringDays),
                language.L("View the permits"),
                "/console/permits?status=expiring"
            );
        }

        if (Alerts > 0)
        {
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
