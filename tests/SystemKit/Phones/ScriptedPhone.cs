namespace Actors.SystemKit;

/// <summary>A simulated phone that is operated through JavaScript, which works in every browser engine.</summary>
public abstract class ScriptedPhone
{
    /// <summary>The Chromium phone, or null if this phone runs another engine.</summary>
    public Phone? Chromium { get; protected set; }

    /// <summary>Evaluates a JavaScript expression in the page, awaits it and returns the result as a string.</summary>
    public Task<string> EvaluateAsync(string expression) =>
        EvaluateToStringAsync($"(async () => String(await ({expression})))()");

    /// <summary>Waits until a JavaScript expression is true in the page.</summary>
    public async Task WaitUntilAsync(string condition)
    {
        var startedAt = TimeProvider.System.GetTimestamp();
        while (await EvaluateAsync($"!!({condition})") != "true")
        {
            if (TimeProvider.System.GetElapsedTime(startedAt).TotalMilliseconds > Phone.TimeoutMs)
            {
                var pageText = await EvaluateAsync("document.body.innerText");
                var log = string.Join('\n', Chromium?.BrowserLog.TakeLast(10) ?? []);
                throw new TimeoutException($"Timed out waiting for: {condition}\nThe page shows:\n{pageText}\n{log}");
            }

            await Task.Delay(TimeSpan.FromMilliseconds(100), TimeProvider.System);
        }
    }

    /// <summary>
    /// Waits until an element is visible and contains the text. An element of the details sheet must only not be
    /// hidden, so that the sheet need not be opened.
    /// </summary>
    public Task ExpectTextAsync(string id, string text) =>
        WaitUntilAsync(
            $$"""
            (element => (element.closest('#details') ? !element.hidden : element.checkVisibility())
              && element.innerText.includes({{JsonSerializer.Serialize(text)}}))({{BuildElementScript(id)}})
            """
        );

    /// <summary>Taps an element once it is visible.</summary>
    public async Task TapAsync(string id)
    {
        await WaitUntilAsync($"{BuildElementScript(id)}?.checkVisibility()");
        await EvaluateAsync($"{BuildElementScript(id)}.click()");
    }

    /// <summary>
    /// Types a code's text as a handheld scanner does. Returns the kind and the text of the scan result, such as
    /// "admitted: …".
    /// </summary>
    /// <param name="screenshotName">The name under which to save a screenshot of the result, or null for none.</param>
    public Task<string> ScanAsync(string code, string? screenshotName = null) =>
        ReadScanResultAsync($"({Phone.TypeAsScannerScript})({JsonSerializer.Serialize(code)})", screenshotName);

    /// <summary>
    /// Saves a screenshot of Chromium in the folder named by ACTORS_PICTURES, if that variable is set.
    /// </summary>
    public Task SaveScreenshotAsync(string? name) =>
        name is null || Chromium is null ? Task.CompletedTask : Chromium.SaveScreenshotAsync(name);

    protected static string BuildElementScript(string id) => $"document.getElementById('{id}')";

    /// <summary>Evaluates a JavaScript expression whose value is a promise of a string.</summary>
    protected abstract Task<string> EvaluateToStringAsync(string expression);

    /// <summary>
    /// Runs a script that causes a scan. Returns the scan's result and dismisses it. If the API is slow, waits for the
    /// result that replaces "unconfirmed".
    /// </summary>
    protected async Task<string> ReadScanResultAsync(string scanScript, string? screenshotName)
    {
        var answer = await EvaluateAsync(
            $$"""
            new Promise((resolve, reject) => {
              const answer = {{BuildElementScript("answer")}};
              const fail = () => reject(new Error(`No scan result. The page shows: ${document.body.innerText}`));
              const timer = setTimeout(fail, {{(int)Phone.TimeoutMs}});
              const observer = new MutationObserver(() => {
                if (!answer.open || answer.dataset.tone === 'unconfirmed') return;
                observer.disconnect();
                clearTimeout(timer);
                resolve(`${answer.dataset.tone}: ${answer.innerText}`);
              });
              observer.observe(answer, { attributeFilter: ['open', 'data-tone'] });
              {{scanScript}};
            })
            """
        );
        await SaveScreenshotAsync(screenshotName);
        await EvaluateAsync(
            $$"""
            new Promise(resolve => {
              const answer = {{BuildElementScript("answer")}};
              if (!answer.open) resolve();
              answer.onclose = resolve;
              answer.close();
            })
            """
        );
        return answer;
    }
}
