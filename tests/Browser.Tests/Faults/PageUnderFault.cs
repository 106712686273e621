using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Faults;

/// <summary>A row of the <see cref="FaultTable"/>: how a person uses one page. Each cell has a new instance.</summary>
public abstract class PageUnderFault : IAsyncDisposable
{
    private const int WrongDays = 400;

    /// <summary>The page in the browser, once <see cref="OpenAsync"/> has finished.</summary>
    protected abstract IPage Page { get; }

    protected FaultSite Site { get; private set; } = null!;

    protected static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    /// <summary>Runs one cell. It reports every promise that the page breaks, and not only the first.</summary>
    /// <param name="expected">Words that the page must show while the fault lasts.</param>
    public async Task CheckAsync(Fault fault, string expected)
    {
        Site = await FaultSite.StartAsync(fault, await PrepareSettingsAsync());
        await OpenAsync();

        await BreakAsync(fault);
        await AskAgainAsync(fault);
        var broken = new List<string>();
        await NoteFailureAsync($"It does not say “{expected}”.", () =>
            Expect(Page.Locator("body")).ToContainTextAsync(expected, new() { UseInnerText = true })
        );
        await NoteFailureAsync("It shows an answer that it cannot know.", () => AssertNoFalseAnswerAsync(fault));
        if (Environment.GetEnvironmentVariable("ACTORS_PICTURES") is { } folder)
        {
            await Page.ScreenshotAsync(new() { Path = Path.Combine(folder, $"fault-{GetType().Name}-{fault}.png") });
        }

        await RepairAsync(fault);
        await NoteFailureAsync("It does not recover.", () => ExpectRecoveryAsync(fault));
        await NoteFailureAsync("It still reports the fault.", () =>
            Expect(Page.Locator("body")).Not.ToContainTextAsync(expected, new() { UseInnerText = true })
        );
        Assert.True(broken.Count == 0, string.Join('\n', broken));

        async Task NoteFailureAsync(string promise, Func<Task> check)
        {
            try
            {
                await check();
            }
            catch (Exception exception)
                when (exception is PlaywrightException or TimeoutException or Xunit.Sdk.XunitException)
            {
                var text = (await Page.Locator("body").InnerTextAsync()).ReplaceLineEndings(" | ");
                broken.Add($"{promise} {exception.Message.Split('\n')[0]}\n  The page reads: {text}");
            }
        }
    }

    public virtual async ValueTask DisposeAsync()
    {
        if (Site is not null)
        {
            await Site.DisposeAsync();
        }

        GC.SuppressFinalize(this);
    }

    /// <summary>Starts the page's partners, and returns the installation's settings as on the command line.</summary>
    protected virtual Task<string[]> PrepareSettingsAsync() => Task.FromResult<string[]>([]);

    /// <summary>Creates the data, opens the page in English, and waits for a first verdict or figure.</summary>
    protected abstract Task OpenAsync();

    /// <summary>Asks the next question while the fault lasts. A page that only shows live figures has none.</summary>
    protected virtual Task AskAgainAsync(Fault fault) => Task.CompletedTask;

    /// <summary>
    /// Asserts that the first verdict does not stand for the new question, and that no stale figure passes for a live
    /// one. It must not wait, because the page has already reported the fault.
    /// </summary>
    protected abstract Task AssertNoFalseAnswerAsync(Fault fault);

    /// <summary>Does what the page has advised, and waits for a correct, current answer.</summary>
    protected abstract Task ExpectRecoveryAsync(Fault fault);

    /// <summary>Causes the fault. Override it for a partner, for storage and for the page's credential.</summary>
    protected virtual Task BreakAsync(Fault fault) =>
        fault == Fault.WrongDate ? SetDeviceDateAsync(-WrongDays) : Site.BreakAsync(fault);

    protected virtual Task RepairAsync(Fault fault) =>
        fault == Fault.WrongDate ? SetDeviceDateAsync(daysFromNow: 0) : Site.RepairAsync(fault);

    private Task SetDeviceDateAsync(int daysFromNow) =>
        Page.Context.Clock.SetSystemTimeAsync(TimeProvider.System.GetUtcNow().AddDays(daysFromNow).UtcDateTime);
}
