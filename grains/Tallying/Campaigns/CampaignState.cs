namespace Actors.Tallying;

/// <summary>The stored state of a campaign.</summary>
/// <param name="Keys">The signing keys, oldest first. The last key signs new certificates.</param>
/// <param name="Capacity">The maximum number of attendees inside, or null for no limit.</param>
[GenerateSerializer, Alias("actors.tallying.campaign-state")]
internal sealed record CampaignState(
    string Name,
    List<StoredKey> Keys,
    int? Capacity = null,
    DoorSettings? Doors = null
)
{
    /// <summary>The number of keys is limited because every reader downloads all of them.</summary>
    public const int MaxKeys = 16;

    /// <summary>Derives the campaign's secret (HKDF, RFC 5869) from its first key, which is never removed.</summary>
    public byte[] DeriveSecret() =>
        HKDF.DeriveKey(
            HashAlgorithmName.SHA256,
            Keys[0].PrivateKey,
            outputLength: 32,
            info: "actors certificate secret"u8.ToArray()
        );

    public CampaignInfo Describe(string slug) =>
        new(
            slug,
            Name,
            [.. Keys.Select(key => new SigningKeyInfo(key.KeyId, key.X, key.Y, key.CreatedAt))],
            Capacity,
            Doors
        );
}
