using Actors.Api.Printing;
using Actors.Api.StaffConsole.Components;
using Actors.Api.StaffConsole.Home;

namespace Actors.Api.StaffConsole.Printing;

/// <summary>The print terminals and the open requests for refunds on the home page.</summary>
internal sealed record PrintingToday(IReadOnlyList<TerminalResponse> Terminals, long RefundRequests = 0) : IHomeSummary
{
    public bool HasActivity => Terminals.Count > 0;

    public bool HasRealTerminal => Terminals.Any(terminal => !SampleIds.IsSample(terminal.Id));

    public IEnumerable<AttentionItem> ListProblems(ConsoleState state, Func<DateTimeOffset?, string> formatTime) =>
        Terminals.SelectMany(terminal => CheckTerminal(terminal, state, formatTime)).Concat(CheckRefunds(state));

    private IEnumerable<AttentionItem> CheckRefunds(ConsoleState state)
    {
        if (RefundRequests > 0)
        {
            var language = state.PageLanguage;
            yield return new AttentionItem(
                Icons.Named("printer"),
                IsUrgent: false,
                language.L("Refund requests"),
                language.L("Waiting for an answer: {number}", language.FormatNumber(RefundRequests)),
                language.L("View requests"),
                "/console/print/refunds"
            );
        }
    }

    private static IEnumerable<AttentionItem> CheckTerminal(
        TerminalResponse terminal,
        ConsoleState state,
        Func<DateTimeOffset?, string> formatTime
    )
    {
        var language = state.PageLanguage;
        var href = $"/console/print/terminals/{Uri.EscapeDataString(terminal.Id)}/jobs";
        if (terminal.Printer is { Problem: { } problem, At: var reportedAt })
        {
            yield return new AttentionItem(
                Icons.Named("printer"),
                IsUrgent: true,
                language.L("Print terminal “{name}”: {problem}", terminal.Name, state.DescribeReason(problem)),
                language.L("Reported {time}", formatTime(reportedAt)),
                language.L("View print jobs"),
                href
            );
        }
        else if (terminal is { Connected: false, Waiting: > 0 })
        {
            // A terminal that is switched off needs attention only if something is waiting for it.
            yield return new AttentionItem(
                Icons.Named("printer"),
                IsUrgent: true,
                language.L("The print terminal “{name}” is offline", terminal.Name),
                language.N("{count} waiting", "{count} waiting", terminal.Waiting),
                language.L("View print jobs"),
                href
            );
        }

        if (terminal.PinLockedUntil is { } lockedUntil)
        {
            yield return new AttentionItem(
                Icons.Named("printer"),
                IsUrgent: true,
                language.L("Wrong PINs have locked the keypad of “{name}”", terminal.Name),
                language.L("Until {time}", formatTime(lockedUntil)),
                language.L("All print terminals"),
                "/console/print/terminals"
            );
        }
    }
}
