namespace Actors.ApiKit;

/// <summary>An API on a <see cref="HostClock"/>, so that a test need not wait for its jobs and outboxes.</summary>
public class SettlingApi : TallyApi
{
    public HostClock Clock { get; } = new();

    protected override void AddTestServices(IServiceCollection services)
    {
        base.AddTestServices(services);
        Clock.AddTo(services);
    }
}
