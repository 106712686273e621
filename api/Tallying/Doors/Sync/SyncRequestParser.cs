using System.Buffers;
using System.Diagnostics.CodeAnalysis;
using static Actors.Api.Tallying.Doors.SyncJson;

namespace Actors.Api.Tallying.Doors;

/// <summary>Parses the body of a sync request, accepting Passerelle's property names too.</summary>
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

        var (after, dialect) = ReadCursor(body);
        var scans = ReadScans(body, dialect, out var barcodes);
        var isResent = IsTrue(body, "resent");
        if (isResent && (barcodes is not null || scans.Any(LacksAnswer)))
        {
            throw new FormatException(
                "With 'resent', each scan needs the 'answer' that the door gave, "
                    + "and a 'certificate' instead of a 'barcode'."
            );
        }

        var readerNow = ReadTime(body, "now");
        var pageSize = ReadLimit(body);
        return new SyncRequest(
            scans,
            after,
            dialect.WithProtocol(ReadProtocol(body)),
            readerNow,
            pageSize,
            IsTrue(body, "more"),
            ReadUnsentCount(body),
            Barcodes: barcodes,
            IsResent: isResent,
            Receipt: ReadString(GetOptionalProperty(body, "receipt"))
        );
    }

    private static bool LacksAnswer(ScanReport scan) =>
        scan is { Type: TallyEventType.Seen or TallyEventType.Exit, Answer: null or ScanAnswer.Ask };

    private static SyncRequest ReadSingleScan(JsonElement item)
    {
        var scan = ScanParser.Read(item, Protocol1Dialect.Instance, out var barcode);
        var readerNow = ReadTime(item, "now");
        return new SyncRequest(
            [scan],
            AfterPosition: 0,
            SyncDialect.ForProtocol(ReadProtocol(item)),
            readerNow,
            PageSize: 0,
            IsTrue(item, "more"),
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
        SyncDialect dialect,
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
                var scan = ScanParser.Read(item, dialect, out var barcode);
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

    /// <summary>Reads the cursor, whose form shows whether the client speaks Passerelle's dialect.</summary>
    private static (long After, SyncDialect Dialect) ReadCursor(JsonElement body)
    {
        if (
            !body.TryGetProperty("since", out var since)
            && !body.TryGetProperty("cursor", out since)
            && !body.TryGetProperty("timestamp", out since)
        )
        {
            return (0, Protocol1Dialect.Instance);
        }

        var after = 0L;
        return since.ValueKind switch
        {
            JsonValueKind.Null => (0, Protocol1Dialect.Instance),
            JsonValueKind.Number when Cursors.TryParseSeconds(since.GetRawText(), out after) => (
                after,
                PasserelleDialect.Instance
            ),
            JsonValueKind.String when Cursors.TryParse(since.GetString(), out after) => (
                after,
                Protocol1Dialect.Instance
            ),
            _ => throw new FormatException("'since' must be a cursor from an earlier response or a number of seconds."),
        };
    }
}
