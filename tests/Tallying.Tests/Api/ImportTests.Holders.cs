namespace Actors.Tallying.Tests.Api;

public sealed partial class ImportTests
{
    [Fact]
    public async Task Import_HolderUnderAClientsKeys_IsMatchedAndRenamed()
    {
        await _campaign.NewCertificateAsync(
            new
            {
                data = new { given_name = "Ann", family_name = "Lee" },
                metadata = new { courriel = "ann@example.org", reference = "7" },
            }
        );

        Assert.Equal("1 unchanged", await ImportAsync("Name;Email\nAnn Lee;ann@example.org"));
        await ImportAsync("Name;Email;Ticket #\nAnn King;ann@example.org;7");

        Assert.Equal("Ann King|ann@example.org|7", JoinFieldValues(Assert.Single(await ListAttendeesAsync())));
    }

    /// <summary>Version 2.0.0 stored the same pairs, and did not take the kept column for an address.</summary>
    [Theory]
    [InlineData("Name;Courriel\nAnn Lee;ann@example.org", "columns=email:0,buyerEmail:0")]
    [InlineData("Name;Courriel;Buyer email\nAnn Lee;ann@example.org;bo@example.org", "columns=email:0")]
    [InlineData("Name;Courriel;Buyer email\n;ann@example.org;bo@example.org", "columns=email:0")]
    public async Task Reimport_HolderWithTheAddressInAKeptColumn_IsUnchanged(string file, string columns)
    {
        await ImportAsync(file, $"{columns}&keep=2");

        Assert.Equal("1 unchanged", await ImportAsync(file, $"{columns}&keep=2"));
        Assert.Equal("ann@example.org", Assert.Single(await ListAttendeesAsync()).Recipient);
    }
}
