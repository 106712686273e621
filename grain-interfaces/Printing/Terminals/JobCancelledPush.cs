namespace Actors.Printing;

/// <summary>Notifies the terminal that a job was cancelled and must not be printed.</summary>
[GenerateSerializer, Immutable, Alias("actors.printing.cancelled-push")]
public sealed record JobCancelledPush(Guid Item) : Push;
