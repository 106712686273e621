using Microsoft.AspNetCore.Mvc;

namespace Actors.Api.Meetings;

/// <summary>
/// The response format of the <c>/bbb</c> endpoints (protocols/meetings.md): <c>{"err":0,"data":…}</c> on success, and
/// <c>{"err":1,"err_class":…,"err_desc":…,"data":null}</c> on failure.
/// </summary>
internal sealed class BbbEnvelope : IErrorFormat
{
    public ErrorSchema Schema => ErrorSchema.Passerelle;

    public static IResult Success(object? data) => SnakeJson.ToResult(new { Err = 0, Data = data });

    public ValueTask WriteAsync(HttpContext context, ProblemDetails problem, LocalizableText text)
    {
        var code = problem.Extensions.TryGetValue("code", out var value) ? value as string ?? "error" : "error";

        // The protocol expects err_class in PascalCase, so id_not_unique becomes IdNotUnique.
        var errorClass = string.Concat(
            code.Split('_', StringSplitOptions.RemoveEmptyEntries)
                .Select(word => char.ToUpperInvariant(word[0]) + word[1..])
        );
        return new(
            SnakeJson.WriteAsync(
                context,
                new
                {
                    Err = 1,
                    ErrClass = errorClass,
                    ErrDesc = problem.Detail ?? problem.Title ?? "",
                    Data = (object?)null,
                }
            )
        );
    }
}
