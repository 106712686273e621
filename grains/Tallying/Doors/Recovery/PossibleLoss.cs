namespace Actors.Tallying.Doors;

/// <summary>What the database can have lost of one reader's scans when the current epoch began.</summary>
/// <param name="ScanTimes">The times that such scans can have.</param>
/// <param name="Duration">The length of the period in which they were uploaded.</param>
internal sealed record PossibleLoss(TimeWindow ScanTimes, TimeSpan Duration);
