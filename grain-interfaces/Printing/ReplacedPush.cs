namespace Actors.Printing;

/// <summary>Notifies a connection that another one has replaced it.</summary>
[GenerateSerializer, Immutable, Alias("actors.printing.replaced-push")]
public sealed record ReplacedPush : Push;
