using System.Buffers;
using System.Diagnostics.CodeAnalysis;

namespace Actors.Api.Tallying;

/// <summary>What a page hands in, checked.</summary>
/// <param name="After">The position after which it wants events, 0 for the last 24 hours.</param>
/// <param name="NumericCursor">Whether it is an old client, whose cursor is a number.</param>
/// <param name="ReaderNow">Its clock at sending, when it told.</param>
/// <param name="Limit">Events it wants at most; 0 for no list.</param>
/// <param name="More">Whether its next request belongs to the same synchronisation.</param>
/// <param name="Unsent">How many scans it holds beside these, when it told.</param>
/// <param name="Relayed">Whether another reader's phone brings them.</param>
internal sealed record SyncRequest(
    ImmutableArray<ScanReport> Scans,
    long After,
    bool NumericCursor,
    DateTimeOffset? ReaderNow,
    int Limit,
    bool More,
    int? Unsent = null,
    bool Relayed = false
)
{
    /// <summary>Scans in one request at most.</summary>
    public const int MaxScans = 10_000;

    public const int DefaultLimit = 500;
    public const int MaxLimit = 1_000;
}

/// <summary>Reads the body of a synchronisation, with the names of the seed or with ours.</summary>
internal static class SyncBody
{
    private const int MaxUnsent = 10_000_000;

    private static readonly JsonDocumentOptions Options = new() { MaxDepth = 8, AllowDuplicateProperties = false };

    /// <summary>Reads a body; false with the reason when it does not parse or has wrong values.</summary>
    public static bool TryParse(
        ReadOnlySequence<byte> body,
        [NotNullWhen(true)] out SyncRequest? request,
        [NotNullWhen(false)] out string? error
    )
    {
        try
        {
            using var document = JsonDocument.Parse(body, Options);
            return TryParse(document.RootElement, out request, out error);
        }
        catch (JsonException)
        {
            (request, error) = (null, "The body is no JSON, too deep, or names a member twice.");
            return false;
        }
    }

    public static bool TryParse(
        JsonElement body,
        [NotNullWhen(true)] out SyncRequest? request,
        [NotNullWhen(false)] out string? error
    ) => TryRead(body, Read, out request, out error);

    /// <summary>Reads a body that is one scan and asks for no events.</summary>
    public static bool TryParseScan(
        JsonElement body,
        [NotNullWhen(true)] out SyncRequest? request,
        [NotNullWhen(false)] out string? error
    ) =>
        TryRead(
            body,
            static scan =>
                new(
                    [ReadScan(scan)],
                    After: 0,
                    NumericCursor: false,
                    Time(scan, "now"),
                    Limit: 0,
                    IsTrue(scan, "more")
                ),
            out request,
            out error
        );

    private static bool TryRead(
        JsonElement body,
        Func<JsonElement, SyncRequest> read,
        [NotNullWhen(true)] out SyncRequest? request,
        [NotNullWhen(false)] out string? error
    )
    {
        try
        {
            (request, error) = (read(body), null);
            return true;
        }
        catch (FormatException wrong)
        {
            (request, error) = (null, wrong.Message);
        }
        catch (InvalidOperationException)
        {
            // a text with half a surrogate pair
            (request, error) = (null, "A text is no Unicode.");
        }

        return false;
    }

    private static SyncRequest Read(JsonElement body)
    {
        if (body.ValueKind != JsonValueKind.Object)
        {
            throw new FormatException("The body is no object.");
        }

        var scans = ReadScans(body);
        var (after, isNumeric) = ReadCursor(body);
        var limit =
            Member(body, "limit") is not { } given ? SyncRequest.DefaultLimit
            : given.ValueKind == JsonValueKind.Number
            && given.TryGetDouble(out var number)
            && number is >= 1 and <= SyncRequest.MaxLimit
                ? (int)number
            : throw new FormatException($"'limit' is not 1 to {SyncRequest.MaxLimit}.");
        // only shown to the staff: a wrong value must not keep scans out
        int? unsent =
            Member(body, "unsent") is { ValueKind: JsonValueKind.Number } told
            && told.TryGetInt32(out var count)
            && count is >= 0 and <= MaxUnsent
                ? count
                : null;
        return new SyncRequest(scans, after, isNumeric, Time(body, "now"), limit, IsTrue(body, "more"), unsent);
    }

    private static ImmutableArray<ScanReport> ReadScans(JsonElement body)
    {
        if (Member(body, "events") is not { } events)
        {
            return [];
        }

        if (events.ValueKind != JsonValueKind.Array)
        {
            throw new FormatException("'events' is no array.");
        }

        if (events.GetArrayLength() > SyncRequest.MaxScans)
        {
            throw new FormatException($"'events' has more than {SyncRequest.MaxScans} events.");
        }

        var scans = ImmutableArray.CreateBuilder<ScanReport>(events.GetArrayLength());
        try
        {
            foreach (var item in events.EnumerateArray())
            {
                scans.Add(ReadScan(item));
            }
        }
        catch (FormatException wrong)
        {
            throw new FormatException($"events[{scans.Count}]: {wrong.Message}", wrong);
        }

        return scans.MoveToImmutable();
    }

    private static (long After, bool IsNumeric) ReadCursor(JsonElement body)
    {
        if (
            !body.TryGetProperty("since", out var since)
            && !body.TryGetProperty("cursor", out since)
            && !body.TryGetProperty("timestamp", out since)
        )
        {
            return default;
        }

        var after = 0L;
        return since.ValueKind switch
        {
            JsonValueKind.Null => default,
            JsonValueKind.Number when Cursors.TryParseSeconds(since.GetRawText(), out after) => (after, true),
            JsonValueKind.String when Cursors.TryParse(since.GetString(), out after) => (after, false),
            _ => throw new FormatException(
                "'since' is no cursor: neither a text that was handed out nor a number of seconds."
            ),
        };
    }

    /// <summary>Reads a scan, an exit, an undo, a resolve, or a code that the page refused.</summary>
    private static ScanReport ReadScan(JsonElement item)
    {
        if (item.ValueKind != JsonValueKind.Object)
        {
            throw new FormatException("no object.");
        }

        var type = Member(item, "type") is not { } name
            ? TallyEventType.Seen
            : Text(name) switch
            {
                "seen" => TallyEventType.Seen,
                "exit" => TallyEventType.Exit,
                "undo" => TallyEventType.Undo,
                "resolve" => TallyEventType.Resolve,
                "refused" => TallyEventType.Refused,
                _ => throw new FormatException("'type' is none of seen, exit, undo, resolve and refused."),
            };
        // a forged code names no certificate
        var certificate = Uuid(item, "certificate", "certificate_uuid")
            ?? (
                type == TallyEventType.Refused && Member(item, "certificate") is null
                    ? Guid.Empty
                    : throw new FormatException("'certificate' is no uuid.")
            );
        return new ScanReport(
            Uuid(item, "event", "event_uuid") ?? throw new FormatException("'event' is no uuid."),
            certificate,
            Time(item, "timestamp") ?? throw new FormatException("'timestamp' is no number of seconds."),
            IsTrue(item, "offline"),
            type,
            type is not (TallyEventType.Undo or TallyEventType.Resolve)
                ? null
                : Uuid(item, "related", "related")
                    ?? throw new FormatException("'related' is no uuid: an undo or a resolve names its event."),
            type != TallyEventType.Refused
                ? ScanOutcome.Unconfirmed
                : Text(Member(item, "reason")) switch
                {
                    "forged" => ScanOutcome.Forged,
                    "foreign" => ScanOutcome.Foreign,
                    "expired" => ScanOutcome.Expired,
                    "early" => ScanOutcome.Early,
                    "revoked" => ScanOutcome.Revoked,
                    "unknown" => ScanOutcome.Unknown,
                    _ => throw new FormatException(
                        "'reason' is none of forged, foreign, expired, early, revoked and unknown."
                    ),
                }
        );
    }

    private static JsonElement? Member(JsonElement item, string name) =>
        item.TryGetProperty(name, out var value) && value.ValueKind != JsonValueKind.Null ? value : null;

    private static bool IsTrue(JsonElement item, string name) =>
        item.TryGetProperty(name, out var value) && value.ValueKind == JsonValueKind.True;

    private static string? Text(JsonElement? value) =>
        value is { ValueKind: JsonValueKind.String } text ? text.GetString() : null;

    /// <summary>Seconds that may be missing.</summary>
    private static DateTimeOffset? Time(JsonElement item, string name) =>
        Member(item, name) is not { } value ? null
        : value.ValueKind == JsonValueKind.Number && value.TryGetDouble(out var seconds) ? Times.FromSeconds(seconds)
        : throw new FormatException($"'{name}' is no number of seconds.");

    private static Guid? Uuid(JsonElement item, string name, string seedName) =>
        (item.TryGetProperty(name, out var value) || item.TryGetProperty(seedName, out value))
        && value.ValueKind == JsonValueKind.String
        && ((value.TryGetGuid(out var uuid) && uuid != Guid.Empty) || Uuids.TryParse(value.GetString(), out uuid))
            ? uuid
            : null;
}
