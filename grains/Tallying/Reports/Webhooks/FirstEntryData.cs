namespace Actors.Tallying.Reports;

/// <summary>A ticket was admitted for the first time, in any zone.</summary>
/// <param name="Campaign">The slug of the campaign.</param>
/// <param name="Certificate">The UUID of the certificate.</param>
/// <param name="Holder">The certificate's data.</param>
/// <param name="Gate">The reader's gate, or null.</param>
/// <param name="Scan">The entry.</param>
/// <param name="Zone">The ID of the zone.</param>
public sealed record FirstEntryData(
    string Campaign,
    Guid Certificate,
    IReadOnlyDictionary<string, string> Holder,
    string? Gate,
    WebhookScan Scan,
    string Zone
);
