using System.Buffers;
using System.Diagnostics.CodeAnalysis;

namespace Actors.Api.Tallying.Doors;

/// <summary>Parses the body of a sync request, accepting Passerelle's property names too.</summary>
/// <remarks>The error messages are not translated: <see cref="Envelope"/> and hub errors are always English.</remarks>
internal static class SyncRequestParser
{
    private const int MaxUnsentScans = 10_000_000;
    private const int MaxOverrides = 16;

    private const string OverridableRefusals =
        "revoked, blocked, expired, early, wrong-type, wrong-time, closed, duplicate, full";

    private const string Refusals = $"{OverridableRefusals}, declined, unknown, foreign, forged, direction";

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
    ) => TryRead(body, ReadSingleScan, out request, out error);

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

        var (after, isNumeric) = ReadCursor(body);
        var scans = ReadScans(body, isNumeric, out var barcodes);
        var isResent = IsTrue(body, "resent");
        if (isResent && (barcodes is not null || scans.Any(LacksAnswer)))
        {
            throw new FormatException(
                "With 'resent', each scan needs the 'answer' that the door gave, "
                    + "and a 'certificate' instead of a 'barcode'."
            );
        }

        return new SyncRequest(
            scans,
            after,
            isNumeric,
            ReadTime(body, "now"),
            ReadLimit(body),
            IsTrue(body, "more"),
            ReadUnsentCount(body),
            SupportsZones: ReadProtocol(body) >= SyncRequest.ZonesProtocol,
            Barcodes: barcodes,
            IsResent: isResent,
            Receipt: ReadString(GetOptionalProperty(body, "receipt"))
        );
    }

    private static bool LacksAnswer(ScanReport scan) =>
        scan is { Type: TallyEventType.Seen or TallyEventType.Exit, Answer: null or ScanAnswer.Ask };

    private static SyncRequest ReadSingleScan(JsonElement item)
    {
        var scan = ReadScan(item, usesNumericCursor: false, out var barcode);
        return new SyncRequest(
            [scan],
            AfterPosition: 0,
            UsesNumericCursor: false,
            ReadTime(item, "now"),
            PageSize: 0,
            IsTrue(item, "more"),
            SupportsZones: ReadProtocol(item) >= SyncRequest.ZonesProtocol,
            Barcodes: barcode is null ? null : new Dictionary<int, string> { [0] = barcode }
        );
    }

    private static int ReadProtocol(JsonElement body)
    {
        if (GetOptionalProperty(body, "protocol") is not { } value)
        {
            return 1;
        }

        return value.ValueKind == JsonValueKind.Number && value.TryGetInt32(out var protocol)
            ? protocol
            : throw new FormatException("'protocol' must be a whole number, such as 2.");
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

    private static ImmutableArray<ScanReport> ReadScans(
        JsonElement body,
        bool usesNumericCursor,
        out Dictionary<int, string>? barcodes
    )
    {
        barcodes = null;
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
                var scan = ReadScan(item, usesNumericCursor, out var barcode);
                if (barcode is not null)
                {
                    barcodes ??= [];
                    barcodes[scans.Count] = barcode;
                }

                scans.Add(scan);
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
    /// <param name="barcode">The barcode that the event has instead of a certificate, or null.</param>
    private static ScanReport ReadScan(JsonElement item, bool usesNumericCursor, out string? barcode)
    {
        if (item.ValueKind != JsonValueKind.Object)
        {
            throw new FormatException("An event must be a JSON object.");
        }

        var type = ReadType(item);
        var answer = ReadAnswer(item, type);
        if (type == TallyEventType.Seen && answer is not (null or ScanAnswer.Ask or ScanAnswer.Admitted))
        {
            // The door's refusal is stored as it is, even without a certificate or against the reader's direction.
            type = TallyEventType.Refused;
        }

        if (answer is null && usesNumericCursor && (type is TallyEventType.Seen or TallyEventType.Exit))
        {
            // Such a client never waits for the API. It has already let the visitor through.
            answer = DoorAnswers.GetAccepting(type);
        }

        var certificate = ReadCertificate(item, type, out barcode);
        var eventId = ReadUuid(item, "event", "event_uuid") ?? throw new FormatException("'event' must be a UUID.");
        var time = ReadTime(item, "timestamp") ?? throw new FormatException("'timestamp' must be a number of seconds.");
        Guid? related = null;
        if (type is TallyEventType.Undo or TallyEventType.Resolve)
        {
            related = ReadUuid(item, "related", "related")
                ?? throw new FormatException("'related' must be the UUID of the event to undo or resolve.");
        }

        return new ScanReport(
            eventId,
            certificate,
            time,
            IsTrue(item, "offline"),
            type,
            related,
            answer,
            ReadZone(item),
            type == TallyEventType.Seen ? ReadOverride(item) : null
        );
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

    private static Guid ReadCertificate(JsonElement item, TallyEventType type, out string? barcode)
    {
        barcode = null;
        if (ReadUuid(item, "certificate", "certificate_uuid") is { } certificate)
        {
            return certificate;
        }

        var hasCertificate = GetOptionalProperty(item, "certificate") is not null;
        if (!hasCertificate && GetOptionalProperty(item, "barcode") is { } value)
        {
            // A door can scan anything. A text that cannot be a barcode is unknown, and must not fail the request.
            barcode = ReadString(value) ?? throw new FormatException("'barcode' must be a string.");
            return Guid.Empty;
        }

        // A refused scan may omit the certificate, because a forged QR code does not identify one.
        if (!hasCertificate && type == TallyEventType.Refused)
        {
            return Guid.Empty;
        }

        var sent = GetOptionalProperty(item, "certificate") ?? GetOptionalProperty(item, "certificate_uuid");
        var hint = QrTextHint.AppliesTo(ReadString(sent)) ? $" {QrTextHint.Message}" : "";
        throw new FormatException($"'certificate' must be a UUID.{hint}");
    }

    /// <summary>Reads what the door said. Only a refused scan always has an answer.</summary>
    private static ScanAnswer? ReadAnswer(JsonElement item, TallyEventType type)
    {
        if (GetOptionalProperty(item, "answer") is not { } value)
        {
            return type == TallyEventType.Refused ? ReadReason(item) : null;
        }

        var answer = WireNames.ReadAnswer(value);
        var isTurnedAway = answer == ScanAnswer.Unconfirmed || answer?.IsRefusal() is true;
        return type switch
        {
            TallyEventType.Seen when isTurnedAway || answer is ScanAnswer.Ask or ScanAnswer.Admitted => answer,
            TallyEventType.Seen => throw new FormatException(
                $"The 'answer' of an entry must be one of: ask, admitted, unconfirmed, {Refusals}."
            ),
            TallyEventType.Exit
                when answer is ScanAnswer.Ask or ScanAnswer.Left or ScanAnswer.Absent or ScanAnswer.Unconfirmed =>
                answer,
            TallyEventType.Exit => throw new FormatException(
                "The 'answer' of an exit must be one of: ask, left, absent, unconfirmed."
            ),
            TallyEventType.Refused when isTurnedAway => answer,
            TallyEventType.Refused => throw new FormatException(
                $"The 'answer' of a refused scan must be one of: unconfirmed, {Refusals}."
            ),
            _ => null,
        };
    }

    /// <summary>Reads <c>reason</c>, which a refused scan may have in place of <c>answer</c>.</summary>
    private static ScanAnswer ReadReason(JsonElement item)
    {
        var reason = GetOptionalProperty(item, "reason") is { } value ? WireNames.ReadAnswer(value) : null;
        return reason is { } refusal && refusal.IsRefusal()
            ? refusal
            : throw new FormatException($"A refused scan needs an 'answer' or a 'reason', one of: {Refusals}.");
    }

    private static string? ReadZone(JsonElement item)
    {
        if (GetOptionalProperty(item, "zone") is not { } value)
        {
            return null;
        }

        // Fast path: most scans are in the main zone, which needs no new string.
        if (value.ValueKind == JsonValueKind.String && value.ValueEquals(Zone.MainId))
        {
            return Zone.MainId;
        }

        var zone = ReadString(value);
        return TextRules.IsSlug(zone)
            ? zone
            : throw new FormatException("'zone' must be 1 to 64 characters from a-z, 0-9, - and _.");
    }

    /// <summary>Reads the refusals that a supervisor waived, without duplicates. Returns null for none.</summary>
    private static ScanAnswer[]? ReadOverride(JsonElement item)
    {
        if (GetOptionalProperty(item, "override") is not { } list)
        {
            return null;
        }

        if (list.ValueKind != JsonValueKind.Array || list.GetArrayLength() > MaxOverrides)
        {
            throw new FormatException($"'override' must be an array of at most {MaxOverrides} refusals.");
        }

        return list.GetArrayLength() == 0 ? null : [.. list.EnumerateArray().Select(ReadOverridableRefusal).Distinct()];
    }

    private static ScanAnswer ReadOverridableRefusal(JsonElement value) =>
        WireNames.ReadAnswer(value) is { } refusal && refusal.CanBeOverridden()
            ? refusal
            : throw new FormatException($"'override' may contain only: {OverridableRefusals}.");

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

    private static Guid? ReadUuid(JsonElement item, string name, string passerelleName)
    {
        var exists = item.TryGetProperty(name, out var value) || item.TryGetProperty(passerelleName, out value);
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
