using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Faults;

/// <summary>An employer checks a valid permit, and then a made-up number.</summary>
public sealed class PublicCheckPage : PhonePageUnderFault
{
    private const string ValidNumber = "730101";
    private const string MadeUpNumber = "999999";

    private bool _hasKeptVerdictWhileTyping;

    private ILocator Verdict => Page.Locator("#verdict");

    protected override async Task OpenAsync()
    {
        var today = DateOnly.FromDateTime(TimeProvider.System.GetUtcNow().UtcDateTime);
        var permit = new
        {
            number = long.Parse(ValidNumber),
            lastName = "Finch",
            birthDate = "1990-12-10",
            starts = today.AddDays(-10),
            ends = today.AddDays(10),
        };
        await PostAsync("/api/permits", permit);

        await OpenBrowserAsync();
        await GoToAsync("/permit");
        await Page.Locator("#born").FillAsync("10/12/1990");
        await AskAsync(ValidNumber);
        await Expect(Verdict).ToHaveTextAsync("Valid");
    }

    protected override async Task AskAgainAsync(Fault fault)
    {
        await Page.Locator("#number").FillAsync(MadeUpNumber);
        if (fault == Fault.WrongDate)
        {
            await EnterDetailsAgainAsync();
        }

        _hasKeptVerdictWhileTyping = await Verdict.IsVisibleAsync();
        if (fault == Fault.NetworkSilent)
        {
            // This answer arrives after the next question has begun.
            await AskAsync(ValidNumber);
        }

        await AskAsync(MadeUpNumber);
    }

    protected override async Task AssertNoFalseAnswerAsync(Fault fault)
    {
        await AssertAbsentAsync("This permit is valid");
        if (fault == Fault.WrongDate)
        {
            var deviceYear = await Page.EvaluateAsync<string>("String(new Date().getFullYear())");
            await AssertAbsentAsync(deviceYear);
        }
        else
        {
            await AssertAbsentAsync("Not valid");
        }

        Assert.False(_hasKeptVerdictWhileTyping, "“Valid” stayed above another number.");
    }

    protected override async Task ExpectRecoveryAsync(Fault fault)
    {
        if (fault == Fault.WrongDate)
        {
            await EnterDetailsAgainAsync();
            await AskAsync(MadeUpNumber);
        }

        await Expect(Verdict).ToBeVisibleAsync();
        if (await Page.Locator("#again").IsVisibleAsync())
        {
            await Page.Locator("#again").ClickAsync();
        }

        await Expect(Page.Locator("#meaning"))
            .ToContainTextAsync($"No currently valid permit matches the number {MadeUpNumber}");
        await AskAsync(ValidNumber);
        await Expect(Verdict).ToHaveTextAsync("Valid");
    }

    /// <summary>The page cannot tell a change of the date from a long sleep, after which it empties its form.</summary>
    private async Task EnterDetailsAgainAsync()
    {
        await Expect(Page.Locator("#born")).ToHaveValueAsync("");
        await Page.Locator("#born").FillAsync("10/12/1990");
    }

    private async Task AskAsync(string number)
    {
        await Page.Locator("#number").FillAsync(number);
        await Page.Locator("#number").PressAsync("Enter");
    }
}
