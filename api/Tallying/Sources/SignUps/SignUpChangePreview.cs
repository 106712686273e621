namespace Actors.Api.Tallying.Sources;

/// <summary>What saving sign-up settings would do.</summary>
/// <param name="Places">The places afterwards, including new offers to the waiting list.</param>
/// <param name="Consequences">What changes for the public and for those who have signed up, in words.</param>
/// <param name="Warnings">What would keep people from signing up or from getting in, in words.</param>
public sealed record SignUpChangePreview(
    PlaceCount Places,
    IReadOnlyList<string> Consequences,
    IReadOnlyList<string> Warnings
);
