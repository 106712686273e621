namespace Actors.Api.Tests.Chaos;

/// <summary>
/// Tests that <c>HistoryChecker</c> detects each kind of lost or double-counted scan, and accepts correct histories.
/// </summary>
public sealed class HistoryCheckerTests
{
    private static readonly Guid s_certificate = Guid.NewGuid();
    private static readonly Guid s_one = Guid.NewGuid();
    private static readonly Guid s_two = Guid.NewGuid();

    [Fact]
    public void Check_RetriedFirstScanAndADuplicate_ReportsNothing() =>
        Assert.Empty(
            HistoryChecker.Check(
                [Acknowledged(s_one, "first"), Acknowledged(s_two, "duplicate"), Acknowledged(s_one, "first")],
                [Stored(s_one, "first"), Stored(s_two, "duplicate")]
            )
        );

    [Fact]
    public void Check_StoredScanThatWasNeverAcknowledged_ReportsNothing() =>
        Assert.Empty(HistoryChecker.Check([], [Stored(s_one, "first"), Stored(s_two, "unconfirmed")]));

    [Fact]
    public void Check_AcknowledgedScanMissing_ReportsALostWrite() =>
        Assert.Equal([ViolationKind.LostWrite], Kinds([Acknowledged(s_one, "first")], []));

    [Fact]
    public void Check_AcknowledgedScanStoredForAnotherCertificate_ReportsALostWrite() =>
        Assert.Equal(
            [ViolationKind.LostWrite],
            Kinds([Acknowledged(s_one, "first")], [new StoredScan(Guid.NewGuid(), s_one, "first")])
        );

    [Fact]
    public void Check_ScanTwiceInTheLog_ReportsStoredTwice() =>
        Assert.Equal(
            [ViolationKind.StoredTwice],
            Kinds([Acknowledged(s_one, "first")], [Stored(s_one, "first"), Stored(s_one, "first")])
        );

    [Fact]
    public void Check_TwoScansAcknowledgedAsFirst_ReportsADoubleFirst() =>
        Assert.Contains(
            ViolationKind.DoubleFirst,
            Kinds(
                [Acknowledged(s_one, "first"), Acknowledged(s_two, "first")],
                [Stored(s_one, "first"), Stored(s_two, "duplicate")]
            )
        );

    [Fact]
    public void Check_TwoScansStoredAsFirst_ReportsADoubleFirst() =>
        Assert.Equal(
            [ViolationKind.DoubleFirst],
            Kinds([Acknowledged(s_one, "first")], [Stored(s_one, "first"), Stored(s_two, "first")])
        );

    [Fact]
    public void Check_FirstOfflineAndFirstOnline_ReportsNoDoubleFirst() =>
        Assert.Empty(
            HistoryChecker
                .Check(
                    [Acknowledged(s_one, "first"), Acknowledged(s_two, "first") with { IsOnline = false }],
                    [Stored(s_one, "first"), Stored(s_two, "first") with { Certificate = Guid.NewGuid() }]
                )
                .Where(violation => violation.Kind is ViolationKind.DoubleFirst)
        );

    [Fact]
    public void Check_DifferentResponsesToTheSameScan_ReportsOutcomeChanged() =>
        Assert.Equal(
            [ViolationKind.OutcomeChanged],
            Kinds([Acknowledged(s_one, "duplicate"), Acknowledged(s_one, "first")], [Stored(s_one, "first")])
        );

    [Theory]
    [InlineData("duplicate")]
    [InlineData("unconfirmed")]
    public void Check_StoredOutcomeDiffersFromTheResponse_ReportsOutcomeChanged(string stored) =>
        Assert.Equal([ViolationKind.OutcomeChanged], Kinds([Acknowledged(s_one, "first")], [Stored(s_one, stored)]));

    private static ObservedScan Acknowledged(Guid id, string outcome) =>
        new(s_certificate, id, outcome, IsOnline: true);

    private static StoredScan Stored(Guid id, string outcome) => new(s_certificate, id, outcome);

    private static IEnumerable<ViolationKind> Kinds(ObservedScan[] responses, StoredScan[] log) =>
        HistoryChecker.Check(responses, log).Select(violation => violation.Kind);
}
