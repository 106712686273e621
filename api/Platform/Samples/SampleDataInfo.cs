namespace Actors.Api.Samples;

/// <summary>The state of the sample data.</summary>
/// <param name="Exists">Whether there is anything to remove.</param>
/// <param name="IsComplete">Whether a sample was added for every module that is switched on.</param>
public sealed record SampleDataInfo(bool Exists, bool IsComplete, IReadOnlyList<SampleGuide> Samples);
