using Actors.Api.Pages;
using Actors.Organisations;

namespace Actors.Platform.Tests.Pages;

public sealed class PageTemplateTests
{
    private static readonly ProductModule[] s_modules = [new("events"), new("printing")];

    private static readonly OrganisationProfile s_town = new()
    {
        Name = "<Town> \"{{phone}}\"",
        Phone = "+33 (0)4 65 71 01 00",
        DisabledModules = [new("printing")],
    };

    [Theory]
    [InlineData("{{name}}", "&lt;Town&gt; &quot;{{phone}}&quot;")]
    [InlineData("{{#phone}}\n{{phoneLink}}{{/phone}}", "\ntel:&#x2B;33465710100")]
    [InlineData("{{#address}}set{{/address}}{{^address}}unset{{/address}}", "unset")]
    [InlineData("{{#printing}}print{{/printing}}{{#events}}scan{{/events}}", "scan")]
    [InlineData("{{#events}}a{{#address}}b{{/address}}c{{/events}}", "ac")]
    [InlineData("{{#permits}}on{{/permits}}{{^permits}}absent{{/permits}}", "absent")]
    public async Task Render_Placeholder_IsFilledFromTheProfile(string source, string expected) =>
        Assert.Equal(expected, await new PageTemplate(s_town, s_modules).RenderAsync(source));

    [Fact]
    public void BrandVersion_AfterAVisibleChange_Differs()
    {
        OrganisationProfile[] profiles =
        [
            s_town,
            s_town with
            {
                Name = "City",
            },
            s_town with
            {
                Colour = "#c8102e",
            },
            s_town with
            {
                LogoVersion = "2",
            },
            s_town with
            {
                DisabledModules = [],
            },
        ];

        Assert.Distinct(
            profiles.Select(profile => new PageTemplate(profile, s_modules).BrandVersion),
            StringComparer.Ordinal
        );
    }
}
