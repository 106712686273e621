using Actors.Organisations;
using MimeKit;

namespace Actors.Platform.Tests.Mail;

public sealed class MailLayoutTests
{
    private static readonly OrganisationProfile s_town = new()
    {
        Name = "Town <Hall>",
        Colour = "#8a1538",
        PrivacyUrl = new Uri("https://example.org/privacy"),
    };

    private static readonly OutgoingMail s_mail = new("1", [new("ada@example.org")], "Hello", "Hello <Ada>")
    {
        Language = "de",
    };

    [Fact]
    public void Apply_PlainEmail_GetsTheNameColourAndLinksInItsLanguage()
    {
        var mail = CreateLayout().Apply(s_mail);

        Assert.Contains("Hello &lt;Ada&gt;", mail.Html, StringComparison.Ordinal);
        Assert.Contains("Town &lt;Hall&gt;", mail.Html, StringComparison.Ordinal);
        Assert.Contains(s_town.Palette.Deep, mail.Html, StringComparison.Ordinal);
        Assert.Contains("href=\"https://example.org/privacy\">Datenschutz<", mail.Html, StringComparison.Ordinal);
        Assert.Equal("Hello <Ada>\n\n-- \nTown <Hall>\nDatenschutz <https://example.org/privacy>\n", mail.Text);
    }

    [Fact]
    public void Apply_FramedEmail_IsLeftAlone()
    {
        var layout = CreateLayout();
        var framed = layout.Apply(s_mail);

        Assert.Same(framed, layout.Apply(framed));
    }

    [Fact]
    public void Apply_WithALogo_EmbedsItBesideTheHtml()
    {
        var mail = CreateLayout(new OrganisationLogo([1, 2, 3], 512, 256, "1")).Apply(s_mail);

        using var message = MailMessages.Create(mail, new("desk@example.org"), DateTimeOffset.UnixEpoch);

        var related = Assert.IsAssignableFrom<Multipart>(Assert.IsAssignableFrom<Multipart>(message.Body)[1]);
        Assert.Equal("multipart/related", related.ContentType.MimeType);
        var image = $"src=\"cid:{related[1].ContentId}\" alt=\"\" width=\"64\" height=\"32\"";
        Assert.Contains(image, mail.Html, StringComparison.Ordinal);
    }

    private static MailLayout CreateLayout(OrganisationLogo? logo = null) =>
        new(OrganisationProvider.Fixed(s_town, logo));
}
