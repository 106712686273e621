using Microsoft.AspNetCore.Mvc;

namespace Actors.Api.Problems;

/// <summary>
/// The untranslated texts of an error response. <see cref="ProblemDetails"/> holds only strings, so they travel to
/// <see cref="ProblemWriter"/> as an extension member, which it removes.
/// </summary>
internal sealed record ProblemTexts(LocalizableText Title, LocalizableText? Detail)
{
    private const string MemberName = "untranslatedTexts";

    /// <summary>Removes the texts from a response body, and returns them. Returns null if it has none.</summary>
    public static ProblemTexts? DetachFrom(ProblemDetails problem) =>
        problem.Extensions.Remove(MemberName, out var texts) ? texts as ProblemTexts : null;

    public void AttachTo(ProblemDetails problem) => problem.Extensions[MemberName] = this;
}
