namespace Actors.Api.Pages;

/// <summary>A card of the public start page that is hidden until staff have set up its service.</summary>
public interface IStartPageCard
{
    /// <summary>The module, whose name is the card's <c>data-service</c> in web/index.html.</summary>
    ProductModule Product { get; }

    Task<bool> IsSetUpAsync(CancellationToken cancellationToken);
}
