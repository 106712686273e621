namespace Actors.Tallying.Reports;

/// <summary>An entry was admitted although it should have been refused, typically by an offline reader.</summary>
/// <param name="Campaign">The slug of the campaign.</param>
/// <param name="Certificate">The UUID of the certificate.</param>
/// <param name="Holder">The certificate's data.</param>
/// <param name="First">The earlier entry, or the same as <c>later</c> if the conflict involves only one.</param>
/// <param name="Later">The entry that should have been refused.</param>
/// <param name="Zone">The ID of the zone.</param>
/// <param name="Reason">The refusal that applied, such as <c>duplicate</c> or <c>wrong-type</c>.</param>
public sealed record EntryConflictData(
    string Campaign,
    Guid Certificate,
    IReadOnlyDictionary<string, string> Holder,
    WebhookScan First,
    WebhookScan Later,
    string Zone,
    string Reason
);
