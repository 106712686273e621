using System.Buffers;
using System.Text.Json.Nodes;
using System.Text.Unicode;

namespace Actors.Api.Formats;

/// <summary>Reads the request bodies of the routes that Publik calls. See <see cref="TemplateJson"/>.</summary>
public static class TemplateBodies
{
    /// <summary>Normalises, deserialises and validates a snake_case JSON object.</summary>
    /// <param name="timeZone">The time zone for times without an offset. The default is the organisation's.</param>
    /// <exception cref="ProblemException">The body is malformed or fails validation.</exception>
    public static async Task<T> BindAsync<T>(HttpContext http, int maxBytes, TimeZoneInfo? timeZone = null)
        where T : class
    {
        var options = RequestBodies.SnakeCaseOptions.WithTimeZone(timeZone ?? http.GetTimeZone());
        var value = await RequestBodies.ReadAsync(http, maxBytes, body => Deserialize<T>(body, options));
        if (RequestBodies.GetValidationError(value, http.RequestServices) is { } error)
        {
            throw new ProblemException(Problem.Invalid, error);
        }

        return value;
    }

    private static T Deserialize<T>(ReadOnlySequence<byte> body, JsonSerializerOptions options)
        where T : class
    {
        try
        {
            return new TemplateJson(options, Problem.Invalid).Deserialize<T>(Parse(body));
        }
        catch (JsonException exception)
        {
            throw new ProblemException(
                Problem.Invalid,
                JsonErrors.Describe(exception) ?? Translatable("The body does not have the expected structure.")
            );
        }
        catch (ArgumentException)
        {
            throw new ProblemException(Problem.Invalid, Translatable("The body has the same property twice."));
        }
        catch (InvalidOperationException)
        {
            // A string has a lone surrogate, or a value is nested too deeply.
            throw CreateMalformedException();
        }
    }

    private static JsonObject Parse(ReadOnlySequence<byte> body)
    {
        // A workflow action without data sends no body.
        if (body.IsEmpty)
        {
            return [];
        }

        // JsonNode does not check nested strings. It would silently replace their invalid bytes with U+FFFD.
        var bytes = body.ToArray();
        if (!Utf8.IsValid(bytes))
        {
            throw CreateMalformedException();
        }

        try
        {
            return JsonNode.Parse(bytes) switch
            {
                null => new JsonObject(),
                JsonObject members => members,
                _ => throw new ProblemException(Problem.Invalid, Translatable("The body must be a JSON object.")),
            };
        }
        catch (JsonException)
        {
            throw CreateMalformedException();
        }
    }

    private static ProblemException CreateMalformedException() =>
        new(
            Problem.Malformed,
            Translatable("The body is not valid JSON, is nested too deeply, or contains invalid Unicode.")
        );
}
