namespace Actors.Tallying.Sources;

/// <summary>What an import changes besides tickets.</summary>
/// <param name="WasCheckedOffline">The former setting for guessable barcodes, or null if the import keeps it.</param>
public sealed record ImportedSettings(TicketType[] AddedTypes, bool? WasCheckedOffline = null);
