using Actors.Api.Samples;

namespace Actors.Api.Permits;

/// <summary>Two departments with dossiers, and a permit that the public check never reports as genuine.</summary>
/// <remarks>The public page recognises the permit by its number and date of birth (<c>result-texts.ts</c>).</remarks>
internal sealed class PermitsSample(IGrainFactory grains, ReportStore reports, WorkCalendar calendar) : IModuleSample
{
    /// <summary>Sample numbers have 13 digits, one more than those that are created for real permits.</summary>
    private const long FirstNumber = 9_990_000_000_000;

    private static readonly DateOnly s_birthDate = new(1990, 5, 17);

    public ProductModule Product => PermitsGrainModule.Product;

    public async Task AddAsync(Caller caller, SampleSet samples)
    {
        var today = calendar.GetLocalDate(samples.CreatedAt);
        var entry = new PermitEntry(
            "Amara",
            "Okafor",
            s_birthDate,
            today.AddMonths(-1),
            today.AddYears(1),
            samples.GetLanguage().L("Market stall")
        );
        await GetDossier(samples).EnterAsync(new EnterPermit(entry, MayReplace: true));
        foreach (var department in SampleDepartment.List(samples))
        {
            var dossiers = department.ListDossiers(calendar);
            await Task.WhenAll(dossiers.Select(item => grains.GetDossierGrain(item.Key).SaveAsync(item, isBulk: true)));
            foreach (var month in department.ListMonths(calendar))
            {
                await grains.GetReportGrain(new(department.Group.Id, month)).ComputeAsync(department.Group.Label);
            }
        }
    }

    public async Task RemoveAsync(SampleSet samples)
    {
        await GetDossier(samples).DeleteAsync();
        foreach (var department in SampleDepartment.List(samples))
        {
            var dossiers = department.ListDossiers(calendar);
            await Task.WhenAll(dossiers.Select(item => grains.GetDossierGrain(item.Key).DeleteAsync()));
            await reports.DeleteDepartmentAsync(department.Group.Id, CancellationToken.None);
        }
    }

    public async Task<SampleGuide?> DescribeAsync(
        Caller caller,
        SampleSet samples,
        Language language,
        CancellationToken cancellationToken
    )
    {
        if (await GetDossier(samples).GetAsync() is not { Record.BirthDate: { } born })
        {
            return null;
        }

        var check = string.Create(CultureInfo.InvariantCulture, $"/permit#{GetNumber(samples)}/{born:yyyy-MM-dd}");
        return new SampleGuide(
            Product.Name,
            language.L("Open a permit, and check it on the public page. A sample never passes as genuine."),
            [
                new("permits", language.L("View the permits"), $"{caller.BaseUrl}/console/permits"),
                new("check", language.L("Check the permit"), caller.BaseUrl + check),
                new("alerts", language.L("View alerts"), $"{caller.BaseUrl}/console/permits/alerts"),
                new("overview", language.L("View the figures"), $"{caller.BaseUrl}/console/permits/overview"),
            ]
        );
    }

    private static long GetNumber(SampleSet samples) =>
        FirstNumber + BitConverter.ToUInt32(samples.DeriveUuid("permit").ToByteArray());

    private IDossierGrain GetDossier(SampleSet samples) =>
        grains.GetDossierGrain(ManualPermits.GetSampleKey(GetNumber(samples)));
}
