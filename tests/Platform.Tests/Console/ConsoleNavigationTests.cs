using System.Reflection;
using Actors.Api.Auth;
using Actors.Api.Notifications;
using Microsoft.AspNetCore.Components;

namespace Actors.Platform.Tests.StaffConsole;

[Collection(nameof(ConsoleHost))]
public sealed class ConsoleNavigationTests(ConsoleHost host)
{
    public static TheoryData<string, string> RoleMenus =>
        new(ModuleFacts.All.SelectMany(module => module.RoleMenus))
        {
            {
                "admin",
                string.Join(", ", ModuleFacts.All.SelectMany(module => module.MenuEntries))
                    + ", Reports, Team, Integrations, Data protection, Audit log, System status, Settings"
            },
        };

    public static TheoryData<string> RouteTemplates =>
        [
            .. ProductAssemblies
                .Types.SelectMany(type => type.GetCustomAttributes<RouteAttribute>())
                .Select(route => route.Template),
        ];

    [Theory, Slow]
    [MemberData(nameof(RouteTemplates))]
    public async Task Page_ForAnAdministrator_RendersInEnglishAndFrench(string template)
    {
        var path = (await host.GetSampleDataAsync()).FillRoute(template);

        await using var english = await host.OpenPageAsync(path, "en");
        await using var french = await host.OpenPageAsync(path, "fr");

        Assert.All([english, french], page =>
        {
            Assert.Empty(page.GetTexts("[role=alert]"));
            Assert.NotEmpty(Assert.Single(page.GetTexts("h1")));
        });
        Assert.False(english.ShowsText("This page is restricted"));
        Assert.DoesNotMatch("(?i)(ask|tell|contact) (your|an) administrator", english.GetTexts("main")[0]);
        Assert.NotEqual(
            Assert.Single(english.GetTexts("main[lang=en]")),
            Assert.Single(french.GetTexts("main[lang=fr]"))
        );
    }

    [Theory, Slow]
    [InlineData("en")]
    [InlineData("fr")]
    public async Task EveryMenuEntryAndTab_IsTheTitleOfItsPage(string language)
    {
        await using var home = await host.OpenPageAsync("/console", language);

        foreach (var entry in home.GetLinks("#menu li > a"))
        {
            await using var first = await host.OpenPageAsync(entry.Href, language);
            Assert.Equal([entry.Label], first.GetTexts("h1"));
            foreach (var tab in first.GetLinks(".tabs a"))
            {
                await using var page = await host.OpenPageAsync(tab.Href, language);
                Assert.Equal([entry.Label], page.GetTexts("h1"));
                Assert.StartsWith($"{tab.Label} · {entry.Label}", page.GetTitle(), StringComparison.Ordinal);
            }
        }
    }

    [Fact, Slow]
    public async Task UserWithoutConsoleScopes_CanOpenOnlyTheStartPageAndTheirAccount()
    {
        var samples = await host.GetSampleDataAsync();
        var program = await host.SignInWithScopesAsync(PushScopes.User);
        var unrestricted = new List<string>();

        foreach (var template in RouteTemplates.Select(row => row.Data))
        {
            await using var page = await host.OpenPageAsync(samples.FillRoute(template), user: program);
            if (!page.ShowsText("This page is restricted"))
            {
                unrestricted.Add(template);
            }
        }

        Assert.Equal(["/console", "/console/account"], unrestricted.Order(StringComparer.Ordinal));
    }

    [Theory, Slow]
    [InlineData("privacy", "Data protection")]
    [InlineData("auditor", "Audit log")]
    [InlineData("reports", "Reports")]
    [MemberData(nameof(RoleMenus))]
    public async Task Menu_ForARole_OffersOnlyPagesThatItCanOpen(string role, string entries)
    {
        var user = await host.SignInWithScopesAsync(
            ApiModules.Access.Roles.Single(known => known.Name == role).GrantedScopes
        );
        await using var start = await host.OpenPageAsync("/console", user: user);

        Assert.Equal($"Home, {entries}", string.Join(", ", start.GetTexts("#menu a")));
        var caller = Caller.From(user);
        foreach (var entry in host.Menu.GetVisible(caller, new()).SelectMany(entry => entry.GetVisiblePages(caller)))
        {
            await using var page = await host.OpenPageAsync($"/console/{entry.Path}", user: user);
            Assert.False(page.ShowsText("This page is restricted"), entry.Path);
            Assert.Empty(page.GetTexts("[role=alert]"));
        }
    }

    [Theory]
    [InlineData("/console/print/members", "ru", "Печать")]
    [InlineData("/console/audit", "en", "Audit log")]
    public async Task Page_InRussian_FallsBackToEnglishExceptOnPrintingPages(string path, string language, string title)
    {
        await using var page = await host.OpenPageAsync(path, "ru");

        Assert.Equal([title], page.GetTexts($"main[lang={language}] h1"));
        Assert.Contains("Главная", page.GetTexts("#menu a"));
    }

    [Theory]
    [InlineData("/console/print/members", "en", "Français, Русский")]
    [InlineData("/console/print/members", "ru", "English, Français")]
    [InlineData("/console/audit", "en", "Français")]
    [InlineData("/console/audit", "fr", "English")]
    public async Task Footer_OffersTheOtherLanguagesOfTheCurrentPage(string path, string language, string names)
    {
        await using var page = await host.OpenPageAsync(path, language);

        Assert.Equal(names, string.Join(", ", page.GetTexts("[data-language]")));
    }

    [Theory]
    [InlineData("de-DE", "en", "Sign in to the console")]
    [InlineData("de-DE, fr;q=0.8", "fr", "Connexion à la console")]
    [InlineData("ru-RU", "ru", "Вход в консоль")]
    public async Task SignInPage_UsesTheBrowsersFirstSupportedLanguage(string accepted, string language, string title)
    {
        var html = await host.GetSignInPageAsync(accepted);

        Assert.Contains($"<html lang=\"{language}\" translate=\"no\">", html, StringComparison.Ordinal);
        Assert.Contains(title, WebUtility.HtmlDecode(html), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Page_ForAnUnknownId_ShowsANotFoundError()
    {
        await using var page = await host.OpenPageAsync("/console/webhooks/unknown", "fr");

        Assert.Contains("n’existe pas", Assert.Single(page.GetTexts("[role=alert]")), StringComparison.Ordinal);
    }
}
