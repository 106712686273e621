using Actors.Api.Samples;

namespace Actors.Api.Tallying.Sources;

/// <summary>Finds the sample event, and keeps its doors running while staff watch it.</summary>
internal sealed class SampleEventService(
    SampleSetStore samples,
    CampaignLifecycleStore lifecycles,
    SampleDoors doors,
    CertificateLinks links,
    PollCache cache,
    StaffActions actions
)
{
    /// <summary>Returns the slug of the sample event, even if its creation was interrupted, or null.</summary>
    public async Task<string?> FindSlugAsync(CancellationToken cancellationToken) =>
        await samples.FindAsync(cancellationToken) is { } set ? new SampleEvent(set).Slug : null;

    /// <summary>Runs the doors and returns the links, if the slug is that of the complete sample event.</summary>
    public async Task<SampleEventView?> WatchAsync(Caller caller, string slug, CancellationToken cancellationToken)
    {
        actions.Authorize(caller, Scopes.Admin);
        var sample = await cache.ReadAsync(caller, nameof(SampleEvent), FindOpenAsync, cancellationToken);
        if (sample is null || sample.Slug != slug)
        {
            return null;
        }

        doors.KeepRunning(sample);
        var ticket = await links.CreateAsync(caller, slug, sample.GetTicket(0));
        return new SampleEventView(
            ReaderLink.GetUrl(caller, slug, sample.GetOwnScanner()),
            ReaderLink.GetUrl(caller, slug, sample.GetSecondScanner()),
            ticket.TicketUrl
        );
    }

    private async Task<SampleEvent?> FindOpenAsync(CancellationToken cancellationToken)
    {
        if (
            await samples.FindAsync(cancellationToken) is not { IsBeingRemoved: false } set
            || !set.AddedModules.Contains(TallyingProduct.Module.Name, StringComparer.Ordinal)
        )
        {
            return null;
        }

        var sample = new SampleEvent(set);
        var lifecycle = await lifecycles.GetAsync(sample.Slug, cancellationToken);
        return lifecycle.Stage == CampaignStage.Open ? sample : null;
    }
}
