using FsCheck;
using FsCheck.Fluent;

namespace Actors.Tallying.Tests.Rules;

/// <summary>Generates histories for property tests.</summary>
internal static class AdmissionGenerators
{
    /// <summary>Histories in which every scan asks the API.</summary>
    public static Arbitrary<AdmissionHistory> OnlineHistories => CreateHistories([StepKind.Online]);

    /// <summary>Histories with all kinds of steps. Offline scans are the most frequent.</summary>
    public static Arbitrary<AdmissionHistory> MixedHistories =>
        CreateHistories([.. Enum.GetValues<StepKind>(), StepKind.Online, .. Enumerable.Repeat(StepKind.Offline, 3)]);

    private static Gen<DateTimeOffset> Instants =>
        Gen.Choose(0, 72).Select(hours => AdmissionHistory.Start.AddHours(hours));

    private static Gen<TimeWindow[]> Windows =>
        from start in Instants
        from hours in Gen.Choose(1, 48)
        select new[] { new TimeWindow(start, start.AddHours(hours)) };

    private static Gen<EntryRules> RuleVersions =>
        from start in Instants
        from main in CreateZones(Zone.MainId)
        from vip in CreateZones("vip")
        from windows in Sometimes(Windows, oneIn: 4)
        select new EntryRules(
            start,
            new EventDetails("Europe/Paris"),
            [main, vip],
            [
                new TicketType("plain", Windows: windows),
                new TicketType("card", Policy: EntryPolicy.Limited, Max: 2),
                new TicketType("season", Policy: EntryPolicy.Unlimited),
            ]
        );

    private static Gen<TicketVersion> TicketVersions =>
        from start in Instants
        from type in OneOf("gold", "gold", "plain", "plain", "card", "card", "season")
        from extraEntries in OneOf(0, 0, 1, 3, 8)
        from end in Instants
        from fault in Gen.Choose(1, 20)
        from session in OneOf<Guid?>(null, null, Guid.AllBitsSet)
        select new TicketVersion(
            start,
            new TicketTerms(
                type,
                ValidityStart: null,
                ValidityEnd: fault > 16 || session is not null ? end : null,
                Revoked: fault == 1,
                Blocked: fault == 2,
                extraEntries,
                session
            )
        );

    private static Gen<ScanAnswer[]> Overrides =>
        OneOf<ScanAnswer[]>(
            [ScanAnswer.Duplicate],
            [ScanAnswer.WrongType],
            [ScanAnswer.Duplicate, ScanAnswer.Closed, ScanAnswer.WrongType]
        );

    private static Arbitrary<AdmissionHistory> CreateHistories(StepKind[] kinds)
    {
        var histories =
            from rules in UpTo(3, RuleVersions)
            from ticket in UpTo(5, TicketVersions)
            from steps in UpTo(40, CreateSteps(kinds))
            from seed in Gen.Choose(0, 1_000_000)
            select new AdmissionHistory(
                [.. rules.OrderBy(version => version.From)],
                [.. ticket.OrderBy(version => version.From)],
                steps,
                seed
            );
        return Arb.From(histories, RemoveEachStep);
    }

    private static IEnumerable<AdmissionHistory> RemoveEachStep(AdmissionHistory history) =>
        Enumerable
            .Range(0, history.Steps.Length)
            .Select(index => history with { Steps = [.. history.Steps.Take(index), .. history.Steps.Skip(index + 1)] });

    private static Gen<Zone> CreateZones(string id) =>
        from policy in OneOf(Enum.GetValues<EntryPolicy>())
        from max in Gen.Choose(1, 4)
        from types in Sometimes(Gen.Constant(new[] { "gold" }), oneIn: 8)
        from windows in Sometimes(Windows, oneIn: 8)
        from dayEnds in OneOf(new TimeOnly(0, 0), new TimeOnly(2, 30), new TimeOnly(4, 0))
        from checkOut in OneOf(true, false)
        from weekStarts in OneOf(Enum.GetValues<DayOfWeek>())
        from duringSessions in OneOf(true, false)
        select new Zone(
            id,
            Name: null,
            policy,
            max,
            types,
            windows,
            dayEnds,
            checkOut,
            WeekStarts: weekStarts,
            CheckOutDuringSessions: duringSessions
        );

    private static Gen<HistoryStep> CreateSteps(StepKind[] kinds) =>
        from kind in OneOf(kinds)
        from waitMilliseconds in OneOf(0, 1, 1_000, 60_000, 3_600_000, 9_000_000, 32_400_000)
        from pause in Gen.Choose(1, 40)
        from isExit in OneOf(false, false, false, true, true)
        from zone in OneOf(Zone.MainId, Zone.MainId, Zone.MainId, "vip")
        from phone in Gen.Choose(0, 2)
        from person in Gen.Choose(0, 2)
        from pick in Gen.Choose(0, 99)
        from skewSeconds in OneOf(0, 0, -2, 2, -3_600, 3_600)
        from waived in Sometimes(Overrides, oneIn: 10)
        select new HistoryStep(
            kind,
            // A rare pause takes the history into the next week and month.
            pause == 1
                ? TimeSpan.FromDays(7)
                : TimeSpan.FromMilliseconds(waitMilliseconds),
            isExit ? TallyEventType.Exit : TallyEventType.Seen,
            zone,
            phone,
            person,
            pick,
            TimeSpan.FromSeconds(skewSeconds),
            waived
        );

    private static Gen<T> OneOf<T>(params T[] values) => Gen.Choose(0, values.Length - 1).Select(i => values[i]);

    private static Gen<T[]> UpTo<T>(int maxCount, Gen<T> items) =>
        Gen.Choose(1, maxCount).SelectMany(count => items.ArrayOf(count));

    private static Gen<T?> Sometimes<T>(Gen<T> values, int oneIn)
        where T : class => from draw in Gen.Choose(1, oneIn) from value in values select draw == 1 ? value : null;
}
