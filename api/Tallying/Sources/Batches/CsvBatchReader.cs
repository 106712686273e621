using System.IO.Pipelines;
using System.Runtime.CompilerServices;
using CsvHelper;

namespace Actors.Api.Tallying.Sources;

/// <summary>
/// Reads a batch of certificates from CSV. The header names the columns: <c>id</c>, <c>validityStart</c>,
/// <c>validityEnd</c>, <c>type</c>, <c>note</c>, <c>blocked</c>, <c>barcodes</c>, <c>sessionId</c>, <c>sessions</c>,
/// and one <c>data.{key}</c> or <c>metadata.{key}</c> column per field. Empty cells are ignored.
/// </summary>
internal sealed class CsvBatchReader(TimeZoneInfo zone)
{
    private const string DataPrefix = "data.";
    private const string MetadataPrefix = "metadata.";
    private const int MaxFieldLength = 16_384;
    private const int HeaderSampleBytes = 1_024;

    private static readonly string[] s_standardColumns =
    [
        "id",
        "validityStart",
        "validityEnd",
        "type",
        "note",
        "blocked",
        "barcodes",
        "sessionId",
        "sessions",
    ];

    public async IAsyncEnumerable<BatchRow> ReadAsync(
        Stream body,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var limited = PipeReader.Create(new CsvRowSizeFilter(body));
        var format = new CsvReaderOptions
        {
            Separator = await DetectSeparatorAsync(limited, cancellationToken),
            HasHeader = false,
            MalformedData = CsvMalformedDataHandling.Throw,
            TrackLineNumbers = true,
        };
        await using var csv = CsvReader.Create(limited.AsStream(), format);
        string[]? header = null;
        while (true)
        {
            cancellationToken.ThrowIfCancellationRequested();
            var (hasRecord, line, fatalError) = await ReadRecordAsync(csv, cancellationToken);
            var fields = hasRecord ? Enumerable.Range(0, csv.FieldCount).Select(i => csv.GetString(i)).ToArray() : null;
            if (header is null)
            {
                fields = fields?.Select(NormalizeColumn).ToArray();
                fatalError ??= ValidateHeader(fields);
            }

            if (fatalError is not null)
            {
                yield return BatchRow.Invalid(line, fatalError, BatchRow.MalformedErrorCode);
                yield break;
            }

            if (fields is null)
            {
                yield break;
            }

            if (header is null)
            {
                header = fields;
                continue;
            }

            yield return ParseRow(header, fields, line);
        }
    }

    /// <summary>Looks only at the header row, because a value in a single column can contain any separator.</summary>
    private static async Task<char> DetectSeparatorAsync(PipeReader body, CancellationToken cancellationToken)
    {
        var start = (await body.ReadAtLeastAsync(HeaderSampleBytes, cancellationToken)).Buffer;
        var header = Encoding.Latin1.GetString(start).TrimStart('\r', '\n').Split(['\r', '\n'], 2)[0];
        body.AdvanceTo(start.Start);
        using var csv = CsvReader.FromText(header, new() { SeparatorCandidates = ",;\t|" });
        return csv.Separator;
    }

    /// <returns>The line is the one on which the record starts. A quoted field can span several lines.</returns>
    private static async ValueTask<(bool HasRecord, int Line, LocalizableText? Error)> ReadRecordAsync(
        CsvReader csv,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await csv.ReadAsync(cancellationToken) ? (true, (int)csv.LineNumber, null) : (false, 1, null);
        }
        catch (CsvFormatException exception)
        {
            var error = Translatable("The CSV cannot be read from this line on: a quotation mark is misplaced.");
            return (false, (int)exception.LineNumber, error);
        }
    }

    /// <summary>
    /// Normalises a column name. For example, <c>Validity end</c> becomes <c>validityEnd</c>, and <c>Data.name</c>
    /// becomes <c>data.name</c>.
    /// </summary>
    private static string NormalizeColumn(string name) =>
        name.Trim().Split('.', 2) is [var kind, var key]
            ? $"{kind.ToLowerInvariant()}.{key}"
            : Array.Find(s_standardColumns, column => NameKey.AreSame(column, name)) ?? name;

    /// <summary>Returns the error in the header row, or null if it is valid.</summary>
    private static LocalizableText? ValidateHeader(string[]? header)
    {
        if (header is null)
        {
            return Translatable("The header row is missing.");
        }

        if (header.Distinct(StringComparer.Ordinal).Count() != header.Length)
        {
            return Translatable("The header row contains a duplicate column name.");
        }

        if (
            !header.All(name =>
                s_standardColumns.Contains(name)
                || HasKeyAfterPrefix(name, DataPrefix)
                || HasKeyAfterPrefix(name, MetadataPrefix)
            )
        )
        {
            return Translatable(
                "Column names must be {standardColumns}, data.<key> or metadata.<key>.",
                string.Join(", ", s_standardColumns)
            );
        }

        return null;
    }

    private static bool HasKeyAfterPrefix(string column, string prefix) =>
        column.Length > prefix.Length && column.StartsWith(prefix, StringComparison.Ordinal);

    /// <summary>
    /// Parses a cell with one barcode or a JSON array of barcodes. A barcode can contain any separator, and can start
    /// with a bracket.
    /// </summary>
    private static bool TryParseBarcodes(string? cell, out string[]? barcodes)
    {
        barcodes = null;
        if (string.IsNullOrWhiteSpace(cell))
        {
            return true;
        }

        var isArray = cell.TrimStart() is ['[', .. var rest] && rest.TrimStart() is ['"' or ']', ..];
        try
        {
            barcodes = isArray ? JsonSerializer.Deserialize<string[]>(cell) : [cell];
            return true;
        }
        catch (JsonException)
        {
            return false;
        }
    }

    private BatchRow ParseRow(string[] header, string[] fields, int line)
    {
        if (fields is [var only] && only.TrimEnd('\n') == RowSizeFilter.Placeholder)
        {
            return BatchRow.Invalid(line, BatchRow.TooLongError);
        }

        if (Array.Exists(fields, field => field.Length > MaxFieldLength))
        {
            return BatchRow.Invalid(line, Translatable("A value is longer than {max} characters.", MaxFieldLength));
        }

        if (fields.Length != header.Length)
        {
            return BatchRow.Invalid(
                line,
                Translatable(
                    "The number of fields ({fields}) differs from the header row ({columns}).",
                    fields.Length,
                    header.Length
                )
            );
        }

        var given = header
            .Zip(fields, (name, value) => new TextPair(name, value))
            .Where(field => field.Value.Length > 0)
            .ToList();
        var hasId = Uuids.TryParse(Value("id")?.Trim(), out var id);
        if (!hasId && Value("id") is not null)
        {
            return BatchRow.Invalid(line, BatchRow.InvalidIdError);
        }

        bool? blocked = bool.TryParse(Value("blocked"), out var isBlocked) ? isBlocked : null;
        if (blocked is null && Value("blocked") is not null)
        {
            return BatchRow.Invalid(line, Translatable("'blocked' must be true or false."));
        }

        if (!TryParseBarcodes(Value("barcodes"), out var barcodes))
        {
            return BatchRow.Invalid(line, Translatable("'barcodes' must be one barcode or a JSON array of strings."));
        }

        var certificate = new BatchCertificate
        {
            Id = hasId ? id : null,
            Data = Entries(DataPrefix),
            Metadata = Entries(MetadataPrefix),
            ValidityStart = Value("validityStart"),
            ValidityEnd = Value("validityEnd"),
            Type = Value("type")?.Trim(),
            Note = Value("note"),
            Blocked = blocked,
            Barcodes = barcodes,
            SessionId = Value("sessionId")?.Trim(),
            Sessions = Value("sessions")?.Trim(),
        };
        return BatchRow.From(line, certificate, zone);

        string? Value(string column) => given.Find(field => field.Key == column)?.Value;

        Dictionary<string, string?> Entries(string prefix) =>
            given
                .Where(field => HasKeyAfterPrefix(field.Key, prefix))
                .ToDictionary(
                    field => field.Key[prefix.Length..],
                    string? (field) => field.Value,
                    StringComparer.Ordinal
                );
    }
}
