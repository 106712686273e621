namespace Actors.Tallying.Ticketing;

/// <summary>A grain on the path of a scan, which <see cref="RegroupingFilter"/> moves to its campaign's home silo.</summary>
/// <remarks>
/// A move is a new activation. To keep something that is not stored, implement <see cref="IGrainMigrationParticipant"/>.
/// </remarks>
internal interface IMovesWithCampaign
{
    /// <summary>The campaign's slug, or null if the grain has no data.</summary>
    string? Campaign { get; }
}
