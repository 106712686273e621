namespace Actors.Tallying.Sources;

/// <summary>A campaign and the check-in list that its main zone follows.</summary>
/// <param name="OwnDeviceIds">The current device, and those that the campaign has used before in this shop.</param>
public sealed record ShopLink(
    string Campaign,
    ShopAccess Access,
    string EventId,
    string ListId,
    IReadOnlyList<string> OwnDeviceIds
)
{
    /// <summary>Identifies the shop's event, whatever the device and the list.</summary>
    public string Source => $"{Access.Address} {Access.Account} {EventId}";

    /// <summary>Returns the reader under which the scans of the check-in list are logged.</summary>
    public Guid GetReaderId() => ShopReaders.GetId(Campaign, Source, ListId);
}
