using Microsoft.AspNetCore.Mvc;
using Microsoft.OpenApi;

namespace Actors.Api.Printing;

/// <summary>Writes errors in print-api's format: <c>{"status":"Error","message":…,"ru":…}</c>.</summary>
/// <remarks><c>message</c> is always English and <c>ru</c> always Russian, whatever the request's language.</remarks>
internal sealed class PrintApiErrorFormat : IErrorFormat
{
    public static readonly PrintApiErrorFormat Instance = new();

    private const string RussianSourceExtension = "russianSource";

    public ErrorSchema Schema { get; } =
        new(
            "PrintRefusal",
            "A printing error, with messages in English and Russian.",
            ("status", JsonSchemaType.String),
            ("message", JsonSchemaType.String),
            ("ru", JsonSchemaType.String)
        );

    /// <summary>
    /// Sets the text to translate for the <c>ru</c> field. By default, the error's detail is translated.
    /// </summary>
    public static void SetRussianSource(ProblemDetails problem, LocalizableText text) =>
        problem.Extensions[RussianSourceExtension] = new RussianSource(text);

    public async ValueTask WriteAsync(HttpContext context, ProblemDetails problem, LocalizableText text)
    {
        if (problem.Extensions.TryGetValue(PrintApiRequestBodies.ErrorsExtension, out var faults))
        {
            await SnakeJson.WriteAsync(context, new { Detail = faults });
            return;
        }

        await SnakeJson.WriteAsync(
            context,
            new
            {
                Status = "Error",
                Message = problem.Detail ?? problem.Title,
                Ru = GetRussianMessage(problem, text),
            }
        );
    }

    /// <summary>
    /// Returns the error's message in Russian. If the detail has no translation, uses the title. If the title has none
    /// either, uses the generic server error.
    /// </summary>
    private static string GetRussianMessage(ProblemDetails problem, LocalizableText text)
    {
        var russian = Languages.Find("ru") ?? Language.English;
        problem.Extensions.TryGetValue(RussianSourceExtension, out var source);
        var title = FindTitle(problem);

        // Clients know these two errors by their Russian titles, without the PIN or the number of files.
        var omitsDetail = title == PrintProblems.UnknownPin.Title || title == PrintProblems.FilesNotFound.Title;
        LocalizableText?[] candidates = [(source as RussianSource)?.Text, omitsDetail ? null : text, title];
        return russian.TranslatePlain(Array.Find(candidates, IsTranslated) ?? Problem.Internal.Title);

        // A text without a translation comes back unchanged, in English.
        bool IsTranslated(LocalizableText? candidate) =>
            candidate is not null && russian.TranslatePlain(candidate) != candidate.ToString();
    }

    /// <summary>
    /// Returns the translatable title for the error's code, or null if the code is neither a printing error nor a
    /// general API error.
    /// </summary>
    private static LocalizableText? FindTitle(ProblemDetails problem)
    {
        if (!problem.Extensions.TryGetValue("code", out var value) || value is not string code)
        {
            return null;
        }

        // FromStatus returns only one problem per HTTP status. Invalid and MissingScope share their status with other
        // problems, so list them explicitly.
        Problem[] shared =
        [
            Problem.FromStatus(problem.Status ?? StatusCodes.Status500InternalServerError),
            Problem.Invalid,
            Problem.MissingScope,
        ];
        return (PrintProblems.Find(code) ?? Array.Find(shared, candidate => candidate.Code == code))?.Title;
    }

    /// <summary>
    /// Hides a text from <see cref="ProblemWriter"/>, which would otherwise convert it to an English string.
    /// </summary>
    private sealed record RussianSource(LocalizableText Text);
}
