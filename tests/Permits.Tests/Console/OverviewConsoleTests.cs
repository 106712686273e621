namespace Actors.Permits.Tests.StaffConsole;

[Collection(nameof(ConsoleHost))]
public sealed class OverviewConsoleTests(ConsoleHost host)
{
    [Fact]
    public async Task Overview_OfOneDepartment_ShowsAMonthBesideTheOneBefore()
    {
        var month = await AddDossiersAsync("44", firstNumber: 440_001);
        await using var page = await host.OpenPageAsync("/console/permits/overview");

        await page.SelectAsync("Department", "Department 44");
        await page.SelectAsync("Period", month.Format(Language.English));

        var figures = page.GetTexts(".overview .figure")
            .Select(text => text.Replace(" ", "", StringComparison.Ordinal));
        Assert.Equal(["Submitted3before:1+200%", "Decisions2before:0", "Backlog2before:1+100%"], figures.Take(3));
        Assert.Contains(("Download (XLSX)", $"/api/permits/reports/44/{month}/report.xlsx"), page.GetLinks("a.button"));
    }

    [Fact]
    public async Task Overview_EachCount_LeadsToAsManyDossiers()
    {
        var month = await AddDossiersAsync("45", firstNumber: 450_001);
        await using var page = await host.OpenPageAsync($"/console/permits/overview?period={month}&group=45");

        var counts = page.GetLinks(".overview a").Where(link => link.Label.All(char.IsAsciiDigit)).ToList();

        Assert.Equal(10, counts.Count);
        foreach (var (count, href) in counts)
        {
            var list = await host.GetAsync(href.Replace("/console/permits", "/api", StringComparison.Ordinal));
            Assert.Equal((href, count), (href, $"{list["total"]}"));
        }
    }

    [Fact]
    public async Task Recipients_WithAMistake_AreRefusedAndThenSaved()
    {
        await using var page = await host.OpenPageAsync("/console/permits/options");

        await page.ClickAsync("Choose the recipients");
        await page.FillAsync("Recipients of the weekly figures", "head@example.org\ndeputy");
        await page.SubmitExpectingErrorAsync("“deputy” is not an email address.");
        await page.FillAsync(
            "Recipients of the weekly figures",
            "head@example.org\nHEAD@example.org; deputy@example.org"
        );
        await page.SubmitAsync();

        page.ShouldShow("head@example.org, deputy@example.org");
        await page.ClickAsync("Choose the recipients");
        await page.FillAsync("Recipients of the weekly figures", "");
        await page.SubmitAsync();
        Assert.False(page.ShowsText("head@example.org"));
    }

    /// <summary>Adds three dossiers of last month, of which two were decided, and an open one of the month before.</summary>
    private async Task<FigurePeriod> AddDossiersAsync(string department, int firstNumber)
    {
        var month = FigurePeriod.OfMonth(
            DateOnly.FromDateTime(TimeProvider.System.GetUtcNow().UtcDateTime).AddDays(-33)
        );
        var tenth = new DateTimeOffset(month.From.AddDays(9), new TimeOnly(12, 0), TimeSpan.Zero);
        (int Days, string State)[] dossiers = [(0, "closed"), (1, "refused"), (2, "received"), (-20, "received")];
        foreach (var (index, (days, state)) in dossiers.Index())
        {
            var dossier = new SampleDossier()
                .WithNumber(firstNumber + index)
                .WithState("initiated", tenth.AddDays(days))
                .WithState(state, tenth.AddDays(5));
            dossier.Json["metadata"]!["group"]!["id"] = department;
            dossier.Json["metadata"]!["group"]!["label"] = $"Department {department}";
            await host.PutAsync($"/api/dossiers/{dossier.Key}", dossier.Json);
        }

        // The choice of departments appears only with two.
        await host.PutAsync("/api/dossiers/123-456789", new SampleDossier().Json);
        return month;
    }
}
