namespace Actors.Tallying.Tests.Api;

/// <summary>An API with low walk-in limits and paused mail, in which a test can interrupt a grain.</summary>
public sealed class WalkInApi : TallyApi
{
    private readonly InterruptionFilter _filter = new();

    public WalkInApi()
    {
        Settings["Mail:Enabled"] = "false";
        Settings["Mail:Host"] = "mail.example.org";
        Settings["Mail:From"] = "desk@example.org";
        Settings["Tally:MaxWalkInsPerReader"] = "4";
        Settings["Tally:MaxWalkInMailsPerReader"] = "2";
        ConfigureServices = services => services.AddSingleton<IOutgoingGrainCallFilter>(_filter);
    }

    /// <summary>Runs an action once, before the certificate's grain calls a method of another grain.</summary>
    /// <param name="skip">The number of such calls to let through first.</param>
    internal void Interrupt(string certificate, string method, Func<Task> action, int skip = 0)
    {
        var grain = Services.GetRequiredService<IGrainFactory>().GetCertificateGrain(Guid.Parse(certificate));
        _filter.Next = new Interruption(grain.GetGrainId(), method, action, skip);
    }

    private sealed record Interruption(GrainId Source, string Method, Func<Task> Action, int Skip);

    private sealed class InterruptionFilter : IOutgoingGrainCallFilter
    {
        public Interruption? Next { get; set; }

        public async Task Invoke(IOutgoingGrainCallContext context)
        {
            if (Next is { } next && context.SourceId == next.Source && context.MethodName == next.Method)
            {
                Next = next.Skip > 0 ? next with { Skip = next.Skip - 1 } : null;
                if (next.Skip == 0)
                {
                    // Leave the grain's scheduler, so that the action's own calls do not come from the grain.
                    await Task.Run(next.Action, CancellationToken.None);
                }
            }

            await context.Invoke();
        }
    }
}
