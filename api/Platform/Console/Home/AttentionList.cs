using Actors.Api.Operations;
using Actors.Api.StaffConsole.Components;

namespace Actors.Api.StaffConsole.Home;

/// <summary>Derives what needs attention from today's content.</summary>
/// <param name="formatTime">Formats a point in time for the user.</param>
internal sealed class AttentionList(ConsoleState state, FindingLinks links, Func<DateTimeOffset?, string> formatTime)
{
    private Language Language => state.PageLanguage;

    /// <summary>Returns the problems, the urgent ones first.</summary>
    public List<AttentionItem> Create(Today today, IEnumerable<Finding> findings)
    {
        var items = today.Summaries.SelectMany(summary => summary.ListProblems(state, formatTime)).ToList();
        items.AddRange(findings.Select(DescribeFinding));
        return [.. items.OrderByDescending(item => item.IsUrgent)];
    }

    private AttentionItem DescribeFinding(Finding finding)
    {
        var linkLabel = links.FindLabel(finding);
        return new AttentionItem(
            finding.Subject is StatusSubjects.Backup or StatusSubjects.Storage
                ? Icons.Named("database")
                : Icons.Named("activity"),
            IsUrgent: finding.Level is FindingLevel.Error,
            finding.Message.GetText(Language),
            finding.Remedy?.GetText(Language) ?? "",
            linkLabel is null ? Language.L("View status") : Language.Translate(linkLabel),
            linkLabel is null ? "/console/status" : finding.Detail!
        );
    }
}
