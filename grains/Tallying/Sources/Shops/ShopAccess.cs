namespace Actors.Tallying.Sources;

/// <summary>The device as which we call a shop.</summary>
/// <param name="Address">The shop's URL, without a final slash.</param>
/// <param name="Account">The organiser in the shop.</param>
/// <param name="DeviceId">What <see cref="ShopScan.DeviceId"/> is for the scans of this device.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.shop-access")]
public sealed record ShopAccess(
    string Address,
    string Account,
    string Token,
    string DeviceId,
    string DeviceName,
    bool CanAnnul = true
)
{
    /// <summary>Leaves out the token.</summary>
    public override string ToString() => $"{Address} {Account}";
}
