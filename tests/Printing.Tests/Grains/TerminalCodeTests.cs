namespace Actors.Printing.Tests.Grains;

/// <summary>Tests a terminal's QR codes, which are generated in advance, valid once and deleted after use.</summary>
[Collection(SharedClusterCollection.Name)]
public sealed class TerminalCodeTests(SharedCluster shared)
{
    private static readonly TimeSpan s_cleanupDelay = TimeSpan.FromSeconds(1.5);

    private readonly string _terminalId = $"hall-{Guid.NewGuid():N}";

    [Fact]
    public async Task QrTokens_AfterUse_AreDeletedFromStorage()
    {
        var cluster = shared.Cluster;
        var screen = new TerminalScreen();
        var code = await ConnectAsync(cluster, screen);
        var used = new List<string>();
        for (var i = 0; i < 4; i++)
        {
            Assert.Equal(QueueStatus.Queued, await PrintAsync(cluster, code));
            Assert.Equal(QueueStatus.UnknownToken, await PrintAsync(cluster, code));
            used.Add(code);
            code = (await screen.WaitForQrTokenAsync()).Text;
        }

        cluster.Clock.Advance(s_cleanupDelay);

        foreach (var text in used)
        {
            await WaitUntilAsync(async () => !await IsQrTokenStoredAsync(cluster, text));
        }

        Assert.True(await IsQrTokenStoredAsync(cluster, code));
        Assert.Equal(QueueStatus.Queued, await PrintAsync(cluster, code));
    }

    [Fact]
    public async Task QrToken_NoLongerDisplayed_IsValidOnlyForTheGracePeriod()
    {
        var cluster = shared.Cluster;
        var options = cluster.Services.GetRequiredService<IOptions<PrintingOptions>>().Value;
        var (displayTime, gracePeriod) = (
            TimeSpan.FromSeconds(options.QrTokenTtl),
            TimeSpan.FromSeconds(options.QrTokenDelay)
        );
        var aSecond = TimeSpan.FromSeconds(1);
        var screen = new TerminalScreen();
        var first = await ConnectAsync(cluster, screen);

        cluster.Clock.Advance(displayTime);
        var second = (await screen.WaitForQrTokenAsync()).Text;
        // The grain pushes the new QR token first, and then restarts its rotation timer. This call waits for that
        // restart, because a grain handles one call at a time.
        await GetTerminalGrain(cluster).GetAsync();
        cluster.Clock.Advance(gracePeriod + aSecond);
        Assert.Equal(QueueStatus.UnknownToken, await PrintAsync(cluster, first));

        cluster.Clock.Advance(displayTime - gracePeriod - aSecond);
        await screen.WaitForQrTokenAsync();
        cluster.Clock.Advance(gracePeriod - aSecond);
        Assert.Equal(QueueStatus.Queued, await PrintAsync(cluster, second));
    }

    [Fact]
    public async Task QrToken_GrainReactivated_IsReplacedWhenItExpires()
    {
        var cluster = shared.Cluster;
        var options = cluster.Services.GetRequiredService<IOptions<PrintingOptions>>().Value;
        var halfTheDisplayTime = TimeSpan.FromSeconds(options.QrTokenTtl) / 2;
        var (screen, connection) = (new TerminalScreen(), Guid.NewGuid());
        var first = await ConnectAsync(cluster, screen, connection);
        await cluster.DeactivateAllAsync();
        cluster.Clock.Advance(halfTheDisplayTime);
        await GetTerminalGrain(cluster)
            .RenewConnectionAsync(
                new(connection, TerminalAbilities.None),
                cluster.Grains.CreateObjectReference<ITerminalObserver>(screen)
            );

        cluster.Clock.Advance(halfTheDisplayTime);

        Assert.NotEqual(first, (await screen.WaitForQrTokenAsync()).Text);
        GC.KeepAlive(screen);
    }

    [Fact]
    public async Task ClaimToken_OutlivesTheDisplayedQrToken_AndAllowsOnePrintBeforeItExpires()
    {
        var cluster = shared.Cluster;
        var (terminal, screen, lifetime) = (GetTerminalGrain(cluster), new TerminalScreen(), TimeSpan.FromMinutes(10));
        var code = await ConnectAsync(cluster, screen);
        for (var i = 0; i <= 30; i++)
        {
            Assert.True(await terminal.ExchangeQrTokenForClaimAsync(code, $"claim{i}", lifetime));
            Assert.True(await terminal.ExchangeQrTokenForClaimAsync(code, $"claim{i}", lifetime));
            Assert.False(await terminal.ExchangeQrTokenForClaimAsync(code, "another", lifetime));
            code = (await screen.WaitForQrTokenAsync()).Text;
        }

        Assert.False(await terminal.ExchangeQrTokenForClaimAsync("claim1", "prolonged", lifetime));
        Assert.Equal(QueueStatus.UnknownToken, await PrintAsync(cluster, "claim0"));
        Assert.Equal(QueueStatus.Queued, await PrintAsync(cluster, code));

        cluster.Clock.Advance(lifetime - TimeSpan.FromSeconds(1));
        Assert.Equal(_terminalId, await cluster.Grains.GetQrTokenGrain("claim1").FindTerminalAsync());
        Assert.Equal(QueueStatus.Queued, await PrintAsync(cluster, "claim1"));
        Assert.Equal(QueueStatus.UnknownToken, await PrintAsync(cluster, "claim1"));
        cluster.Clock.Advance(TimeSpan.FromSeconds(1));
        Assert.Equal(QueueStatus.UnknownToken, await PrintAsync(cluster, "claim2"));
    }

    [Fact]
    public async Task Job_SentBeforeTheTerminalDeclaredAcknowledgementSupport_CountsAsReceivedOnDownload()
    {
        var cluster = shared.Cluster;
        var terminal = GetTerminalGrain(cluster);
        var connection = Guid.NewGuid();
        var code = await ConnectAsync(cluster, new TerminalScreen(), connection);
        var (job, command) = (Guid.NewGuid(), Guid.NewGuid());
        await PrintAsync(cluster, code, job);
        await terminal.QueueCommandAsync(command, TerminalCommand.Reboot);

        await terminal.SetAbilitiesAsync(connection, new TerminalAbilities(Acknowledges: true, Reports: true));
        await terminal.MarkSentInPrintApiFormatAsync(connection, [job, command]);

        Assert.Equal(PrintState.Queued, (await terminal.GetJobAsync(job))!.Progress.State);
        Assert.True(await terminal.TryMarkFileDownloadedAsync("stored.pdf"));
        Assert.Equal(PrintState.Taken, (await terminal.GetJobAsync(job))!.Progress.State);
        Assert.Equal(CancelStatus.Taken, await terminal.CancelJobAsync(job));
        Assert.Equal(0, (await terminal.GetAsync()).Waiting);
    }

    [Fact]
    public async Task Print_NextQrTokenWasStoredInAdvance_WritesNoNewToken()
    {
        var states = new WriteCountingStorage();
        await using var cluster = await GrainCluster.StartAsync(options => options.ConfigureServices = states.Install);
        var screen = new TerminalScreen();
        var code = await ConnectAsync(cluster, screen);
        cluster.Clock.Advance(s_cleanupDelay);
        await WaitUntilAsync(() => Task.FromResult(states.GetWriteCount("qr-token") == 2));

        Assert.Equal(QueueStatus.Queued, await PrintAsync(cluster, code));

        Assert.Equal(2, states.GetWriteCount("qr-token"));
        Assert.NotEqual(code, (await screen.WaitForQrTokenAsync()).Text);
    }

    [Fact]
    public async Task LastOnlineTime_AfterTheApiProcessDies_IsWhenTheConnectionWasLastRenewed()
    {
        var cluster = shared.Cluster;
        var (screen, connection) = (new TerminalScreen(), Guid.NewGuid());
        await ConnectAsync(cluster, screen, connection);
        cluster.Clock.Advance(TimeSpan.FromSeconds(20));
        var lastRenewal = cluster.Clock.GetUtcNow();
        await GetTerminalGrain(cluster)
            .RenewConnectionAsync(
                new(connection, TerminalAbilities.None),
                cluster.Grains.CreateObjectReference<ITerminalObserver>(screen)
            );
        cluster.Clock.Advance(TimeSpan.FromSeconds(10));
        await screen.WaitForQrTokenAsync();

        cluster.Clock.Advance(TimeSpan.FromMinutes(2));

        Assert.Equal(lastRenewal, (await GetTerminalGrain(cluster).GetAsync()).SeenAt);
    }

    private ITerminalGrain GetTerminalGrain(GrainCluster cluster) => cluster.Grains.GetTerminalGrain(_terminalId);

    private async Task<string> ConnectAsync(GrainCluster cluster, TerminalScreen screen, Guid? connection = null)
    {
        var reference = cluster.Grains.CreateObjectReference<ITerminalObserver>(screen);
        var outcome = await GetTerminalGrain(cluster)
            .ConnectAsync(
                new ConnectTerminal(connection ?? Guid.NewGuid(), IsRepeated: false, TerminalAbilities.None),
                reference
            );
        return outcome.Token!.Text;
    }

    private async Task<QueueStatus?> PrintAsync(GrainCluster cluster, string code, Guid? job = null) =>
        (
            await GetTerminalGrain(cluster)
                .QueueJobAsync(
                    new QueuePrintJob(
                        job ?? Guid.NewGuid(),
                        code,
                        [
                            new QueuedFile(
                                Guid.NewGuid(),
                                "AB12CD",
                                "stored.pdf",
                                PrintOptions.Default,
                                Sheets: 1,
                                Owner: null,
                                Guid.NewGuid(),
                                "a.pdf",
                                ExpiresAt: cluster.Clock.GetUtcNow().AddDays(7)
                            ),
                        ]
                    )
                )
        ).Status;

    private static Task<bool> IsQrTokenStoredAsync(GrainCluster cluster, string code) =>
        cluster.HasStoredStateAsync(cluster.Grains.GetQrTokenGrain(code), "qr-token");

    private static Task WaitUntilAsync(Func<Task<bool>> condition) =>
        Poll.UntilAsync(condition, TestContext.Current.CancellationToken);
}
