using Actors.Api.Operations;
using Actors.Api.Printing;
using Actors.Api.StaffConsole.Components;
using Actors.Api.StaffConsole.Printing;
using Actors.Api.Tallying;

namespace Actors.Api.StaffConsole.Home;

/// <summary>Derives what needs attention from today's content.</summary>
/// <param name="formatTime">Formats a point in time for the user.</param>
internal sealed class AttentionList(ConsoleState state, Func<DateTimeOffset?, string> formatTime)
{
    private Language Language => state.PageLanguage;

    /// <summary>Replaces several findings about the converter with one. The status page lists each of them.</summary>
    public static List<Finding> CombineConverterFindings(IEnumerable<Finding> findings)
    {
        var all = findings.ToList();
        if (all.Count(finding => finding.Subject is StatusRules.Converter) < 2)
        {
            return all;
        }

        var summary = Findings.Create(
            StatusRules.Converter,
            FindingLevel.Warning,
            Translatable("Some documents cannot be printed correctly."),
            Translatable("The status page lists the packages that the converter lacks.")
        );
        return [.. all.Where(finding => finding.Subject is not StatusRules.Converter), summary];
    }

    /// <summary>Returns the problems, the urgent ones first.</summary>
    public List<AttentionItem> Create(Today today)
    {
        var items = today.Events.SelectMany(CheckEvent).Concat(today.Terminals.SelectMany(CheckTerminal)).ToList();
        if (today.PermitAlerts > 0)
        {
            items.Add(
                new AttentionItem(
                    Icons.Named("id-card"),
                    IsUrgent: false,
                    Language.N("{count} permit alert is open", "{count} permit alerts are open", today.PermitAlerts),
                    Language.L("Neither handled nor snoozed"),
                    Language.L("View alerts"),
                    "/console/permits"
                )
            );
        }

        // A user who manages the terminals already has an item for each printer fault.
        var findings = (today.Status?.Findings ?? []).Where(finding =>
            finding.Subject is not StatusRules.Terminals || today.Terminals.Count == 0
        );
        items.AddRange(CombineConverterFindings(findings).Select(DescribeFinding));
        return [.. items.OrderByDescending(item => item.IsUrgent)];
    }

    private IEnumerable<AttentionItem> CheckEvent(EventOverview overview)
    {
        var path = $"/console/campaigns/{overview.Slug}";
        foreach (var scanner in overview.OfflineScanners)
        {
            yield return new AttentionItem(
                Icons.Named("wifi-off"),
                IsUrgent: false,
                Language.L("The scanner “{name}” is offline", scanner.Name),
                Language.L("Last synced {time}. It can still check attendees in.", formatTime(scanner.LastSync)),
                Language.L("View scanners"),
                $"{path}/readers"
            );
        }

        if (overview.OpenConflicts > 0)
        {
            yield return new AttentionItem(
                Icons.Named("copy"),
                IsUrgent: false,
                Language.N(
                    "{count} check-in conflict to review",
                    "{count} check-in conflicts to review",
                    overview.OpenConflicts
                ),
                overview.Name,
                Language.L("View conflicts"),
                path
            );
        }

        if (overview.FailedEmails > 0 && state.Caller.HasScope(TallyScopes.Write, overview.Slug))
        {
            yield return new AttentionItem(
                Icons.Named("mail-x"),
                IsUrgent: false,
                Language.N(
                    "{count} ticket email was not delivered",
                    "{count} ticket emails were not delivered",
                    overview.FailedEmails
                ),
                overview.Name,
                Language.L("Fix addresses"),
                $"{path}/tickets"
            );
        }
    }

    private IEnumerable<AttentionItem> CheckTerminal(TerminalResponse terminal)
    {
        var href = $"/console/print/terminals/{Uri.EscapeDataString(terminal.Id)}/jobs";
        if (terminal.Printer is { Problem: { } problem, At: var reportedAt })
        {
            yield return new AttentionItem(
                Icons.Named("printer"),
                IsUrgent: true,
                Language.L("Print terminal “{name}”: {problem}", terminal.Name, state.DescribeReason(problem)),
                Language.L("Reported {time}", formatTime(reportedAt)),
                Language.L("View print jobs"),
                href
            );
        }
        else if (terminal is { Connected: false, Waiting: > 0 })
        {
            // A terminal that is switched off needs attention only if something is waiting for it.
            yield return new AttentionItem(
                Icons.Named("printer"),
                IsUrgent: true,
                Language.L("The print terminal “{name}” is offline", terminal.Name),
                Language.N("{count} waiting", "{count} waiting", terminal.Waiting),
                Language.L("View print jobs"),
                href
            );
        }
    }

    private AttentionItem DescribeFinding(Finding finding)
    {
        var eventPage = StatusRules.FindEventPage(finding);
        return new AttentionItem(
            finding.Subject is StatusRules.Backup or StatusRules.Storage
                ? Icons.Named("database")
                : Icons.Named("activity"),
            IsUrgent: finding.Level is FindingLevel.Error,
            finding.Message.GetText(Language),
            finding.Remedy?.GetText(Language) ?? "",
            eventPage is null ? Language.L("View status") : Language.L("View event"),
            eventPage ?? "/console/status"
        );
    }
}
