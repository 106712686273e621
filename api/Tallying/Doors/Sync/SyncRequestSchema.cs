using System.Text.Json.Serialization;

namespace Actors.Api.Tallying.Doors;

/// <summary>A reader's new scans, and its position in the scan log.</summary>
/// <remarks>This type only describes the JSON for OpenAPI. <see cref="SyncRequestParser"/> reads it.</remarks>
/// <param name="Since">The <c>timestamp</c> of the last response: an opaque string, or a number of seconds.</param>
/// <param name="Now">The reader's clock, in Unix seconds.</param>
/// <param name="More">Whether the upload continues in another request.</param>
/// <param name="Unsent">The number of scans that are still queued on the device.</param>
/// <param name="Resent">Whether the scans were acknowledged in an earlier epoch.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Skip)]
internal sealed record SyncRequestSchema(
    IReadOnlyList<SyncScan>? Events = null,
    object? Since = null,
    double? Now = null,
    int? Limit = null,
    bool? More = null,
    int? Unsent = null,
    int? Protocol = null,
    bool? Resent = null,
    string? Receipt = null
);

/// <summary>An uploaded scan.</summary>
/// <param name="Timestamp">The reader's clock at the scan, in Unix seconds.</param>
/// <param name="Event">A new UUID for each scan. It is required, but may be named <c>event_uuid</c>.</param>
/// <param name="Certificate">The scanned certificate. It may be named <c>certificate_uuid</c>.</param>
/// <param name="Barcode">The barcode of another ticket shop, instead of a certificate.</param>
/// <param name="Type"><c>seen</c> (the default), <c>exit</c>, <c>undo</c>, <c>resolve</c> or <c>refused</c>.</param>
/// <param name="Answer">What the door said, or <c>ask</c> to let Actors decide.</param>
/// <param name="Related">The event to undo or resolve.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Skip)]
internal sealed record SyncScan(
    double Timestamp,
    Guid? Event = null,
    Guid? Certificate = null,
    string? Barcode = null,
    string? Type = null,
    string? Answer = null,
    string? Reason = null,
    string? Zone = null,
    bool? Offline = null,
    Guid? Related = null,
    IReadOnlyList<string>? Override = null
);
