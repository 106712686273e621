namespace Actors.ApiKit.Simulation;

/// <summary>Which histories a search runs.</summary>
internal sealed record SearchOptions(int FirstSeed, int Histories)
{
    /// <summary>How many failures to shrink. Each takes dozens of replays.</summary>
    public int MaxShrinks { get; init; } = 5;

    /// <summary>Applies <c>SIMULATION_SEED</c>, <c>SIMULATION_HISTORIES</c> and <c>SIMULATION_SHRINKS</c>.</summary>
    public SearchOptions WithEnvironment() =>
        new(Read("SEED") ?? FirstSeed, Read("HISTORIES") ?? Histories) { MaxShrinks = Read("SHRINKS") ?? MaxShrinks };

    private static int? Read(string name) =>
        Environment.GetEnvironmentVariable($"SIMULATION_{name}") is { Length: > 0 } value
            ? int.Parse(value, CultureInfo.InvariantCulture)
            : null;
}
