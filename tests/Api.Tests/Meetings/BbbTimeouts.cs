namespace Actors.Api.Tests.Meetings;

/// <summary>
/// Makes calls to BigBlueButton time out only when the test triggers it, never because the machine is busy.
/// </summary>
public sealed class BbbTimeouts
{
    private readonly FakeTimeProvider _clock = new();

    public void Configure(IServiceCollection services) =>
        services.AddSingleton(provider => new BbbHttp(provider.GetRequiredService<IOptions<MeetingOptions>>(), _clock));

    /// <summary>Times out the calls that are in progress.</summary>
    public void Expire() => _clock.Advance(new MeetingOptions().Timeout);

    /// <summary>Times out all calls until the condition holds.</summary>
    public Task ExpireUntilAsync(Func<bool> condition) =>
        Eventually.TrueAsync(() =>
        {
            Expire();
            return condition();
        });
}
