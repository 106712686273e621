namespace Actors.Tallying.Events;

/// <summary>The stored state of a campaign.</summary>
/// <param name="Keys">The signing keys, oldest first. The last key signs new certificates.</param>
/// <param name="Capacity">The maximum number of attendees inside, or null for no limit.</param>
/// <param name="CreationRequestId">
/// The idempotency key of the request that created the campaign, or null if the request had none.
/// </param>
[GenerateSerializer, Alias("actors.tallying.campaign-state")]
internal sealed record CampaignState(
    string Name,
    List<StoredKey> Keys,
    int? Capacity = null,
    DoorSettings? Doors = null,
    Guid? CreationRequestId = null
)
{
    /// <summary>
    /// The maximum number of signing keys. There is a limit because every reader downloads all of them.
    /// </summary>
    public const int MaxKeys = 16;

    /// <summary>Derives the campaign's secret (HKDF, RFC 5869) from its first key, which is never removed.</summary>
    public byte[] DeriveSecret() =>
        HKDF.DeriveKey(
            HashAlgorithmName.SHA256,
            Keys[0].PrivateKey,
            outputLength: 32,
            info: "actors certificate secret"u8.ToArray()
        );

    /// <summary>Returns a copy of this state with the change applied.</summary>
    public CampaignState Apply(CampaignChange change)
    {
        var next = this with { Name = change.Name };
        if (change.Capacity is { } capacity)
        {
            next = next with { Capacity = capacity == 0 ? null : capacity };
        }

        if (change.Doors is { } doors && doors is not (null, null, null, null, null))
        {
            var merged = new DoorSettings(
                doors.Gates ?? Doors?.Gates,
                doors.ReadableMetadata ?? Doors?.ReadableMetadata,
                doors.OfflineRoster ?? Doors?.OfflineRoster,
                doors.OfflineGuessableBarcodes ?? Doors?.OfflineGuessableBarcodes,
                doors.SharesMetadata ?? Doors?.SharesMetadata
            );
            next = next with { Doors = merged };
        }

        return next;
    }

    public CampaignInfo ToInfo(string slug) =>
        new(
            slug,
            Name,
            [.. Keys.Select(key => new SigningKeyInfo(key.KeyId, key.X, key.Y, key.CreatedAt))],
            Capacity,
            Doors
        );
}
