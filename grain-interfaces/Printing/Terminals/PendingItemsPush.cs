namespace Actors.Printing;

/// <summary>
/// Sends a terminal its pending jobs and commands. Each is resent until the terminal confirms receipt.
/// </summary>
/// <param name="Items">The jobs and commands, in queue order.</param>
/// <param name="Token">A new QR token for the terminal to display, or null.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.items-push")]
public sealed record PendingItemsPush(ImmutableArray<TerminalQueueItem> Items, QrToken? Token = null) : Push;
