using Actors.Api.Printing;

namespace Actors.Printing.Tests.Api;

/// <summary>Tests that the PDF checker does not time out on a simple file just because the machine is busy.</summary>
public sealed class PdfCheckerTests : IDisposable
{
    private static readonly TimeSpan s_timeLimit = TimeSpan.FromSeconds(5);

    private readonly string _path = Path.Combine(Path.GetTempPath(), $"actors-pdf-{Guid.NewGuid():N}");
    private readonly FakeTimeProvider _clock = new();
    private readonly PdfChecker _checker = PdfChecker.Start();

    public void Dispose()
    {
        _checker.Dispose();
        File.Delete(_path);
    }

    [Fact]
    public async Task CountPages_OnABusyMachine_DoesNotTimeOut()
    {
        await File.WriteAllBytesAsync(_path, PdfBuilder.WithPageCount(3), TestContext.Current.CancellationToken);

        var counting = _checker.RunAsync(new(_path), s_timeLimit, _clock, TestContext.Current.CancellationToken);
        _clock.Advance(2 * s_timeLimit);

        Assert.Equal(new PdfCheckResult(3), await counting);
    }
}
