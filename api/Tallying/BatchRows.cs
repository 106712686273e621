using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using CsvHelper;
using CsvHelper.Configuration;

namespace Actors.Api.Tallying;

/// <summary>One row of a batch: a certificate to save, or what is wrong with it.</summary>
/// <param name="Line">Its line, or its place in an array, from 1.</param>
/// <param name="Id">The certificate's uuid: the row's own, or a new one.</param>
/// <param name="Command">What to save, when the row is right.</param>
/// <param name="Wrong">What is wrong, when it is not.</param>
/// <param name="Code">What is wrong, for programs.</param>
internal sealed record BatchRow(int Line, Guid Id, SaveCertificate? Command, string? Wrong, string Code = "invalid")
{
    /// <summary>From this row on the body cannot be read; it is the last.</summary>
    public const string Malformed = "malformed";

    /// <summary>The most that is buffered to find the end of a row. Valid rows are far shorter.</summary>
    public const int MaxBytes = 1 << 20;

    public static BatchRow Bad(int line, string wrong, string code = "invalid") =>
        new(line, default, Command: null, wrong, code);

    public static BatchRow Of(int line, Guid id, CertificateBody body, string campaign) =>
        new(line, id, body.ToCommand(campaign), Bodies.WrongOf(body));
}

/// <summary>Reads a batch as a JSON array, without holding all of it, or as JSON objects, one per line.</summary>
internal sealed class JsonRows(string campaign, TimeZoneInfo zone, Charset charset)
{
    private const int MaxLineBytes = 64 << 10;

    private static readonly JsonSerializerOptions s_array = new() { MaxDepth = 8, AllowDuplicateProperties = false };
    private static readonly JsonDocumentOptions s_line = new() { MaxDepth = 8, AllowDuplicateProperties = false };

    public async IAsyncEnumerable<BatchRow> ReadAsync(
        Stream body,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        await using var limited = new RecordLimitStream(body, BatchRow.MaxBytes);
        await using var items = JsonSerializer
            .DeserializeAsyncEnumerable<JsonElement>(limited, s_array, cancellationToken)
            .GetAsyncEnumerator(cancellationToken);
        for (var line = 1; ; line++)
        {
            BatchRow row;
            try
            {
                if (!await items.MoveNextAsync())
                {
                    yield break;
                }

                limited.EndRecord();
                row = ReadLine(
                    new BodyLine(line, JsonMarshal.GetRawUtf8Value(items.Current).ToArray(), IsTooLong: false)
                );
            }
            catch (JsonException)
            {
                row = BatchRow.Bad(line, "Here or soon after the body stops being JSON.", BatchRow.Malformed);
            }
            catch (RecordTooLongException tooLong)
            {
                row = BatchRow.Bad(line, tooLong.Message, BatchRow.Malformed);
            }

            yield return row;
            if (row.Code == BatchRow.Malformed)
            {
                yield break;
            }
        }
    }

    /// <summary>A line that is no object does not spoil the others.</summary>
    public async IAsyncEnumerable<BatchRow> ReadLinesAsync(
        Stream body,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        await foreach (var line in Lines.ReadAsync(body, MaxLineBytes, hold: null, cancellationToken))
        {
            yield return line.IsTooLong
                ? BatchRow.Bad(line.Number, $"The line is longer than {MaxLineBytes} bytes.")
                : ReadLine(line);
        }
    }

    private BatchRow ReadLine(BodyLine line)
    {
        if (!charset.TryToUtf8(line.Text, out var text))
        {
            return BatchRow.Bad(line.Number, Charset.Unreadable);
        }

        try
        {
            using var document = JsonDocument.Parse(text, s_line);
            return Read(document.RootElement, line.Number);
        }
        catch (Exception e) when (e is JsonException or InvalidOperationException)
        {
            return BatchRow.Bad(line.Number, "The line is no JSON object.");
        }
    }

    private BatchRow Read(JsonElement item, int line)
    {
        if (item.ValueKind != JsonValueKind.Object)
        {
            return BatchRow.Bad(line, "No object.");
        }

        try
        {
            var id = Guid.NewGuid();
            return
                item.TryGetProperty("uuid", out var uuid)
                && uuid.ValueKind != JsonValueKind.Null
                && (uuid.ValueKind != JsonValueKind.String || !Uuids.TryParse(uuid.GetString(), out id))
                ? BatchRow.Bad(line, "'uuid' is no uuid.")
                : BatchRow.Of(line, id, item.Deserialize<CertificateBody>(Bodies.Snake.In(zone))!, campaign);
        }
        catch (JsonException wrong)
        {
            return BatchRow.Bad(line, $"It is wrong at {wrong.Path}.");
        }
        catch (InvalidOperationException)
        {
            // a text with half a surrogate pair
            return BatchRow.Bad(line, "A text is no Unicode.");
        }
    }
}

/// <summary>
/// Reads a batch as CSV. The first line names the columns: <c>uuid</c>, <c>validity_start</c>,
/// <c>validity_end</c>, <c>data.x</c> and <c>metadata.x</c>; empty fields are left out.
/// </summary>
internal sealed class CsvRows(string campaign, TimeZoneInfo zone, Charset charset)
{
    private const string DataPrefix = "data.";
    private const string MetadataPrefix = "metadata.";
    private const int MaxFieldLength = 16_384;

    private static readonly string[] s_columns = ["uuid", "validity_start", "validity_end"];
    private static readonly CsvConfiguration s_format = new(CultureInfo.InvariantCulture)
    {
        DetectDelimiter = true,
        DetectDelimiterValues = [",", ";", "\t"],
        MaxFieldSize = MaxFieldLength,
    };

    public async IAsyncEnumerable<BatchRow> ReadAsync(
        Stream body,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        await using var limited = new RecordLimitStream(body, BatchRow.MaxBytes);
        // Latin-1 keeps the bytes as they are; fields are decoded one by one, so that a wrong one spoils its line alone
        using var text = new StreamReader(
            limited,
            Encoding.Latin1,
            detectEncodingFromByteOrderMarks: false,
            leaveOpen: true
        );
        using var csv = new CsvParser(text, s_format, leaveOpen: true);
        string[]? header = null;
        while (true)
        {
            cancellationToken.ThrowIfCancellationRequested();
            var (fields, broken) = await NextAsync(csv);
            limited.EndRecord();
            var isReadable = fields is null || TryDecode(fields);
            if (header is null)
            {
                fields = fields?.Select(ColumnOf).ToArray();
                broken ??= isReadable ? WrongOf(fields) : Charset.Unreadable;
            }

            if (broken is not null)
            {
                yield return BatchRow.Bad(LineOf(csv), broken, BatchRow.Malformed);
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

            yield return isReadable ? Read(header, fields, LineOf(csv)) : BatchRow.Bad(LineOf(csv), Charset.Unreadable);
        }
    }

    private static async ValueTask<(string[]? Fields, string? Broken)> NextAsync(CsvParser csv)
    {
        try
        {
            return (await csv.ReadAsync() ? csv.Record : null, null);
        }
        catch (MaxFieldSizeException)
        {
            return (null, $"From here on the body is no CSV: a field of more than {MaxFieldLength} characters.");
        }
        catch (RecordTooLongException tooLong)
        {
            return (null, tooLong.Message);
        }
        catch (BadDataException)
        {
            return (null, "From here on the body is no CSV: a quote stands where none may.");
        }
    }

    private bool TryDecode(string[] fields)
    {
        for (var i = 0; i < fields.Length; i++)
        {
            if (!charset.TryToUtf8(Encoding.Latin1.GetBytes(fields[i]), out var text))
            {
                return false;
            }

            fields[i] = Encoding.UTF8.GetString(text.Span);
        }

        return true;
    }

    /// <summary>A column's name as we write it: <c>UUID</c>, <c>Validity end</c> and <c>Data.name</c> are ours.</summary>
    private static string ColumnOf(string name) =>
        name.Trim().Split('.', 2) is [var kind, var key]
            ? $"{kind.ToLowerInvariant()}.{key}"
            : Array.Find(s_columns, column => NameKey.AreSame(column, name)) ?? name;

    private static int LineOf(CsvParser csv) =>
        Math.Max(1, csv.RawRow - csv.RawRecord.TrimEnd('\n').Count(c => c == '\n'));

    private static string? WrongOf(string[]? header) =>
        header is null ? "There is no line of column names."
        : header.Distinct(StringComparer.Ordinal).Count() != header.Length ? "A column comes twice."
        : !header.All(name => s_columns.Contains(name) || IsEntry(name, DataPrefix) || IsEntry(name, MetadataPrefix))
            ? "A column is none of uuid, validity_start, validity_end, data.x and metadata.x."
        : null;

    private static bool IsEntry(string column, string prefix) =>
        column.Length > prefix.Length && column.StartsWith(prefix, StringComparison.Ordinal);

    private BatchRow Read(string[] header, string[] fields, int line)
    {
        if (fields.Length != header.Length)
        {
            return BatchRow.Bad(line, $"{fields.Length} fields, but {header.Length} columns.");
        }

        var given = header
            .Zip(fields, (name, value) => new TextPair(name, value))
            .Where(field => field.Value.Length > 0)
            .ToList();
        var (id, start, end) = (Guid.NewGuid(), (DateTimeOffset?)null, (DateTimeOffset?)null);
        var wrong =
            Value("uuid") is { } uuid && !Uuids.TryParse(uuid.Trim(), out id) ? "'uuid' is no uuid."
            : !Times.TryParse(Value("validity_start"), zone, out start) ? "'validity_start' is no ISO 8601 time."
            : !Times.TryParse(Value("validity_end"), zone, out end) ? "'validity_end' is no ISO 8601 time."
            : null;
        var body = new CertificateBody
        {
            Data = Entries(DataPrefix),
            Metadata = Entries(MetadataPrefix),
            ValidityStart = start,
            ValidityEnd = end,
        };
        return wrong is null ? BatchRow.Of(line, id, body, campaign) : BatchRow.Bad(line, wrong);

        string? Value(string column) => given.Find(field => field.Key == column)?.Value;

        ImmutableArray<TextPair> Entries(string prefix) =>
            [
                .. given
                    .Where(field => IsEntry(field.Key, prefix))
                    .Select(field => field with { Key = field.Key[prefix.Length..] }),
            ];
    }
}
