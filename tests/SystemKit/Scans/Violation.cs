namespace Actors.SystemKit;

/// <summary>A correctness error that a fault test found, such as a lost scan.</summary>
/// <param name="Kind">The kind of violation.</param>
/// <param name="Details">A description of the error, such as the scan and certificate involved.</param>
internal sealed record Violation(ViolationKind Kind, string Details)
{
    public override string ToString() => $"{Kind}: {Details}";
}
