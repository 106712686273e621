namespace Actors.Printing;

/// <summary>
/// A reservation in a member's quota that still has to be removed. Its print has finished, failed or been cancelled.
/// </summary>
[GenerateSerializer, Immutable, Alias("actors.printing.pending-release")]
internal sealed record PendingQuotaRelease(long Member, Guid Print);
