namespace Actors.Api.Hosting;

/// <summary>Maps and builds the endpoints on another thread while Orleans starts (ADR 88).</summary>
/// <remarks>As a startup filter, it holds back the web server even if hosted services start concurrently.</remarks>
internal sealed class EndpointLoader : IStartupFilter
{
    private Task _loaded = Task.CompletedTask;

    /// <summary>Starts loading. The caller must not change <paramref name="app"/> afterwards.</summary>
    public void Begin(WebApplication app, Action<WebApplication> map) =>
        _loaded = Task.Run(
            () =>
            {
                map(app);
                BuildEndpoints(app);
            },
            CancellationToken.None
        );

    public Action<IApplicationBuilder> Configure(Action<IApplicationBuilder> next)
    {
#pragma warning disable VSTHRD002 // Called once, while the request pipeline is being built, which is synchronous.
        _loaded.GetAwaiter().GetResult();
#pragma warning restore VSTHRD002
        return next;
    }

    /// <summary>Keeps the built endpoints. Authorization and routing would otherwise each build them again.</summary>
    private static void BuildEndpoints(IEndpointRouteBuilder app)
    {
        var built = new DefaultEndpointDataSource(app.DataSources.SelectMany(source => source.Endpoints));
        app.DataSources.Clear();
        app.DataSources.Add(built);
    }
}
