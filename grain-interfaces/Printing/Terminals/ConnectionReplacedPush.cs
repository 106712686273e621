namespace Actors.Printing;

/// <summary>Notifies a terminal's old connection that a new connection has replaced it.</summary>
[GenerateSerializer, Immutable, Alias("actors.printing.replaced-push")]
public sealed record ConnectionReplacedPush : Push;
