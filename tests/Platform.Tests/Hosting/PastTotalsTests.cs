using Actors.ApiKit.Simulation;

namespace Actors.Platform.Tests.Hosting;

/// <summary>Tests that the simulator notices a change of the past.</summary>
public sealed class PastTotalsTests
{
    [Theory]
    [InlineData(false, "totals: a day that is over changes only by a late fact or a correction")]
    [InlineData(true, null)]
    public async Task Check_AfterAChangeOfYesterday_FailsUnlessTheStepDeclaredIt(bool isDeclared, string? broken)
    {
        var run = await Simulator.ReplayAsync(new(new EmptyOffice(), [new AddToYesterday(isDeclared)]));

        Assert.Equal(broken, run.Violation?.Invariant);
    }

    private sealed record EmptyOffice : Setup
    {
        public override World CreateWorld() => new EmptyWorld();
    }

    private sealed class EmptyWorld() : World(At(new(2027, 6, 14), hour: 10))
    {
        public override IEnumerable<DateTimeOffset> Boundaries => [];

        public override Task<Dictionary<string, string>> CheckAsync(Step? step, Outcome outcome) =>
            Task.FromResult<Dictionary<string, string>>([]);

        protected override Task PopulateAsync() => Task.CompletedTask;
    }

    [Step(StepAttribute.Basics)]
    private sealed record AddToYesterday(bool IsDeclared) : Step
    {
        public override async Task<Outcome> RunAsync(World world)
        {
            var yesterday = world.Today.AddDays(-1);
            if (IsDeclared)
            {
                world.Past.MayCorrect(yesterday);
            }

            DayTotal[] changes = [new("test.visits", yesterday, Dimension: "", Amount: 1)];
            await world.Get<Tables>().WriteAsync([world.Get<Totals>().Add(changes)], World.Cancellation);
            return Outcome.Done;
        }
    }
}
