namespace Actors.Tallying;

/// <summary>A change to a certificate's entries or period. The caller validates the ranges.</summary>
/// <param name="Id">The ID of the extension to add or undo.</param>
/// <param name="Renews">Whether the extension moves the end of validity.</param>
/// <param name="ValidityEnd">The new end, or null to add the period of the ticket type.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.pass-command")]
public sealed record PassCommand(
    PassAction Action,
    Guid Id = default,
    int Entries = 0,
    bool Renews = false,
    DateTimeOffset? ValidityEnd = null
);
