using Actors.Api.Importing;
using Actors.Importing;

namespace Actors.Permits.Tests.Stores;

/// <summary>Tests that an import loads few permits, and still plans as if it had the whole register.</summary>
public abstract class PermitCandidateConformance<THarness> : StorageConformance<THarness>
    where THarness : IStorageHarness, new()
{
    private const string Header = "Permit number;First name;Last name;Date of birth;Valid from;Valid until;Reference";
    private const string Term = "2027-01-01;2027-12-31";

    private static readonly DateOnly s_today = new(2027, 1, 4);

    [Theory]
    [InlineData($";Zoe;Quill;1950-01-01;{Term};", "")]
    [InlineData($"700001;Zoe;Quill;1950-01-01;{Term};", "700001")]
    [InlineData($"700001.0;Marie;Roux;1970-03-04;{Term};", "700001")]
    [InlineData($";Roux;Marie;;{Term};", "700001")]
    [InlineData($";Marie;Rouz;;{Term};", "700001")]
    [InlineData($";Narie;Roux;;{Term};", "700001")]
    [InlineData(";Narie;Roux;1970-03-04;2028-01-01;2028-12-31;", "700001")]
    [InlineData($";Zoe;Quill;1950-01-01;{Term};at 7", "700002 700003")]
    [InlineData("700002;Piotr;Okafor;;2027-01-01;2028-12-31;", "700002 700003")]
    [InlineData($";Greta;Tanaka;;{Term};", "700004")]
    public async Task List_OneRow_LoadsOnlyThePermitsThatMatter(string row, string numbers)
    {
        var listed = new PermitBaseline(["lastName"], [new("lastName", "Tanaka")], [CreateEntry("", "").GetTerm()]);
        await StoreAsync(
            Create(700_001, CreateEntry("Marie", "Roux") with { BirthDate = new(1970, 3, 4) }),
            Create(700_002, CreateEntry("Piotr", "Okafor") with { Reference = "AT-7" }),
            Create(700_003, CreateEntry("Amina", "Silva") with { Reference = "AT-7" }),
            Create(700_004, CreateEntry("Greta", "Lindqvist")) with
            {
                Baseline = listed,
            }
        );

        var loaded = await ListAndCompareAsync(row);

        Assert.Equal(numbers, string.Join(' ', loaded.Select(permit => permit.Number)));
    }

    [Fact]
    public async Task List_AThousandNamesStartAlike_LoadsNoneOfThem()
    {
        await StoreAsync();

        Assert.Empty(await ListAndCompareAsync($";Luca;Zimmer;;{Term};"));
    }

    [Fact]
    public async Task List_ReferencesLookLikeFormattedNumbers_LoadsAllOfThose()
    {
        await StoreAsync(
            Create(700_001, CreateEntry("Marie", "Roux") with { Reference = "12.0" }),
            Create(700_002, CreateEntry("Piotr", "Okafor") with { Reference = "12.10" })
        );

        Assert.Equal(2, (await ListAndCompareAsync($";Zoe;Quill;;{Term};12")).Count);
    }

    private static PermitEntry CreateEntry(string firstName, string lastName) =>
        new(firstName, lastName, BirthDate: null, new(2027, 1, 1), new(2027, 12, 31));

    private static StoredDossier Create(long number, PermitEntry entry)
    {
        var values = ManualPermits.ToDossier(ManualPermits.GetKey(number), entry);
        var record = ManualPermits.Complete(values, stored: null, PermitSample.Noon);
        return StoredDossier.From(old: null, record, PermitSample.Noon) with { Version = 1 };
    }

    private static string Describe(ImportTable table, List<KnownPermit> stored)
    {
        var plan = PermitImportPlanner.Plan(table, stored, new HashSet<long>(), new HashSet<int>(), s_today);
        var (row, number, entry) = Assert.Single(plan.Permits);
        var warnings = string.Join(' ', row.Warnings.Select(warning => warning.Code));
        var questions = string.Join(' ', plan.Questions.Select(question => $"{question.Id}={question.Suggestion}"));
        return $"{row.Outcome} {row.Problem?.Code} {number} {entry} {warnings} {questions}";
    }

    /// <summary>Stores the permits among 1,000 others, which fill several pages of keys.</summary>
    private async Task StoreAsync(params StoredDossier[] permits)
    {
        var dossiers = Storage.GetService<DossierStore>();
        var others = Enumerable
            .Range(0, 1_000)
            .Select(index => Create(100_000 + (index * 999), CreateEntry("Lucas", $"Veld {index}")));
        await dossiers.WriteManyAsync([
            .. others.Concat(permits).Select(permit => dossiers.CreateWrite(permit, [], isTransfer: false, [])),
        ]);
    }

    private async Task<List<KnownPermit>> ListAndCompareAsync(string row)
    {
        using var file = new MemoryStream(Encoding.UTF8.GetBytes($"{Header}\n{row}"));
        var sheets = SheetReader.Read(file, charset: null, Cancellation);
        var table = ImportEndpoints.CreateTable(sheets, new ImportQuery(), [.. PermitColumns.All]);
        var register = Storage.GetService<PermitRegister>();
        var all = await register.ReadManualAsync(Cancellation).Select(KnownPermit.From).ToListAsync(Cancellation);

        var loaded = await Storage.GetService<PermitCandidates>().ListAsync(table, s_today, Cancellation);

        Assert.Equal(Describe(table, all), Describe(table, loaded));
        return loaded;
    }
}
