using System.Diagnostics;
using Actors.Api.Printing;
using Microsoft.Extensions.Logging.Abstractions;

namespace Actors.Api.Tests.Printing;

/// <summary>A file of a few hundred bytes that somebody made to stop the printing.</summary>
public sealed class HostilePdfTests
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(1);

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task ContentThatContainsItself_IsAnsweredAndTheLogStaysQuiet()
    {
        var api = new PrintApi();
        await api.InitializeAsync();
        await using var _ = api;

        using var taken = await api.UploadAsync(await api.RegisterAsync(), PdfBuilder.ContentOfItself());

        Assert.Equal(HttpStatusCode.OK, taken.StatusCode);
        Assert.True(api.Process.Output.Length < 10_000, $"the log has {api.Process.Output.Length} characters");
    }

    [Theory]
    [InlineData(60, 1, 60)]
    [InlineData(10, 3, 1_000)]
    [InlineData(10, 5, 100_000)]
    [InlineData(100, 12, null)]
    public async Task BranchNamedManyTimes_CountsAsOftenAsItIsPrinted(int times, int levels, int? pages)
    {
        using var checkers = new PdfCheckers(TimeProvider.System, NullLogger<PdfCheckers>.Instance);
        var path = Path.GetTempFileName();
        await File.WriteAllBytesAsync(path, PdfBuilder.Branches(times, levels, declared: 1), Cancel);
        Assert.Equal(pages, (await checkers.CountPagesAsync(path, "ada", Cancel)).Pages);
        File.Delete(path);
    }

    [Fact]
    public async Task FilesOfOnePerson_ThatNeverEnd_HoldUpNobodyElses()
    {
        using var checkers = new PdfCheckers(TimeProvider.System, NullLogger<PdfCheckers>.Instance);
        using var end = new CancellationTokenSource();
        var folder = Directory.CreateTempSubdirectory("actors-pdf-").FullName;
        var good = Path.Combine(folder, "good.pdf");
        await File.WriteAllBytesAsync(good, PdfBuilder.Pages(3), Cancel);
        // nobody ever writes to these, so that opening one waits for good
        var endless = Enumerable.Range(0, 20).Select(i => Path.Combine(folder, $"{i}")).ToList();
        using (var made = Process.Start("mkfifo", endless))
        {
            await made.WaitForExitAsync(Cancel);
        }

        var held = endless.ConvertAll(path => checkers.CountPagesAsync(path, "mallory", end.Token));

        Assert.Equal(new PdfCheck(3), await checkers.CountPagesAsync(good, "ada", Cancel).WaitAsync(Patience, Cancel));
        Assert.DoesNotContain(held, file => file.IsCompleted);
        await end.CancelAsync();
    }

    [Fact]
    public async Task Check_ThatNeverEnds_IsCancelledWhenTheClientLeaves()
    {
        using var checkers = new PdfCheckers(TimeProvider.System, NullLogger<PdfCheckers>.Instance);
        using var folder = new Samples();
        using var leaving = new CancellationTokenSource();
        // Opening a pipe without a writer blocks the checker.
        await folder.RunAsync("mkfifo endless");
        var check = checkers.CountPagesAsync(Path.Combine(folder.Folder, "endless"), "ada", leaving.Token);

        await leaving.CancelAsync();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => check.WaitAsync(Patience / 2, Cancel));
    }

    [Fact]
    public async Task Checker_IsGivenNoSecretOfTheServer()
    {
        const string Secret = "s3cret-of-the-server";
        Environment.SetEnvironmentVariable("ACTORS_TEST_PASSWORD", Secret);
        using var checker = PdfChecker.Start();
        var started = Process.GetProcesses().Where(process => File.Exists($"/proc/{process.Id}/cmdline") && CommandOf(process).EndsWith("\0check-pdf\0", StringComparison.Ordinal)).ToList();
        Assert.NotEmpty(started);
        Assert.DoesNotContain(started, process => File.ReadAllText($"/proc/{process.Id}/environ").Contains(Secret, StringComparison.Ordinal));

        static string CommandOf(Process process)
        {
            try
            {
                return File.ReadAllText($"/proc/{process.Id}/cmdline");
            }
            catch (IOException)
            {
                // it has ended
                return "";
            }
        }
    }
}
