using FsCheck;
using FsCheck.Fluent;

namespace Actors.Tallying.Tests.Rules;

public sealed class SnapshotEventsTests
{
    private const int EntryLimit = 5;

    private static readonly DateTimeOffset s_start = new(2026, 10, 23, 20, 0, 0, TimeSpan.Zero);
    private static readonly Guid s_reader = Guid.NewGuid();
    private static readonly string[] s_zones = [Zone.MainId, "vip"];
    private static readonly string[] s_alphabets = ["iiiooIOrux", "iooooooooou", "iiiiiiIu"];

    /// <summary>
    /// Each letter is an event: an entry (<c>i</c>), an exit (<c>o</c>), the same in another zone (<c>I</c>, <c>O</c>),
    /// a refusal (<c>r</c>), or an undo of the previous event by its reader (<c>u</c>) or by another reader (<c>x</c>).
    /// </summary>
    private static Gen<string> Histories =>
        from letters in Gen.Choose(0, s_alphabets.Length - 1).Select(index => s_alphabets[index])
        from length in Gen.Choose(0, 80)
        from picks in Gen.Choose(0, letters.Length - 1).ArrayOf(length)
        select string.Concat(picks.Select(pick => letters[pick]));

    [Fact]
    public void Select_AnyHistory_GivesTheSameAnswersEvenAfterTheSpareUndos()
    {
        var inputs =
            from letters in Histories
            from undoCount in Gen.Choose(0, SnapshotEvents.Spare)
            from undone in Gen.Choose(0, 5).ArrayOf(undoCount)
            select (Letters: letters, Undone: undone);

        Check.One(
            Config.QuickThrowOnFailure.WithMaxTest(300).WithQuietOnSuccess(true),
            Prop.ForAll(Arb.From(inputs), input => AssertSameAnswers(input.Letters, input.Undone))
        );
    }

    [Theory]
    [InlineData("i", "i", false)]
    [InlineData("r", "", false)]
    [InlineData("iuiro", "iou", false)]
    [InlineData("ix", "iu", false)]
    [InlineData("oiiiiiii", "oiiiiiii", false)]
    [InlineData("oiiiiiiii", "iiiiiiii", true)]
    [InlineData("Iiiiiiiiiii", "iiiiiiiii", true)]
    [InlineData("iooooooioooooo", "iooooioooo", true)]
    public void Select_AHistory_KeepsTheNewestPassagesAndEveryUndo(string letters, string kept, bool isTruncated)
    {
        var selected = SnapshotEvents.Select(CreateHistory(letters), EntryLimit);

        Assert.Equal(kept, string.Concat(selected.Events.Select(ToLetter)));
        Assert.Equal(isTruncated, selected.IsTruncated);
    }

    [Fact]
    public void Select_ManyRepeatedOrInventedUndos_KeepsFewOfThem()
    {
        var entry = CreateEntry(0, Zone.MainId);
        var repeated = Enumerable.Range(0, 100).Select(_ => CreateUndo(entry, s_reader));
        var invented = Enumerable.Range(0, 100).Select(hour => CreateUndo(CreateEntry(hour, Zone.MainId), s_reader));

        var selected = SnapshotEvents.Select([entry, .. repeated, .. invented], EntryLimit);

        Assert.Equal(1 + SnapshotEvents.MaxEarlyCorrections, selected.Events.Count);
    }

    [Theory]
    [InlineData(null, 5)]
    [InlineData(2, 5)]
    [InlineData(12, 12)]
    public void GetEntryLimit_WithAZonesMaximum_IsAtLeastFive(int? max, int expected)
    {
        var rules = EntryRules.CreateDefault("UTC") with { Zones = [new(Zone.MainId), new("vip", Max: max)] };

        Assert.Equal(expected, SnapshotEvents.GetEntryLimit(rules));
    }

    /// <param name="undone">The passages that are undone after the snapshot, counted from the newest.</param>
    private static void AssertSameAnswers(string letters, int[] undone)
    {
        var history = CreateHistory(letters);
        var selected = SnapshotEvents.Select([.. history.AsEnumerable().Reverse()], EntryLimit);
        var passages = AdmissionFold.GetPassages(history).Reverse().ToList();
        var laterUndos = undone
            .Where(index => index < passages.Count)
            .Select(index => CreateUndo(passages[index], s_reader))
            .ToList();

        Assert.Equal(passages.Except(selected.Events).Any(), selected.IsTruncated);
        var whole = AdmissionFold.Create([.. history, .. laterUndos]).State;
        var subset = AdmissionFold.Create([.. selected.Events, .. laterUndos]).State;
        var questions =
            from zone in s_zones
            from policy in Enum.GetValues<EntryPolicy>()
            from max in Enumerable.Range(1, EntryLimit)
            let entry = CreateEntry(letters.Length, zone)
            select entry with
            {
                Terms = entry.Terms! with { Policy = policy, Max = max },
            };
        Assert.All(questions, entry => Assert.Equal(Answer(whole, entry), Answer(subset, entry)));
    }

    private static (ScanAnswer? Fault, bool IsInside, Passage? LastEntry) Answer(AdmissionState state, Scan entry)
    {
        var visit = state.GetVisit(entry.ZoneId);
        return (AdmissionRules.FindFault(visit, entry), visit.IsInsideAt(entry.Time), visit.LastEntry);
    }

    private static List<Scan> CreateHistory(string letters)
    {
        var history = new List<Scan>();
        foreach (var letter in letters)
        {
            var entry = CreateEntry(history.Count, char.IsUpper(letter) ? "vip" : Zone.MainId);
            var previous = history.LastOrDefault(entry);
            history.Add(
                char.ToLowerInvariant(letter) switch
                {
                    'i' => entry,
                    'o' => entry with { Type = TallyEventType.Exit, Answer = ScanAnswer.Left, Terms = null },
                    'r' => entry with { Answer = ScanAnswer.Duplicate },
                    'u' => CreateUndo(previous, s_reader),
                    _ => CreateUndo(previous, Guid.NewGuid()),
                }
            );
        }

        return history;
    }

    private static Scan CreateEntry(int hour, string zone)
    {
        var time = s_start.AddHours(hour);
        var dayEnd = DayEnds.GetNext(time, TimeZoneInfo.Utc, TimeOnly.MinValue);
        var terms = new EntryTerms(EntryPolicy.Unlimited, Max: null, dayEnd, Until: dayEnd, Objection: null);
        return new Scan(Guid.NewGuid(), s_reader, "Door", "expo", time, Zone: zone, Answer: ScanAnswer.Admitted)
        {
            Terms = terms,
        };
    }

    private static Scan CreateUndo(Scan target, Guid reader) =>
        new(Guid.NewGuid(), reader, "Door", "expo", target.Time, TallyEventType.Undo, target.EventId);

    private static char ToLetter(Scan scan) =>
        scan.Type switch
        {
            TallyEventType.Seen => 'i',
            TallyEventType.Exit => 'o',
            _ => 'u',
        };
}
