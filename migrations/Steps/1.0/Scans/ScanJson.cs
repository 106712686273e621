using System.Text.Encodings.Web;
using System.Text.Json.Serialization;

namespace Actors.Migrations.Scans;

/// <summary>
/// Reads and writes the JSON columns of <c>tally_event</c>, whose shapes in 1.0 the records below have.
/// </summary>
internal static class ScanJson
{
    private static readonly JsonSerializerOptions s_options = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    public static T? Read<T>(string? json)
        where T : class => json is null ? null : JsonSerializer.Deserialize<T>(json, s_options);

    public static string? Write<T>(T? value)
        where T : class => value is null ? null : JsonSerializer.Serialize(value, s_options);
}

internal sealed record FirstScan(Guid EventId, Guid ReaderId, string ReaderName, DateTimeOffset Time);

/// <summary>The check-in state of 0.1.</summary>
/// <param name="First">The entry of an attendee who is inside.</param>
/// <param name="Closed">The last eight stays that ended with an exit, oldest first.</param>
internal sealed record OldVisit(FirstScan? First, bool Revoked, List<ClosedStay>? Closed);

internal sealed record ClosedStay(FirstScan First, Guid ClosedBy, DateTimeOffset ClosedAt);

/// <param name="Policy">0 admits again after each exit, which was the only rule of 0.1.</param>
internal sealed record EntryTerms(int Policy, DateTimeOffset DayEnd, ScanAnswer? Objection);

internal sealed record AdmissionState(ZoneVisit[] Zones, bool? Revoked);

/// <param name="EarlierEntry">If several entries follow the last exit, the earliest of them.</param>
internal sealed record ZoneVisit(
    string Zone,
    int Entries,
    int Exits,
    Passage? LastEntry,
    Passage? LastExit,
    Passage? EarlierEntry
);

internal sealed record Passage(Guid Id, DateTimeOffset Time, Guid Reader, string ReaderName, DateTimeOffset? DayEnd);

internal sealed record CountChange(string Zone, int Entries, int Exits, InsideCount[] Inside);

internal sealed record InsideCount(int Count);

internal sealed record ConflictChange(EntryConflict[] Opened, Guid[] Closed);

internal sealed record EntryConflict(FirstScan Entry, string Zone, ScanAnswer Reason, FirstScan? Earlier);
