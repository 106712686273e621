using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Faults;

/// <summary>A warden looks up a valid permit, and then a made-up number.</summary>
public sealed class WardenPage : ConsolePageUnderFault
{
    private const string ValidNumber = "730101";
    private const string MadeUpNumber = "999999";

    protected override async Task OpenAsync()
    {
        using var clerk = Site.CreateClient();
        var today = DateOnly.FromDateTime(TimeProvider.System.GetUtcNow().UtcDateTime);
        var permit = new
        {
            number = long.Parse(ValidNumber),
            lastName = "Finch",
            starts = today.AddDays(-10),
            ends = today.AddDays(10),
        };
        using var response = await clerk.PostAsJsonAsync("/api/permits", permit, Cancellation);
        response.EnsureSuccessStatusCode();

        await SignInAsync("/console/permits/lookup");

        // An impatient second tap must not change the answer.
        var field = Staff.MainContent.Locator("[type=search]");
        await field.FillAsync(ValidNumber);
        await field.EvaluateAsync("field => { field.form.requestSubmit(); field.form.requestSubmit(); }");
        await Expect(Staff.MainContent.Locator("h2.good")).ToBeVisibleAsync();
        await Expect(Staff.MainContent.Locator("[type=submit]")).ToBeEnabledAsync();
        await Expect(Staff.MainContent.Locator("h2.good")).ToHaveTextAsync("Valid");
        await Expect(Staff.MainContent.GetByText("Result as of")).ToBeVisibleAsync();
    }

    protected override Task AskAgainAsync(Fault fault) =>
        fault == Fault.SignInExpired ? Task.CompletedTask : AskAsync(MadeUpNumber);

    protected override async Task AssertNoFalseAnswerAsync(Fault fault)
    {
        await AssertNotShownAsync("Valid");
        await AssertNotShownAsync("No permit");
    }

    protected override async Task ExpectRecoveryAsync(Fault fault)
    {
        // After a lost connection, the page repeats the question by itself.
        if (fault is Fault.SignInExpired or Fault.DatabaseStopped)
        {
            await AskAsync(MadeUpNumber);
        }

        await Expect(Staff.MainContent.GetByText($"No permit has the number “{MadeUpNumber}”.")).ToBeVisibleAsync();
        await AssertNotShownAsync("Valid");
    }
}
