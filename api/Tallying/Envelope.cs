using System.Buffers;
using System.Net.Mime;
using Microsoft.AspNetCore.Mvc;

namespace Actors.Api.Tallying;

/// <summary>The body of the seed's own routes: <c>{"err":0,"data":…}</c>, and <c>{"err":1,"err_class","err_desc","data":null}</c>.</summary>
internal sealed class Envelope : IErrorShape
{
    public static readonly Envelope Shape = new();

    private Envelope() { }

    public ValueTask WriteAsync(HttpContext context, ProblemDetails problem)
    {
        var code = problem.Extensions.TryGetValue("code", out var value) && value is string text ? text : "error";
        return WriteAsync(context, json => JsonSerializer.Serialize(
                json,
                new
                {
                    Err = 1,
                    ErrClass = code,
                    ErrDesc = problem.Detail ?? problem.Title,
                    Data = (object?)null,
                },
                SnakeJson.Options
            ));
    }

    /// <summary>An answer with this data.</summary>
    /// <param name="data">Its members.</param>
    /// <param name="options">How they are named: in camel case where nothing else is said.</param>
    public static IResult Of(object data, JsonSerializerOptions? options = null) =>
        Plain(new { Err = 0, Data = data }, options);

    /// <summary>The same for the synchronisation, whose answers are written by hand: it is asked thousands of times a second.</summary>
    public static IResult OfMembers(Action<Utf8JsonWriter> members) =>
        new Answer(json =>
        {
            json.WriteStartObject();
            json.WriteNumber("err", 0);
            json.WriteStartObject("data");
            members(json);
            json.WriteEndObject();
            json.WriteEndObject();
        });

    /// <summary>An answer without envelope.</summary>
    public static IResult Plain(
        object value,
        JsonSerializerOptions? options = null,
        string contentType = MediaTypeNames.Application.Json
    ) => new Answer(json => JsonSerializer.Serialize(json, value, options ?? JsonSerializerOptions.Web), contentType);

    private static async ValueTask WriteAsync(
        HttpContext context,
        Action<Utf8JsonWriter> write,
        string contentType = MediaTypeNames.Application.Json
    )
    {
        context.Response.ContentType = contentType;
        using var answer = JsonBuffer.Rent();
        write(answer.Json);
        var body = answer.Complete();
        // whole and with its length: chunks would cost more than the answer
        context.Response.ContentLength = body.Length;
        await context.Response.BodyWriter.WriteAsync(body, context.RequestAborted);
    }

    private sealed class Answer(Action<Utf8JsonWriter> write, string contentType = MediaTypeNames.Application.Json)
        : IResult
    {
        public Task ExecuteAsync(HttpContext httpContext) =>
            Envelope.WriteAsync(httpContext, write, contentType).AsTask();
    }
}

/// <summary>Bytes and a writer for one answer, used again for the next one on the same thread.</summary>
internal sealed class JsonBuffer : IDisposable
{
    private const int MaxKeptBytes = 64 << 10;

    [ThreadStatic]
    private static JsonBuffer? s_free;

    private readonly ArrayBufferWriter<byte> _bytes = new(1 << 10);

    private JsonBuffer() => Json = new Utf8JsonWriter(_bytes);

    public Utf8JsonWriter Json { get; }

    /// <summary>What was written, valid until this is disposed of.</summary>
    public ReadOnlyMemory<byte> Complete()
    {
        Json.Flush();
        return _bytes.WrittenMemory;
    }

    public static JsonBuffer Rent()
    {
        var free = s_free;
        s_free = null;
        return free ?? new JsonBuffer();
    }

    /// <summary>A large one is not kept: one long list must not hold memory for ever.</summary>
    public void Dispose()
    {
        if (_bytes.Capacity > MaxKeptBytes)
        {
            Json.Dispose();
            return;
        }

        _bytes.ResetWrittenCount();
        Json.Reset();
        s_free = this;
    }
}
