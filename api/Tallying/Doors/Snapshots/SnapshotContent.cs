namespace Actors.Api.Tallying.Doors;

/// <summary>What a reader may hold for offline use, from a snapshot or from the certificates feed.</summary>
/// <param name="HasNames">Whether it gets the certificates' data.</param>
internal sealed record SnapshotContent(bool HasNames, bool HasGuessableBarcodes, bool HasScans)
{
    /// <summary>The metadata that comes with the names.</summary>
    public ShownDetails Details { get; private init; } = ShownDetails.None;

    public static SnapshotContent For(ReaderInfo reader, DoorSettings? doors)
    {
        var hasNames = ReaderRules.ApplyCampaignPermissions(reader, doors).OfflineRoster;
        return new(hasNames, HasGuessableBarcodes: doors?.OfflineGuessableBarcodes is true, reader.Tally)
        {
            Details = hasNames ? ShownDetails.For(reader, doors) : ShownDetails.None,
        };
    }

    public static async Task<SnapshotContent> LoadAsync(ReaderInfo reader, IGrainFactory grains) =>
        For(reader, (await grains.GetCampaignGrain(reader.Campaign).GetAsync())!.Doors);

    /// <summary>Returns an opaque text for this content. A phone downloads a new snapshot when it changes.</summary>
    /// <param name="generation">The campaign's data generation.</param>
    public string GetKind(long generation)
    {
        // Never use 'n'. A phone that holds a snapshot of that kind must replace it, as it has hashes of addresses.
        var kind = $"{(HasNames ? 'N' : '-')}{(HasGuessableBarcodes ? 'g' : '-')}{(HasScans ? 's' : '-')}";
        if (!Details.IsEmpty)
        {
            kind += $".{HashedUuid.Create(Encoding.UTF8.GetBytes(string.Join('\n', Details.Keys))):N}.";
        }

        return generation == 0 ? kind : kind + generation.ToString(CultureInfo.InvariantCulture);
    }

    /// <summary>Returns the hashes of a certificate's barcodes that the reader may hold.</summary>
    public string[] GetBarcodes(ReaderCertificate certificate)
    {
        if (certificate.Barcodes is not { } barcodes)
        {
            return [];
        }

        var allowed = barcodes.Where(barcode => HasGuessableBarcodes || !barcode.IsGuessable);
        return [.. allowed.Select(barcode => barcode.Value)];
    }
}
