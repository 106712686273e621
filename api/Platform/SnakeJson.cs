using System.Text.Encodings.Web;

namespace Actors.Api;

/// <summary>
/// Writes JSON responses for the foreign protocols: snake_case names, minimal escaping and a Content-Length header.
/// </summary>
public static class SnakeJson
{
    public static readonly JsonSerializerOptions Options = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower,
        // Allow more than the default of 64 levels, because a response can wrap request JSON that is already 64 deep.
        MaxDepth = 128,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    public static IResult ToResult(object value, int status = StatusCodes.Status200OK) =>
        new SnakeJsonResult(value, status);

    public static byte[] Serialize(object value) => JsonSerializer.SerializeToUtf8Bytes(value, Options);

    public static async Task WriteAsync(HttpContext context, object value)
    {
        var body = Serialize(value);
        context.Response.ContentType = "application/json";
        context.Response.ContentLength = body.Length;
        await context.Response.BodyWriter.WriteAsync(body, context.RequestAborted);
    }

    private sealed class SnakeJsonResult(object value, int status) : IResult
    {
        public Task ExecuteAsync(HttpContext httpContext)
        {
            httpContext.Response.StatusCode = status;
            return WriteAsync(httpContext, value);
        }
    }
}
