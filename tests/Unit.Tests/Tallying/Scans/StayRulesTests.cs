using System.Diagnostics.CodeAnalysis;

namespace Actors.Unit.Tests.Tallying.Scans;

public sealed class StayRulesTests
{
    private static readonly DateTimeOffset s_noon = new(2026, 1, 5, 12, 0, 0, TimeSpan.Zero);
    private static readonly CertificateInfo s_validCertificate = new(
        Guid.NewGuid(),
        "fair",
        [],
        [],
        ValidityStart: null,
        ValidityEnd: null,
        Version: 1,
        Revoked: false,
        ""
    );

    [Theory]
    [InlineData(-1, ScanOutcome.Early)]
    [InlineData(0, ScanOutcome.First)]
    [InlineData(59, ScanOutcome.First)]
    [InlineData(60, ScanOutcome.Expired)]
    public void Decide_NearTheValidityBounds_UsesTheScanTime(int minutes, ScanOutcome expected)
    {
        var definition = s_validCertificate with { ValidityStart = s_noon, ValidityEnd = s_noon.AddHours(1) };
        Assert.Equal(
            expected,
            VisitRules.Decide(definition, new VisitState(), CreateScan(s_noon.AddMinutes(minutes))).Result.Outcome
        );
    }

    [Fact]
    public void Decide_RejectedScans_DoNotChangeTheVisit()
    {
        var cases = new (CertificateInfo? Definition, VisitState Visit, ScanOutcome Outcome)[]
        {
            (null, new VisitState(), ScanOutcome.Unknown),
            (s_validCertificate with { Campaign = "other" }, new VisitState(), ScanOutcome.Foreign),
            (s_validCertificate with { Revoked = true }, new VisitState(), ScanOutcome.Revoked),
            (s_validCertificate, new VisitState { Revoked = true }, ScanOutcome.Revoked),
        };
        Assert.All(cases, c =>
        {
            var decision = VisitRules.Decide(c.Definition, c.Visit, CreateScan(s_noon));
            Assert.Equal(c.Outcome, decision.Result.Outcome);
            Assert.Null(decision.Next);
            Assert.Null(decision.Result.First);
        });
    }

    [Fact]
    [SuppressMessage("Security", "CA5394", Justification = "Seeded, so that a failure can be repeated.")]
    public void Decide_ScansInAnyOrder_KeepsOnlyTheEarliestAsFirst()
    {
        var random = new Random(6);
        for (var round = 0; round < 2_000; round++)
        {
            var scans = Enumerable
                .Range(0, random.Next(1, 20))
                .Select(_ => CreateScan(s_noon.AddSeconds(random.Next(5)), CreateRandomUuid(random)))
                .DistinctBy(scan => scan.EventId)
                .ToArray();
            var visit = new VisitState();
            var decisions = new Dictionary<Guid, ScanDecision>();
            foreach (var scan in scans)
            {
                var decision = VisitRules.Decide(s_validCertificate, visit, scan);
                decisions.Add(scan.EventId, decision.Result);
                visit = decision.Next ?? visit;
            }

            var earliest = scans
                .OrderBy(scan => scan.Time)
                .ThenBy(scan => scan.EventId.ToString(), StringComparer.Ordinal)
                .First();
            Assert.Equal(earliest.EventId, visit.First!.EventId);
            Assert.Equal(
                scans[0].EventId,
                Assert.Single(decisions, answer => answer.Value.Outcome == ScanOutcome.First).Key
            );

            // Resubmitting a scan (same event ID) returns its original outcome and changes nothing.
            Assert.All(scans, scan =>
            {
                var again = VisitRules.Decide(s_validCertificate, visit, scan);
                Assert.Null(again.Next);
                Assert.Equal(
                    (decisions[scan.EventId].Outcome, decisions[scan.EventId].Displaced),
                    (again.Result.Outcome, again.Result.Displaced)
                );
            });
        }
    }

    [Fact]
    public void Decide_ManyScansInReverseOrder_KeepsTheStateBounded()
    {
        var visit = new VisitState();
        for (var i = 0; i < 1_000; i++)
        {
            visit = VisitRules.Decide(s_validCertificate, visit, CreateScan(s_noon.AddSeconds(-i))).Next!;
        }

        Assert.Equal(VisitState.MaxDisplacements, visit.Displacements.Count);
    }

    private static Guid CreateRandomUuid(Random random)
    {
        var bytes = new byte[16];
        random.NextBytes(bytes);
        return new Guid(bytes);
    }

    private static Scan CreateScan(DateTimeOffset time, Guid? id = null) =>
        new(id ?? Guid.NewGuid(), Guid.NewGuid(), "Gate", "fair", time);
}
