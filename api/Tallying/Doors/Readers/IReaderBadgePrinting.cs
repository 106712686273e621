namespace Actors.Api.Tallying.Doors;

/// <summary>
/// What readers need to know about badge printing. Printing implements it, because tallying must not depend on it.
/// </summary>
public interface IReaderBadgePrinting
{
    /// <summary>Returns whether the reader's check-ins print badges.</summary>
    Task<bool> IsPairedAsync(Guid reader, CancellationToken cancellationToken);

    /// <summary>Passes a reader's pairing on to the reader that replaces it. Idempotent.</summary>
    Task MovePairingAsync(Guid reader, Guid replacement, CancellationToken cancellationToken);
}
