namespace Actors.Printing;

/// <summary>Sends the terminal all items that it has not yet taken, including ones sent before.</summary>
/// <param name="Items">The items, in queue order.</param>
/// <param name="Token">A new QR token to send in the same frame as the new item, or null.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.items-push")]
public sealed record ItemsPush(ImmutableArray<TerminalItem> Items, QrToken? Token = null) : Push;
