namespace Actors.ApiKit;

/// <summary>What a module adds to <see cref="ConsoleHost"/>. Put the subclass in its ApiKit folder.</summary>
internal abstract class ConsoleSetup
{
    protected const string SampleName = SampleData.SampleName;

    /// <summary>Starts other servers and configures the API, which has not started yet.</summary>
    public virtual Task StartAsync(ApiFactory api) => Task.CompletedTask;

    /// <summary>Creates a record for each page that needs one.</summary>
    /// <param name="values">Receives the value of each route parameter, such as <c>{id}</c>.</param>
    public abstract Task AddSamplesAsync(ConsoleHost host, IDictionary<string, string> values);

    public virtual ValueTask StopAsync() => ValueTask.CompletedTask;
}
