using Actors.Api.Printing;

namespace Actors.Printing.Tests.Api;

public sealed class MailboxOptionsTests
{
    [Theory]
    [InlineData("Outlook.Office365.com", true)]
    [InlineData("outlook.office365.us", true)]
    [InlineData("imap.example.org", false)]
    [InlineData("outlook.office365.com.example.org", false)]
    public void Validate_TrustInMicrosoft365_NeedsItsHost(string host, bool isValid)
    {
        var options = new MailboxOptions
        {
            Host = host,
            Address = "print@example.org",
            Password = "secret",
            Trust = MailboxTrust.Microsoft365,
        };

        Assert.Equal(isValid, !options.Validate().Any());
    }
}
