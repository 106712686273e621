namespace Actors.Api.Pages;

/// <summary>A list of links that a module adds to the public start page. An empty list is left out.</summary>
public interface IStartPageSection
{
    ProductModule Product { get; }

    LocalizableText Heading { get; }

    Task<IReadOnlyList<StartPageLink>> ListAsync(Language language, CancellationToken cancellationToken);
}

/// <summary>A card on the public start page. Its texts are plain.</summary>
public sealed record StartPageLink(string Path, string Title, string Detail);
