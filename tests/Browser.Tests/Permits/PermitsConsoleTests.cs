using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Permits;

public sealed class PermitsConsoleTests
{
    private static readonly (string, string) s_paris = ("75", "Paris");
    private static readonly (string, string) s_nord = ("59", "Nord");

    [Fact]
    public async Task Staff_HandlesAlerts_SeesImportProblems_RunsASchedule_AndReadsReports()
    {
        await using var office = await PermitOfficeFixture.OpenAsync();
        await using var desk = await ConsoleBrowser.OpenAsync(
            office.Api.BaseAddress,
            "/console/permits",
            locale: "fr-FR"
        );
        await Expect(desk.MainContent).ToContainTextAsync("Aucune autorisation pour l’instant");
        var lastMonth = new DateOnly(office.Today.Year, office.Today.Month, 1).AddDays(-5);
        var decided = new DateTimeOffset(lastMonth, new TimeOnly(10, 0), TimeSpan.Zero);
        await office.AddAcceptedDossierAsync(
            378400,
            s_paris,
            starts: null,
            office.Today.AddDays(60),
            decided,
            birthDate: "1990-02-31"
        );
        await office.AddAcceptedDossierAsync(378401, s_nord, starts: null, office.Today.AddDays(60));
        await office.AddAcceptedDossierAsync(378402, s_nord, office.Today, office.Today.AddDays(700));
        await office.AddAcceptedDossierAsync(378403, s_paris, lastMonth, lastMonth.AddDays(200), decided);

        await EnterAndWithdrawPermitAsync(desk, office.Today);
        await desk.Page.GotoAsync("/console/permits/dossiers?toCorrect=true");
        await Expect(desk.Row("123-378401")).ToContainTextAsync("La date de début manque");
        await Expect(desk.Row("123-378400")).ToContainTextAsync("Date de naissance");
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-permits-problems");
        await desk.ClickAsync("Effacer les filtres");
        await Expect(desk.Row()).ToHaveCountAsync(4);
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-permits-dossiers");
        await ReadReportsAsync(desk);
        await HandleAlertsAsync(desk, office);
        await desk.ClickMenuAsync("Journal d’audit");
        await Expect(desk.Row("123-378401/100"))
            .ToContainTextAsync(["réactivée", "reportée jusqu’au", "commentée", "traitée"]);

        await using var reader = await ConsoleBrowser.OpenAsync(
            office.Api.BaseAddress,
            "/console/permits/alerts",
            await office.CreateTokenAsync("permits.read")
        );
        await Expect(reader.Row()).ToContainTextAsync(["First day missing", "Longer than 12 months"]);
        await Expect(reader.Row().Locator("button")).ToHaveCountAsync(0);
        await reader.ClickAsync("Options");
        await reader.ClickAsync("Schedules");
        await Expect(reader.MainContent).ToContainTextAsync("Monthly reports");
        await Expect(reader.MainContent.Locator("button")).ToHaveCountAsync(0);
    }

    [Theory]
    [InlineData(
        "en-GB",
        "Correct the permit",
        "Last name",
        "Same person or another?",
        "Date of birth",
        "Permit holder"
    )]
    [InlineData(
        "fr-FR",
        "Corriger l’autorisation",
        "Nom de famille",
        "Même personne ou autre personne",
        "Date de naissance",
        "Titulaire"
    )]
    public async Task Clerk_TypesAnotherName_IsAsked_AndANewHolderStartsWithoutTheFormerValues(
        string locale,
        string correct,
        string surname,
        string question,
        string birthDate,
        string holder
    )
    {
        await using var office = await PermitOfficeFixture.OpenAsync();
        var key = ManualPermits.GetKey(500_100);
        var entry = new PermitEntry("", "Lefèvre", new(1965, 2, 3), office.Today, office.Today.AddDays(30));
        await office.Api.Services.GetRequiredService<IGrainFactory>().GetDossierGrain(key).EnterAsync(new(entry));
        await using var desk = await ConsoleBrowser.OpenAsync(
            office.Api.BaseAddress,
            $"/console/permits/{key}",
            locale: locale
        );
        var answer = desk.Dialog.GetByLabel(question);

        await desk.ClickAsync(correct);
        await desk.Field(surname).FillAsync("Lefebvre");
        await Expect(answer).ToHaveValueAsync("same");
        await desk.Field(surname).FillAsync("Hopper");
        await Expect(answer).ToHaveValueAsync("");
        await answer.SelectOptionAsync("new");
        await Expect(desk.Field(birthDate)).ToHaveValueAsync("");
        await answer.SelectOptionAsync("same");
        await Expect(desk.Field(birthDate)).ToHaveValueAsync("1965-02-03");
        await answer.SelectOptionAsync("new");
        await Expect(desk.Field(birthDate)).ToHaveValueAsync("");
        await desk.Page.AssertAccessibleAndResponsiveAsync($"console-permits-new-holder-{locale}");
        await desk.SubmitDialogAsync();

        await Expect(desk.DetailValue(holder)).ToHaveTextAsync("Hopper");
        await Expect(desk.MainContent).Not.ToContainTextAsync("1965");
    }

    private static async Task EnterAndWithdrawPermitAsync(ConsoleBrowser desk, DateOnly today)
    {
        await desk.ClickAsync("Nouvelle autorisation");
        await desk.Field("Nom de famille").FillAsync("Lefèvre");
        await desk.Field("Date de naissance").FillAsync("1965-02-03");
        await desk.Field("Dernier jour de l’autorisation").FillAsync("2072-04-15");
        Assert.False(await desk.Field("L’année est correcte").EvaluateAsync<bool>("box => box.validity.valid"));
        await desk.Field("Dernier jour de l’autorisation").FillAsync($"{today.AddDays(30):O}");
        await Expect(desk.Field("L’année est correcte")).ToHaveCountAsync(0);
        await desk.SubmitDialogAsync();
        await Expect(desk.DetailValue("Titulaire")).ToHaveTextAsync("Lefèvre");
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-permits-permit");
        Assert.Equal("%PDF"u8.ToArray(), (await desk.DownloadAsync("Télécharger la fiche (PDF)"))[..4]);

        await desk.ClickAsync("Autres actions");
        await desk.ClickAsync("Retirer l’autorisation");
        await desk.SubmitDialogAsync();
        await desk.ClickAsync("Toutes les autorisations");
        await Expect(desk.Row("Lefèvre")).ToContainTextAsync("Retirée");
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-permits-list");

        await desk.ClickAsync("Autres actions");
        await desk.ClickAsync("Importer des autorisations");
        await Expect(desk.MainContent).ToContainTextAsync("une ligne par autorisation");
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-permits-import");
        await desk.ClickAsync("Toutes les autorisations");
    }

    private static async Task ReadReportsAsync(ConsoleBrowser desk)
    {
        await desk.ClickAsync("Options");
        await desk.ClickAsync("Tâches planifiées");
        var schedule = desk.MainContent.GetByLabel("Rapports mensuels");
        await desk.ClickAsync("Exécuter maintenant", schedule);
        await desk.SubmitDialogAsync();
        await schedule.GetByText("Dernières exécutions").ClickAsync();
        await Expect(schedule).ToContainTextAsync("Terminée après");
        await Expect(schedule).ToContainTextAsync("faute de destinataire");
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-permits-schedules");

        await desk.ClickAsync("Rapports");
        await Expect(desk.Row("Paris").Locator(".number")).ToHaveTextAsync(["1", "1", "0", "0", ""]);
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-permits-reports");
        await desk.Field("Département").SelectOptionAsync("Paris");
        await Expect(desk.Row()).ToHaveCountAsync(1);
        Assert.Equal("PK"u8.ToArray(), (await desk.DownloadAsync("Télécharger"))[..2]);

        await desk.ClickAsync("Vue d’ensemble");
        await Expect(desk.DetailValue("Alertes ouvertes")).ToHaveTextAsync("3");
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-permits-overview");
    }

    private static async Task HandleAlertsAsync(ConsoleBrowser desk, PermitOfficeFixture office)
    {
        await desk.Row("Nord").GetByRole(AriaRole.Link).ClickAsync();
        await desk.MainContent.GetByLabel("Alertes ouvertes 2", new() { Exact = true }).ClickAsync();
        await Expect(desk.Field("Département")).ToHaveValueAsync("59");
        await Expect(desk.Row().Locator("a")).ToHaveTextAsync(["123-378401", "123-378402"]);

        // The figure counts snoozed alerts, so its list includes them. Without any, the box then disappears.
        await desk.MainContent.GetByLabel("Inclure les alertes reportées").ClickAsync();

        // After Enter is pressed, the focus stays on the button, which has turned into the undo button.
        var alert = desk.Row("123-378401");
        await alert.GetByTitle("Marquer comme traitée").PressAsync("Enter");
        await Expect(alert.GetByTitle("Marquer comme non traitée")).ToBeFocusedAsync();
        await desk.Page.Keyboard.PressAsync("Tab");
        await desk.Page.Keyboard.PressAsync("Enter");
        await desk.Page.Keyboard.PressAsync("Tab");
        await desk.Page.Keyboard.PressAsync("Enter");
        await desk.Field("Commentaire interne").FillAsync("Vu avec l’agent <b>lundi</b>");
        await desk.SubmitDialogAsync();
        await Expect(alert).ToContainTextAsync("Vu avec l’agent <b>lundi</b>");
        await desk.Page.AssertAccessibleAndResponsiveAsync("console-permits-alerts");

        await desk.Field("Cause").SelectOptionAsync(nameof(AlertCode.StartMissing));
        await Expect(desk.Row()).ToHaveCountAsync(1);
        await desk.ClickAsync("Autres actions pour 123-378401");
        await desk.ClickAsync("Reporter");
        await desk.SubmitDialogAsync();
        await Expect(desk.Row()).ToHaveCountAsync(0);
        await desk.Field("Inclure les alertes reportées (1)").CheckAsync();
        await desk.ClickAsync("Autres actions pour 123-378401");
        await desk.ClickAsync("Annuler le report");
        await desk.Field("Inclure les alertes reportées (0)").ClickAsync();

        await office.AddAcceptedDossierAsync(378401, s_nord, office.Today, office.Today.AddDays(60));
        await desk.ClickAsync("Fermées");
        await Expect(alert).ToContainTextAsync("les dates de l’APT ont été corrigées");
        Assert.Equal("PK"u8.ToArray(), (await desk.DownloadAsync("Télécharger les alertes ouvertes (XLSX)"))[..2]);
    }
}
