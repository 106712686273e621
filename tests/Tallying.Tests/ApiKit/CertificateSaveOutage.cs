using System.Collections.Concurrent;

namespace Actors.ApiKit;

/// <summary>Makes the writes of a campaign's certificates fail as they do in an outage.</summary>
internal sealed class CertificateSaveOutage : IOutgoingGrainCallFilter
{
    private readonly ConcurrentDictionary<string, int> _remainingSaves = new(StringComparer.Ordinal);

    public static void AddTo(IServiceCollection services)
    {
        var outage = new CertificateSaveOutage();
        services.AddSingleton(outage).AddSingleton<IOutgoingGrainCallFilter>(outage);
    }

    public void Start(string campaign, int afterSaves) => _remainingSaves[campaign] = afterSaves;

    public void End(string campaign) => _remainingSaves[campaign] = int.MaxValue;

    public Task Invoke(IOutgoingGrainCallContext context)
    {
        var argument = context.Request.GetArgumentCount() > 0 ? context.Request.GetArgument(0) : null;
        var (campaign, count) = argument switch
        {
            CertificateInfo replacement when IsWrite(context) => (replacement.Campaign, 1),
            ImmutableArray<NewTicket> tickets => (((IAddressable)context.Grain).GetId(), tickets.Length),
            string slug when IsWrite(context) => (slug, 1),
            _ => ("", 0),
        };
        var isFailing = _remainingSaves.AddOrUpdate(campaign, int.MaxValue, (_, remaining) => remaining - count) < 0;
        return isFailing ? Task.FromException(new TimeoutException("The silo did not respond.")) : context.Invoke();
    }

    private static bool IsWrite(IOutgoingGrainCallContext context) =>
        context.InterfaceMethod.DeclaringType == typeof(ICertificateGrain)
            ? context.MethodName
                is nameof(ICertificateGrain.SaveAsync)
                    or nameof(ICertificateGrain.CreateReplacementAsync)
                    or nameof(ICertificateGrain.ChangeAsync)
                    or nameof(ICertificateGrain.RepublishAsync)
                    or nameof(ICertificateGrain.ChangeDateAsync)
                    or nameof(ICertificateGrain.RevokeAsync)
            : context.MethodName is nameof(ITicketReplacementGrain.TransferAsync);
}
