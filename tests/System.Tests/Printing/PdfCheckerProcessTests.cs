using System.Diagnostics;
using Actors.Api.Printing;
using Microsoft.Extensions.Logging.Abstractions;

namespace Actors.SystemTests.Printing;

/// <summary>
/// Tests the child processes that validate uploaded PDFs. To make a process hang, a test asks it to read a named pipe
/// that nothing writes to.
/// </summary>
public sealed class PdfCheckerProcessTests : IDisposable
{
    private static readonly TimeSpan s_timeLimit = TimeSpan.FromSeconds(5);

    private readonly ScratchFolder _scratch = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose() => _scratch.Dispose();

    [Fact]
    public async Task CountPages_WhileTheFilesOfOneUserHang_DoesNotBlockOtherUsers()
    {
        // The fake clock never advances, so no check times out.
        using var checkers = new PdfCheckerPool(new FakeTimeProvider(), NullLogger<PdfCheckerPool>.Instance);
        using var end = new CancellationTokenSource();
        await _scratch.WriteAsync("good.pdf", PdfBuilder.WithPageCount(3));
        await _scratch.RunAsync("mkfifo {1..20}");

        var held = Enumerable
            .Range(1, 20)
            .Select(i => checkers.CountPagesAsync(GetScratchPath($"{i}"), new("mallory"), end.Token))
            .ToList();

        var good = checkers.CountPagesAsync(GetScratchPath("good.pdf"), new("ada"), Cancellation);
        Assert.Equal(new PdfCheckResult(3), await good.WaitAsync(Poll.Timeout, Cancellation));
        Assert.DoesNotContain(held, file => file.IsCompleted);
        await end.CancelAsync();
    }

    [Fact]
    public async Task Check_ThatHangs_IsCancelledWhenTheClientDisconnects()
    {
        using var checkers = new PdfCheckerPool(TimeProvider.System, NullLogger<PdfCheckerPool>.Instance);
        using var leaving = new CancellationTokenSource();
        await _scratch.RunAsync("mkfifo endless");
        var check = checkers.CountPagesAsync(GetScratchPath("endless"), new("ada"), leaving.Token);

        await leaving.CancelAsync();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => check.WaitAsync(Poll.Timeout / 2, Cancellation));
    }

    [Fact]
    public async Task CountPages_WhenTheCheckerDoesNotRespond_ThrowsTimeout()
    {
        var clock = new FakeTimeProvider();
        using var checker = PdfChecker.Start();
        await _scratch.RunAsync("mkfifo endless");

        var counting = checker.RunAsync(new(GetScratchPath("endless")), s_timeLimit, clock, Cancellation);
        clock.Advance(TimeSpan.FromMinutes(2));

        await Assert.ThrowsAsync<TimeoutException>(() => counting);
    }

    [Fact]
    public async Task Check_WhenTheSpoolFileCannotBeOpened_ReportsAnOutage()
    {
        using var checkers = new PdfCheckerPool(TimeProvider.System, NullLogger<PdfCheckerPool>.Instance);
        var path = GetScratchPath("unmounted/upload");

        await Assert.ThrowsAsync<DependencyUnavailableException>(() =>
            checkers.CountPagesAsync(path, new("ada"), Cancellation)
        );
        await Assert.ThrowsAsync<DependencyUnavailableException>(() =>
            checkers.ConvertPhotoAsync(path, new(Fill: false, Gray: false), new("ada"), Cancellation)
        );
    }

    /// <summary>The kernel ends a process with SIGKILL when a container runs out of memory.</summary>
    [Theory]
    [InlineData("KILL", typeof(DependencyUnavailableException))]
    [InlineData("SEGV", typeof(EndOfStreamException))]
    public async Task Run_WhenASignalEndsTheWorker_BlamesTheFileOnlyForACrash(string signal, Type expected)
    {
        var start = new ProcessStartInfo("sh", ["-c", $"read request; kill -{signal} $$"])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            UseShellExecute = false,
            WorkingDirectory = _scratch.Folder,
        };
        using var checker = new PdfChecker(Process.Start(start)!);

        await Assert.ThrowsAsync(expected, () =>
            checker.RunAsync(new("good.pdf"), s_timeLimit, TimeProvider.System, Cancellation)
        );
    }

    [Fact]
    public async Task Checker_DoesNotInheritSecretEnvironmentVariables()
    {
        const string Secret = "s3cret-of-the-server";
        Environment.SetEnvironmentVariable("ACTORS_TEST_PASSWORD", Secret);
        using var checker = PdfChecker.Start();
        Environment.SetEnvironmentVariable("ACTORS_TEST_PASSWORD", null);
        await _scratch.WriteAsync("good.pdf", PdfBuilder.WithPageCount(1));
        Assert.Equal(
            new PdfCheckResult(1),
            await checker.RunAsync(new(GetScratchPath("good.pdf")), s_timeLimit, new FakeTimeProvider(), Cancellation)
        );

        // Read the environment of every PDF checker process. Ignore read errors, because the checkers of other tests
        // may exit at any moment.
        var environments = await _scratch.RunAsync(
            """
            for process in /proc/[0-9]*; do
                if grep -qszx check-pdf $process/cmdline; then tr '\0' '\n' <$process/environ || true; fi
            done
            """
        );

        Assert.Contains("DOTNET_GCHeapHardLimit=", environments, StringComparison.Ordinal);
        Assert.DoesNotContain(Secret, environments, StringComparison.Ordinal);
    }

    private string GetScratchPath(string name) => Path.Combine(_scratch.Folder, name);
}
