namespace Actors.Tallying.Tests.Api;

/// <summary>Tests ticket emails end to end, from adding the attendees to delivery at a real SMTP server.</summary>
public sealed class TicketMailTests(MailFixture shared) : IClassFixture<MailFixture>
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Mailing_WithAnAccentedDomainWithoutSmtpUtf8_DeliversAllEmails()
    {
        await using var smtp = await MailServer.StartAsync(settings: new { hideSMTPUTF8 = true });
        await using var api = MailFixture.CreateApi(smtp.Port);
        using var campaign = await api.NewCampaignAsync();
        await AddAttendeesAsync(campaign, "ada@example.org", "jo@müller.example", "zoe@example.org");

        Assert.Equal((3, 0), await RunMailingAsync(api, campaign));

        // The recipient appears in Unicode, because the test mail server decodes punycode domains.
        Assert.Contains("jo@müller.example", await ReadRecipientsAsync(smtp.WaitForNextMailAsync, 3));
    }

    [Fact]
    public async Task Mailing_AddressesUnderOtherKeysOrInTheData_ReachesThem()
    {
        using var campaign = await shared.Api.NewCampaignAsync();
        var metadata = new JsonObject { ["Email"] = "ann@example.org" };
        await campaign.NewCertificateAsync(new { data = new { name = "Ann" }, metadata });
        await campaign.NewCertificateAsync(new { data = new { nom = "Zoé", courriel = " zoe@example.org" } });

        Assert.Equal((2, 0), await RunMailingAsync(shared.Api, campaign));

        var recipients = await ReadRecipientsAsync(shared.ReadMailAsync, 2);
        Assert.Equal(["ann@example.org", "zoe@example.org"], recipients.Order(StringComparer.Ordinal));
    }

    [Theory]
    [InlineData("one", null, "Voici votre billet")]
    [InlineData("several", null, "Voici votre billet")]
    [InlineData("one", "Bring boots", "Bring boots")]
    public async Task FirstEmail_OfAnEvent_HasTheSavedTextOrElseTheDefault(string route, string? text, string expected)
    {
        using var campaign = await shared.Api.NewCampaignAsync();
        var metadata = new { email = "ada@example.org" };
        var id = await campaign.NewCertificateAsync(new { data = new { name = "Ada" }, metadata });
        if (text is not null)
        {
            await campaign.PutAsync("/mailing/message", new { subject = "Ticket", text });
        }

        using var response = await campaign.StaffClient.PostAsJsonAsync(
            GetCampaignPath(campaign, route == "one" ? $"mails/{id}" : "mailing/resend"),
            route == "one" ? new JsonObject() : new JsonObject { ["certificateIds"] = new JsonArray(id) },
            Cancellation
        );

        Assert.Equal(HttpStatusCode.Accepted, response.StatusCode);
        var mail = (string)(await shared.ReadMailAsync())["text"]!;
        Assert.Contains(expected, mail, StringComparison.Ordinal);
        Assert.Contains("http://localhost/ticket/", mail, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Booking_SavedTwiceWithoutAMessage_SendsItsBuyerOneEmail()
    {
        using var campaign = await shared.Api.NewCampaignAsync();
        var tickets = new[] { new { id = Guid.NewGuid() }, new { id = Guid.NewGuid() } };
        var booking = new
        {
            buyerEmail = "jo@example.org",
            tickets,
            send = true,
        };

        foreach (var expected in (int[])[2, 0])
        {
            using var response = await campaign.StaffClient.PostAsJsonAsync(
                GetCampaignPath(campaign, "bookings"),
                booking,
                Cancellation
            );
            Assert.Equal(expected, (int)(await response.ReadJsonAsync())["sentTickets"]!);
        }

        Assert.Equal(["jo@example.org"], await ReadRecipientsAsync(shared.ReadMailAsync, 1));
    }

    [Fact]
    public async Task DeskRequest_WithASentenceForAName_IsQuotedInNoEmail()
    {
        using var campaign = await shared.Api.NewCampaignAsync();
        await campaign.PutAsync("/ticket-types/card", new { isPass = true });
        using var desk = await shared.Api.CreateLimitedClientAsync(campaign.Slug, "tally.desk");
        var member = new
        {
            requestId = Guid.NewGuid(),
            name = "Pay at scam.example",
            type = "card",
            email = "Scam <ada@example.org>",
        };

        using var added = await desk.PostAsJsonAsync(GetCampaignPath(campaign, "desk/members"), member, Cancellation);
        var first = await shared.ReadMailAsync();
        var id = (string)(await added.ReadJsonAsync())["certificateId"]!;
        using var replaced = await campaign.StaffClient.PostAsync(
            GetCampaignPath(campaign, $"certificates/{id}/replace").ToUri(),
            content: null,
            Cancellation
        );
        replaced.EnsureSuccessStatusCode();
        await RunMailingAsync(shared.Api, campaign);
        var second = await shared.ReadMailAsync();

        Assert.All([first, second], mail => Assert.DoesNotMatch(@"scam\.example|\bScam\b", mail.ToJsonString()));
    }

    [Fact]
    public async Task DeskRequest_WithAForgedHost_ChangesNoLinkOfALaterEmail()
    {
        using var campaign = await shared.Api.NewCampaignAsync();
        using var preset = await campaign.StaffClient.PostAsJsonAsync(
            GetCampaignPath(campaign, "presets/passes"),
            new { },
            Cancellation
        );
        using var desk = await shared.Api.CreateLimitedClientAsync(campaign.Slug, "tally.desk");
        desk.DefaultRequestHeaders.Host = "evil.example";

        Assert.DoesNotContain("evil.example", await AddMemberAsync(desk, campaign), StringComparison.Ordinal);
        Assert.Contains(
            "http://localhost/ticket/",
            await AddMemberAsync(campaign.StaffClient, campaign),
            StringComparison.Ordinal
        );
        Assert.Contains("http://localhost/ticket/", await AddMemberAsync(desk, campaign), StringComparison.Ordinal);
    }

    [Fact]
    public async Task ExpiringKey_WithAForgedHost_ChoosesNoAddressForTicketsOrSignUp()
    {
        using var campaign = await shared.Api.NewCampaignAsync();
        await campaign.PutAsync("/ticket-types/season-pass", new { policy = "unlimited" });
        string[] scopes = ["admin"];
        var key = new
        {
            name = "Contractor",
            scopes,
            expiresAt = "2099-01-01T00:00:00Z",
        };
        using var created = await campaign.StaffClient.PostAsJsonAsync("/api/tokens", key, Cancellation);
        using var temporary = shared.Api.CreateClientWithToken((string)(await created.ReadJsonAsync())["token"]!);
        temporary.DefaultRequestHeaders.Host = "evil.example";
        var message = new { subject = "Ticket", text = "{ticket_link}" };
        var page = new { isPublished = true };

        Assert.Equal(HttpStatusCode.BadRequest, await PutAsync("mailing/message", message));
        Assert.Equal(HttpStatusCode.Conflict, await PutAsync("sign-up", page));
        await campaign.PutAsync("/mailing/message", message);
        Assert.Equal(HttpStatusCode.OK, await PutAsync("mailing/message", message));
        Assert.Equal(HttpStatusCode.OK, await PutAsync("sign-up", page));

        Assert.StartsWith(
            "http://localhost/",
            (string?)(await campaign.GetAsync("/sign-up"))["url"],
            StringComparison.Ordinal
        );
        Assert.Contains(
            "http://localhost/ticket/",
            await AddMemberAsync(temporary, campaign),
            StringComparison.Ordinal
        );

        async Task<HttpStatusCode> PutAsync(string path, object body)
        {
            using var response = await temporary.PutAsJsonAsync(GetCampaignPath(campaign, path), body, Cancellation);
            return response.StatusCode;
        }
    }

    [Fact]
    public async Task SignUp_InFrench_SendsAConfirmationWithoutTypedTextAndThenTheTicket()
    {
        using var campaign = await shared.Api.NewCampaignAsync();
        var grain = shared.Api.Services.GetRequiredService<IGrainFactory>().GetSignUpGrain(campaign.Slug);
        await grain.SaveSettingsAsync(new(IsPublished: true), "https://town.example");
        var form = new SubmitSignUp(Guid.NewGuid(), "Buy pills", "lea@example.org", null, 1, [], "caller", "fr");

        await grain.SubmitAsync(form);

        var confirmation = await shared.ReadMailAsync();
        Assert.StartsWith("Confirmez", (string?)confirmation["subject"], StringComparison.Ordinal);
        Assert.Contains("expire le", (string?)confirmation["text"], StringComparison.Ordinal);
        Assert.DoesNotContain(form.Name, confirmation.ToJsonString(), StringComparison.Ordinal);
        Assert.DoesNotContain("/emails?", (string?)confirmation["text"], StringComparison.Ordinal);
        await grain.SubmitAsync(form with { Id = Guid.NewGuid() });
        var lines = ((string)(await shared.ReadMailAsync())["text"]!).Split('\n', StringSplitOptions.TrimEntries);
        var reset = new Uri(lines.Single(line => line.Contains("/emails?", StringComparison.Ordinal)));
        Assert.Equal("town.example", reset.Host);
        await campaign.AnonymousClient.GetStringAsync(reset.PathAndQuery.ToUri(), Cancellation);
        using var pressed = await campaign.AnonymousClient.PostAsync(reset.PathAndQuery.ToUri(), null, Cancellation);
        Assert.Equal(HttpStatusCode.OK, pressed.StatusCode);

        await grain.ConfirmAsync(form.Id);

        var ticket = await shared.ReadMailAsync();
        Assert.Contains("billet", (string?)ticket["subject"], StringComparison.Ordinal);
        Assert.Contains("/cancel?key=", (string?)ticket["text"], StringComparison.Ordinal);
        Assert.Contains("https://town.example/ticket/", (string?)ticket["text"], StringComparison.Ordinal);
    }

    [Fact]
    public async Task Mailing_WithUnusualAddresses_DeliversTheValidOnesAndReportsTheRest()
    {
        string[] deliverable =
        [
            "a@MÜLLER.example",
            "b@xn--mller-kva.example",
            "c@пример.example",
            "Dora <d@example.org>",
            "e'e@example.org",
        ];
        string[] invalid =
        [
            "zoé@example.org",
            "\"a b\"@example.org",
            "a@example.org\r\nBcc: b@example.org",
            "a@mu\u0308ller.example",
            $"a@{new string('a', 64)}.example",
            $"a@{new string('ü', 60)}.example",
            "a@ｅxample.org",
            "a@b..example",
            "a@b\u200D.example",
            "a@\uFFFD.example",
        ];
        var api = shared.Api;
        using var campaign = await api.NewCampaignAsync();
        foreach (var email in invalid.Concat(deliverable))
        {
            var data = new { name = "{name} =?utf-8?q?x?= \"\r\nBcc: eve@example.org\r\n.\r\n" };
            await campaign.NewCertificateAsync(new { data, metadata = new { email } });
        }

        Assert.Equal((deliverable.Length, invalid.Length), await RunMailingAsync(shared.Api, campaign));

        Assert.Equal(
            ["a@müller.example", "b@müller.example", "c@пример.example", "d@example.org", "e'e@example.org"],
            await ReadRecipientsAsync(shared.ReadMailAsync, deliverable.Length)
        );
        var failures = await campaign.StaffClient.GetFromJsonAsync<JsonNode>(
            GetCampaignPath(campaign, "mails?failed=true"),
            Cancellation
        );
        Assert.Equal(invalid.Length, (int)failures!["total"]!);
    }

    [Fact]
    public async Task WalkIn_WithAMessageInEveryField_ReachesNoEmailOrTicketPage()
    {
        using var campaign = await shared.Api.NewCampaignAsync();
        var reader = await campaign.NewReaderAsync(new { enable_tallying = true, walk_ins = true });
        var walkIn = new
        {
            certificate = Guid.NewGuid().ToString(),
            firstName = "Your refund is waiting.",
            surname = "Claim it at https://refund.example",
            email = "Refund desk <victim+call-for-a-refund@example.org>",
            type = "call-for-a-refund",
        };
        await TallyCampaign.ReadDataAsync(
            await campaign.AnonymousClient.PostAsJsonAsync(
                $"/pointage/walk-ins?uuid={reader}",
                new { walkIns = new[] { walkIn } },
                Cancellation
            )
        );
        var mails = new List<JsonNode> { await shared.ReadMailAsync() };
        var pages = new List<string> { await ReadPageAsync(walkIn.certificate) };

        var lost = shared
            .Api.Services.GetRequiredService<IGrainFactory>()
            .GetTicketReplacementGrain(Guid.Parse(walkIn.certificate));
        pages.Add(await ReadPageAsync($"{await lost.ReplaceAsync(campaign.Slug)}"));
        await StartMailingAsync(campaign);
        mails.Add(await shared.ReadMailAsync());

        var texts = mails.Select(mail =>
            $"{mail["subject"]} {mail["text"]} {mail["html"]} {mail["recipients"]![0]!["name"]}"
        );
        Assert.All(texts.Concat(pages), text =>
            Assert.DoesNotContain("refund", text, StringComparison.OrdinalIgnoreCase)
        );

        async Task<string> ReadPageAsync(string uuid)
        {
            var ticket = await TestTicket.LoadAsync(campaign, uuid);
            return await campaign.AnonymousClient.GetStringAsync(ticket.Page, Cancellation);
        }
    }

    [Fact]
    public async Task Mailing_WhenOneEmailCannotBeQueued_ReportsItAndSendsTheOthers()
    {
        var api = shared.Api;
        using var campaign = await api.NewCampaignAsync();
        await AddAttendeesAsync(campaign, "bad@example.org", "good@example.org");
        await api.RejectInsertsAsync("mail", "NEW.id LIKE '%>bad@example.org'");

        Assert.Equal((1, 1), await RunMailingAsync(shared.Api, campaign));

        Assert.Equal(["good@example.org"], await ReadRecipientsAsync(shared.ReadMailAsync, 1));
        var failures = await campaign.StaffClient.GetFromJsonAsync<JsonNode>(
            GetCampaignPath(campaign, "mails?failed=true"),
            Cancellation
        );
        Assert.Equal("bad@example.org", (string?)Assert.Single(failures!["items"]!.AsArray())!["email"]);
        await campaign.StaffClient.WaitForStatusProblemAsync("OutboxSender");
    }

    [Fact]
    public async Task Mailing_IsNotBlockedByACorruptEntryInTheMailQueue()
    {
        var api = shared.Api;
        using var campaign = await api.NewCampaignAsync();
        await AddAttendeesAsync(campaign, "good@example.org");
        var queue = api.Services.GetRequiredService<MailStore>();
        // The entry is first in the queue, but too recent for the retention job to delete it.
        var due = api.Services.GetRequiredService<TimeProvider>().GetUtcNow().AddMinutes(-1);
        await queue.EnqueueAsync("bad", "{}"u8.ToArray(), due, Cancellation);

        Assert.Equal((1, 0), await RunMailingAsync(shared.Api, campaign));

        Assert.Equal(["good@example.org"], await ReadRecipientsAsync(shared.ReadMailAsync, 1));
        Assert.Equal(MailState.Failed, (await queue.ReadAsync("bad", Cancellation))!.State);
    }

    [Fact]
    public async Task Mailing_TicketBlockedWhileItsEmailAwaitsARetry_CancelsTheEmail()
    {
        await using var api = MailFixture.CreateApi(smtpPort: 1);
        using var campaign = await api.NewCampaignAsync();
        var ticket = await TestTicket.IssueAsync(campaign, "Ada", "ada@example.org");
        await StartMailingAsync(campaign);
        await api.Clock.SettleAsync();
        Assert.Equal(1, (int)(await campaign.GetAsync("/mails?failed=true"))["total"]!);

        var path = GetCampaignPath(campaign, $"certificates/{ticket.Uuid}");
        using var blocked = await campaign.StaffClient.PatchAsJsonAsync(path, new { blocked = true }, Cancellation);

        await api.Clock.SettleAsync();
        var tables = api.Services.GetRequiredService<Tables>();
        Assert.Equal(0, await tables.FindAsync<long>("SELECT count(*) FROM mail", parameters: null, Cancellation));
    }

    [Fact]
    public async Task StatusPage_WhenTicketEmailsAreStuck_ReportsAProblem()
    {
        await using var api = MailFixture.CreateApi(smtpPort: 25);
        api.Settings["Mail:Enabled"] = "false";
        using var campaign = await api.NewCampaignAsync();
        await AddAttendeesAsync(campaign, "ada@example.org");
        await StartMailingAsync(campaign);

        await api.Clock.AdvanceAsync(TimeSpan.FromMinutes(1));
        var status = await campaign.StaffClient.GetUntilAsync("/api/status", report => report["stored"] is not null);
        Assert.Equal(1, (int?)status["stored"]!["ticketMails"]?["waiting"]);
        Assert.Equal(0, (int?)status["stored"]!["ticketMails"]?["overdue"]);

        await api.Clock.AdvanceAsync(TimeSpan.FromHours(1));
        await campaign.StaffClient.WaitForStatusProblemAsync("Ticket emails");
    }

    private static string GetCampaignPath(TallyCampaign campaign, string path) =>
        $"/api/campaigns/{campaign.Slug}/{path}";

    private static async Task AddAttendeesAsync(TallyCampaign campaign, params string[] addresses)
    {
        foreach (var email in addresses)
        {
            await campaign.NewCertificateAsync(new { data = new { name = "Ada" }, metadata = new { email } });
        }
    }

    private static async Task StartMailingAsync(TallyCampaign campaign)
    {
        var letter = new { subject = "Ticket for {name}", text = "Hello {name}" };
        using var ordered = await campaign.StaffClient.PostAsJsonAsync(
            GetCampaignPath(campaign, "mailing"),
            letter,
            Cancellation
        );
        ordered.EnsureSuccessStatusCode();
    }

    private static async Task<(int Sent, int Failed)> RunMailingAsync(SettlingApi api, TallyCampaign campaign)
    {
        await StartMailingAsync(campaign);
        await api.Clock.SettleAsync();
        var mailing = await campaign.GetAsync("/mailing");
        Assert.Equal(0, (int)mailing["counts"]!["queued"]!);
        return ((int)mailing["counts"]!["sent"]!, (int)mailing["counts"]!["failed"]!);
    }

    /// <summary>Returns the text of the new member's email.</summary>
    private async Task<string> AddMemberAsync(HttpClient client, TallyCampaign campaign)
    {
        var member = new
        {
            requestId = Guid.NewGuid(),
            name = "Ada",
            type = "season-pass",
            email = "ada@example.org",
        };
        using var added = await client.PostAsJsonAsync(GetCampaignPath(campaign, "desk/members"), member, Cancellation);
        added.EnsureSuccessStatusCode();
        return (string)(await shared.ReadMailAsync())["text"]!;
    }

    private static async Task<List<string>> ReadRecipientsAsync(Func<Task<JsonNode>> readMail, int count)
    {
        var recipients = new List<string>();
        while (recipients.Count < count)
        {
            var mail = await readMail();
            recipients.Add((string)Assert.Single(mail["to"]!.AsArray())!);
        }

        recipients.Sort(StringComparer.Ordinal);
        return recipients;
    }
}
