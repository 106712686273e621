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
            SaveCertificate command => (command.Campaign, 1),
            ImmutableArray<BatchedSave> saves => (saves[0].Command.Campaign, saves.Length),
            string slug when IsChangeOrRevocation(context) => (slug, 1),
            _ => ("", 0),
        };
        var isFailing = _remainingSaves.AddOrUpdate(campaign, int.MaxValue, (_, remaining) => remaining - count) < 0;
        return isFailing ? Task.FromException(new TimeoutException("The silo did not respond.")) : context.Invoke();
    }

    private static bool IsChangeOrRevocation(IOutgoingGrainCallContext context) =>
        context.InterfaceMethod.DeclaringType == typeof(ICertificateGrain)
        && context.MethodName is nameof(ICertificateGrain.ChangeAsync) or nameof(ICertificateGrain.RevokeAsync);
}
