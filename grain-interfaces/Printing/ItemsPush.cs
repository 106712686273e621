namespace Actors.Printing;

/// <summary>
/// Sends a terminal its pending jobs and commands. An item is sent repeatedly until the terminal confirms receipt.
/// </summary>
/// <param name="Items">The items, in queue order.</param>
/// <param name="Token">A new QR token to send in the same frame as the new item, or null.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.items-push")]
public sealed record ItemsPush(ImmutableArray<TerminalItem> Items, QrToken? Token = null) : Push;
