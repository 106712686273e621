using Microsoft.AspNetCore.Components;

namespace Actors.Api.Pages;

/// <summary>The base class of the components that <see cref="PageRenderer"/> renders.</summary>
/// <remarks>They are rendered once, from their parameters. They cannot inject services or handle events.</remarks>
public abstract class PublicComponent : ComponentBase
{
    [CascadingParameter]
    protected PageContext Page { get; set; } = null!;

    protected Language Language => Page.Language;

    protected OrganisationProfile Organisation => Page.Organisation;

    protected string L(string english, params object?[] values) => Language.L(english, values);
}
