using System.Buffers;
using System.Collections.Concurrent;
using System.IO.Pipelines;
using System.Runtime.CompilerServices;
using System.Text.Json.Serialization.Metadata;

namespace Actors.Api.Limits;

/// <summary>Reads whole bodies within a size and a time.</summary>
internal static class Bodies
{
    /// <summary>A synchronisation's body at most: 10,000 events in a careless writing.</summary>
    public const int MaxSyncBytes = 8 << 20;

    /// <summary>The body of one certificate or reader at most.</summary>
    public const int MaxEntityBytes = 256 << 10;

    /// <summary>Members in snake case, each once, and by the other names that they have (<see cref="AlsoNamedAttribute"/>).</summary>
    public static readonly JsonSerializerOptions Snake = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower,
        MaxDepth = 8,
        AllowDuplicateProperties = false,
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
        TypeInfoResolver = new DefaultJsonTypeInfoResolver { Modifiers = { AddOtherNames } },
    };

    private static readonly ConcurrentDictionary<
        (JsonSerializerOptions Options, TimeZoneInfo Zone),
        JsonSerializerOptions
    > s_zoned = new();

    /// <summary>The same options, by which a time without an offset is of this zone.</summary>
    public static JsonSerializerOptions In(this JsonSerializerOptions options, TimeZoneInfo zone) =>
        s_zoned.GetOrAdd((options, zone), static key =>
            new(key.Options) { TypeInfoResolver = TimeConverter.In(key.Zone, key.Options.TypeInfoResolver!) }
        );

    /// <summary>Reads a body and hands it over; the bytes are gone once <paramref name="use"/> returns.</summary>
    /// <exception cref="ProblemException">It is too large, does not end, or does not fit the <see cref="BodyBudget"/>.</exception>
    public static async Task<T> ReadAsync<T>(HttpContext http, int maxBytes, Func<ReadOnlySequence<byte>, T> use)
    {
        if (http.Request.ContentLength > maxBytes)
        {
            throw new ProblemException(Problem.TooLarge);
        }

        http.HoldBodyBytes(http.Request.ContentLength ?? 0);
        var reader = http.Request.BodyReader;
        var result = await FillAsync(http, reader, maxBytes);
        try
        {
            return result.IsCanceled ? throw new ProblemException(Problem.RequestTimeout)
                : result.Buffer.Length > maxBytes ? throw new ProblemException(Problem.TooLarge)
                : use(result.Buffer);
        }
        finally
        {
            reader.AdvanceTo(result.Buffer.End);
        }
    }

    /// <summary>The charset that a request declares, or that is to be recognised.</summary>
    /// <exception cref="ProblemException">Its name is unknown.</exception>
    public static Charset CharsetOf(HttpContext http) =>
        Charset.Named(http.Request.GetTypedHeaders().ContentType?.Charset.Value)
        ?? throw new ProblemException(
            Problem.UnsupportedType,
            "The charset is unknown; known are utf-8, utf-16, windows-1252 and their like."
        );

    /// <summary>Reads a JSON object, whose members are in snake case, and has it check itself.</summary>
    /// <exception cref="ProblemException">It cannot be read, or has values that are not allowed.</exception>
    public static Task<T> BindAsync<T>(HttpContext http, int maxBytes)
        where T : class => ReadAsync(http, maxBytes, body =>
        {
            try
            {
                var reader = new Utf8JsonReader(body);
                var value = JsonSerializer.Deserialize<T>(ref reader, Snake.In(http.Zone()))
                    ?? throw new ProblemException(Problem.Invalid, "The body is no object.");
                if (reader.Read())
                {
                    throw new JsonException("Something comes after it.");
                }

                return WrongOf(value, http.RequestServices) is { } wrong
                    ? throw new ProblemException(Problem.Invalid, wrong)
                    : value;
            }
            catch (JsonException failure) when (failure.InnerException is not JsonException)
            {
                throw new ProblemException(
                    Problem.Invalid,
                    JsonFaults.Of(failure) ?? "The body is not what it should be."
                );
            }
            catch (Exception failure) when (failure is JsonException or InvalidOperationException)
            {
                // no JSON, or a text with half a surrogate pair
                throw new ProblemException(
                    Problem.Malformed,
                    "The body is no JSON, too deep, or has a text that is no Unicode."
                );
            }
        });

    /// <summary>What is wrong with the values of an object, by its attributes and its own check; null when nothing is.</summary>
    public static string? WrongOf(object value, IServiceProvider? services = null)
    {
        var wrong = new List<ValidationResult>();
        var context = new ValidationContext(value, services, items: null);
        return Validator.TryValidateObject(value, context, wrong, validateAllProperties: true)
            ? null
            : wrong[0].ErrorMessage;
    }

    private static async ValueTask<ReadResult> FillAsync(HttpContext http, PipeReader reader, int maxBytes)
    {
        // most bodies are there with their headers: they need neither a wait nor a clock
        if (reader.TryRead(out var result))
        {
            Charge(http, reader, result);
            if (IsEnough(result, maxBytes))
            {
                return result;
            }

            reader.AdvanceTo(result.Buffer.Start, result.Buffer.End);
        }

        using var timeout = new CancellationTokenSource(
            BodyTimes.Of(http.Request.ContentLength),
            http.RequestServices.GetRequiredService<TimeProvider>()
        );
        // a cancelled token would leave the server's own read under way; a client that goes away ends it by itself
        await using var cut = timeout.Token.UnsafeRegister(
            static pending => ((PipeReader)pending!).CancelPendingRead(),
            reader
        );
        while (true)
        {
            result = await reader.ReadAsync();
            Charge(http, reader, result);
            if (IsEnough(result, maxBytes))
            {
                return result;
            }

            reader.AdvanceTo(result.Buffer.Start, result.Buffer.End);
        }
    }

    /// <summary>Charges a body without a declared length as it arrives. A refused body is released at once.</summary>
    private static void Charge(HttpContext http, PipeReader reader, ReadResult result)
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

    private static bool IsEnough(ReadResult result, int maxBytes) =>
        result.IsCompleted || result.IsCanceled || result.Buffer.Length > maxBytes;

    private static void AddOtherNames(JsonTypeInfo type)
    {
        foreach (var property in type.Properties.ToList())
        {
            var named = property.AttributeProvider?.GetCustomAttributes(typeof(AlsoNamedAttribute), inherit: true)
                ?? [];
            foreach (var name in named.Cast<AlsoNamedAttribute>().SelectMany(attribute => attribute.Names))
            {
                var other = type.CreateJsonPropertyInfo(property.PropertyType, name);
                (other.Set, other.CustomConverter) = (property.Set, property.CustomConverter);
                type.Properties.Add(other);
            }
        }
    }
}

/// <summary>Reads a body line by line; a line that is too long is told, not kept.</summary>
internal static class Lines
{
    private const int ChunkBytes = 64 << 10;

    /// <param name="hold">Called with the size of the line buffer before it grows.</param>
    /// <returns>The lines that are not blank; the text of each is good until the next is asked for.</returns>
    public static async IAsyncEnumerable<BodyLine> ReadAsync(
        Stream body,
        int maxBytes,
        Action<long>? hold,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var (line, isTooLong) = (1, false);
        var text = new ArrayBufferWriter<byte>();
        var longest = 0;
        var chunk = new byte[ChunkBytes];
        while (await body.ReadAsync(chunk, cancellationToken) is > 0 and var count)
        {
            for (var rest = chunk.AsMemory(0, count); !rest.IsEmpty; )
            {
                var end = rest.Span.IndexOf((byte)'\n');
                var part = end < 0 ? rest : rest[..end];
                isTooLong |= text.WrittenCount + part.Length > maxBytes;
                if (!isTooLong)
                {
                    longest = Math.Max(longest, text.WrittenCount + part.Length);
                    hold?.Invoke(longest);
                    text.Write(part.Span);
                }

                if (end < 0)
                {
                    break;
                }

                if (isTooLong || !IsBlank(text.WrittenSpan))
                {
                    yield return new BodyLine(line, isTooLong ? default : text.WrittenMemory, isTooLong);
                }

                text.ResetWrittenCount();
                (line, isTooLong, rest) = (line + 1, false, rest[(end + 1)..]);
            }
        }

        if (isTooLong || !IsBlank(text.WrittenSpan))
        {
            yield return new BodyLine(line, isTooLong ? default : text.WrittenMemory, isTooLong);
        }
    }

    private static bool IsBlank(ReadOnlySpan<byte> text) => !text.ContainsAnyExcept(" \t\r"u8);
}

/// <summary>A line.</summary>
/// <param name="Text">Its bytes; none when it is too long.</param>
internal readonly record struct BodyLine(int Number, ReadOnlyMemory<byte> Text, bool IsTooLong);
