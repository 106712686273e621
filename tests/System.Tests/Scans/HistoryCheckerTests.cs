namespace Actors.SystemTests.Scans;

/// <summary>
/// Tests that <c>HistoryChecker</c> detects each kind of lost or double-counted scan, and accepts correct histories.
/// </summary>
public sealed class HistoryCheckerTests
{
    private static readonly Guid s_certificateId = Guid.NewGuid();
    private static readonly Guid s_firstEventId = Guid.NewGuid();
    private static readonly Guid s_secondEventId = Guid.NewGuid();

    [Fact]
    public void Check_RetriedFirstScanAndADuplicate_ReportsNothing() =>
        Assert.Empty(
            HistoryChecker.FindViolations(
                [
                    CreateAcknowledgedScan(s_firstEventId, "first"),
                    CreateAcknowledgedScan(s_secondEventId, "duplicate"),
                    CreateAcknowledgedScan(s_firstEventId, "first"),
                ],
                [CreateStoredScan(s_firstEventId, "first"), CreateStoredScan(s_secondEventId, "duplicate")]
            )
        );

    [Fact]
    public void Check_StoredScanThatWasNeverAcknowledged_ReportsNothing() =>
        Assert.Empty(
            HistoryChecker.FindViolations(
                [],
                [CreateStoredScan(s_firstEventId, "first"), CreateStoredScan(s_secondEventId, "unconfirmed")]
            )
        );

    [Fact]
    public void Check_AcknowledgedScanMissing_ReportsALostWrite() =>
        Assert.Equal(
            [ViolationKind.LostWrite],
            GetViolationKinds([CreateAcknowledgedScan(s_firstEventId, "first")], [])
        );

    [Fact]
    public void Check_AcknowledgedScanStoredForAnotherCertificate_ReportsALostWrite() =>
        Assert.Equal(
            [ViolationKind.LostWrite],
            GetViolationKinds(
                [CreateAcknowledgedScan(s_firstEventId, "first")],
                [new StoredScan(Guid.NewGuid(), s_firstEventId, "first")]
            )
        );

    [Fact]
    public void Check_ScanTwiceInTheLog_ReportsStoredTwice() =>
        Assert.Equal(
            [ViolationKind.StoredTwice],
            GetViolationKinds(
                [CreateAcknowledgedScan(s_firstEventId, "first")],
                [CreateStoredScan(s_firstEventId, "first"), CreateStoredScan(s_firstEventId, "first")]
            )
        );

    [Fact]
    public void Check_TwoScansAcknowledgedAsFirst_ReportsTwoFirstScans() =>
        Assert.Contains(
            ViolationKind.DoubleFirst,
            GetViolationKinds(
                [CreateAcknowledgedScan(s_firstEventId, "first"), CreateAcknowledgedScan(s_secondEventId, "first")],
                [CreateStoredScan(s_firstEventId, "first"), CreateStoredScan(s_secondEventId, "duplicate")]
            )
        );

    [Fact]
    public void Check_TwoScansStoredAsFirst_ReportsTwoFirstScans() =>
        Assert.Equal(
            [ViolationKind.DoubleFirst],
            GetViolationKinds(
                [CreateAcknowledgedScan(s_firstEventId, "first")],
                [CreateStoredScan(s_firstEventId, "first"), CreateStoredScan(s_secondEventId, "first")]
            )
        );

    [Fact]
    public void Check_OneOfflineAndOneOnlineFirstScan_ReportsNoViolation() =>
        Assert.Empty(
            HistoryChecker
                .FindViolations(
                    [
                        CreateAcknowledgedScan(s_firstEventId, "first"),
                        CreateAcknowledgedScan(s_secondEventId, "first") with
                        {
                            IsOnline = false,
                        },
                    ],
                    [
                        CreateStoredScan(s_firstEventId, "first"),
                        CreateStoredScan(s_secondEventId, "first") with
                        {
                            Certificate = Guid.NewGuid(),
                        },
                    ]
                )
                .Where(violation => violation.Kind is ViolationKind.DoubleFirst)
        );

    [Fact]
    public void Check_DifferentResponsesToTheSameScan_ReportsOutcomeChanged() =>
        Assert.Equal(
            [ViolationKind.OutcomeChanged],
            GetViolationKinds(
                [CreateAcknowledgedScan(s_firstEventId, "duplicate"), CreateAcknowledgedScan(s_firstEventId, "first")],
                [CreateStoredScan(s_firstEventId, "first")]
            )
        );

    [Theory]
    [InlineData("duplicate")]
    [InlineData("unconfirmed")]
    public void Check_StoredOutcomeDiffersFromTheResponse_ReportsOutcomeChanged(string stored) =>
        Assert.Equal(
            [ViolationKind.OutcomeChanged],
            GetViolationKinds(
                [CreateAcknowledgedScan(s_firstEventId, "first")],
                [CreateStoredScan(s_firstEventId, stored)]
            )
        );

    [Theory]
    [InlineData("wrong-time", "closed")]
    [InlineData("closed", "wrong-time")]
    [InlineData("closed", null)]
    public void CheckDurability_SameOutcomeWithAnotherAnswer_ReportsOutcomeChanged(string retried, string? stored)
    {
        var response = CreateAcknowledgedScan(s_firstEventId, "early") with { Answer = "closed" };

        var violations = HistoryChecker.CheckDurability(
            [response, response with { Answer = retried }],
            [CreateStoredScan(s_firstEventId, "early") with { Answer = stored }]
        );

        Assert.Equal(ViolationKind.OutcomeChanged, Assert.Single(violations).Kind);
    }

    [Fact]
    public void Check_ClientThatReadsOnlyTheOutcome_ReportsNothing() =>
        Assert.Empty(
            GetViolationKinds(
                [CreateAcknowledgedScan(s_firstEventId, "duplicate")],
                [CreateStoredScan(s_firstEventId, "duplicate") with { Answer = "admitted" }]
            )
        );

    private static ObservedScan CreateAcknowledgedScan(Guid id, string outcome) =>
        new(s_certificateId, id, outcome, IsOnline: true);

    private static StoredScan CreateStoredScan(Guid id, string outcome) => new(s_certificateId, id, outcome);

    private static IEnumerable<ViolationKind> GetViolationKinds(ObservedScan[] responses, StoredScan[] log) =>
        HistoryChecker.FindViolations(responses, log).Select(violation => violation.Kind);
}
