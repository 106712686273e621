namespace Actors.SystemTests.Tallying;

/// <summary>
/// Tests that exports contain no formulas when LibreOffice opens them, whichever column separator it uses.
/// </summary>
public sealed class SpreadsheetExportTests(TallyApi api) : IClassFixture<TallyApi>, IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("actors-exports-").FullName;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public async Task Exports_OpenedWithAnySeparator_HaveNoFormula()
    {
        Prerequisites.Require(Prerequisite.LibreOffice);
        using var campaign = await api.NewCampaignAsync();
        await FormulaInjections.CheckInAsync(campaign);
        await RecordPrintAsync("A;=3+3;,=3+3,");
        var exports = new Dictionary<string, string>
        {
            ["en.csv"] = $"/api/campaigns/{campaign.Slug}/attendance.csv",
            ["fr.csv"] = $"/api/campaigns/{campaign.Slug}/attendance.csv?language=fr",
            ["prints.csv"] = "/api/print/statistics.csv?by=member",
            ["workbook.xlsx"] = $"/api/campaigns/{campaign.Slug}/attendance.xlsx",
        };
        foreach (var (name, path) in exports)
        {
            await WriteAsync(name, await campaign.StaffClient.GetByteArrayAsync(path.ToUri(), Cancellation));
        }

        // Control case: this file proves that LibreOffice does evaluate formulas with these import options.
        await WriteAsync("control.csv", "=1+1\n"u8.ToArray());
        var withFormulas = await new Shell(_folder).RunAsync(
            """
            convert() {
              soffice -env:UserInstallation=file://$PWD/profile --headless --convert-to fods "$@" >/dev/null 2>&1
            }
            for separator in 44 59 9; do
              convert --infilter="CSV:$separator,34,76,1,,0,false,true,false,false,true,0,true" \
                --outdir $separator *.csv
            done
            convert --outdir xlsx workbook.xlsx
            grep -l 'table:formula=' {44,59,9}/{control,en,fr,prints}.fods xlsx/workbook.fods
            """,
            Cancellation
        );

        Assert.Equal(["44/control.fods", "59/control.fods", "9/control.fods"], withFormulas.Trim().Split('\n'));
    }

    private Task WriteAsync(string name, byte[] content) =>
        File.WriteAllBytesAsync(Path.Combine(_folder, name), content, Cancellation);

    private async Task RecordPrintAsync(string surname)
    {
        var members = api.Services.GetRequiredService<MemberDirectory>();
        var member = await members.AddAsync(new NewMember(surname, "1", null), Cancellation);
        var now = TimeProvider.System.GetUtcNow();
        await api.Services.GetRequiredService<PrintLedger>().AddPrintedAsync(member, "terminal", now, sheets: 1);
    }
}
