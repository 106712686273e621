namespace Actors.Tallying.Sources;

/// <summary>A ticket in a shop.</summary>
/// <param name="Id">Unique within the event. It stays the same when the barcode is reissued.</param>
public sealed record ShopTicket(string Id, string Barcode, string ProductId, ShopTicketState State)
{
    /// <summary>The attendee's own name, or an empty string. It is never that of the buyer or of the parent.</summary>
    public string Name { get; init; } = "";

    public string Email { get; init; } = "";

    public string? VariationId { get; init; }

    public string? DateId { get; init; }

    /// <summary>The ticket to which this one is an add-on, or null.</summary>
    public string? ParentId { get; init; }

    public DateTimeOffset? ValidFrom { get; init; }

    public DateTimeOffset? ValidUntil { get; init; }

    /// <summary>Its successful scans on the link's list, including ours. An annulled one disappears.</summary>
    public IReadOnlyList<ShopScan> Scans { get; init; } = [];

    /// <summary>False if <see cref="Scans"/> may lack some, so that a missing one does not count as annulled.</summary>
    public bool HasAllScans { get; init; } = true;

    /// <summary>Whether only the state is known. It can only block an existing certificate.</summary>
    public bool IsPartial { get; private init; }

    /// <param name="barcode">An empty string if it is unknown.</param>
    public static ShopTicket CreatePartial(string id, string barcode, ShopTicketState state) =>
        new(id, barcode, ProductId: "", state) { IsPartial = true, HasAllScans = false };

    /// <summary>Leaves out the barcode and the attendee.</summary>
    public override string ToString() => Id;
}

/// <summary>An entry or exit that a shop has recorded.</summary>
/// <param name="DeviceId">Null if it was not made by a device.</param>
public sealed record ShopScan(string Id, bool IsExit, DateTimeOffset Time, string? DeviceId)
{
    /// <summary>False if the shop does not say which device made it, so it could be one of ours.</summary>
    public bool IsDeviceKnown { get; init; } = true;
}
