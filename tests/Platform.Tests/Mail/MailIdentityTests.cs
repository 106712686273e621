using Actors.Organisations;

namespace Actors.Platform.Tests.Mail;

public sealed class MailIdentityTests
{
    private static readonly MailOptions s_server = new() { From = "desk@example.org" };

    [Theory]
    [InlineData("desk@example.org", "Town <Hall>")]
    [InlineData("The counter <desk@example.org>", "The counter")]
    public void FindSender_UsesTheOrganisationOnlyForASenderWithoutAName(string from, string expected) =>
        Assert.Equal(expected, CreateIdentity().FindSender(new() { From = from })!.Name);

    [Theory]
    [InlineData("https://actors.town.example:8443", "actors.town.example")]
    [InlineData("http://vm", "example.org")]
    [InlineData("http://vm.local", "example.org")]
    [InlineData("http://10.0.0.1", "example.org")]
    [InlineData(null, "example.org")]
    public void GetHostName_IsAFullDomainName(string? site, string expected) =>
        Assert.Equal(expected, CreateIdentity(site).GetHostName(s_server));

    [Theory]
    [InlineData("ada@example.org", "hello@example.org")]
    [InlineData("Hello@example.org", null)]
    public void CreateMessage_RepliesGoToTheContact_UnlessItIsTheRecipient(string to, string? expected)
    {
        using var message = CreateIdentity()
            .CreateMessage(new("1", [new(to)], "Hi", "Hi"), s_server, DateTimeOffset.UnixEpoch);

        Assert.Equal(expected, message.ReplyTo.Mailboxes.SingleOrDefault()?.Address);
    }

    [Fact]
    public void WithOrganizer_EntryQueuedWithAnotherSender_NamesOnlyTheNewOne()
    {
        var name = new string('é', 80);
        var queued = new MailCalendar("PUBLISH", "BEGIN:VEVENT\r\nORGANIZER:mailto:o\r\n ld@x.org\r\nEND:VEVENT\r\n");

        var text = queued.WithOrganizer(new("new@x.org", $"\"{name}\";\n.")).Text;

        Assert.All(text.Split("\r\n"), line => Assert.InRange(Encoding.UTF8.GetByteCount(line), 0, 75));
        Assert.Equal(
            $"BEGIN:VEVENT\r\nORGANIZER;CN=\"'{name}'; .\":mailto:new@x.org\r\nEND:VEVENT\r\n",
            text.Replace("\r\n ", "", StringComparison.Ordinal)
        );
    }

    private static MailIdentity CreateIdentity(string? site = null)
    {
        var town = OrganisationProvider.Fixed(
            new()
            {
                Name = "Town <Hall>",
                ContactEmail = "hello@example.org",
                PublicUrl = site,
            }
        );
        return new(town, new MailLayout(town));
    }
}
