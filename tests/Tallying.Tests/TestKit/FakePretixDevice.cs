namespace Actors.TestKit;

/// <summary>A device that the organiser created in <see cref="FakePretix"/>.</summary>
public sealed class FakePretixDevice(string url, long id, string profile)
{
    public const string FullProfile = "full";

    /// <summary>Cannot annul check-ins, or read a single check-in list.</summary>
    public const string ScanProfile = "pretixscan";

    /// <summary>Cannot list orders either.</summary>
    public const string KioskProfile = "pretixscan_online_kiosk";

    public long Id => id;

    public string Profile { get; set; } = profile;

    /// <summary>The one-time token that pretix shows next to its URL.</summary>
    public string SetupToken { get; } = Guid.NewGuid().ToString("N")[..16];

    /// <summary>The content of the QR code that pretix shows.</summary>
    public string SetupCode => $$"""{"handshake_version": 1, "url": "{{url}}", "token": "{{SetupToken}}"}""";

    public string ApiToken { get; } = $"{Guid.NewGuid():N}{Guid.NewGuid():N}";

    /// <summary>Null until the device is initialised.</summary>
    public string? SoftwareBrand { get; internal set; }

    public bool IsRevoked { get; set; }

    /// <summary>Whether the device may access the organiser's events.</summary>
    public bool HasEvents { get; set; } = true;
}
