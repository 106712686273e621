namespace Actors.Tallying;

/// <summary>The state of the certificates and scans of all campaigns. It differs after every write to either.</summary>
/// <param name="Change">The position of the newest certificate change.</param>
/// <param name="Position">The highest position in the scan log.</param>
/// <param name="LogVersion">Also changes when a campaign commits a row below <paramref name="Position"/>.</param>
internal sealed record NewestPositions(long Change, long Position, string LogVersion);
