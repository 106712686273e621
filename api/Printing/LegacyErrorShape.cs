using Microsoft.AspNetCore.Mvc;

namespace Actors.Api.Printing;

/// <summary>Writes errors in the legacy API's format: <c>{"status":"Error","message":…,"ru":…}</c>.</summary>
/// <remarks><c>message</c> is always English and <c>ru</c> always Russian, whatever the request's language.</remarks>
internal sealed class LegacyErrorShape : IErrorFormat
{
    public static readonly LegacyErrorShape Shape = new();

    private const string RussianSourceExtension = "russianSource";

    /// <summary>Sets a text that is translated for the <c>ru</c> field in place of the error's detail.</summary>
    public static void SetRussianSource(ProblemDetails problem, LocalizableText text) =>
        problem.Extensions[RussianSourceExtension] = new RussianSource(text);

    public async ValueTask WriteAsync(HttpContext context, ProblemDetails problem, LocalizableText text)
    {
        if (problem.Extensions.TryGetValue(PrintBodies.ErrorsExtension, out var faults))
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
    /// Returns the Russian translation of the error's detail, or else of its title, or else of the generic server
    /// error.
    /// </summary>
    private static string GetRussianMessage(ProblemDetails problem, LocalizableText text)
    {
        var russian = Languages.Find("ru") ?? Language.English;
        problem.Extensions.TryGetValue(RussianSourceExtension, out var source);
        LocalizableText?[] candidates = [(source as RussianSource)?.Text, text, FindTitle(problem)];
        return russian.Translate(Array.Find(candidates, IsTranslated) ?? Problem.Internal.Title);

        // A catalog returns the English text if it has no translation.
        bool IsTranslated(LocalizableText? candidate) =>
            candidate is not null && russian.Translate(candidate) != candidate.ToString();
    }

    /// <summary>Returns the title of a print problem or a shared problem, or null for any other problem.</summary>
    private static LocalizableText? FindTitle(ProblemDetails problem)
    {
        if (!problem.Extensions.TryGetValue("code", out var value) || value is not string code)
        {
            return null;
        }

        // FromStatus returns one problem per status, so the others that share a status are listed separately.
        Problem[] shared =
        [
            Problem.FromStatus(problem.Status ?? StatusCodes.Status500InternalServerError),
            Problem.Invalid,
            Problem.MissingScope,
        ];
        return (PrintProblems.Find(code) ?? Array.Find(shared, candidate => candidate.Code == code))?.Title;
    }

    /// <summary>Wraps a text, because <see cref="ProblemWriter"/> would turn a bare one into English.</summary>
    private sealed record RussianSource(LocalizableText Text);
}
