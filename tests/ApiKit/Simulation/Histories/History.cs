namespace Actors.ApiKit.Simulation;

/// <summary>A setup and the steps that happen in it. As text, each has a line.</summary>
internal sealed record History(Setup Setup, ImmutableArray<Step> Steps)
{
    public static History Parse(Type setup, string text)
    {
        var lines = text.Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
        var steps = Setup.FindSteps(setup);
        return new(
            Notation.Parse<Setup>(lines[0], [setup]),
            [.. lines.Skip(1).Select(line => Notation.Parse<Step>(line, steps))]
        );
    }

    /// <summary>Returns whether the other history's kinds of step all occur in this one, in any order.</summary>
    public bool HasStepsOf(History other) => !other.GetKinds().Except(GetKinds()).Any();

    public override string ToString() => string.Join('\n', Steps.Cast<object>().Prepend(Setup));

    /// <summary>Leaves out waiting, because there are many ways to reach the same time.</summary>
    private IEnumerable<Type> GetKinds() =>
        Steps.Where(step => step is not (Wait or WaitUntil)).Select(step => step.GetType());
}
