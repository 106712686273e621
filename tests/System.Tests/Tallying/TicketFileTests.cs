using System.IO.Compression;

namespace Actors.SystemTests.Tallying;

/// <summary>Checks a ticket's PDF with Poppler and its Wallet pass with OpenSSL.</summary>
public sealed class TicketFileTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("Zoé Müller")]
    [InlineData("محمد عبد الله")]
    public async Task Pdf_At150Dpi_HasOnePageWithAReadableQrCode(string name)
    {
        Prerequisites.Require(Prerequisite.Poppler);
        await using var api = new TallyApi();
        using var campaign = await api.NewCampaignAsync();
        var ticket = await TestTicket.IssueAsync(campaign, name);

        var pdf = await campaign.AnonymousClient.GetByteArrayAsync(ticket.GetFileUrl("ticket.pdf"), Cancellation);

        var printout = new Printout(pdf);
        Assert.Equal(ticket.QrText, Assert.Single(await printout.ReadQrCodesAsync("ticket")));
        Assert.Contains(ticket.Code, Assert.Single(await printout.ReadPageTextsAsync()), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Pass_IsVerifiedByOpenSsl_UntilItsManifestChanges()
    {
        const string Verify =
            "openssl smime -verify -binary -inform DER -in signature -content manifest.json "
            + "-CAfile authority.pem -purpose any";
        const string CheckFiles = """jq -r 'to_entries[] | "\(.value)  \(.key)"' manifest.json | sha1sum --check""";
        Prerequisites.Require(Prerequisite.Shell);
        using var certificate = new TestWalletCertificate();
        await using var api = certificate.CreateApi();
        using var campaign = await api.NewCampaignAsync();
        var ticket = await TestTicket.IssueAsync(campaign, "Ada");
        var pass = await campaign.AnonymousClient.GetByteArrayAsync(ticket.GetFileUrl("ticket.pkpass"), Cancellation);
        using var content = new MemoryStream(pass);
        await ZipFile.ExtractToDirectoryAsync(content, certificate.Folder, Cancellation);
        var shell = new Shell(certificate.Folder);

        Assert.Contains(
            "Verification successful",
            await shell.RunAsync(Verify, Cancellation),
            StringComparison.Ordinal
        );
        Assert.Contains("pass.json: OK", await shell.RunAsync(CheckFiles, Cancellation), StringComparison.Ordinal);

        await File.AppendAllTextAsync(Path.Combine(certificate.Folder, "manifest.json"), " ", Cancellation);
        Assert.NotEqual(0, (await shell.TryRunAsync(Verify, Cancellation)).Code);
    }
}
