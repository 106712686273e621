using Actors.Api.Tests.Printing;

namespace Actors.Api.Tests.Tallying;

/// <summary>Exports opened by LibreOffice with each list separator contain no formula.</summary>
public sealed class ExportFormulaTests(TallyApi api) : IClassFixture<TallyApi>
{
    private static readonly string[] s_attacks =
    [
        "=1+1", " =1+1", "a;=1+1;", "a,=1+1,", "a\t=1+1\t", "a\n=1+1\n.", "a\r=1+1\r.", "a; =1+1;", "a\";=1+1;\"",
        "a\",=1+1,\"", "a;\"=1+1\";", "\u200B=1+1", "＝1+1", "a;＋1", "a,-1+1", "a;@SUM(1)",
    ];

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Exports_OpenedWithAnySeparator_HaveNoFormula()
    {
        using var campaign = await api.NewCampaignAsync();
        var metadata = s_attacks.Index().ToDictionary(attack => $"h;=2+2;,=2+2,{attack.Index}", attack => attack.Item);
        await CheckInAsync(campaign, new { data = new { name = "Ada" }, metadata });
        await RecordPrintAsync("A;=3+3;,=3+3,");
        using var samples = new Samples();
        var exports = new Dictionary<string, string>
        {
            ["en.csv"] = $"/api/campaigns/{campaign.Slug}/attendance.csv",
            ["fr.csv"] = $"/api/campaigns/{campaign.Slug}/attendance.csv?language=fr",
            ["prints.csv"] = "/api/print/statistics?by=member&format=csv",
            ["workbook.xlsx"] = $"/api/campaigns/{campaign.Slug}/attendance.xlsx",
        };
        foreach (var (name, path) in exports)
        {
            await samples.WriteAsync(name, await campaign.Staff.GetByteArrayAsync(path.ToUri(), Stop));
        }

        // The control file shows that these import options do evaluate formulas.
        await samples.WriteAsync("control.csv", "=1+1\n"u8.ToArray());
        var withFormulas = await samples.RunAsync("""
            convert() {
              soffice -env:UserInstallation=file://$PWD/profile --headless --convert-to fods "$@" >/dev/null 2>&1
            }
            for separator in 44 59 9; do
              convert --infilter="CSV:$separator,34,76,1,,0,false,true,false,false,true,0,true" \
                --outdir $separator *.csv
            done
            convert --outdir xlsx workbook.xlsx
            grep -l 'table:formula=' {44,59,9}/{control,en,fr,prints}.fods xlsx/workbook.fods
            """);

        Assert.Equal(["44/control.fods", "59/control.fods", "9/control.fods"], withFormulas.Trim().Split('\n'));

        // Other programs have more formula characters than LibreOffice, and some ignore quotes in the middle of a line.
        var text = await campaign.Staff.GetStringAsync(exports["en.csv"].ToUri(), Stop);
        var cells = text.Split(',', ';', '\t', '\r', '\n').Select(cell => cell.TrimStart(' ', '"', '\u200B'));
        Assert.DoesNotContain(cells, cell => cell is ['=' or '+' or '-' or '@' or '＝' or '＋', ..]);
    }

    [Theory]
    [InlineData("=1+1")]
    [InlineData("'=1+1")]
    [InlineData("Ada; -Lovelace, ''+1")]
    [InlineData("'t Hooft, Jean-Paul")]
    public async Task Export_ImportedAgain_HasTheOriginalValue(string name)
    {
        using var source = await api.NewCampaignAsync();
        using var target = await api.NewCampaignAsync();
        await CheckInAsync(source, new { data = new { name } });
        var csv = await source.Staff.GetByteArrayAsync($"/api/campaigns/{source.Slug}/attendance.csv".ToUri(), Stop);

        using var file = new ByteArrayContent(csv);
        using var imported = await target.Staff.PostAsync($"/api/campaigns/{target.Slug}/import".ToUri(), file, Stop);

        var list = await target.Staff.GetFromJsonAsync<JsonNode>($"/api/campaigns/{target.Slug}/certificates", Stop);
        Assert.Equal(name, (string?)Assert.Single(list!["items"]!.AsArray())!["name"]);
    }

    private static async Task CheckInAsync(TallyCampaign campaign, object ticket)
    {
        var scan = TallyCampaign.Scan(await campaign.NewCertificateAsync(ticket));
        await campaign.SyncAsync(await campaign.NewReaderAsync(), new { events = new[] { scan } });
    }

    private async Task RecordPrintAsync(string surname)
    {
        var members = api.Services.GetRequiredService<MemberDirectory>();
        var member = await members.AddAsync(new NewMember(surname, "1", null), Stop);
        var now = TimeProvider.System.GetUtcNow();
        var print = new PrintFact(Guid.NewGuid(), Guid.NewGuid(), member, "terminal", now, 1);
        await api.Services.GetRequiredService<PrintFacts>().AddAsync(print, Stop);
    }
}
