namespace Actors.Tallying;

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

    /// <summary>Leaves out the barcode and the attendee.</summary>
    public override string ToString() => Id;
}

/// <summary>An entry or exit that a shop has recorded.</summary>
/// <param name="DeviceId">Null if it was not made by a device.</param>
public sealed record ShopScan(string Id, bool IsExit, DateTimeOffset Time, string? DeviceId);
