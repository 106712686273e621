using Actors.Api.Operations;
using Actors.Operations;

namespace Actors.Platform.Tests.Operations;

public sealed class AlertLedgerTests
{
    private static readonly Alert s_alert = new("storage: damaged", "Damaged");

    private readonly FakeTimeProvider _time = new();

    /// <param name="reports">One report every 15 seconds: x has the error, a dot has not, and ? is incomplete.</param>
    /// <param name="expected">For each report, S if the start is announced and E if the end is.</param>
    [Theory]
    [InlineData("xx..xx..", "________")]
    [InlineData("xxxxxx....", "__S____E__")]
    [InlineData("xxx.x.x...", "__S_____E_")]
    [InlineData("xxx????xx..", "__S_______E")]
    [InlineData("xxx..xxx....xxx....", "__S_E__S___________")]
    public void Update_WithTheseReports_AnnouncesOnce(string reports, string expected) =>
        Assert.Equal(expected, Run(new AlertLedger([], _time), reports));

    [Theory]
    [InlineData("..xxxx", "______")]
    [InlineData(".....", "___E_")]
    public void Update_AfterARestart_AnnouncesOnlyTheEnd(string reports, string expected) =>
        Assert.Equal(expected, Run(new AlertLedger([s_alert], _time), reports));

    [Fact]
    public void Update_UntilANoticeIsSent_RepeatsIt()
    {
        var ledger = new AlertLedger([], _time);
        ledger.Update([s_alert], isComplete: true);
        _time.Advance(TimeSpan.FromMinutes(1));

        Assert.Single(ledger.Update([s_alert], isComplete: true));
        Assert.Single(ledger.Update([s_alert with { Message = "Still damaged" }], isComplete: true));
        Assert.Empty(ledger.Announced);
    }

    /// <param name="steps">The minutes before each report. A negative number is a report without the warning.</param>
    [Theory]
    [InlineData(new[] { 1, 4, -1, 1, 4 }, 0)]
    [InlineData(new[] { 1, 5, 60, 9_000 }, 1)]
    [InlineData(new[] { 1, 5, -600, 1, 60 }, 1)]
    [InlineData(new[] { 1, 5, -1_500, 1, 5 }, 2)]
    public void Update_WithAWarning_AnnouncesItOnceIfItLasts(int[] steps, int expected)
    {
        var ledger = new AlertLedger([], _time);
        var sent = new List<AlertNotice>();
        foreach (var step in steps)
        {
            _time.Advance(TimeSpan.FromMinutes(Math.Abs(step)));
            var notices = ledger.Update(step > 0 ? [s_alert with { IsWarning = true }] : [], isComplete: true);
            notices.ForEach(ledger.MarkSent);
            sent.AddRange(notices);
        }

        Assert.Equal(expected, sent.Count);
        Assert.DoesNotContain(sent, notice => notice.HasEnded);
    }

    [Fact]
    public void From_WarningsAboutTwoPages_AreTwoAlerts()
    {
        string[] details = ["/console/tokens#a", "/console/tokens#b", "3 GB free", "2 GB free"];

        var keys = details.Select(detail =>
            Alert
                .From(
                    Findings.Create("tokens", FindingLevel.Warning, LocalizableTexts.Verbatim("Ends"), detail: detail),
                    Language.English
                )
                .Key
        );

        Assert.Equal(3, keys.Distinct().Count());
    }

    private string Run(AlertLedger ledger, string reports) =>
        string.Concat(
            reports.Select(report =>
            {
                _time.Advance(TimeSpan.FromSeconds(15));
                var notices = ledger.Update(report == 'x' ? [s_alert] : [], isComplete: report != '?');
                notices.ForEach(ledger.MarkSent);
                return notices switch
                {
                    [] => '_',
                    [{ HasEnded: true }] => 'E',
                    _ => 'S',
                };
            })
        );
}
