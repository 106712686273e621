using Xunit.Sdk;

namespace Actors.SystemTests.Portal;

public sealed class PortalTests
{
    /// <summary>Only the console hands a meeting over, and only retention deletes one.</summary>
    private static readonly string[] s_typesWithoutRoute = ["meeting.handed_over", "meeting.deleted"];

    [Flags]
    private enum Fault
    {
        None = 0,
        Outage = 1,
        Kill = 2,
        OutageAndKill = Outage | Kill,
    }

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    [Trait("Category", "Gate")]
    public Task Portal_AfterRandomChangesAnOutageAndAKill_HasTheSameRecordsAsActors() =>
        RunAsync(seed: 1, [Fault.None, Fault.Outage, Fault.Kill, Fault.None, Fault.None]);

    [Fact]
    public Task Portal_AfterKillsInARow_HasTheSameRecordsAsActors() =>
        RunAsync(seed: 2, [Fault.None, Fault.Kill, Fault.Kill, Fault.Outage, Fault.None, Fault.None]);

    [Fact]
    public Task Portal_AfterKillsDuringItsOutages_HasTheSameRecordsAsActors() =>
        RunAsync(seed: 3, [Fault.OutageAndKill, Fault.None, Fault.None, Fault.OutageAndKill, Fault.None, Fault.None]);

    [Fact]
    public Task Portal_AfterManyRounds_HasTheSameRecordsAsActors() =>
        RunAsync(seed: 4, [.. Enumerable.Repeat(Fault.None, 8), Fault.Outage]);

    [Fact]
    public async Task Portal_AfterAKillAmidReplacements_HearsOfEachSuccessor()
    {
        await using var town = await PortalTown.StartAsync(seed: 1);
        await town.SetUpAsync();
        await town.AssertPortalCatchesUpAsync("the setup");
        var ticketCount = CountValidTickets();

        await town.ReplaceCardsUntilKilledAsync();

        await town.AssertPortalCatchesUpAsync("the kill");
        await Poll.UntilAsync(() => CountValidTickets() == ticketCount, Cancellation);
        await town.AssertPortalCatchesUpAsync("the interrupted replacements");

        int CountValidTickets() => town.Portal.Records.Values.Count(record => record.Json["pass"] is not null);
    }

    [Fact]
    public async Task Comparison_WhenOneTypeOfEventIsLost_Fails()
    {
        await using var town = await PortalTown.StartAsync(seed: 1);
        await town.SetUpAsync();
        await town.AssertPortalCatchesUpAsync("the setup");
        town.Portal.IgnoredType = "meeting.moved";
        await town.WorkAsync();

        var failure = await Assert.ThrowsAsync<TrueException>(() => town.AssertPortalCatchesUpAsync("one round"));

        Assert.Contains("meeting.moved", failure.Message, StringComparison.Ordinal);
    }

    /// <remarks>It compares after every round, because a later event would make up for a missing one.</remarks>
    private static async Task RunAsync(int seed, Fault[] rounds)
    {
        await using var town = await PortalTown.StartAsync(seed);
        await town.SetUpAsync();
        await town.AssertPortalCatchesUpAsync("the setup");
        var portal = town.Portal;

        foreach (var (index, fault) in rounds.Index())
        {
            if (fault.HasFlag(Fault.Outage))
            {
                portal.FailAtNextEvent();
            }

            var work = fault.HasFlag(Fault.Kill) ? town.WorkUntilKilledAsync() : town.WorkAsync();
            await work;
            if (fault.HasFlag(Fault.Outage))
            {
                await Poll.UntilAsync(() => portal.IsDown, Cancellation);
                portal.Recover();
            }

            await town.AssertPortalCatchesUpAsync($"round {index + 1} ({fault})");
        }

        // The comparisons prove something only if each kind of change and of fault has taken place.
        var neverDone = town.Clerks.SelectMany(clerk => clerk.NeverDone).ToList();
        Assert.True(neverDone.Count == 0, string.Join('\n', neverDone));
        var heardTypes = portal.Events.Select(received => received.Type);
        Assert.Empty(CitizenPortal.EventTypes.Except(s_typesWithoutRoute).Except(heardTypes));
        Assert.NotEmpty(portal.Repetitions);
    }
}
