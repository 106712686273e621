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
    public async Task WebhooksGuide_Runs()
    {
        await using var guide = OpenGuide("docs/how-to/webhooks.md");
        await guide.RunToEndAsync(Cancellation);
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
