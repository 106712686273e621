namespace Actors.TestKit;

/// <summary>An order position of <see cref="FakePretix"/>. Change it in <see cref="FakePretixEvent.Change"/>.</summary>
public sealed class FakePretixTicket(long id, FakePretixOrder order, FakePretixProduct product)
{
    public long Id => id;

    public FakePretixOrder Order => order;

    public FakePretixProduct Product { get; set; } = product;

    /// <summary>The content of the QR code.</summary>
    public string Secret { get; set; } = NewSecret();

    public string? Name { get; set; }

    public string? Email { get; set; }

    public string? Company { get; set; }

    public string? Seat { get; set; }

    public bool IsCanceled { get; set; }

    public bool IsBlocked { get; set; }

    public FakePretixDate? Date { get; set; }

    public FakePretixTicket? AddonTo { get; set; }

    public DateTimeOffset? ValidFrom { get; set; }

    public DateTimeOffset? ValidUntil { get; set; }

    /// <summary>All scans in the order of their arrival, including refused and annulled ones.</summary>
    public ImmutableList<FakePretixCheckin> Log { get; set; } = [];

    /// <summary>The scans that count, oldest first.</summary>
    public IReadOnlyList<FakePretixCheckin> Checkins =>
        [.. Log.Where(scan => scan.IsSuccessful).OrderBy(scan => scan.Time)];

    public static string NewSecret() => $"{Guid.NewGuid():N}";
}

/// <summary>A scan in <see cref="FakePretix"/>, of the type "entry" or "exit".</summary>
public sealed record FakePretixCheckin(
    long Id,
    long ListId,
    string Type,
    DateTimeOffset Time,
    long? DeviceId,
    string? Nonce = null,
    bool IsSuccessful = true
);
