namespace Actors.Tallying.Tests.Rules;

public sealed class ScopeProposalTests
{
    /// <summary>It is 21:00 in Paris.</summary>
    private static readonly DateTimeOffset s_start = new(2027, 1, 5, 20, 0, 0, TimeSpan.Zero);

    private static readonly EventDetails s_details = EntryRules.CreateDefault("Europe/Paris").Event;

    [Theory]
    [InlineData(24 * 7, "term", SessionScope.Every)]
    [InlineData(24, "term term", SessionScope.Every)]
    [InlineData(24, "card", SessionScope.Any)]
    [InlineData(24, "term card", SessionScope.NotChosen)]
    [InlineData(2, "term", SessionScope.NotChosen)]
    [InlineData(2, "card", SessionScope.Any)]
    public void For_RhythmAndTypes_ProposesOnlyWhatIsLikely(int hoursApart, string types, SessionScope expected)
    {
        var proposal = ScopeProposal.Create(Repeat(hoursApart, count: 12), s_details);

        Assert.Equal(
            expected,
            proposal.For(types.Split(' ').Select(id => new TicketType(id) { IsPass = id == "card" }))
        );
    }

    [Fact]
    public void Create_TwoSessionsAroundLocalMidnight_CountsTwoDays() =>
        Assert.True(ScopeProposal.Create(Repeat(hoursApart: 3, count: 2), s_details).IsAtMostDaily);

    private static IEnumerable<EventSession> Repeat(int hoursApart, int count) =>
        Enumerable
            .Range(0, count)
            .Select(index => s_start.AddHours(index * hoursApart))
            .Select(start => new EventSession(Guid.NewGuid(), start, start.AddHours(1)));
}
