using System.Reflection;
using Actors.Api.StaffConsole;
using Microsoft.AspNetCore.Components;
using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Administration;

public sealed class EveryPageTests
{
    private const string Slug = "civic-days";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    /// <summary>
    /// Opens every console page that needs no record other than an event and an attendee. It checks French, whose texts
    /// are the longest, and also English if screenshots are requested. The yellow brand is the hardest for contrast.
    /// </summary>
    [Fact]
    public async Task ConsolePages_WithAYellowBrand_AreAccessibleAndFitEveryScreen()
    {
        await using var api = await TestApi.StartAsync(
            "--Organisation:Name=Ville de Montclair",
            "--Organisation:Colour=#ffd400"
        );
        using var campaign = await api.CreateCampaignAsync(Slug);
        var (certificate, _) = await campaign.AddCertificateAsync("Claire Aubert", Cancellation);
        var paths = ApiModules
            .All.Select(module => module.GetType().Assembly)
            .Append(typeof(ConsoleComponent).Assembly)
            .Distinct()
            .SelectMany(assembly => assembly.GetTypes())
            .SelectMany(type => type.GetCustomAttributes<RouteAttribute>())
            .Select(route => route.Template.Replace("{slug}", Slug).Replace("{uuid}", certificate))
            .Where(path => !path.Contains('{'))
            .ToList();
        Assert.True(paths.Count > 40, $"Only {paths.Count} pages were found.");
        string[] locales = Environment.GetEnvironmentVariable("ACTORS_PICTURES") is null
            ? ["fr-FR"]
            : ["fr-FR", "en-GB"];

        var failures = new List<string>();
        foreach (var locale in locales)
        {
            await using var desk = await ConsoleBrowser.OpenAsync(api.BaseAddress, locale: locale);
            foreach (var path in paths)
            {
                await desk.Page.EvaluateAsync("path => Blazor.navigateTo(path)", $"{path}?id=sample");
                await Expect(desk.Page.Locator("[data-skip]")).ToHaveAttributeAsync("href", $"{path}#main");
                await Expect(desk.PageHeading).ToBeVisibleAsync();
                var name = $"page-{locale}{path.Replace(certificate, "attendee").Replace('/', '-')}";
                var failure = await Record.ExceptionAsync(() => desk.Page.AssertAccessibleAndResponsiveAsync(name));
                if (failure is not null)
                {
                    failures.Add(failure.Message);
                }
            }
        }

        Assert.True(failures.Count == 0, string.Join('\n', failures));
    }

    [Fact]
    public async Task Attendees_ByKeyboard_CanBeSelectedAndOpenedInThePanel()
    {
        await using var api = await TestApi.StartAsync();
        using var campaign = await api.CreateCampaignAsync(Slug);
        await campaign.AddCertificateAsync("Claire Aubert", Cancellation);
        await using var desk = await ConsoleBrowser.OpenAsync(api.BaseAddress, $"/console/campaigns/{Slug}/people");
        var keyboard = desk.Page.Keyboard;
        var panel = desk.Page.Locator(".panel");
        var name = desk.Row("Claire Aubert").Locator("a, .row-link").First;

        await desk.Page.Locator("[data-skip]").PressAsync("Enter");
        await Expect(desk.MainContent).ToBeFocusedAsync();
        await desk.Field("Select Claire Aubert").PressAsync("Space");
        await Expect(desk.MainContent.Locator(".bulk")).ToContainTextAsync("1 selected");
        await keyboard.PressAsync("Tab");
        await keyboard.PressAsync("Enter");
        await Expect(panel).ToBeFocusedAsync();
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-attendee-panel");
        var more = panel.GetByLabel("More actions for Claire Aubert");
        await more.PressAsync("Enter");
        await panel.GetByText("Note for the door").PressAsync("Enter");
        await Expect(desk.Dialog).ToBeVisibleAsync();
        await keyboard.PressAsync("Escape");
        await Expect(desk.Page.Locator("dialog")).ToHaveCountAsync(0);
        await Expect(more).ToBeFocusedAsync();
        await keyboard.PressAsync("Enter");
        await keyboard.PressAsync("Escape");
        await Expect(panel.GetByText("Note for the door")).ToBeHiddenAsync();
        await Expect(more).ToBeFocusedAsync();
        await keyboard.PressAsync("Escape");

        await Expect(panel).ToHaveCountAsync(0);
        await Expect(name).ToBeFocusedAsync();
    }
}
