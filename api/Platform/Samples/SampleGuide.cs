namespace Actors.Api.Samples;

/// <summary>How to try the sample of one module.</summary>
/// <param name="Module">The module's name.</param>
/// <param name="RemovalWarning">What users have added to the sample and would lose with it, or null.</param>
/// <param name="Slug">The slug of the sample event, or of the simulated BigBlueButton server. Otherwise null.</param>
public sealed record SampleGuide(
    string Module,
    string Text,
    IReadOnlyList<SampleLink> Links,
    string? RemovalWarning = null,
    string? Slug = null
);

/// <summary>A page of a sample. Its URL may contain a credential.</summary>
/// <param name="Id">The link's name in every language, such as <c>terminal</c>.</param>
public sealed record SampleLink(string Id, string Label, string Url);
