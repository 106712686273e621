using Actors.Api.Printing;

namespace Actors.Printing.Tests.Api;

/// <summary>Tests binding an email address to a personal printer.</summary>
public sealed class PrinterMailTests
{
    [Fact]
    public async Task ConfirmationCode_ForAGermanPrinter_IsSentInGerman()
    {
        await using var api = new PrinterMailApi();
        await api.StartApiAsync(TimeProvider.System);
        var printer = await api.CreatePrinterAsync(language: "de");

        using var requested = await api.RequestConfirmationCodeAsync(printer, "ann@example.org");

        var mail = await api.WaitForNextMailAsync();
        Assert.StartsWith("Ihr Bestätigungscode: ", (string?)mail["text"], StringComparison.Ordinal);
    }

    [Fact]
    public async Task ConfirmationCode_RequestedByAStranger_CannotBeGuessedOrUsedForSpam()
    {
        await using var api = new PrinterMailApi();
        await api.StartApiAsync(TimeProvider.System);
        var own = await api.CreatePrinterAsync();
        var strangers = await api.CreatePrinterAsync();
        await api.BindEmailAddressAsync(own, "ann@example.org");

        var code = await api.ReceiveConfirmationCodeAsync(strangers, "ann@example.org");
        foreach (var guess in Enumerable.Repeat("0", MailCodeStore.MaxAttempts).Append(code))
        {
            using var refused = await api.SubmitConfirmationCodeAsync(strangers, guess);
            await refused.ShouldBeProblemAsync(HttpStatusCode.BadRequest, "mail_code_invalid");
        }

        for (var sent = 2; sent < MailCodeStore.MaxCodesPerRecipient; sent++)
        {
            await api.ReceiveConfirmationCodeAsync(strangers, $"ANN+{sent}@example.org");
        }

        using var excess = await api.RequestConfirmationCodeAsync(strangers, "ann@example.org");
        await excess.ShouldBeProblemAsync(HttpStatusCode.TooManyRequests, "mail_codes_too_many");
        Assert.Equal("ann@example.org", await api.GetBoundEmailAddressAsync(own));
        Assert.Null(await api.GetBoundEmailAddressAsync(strangers));
        string[] invalid = ["ann", "a@b.org, c@d.org", "a@b.org\r\nBcc: c@d.org", "é@b.org", "a@\0"];
        foreach (var address in invalid)
        {
            using var refused = await api.RequestConfirmationCodeAsync(strangers, address);
            await refused.ShouldBeProblemAsync(HttpStatusCode.BadRequest, "mail_address_invalid");
        }
    }

    [Theory]
    [InlineData("Ann@Université.example")]
    [InlineData("ann@UNIVERSITÉ.example")]
    [InlineData("ann@xn--universit-j4a.example")]
    [InlineData(" ann@XN--UNIVERSIT-J4A.example ")]
    public void Normalize_AnyFormOfAnAccentedDomain_ReturnsTheSameAddress(string address) =>
        Assert.Equal("ann@université.example", PrinterMailService.NormalizeAddress(address));
}
