using System.Diagnostics;
using Actors.Operations;
using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Administration;

public sealed class OperationsConsoleTests(OperationsConsoleTests.Servers site)
    : IClassFixture<OperationsConsoleTests.Servers>
{
    private const string Password = "planted-password";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Settings_ShowSourcesButNoSecrets_AndConnectionTestsReportTheirResults()
    {
        await using var desk = await ConsoleBrowser.OpenAsync(site.Api.BaseAddress, "/console/settings/configuration");
        await desk.Field("Search").FillAsync("mail:");
        await Expect(desk.Row("Mail:Host").Locator("td")).ToContainTextAsync(["Mail server", "127.0.0.1"]);
        await Expect(desk.Row("Mail:Host")).ToContainTextAsync("Command line --MAIL_HOST");
        await Expect(desk.Row("Mail:Timeout").Locator("td")).ToContainTextAsync(["Wait for", "30 seconds"]);
        await Expect(desk.Row("Mail:Password")).ToContainTextAsync(EffectiveSettings.Mask);
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-settings");
        await desk.Field("Search").FillAsync(Password);
        await Expect(desk.MainContent).ToContainTextAsync("Nothing matches");

        await desk.ClickAsync("Connection tests");
        await desk.Field("To").FillAsync("nobody@example.org");
        await ClickAndExpectAsync("Send a test email", "no such user");
        await desk.Field("To").FillAsync("ada@example.org");
        await ClickAndExpectAsync("Send a test email", "The mail server accepted the email.");
        Assert.Equal("ada@example.org", (string?)(await site.Mail.WaitForNextMailAsync())["to"]![0]);

        await ClickAndExpectAsync("Test the servers", "visio is reachable and accepts the secret.");
        site.Bbb.Secret = "changed";
        await ClickAndExpectAsync("Test the servers", "The secret is wrong.");

        await ClickAndExpectAsync("Send a test notification", "this user has no enabled device");
        await desk.ClickAsync("Subscribe a test device");
        await using var push = await PushServiceDouble.StartAsync();
        var device = push.Subscribe();
        using var browser = site.Api.CreateClient(admin: false);
        browser.DefaultRequestHeaders.Authorization = new(
            "Bearer",
            (await desk.MainContent.GetByText("Open this page").GetAttributeAsync("href"))!.Split("#token=")[1]
        );
        using var subscribed = await browser.PostAsJsonAsync("/push/subscriptions", device.ToJson(), Cancellation);
        subscribed.EnsureSuccessStatusCode();
        await ClickAndExpectAsync("Send a test notification", "The push service accepted the notification.");
        Assert.Contains(
            "Les notifications fonctionnent",
            (await push.WaitForNextMessageAsync(Cancellation)).Text,
            StringComparison.Ordinal
        );
        push.Unsubscribe(device);
        await ClickAndExpectAsync("Send a test notification", "The subscription has ended");
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-settings-tests");

        async Task ClickAndExpectAsync(string button, string outcome)
        {
            await desk.ClickAsync(button);
            await Expect(desk.MainContent).ToContainTextAsync(outcome);
        }
    }

    [Fact]
    public async Task StatusPage_WithProblems_ShowsHowToFixThemUntilTheyAreResolved()
    {
        // Insert the database rows that a crashed silo and a rejected email would leave behind.
        await using var storage = new ServiceCollection()
            .AddSqliteStorage(site.Api.DataPath, exclusive: false)
            .AddStores(SiloModules.All)
            .BuildServiceProvider();
        var mails = storage.GetRequiredService<MailStore>();
        var now = TimeProvider.System.GetUtcNow();
        var lost = new ProcessInfo(
            "cellar-7",
            ProcessRole.Silo,
            "cellar",
            "/data",
            "1.0",
            now.AddDays(-1),
            now.AddHours(-1),
            1 << 27,
            null,
            SendsMail: true
        );
        await storage.GetRequiredService<ProcessStore>().WriteAsync(lost, [], Cancellation);
        await mails.EnqueueAsync("late", [1], now.AddHours(1), Cancellation);
        await mails.MarkFailedAsync("late", "451", now.AddHours(1), Cancellation);
        var slow = Findings.Create(
            "requests",
            FindingLevel.Warning,
            Translatable("The database was the cause: they waited for it {percent}% of the time.", 98)
        );
        const string Route = "POST /api/campaigns/{slug}/certificates/{certificateId}/transfer";
        var past = new FindingPeriod(
            "slow",
            slow.Subject,
            slow.Level,
            slow.Message,
            Route,
            now.AddHours(-1),
            now,
            true
        );
        await storage.GetRequiredService<FindingPeriodStore>().SaveAsync([past], Cancellation);

        await using var desk = await ConsoleBrowser.OpenAsync(site.Api.BaseAddress, "/console/status", locale: "fr-FR");
        await Expect(desk.MainContent.Locator(".note p"))
            .ToContainTextAsync(["relancez-le", "Envoyez un e-mail de test", "Aucune sauvegarde"]);
        await Expect(desk.DetailValue("E-mails")).ToHaveTextAsync("1 en attente, 1 à réessayer");
        await Expect(desk.DetailValue("Espace libre")).ToContainTextAsync("Go");
        await Expect(desk.Row(Route)).ToContainTextAsync("La base de données est en cause");
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-status");

        using var script = Process.Start(
            "dotnet",
            [
                Programs.GetAssemblyPath(Programs.Api),
                "backup",
                Path.Combine(site.Api.DataPath, "nightly.backup"),
                $"--Data:Path={site.Api.DataPath}",
            ]
        );
        await script.WaitForExitAsync(Cancellation);
        Assert.Equal(0, script.ExitCode);
        await mails.MarkSentAsync("late", Cancellation);
        await desk.ClickAsync("Retirer de la liste");
        await desk.SubmitDialogAsync();
        await Expect(desk.MainContent).ToContainTextAsync("Tout va bien.");
        await desk.ClickAsync("Déclarer une sauvegarde");
        await desk.SubmitDialogAsync();
        await Expect(desk.DetailValue("Par")).ToHaveTextAsync("admin");

        await desk.MainContent.GetByText("Voir les sauvegardes").ClickAsync();
        await desk.ClickAsync("Sauvegarder maintenant");
        await desk.MainContent.Locator("table button").First.ClickAsync();
        await desk.Page.Locator("[name=passphrase]").FillAsync("six mots que personne ne devine");
        await desk.Page.Locator("[name=repeated]").FillAsync("six mots que personne ne devine");
        var download = await desk.Page.RunAndWaitForDownloadAsync(() =>
            desk.Page.Locator("dialog [type=submit]").ClickAsync()
        );
        await Expect(desk.Page.Locator("dialog")).ToHaveCountAsync(0);
        Assert.EndsWith("-manual.backup", download.SuggestedFilename, StringComparison.Ordinal);
        Assert.Null(await download.FailureAsync());
        await desk.MainContent.Locator("summary").ClickAsync();
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-backups");
    }

    /// <summary>A fixture that runs the API, a mail server and a fake BigBlueButton server.</summary>
    public sealed class Servers : IAsyncLifetime
    {
        private readonly string _caCertificatePath = Path.GetTempFileName();

        /// <summary>Without it, the status would name the fonts and libraries that this machine lacks.</summary>
        private readonly ManualConverter _converter = new("tiff docx xlsx pptx pwg gray");

        internal ApiServer Api { get; private set; } = null!;

        internal MailServer Mail { get; private set; } = null!;

        internal BbbDouble Bbb { get; private set; } = null!;

        public async ValueTask InitializeAsync()
        {
            Mail = await MailServer.StartAsync(_caCertificatePath, new { user = "counter", password = Password });
            Bbb = await BbbDouble.StartAsync();
            Api = await TestApi.StartAsync(
                "--Secrets:Key=six words that nobody will guess",
                "--MAIL_HOST=127.0.0.1",
                $"--Mail:Port={Mail.Port}",
                $"--Mail:Authority={_caCertificatePath}",
                "--Mail:From=counter@example.org",
                "--Mail:User=counter",
                $"--Mail:Password={Password}",
                "--Push:AllowPrivateEndpoints=true",
                _converter.CommandLineArgument,
                $"--Bbb:Servers:visio:Url={Bbb.Address}",
                $"--Bbb:Servers:visio:Secret={Bbb.Secret}"
            );
        }

        public async ValueTask DisposeAsync()
        {
            await Api.DisposeAsync();
            await _converter.DisposeAsync();
            await Bbb.DisposeAsync();
            await Mail.DisposeAsync();
            File.Delete(_caCertificatePath);
        }
    }
}
