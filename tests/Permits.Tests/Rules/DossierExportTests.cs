namespace Actors.Permits.Tests.Rules;

public sealed class DossierExportTests
{
    [Fact]
    public void Create_ForARenewedManualPermit_ListsAllTerms_AndHidesPlaceholders()
    {
        var first = new PermitTerm(new(2026, 2, 1), new(2027, 1, 31));
        var next = new PermitTerm(new(2027, 2, 1), new(2028, 1, 31));
        var entry = new PermitEntry("", "Kay", BirthDate: null, first.Starts, first.Ends);
        var record = ManualPermits.ToDossier(ManualPermits.GetKey(100_001), entry).WithTerms([first, next]);

        var export = DossierExport.Create(
            StoredDossier.From(old: null, record, PermitExamples.SampleTime),
            [],
            [],
            [],
            []
        );

        var shown = export[0]
            .Items[0]
            .Where(item => !item.IsTechnical)
            .ToDictionary(item => item.Name, item => item.Value, StringComparer.Ordinal);
        Assert.Equal(first.Starts, shown["starts"]);
        Assert.Equal(next.Ends, shown["ends"]);
        Assert.DoesNotContain(shown, item => item.Key is "key" or "department" or "isIntroduction");
        Assert.Equal(2, export.Single(section => section.Name == "terms").Items.Count);
    }

    [Fact]
    public void Create_AfterATransfer_ListsNoTermThatHadEndedBefore()
    {
        var first = new PermitTerm(new(2026, 2, 1), new(2027, 1, 31));
        var next = new PermitTerm(new(2027, 2, 1), new(2028, 1, 31));
        var entry = new PermitEntry("", "Kay", BirthDate: null, first.Starts, first.Ends);
        var record = ManualPermits.ToDossier(ManualPermits.GetKey(100_001), entry).WithTerms([first, next]);
        var stored = StoredDossier.From(old: null, record, PermitExamples.SampleTime) with
        {
            Transfers = 1,
            TransferredAt = new DateTimeOffset(2027, 2, 1, 9, 0, 0, TimeSpan.Zero),
        };

        var export = DossierExport.Create(stored, [], [], [], []);

        var values = export.SelectMany(section => section.Items).SelectMany(item => item).Select(field => field.Value);
        Assert.DoesNotContain(first.Starts, values);
    }
}
