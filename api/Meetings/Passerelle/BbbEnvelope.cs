using System.Net.Mime;
using System.Text.Json.Serialization;
using Microsoft.AspNetCore.Mvc;

namespace Actors.Api.Meetings;

/// <summary>
/// The response format of the <c>/bbb</c> endpoints (docs/reference/meetings.md): <c>{"err":0,"data":…}</c> on
/// success, and <c>{"err":1,"err_class":…,"err_desc":…,"data":null}</c> on failure.
/// </summary>
internal sealed class BbbEnvelope : IErrorFormat
{
    /// <summary>Declares the envelope as the body of a 200 response, which can also be a permanent error.</summary>
    public static ProducesResponseTypeMetadata ResponseMetadata { get; } =
        new(StatusCodes.Status200OK, typeof(BbbEnvelopeBody), [MediaTypeNames.Application.Json]);

    public ErrorSchema Schema => ErrorSchema.Passerelle;

    public static IResult Success(object? data, DateTimeOffset? unavailableSince = null) =>
        SnakeJson.ToResult(
            new BbbEnvelopeBody(Err: 0, ErrClass: null, ErrDesc: null, data)
            {
                UnavailableSince = Times.Format(unavailableSince),
            }
        );

    public ValueTask WriteAsync(HttpContext context, ProblemDetails problem, LocalizableText text)
    {
        var code = problem.Extensions.TryGetValue("code", out var value) ? value as string ?? "error" : "error";

        // The protocol expects err_class in PascalCase, so id_not_unique becomes IdNotUnique.
        var errorClass = string.Concat(
            code.Split('_', StringSplitOptions.RemoveEmptyEntries)
                .Select(word => char.ToUpperInvariant(word[0]) + word[1..])
        );
        var body = new BbbEnvelopeBody(Err: 1, errorClass, problem.Detail ?? problem.Title ?? "", Data: null);
        return new(SnakeJson.WriteAsync(context, body));
    }
}

/// <summary>The body of a <c>/bbb</c> response.</summary>
/// <param name="Err">0 on success, and 1 on failure.</param>
/// <param name="Data">The result, as in the operation's example. Null on failure.</param>
internal sealed record BbbEnvelopeBody(
    int Err,
    [property: JsonPropertyName("err_class"), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        string? ErrClass,
    [property: JsonPropertyName("err_desc"), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        string? ErrDesc,
    object? Data
)
{
    /// <summary>
    /// Only from <c>is-running</c>, and only during an outage: since when no BigBlueButton server has responded for the
    /// meeting. The result is then the last known one.
    /// </summary>
    [JsonPropertyName("unavailable_since"), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? UnavailableSince { get; init; }
}
