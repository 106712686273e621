using System.Diagnostics.CodeAnalysis;

namespace Actors.Unit.Tests.Tallying.Scans;

public sealed class StayRulesTests
{
    private static readonly DateTimeOffset Noon = new(2026, 1, 5, 12, 0, 0, TimeSpan.Zero);
    private static readonly CertificateInfo Good = new(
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
    public void Decide_AroundTheValidity_JudgesTheTimeOfTheScan(int minutes, ScanOutcome expected)
    {
        var definition = Good with { ValidityStart = Noon, ValidityEnd = Noon.AddHours(1) };
        Assert.Equal(
            expected,
            VisitRules.Decide(definition, new VisitState(), Scan(Noon.AddMinutes(minutes))).Answer.Outcome
        );
    }

    [Fact]
    public void Decide_Refusals_ChangeNothing()
    {
        var cases = new (CertificateInfo? Definition, VisitState Visit, ScanOutcome Outcome)[]
        {
            (null, new VisitState(), ScanOutcome.Unknown),
            (Good with { Campaign = "other" }, new VisitState(), ScanOutcome.Foreign),
            (Good with { Revoked = true }, new VisitState(), ScanOutcome.Revoked),
            (Good, new VisitState { Revoked = true }, ScanOutcome.Revoked),
        };
        Assert.All(cases, c =>
        {
            var decision = VisitRules.Decide(c.Definition, c.Visit, Scan(Noon));
            Assert.Equal(c.Outcome, decision.Answer.Outcome);
            Assert.Null(decision.Next);
            Assert.Null(decision.Answer.First);
        });
    }

    [Fact]
    [SuppressMessage("Security", "CA5394", Justification = "Seeded, so that a failure can be repeated.")]
    public void Decide_AnyOrderOfArrival_EndsWithTheEarliestAndOneFirst()
    {
        var random = new Random(6);
        for (var round = 0; round < 2_000; round++)
        {
            var scans = Enumerable
                .Range(0, random.Next(1, 20))
                .Select(_ => Scan(Noon.AddSeconds(random.Next(5)), AnyUuid(random)))
                .DistinctBy(scan => scan.EventId)
                .ToArray();
            var visit = new VisitState();
            var answers = new Dictionary<Guid, ScanDecision>();
            foreach (var scan in scans)
            {
                var decision = VisitRules.Decide(Good, visit, scan);
                answers.Add(scan.EventId, decision.Answer);
                visit = decision.Next ?? visit;
            }

            var earliest = scans
                .OrderBy(scan => scan.Time)
                .ThenBy(scan => scan.EventId.ToString(), StringComparer.Ordinal)
                .First();
            Assert.Equal(earliest.EventId, visit.First!.EventId);
            Assert.Equal(
                scans[0].EventId,
                Assert.Single(answers, answer => answer.Value.Outcome == ScanOutcome.First).Key
            );

            // A repeated scan returns its original outcome and changes nothing.
            Assert.All(scans, scan =>
            {
                var again = VisitRules.Decide(Good, visit, scan);
                Assert.Null(again.Next);
                Assert.Equal(
                    (answers[scan.EventId].Outcome, answers[scan.EventId].Displaced),
                    (again.Answer.Outcome, again.Answer.Displaced)
                );
            });
        }
    }

    [Fact]
    public void Decide_ManyDisplacements_KeepABoundedMemory()
    {
        var visit = new VisitState();
        for (var i = 0; i < 1_000; i++)
        {
            visit = VisitRules.Decide(Good, visit, Scan(Noon.AddSeconds(-i))).Next!;
        }

        Assert.Equal(VisitState.MaxDisplacements, visit.Displacements.Count);
    }

    private static Guid AnyUuid(Random random)
    {
        var bytes = new byte[16];
        random.NextBytes(bytes);
        return new Guid(bytes);
    }

    private static Scan Scan(DateTimeOffset time, Guid? id = null) =>
        new(id ?? Guid.NewGuid(), Guid.NewGuid(), "Gate", "fair", time);
}
