using System.Text.Json.Serialization;
using static System.Text.Json.Serialization.JsonIgnoreCondition;

namespace Actors.Api.Tallying.Doors;

/// <summary>The results of the uploaded scans, and the campaign's new events. Times are in Unix seconds.</summary>
/// <remarks>These types only describe the JSON for OpenAPI. <see cref="SyncResponseWriter"/> writes it.</remarks>
/// <param name="Timestamp">The next request's <c>since</c>: an opaque string, or a number if one was sent.</param>
/// <param name="More">Whether more events are already available.</param>
/// <param name="Outcomes">The result of each uploaded scan, by event UUID.</param>
/// <param name="Epoch">It changes when the database may have lost scans.</param>
internal sealed record SyncResponseSchema(
    JsonElement Timestamp,
    bool More,
    IReadOnlyList<SyncEvent> Events,
    IReadOnlyDictionary<string, SyncScanResult> Outcomes,
    [property: JsonIgnore(Condition = WhenWritingNull)] bool? Gap = null,
    [property: JsonIgnore(Condition = WhenWritingNull)] SyncCounters? Counters = null,
    [property: JsonIgnore(Condition = WhenWritingNull)] Guid? Epoch = null,
    [property: JsonIgnore(Condition = WhenWritingNull)] string? Receipt = null
);

/// <summary>An event in the scan log.</summary>
internal sealed record SyncEvent(
    Guid Certificate,
    Guid Event,
    Guid Reader,
    [property: JsonPropertyName("reader_name")] string ReaderName,
    double Timestamp,
    double Received,
    string Type,
    string Outcome,
    [property: JsonIgnore(Condition = WhenWritingNull)] string? Answer = null,
    [property: JsonIgnore(Condition = WhenWritingNull)] string? Zone = null,
    [property: JsonIgnore(Condition = WhenWritingNull)] string? Reason = null,
    [property: JsonIgnore(Condition = WhenWritingNull)] bool? Offline = null,
    [property: JsonIgnore(Condition = WhenWritingNull)] Guid? Related = null,
    [property: JsonIgnore(Condition = WhenWritingNull)] Guid? Winner = null,
    [property: JsonIgnore(Condition = WhenWritingNull)] string? Gate = null,
    [property: JsonIgnore(Condition = WhenWritingNull)] SyncTerms? Terms = null,
    [property: JsonIgnore(Condition = WhenWritingNull)] IReadOnlyList<string>? Override = null,
    [property: JsonIgnore(Condition = WhenWritingNull)] bool? Staff = null
);

/// <summary>The result of an uploaded scan. Upload the scan again if its outcome is <c>unconfirmed</c>.</summary>
/// <param name="Certificate">The certificate that has the scanned barcode.</param>
internal sealed record SyncScanResult(
    string Outcome,
    [property: JsonIgnore(Condition = WhenWritingNull)] string? Answer = null,
    [property: JsonIgnore(Condition = WhenWritingNull)] Guid? Certificate = null,
    [property: JsonIgnore(Condition = WhenWritingNull)] string? Hint = null,
    [property: JsonIgnore(Condition = WhenWritingNull)] bool? Returning = null,
    [property: JsonIgnore(Condition = WhenWritingNull)] string? Reason = null,
    [property: JsonIgnore(Condition = WhenWritingNull)] string? Zone = null,
    [property: JsonIgnore(Condition = WhenWritingNull)] double? Timestamp = null,
    [property: JsonIgnore(Condition = WhenWritingNull)] SyncTerms? Terms = null,
    [property: JsonIgnore(Condition = WhenWritingNull)] IReadOnlyList<string>? Override = null,
    [property: JsonIgnore(Condition = WhenWritingNull)] SyncTicket? Ticket = null,
    [property: JsonIgnore(Condition = WhenWritingNull)] SyncFirstScan? First = null
);

/// <summary>The scan that checked the attendee in.</summary>
internal sealed record SyncFirstScan(
    Guid Event,
    Guid Reader,
    [property: JsonPropertyName("reader_name")] string ReaderName,
    double Timestamp
);

/// <summary>The rules under which an entry was admitted.</summary>
internal sealed record SyncTerms(
    string Policy,
    double DayEnd,
    [property: JsonIgnore(Condition = WhenWritingNull)] int? Max = null,
    [property: JsonIgnore(Condition = WhenWritingNull)] double? Until = null,
    [property: JsonIgnore(Condition = WhenWritingNull)] string? Objection = null,
    [property: JsonIgnore(Condition = WhenWritingNull)] double? PeriodStart = null,
    [property: JsonIgnore(Condition = WhenWritingNull)] bool? Cleared = null
);

/// <summary>The current state of the scanned certificate. Its validity is in ISO 8601.</summary>
internal sealed record SyncTicket(
    string? Type,
    bool Blocked,
    string? Note,
    bool Revoked,
    string? ValidityStart,
    string? ValidityEnd,
    long Version,
    long Revision,
    [property: JsonIgnore(Condition = WhenWritingNull)] bool? Erased = null,
    [property: JsonIgnore(Condition = WhenWritingNull)] int? ExtraEntries = null,
    [property: JsonIgnore(Condition = WhenWritingNull)] Guid? SessionId = null,
    [property: JsonIgnore(Condition = WhenWritingDefault)] bool AnySession = false
);

/// <summary>The occupancy of the main zone and, with protocol 2, of every zone.</summary>
/// <param name="Limit">The capacity, or null if none is set.</param>
internal sealed record SyncCounters(
    long Inside,
    long Entries,
    long Exits,
    int? Limit,
    double CountedAt,
    IReadOnlyList<GateCount> Gates,
    [property: JsonIgnore(Condition = WhenWritingNull)] IReadOnlyDictionary<string, SyncZoneCounters>? Zones = null
);

/// <summary>The occupancy of a zone.</summary>
internal sealed record SyncZoneCounters(
    long Inside,
    long Entries,
    long Exits,
    int? Limit,
    IReadOnlyList<SyncCheckOut> CheckOuts
);

/// <summary>The number of attendees who will be checked out automatically at a given time.</summary>
internal sealed record SyncCheckOut(double At, long Count);
