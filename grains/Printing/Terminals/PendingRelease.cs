namespace Actors.Printing;

/// <summary>
/// A quota reservation that must be removed, because its print was charged, was cancelled or failed.
/// </summary>
[GenerateSerializer, Immutable, Alias("actors.printing.pending-release")]
internal sealed record PendingRelease(long Member, Guid Print);
