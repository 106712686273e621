using System.Collections.Concurrent;

namespace Actors.ApiKit;

/// <summary>Makes the saves of a campaign's certificates fail as they do in an outage.</summary>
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
        var isFailing =
            context.Request.GetArgumentCount() > 0
            && context.Request.GetArgument(0) is SaveCertificate command
            && _remainingSaves.AddOrUpdate(command.Campaign, int.MaxValue, (_, remaining) => remaining - 1) < 0;
        return isFailing ? Task.FromException(new TimeoutException("The silo did not respond.")) : context.Invoke();
    }
}
