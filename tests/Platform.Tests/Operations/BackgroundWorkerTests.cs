using Actors.Jobs;
using Microsoft.Extensions.Hosting;

namespace Actors.Platform.Tests.Operations;

public sealed class BackgroundWorkerTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Stop_WorkThatFailsBecauseOfIt_EndsWithoutAnError()
    {
        using var worker = new FailingWorker();
        using var host = await StartAsync(worker);

        Assert.Null(await Record.ExceptionAsync(() => host.StopAsync(Cancellation)));
    }

    [Fact]
    public async Task Run_WorkThatFailsEarlier_StopsTheHostWithTheError()
    {
        using var worker = new FailingWorker();
        using var host = await StartAsync(worker);
        worker.MayContinue.SetResult();

        await Assert.ThrowsAsync<IOException>(() => host.WaitForShutdownAsync(Cancellation));
    }

    [Fact]
    public async Task Run_WorkThatLacksMemory_StartsAgain()
    {
        using var worker = new StarvedWorker();

        await worker.StartAsync(Cancellation);
        await worker.ExecuteTask!;

        Assert.Equal(2, worker.Runs);
    }

    private static async Task<IHost> StartAsync(FailingWorker worker)
    {
        var builder = Host.CreateEmptyApplicationBuilder(settings: null);
        builder.Services.AddSingleton<IHostedService>(worker);
        var host = builder.Build();
        await host.StartAsync(Cancellation);
        await worker.Started.Task;
        return host;
    }

    private sealed class StarvedWorker : BackgroundWorker
    {
        public int Runs { get; private set; }

        protected override Task WorkAsync(CancellationToken stoppingToken) =>
            ++Runs == 1 ? Task.FromException(new InsufficientMemoryException()) : Task.CompletedTask;
    }

    private sealed class FailingWorker : BackgroundWorker
    {
        public TaskCompletionSource Started { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public TaskCompletionSource MayContinue { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        protected override async Task WorkAsync(CancellationToken stoppingToken)
        {
            Started.SetResult();
            await MayContinue.Task.WaitAsync(stoppingToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            throw new IOException("The connection was closed.");
        }
    }
}
