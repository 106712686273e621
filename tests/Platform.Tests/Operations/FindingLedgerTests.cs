using Actors.Api.Operations;
using Actors.Operations;

namespace Actors.Platform.Tests.Operations;

public sealed class FindingLedgerTests
{
    private static readonly DateTimeOffset s_start = new(2026, 3, 1, 10, 0, 0, TimeSpan.Zero);
    private static readonly Finding s_late = Findings.Create("queues", FindingLevel.Warning, Translatable("Emails"));
    private static readonly Finding s_down = Findings.Create("storage", FindingLevel.Error, Translatable("Storage"));

    private readonly FindingLedger _ledger = new();

    [Fact]
    public void Observe_DuringADatabaseOutage_KeepsItsPeriodAndEndsNoOther()
    {
        Observe(minute: 0, isComplete: true, s_late);
        _ledger.MarkSaved(_ledger.ListUnsaved(withLasting: false));
        Observe(minute: 1, isComplete: false, s_down);
        Observe(minute: 2, isComplete: false, s_down);
        Observe(minute: 3, isComplete: true, s_late);

        var outage = Assert.Single(_ledger.ListUnsaved(withLasting: false));

        Assert.Equal(
            ("storage", 1, 3, true),
            (outage.Subject, outage.StartedAt.Minute, outage.SeenAt.Minute, outage.HasEnded)
        );
        _ledger.MarkSaved([outage]);
        Assert.Empty(_ledger.ListUnsaved(withLasting: false));
        Assert.Equal(s_start, Assert.Single(_ledger.ListUnsaved(withLasting: true)).StartedAt);
    }

    [Fact]
    public void Observe_AFindingWithItsOwnTimes_UsesThem()
    {
        Observe(minute: 5, isComplete: true, s_late with { Since = s_start, Until = s_start.AddSeconds(40) });
        Observe(minute: 6, isComplete: true);

        var period = Assert.Single(_ledger.ListUnsaved(withLasting: false));

        Assert.Equal((s_start, s_start.AddSeconds(40)), (period.StartedAt, period.SeenAt));
    }

    [Fact]
    public void Observe_AFindingAboutARecord_KeepsNeitherItsNameNorItsDetail()
    {
        var message = Translatable("The API key “{name}” is in use, and expires at {time}.", "Ada", "noon");
        Observe(minute: 0, isComplete: true, Findings.Create("tokens", FindingLevel.Warning, message, detail: "Ada"));

        var period = Assert.Single(_ledger.ListUnsaved(withLasting: false));

        Assert.Equal("The API key “…” is in use, and expires at ….", period.Message.En);
        Assert.DoesNotContain(period.Message.Translations, text => text.Text.Contains("Ada", StringComparison.Ordinal));
        Assert.Null(period.Detail);
    }

    private void Observe(int minute, bool isComplete, params Finding[] findings) =>
        _ledger.Observe(
            new StatusReport(s_start.AddMinutes(minute), [], true, null, isComplete ? StoredStatus.Empty : null)
            {
                Checks = [new FixedCheck(findings)],
            }
        );

    private sealed class FixedCheck(Finding[] findings) : StatusCheck(order: 0)
    {
        public override IEnumerable<Finding> Evaluate(StatusReport status) => findings;
    }
}
