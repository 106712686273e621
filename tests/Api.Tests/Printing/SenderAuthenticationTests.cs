using Actors.Api.Printing;
using MimeKit;

namespace Actors.Api.Tests.Printing;

public sealed class SenderAuthenticationTests
{
    private const string ResultsHeaderPrefix = "Authentication-Results: mx.test; ";
    private const string DmarcPassHeader =
        ResultsHeaderPrefix + "spf=pass smtp.mailfrom=a; dmarc=pass (p=NONE) header.from=example.org\n";
    private const string ReceivedHeader =
        "Received: from out.example.org by mx.test; Fri, 25 Dec 2026 10:00:00 +0000\n";
    private const string FromAnnHeader = "From: Ann <Ann@Example.org>\n";

    [Theory]
    [InlineData(DmarcPassHeader + ReceivedHeader + FromAnnHeader, true)]
    [InlineData(ReceivedHeader + DmarcPassHeader + FromAnnHeader, false)]
    [InlineData(ReceivedHeader + DmarcPassHeader + ReceivedHeader + FromAnnHeader, false)]
    [InlineData(DmarcPassHeader + FromAnnHeader, false)]
    public void AboveReceivedMode_TrustsAuthenticationResultsOnlyAboveTheFirstReceivedHeader(
        string headers,
        bool isAccepted
    ) => Assert.Equal(isAccepted, GetAuthenticatedSender(headers, MailboxTrust.AboveReceived) is not null);

    [Theory]
    [InlineData(ReceivedHeader + DmarcPassHeader + FromAnnHeader)]
    [InlineData(DmarcPassHeader + FromAnnHeader + "Auto-Submitted: no\n")]
    [InlineData(DmarcPassHeader + "From: \"eve@evil.org\" <ann@example.org> (eve@evil.org)\n")]
    [InlineData(DmarcPassHeader + "From: Martin, Ann <ann@example.org>\n")]
    public void Sender_ThatPassedDmarc_IsAccepted(string headers) =>
        Assert.Equal("ann@example.org", GetAuthenticatedSender(headers));

    [Theory]
    [InlineData(FromAnnHeader)]
    [InlineData(ResultsHeaderPrefix + "dmarc=fail header.from=example.org\n" + DmarcPassHeader + FromAnnHeader)]
    [InlineData("Authentication-Results: mx.other; none\n" + DmarcPassHeader + FromAnnHeader)]
    [InlineData("Authentication-Results: mx.evil; dmarc=pass header.from=example.org\n" + FromAnnHeader)]
    [InlineData("Authentication-Results: (mx.test) mx.evil; dmarc=pass header.from=example.org\n" + FromAnnHeader)]
    [InlineData("Authentication-Results: dmarc=pass header.from=example.org\n" + FromAnnHeader)]
    [InlineData("ARC-" + DmarcPassHeader + FromAnnHeader)]
    [InlineData(ResultsHeaderPrefix + "dmarc=pass header.from=evil.org\n" + FromAnnHeader)]
    [InlineData(ResultsHeaderPrefix + "dmarc=pass header.from=evil.org header.from=example.org\n" + FromAnnHeader)]
    [InlineData(
        ResultsHeaderPrefix + "spf=fail (a; dmarc=pass header.from=example.org) smtp.mailfrom=a\n" + FromAnnHeader
    )]
    [InlineData(
        ResultsHeaderPrefix + "spf=fail (\\); dmarc=pass header.from=example.org (a)) smtp.mailfrom=a\n" + FromAnnHeader
    )]
    [InlineData(
        ResultsHeaderPrefix
            + "spf=fail smtp.mailfrom=\"a; dmarc=pass header.from=example.org \"@evil.org\n"
            + FromAnnHeader
    )]
    [InlineData(
        ResultsHeaderPrefix
            + "spf=fail smtp.mailfrom=a\"; dmarc=pass header.from=example.org a.b=\"@evil.org\n"
            + FromAnnHeader
    )]
    [InlineData(
        ResultsHeaderPrefix + "spf=fail smtp.helo=a; dmarc=pass header.from=example.org; dmarc=fail\n" + FromAnnHeader
    )]
    [InlineData(DmarcPassHeader + FromAnnHeader + "From: eve@example.org\n")]
    [InlineData(DmarcPassHeader + FromAnnHeader + "from : eve@example.org\n")]
    [InlineData(DmarcPassHeader + "From: ann@example.org, eve@example.org\n")]
    [InlineData(DmarcPassHeader + "From: <ann@example.org> <eve@example.org>\n")]
    [InlineData(DmarcPassHeader + "From: friends: ann@example.org;\n")]
    [InlineData(DmarcPassHeader + "From: \u212Aim@example.org\n")]
    [InlineData(DmarcPassHeader + FromAnnHeader + "Auto-Submitted: auto-replied\n")]
    [InlineData(DmarcPassHeader + FromAnnHeader + "Precedence: bulk\n")]
    [InlineData(DmarcPassHeader + FromAnnHeader + "List-Id: <all.example.org>\n")]
    [InlineData("Return-Path: <>\n" + DmarcPassHeader + FromAnnHeader)]
    public void Sender_OfAForgedAmbiguousOrAutomatedEmail_IsRejected(string headers) =>
        Assert.Null(GetAuthenticatedSender(headers));

    [Theory]
    [InlineData("xn--universit-j4a.example", "xn--universit-j4a.example")]
    [InlineData("xn--universit-j4a.example", "Université.example")]
    [InlineData("université.example", "xn--universit-j4a.example")]
    public void Sender_WithAnAccentedDomain_IsAcceptedInUnicodeOrPunycode(string passed, string from) =>
        Assert.Equal(
            "ann@université.example",
            GetAuthenticatedSender($"{ResultsHeaderPrefix}dmarc=pass header.from={passed}\nFrom: ann@{from}\n")
        );

    [Fact]
    public void MailboxSettings_WithoutTheTrustSetting_FailWithInstructions()
    {
        var mailbox = new MailboxOptions
        {
            Host = "imap",
            Address = "a@b.org",
            Password = "a",
            AuthServId = "mx.test",
        };

        Assert.Contains("set Mailbox:Trust", Assert.Single(mailbox.Validate()), StringComparison.Ordinal);
    }

    private static string? GetAuthenticatedSender(string text, MailboxTrust trust = MailboxTrust.AlwaysAdded)
    {
        using var stream = new MemoryStream(Encoding.UTF8.GetBytes(text + "\n"));
        var headers = HeaderList.Load(stream, TestContext.Current.CancellationToken);
        var results = SenderAuthentication.GetProviderResults(headers, new() { AuthServId = "mx.test", Trust = trust });
        return results is null ? null : SenderAuthentication.GetSender(headers, results);
    }
}
