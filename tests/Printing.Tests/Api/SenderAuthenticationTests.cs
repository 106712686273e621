using Actors.Api.Printing;
using MimeKit;

namespace Actors.Printing.Tests.Api;

public sealed class SenderAuthenticationTests
{
    private const string ResultsHeaderPrefix = "Authentication-Results: mx.test; ";
    private const string DmarcPassHeader =
        ResultsHeaderPrefix + "spf=pass smtp.mailfrom=a; dmarc=pass (p=NONE) header.from=example.org\n";
    private const string ReceivedHeader =
        "Received: from out.example.org by mx.test; Fri, 25 Dec 2026 10:00:00 +0000\n";
    private const string FromAnnHeader = "From: Ann <Ann@Example.org>\n";
    private const string MicrosoftPrefix =
        "Authentication-Results: spf=pass (sender IP is 192.0.2.1)\n smtp.mailfrom=example.org; dkim=none;";
    private const string MicrosoftSuffix = " action=none header.from=example.org;compauth=pass\n reason=100\n";
    private const string MicrosoftUncheckedHeader =
        "Authentication-Results: dkim=none (message not signed) header.d=none;"
        + "dmarc=none action=none header.from=example.org;\n";
    private const string InternalHeader = "X-MS-Exchange-Organization-AuthAs: Internal\n";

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

    [Theory]
    [InlineData("example.org", "ann@etu.example.org", true)]
    [InlineData("Example.org", "ann@a.b.example.org", true)]
    [InlineData("xn--universit-j4a.example", "ann@etu.université.example", true)]
    [InlineData("example.org", "ann@notexample.org", false)]
    [InlineData("example.org", "ann@example.org.evil.org", false)]
    [InlineData("etu.example.org", "ann@example.org", false)]
    [InlineData("etu.example.org", "ann@staff.example.org", false)]
    [InlineData("org", "ann@example.org", false)]
    public void Sender_InAnotherDomainThanTheOneThatPassed_IsAcceptedOnlyBelowIt(
        string passed,
        string address,
        bool isAccepted
    ) =>
        Assert.Equal(
            isAccepted ? address : null,
            GetAuthenticatedSender($"{ResultsHeaderPrefix}dmarc=pass header.from={passed}\nFrom: {address}\n")
        );

    [Theory]
    [InlineData(MicrosoftPrefix + "dmarc=pass" + MicrosoftSuffix, true)]
    [InlineData(MicrosoftPrefix + "dmarc=bestguesspass" + MicrosoftSuffix, true)]
    [InlineData("Authentication-Results: mx.microsoft.com 1; dmarc=pass" + MicrosoftSuffix, true)]
    [InlineData(MicrosoftUncheckedHeader + InternalHeader, true)]
    [InlineData(InternalHeader, true)]
    [InlineData(MicrosoftUncheckedHeader, false)]
    [InlineData(MicrosoftPrefix + "dmarc=none" + MicrosoftSuffix, false)]
    [InlineData(MicrosoftPrefix + "dmarc=none" + MicrosoftSuffix + InternalHeader, false)]
    [InlineData(MicrosoftUncheckedHeader + MicrosoftPrefix + "dmarc=pass" + MicrosoftSuffix, false)]
    [InlineData(InternalHeader + "X-MS-Exchange-Organization-AuthAs: Anonymous\n", false)]
    [InlineData(InternalHeader + "Auto-Submitted: auto-generated\n", false)]
    [InlineData(DmarcPassHeader, false)]
    public void Microsoft365Mode_AcceptsVerifiedAndInternalSenders(string headers, bool isAccepted) =>
        Assert.Equal(
            isAccepted ? "ann@example.org" : null,
            GetAuthenticatedSender(ReceivedHeader + headers + FromAnnHeader, MailboxTrust.Microsoft365)
        );

    [Theory]
    [InlineData(MicrosoftPrefix + "dmarc=pass" + MicrosoftSuffix)]
    [InlineData(InternalHeader)]
    public void MicrosoftsHeaders_AtAnotherProvider_AreNotTrusted(string headers) =>
        Assert.Null(GetAuthenticatedSender(headers + FromAnnHeader));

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
        var mailbox = new MailboxOptions { AuthServId = "mx.test", Trust = trust };
        var results = SenderAuthentication.GetProviderResults(headers, mailbox);
        var verified = results is null ? null : SenderAuthentication.GetSender(headers, results);
        return SenderAuthentication.GetInternalSender(headers, mailbox) ?? verified;
    }
}
