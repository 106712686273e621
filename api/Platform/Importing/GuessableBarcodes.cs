namespace Actors.Api.Importing;

/// <summary>The barcodes that are short enough to be guessed from their hashes, and where they are checked.</summary>
/// <param name="Count">The number of such barcodes.</param>
/// <param name="Offline">
/// Whether readers receive their hashes and check them offline too. Anyone with a reader's link can then recover these
/// barcodes. If false, readers check them online only.
/// </param>
public sealed record GuessableBarcodes(int Count, bool Offline);
