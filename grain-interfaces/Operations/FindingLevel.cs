namespace Actors.Operations;

/// <summary>The severity of a finding, in ascending order.</summary>
[GenerateSerializer, Alias("actors.operations.finding-level")]
public enum FindingLevel
{
    Ok,
    Warning,
    Error,
}
