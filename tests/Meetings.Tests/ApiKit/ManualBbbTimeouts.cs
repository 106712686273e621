using Actors.Http;

namespace Actors.ApiKit;

/// <summary>
/// Lets a test decide when calls to BigBlueButton time out. Otherwise, a busy machine could make them time out.
/// </summary>
public sealed class ManualBbbTimeouts
{
    private readonly FakeTimeProvider _clock = new();

    public void RegisterServices(IServiceCollection services) =>
        services.AddSingleton(provider => new BbbHttp(
            OutboundConnections.CreateDirect(),
            provider.GetRequiredService<IOptions<MeetingOptions>>(),
            _clock
        ));

    /// <summary>Makes the BigBlueButton calls that are in progress time out.</summary>
    public void TimeOutPendingCalls() => _clock.Advance(new MeetingOptions().Timeout);

    /// <summary>Keeps making BigBlueButton calls time out until the condition is true.</summary>
    public Task TimeOutCallsUntilAsync(Func<bool> condition) =>
        Eventually.TrueAsync(() =>
        {
            TimeOutPendingCalls();
            return condition();
        });
}
