using Actors.Api.Samples;

namespace Actors.Api.Tallying.Sources;

/// <summary>An event whose doors have been open for two hours.</summary>
internal sealed class TallyingSample(
    IGrainFactory grains,
    CampaignLifecycleStore lifecycles,
    CampaignOverviewStore overviews,
    SampleEventContent content,
    SampleDoors doors
) : IModuleSample
{
    public ProductModule Product => TallyingProduct.Module;

    public async Task AddAsync(Caller caller, SampleSet samples)
    {
        var sample = new SampleEvent(samples);
        await content.CreateAsync(caller, sample, samples.GetLanguage());
        await doors.AdmitEarlyArrivalsAsync(sample);
    }

    public async Task RemoveAsync(SampleSet samples)
    {
        doors.Stop();
        await grains.GetCampaignGrain(new SampleEvent(samples).Slug).RequestErasureAsync(CampaignErasure.Deletion);
    }

    public async Task<SampleGuide?> DescribeAsync(
        Caller caller,
        SampleSet samples,
        Language language,
        CancellationToken cancellationToken
    )
    {
        var slug = new SampleEvent(samples).Slug;
        if ((await lifecycles.GetAsync(slug, cancellationToken)).Stage != CampaignStage.Open)
        {
            return null;
        }

        var totals = await overviews.GetTotalsAsync(slug, cancellationToken);
        var warning = language.L(
            "This also deletes the attendees that were added to the sample event. It cannot be undone."
        );
        return new SampleGuide(
            Product.Name,
            language.L("Watch attendees arrive, and check one in yourself."),
            [new("event", language.L("Watch the event"), $"{caller.BaseUrl}/console/campaigns/{slug}")],
            totals.Attendees > SampleEvent.TicketCount ? warning : null,
            slug
        );
    }
}
