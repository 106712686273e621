using Actors.Api.Printing;
using MimeKit;

namespace Actors.Api.Tests.Printing;

public sealed class SenderAuthenticationTests
{
    private const string Results = "Authentication-Results: mx.test; ";
    private const string Passed = Results + "spf=pass smtp.mailfrom=a; dmarc=pass (p=NONE) header.from=example.org\n";
    private const string Received = "Received: from out.example.org by mx.test; Fri, 25 Dec 2026 10:00:00 +0000\n";
    private const string Ann = "From: Ann <Ann@Example.org>\n";

    [Theory]
    [InlineData(Passed + Received + Ann, true)]
    [InlineData(Received + Passed + Ann, false)]
    [InlineData(Received + Passed + Received + Ann, false)]
    [InlineData(Passed + Ann, false)]
    public void Sender_WithTrustAboveReceived_RequiresTheResultsAboveTheFirstReceivedHeader(
        string headers,
        bool isAccepted
    ) => Assert.Equal(isAccepted, SenderOf(headers, MailboxTrust.AboveReceived) is not null);

    [Theory]
    [InlineData(Received + Passed + Ann)]
    [InlineData(Passed + Ann + "Auto-Submitted: no\n")]
    [InlineData(Passed + "From: \"eve@evil.org\" <ann@example.org> (eve@evil.org)\n")]
    [InlineData(Passed + "From: Martin, Ann <ann@example.org>\n")]
    public void Sender_ThatPassedDmarc_IsAccepted(string headers) => Assert.Equal("ann@example.org", SenderOf(headers));

    [Theory]
    [InlineData(Ann)]
    [InlineData(Results + "dmarc=fail header.from=example.org\n" + Passed + Ann)]
    [InlineData("Authentication-Results: mx.other; none\n" + Passed + Ann)]
    [InlineData("Authentication-Results: mx.evil; dmarc=pass header.from=example.org\n" + Ann)]
    [InlineData("Authentication-Results: (mx.test) mx.evil; dmarc=pass header.from=example.org\n" + Ann)]
    [InlineData("Authentication-Results: dmarc=pass header.from=example.org\n" + Ann)]
    [InlineData("ARC-" + Passed + Ann)]
    [InlineData(Results + "dmarc=pass header.from=evil.org\n" + Ann)]
    [InlineData(Results + "dmarc=pass header.from=evil.org header.from=example.org\n" + Ann)]
    [InlineData(Results + "spf=fail (a; dmarc=pass header.from=example.org) smtp.mailfrom=a\n" + Ann)]
    [InlineData(Results + "spf=fail (\\); dmarc=pass header.from=example.org (a)) smtp.mailfrom=a\n" + Ann)]
    [InlineData(Results + "spf=fail smtp.mailfrom=\"a; dmarc=pass header.from=example.org \"@evil.org\n" + Ann)]
    [InlineData(Results + "spf=fail smtp.mailfrom=a\"; dmarc=pass header.from=example.org a.b=\"@evil.org\n" + Ann)]
    [InlineData(Results + "spf=fail smtp.helo=a; dmarc=pass header.from=example.org; dmarc=fail\n" + Ann)]
    [InlineData(Passed + Ann + "From: eve@example.org\n")]
    [InlineData(Passed + Ann + "from : eve@example.org\n")]
    [InlineData(Passed + "From: ann@example.org, eve@example.org\n")]
    [InlineData(Passed + "From: <ann@example.org> <eve@example.org>\n")]
    [InlineData(Passed + "From: friends: ann@example.org;\n")]
    [InlineData(Passed + "From: \u212Aim@example.org\n")]
    [InlineData(Passed + Ann + "Auto-Submitted: auto-replied\n")]
    [InlineData(Passed + Ann + "Precedence: bulk\n")]
    [InlineData(Passed + Ann + "List-Id: <all.example.org>\n")]
    [InlineData("Return-Path: <>\n" + Passed + Ann)]
    public void Sender_ThatIsForgedAmbiguousOrAutomatic_IsRejected(string headers) => Assert.Null(SenderOf(headers));

    [Theory]
    [InlineData("xn--universit-j4a.example", "xn--universit-j4a.example")]
    [InlineData("xn--universit-j4a.example", "Université.example")]
    [InlineData("université.example", "xn--universit-j4a.example")]
    public void Sender_WithAnAccentedDomain_MatchesInBothForms(string passed, string from) =>
        Assert.Equal(
            "ann@université.example",
            SenderOf($"{Results}dmarc=pass header.from={passed}\nFrom: ann@{from}\n")
        );

    [Fact]
    public void Settings_WithAMailboxButNoTrust_SayWhatToSet()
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

    private static string? SenderOf(string text, MailboxTrust trust = MailboxTrust.AlwaysAdded)
    {
        using var stream = new MemoryStream(Encoding.UTF8.GetBytes(text + "\n"));
        var headers = HeaderList.Load(stream, TestContext.Current.CancellationToken);
        var results = SenderAuthentication.GetProviderResults(headers, new() { AuthServId = "mx.test", Trust = trust });
        return results is null ? null : SenderAuthentication.GetSender(headers, results);
    }
}
