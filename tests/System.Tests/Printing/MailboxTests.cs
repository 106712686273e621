using MailKit;
using MailKit.Search;

namespace Actors.SystemTests.Printing;

/// <summary>Tests printing by mail, with Dovecot as the mailbox and a real SMTP server for the replies.</summary>
public sealed class MailboxTests : IAsyncDisposable
{
    private const string ReceivedHeader =
        "Received: from out.example.org by mx.test; Fri, 25 Dec 2026 10:00:00 +0000\r\n";
    private const string DmarcPassHeaders =
        "Authentication-Results: mx.test; spf=pass smtp.mailfrom=example.org; "
        + "dmarc=pass (p=NONE) header.from=example.org\r\n"
        + ReceivedHeader;
    private const string MessageId = "<job@example.org>";
    private const string FromAnnHeader = $"From: Ann <Ann@Example.org>\r\nMessage-ID: {MessageId}\r\n";

    private readonly PrintMailboxServer _server = new();

    private static (string, byte[]) PdfAttachment => ("essay.pdf", PdfBuilder.WithPageCount(2));

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    [Fact]
    public async Task Message_FromAConfirmedAddress_GetsAReplyWithPins_AndUnverifiedSendersGetNone()
    {
        await _server.StartAsync();
        var page = await _server.CreatePrinterAsync();
        await _server.BindEmailAddressAsync(page, "ann@example.org");

        await _server.DeliverEmailAsync(FromAnnHeader, "not authenticated", PdfAttachment);
        await _server.DeliverEmailAsync(DmarcPassHeaders + "From: eve@other.org\r\n", "not verified", PdfAttachment);
        await _server.DeliverEmailAsync(
            DmarcPassHeaders + FromAnnHeader + "Auto-Submitted: auto-replied\r\n",
            "out of office",
            PdfAttachment
        );
        await _server.DeliverEmailAsync(
            DmarcPassHeaders + FromAnnHeader + "Reply-To: eve@example.org\r\n",
            "please",
            PdfAttachment,
            ("photo.jpg", SampleFiles.Read("photo.jpg")),
            ("setup.exe", "MZ"u8.ToArray())
        );
        var reply = await _server.WaitForNextMailAsync();

        Assert.Equal("""["ann@example.org"]""", reply["to"]!.ToJsonString());
        Assert.Equal((MessageId, MessageId), ((string?)reply["inReplyTo"], (string?)reply["references"]));
        var printer = await _server.GetAsync(page);
        var pins = printer["jobs"]!.AsArray().Select(job => (string?)job!["pin"]).Reverse().ToList();
        Assert.Equal(("ann@example.org", 3), ((string?)printer["mail"]!["from"], pins.Count));
        Assert.Equal(
            $"PIN {pins[0]}: essay.pdf\n\nPIN {pins[1]}: photo.jpg\n\n"
                + "setup.exe: This kind of file cannot be printed. Send it as a PDF.\n\n"
                + "Skipped as a logo or small picture: logo.png. To print a picture, send it as an attachment.",
            ((string)reply["text"]!).ReplaceLineEndings("\n").Trim()
        );
        Assert.Equal(2, (int)(await _server.GetAsync($"/api/print/files/{pins[0]}"))["pages"]!);
        await Eventually.TrueAsync(async () => await _server.CountMessagesAsync(SearchQuery.All) == 3);
        Assert.Equal(3, await _server.CountMessagesAsync(SearchQuery.Seen));
    }

    [Fact]
    public async Task Message_AfterTheMembersLastDay_GetsThatReasonInHerLanguage()
    {
        await _server.StartAsync();
        await _server.BindEmailAddressAsync(await _server.CreatePrinterAsync(language: "de"), "ann@example.org");
        var id = (await _server.GetAsync("/api/print/members?search=Ann"))["items"]![0]!["id"];
        var member = new
        {
            surname = "Ann",
            unionNumber = "7",
            lastDay = "2020-03-31",
        };
        using var ended = await _server.Client.PutAsJsonAsync(
            $"/api/print/members/by-id/{id}",
            member,
            TestContext.Current.CancellationToken
        );
        ended.EnsureSuccessStatusCode();

        await _server.DeliverEmailAsync(DmarcPassHeaders + FromAnnHeader, "please", PdfAttachment);

        var reply = await _server.WaitForNextMailAsync();
        Assert.StartsWith(
            "essay.pdf: Ihre Mitgliedschaft ist abgelaufen.",
            (string?)reply["text"],
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Messages_FromAVerifiedAddressWithoutAPrinter_GetOneReplyWithInstructions()
    {
        await _server.StartAsync("--Public:Language=en");

        await _server.DeliverEmailAsync(DmarcPassHeaders + FromAnnHeader, "first", PdfAttachment);
        await _server.DeliverEmailAsync(DmarcPassHeaders + FromAnnHeader, "second", PdfAttachment);
        await _server.WaitUntilAllMailIsReadAsync();
        var reply = await _server.WaitForNextMailAsync();
        await _server.DeliverEmailAsync(DmarcPassHeaders + "From: bob@example.org\r\n", "third", PdfAttachment);

        Assert.Equal("""["ann@example.org"]""", reply["to"]!.ToJsonString());
        Assert.Equal((MessageId, MessageId), ((string?)reply["inReplyTo"], (string?)reply["references"]));
        Assert.Contains("Confirm the address on the print page", (string?)reply["text"], StringComparison.Ordinal);
        Assert.Equal("""["bob@example.org"]""", (await _server.WaitForNextMailAsync())["to"]!.ToJsonString());
    }

    [Fact]
    public async Task Messages_FromASubdomainOrWithHiddenDocuments_GetTheirPins()
    {
        await _server.StartAsync("--Mailbox:AuthServId=mx.google.com", "--Mailbox:Trust=AlwaysAdded");
        await _server.BindEmailAddressAsync(await _server.CreatePrinterAsync(), "ann@gmail.com");
        await _server.BindEmailAddressAsync(await _server.CreatePrinterAsync(), "ann@etu.univ.example");
        (string Sample, string Document)[] emails =
        [
            ("subdomain.eml", "sub.pdf"),
            ("forwarded-eml.eml", "ticket.pdf"),
            ("iphone-inline-photo.eml", "image0.jpeg"),
        ];

        foreach (var (sample, document) in emails)
        {
            await _server.DeliverSampleAsync(sample);
            Assert.Matches($"^PIN .*: {document}", (string?)(await _server.WaitForNextMailAsync())["text"]);
        }

        await _server.DeliverEmailAsync(
            "Authentication-Results: mx.google.com; dmarc=pass header.from=gmail.com\r\nFrom: ann@gmail.com\r\n",
            "from Outlook",
            ("winmail.dat", WinmailBuilder.Create(PdfAttachment))
        );
        Assert.Matches("^PIN .*: essay.pdf", (string?)(await _server.WaitForNextMailAsync())["text"]);
    }

    [Fact]
    public async Task Microsoft365_WithOAuth_ReusesItsToken_AndReplacesARevokedOne()
    {
        await _server.StartLikeMicrosoft365Async(TokenEndpointDouble.ClientSecret);
        await _server.WaitUntilConnectedAsync();
        await _server.BindEmailAddressAsync(await _server.CreatePrinterAsync(), "ann@gmail.com");

        await PrintAsync();
        await PrintAsync();
        Assert.Equal(1, _server.Tokens.IssuedCount);

        _server.Tokens.RevokeIssuedTokens();
        _server.Relay.DropConnections();
        await Eventually.TrueAsync(() => _server.Tokens.IssuedCount == 2);
        await PrintAsync();

        async Task PrintAsync()
        {
            await _server.DeliverSampleAsync("m365-mailbox.eml");
            Assert.Matches("^PIN .*: m365.pdf", (string?)(await _server.WaitForNextMailAsync())["text"]);
        }
    }

    [Fact]
    public async Task Microsoft365_WithAnExpiredSecret_IsExplainedOnTheStatusPage()
    {
        await _server.StartLikeMicrosoft365Async("outdated-secret");

        var status = await _server.Client.WaitForStatusProblemAsync("OAuthClientSecret is wrong or has expired");

        Assert.DoesNotContain("outdated-secret", status.ToJsonString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Message_WithSlowAttachments_DoesNotHoldUpOtherMembers()
    {
        var cancellationToken = TestContext.Current.CancellationToken;
        await using var converter = new ManualConverter();
        await _server.StartAsync(converter.CommandLineArgument);
        var bob = new { surname = "Bob", unionNumber = "8" };
        using var added = await _server.Client.PostAsJsonAsync("/api/print/members", bob, cancellationToken);
        await _server.BindEmailAddressAsync(await _server.CreatePrinterAsync(), "ann@example.org");
        await _server.BindEmailAddressAsync(await _server.CreatePrinterAsync("Bob", "8"), "bob@example.org");
        var photo = ("photo.gif", SampleFiles.Read("photo.gif"));

        await _server.DeliverEmailAsync(DmarcPassHeaders + FromAnnHeader, "slow", photo, photo, photo);
        using (var first = await converter.AcceptConversionAsync())
        {
            await _server.DeliverEmailAsync(DmarcPassHeaders + "From: bob@example.org\r\n", "quick", PdfAttachment);

            // Make Ann's first photo use up her turn (Mailbox:Interval), so that the API moves on to Bob's message. If
            // the API stayed with Ann, Bob would get no reply, because this test never converts her second photo.
            _server.AddElapsedTime(1.5 * PrintMailboxServer.PollInterval);
            await first.GetStream().WriteAsync("0\n"u8.ToArray(), cancellationToken);
            Assert.Equal("""["bob@example.org"]""", (await _server.WaitForNextMailAsync())["to"]!.ToJsonString());
        }
    }

    [Theory]
    [InlineData("ann@université.example", "xn--universit-j4a.example")]
    [InlineData("ann@xn--universit-j4a.example", "université.example")]
    public async Task Address_WithAnAccentedDomain_IsBoundAndMatchedInEitherForm(string typed, string from)
    {
        await _server.StartAsync();
        await _server.BindEmailAddressAsync(await _server.CreatePrinterAsync(), typed);
        var passed = DmarcPassHeaders.Replace("example.org", "xn--universit-j4a.example", StringComparison.Ordinal);

        await _server.DeliverEmailAsync($"{passed}From: ann@{from}\r\n", "please", PdfAttachment);

        Assert.Matches("^PIN .*: essay.pdf", (string?)(await _server.WaitForNextMailAsync())["text"]);
    }

    [Fact]
    public async Task Message_WithAnotherPrintersSecretInTheSubject_StillGoesToTheSendersPrinter()
    {
        await _server.StartAsync();
        var own = await _server.CreatePrinterAsync();
        await _server.BindEmailAddressAsync(own, "ann@example.org");
        var strangers = await _server.CreatePrinterAsync();
        var secret = strangers.Split('/')[^1];

        await _server.DeliverEmailAsync(DmarcPassHeaders + FromAnnHeader, $"Re: Print {secret}", PdfAttachment);
        await _server.WaitForNextMailAsync();

        Assert.Null(await _server.GetBoundEmailAddressAsync(strangers));
        Assert.Empty((await _server.GetAsync(strangers))["jobs"]!.AsArray());
        Assert.Single((await _server.GetAsync(own))["jobs"]!.AsArray());
    }

    [Fact]
    public async Task Message_WithAForgedAuthenticationResultsHeader_IsIgnored()
    {
        await _server.StartAsync();
        var printer = await _server.CreatePrinterAsync();
        await _server.BindEmailAddressAsync(printer, "ann@example.org");

        await _server.DeliverEmailAsync(ReceivedHeader + DmarcPassHeaders + FromAnnHeader, "forged", PdfAttachment);
        await _server.WaitUntilAllMailIsReadAsync();

        Assert.Empty((await _server.GetAsync(printer))["jobs"]!.AsArray());
    }

    [Fact]
    public async Task Message_FromAStranger_IsDeletedAfterThirtyDays()
    {
        await _server.StartAsync();
        await _server.ChangeStartAsync(ConnectedFortyDaysAgo);

        await _server.DeliverOldEmailAsync(daysAgo: 27);
        await _server.DeliverOldEmailAsync(daysAgo: 33);
        await _server.WaitUntilAllMailIsReadAsync();

        await Eventually.TrueAsync(async () => await _server.CountMessagesAsync(SearchQuery.All) == 1);
        Assert.Equal(1, await _server.CountMessagesAsync(SearchQuery.SubjectContains("27 days")));
    }

    [Fact]
    public async Task Messages_ThatWereThereBeforeTheFirstConnection_AreNeitherReadNorDeleted()
    {
        await _server.StartMailboxAsync();
        await _server.DeliverOldEmailAsync(daysAgo: 35, MessageFlags.Seen);
        await _server.DeliverOldEmailAsync(daysAgo: 34, MessageFlags.Deleted);
        await _server.DeliverEmailAsync(DmarcPassHeaders + FromAnnHeader, "earlier", PdfAttachment);
        await _server.StartPollingAsync();
        await _server.WaitUntilConnectedAsync();
        await _server.ChangeStartAsync(ConnectedFortyDaysAgo);

        await WaitForDeletionOfAnOwnEmailAsync();

        Assert.Equal(3, await _server.CountMessagesAsync(SearchQuery.All));
        Assert.Equal(1, await _server.CountMessagesAsync(SearchQuery.Seen));
    }

    [Fact]
    public async Task OldMessages_ThatAreMovedIntoTheInbox_AreNeitherReadNorDeleted()
    {
        await _server.StartAsync();
        await _server.ChangeStartAsync(ConnectedFortyDaysAgo);

        await _server.DeliverOldEmailAsync(daysAgo: 50, MessageFlags.Seen);
        await _server.DeliverOldEmailAsync(daysAgo: 50);
        await WaitForDeletionOfAnOwnEmailAsync();

        Assert.Equal(2, await _server.CountMessagesAsync(SearchQuery.All));
        Assert.Equal(1, await _server.CountMessagesAsync(SearchQuery.Seen));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Messages_OfAnotherAccountOrARenumberedInbox_AreNotDeleted(bool isRenumbered)
    {
        await _server.StartAsync();
        await _server.DeliverOldEmailAsync(daysAgo: 35, MessageFlags.Seen);

        await _server.ChangeStartAsync(start =>
            ConnectedFortyDaysAgo(isRenumbered ? start with { UidValidity = 1 } : start with { Account = "other" })
        );
        await _server.WaitUntilConnectedAsync();
        await _server.ChangeStartAsync(ConnectedFortyDaysAgo);
        await WaitForDeletionOfAnOwnEmailAsync();

        Assert.Equal(1, await _server.CountMessagesAsync(SearchQuery.All));
    }

    [Theory]
    [InlineData(0, 0)]
    [InlineData(2, 1)]
    public async Task Message_ThatWaitsAfterAnUpgrade_IsReadOnlyIfTheUpgradeIsRecent(int upgradeDaysAgo, int unread)
    {
        await _server.StartMailboxAsync();
        await _server.DeliverOldEmailAsync(daysAgo: 35, MessageFlags.Seen);
        await _server.DeliverOldEmailAsync(daysAgo: 0);
        await _server.StartPollingAsync();
        await _server.WaitUntilConnectedAsync();

        await _server.ChangeStartAsync(start => new(Account: null, 0, 0, start.ConnectedAt.AddDays(-upgradeDaysAgo)));
        await _server.WaitUntilConnectedAsync();
        await _server.ChangeStartAsync(ConnectedFortyDaysAgo);
        await WaitForDeletionOfAnOwnEmailAsync();

        Assert.Equal(2, await _server.CountMessagesAsync(SearchQuery.All));
        Assert.Equal(unread, await _server.CountMessagesAsync(SearchQuery.NotSeen));
    }

    [Fact]
    public async Task Messages_ThatKeepFailing_DoNotBlockLaterOnes()
    {
        // Point the API at a port without a converter, so that every photo fails with a retryable error.
        await _server.StartAsync($"--Print:Converter=127.0.0.1:{LoopbackPorts.Allocate()}");
        await _server.BindEmailAddressAsync(await _server.CreatePrinterAsync(), "ann@example.org");
        for (var i = 0; i < 51; i++)
        {
            await _server.DeliverEmailAsync(DmarcPassHeaders + FromAnnHeader, "fails", ("photo.gif", [.. "GIF89a"u8]));
        }

        await _server.DeliverEmailAsync(DmarcPassHeaders + FromAnnHeader, "works", PdfAttachment);

        Assert.Matches("^PIN .*: essay.pdf", (string?)(await _server.WaitForNextMailAsync())["text"]);
    }

    [Fact]
    public async Task Polls_ShareOneConnection_AndReplaceADroppedOne()
    {
        await _server.StartAsync();
        await ReadAnEmailAsync();
        await ReadAnEmailAsync();
        Assert.Equal(1, _server.Relay.ConnectionCount);

        _server.Relay.DropConnections();
        await ReadAnEmailAsync();

        Assert.Equal(2, _server.Relay.ConnectionCount);

        async Task ReadAnEmailAsync()
        {
            await _server.DeliverOldEmailAsync(daysAgo: 0);
            await _server.WaitUntilAllMailIsReadAsync();
        }
    }

    [Theory]
    [InlineData("BAD Request is throttled. Suggested Backoff Time: 1500 milliseconds")]
    [InlineData("NO [OVERQUOTA] Account exceeded command or bandwidth limits.")]
    [InlineData("NO [UNAVAILABLE] Try again later.")]
    [InlineData("NO Some messages could not be FETCHed (Failure)")]
    public async Task Message_ThatTheServerRefusesForNow_GetsItsPinLater(string refusal)
    {
        await _server.StartAsync();
        await _server.BindEmailAddressAsync(await _server.CreatePrinterAsync(), "ann@example.org");
        _server.Relay.FetchRefusal = refusal;
        await _server.DeliverEmailAsync(DmarcPassHeaders + FromAnnHeader, "please", PdfAttachment);
        await Eventually.TrueAsync(() => _server.Relay.RefusalCount >= 2);

        _server.Relay.FetchRefusal = null;

        Assert.Matches("^PIN .*: essay.pdf", (string?)(await _server.WaitForNextMailAsync())["text"]);
        Assert.Equal(1, _server.Relay.ConnectionCount);
    }

    [Fact]
    public async Task Message_ThatTheServerAlwaysRefuses_DoesNotStopTheDeletion_AndIsFlaggedInTheEnd()
    {
        await _server.StartAsync();
        await _server.ChangeStartAsync(ConnectedFortyDaysAgo);
        _server.Relay.FetchRefusal = "NO [UNAVAILABLE] Try again later.";
        await _server.DeliverOldEmailAsync(daysAgo: 0);
        await Eventually.TrueAsync(() => _server.Relay.RefusalCount >= 1);

        await _server.DeliverOldEmailAsync(daysAgo: 35, MessageFlags.Seen);

        await Eventually.TrueAsync(async () => await _server.CountMessagesAsync(SearchQuery.Seen) == 0);
        Assert.Equal(1, await _server.CountMessagesAsync(SearchQuery.NotSeen));

        _server.AddElapsedTime(TimeSpan.FromDays(3));

        await _server.WaitUntilAllMailIsReadAsync();
        Assert.Equal(1, await _server.CountMessagesAsync(SearchQuery.Flagged));
    }

    private static MailboxStart ConnectedFortyDaysAgo(MailboxStart start) =>
        start with
        {
            ConnectedAt = start.ConnectedAt.AddDays(-40),
        };

    /// <summary>Proves that a whole poll has run since the earlier emails were delivered.</summary>
    private async Task WaitForDeletionOfAnOwnEmailAsync()
    {
        await _server.DeliverOldEmailAsync(daysAgo: 33);
        await Eventually.TrueAsync(async () =>
            await _server.CountMessagesAsync(SearchQuery.SubjectContains("33 days")) == 0
        );
    }
}
