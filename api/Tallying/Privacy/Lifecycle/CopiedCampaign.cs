namespace Actors.Api.Tallying.Privacy;

/// <summary>The result of copying a campaign.</summary>
/// <param name="Slug">The slug of the copy.</param>
public sealed record CopiedCampaign(string Slug);
