using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Tallying;

public sealed class CodesConsoleTests
{
    private const string AttendeesCsv = """
        Gala 2027

        Invité;Prénom;Courriel;N° de billet;Statut;Valable jusqu’au;Place
        Müller;Zoé;zoe@example.org;1;Validé;03/04/2036;A 12
        Müller;Léo;zoe@example.org;2;Payé;03/04/2036;A 13
        Lefèvre;Inès;ines@example.org;3;Validé;bientôt;B 1
        Roy;Max;max@example.org;4;Annulé;03/04/2036;B 2
        """;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task ImportPeople_MapsColumns_ShowsAPreview_ReturnsRejectedRows_AndUpdatesPeople()
    {
        var api = await SharedServer.GetAsync();
        var slug = TestApi.NewCampaignSlug();
        using var door = await api.CreateCampaignAsync(slug);
        await using var desk = await ConsoleBrowser.OpenAsync(api.BaseAddress, $"/console/campaigns/{slug}/tickets");
        await desk.ClickAsync("Import attendees");
        var file = CodePagesEncodingProvider.Instance.GetEncoding(1252)!.GetBytes(AttendeesCsv);
        await ChooseAndMapAsync("gala.csv", file);
        await Expect(desk.Row("Inès Lefèvre")).ToContainTextAsync("is not a date");

        // A reload clears the file input, but choosing the file again restores the column mapping.
        await desk.Page.ReloadAsync();
        await desk.ChooseFileAsync("gala.csv", file);
        await Expect(desk.Row("Zoé Müller")).ToContainTextAsync("→ 3 April 2036");
        await Expect(desk.Field("A – Invité")).ToHaveValueAsync("lastName");
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-import");
        await desk.ClickAsync("Import", desk.MainContent.Locator("form"));
        var refused = await desk.DownloadAsync("Download refused rows");
        await Expect(desk.DetailValue("New")).ToHaveTextAsync("2");

        await desk.ClickAsync("Import another file");
        await desk.ChooseFileAsync("refused-rows.xlsx", refused);
        await desk.Field("C – Invité").SelectOptionAsync("Last name");
        await desk.Field("H – Valable jusqu’au").SelectOptionAsync("Not imported");
        await Expect(desk.Row("Inès")).ToContainTextAsync("New");
        await desk.ClickAsync("Import", desk.MainContent.Locator("form"));

        await desk.ClickAsync("Import another file");
        await ChooseAndMapAsync(
            "later.csv",
            Encoding.UTF8.GetBytes(
                new StringBuilder(AttendeesCsv).Replace("Müller;Zoé", "Roy;Zoé").Replace("Payé", "Remboursé").ToString()
            )
        );
        await Expect(desk.Row("Zoé Roy")).ToContainTextAsync("The name was Zoé Müller");
        await desk.Field("Revoke cancelled tickets instead of blocking them").CheckAsync();
        await desk.ClickAsync("Import, and revoke 1");
        await desk.ClickAsync("Send the tickets");
        await Expect(desk.MainContent).ToContainTextAsync("No mail server is set");
        await desk.OpenTabAsync("Tickets", "Badges");
        var printed = await new Printout(await desk.DownloadAsync("Download PDF")).ReadPageTextsAsync();
        Assert.Matches(@"^Concert Inès Lefèvre \S+ Concert Zoé Roy \S+ $", Assert.Single(printed));

        async Task ChooseAndMapAsync(string name, byte[] content)
        {
            await desk.ChooseFileAsync(name, content);
            await desk.Field("A – Invité").SelectOptionAsync("Last name");
            await desk.Field("What comes first in 03/04/2036?").SelectOptionAsync("The day");
        }
    }

    [Fact]
    public async Task Tickets_MailAccountOverItsQuota_ShowWhyAndAreSentAfterTheSettingsChange()
    {
        await using var full = await MailServer.StartAsync(settings: new { quota = Enumerable.Repeat(true, 99) });
        await using var working = await MailServer.StartAsync();
        await using var api = await ApiProcess.StartAsync(Cancellation);
        using var door = await CampaignClient.CreateAsync(api, "gala", Cancellation);
        using var client = api.CreateClient();
        var server = new
        {
            host = "127.0.0.1",
            port = full.Port,
            security = "none",
            from = "desk@example.org",
        };
        using var saved = await client.PutAsJsonAsync("/api/organisation/mail-server", server, Cancellation);
        var booking = new
        {
            buyerEmail = "jo@example.org",
            tickets = new[] { new { id = Guid.NewGuid() } },
            send = true,
        };
        using var booked = await client.PostAsJsonAsync("/api/campaigns/gala/bookings", booking, Cancellation);

        await using var desk = await ConsoleBrowser.OpenAsync(api.BaseAddress, "/console/campaigns/gala/tickets");
        await Expect(desk.MainContent).ToContainTextAsync("has reached its sending limit");
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-tickets-paused");
        var findings = await client.GetStringAsync(
            new Uri(api.BaseAddress, "/api/campaigns/gala/readiness"),
            Cancellation
        );
        Assert.Contains("tickets_stalled", findings, StringComparison.Ordinal);
        await desk.ClickAsync("Resume now");
        await Expect(desk.StatusNotice).ToContainTextAsync("Trying again");
        await desk.ClickAsync("Email settings");
        await desk.Field("Emails per hour").FillAsync("1800");
        await desk.Field("Port").FillAsync($"{working.Port}");
        await desk.ClickAsync("Save changes");

        Assert.Equal("jo@example.org", (string?)(await working.WaitForNextMailAsync())["to"]![0]);
        await Expect(desk.MainContent).Not.ToContainTextAsync("is paused");
    }

    [Fact]
    public async Task QrCodes_ArePrintedAndEmailedOnce_DespiteAnApiCrash()
    {
        await using var smtp = await MailServer.StartAsync();
        string[] settings =
        [
            "--Mail:Host=127.0.0.1",
            $"--Mail:Port={smtp.Port}",
            "--Mail:Security=none",
            "--Mail:From=desk@example.org",
        ];
        await using var api = await ApiProcess.StartAsync(Cancellation, [.. settings, "--Mail:Enabled=false"]);
        using var door = await CampaignClient.CreateAsync(api, "gala", Cancellation);
        var (_, withoutAddress) = await door.AddCertificateAsync("Ada Lovelace", Cancellation);
        using var client = api.CreateClient();
        await ImportAsync("Zoé Müller;Zoe@example.org\nMax Roy;nobody@example.org\nLéo Petit;nobody.else@example.org");
        await using var desk = await ConsoleBrowser.OpenAsync(api.BaseAddress, "/console/campaigns/gala/badges");
        await desk.Field("Format").SelectOptionAsync("Label printer, 100 × 62 mm");
        await Expect(desk.DetailValue("Pages")).ToHaveTextAsync("4");
        await Expect(desk.MainContent.GetByRole(AriaRole.Img, new() { Name = "Badge for" })).ToHaveCountAsync(4);
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-badges");
        Assert.Equal(
            [withoutAddress],
            await new Printout(await desk.DownloadAsync("Download PDF")).ReadQrCodesAsync("console-label")
        );

        await desk.ClickAsync("Tickets");
        var preview = desk.Page.Locator("mail-preview");
        await Expect(preview.GetByAltText("Ticket QR code")).ToBeVisibleAsync();
        await Expect(desk.PageHeading).ToHaveCountAsync(1);
        await desk.Field("Message").FillAsync("Dear {firstname}");
        await Expect(desk.MainContent).ToContainTextAsync("{firstname} is not a placeholder");
        await desk.Field("Message").FillAsync("Dear {first_name}");
        await Expect(preview.GetByText("Dear Camille")).ToBeVisibleAsync();
        await desk.ClickAsync("Send tickets");
        await desk.SubmitDialogAsync();
        await desk.ClickAsync("Stop sending");
        await Expect(desk.DetailValue("Not sent yet")).ToHaveTextAsync("3");
        await desk.ClickAsync("Send tickets");
        await desk.Dialog.GetByText("Send 3 emails").DblClickAsync();
        await Expect(desk.MainContent.GetByRole(AriaRole.Progressbar)).ToHaveAttributeAsync("max", "3");
        await desk.Page.GotoAsync("about:blank");
        await api.KillAsync();
        await api.RestartAsync(Cancellation, settings);

        var mail = await smtp.WaitForNextMailAsync();
        Assert.Equal("Concert: ticket for Zoé Müller", (string?)mail["subject"]);
        using var guest = api.CreateClient(admin: false);
        var link = ((string)mail["text"]!)
            .Split('\n')
            .First(line => line.Contains("/ticket/", StringComparison.Ordinal));
        var ticketPage = WebUtility.HtmlDecode(await guest.GetStringAsync(new Uri(link), Cancellation));
        Assert.Contains((string)mail["images"]!["<qr-code@actors>"]!, ticketPage, StringComparison.Ordinal);
        await desk.Page.GotoAsync("/console/campaigns/gala/tickets");
        await Expect(desk.DetailValue("Failed")).ToHaveTextAsync("2");
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-tickets");
        await desk.MainContent.Locator(".segments").GetByText("Failed").ClickAsync();
        await Expect(desk.MainContent.Locator(".list tbody tr")).ToHaveCountAsync(2);
        await desk.ClickAsync("Send again", desk.Row("no such user nobody@example.org"));
        await desk.Field("Email address").FillAsync("max@example.org");
        await ImportAsync("Inès Lefèvre;ines@example.org");
        await desk.SubmitDialogAsync();
        Assert.Equal("max@example.org", (string?)(await smtp.WaitForNextMailAsync())["to"]![0]);

        await Expect(desk.DetailValue("Not sent yet")).ToHaveTextAsync("1");
        await desk.ClickAsync("Send tickets");
        await desk.ClickAsync("Send 1 email");
        Assert.Equal("ines@example.org", (string?)(await smtp.WaitForNextMailAsync())["to"]![0]);
        await Expect(desk.DetailValue("Sent")).ToHaveTextAsync("3");

        await desk.ClickAsync("Attendees");
        await Expect(desk.Row("Ada Lovelace")).ToBeVisibleAsync();
        await desk.Field("Search").FillAsync("petit");
        await Expect(desk.MainContent.Locator(".list tbody tr")).ToHaveCountAsync(1);
        await desk.ClickAsync("Write to this list");
        await desk.Field("Subject").FillAsync("Rain at {event}");
        await desk.Field("Message").FillAsync("Bring a coat, {first_name}.");
        await Expect(preview.GetByText("Bring a coat, Camille.")).ToBeVisibleAsync();
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-attendee-message");
        await desk.ClickAsync("Send a test");
        await desk.Field("Email address").FillAsync("me@example.org");
        await desk.SubmitDialogAsync();
        Assert.Equal("Rain at Concert", (string?)(await smtp.WaitForNextMailAsync())["subject"]);
        await desk.ClickAsync("Review and send");
        await desk.ClickAsync("Send 1 email");
        await desk.ClickAsync("Details", desk.Row("1 email failed"));
        await Expect(desk.Dialog).ToContainTextAsync("no such user");
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-attendee-message-failures");

        async Task ImportAsync(string rows)
        {
            using var response = await client.PostAsync(
                new Uri("/api/campaigns/gala/import", UriKind.Relative),
                new StringContent($"Name;Email\n{rows}"),
                Cancellation
            );
            response.EnsureSuccessStatusCode();
        }
    }
}
