using System.Text.RegularExpressions;
using Actors.Api.Reports;
using static Microsoft.Playwright.Assertions;

namespace Actors.Browser.Tests.Administration;

public sealed class ReportsPageTests
{
    private static readonly int s_lastYear = TimeProvider.System.GetUtcNow().AddDays(-1).Year - 1;

    [Theory]
    [InlineData("en-GB", "Period", "From", "Download Excel file")]
    [InlineData("fr-FR", "Période", "Du", "Télécharger le fichier Excel")]
    public async Task Year_Chosen_IsShownBesideTheYearBefore_AndDownloaded(
        string locale,
        string period,
        string from,
        string download
    )
    {
        await using var api = await TestApi.StartAsync();
        await AddTotalsAsync(api.Services);
        await using var desk = await ConsoleBrowser.OpenAsync(api.BaseAddress, "/console/reports", locale: locale);
        var printing = desk.MainContent.Locator(".module-figures").Filter(new() { HasText = "Town hall" });

        await desk.MainContent.Locator("select").SelectOptionAsync(new SelectOptionValue { Label = $"{s_lastYear}" });
        await Expect(desk.Page)
            .ToHaveURLAsync(new Regex($"to={s_lastYear}-12-31", RegexOptions.None, TimeSpan.FromSeconds(1)));
        await desk.Page.ReloadAsync();

        await Expect(printing.Locator("tbody tr").First.Locator("td")).ToHaveTextAsync(["156", "78"]);
        await Expect(printing.Locator("thead").First).ToContainTextAsync(period);
        await Expect(printing.Locator("svg rect.tone-grey")).ToHaveCountAsync(12);
        await desk.Page.AssertAccessibleAndResponsiveAsync($"console-reports-{locale}");
        Assert.NotEmpty(await desk.DownloadAsync(download));

        await desk.Field(from).FillAsync($"{s_lastYear + 1}-01-01");
        await Expect(desk.Page.GetByRole(AriaRole.Alert)).ToBeVisibleAsync();
        await Expect(printing).ToHaveCountAsync(0);
    }

    /// <summary>Gives each measure of printing a month's number in the year before, and twice that in the last year.</summary>
    private static async Task AddTotalsAsync(IServiceProvider services)
    {
        var printing = services.GetServices<IModuleReport>().Single(module => module.Product.Name == "printing");
        var totals =
            from measure in printing
                .Figures.Concat(printing.Breakdowns[0].Columns)
                .SelectMany(figure => figure.Measures)
                .Distinct()
            from back in Enumerable.Range(0, 2)
            from month in Enumerable.Range(1, 12)
            select new DayTotal(measure, new(s_lastYear - back, month, 1), "hall", month * (2 - back));
        SqlStatement[] statements =
        [
            services.GetRequiredService<Totals>().Add(totals),
            Totals.Name(printing.Breakdowns[0].Name, "hall", "Town hall"),
        ];
        await services.GetRequiredService<Tables>().WriteAsync(statements, TestContext.Current.CancellationToken);
    }
}
