using System.Buffers;
using System.IO.Compression;

namespace Actors.Api.Tallying.Doors;

/// <summary>
/// Writes the body of one snapshot: the header, and then the tickets and the keys of each page. Every section ends with
/// a form feed. <c>web/src/tallying/snapshot/format.ts</c> reads it.
/// </summary>
internal sealed class SnapshotWriter : IDisposable
{
    private const int FormatVersion = 1;
    private const int UuidLength = 36;

    /// <summary>Level 1 is faster, but uses fixed Huffman codes, which do not compress UUIDs.</summary>
    private const int GzipLevel = 2;

    private readonly SnapshotKey _key;
    private readonly CertificateSecret _secret;
    private readonly SnapshotScans _scans;
    private readonly SnapshotEventWriter _events = new();
    private readonly Dictionary<Guid, TicketLines> _tickets = [];
    private readonly ArrayBufferWriter<byte> _buffer = new();
    private readonly Utf8JsonWriter _json;

    public SnapshotWriter(SnapshotKey key, CertificateSecret secret, SnapshotScans scans)
    {
        _key = key;
        _secret = secret;
        _scans = scans;

        // The default encoder escapes control and non-ASCII characters, which the format relies on.
        _json = new Utf8JsonWriter(_buffer, new JsonWriterOptions { SkipValidation = true });
    }

    /// <summary>Adds a ticket, or replaces its earlier copy.</summary>
    public void Add(ReaderCertificate certificate)
    {
        _buffer.ResetWrittenCount();
        WriteTicketLine(certificate);
        var keysStart = _buffer.WrittenCount;
        WriteKeysLine(certificate);
        _tickets[certificate.Id] = new TicketLines(_buffer.WrittenSpan.ToArray(), keysStart);
    }

    /// <summary>Arranges the tickets in pages and compresses them.</summary>
    public async Task<Snapshot> FinishAsync(SnapshotCursors cursors, CancellationToken cancellationToken)
    {
        var pageCount = SnapshotPages.GetCount(_tickets.Count);
        var pages = _tickets.ToLookup(pair => SnapshotPages.GetNumber(pair.Key, pageCount), pair => pair.Value);
        var options = new ZLibCompressionOptions { CompressionLevel = GzipLevel };
        await using var output = new MemoryStream();
        await using (var gzip = new GZipStream(output, options, leaveOpen: true))
        {
            _buffer.ResetWrittenCount();
            WriteHeader(cursors, pageCount);
            for (var number = 0; number < pageCount; number++)
            {
                WritePage(pages[number]);
                await gzip.WriteAsync(_buffer.WrittenMemory, cancellationToken);
                _buffer.ResetWrittenCount();

                // Let waiting scans use this thread.
                await Task.Yield();
            }
        }

        return new Snapshot(output.ToArray(), cursors, _tickets.Count);
    }

    public void Dispose() => _json.Dispose();

    private void WriteHeader(SnapshotCursors cursors, int pageCount)
    {
        var feedPrefix = ReaderCertificates.GetCursorPrefix(_key.Content.HasNames);
        _json.WriteStartObject();
        _json.WriteNumber("format", FormatVersion);
        _json.WriteString("kind", _key.Content.GetKind(_key.Generation));
        _json.WriteString("logCursor", Cursors.Format(Math.Max(cursors.Log, LogCursors.Start)));
        _json.WriteString("feedCursor", Cursors.Format(cursors.Feed, feedPrefix));
        _json.WriteNumber("pages", pageCount);
        _json.WriteNumber("tickets", _tickets.Count);
        _json.WriteNumber("entryLimit", _key.EntryLimit);
        _json.WriteNumber("spare", SnapshotEvents.Spare);
        _json.WriteIfSet("prunedBefore"u8, cursors.PrunedBefore);
        _events.WriteTables(_json);
        _json.WriteStartArray("conflicts");
        foreach (var certificate in _scans.Conflicts.Where(_tickets.ContainsKey))
        {
            _json.WriteStringValue(certificate);
        }

        _json.WriteEndArray();
        EndJsonObject();
        _buffer.Write("\f"u8);
    }

    private void WritePage(IEnumerable<TicketLines> tickets)
    {
        TicketLines[] page = [.. tickets];
        foreach (var lines in page)
        {
            _buffer.Write<byte>(lines.Bytes.AsSpan(0, lines.KeysStart));
        }

        _buffer.Write("\f"u8);
        foreach (var lines in page)
        {
            _buffer.Write<byte>(lines.Bytes.AsSpan(lines.KeysStart));
        }

        _buffer.Write("\f"u8);
    }

    private void WriteTicketLine(ReaderCertificate certificate)
    {
        certificate.Id.TryFormat(_buffer.GetSpan(UuidLength), out _);
        _buffer.Advance(UuidLength);
        _buffer.Write("\t"u8);
        _json.WriteStartObject();
        ReaderCertificates.WriteSnapshotFields(_json, certificate);
        if (_key.Content.HasNames)
        {
            WritePairs("data"u8, certificate.Data.AsSpan());
            WritePairs("details"u8, certificate.Details);
        }

        if (certificate.Revoked)
        {
            _json.WriteString("replacedBy"u8, _secret.GetReplacementId(certificate.Id));
        }

        if (_scans.ByCertificate.TryGetValue(certificate.Id, out var history))
        {
            var selected = SnapshotEvents.Select(history, _key.EntryLimit, isToppedUp: certificate.ExtraEntries > 0);
            _events.WriteEvents(_json, selected.Events);
            _json.WriteIfSet("truncated"u8, selected.IsTruncated);
        }

        EndJsonObject();
        _buffer.Write("\n"u8);
    }

    private void WritePairs(ReadOnlySpan<byte> name, ReadOnlySpan<TextPair> pairs)
    {
        if (pairs.IsEmpty)
        {
            return;
        }

        _json.WriteStartObject(name);
        foreach (var pair in pairs)
        {
            _json.WriteString(pair.Key, pair.Value);
        }

        _json.WriteEndObject();
    }

    private void WriteKeysLine(ReaderCertificate certificate)
    {
        if (_key.Content.HasNames)
        {
            var pairs = certificate.Details is { } details ? certificate.Data.AddRange(details) : certificate.Data;
            Encoding.UTF8.GetBytes(SearchWords.From(pairs).AsSpan(), _buffer);
        }

        foreach (var hash in _key.Content.GetBarcodes(certificate))
        {
            _buffer.Write("\t!"u8);
            Encoding.UTF8.GetBytes(hash.AsSpan(), _buffer);
        }

        _buffer.Write("\n"u8);
    }

    /// <summary>Ends a top-level object, so that other bytes can be written to the buffer.</summary>
    private void EndJsonObject()
    {
        _json.WriteEndObject();
        _json.Flush();
        _json.Reset();
    }

    /// <summary>A ticket's line in the tickets section, followed by its line in the keys section.</summary>
    private readonly record struct TicketLines(byte[] Bytes, int KeysStart);
}
