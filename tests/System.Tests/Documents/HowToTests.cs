namespace Actors.SystemTests.Documents;

/// <summary>Runs the guides in docs/how-to against the built API.</summary>
public sealed class HowToTests(HowToServer server) : IClassFixture<HowToServer>
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task TallyingGuide_RunsAndRevokesALeakedReader()
    {
        await using var guide = OpenGuide("docs/how-to/tallying.md");
        await guide.RunToEndAsync(Cancellation);

        await using var ownReader = OpenGuide("docs/how-to/own-reader.md");
        Directory.CreateSymbolicLink(Path.Combine(ownReader.Folder, "web"), Repository.PathOf("web"));
        File.Copy(Path.Combine(guide.Folder, "code.png"), Path.Combine(ownReader.Folder, "code.png"));
        await ownReader.RunCommandsAsync(
            await guide.RunCommandsAsync(
                "echo \"${ACTORS@A} ${AUTH@A} ${CERT@A} ${READER@A} ${OTHER@A}\"",
                Cancellation
            ),
            Cancellation
        );
        await ownReader.RunToEndAsync(Cancellation);

        await using var security = OpenGuide("docs/operate/security.md");
        await security.RunCommandsAsync(
            await guide.RunCommandsAsync("echo \"${ACTORS@A} ${AUTH@A} ${READER@A} ${READER_ID@A}\"", Cancellation),
            Cancellation
        );
        await security.RunSectionAsync("When something leaked", Cancellation);
        var rejection = await security.RunCommandsAsync(
            """curl "$ACTORS/pointage/?uuid=$READER" --json '{"events":[]}' # fails""",
            Cancellation
        );
        Assert.Contains("reader_expired", rejection, StringComparison.Ordinal);
    }

    [Fact]
    public async Task ClientsGuide_GeneratesWorkingClientsAndPassesTheLinter()
    {
        // The guide adds data to every module, which would change what the other guides show.
        await using var ownServer = new HowToServer();
        await ownServer.InitializeAsync();
        await using var bbb = await BbbDouble.StartAsync();
        await using var guide = OpenGuide("docs/how-to/clients.md", ownServer.Api);
        guide.Variables["BBB_URL"] = bbb.Address.ToString();
        guide.Variables["BBB_SECRET"] = bbb.Secret;
        guide.Variables["TMPDIR"] = guide.Folder;
        await guide.RunToEndAsync(Cancellation);
    }

    [Fact]
    public async Task EntryRulesGuide_Runs()
    {
        await using var guide = OpenGuide("docs/how-to/entry-rules-api.md");
        await guide.RunToEndAsync(Cancellation);
    }

    [Fact]
    public async Task PrintingGuide_Runs()
    {
        await using var guide = OpenGuide("docs/how-to/printing-api.md");
        await File.WriteAllBytesAsync(Path.Combine(guide.Folder, "a.pdf"), PdfBuilder.WithPageCount(2), Cancellation);
        File.Copy(SampleFiles.GetPath("photo.jpg"), Path.Combine(guide.Folder, "photo.jpg"));
        await guide.RunToEndAsync(Cancellation);
    }

    [Fact]
    public async Task MeetingsGuide_RunsWithoutBigBlueButtonAndThenAddsAServer()
    {
        // The sample data would change what the other guides show.
        await using var ownServer = new HowToServer();
        await ownServer.InitializeAsync();
        await using var guide = OpenGuide("docs/how-to/meetings-api.md", ownServer.Api);
        await guide.RunUpToSectionAsync("Add a real server", Cancellation);

        await using var bbb = await BbbDouble.StartAsync();
        guide.Variables["BBB_URL"] = bbb.Address.ToString();
        guide.Variables["BBB_SECRET"] = bbb.Secret;
        await guide.RunToEndAsync(Cancellation);
    }

    [Fact]
    public async Task NotificationsGuide_Runs()
    {
        await using var guide = OpenGuide("docs/how-to/notifications-api.md");
        await guide.RunToEndAsync(Cancellation);
    }

    [Fact]
    public async Task PublikGuide_Runs()
    {
        await using var guide = OpenGuide("docs/how-to/publik.md");
        await guide.RunToEndAsync(Cancellation);
    }

    [Fact]
    public async Task PortalGuide_RunsAndItsWebhookHearsOfEachStep()
    {
        const string LastSection = "7. Keep the portal current";
        await using var bbb = await BbbDouble.StartAsync();
        await using var receiver = await WebhookReceiver.StartAsync();
        await using var ownServer = new HowToServer
        {
            Settings =
            [
                $"--Bbb:Servers:visio:Url={bbb.Address}",
                $"--Bbb:Servers:visio:Secret={bbb.Secret}",
                "--Webhooks:InternalHosts=127.0.0.1",
            ],
        };
        await ownServer.InitializeAsync();
        await using var guide = OpenGuide("docs/how-to/portal.md", ownServer.Api);
        guide.Replacements["https://portal.example.org/actors-events"] = receiver.Url;
        await guide.RunUpToSectionAsync(LastSection, Cancellation);
        var secret = await guide.RunCommandsAsync("echo $SECRET", Cancellation);
        await guide.RunNextBlockAsync(LastSection, Cancellation);

        List<string> awaited =
        [
            "meeting.created",
            "tally.ticket_issued",
            "permit.issued",
            "message.unreached",
            "meeting.moved",
        ];
        while (awaited.Count > 0)
        {
            var received = await receiver.WaitForNextWebhookAsync();
            Assert.True(received.IsSignedWith(secret));
            awaited.Remove(received.Type);
            if (received.Type is "meeting.moved")
            {
                await File.WriteAllTextAsync(Path.Combine(guide.Folder, "event.json"), received.Body, Cancellation);
            }
        }

        await guide.RunToEndAsync(Cancellation);
        var list = await guide.RunCommandsAsync(
            """curl -H "Authorization: Bearer $USER_TOKEN" $ACTORS/push/notifications""",
            Cancellation
        );
        Assert.Contains("Your permit is ready", list, StringComparison.Ordinal);
    }

    [Fact]
    public async Task DataRequestsGuide_Runs()
    {
        await using var guide = OpenGuide("docs/how-to/data-requests.md");
        await guide.RunToEndAsync(Cancellation);
    }

    private Document OpenGuide(string name, ApiProcess? api = null)
    {
        api ??= server.Api;
        var guide = new Document(name) { Replacements = { ["localhost:5080"] = api.BaseAddress.Authority } };
        Directory.CreateSymbolicLink(Path.Combine(guide.Folder, "data"), api.DataPath);
        return guide;
    }
}
