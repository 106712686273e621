using Actors.Api.Permits;

namespace Actors.Permits.Tests.Rules;

public sealed class PermitSheetTests
{
    [Theory]
    [InlineData(false, null, "SIRET number, Source dossier")]
    [InlineData(false, "73282932000074", "")]
    [InlineData(true, null, "")]
    public async Task Export_HidesTheColumnsOfDossiers_OnlyIfTheyAreUnused(
        bool usesDossiers,
        string? siret,
        string expected
    )
    {
        var day = new DateOnly(2026, 3, 1);
        var record = ManualPermits.ToDossier(
            ManualPermits.GetKey(100_001),
            new("", "Kay", day, day, day, Siret: siret)
        );
        PermitResponse[] permits =
        [
            PermitResponse.From(
                new(record, WithdrawnAt: null, Certificate: null),
                confirmation: null,
                day,
                baseUrl: "",
                kinds: []
            ),
        ];
        var export = new PermitWorkbook(
            permits.ToAsyncEnumerable(),
            details: [],
            usesKinds: false,
            usesDossiers,
            Language.English
        );

        using var book = await WorkbookReader.CreateAsync(output =>
            export.WriteAsync(output, TestContext.Current.CancellationToken)
        );

        var hidden = book.GetSheet("Permits").Row(1).CellsUsed().Where(cell => cell.WorksheetColumn().IsHidden);
        Assert.Equal(expected, string.Join(", ", hidden.Select(cell => cell.GetString())));
    }
}
