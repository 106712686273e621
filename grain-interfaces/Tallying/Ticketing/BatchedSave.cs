namespace Actors.Tallying;

/// <summary>One certificate of an import or a batch.</summary>
/// <param name="ImportBaseline">The fingerprints of an imported row, to store with a new certificate.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.batched-save")]
public sealed record BatchedSave(Guid Id, SaveCertificate Command, string? ImportBaseline = null);
