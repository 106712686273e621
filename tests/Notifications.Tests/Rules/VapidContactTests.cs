using Actors.Organisations;

namespace Actors.Notifications.Tests.Rules;

public sealed class VapidContactTests
{
    [Theory]
    [InlineData("mailto:it@example.org", "hall@example.org", null, "mailto:it@example.org")]
    [InlineData(null, "hall@example.org", "https://example.org", "mailto:hall@example.org")]
    [InlineData(null, "hall@town.local", "https://example.org", "https://example.org/")]
    [InlineData(null, null, "https://localhost", VapidSubject.Placeholder)]
    public void GetSubject_PrefersTheSetting_ThenAPublicAddress(
        string? setting,
        string? email,
        string? url,
        string expected
    )
    {
        var organisation = OrganisationProvider.Fixed(new() { ContactEmail = email, PublicUrl = url });

        var contact = new VapidContact(Options.Create(new PushOptions { Subject = setting }), organisation);

        Assert.Equal(expected, contact.GetSubject());
    }
}
