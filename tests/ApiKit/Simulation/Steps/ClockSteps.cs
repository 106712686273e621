namespace Actors.ApiKit.Simulation;

/// <summary>A side of a boundary.</summary>
internal enum Edge
{
    JustAfter,
    JustBefore,
}

/// <summary>One of the boundaries that lie ahead. If there are fewer, it is the last one.</summary>
internal enum Boundary
{
    NextBoundary,
    SecondBoundary,
    ThirdBoundary,
}

/// <summary>A time to wait. The values are minutes.</summary>
internal enum Pause
{
    TenMinutes = 10,
    AnHour = 60,
    ADay = 24 * 60,
}

/// <summary>Time passes until just before or after a boundary.</summary>
[Step(StepAttribute.Basics, Weight = 30, IsIdempotent = false)]
internal sealed record WaitUntil(Edge Edge, Boundary Boundary) : Step
{
    public override bool IsPossible(World world) => GetTargets(world).Any();

    public override async Task<Outcome> RunAsync(World world)
    {
        await world.PassTimeAsync(GetTargets(world).Take((int)Boundary + 1).Last());
        return Outcome.Done;
    }

    private IEnumerable<DateTimeOffset> GetTargets(World world) =>
        world
            .GetNextBoundaries()
            .Select(time => Edge is Edge.JustAfter ? time + World.Margin : time - World.Margin)
            .Where(time => time > world.Now);
}

/// <summary>A fixed time passes, which also crosses boundaries that the world does not know of.</summary>
[Step(StepAttribute.Basics, Weight = 6, IsIdempotent = false)]
internal sealed record Wait(Pause Pause) : Step
{
    public override async Task<Outcome> RunAsync(World world)
    {
        await world.PassTimeAsync(world.Now.AddMinutes((int)Pause));
        return Outcome.Done;
    }
}
