using System.Net.Mime;
using Microsoft.AspNetCore.Mvc;

namespace Actors.Api.Problems;

/// <summary>
/// The response envelope of the endpoints that follow the format of the
/// Passerelle integration platform: <c>{"err":0,"data":…}</c> on success and
/// <c>{"err":1,"err_class","err_desc","data":null}</c> on failure. The description is always in English.
/// </summary>
public sealed class Envelope : IErrorFormat
{
    public static readonly Envelope Instance = new();

    private Envelope() { }

    public ErrorSchema Schema => ErrorSchema.Passerelle;

    public ValueTask WriteAsync(HttpContext context, ProblemDetails problem, LocalizableText text)
    {
        var code = problem.Extensions.TryGetValue("code", out var value) && value is string name ? name : "error";
        var body = new
        {
            Err = 1,
            ErrClass = code,
            ErrDesc = problem.Detail ?? problem.Title,
            Data = (object?)null,
        };
        return WriteAsync(context, json => JsonSerializer.Serialize(json, body, SnakeJson.Options));
    }

    /// <summary>Creates a success response.</summary>
    /// <param name="data">The value of the <c>data</c> property.</param>
    /// <param name="options">The serialiser options. The default uses camel case.</param>
    public static IResult Success(object data, JsonSerializerOptions? options = null) =>
        UnwrappedJson(new { Err = 0, Data = data }, options);

    /// <summary>
    /// Creates a success response. The callback writes the properties of <c>data</c> directly, which is faster than the
    /// serialiser. This matters for the sync endpoint, which handles thousands of requests per second.
    /// </summary>
    public static IResult WriteSuccess(Action<Utf8JsonWriter> members) =>
        new JsonWriterResult(json =>
        {
            json.WriteStartObject();
            json.WriteNumber("err", 0);
            json.WriteStartObject("data");
            members(json);
            json.WriteEndObject();
            json.WriteEndObject();
        });

    /// <summary>Creates a JSON response without the envelope.</summary>
    public static IResult UnwrappedJson(object value, JsonSerializerOptions? options = null) =>
        new JsonWriterResult(json => JsonSerializer.Serialize(json, value, options ?? JsonSerializerOptions.Web));

    private static async ValueTask WriteAsync(HttpContext context, Action<Utf8JsonWriter> write)
    {
        context.Response.ContentType = MediaTypeNames.Application.Json;
        using var buffer = JsonBuffer.Rent();
        write(buffer.Json);
        var body = buffer.FlushAndGetBytes();
        // Set Content-Length to avoid chunked encoding, which is slow compared with building these responses.
        context.Response.ContentLength = body.Length;
        await context.Response.BodyWriter.WriteAsync(body, context.RequestAborted);
    }

    private sealed class JsonWriterResult(Action<Utf8JsonWriter> write) : IResult
    {
        public Task ExecuteAsync(HttpContext httpContext) => Envelope.WriteAsync(httpContext, write).AsTask();
    }
}
