namespace Actors.ApiKit;

/// <summary>An API in the test process. Disposing it stops it, and waits until its database is closed.</summary>
internal interface IRunningApi : IAsyncDisposable
{
    IServiceProvider Services { get; }
}
