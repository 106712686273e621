namespace Actors.Api.Operations;

/// <summary>Whether and where phones on the local network can reach this process. It holds no secret.</summary>
internal sealed record LocalNetworkStatus
{
    /// <summary>Whether an administrator has opened the network, even if phones cannot connect at present.</summary>
    public bool IsChosen { get; init; }

    /// <summary>What phones need, or null if they cannot connect.</summary>
    public LocalNetworkAccess? Access { get; init; }

    /// <summary>This machine's address, if it has left the chosen subnet for one to which Actors is closed.</summary>
    public string? AddressOnOtherNetwork { get; init; }

    /// <summary>Why phones cannot connect, or what has changed since they were set up.</summary>
    public IReadOnlyList<LocalizableText> Warnings { get; init; } = [];
}

/// <summary>How phones reach this process.</summary>
/// <param name="Address">The IP address in the URLs.</param>
/// <param name="Addresses">All private addresses of this machine, which may be on several networks.</param>
/// <param name="Fingerprint">The SHA-256 fingerprint of the certificate authority.</param>
internal sealed record LocalNetworkAccess(
    string Address,
    IReadOnlyList<string> Addresses,
    int HttpsPort,
    int HttpPort,
    string Fingerprint
)
{
    public string BaseUrl => $"https://{Address}:{HttpsPort}";

    public string CertificatePageUrl => $"http://{Address}:{HttpPort}{Https.TrustEndpoints.PagePath}";
}
