namespace Actors.Tallying;

/// <summary>What a <see cref="PassCommand"/> does.</summary>
[GenerateSerializer, Alias("actors.tallying.pass-action")]
public enum PassAction
{
    Extend,
    Undo,

    /// <summary>Gives an end to a certificate that was issued before its type had a period.</summary>
    ApplyPeriod,
}
