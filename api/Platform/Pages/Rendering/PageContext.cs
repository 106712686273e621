namespace Actors.Api.Pages;

/// <summary>What every <see cref="PublicComponent"/> of a page receives.</summary>
/// <param name="Response">The response, which has not started yet. It is null for a file or a part of a page.</param>
public sealed record PageContext(Language Language, OrganisationProfile Organisation, HttpResponse? Response = null);
