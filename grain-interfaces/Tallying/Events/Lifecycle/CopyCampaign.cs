namespace Actors.Tallying;

/// <summary>The command to create a campaign with the settings of another.</summary>
/// <param name="Source">The slug of the campaign to copy.</param>
/// <param name="StartDate">The copy's first day, or null to keep all dates.</param>
/// <param name="WithReaders">Whether to create a new reader for each one that has not expired.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.copy-campaign")]
public sealed record CopyCampaign(string Source, string Name, DateOnly? StartDate, bool WithReaders);
