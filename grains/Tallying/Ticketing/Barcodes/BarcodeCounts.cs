namespace Actors.Tallying.Ticketing;

/// <summary>The number of barcodes in a campaign, including those of revoked certificates.</summary>
public sealed record BarcodeCounts(int Total, int Guessable);
