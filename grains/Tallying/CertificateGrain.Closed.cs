namespace Actors.Tallying;

// A closed campaign is erased in bulk, without calling its certificate grains. This part keeps an activation from
// returning the content that it cached before, and from writing that content back.
internal sealed partial class CertificateGrain : IIncomingGrainCallFilter
{
    Task IIncomingGrainCallFilter.Invoke(IIncomingGrainCallContext context) =>
        _cached?.Content is { } certificate ? ReloadAndInvokeAsync(certificate.Campaign, context) : context.Invoke();

    private async Task ReloadAndInvokeAsync(string campaign, IIncomingGrainCallContext context)
    {
        if (await IsClosedAsync(campaign))
        {
            _cached = await store.FindAsync(Id);
        }

        await context.Invoke();
    }

    private async ValueTask<bool> IsClosedAsync(string campaign) => (await services.Rules.GetAsync(campaign)).IsClosed;
}
