namespace Actors.Api.Permits;

/// <summary>The permits for which to propose a further term.</summary>
/// <param name="Ids">The IDs of up to 1,000 permits.</param>
/// <param name="Ends">
/// The last day of all new terms. Without it, each has its kind's usual length, or else that of the term before it.
/// </param>
/// <param name="IsBackdated">Whether an expired permit continues from its last term, instead of from today.</param>
internal sealed record RenewalPreviewRequest(
    IReadOnlyList<string> Ids,
    DateOnly? Ends = null,
    bool IsBackdated = false
);
