using System.Buffers;
using System.Diagnostics.CodeAnalysis;

namespace Actors.Api.Tallying;

/// <summary>Parses the body of a sync request, accepting both legacy and current property names.</summary>
/// <remarks>The error messages are not translated: <see cref="Envelope"/> and hub errors are always English.</remarks>
internal static class SyncRequestParser
{
    private const int MaxUnsentScans = 10_000_000;

    private static readonly JsonDocumentOptions s_options = new() { MaxDepth = 8, AllowDuplicateProperties = false };

    /// <summary>Parses a body. Returns false and an error message if it is malformed or invalid.</summary>
    public static bool TryParse(
        ReadOnlySequence<byte> body,
        [NotNullWhen(true)] out SyncRequest? request,
        [NotNullWhen(false)] out string? error
    )
    {
        try
        {
            using var document = JsonDocument.Parse(body, s_options);
            return TryParse(document.RootElement, out request, out error);
        }
        catch (JsonException)
        {
            request = null;
            error = "The body is not valid JSON, is nested too deeply, or has a duplicate property.";
            return false;
        }
    }

    public static bool TryParse(
        JsonElement body,
        [NotNullWhen(true)] out SyncRequest? request,
        [NotNullWhen(false)] out string? error
    ) => TryRead(body, Read, out request, out error);

    /// <summary>Parses a single scan into a sync request that only uploads that scan and downloads no events.</summary>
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
                    AfterPosition: 0,
                    UsesNumericCursor: false,
                    ReadTime(scan, "now"),
                    PageSize: 0,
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
            request = read(body);
            error = null;
            return true;
        }
        catch (FormatException exception)
        {
            error = exception.Message;
        }
        catch (InvalidOperationException)
        {
            // System.Text.Json throws this for a string with an unpaired surrogate.
            error = "A string is not valid Unicode.";
        }

        request = null;
        return false;
    }

    private static SyncRequest Read(JsonElement body)
    {
        if (body.ValueKind != JsonValueKind.Object)
        {
            throw new FormatException("The body must be a JSON object.");
        }

        var scans = ReadScans(body);
        var (after, isNumeric) = ReadCursor(body);
        var limit = ReadLimit(body);
        var unsent = ReadUnsentCount(body);
        return new SyncRequest(scans, after, isNumeric, ReadTime(body, "now"), limit, IsTrue(body, "more"), unsent);
    }

    private static int ReadLimit(JsonElement body)
    {
        if (GetOptionalProperty(body, "limit") is not { } value)
        {
            return SyncRequest.DefaultPageSize;
        }

        if (
            value.ValueKind == JsonValueKind.Number
            && value.TryGetDouble(out var number)
            && number is >= 1 and <= SyncRequest.MaxPageSize
        )
        {
            return (int)number;
        }

        throw new FormatException($"'limit' must be between 1 and {SyncRequest.MaxPageSize}.");
    }

    /// <summary>
    /// Reads the number of scans still queued on the phone. The number is only informational, so an invalid value is
    /// ignored.
    /// </summary>
    private static int? ReadUnsentCount(JsonElement body)
    {
        if (GetOptionalProperty(body, "unsent") is not { ValueKind: JsonValueKind.Number } value)
        {
            return null;
        }

        return value.TryGetInt32(out var count) && count is >= 0 and <= MaxUnsentScans ? count : null;
    }

    private static ImmutableArray<ScanReport> ReadScans(JsonElement body)
    {
        if (GetOptionalProperty(body, "events") is not { } events)
        {
            return [];
        }

        if (events.ValueKind != JsonValueKind.Array)
        {
            throw new FormatException("'events' must be an array.");
        }

        if (events.GetArrayLength() > SyncRequest.MaxScans)
        {
            throw new FormatException($"'events' must have at most {SyncRequest.MaxScans} items.");
        }

        var scans = ImmutableArray.CreateBuilder<ScanReport>(events.GetArrayLength());
        try
        {
            foreach (var item in events.EnumerateArray())
            {
                scans.Add(ReadScan(item));
            }
        }
        catch (FormatException exception)
        {
            throw new FormatException($"events[{scans.Count}]: {exception.Message}", exception);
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
            _ => throw new FormatException("'since' must be a cursor from an earlier response or a number of seconds."),
        };
    }

    /// <summary>
    /// Parses one scan event: an entry, an exit, an undo, a conflict resolution or a scan that the phone rejected.
    /// </summary>
    private static ScanReport ReadScan(JsonElement item)
    {
        if (item.ValueKind != JsonValueKind.Object)
        {
            throw new FormatException("An event must be a JSON object.");
        }

        var type = ReadType(item);
        var certificate = ReadCertificate(item, type);
        var eventId = ReadUuid(item, "event", "event_uuid") ?? throw new FormatException("'event' must be a UUID.");
        var time = ReadTime(item, "timestamp") ?? throw new FormatException("'timestamp' must be a number of seconds.");
        Guid? related = null;
        if (type is TallyEventType.Undo or TallyEventType.Resolve)
        {
            related = ReadUuid(item, "related", "related")
                ?? throw new FormatException("'related' must be the UUID of the event to undo or resolve.");
        }

        var reason = type == TallyEventType.Refused ? ReadRejectionReason(item) : ScanOutcome.Unconfirmed;
        return new ScanReport(eventId, certificate, time, IsTrue(item, "offline"), type, related, reason);
    }

    private static TallyEventType ReadType(JsonElement item)
    {
        if (GetOptionalProperty(item, "type") is not { } name)
        {
            return TallyEventType.Seen;
        }

        return ReadString(name) switch
        {
            "seen" => TallyEventType.Seen,
            "exit" => TallyEventType.Exit,
            "undo" => TallyEventType.Undo,
            "resolve" => TallyEventType.Resolve,
            "refused" => TallyEventType.Refused,
            _ => throw new FormatException("'type' must be seen, exit, undo, resolve or refused."),
        };
    }

    private static Guid ReadCertificate(JsonElement item, TallyEventType type)
    {
        if (ReadUuid(item, "certificate", "certificate_uuid") is { } certificate)
        {
            return certificate;
        }

        // A refused scan may omit the certificate, because a forged QR code does not identify one.
        if (type == TallyEventType.Refused && GetOptionalProperty(item, "certificate") is null)
        {
            return Guid.Empty;
        }

        throw new FormatException("'certificate' must be a UUID.");
    }

    private static ScanOutcome ReadRejectionReason(JsonElement item) =>
        ReadString(GetOptionalProperty(item, "reason")) switch
        {
            "forged" => ScanOutcome.Forged,
            "foreign" => ScanOutcome.Foreign,
            "expired" => ScanOutcome.Expired,
            "early" => ScanOutcome.Early,
            "revoked" => ScanOutcome.Revoked,
            "unknown" => ScanOutcome.Unknown,
            _ => throw new FormatException("'reason' must be forged, foreign, expired, early, revoked or unknown."),
        };

    private static JsonElement? GetOptionalProperty(JsonElement item, string name) =>
        item.TryGetProperty(name, out var value) && value.ValueKind != JsonValueKind.Null ? value : null;

    private static bool IsTrue(JsonElement item, string name) =>
        item.TryGetProperty(name, out var value) && value.ValueKind == JsonValueKind.True;

    private static string? ReadString(JsonElement? value) =>
        value is { ValueKind: JsonValueKind.String } text ? text.GetString() : null;

    /// <summary>Reads an optional time, given in seconds since the Unix epoch.</summary>
    private static DateTimeOffset? ReadTime(JsonElement item, string name)
    {
        if (GetOptionalProperty(item, name) is not { } value)
        {
            return null;
        }

        if (value.ValueKind != JsonValueKind.Number || !value.TryGetDouble(out var seconds))
        {
            throw new FormatException($"'{name}' must be a number of seconds.");
        }

        return Times.FromUnixSeconds(seconds);
    }

    private static Guid? ReadUuid(JsonElement item, string name, string legacyName)
    {
        var exists = item.TryGetProperty(name, out var value) || item.TryGetProperty(legacyName, out value);
        if (!exists || value.ValueKind != JsonValueKind.String)
        {
            return null;
        }

        // Fast path: TryGetGuid parses the usual hyphenated form without allocating a string.
        if (value.TryGetGuid(out var uuid) && uuid != Guid.Empty)
        {
            return uuid;
        }

        return Uuids.TryParse(value.GetString(), out uuid) ? uuid : null;
    }
}
