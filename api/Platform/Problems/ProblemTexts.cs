using Microsoft.AspNetCore.Mvc;

namespace Actors.Api.Problems;

/// <summary>
/// The title and detail of an error response, before translation. <see cref="ProblemDetails"/> holds only strings, so
/// they are attached to it as an extension member. <see cref="ProblemWriter"/> removes and translates them.
/// </summary>
internal sealed record ProblemTexts(LocalizableText Title, LocalizableText? Detail, bool IsRefusal)
{
    private const string MemberName = "untranslatedTexts";

    /// <summary>Removes the texts from a response body, and returns them. Returns null if it has none.</summary>
    public static ProblemTexts? DetachFrom(ProblemDetails problem) =>
        problem.Extensions.Remove(MemberName, out var texts) ? texts as ProblemTexts : null;

    public void AttachTo(ProblemDetails problem) => problem.Extensions[MemberName] = this;
}
