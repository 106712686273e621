namespace Actors.ApiKit.Simulation;

/// <summary>What happened in one history.</summary>
/// <param name="History">The steps that ran. A violation ends the history.</param>
/// <param name="Outcomes">The outcome of each step that finished.</param>
internal sealed record Run(History History, IReadOnlyList<Outcome> Outcomes, ViolationException? Violation)
{
    /// <summary>The known failures after which the history continued.</summary>
    public IReadOnlyCollection<KnownFailure> Passed { get; init; } = [];

    public override string ToString() => $"{Violation?.Message ?? "No violation"}\n\n{History}\n";
}
