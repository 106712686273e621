using System.Buffers;
using System.Collections.Concurrent;
using System.IO.Pipelines;
using System.Text.Json.Serialization.Metadata;

namespace Actors.Api.Limits;

/// <summary>Buffers and parses request bodies, with a size limit and a timeout.</summary>
public static class RequestBodies
{
    /// <summary>The maximum size of a reader's sync request. It fits 10,000 scan events in verbose JSON.</summary>
    public const int MaxSyncBytes = 8 << 20;

    /// <summary>The maximum size of a request that contains one certificate or reader.</summary>
    public const int MaxEntityBytes = 256 << 10;

    /// <summary>The error message for a body whose connection or HTTP/2 stream was reset by the client.</summary>
    public const string ConnectionResetMessage = "The connection broke before the request body was complete.";

    /// <summary>A longer body is not left in Kestrel's pinned buffers, from which a parser would copy it.</summary>
    private const int MaxPooledBytes = 1 << 20;

    public static readonly LocalizableText WrongCharsetMessage = Translatable(
        "The text is not in UTF-8 or the declared charset. Save it as UTF-8, or specify its charset in Content-Type."
    );

    /// <summary>
    /// The options for reading snake_case JSON. They reject duplicate properties and accept the names declared with
    /// <see cref="AlternativeNamesAttribute"/>.
    /// </summary>
    public static readonly JsonSerializerOptions SnakeCaseOptions = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower,
        MaxDepth = 8,
        AllowDuplicateProperties = false,
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
        TypeInfoResolver = new DefaultJsonTypeInfoResolver { Modifiers = { AddAliases, NullItems.Reject } },
    };

    private static readonly ConcurrentDictionary<
        (JsonSerializerOptions Options, TimeZoneInfo Zone),
        JsonSerializerOptions
    > s_optionsByZone = new();

    /// <summary>
    /// Returns a cached copy of the options that uses the given time zone for times without an offset.
    /// </summary>
    public static JsonSerializerOptions WithTimeZone(this JsonSerializerOptions options, TimeZoneInfo zone) =>
        s_optionsByZone.GetOrAdd((options, zone), static key =>
            new(key.Options)
            {
                TypeInfoResolver = TimeConverter.WithTimeZone(() => key.Zone, key.Options.TypeInfoResolver!),
            }
        );

    /// <summary>
    /// Buffers the whole body and passes it to the callback <paramref name="use"/>. The bytes are valid only until the
    /// callback returns.
    /// </summary>
    /// <exception cref="ProblemException">
    /// The body is too large, times out or exceeds the <see cref="BodyBudget"/>.
    /// </exception>
    public static async Task<T> ReadAsync<T>(HttpContext http, int maxBytes, Func<ReadOnlySequence<byte>, T> use)
    {
        if (http.Request.ContentLength > maxBytes)
        {
            throw CreateTooLargeException(maxBytes);
        }

        http.HoldBodyBytes(http.Request.ContentLength ?? 0);
        var reader = http.Request.BodyReader;
        if (http.Request.ContentLength is { } length && length > MaxPooledBytes)
        {
            return use(new ReadOnlySequence<byte>(await CopyBodyAsync(http, reader, (int)length)));
        }

        ReadResult result;
        try
        {
            result = await BufferBodyAsync(http, reader, maxBytes);
        }
        catch (IOException exception) when (exception is not BadHttpRequestException)
        {
            throw new BadHttpRequestException(ConnectionResetMessage, exception);
        }

        try
        {
            if (result.IsCanceled)
            {
                throw new ProblemException(Problem.RequestTimeout);
            }

            if (result.Buffer.Length > maxBytes)
            {
                throw CreateTooLargeException(maxBytes);
            }

            return use(result.Buffer);
        }
        finally
        {
            reader.AdvanceTo(result.Buffer.End);
        }
    }

    /// <summary>Returns the refusal of a body, which names the limit that it exceeds.</summary>
    public static ProblemException CreateTooLargeException(long maxBytes) =>
        new(Problem.TooLarge, Translatable("The request body is larger than {max} bytes.", maxBytes));

    /// <summary>Returns the charset that the request declares, or null.</summary>
    /// <exception cref="ProblemException">The declared charset is unknown.</exception>
    public static Encoding? GetCharset(HttpContext http) =>
        http.Request.GetTypedHeaders().ContentType?.Charset.Value is { Length: > 0 } name
            ? TextFile.FindCharset(name)
                ?? throw new ProblemException(
                    Problem.UnsupportedType,
                    Translatable("The charset is unknown. Use a charset such as utf-8, utf-16 or windows-1252.")
                )
            : null;

    /// <summary>Returns a JSON body, which is UTF-8 unless the request declares another charset, in UTF-8.</summary>
    public static Stream OpenJson(HttpContext http) =>
        GetCharset(http) is { } charset and not UTF8Encoding
            ? Encoding.CreateTranscodingStream(http.Request.Body, charset, Encoding.UTF8, leaveOpen: true)
            : http.Request.Body;

    /// <summary>Does the same as <see cref="OpenJson"/> for a buffered body, and removes a byte order mark.</summary>
    public static ReadOnlyMemory<byte> ReadJson(HttpContext http, ReadOnlySequence<byte> body)
    {
        var bytes = body.IsSingleSegment ? body.First : body.ToArray();
        return TrimByteOrderMark(
            GetCharset(http) is { } charset and not UTF8Encoding
                ? Encoding.UTF8.GetBytes(charset.GetString(bytes.Span))
                : bytes
        );
    }

    internal static ReadOnlyMemory<byte> TrimByteOrderMark(ReadOnlyMemory<byte> utf8) =>
        utf8.Span.StartsWith(Encoding.UTF8.Preamble) ? utf8[Encoding.UTF8.Preamble.Length..] : utf8;

    /// <summary>Deserializes and validates a snake_case JSON object.</summary>
    /// <param name="timeZone">The time zone for times without an offset. The default is the organisation's.</param>
    /// <exception cref="ProblemException">The body is malformed or fails validation.</exception>
    public static Task<T> BindAsync<T>(HttpContext http, int maxBytes, TimeZoneInfo? timeZone = null)
        where T : class => ReadAsync(http, maxBytes, body =>
        {
            try
            {
                var reader = new Utf8JsonReader(body);
                var options = SnakeCaseOptions.WithTimeZone(timeZone ?? http.GetTimeZone());
                var value = JsonSerializer.Deserialize<T>(ref reader, options)
                    ?? throw new ProblemException(Problem.Invalid, Translatable("The body must be a JSON object."));
                if (reader.Read())
                {
                    throw new JsonException("Unexpected data follows the JSON value.");
                }

                if (GetValidationError(value, http.RequestServices) is { } error)
                {
                    throw new ProblemException(Problem.Invalid, error);
                }

                return value;
            }
            catch (JsonException exception) when (exception.InnerException is not JsonException)
            {
                throw new ProblemException(
                    Problem.Invalid,
                    JsonErrors.Describe(exception) ?? Translatable("The body does not have the expected structure.")
                );
            }
            catch (Exception exception) when (exception is JsonException or InvalidOperationException)
            {
                // A syntax error, or a string with a lone surrogate.
                throw new ProblemException(
                    Problem.Malformed,
                    Translatable("The body is not valid JSON, is nested too deeply, or contains invalid Unicode.")
                );
            }
        });

    /// <summary>Validates an object with data annotations. Returns the first error, or null if it is valid.</summary>
    public static LocalizableText? GetValidationError(object value, IServiceProvider? services = null)
    {
        var errors = new List<ValidationResult>();
        var context = new ValidationContext(value, services, items: null);
        return Validator.TryValidateObject(value, context, errors, validateAllProperties: true)
            ? null
            : ValidationMessages.GetText(errors[0]);
    }

    private static async ValueTask<ReadResult> BufferBodyAsync(HttpContext http, PipeReader reader, int maxBytes)
    {
        // Fast path: most bodies arrive with the headers, so they need no await and no timer.
        if (reader.TryRead(out var result))
        {
            ChargeToBudget(http, reader, result);
            if (ShouldStopReading(result, maxBytes))
            {
                return result;
            }

            reader.AdvanceTo(result.Buffer.Start, result.Buffer.End);
        }

        await using var timeout = StartTimeout(http, reader);
        while (true)
        {
            result = await reader.ReadAsync();
            ChargeToBudget(http, reader, result);
            if (ShouldStopReading(result, maxBytes))
            {
                return result;
            }

            reader.AdvanceTo(result.Buffer.Start, result.Buffer.End);
        }
    }

    private static async Task<ReadOnlyMemory<byte>> CopyBodyAsync(HttpContext http, PipeReader reader, int length)
    {
        var body = GC.AllocateUninitializedArray<byte>(length);
        var received = 0;
        await using var timeout = StartTimeout(http, reader);
        try
        {
            while (true)
            {
                var result = await reader.ReadAsync();
                result.Buffer.CopyTo(body.AsSpan(received));
                received += (int)result.Buffer.Length;
                reader.AdvanceTo(result.Buffer.End);
                if (result.IsCanceled)
                {
                    throw new ProblemException(Problem.RequestTimeout);
                }

                if (result.IsCompleted)
                {
                    return body.AsMemory(0, received);
                }
            }
        }
        catch (IOException exception) when (exception is not BadHttpRequestException)
        {
            throw new BadHttpRequestException(ConnectionResetMessage, exception);
        }
    }

    /// <remarks>
    /// Cancelling ReadAsync with a token would end only that wait, and leave Kestrel's underlying read running. If the
    /// client disconnects, the read ends without a token.
    /// </remarks>
    private static ITimer StartTimeout(HttpContext http, PipeReader reader) =>
        http
            .RequestServices.GetRequiredService<TimeProvider>()
            .CreateTimer(
                static pending => ((PipeReader)pending!).CancelPendingRead(),
                reader,
                BodyTimeouts.GetTimeout(http.Request.ContentLength),
                Timeout.InfiniteTimeSpan
            );

    /// <summary>
    /// Counts the body against the <see cref="BodyBudget"/>. If the budget is exceeded, discards the buffered bytes and
    /// throws.
    /// </summary>
    private static void ChargeToBudget(HttpContext http, PipeReader reader, ReadResult result)
    {
        try
        {
            http.HoldBodyBytes(http.Request.ContentLength ?? result.Buffer.Length);
        }
        catch (ProblemException)
        {
            reader.AdvanceTo(result.Buffer.End);
            throw;
        }
    }

    private static bool ShouldStopReading(ReadResult result, int maxBytes) =>
        result.IsCompleted || result.IsCanceled || result.Buffer.Length > maxBytes;

    private static void AddAliases(JsonTypeInfo type)
    {
        foreach (var property in type.Properties.ToList())
        {
            var named = property.AttributeProvider?.GetCustomAttributes(
                typeof(AlternativeNamesAttribute),
                inherit: true
            ) ?? [];
            foreach (var name in named.Cast<AlternativeNamesAttribute>().SelectMany(attribute => attribute.Names))
            {
                var aliasProperty = type.CreateJsonPropertyInfo(property.PropertyType, name);
                aliasProperty.Set = property.Set;
                aliasProperty.CustomConverter = property.CustomConverter;
                type.Properties.Add(aliasProperty);
            }
        }
    }
}
