namespace Actors.Printing;

/// <summary>A print that was counted or has ended, and whose sheets must be released from a member's quota.</summary>
[GenerateSerializer, Immutable, Alias("actors.printing.pending-release")]
internal sealed record PendingRelease(long Member, Guid Print);
