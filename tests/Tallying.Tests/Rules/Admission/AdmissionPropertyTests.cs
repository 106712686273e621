using System.Diagnostics.CodeAnalysis;
using FsCheck;
using FsCheck.Fluent;

namespace Actors.Tallying.Tests.Rules;

/// <summary>Checks admission on generated histories. Set <c>ADMISSION_RUNS</c> for more runs.</summary>
public sealed class AdmissionPropertyTests
{
    private const int DefaultRuns = 200;

    [Fact]
    public void Ledger_AfterEveryEvent_EqualsTheFoldOfAllEvents() =>
        CheckAll(AdmissionGenerators.MixedHistories, history =>
        {
            var player = new HistoryPlayer(history)
            {
                AfterUpload = (certificate, _) => certificate.AssertEqualsFold(certificate.Events),
            };
            return player.PlayAsync();
        });

    [Fact]
    [SuppressMessage("Security", "CA5394", Justification = "Seeded, so that a failure can be repeated.")]
    public void Ledger_AnyOrderAndRepetitionOfDelivery_GivesTheSameResult() =>
        CheckAll(AdmissionGenerators.MixedHistories, async history =>
        {
            var player = await PlayAsync(history);
            var original = player.People[0];
            var random = new Random(history.Seed);
            Scan[] deliveries = [.. original.Events, .. original.Events.Where(_ => random.Next(3) == 0)];
            random.Shuffle(deliveries);

            var other = new SimulatedCertificate(history.CreateRulesHistory(), history.GetTicketAt);
            foreach (var scan in deliveries)
            {
                var stored = await other.ReceiveAsync(scan, player.Now.AddDays(1));
                Assert.Equal(scan.Answer, stored.Answer);
            }

            other.AssertEqualsFold(original.Events);
            original.AssertEqualsFold(deliveries);
            Assert.All(AdmissionHistory.ZoneIds, zone =>
                Assert.Equal(original.Totals.GetCounts(zone, player.Now), other.Totals.GetCounts(zone, player.Now))
            );
        });

    [Fact]
    public void Decide_Online_AdmitsExactlyWhatThePolicyAllows_AndReadsNothing() =>
        CheckAll(AdmissionGenerators.OnlineHistories, async generated =>
        {
            var history = generated.WithFixedRules(zone => zone).WithoutOverrides();
            var player = new HistoryPlayer(history)
            {
                AfterUpload = (certificate, scan) =>
                {
                    var zone = history.Rules[0].GetZone(scan.ZoneId);
                    var passages = AdmissionOracle.GetPassages(certificate.Events, zone.Id);
                    Assert.Equal(0, AdmissionOracle.CountExcess(passages, zone));
                    if (scan.Answer == ScanAnswer.Duplicate)
                    {
                        Assert.Equal(1, AdmissionOracle.CountExcess(passages.Append(scan), zone));
                    }
                },
            };

            await player.PlayAsync();

            Assert.Equal(0, player.People[0].Log.ReadCount);
        });

    [Fact]
    public void Decide_OnlineWithRuleChangesAndOverrides_OpensNoConflict() =>
        CheckAll(AdmissionGenerators.OnlineHistories, async history =>
        {
            var player = await PlayAsync(history);

            Assert.Empty(AdmissionFold.Create(player.People[0].Events).Conflicts);
        });

    [Fact]
    public void Decide_OnlineWithACurrentCount_NeverExceedsTheCapacity() =>
        CheckAll(AdmissionGenerators.OnlineHistories, generated =>
        {
            var history = generated.WithFixedRules(zone => zone with { Capacity = 2, RefuseWhenFull = true });
            var player = new HistoryPlayer(history, personCount: 3);
            player.AfterUpload = (_, scan) =>
            {
                var inside = player.People.Count(person => person.State.GetVisit(scan.ZoneId).IsInsideAt(player.Now));
                Assert.InRange(inside, 0, 2);
            };
            return player.PlayAsync();
        });

    [Fact]
    public void Conflicts_AnyHistory_AreExactlyTheExcessEntries() =>
        CheckAll(AdmissionGenerators.MixedHistories, async generated =>
        {
            var gold = new TicketTerms("gold", ValidityStart: null, ValidityEnd: null, Revoked: false, Blocked: false);
            var history = generated.WithFixedRules(zone => zone with { Windows = null }).WithoutOverrides();
            var player = await PlayAsync(history with { Ticket = [new(AdmissionHistory.Start, gold)] });
            var certificate = player.People[0];

            var totalExcess = 0;
            foreach (var zone in history.Rules[0].Zones)
            {
                var passages = AdmissionOracle.GetPassages(certificate.Events, zone.Id);
                var excess = AdmissionOracle.CountExcess(passages, zone);
                Assert.Equal(excess, passages.Count(scan => certificate.Totals.Conflicts.ContainsKey(scan.EventId)));
                totalExcess += excess;
            }

            Assert.Equal(totalExcess, certificate.Totals.Conflicts.Count);
        });

    [Fact]
    public void CountChanges_Summed_AreTheTrueCountsNowAndLater() =>
        CheckAll(AdmissionGenerators.MixedHistories, async history =>
        {
            var player = await PlayAsync(history, personCount: 3);
            var later = player.Now.AddHours(history.Seed % 31);

            foreach (var person in player.People)
            {
                foreach (var zone in AdmissionHistory.ZoneIds)
                {
                    var passages = AdmissionOracle.GetPassages(person.Events, zone);
                    var inside = AdmissionOracle.IsInside(passages, history, later) ? 1L : 0L;
                    var entries = passages.Count(scan => scan.Type == TallyEventType.Seen);
                    var exits = passages.Count(scan => scan.Answer == ScanAnswer.Left);
                    Assert.Equal((inside, entries, exits), person.Totals.GetCounts(zone, later));
                }
            }
        });

    [Fact]
    public void Card_WithTopUpsInAnyOrder_HasItsExcessAsConflicts_AndItsBalanceInASnapshot() =>
        CheckAll(AdmissionGenerators.MixedHistories, async generated =>
        {
            var card = new TicketTerms("card", ValidityStart: null, ValidityEnd: null, Revoked: false, Blocked: false);
            var history = generated.WithoutOverrides() with
            {
                Rules = [generated.Rules[0] with { Zones = [new Zone(Zone.MainId)] }],
                Ticket =
                [
                    .. generated.Ticket.Select(version =>
                        version with
                        {
                            Terms = card with { ExtraEntries = version.Terms.ExtraEntries },
                        }
                    ),
                ],
            };
            var certificate = (await PlayAsync(history)).People[0];

            var entries = AdmissionOracle
                .GetPassages(certificate.Events, Zone.MainId)
                .FindAll(scan => scan.Type == TallyEventType.Seen);
            Assert.Equal(
                entries.Where((entry, earlier) => earlier >= 2 + history.GetTicketAt(entry.Time).ExtraEntries),
                entries.Where(entry => certificate.Totals.Conflicts.ContainsKey(entry.EventId))
            );
            var snapshot = SnapshotEvents.Select([.. certificate.Events], entryLimit: 2);
            Assert.Equal(entries.Count, AdmissionFold.Create(snapshot.Events).State.GetVisit(Zone.MainId).Entries);
        });

    private static async Task<HistoryPlayer> PlayAsync(AdmissionHistory history, int personCount = 1)
    {
        var player = new HistoryPlayer(history, personCount);
        await player.PlayAsync();
        return player;
    }

    private static void CheckAll(Arbitrary<AdmissionHistory> histories, Func<AdmissionHistory, Task> assert)
    {
        var runs = int.TryParse(Environment.GetEnvironmentVariable("ADMISSION_RUNS"), out var set) ? set : DefaultRuns;
        Check.One(
            Config.QuickThrowOnFailure.WithMaxTest(runs).WithQuietOnSuccess(true),
            Prop.ForAll(histories, assert)
        );
    }
}
