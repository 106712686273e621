using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Text.Unicode;

namespace Actors.Api.Tallying.Sources;

/// <summary>Reads a batch of certificates, one at a time, from a JSON array or from newline-delimited JSON.</summary>
internal sealed class JsonBatchReader(TimeZoneInfo zone)
{
    private const int MaxLineBytes = 64 << 10;
    private const int MaxReportedNameLength = 100;

    private static readonly JsonSerializerOptions s_arrayOptions = new()
    {
        MaxDepth = 8,
        AllowDuplicateProperties = false,
    };
    private static readonly JsonDocumentOptions s_lineOptions = new()
    {
        MaxDepth = 8,
        AllowDuplicateProperties = false,
    };

    private static readonly string[] s_knownProperties =
    [
        .. JsonSerializerOptions.Web.GetTypeInfo<BatchCertificate>().Properties.Select(property => property.Name),
    ];

    public async IAsyncEnumerable<BatchRow> ReadArrayAsync(
        Stream body,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        await using var limited = new JsonRowSizeFilter(body);
        await using var items = JsonSerializer
            .DeserializeAsyncEnumerable<JsonElement>(limited, s_arrayOptions, cancellationToken)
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

                row = ParseLine(
                    new BodyLine(line, JsonMarshal.GetRawUtf8Value(items.Current).ToArray(), IsTooLong: false)
                );
            }
            catch (JsonException)
            {
                row = BatchRow.Invalid(
                    line,
                    Translatable("The body is not valid JSON at or shortly after this row."),
                    BatchRow.MalformedErrorCode
                );
            }

            yield return row;
            if (row.ErrorCode == BatchRow.MalformedErrorCode)
            {
                yield break;
            }
        }
    }

    /// <summary>Reads newline-delimited JSON. An invalid line does not affect the other lines.</summary>
    public async IAsyncEnumerable<BatchRow> ReadLinesAsync(
        Stream body,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        await foreach (var line in LineReader.ReadAsync(body, MaxLineBytes, onBufferGrowth: null, cancellationToken))
        {
            yield return line.IsTooLong
                ? BatchRow.Invalid(line.Number, Translatable("The line is longer than {max} bytes.", MaxLineBytes))
                : ParseLine(line);
        }
    }

    private static LocalizableText? GetUnknownPropertyError(JsonElement item)
    {
        var unknown = item.EnumerateObject()
            .Select(property => property.Name)
            .FirstOrDefault(name => !s_knownProperties.Contains(name));
        if (unknown is null)
        {
            return null;
        }

        return Translatable(
            "'{field}' is not a known property. Use: {known}.",
            string.Concat(unknown.EnumerateRunes().Take(MaxReportedNameLength)),
            string.Join(", ", s_knownProperties)
        );
    }

    private BatchRow ParseLine(BodyLine line)
    {
        if (!Utf8.IsValid(line.Text.Span))
        {
            return BatchRow.Invalid(line.Number, RequestBodies.WrongCharsetMessage);
        }

        try
        {
            using var document = JsonDocument.Parse(line.Text, s_lineOptions);
            return ParseRow(document.RootElement, line.Number);
        }
        catch (Exception exception) when (exception is JsonException or InvalidOperationException)
        {
            return BatchRow.Invalid(line.Number, Translatable("The line is not a valid JSON object."));
        }
    }

    private BatchRow ParseRow(JsonElement item, int line)
    {
        if (item.ValueKind == JsonValueKind.String && item.ValueEquals(RowSizeFilter.Placeholder))
        {
            return BatchRow.Invalid(line, BatchRow.TooLongError);
        }

        if (item.ValueKind != JsonValueKind.Object)
        {
            return BatchRow.Invalid(line, Translatable("The row must be a JSON object."));
        }

        try
        {
            if (GetUnknownPropertyError(item) is { } error)
            {
                return BatchRow.Invalid(line, error);
            }

            return BatchRow.From(line, item.Deserialize<BatchCertificate>(JsonSerializerOptions.Web)!, zone);
        }
        catch (JsonException exception)
        {
            return BatchRow.Invalid(line, Translatable("The value at {path} is not valid.", exception.Path));
        }
        catch (InvalidOperationException)
        {
            // System.Text.Json throws this for a string with an unpaired surrogate.
            return BatchRow.Invalid(line, Translatable("A string is not valid Unicode."));
        }
    }
}
