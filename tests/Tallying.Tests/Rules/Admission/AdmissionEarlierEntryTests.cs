namespace Actors.Tallying.Tests.Rules;

/// <summary>Tests which earlier entry a duplicate names. The door shows its time and its scanner.</summary>
public sealed class AdmissionEarlierEntryTests
{
    private static readonly DateTimeOffset s_noon = new(2026, 1, 5, 12, 0, 0, TimeSpan.Zero);

    [Theory]
    [InlineData(EntryPolicy.Once, 0)]
    [InlineData(EntryPolicy.AfterExit, 0)]
    [InlineData(EntryPolicy.Daily, 2)]
    [InlineData(EntryPolicy.Limited, 2)]
    public void ForEntry_DuplicateAfterThreeEntries_NamesTheFirstOnlyIfTheyAreOneStay(EntryPolicy policy, int named)
    {
        Scan[] entries = [CreateEntry(0, policy), CreateEntry(1, policy), CreateEntry(2, policy)];

        Assert.Equal(entries[named].EventId, GetNamedEntry(entries, policy));
    }

    [Fact]
    public void ForEntry_DuplicateAfterReentry_NamesTheReentry()
    {
        var exit = CreateEntry(1) with { Type = TallyEventType.Exit, Answer = ScanAnswer.Left, Terms = null };
        var reentry = CreateEntry(2);

        Assert.Equal(reentry.EventId, GetNamedEntry([CreateEntry(0), exit, reentry]));
    }

    [Fact]
    public void ForEntry_DuplicateAfterNightlyCheckOut_NamesTodaysEntry()
    {
        var yesterday = CreateEntry(-24, until: s_noon.AddHours(-12));
        var today = CreateEntry(0, until: s_noon.AddHours(12));

        Assert.Equal(today.EventId, GetNamedEntry([yesterday, today]));
    }

    [Fact]
    public void Fold_TwoConflicts_NamesAnEarlierEntryOnlyForTheDuplicate()
    {
        var first = CreateEntry(0);
        var duplicate = CreateEntry(1);
        var expired = CreateEntry(2) with { Terms = first.Terms! with { Objection = ScanAnswer.Expired } };

        var conflicts = AdmissionFold.Create([first, duplicate, expired]).Conflicts;

        Assert.Equal(first.EventId, conflicts[duplicate.EventId].Earlier?.EventId);
        Assert.Null(conflicts[expired.EventId].Earlier);
    }

    private static Guid? GetNamedEntry(Scan[] passages, EntryPolicy policy = EntryPolicy.AfterExit)
    {
        var state = AdmissionFold.Create(passages).State;
        var duplicate = CreateEntry(3, policy) with { Answer = ScanAnswer.Duplicate };
        return ScanDecisions.ForEntry(duplicate, state, new AdmissionChange(state)).First?.EventId;
    }

    private static Scan CreateEntry(int hours, EntryPolicy policy = EntryPolicy.AfterExit, DateTimeOffset? until = null)
    {
        var terms = new EntryTerms(policy, Max: 3, DayEnd: s_noon.AddHours(12), until, Objection: null);
        var time = s_noon.AddHours(hours);
        return new Scan(Guid.NewGuid(), Guid.Empty, "Gate", "fair", time, Answer: ScanAnswer.Admitted, Terms: terms);
    }
}
